//! A client outside the ring: a person icon with the client's name (the *figure*), a box with its request and the answer (the
//! *card*), and an arrow to or from the node that it contacts.

mod fixed_place;

pub(crate) use fixed_place::FixedPlace;

use super::dial::Dial;
use crate::Size;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Thing, arrowhead};
use crate::draw::needs::Part;
use crate::draw::placer::{ANY_LINES, Placer};
use ringside_core::{NodeId, RequestId};
use std::f64::consts::PI;

/// The space between a card's text and its outline: at the sides, and above and below.
const PADDING: Size = Size::new(7.0, 4.0);
/// The space between a client's icon and its card.
const GAP: f64 = 5.0;
/// The lengths, in pixels, that are tried first for the arrow between a client and its node.
const NEAR: [f64; 3] = [34.0, 22.0, 52.0];
/// The arrow lengths that are tried if a client does not fit near its node.
const FAR: [f64; 4] = [72.0, 96.0, 130.0, 180.0];
/// How many of the [`Placer`]'s directions around a node are tried for a client. The remaining directions point into the ring.
const DIRECTIONS: usize = 19;
/// The least length of a client's arrow, in pixels. A shorter one would be little more than its head.
const SHORTEST_ARROW: f64 = 14.0;
/// About how far a badge reaches beyond its node's disc, in pixels.
const BADGE_REACH: f64 = 9.0;
/// A picture of less height than this, in pixels, cannot spare the usual margin around its clients.
const LOW_PICTURE: f64 = 300.0;

/// The empty card of a client that has space only for its icon.
static NO_CARD: Form = Form { first: Vec::new(), now: Vec::new(), last: Vec::new() };

pub(crate) struct Client {
    /// The client's name in the scenario, by which callouts refer to it.
    pub(crate) name: String,
    pub(crate) label: String,
    /// The client's request; `None` for a hypothetical request that is not part of the run.
    pub(crate) request: Option<RequestId>,
    /// The node that the client contacts.
    pub(crate) via: NodeId,
    /// The lines between the sides of a partition. The client stands on the side of `via`, unless that side has no room at all.
    pub(crate) walls: Vec<Segment>,
    /// The alternative texts of the client's card, from the most detailed to the shortest.
    pub(crate) forms: Vec<Form>,
    /// Whether a node has answered, so that the arrow points to the client. A client that gave up waiting has no such answer.
    pub(crate) is_answered: bool,
    /// Whether the request failed or got a wrong answer.
    pub(crate) is_alarm: bool,
    /// Whether the client's request is an earlier one that the picture is not about. Such a client is drawn pale, except that a
    /// failure or wrong answer keeps the alarm colour.
    pub(crate) is_aside: bool,
}

/// The lines of a client's card at one level of detail: while its request is pending, as they are now, and once the request has ended.
#[derive(Clone, PartialEq)]
pub(crate) struct Form {
    pub(crate) first: Vec<Line>,
    pub(crate) now: Vec<Line>,
    pub(crate) last: Vec<Line>,
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Line {
    Request(String),
    Answer(String),
    Remark(String),
}

/// The side of the client's icon on which its card lies.
#[derive(Clone, Copy)]
enum Side {
    Right,
    Left,
    Below,
    Above,
}

/// The position of a client's icon, card and arrow, with the card's text that fits there.
struct Place<'a> {
    form: &'a Form,
    figure: Rect,
    /// The space for the card, large enough for the answer that is still to come.
    card: Rect,
    /// The arrow from the client's icon to its node.
    arrow: Segment,
}

/// How many compromises are accepted when a client is placed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Compromise {
    /// The client covers nothing, is nearer to its node than to any other, and its arrow crosses no disc or text.
    Clean,
    /// The client's arrow may pass behind values and texts.
    Passing,
    /// The client may also cover lines.
    Covering,
    /// The client may be inside the ring, provided that it covers nothing.
    Inside,
    /// The client may also stand on another side of a partition than its node.
    Anywhere,
}

