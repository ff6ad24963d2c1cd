//! Sentences about the duration of a request, and about a lost disk.

use std::collections::BTreeSet;

use ringside_core::NodeId;
use ringside_scene::{Selection, Story, View};
use ringside_sim::scenario::span;
use ringside_sim::trace::Event;
use ringside_sim::{Act, Recording, ScenarioFile, What};

use super::dice::Dice;
use super::reading::{Reading, replies};
use super::statement::{Rule, Subject};
use super::verdict;

pub(super) const DURATIONS: &[Rule] = &[
    ("It took {}: {} waited for {} before it asked {}.", |s, said| {
        let first = s.reading.fan_out(s.op?);
        let silent = s.node(said[2])?;
        let fallback = s.node(said[3])?;
        let has_waited =
            first.contains(&silent) && !replies(s.op?).contains(&silent) && !first.contains(&fallback);
        Some(took(s, said[0])? && coordinates(s, said[1])? && has_waited && last_sender(s)? == fallback)
    }),
    ("It took {}: {} waited for {}.", |s, said| {
        let (op, trace) = (s.op?, s.reading.run.trace());
        let was_queued =
            s.reading.events().any(|(_, event)| matches!(event.what, What::Took(_, it) if it == op.request));
        let waited = op.end.as_ref()?.at.since(trace.time_of(op.coordinator?.1));
        let is_main_part = !was_queued || waited.times(2) > op.end.as_ref()?.at.since(op.start);
        Some(
            took(s, said[0])?
                && coordinates(s, said[1])?
                && last_sender(s)? == s.node(said[2])?
                && is_main_part,
        )
    }),
    ("It took {}: the copy of the coordinator {} was enough.", |s, said| {
        Some(took(s, said[0])? && coordinates(s, said[1])? && replies(s.op?) == [s.node(said[1])?])
    }),
    ("It took {}: {} did not have to wait for {}.", |s, said| {
        let replied = replies(s.op?);
        let is_spared =
            s.all(said[2], |node| s.reading.now.nodes[node.index()].slow > 1 && !replied.contains(&node))?;
        Some(took(s, said[0])? && coordinates(s, said[1])? && is_spared)
    }),
    ("It took {}: the coordinator {} is slow.", |s, said| {
        Some(took(s, said[0])? && coordinates(s, said[1])? && is_slow(s, said[1])?)
    }),
    ("It took {}: {}, which forwarded it, is slow.", |s, said| {
        let has_forwarded = s.op?.via == s.node(said[1])? && !coordinates(s, said[1])?;
        Some(took(s, said[0])? && has_forwarded && is_slow(s, said[1])?)
    }),
    ("It took {}: {} was paused.", |s, said| {
        let (op, node) = (s.op?, s.node(said[1])?);
        let resumes =
            |(at, event): (u64, &Event)| at > op.start_at && event.act() == Some(&Act::Resume(node));
        Some(
            took(s, said[0])?
                && (op.via == node || coordinates(s, said[1])?)
                && s.reading.events().any(resumes),
        )
    }),
    ("It took {}.", |s, said| took(s, said[0])),
];

pub(super) const LOST_DISKS: &[Rule] = &[("It lost {}.", |s, said| {
    let Reading { run, now, .. } = s.reading;
    let Some(&Act::Wipe(node)) = run.trace().event(now.position)?.act() else { return None };
    let before = &run.snapshot(now.position - 1).nodes[node.index()];
    let count = |noun: &str| {
        said[0]
            .split(" and ")
            .find_map(|part| part.split_once(noun))
            .map_or(Ok(0), |(number, _)| number.parse())
    };
    Some([count(" key"), count(" hint")] == [Ok(before.store.len()), Ok(before.hints.len())])
})];

fn took(s: &Subject<'_>, shown: &str) -> Option<bool> {
    let micros = s.op?.end.as_ref()?.at.since(s.op?.start).as_micros();
    Some(span(shown).ok()?.as_micros().abs_diff(micros) <= 50)
}

fn coordinates(s: &Subject<'_>, name: &str) -> Option<bool> {
    Some(s.op?.coordinator?.0 == s.node(name)?)
}

