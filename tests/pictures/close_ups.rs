//! From a bar to one of its requests. Bars are found by pointing at the picture, and their close-ups pass the rules of any story.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use ringside_core::{Kind, NodeId, Quorum, RequestId, Span, Time};
use ringside_scene::text::rounded;
use ringside_scene::{
    CloseUp, Point, Presentation, Scene, Selection, Size, StageView, Story, Thing, View, Waypoint, messages,
};
use ringside_sim::lesson::Spot;
use ringside_sim::{NodeState, Op, OpOutcome, Recording};

use super::drawn::texts;
use super::reading::{Reading, replies, succeeded};
use super::statement::{Rule, Subject, items};
use super::traffic::{run, story};
use super::verdicts::fails;
use super::{Findings, chosen_seeds};

const WIDE: Size = Size { width: 960.0, height: 540.0 };
/// The length of a bar in a workload of three seconds at 10 requests a second or more.
const BAR: u64 = 100_000;
const FOLLOWING: [StageView; 4] =
    [StageView::RING, StageView::DATACENTERS, StageView::SEQUENCE, StageView::VERSIONS];
const SETTINGS: [&str; 4] =
    ["quorum = 'strict'", "r = 1, w = 1", "quorum = 'strict', r = 1, w = 2", "quorum = 'sloppy'"];

pub(super) const RULES: &[Rule] = &[
    ("This {} at {} failed.", |s, said| {
        Some(is_subject(s, said)? && outcome(subject(s)?) == OpOutcome::Failed)
    }),
    ("This {} at {} timed out.", |s, said| {
        Some(is_subject(s, said)? && outcome(subject(s)?) == OpOutcome::Unknown)
    }),
    ("This {} at {} took {}.", |s, said| {
        let op = subject(s)?;
        let is_fine = outcome(op) == OpOutcome::Ok && !is_stale(s.reading.run, op);
        Some(is_subject(s, said)? && is_fine && said[2] == rounded(latency(op)))
    }),
    ("This get at {} was stale.", |s, said| {
        Some(is_subject(s, &["get", said[0]])? && is_stale(s.reading.run, subject(s)?))
    }),
    ("The get at {} missed this put.", |s, said| {
        Some(is_subject(s, &["get", said[0]])? && has_missed(s, first(s)?)?)
    }),
    ("{} had forwarded it to {}, which was down.", |s, said| {
        let (op, to) = (subject(s)?, s.node(said[1])?);
        let forward = *s.reading.messages(op, Kind::Forward).first()?;
        let then = s.reading.run.snapshot(forward.fate?.position);
        let is_down = then.nodes[to.index()].state == NodeState::Down;
        Some(op.via == s.node(said[0])? && forward.envelope.to == to && is_down && op.coordinator.is_none())
    }),
    ("But {} was down during the put of {}.", was_absent),
    ("But {} were down during the put of {}.", was_absent),
    ("{} was down, and did not answer.", did_not_answer),
    ("{} were down, and did not answer.", did_not_answer),
    ("{} was down, and the quorum was strict, so no fallback counted.", |s, said| {
        Some(did_not_answer(s, said)? && lacked_fallbacks(s)?)
    }),
    ("{} were down, and the quorum was strict, so no fallback counted.", |s, said| {
        Some(did_not_answer(s, said)? && lacked_fallbacks(s)?)
    }),
    ("The quorum was strict, so no fallback counted.", |s, _| lacked_fallbacks(s)),
    ("The coordinator’s own copy was enough.", |s, _| {
        let op = subject(s)?;
        Some(latency(op) == Span::ZERO && replies(op) == [op.coordinator?.0])
    }),
    // The rules of the ring check the moment of the picture.
    ("Later writes have superseded {}.", |s, said| {
        let end = at_the_end(s)?;
        let is_beaten = |write: &Op| end.writes(&write.key).iter().any(|later| end.beats(later, write));
        Some(items(said[0]).iter().all(|value| s.write(value).is_some_and(is_beaten)))
    }),
    ("Node {} crashed before it could answer.", |s, said| {
        fails(s, &format!("node {} crashed before it could answer", said[0]))
    }),
    ("Most siblings of {} are puts that timed out, but took effect.", |s, said| {
        let (key, reading) = (s.key?, s.reading);
        let mut kept: Vec<&Op> =
            reading.run.setup().nodes().flat_map(|node| reading.kept(node, key)).collect();
        kept.sort_by_key(|op| op.request);
        kept.dedup();
        let siblings = kept.iter().filter(|op| !kept.iter().any(|later| reading.supersedes(later, op)));
        let unknown =
            siblings.clone().filter(|op| op.end.iter().any(|end| end.outcome == OpOutcome::Unknown));
        Some(said[0] == key.as_str() && unknown.count() * 2 > siblings.count())
    }),
    ("{} did not have it: the coordinator {} had skipped {}.", |s, said| {
        let (node, coordinator) = (s.node(said[0])?, s.node(said[1])?);
        let is_skipped = |write: &&Op| {
            write.coordinator.is_some_and(|(it, _)| it == coordinator)
                && s.reading.preference(write).contains(&node)
                && !s.reading.fan_out(write).contains(&node)
        };
        Some(said[2] == said[0] && s.reading.missed(s.op?).iter().any(is_skipped))
    }),
];

