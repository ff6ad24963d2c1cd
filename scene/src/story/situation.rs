//! The caption while a visitor's workload runs: the harm that its requests meet, or else what the latest action has done, or else why
//! they get by.

use super::{Memo, Scene};
use crate::View;
use crate::facts::demand::Demand;
use crate::facts::load::Schedule;
use crate::facts::missed::{Mender, StaleCopy, menders};
use crate::facts::overload::{Overload, Source, is_settling};
use crate::facts::relief::{Relief, Windows};
use crate::facts::scaling::{Scaling, Stage};
use crate::facts::situation::{Cause, Situation, Trouble, latest_action};
use crate::facts::wait;
use crate::narration::narrate::Sentence;
use crate::narration::situation::{
    DISCARDED, FAILED_SINCE, of_cause, of_fault, of_health, of_lasting_harm, of_menders, of_relief,
    of_stale_gets, of_trouble,
};
use crate::narration::{overload, scaling, shortfalls, text};
use ringside_core::{NodeId, Note, Quorum, Span, Want};
use ringside_sim::Act;
use ringside_sim::faults::{Fault, FaultPeriod};
use ringside_sim::traffic::Traffic;

/// For how long the first sentence about a recovery or a repair stays, however soon that is over.
const READING: Span = Span::from_secs(2);

/// The caption of a running workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// What is happening, and why.
    pub sentence: Sentence,
    /// The state of the cluster, by which a host can suggest what to try next.
    pub outlook: Outlook,
}

/// How well a cluster serves a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// It has no fault and does no harm, and no change is in progress.
    Healthy,
    /// Requests fail that a sloppy quorum would take to fallbacks.
    NeedsFallbacks,
    /// Nodes are overloaded although none has a fault, and another node would take some of their load.
    NeedsNodes,
    /// Anything else.
    Unsettled,
}

/// The findings that take a replay, each keyed by the position of its action.
#[derive(Debug, Default)]
pub(super) struct Findings {
    stale: Memo<Vec<StaleCopy>, u64>,
    menders: Memo<Vec<Mender>, u64>,
    relief: Memo<Option<Relief>, (u64, Windows)>,
}

/// What an action has done, and whether that is over.
struct News {
    sentence: Sentence,
    is_over: bool,
}

