//! A drag of a key or a node, and a line across the ring: the picture while the hand moves, and the action on release.

use super::Session;
use super::other_rings::Varied;
use ringside_core::{NodeId, Time};
use ringside_scene::{Gesture, Movable, Scene, Selection, Story, View};
use ringside_sim::{Act, Recording, ScenarioFile, Snapshot};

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
        self.sketches += u64::from(self.sketch.take().is_some());
    }

    /// A number that changes whenever a sketch appears, changes or goes.
    pub const fn sketch_revision(&self) -> u64 {
        self.sketches
    }

    /// Whether a sketch is shown in place of the run.
    pub const fn is_sketching(&self) -> bool {
        self.sketch.is_some()
    }

    /// Repeats the run with a key or a node at a whole position. Consecutive moves of the same one leave one branch.
    pub fn repeat_with_moved(&mut self, what: &Movable, position: u64) {
        self.end_sketch();
        let Some((name, file)) = self.name_of(what).zip(self.with_moved(what, position)) else {
            return self.warn("Another node has its token there.");
        };
        let name = format!("{name} at {}", file.ring_options().number(position));
        self.vary(Varied::Position(what.clone()), name, file);
    }

    fn name_of(&self, what: &Movable) -> Option<String> {
        match what {
            Movable::Key(key) => Some(key.as_str().to_owned()),
            Movable::Node(node) => Some(self.recording().setup().name(*node).to_owned()),
            _ => None,
        }
    }

    /// The run's file with that position; `None` if the ring refuses it.
    fn with_moved(&self, what: &Movable, position: u64) -> Option<ScenarioFile> {
        let file = self.recording().file();
        let options = file.ring_options().clone();
        let moved = if let Movable::Key(key) = what {
            options.with_key(key.clone(), position)
        } else {
            let name = self.name_of(what)?;
            options.for_nodes(&|other| other != name).with_token(&name, position)
        };
        Some(file.with_ring_options(moved.ok()?))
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
        let key = self.run.view(self.run.spot(), selection, |view| {
            self.run.story().show(view, false, |scene| scene.view().key().cloned())
        });
        self.sketch = Some(Sketch {
            gesture,
            snapshot: recording.snapshot(position),
            story: Story::of(&recording),
            selection: Selection { key, ..Selection::default() },
            recording,
        });
        self.sketches += 1;
    }
}
