//! The nodes with their beliefs and their gossip, beside a bar for each node's suspicion.
//!
//! Phi rises between events, and beliefs follow it. So only the nodes are still.

use super::Suspicion;
use super::bars::Bars;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Mark, Point, arrowhead, cross};
use crate::draw::parts::{headline, is_narrow};
use crate::draw::placer::Placer;
use crate::narration::text;
use crate::story::Scene;
use crate::views::ring::dial::Dial;
use crate::views::ring::messages::Course;
use crate::views::ring::reach;
use crate::views::split::{self, Split};
use crate::{Size, View};
use ringside_core::{Exchange, Message, NodeId};

/// The most nodes that get a label and a bar.
pub(super) const FEW: usize = 12;
/// The part of a course that an arrow's shaft takes.
const SHAFT: f64 = 0.96;

pub(super) struct Picture<'a> {
    view: &'a View<'a>,
    found: &'a Suspicion,
    pub(super) dial: Dial,
    bars: Option<Bars<'a>>,
}

/// The chip that says what one node believes.
struct Belief {
    rect: Rect,
    words: String,
    finish: Finish,
}

impl<'a> Picture<'a> {
    pub(super) fn new(scene: &'a Scene<'a>, found: &'a Suspicion, size: Size) -> Self {
        let view = &scene.view;
        if !found.has_bars() {
            let dial = split::ring_alone(scene, size, 0.3).without_further_tokens();
            return Self { view, found, dial, bars: None };
        }
        let Split { dial, bars } = Split::new(scene, size, 62.0, 112.0);
        let bars =
            if is_narrow(size) { Bars::below(view, found, bars) } else { Bars::beside(view, found, bars) };
        Self { view, found, dial: dial.without_further_tokens(), bars }
    }

    pub(super) fn still(&self, canvas: &mut Canvas) {
        let ring = Circle::new(self.dial.centre, self.dial.orbit);
        canvas.underlay([ring.mark().line_of(Ink::Hair, 3.0)]);
        reach::draw_walls(self.view, &self.dial, canvas);
        split::discs(self.view, &self.dial, canvas);
        let placer = canvas.placer();
        placer.take_band(ring, 0.0);
        self.beliefs().iter().for_each(|belief| placer.take(belief.rect));
        self.bars.iter().for_each(|bars| placer.take(bars.block()));
    }

    pub(super) fn moving(&self, canvas: &mut Canvas) {
        headline(canvas, self.middle(), &self.found.headline(self.view));
        for Belief { rect, words, finish } in self.beliefs() {
            canvas.draw_all(self.chip(&words).marks(rect.centre, finish));
        }
        // The labels of links lie where the still layer keeps callouts out, so the links get a canvas of their own.
        let mut links = canvas.part(canvas.size());
        self.dial.reserve(links.placer());
        reach::draw_links(self.view, &self.dial, &mut links);
        canvas.paste(links, 1.0, Point::default());
        canvas.underlay(match self.found.news.filter(|_| self.found.observers.len() <= FEW) {
            Some(news) => told(&self.dial, &news.told(self.view, self.found.member)),
            None => rounds(self.view, &self.dial),
        });
        self.bars.iter().for_each(|bars| bars.draw(canvas));
    }

    /// The room for the headline.
    fn middle(&self) -> Rect {
        Rect::square(self.dial.centre, (self.dial.orbit - self.dial.disc) * 1.85)
    }

    fn chip<'w>(&self, words: &'w str) -> Chip<'w> {
        Chip::new(words, self.dial.small - 0.5)
    }

    /// The words of a filled chip and of a hollow one.
    fn belief_words(&self) -> [String; 2] {
        let view = self.view;
        if self.found.news.is_some() {
            return ["knows", "not yet"].map(|label| view.word(label));
        }
        let name = view.label(self.found.member);
        // A small ring has no room to repeat a long name.
        if Chip::new(name, self.dial.small).size.width < self.dial.orbit * 0.32 {
            ["{node} is down", "{node} is up"].map(|label| view.say(label, &[name]))
        } else {
            ["down", "up"].map(|label| view.word(label))
        }
    }

    /// A chip beside each observer. Each has room for the longer words, so that none moves when a belief changes.
    fn beliefs(&self) -> Vec<Belief> {
        let Self { found, dial, .. } = self;
        if found.observers.len() > FEW {
            return Vec::new();
        }
        let [filled, hollow] = self.belief_words();
        let size =
            self.chip(if text::cells(&hollow) > text::cells(&filled) { &hollow } else { &filled }).size;
        let mut placer = Placer::new(dial.size);
        dial.reserve(&mut placer);
        placer.take(Rect::new(dial.centre, Size::new(self.middle().size.width, dial.small * 3.0)));
        let mut beliefs = Vec::new();
        for observer in found.observers.iter().filter(|observer| observer.is_aware || found.news.is_some()) {
            let disc = Circle::new(dial.node(observer.node), dial.disc + 5.0);
            let rect = placer.beside(disc, dial.direction(observer.node), size);
            placer.take(rect);
            let is_filled = if found.news.is_some() { observer.knows } else { !observer.up };
            let words = if is_filled { filled.clone() } else { hollow.clone() };
            beliefs.extend((!words.is_empty()).then(|| Belief {
                rect,
                words,
                finish: Finish::current(is_filled),
            }));
        }
        beliefs
    }
}

/// An arrow to each node that has the news, from the one that told it.
fn told(dial: &Dial, told: &[(NodeId, NodeId)]) -> Vec<Mark> {
    let arrow = |(from, to): &(NodeId, NodeId)| {
        let course = Course::on(dial, *from, *to, None);
        [
            course.until(SHAFT).mark().line_of(Ink::Text, 1.8),
            arrowhead(course.control, course.to, 10.0, Ink::Text),
        ]
    };
    told.iter().flat_map(arrow).collect()
}

/// An arrow for each recent round. A message takes a thousandth of the time between rounds, so its arrow lingers and fades.
fn rounds(view: &View<'_>, dial: &Dial) -> Vec<Mark> {
    /// The most messages that are searched for rounds.
    const SEARCHED: usize = 1_000;
    let Some(interval) = view.snapshot.config.gossip else { return Vec::new() };
    let messages = &view.trace().messages;
    let sent = &messages[..messages.partition_point(|message| message.sent_at <= view.position)];
    let recent =
        sent.iter().rev().take(SEARCHED).take_while(|message| view.now.since(message.sent) < interval);
    let digests =
        recent.filter(|message| matches!(message.envelope.message, Message::Gossip(Exchange::Digest { .. })));
    let mut marks = Vec::new();
    for message in digests.take(FEW) {
        let opacity = 1.0 - view.now.since(message.sent).as_micros() as f64 / interval.as_micros() as f64;
        let course = Course::on(dial, message.envelope.from, message.envelope.to, None);
        marks.push(course.until(SHAFT).mark().line_of(Ink::Muted, 1.4).faded(opacity));
        if message.fate.is_some_and(|fate| fate.lost.is_some() && fate.position <= view.position) {
            marks.extend(cross(course.at(SHAFT), 4.0, Ink::Muted, opacity));
        } else {
            marks.push(arrowhead(course.control, course.to, 8.0, Ink::Muted).faded(opacity));
        }
    }
    marks
}
