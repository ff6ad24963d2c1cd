//! A candidate run: requests and faults in order. Its waits are symbolic, and get their lengths from a configuration.

use super::cast::Cast;
use crate::check::guarantee::fault::longest_wait;
use crate::model::act::{Act, Operation};
use crate::model::scenario::{Step, When};
use crate::model::setup::Setup;
use crate::model::vocabulary::lasting;
use crate::support::rng::Rng;
use ringside_core::node::hints::HintWindow;
use ringside_core::{Detector, Span, Time, Tombstones};

/// The key that all requests are about, unless a [`Cast`] has another.
pub(super) const KEY: &str = "cart";

/// How long a plan waits before a step. Each variant names the event that it waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Wait {
    /// No wait: the previous request is still in flight.
    Concurrent,
    /// Until the previous request ends. All longer waits are counted from that moment.
    Answer,
    /// Messages at the normal delay arrive.
    Delivery,
    Timeout,
    /// A message arrives that was delayed beyond the timeout.
    Late,
    /// Failure detectors notice a silent node.
    Detection,
    Grace,
    /// A hint expires or, where the window limits the outage, none is written any more.
    HintWindow,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Move {
    pub(super) wait: Wait,
    pub(super) act: Act,
    /// Whether later steps do not wait for this request. It is then the last one of its client.
    pub(super) unawaited: bool,
}

impl Move {
    pub(super) const fn new(wait: Wait, act: Act) -> Self {
        Self { wait, act, unawaited: false }
    }

    pub(super) const fn request(&self) -> Option<&Operation> {
        crate::model::lesson::operation(&self.act)
    }
}

/// The lengths of the waits under one configuration.
#[derive(Clone, Debug)]
pub(super) struct Waits {
    /// A delay that few messages exceed.
    pub(super) hop: Span,
    pub(super) timeout: Span,
    detection: Option<Span>,
    grace: Option<Span>,
    hint_window: Option<Span>,
    /// The wait after which a stored hint has expired.
    pub(super) hint_expiry: Wait,
    /// The longest wait whose background traffic can be simulated and played.
    pub(super) longest: Span,
}

impl Waits {
    pub(super) fn of(setup: &Setup) -> Self {
        let (config, delays) = (&setup.config, setup.network.delay);
        let mut rng = Rng::named(0, "hop");
        let legs = [delays.write, delays.ack, delays.read, delays.reply, delays.other]
            .into_iter()
            .chain(setup.between);
        let high = legs.filter_map(|delay| (0..8).map(|_| delay.sample(true, &mut rng)).max());
        let detection = config.gossip.and_then(|every| match config.failure_detector {
            // Phi rises by 1 for every 2.3 heartbeat intervals of silence.
            Detector::Phi { thousandths } => {
                Some(every.times(3 * u64::from(thousandths.div_ceil(1_000)) + 1))
            }
            Detector::Timeout(limit) => Some(limit + every.times(2)),
            Detector::Off => None,
        });
        Self {
            hop: rounded(high.max().unwrap_or_default().max(Span::from_micros(1))),
            timeout: config.timeout,
            detection,
            grace: if let Tombstones::Grace(grace) = config.tombstones { Some(grace) } else { None },
            hint_window: config.hinted_handoff.then_some(config.hint_window),
            hint_expiry: match HintWindow::of(config) {
                HintWindow::Age => Wait::HintWindow,
                HintWindow::Outage => Wait::Grace,
            },
            longest: longest_wait(setup, config),
        }
    }

    /// The length of a wait; `None` if the mechanism that it waits for is off, or if it is too long to simulate.
    pub(super) fn span(&self, wait: Wait) -> Option<Span> {
        let beyond = |period: Option<Span>| {
            Some(period.filter(|period| *period <= self.longest)? + self.timeout.times(4))
        };
        match wait {
            Wait::Concurrent | Wait::Answer => Some(Span::ZERO),
            Wait::Delivery => Some(self.hop.times(4)),
            Wait::Timeout => Some(self.timeout.times(2)),
            Wait::Late => Some(self.late() + self.timeout),
            Wait::Detection => self.detection.filter(|span| *span <= self.longest),
            Wait::Grace => beyond(self.grace),
            Wait::HintWindow if self.hint_expiry == Wait::HintWindow => beyond(self.hint_window),
            // An outage counts from its detection.
            Wait::HintWindow => {
                Some(beyond(self.hint_window)? + self.span(Wait::Detection).unwrap_or_default())
            }
        }
    }

    /// A delay during which a client gives up, the next request ends, and all replicas confirm a tombstone.
    pub(super) fn late(&self) -> Span {
        self.timeout.times(5)
    }

    /// The length of the grace period or of the hint window.
    pub(super) fn period(&self, wait: Wait) -> Option<Span> {
        if wait == Wait::Grace { self.grace } else { self.hint_window }
    }

    /// A sentence about a period that the search cannot wait out.
    pub(super) fn out_of_reach(&self, wait: Wait) -> Option<String> {
        let name = if wait == Wait::Grace { "grace period" } else { "hint window" };
        let period = self.period(wait)?;
        self.span(wait).is_none().then(|| {
            format!("The {name} of {} is too long to simulate, so longer outages were not searched. Shorten it to include them.", lasting(period))
        })
    }

    /// A copy of `setup` with a shortened grace period and hint window, so that waiting for them is cheap. The longer of the two
    /// stays the longer. A violation on the copy counts only once it is replayed on the real setup.
    pub(super) fn abridge(&self, setup: &Setup) -> Setup {
        let short = self.detection.unwrap_or_default().max(self.timeout.times(16));
        let cut = |period: Span, other: Option<Span>| match period {
            _ if period > self.longest => period,
            _ if other.is_some_and(|other| other < period) => period.min(short.times(2)),
            _ => period.min(short),
        };
        let mut setup = setup.clone();
        setup.config.hint_window = cut(setup.config.hint_window, self.grace);
        if let Some(grace) = self.grace {
            setup.config.tombstones = Tombstones::Grace(cut(grace, self.hint_window));
        }
        setup
    }

    /// The plan as steps of a scenario. Requests get their names and values here, so that these have no gaps.
    pub(super) fn steps(&self, plan: &[Move], cast: &Cast) -> Vec<Step> {
        let (mut when, mut pending) = (When::At(Time::ZERO + Span::from_millis(1)), None);
        let (mut writes, mut gets) = (0, 0);
        let step = |next: &Move| {
            let (mut act, mut wait) = (next.act.clone(), self.span(next.wait).unwrap_or_default());
            if let Some(op) = pending.take_if(|_| next.wait != Wait::Concurrent) {
                when = When::After { op, plus: Span::ZERO };
            }
            if let Act::Operation(request) = &mut act {
                // Two writes of one microsecond would tie under last-write-wins.
                if request.kind.is_write() && writes > 0 {
                    wait = wait.max(Span::from_micros(100));
                }
                let count = if request.kind.is_write() { &mut writes } else { &mut gets };
                *count += 1;
                request.id = format!("{}{count}", request.kind.name());
                pending = (!next.unawaited).then(|| request.id.clone());
            }
            match &mut when {
                When::At(at) => *at += wait,
                When::After { plus, .. } | When::AfterPrevious(plus) => *plus = *plus + wait,
            }
            Step { when: when.clone(), act, say: None }
        };
        let mut steps: Vec<Step> = plan.iter().map(step).collect();
        cast.assign(&mut steps);
        steps
    }
}

/// Rounds up to one significant digit.
fn rounded(span: Span) -> Span {
    Span::from_micros(span.as_micros().next_multiple_of(10_u64.pow(span.as_micros().ilog10())))
}
