//! The shape of the dot for each kind of message.

use crate::draw::mark::{Ink, Mark, Point};
use ringside_core::Kind;

/// The symbol for a message of this kind. A write is a filled dot, a read a hollow dot, a read reply a hollow dot with a point
/// inside, and an ack a tick. A read repair is a filled diamond, and a hint or a Merkle tree message a hollow diamond. A forwarded
/// request is a square, a transfer a square with a hole, a tombstone collection a cross, and gossip a pair of small dots.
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
        | Kind::Forward => push_other_symbol(kind, at, heading, size, ink, &mut marks),
    }
    marks
}

/// The pause symbol (two bars) beside a message that is held back.
pub(crate) fn bars(at: Point) -> [Mark; 2] {
    [0.0, 5.0].map(|x| Mark::line(at.moved(x, -5.0), at.moved(x, 5.0)).line_of(Ink::Text, 2.2))
}

/// Draws the shapes for the kinds of message other than reads, writes and their responses.
fn push_other_symbol(kind: Kind, at: Point, heading: f64, size: f64, ink: Ink, marks: &mut Vec<Mark>) {
    let corner = |turn: f64, reach: f64| at.polar(size * reach, turn);
    let quarter = std::f64::consts::FRAC_PI_2;
    let diamond = || [0.0, 1.0, 2.0, 3.0].map(|at| corner(quarter * at, 1.2));
    let square = |reach: f64| [0.5, 1.5, 2.5, 3.5].map(|at| corner(heading + quarter * at, reach));
    match kind {
        Kind::Repair => {
            marks.push(Mark::polygon(&diamond()).fill(ink));
        }
        // A filled and a hollow dot: what one node knows and the other lacks.
        Kind::Gossip => {
            let own = at.polar(size * 0.55, heading);
            let other = at.polar(-size * 0.55, heading);
            marks.push(Mark::circle(other, size * 0.5).fill(Ink::Ground).line_of(ink, 1.4));
            marks.push(Mark::circle(own, size * 0.5).fill(ink));
        }
        Kind::Hint | Kind::Merkle => {
            marks.push(Mark::polygon(&diamond()).fill(Ink::Ground).line_of(ink, 1.8));
        }
        // Tombstone collection is an upright cross, as on a grave.
        Kind::Collect => {
            let up = size * 1.1;
            let across = size * 0.7;
            marks.push(Mark::line(at.moved(0.0, -up), at.moved(0.0, up)).line_of(ink, 2.4));
            let bar = at.moved(0.0, -size * 0.35);
            marks.push(Mark::line(bar.moved(-across, 0.0), bar.moved(across, 0.0)).line_of(ink, 2.4));
        }
        // A range transfer is a square with a hole, which suggests a box of keys.
        Kind::Transfer => {
            marks.push(Mark::polygon(&square(1.4)).fill(ink));
            marks.push(Mark::circle(at, size * 0.45).fill(Ink::Ground));
        }
        Kind::Forward => {
            marks.push(Mark::polygon(&square(1.25)).fill(ink));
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
