//! Sentences about actions other than requests.

use super::{Sentence, settings};
use crate::View;
use crate::facts::sites::{self, Grouped};
use crate::narration::{shortfalls, text};
use ringside_core::{NodeId, Note, Span};
use ringside_sim::faults::Fault;
use ringside_sim::{
    Act, Deed, LinkChange, Matcher, MessageId, MessageRecord, NetworkChange, Ratio, Workload, plural,
};

/// The remark that follows the news of a skewed or drifting wall clock.
const CLOCK: &str = "Only last-write-wins looks at wall clocks; timeouts do not.";

pub(super) fn action(view: &View<'_>, act: &Act) -> Sentence {
    match act {
        Act::Operation(operation) => Sentence::new(
            format!("{} asks {}.", text::client_first(&operation.client), view.name(operation.via)),
            "",
        ),
        Act::Crash(node) => crash(view, *node),
        Act::Restart(node) if !is_down(view, *node) => {
            Sentence::new(format!("{} is already up.", view.name(*node)), "")
        }
        Act::Restart(node) if view.setup().sync.is_some() => {
            restart(view, *node, " restarts.", "Any write that it had not synced is gone.")
        }
        Act::Restart(node) => restart(view, *node, " restarts.", "Its disk is intact."),
        Act::Wipe(node) => restart(
            view,
            *node,
            " restarts with an empty disk.",
            "Every copy it held is lost, unless another node has one.",
        ),
        Act::RestartOld(node) => restart(
            view,
            *node,
            " restarts from an old snapshot.",
            "It has the data from its previous start, and nothing written since.",
        ),
        Act::Partition(groups) => partition(view, groups),
        Act::Link(change) => link(view, change),
        Act::Heal => heal(),
        Act::Hold(matcher) => Sentence::new(
            format!("From now on {} are held back.", matching(view, matcher, 2)),
            "They wait at their senders until they are released.",
        ),
        Act::Release(_) if !releases(view) => Sentence::new("No held messages were left.", ""),
        Act::Release(matcher) => {
            let lead = if *matcher == Matcher::default() {
                "All held messages are released.".to_owned()
            } else {
                text::capital(&format!("{} that were held back are released.", matching(view, matcher, 2)))
            };
            Sentence { lead, rest: "They leave in the order in which they were sent.".to_owned() }
        }
        Act::Drop { matcher, count } => next(view, matcher, *count, "be lost", ""),
        Act::Duplicate { matcher, count } => {
            next(view, matcher, *count, "be sent twice", "Each copy has its own delay.")
        }
        Act::Corrupt { matcher, count } => next(
            view,
            matcher,
            *count,
            "be corrupted",
            "The receiver detects the bad checksum and discards the message.",
        ),
        Act::Replay { .. } => replay(view),
        Act::Pause(node) => pause(view, *node),
        Act::Resume(node) => resume(view, *node),
        Act::Workload(load) => workload(view, load),
        Act::StopWorkloads => stop_workloads(),
        Act::Network(change) => network(change),
        Act::Slow { node, factor } => slow(view, *node, *factor),
        Act::Skew { node, by } => skew(view, *node, *by),
        Act::Drift { node, millionths } => drift(view, *node, *millionths),
        Act::Set(change) => settings::set(change),
        Act::Repair(node) => repair(view, *node),
        // `members::action` narrates membership actions, since it needs the event's notes.
        Act::Join(_) | Act::Leave(_) | Act::Abort(_) | Act::Replace { .. } | Act::Remove(_) => {
            Sentence::default()
        }
        Act::Note => note(view),
        Act::ToMessage { message, deed } => one_message(view, *message, *deed),
    }
}

/// Whether the node was crashed before the action at the view's position.
fn is_down(view: &View<'_>, node: NodeId) -> bool {
    let mut periods = view.recording.faults().all().iter();
    periods.any(|period| period.fault == Fault::Down(node) && period.covers(view.position.saturating_sub(1)))
}

