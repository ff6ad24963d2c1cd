//! Finds the best free place for each callout. The cost of a place is mostly the length in pixels of its *leader*, the line from the
//! callout's subject to its box. A *pin* is a rectangle or point at which a leader may start.

use super::{Note, OUTLINE, beginning, points_at, wanted};
use crate::draw::canvas::{Canvas, Pin};
use crate::draw::gaps;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::placer::Clearance;
use crate::draw::placer::{Placer, Weight};
use crate::narration::markdown::Styled;
use crate::story::Scene;
use crate::{Size, View};
use ringside_core::order::by_number;
use ringside_sim::look::Callout;

/// The minimum distances between a callout's box and anything else.
const CLEARANCE: Clearance = Clearance { sides: 5.0, around: 4.0, edge: 4.0 };
/// The ideal length of the leader line from a subject to its callout, in pixels.
const IDEAL_LEADER: f64 = 20.0;
/// A leader line must be longer than this, in pixels.
const SHORTEST_LEADER: f64 = 7.0;
/// The distances from its subject, in pixels, at which a callout's box is tried first.
const GAPS: [f64; 4] = [IDEAL_LEADER, 30.0, 14.0, 44.0];
/// If no place near the subject costs less than this, the whole picture is searched.
const GOOD_ENOUGH: f64 = 50.0;
/// The spacing in pixels of the grid of places that is tried when the whole picture is searched.
const PITCH: f64 = 6.0;
/// The gap in pixels between a leader line and a subject that is not a disc.
const LEADER_GAP: f64 = 3.0;
/// The cost of each pixel between the centre of a callout's box and the centre of its subject.
const OFF_CENTRE: f64 = 0.1;
/// The cost of each step down the list of a text's wrapping widths, so that a less preferred width wins only if
/// its box is clearly nearer.
const OTHER_SHAPE: f64 = 14.0;
/// In a picture with a time axis, the cost of each pixel by which a callout's box is horizontally clear of the
/// point in time that it describes.
const OUT_OF_TIME: f64 = 6.0;
/// The radius of the dot where a leader line meets its subject.
const DOT: f64 = 2.3;
/// The cost of each pixel by which a leader line is shorter than [`IDEAL_LEADER`]. A pixel beyond that length costs 1.
const TOO_SHORT: f64 = 3.0;
/// The cost of each pixel by which a callout's box is nearer to the picture's centre than its subject is.
const INWARDS: f64 = 0.6;
/// The cost of each sample of a leader line that lies on a pale background.
const ON_A_TINT: f64 = 1.5;
/// The cost of each sample of a leader line that lies on another line.
const ON_A_LINE: f64 = 8.0;
/// The cost of each sample of a leader line that lies on a text or a solid shape.
const ON_A_SOLID: f64 = 100.0;

/// The result of placing the callouts of a picture.
#[derive(Default)]
pub(in crate::views) struct Placed {
    pub(in crate::views) marks: Vec<Mark>,
    /// The indices of the callouts that found a place.
    pub(in crate::views) drawn: Vec<usize>,
    /// Whether a callout whose subject is in the picture found no place.
    pub(in crate::views) lacks_room: bool,
    /// The highest placement cost of any drawn callout.
    pub(in crate::views) cost: f64,
    boxes: Vec<Rect>,
}

/// A callout that is to be placed, and whose subject is in the picture.
struct Wanted {
    index: usize,
    /// The rectangles or points at which the callout may point.
    pins: Vec<Rect>,
    /// The ways to wrap the callout's text, the preferred one first.
    shapes: Vec<Note>,
}

/// A candidate place for one callout.
#[derive(Clone, Copy)]
struct Place {
    /// The index of the chosen way to wrap the text.
    shape: usize,
    rect: Rect,
    leader: Segment,
    cost: f64,
}

