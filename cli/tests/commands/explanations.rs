//! What reports and figures say about the files in `inputs/`, and about files that are almost the same.

use crate::{input, stdout};
use serde_json::Value;

fn report(file: &str) -> Value {
    serde_json::from_str(&stdout(&["run", "-", "--json"], file)).expect("it prints JSON")
}

fn verdict(file: &str, property: &str) -> Value {
    let report = report(file);
    let all = report["claims"].as_array().expect("it is a list");
    all.iter().find(|it| it["claim"] == property).expect("it is checked")["verdict"].clone()
}

fn warnings(file: &str) -> String {
    report(file)["warnings"].to_string()
}

fn figure(file: &str, options: &str) -> String {
    let command = format!("render - --size 900 --view {options}");
    stdout(&command.split(' ').collect::<Vec<_>>(), file)
}

#[track_caller]
fn assert_has(text: &str, wanted: &str) {
    assert!(text.contains(wanted), "{wanted:?} is not in {text}");
}

/// Asserts that an input gets a warning, but not once `from` is replaced by `to`.
#[track_caller]
fn warns_unless(name: &str, warning: &str, [from, to]: [&str; 2]) {
    assert_has(&warnings(&input(name)), warning);
    let other = warnings(&input(name).replace(from, to));
    assert!(!other.contains(warning), "{other}");
}

#[test]
fn a_write_that_every_replica_discards_has_reached_them() {
    assert_eq!(verdict(&input("discarded-write.toml"), "causal-siblings"), "broken");
}

#[test]
fn a_late_value_that_was_deleted_may_be_discarded() {
    for name in ["late-deleted-dotted.toml", "late-deleted-lww.toml"] {
        for property in ["causal-siblings", "no-resurrection"] {
            assert_eq!(verdict(&input(name), property), "holds", "{property} of {name}");
        }
    }
}

#[test]
fn a_repair_names_the_peer_that_it_missed() {
    let name = "repair-with-a-peer-down.toml";
    warns_unless(name, "missed C (down), so replicas may still differ.", ["crash = \"C\"", "note = true"]);
    for (fault, cause) in [
        ("partition = [['C']]", "cut off"),
        ("pause = 'C'", "paused"),
        ("drop = { kind = 'merkle', to = 'C' }", "a message was lost"),
    ] {
        assert_has(&warnings(&input(name).replace("crash = \"C\"", fault)), &format!("missed C ({cause})"));
    }
    assert_has(
        &stdout(&["render", "-"], &input(name).replace("repair =", "at = '40s'\nrepair =")),
        ">The repair missed C",
    );
    for seed in 0..4 {
        assert_has(
            &figure(&format!("seed = {seed}\n{}", input(name)), "merkle"),
            ">The repair missed C (down)<",
        );
    }
}

#[test]
fn a_repair_under_cassandras_rules_fails_without_a_peer() {
    let file = input("repair-with-a-peer-down.toml").replace("\"dynamo\"", "\"cassandra\"");
    for (fault, cause) in
        [("crash = 'C'", "down"), ("partition = [['C']]", "cut off"), ("pause = 'C'", "paused")]
    {
        let file = file.replace("crash = \"C\"", fault);
        assert_has(&warnings(&file), &format!("failed, and changed nothing: it needs C ({cause})."));
        assert_has(&figure(&file, "ring"), ">Repair failed<");
        assert_has(&figure(&file, "spacetime --at end"), ">repair did not run<");
    }
    let lossy = file.replace("crash = \"C\"", "drop = { kind = 'merkle', to = 'C' }");
    assert_has(&warnings(&lossy), "failed: it missed C (a message was lost)");
    assert_has(&figure(&lossy, "merkle"), ">The repair failed for C (a message was lost)<");
}

#[test]
fn a_figure_shows_a_write_that_gets_no_hint() {
    let file = "ringside = 2\ncluster = { preset = 'cassandra', nodes = 3, hint_window = '1m' }
        step = [{ crash = 'C' }, { at = '2m', put = { key = 'k', value = 'v', via = 'A' } }]";
    assert_has(&figure(file, "ring"), ">no hint for C");
    assert_has(&figure(file, "spacetime"), ">no hint for C<");
    assert_has(&warnings(file), "1 write left no hint for C");
    assert!(!figure(&file.replace("'1m'", "'1h'"), "ring").contains("no hint"));
}

