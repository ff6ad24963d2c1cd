//! The outcome of a manual action. Playback runs until the outcome is visible, and pauses there.

use crate::Session;
use crate::actions::turn::recovers;
use crate::playback::Aim;
use crate::run::{AT_ONCE, FARTHEST};
use crate::stage::status::Status;
use ringside_core::{Kind, Note, RequestId, Span, Time};
use ringside_scene::absence::Backlog;
use ringside_scene::{Performed, text};
use ringside_sim::lesson::Deed;
use ringside_sim::recording::Effect;
use ringside_sim::{Act, MessageId, MessageRecord, Op, Recording, What};

/// A workload is played until this many of its requests have ended, or all of them if it has fewer.
const MOST: u64 = 1_000;

/// The event that shows that a manual action has had its effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// The client of this request has its answer.
    Answered(RequestId),
    /// The request is answered, and its late replies and repairs have arrived. In a lesson they are part of the story.
    Settled(RequestId),
    /// The request has finished at position `to`: also its hints are stored.
    Finished { request: RequestId, to: u64 },
    /// At this position, the hints that a recovery set free are delivered and deleted.
    HandedOff(u64),
    /// The messages that the action sent or released have arrived or are lost. With no messages, the outcome is immediate.
    Arrived(Vec<MessageId>),
    /// Since position `from`, this many requests of workloads have ended.
    Served {
        /// The position that the action leads to.
        from: u64,
        /// How many requests.
        requests: usize,
    },
    /// By position `to`, the nodes that came back at position `from` have received every write that they missed.
    CaughtUp { from: u64, to: u64 },
    /// The membership change is complete at this position.
    Rebalanced(u64),
    /// An experiment ends at this position.
    Reached(u64),
    /// It is time for the next action of a task.
    Due(Time),
}

impl Outcome {
    /// The outcome of the action that leads to `position`. The outcome of a crash is immediate, since the other nodes may take seconds to
    /// detect it.
    pub(crate) fn of(recording: &Recording, position: u64) -> Self {
        let trace = recording.trace();
        let event = usize::try_from(position).ok().and_then(|at| trace.events.get(at.checked_sub(1)?));
        match event.map(|event| &event.what) {
            Some(What::Act { request: Some(request), .. }) => Self::Answered(*request),
            Some(What::Act { act: Act::Workload(load), .. }) => {
                Self::Served { from: position, requests: load.operations().min(MOST) as usize }
            }
            // Only these actions wait for their messages. After the others, traffic continues for as long as the cluster runs.
            Some(What::Act {
                act:
                    Act::Release(_)
                    | Act::ToMessage { .. }
                    | Act::Duplicate { .. }
                    | Act::Replay { .. }
                    | Act::Repair(_),
                ..
            }) => {
                let set_out =
                    |record: &MessageRecord| record.travel.is_some_and(|way| way.from_at == position);
                let messages = (0..).zip(&trace.messages).filter(|(_, record)| set_out(record));
                Self::Arrived(messages.map(|(id, _)| MessageId(id)).collect())
            }
            _ => Self::Arrived(Vec::new()),
        }
    }

    /// The position at which the outcome is reached; `None` if the run is not simulated that far.
    pub(crate) fn position(&self, recording: &Recording) -> Option<u64> {
        let trace = recording.trace();
        let shows = match self {
            Self::Answered(request) => trace.op(*request).and_then(|op| Some(op.end.as_ref()?.position)),
            Self::Settled(request) => trace.op(*request).and_then(|op| settled(recording, op)),
            Self::Arrived(messages) => {
                messages.iter().try_fold(0, |last: u64, id| Some(last.max(arrived(recording, *id)?)))
            }
            Self::Served { from, requests } => {
                let first = trace.ops.partition_point(|op| op.start_at <= *from);
                let asked = trace.ops[first..].iter().filter(|op| op.is_of_workload()).take(*requests);
                let ended = asked.map_while(|op| Some(op.end.as_ref()?.position));
                let (count, last) = ended.fold((0, 0), |(count, last), end| (count + 1, last.max(end)));
                (count == *requests).then_some(last)
            }
            Self::Finished { to, .. }
            | Self::HandedOff(to)
            | Self::CaughtUp { to, .. }
            | Self::Rebalanced(to)
            | Self::Reached(to) => Some(*to),
            Self::Due(at) => (recording.ended() >= *at).then(|| recording.position_at(*at)),
        };
        shows.or_else(|| recording.story_is_over().then(|| recording.len()))
    }

