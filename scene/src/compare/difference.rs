//! The sentence that states how the two sides of a comparison differ. It describes only these two runs, and does not
//! generalise.

use super::{Extent, Stop};
use crate::narrate::Sentence;
use crate::story::{answers, violation};
use crate::text;
use ringside_core::Span;
use ringside_sim::check::{Claim, Verdict};
use ringside_sim::vocabulary::{SETTINGS, Words};
use ringside_sim::{ConfigChange, Op, OpOutcome, Recording, Versus};

type Runs<'a> = [&'a Recording; 2];

/// What a comparison comes to.
#[derive(Debug)]
pub(super) struct Point {
    /// The index of the stop that shows it.
    pub(super) stop: usize,
    pub(super) sentence: Sentence,
    /// Whether an answer or a property differs.
    pub(super) differs: bool,
    /// Each side by the settings that differ.
    pub(super) names: [String; 2],
}

impl Point {
    pub(super) fn of(
        runs: Runs<'_>,
        stops: &[Stop],
        extent: &Extent,
        versus: &Versus,
        omitted: usize,
    ) -> Self {
        let (names, last) = (names(runs[0], extent, versus), stops.len() - 1);
        let requests = || stops.iter().enumerate().filter_map(|(at, stop)| Some((at, stop.ops(runs)?)));
        let anomalies = |ops: [&Op; 2]| [0, 1].map(|side| answers::anomaly(runs[side], ops[side]));
        let unequal = |[left, right]: [Option<&str>; 2]| left != right;
        let answer = requests().find(|(_, ops)| unequal(anomalies(*ops)));
        let answer =
            answer.or_else(|| requests().find(|(_, ops)| answers::values(ops[0]) != answers::values(ops[1])));
        let checked = [0, 1].map(|side| {
            if extent.is_counterexample { runs[side].len() } else { stops[last].spots[side].position }
        });
        let alarm = || requests().find(|(_, ops)| anomalies(*ops)[0].is_some());
        let (stop, mut sentence, differs) = if extent.is_counterexample {
            let (sentence, differs) = remedy(runs, checked, &names);
            (alarm().filter(|(at, _)| at + 1 >= last).map_or(last, |(at, _)| at), sentence, differs)
        } else if let Some((at, ops)) = answer {
            let lead = topic(runs, ops, anomalies(ops), extent.configs.len() == 1);
            (at, Sentence::new(lead, contrast(runs, ops, &names)), true)
        } else if let Some(sentence) =
            workload(runs, checked, extent, &names).or_else(|| property(runs, checked, &names))
        {
            (last, sentence, true)
        } else if let Some((at, ops)) = alarm() {
            (
                at,
                Sentence::new(
                    "No difference for clients.",
                    format!("On both sides, the {}.", outcome(runs[0], ops[0])),
                ),
                false,
            )
        } else {
            let slowest = requests()
                .max_by_key(|(_, ops)| latency(ops[0]).as_micros().abs_diff(latency(ops[1]).as_micros()));
            (slowest.map_or(last, |(at, _)| at), same(slowest.map(|(_, ops)| ops), &names), false)
        };
        if omitted > 0 {
            sentence = sentence.and(&format!(
                "The right side omits {} on messages that it does not send.",
                text::counted(omitted, "action")
            ));
        }
        Self { stop, sentence, differs, names }
    }
}

/// One request on both sides.
pub(super) fn of_request(runs: Runs<'_>, ops: [&Op; 2], names: &[String; 2]) -> Sentence {
    let [left, right] = [0, 1].map(|side| outcome(runs[side], ops[side]));
    if left == right {
        Sentence::new(format!("On both sides, the {left}."), speeds(ops, names).unwrap_or_default())
    } else {
        Sentence::new("The answers differ.", contrast(runs, ops, names))
    }
}

/// Such as `R = 1, W = 1` or `strict quorum`.
fn names(left: &Recording, Extent { config, configs, .. }: &Extent, versus: &Versus) -> [String; 2] {
    let setup = left.setup();
    let original = |key: &str| match key {
        "vnodes" => setup.vnodes.to_string(),
        "versions" => config.versions.word().name.to_owned(),
        "counters" => config.counters.word().name.to_owned(),
        "sync" => setup.sync.map_or("every-write".to_owned(), |every| every.to_string()),
        _ => {
            let setting = SETTINGS.iter().find(|setting| setting.key.name == key);
            let mut values: Vec<String> =
                configs.iter().filter_map(|config| setting?.written(&ConfigChange::to(config))).collect();
            values.dedup();
            match &values[..] {
                [] => "as before".to_owned(),
                [_] | [_, _] => values.join(", then ").replace('"', ""),
                _ => "varying".to_owned(),
            }
        }
    };
    let phrase = |key: &str, value: &str| match key {
        "n" | "r" | "w" => format!("{} = {value}", key.to_ascii_uppercase()),
        "quorum" => format!("a {value} quorum"),
        _ => format!("{} = {}", key.replace('_', " "), value.replace('"', "")),
    };
    let values = versus.values();
    if values.is_empty() {
        return ["these settings", "the same settings"].map(str::to_owned);
    }
    let left: Vec<String> = values.iter().map(|(key, _)| phrase(key, &original(key))).collect();
    let right: Vec<String> = values.iter().map(|(key, value)| phrase(key, value)).collect();
    [left, right].map(text::list)
}

