//! The thought bubble beside a node that has left another node out of the request, because it avoids or suspects that node.

use super::dial::Dial;
use super::staging::Staging;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::needs::Part;
use crate::draw::parts::wrapped;
use crate::draw::placer::{ANY_LINES, Placer};
use crate::facts::belief::Beliefs;
use crate::facts::recovery::Distrust;
use crate::views::below::{Entry, entries};
use crate::{Size, View};
use ringside_core::{Kind, NodeId};

/// The space between a bubble's text and its outline: at the sides, and above and below.
const PADDING: Size = Size::new(8.0, 4.0);
/// The height of a line, as a multiple of its font size.
const LINE: f64 = 1.25;
/// The distances from a node's disc at which a bubble is tried, in pixels. The least leaves room for the bubble's tail.
const GAPS: [f64; 5] = [14.0, 22.0, 34.0, 50.0, 70.0];
/// The greatest widths of a line that are tried, as multiples of its font size.
const WIDTHS: [f64; 4] = [24.0, 12.0, 8.0, 4.5];
/// The radii of the two small circles that lead from a node to its bubble.
const TAIL: [f64; 2] = [1.8, 3.0];
/// The least distance of a bubble from the edges of the picture.
const MARGIN: f64 = 5.0;
const RIM: f64 = 1.1;

/// How the beliefs in a bubble are worded.
#[derive(Clone, Copy)]
struct Wording {
    is_short: bool,
    /// The width at which the lines wrap, in pixels.
    width: f64,
}

/// What a bubble may do to find room.
struct Compromise<'a> {
    /// The greatest cost of the lines that it may cover.
    lines: u32,
    /// The lines of a partition that it must not be beyond.
    walls: &'a [Segment],
    may_be_short: bool,
    /// Whether it may be nearer to another node than to its own. Its tail then tells whose it is.
    may_stray: bool,
}

/// The place of one node's bubble.
struct Bubble {
    wording: Wording,
    rect: Rect,
    /// The line from the node's disc to the bubble.
    tail: Segment,
}

/// The beliefs that the scene's request has acted on so far, or those that have led to its handoff. A quiz question hides them,
/// since they could give its answer away.
pub(crate) fn shown<'a>(view: &View<'a>, staging: &Staging<'a>) -> Vec<Beliefs> {
    if view.selection.quiz || view.selection.asked {
        return Vec::new();
    }
    match staging.request {
        Some(op) => Beliefs::behind(view, op),
        None => {
            let hint = staging.messages(view).find(|(_, sent)| sent.envelope.message.kind() == Kind::Hint);
            let Some((_, hint)) = hint else { return Vec::new() };
            // At the hint's sender, the bubble would seem to deny the arrow beside it.
            Vec::from_iter(Beliefs::behind_handoff(view, hint).filter(|it| it.holder != hint.envelope.from))
        }
    }
}

/// Whom each node distrusts in a scene without a request. A node with a bubble is left out, since it would say that twice.
pub(crate) fn between_requests<'a>(view: &View<'a>, staging: &Staging<'a>) -> Vec<(NodeId, Distrust)> {
    if !staging.shows_distrust {
        return Vec::new();
    }
    let bubbles = shown(view, staging);
    let others = view.setup().nodes().filter(|node| bubbles.iter().all(|bubble| bubble.holder != *node));
    let messages = staging.messages(view).map(|(_, sent)| (sent.envelope.from, sent.envelope.to));
    let arrows: Vec<_> =
        messages.chain(staging.tidings.iter().map(|tiding| (tiding.from, tiding.to))).collect();
    let distrust = |node: NodeId| {
        let mut distrust = Distrust::of(view, node);
        // A node avoids a peer only in requests. Beside an arrow to that peer, the word would seem to be false.
        distrust.avoided.retain(|peer| !arrows.contains(&(node, *peer)));
        (node, distrust)
    };
    others.map(distrust).collect()
}

