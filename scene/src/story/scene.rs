//! One moment of a story: the run, and the subject that every picture and caption of that moment is about.

use super::load::Load;
use super::path::Phase;
use super::{Beat, Gesture, Performed, Presentation, Story, Subject, Waypoint, message_of, requests};
use crate::facts::client::is_outdated;
use crate::facts::exchange::Exchange;
use crate::facts::harm::Harm;
use crate::facts::lag::Lag;
use crate::facts::rows::Rows;
use crate::facts::siblings::SiblingCause;
use crate::facts::timing::Period;
use crate::facts::writes::newest;
use crate::facts::{filler, request_of};
use crate::{Selection, View};
use ringside_core::{Key, Kind, Message, RequestId};
use ringside_sim::lesson::{Spot, Stop};
use ringside_sim::{Act, Event, Op};

/// One moment of a run, with the subject that its picture and caption are about. [`Story::show`] makes one.
#[derive(Clone, Copy, Debug)]
pub struct Scene<'a> {
    pub(crate) view: View<'a>,
    /// The selection without its key, if that only [stands in](View::stand_in_key) for the keys of a workload.
    pub(crate) without_stand_in: Option<&'a Selection>,
    pub(crate) story: &'a Story,
    pub(crate) beat: Beat,
    /// Whether the caption describes the last event, even if that event is not a beat.
    pub(crate) exact: bool,
    /// The request and its phase, if the user has stepped to a waypoint of a request's path.
    pub(crate) phase: Option<(RequestId, Phase)>,
    pub(crate) presentation: Presentation,
    /// The scene's side in a comparison of two runs, 0 for the left. Views leave out their explanatory panels in a comparison.
    pub(crate) side: Option<usize>,
    /// In a comparison whose runs differ only in timing, the periods that both sequence diagrams draw to the same time scale.
    /// Otherwise empty.
    pub(crate) periods: &'a [Period],
    /// The other side of a comparison, with which the charts and the bars share their axes.
    pub(crate) opposite: Option<&'a View<'a>>,
    /// The rows of a workload's timeline, if a figure or a comparison has chosen them. See [`Scene::rows`].
    pub(crate) rows: Option<Rows>,
    pub(crate) gesture: Option<Gesture>,
    /// Further keys to draw on the ring. See [`Scene::with_keys`].
    pub(crate) keys: &'a [Key],
    /// Whether to draw messages that the story does not mention. See [`Scene::with_every_message`].
    pub(crate) has_every_message: bool,
    /// Whether the scene is a frame of playback. See [`Scene::in_motion`].
    pub(crate) is_in_motion: bool,
    /// Whether other clients keep their cards after a fault or another change. See [`Scene::without_earlier_answers`].
    pub(crate) has_earlier_answers: bool,
    /// Whether a notable duration is on the client's card and in the caption. See [`Scene::with_durations`].
    pub(crate) has_durations: bool,
    /// Whether the scene is the first step of the page's opening. See [`Opening::present`](super::Opening::present).
    pub(crate) is_introduction: bool,
    /// Whether the ring's panel shows the worst case for the settings. See [`Scene::with_worst_case`].
    pub(crate) has_worst_case: bool,
    /// The index of the lesson's stop that the scene belongs to. See [`Scene::of_stop`].
    pub(crate) stop: Option<usize>,
}

impl Story {
    /// Calls `look` with the scene at the view's moment. With `exact`, as after a single step, the subject is that of the last
    /// event instead of the last beat. A selected request takes precedence over both.
    pub fn show<T>(&self, view: &View<'_>, exact: bool, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        // Without `dyn`, each of the many callers would get its own copy of the code that builds a scene.
        let mut look = Some(look);
        let mut result = None;
        self.visit(view, exact, &mut |scene| result = look.take().map(|look| look(scene)));
        result.expect("every moment has one scene")
    }

