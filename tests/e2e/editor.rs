//! The Editor: a scenario's text beside its picture.

use super::visit::{Visit, text};
use ringside_sim::{Recording, Scenario};
use ringside_tests::browser::{Browser, PHONE, Site, dist, keys};
use serde_json::json;

pub(super) const OWN: &str = "ringside = 1\n# mine\n[cluster]\nnodes = 4\n\n[[step]]\nput = { key = \"cart\", value = \"tea\" }\n\n\
                   [[step]]\ncrash = \"B\"\nsay = \"B goes down.\"\n";
/// The shadow root of the player on display.
const PLAYER: &str = "document.querySelector('ringside-player:not(.pending)')?.shadowRoot";
/// CodeMirror's own handle on the text, of which the DOM has only the visible lines.
pub(super) const VIEW: &str =
    "document.querySelector('.source').shadowRoot.querySelector('.cm-content').cmTile.root.view";

/// Waits until CodeMirror is there and the picture has caught up, and returns the text.
#[track_caller]
pub(super) fn settled(page: &Browser) -> String {
    page.wait_until("CodeMirror is there", "document.querySelector('.source')?.shadowRoot");
    page.wait_until("the picture stands", "document.querySelector('.room:not([aria-busy], :empty)')");
    text(&page.execute(&format!("return {VIEW}.state.doc.toString()"), &[]))
}

/// Pastes over the whole text, once the picture has caught up.
#[track_caller]
pub(super) fn paste(page: &Browser, text: &str) {
    settled(page);
    paste_at_once(page, text);
}

#[track_caller]
fn paste_at_once(page: &Browser, text: &str) {
    page.textbox("Scenario").focus();
    page.execute(
        &format!("{VIEW}.dispatch({{ selection: {{ anchor: 0, head: {VIEW}.state.doc.length }} }})"),
        &[],
    );
    let paste = "const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', arguments[0]);
      this.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));";
    page.textbox("Scenario").eval_with(paste, &[text.into()]);
    page.wait_until("it is there", &format!("{VIEW}.state.doc.toString() === {}", json!(text)));
}

#[track_caller]
pub(super) fn wait_caption(page: &Browser, part: &str) {
    page.wait_until(
        part,
        &format!("{PLAYER}?.querySelector('.words').textContent.includes({})", json!(part)),
    );
}

/// The drawing, the caption and the moment of the player, once it has this width.
#[track_caller]
fn picture(page: &Browser) -> String {
    page.wait_until("it is drawn", &format!("{PLAYER}?.querySelector('svg.live')"));
    page.execute("document.querySelector('ringside-player').style.width = '640px'", &[]);
    (0..3).for_each(|_| page.next_frame());
    let parts = format!(
        "[{PLAYER}.querySelector('svg.live').outerHTML, {PLAYER}.querySelector('.words').textContent]"
    );
    text(&page.execute(&format!("return {parts}.join() + {PLAYER}.querySelector('.player').className"), &[]))
}

#[track_caller]
pub(super) fn copied(page: &Browser) -> String {
    let catch = "window.copied = undefined;
      navigator.clipboard.write = async ([item]) => { window.copied = await (await item.getType('text/plain')).text(); }";
    page.execute(catch, &[]);
    page.button("Copy fence").click();
    page.wait_until("it is copied", "window.copied");
    text(&page.execute("return window.copied", &[]))
}

