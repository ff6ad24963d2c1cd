//! The replicas in a row, with a frame around those that were written and one around those that were read.

use super::{Case, Outcome};
use crate::draw::parts::{arrow, chip, chip_size, fitted, left, transform};
use crate::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::{Size, View, node};
use ringside_core::NodeId;
use ringside_sim::race::Race;
use ringside_sim::vocabulary::level_name;

/// The height of the drawing, and its rows from the top. It is scaled to its room as a whole.
const HEIGHT: f64 = 344.0;
const HEADLINE: f64 = 18.0;
const PUT: f64 = 86.0;
const DISCS: f64 = 178.0;
const GET: f64 = 326.0;
/// The upper and lower edge of each frame.
const WRITTEN: [f64; 2] = [122.0, 262.0];
const READ: [f64; 2] = [148.0, 288.0];
/// The least distance between replicas at which they have words.
const WORDY: f64 = 46.0;

pub(super) fn draw(view: &View<'_>, case: &Case, room: Size, bare: bool) -> Vec<Mark> {
    // A bare picture takes the room of the headline.
    let top = if bare { PUT - HEADLINE } else { 0.0 };
    let scale = (room.height / (HEIGHT - top)).min(room.width / 360.0).min(1.35);
    let width = room.width / scale;
    let count = case.replicas.len() as f64;
    let pitch = ((width - 24.0) / count).min(132.0);
    let row = Replicas { case, pitch, left: (width - pitch * count) / 2.0, width };
    let mut marks = Vec::new();
    headline(view, case, width, &mut marks);
    if case.result != Outcome::Unavailable {
        row.quorums(view, &mut marks);
    }
    for (at, node) in case.replicas.iter().enumerate() {
        row.replica(view, *node, row.left + pitch * (at as f64 + 0.5), &mut marks);
    }
    transform(&mut marks, scale, Point::new(0.0, (room.height - (HEIGHT + top) * scale) / 2.0));
    marks
}

fn headline(view: &View<'_>, case: &Case, width: f64, marks: &mut Vec<Mark>) {
    let (sign, ink) = if case.result == Outcome::Fresh { ("✓", Ink::Text) } else { ("✕", Ink::Alarm) };
    let (at, small) = (Point::new(width / 2.0, HEADLINE), Lettering::plain(12.0));
    marks.push(
        Mark::text(at, format!("{sign} {}", case.headline()), Lettering::plain(20.0).bold(), ink)
            .commentary(),
    );
    marks.push(
        Mark::text(at.moved(0.0, 24.0), fitted(&case.reason(view), small, width - 8.0), small, Ink::Muted)
            .commentary(),
    );
    marks.extend(
        case.caveat(view)
            .map(|caveat| Mark::text(at.moved(0.0, 41.0), caveat, small, Ink::Text).commentary()),
    );
}

struct Replicas<'a> {
    case: &'a Case,
    /// From one replica to the next.
    pitch: f64,
    left: f64,
    /// Of the whole drawing.
    width: f64,
}

