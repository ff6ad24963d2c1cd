//! The link to a run as it stands.

use super::Depth;
use super::route::Look;
use crate::scenarios;
use ringside_core::Time;
use ringside_player::Session;
use ringside_sim::share::link::{FileLink, Place};
use std::cell::RefCell;

thread_local! {
    /// The run on the page, as it was last shown. It is kept here because a panic may put the session out of reach.
    static SHOWN: RefCell<Option<Shown>> = RefCell::default();
}

struct Shown {
    generation: u64,
    link: FileLink,
    look: Look,
    /// The part of the fragment that opens its comparison, or the settings of its challenge.
    settings: String,
}

/// Remembers what is on the page, for [`last_shown`].
pub(crate) fn remember(session: &Session, name: Option<&str>, look: Look) {
    SHOWN.with_borrow_mut(|shown| match shown {
        Some(shown) if shown.generation == session.generation() && shown.link.name.as_deref() == name => {
            shown.link.place = Some(session.place());
            (shown.look, shown.settings) = (look, settings(session));
        }
        _ => {
            *shown = Some(Shown {
                generation: session.generation(),
                link: link(session, name),
                look,
                settings: settings(session),
            });
        }
    });
}

/// The URL fragment that opens the run last shown; `None` if there was none.
pub(crate) fn last_shown() -> Option<String> {
    SHOWN.with_borrow(|shown| shown.as_ref().map(|shown| text(&shown.link, shown.look) + &shown.settings))
}

/// The URL fragment that opens the run on the page. An unchanged built-in scenario goes by its name, which people can
/// read. `name` is the built-in scenario that the run began with.
pub(crate) fn fragment(session: &Session, name: Option<&str>, look: Look) -> String {
    text(&link(session, name), look) + &settings(session)
}

/// The parts of a fragment that open the reader's settings in a challenge, and the session's comparison; empty without them.
pub(crate) fn settings(session: &Session) -> String {
    let tune = session.design().map(|design| escaped(&format!("&tune={design}")));
    tune.unwrap_or_default() + &versus(session)
}

fn versus(session: &Session) -> String {
    session
        .comparison()
        .map(|comparison| escaped(&format!("&versus={}", comparison.versus())))
        .unwrap_or_default()
}

fn escaped(settings: &str) -> String {
    let escapes = [(" ", "+"), ("\"", "%22"), ("{", "%7B"), ("}", "%7D")];
    escapes.iter().fold(settings.to_owned(), |text, (from, to)| text.replace(from, to))
}

/// The fragment for an embed of the run as it stands. Unlike [`fragment`], it holds the run itself also in a challenge.
pub(crate) fn embedded(session: &Session, name: Option<&str>) -> String {
    let link = FileLink::to_run(name.map(str::to_owned), session.recording(), Some(session.place()));
    text(&link, Look::usual(name)) + &versus(session)
}

/// The fragment that opens the session's challenge as a reader begins it.
pub(crate) fn unsolved(session: &Session, name: Option<&str>) -> String {
    let mut link = link(session, name);
    (link.file, link.acts, link.place) = (session.opened_file().clone(), Vec::new(), None);
    text(&link, Look::named(Depth::Story, None))
}

/// The link to the run. That of a reader's settings in a challenge has the challenge's own file; see [`settings`].
pub(crate) fn link(session: &Session, name: Option<&str>) -> FileLink {
    let mut link = FileLink::to_run(name.map(str::to_owned), session.recording(), Some(session.place()));
    if session.design().is_some() {
        (link.file, link.acts) = (session.opened_file().clone(), Vec::new());
    }
    link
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
    use ringside_sim::Act;

    #[test]
    fn a_built_in_scenario_goes_by_its_name_until_something_is_done_to_it() {
        let opened = || Session::open(scenarios::open("stale-read").expect("it is built in"), Vec::new());
        let mut session = opened();
        let shared =
            |session: &Session| fragment(session, Some("stale-read"), Look::named(Depth::Explore, None));
        assert_eq!(shared(&session), "#s=stale-read");
        session.go_to_time(Time::from_micros(23_000));
        assert_eq!(shared(&session), "#s=stale-read&at=23ms");
        assert_eq!(
            fragment(&session, Some("stale-read"), Look::named(Depth::Story, None)),
            "#s=stale-read&at=23ms&stage=story"
        );

        session.act(Act::Crash(NodeId(1)));
        let text = shared(&session);
        assert!(text.starts_with("#v1.") && text.len() < 600, "{text}");
        let link = Route::parse(&text).link.expect("it can be read");
        assert_eq!((&link.acts[..], &link.file), (session.recording().acts(), opened().recording().file()));
        assert_eq!(link.place, Some(session.place()));
    }

    #[test]
    fn what_was_last_shown_can_be_opened_without_the_session() {
        let mut session = Session::open(scenarios::open("stale-read").expect("it is built in"), Vec::new());
        remember(&session, Some("stale-read"), Look::named(Depth::Story, None));
        session.go_to_time(Time::from_micros(23_000));
        remember(&session, Some("stale-read"), Look::named(Depth::Explore, None));
        assert_eq!(last_shown().as_deref(), Some("#s=stale-read&at=23ms"));
        session.act(Act::Crash(NodeId(1)));
        remember(&session, Some("stale-read"), Look::named(Depth::Explore, None));
        assert_eq!(
            last_shown(),
            Some(fragment(&session, Some("stale-read"), Look::named(Depth::Explore, None)))
        );
    }

    #[test]
    fn a_scenario_of_ones_own_is_in_the_link() {
        let scenario = scenarios::empty().edited(|scenario| scenario.title = "Mine".to_owned());
        let text =
            fragment(&Session::open(scenario.clone(), Vec::new()), None, Look::named(Depth::Explore, None));
        assert_eq!(Route::parse(&text).link.map(|link| link.file), Some(scenario));
    }
}
