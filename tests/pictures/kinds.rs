//! One story for each kind of explanation, with what its figure must and must not say.

use ringside_scene::figure::Request;
use ringside_scene::{Selection, StageView, Story, View};
use ringside_sim::{Recording, ScenarioFile};

const RING: &str =
    "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 99, user = 40 } }";

/// A story as a whole file. `RING` in it stands for a placed ring of five nodes.
pub(crate) fn complete(story: &str) -> String {
    format!("ringside = 1\n{}", story.replace("RING", RING))
}

/// The drawn texts and the caption of a figure, each followed by `|`.
fn figure(options: &str, file: &str) -> String {
    figure_of(&format!("#:player {options}\n{}", complete(file)), "1500x600")
}

/// The same for a whole file, at this size.
pub(crate) fn figure_of(file: &str, size: &str) -> String {
    let (mut request, _) = Request::of_file(file.as_bytes()).expect("the options are valid");
    request.set("size", size).expect("it is a size");
    let parsed = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}"));
    let svg = request.svg(&mut Recording::open(parsed, Vec::new())).expect("there is a figure");
    let texts = svg.split("</text>").filter_map(|piece| Some(piece.rsplit_once('>')?.1));
    let caption = ["data-lead=\"", "data-rest=\""]
        .into_iter()
        .filter_map(|name| svg.split_once(name)?.1.split('"').next());
    texts.chain(caption).flat_map(|text| [text, "|"]).collect()
}

/// Words after `!` must be absent.
#[track_caller]
pub(crate) fn says(options: &str, file: &str, expected: &[&str]) {
    assert_has(&figure(options, file), expected);
}

#[track_caller]
pub(crate) fn assert_has(figure: &str, expected: &[&str]) {
    for words in expected {
        let holds =
            words.strip_prefix('!').map_or_else(|| figure.contains(words), |absent| !figure.contains(absent));
        assert!(holds, "{words}: {figure}");
    }
}

#[test]
fn the_walk_shows_the_token_that_it_skips() {
    let file = "ring = { tokens = { A = [5, 45], B = [20, 29], C = 37 }, keys.k = 16 }";
    says("view=ring", file, &["skipped: B again|"]);
    says("view=ring", &file.replace("29", "80"), &["!skipped"]);
}

#[test]
fn last_write_wins_shows_timestamps_and_the_discarded_write() {
    let file = "RING\ncluster = { versions = 'lww', quorum = 'strict' }
        step = [{ skew = { node = 'A', by = '500ms' } }, { put = { key = 'cart', value = 'milk', via = 'A' } },
                { put = { key = 'cart', value = 'tea', via = 'B' } }, { get = { key = 'cart', via = 'B' } }]";
    says(
        "view=versions at=end",
        file,
        &["1 lost write", "@ 502 ms|won, at A, B and C", "@ 5 ms|discarded: older timestamp"],
    );
    says("view=ring at=7ms", file, &["B discarded tea: older timestamp", "@ 502 ms", "!reached C"]);
    says("view=ring at=end", file, &["Stale read", "|milk has a later timestamp", "!did not keep"]);
    says(
        "view=spacetime at=end",
        file,
        &["tea @ 5 ms|", "milk @ 502 ms|", "✕ discarded: older timestamp", "clock +500 ms"],
    );
    says("view=quorum", file, &["a clock is wrong"]);
    // With correct clocks, a later write by another client overwrites the first. The checker finds nothing lost.
    let overwrite = file.replace("500ms", "0ms").replace("via = 'B' } },", "via = 'B', client = 'Bob' } },");
    says("view=versions at=end", &overwrite, &["1 current version", "overwritten unseen", "!lost"]);
}

#[test]
fn a_request_shows_its_own_level() {
    let file = "RING\nstep = [{ put = { key = 'cart', value = 'milk', w = 'one' } }, { get = { key = 'cart', r = 'quorum' } }]";
    says("view=quorum", file, &["This assumes R = 2 and W = 2, but the story uses W = one|"]);
    says("view=spacetime", file, &["put cart = milk (W = one)", "get cart (R = quorum)"]);
    says("view=ring at=end", file, &["get cart|R = quorum"]);
}

