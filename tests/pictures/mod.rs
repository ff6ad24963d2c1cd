//! Generated stories test the pictures, as the swarm tests the protocol: what each view states must agree with a separate
//! reading of the trace, and its texts must be legible. `docs/contributing/testing.md` says how to run other seeds.
//!
//! Each seed gives a short story with faults, membership changes and long names.
//!
//! - Captions, tallies and text alternatives are compared with `reading.rs`. Many kinds of sentence have no rule.
//! - Each view is drawn at three sizes. A text has a layout fault if it collides with something, leaves the picture, is smaller
//!   than 9 pixels, or is cut although there is room. The default seeds may have only the faults in `known/`. Other seeds fail
//!   if more than 1 % of their figures have a fault.
//! - `causes.rs` checks the rules of `ring/` at every moment of a request, in 100 further stories.
//! - `motion.rs` samples each delivered message that the ring follows. Its arrowhead must move only forwards, cover at least
//!   80 % of its line, and stay in place at a pause.
//! - `arrows.rs` draws sequence diagrams at 358 and 688 pixels. Two arrows from one point must part by 5° or 6 pixels, and
//!   arrive in the trace's order.
//! - `whole.rs` checks that small stories are shown in full. It draws 24 with realistic names, and again with the longest
//!   allowed, in each view at 340, 358 and 688 pixels. It draws some with `cases` and as comparisons too.
//! - `close_ups.rs` selects bars of generated workloads, and checks each step of their requests as those of a story.
//! - `crossed.rs` checks each view with each control that a story accepts.
//!
//! The default seeds give no false statement among 147,000, and a fault in 8 of 26,600 figures. Most of those are cut
//! values.

#![expect(
    clippy::wildcard_enum_match_arm,
    reason = "each match looks for one kind of event, note or message"
)]

mod arrows;
mod authored;
mod background;
mod balance;
mod causes;
mod clients;
mod close_ups;
mod coordinators;
mod crossed;
mod defaults;
pub(crate) mod dice;
mod drawn;
mod explanations;
mod facts;
mod files;
mod harms;
mod incidents;
mod kept;
mod kinds;
mod known;
mod layout;
mod lessons;
mod losses;
mod merges;
mod motion;
mod outcomes;
mod outlooks;
mod overlap;
mod panel;
mod reading;
mod repairs;
mod ring;
mod rules;
mod settings;
mod sites;
mod spellings;
mod statement;
mod states;
mod story;
mod traffic;
mod trees;
mod tuned;
mod unchecked;
mod verdicts;
mod waits;
mod whole;
mod words;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::{CloseUp, Mark, Scene, Selection, StageView, Story, View, why};
use ringside_sim::{Recording, ScenarioFile};

use known::Illegible;
use layout::ROOMS;
use reading::{Reading, value};
use statement::{Rule, Subject, parts};

/// The seeds of `cargo xtask test`.
const SEEDS: Range<u64> = 0..160;
/// The moments of a story at which every view is laid out. Its statements are checked at every beat.
const LAID_OUT: usize = 2;

