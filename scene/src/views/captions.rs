//! The caption and the headline of a scene. Captions are short, since playback waits until each has been read.
//!
//! A *beat* is an event at which the caption changes. A `say` text is a caption that the scenario's author wrote for a step.

mod faults;

use super::common::{places, verdict, worst_case};
use super::{gossip, merkle, rebalancing};
use crate::View;
use crate::facts::busy::Utilization;
use crate::facts::client::standing_failures;
use crate::facts::loss::Loss;
use crate::facts::overload::Overload;
use crate::facts::{is_uneventful, wait};
use crate::narration::markdown::Styled;
use crate::narration::narrate::{self, Sentence};
use crate::narration::overload;
use crate::narration::{label, shortfalls, text, traffic};
use crate::story::path::{self, Phase};
use crate::story::violation::Violation;
use crate::story::{Gesture, Scene, Subject, conclusions, handoffs, opening, requests, stop_at};
use ringside_core::Key;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::Knob;
use ringside_sim::{Act, MessageId, Op, What};

/// The most keys whose replicas fit into a caption.
const MOST_NAMED_KEYS: usize = 3;

impl Scene<'_> {
    /// What is happening, in a sentence or two.
    #[must_use]
    pub fn caption(&self) -> Sentence {
        if let Some(gesture) = self.gesture {
            return gesture.caption(&self.view);
        }
        if self.has_worst_case {
            return worst_case::caption(self);
        }
        if self.presentation.bare {
            return Sentence::new("", self.said().unwrap_or_default());
        }
        if self.exact {
            return narrate::sentence(&self.view);
        }
        let (caption, explains_siblings) = match self.view.close_up() {
            Some(close_up) => {
                (self.caption_of_close_up(close_up, self.narration()), self.is_answer_about_siblings())
            }
            None => (self.narration(), self.beat.say.is_none() && !self.view.selection.quiz),
        };
        let cause = self.sibling_cause().filter(|_| explains_siblings);
        let subject = self.view.op().filter(|op| self.beat.subject == Subject::Request(op.request));
        let explained = cause.as_ref().map(|cause| cause.sentence(&self.view, subject));
        caption.and(&explained.unwrap_or_default()).and(&self.superseded_writes(cause).unwrap_or_default())
    }

    /// The caption of the request's phase, the violation, the experiment's conclusion or the beat.
    fn narration(&self) -> Sentence {
        let stepped_request = self.stepped_request().filter(|_| self.beat.say.is_none());
        if let Some(caption) = stepped_request.and_then(|(op, phase)| path::caption(&self.view, op, phase)) {
            return caption;
        }
        let usual = self.beat_caption();
        match self.violation() {
            Some(violation) => {
                let lead = format!("✕ Violated: {}.", text::property(violation.judgement.claim));
                if !self.is_completed_get() {
                    return Sentence::new(lead, &violation.judgement.why);
                }
                let loss = self.loss_of(violation).map(|loss| loss.sentence(&self.view));
                Sentence::new(lead, loss.unwrap_or_default()).and(&usual.whole())
            }
            None => {
                conclusions::caption(self, &usual).unwrap_or(usual).and(&self.untold().unwrap_or_default())
            }
        }
    }

    /// A sentence on a lost write or a waiting change that the caption of the beat would leave out.
    fn untold(&self) -> Option<String> {
        let is_aside =
            self.beat.say.is_none() && matches!(self.beat.subject, Subject::Cluster | Subject::Suspicion(_));
        let loss = self
            .untold_loss()
            .filter(|loss| loss.writes().len() > 1 || !self.discards(loss))
            .map(|loss| loss.sentence(&self.view));
        loss.or_else(|| is_aside.then(|| wait::of(&self.view))?.map(|wait| wait.sentence()))
    }

    /// Whether the scene is about one of the lost writes, and a replica has discarded it.
    fn discards(&self, loss: &Loss) -> bool {
        let Subject::Request(request) = self.beat.subject else { return false };
        let write = self.view.trace().op(request).filter(|_| loss.writes().contains(&request));
        write.is_some_and(|write| !requests::discards(&self.view, write).is_empty())
    }

    /// The two parts of `caption`, lead and rest, with the Markdown styles of the author's `say` text applied.
    #[must_use]
    pub fn styled(&self, caption: &Sentence) -> [Styled; 2] {
        let said = self.beat_says().or_else(|| self.latest_says()).unwrap_or_default();
        Styled::caption(&caption.lead, &caption.rest, &said)
    }

    /// The caption that the author wrote for the latest step (its `say` text), without Markdown; `None` if the step has none.
    #[must_use]
    pub fn said(&self) -> Option<String> {
        self.latest_says().as_ref().map(Styled::text)
    }

    /// `caption`, led by what the author has [`said`](Self::said) unless it already has that.
    #[must_use]
    pub fn led_by_author(&self, caption: Sentence) -> Sentence {
        match self.latest_says().filter(|said| !caption.whole().contains(&said.text())) {
            Some(said) => authored(&said).and(&caption.whole()),
            None => caption,
        }
    }

    /// The caption of a figure's first picture. It is [led by the author](Self::led_by_author), whose text about a request replaces
    /// the sentences about its plain success.
    #[must_use]
    pub fn first_caption(&self, caption: Sentence) -> Sentence {
        match self.latest_says().filter(|_| self.is_plain_success(&caption)) {
            Some(said) => authored(&said),
            None => self.led_by_author(caption),
        }
    }

    /// Whether `caption` only says that the request of the latest step has succeeded. Under a reader's choices, it says more than the
    /// author can.
    fn is_plain_success(&self, caption: &Sentence) -> bool {
        let view = &self.view;
        let then = View { position: self.beat.position, ..*view };
        let latest = view.trace().act_positions().iter().rfind(|position| **position <= view.position);
        view.op().filter(|op| Some(&op.start_at) == latest).is_some_and(|op| {
            self.presentation.tune.is_empty()
                && requests::is_plain_success(view, op)
                && *caption == self.request_caption(&then, op)
        })
    }

    /// The author's caption for the latest step that has run, with its Markdown styles.
    pub(crate) fn latest_says(&self) -> Option<Styled> {
        let acts = &self.view.trace().act_positions();
        let latest = acts[..acts.partition_point(|position| *position <= self.view.position)].last()?;
        let What::Act { step, .. } = self.view.trace().event(*latest)?.what else { return None };
        self.step_says(step?)
    }

    /// The author's caption for the current beat, with its Markdown styles.
    fn beat_says(&self) -> Option<Styled> {
        self.step_says(self.beat.say?)
    }

    fn step_says(&self, step: u32) -> Option<Styled> {
        Some(Styled::parse(self.view.recording.scenario().steps.get(step as usize)?.say.as_deref()?.trim()))
    }

    /// Whether the scene only shows which nodes are the replicas of keys: the reader has a control that changes the replicas, and
    /// the run has no request and no current fault.
    fn is_about_placement(&self) -> bool {
        self.presentation.tune.moves_replicas()
            && self.beat.subject == Subject::Cluster
            && matches!(self.action(), None | Some(Act::Note))
            && self.view.trace().requests().is_empty()
    }

    /// Whether the scene is about the way from the selected key to its replicas.
    pub(crate) fn looks_up_key(&self) -> bool {
        match self.gesture {
            Some(gesture) => matches!(gesture, Gesture::Key(_) | Gesture::Lookup),
            None => self.is_about_placement() && self.view.key().is_some() || self.introduces_key(),
        }
    }

    /// Whether the current lesson stop mentions the selected key before any request or fault.
    fn introduces_key(&self) -> bool {
        let view = &self.view;
        self.beat.subject == Subject::Cluster
            && view.begun().iter().all(Op::is_preloaded)
            && matches!(self.action(), None | Some(Act::Note | Act::Slow { .. }))
            && stop_at(view).zip(view.key()).is_some_and(|(stop, key)| stop.quotes(key))
    }

    /// The request that the user is stepping through, and the phase that it has reached.
    fn stepped_request(&self) -> Option<(&Op, Phase)> {
        self.phase.and_then(|(request, phase)| Some((self.view.trace().op(request)?, phase)))
    }

    /// The property violation that occurs at the current event. While the user steps through a request, only its answer shows
    /// the violation.
    fn violation(&self) -> Option<&Violation> {
        let is_shown = self.phase.is_none_or(|(_, phase)| phase == Phase::Answer);
        self.story.violation.as_ref().filter(|violation| is_shown && violation.position == self.beat.position)
    }

    /// The violation that the headline names; `None` for a completed get, which shows its own verdict instead.
    fn headline_violation(&self) -> Option<&Violation> {
        self.violation().filter(|_| !self.is_completed_get())
    }

    /// The headline of a violation or of a lost write, which takes the place of the subject's own.
    pub(crate) fn alarm(&self) -> Option<[String; 2]> {
        let view = &self.view;
        let Some(violation) = self.headline_violation() else {
            let loss = self.loss_in_headline()?;
            let detail = if self.discards(&loss) { Some(verdict::cause(view)) } else { loss.label(view) };
            let is_single = loss.writes().len() == 1 && detail.is_some();
            let heading = if is_single { "Lost write".to_owned() } else { loss.count() };
            let cause = || {
                let Act::Wipe(node) = self.action()? else { return None };
                Some(format!("{} lost its disk", view.name(*node)))
            };
            return Some([format!("✕ {heading}"), detail.or_else(cause).unwrap_or_default()]);
        };
        let lost = self.loss_of(violation).map(|loss| loss.label(view).unwrap_or_else(|| loss.count()));
        let named = [text::property(violation.judgement.claim)].into_iter().chain(lost);
        Some(["✕ Violated".to_owned(), label::joined(named, ": ")])
    }

    /// Whether the scene's subject is a get that has completed.
    fn is_completed_get(&self) -> bool {
        matches!(self.beat.subject, Subject::Request(_))
            && self.view.op().is_some_and(|op| !op.kind.is_write() && op.end_by(self.beat.position).is_some())
    }

    /// The caption of the current beat: the author's text, or else a generated sentence about the beat's subject.
    fn beat_caption(&self) -> Sentence {
        if let Some(said) = self.beat_says() {
            return authored(&said);
        }
        let then = View { position: self.beat.position, ..self.view };
        let caption = match self.beat.subject {
            Subject::Request(_) if matches!(self.action(), Some(Act::Release(_))) => None,
            Subject::Request(request) => then.trace().op(request).map(|op| self.request_caption(&then, op)),
            Subject::Handoff(id) => handoffs::caption(self, id),
            Subject::Exchange(_) => merkle::caption(self),
            Subject::Suspicion(_) => gossip::caption_of_subject(self),
            Subject::Recovery(_) => self.tiding_of_beat().map(|tiding| tiding.caption(&self.view)),
            Subject::Rebalance(_) => rebalancing::caption(self),
            // Numbers that change in every frame can be neither read nor spoken.
            Subject::Workload if self.is_in_motion && then.recording.is_under_load(self.view.position) => {
                let overloaded = Overload::now(&self.view, 0).filter(|_| !self.view.selection.quiz);
                Some(overloaded.map_or_else(|| Sentence::new(traffic::RUNNING, ""), |it| overload::live(&it)))
            }
            Subject::Workload if self.view.selection.quiz => {
                Some(Sentence::new("A workload has sent requests.", ""))
            }
            Subject::Workload => Some(self.workload_caption()),
            Subject::Cluster if self.is_about_placement() || is_uneventful(self.view.recording) => {
                placement_caption(&self.view).or_else(|| rebalancing::of_raised_n(self))
            }
            Subject::Cluster => self
                .action()
                .and_then(|act| faults::caption(&then, act))
                .or_else(|| rebalancing::of_raised_n(self)),
        };
        let caption = caption.unwrap_or_else(|| narrate::sentence(&then));
        match self.harm().map(|harm| harm.sentence(&then).whole()) {
            // A rebalancing's caption may already report another loss, so the harm is appended and replaces nothing.
            Some(harm) if matches!(self.beat.subject, Subject::Rebalance(_)) => caption.and(&harm),
            Some(harm) => Sentence::new(caption.lead, harm),
            None => caption,
        }
    }

    /// The caption of a workload at rest. It leads with what the reader's control changes, unless a figure's own text may say that.
    fn workload_caption(&self) -> Sentence {
        let view = &self.view;
        let totals = self.totals(view);
        let caption = traffic::caption(
            view,
            &totals,
            self.slow_requests().as_ref().as_ref(),
            self.overload().as_ref().as_ref(),
        );
        let tune = self.presentation.tune;
        let tunes_quorum = [Tunable::R, Tunable::W].into_iter().any(|it| tune.has(Knob::Setting(it)));
        let lead = if tune.has(Knob::Nodes) {
            Utilization::of(view).and_then(|utilization| overload::of_cluster(view, &utilization))
        } else {
            (tunes_quorum && view.recording.is_of_lesson()).then(|| traffic::latencies(&totals).join(" "))
        };
        match lead.filter(|lead| !lead.is_empty()) {
            Some(lead) => Sentence { lead, ..caption },
            None => caption,
        }
    }

    /// The caption of a request, as seen at the beat's position (`then`). If the reader can change the versioning or read
    /// repair, the second sentence names the cost of the chosen setting: an overwritten write, a replica left stale, or a wait.
    fn request_caption(&self, then: &View<'_>, op: &Op) -> Sentence {
        let usual = requests::caption(then, op, self.presentation.latencies);
        // After the failure of another client, a duration would seem to be that request's.
        let is_told = || op.end_by(then.position).is_some() && standing_failures(then, op).is_empty();
        let usual = match self.lag(op).filter(|_| is_told()) {
            Some(lag) => Sentence::new(usual.lead, lag.sentence(then)).and(&usual.rest),
            None => usual,
        };
        let is_chosen = |tunable| self.presentation.tune.has(Knob::Setting(tunable));
        let overwritten = is_chosen(Tunable::Versions).then(|| requests::overwritten(then, op)).flatten();
        let repair = || requests::unrepaired(&self.view, op).or_else(|| requests::repaired_first(then, op));
        match overwritten.or_else(|| is_chosen(Tunable::ReadRepair).then(repair).flatten()) {
            Some(cost) => Sentence::new(usual.lead, cost),
            None => usual,
        }
    }

    /// The headline of the scene: a heading of a few words, and a subheading. `None` for a request, since the picture shows the
    /// request's quorum in place of a headline.
    pub(crate) fn headline(&self) -> Option<[String; 2]> {
        let view = &self.view;
        if self.is_introduction {
            return opening::headline(self);
        }
        if let Some(gesture) = self.gesture.or_else(|| self.looks_up_key().then_some(Gesture::Lookup)) {
            return Some(gesture.headline(view));
        }
        if let Some((op, phase)) = self.stepped_request().filter(|(_, phase)| *phase != Phase::Answer) {
            return path::headline(view, op, phase);
        }
        if let Some(alarm) = self.alarm() {
            return Some(alarm);
        }
        let ends = |id: MessageId, between: &str| {
            let envelope = &view.trace().message(id).envelope;
            let outcome = self.harm().map(|harm| format!(": {}", harm.outcome(view))).unwrap_or_default();
            format!("{} {between} {}{outcome}", view.name(envelope.from), view.name(envelope.to))
        };
        let condition = |node| format!("{} {}", view.name(node), text::condition(view, node));
        let is_pending = |op: &Op| op.end_by(view.position).is_none() && view.key() == Some(&op.key);
        let (heading, below) = match (self.beat.subject, self.action()) {
            (Subject::Request(_), _) => return None,
            (Subject::Workload, _) => ("Workload".to_owned(), text::counted(view.begun().len(), "request")),
            (Subject::Handoff(id), _) => ("Hinted handoff".to_owned(), ends(id, "to")),
            (Subject::Exchange(id), _) => ("Anti-entropy".to_owned(), ends(id, "and")),
            (Subject::Suspicion(_), _) => return gossip::headline(self),
            (Subject::Recovery(_), _) => ("Gossip".to_owned(), "a new heartbeat ends a suspicion".to_owned()),
            (Subject::Rebalance(_), _) => return Some(rebalancing::headline(self)),
            (_, Some(act)) if let Some(heading) = faults::heading(view, self.beat.position, act) => {
                (heading, String::new())
            }
            (
                _,
                Some(
                    Act::Crash(node)
                    | Act::Restart(node)
                    | Act::Pause(node)
                    | Act::Resume(node)
                    | Act::Join(node)
                    | Act::Leave(node),
                ),
            ) => (condition(*node), String::new()),
            (_, Some(Act::Slow { node, factor: 2.. })) if self.has_durations => {
                (format!("{} is slow", view.name(*node)), String::new())
            }
            (_, Some(Act::Wipe(node))) => (format!("{} lost its disk", view.name(*node)), String::new()),
            (_, Some(Act::RestartOld(node))) => {
                (format!("{} restarted", view.name(*node)), "from an old snapshot".to_owned())
            }
            (_, Some(Act::Repair(node))) if let Some(peers) = shortfalls::blocking_peers(view, *node) => {
                ("Repair failed".to_owned(), format!("it needs {peers}"))
            }
            (_, Some(Act::Partition(_))) => ("Partition".to_owned(), String::new()),
            (_, Some(Act::Heal)) => ("Network healed".to_owned(), String::new()),
            // The held messages are those of a pending request, which keeps its heading.
            (_, Some(Act::Hold(_))) if view.steady_op().is_some_and(is_pending) => return None,
            _ if view.has_single_copies() => (
                text::counted(view.snapshot.plan.members().len(), "node"),
                "each key has one owner".to_owned(),
            ),
            _ => (text::counted(view.snapshot.plan.members().len(), "node"), text::setting(view)),
        };
        Some([heading, below])
    }
}

