//! A story under load. From the start of a workload until the first action after its end, the picture counts its requests.

use super::violation::end_of_search;
use super::{Beat, Scene, Story, Subject};
use crate::View;
use crate::facts::demand::{Demand, Keys};
use crate::facts::load::{counted_period, shown_since};
use crate::facts::overload::Overload;
use crate::facts::slow_requests::SlowRequests;
use crate::facts::totals::Totals;
use ringside_sim::Recording;
use std::rc::Rc;

/// Where a beat stands in relation to the latest workload. A lesson's own workloads do not count, since its stops decide what
/// is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Load {
    None,
    /// A workload of the scenario is running, or has pending requests.
    Scripted,
    /// The same, for a workload that a visitor has started.
    Live,
    /// The last request has ended, and no action has followed.
    Ended,
}

/// How the beat of a violation ranks against the count of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Prominence {
    /// The scenario expects the violation, so it interrupts the count.
    Expected,
    /// A scripted write is lost. The background work that loses it is shown in place of the count.
    Named,
    /// A workload's writes are lost, which the count shows.
    Counted,
}

impl Beat {
    /// Whether a workload is running at this beat, and the beat is not about a single request.
    #[must_use]
    pub const fn is_under_load(&self) -> bool {
        matches!(self.load, Load::Scripted | Load::Live) && !matches!(self.subject, Subject::Request(_))
    }

    /// Whether the beat is [under load](Self::is_under_load) from a workload that a visitor has started.
    #[must_use]
    pub const fn is_live(&self) -> bool {
        self.is_under_load() && matches!(self.load, Load::Live)
    }

    /// Whether the caption of this beat only counts a workload's requests, so that playback need not wait for its reader.
    #[must_use]
    pub fn only_counts(&self) -> bool {
        self.is_under_load() && self.say.is_none() && (self.is_workload() || self.is_outshone)
    }
}

impl Story {
    /// Whether the last beat is the end of a workload, and lies at or before `position`. Only late replies can follow it.
    #[must_use]
    pub fn has_final_count(&self, position: u64) -> bool {
        self.beats
            .last()
            .is_some_and(|last| last.position <= position && last.is_workload() && last.load == Load::Ended)
    }

    /// Searches a story with a workload once it is simulated, so that the frames of its playback know the result.
    pub(super) fn seek_resurrection(&mut self, recording: &Recording) {
        if !self.has_sought_resurrection
            && recording.load_period(recording.len()).is_some()
            && (recording.story_is_over() || recording.len() >= end_of_search(recording))
        {
            self.has_sought_resurrection = true;
            let _kept_by_the_run = recording.resurrection(recording.len());
        }
    }
}

impl Scene<'_> {
    /// Whether the moment is about all requests of the run, and not about one of them. Every view goes by this decision. A single
    /// request stays the subject, also during a fault.
    pub(crate) fn is_about_traffic(&self) -> bool {
        let view = &self.view;
        // A lesson about traffic asks what will happen next, which the counts so far do not give away.
        let hides_counts = view.selection.quiz && view.recording.leaves_workloads_to_lesson();
        let has_other_subject =
            self.gesture.is_some() || self.has_worst_case || self.phase.is_some() || hides_counts;
        let awaits_answer =
            || view.op().is_some_and(|op| view.shows(op) && op.end_by(view.position).is_none());
        let is_violation = self.story.shown_violation().is_some_and(|it| it.position == self.beat.position);
        !has_other_subject
            && (self.beat.is_workload() || self.beat.is_under_load() && !is_violation && !awaits_answer())
    }

    /// What the requests of this scene's run, or of the opposite one, have come to.
    pub(crate) fn totals(&self, view: &View<'_>) -> Totals {
        let count = if self.is_in_motion { Totals::of_frame } else { Totals::since };
        count(view.recording, shown_since(view), view.snapshot)
    }

    /// The slow requests so far, if they are those of a slow node.
    pub(crate) fn slow_requests(&self) -> Rc<Option<SlowRequests>> {
        let View { recording, position, .. } = self.view;
        let ended = recording.traffic(position).counts().ended();
        self.story.slow_requests.get(ended, || SlowRequests::of(recording, position))
    }

    /// The overload that the requests have met so far.
    pub(crate) fn overload(&self) -> Rc<Option<Overload>> {
        let ended = self.view.recording.traffic(self.view.position).counts().ended();
        self.story.overload.get(ended, || Overload::so_far(&self.view))
    }

    /// Where the requests go, if the moment is about traffic. A lesson's own workload has the picture that its texts describe.
    pub(crate) fn demand(&self) -> Option<Demand> {
        counted_period(self.view.recording, self.view.position).filter(|_| self.is_about_traffic())?;
        Demand::of(&self.view)
    }

    pub(crate) fn requested_keys(&self, demand: &Demand) -> Rc<Keys> {
        self.story.requested_keys.get(demand.revision(&self.view), || demand.keys(&self.view))
    }

    /// The scene for a view of all nodes. A picture of traffic marks no key that only stands in for the others.
    pub(crate) fn without_stand_in_key(&self) -> Self {
        let selection = self.without_stand_in.filter(|_| self.is_about_traffic());
        selection.map_or(*self, |selection| Self { view: View { selection, ..self.view }, ..*self })
    }

    /// The same moment, with the count of the run's requests as its subject.
    pub(crate) const fn about_traffic(&self) -> Self {
        Self { beat: Beat::about(Subject::Workload, self.view.position), ..*self }
    }
}
