//! Repeats the part of a story in which both sides of a comparison have the same settings.

use super::{Twin, TwinError};
use crate::format::Exception;
use crate::history::trace::Op;
use crate::model::act::Act;
use crate::model::vocabulary::ConfigChange;
use crate::recording::Recording;

impl Twin {
    /// As [`Twin::repeat`], for an action within an exception. The original's changes of settings there lead back to its own, so
    /// this run makes others in their place.
    pub(super) async fn repeat_within(
        &mut self,
        exception: &Exception,
        original: &Recording,
        position: u64,
        act: &Act,
        pending: &mut Vec<&Op>,
    ) -> Result<(), TwinError> {
        let opening = *exception.positions.start();
        if matches!(act, Act::Set(_)) {
            self.actions.push((position, self.run.len()));
            return Ok(());
        }
        if position == *exception.positions.end()
            && let Some(opened) = self.action(opening)
        {
            let [own, borrowed] = [opened, self.run.len()].map(|at| self.run.snapshot(at).config);
            self.insert_change(original, position, ConfigChange::between(&borrowed, &own), pending).await?;
        }
        self.repeat(original, position, act.clone(), pending).await?;
        if position == opening {
            let own = self.run.snapshot(self.run.len()).config;
            let change = ConfigChange::between(&own, &exception.settings.apply(&own));
            self.insert_change(original, position, change, pending).await?;
        }
        Ok(())
    }

    /// Changes settings at the moment of the original's action at `position`, without standing for that action.
    async fn insert_change(
        &mut self,
        original: &Recording,
        position: u64,
        change: ConfigChange,
        pending: &mut Vec<&Op>,
    ) -> Result<(), TwinError> {
        if change != ConfigChange::default() {
            self.repeat(original, position, Act::Set(change), pending).await?;
            self.actions.pop();
        }
        Ok(())
    }
}
