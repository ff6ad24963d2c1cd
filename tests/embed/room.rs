//! The room that a player takes in its document: the height that its story needs, and a usable width in any container.

use super::{Host, LISTEN, scripted};
use ringside_sim::ScenarioFile;
use ringside_sim::share::link::FileLink;
use ringside_tests::browser::Site;
use serde_json::{Value, json};

/// A sequence diagram that needs several rows on a phone, and more in one of its cases than in the other.
const TALL: &str = "#:player view=sequence at=end controls=transport cases='Quick: w=1; Careful: w=3'
ringside = 2
cluster = { r = 3, quorum = 'strict', anti_entropy = 'off' }
ring = { tokens = { cass-eu-1 = 8, cass-eu-2 = 33, cass-eu-3 = 58, cass-eu-4 = 83 }, keys = { 'ticket:10442' = 2 } }
step = [
  { partition = [['cass-eu-1']] },
  { put = { key = 'ticket:10442', value = 'assigned', client = 'desk', via = 'cass-eu-1' } },
  { put = { key = 'ticket:10442', value = 'withdrawn', client = 'portal', via = 'cass-eu-2' } },
  { heal = true },
  { get = { key = 'ticket:10442', client = 'desk', via = 'cass-eu-3' } },
  { put = { key = 'ticket:10442', value = 'closed', client = 'desk', via = 'cass-eu-3' } },
]";
/// A story that fits the usual height.
const SHORT: &str = "#:player cases='Quick: r=1; Careful: r=2'
ringside = 2
data = { basket = 'rice' }
cluster = { r = 1, quorum = 'strict', hinted_handoff = false }
ring = { tokens = { A = 12, B = 45, C = 78 }, keys = { basket = 95 } }
step = [{ drop = { kind = 'write', to = 'C' } }, { put = { key = 'basket', value = 'beans' } }, { get = { key = 'basket', via = 'C' } }]";
const HEIGHT: &str = "players[0].offsetHeight";
const TEXTS: &str =
    "[...part(0, 'drawing').querySelectorAll('text')].map((one) => one.textContent).join('|')";

fn fence(text: &str) -> String {
    format!("<pre class='ringside'>{text}</pre>")
}

/// A long article of this width that begins with a figure.
fn column(width: u32, figure: &str) -> Host {
    let host = Host::with_script(&format!(
        "<main style='width: {width}px'>{}<p style='height: 3000px'>More</p></main>",
        fence(figure)
    ));
    host.wait_ready(1);
    host.page.wait_until("it is live", "part(0, 'live')");
    host
}

