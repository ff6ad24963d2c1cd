//! The link to a run as it stands.

use super::Depth;
use super::route::Look;
use crate::scenarios;
use ringside_core::Time;
use ringside_player::{Bookmark, Session};
use ringside_sim::share::link::{FileLink, Place};
use std::cell::RefCell;

thread_local! {
    /// The run on the page, as it was last shown. It is kept here because a panic may put the session out of reach.
    static SHOWN: RefCell<Option<Bookmark>> = RefCell::default();
}

/// Remembers what is on the page, for [`last_shown`].
pub(crate) fn remember(session: &Session) {
    SHOWN.set(Some(session.bookmark()));
}

/// The URL fragment that opens the run last shown; `None` if there was none.
pub(crate) fn last_shown() -> Option<String> {
    SHOWN.with_borrow(|shown| shown.as_ref().map(fragment))
}

/// The URL fragment that opens a bookmark on the page. An unchanged built-in scenario goes by its name, which people can read.
pub(crate) fn fragment(bookmark: &Bookmark) -> String {
    let key = part("key", bookmark.key.as_deref().filter(|_| !bookmark.looks_up).map(escaped_key));
    let run = text(&bookmark.link, Look::of_bookmark(bookmark));
    run + &key + &close_up(bookmark) + &details(bookmark) + &settings(bookmark)
}

/// The fragment that an embed gives for its run: always `#v1.…`, and without the page's layout.
pub(crate) fn of_embed(bookmark: &Bookmark) -> String {
    bookmark.link.to_text() + &details(bookmark) + &settings(bookmark)
}

/// The fragment for an embed of an excerpt.
pub(crate) fn embedded(bookmark: &Bookmark) -> String {
    // A link by scenario name becomes the embed's `scenario` attribute, which cannot carry details; those need a `#v1.…` link.
    if details(bookmark).is_empty() {
        text(&bookmark.link, Look::usual(bookmark.link.name.as_deref())) + &settings(bookmark)
    } else {
        of_embed(bookmark)
    }
}

/// The fragment for the scenario as it was first opened, without the visitor's changes. A challenge thus opens unsolved.
pub(crate) fn unsolved(session: &Session) -> String {
    let mut link = FileLink::default();
    link.name = session.name().map(str::to_owned);
    link.file = session.opened_file().clone();
    text(&link, Look::named(Depth::Story, None))
}

/// The parts about the run and its picture that `v1` has no field for. static/embed.js passes them on.
fn details(bookmark: &Bookmark) -> String {
    let picked: Vec<String> = bookmark.picked.iter().map(usize::to_string).collect();
    [
        part("phase", bookmark.phase.map(|phase| phase.to_string())),
        part("picked", (!picked.is_empty()).then(|| picked.join(","))),
        part("lookup", bookmark.key.as_deref().filter(|_| bookmark.looks_up).map(escaped_key)),
    ]
    .concat()
}

/// The parts that open a close-up, which only the page has.
fn close_up(bookmark: &Bookmark) -> String {
    let within = bookmark.within.map(|place| match place {
        Place::Moment(at) => moment(at),
        Place::Event(position) => position.to_string(),
    });
    part("request", bookmark.request.as_deref().map(escaped_name)) + &part("within", within)
}

/// The parts that open the reader's settings in a challenge, and a comparison.
fn settings(bookmark: &Bookmark) -> String {
    part("tune", bookmark.tune.as_deref().map(escaped))
        + &part("versus", bookmark.versus.as_deref().map(escaped))
}

fn part(name: &str, value: Option<String>) -> String {
    value.map(|value| format!("&{name}={value}")).unwrap_or_default()
}

fn escaped(settings: &str) -> String {
    let escapes = [(" ", "+"), ("\"", "%22"), ("{", "%7B"), ("}", "%7D")];
    escapes.iter().fold(settings.to_owned(), |text, (from, to)| text.replace(from, to))
}

/// Punctuation is escaped too, since it is cut off the end of a link that was copied from a sentence.
fn escaped_key(key: &str) -> String {
    key.bytes()
        .map(
            |byte| {
                if byte.is_ascii_alphanumeric() {
                    char::from(byte).to_string()
                } else {
                    format!("%{byte:02X}")
                }
            },
        )
        .collect()
}

/// A request's name may be any text, but usually looks like `load1-579`.
fn escaped_name(name: &str) -> String {
    escaped_key(name).replace("%2D", "-")
}

