//! The excerpt that has the page's own run, with its seed and its times.

use super::picture::{Picture, show};
use super::retelling::{is_switch_of_missed_write, without_idle_joiners};
use super::{Excerpt, Remark, title};
use crate::actions::seek::Seek;
use crate::history::bookmark::Bookmark;
use crate::session::Session;
use ringside_core::{Span, Time};
use ringside_scene::figure::END;
use ringside_scene::{Performed, Selection, StageView, counted_since};
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Act, Placed, Recording, ScenarioFile};

pub(super) fn excerpt(page: &Session, picture: &Picture) -> Excerpt {
    let bookmark = bookmark(page, picture);
    let file = as_steps(page, picture, &bookmark.link);
    let text = if page.is_preloaded() { file.to_compact_toml() } else { file.to_toml() };
    // Writing a manual action as a step may delay it by a microsecond, so the moment shifts by a microsecond per action.
    let mut at = page.time() + Span::from_micros(bookmark.link.acts.len() as u64);
    let mut remarks = Vec::new();
    if page.is_preloaded() {
        remarks.push(if page.run().lacks_opening() {
            Remark::HasExactTimes
        } else {
            Remark::IncludesOpening
        });
    }
    if page.comparison().is_none() && counted_since(page.recording(), page.position()) > 0 {
        remarks.push(Remark::TextHasEarlierTraffic);
    } else if has_own_story(page)
        && let Some(mut player) = picture.player_of_text(&text, None)
    {
        at = best_moment(&mut player, picture, page, at);
        remarks.extend(picture.lacking_at(&mut player, at));
    } else if page.comparison().is_some_and(|it| it.lacks_earlier_traffic(page.recording())) {
        remarks.push(Remark::TextHasEarlierTraffic);
    } else if page.comparison().is_some() {
        let has_numbers = has_pages_numbers(page, picture, &text, bookmark.versus.as_deref(), at);
        remarks.extend((!has_numbers).then_some(Remark::TextHasOtherNumbers));
    } else if picture.step.is_some() {
        remarks.push(Remark::TextLacksStep);
    }
    Excerpt { bookmark, text, at, is_default_moment: false, remarks }
}

/// Whether the comparison of a text is known to have the page's numbers at the moment `at`. The page's right side branches off at the
/// visitor's story, and a text's at its first step, so their random delays differ.
fn has_pages_numbers(page: &Session, picture: &Picture, text: &str, versus: Option<&str>, at: Time) -> bool {
    let numbers = |session: &Session| {
        let words = session.pair(|pair| pair.alternative(picture.view)).unwrap_or_default();
        let numbers = words.split(|letter: char| !letter.is_ascii_digit());
        numbers.filter(|number| !number.is_empty()).map(str::to_owned).collect::<Vec<_>>()
    };
    picture.player_of_text(text, versus).is_some_and(|mut player| {
        let at = at.min(player.recording().ended());
        show(&mut player, Seek::FigureAt(at));
        numbers(&player) == numbers(page)
    })
}

/// Whether the picture is that of the run's story, and not that of a comparison or of a lesson's stop.
fn has_own_story(page: &Session) -> bool {
    page.comparison().is_none() && page.recording().scenario().lesson.is_none()
}

/// The end of the playground's story if that has the picture, or else the latest moment up to `latest` that has it.
fn best_moment(player: &mut Session, picture: &Picture, page: &Session, latest: Time) -> Time {
    let end = page.is_preloaded().then_some(END);
    let shifted = (page.time().as_micros()..=latest.as_micros()).rev().map(Time::from_micros);
    end.into_iter().chain(shifted).find(|at| picture.is_shown_at(player, *at)).unwrap_or(latest)
}

