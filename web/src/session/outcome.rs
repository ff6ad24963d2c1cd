//! The outcome of an act by hand: the clock plays until it is seen, and pauses there.

use super::Session;
use ringside_core::{RequestId, Span, Time};
use ringside_sim::lesson::{Deed, Spot};
use ringside_sim::{Act, MessageId, MessageRecord, Op, Recording, What};

/// A workload is played until so many of its requests have ended, or all of them if it has fewer.
const MOST: u64 = 1_000;

/// The sign that an act by hand has had its effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// The client of this request is told how it ended.
    Told(RequestId),
    /// The same, and late replies and repairs have arrived, too: in a lesson they are part of the story.
    Settled(RequestId),
    /// The messages that the act sent or released have arrived, or are lost. No messages: it shows at once.
    Arrived(Vec<MessageId>),
    /// Since position `from`, so many requests of workloads have ended.
    Served {
        /// The position that the act leads to.
        from: u64,
        /// How many requests.
        requests: usize,
    },
    /// It is time for the next act of a task.
    Due(Time),
}

impl Outcome {
    /// The outcome of the act that leads to `position`. A crash, a restart and a heal show at once: what the other nodes
    /// notice of it may be seconds away.
    pub(super) fn of(recording: &Recording, position: u64) -> Self {
        let trace = recording.trace();
        let event = usize::try_from(position).ok().and_then(|at| trace.events.get(at.checked_sub(1)?));
        match event.map(|event| &event.what) {
            Some(What::Act { request: Some(request), .. }) => Self::Told(*request),
            Some(What::Act { act: Act::Workload(load), .. }) => {
                Self::Served { from: position, requests: load.operations().min(MOST) as usize }
            }
            // Only these acts are about messages. After others, traffic goes on for as long as the cluster works.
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

    /// The position at which it shows; `None` if the run is not simulated that far.
    pub(super) fn position(&self, recording: &Recording) -> Option<u64> {
        let trace = recording.trace();
        let shows = match self {
            Self::Told(request) => trace.op(*request).and_then(|op| Some(op.end.as_ref()?.position)),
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
            Self::Due(at) => (recording.ended() >= *at).then(|| recording.position_at(*at)),
        };
        shows.or_else(|| recording.finished().then(|| recording.len()))
    }

    /// The moment at which it shows, if it does so at position `to`.
    fn time(&self, recording: &Recording, to: u64) -> Time {
        if let Self::Due(at) = self { *at } else { recording.trace().time_of(to) }
    }

    /// The status while the clock plays to it.
    const fn awaited(&self) -> &'static str {
        match self {
            Self::Told(_) | Self::Settled(_) => "Playing until the client has its answer.",
            Self::Arrived(_) => "Playing until the messages have arrived.",
            Self::Served { .. } => "Playing: the workload begins.",
            Self::Due(_) => "Playing.",
        }
    }
}

/// The position at which a request is answered and its messages have arrived; `None` while it is under way. Messages that
/// take much longer than the answer are left out.
pub(super) fn settled(recording: &Recording, op: &Op) -> Option<u64> {
    let end = op.end.as_ref()?;
    let long = Span::from_micros((end.at.since(op.start).as_micros() * 4).max(20_000));
    let fates = op.sent.iter().filter_map(|id| recording.trace().message(*id).fate);
    let near = fates.filter(|fate| fate.at <= end.at + long).map(|fate| fate.position);
    near.chain([end.position]).max()
}

/// The position at which a message is no longer under way; `None` if that is not simulated yet.
fn arrived(recording: &Recording, id: MessageId) -> Option<u64> {
    let message = recording.trace().message(id);
    match (message.fate, message.travel) {
        (Some(fate), _) => Some(fate.position),
        // It waits at a paused node.
        (None, Some(way)) if way.due < recording.ended() => Some(recording.position_at(way.due)),
        (None, Some(_)) => None,
        // It is held again.
        (None, None) => Some(0),
    }
}

/// The outcome that the clock plays to.
#[derive(Clone, Debug)]
pub(super) struct Aim {
    outcome: Outcome,
    /// The status that the act left, which is shown again at the outcome.
    said: String,
    /// The acts of a task that are done there.
    then: Vec<Deed>,
}

impl Aim {
    /// The status that the act left.
    pub(super) fn said(&self) -> &str {
        &self.said
    }
}

impl Session {
    /// Does something by hand, then plays to its outcome and pauses there. If `still` says that nothing may move, it
    /// jumps there. A clock that runs already simply goes on.
    pub(crate) fn by_hand(&mut self, still: bool, act: impl FnOnce(&mut Self)) {
        self.acted = None;
        act(self);
        let Some(position) = self.acted.take().filter(|_| !self.playing) else { return };
        let mut outcome = Outcome::of(self.recording(), position);
        if let Outcome::Told(request) = outcome
            && self.asks_for_request()
        {
            outcome = Outcome::Settled(request);
        }
        self.play_to(outcome, Vec::new());
        if still {
            self.arrive();
        }
    }