impl Compromise {
    /// All variants, from the strictest to the most permissive.
    const ALL: [Self; 5] = [Self::Clean, Self::Passing, Self::Covering, Self::Inside, Self::Anywhere];
}

impl Line {
    pub(crate) fn words(&self) -> &str {
        let (Self::Request(words) | Self::Answer(words) | Self::Remark(words)) = self;
        words
    }

    const fn lettering(&self, dial_small: f64) -> Lettering {
        let plain = Lettering::plain(dial_small - 0.5).anchor(Anchor::Start);
        match self {
            Self::Request(_) => plain.mono(),
            Self::Answer(_) => plain.bold(),
            Self::Remark(_) => plain,
        }
    }
}

impl Form {
    /// The size that the card needs both before and after the answer arrives. `small` is the font size of small text.
    pub(crate) fn size(&self, small: f64) -> Size {
        let sizes = [&self.first, &self.now, &self.last].map(|lines| card_size(small, lines));
        sizes.into_iter().fold(Size::new(0.0, 0.0), |all, size| {
            Size::new(all.width.max(size.width), all.height.max(size.height))
        })
    }

    /// A copy of the card's text without `line`.
    pub(crate) fn without(&self, line: Option<&Line>) -> Self {
        let others = |lines: &[Line]| lines.iter().filter(|own| Some(*own) != line).cloned().collect();
        Self { first: others(&self.first), now: others(&self.now), last: others(&self.last) }
    }
}

fn line_height(small: f64) -> f64 {
    small * 1.3
}

pub(crate) fn card_size(small: f64, lines: &[Line]) -> Size {
    let widest = lines.iter().map(|line| line.lettering(small).width(line.words())).fold(0.0, f64::max);
    Size::new(widest + PADDING.width * 2.0, line_height(small) * lines.len() as f64 + PADDING.height * 2.0)
}

/// Draws a client's card, unless it has no lines. The card is drawn in `ink`, except that the alarm colour applies only to the
/// outline and the answer.
pub(crate) fn draw_card(small: f64, card: Rect, lines: &[Line], ink: Ink, canvas: &mut Canvas) {
    if !lines.is_empty() {
        canvas.draw(card.plaque().fill(Ink::Ground).line_of(ink, 1.2));
    }
    for (row, line) in (0..).zip(lines) {
        let at =
            card.corner().moved(PADDING.width, PADDING.height + line_height(small) * (f64::from(row) + 0.5));
        let ink = match line {
            Line::Request(_) | Line::Remark(_) if ink == Ink::Alarm => Ink::Text,
            Line::Request(_) | Line::Remark(_) | Line::Answer(_) => ink,
        };
        canvas.text(at, line.words(), line.lettering(small), ink);
    }
}

/// The area that clients must stay within. Its margin leaves space for a frame around the picture, and is narrower in a picture of
/// little height.
fn usable_area(picture: Size) -> Rect {
    Rect::new(picture.centre(), picture).grown(if picture.height < LOW_PICTURE { -3.0 } else { -6.0 })
}

/// The height of a client's person icon.
fn person_height(dial: &Dial) -> f64 {
    (dial.disc * 1.2).clamp(15.0, 34.0)
}

/// The person icon, a head above shoulders, fitted into a square.
pub(crate) fn person(square: Rect, ink: Ink) -> [Mark; 2] {
    let side = square.size.height;
    let feet = Point::new(square.centre.x, square.bottom());
    let shoulders: Vec<Point> =
        (0..=10).map(|step| feet.polar(side * 0.44, PI * (f64::from(step) / 10.0 - 0.5))).collect();
    [Mark::circle(feet.moved(0.0, -side * 0.75), side * 0.24).fill(ink), Mark::polygon(&shoulders).fill(ink)]
}

impl Client {
    fn name_lettering(dial: &Dial) -> Lettering {
        Lettering::plain(dial.small).bold()
    }