    /// The time of the outcome, given that it is reached at position `to`.
    pub(crate) fn time(&self, recording: &Recording, to: u64) -> Time {
        if let Self::Due(at) = self { *at } else { recording.trace().time_of(to) }
    }

    /// The status line during playback to this outcome.
    const fn awaited(&self) -> &'static str {
        match self {
            Self::Answered(_) | Self::Settled(_) | Self::Finished { .. } => {
                "Playing until the client has its answer."
            }
            Self::Arrived(_) => "Playing until the messages have arrived.",
            Self::Served { .. } => "Playing: the workload begins.",
            Self::HandedOff(_) => "Playing until the hints are delivered.",
            Self::CaughtUp { .. } => "Playing until the replicas have caught up.",
            Self::Rebalanced(_) => "Playing until the keys have moved.",
            Self::Due(_) | Self::Reached(_) => "Playing.",
        }
    }
}

/// The position at which a request is answered and its messages have arrived; `None` while it is pending. Messages that
/// take much longer than the answer are left out.
pub(crate) fn settled(recording: &Recording, op: &Op) -> Option<u64> {
    let end = op.end.as_ref()?;
    let long = Span::from_micros((end.at.since(op.start).as_micros() * 4).max(20_000));
    let fates = op.sent.iter().filter_map(|id| recording.trace().message(*id).fate);
    let near = fates.filter(|fate| fate.at <= end.at + long).map(|fate| fate.position);
    near.chain([end.position]).max()
}

/// The position at which a message is no longer in flight; `None` if that is not simulated yet.
fn arrived(recording: &Recording, id: MessageId) -> Option<u64> {
    let message = recording.trace().message(id);
    match (message.fate, message.travel) {
        // An exchange of anti-entropy is followed to its end.
        (Some(fate), _) if fate.lost.is_none() && message.envelope.message.kind() == Kind::Merkle => {
            let answers = &recording.trace().events[fate.position as usize - 1].sent;
            answers.iter().try_fold(fate.position, |last, id| Some(last.max(arrived(recording, *id)?)))
        }
        (Some(fate), _) => Some(fate.position),
        // The message is past due: it waits at a paused node.
        (None, Some(way)) if way.due < recording.ended() => Some(recording.position_at(way.due)),
        (None, Some(_)) => None,
        // The message is held, so there is no arrival to wait for.
        (None, None) => Some(0),
    }
}

impl Session {
    /// Performs a manual action, then plays to its outcome and pauses there. With `still` (reduced motion), it
    /// jumps there. A clock that runs already simply goes on.
    pub fn by_hand(&mut self, still: bool, act: impl FnOnce(&mut Self)) {
        self.run.take_acted();
        act(self);
        self.play_to_answer(still);
    }

    /// Plays to the outcome of the action that was just performed, unless the clock runs already.
    pub(crate) fn play_to_answer(&mut self, still: bool) {
        if let Some(position) = self.run.take_acted().filter(|_| !self.playing()) {
            self.follow_up(position, still, self.asks_for_request());
        }
    }

    /// As [`Session::by_hand`], but also plays to the end of a request, and skips to where a new N is in effect.
    pub fn play_out(&mut self, still: bool, act: impl FnOnce(&mut Self)) {
        self.run.take_acted();
        self.playback.halt();
        act(self);
        if let Some(position) = self.run.take_acted() {
            self.play_out_from(position, still);
        }
    }

    /// Plays out the action that leads to `position`.
    pub(crate) fn play_out_from(&mut self, position: u64, still: bool) {
        if matches!(self.run.action_at(position), Some(Act::Set(change)) if change.n.is_some()) {
            let (said, now) = (self.status.take(), self.snapshot());
            match self.rebalanced(position) {
                Some(to) => self.go_to(to),
                None => match self.awaited_replicas() {
                    Some(why) => self.warn(&format!("N is not {} yet. {why}", now.config.n)),
                    None => self.status = said,
                },
            }
        } else if !self.playing() {
            self.follow_up(position, still, true);
        }
    }

