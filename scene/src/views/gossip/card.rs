//! The card beside a node in the Gossip view. It shows the watched member's heartbeat counter as that node knows it, the time
//! since the counter last rose, and the node's suspicion: as a bar, or in words once the node considers the member down. A last
//! line may give the usual time between two rises, which is why nodes differ after the same silence.

use super::words;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, left, right};
use crate::facts::is_uneventful;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::views::common::suspicion::draw_bar;
use crate::views::common::suspicion::{Observer, Suspicion};
use crate::{Size, View};
use ringside_core::{Detector, NodeId, Span};

/// How many characters fit on a card after the member's name: the `: 100` of `C: 100`.
const COUNTER_CHARACTERS: usize = 5;
/// The minimum space between two items on a line.
const GAP: f64 = 5.0;
/// The vertical centre of the counter's line, as a fraction of the card's height.
const COUNTER_LINE: f64 = 0.32;
/// The vertical centre of the suspicion's line, as a fraction of the card's height.
const SUSPICION_LINE: f64 = 0.72;

const USUAL_GAP: &str = "usual gap {time}";
const TITLE: &str = "{node}’s heartbeat";

/// A second and a minute, in µs.
const SECOND: u64 = 1_000_000;
const MINUTE: u64 = 60 * SECOND;

/// The font sizes and the dimensions of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct CardStyle {
    /// The font size of the counter.
    pub(super) counter: f64,
    /// The font size of the other texts.
    pub(super) small: f64,
    padding: f64,
    /// The width for the time since the counter last rose. If it is 0, the card also omits the member's name.
    age: f64,
    /// The height of the lines for the counter and the suspicion.
    height: f64,
    /// The height of the line for the usual gap below them; 0 if there is none.
    gap_line: f64,
    /// The height of the line above them that says what the counter is; 0 if there is none.
    title_line: f64,
}

impl CardStyle {
    const LARGE: Self = Self {
        counter: 15.0,
        small: 12.5,
        padding: 9.0,
        age: 58.0,
        height: 52.0,
        gap_line: 0.0,
        title_line: 0.0,
    };
    const MEDIUM: Self = Self {
        counter: 12.5,
        small: 11.0,
        padding: 5.0,
        age: 30.0,
        height: 38.0,
        gap_line: 0.0,
        title_line: 0.0,
    };
    const SMALL: Self = Self {
        counter: 12.0,
        small: SMALLEST_TEXT,
        padding: 4.0,
        age: 0.0,
        height: 30.0,
        gap_line: 0.0,
        title_line: 0.0,
    };

    /// The styles that suit a scene, from the largest and most detailed to the smallest.
    pub(super) fn all(scene: &Scene<'_>) -> Vec<Self> {
        let view = &scene.view;
        let has_gap = matches!(view.setup().config.failure_detector, Detector::Phi { .. })
            && scene.explains()
            && !is_uneventful(view.recording)
            && view.has_word_like(USUAL_GAP, "phi {phi}")
            && !view.say(USUAL_GAP, &[""]).is_empty();
        let with_gap = |style: Self| has_gap.then_some(Self { gap_line: style.small + 4.0, ..style });
        let styles = [
            with_gap(Self::LARGE),
            Some(Self::LARGE),
            with_gap(Self::MEDIUM),
            Some(Self::MEDIUM),
            Some(Self::SMALL),
        ];
        let has_title = view.has_word_like(TITLE, "heartbeat {n}") && !view.say(TITLE, &[""]).is_empty();
        let with_title =
            |style: Self| Self { title_line: if has_title { style.small + 1.0 } else { 0.0 }, ..style };
        styles.into_iter().flatten().map(with_title).chain([Self::SMALL]).collect()
    }

    /// The size of a card, whichever member it is about.
    pub(super) fn size(self, view: &View<'_>) -> Size {
        let name = match (self.has_name(), self.has_title()) {
            (true, false) => view.recording.labels().longest_label(),
            // `no. 10` is as long as `C: 100`.
            (true, true) => 1,
            (false, _) => 0,
        };
        let counter = self.lettering().width("0") * (name + COUNTER_CHARACTERS) as f64;
        let titles = view.setup().nodes().filter_map(|member| self.title(view, member));
        let title = titles.map(|title| left(self.smallest_verdict()).width(&title)).fold(0.0, f64::max);
        // The verdict is what the view is about, so even the smallest card has room for it.
        let verdict = left(self.smallest_verdict()).bold().width("suspects");
        let gap = if self.gap_line > 0.0 {
            left(self.smallest_verdict()).width(&view.say(USUAL_GAP, &["0.0 s"]))
        } else {
            0.0
        };
        Size::new(
            (counter + self.age).max(verdict.max(gap).max(title) + 1.0) + self.padding * 2.0,
            self.title_line + self.height + self.gap_line,
        )
    }