fn number(host: &Host, expression: &str) -> f64 {
    host.value(expression).as_f64().unwrap_or_else(|| panic!("{expression} is no number"))
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_grows_to_show_its_whole_story_and_then_keeps_its_height() {
    let host = column(358, TALL);
    let (height, texts) = (host.value(HEIGHT), host.value(TEXTS).to_string());
    for words in ["assigned", "withdrawn", "closed", "get ticket:10442", "cass-eu-4"] {
        assert!(texts.contains(words), "{words} in {texts}");
    }
    assert!(!texts.contains('…') && !texts.contains("Not shown"), "{texts}");
    host.picture("grown.png");
    host.page.get("radio", "Careful").click();
    host.page.wait_until("the case is shown", &format!("{TEXTS}.includes('timeout')"));
    assert_eq!(host.value(HEIGHT), height);
    host.value("players[0].seek(0)");
    for _ in 0..12 {
        host.value("players[0].step(1)");
        host.page.next_frame();
        assert_eq!(host.value(HEIGHT), height);
    }
    host.value("document.querySelector('main').style.width = '1100px'");
    host.page.wait_until("a wider player needs less height", &format!("{HEIGHT} < {height}"));
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_long_caption_takes_no_room_from_the_picture() {
    let say = "This sentence is about as long as those that authors write. ".repeat(4);
    let put = "put = { key = 'cart', value = 'tea' }";
    let host = column(
        358,
        &format!("#:player at=0ms\nringside = 2\nstep = [{{ {put} }}, {{ crash = 'A', say = '{say}' }}]"),
    );
    let sizes = format!("[{HEIGHT}, part(0, 'drawing').offsetHeight]");
    let before = host.value(&sizes);
    host.value("players[0].at = 'end'");
    host.wait_text(0, "words", "authors write");
    host.page.next_frame();
    assert_eq!(host.value(&sizes), before);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_story_that_fits_and_a_given_height_do_not_grow() {
    let watch = "<script>const heights = new Set(); const watcher = new ResizeObserver(([{ target }]) => heights.add(target.offsetHeight));
        new MutationObserver(() => players[0] && watcher.observe(players[0])).observe(document, { subtree: true, childList: true })</script>";
    let given = TALL.replace("at=end", "at=end height=500");
    let styled = "<style>ringside-player { height: 520px }</style>";
    // On a phone, a ring grows by its panel.
    let wide = "<style>main { min-width: 688px }</style>";
    for (style, figure, wanted) in [(wide, SHORT, None), ("", &given, Some(500)), (styled, TALL, Some(520))] {
        let host =
            Host::with_script(&format!("{watch}{style}<main style='width: 358px'>{}</main>", fence(figure)));
        host.wait_ready(1);
        host.page.wait_until("it is live", "part(0, 'live')");
        host.page.next_frame();
        let heights = host.value("[...heights]");
        assert_eq!(heights, json!([wanted.map_or_else(|| heights[0].clone(), Value::from)]), "{figure}");
        assert_eq!(host.value(&format!("{TEXTS}.includes('Not shown')")), wanted.is_some());
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_controls_and_the_caption_of_a_tall_player_stay_in_view() {
    let host = column(358, TALL);
    host.page.resize(390, 700);
    host.value("document.querySelector('main').style.width = '356px'");
    host.page.wait_until("it is taller than the viewport", &format!("{HEIGHT} > innerHeight + 200"));
    let in_view = "['knobs', 'words', 'controls'].every((name) => box(part(0, name))[1] + box(part(0, name))[3] <= innerHeight)";
    host.page.wait_until("they are in view", in_view);
    host.picture("tall.png");
    let bottom = |name: &str| number(&host, &format!("part(0, '{name}').getBoundingClientRect().bottom"));
    let top = |name: &str| number(&host, &format!("box(part(0, '{name}'))[1]"));
    assert!(bottom("knobs") <= top("words") && bottom("words") <= top("controls"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_container_that_shrinks_to_fit_gives_a_usable_width() {
    let containers = [
        "<div style='display: flex; justify-content: center'>FIGURE</div>",
        "<table><tr><td>FIGURE</td></tr></table>",
        "<div style='float: right'>FIGURE</div>",
        // As Material for MkDocs has a figure with a caption.
        "<figure style='width: fit-content; max-width: 100%; margin: auto'>FIGURE<figcaption>Figure 1</figcaption></figure>",
    ];
    let all = |width: u32| {
        containers.map(|it| format!("<div style='width: {width}px; display: flow-root'>{it}</div>")).concat()
    };
    let host = Host::with_script(&(all(900) + &all(358)).replace("FIGURE", &fence(SHORT)));
    host.page.wait_until("all are there", "players.length === 8");
    let widths = host.value("[...players].map((player) => player.offsetWidth)");
    for (index, width) in widths.as_array().expect("a list").iter().enumerate() {
        let wanted = if index < 4 { 640..=640 } else { 350..=358 };
        assert!(wanted.contains(&width.as_u64().expect("a number")), "{widths}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_fills_a_host_that_centres_its_content() {
    let rules =
        ["display: flex; justify-content: center; align-items: center", "display: grid; place-items: center"];
    let player = |rule| {
        format!("<ringside-player scenario='quorum-overlap' style='{rule}; width: 760px'></ringside-player>")
    };
    let host = Host::with_script(&rules.map(player).concat());
    host.wait_figures(rules.len());
    assert_eq!(host.value("[0, 1].map((of) => part(of, 'player').offsetWidth)"), json!([760, 760]));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_frame_asks_for_the_height_that_an_element_takes() {
    let traffic =
        "ringside = 2\nstep = [{ workload = { rate = 50, for = '4s' } }, { at = '1s', crash = 'C' }]";
    let link = FileLink::to(ScenarioFile::parse(traffic).expect("it is valid")).to_text();
    for width in [640, 374] {
        let host = Host::with_script(&format!(
            "<script>addEventListener('message', ({{ data }}) => data.event === 'resize' && (window.asked ??= []).push(data.detail.height))</script>
             <iframe title='Traffic' width='{width}' height='620' style='border: 0' src='RINGSIDE/embed.html{link}'></iframe>
             <ringside-player src='{link}' style='width: {width}px'></ringside-player>"
        ));
        host.value("players[0].state()");
        host.page.wait_until("the frame has asked", "window.asked");
        let is_equal = format!("asked.every((height) => Math.abs(height - {HEIGHT}) <= 20)");
        assert_eq!(host.value(&is_equal), true, "{}", host.value(&format!("[asked, {HEIGHT}]")));
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_frame_of_a_small_comparison_keeps_its_sides_beside_each_other() {
    let host = Host::open(
        "<iframe title='Two' width='640' height='660' src='RINGSIDE/embed.html#s=quorum-overlap&versus=r=2&view=ring'></iframe>",
    );
    host.page.wait_until("the frame has asked", "heard(0, 'resize').length");
    assert_eq!(host.value("heard(0, 'resize').every(({ detail }) => detail.height < 640)"), true);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_download_that_breaks_off_is_named() {
    let host = Host::uncached(&scripted("<main style='width: 640px'></main>"));
    host.value("void (window.fetch = ((real) => (url, ...rest) => /wasm$/.test(url) ? Promise.reject(new TypeError('Failed to fetch')) : real(url, ...rest))(fetch))");
    host.value(&format!("document.querySelector('main').innerHTML = {}", json!(fence(SHORT))));
    host.page.button("Try again").wait();
    host.wait_text(0, "problem", "The simulator could not be fetched; check the connection.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_chosen_case_stands_out_in_print_and_in_forced_colours() {
    let host = column(640, SHORT);
    let of_both = |property: &str| {
        host.value(&format!(
            "[...part(0, 'knobs').querySelectorAll('button')].map((one) => getComputedStyle(one).{property})"
        ))
    };
    host.page.emulate_media(&[("forced-colors", "active")]);
    let grounds = of_both("backgroundColor");
    assert_ne!(grounds[0], grounds[1]);
    host.page.cdp("Emulation.setEmulatedMedia", &json!({ "media": "print", "features": [] }));
    // A printer leaves out backgrounds, so the text and the outline have to tell.
    assert_eq!(of_both("fontWeight"), json!(["700", "400"]));
    assert_eq!(of_both("color")[0], host.value("getComputedStyle(part(0, 'player')).color"));
    assert_ne!(of_both("borderTopWidth")[0], of_both("borderTopWidth")[1]);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_figure_without_a_play_button_can_try_again_to_load() {
    let host = Host::uncached(&scripted("<main style='width: 640px'></main>"));
    host.ringside.withhold(".wasm", 100);
    host.value(&format!("document.querySelector('main').innerHTML = {}", json!(fence(SHORT))));
    host.page.button("Try again").wait();
    host.ringside.withhold(".wasm", 0);
    host.page.button("Try again").click();
    host.wait_text(0, "words", "Stale read");
    host.page.button("Try again").wait_gone();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_follows_a_theme_that_a_style_sheet_switches() {
    let host = column(640, SHORT);
    let add = "document.head.append(Object.assign(document.createElement('style'), { id: 'dark', media: 'not all', textContent: 'html { background: #15171a; color: #eee }' }))";
    host.value(add);
    assert_eq!(host.value("part(0, 'player').matches('.dark')"), false);
    host.value("dark.media = 'all'");
    host.page.wait_until("it is dark", "part(0, 'player').matches('.dark')");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_comparison_grows_on_a_phone() {
    let host = column(358, include_str!("../pictures/whole/written/repaired-coordinator.toml"));
    host.page.wait_until(
        "each side has its rows",
        &format!("{TEXTS}.includes('not asked') && players[0].offsetHeight > 1000"),
    );
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_grows_as_far_as_its_host_allows() {
    let styles = ["", "min-height: 800px", "max-height: 2000px", "grid-area: 1 / 1", "max-height: 800px"];
    let hosted = |(index, style): (usize, &&str)| {
        let display = if style.starts_with("grid") { "grid" } else { "block" };
        format!(
            "<style>#c{index} ringside-player {{ {style} }}</style><div id='c{index}' style='width: 358px; display: {display}'>\
             {}<p style='grid-area: 1 / 1; width: 0; height: 800px'></p></div>",
            fence(TALL)
        )
    };
    let host = Host::with_script(&styles.iter().enumerate().map(hosted).collect::<String>());
    host.wait_ready(styles.len());
    let free = host.value(HEIGHT);
    assert!(free.as_u64() > Some(900), "{free}");
    let heights = "[...players].map((_, of) => part(of, 'player').offsetHeight)";
    assert_eq!(host.value(heights), json!([free, free, free, free, 800]));
    host.value("c4.style.width = '350px'");
    (0..4).for_each(|_| host.page.next_frame());
    assert_eq!(host.value(heights)[4], 800);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_controls_stick_for_as_long_as_the_window_is_too_low() {
    let host = column(358, TALL);
    for (height, sticks) in [(2000, false), (700, true), (2000, false)] {
        host.page.resize(1440, height);
        host.page
            .wait_until("it follows the window", &format!("part(0, 'player').matches('.tall') === {sticks}"));
        let has_edge = "return [part(0, 'words'), part(0, 'knobs')].some((it) => it && getComputedStyle(it).boxShadow.includes('-1px'))";
        assert_eq!(host.page.execute(has_edge, &[]), sticks);
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_document_without_a_doctype_gives_a_player_the_same_height() {
    for (width, figure) in [(700, SHORT), (358, TALL)] {
        let body = scripted(&format!("<main style='width: {width}px'>{}</main>", fence(figure)));
        let [standard, quirky] = ["<!doctype html>", ""].map(|doctype| {
            let head = format!("{doctype}<link rel='icon' href='data:,'><script>{LISTEN}</script>");
            let host = Host::of_document(Site::cached(), &(head + &body));
            host.wait_ready(1);
            host.page.wait_until("it is live", "part(0, 'live')");
            host.page.next_frame();
            assert_eq!(host.value("document.compatMode === 'BackCompat'"), doctype.is_empty());
            host.value(HEIGHT)
        });
        assert_eq!(quirky, standard, "{figure}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_maximum_below_the_usual_height_keeps_the_player_off_the_text_after_it() {
    let style = "<style>ringside-player { max-height: 380px }</style>";
    let host = Host::with_script(&format!("{style}<main style='width: 700px'>{}</main>", fence(SHORT)));
    host.wait_ready(1);
    host.page.wait_until("it is live", "part(0, 'live')");
    host.page.next_frame();
    assert_eq!(host.value(&format!("[{HEIGHT}, part(0, 'player').offsetHeight]")), json!([380, 380]));
    host.picture("maximum.png");
}
