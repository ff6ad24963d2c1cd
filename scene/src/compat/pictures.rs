//! Deprecated: an enum of some of the views. [`StageView`] has all of them.

#![expect(deprecated, reason = "this module implements and tests the deprecated type")]

use crate::draw::mark::Mark;
use crate::story::Story;
use crate::views::StageView;
use crate::{Size, View};
use ringside_sim::Setup;

/// A view that can be drawn by itself.
#[deprecated(note = "use `StageView`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Picture {
    /// The ring.
    Ring,
    /// Datacenters, racks and clients.
    Cluster,
    /// The space-time diagram.
    Spacetime,
    /// The last anti-entropy exchange, tree against tree.
    Merkle,
    /// The members' beliefs of each other.
    Members,
    /// The version history of the selected key, as a graph.
    Versions,
    /// The latencies of puts and gets, measured and predicted.
    Charts,
}

impl Picture {
    /// All of them, in the order in which they are offered.
    #[deprecated(note = "use `StageView::ALL`")]
    pub const ALL: [Self; 7] = [
        Self::Ring,
        Self::Cluster,
        Self::Spacetime,
        Self::Merkle,
        Self::Members,
        Self::Versions,
        Self::Charts,
    ];

    /// Its name in links, attributes and options.
    #[must_use]
    #[deprecated(note = "use `StageView::name`")]
    pub const fn name(self) -> &'static str {
        self.view().name()
    }

    /// The view of that name.
    #[must_use]
    #[deprecated(note = "use `StageView::named`")]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|picture| picture.name() == name)
    }

    /// The view of the cluster that a scenario is first shown in: its datacenters, if it has any, or the ring.
    #[must_use]
    #[deprecated(note = "use `StageView::home`")]
    pub const fn usual(setup: &Setup) -> Self {
        if setup.centres.is_empty() { Self::Ring } else { Self::Cluster }
    }

    /// The default size.
    #[must_use]
    #[deprecated(note = "use `StageView::size`")]
    pub const fn size(self) -> Size {
        self.view().size()
    }

    /// The picture at the view's moment, and its actual size.
    ///
    /// # Errors
    /// Why there is nothing to see at this moment.
    #[deprecated(note = "use `StageView::draw`")]
    pub fn draw(self, view: &View<'_>, size: Size) -> Result<(Vec<Mark>, Size), String> {
        Story::of(view.recording).show(view, false, |scene| self.view().draw(scene, size))
    }

    /// The [`StageView`] that corresponds to this picture.
    pub(super) const fn view(self) -> StageView {
        match self {
            Self::Ring => StageView::RING,
            Self::Cluster => StageView::DATACENTERS,
            Self::Spacetime => StageView::SEQUENCE,
            Self::Merkle => StageView::MERKLE,
            Self::Members => StageView::MEMBERS,
            Self::Versions => StageView::VERSIONS,
            Self::Charts => StageView::CHARTS,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Selection;
    use crate::testing::Run;
    use ringside_sim::{Recording, Scenario, scenario};

    #[test]
    fn every_view_is_drawn_or_says_why_not() {
        let text = scenario::builtin("merkle-trees").expect("it is built in");
        let mut recording = Recording::new(Scenario::parse(text).expect("it is right"));
        recording.run_to_end();
        let run = Run { recording, selection: Selection::default() };
        for picture in Picture::ALL {
            assert_eq!(Picture::named(picture.name()), Some(picture));
            run.at(run.end(), |view| match picture.draw(view, picture.size()) {
                Ok((marks, size)) => assert!(!marks.is_empty() && size.height > 20.0, "{picture:?}"),
                Err(why) => {
                    assert!(picture == Picture::Members && why.contains("gossip"), "{picture:?}: {why}");
                }
            });
        }
        run.at(0, |view| {
            let why = Picture::Versions.draw(view, Picture::Versions.size()).expect_err("nothing is written");
            assert_eq!(why, "there is nothing to draw at 0 ms: nothing has been written yet");
        });
    }
}
