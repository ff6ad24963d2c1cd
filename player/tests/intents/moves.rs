//! What a visitor can do, as values that are easy to draw, to shrink and to read in a failure.

use proptest::prelude::*;
use proptest::sample::select;
use ringside_core::{Key, Level, NodeId, Span};
use ringside_player::{Action, Drag, Intent, Quorum, Request, RingChange, Seek, Session, Setting, Until};
use ringside_scene::{Experiment, Movable, Selection, StageView};
use ringside_sim::challenge::Tunable;
use ringside_sim::{Act, ConfigChange, ScenarioFile, Workload};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Move {
    Get,
    /// Sends a get to this node.
    GetVia(u32),
    PutVia(u32, &'static str),
    Repair(u32),
    Put(&'static str),
    Miss,
    Type(&'static str),
    Crash(u32),
    Restart(u32),
    RestartEmpty(u32),
    Slow(u32),
    SpeedUp(u32),
    Remove(u32),
    Rejoin(u32),
    /// Cuts off the nodes up to this one.
    Cut(u32),
    Heal,
    Slide(Quorum, u32),
    Sloppy(bool),
    DragKey(u64),
    DragNode(u32, u64),
    /// A drag that a second finger cancels.
    Pinch,
    Tokens(u32),
    Try(Experiment),
    /// Presses *Run traffic*, for a thinner workload than the page's, or *Stop*.
    Traffic,
    Compare,
    Undo,
    StartOver,
    Go(Seek),
    /// Lets this many frames pass.
    Wait(u32),
    Tab(&'static str),
    Guarantees,
    Select(u32),
    /// Closes a node's menu.
    Deselect,
    Workbench(bool),
    /// Chooses the level `one` and no context.
    Override,
    Reload,
    NextInLesson,
    Answer(u32),
    SolveTask,
    Tune(u32),
}

pub(crate) fn any(file: &ScenarioFile) -> impl Strategy<Value = Move> {
    use Experiment::{AddNode, Crash, Heal, Race, ReadRepair, Repair, Restart, Split};
    let own = if file.scenario().lesson.is_some() {
        vec![
            Move::Go(Seek::NextStop),
            Move::Go(Seek::Stop(1)),
            Move::Go(Seek::Stop(4)),
            Move::Go(Seek::PreviousStop),
            Move::Go(Seek::NextSlide),
            Move::Go(Seek::PreviousSlide),
            Move::NextInLesson,
            Move::NextInLesson,
            Move::Answer(1),
            Move::SolveTask,
        ]
    } else if file.challenge().is_some() {
        (1..5).map(Move::Tune).collect()
    } else {
        [
            Seek::Next,
            Seek::Next,
            Seek::Back(None),
            Seek::Back(None),
            Seek::Start,
            Seek::Timeline(0.3),
            Seek::Timeline(1.5),
        ]
        .map(Move::Go)
        .to_vec()
    };
    let node = || 0..5_u32;
    let position = || (0..20_u64).prop_map(|step| step * 5);
    prop_oneof![
        6 => select(vec![Move::Get, Move::Put("tea"), Move::Put("jam")]),
        1 => prop_oneof![node().prop_map(Move::GetVia), node().prop_map(|node| Move::PutVia(node, "oats")), node().prop_map(Move::Repair)],
        2 => select(vec!["dog", "cart", "hat", ""]).prop_map(Move::Type),
        4 => prop_oneof![3 => node().prop_map(Move::Crash), 1 => node().prop_map(Move::Restart), 2 => (0..3_u32).prop_map(Move::Cut), 1 => Just(Move::Heal)],
        5 => (select(vec![Quorum::R, Quorum::R, Quorum::W, Quorum::N]), 1..5_u32).prop_map(|(which, to)| Move::Slide(which, to)),
        1 => proptest::bool::ANY.prop_map(Move::Sloppy),
        2 => position().prop_map(Move::DragKey),
        1 => (0..2_u32, position()).prop_map(|(node, to)| Move::DragNode(node, to)),
        1 => select(vec![Move::Pinch, Move::Tokens(2), Move::Tokens(4)]),
        2 => select(vec![Race, ReadRepair, Crash, Restart, Split, Heal, Repair, AddNode]).prop_map(Move::Try),
        2 => Just(Move::Miss),
        2 => Just(Move::Compare),
        4 => Just(Move::Undo),
        1 => Just(Move::StartOver),
        5 => select(own),
        2 => select(vec![Move::Go(Seek::Play), Move::Go(Seek::Pause), Move::Wait(3), Move::Wait(40)]),
        2 => select(vec![Move::Tab(""), Move::Tab("ring"), Move::Tab("quorum"), Move::Tab("sequence"), Move::Tab("merkle"), Move::Guarantees]),
        2 => prop_oneof![3 => node().prop_map(Move::Select), 1 => Just(Move::Deselect)],
        3 => of_menu(),
        3 => select(vec![Move::Workbench(true), Move::Workbench(false), Move::Override]),
        2 => Just(Move::Reload),
    ]
}

/// The moves that make a node slow, empty or a former member, and those that end that.
pub(crate) fn of_menu() -> impl Strategy<Value = Move> {
    let moves =
        [Move::Slow, Move::Slow, Move::SpeedUp, Move::Remove, Move::Remove, Move::Rejoin, Move::RestartEmpty];
    select(moves.into_iter().flat_map(|kind| (0..5).map(kind)).collect::<Vec<_>>())
}

impl Move {
    /// The intents that the page sends for it; none where the page has no such control.
    pub(crate) fn intents(self, session: &Session) -> Vec<Intent> {
        let one = |action: Action| vec![action.into()];
        let via =
            |request: Request, node| one(Action::Ask(request.near(session.client_at(node), vec![node])));
        let has_ring =
            session.is_playground() && session.comparison().is_none() && !session.shows_guarantees();
        let gesture = |drag: Drag, release: Option<Action>| {
            let intents = [Intent::Touch(None), Intent::Drag(Some(drag)), Intent::Drag(None)];
            intents.into_iter().chain(release.map(Intent::from)).filter(|_| has_ring).collect()
        };
        let drag = |what: Movable, to| {
            gesture(Drag::Move(what.clone(), to), Some(Action::Ring(RingChange::Move(what, to))))
        };
        match self {
            Self::Get => one(Action::Ask(Request::get(session.key()))),
            Self::GetVia(node) => via(Request::get(session.key()), NodeId(node)),
            Self::PutVia(node, value) => via(Request::put(session.key(), value), NodeId(node)),
            Self::Repair(node) => one(Action::Act(Act::Repair(NodeId(node)))),
            Self::Put(value) => one(Action::Ask(Request::put(session.key(), value))),
            Self::Miss if has_ring => one(Action::MissWrite(Request::put(session.key(), "honey"))),
            Self::Type(key) => vec![Intent::TypeKey(key.to_owned())],
            Self::Crash(node) => one(Action::Act(Act::Crash(NodeId(node)))),
            Self::Restart(node) => one(Action::Act(Act::Restart(NodeId(node)))),
            Self::RestartEmpty(node) => one(Action::Act(Act::Wipe(NodeId(node)))),
            Self::Slow(node) => one(Action::SlowDown(NodeId(node))),
            Self::SpeedUp(node) => one(Action::Act(Act::Slow { node: NodeId(node), factor: 1 })),
            Self::Remove(node) => one(Action::Remove(NodeId(node))),
            Self::Rejoin(node) => one(Action::Rejoin(NodeId(node))),
            Self::Deselect => vec![Intent::Touch(None)],
            Self::Cut(last) => one(Action::Act(Act::Partition(vec![(0..=last).map(NodeId).collect()]))),
            Self::Heal => one(Action::Act(Act::Heal)),
            Self::Slide(which, to) => {
                vec![Intent::Slide(Some((which, to))), Action::Set(Setting::Quorum(which, to)).into()]
            }
            Self::Sloppy(is_sloppy) => one(Action::Set(sloppy(is_sloppy))),
            Self::DragKey(to) => {
                shown_key(session).map(|key| drag(Movable::Key(key), to)).unwrap_or_default()
            }
            Self::DragNode(node, to) => drag(Movable::Node(NodeId(node)), to),
            Self::Pinch => gesture(Drag::Cut(vec![NodeId(0)]), None),
            Self::Tokens(tokens) if has_ring => one(Action::Ring(RingChange::Tokens(tokens))),
            Self::Try(experiment) => {
                one(Action::Experiment(experiment, session.key().to_owned(), Until::FirstStop))
            }
            Self::Traffic if session.runs_traffic() => one(Action::Act(Act::StopWorkloads)),
            Self::Traffic => {
                one(Action::RunTraffic(Workload { rate: 20, lasts: Span::from_secs(6), ..Session::TRAFFIC }))
            }
            Self::Compare if session.comparison().is_some() => one(Action::EndComparison),
            Self::Compare => one(Action::Compare(None)),
            Self::Undo => vec![Intent::Undo],
            Self::StartOver => one(Action::StartOver),
            Self::Go(seek) => vec![seek.into()],
            Self::Tab(name) => vec![Intent::View(StageView::named(name))],
            Self::Guarantees => vec![Intent::Guarantees],
            Self::Select(node) => vec![Intent::Touch(Some(NodeId(node)))],
            Self::Workbench(is_open) => vec![Intent::Workbench(is_open)],
            Self::Override => {
                let mut sender = session.sender();
                sender.level = Some(Level::One);
                sender.is_blind = true;
                vec![Intent::Sender(sender)]
            }
            Self::NextInLesson => vec![Intent::NextInLesson],
            Self::Answer(choice) => vec![Intent::Answer(choice)],
            Self::SolveTask => one(Action::SolveTask(session.lesson_step().saturating_sub(1))),
            Self::Tune(to) => one(Action::Tune(Tunable::R, to.to_string())),
            Self::Miss | Self::Tokens(_) | Self::Wait(_) | Self::Reload => Vec::new(),
        }
    }
}

fn sloppy(is_sloppy: bool) -> Setting {
    let quorum = if is_sloppy { ringside_core::Quorum::Sloppy } else { ringside_core::Quorum::Strict };
    Setting::Named(
        "Quorum".to_owned(),
        format!("{quorum:?}"),
        ConfigChange { quorum: Some(quorum), ..ConfigChange::default() },
    )
}

/// The key whose replicas the picture marks.
pub(crate) fn shown_key(session: &Session) -> Option<Key> {
    session.scene(&session.selection(&Selection::default()), |scene| scene.view().key().cloned())
}

pub(crate) fn caption(session: &Session) -> String {
    session.caption(&session.selection(&Selection::default())).whole()
}