impl Scene<'_> {
    /// What is happening to the requests of a workload that a visitor has started. It changes only when that does, and not with the
    /// counts. `None` unless such a workload is running and is the scene's subject.
    #[must_use]
    pub fn report(&self) -> Option<Report> {
        let view = &self.view;
        if !self.beat.is_live() || !self.is_about_traffic() || self.exact || !view.is_under_load() {
            return None;
        }
        let Situation { action, trouble, cause, has_further_overload, course } = Situation::of(view);
        let totals = self.totals(view);
        let change = self.membership_change();
        let is_changing = change.is_some();
        let remedy = trouble
            .is_none()
            .then(|| remedy(view, &totals.traffic, cause.as_ref(), change.as_ref()))
            .flatten();
        let news = change.or_else(|| action.and_then(|(position, act)| self.news(position, act)));
        let is_settled =
            trouble.is_none() && cause.is_none() && news.as_ref().is_none_or(|news| news.is_over);
        let sentence = match (&cause, news, &trouble) {
            _ if let Some(remedy) = &remedy => remedy.sentence.clone(),
            (Some(Cause::Stale(_, why)), Some(news), None) => news.sentence.and(of_stale_gets(view, *why)),
            (Some(Cause::Failures), Some(news), None) => news.sentence.and(FAILED_SINCE),
            (Some(Cause::PastOverload), Some(news), None) => news.sentence.and(overload::HAS_PASSED),
            (Some(cause), ..) if has_further_overload => {
                of_cause(view, trouble.as_ref(), cause).and(overload::ADDS_FAILURES)
            }
            (Some(cause), ..) => of_cause(view, trouble.as_ref(), cause),
            (None, Some(news), Some(trouble)) => news.sentence.and(&of_trouble(view, trouble)),
            (None, Some(news), None) => news.sentence,
            (None, None, Some(trouble)) => of_fault(view, trouble, course),
            (None, None, None) => of_health(view, self.does_every_node_serve_all()),
        };
        if let Some(harm) = totals.harms().into_iter().find_map(of_lasting_harm) {
            return Some(Report {
                sentence: Sentence::new(harm, sentence.whole()),
                outlook: Outlook::Unsettled,
            });
        }
        if totals.losses.discarded > 0 {
            return Some(Report { sentence: sentence.and(DISCARDED), outlook: Outlook::Unsettled });
        }
        let running = view.snapshot.plan.members().iter().filter(|node| view.runs(**node)).count() as u32;
        let outlook = match (cause, trouble) {
            (Some(Cause::NoQuorum { need, .. }), Some(Trouble::Stopped(_)))
                if view.snapshot.config.quorum == Quorum::Strict && running >= need =>
            {
                Outlook::NeedsFallbacks
            }
            _ if let Some(remedy) = remedy => remedy.outlook,
            (Some(Cause::Overload(overload)), None) if !is_changing && can_be_spread(&overload) => {
                Outlook::NeedsNodes
            }
            _ if is_settled => Outlook::Healthy,
            _ => Outlook::Unsettled,
        };
        Some(Report { sentence, outlook })
    }

    /// Whether every node is a replica of every key, and no get spares one of them.
    fn does_every_node_serve_all(&self) -> bool {
        let now = self.view.snapshot;
        now.replicas() as usize >= now.plan.members().len()
            && !now.config.reads_only_needed()
            && Demand::of(&self.view).is_some_and(|demand| demand.requests > 0)
    }

    /// The oldest change of the members or of N that is in progress.
    fn membership_change(&self) -> Option<News> {
        let view = &self.view;
        let open = || view.recording.faults().all().iter().filter(|period| period.covers(view.position));
        let joiner = |period: &FaultPeriod| {
            if let Fault::Change(node, Want::Join) = period.fault { Some(node) } else { None }
        };
        let joiners: Vec<NodeId> = open().filter_map(joiner).collect();
        let (lead, rest) = open().find_map(|period| {
            let moves = |node, verb| {
                (format!("{} {verb}.", view.name(node)), "Requests go on while its keys move.".to_owned())
            };
            if let Fault::RaisingN(n) = period.fault {
                let in_use = view.snapshot.replicas();
                let until = if view.snapshot.config.changes_n_at_once() {
                    "the membership change has ended"
                } else {
                    "the new ones have their copies"
                };
                let rest = format!("Requests use {in_use} replicas until {until}.");
                return Some((format!("N is rising to {n}."), rest));
            }
            let Fault::Change(node, want) = period.fault else { return None };
            Some(match want {
                Want::Join if joiners.len() > 1 => (
                    format!("{} are joining, one at a time.", text::few(view, &joiners)),
                    "Requests go on while their keys move.".to_owned(),
                ),
                Want::Join | Want::Replace { .. } => moves(node, "is joining"),
                Want::Leave => moves(node, "is leaving"),
                Want::Remove => moves(node, "is being removed"),
            })
        })?;
        let rest = wait::of(view).map_or(rest, |wait| wait.sentence());
        Some(News { sentence: Sentence::new(lead, rest), is_over: false })
    }

    /// What the latest action, at this position, has led to. `None` if the requests' own course says more.
    fn news(&self, position: u64, act: &Act) -> Option<News> {
        let view = &self.view;
        let is_fresh = view.snapshot.at.since(view.trace().time_of(position)) < READING;
        if is_recovery(act) {
            return Some(self.recovery(position, act, is_fresh));
        }
        if let Act::Repair(node) = act {
            return Some(self.repair(position, *node, is_fresh));
        }
        let change = view
            .recording
            .faults()
            .all()
            .iter()
            .rfind(|it| it.from.position == position && !it.is_aborted)?;
        let Fault::Change(node, want) = change.fault else { return None };
        Some(match want {
            Want::Join | Want::Replace { .. } => self.join(node, change),
            Want::Leave | Want::Remove => News {
                sentence: Sentence::new(
                    format!("{} has left.", view.name(node)),
                    "The other nodes serve its keys.",
                ),
                is_over: true,
            },
        })
    }

    fn join(&self, node: NodeId, join: &FaultPeriod) -> News {
        let view = &self.view;
        let relief = Windows::of(view, join).and_then(|windows| {
            let key = (join.from.position, windows.clone());
            *self.story.findings.relief.get(key, || Relief::of(view, node, join, &windows))
        });
        let rest = relief
            .map_or_else(|| "Watch what the other nodes now serve.".to_owned(), |it| of_relief(view, &it));
        // The comparison of the loads fills the caption, so no suggestion follows it.
        News { sentence: Sentence::new(format!("{} has joined.", view.name(node)), rest), is_over: false }
    }

    fn recovery(&self, position: u64, act: &Act, is_fresh: bool) -> News {
        let view = &self.view;
        let findings = &self.story.findings;
        let stale = findings.stale.get(position, || StaleCopy::all_at(view.recording, position));
        let copies = stale.len();
        let (lead, cause, whose) = match act.nodes().first() {
            Some(node) => (format!("{} is back.", view.name(*node)), "It returned with", "its"),
            None => ("The network is healed.".to_owned(), "The fault has left", "the"),
        };
        let (rest, is_over) = if copies == 0 {
            (String::new(), true)
        } else if is_fresh {
            (format!("{cause} {}.", text::counted(copies, "stale copy")), false)
        } else if stale.iter().any(|copy| copy.is_stale(view.recording, view.snapshot)) {
            ("Some copies are still stale.".to_owned(), false)
        } else {
            let found =
                findings.menders.get(position, || menders(view.recording, &stale, position, view.position));
            (
                of_menders(&found, copies, whose)
                    .unwrap_or_else(|| "The stale copies have caught up.".to_owned()),
                true,
            )
        };
        News { sentence: Sentence::new(lead, rest), is_over }
    }

    fn repair(&self, position: u64, node: NodeId, is_fresh: bool) -> News {
        let view = &self.view;
        let name = view.name(node);
        // The repair is the latest action, so the faults are still those that it met.
        if view.trace().event(position).is_some_and(|event| event.sent.is_empty())
            && let Some(sentence) = shortfalls::of_blocked_repair(view, node)
        {
            return News { sentence, is_over: !is_fresh };
        }
        if is_fresh {
            let rest = "It compares Merkle trees with the other replicas.";
            return News { sentence: Sentence::new(format!("{name} runs a repair."), rest), is_over: false };
        }
        let end = view.recording.position_at(view.trace().time_of(position) + READING).min(view.position);
        let notes = (position..=end).filter_map(|at| view.trace().event(at)).flat_map(|event| &event.notes);
        let rest = match notes.filter(|note| matches!(note, Note::Synchronised { changed: true, .. })).count()
        {
            0 => format!("Within {READING}, anti-entropy changed no copy."),
            copies => format!("Within {READING}, anti-entropy updated {}.", text::counted(copies, "copy")),
        };
        News { sentence: Sentence::new(format!("{name} has run a repair."), rest), is_over: true }
    }
}

