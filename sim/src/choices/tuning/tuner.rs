//! Checks a reader's choices, and repeats a story under them.

use super::outage::Outage;
use super::{Cases, Choices, Pick};
use crate::format::Versus;
use crate::model::act::Act;
use crate::model::challenge::Tunable;
use crate::model::limits::check_key;
use crate::model::scenario::{ScenarioFile, When};
use crate::model::setup::Setup;
use crate::model::tune::{Knob, Tune};
use crate::recording::{Recasting, Recording, Telling};
use crate::support::spelling::text::{listed, quoted};
use ringside_core::ring::Placement;
use ringside_core::{Key, NodeId, Time};

/// Limits of the vnodes slider, which doubles the number of tokens at each step: tokens per node, and tokens on the whole ring.
const MOST_VNODES: u32 = 256;
const MOST_TOKENS: usize = 16_384;

/// A scenario's run (its *story*), which a reader can repeat with other settings, nodes, ring positions or crashes.
#[derive(Clone, Debug)]
pub struct Tuner {
    original: Telling,
    outage: Outage,
    cases: Cases,
    /// The keys of `[cluster]` that any case sets.
    set_by_cases: Vec<&'static str>,
    /// The only moment that the reader sees, if that is known. Another number of nodes then needs no later step.
    pub(super) shown: Option<Time>,
}

impl Tuner {
    /// Runs a recording to the end of its story.
    ///
    /// # Errors
    /// A clause that says that the story is too long.
    pub fn new(mut original: Recording) -> Result<Self, String> {
        original.run_for_repeating()?;
        Ok(Self {
            outage: Outage::of(&original),
            original: Telling::of(original),
            cases: Cases::default(),
            set_by_cases: Vec::new(),
            shown: None,
        })
    }

    /// Adds an author's cases, and runs each of them. `versus` has the settings of the second side if the figure is a
    /// side-by-side comparison, which cannot be combined with cases.
    ///
    /// # Errors
    /// A clause that names the case that does not work, and says what to write.
    pub fn with_cases(self, cases: Cases, versus: Option<&Versus>) -> Result<Self, String> {
        if versus.is_some() {
            return Err(
                "they cannot be combined with versus; remove versus, or make its settings a case".to_owned()
            );
        }
        let mut tuner = Self { cases, set_by_cases: Vec::new(), ..self };
        let mut keys = Vec::new();
        for (index, label) in tuner.cases.labels().enumerate() {
            keys.extend(tuner.try_case(index).map_err(|why| format!("in {}, {why}", quoted(label)))?);
        }
        tuner.set_by_cases = keys;
        Ok(tuner)
    }

