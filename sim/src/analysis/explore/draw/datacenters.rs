//! Adds datacenters, racks and consistency levels to one run in eight. They use their own random stream, so other seeds are
//! unaffected.

use super::Draw;
use crate::model::act::Act;
use crate::model::scenario::Step;
use crate::model::setup::{Centre, Setup};
use crate::model::vocabulary::{ConfigChange, LEVELS};
use crate::support::delay::Delay;
use crate::support::rng::{Purpose, Rng};
use ringside_core::{Config, Level, NodeId, Span};
use std::mem::replace;

/// The first seed that may have datacenters. The digests of the seeds before it are pinned in tests.
pub(super) const FIRST: u64 = 64;
/// A run gets datacenters if a draw from 0 to 7 gives this value. It is chosen so that no seed that is known to expose a faulty
/// node gets datacenters.
const DRAWN: u64 = 4;

impl Draw {
    /// Spreads the nodes over up to three datacenters. The steps keep their times, but no N changes while the cluster runs.
    pub(super) fn datacenters(&mut self, seed: u64, setup: &mut Setup, steps: &mut [Step]) {
        let others = replace(&mut self.rng, Rng::new(seed, Purpose::Centres));
        if seed >= FIRST && self.rng.below(8) == DRAWN {
            let names = ["east", "west", "north"];
            let count = self.small(1, 3) as usize;
            let centre = |name: &&str| Centre { name: (*name).to_owned(), nodes: Vec::new(), copies: 0 };
            setup.centres = names[..count].iter().map(centre).collect();
            for node in setup.nodes() {
                let at = self.small(0, u32::try_from(count - 1).expect("at most 3")) as usize;
                setup.centres[at].nodes.push(node);
            }
            for centre in &mut setup.centres {
                centre.copies = self.small(0, 4);
            }
            setup.centres[0].copies = setup.centres[0].copies.max(1);
            self.racks(setup);
            setup.between =
                (self.rng.below(2) == 0).then(|| Delay::Fixed(Span::from_micros(self.rng.below(40_000))));
            let n = setup.centres.iter().map(|centre| centre.copies).sum();
            setup.config = self.levels(n).apply(&setup.config);
            for step in steps {
                self.adapt(&mut step.act, n);
            }
        }
        self.rng = others;
    }

    /// Half of these clusters have racks in every datacenter.
    fn racks(&mut self, setup: &mut Setup) {
        if self.rng.below(2) == 0 {
            let rack = |draw: &mut Self| ["r1", "r2", "r3"][draw.small(0, 2) as usize].to_owned();
            let nodes: Vec<NodeId> = setup.nodes().collect();
            setup.zones = nodes.into_iter().map(|node| (node, rack(self))).collect();
        }
    }

    /// Draws R and W, each as a number or a consistency level, and returns them with this N as a change of settings.
    fn levels(&mut self, n: u32) -> ConfigChange {
        let mut change = ConfigChange { n: Some(n), ..ConfigChange::default() };
        match self.level(false) {
            Some(level) => change.read_level = Some(level),
            None => change.r = Some(self.small(1, n)),
        }
        match self.level(true) {
            Some(level) => change.write_level = Some(level),
            None => change.w = Some(self.small(1, n)),
        }
        change
    }

    /// Draws a named consistency level in three of four cases, and `None` otherwise.
    fn level(&mut self, of_write: bool) -> Option<Level> {
        // The last level, `any`, is only for writes.
        let most = LEVELS.len() - usize::from(!of_write);
        let at = self.rng.below(most as u64);
        let (_, level) = LEVELS[usize::try_from(at).expect("there are few levels")];
        (self.rng.below(4) > 0).then_some(level)
    }

    /// Gives some requests a level of their own, and keeps changes of the settings within bounds.
    fn adapt(&mut self, act: &mut Act, n: u32) {
        if let Act::Set(change) = act {
            change.n = None;
            change.r = change.r.map(|r| r.min(n));
            change.w = change.w.map(|w| w.min(n));
            if *change == ConfigChange::default() {
                change.r = Some(self.small(1, n));
            }
        } else if let Act::Operation(operation) = act
            && self.rng.below(6) == 0
        {
            let level = self.level(operation.kind.is_write());
            let level = level.unwrap_or_else(|| Level::Count(self.small(1, n.min(Config::MAX_N))));
            operation.kind = operation.kind.clone().at(level);
        }
    }
}
