//! Text formatting that several views share: names of versions, lists and values.

use super::{prose, shorten};
use crate::View;
use crate::facts::client::Client;
use crate::facts::levels::Levels;
use crate::facts::sites::{Grouped, Site};
use ringside_core::node::membership::{Fact, Known};
use ringside_core::{Content, Dot, Exchange, Kind, Level, NodeId, Pulse, Siblings, Span, Time, Value};
use ringside_sim::check::words;
use ringside_sim::trace::OpKind;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Claim, Delay, Op, Preset, Ratio, Recording, Timestamp, Trace, plural};

/// Units of time, in microseconds.
const SECOND: u64 = 1_000_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// The most versions of a key that a sentence names. The page's inspector lists them all.
pub(crate) const MOST_VERSIONS: usize = 5;

/// A version's name, as reports write it: `B:4`, or `B′:1` after a restart of the node.
#[must_use]
pub fn dot(view: &View<'_>, dot: Dot) -> String {
    words::dot(view.setup(), dot)
}

/// The content of a version in words: the value, or `deleted`.
#[must_use]
pub fn content(content: &Content) -> &str {
    match content {
        Content::Value(value) => value.as_str(),
        Content::Tombstone => "deleted",
    }
}

/// Formats a key for use inside a sentence, or a value after `=`. It is quoted if it is empty, begins or ends with white space, or
/// could be mistaken for a list.
#[must_use]
pub fn typed(text: &str) -> String {
    if text.contains(',') || text.contains(" and ") { format!("“{text}”") } else { visible(text) }
}

/// Formats a key or value that is shown by itself, outside a sentence. It is quoted if it is empty, or begins or ends with white
/// space, which could not be seen otherwise.
pub(crate) fn visible(text: &str) -> String {
    if text.is_empty() || text.trim_ascii() != text { format!("“{text}”") } else { text.to_owned() }
}

