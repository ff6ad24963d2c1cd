//! The labels beside nodes: each node's stored value, and notes beside the value. A label has several alternative *forms*, and gets
//! the most detailed form that fits.

use super::dial::Dial;
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Shape};
use crate::draw::needs::Part;
use crate::draw::parts::transform;
use crate::draw::placer::{ANY_LINES, Placer};
use crate::narration::text;
use ringside_core::NodeId;

/// The gap between a node's value and its notes: `width` if they are side by side, `height` if one is above the other.
const NOTES_GAP: Size = Size::new(6.0, 2.1);

/// One row of a label, drawn around the origin.
#[derive(Clone, PartialEq)]
pub(crate) struct Row {
    pub(crate) marks: Vec<Mark>,
    pub(crate) width: f64,
    pub(crate) height: f64,
}

/// One alternative for a label: a stack of rows, and their total size.
#[derive(Clone, PartialEq)]
pub(crate) struct Form {
    pub(crate) rows: Vec<Row>,
    pub(crate) size: Size,
}

/// The label beside a node. Both lists of alternatives go from the shortest to the most detailed.
pub(crate) struct NodeLabel {
    pub(crate) node: NodeId,
    /// The distance from the middle of the node to its label.
    pub(crate) radius: f64,
    /// The alternatives for the node's value chips, with the node's name if that does not fit into its disc. The first has a dot in
    /// place of the chips.
    pub(crate) values: Vec<Form>,
    pub(crate) has_value: bool,
    /// The alternatives for the notes beside the value. The last one adds the node's role in the request.
    pub(crate) notes: Vec<Form>,
}

/// The alternative that was chosen for a label, and its position.
#[derive(Clone, Copy)]
struct Placed<'a> {
    form: &'a Form,
    rect: Rect,
}

impl Row {
    pub(crate) fn text(words: impl Into<String>, lettering: Lettering, ink: Ink) -> Self {
        let words = words.into();
        let width = lettering.width(&words);
        let height = lettering.size + 2.5;
        Self { marks: vec![Mark::text(Point::default(), words, lettering, ink)], width, height }
    }

    /// Marks that are drawn around the origin, and take up this size.
    pub(crate) const fn of_marks(marks: Vec<Mark>, Size { width, height }: Size) -> Self {
        Self { marks, width, height }
    }

    pub(crate) fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Whether one of the row's texts is cut.
    pub(crate) fn is_cut(&self) -> bool {
        self.marks.iter().any(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text::is_cut(text)))
    }

    /// A word in an outlined box, as drawn for a message that carries no value.
    pub(crate) fn word(word: &str, size: f64) -> Self {
        let lettering = Lettering::plain(size).bold();
        let chip = Chip { text: word, lettering, size: Size::new(lettering.width(word) + 12.0, size + 6.0) };
        Self {
            marks: chip.marks(Point::default(), Finish::Outlined),
            width: chip.size.width,
            height: chip.size.height,
        }
    }

    /// This row, with another one below it.
    pub(crate) fn above(self, lower: Self) -> Self {
        let width = self.width.max(lower.width);
        let height = self.height + lower.height;
        let [up, down] = [-lower.height, self.height].map(|shift| Point::new(0.0, shift / 2.0));
        Self { marks: [self.at(up), lower.at(down)].concat(), width, height }
    }

    pub(crate) const fn width(&self) -> f64 {
        self.width
    }

    /// The row's marks, centred on `at`.
    pub(crate) fn at(mut self, at: Point) -> Vec<Mark> {
        transform(&mut self.marks, 1.0, at);
        self.marks
    }

    /// The row's marks, with the middle of its left edge at `start`.
    pub(crate) fn starting_at(mut self, start: Point) -> Vec<Mark> {
        if self.anchor_text(Anchor::Start) {
            return self.at(start);
        }
        let centre = start.moved(self.width / 2.0, 0.0);
        self.at(centre)
    }

    /// Gives the row an anchor if it is only a text, and returns whether it is. A text is aligned by its anchor rather than by its
    /// estimated width, since the real width depends on the font.
    fn anchor_text(&mut self, anchor: Anchor) -> bool {
        let [Mark { shape: Shape::Text { lettering, .. }, .. }] = &mut self.marks[..] else { return false };
        lettering.anchor = anchor;
        true
    }
}

impl Form {
    pub(crate) fn of(rows: Vec<Row>) -> Self {
        let width = rows.iter().map(|row| row.width).fold(0.0, f64::max);
        Self { size: Size::new(width, rows.iter().map(|row| row.height).sum()), rows }
    }

    /// Draws the label's rows within a box centred on `at`.
    pub(crate) fn draw(&self, at: Point, Alignment { side, down }: Alignment, canvas: &mut Canvas) {
        let mut y = at.y - down * self.size.height / 2.0;
        for mut row in self.rows.iter().cloned() {
            let mut x = at.x + side * (self.size.width - row.width) / 2.0;
            if side != 0.0 && row.anchor_text(if side < 0.0 { Anchor::Start } else { Anchor::End }) {
                x = at.x + side * self.size.width / 2.0;
            }
            let middle = Point::new(x, y + down * row.height / 2.0);
            y += down * row.height;
            canvas.draw_all(row.at(middle));
        }
    }
}

