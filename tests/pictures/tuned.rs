//! Generated stories under a reader's choices: the figure is the right side of a comparison, true, legible and steady.

use ringside_core::NodeId;
use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::{
    Landmark, Mark, Point, Presentation, Scene, Selection, Shape, Size, StageView, Story, View, figure,
};
use ringside_sim::challenge::Choice;
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Telling;
use ringside_sim::tuning::{Choices, Knob, Pick, Tune, Tuner};
use ringside_sim::{Recording, ScenarioFile};

use super::dice::Dice;
use super::layout::ROOMS;
use super::reading::Reading;
use super::{Findings, SEEDS, story};

/// A story under one choice.
struct Tuned {
    name: String,
    file: String,
    tuner: Tuner,
    pick: Pick,
    telling: Telling,
}

/// Each story with one random choice of each kind that differs from its file.
fn all() -> impl Iterator<Item = Tuned> {
    SEEDS.step_by(2).flat_map(|seed| {
        let file = if seed % 4 == 0 { story::Story::of(seed) } else { story::Story::of_repairs(seed) }.file;
        let run = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
        let tuner = Tuner::new(run).expect("it is short");
        let mut dice = Dice::new(seed);
        let picks: Vec<Pick> = Knob::all()
            .filter(|knob| tuner.check(*knob, None).is_ok())
            .map(|knob| draw(&tuner, knob, &mut dice))
            .collect();
        picks.into_iter().filter_map(move |pick| {
            let name = format!("seed {seed}, {pick:?}");
            let choices =
                tuner.with(&Choices::default(), [pick.clone()]).unwrap_or_else(|why| panic!("{name}: {why}"));
            let telling = tuner.tell(&choices).unwrap_or_else(|why| panic!("{name}: {why}\n{file}"));
            (!choices.is_empty()).then(|| Tuned {
                name,
                file: file.clone(),
                tuner: tuner.clone(),
                pick,
                telling,
            })
        })
    })
}

pub(crate) fn draw(tuner: &Tuner, knob: Knob, dice: &mut Dice) -> Pick {
    let none = &Choices::default();
    let file = tuner.original().run().file();
    let options = file.ring_options();
    let mut position = || {
        let free =
            (0..options.size().unwrap_or(0)).filter(|at| options.tokens().all(|(_, taken)| taken != *at));
        dice.pick(&free.collect::<Vec<_>>())
    };
    match knob {
        Knob::Setting(tunable) => {
            let choice: Choice =
                dice.pick(&tuner.design(none).expect("it has no choices").options(tunable, file.setup()));
            Pick::Setting(tunable, choice.to_string())
        }
        Knob::Nodes => Pick::Nodes(dice.pick(&tuner.node_counts())),
        Knob::Vnodes => Pick::Vnodes(dice.pick(&tuner.doublings())),
        Knob::Keys => Pick::Key(tuner.keys(none)[0].0.clone(), position()),
        Knob::Tokens => Pick::Token(tuner.tokens(none)[0].0, position()),
        _ => Pick::Down(file.setup().nodes().filter(|_| dice.below(3) == 0).collect::<Vec<NodeId>>()),
    }
}

impl Tuned {
    fn tune(&self) -> Tune {
        Tune::from_iter([self.pick.knob()])
    }

    fn view(&self) -> StageView {
        figure::view_to_tune(self.tune(), self.telling.run().setup()).expect("it tunes something")
    }

    fn draw(&self, scene: &Scene<'_>, room: Size) -> Vec<Mark> {
        match self.view().draw(scene, room) {
            Ok((marks, _)) => marks,
            // Until a put succeeds, there are no versions.
            Err(_) if self.view() == StageView::VERSIONS => Vec::new(),
            Err(why) => panic!("{}: {why}", self.name),
        }
    }

    /// The moment of the figure before and after the choice.
    fn spots(&self) -> [Spot; 2] {
        let original = self.tuner.original();
        let opening = figure::moment_to_tune(&mut original.run().clone(), self.view());
        [opening, Landmark::of_point(original, opening).find(&self.telling)]
    }

