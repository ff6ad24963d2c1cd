//! Frame times and input latency of the page, measured in headless Chromium.
//!
//! The page has no instrumentation. Before its script runs, `requestAnimationFrame` is replaced by a wrapper that
//! schedules two callbacks in the same frame: the page's, and one right after it. The frame time is the interval between
//! their starts. It includes the rendering of the page's components, which is a microtask of the first callback, but not
//! the browser's layout and rasterisation.

use crate::runs;
use crate::table::{Table, log, quantile, worst};
use ringside_scene::StageView;
use ringside_sim::Scenario;
use ringside_tests::browser::{Browser, Site, dist, keys};
use ringside_tests::own_cluster;
use serde_json::{Value, json};

/// The number of frames measured per view.
const FRAMES: u64 = 300;

const HOOK: &str = "(() => {
  const native = window.requestAnimationFrame.bind(window);
  const taken = window.framesTaken = [];
  window.requestAnimationFrame = (callback) => {
    let began = 0;
    const asked = native((now) => { began = performance.now(); callback(now); });
    native(() => { if (began) taken.push((window.frameEnded = performance.now()) - began); });
    return asked;
  };
})()";

/// Plays a run in each of the views, and adds the worst frame times.
pub(crate) fn frames(
    table: &mut Table,
    what: &str,
    scenario: &Scenario,
    views: &[StageView],
    budgets: [f64; 2],
) {
    let times: Vec<_> = views.iter().map(|view| play(&runs::fragment(scenario), *view)).collect();
    add(table, what, &times, budgets);
}

/// Plays the small run on the ring, without callouts and with ten.
pub(crate) fn callouts(table: &mut Table) {
    let [without, _] = play(&runs::fragment(&runs::small()), StageView::RING);
    let [with, _] = play(&runs::small_with_callouts(), StageView::RING);
    table.add_in(
        "×",
        "5 nodes, 200 requests/s, Ring: median frame with ten callouts against none",
        with / without,
        Some(1.5),
    );
}

/// Plays the run of a link in real time, and returns the median and the 99th percentile of its frame times.
fn play(fragment: &str, view: StageView) -> [f64; 2] {
    let site = Site::start(&dist(), &[]);
    let page = open(&site, fragment, view);
    page.slider("Speed").set_value("60");
    page.button("Play").click();
    page.button("Pause").wait();
    // The first frames are slower, since they do everything for the first time.
    frames_taken(&page, 30);
    page.wait_until("the view has something to draw", "!document.querySelector('.stage .empty')");
    let took = profiled(&page, || frames_taken(&page, FRAMES));
    page.assert_no_errors();
    summary(view.title(), &took)
}

/// Opens the Guarantees view of the playground while its first put plays.
pub(crate) fn guarantees(table: &mut Table, budgets: [f64; 2]) {
    let site = Site::start(&dist(), &[]);
    let page = hooked(&site, "");
    page.button("More views").click();
    let script = "const done = arguments[0], began = performance.now();
        let first, shown;
        window.framesTaken.length = 0;
        document.querySelector('#view-guarantees').click();
        (function look() {
            if (document.querySelector('.guarantees .violated')) first ??= performance.now() - began;
            if (first && !document.querySelector('.guarantees button.pending')) shown ??= performance.now() - began;
            if (shown && !document.querySelector('.searched progress')) done([first, shown, performance.now() - began, ...window.framesTaken]);
            else setTimeout(look, 20);
        })();";
    let times: Vec<f64> = serde_json::from_value(page.execute_async(script, &[])).expect("they are numbers");
    table.add("Guarantees, first counterexample", times[0], Some(1_000.0));
    table.add("Guarantees, the rows shown at first", times[1], Some(3_000.0));
    table.add("Guarantees, complete with remedies", times[2], Some(15_000.0));
    add(table, "during that search", &[summary("Guarantees", &times[3..])], budgets);
}

