//! The nodes, each with what it knows of the member, and the gossip between them.
//!
//! Suspicion rises between events, and beliefs follow it. So only the nodes are still.

use super::arrows::Arrows;
use super::card::{Card, Form, draw_bar};
use super::layout::Layout;
use super::suspicion::{Observer, Suspicion};
use super::words::threshold;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Circle;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, headline, left};
use crate::facts::news::{Report, counter_at, is_digest};
use crate::narration::label;
use crate::story::Scene;
use crate::views::ring::reach;
use crate::views::split;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// The sample of a bar in the key.
const SAMPLE: Size = Size::new(26.0, 7.0);
/// The length of the bar of a node without a card.
const SPOKE: f64 = 18.0;

pub(super) struct Picture<'a> {
    view: &'a View<'a>,
    found: Suspicion,
    layout: Layout,
}

impl<'a> Picture<'a> {
    pub(super) fn of(scene: &'a Scene<'a>, size: Size) -> Option<Self> {
        Some(Self { view: &scene.view, found: Suspicion::of(scene)?, layout: Layout::of(scene, size) })
    }

    pub(super) fn still(&self, canvas: &mut Canvas) {
        let dial = &self.layout.dial;
        let ring = Circle::new(dial.centre, dial.orbit);
        canvas.underlay([ring.mark().line_of(Ink::Hair, 3.0)]);
        reach::draw_walls(self.view, dial, canvas);
        split::discs(self.view, dial, canvas);
        if let Some(form) = self.layout.form {
            let is_observer = |node: &NodeId| self.found.observers.iter().any(|other| other.node == *node);
            let others = self.view.setup().nodes().filter(|node| !is_observer(node));
            others.for_each(|node| self.draw_condition(node, form, canvas));
        }
        self.draw_key(canvas);
        let placer = canvas.placer();
        placer.take_band(if self.layout.form.is_some() { ring } else { ring.grown(dial.disc + SPOKE) }, 0.0);
        self.layout.slots().iter().chain([&self.layout.headline]).for_each(|rect| placer.take(*rect));
    }

    pub(super) fn moving(&self, canvas: &mut Canvas) {
        let Self { view, found, layout } = self;
        headline(canvas, layout.headline, &found.headline(view));
        let reports = found.reports(view);
        for observer in found.observers.iter().filter(|observer| observer.is_aware || found.news.is_some()) {
            match layout.form {
                None => self.draw_spoke(observer, canvas),
                Some(form) if found.news.is_some() => self.draw_knowledge(observer, form, canvas),
                Some(form) => {
                    let is_fresh = reports.last().is_some_and(|latest| self.has_raised(latest, observer));
                    let card = Card { view, found, observer, form, is_fresh };
                    card.draw(layout.slots()[observer.node.index()], canvas);
                }
            }
        }
        // The labels of links lie where the still layer keeps callouts out, so the links get a canvas of their own.
        let mut links = canvas.part(canvas.size());
        layout.dial.reserve(links.placer());
        layout.slots().iter().chain([&layout.headline]).for_each(|rect| links.placer().take(*rect));
        reach::draw_links(view, &layout.dial, &mut links);
        canvas.paste(links, 1.0, Point::default());
        Arrows { view, layout }.draw(found, &reports, canvas);
    }

    fn has_raised(&self, report: &Report<'_>, observer: &Observer) -> bool {
        report.is_news
            && !is_digest(report.message)
            && report.message.envelope.to == observer.node
            && report
                .message
                .fate
                .is_some_and(|fate| fate.lost.is_none() && fate.position <= self.view.position)
    }

