//! What an author adds to the pictures of a scenario: callouts, other words, colours and a language. None of it changes a run.

mod labels;
mod words;

pub use labels::{all as labels, controls, controls_to_tune};
pub use words::Words;

use crate::model::act::{Act, Operation};
use crate::model::lesson::Way;
use crate::model::scenario::{Scenario, When};
use ringside_core::Key;

/// The keys `lang`, `[[callout]]`, `[words]` and `[colours]` of a scenario file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Look {
    /// The language of the author's texts, such as `de` or `zh-Hant`; empty if none is given.
    pub lang: String,
    /// The callouts, in file order.
    pub callouts: Vec<Callout>,
    /// The replacements of built-in labels.
    pub words: Words,
    /// The fills of nodes, by name, as `0xRRGGBB`.
    pub nodes: Vec<(String, u32)>,
    /// The background; `None` for that of the theme.
    pub ground: Option<Ground>,
    /// The colour of text and lines, as `0xRRGGBB`; `None` for that of the theme.
    pub ink: Option<u32>,
}

/// An author's background.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ground {
    /// None: whatever lies behind the figure shows through.
    Transparent,
    /// A colour, as `0xRRGGBB`.
    Colour(u32),
}

/// An author's text that points at something in a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Callout {
    /// What it points at.
    pub target: Target,
    /// Inline Markdown, of at most `Callout::MAX_TEXT` bytes.
    pub text: String,
    /// When it appears: at a time, or when a request ends. `None` for the beginning.
    pub from: Option<When>,
    /// When it disappears. `None` for never.
    pub until: Option<When>,
    /// The side of a comparison on which the callout is shown, or both.
    pub side: Side,
}

/// The sides of a comparison. A single picture counts as the left side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// The file's own settings.
    #[default]
    Left,
    /// The settings of `versus`.
    Right,
    /// Both.
    Both,
}

impl Side {
    /// Each side, with the word that names it in a scenario file.
    pub(crate) const WORDS: [(&str, Self); 3] =
        [("left", Self::Left), ("right", Self::Right), ("both", Self::Both)];
}

/// What a callout points at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node, by name.
    Node(String),
    /// An explicitly placed token, by its position on the ring as an integer (in thousandths on a ring that counts in those).
    Token(u64),
    /// A key.
    Key(Key),
    /// A request, by its id.
    Op(String),
    /// A client, by name.
    Client(String),
    /// A datacenter, by name.
    Datacenter(String),
}

impl Callout {
    /// The most callouts of a file.
    pub(crate) const MAX: usize = 64;
    /// The longest text, in bytes.
    pub(crate) const MAX_TEXT: usize = 200;
}

impl Look {
    /// Drops the callouts and colours that refer to something that the scenario lacks, since a file with them would not parse.
    pub(crate) fn fitted(mut self, scenario: &Scenario) -> Self {
        let happens = |when: &When| match when {
            When::At(_) => true,
            When::After { op: id, .. } => operations(scenario).any(|op| op.id == *id),
            When::AfterPrevious(_) => false,
        };
        self.callouts.retain(|Callout { target, from, until, .. }| {
            target.is_in(scenario) && from.iter().chain(until).all(happens)
        });
        self.nodes.retain(|(name, _)| scenario.setup.node(name).is_some());
        self
    }
}

impl Target {
    /// Whether this target exists in the scenario. With a workload or `filler`, every key counts as existing.
    pub(crate) fn is_in(&self, scenario: &Scenario) -> bool {
        match self {
            Self::Node(name) => scenario.setup.node(name).is_some(),
            Self::Token(position) => scenario.setup.ring_options.tokens().any(|(_, at)| at == *position),
            Self::Key(key) => {
                let has_load = scenario.steps.iter().any(|step| matches!(step.act, Act::Workload(_)));
                has_load || scenario.filler > 0 || keys(scenario).any(|known| known == key)
            }
            Self::Op(id) => operations(scenario).any(|op| op.id == *id),
            Self::Client(name) => operations(scenario).any(|op| op.client == *name),
            Self::Datacenter(name) => scenario.setup.centres.iter().any(|centre| centre.name == *name),
        }
    }
}

/// The requests of a scenario's steps, and of its lesson's tasks.
pub(crate) fn operations(scenario: &Scenario) -> impl Iterator<Item = &Operation> {
    let tasks = scenario.lesson.iter().flat_map(|lesson| &lesson.stops).filter_map(|stop| stop.task.as_ref());
    let deeds = tasks.flat_map(|task| if let Way::Deeds(deeds) = &task.way { &deeds[..] } else { &[] });
    let acts = scenario.steps.iter().map(|step| &step.act).chain(deeds.map(|deed| &deed.act));
    acts.filter_map(|act| if let Act::Operation(operation) = act { Some(operation) } else { None })
}

/// The keys that a file names, with repetitions.
pub(crate) fn keys(scenario: &Scenario) -> impl Iterator<Item = &Key> {
    let given = scenario
        .data
        .iter()
        .map(|(key, _)| key)
        .chain(scenario.setup.ring_options.keys().map(|(key, _)| key));
    given.chain(operations(scenario).map(|op| &op.key))
}

/// Checks the form of a language tag (BCP 47), which goes into attributes of HTML and SVG.
pub(crate) fn check_lang(tag: &str) -> Result<(), &'static str> {
    let is_part =
        |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphanumeric());
    let is_language =
        |part: &str| (2..=3).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphabetic());
    if tag.len() <= 35 && tag.split('-').all(is_part) && tag.split('-').next().is_some_and(is_language) {
        return Ok(());
    }
    Err("a language tag, such as \"de\" or \"zh-Hant\"")
}

/// Makes the rest of a line run from right to left. SVG viewers disagree on the attribute `direction`, but follow this character.
pub const RIGHT_TO_LEFT: char = '\u{202b}';

/// Whether most letters of a text are Hebrew or Arabic. The first letter alone cannot decide, since the text may begin with a
/// node's name.
#[must_use]
pub fn is_right_to_left(text: &str) -> bool {
    let is_reversed = |letter: &char| matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdcf}' | '\u{fe70}'..='\u{fefc}');
    let letters = text.chars().filter(|letter| letter.is_alphabetic());
    letters.clone().filter(is_reversed).count() * 2 > letters.count()
}
