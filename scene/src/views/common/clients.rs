//! The text on a client's card, the box beside the client that shows its request and the answer, at several levels of detail.

use super::cards::{Client, Form, Line};
use super::verdict;
use crate::draw::advances::MONO;
use crate::draw::canvas::Canvas;
use crate::draw::mark::Ink;
use crate::draw::mark::Lettering;
use crate::draw::parts::wrapped;
use crate::facts::answer::{self, Flaw, Reply};
use crate::facts::small::LONGEST_NAME;
use crate::narration::{label, prose, shorten, text};
use crate::{Selection, View};
use ringside_core::{Span, Value};
use ringside_sim::Failure;
use ringside_sim::Op;
use ringside_sim::trace::OpKind;

/// The default number of characters of a value or key shown beside a client; more are shown where there is room.
pub(crate) const LETTERS: usize = 14;
/// The number of characters of a value or key on the smallest cards.
const FEWEST_LETTERS: usize = 8;
/// An earlier label for a write that has met other values. A translation may have only this one.
const OLDER: &str = "ok, returns {value}";

/// The answer to a request, as a picture shows it.
pub(crate) struct Answered {
    /// `ok`, a value or `not found`; empty if the request failed.
    pub(crate) words: String,
    /// What is wrong with the answer, if anything; always `None` during a quiz question.
    pub(crate) flaw: Option<Flaw>,
}

impl Answered {
    /// The answer to `op`, with values cut to `most` characters; `None` while the request is pending.
    pub(crate) fn of(view: &View<'_>, op: &Op, most: usize) -> Option<Self> {
        let reply = op.end_by(view.position).and(Reply::of(op))?;
        let flaw = verdict::flaw(view, op);
        let words = match reply {
            Reply::Failed | Reply::TimedOut if flaw.is_some() => String::new(),
            Reply::Failed => view.word(Flaw::Failed.word()),
            Reply::TimedOut => view.word(Flaw::TimedOut.word()),
            Reply::Written(others) if others.is_empty() => view.word("ok"),
            Reply::Written(others) => beside_others(view, op, &others, most),
            Reply::Found(found) => values(view, &found, most, "not found"),
        };
        Some(Self { words, flaw })
    }

    pub(crate) fn ink(&self) -> Ink {
        if self.flaw.is_some_and(Flaw::is_alarm) { Ink::Alarm } else { Ink::Text }
    }

    /// The answer with its verdict: `ok`, `milk`, `milk ✕ stale`, `✕ failed`.
    pub(crate) fn whole(&self, view: &View<'_>) -> String {
        label::joined(
            [self.words.clone()].into_iter().chain(self.flaw.map(|flaw| label::marked(view, flaw))),
            " ",
        )
    }
}

/// The level of detail of a client's card, the box that shows its request and the answer.
#[derive(Clone, Copy)]
struct Verbosity {
    /// The most characters of a value or key.
    letters: usize,
    shape: Shape,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    /// A put names its key as well as its value, and a wrong answer shares one line with the reason.
    Wide,
    /// A put of the picture's key names only its value, and the reason why an answer is wrong has its own line.
    Narrow,
    /// Like `Narrow`, but the answer replaces the request, which saves a line.
    Low,
    /// The fewest words: the kind of request while it is pending, and afterwards the answer or what is wrong with it.
    Least,
}

/// The levels of detail that are tried for a card, in order of preference. `TERSEST` is the last resort.
const VERBOSITIES: [Verbosity; 10] = [
    Verbosity { letters: text::LONGEST, shape: Shape::Wide },
    Verbosity { letters: text::LONGEST, shape: Shape::Narrow },
    Verbosity { letters: 22, shape: Shape::Narrow },
    Verbosity { letters: LETTERS, shape: Shape::Wide },
    Verbosity { letters: LETTERS, shape: Shape::Narrow },
    Verbosity { letters: text::LONGEST, shape: Shape::Low },
    Verbosity { letters: LETTERS, shape: Shape::Low },
    // The answer is the subject, so the request goes before the answer is cut to a few letters.
    Verbosity { letters: text::LONGEST, shape: Shape::Least },
    Verbosity { letters: FEWEST_LETTERS, shape: Shape::Narrow },
    Verbosity { letters: FEWEST_LETTERS, shape: Shape::Low },
];
const TERSEST: Verbosity = Verbosity { letters: FEWEST_LETTERS, shape: Shape::Least };

