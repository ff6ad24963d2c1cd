//! The places at which the main label of an arrow is tried, and what makes one of them doubtful.

use super::{Picture, is_response};
use crate::Size;
use crate::draw::bow::Bow;
use crate::draw::geometry::Rect;
use crate::draw::mark::Point;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::labels::beside;

impl Picture<'_, '_> {
    /// Candidate centres for the main label of an arrow, the best first.
    pub(super) fn places(&self, index: usize, arrow: &Arrow<'_>, size: Size) -> Vec<Point> {
        let line = self.lines[index];
        if let Some(side) = self.diagram.lanes.side(arrow) {
            self.places_at_client(arrow, line, side, size)
        } else if line.from == line.to {
            self.places_on_lane(arrow, line.from, size)
        } else {
            self.places_along(arrow, line, size)
        }
    }

    /// Whether a label plainly belongs to its arrow: a client's is next to its lane, and a message's is nearer to its line than to any other.
    pub(super) fn is_plainly_of(&self, index: usize, at: Point, size: Size) -> bool {
        let own = self.lines[index];
        match self.diagram.arrows[index].role {
            Role::Request => (at.y - own.from.y).abs() < size.height * 1.2,
            Role::Answer(_) => (at.y - own.to.y).abs() < size.height * 1.2,
            Role::Message(_) => self.lines.iter().all(|other| own.distance(at) <= other.distance(at)),
            Role::Local | Role::Counted => true,
        }
    }

    /// Whether a value chip would cover the middle of a lost message's arrow that is too short to be followed past the chip.
    pub(super) fn hides_lost_message(&self, chip: Rect) -> bool {
        self.diagram.arrows.iter().zip(&self.lines).any(|(arrow, line)| {
            matches!(arrow.role, Role::Message(message) if self.is_lost(message))
                && line.bounds().size.height < chip.size.height * 2.5
                && [0.35, 0.65].into_iter().any(|part| chip.overlaps(Rect::square(line.at(part), 1.0)))
        })
    }

    /// Candidate centres for the label of a request or an answer. `side` is -1 for a client above the nodes, and 1 for one below.
    fn places_at_client(&self, arrow: &Arrow<'_>, line: Bow, side: f64, size: Size) -> Vec<Point> {
        let style = self.diagram.style;
        let half = size.centre();
        let (before, after) = style.reach(arrow);
        let client = if matches!(arrow.role, Role::Request) { line.from } else { line.to };
        let side = if style.is_aside(arrow) { -side } else { side };
        let at = client.moved((after - before) / 2.0, side * (half.y + 4.0 + style.padding * 0.05));
        let inner = at.moved(0.0, 2.0 * (client.y - at.y));
        [at, inner, at.moved(0.0, side * (size.height + 2.0))]
            .iter()
            .flat_map(|at| [0.0, -0.5, 0.5, -1.0, 1.0].map(|by| at.moved(by * (half.x + 9.0), 0.0)))
            .collect()
    }

    /// Candidate centres for the label of an event within one node, around the point `event` on the node's lane.
    fn places_on_lane(&self, arrow: &Arrow<'_>, event: Point, size: Size) -> Vec<Point> {
        let half = size.centre();
        // A value chip stays close to its lane, or it would seem to belong to a message.
        // Words stay nearer to their own lane than to the next.
        let within_reach = (self.diagram.lanes.step - size.height - 6.0).clamp(12.0, 40.0);
        let further =
            if arrow.label.has_chips() { Size::new(10.0, 12.0) } else { Size::new(28.0, within_reach) };
        let nearest = if arrow.is_loss() { Size::new(12.0, 12.0) } else { Size::new(10.0, 2.0) };
        let clear = [nearest, further, Size::new(60.0, further.height)];
        // A value chip on the last lane goes below that lane if possible, where no arrow passes.
        let is_last = arrow.label.has_chips() && event.y >= self.diagram.lanes.bottom();
        let below = [half.x + 18.0, half.x + 4.0].map(|right| event.moved(right, half.y + 8.0));
        let around = clear.into_iter().flat_map(|clear| beside(Rect::new(event, clear), size));
        let is_alone = arrow.is_loss() || self.diagram.axis.has_room_at(arrow.start);
        let above = is_alone.then(|| event.moved(0.0, -half.y - 9.0));
        let mut places: Vec<Point> =
            below.into_iter().filter(|_| is_last).chain(above).chain(around).collect();
        // Places on the band of a fault come last, because a label on a band would seem to describe the time of the fault.
        let bands = self.bands();
        let is_on_a_band = |at: &Point| bands.iter().any(|(_, band)| band.overlaps(Rect::new(*at, size)));
        ringside_core::order::by_number(&mut places, |at| is_on_a_band(at).into());
        places
    }

    /// Candidate centres for the label of a message, along its line. The best are midway between two lanes and near the replica,
    /// where the arrows of a request are furthest apart.
    fn places_along(&self, arrow: &Arrow<'_>, line: Bow, size: Size) -> Vec<Point> {
        let half = size.centre();
        let gaps = (line.bounds().size.height / self.diagram.lanes.step.max(1.0)).round().max(1.0);
        let mut places = Vec::new();
        for offset in [0.5, 0.35, 0.65, 0.22] {
            for gap in 0..gaps as u32 {
                let part = (f64::from(gap) + offset) / gaps;
                let at = line.at_height(if is_response(arrow) { part } else { 1.0 - part });
                places.extend([0.0, 0.4, -0.4, 0.8, -0.8].map(|by| at.moved(by * half.x, 0.0)));
            }
        }
        places
    }
}
