//! Explains keys and terms: all of them in one dialog, and each term where a text first uses it.

use crate::components::widgets::dialog::Dialog;
use crate::components::widgets::markdown::plain;
use crate::hooks::use_page;
use crate::state::{OpenDialog, UiAction};
use yew::prelude::*;

/// Keys and what they do.
const KEYS: [(&str, &str); 19] = [
    ("Space", "plays and pauses"),
    ("← →", "step back and forward"),
    ("Shift with ← →", "bigger steps"),
    ("Home, End", "to the beginning, to the end"),
    ("↑ ↓", "through the messages in flight"),
    ("D", "drops the selected message"),
    ("H", "holds it"),
    ("B", "branches the run"),
    ("W", "puts the typed value"),
    ("R", "gets the typed key"),
    ("K", "crashes the selected node, or restarts it"),
    ("P", "starts a partition: Enter cuts, Esc cancels"),
    ("?", "shows this help"),
    ("Esc", "clears the selection; closes what is open"),
    ("Page Down, Page Up", "in a lesson or a lecture: next and previous"),
    ("Tab", "to the next control; a group of nodes or tabs is one stop"),
    ("Arrows, Home, End", "within nodes, tabs, sliders and lists"),
    ("Enter, Space", "on a node: selects it"),
    ("Enter", "in Key or Value: puts"),
];

/// Terms of the field, in alphabetical order.
pub(crate) const TERMS: [(&str, &str); 32] = [
    ("ack", "A message confirming that a write is stored."),
    ("anti-entropy", "Replicas compare Merkle trees in the background and copy what differs."),
    (
        "AP",
        "In CAP, answering during a partition at the risk of stale reads. It depends on the settings and the request, not on the store’s name.",
    ),
    (
        "CAP",
        "During a partition, a store cannot be both consistent (linearizable) and available on every side.",
    ),
    ("concurrent", "Two writes are concurrent if neither had seen the other."),
    (
        "consistent hashing",
        "Keys and nodes are hashed onto one ring, and a key belongs to the next token clockwise.",
    ),
    ("context", "What a client has seen of a key; a put that carries it supersedes that."),
    (
        "coordinator",
        "The node that serves a client’s request: it asks the replicas and counts their answers.",
    ),
    (
        "eventual consistency",
        "If writes stop and repairs can run, the replicas come to agree. It sets no deadline, and does not say that every write survives.",
    ),
    ("fallback", "A node further along the ring that stands in for an unreachable replica."),
    ("gossip", "Nodes regularly send a few peers what they know about every node."),
    ("heartbeat", "A counter that a running node keeps incrementing to show it is alive."),
    ("hint", "A write that a node keeps for an absent replica, apart from its own data."),
    ("hinted handoff", "A node sends its hint to the replica once that is back."),
    (
        "linearizable",
        "Acting like a single copy: each request takes effect at one moment while it is in flight.",
    ),
    ("Merkle tree", "Hashes of hashes over many keys: where two are equal, all keys below are equal."),
    ("partition", "The network lets messages pass only within groups of nodes."),
    (
        "phi",
        "How unusual a node’s silence is, given its earlier heartbeats. Above a threshold, it is suspected.",
    ),
    (
        "preference list",
        "The first N distinct nodes clockwise from a key’s position on the ring: its replicas.",
    ),
    ("quorum", "How many nodes must answer: R for a get, W for a put."),
    ("read repair", "A get sends the newer versions to the stale replicas that it heard from."),
    ("replica", "One of the N nodes that keep a key."),
    ("siblings", "Concurrent versions of a key: neither has seen the other, so both are kept."),
    ("simulated time", "The time inside the run. It stops while the run is paused."),
    ("sloppy quorum", "A quorum that also counts answers from fallbacks."),
    (
        "strong consistency",
        "Strictly, linearizability. It is also said of R + W > N, which guarantees less: with strict quorums, a get sees the last successful put.",
    ),
    ("suspected", "Considered down by a node, which may be wrong."),
    ("token", "A position on the ring where a node’s range ends."),
    ("tombstone", "The version that a delete leaves, so that older versions do not come back."),
    ("vector clock", "For each coordinator, the counter of its latest write that a version has seen."),
    ("version vector", "The exact name for a vector clock that counts only writes, as all here do."),
    ("virtual node", "One of a node’s many tokens."),
];