/// The picture of a document that holds only this fence.
#[track_caller]
fn picture_of(fence: &str) -> String {
    let code = fence.trim_end().strip_circumfix("```ringside\n", "```");
    let document = format!(
        "<!doctype html><meta charset=\"utf-8\"><link rel=\"icon\" href=\"data:,\"><script type=\"module\" src=\"ringside.js\"></script>\
         <pre><code class=\"language-ringside\">{}</code></pre>",
        code.expect("it is a fence")
    );
    let (site, page) = (Site::start(&dist(), &[("document.html", &document)]), Browser::start());
    page.emulate_media(&[("prefers-color-scheme", "light"), ("prefers-reduced-motion", "reduce")]);
    page.open_raw(&site.url("document.html"));
    picture(&page)
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_typed_scenario_with_a_corrected_mistake_gives_a_fence_with_the_same_picture() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, OWN);
    wait_caption(page, "The put succeeded.");
    page.press(keys::UP);
    wait_caption(page, "B goes down.");

    page.press(keys::DOWN);
    page.press("[[step]]\nrestrat = \"B\"");
    let mistake = page.get("alert", "");
    mistake.wait_text("13:1");
    mistake.wait_text("did you mean \"restart\"?");
    wait_caption(page, "B goes down.");
    assert_eq!(page.textbox("Scenario").attribute("aria-invalid").as_deref(), Some("true"));
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    mistake.all("button").click();
    page.press("restart");
    page.wait_until("the mistake is gone", "document.querySelector('.mistake:empty')");
    assert_eq!(settled(page), format!("{OWN}[[step]]\nrestart = \"B\""));

    // An open list of completions would take the arrow keys. A complete word has none.
    let list = "document.querySelector('.source').shadowRoot.querySelector('.cm-tooltip-autocomplete')";
    page.wait_until("no completions are offered", &format!("!{list}"));
    // The cursor goes up into the crash.
    page.press(&keys::UP.repeat(2));
    wait_caption(page, "B goes down.");
    page.get("tablist", "View").get("tab", "Sequence").click();
    page.combobox("Controls").choose("full");
    let fence = copied(page);
    for part in ["view=sequence", "controls=full", "# mine"] {
        assert!(fence.contains(part), "no {part} in {fence}");
    }
    assert!(!fence.contains(" at="), "the cursor has set a moment: {fence}");
    assert_eq!(picture(page), picture_of(&fence));
    page.button("Step back").click();
    page.button("Reset the moment").wait();
    assert!(copied(page).contains(" at="), "a step sets the moment");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn it_opens_with_the_run_and_the_visitors_actions_and_leaving_keeps_the_run() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.type_request("basket", "bread");
    visit.ask("Put");
    visit.to_end();
    visit.select_node("B", "up");
    visit.crash_or_restart("Crash", "B", ["up", "down"]);
    visit.ask("Get");
    let manual = visit.to_end();
    page.button("Editor").click();
    let toml = settled(page);
    let mut headless = Recording::new(Scenario::parse(&toml).expect("it is a scenario"));
    headless.run_to_end();
    assert_eq!((headless.len(), headless.trace().ops().len()), (manual.of, 2), "{toml}");
    assert!(page.url().ends_with("#editor"));
    wait_caption(page, "bread");

    page.back();
    visit.wait_moment("the run is back", |now| *now == manual);
    page.button("Editor").click();
    page.textbox("Scenario").wait();
    page.button("Workbench").click();
    visit.wait_moment("the run is back", |now| *now == manual);
    page.wait_until("the URL has left the Editor", "location.hash === '#s=sandbox'");
    page.button("Editor").click();
    page.textbox("Scenario").wait();
    page.reload();
    page.button("Workbench").click();
    visit.wait_moment("the run has survived", |now| now.event == manual.event);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_fence_of_a_comparison_compares_also_in_the_embed_dialog() {
    let visit = Visit::to("#s=stale-read&view=spacetime&versus=r=2+w=2");
    let page = &visit.page;
    page.button("Embed").click();
    let block = page.textbox("Code block");
    let fence = page.poll(|| Some(block.value()).filter(|text| !text.is_empty()).ok_or_else(String::new));
    assert!(fence.contains("view=sequence") && fence.contains("versus=\"r=2 w=2\""), "{fence}");
    page.press(keys::ESCAPE);
    page.button("Editor").click();
    settled(page);
    let shown = picture(page);
    assert!(shown.contains("board comparison"));
    assert_eq!(shown, picture_of(&fence));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn typed_text_survives_a_reload_and_whatever_replaces_it() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, OWN);
    page.reload();
    assert_eq!(settled(page), OWN);
    page.button("Examples").click();
    page.button("The current run").click();
    page.button("Back to my text").wait();
    assert_ne!(settled(page), OWN);
    page.reload();
    page.button("Back to my text").click();
    page.button("Back to my text").wait_gone();
    assert_eq!(settled(page), OWN);

    page.execute(
        "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); }",
        &[],
    );
    paste(page, "ringside = 1");
    page.status().wait_text("This browser does not keep your text");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn keys_are_completed_from_the_schema_and_a_phone_has_two_tabs() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, OWN);
    wait_caption(page, "The put succeeded.");
    page.resize_to(PHONE);
    page.press("[[step]]\nresta");
    page.get("listbox", "Completions").wait_text("restart");
    page.tab("Picture").click();
    page.textbox("Scenario").wait_gone();
    page.button("Play").wait();
    page.get("alert", "").all("button").click();
    page.textbox("Scenario").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_request_to_a_node_that_is_down_and_a_moment_past_the_end_get_advice() {
    let visit = Visit::to("#editor");
    let steps = "step = [{ crash = 'A' }, { get = { key = 'k' } }]";
    paste(&visit.page, &format!("#:player at=end\nringside = 1\ncluster.nodes = 1\n{steps}"));
    visit.page.get("main", "Editor").wait_text("The get went to A, which is down.");
    paste(&visit.page, "#:player at=30s\nringside = 2\nstep = [{ crash = 'A' }]");
    visit.page.get("main", "Editor").wait_text("write until = \"30s\"");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_heavy_scenario_gets_a_still_and_the_next_text_does_not_wait_for_it() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    let heavy = "ringside = 1\n[cluster]\nnodes = 1000\nvnodes = 1024\n[[step]]\nput = { key = \"k\", value = \"v\" }\n# end";
    paste(page, heavy);
    page.button("Load the player").wait();
    let workload = "workload = { rate = 1000, keys = 1000, for = \"600s\" }";
    let watch_heavy_run = "const [workload] = arguments, post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (trial) {
        if (trial.text?.includes(workload)) {
          globalThis.heavyRun ??= 'begun';
          this.addEventListener('message', () => { globalThis.heavyRun = 'ended'; });
        }
        post.call(this, trial);
      };";
    page.execute(watch_heavy_run, &[workload.into()]);
    paste(page, &format!("{heavy}\n[[step]]\n{workload}"));
    page.wait_until("the heavy run has begun", "globalThis.heavyRun");
    paste_at_once(page, OWN);
    wait_caption(page, "The put succeeded.");
    page.button("Load the player").wait_gone();
    assert_eq!(page.execute("return heavyRun", &[]), "begun", "the heavy run is abandoned");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn without_codemirror_it_is_a_text_area() {
    let plain = include_str!("../../static/editor/codemirror.js");
    let (site, page) = (Site::start(&dist(), &[("editor/codemirror.js", plain)]), Browser::start());
    page.open(&site.url("#editor"));
    page.wait_until("an example is drawn", PLAYER);
    page.textbox("Scenario").fill(OWN);
    page.wait_until("it is drawn", &format!("{PLAYER}.textContent.includes('tea')"));
    page.press(keys::UP);
    wait_caption(&page, "B goes down.");
    assert_eq!(page.textbox("Scenario").value(), OWN);
    page.assert_no_errors();
}