/// Stories for sentences that generated ones hardly ever have: a write past the hint window and a failed repair, a local get whose
/// value comes from another datacenter, an ack without a copy, a datacenter without a quorum, an ack before a sync, a forward to
/// a fallback, stale reads by a hint, a pending owner and a lower N, a refusal, a hint that comes after a repair, a put of another
/// key beside a get, and a sibling whose client has hardly any room.
const RARE: [&str; 15] = [
    "ringside = 2
    cluster = { preset = 'cassandra', nodes = 3, hint_window = '5s' }
    step = [{ crash = 'C' }, { at = '40s', put = { key = 'cart', value = 'tea', via = 'A' } }, { repair = 'A' }]",
    "ringside = 2
    network.between.delay = '0ms'
    step = [{ partition = [['C']] }, { put = { key = 'cart', value = 'tea', via = 'C' } }, { heal = true }, { get = { key = 'cart', via = 'A' } }]
    [cluster]
    datacenters = { east = ['A', 'B'], west = ['C'] }
    n = { east = 2, west = 1 }
    quorum = 'strict'
    r = 'local-quorum'
    w = 'local-quorum'
    hinted_handoff = false",
    "ringside = 2
    data = { cart = 'milk' }
    cluster = { preset = 'cassandra', n = 1, w = 'any', hint_window = '5s' }
    ring = { tokens = { A = 10, B = 30, C = 50 }, keys = { cart = 40 } }
    step = [{ crash = 'C' }, { at = '40s', put = { key = 'cart', value = 'tea', via = 'A' } }, { restart = 'C' },
            { get = { key = 'cart', via = 'C' } }, { get = { key = 'cart', via = 'A' } }]",
    "ringside = 1
    cluster = { preset = 'cassandra', datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }, n = 3 }
    step = [{ partition = [['east'], ['west']] }, { put = { key = 'cart', value = 'tea', w = 'each-quorum', via = 'A' } }]",
    "ringside = 1
    cluster = { nodes = 3, w = 3, r = 1, sync = '1s' }
    step = [{ put = { key = 'cart', value = 'tea' } }, { crash = 'C' }, { restart = 'C' }, { get = { key = 'cart', via = 'C' } }]",
    "ringside = 1
    cluster = { nodes = 3, versions = 'lww' }
    step = [{ skew = { node = 'C', by = '10ms' } }, { at = '10ms', put = { key = 'cart', value = 'tea', via = 'C' } },
            { at = '20ms', put = { key = 'cart', value = 'jam', via = 'A' } }]",
    "ringside = 2
    cluster = { n = 2, r = 1, w = 1 }
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 2 } }
    step = [{ crash = 'A' }, { crash = 'B' }, { put = { key = 'cart', value = 'tea', via = 'E' } }]",
    "ringside = 2
    cluster = { preset = 'cassandra', w = 'any', r = 'all' }
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys = { cart = 2 } }
    step = [{ partition = [['D']] }, { put = { id = 'p', key = 'cart', value = 'tea', via = 'D' } },
            { after = 'p', get = { key = 'cart', via = 'A' } }]",
    "ringside = 2
    cluster = { n = 1, r = 1, w = 1, quorum = 'strict', versions = 'lww', pending_acks = 'count', hinted_handoff = false, gossip = '100ms' }
    ring = { tokens = { A = 10, B = 50, C = 90 }, keys = { cart = 5 } }
    step = [{ at = '1ms', hold = { kind = 'transfer' } }, { at = '2ms', leave = 'A' }, { at = '2s', drop = { kind = 'write', to = 'A' } },
            { at = '2s', put = { key = 'cart', value = 'tea', via = 'C' } }, { at = '2100ms', get = { key = 'cart', via = 'C' } },
            { at = '3s', release = {} }]",
    "ringside = 2
    cluster = { quorum = 'strict', hinted_handoff = false }
    ring = { tokens = { A = 10, B = 50, C = 90 }, keys = { cart = 5 } }
    step = [{ drop = { kind = 'write', to = 'A' } }, { put = { key = 'cart', value = 'tea', via = 'B' } },
            { hold = { kind = 'transfer' } }, { set = { n = 1, r = 1, w = 1 } }, { get = { key = 'cart', via = 'A' } }, { release = {} }]",
    "ringside = 2
    cluster = { nodes = 3, w = 3 }
    step = [{ crash = 'C' }, { plus = '40s', put = { key = 'cart', value = 'tea', via = 'A' } }]",
    "ringside = 2
    cluster = { nodes = 3, r = 3, quorum = 'strict' }
    step = [{ crash = 'C' }, { put = { key = 'cart', value = 'tea', via = 'A' } }, { plus = '1s', restart = 'C' },
            { get = { key = 'cart', via = 'C' } }, { plus = '30s', get = { key = 'cart', via = 'B' } }]",
    "ringside = 2
    data = { cart = 'milk' }
    ring = { tokens = { A = 10, B = 50, C = 90 }, keys = { cart = 5, user = 40 } }
    step = [{ put = { key = 'user', value = 'eggs', client = 'Bob', via = 'B' } }, { get = { key = 'cart', via = 'A' } }]",
    "ringside = 2
    data = { 'user:42' = '[salt, rice]' }
    ring = { tokens = { A = 0, B = 35, C = 5, D = 65, E = 85, F = 80 }, keys = { 'user:42' = 8, 'session:1187' = 93 } }
    step = [{ put = { key = 'user:42', value = '[rice]', client = 'Carol', via = 'A' } }, { partition = [['east'], ['west']] },
            { put = { key = 'user:42', value = '[rice, beans, oats, lemon]', client = 'Bob', via = 'A' } }]
    [cluster]
    datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }
    n = { east = 2, west = 2 }
    w = 'local-quorum'
    hint_holder = 'coordinator'",
    "ringside = 2
    cluster.versions = 'lww'
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys = { cart = 20 } }
    step = [{ skew = { node = 'A', by = '-10ms' } }, { at = '10ms', put = { key = 'cart', value = 'tea', via = 'B' } },
            { at = '20ms', put = { key = 'cart', value = 'jam', via = 'A' } }, { get = { key = 'cart', via = 'B' } }]",
];

