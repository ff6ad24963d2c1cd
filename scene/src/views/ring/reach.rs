//! Which nodes can reach each other: the walls of a partition, and the links that are cut, slow or lossy, on the ring's
//! drawing.

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{self, Ink, Lettering, Mark, Shape, Stroke};
use crate::draw::placer::ANY_LINES;
use crate::narration::{label, text};
use crate::views::ring::dial::Dial;
use crate::views::ring::layout::clockwise;
use crate::views::ring::messages::Course;
use ringside_core::NodeId;
use ringside_sim::look::Words;
use ringside_sim::{LinkState, Loss, MessageRecord, NodeSnapshot};
use std::f64::consts::TAU;

/// The maximum number of walls or links that are drawn. More would be unreadable, so they are only described in text.
const MOST: usize = 48;

/// Draws the walls of a partition and the changed links.
pub(crate) fn draw(view: &View<'_>, layout: &Dial, canvas: &mut Canvas) {
    canvas.underlay(walls(view, layout));
    // The label of a link to a node that is down would read as the reason for its silence.
    let is_down = |node: NodeId| view.state(node) == ringside_sim::NodeState::Down;
    let in_use = view.snapshot.changed_links().filter(|((from, to), _)| !is_down(*from) && !is_down(*to));
    let changed: Vec<_> = in_use.take(MOST + 1).collect();
    if !changed.is_empty() && changed.len() <= MOST && !view.is_racing() {
        links(view.words(), layout, &changed, canvas);
    }
}

/// A wall between any two neighbours on different sides.
fn walls(view: &View<'_>, layout: &Dial) -> Vec<Mark> {
    let order = layout.order();
    let neighbours = order.iter().zip(order.iter().cycle().skip(1));
    let between: Vec<f64> = neighbours
        .filter(|(one, next)| view.snapshot.side(**one) != view.snapshot.side(**next))
        .map(|(one, next)| {
            layout.direction(*one) + clockwise(layout.direction(*one), layout.direction(*next)) / 2.0
        })
        .collect();
    if between.is_empty() || between.len() > MOST {
        return Vec::new();
    }
    let stroke = Stroke::dashed(Ink::Text, 2.5);
    let reach = if layout.is_seated() { layout.band_outer + 16.0 } else { layout.band_inner - 3.0 };
    let end = |angle: f64| layout.centre.polar(reach, angle);
    // Two contiguous sides get a single curved wall, which bends towards the middle but avoids the text there.
    if let [one, other] = between[..] {
        let (middle, sweep) = ((one + other) / 2.0, other - one);
        let smaller = if sweep > TAU / 2.0 { middle + TAU / 2.0 } else { middle };
        let control = layout.centre.polar(layout.orbit * 0.4, smaller);
        let curve = Shape::Curve { from: end(one), control, to: end(other) };
        return vec![Mark::new(curve).stroke(stroke)];
    }
    let spoke =
        |angle| Mark::line(layout.centre.polar(layout.orbit * 0.45, angle), end(angle)).stroke(stroke);
    between.into_iter().map(spoke).collect()
}

/// Draws the links with a changed property.
fn links(words: &Words, layout: &Dial, changed: &[&((NodeId, NodeId), LinkState)], canvas: &mut Canvas) {
    for ((from, to), state) in changed {
        let both = changed.iter().any(|(ends, other)| *ends == (*to, *from) && other == state);
        if both && from > to {
            continue;
        }
        // A link follows the same curve as its messages, which avoids the middle of the ring.
        let course = Course::on(layout, *from, *to, None);
        let head = |tip| mark::arrowhead(course.control, tip, 8.0, Ink::Muted);
        canvas.underlay([course.mark().stroke(Stroke::dashed(Ink::Muted, 1.4)), head(course.to)]);
        canvas.underlay(both.then(|| head(course.from)));
        if state.cut {
            canvas.underlay(mark::cross(course.at(0.3), 5.0, Ink::Text, 1.0));
            continue;
        }
        let label =
            Label::new(state_label(words, state), Lettering::plain(layout.small - 0.5).halo(), Ink::Muted);
        canvas.place(&label, |placer, size| {
            let places = [0.5, 0.35, 0.65].map(|part| Rect::new(course.at(part), size));
            places.into_iter().find(|rect| placer.allows(*rect, ANY_LINES))
        });
    }
}

/// The changes of a link, in a few words: `cut`, `1/2 lost`, `slow`.
#[must_use]
pub fn state_words(state: &LinkState) -> String {
    state_label(&Words::default(), state)
}

fn state_label(words: &Words, state: &LinkState) -> String {
    if state.cut {
        return "cut".to_owned();
    }
    let loss = state
        .loss
        .map(|loss| words.say("{share} lost", &[&format!("{}/{}", loss.numerator, loss.denominator)]));
    label::joined(loss.into_iter().chain(state.delay.map(|_| words.say("slow", &[]))), ", ")
}

/// Whether the other node runs, and the network blocks messages between the two in at least one direction.
#[must_use]
pub fn is_cut_off(view: &View<'_>, node: NodeId, other: NodeId) -> bool {
    let snapshot = view.snapshot;
    let runs = || snapshot.nodes.get(other.index()).is_some_and(NodeSnapshot::runs);
    (!snapshot.passes(node, other) || !snapshot.passes(other, node)) && runs()
}

