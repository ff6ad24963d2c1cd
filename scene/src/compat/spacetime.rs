//! The sequence diagram for a window of time that the caller chooses. [`crate::StageView::SEQUENCE`] chooses its own.

#![expect(deprecated, reason = "its items are deprecated together")]

use crate::draw::canvas::Layer;
use crate::draw::mark::{Ink, Mark, Point};
use crate::draw::scale::Scale;
use crate::views::sequence::windowed::Windowed;
use crate::{Size, View};
use ringside_core::{NodeId, Span, Time};

/// The client or node that a horizontal line (lane) of the sequence diagram belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub enum Lane {
    /// A client, by its name.
    Client(String),
    /// A node.
    Node(NodeId),
}

/// Where the diagram's parts lie.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub struct Chart {
    /// The size of the diagram.
    pub size: Size,
    /// The scale of the time axis.
    pub scale: Scale,
    /// The lanes, from the top.
    pub lanes: Vec<Lane>,
    /// Where the first lane lies, in pixels.
    pub top: f64,
    /// The distance between adjacent lanes, in pixels.
    pub step: f64,
    /// How many nodes have no lane, for lack of space.
    pub hidden: u32,
    /// How many clients of the window have no lane.
    pub clients: usize,
}

/// The initial window of time: the selected request with a margin on each side. Without a request, it is the whole run, or the
/// current page of events in a long run.
#[must_use]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub fn window(view: &View<'_>) -> (Time, Time) {
    let Some(op) = view.op() else { return page(view) };
    let mut last = op.end.as_ref().map_or(view.now, |end| end.at).max(view.now);
    for id in &op.sent {
        let message = view.trace().message(*id);
        let due = message.travel.map(|travel| travel.due);
        last = last.max(message.fate.map(|fate| fate.at).or(due).unwrap_or(last));
    }
    let room = Span::from_micros(last.since(op.start).as_micros() / 12 + 500);
    (op.start - room, last + room)
}

/// Events per page when no request is selected. With more, the lines would be indistinguishable.
const PAGE: u64 = 120;

/// The window of time for the page of events that contains the view's position. With pages, the diagram stays still until the
/// position reaches the next page.
fn page(view: &View<'_>) -> (Time, Time) {
    let events = &view.trace().events;
    let number = view.position.saturating_sub(1) / PAGE;
    let at = |page: u64| usize::try_from(page * PAGE).ok().and_then(|index| events.get(index));
    let from = at(number).filter(|_| number > 0).map_or(Time::ZERO, |event| event.at);
    let to = at(number + 1).map_or(view.recording.ended(), |event| event.at);
    (from, to.max(view.now))
}

impl Chart {
    /// The diagram of a view, for a window of time.
    #[must_use]
    pub fn new(view: &View<'_>, size: Size, (from, to): (Time, Time)) -> Self {
        let diagram = Windowed::new(view, size, from, to);
        let rows = diagram.rows();
        Self {
            size,
            scale: diagram.scale(),
            lanes: diagram.lanes(|name| Lane::Client(name.to_owned()), Lane::Node),
            top: rows.top,
            step: rows.step,
            hidden: rows.hidden_nodes as u32,
            clients: rows.hidden_clients,
        }
    }

    /// Where a node's lane lies; `None` if it has none.
    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<f64> {
        self.y(|lane| *lane == Lane::Node(node))
    }

    /// Where a client's lane lies; `None` if it has none.
    #[must_use]
    pub fn client(&self, name: &str) -> Option<f64> {
        self.y(|lane| matches!(lane, Lane::Client(client) if client == name))
    }

    fn y(&self, wanted: impl Fn(&Lane) -> bool) -> Option<f64> {
        self.lanes.iter().position(wanted).map(|at| self.top + self.step * at as f64)
    }

    fn diagram<'a>(&self, view: &View<'a>) -> Windowed<'a> {
        Windowed::new(view, self.size, self.scale.from, self.scale.to)
    }
}

/// The layer with the lanes, names, faults and messages. It changes with the position, the selection and the window.
#[must_use]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub fn still(view: &View<'_>, chart: &Chart) -> Layer {
    chart.diagram(view).still()
}

/// The layer with the messages in flight and the playhead. It changes with every moment.
#[must_use]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub fn moving(view: &View<'_>, chart: &Chart) -> Layer {
    chart.diagram(view).moving()
}

/// The first and the last position that the diagram shows in its initial window.
#[must_use]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub fn positions(view: &View<'_>) -> (u64, u64) {
    between(view, window(view))
}

fn between(view: &View<'_>, (from, to): (Time, Time)) -> (u64, u64) {
    (view.recording.position_at(from), view.recording.position_at(to))
}

