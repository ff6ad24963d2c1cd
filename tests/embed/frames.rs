//! The frame: its sizes, its sandbox, and calls over `postMessage`.

use super::Host;
use ringside_tests::browser::keys;
use serde_json::{Value, json};

const FRAMES: &str = r#"
<iframe title="wide" width="800" height="450" src="RINGSIDE/embed.html#s=one-put-three-copies&speed=3"></iframe>
<iframe title="narrow" width="360" height="420" src="RINGSIDE/embed.html#s=one-put-three-copies&speed=3&theme=dark"></iframe>
<iframe title="sandboxed" width="700" height="450" sandbox="allow-scripts"
  src="RINGSIDE/embed.html#s=one-put-three-copies&speed=3&controls=full"></iframe>"#;

impl Host {
    /// What a frame answers to a call: a value, or an error.
    #[track_caller]
    fn answer(&self, of: usize, call: &str, with: &Value) -> (Value, Option<String>) {
        let call = format!("call({of}, {}, ...{with})", json!(call));
        let answer =
            self.value(&format!("{call}.then(({{ value, error }}) => [value ?? null, error ?? null])"));
        (answer[0].clone(), answer[1].as_str().map(str::to_owned))
    }

    /// The value that it answers.
    #[track_caller]
    fn call(&self, of: usize, call: &str, with: &Value) -> Value {
        let (value, error) = self.answer(of, call, with);
        assert_eq!(error, None, "{call}");
        value
    }

