//! What the Rebalancing, Gossip and Versions views state, on generated rings and in one story for each kind of mistake.

mod cases;
mod gossip;
pub(super) mod placement;
pub(super) mod rebalancing;
mod rings;
mod versions;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use ringside_scene::{Scene, Selection, Shape, Size, StageView, Story, View};
use ringside_sim::{Recording, ScenarioFile};

use super::reading::Reading;
use super::statement::{Rule, Subject, parts};
use super::unchecked;
pub(super) use rings::story;

pub(crate) const RULES: [&[Rule]; 5] =
    [rebalancing::CHANGES, rebalancing::MODULO, rebalancing::SHARES, gossip::RULES, versions::RULES];

const SEEDS: Range<u64> = 0..120;
const VIEWS: [StageView; 3] = [StageView::REBALANCING, StageView::GOSSIP, StageView::VERSIONS];
/// Large enough for the longest form of every text.
const ROOM: Size = Size { width: 1500.0, height: 700.0 };

/// Changes what a figure says before it is checked.
type Forgery = fn(&str) -> String;

#[derive(Default)]
struct Findings {
    untrue: Vec<String>,
    /// The patterns of the rules that were applied.
    checked: BTreeSet<&'static str>,
    /// How often each kind of statement had no rule.
    unchecked: BTreeMap<String, usize>,
    /// The statements of the last moment.
    last: Vec<String>,
    forgery: Option<Forgery>,
}

impl Findings {
    /// Checks a story at every beat, and at its end.
    fn examine(&mut self, file: &str) {
        let parsed = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
        let mut run = Recording::open(parsed, Vec::new());
        run.run_story(8_000);
        let (story, selection) = (Story::of(&run), &Selection::default());
        let beats = story.around(run.len()).0.iter().map(|beat| beat.position());
        for position in beats.chain([run.len()]) {
            let (reading, now) = (&Reading::at(&run, position), run.trace().time_of(position));
            let view = View { recording: &run, snapshot: &reading.now, position, now, selection };
            story.show(&view, false, |scene| {
                let subject =
                    Subject { reading, op: scene.view().op(), key: scene.view().key(), other: None };
                let statements = statements(scene);
                for statement in &statements {
                    if !self.is_true(statement, &subject) {
                        self.untrue
                            .push(format!("{statement:?} at {now}, after {position} events, in:\n{file}"));
                    }
                }
                self.last = statements;
            });
        }
    }

    /// By the first rule for its kind. A statement without a rule passes.
    fn is_true(&mut self, statement: &str, subject: &Subject<'_>) -> bool {
        let statement = self.forgery.map_or_else(|| statement.to_owned(), |forge| forge(statement));
        if let Some((pattern, is_true)) = verdict(&statement, subject) {
            self.checked.insert(pattern);
            return is_true;
        }
        // Other views' sentences have their rules elsewhere.
        if super::all_rules().all(|(pattern, _)| parts(pattern, &statement).is_none()) {
            for kind in unchecked::kinds(&statement, subject.reading.run) {
                *self.unchecked.entry(kind).or_default() += 1;
            }
        }
        true
    }
}

/// The pattern of the first rule for a statement, and whether the statement is true by that rule.
pub(super) fn verdict(statement: &str, subject: &Subject<'_>) -> Option<(&'static str, bool)> {
    // A caption may have a drawn clause as a sentence.
    let clause = statement.trim_end_matches('.').to_lowercase();
    RULES.into_iter().flatten().find_map(|(pattern, rule)| {
        let said = parts(pattern, statement).or_else(|| (*pattern == clause).then(Vec::new))?;
        Some((*pattern, rule(subject, &said) == Some(true)))
    })
}

pub(super) fn rare_stories() -> impl Iterator<Item = String> {
    cases::RARE.iter().map(|file| format!("ringside = 1\n{file}"))
}

/// The sentences of the captions, the lines of the text alternatives, and the drawn texts.
fn statements(scene: &Scene<'_>) -> Vec<String> {
    let mut all = Vec::new();
    for shown in VIEWS.iter().filter(|shown| shown.empty(scene).is_none()) {
        let caption = shown.caption(scene).whole();
        all.extend(caption.split_inclusive(". ").map(|sentence| sentence.trim_end().to_owned()));
        all.extend(shown.describe(scene));
        for mark in shown.marks(scene, ROOM) {
            if let Shape::Text { text, .. } = mark.shape {
                all.push(text);
            }
        }
    }
    all
}

/// The number at the beginning of `1,200 keys`.
fn number(text: &str) -> Option<usize> {
    text.split(' ').next()?.replace(',', "").parse().ok()
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn generated_rings_are_described_truthfully() {
    let mut findings = Findings::default();
    SEEDS.for_each(|seed| findings.examine(&story(seed)));
    rare_stories().for_each(|file| findings.examine(&file));
    // Only a truncated vector has an entry that is struck out.
    findings.examine(
        "ringside = 2\ncluster = { nodes = 3, clock_limit = 1 }
        step = [{ put = { key = 'cart', value = 'milk', via = 'A' } }, { put = { key = 'cart', value = 'tea', via = 'B' } }]",
    );
    findings.unchecked.iter().for_each(|(kind, count)| println!("unchecked: {count:>6} × {kind}"));
    findings.untrue.iter().for_each(|fault| println!("untrue: {fault}"));
    assert_eq!(findings.untrue.len(), 0);
    let patterns = RULES.into_iter().flatten().map(|(pattern, _)| pattern);
    let unused: Vec<_> = patterns.filter(|pattern| !findings.checked.contains(*pattern)).collect();
    assert!(unused.is_empty(), "no figure has these sentences; has their wording changed? {unused:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn wrong_facts_about_rings_are_noticed() {
    let forgeries: [(&str, Forgery); 6] = [
        ("racks as successors", |said| {
            said.replace("spread over the racks", "on the next 3 nodes clockwise")
        }),
        ("another fanout", |said| said.replace("with 3 random peers", "with a random peer")),
        ("the baseline as the ring", |said| said.replace("% would move", "% moved")),
        ("another first replica", |said| said.replace("A is the first replica", "B is the first replica")),
        ("a lost copy as moved", |said| said.replace("% reassigned", "% moved")),
        ("a false sibling as concurrent", |said| {
            said.replace(
                "the replicas cannot tell which write saw which",
                "their writers did not see each other",
            )
        }),
    ];
    for (what, forgery) in forgeries {
        let is_noticed = |seed| {
            let mut findings = Findings { forgery: Some(forgery), ..Findings::default() };
            findings.examine(&story(seed));
            !findings.untrue.is_empty()
        };
        assert!(SEEDS.into_iter().any(is_noticed), "{what}");
    }
}
