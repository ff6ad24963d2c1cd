//! Which records of a trace have changed since a position. A branch rewinds only those, so its cost does not grow with the run.

/// The number of events that share an entry.
const SPAN: usize = 1_024;

/// For each [`SPAN`] of events, the index of the oldest record of one list that has changed during it.
#[derive(Clone, Debug, Default)]
pub(super) struct Edits(Vec<usize>);

impl Edits {
    /// Notes that a record changes while the trace has this many events.
    pub(super) fn note(&mut self, events: usize, record: usize) {
        let span = events / SPAN;
        if self.0.len() <= span {
            self.0.resize(span + 1, usize::MAX);
        }
        self.0[span] = self.0[span].min(record);
    }

    /// An index before which no record has changed since the trace had this many events.
    pub(super) fn oldest_since(&self, events: usize) -> usize {
        self.0.iter().skip(events / SPAN).copied().min().unwrap_or(usize::MAX)
    }

    /// The entries for a trace that is truncated to this many events.
    pub(super) fn until(&self, events: usize) -> Self {
        Self(self.0.iter().take(events / SPAN + 1).copied().collect())
    }
}

/// Edits are only a bound, and those of a branch may be lower than those of the same run from the beginning.
impl PartialEq for Edits {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Edits {}

#[cfg(test)]
mod tests {
    use super::SPAN;
    use crate::model::scenario::ScenarioFile;
    use crate::recording::Recording;

    #[test]
    fn a_truncated_trace_has_rewound_the_records_that_changed_long_after_they_were_made() {
        let text = "ringside = 2\ncluster.timeout = '5s'\nstep = [\n\
            { at = '1ms', workload = { rate = 300, keys = 50, for = '4s' } },\n\
            { at = '200ms', pause = 'B' }, { at = '300ms', hold = { to = 'C' } },\n\
            { at = '2s', resume = 'B' }, { at = '3s', release = { to = 'C' } }]";
        let mut whole = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
        let mut growing = whole.clone();
        whole.run_to_end();
        assert!(whole.len() > 5 * SPAN as u64);
        while growing.len() + SPAN as u64 <= whole.len() {
            growing.run_on(SPAN as u64 / 2);
            assert!(whole.trace().until(growing.len()) == *growing.trace(), "at {}", growing.len());
        }
    }
}
