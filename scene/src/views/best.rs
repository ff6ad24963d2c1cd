//! Chooses the view that shows a scene's subject best.

use crate::View;
use crate::facts::answer::Flaw;
use crate::facts::news::only_gossip;
use crate::facts::sites::is_in_outage;
use crate::facts::versions::{Standing, Versions};
use crate::facts::wait;
use crate::facts::writes::{self, Fate};
use crate::narration::shortfalls;
use crate::story::path::Phase;
use crate::story::{Experiment, Gesture, Performed, Scene, Subject, stop_at};
use crate::views::StageView;
use ringside_core::Time;
use ringside_sim::lesson::{Spot, Stop, Way};
use ringside_sim::{Act, Op};

impl Scene<'_> {
    /// The view that shows the scene's subject best. At a lesson stop, this is the view that the stop requests, or else the
    /// view for the result of the step.
    #[must_use]
    pub fn best_view(&self) -> StageView {
        let view = &self.view;
        match self.gesture {
            Some(Gesture::Lookup) => return StageView::home(view.setup()),
            Some(_) => return StageView::RING,
            None => {}
        }
        if let Some(requested) = requested_view(view).filter(|requested| requested.empty(self).is_none()) {
            return requested;
        }
        let lesson = view.recording.scenario().lesson.as_ref();
        let is_about_vnodes = |stop: &Stop| has_task(stop, |way| matches!(way, Way::Vnodes(_)));
        if lesson.is_some_and(|lesson| lesson.stops.iter().any(is_about_vnodes)) {
            return StageView::REBALANCING;
        }
        let home = StageView::home(view.setup());
        let stop = stop_at(view);
        match self.beat.subject {
            _ if self.phase.is_some_and(|(_, phase)| phase != Phase::Answer) => home,
            _ if stop.is_some_and(|stop| has_task(stop, |way| matches!(way, Way::Select(_)))) => home,
            _ if self.beat.is_live() => home,
            _ if self.loss_in_headline().is_some() => StageView::RING,
            _ if self.untold_loss().is_some() => StageView::VERSIONS,
            // Of the views for these subjects, only the ring says that a change waits.
            Subject::Cluster | Subject::Suspicion(_) if lesson.is_none() && wait::of(view).is_some() => {
                StageView::RING
            }
            Subject::Cluster if self.is_blocked_repair() => StageView::RING,
            Subject::Cluster if lesson.is_none() && self.spreads_join() => StageView::GOSSIP,
            Subject::Cluster if self.ends_suspicion() => StageView::GOSSIP,
            Subject::Cluster if lesson.is_some() && only_gossip(view.recording).is_some() => {
                StageView::GOSSIP
            }
            Subject::Exchange(_) => StageView::MERKLE,
            // The Gossip view is about one node, and has no datacenters.
            Subject::Suspicion(node) if stop.is_some() && is_in_outage(view, node) => home,
            Subject::Suspicion(_) => StageView::GOSSIP,
            Subject::Rebalance(_) => StageView::REBALANCING,
            Subject::Workload if stop.is_some() && has_join_or_leave(view) => StageView::REBALANCING,
            Subject::Workload if stop.is_some() && workload_reads(view) => StageView::CHARTS,
            // The Versions view would give away the answer to the current quiz question.
            _ if view.selection.quiz => home,
            // A lesson may have selected another key than the request's, and that key has no versions yet.
            Subject::Request(_) if view.op().is_some_and(|op| view.key() != Some(&op.key)) => home,
            Subject::Request(_) if stop.is_some() && self.first_goes_back() => StageView::SEQUENCE,
            Subject::Request(_) if view.op().is_some_and(|op| read_siblings(view, op)) => StageView::VERSIONS,
            Subject::Request(_) if read_hides_loss(view) => StageView::VERSIONS,
            Subject::Request(_) if read_truncated(view) && has_conflict(view) => StageView::VERSIONS,
            Subject::Request(_) if stop.is_some() && !view.snapshot.is_split() && has_conflict(view) => {
                StageView::VERSIONS
            }
            Subject::Cluster
            | Subject::Request(_)
            | Subject::Workload
            | Subject::Handoff(_)
            | Subject::Recovery(_) => home,
        }
    }

    /// Whether the scene's action is a repair that has failed at once. Only the ring's headline says so.
    fn is_blocked_repair(&self) -> bool {
        matches!(self.action(), Some(Act::Repair(node)) if shortfalls::blocking_peers(&self.view, *node).is_some())
    }

    /// Whether the request is the story's first wrong get, and has returned less than the get before it. That is a matter of order in
    /// time, which the ring cannot show.
    fn first_goes_back(&self) -> bool {
        self.view.op().is_some_and(|op| {
            Flaw::of(self.view.recording, op) == Some(Flaw::Older)
                && self.point().first() == Some(&op.request)
        })
    }

    /// Whether the current step of a lesson resumes the node whose suspicion was the previous subject.
    fn ends_suspicion(&self) -> bool {
        let Some(Act::Resume(node)) = self.action() else { return false };
        let before = self.story.at(self.beat.position.saturating_sub(1));
        self.view.recording.scenario().lesson.is_some() && before.subject == Subject::Suspicion(*node)
    }

    /// Whether the current action is a join from the user's latest "add a node" experiment, which gossip is still spreading.
    fn spreads_join(&self) -> bool {
        let adds = |latest: Performed| latest.kind == Experiment::AddNode && self.view.position < latest.ends;
        matches!(self.action(), Some(Act::Join(_)))
            && Performed::latest(self.view.recording, self.view.position).is_some_and(adds)
    }
}

