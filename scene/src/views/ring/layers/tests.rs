//! Tests that the drawing is legible on every board, whatever the run does.

use super::*;
use crate::Size;
use crate::draw::board::Board;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Circle;
use crate::draw::mark::{Point, Shape};
use crate::testing::{Run, builtin, extent, overlap, setup};
use crate::views::common::dial::Dial;
use crate::views::common::node;
use crate::views::common::staging::Staging;
use crate::views::ring::panel;
use crate::views::ring::still::Painter;
use ringside_core::NodeId;
use ringside_sim::Setup;
use std::collections::BTreeMap;

/// The still layer of a ring that has a whole board to itself.
fn without_panel(view: &View<'_>, size: Size) -> Vec<Mark> {
    let dial = Dial::even(Layout::new(size, view.setup().names.len() as u32));
    let staging = Staging::of_view(view);
    let heading = panel::heading(view, &staging);
    let draw = |canvas: &mut Canvas| {
        Painter::new(view, &dial, &staging, None).draw(heading.as_ref(), canvas);
    };
    Canvas::layer_of(size, draw).marks
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_words_lie_on_one_another_or_outside_of_any_board() {
    let mut faults = BTreeMap::new();
    for (name, run) in builtin().filter(|(_, run)| run.recording.setup().names.len() <= 8) {
        let every = (run.end() / 25).max(1);
        for position in (0..=run.end()).step_by(usize::try_from(every).expect("it is small")) {
            run.at(position, |view| {
                for board in &Board::ALL {
                    let marks = without_panel(view, board.size);
                    let words: Vec<_> = marks.iter().filter_map(extent).collect();
                    for (at, (text, one)) in words.iter().enumerate() {
                        let inside = one[0] >= -1.0 && one[1] <= board.size.width + 1.0;
                        if !inside || one[2] < -1.0 || one[3] > board.size.height + 1.0 {
                            faults
                                .entry((name, board.name))
                                .or_insert(format!("{position}: {text:?} sticks out"));
                        }
                        let over = words[..at].iter().find(|(_, two)| overlap(one, two));
                        if let Some((other, _)) = over {
                            let wording = format!("{position}: {text:?} lies on {other:?}");
                            faults.entry((name, board.name)).or_insert(wording);
                        }
                    }
                }
            });
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_pattern_leaves_the_name_of_its_node_free() {
    let run = Run::of(
        Setup { names: (0..24).map(ringside_sim::names::node_name).collect(), ..setup() },
        Vec::new(),
    );
    for (node, radius) in
        [6, 12, 18].into_iter().flat_map(|node| [9.0, 12.0, 16.0, 30.0].map(|radius| (node, radius)))
    {
        let circle = Circle::new(Point::default(), radius);
        let marks = run.at(0, |view| {
            Canvas::layer_of(Size::new(0.0, 0.0), |canvas| node::disc(view, NodeId(node), circle, canvas))
                .marks
        });
        let [.., below, name] = &marks[..] else { panic!("it has a disc and a name") };
        let Shape::Circle { radius: plain, .. } = below.shape else { panic!("{below:?}") };
        let (_, [_, right, _, bottom]) = extent(name).expect("the name is on top");
        assert!(
            below.fill == Some(Ink::Node(NodeId(node))) && plain > libm::hypot(right, bottom) + 1.5,
            "{node}, {radius}"
        );
        assert!(radius < 12.0 || marks.len() > 3, "a disc with room has its pattern");
    }
}
