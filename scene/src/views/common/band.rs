//! The ownership band: which node owns which part of the ring. With few tokens it draws their ranges; with many it
//! looks up one owner per pixel, so the work is bounded by what can be seen.

use crate::draw::mark::{Ink, Mark, Shape};
use crate::draw::palette::{Pattern, pattern};
use crate::views::common::layout::{Layout, clockwise, direction};
use ringside_core::node::plan::{Move, Plan};
use ringside_core::{NodeId, Ring};
use ringside_sim::Setup;
use std::f64::consts::TAU;

/// An arc of the ownership band that belongs to one node. Angles are in radians.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Piece {
    /// The primary owner.
    pub(crate) node: NodeId,
    /// The angle at which the arc begins.
    pub(crate) start: f64,
    /// The angle that the arc covers, clockwise.
    pub(crate) sweep: f64,
}

/// The gap between two pieces, in pixels.
const GAP: f64 = 2.0;

/// The pieces of the band on a circle of `pixels` pixels, clockwise. Adjacent ranges of one node are one piece.
#[must_use]
pub(crate) fn pieces(ring: &Ring, pixels: u32) -> Vec<Piece> {
    let mut pieces: Vec<Piece> = Vec::new();
    let mut add = |piece: Piece| match pieces.last_mut() {
        Some(last) if last.node == piece.node => last.sweep += piece.sweep,
        _ => pieces.push(piece),
    };
    if ring.tokens().len() * 2 <= pixels as usize {
        for range in ring.ranges() {
            let start = direction(range.start);
            let whole = range.start == range.end;
            let sweep = if whole { TAU } else { clockwise(start, direction(range.end)) };
            add(Piece { node: range.node, start, sweep });
        }
    } else {
        let step = u64::MAX / u64::from(pixels.max(1));
        for pixel in 0..pixels {
            // Each pixel shows the owner of the ring position at the pixel's centre.
            if let Some(node) = ring.owner(u64::from(pixel) * step + step / 2) {
                let width = TAU / f64::from(pixels);
                add(Piece { node, start: f64::from(pixel) * width, sweep: width });
            }
        }
    }
    merge_last_into_first(&mut pieces);
    pieces
}

/// Merges the last piece into the first if both belong to the same node.
fn merge_last_into_first(pieces: &mut Vec<Piece>) {
    if let [first, .., last] = pieces.as_mut_slice()
        && first.node == last.node
    {
        first.start = last.start;
        first.sweep += last.sweep;
        pieces.pop();
    }
}

/// The marks that draw the ownership band. They need redrawing only when the ring, the size or the palette changes.
#[must_use]
pub(crate) fn marks(plan: &Plan, _setup: &Setup, layout: &Layout) -> Vec<Mark> {
    let ring = plan.ring();
    let moves = plan.moves();
    let pixels = (layout.band_outer * TAU) as u32;
    let pieces = pieces(ring, pixels);
    let middle = f64::midpoint(layout.band_inner, layout.band_outer);
    let mut marks = Vec::with_capacity(pieces.len());
    let is_only_piece = pieces.len() == 1;
    for piece in &pieces {
        // The gap is narrower beside a very short arc, so that it never hides the arc's owner.
        let length = piece.sweep * middle;
        let gap = if is_only_piece { 0.0 } else { GAP.min(length * 0.3) / middle };
        let start = piece.start + gap / 2.0;
        let sweep = piece.sweep - gap;
        let inner = layout.band_inner;
        let outer = layout.band_outer;
        let arc = Shape::Arc { centre: layout.centre, inner, outer, start, sweep };
        marks.push(Mark::new(arc).fill(Ink::Node(piece.node)));
        draw_pattern(&mut marks, layout, piece);
    }
    draw_divisions(ring, layout, &mut marks);
    draw_moved_ranges(moves, layout, &mut marks);
    marks
}

/// Draws a thin line between adjacent ranges of the same node, unless the tokens are too dense to tell apart.
fn draw_divisions(ring: &Ring, layout: &Layout, marks: &mut Vec<Mark>) {
    /// The least circumference per token, in pixels, at which the lines are drawn.
    const APART: f64 = 12.0;
    if ring.tokens().len() as f64 * APART > layout.band_outer * TAU {
        return;
    }
    let ranges: Vec<_> = ring.ranges().collect();
    for (at, range) in ranges.iter().enumerate().filter(|_| ranges.len() > 1) {
        if ranges[(at + 1) % ranges.len()].node == range.node {
            let place = |radius: f64| layout.centre.polar(radius, direction(range.end));
            let line = Mark::line(place(layout.band_inner), place(layout.band_outer));
            marks.push(line.line_of(Ink::Ground, 1.0));
        }
    }
}