impl Verbosity {
    /// Whether the card of `op` shortens a key or a value at one of these moments.
    fn cuts(self, moments: [&View<'_>; 2], op: &Op) -> bool {
        let lines = |view: &View<'_>, letters: usize| {
            // The answer to a write leaves a long sibling out, rather than shorten it.
            let lines = card(view, op, Self { letters, ..self }).into_iter();
            lines.filter(|line| !op.kind.is_write() || matches!(line, Line::Request(_)))
        };
        moments.into_iter().any(|view| lines(view, self.letters).ne(lines(view, text::LONGEST)))
    }
}

/// The client that sends `op`, with its card at each level of detail that `canvas` allows. The request need not have begun yet.
pub(crate) fn client(view: &View<'_>, op: &Op, canvas: &Canvas) -> Client {
    // A quiz question hides whether the answer is wrong. Size the card as if it did not, so that the card stays in place when the
    // question is answered.
    let selection = Selection { quiz: false, ..view.selection.clone() };
    let position = op.end.as_ref().map_or(view.position, |end| end.position.max(view.position));
    let later = View { position, selection: &selection, ..*view };
    // A request that is answered at once is never seen pending.
    let earlier = View { position: op.start_at.min(view.position), ..*view };
    let form = |verbosity| {
        let [first, now, last] = [&earlier, view, &later].map(|view| card(view, op, verbosity));
        Form { first, now, last }
    };
    let mut forms: Vec<Form> = Vec::new();
    let is_allowed = |verbosity: &Verbosity| !canvas.is_whole() || !verbosity.cuts([&earlier, &later], op);
    let mut tersest = form(TERSEST);
    let is_fuller = |verbosity: &Verbosity| verbosity.shape != Shape::Least || form(*verbosity) != tersest;
    for form in VERBOSITIES.into_iter().filter(is_allowed).filter(is_fuller).map(form) {
        forms.extend(Some(form).filter(|form| !forms.contains(form)));
    }
    // Only the answer to the picture's own request is also written whole.
    if !is_allowed(&TERSEST) && view.op() != Some(op) {
        let lines = [&mut tersest.first, &mut tersest.now, &mut tersest.last].into_iter().flatten();
        lines
            .filter(|line| matches!(line, Line::Answer(_)))
            .for_each(|line| *line = Line::Answer(view.word("ok")));
    }
    forms.push(tersest);
    let answer = Answered::of(view, op, LETTERS);
    Client {
        name: op.client.clone(),
        label: text::clipped(&label::client(view, &op.client), LONGEST_NAME),
        request: Some(op.request),
        via: op.via,
        walls: Vec::new(),
        forms,
        is_answered: answer.is_some()
            && !matches!(op.failure(), Some(Failure::Unanswered(_) | Failure::NodeDown)),
        is_alarm: answer.is_some_and(|answer| answer.ink() == Ink::Alarm),
        is_aside: false,
    }
}

/// Adds the duration of a successful request below its answer. Only the last resort among the cards does without.
pub(crate) fn with_duration(mut client: Client, took: Span) -> Client {
    let line = Line::Remark(text::rounded(took));
    let tersest = client.forms.last().cloned();
    for form in &mut client.forms {
        form.last.push(line.clone());
        form.now.extend(client.is_answered.then(|| line.clone()));
    }
    client.forms.extend(tersest);
    client
}

