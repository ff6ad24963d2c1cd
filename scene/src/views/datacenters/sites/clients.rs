//! Draws the clients. Each has its name, a *card* with its last request and the answer, a *tally* of the responses
//! to that request, and an arrow to or from the node that it contacted. When space is short, the tally is dropped
//! first, and then the card's text is shortened.

use super::floor::Floor;
use super::routes;
use super::slots::{GAP, Slot, icon_width, name_lettering};
use super::tally::{Arrangement, TallyRow};
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Point, Thing};
use crate::narration::label;
use crate::story::detail::Detail;
use crate::views::common::cards::{self, Client, Form, Line};
use crate::views::common::clients;
use crate::views::common::staging::Staging;
use crate::{Size, View};
use ringside_core::node::outbox::Refusal;
use ringside_sim::Failure;
use ringside_sim::Op;

/// The line width of a client's arrow if the messages of its request are drawn too.
const BOLD: f64 = 2.0;
/// The line width of the arrow of an earlier request that failed.
const THIN: f64 = 1.1;

/// The request card and the tally that are chosen to fit a client's space.
struct Body {
    /// The card's text.
    form: Form,
    /// The tally's arrangement and its top left corner; `None` if no tally is drawn.
    tally: Option<(Arrangement, Point)>,
}

/// Draws all clients. `followed` has the requests whose messages are drawn as lines between the nodes.
pub(super) fn draw<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    staging: &Staging<'a>,
    followed: &[Staging<'a>],
    canvas: &mut Canvas,
) {
    for slot in floor.slots.iter().filter(|slot| slot.client.is_named()) {
        draw_name(floor, slot, canvas);
        let Some(op) = slot.client.op else { continue };
        let client = clients::client(view, op, canvas);
        let tally_row = TallyRow::of(view, floor, op).filter(|_| !staging.hidden.has(Detail::Tally));
        let Some(body) = Body::of(view, floor, op, &client, tally_row.as_ref(), slot.body) else { continue };
        let card = Rect::from_corner(slot.body.corner(), cards::card_size(floor.small, &body.form.now));
        let is_followed = followed.iter().filter_map(|it| it.request).any(|it| it.request == op.request);
        let ink = if client.is_alarm { Ink::Alarm } else { Ink::Text };
        // An earlier request that succeeded gets no arrow, which would only cross the lines of the current request.
        let has_arrow = is_followed || client.is_alarm;
        if let Some(course) = has_arrow.then(|| routes::from_card(floor, card, op.via)).flatten() {
            let course = if client.is_answered { course.reversed() } else { course };
            canvas.underlay(routes::arrow(course, ink, if is_followed { BOLD } else { THIN }));
        }
        cards::draw_card(floor.small, card, &body.form.now, ink, canvas);
        canvas.mask(card);
        canvas.area(Thing::Request(op.request), card.midline(), card.size.height / 2.0);
        canvas.pin(Pinned::Request(op.request), card);
        if let Some((tally_row, (arrangement, corner))) = tally_row.zip(body.tally) {
            tally_row.draw(arrangement, corner, canvas);
        }
    }
}

fn draw_name(floor: &Floor<'_>, slot: &Slot<'_>, canvas: &mut Canvas) {
    let side = floor.small + 2.0;
    let start = Point::new(slot.name.left(), slot.name.centre.y);
    let lettering = name_lettering(floor.small).anchor(Anchor::Start);
    let name = Label::new(&slot.client.label, lettering, Ink::Text).down_to(10.0);
    // A whole name matters more than the icon.
    let fits = |indent: f64| name.whole_within(slot.name.size.width - indent).is_some();
    let has_icon = fits(icon_width(floor.small)) || !fits(0.0);
    let indent = if has_icon { icon_width(floor.small) } else { 0.0 };
    if has_icon {
        canvas.draw_all(cards::person(Rect::square(start.moved(side / 2.0, 0.0), side), Ink::Text));
    }
    let rect = canvas.label(&name, start.moved(indent, 0.0), slot.name.size.width - indent);
    canvas.pin(Pinned::Client(slot.client.name.to_owned()), rect);
}