/// Capitalises the first letter if it is ASCII. The Unicode case tables would make the wasm binary noticeably larger, and the
/// page's sentences all begin with an ASCII letter.
#[must_use]
pub fn capital(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// A clause as the beginning of a sentence. The name of a node stays as it was typed, and so does a client such as `web-shop`.
pub(crate) fn opening(view: &View<'_>, clause: &str) -> String {
    let word = clause.split([' ', '’', ',']).next().unwrap_or_default();
    let is_client =
        || view.trace().requests().iter().rev().take(View::RECENT).any(|op| view.client(&op.client) == word);
    let is_name = view.setup().node(word).is_some() || client_first(word) == word && is_client();
    if is_name { of_node(clause.to_owned()) } else { capital(clause) }
}

/// A sentence that begins with the name of a node. The name A gets the word "Node" before it, since it would read as an article.
pub(crate) fn of_node(sentence: String) -> String {
    if sentence.starts_with("A ") && !sentence.starts_with("A and ") {
        format!("Node {sentence}")
    } else {
        sentence
    }
}

/// Values with the names of their versions, as in `milk (A:1) and eggs (C:1)`, or `nothing`; only their number if they
/// are many.
#[must_use]
pub(crate) fn values(view: &View<'_>, siblings: &Siblings) -> String {
    let count = siblings.versions().len();
    if count > MOST_VERSIONS {
        return format!("{count} versions");
    }
    let named = siblings.versions().iter().map(|version| {
        let content = match &version.content {
            Content::Value(value) => prose::set_apart(&whole(view.trace(), value)),
            Content::Tombstone => "a tombstone".to_owned(),
        };
        format!("{content} ({})", dot(view, version.dot))
    });
    list(named.collect())
}

/// Names of nodes, as in `A, B and C`.
#[must_use]
pub(crate) fn nodes(view: &View<'_>, nodes: &[NodeId]) -> String {
    list(nodes.iter().map(|node| view.name(*node).to_owned()).collect())
}

/// Names of sites, as in `east and west/r1`.
pub(crate) fn sites(sites: &[Site]) -> String {
    list(sites.iter().map(|site| site.name.clone()).collect())
}

/// As [`nodes`], with the name of each whole site in place of its nodes: `east and D`.
pub(crate) fn sites_and_nodes(view: &View<'_>, some: &Grouped) -> String {
    let sites = some.sites.iter().map(|site| site.name.as_str());
    list(sites.chain(some.others.iter().map(|node| view.name(*node))).map(str::to_owned).collect())
}

/// A share as `10 %` or `0.05 %`. One that a few decimals cannot give exactly stays a fraction: `1/3`.
pub(crate) fn percentage(Ratio { numerator, denominator }: Ratio) -> String {
    const PER_PERCENT: u64 = 10_000;
    let scaled = u64::from(numerator) * 100 * PER_PERCENT;
    if !scaled.is_multiple_of(denominator.into()) {
        return format!("{numerator}/{denominator}");
    }
    let share = scaled / u64::from(denominator.max(1));
    let digits = format!("{}.{:04}", share / PER_PERCENT, share % PER_PERCENT);
    format!("{} %", digits.trim_end_matches('0').trim_end_matches('.'))
}

/// The state of a node as the words that follow its name in a sentence: `is up`, `has left`.
pub(crate) fn condition(view: &View<'_>, node: NodeId) -> String {
    let verb = match view.has_left(node) {
        true if view.snapshot.is_removed(node) => "has been",
        true => "has",
        false => "is",
    };
    format!("{verb} {}", view.condition(node))
}

/// A version's name for a picture, such as `B:4`, with a long node name shortened.
pub(crate) fn dot_label(view: &View<'_>, version: Dot) -> String {
    format!("{}:{}", actor_label(view, version.actor), version.counter)
}

/// The name of an actor (a node in one of its boots) for a picture: the node's short name, with primes for restarts, as in `B′`.
pub(crate) fn actor_label(view: &View<'_>, actor: ringside_core::Actor) -> String {
    format!("{}{}", view.label(actor.node), words::primes(actor))
}

/// A client inside a sentence: its name as it was typed, or `the client` if it has the default name. A client of a
/// workload is `a client`.
#[must_use]
pub(crate) fn client(name: &str) -> &str {
    match Client::of(name) {
        Client::Usual => "the client",
        Client::OfWorkload => "a client",
        Client::Named => name,
    }
}

/// A client at the beginning of a sentence, with a capital. An identifier such as `web-shop` stays as it was typed.
#[must_use]
pub fn client_first(name: &str) -> String {
    let words = client(name);
    if words.chars().all(|letter| letter.is_alphanumeric() || letter == ' ') {
        capital(words)
    } else {
        words.to_owned()
    }
}

/// Formats a position of the 64-bit ring in the units of the ring size that the scenario sets; `None` if it sets none. A position
/// between two units, such as a hashed token, gets one decimal.
#[must_use]
pub fn position(ring: &ringside_core::Ring, position: u64) -> Option<String> {
    let options = ring.options();
    let size = options.size()?;
    let whole = options.to_whole(position);
    let size = u128::from(size / options.unit());
    let unit = options.unit();
    let is_placed =
        options.tokens().map(|(_, at)| at).chain(options.keys().map(|(_, at)| at)).any(|at| at == whole);
    if position == options.to_ring(whole) && (is_placed || whole.is_multiple_of(unit)) {
        return Some(options.number(whole));
    }
    let rest = position - options.to_ring(whole / unit * unit);
    Some(format!("{}.{}", whole / unit, ((u128::from(rest) * size * 10) >> 64).clamp(1, 9)))
}

/// The display name of a property: `fresh reads`, where files and JSON have `fresh-reads`.
#[must_use]
pub fn property(claim: Claim) -> String {
    claim.name().replace('-', " ")
}

/// A list inside a sentence: `A, B and C`; `nothing` when it is empty.
#[must_use]
pub fn list(mut items: Vec<String>) -> String {
    let Some(last) = items.pop() else { return "nothing".to_owned() };
    if items.is_empty() {
        return last;
    }
    let mut joined = items.join(", ");
    joined.push_str(" and ");
    joined.push_str(&last);
    joined
}

/// A message's kind in a sentence, without an article: `write`, `ack`, `read`, `reply`, `forwarded request`, …
#[must_use]
pub const fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Write => "write",
        Kind::WriteAck => "ack",
        Kind::Read => "read",
        Kind::ReadReply => "reply",
        Kind::Forward => "forwarded request",
        Kind::Repair => "repair",
        Kind::RepairAck => "repair ack",
        Kind::Gossip => "gossip message",
        Kind::Hint => "hint",
        Kind::HintAck => "hint ack",
        Kind::Merkle => "comparison",
        Kind::Collect => "tombstone query",
        Kind::CollectAck => "tombstone reply",
        Kind::Transfer => "transfer",
        Kind::TransferAck => "transfer ack",
    }
}

