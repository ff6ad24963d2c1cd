//! The count of a run's requests in sentences, for captions, text alternatives and reports.

use super::narrate::Sentence;
use super::overload;
use super::text::{self, counted, grouped};
use crate::facts::busy::Utilization;
use crate::facts::demand::{Demand, Keys, Load, extremes, is_uneven};
use crate::facts::overload::Overload;
use crate::facts::rows::{Row, Survey, Trend};
use crate::facts::series::{RequestKind, Series};
use crate::facts::slow_requests::SlowRequests;
use crate::facts::totals::{MEDIAN, TAIL, Totals};
use crate::{Selection, View};
use ringside_sim::traffic::{Counts, Losses, Requests, SplitBrain};
use ringside_sim::{Recording, Setup, Snapshot};

/// Everything that is counted up to a snapshot of a run: the outcomes, each kind of harm and the latencies.
#[must_use]
pub fn sentences(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let totals = Totals::of(recording, snapshot);
    let uncounted = (totals.losses.lost > 0 || totals.split.overwritten > 0)
        .then(|| "A write that a later one has superseded does not count as lost.".to_owned());
    let selection = &Selection::default();
    let view = View { recording, snapshot, position: snapshot.position, now: snapshot.at, selection };
    let failed = totals.traffic.counts().failed;
    let overload = Overload::so_far(&view).map(|it| overload::so_far(&view, &it, failed));
    outcomes(&totals).into_iter().chain(overload).chain(uncounted).chain(latencies(&totals)).collect()
}

pub(crate) fn of_totals(totals: &Totals) -> Vec<String> {
    [outcomes(totals), latencies(totals)].concat()
}

/// The caption of a workload at rest.
pub(crate) fn caption(
    view: &View<'_>,
    totals: &Totals,
    slow: Option<&SlowRequests>,
    overload: Option<&Overload>,
) -> Sentence {
    let mut sentences = outcomes(totals);
    sentences.extend(overload.map(|it| overload::so_far(view, it, totals.traffic.counts().failed)));
    sentences.extend(slow.map(|slow| {
        let [part, all] = [slow.of_slow_nodes, slow.all].map(grouped);
        let share = if part == all { format!("all {all}") } else { format!("{part} of the {all}") };
        format!(
            "{}: {share} that took over {}.",
            text::capital(&slow_requests(view.setup(), slow)),
            slow.limit
        )
    }));
    let lead = match (view.is_under_load(), totals.is_final) {
        (true, false) => RUNNING,
        (true, true) => "The run has ended during its workload.",
        (false, _) => "The workload has ended.",
    };
    Sentence::new(lead, sentences.join(" "))
}

/// Says whose the slow requests are, as a clause.
fn slow_requests(setup: &Setup, slow: &SlowRequests) -> String {
    const MOST_NAMED: usize = 3;
    let kind = slow.kind.map_or("requests", RequestKind::noun);
    let nodes = if slow.nodes.len() > MOST_NAMED {
        counted(slow.nodes.len(), "node")
    } else {
        text::list(slow.nodes.iter().map(|node| setup.name(*node).to_owned()).collect())
    };
    let role = if slow.has_forwarded { "coordinated or forwarded" } else { "coordinated" };
    format!("the slow {kind} are those that {nodes} {role} while slow")
}

/// What the rows of a timeline show besides the counts: the highest bars of a latency that varies, and the stale copies.
pub(crate) fn of_rows(series: &Series, survey: &Survey) -> Vec<String> {
    let sentence = |(row, trend): (Row, Trend)| match row {
        Row::Latency(kind) if trend == Trend::Varying => {
            let medians = || series.bars(kind).map(|(_, bar)| bar.median);
            let [low, high] = [medians().min()?, medians().max()?].map(text::rounded_up);
            let tail = text::rounded_up(series.highest_bar(kind));
            let step = series.grid.step;
            let kind = kind.noun();
            Some(format!(
                "In bars of {step}, the median of the {kind} ranges from {low} to {high}, and the highest bar reaches {tail}."
            ))
        }
        Row::StaleCopies if trend != Trend::Zero => {
            let [stale, hints] = series.peaks().map(grouped);
            let last = grouped(series.copies.last()?.1.stale);
            let step = series.grid.step;
            let merging = if series.peaks()[1] > 0 { ", and those for one key merge" } else { "" };
            Some(format!(
                "Sampled every {step}, stale copies peak at {stale} and end at {last}; hints held peak at {hints}{merging}."
            ))
        }
        Row::Latency(_) | Row::StaleCopies => None,
    };
    Row::ALL.into_iter().zip(survey.trends).filter_map(sentence).collect()
}

