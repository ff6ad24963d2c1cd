//! Lets the acks in flight arrive before a figure is drawn. In a still, an ack on the line of its write reads as that line's label.

use crate::facts::answer::Flaw;
use crate::facts::delivery::is_ack;
use crate::facts::timing;
use crate::story::{Story, Subject};
use ringside_sim::{MessageRecord, Recording, Snapshot, What};

/// The position, from `position` up to `limit`, at which the acks of the answered request that is shown have arrived. Nothing else
/// in the picture may change meanwhile, so an ack stays in flight if it is slow, or if something else happens first.
pub(super) fn after_acks(recording: &Recording, story: &Story, position: u64, limit: u64) -> Option<u64> {
    let trace = recording.trace();
    let subject = story.at(position).subject;
    let Subject::Request(request) = subject else { return None };
    let op = trace.op(request).filter(|op| op.end_by(position).is_some())?;
    // The wait begins at the still, since a fallback may store its hint long after the answer.
    let deadline = trace.time_of(position) + timing::settling_time(op);
    let before = recording.snapshot(position);
    let is_pending = |sent: &&MessageRecord| {
        sent.sent_at <= position && sent.fate.is_none_or(|fate| fate.position > position)
    };
    let pending = || op.sent.iter().map(|id| trace.message(*id)).filter(is_pending);
    let is_stale = Flaw::of(recording, op).is_some_and(|flaw| !flaw.is_failure());
    if is_stale || pending().any(|sent| sent.way(position).is_none()) {
        return None;
    }
    let is_uneventful = |next: u64| {
        story.at(next).subject == subject
            && trace
                .event(next)
                .is_some_and(|event| event.answers.is_empty() && !matches!(event.what, What::Act { .. }))
    };
    let fates = pending().filter(|sent| is_ack(sent)).filter_map(|ack| ack.fate);
    fates
        .filter(|fate| fate.at <= deadline && fate.position <= limit)
        .map(|fate| fate.position)
        .filter(|end| {
            (position + 1..=*end).all(is_uneventful) && hold_the_same(&before, &recording.snapshot(*end))
        })
        .max()
}

fn hold_the_same(before: &Snapshot, after: &Snapshot) -> bool {
    before
        .nodes
        .iter()
        .zip(&after.nodes)
        .all(|(one, other)| one.store == other.store && one.hints == other.hints)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::{moment, moment_for, moment_to_tune};
    use crate::story::Presentation;
    use crate::testing::Run;
    use crate::views::StageView;

    const PUT: &str = "{ at = '10ms', put = { key = 'k', value = 'v', via = 'A' } }";

    /// A story on four nodes, of which A, B and C are the replicas.
    fn run(steps: &str) -> Recording {
        let ring = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys.k = 5 }";
        Run::of_file(&format!(
            "ringside = 2\n{ring}\nnetwork.delay = '2ms'\nstep = [{}]",
            steps.replace("PUT", PUT)
        ))
        .recording
    }

    #[test]
    fn a_default_still_has_no_ack_in_flight() {
        for steps in ["PUT", "{ crash = 'B' }, PUT, { restart = 'B' }"] {
            let mut run = run(steps);
            for spot in [
                moment(&mut run),
                moment_for(&mut run, StageView::RING, Presentation::default()),
                moment_for(&mut run, StageView::DATACENTERS, Presentation::default()),
            ] {
                let in_flight = run.snapshot(spot.position).under_way;
                assert!(!in_flight.iter().any(|id| is_ack(run.trace().message(*id))), "{steps}");
                assert!(run.trace().act_positions().get(2).is_none_or(|restart| spot.position < *restart));
            }
        }
    }

    #[test]
    fn a_still_passes_no_step_and_no_write_and_waits_for_no_slow_or_held_ack() {
        let slow =
            |from, to, delay| format!("{{ link = {{ from = '{from}', to = '{to}', delay = '{delay}' }} }}");
        let answer = |run: &Recording| run.trace().requests()[0].end.as_ref().unwrap().position;
        let late_ack = slow("C", "A", "8ms");
        for (steps, stays) in [
            (format!("{late_ack}, PUT"), false),
            (format!("{late_ack}, PUT, {{ at = '15ms', note = true }}"), true),
            (format!("{}, PUT", slow("C", "A", "40ms")), true),
            (format!("{}, PUT", slow("A", "C", "8ms")), true),
            (
                format!("{late_ack}, {{ at = '9ms', put = {{ key = 'k', value = 'v', via = 'A', w = 1 }} }}"),
                true,
            ),
            ("{ hold = { from = 'C' } }, PUT, { at = '15ms', release = {} }".to_owned(), true),
        ] {
            let mut run = run(&steps);
            assert_eq!(moment(&mut run).position == answer(&run), stays, "{steps}");
            assert_eq!(moment_to_tune(&mut run, StageView::RING).position, answer(&run), "{steps}");
        }
    }
}
