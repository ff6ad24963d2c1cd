//! A drag of a key or a node, and a line across the ring: the picture while the hand moves.

use super::Stage;
use crate::Session;
use ringside_core::{NodeId, Time};
use ringside_scene::{Gesture, Movable, Scene, Selection, Story, View};
use ringside_sim::{Act, Recording, ScenarioFile, Snapshot};
use std::rc::Rc;

/// What a release would do.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Drag {
    /// Move a key or a node to a whole position.
    Move(Movable, u64),
    /// Cut these nodes off.
    Cut(Vec<NodeId>),
}

/// A cluster without data on which a gesture is already carried out.
#[derive(Debug)]
pub(crate) struct Sketch {
    gesture: Gesture,
    recording: Recording,
    snapshot: Snapshot,
    story: Story,
    selection: Selection,
}

impl Sketch {
    pub(crate) fn show<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let Self { recording, snapshot, selection, .. } = self;
        let view = View { recording, snapshot, position: snapshot.position, now: snapshot.at, selection };
        self.story.show(&view, false, |scene| look(&scene.during(self.gesture)))
    }
}

impl Session {
    pub(crate) fn drag(&mut self, drag: Option<Drag>) {
        self.skip_to_outcome();
        self.pause();
        let selection = self.selection(&Selection::default());
        match drag {
            Some(Drag::Move(what, position)) => self.sketch_move(&what, position, &selection),
            Some(Drag::Cut(side)) => self.sketch_cut(side, &selection),
            None => self.following_key(Self::end_sketch),
        }
    }

    /// Shows the ring with a key or a node at a whole position, in place of the run. A position that is taken changes nothing.
    /// `selection` is that of the run.
    pub fn sketch_move(&mut self, what: &Movable, position: u64, selection: &Selection) {
        let snapshot = self.snapshot();
        let ring = snapshot.plan.ring();
        let gesture = match what {
            Movable::Key(key) => Some(Gesture::Key(ring.position(key))),
            Movable::Node(node) => Gesture::of_node(ring, *node),
            _ => None,
        };
        if let Some((gesture, file)) = gesture.zip(self.with_moved(what, position)) {
            self.sketch(gesture, &file, None, selection);
        }
    }

    /// Shows the ring with these nodes cut off, in place of the run.
    pub fn sketch_cut(&mut self, side: Vec<NodeId>, selection: &Selection) {
        let file = self.recording().file().clone();
        self.sketch(Gesture::Cut, &file, Some(Act::Partition(vec![side])), selection);
    }

    /// Shows the run again.
    pub fn end_sketch(&mut self) {
        if self.is_sketching() {
            self.set_stage(Stage::Run);
        }
    }

    /// Whether a sketch is shown in place of the run.
    pub const fn is_sketching(&self) -> bool {
        matches!(self.stage, Stage::Dragging(_))
    }

    fn sketch(&mut self, gesture: Gesture, file: &ScenarioFile, act: Option<Act>, selection: &Selection) {
        let now = self.snapshot();
        // A new cluster has all its nodes as members, so it cannot stand for one that lacks some.
        if now.plan.members().len() != file.setup().names.len() {
            return;
        }
        let mut setup = file.setup().clone();
        setup.joiners = 0;
        setup.config = now.config.clone();
        let mut recording = Recording::open(file.cluster(setup), Vec::new());
        let position = u64::from(act.is_some());
        if let Some(act) = act {
            match recording.branch(0, Time::ZERO, act) {
                Ok(cut) => recording = cut,
                Err(why) => return self.warn(&why),
            }
        }
        self.end_comparison();
        self.end_tour();
        let key = self.scene(selection, |scene| scene.view().key().cloned());
        self.set_stage(Stage::Dragging(Rc::new(Sketch {
            gesture,
            snapshot: recording.snapshot(position),
            story: Story::of(&recording),
            selection: Selection { key, ..Selection::default() },
            recording,
        })));
    }
}
