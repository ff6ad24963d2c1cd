//! The labels beside nodes: each node's stored value, and notes beside the value. A label has several alternative *forms*, and gets
//! the most detailed form that fits.

use super::chips::FEWEST_LETTERS;
use super::dial::Dial;
use super::row::Row;
use crate::Size;
use crate::draw::advances::MONO;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Segment;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point};
use crate::draw::needs::Part;
use crate::draw::placer::{ANY_LINES, Placer};
use ringside_core::NodeId;
use std::collections::BTreeMap;

/// The gap between a node's value and its notes: `width` if they are side by side, `height` if one is above the other.
const NOTES_GAP: Size = Size::new(6.0, 2.1);

/// How many forms of a value count as narrow. Without them it could not be read, while wider chips only add to it.
const NARROW_CHIPS: usize = 2;
/// How many forms of a node's notes have only the most important ones: its state or hint, and that it coordinates.
const LEADING_NOTES: usize = 3;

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
    /// The alternatives for the node's value chips, with the node's name if that does not fit into its disc.
    pub(crate) values: Vec<Form>,
    pub(crate) has_value: bool,
    /// The texts of the chips, before any is shortened.
    pub(crate) spelling: Vec<String>,
    /// The alternatives for the notes beside the value.
    pub(crate) notes: Vec<Form>,
    /// The rows of the notes that give the node's role as a fallback or in a read repair.
    pub(crate) role: Vec<Row>,
    /// The room that was [allotted](Allotted) to the most important notes.
    pub(crate) allotted: Option<Rect>,
    /// Whether the value may only stand outside the band, also for a node that is inside it.
    pub(crate) keeps_outside: bool,
}

/// The room that is kept for the nodes' labels while other parts are placed.
#[derive(Default)]
pub(crate) struct Allotted {
    values: BTreeMap<NodeId, Rect>,
    notes: BTreeMap<NodeId, Rect>,
}

/// The alternative that was chosen for a label, and its position.
#[derive(Clone, Copy)]
struct Placed<'a> {
    form: &'a Form,
    rect: Rect,
}

impl Form {
    pub(crate) fn of_notes(dial: &Dial, lines: &[String]) -> Self {
        let lines = lines.iter().filter(|words| !words.is_empty());
        Self::of(
            lines.map(|words| Row::text(words, Lettering::plain(dial.small - 0.5), Ink::Muted)).collect(),
        )
    }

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
    /// An empty label beside a disc of this radius.
    pub(crate) fn new(node: NodeId, disc: f64) -> Self {
        let radius = disc + (disc * 0.2).clamp(2.5, 5.0);
        Self {
            node,
            radius,
            values: Vec::new(),
            has_value: false,
            spelling: Vec::new(),
            notes: Vec::new(),
            role: Vec::new(),
            allotted: None,
            keeps_outside: false,
        }
    }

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

    /// The positions just outside the ownership band, for a node that is inside it.
    fn beyond_band(&self, dial: &Dial, placer: &Placer, size: Size, gaps: &[f64]) -> Vec<Rect> {
        /// How many directions, from straight outwards, are still close to the node.
        const DIRECTIONS: usize = 9;
        let gaps = if dial.has_nodes_at_tokens() { &[] } else { gaps };
        let band = Circle::new(dial.node(self.node), dial.band_outer + 5.0 - dial.orbit);
        let around =
            |gap: &f64| placer.around(band.grown(*gap), dial.direction(self.node), size).take(DIRECTIONS);
        gaps.iter().flat_map(around).collect()
    }

    /// Finds a position for the node's value. `form_index` counts its alternatives: chips of growing width. Only the
    /// narrowest may cover a line.
    fn value_place(&self, dial: &Dial, placer: &Placer, size: Size, form_index: usize) -> Option<Rect> {
        let places = self.value_places(dial, placer, size);
        if form_index > 0 || self.keeps_outside {
            return placer.first_free(places);
        }
        // A node without its value would seem to hold none, so the narrowest form may also stand further off.
        let further = || {
            [
                self.beyond_band(dial, placer, size, &[12.0, 24.0]),
                self.places(dial, placer, size, &[18.0, 26.0]),
            ]
            .concat()
        };
        placer.cheapest(places, None, ANY_LINES).or_else(|| {
            placer.cheapest(
                further().into_iter().filter(|rect| self.belongs_to_node(dial, *rect, 0.0)),
                None,
                ANY_LINES,
            )
        })
    }

