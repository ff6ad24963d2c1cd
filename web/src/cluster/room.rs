//! The size of an embedded player's picture: either set by the host page, or as tall as the scenario's story needs.

use super::Cluster;
use ringside_scene::Mark;
use ringside_scene::compare::Pair;
use ringside_scene::figure::{Cuts, Extent, PairExtent, Space};
use ringside_scene::narrate::Sentence;
use ringside_scene::{Beat, Fit, Point, Presentation, Scene, Selection, Size, StageView, Story, View};
use ringside_sim::Recording;
use ringside_sim::tuning::Pick;

/// The height of the labels in the upper corners of a player, in pixels. A ring of the usual size fits between them; any other
/// picture starts below.
pub(super) const TOP: f64 = 20.0;
/// The most events that are simulated to choose a picture's height. The same limit applies to finding the moment of its figure.
const MOST_EVENTS: u64 = 20_000;

/// The size and panes that a player has chosen to fit its story.
/// The picture is laid out at this size, and scaled down if a long caption takes some of the space.
#[derive(Debug)]
pub(super) struct Chosen {
    size: Size,
    /// The pictures from the top down: two for the view `both`, and otherwise one.
    panes: Vec<Pane>,
    compared: Option<PairExtent>,
}

/// The part of a player's room in which one view is drawn.
#[derive(Clone, Debug)]
pub(super) struct Pane {
    pub(super) top: f64,
    pub(super) size: Size,
    /// How the story's views use the pane's size; `None` if the host sets the height.
    pub(super) extent: Option<Extent>,
}

impl Pane {
    /// The part at the top that a view leaves free for the player's labels. The lower pane has none.
    pub(super) fn inset(&self, shown: StageView) -> f64 {
        let has_grown = self.extent.as_ref().is_some_and(|extent| extent.grown().is_some());
        if self.top > 0.0 || !has_grown && shown.board(self.size).is_some() { 0.0 } else { TOP }
    }

    /// The room of a view below its [inset](Self::inset).
    pub(super) fn room(&self, shown: StageView) -> Size {
        Size { height: (self.size.height - self.inset(shown)).max(1.0), ..self.size }
    }

    /// The size at which a view is laid out, and where that drawing lies in the pane.
    fn fit(&self, shown: StageView) -> (Size, Fit) {
        let grown = self.extent.as_ref().and_then(|extent| extent.fit(shown));
        let (size, fit) = grown.unwrap_or_else(|| shown.fit(self.room(shown)));
        (size, Fit { corner: fit.corner.moved(0.0, self.inset(shown)), ..fit })
    }

    pub(super) fn presented<'a>(&self, scene: &Scene<'a>, shown: StageView) -> Scene<'a> {
        self.extent.as_ref().map_or(*scene, |extent| extent.presented(scene, shown))
    }
}

impl Cluster {
    /// Chooses one picture height for the whole story and all its cases. The picture has the size `usual` if the story fits in
    /// that; otherwise it grows taller and is `width` wide. Returns the new height if the picture has to grow.
    ///
    /// # Errors
    /// There is no such view.
    pub(crate) fn choose_height(
        &mut self,
        usual: Size,
        width: f64,
        view: Option<&str>,
    ) -> Result<Option<f64>, String> {
        self.give_height();
        self.shown(view)?;
        if let Some(comparison) = self.session.comparison() {
            let asked = Self::views(view)?[0];
            let compared = PairExtent::of_story(
                comparison,
                self.session.recording(),
                self.presented(),
                asked,
                usual,
                width,
            );
            let Some(size) = compared.as_ref().map(PairExtent::size) else { return Ok(None) };
            self.chosen = Some(Chosen { size, panes: self.panes(size, view), compared });
            return Ok((size != usual).then_some(size.height));
        }
        if !Extent::suits(self.session.recording()) {
            return self.choose_height_of_traffic(Size { width, ..usual }, view);
        }
        let runs = self.runs()?;
        let mut panes = self.panes(usual, view);
        let mut top = 0.0;
        for (index, pane) in panes.iter_mut().enumerate() {
            let asked = Self::views(view)?[index];
            let shown = |scene: &Scene<'_>| self.shown_in(scene, asked);
            let layout = |shown: StageView| pane.fit(shown).0;
            let inset = if index == 0 { TOP } else { 0.0 };
            let extent = Extent::of_story(
                &runs,
                &shown,
                Space::new(&layout, Size { width, height: pane.size.height - inset }),
            );
            let grown = extent
                .as_ref()
                .and_then(Extent::grown)
                .map(|size| Size { height: size.height + inset, ..size });
            *pane = Pane { top, size: grown.unwrap_or(pane.size), extent };
            top += pane.size.height;
        }
        let has_grown = panes.iter().any(|pane| pane.extent.as_ref().is_some_and(|it| it.grown().is_some()));
        let size = if has_grown { Size { width, height: top } } else { usual };
        self.chosen = Some(Chosen { size, panes, compared: None });
        Ok(has_grown.then_some(top))
    }