    fn visit(&self, view: &View<'_>, exact: bool, look: &mut dyn FnMut(&Scene<'_>)) {
        let (beat, exact, selection) = self.focus(view, exact);
        let with_stand_in = with_stand_in_key(view, &selection);
        let shown = View { selection: with_stand_in.as_ref().unwrap_or(&selection), ..*view };
        let without_stand_in = with_stand_in.is_some().then_some(&selection);
        look(&Scene { exact, without_stand_in, ..Scene::new(shown, self, beat) });
    }

    /// What a scene at the view's moment is about: its beat, whether the caption describes just the last event, and the selected
    /// key and request.
    fn focus(&self, view: &View<'_>, exact: bool) -> (Beat, bool, Selection) {
        let mut beat = self.at(view.position);
        if beat.is_outshone && !exact {
            beat.subject = Subject::Workload;
        }
        if exact
            && beat.position != view.position
            && let Some(event) = view.trace().event(view.position)
        {
            beat = Beat::about(subject_of(view, event, beat.subject), view.position);
        }
        let mut exact = exact;
        let is_lesson_stop = stop_at(view).is_some();
        // At a lesson's stop the latest request is the subject: the text refers to it, and a question may depend on which nodes
        // took part. After a crash or partition it is not, since the request's arrows would seem to pass through that fault.
        let cuts_off = matches!(view.trace().act_at(beat.position), Some(Act::Crash(_) | Act::Partition(_)));
        let shows_latest = is_lesson_stop
            && (matches!(beat.subject, Subject::Request(_))
                || view.selection.quiz && beat.subject == Subject::Cluster && !cuts_off);
        // No stop's text is about a visitor's traffic.
        let is_of_lesson = |op: &Op| beat.load != Load::Live || view.shows(op);
        let latest = view
            .op()
            .filter(|op| shows_latest && is_of_lesson(op) || view.selection.request == Some(op.request));
        if let Some(op) = latest.map(|op| result_of_task(view, op).unwrap_or(op))
            && beat.subject != Subject::Request(op.request)
        {
            beat = Beat::about(Subject::Request(op.request), view.position);
            exact = false;
        }
        let mut op =
            if let Subject::Request(request) = beat.subject { view.trace().op(request) } else { None };
        let violated = self.violated_key(view, beat);
        if op.take_if(|op| violated.is_some_and(|key| *key != op.key)).is_some() {
            beat.subject = Subject::Cluster;
        }
        let own = violated
            .or(op.map(|op| &op.key))
            .or_else(|| hinted_key(view, beat.subject))
            .or_else(|| repaired_key(view, beat.subject));
        let mut selection = view.selection.clone();
        selection.key =
            own.filter(|_| selection.key.is_none() && !is_lesson_stop).or_else(|| view.key()).cloned();
        selection.request = op.or_else(|| view.steady_op()).map(|op| op.request);
        (beat, exact, selection)
    }

    /// The key that the violation at a beat concerns, unless the user has selected a request.
    fn violated_key<'a>(&self, view: &View<'a>, beat: Beat) -> Option<&'a Key> {
        let violation = self
            .shown_violation()
            .filter(|it| it.position == beat.position && view.selection.request.is_none())?;
        let request = violation.evidence.filter(|request| !filler::is_put(view.recording, *request))?;
        Some(&view.trace().op(request)?.key)
    }

    /// Calls `look` with the scene at a waypoint. `view` must be at the waypoint's moment.
    pub fn show_step<T>(&self, view: &View<'_>, step: Waypoint, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let Some((op, phase)) =
            step.phase.and_then(|(request, phase)| Some((view.trace().op(request)?, phase)))
        else {
            return self.show(view, false, look);
        };
        let (beat, selection) = self.focus_on_phase(view, op, phase);
        look(&Scene { phase: step.phase, ..Scene::new(View { selection: &selection, ..*view }, self, beat) })
    }

    fn focus_on_phase(&self, view: &View<'_>, op: &Op, phase: Phase) -> (Beat, Selection) {
        let early = phase.precedes_request();
        let selection = Selection {
            request: Some(op.request),
            key: Some(op.key.clone()),
            // The replicas of a new key are found in the next phase. Those of a stored key are known by their values.
            asked: view.selection.asked || phase == Phase::Asks && newest(view.snapshot, &op.key).is_empty(),
            ..view.selection.clone()
        };
        // The `say` text of the scenario step that sent the request is shown at the fan-out, the first phase after the request
        // has begun.
        let say = self.at(op.start_at).say.filter(|_| phase == Phase::FanOut);
        let subject = if early { Subject::Cluster } else { Subject::Request(op.request) };
        (Beat { say, ..Beat::about(subject, view.position) }, selection)
    }
}

impl<'a> Scene<'a> {
    /// The scene of a beat, with the default presentation.
    fn new(view: View<'a>, story: &'a Story, beat: Beat) -> Self {
        Self {
            view,
            without_stand_in: None,
            story,
            beat,
            exact: false,
            phase: None,
            presentation: Presentation::default(),
            side: None,
            periods: &[],
            opposite: None,
            rows: None,
            gesture: None,
            keys: &[],
            has_every_message: false,
            is_in_motion: false,
            has_earlier_answers: true,
            has_durations: false,
            is_introduction: false,
            has_worst_case: false,
            stop: None,
        }
    }

