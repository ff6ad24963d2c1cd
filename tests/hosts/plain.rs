//! Pages that no tool builds.

use ringside_tests::browser::{Site, dist};
use serde_json::json;

use super::project::Project;
use super::reader::{PLAYERS, Reader};

#[test]
#[ignore = "needs dist/ and Chromium: see docs/contributing/testing.md"]
fn page() {
    let book = Project::new("page", "Any page");
    book.as_it_is();
    let reader = Reader::at(&book.site.url("page.html"));
    reader.sees_figure(1);
    reader.plays(1);
    reader.reads(&book, &["button"]);
}

#[test]
#[ignore = "needs dist/ and Chromium: see docs/contributing/testing.md"]
fn frame() {
    let book = Project::new("frame", "Where scripts are not allowed");
    book.as_it_is();
    let reader = Reader::at(&book.site.url("page.html"));
    reader.page.enter_frame();
    reader.sees_figure(0);
    reader.plays(0);
}

#[test]
#[ignore = "needs dist/ and Chromium: see docs/contributing/testing.md"]
fn a_player_follows_its_block() {
    let html = "<!doctype html><script type=module src=ringside.js></script>\
                <main><pre id=block><code id=code class=language-ringside>ringside = 1<br>cluster.nodes = 4</code></pre></main>";
    let site = Site::start(&dist(), &[("host.html", html)]);
    let reader = Reader::at(&site.url("host.html"));
    let page = &reader.page;
    let edit = |text: &str| page.execute("code.textContent = arguments[0]", &[json!(text)]);
    reader.waits_for(0, "(await player.config()).nodes === 4 && block.matches('main > pre')");

    edit("seed = 1");
    reader.waits_for(0, "player.shadowRoot.textContent.includes('ringside = 2')");
    edit("#:player veiw=ring\nringside = 1");
    page.all("alert").wait_text("1:10: unknown player option \"veiw\"");
    edit("#:player scenario=stale-read caption=\"<b>A read\"");
    reader.waits_for(
        0,
        "player.shadowRoot.textContent.includes('<b>A read') && (await player.config()).r === 1",
    );

    page.execute("code.className = 'language-toml'", &[]);
    page.wait_until("the block is code again", &format!("block.checkVisibility() && !{PLAYERS}.length"));
    page.execute("code.className = 'ringside'", &[]);
    reader.sees_figure(0);
    page.execute("document.body.append(block)", &[]);
    reader.waits_for(0, "block.nextSibling === player");
    page.execute("document.body.removeChild(block)", &[]);
    page.wait_until("no player is left", &format!("!{PLAYERS}.length"));
}
