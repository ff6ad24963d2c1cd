//! Finds the moment that best shows what a run demonstrates, using its checkers and its story.

mod changes;
mod workloads;

pub use workloads::simulate_for_moment;

use super::rest;
use crate::facts::exchange::Exchange;
use crate::facts::{is_uneventful, news};
use crate::story::violation::{self, Violation};
use crate::story::{Beat, Presentation, Scene, Story, Subject};
use crate::views::highlight::Highlight;
use crate::views::{StageView, sequence};
use crate::{Selection, View};
use ringside_core::{Kind, NodeId, Note, Time, Versions};
use ringside_sim::lesson::Spot;
use ringside_sim::trace::OpEnd;
use ringside_sim::warnings::IncompleteRepair;
use ringside_sim::{Act, Claim, MessageRecord, Op, OpOutcome, Recording, Verdict};
use std::cell::LazyCell;

/// The most candidate moments of one kind that are examined, since each needs a snapshot.
const MAX_CANDIDATES: usize = 16;

/// The moment that a run's figure shows, best seen in [`Scene::best_view`]. It is the first of these that the run has: a
/// lesson's measurement, a violated property, a membership change (first one that never ends) unless a request fails, a false
/// suspicion, a failed request, a repair by anti-entropy, siblings, a stored hint, a read repair, a get that asked a further replica,
/// a detected failure, an answer. Acks that are then in flight arrive first, if nothing else happens meanwhile.
///
/// The end of a workload takes the place of that moment, unless an expected violation, a flawed scripted request or a later step is
/// the story's point.
///
/// Runs the recording as far as it is searched, which is to the end of its workloads, and at most 20,000 further events.
pub fn moment(recording: &mut Recording) -> Spot {
    let search = Search::new(recording);
    search.at_rest(search.point())
}

/// The moment at which `view` has the most to show. If `view` is the best view at [`moment`], it is that moment, except that the
/// Versions view advances to the last write of the key shown.
/// In the Gossip view of a story without steps, it is when a heartbeat of the presented node has spread.
pub fn moment_for(recording: &mut Recording, view: StageView, presentation: Presentation) -> Spot {
    if view == StageView::GOSSIP
        && is_uneventful(recording)
        && let Some(spot) = spread_heartbeat(recording, presentation.member.unwrap_or_default())
    {
        return spot;
    }
    let search = Search::new(recording);
    search.at_rest(highlight(&search, view))
}

/// The moment at which a heartbeat of a member has spread farthest. A story without an end of its own gets some rounds of gossip.
fn spread_heartbeat(recording: &mut Recording, member: NodeId) -> Option<Spot> {
    const ROUNDS: u64 = 8;
    let until = Time::ZERO + recording.setup().config.gossip?.times(ROUNDS);
    let limit = violation::searched_events(recording);
    recording.run_story(limit.saturating_sub(recording.len()));
    if recording.scenario().until.is_none() {
        for _ in recording.len()..limit {
            if recording.ended() > until {
                break;
            }
            recording.run_on(1);
        }
    }
    let position = news::widest_spread(recording.trace(), member, recording.position_at(until).min(limit))?;
    Some(Spot { position, at: recording.trace().time_of(position) })
}

/// As [`moment_for`], without waiting for acks in flight.
pub(super) fn exact_moment_for(recording: &mut Recording, view: StageView) -> Spot {
    highlight(&Search::new(recording), view)
}

fn highlight(search: &Search<'_>, view: StageView) -> Spot {
    let point = search.point();
    if view.highlight() == Highlight::LastWrite
        && search.violation.is_none()
        && let Some(spot) = search.last_write(point)
    {
        return spot;
    }
    if search.best_view(point) == view {
        return point;
    }
    let own = match view.highlight() {
        Highlight::Point => None,
        Highlight::Exchange => search
            .harmful_exchange()
            .or_else(|| search.exchange(1))
            .or_else(|| search.incomplete_repair())
            .or_else(|| search.exchange(0)),
        Highlight::Suspicion => search.false_suspicion().or_else(|| search.suspicion()),
        Highlight::Rebalancing => search.rebalancing().or(Some(search.spot(search.end))),
        Highlight::LastWrite => {
            search.violation.or_else(|| search.siblings()).or_else(|| search.last_answer())
        }
        Highlight::LastAnswer => search.last_answer(),
        Highlight::LastRead => search.last_read().or_else(|| search.last_answer()),
        Highlight::LastArrow => search.last_arrow(),
    };
    let mut candidates =
        [own, Some(point), search.first_answer(), Some(search.spot(search.end))].into_iter().flatten();
    candidates.find(|spot| search.look(*spot, |scene| view.empty(scene).is_none())).unwrap_or(point)
}

