//! Every view with every control that its story accepts, and with `cases`, at three widths: the handles lie on what they move,
//! each client has its answer, and the picture is legible.

use ringside_scene::{
    Grips, Ink, Landmark, Mark, Movable, Point, Presentation, Scene, Selection, Shape, Size, StageView,
    Story, View, figure,
};
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Telling;
use ringside_sim::tuning::{Cases, Knob, Pick, Tune, Tuner};
use ringside_sim::{Op, OpOutcome, Recording, ScenarioFile};
use std::collections::BTreeSet;

use super::dice::Dice;
use super::known::{self, Illegible};
use super::reading::value;
use super::{layout, story, tuned};

/// The pictures of a player: on a phone, in a column of text, and on a wide page.
const ROOMS: [Size; 3] = [
    Size { width: 358.0, height: 372.0 },
    Size { width: 668.0, height: 420.0 },
    Size { width: 1_000.0, height: 680.0 },
];
pub(super) const CASES: [&str; 2] =
    ["As it is:; Strict: quorum=strict hinted_handoff=false", "Kept: tombstones=keep; Slow: timeout=2s"];

/// Stories with names as authors write them, and with a client that fails while another succeeds.
const AUTHORED: [&str; 4] = [
    "ringside = 2
    cluster = { preset = 'cassandra', datacenters = { frankfurt = ['db-1', 'db-2', 'db-3'], virginia = ['db-4', 'db-5', 'db-6'] } }
    step = [{ crash = 'db-2' }, { crash = 'db-3' }, { put = { key = 'session:42', value = 'in', via = 'db-1', client = 'web' } },
      { put = { key = 'session:42', value = 'out', via = 'db-4', client = 'mobile' } }]",
    "ringside = 2
    cluster = { quorum = 'strict', hinted_handoff = false }
    ring = { tokens = { db-1 = 10, db-2 = 30, db-3 = 50, db-4 = 70, db-5 = 90 }, keys = { 'session:42' = 99 } }
    step = [{ partition = [['db-1']] }, { put = { key = 'session:42', value = 'in', via = 'db-1', client = 'web' } },
      { put = { key = 'session:42', value = 'out', via = 'db-2', client = 'api' } }, { get = { key = 'session:42', via = 'db-3', client = 'mobile' } }]",
    "ringside = 2
    step = [{ put = { key = 'k', value = 'v', via = 'eu-west-2', client = 'web' } }, { get = { key = 'k', via = 'us-east-3', client = 'reports' } }]
    [cluster]
    preset = 'cassandra'
    datacenters = { us-east = ['us-east-1', 'us-east-2', 'us-east-3'], eu-west = ['eu-west-1', 'eu-west-2', 'eu-west-3'] }
    racks = { a = ['us-east-1', 'eu-west-1'], b = ['us-east-2', 'us-east-3', 'eu-west-2', 'eu-west-3'] }",
    "ringside = 2
    data = { 'session:11' = 'a', 'session:42' = 'b' }
    ring = { tokens = { db-1 = 10, db-2 = 27, db-3 = 43, db-4 = 60, db-5 = 77, db-6 = 93, db-7 = 36 }, keys = { 'session:11' = 4, 'session:42' = 31 } }
    step = [{ join = 'db-7' }]",
];

/// A story under one choice.
struct Figure {
    name: String,
    tuner: Tuner,
    tune: Tune,
    movable: Vec<Movable>,
    telling: Telling,
}

#[derive(Default)]
struct Found {
    faults: Vec<String>,
    illegible: Vec<Illegible>,
    pictures: usize,
    handles: usize,
    answers: usize,
    failures: usize,
    /// The views and controls that have met.
    crossed: BTreeSet<(&'static str, &'static str)>,
}

