//! What a session was left at, as a link or a saved visit holds it.

use super::undo::Entry;
use crate::run::Run;
use crate::{Answers, Refusal, Session};
use ringside_scene::StageView;
use ringside_scene::compare::story_end;
use ringside_sim::lesson::Spot;
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Act, Placed, Recording, ScenarioFile};

/// A run, and what the stage shows of it. See [`Session::bookmark`] and [`Intent::Resume`](crate::Intent::Resume).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Bookmark {
    /// The run, and the clock's place in it.
    pub link: FileLink,
    /// See [`Recording::picked`].
    pub picked: Vec<usize>,
    /// Tells apart the pictures of one place: the [steps](ringside_scene::Story::phase_number) of a request or, while the left side of
    /// a comparison waits, the thousandths of its timeline's chapters.
    pub phase: Option<u32>,
    /// The index of a lesson's stop, for a link without a place.
    pub stop: Option<usize>,
    /// The key of the next request; `None` for that of the last manual request, or else the scenario's first.
    pub key: Option<String>,
    /// Whether the stage shows where that key lives.
    pub looks_up: bool,
    /// The settings of a comparison's right side.
    pub versus: Option<String>,
    /// The reader's settings in a challenge. `link` then has the challenge's own file.
    pub tune: Option<String>,
    /// See [`Session::picked_view`].
    pub view: Option<StageView>,
    /// Whether the Guarantees view covers the stage.
    pub shows_guarantees: bool,
    /// Whether the visitor is in the workbench.
    pub is_workbench: bool,
}

/// What a reload keeps besides the bookmark.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Past {
    /// The file that *Start over* returns to; `None` for that of the bookmark.
    pub opened: Option<ScenarioFile>,
    /// The last actions, oldest first: the label of each, and what was there before it.
    pub actions: Vec<(String, Bookmark)>,
    /// The answers in a lesson.
    pub answers: Answers,
}

impl Bookmark {
    pub(super) fn typed_key(&self) -> Option<String> {
        self.key.as_deref().or(self.usual_key()).map(str::to_owned)
    }

    /// The key of the last manual request.
    fn usual_key(&self) -> Option<&str> {
        fn key(placed: &Placed) -> Option<&str> {
            if let Act::Operation(request) = &placed.act { Some(request.key.as_str()) } else { None }
        }
        self.link.acts.iter().rev().find_map(key)
    }
}

impl Session {
    /// Opens the run of a bookmark at its beginning, with what came before it.
    pub fn of_bookmark(bookmark: &Bookmark, past: Past) -> Self {
        let FileLink { name, file, acts, .. } = bookmark.link.clone();
        let mut run = Run::new(file, acts, false);
        if let Some(opened) = past.opened {
            run.set_file(opened);
        }
        let mut session = Self::begin(run).named(name).with_picked(&bookmark.picked);
        session.history.entries = past
            .actions
            .into_iter()
            .map(|(label, bookmark)| Entry { label, bookmark, checkpoint: None })
            .collect();
        past.answers.all().for_each(|answer| session.record(answer));
        session
    }

    /// With these manual requests among [`Recording::picked`].
    #[must_use]
    pub fn with_picked(mut self, picked: &[usize]) -> Self {
        self.run.simulation().mark_picked(picked.iter().copied());
        self
    }

    /// The run, and what the stage shows of it.
    pub fn bookmark(&self) -> Bookmark {
        let mut link = FileLink::to_run(self.run.notes.name.clone(), self.recording(), Some(self.place()));
        let tune = self.design().map(ToString::to_string);
        if tune.is_some() {
            link.file = self.opened_file().clone();
            link.acts.clear();
        }
        if self.tried().is_none() && self.tuning().is_some_and(|tuning| !tuning.choices().is_empty()) {
            link.file = link.file.without_callouts();
        }
        let mut bookmark = Bookmark {
            link,
            picked: self.recording().picked().to_vec(),
            phase: self.phase(),
            stop: None,
            key: None,
            looks_up: self.looks_up(),
            versus: self.versus(),
            tune,
            view: self.chosen_view(),
            shows_guarantees: self.shows_guarantees(),
            is_workbench: self.is_workbench(),
        };
        let is_usual = self.key() == bookmark.usual_key().unwrap_or_else(|| self.first_key());
        bookmark.key = (bookmark.looks_up || !is_usual).then(|| self.key().to_owned());
        bookmark
    }

