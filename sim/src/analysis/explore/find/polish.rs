//! Shrinks a violating plan until it is short, does not depend on random delays, and ends on the read that shows the violation.

use super::MOST_STEPS;
use super::draw::{CLIENTS, Draw, insert, request, slow_link};
use super::lab::{PlanRun, last_answer, succeeded};
use super::plan::{Move, Wait};
use crate::check::guarantee::Fault;
use crate::check::{self, Cause};
use crate::history::trace::Op;
use crate::model::act::{Act, OperationKind};
use crate::model::claim::Claim;
use crate::model::setup::Setup;
use crate::support::delay::Delay;
use crate::support::growing::Slice;
use ringside_core::{Kind, Siblings, Span, Versions};

use crate::world::Detail;

/// With how many other sets of random network delays a violating plan is rerun, to see whether it depends on luck.
const DRAWS: u64 = 16;
/// How many variations of a violating plan are tried to get rid of its flaws.
const VARIATIONS: u32 = 20;

/// What makes a violating plan a poor example. The fields are compared in order, so the worst flaw comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Flaws {
    /// It does not end on a read that shows the damage.
    unseen: bool,
    /// In how many of the reruns with other network delays the violation does not happen.
    lucky: u64,
}

/// A plan that violates the property.
#[derive(Clone, Debug)]
pub(super) struct Hit {
    pub(super) plan: Vec<Move>,
    /// What its last request returned.
    pub(super) answer: Option<Vec<String>>,
    cause: Cause,
    flaws: Flaws,
}

impl Hit {
    /// An alternative to [`Hit::rank`] that prefers fewer steps to milder faults. Lower is better.
    pub(super) fn length(&self) -> impl Ord + use<> {
        (self.flaws, self.plan.len())
    }

    /// A sort key by which the clearer counterexample comes first: fewer flaws, then milder faults, then fewer steps.
    pub(super) fn rank(&self, timeout: Span) -> impl Ord + use<> {
        let faults = || self.plan.iter().filter_map(|step| Fault::of(&step.act, timeout));
        let severity: usize = faults().map(|fault| fault as usize).sum();
        (
            self.flaws,
            faults().max().unwrap_or(Fault::Timing),
            self.plan.len(),
            severity,
            self.plan.iter().map(|step| step.wait as usize).sum::<usize>(),
        )
    }
}

/// Makes a counterexample shorter and more convincing: if possible, it ends on a read that shows the violation, and does not
/// depend on lucky delays. `None` if its plan still has too many steps.
pub(super) fn polish(draw: &mut Draw<'_>, plan: Vec<Move>) -> Option<Hit> {
    let cause = cause(draw, &draw.lab.run(&draw.goal, &plan, Detail::Data, 0))?;
    let mut hit = Hit { plan, answer: None, cause, flaws: Flaws { unseen: true, lucky: DRAWS } };
    hit.flaws = flaws(draw, &hit.plan, &hit)?;
    if hit.flaws.unseen {
        let seen = |plan: Vec<Move>| Some((flaws(draw, &plan, &hit).filter(|flaws| !flaws.unseen)?, plan));
        if let Some(better) = endings(draw, &hit.plan).into_iter().find_map(seen) {
            (hit.flaws, hit.plan) = better;
        }
    }
    if hit.flaws.lucky > 0 && draw.goal.faults.contains(&Fault::Timing) {
        let plan = without_races(draw, &hit.plan);
        if let Some(flaws) = flaws(draw, &plan, &hit) {
            (hit.plan, hit.flaws) = (plan, flaws);
        }
    }
    for _ in 0..VARIATIONS {
        if hit.flaws == Flaws::default() {
            break;
        }
        let plan = draw.vary(&hit.plan, &draw.lab.run(&draw.goal, &hit.plan, Detail::Requests, 0));
        if let Some(flaws) = flaws(draw, &plan, &hit).filter(|flaws| *flaws < hit.flaws) {
            (hit.plan, hit.flaws) = (plan, flaws);
        }
    }
    while shrink(draw, &mut hit) {}
    hit.answer = last_answer(draw.lab.run(&draw.goal, &hit.plan, Detail::Requests, 0).trace.ops().last());
    (hit.plan.len() <= MOST_STEPS).then_some(hit)
}

