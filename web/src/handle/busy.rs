//! Which intents take longer than a frame, and what the page says meanwhile.

use ringside_player::{Action, Intent, Restart, Seek, Session};
use ringside_sim::Setup;

pub(super) const LAYING_OUT: &str = "Busy: laying out a large ring …";
const REPLAYING: &str = "Busy: replaying the run up to here …";
const COMPARING: &str = "Busy: running the steps under other settings …";
const ON_THE_WAY: &str = "Busy: simulating up to that step …";
/// A ring of more tokens than this takes longer than a frame to lay out.
const BIG: u64 = 4_096;

/// Whether the ring takes longer than a frame to lay out.
pub(super) fn is_big(setup: &Setup) -> bool {
    setup.names.len() as u64 * u64::from(setup.vnodes) > BIG
}

/// Whether repeating the run on another ring takes noticeably long.
pub(crate) fn repeats_slowly(session: &Session) -> bool {
    session.returns_slowly() || is_big(session.recording().setup())
}

/// The status to paint before an intent; `None` if it is quick.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other intents are quick")]
pub(super) fn notice(session: &Session, intent: &Intent) -> Option<&'static str> {
    let is_unfinished = !session.recording().finished();
    match intent {
        Intent::Do(action) => before(session, action),
        Intent::Undo => session.acts_slowly().then_some(REPLAYING),
        Intent::Seek(Seek::End) => is_unfinished.then_some("Busy: simulating up to the end …"),
        Intent::Seek(Seek::AllSteps) => is_unfinished.then_some("Busy: simulating the run …"),
        Intent::Seek(Seek::Stop(number)) => session.is_far(Some(*number)).then_some(ON_THE_WAY),
        Intent::Seek(Seek::NextStop | Seek::NextSlide) | Intent::NextInLesson => {
            (session.lesson().is_some() && session.is_far(None)).then_some(ON_THE_WAY)
        }
        _ => None,
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions add to the run")]
fn before(session: &Session, action: &Action) -> Option<&'static str> {
    let setup = session.recording().setup();
    match action {
        Action::EndComparison
        | Action::ChooseBranch(_)
        | Action::RenameBranch(..)
        | Action::RemoveBranch(_) => None,
        Action::Compare(_) => {
            (session.returns_slowly() || !session.recording().finished()).then_some(COMPARING)
        }
        Action::Set(_) if session.compares_settings() => session.returns_slowly().then_some(COMPARING),
        Action::Join(..) if is_big(setup) => Some(LAYING_OUT),
        Action::Ring(_) => {
            repeats_slowly(session).then_some("Busy: restarting the run and replaying it up to here …")
        }
        Action::Restart(Restart::Nodes(to) | Restart::Tokens(to)) => {
            let most_tokens = u64::from(*to) * u64::from(setup.vnodes).max(setup.names.len() as u64);
            (most_tokens > BIG).then_some(LAYING_OUT)
        }
        Action::Restart(Restart::TokensAtStop(_)) => Some("Busy: laying out a ring …"),
        Action::Restart(_) | Action::StartOver => is_big(setup).then_some(LAYING_OUT),
        _ => session.acts_slowly().then_some(REPLAYING),
    }
}