fn subject<'a>(s: &Subject<'a>) -> Option<&'a Op> {
    s.reading.run.trace().op(s.reading.followed?[1])
}

fn first<'a>(s: &Subject<'a>) -> Option<&'a Op> {
    s.reading.run.trace().op(s.reading.followed?[0])
}

fn at_the_end<'a>(s: &Subject<'a>) -> Option<Reading<'a>> {
    Some(Reading::at(s.reading.run, CloseUp::of(s.reading.run, subject(s)?.request)?.end()))
}

/// Whether a sentence begins with the kind and the time of the close-up's request.
fn is_subject(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    let op = subject(s)?;
    Some(said[0] == op.kind.name() && said[1] == rounded(op.start.since(Time::ZERO)))
}

fn has_missed(s: &Subject<'_>, write: &Op) -> Option<bool> {
    Some(at_the_end(s)?.missed(subject(s)?).contains(&write))
}

/// Whether exactly these nodes have answered the get, and were down when a put that it missed began and ended.
fn was_absent(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    let put = s.write(said[1])?;
    let moments = [put.start_at, put.end.as_ref()?.position].map(|at| s.reading.run.snapshot(at));
    let was_down =
        |node: NodeId| moments.iter().all(|then| then.nodes[node.index()].state == NodeState::Down);
    Some(has_missed(s, put)? && s.are(said[0], &replies(subject(s)?))? && s.all(said[0], was_down)?)
}

/// Whether a request has failed, and these nodes were down when a message of it reached them.
fn did_not_answer(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    let (op, run) = (subject(s)?, s.reading.run);
    let was_down = |node: NodeId| {
        let sent = op.sent.iter().map(|id| run.trace().message(*id)).filter(|it| it.envelope.to == node);
        let mut arrivals = sent.filter_map(|it| it.fate);
        arrivals.any(|fate| run.snapshot(fate.position).nodes[node.index()].state == NodeState::Down)
    };
    Some(
        outcome(op) != OpOutcome::Ok
            && s.all(said[0], |node| was_down(node) && !replies(op).contains(&node))?,
    )
}

/// Whether a request has failed under a strict quorum, with too few replicas within its coordinator's reach and enough other nodes.
fn lacked_fallbacks(s: &Subject<'_>) -> Option<bool> {
    let (op, run) = (subject(s)?, s.reading.run);
    let (handler, since) = op.coordinator.unwrap_or((op.via, op.start_at));
    let (config, last) = (run.snapshot(since).config, run.snapshot(op.end.as_ref()?.position));
    let need = if op.kind.is_write() { config.w } else { config.r } as usize;
    let reached: Vec<NodeId> = run.setup().nodes().filter(|node| last.reachable(handler, *node)).collect();
    let replicas = s.reading.preference(op).into_iter().filter(|node| reached.contains(node)).count();
    let is_strict = config.quorum == Quorum::Strict;
    Some(outcome(op) != OpOutcome::Ok && is_strict && replicas < need && reached.len() >= need)
}

fn outcome(op: &Op) -> OpOutcome {
    op.end.as_ref().expect("it has ended").outcome
}

fn latency(op: &Op) -> Span {
    op.end.as_ref().expect("it has ended").at.since(op.start)
}

fn is_stale(run: &Recording, op: &Op) -> bool {
    !op.kind.is_write() && outcome(op) == OpOutcome::Ok && run.missed_write(op).is_some()
}

