//! Siblings have a cause: a caption names the write that a client had not seen, or else the setting that kept it.

use ringside_core::{Key, Versions};
use ringside_scene::Scene;
use ringside_sim::Op;

use super::super::reading::client_of;
use super::super::reading::{Reading, shows, succeeded, value};
use super::Checked;

/// The end of every sentence that gives the cause of siblings.
pub(crate) const KEPT: [&str; 2] = [", so both are kept.", ", so that is kept too."];

/// Whether a reason holds for a later write and the earlier one that is kept.
type Reason = fn(&Reading<'_>, &Op, &Op) -> bool;

/// The words between the client and the earlier write, for each reason.
const REASONS: [(&str, Reason); 5] = [
    (" had not seen ", |reading, write, kept| !has_received(reading, write, kept) && !covers(write, kept)),
    (" had no ack for ", |_, write, kept| write.client == kept.client && !succeeded(kept, write.start_at)),
    (" sent no context to replace ", |_, write, _| {
        write.carried.as_ref().is_none_or(|it| it.vector().is_empty())
    }),
    (" sent a context without ", |_, write, kept| write.carried.is_some() && !covers(write, kept)),
    (" had seen ", |_, write, kept| covers(write, kept)),
];

/// A request whose answer has siblings has their cause in its caption, and a cause that any caption gives is true.
pub(super) fn check_caption(scene: &Scene<'_>, reading: &Reading<'_>, checked: &mut Checked) {
    let caption = scene.caption().whole();
    let (explanation, gone) = caption.split_once(" Later writes have superseded ").unwrap_or((&caption, ""));
    let stated = KEPT
        .iter()
        .find_map(|end| explanation.strip_suffix(end))
        .map(|text| text.rsplit(". ").next().unwrap_or(text));
    if let (Some(clause), Some(key)) = (stated, scene.view().key()) {
        let reason = true_reason(reading, key, clause);
        checked.expect(reason.unwrap_or("a cause of siblings"), reason.is_some(), || caption.clone());
    }
    let is_answered_write = |op: &&Op| op.kind.is_write() && succeeded(op, scene.beat().position());
    let is_answer = matches!(scene.step(), None | Some(4)) && reading.followed.is_some();
    if let Some(put) = scene.view().op().filter(is_answered_write).filter(|_| is_answer && stated.is_some()) {
        let is_right = names_superseded_writes(reading, put, stated.unwrap_or_default(), gone);
        checked.expect("siblings that are gone", is_right, || caption.clone());
    }
    let is_told = scene.path_of_subject().is_some() && scene.said().is_none();
    if let Some(op) = scene.view().op().filter(|op| is_told && succeeded(op, scene.beat().position()))
        && reading.returned(op).len() > 1
    {
        checked.expect("siblings in an answer", stated.is_some(), || caption.clone());
    }
}

/// Whether the list `gone` has exactly those values of a cause's `clause` that some node has a superseding write for.
fn names_superseded_writes(reading: &Reading<'_>, put: &Op, clause: &str, gone: &str) -> bool {
    let has = |text: &str, write: &Op| {
        text.split([' ', ',', '.']).any(|word| value(write).is_some_and(|value| shows(word, value)))
    };
    let kept: Vec<&Op> = reading.run.setup().nodes().flat_map(|node| reading.kept(node, &put.key)).collect();
    let mut named = reading.writes(&put.key).into_iter().filter(|write| has(clause, write));
    named.all(|write| has(gone, write) == kept.iter().any(|later| reading.beats(later, write)))
}

/// The words of the reason in a clause such as `Alice had not seen Bob’s rice when putting tea`, if it is true of two writes.
pub(crate) fn true_reason(reading: &Reading<'_>, key: &Key, clause: &str) -> Option<&'static str> {
    let (words, reason) = REASONS.into_iter().find(|(words, _)| clause.contains(words))?;
    let (client, mut rest) = clause.split_once(words)?;
    if let Some((before, clocks)) = rest.strip_suffix(" cannot tell").and_then(|it| it.rsplit_once(", but "))
    {
        let config = &reading.now.config;
        let names_settings = clocks.contains("plain") == (config.versions == Versions::Plain)
            && clocks.contains("limit") == (config.clock_limit > 0);
        rest = names_settings.then_some(before)?;
    }
    let (kept, occasion) = rest.split_once(" when ").map_or((rest, None), |(kept, when)| (kept, Some(when)));
    let is_later = |write: &&&Op| {
        is_client(client, write)
            && occasion.is_none_or(|occasion| match (value(write), occasion.strip_prefix("putting ")) {
                (Some(value), Some(shown)) => shows(shown, value),
                (value, _) => value.is_none() && occasion == "deleting",
            })
    };
    let writes = reading.writes(key);
    let is_true = writes.iter().filter(is_later).any(|write| {
        let mut earlier = writes.iter().filter(|other| other.dot.map(|it| it.1) < write.dot.map(|it| it.1));
        earlier.any(|other| names(reading, kept, other) && reason(reading, write, other))
    });
    is_true.then_some(words.trim())
}

fn is_client(name: &str, op: &Op) -> bool {
    name.to_lowercase().trim_start_matches("the ") == client_of(op).to_lowercase()
}

/// Whether words such as `Bob’s rice`, `the delete` or `A:3` name a write.
fn names(reading: &Reading<'_>, words: &str, write: &Op) -> bool {
    let (owner, content) = words.split_once("’s ").map_or((None, words), |(owner, it)| (Some(owner), it));
    let is_its_dot = write.dot.is_some_and(|(dot, _)| {
        let actor = reading.run.labels().get(dot.actor.node);
        words.replace('′', "") == format!("{actor}:{}", dot.counter)
    });
    let has_content = value(write).map_or(content.ends_with("delete"), |value| shows(content, value));
    is_its_dot || has_content && owner.is_none_or(|owner| is_client(owner, write))
}

fn covers(write: &Op, kept: &Op) -> bool {
    kept.write.is_some_and(|id| write.saw.contains(id))
}

/// Whether the client of `write` had received `kept` in an answer before.
fn has_received(reading: &Reading<'_>, write: &Op, kept: &Op) -> bool {
    let mut own = reading.run.trace().ops().iter().filter(|op| op.client == write.client);
    own.any(|op| succeeded(op, write.start_at - 1) && reading.returned(op).contains(&kept))
}
