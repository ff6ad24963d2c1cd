//! The way from one stop of a topic to the next. It has one caption, and belongs to the stop that it leads to.

use crate::Session;
use crate::playback::reading;
use ringside_core::Kind;
use ringside_scene::{StageView, markdown};
use ringside_sim::{MessageRecord, What};
use std::ops::RangeInclusive;

impl Session {
    /// The number of the stop that a topic shows or is on its way to, from 1.
    pub fn topic_step(&self) -> usize {
        self.lesson_step() + usize::from(self.stop_ahead().is_some())
    }

    /// The Markdown of a topic's caption. Between two stops, that is what the steps on the way say, or else the text of the next stop.
    /// `None` outside a topic, and where the visitor's choice needs a generated caption.
    pub fn topic_caption(&self) -> Option<String> {
        let Some(next) = self.stop_ahead() else {
            return self.current_step(self.answers()).filter(|_| self.is_topic())?.say.map(str::to_owned);
        };
        self.said_on_the_way(next).or_else(|| Some(self.lesson()?.stops[next].say.clone()))
    }

    /// Goes to a topic's next stop. It plays if something moves on the way.
    pub(crate) fn begin_transition(&mut self) {
        let next = self.lesson_step();
        self.run.run_until(|run| run.spots().get(next).is_none_or(Option::is_some));
        self.next_stop(self.jumps || !self.moves_on_the_way(next));
        let caption = self.said_on_the_way(next).unwrap_or_default();
        self.playback.keep_one_caption(reading(&markdown::plain(&caption), ""));
    }

    /// The view of a topic on the way between two stops that both have it. Otherwise the stage follows the story.
    pub(crate) fn view_between_stops(&self) -> Option<StageView> {
        let next = self.stop_ahead()?;
        let file = self.opened_file();
        let view = file.view_at(next)?;
        (file.view_at(next.checked_sub(1)?) == Some(view)).then(|| StageView::named(view))?
    }

    /// The index of the stop that a topic is on its way to.
    fn stop_ahead(&self) -> Option<usize> {
        let stops = self
            .lesson()
            .filter(|_| self.is_topic() && (self.playing() || self.stop_here().is_none()))?
            .stops
            .len();
        Some(self.lesson_step()).filter(|next| *next < stops)
    }

    /// The positions of the events between a stop and the one before it.
    fn way_to(&self, stop: usize) -> Option<RangeInclusive<u64>> {
        let spots = self.run.spots();
        let from = (*spots.get(stop.checked_sub(1)?)?)?;
        let to = (*spots.get(stop)?)?;
        Some(from.position + 1..=to.position)
    }

    /// What the steps on the way to a stop say. `None` also if no message arrives on the way, which is then too short for a text of its own.
    fn said_on_the_way(&self, stop: usize) -> Option<String> {
        let way = self.way_to(stop)?;
        self.recording()
            .trace()
            .messages
            .iter()
            .find(|message| message.fate.is_some_and(|fate| way.contains(&fate.position)))?;
        let steps = &self.recording().scenario().steps;
        let acts = self.recording().trace().acts().filter(|(position, _)| way.contains(position));
        let says = acts.filter_map(|(_, event)| {
            let What::Act { step, .. } = event.what else { return None };
            steps.get(step? as usize)?.say.as_deref()
        });
        Some(says.map(str::trim).collect::<Vec<_>>().join(" ")).filter(|said| !said.is_empty())
    }

    /// Whether the way to a stop shows a message in flight. Only one side of a comparison could play, so no way leads from a
    /// comparison, and none plays under its text.
    fn moves_on_the_way(&self, stop: usize) -> bool {
        let Some(way) = self.way_to(stop) else { return true };
        let file = self.opened_file();
        let shows_gossip = file.view_at(stop).and_then(StageView::named) == Some(StageView::GOSSIP);
        let is_shown = |message: &MessageRecord| {
            message.sent_at <= *way.end()
                && message.fate.is_none_or(|fate| fate.position >= *way.start())
                && (shows_gossip || message.envelope.message.kind() != Kind::Gossip)
        };
        let compares = file.versus_at(stop - 1).is_some()
            || file.versus_at(stop).is_some() && self.said_on_the_way(stop).is_none();
        !compares && self.recording().trace().messages.iter().any(is_shown)
    }
}
