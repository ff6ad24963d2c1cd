//! The labels of a scoreboard, and its text alternative.

use super::properties::Standing;
use super::{Cell, Load, Measure, Row, Scoreboard};
use crate::facts::series::RequestKind;
use crate::facts::totals::{MEDIAN, TrafficHarm};
use crate::narration::text;
use ringside_sim::look::Words;

impl Scoreboard {
    /// What the pale rows mean, if there are any.
    pub(super) fn legend(&self, words: &Words) -> Option<String> {
        self.rows
            .iter()
            .any(|row| row.is_within_chance)
            .then(|| words.say("Pale rows may differ by chance.", &[]))
    }

    /// The table in sentences. `names` are the settings of each side.
    pub(in crate::compare) fn describe(&self, [left, right]: &[String; 2]) -> Vec<String> {
        let words = &Words::default();
        let sentence = |row: &Row| {
            let [left, right] = row.values(words);
            let chance = if row.is_within_chance { ", which may be chance" } else { "" };
            format!("{}: {left} against {right}{chance}.", row.label(words))
        };
        let heading = (!self.rows.is_empty()).then(|| text::capital(&format!("{left} against {right}.")));
        heading.into_iter().chain(self.rows.iter().map(sentence)).chain(self.remarks(words)).collect()
    }

    /// The sentences beneath the rows.
    pub(super) fn remarks(&self, words: &Words) -> impl Iterator<Item = String> {
        let is_calm = self.rows.is_empty() && !self.omits_staleness;
        let labels = [
            is_calm.then_some("No request fails or is stale on either side, and no measure differs."),
            self.omits_staleness
                .then_some("Staleness is not compared: last-write-wins defines it by timestamps."),
            self.has_other_tokens.then_some("The numbers also depend on where the tokens fell."),
        ];
        labels.into_iter().flatten().map(|label| words.say(label, &[])).chain(self.caveats.iter().cloned())
    }
}

impl Row {
    pub(super) fn label(&self, words: &Words) -> String {
        let label = match self.measure {
            Measure::Harm(TrafficHarm::LostWrites) => "Lost writes",
            Measure::Harm(TrafficHarm::Resurrection) => "Deleted data came back",
            Measure::Harm(TrafficHarm::SplitBrain) => "Keys with a split brain",
            Measure::Harm(TrafficHarm::Failures) => "Failed requests",
            Measure::Harm(TrafficHarm::Unanswered) => "Requests without an answer",
            Measure::Harm(TrafficHarm::StaleGets) => "Stale gets",
            Measure::Harm(TrafficHarm::StaleCopies) => "Stale copies after the workload",
            Measure::OverwrittenKeys => "Keys that keep only one side’s value",
            Measure::DiscardedWrites => "Concurrent writes discarded",
            Measure::SiblingGets => "Gets that returned siblings",
            Measure::BusiestNode => "Busiest node",
            Measure::Latency(RequestKind::Puts, MEDIAN) => "Median of successful puts",
            Measure::Latency(RequestKind::Puts, _) => "99 % of successful puts within",
            Measure::Latency(RequestKind::Gets, MEDIAN) => "Median of successful gets",
            Measure::Latency(RequestKind::Gets, _) => "99 % of successful gets within",
            Measure::Property(property) => return text::capital(&text::property(property)),
        };
        words.say(label, &[])
    }

    pub(super) fn values(&self, words: &Words) -> [String; 2] {
        let word = |label| words.say(label, &[]);
        self.cells.map(|cell| match cell {
            Cell::Count(count) if self.measure == Measure::Harm(TrafficHarm::Resurrection) => {
                word(if count > 0 { "yes" } else { "no" })
            }
            Cell::Count(count) => text::grouped(count),
            Cell::Latency(span) => span.map_or_else(|| word("none"), text::rounded_up),
            Cell::Load(Load::Unlimited) => word("no limit"),
            Cell::Load(Load::Busy(percent)) => words.say("{share} busy", &[&format!("{percent} %")]),
            Cell::Load(Load::Overloaded) => word("overloaded"),
            Cell::Property(Standing::Violated) => word("violated"),
            Cell::Property(Standing::Guaranteed) => word("guaranteed"),
            Cell::Property(Standing::NotViolated) => word("not violated"),
            Cell::Property(Standing::NotGuaranteed) => word("not guaranteed"),
        })
    }
}
