//! From the playground into a document. `player/tests/intents/excerpts.rs` has the rules.

use super::visit::{Visit, text};
use ringside_tests::browser::{Site, dist, keys};

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_element_the_block_and_the_editor_have_the_visitors_story_alone() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.button("Next").click();
    page.button("Miss a write").click();
    page.button("Embed").click();
    let block = page.textbox("Code block").value();
    assert!(block.starts_with("```ringside\n#:player view=ring\n"), "{block}");
    assert!(block.contains("data = { cart = \"eggs\" }") && block.matches("put =").count() == 1, "{block}");
    let element = page.textbox("Element").value().replace(&visit.site.url(""), "./");
    page.press(keys::ESCAPE);
    page.button("Editor").click();
    let text = super::editor::settled(page);
    assert_eq!(format!("```ringside\n{}\n```", text.trim_end()), block);

    let document = format!(
        "<!doctype html><link rel=icon href=data:,>{element}<pre><code class=\"language-ringside\">{text}</code></pre>"
    );
    let site = Site::start(&dist(), &[("own.html", &document)]);
    page.open_raw(&site.url("own.html"));
    let shown = "[...document.querySelectorAll('ringside-player')]
        .filter((player) => player.shadowRoot?.textContent.includes('B missed it')).length === 2";
    page.wait_until("both players end on the missed write", shown);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn two_durations_are_saved_from_the_block_and_give_way_to_a_readers_slider() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.execute(
        "HTMLAnchorElement.prototype.click = function () { window.saved = decodeURIComponent(this.href); }",
        &[],
    );
    page.button("Next").click();
    page.button("Node C, up").click();
    page.button("Slow down C").click();
    page.button("Put").click();
    page.slider("W").set_value("3");
    page.region("Narration").wait_text(" instead of ");
    page.button("Embed").click();
    let block = page.textbox("Code block");
    assert!(
        block.value().starts_with("```ringside\n#:player view=sequence versus=\"w=3\"\n"),
        "{}",
        block.value()
    );

    page.wait_until("the figure is drawn", "document.querySelector('.embed-file button:enabled')");
    page.execute("document.querySelector('.embed-file button').click()", &[]);
    let saved = text(&page.execute("return saved", &[]));
    assert!(saved.contains(">W = 3<") && saved.contains(" ms<") && !saved.contains("eggs"), "{saved:.900}");

    page.get("dialog", "Embed").get("combobox", "Reader changes").choose("W");
    page.poll(|| Some(block.value()).filter(|text| text.contains("tune=w\n")).ok_or_else(|| block.value()));
    assert!(!page.textbox("Element").value().contains("versus"));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_snippet_that_has_changed_is_no_longer_called_copied() {
    let visit = Visit::to("#s=quorum-overlap");
    let page = &visit.page;
    page.execute("navigator.clipboard.writeText = async () => {}", &[]);
    page.button("Embed").click();
    page.button("Copy element").click();
    let is_copied = "document.querySelector('.snippet').textContent.includes('Copied.')";
    page.wait_until("it is copied", is_copied);
    page.combobox("Controls").choose("full");
    page.wait_until("the status is gone", &format!("!{is_copied}"));
}
