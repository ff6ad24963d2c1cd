//! The canvas on which a view draws one layer. It collects the marks, the areas for hit testing, the places at which an author's
//! callouts may point (*pins*), and the space that labels must avoid.

use super::gaps;
use super::geometry::{Rect, Segment};
use super::label::{Label, Text};
use super::mark::{Area, Ink, Lettering, Mark, Point, Shape, Thing};
use super::needs::{Needs, Part};
use super::parts::transform;
use super::placer::{Placer, Weight};
use crate::Size;
use crate::facts::series::RequestKind;
use ringside_core::{Key, NodeId, RequestId, Time};
use std::rc::Rc;

/// A layer: the marks to paint, and the areas for hit testing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layer {
    /// The marks in painting order, bottom first.
    pub marks: Vec<Mark>,
    /// The hit-test areas, bottom first: a later one lies above an earlier one.
    pub areas: Vec<Area>,
}

/// Something that a view draws, and that a callout or a pointer may point at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Pinned {
    Node(NodeId),
    /// A token, identified by its position on the 64-bit ring.
    Token(u64),
    Key(Key),
    Request(RequestId),
    Client(String),
    Datacenter(String),
    /// A row of a workload's timeline: that of the latency of one kind of request, or else that of all requests.
    Bars(Option<RequestKind>),
}

/// A place at which an author's callout may point. A round thing is given by its bounding square.
#[derive(Clone, Debug)]
pub(crate) struct Pin {
    pub(crate) what: Pinned,
    pub(crate) rect: Rect,
    /// In a picture with a time axis, the time that this place stands for. Only a callout that appears at that time points at it.
    pub(crate) moment: Option<Time>,
}

#[derive(Debug)]
pub(crate) struct Canvas {
    size: Size,
    /// Whether [generated commentary](Self::comment), such as headlines and legends, is left out.
    is_bare: bool,
    /// Whether a text that does not fit is left out instead of being cut. The figure then makes room for it elsewhere.
    is_whole: bool,
    needs: Needs,
    underlay: Vec<Mark>,
    marks: Vec<Mark>,
    areas: Vec<Area>,
    pins: Vec<Pin>,
    /// The boxes behind which the lines of the layer above are interrupted, as they are behind a text.
    masks: Vec<Rect>,
    /// The space that labels must avoid. It is computed on demand, since many layers place no labels.
    taken: Option<Taken>,
    /// The layer below this one. Labels avoid what is drawn on it too, and lines are interrupted at its texts.
    below: Option<Rc<Self>>,
    motion: Option<Rc<dyn Motion>>,
}

/// The parts of a picture that move between two events. A view whose layout is expensive stores them in its still layer's canvas,
/// so that an animation frame needs no new layout.
pub(crate) trait Motion: std::fmt::Debug {
    fn draw(&self, now: Time, canvas: &mut Canvas);
}

/// A placer, with the numbers of a canvas's underlay marks and other marks that have been added to it as obstacles.
#[derive(Clone, Debug)]
struct Taken {
    placer: Placer,
    underlay: usize,
    marks: usize,
}

impl Canvas {
    pub(crate) const fn new(size: Size) -> Self {
        Self {
            size,
            is_bare: false,
            is_whole: false,
            needs: Needs::NONE,
            underlay: Vec::new(),
            marks: Vec::new(),
            areas: Vec::new(),
            pins: Vec::new(),

            masks: Vec::new(),
            taken: None,
            below: None,
            motion: None,
        }
    }

    /// A canvas that leaves out [commentary](Self::comment).
    pub(crate) fn bare(size: Size) -> Self {
        Self { is_bare: true, ..Self::new(size) }
    }

    /// The same canvas, on which no text is cut.
    pub(crate) fn without_cuts(self) -> Self {
        Self { is_whole: true, ..self }
    }

    /// The canvas for the next layer.
    pub(crate) fn above(below: Rc<Self>) -> Self {
        let empty = below.part(below.size);
        Self { below: Some(below), ..empty }
    }

