//! The settings that can change while a cluster runs, and the change that each control asks for.

use crate::deck::Deck;
use crate::refusal::Refusal;
use crate::stage::sliders::Quorum;
use ringside_core::Config;
use ringside_sim::{Act, ConfigChange};

/// A new value of one control.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "there is one value for each move of a control")]
pub enum Setting {
    /// N, R or W. R and W never exceed N.
    Quorum(Quorum, u32),
    /// R and W at once.
    ReadAndWrite(u32, u32),
    /// Any other setting: the name of its control, the word for its value, and the change.
    Named(String, String, ConfigChange),
}

/// The change of a setting together with the settings that depend on it, and the clauses that report them.
pub(crate) struct Change {
    pub(crate) change: ConfigChange,
    said: Vec<String>,
}

impl Change {
    pub(crate) fn of(deck: &Deck, setting: &Setting) -> Self {
        let now = deck.stage.tuned_config(&deck.run);
        match setting {
            Setting::Quorum(which, to) => Self::of_quorums(deck, which.change(&now, *to)),
            Setting::ReadAndWrite(r, w) => {
                let changed = |to: u32, from: u32| Some(to.clamp(1, now.n)).filter(|to| *to != from);
                let change =
                    ConfigChange { r: changed(*r, now.r), w: changed(*w, now.w), ..ConfigChange::default() };
                Self::of_quorums(deck, change)
            }
            Setting::Named(name, word, change) => {
                Self::of_mechanism(&now, format!("{name}: {word}"), change.clone())
            }
        }
    }

    fn of_mechanism(now: &Config, clause: String, mut change: ConfigChange) -> Self {
        let mut said = vec![clause];
        if change.hinted_handoff == Some(false) && now.quorum == ringside_core::Quorum::Sloppy {
            change.quorum = Some(ringside_core::Quorum::Strict);
            said.push("the quorum is now strict, since a sloppy one needs hints".to_owned());
        }
        if change.apply(now).hinted_handoff && !now.hinted_handoff && change.hinted_handoff.is_none() {
            said.push("hinted handoff was switched on, too".to_owned());
        }
        Self { change, said }
    }

    fn of_quorums(deck: &Deck, change: ConfigChange) -> Self {
        let mut said = Vec::new();
        if let Some(n) = change.n {
            let in_use = deck.run.snapshot().replicas();
            let config = deck.stage.tuned_config(&deck.run);
            // Without gossip, nodes do not learn of the new replicas, so requests do not wait for their copies.
            said.push(if n <= in_use || config.gossip.is_none() {
                format!("N is {n} from the next request on")
            } else if !config.changes_n_at_once() {
                format!("N is {n} once the new replicas have their copies; until then requests use {in_use}")
            } else if deck.run.snapshot().delays_higher_n() {
                format!("N is {n} once the membership change has ended; until then requests use {in_use}")
            } else {
                format!("N is {n} from the next request on; the new replicas are empty until a repair")
            });
        }
        for (name, request, value) in [("R", "get", change.r), ("W", "put", change.w)] {
            said.extend(value.map(|value| match change.n {
                Some(_) => format!("{name} was lowered to {value}, too"),
                None => format!("{name} is {value} from the next {request} on"),
            }));
        }
        Self { change, said }
    }

    /// The clauses as one sentence.
    pub(super) fn sentence(&self) -> String {
        format!("{}.", self.said.join("; "))
    }

    /// Makes the change in the run, where the clock stands, and reports it.
    pub(crate) fn make(mut self, deck: &mut Deck) -> Result<(), Refusal> {
        let branches = deck.run.branches().len();
        deck.act(Act::Set(self.change.clone()))?;
        if deck.run.branches().len() > branches {
            self.said.push("the earlier run is kept".to_owned());
        }
        deck.playback.say(self.sentence());
        Ok(())
    }
}