struct Search<'a> {
    recording: &'a Recording,
    story: Story,
    /// The last position that is searched, however far the recording has been run.
    end: u64,
    violation: Option<Spot>,
    /// The position at which the count of a workload is final.
    end_of_load: Option<u64>,
}

impl<'a> Search<'a> {
    fn new(recording: &'a mut Recording) -> Self {
        let end = workloads::run_to_end_of_search(recording);
        let story = Story::of(recording);
        let mut search = Self { recording, story, end, violation: None, end_of_load: None };
        search.end_of_load = search.final_count();
        search.violation =
            if search.is_only_workload() { search.uncounted_violation() } else { search.find_violation() };
        search
    }

    /// The moment that best shows what the run demonstrates; see [`moment`].
    fn point(&self) -> Spot {
        match self.end_of_load {
            Some(end) => self.point_beside_load(end).unwrap_or_else(|| self.spot(end)),
            None => self.candidates().next().unwrap_or_else(|| self.spot(self.story.at(self.end).position)),
        }
    }

    /// The first moment of each kind that the run has, the most important first.
    fn candidates(&self) -> impl Iterator<Item = Spot> {
        let kinds: [fn(&Self) -> Option<Spot>; 17] = [
            |it| it.stops().find(|spot| it.best_view(*spot) == StageView::CHARTS),
            |it| it.violation,
            Self::change_or_failure,
            Self::false_suspicion,
            Self::failure,
            |it| it.exchange(1),
            Self::incomplete_repair,
            Self::blocked_repair,
            Self::siblings,
            Self::withheld_hint,
            Self::hint,
            |it| it.noted(|note| matches!(note, Note::Repairs { .. })),
            Self::further_read,
            Self::suspicion,
            Self::first_answer,
            Self::last_answer,
            |it| it.stops().next(),
        ];
        kinds.into_iter().filter_map(|kind| kind(self))
    }

    /// The moment at which the acks in flight at `spot` have arrived. A violation and a lesson's stop keep their moments.
    fn at_rest(&self, spot: Spot) -> Spot {
        if self.stops().chain(self.violation).any(|fixed| fixed == spot)
            || self.end_of_load == Some(spot.position)
        {
            return spot;
        }
        rest::after_acks(self.recording, &self.story, spot.position, self.end)
            .map_or(spot, |position| self.spot(position))
    }

    /// The first read that shows a violation, or else the event that causes it. Properties that the scenario expects to
    /// be violated come first, and then a lost write that no read shows.
    fn find_violation(&self) -> Option<Spot> {
        let end = self.end.min(violation::searched_events(self.recording));
        let results = self.recording.judge(end).into_iter();
        let mut claims: Vec<Claim> =
            results.filter(|result| result.verdict == Verdict::Broken).map(|result| result.claim).collect();
        let wanted = violation::expected(self.recording);
        let expected = |claim: &Claim| wanted.contains(claim);
        if claims.iter().any(expected) {
            claims.retain(expected);
        } else if let Some(loss) = self.story.silent_loss().filter(|it| Some(it.position) != self.end_of_load)
        {
            return Some(self.spot(loss.position));
        } else {
            let of_load = self.violated_by_load(end);
            claims.retain(|claim| !of_load.contains(claim));
            // Convergence and ring agreement describe the final state, not a moment.
            claims.retain(|claim| !matches!(claim, Claim::Convergence | Claim::RingAgreement));
            // Last-write-wins keeps no siblings by design.
            if self.recording.setup().config.versions == Versions::LastWriteWins {
                claims.retain(|claim| *claim != Claim::CausalSiblings);
            }
            // Siblings are not linearizable by design, and would hide a later anomaly.
            if self.siblings().is_some() {
                claims.retain(|claim| *claim != Claim::Linearizable);
            }
        }
        let violation = Violation::find(self.recording, &claims, end)?.with_all_losses(self.recording, end);
        // A transfer has no beat for each batch, so the harm that one does is drawn at the change's end.
        let subject = self.story.at(violation.position).subject;
        let outcome = self.outcome(subject).filter(|spot| {
            matches!(subject, Subject::Rebalance(_))
                && spot.position > violation.position
                && self.look(*spot, |scene| scene.harm().is_some())
        });
        Some(outcome.unwrap_or(self.spot(violation.position)))
    }

