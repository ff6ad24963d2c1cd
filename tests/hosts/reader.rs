//! Drives the players in a built handbook, as a reader would.

use ringside_tests::browser::{Browser, ConsoleEntry, root};
use serde_json::json;

use super::project::Project;

/// The players of the document, in JavaScript.
pub(crate) const PLAYERS: &str = "document.querySelectorAll('ringside-player')";

/// A browser at a page with players.
pub(crate) struct Reader {
    pub(crate) page: Browser,
}

impl Reader {
    pub(crate) fn at(url: &str) -> Self {
        let page = Browser::start();
        page.open_raw(url);
        Self { page }
    }

    /// Opens a page of a handbook. If its recipe draws stills, the figure must first appear without the wasm.
    pub(crate) fn of(book: &Project, page: &str) -> Self {
        if book.has_stills() {
            book.site.withhold(".wasm", usize::MAX);
            let reader = Self::at(&book.site.url(page));
            reader
                .waits_for(0, "player.shadowRoot.querySelector('.still .words').textContent.includes('put')");
        }
        book.site.withhold(".wasm", 0);
        Self::at(&book.site.url(page))
    }

    /// Plays the fence, follows a link and comes back, plays again, and makes the page dark by clicking `switches`.
    pub(crate) fn reads(&self, book: &Project, switches: &[&str]) {
        let page = &self.page;
        self.plays_fence(book);

        // A sticky header may cover the link.
        page.execute("scrollTo({ top: 0, behavior: 'instant' })", &[]);
        page.get("link", "Back to the start").click();
        // A browser that is sent back while a page still loads may stay where it is.
        let arrived = format!("return document.readyState === 'complete' && !{PLAYERS}.length");
        page.poll(|| (page.execute(&arrived, &[]) == true).then_some(()).ok_or("a player is left".into()));
        page.back();
        self.sees_figure(0);
        self.plays(0);

        let scheme = "getComputedStyle(player.shadowRoot.querySelector('.player')).colorScheme";
        self.waits_for(0, &format!("{scheme} === 'light'"));
        for switch in switches {
            self.clicks(&format!(
                "[...document.querySelectorAll('{switch}')].find((one) => one.checkVisibility())"
            ));
        }
        self.waits_for(0, &format!("{scheme} === 'dark'"));
        self.sees_no_errors();
    }

    /// The manual's fence is the first player, with its options and its scenario, and nothing of the code block is visible.
    pub(crate) fn plays_fence(&self, book: &Project) {
        self.sees_figure(0);
        self.page.slider("W").wait();
        self.waits_for(0, "player.shadowRoot.querySelector('.drawing').textContent.includes('tea')");
        self.waits_for(0, r"player.text.includes('\x22A put\x22\n\n[[step]]\nat')");
        let remains = "pre, .highlight, .theme-code-block, [class*=language-], button[title*=Copy]";
        self.page.wait_until(
            "the code block is hidden",
            &format!("![...document.querySelectorAll('{remains}')].some((one) => one.checkVisibility())"),
        );
        self.takes_screenshot(book.heading);
        self.plays(0);
    }

    pub(crate) fn sees_no_errors(&self) {
        // Not all of these tools have an icon, which browsers ask for by themselves.
        let loud = |entry: &ConsoleEntry| entry.level == "SEVERE" && !entry.message.contains("/favicon.ico ");
        let errors: Vec<_> = self.page.console().into_iter().filter(loud).collect();
        assert!(errors.is_empty(), "the console shows {errors:#?}");
    }

    /// Scrolls to a player and waits for its drawing.
    pub(crate) fn sees_figure(&self, number: usize) {
        let scroll = "player.scrollIntoView({ block: 'nearest', behavior: 'instant' })";
        self.waits_for(number, &format!("{scroll}, player.shadowRoot.querySelector('.drawing svg text')"));
    }

    /// Presses Play, waits until the run has moved, and pauses it.
    pub(crate) fn plays(&self, number: usize) {
        let player = format!("{PLAYERS}[{number}]");
        let listen = format!(
            "window.moved = false;
             {player}.addEventListener('play', ({{ target }}) => {{
               target.addEventListener('step', () => target.pause().then(() => window.moved = true), {{ once: true }});
             }}, {{ once: true }});"
        );
        self.page.execute(&listen, &[]);
        self.clicks(&format!("{player}.shadowRoot.querySelector('[aria-label=Play]')"));
        self.page.wait_until("the run has moved", "window.moved");
    }

    /// Waits until an expression about `player` is true. It may use `await`.
    #[track_caller]
    pub(crate) fn waits_for(&self, number: usize, condition: &str) {
        let script = format!(
            "const [number, done] = arguments;
             (async (player) => !!({condition}))({PLAYERS}[number]).then(done, (error) => done(String(error)));"
        );
        self.page.poll(|| {
            let result = self.page.execute_async(&script, &[json!(number)]);
            if result == true { Ok(()) } else { Err(format!("player {number}: {condition}: {result}")) }
        });
    }

    pub(crate) fn takes_screenshot(&self, name: &str) {
        self.page.screenshot(&root().join("target/hosts").join(format!("{name}.png")));
    }

    /// Clicks the middle of the element that an expression finds, as a mouse does, once it has stopped moving.
    fn clicks(&self, element: &str) {
        let script = format!(
            "const found = {element};
             found?.scrollIntoView({{ block: 'center', behavior: 'instant' }});
             const box = found?.getBoundingClientRect();
             // On a busy machine, a slide's transition may not advance between two polls.
             const moves = (one) => one instanceof CSSTransition && one.playState === 'running';
             return box && !document.getAnimations().some(moves) && [box.x + box.width / 2, box.y + box.height / 2];"
        );
        let mut previous = None;
        let (x, y) = self.page.poll(|| {
            let place = self.page.execute(&script, &[]);
            let place = place[0].as_f64().zip(place[1].as_f64());
            let is_stable = std::mem::replace(&mut previous, place) == place;
            place.filter(|_| is_stable).ok_or_else(|| format!("missing or moving: {element}"))
        });
        self.page.click_at(x, y);
    }
}
