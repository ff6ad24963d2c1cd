//! Branches of a run: copying, naming and removing them.

use super::visit::Visit;
use ringside_tests::browser::keys;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_run_is_copied_named_and_removed() {
    let visit = Visit::to("#s=one-put-three-copies");
    let page = &visit.page;
    visit.scrub(3);
    visit.wait_moment("there", |now| now.event == 3);
    page.region("Ring").press("b");
    page.combobox("Branches").wait();
    page.status().wait_text("This is a copy of “first run”");
    assert_eq!(visit.moment().event, 3);
    page.execute("document.querySelector('.kept').open = true", &[]);
    let kept = page.get("list", "All branches");
    kept.wait_text("forked from “first run” at");
    page.textbox("Name of branch 2").fill("what if");
    page.textbox("Name of branch 1").focus();
    page.combobox("Branches").wait_chosen("what if");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.execute("const fork = document.querySelectorAll('.landmarks .fork'); if (fork.length !== 1) throw fork.length", &[]);
    page.button("Remove what if").click();
    page.combobox("Branches").wait_gone();
    page.status().wait_text("Removed: what if.");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_was_done_outlasts_a_look_at_another_scenario() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.type_request("basket", "bread");
    visit.ask("Put");
    let done = visit.to_end();
    page.combobox("Scenario").choose("Quorums");
    visit.wait_moment("another scenario", |now| now.event == 0 && now.of > done.of);
    page.combobox("Scenario").choose("Sandbox");
    visit.wait_moment("the sandbox is empty", |now| now.of == 0);
    page.status().wait_text("What you did here before is kept");
    let runs = page.combobox("Branches").options();
    let before = runs.iter().find(|run| run.as_str() != "started over").expect("it is listed");
    page.combobox("Branches").choose(before);
    assert_eq!(visit.wait_moment("as it was left", |now| now.of == done.of), done);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_list_of_branches_closes_on_escape() {
    let visit = Visit::to("#s=one-put-three-copies");
    let page = &visit.page;
    page.region("Ring").press("b");
    visit.pop_up("2 branches");
    page.textbox("Name of branch 2").press(keys::ESCAPE);
    page.get("list", "All branches").wait_gone();
    assert_eq!(page.focused().1, "2 branches");
    page.assert_no_errors();
}