/// R and W explain a read only if they were the same for the write: if the settings are `constant`.
fn topic(runs: Runs<'_>, ops: [&Op; 2], anomalies: [Option<&str>; 2], constant: bool) -> &'static str {
    let then = [0, 1].map(|side| runs[side].snapshot(ops[side].start_at));
    let (configs, is_split) = ([&then[0].config, &then[1].config], then[0].is_split());
    let overlaps = configs.map(|config| {
        constant && config.r + config.w > config.n && config.read_level.or(config.write_level).is_none()
    });
    match anomalies {
        [Some("stale"), None] if overlaps == [false, true] => "Overlapping quorums make this read fresh.",
        [None, Some("stale")] if overlaps == [true, false] => {
            "Without overlapping quorums, this read is stale."
        }
        [Some("stale"), None] | [None, Some("stale")] => "Only one side reads a stale value.",
        [Some(_), None] | [None, Some(_)] if is_split && configs[0].quorum != configs[1].quorum => {
            "CAP: the same partition, two choices."
        }
        [Some(_), None] | [None, Some(_)] => "This request succeeds on one side only.",
        [Some(_), Some(_)] | [None, None] => "The answers differ.",
    }
}

/// `put succeeds`, `get returns milk, which is stale`.
fn outcome(run: &Recording, op: &Op) -> String {
    let does = match (answers::values(op), op.end.as_ref().map(|end| end.outcome)) {
        (Some(values), _) if run.missed_write(op).is_some() => format!("returns {values}, which is stale"),
        (Some(values), _) => format!("returns {values}"),
        (None, Some(OpOutcome::Ok)) => "succeeds".to_owned(),
        (None, Some(OpOutcome::Failed)) => "fails".to_owned(),
        (None, Some(OpOutcome::Unknown) | None) => "times out".to_owned(),
    };
    format!("{} {does}", op.kind.name())
}

fn contrast(runs: Runs<'_>, ops: [&Op; 2], [left, right]: &[String; 2]) -> String {
    let second = outcome(runs[1], ops[1]).replacen(ops[1].kind.name(), "it", 1);
    format!("With {left}, the {}; with {right}, {second}.", outcome(runs[0], ops[0]))
}

fn latency(op: &Op) -> Span {
    op.end.as_ref().map_or(Span::ZERO, |end| end.at.since(op.start))
}

fn speeds(ops: [&Op; 2], [left, right]: &[String; 2]) -> Option<String> {
    let [one, other] = ops.map(|op| text::rounded(latency(op)));
    (one != other)
        .then(|| format!("The {} takes {one} with {left}, and {other} with {right}.", ops[0].kind.name()))
}

fn same(slowest: Option<[&Op; 2]>, names: &[String; 2]) -> Sentence {
    match slowest.and_then(|ops| speeds(ops, names)) {
        Some(speeds) => Sentence::new("The same answers to these steps, at another speed.", speeds),
        None => Sentence::new(
            "No difference for clients in these steps.",
            "Other timing or faults may still show one.",
        ),
    }
}

fn violated(run: &Recording, position: u64) -> Vec<Claim> {
    let results = run.judge(position).into_iter();
    results.filter(|result| result.verdict == Verdict::Broken).map(|result| result.claim).collect()
}

/// Whether the violation that a counterexample expects is still there.
fn remedy(runs: Runs<'_>, checked: [u64; 2], [left, right]: &[String; 2]) -> (Sentence, bool) {
    let mut expected = violation::expected(runs[0]);
    let [before, after] = [0, 1].map(|side| violated(runs[side], checked[side]));
    expected.retain(|claim| before.contains(claim));
    let remains: Vec<Claim> = expected.iter().copied().filter(|claim| after.contains(claim)).collect();
    let listed = |claims: &[Claim]| {
        text::list(claims.iter().map(|claim| format!("“{}”", text::property(*claim))).collect())
    };
    if !remains.is_empty() {
        return (
            Sentence::new("The violation remains.", format!("Both sides violate {}.", listed(&remains))),
            false,
        );
    }
    let [ok_before, ok_after] =
        [0, 1].map(|side| runs[side].trace().requests().len() - failures(runs[side], 0, u64::MAX));
    let cost = if ok_after < ok_before { "Instead, a request fails or times out." } else { "" };
    let rest = format!("These steps violate {} with {left}, but not with {right}.", listed(&expected));
    (Sentence::new("The violation is gone.", rest).and(cost), true)
}

fn failures(run: &Recording, from: u64, to: u64) -> usize {
    let ends = run.trace().requests().iter().filter(|op| op.start_at >= from).filter_map(|op| op.end_by(to));
    ends.filter(|end| end.outcome != OpOutcome::Ok).count()
}

/// The requests of a workload have no stops of their own.
fn workload(
    runs: Runs<'_>,
    checked: [u64; 2],
    extent: &Extent,
    [left, right]: &[String; 2],
) -> Option<Sentence> {
    let [one, other] = [0, 1].map(|side| failures(runs[side], extent.begins, checked[side]));
    (one != other).then(|| {
        let rest = format!(
            "Requests that fail or time out: {} with {left}, and {} with {right}.",
            text::grouped(one),
            text::grouped(other)
        );
        Sentence::new("One side is more available.", rest)
    })
}

fn property(runs: Runs<'_>, checked: [u64; 2], names: &[String; 2]) -> Option<Sentence> {
    let violated = [0, 1].map(|side| violated(runs[side], checked[side]));
    // These two are checked only once a run is over, which the right side need not be.
    let comparable = |claim: &&Claim| !matches!(claim, Claim::Convergence | Claim::RingAgreement);
    [(0, 1), (1, 0)].into_iter().find_map(|(side, other)| {
        let claim =
            violated[side].iter().filter(comparable).find(|claim| !violated[other].contains(claim))?;
        let lead = format!("Only one side violates “{}”.", text::property(*claim));
        Some(Sentence::new(
            lead,
            format!("It is violated with {}, but not with {}.", names[side], names[other]),
        ))
    })
}
