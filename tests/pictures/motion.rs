//! The film of generated stories: each message that the ring follows is seen to leave and to arrive.

use ringside_core::{Kind, Span};
use ringside_scene::{Ink, Mark, Point, Scene, Selection, Shape, Size, StageView, Story, Thing, View};
use ringside_sim::{Cursor, MessageId, Recording, ScenarioFile};

use super::story;

const SEEDS: u64 = 40;
/// The boards of a phone and of a laptop.
const ROOMS: [Size; 2] = [Size { width: 380.0, height: 440.0 }, Size { width: 608.0, height: 390.0 }];
/// The moments at which a message is looked for, in percent of its time in flight.
const SAMPLES: [u64; 7] = [2, 8, 30, 50, 70, 92, 98];
/// The distance between a disc and the ends of its lines.
const RIM: f64 = 5.0;

/// How far the arrowhead of a message has come, from 0 at its sender's rim to 1 at its receiver's; `None` if none is drawn.
fn head(scene: &Scene<'_>, id: MessageId, room: Size) -> Option<f64> {
    let area = |scene: &Scene<'_>| {
        let layer = StageView::RING.moving(scene, room);
        let area = layer.areas.into_iter().find(|area| area.thing == Thing::Message(id))?;
        let is_head = |shape: &Shape| matches!(shape, Shape::Path { points, closed: true } if points.len() == 3 && points[0] == area.to);
        layer.marks.iter().any(|mark| is_head(&mark.shape)).then_some([area.from, area.to])
    };
    let paused = area(scene);
    assert_eq!(area(&scene.in_motion()), paused, "a pause moves {id:?}");
    let [_, tip] = paused?;
    let envelope = &scene.view().trace().message(id).envelope;
    let discs = StageView::RING.discs(scene, room);
    let from_rim = |node, at: Point| {
        discs
            .iter()
            .find(|disc| disc.0 == node)
            .map(|(_, centre, radius)| (centre.distance(at) - radius - RIM).max(0.0))
    };
    let behind = from_rim(envelope.from, tip)?;
    Some(behind / (behind + from_rim(envelope.to, tip)?))
}

