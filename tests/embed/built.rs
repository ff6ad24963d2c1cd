//! The stills that `ringside-player copy --stills` draws in a documentation's build.

use super::{Host, LISTEN};
use ringside_tests::browser::{Browser, Site};
use ringside_tests::handbook::{Handbook, block, fences, page};
use serde_json::json;

/// Each player's height, caption and link, and each text of its picture with its place and colour.
const LOOKS: &str = "[...players].map((player, of) => [
    player.offsetHeight, ...['title', 'words', 'setting', 'caption', 'knobs'].map((name) => part(of, name).textContent),
    part(of, 'open').href, part(of, 'timeline').value,
    ...[...part(of, 'drawing').querySelectorAll('text')].map((text) =>
        [text.textContent, getComputedStyle(text).fill, ...box(text).map((it, at) => (it - box(player)[at]).toFixed(1))].join(' ')),
])";
const IS_STILL: &str = "[...players].map((_, of) => Boolean(part(of, 'still')))";

impl Host {
    /// Opens a page of the handbook that has this body.
    fn in_handbook(book: &Handbook, head: &str, body: &str, has_wasm: bool) -> Self {
        book.write("index.html", &page(&format!("<script src='listen.js'></script>{head}"), body));
        let ringside = Site::start(book.folder(), &[("listen.js", LISTEN)]);
        ringside.withhold(".wasm", if has_wasm { 0 } else { usize::MAX });
        let page = Browser::start();
        page.open_raw(&ringside.url(""));
        Self { ringside, _site: None, page }
    }

    fn times_asked(&self, end: &str) -> usize {
        self.ringside.asked().iter().filter(|path| path.ends_with(end)).count()
    }

    fn settle(&self) {
        (0..4).for_each(|_| self.page.next_frame());
    }
}

