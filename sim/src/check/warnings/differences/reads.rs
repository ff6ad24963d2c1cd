//! Where a get differs from Cassandra's: in the replicas that it asks, and in when it repairs.

use super::requests::Request;
use crate::history::trace::{MessageRecord, Op};
use ringside_core::version::Rules;
use ringside_core::{Kind, Message, ReadRepair};

/// Warns if a get read a replica that its level did not need, and then repaired that replica or repaired others with its data.
pub(super) fn needless_read(request: &Request<'_>) -> Option<String> {
    let Request { recording, config, end, level, .. } = request;
    if request.op.kind.is_write()
        || recording.setup().config.reads_only_needed()
        || config.read_repair == ReadRepair::Off
    {
        return None;
    }
    let (returned, rules) = (end.returned.as_ref()?, Rules::of(config));
    let is_newer = |reply: &&MessageRecord| {
        matches!(&reply.envelope.message, Message::ReadReply { versions, .. }
            if request.arrival(reply).is_some() && versions != returned && !rules.descends(returned, versions))
    };
    let newer_replies = || request.messages(Kind::ReadReply).filter(is_newer);
    let repairs = || request.messages(Kind::Repair);
    let subject = request.subject();
    if level.is_local() && newer_replies().chain(repairs()).any(|sent| request.crosses_datacenters(sent)) {
        return Some(format!(
            "{subject} caused a read repair across datacenters. Cassandra sends a local read to the local datacenter only, as \
             read_fanout = \"needed\" does."
        ));
    }
    let repaired = repairs().filter(|sent| request.has_changed_a_copy(sent)).map(|sent| sent.envelope.to);
    let mut involved = repaired.chain(newer_replies().map(|reply| reply.envelope.from));
    let needless = involved.find(|node| !end.replies.contains(node))?;
    Some(format!(
        "{subject} also read {}, which its level did not need, and that caused a read repair. Cassandra asks only as many \
         replicas as the level needs, as read_fanout = \"needed\" does.",
        request.name(needless)
    ))
}

/// Warns if a get answered before its read repair reached a replica, and a later get read an older value from that replica.
/// Cassandra repairs before it answers.
pub(super) fn late_repair(request: &Request<'_>) -> Option<String> {
    /// The maximum number of later requests to search for such a get.
    const SEARCHED: usize = 256;
    let Request { recording, position, config, op, end, .. } = *request;
    let returned = end.returned.as_ref().filter(|_| config.read_repair == ReadRepair::Async)?;
    let repair = request.messages(Kind::Repair).find(|sent| end.replies.contains(&sent.envelope.to))?;
    let repaired = repair.fate.filter(|fate| fate.lost.is_none()).map_or(u64::MAX, |fate| fate.position);
    let goes_back = |later: &&Op| {
        let its_end = later.end_by(position).filter(|its| its.replies.contains(&repair.envelope.to));
        let found = its_end.and_then(|its| its.returned.as_ref());
        !later.kind.is_write()
            && later.key == op.key
            && found.is_some_and(|found| !Rules::of(config).descends(found, returned))
    };
    let ops = recording.trace().ops();
    let later =
        ops.range(ops.partition_point(|other| other.start_at <= end.position)..).iter().take(SEARCHED);
    let older = later.take_while(|later| later.start_at < repaired).find(goes_back)?;
    Some(format!(
        "{} answered before it had repaired {}, and {} then read an older value. Cassandra repairs first, as read_repair = \
         \"blocking\" does.",
        request.subject(),
        request.name(repair.envelope.to),
        older.id
    ))
}
