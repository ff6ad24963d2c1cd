//! The element, and code blocks that become one.

use super::Host;
use serde_json::json;

/// Two players and a block, as Markdown writes it; the script is there twice.
const DOCUMENT: &str = r#"
<script type="module" src="RINGSIDE/ringside.js"></script>
<script>import("RINGSIDE/ringside.js?again")</script>
<ringside-player scenario="one-put-three-copies" speed="4">One put, three copies</ringside-player>
<ringside-player scenario="stale-read" theme="dark" controls="full" caption="A stale read"></ringside-player>
<pre><code class="language-ringside">ringside = 1
title = "Mine"

[[step]]
at = "1ms"
put = { id = "w1", key = "cart", value = "bread" }
</code></pre>"#;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn players_play_to_their_end_and_share_nothing_but_the_wasm() {
    let host = Host::uncached(DOCUMENT);
    host.page.resize(700, 1800);
    host.wait_ready(3);

    let places = "['stage', 'play', 'back', 'on', 'timeline'].map((name) => box(part(0, name)))";
    let before = host.value(places);
    host.picture("elements-before.png");

    host.click("box(part(0, 'play'))");
    host.wait_pause(0);
    host.picture("elements-after.png");
    let state = host.value("players[0].state()");
    assert_eq!((&state["position"], &state["playing"]), (&state["events"], &json!(false)));
    assert_eq!(host.value(places), before, "nothing has moved");
    assert_eq!(host.value("heard(1, 'step').length"), 0);

    host.value("players[2].play()");
    host.page.wait_until("the block plays to its end", "heard(2, 'pause').length === 1");
    assert_eq!(host.value("players[2].ops()")[0]["value"], "bread");

    host.click("box(part(1, 'value'))");
    host.page.press("eggs");
    host.click("box(part(1, 'request').querySelector('[value=put]'))");
    host.page.wait_until(
        "a put by hand is made and played",
        "heard(1, 'change').length && heard(1, 'play').length",
    );
    assert_eq!(host.value("players[1].ops().then((ops) => ops.at(-1).value)"), "eggs");
    assert_eq!(host.wasm(), 1);
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_live_picture_takes_the_place_of_the_figure_unseen() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script>
           <main><h1>Reads</h1><ringside-player scenario="stale-read"></ringside-player>
           <ringside-player scenario="hinted-handoff" theme="dark" caption="Hints"></ringside-player>
           <ringside-player scenario="one-site-is-gone"></ringside-player></main>"#,
    );
    // What a reader sees of a player: its drawing and where that lies, the words, the place in the run.
    let seen = "[...players].map((player, of) => {
        const boards = [...part(of, 'drawing').querySelectorAll('.board')];
        const board = boards.find((board) => getComputedStyle(board).display !== 'none');
        // A browser measures a scaled text a fraction of a pixel wider or narrower, which could round either way.
        const known = (globalThis.widths ??= new Map());
        const extent = (mark) => {
          const [x, y, width, height] = box(mark);
          const name = [innerWidth, of, mark.textContent, Math.round(x), Math.round(y)].join();
          if (mark.localName !== 'text' || !(Math.abs(known.get(name) - width) < 1)) known.set(name, width);
          return [x, y, known.get(name), height].map(Math.round);
        };
        const marks = [...board.children].map((mark) => [extent(mark), mark.textContent, getComputedStyle(mark).fill].join());
        return [[...new Set(marks)], box(board), part(of, 'words').textContent, part(of, 'timeline').outerHTML];
    })";
    for width in [1300, 700, 360] {
        host.page.resize(width, 1900);
        host.wait_ready(3);
        host.page.next_frame();
        host.picture(&format!("figure-{width}.png"));
        assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
        let figures = host.value(seen);
        assert_eq!(figures.as_array().map(Vec::len), Some(3), "{figures}");
        (0..3).for_each(|of| drop(host.value(&format!("players[{of}].state()"))));
        host.page.next_frame();
        host.picture(&format!("live-{width}.png"));
        assert_eq!(host.value("part(0, 'drawing').querySelectorAll('.board').length"), 1, "it is live");
        assert_eq!(host.value(seen), figures, "at {width} pixels");
        assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
        host.value("void (told.length = 0, [...players].forEach((player) => player.replaceWith(player.cloneNode())))");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_datacenter_goes_down_and_its_client_asks_in_the_picture() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script>
           <main><h1>Sites</h1><ringside-player scenario="one-site-is-gone" step="1"></ringside-player></main>"#,
    );
    host.wait_ready(1);
    host.value("players[0].state()");
    let button = |label: &str| format!("part(0, 'drawing').querySelector('[aria-label=\"{label}\"]')");
    host.click(&format!("box({})", button("Crash west")));
    host.page.wait_until("the west is down", &format!("{} !== null", button("Restart west")));
    host.click(&format!("box({})", button("Crash e3")));
    host.page.wait_until("so is a node", &format!("{} !== null", button("Restart e3")));
    host.click(&format!("box({})", button("Put as alice")));
    host.page.wait_until("the put is played", "heard(0, 'play').length === 1");
    let last = host.value("players[0].ops().then((ops) => ops.at(-1))");
    assert_eq!((&last["client"], &last["value"]), (&json!("alice"), &json!("oat milk")));
    assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_element_comes_moves_and_goes() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script><main></main><aside></aside>"#,
    );
    let main = "document.querySelector('main')";
    host.value(&format!("{main}.innerHTML = '<ringside-player scenario=\"stale-read\"></ringside-player>'"));
    host.wait_ready(1);
    host.value("players[0].play()");
    host.page.wait_until("it plays", "heard(0, 'step').length > 1");
    host.value("document.querySelector('aside').append(players[0])");
    assert_eq!(host.value("players[0].state()")["playing"], true, "it plays on in another place");

    host.value("(globalThis.gone = players[0]).remove()");
    host.page.next_frame();
    assert_eq!(host.value("gone.shadowRoot.childElementCount"), 0);
    assert_eq!(host.value("gone.state()"), "threw: this player is not in a document");
    host.value(&format!("{main}.append(gone)"));
    host.page.wait_until("it stands again", "part(0, 'drawing')?.querySelector('svg')");
    assert_eq!(host.value("players[0].state()")["playing"], false);
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_is_dark_where_its_document_is() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script><ringside-player></ringside-player>"#,
    );
    host.wait_ready(1);
    let dark = "part(0, 'player').classList.contains('dark')";
    let root = "document.documentElement";
    for (becomes, is_dark) in [
        (format!("{root}.dataset.theme = 'dark'"), true),
        (format!("{root}.dataset.theme = 'light'"), false),
        (format!("delete {root}.dataset.theme, document.body.dataset.mdColorScheme = 'slate'"), true),
        (format!("delete document.body.dataset.mdColorScheme, {root}.className = 'light'"), false),
        (format!("{root}.className = 'navy'"), true),
        (format!("{root}.className = '', {root}.style.colorScheme = 'light'"), false),
        (format!("{root}.style.colorScheme = '', document.body.style.background = '#111'"), true),
        ("document.body.style.background = 'oklch(1 0 0)'".to_owned(), false),
        ("document.body.style.background = 'oklch(0.2 0.02 260)'".to_owned(), true),
    ] {
        host.value(&format!("void ({becomes})"));
        host.page.wait_until(&becomes, &format!("{dark} === {is_dark}"));
    }
    host.value("void (document.body.style.background = '')");
    host.page.emulate_media(&[("prefers-color-scheme", "dark")]);
    host.page.wait_until("a page that says nothing is white", &format!("{dark} === false"));
    host.value(&format!("void ({root}.style.colorScheme = 'light dark')"));
    for (scheme, is_dark) in [("dark", true), ("light", false)] {
        host.page.emulate_media(&[("prefers-color-scheme", scheme)]);
        host.page.wait_until(scheme, &format!("{dark} === {is_dark}"));
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn autoplay_is_opt_in_and_off_with_reduced_motion() {
    let body = r#"<script type="module" src="RINGSIDE/ringside.js"></script>
        <ringside-player scenario="stale-read"></ringside-player><div></div>"#;
    let host = Host::uncached(body);
    host.page.resize(700, 1200);
    host.wait_ready(1);
    let add = "document.querySelector('div').innerHTML = '<ringside-player autoplay></ringside-player>'";
    host.page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    host.value(add);
    host.page.wait_until("the second stands", "heard(1, 'ready').length");
    (0..10).for_each(|_| host.page.next_frame());
    assert_eq!(host.wasm(), 0, "nothing plays where nothing is to move");

    host.page.emulate_media(&[]);
    host.value(add);
    host.page.wait_until("the new one plays", "heard(1, 'play').length");
    assert_eq!(host.value("heard(0, 'play').length"), 0);
    host.value("void (document.querySelector('div').style.marginTop = '9000px')");
    host.page.wait_until("it is out of sight", "box(players[1])[1] > innerHeight");
    (0..3).for_each(|_| host.page.next_frame());
    let unseen = host.value("players[1].state()");
    (0..20).for_each(|_| host.page.next_frame());
    assert_eq!(host.value("players[1].state()"), unseen, "out of sight it waits");
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_the_host_wrote_stands_where_there_is_no_figure() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script>
           <ringside-player scenario="no-such-thing"><p id="own">See the paper.</p></ringside-player>"#,
    );
    host.page.wait_until("it tells", "heard(0, 'error').length");
    assert!(
        host.value("heard(0, 'error')[0].detail.message")
            .as_str()
            .is_some_and(|said| said.contains("no-such-thing"))
    );
    assert!(host.value("box(document.querySelector('#own'))")[3].as_f64() > Some(0.0), "it is to be seen");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_sequence_diagram_begins_where_its_player_says() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script>
<ringside-player scenario="stale-read" view="spacetime" from="20ms"></ringside-player>"#,
    );
    let puts = "[...part(0, 'drawing').querySelectorAll('text')].filter((text) => /^put /.test(text.textContent)).length";
    host.wait_ready(1);
    host.value("players[0].state()");
    assert!(
        host.value("part(0, 'drawing').textContent").as_str().is_some_and(|text| text.contains("get cart"))
    );
    assert_eq!(host.value(puts), 0);
    host.value("void (players[0].from = '0ms')");
    host.value("players[0].state()");
    assert_eq!(host.value(puts), 2);
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_bare_block_has_its_height_and_the_end_of_its_story() {
    let host = Host::open(
        r#"<script type="module" src="RINGSIDE/ringside.js"></script>
<pre><code class="language-ringside">#:player bare at=end height=333
ringside = 1
[[step]]
at = "0ms"
hold = { kind = "write", to = "C" }
[[step]]
at = "1ms"
put = { key = "cart", value = "Tee", via = "B" }
say = "Eine Kopie fehlt."
</code></pre>"#,
    );
    host.wait_ready(1);
    let state = host.value("players[0].state()");
    assert!(state["position"] == state["events"] && state["events"].as_u64() < Some(50), "{state}");
    assert_eq!(host.value("players[0].offsetHeight"), 333);
    let shown = "[part(0, 'words').textContent.trim(), part(0, 'setting').textContent,
        [...part(0, 'drawing').querySelectorAll('text')].some((text) => /^Hinted/.test(text.textContent))]";
    assert_eq!(host.value(shown), json!(["Eine Kopie fehlt.", "", false]));
    host.value("void (players[0].bare = false)");
    let full = host.value(shown);
    assert_eq!((&full[1], &full[2]), (&json!("N 3 · R 2 · W 2"), &json!(true)));
    host.page.assert_no_errors();
}
