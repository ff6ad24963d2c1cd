//! Stories in which a plan and its outcome differ, with what their figures must and must not say.

use std::fs;
use std::path::Path;

use super::kinds::{assert_has, figure_of};

#[track_caller]
fn says(name: &str, options: &str, expected: &[&str]) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("pictures/facts/{name}.toml"));
    let file = fs::read_to_string(path).expect("the file exists");
    assert_has(&figure_of(&format!("#:player {options}\n{file}"), "688"), expected);
}

#[test]
fn only_a_delivered_copy_has_moved() {
    for view in ["view=ring", "view=rebalancing"] {
        says("phantom-move", view, &["no key moved", "cart is a copy short: D has none", "!gets 1", "!→ D"]);
    }
    says("phantom-move", "view=rebalancing", &["|✕ 1 copy short|"]);
    says("down-node-received", "view=ring", &["|A and D received 38 of 40 copies", "waits for B"]);
    says("no-new-replicas", "view=ring", &["No node is left to become a further replica", "!received"]);
}

#[test]
fn a_copy_that_was_given_away_earlier_is_not_kept() {
    says("keeps-too-many", "view=ring at=end", &["keeps 45, gives 14", "243 copies stayed"]);
}

#[test]
fn a_timer_is_no_heartbeat() {
    says("heartbeat-zero", "view=ring", &["none yet", "!no. 0"]);
    says("heartbeat-none-yet", "view=ring", &["no. 3|", "!none yet"]);
}

#[test]
fn the_ring_does_not_speak_of_the_arrows_of_the_gossip_view() {
    says("arrow-not-drawn", "view=ring at=end", &["last heartbeat", "!An arrow"]);
}

#[test]
fn an_exchange_goes_on_with_a_duplicate_and_after_a_pause() {
    says("duplicate-broke-off", "view=ring at=end", &["range differed", "!broke off"]);
    says("missed-and-compares", "view=ring", &["The repair waits for C", "!missed C", "!with C"]);
    for options in ["view=ring", "view=ring at=end"] {
        says("repair-end-not-drawn", options, &["sent C the 1 key that differed", "!The repair"]);
    }
}

#[test]
fn the_words_on_a_range_are_true_of_the_moment() {
    says("range-still-differs", "view=ring at=end", &["range differed", "!range differs"]);
    says("no-key-in-range", "view=ring", &["shared|", "!no key"]);
}

#[test]
fn a_sibling_is_written_although_another_begins_with_it() {
    says(
        "sibling-is-a-prefix",
        "view=overlap at=end",
        &["milk, eggs, flour, bacon|", "milk, eggs, flour, bacon, tea|"],
    );
}

#[test]
fn the_picture_returns_to_a_transfer_that_goes_on() {
    for change in ["join = 'E'", "set.n = 4"] {
        let file = format!(
            "#:player view=ring at=9150ms\nringside = 2\nfiller = 600\nnetwork.delay = '50ms'\ncluster = {{ nodes = 4, timeout = '30s' }}
            step = [{{ hold.kind = 'transfer' }}, {{ {change} }}, {{ at = '9s', release = {{}} }}]"
        );
        assert_has(&figure_of(&file, "688"), &["copies staying"]);
    }
}

#[test]
fn a_hint_that_was_delivered_before_the_answer_is_no_longer_stored() {
    let file = "#:player view=ring at=end\nringside = 2\ncluster = { w = 3, timeout = '4s', gossip = '100ms' }
        ring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys = { cart = 5 } }
        step = [{ crash = 'C' }, { drop = { kind = 'write', to = 'B' } }, { put = { key = 'cart', value = 'tea', via = 'A' } }]";
    assert_has(&figure_of(file, "688"), &["The put timed out", "D has handed its hint to B", "!D store"]);
}