/// The client that sends `op`, with cards that are large enough for the answers that it could get under other settings or faults.
pub(crate) fn with_any_answer(view: &View<'_>, op: &Op, canvas: &Canvas) -> Client {
    let verbosities = [
        (text::LONGEST, Shape::Wide),
        (if canvas.is_whole() { text::LONGEST } else { LETTERS }, Shape::Narrow),
        (LETTERS, Shape::Narrow),
        (FEWEST_LETTERS, Shape::Narrow),
        (FEWEST_LETTERS, Shape::Low),
        (FEWEST_LETTERS, Shape::Least),
    ];
    Client {
        forms: verbosities
            .map(|(letters, shape)| largest_form(view, op, Verbosity { letters, shape }))
            .into(),
        ..client(view, op, canvas)
    }
}

/// The card of `op` while it is pending, and with the widest answer that it could get: a failure, or a value that another put wrote.
fn largest_form(view: &View<'_>, op: &Op, Verbosity { letters, shape }: Verbosity) -> Form {
    let puts = view.trace().ops().iter().filter(|other| other.key == op.key && other.request != op.request);
    let values = puts
        .filter(|put| view.shows(put))
        .filter_map(|put| if let OpKind::Put(value) = &put.kind { Some(value) } else { None });
    let shown = |value: &Value| text::visible(&shorten::value(view.trace(), value.as_str(), letters));
    let longest_value = values.max_by_key(|value| text::cells(&shown(value)));
    let longest = longest_value.map(shown);
    let mut answers =
        [Flaw::Failed, Flaw::TimedOut].map(|flaw| Line::Answer(label::marked(view, flaw))).to_vec();
    let mut remark = None;
    if op.kind.is_write() {
        let returned = longest_value.filter(|_| shape == Shape::Wide);
        answers.extend(returned.map(|value| Line::Answer(beside_others(view, op, &[value], letters))));
    } else if shape != Shape::Least {
        let found =
            [view.word("not found"), view.say_number("{n} siblings", 2)].into_iter().chain(longest.clone());
        answers.extend(found.map(|words| Line::Answer(format!("✕ {words}"))));
        remark = Some(Line::Remark(
            view.say("misses {value}", &[&longest.as_deref().map(prose::set_apart).unwrap_or_default()]),
        ));
    }
    // A card shows one answer and is as wide as its widest line, so only the longest possible answer matters.
    let answer = answers.into_iter().max_by_key(|line| text::cells(line.words()));
    let pending = View { position: 0, ..*view };
    let now = card(&pending, op, Verbosity { letters, shape });
    let kept = now.iter().filter(|_| !matches!(shape, Shape::Low | Shape::Least)).cloned();
    Form { last: kept.chain(answer).chain(remark).collect(), first: now.clone(), now }
}

/// The lines of those cards of `op` that shorten nothing.
pub(crate) fn whole_lines(view: &View<'_>, op: &Op) -> Vec<Line> {
    [Shape::Wide, Shape::Narrow]
        .map(|shape| card(view, op, Verbosity { letters: text::LONGEST, shape }))
        .concat()
}

/// The lines of the card of `op`: its request, its own consistency level if it has one, and its answer once that has arrived.
fn card(view: &View<'_>, op: &Op, Verbosity { letters, shape }: Verbosity) -> Vec<Line> {
    // Where space is short, a put's own value matters more than a long value of its sibling.
    let spares_siblings = op.kind.is_write() && letters < text::LONGEST;
    let answer = Answered::of(view, op, if spares_siblings { letters.min(LETTERS) } else { letters });
    let names_key = shape == Shape::Wide || is_put_of_other_key(view, op);
    let mut lines = Vec::new();
    match (&op.kind, shape) {
        (_, Shape::Least) => lines.extend(answer.is_none().then(|| Line::Request(view.word(op.kind.name())))),
        (_, Shape::Low) if answer.is_some() => {}
        (OpKind::Put(value), _) if names_key && view.has_word_like("put {key} = {value}", "put {value}") => {
            let key = text::typed(&text::clipped(op.key.as_str(), letters));
            let value = text::typed(&shorten::value(view.trace(), value.as_str(), letters));
            lines.push(Line::Request(view.say("put {key} = {value}", &[&key, &value])));
        }
        (_, Shape::Wide | Shape::Narrow | Shape::Low) => {
            lines.push(Line::Request(request(view, op, letters)));
        }
    }
    lines.extend(
        label::own_level(view, op).filter(|_| matches!(shape, Shape::Wide | Shape::Narrow)).map(Line::Remark),
    );
    lines.extend(
        answer.into_iter().flat_map(|answer| answer_lines(view, op, answer, Verbosity { letters, shape })),
    );
    lines.retain(|line| !line.words().is_empty());
    lines
}