/// With W = 1, its put does not wait for the replicas that are cut off, so its get begins before A avoids them.
const TOO_SOON: &str = "ringside = 2
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 2 } }
    step = [{ partition = [['B', 'C']] }, { put = { key = 'cart', value = 'tea', via = 'A', id = 'p' } },
      { get = { key = 'cart', via = 'A' }, after = 'p', plus = '150ms' }]";

/// Changes what a figure says before it is checked.
type Forgery = fn(&str) -> String;

/// Wrong facts, each of which a rule must notice in some story.
const FORGERIES: [(&str, Forgery); 9] = [
    ("a stale read as fresh", |said| said.replace("Stale read: the get", "The get")),
    ("a winner as superseded", |said| said.replace(": current, won by its timestamp", ": superseded")),
    ("an overwrite as lost", |said| said.replace(": superseded;", ": lost;")),
    ("another cause", |said| said.replace("the quorums did not overlap", "a fallback took the write")),
    ("another mechanism", |said| said.replace("Hinted handoff discarded", "Anti-entropy discarded")),
    ("a collection as a replica's fault", |said| {
        said.replace(
            "Deleted data came back: the tombstone was collected",
            "Stale read: the quorums did not overlap",
        )
    }),
    ("a concurrent write as newer", |said| {
        said.replace("tea was acknowledged at", "tea, a newer write, was acknowledged at")
    }),
    ("another receiver", |said| said.replace("sends it to B", "sends it to A")),
    ("different answers as the same", |said| said.replace("The answers differ", "No difference for clients")),
];

/// What was found in some stories.
#[derive(Default)]
struct Findings {
    /// Each with its story.
    untrue: Vec<String>,
    illegible: Vec<Illegible>,
    figures: usize,
    /// How often each kind of sentence was checked.
    checked: BTreeMap<&'static str, usize>,
    /// How often each kind of sentence had no rule.
    unchecked: BTreeMap<String, usize>,
    /// The sentences without a rule at the current moment.
    without_rule: Vec<String>,
    /// The story and the moment that are being examined.
    place: String,
    /// The [`FORGERIES`] that a rule has noticed.
    noticed: BTreeSet<&'static str>,
}

impl Findings {
    /// These findings, followed by those of later stories.
    fn and(mut self, later: Self) -> Self {
        self.untrue.extend(later.untrue);
        self.illegible.extend(later.illegible);
        self.figures += later.figures;
        later.checked.into_iter().for_each(|(kind, count)| *self.checked.entry(kind).or_default() += count);
        later
            .unchecked
            .into_iter()
            .for_each(|(kind, count)| *self.unchecked.entry(kind).or_default() += count);
        self.noticed.extend(later.noticed);
        self
    }

    fn examine(&mut self, name: &str, file: &str, versus: &str) {
        let parsed = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
        let mut run = Recording::open(parsed, Vec::new());
        run.run_story(4_000);
        let story = Story::of(&run);
        self.beats(name, file, &run, &story, &Selection::default());
        // A story that never comes to rest is too long to compare.
        if run.finished() {
            self.comparison(name, &mut run, &story, versus);
            self.count_unchecked(&run);
        }
    }

