//! Sentences about the failures that a cluster with datacenters survives: how many nodes of each, and a whole datacenter.

use crate::narration::explain::{awaited, gets_need};
use crate::narration::text::capital;
use ringside_core::{Config, Level, Quorum, Ring};
use ringside_sim::setup::Centre;
use ringside_sim::{Setup, plural};

/// The failures that gets and puts survive on this ring under these settings; nothing without datacenters.
///
/// ```
/// use ringside_sim::Scenario;
/// let file = "ringside = 1\n[cluster]\nnodes = 6\nn = 6\nr = \"local-quorum\"\nw = \"local-quorum\"\n\
///             centres = { east = [\"A\", \"B\", \"C\"], west = [\"D\", \"E\", \"F\"] }";
/// let setup = Scenario::parse(file).unwrap().setup;
/// let told = ringside_scene::survival::survive(&setup, &setup.ring(), &setup.config);
/// assert_eq!(told, ["Any 1 node of each datacenter may fail; with all of east gone, clients in west are still served."]);
/// ```
#[must_use]
pub fn survive(setup: &Setup, ring: &Ring, config: &Config) -> Vec<String> {
    let centres: Vec<&Centre> = setup.centres.iter().filter(|centre| centre.copies > 0).collect();
    if centres.is_empty() {
        return Vec::new();
    }
    let config = &awaited(config);
    let datacenters: Vec<Datacenter<'_>> =
        centres.into_iter().map(|centre| Datacenter::new(ring, config, centre)).collect();
    // Fallbacks are not counted for gets, since a fallback answers a get without having the data.
    let for_gets: Vec<Datacenter<'_>> =
        datacenters.iter().map(|datacenter| Datacenter { fallbacks: 0, ..*datacenter }).collect();
    let gets = |request| {
        clause(&for_gets, request, config.reads(), |need, copies| gets_need(config.read_repair, need, copies))
    };
    let puts = |request| clause(&datacenters, request, config.writes(), |need, _| need);
    let mut sentences = if gets("request") == puts("request") {
        vec![format!("{}.", capital(&gets("request")))]
    } else {
        vec![format!("Gets: {}.", gets("get")), format!("Puts: {}.", puts("put"))]
    };
    if datacenters.iter().any(|datacenter| datacenter.fallbacks > 0) {
        let stand_in = "Fallbacks stand in once failures are detected; a get may then miss newer writes, or find nothing.";
        sentences.push(stand_in.to_owned());
    }
    sentences
}

/// A datacenter that holds replicas.
#[derive(Clone, Copy)]
struct Datacenter<'a> {
    name: &'a str,
    /// The number of copies of a key that the datacenter is configured to hold.
    copies: u32,
    /// How many of its `copies` the datacenter cannot hold, because it has too few nodes.
    lacks: u32,
    /// The number of the datacenter's nodes that can act as fallbacks for its replicas.
    fallbacks: u32,
}

impl<'a> Datacenter<'a> {
    fn new(ring: &Ring, config: &Config, centre: &'a Centre) -> Self {
        let members = centre.nodes.iter().filter(|node| ring.members().contains(node)).count() as u32;
        let sloppy = config.quorum == Quorum::Sloppy && config.detects_failures();
        let fallbacks = if sloppy { members.saturating_sub(centre.copies) } else { 0 };
        let lacks = centre.copies.saturating_sub(members);
        Self { name: &centre.name, copies: centre.copies, lacks, fallbacks }
    }
}

/// A clause on the failures that requests at `level` survive: of single nodes, and of the whole first datacenter.
///
/// `request` names such a request, as in `get`. `needs(answers, copies)` is the number of copies that must be up if the level
/// waits for `answers` out of `copies`.
fn clause(
    datacenters: &[Datacenter<'_>],
    request: &str,
    level: Level,
    needs: impl Fn(u32, u32) -> u32,
) -> String {
    let n: u32 = datacenters.iter().map(|datacenter| datacenter.copies).sum();
    let per_datacenter = level.is_local() || level == Level::EachQuorum;
    let spare = |copies| copies - needs(level.of(copies), copies).min(copies);
    let nodes = if per_datacenter {
        each_datacenter(datacenters, spare)
    } else {
        // Failures in a datacenter cost no answers until its fallbacks are used up.
        let lacks = datacenters.iter().map(|datacenter| datacenter.lacks).sum();
        match spare(n).saturating_sub(lacks)
            + datacenters.iter().map(|datacenter| datacenter.fallbacks).min().unwrap_or(0)
        {
            0 if n == 1 => "a key’s only copy must be up".to_owned(),
            0 => format!("all of a key’s {n} copies must be up"),
            nodes => format!("any {} may fail", plural::count(nodes, "node")),
        }
    };
    let [gone, others @ ..] = datacenters else { return nodes };
    if others.is_empty() {
        return nodes;
    }
    let missing = gone.copies + others.iter().map(|other| other.lacks).sum::<u32>();
    let is_served = |other: &&Datacenter<'_>| {
        if level.is_local() {
            spare(other.copies) >= other.lacks
        } else {
            !per_datacenter && spare(n) >= missing
        }
    };
    let then = match others.iter().find(is_served) {
        Some(other) => format!("clients in {} are still served", other.name),
        None => format!("no {request} succeeds"),
    };
    format!("{nodes}; with all of {} gone, {then}", gone.name)
}

