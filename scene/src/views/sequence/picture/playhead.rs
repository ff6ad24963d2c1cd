//! The animated layer of a sequence diagram: the vertical playhead, and the messages in flight, which move along
//! their arrows with it.

use super::super::arrows::Role;
use super::super::axis::Axis;
use super::{Picture, stroke};
use crate::draw::bow::Bow;
use crate::draw::canvas::{Canvas, Motion};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Mark, Point, Stroke, arrowhead};
use ringside_core::Time;

/// The size of the arrowhead of a message in flight. The ring's symbols would mislead here: the tick of an ack that passes a lane
/// reads as that node's counted response.
const HEAD: f64 = 9.0;

#[derive(Debug)]
pub(super) struct Playhead {
    axis: Axis,
    position: u64,
    top: f64,
    bottom: f64,
    flights: Vec<Flight>,
}

#[derive(Debug)]
struct Flight {
    line: Bow,
    stroke: Stroke,
}

impl Playhead {
    pub(super) fn of(picture: &Picture<'_, '_>) -> Self {
        let Picture { view, diagram, lines, .. } = picture;
        let flights = diagram.arrows.iter().zip(lines).filter_map(|(arrow, line)| {
            let Role::Message(message) = arrow.role else { return None };
            let is_in_flight = picture.has_reached(arrow.start)
                && !picture.has_ended(message)
                && message.way(view.position).is_some();
            is_in_flight.then(|| Flight { line: *line, stroke: stroke(arrow, Ink::Text, 1.5) })
        });
        Self {
            axis: diagram.axis.clone(),
            position: view.position,
            top: diagram.lanes.top - 5.0,
            bottom: diagram.lanes.bottom() + 5.0,
            flights: flights.collect(),
        }
    }
}

impl Motion for Vec<Playhead> {
    fn draw(&self, now: Time, canvas: &mut Canvas) {
        self.iter().for_each(|playhead| playhead.draw(now, canvas));
    }
}

impl Playhead {
    fn draw(&self, now: Time, canvas: &mut Canvas) {
        let Some(x) = self.axis.playhead(self.position, now) else { return };
        let playhead = Mark::line(Point::new(x, self.top), Point::new(x, self.bottom));
        canvas.underlay([playhead.line_of(Ink::Muted, 1.0).faded(0.7)]);
        for Flight { line, stroke } in &self.flights {
            let part =
                line.part_at_width(((x - line.from.x) / (line.to.x - line.from.x).max(1.0)).clamp(0.0, 1.0));
            let head = line.at(part);
            canvas.underlay([line.mark_until(part).stroke(*stroke)]);
            if !canvas.hides_a_text(Rect::square(head, 16.0)) {
                // A message that was just sent has no length yet, so its direction comes from a point behind its start.
                let behind = line.at(part - 0.05);
                canvas.draw_all([arrowhead(behind, head, HEAD, Ink::Text)]);
            }
        }
    }
}
