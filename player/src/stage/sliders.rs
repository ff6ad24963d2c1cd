//! The sliders for N, R and W, and the settings that the controls show.

use super::Stage;
use crate::run::Run;
use ringside_core::Config;
use ringside_scene::text;
use ringside_sim::{Capacity, ConfigChange, Setup};

/// One of the three numbers that apply from the next request on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quorum {
    /// The number of replicas of a key.
    N,
    /// The number of replies that a get waits for.
    R,
    /// The number of acks that a put waits for.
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

    /// Whether a change of settings sets this number.
    pub const fn is_set_by(self, change: &ConfigChange) -> bool {
        match self {
            Self::N => change.n.is_some(),
            Self::R => change.r.is_some(),
            Self::W => change.w.is_some(),
        }
    }

    /// The change that sets this number to `to`, and names no other.
    pub(crate) fn alone(self, to: u32) -> ConfigChange {
        match self {
            Self::N => ConfigChange { n: Some(to), ..ConfigChange::default() },
            Self::R => ConfigChange { r: Some(to), ..ConfigChange::default() },
            Self::W => ConfigChange { w: Some(to), ..ConfigChange::default() },
        }
    }

    /// The change that sets this number to `to`. R and W never exceed N.
    pub(crate) fn change(self, now: &Config, to: u32) -> ConfigChange {
        let n = to.clamp(1, Config::MAX_N);
        let lowered = |quorum: u32| (quorum > n).then_some(n);
        match self {
            Self::N => ConfigChange { r: lowered(now.r), w: lowered(now.w), ..self.alone(n) },
            Self::R | Self::W => self.alone(to.clamp(1, now.n)),
        }
    }
}

impl Stage {
    /// The slider that is being dragged, and its value.
    pub(crate) const fn slider(&self) -> Option<(Quorum, u32)> {
        self.slider
    }

    /// Shows scenes as if a slider had this value. A value that changes nothing ends the preview, since a drag that comes back to where it
    /// began is never committed.
    pub(crate) fn preview_slider(&mut self, run: &Run, slider: Option<(Quorum, u32)>) {
        let now = &self.tuned_config(run);
        self.slider = slider.filter(|(which, to)| which.change(now, *to).apply(now) != *now);
    }

    pub(crate) const fn release_slider(&mut self) {
        self.slider = None;
    }

    /// The settings that the controls change: those where the clock stands, those of the right side of a comparison, or those
    /// that the reader has chosen for a lesson's task.
    pub(crate) fn tuned_config(&self, run: &Run) -> Config {
        self.right_config().or_else(|| run.attempted_config()).unwrap_or_else(|| run.next_config())
    }

    /// The capacity that goes with [`Stage::tuned_config`].
    pub(crate) fn tuned_capacity(&self, run: &Run) -> Capacity {
        self.right_capacity().unwrap_or_else(|| run.snapshot_at(self.own_spot(run).position).capacity)
    }

    /// [`Stage::tuned_config`], with the value of the slider that is being dragged.
    pub(crate) fn shown_config(&self, run: &Run) -> Config {
        let now = self.tuned_config(run);
        self.slider.map_or_else(|| now.clone(), |(which, to)| which.change(&now, to).apply(&now))
    }

    /// The number of replicas that requests use under [`Stage::shown_config`]: fewer than N while the new ones lack their copies.
    pub(crate) fn replicas_in_use(&self, run: &Run) -> u32 {
        let now = run.snapshot();
        let n = self.shown_config(run).n;
        if n == now.config.n && self.comparison().is_none() { now.replicas() } else { n }
    }

    /// Why requests use fewer replicas than N, as a sentence; `None` if they do not.
    pub(crate) fn awaited_replicas(&self, run: &Run) -> Option<String> {
        let in_use = Some(self.replicas_in_use(run)).filter(|in_use| *in_use < self.shown_config(run).n)?;
        let now = run.snapshot();
        let down: Vec<_> = now.nodes.iter().filter(|node| now.plan.has(node.id) && !node.runs()).collect();
        let healed = now.is_split().then(|| "the network heals".to_owned());
        let back = match down[..] {
            [] => None,
            [node] => Some(format!("{} is back", node.name)),
            _ => Some(format!("{} nodes are back", down.len())),
        };
        let conditions: Vec<String> = healed.into_iter().chain(back).collect();
        let until = if now.config.changes_n_at_once() {
            "the membership change has ended".to_owned()
        } else if conditions.is_empty() {
            "they have their copies".to_owned()
        } else {
            text::list(conditions)
        };
        Some(format!("Requests use {in_use}: the new replicas count once {until}."))
    }
}