/// A clause on how many nodes of each datacenter may fail, with a single number if it is the same for all. `spare(copies)` is the
/// number of a datacenter's copies that a request can do without.
fn each_datacenter(datacenters: &[Datacenter<'_>], spare: impl Fn(u32) -> u32) -> String {
    let nodes = |count: u32| plural::count(count, "node");
    let spares: Vec<u32> = datacenters
        .iter()
        .map(|datacenter| spare(datacenter.copies).saturating_sub(datacenter.lacks) + datacenter.fallbacks)
        .collect();
    if let [first, others @ ..] = &spares[..]
        && others.iter().all(|spare| spare == first)
    {
        return match first {
            0 => "every datacenter needs all of a key’s copies".to_owned(),
            count => format!("any {} of each datacenter may fail", nodes(*count)),
        };
    }
    let of = |(datacenter, spare): (&Datacenter<'_>, &u32)| match spare {
        0 => format!("none of {}", datacenter.name),
        count => format!("any {} of {}", nodes(*count), datacenter.name),
    };
    let each: Vec<String> = datacenters.iter().zip(&spares).map(of).collect();
    format!("{} may fail", each.join(" and "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::Scenario;

    fn sentences(levels: &str) -> Vec<String> {
        let file = format!(
            "ringside = 1\n[cluster]\nnodes = 6\nn = 6\n{levels}\n\
             centres = {{ east = [\"A\", \"B\", \"C\"], west = [\"D\", \"E\", \"F\"] }}"
        );
        let setup = Scenario::parse(&file).unwrap().setup;
        survive(&setup, &setup.ring(), &setup.config)
    }

    #[test]
    fn each_level_survives_something_else() {
        assert_eq!(
            sentences("r = \"local-quorum\"\nw = \"each-quorum\""),
            [
                "Gets: any 1 node of each datacenter may fail; with all of east gone, clients in west are still served.",
                "Puts: any 1 node of each datacenter may fail; with all of east gone, no put succeeds.",
            ]
        );
        assert_eq!(
            sentences("r = \"quorum\"\nw = 4"),
            ["Any 2 nodes may fail; with all of east gone, no request succeeds."]
        );
        assert_eq!(
            sentences("r = 3\nw = 3"),
            ["Any 3 nodes may fail; with all of east gone, clients in west are still served."]
        );
        assert_eq!(
            sentences("r = \"all\"\nw = \"all\""),
            ["All of a key’s 6 copies must be up; with all of east gone, no request succeeds."]
        );
        assert!(survive(&Setup::default(), &Setup::default().ring(), &Config::default()).is_empty());
    }

    #[test]
    fn a_datacenter_with_too_few_nodes_serves_nobody_and_fallbacks_do_not_help_a_blocking_repair() {
        let told = |lines: &str| {
            let file = format!("ringside = 1\n[cluster]\nr = 'local-quorum'\nw = 'local-quorum'\n{lines}");
            let setup = Scenario::parse(&file).unwrap().setup;
            survive(&setup, &setup.ring(), &setup.config).join(" ")
        };
        let lacking = told("n = { east = 3, west = 3 }\ncentres = { east = ['A', 'B', 'C'], west = ['D'] }");
        assert!(lacking.ends_with("with all of east gone, no request succeeds."), "{lacking}");
        let blocking =
            told("read_repair = 'blocking'\nn = { east = 3 }\ncentres.east = ['A', 'B', 'C', 'D', 'E']");
        assert!(
            blocking.starts_with("Gets: any 1 node of each datacenter may fail. Puts: any 3 nodes"),
            "{blocking}"
        );
    }

    #[test]
    fn datacenters_of_different_sizes_are_named_and_fallbacks_count() {
        let sentences = |copies: &str, quorum: &str| {
            let file = format!(
                "ringside = 1\n[cluster]\nnodes = 7\nn = {{ {copies} }}\nr = \"local-quorum\"\nw = \"local-quorum\"\n\
                 quorum = \"{quorum}\"\ngossip = \"1s\"\n\
                 centres = {{ east = [\"A\", \"B\", \"C\", \"D\"], west = [\"E\", \"F\", \"G\"] }}"
            );
            let setup = Scenario::parse(&file).unwrap().setup;
            survive(&setup, &setup.ring(), &setup.config).join(" ")
        };
        assert_eq!(
            sentences("east = 3, west = 1", "strict"),
            "Any 1 node of east and none of west may fail; with all of east gone, clients in west are still served."
        );
        assert_eq!(
            sentences("east = 1, west = 3", "strict"),
            "None of east and any 1 node of west may fail; with all of east gone, clients in west are still served."
        );
        assert_eq!(
            sentences("east = 3, west = 1", "sloppy"),
            "Gets: any 1 node of east and none of west may fail; with all of east gone, clients in west are still served. \
             Puts: any 2 nodes of each datacenter may fail; with all of east gone, clients in west are still served. \
             Fallbacks stand in once failures are detected; a get may then miss newer writes, or find nothing."
        );
    }
}
