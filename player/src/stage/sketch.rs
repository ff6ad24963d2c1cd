//! The picture during a gesture: while a key or a node is dragged, or a line is drawn across the ring.

use crate::run::Run;
use ringside_core::ring::{Change, OptionError};
use ringside_core::{Key, NodeId, Plan, Time};
use ringside_scene::{Gesture, Movable, Scene, Selection, Story, View};
use ringside_sim::{Act, NodeState, Recording, ScenarioFile, Snapshot};

/// What a release would do.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// The sketch of a drag. `None` if the position is taken. The error is a warning for the visitor.
    pub(crate) fn of(run: &Run, drag: Drag) -> Result<Option<Self>, String> {
        match drag {
            Drag::Move(what, position) => {
                let snapshot = run.snapshot();
                let gesture = match &what {
                    Movable::Key(key) => Some(Gesture::Key(snapshot.plan.ring().position(key))),
                    Movable::Node(node) => Gesture::of_node(snapshot.plan.ring(), *node),
                };
                match gesture.zip(with_moved(run.recording().file(), &what, position).ok()) {
                    Some((gesture, file)) => Self::on_ring_of(run, &file, gesture, None).map(Some),
                    None => Ok(None),
                }
            }
            Drag::Cut(side) => {
                Self::on_ring_of(run, run.recording().file(), Gesture::Cut, Some(Act::Partition(vec![side])))
                    .map(Some)
            }
        }
    }

    fn on_ring_of(
        run: &Run,
        file: &ScenarioFile,
        gesture: Gesture,
        act: Option<Act>,
    ) -> Result<Self, String> {
        let now = run.snapshot();
        let mut setup = file.setup().clone();
        setup.joiners = 0;
        setup.config = now.config.clone();
        let mut recording = Recording::open(setup.into(), Vec::new());
        let position = u64::from(act.is_some());
        if let Some(act) = act {
            recording = recording.branch(0, Time::ZERO, act)?;
        }
        Ok(Self {
            gesture,
            snapshot: with_members_of(&now.plan, recording.snapshot(position)),
            story: Story::of(&recording),
            selection: Selection::default(),
            recording,
        })
    }

    /// The same sketch, with the replicas of this key marked.
    pub(crate) fn about(self, key: Option<Key>) -> Self {
        Self { selection: Selection { key, ..Selection::default() }, ..self }
    }

    pub(crate) fn show<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let Self { recording, snapshot, selection, .. } = self;
        let view = View { recording, snapshot, position: snapshot.position, now: snapshot.at, selection };
        self.story.show(&view, false, |scene| look(&scene.during(self.gesture)))
    }
}

/// A new cluster has all its nodes as members. This takes those off its ring that `plan` lacks.
fn with_members_of(plan: &Plan, mut new: Snapshot) -> Snapshot {
    let mut departures = Vec::new();
    for node in new.plan.members().iter().filter(|node| !plan.has(**node)) {
        new.nodes[node.index()].state = NodeState::Left;
        departures.push(Change::Leave(*node));
    }
    new.plan = Plan::founded(new.plan.ring().after(&departures).into(), new.plan.replicas()).into();
    new
}

pub(crate) fn name_of<'a>(file: &'a ScenarioFile, what: &'a Movable) -> Result<&'a str, String> {
    let name = match what {
        Movable::Key(key) => Some(key.as_str()),
        Movable::Node(node) => file.setup().names.get(node.index()).map(String::as_str),
    };
    name.ok_or_else(|| "only a key or a node of this cluster can move".to_owned())
}

/// The file with a key or a node at a whole position. The error is a clause that says why the ring refuses that.
pub(crate) fn with_moved(file: &ScenarioFile, what: &Movable, position: u64) -> Result<ScenarioFile, String> {
    let options = file.ring_options().clone();
    let moved = if let Movable::Key(key) = what {
        options.with_key(key.clone(), position)
    } else {
        let name = name_of(file, what)?;
        options.for_nodes(&|other| other != name).with_token(name, position)
    };
    match moved {
        Ok(moved) => Ok(file.with_ring_options(moved)),
        Err(OptionError::Taken(..)) => Err("another node has its token there".to_owned()),
        Err(error) => Err(error.to_string()),
    }
}
