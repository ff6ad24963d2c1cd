//! Which nodes can reach each other: the links that are cut, slow or lossy, on the ring's drawing and in words.

use super::course::Link;
use super::dial::Dial;
use super::partition::Partition;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{self, Ink, Lettering, Stroke};
use crate::narration::{label, text};
use crate::views::common::course::Course;
use ringside_core::NodeId;
use ringside_sim::look::Words;
use ringside_sim::{LinkState, NodeSnapshot, NodeState};

/// The maximum number of links that are drawn. More would be unreadable, so they are only described in text.
const MOST: usize = 48;
/// The highest total cost of the lines that a link's label may cover. A label over more lines could not be read, and is omitted.
const MOST_COVERED: u32 = 8;

/// A link with an injected fault: it is cut, slow or lossy.
pub(crate) struct FaultyLink<'a> {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    state: &'a LinkState,
    /// Whether the other direction has the same change.
    is_mutual: bool,
}

/// Draws the lines between the sides of a partition, clipped to a square around the ring. This is for views that draw other things
/// beside the ring.
pub(crate) fn draw_walls(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    Partition::of(view, dial).draw_walls(Circle::new(dial.centre, dial.band_outer + 16.0).bounds(), canvas);
}

/// Draws the links that are cut, slow or lossy, with their labels.
pub(crate) fn draw_links(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    for faulty in faulty_links(view) {
        let course = Course::on(dial, faulty.from, faulty.to, None);
        faulty.draw_line(course, canvas);
        faulty.draw_label(view, dial, course, canvas);
    }
}

/// The cut, slow or lossy links to draw; none if there are too many. A fault that is the same in both directions is listed once.
pub(crate) fn faulty_links<'a>(view: &View<'a>) -> Vec<FaultyLink<'a>> {
    // Skip the links of a node that is down: their labels would seem to be the reason why the node does not respond.
    let is_down = |node: NodeId| view.state(node) == NodeState::Down;
    let in_use = view.snapshot.changed_links().filter(|((from, to), _)| !is_down(*from) && !is_down(*to));
    let all: Vec<_> = in_use.take(MOST + 1).collect();
    if all.is_empty() || all.len() > MOST || view.is_racing() {
        return Vec::new();
    }
    let faulty = all.iter().map(|((from, to), state)| {
        let is_mutual = all.iter().any(|(ends, other)| *ends == (*to, *from) && other == state);
        FaultyLink { from: *from, to: *to, state, is_mutual }
    });
    faulty.filter(|faulty| !faulty.is_mutual || faulty.from < faulty.to).collect()
}

impl FaultyLink<'_> {
    pub(crate) fn link(&self) -> Link {
        Link::new(self.from, self.to)
    }

    pub(crate) fn draw_line(&self, course: Course, canvas: &mut Canvas) {
        let head = |tip| mark::arrowhead(course.control, tip, 8.0, Ink::Muted);
        canvas.underlay([course.mark().stroke(Stroke::dashed(Ink::Muted, 1.2)), head(course.to)]);
        canvas.underlay(self.is_mutual.then(|| head(course.from)));
        canvas.underlay(
            self.state.cut.then(|| mark::cross(course.at(0.3), 5.0, Ink::Text, 1.0)).into_iter().flatten(),
        );
    }

    /// Writes the link's fault, such as "slow", beside its line, where passing messages do not cover the text.
    pub(crate) fn draw_label(&self, view: &View<'_>, dial: &Dial, course: Course, canvas: &mut Canvas) {
        if self.state.cut {
            return;
        }
        let label = Label::new(
            state_label(view.words(), self.state),
            Lettering::plain(dial.small - 0.5).halo(),
            Ink::Muted,
        );
        canvas.place(&label, |placer, size| {
            let around = |part: f64| placer.around(Circle::new(course.at(part), 4.0), 0.0, size).step_by(3);
            let beside = [0.5, 0.35, 0.65, 0.2, 0.8].into_iter().flat_map(around);
            let inside = beside.filter(|rect: &Rect| rect.centre.distance(dial.centre) < dial.band_inner);
            placer.cheapest(inside, None, MOST_COVERED)
        });
    }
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
pub(crate) fn is_cut_off(view: &View<'_>, node: NodeId, other: NodeId) -> bool {
    let snapshot = view.snapshot;
    let runs = || snapshot.nodes.get(other.index()).is_some_and(NodeSnapshot::runs);
    (!snapshot.passes(node, other) || !snapshot.passes(other, node)) && runs()
}

/// The nodes that run and that `node` cannot reach, or cannot be reached from, because of the network.
#[must_use]
pub(crate) fn cut_off(view: &View<'_>, node: NodeId) -> Vec<NodeId> {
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
        if nodes.len() > NAMED { format!("{} nodes", nodes.len()) } else { text::nodes(view, &nodes) };
    Some(format!("cut off from {names}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::draw::mark::{Mark, Shape};
    use crate::testing::{Run, setup};
    use crate::views::common::layout::Layout;
    use ringside_sim::{Act, LinkChange, Ratio};

    const SIZE: Size = Size { width: 600.0, height: 600.0 };

    fn drawn(acts: Vec<(u64, Act)>) -> Vec<Mark> {
        let run = Run::of(setup(), acts);
        run.at(run.end(), |view| {
            let mut canvas = Canvas::new(SIZE);
            let dial = Dial::even(Layout::new(SIZE, 5));
            draw_walls(view, &dial, &mut canvas);
            draw_links(view, &dial, &mut canvas);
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
        assert!(matches!(one[..], [Mark { shape: Shape::Path { .. }, .. }]), "{one:?}");
        let scattered = drawn(vec![(1, Act::Partition(vec![vec![NodeId(0), NodeId(2)]]))]);
        assert_eq!(scattered.len(), 8, "two wedges of four pieces");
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
