//! Each sign of the tally must agree with the responses that the trace has.

use ringside_core::{Kind, NodeId, Note};
use ringside_sim::trace::Loss;
use ringside_sim::{NodeState, Op};

use super::super::reading::{Reading, replies, shows, succeeded, value};
use super::drawn_tally::{Drawn, Sign};
use super::{Checked, Picture};

pub(super) fn check(picture: &Picture<'_>, op: &Op, checked: &mut Checked) {
    let drawn = Drawn::with_rows(&picture.marks);
    let has_quorum = picture.reading.now.replicas() > 1;
    checked.expect("a tally with rows", drawn.is_some() || !has_quorum, || "there is none".to_owned());
    if let Some(drawn) = drawn {
        check_signs(picture.reading, &drawn, op, checked);
    }
}

pub(super) fn check_compact(picture: &Picture<'_>, op: &Op, checked: &mut Checked) {
    let signs = Drawn::in_line(&picture.marks);
    // Too many nodes for a line are only counted.
    if !signs.is_empty() {
        let is_right = signs.iter().all(|(node, sign)| fits(picture.reading, op, *node, *sign))
            && counted(picture.reading, op).iter().all(|node| signs.contains(&(*node, Sign::Counted)));
        checked.expect("a compact tally", is_right, || format!("{signs:?}"));
    }
}

fn check_signs(reading: &Reading<'_>, drawn: &Drawn, op: &Op, checked: &mut Checked) {
    let agrees = |op: &Op, signs: &[Sign]| {
        counted(reading, op).iter().all(|node| drawn.nodes.contains(node))
            && drawn.nodes.iter().zip(signs).all(|(node, sign)| fits(reading, op, *node, *sign))
    };
    let Some((own, earlier)) = drawn.requests.split_last() else {
        return checked.faults.push("the tally has no request".to_owned());
    };
    let is_right = own.heading.starts_with(op.kind.name()) && agrees(op, &own.signs);
    checked.expect("the signs of a request", is_right, || format!("{own:?} for {:?}", drawn.nodes));
    for ((node, sign), end) in drawn.nodes.iter().zip(&own.signs).zip(&drawn.ends) {
        let detail = || format!("{node:?} has {end:?}");
        let fate = fate(reading, op, *node).filter(|_| *sign == Sign::Cross);
        checked.expect(fate.unwrap_or("no fate"), end.mishap.as_deref() == fate, detail);
        if reading.preference(op).contains(node) {
            checked.expect("a replica's row", end.owner.is_none(), detail);
        } else if let Some(owner) = owner(reading, op, *node) {
            checked.expect(
                "a fallback's row",
                end.owner.as_deref() == Some(reading.run.labels().get(owner)),
                detail,
            );
        }
    }
    let mut both = Vec::new();
    for earlier in earlier {
        let is_named = |write: &Op| {
            let shown = earlier.heading.split(", W = ").next().and_then(|words| words.strip_prefix("put "));
            earlier.heading.starts_with(write.kind.name())
                && shown.zip(value(write)).is_none_or(|(shown, value)| shows(shown, value))
        };
        let mut writes = reading.writes(&op.key).into_iter();
        let is_right = writes.any(|write| is_named(write) && agrees(write, &earlier.signs));
        checked.expect("the signs of the write before a get", is_right, || format!("{earlier:?} fits none"));
        let signs = drawn.nodes.iter().zip(earlier.signs.iter().zip(&own.signs));
        both.extend(
            signs.filter(|(_, signs)| *signs == (&Sign::Counted, &Sign::Counted)).map(|(node, _)| *node),
        );
    }
    checked.expect("the overlap", both == drawn.shaded, || {
        format!("the tally shades {:?}, and {both:?} counted twice", drawn.shaded)
    });
}

