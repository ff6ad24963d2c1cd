//! The height of a comparison. Both sides share one [`Extent`], so that their pictures have the same layout.

use super::extent::{Extent, MOST_MOMENTS, Moments, Space};
use super::frame::Frame;
use crate::compare::{Comparison, Frames, Pair, Progress};
use crate::draw::mark::Mark;
use crate::draw::parts::is_narrow;
use crate::facts::rows::Rows;
use crate::narration::markdown::Styled;
use crate::story::presentation::Height;
use crate::story::{Presentation, Scene, Story};
use crate::views::{StageView, traffic};
use crate::{Selection, Size, View};
use ringside_sim::Recording;
use ringside_sim::lesson::Spot;

/// The size of a comparison of a small story, and how its sides use that size.
#[derive(Clone, Debug, PartialEq)]
pub struct PairExtent {
    usual: Size,
    of_side: Extent,
    /// `None` if both sides fit the usual size.
    frames: Option<Frames>,
}

impl PairExtent {
    /// The extent for every stop of a comparison with the run `left`, in the view `asked` or else the best one. A figure that does not
    /// fit its `usual` size grows, and is then `width` wide. `None` if the story is not small, and has no workload to count.
    #[must_use]
    pub fn of_story(
        comparison: &Comparison,
        left: &Recording,
        presentation: Presentation,
        asked: Option<StageView>,
        usual: Size,
        width: f64,
    ) -> Option<Self> {
        if traffic::is_in_figure(left, presentation, asked) {
            let shown = asked.unwrap_or(StageView::RING);
            let table = at_stop(comparison, left, &Story::of(left), comparison.last(), &mut |pair| {
                pair.presented(presentation).height_of_table(shown, width)
            });
            return Some(Self::of_traffic(comparison.rows(left), table, width, asked));
        }
        let story = Extent::suits(left).then(|| Story::of(left))?;
        let moments = |look: &mut dyn FnMut(&Scene<'_>, StageView)| {
            for stop in 0..=comparison.last().min(MOST_MOMENTS) {
                at_stop(comparison, left, &story, stop, &mut |pair| {
                    let shown = asked.unwrap_or_else(|| pair.best_view());
                    pair.presented(presentation).sides().iter().for_each(|scene| look(scene, shown));
                });
            }
        };
        Some(Self::of(&moments, Height::OfStory, usual, width))
    }

    /// The extent for one moment in one view; `None` as for [`PairExtent::of_story`].
    pub(super) fn of_moment(pair: &Pair<'_>, shown: StageView, usual: Size) -> Option<Self> {
        let left = &pair.scenes()[0];
        if pair.scoreboard.is_some()
            && traffic::is_in_figure(left.view.recording, left.presentation, Some(shown))
        {
            let table = pair.height_of_table(shown, usual.width);
            return Some(Self::of_traffic(left.rows(), table, usual.width, Some(shown)));
        }
        let moments = |look: &mut dyn FnMut(&Scene<'_>, StageView)| {
            pair.sides().iter().for_each(|scene| look(scene, shown));
        };
        Extent::suits(pair.scenes()[0].view.recording)
            .then(|| Self::of(&moments, Height::OfMoment, usual, usual.width))
    }

    /// `table` is the height of the scoreboard.
    fn of_traffic(rows: Rows, table: f64, width: f64, asked: Option<StageView>) -> Self {
        let usual = Size::new(width, traffic::room::pair_height(rows, width, asked) + table);
        Self { usual, of_side: Extent::GIVEN, frames: None }
    }

    fn of(moments: Moments<'_>, height: Height, usual: Size, width: f64) -> Self {
        let layout = |shown: StageView| Pair::layout(shown, usual).unwrap_or(Size::new(0.0, 0.0));
        let of_side =
            Extent::of(moments, height, Space::new(&layout, Size::new(Frames::picture_width(width), 0.0)));
        Self { usual, frames: of_side.grown().map(|picture| Frames::around(picture, width)), of_side }
    }

    /// The size of the figure.
    #[must_use]
    pub fn size(&self) -> Size {
        self.frames.as_ref().map_or(self.usual, |frames| frames.size)
    }

    /// Both sides of a moment, with nothing cut that is not also written whole.
    #[must_use]
    pub fn marks(&self, pair: &Pair<'_>, shown: StageView) -> Vec<Mark> {
        match &self.frames {
            Some(frames) => pair.framed(shown, frames, |scene| self.of_side.marks(scene, shown)),
            None => pair
                .presented(self.of_side.presented(&pair.scenes()[0], shown).presentation)
                .marks(shown, self.usual),
        }
    }
}

/// Calls `look` with both sides at a stop.
fn at_stop<T>(
    comparison: &Comparison,
    left: &Recording,
    story: &Story,
    stop: usize,
    look: &mut dyn FnMut(&Pair<'_>) -> T,
) -> T {
    let progress = Progress::at(stop);
    let [Spot { position, at }, _] = comparison.spots(left, progress);
    let snapshot = &left.snapshot(position);
    let view = View { recording: left, snapshot, position, now: at, selection: &Selection::default() };
    comparison.show(story, &view, progress, look)
}

/// The marks of a comparison's figure, and its size. That is [`Pair::SIZE`], unless the figure has to grow to have everything.
#[must_use]
pub fn pair_marks(pair: &Pair<'_>, shown: StageView) -> (Vec<Mark>, Size) {
    framed(pair, shown, Pair::SIZE, PairExtent::of_moment(pair, shown, Pair::SIZE).as_ref(), "")
}

/// The marks and the size of a comparison with the texts around it. Without an author's `caption`, it gets its own sentence if that has
/// a write that only one side loses, or two durations that the view does not draw or explain. A small picture has no room for it, and
/// gets only the lead about such a write.
pub(super) fn framed(
    pair: &Pair<'_>,
    shown: StageView,
    size: Size,
    extent: Option<&PairExtent>,
    caption: &str,
) -> (Vec<Mark>, Size) {
    let has_room = extent.is_some() || size.height >= Pair::SIZE.height && !is_narrow(size);
    let lacks_durations =
        pair.compares_durations && [StageView::RING, StageView::DATACENTERS].contains(&shown);
    let needs_sentence = lacks_durations || pair.tells_loss;
    let sentence = (needs_sentence && has_room && caption.is_empty()).then(|| pair.caption(shown).whole());
    let is_untold = pair.tells_loss && caption.is_empty() && sentence.is_none();
    let notice = if is_untold { Styled::parse(&pair.caption(shown).lead) } else { Styled::default() };
    let frame = Frame::new(&pair.scenes()[0], &notice, sentence.as_deref().unwrap_or(caption), size);
    if let Some(extent) = extent {
        let grown = extent.size();
        let size = Size { height: libm::ceil(grown.height + frame.height()), ..grown };
        return (frame.around(extent.marks(pair, shown), grown.height), size);
    }
    let draw = |room| Ok::<_, std::convert::Infallible>(pair.for_still(shown, room).marks(shown, room));
    let Ok(marks) = frame.fill(size, draw);
    (marks, size)
}