#[test]
fn the_answer_to_a_put_shows_its_siblings_and_long_values_stay_whole() {
    let file = "cluster = { nodes = 1, n = 1 }
        step = [{ put = { key = 'list', value = '[rice, beans, oats, lemon]', client = 'Ann' } },
                { put = { key = 'list', value = '[salt]', client = 'Bob' } }]";
    says(
        "view=spacetime at=end",
        file,
        &["ok|[rice, beans, oats, lemon]|[salt]|", "had not seen Ann’s “[rice, beans, oats, lemon]”", "!…"],
    );
    says("view=versions at=end", file, &["[rice, beans, oats, lemon]|", "!…"]);
}

#[test]
fn a_get_that_misses_only_a_tombstone_is_not_called_stale() {
    let file = "RING\ncluster = { quorum = 'strict', hinted_handoff = false, anti_entropy = 'off' }
        step = [{ crash = 'C' }, { put = { key = 'cart', value = 'milk' } }, { delete.key = 'cart' }, { restart = 'C' },
                { get = { key = 'cart', via = 'C', r = 1 } }]";
    says("view=ring", file, &["not found|missed the tombstone", "as expected", "!✕", "!Stale"]);
    says("view=ring", &file.replace("{ delete.key = 'cart' },", ""), &["✕ Stale read", "!tombstone"]);
}

#[test]
fn a_saved_comparison_of_speeds_has_both_durations() {
    let file = |view: &str| {
        format!(
            "#:player view={view} versus='w=3'\nringside = 2\ncluster.nodes = 3\nnetwork.delay = '2ms'
            step = [{{ slow = {{ node = 'C', factor = 10 }} }}, {{ put = {{ key = 'cart', value = 'tea', via = 'A' }} }}]"
        )
    };
    // The caption in the figure's attributes ends the list, and is not drawn.
    let drawn = |view| figure_of(&file(view), "960").matches("The same answers").count() - 1;
    assert_eq!([drawn("ring"), drawn("sequence")], [1, 0]);
}

#[test]
fn a_comparison_compares_whole_answers_and_names_only_causes_that_it_shows() {
    let value = |item| format!("the shopping cart of the user with the number 42: {item}");
    let file = format!(
        "data.cart = '{}'\nring = {{ tokens = {{ A = 10, B = 30, C = 50 }}, keys.cart = 99 }}\nnetwork.delay = '5ms'
         cluster = {{ r = 1, w = 3 }}
         step = [{{ put = {{ key = 'cart', value = '{}', via = 'A' }} }}, {{ get = {{ key = 'cart', via = 'C' }} }}]",
        value("milk"),
        value("eggs")
    );
    says(
        "versus='w=1'",
        &file,
        &[
            "42: eggs”; with W = 1",
            "42: milk”, which is stale",
            "began 10 ms earlier, since the put ended sooner",
        ],
    );
    says("versus='vnodes=64'", &file, &["Placed tokens|", "!Vnodes = 8"]);
    let crashes = "RING\nstep = [{ partition = [['E']] }, { crash = 'B' }, { crash = 'C' }, { put = { key = 'cart', value = 'milk' } }]";
    says("versus='quorum=strict'", crashes, &["Too many replicas are down", "!CAP"]);
    let split = "RING\nstep = [{ partition = [['B', 'C']] }, { put = { key = 'cart', value = 'milk' } }]";
    says("versus='quorum=strict'", split, &["CAP: the same partition"]);
}

#[test]
fn a_comparison_has_one_lead_for_both_orders_and_blames_no_timing_for_a_lost_write() {
    for (own, other) in [(1, 2), (2, 1)] {
        let file = format!(
            "RING\nnetwork.delay = '1ms'\ncluster = {{ r = {own}, w = {own}, quorum = 'strict', hinted_handoff = false }}
             step = [{{ drop = {{ kind = 'write', to = 'C' }} }}, {{ put = {{ key = 'cart', value = 'tea', via = 'A' }} }},
                     {{ get = {{ key = 'cart', via = 'C' }} }}]"
        );
        says(
            &format!("versus='r={other} w={other}'"),
            &file,
            &["stale on the side without quorum overlap", "!earlier"],
        );
    }
}

