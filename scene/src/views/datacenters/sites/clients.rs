//! The clients at the edge of the picture: those of the current request, and one for every other datacenter. Beside a request
//! are the nodes whose answers counted, with a bar at the quorum.

use super::floor::{CHIPPED, Floor, Frame, Site};
use crate::View;
use crate::draw::gaps;
use crate::draw::mark::{Anchor, Area, Ink, Lettering, Mark, Point, Thing, arrowhead};
use crate::draw::parts::{first_fitting, fitted};
use crate::facts::answer::Failure;
use crate::narration::label;
use crate::views::callouts::Subject;
use crate::views::ring::clients::{self, Answered, LETTERS};

use crate::facts::progress::Progress;
use crate::narration::text;
use ringside_core::node::outbox::Refusal;
use ringside_core::{Level, NodeId};
use ringside_sim::{Act, Op, What};

/// A client in the picture, and its request if that request is shown.
pub(super) struct Client<'a> {
    pub(super) name: &'a str,
    /// Its name in the author's words.
    label: String,
    /// Whether the client's name is drawn. If the scenario has requests of its own, a placeholder client gets only its buttons.
    is_named: bool,
    op: Option<&'a Op>,
    /// The nodes of the client's datacenter.
    pub(super) nodes: Vec<NodeId>,
    /// The left end of the row with its name.
    at: Point,
    /// The width of the row with the client's name.
    room: f64,
    /// The x coordinate at which the longest client name ends, so that the buttons of all clients line up.
    after_names: f64,
    /// The height available to the client.
    tall: f64,
    /// Whether this entry has the buttons: a client that is drawn twice has them only at its first entry.
    pub(super) first: bool,
}

/// The lengths to which values are cut, from the longest.
const LENGTHS: [usize; 6] = [text::LONGEST, 24, 18, LETTERS, 10, 7];

/// Placeholder client names, by datacenter, for datacenters in which no client makes a request.
const USUAL: [&str; 4] = ["client", "client 2", "client 3", "client 4"];

/// The requests to draw, oldest first: the view's own and the write shown with it, or else the previous one, if by another
/// client for the key.
pub(super) fn shown<'a>(view: &View<'a>) -> Vec<&'a Op> {
    let mut ops = clients::shown(view);
    if let [own] = ops[..] {
        let earlier = view.begun().iter().rev().take(View::RECENT).filter(|op| op.start_at < own.start_at);
        let previous = earlier.filter(|op| !op.is_of_workload()).take(1);
        ops.extend(previous.filter(|op| op.key == own.key && op.client != own.client));
    }
    ops.reverse();
    ops
}

/// The clients of the requests that are [`shown`], and one for each other datacenter.
pub(super) fn all<'a>(view: &View<'a>, floor: &Floor<'a>) -> Vec<Client<'a>> {
    let ops = shown(view);
    let has_requests =
        view.recording.scenario().steps.iter().any(|step| matches!(step.act, Act::Operation(_)));
    let mut all: Vec<Client<'a>> = Vec::new();
    for (number, site) in floor.sites.iter().enumerate() {
        let mut theirs: Vec<Option<&Op>> =
            ops.iter().copied().filter(|op| site.nodes.contains(&op.via)).map(Some).collect();
        if theirs.is_empty() && (site.name.is_some() || ops.is_empty()) {
            theirs.push(None);
        }
        let count = theirs.len().max(1) as f64;
        for (at, op) in theirs.into_iter().enumerate() {
            let known = op.map_or_else(|| idle_client(view, site), |op| Some(&op.client));
            let name = known.unwrap_or(USUAL[number.min(USUAL.len() - 1)]);
            let label = match (known, number.min(USUAL.len() - 1)) {
                (None, number @ 1..) => view.say_number("client {n}", number + 1),
                _ => label::client(view, name),
            };
            let first = !all.iter().any(|other| other.name == name && other.nodes == site.nodes);
            let Frame { left, top, bottom, .. } = site.frame;
            let (place, room, tall) = if floor.edge > 0.0 {
                let tall = (bottom - top) / count;
                (Point::new(8.0, top + tall * at as f64 + floor.small * 0.95), floor.edge - 8.0, tall)
            } else {
                let room = (site.frame.width() - floor.buttons()) / count;
                (Point::new(left + room * at as f64, top - floor.above / 2.0), room - 4.0, floor.above)
            };
            all.push(Client {
                name,
                label,
                is_named: known.is_some() || !has_requests,
                op,
                nodes: site.nodes.clone(),
                at: place,
                room,
                after_names: 0.0,
                tall,
                first,
            });
        }
    }
    // Align the buttons of all clients in one column.
    let widest = all
        .iter()
        .filter(|client| client.is_named)
        .map(|client| name(floor).width(&client.label))
        .fold(0.0, f64::max);
    for client in &mut all {
        client.after_names = client.at.x + widest.min(client.room - floor.buttons());
    }
    all
}

