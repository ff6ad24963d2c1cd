//! [`ScenarioFile`]: a [`Scenario`] plus all settings that it has no field for.

use super::{Scenario, When};
use crate::model::challenge::Challenge;
use crate::model::lesson::Lesson;
use crate::model::look::{Look, Words};
use crate::model::setup::Setup;
use crate::model::tune::Tune;
use crate::model::workload::ClientRouting;
use ringside_core::ring::{Placement, RingOptions};
use ringside_core::{Coordination, HintHolder, Key, ReadFanout, Ring, Span, Value};
use std::sync::Arc;

/// A complete scenario file. Clones are cheap.
///
/// Recordings, links and searches take it. A [`Scenario`] converts into one.
///
/// ```
/// use ringside_sim::{Recording, ScenarioFile};
/// let file = ScenarioFile::parse(
///     r#"
///     ringside = 1
///     data = { cart = "milk" }
///     ring = { tokens = { A = 10, B = 40, C = 70 }, keys = { cart = 25 } }
///     step = [{ get = { key = "cart" } }]
///     "#,
/// )?;
/// let mut run = Recording::open(file, Vec::new());
/// run.run_to_end();
/// assert_eq!(run.setup().name(run.trace().requests()[0].via), "B");
/// # Ok::<(), ringside_sim::ScenarioError>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScenarioFile {
    pub(crate) scenario: Arc<Scenario>,
    pub(crate) extras: Arc<Extras>,
}

/// The settings that [`Scenario`] has no field for. The default of each adds nothing to a run, a file or a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Extras {
    /// `[ring]`, and the keys of `[cluster]` that a [`Setup`] has no field for, such as `salt` and `coordinator`.
    pub(crate) ring: RingOptions,
    pub(crate) client_routing: ClientRouting,
    /// The preloaded keys with their values, in file order, each key once.
    pub(crate) data: Vec<(Key, Value)>,
    /// The number of further preloaded keys.
    pub(crate) filler: u32,
    pub(crate) lesson: LessonExtras,
    pub(crate) look: Look,
    pub(crate) challenge: Option<Challenge>,
}

impl Extras {
    pub(crate) const fn preloads(&self) -> bool {
        !self.data.is_empty() || self.filler > 0
    }
}

/// The keys of `[lesson]` and its stops that [`Lesson`] has no field for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LessonExtras {
    pub(crate) takeaways: Vec<String>,
    /// The views that stops ask for, each with the index of its stop, in the order of the stops.
    pub(crate) views: Vec<(u32, &'static str)>,
    /// The settings that stops compare the run with, each with the index of its stop, in the order of the stops.
    pub(crate) versus: Vec<(u32, String)>,
    /// What the reader may change at the last stop.
    pub(crate) tune: Tune,
}

impl LessonExtras {
    pub(crate) const MAX_TAKEAWAYS: usize = 5;

    /// Drops what belongs to a lesson or a stop that is gone.
    fn fit(&mut self, lesson: Option<&Lesson>) {
        let Some(lesson) = lesson else { return *self = Self::default() };
        self.views.retain(|(stop, _)| (*stop as usize) < lesson.stops.len());
        self.versus.retain(|(stop, _)| (*stop as usize) < lesson.stops.len());
    }
}

impl ScenarioFile {
    /// The most keys of `data`.
    pub(crate) const MAX_DATA: usize = 1_024;
    /// The largest `filler`.
    pub(crate) const MAX_FILLER: u32 = 10_000;

    pub(crate) fn new(mut scenario: Scenario, mut extras: Extras) -> Self {
        extras.ring = fitted(extras.ring, &mut scenario.setup);
        if !scenario.setup.has_replicas() {
            (extras.data, extras.filler) = (Vec::new(), 0);
        }
        extras.lesson.fit(scenario.lesson.as_ref());
        extras.challenge.take_if(|challenge| !challenge.fits(&scenario));
        extras.look = std::mem::take(&mut extras.look).fitted(&scenario, &extras);
        Self { scenario: Arc::new(scenario), extras: Arc::new(extras) }
    }