/// The strip between the sequence diagram of the view `settled` and the timeline below it, as wide as both. A shaded area
/// connects the diagram with its part of the timeline, and a line connects the playhead with the timeline's thumb. On the
/// timeline each event has the same width.
#[must_use]
#[deprecated(note = "use `StageView::SEQUENCE`")]
pub fn lens(view: &View<'_>, settled: &View<'_>, size: Size) -> Vec<Mark> {
    let (from, to) = window(settled);
    let scale = Scale::new(from, to, 0.0, size.width);
    let len = view.recording.len().max(1) as f64;
    let on_timeline = |position: u64| Point::new(size.width * position as f64 / len, size.height);
    let (first, last) = between(settled, (from, to));
    let mut marks = Vec::new();
    if last - first < view.recording.len() {
        let mut edges = connector(0.0, on_timeline(first)).to_vec();
        edges.extend(connector(size.width, on_timeline(last)).into_iter().rev());
        marks.push(Mark::polygon(&edges).fill(Ink::Shade));
    }
    let x = scale.x(view.now);
    if (0.0..=size.width).contains(&x) {
        marks.push(Mark::path(&connector(x, on_timeline(view.position))).line_of(Ink::Muted, 1.4));
    }
    marks
}

/// A curve from `x` on the upper edge down to the point `to`. It is vertical at both ends, so it continues the lines above and
/// below.
fn connector(x: f64, to: Point) -> [Point; 17] {
    std::array::from_fn(|at| {
        let part = at as f64 / 16.0;
        let aside = part * part * (3.0 - 2.0 * part);
        Point::new(x + (to.x - x) * aside, to.y * part)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mark::{Shape, Thing};
    use crate::testing::{Run, ms, put, setup, walk};
    use ringside_core::Config;
    use ringside_sim::{Act, Setup};

    const SIZE: Size = Size { width: 600.0, height: 12.0 };

    #[test]
    fn it_leads_from_the_whole_diagram_to_what_that_shows_and_from_playhead_to_thumb() {
        let node = walk()[0];
        let run = Run::of(setup(), vec![(10, put("w1", node, "milk")), (3_020, put("w2", node, "eggs"))]);
        let end = run.end();
        run.at(end, |view| {
            let marks = lens(view, view, SIZE);
            let (first, last) = positions(view);
            assert!(first > 0 && last == end, "the second put alone is shown");
            let place = |position: u64| SIZE.width * position as f64 / end as f64;
            let Shape::Path { points, .. } = &marks[0].shape else { panic!("{marks:?}") };
            let corners = [0, 16, 17, 33].map(|at| points[at]);
            assert_eq!(corners.map(|point| point.x), [0.0, place(first), place(last), SIZE.width]);
            assert_eq!(corners.map(|point| point.y), [0.0, SIZE.height, SIZE.height, 0.0]);
            let Shape::Path { points, .. } = &marks[1].shape else { panic!("{marks:?}") };
            assert!((points[16].x - SIZE.width).abs() < 1e-9, "the thumb is at the end");
        });
    }

    #[test]
    fn what_shows_the_whole_run_magnifies_nothing() {
        let run = Run::of(setup(), vec![(1, put("w1", walk()[0], "milk"))]);
        run.at(run.end(), |view| {
            assert_eq!(positions(view), (0, run.end()));
            assert_eq!(lens(view, view, SIZE).len(), 1, "the playhead alone");
            assert!(view.now > ms(0));
        });
    }

    #[test]
    fn a_chart_has_the_lanes_and_the_moments_of_what_is_drawn() {
        let walk = walk();
        let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (900, put("w2", walk[0], "eggs"))]);
        run.at(run.end(), |view| {
            let chart = Chart::new(view, Size { width: 800.0, height: 400.0 }, window(view));
            let areas = still(view, &chart).areas;
            let requests: Vec<_> =
                areas.iter().filter(|area| matches!(area.thing, Thing::Request(_))).collect();
            let [asked, answered] = requests[..] else { panic!("only the second put: {requests:?}") };
            assert_eq!((Some(asked.from.y), Some(asked.to.y)), (chart.client("alice"), chart.node(walk[0])));
            assert_eq!([asked, answered].map(|area| chart.scale.time(area.from.x)), [ms(900), ms(906)]);
        });
    }

    #[test]
    fn without_a_request_a_long_run_is_shown_by_pages() {
        let config = Config { gossip: Some(Span::from_millis(50)), ..Config::bare() };
        let run = Run::of(Setup { config, ..setup() }, vec![(5_000, Act::Note)]);
        let mut pages: Vec<_> = (1..run.end()).map(|position| run.at(position, window)).collect();
        pages.dedup();
        assert_eq!(pages.len() as u64, (run.end() - 1).div_ceil(PAGE), "it stands still between two turns");
        assert_eq!((pages[0].0, pages[pages.len() - 1].1), (Time::ZERO, run.recording.ended()));
    }
}