/// The name of a message's kind, as [`kind`] gives it. A read that is sent to find a coordinator for a write is called `probe`.
pub(crate) fn message(trace: &Trace, message: &ringside_core::Message) -> &'static str {
    let is_probe = message.kind() == Kind::Read && crate::facts::probe::write_of(trace, message).is_some();
    if is_probe { "probe" } else { kind(message.kind()) }
}

/// The content of a gossip message: the latest heartbeat known of each node, as in `A:12, B′:3`.
#[must_use]
pub(crate) fn exchange(view: &View<'_>, exchange: &Exchange) -> String {
    let known = |lines: &[Known]| list_pulses(view, lines.iter().map(|line| (line.node, line.pulse)));
    let updates = |facts: &[Fact]| list_pulses(view, facts.iter().map(|fact| (fact.node, fact.pulse)));
    match exchange {
        Exchange::Digest { lines, .. } => format!("known state: {}", known(lines)),
        Exchange::Answer { facts, lacks, .. } => {
            format!("updates: {}; requests updates after {}", updates(facts), known(lacks))
        }
        Exchange::Update { facts, .. } => format!("updates: {}", updates(facts)),
    }
}

fn list_pulses(view: &View<'_>, pulses: impl Iterator<Item = (NodeId, Pulse)>) -> String {
    let names: Vec<String> = pulses.map(|(node, known)| pulse(view, node, known)).collect();
    if names.is_empty() { "nothing".to_owned() } else { names.join(", ") }
}

/// A heartbeat, named like the node's versions: `B:12`, after a restart `B′:3`.
#[must_use]
pub(crate) fn pulse(view: &View<'_>, node: NodeId, pulse: Pulse) -> String {
    let actor = ringside_core::Actor { node, boot: pulse.boot };
    dot(view, Dot { actor, counter: u64::from(pulse.heartbeat) })
}

/// How long messages take by this rule, in a word or two: "1 to 10 ms".
#[must_use]
pub fn delay(delay: &Delay) -> String {
    match delay {
        Delay::Fixed(span) => span.to_string(),
        Delay::Uniform { low, high } => format!("{low} to {high}"),
        Delay::Exponential { mean } => format!("about {mean}"),
        Delay::Pareto { min, .. } => format!("{min} or more"),
        Delay::Preset(preset) => format!("{}: {}", preset.name(), measured(*preset)),
    }
}

/// The production system whose measured latencies a delay preset models.
const fn measured(preset: Preset) -> &'static str {
    match preset {
        Preset::LnkdSsd => "LinkedIn’s Voldemort on SSDs",
        Preset::LnkdDisk => "LinkedIn’s Voldemort on hard disks",
        Preset::Ymmr => "Yammer’s Riak",
    }
}

/// Like `delay`, but worded to follow "messages take".
pub(crate) fn takes(rule: &Delay) -> String {
    if let Delay::Preset(preset) = rule {
        return format!("as long as measured for {}", measured(*preset));
    }
    delay(rule)
}

/// Formats a span in its largest unit, with at most one decimal or one further unit: `22.5 ms`, `3 s`, `3 h 20 min`. A span that
/// would round to zero is given exactly: `30 µs`.
#[must_use]
pub fn rounded(span: Span) -> String {
    let steps = [(DAY, HOUR), (HOUR, MINUTE), (MINUTE, SECOND), (SECOND, SECOND / 10)];
    let step = steps.into_iter().find(|(unit, _)| span.as_micros() >= *unit).map_or(100, |(_, step)| step);
    Some(to_multiple(span, step)).filter(|rounded| *rounded > Span::ZERO).unwrap_or(span).to_string()
}

/// Formats an upper bound, such as a percentile of latencies. It is never rounded down: 1.048 s becomes `1.05 s`.
#[must_use]
pub fn rounded_up(span: Span) -> String {
    let steps = [
        (DAY, HOUR),
        (HOUR, MINUTE),
        (MINUTE, SECOND),
        (10 * SECOND, SECOND / 10),
        (SECOND, SECOND / 100),
        (100, 100),
    ];
    let micros = span.as_micros();
    let step = steps.into_iter().find(|(unit, _)| micros >= *unit).map_or(1, |(_, step)| step);
    Span::from_micros(micros.div_ceil(step).saturating_mul(step)).to_string()
}

