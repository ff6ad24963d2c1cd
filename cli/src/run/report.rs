//! The text report of `ringside run`: the verdict, the requests with their answers, each violation, and then the details.

use super::Checked;
use crate::text::{BAD, GOOD, NOTICE, beside, cut, escaped, line, section, sentences, table};
use ringside_core::{Siblings, Time};
use ringside_report::{Claimed, Property, Report, Stopped};
use ringside_scene::markdown;
use ringside_sim::check::words;
use ringside_sim::import::assumed_replication;
use ringside_sim::trace::OpKind;
use ringside_sim::traffic::Counts;
use ringside_sim::warnings::unreached_summary;
use ringside_sim::{Expected, Op, OpEnd, OpOutcome, Recording, Scenario, Setup, Verdict, plural};
use std::collections::BTreeMap;

/// Without `--verbose`, a table has at most this many rows.
const MAX_ROWS: usize = 20;

/// The whole report. `prefix` precedes the title.
pub(super) fn full(checked: &Checked, prefix: &str, verbose: bool) -> String {
    let Checked { recording, report, .. } = checked;
    let limit = if verbose { usize::MAX } else { MAX_ROWS };
    let mut out = headline(checked, prefix);
    failures(&mut out, checked);
    traffic(&mut out, recording);
    operations(&mut out, checked, limit);
    for Property { checked: property, guarantee, .. } in &report.properties {
        if property.verdict == Verdict::Broken.name() && !property.owed && !guarantee.is_intact() {
            let cause = if guarantee.is_given() { "by an exception" } else { "not guaranteed" };
            line(&mut out, &format!("\n{NOTICE}Violated: {}{NOTICE:#} ({cause})", property.claim));
            sentences(&mut out, &property.why);
        }
    }
    list(&mut out, "Rejected admin actions", &report.refused, limit, |out, refused| {
        line(out, &format!("  warning: at {}, {}", refused.at, escaped(&refused.act)));
        sentences(out, refused.sentence);
    });
    list(&mut out, "Warnings", &report.warnings, limit, |out, warning| sentences(out, warning));
    properties(&mut out, report, verbose);
    list(&mut out, "Expectations", &report.expect, limit, |out, expected| {
        let mark = if expected.holds { "holds " } else { "FAILED" };
        line(out, &format!("  {mark}  {}", escaped(&expected.what)));
    });
    list(&mut out, "Lesson, with every task done", &report.lesson, limit, |out, stop| {
        line(out, &stop_row(stop));
    });
    let solutions = report.challenge.as_ref().and_then(|it| it.solutions.as_deref()).unwrap_or_default();
    list(&mut out, "Settings that solve the challenge", solutions, limit, |out, settings| {
        line(out, &format!("  {settings}"));
    });
    nodes(&mut out, report, limit);
    let Report { seed, events, digest, .. } = report;
    let events = plural::count(*events, "event");
    line(&mut out, &format!("\nseed {seed}, {events}, ended at {}, digest {digest}", recording.ended()));
    out
}

/// One line for a run that passed; for another, also why it failed. Unreached steps and an assumed replication factor are always named.
pub(super) fn brief(checked: &Checked, prefix: &str) -> String {
    let mut out = headline(checked, prefix);
    if !checked.passed() || checked.report.violated_guarantees().next().is_some() {
        failures(&mut out, checked);
        out.push('\n');
    }
    if let Some(assumed) = assumed_replication(checked.recording.scenario()) {
        sentences(&mut out, &assumed);
    }
    out
}

fn headline(checked: &Checked, prefix: &str) -> String {
    let title = &markdown::plain(&checked.recording.scenario().title);
    let title = if title.is_empty() { "Untitled scenario" } else { title };
    let (style, word) = if checked.passed() { (GOOD, "PASSED") } else { (BAD, "FAILED") };
    let title = title.replace(char::is_control, " ");
    format!("{style}{word}{style:#}  {prefix}{}\n{}", escaped(&title), unreached(&checked.recording))
}