/// Draws the bubbles. Each has its place from the start of the request, so that it displaces nothing when it appears.
pub(crate) fn draw<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    walls: &[Segment],
    canvas: &mut Canvas,
) {
    let last = shown(&View { position: staging.last_position(view), ..*view }, staging);
    if last.is_empty() {
        return;
    }
    let so_far = shown(view, staging);
    let compromises = [
        Compromise { lines: 0, walls, may_be_short: false, may_stray: false },
        Compromise { lines: 0, walls: &[], may_be_short: true, may_stray: false },
        Compromise { lines: ANY_LINES, walls: &[], may_be_short: true, may_stray: false },
        Compromise { lines: ANY_LINES, walls: &[], may_be_short: true, may_stray: true },
    ];
    for beliefs in last {
        let placer = canvas.placer();
        // A figure that may grow has the belief in its panel, rather than beside another node.
        let mut allowed = compromises.iter().filter(|it| !(it.may_stray && dial.is_whole));
        let found = allowed.find_map(|it| Bubble::find(view, dial, &beliefs, it, placer));
        let Some(bubble) = found else {
            canvas.need_below(Part::Beliefs);
            continue;
        };
        canvas.placer().take(bubble.rect);
        bubble.tail_circles().into_iter().for_each(|circle| canvas.placer().take_disc(circle));
        if let Some(beliefs) = so_far.iter().find(|now| now.holder == beliefs.holder) {
            bubble.draw(&bubble.wording.lines(view, dial, beliefs), dial, canvas);
        }
    }
}

/// The beliefs as entries for the panel, with lines of at most this width.
pub(in crate::views) fn entries<'a>(view: &View<'a>, staging: &Staging<'a>, width: f64) -> Vec<Entry> {
    let entry = |beliefs: &Beliefs| {
        entries::of_node(view, Part::Beliefs, beliefs.holder, &beliefs.labels(view).join("; "), width)
    };
    shown(view, staging).iter().map(entry).collect()
}

fn lettering(dial: &Dial) -> Lettering {
    Lettering::plain(dial.small - 0.5)
}

impl Wording {
    fn lines(self, view: &View<'_>, dial: &Dial, beliefs: &Beliefs) -> Vec<String> {
        let labels = if self.is_short { beliefs.short_labels(view) } else { beliefs.labels(view) };
        labels.iter().flat_map(|label| wrapped(label, lettering(dial), self.width)).collect()
    }

    /// The size of the bubble; `None` if the author has hidden its words.
    fn size(self, view: &View<'_>, dial: &Dial, beliefs: &Beliefs) -> Option<Size> {
        let lettering = lettering(dial);
        let lines = self.lines(view, dial, beliefs);
        let width = lines.iter().map(|line| lettering.width(line)).reduce(f64::max)?;
        let height = lines.len() as f64 * lettering.size * LINE;
        Some(Size::new(width + PADDING.width * 2.0, height + PADDING.height * 2.0))
    }
}

impl Bubble {
    /// The place for the fullest wording that fits under a compromise.
    fn find(
        view: &View<'_>,
        dial: &Dial,
        beliefs: &Beliefs,
        &Compromise { lines, walls, may_be_short, may_stray }: &Compromise<'_>,
        placer: &Placer,
    ) -> Option<Self> {
        let lengths = [false, true].into_iter().filter(|is_short| may_be_short || !is_short);
        let mut wordings = lengths.flat_map(|is_short| {
            WIDTHS.map(|width| Wording { is_short, width: width * lettering(dial).size })
        });
        let is_free = |bubble: &Self| {
            // The lines inside the ring are messages. A figure that may grow has the belief in its panel, rather than cover them.
            placer.allows(
                bubble.rect,
                if dial.is_whole && bubble.rect.distance(dial.centre) < dial.band_inner { 0 } else { lines },
            ) && walls.iter().all(|wall| !wall.meets(bubble.tail))
                && bubble.has_clear_tail(placer)
        };
        wordings.find_map(|wording| {
            Self::places(dial, beliefs.holder, wording, wording.size(view, dial, beliefs)?, placer)
                .filter(|bubble| may_stray || bubble.is_nearest_to(dial, beliefs.holder))
                .filter(|bubble| bubble.rises_from(dial, beliefs.holder))
                .find(is_free)
        })
    }

