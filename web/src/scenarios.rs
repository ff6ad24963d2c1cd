//! The built-in scenarios as the page offers them: the course, the other lessons by subject, and the remaining runs.

use ringside_sim::ScenarioFile;
use ringside_sim::scenario::{self, PLAYGROUND};

/// The essential lessons, in order.
pub(crate) const ESSENTIALS: [&str; 12] = [
    "scaling-out",
    "hash-ring",
    "load-balance",
    "write-path",
    QUORUMS,
    "latency",
    "read-path",
    "sloppy-quorum",
    "cap",
    "vector-clocks",
    "merkle-repair",
    "gossip-spreads",
];

/// The design challenges, which follow the essentials.
pub(crate) const CHALLENGES: [&str; 4] =
    ["design-cart", "design-account", "design-catalogue", "design-partition"];

/// The lesson to which "New to quorums?" leads, beside an opened file.
pub(crate) const QUORUMS: &str = "quorum-overlap";

/// The lessons after the essentials, by subject and in order.
pub(crate) const DEEPER: [(&str, &[&str]); 4] = [
    (
        "Consistency",
        &["unknown", "not-linearizable", "compare-and-set", "both-sides-say-ok", "latency-and-staleness"],
    ),
    (
        "Versions and deletes",
        &[
            "late-clock",
            "cart-item-returns",
            "deleted-data-comes-back",
            "sibling-explosion",
            "vector-truncation",
        ],
    ),
    (
        "Operating a cluster",
        &["two-replicas", "pending-replica", "one-way-links", "near-or-everywhere", "one-site-is-gone"],
    ),
    ("Puzzle", &["puzzle-lost-bread"]),
];

/// Lessons that were rewritten under a new name. Progress in the old one counts for the new one.
pub(crate) const REWRITTEN: [(&str, &str); 6] = [
    ("gossip", "gossip-spreads"),
    ("who-says-it-is-down", "one-way-links"),
    ("siblings-explode", "sibling-explosion"),
    ("truncated-clock-zombie", "vector-truncation"),
    ("a-node-joins", "pending-replica"),
    ("same-sum", "latency-and-staleness"),
];

/// Further scenarios that only links and embeds open, each with the one that covers its subject.
const SUPERSEDED: [(&str, &str); 14] = [
    ("playground", PLAYGROUND),
    ("consistent-hashing", "hash-ring"),
    ("virtual-nodes", "load-balance"),
    ("where-a-key-lives", "write-path"),
    ("one-put-three-copies", "write-path"),
    ("stale-read", QUORUMS),
    ("overlap", QUORUMS),
    ("read-repair", "read-path"),
    ("hinted-handoff", "sloppy-quorum"),
    ("siblings", "vector-clocks"),
    ("anti-entropy", "merkle-repair"),
    ("merkle-trees", "merkle-repair"),
    ("stale-tombstone", "deleted-data-comes-back"),
    ("puzzle-vanished-eggs", "late-clock"),
];

/// The built-in scenario of that name; `None` if there is none.
pub(crate) fn open(name: &str) -> Option<ScenarioFile> {
    ScenarioFile::parse(scenario::builtin(name)?).ok()
}

/// The title of a built-in scenario. Reads only that line: parsing every file would delay a first visit.
pub(crate) fn title(name: &str) -> &'static str {
    let line =
        scenario::builtin(name).and_then(|file| file.lines().find_map(|line| line.strip_prefix("title = ")));
    line.unwrap_or_default().trim_matches('"')
}

/// The number of stops of a built-in lesson. It counts lines instead of parsing the file, which would delay a first visit.
pub(crate) fn stops(name: &str) -> usize {
    scenario::builtin(name).map_or(0, |file| file.lines().filter(|line| *line == "[[lesson.stop]]").count())
}

/// The successor of a superseded scenario; any other name is returned unchanged.
pub(crate) fn current(name: &str) -> &str {
    SUPERSEDED.iter().chain(&REWRITTEN).find(|(old, _)| *old == name).map_or(name, |(_, new)| new)
}

/// The lessons of the index, in order.
pub(crate) fn lessons() -> impl Iterator<Item = &'static str> {
    ESSENTIALS.into_iter().chain(DEEPER.iter().flat_map(|(_, names)| names.iter().copied()))
}

/// The step with which a lesson opens. The first stop of an essential one stands alone; any other lesson needs its introduction.
pub(crate) fn first_step(name: &str) -> usize {
    usize::from(ESSENTIALS.contains(&current(name)))
}

