//! The lines of the scene's subject: the routes of its messages, and the trails that remain after them.

use super::{Course, part};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Mark, arrowhead, cross};
use crate::views::ring::dial::Dial;
use crate::views::ring::part::Part;
use crate::views::ring::reach;
use ringside_core::Kind;
use ringside_sim::MessageRecord;
use std::collections::BTreeSet;

/// The subject's messages so far.
fn sent<'a>(view: &View<'a>, dial: &'a Dial) -> impl Iterator<Item = &'a MessageRecord> {
    let op = view.op().filter(|op| dial.headline.is_none() && view.key() == Some(&op.key));
    let (trace, position) = (view.trace(), view.position);
    let ids = op.into_iter().flat_map(|op| &op.sent).chain(&dial.message);
    ids.map(|id| trace.message(*id)).filter(move |message| message.sent_at <= position)
}

/// The message routes that labels avoid. Return routes are included, so that no label moves when a reply is sent.
pub(crate) fn routes(view: &View<'_>, dial: &Dial) -> Vec<Mark> {
    let arrived = |message: &MessageRecord, by: u64| {
        message.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= by)
    };
    // If the nodes are inside the band, a delivered message leaves no arrow, so its route is free once the request has ended.
    let over = !dial.is_seated() && view.op().is_some_and(|op| op.end_by(view.position).is_some());
    let mut messages: Vec<_> =
        sent(view, dial).filter(|message| !over || !arrived(message, view.position)).collect();
    if let Some(Part { put: Some(put), get: Some(get), .. }) =
        dial.headline.is_none().then(|| Part::of(view)).flatten()
    {
        let in_flight = |message: &&MessageRecord| {
            message.sent_at <= get.start_at && message.fate.is_none_or(|fate| fate.position > get.start_at)
        };
        messages.extend(put.sent.iter().map(|id| view.trace().message(*id)).filter(in_flight));
    }
    let (mut known, mut marks) = (BTreeSet::new(), Vec::new());
    for message in messages {
        let (from, to) = (message.envelope.from, message.envelope.to);
        marks.extend(known.insert((from, to)).then(|| reach::course(view, dial, message).mark()));
        if view.snapshot.passes(to, from) && known.insert((to, from)) {
            marks.push(Course::on(dial, to, from, None).mark());
        }
    }
    marks
}

/// Draws a cross where a message was lost. On a ring with room in its middle, delivered ones leave arrows, so that a paused
/// picture still shows the fan-out.
pub(crate) fn trails(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    for message in sent(view, dial) {
        let Some(fate) = message.fate.filter(|fate| fate.position <= view.position) else { continue };
        let course = reach::course(view, dial, message);
        let answers =
            matches!(message.envelope.message.kind(), Kind::WriteAck | Kind::ReadReply | Kind::RepairAck);
        if fate.lost.is_some() {
            let at =
                message.travel.map_or(0.1, |travel| part(travel.from, travel.due, fate.at)).clamp(0.1, 0.9);
            canvas.underlay([course.until(at).mark().line_of(Ink::Muted, 1.0).faded(0.5)]);
            canvas.underlay(cross(course.at(at), 4.0, Ink::Muted, 0.9));
        } else if dial.is_seated() && !answers {
            canvas.underlay([
                course.until(0.97).mark().line_of(Ink::Muted, 1.2),
                arrowhead(course.control, course.to, 8.0, Ink::Muted),
            ]);
        }
    }
}