fn text(link: &FileLink, look: Look) -> String {
    let known = |name: &str| scenarios::open(name).is_some_and(|known| known == link.file);
    let text =
        match (&link.name, link.place) {
            (Some(name), Some(Place::Moment(at))) if link.acts.is_empty() && known(name) => {
                if at == Time::ZERO { format!("#s={name}") } else { format!("#s={name}&at={}", moment(at)) }
            }
            (Some(name), None) if link.acts.is_empty() && known(name) => format!("#s={name}"),
            _ => link.to_text(),
        };
    look.written(&text, link.name.as_deref())
}

/// `23ms` or `5300us`, as links and file names have it.
pub(super) fn moment(at: Time) -> String {
    match at.as_micros() {
        micros if micros.is_multiple_of(1_000) => format!("{}ms", micros / 1_000),
        micros => format!("{micros}us"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;
    use ringside_core::NodeId;
    use ringside_player::{Action, Intent, Past, Quorum, Request, Seek, Setting};
    use ringside_sim::Act;

    fn open(fragment: &str) -> Session {
        let (bookmark, notice) = Route::parse(fragment).bookmark();
        assert_eq!(notice, None);
        let mut session = Session::of_bookmark(&bookmark, Past::default());
        session.reduce_motion(true);
        session.handle(Intent::Resume(Box::new(bookmark))).unwrap();
        session
    }

    /// The link after an intent, which must hold the whole bookmark.
    fn after(session: &mut Session, intent: impl Into<Intent>) -> String {
        session.handle(intent).unwrap();
        let text = fragment(&session.bookmark());
        assert_eq!(open(&text).bookmark(), session.bookmark(), "{text}");
        text
    }

    #[test]
    fn a_built_in_scenario_goes_by_its_name_until_something_is_done_to_it() {
        let session = &mut open("#s=stale-read");
        assert_eq!(after(session, Seek::Pause), "#s=stale-read");
        assert_eq!(after(session, Seek::Time(Time::from_micros(23_000))), "#s=stale-read&at=23ms");
        assert_eq!(after(session, Intent::Workbench(false)), "#s=stale-read&at=23ms&stage=story");
        let text = after(session, Action::Act(Act::Crash(NodeId(1))));
        assert!(text.starts_with("#v1.") && text.len() < 600, "{text}");
    }

    #[test]
    fn a_link_has_the_step_the_worst_case_and_the_picked_coordinators() {
        let session = &mut open("");
        assert!(after(session, Seek::Next).ends_with("&phase=0"));
        assert!(after(session, Action::Set(Setting::Quorum(Quorum::R, 1))).ends_with("&view=quorum&on=ring"));
        after(session, Action::Ask(Request::get("cart")));
        assert!(after(session, Action::Ask(Request::get("cart"))).ends_with("&picked=1,2"));
    }

    #[test]
    fn a_link_has_the_key_whatever_was_typed() {
        for key in ["dog", "oat milk", "a&view=merkle", "#s=x", "100%25", "end.", "“é”?", "<b>+)", ""] {
            let session = &mut open("");
            after(session, Intent::TypeKey(key.to_owned()));
            assert_eq!(open(&after(session, Seek::Next)).key(), key);
        }
    }

    #[test]
    fn a_link_has_each_step_of_a_close_up_and_returns_to_the_traffic() {
        let session = &mut open("");
        let workload =
            ringside_sim::Workload { lasts: ringside_core::Span::from_secs(1), ..Session::TRAFFIC };
        session.handle(Action::RunTraffic(workload)).unwrap();
        let traffic = after(session, Seek::End);
        let request = session.recording().trace().op_named("load1-79").map(|op| op.request);
        assert!(after(session, Intent::CloseUp(request)).contains("&request=load1-79&within="));
        assert_eq!(open(&format!("{traffic}&amp;request=load1-79")).bookmark(), session.bookmark());
        while session.has_next() {
            after(session, Seek::Next);
        }
        assert_eq!(after(session, Intent::CloseUp(None)), traffic);
        for within in ["0", "1ms", "99999999", "9s"] {
            let opened = open(&format!("{traffic}&request=load1-79&within={within}"));
            assert!(
                opened.is_close_up() && !opened.is_seeking() && opened.waypoint().begun() >= opened.origin()
            );
        }
    }

    #[test]
    fn what_was_last_shown_can_be_opened_without_the_session() {
        remember(&open("#s=stale-read&at=23ms"));
        assert_eq!(last_shown().as_deref(), Some("#s=stale-read&at=23ms"));
    }

    #[test]
    fn a_scenario_of_ones_own_is_in_the_link() {
        let scenario = scenarios::empty().edited(|scenario| scenario.title = "Mine".to_owned());
        let text = fragment(&Session::open(scenario.clone(), Vec::new()).bookmark());
        assert_eq!(Route::parse(&text).link.map(|link| link.file), Some(scenario));
    }
}
