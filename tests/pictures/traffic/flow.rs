//! The messages that flow over a ring under a workload, read back from the marks of its moving layer.

use ringside_core::{NodeId, Span, Time};
use ringside_scene::{Ink, Mark, Point, Presentation, Shape, Size, StageView, figure};
use ringside_sim::lesson::Spot;
use ringside_sim::{Recording, ScenarioFile};

use super::demand::TOKENS;
use super::{at, run, words};

const ROOM: Size = Size { width: 760.0, height: 480.0 };

struct Frame {
    marks: Vec<Mark>,
    legend: String,
    nodes: Vec<Point>,
    disc: f64,
}

impl Frame {
    fn of(run: &Recording, millis: u64, presentation: Presentation) -> Self {
        let time = Time::ZERO + Span::from_millis(millis);
        at(run, Spot { position: run.position_at(time), at: time }, |story, view| {
            story.show(view, false, |scene| {
                let scene = &scene.presented(presentation.live());
                let discs = StageView::RING.discs(scene, ROOM);
                Self {
                    marks: StageView::RING.moving(scene, ROOM).marks,
                    legend: words(&StageView::RING.still(scene, ROOM).marks).join(", "),
                    nodes: discs.iter().map(|(_, at, _)| *at).collect(),
                    disc: discs[0].2,
                }
            })
        })
    }

    fn at(run: &Recording, millis: u64) -> Self {
        Self::of(run, millis, Presentation::default())
    }

    /// The dots of writes and reads, each with its sender.
    fn dots(&self) -> Vec<(NodeId, Point)> {
        let dot = |mark: &Mark| {
            let Shape::Circle { centre, .. } = mark.shape else { return None };
            let mut inks = mark.fill.into_iter().chain(mark.stroke.map(|it| it.ink));
            inks.find_map(|ink| if let Ink::Node(node) = ink { Some((node, centre)) } else { None })
        };
        self.marks.iter().filter_map(dot).collect()
    }

    /// The strokes of the crosses of lost messages.
    fn losses(&self) -> usize {
        self.marks.iter().filter(|mark| mark.stroke.is_some_and(|it| it.ink == Ink::Muted)).count()
    }

    /// Whether there is a diamond or a square with this fill.
    fn has_polygon(&self, fill: Ink) -> bool {
        self.marks
            .iter()
            .any(|mark| matches!(mark.shape, Shape::Path { closed: true, .. }) && mark.fill == Some(fill))
    }
}

fn story(rate: u32, lasts: &str, steps: &str) -> String {
    format!(
        "ringside = 2\n{TOKENS}\nstep = [{{ workload = {{ rate = {rate}, for = '{lasts}', keys = 50 }} }}, {steps}]"
    )
}

#[test]
fn the_ring_is_busy_but_legible_at_any_rate_and_explains_its_dots() {
    for (rate, lasts, millis) in
        [(20, "8s", 4_000), (200, "8s", 4_000), (60, "40s", 20_000), (5_000, "400ms", 300)]
    {
        let frame = Frame::at(&run(&story(rate, lasts, "")), millis);
        let dots = frame.dots().len();
        assert!((12..=110).contains(&dots), "{dots} dots at {rate} a second");
        assert!(frame.legend.contains("write") && frame.legend.contains("read"), "{}", frame.legend);
    }
}

#[test]
fn the_end_of_a_burst_does_not_flood_the_ring() {
    let run = run(&story(10, "8s", "{ at = '2s', workload = { rate = 2000, for = '1s' } }"));
    for millis in [2_050, 2_950, 3_050, 3_300] {
        let dots = Frame::at(&run, millis).dots().len();
        assert!((1..=110).contains(&dots), "{dots} dots at {millis} ms");
    }
}

