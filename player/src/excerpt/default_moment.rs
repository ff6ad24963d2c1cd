//! Decides whether an excerpt needs its moment, or a player would open on that picture by itself.

use super::Excerpt;
use super::picture::{Picture, show};
use crate::actions::seek::Seek;
use crate::session::Session;
use ringside_scene::figure::Gist;
use ringside_scene::{Selection, StageView};
use ringside_sim::share::link::Place;

/// Whether the players of the text and of the link both open on the excerpt's picture if they are given no moment.
pub(super) fn has(excerpt: &Excerpt, picture: &Picture) -> bool {
    let Excerpt { bookmark, text, at, .. } = excerpt;
    let link = &bookmark.link;
    // A lesson and a challenge have a beginning of their own.
    let is_plain = link.file.scenario().lesson.is_none() && link.file.challenge().is_none();
    let of_link = match link.place {
        Some(Place::Event(position)) => Seek::Position(position),
        Some(Place::Moment(at)) => Seek::Time(at),
        None => return false,
    };
    let versus = bookmark.versus.as_deref();
    let opens_at = |player: Option<Session>, seek| player.is_some_and(|it| opens_at(it, bookmark.view, seek));
    is_plain
        && bookmark.phase.is_none()
        && !bookmark.looks_up
        && opens_at(picture.player_of_text(text, versus), Seek::FigureAt(*at))
        && opens_at(picture.player(link.file.clone(), link.acts.clone(), versus), of_link)
}

fn opens_at(mut player: Session, view: Option<StageView>, seek: Seek) -> bool {
    let seen = |player: &Session| {
        player
            .scene(&Selection::default(), |scene| (scene.beat().position(), Gist::of(scene, StageView::RING)))
    };
    // A comparison stands at its point already.
    if player.comparison().is_none() {
        show(&mut player, Seek::Figure(view));
    }
    let position = player.position();
    let (beat, gist) = seen(&player);
    let seek =
        if let Seek::FigureAt(at) = seek { Seek::FigureAt(at.min(player.recording().ended())) } else { seek };
    show(&mut player, seek);
    // The ring draws no routine gossip, so it has one picture for several positions.
    let is_same_ring = || {
        let (own_beat, own_gist) = seen(&player);
        view == Some(StageView::RING) && own_beat == beat && own_gist.is_kept_by(&gist)
    };
    player.position() == position || player.comparison().is_none() && is_same_ring()
}
