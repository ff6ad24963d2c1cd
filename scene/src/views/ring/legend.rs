//! The legend of the ring: each mark beside its meaning. The ring's own functions draw the marks.

use super::traffic::{flow, queues};
use crate::Size;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Circle;
use crate::draw::mark::{Ink, Lettering, Mark, Point, cross};
use crate::facts::busy::Busy;
use crate::facts::flow::Cargo;
use crate::facts::tally::Response;
use crate::views::common::symbols;
use crate::views::common::{node, tally};
use ringside_core::{Kind, NodeId};
use std::f64::consts::FRAC_PI_2;

/// The size of each symbol in the legend.
pub const SIGN: Size = Size { width: 44.0, height: 26.0 };
/// The legend's explanation of a version label such as `D:1`.
pub const VERSION: &str =
    "A version: D:1 is the first write that node D coordinated, counting all keys. D′ is D after a restart.";

const MIDDLE: Point = Point::new(SIGN.width / 2.0, SIGN.height / 2.0);
/// The node used in the legend's examples.
const NODE: NodeId = NodeId(0);

/// One entry of the legend: the marks of a symbol, and its meaning.
pub type Entry = (Vec<Mark>, &'static str);

/// All entries, under their headings.
#[must_use]
pub fn groups() -> [(&'static str, Vec<Entry>); 4] {
    [
        ("Ring and nodes", [of_nodes(), of_the_tally()].concat()),
        ("Values", of_values()),
        ("Other messages", of_messages()),
        ("Traffic", of_traffic()),
    ]
}

fn of_nodes() -> Vec<Entry> {
    let disc = |radius| Mark::circle(MIDDLE, radius).fill(Ink::Node(NODE)).line_of(Ink::Rim, 1.0);
    let arc = |node, start| {
        Mark::arc(MIDDLE.moved(0.0, 38.0), 40.0, start, 0.42).line_of(Ink::Node(NodeId(node)), 6.0)
    };
    let down =
        [node::hollow(NODE, Circle::new(MIDDLE, 10.0), 0.0), node::slash(Circle::new(MIDDLE, 10.0), 0.0)]
            .concat();
    vec![
        (
            vec![arc(0, -0.44), arc(1, 0.02)],
            "Ranges of keys, coloured as their first replica. The next replicas follow clockwise, as racks and datacenters allow. Pale: not on the key's walk.",
        ),
        (node::badge(MIDDLE, 9.0, 1).into(), "A replica's place in the key's preference list."),
        (vec![disc(5.0)], "Small: has no copy of the key."),
        (down, "Down."),
        (
            [-9.0, 0.0, 6.0].map(|x| Mark::circle(MIDDLE.moved(x, 0.0), 2.0).fill(Ink::Muted)).into(),
            "Other keys that the cluster stores, at their places on the ring.",
        ),
        (
            vec![Mark::text(MIDDLE, "✕", Lettering::plain(16.0).bold(), Ink::Alarm)],
            "A stale answer, a request that failed or timed out, or an overloaded node.",
        ),
    ]
}

fn of_the_tally() -> Vec<Entry> {
    let sign = |response| tally::sign(response, Circle::new(MIDDLE, 9.0));
    vec![
        (
            sign(Response::Counted),
            "In the tally: the response counted. A shaded node counted for both requests.",
        ),
        (sign(Response::Late), "In the tally: the response came, but did not count."),
        (sign(Response::Awaited), "In the tally: no response yet."),
        (sign(Response::Missing), "In the tally: the node was asked, and no response came."),
    ]
}

fn of_values() -> Vec<Entry> {
    let letters = Lettering::plain(12.0).mono();
    let chip =
        |finish| Chip { text: "milk", lettering: letters, size: Size::new(38.0, 18.0) }.marks(MIDDLE, finish);
    vec![
        (chip(Finish::Filled), "The newest value. Two side by side are siblings."),
        (chip(Finish::Dashed), "Stale: an older value, or nothing yet."),
        (chip(Finish::Pale), "In the tally: a reply that came too late for the answer."),
        (chip(Finish::Hatched), "A hint, kept for another node."),
        (
            Chip { text: "", lettering: letters, size: Size::new(22.0, 18.0) }
                .tombstone(MIDDLE, Finish::Filled),
            "A tombstone: the key was deleted.",
        ),
        (vec![Mark::text(MIDDLE, "D:1", letters, Ink::Text)], VERSION),
    ]
}

fn of_messages() -> Vec<Entry> {
    let kinds = [
        (Kind::Write, "A write."),
        (Kind::WriteAck, "An ack."),
        (Kind::Read, "A read, or a probe for a replica that is up."),
        (Kind::ReadReply, "The reply to a read."),
        (Kind::Forward, "A forwarded request."),
        (Kind::Repair, "A read repair."),
        (Kind::Hint, "A hint being replayed, or Merkle tree hashes."),
        (Kind::Gossip, "Gossip."),
        (Kind::Transfer, "Keys for their new owner."),
        (Kind::Collect, "A tombstone to collect."),
    ];
    let mut all = Vec::from(kinds.map(|(kind, meaning)| (dot(kind), meaning)));
    all.push((symbols::bars(MIDDLE.moved(-2.5, 0.0)).into(), "Held back."));
    all.push((cross(MIDDLE, 5.0, Ink::Text, 1.0).into(), "Lost."));
    all
}

fn of_traffic() -> Vec<Entry> {
    let disc = Mark::circle(MIDDLE, 7.0).fill(Ink::Node(NODE)).line_of(Ink::Rim, 1.0);
    let rim = |is_overloaded| {
        let busy = Busy { node: NODE, percent: 70, is_overloaded, queued: 0 };
        [node::rim(Circle::new(MIDDLE, 10.5), 3.0, busy), vec![disc.clone()]].concat()
    };
    let queue =
        (0..8).map(|index| Point::new(f64::from(index / 2) * 6.0 - 9.0, f64::from(index % 2) * 6.0 - 3.0));
    let flowing = [(Cargo::Write, -6.0), (Cargo::Read, 6.0)]
        .map(|(cargo, x)| flow::sign(cargo, MIDDLE.moved(x, 0.0), FRAC_PI_2, 4.0, Ink::Node(NODE)));
    vec![
        (
            flowing.concat(),
            "A sample of the writes and reads, in the colour of their sender. They move much more slowly than in the run.",
        ),
        (
            vec![Mark::text(MIDDLE, "60 %", Lettering::plain(12.0), Ink::Text)],
            "The share of the requests that a node serves: of the last few seconds, or of all at the end. Without a capacity, load slows no node.",
        ),
        (rim(false), "With a capacity: for how much of the last second the node was busy."),
        (rim(true), "Overloaded: the node sheds work, or its queue has not emptied for a second."),
        (
            queue.map(|at| queues::dot(MIDDLE.moved(at.x, at.y), 2.4)).collect(),
            "Reads and writes that wait for a node. In a long queue, a dot stands for several.",
        ),
    ]
}

fn dot(kind: Kind) -> Vec<Mark> {
    symbols::form(kind, MIDDLE, FRAC_PI_2, 6.5, Ink::Text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_message_is_explained_and_no_sign_means_two_things() {
        let signs: Vec<Vec<Mark>> =
            groups().into_iter().flat_map(|(_, all)| all).map(|(sign, _)| sign).collect();
        for kind in Kind::ALL {
            assert!(signs.contains(&dot(kind)), "{kind:?}");
        }
        assert!(signs.iter().enumerate().all(|(at, sign)| !signs[..at].contains(sign)));
    }
}