/// The places of a message's head, if it is delivered and the story is about it for its whole way.
fn film(run: &Recording, story: &Story, id: MessageId, room: Size, cursor: &mut Cursor) -> Option<Vec<f64>> {
    let trace = run.trace();
    let message = trace.message(id);
    let arrival = message.fate.filter(|fate| fate.lost.is_none())?.position;
    let way = message.travel.filter(|way| way.due.since(way.from) >= Span::from_micros(100))?;
    let content = &message.envelope.message;
    let is_of_write =
        content.request().and_then(|request| trace.op(request)).is_some_and(|op| op.kind.is_write());
    // The ring draws probes as dots, and leaves out the acks of background work.
    let is_minor = match content.kind() {
        Kind::Read | Kind::ReadReply => is_of_write,
        kind => matches!(kind, Kind::RepairAck | Kind::HintAck),
    };
    let is_followed = |id| (way.from_at..arrival).all(|position| story.at(position).follows(trace, id));
    // A link has one line, which a later message takes over.
    let mut later =
        trace.messages().iter().zip(0..).skip(id.0 as usize + 1).take_while(|(it, _)| it.sent_at < arrival);
    let ends = [message.envelope.from, message.envelope.to];
    let is_displaced = later.any(|(it, id)| {
        ends.contains(&it.envelope.from) && ends.contains(&it.envelope.to) && is_followed(MessageId(id))
    });
    if is_minor || is_displaced || !is_followed(id) {
        return None;
    }
    let frame = |percent: u64| {
        let now = way.from + Span::from_micros(way.due.since(way.from).as_micros() * percent / 100);
        let position = run.position_at(now);
        let snapshot = run.snapshot_from(cursor, position);
        let view =
            View { recording: run, snapshot: &snapshot, position, now, selection: &Selection::default() };
        story.show(&view, false, |scene| head(scene, id, room))
    };
    Some(SAMPLES.into_iter().filter_map(frame).collect())
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_head_of_a_message_moves_only_forwards_and_covers_most_of_its_line() {
    let mut faults = Vec::new();
    let mut kinds = Vec::new();
    for seed in super::chosen_seeds().unwrap_or(0..SEEDS) {
        for (family, file) in
            [("any", story::Story::of(seed).file), ("repairs", story::Story::of_repairs(seed).file)]
        {
            let mut run = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
            run.run_story(3_000);
            let story = Story::of(&run);
            let mut cursor = Cursor::default();
            for id in (0..run.trace().messages().len() as u32).map(MessageId) {
                let Some(places) = film(&run, &story, id, ROOMS[seed as usize % 2], &mut cursor) else {
                    continue;
                };
                let kind = run.trace().message(id).envelope.message.kind();
                let covered = places.first().zip(places.last()).map_or(0.0, |(first, last)| last - first);
                if covered < 0.8 || !places.is_sorted() {
                    faults.push(format!("seed {seed} of {family}, {kind:?} {id:?}: {places:.2?}"));
                }
                kinds.push(kind);
            }
        }
    }
    assert!(faults.is_empty(), "{} of {}:\n{}", faults.len(), kinds.len(), faults.join("\n"));
    for kind in
        [Kind::Write, Kind::WriteAck, Kind::Read, Kind::ReadReply, Kind::Hint, Kind::Merkle, Kind::Transfer]
    {
        assert!(kinds.contains(&kind) || super::chosen_seeds().is_some(), "no story has a {kind:?}");
    }
}

#[test]
fn an_ack_points_its_way_from_the_moment_at_which_it_leaves() {
    let file = "ringside = 2\nring = { tokens = { A = 10, B = 45, C = 80 }, keys = { cart = 5 } }
        step = [{ put = { key = 'cart', value = 'tea', via = 'A', w = 3 } }]";
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    run.run_story(3_000);
    let story = Story::of(&run);
    let is_ack = |id: &MessageId| run.trace().message(*id).envelope.message.kind() == Kind::WriteAck;
    let id = (0..).map(MessageId).find(is_ack).expect("the put succeeds");
    let ack = run.trace().message(id);
    let way = ack.travel.expect("it is sent");
    for percent in (0..100).step_by(5) {
        let now = way.from + Span::from_micros(way.due.since(way.from).as_micros() * percent / 100);
        let position = run.position_at(now);
        let snapshot = run.snapshot_from(&mut Cursor::default(), position);
        let view =
            View { recording: &run, snapshot: &snapshot, position, now, selection: &Selection::default() };
        story.show(&view, false, |scene| {
            let layer = StageView::RING.moving(scene, ROOMS[1]);
            let chip = layer.areas.iter().find(|area| area.thing == Thing::Message(id)).expect("it is drawn").from;
            let discs = StageView::RING.discs(scene, ROOMS[1]);
            let (_, receiver, _) = discs.iter().find(|disc| disc.0 == ack.envelope.to).expect("it is a member");
            let is_ahead = |tip: Point| {
                let detour = chip.distance(tip) + tip.distance(*receiver) - chip.distance(*receiver);
                chip.distance(tip) > 15.0 && detour < 3.0
            };
            let is_pointer = |shape: &Shape| matches!(shape, Shape::Path { points, closed: true } if points.len() == 3 && is_ahead(points[0]));
            assert!(layer.marks.iter().any(|mark| is_pointer(&mark.shape)), "at {percent} % of its way");
            let (_, sender, radius) = discs[ack.envelope.from.index()];
            let is_bold_write = |mark: &Mark| {
                matches!(&mark.shape, Shape::Path { points, closed: true } if (points[0].distance(sender) - radius - RIM).abs() < 0.1)
                    && mark.fill == Some(Ink::Text)
            };
            assert!(!StageView::RING.still(scene, ROOMS[1]).marks.iter().any(is_bold_write), "at {percent} %");
        });
    }
}

#[test]
fn no_chip_is_beyond_the_partition_that_stops_its_message() {
    let mut chips = 0;
    for side in ["'C'", "'C', 'D'", "'B', 'C'", "'C', 'D', 'E'"] {
        let file = format!(
            "ringside = 2\nring = {{ tokens = {{ A = 10, B = 30, C = 50, D = 70, E = 90 }}, keys = {{ cart = 99 }} }}
            step = [{{ partition = [[{side}]] }}, {{ get = {{ key = 'cart', via = 'C' }} }}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
        run.run_story(3_000);
        let get = &run.trace().ops()[0];
        let snapshot = &run.snapshot(get.start_at);
        let view = View {
            recording: &run,
            snapshot,
            position: get.start_at,
            now: get.start,
            selection: &Selection::default(),
        };
        Story::of(&run).show(&view, false, |scene| {
            for room in (0..12).map(|step| Size { width: 1_100.0, height: 300.0 + 40.0 * f64::from(step) }) {
                let (_, sender, _) = StageView::RING.discs(scene, room)[2];
                let marks = StageView::RING.marks(scene, room);
                for (_, chip) in super::drawn::texts(&marks).filter(|(text, _)| *text == "read") {
                    let ends = [-14.0, 14.0].map(|x| [sender, chip.moved(x, 0.0)]);
                    assert!(
                        !marks.iter().any(|mark| ends.iter().any(|way| is_wall_across(mark, *way))),
                        "{side} in {room:?}"
                    );
                    chips += 1;
                }
            }
        });
    }
    assert!(chips > 0);
}

/// Whether a mark is the line of a partition, and meets the line between two points.
fn is_wall_across(mark: &Mark, way: [Point; 2]) -> bool {
    let Shape::Path { points, closed: false } = &mark.shape else { return false };
    let parts = |[from, to]: [Point; 2], ends: [Point; 2]| {
        let [one, other] =
            ends.map(|at| (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x));
        one * other < 0.0
    };
    mark.stroke.is_some_and(|stroke| stroke.width == 2.0)
        && matches!(points[..], [from, to] if parts([from, to], way) && parts(way, [from, to]))
}
