//! Single stories for what generated ones do not vary: an author's options, the size of the picture, and the selection.

use ringside_core::NodeId;
use ringside_scene::{
    Grips, Ink, Mark, Point, Presentation, Scene, Selection, Shape, Size, StageView, Story, View,
};
use ringside_sim::{Recording, ScenarioFile};

use super::{at, moments};
use crate::pictures::drawn::texts;
use crate::pictures::layout::{self, ROOMS};
use crate::pictures::ring;

/// The playground's ring, on which A, B and C are the replicas of `cart`.
const RING: &str = "data = { cart = 'milk' }
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 99 } }";

/// Calls `look` with the scene after the last step of a story on [`RING`], or at the end of the request of that step.
fn after<T>(story: &str, look: impl FnOnce(&Scene<'_>) -> T) -> T {
    let file = ScenarioFile::parse(&format!("ringside = 2\n{RING}\n{story}")).expect("it is valid");
    let mut run = Recording::open(file, Vec::new());
    run.run_story(6_000);
    let last = *run.trace().act_positions().last().expect("it has steps");
    let request = run.trace().requests().last().filter(|op| op.start_at == last);
    let position = request.and_then(|op| moments(&run, op).pop_last()).unwrap_or(last);
    at(&run, &Story::of(&run), position, |scene, _| look(scene))
}

/// The texts of a view, each followed by `|`.
fn words(scene: &Scene<'_>, view: StageView) -> String {
    texts(&view.marks(scene, ring::ROOM)).map(|(text, _)| format!("{text}|")).collect()
}

const MISSED_PUT: &str = "cluster = { quorum = 'strict', hinted_handoff = false, read_repair = 'off', r = 3 }
    step = [{ drop = { kind = 'write', to = 'C' } }, { put = { key = 'cart', value = 'tea' } }, { get = { key = 'cart' } }]";

#[test]
fn hide_applies_to_the_replies_of_the_tally() {
    let shown = |story: &str, hide: &str| {
        let mut presentation = Presentation::default();
        presentation.set("hide", hide).expect("it can be hidden");
        after(story, |scene| words(&scene.presented(presentation), StageView::RING))
    };
    assert!(shown(MISSED_PUT, "").contains("A|tea|[A:2]|B|tea|[A:2]|C|milk|[A:1]|"));
    assert!(shown(MISSED_PUT, "vectors").contains("A|tea|B|tea|C|milk|"));
    assert!(!shown(MISSED_PUT, "tally").contains("[A:"));
    let with_timestamps = MISSED_PUT.replace("r = 3", "r = 3, versions = 'lww'");
    assert!(shown(&with_timestamps, "").contains("C|milk|@ 0 ms|"));
    assert!(!shown(&with_timestamps, "timestamps").contains('@'));
    let with_late_replies = MISSED_PUT.replace("r = 3", "r = 1");
    assert!(shown(&with_late_replies, "").contains("C|late|milk|[A:1]|"));
    assert!(shown(&with_late_replies, "late").contains("A|tea|B|late|C|late|the quorums"));
}

#[test]
fn the_panel_is_beside_the_ring_or_else_below_it_or_else_one_line() {
    after(MISSED_PUT, |scene| {
        let place = |width, height| ring::place_of_tally(scene, Size { width, height });
        let ring = |width, height| StageView::RING.inner(scene, Size { width, height });
        assert!(place(640.0, 480.0).is_some_and(|at| at.x > ring(640.0, 480.0).width));
        assert!(place(640.0, 200.0).is_some_and(|at| at.x > ring(640.0, 200.0).width));
        assert!(place(220.0, 640.0).is_some_and(|at| at.y > ring(220.0, 640.0).height));
        assert_eq!(place(220.0, 200.0), None);
    });
}

#[test]
fn a_fault_in_the_middle_of_a_put_keeps_its_lines_and_its_tally() {
    let story = |crash: &str| {
        format!(
            "step = [{{ at = '1ms', put = {{ key = 'cart', value = 'tea' }} }}, {{ at = '{crash}', crash = 'C' }}]"
        )
    };
    let during = after(&story("1500us"), |scene| words(scene, StageView::RING));
    assert!(during.contains("put tea|W = 2|") && during.contains("C is down|"), "{during}");
    assert!(!after(&story("1s"), |scene| words(scene, StageView::RING)).contains("W = 2|"));
}

#[test]
fn the_caption_the_card_and_the_versions_view_give_one_cause_of_siblings() {
    let story = "step = [{ put = { key = 'cart', value = 'rice', client = 'Bob' } }, { put = { key = 'cart', value = 'tea' } }]";
    after(story, |scene| {
        assert_eq!(
            scene.caption().whole(),
            "The put succeeded. The client had not seen Bob’s rice, so both are kept."
        );
        assert!(words(scene, StageView::RING).contains("put cart = tea|ok, kept beside rice|"));
        let versions = words(scene, StageView::VERSIONS);
        assert!(versions.contains("+ A:3: the client had not seen Bob’s rice.|"), "{versions}");
    });
    let reworded = format!("words = {{ 'ok, returns {{value}}' = 'gut, liefert {{value}}' }}\n{story}");
    assert!(after(&reworded, |scene| words(scene, StageView::RING)).contains("gut, liefert rice|"));
}

#[test]
fn a_client_and_the_cross_of_its_lost_read_stay_on_their_side_of_a_partition() {
    for (alone, via) in [("A", "B"), ("B", "A"), ("C", "B"), ("B", "C")] {
        let story = format!(
            "step = [{{ partition = [['{alone}']] }}, {{ get = {{ key = 'cart', via = '{via}' }} }}]"
        );
        after(&story, |scene| {
            for room in [Size { width: 350.0, height: 350.0 }, Size { width: 640.0, height: 480.0 }] {
                let marks = StageView::RING.marks(scene, room);
                let [from, to] = Grips::of(scene, room).walls()[0];
                let offset = |at: Point| {
                    ((to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x))
                        / from.distance(to)
                };
                let find =
                    |wanted: &str| texts(&marks).find(|(text, _)| *text == wanted).expect("it is drawn").1;
                assert!(offset(find("client")) * offset(find(via)) > 0.0, "{story} in {room:?}");
                let is_cross = |mark: &Mark| match &mark.shape {
                    Shape::Path { points, .. }
                        if points.len() == 2 && points[0].distance(points[1]) < 20.0 =>
                    {
                        offset(points[0].towards(points[1], 0.5)).abs() < 4.0
                    }
                    _ => false,
                };
                assert!(marks.iter().any(is_cross), "{story} in {room:?}");
            }
        });
    }
}

#[test]
fn the_text_alternative_names_a_hint_that_a_replica_keeps_beside_its_copy() {
    let story = "step = [{ partition = [['C', 'D']] }, { put = { key = 'cart', value = 'tea', via = 'C' } }, { plus = '1s', note = true }]";
    let lines = after(story, |scene| StageView::RING.describe(scene));
    assert!(lines.contains(&"C holds tea.".to_owned()), "{lines:?}");
    assert!(lines.iter().any(|line| line.starts_with("C keeps tea for ")), "{lines:?}");
}

#[test]
fn the_mark_of_a_selected_node_crosses_no_label() {
    for node in 0..5 {
        after("step = [{ put = { key = 'cart', value = 'tea' } }, { crash = 'B' }]", |scene| {
            let selection = Selection { node: Some(NodeId(node)), ..Selection::default() };
            let view = View { selection: &selection, ..*scene.view() };
            for (room, _) in &ROOMS[..2] {
                let plain = StageView::RING.marks(scene, *room);
                let marks =
                    Story::of(view.recording).show(&view, false, |scene| StageView::RING.marks(scene, *room));
                let added: Vec<&Mark> =
                    marks.iter().filter(|mark| mark.stroke.is_some_and(|it| it.width == 2.6)).collect();
                assert!(!added.is_empty() && added.iter().all(|mark| !plain.contains(mark)));
                let is_label = |mark: &&Mark| mark.fill == Some(Ink::Muted);
                for label in marks.iter().filter(is_label) {
                    let Shape::Text { at, text, lettering } = &label.shape else { continue };
                    let middle = lettering.middle(*at, text);
                    let is_crossed = |point: Point| {
                        (point.x - middle.x).abs() < lettering.width(text) / 2.0
                            && (point.y - middle.y).abs() < lettering.size * 0.4
                    };
                    assert!(
                        !added.iter().flat_map(|mark| layout::points(mark)).any(is_crossed),
                        "{text} at node {node}"
                    );
                }
            }
        });
    }
}

#[test]
fn a_handoff_right_after_its_put_keeps_the_belief_that_caused_the_hint() {
    let story =
        "step = [{ partition = [['C']] }, { get = { key = 'cart' } }, { plus = '600ms', heal = true },
        { plus = '1ms', put = { key = 'cart', value = 'tea' } }, { plus = '50ms', note = true }]";
    after(story, |scene| {
        assert_eq!(
            scene.caption().whole(),
            "D replayed its hint to C. Node A skipped C, which did not respond last time."
        );
        assert!(words(scene, StageView::RING).contains("no response from C last time|"));
    });
}