    fn figure_size(&self, dial: &Dial) -> Size {
        let width = Self::name_lettering(dial).width(&self.label).max(person_height(dial));
        Size::new(width, person_height(dial) + if self.label.is_empty() { 0.0 } else { dial.small + 3.0 })
    }

    /// Finds a position for the client with the most detailed card that fits near its node. A position far from the node is preferred
    /// to the shortest card.
    fn place(&self, dial: &Dial, placer: &Placer, compromise: Compromise) -> Option<Place<'_>> {
        let (fuller, tersest) = self.forms.split_at(self.forms.len().saturating_sub(1));
        let tries = [(fuller, &NEAR[..]), (fuller, &FAR), (tersest, &NEAR), (tersest, &FAR)];
        tries.into_iter().find_map(|(forms, lengths)| {
            forms.iter().find_map(|form| {
                lengths.iter().find_map(|length| self.place_at(dial, placer, form, *length, compromise))
            })
        })
    }

    /// The position that needs the fewest compromises. A client's answer comes first, so if it has no place outside the ring, it takes
    /// the room that is allotted to the nodes' labels.
    fn best_place(&self, dial: &Dial, placer: &mut Placer) -> Option<Place<'_>> {
        let (outside, others) = Compromise::ALL.split_at(3);
        let with = |compromises: &[Compromise], placer: &Placer| {
            compromises.iter().find_map(|it| self.place(dial, placer, *it))
        };
        with(outside, placer).or_else(|| {
            placer.release();
            with(outside, placer)
                .or_else(|| with(others, placer))
                .or_else(|| self.place_without_card(dial, placer))
        })
    }

    /// The last resort: a position for the client's icon without a card.
    fn place_without_card(&self, dial: &Dial, placer: &Placer) -> Option<Place<'_>> {
        let at = |length: &f64| self.place_at(dial, placer, &NO_CARD, *length, Compromise::Passing);
        NEAR.iter().chain(&FAR).find_map(at)
    }

    /// A position at which the client covers nothing and has more than its shortest card.
    fn roomy_place(&self, dial: &Dial, placer: &Placer) -> Option<Place<'_>> {
        self.place(dial, placer, Compromise::Clean).filter(|place| self.forms.last() != Some(place.form))
    }

    /// Finds a position for the client with the card `form`, about `length` pixels from its node.
    fn place_at<'a>(
        &self,
        dial: &Dial,
        placer: &Placer,
        form: &'a Form,
        length: f64,
        compromise: Compromise,
    ) -> Option<Place<'a>> {
        let node = Circle::new(dial.node(self.via), dial.disc + 5.0);
        let size = form.size(dial.small);
        let limit =
            if matches!(compromise, Compromise::Covering | Compromise::Anywhere) { ANY_LINES } else { 0 };
        let has_room = |rect: Rect| {
            (compromise == Compromise::Inside || rect.distance(dial.centre) > dial.band_outer)
                && placer.allows(rect, limit)
        };
        let to_band = (dial.band_outer - dial.orbit - node.radius).max(0.0);
        let figures =
            placer.around(node.grown(to_band + length), dial.direction(self.via), self.figure_size(dial));
        let directions = if compromise == Compromise::Inside { usize::MAX } else { DIRECTIONS };
        let picture = usable_area(placer.size());
        let figures = figures.take(directions).filter(|figure| placer.allows(*figure, ANY_LINES));
        for figure in figures.map(|figure| figure.kept_within(picture)).filter(|figure| has_room(*figure)) {
            let Some(arrow) = self.arrow(dial, placer, figure, node, compromise) else { continue };
            for side in Side::in_order_of_preference(figure.centre, dial.centre) {
                let card = side.card(figure, size, placer.size());
                if has_room(card)
                    && !card.overlaps(figure.grown(GAP - 1.0))
                    && !arrow.crosses(card.grown(3.0))
                {
                    return Some(Place { form, figure, card, arrow });
                }
            }
        }
        None
    }

    /// The arrow from the client's icon at `figure` to the circle around its node; `None` if that arrow is too short, or needs
    /// more than `compromise` allows.
    fn arrow(
        &self,
        dial: &Dial,
        placer: &Placer,
        figure: Rect,
        node: Circle,
        compromise: Compromise,
    ) -> Option<Segment> {
        // Beside the icon, the box of a long name is empty.
        let icon = Rect::new(
            figure.centre,
            Size { width: figure.size.width.min(person_height(dial) * 2.0), ..figure.size },
        );
        let is_above_name = node.centre.y < figure.bottom() - dial.small - 3.0;
        let start = if is_above_name { icon } else { figure }.grown(3.0).nearest(node.centre);
        let arrow = Segment::new(start, Segment::new(node.centre, start).along(node.radius));
        let is_beyond_a_wall =
            self.walls.iter().any(|wall| wall.meets(Segment::new(node.centre, figure.centre)));
        let is_nearer = |other: NodeId| figure.distance(dial.node(other)) < figure.distance(node.centre);
        let is_inside_the_band = arrow.at(0.5).distance(dial.centre) < dial.band_outer + 3.0;
        let is_clean = || {
            !(dial.has_nodes_at_tokens()
                && (is_inside_the_band || (0..dial.nodes).map(NodeId).any(is_nearer)))
                && placer.is_open(Segment::new(arrow.from, arrow.reversed().along(2.0)))
        };
        // An answer whose head is behind a badge would seem to end at that badge's node.
        let has_hidden_head = || !placer.is_open(Segment::new(arrow.from, arrow.along(SHORTEST_ARROW)));
        // An arrow that comes out from behind another node or its badge would seem to be that node's.
        let passes_a_node = || {
            dial.tokens()
                .any(|token| token.node != self.via && arrow.distance(token.at) < token.radius + BADGE_REACH)
        };
        // An arrow across the ring would look like a message between nodes.
        let crosses_the_ring =
            arrow.distance(dial.centre) < dial.orbit - 3.0 && compromise != Compromise::Inside;
        if arrow.length() < SHORTEST_ARROW
            || crosses_the_ring
            || compromise != Compromise::Anywhere
                && (is_beyond_a_wall || has_hidden_head() || passes_a_node())
            || compromise == Compromise::Clean && !is_clean()
        {
            return None;
        }
        Some(arrow)
    }

    fn draw(&self, dial: &Dial, place: &Place<'_>, canvas: &mut Canvas) {
        let plain = if self.is_aside { Ink::Muted } else { Ink::Text };
        let ink = if self.is_alarm { Ink::Alarm } else { plain };
        let (width, head) = if self.is_aside { (1.2, 7.0) } else { (2.2, 10.0) };
        let arrow = if self.is_answered { place.arrow.reversed() } else { place.arrow };
        let shaft = Mark::line(arrow.from, arrow.reversed().along(6.0)).line_of(ink, width);
        canvas.underlay([shaft, arrowhead(arrow.from, arrow.to, head, ink)]);

        let figure = place.figure;
        let side = person_height(dial);
        canvas.draw_all(person(
            Rect::square(Point::new(figure.centre.x, figure.top() + side / 2.0), side),
            plain,
        ));
        let name = Point::new(figure.centre.x, figure.bottom() - dial.small / 2.0);
        canvas.text(name, &self.label, Self::name_lettering(dial), plain);
        canvas.pin(Pinned::Client(self.name.clone()), figure);

        let card = anchored(figure, place.card, card_size(dial.small, &place.form.now));
        draw_card(dial.small, card, &place.form.now, ink, canvas);
        if let Some(request) = self.request {
            canvas.area(Thing::Request(request), card.midline(), card.size.height / 2.0);
            canvas.pin(Pinned::Request(request), card);
        }
    }
}

