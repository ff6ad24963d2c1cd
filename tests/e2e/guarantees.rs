//! The Guarantees view: its search in workers, and its counterexamples on the stage.

use super::visit::Visit;
use ringside_sim::explore::find::Search;
use ringside_sim::share::link::FileLink;
use ringside_sim::{Claim, Scenario};

fn with(cluster: &str) -> (Visit, Scenario) {
    let scenario = Scenario::parse(&format!("ringside = 1\ncluster = {{ {cluster} }}")).expect("it is valid");
    (Visit::to(&format!("{}&stage=story", FileLink::to(scenario.clone().into()).to_text())), scenario)
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_counterexample_is_watched_and_shared_and_the_own_run_comes_back() {
    let (visit, own) = with("quorum = 'strict', r = 1, w = 1");
    let page = &visit.page;
    let before = visit.ask("Put");
    visit.view_tab("Guarantees").click();
    page.button("Fresh reads: violated with slow messages or worse").click();
    page.button("Compare with w = 2, r = 2").wait();
    page.button("Cancel").wait_gone();
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());

    page.button("Watch it").click();
    page.region("Narration").wait_text("✕ Violated: fresh reads.");
    let link = visit.link();
    let shared = FileLink::parse(link.split('&').next().unwrap()).unwrap().file.scenario().clone();
    let native = Search::of(&own.setup.clone().into()).unwrap().find(Claim::FreshReads, &mut |_| ());
    assert_eq!(shared, native.counterexample.unwrap().scenario);

    page.button("Back to your run").click();
    page.button("Compare with w = 2, r = 2").click();
    page.status().wait_text("Only one side has the violation.");
    page.slider("R").wait_value("2");
    page.button("Back to your run").click();
    page.slider("R").wait_value("1");
    page.tab("Ring").click();
    visit.wait_moment("the run is as it was left", |now| now.event == before.event);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_search_is_cancelled_and_restarts_when_a_slider_moves() {
    let (visit, _) = with("quorum = 'strict'");
    let page = &visit.page;
    // Pressed the moment it appears: the search would not wait for the test.
    let cancel = "new MutationObserver((_, observer) => {
        const button = document.querySelector('.searched button');
        if (button) observer.disconnect(), button.click();
    }).observe(document.body, { childList: true, subtree: true })";
    page.execute(cancel, &[]);
    visit.view_tab("Guarantees").click();
    page.button("Search again").click();
    let synced = "Assumes that every write is synced before it is acknowledged.";
    assert_eq!(page.button("Fresh reads: guaranteed up to clock skew").description(), synced);
    page.region("Guarantees").wait_text(synced);
    page.slider("W").set_value("1");
    page.button("Fresh reads: violated with slow messages or worse").wait();
    page.wait_until("the URL has the view", "location.hash.endsWith('&view=guarantees')");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_playground_is_searched_by_a_worker_per_core_and_folds_its_internal_properties() {
    let visit = Visit::to("");
    let page = &visit.page;
    let count = "Object.defineProperty(navigator, 'hardwareConcurrency', { value: 3 });
        window.started = window.ended = 0;
        window.Worker = class extends Worker {
            constructor(...given) { super(...given); window.started++; }
            terminate() { super.terminate(); window.ended++; }
        }";
    page.execute(count, &[]);
    visit.view_tab("Guarantees").click();
    page.region("Guarantees").wait_text("Fresh reads fail although R + W > N");
    page.button("No lost writes: not searched up to clock skew").wait();
    page.wait_until("three workers have come and gone", "started === 3 && ended === 3");
    let hidden = page.button("Convergence: violated with a partition or worse");
    assert!(!hidden.exists());
    page.button("5 internal properties 1 violated 4 guaranteed").click();
    hidden.wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_without_workers_searches_by_itself() {
    let refused = "window.Worker = function () { throw new Error('sandboxed'); }";
    let no_script =
        "window.Worker = class extends Worker { constructor() { super('icon.svg', { type: 'module' }); } }";
    for script in [refused, no_script] {
        let (visit, _) = with("quorum = 'strict', r = 1, w = 1");
        visit.page.execute(script, &[]);
        visit.view_tab("Guarantees").click();
        visit.page.button("Read your writes: violated with slow messages or worse").wait();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_cluster_that_is_too_large_is_reported() {
    let (visit, _) = with("nodes = 100");
    visit.view_tab("Guarantees").click();
    visit.page.region("Guarantees").wait_text("100 nodes is too large to search");
}
