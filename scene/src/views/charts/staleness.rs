//! Staleness as curves: the probability that a read is fresh, by how long after the acknowledgement of a write it
//! begins. One panel shows a few predictions on the same axes; panels stand side by side for comparison.
//!
//! Hue is reserved for identifying nodes, so curves differ by line style: solid or dashed.

use crate::Size;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::draw::scale::Scale;
use ringside_core::{Span, Time};
use ringside_sim::predict::Prediction;

/// One prediction's curve in a panel.
#[derive(Clone, Copy, Debug)]
pub struct Curve<'a> {
    /// The prediction that the curve shows.
    pub prediction: &'a Prediction,
    /// The curve's name in the legend, such as `R = 2, W = 1`.
    pub name: &'a str,
    /// Whether the curve is dashed.
    pub dashed: bool,
}

/// Curves on the same axes.
#[derive(Clone, Copy, Debug)]
pub struct Panel<'a> {
    /// The title: what the curves have in common.
    pub title: &'a str,
    /// The curves, which the legend names in this order.
    pub curves: &'a [Curve<'a>],
    /// The end of the time axis, which begins at the acknowledgement of the write.
    pub until: Span,
    /// The percentage at the bottom of the vertical axis, below 100. A lower probability is drawn on the bottom edge.
    pub from_percent: u32,
}

/// The margins of a panel, in pixels. The left one has the percentages, the top one the title, and the bottom one the times.
const LEFT: f64 = 46.0;
const TOP: f64 = 30.0;
const BOTTOM: f64 = 44.0;
const RIGHT: f64 = 24.0;
/// The distance between the points of a curve, in pixels.
const STEP: f64 = 2.0;
const FONT_SIZE: f64 = 12.0;

/// Draws a panel with its top left corner at `at`.
#[must_use]
pub fn panel(panel: &Panel<'_>, at: Point, size: Size) -> Vec<Mark> {
    let plot = Plot {
        scale: Scale::new(Time::ZERO, Time::ZERO + panel.until, at.x + LEFT, at.x + size.width - RIGHT),
        top: at.y + TOP,
        bottom: at.y + size.height - BOTTOM,
        from: f64::from(panel.from_percent.min(99)) / 100.0,
    };
    let title = Lettering::plain(FONT_SIZE + 2.0).bold().anchor(Anchor::Start);
    let mut marks = vec![Mark::text(Point::new(plot.scale.left, at.y + 14.0), panel.title, title, Ink::Text)];
    plot.axes(panel, &mut marks);
    for (row, curve) in (1..).zip(panel.curves.iter().rev()) {
        marks.push(plot.curve(curve));
        plot.legend(curve, f64::from(row), &mut marks);
    }
    marks
}

/// The axes of a panel: time to the right, and probability upwards.
struct Plot {
    scale: Scale,
    top: f64,
    bottom: f64,
    /// The probability at the bottom edge.
    from: f64,
}

impl Plot {
    fn y(&self, p: f64) -> f64 {
        let part = ((p - self.from) / (1.0 - self.from)).clamp(0.0, 1.0);
        self.bottom + (self.top - self.bottom) * part
    }

    fn axes(&self, panel: &Panel<'_>, marks: &mut Vec<Mark>) {
        let letters = Lettering::plain(FONT_SIZE);
        let Scale { left, right, .. } = self.scale;
        for percent in (panel.from_percent.div_ceil(10) * 10..=100).step_by(10) {
            let y = self.y(f64::from(percent) / 100.0);
            marks.push(Mark::line(Point::new(left, y), Point::new(right, y)).line_of(Ink::Hair, 1.0));
            let words = format!("{percent} %");
            marks.push(Mark::text(Point::new(left - 6.0, y), words, letters.anchor(Anchor::End), Ink::Muted));
        }
        for moment in self.scale.ticks(60.0) {
            let x = self.scale.x(moment);
            let [from, to] = [0.0, 4.0].map(|down| Point::new(x, self.bottom + down));
            marks.push(Mark::line(from, to).line_of(Ink::Muted, 1.0));
            marks.push(Mark::text(to.moved(0.0, 10.0), moment.to_string(), letters, Ink::Muted));
        }
        let middle = Point::new(f64::midpoint(left, right), self.bottom + 34.0);
        marks.push(Mark::text(middle, "after the write was acknowledged", letters, Ink::Muted));
    }