fn is_slow(s: &Subject<'_>, name: &str) -> Option<bool> {
    Some(s.reading.now.nodes[s.node(name)?.index()].slow > 1)
}

/// The node whose message has ended the request.
fn last_sender(s: &Subject<'_>) -> Option<NodeId> {
    let trace = s.reading.run.trace();
    let What::Delivered(id) = trace.event(s.op?.end.as_ref()?.position)?.what else { return None };
    Some(trace.message(id).envelope.from)
}

/// One request beside a slow node, and in some stories beside a crashed one too.
fn story(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let [slow, down, via] = [(); 3].map(|()| dice.pick(&["A", "B", "C", "D", "E"]));
    let quorum = dice.pick(&[1, 2, 3]);
    let crash = if dice.below(3) == 0 { format!("{{ crash = '{down}' }},") } else { String::new() };
    let request = dice.pick(&["put = { value = 'tea',", "get = {"]);
    format!(
        "ringside = 2\nseed = {seed}\ndata.cart = 'milk'\ncluster = {{ r = {quorum}, w = {quorum} }}\nnetwork.delay = 'uniform 1ms 4ms'
        step = [{{ slow = {{ node = '{slow}', factor = 10 }} }}, {crash} {{ {request} key = 'cart', via = '{via}' }} }}]"
    )
}

#[test]
fn a_wait_is_put_down_to_its_true_cause() {
    let mut used = BTreeSet::new();
    let silent_replica = "ringside = 2\ncluster = { preset = 'cassandra', nodes = 3, timeout = '100ms' }
        step = [{ crash = 'cart#2' }, { get = { key = 'cart', via = 'cart#1' } }]";
    let paused = (300..340).map(|seed| {
        let pause = format!("step = [{{ pause = '{}' }},", ["A", "B", "C"][seed as usize % 3]);
        let resumes = ["A", "B", "C"].map(|node| format!("{{ at = '90ms', resume = '{node}' }}")).join(", ");
        story(seed).replace("step = [", &pause).replace("} }]", &format!("}} }}, {resumes}]"))
    });
    for file in (0..300).map(story).chain(paused).chain([silent_replica.to_owned()]) {
        let mut run = Recording::open(ScenarioFile::parse(&file).expect(&file), Vec::new());
        run.run_story(4_000);
        let op = &run.trace().requests()[0];
        let end = op.end.as_ref().expect("it has ended");
        let reading = Reading::at(&run, end.position);
        let selection = &Selection::default();
        let view =
            View { recording: &run, snapshot: &reading.now, position: end.position, now: end.at, selection };
        let caption = Story::of(&run).show(&view, false, |scene| scene.with_durations().caption().whole());
        let subject = Subject { reading: &reading, op: Some(op), key: Some(&op.key), other: None };
        for sentence in caption.split_inclusive(". ").filter(|it| it.starts_with("It took")) {
            let (pattern, is_true) = verdict(sentence.trim_end(), &subject).expect(sentence);
            assert!(is_true, "{caption}\n{file}");
            used.insert(pattern);
        }
    }
    assert_eq!(used.len(), DURATIONS.len(), "{used:#?}");
}

#[test]
fn a_speculative_retry_is_named_although_it_takes_only_milliseconds() {
    let file = "ringside = 2\ncluster = { preset = 'cassandra', nodes = 3 }
        step = [{ crash = 'cart#2' }, { get = { key = 'cart', via = 'cart#1' } }]";
    let mut run = Recording::open(ScenarioFile::parse(file).expect(file), Vec::new());
    run.run_story(4_000);
    let get = &run.trace().requests()[0];
    let end = get.end.as_ref().expect("it has ended");
    let (snapshot, selection) = (&run.snapshot(end.position), &Selection::default());
    let view = View { recording: &run, snapshot, position: end.position, now: end.at, selection };
    let caption = Story::of(&run).show(&view, false, |scene| scene.with_durations().caption().whole());
    assert!(caption.contains("It took 4 ms: A waited for B before it asked C."), "{caption}");
}
