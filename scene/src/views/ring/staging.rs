//! What a scene puts on the ring besides its nodes: a request, a message between two nodes, or only a headline.

use crate::View;
use crate::facts::answer::counterpart;
use crate::facts::delivery::carried;
use crate::facts::event;
use crate::facts::exchange::Exchange;
use crate::facts::{before, client};
use crate::story::detail::Hidden;
use crate::story::path::Phase;
use crate::story::{Gesture, Scene, Subject};
use ringside_core::order::by_number;
use ringside_core::{Key, Kind};
use ringside_sim::tuning::Tune;
use ringside_sim::{MessageId, MessageRecord, Op};

#[derive(Clone)]
pub(crate) struct Staging<'a> {
    /// The request that the scene is about. In the first steps of its path it has not begun.
    pub(crate) request: Option<&'a Op>,
    /// The words that take the place of a request's verdict.
    pub(crate) headline: Option<[String; 2]>,
    /// Whether that headline names a violation.
    pub(crate) is_violation: bool,
    /// The message of a handoff, or those of a repair that have carried the key.
    background: Vec<MessageId>,
    pub(crate) hidden: Hidden,
    /// Whether the scene is about one key, so that its walk and its messages stand out.
    pub(crate) follows_key: bool,
    /// What a reader may change. None of it moves the clients.
    pub(crate) tune: Tune,
    /// Further keys to show.
    pub(crate) keys: &'a [Key],
    /// The subject whose acks and repairs in flight are the only ones shown; `None` if all are.
    only_of: Option<Subject>,
    /// See [`Scene::has_specks`].
    pub(crate) has_specks: bool,
}

impl<'a> Staging<'a> {
    pub(crate) fn of(scene: &Scene<'a>) -> Self {
        let scene = &scene.back_at_request().unwrap_or(*scene);
        let view = &scene.view;
        let coming = scene.phase.filter(|(_, phase)| Phase::precedes_request(*phase));
        let mut staging = Self {
            request: coming.and_then(|(request, _)| view.trace().op(request)),
            headline: scene.headline(),
            is_violation: scene.headline_violation().is_some(),
            background: Vec::new(),
            hidden: scene.presentation.hidden,
            // A dragged node is about the ranges.
            follows_key: view.key().is_some() && !matches!(scene.gesture, Some(Gesture::Node { .. })),
            tune: scene.presentation.tune,
            keys: scene.keys,
            only_of: Some(scene.beat.subject)
                .filter(|subject| *subject != Subject::Workload && !scene.exact && !scene.has_every_message),
            has_specks: scene.has_specks(),
        };
        match scene.beat.subject {
            Subject::Request(_) => staging.request = Self::of_view(view).request,
            Subject::Handoff(id) => staging.background = vec![id],
            Subject::Exchange(root) => staging.background = repair_messages(view, root),
            Subject::Workload => staging.follows_key = false,
            Subject::Cluster | Subject::Suspicion(_) | Subject::Rebalance(_) => {}
        }
        staging
    }

    /// Without a story, a picture is about the view's request.
    pub(crate) fn of_view(view: &View<'a>) -> Self {
        let request = view.op().filter(|op| view.key() == Some(&op.key));
        Self {
            request,
            headline: None,
            is_violation: false,
            background: Vec::new(),
            hidden: Hidden::NONE,
            follows_key: view.key().is_some(),
            tune: Tune::default(),
            keys: &[],
            only_of: None,
            has_specks: true,
        }
    }

    /// The same staging with only this request in it.
    pub(crate) fn about(&self, request: &'a Op) -> Self {
        Self { request: Some(request), headline: None, background: Vec::new(), ..*self }
    }

    /// Whether a message is an ack or a repair that the story does not mention. Its sign would only raise a question.
    pub(crate) fn is_stray(&self, view: &View<'a>, id: MessageId) -> bool {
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

    /// The write that is shown with a get.
    pub(crate) fn counterpart(&self, view: &View<'a>) -> Option<&'a Op> {
        let get = self.request.filter(|op| !op.kind.is_write())?;
        counterpart(view, get).filter(|write| !write.is_preloaded())
    }

    /// The write of another client that stands beside the request: for a get, the latest write of its counterpart's client; for a
    /// write, the previous one if the two are concurrent.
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
        // The write must not hide that its client's latest request has failed.
        let latest = client::of_others(view, request).into_iter().find(|op| op.client == write.client);
        let hides_failure =
            latest.is_some_and(|op| op.request != write.request && client::has_failed(view, op));
        Some(write)
            .filter(|write| write.client != request.client && !write.is_of_workload() && !hides_failure)
    }

    /// A request for each other client: the [`other_writer`](Self::other_writer), and the latest one of the rest. A client whose
    /// latest request has failed shows that one.
    pub(crate) fn other_clients(&self, view: &View<'a>) -> Vec<&'a Op> {
        /// More clients around a ring would hide the request that it is about.
        const MOST: usize = 3;
        let Some(own) = self.request.filter(|op| !op.is_preloaded() && !op.is_of_workload()) else {
            return Vec::new();
        };
        let mut latest = client::of_others(view, own);
        if let Some(write) = self.other_writer(view) {
            latest.retain(|op| op.client != write.client);
            latest.insert(0, write);
        }
        by_number(&mut latest, |op| u64::from(!client::has_failed(view, op)));
        latest.truncate(MOST);
        latest
    }

    /// The requests that are shown, the earlier one first.
    pub(crate) fn requests(&self, view: &View<'a>) -> impl Iterator<Item = &'a Op> + use<'a> {
        self.counterpart(view).into_iter().chain(self.request)
    }

    /// The subject's messages in the order of sending, also those that are still to come.
    pub(crate) fn messages(&self, view: &View<'a>) -> impl Iterator<Item = (MessageId, &'a MessageRecord)> {
        let trace = view.trace();
        let ids = self.request.into_iter().flat_map(|op| &op.sent).chain(&self.background);
        ids.map(|id| (*id, trace.message(*id))).filter(|(_, message)| !self.hidden.hides(trace, message))
    }

    /// The position from which nothing more happens to the request. A layout for that position suits all earlier ones.
    pub(crate) fn last_position(&self, view: &View<'a>) -> u64 {
        let end = self.request.map(|op| op.end.as_ref().map_or(op.start_at, |end| end.position));
        let fates = self.messages(view).filter_map(|(_, message)| Some(message.fate?.position));
        fates.chain(end).fold(view.position, u64::max)
    }
}

/// The first message of an exchange, and then those that carry the view's key in any exchange that began together with it. A repair
/// compares with several replicas at once.
fn repair_messages(view: &View<'_>, root: MessageId) -> Vec<MessageId> {
    let trace = view.trace();
    let together = event(trace, trace.message(root).sent_at).into_iter();
    let messages =
        together.flat_map(|event| Exchange::begun_by(trace, event)).flat_map(|exchange| exchange.messages);
    let carries = |id: &MessageId| {
        view.key().is_some_and(|key| carried(&trace.message(*id).envelope.message, key).is_some())
    };
    [root].into_iter().chain(messages.filter(carries)).collect()
}
