//! The *rim* around the disc of a node that has a capacity.

use crate::draw::geometry::Circle;
use crate::draw::mark::{Ink, Mark};
use crate::facts::busy::Busy;
use std::f64::consts::TAU;

/// An arc from the top for the share of the time that the node works, or all of it in red if it is overloaded.
pub(crate) fn rim(circle: Circle, width: f64, busy: Busy) -> Vec<Mark> {
    if busy.is_overloaded {
        return vec![circle.mark().line_of(Ink::Alarm, width)];
    }
    let track = circle.mark().line_of(Ink::Hair, width);
    let arc = Mark::arc(circle.centre, circle.radius, 0.0, TAU * busy.percent as f64 / 100.0);
    [track].into_iter().chain((busy.percent > 0).then(|| arc.line_of(Ink::Muted, width))).collect()
}
