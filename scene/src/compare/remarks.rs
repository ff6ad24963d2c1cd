//! The harm to data that only one side of a comparison has, in a story without a workload.

use super::sides::Side;
use crate::facts::loss::Loss;
use crate::{Selection, View};
use ringside_sim::{Op, Recording};

/// Names the writes that only one side has lost at these positions, as a clause; `None` if there are none.
pub(super) fn one_sided_loss(
    runs: [&Recording; 2],
    positions: [u64; 2],
    names: &[Side; 2],
) -> Option<String> {
    let snapshots = [0, 1].map(|side| runs[side].snapshot(positions[side]));
    let lost = [0, 1].map(|side| -> Vec<&Op> {
        let loss = Loss::at(runs[side], &snapshots[side]);
        loss.iter().flat_map(Loss::writes).filter_map(|write| runs[side].trace().op(*write)).collect()
    });
    let of_side = |side: usize| {
        // Preloaded writes share their names.
        let is_own = |write: &&Op| !lost[1 - side].iter().any(|it| it.id == write.id && it.key == write.key);
        let loss = Loss::of(&lost[side].iter().copied().filter(is_own).collect::<Vec<_>>())?;
        let snapshot = &snapshots[side];
        let selection = &Selection::default();
        let view = View {
            recording: runs[side],
            snapshot,
            position: snapshot.position,
            now: snapshot.at,
            selection,
        };
        Some(format!("{} only with {}", as_clause(&loss.statement(&view)), names[side]))
    };
    let clauses: Vec<String> = (0..2).filter_map(of_side).collect();
    (!clauses.is_empty()).then(|| clauses.join("; "))
}

/// Names the side on which alone deleted data has come back by these positions, as a clause.
pub(super) fn one_sided_resurrection(
    runs: [&Recording; 2],
    positions: [u64; 2],
    names: &[Side; 2],
) -> Option<String> {
    let [left, right] = [0, 1].map(|side| runs[side].resurrection(positions[side]).is_some());
    (left != right).then(|| format!("deleted data comes back only with {}", names[usize::from(right)]))
}

/// A sentence as a part of another one. It must not begin with a name.
fn as_clause(sentence: &str) -> String {
    let mut letters = sentence.trim_end_matches('.').chars();
    letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters).collect()
}
