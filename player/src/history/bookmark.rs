//! The state in which a session was left, as a link or a saved visit holds it.

use super::{Entry, History};
use crate::actions::{challenge, clock, guide, lesson, views};
use crate::activity::Activity;
use crate::activity::answers::Answers;
use crate::activity::challenge::Challenge;
use crate::activity::guide::Course;
use crate::deck::Deck;
use crate::playback::{Motion, To};
use crate::refusal::Refusal;
use crate::scenes::Scenes;
use ringside_scene::StageView;
use ringside_scene::compare::story_end;
use ringside_sim::lesson::Spot;
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Act, Placed, Recording, ScenarioFile};

/// A run, and what the stage shows of it. See [`Session::bookmark`](crate::Session::bookmark) and
/// [`Intent::Resume`](crate::Intent::Resume).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bookmark {
    /// The run, and the clock's place in it.
    pub link: FileLink,
    /// See [`Recording::picked`].
    pub picked: Vec<usize>,
    /// Distinguishes pictures that have the same place of the clock. It is the [step](ringside_scene::Story::phase_number) of a request or,
    /// while the left side of a comparison waits for the right, the place on its timeline in thousandths of a chapter.
    pub phase: Option<u32>,
    /// The name of the request whose [close-up](crate::Intent::CloseUp) is shown. `link` then has the place of the traffic, and
    /// `phase` and `view` are the close-up's.
    pub request: Option<String>,
    /// The place of that close-up's clock; `None` for the first step of that request.
    pub within: Option<Place>,
    /// The index of a lesson's stop, for a link without a place.
    pub stop: Option<usize>,
    /// The key of the next request; `None` for that of the last manual request, or else the scenario's first.
    pub key: Option<String>,
    /// Whether the stage shows the replicas of that key.
    pub looks_up: bool,
    /// The settings of a comparison's right side.
    pub versus: Option<String>,
    /// The reader's settings in a challenge. `link` then has the challenge's own file. A link may also give the choices for a
    /// lesson's last stop.
    pub tune: Option<String>,
    /// See [`Session::chosen_view`](crate::Session::chosen_view).
    pub view: Option<StageView>,
    /// Whether the Guarantees view covers the stage.
    pub shows_guarantees: bool,
    /// The number of writers for which that view searches; `None` for one, and while the view is closed.
    pub writers: Option<u32>,
    /// Whether the visitor is in the workbench.
    pub is_workbench: bool,
}

/// What a reload keeps besides the bookmark.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Past {
    /// The file that *Start over* returns to; `None` for that of the bookmark.
    pub opened: Option<ScenarioFile>,
    /// The last actions, oldest first: the label of each, and what was there before it.
    pub actions: Vec<(String, Bookmark)>,
    /// The answers in a lesson.
    pub answers: Answers,
    /// The reader's settings in a challenge. The bookmark has them only while its run is the challenge's own story.
    pub design: Option<String>,
}

impl Bookmark {
    pub(crate) fn of(deck: &Deck, activity: &Activity) -> Self {
        let Deck { run, stage, .. } = deck;
        let own = run.branch();
        let mut link = FileLink::to_run(run.name().map(str::to_owned), own.recording(), Some(own.place()));
        let tune =
            activity.challenge().and_then(|challenge| challenge.changed_design(run)).map(ToString::to_string);
        if tune.is_some() {
            link.file = run.file().clone();
            link.acts.clear();
        }
        // An author's callouts may not be true under a reader's choices.
        if stage.tuning_of_figure().is_some_and(|tuning| !tuning.choices().is_empty()) {
            link.file = link.file.without_callouts();
        }
        let mut bookmark = Self {
            link,
            picked: own.recording().picked().to_vec(),
            phase: deck.phase(),
            request: run
                .close_up()
                .and_then(|it| run.recording().trace().op(it.subject()))
                .map(|op| op.id.clone()),
            within: run.is_close_up().then(|| run.place()),
            stop: None,
            key: None,
            looks_up: stage.looks_up(),
            versus: stage.versus(),
            tune,
            view: Scenes::of(deck, activity).chosen_view(),
            shows_guarantees: stage.shows_guarantees(),
            writers: None,
            is_workbench: activity.is_workbench(),
        };
        let key = stage.key(run);
        let is_usual = key == bookmark.usual_key().unwrap_or_else(|| run.first_key());
        bookmark.key = (bookmark.looks_up || !is_usual).then(|| key.to_owned());
        bookmark
    }

    /// This bookmark without its close-up, if it has one: the traffic that the close-up returns to.
    pub(crate) fn of_traffic(&self) -> Self {
        match self.request {
            Some(_) => Self { request: None, within: None, phase: None, view: None, ..self.clone() },
            None => self.clone(),
        }
    }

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

impl History {
    /// The history after a reload, from [`Past::actions`].
    pub(crate) fn of_saved(actions: Vec<(String, Bookmark)>) -> Self {
        let entries =
            actions.into_iter().map(|(label, bookmark)| Entry { label, bookmark, checkpoint: None });
        Self { entries: entries.collect(), ..Self::default() }
    }

    /// What a reload keeps besides the bookmark, with at most this many actions.
    pub(crate) fn past(&self, opened: &ScenarioFile, activity: &Activity, actions: usize) -> Past {
        let last = &self.entries[self.entries.len().saturating_sub(actions)..];
        Past {
            opened: Some(opened.clone()),
            actions: last.iter().map(|entry| (entry.label.clone(), entry.bookmark.clone())).collect(),
            answers: activity.answers().clone(),
            design: activity.challenge().and_then(Challenge::own_design).map(ToString::to_string),
        }
    }

