//! How far the visitor has come in each lesson, and its stored form: a line for each, as `cap 2` or `cap done`.

use crate::scenarios;
use std::fmt;

/// How far one lesson has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reached {
    /// The step at which the visitor was last, from 1.
    Step(usize),
    Done,
}

/// The lessons that were begun, the most recent one last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress(Vec<(String, Reached)>);

impl Progress {
    /// Reads the stored form. Skips a line that makes no sense, since the others are still right.
    pub(crate) fn read(text: &str) -> Self {
        let entry = |line: &str| {
            let (name, reached) = line.split_once(' ')?;
            let step = || reached.parse().ok().filter(|step| *step > 0).map(Reached::Step);
            Some((name.to_owned(), if reached == "done" { Reached::Done } else { step()? }))
        };
        Self(text.lines().filter_map(entry).collect())
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn of(&self, name: &str) -> Option<Reached> {
        let stored = |name: &str| self.0.iter().find(|(known, _)| known == name).map(|(_, reached)| *reached);
        stored(name).or_else(|| stored(scenarios::REWRITTEN.iter().find(|(_, new)| *new == name)?.0))
    }

    /// Notes where the visitor is. A lesson that is done stays done.
    pub(crate) fn note(&mut self, name: &str, reached: Reached) {
        let reached = if self.of(name) == Some(Reached::Done) { Reached::Done } else { reached };
        self.0.retain(|(known, _)| known != name);
        self.0.push((name.to_owned(), reached));
    }

    /// The essential lesson or challenge to continue with: the first unfinished one, starting at the most recently visited.
    pub(crate) fn next(&self) -> Option<&'static str> {
        let all = [&scenarios::ESSENTIALS[..], &scenarios::CHALLENGES].concat();
        let place = |name: &str| all.iter().position(|known| *known == scenarios::current(name));
        let recent = self.0.iter().rev().find_map(|(name, _)| place(name));
        let (before, after) = all.split_at(recent.unwrap_or(0));
        after.iter().chain(before).copied().find(|name| self.of(name) != Some(Reached::Done))
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, reached)| match reached {
            Reached::Step(step) => writeln!(f, "{name} {step}"),
            Reached::Done => writeln!(f, "{name} done"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stored_form_reads_back_and_survives_damage() {
        let stored = "hash-ring done\nfrom-a-later-release 7\ngossip 2\n";
        assert_eq!(Progress::read(stored).to_string(), stored);
        assert_eq!(
            Progress::read("{\"a\":1}\ngossip 0\nread-path -1\nhash-ring done").to_string(),
            "hash-ring done\n"
        );
    }

    #[test]
    fn progress_in_a_rewritten_lesson_counts_for_its_successor() {
        let mut progress = Progress::read("same-sum done\na-node-joins 2\n");
        assert_eq!(progress.of("pending-replica"), Some(Reached::Step(2)));
        progress.note("latency-and-staleness", Reached::Step(1));
        assert_eq!(progress.of("latency-and-staleness"), Some(Reached::Done));
        assert_eq!(Progress::read("cap done\ngossip 2\n").next(), Some("gossip-spreads"));
    }

    #[test]
    fn the_course_goes_on_after_the_most_recent_essential_and_then_with_those_skipped() {
        let mut progress = Progress::default();
        assert_eq!(progress.next(), Some("scaling-out"));
        progress.note("merkle-repair", Reached::Step(2));
        progress.note("unknown", Reached::Step(1));
        assert_eq!(progress.next(), Some("merkle-repair"));
        progress.note("merkle-repair", Reached::Done);
        progress.note("merkle-repair", Reached::Step(1));
        assert_eq!(progress.next(), Some("gossip-spreads"), "a second look undoes nothing");
        progress.note("gossip-spreads", Reached::Done);
        assert_eq!(progress.next(), Some("design-cart"));
        scenarios::CHALLENGES.iter().for_each(|name| progress.note(name, Reached::Done));
        assert_eq!(progress.next(), Some("scaling-out"));
        scenarios::ESSENTIALS.iter().for_each(|name| progress.note(name, Reached::Done));
        assert_eq!(progress.next(), None);
    }
}
