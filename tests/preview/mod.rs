//! Generates `static/preview.png`, the link preview: the project's name beside the figure of the first visit. `CONTRIBUTING.md` has the
//! command, which is needed whenever that figure changes.

use ringside_tests::browser::{Browser, Site, dist, root};

/// What the card shows beside its figure.
const CARD: &str = include_str!("card.html");

#[test]
#[ignore = "writes static/preview.png; needs dist/ and Chromium"]
fn the_picture_of_a_link() {
    let site = Site::start(&dist(), &[("card.html", CARD)]);
    let page = Browser::start();
    page.resize(1200, 630);
    page.open_raw(&site.url("card.html"));
    page.wait_until("the figure stands", "document.querySelector('img').complete");
    page.next_frame();
    page.assert_no_errors();
    page.screenshot(&root().join("static").join("preview.png"));
}