/// The plan with an explicit delay for each message that lost a race against its last request: the data on its way to the
/// nodes that answered, and the answers of the others.
fn without_races(draw: &Draw<'_>, plan: &[Move]) -> Vec<Move> {
    let (trace, mut plan) = (draw.lab.run(&draw.goal, plan, Detail::Data, 0).trace, plan.to_vec());
    let Some((last, end)) = trace.ops().last().and_then(|op| Some((op, op.end.as_ref()?))) else {
        return plan;
    };
    let delay = Span::from_micros(draw.lab.waits.timeout.as_micros() / 5 * 2);
    for message in trace.messages().iter().filter(|message| message.sent_at <= end.position) {
        let (from, to, kind) = (message.envelope.from, message.envelope.to, message.envelope.message.kind());
        let races = if end.replies.contains(&to) {
            matches!(kind, Kind::Write | Kind::Hint | Kind::Repair)
        } else {
            kind == Kind::Read
        };
        let is_quick =
            message.travel.is_some_and(|way| way.due.since(way.from) <= draw.lab.waits.hop.times(4));
        if races && is_quick && message.fate.is_none_or(|fate| fate.position > last.start_at) {
            let number = trace.ops().partition_point(|op| op.start_at <= message.sent_at).saturating_sub(1);
            let at = (0..plan.len()).filter(|at| plan[*at].request().is_some()).nth(number).unwrap_or(0);
            insert(&mut plan, at, vec![slow_link(from, to, delay)], true);
        }
    }
    plan
}

/// The plan followed by the end of all outages and a read, through each replica.
fn endings(draw: &Draw<'_>, plan: &[Move]) -> Vec<Vec<Move>> {
    let restarts = plan
        .iter()
        .filter_map(|step| if let Act::Crash(node) = step.act { Some(Act::Restart(node)) } else { None });
    let recovery: Vec<Move> = restarts.chain([Act::Heal]).map(|act| Move::new(Wait::Answer, act)).collect();
    let read =
        |via: &_| Move::new(Wait::Detection, request(CLIENTS[draw.goal.writers], *via, OperationKind::Get));
    draw.lab.replicas.iter().map(|via| [plan, &recovery, &[read(via)]].concat()).collect()
}

/// One pass over the steps. Returns whether any became simpler.
fn shrink(draw: &Draw<'_>, hit: &mut Hit) -> bool {
    let before = hit.plan.clone();
    for at in (0..before.len()).rev() {
        let mut plans = simpler(&hit.plan, at, draw).into_iter();
        if let Some(better) = plans.find_map(|plan| Some((flaws(draw, &plan, hit)?, plan))) {
            (hit.flaws, hit.plan) = better;
        }
    }
    hit.plan != before
}

/// The plan without one step, or with a simpler one in its place.
fn simpler(plan: &[Move], at: usize, draw: &Draw<'_>) -> Vec<Vec<Move>> {
    let (step, mut without) = (&plan[at], plan.to_vec());
    without.remove(at);
    if let Some(next) = without.get_mut(at) {
        next.wait = next.wait.max(step.wait);
    }
    let mut plans = Vec::new();
    // A needless fault may be removable only together with the later step that ends it, so such pairs are tried too.
    for end in (at..without.len()).filter(|end| step.request().is_none() && without[*end].request().is_none())
    {
        plans.push([&without[..end], &without[end + 1..]].concat());
    }
    plans.insert(0, without);
    let shorter = [Wait::Answer, Wait::Delivery, Wait::Timeout].into_iter().filter(|wait| *wait < step.wait);
    let mut steps: Vec<Move> = shorter.map(|wait| Move { wait, ..step.clone() }).collect();
    steps.extend(step.unawaited.then(|| Move { unawaited: false, ..step.clone() }));
    if let Act::Drop { matcher, count: count @ 2.. } = step.act {
        steps.push(Move::new(step.wait, Act::Drop { matcher, count: count - 1 }));
    }
    if let Some(asked) = step.request().filter(|asked| !draw.lab.replicas.contains(&asked.via)) {
        let through =
            |via: &_| Move { act: request(&asked.client, *via, asked.kind.clone()), ..step.clone() };
        steps.extend(draw.lab.replicas.iter().map(through));
    }
    plans.extend(steps.into_iter().map(|step| [&plan[..at], &[step], &plan[at + 1..]].concat()));
    plans
}