/// The figures of one story: one for each control that it accepts.
fn figures(name: &str, file: &str, seed: u64) -> Vec<Figure> {
    let run =
        Recording::open(ScenarioFile::parse(file).unwrap_or_else(|why| panic!("{why}\n{file}")), Vec::new());
    let plain = Tuner::new(run).expect("it is short");
    let mut dice = Dice::new(seed);
    let cases = Cases::parse(dice.pick(&CASES)).expect("they are valid");
    let with_cases = plain.clone().with_cases(cases, None).unwrap_or_else(|why| panic!("{why}\n{file}"));
    let knobs = Knob::all().filter(|knob| plain.check(*knob, None).is_ok());
    let picks: Vec<(&Tuner, Pick)> =
        knobs.map(|knob| (&plain, tuned::draw(&plain, knob, &mut dice))).collect();
    let figure = |(tuner, pick): (&Tuner, Pick)| {
        let choices = tuner.with(&tuner.opening(), [pick.clone()]).expect("it is among the options");
        let accepts = |knob| tuner.check(knob, None).is_ok();
        let keys = tuner.keys(&choices).into_iter().filter(|_| accepts(Knob::Keys));
        let nodes = tuner.tokens(&choices).into_iter().filter(|_| accepts(Knob::Tokens));
        let keys = keys.map(|(key, _)| Movable::Key(key));
        let nodes = nodes.map(|(node, _)| Movable::Node(node));
        Figure {
            name: format!("{name}, {pick:?}"),
            tuner: tuner.clone(),
            tune: Tune::from_iter([pick.knob()]).and(tuner.changed_by_cases()),
            movable: keys.chain(nodes).collect(),
            telling: tuner.tell(&choices).unwrap_or_else(|why| panic!("{pick:?}: {why}\n{file}")),
        }
    };
    picks.into_iter().chain([(&with_cases, Pick::Case(1))]).map(figure).collect()
}

impl Figure {
    fn spot(&self, shown: StageView) -> Spot {
        let original = self.tuner.original();
        let opening = figure::moment_to_tune(&mut original.run().clone(), shown);
        Landmark::of_point(original, opening).find(&self.telling)
    }

    fn examine(&self, shown: StageView, found: &mut Found) {
        let (run, Spot { position, at }) = (self.telling.run(), self.spot(shown));
        let (snapshot, selection) = (&run.snapshot(position), &Selection::default());
        let values: Vec<&str> =
            run.trace().ops().iter().flat_map(|op| value(op).into_iter().chain([op.key.as_str()])).collect();
        Story::of(run).show(
            &View { recording: run, snapshot, position, now: at, selection },
            false,
            |scene| {
                let scene = &scene.presented(Presentation::default().tuned(self.tune, true));
                for room in ROOMS.into_iter().filter(|_| shown.empty(scene).is_none()) {
                    let figure = format!("{}, {}, {} wide", self.name, shown.name(), room.width);
                    let (size, _) = shown.fit(room);
                    let marks = shown.marks(scene, size);
                    let mut faults = self.misplaced_handles(scene, shown, room, &marks, found);
                    faults.extend(missing_answers(scene, shown, &marks, found));
                    found.faults.extend(faults.into_iter().map(|fault| format!("{figure}: {fault}")));
                    let faults = layout::faults(&marks, (size, 9.0), &values);
                    found.pictures += 1;
                    found.illegible.extend((!faults.is_empty()).then(|| Illegible {
                        figure,
                        faults,
                        place: String::new(),
                    }));
                    let control =
                        self.tune.knobs().next().filter(|_| !self.tune.has(Knob::Case)).unwrap_or(Knob::Case);
                    found.crossed.insert((shown.name(), control.name()));
                }
            },
        );
    }

    /// The handles that do not lie on a disc of their node, or on the dot of their key.
    fn misplaced_handles(
        &self,
        scene: &Scene<'_>,
        shown: StageView,
        room: Size,
        marks: &[Mark],
        found: &mut Found,
    ) -> Vec<String> {
        let (size, fit) = shown.fit(room);
        if shown.board(room).is_some_and(|board| board != fit.board) {
            return vec!["the handles are laid out on another board than the picture".to_owned()];
        }
        let discs = shown.discs(scene, size).into_iter().map(|(node, at, _)| (Movable::Node(node), at));
        let grips = Grips::among(scene, shown, size, &self.movable);
        let grips = grips.iter().flat_map(|grips| grips.all()).map(|grip| (grip.of.clone(), grip.at));
        let handles: Vec<(Movable, Point)> = discs.chain(grips).collect();
        found.handles += handles.len();
        let is_on_it = |(what, at): &&(Movable, Point)| {
            marks.iter().any(|mark| {
                let centre = match &mark.shape {
                    Shape::Circle { centre, .. } => *centre,
                    // A node whose name does not fit into its disc is a tag.
                    Shape::Path { points, closed: true } if matches!(what, Movable::Node(_)) => {
                        points[0].towards(points[points.len() / 2], 0.5)
                    }
                    _ => return false,
                };
                let is_here = centre.distance(*at) < 1.0;
                let inks = [mark.fill, mark.stroke.map(|stroke| stroke.ink)];
                // A node that is no member is dashed, and has no hue.
                let is_absent = mark.stroke.is_some_and(|stroke| stroke.dashed);
                is_here
                    && match what {
                        Movable::Node(node) => inks.contains(&Some(Ink::Node(*node))) || is_absent,
                        _ => !inks.iter().any(|ink| matches!(ink, Some(Ink::Node(_)))),
                    }
            })
        };
        handles
            .iter()
            .filter(|handle| !is_on_it(handle))
            .map(|handle| format!("{handle:?} is on nothing"))
            .collect()
    }
}

