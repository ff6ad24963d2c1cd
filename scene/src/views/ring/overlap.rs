//! The strip that shows the overlap of two quorums. One row marks the replicas that acknowledged the last put, and another the
//! replicas that answered the get. A bar joins the two marks of a replica that did both. The strip shows what happened in the run,
//! not what R + W > N predicts.

use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point};
use crate::facts::answer::counterpart;
use crate::facts::cause::acked_before;
use crate::facts::progress::Progress;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::Op;

/// A put and a get of the same key, and the nodes that took part.
#[derive(Clone, Debug, PartialEq)]
pub struct Overlap<'a> {
    /// The write that the get is compared with. In order of preference, this is a put or delete that had succeeded when the get began
    /// and that the get missed, the unacknowledged write whose value the get returned, or the last write that had succeeded. A write
    /// that failed just before the get is used instead if there is no such write, if the get failed, or if the get returned older
    /// data than an earlier get.
    pub(crate) put: &'a Op,
    /// The get.
    pub get: &'a Op,
    /// The replicas in the order of the preference list.
    pub cells: Vec<Cell>,
}

/// One replica's part in the put and in the get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The replica.
    pub(crate) node: NodeId,
    /// Whether the replica had acknowledged the put when the get began.
    pub(crate) acked: bool,
    /// Whether the replica's answer counted towards the get's quorum.
    pub(crate) answered: bool,
}

impl<'a> Overlap<'a> {
    /// The overlap for the selected request if that is a get, and otherwise for the latest get of the selected key. `None` if no get
    /// has begun, or if there is no earlier write to compare it with.
    #[must_use]
    pub fn of(view: &View<'a>) -> Option<Self> {
        let key = view.key()?;
        let selected = view.op().filter(|op| !op.kind.is_write() && op.key == *key);
        let get = selected
            .or_else(|| view.begun().iter().rev().find(|op| !op.kind.is_write() && op.key == *key))?;
        let put = counterpart(view, get)?;
        let progress = Progress::outline(view, get)?;
        let acks = acked_before(view, put, get);
        let answers = progress.counted();
        let mut nodes: Vec<NodeId> = progress.slots.iter().map(|slot| slot.node).collect();
        // Add fallbacks, and nodes that acked the put but are no longer replicas.
        for node in acks.iter().chain(&answers) {
            nodes.extend(Some(node).filter(|node| !nodes.contains(node)));
        }
        let cell =
            |node: NodeId| Cell { node, acked: acks.contains(&node), answered: answers.contains(&node) };
        Some(Self { put, get, cells: nodes.into_iter().map(cell).collect() })
    }

    /// The replicas that both acknowledged the put and answered the get.
    pub(crate) fn shared(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.cells.iter().filter(|cell| cell.acked && cell.answered).map(|cell| cell.node)
    }

    /// The overlap as a sentence.
    #[must_use]
    pub fn told(&self, view: &View<'_>) -> String {
        let shared: Vec<NodeId> = self.shared().collect();
        let names = crate::narration::text::nodes(view, &shared);
        let kind = self.put.kind.name();
        let whose = match shared.len() {
            0 => {
                let ended = self.get.end_by(view.position).is_some();
                let counts = if ended { "counted" } else { "counts so far" };
                return format!(
                    "When the get began, the {kind} before it had no ack from any node whose answer {counts}."
                );
            }
            1 => "its answer",
            _ => "their answers",
        };
        format!("{names} had acknowledged the {kind} before this get, and {whose} counted.")
    }
}

/// Draws the strip from the left edge: a row for the put, a row for the get, and a bar for each node that took part in both.
#[must_use]
pub fn marks(view: &View<'_>, size: Size) -> Vec<Mark> {
    let Some(overlap) = Overlap::of(view) else { return Vec::new() };
    let mut marks = Vec::new();
    let left = 104.0;
    let cell = 26.0;
    let room = (size.width - left - 4.0) / overlap.cells.len().max(1) as f64;
    let step = room.min(46.0);
    let top = size.height * 0.27;
    let bottom = size.height * 0.73;
    let names = [(&overlap.put.id, " acked", top), (&overlap.get.id, " answered", bottom)];
    for (id, word, y) in names {
        let words = format!("{}{word}", crate::narration::text::clipped_before(id, 6).as_str());
        let lettering = Lettering::plain(12.0).anchor(Anchor::Start);
        marks.push(Mark::text(Point::new(2.0, y), words, lettering, Ink::Muted));
    }
    for (at, part) in overlap.cells.iter().enumerate() {
        let x = left + step * (at as f64 + 0.5);
        if part.acked && part.answered {
            marks.push(Mark::line(Point::new(x, top), Point::new(x, bottom)).line_of(Ink::Text, 4.0));
        }
        for (y, took_part) in [(top, part.acked), (bottom, part.answered)] {
            let half = (cell / 2.0_f64).min(step / 2.0 - 2.0);
            let corners = [(-half, -10.0), (half, -10.0), (half, 10.0), (-half, 10.0)];
            let corners = corners.map(|(right, down)| Point::new(x + right, y + down));
            let (fill, ink) = if took_part {
                (Ink::Answer(part.node), Ink::OnAnswer(part.node))
            } else {
                (Ink::Ground, Ink::Muted)
            };
            marks.push(
                Mark::polygon(&corners)
                    .fill(fill)
                    .line_of(if took_part { Ink::Text } else { Ink::Muted }, 1.2),
            );
            let name = view.label(part.node);
            let size = (44.0 / crate::narration::text::cells(name) as f64).min(12.0);
            marks.push(Mark::text(Point::new(x, y), name, Lettering::plain(size).bold(), ink));
        }
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, builtin, get, put, setup, stale_read, walk};

    #[test]
    fn it_shows_who_did_both_and_who_did_neither() {
        let walk = walk();
        let run = stale_read(Vec::new());
        run.at(run.end(), |view| {
            let overlap = Overlap::of(view).unwrap();
            assert_eq!(overlap.shared().count(), 0);
            assert_eq!(overlap.cells[0], Cell { node: walk[0], acked: true, answered: false });
            assert_eq!(overlap.cells[1], Cell { node: walk[1], acked: false, answered: true });
            assert_eq!(
                overlap.told(view),
                "When the get began, the put before it had no ack from any node whose answer counted."
            );
            assert!(!marks(view, Size { width: 250.0, height: 70.0 }).is_empty());
        });
    }

    #[test]
    fn a_get_that_returns_a_pending_put_is_shown_with_that_put() {
        let (_, run) = builtin().find(|(name, _)| *name == "not-linearizable").expect("it is built in");
        let words = |id: &str| {
            let get = run.recording.trace().op_named(id).expect("it is in the scenario");
            let end = get.end.as_ref().expect("it has ended").position;
            run.at(end, |view| Overlap::of(view).map(|overlap| overlap.put.id.clone()))
        };
        assert_eq!((words("r1").as_deref(), words("r2").as_deref()), (Some("w2"), Some("w1")));
    }

    #[test]
    fn with_overlapping_quorums_somebody_did_both() {
        let walk = walk();
        let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (500, get("r1", walk[2]))]);
        run.at(run.end(), |view| assert!(Overlap::of(view).unwrap().shared().count() >= 1));
        run.at(1, |view| assert_eq!(Overlap::of(view), None));
    }
}
