//! The shape of the dot for each kind of message.

use crate::draw::mark::{Ink, Mark, Point};
use ringside_core::Kind;

/// The dot. A write is filled, a read hollow, its reply hollow with a point inside, an ack a tick, a repair a
/// diamond, a hint or a comparison a hollow one, a forwarded request a square, a transfer a square with a hole, a
/// question about a tombstone a cross, gossip two small dots, one of them hollow.
pub(crate) fn form(kind: Kind, at: Point, heading: f64, size: f64, ink: Ink) -> Vec<Mark> {
    let mut marks = Vec::new();
    match kind {
        Kind::Write => marks.push(Mark::circle(at, size).fill(ink)),
        Kind::Read => marks.push(Mark::circle(at, size - 0.8).fill(Ink::Ground).line_of(ink, 1.8)),
        Kind::ReadReply => {
            marks.push(Mark::circle(at, size - 0.8).fill(Ink::Ground).line_of(ink, 1.8));
            marks.push(Mark::circle(at, size * 0.32).fill(ink));
        }
        Kind::WriteAck | Kind::RepairAck | Kind::HintAck | Kind::CollectAck | Kind::TransferAck => {
            marks.push(Mark::circle(at, size + 1.0).fill(Ink::Ground));
            let tick = [
                at.moved(-size * 0.75, 0.0),
                at.moved(-size * 0.2, size * 0.6),
                at.moved(size * 0.8, -size * 0.7),
            ];
            marks.push(Mark::path(&tick).line_of(ink, 2.4));
        }
        Kind::Repair
        | Kind::Gossip
        | Kind::Hint
        | Kind::Collect
        | Kind::Merkle
        | Kind::Transfer
        | Kind::Forward => special(kind, at, heading, size, ink, &mut marks),
    }
    marks
}

/// The two bars beside a message that is held.
pub(crate) fn bars(at: Point) -> [Mark; 2] {
    [0.0, 5.0].map(|x| Mark::line(at.moved(x, -5.0), at.moved(x, 5.0)).line_of(Ink::Text, 2.2))
}

/// Draws the shapes for the kinds of message other than reads, writes and their responses.
fn special(kind: Kind, at: Point, heading: f64, size: f64, ink: Ink, marks: &mut Vec<Mark>) {
    let corner = |turn: f64, reach: f64| at.polar(size * reach, turn);
    let quarter = std::f64::consts::FRAC_PI_2;
    match kind {
        Kind::Repair => {
            let diamond = [0.0, 1.0, 2.0, 3.0].map(|at| corner(quarter * at, 1.2));
            marks.push(Mark::polygon(&diamond).fill(ink));
        }
        // A filled and a hollow dot: what one node knows and the other lacks.
        Kind::Gossip => {
            let (own, other) = (at.polar(size * 0.55, heading), at.polar(-size * 0.55, heading));
            marks.push(Mark::circle(other, size * 0.5).fill(Ink::Ground).line_of(ink, 1.4));
            marks.push(Mark::circle(own, size * 0.5).fill(ink));
        }
        Kind::Hint | Kind::Merkle => {
            let diamond = [0.0, 1.0, 2.0, 3.0].map(|at| corner(quarter * at, 1.2));
            marks.push(Mark::polygon(&diamond).fill(Ink::Ground).line_of(ink, 1.8));
        }
        // An upright cross, as on a grave.
        Kind::Collect => {
            let (up, across) = (size * 1.1, size * 0.7);
            marks.push(Mark::line(at.moved(0.0, -up), at.moved(0.0, up)).line_of(ink, 2.4));
            let bar = at.moved(0.0, -size * 0.35);
            marks.push(Mark::line(bar.moved(-across, 0.0), bar.moved(across, 0.0)).line_of(ink, 2.4));
        }
        // A box of keys: a square with a hollow middle.
        Kind::Transfer => {
            let square = [0.5, 1.5, 2.5, 3.5].map(|at| corner(heading + quarter * at, 1.4));
            marks.push(Mark::polygon(&square).fill(ink));
            marks.push(Mark::circle(at, size * 0.45).fill(Ink::Ground));
        }
        Kind::Forward => {
            let square = [0.5, 1.5, 2.5, 3.5].map(|at| corner(heading + quarter * at, 1.25));
            marks.push(Mark::polygon(&square).fill(ink));
        }
        Kind::Write
        | Kind::Read
        | Kind::ReadReply
        | Kind::WriteAck
        | Kind::RepairAck
        | Kind::HintAck
        | Kind::CollectAck
        | Kind::TransferAck => {}
    }
}