/// The latest request of each client, if it has its answer.
fn last_answers<'a>(view: &View<'a>) -> Vec<&'a Op> {
    let mut seen = BTreeSet::new();
    let latest = view.begun().iter().rev().filter(|op| !op.is_of_workload() && seen.insert(&op.client));
    latest.filter(|op| op.end_by(view.position).is_some()).collect()
}

/// What a view with cards lacks. The Datacenters view has every client. The Ring view may lack room for an earlier success, and has
/// no clients while it is about something else than a request.
fn missing_answers(scene: &Scene<'_>, shown: StageView, marks: &[Mark], found: &mut Found) -> Vec<String> {
    let texts = || {
        marks.iter().filter_map(|mark| {
            if let Shape::Text { text, .. } = &mark.shape { Some((text, mark.fill)) } else { None }
        })
    };
    let is_drawn = |op: &Op| texts().any(|(text, _)| *text == op.client);
    let answers = last_answers(scene.view());
    let has_clients =
        shown == StageView::DATACENTERS || shown == StageView::RING && answers.iter().any(|op| is_drawn(op));
    if !has_clients {
        return Vec::new();
    }
    let has_failed = |op: &&&Op| op.end.as_ref().is_some_and(|end| end.outcome != OpOutcome::Ok);
    let failed: Vec<&&Op> = answers.iter().filter(has_failed).collect();
    let is_failure = |(text, ink): &(&String, Option<Ink>)| {
        *ink == Some(Ink::Alarm) && ["✕ timeout", "✕ failed"].contains(&text.as_str())
    };
    found.answers += answers.len();
    found.failures += failed.len();
    let mut missing: Vec<String> = Vec::new();
    if texts().filter(is_failure).count() < failed.len() {
        missing.push(format!("not all of {} failures have a card", failed.len()));
    }
    // On a phone, a datacenter has room for two clients.
    let needs_all = shown == StageView::DATACENTERS && answers.len() <= 2;
    let absent = answers.iter().filter(|op| (needs_all || has_failed(op)) && !is_drawn(op));
    missing.extend(absent.map(|op| format!("{} is not drawn", op.client)));
    missing
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_control_works_in_every_view() {
    let generated = (0..16).map(|seed| {
        let story = if seed % 4 == 3 { story::Story::of_repairs(seed) } else { story::Story::of(seed) };
        (format!("seed {seed}"), story.file, seed)
    });
    let authored =
        (0..).zip(AUTHORED).map(|(index, file)| (format!("authored {index}"), file.to_owned(), index));
    let mut found = Found::default();
    for (name, file, seed) in generated.chain(authored) {
        for figure in figures(&name, &file, seed) {
            StageView::ALL.iter().for_each(|shown| figure.examine(*shown, &mut found));
        }
    }
    found.faults.iter().for_each(|fault| println!("{fault}"));
    let Found { faults, illegible, pictures, handles, answers, failures, crossed } = found;
    println!(
        "{pictures} pictures, {} illegible; {handles} handles; {answers} answers, {failures} failures",
        illegible.len()
    );
    assert_eq!(faults.len(), 0);
    assert!(handles > 5_000 && answers > 500 && failures > 100);
    known::assert_listed("crossed", &illegible);
    let controls = || Knob::all().chain([Knob::Case]).map(Knob::name);
    let all = StageView::ALL.iter().flat_map(|shown| controls().map(|control| (shown.name(), control)));
    assert_eq!(all.filter(|pair| !crossed.contains(pair)).collect::<Vec<_>>(), []);
}