/// How the rows of a label are aligned and stacked within its box.
#[derive(Clone, Copy)]
pub(crate) struct Alignment {
    /// Against the left side (-1), the right side (1), or centred (0).
    side: f64,
    /// From the top downwards (1), or from the bottom upwards (-1).
    down: f64,
}

impl Alignment {
    pub(crate) const CENTRED: Self = Self { side: 0.0, down: 1.0 };

    /// The alignment for a label in `rect`: its rows are flush with the side that faces the node, and stack away from the node.
    fn facing(node: Point, rect: Rect) -> Self {
        let apart = node.x - rect.centre.x;
        Self {
            side: if apart.abs() < rect.size.width * 0.3 { 0.0 } else { apart.signum() },
            down: if rect.bottom() + 6.0 < node.y { -1.0 } else { 1.0 },
        }
    }
}

impl NodeLabel {
    /// Whether a label in `rect` would be read as belonging to this node: every other node must be at least `margin` farther away.
    /// Notes use a larger margin than values, since they do not name their node.
    fn belongs_to_node(&self, dial: &Dial, rect: Rect, margin: f64) -> bool {
        let own = rect.distance(dial.node(self.node)) + margin;
        let others = (0..dial.nodes).map(NodeId).filter(|node| dial.around && *node != self.node);
        others.into_iter().all(|node| own <= rect.distance(dial.node(node)))
    }

    /// The candidate positions for a label at each of these distances from the node. Those outside the ring come first, since
    /// messages need the inside.
    fn places(&self, dial: &Dial, placer: &Placer, size: Size, gaps: &[f64]) -> Vec<Rect> {
        let hub = Circle::new(dial.node(self.node), self.radius);
        let around = |gap: &f64| placer.around(hub.grown(*gap), dial.label_direction(self.node), size);
        let (outside, inside): (Vec<Rect>, Vec<Rect>) = gaps
            .iter()
            .flat_map(around)
            .partition(|rect| rect.centre.distance(dial.centre) > dial.band_outer);
        [outside, inside].concat()
    }

    /// Finds a position for the node's value. `form_index` counts its alternatives: first a dot, then chips of growing width. The
    /// dot and the narrowest chips may cover lines, and those chips may also lie outside the ownership band.
    fn value_place(&self, dial: &Dial, placer: &Placer, size: Size, form_index: usize) -> Option<Rect> {
        /// The number of chip widths that count as narrow. Without them a value could not be read, while wider chips only add to it.
        const NARROW_CHIPS: usize = 2;
        /// How many directions, from straight outwards, are tried outside the band. Only these are still close to the node.
        const OUTSIDE_DIRECTIONS: usize = 3;
        let mut places = self.places(
            dial,
            placer,
            size,
            if dial.has_nodes_at_tokens() { &[0.0, 8.0, 15.0] } else { &[0.0, 8.0] },
        );
        if (1..=NARROW_CHIPS).contains(&form_index) && !dial.has_nodes_at_tokens() {
            let band = Circle::new(dial.node(self.node), dial.band_outer + 5.0 - dial.orbit);
            places.extend(placer.around(band, dial.direction(self.node), size).take(OUTSIDE_DIRECTIONS));
        }
        places.retain(|rect| self.belongs_to_node(dial, *rect, -4.0));
        placer.cheapest(places, None, if form_index <= NARROW_CHIPS { ANY_LINES } else { 0 })
    }

    /// Finds a position for the node's notes: next to its `value` if possible, or else next to its disc.
    fn notes_place(&self, dial: &Dial, placer: &Placer, size: Size, value: Option<Rect>) -> Option<Rect> {
        let joined = value.into_iter().flat_map(|value| {
            let Alignment { side, down } = Alignment::facing(dial.node(self.node), value);
            let flush = (value.size.width - size.width) / 2.0;
            let over = f64::midpoint(value.size.height, size.height) + NOTES_GAP.height;
            let beside = f64::midpoint(value.size.width, size.width) + NOTES_GAP.width;
            let outwards = if side == 0.0 { 1.0 } else { -side };
            let offsets = [
                (side * flush, down * over),
                (outwards * beside, 0.0),
                (side * flush, -down * over),
                (0.0, down * over),
                (-flush, down * over),
                (flush, down * over),
                (-outwards * beside, 0.0),
            ];
            offsets.map(|(x, y)| Rect::new(value.centre.moved(x, y), size))
        });
        let joined = joined.filter(|rect| self.belongs_to_node(dial, *rect, 0.0));
        let is_with_its_node = |rect: &Rect| {
            let is_across_the_band =
                !dial.has_nodes_at_tokens() && rect.centre.distance(dial.centre) > dial.band_outer;
            !is_across_the_band && self.belongs_to_node(dial, *rect, 10.0)
        };
        let apart = self.places(dial, placer, size, &[0.0, 8.0, 17.0]).into_iter().filter(is_with_its_node);
        placer.first_free(joined.chain(apart))
    }
}