/// Plays the experiments of an opened file at the automatic pace, and measures all frames of each.
pub(crate) fn experiments(table: &mut Table, budgets: [f64; 2]) {
    let site = Site::start(&dist(), &[]);
    let page = hooked(&site, &own_cluster());
    let until_paused = "const done = arguments[0];
        window.framesTaken.length = 0;
        (function look() {
            document.querySelector('[aria-label=Play]') ? done(window.framesTaken) : setTimeout(look, 20);
        })();";
    let mut times = Vec::new();
    for name in [
        "Read right after a write",
        "Read after a lost write",
        "Crash a replica",
        "Restart",
        "Split the network",
        "Heal",
        "Repair a stale replica",
        "Add a node",
    ] {
        page.button(name).click();
        // It waits at its first stop. From there, Play runs through the others.
        page.execute_async(until_paused, &[]);
        page.button("Play").click();
        page.button("Pause").wait();
        let took = profiled(&page, || numbers(&page.execute_async(until_paused, &[])));
        times.push(summary(name, &took));
        if name == "Heal" {
            page.button("Compare").click();
            page.region("Comparison").wait();
            page.button("Play").click();
            page.button("Pause").wait();
            let took = profiled(&page, || numbers(&page.execute_async(until_paused, &[])));
            add(
                table,
                "1,000 keys, comparison of Split and Heal",
                &[summary("Compare", &took)],
                [12.0, 24.0],
            );
        }
    }
    add(table, "1,000 keys, slowest experiment", &times, budgets);
    page.assert_no_errors();
}

/// The median and the 99th percentile of frame times. Logs them, with the longest frame.
pub(crate) fn summary(what: &str, took: &[f64]) -> [f64; 2] {
    let [median, p99, longest] = [0.5, 0.99, 1.0].map(|part| quantile(took, part));
    eprintln!("  {what}: median {median:.1} ms, p99 {p99:.1} ms, longest {longest:.1} ms");
    [median, p99]
}

/// Adds the worst median and the worst 99th percentile of these summaries.
pub(crate) fn add(table: &mut Table, what: &str, times: &[[f64; 2]], budgets: [f64; 2]) {
    for (at, name) in ["median", "p99"].into_iter().enumerate() {
        table.add(
            format!("{what}: frame, {name}"),
            worst(times.iter().map(|one| one[at])),
            Some(budgets[at]),
        );
    }
}

/// Drags a slider through `values`. Each time runs from the slider's event to the end of the frame that shows the
/// answer, so it includes the panels, the browser's layout and the wait for that frame.
fn drag(page: &Browser, name: &str, values: impl Iterator<Item = u64>) -> Vec<f64> {
    const SCRIPT: &str = "const [name, values, done] = arguments, slider = document.querySelector(`input[aria-label='${name}']`);
      const took = [];
      const turn = () => new Promise((go) => { const both = new MessageChannel(); both.port1.onmessage = go; both.port2.postMessage(0); });
      (async () => {
        for (const value of values) {
          await new Promise((go) => requestAnimationFrame(go));
          await turn();
          const began = performance.now(), frames = window.framesTaken.length;
          slider.value = value;
          slider.dispatchEvent(new InputEvent('input', {bubbles: true}));
          while (window.framesTaken.length === frames) await turn();
          took.push(window.frameEnded - began);
        }
        done(took);
      })();";
    profiled(page, || numbers(&page.execute_async(SCRIPT, &[json!(name), json!(values.collect::<Vec<_>>())])))
}

/// Drags the playground's sliders, and those of the challenge with the longest run. Each move changes the value.
pub(crate) fn sliders(table: &mut Table) {
    const QUORUMS: &[(&str, u64)] = &[("N", 5), ("R", 3), ("W", 3)];
    let site = Site::start(&dist(), &[]);
    for (fragment, sliders, region, answer) in [
        ("", QUORUMS, "Ring", "the worst case"),
        (
            &format!("{}&view=rebalancing", own_cluster()),
            &[("Virtual nodes", 6)],
            "Rebalancing",
            "the balance of a ring",
        ),
        ("#s=design-cart", QUORUMS, "Challenge", "a challenge's requirements"),
    ] {
        let page = hooked(&site, fragment);
        page.button("Step back").wait();
        let moves = 90 / sliders.len() as u64;
        let dragged = |(name, most): &(&str, u64)| drag(&page, name, (0..moves).map(|turn| 1 + turn % most));
        let took: Vec<f64> = sliders.iter().flat_map(dragged).collect();
        page.region(region).wait();
        log("ms", &format!("slider to {answer}, median"), quantile(&took, 0.5));
        table.add(format!("slider to {answer}, p95"), quantile(&took, 0.95), Some(50.0));
        page.assert_no_errors();
    }
}