    /// What a reload keeps besides the bookmark, with at most this many actions.
    pub fn past(&self, actions: usize) -> Past {
        let entries = &self.history.entries;
        let last = &entries[entries.len().saturating_sub(actions)..];
        Past {
            opened: Some(self.opened_file().clone()),
            actions: last.iter().map(|entry| (entry.label.clone(), entry.bookmark.clone())).collect(),
            answers: self.answers().clone(),
        }
    }

    /// Replaces the run by that of a bookmark.
    pub(super) fn reopen(&mut self, bookmark: &Bookmark) -> Result<(), Refusal> {
        let mut recording = Recording::open(bookmark.link.file.clone(), bookmark.link.acts.clone());
        recording.mark_picked(bookmark.picked.iter().copied());
        let name = self.branch().name.clone();
        self.change_run(|run| run.replace(name, recording));
        if let Some(trying) = self.activity.challenge_mut() {
            trying.start_over().map_err(Refusal::failed)?;
        }
        self.resume(bookmark);
        self.leave_worst_case();
        Ok(())
    }

    pub(super) fn resume(&mut self, bookmark: &Bookmark) {
        let tuned = bookmark.tune.as_ref().map_or(Ok(()), |tune| self.tune_all(tune));
        let mut result =
            tuned.map_err(|why| Refusal::because("The settings of this link cannot be used", why));
        self.inputs.key = bookmark.typed_key();
        self.go_to_bookmark(bookmark);
        self.pick_view(bookmark.view);
        if bookmark.shows_guarantees {
            self.show_guarantees();
        } else if let Some(versus) = &bookmark.versus {
            result = result.and(self.resume_comparison(bookmark, versus));
        } else if bookmark.looks_up {
            self.end_tour();
            self.look_up();
        }
        if let Err(refusal) = result {
            self.pause();
            self.warn(&refusal.to_string());
        }
    }

    fn go_to_bookmark(&mut self, bookmark: &Bookmark) {
        match bookmark.link.place {
            Some(Place::Moment(at)) => self.go_to_time(at),
            Some(Place::Event(position)) => {
                self.go_to_event(position);
                // A link names an event if the next one is due at once, as after a stop at which the reader has acted.
                let next =
                    self.recording().trace().time_of(position.saturating_add(1).min(self.recording().len()));
                let spot = Spot { position, at: next };
                if self.spots().contains(&Some(spot)) {
                    self.run.move_to_spot(spot);
                }
            }
            None if let Some(stop) = bookmark.stop => self.resume_lesson(stop),
            None if self.is_preloaded() && self.comparison().is_none() => self.begin_opening(self.jumps),
            None if !self.is_workbench() && bookmark.link.acts.is_empty() && bookmark.versus.is_none() => {
                self.show_attempt();
            }
            None => {}
        }
        if let Some(phase) =
            bookmark.phase.filter(|_| bookmark.versus.is_some() == self.comparison().is_some())
        {
            self.go_to_phase(phase);
            if self.is_preloaded() && self.history.entries.is_empty() {
                self.resume_opening();
            }
        }
    }

    /// Opens the comparison from the end of the visitor's actions, since ending it returns there. The bookmark's place may lie earlier.
    fn resume_comparison(&mut self, bookmark: &Bookmark, versus: &str) -> Result<(), Refusal> {
        let last = bookmark.link.acts.last().map(|last| last.after + 1);
        if last.is_some_and(|last| last > self.position())
            && self.go_past_story()
            && last == Some(self.position())
        {
            self.play_out_from(self.position(), true);
        }
        self.compare_story(Some(versus))?;
        self.go_to_bookmark(bookmark);
        Ok(())
    }

    /// Goes past the latest story and all manual actions. Returns false, and stays, if the story is too long to compare.
    fn go_past_story(&mut self) -> bool {
        let origin = self.origin();
        let Ok(end) = story_end(self.run.simulation(), origin) else { return false };
        let end = self.recording().acts().last().map_or(end, |last| end.max(last.after + 1));
        if end > self.position() {
            self.go_to(end);
        }
        true
    }
}
