//! The picture that an excerpt has to show, and the players on which that is checked.

use super::Remark;
use crate::actions::Action;
use crate::actions::seek::Seek;
use crate::intent::Intent;
use crate::session::Session;
use ringside_core::{Key, Time};
use ringside_scene::figure::Gist;
use ringside_scene::{Scene, Selection, StageView};
use ringside_sim::{Placed, ScenarioFile};

/// The longest run that is retold or checked, as a multiple of `Run::at_once`.
const MOST_SLICES: u64 = 5;

/// What the page shows.
pub(super) struct Picture {
    pub(super) gist: Gist,
    pub(super) view: StageView,
    pub(super) key: Option<Key>,
    /// The [step](Scene::step) within a request.
    pub(super) step: Option<u8>,
    pub(super) looks_up: bool,
    /// The most events that a player simulates.
    pub(super) most_events: u64,
}

impl Picture {
    pub(super) fn of(page: &Session) -> Self {
        let view = view(page);
        page.scene(&page.selection(&Selection::default()), |scene| Self {
            gist: Gist::of(scene, view),
            view,
            key: scene.view().key().cloned(),
            step: scene.step(),
            looks_up: page.looks_up() && view == StageView::home(page.recording().setup()),
            most_events: page.run().at_once() * MOST_SLICES,
        })
    }

    pub(super) fn with_gist(&self, gist: Gist) -> Self {
        Self { gist, key: self.key.clone(), ..*self }
    }

    /// A player of a run, simulated to the end of its story and compared under `versus`; `None` if that is too long.
    pub(super) fn player(
        &self,
        file: ScenarioFile,
        acts: Vec<Placed>,
        versus: Option<&str>,
    ) -> Option<Session> {
        let mut player = Session::open_scripted(file, acts);
        player.run_on(self.most_events);
        let compares = |player: &mut Session| {
            versus.is_none_or(|versus| player.handle(Action::Compare(Some(versus.to_owned()))).is_ok())
                && player.finish_comparison().is_ok()
        };
        (player.is_complete() && compares(&mut player)).then_some(player)
    }

    /// The player of a code block. Checks use it, since the file that the text was written from could have another run.
    pub(super) fn player_of_text(&self, text: &str, versus: Option<&str>) -> Option<Session> {
        self.player(ScenarioFile::parse(text).ok()?, Vec::new(), versus)
    }

    /// Whether a player shows this picture, if it is given the key.
    pub(super) fn is_shown_by(&self, player: &Session) -> bool {
        player.scene(&Selection { key: self.key.clone(), ..Selection::default() }, |scene| {
            let scene = if self.looks_up { scene.about_key() } else { *scene };
            self.gist.is_kept_by(&Gist::of(&scene, self.view))
        })
    }

    /// Moves a player to the moment that its attribute `at` names. Returns whether it then shows this picture.
    pub(super) fn is_shown_at(&self, player: &mut Session, at: Time) -> bool {
        show(player, Seek::FigureAt(at.min(player.recording().ended())));
        self.is_shown_by(player)
    }

    /// Whether a player marks another key by itself.
    pub(super) fn has_other_key_than(&self, player: &Session) -> bool {
        player.scene(&Selection::default(), |scene: &Scene<'_>| scene.view().key() != self.key.as_ref())
    }

    /// What the player of a text lacks of this picture at the moment `at`.
    pub(super) fn lacking_at(&self, player: &mut Session, at: Time) -> Option<Remark> {
        let is_shown = self.is_shown_at(player, at);
        // The picture of a text is about its last step, if it has any.
        let lacks_lookup = self.looks_up && !player.recording().trace().act_positions().is_empty();
        if lacks_lookup || self.has_other_key_than(player) {
            Some(Remark::TextLacksKey)
        } else if self.looks_up && is_shown {
            Some(Remark::TextLacksWalk)
        } else if self.step.is_some() {
            Some(Remark::TextLacksStep)
        } else {
            (!is_shown).then_some(Remark::TextDiffers)
        }
    }
}

/// The view on the stage. The worst case in the ring's panel is a view of its own in a player.
pub(super) fn view(page: &Session) -> StageView {
    page.chosen_view().unwrap_or_else(|| page.staged_view(&page.selection(&Selection::default())))
}

pub(super) fn show(player: &mut Session, seek: Seek) {
    player.handle(Intent::Seek(seek)).expect("no seek is refused");
}
