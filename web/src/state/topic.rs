//! The fragment of a topic: `#topic=hash-ring`, perhaps with `&stop=2` and the visitor's choices, such as `&tune=r=2`.

use super::route::clipped;
use crate::scenarios::{self, ESSENTIALS, TOPICS};
use ringside_player::{Session, Topic};
use ringside_sim::share::copied;

/// Whether a fragment asks for a topic, even for one that does not exist.
pub(crate) fn is_asked(fragment: &str) -> bool {
    copied::fragment(fragment).starts_with("topic=")
}

/// The topic that a fragment asks for, or a notice that there is no such one; `None` if it asks for something else.
pub(crate) fn asked(fragment: &str) -> Option<Result<Topic, String>> {
    let parts = copied::fragment(fragment);
    let mut parts = parts.strip_prefix("topic=")?.split('&');
    let name = parts.next()?;
    let stop = parts.find_map(|part| part.strip_prefix("stop=")).unwrap_or("1");
    let Some(file) = scenarios::open(name).filter(|_| ESSENTIALS.contains(&name)) else {
        let names = ESSENTIALS.join(", ");
        return Some(Err(format!("There is no topic “{}”. The topics are: {names}.", clipped(name))));
    };
    let index = stop.parse::<usize>().ok().and_then(|stop| stop.checked_sub(1));
    let wrong = || format!("“{}” is not a stop of a topic; write it like stop=2.", clipped(stop));
    let choices = copied::value(fragment, "tune").unwrap_or_default().replace('+', " ");
    Some(index.map(|index| Topic::new(name, file, index).with_choices(&choices)).ok_or_else(wrong))
}

/// The fragment that opens a topic at its first stop.
pub(crate) fn link(name: &str) -> String {
    format!("#topic={name}")
}

/// The fragment of a session's topic, stop and choices; `None` outside a topic.
pub(crate) fn shown(session: &Session) -> Option<String> {
    let mut fragment = link(session.name().filter(|_| session.is_topic())?);
    let choices = session.topic_choices().replace(' ', "+");
    fragment.extend((!choices.is_empty()).then(|| format!("&tune={choices}")));
    fragment.extend((session.topic_step() > 1).then(|| format!("&stop={}", session.topic_step())));
    Some(fragment)
}

/// The place of a session's topic among [`TOPICS`].
pub(crate) fn index(session: &Session) -> Option<usize> {
    TOPICS.iter().position(|(name, _)| session.is_topic() && session.name() == Some(name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_player::Intent;

    fn opened(fragment: &str) -> Option<String> {
        let mut session = Session::open(scenarios::empty(), Vec::new());
        session.handle(Intent::Topic(Some(asked(fragment)?.unwrap()))).unwrap();
        shown(&session)
    }

    #[test]
    fn every_topic_opens_at_the_stop_of_its_fragment() {
        for name in ESSENTIALS {
            for fragment in [link(name), format!("{}&stop=2", link(name))] {
                assert_eq!(opened(&fragment), Some(fragment));
            }
        }
        assert_eq!(opened("#topic=cap&amp;stop=99&utm_source=chat").as_deref(), Some("#topic=cap&stop=4"));
        assert_eq!(opened("#s=cap"), None);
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
            assert_eq!(opened(fragment).as_deref(), Some(fragment));
        }
    }

    #[test]
    fn a_wrong_name_or_stop_says_what_would_be_right() {
        let notice = |fragment| asked(fragment).unwrap().unwrap_err();
        assert!(
            notice("#topic=sandbox").starts_with("There is no topic “sandbox”. The topics are: hash-ring, ")
        );
        assert_eq!(notice("#topic=cap&stop=0"), "“0” is not a stop of a topic; write it like stop=2.");
    }
}