/// Formats a span as coarsely as an error of 5 % allows: 3 h 1 min becomes `3 h`, but `3 h 30 min` stays as it is.
pub(crate) fn roughly(span: Span) -> String {
    /// The result may be off by one part in this many.
    const TOLERANCE: u64 = 20;
    let micros = span.as_micros();
    let tens = 10_u64.pow(micros.max(10).ilog10() - 1);
    let steps = [DAY, HOUR, 10 * MINUTE, MINUTE, 10 * SECOND, SECOND];
    let is_near = |step: &u64| to_multiple(span, *step).as_micros().abs_diff(micros) <= micros / TOLERANCE;
    let step = steps.into_iter().filter(|_| micros >= MINUTE - MINUTE / TOLERANCE).find(is_near);
    rounded(to_multiple(span, step.unwrap_or(tens)))
}

const fn to_multiple(span: Span, step: u64) -> Span {
    Span::from_micros(span.as_micros().saturating_add(step / 2) / step * step)
}

/// A number of thousandths as a decimal, as in `8` or `0.25`.
#[must_use]
pub(crate) fn thousandths(number: u32) -> String {
    let whole = (number / 1_000).to_string();
    let digits = (number % 1_000 + 1_000).to_string();
    let digits = digits.get(1..).unwrap_or_default().trim_end_matches('0');
    if digits.is_empty() { whole } else { format!("{whole}.{digits}") }
}

/// N and the levels that the story's requests use: `N 3 · R 2 · W 2`, or `N 3 · R one/quorum` if it only has gets at those two.
pub fn setting(view: &View<'_>) -> String {
    let Levels { reads, writes } = Levels::of(view);
    let part = |(letter, levels): (&str, Vec<Level>)| {
        let names: Vec<String> = levels.into_iter().map(level_name).collect();
        if names.is_empty() { String::new() } else { format!(" · {letter} {}", names.join("/")) }
    };
    format!("N {}{}", view.snapshot.replicas(), [("R", reads), ("W", writes)].map(part).concat())
}

/// The width of a text in cells, as in a terminal: East Asian characters and emoji count as two, and combining marks as none.
#[must_use]
pub fn cells(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { unicode_width::UnicodeWidthStr::width(text) }
}

/// At most the last `most` characters of a name, beginning with … if some are left out. The end is kept because numbered names
/// differ only there.
#[must_use]
pub(crate) fn clipped_before(text: &str, most: usize) -> String {
    let all = text.chars().count();
    if all <= most {
        return text.to_owned();
    }
    let kept = text.chars().skip(all + 1 - most.max(1));
    core::iter::once('…').chain(kept).collect()
}

/// At most `most` characters of a text, the last being … if some are left out.
#[must_use]
pub fn clipped(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    let mut kept: String = text.chars().take(most.saturating_sub(1)).collect();
    kept.push('…');
    kept
}

/// The longest key or value in a caption or a label, in characters. Longer ones are shortened.
pub(crate) const LONGEST: usize = 40;

/// The most nodes or sites that a caption has space to name.
const MOST_NAMED: usize = 4;
/// The most characters of an invalid input that an error message repeats.
pub(crate) const LONGEST_IN_ERROR: usize = 40;

/// A key, short enough for a caption.
pub(crate) fn brief(text: &str) -> String {
    typed(&clipped(text, LONGEST))
}

/// A value without any cut. That of a workload has its short form.
pub(crate) fn whole(trace: &Trace, value: &Value) -> String {
    shorten::of_workload(trace, value.as_str()).unwrap_or_else(|| value.as_str().to_owned())
}

/// A value, short enough for a caption and set apart from its words.
pub(crate) fn value(trace: &Trace, value: &str) -> String {
    prose::set_apart(&shorten::value(trace, value, LONGEST))
}

/// The content of a write for a caption: its value, or `the delete`.
pub(crate) fn written(trace: &Trace, write: &Op) -> String {
    if let OpKind::Put(put) = &write.kind { value(trace, put.as_str()) } else { "the delete".to_owned() }
}

