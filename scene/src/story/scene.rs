//! One moment of a story: the run, and the subject that every picture and caption of that moment is about.

use super::path::Phase;
use super::reader::request_of;
use super::{Beat, Gesture, Presentation, Story, Subject, Waypoint, message_of};
use crate::facts::client::is_outdated;
use crate::facts::event;
use crate::facts::exchange::Exchange;
use crate::facts::harm::Harm;
use crate::facts::timing::Period;
use crate::{Selection, View};
use ringside_core::{Key, Kind, Message, RequestId};
use ringside_sim::lesson::{Spot, Stop};
use ringside_sim::{Act, Event, Op, What};

/// A view of a run together with its subject. [`Story::show`] makes one.
#[derive(Clone, Copy, Debug)]
pub struct Scene<'a> {
    pub(crate) view: View<'a>,
    pub(crate) story: &'a Story,
    pub(crate) beat: Beat,
    /// Whether the caption describes the last event, even if that event is not a beat.
    pub(crate) exact: bool,
    /// The phase of a request that a step has led to.
    pub(crate) phase: Option<(RequestId, Phase)>,
    pub(crate) presentation: Presentation,
    /// Its side in a comparison, 0 for the left. A side leaves out the explanations beside a picture.
    pub(crate) side: Option<usize>,
    /// In a comparison whose sides differ only in time: what both draw to one scale. Otherwise empty.
    pub(crate) periods: &'a [Period],
    pub(crate) gesture: Option<Gesture>,
    /// See [`Scene::with_keys`].
    pub(crate) keys: &'a [Key],
    /// See [`Scene::with_every_message`].
    pub(crate) has_every_message: bool,
    /// See [`Scene::in_motion`].
    pub(crate) is_in_motion: bool,
}

impl Story {
    /// Looks at a moment of the story's run. With `exact`, as after a single step, the subject is that of the last event
    /// instead of the last beat. A selected request takes precedence over both.
    pub fn show<T>(&self, view: &View<'_>, exact: bool, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let (beat, exact, selection) = self.focus(view, exact);
        let (view, presentation) = (View { selection: &selection, ..*view }, Presentation::default());
        look(&Scene {
            view,
            story: self,
            beat,
            exact,
            phase: None,
            presentation,
            side: None,
            periods: &[],
            gesture: None,
            keys: &[],
            has_every_message: false,
            is_in_motion: false,
        })
    }

    /// The beat of a moment, whether it stands for a single event, and the selection. This is separate from [`Story::show`],
    /// which is generic and so is compiled once for each caller.
    fn focus(&self, view: &View<'_>, exact: bool) -> (Beat, bool, Selection) {
        let mut beat = self.at(view.position);
        let here = |subject| Beat { position: view.position, subject, say: None, watches: false };
        if exact
            && beat.position != view.position
            && let Some(event) = event(view.trace(), view.position)
        {
            beat = here(subject_of(view, event, beat.subject));
        }
        let mut exact = exact;
        let taught = stop_at(view).is_some();
        // A lesson's text refers to the latest request, and its question may depend on which nodes took part in that request.
        // But over a later crash or partition, that request's lines would seem to get through.
        let cuts_off = matches!(action_at(view, beat.position), Some(Act::Crash(_) | Act::Partition(_)));
        let latest = taught
            && (matches!(beat.subject, Subject::Request(_))
                || view.selection.quiz && beat.subject == Subject::Cluster && !cuts_off);
        if let Some(op) = view.op().filter(|op| latest || view.selection.request == Some(op.request))
            && beat.subject != Subject::Request(op.request)
        {
            (beat, exact) = (here(Subject::Request(op.request)), false);
        }
        let op = if let Subject::Request(request) = beat.subject { view.trace().op(request) } else { None };
        let own = op.map(|op| &op.key).or_else(|| hinted_key(view, beat.subject));
        let mut selection = view.selection.clone();
        selection.key = own.filter(|_| selection.key.is_none() && !taught).or_else(|| view.key()).cloned();
        selection.request = op.or_else(|| view.op()).map(|op| op.request);
        (beat, exact, selection)
    }

    /// Calls `look` with the scene at a waypoint. `view` must be at the waypoint's moment.
    pub fn show_step<T>(&self, view: &View<'_>, step: Waypoint, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let Some((op, phase)) =
            step.phase.and_then(|(request, phase)| Some((view.trace().op(request)?, phase)))
        else {
            return self.show(view, false, look);
        };
        let (beat, selection) = self.focus_on_phase(view, op, phase);
        look(&Scene {
            view: View { selection: &selection, ..*view },
            story: self,
            beat,
            exact: false,
            phase: step.phase,
            presentation: Presentation::default(),
            side: None,
            periods: &[],
            gesture: None,
            keys: &[],
            has_every_message: false,
            is_in_motion: false,
        })
    }

    fn focus_on_phase(&self, view: &View<'_>, op: &Op, phase: Phase) -> (Beat, Selection) {
        let early = phase.precedes_request();
        let selection = Selection {
            request: Some(op.request),
            key: Some(op.key.clone()),
            asked: view.selection.asked || phase == Phase::Asks,
            ..view.selection.clone()
        };
        // The author's text for the step is shown at the fan-out, the first phase after the request has begun.
        let say = self.at(op.start_at).say.filter(|_| phase == Phase::FanOut);
        let subject = if early { Subject::Cluster } else { Subject::Request(op.request) };
        (Beat { position: view.position, subject, say, watches: false }, selection)
    }
}

