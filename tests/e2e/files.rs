//! Opening a user's scenario file. An invalid one is rejected with the position of the error.

use super::visit::{Visit, native};
use ringside_tests::browser::{Browser, Site, dist};
use serde_json::json;

/// Gives the page a file, as the system's chooser would.
const GIVE: &str = "const [bytes, name] = arguments;
    const files = new DataTransfer();
    files.items.add(new File([new Uint8Array(bytes)], name));
    const chooser = document.querySelector('input[type=file]');
    chooser.files = files.files;
    chooser.dispatchEvent(new Event('change', {bubbles: true}));";

pub(crate) fn give(visit: &Visit, name: &str, bytes: &[u8]) {
    visit.page.execute(GIVE, &[json!(bytes), json!(name)]);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_file_opens_and_an_error_is_reported_with_its_position() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.type_request("basket", "bread");
    visit.ask("Put");
    let before = visit.at_rest();
    let refused: [(&str, &[u8], &str); 4] = [
        ("misspelt.toml", b"ringside = 1\n\n[cluster]\nndoes = 5\n", "4:1"),
        ("empty.toml", b"", "ringside"),
        ("binary.toml", &[0xff, 0x00, 0xfe], "UTF-8"),
        ("r-above-n.toml", b"ringside = 1\n[cluster]\nn = 2\nr = 3\n", "4:"),
    ];
    for (name, bytes, told) in refused {
        give(&visit, name, bytes);
        page.status().wait_text(&format!("{name} was not opened"));
        page.status().wait_text(told);
        assert_eq!(visit.moment(), before, "{name}: the run is as it was");
    }

    let mine = "ringside = 1\ntitle = \"Mine\"\n[[step]]\nat = \"1ms\"\nput = { key = \"k\", value = \"of my own\" }\n";
    give(&visit, "mine.toml", mine.as_bytes());
    visit.wait_moment("my own run", |now| now.event == 0);
    visit.to_end();
    visit.tab("Request").wait_text("of my own");
    let chosen = page.combobox("Scenario").eval("return this.selectedOptions[0].text");
    assert_eq!(chosen, json!("Mine"));
    // And back to one of those that come with the page.
    page.combobox("Scenario").choose("Write timeouts");
    visit.wait_moment("a built-in one", |now| now.of == native("unknown").len());
    page.assert_no_errors();
}

/// Dispatches the events of dragging a file over the page, and optionally of dropping it.
const DRAG: &str = "const [kind, bytes, name] = arguments;
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    const event = new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true });
    document.querySelector('.ring').dispatchEvent(event);
    return event.defaultPrevented;";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_file_is_dropped_on_the_page_and_a_refused_one_is_a_warning() {
    let visit = Visit::to("#s=stale-read");
    let page = &visit.page;
    let drag = |kind: &str, bytes: &[u8]| {
        let taken = page.execute(DRAG, &[json!(kind), json!(bytes), json!("mine.toml")]);
        assert_eq!(taken, json!(true), "the browser itself must not open it");
    };
    drag("dragover", b"");
    page.wait_until("it shows where to drop it", "document.querySelector('.drop-target')");
    page.button("Play").click();
    drag("drop", b"ringside = 3\n");
    page.wait_until("the target is gone", "!document.querySelector('.drop-target')");
    page.status().wait_text("mine.toml was not opened");
    // The clock is paused, so nothing replaces it until the next action.
    page.button("Play").wait();
    page.wait_until(
        "it stands out",
        "getComputedStyle(document.querySelector('.status .warning')).borderLeftWidth === '3px'",
    );
    visit.move_by("Step forward");
    page.wait_until("it is gone", "!document.querySelector('.status .warning')");

    drag("drop", b"ringside = 1\ntitle = \"Mine\"\n");
    visit.wait_moment("my own run", |now| now.of == 0);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_without_a_worker_checks_and_opens_files_by_itself() {
    let site = Site::start(&dist(), &[("worker.js", "throw new Error('gone');")]);
    let page = Browser::start();
    page.open(&site.url("#s=not-linearizable"));
    let visit = Visit { page, site };
    visit.to_end();
    assert_eq!(visit.verdict("linearizable"), "violated");
    give(&visit, "mine.toml", b"ringside = 1\ntitle = \"Mine\"\n");
    visit.wait_moment("my own run", |now| now.of == 0);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_whose_worker_cannot_be_fetched_runs_and_says_why_it_opens_no_file() {
    let site = Site::start(&dist(), &[]);
    site.withhold("judges.js", usize::MAX);
    let page = Browser::start();
    page.open(&site.url("#s=not-linearizable"));
    let visit = Visit { page, site };
    visit.to_end();
    assert_eq!(visit.verdict("linearizable"), "not violated so far", "nobody has judged it");
    let properties = visit.page.region("Inspector");
    properties.wait_text("The properties cannot be checked: the checker could not be fetched.");
    properties.get("button", "Retry").click();
    properties.wait_text("The properties cannot be checked");
    give(&visit, "mine.toml", b"ringside = 1\n");
    visit.page.status().wait_text("mine.toml was not opened: the checker could not be fetched");
    assert!(visit.moment().event > 0, "the run is as it was");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_authors_texts_take_markdown_and_no_markup() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    give(&visit, "quiz.toml", super::QUIZ.as_bytes());
    page.button("2").click();
    page.wait_until("it explains", "document.querySelector('.lesson-because')");
    let styled = "return [...document.querySelectorAll('.lesson :is(code, strong, em), img[src=x]')]
        .map((part) => `${part.localName} ${part.textContent}`)";
    let expected = ["code put", "code 1", "strong 2", "code 1", "strong 两个"];
    assert_eq!(page.execute(styled, &[]), json!(expected));
    page.get("heading", "Acks of put <img src=x>?").wait();
    assert_eq!(page.execute("return /\\*\\*|`/.test(document.title + document.body.innerText)", &[]), false);
    page.assert_no_errors();
}
