//! An author's callouts: boxes in the free space of any view, each with a line to its subject.
//!
//! A view puts an invisible *pin* among its marks wherever it draws the subject of a callout. Pins are moved and scaled with the
//! other marks, and [`StageView`](crate::StageView) removes them.

mod space;

use crate::draw::gaps::{self, Extent};
use crate::draw::mark::{Ink, Lettering, Mark, Point, Shape};
use crate::narration::markdown::Styled;
use crate::story::Scene;
use crate::{Size, View};
use ringside_core::{Key, NodeId, Time};
use ringside_sim::Op;
use ringside_sim::look::{Callout, Side, Target};
use ringside_sim::scenario::When;
use space::Space;

/// The distance between lines of text, as a multiple of its size.
const LINE: f64 = 1.28;
/// The space between a text and its box: at the sides, and above and below.
const PADDING: (f64, f64) = (7.0, 4.5);
/// The widths at which a text may be wrapped, as multiples of its size, the preferred one first.
const WIDTHS: [f64; 5] = [14.0, 10.0, 21.0, 6.5, 34.0];
/// The space around a box, when the room for all boxes is estimated.
const GAP: f64 = 14.0;
/// The largest share of a picture's height that is kept free for callouts.
const MOST: f64 = 0.4;
/// An index that no callout has.
const NOBODY: u32 = Callout::MAX as u32;

/// Something that a view draws, and that a callout may point at.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'a> {
    Node(NodeId),
    /// By its position on the 64-bit ring.
    Token(u64),
    Key(&'a Key),
    Op(&'a Op),
    Client(&'a str),
    Datacenter(&'a str),
}

impl Subject<'_> {
    fn is(self, view: &View<'_>, target: &Target) -> bool {
        match (self, target) {
            (Self::Node(node), Target::Node(name)) => view.name(node) == name,
            (Self::Token(at), Target::Token(whole)) => {
                view.recording.file().ring_options().to_ring(*whole) == at
            }
            (Self::Key(key), Target::Key(named)) => key == named,
            (Self::Op(op), Target::Op(id)) => op.id == *id,
            (Self::Client(one), Target::Client(name)) | (Self::Datacenter(one), Target::Datacenter(name)) => {
                one == name
            }
            _ => false,
        }
    }

    /// Pins its callouts to a box. Of several pins, the largest counts, and of equal ones the last. Points take precedence over
    /// boxes: a callout points at the better of its last two.
    pub(crate) fn pin(self, view: &View<'_>, extent: Extent, marks: &mut Vec<Mark>) {
        let own = (0..).zip(all(view)).filter(|(_, callout)| self.is(view, &callout.target));
        marks.extend(own.map(|(index, _)| pin(index, extent)));
    }

    pub(crate) fn pin_disc(self, view: &View<'_>, (at, radius): (Point, f64), marks: &mut Vec<Mark>) {
        self.pin(view, (at, (radius, radius)), marks);
    }

    /// Pins each of its callouts that has a `from` to the point for that moment, if there is one.
    pub(crate) fn pin_in_time(
        self,
        view: &View<'_>,
        point: impl Fn(Time) -> Option<Point>,
        marks: &mut Vec<Mark>,
    ) {
        let own = (0..).zip(all(view)).filter(|(_, callout)| self.is(view, &callout.target));
        let placed = |callout: &Callout| point(passed(view, callout.from.as_ref()?)?);
        marks.extend(own.filter_map(|(index, callout)| Some(pin(index, (placed(callout)?, (0.0, 0.0))))));
    }

    /// Pins its callouts to the latest text among the marks.
    pub(crate) fn pin_text(self, view: &View<'_>, marks: &mut Vec<Mark>) {
        if let Some(text) = all(view).first().and_then(|_| marks.iter().rev().find_map(gaps::extent)) {
            self.pin(view, text, marks);
        }
    }
}

/// An invisible box that no callout may cover. It is a pin without a callout.
pub(super) fn kept_free(extent: Extent) -> Mark {
    pin(NOBODY, extent)
}

fn pin(index: u32, (at, half): Extent) -> Mark {
    Mark::polygon(&[at.moved(-half.0, -half.1), at.moved(half.0, half.1)])
        .fill(Ink::Node(NodeId(index)))
        .faded(0.0)
}

/// The index of a pin's callout, and its box; `None` for any other mark.
pub(super) fn pinned(mark: &Mark) -> Option<(usize, Extent)> {
    let (Shape::Path { points, closed: true }, Some(Ink::Node(index))) = (&mark.shape, mark.fill) else {
        return None;
    };
    let [one, other] = points[..] else { return None };
    Some((index.index(), (one.towards(other, 0.5), ((other.x - one.x) / 2.0, (other.y - one.y) / 2.0))))
}

fn all<'a>(view: &View<'a>) -> &'a [Callout] {
    &view.recording.file().look().callouts
}