/// Places the scene's callouts whose subjects are on the canvas, and reserves their space. They may use all of `size`, which is
/// larger than the canvas if a strip is kept for them. If some do not fit, a notice in the picture counts them.
pub(in crate::views) fn place(scene: &Scene<'_>, canvas: &mut Canvas, size: Size) -> Placed {
    let pinned = |(index, callout): (usize, &Callout)| {
        let pins = pins(&scene.view, callout, canvas.pins());
        (!pins.is_empty()).then(|| Wanted {
            index,
            pins,
            shapes: Note::shapes(&Styled::parse(&callout.text), size),
        })
    };
    let mut wanted: Vec<Wanted> = wanted(scene).into_iter().filter_map(pinned).collect();
    if wanted.is_empty() {
        return Placed::default();
    }
    let texts = canvas.texts();
    let mut placer = canvas.placer().clone();
    placer.extend_to(size);
    placer.set_clearance(CLEARANCE);
    for pin in wanted.iter().flat_map(|callout| &callout.pins) {
        placer.take_line(pin.midline(), 1);
    }
    let mut placed = placer.trying(|placer| place_all(placer, &wanted, &texts));
    if placed.drawn.len() < wanted.len() {
        // Try again with the largest boxes first, since a small box may have taken the only place that fits a large one.
        let area =
            |callout: &Wanted| callout.shapes.first().map_or(0.0, |note| note.size.width * note.size.height);
        by_number(&mut wanted, |callout| !(area(callout) as u64));
        placed = placer.trying(|placer| place_all(placer, &wanted, &texts));
    }
    if placed.drawn.len() < wanted.len() {
        by_number(&mut wanted, |callout| callout.index as u64);
        placed = place_with_notice(&scene.view, &mut placer, &wanted, &texts);
    }
    placed.boxes.iter().for_each(|rect| canvas.placer().take(*rect));
    placed.boxes.iter().for_each(|rect| canvas.mask(*rect));
    Placed { lacks_room: placed.drawn.len() < wanted.len(), ..placed }
}

/// The centres of everything that the scene's callouts may point at.
pub(in crate::views) fn subjects(scene: &Scene<'_>, canvas: &Canvas) -> Vec<Point> {
    let pins = wanted(scene).into_iter().flat_map(|(_, callout)| pins(&scene.view, callout, canvas.pins()));
    pins.map(|pin| pin.centre).collect()
}

/// The places at which a callout may point: the last two points that the view has pinned for its subject or, if there are none, the
/// largest pinned rectangle.
fn pins(view: &View<'_>, callout: &Callout, all: &[Pin]) -> Vec<Rect> {
    let begins = beginning(view, callout);
    let is_own = |pin: &&Pin| {
        pin.moment.is_none_or(|moment| Some(moment) == begins) && points_at(view, &callout.target, &pin.what)
    };
    let own = || all.iter().filter(is_own).map(|pin| pin.rect);
    let area = |rect: &Rect| libm::round(rect.area()) as u64;
    let points: Vec<Rect> = own().rev().filter(|rect| area(rect) == 0).take(2).collect();
    if points.is_empty() { own().max_by_key(area).into_iter().collect() } else { points }
}

/// Reserves space for the notice "callouts not shown", as near to the bottom right corner as possible, and then
/// places the callouts that fit.
fn place_with_notice(view: &View<'_>, placer: &mut Placer, wanted: &[Wanted], texts: &[Rect]) -> Placed {
    let lettering = Lettering::plain(11.0).halo();
    let words = |missing| view.say_number("callouts not shown: {n}", missing);
    let size = Size::new(lettering.width(&words(wanted.len())), 12.0);
    let corner = Point::new(placer.size().width, placer.size().height);
    let free = everywhere(placer.size(), size).filter(|rect| placer.is_empty(*rect));
    let in_the_corner = Rect::from_corner(corner.moved(-size.width, -size.height), size);
    let notice = free.min_by_key(|rect| rect.distance(corner) as u64).unwrap_or(in_the_corner);
    placer.take(notice);
    let mut placed = place_all(placer, wanted, texts);
    let missing = wanted.len() - placed.drawn.len();
    placed
        .marks
        .extend((missing > 0).then(|| Mark::text(notice.centre, words(missing), lettering, Ink::Muted)));
    placed
}

