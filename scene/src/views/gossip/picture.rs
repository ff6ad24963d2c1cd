//! The main picture of the Gossip view: the nodes, what each knows about the watched member, and the gossip between them.
//!
//! Suspicion rises between events, and a node's belief can change with it. So the cards and the headline are on the moving
//! layer, which is drawn in every frame.

use super::arrows::Arrows;
use super::card::{Card, CardStyle};
use super::curve::Curve;
use super::layout::Layout;
use super::words::threshold;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, headline, is_narrow, left};
use crate::facts::news::{Report, counter_at, is_digest};
use crate::narration::label;
use crate::story::Scene;
use crate::views::common::suspicion::draw_bar;
use crate::views::common::suspicion::{Observer, Suspicion};
use crate::views::common::{node, reach};
use crate::views::split;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// The size of the sample bar in the legend.
const LEGEND_BAR: Size = Size::new(26.0, 7.0);
/// The length of the radial bar that replaces a node's card when no cards fit.
const SPOKE: f64 = 18.0;
/// A picture of this width has room for the cards of a small story, if it is tall enough.
const WIDTH_FOR_CARDS: f64 = 400.0;
/// In a wide picture, a smaller ring than this asks for the height below. Its arrows could not be told apart.
const ROOMY_RADIUS: f64 = 110.0;
const ROOMY_HEIGHT: f64 = 420.0;

pub(super) struct Picture<'a> {
    view: &'a View<'a>,
    beliefs: Suspicion,
    layout: Layout,
    curve: Option<(Curve, Rect)>,
}

impl<'a> Picture<'a> {
    pub(super) fn of(scene: &'a Scene<'a>, size: Size) -> Option<Self> {
        let beliefs = Suspicion::of(scene)?;
        let (layout, curve) = match Curve::of(scene, &beliefs).zip(Curve::divide(size)) {
            Some((curve, (ring, room))) if is_narrow(size) => {
                (Layout::above_curve(scene, ring), Some((curve, room)))
            }
            Some((curve, (ring, room))) => (Layout::of(scene, ring), Some((curve, room))),
            None => (Layout::of(scene, size), None),
        };
        Some(Self { view: &scene.view, beliefs, layout, curve })
    }

    pub(super) fn into_layout(self) -> Layout {
        self.layout
    }

    pub(super) fn still(&self, canvas: &mut Canvas) {
        let dial = &self.layout.dial;
        let ring = self.layout.ring();
        self.layout.draw_ring(canvas);
        reach::draw_walls(self.view, dial, canvas);
        split::discs(self.view, dial, true, canvas);
        if let Some(style) = self.layout.style {
            let is_observer = |node: &NodeId| self.beliefs.observers.iter().any(|other| other.node == *node);
            let others = self.view.setup().nodes().filter(|node| !is_observer(node));
            others.for_each(|node| self.draw_condition(node, style, canvas));
        }
        if let Some((curve, room)) = &self.curve {
            curve.draw(self.view, *room, canvas);
        }
        if self.layout.style.is_none() {
            canvas.need_height(canvas.size().width.min(WIDTH_FOR_CARDS) * 1.3);
        } else if dial.orbit < ROOMY_RADIUS && !is_narrow(canvas.size()) {
            canvas.need_height(ROOMY_HEIGHT);
        }
        self.draw_legend(canvas);
        let placer = canvas.placer();
        placer.take_band(if self.layout.style.is_some() { ring } else { ring.grown(dial.disc + SPOKE) }, 0.0);
        self.layout.reserve_slots_and_headline(placer);
        if self.layout.style.is_none() && !node::is_named(self.view, self.beliefs.member, dial.disc) {
            self.name_member(canvas);
        }
    }

    /// Names the watched member beside its circle, which is too small for the name.
    fn name_member(&self, canvas: &mut Canvas) {
        let dial = &self.layout.dial;
        let member = self.beliefs.member;
        let name = Label::new(self.view.name(member), Lettering::plain(13.0).bold().halo(), Ink::Text);
        let beyond_spokes = Circle::new(dial.node(member), dial.disc + SPOKE + 4.0);
        canvas.place(&name, |placer, size| {
            placer.first_free(placer.around(beyond_spokes, dial.direction(member), size).take(3))
        });
    }

    pub(super) fn moving(&self, canvas: &mut Canvas) {
        let Self { view, beliefs, layout, .. } = self;
        headline(canvas, layout.headline, &beliefs.headline(view));
        let reports = beliefs.reports(view);
        for observer in
            beliefs.observers.iter().filter(|observer| observer.is_aware || beliefs.news.is_some())
        {
            match layout.style {
                None => self.draw_spoke(observer, canvas),
                Some(style) if beliefs.news.is_some() => self.draw_knowledge(observer, style, canvas),
                Some(style) => {
                    let is_fresh = reports.last().is_some_and(|latest| self.has_raised(latest, observer));
                    let card = Card { view, beliefs, observer, style, is_fresh };
                    let reach =
                        layout.dial.disc.max(node::labelled_width(view, &layout.dial, observer.node) / 2.0);
                    let disc = Circle::new(layout.dial.node(observer.node), reach);
                    card.draw(layout.slots()[observer.node.index()], disc, canvas);
                }
            }
        }
        // The labels of network links belong inside the ring, which the still layer has reserved to keep callouts out. So the
        // links are drawn on a separate canvas without that reservation.
        let mut links = canvas.part(canvas.size());
        layout.dial.reserve(links.placer());
        layout.reserve_slots_and_headline(links.placer());
        reach::draw_links(view, &layout.dial, &mut links);
        canvas.paste(links, 1.0, Point::default());
        Arrows { view, layout }.draw(beliefs, &reports, canvas);
    }

