//! Where *Add a node* places the token of the new node, on a ring whose tokens are placed.

use crate::run::Run;
use ringside_core::Key;
use ringside_core::order::by_number;
use ringside_sim::ScenarioFile;
use std::cmp::Reverse;

/// The file with the token of the node `name` in the middle of the widest range. Among equally wide ranges, it takes the first that
/// begins at or after `key`. `None` on a ring without positions, or without a free one; the token then stays hashed.
pub(super) fn in_widest_range(run: &Run, file: &ScenarioFile, name: &str, key: &Key) -> Option<ScenarioFile> {
    let options = file.ring_options();
    let size = options.size().filter(|_| file.setup().vnodes == 1 && options.tokens().next().is_some())?;
    let now = run.snapshot();
    let ring = now.plan.ring();
    // A node that is still joining has taken its range already.
    let members = run.recording().faults().nodes_at(run.position());
    let is_member = |name: &str| file.setup().node(name).is_some_and(|node| members.contains(&node));
    let placed = options.tokens().filter(|(name, _)| is_member(name)).map(|(_, position)| position);
    let origin = options.to_whole(ring.position(key));
    let mut starts: Vec<u64> =
        ring.tokens().iter().map(|token| options.to_whole(token.position)).chain(placed).collect();
    by_number(&mut starts, |start| (start + size - origin) % size);
    starts.dedup();
    let ends = starts.iter().cycle().skip(1);
    let halved = starts.iter().zip(ends).filter_map(|(start, end)| {
        let width = (end + size - start - 1) % size + 1;
        let middle = width / 2 - width / 2 % options.unit();
        // A former member keeps its token in the file, so the middle may be taken.
        let offsets =
            [middle, middle + options.unit()].into_iter().filter(|offset| (1..width).contains(offset));
        let mut free =
            offsets.filter_map(|offset| options.clone().with_token(name, (start + offset) % size).ok());
        Some((width, free.next()?))
    });
    halved.min_by_key(|(width, _)| Reverse(*width)).map(|(_, options)| file.with_ring_options(options))
}