    fn follow_up(&mut self, position: u64, still: bool, settles: bool) {
        let act = self.run.action_at(position);
        let single = matches!(act, Some(Act::ToMessage { .. }));
        let moves = self.lesson().is_none()
            && matches!(act, Some(Act::Join(_) | Act::Leave(_) | Act::Replace { .. } | Act::Remove(_)));
        let awaited = if moves {
            self.rebalanced(position).map(Outcome::Rebalanced)
        } else if settles {
            self.recovering(position)
        } else {
            self.catching_up(position)
        };
        let mut outcome = awaited.unwrap_or_else(|| Outcome::of(self.recording(), position));
        if let Outcome::Answered(request) = outcome
            && settles
            // Read repair would hide the cause of a stale answer.
            && self.recording().trace().op(request).is_some_and(|op| self.recording().missed_write(op).is_none())
        {
            outcome = self.finishing(request, position).unwrap_or(Outcome::Settled(request));
        }
        self.play_to(outcome, Vec::new());
        if still {
            self.arrive();
        }
        // The story does not cover actions on single messages, so narrate the event itself.
        self.playback.narrate_event(&self.run, single);
    }

    /// The end of the request that begins at position `from`. `None` in a lesson, whose next stop may come before that.
    fn finishing(&mut self, request: RequestId, from: u64) -> Option<Outcome> {
        let end = self.plays_out().then(|| self.run.end_of(Effect::Request(request), from))??;
        // A holder tries a new hint at once. If that attempt were still in flight, a restart would make it appear halfway.
        let trace = self.recording().trace();
        let sent = |position| trace.messages.partition_point(|message| message.sent_at <= position);
        let messages = trace.messages[sent(from)..sent(end)].iter();
        let attempts = messages.filter(|message| message.envelope.message.kind() == Kind::Hint);
        let losses = attempts.filter_map(|attempt| attempt.fate.filter(|fate| fate.lost.is_some()));
        Some(Outcome::Finished { request, to: losses.map(|loss| loss.position).fold(end, u64::max) })
    }

    /// The outcome of an action that brings nodes back: their hints are delivered, or they have caught up in another way, if that is later.
    fn recovering(&mut self, from: u64) -> Option<Outcome> {
        let caught_up = self.catching_up(from);
        if !self.plays_out() || !self.run.action_at(from).is_some_and(recovers) {
            return caught_up;
        }
        let handed_off = self.run.end_of(Effect::Handoffs, from).filter(|end| *end > from);
        let is_last = |end: &u64| {
            caught_up.as_ref().and_then(|outcome| outcome.position(self.recording())) <= Some(*end)
        };
        handed_off.filter(is_last).map(Outcome::HandedOff).or(caught_up)
    }

    /// The position of the last ring switch or range drop between the action at `from` and the next action; `None` if there is none.
    fn rebalanced(&self, from: u64) -> Option<u64> {
        let events = (from + 1..).zip(self.recording().trace().events.get(usize::try_from(from).ok()?..)?);
        let undisturbed = events.take_while(|(_, event)| !matches!(event.what, What::Act { .. }));
        let ends = |note: &Note| matches!(note, Note::Switched { .. } | Note::RangeDropped { .. });
        undisturbed.filter(|(_, event)| event.notes.iter().any(ends)).last().map(|(position, _)| position)
    }

    /// The outcome of an action that brings back nodes which have missed writes. `None` if they do not catch up soon, and in
    /// a lesson, whose own steps narrate that.
    fn catching_up(&mut self, from: u64) -> Option<Outcome> {
        if self.lesson().is_some() {
            return None;
        }
        let backlog = Backlog::of(self.recording(), from)?;
        let to = backlog.cleared(self.recording()).or_else(|| {
            self.run_on(self.run.at_once());
            backlog.cleared(self.recording())
        })?;
        self.say(backlog.words(self.recording()));
        Some(Outcome::CaughtUp { from, to })
    }

    /// Plays to an outcome, pauses there, and performs the task actions `then`. The clock pauses at once if the outcome is already reached.
    pub(crate) fn play_to(&mut self, outcome: Outcome, then: Vec<Deed>) {
        let recording = self.recording();
        let shows = outcome.position(recording);
        let at_once = shows.is_some_and(|to| outcome.time(recording, to) <= self.time());
        self.aim_at(outcome, then);
        if at_once {
            self.arrive();
        }
    }

