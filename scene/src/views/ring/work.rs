//! The cluster's own *work* as the subject of the ring: an anti-entropy exchange, the detection of a failure or of its end, or keys
//! that move. Each marks the ring, and has a diagram for the panel.

mod detection;
mod recovery;
mod repair;
mod transfer;
mod tree;

use super::belt::Belt;
use crate::View;
use crate::draw::mark::Lettering;
use crate::facts::exchange::Exchange;
use crate::facts::movement::{Movement, Phase};
use crate::facts::recovery::Tiding;
use crate::story::detail::Detail;
use crate::story::{Scene, Subject};
use crate::views::common::course::Link;
use crate::views::common::panel::Heading;
use crate::views::common::panel::place::Place;
use crate::views::common::row::Row;
use crate::views::common::suspicion::Suspicion;
use repair::Repair;
use ringside_core::NodeId;
use ringside_sim::MessageId;
use std::rc::Rc;

/// The letterings of a diagram.
const PLAIN: Lettering = Lettering::plain(12.0);
const SMALL: Lettering = Lettering::plain(11.0);
/// The most nodes that get a row of a diagram.
const MOST_ROWS: usize = 12;

pub(super) enum Work {
    Repair(Box<Repair>),
    Detection(Suspicion),
    Recovery(Vec<Tiding>),
    Transfer(Rc<Movement>),
}

impl Work {
    /// `None` if the scene has another subject, or its author hides such work.
    pub(super) fn of(scene: &Scene<'_>) -> Option<Self> {
        let view = &scene.view;
        let has_other_subject = scene.gesture.is_some()
            || scene.has_worst_case
            || scene.phase.is_some()
            || scene.alarm().is_some()
            || scene.back_at_request().is_some();
        // A step by single events also stops at routine work, which is no part of the story.
        let is_routine = scene.story.at(view.position).subject != scene.beat.subject;
        if has_other_subject
            || is_routine
            || view.selection.quiz
            || scene.presentation.hidden.has(Detail::Background)
        {
            return None;
        }
        match scene.beat.subject {
            // Under traffic an exchange is over within a few frames, and drawing it would take a replay of the run.
            Subject::Exchange(_) if scene.is_in_motion && scene.beat.is_live() => None,
            Subject::Exchange(root) => Some(Self::Repair(Box::new(Repair::of(
                scene,
                Exchange::of(view.trace(), root, view.position),
            )))),
            Subject::Suspicion(_) => {
                Suspicion::of_subject(scene).filter(|it| !it.observers.is_empty()).map(Self::Detection)
            }
            Subject::Recovery(_) => Some(Self::Recovery(scene.tidings())),
            Subject::Rebalance(_) | Subject::Cluster => Some(scene.movement(scene.change_begun()?))
                .filter(|it| it.has_data && !it.ranges.is_empty() && it.phase(view) != Phase::Aborted)
                .map(Self::Transfer),
            Subject::Request(_) | Subject::Workload | Subject::Handoff(_) => None,
        }
    }

    /// The messages that get a bold line.
    pub(super) fn messages(&self, view: &View<'_>) -> Vec<MessageId> {
        match self {
            Self::Repair(repair) => repair.messages(view),
            Self::Detection(_) | Self::Recovery(_) => Vec::new(),
            Self::Transfer(movement) => transfer::batches(view, movement),
        }
    }

    /// The links of a repair's other exchanges.
    pub(super) fn pale_links(&self) -> Vec<Link> {
        if let Self::Repair(repair) = self { repair.other_links() } else { Vec::new() }
    }

    /// Each node that suspects the watched one, with the latter.
    pub(super) fn suspicions(&self) -> Vec<(NodeId, NodeId)> {
        let Self::Detection(beliefs) = self else { return Vec::new() };
        beliefs.observers.iter().filter(|it| !it.up).map(|it| (it.node, beliefs.member)).collect()
    }

    pub(super) fn belt(&self, view: &View<'_>) -> Belt {
        match self {
            Self::Repair(repair) => repair.belt(view),
            Self::Detection(_) | Self::Recovery(_) => Belt::of_filler(view),
            Self::Transfer(movement) => transfer::belt(view, movement),
        }
    }

    /// The heading above the diagram. It leaves out what the diagram says.
    pub(super) fn heading(&self, view: &View<'_>, usual: Heading) -> Heading {
        match self {
            Self::Repair(repair) => repair.heading(view, usual),
            Self::Detection(_) | Self::Recovery(_) => usual,
            Self::Transfer(movement) => transfer::heading(view, movement, usual),
        }
    }

    /// The forms of the diagram, the fullest first.
    pub(super) fn diagrams(&self, view: &View<'_>, width: f64, place: Place) -> Vec<Row> {
        match self {
            Self::Repair(repair) => repair.diagrams(view, width, place),
            Self::Detection(beliefs) => detection::diagrams(view, beliefs, width),
            Self::Recovery(tidings) => recovery::diagrams(view, tidings, width),
            Self::Transfer(movement) => transfer::diagrams(view, movement, width, place),
        }
    }

    /// The diagram as sentences, for the text alternative.
    pub(super) fn describe(&self, view: &View<'_>) -> Vec<String> {
        match self {
            Self::Repair(repair) => repair.describe(view),
            Self::Detection(beliefs) => detection::describe(view, beliefs),
            // The sentences for the ring's arrows and labels say the same.
            Self::Recovery(_) => Vec::new(),
            Self::Transfer(movement) => transfer::describe(view, movement),
        }
    }
}
