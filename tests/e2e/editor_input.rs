//! The Editor keeps what an author types: line breaks, quotes, and texts beyond their tab.

use super::editor::{OWN, VIEW, paste, settled, wait_caption};
use super::visit::Visit;
use ringside_tests::browser::{Browser, keys};

/// Reloads the page as a new tab of the same browser.
fn new_tab(page: &Browser) {
    // A picture that arrived later would write to the storage again.
    settled(page);
    page.execute("sessionStorage.clear()", &[]);
    page.reload();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_complete_word_has_no_completions_and_a_string_keeps_one_closing_quote() {
    let visit = Visit::to("#editor");
    let (page, list) = (&visit.page, visit.page.get("listbox", "Completions"));
    paste(page, "ringside = 1\n[cluster]\n");
    page.press("hinted_handoff = fals");
    list.wait_text("false");
    page.press("e");
    list.wait_gone();
    page.press(keys::ENTER);
    page.press("quorum = \"\"");
    page.execute(
        &format!("{VIEW}.dispatch({{ selection: {{ anchor: {VIEW}.state.doc.length - 1 }} }})"),
        &[],
    );
    page.press("stri");
    list.wait_text("strict");
    // A list ignores keys for a moment after it has opened, but not the pointer.
    list.all("option").click();
    list.wait_gone();
    assert_eq!(settled(page), "ringside = 1\n[cluster]\nhinted_handoff = false\nquorum = \"strict\"");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_can_be_hidden_is_completed_and_wrong_player_options_have_a_position() {
    let visit = Visit::to("#editor");
    let (page, list) = (&visit.page, visit.page.get("listbox", "Completions"));
    let mistake = page.get("alert", "");
    for (option, told) in
        [("duration=8", "is not a duration"), ("node=Z", "Z"), ("hide=x", "write some of: ")]
    {
        paste(page, &format!("#:player {option}\n{OWN}"));
        settled(page);
        mistake.wait_text("1:10");
        mistake.wait_text(told);
    }
    let told = mistake.text();
    let (_, names) = told.split_once("write some of: ").expect("it lists them");
    for name in names.split('.').next().expect("it is a sentence").split(", ") {
        paste(page, &format!("{OWN}#:player node=B duration=8s hide="));
        page.press(&name[..3]);
        list.wait_text(name);
    }
    paste(page, &format!("{OWN}#:player node=B duration=8s hide=\"late, "));
    page.press("vec");
    list.wait_text("vectors");
    list.all("option").click();
    page.press("\"");
    assert!(settled(page).ends_with("hide=\"late, vectors\""));
    page.wait_until("there is no mistake", "document.querySelector('.mistake:empty')");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn texts_outlast_their_tabs_and_no_tab_overwrites_another() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, OWN);
    new_tab(page);
    assert_eq!(settled(page), OWN);
    paste(page, "ringside = 1");
    new_tab(page);
    assert_eq!(settled(page), "ringside = 1");
    page.button("Back to my text").click();
    assert_eq!(settled(page), OWN);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_reload_with_a_mistake_keeps_the_last_valid_picture() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, OWN);
    wait_caption(page, "The put succeeded.");
    settled(page);
    paste(page, "ringside = 1\nnodse = 3");
    page.reload();
    page.get("alert", "").wait_text("The picture shows the last valid text.");
    wait_caption(page, "The put succeeded.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_fence_is_copied_without_clipboard_items() {
    let visit = Visit::to("#editor");
    paste(&visit.page, OWN);
    let older = "delete window.ClipboardItem; navigator.clipboard.writeText = async (text) => { window.copied = text; }";
    visit.page.execute(older, &[]);
    visit.page.button("Copy fence").click();
    visit.page.wait_until("it is copied", "window.copied?.includes('# mine')");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn inserted_words_keep_those_that_are_there_and_a_slide_keeps_its_title_in_its_name() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    let own = "#:player bare\nringside = 1\ntitle = \"पुराना मान\"\n[words]\nok = \"ठीक\"\n\n[[step]]\nput = { key = \"k\", value = \"v\" }";
    paste(page, own);
    page.button("Insert words").click();
    page.wait_until("the words", &format!("{VIEW}.state.doc.toString().includes('Play = ')"));
    let text = settled(page);
    assert!(
        text.contains("[words]\nok = \"ठीक\"\nclient = \"client\"\n") && text.contains("\n\n[[step]]"),
        "{text}"
    );
    assert_eq!(text.matches("\nok = ").count(), 1, "{text}");
    page.execute(
        "URL.createObjectURL = (file) => (window.file = file, '#');
         HTMLAnchorElement.prototype.click = async function () { window.saved = [this.download, (await createImageBitmap(file)).width]; }",
        &[],
    );
    for button in ["Export", "Slide, 1920 × 1080", "PNG", "Save"] {
        page.button(button).click();
    }
    page.wait_until("the file", "window.saved !== undefined");
    assert_eq!(page.execute("return window.saved", &[]), serde_json::json!(["पुराना-मान.png", 1920]));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_pasted_story_does_not_inherit_the_moment_of_the_one_before() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    paste(page, OWN);
    settled(page);
    page.press(&keys::UP.repeat(2));
    page.button("Reset the moment").wait();
    paste(
        page,
        "ringside = 1\nstep = [{ at = '5s', put = { key = 'k', value = 'v' } }]\n[cluster]\nnodes = 4",
    );
    page.button("Reset the moment").wait_gone();
    wait_caption(page, "The put succeeded.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_chosen_example_and_an_opened_file_outlast_a_reload() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    let first = settled(page);
    page.button("Examples").click();
    page.button("An outage under load").click();
    let example = settled(page);
    assert_ne!(example, first);
    page.reload();
    assert_eq!(settled(page), example);

    let open = "const files = new DataTransfer(), chooser = document.querySelector('.desk input[type=file]');
        files.items.add(new File([new Uint8Array(arguments[0])], 'mine.toml'));
        chooser.files = files.files;
        chooser.dispatchEvent(new Event('change'));";
    page.execute(open, &[serde_json::json!(b"ringside = 2\n# K\xe4se".to_vec())]);
    page.status().wait_text("mine.toml was not opened: 2:4: this line has bytes that are not UTF-8");
    page.execute(open, &[serde_json::json!(OWN.as_bytes())]);
    wait_caption(page, "The put succeeded.");
    page.reload();
    assert_eq!(settled(page), OWN);
}
