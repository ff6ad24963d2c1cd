//! What a comparison's sentence adds to its main point, whether that is about counts or about one request.

use super::gaps::exceeds_chance;
use super::sides::Side;
use crate::facts::loss::Loss;
use crate::facts::series::last_sample;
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

/// Names the side whose slow requests are those of a slow node, as a clause, if many more are as slow on the other side.
pub(super) fn one_sided_slow_requests(
    runs: [&Recording; 2],
    positions: [u64; 2],
    names: &[Side; 2],
) -> Option<String> {
    (0..2).find_map(|side| {
        let slow = SlowRequests::of(runs[side], positions[side])?;
        let other = slow.count_in(runs[1 - side], positions[1 - side]);
        (other > slow.all && exceeds_chance([slow.all, other])).then(|| {
            let whose = traffic::slow_requests(runs[side].setup(), &slow);
            let [own, other] = [slow.all, other].map(grouped);
            let [name, other_name] = [&names[side], &names[1 - side]];
            format!(
                "with {name}, {whose} ({own} took over {}, against {other} with {other_name})",
                slow.limit
            )
        })
    })
}

/// Names the side with more stale copies at the workload's end, as a clause, unless chance can explain that. No get need have met them.
pub(super) fn stale_copies_left(
    runs: [&Recording; 2],
    positions: [u64; 2],
    names: &[Side; 2],
) -> Option<String> {
    let snapshots = [0, 1].map(|side| runs[side].snapshot(positions[side]));
    let selection = &Selection::default();
    let views = [0, 1].map(|side| {
        let snapshot = &snapshots[side];
        View { recording: runs[side], snapshot, position: snapshot.position, now: snapshot.at, selection }
    });
    let [left, right] = [0, 1].map(|side| last_sample(&views[side], Some(&views[1 - side])));
    let counts = [left?.stale, right?.stale];
    let side = usize::from(counts[1] > counts[0]);
    let [own, other] = [side, 1 - side].map(|side| grouped(counts[side]));
    exceeds_chance(counts)
        .then(|| format!("the workload leaves {own} stale copies with {} (against {other})", names[side]))
}

/// A sentence as a part of another one. It must not begin with a name.
pub(super) fn as_clause(sentence: &str) -> String {
    let mut letters = sentence.trim_end_matches('.').chars();
    letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters).collect()
}