/// Drags the playground's key and a node once round the ring.
pub(crate) fn grips(table: &mut Table) {
    const SCRIPT: &str = "const [name, done] = arguments;
        const middle = (box) => [box.x + box.width / 2, box.y + box.height / 2];
        const stage = document.querySelector('.ring .stage'), [x, y] = middle(stage.getBoundingClientRect());
        const from = middle(document.querySelector(`[aria-label='Position of ${name}']`).getBoundingClientRect());
        const send = (kind, [clientX, clientY]) =>
            stage.dispatchEvent(new PointerEvent(kind, { bubbles: true, isPrimary: true, buttons: 1, clientX, clientY }));
        (async () => {
            const took = [];
            send('pointerdown', from);
            for (let step = 1; step <= 45; step += 1) {
                const began = performance.now(), angle = step / 45 * 2 * Math.PI;
                send('pointermove', [x + 150 * Math.sin(angle), y - 150 * Math.cos(angle)]);
                await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
                took.push(performance.now() - began);
            }
            done(document.querySelector('.sentence').textContent.includes('Release') ? took : null);
            send('pointercancel', from);
        })();";
    let site = Site::start(&dist(), &[]);
    let page = hooked(&site, "");
    page.slider("Position of cart").wait();
    let drag = |name: &&str| numbers(&page.execute_async(SCRIPT, &[json!(name)]));
    let took: Vec<f64> = ["cart", "B"].iter().flat_map(drag).collect();
    table.add("dragged key or node to the ring, p95", quantile(&took, 0.95), Some(50.0));
    page.assert_no_errors();
}

/// Clicks *Watch* at requirements that hold in their story, but are not guaranteed.
pub(crate) fn counterexamples(table: &mut Table) {
    const SCRIPT: &str = "const done = arguments[0], began = performance.now();
        [...document.querySelectorAll('.requirements button')].pop().click();
        (function look() {
            if (document.querySelector('button[aria-label=Pause]')) done([performance.now() - began]);
            else setTimeout(look, 10);
        })();";
    let site = Site::start(&dist(), &[]);
    let watch = |fragment: &str| {
        let page = hooked(&site, fragment);
        page.get("list", "Requirements").wait_text("Not guaranteed");
        let took = numbers(&page.execute_async(SCRIPT, &[]))[0];
        log("ms", fragment, took);
        page.assert_no_errors();
        took
    };
    let fragments = [
        "#s=design-account&tune=r=2+w=2",
        "#s=design-cart&tune=quorum=sloppy+w=1+versions=dotted",
        "#s=design-cart&tune=quorum=strict+r=1+w=1+versions=dotted",
    ];
    let slowest = fragments.into_iter().map(watch).fold(0.0, f64::max);
    table.add("*Watch* until a counterexample plays, slowest of three", slowest, Some(1_000.0));
}

/// Drags the timeline all over a run of 100,000 events.
pub(crate) fn seeks(table: &mut Table) {
    let site = Site::start(&dist(), &[]);
    let page = open(&site, &runs::fragment(&runs::small()), StageView::RING);
    for _ in 0..40 {
        page.press("");
        let length = page.execute("return Number(document.querySelector('[aria-label=Timeline]').max)", &[]);
        if length.as_f64().is_some_and(|length| length >= 100_000.0) {
            break;
        }
        frames_taken(&page, 30);
    }
    let took = drag(&page, "Timeline", (1..=60).map(|seek| seek * 61_803 % 100_000));
    log("ms", "seek in 100,000 events, page, median", quantile(&took, 0.5));
    table.add("seek in 100,000 events, page, p95", quantile(&took, 0.95), Some(50.0));
    page.assert_no_errors();
}