    /// Whether a message has arrived at the observer and raised its counter for the member.
    fn has_raised(&self, report: &Report<'_>, observer: &Observer) -> bool {
        report.is_news
            && !is_digest(report.message)
            && report.message.envelope.to == observer.node
            && report
                .message
                .fate
                .is_some_and(|fate| fate.lost.is_none() && fate.position <= self.view.position)
    }

    /// Labels a node that is not an observer, and so has no card: with its state unless it is up, and with its own heartbeat
    /// counter if it is the watched member.
    fn draw_condition(&self, node: NodeId, style: CardStyle, canvas: &mut Canvas) {
        let view = self.view;
        let is_watched = node == self.beliefs.member && self.beliefs.news.is_none();
        let counter = counter_at(&view.snapshot.nodes[node.index()], node)
            .filter(|_| is_watched && view.state(node) != NodeState::Left)
            .map(|pulse| pulse.heartbeat.to_string());
        let lettering = Lettering::plain(style.small + 1.0).halo();
        let counter = counter.map(|number| {
            Label::new(view.say("heartbeat {n}", &[&number]), lettering.bold(), Ink::Text).or(number)
        });
        let restarted = (is_watched && self.beliefs.has_restarted(view)).then_some("restarted");
        let condition = (view.standing(node) != NodeState::Up).then(|| view.condition(node)).or(restarted);
        let condition = condition.map(|word| Label::new(view.word(word), lettering, Ink::Muted));
        let width = style.size(view).width;
        let labels = counter.into_iter().chain(condition);
        let lines: Vec<_> =
            labels.filter_map(|label| label.down_to(SMALLEST_TEXT).whole_within(width)).collect();
        let pitch = lettering.size + 3.0;
        let widest = lines.iter().map(|line| line.width()).fold(0.0, f64::max);
        let Some(rect) = self.layout.beside(node, Size::new(widest, pitch * lines.len() as f64)) else {
            return;
        };
        for (row, line) in (0..).zip(lines) {
            // In the middle of a longer line, a bare counter could be nearer to the next node.
            let nearest =
                Rect::new(self.layout.dial.node(node), Size::new(line.width(), pitch)).kept_within(rect);
            canvas.draw(line.at(Point::new(nearest.centre.x, rect.top() + pitch * (f64::from(row) + 0.5))));
        }
    }

    /// Draws beside a node whether it knows of the member's request to join or leave.
    fn draw_knowledge(&self, observer: &Observer, style: CardStyle, canvas: &mut Canvas) {
        let words = ["not yet", "knows"].map(|label| self.view.word(label));
        let width = style.size(self.view).width;
        let fits = |size: &f64| words.iter().all(|words| Chip::new(words, *size).size.width <= width);
        let Some(size) = [style.small, SMALLEST_TEXT].into_iter().find(fits) else {
            return self.draw_spoke(observer, canvas);
        };
        let chip = Chip::new(&words[usize::from(observer.knows_request)], size);
        let rect = self.layout.beside(observer.node, chip.size).filter(|_| !chip.text.is_empty());
        canvas.draw_all(
            rect.into_iter()
                .flat_map(|rect| chip.marks(rect.centre, Finish::current(observer.knows_request))),
        );
    }

    /// Draws a bar that points outwards from a node, in place of a card that does not fit. The bar is full if the node suspects
    /// the member, or knows of its request to join or leave.
    fn draw_spoke(&self, observer: &Observer, canvas: &mut Canvas) {
        let dial = &self.layout.dial;
        let share = if self.beliefs.news.is_some() {
            Some(f64::from(observer.knows_request))
        } else {
            observer.share()
        };
        let Some(share) = share else { return };
        let at = |part: f64| {
            dial.node(observer.node).polar(dial.disc + 3.0 + SPOKE * part, dial.direction(observer.node))
        };
        let width = dial.disc.min(LEGEND_BAR.height);
        canvas.draw(Mark::line(at(0.0), at(1.0)).line_of(Ink::Hair, width));
        let ink = if share < 1.0 { Ink::Muted } else { Ink::Text };
        canvas.draw_all((share > 0.0).then(|| Mark::line(at(0.0), at(share)).line_of(ink, width)));
    }

    /// Draws the legend, which says what the suspicion bars measure.
    fn draw_legend(&self, canvas: &mut Canvas) {
        let view = self.view;
        let first = self
            .beliefs
            .observers
            .first()
            .filter(|_| self.beliefs.news.is_none() && self.beliefs.shows_suspicion);
        let Some((observer, threshold)) = first.zip(threshold(view)) else { return };
        let title =
            if observer.phi().is_some() { "Suspicion of {node} (phi)" } else { "Suspicion of {node}" };
        let title = view.say(title, &[view.name(self.beliefs.member)]);
        let start = self.layout.legend.midline().from;
        let indent = LEGEND_BAR.width + 7.0;
        let label =
            Label::new(label::joined([title.clone(), threshold], ", "), left(12.0), Ink::Muted).or(title);
        let text = label.down_to(SMALLEST_TEXT).whole_within(self.layout.legend.size.width - indent);
        if let Some(text) = text.filter(|text| !text.words.is_empty()) {
            draw_bar(start, LEGEND_BAR, 0.6, canvas);
            canvas.draw(text.at(start.moved(indent, 0.0)));
        }
    }
}
