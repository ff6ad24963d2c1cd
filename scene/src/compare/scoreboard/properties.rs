//! The scoreboard's rows for the properties that only one side violates, or guarantees.

use super::chance::under_each_setting;
use super::{Cell, Measure, Outcome, Row};
use ringside_sim::guarantee::Settings;
use ringside_sim::slices::end_of_slice;
use ringside_sim::{Claim, Snapshot, Verdict};

/// How one side fares with a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::compare) enum Standing {
    Violated,
    /// The settings guarantee it, and none of the exceptions has occurred.
    Guaranteed,
    /// It holds in this run, beside a side that violates it.
    NotViolated,
    /// It holds in this run, beside a side that guarantees it.
    NotGuaranteed,
}

/// The rows for all properties, except the violations that a row of `counts` has already. The comparison `begins` at a position.
pub(super) async fn rows(sides: [Outcome<'_>; 2], begins: u64, counts: &[Row]) -> Vec<Row> {
    let left = sides[0].run.judge(sides[0].checked);
    end_of_slice().await;
    let right = sides[1].run.judge(sides[1].checked);
    let snapshots = sides.map(|side| side.run.snapshot(side.checked));
    let settings = [0, 1].map(|side| sides[side].run.settings(&snapshots[side]));
    let mut rows = Vec::new();
    for (left, right) in left.iter().zip(&right) {
        let property = left.claim;
        let verdicts = [left.verdict, right.verdict];
        let violated = verdicts.map(|verdict| verdict == Verdict::Broken);
        let given = settings.each_ref().map(|settings| settings.guarantee(property).is_given());
        let is_one_sided = match violated {
            [true, true] => false,
            [false, false] => {
                let without = sides[usize::from(given[0])];
                given[0] != given[1]
                    && verdicts.contains(&Verdict::Holds)
                    && !is_lost_to_the_past(without, begins, property)
            }
            [true, false] | [false, true] => !counts.iter().any(|row| says_the_same(row, property)),
        };
        // These two have a verdict only once a run is over.
        let is_open = matches!(property, Claim::Convergence | Claim::RingAgreement)
            && verdicts.contains(&Verdict::NotApplicable);
        if is_one_sided && !is_open {
            end_of_slice().await;
            let is_guaranteed = |side: usize| {
                given[side] && sides[side].run.guarantee(property, &snapshots[side]).is_intact()
            };
            rows.extend(row(property, violated, [0, 1].map(is_guaranteed)));
        }
    }
    rows
}

/// Whether the settings of a side's workloads would guarantee a property, so that only settings from before the comparison rule it
/// out. A row would blame the wrong ones.
fn is_lost_to_the_past(Outcome { run, counted, .. }: Outcome<'_>, begins: u64, property: Claim) -> bool {
    let is_given =
        |then: Snapshot| Settings::at(run.setup(), &then, &then.config).guarantee(property).is_given();
    let mut compared = run.trace().requests().iter().filter(|op| op.start_at >= begins);
    run.trace().requests().iter().next().is_some_and(|op| op.start_at < begins)
        && compared.all(|op| op.level.is_none())
        && under_each_setting(run, begins, counted.position).all(is_given)
}

/// `None` if both sides have the same standing.
fn row(property: Claim, violated: [bool; 2], guaranteed: [bool; 2]) -> Option<Row> {
    let standings = [0, 1].map(|side| match (violated[side], guaranteed[side]) {
        (true, _) => Standing::Violated,
        (false, true) => Standing::Guaranteed,
        (false, false) if violated[1 - side] => Standing::NotViolated,
        (false, false) => Standing::NotGuaranteed,
    });
    let loses_data = matches!(property, Claim::NoLostWrites | Claim::NoResurrection);
    (standings[0] != standings[1]).then(|| Row {
        measure: Measure::Property(property),
        cells: standings.map(Cell::Property),
        is_within_chance: standings.contains(&Standing::NotViolated) && !loses_data,
    })
}

/// Whether a row counts the violations of a property, and only one side has any.
fn says_the_same(row: &Row, property: Claim) -> bool {
    let is_of_property = match row.measure {
        Measure::Harm(harm) => harm.property() == Some(property),
        Measure::DiscardedWrites => matches!(property, Claim::NoLostWrites | Claim::CausalSiblings),
        Measure::OverwrittenKeys => property == Claim::CausalSiblings,
        Measure::SiblingGets | Measure::BusiestNode | Measure::Latency(..) | Measure::Property(_) => false,
    };
    is_of_property && row.cells.contains(&Cell::Count(0))
}
