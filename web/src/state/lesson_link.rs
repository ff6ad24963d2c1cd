//! The fragment of a built-in lesson: `#topic=hash-ring`, perhaps with `&stop=2` and the visitor's choices, such as `&tune=r=2`.

use super::Depth;
use super::route::Route;
use crate::scenarios;
use ringside_player::Session;
use ringside_sim::lesson::Way;
use ringside_sim::share::copied;

/// Whether a fragment opens a built-in lesson in this form, and not in the workbench. Such a URL follows the lesson's steps.
pub(crate) fn is_asked(fragment: &str) -> bool {
    copied::fragment(fragment).starts_with("topic=") && {
        let route = Route::parse(fragment);
        route.scenario.is_some() && route.depth == Depth::Story
    }
}

/// The fragment that opens a lesson at its beginning.
pub(crate) fn to(name: &str) -> String {
    format!("#topic={name}")
}

/// The fragment of a session's step and choices; `None` unless it shows a built-in lesson as that is written.
pub(crate) fn of(session: &Session) -> Option<String> {
    let is_plain = !session.is_workbench() && session.chosen_view().is_none() && session.lesson().is_some();
    let name = session.name().filter(|name| is_plain && scenarios::stops(name) > 0)?;
    let mut fragment = to(name);
    let choices = session.lesson_choices().replace(' ', "+");
    let step = session.shown_step();
    fragment.extend((!choices.is_empty()).then(|| format!("&tune={choices}")));
    fragment.extend((step > scenarios::first_step(name)).then(|| format!("&stop={step}")));
    Some(fragment)
}

/// As [`of`], if that fragment opens exactly what the session shows: a stop of a run without manual actions.
pub(crate) fn exact(session: &Session) -> Option<String> {
    let is_built_in =
        || session.name().and_then(scenarios::open).as_ref() == Some(session.recording().file());
    let follows_task = session.lesson()?.stops[..session.lesson_step().saturating_sub(1)]
        .iter()
        .any(|stop| stop.task.as_ref().is_some_and(|task| !matches!(task.way, Way::Select(_))));
    let is_as_written =
        session.stop_here().is_some() && session.recording().acts().is_empty() && !follows_task;
    of(session).filter(|_| is_as_written && is_built_in())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_player::{Intent, Past, Seek};

    fn opened(fragment: &str) -> Session {
        let (bookmark, notice) = Route::parse(fragment).bookmark();
        assert_eq!(notice, None);
        let mut session = Session::of_bookmark(&bookmark, Past::default());
        session.handle(Intent::Resume(Box::new(bookmark))).unwrap();
        assert!(!session.warns(), "{}", session.status());
        session
    }

    #[test]
    fn every_lesson_opens_at_the_stop_of_its_fragment() {
        for name in scenarios::lessons().chain(["gossip"]) {
            for fragment in [to(name), format!("{}&stop=2", to(name))] {
                assert_eq!(of(&opened(&fragment)), Some(fragment));
            }
        }
        let altered = opened("#topic=cap&amp;stop=99&utm_source=chat");
        assert_eq!(of(&altered).as_deref(), Some("#topic=cap&stop=4"));
        assert_eq!(of(&opened("#s=cap")), None);
    }

    #[test]
    fn an_essential_lesson_begins_at_its_first_stop_and_a_deeper_one_with_its_introduction() {
        assert_eq!(["cap", "gossip", "unknown"].map(|name| opened(&to(name)).lesson_step()), [1, 1, 0]);
    }

    #[test]
    fn a_fragment_has_the_choices_at_any_stop() {
        for fragment in [
            "#topic=quorum-overlap&tune=r=2+w=1&stop=5",
            "#topic=write-path&tune=down=A,D&stop=2",
            "#topic=write-path&tune=down=",
            "#topic=hash-ring&tune=token.F=60&stop=4",
            "#topic=load-balance&tune=vnodes=8",
        ] {
            assert_eq!(exact(&opened(fragment)).as_deref(), Some(fragment));
        }
    }

    #[test]
    fn a_step_after_a_task_has_no_exact_fragment_since_that_would_do_the_task() {
        let mut session = opened("#topic=unknown&stop=3");
        assert!(exact(&session).is_some());
        session.handle(Seek::Stop(3)).unwrap();
        assert_eq!(exact(&session), None);
    }

    #[test]
    fn a_wrong_name_or_stop_says_what_would_be_right() {
        let notice = |fragment| Route::parse(fragment).bookmark().1.unwrap();
        assert!(notice("#topic=sandbox").starts_with("There is no lesson “sandbox”. The course has: "));
        assert!(
            !is_asked("#topic=sandbox") && !is_asked("#topic=cap&stage=explore") && is_asked("#topic=cap")
        );
        assert_eq!(notice("#topic=cap&stop=0"), "“0” is not a step of a lesson; write it like stop=2.");
    }
}
