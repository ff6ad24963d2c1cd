//! The excerpt for a caption such as "The last put would have taken 73 ms instead of 7.3 ms": the story before the change of settings,
//! beside the same steps under the new ones.

use super::picture::Picture;
use super::{Excerpt, Remark, exact, resumed};
use crate::session::Session;
use ringside_scene::compare::compared_durations;
use ringside_scene::{Selection, StageView};
use ringside_sim::share::link::Place;

/// `None` unless the page's caption compares two durations.
pub(super) fn excerpt(page: &Session, picture: &Picture) -> Option<Excerpt> {
    let has_hindsight = page.is_playground()
        && page.comparison().is_none()
        && picture.step.is_none()
        && [StageView::home(page.recording().setup()), StageView::WHAT_IF].contains(&picture.view);
    let change = has_hindsight.then(|| page.scene(&Selection::default(), |scene| scene.beat().position()))?;
    let (op, versus) = compared_durations(page.recording(), change).filter(|_| !page.looks_up())?;

    let mut before = page.bookmark();
    before.link.acts.retain(|placed| placed.after < change);
    before.link.place = Some(Place::Event(exact::drop_last_settings(page, &mut before.link)?));
    before.picked.retain(|index| *index < before.link.acts.len());
    before.phase = None;
    before.view = None;
    let before = resumed(&before).ok()?;
    let mut excerpt = Excerpt::of_picture(&before, &Picture::of(&before));

    let versus = versus.to_string();
    let player = picture.player_of_text(&excerpt.text, Some(&versus))?;
    let mut requests = player.recording().trace().requests().iter();
    excerpt.at = requests.rfind(|own| own.kind.is_write() == op.kind.is_write())?.end.as_ref()?.at;
    excerpt.remarks.retain(|remark| matches!(remark, Remark::IncludesOpening | Remark::HasExactTimes));
    let is_retold = page.is_preloaded() && excerpt.remarks.is_empty();
    excerpt.remarks.extend(is_retold.then_some(Remark::HasOtherDurations));
    let bookmark = &mut excerpt.bookmark;
    // The link of an exact run has the page's times, and its text may be some microseconds later.
    let answered = if is_retold { excerpt.at } else { op.end.as_ref()?.at };
    bookmark.link.place = Some(Place::Moment(answered));
    bookmark.phase = None;
    bookmark.looks_up = false;
    bookmark.versus = Some(versus);
    // Only this view draws durations, and a saved figure has no caption.
    bookmark.view = Some(StageView::SEQUENCE);
    Some(excerpt)
}