    /// Checks the statements at each beat of a story, and the layouts at a few.
    fn beats(&mut self, name: &str, file: &str, run: &Recording, story: &Story, selection: &Selection) {
        let close_up = selection.close_up.as_deref();
        let end = close_up.map_or(run.len(), CloseUp::end);
        let followed = close_up.map(|it| [it.first(), it.subject()]);
        let mut moments: Vec<u64> =
            story.around(end).0.iter().map(|beat| beat.position()).chain([end]).collect();
        moments.dedup();
        let every = moments.len().div_ceil(LAID_OUT);
        for (number, &position) in moments.iter().rev().enumerate() {
            let reading = Reading { followed, ..Reading::at(run, position) };
            let now = run.trace().time_of(position);
            self.place = format!("at {now}, after {position} events, in:\n{file}");
            let view = View { recording: run, snapshot: &reading.now, position, now, selection };
            story.show(&view, false, |scene| {
                self.statements(scene, &reading);
                self.about_exchange(scene, story, &reading);
                for shown in
                    StageView::ALL.iter().filter(|shown| number % every == 0 && shown.empty(scene).is_none())
                {
                    self.layouts(run, &format!("{name}, event {position}, {}", shown.name()), |room| {
                        shown.draw(scene, room).expect("it is not empty").0
                    });
                }
            });
        }
    }

    /// Checks those of the remaining sentences that the Merkle view has, by the rules of `background/`.
    fn about_exchange(&mut self, scene: &Scene<'_>, story: &Story, reading: &Reading<'_>) {
        let untrue = background::take_merkle_verdicts(&mut self.without_rule, scene, story, reading);
        self.untrue.extend(untrue.iter().map(|sentence| format!("{sentence:?} {}", self.place)));
        self.count_unchecked(reading.run);
    }

    fn count_unchecked(&mut self, run: &Recording) {
        for kind in self.without_rule.drain(..).flat_map(|sentence| unchecked::kinds(&sentence, run)) {
            *self.unchecked.entry(kind).or_default() += 1;
        }
    }

    fn statements(&mut self, scene: &Scene<'_>, reading: &Reading<'_>) {
        let (op, key) = (scene.view().op(), scene.view().key());
        let subject = Subject { reading, op, key, other: None };
        let then =
            Reading { followed: reading.followed, ..Reading::at(reading.run, scene.beat().position()) };
        self.sentences(&scene.caption().whole(), &Subject { reading: &then, ..subject });
        self.sentences(&scene.about_key().caption().whole(), &subject);
        for shown in StageView::ALL.iter().filter(|shown| shown.empty(scene).is_none()) {
            let mut lines = shown.describe(scene);
            if *shown == StageView::QUORUM {
                lines = vec![lines.join(" ")];
            }
            lines.iter().for_each(|line| self.check(line, &subject));
        }
        if let Some(path) = scene.path() {
            path.lines[..=path.current].iter().for_each(|line| self.check(line, &subject));
        }
        let mut faults = drawn::untrue(scene, &subject);
        faults.extend(overlap::untrue(scene, &subject));
        let mut on_the_ring = ring::Checked::default();
        ring::check(scene, reading, &mut on_the_ring);
        faults.extend(on_the_ring.faults);
        faults.extend(repairs::untold(scene, &then));
        if let Some(op) = op {
            let why = why::answer(scene.view(), op);
            why.iter().for_each(|line| self.check(line, &subject));
            faults.extend(explanations::misjudged(&why, &subject));
        }
        for fault in faults {
            self.untrue.push(format!("{fault} {}", self.place));
        }
    }

