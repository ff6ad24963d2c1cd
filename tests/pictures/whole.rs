//! The promise about small stories: where a figure chooses its height, it cuts nothing that it does not also write whole,
//! writes its subject's values and its nodes'
//! names whole, and is legible. There is no list of exceptions.

pub(super) mod story;
mod written;

use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::figure::{Extent, PairExtent, Space};
use ringside_scene::{Mark, Presentation, Scene, Selection, Shape, Size, StageView, Story, View, svg};
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Cases, Knob, Pick, Tune, Tuner};
use ringside_sim::{Act, Op, Recording, ScenarioFile, What};
use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::path::Path;

use super::layout;
use super::reading::{Reading, shows, value};

/// The pictures of players that are 340, 358 and 688 pixels wide: the size that they have if their story fits, and their width if
/// they grow.
const PLAYERS: [(Size, f64); 3] = [
    (Size { width: 308.0, height: 310.0 }, 336.0),
    (Size { width: 326.0, height: 326.0 }, 354.0),
    (Size { width: 656.0, height: 394.0 }, 656.0),
];
/// The views that write the values of a request.
const OF_REQUESTS: [StageView; 4] =
    [StageView::RING, StageView::DATACENTERS, StageView::SEQUENCE, StageView::OVERLAP];

/// One moment of a figure.
struct Drawn<'a> {
    scene: &'a Scene<'a>,
    shown: StageView,
    texts: Vec<&'a str>,
}

impl Drawn<'_> {
    fn has(&self, words: &str) -> bool {
        self.texts.iter().any(|text| text.contains(words))
    }

    /// Whether a value is written other than as a part of a longer value of the story.
    fn has_value(&self, wanted: &str) -> bool {
        let all = self.scene.view().trace().ops().iter().filter_map(value);
        let longer: Vec<&str> = all.filter(|other| *other != wanted && other.contains(wanted)).collect();
        let without_longer =
            |text: &&str| longer.iter().fold(text.to_string(), |text, other| text.replace(other, "|"));
        self.texts.iter().map(without_longer).any(|text| text.contains(wanted))
    }

    fn broken_promises(&self) -> Vec<String> {
        let view = self.scene.view();
        let cut = cut(&self.texts, view.recording).into_iter().map(|text| format!("cut: {text:?}"));
        let mut faults: Vec<String> = cut.collect();
        for node in view.setup().nodes() {
            let (name, label) = (view.name(node), view.recording.labels().get(node));
            let is_drawn =
                self.texts.contains(&label) || !self.shown.discs(self.scene, self.shown.size()).is_empty();
            faults.extend((is_drawn && !self.has(name)).then(|| format!("no name: {name}")));
            let is_in_sentence =
                |text: &&&str| text.split(' ').count() > 3 && text.split(' ').any(|word| word == label);
            let sentence =
                self.texts.iter().filter(|text| !text.contains('→') && label != name).find(is_in_sentence);
            faults.extend(sentence.map(|text| format!("a label in a sentence: {text:?}")));
        }
        let reading = Reading::at(view.recording, view.position);
        let subject = view.op().filter(|op| is_subject(self.scene, op) && OF_REQUESTS.contains(&self.shown));
        let answered = subject.filter(|op| op.end_by(view.position).is_some());
        let writes = subject.into_iter().chain(answered.into_iter().flat_map(|op| reading.returned(op)));
        faults.extend(
            writes.filter_map(value).filter(|it| !self.has_value(it)).map(|it| format!("no value: {it}")),
        );
        if self.shown == StageView::SEQUENCE {
            faults.extend(self.missing_from_sequence());
        }
        faults
    }

    /// The requests and faults up to the moment that a sequence diagram lacks.
    fn missing_from_sequence(&self) -> Vec<String> {
        let view = self.scene.view();
        let mut missing = Vec::new();
        for (_, event) in view.trace().acts().take_while(|(position, _)| *position <= view.position) {
            let What::Act { act, request, .. } = &event.what else { continue };
            let words = match (&**act, request.and_then(|request| view.trace().op(request))) {
                (_, Some(op)) => {
                    vec![format!("{} {}", op.kind.name(), op.key), value(op).unwrap_or("").to_owned()]
                }
                (Act::Crash(node), _) => vec![view.name(*node).to_owned(), "down".to_owned()],
                (Act::Partition(_), _) if self.has("split") => continue,
                (Act::Partition(_), _) => vec!["partitioned".to_owned()],
                _ => continue,
            };
            // A story without messages has no lanes worth drawing.
            let is_missing = |words: &&String| !self.has(words) && !view.trace().requests().is_empty();
            missing
                .extend(words.iter().filter(is_missing).map(|words| format!("not in the diagram: {words}")));
        }
        missing
    }
}

