//! A client's request in the Datacenters view: its words, the nodes whose answers counted, and its answer.

use super::clients::Place;
use super::floor::{CHIPPED, Floor};
use crate::draw::canvas::Canvas;
use crate::draw::gaps;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Thing, arrowhead};
use crate::draw::parts::left;
use crate::facts::answer::Failure;
use crate::facts::progress::Progress;
use crate::narration::{label, text};
use crate::views::ring::clients::{self, Answered, LETTERS};
use crate::{Size, View};
use ringside_core::node::outbox::Refusal;
use ringside_core::{Level, NodeId};
use ringside_sim::Op;

/// The lengths to which values are cut, from the longest.
const LENGTHS: [usize; 6] = [text::LONGEST, 24, 18, LETTERS, 10, 7];
/// The width of the line between a client and its node.
const LINE: f64 = 1.6;

/// A request's answer at each of the [`LENGTHS`]; empty until it has one.
fn answers(view: &View<'_>, op: &Op) -> Vec<Answered> {
    LENGTHS.iter().filter_map(|most| Answered::of(view, op, *most)).collect()
}

/// Writes a request and its answer in the rest of the row with the client's name, for narrow pictures. Returns the box of its
/// last text.
pub(super) fn after_name(
    view: &View<'_>,
    floor: &Floor<'_>,
    op: &Op,
    place: Place,
    canvas: &mut Canvas,
) -> Option<Rect> {
    let lettering = left(floor.small);
    let answers = answers(view, op);
    let ink = if answers.iter().any(|answer| answer.ink() == Ink::Alarm) { Ink::Alarm } else { Ink::Muted };
    let alarm = answers.first().and_then(|answer| answer.flaw).filter(|flaw| flaw.is_alarm());
    let terse = match alarm {
        Some(flaw) => Some(label::marked(view, flaw)),
        None if op.kind.is_write() => Some(view.word("ok")),
        None => answers.last().map(|answer| answer.words.clone()),
    };
    let fitting = |forms: Vec<String>| Label::of_forms(forms, lettering, ink).within(place.width);
    let request = asked(view, op, lettering).within(place.width);
    let answer = fitting(answers.iter().map(|answer| answer.whole(view)).chain(terse).collect());
    let after = |words: String| label::joined([words, answer.words.clone()], ": ");
    let rows = if answers.is_empty() {
        vec![request]
    } else if let Some(both) =
        Label::new(after(request.words.clone()), lettering, ink).whole_within(place.width)
    {
        vec![both]
    } else if place.height >= floor.small * 2.4 {
        vec![request, answer]
    } else {
        vec![fitting(vec![after(view.word(op.kind.name())), answer.words.clone()])]
    };

    canvas.area(
        Thing::Request(op.request),
        Segment::new(place.at, place.at.moved(rows[0].width(), 0.0)),
        place.height / 2.0,
    );
    let pitch = floor.small * 1.2;
    let mut at = place.at.moved(0.0, (1.0 - rows.len() as f64) * pitch / 2.0);
    let mut last = None;
    for row in rows {
        let mark = row.at(at);
        last = Rect::of_text(&mark);
        canvas.draw(mark);
        at = at.moved(0.0, pitch);
    }
    last
}

