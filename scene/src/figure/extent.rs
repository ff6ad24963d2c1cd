//! The height of a figure. Its width is given, and its story decides the height, from what each view says that it needs.
//!
//! A figure first tries the size that its host would give it. If a view lacks something there, its picture gets the height that it
//! asks for, and what it still lacks goes into a table below it.
//!
//! On a canvas that may grow, a view leaves a text out rather than cut it, and that table then has the text. Only a value may also
//! stand shortened.

use crate::draw::board::Fit;
use crate::draw::mark::{Mark, Point};
use crate::draw::needs::Part;
use crate::draw::needs::{Needs, Parts};
use crate::draw::parts::{enlarge, transform};
use crate::facts::rows::Rows;
use crate::facts::small::is_small;
use crate::story::presentation::Height;
use crate::story::{Presentation, Scene, Story, rows};
use crate::views::StageView;
use crate::views::traffic;
use crate::{Selection, Size, View};
use ringside_sim::{Recording, Snapshot};

/// The greatest height of a figure, in pixels.
pub(crate) const MOST_HEIGHT: f64 = 2_400.0;
/// A picture of this height is scaled only for its width.
const TALL_ENOUGH: f64 = 330.0;
/// How often a view may ask for more. A taller picture has another layout, which may have other needs.
const MOST_ROUNDS: usize = 8;
/// The most moments of one run that are laid out.
pub(super) const MOST_MOMENTS: usize = 64;

/// The size of a figure of a small story, and how each of its views uses that size.
#[derive(Clone, Debug, PartialEq)]
pub struct Extent {
    height: Height,
    /// The figure's size if it has to grow; `None` if the story fits the size that its host would give it.
    grown: Option<Size>,
    shares: Vec<Share>,
    /// The rows of a workload's timeline that the size has room for.
    rows: Option<Rows>,
}

/// The space that a host offers a figure.
#[derive(Clone, Copy)]
pub struct Space<'h> {
    /// The size at which the host would lay out a view if the figure did not grow; empty if the view would be illegible.
    usual: &'h dyn Fn(StageView) -> Size,
    /// The width of a figure that has grown, and its least height.
    least: Size,
}

/// How one view uses a figure that has grown. Lengths are those of its layout, before scaling.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Share {
    view: StageView,
    scale: f64,
    picture: Size,
    below: Parts,
    table: f64,
}

/// Calls its argument with the scene and the view of each moment that a figure may show.
pub(super) type Moments<'m> = &'m dyn Fn(&mut dyn FnMut(&Scene<'_>, StageView));

/// A run with the moments at which its picture changes most.
struct Sampled<'r> {
    recording: &'r Recording,
    story: Story,
    presentation: Presentation,
    moments: Vec<(u64, Snapshot)>,
}

impl<'h> Space<'h> {
    /// `usual` gives the size at which the host lays out a view if the figure does not grow. A figure that grows has the width of
    /// `least`, and at least its height.
    #[must_use]
    pub const fn new(usual: &'h dyn Fn(StageView) -> Size, least: Size) -> Self {
        Self { usual, least }
    }
}

impl std::fmt::Debug for Space<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Space").field("least", &self.least).finish_non_exhaustive()
    }
}

impl Extent {
    /// The extent of a picture that takes the size that it is given.
    pub(super) const GIVEN: Self =
        Self { height: Height::Given, grown: None, shares: Vec::new(), rows: None };

    /// Whether a run's story is small, so that its figure can show it whole.
    #[must_use]
    pub fn suits(recording: &Recording) -> bool {
        is_small(recording)
    }

