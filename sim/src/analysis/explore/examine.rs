//! Runs a scenario and checks every property that its configuration guarantees.

use super::exchange::left_unequal;
use super::needless::needless_failure;
use super::read_back::contradiction;
use super::rest::unrest;
use crate::check::Judgement;
use crate::history::trace::{Loss, What};
use crate::model::claim::{Claim, Verdict};
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use crate::support::rng::{Purpose, Rng};
use crate::world::World;
use ringside_core::{Note, Span, Wake};
use std::any::Any;
use std::collections::BTreeMap;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A failure of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Break {
    /// A guaranteed property is violated.
    Claim(Claim, String),
    /// The run was still not quiet long after the last fault, and ended only at its maximum duration.
    Unrest(String),
    /// A request failed needlessly.
    Needless(String),
    /// A panic, such as a failed assertion of an invariant, stopped the run.
    Panic(String),
    /// The same scenario ran differently a second time.
    Repeat,
    /// Seeking back to this position gave a different state than the run had there.
    Seek(u64),
}

/// The results of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Examined {
    /// The failure; `None` if all guarantees held.
    pub broken: Option<Break>,
    /// How long it took, in simulated time.
    pub simulated: Span,
    /// How many events it had.
    pub(crate) events: u64,
    /// Counts of actions, lost messages and some other events, by name.
    pub hits: BTreeMap<&'static str, u64>,
    /// The verdict on every property at the end.
    pub judgements: Vec<Judgement>,
}

/// How much of a scenario was run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// All of it.
    Complete,
    /// The run stopped early, so the rest of the scenario is unchecked.
    Incomplete,
}

impl Break {
    /// Whether it is the same kind of failure, whatever the details.
    #[must_use]
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Claim(one, _), Self::Claim(another, _)) => one == another,
            (Self::Panic(one), Self::Panic(another)) => one == another,
            _ => std::mem::discriminant(self) == std::mem::discriminant(other),
        }
    }

    /// The name of the property, or a word for any other kind of failure.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Claim(claim, _) => claim.name(),
            Self::Needless(_) => "needless failure",
            Self::Unrest(_) => "does not come to rest",
            Self::Panic(_) => "panic",
            Self::Repeat => "repeat",
            Self::Seek(_) => "seek",
        }
    }
}

impl fmt::Display for Break {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Claim(claim, why) => write!(f, "{} is violated: {why}", claim.name()),
            Self::Needless(why) => write!(f, "a request failed needlessly: {why}"),
            Self::Unrest(why) => write!(f, "the run does not come to rest: {why}"),
            Self::Panic(message) => write!(f, "the run stopped: {message}"),
            Self::Repeat => f.write_str("a second run of the same scenario went another way"),
            Self::Seek(position) => write!(f, "going back to event {position} led somewhere else"),
        }
    }
}

/// Runs a file to its end and checks it. If `thorough`, also checks that a second run and a seek give the same results.
///
/// The run has the same memory limit as any other, so that [`audit`] gives the same result for a run of the same file.
#[must_use]
pub fn examine(file: &ScenarioFile, thorough: bool) -> (Examined, Extent) {
    let run = || {
        let mut recording = Recording::open(file.clone(), Vec::new());
        recording.run_to_end();
        let judgements = recording.judge(recording.len());
        let examined = Examined {
            broken: first_failure(&recording, &judgements, thorough),
            simulated: recording.ended().since(ringside_core::Time::ZERO),
            events: recording.len(),
            hits: hits(&recording),
            judgements,
        };
        (examined, if recording.is_cut_short() { Extent::Incomplete } else { Extent::Complete })
    };
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|panic| {
        let examined = Examined {
            broken: Some(Break::Panic(message(panic.as_ref()))),
            simulated: Span::ZERO,
            events: 0,
            hits: BTreeMap::new(),
            judgements: Vec::new(),
        };
        (examined, Extent::Incomplete)
    })
}

/// The first failure of a finished run, by all checks of the swarm: guaranteed properties, liveness, reading every key
/// back, single exchanges, and determinism. This is what `ringside run --strict` adds. Manual actions exempt a run from the last check.
#[must_use]
pub fn audit(recording: &Recording) -> Option<Break> {
    first_failure(recording, &recording.judge(recording.len()), recording.acts().is_empty())
}

