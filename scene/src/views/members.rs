//! The Members view: every node's belief about every other, as the inspector's table.

use super::{Row, gossip, layer};
use crate::Size;
use crate::draw::mark::{Mark, Point};
use crate::draw::parts::transform;
use crate::inspect::bitmap::{Bitmap, MOST_IN_TABLE};
use crate::inspect::{matrix, table};
use crate::story::Scene;
use crate::views::highlight::Highlight;

pub(super) const ROW: Row = Row {
    name: "members",
    title: "Members",
    highlight: Highlight::Suspicion,
    has_tab: |_| false,
    size: Size { width: 560.0, height: 320.0 },
    empty: |scene| scene.view.snapshot.config.gossip.is_none().then_some(gossip::OFF),
    still: |scene, size| layer(draw(scene, size).unwrap_or_default()),
    describe: |scene| Bitmap::of(&scene.view).map(|bitmap| bitmap.told(&scene.view)).unwrap_or_default(),
    ..Row::BLANK
};

fn draw(scene: &Scene<'_>, room: Size) -> Option<Vec<Mark>> {
    let (view, width) = (&scene.view, room.width.min(ROW.size.width));
    let (mut marks, size) = if view.setup().names.len() > MOST_IN_TABLE {
        Bitmap::of(view)?.marks(view, width)
    } else {
        table::marks(view, &matrix(view)?, width)
    };
    let scale = (room.width / size.width).min(room.height / size.height).min(1.4);
    transform(
        &mut marks,
        scale,
        Point::new((room.width - size.width * scale) / 2.0, (room.height - size.height * scale) / 2.0),
    );
    Some(marks)
}