    /// As [`Cluster::choose_height`] for a long story, which grows only to make room for the count of a workload.
    fn choose_height_of_traffic(&mut self, least: Size, view: Option<&str>) -> Result<Option<f64>, String> {
        let below_labels = Size { height: least.height - TOP, ..least };
        let extent = Extent::of_traffic(
            self.session.recording(),
            self.presented(),
            Self::views(view)?[0],
            below_labels,
        );
        let Some(grown) = extent.as_ref().and_then(Extent::grown).filter(|_| view != Some("both")) else {
            return Ok(None);
        };
        let size = Size { height: grown.height + TOP, ..grown };
        self.chosen = Some(Chosen { size, panes: vec![Pane { top: 0.0, size, extent }], compared: None });
        Ok(Some(size.height))
    }

    /// The longest caption of a small story, so that a player can keep room for it. Empty for any other story.
    ///
    /// # Errors
    /// There is no such view.
    pub(crate) fn longest_caption(&self, view: Option<&str>) -> Result<Sentence, String> {
        /// The most caption changes (beats) of a story that are searched for the longest caption.
        const MOST_BEATS: usize = 64;
        let shown = view.map(|_| self.shown(view)).transpose()?;
        let mut longest = Sentence::default();
        if self.session.comparison().is_some() || !Extent::suits(self.session.recording()) {
            return Ok(longest);
        }
        for (recording, presentation) in &self.runs()? {
            let (story, selection) = (Story::of(recording), &Selection::default());
            for position in story.around(recording.len()).0.iter().take(MOST_BEATS).map(Beat::position) {
                let (snapshot, now) = (&recording.snapshot(position), recording.trace().time_of(position));
                let caption =
                    story.show(&View { recording, snapshot, position, now, selection }, false, |scene| {
                        let scene = &scene.presented(*presentation);
                        shown.map_or_else(|| scene.caption(), |shown| shown.caption(scene))
                    });
                longest = std::cmp::max_by_key(longest, caption, |it| it.lead.len() + it.rest.len());
            }
        }
        Ok(longest)
    }

    /// Discards the chosen size, so that the picture is laid out for whatever size the host gives it.
    pub(crate) fn give_height(&mut self) {
        self.chosen = None;
    }

    /// Lays the picture out at `size`, whatever its room, unless a size has been chosen already.
    pub(crate) fn keep_size(&mut self, size: Size, view: Option<&str>) {
        if self.chosen.is_none() {
            self.chosen = Some(Chosen { size, panes: self.panes(size, view), compared: None });
        }
    }

    /// The story in each of its cases, simulated to its end.
    fn runs(&self) -> Result<Vec<(Recording, Presentation)>, String> {
        let Some(tuning) = self.session.tuning() else {
            let mut run = self.session.recording().clone();
            run.run_story(MOST_EVENTS.saturating_sub(run.len()));
            return Ok(vec![(run, self.presented())]);
        };
        let tuner = tuning.tuner();
        let cases = tuner.cases().labels().len();
        let of_case = |index: usize| {
            let choices = tuner.with(&tuner.opening(), (cases > 0).then_some(Pick::Case(index)))?;
            let presentation = self.presented().tuned(tuning.changeable(), tuner.differs(&choices));
            Ok((tuner.tell(&choices)?.run().clone(), presentation))
        };
        (0..cases.max(1)).map(of_case).collect()
    }

