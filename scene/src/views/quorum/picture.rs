//! Replicas in a row, with a frame around those that were written and one around those that were read.

use crate::draw::chip::Chip;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{arrow, fitted, left, transform, wrapped};
use crate::narration::{label, shorten, text};
use crate::views::callouts::Subject;
use crate::views::ring::values::{self, Holding};
use crate::{Size, View};
use ringside_core::{Level, NodeId};
use ringside_sim::Op;

const SMALL: Lettering = Lettering::plain(12.0);
/// The smallest distance between replicas at which they get chips and labels instead of dots.
const WORDY: f64 = 46.0;
/// The font size of a chip that has room.
const CHIP_SIZE: f64 = 11.0;
/// The smallest font size after scaling. A comparison may shrink it by another tenth.
const LEGIBLE: f64 = 10.0;
/// The height of a line below the headline.
const LINE: f64 = 16.0;
/// The most characters of a client's name.
const NAME: usize = 18;
/// Stands for the chip in the words of a get.
const CHIP: &str = "\u{fffc}";

/// What is drawn.
pub(super) struct Quorums<'a> {
    /// Ordered so that each quorum is contiguous.
    pub(super) replicas: Vec<Replica>,
    pub(super) put: Option<Request<'a>>,
    pub(super) get: Option<Request<'a>>,
    pub(super) disc: fn(&View<'_>, NodeId, (Point, f64), &mut Vec<Mark>),
    /// A label above everything else, which a bare picture keeps.
    pub(super) tag: String,
    pub(super) heading: String,
    pub(super) is_alarm: bool,
    /// The lines below the heading.
    pub(super) reason: String,
    pub(super) caveats: Vec<String>,
}

pub(super) struct Replica {
    pub(super) node: NodeId,
    pub(super) holding: Holding,
    /// The words below its chip.
    pub(super) notes: Vec<String>,
    pub(super) is_in_both: bool,
}

/// A put or a get, with its quorum.
pub(super) struct Request<'a> {
    pub(super) nodes: Vec<NodeId>,
    pub(super) level: Level,
    /// What its client does; see [`puts`] and [`gets`].
    pub(super) words: String,
    /// The value that a get returned.
    pub(super) value: Option<String>,
    /// Such as `ok` or `✕ stale`.
    pub(super) verdict: String,
    pub(super) is_alarm: bool,
    pub(super) client: &'a str,
    pub(super) op: Option<&'a Op>,
}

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

/// The most characters of a value beside a client.
pub(super) fn letters(room: Size) -> usize {
    (((room.width - 130.0) / 7.6) as usize).clamp(18, text::LONGEST)
}

pub(super) fn puts(view: &View<'_>, client: &str, value: &str, room: Size) -> String {
    let value = text::visible(&shorten::value(view.trace(), value, letters(room)));
    view.say("{client} puts {value}", &[&text::clipped(client, NAME), &value])
}

pub(super) fn gets(view: &View<'_>, client: &str) -> String {
    view.say("{client} gets {value}", &[&text::clipped(client, NAME), CHIP])
}

/// Whether a room gets the compact rows, which have one line below the headline.
pub(super) fn is_low(room: Size) -> bool {
    room.height < 295.0
}

pub(super) fn draw(view: &View<'_>, quorums: &Quorums<'_>, room: Size, bare: bool) -> Vec<Mark> {
    let is_low = if bare { room.height < 235.0 } else { is_low(room) };
    let least = if is_low { 340.0 } else { 350.0 };
    let wrap = room.width.max(least) - 8.0;
    let lines =
        [(&quorums.reason, Ink::Muted)].into_iter().chain(quorums.caveats.iter().map(|it| (it, Ink::Text)));
    let lines: Vec<(String, Ink)> = lines
        .filter(|(words, _)| !bare && !words.is_empty())
        .flat_map(|(words, ink)| wrapped(words, SMALL, wrap).into_iter().map(move |line| (line, ink)))
        .collect();
    // A low picture has its tag beside its headline, and a bare one has no headline.
    let tag = if quorums.tag.is_empty() || is_low && !bare { 0.0 } else { LINE };
    let top = tag + if bare { 0.0 } else { LINE * lines.len() as f64 + if is_low { 18.0 } else { 36.0 } };
    // Many lines may leave the full rows too little height to be legible.
    let rows = if is_low || room.height < (top + FULL.height) * 0.83 { &LOW } else { &FULL };
    let wider = lines.iter().map(|(line, _)| SMALL.width(line) + 8.0).fold(least, f64::max);
    let chip = |replica: &Replica| values::row(view, &replica.holding, CHIP_SIZE, room.width).width();
    let widest = quorums.replicas.iter().map(chip).fold(0.0, f64::max);
    let count = quorums.replicas.len() as f64;
    // The drawing is enlarged only as far as its chips stay whole.
    let most = (room.width / ((widest + 6.0) * count + 24.0)).clamp(1.0, 1.35);
    let scale = (room.height / (top + rows.height)).min(room.width / wider).min(most);
    let width = room.width / scale;
    let pitch = ((width - 24.0) / count).min(widest.max(118.0) + 14.0);
    let (left, least) = ((width - pitch * count) / 2.0, (LEGIBLE / scale).min(CHIP_SIZE));
    let chip = (CHIP_SIZE * (pitch - 12.0) / (widest - 7.0).max(1.0)).clamp(least, CHIP_SIZE);
    let row = Replicas { view, quorums, rows, pitch, left, width, least, chip };
    let mut marks = row.marks();
    transform(&mut marks, 1.0, Point::new(0.0, top));
    let mut centred = |y, words: &str, lettering, ink, is_commentary: bool| {
        let text = Mark::text(Point::new(width / 2.0, y), fitted(words, lettering, width), lettering, ink);
        marks.push(if is_commentary { text.commentary() } else { text });
    };
    let (size, y) = if is_low { (14.0, 9.0) } else { (20.0, 18.0) };
    let beside = (tag == 0.0).then(|| quorums.tag.clone());
    let heading = label::joined([quorums.heading.clone()].into_iter().chain(beside), " · ");
    let size = (width / Lettering::plain(1.0).bold().width(&heading) - 0.1).clamp(10.0, size);
    centred(
        tag + y,
        &heading,
        Lettering::plain(size).bold(),
        if quorums.is_alarm { Ink::Alarm } else { Ink::Text },
        true,
    );
    if tag > 0.0 {
        centred(LINE / 2.0 + 1.0, &quorums.tag, SMALL.bold(), Ink::Muted, false);
    }
    for (row, (line, ink)) in (0..).zip(lines) {
        centred(tag + y * 2.0 + 7.0 + LINE * f64::from(row), &line, SMALL, ink, true);
    }
    transform(&mut marks, scale, Point::new(0.0, (room.height - (top + rows.height) * scale) / 2.0));
    marks
}

