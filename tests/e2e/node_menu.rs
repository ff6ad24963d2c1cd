//! The buttons of a node's menu. `player/tests/intents/node_menu.rs` has the rules of their actions.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::hand::Hand;
use ringside_tests::browser::keys;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_node_can_be_slowed_down_removed_and_restarted_empty() {
    for hand in Hand::BOTH {
        let visit = Visit::to("");
        let page = &visit.page;
        hand.prepare(page);
        for (node, action, result) in [
            ("C", "Slow down C", "10 times"),
            ("A", "Put via A", "A did not have to wait for C."),
            ("C", "Speed up C", "normal speed"),
            ("B", "Crash B", "B crashes."),
            ("B", "Restart empty", "It lost"),
            ("C", "Remove C", "copies moved"),
        ] {
            if !page.button(action).exists() {
                let names = page.get("group", "Nodes").all("button").names();
                let name = names.iter().find(|name| name.starts_with(&format!("Node {node},"))).unwrap();
                page.button(name).press(keys::ENTER);
            }
            page.next_frame();
            page.next_frame();
            assert_in_sight(&page.button(action));
            hand.tap(page, &page.button(action));
            page.status().wait_text(result);
        }
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn in_a_low_window_each_menu_opens_beside_its_own_node() {
    const GAP: &str = "const card = this.getBoundingClientRect();
        const distance = (node) => {
            const { left, right, top, bottom } = node.getBoundingClientRect();
            return Math.hypot(Math.max(left - card.right, card.left - right, 0), Math.max(top - card.bottom, card.top - bottom, 0));
        };
        return distance(document.querySelector('[data-node][aria-pressed=true]'));";
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize(1366, 641);
    page.button("Put").click();
    for node in ["A", "B", "C", "D", "E"] {
        page.button(&format!("Node {node}, up")).press(keys::ENTER);
        page.next_frame();
        assert_in_sight(&page.button(&format!("Remove {node}")));
        let gap = page.get("group", &format!("Actions of {node}")).eval(GAP);
        assert!(gap.as_f64().unwrap() < 100.0, "{node}: {gap}");
    }
}