/// Such a put has to name its key, or it would pass for one of the picture's own key.
pub(crate) fn is_put_of_other_key(view: &View<'_>, op: &Op) -> bool {
    matches!(op.kind, OpKind::Put(_)) && view.key().is_some_and(|key| *key != op.key)
}

fn answer_lines(
    view: &View<'_>,
    op: &Op,
    Answered { words, flaw }: Answered,
    verbosity: Verbosity,
) -> Vec<Line> {
    let is_least = verbosity.shape == Shape::Least;
    let within = |words: &str, letters: usize| {
        let lines = wrapped(words, Lettering::plain(1.0).mono(), letters as f64 * MONO);
        lines.into_iter().map(Line::Answer).collect()
    };
    match flaw {
        None if is_least && let Some(Reply::Written(others)) = Reply::of(op) => {
            let [named, unnamed] = labels_beside_others(view, op);
            let is_told = !others.is_empty()
                && view.has_word_like(unnamed, named)
                && view.has_word_like(unnamed, OLDER);
            if is_told {
                within(&view.word(unnamed), FEWEST_LETTERS + 2)
            } else {
                vec![Line::Answer(view.word("ok"))]
            }
        }
        // A write that has met another must not lose that part of its answer for lack of width.
        None if op.kind.is_write() && verbosity.letters == FEWEST_LETTERS => within(&words, LETTERS),
        None => vec![Line::Answer(words)],
        Some(flaw) if !flaw.is_alarm() => {
            let remark = (!is_least).then(|| Line::Remark(view.word(flaw.word())));
            [Line::Answer(words)].into_iter().chain(remark).collect()
        }
        Some(flaw) if is_least || flaw.is_failure() => vec![Line::Answer(label::marked(view, flaw))],
        Some(flaw) => {
            let why = missed(view, op, verbosity.letters).filter(|_| flaw == Flaw::Stale);
            let why = why.unwrap_or_else(|| view.word(flaw.word()));
            // Two cut values on one line would run into each other.
            if verbosity.shape == Shape::Wide && verbosity.letters == text::LONGEST {
                let found = if let Some(Reply::Found(found)) = Reply::of(op) { found } else { Vec::new() };
                let answer = format!("✕ {}", among_words(&words, &found));
                vec![Line::Answer(label::joined([answer, why], ", "))]
            } else {
                vec![Line::Answer(format!("✕ {words}")), Line::Remark(why)]
            }
        }
    }
}

/// The answer to a write that has left `others` in place: as its siblings or, under last-write-wins, as the winner. A value of more
/// than `most` characters is not named, since the nodes show it.
fn beside_others(view: &View<'_>, write: &Op, others: &[&Value], most: usize) -> String {
    let [named, unnamed] = labels_beside_others(view, write);
    let is_long = matches!(others, [only] if text::cells(only.as_str()) > most);
    let others = among_words(&values(view, others, most, "nothing"), others);
    if !view.has_word_like(named, OLDER) {
        view.say(OLDER, &[&others])
    } else if is_long && view.has_word_like(unnamed, named) {
        view.word(unnamed)
    } else {
        view.say(named, &[&others])
    }
}