    fn comparison(&mut self, name: &str, run: &mut Recording, story: &Story, versus: &str) {
        // With N = 1, R = 2 is no valid setting.
        if ringside_sim::Versus::parse(versus, run.file(), &run.setup().config).is_err() {
            return;
        }
        let comparison =
            Comparison::new(run, 0, Some(versus)).unwrap_or_else(|why| panic!("{why} {}", self.place));
        let (progress, selection) = (Progress::at(comparison.point()), &Selection::default());
        let [spot, _] = comparison.spots(run, progress);
        let left = Reading::at(run, spot.position);
        self.place =
            format!("versus {versus:?} {}", self.place.split_once("events, ").map_or("", |(_, file)| file));
        let view =
            View { recording: run, snapshot: &left.now, position: spot.position, now: spot.at, selection };
        comparison.show(story, &view, progress, |pair| {
            let [one, other] = pair.scenes().each_ref().map(Scene::view);
            let right = Reading::at(other.recording, other.position);
            let subject = Subject { reading: &left, op: one.op(), key: one.key(), other: Some(&right) };
            self.sentences(&pair.caption(StageView::RING).whole(), &subject);
            for shown in StageView::ALL {
                self.layouts(run, &format!("{name}, compared, {}", shown.name()), |room| {
                    pair.marks(*shown, room)
                });
            }
        });
    }

    fn sentences(&mut self, text: &str, subject: &Subject<'_>) {
        text.split_inclusive(". ").for_each(|sentence| self.check(sentence.trim_end(), subject));
    }

    /// Checks a sentence, and those of its forgeries that have not been noticed yet.
    fn check(&mut self, sentence: &str, subject: &Subject<'_>) {
        for (what, forge) in FORGERIES {
            if self.noticed.contains(what) {
                continue;
            }
            let forged = forge(sentence);
            if forged != sentence && verdict(&forged, subject).is_some_and(|(_, is_true)| !is_true) {
                self.noticed.insert(what);
            }
        }
        let Some((pattern, is_true)) = verdict(sentence, subject) else {
            return self.without_rule.push(sentence.to_owned());
        };
        *self.checked.entry(pattern).or_default() += 1;
        if !is_true {
            self.untrue.push(format!("{sentence:?} ({pattern}) {}", self.place));
        }
    }

    fn layouts(&mut self, run: &Recording, name: &str, draw: impl Fn(ringside_scene::Size) -> Vec<Mark>) {
        let values: Vec<&str> =
            run.trace().ops().iter().flat_map(|op| value(op).into_iter().chain([op.key.as_str()])).collect();
        for room in ROOMS {
            let faults = layout::faults(&draw(room.0), room, &values);
            self.figures += 1;
            if !faults.is_empty() {
                let figure = format!("{name}, {} wide", room.0.width);
                self.illegible.push(Illegible { figure, faults, place: self.place.clone() });
            }
        }
    }
}

/// The pattern of the first rule for a sentence, and whether the sentence is true by that rule.
fn verdict(sentence: &str, subject: &Subject<'_>) -> Option<(&'static str, bool)> {
    // Any sentence that begins with the node A has "Node" before it, but only some have it before other nodes.
    let has_own_rule =
        all_rules().any(|(pattern, _)| pattern.starts_with("Node ") && parts(pattern, sentence).is_some());
    let sentence = sentence
        .strip_prefix("Node ")
        .filter(|rest| rest.starts_with("A ") && !has_own_rule)
        .unwrap_or(sentence);
    let mut rules = outcomes::RULES
        .iter()
        .chain(close_ups::RULES)
        .chain(traffic::rules::RULES)
        .chain(repairs::ALARMS)
        .chain(waits::DURATIONS)
        .chain(all_rules())
        .chain(balance::RULES.into_iter().flatten())
        .chain(lessons::RULES)
        .chain(sites::RULES);
    rules
        .find_map(|(pattern, rule)| Some((*pattern, rule(subject, &parts(pattern, sentence)?) == Some(true))))
}

/// The first rule that fits a sentence checks it, so specific patterns come before general ones.
fn all_rules() -> impl Iterator<Item = &'static Rule> {
    let specific = explanations::RULES.into_iter().chain([
        clients::RULES,
        coordinators::RULES,
        repairs::RULES,
        verdicts::RULES,
        waits::LOST_DISKS,
    ]);
    specific.chain(rules::RULES).chain([verdicts::COMPARISONS, outlooks::RULES, states::RULES]).flatten()
}

fn examine(seeds: Range<u64>) -> Findings {
    let stories = seeds.clone().map(|seed| (format!("seed {seed}"), story::Story::of(seed)));
    let incidents =
        seeds.clone().step_by(8).map(|seed| (format!("incident {seed}"), story::Story::of_incident(seed)));
    let repairs = seeds.step_by(2).map(|seed| (format!("repairs {seed}"), story::Story::of_repairs(seed)));
    examine_all(&stories.chain(repairs).chain(incidents).collect::<Vec<_>>())
}