impl Replicas<'_> {
    /// The middle and the half width of the frame around some replicas.
    fn span(&self, nodes: &[NodeId]) -> (f64, f64) {
        let first = self.case.replicas.iter().position(|node| nodes.contains(node)).unwrap_or(0);
        let half = self.pitch * nodes.len() as f64 / 2.0;
        (self.left + self.pitch * first as f64 + half, half - (self.pitch * 0.05).min(5.0))
    }

    /// Where a text of this half width stands, as near to `x` as the edges allow.
    fn inside(&self, x: f64, half: f64) -> f64 {
        x.min(self.width - half - 4.0).max(half + 4.0)
    }

    fn quorums(&self, view: &View<'_>, marks: &mut Vec<Mark>) {
        let (config, stale) = (&view.snapshot.config, self.case.result == Outcome::Stale);
        let (written, read) = (self.span(&self.case.written), self.span(&self.case.read));
        let frame = |(x, half): (f64, f64), [top, bottom]: [f64; 2]| {
            Mark::plaque(Point::new(x, top.midpoint(bottom)), half, (bottom - top) / 2.0)
        };
        // Where both shades lie on each other, the overlap is darker.
        marks.extend(
            [frame(written, WRITTEN), frame(read, READ)].map(|frame| frame.fill(Ink::Text).faded(0.06)),
        );
        marks.push(frame(written, WRITTEN).stroke(Stroke::solid(Ink::Text, 1.6)));
        marks.push(frame(read, READ).stroke(Stroke::dashed(Ink::Text, 1.6)));
        let bold = Lettering::plain(11.0).bold();
        let label = |did: &str, letter: &str, level: String, half: f64| {
            let all =
                [format!("{did}: {letter} = {level}"), format!("{letter} = {level}"), letter.to_owned()];
            all.into_iter().find(|words| bold.width(words) * 0.9 < half * 2.0 - 8.0).unwrap_or_default()
        };
        let (w, r) = (level_name(config.writes()), level_name(config.reads()));
        let corner = Point::new(written.0 - written.1 + 6.0, WRITTEN[0] + 13.0);
        marks.push(Mark::text(
            corner,
            label("written", "W", w, written.1),
            bold.anchor(Anchor::Start),
            Ink::Text,
        ));
        let corner = Point::new(read.0 + read.1 - 6.0, READ[1] - 13.0);
        marks.push(Mark::text(corner, label("read", "R", r, read.1), bold.anchor(Anchor::End), Ink::Text));

        let (put, client) =
            (format!("{} puts {} → ok", Race::WRITER, Race::NEW), Lettering::plain(13.0).bold());
        marks.push(Mark::text(
            Point::new(self.inside(written.0, client.width(&put) * 0.45), PUT),
            put,
            client,
            Ink::Text,
        ));
        marks.extend(arrow(
            Point::new(written.0, PUT + 11.0),
            Point::new(written.0, WRITTEN[0] - 3.0),
            Ink::Text,
        ));
        let ink = if stale { Ink::Alarm } else { Ink::Text };
        marks.extend(arrow(Point::new(read.0, READ[1] + 3.0), Point::new(read.0, GET - 13.0), ink));
        let (value, gets) = (self.case.value(), format!("{} gets", Race::READER));
        let (half, tall) = chip_size(value, 12.0);
        let at = Point::new(self.inside(read.0, if stale { 98.0 } else { 62.0 }) + 12.0, GET);
        marks.push(Mark::text(at.moved(-6.0, 0.0), gets, client.anchor(Anchor::End), Ink::Text));
        marks.push(Mark::plaque(at.moved(half, 0.0), half, tall).fill(ink));
        marks.push(Mark::text(at.moved(half, 0.0), value, Lettering::plain(12.0).mono(), Ink::Ground));
        marks.extend(stale.then(|| Mark::text(at.moved(half * 2.0 + 5.0, 0.0), "✕ stale", left(11.0), ink)));
    }

    fn replica(&self, view: &View<'_>, node: NodeId, x: f64, marks: &mut Vec<Mark>) {
        let (at, has) = (Point::new(x, DISCS), self.case.reached.contains(&node));
        node::running_disc(view, node, (at, (self.pitch * 0.38).min(23.0)), marks);
        if self.pitch < WORDY {
            let dot = Mark::circle(at.moved(0.0, 38.0), 4.0);
            return marks.push(if has { dot.fill(Ink::Text) } else { dot.line_of(Ink::Muted, 1.2) });
        }
        chip(at.moved(0.0, 38.0), if has { Race::NEW } else { Race::OLD }, 11.0, has, marks);
        let small = Lettering::plain(11.0);
        let state = match has {
            true if self.case.in_both().contains(&node) => Some(("in both", small.bold(), Ink::Text)),
            true => None,
            false => Some(("not yet", small, Ink::Muted)),
        };
        let centre = view.setup().centre(node).map(|centre| (centre, small, Ink::Muted));
        for (down, (words, lettering, ink)) in [58.0, 73.0].into_iter().zip(centre.into_iter().chain(state)) {
            let lettering = Lettering { size: lettering.size.min(self.pitch / 5.0), ..lettering };
            marks.push(Mark::text(at.moved(0.0, down), fitted(words, lettering, self.pitch), lettering, ink));
        }
    }
}
