//! The clients' cards: an old answer never looks current, and a card says nothing false about its answer.

use ringside_core::NodeId;
use ringside_sim::{NodeState, Op};

use super::super::reading::{Reading, replies, shows, succeeded, value};
use super::{Checked, Picture};

/// `own` is the request that the scene is about.
pub(super) fn check(picture: &Picture<'_>, own: Option<&Op>, checked: &mut Checked) {
    let reading = picture.reading;
    let now = reading.now.position;
    let begun = || reading.run.trace().requests().iter().filter(|op| op.start_at <= now);
    let is_latest = |op: &Op| !begun().any(|later| later.client == op.client && later.start_at > op.start_at);
    let is_aside = |op: &Op| own.is_some_and(|own| own.client != op.client && picture.cards.contains(&own));
    for get in begun().filter(|op| !op.kind.is_write() && succeeded(op, now) && is_latest(op) && is_aside(op))
    {
        let is_later = |put: &&Op| succeeded(get, put.start_at) && succeeded(put, now);
        let has_card = picture.cards.contains(&get);
        let detail = || format!("{} still has its card", get.id);
        if reading.writes(&get.key).iter().any(is_later) {
            checked.expect("an answer before a later put", !has_card, detail);
        } else if reading.now.nodes[get.via.index()].state == NodeState::Down {
            checked.expect("an answer of a node that is down", !has_card, detail);
        } else if has_lost_its_quorum(reading, get) {
            checked.expect("an answer of a quorum that is down", !has_card, detail);
        } else if has_card {
            checked.cases.insert("an answer that is still current");
        }
    }

    for put in begun().filter(|op| op.kind.is_write() && succeeded(op, now) && is_latest(op) && is_aside(op))
    {
        // The write that a get has missed or found is shown with that get.
        let is_superseded =
            reading.writes(&put.key).iter().any(|it| succeeded(it, now) && reading.supersedes(it, put));
        if is_superseded && own.is_some_and(|own| own.kind.is_write() || own.key != put.key) {
            checked.expect("a superseded put", !picture.cards.contains(&put), || {
                format!("{} has a card", put.id)
            });
        }
    }

    let gets = picture.cards.iter().filter(|op| !op.kind.is_write());
    let missed: Vec<&Op> = gets.flat_map(|get| reading.missed(get)).collect();
    for named in picture.texts().filter_map(|text| Some(text.split_once("misses ")?.1)) {
        let is_missed = |write: &&Op| value(write).map_or(named == "the delete", |value| shows(named, value));
        checked
            .expect("a missed write", missed.iter().any(is_missed), || format!("no answer misses {named:?}"));
    }
    for put in picture.cards.iter().filter(|op| op.kind.is_write() && succeeded(op, now)) {
        let others: Vec<&str> =
            reading.returned(put).into_iter().filter(|it| it != put).filter_map(value).collect();
        let shows_others = |shown: &str| match others[..] {
            [only] => shows(shown, only),
            _ => shown == format!("{} siblings", others.len()),
        };
        // A narrow card has the answer on two or three lines.
        let texts: Vec<&str> = picture.texts().collect();
        let joined: Vec<String> =
            texts.windows(2).chain(texts.windows(3)).map(|lines| lines.join(" ")).collect();
        let mut shown = picture.texts().chain(joined.iter().map(String::as_str)).filter_map(|text| {
            match reading.last_write_wins() {
                true => text.strip_circumfix("ok, but ", " wins"),
                false => text.strip_prefix("ok, kept beside "),
            }
        });
        if !others.is_empty() && own == Some(*put) {
            // A card without room for a long value leaves it to the nodes, and the narrowest card does so with any value.
            let unnamed = if reading.last_write_wins() { "ok, but discarded" } else { "ok, as a sibling" };
            let is_unnamed =
                others[0].len() > 14 && texts.contains(&unnamed) || joined.iter().any(|it| it == unnamed);
            let is_told = shown.any(shows_others) || is_unnamed;
            checked.expect("a put beside other values", is_told, || format!("{others:?} among {texts:?}"));
        }
    }
}

/// Whether the replicas that a get did not count are too few to replace those of its repliers that are down.
fn has_lost_its_quorum(reading: &Reading<'_>, get: &Op) -> bool {
    let is_down = |node: &NodeId| reading.now.nodes[node.index()].state == NodeState::Down;
    let counted = replies(get);
    let mut spare = reading.replicas(&get.key);
    spare.retain(|node| !counted.contains(node) && !is_down(node));
    counted.into_iter().filter(is_down).count() > spare.len()
}
