//! By default, our gets ask all replicas. Cassandra asks only those that the level needs, and so repairs no others.

use super::requests::Request;
use crate::trace::MessageRecord;
use ringside_core::version::Rules;
use ringside_core::{Kind, Message, ReadRepair};

/// Warns if a get repaired a replica that its level did not need, or repaired others with the data of one.
pub(super) fn needless_read(request: &Request<'_>) -> Option<String> {
    let Request { recording, config, end, level, .. } = request;
    if recording.ring().reads_only_needed() || config.read_repair == ReadRepair::Off {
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