/// The texts of a figure that are cut, except values that another text has whole.
pub(super) fn cut<'t>(texts: &[&'t str], run: &Recording) -> Vec<&'t str> {
    let values = || run.trace().ops().iter().filter_map(value);
    let is_also_whole = |text: &str| {
        values().any(|whole| shows(text, whole) && texts.iter().any(|other| other.contains(whole)))
    };
    texts.iter().copied().filter(|text| text.contains('…') && !is_also_whole(text)).collect()
}

/// Whether the scene's caption changed with an event of this request.
fn is_subject(scene: &Scene<'_>, op: &Op) -> bool {
    let beat = scene.beat().position();
    beat == op.start_at || op.end.as_ref().is_some_and(|end| end.position == beat)
}

fn texts(marks: &[Mark]) -> Vec<&str> {
    marks
        .iter()
        .filter_map(|mark| if let Shape::Text { text, .. } = &mark.shape { Some(&**text) } else { None })
        .collect()
}

/// The faults of one story in one view and one player, at each change of its caption and at its end.
fn examine(run: &Recording, shown: StageView, player: (Size, f64)) -> Vec<String> {
    examine_all(&[(run.clone(), Presentation::default())], shown, player)
}

/// As [`examine`], for the runs of all cases of a story.
fn examine_all(
    runs: &[(Recording, Presentation)],
    shown: StageView,
    (today, width): (Size, f64),
) -> Vec<String> {
    let usual = |shown: StageView| shown.fit(today).0;
    let extent =
        Extent::of_story(runs, &|_| shown, Space::new(&usual, Size { width, ..today })).expect("it is small");
    runs.iter()
        .flat_map(|(run, presentation)| examine_run(run, *presentation, shown, &extent, usual(shown)))
        .collect()
}

fn examine_run(
    run: &Recording,
    presentation: Presentation,
    shown: StageView,
    extent: &Extent,
    usual: Size,
) -> Vec<String> {
    let story = Story::of(run);
    let mut faults = Vec::new();
    let beats = story.around(run.len()).0.iter().map(|beat| beat.position());
    for position in beats.chain([run.len()]).collect::<BTreeSet<u64>>() {
        let (snapshot, selection) = (&run.snapshot(position), &Selection::default());
        let view = View { recording: run, snapshot, position, now: run.trace().time_of(position), selection };
        story.show(&view, false, |scene| {
            let scene = &scene.presented(presentation);
            if shown.empty(scene).is_some() {
                return;
            }
            let marks = extent
                .marks(scene, shown)
                .unwrap_or_else(|| shown.marks(&extent.presented(scene, shown), usual));
            let size = extent.grown().unwrap_or(usual);
            faults.extend(faults_of(scene, shown, &marks, size));
        });
    }
    faults
}

/// The faults of a comparison in one view and one player, at each of its stops.
fn examine_compared(run: &Recording, shown: StageView, (today, width): (Size, f64)) -> Vec<String> {
    let mut run = run.clone();
    let versus = if run.setup().config.hinted_handoff {
        "quorum=strict hinted_handoff=false"
    } else {
        "hinted_handoff=true"
    };
    let comparison = Comparison::new(&mut run, 0, Some(versus)).expect("it can be compared");
    let usual = Size { height: if width < 400.0 { today.width * 1.4 + 20.0 } else { today.height }, ..today };
    let extent = PairExtent::of_story(&comparison, &run, Presentation::default(), Some(shown), usual, width)
        .expect("it is small");
    let story = Story::of(&run);
    let mut faults = Vec::new();
    for progress in (0..=comparison.last()).map(Progress::at) {
        let [Spot { position, at }, _] = comparison.spots(&run, progress);
        let view = View {
            recording: &run,
            snapshot: &run.snapshot(position),
            position,
            now: at,
            selection: &Selection::default(),
        };
        comparison.show(&story, &view, progress, |pair| {
            let marks = extent.marks(pair, shown);
            for scene in pair.scenes().iter().filter(|scene| shown.empty(scene).is_none()) {
                faults.extend(faults_of(scene, shown, &marks, extent.size()));
            }
        });
    }
    faults
}