    /// Plays to an outcome, pauses there, and then does these acts of a task. The clock pauses at once if the
    /// outcome is visible already.
    pub(super) fn play_to(&mut self, outcome: Outcome, then: Vec<Deed>) {
        let said = std::mem::take(&mut self.status);
        let recording = self.recording();
        let shows = outcome.position(recording);
        let at_once = shows.is_some_and(|to| outcome.time(recording, to) <= self.time());
        self.status = if said.is_empty() { outcome.awaited().to_owned() } else { said.clone() };
        // A workload may be long, so the clock hurries as it does on its way to a distant stop of a lesson.
        self.hurry = if matches!(outcome, Outcome::Served { .. }) { None } else { Some(1.0) };
        self.destination = None;
        self.playing = true;
        self.aim = Some(Aim { outcome, said, then });
        if at_once {
            self.arrive();
        }
    }

    /// Where the awaited outcome shows. `None` without one, or while it is not simulated.
    pub(super) fn outcome_ahead(&self) -> Option<Spot> {
        let (recording, outcome) = (self.recording(), &self.aim.as_ref()?.outcome);
        let position = outcome.position(recording)?;
        Some(Spot { position, at: outcome.time(recording, position) })
    }

    /// Goes to the outcome that the clock plays to, or to the stop of a lesson on the way there, and pauses.
    pub(super) fn arrive(&mut self) {
        let Some(Aim { outcome, said, then }) = self.aim.take() else { return };
        while outcome.position(self.recording()).is_none()
            && self.recording().len() < self.position() + Self::FARTHEST
            && self.run_on(Self::AT_ONCE)
        {}
        let here = self.position();
        let to = outcome.position(self.recording()).map_or(here, |to| to.max(here));
        let at = outcome.time(self.recording(), to);
        let stop = self.stop_on_the_way(at.as_micros() as f64).filter(|_| at > self.time());
        if let Some((number, spot)) = stop {
            self.pause_at(number, spot);
            self.status = format!("{} {said}", self.status).trim_end().to_owned();
            return;
        }
        let told = self.ended_as(&outcome, to);
        if let Outcome::Due(at) = outcome {
            self.go_to_time(at);
        } else if to > here {
            self.go_to(to);
        }
        self.playing = false;
        self.status = [told.unwrap_or_default(), said].join(" ").trim().to_owned();
        if !then.is_empty() {
            self.perform(then);
        }
    }

    /// Jumps to the awaited outcome, since another control was pressed. A workload goes on, so the next act falls
    /// into the middle of it.
    pub(crate) fn finish(&mut self) {
        let finishes = |aim: &Aim| !matches!(aim.outcome, Outcome::Served { .. });
        while self.playing && self.aim.as_ref().is_some_and(finishes) {
            self.arrive();
        }
    }

    /// How an outcome came about at position `to`, as a sentence, if it is more than the narration tells.
    fn ended_as(&self, outcome: &Outcome, to: u64) -> Option<String> {
        let trace = self.recording().trace();
        match outcome {
            Outcome::Told(request) | Outcome::Settled(request) => how_it_ended(trace.op(*request)?),
            Outcome::Served { from, .. } => {
                let asked = trace.ops.iter().filter(|op| op.start_at > *from && op.is_of_workload());
                let ended = asked.filter(|op| op.end_by(to).is_some()).count();
                Some(format!("Paused: {ended} requests of the workload have ended."))
            }
            Outcome::Arrived(_) | Outcome::Due(_) => None,
        }
    }
}

/// How a request ended, as a sentence; `None` while it is under way.
pub(super) fn how_it_ended(op: &Op) -> Option<String> {
    let end = op.end.as_ref()?;
    let took = end.at.since(op.start);
    Some(format!("{} {} {}: {} after {took}.", op.id, op.kind.name(), op.key, end.outcome.name()))
}

#[cfg(test)]
mod tests {
    use super::super::Asked;
    use super::*;
    use ringside_core::{Key, Kind, NodeId, Value};
    use ringside_sim::{Matcher, OperationKind, Ratio, Scenario, Workload};

    fn sandbox() -> Session {
        Session::new(Scenario::default())
    }

    fn put(session: &mut Session, still: bool, value: &str) {
        let kind = OperationKind::Put { value: Value::new(value), context: Asked::CONTEXT };
        session.by_hand(still, |session| session.ask(Asked { key: Key::new("cart"), via: None, kind }));
    }

