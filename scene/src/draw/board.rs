//! Boards: the fixed sizes at which the ring and the datacenters are laid out. A board is scaled as a whole to fit its *room*,
//! the available space. So a figure that was drawn in advance looks exactly like the live picture that replaces it.

use crate::Size;
use crate::draw::mark::{Area, Point};

/// A fixed size at which a picture is laid out, before it is scaled to fit the available space.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Board {
    /// The board's name, which is also its CSS class in a figure.
    pub name: &'static str,
    /// Its width and height.
    pub size: Size,
}

/// How a board is placed in the available space (the room): its scale factor and its top left corner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fit {
    /// The fixed size at which the picture is laid out.
    pub board: &'static Board,
    /// The scale factor: pixels of the available space per pixel of the board.
    pub scale: f64,
    /// The board's top left corner within the available space.
    pub corner: Point,
}

/// The smallest scale factor at which a board is shown. If the available space needs a smaller factor, a smaller board is used.
const SMALLEST: f64 = 0.92;
/// The least width of the `tall` board. It shrinks further than the others, since no narrower board has room for the panel.
const NARROWEST_TALL: f64 = 304.0;

impl Board {
    /// The standard boards, the largest first.
    pub const ALL: [Self; 6] = [
        Self::new("desk", 960.0, 720.0),
        Self::new("window", 640.0, 480.0),
        Self::new("frame", 440.0, 300.0),
        Self::new("phone", 350.0, 350.0),
        Self::new("card", 320.0, 270.0),
        Self::new("stamp", 280.0, 185.0),
    ];

    /// An extra layout size with the panel beside the ring, or the clients beside the datacenters. It suits a player of 640 × 400
    /// pixels.
    pub const WIDE: Self = Self::new("wide", 608.0, 280.0);

    /// A taller variant of [`Board::WIDE`], which suits a figure with a control in a column of text.
    const HIGH: Self = Self::new("high", 608.0, 390.0);

    /// The layout sizes that the Datacenters view adds, the taller one last.
    pub(crate) const FOR_SITES: [Self; 2] = [Self::WIDE, Self::HIGH];

    /// A ring above its whole panel. It is low enough for a phone's window to show the sliders too, and wide enough for a client's
    /// card beside the ring.
    pub(crate) const TALL: Self = Self::new("tall", 380.0, 440.0);

    /// The layout sizes that the Ring view adds.
    pub(crate) const FOR_RING: [Self; 3] = [Self::TALL, Self::WIDE, Self::HIGH];

    const fn new(name: &'static str, width: f64, height: f64) -> Self {
        Self { name, size: Size { width, height } }
    }

    /// The layout size for an available space (`room`): the first board in order of preference that fits, else the smallest.
    #[must_use]
    pub(crate) fn for_room(room: Size) -> &'static Self {
        let fits = |(_, least): &(_, Size)| room.width >= least.width && room.height >= least.height;
        Self::choices().into_iter().find(fits).map_or(&Self::ALL[Self::ALL.len() - 1], |(board, _)| board)
    }

    /// The boards in the order in which they are tried, each with the least space that it needs. The square `phone` board appears
    /// twice, because it fills a tall space better than `frame` does.
    fn choices() -> [(&'static Self, Size); 7] {
        let all: &'static [Self; 6] = &Self::ALL;
        let [desk, window, frame, phone, card, stamp] = all.each_ref().map(|board| (board, board.least()));
        let tall = (phone.0, Size { height: window.1.height, ..phone.1 });
        // Scaled down, `card` still fills a narrow and tall space better than `stamp` does, as on a page that is zoomed to 400 %.
        let card = (card.0, Size { width: 270.0, ..card.1 });
        [desk, window, tall, frame, phone, card, stamp]
    }

    /// The layout size of the Datacenters view for an available space (`room`).
    #[must_use]
    pub(crate) fn for_sites(room: Size) -> &'static Self {
        Self::with_further(&Self::FOR_SITES, room)
    }

    /// The layout size of the Ring view for an available space.
    pub(crate) fn for_ring(room: Size) -> &'static Self {
        Self::with_further(&Self::FOR_RING, room)
    }

    /// The last of the `further` boards that fits, unless there is room for a large standard board.
    fn with_further(further: &'static [Self], room: Size) -> &'static Self {
        let board = Self::for_room(room);
        let fits = |own: &&Self| room.width >= own.least().width && room.height >= own.least().height;
        let own = further.iter().rfind(fits);
        own.filter(|_| board.size.width <= Self::WIDE.size.width).unwrap_or(board)
    }

    /// The least space that this board needs to stay legible when it is scaled down, in whole pixels.
    #[must_use]
    pub(crate) fn least(&self) -> Size {
        let width =
            if *self == Self::TALL { NARROWEST_TALL } else { libm::round(self.size.width * SMALLEST) };
        Size { width, height: libm::round(self.size.height * SMALLEST) }
    }

    /// All boards, each with the least space that it needs, in the order of a style sheet's rules: the last one that fits is
    /// shown. The first fits any space.
    pub(crate) fn by_room() -> impl Iterator<Item = (&'static Self, Size)> {
        let [desk, window, smaller @ .., (stamp, _)] = Self::choices();
        let further: &'static [Self; 3] = &Self::FOR_RING;
        let [tall, wide, high] = further.each_ref().map(|board| (board, board.least()));
        let any = Size { width: 0.0, height: 0.0 };
        [(stamp, any)].into_iter().chain(smaller.into_iter().rev()).chain([tall, wide, high, window, desk])
    }
}

