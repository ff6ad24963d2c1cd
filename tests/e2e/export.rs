//! `static/export/index.js` under the page's policy, and the Editor's dialog for it.

use super::editor::{OWN, paste, settled};
use super::visit::Visit;
use ringside_tests::browser::{Browser, Site, dist, keys};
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

/// The picture in the Editor's dialog, once it is that of the current choices.
const PREVIEW: &str = "document.querySelector('.export-proof:not([aria-busy], .outdated) > img')";

/// Opens the dialog for this text. A file that is saved goes to `window.file`.
fn offer(text: &str) -> Visit {
    let visit = Visit::to("#editor");
    paste(&visit.page, text);
    settled(&visit.page);
    let catch = "URL.createObjectURL = (file) => (window.file = file, '#'); HTMLAnchorElement.prototype.click = () => {};";
    visit.page.execute(catch, &[]);
    visit.page.button("Export").click();
    visit
}

#[track_caller]
fn wait_preview(page: &Browser, width: u32) {
    page.wait_until("the preview has its width", &format!("{PREVIEW}?.naturalWidth === {width}"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_preview_is_the_file_at_a_typed_size_and_a_wrong_size_is_not_saved() {
    let visit = offer(FENCE);
    let (page, size) = (&visit.page, visit.page.textbox("Custom size"));
    size.fill("12x5");
    let dialog = page.get("dialog", "Export");
    dialog.wait_text(
        "Size 12x5 is not a size; write it like 640x480, or only a width like 640, each from 100 to 10000.",
    );
    assert_eq!(size.attribute("aria-invalid").as_deref(), Some("true"));
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.button("Save").press(keys::ENTER);

    size.fill("1200 × 540");
    wait_preview(page, 1200);
    assert_eq!(page.execute("return 'file' in window", &[]), json!(false));
    let seen = page.execute(&format!("return decodeURIComponent({PREVIEW}.src.replace(/^.*?,/, ''))"), &[]);
    page.button("Save").click();
    dialog.wait_gone();
    page.status().wait_text("Saved scenario.svg: 1200 × 540 pixels.");
    assert_eq!(run(page, "return file.text()"), seen);
    assert_eq!(page.focused().1, "Export");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_warning_offers_the_size_that_shows_everything() {
    let steps = "{ put = { key = 'k', value = 'v' } }, { get = { key = 'k' } },".repeat(4);
    let visit = offer(&format!("#:player view=spacetime at=end\nringside = 1\nstep = [{steps}]"));
    let (page, warnings) = (&visit.page, visit.page.region("Warnings"));
    page.textbox("Custom size").fill("400x400");
    wait_preview(page, 400);
    warnings.wait_text("The figure leaves out ");
    assert!(!warnings.text().contains("--"), "{}", warnings.text());
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    let offered = warnings.all("button").text();
    warnings.all("button").click();
    warnings.wait_gone();
    page.get("dialog", "Export").wait_text(&format!("{} pixels", offered.trim_start_matches("Use ")));
    assert_eq!(page.focused().1, "Save");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_small_story_that_is_cut_is_offered_its_own_height() {
    let put = "{ put = { key = 'k', value = '550e8400-e29b-41d4-a716-446655440000' } }";
    let visit = offer(&format!("#:player view=ring\nringside = 2\nstep = [{put}]"));
    let page = &visit.page;
    let warnings = page.region("Warnings");
    page.textbox("Custom size").fill("358x300");
    warnings.wait_text("The figure cuts ");
    page.button("Let the height grow").click();
    warnings.wait_gone();
    wait_preview(page, 358);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_failed_expectation_is_a_warning_until_it_is_corrected() {
    let get = "ringside = 1\ndata = { k = 'v' }\nstep = [{ get = { id = 'g', key = 'k' } }]";
    let visit = offer(&format!("{get}\n[[expect]]\nop = 'g'\nvalues = ['<b>w']"));
    let (page, warnings) = (&visit.page, visit.page.region("Warnings"));
    warnings.wait_text("An expectation does not hold: ");
    warnings.wait_text("<b>w");
    page.press(keys::ESCAPE);
    paste(page, get);
    page.button("Export").click();
    page.wait_until("the preview", PREVIEW);
    warnings.wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_gif_is_previewed_at_its_size_and_says_how_long_it_plays() {
    let visit = offer(&format!("#:player duration=2s\n{OWN}"));
    let page = &visit.page;
    page.button("GIF").click();
    wait_preview(page, 720);
    page.button("Save").click();
    page.get("dialog", "Export").wait_gone();
    page.status().wait_text("Saved scenario.gif: 720 × 450 pixels, plays for 2 s.");
    page.button("Export").click();
    page.textbox("Custom size").fill("2400x540");
    page.get("dialog", "Export").wait_text("This size is too large for a GIF");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_text_with_a_mistake_is_saved_only_as_a_scenario_file() {
    let visit = offer("ringside = 1\nnodse = 3");
    let page = &visit.page;
    page.get("dialog", "Export").wait_text("The text has a mistake");
    page.button("Scenario file").click();
    page.button("Save").click();
    page.wait_until("the file", "window.file");
    assert_eq!(run(page, "return file.text()"), json!("ringside = 1\nnodse = 3"));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_rejected_action_and_a_step_that_never_ran_are_warnings() {
    let steps = "step = [{ at = '1ms', join = 'B' }, { at = '2s', heal = true }]";
    let visit = offer(&format!("ringside = 1\nuntil = '1s'\ncluster.gossip = '100ms'\n{steps}"));
    let warnings = visit.page.region("Warnings");
    warnings.wait_text("\"join B\" was rejected. It is already a member.");
    warnings.wait_text("The run ended at 1 s, before ");
}

/// Makes every canvas read as noise, as in a browser that resists fingerprinting.
pub(crate) const NOISY_CANVAS: &str = "CanvasRenderingContext2D.prototype.getImageData = (x, y, width, height) =>
    new ImageData(new Uint8ClampedArray(width * height * 4).map((_, at) => [40, 9, 77, 255][at % 4]), width);";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_canvas_that_cannot_be_read_gives_no_file() {
    let (_site, page) = open();
    page.execute(NOISY_CANVAS, &[]);
    for format in ["png", "gif"] {
        let error = run(&page, &format!("return (await save('{format}', fence)).type"));
        assert!(error.as_str().is_some_and(|it| it.ends_with("or save an SVG")), "{error}");
    }
    assert_eq!(run(&page, "return (await save('svg', fence)).type"), "image/svg+xml");
}
