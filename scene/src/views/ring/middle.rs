//! Draws the words in the middle of the ring, where the lines of the subject leave room for them.

use super::dial::Dial;
use super::labels::{Alignment, Form, Row};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::placer::ANY_LINES;
use crate::facts::answer::Flaw;
use crate::views::ring::verdict::{self, Verdict};
use std::f64::consts::FRAC_PI_4;

/// Draws the scene's headline, or the verdict on its request.
pub(super) fn draw(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let (headings, below, ink) = if let Some([heading, below]) = &dial.headline {
        (vec![heading.clone()], below.clone(), if dial.shows_violation { Ink::Alarm } else { Ink::Text })
    } else if let Some((Verdict { heading, .. }, op)) = Verdict::of(view).zip(view.op()) {
        let is_alarm = verdict::flaw(view, op).is_some_and(Flaw::is_alarm);
        let (sign, ink) = if is_alarm { ("✕ ", Ink::Alarm) } else { ("", Ink::Text) };
        (heading.iter().map(|words| format!("{sign}{words}")).collect(), verdict::cause(view), ink)
    } else {
        return;
    };
    let largest = (dial.band_outer * 0.06 + if ink == Ink::Alarm { 11.0 } else { 7.5 }).clamp(12.0, 28.0);
    let heading =
        |words: &str, share: f64| Row::text(words, Lettering::plain((largest * share).max(12.0)).bold(), ink);
    let small = |words: &str| Row {
        height: dial.small * 1.35,
        ..Row::text(words, Lettering::plain(dial.small), Ink::Muted)
    };
    let causes = match halves(&below) {
        _ if below.is_empty() => Vec::new(),
        Some([first, second]) => vec![vec![small(&below)], vec![small(first), small(second)]],
        None => vec![vec![small(&below)]],
    };
    let forms = |causes: &[Vec<Row>]| {
        let sized = headings.iter().flat_map(|words| [1.0, 0.85, 0.7].map(|share| heading(words, share)));
        let with =
            |row: Row| causes.iter().map(move |cause| Form::of([std::slice::from_ref(&row), cause].concat()));
        sized.flat_map(with).collect::<Vec<_>>()
    };
    let (whole, terse) = (forms(&causes), forms(&[Vec::new()]));
    // The cause of a failure may interrupt lines; any other second line of text is dropped instead.
    let urgent = if ink == Ink::Alarm { &whole[..] } else { &[] };
    let air = dial.orbit * 0.05;
    let placer = canvas.placer();
    let place = |forms: &[Form], limit: u32| {
        let place = |form: &Form| {
            let rects = || places(dial).map(|at| Rect::new(at, form.size));
            let with = |air: f64| rects().find(|rect| placer.allows(rect.padded(air, air / 2.0), limit));
            with(air).or_else(|| with(air / 4.0))
        };
        // A wider text would leave the nodes beside it no room for their values.
        let mut narrow = forms.iter().filter(|form| form.size.width < dial.orbit * 1.7);
        narrow.find_map(|form| Some((place(form)?, form.clone())))
    };
    let broken = headings
        .iter()
        .filter_map(|words| Some(Form::of(halves(words)?.map(|line| heading(line, 0.0)).into())));
    let broken: Vec<Form> = broken.collect();
    let in_a_corner = || {
        let room = Rect::new(dial.size.centre(), dial.size).grown(-3.0);
        let mut forms = terse.iter().rev().chain(&broken);
        forms.find_map(|form| {
            let corners = room.corners().map(|at| Rect::new(at, form.size).kept_within(room));
            Some((corners.into_iter().find(|rect| placer.allows(*rect, ANY_LINES))?, form.clone()))
        })
    };
    let tries =
        [(&whole[..], 0), (urgent, ANY_LINES), (&terse, 0), (&terse, ANY_LINES), (&broken, ANY_LINES)];
    let Some((rect, form)) =
        tries.into_iter().find_map(|(forms, limit)| place(forms, limit)).or_else(in_a_corner)
    else {
        return;
    };
    // On a small ring, reserve no padding around the text: the nodes need that space for their values.
    placer.take(rect.grown(if dial.orbit < 100.0 { 0.0 } else { air }));
    form.draw(rect.centre, Alignment::CENTRED, canvas);
}

/// The centre of the ring, then places farther and farther from it.
fn places(dial: &Dial) -> impl Iterator<Item = Point> {
    let around = |off: f64| {
        [0, 4, 6, 2, 7, 1, 5, 3].map(|way| dial.centre.polar(off * dial.orbit, f64::from(way) * FRAC_PI_4))
    };
    [dial.centre].into_iter().chain([0.1, 0.2, 0.3, 0.42].into_iter().flat_map(around))
}

/// A text in two lines, split at the space nearest to its middle.
fn halves(words: &str) -> Option<[&str; 2]> {
    let (at, _) = words.match_indices(' ').min_by_key(|(at, _)| at.abs_diff(words.len() / 2))?;
    Some([&words[..at], &words[at + 1..]])
}