    /// Stores the moving parts of the picture, for the canvas [above](Self::above) this one to draw.
    pub(crate) fn leave_motion(&mut self, motion: Rc<dyn Motion>) {
        self.motion = Some(motion);
    }

    /// Draws the moving parts that the layer below has [stored](Self::leave_motion), as they are at the time `now`.
    pub(crate) fn draw_motion(&mut self, now: Time) {
        if let Some(motion) = self.below.as_ref().and_then(|below| below.motion.clone()) {
            motion.draw(now, self);
        }
    }

    /// An empty canvas for a part of this one, with its own origin. See [`paste`](Self::paste).
    pub(crate) fn part(&self, size: Size) -> Self {
        Self { is_bare: self.is_bare, is_whole: self.is_whole, ..Self::new(size) }
    }

    /// The layer that `draw` puts on an empty canvas.
    pub(crate) fn layer_of(size: Size, draw: impl FnOnce(&mut Self)) -> Layer {
        let mut canvas = Self::new(size);
        draw(&mut canvas);
        canvas.into_layer()
    }

    pub(crate) const fn size(&self) -> Size {
        self.size
    }

    pub(crate) const fn is_bare(&self) -> bool {
        self.is_bare
    }

    pub(crate) const fn is_whole(&self) -> bool {
        self.is_whole
    }

    /// Says that the drawing needs this height to show everything.
    pub(crate) const fn need_height(&mut self, height: f64) {
        self.needs.height = self.needs.height.max(height);
    }

    /// Says that the drawing has no room for a part of the story.
    pub(crate) const fn need_below(&mut self, part: Part) {
        self.needs.below = self.needs.below.with(part);
    }

    /// Says that the drawing has no room for the timeline of a workload.
    pub(crate) const fn lack_timeline(&mut self) {
        self.needs.lacks_timeline = true;
    }

    pub(crate) const fn needs(&self) -> Needs {
        self.needs
    }

    /// A label as [`Label::within`] fits it to a width, but without its words if they are cut on a canvas without cuts.
    pub(crate) fn fitted(&self, label: &Label, width: f64) -> Text {
        let mut text = label.within(width);
        if self.is_whole && text.is_cut {
            text.words.clear();
        }
        text
    }

    /// Draws a mark above the earlier ones. An empty text is left out: that is how an author hides a label.
    pub(crate) fn draw(&mut self, mark: Mark) {
        if !matches!(&mark.shape, Shape::Text { text, .. } if text.is_empty()) {
            self.marks.push(mark);
        }
    }

    pub(crate) fn draw_all(&mut self, marks: impl IntoIterator<Item = Mark>) {
        marks.into_iter().for_each(|mark| self.draw(mark));
    }

    /// Draws marks below all those added with [`draw`](Self::draw). Their lines get a gap wherever they would cross a text.
    pub(crate) fn underlay(&mut self, marks: impl IntoIterator<Item = Mark>) {
        self.underlay.extend(marks);
    }

    /// Draws generated commentary: a headline, counter, legend or explanation. It is left out if the author has asked for a
    /// `bare` picture.
    pub(crate) fn comment(&mut self, mark: Mark) {
        if !self.is_bare {
            self.draw(mark);
        }
    }

    /// Draws a text without shortening or moving it, and returns its box.
    pub(crate) fn text(
        &mut self,
        at: Point,
        words: impl Into<String>,
        lettering: Lettering,
        ink: Ink,
    ) -> Rect {
        let words = words.into();
        let rect = lettering.rect(at, &words);
        self.draw(Mark::text(at, words, lettering, ink));
        rect
    }

    /// Draws the first wording of a label that fits `width`, and returns its box. `at` is its centre, unless its lettering has
    /// another anchor.
    ///
    /// If no wording fits, the last is cut with an ellipsis. That would falsify a number, so draw numbers with
    /// [`Label::whole_within`].
    pub(crate) fn label(&mut self, label: &Label, at: Point, width: f64) -> Rect {
        let text = self.fitted(label, width);
        let rect = text.lettering.rect(at, &text.words);
        self.draw(text.at(at));
        rect
    }