fn examine_all(all: &[(String, story::Story)]) -> Findings {
    let examine_some = |some: &[(String, story::Story)]| {
        let mut findings = Findings::default();
        some.iter().for_each(|(name, story)| findings.examine(name, &story.file, story.versus));
        findings
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        let shares = all.chunks(all.len().div_ceil(threads).max(1));
        let running: Vec<_> = shares.map(|share| scope.spawn(|| examine_some(share))).collect();
        running
            .into_iter()
            .map(|it| it.join().expect("no story panics"))
            .fold(Findings::default(), Findings::and)
    })
}

/// The seeds that `RINGSIDE_STORIES` asks for in place of the usual ones.
pub(crate) fn chosen_seeds() -> Option<Range<u64>> {
    let seeds = std::env::var("RINGSIDE_STORIES").ok()?;
    let bounds = seeds.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    Some(
        bounds
            .filter(|seeds| !seeds.is_empty())
            .expect("RINGSIDE_STORIES is a range of seeds, such as 1000..6000"),
    )
}

#[test]
fn a_few_generated_stories_are_drawn_truthfully_and_legibly() {
    let findings = examine(0..3);
    assert_eq!(findings.untrue, [""; 0]);
    assert!(findings.figures > 0 && !findings.checked.is_empty());
    known::assert_none_new("stories", &findings.illegible);
}

/// These stories have no list of their faults, so their layout is held to the bound for other seeds.
#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn stories_under_cassandras_rules_are_drawn_truthfully_and_legibly() {
    let seeds = chosen_seeds().unwrap_or(0..80);
    let stories: Vec<_> =
        seeds.map(|seed| (format!("recovery {seed}"), story::Story::of_recovery(seed))).collect();
    let Findings { untrue, illegible, figures, .. } = examine_all(&stories);
    assert!(untrue.is_empty(), "{}", untrue.join("\n"));
    let reports: Vec<String> = illegible.iter().map(Illegible::report).collect();
    assert!(illegible.len() * 100 <= figures, "{}", reports.join("\n"));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn generated_stories_are_drawn_truthfully_and_legibly() {
    let chosen = chosen_seeds();
    let mut findings = examine(chosen.clone().unwrap_or(SEEDS));
    for (index, file) in RARE.iter().chain([&TOO_SOON, &trees::ONE_KEY]).enumerate() {
        findings.examine(&format!("rare {index}"), file, "w=1");
    }
    findings.examine("delete beside a put", kinds::DELETE_BESIDE_A_PUT, "versions=lww");
    for (index, file) in merges::files().iter().enumerate() {
        findings.examine(&format!("merge {index}"), file, "r=2 w=2");
    }
    let Findings { untrue, illegible, figures, checked, unchecked, noticed, .. } = findings;
    for (kind, count) in &unchecked {
        println!("unchecked: {count:6} × {kind}");
    }
    untrue.iter().for_each(|fault| println!("untrue: {fault}"));
    illegible.iter().for_each(|figure| println!("{}", figure.report()));
    let statements: usize = checked.values().sum();
    println!(
        "{} of {statements} statements are untrue; {} of {figures} figures are illegible",
        untrue.len(),
        illegible.len()
    );
    assert!(untrue.is_empty());
    if chosen.is_some() {
        // Other seeds have no list of their faults.
        assert!(illegible.len() * 100 <= figures);
    } else {
        known::assert_listed("stories", &illegible);
        known::assert_unchecked(&unchecked.keys().map(String::as_str).collect());
        assert_eq!(noticed, FORGERIES.map(|(what, _)| what).into(), "a wrong fact has passed the rules");
    }
    let unused: Vec<_> =
        all_rules().map(|rule| rule.0).filter(|pattern| !checked.contains_key(pattern)).collect();
    // Other seeds may lack a rare sentence.
    assert!(
        chosen.is_some() || unused.is_empty(),
        "no figure has these sentences; has their wording changed? {unused:?}"
    );
}