/// The word for what became of a node's write or read, or of its response; `None` while one of them is still on its way.
fn fate(reading: &Reading<'_>, op: &Op, node: NodeId) -> Option<&'static str> {
    let now = reading.now.position;
    let (kinds, response_lost) = match op.kind.is_write() {
        true => ([Kind::Write, Kind::WriteAck], "ack lost"),
        false => ([Kind::Read, Kind::ReadReply], "reply lost"),
    };
    let [asks, responses] = kinds.map(|kind| {
        let own = reading
            .messages(op, kind)
            .into_iter()
            .filter(|it| it.sent_at <= now && [it.envelope.from, it.envelope.to].contains(&node));
        own.map(|it| it.fate.filter(|fate| fate.position <= now).map(|fate| fate.lost))
            .collect::<Option<Vec<_>>>()
    });
    let asks = asks?;
    if !responses?.is_empty() {
        return Some(response_lost);
    }
    let is_back = matches!(
        reading.now.nodes[node.index()].state,
        NodeState::Up | NodeState::Joining | NodeState::Leaving
    );
    Some(match (*asks.last()?)? {
        Loss::Down if is_back => "was down",
        Loss::Down => "down",
        Loss::Cut => "cut off",
        _ => "lost",
    })
}

/// The replica that the coordinator has last let a node stand in for.
fn owner(reading: &Reading<'_>, op: &Op, node: NodeId) -> Option<NodeId> {
    let owners = reading.events().flat_map(|(_, event)| &event.notes).filter_map(|note| match note {
        Note::StandsIn { request, fallback, owner, .. } if (*request, *fallback) == (op.request, node) => {
            Some(*owner)
        }
        _ => None,
    });
    owners.last()
}

/// The nodes that have counted so far: those of the answer, or else those that the coordinator has noted.
pub(super) fn counted(reading: &Reading<'_>, op: &Op) -> Vec<NodeId> {
    if succeeded(op, reading.now.position) {
        return replies(op);
    }
    let notes = reading.events().flat_map(|(_, event)| &event.notes);
    let from = |note: &Note| match note {
        Note::Counted { request, from, .. } if *request == op.request => Some(*from),
        _ => None,
    };
    notes.filter_map(from).collect()
}

/// Whether the coordinator has sent a node the write or the read of a request.
pub(super) fn is_asked(reading: &Reading<'_>, op: &Op, node: NodeId) -> bool {
    let asks = reading.messages(op, if op.kind.is_write() { Kind::Write } else { Kind::Read });
    asks.iter().any(|sent| sent.envelope.to == node && sent.sent_at <= reading.now.position)
}

/// Whether a write or a read of a request is on its way to a node, and will arrive.
fn is_in_flight(reading: &Reading<'_>, op: &Op, node: NodeId) -> bool {
    let now = reading.now.position;
    let asks = reading.messages(op, if op.kind.is_write() { Kind::Write } else { Kind::Read });
    let mut sent = asks.iter().filter(|sent| sent.envelope.to == node && sent.sent_at <= now);
    sent.any(|sent| sent.fate.is_some_and(|fate| fate.lost.is_none() && fate.position > now))
}

/// Whether the coordinator has stopped waiting for some node, because of a timeout.
fn has_timed_out(reading: &Reading<'_>, op: &Op) -> bool {
    reading.events().flat_map(|(_, event)| &event.notes).any(|note| match note {
        Note::Finished { request, silent } => *request == op.request && !silent.is_empty(),
        Note::StandsIn { request, .. } => *request == op.request,
        _ => false,
    })
}

fn fits(reading: &Reading<'_>, op: &Op, node: NodeId, sign: Sign) -> bool {
    let now = reading.now.position;
    let kind = if op.kind.is_write() { Kind::WriteAck } else { Kind::ReadReply };
    let mut responses = reading.messages(op, kind).into_iter().filter(|sent| sent.envelope.from == node);
    let has_arrived =
        responses.any(|sent| sent.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= now));
    let is_coordinator = op.coordinator.is_some_and(|(coordinator, _)| coordinator == node);
    let is_replica = reading.preference(op).contains(&node);
    let is_asked = is_asked(reading, op, node);
    let has_counted = counted(reading, op).contains(&node);
    let counts_later = replies(op).contains(&node);
    match sign {
        Sign::Counted => has_counted,
        Sign::Late | Sign::Tick => !has_counted && (has_arrived || is_coordinator),
        Sign::Hint => !has_counted && !is_replica && op.kind.is_write() && (has_arrived || is_coordinator),
        Sign::Cross => {
            let is_ruled_out = fate(reading, op, node).is_some() || !is_in_flight(reading, op, node);
            is_asked
                && !has_counted
                && !has_arrived
                && !counts_later
                && (is_ruled_out || has_timed_out(reading, op))
        }
        Sign::Awaited => is_asked && !has_counted && !has_arrived,
        // A joining node gets a write without being a replica or a fallback.
        Sign::Blank => !has_counted && !(is_asked && (is_replica || !op.kind.is_write())),
    }
}