#[test]
fn rebalancing_counts_the_copies_that_really_move() {
    let options = "view=rebalancing at=end";
    let leave = "data = { a = '1', b = '2' }\nstep = [{ leave = 'D' }]
        ring = { tokens = { A = 10, B = 30, C = 50, D = [20, 60, 80] }, keys = { a = 5, b = 25 } }";
    says(options, leave, &["2 of 6 copies moved", "copies of a and b moved", "!%"]);
    assert_eq!(
        figure(options, leave).split('|').filter(|text| *text == "D").count(),
        4,
        "a disc at each token, and one at the bar"
    );
    let join =
        "cluster.n = 1\ndata.user = 'x'\nstep = [{ join = 'F' }, { put = { key = 'cart', value = 'milk' } }]";
    says(
        options,
        &format!("{join}\n{}", RING.replace("E = 90", "E = 90, F = 5")),
        &["no key moved", "cart at 99|on F|", "!→"],
    );
    let remove =
        "RING\ncluster.n = 1\ndata = { user = 'x', cart = 'y' }\nstep = [{ crash = 'A' }, { remove = 'A' }]";
    says(options, remove, &["cart at 99|lost|", "0 of 2 keys moved", "No other node had a copy of cart."]);
}

#[test]
fn datacenters_show_both_clients_of_a_story_and_invent_none() {
    let file = "cluster = { preset = 'cassandra', datacenters = { east = ['e1', 'e2', 'e3'], west = ['w1', 'w2', 'w3'] } }
        step = [{ partition = [['east'], ['west']] },
                { put = { key = 'x', value = '1', via = 'e1', client = 'Alice', w = 'LOCAL_QUORUM' } },
                { put = { key = 'x', value = '2', via = 'e1', client = 'Bob', w = 'QUORUM' } }]";
    says(
        "view=cluster",
        file,
        &[
            "Alice|put x = 1|ok|W = local-quorum|",
            "Bob|put x = 2|✕ timeout|W = quorum|",
            "partition|",
            "!client",
        ],
    );
}

const MEMBERSHIP: &str = "data = { 'user:1' = 'a', 'user:2' = 'b', 'user:3' = 'c', 'user:4' = 'd', 'user:5' = 'e', 'user:6' = 'f' }
    cluster = { nodes = ['cass-01', 'cass-02', 'cass-03', 'cass-04', 'cass-05'], vnodes = 2 }
    step = [{ at = '100ms', join = 'cass-06' }, { at = '20s', leave = 'cass-02' },
            { at = '40s', crash = 'cass-04' }, { at = '41s', remove = 'cass-04' }]";

#[test]
fn each_membership_change_has_its_own_transfers_and_loads() {
    let sequence = figure("view=spacetime at=end", MEMBERSHIP);
    assert_eq!(sequence.matches(" key|").count() + sequence.matches(" keys|").count(), 5, "{sequence}");
    says("view=spacetime at=end", MEMBERSHIP, &["join: 1 key|", "leave: 3 keys|", "removal: 2 keys|"]);
    says(
        "view=rebalancing at=42s",
        MEMBERSHIP,
        &["stream 2 copies to cass-05.", "Keys per node|cass-01|6|cass-03|"],
    );
    says("", MEMBERSHIP, &["cass-06 has joined|", "max/min 2.0|"]);
    let mut early = (1..60).map(|step| figure(&format!("view=rebalancing at={}ms", step * 250), MEMBERSHIP));
    assert_has(
        &early.find(|it| it.contains("has joined|")).expect("it joins"),
        &["before cleanup|", "!max/min"],
    );
    says("at=end", MEMBERSHIP, &["cass-04 removed", "2 moved|", "|left|", "!suspect"]);
}

#[test]
fn the_sequence_has_every_handoff_of_the_key_and_a_timeout_names_its_datacenter() {
    let file =
        "cluster = { preset = 'cassandra', datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }, replication_factor = 3 }
        step = [{ at = '5ms', partition = [['east'], ['west']] },
                { at = '10ms', put = { key = 'k', value = 'milk', w = 'local-quorum', via = 'A' } },
                { at = '100ms', put = { key = 'k', value = 'tea', w = 'each-quorum', via = 'A' } },
                { at = '800ms', heal = true }, { at = '5s', get = { key = 'k', via = 'D' } }]";
    says("view=spacetime at=end from=800ms", file, &["milk @ 10 ms|", "tea @ 100 ms|"]);
    assert_eq!(figure("view=spacetime at=end from=800ms", file).matches("hinted handoff|").count(), 6);
    says("view=ring at=2.1s", file, &["Only 2 of 4 acks counted, too few from west."]);
}

#[test]
fn a_fresh_read_does_not_hide_a_delete_that_lost_a_tie() {
    let file = "data.k = 'milk'\ncluster = { preset = 'cassandra', nodes = 3, w = 'quorum', r = 'quorum' }
        step = [{ at = '10ms', delete = { key = 'k', via = 'A' } },
                { at = '10ms', put = { key = 'k', value = 'tea', via = 'C', client = 'bob' } }, { at = '40ms', get = { key = 'k' } }]";
    says("", file, &["1 lost write", "lost the tie", "!Fresh read"]);
}