    fn value_places(&self, dial: &Dial, placer: &Placer, size: Size) -> Vec<Rect> {
        let mut places = self.places(
            dial,
            placer,
            size,
            if dial.has_nodes_at_tokens() { &[0.0, 8.0, 15.0] } else { &[0.0, 8.0] },
        );
        places.extend(self.beyond_band(dial, placer, size, &[0.0]));
        if self.keeps_outside {
            // At the top or bottom of a low picture, the only room is beside the band.
            let gaps = [8.0, 15.0, 26.0, 36.0];
            let further = if dial.has_nodes_at_tokens() { Self::places } else { Self::beyond_band };
            places.extend(further(self, dial, placer, size, &gaps));
            places.retain(|rect| rect.distance(dial.centre) > dial.band_outer);
        }
        places.retain(|rect| self.belongs_to_node(dial, *rect, -4.0));
        places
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
                // Below the value but further out, a note is clear of the band, and leaves the room above to the client.
                (side * flush + outwards * dial.small, down * over),
                (side * flush + outwards * dial.small * 2.0, down * over),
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
        let apart =
            self.places(dial, placer, size, &[0.0, 8.0, 17.0, 27.0]).into_iter().filter(is_with_its_node);
        let is_off_value = |rect: &Rect| value.is_none_or(|value| !value.grown(2.0).overlaps(*rect));
        let allotted = self.allotted.map(|room| Rect::new(dial.node(self.node), size).kept_within(room));
        let beyond = self
            .beyond_band(dial, placer, size, &[0.0, 14.0, 28.0])
            .into_iter()
            .filter(|rect| self.belongs_to_node(dial, *rect, 10.0));
        placer.first_free(joined.chain(apart.chain(beyond).chain(allotted).filter(is_off_value)))
    }
}

impl Allotted {
    /// Allots room for a value of this many letters beside each of the `holders`.
    pub(crate) fn values(dial: &Dial, holders: &[NodeId], letters: usize, placer: &mut Placer) -> Self {
        let font_size = dial.small - 0.5;
        let mut allotted = Self::default();
        for node in holders {
            let place = |letters: usize| {
                let size = Size::new((letters as f64 + 1.2) * font_size * MONO, font_size + 8.0);
                NodeLabel::new(*node, dial.disc).value_place(dial, placer, size, 0)
            };
            if let Some(rect) = place(letters).or_else(|| place(FEWEST_LETTERS)) {
                placer.allot(rect);
                allotted.values.insert(*node, rect);
            }
        }
        allotted
    }

    /// Allots room for a node's most important notes, unless they have some.
    pub(crate) fn add_notes(&mut self, dial: &Dial, node: NodeId, lines: &[String], placer: &mut Placer) {
        let size = Form::of_notes(dial, lines).size;
        let place =
            NodeLabel::new(node, dial.disc).notes_place(dial, placer, size, self.values.get(&node).copied());
        if let Some(rect) = place.filter(|_| !self.notes.contains_key(&node)) {
            placer.allot(rect);
            self.notes.insert(node, rect);
        }
    }

    pub(crate) fn notes_of(&self, node: NodeId) -> Option<Rect> {
        self.notes.get(&node).copied()
    }
}