    /// The run at this moment, with the subject's request and key selected.
    #[must_use]
    pub const fn view(&self) -> &View<'a> {
        &self.view
    }

    /// The same scene, with these keys drawn on the ring besides the selected key.
    #[must_use]
    pub const fn with_keys(&self, keys: &'a [Key]) -> Self {
        Self { keys, ..*self }
    }

    /// The same scene, also showing the acks and repairs in flight that the story does not mention.
    #[must_use]
    pub const fn with_every_message(&self) -> Self {
        Self { has_every_message: true, ..*self }
    }

    /// The same scene as a frame of playback, which also shows gossip messages. In a static picture they would only be
    /// unexplained dots.
    #[must_use]
    pub const fn in_motion(&self) -> Self {
        Self { is_in_motion: true, ..*self }
    }

    /// The same scene, without the answers that other clients got before the latest fault or other change. In an author's story
    /// they are part of the point, but to a visitor who has moved on they would seem to be current.
    #[must_use]
    pub const fn without_earlier_answers(&self) -> Self {
        Self { has_earlier_answers: false, ..*self }
    }

    /// The same scene, with the duration of a success that has met a slow node or has taken 20 ms or more.
    #[must_use]
    pub const fn with_durations(&self) -> Self {
        Self { has_durations: true, ..*self }
    }

    /// The duration of a request, if the scene tells it. An author's story does so only for a plain success beside a slow node, and leaves
    /// that to a lesson's text, a comparison or a reader's choice.
    pub(crate) fn lag(&self, op: &Op) -> Option<Lag> {
        let view = &self.view;
        // An experiment with several requests has a point of its own, and a race has slow links only to get its timing.
        let is_part = |latest: Performed| !latest.is_one_action() && op.start_at <= latest.ends;
        let is_staged =
            !view.shows(op) || Performed::latest(view.recording, op.start_at).is_some_and(is_part);
        let has_other_narrator =
            view.recording.is_of_lesson() || self.side.is_some() || !self.presentation.tune.is_empty();
        let lag = Lag::of(view, op).filter(|lag| lag.is_notable() && !is_staged)?;
        (self.has_durations
            || lag.has_slow_node && !has_other_narrator && requests::is_plain_success(view, op))
        .then_some(lag)
    }

    /// The same moment, with the worst case for N, R and W in the ring's panel. The ring keeps the run's values and faults.
    #[must_use]
    pub const fn with_worst_case(&self) -> Self {
        Self {
            has_worst_case: true,
            beat: Beat::about(Subject::Cluster, self.beat.position),
            phase: None,
            is_introduction: false,
            ..*self
        }
    }

    /// The same scene for a reader at the lesson's stop with this index, or on the way there. The ring leaves out nodes that have
    /// not joined yet, and the names of the keys that the stop does not speak of.
    #[must_use]
    pub const fn of_stop(&self, stop: usize) -> Self {
        Self { stop: Some(stop), ..*self }
    }

    /// Whether the picture also draws minor messages that the caption does not mention: gossip and other background traffic, and
    /// lost messages as they fade.
    pub(crate) const fn has_specks(&self) -> bool {
        self.is_in_motion || self.exact || self.has_every_message
    }

    /// The beat that is being narrated.
    #[must_use]
    pub const fn beat(&self) -> Beat {
        self.beat
    }

    /// The number of the request's phase that the scene shows; `None` unless the user has stepped to a waypoint of a request's
    /// path.
    #[must_use]
    pub fn step(&self) -> Option<u8> {
        self.phase.map(|(_, phase)| phase as u8)
    }

    /// The first result of `wanted` for the current subject and then for those of earlier beats, the latest first.
    pub(crate) fn latest<T>(&self, wanted: impl Fn(Subject) -> Option<T>) -> Option<T> {
        let earlier = self.story.around(self.view.position).0;
        earlier.iter().chain([&self.beat]).rev().find_map(|beat| wanted(beat.subject))
    }

    /// The write that the beat's handoff, exchange or membership change has discarded or resurrected, up to the beat's position.
    pub(crate) fn harm(&self) -> Option<Harm> {
        let then = View { position: self.beat.position, ..self.view };
        let find = || match self.beat.subject {
            Subject::Handoff(id) => Harm::of_message(&then, then.trace().message(id)),
            Subject::Exchange(root) => {
                Harm::of_exchange(&then, &Exchange::of(then.trace(), root, then.position))
            }
            Subject::Rebalance(begun) => Harm::of_transfers(&then, begun),
            Subject::Cluster
            | Subject::Request(_)
            | Subject::Workload
            | Subject::Suspicion(_)
            | Subject::Recovery(_) => None,
        };
        self.story.harm.get(self.beat, find).as_ref().clone()
    }

    /// The cause of the siblings that the beat's request, handoff, exchange or membership change has met, up to the beat's position.
    pub(crate) fn sibling_cause(&self) -> Option<SiblingCause<'a>> {
        let then = View { position: self.beat.position, ..self.view };
        let trace = then.trace();
        match self.beat.subject {
            Subject::Request(request) => SiblingCause::of_request(&then, trace.op(request)?),
            Subject::Handoff(id) => {
                SiblingCause::of_messages(&then, then.key()?, self.handoffs(id).into_iter())
            }
            Subject::Exchange(root) => {
                let messages = Exchange::of(trace, root, then.position).messages.into_iter();
                SiblingCause::of_messages(&then, then.key()?, messages.map(|id| trace.message(id)))
            }
            Subject::Rebalance(begun) => SiblingCause::of_transfers(&then, then.key()?, begun),
            Subject::Cluster | Subject::Workload | Subject::Suspicion(_) | Subject::Recovery(_) => None,
        }
    }

    /// The same moment with the latest request as the subject, for a figure whose reader can change settings: the choice is about
    /// that request. `None` unless the story has merely moved on from the request to suspecting nodes that are down.
    pub(crate) fn back_at_request(&self) -> Option<Self> {
        let is_aftermath =
            !self.presentation.tune.is_empty() && matches!(self.beat.subject, Subject::Suspicion(_));
        let op = self.view.op().filter(|op| is_aftermath && self.view.shows(op) && !op.is_preloaded())?;
        let beat = Beat::about(Subject::Request(op.request), self.view.position);
        (!is_outdated(&self.view, op)).then_some(Self { beat, ..*self })
    }

    /// Whether a view adds its explanatory panel, such as the rule for comparing version vectors.
    pub(crate) const fn explains(&self) -> bool {
        self.side.is_none() && !self.presentation.bare
    }

    /// The action of the beat's event, if that event is an action.
    pub(crate) fn action(&self) -> Option<&'a Act> {
        self.view.trace().act_at(self.beat.position)
    }
}