/// The client of a datacenter without a current request: the last that made a request there, or else the first that will.
fn idle_client<'a>(view: &View<'a>, site: &Site<'a>) -> Option<&'a str> {
    let theirs = |act: &'a Act| {
        let Act::Operation(operation) = act else { return None };
        site.nodes.contains(&operation.via).then_some(operation.client.as_str())
    };
    let asked = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let asked = asked.filter_map(|(_, event)| {
        let What::Act { act, .. } = &event.what else { return None };
        theirs(act)
    });
    let will = view.recording.scenario().steps.iter().find_map(|step| theirs(&step.act));
    asked.last().or(will)
}

/// Draws the clients.
pub(super) fn draw(view: &View<'_>, floor: &Floor<'_>, marks: &mut Vec<Mark>, areas: &mut Vec<Area>) {
    for client in all(view, floor).into_iter().filter(|client| client.is_named) {
        let room = if floor.edge > 0.0 { client.room - floor.buttons() } else { client.room };
        let name = name(floor);
        let wording = fitted(&client.label, name, room);
        let wide = name.width(&wording);
        marks.push(Mark::text(client.at, wording, name, Ink::Text));
        Subject::Client(client.name).pin_text(view, marks);
        if let Some(op) = client.op {
            if floor.edge > 0.0 {
                beside(view, floor, op, &client, marks, areas);
            } else {
                after(view, floor, op, client.at.moved(wide, 0.0), room - wide, marks, areas);
            }
            Subject::Op(op).pin_text(view, marks);
        }
    }
}

/// The places of a client's buttons: after its name or, on a narrow picture, at the right end of its row.
pub(super) fn buttons(floor: &Floor<'_>, client: &Client<'_>) -> [Frame; 2] {
    let half = floor.button / 2.0;
    let wide = (floor.buttons() - 6.0) / 2.0;
    let left = if floor.edge > 0.0 { client.after_names + 5.0 } else { client.at.x + client.room + 6.0 };
    [0.0, 1.0].map(|at| {
        let left = left + at * (wide + 3.0);
        Frame { left, top: client.at.y - half, right: left + wide, bottom: client.at.y + half }
    })
}

fn name(floor: &Floor<'_>) -> Lettering {
    Lettering::plain(floor.small + 1.0).bold().anchor(Anchor::Start)
}

/// Draws a request and its answer after the client's name, for narrow pictures.
fn after(
    view: &View<'_>,
    floor: &Floor<'_>,
    op: &Op,
    at: Point,
    room: f64,
    marks: &mut Vec<Mark>,
    areas: &mut Vec<Area>,
) {
    let small = Lettering::plain(floor.small).anchor(Anchor::Start);
    let (at, room) = (at.moved(6.0, 0.0), room - 8.0);
    let answers: Vec<Answered> = LENGTHS.iter().filter_map(|most| Answered::of(view, op, *most)).collect();
    let ink = if answers.iter().any(|answer| answer.ink() == Ink::Alarm) { Ink::Alarm } else { Ink::Muted };
    let request = first_fitting(requests(view, op), small, room);
    let terse = answers
        .first()
        .and_then(|answer| answer.flaw.filter(|flaw| flaw.is_alarm()))
        .map(|flaw| label::marked(view, flaw))
        .or_else(|| {
            if op.kind.is_write() { Some(view.word("ok")) } else { Some(answers.last()?.words.clone()) }
        });
    let answer = first_fitting(answers.iter().map(|answer| answer.whole(view)).chain(terse), small, room);
    let both = label::joined([request.clone(), answer.clone()], ": ");
    let rows = match answers[..] {
        [] => vec![(request, Ink::Muted)],
        _ if small.width(&both) <= room => vec![(both, ink)],
        _ if floor.above >= floor.small * 2.4 => vec![(request, Ink::Muted), (answer, ink)],
        _ => vec![(
            first_fitting(
                [label::joined([view.word(op.kind.name()), answer.clone()], ": "), answer],
                small,
                room,
            ),
            ink,
        )],
    };
    let (top, to) = (
        at.moved(0.0, (1.0 - rows.len() as f64) * floor.small * 0.6),
        at.moved(small.width(&rows[0].0), 0.0),
    );
    for (row, (words, ink)) in (0..).zip(rows) {
        marks.push(Mark::text(top.moved(0.0, f64::from(row) * floor.small * 1.2), words, small, ink));
    }
    areas.push(Area { thing: Thing::Request(op.request), from: at, to, reach: floor.above / 2.0 });
}

