//! An operator's own cluster: pasting `nodetool status`, presets, and differences from Cassandra and Riak.

use super::files::give;
use super::visit::Visit;
use serde_json::json;

const STATUS: &str = include_str!("../../docs/nodetool-status.txt");

/// Pastes over the text of the field, which must have the focus.
fn paste(visit: &Visit, text: &str) {
    visit.page.wait_until("the field has the focus", "document.activeElement.matches('textarea')");
    visit.page.execute("document.activeElement.select()", &[]);
    visit.page.cdp("Input.insertText", &json!({ "text": text }));
}

fn wait_for_the_cluster(visit: &Visit) {
    visit.page.region("Datacenters").wait();
    visit.page.button("Node 192.0.2.13, down").wait();
    visit.page.button("Node 192.0.2.113, up").wait();
    visit.picture("Datacenters").wait_text("milk");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_pasted_cluster_runs_from_the_menu_of_the_first_screen() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.button("More").click();
    page.button("Paste a cluster").click();
    let dialog = page.get("dialog", "Paste a cluster");
    paste(&visit, &STATUS.replace("192.0.2.12 ", "192.0.2.11 "));
    dialog.wait_text("Line 8: the row of \"192.0.2.11\" repeats line 7");
    paste(&visit, STATUS);
    dialog.wait_text("eu-west: 4 nodes (1 down) in 3 racks, replication factor 3.");
    dialog.wait_text("40 ms between datacenters");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.button("Run this cluster").click();
    dialog.wait_gone();
    wait_for_the_cluster(&visit);
    visit.pop_up("What the import assumed");
    page.all("main").wait_text("40 ms between datacenters");
    page.assert_no_errors();
}

