//! *Run traffic*: what stays in view while it plays, what a screen reader hears, and what stands still.

use super::visit::{Visit, assert_in_sight, text};
use ringside_core::Span;
use ringside_sim::scenario::span;
use ringside_tests::browser::{LAPTOP, PHONE, keys};

fn crash(visit: &Visit, name: &str) {
    visit.page.button(&format!("Node {name}, up")).press(keys::ENTER);
    visit.page.button(&format!("Crash {name}")).click();
    visit.page.button(&format!("Node {name}, down")).wait();
}

/// The playground under traffic and a strict quorum, with C and D down.
fn outage() -> Visit {
    let visit = Visit::moving("");
    let page = &visit.page;
    page.get("checkbox", "Sloppy quorum").click();
    page.button("Run traffic").click();
    page.status().wait_text("Requests succeed.");
    crash(&visit, "C");
    crash(&visit, "D");
    page.status().wait_text("C and D are down. Keys that have both as replicas cannot reach a quorum of 2");
    visit
}

/// Waits until the run has played this many more events.
fn play_on(visit: &Visit, events: u64) {
    let from = visit.moment().event;
    visit.wait_moment("the traffic goes on", |now| now.event > from + events);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn one_press_runs_traffic_with_the_ring_its_timeline_and_the_sliders_in_view() {
    for window in [LAPTOP, PHONE] {
        let visit = Visit::moving("");
        let page = &visit.page;
        page.resize_to(window);
        page.next_frame();
        assert_in_sight(&page.button("Run traffic"));
        page.button("Run traffic").click();
        page.status().wait_text("Requests succeed.");
        [page.button("Stop"), page.slider("N"), page.slider("W"), page.region("Narration")]
            .iter()
            .for_each(assert_in_sight);
        let gap = page.get("checkbox", "Sloppy quorum").bounds().y - page.slider("W").bounds().y;
        assert!(gap < 80.0, "{window:?}: the kind of quorum is {gap} px below the sliders");
        page.slider("W").set_value("1");
        page.status().wait_text("W = 1");
        assert!(!page.button("Watch it happen").exists(), "a slider shows no worst case");

        page.button("Node B, up").press(keys::ENTER);
        let card = page.get("group", "Actions of B");
        card.wait();
        play_on(&visit, 100);
        let is_clear = "const card = this.getBoundingClientRect();
            const panel = document.querySelector('#app .ring-panel')?.getBoundingClientRect();
            return panel ? card.right <= panel.left : card.top >= this.closest('.stage').getBoundingClientRect().bottom - 1;";
        assert_eq!(card.eval(is_clear), true, "{window:?}: the card covers the timeline");
        card.get("button", "Crash B").press(keys::ESCAPE);

        page.button("Stop").click();
        page.status().wait_text("The workload has ended.");
        page.button("Run traffic").wait();
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_rate_overloads_the_nodes_and_further_nodes_are_queued_without_scrolling() {
    const RATE: &str = "Requests a second";
    for window in [LAPTOP, PHONE] {
        let visit = Visit::moving("");
        let page = &visit.page;
        page.resize_to(window);
        page.next_frame();
        assert!(!page.slider(RATE).exists());
        page.button("Run traffic").click();
        page.status().wait_text("Turn up the rate");
        [page.slider(RATE), page.button("Stop"), page.button("Add a node"), page.region("Narration")]
            .iter()
            .for_each(assert_in_sight);
        page.slider(RATE).set_value("400");
        page.status().wait_text("are 1,200 reads and writes; 5 nodes can do 1,000. Add a node.");
        page.button("Add a node").click();
        page.button("Add a node").click();
        page.button("Node G, up").wait();
        page.button("Stop").click();
        page.status().wait_text("5 nodes were too few for 400 requests a second.");
        assert!(!page.slider(RATE).exists());
        assert_in_sight(&page.button("Put"));
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_workbench_has_a_field_for_the_capacity() {
    let visit = Visit::moving("#s=sandbox");
    let page = &visit.page;
    let field = page.get("textbox", "Capacity");
    let enter = |text: &str| {
        field.fill(text);
        field.press(keys::ENTER);
    };
    assert_eq!(field.eval("return this.value"), "none");
    enter("many");
    page.region("Settings").wait_text("Write a whole number from 1 to 1,000,000, or none.");
    enter("2");
    page.status().wait_text("make timeout at least");
    assert_eq!(field.eval("return this.value"), "none");
    enter("50");
    page.button("Run traffic").click();
    page.status().wait_text("5 nodes can do 250.");
    assert_eq!(field.eval("return this.value"), "50");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_outage_is_announced_once_without_its_counts_and_its_link_opens_it() {
    let visit = outage();
    let page = &visit.page;
    page.execute(
        "globalThis.changes = 0;
         new MutationObserver(() => changes++)
           .observe(document.querySelector('[role=status]'), { childList: true, characterData: true, subtree: true });",
        &[],
    );
    play_on(&visit, 1_500);
    assert_eq!(page.execute("return changes", &[]), 0);

    page.button("Pause").click();
    let moment = visit.at_rest();
    let caption = visit.caption();
    let link = visit.link();
    visit.reload_at(&link[link.find('#').expect("a link has a fragment")..]);
    visit.wait_moment("the link's moment", |now| now.event == moment.event);
    assert_eq!(visit.caption().trim(), caption.trim());
    page.button("Stop").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_workbenchs_log_and_request_tab_stand_still_until_playback_pauses() {
    let visit = Visit::moving("#s=sandbox");
    let page = &visit.page;
    let request = visit.tab("Request");
    page.button("Run traffic").click();
    request.wait_text("Pause to look at a single request.");
    let log = || text(&page.region("Event log").eval("return this.textContent"));
    let before = log();
    play_on(&visit, 500);
    assert_eq!(log(), before);
    page.button("Pause").click();
    visit.at_rest();
    page.region("Event log").wait_text("key");
    assert!(!request.text().contains("Pause to look"));
    page.assert_no_errors();
}

/// Moves the pointer over a drawing until it is on a red bar, and clicks there. Returns the cursor that the drawing then had.
const CLICK_A_RED_BAR: &str = "const [selector, done] = arguments;
    const all = [...document.querySelectorAll(selector)];
    const top = all.at(-1), box = top.getBoundingClientRect();
    const copy = new OffscreenCanvas(box.width, box.height).getContext('2d', { willReadFrequently: true });
    all.forEach((canvas) => copy.drawImage(canvas, 0, 0, box.width, box.height));
    const isRed = (x, y) => [-3, 0, 3].every((dy) => {
        const [r, g, b, a] = copy.getImageData(x, y + dy, 1, 1).data;
        return a > 250 && r > 150 && g < 70 && b < 70;
    });
    const frames = async () => { for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame); };
    const send = (type, x, y) =>
        top.dispatchEvent(new MouseEvent(type, { bubbles: true, clientX: box.left + x, clientY: box.top + y }));
    (async () => {
        for (let y = 0; y < box.height; y += 4) for (let x = 0; x < box.width; x += 2) {
            if (!isRed(x, y) || !isRed(x + 2, y)) continue;
            send('mousemove', x + 1, y);
            await frames();
            const cursor = getComputedStyle(top).cursor;
            if (cursor !== 'pointer') continue;
            send('click', x + 1, y);
            return done(cursor);
        }
        done('no bar');
    })();";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_red_bar_leads_to_a_failed_request_beside_the_ring_and_within_the_workbenchs_picture() {
    let visit = outage();
    play_on(&visit, 1_000);
    let page = &visit.page;
    page.resize_to(LAPTOP);
    page.button("Pause").click();
    let moment = visit.at_rest();
    let look_and_return = |canvases: &str| {
        page.next_frame();
        assert_eq!(page.execute_async(CLICK_A_RED_BAR, &[canvases.into()]), "pointer", "{canvases}");
        page.button("Back to traffic").wait();
        let caption = visit.caption();
        assert!(caption.contains("s failed.") || caption.contains("s timed out."), "{caption}");
        page.button("Back to traffic").click();
        visit.wait_moment("the traffic is where it was", |now| now.event == moment.event);
    };
    look_and_return("#app .ring-panel canvas");
    page.button("Workbench").click();
    page.region("Event log").wait();
    look_and_return("#app .stage > canvas");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_captions_link_leads_to_a_request_by_keyboard_whose_link_opens_it_and_escape_resumes_the_traffic() {
    let visit = outage();
    play_on(&visit, 1_000);
    let page = &visit.page;
    page.resize_to(PHONE);
    page.button("Step through").press(keys::ENTER);
    assert_in_sight(&page.button("Back to traffic"));
    assert_eq!(page.execute("return document.activeElement.textContent", &[]), "Next");
    page.button("Next").press(keys::ESCAPE);
    page.status().wait_text("C and D are down.");
    play_on(&visit, 100);

    page.resize_to(LAPTOP);
    page.button("Step through").click();
    page.button("Back to traffic").wait();
    page.button("Play").click();
    page.button("Pause").wait();
    let is_whole =
        "const [own, caption] = [this, this.closest('.narration')].map((it) => it.getBoundingClientRect());
        return own.top >= caption.top && own.bottom <= caption.bottom && own.left > caption.width / 2;";
    assert_eq!(page.button("Back to traffic").eval(is_whole), true, "during playback");
    page.button("Step forward").click();
    let moment = visit.at_rest();
    let link = visit.link();
    assert!(link.contains("&request=load1-"), "{link}");
    visit.reload_at(&link[link.find('#').expect("a link has a fragment")..]);
    page.button("Back to traffic").wait();
    assert_eq!(visit.at_rest().event, moment.event);
    page.button("Back to traffic").click();
    page.status().wait_text("C and D are down.");
    page.assert_no_errors();
}

/// The workbench after two seconds of traffic and a change of the network, in the close-up of its first request.
fn early_close_up() -> Visit {
    let visit = Visit::moving("#s=sandbox");
    visit.unfold();
    let page = &visit.page;
    page.button("Run traffic").click();
    play_on(&visit, 2_500);
    page.combobox("Loss").choose("10 %");
    page.button("Pause").click();
    visit.at_rest();
    let link = visit.link();
    visit.reload_at(&format!("{}&request=load1-1", &link[link.find('#').expect("a link has a fragment")..]));
    page.button("Back to traffic").wait();
    visit
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn during_a_close_up_the_networks_controls_and_the_figures_name_are_of_the_present() {
    let visit = early_close_up();
    let page = &visit.page;
    visit.unfold();
    let loss = text(&page.combobox("Loss").eval("return this.selectedOptions[0].textContent"));
    page.button("Embed").click();
    let dialog = page.get("dialog", "Embed");
    dialog.wait_text("Save sandbox-");
    let said = dialog.text();
    let moment = said.split("Save sandbox-").nth(1).and_then(|name| span(name.split_once(".svg")?.0).ok());
    assert_eq!((loss.as_str(), moment.map(|it| it > Span::from_secs(1))), ("10 %", Some(true)), "{said}");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_close_up_has_no_control_that_shows_its_past_and_changes_the_present() {
    const ENABLED: &str = "return [...document.querySelectorAll('#app main :is(input, select):enabled')]
        .filter((it) => it.checkVisibility() && !it.closest('form, .transport')).length";
    let visit = outage();
    let page = &visit.page;
    page.button("Step through").click();
    page.button("Back to traffic").wait();
    assert_eq!(page.execute(ENABLED, &[]), 0);
    page.button("Node C, down").press(keys::ENTER);
    let card = page.get("group", "Actions of C");
    card.wait_text("This is the past.");
    assert!(!page.button("Restart C").exists());
    page.button("Node C, down").press(keys::ESCAPE);
    card.wait_gone();
    page.button("Stop").press(keys::ESCAPE);
    page.button("Step through").wait();
    assert_eq!(page.execute(ENABLED, &[]), 4);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_edge_of_the_charts_cuts_no_table() {
    const CUT: &str = "const edge = document.querySelector('.stage').getBoundingClientRect().bottom;
        const parts = [...document.querySelectorAll('.charts :is(tr, caption, p)')];
        const isCut = ({ top, bottom }) => top < edge - 1 && bottom > edge + 1;
        return parts.filter((it) => isCut(it.getBoundingClientRect())).map((it) => it.textContent)";
    let visit = Visit::moving("");
    let page = &visit.page;
    page.button("Run traffic").click();
    play_on(&visit, 2_000);
    page.button("Stop").click();
    visit.pick("Charts");
    page.get("group", "Latency and staleness").wait_text("No prediction");
    for (width, height) in [LAPTOP, (1280, 720), (1280, 800), (1440, 900), (1920, 1080)] {
        page.resize(width, height);
        page.poll(|| match page.execute(CUT, &[]) {
            cut if cut.as_array().is_some_and(Vec::is_empty) => Ok(()),
            cut => Err(format!("{width} × {height}: {cut}")),
        });
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_comparison_of_traffic_has_a_scoreboard_and_its_link_opens_it() {
    let visit = outage();
    let page = &visit.page;
    page.button("Compare").click();
    visit.picture("Comparison").wait_text("Failed requests: ");
    page.status().wait_text("The same workload under other settings.");
    let link = visit.link();
    visit.reload_at(&link[link.find('#').expect("a link has a fragment")..]);
    visit.picture("Comparison").wait_text("Failed requests: ");
    page.assert_no_errors();
}