/// The time of a moment, once it has come.
fn passed(view: &View<'_>, when: &When) -> Option<Time> {
    match when {
        When::At(at) => Some(*at).filter(|at| *at <= view.now),
        When::After { op, .. } => Some(view.trace().op_named(op)?.end_by(view.position)?.at),
    }
}

/// The callouts that are due at this moment on either side of a comparison, with their indices.
pub(crate) fn due<'a>(view: &View<'a>) -> Vec<(usize, &'a Callout)> {
    let has_come = |when: &When| passed(view, when).is_some();
    let is_due =
        |Callout { from, until, .. }: &Callout| from.iter().all(has_come) && !until.iter().any(has_come);
    all(view).iter().enumerate().filter(|(_, callout)| is_due(callout)).collect()
}

/// The size that a view has for its own drawing. A strip below it stays free for the callouts that its `spare` area, in
/// pixels, does not hold. The strip holds any single callout, so that the picture does not jump when one follows another.
pub(super) fn room(view: &View<'_>, size: Size, spare: f64) -> Size {
    let whole = |callout: &Callout| {
        let half = Note::wrapped(&Styled::parse(&callout.text), lettering(size), widths(size)[2]).half;
        (half.0 * 2.0 + GAP, half.1 * 2.0 + GAP)
    };
    let strip = |boxes: &[(f64, f64)]| {
        let mut left = spare;
        let overflows = |(width, height): &&(f64, f64)| {
            left -= width * height;
            left < 0.0
        };
        let (mut above, mut row) = (0.0, (0.0, 0.0_f64));
        for (width, height) in boxes.iter().filter(overflows) {
            if row.0 + width > size.width {
                (above, row) = (above + row.1, (0.0, 0.0));
            }
            row = (row.0 + width, row.1.max(*height));
        }
        above + row.1
    };
    let boxes: Vec<(f64, f64)> = all(view).iter().map(whole).collect();
    let together: Vec<(f64, f64)> = due(view).iter().map(|(index, _)| boxes[*index]).collect();
    let needed = boxes.chunks(1).map(strip).fold(strip(&together), f64::max);
    Size { height: size.height - needed.min(size.height * MOST), ..size }
}

/// The callouts that a scene should have, with their indices.
pub(super) fn wanted<'a>(scene: &Scene<'a>) -> Vec<(usize, &'a Callout)> {
    let (mut due, other) = (due(&scene.view), if scene.side == Some(1) { Side::Left } else { Side::Right });
    due.retain(|(_, callout)| callout.side != other);
    due
}

/// A callout as a sentence, for a text alternative.
pub(super) fn describe(view: &View<'_>, callout: &Callout) -> String {
    let subject = match &callout.target {
        Target::Node(name) | Target::Op(name) | Target::Client(name) | Target::Datacenter(name) => {
            name.clone()
        }
        Target::Key(key) => key.to_string(),
        Target::Token(at) => view.recording.file().ring_options().number(*at),
        _ => String::new(),
    };
    format!("{subject}: {}", crate::narration::markdown::plain(&callout.text))
}

/// The callouts of a picture.
#[derive(Default)]
pub(super) struct Placed {
    pub(super) marks: Vec<Mark>,
    /// The indices of those that are drawn.
    pub(super) drawn: Vec<usize>,
    /// The cost of the worst place: roughly the length of its leader, in pixels.
    pub(super) cost: f64,
}

/// A callout that has a subject in the picture.
struct Pinned {
    index: usize,
    pins: Vec<Extent>,
    text: Styled,
}

/// Draws a scene's callouts that have a pin among the marks of its picture. It says how many have no room.
pub(super) fn draw(scene: &Scene<'_>, picture: &[Mark], size: Size) -> Placed {
    let pin = |(index, callout): (usize, &Callout)| {
        let own = || picture.iter().filter_map(pinned).filter(|(of, _)| *of == index).map(|(_, pin)| pin);
        let area = |(_, half): &Extent| libm::round(half.0 * half.1) as u64;
        let points: Vec<Extent> = own().rev().filter(|pin| area(pin) == 0).take(2).collect();
        let pins = if points.is_empty() { vec![own().max_by_key(area)?] } else { points };
        Some(Pinned { index, pins, text: Styled::parse(&callout.text) })
    };
    let wanted: Vec<Pinned> = wanted(scene).into_iter().filter_map(pin).collect();
    if wanted.is_empty() {
        return Placed::default();
    }
    let mut space = Space::of(picture, size);
    let placed = place(space.clone(), &wanted, picture);
    if placed.drawn.len() == wanted.len() {
        return placed;
    }
    let (small, words) = (Lettering::plain(11.0), |n| scene.view.say_number("callouts not shown: {n}", n));
    let half = (small.width(&words(wanted.len())) / 2.0, 6.0);
    let at = space
        .nearest((Point::new(size.width, size.height), (0.0, 0.0)), half, f64::INFINITY)
        .map(|(at, _)| at);
    at.into_iter().for_each(|at| space.take((at, half)));
    let (mut placed, corner) =
        (place(space, &wanted, picture), Point::new(size.width - half.0, size.height - half.1));
    let missing = wanted.len() - placed.drawn.len();
    placed.marks.extend(
        (missing > 0).then(|| Mark::text(at.unwrap_or(corner), words(missing), small.halo(), Ink::Muted)),
    );
    placed
}

