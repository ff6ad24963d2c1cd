//! The sentences about what an action, or Undo, has replaced besides what the visitor has asked for.

use super::bookmark::Bookmark;
use crate::actions::Action;
use ringside_core::Config;
use ringside_scene::{Experiment, text};
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, ConfigChange, Recording};

/// What an action may replace without being asked to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AtStake {
    Nothing,
    /// The actions that come after the clock.
    Future,
    /// Those, and the run's settings, since the action takes those of a comparison's right side.
    FutureAndSettings,
}

impl AtStake {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions add nothing to the story")]
    pub(super) const fn in_action(action: &Action) -> Self {
        match action {
            Action::Experiment(Experiment::Balance, ..) => Self::Nothing,
            Action::Set(_) | Action::OnMessage(..) => Self::Future,
            Action::Ask(_)
            | Action::Act(_)
            | Action::ActAll(..)
            | Action::Cut
            | Action::MissWrite(_)
            | Action::SlowDown(_)
            | Action::Remove(_)
            | Action::Rejoin(_)
            | Action::Join(..)
            | Action::RunTraffic(_)
            | Action::Rate(_)
            | Action::Experiment(..) => Self::FutureAndSettings,
            _ => Self::Nothing,
        }
    }

    /// What the action has replaced on the way from `before` to the run `after`; `None` if it has only added to the run.
    pub(super) fn lost(self, before: &Bookmark, after: &Recording) -> Option<String> {
        let earlier = &before.link.acts;
        let kept = kept_actions(before, after);
        let mut sentences = Vec::new();
        if self == Self::FutureAndSettings
            && before.versus.is_some()
            && let [adopted, _, ..] = &after.acts()[kept..]
            && let Act::Set(change) = &adopted.act
        {
            sentences.push(format!("The right side’s settings now apply: {}.", listed(change)));
        }
        if self != Self::Nothing && kept < earlier.len() {
            sentences.push("This replaces what came later; Undo brings it back.".to_owned());
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}

fn kept_actions(before: &Bookmark, after: &Recording) -> usize {
    before.link.acts.iter().zip(after.acts()).take_while(|(old, new)| old == new).count()
}

/// The position just before the first manual action that the run has gained. An action may also have replaced an equal one.
pub(super) fn first_new_action(before: &Bookmark, after: &Recording) -> Option<u64> {
    after.acts().get(kept_actions(before, after)).or(after.acts().last()).map(|placed| placed.after)
}

/// The settings that Undo has brought back, as a sentence; empty if it has changed none.
pub(super) fn restored(before: &Config, after: &Config) -> String {
    if before == after {
        return String::new();
    }
    format!("In force again: {}.", listed(&ConfigChange::between(before, after)))
}

/// The new values of a change, as part of a sentence.
pub(crate) fn listed(change: &ConfigChange) -> String {
    text::list(SETTINGS.iter().filter_map(|setting| setting.said(change)).collect())
}
