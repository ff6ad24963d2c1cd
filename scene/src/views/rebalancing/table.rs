//! The table that compares, for each of a few keys, where the ring moves it and where `hash mod nodes` would.

use super::divisors;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead};
use crate::draw::parts::{SMALLEST_TEXT, arrow, is_narrow, left, right};
use crate::facts::modulo::Reassignment;
use crate::facts::movement::{Movement, Phase};
use crate::story::Scene;
use crate::story::detail::Detail;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::{Size, View};
use ringside_core::NodeId;

const HEADER_HEIGHT: f64 = 40.0;
const TOTALS_HEIGHT: f64 = 32.0;
const TALLEST_ROW: f64 = 33.0;
/// The widths of the three columns after the keys' names, as multiples of the font size.
const HASH_COLUMN: f64 = 3.4;
const RING_COLUMN: f64 = 8.2;
const MODULO_COLUMN: f64 = 10.0;
/// The height of the table on a phone, where it has a column instead of a row for each key.
const PHONE_HEIGHT: f64 = 98.0;
/// The height of a row on a phone, where keys whose names are too long for columns get rows.
const PHONE_ROW: f64 = 24.0;
/// The space to the left and to the right of the table on a phone, together.
const PHONE_MARGINS: f64 = 16.0;
const IN_COLUMN: Lettering = Lettering::plain(SMALLEST_TEXT).mono();
/// The maximum width of a node's name. If any name is wider, the table is left out.
const WIDEST_TAG: f64 = 36.0;
/// The opacity of a node's circle if the key stays on that node.
const PALE: f64 = 0.3;

/// The size of the table in a drawing of this size; `None` if there is none.
pub(super) fn size(view: &View<'_>, movement: &Movement, drawing: Size) -> Option<Size> {
    let nodes = || movement.modulo.before.members().iter().chain(movement.modulo.after.members());
    if movement.listed.is_empty()
        || movement.phase(view) == Phase::Aborted
        || nodes().any(|node| node::tag_width(view, *node) > WIDEST_TAG)
    {
        return None;
    }
    if is_narrow(drawing) {
        let has_rows =
            !names_fit_columns(movement, drawing) && drawing.height >= needed_height(movement, drawing);
        let height = if has_rows { height_of_phone_rows(movement) } else { PHONE_HEIGHT };
        return Some(Size::new(drawing.width - PHONE_MARGINS, height));
    }
    let font = font(drawing);
    let names =
        movement.listed.iter().map(|row| left(font).mono().width(row.key.as_str())).fold(0.0, f64::max);
    let columns = font * (HASH_COLUMN + RING_COLUMN + MODULO_COLUMN);
    let width = (names + columns).min(drawing.width * 0.52).max(columns + font * 3.0);
    let height = (HEADER_HEIGHT + TALLEST_ROW * movement.listed.len() as f64 + TOTALS_HEIGHT)
        .min(drawing.height - 8.0);
    Some(Size::new(width, height))
}

/// The height of a drawing in which the table can name its keys; 0 if any height will do.
pub(super) fn needed_height(movement: &Movement, drawing: Size) -> f64 {
    /// The height that the ring keeps above the table.
    const RING: f64 = 300.0;
    if is_narrow(drawing) && !names_fit_columns(movement, drawing) {
        RING + height_of_phone_rows(movement)
    } else {
        0.0
    }
}

fn names_fit_columns(movement: &Movement, drawing: Size) -> bool {
    let pitch = (drawing.width - PHONE_MARGINS) / movement.listed.len() as f64;
    movement.listed.iter().all(|listed| IN_COLUMN.width(listed.key.as_str()) <= pitch - 3.0)
}

fn height_of_phone_rows(movement: &Movement) -> f64 {
    PHONE_ROW * (movement.listed.len() + 1) as f64 + 4.0
}

fn font(drawing: Size) -> f64 {
    /// The smallest drawing that has space for the table in the larger font.
    const LARGE: Size = Size::new(860.0, 440.0);
    if drawing.width < LARGE.width || drawing.height < LARGE.height { 12.0 } else { 14.0 }
}

pub(super) fn draw(scene: &Scene<'_>, movement: &Movement, room: Rect, canvas: &mut Canvas) {
    let has_hashes = !scene.presentation.hidden.has(Detail::Positions);
    let table = Table { view: &scene.view, movement, room, has_hashes };
    let drawing = canvas.size();
    if !is_narrow(drawing) {
        table.draw_rows(canvas);
    } else if names_fit_columns(movement, drawing) || drawing.height < needed_height(movement, drawing) {
        table.draw_columns(canvas);
    } else {
        table.draw_phone_rows(canvas);
    }
}

struct Table<'a> {
    view: &'a View<'a>,
    movement: &'a Movement,
    room: Rect,
    has_hashes: bool,
}