fn faults_of(scene: &Scene<'_>, shown: StageView, marks: &[Mark], size: Size) -> Vec<String> {
    let View { recording: run, position, now, .. } = *scene.view();
    let width = size.width;
    let mut found = Drawn { scene, shown, texts: texts(marks) }.broken_promises();
    // `broken_promises` has already checked every text that is cut.
    found.extend(
        layout::faults(marks, (size, 9.0), &[]).into_iter().filter(|fault| !fault.starts_with("cut: ")),
    );
    if !found.is_empty() {
        // The picture is kept for inspection.
        let name = format!("whole-{}-{}-{width}-{position}.svg", run.digest(), shown.name());
        let svg = svg::for_both_themes(marks, size, "");
        fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), svg).expect("it is writable");
    }
    found.into_iter().map(|fault| format!("at {now}: {fault}")).collect()
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn each_case_is_drawn_whole_at_one_height() {
    assert_whole(story::small, 0..6, |run, shown, player| {
        let cases = Cases::parse(super::crossed::CASES[0]).expect("they are valid");
        let tuner =
            Tuner::new(run.clone()).and_then(|tuner| tuner.with_cases(cases, None)).expect("they apply");
        let of_case = |index| {
            let choices = tuner.with(&tuner.opening(), [Pick::Case(index)]).expect("it is a case");
            let tune = Tune::from_iter([Knob::Case]).and(tuner.changed_by_cases());
            (tuner.tell(&choices).expect("it runs").run().clone(), Presentation::default().tuned(tune, true))
        };
        let runs: Vec<_> = (0..tuner.cases().labels().len()).map(of_case).collect();
        examine_all(&runs, shown, player)
    });
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_comparison_is_drawn_whole() {
    assert_whole(
        |seed| if seed % 2 == 0 { story::small(seed) } else { story::with_long_texts(seed) },
        0..8,
        examine_compared,
    );
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_small_story_is_drawn_whole_in_every_view() {
    assert_whole(story::small, 0..24, examine);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn long_names_keys_and_values_are_drawn_whole() {
    assert_whole(story::with_long_texts, 0..24, examine);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_value_that_other_texts_contain_needs_the_same_room_as_a_unique_one() {
    const LONG: &str = "milk, eggs, flour, bacon, tea";
    // The two values of a pair have the same letters, and so the same width.
    let pairs = [
        ["milk, eggs, flour, bacon", "eggs, milk, flour, bacon"],
        ["ok", "ko"],
        ["2", "7"],
        ["read", "dear"],
        ["cart", "crat"],
    ];
    for (nodes, pair) in [3, 8].into_iter().flat_map(|nodes| pairs.map(|pair| (nodes, pair))) {
        let runs = pair.map(|value| {
            let file = format!(
                "ringside = 2\ncluster = {{ nodes = {nodes}, vnodes = 1 }}\nstep = [{{ put = {{ key = 'cart', value = '{value}', client = 'alice' }} }},
                {{ put = {{ key = 'cart', value = '{LONG}', client = 'bob' }} }}, {{ get = {{ key = 'cart', client = 'carol' }} }}]"
            );
            let mut run = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
            run.run_story(20_000);
            [(run, Presentation::default())]
        });
        for (shown, (today, width)) in
            OF_REQUESTS.into_iter().flat_map(|shown| [(shown, PLAYERS[0]), (shown, PLAYERS[2])])
        {
            let usual = |shown: StageView| shown.fit(today).0;
            let [contained, unique] = runs
                .each_ref()
                .map(|run| Extent::of_story(run, &|_| shown, Space::new(&usual, Size { width, ..today })));
            let place = format!("{pair:?} on {nodes} nodes, {}, {width} wide", shown.name());
            assert!(contained == unique, "{place}");
            let [(run, presentation)] = &runs[0];
            assert_eq!(
                examine_run(run, *presentation, shown, &contained.expect("it is small"), usual(shown)),
                [""; 0],
                "{place}"
            );
        }
    }
}

fn assert_whole(
    story: fn(u64) -> String,
    seeds: Range<u64>,
    examine: fn(&Recording, StageView, (Size, f64)) -> Vec<String>,
) {
    let seeds: Vec<u64> = super::chosen_seeds().unwrap_or(seeds).collect();
    let of_seed = |seed: &u64| {
        let file = story(*seed);
        let mut run = Recording::open(
            ScenarioFile::parse(&file).unwrap_or_else(|why| panic!("{why}\n{file}")),
            Vec::new(),
        );
        run.run_story(20_000);
        let views =
            StageView::ALL.iter().filter(|shown| ![StageView::MEMBERS, StageView::CHARTS].contains(shown));
        let mut faults = Vec::new();
        for (shown, player) in views.flat_map(|shown| PLAYERS.map(|player| (*shown, player))) {
            let found = examine(&run, shown, player).into_iter();
            faults.extend(
                found.map(|fault| format!("seed {seed}, {}, {} wide, {fault}", shown.name(), player.1)),
            );
        }
        if !faults.is_empty() {
            println!("{}\nseed {seed}:\n{file}", faults.join("\n"));
        }
        faults.len()
    };
    let faults: usize = std::thread::scope(|scope| {
        let halves = seeds.chunks(seeds.len().div_ceil(2));
        let running: Vec<_> =
            halves.map(|half| scope.spawn(|| half.iter().map(of_seed).sum::<usize>())).collect();
        running.into_iter().map(|it| it.join().expect("no story panics")).sum()
    });
    assert_eq!(faults, 0);
}
