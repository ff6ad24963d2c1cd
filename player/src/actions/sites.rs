//! Datacenters and racks, as the page lays them out for a new run.

use ringside_core::{Config, Level, NodeId, Span};
use ringside_sim::setup::Centre;
use ringside_sim::{ConfigChange, Delay, Setup};

/// The names of datacenters.
const NAMES: [&str; 3] = ["east", "west", "north"];
/// The default delay between datacenters.
const BETWEEN: Delay = Delay::Fixed(Span::from_millis(40));

/// Divides the nodes among `count` datacenters, each with as many replicas as a key had. Requests then wait for a local quorum, as is usual
/// in production. With a single datacenter they wait for a majority.
pub fn centres(setup: &mut Setup, count: usize) {
    let founders = setup.founding().count();
    let count = count.min(founders);
    if count == setup.centres.len().max(1) {
        return;
    }
    let copies = setup.centres.iter().map(|centre| centre.copies).max().unwrap_or(setup.config.n);
    let layout = Layout::of(setup);
    let change = if count == 1 {
        setup.centres = Vec::new();
        setup.between = None;
        let majority = Some(Level::Quorum.of(copies));
        ConfigChange { r: majority, w: majority, ..ConfigChange::default() }
    } else {
        divide(setup, count);
        setup.between = setup.between.or(Some(BETWEEN));
        let level = Some(Level::LocalQuorum);
        ConfigChange { read_level: level, write_level: level, ..ConfigChange::default() }
    };
    setup.config.n = copies;
    self::copies(setup, copies);
    setup.config = change.apply(&setup.config);
    if let Some(layout) = layout {
        racks(setup, layout.racks);
    }
}

/// Gives each datacenter `each` replicas of a key, limited by its node count and by the maximum N.
pub(crate) fn copies(setup: &mut Setup, each: u32) {
    let each = each.min(most_copies(setup));
    setup.centres.iter_mut().for_each(|centre| centre.copies = each);
    fit(setup);
}

/// The number of copies that each datacenter may have.
pub fn most_copies(setup: &Setup) -> u32 {
    Config::MAX_N / u32::try_from(setup.centres.len().max(1)).unwrap_or(Config::MAX_N)
}

/// Assigns the nodes of each datacenter round-robin to `count` racks. A count of 1 removes all racks.
pub fn racks(setup: &mut Setup, count: usize) {
    setup.zones.clear();
    if count <= 1 {
        return;
    }
    // If every datacenter has fewer nodes than racks, the round-robin runs across datacenters, so the setup still shows the rack count.
    let fills = setup.centres.iter().any(|centre| centre.nodes.len() >= count);
    for (at, node) in setup.nodes().enumerate() {
        let centre = setup.centres.iter().find_map(|centre| centre.nodes.binary_search(&node).ok());
        setup.zones.push((node, format!("rack {}", centre.filter(|_| fills).unwrap_or(at) % count + 1)));
    }
}

/// Lowers the replica counts, N, R and W to fit the founding nodes: no datacenter has more replicas than nodes.
pub(super) fn fit(setup: &mut Setup) {
    let founders = u32::try_from(setup.founding().count()).unwrap_or(Config::MAX_N);
    for centre in &mut setup.centres {
        let nodes = centre.nodes.iter().filter(|node| node.0 < founders).count();
        centre.copies = centre.copies.min(u32::try_from(nodes).unwrap_or(Config::MAX_N));
    }
    let all = setup.centres.iter().map(|centre| centre.copies).sum();
    let n = if setup.centres.is_empty() { setup.config.n.min(founders) } else { all };
    setup.config = ConfigChange { n: Some(n), ..ConfigChange::default() }.apply(&setup.config);
}

/// A topology that the functions above produce. It is applied again when the node count changes, so the order in which a visitor sets
/// nodes, datacenters and racks makes no difference.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    centres: usize,
    racks: usize,
    copies: u32,
}

impl Layout {
    /// The layout that produces this setup; `None` for a custom topology.
    pub(super) fn of(setup: &Setup) -> Option<Self> {
        let copies = setup.centres.iter().map(|centre| centre.copies).max().unwrap_or(0);
        // If every datacenter has as many replicas as nodes, the node count capped them, so assume at least the default N.
        let capped = setup.centres.iter().all(|centre| centre.copies as usize == centre.nodes.len());
        let copies = if capped { copies.max(Config::default().n) } else { copies };
        let layouts = (1..=3).map(|racks| Self { centres: setup.centres.len(), racks, copies });
        layouts.filter(|layout| layout.centres != 1 && layout.centres <= NAMES.len()).find(|layout| {
            let mut same = setup.clone();
            layout.apply(&mut same);
            (&same.centres, &same.zones) == (&setup.centres, &setup.zones)
        })
    }

    pub(super) fn apply(self, setup: &mut Setup) {
        if self.centres > 1 {
            divide(setup, self.centres.min(setup.founding().count()));
            copies(setup, self.copies);
        }
        racks(setup, self.racks);
    }
}

/// Divides the nodes evenly among datacenters. Nodes that join later are in the last one.
fn divide(setup: &mut Setup, count: usize) {
    let founders = setup.founding().count();
    let site = |node: &NodeId| node.index().min(founders - 1) * count / founders;
    let centre = |(number, name): (usize, &&str)| {
        let nodes = setup.nodes().filter(|node| site(node) == number).collect();
        Centre { name: (*name).to_owned(), nodes, copies: 1 }
    };
    setup.centres = NAMES.iter().take(count).enumerate().map(centre).collect();
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::Scenario;

    fn shares(setup: &Setup) -> Vec<(&str, usize, u32)> {
        setup.centres.iter().map(|centre| (centre.name.as_str(), centre.nodes.len(), centre.copies)).collect()
    }

    /// Asserts that the setup survives a round trip through a scenario file.
    fn is_right(setup: &Setup) {
        let scenario = Scenario { setup: setup.clone(), ..Scenario::default() };
        let read = Scenario::parse(&scenario.to_toml()).expect("the page writes what can be read");
        assert_eq!(read.setup, *setup);
    }

    #[test]
    fn nodes_are_divided_and_come_together_again() {
        let mut setup = Setup::default();
        centres(&mut setup, 2);
        assert_eq!(shares(&setup), [("east", 3, 3), ("west", 2, 2)]);
        assert_eq!((setup.config.n, setup.config.reads()), (5, Level::LocalQuorum));
        is_right(&setup);
        let same = setup.clone();
        centres(&mut setup, 2);
        assert_eq!(setup, same, "there are two already");
        racks(&mut setup, 2);
        copies(&mut setup, 1);
        assert_eq!((shares(&setup)[0].2, setup.config.n, setup.zone(NodeId(1))), (1, 2, Some("rack 2")));
        is_right(&setup);
        copies(&mut setup, 3);
        racks(&mut setup, 1);
        centres(&mut setup, 1);
        assert_eq!(setup, Setup::default());
    }

    #[test]
    fn there_are_never_more_copies_than_a_key_may_have() {
        let mut setup =
            Setup { names: (0..60).map(ringside_sim::names::node_name).collect(), ..Setup::default() };
        centres(&mut setup, 3);
        copies(&mut setup, 16);
        assert!(setup.centres.iter().all(|centre| centre.copies == 5), "{:?}", shares(&setup));
        is_right(&setup);
    }
}