    /// The extent for all of a story. `runs` has the story in each of its cases, simulated to its end, and `shown` chooses the view
    /// for a scene. `None` if the story is not small.
    #[must_use]
    pub fn of_story(
        runs: &[(Recording, Presentation)],
        shown: &dyn Fn(&Scene<'_>) -> StageView,
        space: Space<'_>,
    ) -> Option<Self> {
        if !runs.iter().all(|(recording, _)| is_small(recording)) {
            return None;
        }
        let runs: Vec<Sampled<'_>> =
            runs.iter().map(|(run, presentation)| Sampled::of(run, *presentation)).collect();
        let moments = |look: &mut dyn FnMut(&Scene<'_>, StageView)| {
            runs.iter().for_each(|run| run.each(&mut |scene| look(scene, shown(scene))));
        };
        Some(Self::of(&moments, Height::OfStory, space))
    }

    /// The extent of a story with a workload, which has room for the whole count in the view `asked`, or else in the best one.
    /// `least` is as for [`Space::new`]. `None` if the figure does not show that count.
    #[must_use]
    pub fn of_traffic(
        recording: &Recording,
        presentation: Presentation,
        asked: Option<StageView>,
        least: Size,
    ) -> Option<Self> {
        traffic::is_in_figure(recording, presentation, asked)
            .then(|| Self::of_rows(rows::of_story(recording, presentation), asked, least))
    }

    fn of_rows(rows: Rows, asked: Option<StageView>, least: Size) -> Self {
        let height = least.height.max(traffic::room::figure_height(rows, least.width, asked));
        Self { grown: Some(Size { height, ..least }), rows: Some(rows), ..Self::GIVEN }
    }

    /// The extent for one moment in one view; `None` if the story is not small, and the moment does not count a workload.
    pub(crate) fn of_moment(scene: &Scene<'_>, shown: StageView, space: Space<'_>) -> Option<Self> {
        if traffic::is_drawn(shown, scene) {
            return traffic::is_in_figure(scene.view.recording, scene.presentation, Some(shown))
                .then(|| Self::of_rows(scene.rows(), Some(shown), space.least));
        }
        let moments = |look: &mut dyn FnMut(&Scene<'_>, StageView)| look(scene, shown);
        is_small(scene.view.recording).then(|| Self::of(&moments, Height::OfMoment, space))
    }

    pub(super) fn of(moments: Moments<'_>, height: Height, space: Space<'_>) -> Self {
        let mut views: Vec<StageView> = Vec::new();
        let mut fits = true;
        moments(&mut |scene, view| {
            if view.empty(scene).is_none() {
                views.extend(Some(view).filter(|view| !views.contains(view)));
                let size = (space.usual)(view);
                fits = fits
                    && size.width > 0.0
                    && view.needs(&whole(scene, height, Parts::NONE), size).are_met_by(size.height);
            }
        });
        if fits {
            return Self { height, ..Self::GIVEN };
        }
        let shares: Vec<Share> =
            views.into_iter().map(|view| Share::of(moments, view, height, space.least)).collect();
        let tallest = shares.iter().map(Share::height).fold(space.least.height, f64::max);
        Self {
            height,
            grown: Some(Size { height: libm::ceil(tallest).min(MOST_HEIGHT), ..space.least }),
            shares,
            rows: None,
        }
    }

    /// The size of a figure that has to grow; `None` if the story fits the size that its host would give it.
    #[must_use]
    pub const fn grown(&self) -> Option<Size> {
        self.grown
    }

    /// The scene as the figure draws it in a view. Nothing in its picture is cut.
    #[must_use]
    pub fn presented<'a>(&self, scene: &Scene<'a>, shown: StageView) -> Scene<'a> {
        // A manual action can bring what the rows were not chosen for.
        let rows = self.rows.filter(|_| scene.view.recording.own_acts().is_empty());
        let scene = &Scene { rows: scene.rows.or(rows), ..*scene };
        whole(scene, self.height, self.share(shown).map_or(Parts::NONE, |share| share.below))
    }

    /// The size at which a view is laid out in a figure that has grown, and where that drawing lies; `None` if it has not grown.
    #[must_use]
    pub fn fit(&self, shown: StageView) -> Option<(Size, Fit)> {
        let (size, share) = self.grown.zip(self.share(shown))?;
        let corner = Point::new(0.0, libm::floor((size.height - share.height()).max(0.0) / 2.0));
        Some((share.picture, Fit { scale: share.scale, corner, ..Fit::new(size) }))
    }

    /// The picture and the table below it, in a figure that has grown; `None` if it has not, or if the view is empty.
    #[must_use]
    pub fn marks(&self, scene: &Scene<'_>, shown: StageView) -> Option<Vec<Mark>> {
        let (size, fit) = self.fit(shown).filter(|_| shown.empty(scene).is_none())?;
        let scene = &self.presented(scene, shown);
        let mut marks = shown.marks(scene, size);
        let mut table = shown.table(scene, &marks, size, self.share(shown).map(|share| share.table)).0;
        transform(&mut table, 1.0, Point::new(0.0, size.height));
        marks.append(&mut table);
        enlarge(&mut marks, fit.scale);
        transform(&mut marks, 1.0, fit.corner);
        Some(marks)
    }