    /// The title, setup, steps, expectations and lesson. Without the file's other settings, it may describe a different run.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The setup of its scenario.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.scenario.setup
    }

    /// The placed tokens and keys, the token counts of single nodes, the shape of Merkle trees, and the routing of requests.
    #[must_use]
    pub fn ring_options(&self) -> &RingOptions {
        &self.extras.ring
    }

    /// Which nodes the clients of its workloads ask.
    #[must_use]
    pub fn client_routing(&self) -> ClientRouting {
        self.extras.client_routing
    }

    /// The keys that are on all their replicas before the first step, with their values, in file order.
    #[must_use]
    pub fn data(&self) -> &[(Key, Value)] {
        &self.extras.data
    }

    /// The number of further keys that are stored before the first step: `filler1`, `filler2` and so on.
    #[must_use]
    pub fn filler(&self) -> u32 {
        self.extras.filler
    }

    /// The author's callouts, words, colours and language.
    #[must_use]
    pub fn look(&self) -> &Look {
        &self.extras.look
    }

    /// Its design challenge.
    #[must_use]
    pub fn challenge(&self) -> Option<&Challenge> {
        self.extras.challenge.as_ref()
    }

    /// A copy with other words.
    #[must_use]
    pub fn with_words(&self, words: Words) -> Self {
        self.with_look(Look { words, ..self.look().clone() })
    }

    /// A copy without callouts, for a changed run in which their texts may no longer be true.
    #[must_use]
    pub fn without_callouts(&self) -> Self {
        self.with_look(Look { callouts: Vec::new(), ..self.look().clone() })
    }

    /// A copy with another look. Unlike [`ScenarioFile::edited`], this keeps callouts whose subject is not among the steps.
    pub(crate) fn with_look(&self, look: Look) -> Self {
        Self {
            scenario: Arc::clone(&self.scenario),
            extras: Arc::new(Extras { look, ..Extras::clone(&self.extras) }),
        }
    }

    /// The sentences on which its lesson ends.
    #[must_use]
    pub fn takeaways(&self) -> &[String] {
        &self.extras.lesson.takeaways
    }

    /// What the reader may change at the last stop of its lesson.
    #[must_use]
    pub fn lesson_tune(&self) -> Tune {
        self.extras.lesson.tune
    }

    /// A copy whose lesson has no questions and no tasks.
    #[must_use]
    pub fn as_topic(&self) -> Self {
        self.edited(|scenario| {
            for stop in scenario.lesson.iter_mut().flat_map(|lesson| &mut lesson.stops) {
                stop.question = None;
                stop.task = None;
            }
        })
    }

    /// The name of the view that the lesson's stop with this index asks for.
    #[must_use]
    pub fn view_at(&self, stop: usize) -> Option<&'static str> {
        self.extras.lesson.views.iter().find(|(at, _)| *at as usize == stop).map(|(_, view)| *view)
    }

    /// The alternative settings that the lesson's stop with this index compares the run so far with; see
    /// [`Versus`](crate::Versus).
    #[must_use]
    pub fn versus_at(&self, stop: usize) -> Option<&str> {
        self.extras.lesson.versus.iter().find(|(at, _)| *at as usize == stop).map(|(_, versus)| &**versus)
    }

    /// The ring of the initial members.
    #[must_use]
    pub fn ring(&self) -> Ring {
        self.setup().ring_with(self.ring_options())
    }

    /// A copy with a changed scenario. Tokens that were chosen for a node are dropped if the node is gone, or if the
    /// partitioning now decides them. The data is dropped if no node can hold it, and the challenge if it no longer fits.
    #[must_use]
    pub fn edited(&self, edit: impl FnOnce(&mut Scenario)) -> Self {
        let mut scenario = self.scenario().clone();
        edit(&mut scenario);
        self.with_scenario(scenario)
    }

    /// A copy with another scenario, as in [`ScenarioFile::edited`].
    #[must_use]
    pub fn with_scenario(&self, scenario: Scenario) -> Self {
        Self::new(scenario, Extras::clone(&self.extras))
    }

    /// A copy with other ring options. Options that do not fit the scenario are dropped, as in [`ScenarioFile::edited`].
    #[must_use]
    pub fn with_ring_options(&self, ring: RingOptions) -> Self {
        Self::new(self.scenario().clone(), Extras { ring, ..Extras::clone(&self.extras) })
    }

    /// A copy in which the clients of workloads ask other nodes.
    #[must_use]
    pub fn with_client_routing(&self, client_routing: ClientRouting) -> Self {
        Self {
            scenario: Arc::clone(&self.scenario),
            extras: Arc::new(Extras { client_routing, ..Extras::clone(&self.extras) }),
        }
    }

    /// A copy in which every node has this many hashed tokens. Placed keys stay where they are.
    #[must_use]
    pub fn with_vnodes(&self, vnodes: u32) -> Self {
        self.with_ring_options(self.ring_options().clone().for_nodes(&|_| false)).edited(|scenario| {
            scenario.setup.vnodes = vnodes;
            if matches!(scenario.setup.placement, Placement::Partitions(_)) {
                scenario.setup.placement = Placement::Random;
            }
        })
    }

    /// A copy with this many further preloaded keys, but at most `ScenarioFile::MAX_FILLER`.
    #[must_use]
    pub fn with_filler(&self, keys: u32) -> Self {
        let filler = keys.min(Self::MAX_FILLER);
        Self::new(self.scenario().clone(), Extras { filler, ..Extras::clone(&self.extras) })
    }

    /// A copy with other preloaded data.
    pub(crate) fn with_data(&self, data: Vec<(Key, Value)>) -> Self {
        Self::new(self.scenario().clone(), Extras { data, ..Extras::clone(&self.extras) })
    }

    /// A copy in which a key of `data` has another value or, with `None`, is gone. Any other key changes nothing.
    #[must_use]
    pub fn with_value(&self, key: &Key, value: Option<&Value>) -> Self {
        let changed =
            |(own, old): &(Key, Value)| Some((own.clone(), if own == key { value? } else { old }.clone()));
        self.with_data(self.data().iter().filter_map(changed).collect())
    }

    /// A file with only this setup, on the same kind of ring and with the same routing: no texts, steps or data.
    #[must_use]
    pub fn cluster(&self, setup: Setup) -> Self {
        let extras = Extras {
            ring: self.ring_options().clone(),
            client_routing: self.client_routing(),
            ..Extras::default()
        };
        Self::new(Scenario { setup, ..Scenario::default() }, extras)
    }

    /// The scenario, if it represents the whole file; otherwise the first setting that it lacks.
    pub(crate) fn into_scenario(self) -> Result<Scenario, &'static str> {
        let Extras { ring, client_routing, data, filler, lesson, look, challenge } = &*self.extras;
        let newer = [
            (ring.size().is_some(), "[ring]"),
            (ring.vnodes().next().is_some(), "\"vnodes\" per node"),
            (ring.merkle().is_some(), "\"merkle\""),
            (ring.salt().is_some(), "\"salt\""),
            (ring.read_fanout() != ReadFanout::All, "\"read_fanout\""),
            (ring.coordinator() != Coordination::Replica, "coordinator = \"any\", the default of format 2"),
            (ring.hint_holder() != HintHolder::Fallback, "\"hint_holder\""),
            (*client_routing != ClientRouting::Any, "\"client_routing\""),
            (!data.is_empty(), "\"data\""),
            (*filler > 0, "\"filler\""),
            (!lesson.takeaways.is_empty(), "\"takeaways\""),
            (!lesson.tune.is_empty(), "a lesson with \"tune\""),
            (!lesson.views.is_empty(), "a stop with \"view\""),
            (!lesson.versus.is_empty(), "a stop with \"versus\""),
            (challenge.is_some(), "[challenge]"),
            (*look != Look::default(), "callouts, words, colours or a language"),
            (self.scenario.steps.iter().any(|step| step.when.pause().is_some()), "a step without a time"),
        ];
        match newer.into_iter().find(|(has, _)| *has) {
            Some((_, what)) => Err(what),
            None => Ok(Arc::unwrap_or_clone(self.scenario)),
        }
    }
}

