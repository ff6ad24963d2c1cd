//! The red lines in a ring's middle, which say that a membership change waits or has lost data.

use super::dial::Dial;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering};
use crate::draw::placer::ANY_LINES;
use crate::facts::wait;

/// The distance between the places that are tried for a line.
const STEP: f64 = 4.0;

/// Says for whom a membership change waits, if one does.
pub(crate) fn draw_wait(view: &View<'_>, dial: &Dial, charts: &[Rect], canvas: &mut Canvas) {
    if let Some(wait) = wait::of(view) {
        let node = view.label(wait.node());
        let forms = [format!("{} waits for {node}", wait.change()), format!("waits for {node}")];
        draw(&forms, dial, charts, canvas);
    }
}

/// Writes the first of these forms that fits, in red.
pub(crate) fn draw(forms: &[String], dial: &Dial, charts: &[Rect], canvas: &mut Canvas) {
    let forms = forms.iter().map(|words| format!("✕ {words}"));
    let label = Label::of_forms(forms, Lettering::plain(dial.small).bold().halo(), Ink::Alarm);
    draw_line(&label, dial, charts, canvas);
}

/// Writes a label inside the ring, preferably below its middle. A ring that is too small has it below or above, clear of the `charts`.
pub(crate) fn draw_line(label: &Label, dial: &Dial, charts: &[Rect], canvas: &mut Canvas) {
    if dial.bare {
        return;
    }
    let off = |rect: &Rect| (rect.centre.y - dial.centre.y).abs();
    let is_inside =
        |rect: &Rect| (off(rect) + rect.size.height / 2.0).hypot(rect.size.width / 2.0) < dial.orbit;
    // The dots of the copies stand around the band.
    let is_outside = |rect: &Rect| off(rect) - rect.size.height / 2.0 > dial.band_outer * 1.4;
    let mut place = |suits: &dyn Fn(&Rect) -> bool| {
        canvas.place(label, |placer, size| {
            let steps = (placer.size().height / STEP) as i32;
            let down_then_up = (0..steps).chain((-steps..0).rev());
            let places =
                down_then_up.map(|step| Rect::new(dial.centre.moved(0.0, STEP * f64::from(step)), size));
            let is_clear = |rect: &Rect| {
                suits(rect)
                    && !placer.is_solid(rect.grown(2.0))
                    && charts.iter().all(|chart| !chart.overlaps(*rect))
            };
            placer.cheapest(places.filter(is_clear), None, ANY_LINES)
        })
    };
    if place(&is_inside).or_else(|| place(&is_outside)).is_none() {
        canvas.need_height(canvas.size().height + dial.small * 4.0);
    }
}
