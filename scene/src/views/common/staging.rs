//! What the ring shows for a scene besides its nodes: a request, the messages of a hinted handoff or a repair, or only a headline.

use crate::View;
use crate::facts::answer::counterpart;
use crate::facts::delivery::{carried, carries_value, delivered_at};
use crate::facts::exchange::{Exchange, exchange_of};
use crate::facts::load::{counted_period, has_many_keys};
use crate::facts::recovery::Tiding;
use crate::facts::transit::Stand;
use crate::facts::{before, client};
use crate::story::detail::Hidden;
use crate::story::path::Phase;
use crate::story::{Gesture, Scene, Subject, stop_at};
use ringside_core::order::by_number;
use ringside_core::{Key, Kind, Span};
use ringside_sim::tuning::Tune;
use ringside_sim::{MessageId, MessageRecord, Op};

/// The request, the messages and the headline that the ring shows for one scene, with the author's display options.
#[derive(Clone)]
pub(crate) struct Staging<'a> {
    /// The request that the scene is about. It may not have begun yet, since the first steps that explain a request come before it is
    /// sent.
    pub(crate) request: Option<&'a Op>,
    /// A heading and the line below it, which are shown instead of the request's outcome.
    pub(crate) headline: Option<[String; 2]>,
    /// Whether the client is only about to ask, so that there is nothing to tally yet.
    pub(crate) is_asking: bool,
    /// Whether `headline` reports a violated property.
    pub(crate) is_violation: bool,
    /// The messages to show without a request: those of a hinted handoff, or those of an anti-entropy repair that carry the key.
    background: Vec<MessageId>,
    /// The gossip that ends suspicions, which the ring shows between requests.
    pub(crate) tidings: Vec<Tiding>,
    /// Whether nodes are labelled with the running, reachable nodes that they distrust.
    pub(crate) shows_distrust: bool,
    pub(crate) hidden: Hidden,
    /// Whether the scene is about one key. If so, the key's walk to its replicas and the messages that carry the key are highlighted.
    pub(crate) follows_key: bool,
    /// Whether the nodes show their values of the key. Beside the count of a workload over several keys they do not: a value is
    /// replaced many times a second, and a copy that is marked stale would seem to contradict the count.
    pub(crate) has_values: bool,
    /// Whether the scene is about the traffic of a workload, other than a lesson's own.
    pub(crate) is_count: bool,
    /// The settings that the reader of a figure may change. The clients keep their positions under all of them.
    pub(crate) tune: Tune,
    /// The keys to show in addition to the selected key.
    pub(crate) keys: &'a [Key],
    /// If set, acks and repair messages in flight are hidden unless they matter to this subject of the story. `None` shows all of
    /// them.
    only_of: Option<Subject>,
    /// Whether background messages, such as gossip and fading lost messages, are drawn. See [`Scene::has_specks`].
    pub(crate) has_specks: bool,
    /// Whether the picture is a frame of playback.
    pub(crate) is_in_motion: bool,
    /// Whether other clients keep their cards after a fault or another change.
    has_earlier_answers: bool,
    /// The duration that the card of the request has once that is answered.
    pub(crate) duration: Option<Span>,
    /// The scene's position in the trace. A layout for a later position must tally the same write as the scene.
    position: u64,
}

impl<'a> Staging<'a> {
    pub(crate) fn of(scene: &Scene<'a>) -> Self {
        let scene = &scene.back_at_request().unwrap_or(*scene);
        let view = &scene.view;
        let coming = scene.phase.filter(|(_, phase)| Phase::precedes_request(*phase));
        let mut staging = Self {
            request: coming.and_then(|(request, _)| view.trace().op(request)),
            headline: scene.headline(),
            is_asking: matches!(scene.phase, Some((_, Phase::Asks))),
            is_violation: scene.alarm().is_some(),
            background: Vec::new(),
            tidings: Vec::new(),
            shows_distrust: false,
            hidden: scene.presentation.hidden,
            // While a node is being dragged, the picture is about token ranges, not about the key.
            follows_key: view.key().is_some() && !matches!(scene.gesture, Some(Gesture::Node { .. })),
            has_values: true,
            is_count: false,
            tune: scene.presentation.tune,
            keys: scene.keys,
            only_of: Some(scene.beat.subject)
                .filter(|subject| *subject != Subject::Workload && !scene.exact && !scene.has_every_message),
            has_specks: scene.has_specks(),
            is_in_motion: scene.is_in_motion,
            has_earlier_answers: scene.has_earlier_answers,
            duration: None,
            position: view.position,
        };
        match scene.beat.subject {
            Subject::Request(_) => staging.request = Self::of_view(view).request,
            Subject::Handoff(id) => staging.background = handoff_messages(view, id),
            Subject::Exchange(root) => staging.background = repair_messages(view, root),
            Subject::Workload => staging.follows_key = false,
            Subject::Cluster if scene.action().is_some() && scene.gesture.is_none() && coming.is_none() => {
                staging.request = Self::of_view(view).request.filter(|op| is_interrupted(view, op));
            }
            Subject::Cluster | Subject::Suspicion(_) | Subject::Recovery(_) | Subject::Rebalance(_) => {}
        }
        if scene.is_about_traffic() {
            let is_count = counted_period(view.recording, view.position).is_some();
            let has_values = !has_many_keys(view.recording, view.position);
            return Self {
                request: None,
                follows_key: false,
                has_values,
                is_count,
                only_of: None,
                ..staging
            };
        }
        if let Some(op) = staging.request.filter(|_| scene.has_durations) {
            let at_the_end =
                Scene { view: View { position: staging.last_position(view), ..*view }, ..*scene };
            staging.duration = at_the_end.lag(op).map(|lag| lag.took);
        }
        if staging.request.is_none() {
            staging.tidings = scene.tidings();
            staging.shows_distrust = scene.shows_beliefs();
        }
        staging
    }

