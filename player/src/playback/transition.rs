//! The way from one stop of a lesson to the next, as the page plays it. It has one caption, and belongs to the stop that it leads to.

use super::{Playback, reading};
use crate::run::Run;
use ringside_core::Kind;
use ringside_scene::{StageView, markdown};
use ringside_sim::{MessageRecord, What};
use std::ops::RangeInclusive;

/// Texts of steps with more bytes than this, in all, are too long for one caption.
const LONGEST: usize = 200;

impl Playback {
    /// The index of the stop that the clock is on its way to; `None` while it rests at a stop, and after the last one.
    pub(crate) fn stop_ahead(&self, run: &Run) -> Option<usize> {
        let lesson = run.lesson().filter(|_| self.playing() || run.stop_here().is_none())?;
        Some(run.lesson_step()).filter(|next| *next < lesson.stops.len())
    }

    /// Plays the way to a stop under one caption, and not faster than that can be read.
    pub(crate) fn keep_one_caption(&mut self, run: &Run, stop: usize) {
        let caption = said_on_the_way(run, stop).unwrap_or_default();
        self.options.one_caption = Some(reading(&markdown::plain(&caption), ""));
    }

    pub(crate) const fn has_one_caption(&self) -> bool {
        self.options.one_caption.is_some()
    }

    /// Gives each beat its own caption again.
    pub(crate) const fn end_transition(&mut self) {
        self.options.one_caption = None;
    }
}

/// The Markdown of the caption on the way to a stop: what the steps on the way say, or else the text of the stop.
/// `None` if those texts are missing or too long, and after a task: the author cannot know what the reader has made of it.
pub(crate) fn caption(run: &Run, stop: usize) -> Option<String> {
    way_to(run, stop)?;
    if stop.checked_sub(1).is_some_and(|before| run.has_acted_on_task(before)) {
        return None;
    }
    match said_on_the_way(run, stop) {
        Some(said) => (said.len() <= LONGEST).then_some(said),
        None => Some(run.lesson()?.stops[stop].say.clone()).filter(|say| !say.is_empty()),
    }
}

/// The view on the way to a stop, if that stop and the one before it have the same view.
pub(crate) fn view(run: &Run, stop: usize) -> Option<StageView> {
    let view = run.file().view_at(stop)?;
    (run.file().view_at(stop.checked_sub(1)?) == Some(view)).then(|| StageView::named(view))?
}

/// Whether the way to a stop shows a message in flight. Only one side of a comparison could play, so the result is false if the
/// previous stop has a comparison, or if this stop has one and the steps on the way have no text of their own.
pub(crate) fn has_motion(run: &Run, stop: usize) -> bool {
    let Some(way) = way_to(run, stop) else { return true };
    let file = run.file();
    let shows_gossip = file.view_at(stop).and_then(StageView::named) == Some(StageView::GOSSIP);
    let is_shown = |message: &MessageRecord| {
        message.sent_at <= *way.end()
            && message.fate.is_none_or(|fate| fate.position >= *way.start())
            && (shows_gossip || message.envelope.message.kind() != Kind::Gossip)
    };
    let compares = stop.checked_sub(1).is_some_and(|before| file.versus_at(before).is_some())
        || file.versus_at(stop).is_some() && said_on_the_way(run, stop).is_none();
    !compares && run.recording().trace().messages().iter().any(is_shown)
}

/// The positions of the events between a stop and the one before it, or else the beginning.
fn way_to(run: &Run, stop: usize) -> Option<RangeInclusive<u64>> {
    let spots = run.spots();
    let from = match stop.checked_sub(1) {
        Some(before) => (*spots.get(before)?)?.position,
        None => 0,
    };
    let to = (*spots.get(stop)?)?;
    Some(from + 1..=to.position)
}

/// What the steps on the way to a stop say. `None` also if no message arrives on the way, which is then too short for a text of its own.
fn said_on_the_way(run: &Run, stop: usize) -> Option<String> {
    let way = way_to(run, stop)?;
    let trace = run.recording().trace();
    trace.messages().iter().find(|message| message.fate.is_some_and(|fate| way.contains(&fate.position)))?;
    let steps = &run.recording().scenario().steps;
    let acts = trace.acts().filter(|(position, _)| way.contains(position));
    let says = acts.filter_map(|(_, event)| {
        let What::Act { step, .. } = event.what else { return None };
        steps.get(step? as usize)?.say.as_deref()
    });
    Some(says.map(str::trim).collect::<Vec<_>>().join(" ")).filter(|said| !said.is_empty())
}
