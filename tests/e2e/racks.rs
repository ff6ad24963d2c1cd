//! The view of racks and datacenters.

use super::visit::Visit;
use ringside_sim::Scenario;
use ringside_sim::share::link::FileLink;

const RACKS: &str = r#"
ringside = 1
[cluster]
nodes = 6
zones = { A = "one", B = "one", C = "two", D = "two", E = "three", F = "three" }
gossip = "off"
"#;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_rack_is_taken_down_and_back() {
    let scenario = Scenario::parse(RACKS).expect("it is right");
    let visit = Visit::to(&FileLink::to(scenario.into()).to_text());
    let page = &visit.page;
    visit.pick("Datacenters");
    let racks = page.get("group", "Datacenters, racks and clients");
    let buttons = ["Crash one", "Crash three", "Crash two", "Put as client", "Get as client"];
    assert_eq!(racks.all("button").names(), buttons);
    let place = page.get("button", "Node A, up").bounds();
    assert!(place.x < page.get("button", "Node E, up").bounds().x, "racks stand side by side");

    racks.get("button", "Crash two").click();
    for node in ["Node C, down", "Node D, down", "Node A, up"] {
        page.get("button", node).wait();
    }
    racks.get("button", "Restart two").click();
    page.get("button", "Node D, up").wait();
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());

    visit.pick("Ring");
    assert!(!racks.exists());
    page.reload();
    assert!(!page.get("group", "Datacenters, racks and clients").exists(), "the choice outlasts a reload");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_cluster_without_racks_has_nothing_to_choose() {
    let visit = Visit::to("#s=sandbox");
    assert!(!visit.page.tab("Datacenters").exists());
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn datacenters_and_levels_are_set_manually() {
    let visit = Visit::unfolded("#s=sandbox");
    let page = &visit.page;
    page.combobox("Datacenters").choose("two");
    page.get("button", "Crash west").wait();
    let put = |outcome: &str| {
        page.get("button", "Put").click();
        page.status().wait_text(outcome);
    };
    put("op1 put cart: ok after 5");
    page.combobox("W, puts wait for").choose("each-quorum");
    put("op2 put cart: ok after 8");
    page.get("button", "Crash west").click();
    page.get("button", "Node D, down").wait();
    page.combobox("W, puts wait for").choose("local-quorum");
    put("op3 put cart: ok");
    page.get("button", "Get as client 2").click();
    page.status().wait_text("op4 get cart: failed");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_datacenters_view_says_what_the_cluster_survives() {
    let visit = Visit::to(&FileLink::to(Scenario::parse(RACKS).expect("it is right").into()).to_text());
    let page = &visit.page;
    visit.pick("Datacenters");
    page.button("What does it survive?").click();
    for row in ["^quorum100 %100 %$", "^all[0-9.]+ % without [A-F]0 %$", "^Ctwo[0-9.]+ %$"] {
        let rows = "[...document.querySelectorAll('dialog[open] tr')]";
        page.wait_until(row, &format!("{rows}.some((row) => /{row}/.test(row.textContent))"));
    }
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    let dialog = page.get("dialog", "What does it survive?");
    dialog.get("button", "Close").click();
    dialog.wait_gone();
    page.assert_no_errors();
}