    /// The staging for a view that has no story: it shows the view's current request, if that is for the selected key.
    pub(crate) fn of_view(view: &View<'a>) -> Self {
        let request = view.op().filter(|op| view.key() == Some(&op.key));
        Self {
            request,
            headline: None,
            is_asking: false,
            is_violation: false,
            background: Vec::new(),
            tidings: Vec::new(),
            shows_distrust: false,
            hidden: Hidden::NONE,
            follows_key: view.key().is_some(),
            has_values: true,
            is_count: false,
            tune: Tune::default(),
            keys: &[],
            only_of: None,
            has_specks: true,
            is_in_motion: true,
            has_earlier_answers: true,
            duration: None,
            position: view.position,
        }
    }

    /// A copy that shows `request` instead, without a headline or background messages.
    pub(crate) fn about(&self, request: &'a Op) -> Self {
        Self {
            request: Some(request),
            headline: None,
            background: Vec::new(),
            tidings: Vec::new(),
            duration: None,
            ..*self
        }
    }

    /// A copy that shows these messages of the cluster's own work.
    pub(crate) fn with_background(self, background: Vec<MessageId>) -> Self {
        Self { background, ..self }
    }

    /// Whether a message is an ack or a repair message that the story does not mention. Drawing it would only puzzle the reader.
    /// So would any message of a workload at rest.
    pub(crate) fn is_stray(&self, view: &View<'a>, id: MessageId) -> bool {
        if self.is_count {
            return !self.has_specks;
        }
        let message = &view.trace().message(id).envelope.message;
        let is_awaited = || {
            let op = message.request().and_then(|request| view.trace().op(request));
            op.is_some_and(|op| op.end_by(view.position).is_none())
        };
        self.only_of.is_some_and(|subject| match message.kind() {
            Kind::RepairAck | Kind::HintAck | Kind::CollectAck | Kind::TransferAck => true,
            Kind::WriteAck => !is_awaited(),
            Kind::Repair | Kind::Hint | Kind::Merkle => !subject.follows(view.trace(), id),
            Kind::Write | Kind::Read | Kind::ReadReply | Kind::Forward => false,
            Kind::Gossip | Kind::Transfer | Kind::Collect => false,
        })
    }

    /// Whether the scene is about an exchange, and a message belongs to another one.
    pub(crate) fn is_of_other_exchange(&self, view: &View<'a>, id: MessageId) -> bool {
        matches!(self.only_of, Some(Subject::Exchange(_)))
            && exchange_of(view.trace(), id).is_some()
            && self.is_stray(view, id)
    }