/// A key's node before and after the membership change, either on the ring or under `hash mod nodes`.
#[derive(Clone, Copy)]
struct Cell {
    nodes: [NodeId; 2],
    /// The key's hash modulo the number of nodes, before and after the change; `None` if the cell does not show it.
    remainders: Option<[usize; 2]>,
}

impl Table<'_> {
    fn total_by_modulo(&self) -> String {
        format!("{} would move", self.movement.listed_moves_by_modulo())
    }

    /// Draws the table with a row for each key.
    fn draw_rows(&self, canvas: &mut Canvas) {
        let Self { movement, room, .. } = *self;
        let font = font(canvas.size());
        let bold = Lettering::plain(font).bold();
        let row = (room.size.height - HEADER_HEIGHT - TOTALS_HEIGHT) / movement.listed.len() as f64;
        let radius = (row * 0.38).clamp(LETTERED, font * 0.85);
        let modulo = room.right() - font * MODULO_COLUMN / 2.0;
        let ring = room.right() - font * (MODULO_COLUMN + RING_COLUMN / 2.0);
        let hash = room.right() - font * (MODULO_COLUMN + RING_COLUMN);

        let head = |x: f64, line: f64| Point::new(x, room.top() + font * (0.7 + 1.3 * line));
        canvas.text(head(ring, 0.0), "on the ring", bold, Ink::Text);
        canvas.text(head(modulo, 0.0), "hash mod nodes", bold, Ink::Text);
        canvas.text(head(modulo, 1.0), divisors(movement), Lettering::plain(font - 1.0), Ink::Muted);
        if self.has_hashes {
            canvas.text(head(hash, 1.0), "hash", right(font - 1.0), Ink::Muted);
        }
        let widest = movement
            .listed
            .iter()
            .map(|row| right(font).mono().width(&row.hash.to_string()))
            .fold(0.0, f64::max);
        for (index, listed) in (0..).zip(&movement.listed) {
            let at = |x: f64| Point::new(x, room.top() + HEADER_HEIGHT + row * (f64::from(index) + 0.5));
            let name = Label::new(listed.key.as_str(), left(font).mono(), Ink::Text).down_to(SMALLEST_TEXT);
            canvas.label(&name, at(room.left()), hash - widest - font * 0.6 - room.left());
            if self.has_hashes {
                canvas.text(at(hash), listed.hash.to_string(), right(font).mono(), Ink::Muted);
            }
            let remainders = self.has_hashes.then_some(listed.remainders);
            self.draw_cell(
                Cell { nodes: listed.ring, remainders: None },
                Circle::new(at(ring), radius),
                canvas,
            );
            self.draw_cell(
                Cell { nodes: listed.modulo, remainders },
                Circle::new(at(modulo), radius),
                canvas,
            );
        }

        let rule = Point::new(room.left(), room.bottom() - TOTALS_HEIGHT + 4.0);
        canvas.draw(Mark::line(rule, rule.moved(room.size.width, 0.0)).line_of(Ink::Hair, 1.2));
        let foot = |x: f64| Point::new(x, room.bottom() - TOTALS_HEIGHT * 0.36);
        let moving = movement.listed.iter().filter(|listed| listed.moves_on_the_ring()).count();
        let total = bold.sized(font + 1.5);
        canvas.text(
            foot(ring),
            format!("{moving} {}", if moving == 1 { "moves" } else { "move" }),
            total,
            Ink::Text,
        );
        canvas.text(foot(modulo), self.total_by_modulo(), total, Ink::Text);
    }

    /// Draws `C → F` or `C stays`. The circle `middle` gives the centre of the cell, and the radius for the nodes' circles.
    fn draw_cell(&self, cell: Cell, middle: Circle, canvas: &mut Canvas) {
        let Circle { centre, radius } = middle;
        let [from, to] = cell.nodes;
        let half_width =
            cell.nodes.map(|node| node::tag_width(self.view, node) / 2.0).into_iter().fold(radius, f64::max);
        let reach = radius * 1.3 + half_width;
        let font = font(canvas.size()) - 1.0;
        let number = |canvas: &mut Canvas, index: usize, side: f64| {
            let Some(remainders) = cell.remainders else { return };
            let lettering = if side < 0.0 { right(font) } else { left(font) };
            let at = centre.moved((reach + half_width + 5.0) * side, 0.0);
            canvas.text(at, remainders[index].to_string(), lettering.mono(), Ink::Muted);
        };
        number(canvas, 0, -1.0);
        self.draw_disc(from, Circle::new(centre.moved(-reach, 0.0), radius), from != to, canvas);
        if from == to {
            canvas.text(centre.moved(-radius * 0.6, 0.0), "stays", left(font), Ink::Muted);
            return;
        }
        canvas.draw_all(arrow(
            centre.moved(-radius * 0.85, 0.0),
            centre.moved(radius * 0.85, 0.0),
            Ink::Text,
        ));
        self.draw_disc(to, Circle::new(centre.moved(reach, 0.0), radius), true, canvas);
        number(canvas, 1, 1.0);
    }

    /// Draws the first line of a table for a phone. Such a table shows only `hash mod nodes`, since the ring above it shows the
    /// moves on the ring.
    fn draw_phone_title(&self, canvas: &mut Canvas) {
        const TITLE: f64 = 12.5;
        let Self { movement, room, .. } = *self;
        let at = |x: f64| Point::new(x, room.top() + 9.0);
        canvas.text(at(room.left()), format!("hash {}", divisors(movement)), left(TITLE).bold(), Ink::Text);
        canvas.text(at(room.right()), self.total_by_modulo(), right(TITLE).bold(), Ink::Text);
    }

    /// Draws the table for a phone, with a row for each key.
    fn draw_phone_rows(&self, canvas: &mut Canvas) {
        let Self { movement, room, .. } = *self;
        self.draw_phone_title(canvas);
        let font = font(canvas.size());
        let modulo = room.right() - font * MODULO_COLUMN / 2.0;
        let hash = room.right() - font * (MODULO_COLUMN + 0.6);
        for (index, listed) in (1..).zip(&movement.listed) {
            let at = |x: f64| Point::new(x, room.top() + PHONE_ROW * (f64::from(index) + 0.5));
            let name = Label::new(listed.key.as_str(), left(font).mono(), Ink::Text).down_to(SMALLEST_TEXT);
            canvas.label(&name, at(room.left()), hash - font * HASH_COLUMN - room.left());
            if self.has_hashes {
                canvas.text(at(hash), listed.hash.to_string(), right(font).mono(), Ink::Muted);
            }
            let cell =
                Cell { nodes: listed.modulo, remainders: self.has_hashes.then_some(listed.remainders) };
            self.draw_cell(cell, Circle::new(at(modulo), LETTERED), canvas);
        }
    }

    /// Draws the table for a phone, with a column for each key.
    fn draw_columns(&self, canvas: &mut Canvas) {
        /// The distances from the table's top to its lines: the keys' names, their hashes, and their nodes before and after the
        /// change.
        const LINES: [f64; 4] = [27.0, 39.5, 57.0, 84.0];
        let Self { movement, room, .. } = *self;
        let [names, hashes, before, after] = LINES.map(|down| room.top() + down);
        self.draw_phone_title(canvas);

        let pitch = room.size.width / movement.listed.len() as f64;
        let mut line = |y: f64, words: fn(&Reassignment) -> String, ink: Ink| {
            // The whole line is left out if the text of any key is too wide for its column.
            if movement.listed.iter().all(|listed| IN_COLUMN.width(&words(listed)) <= pitch - 3.0) {
                for (index, listed) in (0..).zip(&movement.listed) {
                    canvas.text(
                        Point::new(room.left() + pitch * (f64::from(index) + 0.5), y),
                        words(listed),
                        IN_COLUMN,
                        ink,
                    );
                }
            }
        };
        line(names, |listed| listed.key.as_str().to_owned(), Ink::Text);
        if self.has_hashes {
            line(hashes, |listed| listed.hash.to_string(), Ink::Muted);
        }
        for (index, listed) in (0..).zip(&movement.listed) {
            let at = |y: f64| Point::new(room.left() + pitch * (f64::from(index) + 0.5), y);
            let moves = listed.moves_by_modulo();
            self.draw_disc(listed.modulo[0], Circle::new(at(before), LETTERED), moves, canvas);
            self.draw_disc(listed.modulo[1], Circle::new(at(after), LETTERED), moves, canvas);
            if moves {
                canvas.draw(arrowhead(at(before), at(after - LETTERED - 1.5), 6.0, Ink::Text));
            }
        }
    }

    fn draw_disc(&self, node: NodeId, disc: Circle, is_strong: bool, canvas: &mut Canvas) {
        let label = self.view.label(node);
        let is_inside = node::TAG.width(label) <= LETTERED * 1.8;
        let outline = if is_inside { disc.mark() } else { node::tag(self.view, node, disc.centre) };
        let filled = outline.fill(Ink::Node(node));
        canvas.draw(if is_strong { filled.line_of(Ink::Rim, 1.0) } else { filled.faded(PALE) });
        let scale = if is_inside { disc.radius / LETTERED } else { 1.0 };
        let ink = if is_strong { Ink::OnNode(node) } else { Ink::Muted };
        canvas.text(disc.centre, label, Lettering::plain(SMALLEST_TEXT * scale).bold(), ink);
    }
}
