//! A client outside the ring: a figure with its name, a card with its request and its answer, and an arrow to or from its node.

mod stands;

pub(super) use stands::Stand;

use super::dial::Dial;
use crate::Size;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Thing, arrowhead};
use crate::draw::placer::{ANY_LINES, Placer};
use ringside_core::{NodeId, RequestId};
use std::f64::consts::PI;

/// The space between a card's text and its outline: at the sides, and above and below.
const PADDING: Size = Size::new(7.0, 4.0);
/// The space between a figure and its card.
const GAP: f64 = 5.0;
/// The lengths of the arrows that are tried first, and then.
const NEAR: [f64; 3] = [34.0, 22.0, 52.0];
const FAR: [f64; 4] = [72.0, 96.0, 130.0, 180.0];
/// How many of the [`Placer`]'s directions are tried: those that do not lead into the ring.
const DIRECTIONS: usize = 19;

static NO_CARD: Form = Form { now: Vec::new(), last: Vec::new() };

pub(crate) struct Client {
    /// Its name in the scenario, for callouts.
    pub(crate) name: String,
    pub(crate) label: String,
    /// `None` for a request that the run does not have.
    pub(crate) request: Option<RequestId>,
    pub(crate) via: NodeId,
    /// The nodes across a partition from `via`. If there is room, the client is nearer to `via` than to any of these.
    pub(crate) cut_off: Vec<NodeId>,
    /// Its card in several forms, the fullest first.
    pub(crate) forms: Vec<Form>,
    pub(crate) is_answered: bool,
    pub(crate) is_alarm: bool,
    /// Whether its request is an earlier one that the picture is not about. Unless it is an alarm, it is drawn pale.
    pub(crate) is_aside: bool,
}

/// One form of a card: as it is now, and once it has its answer.
#[derive(Clone, PartialEq)]
pub(crate) struct Form {
    pub(crate) now: Vec<Line>,
    pub(crate) last: Vec<Line>,
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Line {
    Request(String),
    Answer(String),
    Remark(String),
}

/// Where a card is, seen from its figure.
#[derive(Clone, Copy)]
enum Side {
    Right,
    Left,
    Below,
    Above,
}

struct Place<'a> {
    form: &'a Form,
    figure: Rect,
    /// The room for the card with its answer.
    card: Rect,
    side: Side,
    /// From the figure to the node.
    arrow: Segment,
}

/// How hard a place is sought.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effort {
    /// The client covers nothing, and its arrow passes everything.
    Clean,
    /// Its arrow may pass behind what is in the way.
    Passing,
    /// It may also cover lines.
    Covering,
    /// It may stand inside the ring, where it covers nothing.
    Inside,
}

impl Effort {
    /// The least first.
    const ALL: [Self; 4] = [Self::Clean, Self::Passing, Self::Covering, Self::Inside];
}

impl Line {
    pub(super) fn words(&self) -> &str {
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
    /// The room that it needs, before and after the answer. `small` is the size of small text.
    pub(crate) fn size(&self, small: f64) -> Size {
        let [now, last] = [&self.now, &self.last].map(|lines| card_size(small, lines));
        Size::new(now.width.max(last.width), now.height.max(last.height))
    }

    /// The same form without this line.
    pub(crate) fn without(&self, line: Option<&Line>) -> Self {
        let others = |lines: &[Line]| lines.iter().filter(|own| Some(*own) != line).cloned().collect();
        Self { now: others(&self.now), last: others(&self.last) }
    }
}

fn line_height(small: f64) -> f64 {
    small * 1.3
}

pub(crate) fn card_size(small: f64, lines: &[Line]) -> Size {
    let widest = lines.iter().map(|line| line.lettering(small).width(line.words())).fold(0.0, f64::max);
    Size::new(widest + PADDING.width * 2.0, line_height(small) * lines.len() as f64 + PADDING.height * 2.0)
}

/// Draws a card, unless it has no lines. Its outline and its answer have this ink.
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

/// The part of a picture that clients keep within. A frame may run along its edge, but a low picture has no room to spare.
fn inner(picture: Size) -> Rect {
    Rect::new(picture.centre(), picture).grown(if picture.height < 300.0 { -3.0 } else { -6.0 })
}

/// The height of the sign for a person.
fn person_height(dial: &Dial) -> f64 {
    (dial.disc * 1.2).clamp(15.0, 34.0)
}

/// A head above shoulders, in a square.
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

