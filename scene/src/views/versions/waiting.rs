//! A client that has received a version vector and has yet to write with it. The client is drawn in the history at the place of
//! its future version.

use super::count_current;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::fork::Fork;
use crate::facts::writes::Write;
use crate::narration::{label, text, wording};
use crate::views::common::cards::person;
use crate::{Size, View};

const NAME: Lettering = Lettering::plain(12.5).bold();
const CLOCK: Lettering = Lettering::plain(12.5).bold();
/// The height of the client's icon.
const ICON_HEIGHT: f64 = 24.0;
/// The height of the line with the client's name.
const NAME_LINE: f64 = 16.0;
/// The height of the card with the version vector that the client holds.
const CARD_HEIGHT: f64 = 22.0;
/// The space between the card's text and each of its sides.
const PADDING: f64 = 7.0;
/// The most characters of a value that a headline names.
const LONGEST_VALUE: usize = 12;

/// Draws the client and its card from `top` downwards, at most `width` pixels wide.
pub(super) fn draw(view: &View<'_>, fork: &Fork<'_>, top: Point, width: f64, canvas: &mut Canvas) {
    let figure = Rect::square(top.moved(0.0, ICON_HEIGHT / 2.0), ICON_HEIGHT);
    canvas.draw_all(person(figure, Ink::Text));

    let name = Label::new(label::client(view, &fork.write.client), NAME, Ink::Text).down_to(SMALLEST_TEXT);
    canvas.draw_all(
        name.whole_within(width).map(|name| name.at(top.moved(0.0, ICON_HEIGHT + NAME_LINE / 2.0))),
    );

    let clock = wording::vector(view, fork.clock);
    let has_words = view.has_word_like("has seen {clock}", "{client}, via {node}");
    let forms = has_words.then(|| view.say("has seen {clock}", &[&clock])).into_iter().chain([clock]);
    let words = Label::of_forms(forms, CLOCK, Ink::Text).down_to(SMALLEST_TEXT + 1.0);
    if let Some(words) = words.whole_within(width - PADDING * 2.0).filter(|text| !text.words.is_empty()) {
        let middle = top.moved(0.0, ICON_HEIGHT + NAME_LINE + CARD_HEIGHT / 2.0 + 1.0);
        let card = Rect::new(middle, Size::new(words.width() + PADDING * 2.0, CARD_HEIGHT));
        canvas.draw(card.plaque().fill(Ink::Ground).line_of(Ink::Text, 1.2));
        canvas.draw(words.at(middle));
    }
}

/// A heading that names the write that the client has not seen, and a subheading with the consequence.
///
/// `None` unless that write is the key's only current version and no write is lost, since an existing conflict or loss matters
/// more. Also `None` during a quiz question, whose answer the headline could give away.
pub(super) fn headline(view: &View<'_>, fork: &Fork<'_>, writes: &[Write<'_>]) -> Option<[String; 2]> {
    let (unseen, dot) = fork.unseen.filter(|_| !view.selection.quiz)?;
    let is_settled = count_current(writes) == 1 && writes.iter().all(|write| !write.is_lost);
    writes
        .iter()
        .find(|write| is_settled && write.fate.is_current() && write.op.request == unseen.request)?;
    // The client's own value does not exist yet, so it is not named.
    let other = Some(text::written(view.trace(), unseen)).filter(|value| text::cells(value) <= LONGEST_VALUE);
    let consequence =
        format!("so this client will not replace {}", other.as_deref().unwrap_or("that version"));
    let client = text::client_first(view.client(&fork.write.client));
    Some([format!("{client} has not seen {}", text::dot(view, dot)), consequence])
}

/// The sentences for the text alternative: the version vector that the client holds, and the [`headline`].
pub(super) fn describe(view: &View<'_>, fork: &Fork<'_>, writes: &[Write<'_>]) -> Vec<String> {
    let client = text::client_first(view.client(&fork.write.client));
    let holds = format!("{client} has seen {}.", wording::vector(view, fork.clock));
    let missed = headline(view, fork, writes).map(|[cause, consequence]| format!("{cause}, {consequence}."));
    [holds].into_iter().chain(missed).collect()
}
