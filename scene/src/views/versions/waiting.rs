//! A client that holds a clock, drawn in the history at the place of the version that it is going to write.

use super::current;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::fork::Fork;
use crate::facts::writes::Write;
use crate::narration::{label, text, wording};
use crate::views::ring::cards::person;
use crate::{Size, View};

const NAME: Lettering = Lettering::plain(12.5).bold();
const CLOCK: Lettering = Lettering::plain(12.5).bold();
/// The heights of the person, of the line with its name, and of its card.
const PERSON: f64 = 24.0;
const NAME_LINE: f64 = 16.0;
const CARD: f64 = 22.0;
/// The space between the card's text and each of its sides.
const PADDING: f64 = 7.0;
/// The most characters of a value that a headline names.
const LETTERS: usize = 12;

/// Draws the client and its card from `top` downwards, at most `width` pixels wide.
pub(super) fn draw(view: &View<'_>, fork: &Fork<'_>, top: Point, width: f64, canvas: &mut Canvas) {
    let figure = Rect::square(top.moved(0.0, PERSON / 2.0), PERSON);
    canvas.draw_all(person(figure, Ink::Text));

    let name = Label::new(label::client(view, &fork.write.client), NAME, Ink::Text).down_to(SMALLEST_TEXT);
    canvas.draw_all(name.whole_within(width).map(|name| name.at(top.moved(0.0, PERSON + NAME_LINE / 2.0))));

    let clock = wording::vector(view, fork.clock);
    let has_words = view.has_word_like("has seen {clock}", "{client}, via {node}");
    let forms = has_words.then(|| view.say("has seen {clock}", &[&clock])).into_iter().chain([clock]);
    let words = Label::of_forms(forms, CLOCK, Ink::Text).down_to(SMALLEST_TEXT + 1.0);
    if let Some(words) = words.whole_within(width - PADDING * 2.0).filter(|text| !text.words.is_empty()) {
        let middle = top.moved(0.0, PERSON + NAME_LINE + CARD / 2.0 + 1.0);
        let card = Rect::new(middle, Size::new(words.width() + PADDING * 2.0, CARD));
        canvas.draw(card.plaque().fill(Ink::Ground).line_of(Ink::Text, 1.2));
        canvas.draw(words.at(middle));
    }
}

/// What the client has missed, and what follows from that. `None` unless it has missed the key's only current version, since a
/// conflict or a loss that exists already matters more. An open question hides it too.
pub(super) fn headline(view: &View<'_>, fork: &Fork<'_>, writes: &[Write<'_>]) -> Option<[String; 2]> {
    let (unseen, dot) = fork.unseen.filter(|_| !view.selection.quiz)?;
    let is_settled = current(writes) == 1 && writes.iter().all(|write| !write.is_lost);
    writes
        .iter()
        .find(|write| is_settled && write.fate.is_current() && write.op.request == unseen.request)?;
    let [own, other] = [fork.write, unseen].map(|write| text::written(view.trace(), write));
    let consequence = if own != other && text::cells(&own).max(text::cells(&other)) <= LETTERS {
        format!("so {own} will not replace {other}")
    } else {
        "so its write will not replace that version".to_owned()
    };
    let client = text::client_first(&fork.write.client);
    Some([format!("{client} has not seen {}", text::dot_label(view, dot)), consequence])
}

/// The client's clock and the [`headline`], for the text alternative.
pub(super) fn describe(view: &View<'_>, fork: &Fork<'_>, writes: &[Write<'_>]) -> Vec<String> {
    let client = text::client_first(&fork.write.client);
    let holds = format!("{client} has seen {}.", wording::vector(view, fork.clock));
    let missed = headline(view, fork, writes).map(|[cause, consequence]| format!("{cause}, {consequence}."));
    [holds].into_iter().chain(missed).collect()
}
