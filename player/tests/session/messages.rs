//! Manual actions on a single message.

use crate::common::{Visit, put};
use crate::sandbox;
use ringside_core::Kind;
use ringside_player::{Action, Intent, Seek, Session};
use ringside_sim::{Deed, MessageId, Recording};

/// The numbers of the writes to the node that the first write goes to.
fn writes(session: &Session) -> Vec<MessageId> {
    let messages = session.recording().trace().messages();
    let write = |at: &usize| messages[*at].envelope.message.kind() == Kind::Write;
    let all: Vec<usize> = (0..messages.len()).filter(write).collect();
    let to = messages[all[0]].envelope.to;
    let same = all.into_iter().filter(|at| messages[*at].envelope.to == to);
    same.map(|at| MessageId(at as u32)).collect()
}

#[test]
fn the_later_of_two_writes_arrives_first_and_the_judges_see_what_a_replay_sees() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send_paused(put("cart", "eggs"));
    let writes = writes(&session);
    let (earlier, later) = (writes[0], writes[1]);
    let (here, kept) = (session.position(), session.branches().len());
    session.send(Action::OnMessage(later, Deed::Deliver));
    let fate = |session: &Session, id: MessageId| {
        session.recording().trace().message(id).fate.map(|fate| fate.position)
    };
    assert_eq!(fate(&session, later), Some(here + 2), "the act, then the message");
    assert_eq!(session.position(), here + 2);
    assert!(fate(&session, earlier) > fate(&session, later));
    assert_eq!(session.branches().len(), kept + 1, "the other future is kept");

    let acts = session.recording().acts().to_vec();
    let mut replay = Recording::open(session.recording().file().clone(), acts);
    replay.run_to_end();
    session.send(Seek::TowardsEnd);
    assert_eq!(replay.digest(), session.recording().digest());
    assert_eq!(replay.judge(replay.len()), session.recording().judge(session.position()));
    session.send(Intent::Undo);
    assert_eq!((session.position(), session.branches().len()), (here, kept));
}

#[test]
fn a_message_that_is_gone_is_refused_in_a_sentence_and_nothing_happens() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    let id = writes(&session)[0];
    assert_eq!(session.hold_or_release(id), Some(Deed::Hold));
    session.send_paused(Action::OnMessage(id, Deed::Hold));
    assert_eq!(session.hold_or_release(id), Some(Deed::Release));
    session.send(Action::OnMessage(id, Deed::Deliver));
    assert_eq!(session.hold_or_release(id), None);
    let (position, acts) = (session.position(), session.recording().acts().len());
    let refusal = session.handle(Action::OnMessage(id, Deed::Drop)).unwrap_err();
    assert!(refusal.reason().contains("is not in flight here"), "{refusal}");
    assert_eq!((session.position(), session.recording().acts().len()), (position, acts));
}
