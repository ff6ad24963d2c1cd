//! The card beside a node: the member's counter as that node knows it, how long it has stood still, and the verdict.

use super::suspicion::{Observer, Suspicion};
use super::words;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{SMALLEST_TEXT, bar, left, right};
use crate::narration::label;
use crate::{Size, View};
use ringside_core::Span;

/// A card has room for a counter of this many characters after the name, as in `C: 100`.
const DIGITS: usize = 5;
/// The least room between two things on a line.
const GAP: f64 = 5.0;
/// The middles of the counter's line and of the suspicion's, as parts of a card's height.
const COUNTER_LINE: f64 = 0.32;
const SUSPICION_LINE: f64 = 0.72;

/// The measures of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Form {
    /// The font sizes of the counter, and of the other texts.
    pub(super) counter: f64,
    pub(super) small: f64,
    padding: f64,
    /// The width for the age of the counter. Without any, the counter also lacks the member's name.
    age: f64,
    height: f64,
}

impl Form {
    /// The fullest first.
    pub(super) const ALL: [Self; 3] = [
        Self { counter: 15.0, small: 12.5, padding: 9.0, age: 58.0, height: 52.0 },
        Self { counter: 12.5, small: 11.0, padding: 5.0, age: 22.0, height: 38.0 },
        Self { counter: 12.0, small: SMALLEST_TEXT, padding: 4.0, age: 0.0, height: 30.0 },
    ];

    /// The size of a card, whichever member it is about.
    pub(super) fn size(self, view: &View<'_>) -> Size {
        let name = if self.has_name() { view.recording.labels().longest_label() } else { 0 };
        let counter = self.lettering().width("0") * (name + DIGITS) as f64;
        Size::new(counter + self.age + self.padding * 2.0, self.height)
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
    pub(super) found: &'a Suspicion,
    pub(super) observer: &'a Observer,
    pub(super) form: Form,
    /// Whether the latest arrow has just raised its counter.
    pub(super) is_fresh: bool,
}

impl Card<'_> {
    pub(super) fn draw(&self, rect: Rect, canvas: &mut Canvas) {
        let (rim, width) = if self.observer.up { (Ink::Hair, 1.3) } else { (Ink::Text, 1.8) };
        let inner = rect.padded(-self.form.padding, 0.0);
        let line = |part: f64| Point::new(inner.left(), rect.top() + rect.size.height * part);
        let counter = if self.observer.silence.is_some() { COUNTER_LINE } else { 0.5 };
        // Without its second line the card ends below the counter, which so keeps its place.
        let height = rect.size.height * if self.found.is_topical { 1.0 } else { counter * 2.0 };
        let card = Rect::from_corner(rect.corner(), Size { height, ..rect.size });
        canvas.draw(card.plaque().fill(Ink::Ground).line_of(rim, width));
        self.draw_counter(line(counter), inner.size.width, canvas);
        if !self.found.is_topical {
            return;
        }
        let verdict = (!self.observer.up).then(|| self.verdict().whole_within(inner.size.width)).flatten();
        match verdict.filter(|verdict| !verdict.words.is_empty()) {
            Some(verdict) => canvas.draw(verdict.at(line(SUSPICION_LINE))),
            None => self.draw_bar(line(SUSPICION_LINE), inner.size.width, canvas),
        }
    }

    fn draw_counter(&self, at: Point, width: f64, canvas: &mut Canvas) {
        let pulse = self.observer.counter;
        let named = self.form.has_name().then(|| words::counter(self.view, self.found.member, pulse));
        let forms = named.into_iter().chain([pulse.heartbeat.to_string()]);
        let Some(counter) = Label::of_forms(forms, self.form.lettering(), Ink::Text).whole_within(width)
        else {
            return;
        };
        let age = self.age().filter(|_| self.form.has_name());
        let age = age.and_then(|age| age.whole_within(width - counter.width() - GAP));
        canvas.draw(counter.at(at));
        canvas.draw_all(age.map(|age| age.at(at.moved(width, 0.0))));
    }

    /// How long the counter has stood still.
    fn age(&self) -> Option<Label> {
        let lettering = right(self.form.small);
        if self.is_fresh {
            return Some(
                Label::new(self.view.word("new"), lettering.bold(), Ink::Text).down_to(SMALLEST_TEXT),
            );
        }
        let (silent, _) = self.observer.silence?;
        let round = self.view.snapshot.config.gossip?.as_micros();
        // A time that changed in every frame could not be read.
        let unit =
            if silent.as_micros() >= 120_000_000 { round.max(60_000_000) } else { round.clamp(1, 1_000_000) };
        let whole = Some(silent.as_micros() / unit * unit).filter(|whole| *whole > 0)?;
        let time = Span::from_micros(whole).to_string();
        // The form is chosen by the card, not by the time, so that it does not change as the digits do.
        let long = (self.form == Form::ALL[0]).then(|| self.view.say("for {time}", &[&time]));
        Some(Label::of_forms(long.into_iter().chain([time]), lettering, Ink::Muted))
    }

    /// Whom the node suspects: every such member if there is room, or else the one that the card is about.
    fn verdict(&self) -> Label {
        let view = self.view;
        let name = view.label(self.found.member);
        let forms = if view.has_word_like("suspects {node}", "{node} is down") {
            let all = Some(self.observer.suspected(view)).filter(|all| all.contains(&self.found.member));
            let lists = all.map(|all| label::nodes(view, &all)).into_iter().chain([name.to_owned()]);
            lists.map(|list| view.say("suspects {node}", &[&list])).chain([view.word("suspects")]).collect()
        } else {
            vec![view.say("{node} is down", &[name]), view.word("down")]
        };
        Label::of_forms(forms, left(self.form.small).bold(), Ink::Text).down_to(self.form.small - 1.0)
    }

    /// The suspicion as a bar, which is full at the threshold.
    fn draw_bar(&self, at: Point, width: f64, canvas: &mut Canvas) {
        /// The part of a card's width for phi.
        const PHI: f64 = 0.42;
        let Some(share) = self.observer.share() else { return };
        let phi = self.observer.phi().filter(|_| self.form == Form::ALL[0]);
        let phi = phi.map(|phi| self.view.say("phi {phi}", &[&phi])).filter(|phi| !phi.is_empty());
        let phi = phi.and_then(|phi| {
            let label = Label::new(phi, right(self.form.small), Ink::Muted).down_to(SMALLEST_TEXT);
            label.whole_within(width * PHI - GAP)
        });
        let length = if phi.is_some() { width * (1.0 - PHI) } else { width };
        draw_bar(at, Size::new(length, self.form.height * 0.16), share, canvas);
        canvas.draw_all(phi.map(|phi| phi.at(at.moved(width, 0.0))));
    }
}

/// Draws a bar from the middle of its left end, with this share of it filled.
pub(super) fn draw_bar(from: Point, size: Size, share: f64, canvas: &mut Canvas) {
    canvas.draw(bar(from, size.width, size.height).fill(Ink::Hair));
    let ink = if share < 1.0 { Ink::Muted } else { Ink::Text };
    canvas.draw(bar(from, size.width * share, size.height).fill(ink));
}
