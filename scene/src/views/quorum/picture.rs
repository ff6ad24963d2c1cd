//! The replicas in a row, with a frame around those that were written and one around those that were read.

use super::{Case, Caveat, Outcome};
use crate::draw::parts::{arrow, chip, chip_size, fitted, left, transform, wrapped};
use crate::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::{Size, View, node};
use ringside_core::NodeId;
use ringside_sim::race::Race;
use ringside_sim::vocabulary::level_name;

const SMALL: Lettering = Lettering::plain(12.0);
/// The smallest distance between replicas at which they get chips and labels instead of dots.
const WORDY: f64 = 46.0;
/// The height of a line below the headline.
const LINE: f64 = 16.0;

/// The y coordinates of the drawing's rows, measured from below the headline. The drawing is scaled to its room as a whole.
struct Rows {
    height: f64,
    put: f64,
    /// The upper and lower edge of each frame.
    written: [f64; 2],
    read: [f64; 2],
    discs: f64,
    /// The largest radius of a disc, and how far below its middle the chip is.
    radius: f64,
    chip: f64,
    get: f64,
    /// Whether the replicas have words below their chips.
    has_words: bool,
}

const FULL: Rows = Rows {
    height: 276.0,
    put: 18.0,
    written: [54.0, 194.0],
    read: [80.0, 220.0],
    discs: 110.0,
    radius: 23.0,
    chip: 38.0,
    get: 258.0,
    has_words: true,
};
/// The compact rows, for one side of a comparison on a phone.
const LOW: Rows = Rows {
    height: 146.0,
    put: 8.0,
    written: [27.0, 96.0],
    read: [46.0, 115.0],
    discs: 60.0,
    radius: 11.0,
    chip: 23.0,
    get: 135.0,
    has_words: false,
};

pub(super) fn draw(view: &View<'_>, case: &Case, room: Size, bare: bool) -> Vec<Mark> {
    let is_low = room.height < 295.0;
    let (rows, least) = if is_low { (&LOW, 340.0) } else { (&FULL, 350.0) };
    let lines = lines(view, case, room.width.max(least) - 8.0, is_low);
    // A bare picture has no headline, so the drawing uses that space too.
    let top = if bare { 0.0 } else { LINE * lines.len() as f64 + if is_low { 18.0 } else { 36.0 } };
    let wider = lines.iter().map(|(line, _)| SMALL.width(line) + 8.0).fold(least, f64::max);
    let scale = (room.height / (top + rows.height)).min(room.width / wider).min(1.35);
    let (width, count) = (room.width / scale, case.replicas.len() as f64);
    let pitch = ((width - 24.0) / count).min(132.0);
    let row = Replicas { case, rows, pitch, left: (width - pitch * count) / 2.0, width };
    let mut marks = Vec::new();
    if case.result != Outcome::Unavailable {
        row.quorums(view, &mut marks);
    }
    for (at, node) in case.replicas.iter().enumerate() {
        row.replica(view, *node, row.left + pitch * (at as f64 + 0.5), &mut marks);
    }
    transform(&mut marks, 1.0, Point::new(0.0, top));
    let (sign, ink) = if case.result == Outcome::Fresh { ("✓", Ink::Text) } else { ("✕", Ink::Alarm) };
    let (size, y) = if is_low { (14.0, 9.0) } else { (20.0, 18.0) };
    let heading = format!("{sign} {}", case.headline());
    marks.push(
        Mark::text(Point::new(width / 2.0, y), heading, Lettering::plain(size).bold(), ink).commentary(),
    );
    for (row, (line, ink)) in (0..).zip(lines) {
        marks.push(
            Mark::text(Point::new(width / 2.0, y * 2.0 + 7.0 + LINE * f64::from(row)), line, SMALL, ink)
                .commentary(),
        );
    }
    transform(&mut marks, scale, Point::new(0.0, (room.height - (top + rows.height) * scale) / 2.0));
    marks
}

/// The lines below the headline: the reason and the caveats. A low picture has room for one line, and prefers the caveats.
fn lines(view: &View<'_>, case: &Case, width: f64, is_low: bool) -> Vec<(String, Ink)> {
    let (caveats, [reason, so]) = (case.caveats(view), case.reason(view));
    let reason = (if is_low { reason } else { reason + &so }, Ink::Muted);
    let all = match &caveats[..] {
        [_, ..] if is_low => {
            vec![(
                format!("Ignores {}", caveats.iter().map(Caveat::noun).collect::<Vec<_>>().join(", ")),
                Ink::Text,
            )]
        }
        _ => {
            [reason].into_iter().chain(caveats.iter().map(|caveat| (caveat.words(view), Ink::Text))).collect()
        }
    };
    all.iter()
        .flat_map(|(words, ink)| wrapped(words, SMALL, width).into_iter().map(|line| (line, *ink)))
        .collect()
}

struct Replicas<'a> {
    case: &'a Case,
    rows: &'a Rows,
    /// The horizontal distance between adjacent replicas.
    pitch: f64,
    left: f64,
    /// The width of the whole drawing.
    width: f64,
}