/// The flaws of a plan, if it violates the property for the same reason as `known` and is no worse.
fn flaws(draw: &Draw<'_>, plan: &[Move], known: &Hit) -> Option<Flaws> {
    let (lab, goal) = (draw.lab, &draw.goal);
    let run = lab.run(goal, plan, Detail::Data, 0);
    cause(draw, &run).filter(|cause| *cause == known.cause)?;
    let mut flaws = Flaws { unseen: !shows(draw, plan, &run), lucky: 0 };
    for luck in (1..=DRAWS).take_while(|_| is_random(&lab.setup)) {
        if flaws > known.flaws {
            break;
        }
        flaws.lucky += u64::from(!lab.violates(&lab.run(goal, plan, goal.detail(), luck), goal.property));
    }
    (flaws <= known.flaws).then_some(flaws)
}

fn cause(draw: &Draw<'_>, run: &PlanRun) -> Option<Cause> {
    let property = draw.goal.property;
    (run.counts && draw.lab.violates(run, property))
        .then(|| draw.lab.examine(run, |evidence| check::cause(property, evidence)))
}

/// Whether the last step is a get that shows the damage, or the property is about something that no get shows.
fn shows(draw: &Draw<'_>, plan: &[Move], run: &PlanRun) -> bool {
    let reads = plan.last().and_then(Move::request).is_some_and(|request| !request.kind.is_write())
        && run.trace.ops().last().is_some_and(succeeded);
    let shows = |property| reads && check::last_get_shows(property, &draw.lab.setup, &run.trace);
    let values = last_answer(run.trace.ops().last()).map_or(0, |values| values.len());
    match draw.goal.property {
        property @ (Claim::FreshReads | Claim::ReadYourWrites | Claim::MonotonicReads) => shows(property),
        Claim::Linearizable => {
            reads && values > 1 || shows(Claim::FreshReads) || shows(Claim::MonotonicReads)
        }
        // A write that is made only after the read can cause a loss that the read does not show.
        Claim::NoLostWrites => {
            let may_be_displaced = reads && draw.lab.setup.config.versions == Versions::LastWriteWins;
            (shows(Claim::FreshReads) || may_be_displaced && lacks_the_last_acknowledged(run.trace.ops()))
                && made_before_the_last(run.trace.ops())
        }
        Claim::NoResurrection => shows(Claim::FreshReads) && values > 0,
        Claim::CausalSiblings => reads,
        Claim::UniqueDots | Claim::HintConservation | Claim::RingAgreement | Claim::Convergence => true,
    }
}

/// Whether the last request returned another write than the last one to succeed before it. Under last-write-wins, that is no
/// stale read if the two writes were concurrent.
fn lacks_the_last_acknowledged(ops: Slice<'_, Op>) -> bool {
    let Some((get, earlier)) = ops.split_last() else { return false };
    let acknowledged = earlier.iter().filter(|op| op.kind.is_write() && succeeded(op));
    let ended = acknowledged.filter_map(|op| Some((op.end_by(get.start_at)?.position, op.request)));
    let returned = get.end.iter().flat_map(|end| &end.returned).flat_map(Siblings::versions);
    ended.max().is_some_and(|(_, last)| returned.into_iter().all(|version| version.request != last))
}

fn made_before_the_last(ops: Slice<'_, Op>) -> bool {
    ops.last().is_some_and(|last| ops.iter().filter_map(|op| op.dot).all(|(_, at)| at < last.start_at))
}

fn is_random(setup: &Setup) -> bool {
    let (network, delays) = (&setup.network, setup.network.delay);
    let mut legs =
        [delays.write, delays.ack, delays.read, delays.reply, delays.other].into_iter().chain(setup.between);
    network.loss.numerator > 0
        || network.duplicate.numerator > 0
        || legs.any(|delay| !matches!(delay, Delay::Fixed(_)))
}
