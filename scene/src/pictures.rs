//! The views of a run that can be saved as pictures.

use crate::board::Fit;
use crate::exchange::{Compared, trees};
use crate::inspect::bitmap::{Bitmap, MOST_IN_TABLE};
use crate::inspect::{matrix, table};
use crate::mark::Mark;
use crate::versions::{Versions, graph};
use crate::{Size, View, charts, figure, sites, spacetime};
use ringside_sim::Setup;

/// A view that can be drawn by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Picture {
    /// The ring.
    Ring,
    /// Data centres, racks and clients.
    Cluster,
    /// The space-time diagram.
    Spacetime,
    /// The last anti-entropy exchange, tree against tree.
    Merkle,
    /// The members' beliefs of each other.
    Members,
    /// The versions of the key in question as a graph.
    Versions,
    /// The latencies of puts and gets, measured and predicted.
    Charts,
}

impl Picture {
    /// All of them, in the order in which they are offered.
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
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ring => "ring",
            Self::Cluster => "cluster",
            Self::Spacetime => "spacetime",
            Self::Merkle => "merkle",
            Self::Members => "members",
            Self::Versions => "versions",
            Self::Charts => "charts",
        }
    }

    /// The view of that name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|picture| picture.name() == name)
    }

    /// The view of the cluster that a scenario is first shown in: its data centres, if it has any, or the ring.
    #[must_use]
    pub const fn usual(setup: &Setup) -> Self {
        if setup.centres.is_empty() { Self::Ring } else { Self::Cluster }
    }

    /// The default size. Some views use only the width.
    #[must_use]
    pub const fn size(self) -> Size {
        let (width, height) = match self {
            Self::Ring => (640.0, 480.0),
            Self::Cluster => (640.0, 300.0),
            Self::Spacetime => (800.0, 260.0),
            Self::Merkle | Self::Members | Self::Versions | Self::Charts => (560.0, 320.0),
        };
        Size { width, height }
    }

    /// The picture at the view's moment, and its actual size.
    ///
    /// # Errors
    /// Why there is nothing to see at this moment.
    pub fn draw(self, view: &View<'_>, size: Size) -> Result<(Vec<Mark>, Size), String> {
        match self {
            Self::Ring => {
                let board = Fit::new(size).board;
                Ok((figure::marks(view, board), board.size))
            }
            Self::Cluster => Ok((sites::marks(view, size), size)),
            Self::Spacetime => {
                let chart = spacetime::Chart::new(view, size, spacetime::window(view));
                let mut marks = spacetime::still(view, &chart).marks;
                marks.extend(spacetime::moving(view, &chart).marks);
                Ok((marks, size))
            }
            Self::Merkle => {
                let compared =
                    Compared::of(view).ok_or_else(|| at(view, "no two hash trees have been compared yet"))?;
                Ok(trees(view, &compared, size.width))
            }
            Self::Members => {
                let silent = || at(view, "gossip is off, so nodes have no beliefs about each other");
                if view.setup().names.len() > MOST_IN_TABLE {
                    return Ok(Bitmap::of(view).ok_or_else(silent)?.marks(view, size.width));
                }
                Ok(table::marks(view, &matrix(view).ok_or_else(silent)?, size.width))
            }
            Self::Versions => {
                let versions = view.key().map(|key| Versions::of(view, key));
                let versions = versions.filter(|versions| !versions.shown.is_empty());
                let versions = versions.ok_or_else(|| at(view, "nothing has been written yet"))?;
                Ok(graph(view, &versions, size.width))
            }
            Self::Charts => {
                let none = || at(view, "no request has succeeded yet with these settings");
                Ok((charts::picture(view, size).ok_or_else(none)?, size))
            }
        }
    }
}

fn at(view: &View<'_>, why: &str) -> String {
    format!("there is nothing to draw at {}: {why}", view.now)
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
