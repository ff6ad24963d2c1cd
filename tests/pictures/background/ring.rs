//! The cluster's own work on the Ring view: its arcs, dots and counts are read back from the picture, and compared with the trace.

use std::collections::BTreeSet;
use std::f64::consts::TAU;

use ringside_core::{Key, NodeId, Note};
use ringside_scene::{Ink, Mark, Presentation, Scene, Selection, Shape, Size, StageView, Story, View};
use ringside_sim::{Recording, ScenarioFile};

use super::exchange::Exchange;
use super::hashes::shows;
use super::{count, number, seeds, stories};
use crate::pictures::dice::Dice;
use crate::pictures::drawn::texts;
use crate::pictures::reading::Reading;
use crate::pictures::statement::parts;

const WIDE: Size = Size { width: 900.0, height: 560.0 };
const PHONE: Size = Size { width: 358.0, height: 520.0 };
const RINGS: [&str; 3] = [
    "cluster.vnodes = 1\nring.tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }",
    "cluster.vnodes = 4",
    "cluster.vnodes = 16",
];

/// Calls `check` at each beat of each story. Returns how often it has found something to check.
fn at_each_beat(
    files: impl Iterator<Item = String>,
    check: impl Fn(&Scene<'_>, &Story, &Reading<'_>) -> bool,
) -> usize {
    let mut checked = 0;
    for file in files {
        println!("{file}");
        let mut run = Recording::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
        run.run_story(8_000);
        let story = Story::unscripted(&run);
        for position in story.around(run.len()).0.iter().map(|beat| beat.position()) {
            let reading = Reading::at(&run, position);
            let selection = &Selection::default();
            let view =
                View { recording: &run, snapshot: &reading.now, position, now: reading.now.at, selection };
            checked += usize::from(story.show(&view, false, |scene| check(scene, &story, &reading)));
        }
    }
    checked
}

fn written(marks: &[Mark]) -> Vec<&str> {
    texts(marks).map(|(text, _)| text.trim()).collect()
}

/// Positions all round the ring, none of which is the end of a leaf.
fn probes() -> impl Iterator<Item = u64> {
    (0..499).map(|step| u64::MAX / 499 * step + u64::MAX / 1_500)
}

/// The opacity of the tint at a position; `None` if it has none.
fn tint(marks: &[Mark], position: u64) -> Option<f64> {
    let angle = position as f64 / u64::MAX as f64 * TAU;
    let mut tints =
        marks.iter().filter(|mark| mark.opacity < 1.0 && mark.fill.is_some_and(|ink| ink != Ink::Ground));
    let covers = |mark: &&Mark| matches!(mark.shape, Shape::Arc { start, sweep, .. } if (angle - start).rem_euclid(TAU) < sweep);
    tints.find(covers).map(|mark| mark.opacity)
}