    /// The answer to the first scripted request that fails or times out.
    fn failure(&self) -> Option<Spot> {
        self.answer(|_, end| end.outcome != OpOutcome::Ok)
    }

    /// The outcome of the first exchange that repairs at least `keys` keys.
    fn exchange(&self, keys: usize) -> Option<Spot> {
        let repairs = |root| Exchange::of(self.recording.trace(), root, self.end).repaired.len() >= keys;
        let first =
            self.beats().find(|beat| matches!(beat.subject, Subject::Exchange(root) if repairs(root)))?;
        self.outcome(first.subject)
    }

    /// The outcome of the first exchange that discards an acknowledged write, or brings deleted data back.
    fn harmful_exchange(&self) -> Option<Spot> {
        let subjects = self.beats().map(|beat| beat.subject);
        let mut exchanges: Vec<Subject> = subjects.filter(|it| matches!(it, Subject::Exchange(_))).collect();
        exchanges.dedup();
        let mut outcomes = exchanges.into_iter().take(MAX_CANDIDATES).filter_map(|it| self.outcome(it));
        outcomes.find(|spot| self.look(*spot, |scene| scene.harm().is_some()))
    }

    /// The outcome of the first repair that misses a peer.
    fn incomplete_repair(&self) -> Option<Spot> {
        let trace = self.recording.trace();
        let end = LazyCell::new(|| self.recording.snapshot(self.end));
        let misses = |root| IncompleteRepair::of(self.recording, trace.message(root).sent_at, &end).is_some();
        let first =
            self.beats().find(|beat| matches!(beat.subject, Subject::Exchange(root) if misses(root)))?;
        self.outcome(first.subject)
    }

    /// The first repair that fails at once.
    fn blocked_repair(&self) -> Option<Spot> {
        let (setup, trace) = (self.recording.setup(), self.recording.trace());
        let is_blocked = |beat: &&Beat| {
            matches!(trace.act_at(beat.position), Some(Act::Repair(node)) if beat.subject == Subject::Cluster
                && IncompleteRepair::blocked(setup, &self.recording.snapshot(beat.position), *node).is_some())
        };
        self.beats().find(is_blocked).map(|beat| self.spot(beat.position))
    }

    /// The last moment at which the caption is about `subject`. Generated captions are preferred, since an author's `say` text
    /// only inherits the subject and may be about something else.
    fn outcome(&self, subject: Subject) -> Option<Spot> {
        let own = self.beats().filter(|beat| beat.subject == subject);
        own.max_by_key(|beat| (beat.say.is_none(), beat.position)).map(|beat| self.spot(beat.position))
    }

    /// The caption changes (beats) at which a node begins to suspect another.
    fn suspicions(&self) -> impl Iterator<Item = &Beat> {
        self.beats().filter(|beat| {
            matches!(beat.subject, Subject::Suspicion(_))
                && self.notes(beat).any(|note| matches!(note, Note::Suspects { .. }))
        })
    }

    fn suspicion(&self) -> Option<Spot> {
        self.suspicions().next().map(|beat| self.spot(beat.position))
    }

    /// The first suspicion of a running node. Suspicions during a partition are expected, and are skipped.
    fn false_suspicion(&self) -> Option<Spot> {
        self.suspicions().take(MAX_CANDIDATES).map(|beat| self.spot(beat.position)).find(|spot| {
            self.look(*spot, |Scene { view, beat, .. }| {
                matches!(beat.subject, Subject::Suspicion(node) if view.runs(node))
                    && !view.snapshot.is_split()
            })
        })
    }

    fn siblings(&self) -> Option<Spot> {
        self.answer(|op, end| {
            !op.kind.is_write() && end.returned.as_ref().is_some_and(|found| found.values().count() > 1)
        })
    }

