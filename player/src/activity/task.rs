//! The tasks of a lesson: performing them for the visitor, and checking whether the visitor has done them.

use crate::Session;
use crate::playback::outcome::{Outcome, settled};
use crate::run::Run;
use ringside_core::Span;
use ringside_scene::StageView;
use ringside_sim::lesson::{Deed, Way};
use ringside_sim::{Act, Op, Recording};
use std::ops::Range;

impl Session {
    /// Whether the lesson's current stop asks for a request.
    pub(crate) fn asks_for_request(&self) -> bool {
        let stop = self.stop();
        stop.is_some_and(|(_, stop)| stop.deeds().any(|deed| matches!(deed.act, Act::Operation(_))))
    }

    /// Whether the clock stands at the time of a stop whose task only changes settings, beside the Quorum view. That view
    /// shows the result at once, so the reader stays at the stop.
    pub(crate) fn tunes_quorums(&self) -> bool {
        let is_setting = |deed: &Deed| matches!(deed.act, Act::Set(_)) && deed.plus == Span::ZERO;
        self.stop().is_some_and(|(number, stop)| {
            self.recording().file().view_at(number) == Some(StageView::QUORUM.name())
                && stop.deeds().next().is_some()
                && stop.deeds().all(is_setting)
                && self.spots()[number].is_some_and(|spot| spot.at == self.time())
        })
    }

    /// Does the task of a stop as a visitor would, and plays to its outcome. With `still` (reduced motion), it
    /// jumps to the answer.
    pub fn do_task(&mut self, number: usize, still: bool) {
        let way = self.lesson().and_then(|lesson| Some(lesson.stops.get(number)?.task.as_ref()?.way.clone()));
        let Some(way) = way else { return };
        self.go_to_stop(number);
        match way {
            Way::Deeds(deeds) if self.tunes_quorums() => {
                deeds.into_iter().for_each(|deed| self.act(deed.act));
            }
            Way::Deeds(deeds) if still => {
                let before = self.run.asked();
                for deed in deeds {
                    if deed.plus > Span::ZERO {
                        self.go_to_time(self.time() + deed.plus);
                    }
                    let act = deed.act(self.recording());
                    self.act(act);
                }
                self.see_answers(before..self.run.asked());
            }
            Way::Deeds(deeds) => self.perform(deeds),
            Way::Vnodes(vnodes) => self.set_vnodes_at(number, vnodes),
            Way::Select(_) => {}
        }
    }

    /// Performs these actions in order, playing through the delay before each. Then it plays until the last action's request is settled or,
    /// if that action is not a request, to the next stop.
    pub(crate) fn perform(&mut self, mut deeds: Vec<Deed>) {
        self.run.take_acted();
        while !deeds.is_empty() {
            let wait = std::mem::take(&mut deeds[0].plus);
            if wait > Span::ZERO {
                return self.play_to(Outcome::Due(self.time() + wait), deeds);
            }
            let act = deeds.remove(0).act(self.recording());
            self.act(act);
        }
        match self.run.take_acted().map(|position| Outcome::of(self.recording(), position)) {
            Some(Outcome::Answered(request)) => self.play_to(Outcome::Settled(request), deeds),
            Some(_) | None => {
                // As with Next, the clock hurries if the next stop or, after the last one, the end of the run is far.
                if self.spots().iter().skip(self.lesson_step()).all(Option::is_none) {
                    self.run_to_end();
                }
                self.playback.play_on(!self.at_end());
                self.playback.hurry_up(true);
            }
        }
    }

    /// Whether every action that a stop asks for was performed manually, whatever its effect.
    pub fn has_tried(&self, number: usize) -> bool {
        let stop = self.lesson().and_then(|lesson| lesson.stops.get(number));
        let (Some(stop), Some(Some(spot))) = (stop, self.spots().get(number).copied()) else { return false };
        let since = self.recording().acts().iter().filter(|done| done.after >= spot.position);
        stop.deeds().next().is_some() && stop.undone(since.map(|done| &done.act)).is_none()
    }

    /// Restarts the run with this many tokens per node, and goes to the same stop.
    pub fn set_vnodes_at(&mut self, number: usize, vnodes: u32) {
        self.set_vnodes(vnodes);
        let said = self.status.take();
        self.go_to_stop(number);
        self.status = said;
    }

    /// Goes to where these requests are answered, or stops before the next stop if that comes first.
    fn see_answers(&mut self, asked: Range<usize>) {
        if asked.is_empty() {
            // Without a request, the effect of the actions shows just before the next stop, or at the end.
            let step = self.lesson_step();
            self.run.run_until(|run| run.spots().get(step).is_none_or(Option::is_some));
            let next = self.spots().iter().skip(step).find_map(|spot| *spot);
            match next {
                Some(next) => self.go_to(next.position.saturating_sub(1).max(self.position())),
                None => {
                    self.run_to_end();
                    self.go_to(self.recording().len());
                }
            }
            return;
        }
        let last = |run: &Run, of: fn(&Recording, &Op) -> Option<u64>| {
            let ops = run.recording().trace().ops.get(asked.clone())?;
            let all: Option<Vec<u64>> = ops.iter().map(|op| of(run.recording(), op)).collect();
            all?.into_iter().max()
        };
        let answered = |run: &Run| last(run, |_, op| Some(op.end.as_ref()?.position));
        let step = self.lesson_step();
        self.run.run_until(|run| answered(run).is_some());
        let next = self.spots().iter().skip(step).find_map(|spot| *spot);
        let before = |position: &u64| next.is_none_or(|next| *position < next.position);
        let all = last(&self.run, settled).filter(before);
        if let Some(position) = all.or_else(|| answered(&self.run).filter(before)) {
            let said = self.outcome_between(self.position(), position);
            self.go_to(position);
            self.say(said.unwrap_or_default());
        }
    }

    /// Whether the task of a stop is done, according to the checkers. `None` if it has no task, or one that they do not
    /// check.
    pub fn task_done(&self, number: usize) -> Option<bool> {
        self.verdicts.task_done(self.generation(), number)
    }
}
