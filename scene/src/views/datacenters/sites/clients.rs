//! The clients at the edge of the picture. Each has its name, the card of its last request, that request's tally, and an arrow to
//! or from the node that it asked. Where room is short, the tally goes first, and then the card gets terser.

use super::floor::Floor;
use super::routes;
use super::stands::{GAP, Stand, name_lettering, sign_width};
use super::tally::{Setting, Ticks};
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Point, Thing};
use crate::facts::answer::Failure;
use crate::narration::label;
use crate::story::detail::Detail;
use crate::views::ring::cards::{self, Client, Form, Line};
use crate::views::ring::clients;
use crate::views::ring::staging::Staging;
use crate::{Size, View};
use ringside_core::node::outbox::Refusal;
use ringside_sim::Op;

/// The width of the arrow of a request that the picture follows, and of an earlier one that failed.
const BOLD: f64 = 2.0;
const THIN: f64 = 1.1;

/// What a client's body holds.
struct Body {
    form: Form,
    /// The tally's setting, and its top left corner.
    tally: Option<(Setting, Point)>,
}

/// `followed` are the requests whose lines are drawn.
pub(super) fn draw<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    staging: &Staging<'a>,
    followed: &[Staging<'a>],
    canvas: &mut Canvas,
) {
    for stand in floor.stands.iter().filter(|stand| stand.member.is_named()) {
        draw_name(floor, stand, canvas);
        let Some(op) = stand.member.op else { continue };
        let client = clients::client(view, op);
        let ticks = Ticks::of(view, floor, op).filter(|_| !staging.hidden.has(Detail::Tally));
        let Some(body) = Body::of(view, floor, op, &client, ticks.as_ref(), stand.body) else { continue };
        let card = Rect::from_corner(stand.body.corner(), cards::card_size(floor.small, &body.form.now));
        let is_followed = followed.iter().filter_map(|it| it.request).any(|it| it.request == op.request);
        let ink = if client.is_alarm { Ink::Alarm } else { Ink::Text };
        // The arrow of an earlier success would only cross the lines that matter now.
        let has_arrow = is_followed || client.is_alarm;
        if let Some(course) = has_arrow.then(|| routes::from_card(floor, card, op.via)).flatten() {
            let course = if client.is_answered { course.reversed() } else { course };
            canvas.underlay(routes::arrow(course, ink, if is_followed { BOLD } else { THIN }));
        }
        cards::draw_card(floor.small, card, &body.form.now, ink, canvas);
        canvas.mask(card);
        canvas.area(Thing::Request(op.request), card.midline(), card.size.height / 2.0);
        canvas.pin(Pinned::Request(op.request), card);
        if let Some((ticks, (setting, corner))) = ticks.zip(body.tally) {
            ticks.draw(setting, corner, canvas);
        }
    }
}

fn draw_name(floor: &Floor<'_>, stand: &Stand<'_>, canvas: &mut Canvas) {
    let side = floor.small + 2.0;
    let start = Point::new(stand.name.left(), stand.name.centre.y);
    canvas.draw_all(cards::person(Rect::square(start.moved(side / 2.0, 0.0), side), Ink::Text));
    let lettering = name_lettering(floor.small).anchor(Anchor::Start);
    let indent = sign_width(floor.small);
    let name = Label::new(&stand.member.label, lettering, Ink::Text).down_to(10.0);
    let rect = canvas.label(&name, start.moved(indent, 0.0), stand.name.size.width - indent);
    canvas.pin(Pinned::Client(stand.member.name.to_owned()), rect);
}

impl Body {
    /// The fullest card that leaves room for the tally and its level, or else the fullest that fits at all.
    fn of(
        view: &View<'_>,
        floor: &Floor<'_>,
        op: &Op,
        client: &Client,
        ticks: Option<&Ticks>,
        room: Rect,
    ) -> Option<Self> {
        let fits = |form: &&Form| {
            let size = form.size(floor.small);
            size.width <= room.size.width && size.height <= room.size.height
        };
        let with_tally = |form: &Form| {
            let tally = ticks.and_then(|ticks| place_tally(floor, ticks, form.size(floor.small), room));
            Self { form: form.clone(), tally }
        };
        let forms = with_refusal(view, op, &client.forms);
        // The tally names a request's own level, so the card need not.
        let own_level = label::own_level(view, op).map(Line::Remark);
        let without_level: Vec<Form> = forms.iter().map(|form| form.without(own_level.as_ref())).collect();
        let has_request = |form: &&Form| matches!(form.last.first(), Some(Line::Request(_)));
        let mut full = without_level.iter().filter(has_request).filter(fits).map(with_tally);
        full.find(|body| body.tally.is_some_and(|(setting, _)| setting.has_level()))
            .or_else(|| forms.iter().find(fits).map(with_tally))
    }
}

/// A tally stands below its card or, in a band above a datacenter, beside it.
fn place_tally(floor: &Floor<'_>, ticks: &Ticks, card: Size, room: Rect) -> Option<(Setting, Point)> {
    if floor.is_wide() {
        let setting = ticks.within(Size::new(room.size.width + GAP, room.size.height - card.height - GAP))?;
        return Some((setting, room.corner().moved(0.0, card.height + GAP)));
    }
    let indent = card.width + GAP * 2.0;
    let setting = ticks.within(Size::new(room.size.width - indent, room.size.height))?;
    Some((setting, room.corner().moved(indent, ((card.height - setting.size.height) / 2.0).max(0.0))))
}

/// The forms of a card, after those that also say why the request was refused. A still has no caption to say it.
fn with_refusal(view: &View<'_>, op: &Op, forms: &[Form]) -> Vec<Form> {
    let Some(why) = refusal(view, op).filter(|why| !why.is_empty()) else { return forms.to_vec() };
    let has_ended = op.end_by(view.position).is_some();
    let explained = |form: &Form| {
        let last = [form.last.clone(), vec![Line::Remark(why.clone())]].concat();
        Form { now: if has_ended { last.clone() } else { form.now.clone() }, last }
    };
    let with_request = forms.iter().filter(|form| matches!(form.last.first(), Some(Line::Request(_))));
    with_request.map(explained).chain(forms.iter().cloned()).collect()
}

/// Why a request fails without asking any replica; `None` if it does not.
fn refusal(view: &View<'_>, op: &Op) -> Option<String> {
    op.end.as_ref()?;
    match Failure::of(view.trace(), op)? {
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
        Failure::NodeDown => Some(view.say("{node} is down", &[view.label(op.via)])),
        Failure::Unanswered
        | Failure::NobodyReplied
        | Failure::TooFew { .. }
        | Failure::NotRepaired { .. } => None,
    }
}