/// Places the callouts that have room.
fn place(mut space: Space, wanted: &[Pinned], picture: &[Mark]) -> Placed {
    let mut placed = Placed::default();
    let (lettering, widths) = (lettering(space.size), widths(space.size));
    let (mut boxes, mut leaders, mut dots) = (Vec::new(), Vec::new(), Vec::new());
    let mut solid: Vec<Extent> = picture.iter().filter_map(gaps::extent).collect();
    for Pinned { index, pins, text } in wanted {
        let suits = |width: &f64| *width == widths[2] || text.breaks_well(lettering, *width);
        let mut notes: Vec<Note> =
            widths.into_iter().filter(suits).map(|width| Note::wrapped(text, lettering, width)).collect();
        notes.dedup_by_key(|note| note.lines.len());
        // A less preferred shape must be clearly nearer.
        let shapes =
            pins.iter().flat_map(|pin| (0_u32..).zip(&notes).map(move |(rank, note)| (pin, rank, note)));
        let best = shapes.fold(None, |best: Option<(f64, _, _, _)>, (pin, rank, note)| {
            let (limit, extra) = (best.map_or(f64::INFINITY, |(cost, ..)| cost), 14.0 * f64::from(rank));
            space
                .nearest(*pin, note.half, limit - extra)
                .map(|(at, cost)| (cost + extra, pin, at, note))
                .or(best)
        });
        let Some((cost, pin, at, note)) = best else { continue };
        placed.drawn.push(*index);
        placed.cost = placed.cost.max(cost);
        let [from, to] = space::leader(*pin, (at, note.half));
        let leader = Mark::line(from, to).line_of(Ink::Text, 1.1);
        // Two boxes that nearly touch would read as one.
        space.take((at, (note.half.0 + 5.0, note.half.1)));
        space.take_mark(&leader);
        solid.push((at, (note.half.0 - 3.0, note.half.1 - 3.0)));
        leaders.push(leader);
        let dot = Mark::circle(from, 2.3).fill(Ink::Text);
        // A chip may lie on the rim of its node.
        dots.extend((!solid.iter().any(|(at, half)| dot.reaches_into(*at, half.0, half.1))).then_some(dot));
        note.draw(at, &mut boxes);
    }
    Placed { marks: [gaps::around(&solid, leaders), dots, boxes].concat(), ..placed }
}

fn lettering(picture: Size) -> Lettering {
    Lettering::plain((picture.width / 66.0).clamp(12.0, 15.0))
}

fn widths(picture: Size) -> [f64; 5] {
    WIDTHS.map(|letters| (letters * lettering(picture).size).min(picture.width * 0.85))
}

/// The text of a callout in one shape.
struct Note {
    lines: Vec<String>,
    lettering: Lettering,
    /// The half width and half height of its box.
    half: (f64, f64),
}

impl Note {
    fn wrapped(text: &Styled, lettering: Lettering, width: f64) -> Self {
        let lines = text.balanced(lettering, width);
        let widest = lines.iter().map(|line| lettering.width(line)).fold(0.0, f64::max);
        Self {
            half: (widest / 2.0 + PADDING.0, lines.len() as f64 * lettering.size * LINE / 2.0 + PADDING.1),
            lines,
            lettering,
        }
    }

    fn draw(&self, at: Point, marks: &mut Vec<Mark>) {
        marks.push(Mark::plaque(at, self.half.0, self.half.1).fill(Ink::Ground).line_of(Ink::Text, 1.1));
        for (row, line) in (0..).zip(&self.lines) {
            let down = self.lettering.size * LINE * (f64::from(row) + 0.5) + PADDING.1 - self.half.1;
            marks.push(Mark::text(at.moved(0.0, down), line, self.lettering, Ink::Text));
        }
    }
}