    /// Runs a case. Returns the keys that it sets.
    fn try_case(&self, index: usize) -> Result<Vec<&'static str>, String> {
        let choices = Choices { case: Some(index), ..Choices::default() };
        let keys = self.of_case(&choices, self.file())?.given_keys();
        for tunable in Tunable::ALL.into_iter().filter(|tunable| keys.contains(&tunable.name())) {
            if let Some(kind) = self.kind_with_own_levels(tunable) {
                let name = tunable.name();
                return Err(format!(
                    "\"{name}\" changes nothing, since every {kind} has a level of its own; remove \"{name}\" from the steps"
                ));
            }
        }
        self.tell(&choices).map(|_| keys)
    }

    /// The author's cases; empty if there are none.
    #[must_use]
    pub const fn cases(&self) -> &Cases {
        &self.cases
    }

    /// The controls whose values the cases change, as the `tune` attribute would list them. It includes [`Knob::Case`] if there
    /// are any cases.
    #[must_use]
    pub fn changed_by_cases(&self) -> Tune {
        let is_set = |key: &str| self.set_by_cases.contains(&key);
        let settings = Tunable::ALL.into_iter().filter(|tunable| is_set(tunable.name())).map(Knob::Setting);
        let tokens = ["vnodes", "salt", "partitioning"].into_iter().any(is_set).then_some(Knob::Vnodes);
        settings.chain(tokens).chain((!self.cases.is_empty()).then_some(Knob::Case)).collect()
    }

    /// The choices with which a figure opens: none, or its first case.
    #[must_use]
    pub fn opening(&self) -> Choices {
        Choices { case: (!self.cases.is_empty()).then_some(0), ..Choices::default() }
    }

    /// Whether these choices change anything in the scenario file. A chosen case alone may change nothing.
    #[must_use]
    pub fn differs(&self, choices: &Choices) -> bool {
        let has_others = !Choices { case: None, ..choices.clone() }.is_empty();
        has_others || self.of_case(choices, self.file()).map_or(true, |case| case.keys().next().is_some())
    }

    /// The story of a lesson, without its tasks, for the reader of its last stop.
    ///
    /// # Errors
    /// A clause that says why [`ScenarioFile::lesson_tune`] does not work with that story.
    pub fn of_lesson(file: &ScenarioFile) -> Result<Self, String> {
        let tuner = Self::new(Recording::open(file.without_offers(), Vec::new()))?;
        file.lesson_tune().knobs().try_for_each(|knob| tuner.check(knob, None))?;
        let last = file.scenario().lesson.iter().flat_map(|lesson| &lesson.stops).last();
        let shown = last.and_then(|stop| if let When::At(at) = stop.when { Some(at) } else { None });
        Ok(Self { shown, ..tuner })
    }

    /// The story as its author wrote it.
    #[must_use]
    pub const fn original(&self) -> &Telling {
        &self.original
    }

    /// Checks that a reader can use the control `knob`. `versus` has the settings of the second side if the figure is a
    /// side-by-side comparison.
    ///
    /// # Errors
    /// A clause that says why not, and what to write.
    pub fn check(&self, knob: Knob, versus: Option<&Versus>) -> Result<(), String> {
        let is_compared = |key: &str| {
            key == knob.name()
                || knob == Knob::Tokens && key == "vnodes"
                || matches!(knob, Knob::Tokens | Knob::Nodes | Knob::Vnodes) && key == "partitioning"
        };
        if versus.is_some_and(|versus| versus.keys().any(is_compared)) {
            return Err(format!(
                "the two sides differ in \"{}\"; remove it from versus, or choose another",
                knob.name()
            ));
        }
        if let Some(key) = self.set_by_cases.iter().find(|key| is_compared(key)) {
            return Err(format!(
                "\"{}\" cannot be chosen, since a case sets \"{key}\"; choose a case, or remove \"{key}\" from the cases",
                knob.name()
            ));
        }
        self.obstacle(knob).map_or(Ok(()), |why| Err(format!("\"{}\" {why}", knob.name())))
    }

    fn obstacle(&self, knob: Knob) -> Option<String> {
        const PLACED: &str = "ring = { tokens = { A = 10, B = 40, C = 70 }, keys = { cart = 25 } }";
        let file = self.file();
        let options = file.ring_options();
        match knob {
            Knob::Setting(tunable) => {
                let run = self.original.run();
                let manual = run.acts().iter().map(|placed| &placed.act);
                let steps = || run.scenario().steps.iter().map(|step| &step.act);
                let is_free_in_file = tunable.obstacle_among(file.setup(), steps()).is_none();
                let acts = steps().chain(manual);
                let remedy = if tunable == Tunable::N && !file.setup().centres.is_empty() {
                    "choose \"r\" or \"w\""
                } else {
                    "set it in [cluster] instead"
                };
                tunable
                    .obstacle_among(file.setup(), acts)
                    .map(|why| {
                        if is_free_in_file {
                            "cannot be chosen, since an action has set it; choose it before that action".to_owned()
                        } else {
                            format!("cannot be chosen, since {why}; {remedy}")
                        }
                    })
                    .or_else(|| {
                        let kind = self.kind_with_own_levels(tunable)?;
                        Some(format!(
                            "cannot be chosen, since every {kind} has a level of its own; set it in [cluster] instead"
                        ))
                    })
            }
            Knob::Nodes => self.obstacle_to_nodes(),
            Knob::Vnodes if options.tokens().next().is_some() => {
                Some("needs hashed tokens; remove \"tokens\" from [ring]".to_owned())
            }
            Knob::Vnodes if options.vnodes().next().is_some() => {
                Some("needs as many tokens on each node; write one number, such as vnodes = 4".to_owned())
            }
            Knob::Vnodes if file.setup().placement != Placement::Random => {
                Some("needs hashed tokens; remove \"partitioning\" from [cluster]".to_owned())
            }
            Knob::Keys if options.size().is_none() => {
                Some(format!("needs a ring with positions; write {PLACED}"))
            }
            Knob::Keys if self.keys(&Choices::default()).is_empty() => {
                Some("needs a key; write keys = { cart = 25 } in [ring]".to_owned())
            }
            Knob::Tokens if self.tokens(&Choices::default()).is_empty() => {
                Some(format!("needs nodes with one placed token each; write {PLACED}"))
            }
            Knob::Vnodes | Knob::Keys | Knob::Tokens | Knob::Down | Knob::Case => None,
        }
    }

    /// "get" for R or "write" for W, if every request of that kind names its own consistency level, so that the setting would
    /// have no effect. `None` otherwise.
    fn kind_with_own_levels(&self, tunable: Tunable) -> Option<&'static str> {
        let (is_write, kind) = match tunable {
            Tunable::R => (false, "get"),
            Tunable::W => (true, "write"),
            Tunable::N | Tunable::Quorum | Tunable::Versions | Tunable::ReadRepair => return None,
        };
        let ops = self.original.run().trace().requests().iter();
        let mut ops = ops.filter(|op| op.kind.is_write() == is_write).peekable();
        (ops.peek().is_some() && ops.all(|op| op.level.is_some())).then_some(kind)
    }

    /// The choices after these changes. A lower N lowers R and W.
    ///
    /// # Errors
    /// A clause that says why one of them is not possible, and what would be.
    pub fn with(&self, choices: &Choices, picks: impl IntoIterator<Item = Pick>) -> Result<Choices, String> {
        let mut choices = choices.clone();
        for pick in picks {
            self.check(pick.knob(), None)?;
            self.take(&mut choices, pick)?;
        }
        choices.picks().map(|pick| pick.knob()).collect::<Tune>().checked()?;
        // Nodes may swap their places, so only the result must be a valid ring.
        self.placed(&choices)?;
        Ok(choices)
    }

    fn take(&self, choices: &mut Choices, pick: Pick) -> Result<(), String> {
        let setup = self.file().setup();
        let none = &Choices::default();
        match pick {
            Pick::Setting(tunable, value) => self.set(choices, tunable, &value)?,
            Pick::Case(index) if index >= self.cases.labels().len() => {
                return Err(format!("there is no case number {}", index.saturating_add(1)));
            }
            Pick::Case(index) => {
                choices.case = Some(index);
                self.settle(choices)?;
            }
            Pick::Nodes(count) => self.set_nodes(choices, count)?,
            Pick::Vnodes(vnodes) if !(1..=Setup::MAX_VNODES).contains(&vnodes) => {
                return Err(format!("\"vnodes\" is a number from 1 to {}, not {vnodes}", Setup::MAX_VNODES));
            }
            Pick::Vnodes(vnodes) => choices.vnodes = Some(vnodes).filter(|vnodes| *vnodes != setup.vnodes),
            Pick::Key(key, position) => {
                let keys = self.keys(none);
                let (_, own) = keys.iter().find(|(known, _)| *known == key).ok_or_else(|| {
                    let known = listed(keys.iter().map(|(key, _)| key.as_str()));
                    format!("the story has no key {}; its keys are: {known}", quoted(key.as_str()))
                })?;
                choices.keys.insert(key.clone(), self.on_the_ring(position)?);
                choices.keys.retain(|known, at| *known != key || at != own);
            }
            Pick::Token(node, position) => {
                let name = self.name(node)?;
                let own = self.tokens(none).into_iter().find(|(known, _)| *known == node);
                let own =
                    own.ok_or_else(|| format!("{name} can move only if [ring] gives it exactly one token"))?;
                choices.tokens.insert(node, self.on_the_ring(position)?);
                choices.tokens.retain(|known, at| (*known, *at) != own);
            }
            Pick::Down(nodes) => {
                nodes.iter().try_for_each(|node| self.name(*node).map(drop))?;
                let down: Vec<NodeId> = setup.nodes().filter(|node| nodes.contains(node)).collect();
                choices.down = Some(down).filter(|down| *down != self.down(none));
            }
        }
        Ok(())
    }

    /// Repeats the story under these choices, as a comparison does.
    ///
    /// # Errors
    /// A clause that says why it cannot be repeated.
    pub fn tell(&self, choices: &Choices) -> Result<Telling, String> {
        if !self.differs(choices) {
            return Ok(self.original.clone());
        }
        if let Some(count) = choices.nodes {
            let resized = Self::new(Recording::open(self.file_with_nodes(count), Vec::new()))?;
            return Self { cases: self.cases.clone(), ..resized }
                .tell(&Choices { nodes: None, ..choices.clone() });
        }
        let file = self.placed(choices)?;
        let versus = self.versus(choices, &file)?;
        let run = self.original.run();
        let mut recasting =
            choices.down.as_ref().map_or_else(Recasting::default, |down| self.outage.recast(down));
        // Notes are dropped, since they only carry the author's text. The steps are repeated as manual actions, where the player
        // would take a pair of notes for the start and end of an experiment.
        let notes = run.trace().acts().filter(|(_, event)| matches!(event.act(), Some(Act::Note)));
        recasting.dropped.extend(notes.map(|(position, _)| position));
        run.retold(&file, &versus, &recasting)
    }

    /// The hashed tokens per node.
    #[must_use]
    pub fn vnodes(&self, choices: &Choices) -> u32 {
        choices.vnodes.unwrap_or(self.file().setup().vnodes)
    }

    /// The values of the vnodes slider, ascending: the file's number of tokens per node, halved and doubled repeatedly.
    #[must_use]
    pub fn doublings(&self) -> Vec<u32> {
        let setup = self.file().setup();
        let fits =
            |vnodes: &u32| *vnodes <= MOST_VNODES && *vnodes as usize * setup.names.len() <= MOST_TOKENS;
        let halved = |vnodes: &u32| (*vnodes > 1).then(|| vnodes.div_ceil(2));
        let mut all: Vec<u32> = std::iter::successors(Some(setup.vnodes), halved).collect();
        all.reverse();
        all.extend(std::iter::successors(Some(setup.vnodes * 2), |vnodes| Some(vnodes * 2)).take_while(fits));
        all
    }

    /// The keys that the file places or preloads by name, or that a step asks for, each with its whole position.
    #[must_use]
    pub fn keys(&self, choices: &Choices) -> Vec<(Key, u64)> {
        let run = self.original.run();
        let options = self.file().ring_options();
        let asked = run.trace().requests().iter().filter(|op| !op.is_of_workload()).map(|op| &op.key);
        let given = options.keys().map(|(key, _)| key).chain(self.file().data().iter().map(|(key, _)| key));
        let mut keys: Vec<(Key, u64)> = Vec::new();
        for key in given.chain(asked) {
            if keys.iter().all(|(known, _)| known != key) {
                let own = || options.to_whole(run.ring().position(key));
                keys.push((key.clone(), choices.keys.get(key).copied().unwrap_or_else(own)));
            }
        }
        keys
    }

    /// The nodes that have exactly one placed token, each with its whole position.
    #[must_use]
    pub fn tokens(&self, choices: &Choices) -> Vec<(NodeId, u64)> {
        let setup = self.file().setup();
        let only = |node: NodeId| {
            let mut own = self.file().ring_options().tokens().filter(|(name, _)| *name == setup.name(node));
            let (_, position) = own.next().filter(|_| own.next().is_none())?;
            Some((node, choices.tokens.get(&node).copied().unwrap_or(position)))
        };
        setup.nodes().filter_map(only).collect()
    }

    /// The nodes that crash: those that the reader chose, or else those of the story's first outage. If the story has no crash,
    /// the chosen nodes are down from the start.
    #[must_use]
    pub fn down(&self, choices: &Choices) -> Vec<NodeId> {
        choices.down.clone().unwrap_or_else(|| self.outage.nodes(self.original.run()))
    }

    /// The node with this name.
    ///
    /// # Errors
    /// A clause that lists the nodes.
    pub fn node(&self, name: &str) -> Result<NodeId, String> {
        let setup = self.file().setup();
        setup.node(name).ok_or_else(|| {
            format!(
                "there is no node {}; the nodes are: {}",
                quoted(name),
                listed(setup.names.iter().map(String::as_str))
            )
        })
    }

    /// The key with this name.
    ///
    /// # Errors
    /// The name is not a valid key.
    pub fn key(name: &str) -> Result<Key, String> {
        check_key(name).map(|()| Key::new(name))
    }

    /// Parses a ring position as a file writes it, such as `60` or `70.5`, into an integer in the ring's unit (a whole position).
    ///
    /// # Errors
    /// A clause that says which numbers the ring has.
    pub fn position(&self, number: &str) -> Result<u64, String> {
        let unit = self.file().ring_options().unit();
        let (whole, part) = number.split_once('.').unwrap_or((number, ""));
        let decimals = unit.ilog10() as usize;
        let position = format!("{whole}{part:0<decimals$}").parse().ok().filter(|_| part.len() <= decimals);
        position.ok_or_else(|| self.no_position(number))
    }

    fn on_the_ring(&self, position: u64) -> Result<u64, String> {
        let options = self.file().ring_options();
        let is_there = options.size().is_some_and(|size| position < size);
        is_there.then_some(position).ok_or_else(|| self.no_position(&options.number(position)))
    }

    fn no_position(&self, number: &str) -> String {
        let options = self.file().ring_options();
        let last = options.number(options.size().unwrap_or(1) - 1);
        let kind = if options.unit() == 1 { "whole number" } else { "number" };
        format!("{} is not a position on this ring; write a {kind} from 0 to {last}", quoted(number))
    }

    fn name(&self, node: NodeId) -> Result<&str, String> {
        let names = &self.file().setup().names;
        names
            .get(node.index())
            .map(String::as_str)
            .ok_or_else(|| format!("there is no node number {}", node.0))
    }

    pub(super) fn file(&self) -> &ScenarioFile {
        self.original.run().file()
    }

    /// The file with the chosen positions.
    fn placed(&self, choices: &Choices) -> Result<ScenarioFile, String> {
        let file = self.file();
        let is_moved =
            |name: &str| file.setup().node(name).is_some_and(|node| choices.tokens.contains_key(&node));
        let mut options = file.ring_options().clone().for_nodes(&|name| !is_moved(name));
        for (node, position) in &choices.tokens {
            options = options.with_token(self.name(*node)?, *position).map_err(|why| why.to_string())?;
        }
        for (key, position) in &choices.keys {
            options = options.with_key(key.clone(), *position).map_err(|why| why.to_string())?;
        }
        Ok(file.with_ring_options(options))
    }
}
