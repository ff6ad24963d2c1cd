//! A design challenge in an embed.

use super::Cluster;
use ringside_player::Control;
use ringside_scene::Requirement;
use ringside_sim::challenge::{Trial, Tunable};
use serde_json::{Value as Json, json};

impl Cluster {
    /// From now on, the controls have the scenario's challenge.
    pub(crate) fn begin_challenge(&mut self) -> Result<(), String> {
        self.session.begin_challenge().map_err(|why| format!("controls=\"challenge\": {why}"))
    }

    /// What is wrong with the scenario's challenge, as far as two runs show it.
    pub(crate) fn challenge_mistake(&self) -> Option<String> {
        let file = self.session.opened_file();
        file.challenge().and_then(|_| Trial::new(file).and_then(|trial| trial.check_quickly()).err())
    }

    /// `Challenge` of `static/embed/types.d.ts`.
    pub(super) fn challenge(&self) -> Option<Json> {
        let state = self.session.challenge()?;
        let requirement = |it: &Requirement| json!({ "text": it.text, "met": it.is_met, "why": it.why, "fails": it.failure.is_some() });
        let control = |it: &Control| {
            let choices: Json = it.choices.iter().map(|(value, label)| json!([value, label])).collect();
            json!({ "name": it.tunable.name(), "label": it.label, "choices": choices, "chosen": it.chosen, "slider": it.is_slider })
        };
        Some(json!({
            "title": self.session.opened().title, "about": self.session.opened().about.split("\n\n").collect::<Json>(),
            "requirements": state.requirements.iter().map(requirement).collect::<Json>(),
            "controls": state.controls.iter().map(control).collect::<Json>(),
            "verdict": state.verdict, "done": state.is_done,
        }))
    }

    /// Performs a gesture that belongs to the challenge; `None` if it is another one.
    pub(super) fn perform_in_challenge(
        &mut self,
        gesture: &[&str],
        still: bool,
    ) -> Option<Result<(), String>> {
        Some(match *gesture {
            ["tune", name, value] => {
                self.session.tune(Tunable::ALL.into_iter().find(|tunable| tunable.name() == name)?, value)
            }
            ["watch", index] => {
                self.session.watch(index.parse().ok()?, still);
                Ok(())
            }
            ["impossible"] => self.session.say_impossible(),
            ["solution"] => self.session.show_solution(),
            _ => return None,
        })
    }
}