/// A text that explains each term at its first occurrence.
pub(crate) fn explained(text: &str) -> Html {
    let mut parts: Vec<Html> = Vec::new();
    let mut rest = text;
    let mut left: Vec<(&str, &str)> = TERMS.to_vec();
    loop {
        let next = left.iter().enumerate().filter_map(|(at, (term, _))| Some((find(rest, term)?, at)));
        // Of two terms that begin at the same place the longer one wins: “hinted handoff”, not “hint”.
        let next = next.min_by_key(|((from, to), _)| (*from, usize::MAX - to));
        let Some(((from, to), at)) = next else { break };
        let (_, meaning) = left.remove(at);
        parts.push(plain(&rest[..from]));
        parts.push(html! { <dfn title={meaning}>{ rest[from..to].to_owned() }</dfn> });
        rest = &rest[to..];
    }
    parts.push(plain(rest));
    html! { <>{ for parts }</> }
}

/// The byte range of a term in a text: only as a whole word, also in the plural.
fn find(text: &str, term: &str) -> Option<(usize, usize)> {
    let part_of_word = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '-');
    let mut from = 0;
    loop {
        let at = from + text[from..].find(term)?;
        let end = at + term.len();
        let end = if text[end..].starts_with('s') { end + 1 } else { end };
        if !part_of_word(text[..at].chars().next_back()) && !part_of_word(text[end..].chars().next()) {
            return Some((at, end));
        }
        from = at + term.len();
    }
}

/// The dialog of keys and terms, opened by `?` and from the menu.
#[function_component]
pub(crate) fn Help() -> Html {
    let page = use_page();
    let closed = Callback::from(move |()| page.dispatch(UiAction::Close(OpenDialog::Help)));
    html! {
        <Dialog class="help" name="Keys and terms" title="Keys and terms" {closed}>
            <div class="help-body" tabindex="0" role="region" aria-label="All keys and terms">
                <h3>{ "Keys" }</h3>
                <p class="quiet">{ "Space and ← → work anywhere, the others with the focus in the ring or the sequence diagram. Letters can be switched off in the menu." }</p>
                { list(&KEYS) }
                <h3>{ "Terms" }</h3>
                { terms() }
            </div>
        </Dialog>
    }
}

/// The dialog of the terms alone.
#[function_component]
pub(crate) fn Glossary() -> Html {
    let page = use_page();
    let closed = Callback::from(move |()| page.dispatch(UiAction::Close(OpenDialog::Glossary)));
    html! {
        <Dialog class="help" name="Glossary" title="Glossary" {closed}>
            <div class="help-body" tabindex="0" role="region" aria-label="All terms">{ terms() }</div>
        </Dialog>
    }
}

#[function_component]
pub(crate) fn GlossaryLink() -> Html {
    let page = use_page();
    let onclick = move |_| page.dispatch(UiAction::Show(OpenDialog::Glossary));
    html! { <button type="button" class="link" {onclick}>{ "Glossary" }</button> }
}

fn terms() -> Html {
    list(&TERMS)
}

fn list(lines: &[(&'static str, &'static str)]) -> Html {
    html! {
        <dl class="facts">
            { for lines.iter().map(|(word, meaning)| html! { <><dt>{ *word }</dt><dd>{ *meaning }</dd></> }) }
        </dl>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_found_as_words_and_as_plurals() {
        assert_eq!(find("It keeps 2 hints for C.", "hint"), Some((11, 16)));
        assert_eq!(find("hinted handoff", "hint"), None);
        assert_eq!(find("a pack of acks", "ack"), Some((10, 14)));
        assert_eq!(find("nothing of it", "hint"), None);
    }

    #[test]
    fn each_term_is_there_once_in_order_and_means_a_sentence() {
        for (at, (term, meaning)) in TERMS.iter().enumerate() {
            assert!(
                TERMS[..at].iter().all(|(other, _)| other.to_lowercase() < term.to_lowercase()),
                "{term}"
            );
            assert!(meaning.ends_with('.') && meaning.len() > 20, "{term}: {meaning}");
        }
    }
}
