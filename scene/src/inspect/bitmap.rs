//! The belief matrix of a cluster too large for a table, as a grid of squares and a few sentences. Each row is a group of
//! observers, and each column a group of observed nodes. The sentences name the nodes about which most beliefs are wrong.

use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_core::order::by_number;

/// The most nodes that are shown as a table.
pub const MOST_IN_TABLE: usize = 50;
/// The most squares in a row.
const SQUARES: usize = 64;
/// How many nodes the sentences name.
const MOST_NAMED: usize = 5;

/// The beliefs of a cluster, added up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bitmap {
    /// How many nodes a square covers along each axis.
    pub each: usize,
    /// How many squares a side has.
    pub side: usize,
    /// How many beliefs in each square say that a node is down, row by row; the rows are observers.
    pub suspected: Vec<u32>,
    /// How many beliefs in each square are wrong, in the same order.
    pub wrong: Vec<u32>,
    /// How many beliefs are wrong.
    pub differ: u32,
    /// The nodes with the most wrong beliefs about them, each with that number, highest first.
    pub about: Vec<(NodeId, u32)>,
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
        let (left, top) = (1.0, 20.0);
        let edge = ((width - 2.0) / self.side as f64).min(12.0);
        let size = Size { width: width.max(1.0), height: top + edge * self.side as f64 + 2.0 };
        let label = Lettering::plain(12.0).anchor(crate::draw::mark::Anchor::Start);
        let (first, last) = (view.setup().nodes().next(), view.setup().nodes().last());
        let ends = first.zip(last).map(|(first, last)| {
            view.say(
                "{first} to {last}; rows: observers, columns: observed",
                &[view.label(first), view.label(last)],
            )
        });
        let whole = edge * self.side as f64;
        let square = |from: f64, to: f64, y: f64| {
            Mark::polygon(&[
                Point::new(from, y),
                Point::new(to, y),
                Point::new(to, y + edge),
                Point::new(from, y + edge),
            ])
        };
        let mut marks = vec![
            Mark::text(Point::new(left, 9.0), ends.unwrap_or_default(), label, Ink::Muted),
            Mark::polygon(&[
                Point::new(left, top),
                Point::new(left + whole, top),
                Point::new(left + whole, top + whole),
                Point::new(left, top + whole),
            ])
            .fill(Ink::Shade)
            .line_of(Ink::Muted, 1.0),
        ];
        let most = (self.each * self.each) as f64;
        for row in 0..self.side {
            let look = |column: usize| {
                let at = row * self.side + column;
                let part = (f64::from(self.suspected[at]) / most * 4.0).ceil() as u32;
                (part.min(4), self.wrong[at] > 0)
            };
            let y = top + edge * row as f64;
            let mut column = 0;
            while column < self.side {
                let (begin, seen) = (column, look(column));
                while column < self.side && look(column) == seen {
                    column += 1;
                }
                let (from, to) = (left + edge * begin as f64, left + edge * column as f64);
                if seen.0 > 0 {
                    marks.push(square(from, to, y).fill(Ink::Text).faded(0.25 + 0.15 * f64::from(seen.0)));
                }
                if seen.1 {
                    marks.push(
                        Mark::line(Point::new(from, y + edge - 0.8), Point::new(to, y + edge - 0.8))
                            .line_of(Ink::Text, 1.6),
                    );
                }
            }
        }
        (marks, size)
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