/// Draws a request below the client's name, with the nodes that answered and a line to the node that received it. Returns the
/// box of its last text.
pub(super) fn below_name(
    view: &View<'_>,
    floor: &Floor<'_>,
    op: &Op,
    place: Place,
    canvas: &mut Canvas,
) -> Option<Rect> {
    let ink = Answered::of(view, op, LETTERS).map_or(Ink::Text, |answer| answer.ink());
    let lettering = left(floor.small);
    let row = floor.small * 1.6;
    // Where two clients share a low datacenter, there is room for one row less.
    let is_roomy = place.height > row * 4.0;
    let words =
        is_roomy.then(|| canvas.label(&asked(view, op, lettering), place.at.moved(0.0, row), place.width));

    // If the client is the only one in its datacenter, the cells are level with the node that received the request.
    let highest = place.at.y + if is_roomy { row * 2.1 } else { row * 1.2 };
    let site = floor.site(op.via);
    let is_alone = site.is_some_and(|site| place.height > site.frame.height() * 0.9);
    let wanted = floor.node(op.via).filter(|_| is_alone).map_or(highest, |node| node.y.max(highest));
    // In a low datacenter the Crash button would be at the same height, so the client's line passes above it.
    let button = site.map_or(f64::INFINITY, |site| site.frame.bottom - floor.button - 5.0);
    let door = wanted.min(button - floor.small * 0.7);
    let at = Point::new(place.at.x, door.max(highest));

    let failure = op.end_by(view.position).and_then(|_| Failure::of(view.trace(), op));
    let outcome =
        if let Some(failure @ (Failure::Refused(_) | Failure::NodeDown | Failure::NobodyReplied)) = failure {
            Some(canvas.label(&Label::of_forms(refusal(view, op, failure), lettering, ink), at, place.width))
        } else {
            cells(view, floor, op, at, canvas)
        };
    canvas.area(Thing::Request(op.request), Segment::new(at, Point::new(floor.edge - 20.0, at.y)), row);
    let start = Point::new(outcome.map_or(at.x, Rect::right) + 5.0, at.y);
    let answer = line(floor, op, start, door).and_then(|line| draw_line(view, floor, op, &line, ink, canvas));
    answer.or(outcome).or(words)
}

/// Draws the line of a request: to the node, or back with the answer in a gap. Returns the box of its last text.
fn draw_line(
    view: &View<'_>,
    floor: &Floor<'_>,
    op: &Op,
    line: &[Point],
    ink: Ink,
    canvas: &mut Canvas,
) -> Option<Rect> {
    let first = Segment::new(line[0], line[1]);
    let lettering = Lettering::plain(floor.small).bold();
    let answers = answers(view, op);
    let fitting = answers.iter().find(|answer| lettering.width(&answer.words) <= first.length() - 20.0);
    let Some(answer) = fitting.or(answers.last()) else {
        canvas.draw(Mark::path(line).line_of(ink, LINE));
        canvas.draw(arrowhead(line[line.len() - 2], line[line.len() - 1], 6.0, ink));
        return None;
    };
    // The line is too short for both a value and its verdict, so the verdict goes below.
    let value = Some(answer.words.clone()).filter(|words| !words.is_empty());
    let mut rows = value.into_iter().chain(answer.flaw.map(|flaw| label::marked(view, flaw)));
    let upper = rows.next().unwrap_or_default();
    let clear_of_head = lettering.width(&upper) / 2.0 + 15.0;
    let middle = Point::new(first.along(clear_of_head.max(first.length() / 2.0)).x, first.to.y);
    let pieces: Vec<Mark> =
        line.windows(2).map(|ends| Mark::line(ends[0], ends[1]).line_of(ink, LINE)).collect();
    canvas.draw_all(gaps::around(&[lettering.rect(middle, &upper)], &pieces));
    canvas.draw(arrowhead(first.to, first.from, 8.0, ink));
    let upper = canvas.text(middle, upper, lettering, ink);
    let lower =
        rows.next().map(|verdict| canvas.text(middle.moved(0.0, floor.small + 1.0), verdict, lettering, ink));
    lower.or(Some(upper))
}

/// A request, with its consistency level if that is per-request or named: `put 1, each-quorum`.
fn asked(view: &View<'_>, op: &Op, lettering: Lettering) -> Label {
    let level = view.trace().level(view.setup(), op);
    let level = if matches!(level, Level::Count(_)) {
        label::own_level(view, op)
    } else {
        Some(label::level(view, level))
    };
    let forms =
        LENGTHS.iter().map(|most| clients::request(view, op, *most)).chain([view.word(op.kind.name())]);
    let forms = forms.map(|request| label::joined([request].into_iter().chain(level.clone()), ", "));
    Label::of_forms(forms.chain(level.clone()), lettering, Ink::Muted)
}