/// A line on the steps that never ran, about which the verdict says nothing; empty if all ran.
fn unreached(recording: &Recording) -> String {
    unreached_summary(recording).map(|sentence| format!("{NOTICE}{sentence}{NOTICE:#}\n")).unwrap_or_default()
}

/// The counts that explain the verdict, and every failure. A passing expectation never hides a violated guarantee.
fn failures(out: &mut String, Checked { recording, report, failure, .. }: &Checked) {
    line(out, &[reproduced(recording.scenario(), report), verdict(report)].concat());
    let failed_stops = || report.lesson.iter().filter(|stop| !stop.is_good());
    match (report.lesson.len(), failed_stops().count()) {
        (0, _) => {}
        (1, 0) => line(out, "The stop of the lesson passed."),
        (all, 0) => line(out, &format!("All {all} stops of the lesson passed.")),
        (all, failed) => line(out, &format!("{failed} of {all} stops of the lesson failed.")),
    }
    match report
        .challenge
        .as_ref()
        .filter(|challenge| challenge.mistake.is_none())
        .map(|challenge| &challenge.solution)
    {
        Some(Some(solution)) => {
            line(out, &format!("The challenge starts unsolved, and {solution} solves it."));
        }
        Some(None) => line(out, "The challenge has no solution: every choice of its settings was tried."),
        None => {}
    }
    let mut alarm = |label: &str, subject: &str, why: &str| {
        line(out, &format!("\n{BAD}{label}:{BAD:#} {}", escaped(subject)));
        sentences(out, why);
    };
    if report.incomplete {
        alarm("INCOMPLETE", "the run stopped at its memory limit", "All results end there.");
    }
    for property in report.violated_guarantees() {
        alarm("GUARANTEE VIOLATED", property.claim, &property.why);
    }
    if let Some(failure) = failure {
        alarm("Failed under --strict", failure.name(), &failure.to_string());
    }
    for expected in report.expect.iter().filter(|expected| !expected.holds) {
        alarm("Failed expectation", &expected.what, &expected.why);
    }
    for mistake in report.challenge.iter().filter_map(|challenge| challenge.mistake.as_ref()) {
        alarm("Failed", "the challenge", &format!("{}.", ringside_scene::text::capital(mistake)));
    }
    for stop in failed_stops() {
        alarm("Failed stop", &markdown::plain(&stop.name), &stop.why);
    }
}

/// Under "PASSED", an expected violation must not read as if all were well.
fn reproduced(scenario: &Scenario, report: &Report) -> String {
    let mut violated = Vec::new();
    for (expectation, result) in scenario.expectations.iter().zip(&report.expect) {
        if let Expected::Claim { claim, verdict: Verdict::Broken } = expectation.what
            && result.holds
            && !violated.contains(&claim.name())
        {
            violated.push(claim.name());
        }
    }
    match violated.len() {
        0 => String::new(),
        1 => format!("The violation of {} was reproduced. ", violated[0]),
        _ => format!("The violations of {} were reproduced. ", words::list(&violated)),
    }
}

fn verdict(report: &Report) -> String {
    let failed = report.expect.iter().filter(|expected| !expected.holds).count();
    let is_excepted = |it: &Property| it.checked.verdict == Verdict::Broken.name() && it.guarantee.is_given();
    match (report.expect.len(), failed) {
        (0, _) if report.expectations_hold() && report.properties.iter().any(is_excepted) => {
            "A guaranteed property is violated, but only by one of its exceptions.".to_owned()
        }
        (0, _) if report.expectations_hold() => "No guaranteed property is violated.".to_owned(),
        (0, _) => "A guaranteed property is violated.".to_owned(),
        (1, 0) => "The expectation holds.".to_owned(),
        (all, 0) => format!("All {all} expectations hold."),
        (1, _) => "The expectation failed.".to_owned(),
        (all, failed) => format!("{failed} of {all} expectations failed."),
    }
}

