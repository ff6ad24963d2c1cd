//! Runs that exercise tombstone collection: deletes while nodes fail and recover.
//!
//! A collection begins only once nothing is pending for its key, so a general random run seldom reaches one. One seed in twelve
//! therefore has few keys, many deletes, timeouts short enough for collections to begin early, and nodes that crash, pause and
//! return while fallbacks replace them. These runs use their own random stream, so other seeds are unaffected.

use super::Draw;
use crate::model::act::{Act, Carried, OperationKind};
use crate::model::scenario::{Step, When};
use crate::support::rng::{Purpose, Rng};
use ringside_core::{Config, Detector, Key, Quorum, Span, Time, Tombstones, Value};
use std::mem::replace;

impl Draw {
    /// Turns one run in twelve into one about deletes.
    pub(super) fn deletes(&mut self, seed: u64, config: &mut Config, steps: &mut Vec<Step>) {
        let others = replace(&mut self.rng, Rng::new(seed, Purpose::Deletes));
        if self.rng.below(12) == 0 && !self.disks {
            self.mostly_deletes(config, steps);
        }
        self.rng = others;
    }

    fn mostly_deletes(&mut self, config: &mut Config, steps: &mut Vec<Step>) {
        let often = |draw: &mut Self| Span::from_millis(u64::from(draw.small(20, 100)));
        let grace = self.rng.below(6) == 0;
        config.tombstones = if grace { self.tombstones() } else { Tombstones::AllReplicas };
        config.gossip = Some(often(self));
        config.timeout = often(self);
        config.failure_detector = Detector::Timeout(often(self) + often(self));
        if self.rng.below(4) > 0 {
            (config.quorum, config.hinted_handoff) = (Quorum::Sloppy, true);
        }
        let keys = self.rng.below(2) + 1;
        for step in steps.iter_mut() {
            if let Act::Operation(operation) = &mut step.act {
                operation.key = Key::new(&format!("key{}", self.rng.below(keys)));
                operation.kind = self.write_or_delete(&operation.id, &operation.kind);
            }
        }
        for _ in 0..self.small(2, 10) {
            let (at, lasts) = (self.rng.below(900_000), self.rng.below(300_000));
            let node = self.node();
            let (ends, begins) = match self.rng.below(3) {
                0 => (Act::Resume(node), Act::Pause(node)),
                _ => (Act::Restart(node), Act::Crash(node)),
            };
            for (at, act) in [(at, begins), ((at + lasts).min(999_999), ends)] {
                steps.push(Step { when: When::At(Time::from_micros(at)), act, say: None });
            }
        }
    }

    /// Replaces an operation by a delete (two in five) or a put (one in five), or else keeps `kind`.
    fn write_or_delete(&mut self, id: &str, kind: &OperationKind) -> OperationKind {
        let context = if self.rng.below(3) == 0 { Carried::Nothing } else { Carried::Session };
        match self.rng.below(5) {
            0 | 1 => OperationKind::Delete { context },
            2 => OperationKind::Put { value: Value::new(id), context },
            _ => kind.clone(),
        }
    }
}