    /// Plays until the clock stops by itself; returns how many milliseconds that took.
    fn watch(session: &mut Session) -> f64 {
        let mut took = 0.0;
        while session.playing() {
            session.look_ahead(100);
            session.frame(16.0);
            took += 16.0;
            assert!(took < 100_000.0, "it plays on: {}", session.status());
        }
        took
    }

    /// The position at which a request ended.
    fn end(session: &Session, op: usize) -> Option<u64> {
        session.recording().trace().ops[op].end.as_ref().map(|end| end.position)
    }

    #[test]
    fn a_put_plays_until_its_client_is_told_and_pauses_there() {
        let mut session = sandbox();
        put(&mut session, false, "milk");
        assert_eq!((session.position(), session.playing()), (1, true));
        assert_eq!(session.status(), "Playing until the client has its answer.");
        assert!(watch(&mut session) > 500.0, "it is to be seen");
        assert_eq!(Some(session.position()), end(&session, 0));
        assert!(session.status().starts_with("op1 put cart: ok after "), "{}", session.status());
        let mut still = sandbox();
        put(&mut still, true, "milk");
        let seen = |session: &Session| (session.position(), session.time(), session.status().to_owned());
        assert_eq!((seen(&still), still.playing()), (seen(&session), false), "in one step");
    }

    #[test]
    fn another_press_finishes_the_way_and_a_pause_stops_on_it() {
        let mut session = sandbox();
        put(&mut session, false, "milk");
        session.finish();
        put(&mut session, false, "eggs");
        let told = end(&session, 0).expect("it has ended");
        assert_eq!((session.position(), session.recording().acts()[1].after), (told + 1, told));
        session.step_back(crate::session::units::Unit::Event);
        assert_eq!(Some(session.position() + 1), end(&session, 1));
        session.undo();
        put(&mut session, false, "tea");
        session.frame(16.0);
        session.pause();
        assert!(Some(session.position()) < end(&session, 1) && !session.playing());
        session.play();
        watch(&mut session);
        assert!(session.at_end(), "Play plays on, past the outcome");
    }

    #[test]
    fn who_is_playing_already_goes_on_playing() {
        let mut session = sandbox();
        put(&mut session, true, "milk");
        session.play();
        put(&mut session, true, "eggs");
        assert!(session.playing());
        watch(&mut session);
        assert!(session.at_end() && Some(session.position()) > end(&session, 1));
    }

    #[test]
    fn a_release_plays_until_what_was_held_has_arrived_or_shows_at_once() {
        let mut session = sandbox();
        let writes = Matcher { kind: Some(Kind::Write), ..Matcher::default() };
        session.by_hand(false, |session| session.act(Act::Hold(writes)));
        assert!(!session.playing(), "a hold shows at once");
        put(&mut session, true, "milk");
        let held: Vec<usize> = {
            let messages = &session.recording().trace().messages;
            (0..messages.len()).filter(|at| messages[*at].travel.is_none()).collect()
        };
        assert!(!held.is_empty());
        session.by_hand(false, |session| session.act(Act::Release(writes)));
        assert!(session.playing());
        watch(&mut session);
        let arrived =
            held.iter().map(|at| session.recording().trace().messages[*at].fate.map(|fate| fate.position));
        assert_eq!(Some(session.position()), arrived.max().flatten());
        let here = session.position();
        for act in [Act::Release(writes), Act::Crash(NodeId(1)), Act::Restart(NodeId(1)), Act::Heal] {
            session.by_hand(false, |session| session.act(act));
            assert!(!session.playing());
        }
        assert_eq!(session.position(), here + 4);
    }

    #[test]
    fn a_workload_plays_to_its_end_in_bounded_time_and_what_is_done_meanwhile_happens_in_its_midst() {
        let mut session = sandbox();
        let reads = Ratio { numerator: 1, denominator: 2 };
        let load = Workload { clients: 3, rate: 20, keys: 5, zipf: None, reads, lasts: Span::from_secs(10) };
        session.by_hand(false, |session| session.act(Act::Workload(load)));
        for _ in 0..100 {
            session.frame(16.0);
        }
        let here = session.position();
        session.finish();
        session.by_hand(false, |session| session.act(Act::Crash(NodeId(1))));
        assert_eq!((session.position(), session.playing()), (here + 1, true));
        assert!(watch(&mut session) < 25_000.0);
        assert_eq!(session.status(), "Paused: 200 requests of the workload have ended.");
        let ended =
            session.recording().trace().ops.iter().filter(|op| op.end_by(session.position()).is_some());
        assert_eq!(ended.count(), 200);
    }
}
