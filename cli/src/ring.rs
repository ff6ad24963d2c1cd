//! `ringside ring`: how evenly a ring is divided, what a cluster survives, and where a key is placed.

mod cluster;

use crate::failure::Failure;
use crate::{input, options, print};
use ringside_core::ring::{Change, Member, PER_MILLION, Placement, Ring};
use ringside_core::{Config, Key, NodeId};
use ringside_sim::import::{assumed_replication, has_assumed_tokens};
use ringside_sim::names::node_name;
use ringside_sim::{ScenarioFile, Setup};
use serde::Serialize;
use std::path::PathBuf;
use std::process::ExitCode;

const NOTES: &str = "\
With FILE, shows what each node owns and, per consistency level, the share of keys still available after losing the
worst node, rack or datacenter, on top of the nodes that are down at the first request. If FILE has a capacity,
it also shows the rate of puts at which the busiest node saturates. Only --key and --json combine with FILE.

Without FILE, shares are those of the primary ranges. max_over_mean, min_over_mean and moved_on_join are means over
the token sets; cv, the coefficient of variation, is a root mean square. Partitions are always assigned in the
same way, so --vnodes and --seeds have no effect on them.";

const MAX_SEEDS: u32 = 1_000_000;

/// Show a ring's balance, a cluster's availability, or a key's replicas
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Arguments {
    #[arg(help = input::HELP, value_parser = options::path())]
    file: Option<PathBuf>,
    /// Nodes, 1 to 1024 [default: 5]
    #[arg(long, value_name = "N", value_parser = options::number("--nodes", 1..=Setup::MAX_NODES))]
    nodes: Option<u32>,
    /// Virtual nodes (tokens) per node, 1 to 1024 [default: 8]
    #[arg(long, value_name = "V", value_parser = options::number("--vnodes", 1..=Setup::MAX_VNODES))]
    vnodes: Option<u32>,
    /// Use Q equal partitions instead of tokens, from the number of nodes to 65536
    #[arg(long, value_name = "Q", value_parser = options::number("--partitions", 1..=Placement::MAX_PARTITIONS))]
    partitions: Option<u32>,
    /// Average over K sets of tokens, 1 to 1000000 [default: 100]
    #[arg(long, value_name = "K", value_parser = options::number("--seeds", 1..=MAX_SEEDS))]
    seeds: Option<u32>,
    /// Show this key's position, preference list and fallbacks, on the ring that scenarios use
    #[arg(long, value_parser = key)]
    key: Option<String>,
    /// Replicas per key, 1 to 16; without --key, also show how evenly they are spread [default: 3]
    #[arg(long, value_parser = options::number("--n", 1..=Config::MAX_N))]
    n: Option<u32>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

#[derive(Debug)]
struct Options {
    file: Option<PathBuf>,
    nodes: u32,
    vnodes: u32,
    partitions: Option<u32>,
    /// `None` where it was not given.
    n: Option<u32>,
    key: Option<Key>,
    seeds: u32,
    json: bool,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let options = checked(arguments)?;
    let scenario = options.file.as_deref().map(input::scenario).transpose()?;
    match (&options.key, scenario) {
        (Some(key), scenario) => {
            let in_file = |scenario: ScenarioFile| {
                let setup = scenario.setup();
                let walk =
                    Walk::new(&scenario.ring(), setup.config.n, key, |node| setup.name(node).to_owned());
                let mut assumptions = Vec::from_iter(assumed_replication(scenario.scenario()));
                if has_assumed_tokens(scenario.scenario()) {
                    assumptions.push(
                        "Token positions were assumed, so the real cluster may keep this key on other nodes."
                            .to_owned(),
                    );
                }
                Walk { assumptions, ..walk }
            };
            let walk = scenario.map_or_else(|| walk(&options, key), in_file);
            print(&if options.json { json(&walk) } else { walk.to_table() })
        }
        (None, Some(scenario)) => print(&if options.json {
            json(&cluster::to_json(&scenario))
        } else {
            cluster::to_text(&scenario)
        }),
        (None, None) => {
            let report = report(&options);
            print(&if options.json { json(&report) } else { report.to_table(options.seeds) })
        }
    }
}

/// Fills in the defaults, and rejects arguments that contradict each other.
fn checked(arguments: Arguments) -> Result<Options, Failure> {
    let Arguments { file, nodes, vnodes, partitions, seeds, key, n, json } = arguments;
    let ring_option =
        [("nodes", nodes), ("vnodes", vnodes), ("partitions", partitions), ("seeds", seeds), ("n", n)]
            .into_iter()
            .find_map(|(name, value)| value.map(|_| name));
    let (nodes, vnodes, seeds) = (nodes.unwrap_or(5), vnodes.unwrap_or(8), seeds.unwrap_or(100));
    let options =
        Options { file, nodes, vnodes, partitions, n, key: key.as_deref().map(Key::new), seeds, json };
    if let Some((option, file)) = ring_option.zip(options.file.as_ref()) {
        return Err(Failure::usage(format!(
            "--{option} cannot be combined with the file '{}', whose [cluster] defines the ring; give one or the other",
            file.display()
        )));
    }
    if let Some(partitions) = options.partitions.filter(|partitions| *partitions < options.nodes) {
        return Err(Failure::usage(format!(
            "--partitions {partitions} cannot give each of {nodes} nodes a partition; give {nodes} or more"
        )));
    }
    Ok(options)
}

fn key(text: &str) -> Result<String, Failure> {
    if text.is_empty() {
        return Err(Failure::usage("--key is empty; a key has at least one character".to_owned()));
    }
    if text.len() > Key::MAX_BYTES {
        let (given, most) = (text.len(), Key::MAX_BYTES);
        return Err(Failure::usage(format!("--key has {given} bytes; a key has at most {most}")));
    }
    Ok(text.to_owned())
}

fn ring(options: &Options, salt: u64) -> Ring {
    let Options { nodes, vnodes, .. } = *options;
    let placement = options.partitions.map_or(Placement::Random, Placement::Partitions);
    let names: Vec<String> = (0..nodes).map(node_name).collect();
    let members: Vec<(NodeId, &str)> = (0..nodes).map(NodeId).zip(names.iter().map(String::as_str)).collect();
    Ring::new(placement, vnodes, salt, &members)
}

fn json(value: &impl Serialize) -> String {
    let mut text = serde_json::to_string_pretty(value).expect("plain structs of numbers and texts are JSON");
    text.push('\n');
    text
}

#[derive(Debug, Serialize)]
struct Report {
    nodes: u32,
    /// `None` with fixed partitions.
    vnodes: Option<u32>,
    partitioning: Partitioning,
    share: Share,
    /// The part of the ring that one more node takes over.
    moved_on_join: f64,
    /// Only with `--n`.
    #[serde(skip_serializing_if = "Option::is_none")]
    copies: Option<Copies>,
}

/// How evenly the replicas of all keys are spread over the nodes.
#[derive(Debug, Serialize)]
struct Copies {
    n: u32,
    share: Share,
}

/// As scenario files write it.
#[derive(Debug, Serialize)]
#[serde(untagged)]
enum Partitioning {
    Tokens(&'static str),
    Fixed { partitions: u32 },
}

#[derive(Debug, Serialize)]
struct Share {
    max_over_mean: f64,
    cv: f64,
    min_over_mean: f64,
}

/// Sums over token sets.
#[derive(Default)]
struct Shares {
    max: f64,
    min: f64,
    squares: f64,
}

impl Shares {
    /// Adds the shares of one token set, in positions.
    fn add(&mut self, shares: &[u128]) {
        let mean = shares.iter().sum::<u128>() as f64 / shares.len() as f64;
        let over_mean = || shares.iter().map(|share| *share as f64 / mean);
        self.max += over_mean().fold(0.0, f64::max);
        self.min += over_mean().fold(f64::INFINITY, f64::min);
        self.squares += over_mean().map(|share| (share - 1.0).powi(2)).sum::<f64>() / shares.len() as f64;
    }

    fn over(&self, seeds: f64) -> Share {
        Share {
            max_over_mean: self.max / seeds,
            cv: (self.squares / seeds).sqrt(),
            min_over_mean: self.min / seeds,
        }
    }
}

fn report(options: &Options) -> Report {
    let Options { nodes, vnodes, partitions, n, .. } = *options;
    let seeds = if partitions.is_some() { 1 } else { options.seeds };
    let joiner = node_name(nodes);
    let join = Change::Join(Member { node: NodeId(nodes), name: &joiner, zone: 0 });
    let (mut moved, mut primary, mut copies) = (0, Shares::default(), Shares::default());
    for salt in 0..u64::from(seeds) {
        let before = ring(options, salt);
        moved += before.moved_per_million(&before.after(&[join]));
        let shares: Vec<u128> = before.balance().shares().iter().map(|share| share.1).collect();
        primary.add(&shares);
        if let Some(n) = n {
            copies.add(&positions_held(&before, nodes, n));
        }
    }
    let seeds = f64::from(seeds);
    let (vnodes, partitioning) = match partitions {
        None => (Some(vnodes), Partitioning::Tokens("tokens")),
        Some(partitions) => (None, Partitioning::Fixed { partitions }),
    };
    Report {
        nodes,
        vnodes,
        partitioning,
        share: primary.over(seeds),
        moved_on_join: moved as f64 / PER_MILLION as f64 / seeds,
        copies: n.map(|n| Copies { n, share: copies.over(seeds) }),
    }
}

/// How many positions each node holds a copy of.
fn positions_held(ring: &Ring, nodes: u32, n: u32) -> Vec<u128> {
    let mut held = vec![0; nodes as usize];
    for range in ring.ranges() {
        for node in ring.preference_at(range.end, n) {
            held[node.index()] += range.len();
        }
    }
    held
}

impl Report {
    fn to_table(&self, seeds: u32) -> String {
        let Self { nodes, share, moved_on_join, .. } = self;
        let what = match (&self.partitioning, self.vnodes) {
            (Partitioning::Fixed { partitions }, _) => format!("fixed partitions {partitions}"),
            (Partitioning::Tokens(_), vnodes) => {
                format!(
                    "virtual nodes {} each, random tokens; token sets: {seeds}",
                    vnodes.unwrap_or_default()
                )
            }
        };
        let theory = self.vnodes.map_or(String::new(), |vnodes| {
            let expected = (f64::from(nodes - 1) / (f64::from(nodes * vnodes) + 1.0)).sqrt();
            format!(" (theory: {expected:.3})")
        });
        let copies = self.copies.as_ref().map_or(String::new(), |Copies { n, share }| {
            format!(
                "\nwith {n} copies of each key\n\
                 most on one node    {:.3} of the mean\n\
                 fewest on one node  {:.3} of the mean\n\
                 variation           {:.3}\n",
                share.max_over_mean, share.min_over_mean, share.cv
            )
        });
        format!(
            "nodes {nodes}, {what}\n\n\
             largest share       {:.3} of the mean share\n\
             smallest share      {:.3} of the mean share\n\
             variation of share  {:.3}{theory}\n\
             moved by a join     {:.2} % of the ring (theory: {:.2} %)\n{copies}",
            share.max_over_mean,
            share.min_over_mean,
            share.cv,
            moved_on_join * 100.0,
            100.0 / f64::from(nodes + 1),
        )
    }
}

#[derive(Debug, Serialize)]
struct Walk {
    key: String,
    /// 16 hex digits: a 64-bit number is more than JSON readers keep exactly.
    position: String,
    /// The position in the units of a file whose ring has a size.
    #[serde(skip)]
    number: Option<String>,
    preference: Vec<String>,
    fallbacks: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    assumptions: Vec<String>,
}

/// On the ring of salt 0, as in scenarios.
fn walk(options: &Options, key: &Key) -> Walk {
    Walk::new(&ring(options, 0), options.n.unwrap_or(Config::default().n), key, |node| node_name(node.0))
}

impl Walk {
    fn new(ring: &Ring, n: u32, key: &Key, name: impl Fn(NodeId) -> String) -> Self {
        let position = ring.position(key);
        let mut walk = ring.walk(position).map(|token| name(token.node));
        let preference = walk.by_ref().take(ring.replicas(n) as usize).collect();
        Self {
            key: key.as_str().to_owned(),
            position: format!("{position:016x}"),
            number: ringside_scene::text::position(ring, position),
            preference,
            fallbacks: walk.collect(),
            assumptions: Vec::new(),
        }
    }

    fn to_table(&self) -> String {
        let list = |names: &[String]| if names.is_empty() { "none".to_owned() } else { names.join(" ") };
        format!(
            "key         {}\nposition    {}\npreference  {}\nfallbacks   {}\n{}",
            self.key.escape_debug(),
            self.number.as_ref().unwrap_or(&self.position),
            list(&self.preference),
            list(&self.fallbacks),
            self.assumptions.iter().map(|sentence| format!("\n{sentence}\n")).collect::<String>(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(args: &[&str]) -> Result<Options, Failure> {
        crate::usage::parse(args).and_then(checked)
    }

    fn options(args: &[&str]) -> Options {
        parse(args).unwrap()
    }

    fn refused(args: &[&str]) -> String {
        parse(args).unwrap_err().to_string()
    }

    #[test]
    fn every_bound_is_held_and_named() {
        for (args, must_say) in [
            (["--nodes", "0"], "--nodes 0 is not a whole number from 1 to 1024"),
            (["--nodes", "1025"], "from 1 to 1024"),
            (["--vnodes", "many"], "--vnodes many"),
            (["--n", "17"], "from 1 to 16"),
            (["--seeds", "-1"], "--seeds"),
            (["--partitions", "4"], "--partitions 4 cannot give each of 5 nodes"),
            (["--partitions", "65537"], "from 1 to 65536"),
            (["--key", &"k".repeat(257)], "at most 256"),
            (["--key", ""], "at least one character"),
            (["a.toml", "extra"], "'extra'"),
            (["a.toml", "--n=2"], "--n cannot be combined with the file 'a.toml'"),
            (["--json", "--node"], "'--node'"),
        ] {
            assert!(refused(&args).contains(must_say), "{args:?}: {}", refused(&args));
        }
        assert_eq!(options(&["--nodes", "1024", "--key", &"k".repeat(256)]).nodes, 1024);
    }

    #[test]
    fn a_report_is_near_what_theory_says() {
        let Report { share, moved_on_join, .. } = report(&options(&["--nodes", "5", "--seeds", "400"]));
        // Five standard errors at 400 token sets are below 0.03 for each of them.
        assert!((share.cv - (4.0_f64 / 41.0).sqrt()).abs() < 0.03, "{share:?}");
        assert!((moved_on_join - 1.0 / 6.0).abs() < 0.03, "{moved_on_join}");
        assert!(share.min_over_mean < 1.0 && share.max_over_mean > 1.0, "{share:?}");
    }

    #[test]
    fn fixed_partitions_are_as_even_as_they_can_be() {
        for (nodes, largest) in [("5", 13.0 / 12.8), ("30", 3.0 / (64.0 / 30.0))] {
            let report = report(&options(&["--nodes", nodes, "--partitions", "64"]));
            assert!((report.share.max_over_mean - largest).abs() < 1e-5, "{report:?}");
            let joined = 64 / (nodes.parse::<u32>().unwrap() + 1);
            assert!((report.moved_on_join - f64::from(joined) / 64.0).abs() < 1e-5, "{report:?}");
            assert!(report.to_table(100).starts_with(&format!("nodes {nodes}, fixed partitions 64\n")));
        }
    }

    #[test]
    fn copies_lie_more_evenly_than_keys() {
        let report_of = |n| report(&options(&["--nodes", "5", "--seeds", "20", "--n", n]));
        let shares = |n| {
            let report = report_of(n);
            (report.share.cv, report.copies.expect("it was asked for").share.cv)
        };
        let (primary, one) = shares("1");
        assert!((primary - one).abs() < 1e-9, "one copy is the primary owner's");
        let three = shares("3").1;
        assert!(three < 0.7 * primary, "{three} is far below {primary}");
        assert!(shares("5").1 < 1e-9 && shares("16").1 < 1e-9, "everybody holds everything");
        assert!(report_of("3").to_table(20).contains("\nwith 3 copies of each key\nmost on one node    1."));
        assert!(report(&options(&["--seeds", "1"])).copies.is_none());
    }

    #[test]
    fn a_lone_node_has_it_all() {
        let Report { share, .. } = report(&options(&["--nodes", "1", "--seeds", "3"]));
        assert_eq!((share.max_over_mean, share.cv, share.min_over_mean), (1.0, 0.0, 1.0));
    }

    #[test]
    fn a_key_s_nodes_are_all_nodes_once() {
        let options = options(&["--key", "cart", "--nodes", "30"]);
        let walk = walk(&options, options.key.as_ref().unwrap());
        assert_eq!(walk.position, "e0a5aa3bac58015d");
        assert_eq!((walk.preference.len(), walk.fallbacks.len()), (3, 27));
        let mut all = [walk.preference, walk.fallbacks].concat();
        all.sort();
        all.dedup();
        assert_eq!(all.len(), 30);
        assert!(all.contains(&"AD".to_owned()), "the thirtieth name");
    }

    #[test]
    fn a_list_longer_than_the_cluster_is_the_cluster() {
        let options = options(&["--key", "cart", "--nodes", "2"]);
        let walk = walk(&options, options.key.as_ref().unwrap());
        assert_eq!((walk.preference.len(), walk.fallbacks.len()), (2, 0));
        assert!(walk.to_table().ends_with("fallbacks   none\n"));
    }
}