/// Draws the ranges that a membership change moves, as hatching outside the band in the colour of their new owner.
fn draw_moved_ranges(moves: &[Move], layout: &Layout, marks: &mut Vec<Mark>) {
    let inner = layout.band_outer + 1.5;
    let outer = layout.band_outer + 7.5;
    let mut pieces: Vec<Piece> = Vec::new();
    for moved in moves {
        let start = direction(moved.start);
        let sweep = clockwise(start, direction(moved.end));
        match pieces.last_mut() {
            // Ranges that move to the same node are merged if they are less than a pixel apart.
            Some(piece)
                if piece.node == moved.to && clockwise(piece.start + piece.sweep, start) * outer < 1.0 =>
            {
                piece.sweep = clockwise(piece.start, start) + sweep;
            }
            _ => pieces.push(Piece { node: moved.to, start, sweep }),
        }
    }
    for Piece { node, start, sweep } in pieces {
        let centre = layout.centre;
        let lines = (sweep * outer / 4.0).max(1.0) as u32;
        for line in 0..lines {
            let angle = start + sweep * (f64::from(line) + 0.5) / f64::from(lines);
            let tilt = 1.5 / outer;
            let hatch = Mark::line(centre.polar(inner, angle - tilt), centre.polar(outer, angle + tilt));
            marks.push(hatch.line_of(Ink::Node(node), 2.2));
        }
        marks.push(Mark::arc(centre, outer + 0.8, start, sweep).line_of(Ink::Text, 1.0));
    }
}

/// Draws the owner's pattern over an arc of the band: stripes, dots or a grid. Patterns distinguish nodes of the same hue.
fn draw_pattern(marks: &mut Vec<Mark>, layout: &Layout, piece: &Piece) {
    let inner = layout.band_inner;
    let outer = layout.band_outer;
    let middle = f64::midpoint(inner, outer);
    let kind = pattern(piece.node);
    let ink = Ink::OnNode(piece.node);
    let count = (piece.sweep * middle / 7.0) as u32;
    if kind == Pattern::Plain || count == 0 {
        return;
    }
    for at in 0..count {
        let angle = piece.start + piece.sweep * (f64::from(at) + 0.5) / f64::from(count);
        let place = |radius: f64| layout.centre.polar(radius, angle);
        marks.push(match kind {
            Pattern::Dots => Mark::circle(place(middle), 1.6).fill(ink),
            Pattern::Plain | Pattern::Stripes | Pattern::Grid => {
                Mark::line(place(inner + 0.8), place(outer - 0.8)).line_of(ink, 1.2)
            }
        });
    }
    if kind == Pattern::Grid {
        let sweep = piece.sweep - GAP / middle;
        marks.push(Mark::arc(layout.centre, middle, piece.start, sweep.max(0.0)).line_of(ink, 1.2));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::ring::Placement;

    fn ring(nodes: u32, vnodes: u32) -> Ring {
        Setup { names: (0..nodes).map(ringside_sim::names::node_name).collect(), vnodes, ..Setup::bare() }
            .ring()
    }

    #[test]
    fn pieces_cover_the_circle_once_and_neighbours_differ() {
        for (nodes, vnodes) in [(1, 1), (2, 1), (5, 8), (64, 64), (1_024, 256)] {
            let pieces = pieces(&ring(nodes, vnodes), 1_500);
            let covered: f64 = pieces.iter().map(|piece| piece.sweep).sum();
            assert!((covered - TAU).abs() < 1e-6, "{nodes} nodes: {covered}");
            assert!(pieces.len() <= 1_500);
            assert!(pieces.windows(2).all(|pair| pair[0].node != pair[1].node));
        }
    }

    #[test]
    fn a_piece_shows_who_owns_the_keys_there() {
        let ring = ring(5, 8);
        for piece in pieces(&ring, 1_500) {
            let middle = (piece.start + piece.sweep / 2.0) / TAU;
            let position = (middle.fract() * 18_446_744_073_709_551_616.0) as u64;
            assert_eq!(ring.owner(position), Some(piece.node));
        }
    }

    #[test]
    fn an_empty_ring_has_no_band() {
        assert!(pieces(&Ring::new(Placement::Random, 8, 0, &[]), 1_500).is_empty());
    }
}