    /// The place of the fullest card that has room near the node. A long arrow is better than the tersest card.
    fn place(&self, dial: &Dial, placer: &Placer, effort: Effort) -> Option<Place<'_>> {
        let (fuller, tersest) = self.forms.split_at(self.forms.len().saturating_sub(1));
        let tries = [(fuller, &NEAR[..]), (fuller, &FAR), (tersest, &NEAR), (tersest, &FAR)];
        tries.into_iter().find_map(|(forms, lengths)| {
            forms.iter().find_map(|form| {
                lengths.iter().find_map(|length| self.place_at(dial, placer, form, *length, effort))
            })
        })
    }

    /// The last resort: a place for its figure alone.
    fn place_without_card(&self, dial: &Dial, placer: &Placer) -> Option<Place<'_>> {
        let at = |length: &f64| self.place_at(dial, placer, &NO_CARD, *length, Effort::Passing);
        NEAR.iter().chain(&FAR).find_map(at)
    }

    /// A clean place for more than its tersest card.
    fn roomy_place(&self, dial: &Dial, placer: &Placer) -> Option<Place<'_>> {
        self.place(dial, placer, Effort::Clean).filter(|place| self.forms.last() != Some(place.form))
    }

    /// A place with an arrow of about this length.
    fn place_at<'a>(
        &self,
        dial: &Dial,
        placer: &Placer,
        form: &'a Form,
        length: f64,
        effort: Effort,
    ) -> Option<Place<'a>> {
        let node = Circle::new(dial.node(self.via), dial.disc + 5.0);
        let size = form.size(dial.small);
        let limit = if effort == Effort::Covering { ANY_LINES } else { 0 };
        let has_room = |rect: Rect| {
            (effort == Effort::Inside || rect.distance(dial.centre) > dial.band_outer)
                && placer.allows(rect, limit)
        };
        let is_home = |at: Point| {
            self.cut_off.iter().all(|other| at.distance(node.centre) < at.distance(dial.node(*other)))
        };
        let to_band = (dial.band_outer - dial.orbit - node.radius).max(0.0);
        let figures =
            placer.around(node.grown(to_band + length), dial.direction(self.via), self.figure_size(dial));
        let directions = if effort == Effort::Inside { usize::MAX } else { DIRECTIONS };
        let picture = inner(placer.size());
        let figures = figures.take(directions).filter(|figure| placer.allows(*figure, ANY_LINES));
        figures.map(|figure| figure.kept_within(picture)).filter(|figure| has_room(*figure)).find_map(
            |figure| {
                let start = figure.grown(3.0).nearest(node.centre);
                let arrow = Segment::new(start, Segment::new(node.centre, start).along(node.radius));
                let is_clean = || {
                    is_home(figure.centre)
                        && placer.is_open(Segment::new(arrow.from, arrow.reversed().along(2.0)))
                };
                // An arrow across the ring would read as a message between nodes.
                let crosses_the_ring =
                    arrow.at(0.5).distance(dial.centre) < dial.orbit && effort != Effort::Inside;
                if arrow.length() < 14.0 || crosses_the_ring || effort == Effort::Clean && !is_clean() {
                    return None;
                }
                let outwards = if figure.centre.x < dial.centre.x {
                    [Side::Left, Side::Right]
                } else {
                    [Side::Right, Side::Left]
                };
                let sides = [outwards[0], Side::Below, Side::Above, outwards[1]];
                let mut cards = sides.into_iter().map(|side| (side, side.card(figure, size, placer.size())));
                let (side, card) = cards.find(|(_, card)| {
                    has_room(*card) && !card.overlaps(figure) && !arrow.crosses(card.grown(3.0))
                })?;
                Some(Place { form, figure, card, side, arrow })
            },
        )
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

        let card = place.side.anchored(place.card, card_size(dial.small, &place.form.now));
        draw_card(dial.small, card, &place.form.now, ink, canvas);
        if let Some(request) = self.request {
            canvas.area(Thing::Request(request), card.midline(), card.size.height / 2.0);
            canvas.pin(Pinned::Request(request), card);
        }
    }
}

impl Place<'_> {
    /// Takes its space, also that of the answer to come.
    fn take(&self, placer: &mut Placer) {
        placer.take(self.figure);
        placer.take(self.card);
        for part in [0.15, 0.4, 0.65, 0.9] {
            placer.take(Rect::square(self.arrow.at(part), 4.0));
        }
        placer.take_line(self.arrow, 1);
    }
}

impl Side {
    /// The room for a card on this side of a figure. It slides along the figure to stay within the picture.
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
        Rect::new(centre, size).kept_within(inner(picture))
    }

    /// A card of this size in its room, against the figure.
    fn anchored(self, room: Rect, size: Size) -> Rect {
        let spare = Size::new(room.size.width - size.width, room.size.height - size.height);
        let corner = match self {
            Self::Right => room.corner(),
            Self::Left => room.corner().moved(spare.width, 0.0),
            Self::Below => room.corner().moved(spare.width / 2.0, 0.0),
            Self::Above => room.corner().moved(spare.width / 2.0, spare.height),
        };
        Rect::from_corner(corner, size)
    }
}

/// Places and draws a client. The `earlier` client of a write keeps the place that it had, but is left out if either would get
/// its tersest card. `kept_free` are the places of the nodes' values. Returns the names of those that are drawn.
pub(crate) fn draw(
    dial: &Dial,
    client: &Client,
    earlier: Option<&Client>,
    kept_free: &[Rect],
    canvas: &mut Canvas,
) -> Vec<String> {
    let placer = canvas.placer();
    let tidy = placer.trying(|placer| {
        kept_free.iter().for_each(|rect| placer.take(*rect));
        let both = placer.trying(|placer| {
            let first = earlier?.roomy_place(dial, placer)?;
            first.take(placer);
            Some(vec![(earlier?, first), (client, client.roomy_place(dial, placer)?)])
        });
        both.or_else(|| Some(vec![(client, client.roomy_place(dial, placer)?)]))
    });
    let anyhow = || {
        let place = Effort::ALL.into_iter().find_map(|effort| client.place(dial, placer, effort));
        place.or_else(|| client.place_without_card(dial, placer)).map(|place| vec![(client, place)])
    };
    let placed = tidy.or_else(anyhow).unwrap_or_default();
    for (client, place) in &placed {
        place.take(canvas.placer());
        client.draw(dial, place, canvas);
    }
    placed.iter().map(|(client, _)| client.name.clone()).collect()
}

/// Places and draws a client in the room that the rest of the picture has left. A failure takes any room that it can get.
pub(crate) fn draw_aside(dial: &Dial, client: &Client, canvas: &mut Canvas) {
    let efforts = if client.is_alarm { &Effort::ALL[..] } else { &[Effort::Clean, Effort::Passing] };
    let placer = canvas.placer();
    if let Some(place) = efforts.iter().find_map(|effort| client.place(dial, placer, *effort)) {
        place.take(placer);
        client.draw(dial, &place, canvas);
    }
}