#[test]
fn a_get_that_is_stale_with_the_later_value_says_why_the_earlier_one_still_counts() {
    let story = "step = [{ partition = [['A', 'E']] }, { put = { key = 'cart', value = 'rice', via = 'A', client = 'Bob' } },
        { put = { key = 'cart', value = 'salt', via = 'C' } }, { get = { key = 'cart', via = 'B' } }]";
    assert_eq!(
        after(story, |scene| scene.caption().whole()),
        "Stale read: the get returned salt. It misses rice. The client had not seen Bob’s rice when putting salt, so both are kept."
    );
}

#[test]
fn another_clients_answer_goes_once_too_few_replicas_are_left_to_give_it() {
    let has_card = |r: u32, crashes: &str| {
        let story = format!(
            "cluster = {{ quorum = 'strict', r = {r}, w = 3 }}
             step = [{{ slow = {{ node = 'A', factor = 5 }} }}, {{ get = {{ key = 'cart', via = 'D', client = 'Bob' }} }},
                     {crashes}, {{ put = {{ key = 'cart', value = 'tea', via = 'A', client = 'Alice' }} }}]"
        );
        after(&story, |scene| words(scene, StageView::RING).contains("Bob|"))
    };
    assert!(has_card(2, "{ crash = 'B' }"));
    assert!(!has_card(2, "{ crash = 'B' }, { crash = 'C' }"));
    assert!(has_card(1, "{ crash = 'B' }, { crash = 'C' }"));
    assert!(!has_card(3, "{ crash = 'B' }"));
}