/// Each property with its verdict and its guarantee. Unless `verbose`, those with nothing to check share one line.
fn properties(out: &mut String, report: &Report, verbose: bool) {
    let has_row = |property: &&Property| verbose || property.checked.verdict != Verdict::NotApplicable.name();
    let (rows, others): (Vec<_>, Vec<_>) = report.properties.iter().partition(has_row);
    section(out, "Properties");
    for Property { checked: Claimed { claim, verdict, why, .. }, guarantee, .. } in rows {
        let verdict = if *verdict == Verdict::Broken.name() { "violated" } else { verdict };
        beside(out, &format!("  {claim:<18} {verdict:<15}"), &guarantee.to_string());
        if verbose {
            sentences(out, why);
        }
    }
    if !others.is_empty() {
        let names: Vec<&str> = others.iter().map(|property| property.checked.claim).collect();
        beside(out, "  Nothing to check:", &names.join(", "));
    }
}

/// A section with the first `limit` items, unless there are none.
fn list<T>(out: &mut String, name: &str, items: &[T], limit: usize, write: impl Fn(&mut String, &T)) {
    if !items.is_empty() {
        section(out, name);
    }
    for item in items.iter().take(limit) {
        write(out, item);
    }
    if items.len() > limit {
        line(out, &format!("  … {} in all; --verbose lists them", items.len()));
    }
}

/// The last line of a shortened table: how many rows there are of each kind.
fn totals(out: &mut String, counts: &[(&str, usize)]) {
    let all: usize = counts.iter().map(|(_, count)| count).sum();
    let present = counts.iter().filter(|(_, count)| *count > 0);
    let counts: Vec<String> = present.map(|(kind, count)| format!("{count} {kind}")).collect();
    line(out, &format!("  … {all} in all: {}; --verbose lists them", counts.join(", ")));
}

/// The count of a run with a workload, as its figure has it.
fn traffic(out: &mut String, recording: &Recording) {
    if recording.load_period(recording.len()).is_some() {
        section(out, "Traffic");
        for sentence in ringside_scene::traffic::sentences(recording, &recording.snapshot(recording.len())) {
            sentences(out, &sentence);
        }
    }
}

fn operations(out: &mut String, Checked { recording, report, .. }: &Checked, limit: usize) {
    let (setup, ops) = (recording.setup(), recording.trace().requests());
    if ops.is_empty() {
        return;
    }
    let outcome = |op: &Op| op.end.as_ref().map_or("pending", |end| end.outcome.name());
    let is_witness = |op: &Op| {
        report.properties.iter().flat_map(|property| &property.checked.witness).any(|id| **id == *op.id)
    };
    // A shortened table keeps what explains a violation, then the scenario's own steps, then what did not succeed.
    let mut listed: Vec<(usize, &Op)> = ops.iter().enumerate().collect();
    listed.sort_by_cached_key(|(_, op)| {
        (!is_witness(op), op.is_of_workload(), outcome(op) == OpOutcome::Ok.name())
    });
    listed.truncate(limit);
    listed.sort_by_key(|(index, _)| *index);
    let head = ["id", "client", "kind", "key", "via", "coordinator", "start", "end", "outcome", "result"];
    let mut rows = vec![head.map(str::to_owned).to_vec()];
    for (_, op) in listed {
        let end = op.end.as_ref();
        rows.push(vec![
            cut(&op.id),
            cut(&op.client),
            op.kind.name().to_owned(),
            cut(op.key.as_str()),
            setup.name(op.via).to_owned(),
            op.coordinator.map_or("-", |(node, _)| setup.name(node)).to_owned(),
            op.start.to_string(),
            end.map_or("-".to_owned(), |end| Time::to_string(&end.at)),
            outcome(op).to_owned(),
            end.map(|end| result(setup, op, end)).unwrap_or_default(),
        ]);
    }
    section(out, "Operations");
    out.push_str(&table(&rows));
    if ops.len() > limit {
        let traffic = recording.traffic(recording.len());
        let Counts { ok, stale, failed, pending, .. } = traffic.counts();
        let unknown = traffic.unknown_puts();
        let failed = failed - unknown;
        totals(
            out,
            &[("ok", ok), ("stale", stale), ("failed", failed), ("unknown", unknown), ("pending", pending)],
        );
    }
}