/// Whether the action at the view's position has released any held message.
fn releases(view: &View<'_>) -> bool {
    let is_released = |record: &MessageRecord| {
        let ways = record.earlier.iter().map(|(travel, _)| travel).chain(&record.travel);
        record.sent_at < view.position && ways.into_iter().any(|travel| travel.from_at == view.position)
    };
    view.trace().messages().iter().any(is_released)
}

/// Narrates a replay. The messages that were sent again are taken from the event, not from the action.
fn replay(view: &View<'_>) -> Sentence {
    let again = super::latest(view).map_or(&[][..], |event| &event.sent);
    let first = again.first().map(|id| view.trace().message(*id));
    let Some(first) = first else {
        return Sentence::new("Nothing to replay: no such message was ever sent.", "");
    };
    let matcher = Matcher {
        kind: Some(first.envelope.message.kind()),
        from: Some(first.envelope.from),
        to: Some(first.envelope.to),
    };
    let lead = match again.len() {
        1 => format!("The {} is sent again.", matching(view, &matcher, 1)),
        more => format!("{more} earlier messages are sent again."),
    };
    Sentence { lead, rest: "The receiver cannot tell a late message from a new one.".to_owned() }
}

fn heal() -> Sentence {
    Sentence::new("The network is healed.", "Messages pass on every link; what was lost stays lost.")
}

fn stop_workloads() -> Sentence {
    Sentence::new("The workloads stop.", "They make no more requests; those in flight continue.")
}

fn pause(view: &View<'_>, node: NodeId) -> Sentence {
    Sentence::new(
        format!("{} is paused.", view.name(node)),
        "It does nothing until it is resumed; incoming messages and timeouts are queued.",
    )
}

fn resume(view: &View<'_>, node: NodeId) -> Sentence {
    Sentence::new(format!("{} resumes.", view.name(node)), "It first processes its queue, in order.")
}

fn crash(view: &View<'_>, node: NodeId) -> Sentence {
    let disk = match view.setup().sync {
        None => "Data on its disk survives".to_owned(),
        Some(every) => {
            let every = every.to_string();
            format!("It syncs every {every}: synced data survives, later writes are lost")
        }
    };
    Sentence::new(
        format!("{} crashes.", view.name(node)),
        format!("{disk}; the requests it was coordinating are gone."),
    )
}

fn restart(view: &View<'_>, node: NodeId, starts: &str, disk: &str) -> Sentence {
    Sentence::new(format!("{}{starts}", view.name(node)), disk)
}

fn network(change: &NetworkChange) -> Sentence {
    let mut news = Vec::new();
    let share = |ratio: Ratio, one: &str, more: &str| {
        let verb = if ratio.numerator == 1 { one } else { more };
        format!("{} of {} messages {verb} on average", ratio.numerator, ratio.denominator)
    };
    if let Some(loss) = change.loss {
        news.push(match loss {
            Ratio::ZERO => "no message is lost".to_owned(),
            some => share(some, "is lost", "are lost"),
        });
    }
    if let Some(duplicate) = change.duplicate {
        news.push(match duplicate {
            Ratio::ZERO => "none arrives twice".to_owned(),
            some => share(some, "arrives twice", "arrive twice"),
        });
    }
    if let Some(delay) = &change.delay {
        news.push(format!("messages take {}", text::takes(delay)));
    }
    let rest = "A link with its own settings keeps its delay and loss.";
    Sentence::new(format!("From now on {}.", text::list(news)), rest)
}

fn slow(view: &View<'_>, node: NodeId, factor: u32) -> Sentence {
    let name = view.name(node);
    if factor == 1 {
        return Sentence::new(format!("{name} is back to normal speed."), "");
    }
    let factor = factor.to_string();
    Sentence::new(format!("Messages from and to {name} now take {factor} times as long."), "")
}

fn skew(view: &View<'_>, node: NodeId, by: i64) -> Sentence {
    let size = Span::from_micros(by.unsigned_abs()).to_string();
    let way = if by < 0 { "back" } else { "ahead" };
    Sentence::new(format!("The wall clock of {} jumps {way} by {size}.", view.name(node)), CLOCK)
}

