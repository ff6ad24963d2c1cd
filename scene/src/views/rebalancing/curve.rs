//! A chart of the largest node's share of the ring, by the number of tokens per node. A curve shows random hashed rings, and a
//! dot shows the cluster's own ring.

use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{left, right};
use crate::facts::balance::{Balance, Curve, DOUBLINGS};
use crate::narration::narrate::Sentence;
use crate::narration::text::counted;
use crate::story::Scene;
use crate::{Size, View};
use std::rc::Rc;

const SMALL: Lettering = Lettering::plain(11.0);
/// A chart that is lower than this gets a smaller title and a shorter label.
const COMPACT_BELOW: f64 = 200.0;

fn curve(scene: &Scene<'_>, balance: Balance) -> Rc<Curve> {
    scene.story.curve.get(balance.members, || Curve::of(balance.members))
}

/// Converts a multiple of the fair share to a percentage of the ring.
fn percent(times: f64, balance: Balance) -> u64 {
    libm::round(times * 100.0 / balance.members as f64) as u64
}

/// The sentence that names the node with the largest share, and compares that share with the fair one.
pub(super) fn largest(view: &View<'_>, balance: Balance) -> String {
    let name = view.name(balance.node);
    let fair = percent(1.0, balance);
    if view.has_single_copies() {
        format!("The largest share of the ring is {name}’s, {} %; a fair share is {fair} %.", balance.percent)
    } else {
        format!(
            "{name} is the first replica for {} % of the ring; a fair share is {fair} %.",
            balance.percent
        )
    }
}

pub(super) fn caption(scene: &Scene<'_>, balance: Balance) -> Sentence {
    let own = largest(&scene.view, balance);
    let typical = percent(curve(scene, balance).typical(balance.tokens), balance);
    if balance.is_placed {
        let tokens = counted(balance.tokens, "hashed token");
        return Sentence::new(
            "These tokens were placed by hand.",
            format!("{own} With {tokens} each, a largest share of {typical} % is typical."),
        );
    }
    if balance.tokens == 1 {
        return Sentence::new("With one hashed position (token) each, the loads are luck.", own);
    }
    let copies = if copies_even_it_out(&scene.view, balance) { " Copies even it out further." } else { "" };
    Sentence::new(
        format!("With {} tokens each (virtual nodes), luck tends to average out.", balance.tokens),
        own + copies,
    )
}

/// Whether replication improves the balance: the fullest node's share of all stored copies is smaller than the largest share of
/// the ring as first replica.
fn copies_even_it_out(view: &View<'_>, balance: Balance) -> bool {
    let copies =
        || view.snapshot.plan.members().iter().map(|node| view.snapshot.nodes[node.index()].store.len());
    let fullest = copies().max().unwrap_or(0);
    let all = copies().sum::<usize>();
    !view.has_single_copies() && ((fullest * balance.members) as f64) < balance.largest * all as f64
}

/// The axes of the chart. The x axis has the tokens per node on a logarithmic scale, and the y axis has the largest share,
/// starting at the fair share.
struct Plot {
    rect: Rect,
    /// The value at the top of the y axis, as a multiple of the fair share.
    most: f64,
}

impl Plot {
    fn at(&self, doubling: f64, largest: f64) -> Point {
        Point::new(
            self.rect.left() + self.rect.size.width * doubling / f64::from(DOUBLINGS),
            self.rect.bottom() - self.rect.size.height * (largest - 1.0) / (self.most - 1.0),
        )
    }

    fn draw_curve(&self, curve: &Curve, canvas: &mut Canvas) {
        let [low, typical, high] = [0, 1, 2].map(|percentile| -> Vec<Point> {
            (0..).zip(&curve.0).map(|(doubling, row)| self.at(f64::from(doubling), row[percentile])).collect()
        });
        let band: Vec<Point> = high.into_iter().chain(low.into_iter().rev()).collect();
        canvas.draw(Mark::polygon(&band).fill(Ink::Text).faded(0.11));
        let fair = Mark::line(self.at(0.0, 1.0), self.at(DOUBLINGS.into(), 1.0));
        canvas.draw(fair.stroke(Stroke::dashed(Ink::Muted, 1.0)));
        canvas.draw(Mark::path(&typical).line_of(Ink::Text, 2.0));
    }

    fn draw_axes(&self, balance: Balance, canvas: &mut Canvas) {
        /// The minimum distance between two labels of the y axis.
        const LABEL_SPACING: f64 = 14.0;
        /// In a narrower chart, the x axis has space for only every second label.
        const WIDTH_FOR_ALL_LABELS: f64 = 290.0;
        let Size { width, height } = canvas.size();
        for times in
            (1..=self.most as u32).step_by((self.most * LABEL_SPACING / self.rect.size.height) as usize + 1)
        {
            let at = self.at(0.0, times.into()).moved(-9.0, 0.0);
            canvas.text(at, format!("{} %", percent(times.into(), balance)), right(SMALL.size), Ink::Muted);
        }
        for doubling in (0..=DOUBLINGS).step_by(if width < WIDTH_FOR_ALL_LABELS { 2 } else { 1 }) {
            canvas.text(
                self.at(doubling.into(), 1.0).moved(0.0, 14.0),
                (1 << doubling).to_string(),
                SMALL,
                Ink::Muted,
            );
        }
        canvas.text(Point::new(self.rect.centre.x, height - 7.0), "tokens per node", SMALL, Ink::Muted);
        for (row, words) in (0..).zip(["line: a typical hashed ring", "band: 80 % of them"]) {
            canvas.text(
                Point::new(width, self.rect.top() + 13.0 * f64::from(row)),
                words,
                right(SMALL.size),
                Ink::Muted,
            );
        }
    }
}

pub(super) fn draw(scene: &Scene<'_>, balance: Balance, canvas: &mut Canvas) {
    let Size { width, height } = canvas.size();
    let titles = ["Largest share as first replica", "Largest share"];
    let title =
        Label::of_forms(titles, left(if height < COMPACT_BELOW { 12.5 } else { 15.0 }).bold(), Ink::Text);
    canvas.label(&title, Point::new(0.0, 9.0), width);

    let curve = curve(scene, balance);
    let plot = Plot {
        rect: Rect::between(Point::new(46.0, 30.0), Point::new(width - 14.0, height - 36.0)),
        most: curve.0[0][2].max(balance.largest),
    };
    plot.draw_curve(&curve, canvas);
    plot.draw_axes(balance, canvas);

    let dot = Circle::new(plot.at(libm::log2(balance.tokens as f64), balance.largest), 5.5);
    let words = match (balance.is_placed, height < COMPACT_BELOW) {
        (true, true) => "placed",
        (true, false) => "placed by hand",
        (false, _) => "this ring",
    };
    canvas.draw(dot.mark().fill(Ink::Text).line_of(Ink::Ground, 1.5));
    let label = Label::new(words, Lettering::plain(12.0).bold().halo(), Ink::Text);
    canvas.place(&label, |placer, size| Some(placer.beside(dot.grown(3.5), 0.8, size)));
}