#[test]
fn the_panel_has_a_long_value_whole_between_requests_too() {
    let value = "status = away since noon on Monday";
    after(
        &format!("step = [{{ put = {{ key = 'cart', value = '{value}' }} }}, {{ crash = 'D' }}]"),
        |scene| {
            let marks = StageView::RING.panel(scene, Size { width: 276.0, height: 200.0 });
            assert!(texts(&marks).any(|(text, _)| text == value));
        },
    );
}

#[test]
fn a_panel_that_is_too_low_for_its_rows_still_has_both_requests() {
    after(&MISSED_PUT.replace("r = 3", "n = 5, r = 3"), |scene| {
        let marks = StageView::RING.marks(scene, Size { width: 350.0, height: 350.0 });
        let all: String = texts(&marks).map(|(text, _)| format!("{text}|")).collect();
        assert!(all.contains("put, W = 2|A|B|C|D|E|get, R = 3|A|B|C|D|E|"), "{all}");
    });
}

#[test]
fn a_client_s_arrow_passes_behind_no_neighbour_of_its_node() {
    /// The width of the arrow of the scene's own client.
    const SHAFT: f64 = 2.2;
    for first in (0..88).step_by(5) {
        let [a, b, c, d, e] = [0, 3, 6, 9, 12].map(|offset| first + offset);
        let file = format!(
            "ringside = 2\nring = {{ tokens = {{ A = {a}, B = {b}, C = {c}, D = {d}, E = {e} }}, keys.cart = {b} }}
            step = [{{ put = {{ key = 'cart', value = 'tea', via = 'C' }} }}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
        run.run_story(6_000);
        let end = moments(&run, &run.trace().requests()[0]).pop_last().expect("it has begun");
        at(&run, &Story::of(&run), end, |scene, _| {
            for (room, _) in ROOMS {
                let marks = StageView::RING.still(scene, room).marks;
                let shafts = marks.iter().filter(|mark| mark.stroke.is_some_and(|it| it.width == SHAFT));
                let points = Vec::from_iter(shafts.flat_map(points_along));
                assert!(!points.is_empty(), "no client in {room:?}: {file}");
                for (node, centre, radius) in StageView::RING.discs(scene, room) {
                    assert!(
                        points.iter().all(|at| at.distance(centre) >= radius),
                        "{node:?} in {room:?}: {file}"
                    );
                }
            }
        });
    }
}

fn points_along(line: &Mark) -> Vec<Point> {
    let (from, to) = match &line.shape {
        Shape::Curve { from, to, .. } => (*from, *to),
        Shape::Path { points, .. } => (points[0], points[points.len() - 1]),
        _ => return Vec::new(),
    };
    (0..=60).map(|part| from.towards(to, f64::from(part) / 60.0)).collect()
}