/// The timestamp of a write, with just enough precision to distinguish it from those of nearby writes of its key. `None`
/// except under last-write-wins.
pub(crate) fn timestamp(recording: &Recording, write: &Op) -> Option<String> {
    /// How many requests on either side of the write count as nearby. It bounds the cost in a long run.
    const NEAR: usize = 32;
    let order = recording.write_order();
    let ops = recording.trace().ops();
    let Timestamp(signed) = order.timestamp(write)?;
    let own = signed.unsigned_abs();
    let sign = if signed < 0 { "−" } else { "" };
    let at = usize::try_from(write.request.0).ok()?;
    let near = ops
        .range(at.saturating_sub(NEAR)..(at + NEAR).min(ops.len()))
        .iter()
        .filter(|op| op.key == write.key);
    let others = near.filter_map(|op| order.timestamp(op)).filter(|other| (other.0 < 0) == (signed < 0));
    let others = others.map(|other| other.0.unsigned_abs()).filter(|other| *other != own);
    let is_enough = |unit: &u64| others.clone().all(|other| other / unit != own / unit);
    let coarse = [MINUTE, SECOND].into_iter().filter(|_| own >= MINUTE);
    let unit = coarse
        .chain([1_000, 100, 10])
        .filter(|unit| signed >= 0 || own >= *unit)
        .find(is_enough)
        .unwrap_or(1);
    let micros = own / unit * unit;
    if unit >= 1_000 || micros < 1_000_000 {
        return Some(format!("{sign}{}", Time::from_micros(micros)));
    }
    // `Time` prints 1 s and more without fractions of a millisecond, so a finer timestamp is written in milliseconds.
    let millis = format!("{}.{:03}", micros / 1_000, micros % 1_000);
    Some(format!("{sign}{} ms", millis.trim_end_matches('0').trim_end_matches('.')))
}

/// The consistency level that a request sets for itself, such as `W = one`; `None` if it uses the cluster's level.
pub(crate) fn own_level(op: &Op) -> Option<String> {
    op.level.map(|level| format!("{} = {}", if op.kind.is_write() { "W" } else { "R" }, level_name(level)))
}

/// Lists nodes by name, as in `A, B and C`, or gives only their number if there are many: `7 nodes`.
pub(crate) fn few(view: &View<'_>, some: &[NodeId]) -> String {
    if some.len() > MOST_NAMED { counted(some.len(), "node") } else { nodes(view, some) }
}

/// As [`few`], with the name of each whole site in place of its nodes.
pub(crate) fn few_sites_and_nodes(view: &View<'_>, some: &Grouped) -> String {
    if some.names() > MOST_NAMED { counted(some.len(), "node") } else { sites_and_nodes(view, some) }
}

/// Formats a number with commas between groups of three digits: `2,000`.
#[must_use]
pub fn grouped(number: usize) -> String {
    if number < 1_000 {
        number.to_string()
    } else {
        format!("{},{:03}", grouped(number / 1_000), number % 1_000)
    }
}

/// [`plural::count`] with the digits in groups: `1 key`, `2,000 keys`.
pub(crate) fn counted(number: usize, noun: &str) -> String {
    format!("{} {}", grouped(number), plural::noun(number, noun))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_span_is_not_rounded_to_zero() {
        let sentences = [0, 1, 49, 50, 22_460, 3_049_999].map(|micros| rounded(Span::from_micros(micros)));
        assert_eq!(sentences, ["0 ms", "1 µs", "49 µs", "100 µs", "22.5 ms", "3 s"].map(str::to_owned));
    }

    #[test]
    fn a_wait_is_told_as_people_say_it() {
        let seconds = [59, 90, 3_599, 10_860, 12_600, 88_000, 129_600, 950_500];
        let said = ["1 min", "1 min 30 s", "1 h", "3 h", "3 h 30 min", "1 day", "1 day 12 h", "11 days"];
        assert_eq!(seconds.map(|seconds| roughly(Span::from_micros(seconds * SECOND))), said);
        assert_eq!(roughly(Span::from_micros(487_300)), "490 ms");
    }

    #[test]
    fn a_preset_says_where_it_was_measured() {
        let delay = Delay::Preset(Preset::Ymmr);
        assert_eq!(super::delay(&delay), "ymmr: Yammer’s Riak");
        assert_eq!(takes(&delay), "as long as measured for Yammer’s Riak");
    }

    #[test]
    fn a_name_is_cut_where_it_differs_least() {
        assert_eq!(clipped_before("load1-client12", 8), "…lient12");
        assert_eq!((clipped_before("alice", 5), clipped_before("alice", 4)), ("alice".into(), "…ice".into()));
        assert_eq!(clipped_before("élan", 3), "…an");
        assert_eq!(clipped("load1-client12", 8), "load1-c…");
    }
}