    /// Draws the first wording of a centred label for which `find` returns a place, and returns its box.
    pub(crate) fn place(
        &mut self,
        label: &Label,
        find: impl Fn(&Placer, Size) -> Option<Rect>,
    ) -> Option<Rect> {
        let is_whole = self.is_whole;
        for text in label.forms().filter(|text| !(is_whole && text.is_cut)) {
            if let Some(rect) = find(self.placer(), Size::new(text.width(), text.lettering.size)) {
                self.draw(text.at(rect.centre));
                return Some(rect);
            }
        }
        None
    }

    /// Makes a thing selectable within `reach` pixels of a line.
    pub(crate) fn area(&mut self, thing: Thing, line: Segment, reach: f64) {
        self.areas.push(Area { thing, from: line.from, to: line.to, reach });
    }

    /// Makes a thing selectable within `reach` pixels of a point.
    pub(crate) fn spot(&mut self, thing: Thing, at: Point, reach: f64) {
        self.area(thing, Segment::new(at, at), reach);
    }

    /// Records where something is drawn, so that an author's callouts can point at it. If it has several boxes, a callout uses
    /// the largest, or the last of equal ones. If it has points (empty boxes), a callout uses one of the last two points instead.
    pub(crate) fn pin(&mut self, what: Pinned, rect: Rect) {
        self.pins.push(Pin { what, rect, moment: None });
    }

    /// Records where something is at `moment` on a time axis. Only callouts that appear at that moment point at this place.
    pub(crate) fn pin_moment(&mut self, what: Pinned, moment: Time, at: Point) {
        self.pins.push(Pin { what, rect: Rect::point(at), moment: Some(moment) });
    }

    pub(crate) fn pins(&self) -> &[Pin] {
        &self.pins
    }

    /// Makes the lines of the layer above pass behind a box.
    pub(crate) fn mask(&mut self, rect: Rect) {
        self.masks.push(rect);
    }

    /// The placer, in which all marks drawn so far are obstacles. Space that the caller reserves in it stays reserved.
    pub(crate) fn placer(&mut self) -> &mut Placer {
        let taken = self.taken.take().unwrap_or_else(|| self.taken_below());
        let taken = self.with_new_marks(taken);
        &mut self.taken.insert(taken).placer
    }

    /// A placer whose obstacles are only the marks of this canvas and of the layers below, and not the space that is reserved. All
    /// filled or masked boxes are solid in it.
    pub(crate) fn visible(&self) -> Placer {
        let mut placer = self.below.as_ref().map_or_else(|| Placer::new(self.size), |below| below.visible());
        self.masks.iter().for_each(|rect| placer.take(*rect));
        for mark in &self.marks {
            placer.take_mark(mark);
            if let (Shape::Path { points, .. }, Some(Ink::Ground)) = (&mark.shape, mark.fill) {
                placer.take(Rect::around(points));
            }
        }
        placer
    }

    /// A placer with the obstacles of the layers below, and none of this canvas's marks.
    fn taken_below(&self) -> Taken {
        let placer = self.below.as_ref().map_or_else(
            || Placer::new(self.size),
            |below| below.with_new_marks(below.taken.clone().unwrap_or_else(|| below.taken_below())).placer,
        );
        Taken { placer, underlay: 0, marks: 0 }
    }

    /// Adds to a placer the marks that have been drawn since it was last updated.
    fn with_new_marks(&self, Taken { mut placer, underlay, marks }: Taken) -> Taken {
        self.underlay[underlay..].iter().chain(&self.marks[marks..]).for_each(|mark| placer.take_mark(mark));
        Taken { placer, underlay: self.underlay.len(), marks: self.marks.len() }
    }

    /// The boxes of the texts on this canvas and on the layers below.
    pub(crate) fn texts(&self) -> Vec<Rect> {
        let mut texts = self.below.as_ref().map(|below| below.texts()).unwrap_or_default();
        texts.extend(self.underlay.iter().chain(&self.marks).filter_map(Rect::of_text));
        texts
    }

