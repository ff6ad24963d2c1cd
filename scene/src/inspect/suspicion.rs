//! One node's suspicion of another over time: a line chart of phi, with the threshold.

use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::draw::scale::Scale;
use crate::{Size, View};
use ringside_core::config::Detector;
use ringside_core::{NodeId, Span, Time};
use ringside_sim::{Cursor, NodeState};

/// The maximum number of events that are replayed to draw the chart.
const EVENTS: u64 = 1_500;
/// The number of intervals at which phi is sampled.
const POINTS: u32 = 120;
/// The longest time that the chart covers, in gossip rounds.
const ROUNDS: u64 = 25;

/// One node's recent suspicion of another.
#[derive(Clone, Debug, PartialEq)]
pub struct Suspicion {
    /// The observing node.
    pub(crate) believer: NodeId,
    /// The observed node.
    pub(crate) of: NodeId,
    /// Phi at each sampled time; `None` where the observer was not up or had no phi for the node.
    pub(crate) line: Vec<(Time, Option<f64>)>,
    /// The phi threshold at which a node is suspected; `None` unless the phi detector is in use.
    pub(crate) limit: Option<f64>,
}

impl Suspicion {
    /// The recent phi values for the node `of`, as seen by the node that suspects it most; `None` if no node monitors it.
    #[must_use]
    pub fn of(view: &View<'_>, of: NodeId) -> Option<Self> {
        let phi = |snapshot: &ringside_sim::Snapshot, believer: NodeId, now: Time| {
            let node = snapshot.nodes.get(believer.index()).filter(|node| node.state == NodeState::Up)?;
            node.mind.as_ref()?.detector.phi_thousandths(now, of).map(|phi| phi as f64 / 1_000.0)
        };
        let others = view.setup().nodes().filter(|node| *node != of);
        let opinion = |believer: NodeId| phi(view.snapshot, believer, view.now).map(|phi| (believer, phi));
        let (believer, _) = others.filter_map(opinion).max_by(|(_, one), (_, other)| one.total_cmp(other))?;
        let limit = match view.snapshot.config.failure_detector {
            Detector::Phi { thousandths } => Some(f64::from(thousandths) / 1_000.0),
            Detector::Timeout(_) | Detector::Off => None,
        };
        let interval = view.snapshot.config.gossip.unwrap_or(Span::from_secs(1));
        let recent = view.trace().time_of(view.position.saturating_sub(EVENTS));
        let from = recent.max(view.now - interval.times(ROUNDS));
        let step = (view.now.since(from).as_micros() / u64::from(POINTS)).max(1);
        let mut cursor = Cursor::default();
        let mut line = Vec::new();
        let mut at = from;
        while at <= view.now {
            let position = view.recording.position_at(at).min(view.position);
            let snapshot = view.recording.snapshot_from(&mut cursor, position);
            line.push((at, phi(&snapshot, believer, at)));
            at += Span::from_micros(step);
        }
        line.push((view.now, phi(view.snapshot, believer, view.now)));
        Some(Self { believer, of, line, limit })
    }

    /// A sentence that compares the current phi with the threshold.
    #[must_use]
    pub fn told(&self, view: &View<'_>) -> String {
        let now = self.line.last().and_then(|(_, phi)| *phi).unwrap_or(0.0);
        let tenths = (now * 10.0) as u64;
        let phi = format!("{}{}{}", (tenths / 10), ".".to_owned(), (tenths % 10));
        let believer = view.name(self.believer);
        let observed = view.name(self.of);
        if tenths == 0 {
            return format!("No node suspects {observed}.");
        }
        let head = format!("{believer} has the highest phi for {observed}: {phi}");
        match self.limit {
            Some(limit) if now >= limit => {
                format!("{head}, above the threshold of {}.", threshold(limit))
            }
            Some(limit) => format!("{head}; at {} it is suspected.", threshold(limit)),
            None => format!("{head}; here a fixed timeout decides."),
        }
    }

