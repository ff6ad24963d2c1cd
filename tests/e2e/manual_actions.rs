//! Each manual action has its own named control, in every mode of the page that offers it.

use super::visit::{Visit, native, text};
use ringside_core::{Kind, NodeId, Span, Time};
use ringside_sim::{Act, ConfigChange, Matcher, Recording};
use serde_json::json;
use std::collections::BTreeSet;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn no_two_controls_have_the_same_name() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.type_request("cart", "milk");
    visit.ask("Put");
    visit.at_rest();
    for (does, before, after) in
        [("Crash", "up", "down"), ("Restart", "down", "up"), ("Pause node", "up", "paused")]
    {
        visit.unfold();
        visit.select_node("B", before);
        for role in ["button", "combobox", "slider", "textbox"] {
            let mut seen = BTreeSet::new();
            let twice: Vec<String> =
                page.all(role).names().into_iter().filter(|name| !seen.insert(name.clone())).collect();
            assert_eq!(twice, Vec::<String>::new(), "{role}, with B {before}");
        }
        visit.crash_or_restart(does, "B", [before, after]);
    }
    page.button("Resume node").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_page_says_the_digest_that_the_command_line_says_and_copies_it() {
    let visit = Visit::to("#s=stale-read");
    let page = &visit.page;
    for name in ["stale-read", "sandbox", "hinted-handoff"] {
        visit.reload_at(&format!("#s={name}"));
        visit.to_end();
        page.button("More").click();
        let digest = format!("{:016x}", native(name).digest());
        page.wait_until(
            "the digest",
            &format!("document.querySelector('.digest').textContent.includes('{digest}')"),
        );
        let said = text(&page.execute("return document.querySelector('.digest').textContent", &[]));
        assert!(!said.contains("so far"), "{said}");
        if name == "sandbox" {
            assert_eq!(page.accessibility_violations(), Vec::<String>::new());
        }
        page.cdp(
            "Browser.grantPermissions",
            &json!({"permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"]}),
        );
        page.button("Copy digest").click();
        page.status().wait_text(&format!("Copied digest {digest}."));
    }
    page.assert_no_errors();
}

/// The sandbox with these actions at its start, run to its end.
fn done(acts: Vec<Act>) -> Recording {
    let mut recording = native("sandbox");
    for (position, act) in (0..).zip(acts) {
        recording = recording.branch(position, Time::ZERO, act).expect("it can be done");
    }
    recording.run_to_end();
    recording
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn messages_are_held_by_kind_and_set_free() {
    let visit = Visit::unfolded("#s=sandbox");
    let page = &visit.page;
    page.combobox("Message kind").choose("write");
    page.combobox("To node").choose("C");
    page.button("Hold messages").click();
    page.get("list", "Held messages").wait_text("write from any node to C");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    let writes = Matcher { kind: Some(Kind::Write), from: None, to: Some(NodeId(2)) };
    page.button("Corrupt next message").click();
    let headless = done(vec![Act::Hold(writes), Act::Corrupt { matcher: writes, count: 1 }]);
    visit.wait_moment("both are in the run", |now| now.of == headless.len());
    page.button("Release write from any node to C").click();
    page.get("list", "Held messages").wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn limits_and_cluster_setup_are_set_manually() {
    let visit = Visit::unfolded("#s=sandbox");
    let page = &visit.page;
    for (name, value) in [
        ("Timeout", "1 s"),
        ("Hint window", "10 s"),
        ("Clock limit", "3 entries"),
        ("Pending acks", "count (unsafe)"),
        ("Stream from", "any (unsafe)"),
    ] {
        page.combobox(name).choose(value);
        page.status().wait_text(&format!("{name}: {value}"));
        page.combobox(name).wait_chosen(value);
    }
    let change = ConfigChange::default;
    let headless = done(vec![
        Act::Set(ConfigChange { timeout: Some(Span::from_secs(1)), ..change() }),
        Act::Set(ConfigChange { hint_window: Some(Span::from_secs(10)), ..change() }),
        Act::Set(ConfigChange { clock_limit: Some(3), ..change() }),
    ]);
    assert_eq!(headless.acts().len(), 3);
    page.combobox("Version rules").choose("last write wins");
    page.status().wait_text("A new run with Version rules: last write wins; the old run is kept.");
    page.combobox("Placement").choose("64 partitions");
    page.combobox("Placement").wait_chosen("64 partitions");
    page.combobox("Version rules").wait_chosen("last write wins");
    page.button("Undo").click();
    page.combobox("Placement").wait_chosen("random tokens");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn two_clients_that_have_seen_nothing_of_each_other_leave_siblings() {
    let visit = Visit::unfolded("#s=sandbox");
    let page = &visit.page;
    page.combobox("Client").choose("alice");
    visit.type_request("cart", "milk");
    visit.ask("Put");
    visit.to_end();
    page.combobox("Client").choose("bob");
    visit.type_request("cart", "eggs");
    visit.ask("Put");
    visit.to_end();
    visit.type_request("cart", "tea");
    page.combobox("Context").choose("none");
    visit.ask("Put");
    visit.to_end();
    visit.ask("Get");
    visit.to_end();
    let request = visit.tab("Request");
    for part in ["bob", "milk", "eggs", "tea"] {
        request.wait_text(part);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_takes_long_is_said_to_be_busy_before_it_is_done() {
    let visit = Visit::moving("#s=sandbox");
    visit.unfold();
    visit.slow_down();
    let page = &visit.page;
    page.textbox("Requests/s").fill("80");
    page.button("Run traffic").click();
    visit.wait_moment("the run is long", |now| now.of > 3_000);
    page.execute(
        "window.said = [];
         const status = document.querySelector('.narration .status');
         new MutationObserver(() => said.push(status.textContent + document.querySelector('main').ariaBusy))
             .observe(status, {childList: true, characterData: true, subtree: true});",
        &[],
    );
    visit.scrub(2900);
    visit.wait_moment("far on", |now| now.event == 2_900);
    page.get("form", "New node").get("button", "Join").click();
    page.button("Node F, joining").wait();
    assert!(!text(&page.execute("return said.join()", &[])).contains("Busy"), "a join replays nothing");
    page.button("Compare").click();
    page.wait_until("it has been busy", "said.join().includes('Busy')");
    let said = text(&page.execute("return said.join()", &[]));
    assert!(said.contains("Busy: running the steps under other settings …true"), "{said}");
    page.assert_no_errors();
}