impl Place<'_> {
    /// Reserves the space of the client's icon, arrow and card, including the space for the answer that is still to come.
    fn take(&self, placer: &mut Placer) {
        // A node's label right beside the icon or below the name would seem to be the client's.
        let Rect { centre, size } = self.figure.padded(5.0, 3.0);
        placer.take(Rect::new(centre.moved(0.0, 3.0), size));
        placer.take(self.card);
        for part in [0.15, 0.4, 0.65, 0.9] {
            placer.take(Rect::square(self.arrow.at(part), 4.0));
        }
        placer.take_line(self.arrow, 1);
    }
}

impl Side {
    /// The sides to try for the card of a client whose icon is at `figure`. The side away from the ring comes first.
    fn in_order_of_preference(figure: Point, ring_centre: Point) -> [Self; 4] {
        if figure.x < ring_centre.x {
            [Self::Left, Self::Below, Self::Above, Self::Right]
        } else {
            [Self::Right, Self::Below, Self::Above, Self::Left]
        }
    }

    /// The rectangle for a card on this side of a client's icon, shifted if necessary to stay within the picture.
    fn card(self, figure: Rect, size: Size, picture: Size) -> Rect {
        let beside = (figure.size.width + size.width) / 2.0 + GAP;
        let over = (figure.size.height + size.height) / 2.0 + GAP;
        let level = (size.height - figure.size.height) / 2.0;
        let centre = match self {
            Self::Right => figure.centre.moved(beside, level),
            Self::Left => figure.centre.moved(-beside, level),
            Self::Below => figure.centre.moved(0.0, over),
            Self::Above => figure.centre.moved(0.0, -over),
        };
        Rect::new(centre, size).kept_within(usable_area(picture))
    }
}

