//! Drags and taps, with a mouse or a finger.

use super::{Browser, Locator, PHONE};
use serde_json::json;

/// A place in the window, in CSS pixels.
pub type Place = [f64; 2];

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

    /// Swipes a finger upwards, slightly askew, and rests it before it lifts, so that the page does not coast.
    pub fn swipe_up(page: &Browser, [x, y]: Place) {
        // The time stamps make it the same swipe on any machine.
        let began = page.execute("return Date.now() / 1000", &[]).as_f64().expect("a number");
        let touch = |kind: &str, points, seconds: f64| {
            let event = json!({ "type": kind, "touchPoints": points, "timestamp": began + seconds });
            page.cdp("Input.dispatchTouchEvent", &event);
        };
        touch("touchStart", json!([{ "x": x, "y": y }]), 0.0);
        for step in (1..=8).map(f64::from) {
            touch("touchMove", json!([{ "x": x + step, "y": y - 25.0 * step }]), 0.016 * step);
        }
        touch("touchEnd", json!([]), 0.3);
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