/// Types into a scenario of 30 lines in the Editor, without callouts and with ten.
pub(crate) fn keystrokes(table: &mut Table) {
    keystrokes_before(table, "keystroke to the picture", "");
    keystrokes_before(table, "the same with ten callouts", &runs::ten_callouts());
}

/// Waits after each key for the frame with the new picture. `more` follows the steps.
fn keystrokes_before(table: &mut Table, name: &str, more: &str) {
    let site = Site::start(&dist(), &[]);
    let page = Browser::in_real_time();
    let steps = "[[step]]\nput = { key = \"k\", value = \"v\" }\n[[step]]\nget = { key = \"k\" }\n".repeat(6);
    let text = format!("title = \"\"\nringside = 1\n[cluster]\nnodes = 5\nr = 1\nw = 1\n{steps}{more}");
    let keep = format!("sessionStorage.setItem('ringside-scenario-text', {})", json!(text));
    page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": keep }));
    page.open(&site.url("#editor"));
    page.button("Play").wait();
    page.wait_until("CodeMirror is there", "document.querySelector('.source').shadowRoot");
    page.textbox("Scenario").press(&format!("{}{}", keys::END, keys::LEFT));
    let measure = "window.took = [];
      let typed;
      addEventListener('keydown', ({ timeStamp }) => { typed = timeStamp; }, true);
      const room = document.querySelector('.room');
      const drawn = () => requestAnimationFrame(() => setTimeout(() => took.push(performance.now() - typed)));
      new MutationObserver(() => room.ariaBusy || drawn()).observe(room, { attributes: true });";
    page.execute(measure, &[]);
    for count in 1..=60 {
        page.press("x");
        page.wait_until("the picture has followed", &format!("took.length >= {count}"));
    }
    let typed = page.execute("return sessionStorage.getItem('ringside-scenario-text')", &[]);
    assert!(
        typed.as_str().is_some_and(|typed| typed.ends_with(&(steps + more))),
        "another text was measured: {typed}"
    );
    let took = numbers(&page.execute("return took", &[]));
    log("ms", &format!("{name}, median"), quantile(&took, 0.5));
    table.add(format!("{name}, p95"), quantile(&took, 0.95), Some(120.0));
    page.assert_no_errors();
}

/// Calls `measured`. If `RINGSIDE_PROFILE` names a file, writes a CPU profile of it there.
pub(crate) fn profiled<T>(page: &Browser, measured: impl FnOnce() -> T) -> T {
    let Some(file) = std::env::var_os("RINGSIDE_PROFILE") else { return measured() };
    page.cdp("Profiler.enable", &json!({}));
    page.cdp("Profiler.start", &json!({}));
    let got = measured();
    let ended = page.cdp("Profiler.stop", &json!({}));
    std::fs::write(&file, ended["profile"].to_string()).unwrap_or_else(|error| panic!("{error}"));
    got
}

fn open(site: &Site, fragment: &str, view: StageView) -> Browser {
    hooked(site, &format!("{fragment}&view={}", view.name()))
}

pub(crate) fn hooked(site: &Site, fragment: &str) -> Browser {
    let page = Browser::in_real_time();
    page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOOK }));
    page.open(&site.url(fragment));
    page
}

/// Waits for the next `count` frames, and returns how long each took, in milliseconds.
pub(crate) fn frames_taken(page: &Browser, count: u64) -> Vec<f64> {
    let script = "const [count, done] = arguments;
      window.framesTaken.length = 0;
      (function look() { window.framesTaken.length >= count ? done(window.framesTaken.slice(0, count)) : setTimeout(look, 20); })();";
    numbers(&page.execute_async(script, &[json!(count)]))
}

pub(crate) fn numbers(values: &Value) -> Vec<f64> {
    values.as_array().map(|all| all.iter().filter_map(Value::as_f64).collect()).unwrap_or_default()
}
