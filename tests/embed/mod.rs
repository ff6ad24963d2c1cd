//! Ringside embedded in other documents, as elements, code blocks and frames. As in real use, the document and the page have
//! different origins.

mod authored;
mod built;
mod crossed;
mod elements;
mod events;
mod frames;
mod full_screen;
mod neighbours;
mod pasted;
mod policy;
mod readers;
mod room;
mod slides;
mod stills;
mod translation;
mod tuned;

use ringside_tests::browser::{Browser, Site, dist, root};
use serde_json::Value;
use std::path::PathBuf;

/// A document that embeds, and the page that it embeds.
struct Host {
    ringside: Site,
    /// Serves the document, unless the player is a part of its site.
    _site: Option<Site>,
    page: Browser,
}

/// Records the events of a document's players and frames, and calls their methods.
const LISTEN: &str = r"
const EVENTS = ['ready', 'play', 'pause', 'step', 'marker', 'violation', 'change', 'error', 'resize'];
const told = [], waiting = new Map();
const players = document.getElementsByTagName('ringside-player'), frames_ = document.getElementsByTagName('iframe');
for (const event of EVENTS) {
  document.addEventListener(event, ({ target, detail }) => {
    const of = [...players].indexOf(target);
    if (of >= 0) told.push({ of, event, detail });
  }, true);
}
addEventListener('message', ({ data, source }) => {
  const of = [...frames_].findIndex((frame) => frame.contentWindow === source);
  if (data.event) told.push({ of, event: data.event, detail: data.detail });
  else (waiting.get(data.id) ?? ((answer) => (globalThis.unasked = answer)))(data);
});
const call = (of, call, ...given) => new Promise((resolve) => {
  const id = waiting.size + 1;
  waiting.set(id, resolve);
  frames_[of].contentWindow.postMessage({ ringside: 1, id, call, with: given }, '*');
});
const heard = (of, event) => told.filter((one) => one.of === of && one.event === event);
const part = (of, name) => players[of].shadowRoot.querySelector('.' + name);
const box = (element) => { const { x, y, width, height } = element.getBoundingClientRect(); return [x, y, width, height]; };
";

/// A body that begins with the player's script.
fn scripted(body: &str) -> String {
    format!(r#"<script type="module" src="RINGSIDE/ringside.js"></script>{body}"#)
}

impl Host {
    /// Waits until a player pauses. Reading the captions of a whole run takes longer than one wait, so each step has its own.
    fn wait_pause(&self, of: usize) {
        let (paused, steps) =
            (format!("heard({of}, 'pause').length > 0"), format!("heard({of}, 'step').length"));
        while self.value(&paused) == false {
            let seen = self.value(&steps);
            assert!(seen.as_u64() < Some(5_000), "player {of} does not pause");
            self.page.wait_until("it plays on", &format!("{paused} || {steps} > {seen}"));
        }
    }

    /// Opens a document with this body. `RINGSIDE/` in it stands for the page's URL.
    fn open(body: &str) -> Self {
        Self::of(Site::cached(), body)
    }

    /// The same with a server of the page that sees each request, and can withhold files.
    fn uncached(body: &str) -> Self {
        Self::of(Site::start(&dist(), &[]), body)
    }

    fn of(ringside: Site, body: &str) -> Self {
        let document = format!(
            "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>A document</title>\
             <link rel=\"icon\" href=\"data:,\"><script>{LISTEN}</script></head><body>{body}</body></html>"
        );
        Self::of_document(ringside, &document)
    }

    fn of_document(ringside: Site, document: &str) -> Self {
        let document = document.replace("RINGSIDE/", &ringside.url(""));
        let site = Site::start(&dist(), &[("document.html", &document)]);
        let page = Browser::start();
        page.open_raw(&site.url("document.html"));
        Self { ringside, _site: Some(site), page }
    }

    /// Opens a document with the script and this in its body.
    fn with_script(body: &str) -> Self {
        Self::open(&scripted(body))
    }

    /// Waits until a part of a player shows this text.
    #[track_caller]
    fn wait_text(&self, of: usize, part: &str, text: &str) {
        self.page
            .wait_until(text, &format!("part({of}, '{part}').textContent.includes({})", Value::from(text)));
    }

    /// Waits until this number of players show their figures.
    #[track_caller]
    fn wait_figures(&self, count: usize) {
        let all = format!("[...Array({count}).keys()].every((of) => heard(of, 'ready').length === 1)");
        self.page.wait_until("every figure stands", &all);
    }

    /// The same, and until their choices can be used. The fences of the manual have stills, whose controls wait for the simulator.
    #[track_caller]
    fn wait_ready(&self, count: usize) {
        self.wait_figures(count);
        self.page
            .wait_until("each choice is live", "[...players].every((_, of) => !part(of, 'still.tuned'))");
    }

    /// How often the wasm has been asked for.
    fn wasm(&self) -> usize {
        self.ringside.asked().iter().filter(|path| path.ends_with(".wasm")).count()
    }

    /// What an expression of the document's JavaScript gives, also where it has to be waited for.
    #[track_caller]
    fn value(&self, expression: &str) -> Value {
        let script = format!(
            "const done = arguments[0]; (async () => ({expression}))().then(done, ({{ message }}) => done('threw: ' + message));"
        );
        self.page.execute_async(&script, &[])
    }

    /// Clicks in the middle of the box that an expression gives.
    #[track_caller]
    fn click(&self, expression: &str) {
        let place = self.value(expression);
        let number =
            |at: usize| place[at].as_f64().unwrap_or_else(|| panic!("{expression} is no box: {place}"));
        let reach = "const [y] = arguments, before = scrollY;
            if (y < 0 || y >= innerHeight) scrollBy(0, y - innerHeight / 2);
            return y + before - scrollY";
        let y = self.page.execute(reach, &[(number(1) + number(3) / 2.0).into()]);
        self.page.click_at(number(0) + number(2) / 2.0, y.as_f64().expect("it is a number"));
    }

    /// The path of a screenshot, which is kept for inspection even if the test passes.
    fn file(&self, name: &str) -> PathBuf {
        let test = std::thread::current().name().unwrap_or("test").replace("::", "-");
        root().join("target").join("embed").join(test).join(name)
    }

    fn picture(&self, name: &str) {
        self.page.screenshot(&self.file(name));
    }
}
