//! Labels that several views share. A scenario's author can replace or hide them through [`Words`]. Sentences are built with the
//! `text` module instead, and stay in English.

use crate::View;
use crate::facts::answer::Flaw;
use crate::facts::client::Client;
use crate::facts::sites::Grouped;
use crate::narration::text;
use ringside_core::{Actor, Level, NodeId};
use ringside_sim::look::Words;
use ringside_sim::vocabulary::{LEVELS, level_name};
use ringside_sim::{Delay, Op};

/// The singular and the plural label of a counted noun.
pub(crate) type Noun = [&'static str; 2];
pub(crate) const NODES: Noun = ["1 node", "{n} nodes"];
pub(crate) const KEYS: Noun = ["1 key", "{n} keys"];
pub(crate) const HINTS: Noun = ["1 hint", "{n} hints"];
/// What a picture with uneven loads says.
pub(crate) const LOAD_SLOWS_NONE: &str = "load slows no node in this model";
/// The most nodes or sites that a label names.
const MOST_NAMED: usize = 3;

impl<'a> View<'a> {
    /// The texts with which the scenario's author has replaced default labels.
    #[must_use]
    pub fn words(&self) -> &'a Words {
        &self.recording.file().look().words
    }

    /// The text of a label that has no placeholders: the author's replacement, or else the label itself.
    pub(crate) fn word(&self, label: &'static str) -> String {
        self.say(label, &[])
    }

    /// The text of a label, with a value for each of its placeholders.
    pub(crate) fn say(&self, label: &'static str, values: &[&str]) -> String {
        self.words().say(label, values)
    }

    /// Whether `label` may be drawn in place of `older`, the label that figures had for the same thing in earlier releases. False
    /// if the author has replaced only `older`, since the figure would lose the author's text.
    pub(crate) fn has_word_like(&self, label: &'static str, older: &'static str) -> bool {
        let is_replaced = |wanted: &str| self.words().replaced().any(|(label, _)| label == wanted);
        is_replaced(label) || !is_replaced(older)
    }

    /// The text of a label whose one placeholder is a number.
    pub(crate) fn say_number(&self, label: &'static str, number: usize) -> String {
        self.say(label, &[&text::grouped(number)])
    }

    pub(crate) fn count(&self, number: usize, [one, many]: Noun) -> String {
        if number == 1 { self.word(one) } else { self.say_number(many, number) }
    }
}

/// Joins items as in `A, B and C`, with the author's word for "and".
pub(crate) fn list<'a>(view: &View<'_>, items: impl IntoIterator<Item = &'a str>) -> String {
    match &items.into_iter().collect::<Vec<_>>()[..] {
        [first @ .., last] if !first.is_empty() => view.say("{first} and {last}", &[&first.join(", "), last]),
        few => few.concat(),
    }
}

/// A list of nodes by their names.
pub(crate) fn nodes(view: &View<'_>, nodes: &[NodeId]) -> String {
    list(view, nodes.iter().map(|node| view.name(*node)))
}

/// A few nodes by the labels on their discs, or else their number. Shortened names are joined as in `c2/c3`.
pub(crate) fn few(view: &View<'_>, some: &[NodeId]) -> String {
    if some.len() > MOST_NAMED {
        view.count(some.len(), NODES)
    } else if some.iter().all(|node| view.label(*node) == view.name(*node)) {
        nodes(view, some)
    } else {
        joined(some.iter().map(|node| view.label(*node).to_owned()), "/")
    }
}

/// As [`few`], with the name of each whole site in place of its nodes.
pub(crate) fn grouped(view: &View<'_>, some: &Grouped) -> String {
    if some.sites.is_empty() {
        few(view, &some.others)
    } else if some.names() > MOST_NAMED {
        view.count(some.len(), NODES)
    } else {
        let sites = some.sites.iter().map(|site| site.name.as_str());
        list(view, sites.chain(some.others.iter().map(|node| view.label(*node))))
    }
}

/// How long messages take, in a word or two: `about 5 ms`.
pub(crate) fn delay(view: &View<'_>, delay: &Delay) -> String {
    match delay {
        Delay::Fixed(span) => span.to_string(),
        Delay::Uniform { low, high } => view.say("{low} to {high}", &[&low.to_string(), &high.to_string()]),
        Delay::Exponential { mean } => view.say("about {mean}", &[&mean.to_string()]),
        Delay::Pareto { min, .. } => view.say("{least} or more", &[&min.to_string()]),
        Delay::Preset(preset) => preset.name().to_owned(),
    }
}

/// Joins the non-empty parts with `separator`. A label that the author has hidden is empty.
pub(crate) fn joined(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

/// The name to draw for a client. The default client and the clients of a workload get labels that the author can replace.
pub(crate) fn client(view: &View<'_>, name: &str) -> String {
    let name = view.client(name);
    match Client::of(name) {
        Client::Usual => view.word("client"),
        Client::OfWorkload => view.word("workload"),
        Client::Named => name.to_owned(),
    }
}

/// What a primed name in a clock means: `B′ is B after a restart`.
pub(crate) fn restarted(view: &View<'_>, actor: Actor) -> String {
    view.say("{actor} is {node} after a restart", &[&text::actor_label(view, actor), view.name(actor.node)])
}

pub(crate) fn level(view: &View<'_>, level: Level) -> String {
    let named = LEVELS.iter().find(|(_, known)| *known == level);
    named.map_or_else(|| level_name(level), |(name, _)| view.word(name))
}

/// The consistency level that a request sets for itself, such as `W = one`. `None` if it uses the cluster's level, or if the
/// author has hidden the level's label.
pub(crate) fn own_level(view: &View<'_>, op: &Op) -> Option<String> {
    let own = Some(level(view, op.level?)).filter(|own| !own.is_empty())?;
    Some(format!("{} = {own}", if op.kind.is_write() { "W" } else { "R" }))
}

/// The label of a flaw in an answer: `✕ stale` for an alarm, otherwise in parentheses. The ✕ stays even if the author has hidden
/// the label.
pub(crate) fn marked(view: &View<'_>, flaw: Flaw) -> String {
    match view.word(flaw.word()) {
        word if flaw.is_alarm() => joined(["✕".to_owned(), word], " "),
        word if word.is_empty() => word,
        word => format!("({word})"),
    }
}

/// The label for a node's share of the requests. One that is down serves none now.
pub(crate) fn serves(view: &View<'_>, node: NodeId) -> &'static str {
    if view.is_up(node) { "serves {share}" } else { "served {share}" }
}