#[test]
fn the_walk_names_the_rack_for_which_it_skips_a_token() {
    let file = "cluster = { n = 2, racks = { r1 = ['A', 'B'], r2 = ['C'] } }
        ring = { tokens = { A = 10, B = 40, C = 70 }, keys.k = 99 }";
    says("view=ring", file, &["skipped: r1 again|"]);
}

#[test]
fn a_node_with_different_hints_shows_the_newest_with_its_owner() {
    let file = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys = { cart = 99 } }
        step = [{ crash = 'C' }, { put = { key = 'cart', value = 'tea' } }, { crash = 'B' },
                { plus = '30s', put = { key = 'cart', value = 'jam' } }]";
    says("view=ring at=end", file, &["hint for B|", "!hint for B and C"]);
}

#[test]
fn a_wiped_disk_and_an_expired_hint_are_shown_as_causes() {
    let wiped = "cluster = { nodes = 3, quorum = 'strict', read_repair = 'off', anti_entropy = 'off' }
        step = [{ put = { key = 'k', value = 'v', via = 'A', w = 'all' } }, { wipe = 'C' },
                { plus = '2s', get = { key = 'k', via = 'C', r = 'one' } }, { repair = 'C' }]";
    says("", wiped, &["then lost its disk"]);
    says("view=spacetime at=end", wiped, &["disk wiped|"]);
    says("view=merkle", wiped, &["C the 1 key that differed.", "!only the", "!never opened"]);
    let expired = "RING\ncluster = { preset = 'cassandra', hint_window = '60s' }
        step = [{ crash = 'C' }, { put = { key = 'cart', value = 'v', via = 'A', w = 'quorum' } },
                { plus = '90s', restart = 'C' }, { plus = '5s', get = { key = 'cart', via = 'C', r = 'one' } }]";
    says("view=spacetime at=end", expired, &["1 hint expired|"]);
    says("versus=r=all", expired, &["Requests with a level of their own keep it.", "!R local-quorum"]);
}

#[test]
fn a_replacement_names_the_dead_node() {
    let file = "RING\ncluster.preset = 'cassandra'
        step = [{ crash = 'B' }, { put = { key = 'cart', value = 'v', via = 'A' } },
                { plus = '30s', replace = { dead = 'B', new = 'F' } }, { plus = '1s', get = { key = 'cart' } }]";
    says("view=rebalancing", file, &["F has replaced B|", "!has joined"]);
    says("view=spacetime at=end", file, &["replacement: 1 key|", "hint, no change|", "!hinted handoff"]);
}

#[test]
fn a_node_without_a_copy_is_not_called_stale_and_one_that_is_down_says_so() {
    let file = "RING\ncluster = { quorum = 'strict', hinted_handoff = false, r = 3 }
        step = [{ crash = 'B' }, { put = { key = 'cart', value = 'tea', via = 'A' } },
                { at = '2s', restart = 'B' }, { get = { key = 'cart', via = 'C' } }]";
    says("view=ring at=1500ms", file, &["|nothing|", "|down|", "!stale|"]);
    says("view=spacetime at=end", file, &["nothing|", "!|stale|"]);
}

#[test]
fn a_reply_that_has_just_missed_the_quorum_is_drawn_only_beside_a_tally() {
    let file = "ringside = 1\ndata.k = 'v'\nstep = [{ get = { key = 'k', via = 'A' } }]
        cluster = { racks = { a = ['A'], b = ['B'], c = ['C'] }, gossip = 'off', anti_entropy = 'off' }";
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    run.run_to_end();
    let end = run.trace().requests().first().expect("there is one").end.as_ref().expect("it is answered");
    for (position, in_flight, drawn) in [(end.position - 1, 2, 2), (end.position, 1, 0)] {
        let (snapshot, selection) = (&run.snapshot(position), &Selection::default());
        assert_eq!(snapshot.under_way.len(), in_flight);
        Story::of(&run).show(
            &View { recording: &run, snapshot, position, now: end.at, selection },
            false,
            |scene| {
                for (shown, drawn) in [(StageView::RING, in_flight), (StageView::DATACENTERS, drawn)] {
                    assert_eq!(shown.moving(scene, shown.size()).areas.len(), drawn, "{}", shown.name());
                }
            },
        );
    }
}

