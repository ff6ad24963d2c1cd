//! Bundles the messages in flight by link, when there are too many to draw individually.

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark};
use crate::draw::placer::ANY_LINES;
use crate::facts::transit::Stand;
use crate::views::common::course::Course;
use crate::views::common::dial::Dial;
use ringside_core::NodeId;
use ringside_core::order::by_number;
use ringside_sim::MessageId;
use std::collections::BTreeMap;

/// With more links than this, the lines overlap so much that they are drawn paler.
const FEW_LINKS: usize = 40;

/// Draws a line for each link, wider the busier it is, and the number of messages.
pub(super) fn bundle(view: &View<'_>, dial: &Dial, moving: &[(MessageId, Stand)], canvas: &mut Canvas) {
    let mut links: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
    for (id, _) in moving {
        let envelope = &view.trace().message(*id).envelope;
        *links.entry((envelope.from, envelope.to)).or_default() += 1;
    }
    let mut lines = Vec::new();
    for ((from, to), count) in &links {
        let course = Course::on(dial, *from, *to, None);
        let width = libm::sqrt(f64::from(*count)).min(7.0);
        lines.push(course.mark().line_of(Ink::Muted, width).faded(if links.len() <= FEW_LINKS {
            0.4
        } else {
            0.2
        }));
    }
    let words = format!("{} messages in flight,", moving.len());
    let at = dial.centre.moved(0.0, dial.orbit * 0.5);
    let lettering = Lettering::plain(dial.small).halo();
    canvas.comment(Mark::text(at, words, lettering, Ink::Text));
    canvas.comment(Mark::text(at.moved(0.0, dial.small + 3.0), "bundled by link", lettering, Ink::Text));
    // Label each link with its number of messages if the label fits. The busiest links are labelled first.
    let mut links: Vec<_> = links.into_iter().collect();
    by_number(&mut links, |(_, count)| u64::from(u32::MAX - count));
    for ((from, to), count) in links {
        let at = Course::on(dial, from, to, None).at(0.5);
        let label = Label::new(count.to_string(), Lettering::plain(13.0).bold().halo(), Ink::Text);
        canvas.place(&label, |placer, size| {
            Some(Rect::new(at, size)).filter(|rect| placer.allows(*rect, ANY_LINES))
        });
    }
    canvas.underlay(lines);
}