/// A selection that lacks a key, with the one that stands in for the keys of a workload.
fn with_stand_in_key(view: &View<'_>, selection: &Selection) -> Option<Selection> {
    let key = view.stand_in_key().filter(|_| selection.key.is_none())?;
    Some(Selection { key: Some(key.clone()), ..selection.clone() })
}

/// The subject of an event that is not a beat. If the `current` subject is a suspicion or a membership change, unrelated events
/// such as gossip keep it.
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
        _ if matches!(current, Subject::Suspicion(_) | Subject::Recovery(_) | Subject::Rebalance(_)) => {
            current
        }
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

/// The key to show for an exchange that repairs other keys than the current one. Filler keys have no names to show.
fn repaired_key<'a>(view: &View<'a>, subject: Subject) -> Option<&'a Key> {
    let Subject::Exchange(root) = subject else { return None };
    let repaired = Exchange::of(view.trace(), root, u64::MAX).repaired;
    let is_repaired = |key: &&Key| repaired.iter().any(|(_, of)| of == *key);
    let asked = view.begun().iter().rev().take(View::RECENT).filter(|op| view.shows(op));
    let preloaded = view.recording.file().data().iter().map(|(key, _)| key).take(View::RECENT);
    let mut named = view.key().into_iter().chain(asked.map(|op| &op.key)).chain(preloaded);
    named.find(is_repaired).filter(|_| view.recording.scenario().lesson.is_none())
}

/// The lesson's stop (a pause with a text or a question) at exactly the view's moment, if there is one.
pub(crate) fn stop_at<'a>(view: &View<'a>) -> Option<&'a Stop> {
    view.recording.scenario().lesson.as_ref()?.stops.get(index_of_stop(view)?)
}

fn index_of_stop(view: &View<'_>) -> Option<usize> {
    let here = Some(Spot { position: view.position, at: view.now });
    view.recording.scenario().lesson.as_ref()?.spots(view.recording).iter().rposition(|spot| *spot == here)
}

/// The request that has decided the reader's attempt at a task, at the stop that tells its result. `None` if that stop's own text or
/// the selection is about the `latest` request.
fn result_of_task<'a>(view: &View<'a>, latest: &Op) -> Option<&'a Op> {
    let lesson = view.recording.scenario().lesson.as_ref()?;
    let index = index_of_stop(view)?;
    let checked = lesson.checked_request(index.checked_sub(1)?, view.recording)?;
    let keeps_latest = view.selection.request.is_some()
        || view.recording.acts().is_empty()
        || lesson.stops[index].names_client(&latest.client);
    (!keeps_latest && checked.key == latest.key && checked.end_by(view.position).is_some()).then_some(checked)
}
