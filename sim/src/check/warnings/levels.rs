//! Warnings about a consistency level that cannot be met, because a datacenter has or will have too few members.

use crate::history::snapshot::Snapshot;
use crate::model::setup::{Centre, Setup};
use crate::model::vocabulary::level_name;
use ringside_core::{Level, NodeId};

/// A sentence for each level in the settings that these members cannot meet.
pub(super) fn unmet(setup: &Setup, snapshot: &Snapshot, members: &[NodeId]) -> Vec<String> {
    let config = &snapshot.config;
    let levels = [("R", config.reads(), "Every get"), ("W", config.writes(), "Every put and every delete")];
    let told = |(name, level, requests): (&str, Level, &str)| {
        let what = format!("{name} = {} cannot be met", level_name(level));
        let present = |centre: &Centre| centre.nodes.iter().filter(|node| members.contains(node)).count();
        if !level.is_local() && level != Level::EachQuorum {
            let copies = setup.centres.iter().map(|centre| present(centre).min(centre.copies as usize));
            let copies: usize = copies.sum();
            let short = copies < level.of(setup.config.n) as usize;
            return short.then(|| {
                format!(
                    "{what}: there are nodes for {copies} copies of a key. {requests} fails at that level."
                )
            });
        }
        let short =
            |centre: &&Centre| present(centre).min(centre.copies as usize) < level.of(centre.copies) as usize;
        // `each-quorum` skips a datacenter without replicas. So do clients that stay in one datacenter.
        let asks_everywhere = level.is_local() && !setup.has_local_clients();
        let mut asked = setup.centres.iter().filter(|centre| asks_everywhere || centre.copies > 0);
        let centre = asked.find(short)?;
        let has = match (centre.copies, present(centre)) {
            (0, _) => "no copies".to_owned(),
            (_, 1) => "only 1 node".to_owned(),
            (_, nodes) => format!("only {nodes} nodes"),
        };
        Some(if level.is_local() {
            format!("{what} in {}, which has {has}. {requests} there fails at that level.", centre.name)
        } else {
            format!("{what}: {} has {has}. {requests} fails at that level.", centre.name)
        })
    };
    levels.into_iter().filter_map(told).collect()
}

#[cfg(test)]
mod tests {
    use crate::model::scenario::Scenario;
    use crate::recording::Recording;

    fn warnings(cluster: &str) -> Vec<String> {
        let text = format!(
            "ringside = 1\n[cluster]\nnodes = 4\ncentres = {{ east = [\"A\", \"B\", \"C\"], west = [\"D\"] }}\n{cluster}"
        );
        let recording = Recording::new(Scenario::parse(&text).unwrap());
        crate::check::warnings::warnings(&recording, &recording.snapshot(0))
    }

    #[test]
    fn a_level_that_cannot_be_met_is_reported_with_the_datacenter() {
        let copies = |levels: &str| format!("n = {{ east = 3, west = 3 }}\n{levels}");
        let fine = "r = \"local-one\"\nw = \"quorum\"";
        assert_eq!(warnings(&copies(fine)), Vec::<String>::new());
        assert_eq!(
            warnings(&copies("r = \"local-quorum\"\nw = \"each-quorum\"")),
            [
                "R = local-quorum cannot be met in west, which has only 1 node. Every get there fails at that level.",
                "W = each-quorum cannot be met: west has only 1 node. Every put and every delete fails at that level.",
            ]
        );
        assert_eq!(
            warnings(&copies("r = 1\nw = \"all\"")),
            [
                "W = all cannot be met: there are nodes for 4 copies of a key. Every put and every delete fails at that level."
            ]
        );
        let no_copies = "n = { east = 3, west = 0 }\nr = \"local-one\"\nw = \"each-quorum\"";
        assert_eq!(warnings(no_copies), Vec::<String>::new(), "no client lives in west");
        assert_eq!(
            warnings(&format!("{no_copies}\nclient_routing = \"any\"")),
            [
                "R = local-one cannot be met in west, which has no copies. Every get there fails at that level."
            ]
        );
    }
}