    /// What it answers to a call that is wrong.
    #[track_caller]
    fn refused(&self, of: usize, call: &str, with: &Value) -> String {
        let (value, error) = self.answer(of, call, with);
        error.unwrap_or_else(|| panic!("{call} gives {value}"))
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn frames_of_every_size_play_to_their_end() {
    let host = Host::uncached(FRAMES);
    host.page.resize(840, 1400);
    host.page.wait_until("figures stand", "[0, 1, 2].every((of) => heard(of, 'ready').length)");
    assert_eq!(
        host.wasm(),
        1,
        "only full controls need the wasm before a click: {:?}",
        host.ringside.asked()
    );
    host.picture("frames-before.png");
    for (of, size) in [32, 44, 32].into_iter().enumerate() {
        // `Play` is the first in the row of controls, 16 pixels from both edges.
        host.click(&format!(
            "(([x, y, , height]) => [x + 16, y + height - 17 - {size}, {size}, {size}])(box(frames_[{of}]))"
        ));
    }
    (0..3).for_each(|of| host.wait_pause(of));
    host.picture("frames-after.png");
    for of in 0..3 {
        let state = host.call(of, "state", &json!([]));
        assert_eq!(state["position"], state["events"], "{of}");
        let height = host.value(&format!("heard({of}, 'resize').at(-1).detail.height"));
        assert!(height.as_f64() > Some(300.0), "a frame tells its height: {height}");
    }
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_document_calls_every_method() {
    // Frames play in real time. At this speed a run does not end between two calls.
    let host = Host::open(&FRAMES.replace("speed=3", "speed=0.05"));
    host.page.wait_until("figures stand", "[0, 1, 2].every((of) => heard(of, 'ready').length)");
    let sandboxed = 2;
    let call = |name: &str, with: Value| host.call(sandboxed, name, &with);
    call("seek", json!(["0ms"]));
    assert_eq!(
        call("state", json!([])),
        json!({ "position": 0, "events": 14, "at_ms": 0, "playing": false })
    );
    call("step", json!([3]));
    call("back", json!([1, "event"]));
    assert_eq!(call("state", json!([]))["position"], 2);
    let put = call("put", json!(["tray", "bread", { "client": "bob" }]));
    call("seek", json!(["1h"]));
    let get = call("get", json!(["tray"]));
    call("seek", json!(["1h"]));
    let ops = call("ops", json!([]));
    let op = |id: &Value| ops.as_array().and_then(|ops| ops.iter().find(|op| op["id"] == *id)).cloned();
    assert_eq!(op(&put).expect("it is listed")["client"], "bob");
    assert_eq!(op(&get).expect("it is listed")["values"], json!(["bread"]));
    assert!(call("delete", json!(["tray"])).is_string());
    assert_eq!(call("apply", json!([{ "crash": "E" }])), Value::Null);
    call("set", json!([{ "r": 1 }]));
    assert_eq!(call("config", json!([]))["r"], 1);
    assert!(call("claims", json!([])).as_array().is_some_and(|claims| claims.len() > 5));
    assert!(call("exportTrace", json!([])).as_str().is_some_and(|lines| lines.starts_with("{\"")));
    assert!(call("exportSvg", json!([])).as_str().is_some_and(|svg| svg.starts_with("<svg ")));
    assert!(call("link", json!([])).as_str().is_some_and(|link| link.starts_with("#v1.")));
    // The row above the controls has the key, the value and three buttons.
    host.click("(([x, y, width, height]) => [x + width / 4, y + height - 90, 20, 32])(box(frames_[2]))");
    host.page.press(&format!("eggs{}", keys::ENTER));
    host.page.wait_until("a value is put by hand", "heard(2, 'play').length");
    let last = call("ops", json!([])).as_array().and_then(|ops| ops.last().cloned()).expect("there are some");
    assert_eq!((&last["key"], &last["value"]), (&json!("cart"), &json!("eggs")));
    call("seek", json!([0]));
    call("play", json!([]));
    assert_eq!(call("state", json!([]))["playing"], true);
    call("pause", json!([]));
    assert_eq!(call("state", json!([]))["playing"], false);
    host.page.wait_until(
        "it has told",
        "['change', 'step', 'play', 'pause'].every((event) => heard(2, event).length)",
    );

    assert!(
        host.refused(sandboxed, "put", &json!(["cart", "x", { "vai": "A" }]))
            .contains("did you mean \"via\"?")
    );
    assert!(host.refused(sandboxed, "apply", &json!(["crash = \"Z\""])).contains("there is no node \"Z\""));
    assert!(host.refused(sandboxed, "close", &json!([])).contains("there is no call \"close\""));
    // A wrong type must not end the wasm, which other players share.
    for (name, with) in
        [("step", json!([-3])), ("step", json!([1, 5])), ("seek", json!([{}])), ("get", json!(["a", 5]))]
    {
        assert_ne!(host.refused(sandboxed, name, &with), "unreachable");
    }
    assert!(call("state", json!([])).is_object());
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_small_frame_shows_ring_and_controls_without_scrolling() {
    // The document is on the page's own origin here, so that it can look inside.
    let host = Host::open("");
    let own = r#"document.body.innerHTML = '<iframe width="320" height="300" src="embed.html#s=stale-read"></iframe>'"#;
    host.value(own);
    host.page.wait_until("the figure stands", "heard(0, 'ready').length");
    let inside = host.value(
        "(() => {
           const { document, innerHeight } = frames_[0].contentWindow;
           const inside = document.querySelector('ringside-player').shadowRoot;
           const bottom = (name) => inside.querySelector(name).getBoundingClientRect().bottom;
           const { height } = inside.querySelector('.drawing').getBoundingClientRect();
           return { height, scrolls: document.scrollingElement.scrollHeight > innerHeight, play: bottom('.play') };
         })()",
    );
    assert!(inside["height"].as_f64() >= Some(180.0), "{inside}");
    assert!(inside["play"].as_f64() <= Some(300.0) && inside["scrolls"] == false, "{inside}");
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_frame_opens_a_file_and_a_link() {
    let host = Host::open(
        r#"<iframe title="file" width="600" height="450"
             src="RINGSIDE/embed.html#src=scenarios/siblings.toml&at=20ms"></iframe>
           <iframe title="named" width="600" height="450" src="RINGSIDE/embed.html#s=stale-read&seed=9&view=both"></iframe>"#,
    );
    host.page.resize(640, 950);
    host.page.wait_until("both stand", "[0, 1].every((of) => heard(of, 'ready').length)");
    host.picture("file-before.png");
    assert_eq!(host.call(0, "state", &json!([]))["at_ms"], 20);
    assert!(host.call(1, "state", &json!([]))["events"].as_u64() > Some(0));
    let link = host.call(0, "link", &json!([]));
    host.picture("file-after.png");
    let link = link.as_str().expect("a link is a text").trim_start_matches('#').to_owned();
    host.value(&format!(
        "void (told.length = 0, frames_[1].src = '{}#{link}')",
        host.ringside.url("embed.html")
    ));
    host.page.wait_until("another address is another run", "heard(1, 'ready').length");
    assert_eq!(host.call(1, "state", &json!([]))["at_ms"], 20);
    host.page.assert_no_errors();
}
