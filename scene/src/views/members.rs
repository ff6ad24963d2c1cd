//! The Members view: every node's belief about every other node.
//!
//! The view is the inspector's table, centred and scaled as a whole to the available space. A cluster with too many nodes for a
//! table is drawn as a bitmap instead.

use super::Row;
use super::common::suspicion::GOSSIP_IS_OFF;
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::mark::Point;
use crate::inspect::bitmap::{Bitmap, MOST_IN_TABLE};
use crate::inspect::{matrix, table};
use crate::story::Scene;
use crate::views::highlight::Highlight;

/// The largest factor by which the table is enlarged to fill the available space.
const LARGEST_SCALE: f64 = 1.4;

pub(super) const ROW: Row = Row {
    name: "members",
    title: "Members",
    highlight: Highlight::Suspicion,
    has_tab: |_| false,
    size: Size { width: 560.0, height: 320.0 },
    empty: |scene| scene.view.snapshot.config.gossip.is_none().then_some(GOSSIP_IS_OFF),
    still: draw,
    describe: |scene| Bitmap::of(&scene.view).map(|bitmap| bitmap.told(&scene.view)).unwrap_or_default(),
    ..Row::BLANK
};

fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let room = canvas.size();
    let width = room.width.min(ROW.size.width);
    let mut part = canvas.part(room);
    let drawn = if view.setup().names.len() > MOST_IN_TABLE {
        Bitmap::of(view).map(|bitmap| bitmap.draw(view, width, &mut part))
    } else {
        matrix(view).map(|matrix| table::draw(view, &matrix, width, &mut part))
    };
    let Some(size) = drawn else { return };
    let scale = (room.width / size.width).min(room.height / size.height).min(LARGEST_SCALE);
    let corner =
        Point::new((room.width - size.width * scale) / 2.0, (room.height - size.height * scale) / 2.0);
    canvas.paste(part, scale, corner);
}