/// The nodes that run and that `node` cannot reach, or cannot be reached from, because of the network.
#[must_use]
pub fn cut_off(view: &View<'_>, node: NodeId) -> Vec<NodeId> {
    view.setup().nodes().filter(|other| is_cut_off(view, node, *other)).collect()
}

/// The nodes that `node` is cut off from, in words: `cut off from A and B`; `None` if there are none.
#[must_use]
pub fn cut_off_words(view: &View<'_>, node: NodeId) -> Option<String> {
    /// The most nodes that are named.
    const NAMED: usize = 6;
    let nodes = cut_off(view, node);
    if nodes.is_empty() {
        return None;
    }
    let names =
        if nodes.len() > NAMED { format!("{} nodes", nodes.len()) } else { text::labels(view, &nodes) };
    Some(format!("cut off from {names}"))
}

/// The course of a message. One that crosses a partition ends at the wall.
pub(crate) fn course(view: &View<'_>, dial: &Dial, message: &MessageRecord) -> Course {
    const STEPS: u32 = 24;
    let (from, to) = (message.envelope.from, message.envelope.to);
    let (course, mut drawn) = (Course::on(dial, from, to, None), Vec::new());
    if view.snapshot.side(from) != view.snapshot.side(to)
        && message.fate.is_some_and(|fate| fate.lost == Some(Loss::Cut))
    {
        drawn = walls(view, dial);
    }
    let [Mark { shape: Shape::Curve { from, control, to }, .. }] = drawn[..] else { return course };
    let (wall, parts) =
        (Course { from, control, to }, || (1..=STEPS).map(|step| f64::from(step) / f64::from(STEPS)));
    let gap = |part: &f64| parts().map(|along| wall.at(along).distance(course.at(*part)) as u32).min();
    parts().min_by_key(gap).map_or(course, |part| course.until(part))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::testing::{Run, setup};
    use crate::views::ring::layout::Layout;
    use ringside_sim::{Act, LinkChange, Ratio};

    const SIZE: Size = Size { width: 600.0, height: 600.0 };

    fn drawn(acts: Vec<(u64, Act)>) -> Vec<Mark> {
        let run = Run::of(setup(), acts);
        run.at(run.end(), |view| {
            let mut canvas = Canvas::new(SIZE);
            draw(view, &Dial::even(Layout::new(SIZE, 5)), &mut canvas);
            canvas.into_layer().marks
        })
    }

    fn change(from: u32, to: u32, cut: Option<bool>, loss: Option<Ratio>) -> Act {
        Act::Link(LinkChange { from: NodeId(from), to: NodeId(to), delay: None, loss, cut })
    }

    #[test]
    fn a_side_in_one_piece_has_one_wall_and_a_scattered_one_has_several() {
        assert_eq!(drawn(vec![]), []);
        let one = drawn(vec![(1, Act::Partition(vec![vec![NodeId(0), NodeId(1)]]))]);
        assert!(matches!(one[..], [Mark { shape: Shape::Curve { .. }, .. }]), "{one:?}");
        let scattered = drawn(vec![(1, Act::Partition(vec![vec![NodeId(0), NodeId(2)]]))]);
        assert_eq!(scattered.len(), 4);
        let all = drawn(vec![(1, Act::Partition(vec![(0..5).map(NodeId).collect()]))]);
        assert_eq!(all, [], "all are on one side");
        let healed = drawn(vec![(1, Act::Partition(vec![vec![NodeId(0)]])), (2, Act::Heal)]);
        assert_eq!(healed, []);
    }

    #[test]
    fn a_changed_link_says_what_and_which_way() {
        let half = Some(Ratio::new(1, 2));
        let texts = |marks: &[Mark]| {
            let text = |mark: &Mark| {
                let Shape::Text { text, .. } = &mark.shape else { return None };
                Some(text.clone())
            };
            marks.iter().filter_map(text).collect::<Vec<_>>()
        };
        let heads = |marks: &[Mark]| {
            marks.iter().filter(|mark| matches!(mark.shape, Shape::Path { closed: true, .. })).count()
        };
        let one_way = drawn(vec![(1, change(0, 2, None, half))]);
        assert_eq!((texts(&one_way), heads(&one_way)), (vec!["1/2 lost".to_owned()], 1));
        let both = drawn(vec![(1, change(0, 2, None, half)), (1, change(2, 0, None, half))]);
        assert_eq!((texts(&both).len(), heads(&both)), (1, 2));
        let cut = drawn(vec![(1, change(0, 2, Some(true), None))]);
        assert_eq!((texts(&cut).len(), heads(&cut)), (0, 1));
        let mended = drawn(vec![(1, change(0, 2, Some(true), None)), (2, change(0, 2, Some(false), None))]);
        assert_eq!(mended, []);
    }

    #[test]
    fn a_node_names_those_it_is_cut_off_from() {
        let split = Act::Partition(vec![vec![NodeId(0), NodeId(1)]]);
        let run = Run::of(
            setup(),
            vec![(1, Act::Crash(NodeId(4))), (2, split), (3, change(2, 3, Some(true), None))],
        );
        run.at(run.end(), |view| {
            let words = |node: u32| cut_off_words(view, NodeId(node));
            assert_eq!(words(0).as_deref(), Some("cut off from C and D"), "E is down, not cut off");
            assert_eq!(words(3).as_deref(), Some("cut off from A, B and C"), "one way is enough");
        });
        run.at(1, |view| assert_eq!(cut_off_words(view, NodeId(0)), None));
    }
}