    /// Writes beside a node without a card its condition and, if it is the member, its own counter.
    fn draw_condition(&self, node: NodeId, form: Form, canvas: &mut Canvas) {
        let view = self.view;
        let is_watched = node == self.found.member && self.found.news.is_none();
        let counter = counter_at(&view.snapshot.nodes[node.index()], node)
            .filter(|_| is_watched && view.state(node) != NodeState::Left)
            .map(|pulse| pulse.heartbeat.to_string());
        let lettering = Lettering::plain(form.small + 1.0).halo();
        let counter = counter.map(|number| {
            Label::new(view.say("heartbeat {n}", &[&number]), lettering.bold(), Ink::Text).or(number)
        });
        let condition = (view.state(node) != NodeState::Up)
            .then(|| Label::new(view.word(view.condition(node)), lettering, Ink::Muted));
        let width = form.size(view).width;
        let labels = counter.into_iter().chain(condition);
        let lines: Vec<_> =
            labels.filter_map(|label| label.down_to(SMALLEST_TEXT).whole_within(width)).collect();
        let pitch = lettering.size + 3.0;
        let widest = lines.iter().map(|line| line.width()).fold(0.0, f64::max);
        let Some(rect) = self.layout.beside(node, Size::new(widest, pitch * lines.len() as f64)) else {
            return;
        };
        for (row, line) in (0..).zip(lines) {
            canvas.draw(line.at(Point::new(rect.centre.x, rect.top() + pitch * (f64::from(row) + 0.5))));
        }
    }

    /// Says beside a node whether it has the news.
    fn draw_knowledge(&self, observer: &Observer, form: Form, canvas: &mut Canvas) {
        let words = ["not yet", "knows"].map(|label| self.view.word(label));
        let width = form.size(self.view).width;
        let fits = |size: &f64| words.iter().all(|words| Chip::new(words, *size).size.width <= width);
        let Some(size) = [form.small, SMALLEST_TEXT].into_iter().find(fits) else {
            return self.draw_spoke(observer, canvas);
        };
        let chip = Chip::new(&words[usize::from(observer.knows)], size);
        let rect = self.layout.beside(observer.node, chip.size).filter(|_| !chip.text.is_empty());
        canvas.draw_all(
            rect.into_iter().flat_map(|rect| chip.marks(rect.centre, Finish::current(observer.knows))),
        );
    }

    /// Draws a bar that points away from the ring, where a card has no room. It is full if the node suspects, or has the news.
    fn draw_spoke(&self, observer: &Observer, canvas: &mut Canvas) {
        let dial = &self.layout.dial;
        let share =
            if self.found.news.is_some() { Some(f64::from(observer.knows)) } else { observer.share() };
        let Some(share) = share else { return };
        let at = |part: f64| {
            dial.node(observer.node).polar(dial.disc + 3.0 + SPOKE * part, dial.direction(observer.node))
        };
        let width = dial.disc.min(SAMPLE.height);
        canvas.draw(Mark::line(at(0.0), at(1.0)).line_of(Ink::Hair, width));
        let ink = if share < 1.0 { Ink::Muted } else { Ink::Text };
        canvas.draw_all((share > 0.0).then(|| Mark::line(at(0.0), at(share)).line_of(ink, width)));
    }

    /// Says what the bars measure.
    fn draw_key(&self, canvas: &mut Canvas) {
        let view = self.view;
        let first =
            self.found.observers.first().filter(|_| self.found.news.is_none() && self.found.is_topical);
        let Some((observer, threshold)) = first.zip(threshold(view)) else { return };
        let title =
            if observer.phi().is_some() { "Suspicion of {node} (phi)" } else { "Suspicion of {node}" };
        let title = view.say(title, &[view.label(self.found.member)]);
        let start = self.layout.key.midline().from;
        let indent = SAMPLE.width + 7.0;
        let label =
            Label::new(label::joined([title.clone(), threshold], ", "), left(12.0), Ink::Muted).or(title);
        let text = label.down_to(SMALLEST_TEXT).whole_within(self.layout.key.size.width - indent);
        if let Some(text) = text.filter(|text| !text.words.is_empty()) {
            draw_bar(start, SAMPLE, 0.6, canvas);
            canvas.draw(text.at(start.moved(indent, 0.0)));
        }
    }
}