/// The rectangles that the values of these nodes will probably occupy. Parts of the picture that are placed earlier try to avoid
/// them.
pub(crate) fn usual_places(dial: &Dial, placer: &Placer, nodes: &[NodeId], width: f64) -> Vec<Rect> {
    let size = Size::new(width, dial.small * 1.8);
    let place = |node: &NodeId| {
        let label = NodeLabel {
            node: *node,
            radius: dial.disc + 4.0,
            values: Vec::new(),
            has_value: false,
            notes: Vec::new(),
        };
        placer.first_free(label.places(dial, placer, size, &[0.0, 8.0]))
    };
    nodes.iter().filter_map(place).collect()
}

/// Places and draws the nodes' labels. All values are placed before any note, so that a note never displaces a value.
pub(crate) fn draw(dial: &Dial, labels: &[NodeLabel], canvas: &mut Canvas) {
    let forms: Vec<&[Form]> = labels.iter().map(|label| &label.values[..]).collect();
    let values = arrange(canvas.placer(), &forms, |index, form_index, size, placer| {
        labels[index].value_place(dial, placer, size, form_index)
    });
    let has_only_dot = |(label, placed): (&NodeLabel, &Option<Placed<'_>>)| {
        label.has_value && placed.is_none_or(|placed| label.values.first() == Some(placed.form))
    };
    if labels.iter().zip(&values).any(has_only_dot) {
        canvas.need_below(Part::Values);
    }
    for (label, Placed { form, rect }) in
        labels.iter().zip(&values).filter_map(|(label, it)| Some((label, (*it)?)))
    {
        // The rows stack away from the node, so that its chips stay next to it.
        form.draw(rect.centre, Alignment::facing(dial.node(label.node), rect), canvas);
        canvas.mask(rect);
    }
    let notes = arrange_notes(canvas.placer(), labels, |index, _, size, placer| {
        labels[index].notes_place(dial, placer, size, values[index].map(|value| value.rect))
    });
    for (label, Placed { form, rect }) in
        labels.iter().zip(notes).filter_map(|(label, it)| Some((label, it?)))
    {
        form.draw(
            rect.centre,
            Alignment { down: 1.0, ..Alignment::facing(dial.node(label.node), rect) },
            canvas,
        );
    }
}

/// Places the nodes' notes. A role that several nodes share is shown at all of them or at none: a fallback without `does not count`,
/// beside one with that note, would seem to count.
fn arrange_notes<'a>(
    placer: &mut Placer,
    labels: &'a [NodeLabel],
    find: impl Fn(usize, usize, Size, &Placer) -> Option<Rect>,
) -> Vec<Option<Placed<'a>>> {
    let mut forms: Vec<&[Form]> = labels.iter().map(|label| &label.notes[..]).collect();
    let role = |forms: &'a [Form]| match forms {
        [.., without, with] => &with.rows[without.rows.len()..],
        _ => &[],
    };
    loop {
        let placed = arrange(placer, &forms, &find);
        let is_whole = |index: usize| placed[index].map(|placed| placed.form) == labels[index].notes.last();
        let unnamed: Vec<&Row> = (0..labels.len())
            .filter(|index| !is_whole(*index))
            .flat_map(|index| role(&labels[index].notes))
            .collect();
        let stands_out = |index: &usize| {
            is_whole(*index) && role(&labels[*index].notes).iter().any(|row| unnamed.contains(&row))
        };
        let Some(index) = (0..labels.len()).find(stands_out) else { return placed };
        forms[index] = &forms[index][..forms[index].len() - 1];
    }
}

/// Chooses and places one of the alternative `forms` of each label. All labels get their shortest form before any gets a more
/// detailed one. `find` looks for a position, given the label's index, the form's index and the form's size.
fn arrange<'a>(
    placer: &mut Placer,
    forms: &[&'a [Form]],
    find: impl Fn(usize, usize, Size, &Placer) -> Option<Rect>,
) -> Vec<Option<Placed<'a>>> {
    let mut placed: Vec<Option<Placed<'a>>> = vec![None; forms.len()];
    for form_index in 0..forms.iter().map(|forms| forms.len()).max().unwrap_or(0) {
        for (index, forms) in forms.iter().enumerate() {
            let is_new =
                |form: &&Form| !form.rows.is_empty() && placed[index].is_none_or(|old| old.form != *form);
            let Some(form) = forms.get(form_index).filter(is_new) else { continue };
            let found = placer.trying(|placer| {
                let others = placed.iter().enumerate().filter(|(other, _)| *other != index);
                // Labels side by side need more room than one above the other.
                others
                    .filter_map(|(_, other)| *other)
                    .for_each(|other| placer.take(other.rect.padded(3.0, 0.0)));
                find(index, form_index, form.size, placer)
            });
            placed[index] = found.map(|rect| Placed { form, rect }).or(placed[index]);
        }
    }
    placed
}