struct Replicas<'a> {
    view: &'a View<'a>,
    quorums: &'a Quorums<'a>,
    rows: &'a Rows,
    /// The horizontal distance between adjacent replicas.
    pitch: f64,
    left: f64,
    /// The width of the whole drawing.
    width: f64,
    /// The smallest font size that is legible once the drawing is scaled, and the one of the chips.
    least: f64,
    chip: f64,
}

impl Replicas<'_> {
    fn marks(&self) -> Vec<Mark> {
        let (Quorums { put, get, replicas, .. }, mut marks) = (self.quorums, Vec::new());
        for (request, is_put) in [(put, true), (get, false)] {
            if let Some(request) = request {
                self.frame(request, is_put, &mut marks);
                self.client(request, if is_put { self.rows.put } else { self.rows.get }, &mut marks);
            }
        }
        for (at, replica) in replicas.iter().enumerate() {
            self.replica(replica, self.left + self.pitch * (at as f64 + 0.5), &mut marks);
        }
        marks
    }

    /// The middle and the half width of the frame around some replicas; `None` without any.
    fn span(&self, nodes: &[NodeId]) -> Option<(f64, f64)> {
        let first = self.quorums.replicas.iter().position(|replica| nodes.contains(&replica.node))?;
        let half = self.pitch * nodes.len() as f64 / 2.0;
        Some((self.left + self.pitch * first as f64 + half, half - (self.pitch * 0.05).min(5.0)))
    }

    /// Draws a quorum's frame, its label, and the arrow from or to its client.
    fn frame(&self, request: &Request<'_>, is_put: bool, marks: &mut Vec<Mark>) {
        let (view, rows, Some((x, half))) = (self.view, self.rows, self.span(&request.nodes)) else { return };
        let [top, bottom] = if is_put { rows.written } else { rows.read };
        let frame = Mark::plaque(Point::new(x, top.midpoint(bottom)), half, (bottom - top) / 2.0);
        // The fills are translucent, so the overlap of the quorums is darker.
        marks.push(frame.clone().fill(Ink::Text).faded(0.06));
        marks.push(frame.stroke(Stroke { ink: Ink::Text, width: 1.6, dashed: !is_put }));
        let (bold, inset) = (Lettering::plain(11.0).bold(), (rows.read[0] - rows.written[0]) / 2.0);
        let (label, letter, corner, anchor, [from, to]) = if is_put {
            let corner = Point::new(x - half + 6.0, top + inset);
            ("written: W = {w}", "W", corner, Anchor::Start, [rows.put + inset - 3.0, top - 3.0])
        } else {
            let corner = Point::new(x + half - 6.0, bottom - inset);
            ("read: R = {r}", "R", corner, Anchor::End, [bottom + 3.0, rows.get - inset])
        };
        let level = label::level(view, request.level);
        let forms = [view.say(label, &[&level]), format!("{letter} = {level}"), letter.to_owned()];
        let words = forms.into_iter().find(|words| bold.width(words) < half * 2.0 - 8.0).unwrap_or_default();
        marks.push(Mark::text(corner, words, bold.anchor(anchor), Ink::Text));
        let ink = if request.is_alarm { Ink::Alarm } else { Ink::Text };
        marks.extend(arrow(Point::new(x, from), Point::new(x, to), ink));
    }

    /// Draws what a client does, the chip of the value that it gets, and the verdict.
    fn client(&self, request: &Request<'_>, y: f64, marks: &mut Vec<Mark>) {
        let (bold, ink) = (left(13.0).bold(), if request.is_alarm { Ink::Alarm } else { Ink::Text });
        let is_put = request.op.map_or(request.value.is_none(), |op| op.kind.is_write());
        let value = request.value.as_deref().filter(|_| request.words.contains(CHIP));
        let (before, after) = request.words.split_once(CHIP).unwrap_or((&request.words, ""));
        let (before, after) =
            if request.words.starts_with(ringside_sim::look::RIGHT_TO_LEFT) && value.is_some() {
                (after.trim_end_matches('\u{202c}').trim(), before.trim())
            } else {
                (before.trim(), after.trim())
            };
        let verdict = match &request.verdict {
            verdict if is_put && !request.is_alarm && !verdict.is_empty() => format!("→ {verdict}"),
            verdict => verdict.clone(),
        };
        // Words that follow each other are one text, since the gap between two would depend on the font.
        let (before, verdict) = if value.is_none() && !request.is_alarm {
            (label::joined([before.to_owned(), verdict], " "), String::new())
        } else {
            (before.to_owned(), verdict)
        };
        let (half, tall) = value.map_or((0.0, 0.0), |value| Chip::new(value, 12.0).half);
        let padded = |words: &str, lettering: Lettering| {
            if words.is_empty() { 0.0 } else { lettering.width(words) + 6.0 }
        };
        let widths = [padded(&before, bold), half * 2.0, padded(after, bold), padded(&verdict, left(11.5))];
        let (whole, mut line) = (widths.iter().sum::<f64>(), Vec::new());
        let at = |index: usize| Point::new(widths[..index].iter().sum(), 0.0);
        line.push(if widths[0] < whole {
            Mark::text(at(1).moved(-6.0, 0.0), before, bold.anchor(Anchor::End), Ink::Text)
        } else {
            Mark::text(Point::new(whole / 2.0, 0.0), before, bold.anchor(Anchor::Middle), Ink::Text)
        });
        if let Some(value) = value {
            line.push(Mark::plaque(at(1).moved(half, 0.0), half, tall).fill(ink));
            line.push(Mark::text(at(1).moved(half, 0.0), value, SMALL.mono(), Ink::Ground));
        }
        line.push(Mark::text(at(2).moved(6.0, 0.0), after, bold, Ink::Text));
        line.push(Mark::text(
            at(3).moved(if value.is_some() { 6.0 } else { 0.0 }, 0.0),
            verdict,
            left(11.5),
            ink,
        ));
        for subject in [Subject::Client(request.client)].into_iter().chain(request.op.map(Subject::Op)) {
            subject.pin(self.view, (Point::new(whole / 2.0, 0.0), (whole / 2.0, 8.0)), &mut line);
        }
        let scale = ((self.width - 8.0) / whole).min(1.0);
        let (x, half) = (self.span(&request.nodes).map_or(self.width / 2.0, |(x, _)| x), whole * scale / 2.0);
        transform(&mut line, scale, Point::new(x.min(self.width - half - 4.0).max(half + 4.0) - half, y));
        marks.append(&mut line);
    }

    fn replica(&self, Replica { node, holding, notes, is_in_both }: &Replica, x: f64, marks: &mut Vec<Mark>) {
        let (view, at) = (self.view, Point::new(x, self.rows.discs));
        (self.quorums.disc)(view, *node, (at, (self.pitch * 0.38).min(self.rows.radius)), marks);
        let below = at.moved(0.0, self.rows.chip);
        if self.pitch < WORDY {
            return marks.extend(values::dot(view, holding).at(below));
        }
        marks.extend(values::row(view, holding, self.chip, self.pitch - 4.0).at(below));
        let small = Lettering::plain((self.pitch / 5.0).clamp(10.0, 11.0).max(self.least));
        let centre = view.setup().centre(*node);
        let both = is_in_both.then(|| (view.word("in both"), small.bold(), Ink::Text));
        let plain = centre.map(str::to_owned).into_iter().chain(notes.iter().cloned());
        let mut words: Vec<_> = plain.map(|words| (words, small, Ink::Muted)).chain(both).collect();
        words.retain(|(words, ..)| self.rows.has_words && !words.is_empty());
        // Of three labels, the datacenter matters least.
        words.drain(..words.len().saturating_sub(2));
        if let [(long, lettering, ink)] = &words[..]
            && let [first, second] = &wrapped(long, *lettering, self.pitch - 2.5)[..]
        {
            words = [first, second].map(|line| (line.clone(), *lettering, *ink)).to_vec();
        }
        for (down, (words, lettering, ink)) in [58.0, 73.0].into_iter().zip(words) {
            let size = ((self.pitch - 2.5) * lettering.size / lettering.width(&words))
                .clamp(self.least, lettering.size);
            let lettering = Lettering { size, ..lettering };
            marks.push(Mark::text(
                at.moved(0.0, down),
                fitted(&words, lettering, self.pitch - 2.0),
                lettering,
                ink,
            ));
            if centre == Some(&words) {
                Subject::Datacenter(&words).pin_text(view, marks);
            }
        }
    }
}
