//! Decides whether a property is guaranteed for every run that a search could generate.
//!
//! The checkers decide that for one run only. So they are given a run with requests in every datacenter and the worst allowed
//! fault. Whatever they excuse case by case is either ruled out here for the whole fault class, or stated as an assumption.

use super::draw::{CLIENTS, put, request};
use super::lab::Lab;
use super::plan::{Move, Wait};
use super::{Fault, Goal};
use crate::act::{Act, OperationKind};
use crate::check::{self, Claim, Evidence};
use crate::preset::Store;
use crate::spelling::value::MAX_SPAN;
use crate::vocabulary::lasting;
use crate::world::Detail;
use ringside_core::{Counters, Level, NodeId, Quorum, ReadRepair, Tombstones, Versions};

/// What the rules say about one goal.
pub(super) struct Ruling {
    /// Why it is guaranteed, with its assumptions, or why not: a clause.
    pub(super) guarantee: Result<String, String>,
    /// What a guarantee rests on besides the settings: clauses.
    pub(super) assumptions: Vec<String>,
    /// Why a search cannot find the only violation that the rules allow: a sentence.
    pub(super) unsearchable: Option<String>,
}

/// A way in which a property can fail, and the period that has to pass for it.
type Exception = (&'static str, Option<Wait>);

pub(super) fn ruling(lab: &Lab, goal: &Goal<'_>) -> Ruling {
    let denied =
        |why: String, unsearchable| Ruling { guarantee: Err(why), assumptions: Vec::new(), unsearchable };
    let because = match of_the_checker(lab, goal) {
        Ok(because) => because,
        Err(why) => {
            return denied(why, (goal.property == Claim::RingAgreement).then(|| NO_CHANGES.to_owned()));
        }
    };
    let out_of_reach = |(_, wait): &Exception| lab.waits.out_of_reach((*wait)?);
    let exceptions = exceptions(lab, goal);
    if let Some(exception) = exceptions.iter().find(|one| out_of_reach(one).is_none()).or(exceptions.first())
    {
        return denied(exception.0.to_owned(), out_of_reach(exception));
    }
    let assumptions = assumptions(lab, goal);
    let because = if assumptions.is_empty() {
        because
    } else {
        format!("{because}. This assumes that {}", assumptions.join("; "))
    };
    Ruling { guarantee: Ok(because), assumptions, unsearchable: None }
}

/// A period that matters to the property, and that is too long to search: a sentence.
pub(super) fn blind_spot(lab: &Lab, goal: &Goal<'_>) -> Option<String> {
    exceptions(lab, goal).into_iter().find_map(|(_, wait)| lab.waits.out_of_reach(wait?))
}

pub(super) const NO_CHANGES: &str = "The search makes no membership changes.";

fn of_the_checker(lab: &Lab, goal: &Goal<'_>) -> Result<String, String> {
    let setup = &lab.setup;
    let entries = setup.centres.iter().filter_map(|centre| centre.nodes.first().copied()).chain([NodeId(0)]);
    let requests = entries
        .flat_map(|via| [request(CLIENTS[0], via, put()), request(CLIENTS[1], via, OperationKind::Get)]);
    let faults = [(Fault::Crash, Act::Crash(NodeId(0))), (Fault::Disk, Act::Wipe(NodeId(0)))].into_iter();
    let faults = faults.filter(|(fault, _)| goal.faults.contains(fault)).map(|(_, act)| act);
    let plan: Vec<Move> = requests.chain(faults).map(|act| Move::new(Wait::Answer, act)).collect();
    let trial = lab.run(&Goal { property: Claim::FreshReads, ..*goal }, &plan, Detail::Data, 0);
    // The collection of tombstones is among the exceptions.
    let mut setup = setup.clone();
    setup.config.tombstones = Tombstones::Keep;
    lab.examine(&trial, |evidence| check::guarantee(goal.property, Evidence { setup: &setup, ..evidence }))
}

const fn is_about_reads(property: Claim) -> bool {
    matches!(
        property,
        Claim::FreshReads | Claim::ReadYourWrites | Claim::MonotonicReads | Claim::Linearizable
    )
}

const fn is_about_losses(property: Claim) -> bool {
    matches!(property, Claim::NoLostWrites | Claim::NoResurrection)
}

fn rests_on_timestamps(lab: &Lab, property: Claim) -> bool {
    lab.setup.config.versions == Versions::LastWriteWins
        && (is_about_reads(property) || is_about_losses(property))
}

/// Whether some node is no replica of the key, and so forwards requests or stands in for one.
fn has_spare_nodes(lab: &Lab) -> bool {
    lab.setup.names.len() > lab.replicas.len()
}

/// The grace period, if a guarantee may assume that it has not ended: it is longer than any step of a scenario can wait.
fn outlasting_grace(lab: &Lab, property: Claim) -> Option<String> {
    let Tombstones::Grace(grace) = lab.setup.config.tombstones else { return None };
    (grace > MAX_SPAN && (is_about_reads(property) || property == Claim::CausalSiblings))
        .then(|| lasting(grace))
}

/// Whether a write can be acknowledged by hints alone, which then expire.
fn loses_hints(lab: &Lab, goal: &Goal<'_>) -> bool {
    let config = &lab.setup.config;
    let counts_hints =
        config.writes() == Level::Any || config.quorum == Quorum::Sloppy && has_spare_nodes(lab);
    let hints_expire = goal.loses_messages(&lab.setup) || lab.waits.span(Wait::HintWindow).is_some();
    is_about_losses(goal.property) && counts_hints && hints_expire
}

/// The hint window, if `no-resurrection` may assume that it does not end. For `no-lost-writes` that would beg the question.
fn outlasting_hint_window(lab: &Lab, goal: &Goal<'_>) -> Option<String> {
    let is_long = lab.waits.out_of_reach(Wait::HintWindow).is_some();
    (goal.property == Claim::NoResurrection && is_long && loses_hints(lab, goal))
        .then(|| lasting(lab.setup.config.hint_window))
}

fn exceptions(lab: &Lab, goal: &Goal<'_>) -> Vec<Exception> {
    let (setup, config, property) = (&lab.setup, &lab.setup.config, goal.property);
    let allows = |fault| goal.faults.contains(&fault);
    let (stamped, losses) = (rests_on_timestamps(lab, property), is_about_losses(property));
    let register = property == Claim::Linearizable && !stamped;
    let collects = config.tombstones != Tombstones::Keep;
    let resurrects = collects
        && (is_about_reads(property) || matches!(property, Claim::CausalSiblings | Claim::NoResurrection))
        && outlasting_grace(lab, property).is_none();
    let late = has_spare_nodes(lab) && (allows(Fault::Partition) || lab.waits.forwards_can_be_late);
    let at_once = [
        (register && goal.writers > 1, "several clients write the key"),
        (register && goal.loses_messages(setup), "a put can time out, and the next one then becomes its sibling"),
        (
            register && lab.waits.puts_can_time_out,
            "the network's own delays can exceed the timeout, and the put after one that timed out becomes its sibling",
        ),
        (
            stamped && property == Claim::NoLostWrites && goal.writers > 1,
            "the last write wins, even over a concurrent one",
        ),
        (
            stamped && late,
            "a forwarded write that arrives after its timeout gets a later timestamp than newer writes",
        ),
        (stamped && allows(Fault::Clock), "a wrong clock can give an older write the later timestamp"),
        (losses && allows(Fault::Crash) && setup.sync.is_some(), "a crash loses what is not synced yet"),
        (losses && allows(Fault::Disk), "every disk with a copy can be lost"),
        (
            property == Claim::Convergence && collects && config.counters == Counters::PerKey,
            "a per-key counter restarts once the key is purged",
        ),
    ];
    let later = [
        (resurrects, "deleted data can come back once its tombstone is collected", Wait::Grace),
        (
            loses_hints(lab, goal) && outlasting_hint_window(lab, goal).is_none(),
            "hints count towards W, and they expire",
            Wait::HintWindow,
        ),
    ];
    let at_once = at_once.into_iter().filter_map(|(applies, why)| applies.then_some((why, None)));
    at_once
        .chain(later.into_iter().filter_map(|(applies, why, wait)| applies.then_some((why, Some(wait)))))
        .collect()
}

fn assumptions(lab: &Lab, goal: &Goal<'_>) -> Vec<String> {
    let (config, property) = (&lab.setup.config, goal.property);
    let stamped = rests_on_timestamps(lab, property);
    let register = property == Claim::Linearizable && !stamped;
    let repairs = matches!(property, Claim::MonotonicReads | Claim::Linearizable)
        && config.read_repair == ReadRepair::Blocking;
    let is_cassandra = Store::of(&lab.setup) == Some(Store::Cassandra);
    let crashes =
        (is_about_reads(property) || is_about_losses(property)) && goal.faults.contains(&Fault::Crash);
    let all = [
        (
            register || stamped && property == Claim::NoLostWrites,
            "one client writes each key, and waits for each write",
        ),
        (register, "no request times out"),
        (stamped, "clocks are exact, and no two writes of a key share a microsecond"),
        (stamped && has_spare_nodes(lab), "no message takes longer than the timeout"),
        (crashes && !is_cassandra, "every write is synced before it is acknowledged"),
        (
            crashes && is_cassandra,
            "every write is synced before it is acknowledged, unlike with a periodic commit log",
        ),
        (
            repairs && is_cassandra && !super::changes::reads_a_quorum(config),
            "read repair also blocks a read of less than a quorum, unlike Cassandra's",
        ),
        (
            matches!(property, Claim::Convergence | Claim::RingAgreement),
            "messages are no longer slowed down or dropped in the final hour",
        ),
    ];
    let grace = outlasting_grace(lab, property)
        .map(|grace| format!("no tombstone has been collected, which happens {grace} after a delete"));
    let window = outlasting_hint_window(lab, goal)
        .map(|window| format!("no outage outlasts the hint window of {window}"));
    let fixed = all.into_iter().filter(|(applies, _)| *applies).map(|(_, what)| what.to_owned());
    fixed.chain(grace).chain(window).collect()
}