/// A card of this size within the larger `room` reserved for it, as near to the top of the client's icon as it can be.
fn anchored(figure: Rect, room: Rect, size: Size) -> Rect {
    Rect::new(Point::new(figure.centre.x, figure.top() + size.height / 2.0), size).kept_within(room)
}

/// Places and draws `client`, and returns the names of the clients that were drawn. The `earlier` client, whose write came before, is
/// placed first so that it keeps its position; it is omitted if either client would get only its shortest card.
pub(crate) fn draw(
    dial: &Dial,
    client: &Client,
    earlier: Option<&Client>,
    canvas: &mut Canvas,
) -> Vec<String> {
    let placer = canvas.placer();
    let both = placer.trying(|placer| {
        let first = earlier?.roomy_place(dial, placer)?;
        first.take(placer);
        Some(vec![(earlier?, first), (client, client.roomy_place(dial, placer)?)])
    });
    let placed = both.or_else(|| Some(vec![(client, client.best_place(dial, placer)?)])).unwrap_or_default();
    if placed
        .last()
        .is_none_or(|(_, place)| !place.form.last.iter().any(|line| matches!(line, Line::Request(_))))
        && client.request.is_some()
    {
        canvas.need_below(Part::Requests);
    }
    for (client, place) in &placed {
        place.take(canvas.placer());
        client.draw(dial, place, canvas);
    }
    placed.iter().map(|(client, _)| client.name.clone()).collect()
}

/// Places and draws a secondary client in the space that is still free, or omits it.
pub(crate) fn draw_aside(dial: &Dial, client: &Client, canvas: &mut Canvas) {
    draw_with(&[Compromise::Clean, Compromise::Passing], dial, client, canvas);
}

/// Places and draws a secondary client that the picture cannot do without. It may also cover lines or be inside the ring.
pub(crate) fn draw_needed(dial: &Dial, client: &Client, canvas: &mut Canvas) {
    draw_with(&Compromise::ALL, dial, client, canvas);
}

fn draw_with(compromises: &[Compromise], dial: &Dial, client: &Client, canvas: &mut Canvas) {
    let placer = canvas.placer();
    if let Some(place) = compromises.iter().find_map(|compromise| client.place(dial, placer, *compromise)) {
        place.take(placer);
        client.draw(dial, &place, canvas);
    }
}