    /// The chart: phi over time, with the threshold as a dashed line.
    #[must_use]
    pub fn marks(&self, size: Size) -> Vec<Mark> {
        let time = |point: Option<&(Time, Option<f64>)>| point.map_or(Time::ZERO, |(at, _)| *at);
        let scale = Scale::new(time(self.line.first()), time(self.line.last()), 30.0, size.width - 34.0);
        let top = 22.0;
        let bottom = size.height - 22.0;
        let highest = self.line.iter().filter_map(|(_, phi)| *phi).fold(self.limit.unwrap_or(1.0), f64::max);
        let most = (highest * 1.15).min(self.limit.unwrap_or(f64::MAX) * 2.5).max(1.0);
        let y = |phi: f64| bottom + (top - bottom) * (phi / most).min(1.0);
        let small = Lettering::plain(12.0);
        let title = if self.limit.is_some() { "Phi over time; dashed: suspected" } else { "Phi over time" };
        let lettering = small.anchor(Anchor::Start);
        let mut marks = vec![Mark::text(Point::new(scale.left, 7.0), title, lettering, Ink::Muted)];
        let base = Mark::line(Point::new(scale.left, bottom), Point::new(scale.right, bottom));
        marks.push(base.line_of(Ink::Muted, 1.0));
        marks.push(Mark::text(
            Point::new(scale.left - 6.0, bottom),
            "0",
            small.anchor(Anchor::End),
            Ink::Muted,
        ));
        for tick in scale.ticks(76.0) {
            let at = Point::new(scale.x(tick), bottom);
            marks.push(Mark::line(at, at.moved(0.0, 4.0)).line_of(Ink::Muted, 1.0));
            marks.push(Mark::text(at.moved(0.0, 13.0), tick.to_string(), small, Ink::Muted));
        }
        if let Some(limit) = self.limit {
            let line = Mark::line(Point::new(scale.left, y(limit)), Point::new(scale.right, y(limit)));
            marks.push(line.stroke(Stroke::dashed(Ink::Text, 1.2)));
            let at = Point::new(scale.left - 6.0, y(limit));
            marks.push(Mark::text(at, threshold(limit), small.anchor(Anchor::End), Ink::Text));
        }
        for points in self.line.split(|(_, phi)| phi.is_none()) {
            let place = |(at, phi): &(Time, Option<f64>)| phi.map(|phi| Point::new(scale.x(*at), y(phi)));
            let points: Vec<Point> = points.iter().filter_map(place).collect();
            if points.len() > 1 {
                marks.push(Mark::path(&points).line_of(Ink::Text, 1.8));
            }
        }
        marks
    }
}

/// A threshold of phi as its setting has it, such as `8` or `8.5`.
fn threshold(limit: f64) -> String {
    crate::narration::text::thousandths(libm::round(limit * 1_000.0) as u32)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, setup};
    use ringside_core::Config;
    use ringside_sim::{Act, Setup};

    #[test]
    fn phi_of_a_dead_node_rises_past_the_limit() {
        let config = Config { gossip: Some(Span::from_secs(1)), ..Config::default() };
        let acts = vec![(5_000, Act::Crash(NodeId(1))), (60_000, Act::Note)];
        let run = Run::of(Setup { config, ..setup() }, acts);
        let at = run.recording.position_at(Time::from_micros(40_000_000));
        run.at(at, |view| {
            let suspicion = Suspicion::of(view, NodeId(1)).unwrap();
            assert!(suspicion.told(view).ends_with("above the threshold of 8."), "{}", suspicion.told(view));
            let phis: Vec<f64> = suspicion.line.iter().filter_map(|(_, phi)| *phi).collect();
            assert!(phis.windows(2).all(|pair| pair[1] >= pair[0] - 1e-9), "it only rises: {phis:?}");
            assert!(!suspicion.marks(Size { width: 300.0, height: 110.0 }).is_empty());
            let finer = Suspicion { limit: Some(8.5), ..Suspicion::of(view, NodeId(1)).unwrap() };
            let marks = finer.marks(Size { width: 300.0, height: 110.0 });
            assert!(marks.iter().filter_map(crate::testing::extent).any(|(text, _)| text == "8.5"));
            let other = Suspicion::of(view, NodeId(0)).unwrap();
            assert!(other.told(view).contains("at 8 it is suspected"), "{}", other.told(view));
        });
    }
}
