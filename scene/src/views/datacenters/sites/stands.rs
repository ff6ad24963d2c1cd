//! The places of the clients: in a column beside the datacenters or, on a narrow picture, in a band above each.

use super::cast::{self, Member};
use super::floor::{Floor, MARGIN, Site};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Lettering, Point};
use crate::facts::client::has_failed;
use crate::{Size, View};

/// The space between the parts of a client.
pub(super) const GAP: f64 = 4.0;
/// The width that the column leaves free for the arrows.
const ARROW: f64 = 12.0;
/// The most clients side by side in a band.
const MOST_IN_A_BAND: usize = 2;
/// Failures must not be hidden, so one more client squeezes in if all of them have failed.
const MOST_FAILED_IN_A_BAND: usize = 3;
/// The heights of a band whose client has its card beside its name, and of one whose clients have their cards below.
const ROW_BAND: f64 = 50.0;
const STACKED_BAND: f64 = 70.0;
/// The least height that a band leaves to the box of its datacenter.
const LEAST_BOX: f64 = 84.0;
/// The widest that a name may be beside its card.
const WIDEST_NAME: f64 = 104.0;

/// A client with its places.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Stand<'a> {
    pub(super) member: Member<'a>,
    /// The room for its sign and its name.
    pub(super) name: Rect,
    /// The room for its Put and Get buttons; `None` in a picture that is too low for them.
    pub(super) buttons: Option<Rect>,
    /// The room for its card and its tally.
    pub(super) body: Rect,
}

pub(super) const fn name_lettering(small: f64) -> Lettering {
    Lettering::plain(small).bold()
}

/// The width of a client's sign with the space after it.
pub(super) const fn sign_width(small: f64) -> f64 {
    small + 6.0
}

/// The height of the band above each datacenter of a narrow picture, given the height for both.
pub(super) fn band(members: &[Member<'_>], per_site: f64, button: f64, small: f64) -> f64 {
    let shares_a_band = members.windows(2).any(|pair| pair[0].site == pair[1].site);
    let wanted = if shares_a_band { STACKED_BAND } else { ROW_BAND };
    if per_site >= wanted + LEAST_BOX {
        wanted
    } else if per_site >= button + LEAST_BOX {
        button + GAP
    } else {
        small * 1.3 + 8.5 + GAP
    }
}

/// Places the clients that have room. Also returns how many that have made a request are left out.
pub(super) fn place<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    mut members: Vec<Member<'a>>,
) -> (Vec<Stand<'a>>, usize) {
    if floor.is_wide() {
        let row = floor.button + GAP;
        let placeholders = members.iter().filter(|member| !member.is_named()).count() as f64;
        let height = floor.size.height - MARGIN * 2.0 - placeholders * row;
        let most = (height / (row + floor.small * 2.4)).max(1.0) as usize;
        let omitted = cast::keep(view, &mut members, most, Member::is_named);
        return (in_a_column(floor, members, height), omitted);
    }
    let mut omitted = 0;
    let mut stands = Vec::new();
    for (index, site) in floor.sites.iter().enumerate() {
        let requests = members.iter().filter(|member| member.site == index).filter_map(|member| member.op);
        let failures = requests.filter(|op| has_failed(view, op)).count();
        let most = failures.clamp(MOST_IN_A_BAND, MOST_FAILED_IN_A_BAND);
        omitted += cast::keep(view, &mut members, most, |member| member.site == index);
        let theirs: Vec<Member<'a>> = members.iter().filter(|member| member.site == index).cloned().collect();
        stands.extend(in_a_band(floor, site, theirs));
    }
    (stands, omitted)
}

fn name_width(floor: &Floor<'_>, member: &Member<'_>) -> f64 {
    (sign_width(floor.small) + name_lettering(floor.small).width(&member.label)).ceil()
}

