//! Positions manual actions in a run that may differ from the one in which they were recorded.

use super::Recording;

impl Recording {
    /// Takes the next manual action if it is due. Its time decides; the number of events before it only orders it among the
    /// events of that time.
    pub(super) fn place_next(&mut self) {
        let Some(placed) = self.acts.get_mut(self.done) else { return };
        let (here, now) = (self.head.position(), self.head.now());
        let due = match self.head.next_at() {
            Some(next) => placed.at < next || (placed.at == next && placed.after <= here),
            None => true,
        };
        if due {
            (placed.after, placed.at) = (here, placed.at.max(now));
            self.done += 1;
            self.keep_order(here + 1);
        }
    }

    /// Moves the remaining actions to positions from `least` on, one action per position.
    pub(super) fn keep_order(&mut self, mut least: u64) {
        for placed in &mut self.acts[self.done..] {
            if placed.after >= least {
                break;
            }
            placed.after = least;
            least += 1;
        }
    }

    /// Simulates until every manual action has been performed.
    pub(super) fn run_through_acts(&mut self) {
        while self.done < self.acts.len() && self.advance() {}
    }
}
