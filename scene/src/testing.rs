//! Small runs for the tests of this crate.

use crate::draw::mark::{Anchor, Mark, Shape};
use crate::story::Story;
use crate::views::StageView;
use crate::{Selection, Size, View};
use ringside_core::{Config, Key, Kind, NodeId, Span, Time, Value};
use ringside_sim::{
    Act, Carried, Delay, Delays, Network, Operation, OperationKind, Recording, Scenario, Setup, Snapshot,
    Step, When, scenario,
};

/// A run that has ended, and pictures of it.
pub(crate) struct Run {
    pub(crate) recording: Recording,
    pub(crate) selection: Selection,
}

impl Run {
    /// Runs these actions on `setup`, each at its millisecond.
    pub(crate) fn of(setup: Setup, acts: Vec<(u64, Act)>) -> Self {
        Self::until(None, setup, acts)
    }

    /// Like `of`, but runs for `millis` milliseconds if given.
    pub(crate) fn until(millis: Option<u64>, setup: Setup, acts: Vec<(u64, Act)>) -> Self {
        let step = |(at, act)| Step { when: When::At(ms(at)), act, say: None };
        let steps = acts.into_iter().map(step).collect();
        let until = millis.map(Span::from_millis);
        let mut recording = Recording::new(Scenario { setup, until, steps, ..Scenario::default() });
        recording.run_to_end();
        Self { recording, selection: Selection::default() }
    }

    /// Runs a scenario file.
    pub(crate) fn of_file(text: &str) -> Self {
        let mut recording = Recording::open(ringside_sim::ScenarioFile::parse(text).unwrap(), Vec::new());
        recording.run_to_end();
        Self { recording, selection: Selection::default() }
    }

    /// The view after `position` events, at the moment of the last of them.
    pub(crate) fn at<T>(&self, position: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
        self.between(position, self.recording.trace().time_of(position), look)
    }

    /// The view after `position` events, at another moment.
    pub(crate) fn between<T>(&self, position: u64, now: Time, look: impl FnOnce(&View<'_>) -> T) -> T {
        let snapshot: Snapshot = self.recording.snapshot(position);
        let selection = &self.selection;
        look(&View { recording: &self.recording, snapshot: &snapshot, position, now, selection })
    }

    pub(crate) fn end(&self) -> u64 {
        self.recording.len()
    }
}

/// The still layer of a view, as the page draws it.
pub(crate) fn still(view: &View<'_>, shown: StageView, size: Size) -> Vec<Mark> {
    Story::of(view.recording).show(view, false, |scene| shown.still(scene, size).marks)
}

/// The moving layer of a view, as the page draws it.
pub(crate) fn moving(view: &View<'_>, shown: StageView, size: Size) -> Vec<Mark> {
    Story::of(view.recording).show(view, false, |scene| shown.moving(scene, size).marks)
}

/// Two gets through A that ask only the replicas that they need, of A, B and C. B is down during the second.
pub(crate) fn needed_reads() -> Run {
    Run::of_file(
        "ringside = 1
        data = { k = 'v' }
        ring = { tokens = { A = 10, B = 30, C = 50 }, keys.k = 99 }
        cluster = { gossip = 'off', anti_entropy = 'off', read_fanout = 'needed' }
        step = [{ get = { id = 'first', key = 'k', via = 'A' } }, { crash = 'B' },
                { get = { id = 'second', key = 'k', via = 'A' } }]",
    )
}

/// A stale read: with R = W = 1 and the writes lost, a put is only at its coordinator, and another node answers the get. The
/// actions in `then` follow.
pub(crate) fn stale_read(then: Vec<(u64, Act)>) -> Run {
    let walk = walk();
    let config = Config { r: 1, w: 1, ..Config::bare() };
    let mut acts = vec![
        (0, Act::Drop { matcher: any(Kind::Write), count: 2 }),
        (1, put("w1", walk[0], "milk")),
        (500, get("r1", walk[1])),
    ];
    acts.extend(then);
    Run::of(Setup { config, ..setup() }, acts)
}

pub(crate) fn ms(millis: u64) -> Time {
    Time::from_micros(millis * 1_000)
}

/// The default cluster, with a different fixed delay for writes, acks, reads, replies and other messages.
pub(crate) fn setup() -> Setup {
    let fixed = |millis| Delay::Fixed(Span::from_millis(millis));
    let delay = Delays { write: fixed(4), ack: fixed(2), read: fixed(3), reply: fixed(5), other: fixed(1) };
    Setup { network: Network { delay, ..Network::default() }, ..Setup::bare() }
}

pub(crate) fn key() -> Key {
    Key::new("cart")
}

/// All five nodes, in the preference order of [`key`].
pub(crate) fn walk() -> Vec<NodeId> {
    setup().ring().preference(&key(), 5)
}

fn request(id: &str, client: &str, via: NodeId, kind: OperationKind) -> Act {
    Act::Operation(Operation {
        id: id.into(),
        client: client.into(),
        via,
        chooses_node: false,
        key: key(),
        kind,
    })
}

pub(crate) fn put(id: &str, via: NodeId, value: &str) -> Act {
    request(id, "alice", via, OperationKind::Put { value: Value::new(value), context: Carried::Session })
}

pub(crate) fn get(id: &str, via: NodeId) -> Act {
    request(id, "bob", via, OperationKind::Get)
}

pub(crate) fn delete(id: &str, via: NodeId) -> Act {
    request(id, "alice", via, OperationKind::Delete { context: Carried::Session })
}

pub(crate) fn any(kind: Kind) -> ringside_sim::Matcher {
    ringside_sim::Matcher { kind: Some(kind), ..Default::default() }
}

/// A text mark's string, and its left, right, top and bottom edges. It uses 90 % of the estimated width, since the
/// estimate tends to be too large.
pub(crate) fn extent(mark: &Mark) -> Option<(&str, [f64; 4])> {
    let Shape::Text { at, text, lettering } = &mark.shape else { return None };
    let width = lettering.width(text) * 0.9;
    let left = match lettering.anchor {
        Anchor::Start => at.x,
        Anchor::Middle => at.x - width / 2.0,
        Anchor::End => at.x - width,
    };
    Some((text, [left, left + width, at.y - lettering.size * 0.4, at.y + lettering.size * 0.4]))
}

/// The beginning of every built-in scenario.
pub(crate) fn builtin() -> impl Iterator<Item = (&'static str, Run)> {
    scenario::builtins().map(|(name, text)| {
        let mut recording =
            Recording::open(ringside_sim::ScenarioFile::parse(text).expect("it is right"), Vec::new());
        recording.run(1_500);
        (name, Run { recording, selection: Selection::default() })
    })
}

/// The beginning of some random scenarios, with their faults, workloads and membership changes.
pub(crate) fn random() -> impl Iterator<Item = (&'static str, Run)> {
    (0..16).map(|seed| {
        let mut recording = Recording::new(ringside_sim::explore::draw::scenario(seed));
        recording.run(1_500);
        ("a random scenario", Run { recording, selection: Selection::default() })
    })
}

/// Whether two texts overlap by more than a pixel.
pub(crate) fn overlap(one: &[f64; 4], two: &[f64; 4]) -> bool {
    one[1] > two[0] + 1.0 && two[1] > one[0] + 1.0 && one[3] > two[2] + 1.0 && two[3] > one[2] + 1.0
}
