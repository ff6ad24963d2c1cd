//! What a changed setting does to the run and the stage. The rule: what the controls show is what the next request uses.

use super::settings::Change;
use crate::stage::compared::Compared;
use crate::{Quorum, Refusal, Session, Setting};
use ringside_scene::StageView;
use ringside_scene::compare::{Comparison, follows_fault, story_end};
use ringside_sim::{Act, ConfigChange};

/// How the stage shows the effect of a changed setting.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Response {
    /// The setting applies, and the stage stays as it is.
    Stay,
    /// The setting applies, and the stage shows its worst case.
    WorstCase,
    /// The setting applies, and the story of a fault is compared under the old and the new one.
    BeforeAndAfter,
    /// The right side of the open comparison follows. The setting applies with the next action.
    RightSide,
}

impl Session {
    /// Whether a changed setting would be shown by a comparison.
    pub fn compares_settings(&self) -> bool {
        matches!(self.response(), Response::BeforeAndAfter | Response::RightSide)
    }

    fn response(&self) -> Response {
        // A visitor who looks at Guarantees or the worst case asks about the settings, and not about the story.
        let is_about_settings = self.shows_guarantees() || self.shows_worst_case();
        if self.is_playground()
            && !is_about_settings
            && follows_fault(self.recording(), self.origin(), self.own_spot().position)
        {
            Response::BeforeAndAfter
        } else if self.comparison().is_some() {
            Response::RightSide
        } else if self.shows_guarantees() || self.inputs.view == Some(StageView::QUORUM) || !self.plays_out()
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
        let versus = self.comparison().map(|comparison| comparison.versus().with(&change).to_string());
        if continues && self.is_playground() {
            self.rewind()?;
        }
        self.finish();
        let compares = response == Response::BeforeAndAfter && self.go_past_story();
        let now = self.snapshot().config.clone();
        if self.is_playground() && change.apply(&now) != wanted {
            change = ConfigChange::between(&now, &wanted);
        }
        if change.apply(&now) == now {
            self.say(format!("{}.", said.join("; ")));
        } else {
            self.playing_to_outcome(|session| session.set_in_run(change, said))?;
        }
        if compares {
            self.compare_with_before(versus.as_deref());
        } else if response == Response::WorstCase {
            self.show_worst_case();
        }
        Ok(())
    }

    /// Goes past the latest story and all manual actions, so that a new setting cuts neither short. Returns false, and stays, if the
    /// story is too long to compare.
    pub(crate) fn go_past_story(&mut self) -> bool {
        let origin = self.origin();
        let Ok(end) = story_end(self.run.simulation(), origin) else { return false };
        let end = self.recording().acts().last().map_or(end, |last| end.max(last.after + 1));
        if end > self.position() {
            self.go_to(end);
        }
        true
    }

    /// Compares the story under `versus`, or else under the settings in force, unless it ran under those.
    fn compare_with_before(&mut self, versus: Option<&str>) {
        let origin = self.origin();
        let config = self.snapshot().config.clone();
        let comparison = match versus {
            Some(_) => Comparison::new(self.run.simulation(), origin, versus),
            None => Comparison::under(self.run.simulation(), origin, &config),
        };
        match comparison {
            Ok(comparison) if comparison.versus().keys().next().is_none() => {}
            Ok(comparison) => {
                let said = self.status.take();
                self.open_comparison(Compared::new(comparison, self.run.spot()));
                self.status = said;
            }
            Err(why) => self.warn(&format!("The setting applies, but there is no comparison: {why}.")),
        }
    }

    /// Ends a comparison before an action. The controls show the right side's settings, so the run takes those.
    pub(super) fn adopt_right_side(&mut self) -> Result<(), Refusal> {
        let Some(shown) = self.comparison().map(Comparison::config) else { return Ok(()) };
        self.finish();
        let now = self.snapshot().config.clone();
        let change = ConfigChange::between(&now, &shown);
        if change.apply(&now) != now {
            self.try_act(Act::Set(change))?;
            self.play_acted(true);
        }
        Ok(())
    }
}
