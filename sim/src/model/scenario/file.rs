//! [`ScenarioFile`]: a shared [`Scenario`] whose parts fit together.

use super::Scenario;
use crate::model::challenge::Challenge;
use crate::model::lesson::Stop;
use crate::model::look::{Look, Words};
use crate::model::setup::Setup;
use crate::model::tune::Tune;
use ringside_core::ring::{Placement, RingOptions};
use ringside_core::{Key, Ring, Value};
use std::sync::Arc;

/// A [`Scenario`] whose parts fit together. Clones are cheap.
///
/// Recordings, links and searches take it. A [`Scenario`] or a [`Setup`] converts into one, as in [`ScenarioFile::edited`].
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
}

impl ScenarioFile {
    /// Everything that the file says.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The setup of its scenario.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.scenario.setup
    }

    /// The placed tokens and keys, the token counts of single nodes, and the shape of Merkle trees.
    #[must_use]
    pub fn ring_options(&self) -> &RingOptions {
        &self.setup().ring_options
    }

    /// The keys that are on all their replicas before the first step, with their values, in file order.
    #[must_use]
    pub fn data(&self) -> &[(Key, Value)] {
        &self.scenario.data
    }

    /// The number of further keys that are stored before the first step: `filler1`, `filler2` and so on.
    #[must_use]
    pub fn filler(&self) -> u32 {
        self.scenario.filler
    }

    /// The author's callouts, words, colours and language.
    #[must_use]
    pub fn look(&self) -> &Look {
        &self.scenario.look
    }

    /// Its design challenge.
    #[must_use]
    pub fn challenge(&self) -> Option<&Challenge> {
        self.scenario.challenge.as_ref()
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
        Self { scenario: Arc::new(Scenario { look, ..self.scenario().clone() }) }
    }

    /// The sentences on which its lesson ends.
    #[must_use]
    pub fn takeaways(&self) -> &[String] {
        self.scenario.lesson.as_ref().map_or(&[], |lesson| &lesson.takeaways)
    }

    /// What the reader may change at the last stop of its lesson.
    #[must_use]
    pub fn lesson_tune(&self) -> Tune {
        self.scenario.lesson.as_ref().map(|lesson| lesson.tune).unwrap_or_default()
    }

    /// A copy whose lesson has no questions and no tasks.
    pub(crate) fn without_offers(&self) -> Self {
        self.edited(|scenario| {
            for stop in scenario.lesson.iter_mut().flat_map(|lesson| &mut lesson.stops) {
                stop.question = None;
                stop.task = None;
            }
        })
    }

    /// The stop of its lesson with this index.
    fn stop(&self, index: usize) -> Option<&Stop> {
        self.scenario.lesson.as_ref()?.stops.get(index)
    }

    /// The [view](Stop::view) of the stop with this index.
    #[must_use]
    pub fn view_at(&self, index: usize) -> Option<&'static str> {
        self.stop(index)?.view
    }

    /// The [comparison](Stop::versus) of the stop with this index.
    #[must_use]
    pub fn versus_at(&self, index: usize) -> Option<&str> {
        self.stop(index)?.versus.as_deref()
    }

    /// The ring of the initial members.
    #[must_use]
    pub fn ring(&self) -> Ring {
        self.setup().ring()
    }

    /// A copy with a changed scenario. Tokens that were chosen for a node are dropped if the node is gone, or if the
    /// partitioning now decides them. The data is dropped if no node can hold it, the challenge if it no longer fits, and a
    /// callout if its subject is gone.
    #[must_use]
    pub fn edited(&self, edit: impl FnOnce(&mut Scenario)) -> Self {
        let mut scenario = self.scenario().clone();
        edit(&mut scenario);
        scenario.into()
    }

    /// A copy with other ring options. Options that do not fit the scenario are dropped, as in [`ScenarioFile::edited`].
    #[must_use]
    pub fn with_ring_options(&self, options: RingOptions) -> Self {
        self.edited(|scenario| scenario.setup.ring_options = options)
    }

    /// A copy in which every node has this many hashed tokens. Placed keys stay where they are.
    #[must_use]
    pub fn with_vnodes(&self, vnodes: u32) -> Self {
        self.edited(|Scenario { setup, .. }| {
            setup.ring_options = self.ring_options().clone().for_nodes(&|_| false);
            setup.vnodes = vnodes;
            if matches!(setup.placement, Placement::Partitions(_)) {
                setup.placement = Placement::Random;
            }
        })
    }

    /// A copy with this many further preloaded keys, but at most `Scenario::MAX_FILLER`.
    #[must_use]
    pub fn with_filler(&self, keys: u32) -> Self {
        self.edited(|scenario| scenario.filler = keys.min(Scenario::MAX_FILLER))
    }

    /// A copy in which a key of `data` has another value or, with `None`, is gone. Any other key changes nothing.
    #[must_use]
    pub fn with_value(&self, key: &Key, value: Option<&Value>) -> Self {
        let changed =
            |(own, old): &(Key, Value)| Some((own.clone(), if own == key { value? } else { old }.clone()));
        self.edited(|scenario| scenario.data = self.data().iter().filter_map(changed).collect())
    }
}

impl From<Scenario> for ScenarioFile {
    fn from(mut scenario: Scenario) -> Self {
        fit_tokens(&mut scenario.setup);
        if !scenario.setup.has_replicas() {
            scenario.data.clear();
            scenario.filler = 0;
        }
        scenario.challenge = scenario.challenge.take().filter(|challenge| challenge.fits(&scenario));
        scenario.look = std::mem::take(&mut scenario.look).fitted(&scenario);
        Self { scenario: Arc::new(scenario) }
    }
}

impl From<Setup> for ScenarioFile {
    fn from(setup: Setup) -> Self {
        Scenario { setup, ..Scenario::default() }.into()
    }
}

/// Keeps the tokens and token counts of single nodes that apply to a setup, in the form that a file can state.
fn fit_tokens(setup: &mut Setup) {
    let mut options = std::mem::take(&mut setup.ring_options)
        .for_nodes(&|name| setup.placement == Placement::Random && setup.node(name).is_some());
    // A file gives `vnodes` as one number, or as a table in which unlisted nodes get the default. So beside a table, a common
    // count other than the default must be listed for each node.
    let usual = Setup::default().vnodes;
    if options.vnodes().next().is_some() && setup.vnodes != usual {
        for name in &setup.names {
            if options.nodes().all(|other| other != name) {
                options = options.with_vnodes(name, setup.vnodes).expect("a setup keeps the same bounds");
            }
        }
        setup.vnodes = usual;
    }
    setup.ring_options = options;
}