/// The lead of the caption until the workload's last request has ended.
pub(crate) const RUNNING: &str = "A workload is running.";

fn outcomes(totals: &Totals) -> Vec<String> {
    let traffic = &totals.traffic;
    let Losses { lost, discarded, .. } = totals.losses;
    let counts @ Counts { ok, stale, failed, pending, .. } = traffic.counts();
    let mut kinds = vec![(ok, "ok"), (stale, "stale"), (failed, "failed")];
    kinds.extend((pending > 0).then_some((pending, "pending")));
    let kinds = kinds.into_iter().map(|(count, kind)| format!("{} {kind}", grouped(count))).collect();
    let unknown = traffic.unknown_puts();
    [
        (lost > 0).then(|| format!("The cluster lost {}.", counted(lost, "acknowledged write"))),
        totals.has_resurrection.then(|| "Deleted data came back.".to_owned()),
        Some(format!("{}: {}.", counted(counts.all(), "request"), text::list(kinds))),
        split_brain(totals.split),
        (unknown > 0).then(|| format!("{} may have taken effect.", counted(unknown, "failed put"))),
        (discarded > 0)
            .then(|| format!("Last-write-wins discarded {}.", counted(discarded, "concurrent write"))),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn split_brain(SplitBrain { keys, healed, siblings, overwritten, .. }: SplitBrain) -> Option<String> {
    let result = match (healed, overwritten) {
        (0, 0) => String::new(),
        (_, 0) => format!("; after the heal, {} became siblings", grouped(siblings)),
        _ => "; last-write-wins keeps only one side’s value".to_owned(),
    };
    (keys > 0).then(|| format!("Both sides of a split wrote {}{result}.", counted(keys, "key")))
}

pub(crate) fn latencies(Totals { traffic, .. }: &Totals) -> Vec<String> {
    [latency("puts", traffic.puts()), latency("gets", traffic.gets())].into_iter().flatten().collect()
}

fn latency(kind: &str, requests: &Requests) -> Option<String> {
    let [median, tail] = [MEDIAN, TAIL].map(|rank| requests.percentile(rank).map(text::rounded_up));
    Some(format!("Of the {kind} that succeeded, half took at most {}, and 99 % at most {}.", median?, tail?))
}

/// A part of some requests in whole per cent. Only none is 0 %.
pub(crate) fn share(part: usize, all: usize) -> String {
    let percent = (part * 200 + all) / (all * 2).max(1);
    match percent {
        0 if part > 0 => format!("0.{} %", (part * 1_000).div_ceil(all)),
        _ => format!("{percent} %"),
    }
}

/// The nodes' loads, and what they do not mean.
pub(crate) fn of_loads(view: &View<'_>, demand: &Demand) -> Vec<String> {
    /// In a larger cluster, only the busiest and the idlest node are named.
    const MOST_NAMED: usize = 12;
    if let Some(utilization) = Utilization::of(view) {
        return Vec::from_iter(overload::of_utilization(view, &utilization));
    }
    let loads = demand.loads(view);
    let of_all = |part| share(part, demand.requests);
    let named = |load: &Load| format!("{} {}", view.name(load.node), of_all(load.served));
    let served = match extremes(view, &loads).filter(|_| loads.len() > MOST_NAMED) {
        Some([busiest, idlest]) => format!("from {} to {}", named(&idlest), named(&busiest)),
        None => loads.iter().map(named).collect::<Vec<_>>().join(", "),
    };
    let covered = demand
        .window
        .map_or_else(|| "all requests".to_owned(), |it| format!("the requests of the last {it}"));
    let served = (!loads.is_empty()).then(|| format!("Served, of {covered}: {served}."));
    let caveat = is_uneven(view, &loads).then(|| "No capacity is set, so load slows no node.".to_owned());
    served.into_iter().chain(caveat).collect()
}

/// The hot key, and the keys that fail.
pub(crate) fn of_keys(demand: &Demand, keys: &Keys) -> Vec<String> {
    let hot = keys.hot().map(|hot| {
        let name = text::brief(hot.key.as_str());
        format!("The hot key {name} has {} of the requests.", share(hot.requests, demand.requests))
    });
    let failing = (keys.failing > 0)
        .then(|| format!("For {}, most requests in some bar have failed.", counted(keys.failing, "key")));
    hot.into_iter().chain(failing).collect()
}
