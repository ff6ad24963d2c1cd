//! A design challenge in an embed.

use super::Cluster;
use ringside_player::{Action, Control, Intent};
use ringside_scene::Requirement;
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::{Trial, Tunable};
use serde_json::{Value as Json, json};

impl Cluster {
    /// Starts the scenario's challenge, so that the embed's controls show it.
    pub(crate) fn begin_challenge(&mut self) -> Result<(), String> {
        self.send(Intent::BeginChallenge).map_err(|why| format!("controls=\"challenge\": {why}"))
    }

    /// A sentence for the author of the scenario's challenge; `None` without one.
    pub(crate) fn challenge_advice(&self) -> Option<String> {
        let file = self.session.opened_file();
        file.challenge()
            .map(|_| advice(file).unwrap_or_else(|mistake| format!("The challenge is wrong: {mistake}.")))
    }

    /// `Challenge` of `static/embed/types.d.ts`.
    pub(super) fn challenge(&self) -> Option<Json> {
        let state = self.session.challenge()?;
        let requirement = |it: &Requirement| json!({ "text": it.text, "met": it.is_met, "why": it.why, "fails": it.can_be_watched });
        Some(json!({
            "title": self.session.opened().title, "about": self.session.opened().about.split("\n\n").collect::<Json>(),
            "requirements": state.requirements.iter().map(requirement).collect::<Json>(),
            "controls": state.controls.iter().map(setting).collect::<Json>(),
            "verdict": state.verdict, "done": state.is_done,
        }))
    }
}

/// `Setting` of `static/embed/types.d.ts`.
pub(super) fn setting(control: &Control) -> Json {
    let Control { tunable, label, choices, chosen, is_slider, .. } = control;
    let choices: Json = choices.iter().map(|(value, label)| json!([value, label])).collect();
    json!({ "name": tunable.name(), "label": label, "choices": choices, "chosen": chosen, "slider": is_slider })
}

/// The intent for a gesture on a challenge's controls; `None` for any other gesture.
pub(super) fn intent(gesture: &[&str]) -> Option<Intent> {
    Some(match *gesture {
        ["tune", name, value] => {
            Action::Tune(Tunable::ALL.into_iter().find(|tunable| tunable.name() == name)?, value.to_owned())
                .into()
        }
        ["watch", index] => Intent::Watch(index.parse().ok()?),
        ["impossible"] => Intent::Impossible,
        ["solution"] => Action::ShowSolution.into(),
        _ => return None,
    })
}

/// A sentence that lists the settings that solve a challenge, so that its author can spot any that pass only by luck.
/// The error describes a mistake in the challenge.
fn advice(file: &ScenarioFile) -> Result<String, String> {
    /// The most events to simulate for each keystroke in the Editor.
    const EFFORT: u64 = 20_000;
    const LISTED: usize = 6;
    let trial = Trial::new(file)?;
    let Some(solutions) = (trial.effort() <= EFFORT).then(|| trial.solutions()).flatten() else {
        trial.check_quickly()?;
        return Ok(
            "There are too many settings to try here. “ringside run” checks which solve the challenge."
                .to_owned(),
        );
    };
    trial.check()?;
    let listed = solutions.iter().take(LISTED).map(ToString::to_string).collect::<Vec<_>>().join("; ");
    Ok(match solutions.len() {
        0 => "No settings solve the challenge.".to_owned(),
        1..=LISTED => format!("The challenge is solved by {listed}."),
        all => format!("The challenge is solved by {listed}; and {} more.", all - LISTED),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_author_learns_of_all_solutions_or_that_they_were_not_tried() {
        let advised = |name, old, new| {
            advice(
                &ScenarioFile::parse(&ringside_sim::scenario::builtin(name).unwrap().replace(old, new))
                    .unwrap(),
            )
        };
        let all = advised("design-account", "", "").unwrap();
        assert!(all.contains("by n=3 r=2 w=2 quorum=strict; ") && all.ends_with("and 10 more."), "{all}");
        assert!(advised("design-account", "r=2 w=2 quorum=strict", "none").is_err());
        assert!(advised("design-partition", "", "").unwrap().starts_with("There are too many"));
    }
}
