//! The settings that can change while a cluster runs: what their controls show, and the change that each one asks for.

use crate::{Refusal, Session};
use ringside_core::{Config, Level};
use ringside_scene::compare::Comparison;
use ringside_scene::text;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::{Act, ConfigChange, Setup};

/// A new value of one control.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Setting {
    /// N, R or W. R and W never exceed N.
    Quorum(Quorum, u32),
    /// R and W at once.
    ReadAndWrite(u32, u32),
    /// Any other: the name of its control, the word for its value, and the change.
    Named(String, String, ConfigChange),
}

/// A setting with those that depend on it, and the clauses that report them.
pub(super) struct Change {
    pub(super) change: ConfigChange,
    pub(super) said: Vec<String>,
}

/// One of the three numbers that apply from the next request on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Quorum {
    /// Replicas of a key.
    N,
    /// Replies a get waits for.
    R,
    /// Acknowledgements a put waits for.
    W,
}

impl Quorum {
    /// All three, in the order of their sliders.
    pub const ALL: [Self; 3] = [Self::N, Self::R, Self::W];

    /// Its letter.
    pub const fn name(self) -> &'static str {
        match self {
            Self::N => "N",
            Self::R => "R",
            Self::W => "W",
        }
    }

    /// The slider's `[value, maximum]` for this setting.
    pub fn slider(self, config: &Config, setup: &Setup) -> [u32; 2] {
        let (value, max) = match self {
            Self::N => (config.n, Config::MAX_N.min(setup.names.len() as u32)),
            Self::R => (config.r, config.n),
            Self::W => (config.w, config.n),
        };
        [value, max.max(value)]
    }

    /// Whether a change of settings sets it.
    pub const fn is_set_by(self, change: &ConfigChange) -> bool {
        match self {
            Self::N => change.n.is_some(),
            Self::R => change.r.is_some(),
            Self::W => change.w.is_some(),
        }
    }

    /// Whether R + W > N. `None` at the level `any`, where only a hint may hold a write and the sum says nothing.
    pub fn overlap(config: &Config) -> Option<bool> {
        (config.writes() != Level::Any).then_some(quorums_overlap(config.n, config.r, config.w))
    }

    /// The change that sets this number to `to`, and names no other.
    pub fn alone(self, to: u32) -> ConfigChange {
        match self {
            Self::N => ConfigChange { n: Some(to), ..ConfigChange::default() },
            Self::R => ConfigChange { r: Some(to), ..ConfigChange::default() },
            Self::W => ConfigChange { w: Some(to), ..ConfigChange::default() },
        }
    }

    /// The change that sets this number to `to`. R and W never exceed N.
    fn change(self, now: &Config, to: u32) -> ConfigChange {
        let n = to.clamp(1, Config::MAX_N);
        let lowered = |quorum: u32| (quorum > n).then_some(n);
        match self {
            Self::N => ConfigChange { r: lowered(now.r), w: lowered(now.w), ..self.alone(n) },
            Self::R | Self::W => self.alone(to.clamp(1, now.n)),
        }
    }
}

impl Session {
    /// Sets N, R or W where the clock stands, for the requests that follow. R and W never exceed N: a lower N lowers
    /// them in the same action, and higher values are cut to N.
    ///
    /// In a comparison, this and the other changes of settings apply to the right side.
    pub fn set_quorum(&mut self, which: Quorum, to: u32) {
        self.set(&Setting::Quorum(which, to));
    }

    /// Shows scenes as if a slider had this value, while it is dragged. The run does not change. [`Session::set_quorum`]
    /// ends the preview, as `None` does.
    pub fn preview_quorum(&mut self, dragged: Option<(Quorum, u32)>) {
        let now = &self.tuned_config();
        // A drag that comes back to where it began is never committed.
        self.inputs.slider = dragged.filter(|(which, to)| which.change(now, *to).apply(now) != *now);
    }

    /// The slider that is being dragged, and its value.
    pub const fn previewed(&self) -> Option<(Quorum, u32)> {
        self.inputs.slider
    }

    /// The settings that the controls change: those where the clock stands, or those of the right side of a comparison.
    pub fn tuned_config(&self) -> Config {
        self.comparison().map_or_else(|| self.snapshot().config.clone(), Comparison::config)
    }