#[test]
fn a_node_that_is_no_replica_keeps_its_whole_name() {
    let file =
        "cluster.n = 1\ndata.k = 'v'\nring = { tokens = { oak = 12, elm = 35, birch = 80 }, keys.k = 5 }";
    says("view=ring", file, &["birch|", "!bi|"]);
}

#[test]
fn a_link_to_a_node_that_is_down_is_not_called_slow() {
    let file =
        "RING\nstep = [{ link = { from = 'B', to = 'A', delay = '30ms' } }, { at = '1s', crash = 'A' }]";
    says("view=ring at=500ms", file, &["slow|"]);
    says("view=ring at=end", file, &["!slow|"]);
}

#[test]
fn another_clients_failure_is_no_longer_news_once_its_node_is_back() {
    let file = |then: &str| {
        format!(
            "RING\nstep = [{{ crash = 'A' }}, {{ put = {{ key = 'cart', value = 'x', via = 'A', client = 'Alice' }} }}, {then}
                {{ get = {{ key = 'hat', via = 'B', client = 'Bob' }} }}]"
        )
    };
    says("view=ring at=end", &file(""), &["Alice’s put"]);
    says("view=ring at=end", &file("{ wipe = 'A' },"), &["!Alice’s put"]);
}

#[test]
fn the_fallback_of_a_get_replaces_that_of_the_put_before_it() {
    let file = "RING
        cluster = { quorum = 'sloppy', r = 3, gossip = '1s' }
        step = [{ partition = [['A', 'E'], ['B', 'C', 'D']] }, { put = { key = 'cart', value = 'salt', via = 'A' } },
          { at = '2s', partition = [['A', 'B', 'D'], ['C', 'E']] }, { at = '25s', get = { key = 'cart', via = 'A' } }]";
    let figure = figure("view=ring at=25.1s", file);
    assert!(
        figure.contains("|D|for C|no copy|E|the quorums"),
        "D answered the get, and E acked the put: {figure}"
    );
    assert_eq!(figure.matches("fallback for C|").count(), 1, "{figure}");
}

/// Two nodes compare their trees before they hear that one of them has left.
pub(super) const UNHEARD_LEAVE: &str = "ringside = 2\nseed = 70433\ndata = { cart = '6' }
    step = [{ put = { key = 'cart', value = '1', client = 'Bob', via = 'cass-3', w = 'all' } }, { wipe = 'cass-4' },
            { get = { key = 'cart', client = 'Bob', via = 'cass-4', r = 'one' } }, { leave = 'cass-3' }]
    [cluster]
    datacenters = { east = ['cass-1', 'cass-2'], west = ['cass-3', 'cass-4'] }
    n = { east = 2, west = 2 }\nr = 'quorum'\nw = 'quorum'\nquorum = 'strict'\nread_repair = 'off'";

#[test]
fn two_nodes_share_their_keys_until_they_hear_that_one_has_left() {
    let file = format!("#:player view=merkle at=531618us\n{UNHEARD_LEAVE}");
    assert_has(&figure_of(&file, "900x500"), &["Roots differ", "1 shared key|"]);
}

pub(super) const DELETE_BESIDE_A_PUT: &str = "ringside = 2
    cluster = { nodes = 3, r = 1, w = 1, quorum = 'strict' }
    step = [{ partition = [['A']] }, { put = { key = 'x', value = 'eggs', client = 'Carol', via = 'B' } },
            { delete = { key = 'x', client = 'Bob', via = 'B' } }, { get = { key = 'x', via = 'A' } }]";

#[test]
fn a_get_that_finds_nothing_misses_the_value_rather_than_its_concurrent_delete() {
    assert_has(&figure_of(DELETE_BESIDE_A_PUT, "900x500"), &["misses eggs"]);
}

#[test]
fn equal_answers_with_different_verdicts_are_not_called_different() {
    let file = format!("#:player versus=\"versions=lww\"\n{DELETE_BESIDE_A_PUT}");
    assert_has(&figure_of(&file, "900x500"), &["The same answer gets different verdicts."]);
}

#[test]
fn a_put_of_another_key_names_that_key_at_any_width() {
    let file = "#:player view=ring at=end\nringside = 2\ndata = { cart = 'milk' }
        ring = { tokens = { A = 25, B = 50, C = 75 }, keys = { cart = 5, wishlist = 40 } }
        step = [{ put = { key = 'wishlist', value = 'eggs', client = 'Bob', via = 'C' } }, { get = { key = 'cart', via = 'A' } }]";
    let figures =
        Vec::from_iter((340..1_100).step_by(60).map(|width| figure_of(file, &format!("{width}x500"))));
    assert!(figures.iter().any(|figure| figure.contains("put wishlist = eggs")), "{figures:?}");
    assert!(figures.iter().all(|figure| !figure.contains("put eggs")), "{figures:?}");
}