/// Puts that miss a replica, and a repair that nothing disturbs.
pub(super) fn quiet_repair(seed: u64) -> String {
    let dice = &mut Dice::new(seed);
    let put = |key| format!("{{ drop.kind = 'write' }}, {{ put = {{ key = '{key}', value = 'tea' }} }}, ");
    let puts: String = ["cart", "mail", "news"].into_iter().take(1 + dice.below(3)).map(put).collect();
    format!(
        "ringside = 2\nseed = {seed}\nfiller = {}\n{}\n{}\ncluster.quorum = 'strict'\ncluster.hinted_handoff = false
cluster.gossip = 'off'\ncluster.anti_entropy = 'off'\nstep = [{puts}{{ repair = '{}' }}]",
        dice.pick(&[0, 20, 47, 100]),
        dice.pick(&RINGS),
        dice.pick(&["", "cluster.merkle = { width = 2, depth = 3 }", "cluster.merkle = { width = 4, depth = 2 }"]),
        dice.pick(&["A", "B", "C", "D", "E"])
    )
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn an_exchange_narrows_the_shared_ranges_and_counts_what_it_skips() {
    let files = seeds().step_by(2).flat_map(|seed| [quiet_repair(seed), stories::repair(seed)]);
    let checked = at_each_beat(files, |scene, story, reading| {
        if StageView::RING.describe(scene).first().is_none_or(|line| line != "Anti-entropy.") {
            return false;
        }
        let exchange = &Exchange::shown(story, reading).expect("it is the subject");
        for room in [WIDE, PHONE] {
            let marks = StageView::RING.marks(scene, room);
            check_counts(exchange, &written(&marks));
            check_skipped_branches(exchange, &written(&marks));
            let is_long_match = |mark: &Mark| {
                mark.opacity < 0.1
                    && matches!(mark.shape, Shape::Arc { outer, sweep, .. } if outer * sweep > 70.0)
            };
            assert!(
                !written(&marks).contains(&"range matches") || marks.iter().any(is_long_match),
                "the words outgrow their range"
            );
        }
        check_ring(exchange, reading, &StageView::RING.marks(scene, WIDE));
        let mut hidden = Presentation::default();
        hidden.set("hide", "background").expect("it is an option");
        let marks = StageView::RING.marks(&scene.presented(hidden), WIDE);
        assert!(
            probes().all(|at| tint(&marks, at).is_none()) && !written(&marks).concat().contains("skipped")
        );
        true
    });
    assert!(checked > seeds().count(), "{checked}");
}

#[test]
fn the_shared_ranges_are_tinted_until_the_two_nodes_hear_of_a_leave() {
    let checked = at_each_beat(
        [crate::pictures::kinds::UNHEARD_LEAVE.to_owned()].into_iter(),
        |scene, story, reading| {
            let is_shown =
                StageView::RING.describe(scene).first().is_some_and(|line| line == "Anti-entropy.");
            let is_unheard = |exchange: Exchange<'_>| {
                let members = |node: NodeId| {
                    reading.now.nodes[node.index()].members.plan().map(|plan| plan.members().len())
                };
                exchange.between.map(members) == [Some(4); 2]
                    && exchange.between.iter().any(|node| !reading.now.plan.has(*node))
            };
            if !is_shown || !Exchange::shown(story, reading).is_some_and(is_unheard) {
                return false;
            }
            // Each of the four nodes was a replica of every key.
            let marks = StageView::RING.marks(scene, WIDE);
            assert!(probes().all(|at| tint(&marks, at).is_some()));
            true
        },
    );
    assert!(checked > 0);
}

pub(super) fn is_skipped(exchange: &Exchange<'_>, key: &Key) -> bool {
    (0..=exchange.shape.depth()).any(|depth| exchange.matches(exchange.above(key, depth)))
}

fn check_counts(exchange: &Exchange<'_>, texts: &[&str]) {
    let has = |keys: Option<usize>, counts: &dyn Fn(&Key) -> bool| {
        keys.is_some_and(|it| exchange.has_keys(it, &[0, 1], counts))
    };
    let total = texts.iter().find_map(|text| match parts("They share {}", text) {
        Some(all) => Some(vec!["0", all[0], ""]),
        None => parts("{} of {} skipped{}", text).filter(|_| !text.contains("differ")),
    });
    let total = total.unwrap_or_else(|| panic!("no count in {texts:?}"));
    let sent = parts(", {} sent", total[2]).map_or(Some(0), |it| number(it[0]));
    assert!(
        has(number(total[0]), &|key| is_skipped(exchange, key)) && has(count(total[1], "key"), &|_| true),
        "{texts:?}"
    );
    assert_eq!(sent, Some(exchange.sent_by(&exchange.between).len()), "{texts:?}");
    for text in texts {
        if let [one, sign @ ("=" | "≠"), other] = text.split(' ').collect::<Vec<_>>()[..]
            && other != "?"
        {
            let is = |text: &str, hash: u128| shows(&text.replace("empty", "–"), hash);
            let mut compared = exchange.hashes.values();
            assert!(
                compared.any(|it| is(one, it[0]) && is(other, it[1]) && (it[0] == it[1]) == (sign == "=")),
                "{text}"
            );
        } else if let Some(said) = parts("{}–{}: {} {}", text) {
            let ring = exchange.last().plan.ring();
            assert!(ring.options().merkle().is_some(), "{text}: this branch is no range");
            let leaf = |position: &str| {
                number(position).expect("it is a number") as u32 * exchange.shape.leaves() / 100
            };
            let is_below = |key: &Key| (leaf(said[0])..=leaf(said[1])).contains(&ring.leaf(key).into());
            assert!(has(number(&said[2].replace("no", "0")), &is_below), "{text}");
        }
    }
}