impl Body {
    /// Chooses the most detailed request card that leaves space for the tally with its consistency level, or else
    /// the most detailed card that fits at all.
    fn of(
        view: &View<'_>,
        floor: &Floor<'_>,
        op: &Op,
        client: &Client,
        tally_row: Option<&TallyRow>,
        room: Rect,
    ) -> Option<Self> {
        let fits = |form: &&Form| {
            let size = form.size(floor.small);
            size.width <= room.size.width && size.height <= room.size.height
        };
        let with_tally = |form: &Form| {
            let tally =
                tally_row.and_then(|tally_row| place_tally(floor, tally_row, form.size(floor.small), room));
            Self { form: form.clone(), tally }
        };
        let forms = with_refusal(view, op, &with_wrapped_put(&client.forms));
        // The tally already names a per-request consistency level, so the card need not repeat it.
        let own_level = label::own_level(view, op).map(Line::Remark);
        let without_level: Vec<Form> = forms.iter().map(|form| form.without(own_level.as_ref())).collect();
        let has_request = |form: &&Form| matches!(form.last.first(), Some(Line::Request(_)));
        let mut full = without_level.iter().filter(has_request).filter(fits).map(with_tally);
        full.find(|body| body.tally.is_some_and(|(arrangement, _)| arrangement.has_level()))
            .or_else(|| forms.iter().find(fits).map(with_tally))
    }
}

/// Fits the tally of responses next to a request card of size `card`: below the card on a wide picture, and to its right on a narrow
/// one. Returns the tally's arrangement and top left corner.
fn place_tally(
    floor: &Floor<'_>,
    tally_row: &TallyRow,
    card: Size,
    room: Rect,
) -> Option<(Arrangement, Point)> {
    if floor.is_wide() {
        let arrangement =
            tally_row.within(Size::new(room.size.width + GAP, room.size.height - card.height - GAP))?;
        return Some((arrangement, room.corner().moved(0.0, card.height + GAP)));
    }
    let indent = card.width + GAP * 2.0;
    let arrangement = tally_row.within(Size::new(room.size.width - indent, room.size.height))?;
    Some((arrangement, room.corner().moved(indent, ((card.height - arrangement.size.height) / 2.0).max(0.0))))
}

/// The alternative texts of a request card, with the fullest one also in a taller form: a put's key and value on lines of their own.
/// Unlike a ring, this view names the key nowhere else.
fn with_wrapped_put(forms: &[Form]) -> Vec<Form> {
    let wrapped = |lines: &[Line]| match lines {
        [Line::Request(request), rest @ ..] if let Some((key, value)) = request.split_once(" = ") => {
            let parts = [format!("{key} ="), value.to_owned()].map(Line::Request);
            parts.into_iter().chain(rest.iter().cloned()).collect()
        }
        _ => lines.to_vec(),
    };
    let mut forms = forms.to_vec();
    if let Some(Form { first, now, last }) = forms.first() {
        forms.insert(1, Form { first: wrapped(first), now: wrapped(now), last: wrapped(last) });
    }
    forms
}

/// The alternative texts of a request card. If the request is refused, variants that give the reason come first, because a static
/// figure has no caption to explain the refusal.
fn with_refusal(view: &View<'_>, op: &Op, forms: &[Form]) -> Vec<Form> {
    let Some(why) = refusal(view, op).filter(|why| !why.is_empty()) else { return forms.to_vec() };
    let has_ended = op.end_by(view.position).is_some();
    let explained = |form: &Form| {
        let last = [form.last.clone(), vec![Line::Remark(why.clone())]].concat();
        Form { now: if has_ended { last.clone() } else { form.now.clone() }, last, ..form.clone() }
    };
    let with_request = forms.iter().filter(|form| matches!(form.last.first(), Some(Line::Request(_))));
    with_request.map(explained).chain(forms.iter().cloned()).collect()
}

/// The reason why a request fails before any replica is contacted; `None` for any other request.
fn refusal(view: &View<'_>, op: &Op) -> Option<String> {
    op.end.as_ref()?;
    match op.failure()? {
        Failure::Refused(Refusal::TooFewThere { centre, have, need }) => {
            let datacenter = &view.setup().centres.get(centre as usize)?.name;
            Some(
                view.say(
                    "{have} of {need} in {datacenter}",
                    &[&have.to_string(), &need.to_string(), datacenter],
                ),
            )
        }
        Failure::Refused(Refusal::TooFewNodes { have, need }) => {
            Some(view.say("{have} of {need} available", &[&have.to_string(), &need.to_string()]))
        }
        Failure::Refused(_) => Some(view.word("refused")),
        Failure::NodeDown => Some(view.say("{node} is down", &[view.name(op.via)])),
        Failure::Overloaded => Some(view.say("{node} is overloaded", &[view.name(op.via)])),
        Failure::Unanswered(_)
        | Failure::NobodyReplied(_)
        | Failure::TooFew { .. }
        | Failure::NotRepaired { .. } => None,
    }
}
