//! The moment that the Editor gives a fence and its exports.

use super::editor::{copied, paste, settled};
use super::visit::Visit;
use ringside_tests::browser::Browser;
use serde_json::json;

/// A story whose end depends on each of the choices below.
const OUTAGE: &str = "ringside = 2
cluster = { quorum = 'strict' }
step = [{ workload = { rate = 20, for = '2s', keys = 5 } }, { at = '0.5s', crash = 'C' }, { at = '1s', crash = 'D' }]
";

/// Makes calls of the player, each of which is a list of a method and its arguments.
#[track_caller]
fn call(page: &Browser, calls: &serde_json::Value) {
    let script = "const [calls, done] = arguments, player = document.querySelector('ringside-player:not(.pending)');
        (async () => { for (const [name, ...given] of calls) await player[name](...given); })().then(done, (error) => done(`${error}`));";
    assert_eq!(page.execute_async(script, std::slice::from_ref(calls)), json!(null));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn choices_that_end_at_the_figures_own_leave_its_fence_as_it_is() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    for (option, own, others) in [
        (
            "tune=quorum",
            json!({ "quorum": "strict" }),
            [json!({ "quorum": "sloppy" }), json!({ "quorum": "strict" })],
        ),
        ("tune=w", json!({ "w": 2 }), [json!({ "w": 1 }), json!({ "w": 3 })]),
        ("tune=down", json!({ "down": ["C"] }), [json!({ "down": [] }), json!({ "down": ["A", "B"] })]),
        (
            "cases='A: r=1; B: r=3; C: w=1'",
            json!({ "case": "A" }),
            [json!({ "case": "B" }), json!({ "case": "C" })],
        ),
    ] {
        paste(page, &format!("#:player {option} controls=transport\n{OUTAGE}"));
        let untouched = copied(page);
        for sequence in [&[0][..], &[1, 0], &[0, 1, 0, 1]] {
            let choices = sequence.iter().map(|index| &others[*index]).chain([&own]);
            call(page, &choices.map(|choice| json!(["choose", choice])).collect());
            assert_eq!(copied(page), untouched, "{sequence:?}");
        }
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn only_a_moment_of_the_figures_own_run_enters_its_fence() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, &format!("#:player tune=w controls=transport\n{OUTAGE}"));
    settled(page);
    call(page, &json!([["choose", { "w": 1 }], ["seek", "700ms"]]));
    assert!(!copied(page).contains(" at="));
    call(page, &json!([["choose", { "w": 1 }], ["choose", { "w": 2 }], ["seek", "700ms"]]));
    assert!(copied(page).contains(" at=700ms"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_warning_about_an_at_goes_when_a_moment_replaces_that() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    let warns = "document.body.textContent.includes('The story ends at')";
    paste(page, "#:player at=30s\nringside = 2\nstep = [{ put = { key = 'k', value = 'v' } }]\n");
    page.wait_until("it warns", warns);
    settled(page);
    page.button("Step back").click();
    page.wait_until("the warning is gone", &format!("!{warns}"));
    page.button("Reset the moment").click();
    page.wait_until("it warns again", warns);
}
