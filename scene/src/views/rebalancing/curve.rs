//! The balance of this ring, on the curve of all hashed rings.

use crate::Size;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{first_fitting, left};
use crate::draw::placer::Placer;
use crate::facts::balance::{Balance, Curve, DOUBLINGS};
use crate::narration::narrate::Sentence;
use crate::narration::text::counted;
use crate::story::Scene;
use crate::views::split::Panel;
use std::rc::Rc;

const SMALL: Lettering = Lettering::plain(11.0);

fn curve(scene: &Scene<'_>, balance: Balance) -> Rc<Curve> {
    scene.story.curve.get(balance.members, || Curve::of(balance.members))
}

/// `2.3` for 2.25 to 2.35. Formatting a float would add its whole machinery to the wasm.
fn tenths(number: f64) -> String {
    let tenths = libm::round(number * 10.0) as u64;
    format!("{}.{}", tenths / 10, tenths % 10)
}

pub(super) fn caption(scene: &Scene<'_>, balance: Balance) -> Sentence {
    let own = format!(
        "{} is the first replica for {} % of the ring, {} times its fair share.",
        scene.view.name(balance.node),
        balance.percent,
        tenths(balance.largest)
    );
    let typical = tenths(curve(scene, balance).typical(balance.tokens));
    if balance.is_placed {
        let tokens = counted(balance.tokens, "hashed token");
        return Sentence::new(
            "These tokens were placed by hand.",
            format!("{own} With {tokens} each, a maximum of {typical} is typical."),
        );
    }
    let single = tenths(curve(scene, balance).typical(1));
    let more =
        if balance.tokens > 1 { format!(", and with {}, {typical}", balance.tokens) } else { String::new() };
    Sentence::new(
        "More tokens, or virtual nodes, even out the luck of the hash.",
        format!("{own} With 1 token each, a maximum of {single} is typical{more}."),
    )
}

pub(super) fn draw(scene: &Scene<'_>, balance: Balance, panel: &Panel) -> Vec<Mark> {
    let (curve, Size { width, height }) = (curve(scene, balance), panel.size);
    let title = left(if height < 200.0 { 12.5 } else { 15.0 }).bold();
    let titles = [
        "Largest share as first replica / fair share",
        "First replica: largest / fair share",
        "First replica: max / fair",
        "Max / fair share",
    ]
    .map(str::to_owned);
    let mut marks =
        vec![Mark::text(Point::new(0.0, 9.0), first_fitting(titles, title, width), title, Ink::Text)];
    let (first, last, top, bottom) = (30.0, width - 14.0, 30.0, height - 36.0);
    let most = curve.0[0][2].max(balance.largest);
    let at = |doubling: f64, largest: f64| {
        Point::new(
            first + (last - first) * doubling / f64::from(DOUBLINGS),
            bottom - (bottom - top) * (largest - 1.0) / (most - 1.0),
        )
    };
    let line = |percentile: usize| -> Vec<Point> {
        (0..).zip(&curve.0).map(|(doubling, row)| at(f64::from(doubling), row[percentile])).collect()
    };
    let band: Vec<Point> = line(2).into_iter().chain(line(0).into_iter().rev()).collect();
    marks.push(Mark::polygon(&band).fill(Ink::Text).faded(0.11));
    marks.push(Mark::line(at(0.0, 1.0), at(DOUBLINGS.into(), 1.0)).stroke(Stroke::dashed(Ink::Muted, 1.0)));
    marks.push(Mark::path(&line(1)).line_of(Ink::Text, 2.0));
    for times in (1..=most as u32).step_by((most * 14.0 / (bottom - top)) as usize + 1) {
        let place = at(0.0, times.into()).moved(-9.0, 0.0);
        marks.push(Mark::text(place, format!("{times}×"), SMALL.anchor(Anchor::End), Ink::Muted));
    }
    for doubling in (0..=DOUBLINGS).step_by(if width < 290.0 { 2 } else { 1 }) {
        let place = at(doubling.into(), 1.0).moved(0.0, 14.0);
        marks.push(Mark::text(place, (1 << doubling).to_string(), SMALL, Ink::Muted));
    }
    marks.push(Mark::text(
        Point::new(first.midpoint(last), height - 7.0),
        "tokens per node",
        SMALL,
        Ink::Muted,
    ));
    for (row, words) in (0..).zip(["line: a typical hashed ring", "band: 8 of 10 rings"]) {
        let place = Point::new(width, top + 13.0 * f64::from(row));
        marks.push(Mark::text(place, words, SMALL.anchor(Anchor::End), Ink::Muted));
    }
    let dot = at(libm::log2(balance.tokens as f64), balance.largest);
    let placed = if height < 200.0 { "placed" } else { "placed by hand" };
    let (words, bold) = (if balance.is_placed { placed } else { "this ring" }, Lettering::plain(12.0).bold());
    let mut placer = Placer::new(panel.size, (Point::default(), 0.0, 0.0));
    placer.take_marks(&marks[2..]);
    let label = placer.place((dot, 9.0), 0.8, (bold.width(words) / 2.0, 6.0));
    marks.push(Mark::circle(dot, 5.5).fill(Ink::Text).line_of(Ink::Ground, 1.5));
    marks.push(Mark::text(label, words, bold.halo(), Ink::Text));
    crate::draw::parts::transform(&mut marks, 1.0, panel.corner);
    marks
}
