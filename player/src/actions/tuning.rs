//! What a changed setting does to the run and the stage. The rule: what the controls show is what the next request uses.

use super::settings::Change;
use super::turn::Turn;
use crate::{Quorum, Refusal, Session, Setting};
use ringside_scene::StageView;
use ringside_scene::compare::{Comparison, is_after_fault};
use ringside_sim::{Act, ConfigChange};

/// How the stage shows the effect of a changed setting.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Response {
    /// The setting applies, and the stage stays as it is. After a fault, the playground's caption tells what it would have changed.
    Stay,
    /// The setting applies, and the stage shows its worst case.
    WorstCase,
    /// The right side of the open comparison follows. The setting applies with the next action.
    RightSide,
}

impl Session {
    /// Whether a changed setting would be shown by a comparison.
    pub fn compares_settings(&self) -> bool {
        self.response() == Response::RightSide
    }

    fn response(&self) -> Response {
        // A visitor who looks at the worst case asks about the settings, and not about the faults.
        let keeps_faults = || {
            self.is_playground()
                && !self.shows_worst_case()
                && is_after_fault(self.recording(), self.position())
        };
        if self.comparison().is_some() {
            Response::RightSide
        } else if self.shows_guarantees()
            || self.inputs.view == Some(StageView::QUORUM)
            || !self.plays_out()
            || keeps_faults()
        {
            Response::Stay
        } else {
            Response::WorstCase
        }
    }

    /// Follows a slider during its drag, where that is quick to draw. The run does not change.
    pub(crate) fn slide(&mut self, slider: Option<(Quorum, u32)>) {
        if slider.is_some() && self.response() == Response::WorstCase {
            self.skip_to_outcome();
            self.pause();
            self.show_worst_case();
        }
        // The sliders of an embed or a lesson show the session's value, so they follow in any case.
        let follows = self.shows_worst_case() || !self.is_playground() && !self.is_workbench();
        self.preview_quorum(slider.filter(|_| follows));
    }

    /// If it `continues` a move of the same control, the playground replaces that move, so that its timeline gets one chapter.
    pub(super) fn change_setting(&mut self, setting: &Setting, continues: bool) -> Result<(), Refusal> {
        let response = self.response();
        let Change { mut change, said } = self.change_for(setting);
        let shown = self.tuned_config();
        let wanted = change.apply(&shown);
        if wanted == shown {
            if response == Response::WorstCase {
                self.show_worst_case();
            }
            return Ok(());
        }
        if response == Response::RightSide {
            return self.change_right_side(&change);
        }
        if continues && self.is_playground() {
            self.rewind()?;
        }
        self.leave_balance();
        self.await_turn(&Turn::Next);
        let now = self.snapshot().config.clone();
        if self.is_playground() && change.apply(&now) != wanted {
            change = ConfigChange::between(&now, &wanted);
        }
        if change.apply(&now) == now {
            self.say(format!("{}.", said.join("; ")));
        } else {
            self.playing_to_outcome(|session| session.set_in_run(change, said))?;
        }
        if response == Response::WorstCase {
            self.show_worst_case();
        }
        Ok(())
    }

    /// Ends a comparison before an action. The controls show the right side's settings, so the run takes those.
    pub(super) fn adopt_right_side(&mut self) -> Result<(), Refusal> {
        let Some(shown) = self.comparison().map(Comparison::config) else { return Ok(()) };
        self.await_turn(&Turn::Next);
        let now = self.snapshot().config.clone();
        let change = ConfigChange::between(&now, &shown);
        if change.apply(&now) != now {
            self.try_act(Act::Set(change))?;
            self.play_acted(true);
        }
        Ok(())
    }
}