/// Wordings of why a request was refused, longest first.
fn refusal(view: &View<'_>, op: &Op, failure: Failure) -> Vec<String> {
    let short = match failure {
        Failure::Refused(Refusal::TooFewThere { centre, have, need }) => {
            view.setup().centres.get(centre as usize).map(|centre| {
                view.say(
                    "{have} of {need} in {datacenter}",
                    &[&have.to_string(), &need.to_string(), &centre.name],
                )
            })
        }
        Failure::Refused(Refusal::TooFewNodes { have, need }) => {
            Some(view.say("{have} of {need} available", &[&have.to_string(), &need.to_string()]))
        }
        Failure::NodeDown => Some(view.say("{node} is down", &[view.label(op.via)])),
        Failure::Refused(_)
        | Failure::Unanswered
        | Failure::NobodyReplied
        | Failure::TooFew { .. }
        | Failure::NotRepaired { .. } => None,
    };
    // The whole clause is no label, so it gives way to an author's words.
    let clause = view.words().replaced().next().is_none().then(|| failure.clause(view, op, false));
    clause.into_iter().chain(short).chain([view.word("refused")]).collect()
}

/// The line from a client to the node that receives its request. It enters the first rack at y = `door`, then runs straight
/// if no disc is in the way, and otherwise detours around the discs.
fn line(floor: &Floor<'_>, op: &Op, client: Point, door: f64) -> Option<Vec<Point>> {
    let node = floor.node(op.via)?;
    let site = floor.site(op.via)?;
    let door = Point::new(site.racks.first()?.frame.left + 2.0, door);
    let between = |other: Point| other.x < node.x && (other.y - node.y).abs() < floor.disc * 2.0;
    if !site.nodes.iter().filter_map(|other| floor.node(*other)).any(between) {
        return Some(vec![client, door, Point::new(node.x - floor.disc - 3.0, node.y)]);
    }
    // A small disc has its name on one side and a dot on the other; the line passes on the side of the dot.
    let is_small = floor.disc < CHIPPED;
    let away = if is_small { site.away } else { -site.away };
    let off = if is_small { 9.0 } else { floor.small * 0.6 };
    let lane = node.y + away * (floor.disc + off);
    let tip = Point::new(node.x - 5.0, node.y + away * (floor.disc + 1.0));
    Some(vec![client, door, Point::new(door.x + 8.0, lane), Point::new(tip.x, lane), tip])
}

/// Whether a node's answer can count for a request. At a local level, only those from the client's datacenter do.
pub(super) fn can_count(view: &View<'_>, op: &Op, node: NodeId) -> bool {
    let setup = view.setup();
    !view.trace().level(setup, op).is_local() || setup.centre(node) == setup.centre(op.via)
}

/// Draws a cell for each replica whose answer can count, those that answered first, and a bar at the quorum. Returns the box
/// around them.
fn cells(view: &View<'_>, floor: &Floor<'_>, op: &Op, at: Point, canvas: &mut Canvas) -> Option<Rect> {
    /// The space after a cell.
    const GAP: f64 = 2.0;
    let progress = Progress::outline(view, op).filter(|progress| !progress.slots.is_empty())?;
    let counted = progress.counted();
    let count =
        progress.slots.iter().filter(|slot| can_count(view, op, slot.node)).count().max(counted.len()).max(1);
    let size =
        Size::new(((floor.edge - 34.0) / count as f64 - GAP).min(floor.small * 1.7), floor.small * 1.44);
    let reach = size.height / 2.0;
    let mut x = at.x;
    for index in 0..count {
        if index as u32 == progress.need {
            let bar = Point::new(x + 1.0, at.y);
            canvas.draw(
                Mark::line(bar.moved(0.0, -reach - 3.0), bar.moved(0.0, reach + 3.0)).line_of(Ink::Text, 2.0),
            );
            x += 4.0;
        }
        let cell = Rect::new(Point::new(x + size.width / 2.0, at.y), size);
        if let Some(node) = counted.get(index).copied() {
            canvas.draw(cell.plaque().fill(Ink::Answer(node)).line_of(Ink::Text, 1.0));
            let name =
                Label::new(view.label(node), Lettering::plain(floor.small - 1.0).bold(), Ink::OnAnswer(node));
            canvas.draw_all(name.whole_within(size.width).map(|name| name.at(cell.centre)));
        } else {
            canvas.draw(cell.plaque().line_of(Ink::Muted, 1.0));
        }
        x += size.width + GAP;
    }
    Some(Rect::between(at.moved(0.0, -reach), Point::new(x, at.y + reach)))
}
