//! Waiting that does not depend on the machine's speed. A wait counts frames, and uses a clock only to detect a hang.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::HUNG;
use super::driver::Driver;

/// Replaces the time that a document's animation frames get. It advances by 50 ms in each frame that a test waits for, and
/// stands still otherwise. A document in a frame keeps the real time, since waits run outside of it.
pub(super) const CLOCK: &str = "if (window === top) {
    const request = requestAnimationFrame;
    let now = 0;
    globalThis.requestAnimationFrame = (callback) => request(() => callback(now));
    globalThis.ringsideTick = () => now += 50;
}";

/// The markup of a page, with that of its players.
const MARKUP: &str = "return [document.documentElement, ...document.querySelectorAll('ringside-player')]
    .map((element) => (element.shadowRoot ?? element).innerHTML).join()";

/// The most frames to wait while a page keeps changing: more than a quarter of an hour of playback.
const MOST_FRAMES: u32 = 20_000;
/// The most frames that one script waits for.
const SLICE: u32 = 30;
/// The time between two checks for progress. Most waits end before the first.
const SAMPLED: Duration = Duration::from_secs(2);

/// One wait for something on a page.
#[derive(Debug)]
pub(super) struct Wait<'d> {
    driver: &'d Driver,
    frames: u32,
    markup: Value,
    sampled: Instant,
    changed: Instant,
}

impl<'d> Wait<'d> {
    pub(super) fn new(driver: &'d Driver) -> Self {
        let now = Instant::now();
        Self { driver, frames: 0, markup: Value::Null, sampled: now, changed: now }
    }

    /// Lets the page draw `count` times.
    #[track_caller]
    pub(super) fn frames(&mut self, count: u32) {
        let script = "let [left, done] = arguments;
            (function next() {
              if (left-- === 0) return setTimeout(done, 0);
              globalThis.ringsideTick?.();
              requestAnimationFrame(next);
            })();";
        self.run(script, count);
    }

    /// Lets the page draw until an expression is true, for one slice of frames.
    ///
    /// # Errors
    /// It is not true yet. The text is what it threw last, if anything.
    #[track_caller]
    pub(super) fn frames_until(&mut self, expression: &str) -> Result<(), String> {
        let script = format!(
            "let [left, done] = arguments;
             (function look() {{
               let thrown = '';
               try {{ if ({expression}) return done([left, null]); }} catch (error) {{ thrown = String(error); }}
               if (left-- === 0) return done([0, thrown]);
               globalThis.ringsideTick?.();
               requestAnimationFrame(look);
             }})();"
        );
        let result = self.run(&script, SLICE);
        self.frames -= result[0].as_u64().and_then(|left| u32::try_from(left).ok()).unwrap_or(0);
        result[1].as_str().map_or(Ok(()), |thrown| Err(thrown.to_owned()))
    }

    /// Why more waiting is pointless, if it is.
    #[track_caller]
    pub(super) fn given_up(&mut self) -> Option<String> {
        if self.sampled.elapsed() > SAMPLED {
            let markup = self.driver.must("POST", "/execute/sync", &json!({"script": MARKUP, "args": []}));
            self.sampled = Instant::now();
            if markup != self.markup {
                (self.markup, self.changed) = (markup, self.sampled);
            }
        }
        if self.sampled - self.changed > HUNG {
            return Some(format!("the page has not changed for {} s", HUNG.as_secs()));
        }
        (self.frames > MOST_FRAMES).then(|| format!("not within {MOST_FRAMES} frames"))
    }

    #[track_caller]
    fn run(&mut self, script: &str, frames: u32) -> Value {
        self.frames += frames;
        self.driver.must("POST", "/execute/async", &json!({"script": script, "args": [frames]}))
    }
}