    /// The outcome of the first write that leaves no hint, since the hint window has passed.
    fn withheld_hint(&self) -> Option<Spot> {
        let (write, _) = self.answers().find(|(op, _)| !op.unhinted.is_empty())?;
        self.outcome(Subject::Request(write.request))
    }

    /// The moment for the first stored hint: when its write has been answered and has reached the replicas that are up, if the
    /// hint still exists then. A coordinator stores its own hint before either happens.
    fn hint(&self) -> Option<Spot> {
        let stored = self.noted(|note| matches!(note, Note::HintStored { .. }))?;
        // A write to a paused node arrives only when that node resumes.
        let is_prompt_write = |sent: &MessageRecord| {
            sent.envelope.message.kind() == Kind::Write
                && sent.fate.zip(sent.travel).is_none_or(|(fate, travel)| fate.at <= travel.due)
        };
        let outcome = self.answers().find_map(|(op, end)| {
            let (hint, _) = op.hinted.iter().find(|(_, position)| *position == stored.position)?;
            let spot = self.spot(self.last_arrival(op, end, is_prompt_write).max(stored.position));
            let holder = &self.recording.snapshot(spot.position).nodes[hint.holder.index()];
            holder.hints.of_key(&op.key).any(|(owner, _)| owner == hint.owner).then_some(spot)
        });
        Some(outcome.unwrap_or(stored))
    }

    /// The answer to the first get that asked a further replica after it had begun.
    fn further_read(&self) -> Option<Spot> {
        self.answer(|op, _| {
            let sent = op.sent.iter().map(|id| self.recording.trace().message(*id));
            let mut reads =
                sent.filter(|sent| sent.envelope.message.kind() == Kind::Read && sent.copy_of.is_none());
            op.coordinator.is_some_and(|(_, since)| reads.any(|read| read.sent_at > since))
        })
    }

    fn first_answer(&self) -> Option<Spot> {
        self.answer(|_, _| true)
    }

    fn last_answer(&self) -> Option<Spot> {
        self.answers().map(|(_, end)| end.position).max().map(|position| self.spot(position))
    }

    fn last_read(&self) -> Option<Spot> {
        let reads = self.answers().filter(|(op, _)| !op.kind.is_write() && !op.is_of_workload());
        reads.last().map(|(_, end)| self.spot(end.position))
    }

    /// The moment of the answer to the first request that `wanted` accepts, ignoring workloads.
    fn answer(&self, wanted: impl Fn(&Op, &OpEnd) -> bool) -> Option<Spot> {
        let (_, end) = self.answers().find(|(op, end)| !op.is_of_workload() && wanted(op, end))?;
        Some(self.spot(end.position))
    }

    /// The first caption change (beat) whose event has a note that `wanted` accepts.
    fn noted(&self, wanted: fn(&Note) -> bool) -> Option<Spot> {
        self.beats().find(|beat| self.notes(beat).any(wanted)).map(|beat| self.spot(beat.position))
    }

    /// The moment at which the last write of the key shown at `spot` has reached its replicas, ignoring messages that arrive
    /// after the next request begins. `None` unless that moment is later than `spot`.
    fn last_write(&self, spot: Spot) -> Option<Spot> {
        let key = self.look(spot, |scene| scene.view.key().cloned())?;
        let writes =
            self.answers().filter(|(op, _)| op.key == key && op.dot.is_some() && !op.is_of_workload());
        let (op, end) = writes.last()?;
        let last = self.last_arrival(op, end, |_| true);
        (last > spot.position).then(|| self.spot(last))
    }

    /// The position at which the last of a request's `wanted` messages arrives or is lost, and at least that of its answer.
    /// Messages that end after the next request has begun are ignored.
    fn last_arrival(&self, op: &Op, end: &OpEnd, wanted: fn(&MessageRecord) -> bool) -> u64 {
        let trace = self.recording.trace();
        let sent = op.sent.iter().map(|id| trace.message(*id)).filter(|sent| wanted(sent));
        let next = trace
            .ops()
            .iter()
            .find(|next| next.start_at > end.position)
            .map_or(u64::MAX, |next| next.start_at);
        sent.filter_map(|sent| Some(sent.fate?.position))
            .filter(|position| *position < next && *position <= self.end)
            .fold(end.position, u64::max)
    }