/// The subject and the lessons of the deeper group that has this lesson.
pub(crate) fn deeper_group(name: &str) -> Option<(&'static str, &'static [&'static str])> {
    DEEPER.into_iter().find(|(_, names)| names.contains(&current(name)))
}

/// The lesson or challenge that follows this lesson.
pub(crate) fn lesson_after(name: &str) -> Option<&'static str> {
    if ESSENTIALS.last() == Some(&current(name)) {
        return Some(CHALLENGES[0]);
    }
    lessons().skip_while(|lesson| *lesson != current(name)).nth(1)
}

/// The heading of a scenario that has stops: `Lesson 4 of 10` among the essentials, else `Puzzle` or `Lesson`.
pub(crate) fn place(name: Option<&str>) -> String {
    match ESSENTIALS.iter().position(|essential| Some(*essential) == name) {
        Some(at) => format!("Lesson {} of {}", at + 1, ESSENTIALS.len()),
        None if name.is_some_and(|name| name.starts_with("puzzle-")) => "Puzzle".to_owned(),
        None => "Lesson".to_owned(),
    }
}

/// The workbench's list by groups, with the name and the title of each scenario. Of the superseded ones, it has only the
/// one that is `open`.
pub(crate) fn groups(open: Option<&str>) -> Vec<(&'static str, Vec<(String, String)>)> {
    let mut groups = vec![
        ("Free play", &[PLAYGROUND, "sandbox"][..]),
        ("The essentials", &ESSENTIALS),
        ("Design challenges", &CHALLENGES),
    ];
    groups.extend(DEEPER);
    let is_left = |name: &&str| {
        groups.iter().all(|(_, names)| !names.contains(name))
            && (current(name) == *name || open == Some(name))
    };
    let left: Vec<&str> = scenario::builtins().map(|(name, _)| name).filter(is_left).collect();
    let entry = |name: &&str| ((*name).to_owned(), title(name).to_owned());
    let groups = groups.iter().copied().chain([("More runs", &left[..])]);
    groups.map(|(group, names)| (group, names.iter().map(entry).collect())).collect()
}

/// The scenario that the page falls back to: five nodes, nothing done.
pub(crate) fn empty() -> ScenarioFile {
    ScenarioFile::default().edited(|scenario| "Sandbox".clone_into(&mut scenario.title))
}

/// Whether `name` is the playground's scenario, or an earlier scenario of the playground. Such a scenario opens on its last step.
pub(crate) fn is_playground(name: Option<&str>) -> bool {
    name.map(current) == Some(PLAYGROUND)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn titles_and_stops_are_those_of_the_parser() {
        for (name, _) in scenario::builtins() {
            let scenario = open(name).expect(name).scenario().clone();
            let count = scenario.lesson.map_or(0, |lesson| lesson.stops.len());
            assert_eq!((title(name), stops(name)), (scenario.title.as_str(), count));
        }
        assert_eq!(open("no-such-scenario"), None);
    }

    #[test]
    fn every_lesson_is_in_the_index_once_or_has_a_successor_there() {
        assert!(lessons().all(|name| stops(name) > 0));
        for (name, _) in scenario::builtins().filter(|(name, _)| stops(name) > 0) {
            assert_eq!(lessons().filter(|listed| *listed == current(name)).count(), 1, "{name}");
        }
    }

    #[test]
    fn the_list_has_every_current_scenario_once_under_a_title_of_its_own() {
        let listed = |open| groups(open).into_iter().flat_map(|(_, entries)| entries).collect::<Vec<_>>();
        let titles: std::collections::BTreeSet<String> =
            listed(None).into_iter().map(|(_, title)| title).collect();
        assert_eq!(titles.len(), listed(None).len());
        assert_eq!(titles.len(), scenario::builtins().count() - SUPERSEDED.len() - REWRITTEN.len());
        assert!(listed(Some("stale-read")).iter().any(|(name, _)| name == "stale-read"));
    }

    #[test]
    fn no_lesson_recommends_a_scenario_that_the_index_lacks() {
        let unlisted = scenario::builtins().filter(|(name, _)| lessons().all(|listed| listed != *name));
        for quoted in unlisted.map(|(name, _)| format!("“{}”", title(name))) {
            assert_eq!(
                lessons().find(|name| scenario::builtin(name).unwrap().contains(&quoted)),
                None,
                "{quoted}"
            );
        }
    }

    #[test]
    fn next_leads_through_the_essentials_to_the_challenges() {
        assert_eq!(lesson_after("write-path"), Some(QUORUMS));
        assert_eq!(lesson_after("stale-read"), Some("latency"), "as from its successor");
        assert_eq!(lesson_after("gossip"), Some("design-cart"));
        assert_eq!(lesson_after("puzzle-lost-bread"), None);
        assert_eq!(
            [Some(QUORUMS), Some("stale-read"), None].map(place),
            ["Lesson 5 of 12", "Lesson", "Lesson"]
        );
    }
}