fn drift(view: &View<'_>, node: NodeId, millionths: i32) -> Sentence {
    let name = view.name(node);
    if millionths == 0 {
        return Sentence::new(
            format!("The wall clock of {name} stops drifting."),
            "It keeps its current offset.",
        );
    }
    let way = if millionths < 0 { "loses" } else { "gains" };
    let each = Span::from_micros(u64::from(millionths.unsigned_abs())).to_string();
    Sentence::new(format!("The wall clock of {name} {way} {each} a second from now on."), CLOCK)
}

fn repair(view: &View<'_>, node: NodeId) -> Sentence {
    if let Some(sentence) = shortfalls::of_blocked_repair(view, node) {
        return sentence;
    }
    let begins = |note: &Note| matches!(note, Note::ExchangeBegins { .. });
    if view.trace().event(view.position).is_some_and(|event| !event.notes.iter().any(begins)) {
        let why = if view.runs(node) {
            "shares no range with another node".to_owned()
        } else {
            text::condition(view, node)
        };
        return Sentence::new(
            format!("The repair of {} does not run.", view.name(node)),
            format!("It {why}."),
        );
    }
    Sentence::new(
        format!("{} is asked to compare its data with its peers.", view.name(node)),
        "It sends each peer the root hash of the Merkle tree over the keys they share.",
    )
}

/// Narrates an action on the single message `id`. Such an action has no effect if the message is not in flight.
fn one_message(view: &View<'_>, id: MessageId, deed: Deed) -> Sentence {
    let records = view.trace().messages();
    let is_in_flight = |record: &&MessageRecord| {
        record.sent_at < view.position && record.fate.is_none_or(|fate| fate.position >= view.position)
    };
    let Some(record) = records.get(id.0 as usize).filter(is_in_flight) else {
        return Sentence::new(
            format!("Message {} is not in flight: nothing happens.", id.0),
            "It has arrived, or was lost, or is not sent yet.",
        );
    };
    let from = view.name(record.envelope.from);
    let to = view.name(record.envelope.to);
    let the = format!("The {} from {from} to {to}", text::message(view.trace(), &record.envelope.message));
    match deed {
        Deed::Deliver => Sentence::new(
            format!("{the} is next."),
            "It is delivered manually, ahead of all other messages in flight.",
        ),
        Deed::Drop => {
            Sentence::new(format!("{the} is dropped manually."), format!("{to} will never see it."))
        }
        Deed::Hold => {
            Sentence::new(format!("{the} is held manually."), "It waits until it is released or delivered.")
        }
        Deed::Release => Sentence::new(format!("{the} is released."), "It had been held manually."),
        Deed::Duplicate => {
            Sentence::new(format!("{the} is duplicated manually."), "The copy has its own delay.")
        }
    }
}

/// Announces what will happen to the next `count` messages that match. `fate` follows "will", as in `be lost`.
fn next(view: &View<'_>, matcher: &Matcher, count: u32, fate: &str, rest: &str) -> Sentence {
    let number = if count == 1 { String::new() } else { format!(" {count}") };
    let which = matching(view, matcher, count);
    Sentence::new(format!("The next{number} {which} will {fate}."), rest)
}

fn workload(view: &View<'_>, load: &Workload) -> Sentence {
    let homes =
        view.recording.setup().client_routing.homes(view.setup(), view.snapshot.plan.ring().members());
    let rate = super::count(load.rate, "request");
    if load.role.continues() {
        return crate::narration::scaling::new_rate(load.rate.into());
    }
    let keys = super::count(load.keys, "key");
    let clients = match load.clients_in(&homes) {
        1 => "A client begins".to_owned(),
        many => format!("{many} clients begin"),
    };
    let lead = format!("{clients} to make {rate} a second, for {}.", load.lasts);
    let gets = match (load.reads.numerator, load.reads.denominator) {
        (0, _) => "All requests are puts.".to_owned(),
        (gets, of) if gets == of => "All requests are gets.".to_owned(),
        (1, of) => format!("On average, 1 of {of} requests is a get."),
        (gets, of) => format!("On average, {gets} of {of} requests are gets."),
    };
    let spread = if load.zipf.is_some() { ", some far more often than others" } else { "" };
    let nodes = if view.setup().clients_ask_replicas() { "live replicas" } else { "live nodes" };
    let place = if homes.len() > 1 { " of their own datacenters" } else { "" };
    let rest = format!("They ask {nodes}{place} for {keys}{spread}. {gets}");
    Sentence { lead, rest }
}