    /// When the last arrow of the sequence diagram has arrived.
    fn last_arrow(&self) -> Option<Spot> {
        let end = self.look(self.spot(self.end), sequence::last_arrival)?;
        Some(self.spot(end.min(self.end)))
    }

    fn answers(&self) -> impl Iterator<Item = (&Op, &OpEnd)> {
        let begun = self.recording.trace().requests().iter().take_while(|op| op.start_at <= self.end);
        begun.filter_map(|op| Some((op, op.end_by(self.end)?)))
    }

    fn beats(&self) -> impl Iterator<Item = &Beat> {
        self.story.around(self.end).0.iter()
    }

    fn notes(&self, beat: &Beat) -> impl Iterator<Item = &Note> {
        self.recording.trace().event(beat.position).into_iter().flat_map(|event| &event.notes)
    }

    fn stops(&self) -> impl Iterator<Item = Spot> {
        let spots = self.recording.scenario().lesson.iter().flat_map(|lesson| lesson.spots(self.recording));
        spots.flatten().filter(|spot| spot.position <= self.end).take(MAX_CANDIDATES)
    }

    fn spot(&self, position: u64) -> Spot {
        Spot { position, at: self.recording.trace().time_of(position) }
    }

    fn best_view(&self, spot: Spot) -> StageView {
        self.look(spot, |scene| scene.best_view())
    }

    fn look<T>(&self, Spot { position, at }: Spot, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let snapshot = &self.recording.snapshot(position);
        let selection = &Selection::default();
        self.story.show(
            &View { recording: self.recording, snapshot, position, now: at, selection },
            false,
            look,
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure;
    use ringside_sim::Scenario;
    use ringside_sim::scenario::builtin;

    fn scenario(name: &str) -> Scenario {
        Scenario::parse(builtin(name).unwrap()).unwrap()
    }

    #[test]
    fn a_figure_shows_the_point_with_or_without_a_lesson_and_expectations() {
        for (name, view, label) in [
            ("stale-read", "ring", ">✕ Stale read<"),
            ("not-linearizable", "ring", ">✕ Older"),
            ("truncated-clock-loss", "versions", "1 lost write<"),
            ("unknown", "ring", ">✕ The put timed out<"),
            ("hinted-handoff", "ring", "for C"),
            ("merkle-trees", "merkle", "that differed"),
            ("who-says-it-is-down", "gossip", "although it is running"),
            ("a-node-joins", "rebalancing", "has joined<"),
            ("siblings", "versions", "2 concurrent versions<"),
        ] {
            for scenario in
                [scenario(name), Scenario { lesson: None, expectations: Vec::new(), ..scenario(name) }]
            {
                let figure = figure::of(&mut Recording::new(scenario));
                assert!(
                    figure.contains(&format!("data-view=\"{view}\"")) && figure.contains(label),
                    "{name}: {figure:.600}"
                );
            }
        }
    }

    #[test]
    fn a_requested_view_gets_a_moment_of_its_own() {
        for (name, view, caption) in [
            ("adding-nodes", StageView::REBALANCING, "has joined"),
            ("deleted-data-comes-back", StageView::MERKLE, "that differed"),
            ("unknown-refused", StageView::GOSSIP, "is now suspected"),
        ] {
            let mut recording = Recording::new(scenario(name));
            let spot = moment_for(&mut recording, view, Presentation::default());
            assert_ne!(spot, moment(&mut recording), "{name}");
            let words = Search::new(&mut recording).look(spot, |scene| view.caption(scene).whole());
            assert!(words.contains(caption), "{name}: {words}");
        }
    }

    #[test]
    fn the_search_is_bounded_and_ignores_what_was_simulated_beyond() {
        let text = "ringside = 1\nuntil = \"1h\"\n[[step]]\nat = \"1s\"\ncrash = \"A\"\n";
        let mut recording = Recording::new(Scenario::parse(text).unwrap());
        let spot = moment(&mut recording);
        assert_eq!((recording.len(), recording.finished()), (20_000, false));
        recording.run(500);
        assert_eq!(moment(&mut recording), spot);
        assert_eq!(Search::new(&mut recording).best_view(spot), StageView::GOSSIP);
    }
}
