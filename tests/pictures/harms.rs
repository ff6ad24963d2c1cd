//! The picture itself, and not only its text alternative, names the lost write or the returning data that the run reports.

use std::collections::BTreeSet;

use ringside_sim::{Claim, Verdict};

use super::dice::Dice;
use super::outcomes::{SIZES, drawn, run_of};

/// The number of kinds of [`story_of_harm`].
const HARMS: u64 = 6;

/// A story of two keys, in which a repair, a transfer or a handoff discards a write or undoes a delete, or all disks lose what they had not
/// synced. A get may show the harm to `user`, but none shows that to `cart`.
fn story_of_harm(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let mut nodes = ["A", "B", "C"];
    nodes.rotate_left(dice.below(3));
    let [one, two, three] = nodes;
    let put = |at: &str, key: &str, value: &str, via: &str| {
        format!("{{ {at}put = {{ key = '{key}', value = '{value}', via = '{via}', client = 'c{via}' }} }},")
    };
    let user = put("", "user", "bea", one);
    let other = ["", &user][dice.below(2)];
    let race = put("at = '100ms', ", "cart", "eggs", one) + &put("at = '105ms', ", "cart", "jam", three);
    let lone = race.replace("'jam'", "'jam', w = 1");
    let missed_delete =
        format!("{{ crash = '{three}' }}, {{ delete = {{ key = 'cart', via = '{one}' }} }}, {other}");
    let (settings, steps) = match seed % HARMS {
        0 => ("versions = 'lww'", race + other),
        1 => (
            "versions = 'lww'",
            format!(
                "{{ partition = [['{three}']] }}, {lone} {other} {{ at = '5s', heal = true }}, {{ repair = '{three}' }}"
            ),
        ),
        2 => (
            "tombstones = '2s'",
            format!(
                "{missed_delete} {{ plus = '10s', restart = '{three}' }}, {{ repair = '{}' }}",
                [two, three][dice.below(2)]
            ),
        ),
        3 => (
            "tombstones = '2s'",
            format!(
                "{missed_delete} {{ plus = '10s', restart = '{three}' }}, {{ set.gossip = '200ms' }}, {{ leave = '{three}' }}"
            ),
        ),
        4 => (
            "tombstones = '2s', versions = 'lww', hint_holder = 'coordinator'",
            format!(
                "{{ set.hinted_handoff = true }}, {{ crash = '{three}' }}, {} {{ crash = '{one}' }}, {{ restart = '{three}' }},
                {{ delete = {{ key = 'cart', via = '{two}' }} }}, {{ plus = '10s', restart = '{one}' }},
                {{ plus = '1s', get = {{ key = 'cart', via = '{two}', r = 1 }} }}",
                put("", "cart", "milk", one)
            ),
        ),
        _ => {
            let mut puts = [put("", "cart", "eggs", two), user.clone()];
            puts.rotate_left(dice.below(2));
            let outage =
                ["crash", "restart"].map(|act| nodes.map(|node| format!("{{ {act} = '{node}' }},")).concat());
            ("sync = '1s'", format!("{}{} {{ get.key = 'user' }}", puts.concat(), outage.concat()))
        }
    };
    format!(
        "ringside = 2\nseed = {seed}\ndata = {{ cart = 'milk', user = 'ann' }}\nfiller = {}\nnetwork.delay = '10ms'
        ring = {{ tokens = {{ A = 10, B = 30, C = 50, D = 70 }}, keys = {{ cart = 5, user = 95 }} }}
        cluster = {{ quorum = 'strict', hinted_handoff = false, anti_entropy = 'off', gossip = 'off', {settings}{} }}
        step = [{steps}]",
        [0, 12][dice.below(2)],
        ["", ", merkle = { width = 2, depth = 2 }"][dice.below(2)],
    )
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_picture_itself_names_a_lost_write_or_returning_data() {
    let mut faults = Vec::new();
    let mut harmed = BTreeSet::new();
    for seed in super::chosen_seeds().unwrap_or(0..96) {
        let file = story_of_harm(seed);
        let run = run_of(&file);
        let violated = run.judge(run.len()).into_iter().filter(|it| it.verdict == Verdict::Broken);
        let views = if file.contains("repair =") { &["", "view=merkle"][..] } else { &[""] };
        for claim in violated.map(|it| it.claim) {
            let is_told: fn(&str) -> bool = match claim {
                Claim::NoLostWrites if run.lost_writes(&run.snapshot(run.len())).len() == 2 => {
                    |texts| texts.contains("2 writes lost eggs and 1 more are lost")
                }
                Claim::NoLostWrites => |texts| {
                    texts.contains("eggs is lost")
                        || texts.contains("Lost write") && texts.contains("discarded eggs")
                },
                Claim::NoResurrection => |texts| texts.contains("deleted milk"),
                _ => continue,
            };
            harmed.insert(seed % HARMS);
            for (view, size) in views.iter().flat_map(|view| SIZES.map(|size| (view, size))) {
                let texts = drawn(view, &file, size);
                faults.extend((!is_told(&texts)).then(|| format!("{view} at {size}: {texts}\n{file}")));
            }
        }
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    assert!(
        super::chosen_seeds().is_some() || harmed.len() as u64 == HARMS,
        "only these kinds did harm: {harmed:?}"
    );
}
