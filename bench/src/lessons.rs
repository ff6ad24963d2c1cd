//! How long a lesson takes to open, and the control of its last stop to reach the picture.

use crate::page::{hooked, numbers};
use crate::table::{Table, log, quantile, worst};
use ringside_tests::browser::{Site, dist};

/// `frame` waits for the end of the next frame of the page, and returns the time since `began`.
const WAITING: &str = "const done = arguments[arguments.length - 1], took = [];
    const turn = () => new Promise((go) => { const both = new MessageChannel(); both.port1.onmessage = go; both.port2.postMessage(0); });
    const rest = async () => { await new Promise(requestAnimationFrame); await turn(); };
    const frame = async (began) => {
        const frames = window.framesTaken.length;
        while (window.framesTaken.length === frames) await turn();
        return window.frameEnded - began;
    };";

/// Follows the link of each lesson three times.
const OPEN: &str = "(async () => {
        for (let round = 0; round < 3; round += 1) {
            for (const { hash } of [...document.querySelectorAll('#app .lesson-list li a')]) {
                await rest();
                const began = performance.now();
                document.querySelector(`#app .lesson-list a[href='${hash}']`).click();
                while (document.querySelector('.lesson-list [aria-current]')?.hash !== hash) await turn();
                took.push(await frame(began));
            }
        }
        done(took);
    })();";

/// Changes the control of a last stop 30 times: its slider, its buttons, its last grip or its nodes.
const CHOOSE: &str = "const all = (selector) => [...document.querySelectorAll(selector)];
    const choose = (move) => {
        const [slider] = all('.knobs [type=range]'), grip = all('.handles [role=slider]').pop();
        if (slider) {
            slider.value = slider.value === slider.max ? slider.min : Number(slider.value) + 1;
            return slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }
        if (grip) return grip.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
        const own = all('.knobs :is([aria-pressed=false], input)'), buttons = own.length ? own : all('[data-node]');
        buttons[move % buttons.length].dispatchEvent(new MouseEvent('click', { bubbles: true }));
    };
    (async () => {
        const captions = new Set();
        for (let move = 0; move < 30; move += 1) {
            await rest();
            const began = performance.now();
            choose(move);
            took.push(await frame(began));
            captions.add(document.querySelector('.sentence').textContent);
        }
        done(captions.size > 1 ? took : []);
    })();";

pub(crate) fn measure(table: &mut Table) {
    let site = Site::start(&dist(), &[]);
    let page = hooked(&site, "");
    page.slider("Position of cart").wait();
    let opened = numbers(&page.execute_async(&format!("{WAITING}{OPEN}"), &[]));
    log("ms", "a lesson opens, median", quantile(&opened, 0.5));
    table.add("a lesson opens, p95", quantile(&opened, 0.95), Some(100.0));

    let links = page.execute(
        "return [...document.querySelectorAll('#app .lesson-list li a')].map(({ hash }) => hash)",
        &[],
    );
    let choose = |link: &serde_json::Value| {
        // Each choice is written into the URL, and Chromium ignores a tab's navigations after 200 in ten seconds.
        let page = hooked(&site, "");
        page.slider("Position of cart").wait();
        page.execute("location.hash = arguments[0] + '&stop=99'", std::slice::from_ref(link));
        let is_open = format!("document.querySelector('.lesson-list [aria-current]')?.hash === {link}");
        page.wait_until("the last stop is shown", &format!("{is_open} && document.querySelector('.knobs')"));
        let took = numbers(&page.execute_async(&format!("{WAITING}{CHOOSE}"), &[]));
        assert!(!took.is_empty(), "the control of {link} has changed nothing");
        page.assert_no_errors();
        log("ms", &format!("control of {link}, p95"), quantile(&took, 0.95));
        (page.slider("Nodes").exists(), quantile(&took, 0.95))
    };
    let (of_nodes, others): (Vec<_>, Vec<_>) =
        links.as_array().expect("it is a list").iter().map(choose).partition(|(is_nodes, _)| *is_nodes);
    let slowest = |controls: Vec<(bool, f64)>| worst(controls.into_iter().map(|(_, took)| took));
    table.add("control of a lesson to its picture, p95, slowest lesson", slowest(others), Some(50.0));
    table.add(
        "slider of a lesson's nodes to its picture, p95, slowest lesson",
        slowest(of_nodes),
        Some(200.0),
    );
    page.assert_no_errors();
}