    fn curve(&self, curve: &Curve<'_>) -> Mark {
        let waits = curve.prediction.waits();
        let steps = ((self.scale.right - self.scale.left) / STEP).max(1.0) as u32;
        let point = |step: u32| {
            let x =
                self.scale.left + (self.scale.right - self.scale.left) * f64::from(step) / f64::from(steps);
            let at = self.scale.time(x).since(Time::ZERO);
            Point::new(x, self.y(waits.within(at)))
        };
        let points: Vec<Point> = (0..=steps).map(point).collect();
        Mark::path(&points).stroke(stroke(curve))
    }

    /// Draws a row of the legend in the lower right corner, which rising curves leave free. Rows count upwards.
    fn legend(&self, curve: &Curve<'_>, row: f64, marks: &mut Vec<Mark>) {
        let letters = Lettering::plain(FONT_SIZE).anchor(Anchor::Start).halo();
        let at = Point::new(self.scale.right - 130.0, self.bottom - 18.0 * row);
        marks.push(Mark::line(at, at.moved(28.0, 0.0)).stroke(stroke(curve)));
        marks.push(Mark::text(at.moved(36.0, 0.0), curve.name, letters, Ink::Text));
    }
}

const fn stroke(curve: &Curve<'_>) -> Stroke {
    if curve.dashed { Stroke::dashed(Ink::Text, 2.0) } else { Stroke::solid(Ink::Text, 2.0) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mark::Shape;
    use ringside_sim::predict::{Coordinator, Latency, Model};

    #[test]
    fn a_curve_shows_the_prediction_at_its_moments() {
        // Every replica but the writer's has the write after 10 ms, so the curve is a step.
        let latency = Latency::parse("write=10ms").unwrap();
        let model = Model::new(3, 1, 1, latency, Coordinator::Replica).unwrap();
        let prediction = Prediction::of(model, 1_000, 0);
        let curves = [Curve { prediction: &prediction, name: "R = 1, W = 1", dashed: true }];
        let until = Span::from_millis(20);
        let marks = panel(
            &Panel { title: "a title", curves: &curves, until, from_percent: 0 },
            Point::new(100.0, 0.0),
            Size { width: 470.0, height: 174.0 },
        );
        let paths = marks.iter().filter_map(|mark| {
            let Shape::Path { points, .. } = &mark.shape else { return None };
            (points.len() > 2).then_some((points, mark.stroke?))
        });
        let [(points, stroke)] = paths.collect::<Vec<_>>()[..] else { panic!("one curve") };
        assert!(stroke.dashed);
        assert_eq!((points.len(), points[0].x), (201, 146.0), "400 pixels, from the left edge of the plot");
        let stale = 30.0 + 100.0 * (1.0 - prediction.waits().within(Span::ZERO));
        for point in points {
            let expected = if point.x < 346.0 { stale } else { 30.0 };
            assert!((point.y - expected).abs() < 1e-9, "{point:?}, expected {expected}");
        }
        let says = |word: &str| {
            marks.iter().any(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == word))
        };
        assert!(["a title", "R = 1, W = 1", "0 %", "100 %", "20 ms"].into_iter().all(says));
    }

    #[test]
    fn what_lies_below_the_axis_stays_on_it() {
        let model = Model::new(3, 1, 1, Latency::wan(), Coordinator::Outside).unwrap();
        let prediction = Prediction::of(model, 100, 0);
        let curves = [Curve { prediction: &prediction, name: "", dashed: false }];
        let shown = Panel { title: "", curves: &curves, until: Span::ZERO, from_percent: 200 };
        let size = Size { width: 20.0, height: 20.0 };
        for mark in panel(&shown, Point::default(), size) {
            let Shape::Path { points, .. } = mark.shape else { continue };
            assert!(points.iter().all(|point| point.x.is_finite() && point.y.is_finite()));
        }
    }
}