    /// As [`Session::play_to`], but it also plays to an outcome that no simulated time separates from the present.
    pub(crate) fn aim_at(&mut self, outcome: Outcome, then: Vec<Deed>) {
        let said = self.status.take();
        self.status = if said.text.is_empty() { Status::plain(outcome.awaited()) } else { said.clone() };
        self.playback.play_to(&self.run, Aim { outcome, said, then });
    }

    /// Goes to the outcome that the clock plays to, or to the stop of a lesson on the way there, and pauses.
    pub(crate) fn arrive(&mut self) {
        let Some(Aim { outcome, said, then }) = self.playback.take_aim() else { return };
        while outcome.position(self.recording()).is_none()
            && self.recording().len() < self.position() + FARTHEST
            && self.run_on(AT_ONCE)
        {}
        let here = self.position();
        let to = outcome.position(self.recording()).map_or(here, |to| to.max(here));
        let at = outcome.time(self.recording(), to);
        let stop = self.run.stop_on_the_way(at.as_micros() as f64).filter(|_| at > self.time());
        if let Some((number, spot)) = stop {
            self.pause_at(number, spot);
            self.status = self.status.take().followed_by(said);
            return;
        }
        let told = self.ended_as(&outcome, to);
        if let Outcome::Due(at) = outcome {
            self.go_to_time(at);
        } else if to > here {
            self.go_to(to);
        }
        self.playback.halt();
        self.status = Status::plain(told.unwrap_or_default()).followed_by(said);
        if !then.is_empty() {
            self.perform(then);
        }
    }

    /// Jumps to the awaited outcome, before another control takes effect. A workload keeps playing, so that the next action happens during
    /// it. While nodes catch up, the clock pauses where it is, so that a get can still find them stale.
    ///
    /// It also ends a comparison, and completes a race, whose slow links would otherwise stay.
    pub fn finish(&mut self) {
        self.end_comparison();
        self.end_opening();
        self.skip_to_outcome();
        if let Some(end) = Performed::race_until(self.recording(), self.position()) {
            self.go_to(end);
        }
    }

    pub(crate) fn skip_to_outcome(&mut self) {
        let aims = |session: &Self, at: fn(&Outcome) -> bool| session.playback.aim().is_some_and(at);
        if aims(self, |outcome| matches!(outcome, Outcome::CaughtUp { .. } | Outcome::Rebalanced(_))) {
            self.playback.take_aim();
            self.playback.halt();
        }
        while self.playing() && aims(self, |outcome| !matches!(outcome, Outcome::Served { .. })) {
            self.arrive();
        }
    }

    /// A status sentence for an outcome reached at position `to`; `None` if the narration already says enough.
    fn ended_as(&self, outcome: &Outcome, to: u64) -> Option<String> {
        let trace = self.recording().trace();
        match outcome {
            Outcome::Answered(request) | Outcome::Settled(request) | Outcome::Finished { request, .. } => {
                how_it_ended(trace.op(*request)?)
            }
            Outcome::Served { from, .. } => {
                let asked = trace.ops.iter().filter(|op| op.start_at > *from && op.is_of_workload());
                let ended = asked.filter(|op| op.end_by(to).is_some()).count();
                Some(format!("Paused: {ended} requests of the workload have ended."))
            }
            Outcome::CaughtUp { from, .. } => Some(format!(
                "Catching up took {}.",
                text::rounded(trace.time_of(to).since(trace.time_of(*from)))
            )),
            Outcome::Arrived(_)
            | Outcome::HandedOff(_)
            | Outcome::Due(_)
            | Outcome::Rebalanced(_)
            | Outcome::Reached(_) => None,
        }
    }
}

/// How a request ended, as a sentence; `None` while it is pending.
pub(crate) fn how_it_ended(op: &Op) -> Option<String> {
    let end = op.end.as_ref()?;
    let took = end.at.since(op.start);
    Some(format!("{} {} {}: {} after {took}.", op.id, op.kind.name(), op.key, end.outcome.name()))
}