impl Fit {
    /// The point of the drawing that lies at a point of its room.
    #[must_use]
    pub fn in_drawing(&self, at: Point) -> Point {
        Point::new((at.x - self.corner.x) / self.scale, (at.y - self.corner.y) / self.scale)
    }

    /// Chooses the board for the available space (`room`), scales it as large as fits, and centres it.
    #[must_use]
    pub(crate) fn new(room: Size) -> Self {
        Self::of(Board::for_room(room), room)
    }

    /// Scales a board as large as fits the available space (`room`), and centres it.
    pub(crate) fn of(board: &'static Board, room: Size) -> Self {
        let Size { width, height } = board.size;
        let scale = (room.width / width).min(room.height / height).max(0.01);
        let corner = Point::new((room.width - width * scale) / 2.0, (room.height - height * scale) / 2.0);
        Self { board, scale, corner }
    }

    /// Converts a point from the board's own coordinates to those of the available space.
    #[must_use]
    pub fn place(&self, at: Point) -> Point {
        Point::new(self.corner.x + at.x * self.scale, self.corner.y + at.y * self.scale)
    }

    /// Converts a hit-test area from the board's own coordinates to those of the available space.
    #[must_use]
    pub fn area(&self, area: Area) -> Area {
        Area { from: self.place(area.from), to: self.place(area.to), reach: area.reach * self.scale, ..area }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_room_gets_the_largest_board_that_fits() {
        let named = |width, height| Board::for_room(Size { width, height }).name;
        assert_eq!(named(1_054.0, 760.0), "desk");
        assert_eq!(named(760.0, 530.0), "window");
        assert_eq!(named(608.0, 280.0), "frame");
        assert_eq!(named(390.0, 400.0), "phone");
        assert_eq!(named(448.0, 520.0), "phone");
        assert_eq!(named(328.0, 262.0), "card");
        assert_eq!(named(296.0, 190.0), "stamp");
        assert_eq!(named(0.0, 0.0), "stamp");
    }

    #[test]
    fn a_board_lies_in_the_middle_of_its_room() {
        let fit = Fit::new(Size { width: 1_920.0, height: 720.0 });
        assert!((fit.scale - 1.0).abs() < 1e-9);
        assert_eq!(fit.place(Point::new(480.0, 360.0)), Point::new(960.0, 360.0));
    }

    #[test]
    fn the_largest_board_needs_its_least_room() {
        assert_eq!(Board::for_room(Size { width: 883.0, height: 662.0 }).name, "desk");
        assert_eq!(Board::for_room(Size { width: 882.0, height: 662.0 }).name, "window");
    }

    #[test]
    fn the_page_has_the_same_rules_as_a_file() {
        let sheet = include_str!("../../../static/figure.css");
        let mut last = 0;
        for (Board { name, .. }, least) in Board::by_room().skip(1) {
            let query = format!("(min-width: {}px) and (min-height: {}px)", least.width, least.height);
            let at = sheet.find(&query).unwrap_or_else(|| panic!("{name}: {query}"));
            assert!(sheet[at..].contains(&format!(".{name} {{")) && at >= last, "{name}, the smallest first");
            last = at;
        }
    }
}
