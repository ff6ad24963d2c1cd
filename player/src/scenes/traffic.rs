//! The caption under a visitor's traffic. In the playground it ends on a move to try.

use super::Scenes;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Outlook, Scene, Selection, StageView};
use ringside_sim::Act;

/// A move that shows something under traffic, and whether an action is that move.
type Move = (&'static str, fn(&Act) -> bool);

/// A visitor who has chosen this many requests a second has tried a higher rate.
const HIGH_RATE: u32 = 300;
const CRASH: &str = "Select a node, and crash it.";

/// In the order in which they are suggested.
const MOVES: [Move; 5] = [
    (CRASH, |act| matches!(act, Act::Crash(_))),
    ("Move R and W to 1.", |act| matches!(act, Act::Set(to) if to.r == Some(1) || to.w == Some(1))),
    ("Select a node, and slow it down.", |act| matches!(act, Act::Slow { .. })),
    ("Draw a line across the ring.", |act| matches!(act, Act::Partition(_))),
    ("Add a node.", |act| matches!(act, Act::Join(_))),
];

impl Scenes<'_> {
    /// The caption of a view that shows the visitor's traffic; `None` for any other.
    pub(super) fn report(self, scene: &Scene<'_>, view: StageView) -> Option<Sentence> {
        let report = self.shows_traffic(scene, view).then(|| scene.report())??;
        let suggestion = match report.outlook {
            _ if !self.is_playground() => None,
            Outlook::Healthy => self.untried_move().filter(|_| view == StageView::RING),
            Outlook::NeedsNodes => Some("Add a node."),
            Outlook::NeedsFallbacks => Some("Try a sloppy quorum."),
            Outlook::Unsettled => None,
        };
        Some(report.sentence.and(suggestion.unwrap_or_default()))
    }

    /// Whether the caption is such a report, which stays for long enough to be spoken during playback.
    pub(crate) fn reports_traffic(self, selection: &Selection) -> bool {
        let view = self.staged_view(selection);
        self.now(selection, |scene| self.shows_traffic(scene, view) && scene.beat().is_live())
    }

    /// The first move that the visitor has not made under traffic. A higher rate comes first, if the nodes have a capacity.
    fn untried_move(self) -> Option<&'static str> {
        let run = &self.deck.run;
        let done = run
            .recording()
            .acts()
            .iter()
            .filter(|it| it.after < run.position() && run.traffic_at(it.after).is_some());
        let is_untried = |(_, is_move): &Move| !done.clone().any(|placed| is_move(&placed.act));
        let next = MOVES.into_iter().find(is_untried).map(|(words, _)| words);
        let is_high = |act: &Act| matches!(act, Act::Workload(load) if load.rate >= HIGH_RATE);
        let suggests_rate =
            run.snapshot().capacity.limit().is_some() && !done.clone().any(|placed| is_high(&placed.act));
        match next {
            Some(CRASH) if suggests_rate => Some("Turn up the rate, or select a node and crash it."),
            _ if suggests_rate => Some("Turn up the rate."),
            _ => next,
        }
    }

    fn shows_traffic(self, scene: &Scene<'_>, view: StageView) -> bool {
        self.activity.has_traffic(self.deck)
            && self.deck.stage.shows_run()
            && (view == StageView::CHARTS || view.has_timeline(scene))
    }
}