/// Pastes a cluster with three racks in each datacenter, whose nodes are named by IP address.
fn paste_cluster(visit: &Visit, datacenters: u32, nodes_in_each: u32) {
    let datacenter = |number: u32| {
        let row = |node: u32| {
            let id = format!("{number:08}-0000-4000-8000-{node:012}");
            format!("UN  192.0.2.{number}{node}  412.3 GiB  16  ?  {id}  rack{}\n", node % 3)
        };
        let rows: String = (1..=nodes_in_each).map(row).collect();
        format!("Datacenter: dc{number}\n--  Address  Load  Tokens  Owns  Host ID  Rack\n{rows}")
    };
    visit.page.button("More").click();
    visit.page.button("Paste a cluster").click();
    paste(visit, &(1..=datacenters).map(datacenter).collect::<String>());
    visit.page.button("Run this cluster").click();
    visit.picture("Datacenters").wait_text("milk");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_pasted_cluster_has_a_url_of_its_own_and_survives_a_visit_to_the_playground() {
    let visit = Visit::to("#s=five-nodes&stage=explore");
    let page = &visit.page;
    paste_cluster(&visit, 1, 9);
    page.wait_until("the URL names the cluster", "location.hash.startsWith('#file=')");
    let url = page.url();
    page.combobox("W, puts wait for").choose("all");
    for _ in 0..2 {
        page.button("Playground").click();
        page.button("Node A, up").wait();
        page.wait_until("the URL has the playground", "location.hash === '#s=five-nodes'");
        page.button("Workbench").click();
        page.combobox("W, puts wait for").wait_chosen("all");
        assert_eq!(page.url(), url);
    }
    page.combobox("Scenario").choose("Playground");
    page.button("Node A, up").wait();
    page.back();
    page.combobox("W, puts wait for").wait_chosen("all");
    page.open_raw("about:blank");
    page.open(&url);
    page.button("Node 192.0.2.19, up").wait();
    page.assert_no_errors();
}

/// The URLs and titles of the tab's history that have a link or an address.
fn revealing_entries(visit: &Visit) -> Vec<String> {
    let history = visit.page.cdp("Page.getNavigationHistory", &json!({}));
    let entries =
        history["entries"].as_array().expect("a history has entries").iter().map(ToString::to_string);
    entries.filter(|entry| entry.contains("#v1.") || entry.contains("192.0.2")).collect()
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn only_share_puts_a_pasted_cluster_into_a_url() {
    let visit = Visit::to("");
    let page = &visit.page;
    paste_cluster(&visit, 2, 3);
    assert_ne!(page.focused().1, "Skip to Put");
    let moves: [&dyn Fn(); 7] = [
        &|| page.button("Crash dc2").click(),
        &|| page.reload(),
        &|| page.button("Workbench").click(),
        &|| page.button("Lessons").click(),
        &|| page.back(),
        &|| page.button("Playground").click(),
        &|| page.back(),
    ];
    for (number, make) in moves.into_iter().enumerate() {
        make();
        page.next_frame();
        assert_eq!(revealing_entries(&visit), [""; 0], "after move {number}");
    }
    page.button("Node 192.0.2.21, down").wait();
    assert!(visit.link().contains("#v1."));
    assert_eq!(revealing_entries(&visit), [""; 0]);
    page.assert_no_errors();

    let url = page.url();
    let other_tab = Visit::to(&url[url.find('#').expect("it has a fragment")..]);
    other_tab.page.status().wait_text("This URL is of a file that only its own tab has.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_empty_paste_says_what_it_needs() {
    let visit = Visit::to("");
    visit.page.button("More").click();
    visit.page.button("Paste a cluster").click();
    visit.page.button("Run this cluster").click();
    visit.page.get("dialog", "Paste a cluster").all("alert").wait_text("nodetool status");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_action_is_in_sight_with_nodes_named_by_address() {
    const ALL_IN_SIGHT: &str =
        "[...document.querySelectorAll('.stage-bar button, .matrix button')].every((button) => {
        const { left, right, top, bottom, width } = button.getBoundingClientRect();
        const shows = (x) => button.contains(document.elementFromPoint(x, (top + bottom) / 2));
        return !width || !button.checkVisibility() || (shows(left + 3) && shows(right - 3));
    })";
    for (datacenters, nodes_in_each) in [(2, 3), (1, 9), (3, 3)] {
        let visit = Visit::to("#s=sandbox");
        let page = &visit.page;
        page.resize(1366, 780);
        paste_cluster(&visit, datacenters, nodes_in_each);
        page.button("Partition").click();
        page.button("Cut").wait();
        page.wait_until("the partition's buttons are in sight", ALL_IN_SIGHT);
        page.button("Cancel").click();
        visit.pick("Quorum");
        page.get("group", "Trade-offs").wait_text("its model has neither consistency levels nor datacenters");
        page.tab("Members").click();
        page.button("Gossip about 192.0.2.11").wait();
        page.wait_until("the nodes and the members are in sight", ALL_IN_SIGHT);
        page.button("Node 192.0.2.12, up").click();
        page.button("Crash").click();
        page.button("Restart").wait();
        page.wait_until("a crashed node's actions are in sight", ALL_IN_SIGHT);
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_assumed_factor_and_a_down_node_show_in_the_results() {
    let visit = Visit::to("#s=sandbox");
    let without_keyspace = STATUS.split("CREATE").next().expect("a text has a first part");
    give(
        &visit,
        "status.txt",
        without_keyspace.replace("51.2%", "?").replace("48.8%", "?").replace("100.0%", "?").as_bytes(),
    );
    wait_for_the_cluster(&visit);
    visit.to_end();
    let assumed = "The replication factor was assumed (3 in eu-west, 3 in us-east).";
    visit.page.status().wait_text(assumed);
    visit.page.button("What does it survive?").click();
    let dialog = visit.page.get("dialog", "What does it survive?");
    dialog.wait_text(assumed);
    dialog.wait_text("Keys available now");
    dialog.wait_text("Shares with ≈ are estimates");
    assert_eq!(visit.page.accessibility_violations(), Vec::<String>::new());
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_saved_status_opens_like_a_scenario() {
    let visit = Visit::to("#s=sandbox");
    give(&visit, "cut.txt", b"Datacenter: x\nUN 192.0.2.1");
    visit.page.status().wait_text("cut.txt was not opened: 2:1: the row of");
    give(&visit, "status.txt", STATUS.as_bytes());
    wait_for_the_cluster(&visit);
    visit.page.back();
    visit.page.button("Node A, up").wait();
    assert!(!visit.caption().contains("Reading"), "{}", visit.caption());
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_preset_changes_the_cluster_setup() {
    let visit = Visit::unfolded("#s=sandbox");
    let page = &visit.page;
    for (preset, versions) in [("Cassandra", "last write wins"), ("Riak", "dotted"), ("Dynamo", "plain")] {
        page.combobox("Preset").choose(preset);
        page.status().wait_text(&format!("A new run with Preset: {preset}"));
        page.combobox("Version rules").wait_chosen(versions);
        page.combobox("Preset").wait_chosen(preset);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_difference_from_cassandra_is_shown_once_it_took_effect() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let file = "ringside = 1\ntitle = 'Fallback'\ncluster = { r = 'QUORUM' }\n\
                step = [{ partition = [['k#4', 'k#5']] }, { at = '60s', get = { key = 'k', via = 'k#4' } }]";
    give(&visit, "fallback.toml", file.as_bytes());
    page.combobox("Scenario").wait_chosen("Fallback");
    visit.to_end();
    page.button("Differs from Cassandra").click();
    page.get("list", "Differences from Cassandra").wait_text("counted the fallback");
    page.button("To start").click();
    page.button("Differs from Cassandra").wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_difference_from_riak_is_shown_under_its_name() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let file = "ringside = 1\ntitle = 'Alone'\ncluster = { preset = 'riak', nodes = 1 }\n\
                step = [{ at = '1ms', get = { key = 'k' } }]";
    give(&visit, "alone.toml", file.as_bytes());
    page.combobox("Scenario").wait_chosen("Alone");
    visit.to_end();
    page.button("Differs from Riak").click();
    page.get("list", "Differences from Riak").wait_text("Riak counts vnodes");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_menu_of_a_pasted_node_has_the_short_name_of_its_disc() {
    let import =
        ringside_sim::import::Import::read(STATUS.as_bytes(), None).expect("it is the manual's sample");
    let link = ringside_sim::share::link::FileLink::to(import.file).to_text();
    let visit = Visit::to(&format!("{link}&stage=story"));
    visit.page.button("Node 192.0.2.14, up").click();
    visit.page.button("Slow down .14").wait();
}