/// Whether a lesson stop has a task, and `is_wanted` accepts the way in which the task is solved.
fn has_task(stop: &Stop, is_wanted: fn(&Way) -> bool) -> bool {
    stop.task.as_ref().is_some_and(|task| is_wanted(&task.way))
}

/// The view that the current lesson stop requests. It applies until simulated time advances, so it survives a change of
/// settings at the stop. A lesson begins in the view of its first stop.
fn requested_view(view: &View<'_>) -> Option<StageView> {
    if view.position == 0 && view.now == Time::ZERO {
        return StageView::named(view.recording.file().view_at(0)?);
    }
    let spots = view.recording.scenario().lesson.as_ref()?.spots(view.recording);
    let is_here = |spot: Spot| spot.at == view.now && spot.position <= view.position;
    StageView::named(
        view.recording.file().view_at(spots.iter().rposition(|spot| spot.is_some_and(is_here))?)?,
    )
}

/// Whether `op` is a get that has returned more than one value.
fn read_siblings(view: &View<'_>, op: &Op) -> bool {
    let returned = op.end_by(view.position).and_then(|end| end.returned.as_ref());
    !op.kind.is_write() && returned.is_some_and(|found| found.values().count() > 1)
}

/// Whether a get is fresh although last-write-wins has discarded an acknowledged write, or another client has overwritten
/// the reader's own without seeing it. The Ring view would not show that loss.
fn read_hides_loss(view: &View<'_>) -> bool {
    let is_fresh = |op: &&Op| {
        !op.kind.is_write() && op.end_by(view.position).is_some() && Flaw::of(view.recording, op).is_none()
    };
    view.snapshot.config.versions == ringside_core::Versions::LastWriteWins
        && view.op().filter(|op| view.shows(op)).filter(is_fresh).is_some_and(|get| {
            let is_overwritten = || {
                let (writes, _) = writes::of_key(view, &get.key, 2);
                writes
                    .iter()
                    .rfind(|write| write.op.client == get.client)
                    .is_some_and(|own| own.fate == Fate::Overwritten)
            };
            !view.recording.lineage(&get.key, view.position).lost(view.snapshot).is_empty()
                || is_overwritten()
        })
}

/// Whether a get has returned while version vectors are truncated. The Ring view does not show a write lost to truncation.
fn read_truncated(view: &View<'_>) -> bool {
    view.snapshot.config.clock_limit > 0
        && view.op().is_some_and(|op| !op.kind.is_write() && op.end_by(view.position).is_some())
}

/// Whether the selected key has concurrent or lost versions, or version vectors that misstate its history.
fn has_conflict(view: &View<'_>) -> bool {
    let Some(versions) = view.key().map(|key| Versions::of(view, key)) else { return false };
    let count = |standing| versions.shown.iter().filter(|version| version.standing == standing).count();
    count(Standing::Tip) > 1 || count(Standing::Lost) > 0 || versions.err()
}

/// Whether a workload has recently sent a get. A workload that only writes merely fills the store, and needs no charts.
fn workload_reads(view: &View<'_>) -> bool {
    /// How many of the latest requests are searched: enough to find a get in a mixed workload, and cheap in every frame.
    const RECENT_REQUESTS: usize = 64;
    view.begun().iter().rev().take(RECENT_REQUESTS).any(|op| !view.shows(op) && !op.kind.is_write())
}

/// Whether a node joins or leaves in the scenario. If so, the membership change is the subject, and a workload is only
/// background traffic.
fn has_join_or_leave(view: &View<'_>) -> bool {
    view.recording.scenario().steps.iter().any(|step| matches!(step.act, Act::Join(_) | Act::Leave(_)))
}
