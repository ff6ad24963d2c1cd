//! Opens scenarios, and keeps the sessions that were left, so that going back finds them.

use super::busy::{LAYING_OUT, is_big};
use super::{Handle, tell};
use ringside_player::{Action, Bookmark, Intent, Past, Seek, Session};
use ringside_scene::markdown::plain;
use ringside_sim::ScenarioFile;
use ringside_sim::share::link::FileLink;

/// The most sessions that are kept.
const MOST: usize = 5;

impl Handle {
    /// Opens a scenario that is not built in, in the current layout. A challenge always opens in the challenge layout.
    pub(crate) fn open_file(&self, file: ScenarioFile) {
        let mut bookmark = Bookmark::default();
        bookmark.is_workbench = self.read().is_workbench() && file.challenge().is_none();
        bookmark.link.file = file;
        self.open(bookmark);
    }

    /// Opens the run of a bookmark, and restores the position and view that the bookmark records.
    pub(crate) fn open(&self, bookmark: Bookmark) {
        self.leave_counterexample();
        let notice = is_big(bookmark.link.file.setup()).then_some(LAYING_OUT);
        let resume = Intent::Resume(Box::new(bookmark.clone()));
        self.schedule(notice, Box::new(move |handle| handle.replace(handle.begun(&bookmark))));
        self.send(resume);
    }

    /// Returns to the kept session of a scenario, as it was left. Returns whether there was one.
    pub(crate) fn resume(&self, bookmark: &Bookmark) -> bool {
        if !(self.leave_counterexample() && is_of(&self.read(), &bookmark.link)) {
            let Some(kept) = self.take_kept(&bookmark.link) else { return false };
            self.schedule(None, Box::new(move |handle| handle.replace(kept)));
        }
        self.send(Intent::Workbench(bookmark.is_workbench));
        true
    }

    /// Keeps a session that the visitor had left before a reload. `intents` take it to where it was.
    pub(crate) fn keep(&self, mut session: Session, intents: Vec<Intent>) {
        session.reduce_motion(self.0.still.get());
        intents.into_iter().for_each(|intent| tell(&mut session, intent));
        self.0.kept.borrow_mut().push(session);
    }

    /// Calls `look` with the kept session that the visitor has left last, apart from the course; `None` if there is none. Their own
    /// work takes precedence over an example that they have only watched.
    pub(crate) fn with_left_run<T>(&self, look: impl FnOnce(&Session) -> T) -> Option<T> {
        let is_of_course = |session: &&Session| {
            session.name().is_some() && (session.lesson().is_some() || session.challenge().is_some())
        };
        let is_own_work = |session: &&Session| session.is_touched() || session.name().is_none();
        self.0.kept.borrow().iter().filter(|session| !is_of_course(session)).max_by_key(is_own_work).map(look)
    }

    /// Closes the counterexample on the stage and returns to the visitor's own run. Returns whether there was one to close.
    fn leave_counterexample(&self) -> bool {
        let is_aside = self.read().set_aside().is_some();
        if is_aside {
            self.send(Intent::Guarantees);
            self.send(Intent::View(None));
        }
        is_aside
    }

    fn take_kept(&self, link: &FileLink) -> Option<Session> {
        let mut kept = self.0.kept.borrow_mut();
        let at = kept.iter().position(|session| is_of(session, link))?;
        Some(kept.remove(at))
    }

    /// A session at the beginning of a scenario. A kept session with manual actions is reused, with its branches.
    fn begun(&self, bookmark: &Bookmark) -> Session {
        let link = &bookmark.link;
        let kept = (link.acts.is_empty() && link.name.is_some()).then(|| self.take_kept(link)).flatten();
        if let Some(mut session) = kept.filter(Session::is_touched) {
            let status = match session.handle(Action::StartOver) {
                Ok(()) => Intent::Say(format!(
                    "A new run. What you did here before is kept: see “{}”.",
                    session.runs_kept()
                )),
                Err(refusal) => Intent::Warn(refusal.to_string()),
            };
            tell(&mut session, status);
            return session;
        }
        let mut session = Session::of_bookmark(bookmark, Past::default());
        if session.status().is_empty() {
            // Most scenarios begin with the same sentence; the title distinguishes them.
            tell(&mut session, Intent::Say(plain(&link.file.scenario().title)));
        }
        session
    }

    /// Replaces the session by `next`, and keeps the old one.
    fn replace(&self, mut next: Session) {
        next.succeed(&self.read());
        let mut last = self.0.session.replace(next);
        // A session with a large ring takes much memory, so it is kept only if it has manual actions or branches.
        if is_big(last.recording().setup()) && !last.is_touched() {
            return;
        }
        tell(&mut last, Seek::Pause);
        let mut kept = self.0.kept.borrow_mut();
        // A visitor's own files have no names.
        let is_same = |old: &Session| {
            old.name() == last.name() && (last.name().is_some() || old.opened_file() == last.opened_file())
        };
        let is_replaced = |old: &Session| is_same(old) && (last.is_touched() || !old.is_touched());
        kept.retain(|old| !is_replaced(old));
        kept.push(last);
        if kept.len() > MOST {
            let worth = |it: &Session| (it.is_preloaded(), it.is_touched(), it.name().is_none());
            let least = (0..MOST).min_by_key(|at| worth(&kept[*at])).unwrap_or(0);
            kept.remove(least);
        }
    }
}

/// Whether a session was opened from the scenario of a link.
pub(crate) fn is_of(session: &Session, link: &FileLink) -> bool {
    session.name() == link.name.as_deref() && *session.opened_file() == link.file
}