#[test]
fn the_figure_of_an_outage_of_days_reaches_its_end() {
    let file = "ringside = 2\ndata.k = 'v'\ncluster = { preset = 'cassandra', nodes = 3, gossip = 'off' }
        step = [{ crash = 'C' }, { delete = { key = 'k', via = 'A' } }, { at = '11d', restart = 'C' }, { repair = 'C' },
            { get = { key = 'k', via = 'A' } }]";
    assert_has(&stdout(&["render", "-"], file), "came back");
}

#[test]
fn a_repair_of_a_node_that_is_down_does_not_run() {
    let file = "ringside = 2\nstep = [{ crash = 'C' }, { at = '1s', repair = 'C' }]";
    assert_has(&warnings(file), "The repair of C at 1 s did not run: C was down.");
    assert_has(&figure(file, "ring --at 1s"), "The repair of C does not run. It is down.");
}

#[test]
fn a_duplicate_can_complete_a_repair() {
    let file =
        "ringside = 2\nstep = [{ duplicate.kind = 'merkle' }, { drop.kind = 'merkle' }, { repair = 'A' }]";
    assert_eq!(warnings(file), "[]");
}

#[test]
fn a_forward_is_ignored_because_n_fell_during_the_probes() {
    warns_unless(
        "forward-after-lower-n.toml",
        "no longer owned the key: N had been lowered to 2",
        ["64ms", "1s"],
    );
}

#[test]
fn only_a_member_is_said_to_be_down() {
    let file = input("leave-before-join.toml");
    assert_has(&report(&file)["refused"].to_string(), "It has not joined yet.");
    let advised = file.replace("[cluster]", "[cluster]\nnodes = ['e1', 'e2', 'e3', 'w1', 'w2', 'w3']");
    assert!(report(&advised)["refused"][0].is_null());
    let removed =
        report("ringside = 2\nstep = [{ crash = 'C' }, { leave = 'C' }, { remove = 'C' }, { leave = 'C' }]");
    assert_has(&removed["refused"][0].to_string(), "It is down");
    assert_has(&removed["refused"][1].to_string(), "It is not a member.");
}

#[test]
fn cassandra_takes_nothing_from_a_removed_node() {
    warns_unless("cassandra-removed-node-pushes.toml", "came back after its removal", ["\"30s\"", "\"10d\""]);
}

#[test]
fn cassandra_streams_from_one_survivor() {
    warns_unless(
        "cassandra-replace-streams-once.toml",
        "streams each range from one replica",
        ["crash = \"cart#3\"", "note = true"],
    );
}

#[test]
fn stream_from_does_not_hide_that_all_survivors_were_asked() {
    let file =
        input("cassandra-replace-streams-once.toml").replace("nodes = 5", "nodes = 5, stream_from = 'any'");
    assert_has(&warnings(&file), "streams each range from one replica");
}

#[test]
fn heartbeats_do_not_cross_a_partition() {
    assert_has(
        &figure(&input("gossip-in-a-partition.toml"), "gossip --node A --at 15s"),
        "But its heartbeats cannot reach C, D and E.",
    );
}

