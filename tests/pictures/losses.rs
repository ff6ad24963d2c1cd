//! The report, the picture and the caption count the same lost writes, and name the same one.

use super::dice::Dice;
use super::kinds::{assert_has, figure_of};
use super::outcomes::{SIZES, drawn, run_of};
use super::reading::value;
use ringside_sim::Claim;

/// Disks are lost, one after the other, from a cluster with few copies.
fn story(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let mut nodes = ["A", "B", "C", "D"];
    nodes.rotate_left(dice.below(4));
    let faults = nodes[..=dice.below(3)].iter().map(|node| match dice.below(4) {
        0 => format!("{{ crash = '{node}' }}, {{ remove = '{node}' }}"),
        1 => format!("{{ crash = '{node}' }}, {{ replace = {{ dead = '{node}', new = '{node}2' }} }}"),
        _ => format!("{{ wipe = '{node}' }}"),
    });
    let faults = faults.collect::<Vec<_>>().join(", ");
    format!(
        "ringside = 2\nseed = {seed}\nfiller = {}\ndata = {{ {} }}\ncluster = {{ nodes = 4, n = {}, anti_entropy = 'off' }}
        step = [{} {faults}]",
        dice.pick(&[0, 7, 100]),
        dice.pick(&["", "cart = 'milk', user = 'ann', pet = 'cat'"]),
        dice.pick(&[1, 1, 2]),
        dice.pick(&["", "{ put = { key = 'order', value = 'paid' } }, { put = { key = 'cart', value = 'eggs' } },"]),
    )
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn several_losses_have_one_count_and_one_name() {
    let mut checked = 0;
    for file in super::chosen_seeds().unwrap_or(0..100).map(story) {
        let run = run_of(&file);
        let end = run.snapshot(run.len());
        let lost = run.lost_writes(&end);
        let all @ 2.. = lost.len() else { continue };
        let report = run
            .judge(run.len())
            .into_iter()
            .find(|it| it.claim == Claim::NoLostWrites)
            .expect("it is checked")
            .why;
        assert!(report.starts_with(&format!("{all} acknowledged writes are lost.")), "{report}\n{file}");
        let own: Vec<&str> =
            lost.iter().filter_map(|write| value(write)).filter(|it| *it != "filler").collect();
        let named = own.iter().find(|value| report.contains(&format!("\"{value}\"")));
        assert_eq!(named.is_none(), own.is_empty(), "{report}\n{file}");
        let count = format!("{all} writes lost");
        let label = named.map(|value| format!("{value} and {} more are lost", all - 1));
        let caption = label
            .as_ref()
            .map_or(format!("{all} acknowledged writes are lost"), |it| format!("The acknowledged {it}"));
        for size in SIZES {
            let picture = drawn("", &file, size);
            let is_counted =
                picture.contains(&count) || label.as_ref().is_some_and(|it| picture.contains(it));
            assert!(
                is_counted && !picture.contains("filler and"),
                "{count}, {label:?} at {size}: {picture}\n{file}"
            );
            let whole = figure_of(&file, size);
            assert!(whole.contains(&caption), "{caption}: {whole}\n{file}");
        }
        checked += 1;
    }
    assert!(super::chosen_seeds().is_some() || checked >= 40, "{checked} stories");
}

#[test]
fn a_loss_is_told_although_its_key_is_read_and_written_again() {
    let file = "ringside = 2\ncluster.n = 1\ndata.cart = 'milk'
        step = [{ wipe = 'cart#1' }, { get.key = 'cart' }, { put = { key = 'cart', value = 'eggs' } }]";
    assert_has(&figure_of(file, "688"), &["|milk is lost|"]);
}

#[test]
fn a_write_in_flight_is_not_called_lost() {
    let file = "#:player at=2ms\nringside = 2\ncluster.w = 1\nnetwork.delay = '10ms'
        step = [{ at = '1ms', put = { key = 'cart', value = 'eggs', via = 'cart#1' } }, { at = '2ms', wipe = 'cart#1' }]";
    assert_has(&figure_of(file, "688"), &["lost its disk", "!is lost"]);
}

#[test]
fn writes_that_a_removed_node_brings_back_are_no_longer_called_lost() {
    let story = |line: &str, steps: &str| {
        format!(
            "#:player {line}\nringside = 2\ncluster = {{ nodes = 3, n = 1 }}\nfiller = 20
            step = [{{ crash = 'B' }}, {{ remove = 'B' }}, {steps}]"
        )
    };
    for line in ["", "view=rebalancing", "view=rebalancing at=end"] {
        assert_has(&figure_of(&story(line, ""), "688"), &["writes lost"]);
        for steps in ["{ restart = 'B' }", "{ restart = 'B' }, { join = 'B' }"] {
            assert_has(&figure_of(&story(line, steps), "688"), &["!writes lost", "!are lost"]);
        }
    }
}