/// The caption that names the replicas of the view's key, or else of each key that the file places. `None` if it places none, or too
/// many.
fn placement_caption(view: &View<'_>) -> Option<Sentence> {
    if view.key().is_some() {
        return Some(Sentence::new(Gesture::Lookup.caption(view).lead, ""));
    }
    let keys: Vec<&Key> = places::placed(view).collect();
    if !(1..=MOST_NAMED_KEYS).contains(&keys.len()) {
        return None;
    }
    let mut clauses = Vec::new();
    for key in keys {
        let owners = Some(view.snapshot.owners(key)).filter(|owners| !owners.is_empty())?;
        let verb = if clauses.is_empty() { " lives" } else { "" };
        clauses.push(format!("{}{verb} on {}", text::brief(key.as_str()), text::few(view, &owners)));
    }
    // The sentence has no bold lead, since it may fill three lines.
    Some(Sentence::new("", format!("The key {}.", clauses.join("; "))))
}

/// An author's text as a caption.
fn authored(said: &Styled) -> Sentence {
    let has_strong = said.has_strong();
    let said = said.text();
    // The lead, normally the first sentence, is drawn in bold. If the author has made some words bold, the lead stays
    // empty so that those words stand out.
    let (lead, rest) =
        said.split_at(if has_strong { 0 } else { said.find(". ").map_or(said.len(), |at| at + 1) });
    Sentence::new(lead, rest.trim_prefix(' '))
}