    /// Whether a box would hide some of a text.
    pub(crate) fn hides_a_text(&mut self, rect: Rect) -> bool {
        self.placer().heaviest(rect) == Some(Weight::Text)
    }

    /// Adds the marks, areas and pins of a [part](Self::part), scaled, with its origin at `corner`.
    pub(crate) fn paste(&mut self, mut part: Self, scale: f64, corner: Point) {
        let moved = |at: Point| corner.moved(at.x * scale, at.y * scale);
        transform(&mut part.underlay, scale, corner);
        transform(&mut part.marks, scale, corner);
        self.underlay.append(&mut part.underlay);
        self.marks.append(&mut part.marks);
        self.needs.below = self.needs.below.and(part.needs.below);
        for area in part.areas {
            self.area(area.thing, Segment::new(moved(area.from), moved(area.to)), area.reach * scale);
        }
        for pin in part.pins {
            let size = Size::new(pin.rect.size.width * scale, pin.rect.size.height * scale);
            self.pins.push(Pin { rect: Rect::new(moved(pin.rect.centre), size), ..pin });
        }
    }

    /// A copy of the marks and hit-test areas drawn so far.
    pub(crate) fn layer(&self) -> Layer {
        Layer { marks: [self.gapped_underlay(), self.marks.clone()].concat(), areas: self.areas.clone() }
    }

    pub(crate) fn into_layer(mut self) -> Layer {
        let mut marks = self.gapped_underlay();
        marks.append(&mut self.marks);
        Layer { marks, areas: self.areas }
    }

    fn gapped_underlay(&self) -> Vec<Mark> {
        if self.underlay.is_empty() {
            return Vec::new();
        }
        let mut boxes = self.texts();
        boxes.extend(self.below.iter().flat_map(|below| &below.masks));
        gaps::around(&boxes, &self.underlay)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::geometry::Circle;

    const SIZE: Size = Size::new(200.0, 100.0);
    const PLAIN: Lettering = Lettering::plain(12.0);

    #[test]
    fn a_line_has_a_gap_at_a_text_of_the_layer_below() {
        let mut still = Canvas::new(SIZE);
        still.text(SIZE.centre(), "milk", PLAIN, Ink::Text);
        let mut moving = Canvas::above(Rc::new(still));
        let across = Rect::new(SIZE.centre(), SIZE).midline();
        moving.underlay([across.mark().line_of(Ink::Text, 1.0)]);
        assert_eq!(moving.into_layer().marks.len(), 2, "the two pieces of the line, and not the text");
    }

    #[test]
    fn a_label_avoids_what_is_drawn_and_takes_a_shorter_form_if_it_must() {
        let mut canvas = Canvas::new(SIZE);
        let disc = Circle::new(SIZE.centre(), 45.0);
        canvas.draw(disc.mark().fill(Ink::Text));
        let label = Label::new("the coordinator of this put", PLAIN, Ink::Text).or("coord.");
        let beside = |placer: &Placer, size| placer.first_free(placer.around(disc.grown(4.0), 0.0, size));
        let first = canvas.place(&label, beside).expect("the short form has room");
        let second = canvas.place(&label, beside).expect("there is room for two");
        assert!((first.size.width - PLAIN.width("coord.")).abs() < 1e-9);
        assert!(!first.overlaps(second) && first.distance(disc.centre) > disc.radius);
    }

    #[test]
    fn pins_move_with_their_part_and_a_bare_part_has_no_commentary() {
        let mut canvas = Canvas::bare(SIZE);
        let mut part = canvas.part(SIZE);
        part.pin(Pinned::Node(NodeId(0)), Rect::square(Point::new(10.0, 10.0), 4.0));
        part.comment(Mark::text(Point::default(), "headline", PLAIN, Ink::Text));
        canvas.paste(part, 2.0, Point::new(5.0, 0.0));
        assert_eq!(canvas.pins()[0].rect, Rect::square(Point::new(25.0, 20.0), 8.0));
        assert_eq!(canvas.into_layer().marks, []);
    }
}
