//! At rest, a line shows the last message on its link that carried a value, or that was lost.

use std::collections::BTreeMap;

use ringside_core::{Kind, Message, NodeId};
use ringside_scene::{Ink, Mark, Point, Shape};
use ringside_sim::{MessageRecord, Op};

use super::{Checked, Picture};

/// The distance between a disc and the ends of its lines.
const RIM: f64 = 5.0;
/// The length of the arrowhead of a message's line. That of a client's arrow is shorter.
const HEAD: f64 = 11.0;
/// The width of a message's line.
pub(super) const BOLD: f64 = 2.4;
/// The width and the height of the ✕ of a lost message.
const CROSS: f64 = 12.0;

pub(super) fn check(picture: &Picture<'_>, op: &Op, checked: &mut Checked) {
    let reading = picture.reading;
    let now = reading.now.position;
    let sent = op.sent.iter().map(|id| reading.run.trace().message(*id)).filter(|sent| sent.sent_at <= now);
    let is_probe = |sent: &&MessageRecord| {
        op.kind.is_write() && matches!(sent.envelope.message.kind(), Kind::Read | Kind::ReadReply)
    };
    let messages: Vec<&MessageRecord> = sent.filter(|sent| !is_probe(sent)).collect();
    let is_lost = |sent: &MessageRecord| sent.fate.is_some_and(|fate| fate.lost.is_some());
    let is_at_rest = messages.iter().all(|sent| sent.fate.is_some_and(|fate| fate.position <= now));
    // A declined read has no reply with a value, and keeps its own line.
    let is_declined = messages.iter().any(|sent| matches!(sent.envelope.message, Message::NotServed { .. }));
    if !is_at_rest || is_declined {
        return;
    }
    let mut last: BTreeMap<[NodeId; 2], &MessageRecord> = BTreeMap::new();
    for sent in messages {
        let has_value = matches!(
            sent.envelope.message.kind(),
            Kind::Write | Kind::Forward | Kind::ReadReply | Kind::Repair
        );
        let ends = [sent.envelope.from, sent.envelope.to];
        if has_value || is_lost(sent) {
            last.insert([ends[0].min(ends[1]), ends[0].max(ends[1])], sent);
        }
    }
    let (lost, delivered): (Vec<&MessageRecord>, Vec<_>) = last.into_values().partition(|sent| is_lost(sent));

    let mut receivers: Vec<NodeId> = delivered.iter().map(|sent| sent.envelope.to).collect();
    let mut heads: Vec<NodeId> =
        picture.marks.iter().filter_map(tip).filter_map(|at| at_rim(picture, at)).collect();
    receivers.sort();
    heads.sort();
    checked.expect("lines at rest", heads == receivers, || {
        format!("arrows lead to {heads:?}, not {receivers:?}")
    });
    let crosses = picture.marks.iter().filter(|mark| is_cross(mark)).count();
    checked.expect("the crosses at rest", crosses == lost.len(), || format!("{crosses}, not {}", lost.len()));
    for sent in lost {
        let leaves_sender = picture.marks.iter().any(|mark| match mark.shape {
            Shape::Curve { from, .. } if mark.stroke.is_some_and(|stroke| stroke.width == BOLD) => {
                at_rim(picture, from) == Some(sent.envelope.from)
            }
            _ => false,
        });
        let case =
            if sent.envelope.message.kind() == Kind::WriteAck { "a lost ack" } else { "a lost message" };
        checked.expect(case, leaves_sender, || format!("no line begins at {:?}", sent.envelope.from));
    }
}

/// The tip of the arrowhead of a message's line.
fn tip(mark: &Mark) -> Option<Point> {
    let Shape::Path { points, closed: true } = &mark.shape else { return None };
    let [tip, left, right] = points[..] else { return None };
    ((tip.distance(left.towards(right, 0.5)) - HEAD).abs() < 0.01).then_some(tip)
}

/// Whether a mark is the falling stroke of a lost message's ✕.
fn is_cross(mark: &Mark) -> bool {
    let Shape::Path { points, closed: false } = &mark.shape else { return false };
    matches!(points[..], [from, to] if to.distance(from.moved(CROSS, CROSS)) < 0.01)
        && mark.stroke.is_some_and(|stroke| stroke.ink == Ink::Text)
}

/// The node whose lines begin or end at this point.
fn at_rim(picture: &Picture<'_>, at: Point) -> Option<NodeId> {
    let disc =
        picture.discs.iter().find(|(_, centre, radius)| (centre.distance(at) - radius - RIM).abs() < 0.1)?;
    Some(disc.0)
}