/// Stacks the clients, each as near to the top of its datacenter as the others allow. The named ones share `height`.
fn in_a_column<'a>(floor: &Floor<'a>, members: Vec<Member<'a>>, height: f64) -> Vec<Stand<'a>> {
    /// The height of a card of three lines above a tally, as a multiple of the size of small text.
    const TALLEST_BODY: f64 = 8.0;
    let row = floor.button + GAP;
    let named = members.iter().filter(|member| member.is_named()).count().max(1) as f64;
    let each = (height / named).min(row + floor.small * TALLEST_BODY);
    let height_of = |member: &Member<'_>| if member.is_named() { each } else { row };
    let mut tops = Vec::new();
    let mut next = MARGIN;
    for member in &members {
        let site = &floor.sites[member.site];
        // A client that has its datacenter to itself gets its card level with the nodes, so that its arrow is straight.
        let is_alone = members.iter().filter(|other| other.site == member.site).count() == 1;
        let first = site.racks.iter().flat_map(|rack| &rack.drawn).find_map(|node| floor.node(*node));
        let level = first.filter(|_| is_alone).map_or(0.0, |node| node.y - row - floor.small * 1.7);
        let top = site.frame.top.max(level).max(next);
        tops.push(top);
        next = top + height_of(member);
    }
    let mut limit = floor.size.height - MARGIN;
    for (top, member) in tops.iter_mut().zip(&members).rev() {
        *top = top.min(limit - height_of(member));
        limit = *top;
    }
    let width = floor.edge - ARROW;
    // The buttons of all clients line up after the longest name.
    let names = members.iter().filter(|member| member.is_named()).map(|member| name_width(floor, member));
    let names = names.fold(0.0, f64::max).min(floor.edge - floor.buttons());
    let stand = |(member, top): (Member<'a>, f64)| {
        let corner = Point::new(MARGIN, top);
        let body = Size::new(width, (height_of(&member) - row - GAP).max(0.0));
        Stand {
            body: Rect::from_corner(corner.moved(0.0, row), body),
            ..name_row(floor, member, corner, names)
        }
    };
    members.into_iter().zip(tops).map(stand).collect()
}

/// A client with a name of this width, followed by its buttons. It has no body yet.
fn name_row<'a>(floor: &Floor<'a>, member: Member<'a>, corner: Point, width: f64) -> Stand<'a> {
    let buttons = Size::new(floor.buttons() - GAP * 2.0, floor.button);
    Stand {
        member,
        name: Rect::from_corner(corner, Size::new(width, floor.button)),
        buttons: Some(Rect::from_corner(corner.moved(width + GAP, 0.0), buttons)),
        body: Rect::point(corner),
    }
}

/// Places the clients of one datacenter side by side above it.
fn in_a_band<'a>(floor: &Floor<'a>, site: &Site<'a>, members: Vec<Member<'a>>) -> Vec<Stand<'a>> {
    let count = members.len().max(1) as f64;
    let size = Size::new((site.frame.width() + GAP) / count - GAP, floor.above - GAP);
    let stand = |(index, member): (u32, Member<'a>)| {
        let left = site.frame.left + (size.width + GAP) * f64::from(index);
        let room = Rect::from_corner(Point::new(left, site.frame.top - floor.above), size);
        if floor.above < ROW_BAND {
            in_one_line(floor, member, room, count == 1.0)
        } else if count == 1.0 {
            card_beside_name(floor, member, room)
        } else {
            card_below_name(floor, member, room, count <= MOST_IN_A_BAND as f64)
        }
    };
    (0..).zip(members).map(stand).collect()
}

fn card_beside_name<'a>(floor: &Floor<'a>, member: Member<'a>, room: Rect) -> Stand<'a> {
    let buttons = Size::new(floor.buttons() - GAP * 2.0, floor.button);
    let width = name_width(floor, &member).clamp(buttons.width, WIDEST_NAME);
    Stand {
        member,
        name: Rect::from_corner(room.corner(), Size::new(width, ROW_BAND - GAP - floor.button)),
        buttons: Some(Rect::from_corner(Point::new(room.left(), room.bottom() - floor.button), buttons)),
        body: Rect::between(
            room.corner().moved(width + GAP * 2.0, 0.0),
            Point::new(room.right(), room.bottom()),
        ),
    }
}

fn card_below_name<'a>(floor: &Floor<'a>, member: Member<'a>, room: Rect, has_buttons: bool) -> Stand<'a> {
    let for_buttons = if has_buttons { floor.buttons() } else { 0.0 };
    let width = name_width(floor, &member).min(room.size.width - for_buttons);
    let below = room.corner().moved(0.0, floor.button + 2.0);
    let body = Rect::between(below, Point::new(room.right(), room.bottom()));
    let row = name_row(floor, member, room.corner(), width);
    Stand { body, buttons: row.buttons.filter(|_| has_buttons), ..row }
}

/// Only a client that is alone in its line has buttons there.
fn in_one_line<'a>(floor: &Floor<'a>, member: Member<'a>, room: Rect, is_alone: bool) -> Stand<'a> {
    let width = name_width(floor, &member).min(room.size.width * 0.45).min(WIDEST_NAME);
    let buttons = (is_alone && floor.buttons() > 0.0).then(|| {
        let size = Size::new(floor.buttons() - GAP * 2.0, floor.button);
        Rect::from_corner(Point::new(room.right() - size.width, room.top()), size)
    });
    let end = buttons.map_or(room.right(), |buttons| buttons.left() - GAP);
    Stand {
        member,
        name: Rect::from_corner(room.corner(), Size::new(width, room.size.height)),
        buttons,
        body: Rect::between(room.corner().moved(width + GAP, 0.0), Point::new(end, room.bottom())),
    }
}
