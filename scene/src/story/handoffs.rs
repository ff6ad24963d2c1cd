//! The captions of hinted handoffs. Consecutive handoffs share one, so that playback does not wait for the same sentence again.

use super::requests::distinct;
use super::{Beat, Scene, Subject};
use crate::View;
use crate::facts::belief::Beliefs;
use crate::facts::hint::former_owner;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use ringside_core::{Message, Note};
use ringside_sim::{MessageId, MessageRecord, Trace};

impl<'a> Scene<'a> {
    /// The hints of the consecutive handoffs that the scene's handoff `own` is one of, in the story's order.
    pub(super) fn handoffs(&self, own: MessageId) -> Vec<&'a MessageRecord> {
        let hint = |beat: &Beat| {
            let Subject::Handoff(id) = beat.subject else { return None };
            beat.say.is_none().then_some(id)
        };
        let (past, ahead) = self.story.around(self.beat.position);
        let mut ids: Vec<MessageId> = past.iter().rev().map_while(hint).collect();
        ids.reverse();
        ids.extend(ahead.iter().map_while(hint));
        ids.dedup();
        if !ids.contains(&own) {
            ids = vec![own];
        }
        ids.into_iter().map(|id| self.view.trace().message(id)).collect()
    }
}

/// The caption of a scene about the message `id`, which replays hints.
pub(crate) fn caption(scene: &Scene<'_>, id: MessageId) -> Option<Sentence> {
    let view = &View { position: scene.beat.position, ..scene.view };
    let own = view.trace().message(id);
    let hearsay = hearsay(scene, own);
    let caption =
        of_several(view, &scene.handoffs(id), hearsay.clone()).or_else(|| of_one(view, own, hearsay))?;
    Some(match former_owner(view, own) {
        Some(gone) => {
            let why =
                format!("{} is no longer a member, so its hints go to the key’s replicas.", view.name(gone));
            Sentence::new(caption.lead, why)
        }
        None => caption,
    })
}

/// Says who has told a hint's holder of its owner. The gossip that sets off a handoff has no beat of its own.
fn hearsay(scene: &Scene<'_>, hint: &MessageRecord) -> Option<String> {
    let owner = hint.envelope.to;
    let tiding = scene.tiding_of_beat().filter(|it| it.about.contains(&owner) && it.from != owner)?;
    let [holder, owner, sender] = [hint.envelope.from, owner, tiding.from].map(|node| scene.view.name(node));
    scene.shows_beliefs().then(|| format!("{holder} has heard of {owner} from {sender}."))
}

/// The caption that these handoffs share; `None` if all take the same way.
fn of_several(view: &View<'_>, hints: &[&MessageRecord], hearsay: Option<String>) -> Option<Sentence> {
    let way = |hint: &&MessageRecord| {
        format!("{} to {}", view.name(hint.envelope.from), view.name(hint.envelope.to))
    };
    let mut ways: Vec<String> = hints.iter().map(way).collect();
    ways.dedup();
    let ways = (ways.len() > 1).then(|| text::list(ways))?;
    let skipped = hints.iter().find_map(|hint| skipped(view, hint));
    if hints.iter().any(|hint| hint.fate.is_none_or(|fate| fate.position > view.position)) {
        return Some(Sentence::new(
            format!("Hints are replayed from {ways}."),
            skipped.or(hearsay).unwrap_or_default(),
        ));
    }
    let effective = hints.iter().filter(|hint| merges(view.trace(), hint).any(|changed| changed));
    let rest = match &distinct(effective.map(|hint| hint.envelope.to))[..] {
        [] => "That changed no replica.".to_owned(),
        updated => skipped.unwrap_or_else(|| format!("That updated {}.", text::few(view, updated))),
    };
    Some(Sentence::new(format!("Hints were replayed from {ways}."), rest))
}

/// The caption of one handoff: while it is in flight, or once it has arrived or been lost.
fn of_one(view: &View<'_>, message: &MessageRecord, hearsay: Option<String>) -> Option<Sentence> {
    let Message::Hint { hints, .. } = &message.envelope.message else { return None };
    let holder = view.name(message.envelope.from);
    let owner = view.name(message.envelope.to);
    let kept = if hints.len() == 1 { "its hint".to_owned() } else { format!("{} hints", hints.len()) };
    let Some(fate) = message.fate.filter(|fate| fate.position <= view.position) else {
        let is_back = view.snapshot.reachable(message.envelope.from, message.envelope.to);
        let rest = skipped(view, message)
            .or(hearsay)
            .or_else(|| is_back.then(|| format!("{owner} is reachable again.")))
            .unwrap_or_default();
        return Some(Sentence::new(format!("{holder} replays {kept} to {owner}."), rest));
    };
    let merged = |wanted| merges(view.trace(), message).filter(|changed| *changed == wanted).count();
    let rest = match (merged(true), merged(false)) {
        _ if fate.lost.is_some() => "The message was lost.".to_owned(),
        (0, 0) => format!("{owner} did not take it."),
        (0, _) => format!("That changed nothing at {owner}."),
        _ if let Some(skipped) = skipped(view, message) => skipped,
        (1, _) => format!("{owner} now has the write it missed."),
        _ => format!("{owner} now has the writes it missed."),
    };
    Some(Sentence::new(format!("{holder} replayed {kept} to {owner}."), rest))
}

/// Says why the latest write has skipped a hint's owner, if a belief was the cause.
fn skipped(view: &View<'_>, hint: &MessageRecord) -> Option<String> {
    Beliefs::behind_handoff(view, hint).map(|beliefs| beliefs.in_retrospect(view))
}

/// For each hint that the owner takes from a message, whether it changes the owner's copy.
fn merges(trace: &Trace, message: &MessageRecord) -> impl Iterator<Item = bool> {
    let arrival = message.fate.and_then(|fate| trace.event(fate.position));
    let notes = arrival.into_iter().flat_map(|event| &event.notes);
    notes.filter_map(|note| if let Note::HintMerged { changed, .. } = note { Some(*changed) } else { None })
}