    fn show<T>(&self, run: &Recording, spot: Spot, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let snapshot = &run.snapshot(spot.position);
        let view = View {
            recording: run,
            snapshot,
            position: spot.position,
            now: spot.at,
            selection: &Selection::default(),
        };
        Story::of(run).show(&view, false, |scene| {
            look(&scene.presented(Presentation::default().tuned(self.tune(), true)))
        })
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_tuned_figure_equals_the_right_side_of_its_comparison() {
    let mut compared = 0;
    for tuned in all() {
        let versus = match &tuned.pick {
            Pick::Setting(tunable, value) => format!("{}={value}", tunable.name()),
            Pick::Vnodes(vnodes) => format!("vnodes={vnodes}"),
            _ => continue,
        };
        let mut left = tuned.tuner.original().run().clone();
        let comparison = Comparison::new(&mut left, 0, Some(&versus))
            .unwrap_or_else(|why| panic!("{}: {why}", tuned.name));
        let story = Story::of(&left);
        for progress in (1..=comparison.last()).map(Progress::at) {
            let [spot, right] = comparison.spots(&left, progress);
            let ends = |run: &Recording, spot: Spot| {
                let mut ops = run.trace().requests().iter();
                ops.find(|op| op.end.as_ref().is_some_and(|end| end.position == spot.position))
                    .map(|op| op.id.clone())
            };
            let snapshot = &left.snapshot(spot.position);
            let view = View {
                recording: &left,
                snapshot,
                position: spot.position,
                now: spot.at,
                selection: &Selection::default(),
            };
            let wanted = comparison.show(&story, &view, progress, |pair| {
                // A layout makes room for the messages to come, and the right side ends with the left one's story.
                let run = &mut pair.scenes()[1].view().recording.clone();
                run.run_on(tuned.telling.run().len().saturating_sub(run.len()));
                // Concurrent requests may end in another order on the right, where the comparison then waits for the later one.
                let is_answer = ends(&left, spot).is_some_and(|id| ends(run, right) == Some(id));
                is_answer.then(|| tuned.show(run, right, |scene| tuned.view().marks(scene, ROOMS[1].0)))
            });
            let Some(wanted) = wanted else { continue };
            let found = Landmark::at(tuned.tuner.original(), spot);
            if found == Landmark::END {
                continue;
            }
            let found = found.find(&tuned.telling);
            let drawn = tuned.show(tuned.telling.run(), found, |scene| tuned.view().marks(scene, ROOMS[1].0));
            let differing = drawn.iter().zip(&wanted).find(|(one, other)| one != other);
            assert!(
                drawn == wanted,
                "{}, {found:?} for {right:?}: {differing:?}\n{}",
                tuned.name,
                tuned.file
            );
            compared += 1;
        }
    }
    assert!(compared > 500, "{compared}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_tuned_figure_is_true_and_legible() {
    let mut findings = Findings::default();
    for tuned in all() {
        let (run, [_, spot]) = (tuned.telling.run(), tuned.spots());
        findings.place = format!("{}, after {} events, in:\n{}", tuned.name, spot.position, tuned.file);
        tuned.show(run, spot, |scene| {
            findings.statements(scene, &Reading::at(run, spot.position));
            findings.layouts(run, &tuned.name, |room| tuned.draw(scene, room));
        });
    }
    findings.untrue.iter().for_each(|fault| println!("untrue: {fault}"));
    findings.illegible.iter().for_each(|figure| println!("{}", figure.report()));
    assert_eq!(findings.untrue.len(), 0);
    // The bound of generated stories without a list of their faults.
    assert!(
        findings.illegible.len() * 100 <= findings.figures,
        "{} of {}",
        findings.illegible.len(),
        findings.figures
    );
}

/// The centre and the radius of the ring's band.
fn band(marks: &[Mark]) -> Option<(Point, f64)> {
    marks.iter().find_map(|mark| {
        if let Shape::Arc { centre, outer, .. } = mark.shape { Some((centre, outer)) } else { None }
    })
}

/// Where a client's name is.
fn client(marks: &[Mark], name: &str) -> Option<Point> {
    marks.iter().find_map(|mark| match &mark.shape {
        Shape::Text { at, text, lettering } if text == name && lettering.bold => Some(*at),
        _ => None,
    })
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_choice_moves_the_ring_or_the_client() {
    let mut clients = 0;
    for tuned in all().filter(|tuned| tuned.view() != StageView::DATACENTERS) {
        let [before, after] = tuned.spots();
        for (room, _) in ROOMS {
            let draw = |run, spot| {
                tuned.show(run, spot, |scene| {
                    // Clients give way to nodes, which have their large discs at the tokens that the key's walk meets.
                    let discs = tuned.view().discs(scene, room);
                    // A client stands at the node that it asks, which is another if the reader has crashed its own.
                    let op = scene.view().op().map(|op| ((op.id.clone(), op.via), op.client.clone(), discs));
                    (tuned.draw(scene, room), op)
                })
            };
            let ((one, request), (other, again)) =
                (draw(tuned.tuner.original().run(), before), draw(tuned.telling.run(), after));
            assert_eq!(band(&one), band(&other), "{}, {room:?}:\n{}", tuned.name, tuned.file);
            let Some((_, name, _)) = request.filter(|request| Some(request) == again.as_ref()) else {
                continue;
            };
            if let Some((one, other)) = client(&one, &name).zip(client(&other, &name)) {
                assert_eq!(one, other, "{}, {room:?}:\n{}", tuned.name, tuned.file);
                clients += 1;
            }
        }
    }
    assert!(clients > 300, "{clients}");
}