/// Draws a request below the client's name, with the nodes that answered and a line to the node that received it.
fn beside(
    view: &View<'_>,
    floor: &Floor<'_>,
    op: &Op,
    client: &Client<'_>,
    marks: &mut Vec<Mark>,
    areas: &mut Vec<Area>,
) {
    let ink = Answered::of(view, op, LETTERS).map_or(Ink::Text, |answer| answer.ink());
    let small = Lettering::plain(floor.small).anchor(Anchor::Start);
    let row = floor.small * 1.6;
    // Where two clients share a low datacenter, there is room for one row less.
    let roomy = client.tall > row * 4.0;
    if roomy {
        let asked = first_fitting(requests(view, op), small, client.room);
        marks.push(Mark::text(client.at.moved(0.0, row), asked, small, Ink::Muted));
    }
    // If the client is the only one in its datacenter, the cells are level with the node that received the request.
    let below = client.at.y + if roomy { row * 2.1 } else { row * 1.2 };
    let alone =
        floor.site(op.via).is_some_and(|site| client.tall > (site.frame.bottom - site.frame.top) * 0.9);
    let level = floor.node(op.via).filter(|_| alone).map_or(below, |node| node.y.max(below));
    // In a low datacenter the Crash button would be at the same height, so the client's line passes above it.
    let button = floor.site(op.via).map_or(f64::INFINITY, |site| site.frame.bottom - floor.button - 5.0);
    let door = level.min(button - floor.small * 0.7);
    let level = door.max(below);
    let at = Point::new(client.at.x, level);
    let failure = op.end_by(view.position).and_then(|_| Failure::of(view.trace(), op));
    let end = if let Some(failure @ (Failure::Refused(_) | Failure::NodeDown)) = failure {
        let there = first_fitting(refusal(view, op, failure), small, client.room);
        let end = at.x + small.width(&there);
        marks.push(Mark::text(at, there, small, ink));
        end
    } else {
        cells(view, floor, op, at, marks)
    };
    let (from, to) = (client.at, Point::new(floor.edge - 20.0, level));
    areas.push(Area { thing: Thing::Request(op.request), from: Point::new(from.x, level), to, reach: row });
    let Some(line) = line(floor, op, Point::new(end + 5.0, at.y), door) else { return };
    let (client, next, before, tip) = (line[0], line[1], line[line.len() - 2], line[line.len() - 1]);
    let lettering = Lettering::plain(floor.small).bold();
    let mut answers: Vec<Answered> =
        LENGTHS.iter().filter_map(|most| Answered::of(view, op, *most)).collect();
    let fits = |answer: &Answered| lettering.width(&answer.words) <= client.distance(next) - 20.0;
    answers.truncate(answers.iter().position(fits).map_or(answers.len(), |first| first + 1));
    let Some(answer) = answers.pop() else {
        marks.push(Mark::path(&line).line_of(ink, 1.6));
        marks.push(arrowhead(before, tip, 6.0, ink));
        return;
    };
    // The answer is written in a gap in the line. The line is too short for both a value and its verdict, so the verdict goes below.
    let mut rows = Some(answer.words.clone())
        .filter(|words| !words.is_empty())
        .into_iter()
        .chain(answer.flaw.map(|flaw| label::marked(view, flaw)));
    let (wording, verdict) = (rows.next().unwrap_or_default(), rows.next());
    let (long, half) = (client.distance(next).max(1.0), lettering.width(&wording) / 2.0 + 3.0);
    let middle = Point::new(client.towards(next, (0.5_f64).max((half + 12.0) / long).min(1.0)).x, door);
    let words = Mark::text(middle, wording, lettering, ink);
    let pieces = line.windows(2).map(|ends| Mark::line(ends[0], ends[1]).line_of(ink, 1.6)).collect();
    marks.extend(gaps::around(gaps::extent(&words).as_slice(), pieces));
    marks.extend([arrowhead(next, client, 8.0, ink), words]);
    let below = middle.moved(0.0, floor.small + 1.0);
    marks.extend(verdict.map(|verdict| Mark::text(below, verdict, lettering, ink)));
}

