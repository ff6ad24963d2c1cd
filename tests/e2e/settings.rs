//! The settings: which apply from the next request, which restart the run, and which adjust others.

use super::visit::{Visit, sandbox_nodes};
use ringside_tests::browser::keys;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_cell_of_the_table_sets_r_and_w() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.pick("Quorum");
    let table = page.get("table", "How often is a get stale?");
    // Three of the nine cells have R + W of at most N. They have numbers once the worker has answered.
    page.poll(|| {
        let names = table.all("button").names();
        let figures = names.iter().filter(|name| name.ends_with(" % of gets are stale")).count();
        if (names.len(), figures) == (9, 3) { Ok(()) } else { Err(format!("{names:?}")) }
    });
    let chosen = |r: u32, w: u32| {
        page.slider("R").wait_value(&r.to_string());
        page.slider("W").wait_value(&w.to_string());
        let pressed = "return this.querySelector('[aria-pressed=true]').getAttribute('aria-label')";
        let pressed = table.eval(pressed);
        assert!(
            pressed.as_str().is_some_and(|name| name.starts_with(&format!("R = {r}, W = {w}: "))),
            "{pressed}"
        );
        assert_eq!(table.eval("return this.querySelectorAll('[tabindex=\"0\"]').length"), 1, "one tab stop");
    };
    chosen(2, 2);
    table.get("button", "R = 1, W = 3: gets are never stale").click();
    chosen(1, 3);
    page.status().wait_text("R is 1 from the next get on; W is 3 from the next put on");
    // By keyboard, in the same column.
    table.get("button", "R = 1, W = 3: gets are never stale").press(keys::DOWN);
    assert_eq!(page.focused().1, "R = 2, W = 3: gets are never stale");
    page.press(keys::ENTER);
    chosen(2, 3);
    page.button("Undo").click();
    page.slider("R").wait_value("1");

    // As many rows and columns as there are replicas, up to the most.
    page.slider("Nodes").set_value("16");
    page.slider("Nodes").wait_value("16");
    page.slider("N").set_value("16");
    page.poll(|| match table.all("button").count() {
        256 => Ok(()),
        cells => Err(format!("{cells} cells")),
    });
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn another_ring_is_a_new_run_and_the_old_one_is_kept() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.type_request("basket", "bread");
    visit.ask("Put");
    let old = visit.to_end();

    page.slider("Nodes").set_value("7");
    visit.wait_moment("the new run is at its beginning", |now| now.event == 0);
    page.status().wait_text("7 nodes");
    page.status().wait_text("run is kept");
    assert_eq!(page.get("group", "Nodes").all("button").count(), 7);
    assert_eq!(page.combobox("Branches").options().len(), 2);

    page.slider("Virtual nodes").set_value("16");
    page.status().wait_text("16 tokens");
    page.slider("Virtual nodes").wait_value("16");
    page.slider("Nodes").wait_value("7");
    let branches = page.combobox("Branches").options();
    assert_eq!(branches.len(), 2, "nothing had happened on the ring of 7 nodes and 8 tokens: {branches:?}");

    page.combobox("Branches").choose(&branches[0]);
    visit.wait_moment("the old run is where it was left", |now| *now == old);
    page.slider("Nodes").wait_value("5");
    page.slider("Virtual nodes").wait_value("8");
    visit.tab("Request").wait_text("bread");
    assert_eq!(page.get("group", "Nodes").all("button").count(), 5);

    // Fewer nodes than N: what depends on it follows.
    page.slider("Nodes").set_value("1");
    page.slider("Nodes").wait_value("1");
    for name in ["N", "R", "W"] {
        page.slider(name).wait_value("1");
    }
    visit.ask("Put");
    visit.to_end();
    visit.tab("Request").wait_text("\nok");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_put_right_after_a_change_of_nodes_goes_to_the_new_ring() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    // A choice made by keyboard waits for a further key, but any other action applies it.
    page.slider("Nodes").press(keys::RIGHT);
    page.button("Put").click();
    visit.wait_moment("the put", |now| now.event > 0);
    page.slider("Nodes").wait_value("6");
    assert_eq!(page.get("group", "Nodes").all("button").count(), 6);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn sliders_say_their_quantity_and_are_explained() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let ranges =
        [("Nodes", "5"), ("Virtual nodes", "8"), ("N", "3"), ("R", "2"), ("W", "2"), ("Timeline", "0")];
    for (name, value) in ranges {
        assert_eq!(page.slider(name).value(), value, "{name}");
        assert_eq!(page.slider(name).attribute("type").as_deref(), Some("range"), "{name} is a native range");
    }
    for name in ["Nodes", "Virtual nodes", "N", "R", "W"] {
        assert_ne!(page.slider(name).description(), "", "{name} is explained");
    }
    let speed = || page.slider("Speed").attribute("aria-valuetext").unwrap_or_default();
    assert_eq!(speed(), "automatic");
    page.get("checkbox", "Automatic speed").click();
    page.next_frame();
    assert!(speed().ends_with("times slower than real time"), "{}", speed());
    let fastest = page.slider("Speed").attribute("max").expect("a range has an end");
    page.slider("Speed").set_value(&fastest);
    page.poll(|| match speed() {
        words if words.ends_with("times faster than real time") => Ok(()),
        words => Err(words),
    });
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn mechanisms_are_set_from_lists_and_can_be_taken_back() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.unfold();
    for (name, value) in [
        ("Quorum", "sloppy"),
        ("Read repair", "async"),
        ("Hinted handoff", "on"),
        ("Anti-entropy", "every 10 s"),
        ("Gossip", "every 1 s"),
        ("Failure detector", "phi 8"),
        ("Tombstones", "keep"),
    ] {
        page.combobox(name).wait_chosen(value);
    }
    page.combobox("Hinted handoff").choose("off");
    page.status().wait_text("the quorum is now strict");
    page.combobox("Quorum").wait_chosen("strict");
    page.combobox("Read repair").choose("blocking");
    page.status().wait_text("Read repair: blocking");
    page.button("Undo").click();
    page.combobox("Read repair").wait_chosen("async");
    page.button("Undo").click();
    page.combobox("Quorum").wait_chosen("sloppy");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_node_is_cut_off_slowed_down_and_set_ahead() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let nodes = sandbox_nodes("cart");
    visit.select_node(&nodes[0], "up");
    let more = |name: &str| {
        visit.pop_up("More");
        page.button(name).click();
    };
    more("Cut off");
    page.button("Heal").wait();
    page.slider("W").set_value("3");
    page.status().wait_text("W is 3");
    page.combobox("Coordinator").choose(&nodes[1]);
    visit.ask("Put");
    visit.to_end();
    let request = visit.tab("Request");
    request.wait_text("\nok");
    request.wait_text(&format!(" for {}\tack", nodes[0]));
    visit.select_node(&nodes[0], "up");
    page.button("Heal").click();
    page.button("Heal").wait_gone();
    // Each button takes the place of its opposite.
    for name in ["Slow down", "Full speed", "Set clock ahead", "Reset clock", "Repair now"] {
        more(name);
    }
    visit.picture("Merkle trees").wait_text(&format!("The tree of {} covers", nodes[0]));
    page.assert_no_errors();
}
