//! The story of a *close-up*: one request of a workload, which is told as a scripted request is. See [`CloseUp`].

use super::path::Phase;
use super::requests::quorum_met;
use super::{Scene, Subject, Waypoint};
use crate::View;
use crate::facts::close_up::CloseUp;
use crate::facts::hidden_causes::{has_heard_only_absent, missed_write};
use crate::facts::load::shown_since;
use crate::facts::sample;
use crate::facts::siblings::SiblingCause;
use crate::facts::situation::latest_action;
use crate::narration::close_up::{
    of_absence, of_missed_write, of_piled_up_siblings, of_staleness, of_subject, of_superseded,
};
use crate::narration::narrate::Sentence;
use crate::narration::overload::of_waits;
use ringside_core::RequestId;
use ringside_sim::{Op, Recording};

impl Waypoint {
    /// The first step of a close-up.
    #[must_use]
    pub fn start_of_close_up(recording: &Recording, close_up: &CloseUp) -> Option<Self> {
        Self::of_path(recording, recording.trace().op(close_up.first())?).first().copied()
    }
}

impl Scene<'_> {
    /// Whether the moment is about traffic, of which a request has ended, so that there is a [sample](Scene::sample).
    #[must_use]
    pub fn has_sample(&self) -> bool {
        let view = &self.view;
        let counted = shown_since(view);
        let mut latest = view.begun().iter().rev().take_while(|op| op.start_at > counted);
        self.is_about_traffic() && latest.any(|op| op.is_of_workload() && op.end_by(view.position).is_some())
    }

    /// One of the requests that the caption of traffic is about: a failed one, or else a stale one, or else the slowest. While a
    /// visitor's traffic runs, those are the requests since the latest action.
    #[must_use]
    pub fn sample(&self) -> Option<RequestId> {
        let view = &self.view;
        let is_live = self.beat.is_live() && view.is_under_load();
        let action = latest_action(view).filter(|_| is_live);
        sample::since(view, action).filter(|_| self.is_about_traffic()).map(|op| op.request)
    }

    /// The `usual` caption as a close-up has it. The first step of a request says why it is shown. The answer names the causes
    /// that lie among the hidden requests, which a scripted story would have shown.
    pub(crate) fn caption_of_close_up(&self, close_up: &CloseUp, usual: Sentence) -> Sentence {
        let view = &self.view;
        let trace = view.trace();
        let Some((first, last)) = trace.op(close_up.first()).zip(trace.op(close_up.subject())) else {
            return usual;
        };
        let missed = Some(first).filter(|first| first.request != last.request);
        let is_answered = self.answered_request().is_some_and(|op| op.request == last.request);
        match self.phase {
            Some((request, Phase::Asks)) if request == last.request => {
                of_subject(view.recording, last, missed).and(&usual.whole())
            }
            Some((_, Phase::Asks)) => of_missed_write(view.recording, first, last).and(&usual.whole()),
            None | Some((_, Phase::Answer)) if is_answered => self.with_hidden_causes(last, usual),
            None | Some(_) => usual,
        }
    }

    /// At the answer to a close-up's write, a sentence on those of its values that the nodes no longer have: its own, and those that
    /// the `cause` of its siblings names. `None` without any.
    pub(crate) fn superseded_writes(&self, cause: Option<SiblingCause<'_>>) -> Option<String> {
        self.view.close_up().filter(|_| matches!(self.phase, None | Some((_, Phase::Answer))))?;
        let write = self.answered_request().filter(|op| op.kind.is_write())?;
        let mut named = cause.map(|cause| vec![cause.kept, cause.write]).unwrap_or_default();
        named.retain(|other| other.request != write.request);
        named.push(write);
        of_superseded(&self.view, &named)
    }

    /// The beat's request, if it has ended by then.
    fn answered_request(&self) -> Option<&Op> {
        let Subject::Request(request) = self.beat.subject else { return None };
        self.view.trace().op(request).filter(|op| op.end_by(self.beat.position).is_some())
    }

    fn with_hidden_causes(&self, op: &Op, usual: Sentence) -> Sentence {
        let view = &self.view;
        if let Some((write, end)) = missed_write(view.recording, op).zip(op.end.as_ref()) {
            let cause = if has_heard_only_absent(view.recording, end, write) {
                Some(format!("{} {}", quorum_met(view, op, end), of_absence(view, &end.replies, write)))
            } else {
                of_staleness(view, write, op)
            };
            return Sentence::new(usual.lead, cause.unwrap_or(usual.rest));
        }
        let waits = if op.failure().is_none() { view.trace().waits(op) } else { Vec::new() };
        let usual = usual.and(&of_waits(view, op.kind.name(), &waits).unwrap_or_default());
        usual.and(&of_piled_up_siblings(view, &op.key).unwrap_or_default())
    }

    /// Whether the beat's request has siblings in its answer, or has missed a sibling of the value that it returned. A workload's keys
    /// have siblings most of the time, so a close-up explains only these.
    pub(crate) fn is_answer_about_siblings(&self) -> bool {
        let then = View { position: self.beat.position, ..self.view };
        self.answered_request().is_some_and(|op| {
            let answer = op.end.as_ref().and_then(|end| end.returned.as_ref());
            answer.is_some_and(|it| it.versions().len() > 1)
                || SiblingCause::of_stale_get(&then, op).is_some()
        })
    }
}