    /// If the scene's request is a get, the earlier write that its result is compared with. Preloaded data does not count as a write.
    pub(crate) fn counterpart(&self, view: &View<'a>) -> Option<&'a Op> {
        let get = self.request.filter(|op| !op.kind.is_write())?;
        // A lesson that stops during a get asks how its race with a pending write will end.
        let is_pending = |op: &&Op| op.end_by(self.position).is_none();
        if is_pending(&get) && stop_at(&View { position: self.position, ..*view }).is_some() {
            let latest = before(view.trace(), &get.key, get.start_at).find(|op| op.kind.is_write());
            if let Some(racing) = latest.filter(is_pending) {
                return Some(racing);
            }
        }
        // The answer may decide which write that is. Choosing it for the end of the get keeps the tally the same throughout.
        let at_the_end = View { position: self.last_position(view), ..*view };
        // A get that fails has nothing to compare, so a close-up of it keeps to that request.
        let is_alone = view.close_up().is_some() && client::has_failed(&at_the_end, get);
        counterpart(&at_the_end, get).filter(|write| !write.is_preloaded() && !is_alone)
    }

    /// Another client's write to show beside the scene's request. For a get, this is the latest write by the client of its
    /// [`counterpart`](Self::counterpart). For a write, it is the previous write of the key, if the two are concurrent.
    pub(crate) fn other_writer(&self, view: &View<'a>) -> Option<&'a Op> {
        let request = self.request?;
        let mut writes = before(view.trace(), &request.key, request.start_at).filter(|op| op.kind.is_write());
        let write = if request.kind.is_write() {
            let order = view.recording.write_order();
            writes.next().filter(|write| !write.is_preloaded() && !order.supersedes(request, write))?
        } else {
            let counterpart = self.counterpart(view)?;
            writes.find(|write| write.client == counterpart.client).unwrap_or(counterpart)
        };
        // A client shows only one request. If its latest request has failed, showing this write instead would hide the failure.
        let latest = self.latest_of_others(view, request).into_iter().find(|op| op.client == write.client);
        let hides_failure =
            latest.is_some_and(|op| op.request != write.request && client::has_failed(view, op));
        Some(write).filter(|write| write.client != request.client && view.shows(write) && !hides_failure)
    }

    /// One request to show for each of the other clients: the write from [`other_writer`](Self::other_writer), and the latest request
    /// of every remaining client, unless its answer is outdated. Failed requests come first.
    pub(crate) fn other_clients(&self, view: &View<'a>) -> Vec<&'a Op> {
        /// More clients around the ring would distract from the scene's own request.
        const MOST: usize = 3;
        let Some(own) = self.request.filter(|op| !op.is_preloaded() && view.shows(op)) else {
            return Vec::new();
        };
        let mut latest = self.latest_of_others(view, own);
        latest.retain(|op| !client::is_old_answer(view, op));
        if let Some(write) = self.other_writer(view) {
            latest.retain(|op| op.client != write.client);
            latest.insert(0, write);
        }
        by_number(&mut latest, |op| u64::from(!client::has_failed(view, op)));
        latest.truncate(MOST);
        latest
    }

    fn latest_of_others(&self, view: &View<'a>, own: &Op) -> Vec<&'a Op> {
        let mut latest = client::of_others(view, own);
        latest.retain(|op| self.has_earlier_answers || !client::has_ended_before_change(view, op));
        latest
    }

    /// The scene's request, preceded by the write that it is compared with if it is a get.
    pub(crate) fn requests(&self, view: &View<'a>) -> impl Iterator<Item = &'a Op> + use<'a> {
        self.counterpart(view).into_iter().chain(self.request)
    }

    /// The messages of the scene's request, handoff or repair in the order of sending, including those that are not sent yet.
    pub(crate) fn messages(&self, view: &View<'a>) -> impl Iterator<Item = (MessageId, &'a MessageRecord)> {
        let trace = view.trace();
        let end = view.end().position;
        let ids = self.request.into_iter().flat_map(|op| &op.sent).chain(&self.background);
        ids.map(|id| (*id, trace.message(*id)))
            .filter(move |(_, message)| message.sent_at <= end && !self.hidden.hides(trace, message))
    }

    /// The position in the trace at which the request has ended and all its messages are delivered or lost, or the current position
    /// if that is later. A layout computed for that position has space for all earlier ones.
    pub(crate) fn last_position(&self, view: &View<'a>) -> u64 {
        let end = self.request.map(|op| op.end.as_ref().map_or(op.start_at, |end| end.position));
        let fates = self.messages(view).filter_map(|(_, message)| Some(message.fate?.position));
        fates.filter(|fate| *fate <= view.end().position).chain(end).fold(view.position, u64::max)
    }
}

/// Whether a request is still going on, so that a fault interrupts it: its client waits, or a value of it is in flight.
fn is_interrupted(view: &View<'_>, op: &Op) -> bool {
    let is_flying = |id: &MessageId| {
        let message = view.trace().message(*id);
        carries_value(&message.envelope.message) && matches!(Stand::of(view, message), Stand::Moving(_))
    };
    view.shows(op) && (op.end_by(view.position).is_none() || op.sent.iter().any(is_flying))
}

/// The message that replays hints, followed by its ack.
fn handoff_messages(view: &View<'_>, hint: MessageId) -> Vec<MessageId> {
    let trace = view.trace();
    let arrival = delivered_at(trace.message(hint)).and_then(|position| trace.event(position));
    let sent = arrival.into_iter().flat_map(|event| event.sent.iter().copied());
    [hint]
        .into_iter()
        .chain(sent.filter(|id| trace.message(*id).envelope.message.kind() == Kind::HintAck))
        .collect()
}

/// The message `root`, which begins a Merkle tree exchange, followed by the messages that carry the selected key in any exchange
/// begun by the same event. One repair compares with several replicas at once.
fn repair_messages(view: &View<'_>, root: MessageId) -> Vec<MessageId> {
    let trace = view.trace();
    let together = trace.event(trace.message(root).sent_at).into_iter();
    let messages =
        together.flat_map(|event| Exchange::begun_by(trace, event)).flat_map(|exchange| exchange.messages);
    let carries = |id: &MessageId| {
        view.key().is_some_and(|key| carried(&trace.message(*id).envelope.message, key).is_some())
    };
    [root].into_iter().chain(messages.filter(carries)).collect()
}
