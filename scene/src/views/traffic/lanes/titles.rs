//! The titles of lanes: which nodes, sites or links an incident is about, and what happens to them.

use crate::View;
use crate::facts::incidents::{Incident, Kind, MemberChange, NodeFault};
use crate::facts::sites::{self, Bundle, Grouped};
use crate::narration::{label, settings, text};
use ringside_core::NodeId;
use ringside_core::order::by_number;
use ringside_sim::faults::{Fault, LinkFault};
use ringside_sim::vocabulary::SETTINGS;

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Title {
    /// The sites and nodes whose names come before the words.
    pub(super) subject: Grouped,
    /// Empty if the author has hidden the label.
    pub(super) words: String,
}

/// Whether all partitions of a timeline have the same sides. Otherwise each names its sides, and so gets a lane of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Partitions {
    Equal,
    Various,
}

impl Partitions {
    pub(super) fn of(incidents: &[Incident]) -> Self {
        let mut all = incidents.iter().filter_map(|incident| {
            if let Kind::Cluster(Fault::Partition(sides)) = &incident.kind { Some(sides) } else { None }
        });
        let first = all.next();
        let is_first =
            |sides: &Vec<Vec<NodeId>>| first.is_some_and(|it| sides.iter().all(|side| it.contains(side)));
        if all.all(is_first) { Self::Equal } else { Self::Various }
    }
}

impl Title {
    /// A title for each site, further node or bundle of links of the incident.
    pub(super) fn all(view: &View<'_>, incident: &Incident, partitions: Partitions) -> Vec<Self> {
        let cluster = incident.cluster(view);
        let grouped = |nodes: &[NodeId]| Grouped::within(view.setup(), &cluster, nodes);
        match &incident.kind {
            Kind::Nodes(nodes, fault) => {
                // Membership changes take effect one node at a time.
                let is_change = matches!(fault, NodeFault::Change(_) | NodeFault::Aborted(_));
                let Grouped { sites, others } = if is_change {
                    Grouped { sites: Vec::new(), others: nodes.clone() }
                } else {
                    grouped(nodes)
                };
                let sites = sites.into_iter().map(|site| Grouped { sites: vec![site], others: Vec::new() });
                let others = others.into_iter().map(|node| Grouped { sites: Vec::new(), others: vec![node] });
                sites.chain(others).map(|subject| Self { subject, words: of_node(view, *fault) }).collect()
            }
            Kind::Links(links, fault) => {
                let title = |bundle: &Bundle| {
                    let ends = [&bundle.from, &bundle.to].map(|nodes| label::grouped(view, &grouped(nodes)));
                    Self::plain(of_links(view, bundle, &ends, *fault))
                };
                sites::bundles(links).iter().map(title).collect()
            }
            Kind::Cluster(Fault::Partition(sides)) => {
                vec![Self::plain(of_partition(view, &cluster, sides, partitions))]
            }
            Kind::Cluster(fault) => vec![Self::plain(of_cluster(view, fault))],
            Kind::Setting(index, change) => {
                vec![Self::plain(settings::line(view, &SETTINGS[*index], change).unwrap_or_default())]
            }
        }
    }

    pub(super) fn plain(words: String) -> Self {
        Self { subject: Grouped::default(), words }
    }

    pub(super) fn text(&self, view: &View<'_>) -> String {
        label::joined([label::grouped(view, &self.subject), self.words.clone()], " ")
    }
}

fn of_node(view: &View<'_>, fault: NodeFault) -> String {
    let name = |change| match change {
        MemberChange::Join => "join",
        MemberChange::Leave => "leave",
        MemberChange::Removal => "removal",
        MemberChange::Replacement => "replacement",
    };
    view.word(match fault {
        NodeFault::Down => "down",
        NodeFault::Paused => "paused",
        NodeFault::Slow => "slow",
        NodeFault::WrongClock => "clock changed",
        NodeFault::Wipe => "disk wiped",
        NodeFault::OldSnapshot => "old snapshot restored",
        NodeFault::Change(change) => name(change),
        NodeFault::Aborted(change) => {
            let change = view.word(name(change));
            return if change.is_empty() { change } else { view.say("{change} aborted", &[&change]) };
        }
    })
}

fn of_links(view: &View<'_>, bundle: &Bundle, [from, to]: &[String; 2], fault: LinkFault) -> String {
    let (label, amount) = match fault {
        LinkFault::Cut => ("{from} to {to} cut", None),
        LinkFault::Loss(share) => ("{from} to {to}: {share} lost", Some(text::percentage(share))),
        LinkFault::Delay(delay) => ("{from} to {to}: delay {delay}", Some(label::delay(view, &delay))),
    };
    if !view.has_word_like(label, "link changed") {
        return view.word("link changed");
    }
    let values: Vec<&str> = [from, to].into_iter().chain(&amount).map(String::as_str).collect();
    let one_way = view.say(label, &values);
    if bundle.is_both_ways && !one_way.is_empty() {
        view.say("{link}, both ways", &[&one_way])
    } else {
        one_way
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the other faults are about nodes, links or a partition")]
fn of_cluster(view: &View<'_>, fault: &Fault) -> String {
    let (label, amount) = match fault {
        Fault::Loss(share) => ("{share} of messages lost", text::percentage(*share)),
        Fault::Duplicates(share) => ("{share} of messages duplicated", text::percentage(*share)),
        Fault::Delay(delay) => ("delay {delay}", label::delay(view, delay)),
        Fault::RaisingN(n) => return view.say_number("N is rising to {n}", *n as usize),
        Fault::Hold(_) => return view.word("messages held"),
        _ => return view.word("message fault"),
    };
    if view.has_word_like(label, "network changed") {
        view.say(label, &[&amount])
    } else {
        view.word("network changed")
    }
}

/// The word for a partition, with its sides if any of them has a whole site, or if another partition has other sides.
fn of_partition(
    view: &View<'_>,
    cluster: &[NodeId],
    sides: &[Vec<NodeId>],
    partitions: Partitions,
) -> String {
    let word = view.word("partition");
    let mut sides = sites::of_sides(view.setup(), cluster, sides);
    if word.is_empty() || partitions == Partitions::Equal && sides.iter().all(|side| side.sites.is_empty()) {
        return word;
    }
    // The order in which a step lists the sides makes no other partition.
    if partitions == Partitions::Various {
        by_number(&mut sides, |side| side.others.first().map_or(0, |node| node.index() as u64 + 1));
    }
    format!("{word} {}", label::joined(sides.iter().map(|side| label::grouped(view, side)), " | "))
}
