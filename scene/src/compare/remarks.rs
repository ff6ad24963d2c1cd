//! What a comparison's sentence adds to its main point, whether that is about counts or about one request.

use super::gaps::exceeds_chance;
use super::sides::Side;
use crate::facts::loss::Loss;
use crate::facts::slow_requests::SlowRequests;
use crate::narration::text::grouped;
use crate::narration::traffic;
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

/// Names the side on which alone the slow requests are those of a slow node, as a clause. On the other side, many more are slow.
pub(super) fn one_sided_slow_requests(
    runs: [&Recording; 2],
    positions: [u64; 2],
    names: &[Side; 2],
) -> Option<String> {
    let (side, slow) = match [0, 1].map(|side| SlowRequests::of(runs[side], positions[side])) {
        [Some(slow), None] => (0, slow),
        [None, Some(slow)] => (1, slow),
        _ => return None,
    };
    let other = slow.count_in(runs[1 - side], positions[1 - side]);
    (other > slow.all && exceeds_chance([slow.all, other])).then(|| {
        format!(
            "with {}, {} ({} took over {}, against {} with {})",
            names[side],
            traffic::slow_requests(runs[side].setup(), &slow),
            grouped(slow.all),
            slow.limit,
            grouped(other),
            names[1 - side]
        )
    })
}

/// A sentence as a part of another one. It must not begin with a name.
pub(super) fn as_clause(sentence: &str) -> String {
    let mut letters = sentence.trim_end_matches('.').chars();
    letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters).collect()
}
