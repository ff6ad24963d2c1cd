//! The belief matrix of a cluster too large for a table, as a grid of squares and a few sentences. Each row is a group of
//! observers, and each column a group of observed nodes. The sentences name the nodes about which most beliefs are wrong.

use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Mark, Point};
use crate::draw::parts::left;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_core::order::by_number;

/// The largest cluster whose beliefs are shown as a table. A larger one gets a [`Bitmap`].
pub const MOST_IN_TABLE: usize = 50;
/// The most squares in a row.
const SQUARES: usize = 64;

/// How a square is painted.
#[derive(PartialEq)]
struct Look {
    /// The share of the square's beliefs that say that a node is down, in quarters, rounded up.
    quarters: u32,
    is_wrong: bool,
}

/// How many nodes the sentences name.
const MOST_NAMED: usize = 5;

/// The nodes' beliefs about which others are down, added up in a grid of squares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bitmap {
    /// How many nodes a square covers along each axis.
    pub each: usize,
    /// How many squares a side has.
    pub(crate) side: usize,
    /// How many beliefs in each square say that a node is down, row by row; the rows are observers.
    pub(crate) suspected: Vec<u32>,
    /// How many beliefs in each square are wrong, in the same order.
    pub(crate) wrong: Vec<u32>,
    /// How many beliefs are wrong.
    pub(crate) differ: u32,
    /// The nodes with the most wrong beliefs about them, each with that number, highest first.
    pub(crate) about: Vec<(NodeId, u32)>,
}

impl Bitmap {
    /// The beliefs at the view's moment; `None` without gossip.
    #[must_use]
    pub fn of(view: &View<'_>) -> Option<Self> {
        view.snapshot.config.gossip?;
        let nodes = &view.snapshot.nodes;
        let each = nodes.len().div_ceil(SQUARES).max(1);
        let side = nodes.len().div_ceil(each);
        let mut map = Self {
            each,
            side,
            suspected: vec![0; side * side],
            wrong: vec![0; side * side],
            differ: 0,
            about: Vec::new(),
        };
        let up: Vec<bool> = nodes.iter().map(ringside_sim::NodeSnapshot::runs).collect();
        let downs = up.iter().filter(|up| !**up).count();
        let mut about = vec![0_u32; nodes.len()];
        for (row, node) in nodes.iter().enumerate() {
            let Some(mind) = &node.mind else { continue };
            let mut down = vec![false; nodes.len()];
            for of in mind.detector.suspected(view.now) {
                if let Some(down) = down.get_mut(of.index()).filter(|_| of != node.id) {
                    *down = true;
                    map.suspected[row / each * side + of.index() / each] += 1;
                }
            }
            if downs == 0 && !down.contains(&true) {
                continue;
            }
            // A belief is wrong if it marks a running node as down, or a node that is not running as up.
            // A node has no belief about one that it has not heard of.
            for of in (0..nodes.len()).filter(|of| up[*of] == down[*of]) {
                if of != row && node.members.get(NodeId(of as u32)).is_some() {
                    map.wrong[row / each * side + of / each] += 1;
                    about[of] += 1;
                    map.differ += 1;
                }
            }
        }
        let mut most: Vec<(NodeId, u32)> =
            view.setup().nodes().zip(about).filter(|(_, wrong)| *wrong > 0).collect();
        by_number(&mut most, |(_, wrong)| u64::MAX - u64::from(*wrong));
        most.truncate(MOST_NAMED);
        map.about = most;
        Some(map)
    }

    /// Sentences: how many beliefs are wrong, and about which nodes.
    #[must_use]
    pub fn told(&self, view: &View<'_>) -> Vec<String> {
        let mut words = vec![match self.differ {
            0 => "All beliefs are correct.".to_owned(),
            1 => "One belief is wrong.".to_owned(),
            more => format!("{more} beliefs are wrong."),
        }];
        for (node, wrong) in &self.about {
            let runs = view.snapshot.nodes.get(node.index()).is_some_and(ringside_sim::NodeSnapshot::runs);
            let (what, state) =
                if runs { (" suspect it", "up") } else { (" consider it up", view.condition(*node)) };
            words.push(format!("{} is {state}; {wrong}{what}.", view.name(*node)));
        }
        words
    }