/// Wordings of a request, longest first, with its consistency level if that is per-request or named: `put 1, each-quorum`.
fn requests(view: &View<'_>, op: &Op) -> Vec<String> {
    let level = view.trace().level(view.setup(), op);
    let level = if matches!(level, Level::Count(_)) {
        label::own_level(view, op)
    } else {
        Some(label::level(view, level))
    };
    let forms =
        LENGTHS.iter().map(|most| clients::request(view, op, *most)).chain([view.word(op.kind.name())]);
    forms
        .map(|request| label::joined([request].into_iter().chain(level.clone()), ", "))
        .chain(level.clone())
        .collect()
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
        Failure::Refused(_) | Failure::Unanswered | Failure::TooFew { .. } | Failure::NotRepaired { .. } => {
            None
        }
    };
    // The whole clause is no label, so it gives way to an author's words.
    let clause = view.words().replaced().next().is_none().then(|| failure.clause(view, op, false));
    clause.into_iter().chain(short).chain([view.word("refused")]).collect()
}

/// The line from a client to the node that receives its request. It enters the first rack at y = `door`, then runs straight
/// if no disc is in the way, and otherwise detours around the discs.
fn line(floor: &Floor<'_>, op: &Op, client: Point, door: f64) -> Option<Vec<Point>> {
    let (node, site) = (floor.node(op.via)?, floor.site(op.via)?);
    let door = Point::new(site.racks.first()?.frame.left + 2.0, door);
    let between = |other: Point| other.x < node.x && (other.y - node.y).abs() < floor.disc * 2.0;
    if !site.nodes.iter().filter_map(|other| floor.node(*other)).any(between) {
        return Some(vec![client, door, Point::new(node.x - floor.disc - 3.0, node.y)]);
    }
    // A small disc has its name on one side and a dot on the other; the line passes on the side of the dot.
    let (away, off) = if floor.disc < CHIPPED { (site.away, 9.0) } else { (-site.away, floor.small * 0.6) };
    let lane = node.y + away * (floor.disc + off);
    let tip = Point::new(node.x - 5.0, node.y + away * (floor.disc + 1.0));
    Some(vec![client, door, Point::new(door.x + 8.0, lane), Point::new(tip.x, lane), tip])
}

/// Whether a node's answer can count for a request. At a local level, only those from the client's datacenter do.
pub(super) fn can_count(view: &View<'_>, op: &Op, node: NodeId) -> bool {
    let setup = view.setup();
    !view.trace().level(setup, op).is_local() || setup.centre(node) == setup.centre(op.via)
}

/// Draws a cell for each replica whose answer can count, those that answered first, and a bar at the quorum. Returns the x
/// coordinate after the last cell.
fn cells(view: &View<'_>, floor: &Floor<'_>, op: &Op, at: Point, marks: &mut Vec<Mark>) -> f64 {
    let Some(progress) = Progress::outline(view, op).filter(|progress| !progress.slots.is_empty()) else {
        return at.x;
    };
    let counted = progress.counted();
    let count =
        progress.slots.iter().filter(|slot| can_count(view, op, slot.node)).count().max(counted.len()).max(1);
    let wide = ((floor.edge - 34.0) / count as f64 - 2.0).min(floor.small * 1.7);
    let half = (wide / 2.0, floor.small * 0.72);
    let mut x = at.x;
    for place in 0..count {
        if place as u32 == progress.need {
            let bar = Mark::line(
                Point::new(x + 1.0, at.y - half.1 - 3.0),
                Point::new(x + 1.0, at.y + half.1 + 3.0),
            );
            marks.push(bar.line_of(Ink::Text, 2.0));
            x += 4.0;
        }
        let middle = Point::new(x + half.0, at.y);
        let cell = Mark::plaque(middle, half.0, half.1);
        if let Some(node) = counted.get(place) {
            marks.push(cell.fill(Ink::Answer(*node)).line_of(Ink::Text, 1.0));
            let lettering = Lettering::plain(floor.small - 1.0).bold();
            if lettering.width(view.label(*node)) <= wide {
                marks.push(Mark::text(middle, view.label(*node), lettering, Ink::OnAnswer(*node)));
            }
        } else {
            marks.push(cell.line_of(Ink::Muted, 1.0));
        }
        x += wide + 2.0;
    }
    x
}