    /// A view's share of a figure that has grown. A view that the story does not show by itself gets all of the figure.
    fn share(&self, shown: StageView) -> Option<Share> {
        let size = self.grown?;
        Some(
            self.shares
                .iter()
                .copied()
                .find(|share| share.view == shown)
                .unwrap_or_else(|| Share::filling(shown, size)),
        )
    }
}

impl Share {
    /// The share of a view that has a picture of this size, and no table.
    fn filling(view: StageView, size: Size) -> Self {
        let (_, scale) = view.laid_out(Size { height: size.height.max(TALL_ENOUGH), ..size });
        Self { view, scale, picture: size.before_scaling(scale), below: Parts::NONE, table: 0.0 }
    }

    /// The share with which a view shows all its moments whole.
    fn of(moments: Moments<'_>, view: StageView, height: Height, least: Size) -> Self {
        let mut share = Self::filling(view, least);
        share.picture.height = share.picture.height.max(TALL_ENOUGH);
        let each = |share: Self, look: &mut dyn FnMut(&Scene<'_>)| {
            moments(&mut |scene, shown| {
                if shown == view && view.empty(scene).is_none() {
                    look(&whole(scene, height, share.below));
                }
            });
        };
        for _ in 0..MOST_ROUNDS {
            let mut needs = Needs::NONE;
            each(share, &mut |scene| needs = needs.and(view.needs(scene, share.picture)));
            let wanted = libm::ceil(needs.height).min(MOST_HEIGHT / share.scale);
            // The height that a panel needs beside the ring does not matter once it goes below.
            if needs.below.has(Part::Panel) && !share.below.has(Part::Panel) {
                share.below = Parts::NONE.with(Part::Panel);
            } else if wanted > share.picture.height {
                share.picture.height = wanted;
            } else if needs.below == share.below {
                break;
            } else {
                share.below = needs.below;
            }
        }
        let mut table = 0.0_f64;
        if share.below != Parts::NONE {
            each(share, &mut |scene| {
                let picture = view.marks(scene, share.picture);
                table = table.max(view.table(scene, &picture, share.picture, None).1);
            });
        }
        let picture =
            Size { height: share.picture.height.min(MOST_HEIGHT / share.scale - table), ..share.picture };
        Self { picture, table, ..share }
    }

    /// The height of the picture and the table, as they are shown.
    fn height(&self) -> f64 {
        (self.picture.height + self.table) * self.scale
    }
}

impl<'r> Sampled<'r> {
    /// Samples a run at each change of its caption, at the last event of each request, and at its end.
    fn of(recording: &'r Recording, presentation: Presentation) -> Self {
        let story = Story::of(recording);
        let trace = recording.trace();
        let fates = |op: &ringside_sim::Op| {
            op.sent.iter().filter_map(|id| Some(trace.message(*id).fate?.position)).max()
        };
        let settled = trace.requests().iter().filter_map(fates);
        let beats = story.beats().iter().map(|beat| beat.position).take(MOST_MOMENTS);
        let mut positions: Vec<u64> = beats.chain(settled).chain([recording.len()]).collect();
        positions.sort_unstable();
        positions.dedup();
        let moments =
            positions.into_iter().map(|position| (position, recording.snapshot(position))).collect();
        Self { recording, story, presentation, moments }
    }

    fn each(&self, look: &mut dyn FnMut(&Scene<'_>)) {
        let (recording, selection) = (self.recording, &Selection::default());
        for (position, snapshot) in &self.moments {
            let now = recording.trace().time_of(*position);
            let view = View { recording, snapshot, position: *position, now, selection };
            self.story.show(&view, false, |scene| look(&scene.presented(self.presentation)));
        }
    }
}

/// The scene in a figure that chooses its height, with these parts below its picture.
fn whole<'a>(scene: &Scene<'a>, height: Height, below: Parts) -> Scene<'a> {
    scene.presented(Presentation { height, below, ..scene.presentation })
}