/// What more nodes or a lower rate have done about an overload. `change` is the membership change in progress. `None` without such a
/// remedy, and if the requests meet another harm.
fn remedy(
    view: &View<'_>,
    traffic: &Traffic,
    cause: Option<&Cause<'_>>,
    change: Option<&News>,
) -> Option<Report> {
    let stale = match cause {
        Some(Cause::Overload(overload)) if can_be_spread(overload) => "",
        Some(Cause::Stale(_, why)) => of_stale_gets(view, *why),
        None | Some(Cause::PastOverload) => "",
        Some(_) => return None,
    };
    let rate = Schedule::shown(view)?.rate_at(view.begun().last()?.start);
    let (sentence, outlook) = match Scaling::of(view, traffic, rate) {
        Some(Scaling { stage: Stage::Joining, .. }) => {
            (Sentence::new(&change?.sentence.lead, scaling::NO_RELIEF_YET), Outlook::Unsettled)
        }
        Some(Scaling { stage: Stage::Measuring, joiners }) => {
            (scaling::joined(view, &joiners), Outlook::Unsettled)
        }
        Some(Scaling { stage: Stage::Measured(effect), .. }) => {
            let outlook = if effect.relief.needs_nodes() { Outlook::NeedsNodes } else { Outlook::Unsettled };
            (scaling::of_effect(view, &effect, rate), outlook)
        }
        None if is_draining(view, cause) => (scaling::new_rate(rate), Outlook::Unsettled),
        None => return None,
    };
    Some(Report { sentence: sentence.and(stale), outlook })
}

/// Whether the rate has just been lowered, so that the queues of the earlier one may be all that is left of an overload.
fn is_draining(view: &View<'_>, cause: Option<&Cause<'_>>) -> bool {
    let may_pass = matches!(cause, Some(Cause::PastOverload))
        || matches!(cause, Some(Cause::Overload(it)) if !matches!(it.source, Source::SmallCluster(_)));
    may_pass && matches!(latest_action(view), Some((_, Act::Workload(_)))) && is_settling(view)
}

/// Whether more nodes may help against an overload.
const fn can_be_spread(overload: &Overload) -> bool {
    !matches!(overload.source, Source::HotKey(_))
}

/// Whether an action brings back nodes that may have missed writes.
fn is_recovery(act: &Act) -> bool {
    matches!(act, Act::Restart(_) | Act::Wipe(_) | Act::RestartOld(_) | Act::Resume(_) | Act::Heal)
}