/// Places the callouts one after the other, and skips those that do not fit.
fn place_all(placer: &mut Placer, wanted: &[Wanted], texts: &[Rect]) -> Placed {
    let mut placed = Placed::default();
    let mut solid = texts.to_vec();
    let mut leaders = Vec::new();
    let mut dots = Vec::new();
    let mut notes = Vec::new();
    for callout in wanted {
        let Some(place) = best_place(placer, callout) else { continue };
        // A subject that is only a point lies among arrows, as in a sequence diagram. A leader line as strong as
        // those would look like a message.
        let is_among_arrows = callout.pins.iter().all(|pin| pin.area() == 0.0);
        let (ink, width) = if is_among_arrows { (Ink::Muted, 0.7) } else { (Ink::Text, OUTLINE) };
        let leader = place.leader.mark().line_of(ink, width);
        // Reserve extra space at the sides, since two boxes that nearly touch would look like one.
        placer.take(place.rect.padded(4.0, 0.0));
        placer.take_mark(&leader);
        leaders.push(leader);
        solid.push(place.rect.grown(-3.0));
        // The dot at the subject is left out if it would cover a text or a box, such as a value drawn on a node's rim.
        let dot = Circle::new(place.leader.from, DOT);
        if !solid.iter().any(|rect| rect.overlaps(dot.bounds())) {
            dots.push(dot.mark().fill(Ink::Text));
        }
        notes.extend(callout.shapes[place.shape].marks(place.rect));
        placed.drawn.push(callout.index);
        placed.boxes.push(place.rect);
        placed.cost = placed.cost.max(place.cost);
    }
    Placed { marks: [gaps::around(&solid, &leaders), dots, notes].concat(), ..placed }
}

fn best_place(placer: &Placer, callout: &Wanted) -> Option<Place> {
    let mut search = Search { placer, best: None, blocked_at: 1 };
    let choices = || {
        let shapes = callout.shapes.iter().enumerate();
        shapes.flat_map(|(shape, note)| callout.pins.iter().map(move |pin| (*pin, shape, note.size)))
    };
    for (pin, shape, size) in choices() {
        for gap in GAPS {
            if search.may_improve(shape, gap) {
                near(placer, pin, gap, size).for_each(|rect| search.consider(pin, shape, rect));
            }
        }
    }
    if search.limit() > GOOD_ENOUGH {
        for (pin, shape, size) in choices() {
            everywhere(placer.size(), size).for_each(|rect| search.consider(pin, shape, rect));
        }
    }
    search.best
}

/// The search for one callout's place, with the cheapest place found so far.
struct Search<'a> {
    placer: &'a Placer,
    best: Option<Place>,
    /// The sample at which a leader line last ran into something solid. The next place is close by, so its line is sampled from there on.
    blocked_at: u32,
}

