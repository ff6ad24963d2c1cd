//! Drags and taps, with a mouse or a finger.

use super::{Browser, Locator, PHONE};
use serde_json::json;

/// A place in the window, in CSS pixels.
pub type Place = [f64; 2];

/// Strokes that scroll a page: a straight one, a thumb's arc, one that first shakes sideways, and a flick.
pub const SWIPES_UP: [&[[i16; 2]]; 4] = [
    &[[1, -25], [2, -50], [4, -100], [6, -150], [8, -200]],
    &[[1, -7], [4, -20], [20, -60], [50, -110], [100, -160]],
    &[[8, 1], [-3, 2], [10, -4], [6, -30], [12, -90], [5, -160]],
    &[[5, -180], [6, -200]],
];
/// Strokes that drag a slider to the right: a straight one, one that first dips, and a shaky one.
pub const DRAGS_RIGHT: [&[[i16; 2]]; 3] = [
    &[[40, 0], [80, 0], [140, 0]],
    &[[3, 7], [12, 9], [32, 10], [140, 10]],
    &[[0, -8], [-4, 7], [9, -3], [30, 8], [70, -30], [140, 20]],
];
/// A clean tap, and two that slip.
pub const TAPS: [&[[i16; 2]]; 3] = [&[], &[[1, 8]], &[[7, -2], [2, -9]]];

/// What presses and drags.
#[derive(Clone, Copy, Debug)]
pub enum Hand {
    /// The left button of a mouse.
    Mouse,
    /// One finger on a touch screen.
    Finger,
}

impl Hand {
    /// Each of them.
    pub const BOTH: [Self; 2] = [Self::Mouse, Self::Finger];

    /// Gives a page the window that suits it: a finger gets a phone.
    pub fn prepare(self, page: &Browser) {
        if let Self::Finger = self {
            page.resize_to(PHONE);
            page.cdp("Emulation.setTouchEmulationEnabled", &json!({ "enabled": true }));
        }
        page.next_frame();
        page.next_frame();
    }

    fn send(self, page: &Browser, [mouse, touch]: [&str; 2], [x, y]: Place) {
        let is_up = mouse == "mouseReleased";
        let points = if is_up { json!([]) } else { json!([{ "x": x, "y": y }]) };
        let pressed = json!({ "type": mouse, "x": x, "y": y, "button": "left", "buttons": u8::from(!is_up), "clickCount": 1 });
        match self {
            Self::Mouse => page.cdp("Input.dispatchMouseEvent", &pressed),
            Self::Finger => {
                page.cdp("Input.dispatchTouchEvent", &json!({ "type": touch, "touchPoints": points }))
            }
        };
    }

    /// Presses and moves, without letting go.
    pub fn pull(self, page: &Browser, from: Place, to: Place) {
        self.send(page, ["mousePressed", "touchStart"], from);
        for step in 1..=8 {
            self.send(page, ["mouseMoved", "touchMove"], between(from, to, f64::from(step) / 8.0));
        }
    }

    /// Lands a finger at a place, and moves it through these offsets from there. It rests before it lifts, so that the page does
    /// not coast.
    pub fn stroke(page: &Browser, [x, y]: Place, offsets: &[[i16; 2]]) {
        // The time stamps make it the same stroke on any machine.
        let mut now = page.execute("return Date.now() / 1000", &[]).as_f64().expect("a number");
        let mut touch = |kind: &str, points, seconds: f64| {
            now += seconds;
            page.cdp(
                "Input.dispatchTouchEvent",
                &json!({ "type": kind, "touchPoints": points, "timestamp": now }),
            );
        };
        touch("touchStart", json!([{ "x": x, "y": y }]), 0.0);
        for [right, down] in offsets.iter().map(|offset| offset.map(f64::from)) {
            touch("touchMove", json!([{ "x": x + right, "y": y + down }]), 0.016);
        }
        touch("touchEnd", json!([]), 0.2);
    }

    /// Lets go.
    pub fn release(self, page: &Browser, at: Place) {
        self.send(page, ["mouseReleased", "touchEnd"], at);
    }

    /// Presses the middle of an element, and lets go.
    pub fn tap(self, page: &Browser, element: &Locator<'_>) {
        self.tap_at(page, middle(element));
    }

    /// Presses a place, and lets go.
    pub fn tap_at(self, page: &Browser, at: Place) {
        self.send(page, ["mousePressed", "touchStart"], at);
        self.release(page, at);
    }
}

/// The place at this part of the way.
#[must_use]
pub fn between(from: Place, to: Place, part: f64) -> Place {
    [0, 1].map(|axis| from[axis] + (to[axis] - from[axis]) * part)
}

/// The middle of an element.
#[must_use]
pub fn middle(element: &Locator<'_>) -> Place {
    let bounds = element.bounds();
    [bounds.x + bounds.width / 2.0, bounds.y + bounds.height / 2.0]
}