    /// The picture. A square is darker the more of its beliefs say that a node is down, and underlined if any of them
    /// is wrong. Neighbours in a row that look the same are one mark.
    #[must_use]
    pub fn marks(&self, view: &View<'_>, width: f64) -> (Vec<Mark>, Size) {
        let mut canvas = Canvas::new(Size::new(width, 0.0));
        let size = self.draw(view, width, &mut canvas);
        (canvas.into_layer().marks, size)
    }

    /// Draws the grid of beliefs with its legend, at most `width` pixels wide, and returns its size.
    pub(crate) fn draw(&self, view: &View<'_>, width: f64, canvas: &mut Canvas) -> Size {
        /// The top left corner of the squares.
        const CORNER: Point = Point::new(1.0, 20.0);
        let edge = ((width - 2.0) / self.side as f64).min(12.0);
        let whole = edge * self.side as f64;
        if let Some((first, last)) = view.setup().nodes().next().zip(view.setup().nodes().last()) {
            let names = [view.label(first), view.label(last)];
            let legend = view.say("{first} to {last}; rows: observers, columns: observed", &names);
            canvas.text(Point::new(CORNER.x, 9.0), legend, left(12.0), Ink::Muted);
        }
        let frame = Rect::from_corner(CORNER, Size::new(whole, whole));
        canvas.draw(frame.polygon().fill(Ink::Shade).line_of(Ink::Muted, 1.0));
        for row in 0..self.side {
            let looks: Vec<Look> = (0..self.side).map(|column| self.look(row * self.side + column)).collect();
            let mut corner = CORNER.moved(0.0, edge * row as f64);
            for run in looks.chunk_by(Look::eq) {
                let rect = Rect::from_corner(corner, Size::new(edge * run.len() as f64, edge));
                if run[0].quarters > 0 {
                    canvas
                        .draw(rect.polygon().fill(Ink::Text).faded(0.25 + 0.15 * f64::from(run[0].quarters)));
                }
                if run[0].is_wrong {
                    let [from, to] = [rect.left(), rect.right()].map(|x| Point::new(x, rect.bottom() - 0.8));
                    canvas.draw(Mark::line(from, to).line_of(Ink::Text, 1.6));
                }
                corner.x = rect.right();
            }
        }
        Size::new(width.max(1.0), frame.bottom() + 2.0)
    }

    fn look(&self, square: usize) -> Look {
        let share = f64::from(self.suspected[square]) / (self.each * self.each) as f64;
        Look { quarters: ((share * 4.0).ceil() as u32).min(4), is_wrong: self.wrong[square] > 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, setup};
    use ringside_core::{Config, Span};
    use ringside_sim::{Act, Setup};

    #[test]
    fn sixty_nodes_are_squares_and_an_undetected_failure_is_named() {
        let names: Vec<String> = (0..60).map(ringside_sim::names::node_name).collect();
        let config = Config { gossip: Some(Span::from_secs(1)), ..Config::default() };
        let run = Run::of(Setup { names, config, ..setup() }, vec![(5, Act::Crash(NodeId(7)))]);
        run.at(run.end().min(200), |view| {
            let map = Bitmap::of(view).unwrap();
            assert_eq!((map.side, map.each), (60, 1));
            assert_eq!(map.about, [(NodeId(7), 59)], "nobody has missed it yet");
            assert_eq!(map.differ, 59);
            assert_eq!(map.told(view)[1], "H is down; 59 consider it up.");
            let (marks, size) = map.marks(view, 300.0);
            assert!(marks.len() > 59 && size.height > 100.0);
        });
    }
}