impl Replicas<'_> {
    /// The middle and the half width of the frame around some replicas.
    fn span(&self, nodes: &[NodeId]) -> (f64, f64) {
        let first = self.case.replicas.iter().position(|node| nodes.contains(node)).unwrap_or(0);
        let half = self.pitch * nodes.len() as f64 / 2.0;
        (self.left + self.pitch * first as f64 + half, half - (self.pitch * 0.05).min(5.0))
    }

    /// Clamps `x` so that a text of this half width stays inside the drawing.
    fn inside(&self, x: f64, half: f64) -> f64 {
        x.min(self.width - half - 4.0).max(half + 4.0)
    }

    fn quorums(&self, view: &View<'_>, marks: &mut Vec<Mark>) {
        let (config, stale) = (&view.snapshot.config, self.case.result == Outcome::Stale);
        let (written, read) = (self.span(&self.case.written), self.span(&self.case.read));
        let frame = |(x, half): (f64, f64), [top, bottom]: [f64; 2]| {
            Mark::plaque(Point::new(x, top.midpoint(bottom)), half, (bottom - top) / 2.0)
        };
        // The fills are translucent, so the overlap of the quorums is darker.
        marks.extend(
            [frame(written, self.rows.written), frame(read, self.rows.read)]
                .map(|frame| frame.fill(Ink::Text).faded(0.06)),
        );
        marks.push(frame(written, self.rows.written).stroke(Stroke::solid(Ink::Text, 1.6)));
        marks.push(frame(read, self.rows.read).stroke(Stroke::dashed(Ink::Text, 1.6)));
        let (bold, inset) = (Lettering::plain(11.0).bold(), (self.rows.read[0] - self.rows.written[0]) / 2.0);
        let label = |did: &str, letter: &str, level: String, half: f64| {
            let all =
                [format!("{did}: {letter} = {level}"), format!("{letter} = {level}"), letter.to_owned()];
            all.into_iter().find(|words| bold.width(words) < half * 2.0 - 8.0).unwrap_or_default()
        };
        let (w, r) = (level_name(config.writes()), level_name(config.reads()));
        let corner = Point::new(written.0 - written.1 + 6.0, self.rows.written[0] + inset);
        marks.push(Mark::text(
            corner,
            label("written", "W", w, written.1),
            bold.anchor(Anchor::Start),
            Ink::Text,
        ));
        let corner = Point::new(read.0 + read.1 - 6.0, self.rows.read[1] - inset);
        marks.push(Mark::text(corner, label("read", "R", r, read.1), bold.anchor(Anchor::End), Ink::Text));

        let (put, client) =
            (format!("{} puts {} → ok", Race::WRITER, Race::NEW), Lettering::plain(13.0).bold());
        marks.push(Mark::text(
            Point::new(self.inside(written.0, client.width(&put) / 2.0), self.rows.put),
            put,
            client,
            Ink::Text,
        ));
        marks.extend(arrow(
            Point::new(written.0, self.rows.put + inset - 3.0),
            Point::new(written.0, self.rows.written[0] - 3.0),
            Ink::Text,
        ));
        let ink = if stale { Ink::Alarm } else { Ink::Text };
        marks.extend(arrow(
            Point::new(read.0, self.rows.read[1] + 3.0),
            Point::new(read.0, self.rows.get - inset),
            ink,
        ));
        let (value, gets) = (self.case.value(), format!("{} gets", Race::READER));
        let (half, tall) = chip_size(value, 12.0);
        let at = Point::new(self.inside(read.0, if stale { 98.0 } else { 62.0 }) + 12.0, self.rows.get);
        marks.push(Mark::text(at.moved(-6.0, 0.0), gets, client.anchor(Anchor::End), Ink::Text));
        marks.push(Mark::plaque(at.moved(half, 0.0), half, tall).fill(ink));
        marks.push(Mark::text(at.moved(half, 0.0), value, Lettering::plain(12.0).mono(), Ink::Ground));
        marks.extend(stale.then(|| Mark::text(at.moved(half * 2.0 + 5.0, 0.0), "✕ stale", left(11.0), ink)));
    }

    fn replica(&self, view: &View<'_>, node: NodeId, x: f64, marks: &mut Vec<Mark>) {
        let (at, has) = (Point::new(x, self.rows.discs), self.case.reached.contains(&node));
        node::running_disc(view, node, (at, (self.pitch * 0.38).min(self.rows.radius)), marks);
        if self.pitch < WORDY {
            let dot = Mark::circle(at.moved(0.0, self.rows.chip), 4.0);
            return marks.push(if has { dot.fill(Ink::Text) } else { dot.line_of(Ink::Muted, 1.2) });
        }
        chip(at.moved(0.0, self.rows.chip), if has { Race::NEW } else { Race::OLD }, 11.0, has, marks);
        let small = Lettering::plain(11.0);
        let state = match has {
            true if self.case.in_both().contains(&node) => Some(("in both", small.bold(), Ink::Text)),
            true => None,
            false => Some(("not yet", small, Ink::Muted)),
        };
        let centre = view.setup().centre(node).map(|centre| (centre, small, Ink::Muted));
        let words = centre.into_iter().chain(state).filter(|_| self.rows.has_words);
        for (down, (words, lettering, ink)) in [58.0, 73.0].into_iter().zip(words) {
            let lettering = Lettering { size: (self.pitch / 5.0).clamp(10.0, lettering.size), ..lettering };
            marks.push(Mark::text(at.moved(0.0, down), fitted(words, lettering, self.pitch), lettering, ink));
        }
    }
}
