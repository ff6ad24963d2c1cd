//! `static/export/index.js`, under the page's policy.

use ringside_tests::browser::{Browser, Site, dist};
use serde_json::{Value, json};

/// Its text would end a script, and open a comment, if it were not escaped.
pub(crate) const FENCE: &str = "#:player speed=40 view=ring caption='\"><b>'\nringside = 1\n[[step]]\n\
    put = { key = \"cart\", value = \"milk\" }\nsay = \"</script><!-- </code> &amp; é\"\n";
/// Defines `save(format, fence, options)`, with the wasm as `boot.js` loads it.
pub(crate) const SAVE: &str = "window.save = async (format, fence, options) => {
      const { js, wasm } = document.querySelector('script[data-wasm]').dataset;
      const page = { glue: new URL(js, location).href, module: await WebAssembly.compileStreaming(fetch(wasm)) };
      const { exported } = await import(new URL('export/index.js', location).href);
      return exported(format, fence, { page, ...options });
    };";
/// Plays the player of an exported file from its beginning.
pub(crate) const PLAY: &str = "window.player = document.querySelector('ringside-player');
    player.addEventListener('pause', async () => (window.outcome = (await player.ops())[0].outcome));
    player.play();";

/// Writes an exported player, and returns its `file:` URL.
pub(crate) fn file_url(name: &str, html: &Value) -> String {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&file, html.as_str().expect("it is a text")).expect("target/ is writable");
    format!("file://{}", file.display())
}

fn open() -> (Site, Browser) {
    let (site, page) = (Site::start(&dist(), &[]), Browser::start());
    page.open(&site.url(""));
    page.execute(SAVE, &[]);
    (site, page)
}

/// Runs the body of an async function of `fence`. A rejection gives its name and message.
fn run(page: &Browser, body: &str) -> Value {
    let script = format!(
        "(async (fence) => {{ {body} }})(arguments[0]).catch((error) => `${{error}}`).then(arguments[1])"
    );
    page.execute_async(&script, &[json!(FENCE)])
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn pictures_have_their_size_and_theme_and_a_gif_moves() {
    let (_site, page) = open();
    let seen = run(
        &page,
        "const look = (image) => {
           const context = new OffscreenCanvas(1, 1).getContext('2d');
           context.drawImage(image, 0, 0);
           return [image.width ?? image.displayWidth, context.getImageData(0, 0, 1, 1).data[0]];
         };
         const shares = [];
         const gif = await save('gif', fence, { dark: true, progress: (share) => shares.push(share) });
         const decoder = new ImageDecoder({ type: gif.type, data: await gif.arrayBuffer() });
         await decoder.tracks.ready;
         const { frameCount } = decoder.tracks.selectedTrack;
         const { image } = await decoder.decode({ frameIndex: frameCount - 1 });
         const png = await save('png', `#:player theme=light\\n${fence}`, { dark: true });
         const svg = await (await save('svg', fence, { dark: true })).text();
         return {
           gif: [...look(image), frameCount > 2, image.duration >= 3e6],
           png: look(await createImageBitmap(png)),
           svg: svg.startsWith('<svg ') && svg.includes('#0f1214'),
           shares: [shares[0], shares.at(-1), shares.length > 3 && shares.every((share, at) => !(share < shares[at - 1]))],
         };",
    );
    let expected =
        json!({"gif": [720, 0x0f, true, true], "png": [1280, 0xfa], "svg": true, "shares": [0, 1, true]});
    assert_eq!(seen, expected);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_export_can_be_cancelled_and_says_why_it_fails() {
    let (_site, page) = open();
    for (body, told) in [
        (
            "const stop = new AbortController();
             await save('gif', fence, { signal: stop.signal, progress: (share) => share > 0 && stop.abort() });",
            "AbortError",
        ),
        ("await save('gif', '#:player scenario=stale-read speed=0.05');", "the limit is 120 seconds"),
        ("await save('html', 'ringside = 1\\nnodse = 5');", "2:1: unknown key"),
    ] {
        let error = run(&page, body);
        assert!(error.as_str().is_some_and(|error| error.contains(told)), "{error}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_html_file_plays_without_a_network() {
    let (site, page) = open();
    let url = file_url("chromium.html", &run(&page, "return (await save('html', fence)).text()"));
    drop(site);
    page.open_raw(&url);
    page.execute(PLAY, &[]);
    page.wait_until("the put is played", "window.outcome === 'ok'");
    let seen = "return [player.text, player.caption, performance.getEntriesByType('resource').length]";
    assert_eq!(page.execute(seen, &[]), json!([FENCE, "\"><b>", 0]));
    page.assert_no_errors();
}