impl Search<'_> {
    fn limit(&self) -> f64 {
        self.best.map_or(f64::INFINITY, |best| best.cost)
    }

    /// Whether the wrapping with index `shape` and a leader line of this length could cost less than the best place so far.
    fn may_improve(&self, shape: usize, length: f64) -> bool {
        OTHER_SHAPE * shape as f64 + length - IDEAL_LEADER < self.limit()
    }

    fn consider(&mut self, pin: Rect, shape: usize, rect: Rect) {
        let across = (rect.centre.x - pin.centre.x).abs() - (rect.size.width + pin.size.width) / 2.0;
        let down = (rect.centre.y - pin.centre.y).abs() - (rect.size.height + pin.size.height) / 2.0;
        if !self.may_improve(shape, across.max(down) - LEADER_GAP) {
            return;
        }
        let leader = leader(pin, rect);
        let length = leader.length();
        let from_middle = |at: Point| Segment::new(self.placer.size().centre(), at).length();
        // A box that is nearer to the picture's centre than its subject costs more, since messages fly through the centre.
        let inwards = (from_middle(pin.centre) - from_middle(rect.centre)).max(0.0);
        // A subject that is only a point marks a time or a place in a history, so its box should be directly above or below it.
        let out_of_time = if pin.area() == 0.0 { (across + 8.0).max(0.0) * OUT_OF_TIME } else { 0.0 };
        let direct = OTHER_SHAPE * shape as f64
            + out_of_time
            + (length - IDEAL_LEADER).max((IDEAL_LEADER - length) * TOO_SHORT)
            + inwards * INWARDS
            + Segment::new(pin.centre, rect.centre).length() * OFF_CENTRE;
        if length > SHORTEST_LEADER
            && direct < self.limit()
            && self.placer.is_empty(rect)
            && let Some(crossed) = self.crossed(leader, self.limit() - direct)
        {
            self.best = Some(Place { shape, rect, leader, cost: direct + crossed });
        }
    }

    /// The cost of everything that a leader line crosses between its ends; `None` if that cost reaches `limit`.
    fn crossed(&mut self, leader: Segment, limit: f64) -> Option<f64> {
        // Each sample covers the margin within which a text would interrupt the leader line when that is drawn.
        let side = gaps::MARGIN * 2.0;
        let steps = (leader.length() / side) as u32;
        let placer = self.placer;
        let cost = |step: u32| match placer
            .heaviest(Rect::square(leader.at(f64::from(step) / f64::from(steps)), side))
        {
            None => 0.0,
            Some(Weight::Tint) => ON_A_TINT,
            Some(Weight::Line(_) | Weight::Barrier) => ON_A_LINE,
            Some(Weight::Solid | Weight::Text) => ON_A_SOLID,
        };
        let first = if self.blocked_at < steps { self.blocked_at } else { 1 };
        let (mut sum, mut is_blocked) = (0.0, false);
        for step in (first..steps).chain(1..first) {
            let cost = cost(step);
            if cost >= ON_A_SOLID && !is_blocked {
                (self.blocked_at, is_blocked) = (step, true);
            }
            sum += cost;
            if sum >= limit {
                return None;
            }
        }
        Some(sum)
    }
}

/// Whether a pinned subject is treated as a disc. Views pin a disc as its bounding square.
fn is_round(pin: Rect) -> bool {
    (pin.size.width - pin.size.height).abs() < 0.01
}

/// Candidate places for a callout's box all round its subject `pin`, about `gap` pixels away.
fn near(placer: &Placer, pin: Rect, gap: f64, size: Size) -> impl Iterator<Item = Rect> {
    let places = if is_round(pin) {
        placer.around(Circle::new(pin.centre, pin.size.width / 2.0 + gap), 0.0, size)
    } else {
        let both = Size::new(size.width + pin.size.width, size.height + pin.size.height);
        placer.around(Circle::new(pin.centre, LEADER_GAP + gap), 0.0, both)
    };
    places.map(move |rect| Rect::new(rect.centre, size))
}

/// Candidate places for a callout's box on a grid over the whole picture.
fn everywhere(picture: Size, size: Size) -> impl Iterator<Item = Rect> {
    let middles = |side: f64, own: f64| {
        let first = own / 2.0 + CLEARANCE.around;
        (0_u32..).map(move |step| first + f64::from(step) * PITCH).take_while(move |at| at + first <= side)
    };
    middles(picture.height, size.height)
        .flat_map(move |y| middles(picture.width, size.width).map(move |x| Rect::new(Point::new(x, y), size)))
}

/// The leader line from the edge of the subject `pin` to the callout's box `rect`.
fn leader(pin: Rect, rect: Rect) -> Segment {
    // The line ends slightly inside the box, so that it also reaches a rounded corner.
    let end = rect.nearest(pin.centre).towards(rect.centre, 0.04);
    if is_round(pin) {
        Segment::new(Segment::new(pin.centre, end).along((pin.size.width / 2.0).max(0.01)), end)
    } else {
        Segment::new(pin.grown(LEADER_GAP).nearest(end), end)
    }
}
