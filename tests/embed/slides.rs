//! Players on the slides of reveal.js: as fragments, and in its export to PDF.

use super::Host;
use crate::hosts::reveal_js;
use ringside_tests::browser::{Site, keys};
use ringside_tests::handbook::{block, fences};

/// A deck of these slides, and the server of reveal.js.
fn deck(slides: &[String], options: &str) -> (Host, Site) {
    let library = Site::start(&reveal_js(), &[]);
    let (url, slides) = (library.url(""), slides.join("</section><section><h3>More</h3>"));
    let host = Host::with_script(&format!(
        "<link rel='stylesheet' href='{url}reveal.css'><link rel='stylesheet' href='{url}theme/white.css'>
        <div class='reveal'><div class='slides'><section><h3>A request</h3>{slides}</section></div></div>
        <script src='{url}reveal.js'></script><script>Reveal.initialize({{ {options} }})</script>"
    ));
    (host, library)
}

#[test]
#[ignore = "needs dist/, Chromium and npm: cargo xtask test"]
fn a_fragment_appears_and_begins_to_play_at_its_turn() {
    let block = block(&fences()[1].replace("view=ring", "autoplay"));
    for slide in
        [format!("<div class='fragment'>{block}</div>"), block.replace("<pre>", "<pre class='fragment'>")]
    {
        let (host, _library) = deck(&[slide], "");
        host.wait_ready(1);
        host.page.wait_until("the deck is ready", "Reveal.isReady()");
        let is_visible = "players[0].checkVisibility({ visibilityProperty: true })";
        assert_eq!(host.value(&format!("{is_visible} || (await players[0].state()).playing")), false);
        host.page.press(keys::RIGHT);
        host.page.wait_until("it plays", &format!("{is_visible} && heard(0, 'play').length"));
    }
}

#[test]
#[ignore = "needs dist/, Chromium and npm: cargo xtask test"]
fn each_sheet_of_a_pdf_has_its_whole_figure() {
    let slides: Vec<String> = fences()[..3].iter().map(|fence| block(fence)).collect();
    let (host, _library) = deck(&slides, "view: 'print'");
    host.page.wait_until(
        "each figure lies on a sheet",
        "players.length === 3 && [...players].every((player, of) => {
            const [own, sheet] = [player, player.closest('.pdf-page')].map((it) => it.getBoundingClientRect());
            return part(of, 'live') && own.height > 400 && own.top >= sheet.top && own.bottom <= sheet.bottom && sheet.height < 800;
        })",
    );
}
