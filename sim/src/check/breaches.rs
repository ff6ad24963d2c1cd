//! Finds the events at which properties were violated, for display during playback.

use super::Judgement;
use crate::model::claim::{Claim, Verdict};
use crate::recording::Recording;
use std::collections::BTreeMap;

/// The point in a run at which a property became violated: the verdict is a violation after one event, but not before that event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breach {
    /// The property.
    pub claim: Claim,
    /// The position after the violating event: the end of a request, a change at a replica, or the last position checked.
    pub position: u64,
}

/// The checkers' results for a run, ready to display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Judged {
    /// The verdict on each property at one position, in the order of [`Claim::ALL`].
    pub judgements: Vec<Judgement>,
    /// The known violations of the run, in the order of [`Claim::ALL`].
    pub breaches: Vec<Breach>,
    /// For each stop (pause) of the scenario's lesson, whether the stop's task is done at the position of `judgements`. See
    /// [`lesson::done`](crate::lesson::done).
    pub tasks: Vec<Option<bool>>,
}

/// Every property that is violated at `position`, with an event after which it is violated and before which it was not. A
/// binary search finds the event, so few positions are checked. If a property became violated several times, any of these
/// events may be returned.
#[must_use]
pub fn breaches(recording: &Recording, position: u64) -> Vec<Breach> {
    let mut search = BreachSearch::default();
    loop {
        if let Some(found) = search.advance(recording, position) {
            return found;
        }
    }
}

/// An incremental form of [`breaches`], for a caller that must stay responsive. One search belongs to one recording.
#[derive(Clone, Debug, Default)]
pub struct BreachSearch {
    /// The properties that are violated at each position checked so far.
    violated: BTreeMap<u64, Vec<Claim>>,
}

impl BreachSearch {
    /// Takes one step of the search. Returns the violations up to `position` if they are known; otherwise checks one more position
    /// and returns `None`.
    pub fn advance(&mut self, recording: &Recording, position: u64) -> Option<Vec<Breach>> {
        let unchecked = match self.result(position) {
            Ok(found) => return Some(found),
            Err(unchecked) => unchecked,
        };
        let violated =
            recording.judge(unchecked).into_iter().filter(|found| found.verdict == Verdict::Broken);
        self.violated.insert(unchecked, violated.map(|found| found.claim).collect());
        None
    }

    /// The violations up to `position`, or, as the error, the next position that the binary search needs to have checked.
    fn result(&self, position: u64) -> Result<Vec<Breach>, u64> {
        let violated_at = |position| self.violated.get(&position).ok_or(position);
        let first = |claim: &Claim| {
            // Nothing is violated before anything has happened.
            let mut not_violated = 0;
            let mut end = position;
            while end - not_violated > 1 {
                let middle = u64::midpoint(not_violated, end);
                if violated_at(middle)?.contains(claim) {
                    end = middle;
                } else {
                    not_violated = middle;
                }
            }
            Ok(Breach { claim: *claim, position: end })
        };
        violated_at(position)?.iter().map(first).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::builtin::{builtin, builtins};
    use crate::model::scenario::ScenarioFile;

    fn run(text: &str) -> Recording {
        let mut recording = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
        recording.run_to_end();
        recording
    }

    #[test]
    fn a_breach_is_where_the_verdict_turns() {
        let mut found = 0;
        for (name, text) in builtins() {
            let recording = run(text);
            let verdict = |claim, position| {
                let checked = recording.judge(position);
                checked.iter().find(|checked| checked.claim == claim).expect("all are judged").verdict
            };
            for Breach { claim, position } in breaches(&recording, recording.len()) {
                assert_eq!(verdict(claim, position), Verdict::Broken, "{name}");
                assert_ne!(verdict(claim, position - 1), Verdict::Broken, "{name}");
                found += 1;
            }
        }
        assert!(found > 0, "some story breaks something");
    }

    #[test]
    fn nothing_is_violated_before_it_happens() {
        let recording = run(builtin("not-linearizable").unwrap());
        let whole = breaches(&recording, recording.len());
        let claims: Vec<Claim> = whole.iter().map(|breach| breach.claim).collect();
        assert!(claims.contains(&Claim::Linearizable), "{whole:?}");
        let first = whole.iter().map(|breach| breach.position).min().unwrap();
        assert_eq!(breaches(&recording, first - 1), []);
        assert!(!breaches(&recording, first).is_empty());
    }
}