fn first_failure(recording: &Recording, judgements: &[Judgement], thorough: bool) -> Option<Break> {
    // A run that has used up its memory has none left for a second copy of the cluster.
    let thorough = thorough && !recording.is_cut_short();
    owed_and_broken(judgements)
        .or_else(|| outside_the_exceptions(recording, judgements))
        .or_else(|| unrest(recording).map(Break::Unrest))
        .or_else(|| {
            let why = needless_failure(recording.setup(), recording.trace())?;
            Some(Break::Needless(why))
        })
        .or_else(|| contradiction(recording, judgements).map(|why| Break::Claim(Claim::NoLostWrites, why)))
        .or_else(|| left_unequal(recording).map(|why| Break::Claim(Claim::Convergence, why)))
        .or_else(|| if thorough { repeats_and_seeks(recording) } else { None })
}

fn owed_and_broken(judgements: &[Judgement]) -> Option<Break> {
    let broken = judgements.iter().find(|checked| checked.owed && checked.verdict == Verdict::Broken)?;
    Some(Break::Claim(broken.claim, broken.why.clone()))
}

/// A violation of a property that the settings guarantee, although none of its exceptions has occurred.
fn outside_the_exceptions(recording: &Recording, judgements: &[Judgement]) -> Option<Break> {
    let mut violated = judgements.iter().filter(|checked| checked.verdict == Verdict::Broken).peekable();
    violated.peek()?;
    let end = recording.snapshot(recording.len());
    let broken = violated.find(|checked| recording.guarantee(checked.claim, &end).is_intact())?;
    Some(Break::Claim(broken.claim, format!("{} That is none of those exceptions.", broken.why)))
}

fn repeats_and_seeks(recording: &Recording) -> Option<Break> {
    // The second run records no trace, which would double the memory.
    let mut again = World::open(recording.file()).0;
    let mut digest_at = |position| {
        while again.position() < position && again.step(None) {}
        again.digest()
    };
    // The position depends on the seed alone, so that a failure can be reproduced.
    let seed = recording.setup().seed;
    let position = Rng::new(seed, Purpose::Scenario).below(recording.len() + 1);
    if recording.digest_at(position) != digest_at(position) {
        return Some(Break::Seek(position));
    }
    (digest_at(recording.len()) != recording.digest()).then_some(Break::Repeat)
}

fn hits(recording: &Recording) -> BTreeMap<&'static str, u64> {
    let mut hits = BTreeMap::new();
    for event in recording.trace().events() {
        if event.notes.iter().any(|note| matches!(note, Note::HintWithheld { .. })) {
            *hits.entry("write past the hint window").or_default() += 1;
        }
        let name = match &event.what {
            What::Act { act, .. } => act.name(),
            What::Lost(_, loss) => lost(*loss),
            What::GaveUp(_) => "client gave up",
            What::Expired(..) => "request expired",
            What::Asked(..) => "request of a workload",
            What::Queued(_) | What::RequestQueued(..) => "waited for a busy node",
            What::RequestShed(..) => "request shed",
            What::Waits(_) => "waited for a paused node",
            What::Woke(_, Wake::SlowRead(_)) => "speculative retry",
            What::Woke(_, Wake::SecondPass) => "second pass of a repair",
            What::Delivered(_) | What::Woke(..) | What::Took(..) => continue,
        };
        *hits.entry(name).or_default() += 1;
    }
    hits
}

fn message(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no reason given").to_owned()
}

/// The name of a kind of loss. It is marked as a loss, since actions are counted in the same list.
const fn lost(why: Loss) -> &'static str {
    match why {
        Loss::Chance => "lost by chance",
        Loss::Cut => "lost to a cut",
        Loss::Dropped => "lost to a drop",
        Loss::Corrupted => "lost to a wrong checksum",
        Loss::Down => "lost to a node down",
        Loss::Shed => "lost to overload",
        Loss::Expired => "lost to expiry",
    }
}