/// A handbook with the stills of these fences.
fn drawn(name: &str, fences: &[&str]) -> Handbook {
    let book = Handbook::new(name);
    book.write(
        "page.md",
        &fences.iter().flat_map(|fence| ["```ringside\n", fence, "\n```\n"]).collect::<String>(),
    );
    book.copy(&[], &["--stills", "page.md"]);
    book
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_figure_is_there_without_the_wasm_and_nothing_moves_when_that_arrives() {
    let options = [
        "tune=r,read_repair,keys",
        "controls=full",
        "cases='One: r=1; All: r=3'",
        "height=420",
        "controls=sliders view=quorum",
    ];
    let others = options.map(|options| fences()[1].replace("view=ring", options));
    let all: Vec<&str> = fences().into_iter().chain(others.iter().map(String::as_str)).collect();
    let book = drawn("widths", &all);
    let slide = |fence| {
        let deck = "<div class='reveal'><div class='slides' style='height: 640px'>";
        format!("{deck}<section><h2>A slide</h2>{}</section></div></div>", block(fence))
    };
    for (width, theme) in [(358, "light"), (412, "dark"), (568, "dark"), (688, "light"), (960, "dark")] {
        let blocks: String =
            all.iter().map(|fence| if width == 960 { slide(fence) } else { block(fence) }).collect();
        let body = format!("<main style='width: {width}px; color-scheme: {theme}'>{blocks}</main>");
        let host = Host::in_handbook(&book, "", &body, false);
        host.wait_figures(all.len());
        host.settle();
        assert_eq!(host.value(IS_STILL), json!(vec![true; all.len()]));
        assert_eq!(host.value("getComputedStyle(part(0, 'player')).colorScheme"), theme);
        let before = host.value(LOOKS);

        host.ringside.withhold(".wasm", 0);
        host.value("Promise.all([...players].map((player) => player.state()))");
        host.settle();
        assert_eq!(host.value(IS_STILL), json!(vec![false; all.len()]));
        let after = host.value(LOOKS);
        for (of, fence) in all.iter().enumerate() {
            assert!(before[of][12].is_string(), "at {width} pixels, this has no picture: {fence}");
            assert_eq!(before[of], after[of], "at {width} pixels: {fence}");
        }
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_wasm_waits_for_the_reader_whose_click_is_kept() {
    let fence = fences()[1];
    let host = Host::in_handbook(&drawn("click", &[fence]), "", &block(fence).repeat(3), true);
    host.wait_figures(3);
    host.value("dispatchEvent(new Event('beforeprint'))");
    host.settle();
    assert_eq!((host.wasm(), host.times_asked("release.json")), (0, 0));

    host.ringside.withhold(".wasm", 1);
    host.value("part(0, 'play').click()");
    host.wait_text(0, "problem", "status 404");
    let twice = "part(0, 'play').click(), part(0, 'play').click(), part(0, 'progress').hidden";
    assert_eq!(host.value(twice), false);
    host.page.wait_until("it plays", "heard(0, 'step').length > 1 && part(0, 'progress').hidden");
    assert_eq!(host.value(IS_STILL), json!([false, true, true]));
    host.value("players[1].scrollIntoView()");
    host.page.hover_at(300.0, 100.0);
    host.page.wait_until("a hover starts it", "!part(1, 'still')");
    host.value("part(2, 'play').focus()");
    host.page.wait_until("the focus starts it", "!part(2, 'still')");
    assert_eq!((host.wasm(), host.times_asked("release.json")), (2, 2), "once, and again after the failure");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_changed_fence_is_drawn_live_and_a_reformatted_one_keeps_its_still() {
    let fence = fences()[1];
    let book = drawn("changed", &[&fence.replace('\n', "\r\n")]);
    let blocks = [
        format!("\n    {}", fence.replace('\n', " \n    ").replace(" = ", "\t=")),
        fence.replace("'paid'", "'paid '"),
        fence.replace("view=ring", "view=sequence"),
    ];
    let host = Host::in_handbook(&book, "", &blocks.map(|fence| block(&fence)).concat(), true);
    host.wait_figures(3);
    assert_eq!(host.value(IS_STILL), json!([true, false, false]));
    host.value("players[0].view = 'versions'");
    host.page.wait_until("the new view is drawn", "part(0, 'versions') && !part(0, 'still')");
    assert_eq!(host.times_asked(".json"), 2, "one still, and the release");
    host.page.assert_no_errors();

    // A browser may have cached a list of stills that the site no longer has.
    let still = host.ringside.asked().into_iter().find(|path| path.contains("/stills/"));
    host.ringside.withhold(&still.expect("it was asked for"), 1);
    host.page.open_raw(&host.ringside.url("?again"));
    host.page.wait_until("it is drawn all the same", "part(0, 'live') && !part(0, 'still')");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn under_a_strict_policy_a_still_shows_its_markup_as_text() {
    let fence = "#:player heading caption='<i>a</i> & **b**'\nringside = 2\ntitle = '<img src=x>'
        words = { Play = '<u>Go' }\nstep = [{ put = { key = '</svg>', value = '<img>' }, say = '<img src=y>' }]";
    let policy = "<meta http-equiv='Content-Security-Policy' content=\"default-src 'self'; img-src data:; \
        script-src 'self' 'wasm-unsafe-eval'; require-trusted-types-for 'script'; trusted-types ringside\">";
    let host = Host::in_handbook(&drawn("policy", &[fence]), policy, &block(fence), true);
    host.wait_figures(1);
    for (part, text) in [
        ("title", "<img src=x>"),
        ("caption", "<i>a</i> & b"),
        ("drawing", "</svg>"),
        ("words", "<img src=y>"),
    ] {
        host.wait_text(0, part, text);
    }
    assert_eq!(host.value("part(0, 'still').querySelectorAll('img, i, u').length"), 0);
    host.page.button("<u>Go").click();
    host.page.button("Pause").wait();
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_stalled_still_holds_up_no_other_and_those_keep_their_order() {
    let all = &fences()[..3];
    // The first still waits for the test, and the second for the third.
    let gates = "<script>
        const gates = [0, 1, 2].map(() => Promise.withResolvers()), original = fetch;
        let asked = 0;
        gates[2].resolve();
        window.fetch = async (url) => {
            const of = asked++;
            await gates[of].promise;
            return original(url).finally(gates[1].resolve);
        };
    </script>";
    let blocks: String = all.iter().map(|fence| block(fence)).collect();
    let host = Host::in_handbook(&drawn("stalled", all), gates, &blocks, false);
    host.page.wait_until("the others are shown", "heard(1, 'ready').length && heard(2, 'ready').length");
    host.value("gates[0].resolve()");
    host.wait_figures(3);
    assert_eq!(host.value("told.filter((it) => it.event === 'ready').map((it) => it.of)"), json!([1, 2, 0]));
    assert_eq!(host.value(IS_STILL), json!([true, true, true]));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_busy_page_keeps_its_stills_in_order() {
    let all = &fences()[..2];
    // The first still and the page's timers wait for the test.
    let gates = "<script>
        const gate = Promise.withResolvers(), original = fetch, later = setTimeout, timers = [];
        let asked = 0;
        window.fetch = async (url) => (asked++ || await gate.promise, original(url));
        window.setTimeout = (run, ...rest) => new Error().stack.includes('site.js') ? timers.push(run) : later(run, ...rest);
    </script>";
    let blocks: String = all.iter().map(|fence| block(fence)).collect();
    let host = Host::in_handbook(&drawn("busy", all), gates, &blocks, false);
    host.page.wait_until("the second still waits", "timers.length > 0");
    // After a long task, every timer that was set before it is due.
    host.value("(timers.splice(0).forEach((run) => run()), gate.resolve())");
    host.wait_figures(2);
    assert_eq!(host.value("told.filter((it) => it.event === 'ready').map((it) => it.of)"), json!([0, 1]));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_tag_gets_the_still_of_its_attributes_on_a_board_as_wide_as_its_player() {
    let scenario = "#:player view=ring\nringside = 2\ntitle = 'A put'\nstep = [{ put = { key = 'cart', value = 'tea' } }]";
    let tag = |attributes: &str| {
        let script = format!("<script type='application/toml'>{scenario}</script>");
        format!("<ringside-player view='spacetime' height='420' {attributes}>{script}</ringside-player>")
    };
    let long = format!("heading caption='{}'", "WIDE WORDS ".repeat(18));
    let tags = ["", "caption='One round'", "heading", &long].map(tag).concat();
    let built_in = "<ringside-player scenario='quorum-overlap' view='spacetime'></ringside-player>";
    let body = format!("<main style='width: 700px'>{tags}{built_in}</main>");
    let book = Handbook::new("tags");
    book.write("index.html", &body);
    book.copy(&[], &["--stills", "index.html"]);
    let host = Host::in_handbook(&book, "", &body, false);
    host.wait_figures(5);
    host.settle();
    let boards =
        "[...players].map((_, of) => part(of, 'still .sequence').closest('svg').viewBox.baseVal.width)";
    assert_eq!(host.value(boards), json!([648, 648, 648, 648, 648]));
}