#[test]
fn messages_wait_before_a_paused_node() {
    let run = run(&story(200, "8s", "{ at = '2s', pause = 'C' }"));
    let frames = (2_100..3_000).step_by(50).map(|millis| Frame::at(&run, millis));
    let nearest = |frame: Frame| {
        let distances = frame.dots().into_iter().map(|(_, dot)| frame.nodes[2].distance(dot) - frame.disc);
        distances.fold(f64::INFINITY, f64::min)
    };
    let nearest = frames.map(nearest).fold(f64::INFINITY, f64::min);
    assert!((14.0..50.0).contains(&nearest), "{nearest}");
}

#[test]
fn a_dot_moves_a_little_from_frame_to_frame() {
    let run = run(&story(200, "8s", ""));
    for millis in (2_000..2_400).step_by(16) {
        let [before, after] = [millis, millis + 16].map(|millis| Frame::at(&run, millis));
        let earlier = before.dots();
        assert_ne!(earlier, after.dots());
        for (sender, dot) in after.dots() {
            let has_departed = after.nodes[sender.index()].distance(dot) < after.disc + 20.0;
            let has_moved = earlier.iter().any(|(other, at)| *other == sender && at.distance(dot) < 15.0);
            assert!(has_departed || has_moved, "{dot:?} at {millis} ms");
        }
    }
}

#[test]
fn the_dots_do_not_depend_on_how_far_the_run_is_simulated() {
    let file = story(200, "8s", "{ at = '2s', crash = 'C' }");
    let whole = run(&file);
    let mut begun = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
    begun.run_story(whole.position_at(Time::ZERO + Span::from_millis(2_500)) + 1);
    assert!(begun.len() < whole.len() / 2);
    assert_eq!(Frame::at(&begun, 2_500).marks, Frame::at(&whole, 2_500).marks);
}

#[test]
fn nothing_flows_with_reduced_motion_or_at_the_end() {
    let mut run = run(&story(200, "8s", ""));
    let calm = Frame::of(&run, 4_000, Presentation::default().with_reduced_motion(true));
    assert_eq!(calm.marks, []);
    assert!(calm.legend.contains("serves") && !calm.legend.contains("slower"), "{}", calm.legend);
    let end = figure::moment(&mut run);
    assert_eq!(Frame::at(&run, end.at.as_micros() / 1_000 + 1).marks, []);
}

#[test]
fn no_dot_reaches_or_leaves_a_node_that_is_down_or_cut_off() {
    const C: NodeId = NodeId(2);
    for fault in ["crash = 'C'", "partition = [['C']]"] {
        let run = run(&story(200, "8s", &format!("{{ at = '2s', {fault} }}")));
        let mut losses = 0;
        for millis in (2_001..4_000).step_by(37) {
            let frame = Frame::at(&run, millis);
            for (sender, dot) in frame.dots() {
                let is_at_node = frame.nodes[C.index()].distance(dot) < frame.disc + 14.0;
                assert!(
                    if sender == C { fault.starts_with("partition") } else { !is_at_node },
                    "{fault}, {millis} ms"
                );
            }
            losses += frame.losses();
            assert!(frame.losses() == 0 || frame.legend.contains("message lost"), "{}", frame.legend);
        }
        assert!(losses > 0, "{fault}");
    }
}

#[test]
fn background_work_has_signs_of_its_own_among_many_requests() {
    let steps = "{ at = '1s', crash = 'C' }, { at = '2s', restart = 'C' }, { at = '3s', join = 'F' }";
    let run = run(&story(400, "8s", steps));
    let frames: Vec<Frame> = (1_000..8_000).step_by(250).map(|millis| Frame::at(&run, millis)).collect();
    for (word, fill) in [("hint", Ink::Ground), ("repair", Ink::Text)] {
        assert!(
            frames.iter().any(|it| it.has_polygon(fill) && it.legend.contains(&format!(", {word},"))),
            "{word}"
        );
    }
    for word in ["transfer", "gossip"] {
        assert!(frames.iter().any(|frame| frame.legend.contains(word)), "{word}");
    }
}