/// The page's bookmark as a player needs it. It has the run itself even during a challenge.
fn bookmark(page: &Session, picture: &Picture) -> Bookmark {
    let mut bookmark = page.bookmark();
    bookmark.link = FileLink::to_run(bookmark.link.name, page.recording(), bookmark.link.place);
    bookmark.tune = None;
    if let Some(comparison) = page.comparison() {
        let end = drop_last_settings(page, &mut bookmark.link).unwrap_or(u64::MAX);
        if page.is_preloaded() {
            let title = title::of_comparison(page.recording(), visitors_acts_before(page, end), comparison);
            name(&mut bookmark.link, title);
        }
    }
    if !has_own_story(page) {
        return bookmark;
    }
    if page.is_preloaded() {
        end_at_moment(page, &mut bookmark.link);
        bookmark.picked.retain(|index| *index < bookmark.link.acts.len());
    }
    if ends_before_moment(page, &bookmark.link) {
        let (after, at) = page.run().place_of_action();
        bookmark.link.acts.push(Placed { after, at, act: Act::Note });
        bookmark.link.place = Some(Place::Moment(at));
    }
    let story = page.run().story();
    let key = page.view(&Selection::default(), |view| {
        story.show_step(view, page.waypoint(), |scene| scene.view().key().cloned())
    });
    if page.is_playground() && key != picture.key {
        bookmark.looks_up = true;
        bookmark.key = picture.key.as_ref().map(ToString::to_string);
    }
    bookmark
}

/// Drops the changes of settings that no other action follows, since a comparison has them in `versus`. A change during a workload is
/// part of its story, and stays. Returns the position before the first one that is dropped.
pub(super) fn drop_last_settings(page: &Session, link: &mut FileLink) -> Option<u64> {
    let is_idle =
        |last: &mut Placed| matches!(last.act, Act::Set(_)) && !page.recording().is_under_load(last.after);
    std::iter::from_fn(|| link.acts.pop_if(is_idle)).last().map(|first| first.after)
}

/// Drops the playground's actions that come after the page's moment, and names the run after the others. An experiment stays whole.
fn end_at_moment(page: &Session, link: &mut FileLink) {
    let recording = page.recording();
    let begun = page.waypoint().begun();
    let end = Performed::latest(recording, begun).map_or(begun, |experiment| experiment.ends().max(begun));
    link.acts.retain(|placed| placed.after < end);
    link.file = without_idle_joiners(&link.file, &link.acts);
    if let Some(title) = title::of(recording, visitors_acts_before(page, end)) {
        name(link, title);
    }
}

fn visitors_acts_before(page: &Session, position: u64) -> &[Placed] {
    let own = page.run().visitors_acts();
    &own[..own.partition_point(|placed| placed.after < position)]
}

/// Replaces the playground's own title and description.
fn name(link: &mut FileLink, title: String) {
    link.file = link.file.edited(|scenario| {
        scenario.title = title;
        scenario.about.clear();
    });
}

/// Whether the page has played past the end of the link's story, where a player would not follow.
fn ends_before_moment(page: &Session, link: &FileLink) -> bool {
    let mut run = Recording::open(link.file.clone(), link.acts.clone());
    run.run_story(page.position() + 1) && run.ended() < page.time()
}

/// The link's file, with the manual actions as steps.
fn as_steps(page: &Session, picture: &Picture, link: &FileLink) -> ScenarioFile {
    if page.tuning().is_some() && page.lesson().is_none() {
        // The figure of a last stop needs neither its lesson nor the author's checks.
        return page.opened_file().edited(|scenario| {
            scenario.lesson = None;
            scenario.expectations.clear();
        });
    }
    let file = link.file.with_acts(&link.acts);
    if !page.is_preloaded() {
        return file;
    }
    // As a step, the return of the settings after *Miss a write* would take the caption from its put.
    let last = link.acts.iter().rfind(|placed| placed.act != Act::Note);
    let ends_on_switch = picture.view.shared() != StageView::QUORUM
        && last.is_some_and(|last| is_switch_of_missed_write(page.recording(), last));
    file.edited(|scenario| {
        let mut manual = scenario.steps.split_off(link.file.scenario().steps.len());
        let last_note = manual.pop_if(|step| step.act == Act::Note);
        manual.retain(|step| step.act != Act::Note);
        manual.pop_if(|_| ends_on_switch);
        scenario.steps.extend(manual.into_iter().chain(last_note));
        scenario.about.clear();
        scenario.expectations.clear();
    })
}
