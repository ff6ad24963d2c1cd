//! The opening of a scenario that shows only gossip: two nodes exchange their whole tables of heartbeat counters. Afterwards
//! the view follows the counter of one node.

use super::arrows::Arrows;
use super::layout::Layout;
use super::table::{self, Table};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Circle;
use crate::draw::parts::headline;
use crate::facts::swap::Swap;
use crate::narration::text;
use crate::story::Scene;
use crate::views::common::node;
use crate::{Size, View};

/// The most characters of a node's name in the headline. If a name is longer, the headline says "Two nodes".
const LONGEST_NAME: usize = 4;

pub(super) struct Opening<'a> {
    scene: &'a Scene<'a>,
    swap: Swap<'a>,
}

impl<'a> Opening<'a> {
    /// The opening, while it lasts. `None` if the scenario has none, once the next gossip exchange has begun, or if the author
    /// names a node to follow.
    pub(super) fn of(scene: &'a Scene<'a>) -> Option<Self> {
        let swap = Swap::opening(scene.view.recording)?;
        (scene.view.position < swap.until && scene.presentation.member.is_none())
            .then_some(Self { scene, swap })
    }

    pub(super) fn layout(&self, size: Size) -> Layout {
        Layout::for_tables(self.scene, size, self.swap.between, Table::size(self.view(), &self.swap))
    }

    pub(super) fn still(&self, canvas: &mut Canvas) {
        let view = self.view();
        let layout = self.layout(canvas.size());
        let dial = &layout.dial;
        layout.draw_ring(canvas);
        for (node, at, radius) in dial.discs() {
            let takes_part = self.swap.between.contains(&node);
            // A node's circle is at least as large as the circles in the tables, since its name might not fit into a smaller
            // one.
            let small = node::small_radius(view, dial, node).max(table::DISC_RADIUS).min(radius);
            let radius = if takes_part { radius } else { small };
            node::labelled_disc(view, node, Circle::new(at, radius), node::room_for_tag(dial, node), canvas);
        }
        for (table, room) in self.tables().iter().zip(layout.slots()) {
            table.draw(view, *room, canvas);
        }
        let [heading, below] = self.headline_texts();
        // The subheading states the merge rule, which could give away the answer to the current quiz question.
        let below = if view.selection.quiz && self.has_begun() { String::new() } else { below };
        headline(canvas, layout.headline, &[heading, below]);
        let placer = canvas.placer();
        placer.take_band(layout.ring(), 0.0);
        layout.reserve_slots_and_headline(placer);
    }

    pub(super) fn moving(&self, canvas: &mut Canvas) {
        let layout = &self.layout(canvas.size());
        let arrows = Arrows { view: self.view(), layout };
        if self.has_begun() {
            arrows.draw_swap(&self.swap, canvas);
        } else {
            arrows.draw_recent_exchanges(canvas);
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let view = self.view();
        let [heading, below] = self.headline_texts();
        let mut lines =
            vec![if self.has_begun() { format!("{heading}.") } else { format!("{heading} {below}.") }];
        for table in self.tables() {
            let node = view.name(table.node);
            for column in &table.columns {
                let member = view.name(column.member);
                let counter = column.counter;
                lines.push(match column.before.filter(|before| *before != counter) {
                    Some(before) => {
                        format!("At {node}, the counter of {member} rose from {before} to {counter}.")
                    }
                    None => format!("At {node}, the counter of {member} is {counter}."),
                });
            }
        }
        lines
    }

    const fn view(&self) -> &'a View<'a> {
        &self.scene.view
    }

    const fn has_begun(&self) -> bool {
        self.swap.begins() <= self.view().position
    }

    fn tables(&self) -> [Table; 2] {
        [0, 1].map(|side| Table::of(self.view(), &self.swap, side))
    }

    /// The heading and the subheading.
    fn headline_texts(&self) -> [String; 2] {
        if !self.has_begun() {
            return ["Each node has a table", "of heartbeat counters"].map(str::to_owned);
        }
        let names = self.swap.between.map(|node| self.view().name(node));
        let are_brief = names.iter().all(|name| text::cells(name) <= LONGEST_NAME);
        let both = if are_brief { names.join(" and ") } else { "Two nodes".to_owned() };
        [format!("{both} swap tables"), "each keeps the higher counters".to_owned()]
    }
}