    /// The places around a node, the nearest first. Those above the node come before those beside it, where its value and its
    /// client belong.
    fn places(
        dial: &Dial,
        node: NodeId,
        wording: Wording,
        size: Size,
        placer: &Placer,
    ) -> impl Iterator<Item = Self> {
        let disc = Circle::new(dial.node(node), dial.disc);
        let is_upper = disc.centre.y < dial.centre.y + dial.orbit / 2.0;
        let away = if is_upper { 0.0 } else { std::f64::consts::PI };
        let picture = dial.picture().grown(-MARGIN);
        let rects = GAPS.into_iter().flat_map(move |gap| placer.around(disc.grown(gap), away, size));
        let rects = rects.map(|rect| rect.kept_within(picture));
        let has_tail = |rect: &Rect| rect.distance(disc.centre) >= disc.radius + GAPS[0] - 2.0;
        let (outside, inside): (Vec<Rect>, Vec<Rect>) =
            rects.filter(has_tail).partition(|rect| rect.centre.distance(dial.centre) > dial.band_outer);
        outside.into_iter().chain(inside).map(move |rect| {
            let end = rect.nearest(disc.centre);
            Self { wording, rect, tail: Segment::new(Segment::new(disc.centre, end).along(disc.radius), end) }
        })
    }

    fn is_nearest_to(&self, dial: &Dial, node: NodeId) -> bool {
        let own = self.rect.distance(dial.node(node));
        let mut others = (0..dial.nodes).map(NodeId).filter(|other| dial.around && *other != node);
        others.all(|other| own < self.rect.distance(dial.node(other)))
    }

    /// Whether the tail begins nearer to this node than to a token of any other.
    fn rises_from(&self, dial: &Dial, node: NodeId) -> bool {
        let [first, _] = self.tail_circles();
        let own = first.centre.distance(dial.node(node));
        dial.tokens().all(|token| token.node == node || own < first.centre.distance(token.at))
    }

    fn tail_circles(&self) -> [Circle; 2] {
        let length = self.tail.length();
        let near = self.tail.along((length * 0.3).max(TAIL[0] + 2.5));
        let far = self.tail.along((length * 0.7).min(length - TAIL[1] - 1.0));
        [Circle::new(near, TAIL[0]), Circle::new(far, TAIL[1])]
    }

    fn has_clear_tail(&self, placer: &Placer) -> bool {
        let [near, far] = self.tail_circles();
        let between = Circle::new(near.centre.towards(far.centre, 0.5), TAIL[0]);
        [near, between, far].iter().all(|circle| {
            let rect = Rect::square(circle.centre, circle.radius * 1.4);
            !placer.is_solid(rect) && !placer.is_allotted(rect)
        })
    }

    fn draw(&self, lines: &[String], dial: &Dial, canvas: &mut Canvas) {
        let outlines = self.tail_circles().map(Circle::mark).into_iter().chain([outline(self.rect)]);
        canvas.draw_all(outlines.map(|mark| mark.fill(Ink::Ground).line_of(Ink::Text, RIM)));
        canvas.mask(self.rect);
        let lettering = lettering(dial);
        let first = (1.0 - lines.len() as f64) / 2.0;
        for (row, line) in (0..).zip(lines) {
            let at = self.rect.centre.moved(0.0, (first + f64::from(row)) * lettering.size * LINE);
            canvas.text(at, line, lettering, Ink::Text);
        }
    }
}

/// A box whose corners are much rounder than those of a client's card.
fn outline(rect: Rect) -> Mark {
    /// The number of straight pieces in a corner.
    const PIECES: u32 = 6;
    let radius = (rect.size.height / 2.0).min(13.0);
    let inner = rect.grown(-radius);
    let centres = [
        Point::new(inner.right(), inner.top()),
        Point::new(inner.right(), inner.bottom()),
        Point::new(inner.left(), inner.bottom()),
        Point::new(inner.left(), inner.top()),
    ];
    let corner = |(quarter, centre): (u32, Point)| {
        let turn = move |piece: u32| f64::from(quarter) + f64::from(piece) / f64::from(PIECES);
        (0..=PIECES).map(move |piece| centre.polar(radius, turn(piece) * std::f64::consts::FRAC_PI_2))
    };
    Mark::polygon(&(0..).zip(centres).flat_map(corner).collect::<Vec<_>>())
}