/// A count of skipped keys follows the two equal hashes that rule these keys out.
fn check_skipped_branches(exchange: &Exchange<'_>, texts: &[&str]) {
    for [hashes, text] in texts.array_windows() {
        let said = text.strip_suffix(" skipped").and_then(|keys| number(keys).or_else(|| count(keys, "key")));
        // Boxes that have room only for their sign share one count.
        let Some(keys) = said.filter(|_| hashes.contains(" = ") || hashes.contains(" ≠ ")) else {
            continue;
        };
        let hash = hashes.split_once(" = ").unwrap_or_else(|| panic!("{text} beside {hashes}")).0;
        let mut branches = exchange.hashes.iter().filter(|(_, both)| shows(hash, both[0]));
        let has_them = |branch: (u32, u32)| {
            exchange.has_keys(keys, &[0, 1], |key| exchange.above(key, branch.0) == branch)
        };
        assert!(branches.any(|(branch, _)| has_them(*branch)), "{hashes}: {text}");
    }
}

fn check_ring(exchange: &Exchange<'_>, reading: &Reading<'_>, marks: &[Mark]) {
    let ring = reading.now.plan.ring();
    for position in probes() {
        let replicas = ring.preference_at(position, reading.now.replicas());
        let is_shared = exchange.between.iter().all(|node| replicas.contains(node));
        let above = |depth| {
            (depth, ((u128::from(position) * u128::from(exchange.shape.width().pow(depth))) >> 64) as u32)
        };
        let matches = ring.options().merkle().is_some()
            && (0..=exchange.shape.depth()).any(|it| exchange.matches(above(it)));
        assert_eq!(
            tint(marks, position).map(|opacity| opacity < 0.1),
            is_shared.then_some(matches),
            "at {position}"
        );
    }
    let is_dot = |mark: &&Mark| {
        matches!(mark.shape, Shape::Circle { radius, .. } if radius < 3.0) && mark.fill == Some(Ink::Text)
    };
    let dots = marks.iter().filter(is_dot).count();
    assert!(
        exchange.has_keys(dots, &[0, 1], |key| !is_skipped(exchange, key)),
        "{dots} keys are still in question"
    );
}

pub(super) fn change(seed: u64) -> String {
    let dice = &mut Dice::new(seed);
    format!(
        "ringside = 2\nseed = {seed}\nfiller = {}\n{}\ncluster.anti_entropy = 'off'\nstep = [{{ at = '1s', {} }}]",
        dice.pick(&[5, 47, 200]),
        dice.pick(&RINGS[1..]),
        dice.pick(&["join = 'F'", "leave = 'C'", "set.n = 4", "set.n = 5"])
    )
}

#[test]
fn a_change_tints_the_ranges_with_a_new_replica() {
    let checked = at_each_beat(seeds().step_by(4).map(change), |scene, _, reading| {
        let mut notes = reading.run.trace().event(reading.now.position).into_iter().flat_map(|it| &it.notes);
        if !notes.any(|it| matches!(it, Note::Switched { .. })) {
            return false;
        }
        let ends = [&reading.run.snapshot(0), &reading.now];
        let replicas =
            |at| ends.map(|it| BTreeSet::from_iter(it.plan.ring().preference_at(at, it.replicas())));
        let marks = StageView::RING.marks(scene, WIDE);
        for position in probes() {
            let [old, new] = replicas(position);
            assert_eq!(tint(&marks, position).is_some(), !new.is_subset(&old), "at {position}");
        }
        true
    });
    assert_eq!(checked, seeds().step_by(4).count());
}