/// Keeps the options that apply to a setup, in the form that a file can state.
fn fitted(mut ring: RingOptions, setup: &mut Setup) -> RingOptions {
    if ring.nodes().next().is_some() {
        ring = ring.for_nodes(&|name| setup.placement == Placement::Random && setup.node(name).is_some());
    }
    // A file gives `vnodes` as one number, or as a table in which unlisted nodes get the default. So beside a table, a common
    // count other than the default must be listed for each node.
    let usual = Setup::default().vnodes;
    if ring.vnodes().next().is_some() && setup.vnodes != usual {
        for name in &setup.names {
            if ring.nodes().all(|other| other != name) {
                ring = ring.with_vnodes(name, setup.vnodes).expect("a setup keeps the same bounds");
            }
        }
        setup.vnodes = usual;
    }
    ring
}

impl From<Scenario> for ScenarioFile {
    fn from(scenario: Scenario) -> Self {
        Arc::new(scenario).into()
    }
}

impl From<Setup> for ScenarioFile {
    fn from(setup: Setup) -> Self {
        Scenario { setup, ..Scenario::default() }.into()
    }
}

impl From<Arc<Scenario>> for ScenarioFile {
    fn from(scenario: Arc<Scenario>) -> Self {
        Self { scenario, extras: Arc::default() }
    }
}

impl When {
    /// The pause before a step without a time. It keeps the timestamps of consecutive writes apart.
    pub const PAUSE: Span = Span::from_millis(1);

    /// The time of a step that begins once the previous step has played out and `pause` has passed.
    ///
    /// This is [`When::After`] with an empty name, which no operation has. Only a [`ScenarioFile`] is read with such steps.
    #[must_use]
    pub const fn after_previous(pause: Span) -> Self {
        Self::After { op: String::new(), plus: pause }
    }

    /// The operation that it waits for; `None` for a fixed time and for [`When::after_previous`].
    #[must_use]
    pub fn awaited(&self) -> Option<&str> {
        match self {
            Self::After { op, .. } if self.pause().is_none() => Some(op),
            Self::After { .. } | Self::At(_) => None,
        }
    }

    /// The pause of [`When::after_previous`]; `None` for any other time.
    #[must_use]
    pub(crate) fn pause(&self) -> Option<Span> {
        match self {
            Self::After { op, plus } if op.is_empty() => Some(*plus),
            Self::After { .. } | Self::At(_) => None,
        }
    }
}