#[test]
fn a_change_waits_while_its_new_owner_is_down() {
    let file = |at: &str| {
        format!(
            "#:player view=rebalancing at={at}\nringside = 2\n{RING}\ndata = {{ cart = 'milk', user = 'ann' }}\ncluster.gossip = '100ms'
            step = [{{ crash = 'D' }}, {{ leave = 'C' }}, {{ at = '5s', restart = 'D' }}]"
        )
    };
    for size in ["900x500", "360x420"] {
        assert_has(&figure_of(&file("4s"), size), &["1 of 2 copies moved", "waits for D|"]);
        assert_has(&figure_of(&file("5001ms"), size), &["!waits"]);
    }
}

#[test]
fn the_ring_says_too_that_a_change_waits() {
    let file = format!(
        "#:player view=ring at=1500ms\nringside = 2\nuntil = '2s'\n{RING}\ndata = {{ cart = 'milk', user = 'ann' }}\ncluster.gossip = '100ms'
        step = [{{ partition = [['D']] }}, {{ leave = 'C' }}]"
    );
    assert_has(&figure_of(&file, "900x500"), &["waits for D|"]);
}

#[test]
fn a_node_that_has_lost_data_is_not_just_called_up() {
    for (step, headline) in [
        ("wipe = 'B'", "B lost its disk|"),
        ("restart = { node = 'B', disk = 'old' }", "B restarted|from an old snapshot|"),
    ] {
        let file = format!(
            "RING\nstep = [{{ put = {{ key = 'cart', value = 'tea' }} }}, {{ crash = 'B' }}, {{ at = '1s', {step} }}]"
        );
        says("view=ring at=1s", &file, &[headline, "!B is up"]);
    }
}

#[test]
fn a_repair_does_not_pass_for_complete_after_a_put_into_a_branch_that_it_has_skipped() {
    let file = "#:player view=merkle at=end\nringside = 2\ndata = { cart = 'milk', user = 'ann' }
        network.delay = '10ms'\nring.keys = { cart = 5, user = 80 }
        step = [{ drop = { kind = 'write', count = 2 } }, { put = { key = 'user', value = 'bea', via = 'A' } },
                { at = '500ms', repair = 'A' }, { at = '525ms', put = { key = 'cart', value = 'tea', via = 'A' } }]
        [cluster]
        nodes = 2\nn = 2\nw = 1\nquorum = 'strict'\nhinted_handoff = false\ngossip = 'off'\nanti_entropy = 'off'
        merkle = { width = 2, depth = 2 }";
    assert_has(
        &figure_of(file, "900x500"),
        &["Their data still differs|", "Their data still differs.", "!Each parent"],
    );
}

#[test]
fn the_warning_on_an_exchange_does_not_come_and_go_with_the_puts_of_a_workload() {
    for width in [2, 16] {
        let file = format!(
            "cluster = {{ nodes = 2, n = 2, anti_entropy = 'off', merkle = {{ width = {width}, depth = 2 }} }}
            data = {{ cart = 'milk' }}\nnetwork.delay = '10ms'
            step = [{{ repair = 'A' }}, {{ at = '100ms', workload = {{ rate = 20, for = '1s', reads = '0%' }} }}]"
        );
        says("view=merkle at=90ms", &file, &["Roots match|", "!past exchange"]);
        for at in (105..300).step_by(10) {
            let steady = ["Roots matched|", "A past exchange", "!differs now"];
            says(&format!("view=merkle at={at}ms"), &file, &steady);
        }
    }
}

#[test]
fn the_hint_for_a_paused_node_is_shown_with_its_put_and_drawn_once() {
    let file = "RING\nstep = [{ pause = 'cart#2' }, { put = { key = 'cart', value = 'eggs', via = 'cart#1' } }, { plus = '3s', resume = 'cart#2' }]";
    says("", file, &["put eggs", "hint for", "!is up"]);
    let [early, late] =
        ["200ms", "2900ms"].map(|at| figure(&format!("view=ring at={at}"), file).matches("|eggs").count());
    assert_eq!(early, late, "a retry adds no chip");
}