    /// [`Session::tuned_config`], with the value of the slider that is being dragged.
    pub fn shown_config(&self) -> Config {
        let now = self.tuned_config();
        self.inputs.slider.map_or_else(|| now.clone(), |(which, to)| which.change(&now, to).apply(&now))
    }

    /// The replicas that requests use under [`Session::shown_config`]: fewer than N while the new ones lack their copies.
    pub fn replicas_in_use(&self) -> u32 {
        let (now, n) = (self.snapshot(), self.shown_config().n);
        if n == now.config.n && self.comparison().is_none() { now.replicas() } else { n }
    }

    /// Why requests use fewer replicas than N, as a sentence; `None` if they do not.
    pub fn awaited_replicas(&self) -> Option<String> {
        let (now, in_use) = (self.snapshot(), self.replicas_in_use());
        let down = now.nodes.iter().filter(|node| now.plan.has(node.id) && !node.runs());
        let down: Vec<String> = down.map(|node| node.name.clone()).collect();
        let back = match &down[..] {
            [] => None,
            [node] => Some(format!("{node} is back")),
            _ => Some(format!("{} nodes are back", down.len())),
        };
        let waits: Vec<String> =
            now.is_split().then(|| "the network heals".to_owned()).into_iter().chain(back).collect();
        let until = if waits.is_empty() { "they have their copies".to_owned() } else { text::list(waits) };
        (in_use < self.shown_config().n)
            .then(|| format!("Requests use {in_use}: the new replicas count once {until}."))
    }

    /// Changes a setting where the clock stands, or on the right side of a comparison.
    pub(crate) fn set(&mut self, setting: &Setting) {
        let Change { change, said } = self.change_for(setting);
        let now = self.tuned_config();
        self.inputs.slider = None;
        if change.apply(&now) == now {
            return;
        }
        let result = if self.comparison().is_some() {
            self.change_right_side(&change)
        } else {
            self.set_in_run(change, said)
        };
        if let Err(refusal) = result {
            self.warn(&refusal.to_string());
        }
    }

    pub(super) fn set_in_run(&mut self, change: ConfigChange, mut said: Vec<String>) -> Result<(), Refusal> {
        let branches = self.branches().len();
        self.try_act(Act::Set(change))?;
        if self.branches().len() > branches {
            said.push("the earlier run is kept".to_owned());
        }
        self.say(format!("{}.", said.join("; ")));
        Ok(())
    }

    pub(super) fn change_for(&self, setting: &Setting) -> Change {
        let now = self.tuned_config();
        match *setting {
            Setting::Quorum(which, to) => self.change_of_quorums(which.change(&now, to)),
            Setting::ReadAndWrite(r, w) => {
                let changed = |to: u32, from: u32| Some(to.clamp(1, now.n)).filter(|to| *to != from);
                self.change_of_quorums(ConfigChange {
                    r: changed(r, now.r),
                    w: changed(w, now.w),
                    ..ConfigChange::default()
                })
            }
            Setting::Named(ref name, ref word, ref change) => {
                let mut change = change.clone();
                let mut said = vec![format!("{name}: {word}")];
                if change.hinted_handoff == Some(false) && now.quorum == ringside_core::Quorum::Sloppy {
                    change.quorum = Some(ringside_core::Quorum::Strict);
                    said.push("the quorum is now strict, since a sloppy one needs hints".to_owned());
                }
                if change.apply(&now).hinted_handoff && !now.hinted_handoff && change.hinted_handoff.is_none()
                {
                    said.push("hinted handoff was switched on, too".to_owned());
                }
                Change { change, said }
            }
        }
    }

    fn change_of_quorums(&self, change: ConfigChange) -> Change {
        let mut said = Vec::new();
        if let Some(n) = change.n {
            let in_use = self.snapshot().replicas();
            // Without gossip, nodes do not learn of the new replicas, so requests do not wait for their copies.
            said.push(if n > in_use && self.tuned_config().gossip.is_some() {
                format!("N is {n} once the new replicas have their copies; until then requests use {in_use}")
            } else {
                format!("N is {n} from the next request on")
            });
        }
        for (name, request, value) in [("R", "get", change.r), ("W", "put", change.w)] {
            said.extend(value.map(|value| match change.n {
                Some(_) => format!("{name} was lowered to {value}, too"),
                None => format!("{name} is {value} from the next {request} on"),
            }));
        }
        Change { change, said }
    }
}