/// Places and draws the nodes' labels, in the room that was [allotted](Allotted) to them and whatever else is still free.
pub(crate) fn draw(dial: &Dial, labels: &[NodeLabel], canvas: &mut Canvas) {
    canvas.placer().release();
    let mut values = arrange_values(dial, labels, canvas.placer());
    if dial.below.has(Part::Values) {
        shorten_alike(dial, labels, &mut values);
    }
    if labels.iter().zip(&values).any(|(label, placed)| label.has_value && placed.is_none_or(is_cut)) {
        canvas.need_below(Part::Values);
    }
    for (label, Placed { form, rect }) in
        labels.iter().zip(&values).filter_map(|(label, it)| Some((label, (*it)?)))
    {
        // The rows stack away from the node, so that its chips stay next to it.
        form.draw(rect.centre, Alignment::facing(dial.node(label.node), rect), canvas);
        canvas.mask(rect);
        // Across the band, a value needs a line to its node.
        if !dial.has_nodes_at_tokens() && dial.around && rect.distance(dial.centre) > dial.band_outer {
            let leader = Segment::new(dial.node(label.node), rect.grown(-2.0).nearest(dial.node(label.node)));
            canvas
                .underlay([Mark::line(leader.along(label.radius - 2.0), leader.to).line_of(Ink::Muted, 0.9)]);
        }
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

/// Whether each of these labels that has a value would find room for it.
pub(crate) fn all_fit(dial: &Dial, labels: &[NodeLabel], placer: &Placer) -> bool {
    let mut placer = placer.clone();
    placer.release();
    let placed = arrange_values(dial, labels, &mut placer);
    let is_empty = |label: &NodeLabel| label.values.iter().all(|form| form.rows.is_empty());
    labels.iter().zip(placed).all(|(label, placed)| placed.is_some() || is_empty(label))
}

fn is_cut(placed: Placed<'_>) -> bool {
    placed.form.rows.iter().any(|row| row.is_cut)
}

/// Shortens a value at every node as much as at any. In two spellings, it would look like two values.
fn shorten_alike<'a>(dial: &Dial, labels: &'a [NodeLabel], values: &mut [Option<Placed<'a>>]) {
    let cut_form = |(label, placed): (&NodeLabel, &Option<Placed<'_>>)| {
        let placed = placed.filter(|placed| is_cut(*placed))?;
        label.values.iter().position(|form| form == placed.form)
    };
    let cuts: Vec<Option<usize>> = labels.iter().zip(&*values).map(cut_form).collect();
    for (label, placed) in labels.iter().zip(values) {
        let alike = labels.iter().zip(&cuts).filter(|(other, _)| other.spelling == label.spelling);
        let shortest = alike.filter_map(|(_, cut)| *cut).min().and_then(|index| label.values.get(index));
        if let Some((form, placed)) =
            shortest.zip(placed.as_mut()).filter(|(form, it)| form.size.width <= it.form.size.width)
        {
            *placed =
                Placed { form, rect: Rect::new(dial.node(label.node), form.size).kept_within(placed.rect) };
        }
    }
}

/// Places the nodes' values, each as wide as it can be without taking the room of a node's most important notes.
fn arrange_values<'a>(dial: &Dial, labels: &'a [NodeLabel], placer: &mut Placer) -> Vec<Option<Placed<'a>>> {
    let find = |index: usize, form_index, size, placer: &Placer| {
        labels[index].value_place(dial, placer, size, form_index)
    };
    let first = |forms: &'a [Form], count: usize| &forms[..forms.len().min(count)];
    let unplaced = vec![None; labels.len()];
    let narrow: Vec<_> = labels.iter().map(|label| first(&label.values, NARROW_CHIPS)).collect();
    let narrow = placer.trying(|placer| {
        labels.iter().filter_map(|label| label.allotted).for_each(|room| placer.take_line(room.midline(), 1));
        arrange(placer, &narrow, unplaced.clone(), find)
    });
    let notes = placer.trying(|placer| {
        narrow.iter().flatten().for_each(|value| placer.take(value.rect));
        let forms: Vec<_> = labels.iter().map(|label| first(&label.notes, LEADING_NOTES)).collect();
        arrange(placer, &forms, unplaced, |index, _, size, placer| {
            labels[index].notes_place(dial, placer, size, narrow[index].map(|value| value.rect))
        })
    });
    let wide: Vec<_> =
        labels.iter().map(|label| label.values.get(NARROW_CHIPS..).unwrap_or_default()).collect();
    arrange(placer, &wide, narrow.clone(), |index, _, size, placer| {
        let keeps_room = |rect: Rect, of: usize| match notes[of] {
            Some(note) if of == index => {
                labels[of].notes_place(dial, placer, note.form.size, Some(rect)).is_some()
            }
            Some(note) => !note.rect.grown(2.0).overlaps(rect),
            None => true,
        };
        let in_place = narrow[index].map(|it| Rect::new(it.rect.centre, size));
        // A value does not grow into the ring's middle, and inside the ring its far end must not seem to belong to another node.
        let is_outside = |rect: Rect| rect.centre.distance(dial.centre) > dial.band_outer;
        let may_be_inside = !dial.has_nodes_at_tokens() || !in_place.is_some_and(is_outside);
        let is_plain = |rect: &Rect| {
            is_outside(*rect) || may_be_inside && labels[index].belongs_to_node(dial, *rect, dial.small * 2.5)
        };
        let mut places = labels[index]
            .value_places(dial, placer, size)
            .into_iter()
            .filter(is_plain)
            .chain(in_place.filter(|rect| labels[index].belongs_to_node(dial, *rect, 0.0)));
        // Outside the ring, the only lines are the walk and a partition, which a value may interrupt.
        let limit = |rect: &Rect| {
            if Some(*rect) == in_place && rect.distance(dial.centre) > dial.band_outer {
                ANY_LINES
            } else {
                0
            }
        };
        places.find(|rect| {
            placer.allows(*rect, limit(rect)) && (0..notes.len()).all(|of| keeps_room(*rect, of))
        })
    })
}

/// Places the nodes' notes. A role that several nodes share is shown at all of them or at none: a fallback without `does not count`,
/// beside one with that note, would seem to count.
fn arrange_notes<'a>(
    placer: &mut Placer,
    labels: &'a [NodeLabel],
    find: impl Fn(usize, usize, Size, &Placer) -> Option<Rect>,
) -> Vec<Option<Placed<'a>>> {
    let mut forms: Vec<&[Form]> = labels.iter().map(|label| &label.notes[..]).collect();
    loop {
        let placed = arrange(placer, &forms, vec![None; labels.len()], &find);
        let has = |index: usize, row: &Row| placed[index].is_some_and(|it| it.form.rows.contains(row));
        let is_lacking =
            |row: &Row| (0..labels.len()).any(|other| labels[other].role.contains(row) && !has(other, row));
        let stands_out =
            |index: &usize| labels[*index].role.iter().any(|row| has(*index, row) && is_lacking(row));
        let Some(index) = (0..labels.len()).find(stands_out) else { return placed };
        forms[index] = &forms[index][..forms[index].len() - 1];
    }
}

/// Improves the `placed` labels with their alternative `forms`. All labels get their shortest form before any gets a more
/// detailed one. `find` looks for a position, given the label's index, the form's index and the form's size.
fn arrange<'a>(
    placer: &mut Placer,
    forms: &[&'a [Form]],
    mut placed: Vec<Option<Placed<'a>>>,
    find: impl Fn(usize, usize, Size, &Placer) -> Option<Rect>,
) -> Vec<Option<Placed<'a>>> {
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