/// The bar in which a request has begun. The workload begins at 1 ms.
const fn bar_of(op: &Op) -> u64 {
    (op.start.as_micros() - 1_000) / BAR
}

fn at<T>(
    run: &Recording,
    story: &Story,
    selection: &Selection,
    step: Waypoint,
    look: impl FnOnce(&Scene<'_>) -> T,
) -> T {
    let spot = step.spot();
    let snapshot = &run.snapshot(spot.position);
    story.show_step(
        &View { recording: run, snapshot, position: spot.position, now: spot.at, selection },
        step,
        look,
    )
}

/// The requests that a pointer finds in each row of the timeline, from the top down and from left to right.
fn pointed_at(scene: &Scene<'_>) -> Vec<Vec<RequestId>> {
    let find = |x: u32, y: u32| StageView::RING.request_of_bar(scene, WIDE, Point::new(x.into(), y.into()));
    let lines = (0..WIDE.height as u32).step_by(6).map(|y| {
        let mut found: Vec<RequestId> =
            (0..WIDE.width as u32).step_by(4).filter_map(|x| find(x, y)).collect();
        found.dedup();
        found
    });
    let lines: Vec<Vec<RequestId>> = lines.collect();
    lines.split(Vec::is_empty).filter_map(|row| row.first().cloned()).collect()
}

/// What a request has to be in order to stand for some others.
fn rank(run: &Recording, op: &Op, by_latency: bool) -> (u8, Span) {
    match outcome(op) {
        OpOutcome::Ok if is_stale(run, op) && !by_latency => (1, Span::ZERO),
        OpOutcome::Ok => (0, latency(op)),
        OpOutcome::Failed | OpOutcome::Unknown => (2, Span::ZERO),
    }
}

/// Checks that each bar leads to a request of its own with its outcome, and returns the requests of the first row.
fn check_bars(run: &Recording, position: u64, file: &str) -> Vec<RequestId> {
    let step = Waypoint::at(Spot { position, at: run.trace().time_of(position) });
    let rows = at(run, &Story::of(run), &Selection::default(), step, |scene| {
        pointed_at(&scene.presented(Presentation::default().live()))
    });
    let mut found_rows = rows.iter();
    for kind in [None, Some("put"), Some("get")] {
        let counts = |op: &&Op| match kind {
            Some(kind) => op.kind.name() == kind && succeeded(op, position),
            None => op.end_by(position).is_some(),
        };
        let mut worst = BTreeMap::new();
        for op in run.trace().requests().iter().filter(counts) {
            let known = worst.entry(bar_of(op)).or_default();
            *known = rank(run, op, kind.is_some()).max(*known);
        }
        let row = (!worst.is_empty()).then(|| found_rows.next()).flatten().into_iter().flatten();
        let chosen = row.filter_map(|request| run.trace().op(*request)).filter(counts);
        let found: Vec<_> = chosen.map(|op| (bar_of(op), rank(run, op, kind.is_some()))).collect();
        assert_eq!(found, Vec::from_iter(worst), "the row of {kind:?}, at {position} in {file}");
    }
    rows[0].clone()
}

/// The close-up of a request, its story, and the selection that shows it.
fn select(run: &Recording, request: RequestId) -> (CloseUp, Story, Selection) {
    let close_up = CloseUp::of(run, request).expect("it has ended");
    let story = Story::of_close_up(run, &close_up);
    let selection = Selection { close_up: Some(close_up.clone().into()), ..Selection::default() };
    (close_up, story, selection)
}

/// Checks each step of a request's close-up, and that it shows no other request.
fn check_close_up(run: &Recording, request: RequestId, file: &str, findings: &mut Findings) {
    let (close_up, story, selection) = select(run, request);
    let (op, name) = (run.trace().op(request).expect("it exists"), format!("request {}", request.0));
    let own = BTreeSet::from([close_up.first(), request]);
    assert_eq!(own.len(), 1 + usize::from(is_stale(run, op)), "{name} in {file}");

    let file = &format!("the close-up of {name} of {file}");
    findings.beats(&name, file, run, &story, &selection);
    let start = Waypoint::start_of_close_up(run, &close_up);
    for step in std::iter::successors(start, |step| story.step(run, *step, true, &[])) {
        let followed = Some([close_up.first(), request]);
        let reading = Reading { followed, ..Reading::at(run, step.spot().position) };
        assert!(step.spot().position <= close_up.end(), "{step:?} in {file}");
        findings.place = format!("at {step:?} in {file}");
        at(run, &story, &selection, step, |scene| {
            let view = scene.view();
            let of_message = |id| run.trace().message(id).envelope.message.request();
            let mut shown: Vec<_> =
                messages::under_way(view).iter().filter_map(|it| of_message(it.0)).collect();
            let areas = StageView::RING.still(scene, WIDE).areas.into_iter();
            shown.extend(
                areas.filter_map(|it| if let Thing::Request(of) = it.thing { Some(of) } else { None }),
            );
            assert!(shown.iter().all(|of| own.contains(of)), "{shown:?} {}", findings.place);
            assert!(scene.answers(9).len() <= own.len() && view.key() == Some(&op.key), "{}", findings.place);
            for shown in FOLLOWING.into_iter().filter(|shown| shown.empty(scene).is_none()) {
                let marks = shown.draw(scene, WIDE).expect("it is not empty").0;
                let drawn = texts(&marks).map(|(text, _)| text).collect::<String>();
                let words = shown.caption(scene).whole() + &drawn;
                assert!(!words.contains("load1"), "{words} {}", findings.place);
                assert!(!shown.describe(scene).concat().contains("workload to"), "{}", findings.place);
            }
            if let Some(end) =
                op.end.as_ref().filter(|end| scene.step() == Some(4) && end.position == view.position)
            {
                let is_earlier = |put: &Op| {
                    reading.returned(op).iter().any(|it| it.dot.map(|d| d.1) > put.dot.map(|d| d.1))
                };
                let is_kept = |put: &Op| reading.writes(&op.key).iter().all(|it| !reading.beats(it, put));
                let missed = run.trace().op(close_up.first()).filter(|it| it.request != request);
                let needs_cause =
                    end.outcome == OpOutcome::Ok && missed.is_some_and(|put| is_earlier(put) && is_kept(put));
                let caption = scene.caption().whole();
                assert!(
                    !needs_cause || caption.contains(" kept"),
                    "a later value, and no word on why it is stale: {caption} {}",
                    findings.place
                );
            }
            if op.end.as_ref().is_some_and(|end| end.position == view.position) && scene.step() == Some(4) {
                check_cause_of_failure(&scene.caption().whole(), &reading, op, &findings.place);
            }
            if scene.step() == Some(0) {
                let subject = Subject { reading: &reading, op: None, key: view.key(), other: None };
                let caption = scene.caption();
                findings.check(&caption.lead, &subject);
                if let Some(reason) = caption.rest.split_inclusive('.').find(|it| it.contains("own copy")) {
                    findings.check(reason, &subject);
                }
            }
        });
    }
    findings.count_unchecked(run);
}

/// Checks that the caption of an answer names a crash of the coordinator, or a strict quorum, wherever that has failed the request.
fn check_cause_of_failure(caption: &str, reading: &Reading<'_>, op: &Op, place: &str) {
    let subject = Subject { reading, op: Some(op), key: Some(&op.key), other: None };
    let has_crashed = fails(&subject, "the coordinator crashed before it answered") == Some(true);
    let is_short = op.coordinator.is_some() && fails(&subject, "the client got no answer") != Some(true);
    if has_crashed {
        assert!(caption.ends_with("crashed before it could answer."), "{caption} {place}");
    } else if is_short && lacked_fallbacks(&subject) == Some(true) {
        assert!(caption.contains("quorum was strict"), "{caption} {place}");
    }
}

fn generated(seeds: Range<u64>) -> impl Iterator<Item = String> {
    seeds.map(|seed| story(seed, SETTINGS[seed as usize % SETTINGS.len()]))
}

/// Two nodes crash and restart, which generated workloads seldom have: writes are forwarded to them, and gets meet their old values.
fn restarts(seed: u64) -> String {
    let r = 1 + seed % 2;
    // In format 1, a node forwards a write without a probe.
    let version = 1 + seed / 2 % 2;
    format!(
        "ringside = {version}\nseed = {seed}\ncluster = {{ nodes = 5, quorum = 'strict', r = {r}, w = 1, read_repair = 'off' }}
         step = [{{ at = '1ms', workload = {{ rate = 150, for = '3s', keys = 40, clients = 3 }} }},
           {{ at = '900ms', crash = 'C' }}, {{ at = '900ms', crash = 'D' }},
           {{ at = '2800ms', restart = 'C' }}, {{ at = '2800ms', restart = 'D' }}]"
    )
}

/// A coordinator crashes with requests in flight, which generated workloads seldom have.
fn crashed_coordinator(seed: u64) -> String {
    format!(
        "ringside = 2\nseed = {seed}\ncluster = {{ nodes = 5 }}\nnetwork.delay = 'exponential 20ms'
         step = [{{ at = '1ms', workload = {{ rate = 150, for = '3s', keys = 40, clients = 3 }} }},
           {{ at = '900ms', crash = 'C' }}, {{ at = '2000ms', crash = 'D' }}]"
    )
}

/// Every node is a replica and needs no other, so even the slowest request takes no time.
const OWN_COPIES: &str = "ringside = 2\ncluster = { nodes = 3, r = 1, w = 1 }
    step = [{ at = '1ms', workload = { rate = 20, for = '3s', keys = 40, clients = 3 } }]";

fn check(files: impl Iterator<Item = String>) -> Findings {
    let mut findings = Findings::default();
    for file in files {
        let run = run(&file);
        let end = run.load_period(run.len()).and_then(|period| period.ends).expect("the workload ends");
        check_bars(&run, run.position_at(Time::from_micros(2_750_000)), &file);
        // The first and the last request of each kind and outcome.
        let mut chosen = BTreeMap::new();
        for op in check_bars(&run, end, &file).into_iter().filter_map(|request| run.trace().op(request)) {
            let kind = (op.kind.name(), outcome(op).name(), is_stale(&run, op), op.coordinator.is_some());
            chosen.entry(kind).or_insert([op.request; 2])[1] = op.request;
        }
        for request in chosen.into_values().flatten().collect::<BTreeSet<_>>() {
            check_close_up(&run, request, &file, &mut findings);
        }
    }
    findings.illegible.iter().for_each(|figure| println!("{}", figure.report()));
    findings.untrue.iter().for_each(|fault| println!("untrue: {fault}"));
    let statements: usize = findings.checked.values().sum();
    println!(
        "{statements} statements; {} of {} figures are illegible",
        findings.illegible.len(),
        findings.figures
    );
    assert!(findings.untrue.is_empty());
    findings
}

#[test]
fn a_few_bars_lead_to_a_request_with_their_outcome() {
    assert!(check(generated(0..2)).figures > 0);
}

#[test]
fn a_node_that_coordinates_after_its_own_probes_is_not_said_to_skip_a_replica_that_it_writes_to() {
    let run = &run(&generated(157..158).collect::<String>());
    let (close_up, story, selection) = select(run, RequestId(54));
    let put = run.trace().op(close_up.first()).expect("it has a first request");
    let caption = |position| {
        let step = Waypoint::at(Spot { position, at: run.trace().time_of(position) });
        at(run, &story, &selection, step, |scene| StageView::RING.alternative(scene))
    };
    assert!(caption(put.start_at).contains("skips C"), "its probes leave out C");
    let coordinating = caption(put.coordinator.expect("it has succeeded").1);
    assert!(!coordinating.contains("skips C"), "{coordinating}");
}

#[test]
fn no_node_is_said_to_have_a_put_that_it_has_never_stored() {
    for (seed, request) in [(110, 130), (220, 299), (324, 57)] {
        let file = generated(seed..seed + 1).collect::<String>();
        let mut findings = Findings::default();
        check_close_up(&run(&file), RequestId(request), &file, &mut findings);
        assert_eq!(findings.untrue, [""; 0]);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn each_bar_leads_to_a_request_with_its_outcome_which_is_drawn_truthfully_and_legibly() {
    let rare = (0..12).map(restarts).chain((0..3).map(crashed_coordinator)).chain([OWN_COPIES.to_owned()]);
    let findings = check(generated(chosen_seeds().unwrap_or(0..24)).chain(rare));
    // As for generated stories with seeds that have no list of their faults.
    assert!(findings.illegible.len() * 100 <= findings.figures);
    let unused: Vec<_> =
        RULES.iter().map(|rule| rule.0).filter(|it| !findings.checked.contains_key(it)).collect();
    assert!(chosen_seeds().is_some() || unused.is_empty(), "no close-up has these sentences: {unused:?}");
}
