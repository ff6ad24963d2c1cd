//! Opens scenarios, and keeps the sessions that were left, so that going back finds them.

use super::{Change, Handle, LAID_OUT, is_big};
use crate::scenarios;
use ringside_player::Session;
use ringside_scene::markdown::plain;
use ringside_sim::{Placed, ScenarioFile};

/// The most sessions that are kept.
const MOST: usize = 5;

/// A session that was left, with the name of its built-in scenario.
pub(super) type Kept = (Option<String>, Session);

impl Handle {
    /// Opens a scenario that is not built in. A challenge opens where it fails.
    pub(crate) fn open(&self, scenario: ScenarioFile) {
        let show = |session: &mut Session| session.show_attempt();
        self.open_with(None, scenario, Vec::new(), Box::new(show));
    }

    /// Opens a scenario with its manual actions, then calls `then`.
    pub(crate) fn open_with(
        &self,
        name: Option<String>,
        scenario: ScenarioFile,
        acts: Vec<Placed>,
        then: Change,
    ) {
        let big = is_big(scenario.setup());
        let handle = self.clone();
        let open = move |session: &mut Session| {
            handle.restore(session);
            let next = handle.begun(name.as_deref(), scenario, acts);
            handle.replace(session, name, next);
            if session.status().is_empty() {
                // Most scenarios begin with the same sentence; the title distinguishes them.
                let title = plain(&session.recording().scenario().title);
                session.say(title);
            }
            then(session);
        };
        self.change_maybe_slowly(big, LAID_OUT, Box::new(open));
    }

    /// Returns to the kept session of a scenario, as it was left. Returns whether there was one.
    pub(crate) fn resume(&self, name: Option<&str>, scenario: &ScenarioFile) -> bool {
        let Some(kept) = self.take_kept(name, scenario) else { return false };
        self.change(|session| {
            self.restore(session);
            self.replace(session, name.map(str::to_owned), kept);
        });
        true
    }

    fn take_kept(&self, name: Option<&str>, scenario: &ScenarioFile) -> Option<Session> {
        let mut kept = self.0.kept.borrow_mut();
        let same = |(known, session): &Kept| known.as_deref() == name && session.opened_file() == scenario;
        let at = kept.iter().position(same)?;
        Some(kept.remove(at).1)
    }

    /// A session at the beginning of a scenario. A kept session with manual actions is reused, with its branches.
    fn begun(&self, name: Option<&str>, scenario: ScenarioFile, acts: Vec<Placed>) -> Session {
        let kept = (acts.is_empty() && name.is_some()).then(|| self.take_kept(name, &scenario)).flatten();
        let Some(mut session) = kept.filter(Session::is_touched) else {
            return Session::open(scenario, acts);
        };
        session.start_over();
        session.say(format!("A new run. What you did here before is kept: see “{}”.", session.runs_kept()));
        session
    }

    /// Replaces the session by `next`, and keeps the old one.
    fn replace(&self, session: &mut Session, name: Option<String>, next: Session) {
        let mut last = std::mem::replace(session, next);
        session.succeed(&last);
        let name = self.0.name.replace(name);
        // A large ring takes much memory, so it is kept only for what was done on it.
        if is_big(last.recording().setup()) && !last.is_touched() {
            return;
        }
        last.pause();
        let mut kept = self.0.kept.borrow_mut();
        let is_replaced = |(known, old): &Kept| *known == name && (last.is_touched() || !old.is_touched());
        kept.retain(|old| !is_replaced(old));
        kept.push((name, last));
        if kept.len() > MOST {
            let worth =
                |(name, session): &Kept| (scenarios::is_playground(name.as_deref()), session.is_touched());
            let least = (0..MOST).min_by_key(|at| worth(&kept[*at])).unwrap_or(0);
            kept.remove(least);
        }
    }
}
