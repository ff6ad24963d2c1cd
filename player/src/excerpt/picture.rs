//! The picture that an excerpt has to show, and the players on which that is checked.

use super::Remark;
use crate::actions::seek::Seek;
use crate::intent::Intent;
use crate::session::Session;
use ringside_core::{Key, Time};
use ringside_scene::figure::Gist;
use ringside_scene::{Scene, Selection, StageView};
use ringside_sim::ScenarioFile;

/// The longest run that is retold or checked, as a multiple of `Run::at_once`.
const MOST_SLICES: u64 = 5;

/// What the page shows.
pub(super) struct Picture {
    pub(super) gist: Gist,
    pub(super) view: StageView,
    pub(super) key: Option<Key>,
    /// The [step](Scene::step) within a request.
    pub(super) step: Option<u8>,
    looks_up: bool,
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

    /// A player of a file, simulated to the end of its story; `None` if that is too long.
    pub(super) fn player(&self, file: ScenarioFile) -> Option<Session> {
        let mut player = Session::open_scripted(file, Vec::new());
        player.run_on(self.most_events);
        player.is_complete().then_some(player)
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
        if self.has_other_key_than(player) {
            Some(Remark::TextLacksKey)
        } else if self.step.is_some() {
            Some(Remark::TextLacksStep)
        } else {
            (!is_shown).then_some(Remark::TextDiffers)
        }
    }

    /// A file in which this picture's key is placed where it lies anyway, so that a player marks it before any request.
    pub(super) fn with_key_placed(&self, file: &ScenarioFile) -> Option<ScenarioFile> {
        let key = self.key.clone()?;
        let options = file.ring_options();
        let position = options.to_whole(file.ring().position(&key));
        Some(file.with_ring_options(options.clone().with_key(key, position).ok()?))
    }
}

/// The view on the stage. The worst case in the ring's panel is a view of its own in a player.
pub(super) fn view(page: &Session) -> StageView {
    page.chosen_view().unwrap_or_else(|| page.staged_view(&page.selection(&Selection::default())))
}

pub(super) fn show(player: &mut Session, seek: Seek) {
    player.handle(Intent::Seek(seek)).expect("only a topic refuses a seek");
}