    const fn has_title(self) -> bool {
        self.title_line > 0.0
    }

    fn title(self, view: &View<'_>, member: NodeId) -> Option<String> {
        self.has_title().then(|| {
            if self.has_name() { view.say(TITLE, &[view.label(member)]) } else { view.word("heartbeat") }
        })
    }

    const fn smallest_verdict(self) -> f64 {
        (self.small - 1.0).max(SMALLEST_TEXT)
    }

    fn is_largest(self) -> bool {
        Self { gap_line: 0.0, title_line: 0.0, ..self } == Self::LARGE
    }

    const fn has_name(self) -> bool {
        self.age > 0.0
    }

    const fn lettering(self) -> Lettering {
        left(self.counter).mono().bold()
    }
}

pub(super) struct Card<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) beliefs: &'a Suspicion,
    pub(super) observer: &'a Observer,
    pub(super) style: CardStyle,
    /// Whether the latest message has just raised the counter on this card.
    pub(super) is_fresh: bool,
}

impl Card<'_> {
    /// Draws the card in `rect`, joined to its node's disc at `node`.
    pub(super) fn draw(&self, rect: Rect, node: Circle, canvas: &mut Canvas) {
        let (rim, width) =
            if self.observer.up { (Ink::Node(self.observer.node), 1.3) } else { (Ink::Text, 1.8) };
        let inner = rect.padded(-self.style.padding, 0.0);
        let line = |part: f64| {
            Point::new(inner.left(), rect.top() + self.style.title_line + self.style.height * part)
        };
        let counter = if self.observer.silence.is_some() { COUNTER_LINE } else { 0.5 };
        // A card without the suspicion's line is cut off below the counter, so the counter does not move when that line
        // appears.
        let height = if self.beliefs.shows_suspicion {
            rect.size.height
        } else {
            self.style.title_line + self.style.height * counter * 2.0
        };
        let card = Rect::from_corner(rect.corner(), Size { height, ..rect.size });
        canvas.draw(card.plaque().fill(Ink::Ground).line_of(rim, width));
        let leader = Segment::new(node.centre, card.nearest(node.centre));
        canvas.draw_all(
            (leader.length() > node.radius)
                .then(|| Mark::line(leader.along(node.radius), leader.to).line_of(rim, width)),
        );
        if let Some(title) = self.style.title(self.view, self.beliefs.member) {
            let title = Label::new(title, left(self.style.small), Ink::Muted).down_to(SMALLEST_TEXT);
            let at = line(counter).moved(0.0, -self.style.small - 3.0);
            canvas.draw_all(title.whole_within(inner.size.width).map(|text| text.at(at)));
        }
        self.draw_counter(line(counter), inner.size.width, canvas);
        if !self.beliefs.shows_suspicion {
            return;
        }
        let verdict = (!self.observer.up).then(|| self.verdict().whole_within(inner.size.width)).flatten();
        match verdict.filter(|verdict| !verdict.words.is_empty()) {
            Some(verdict) => canvas.draw(verdict.at(line(SUSPICION_LINE))),
            None => self.draw_bar(line(SUSPICION_LINE), inner.size.width, canvas),
        }
        if let Some(gap) = self.observer.usual_gap.filter(|_| self.style.gap_line > 0.0) {
            let words = self.view.say(USUAL_GAP, &[&tenths(gap)]);
            let label = Label::new(words, left(self.style.small), Ink::Muted).down_to(SMALLEST_TEXT);
            let at = line(SUSPICION_LINE).moved(0.0, self.style.gap_line + 1.0);
            canvas.draw_all(label.whole_within(inner.size.width).map(|text| text.at(at)));
        }
    }

    fn draw_counter(&self, at: Point, width: f64, canvas: &mut Canvas) {
        let pulse = self.observer.counter;
        let named = self.style.has_name().then(|| {
            if self.style.has_title() {
                self.view.say("no. {n}", &[&pulse.heartbeat.to_string()])
            } else {
                words::counter(self.view, self.beliefs.member, pulse)
            }
        });
        let forms = named.into_iter().chain([pulse.heartbeat.to_string()]);
        let Some(counter) = Label::of_forms(forms, self.style.lettering(), Ink::Text).whole_within(width)
        else {
            return;
        };
        let age = self.age().filter(|_| self.style.has_name());
        let age = age.and_then(|age| age.whole_within(width - counter.width() - GAP));
        canvas.draw(counter.at(at));
        canvas.draw_all(age.map(|age| age.at(at.moved(width, 0.0))));
    }

    /// The label for the time since the counter last rose, or `new` if it has just risen.
    fn age(&self) -> Option<Label> {
        let lettering = right(self.style.small);
        if self.is_fresh {
            return Some(
                Label::new(self.view.word("new"), lettering.bold(), Ink::Text).down_to(SMALLEST_TEXT),
            );
        }
        // A counter that has never risen has stood still for as long as the node has watched it.
        let (watched, _) = self.observer.silence?;
        let silent = if self.observer.has_heartbeat() {
            self.observer.heartbeat_age(self.view, self.beliefs.member)?
        } else {
            watched
        };
        let round = self.view.snapshot.config.gossip?.as_micros();
        // The time is rounded down to a coarse unit, since digits that changed in every frame could not be read.
        let unit = if silent.as_micros() >= 2 * MINUTE { round.max(MINUTE) } else { round.clamp(1, SECOND) };
        let whole = Some(silent.as_micros() / unit * unit).filter(|whole| *whole > 0)?;
        let time = Span::from_micros(whole).to_string();
        // Only the largest cards say "for {time}". Choosing by the card's style keeps the wording from changing with the
        // digits.
        let long = (self.style.is_largest()).then(|| self.view.say("for {time}", &[&time]));
        Some(Label::of_forms(long.into_iter().chain([time]), lettering, Ink::Muted))
    }

    /// The label that says whom the node suspects: all suspected members if their names fit, or else only the watched member.
    fn verdict(&self) -> Label {
        let view = self.view;
        let name = view.name(self.beliefs.member);
        let forms = if view.has_word_like("suspects {node}", "{node} is down") {
            let all = Some(self.observer.suspected(view)).filter(|all| all.contains(&self.beliefs.member));
            let lists = all.map(|all| label::nodes(view, &all)).into_iter().chain([name.to_owned()]);
            lists.map(|list| view.say("suspects {node}", &[&list])).chain([view.word("suspects")]).collect()
        } else {
            vec![view.say("{node} is down", &[name]), view.word("down")]
        };
        Label::of_forms(forms, left(self.style.small).bold(), Ink::Text)
            .down_to(self.style.smallest_verdict())
    }

    /// Draws the node's suspicion as a bar, which is full at the failure detector's threshold.
    fn draw_bar(&self, at: Point, width: f64, canvas: &mut Canvas) {
        /// The fraction of the card's inner width that is kept for the value of phi.
        const PHI_WIDTH: f64 = 0.42;
        let Some(share) = self.observer.share() else { return };
        let phi = self.observer.phi().filter(|_| self.style.is_largest());
        let phi = phi.map(|phi| self.view.say("phi {phi}", &[&phi])).filter(|phi| !phi.is_empty());
        let phi = phi.and_then(|phi| {
            let label = Label::new(phi, right(self.style.small), Ink::Muted).down_to(SMALLEST_TEXT);
            label.whole_within(width * PHI_WIDTH - GAP)
        });
        let length = if phi.is_some() { width * (1.0 - PHI_WIDTH) } else { width };
        draw_bar(at, Size::new(length, self.style.height * 0.16), share, canvas);
        canvas.draw_all(phi.map(|phi| phi.at(at.moved(width, 0.0))));
    }
}

/// A time for comparing cards: from 0.1 s to 10 s it is in tenths of a second, so that all cards have one unit.
fn tenths(span: Span) -> String {
    let tenths = (span.as_micros() + SECOND / 20) / (SECOND / 10);
    if (1..100).contains(&tenths) {
        format!("{}.{} s", tenths / 10, tenths % 10)
    } else {
        text::rounded(span)
    }
}