    /// Replaces the run by that of a bookmark, and shows what the bookmark was left at.
    pub(super) fn reopen(
        &self,
        deck: &mut Deck,
        activity: &mut Activity,
        bookmark: &Bookmark,
        motion: Motion,
    ) -> Result<(), Refusal> {
        let mut recording = Recording::open(bookmark.link.file.clone(), bookmark.link.acts.clone());
        recording.mark_picked(bookmark.picked.iter().copied());
        deck.replace_recording(recording);
        if let Some(challenge) = activity.challenge_mut() {
            challenge.start_over().map_err(Refusal::failed)?;
        }
        self.resume(deck, activity, bookmark, motion);
        deck.stage.leave_worst_case();
        Ok(())
    }

    /// Shows what a bookmark of the current run was left at. A part that cannot be shown becomes a warning.
    pub(crate) fn resume(
        &self,
        deck: &mut Deck,
        activity: &mut Activity,
        bookmark: &Bookmark,
        motion: Motion,
    ) {
        let tuned = match &bookmark.tune {
            Some(choices) if activity.is_lesson() => activity.keep_written_choices(deck.run.file(), choices),
            Some(settings) => challenge::tune_all(deck, activity, settings),
            None => Ok(()),
        };
        let mut result =
            tuned.map_err(|why| Refusal::because("The settings of this link cannot be used", why));
        deck.stage.set_key_text(bookmark.typed_key());
        self.go_to_place(deck, activity, bookmark, motion);
        views::pick(deck, activity, bookmark.view);
        if bookmark.shows_guarantees {
            views::show_guarantees(deck);
        } else if let Some(versus) = &bookmark.versus {
            let compared = resume_comparison(deck, activity, bookmark, versus);
            if let Some(pending) = &mut deck.stage.pending {
                pending.place = bookmark.link.place;
                pending.phase = bookmark.phase;
            } else if compared.is_ok() {
                self.go_to_place(deck, activity, bookmark, motion);
            }
            result = result.and(compared);
        } else if bookmark.looks_up {
            activity.end_tour(deck);
            views::look_up(deck);
        }
        if let Err(refusal) = result {
            clock::pause(deck, activity);
            deck.playback.warn(refusal.to_string());
        }
    }

    /// Moves the clock to a bookmark's place and phase.
    fn go_to_place(&self, deck: &mut Deck, activity: &mut Activity, bookmark: &Bookmark, motion: Motion) {
        match bookmark.link.place {
            Some(place) => go_to(deck, place),
            None if let Some(stop) = bookmark.stop => lesson::resume(deck, stop),
            None if deck.run.is_preloaded() && deck.stage.comparison().is_none() => {
                guide::begin_opening(deck, activity, motion);
            }
            None => {
                let is_plain =
                    !activity.is_workbench() && bookmark.link.acts.is_empty() && bookmark.versus.is_none();
                if let Some(challenge) = activity.challenge().filter(|_| is_plain) {
                    challenge::show_attempt(deck, challenge);
                }
            }
        }
        // The phase of a comparison means something else than that of a single run.
        let has_its_picture = bookmark.versus.is_some() == deck.stage.comparison().is_some();
        let Some(phase) = bookmark.phase.filter(|_| has_its_picture) else { return };
        deck.go_to_phase(phase);
        // Before the visitor's first action, *Next* goes on through the opening as it did before the reload.
        if deck.run.is_preloaded()
            && self.entries.is_empty()
            && let Some(course) = Course::of_opening(deck.run.recording())
        {
            activity.follow(deck, course);
        }
    }
}

pub(crate) fn go_to(deck: &mut Deck, place: Place) {
    match place {
        Place::Moment(at) => deck.playback.head_for(&mut deck.run, To::Time(at)),
        Place::Event(position) => go_to_event(deck, position),
    }
}

fn go_to_event(deck: &mut Deck, position: u64) {
    let Deck { run, playback, .. } = deck;
    playback.head_for(run, To::Event(position));
    // A link names an event, not a time, if the next event is due at once, as at a stop where the reader has acted. The position alone
    // would leave the clock before the time of that stop, so it moves on to the stop's spot.
    let next = position.saturating_add(1).min(run.last_position());
    let spot = Spot { position, at: run.recording().trace().time_of(next) };
    if run.spots().contains(&Some(spot)) {
        run.move_to_spot(spot);
    }
}

/// Opens the comparison from the end of the visitor's actions, since ending it returns there. The bookmark's place may lie earlier.
fn resume_comparison(
    deck: &mut Deck,
    activity: &Activity,
    bookmark: &Bookmark,
    versus: &str,
) -> Result<(), Refusal> {
    let last_action = bookmark.link.acts.last().map(|last| last.after + 1);
    if let Some(last_action) = last_action.filter(|last| *last > deck.run.position())
        && go_past_story(deck)
        && last_action == deck.run.position()
    {
        deck.play_out_from(last_action, activity.extent(&deck.run), Motion::Jumps);
    }
    deck.compare_story(Some(versus))
}

/// Goes past the latest story and all manual actions. Returns false, and stays, if the story is too long to simulate at once.
fn go_past_story(deck: &mut Deck) -> bool {
    let origin = deck.run.origin();
    let Ok(end) = story_end(deck.run.recording_mut(), origin) else { return false };
    let end = deck.run.recording().acts().last().map_or(end, |last| end.max(last.after + 1));
    if end > deck.run.position() {
        deck.playback.go_to(&mut deck.run, end);
    }
    true
}