impl<'a> Scene<'a> {
    /// The run at this moment, with the subject's request and key selected.
    #[must_use]
    pub const fn view(&self) -> &View<'a> {
        &self.view
    }

    /// The same moment, with these keys on the ring besides the one that it is about.
    #[must_use]
    pub const fn with_keys(&self, keys: &'a [Key]) -> Self {
        Self { keys, ..*self }
    }

    /// The same moment, also with the acks and repairs in flight that its story does not mention.
    #[must_use]
    pub const fn with_every_message(&self) -> Self {
        Self { has_every_message: true, ..*self }
    }

    /// The same moment as a frame of playback, in which gossip moves. At rest it would only be specks.
    #[must_use]
    pub const fn in_motion(&self) -> Self {
        Self { is_in_motion: true, ..*self }
    }

    /// Whether the picture has the gossip, and the fading losses, that its caption does not mention.
    pub(crate) const fn has_specks(&self) -> bool {
        self.is_in_motion || self.exact || self.has_every_message
    }

    /// The beat that is being narrated.
    #[must_use]
    pub const fn beat(&self) -> Beat {
        self.beat
    }

    /// A number that identifies the step along a request's path, if a step has led here.
    #[must_use]
    pub fn step(&self) -> Option<u8> {
        self.phase.map(|(_, phase)| phase as u8)
    }

    /// The current subject, or else the latest earlier one, that `wanted` accepts.
    pub(crate) fn latest<T>(&self, wanted: impl Fn(Subject) -> Option<T>) -> Option<T> {
        let earlier = self.story.around(self.view.position).0;
        earlier.iter().chain([&self.beat]).rev().find_map(|beat| wanted(beat.subject))
    }

    /// The harm that the beat's handoff, exchange or membership change has done by then.
    pub(crate) fn harm(&self) -> Option<Harm> {
        let then = View { position: self.beat.position, ..self.view };
        let find = || match self.beat.subject {
            Subject::Handoff(id) => Harm::of_message(&then, then.trace().message(id)),
            Subject::Exchange(root) => {
                Harm::of_exchange(&then, &Exchange::of(then.trace(), root, then.position))
            }
            Subject::Rebalance(begun) => Harm::of_transfers(&then, begun),
            Subject::Cluster | Subject::Request(_) | Subject::Workload | Subject::Suspicion(_) => None,
        };
        self.story.harm.get(self.beat, find).as_ref().clone()
    }

    /// The same moment with its latest request as the subject, in a figure with a control whose story has only gone on to
    /// suspect the nodes that are down. The reader's choice is about that request. `None` at any other moment.
    pub(crate) fn back_at_request(&self) -> Option<Self> {
        let is_aftermath =
            !self.presentation.tune.is_empty() && matches!(self.beat.subject, Subject::Suspicion(_));
        let op = self.view.op().filter(|op| is_aftermath && !op.is_of_workload() && !op.is_preloaded())?;
        let beat = Beat {
            position: self.view.position,
            subject: Subject::Request(op.request),
            say: None,
            watches: false,
        };
        (!is_outdated(&self.view, op)).then_some(Self { beat, ..*self })
    }

    /// Whether a view adds its explanation, such as the rule for comparing vectors.
    pub(crate) const fn explains(&self) -> bool {
        self.side.is_none() && !self.presentation.bare
    }

    /// The action of the beat's event, if that event is an action.
    pub(crate) fn action(&self) -> Option<&'a Act> {
        action_at(&self.view, self.beat.position)
    }
}

fn action_at<'a>(view: &View<'a>, position: u64) -> Option<&'a Act> {
    let What::Act { act, .. } = &event(view.trace(), position)?.what else { return None };
    Some(act)
}

/// The subject of an event that is no beat. Gossip is part of a suspicion and of a membership change.
fn subject_of(view: &View<'_>, event: &Event, current: Subject) -> Subject {
    let trace = view.trace();
    if let Some(request) = request_of(trace, event) {
        return Subject::Request(request);
    }
    match message_of(event)
        .or(event.sent.first().copied())
        .map(|id| (id, trace.message(id).envelope.message.kind()))
    {
        Some((id, _)) if current.follows(trace, id) => current,
        Some((id, Kind::Merkle)) => Exchange::root_of(trace, id).map_or(Subject::Cluster, Subject::Exchange),
        Some((id, Kind::Hint)) => Subject::Handoff(id),
        _ if matches!(current, Subject::Suspicion(_) | Subject::Rebalance(_)) => current,
        _ => Subject::Cluster,
    }
}

/// The key to show for a handoff: the current key if it is among the hints, otherwise the first hint's key.
fn hinted_key<'a>(view: &View<'a>, subject: Subject) -> Option<&'a Key> {
    let Subject::Handoff(id) = subject else { return None };
    let Message::Hint { hints, .. } = &view.trace().message(id).envelope.message else { return None };
    let shown = view.key();
    hints.iter().find(|(key, _)| Some(key) == shown).or(hints.first()).map(|(key, _)| key)
}

/// The stop of a lesson at exactly this moment.
pub(crate) fn stop_at<'a>(view: &View<'a>) -> Option<&'a Stop> {
    let lesson = view.recording.scenario().lesson.as_ref()?;
    let here = Some(Spot { position: view.position, at: view.now });
    lesson.stops.get(lesson.spots(view.recording).iter().rposition(|spot| *spot == here)?)
}