    /// The size for which the picture is laid out if it has this room.
    pub(super) fn laid_out(&self, room: Size) -> Size {
        self.chosen.as_ref().map_or(room, |chosen| chosen.size)
    }

    fn pair_extent(&self) -> Option<&PairExtent> {
        self.chosen.as_ref()?.compared.as_ref()
    }

    /// Both sides of a comparison, at the size that is [laid out](Self::laid_out) for this room.
    pub(super) fn pair_marks(&self, pair: &Pair<'_>, shown: StageView, room: Size) -> Vec<Mark> {
        self.pair_extent()
            .map_or_else(|| pair.marks(shown, self.laid_out(room)), |extent| extent.marks(pair, shown))
    }

    /// The panes of a picture that has this room.
    pub(super) fn panes(&self, room: Size, view: Option<&str>) -> Vec<Pane> {
        if let Some(chosen) = &self.chosen {
            return chosen.panes.clone();
        }
        let count = if view == Some("both") { 2 } else { 1 };
        let size = Size { height: room.height / f64::from(count), ..room };
        (0..count).map(|index| Pane { top: size.height * f64::from(index), size, extent: None }).collect()
    }

    /// The size at which [`Cluster::picture`] lays out a view for a room, and where that drawing lies in the room.
    pub(super) fn placement(&self, shown: StageView, room: Size, view: Option<&str>) -> (Size, Fit) {
        let (size, fit) = self.panes(room, view)[0].fit(shown);
        let whole = self.laid_out(room);
        let scale = (room.width / whole.width).min(room.height / whole.height);
        let corner =
            Point::new((room.width - whole.width * scale) / 2.0, (room.height - whole.height * scale) / 2.0);
        (
            size,
            Fit {
                scale: fit.scale * scale,
                corner: corner.moved(fit.corner.x * scale, fit.corner.y * scale),
                ..fit
            },
        )
    }

    /// The scene as [`Cluster::picture`] lays it out in a room. Whatever overlays that picture must use this scene too.
    pub(super) fn placed_scene<T>(
        &self,
        shown: StageView,
        room: Size,
        view: Option<&str>,
        look: impl FnOnce(&Scene<'_>) -> T,
    ) -> T {
        self.scene(|scene| look(&self.panes(room, view)[0].presented(scene, shown)))
    }

    /// What the picture of this moment lacks in this room, as phrases: the requests or the timeline that it leaves out, and the
    /// texts that it cuts.
    ///
    /// # Errors
    /// There is no such view.
    pub(crate) fn lacks(&self, room: Size, view: Option<&str>) -> Result<Vec<String>, String> {
        let shown = self.shown(view)?;
        let mut requests = 0;
        let mut timeline = None;
        let mut cuts = Cuts::default();
        if let Some(marks) =
            self.pair(|pair| pair.marks(shown, room)).filter(|_| self.pair_extent().is_none())
        {
            self.scene(|scene| cuts.add_marks(scene, marks));
        }
        for (pane, asked) in self
            .panes(room, view)
            .iter()
            .zip(Self::views(view)?)
            .filter(|_| self.session.comparison().is_none())
        {
            self.scene(|scene| {
                let shown = self.shown_in(scene, asked);
                let (scene, (size, _)) = (&pane.presented(scene, shown), pane.fit(shown));
                if shown.empty(scene).is_none() {
                    requests += shown.omitted_requests(scene, size);
                    timeline = timeline.or(shown.omitted_timeline(scene, size));
                }
                cuts.add_view(scene, shown, size);
            });
        }
        let plural = if requests == 1 { "" } else { "s" };
        let left_out = (requests > 0).then(|| format!("leaves out {requests} request{plural}"));
        let timeline = timeline.map(|timeline| format!("leaves out {timeline}"));
        Ok(left_out.into_iter().chain(timeline).chain(cuts.phrase()).collect())
    }
}