#[test]
fn a_node_that_has_left_keeps_its_keys() {
    let file = input("leaver-keeps-its-keys.toml");
    let figure = figure(&file, "rebalancing --at end");
    assert_has(
        &figure,
        &format!("C holds {} keys, but is no longer a member.", report(&file)["nodes"][2]["keys"]),
    );
    assert_has(&figure, ">unused, still on its disk<");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn trees_save_nothing_if_all_keys_differ() {
    assert_has(
        &figure(&input("all-keys-differ.toml"), "merkle"),
        "no saving, as 10,000 of 10,000 keys differed",
    );
}

#[test]
fn a_key_that_went_both_ways_has_two_senders() {
    assert_has(&figure(&input("both-send-a-key.toml"), "merkle"), "A and B sent k.");
}

#[test]
fn a_write_during_an_exchange_leaves_no_stale_value_below_a_match() {
    let figure = figure(&input("write-during-an-exchange.toml"), "merkle --at end");
    assert_has(&figure, "match: 1 key skipped");
    assert_has(&figure, "Their data changed during the exchange.");
    assert!(!figure.contains(">old<"), "{figure}");
}

#[test]
fn an_ack_that_arrived_is_not_said_to_be_missing() {
    assert_has(
        &figure(&input("each-quorum-in-a-partition.toml"), "cluster"),
        "Only 2 of 4 acks counted, too few from eu.",
    );
}

#[test]
fn the_baseline_can_be_hidden_from_the_picture_and_its_texts() {
    let file = input("join-with-filler.toml");
    let few_keys =
        input("join-with-twelve-keys.toml").replace("num_tokens = 16", "rf = 1\n[ring]\nsize = 100");
    for file in [&file, &few_keys] {
        assert_has(&figure(file, "rebalancing"), "hash mod nodes");
        assert!(!figure(file, "rebalancing --hide baseline").contains("mod "));
    }
    assert_has(&figure(&file, "rebalancing --hide baseline"), ">user:48201<");
}

#[test]
fn a_join_names_all_of_twelve_keys_on_a_phone() {
    let figure = stdout(&["render", "-", "--size", "358"], &input("join-with-twelve-keys.toml"));
    (48_201..=48_212).for_each(|user| assert_has(&figure, &format!(">user:{user}<")));
}

#[test]
fn a_sequence_diagram_gives_its_longest_pause() {
    for width in ["358", "688"] {
        let figure = stdout(&["render", "-", "--size", width], &input("restart-after-ten-minutes.toml"));
        assert!(figure.contains(">10 min later<") || figure.contains(">+10 min<"), "{figure}");
    }
}

#[test]
fn a_sequence_diagram_shows_the_exchange_with_a_missed_peer() {
    let file = input("read-after-a-missed-repair.toml");
    let exchanges = |file: &str| figure(file, "spacetime --at end").matches(">anti-entropy<").count();
    assert_eq!(exchanges(&file), 2);
    assert_eq!(exchanges(&file.replace("crash =", "restart =")), 1);
}

#[test]
fn a_headline_keeps_its_node_however_long_the_name() {
    for letters in 0..=17 {
        let [a, b, c, new] = [1, 2, 3, 4].map(|number| format!("cass{}-0{number}", "w".repeat(letters)));
        let file = format!(
            "ringside = 2\ndata.k = 'v'\ncluster = {{ num_tokens = 16, nodes = ['{a}', '{b}', '{c}'] }}\nstep = [{{ join = '{new}' }}]"
        );
        let figure = stdout(&["render", "-", "--size", "688", "--view", "rebalancing"], &file);
        let lines: Vec<&str> = figure.split("</text>").filter_map(|it| it.rsplit('>').next()).collect();
        let text = lines.join(" ");
        let last = lines.iter().position(|line| line.ends_with("joined")).expect("it has a headline");
        assert!(text.contains(&format!("{new} has joined")) || lines[last] == "c04 has joined", "{text}");
    }
}

#[test]
fn crowded_addresses_keep_their_last_numbers() {
    let scenario = stdout(&["import", "-"], &input("fifteen-addresses.txt"));
    let figure = stdout(&["render", "-", "--view", "cluster", "--size", "358x350"], &scenario);
    assert!(!figure.contains('…'), "{figure}");
    assert_has(&figure, ".13<");
}

/// What `render` warns of at a size.
fn figure_warnings(file: &str, view: &str, size: &str) -> String {
    let output = crate::piped(&["render", "-", "--view", view, "--size", size], file.as_bytes());
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).expect("it prints text")
}

#[test]
fn a_cut_gets_a_warning_whose_advice_works() {
    let uuid = "550e8400-e29b-41d4-a716-446655440000";
    let file =
        format!("ringside = 2\nstep = [{{ put = {{ key = 'k', value = '{uuid}' }} }}, {{ get.key = 'k' }}]");
    for view in ["ring", "spacetime", "overlap"] {
        let warning = figure_warnings(&file, view, "358x300");
        assert_has(&warning, "cuts “");
        assert_has(&warning, "; --size 358 shows everything");
        assert_eq!(figure_warnings(&file, view, "358"), "");
        assert_has(
            &stdout(&["render", "-", "--view", view, "--size", "358"], &file),
            &format!("{uuid}</text>"),
        );
        assert_eq!(figure_warnings(&file.replace(uuid, "hm…"), view, "700x400"), "");
    }
    assert_has(&figure_warnings(&file.replace('-', "0"), "spacetime", "358x300"), "leaves out");
}