/// Narrates a step that has only a `say` text. The text's first sentence becomes the lead.
fn note(view: &View<'_>) -> Sentence {
    let said = super::said(view).unwrap_or("Nothing changes here.");
    let end = said.find(". ").map_or(said.len(), |at| at + 1);
    Sentence::new(&said[..end], said[end..].trim_start())
}

fn partition(view: &View<'_>, groups: &[Vec<NodeId>]) -> Sentence {
    let side =
        |nodes: &Vec<NodeId>| text::sites_and_nodes(view, &Grouped::of(view.recording, view.position, nodes));
    let mut sides: Vec<String> = groups.iter().map(side).collect();
    let others: Vec<NodeId> =
        view.setup().nodes().filter(|node| !groups.iter().any(|group| group.contains(node))).collect();
    if !others.is_empty() {
        sides.push(side(&others));
    }
    let sides = sides.join(" | ");
    Sentence::new(
        format!("The network splits: {sides}."),
        "Messages pass only between nodes of the same side.",
    )
}

fn link(view: &View<'_>, change: &LinkChange) -> Sentence {
    let way = format!("from {} to {}", view.name(change.from), view.name(change.to));
    let state =
        |from, to| view.snapshot.changed_links().find(|(ends, _)| *ends == (from, to)).map(|(_, link)| link);
    let rest = if state(change.from, change.to) == state(change.to, change.from) {
        "The other direction is the same."
    } else {
        "The other direction is unchanged."
    };
    Sentence::new(link_news(change, &way, ["The link", "is", "works"]), rest)
}

/// The sentence for a change of all links from or to a whole site; `None` if the change at the view's position is no part of one.
pub(crate) fn links_of_sites(view: &View<'_>, change: &LinkChange) -> Option<Sentence> {
    let bundle = sites::bundle_of_change(view.recording, view.position, change)?;
    let ends = [&bundle.from, &bundle.to].map(|nodes| Grouped::of(view.recording, view.position, nodes));
    let has_site = ends.iter().flat_map(|end| &end.sites).any(|site| site.nodes.len() > 1);
    let [from, to] = ends.map(|end| text::few_sites_and_nodes(view, &end));
    let back = if bundle.is_both_ways { " and back" } else { "" };
    let way = format!("from {from} to {to}{back}");
    has_site.then(|| Sentence::new(link_news(change, &way, ["The links", "are", "work"]), ""))
}

/// What a change does to the links on a `way`, such as `from A to B`. The words are in the singular or in the plural.
fn link_news(change: &LinkChange, way: &str, [the_link, is, works]: [&str; 3]) -> String {
    match (change.cut, &change.delay, change.loss) {
        (Some(true), ..) => format!("{the_link} {way} {is} cut."),
        (Some(false), ..) => format!("{the_link} {way} {works} again."),
        (None, Some(delay), None) => format!("Messages {way} now take {}.", text::takes(delay)),
        (None, _, Some(Ratio::ZERO)) => format!("No message {way} will be lost at random."),
        (None, _, Some(loss)) => {
            format!("On average, {} of {} messages {way} will be lost.", loss.numerator, loss.denominator)
        }
        (None, None, None) => format!("{the_link} {way} {is} unchanged."),
    }
}

/// Describes the messages that `matcher` selects, in the singular or plural according to `count`: `write from A to C`, `writes`.
fn matching(view: &View<'_>, matcher: &Matcher, count: u32) -> String {
    let one = matcher.kind.map_or("message", text::kind);
    let mut words = plural::noun(count, one);
    for (word, node) in [(" from ", matcher.from), (" to ", matcher.to)] {
        if let Some(node) = node {
            words.push_str(word);
            words.push_str(view.name(node));
        }
    }
    words
}