/// What the client got, and from which replicas.
fn result(setup: &Setup, op: &Op, end: &OpEnd) -> String {
    if let Some(error) = op.error_by(end.position, setup) {
        return escaped(&error);
    }
    let from = words::nodes(setup, &end.replies);
    let mut values = end.returned.as_ref().map(words::values).unwrap_or_default();
    let mut versions = end.returned.iter().flat_map(Siblings::versions);
    if let OpKind::Put(own) = &op.kind
        && versions.any(|version| version.request == op.request)
        && let Some(at) = values.iter().position(|value| *value == own.as_str())
    {
        values.remove(at);
    }
    let values: Vec<String> = values.iter().map(|value| format!("\"{}\"", cut(value))).collect();
    match (&op.kind, end.outcome) {
        (OpKind::Get, OpOutcome::Ok) => format!("{} from {from}", words::list(&values)),
        _ if values.is_empty() => format!("acknowledged by {from}"),
        // The client's context now covers these, so its next write supersedes them.
        _ => format!("acknowledged by {from}; returns {}", words::list(&values)),
    }
}

fn stop_row(stop: &Stopped) -> String {
    let mark = match (stop.is_good(), stop.done) {
        (false, _) => "FAILED",
        (true, None) => "      ",
        (true, Some(_)) => "done  ",
    };
    format!("  {mark}  {:<9} {}", stop.at(), escaped(&markdown::plain(&stop.name)))
}

fn nodes(out: &mut String, report: &Report, limit: usize) {
    section(out, "Nodes at the end");
    let head = ["name", "state", "keys", "hints", "tombstones"].map(str::to_owned).to_vec();
    let nodes = report.nodes.iter().take(limit).map(|node| {
        let [keys, hints, tombstones] =
            [node.keys, node.hints, node.tombstones].map(|count| count.to_string());
        vec![node.name.clone(), node.state.to_owned(), keys, hints, tombstones]
    });
    out.push_str(&table(&[head].into_iter().chain(nodes).collect::<Vec<_>>()));
    if report.nodes.len() > limit {
        let mut counts = BTreeMap::<&str, usize>::new();
        for node in &report.nodes {
            *counts.entry(node.state).or_default() += 1;
        }
        totals(out, &Vec::from_iter(counts));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::explore::Break;
    use ringside_sim::{Claim, Scenario};

    fn passing() -> Checked {
        let scenario = Scenario::parse("ringside = 1\n[[expect]]\nhints = 0\n").unwrap();
        Checked::run(&scenario.into(), &crate::usage::parse(&["-"]).unwrap())
    }

    fn reports(checked: &Checked) -> [String; 2] {
        [full(checked, "", false), brief(checked, "")]
            .map(|text| anstream::adapter::strip_str(&text).to_string())
    }

    #[test]
    fn a_passing_expectation_does_not_hide_a_violated_guarantee() {
        let mut checked = passing();
        checked.report.properties[0].checked.verdict = "broken";
        let alarm = "The expectation holds.\n\nGUARANTEE VIOLATED: fresh-reads\n";
        for guaranteed in [false, true] {
            checked.report.properties[0].checked.owed = guaranteed;
            assert_eq!(reports(&checked).map(|text| text.contains(alarm)), [guaranteed; 2]);
        }
    }

    #[test]
    fn no_exception_is_claimed_unless_one_has_occurred() {
        let mut checked = passing();
        checked.report.expect.clear();
        let at =
            checked.report.properties.iter().position(|property| property.guarantee.is_intact()).unwrap();
        let property = &mut checked.report.properties[at].checked;
        property.verdict = "broken";
        property.owed = false;
        for text in reports(&checked) {
            assert!(text.starts_with("FAILED") && text.contains("GUARANTEE VIOLATED"), "{text}");
            assert!(!text.contains("exception"), "{text}");
        }
    }

    #[test]
    fn a_strict_failure_decides_the_verdict() {
        let failure = Some(Break::Claim(Claim::NoLostWrites, "w1 is gone".to_owned()));
        for text in reports(&Checked { failure, ..passing() }) {
            assert!(text.starts_with("FAILED") && text.contains("w1 is gone"), "{text}");
        }
    }
}