/// The labels for [`beside_others`], with and without the other value.
fn labels_beside_others(view: &View<'_>, write: &Op) -> [&'static str; 2] {
    match view.recording.write_order().timestamp(write) {
        Some(_) => ["ok, but {value} wins", "ok, but discarded"],
        None => ["ok, kept beside {value}", "ok, as a sibling"],
    }
}

/// A phrase that names the write that a stale get has missed, such as `misses jam`.
pub(crate) fn missed(view: &View<'_>, get: &Op, letters: usize) -> Option<String> {
    let write = *answer::missed(view.recording, get).first()?;
    let OpKind::Put(value) = &write.kind else {
        return view.has_word_like("misses the delete", "stale").then(|| view.word("misses the delete"));
    };
    let value = prose::set_apart(&shorten::value(view.trace(), value.as_str(), letters));
    view.has_word_like("misses {value}", "stale").then(|| view.say("misses {value}", &[&value]))
}

/// The request with at most `most` letters of its value or key: `put oat milk`, `get cart`.
pub(crate) fn request(view: &View<'_>, op: &Op, most: usize) -> String {
    let key = || text::typed(&text::clipped(op.key.as_str(), most));
    let (label, object) = match &op.kind {
        OpKind::Put(value) => {
            ("put {value}", prose::set_apart(&shorten::value(view.trace(), value.as_str(), most)))
        }
        OpKind::Get => ("get {key}", key()),
        OpKind::Delete => ("delete {key}", key()),
    };
    view.say(label, &[&object])
}

/// The request with its per-request consistency level, if it has one: `put oat milk, W = one`.
pub(crate) fn asked(view: &View<'_>, op: &Op, most: usize) -> String {
    label::joined([request(view, op, most)].into_iter().chain(label::own_level(view, op)), ", ")
}

/// The value if there is one, `2 siblings` if there are several, or the label `none` if there are none.
pub(crate) fn values(view: &View<'_>, values: &[&Value], most: usize, none: &'static str) -> String {
    match values {
        [] => view.word(none),
        [value] => text::visible(&shorten::value(view.trace(), value.as_str(), most)),
        many => view.say_number("{n} siblings", many.len()),
    }
}

/// The `words` that [`values`] has for an answer, for a line that has further words. A count or a label is not set apart.
fn among_words(words: &str, answer: &[&Value]) -> String {
    if answer.len() == 1 { prose::set_apart(words) } else { words.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::testing::{Run, put, setup, walk};
    use ringside_sim::Act;

    #[test]
    fn a_missed_value_that_looks_like_a_list_is_quoted() {
        let file = ringside_sim::scenario::builtin("both-sides-say-ok").unwrap();
        let mut recording = ringside_sim::Recording::new(ringside_sim::Scenario::parse(file).unwrap());
        recording.run_to_end();
        let run = Run { recording, selection: Selection::default() };
        let said =
            run.at(run.end(), |view| missed(view, view.trace().op_named("r1").unwrap(), text::LONGEST));
        assert_eq!(said.as_deref(), Some("misses “milk, bread”"));
    }

    #[test]
    fn only_a_timeout_that_the_coordinator_reports_turns_the_arrow_round() {
        let nodes = walk();
        for (crashed, is_answered) in [(&nodes[..1], false), (&nodes[1..], true)] {
            let crashes = crashed.iter().map(|node| (1, Act::Crash(*node)));
            let run =
                Run::of(setup(), [(1, put("w", nodes[0], "milk"))].into_iter().chain(crashes).collect());
            run.at(run.end(), |view| {
                let op = view.op().unwrap();
                assert!(matches!(Reply::of(op), Some(Reply::TimedOut)));
                assert_eq!(client(view, op, &Canvas::new(Size::new(640.0, 480.0))).is_answered, is_answered);
            });
        }
    }
}
