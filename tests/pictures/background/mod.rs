//! Every text of the Merkle, Gossip and Rebalancing views, and of the cluster's work on the ring, is checked against the run. A text
//! without a rule fails the test, unless it is listed as stating neither a result nor a cause.
//!
//! The stories disturb repairs, gossip and membership changes with writes and faults. Those of `work.rs` overlap each pair of
//! nine activities, such as a join and a wipe. `playground.rs` applies the same rules after a visitor's random actions.

mod exchange;
mod gossip;
mod hashes;
mod merkle;
mod playground;
mod rebalancing;
mod recovery;
mod ring;
mod stories;
mod transfers;
mod work;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use ringside_core::NodeId;
use ringside_scene::{Mark, Point, Presentation, Scene, Selection, Shape, Size, StageView, Story, View};
use ringside_sim::{NodeSnapshot, Recording, ScenarioFile};

use super::drawn::texts;
use super::reading::Reading;
use super::statement::{Subject, parts};
use super::{balance, chosen_seeds, kept, unchecked};
use exchange::Exchange;

const SEEDS: Range<u64> = 0..120;
/// One has room for the longest form of every text, and the other needs the shortest.
const ROOMS: [Size; 2] = [Size { width: 1500.0, height: 700.0 }, Size { width: 358.0, height: 520.0 }];

/// A kind of text, with `{}` for its variable parts, and whether such a text is true. `None` means that it is of another kind after
/// all. A sentence's full stop is not part of the pattern.
type Rule = (&'static str, fn(&Shown<'_>, &[&str]) -> Option<bool>);

/// A text, and the picture that it belongs to.
#[derive(Clone, Copy)]
struct Shown<'a> {
    subject: &'a Subject<'a>,
    /// Where the text is drawn; `None` in a caption or a text alternative.
    at: Option<Point>,
    /// The node that the text is drawn beside.
    beside: Option<NodeId>,
    /// All drawn texts.
    texts: &'a [(&'a str, Point)],
    /// The text alternative.
    lines: &'a [String],
    /// What the Merkle view shows.
    exchange: Option<&'a Exchange<'a>>,
    /// The node that the Gossip view watches.
    member: Option<NodeId>,
}

impl<'a> Shown<'a> {
    fn node(&self, name: &str) -> Option<NodeId> {
        self.subject.node(name.trim_start_matches("Node "))
    }

    const fn reading(&self) -> &'a Reading<'a> {
        self.subject.reading
    }

    fn state(&self, node: NodeId) -> &'a NodeSnapshot {
        &self.reading().now.nodes[node.index()]
    }
}

/// The nodes that a reader could take a label to be about: those nearest to the label's card, or else to its letters.
fn nodes_beside(at: Point, marks: &[Mark], discs: &[(NodeId, Point, f64)]) -> Vec<NodeId> {
    /// The number of points of a rounded rectangle.
    const PLAQUE: usize = 12;
    /// Distances that differ by fewer pixels look equal.
    const TIE: f64 = 6.0;
    let distance = |corners: &[Point], to: Point| {
        let along = |axis: fn(&Point) -> f64| {
            let offsets = || corners.iter().map(|corner| axis(corner) - axis(&to));
            0_f64.clamp(offsets().fold(f64::MAX, f64::min), offsets().fold(f64::MIN, f64::max))
        };
        along(|point| point.x).hypot(along(|point| point.y))
    };
    let outline = marks.iter().find_map(|mark| match &mark.shape {
        Shape::Path { points, .. } if points.len() == PLAQUE && distance(points, at) == 0.0 => {
            Some(points.clone())
        }
        Shape::Text { at: own, text, lettering } if *own == at => Some(
            [-0.5, 0.5].map(|side| at.moved(lettering.width(text) * side, lettering.size * side)).to_vec(),
        ),
        _ => None,
    });
    let outline = outline.expect("the label is one of the marks");
    let all: Vec<_> = discs.iter().map(|(node, centre, _)| (*node, distance(&outline, *centre))).collect();
    all.iter()
        .filter(|(_, own)| all.iter().all(|(_, other)| *own < other + TIE))
        .map(|(node, _)| *node)
        .collect()
}

/// `1,200`, with no other word.
fn number(text: &str) -> Option<usize> {
    text.replace(',', "").parse().ok()
}

/// The number in `1 key` or `1,200 keys`.
fn count(text: &str, noun: &str) -> Option<usize> {
    let (digits, rest) = text.split_once(' ')?;
    number(digits).filter(|_| matches!(rest.strip_prefix(noun), Some("" | "s" | "es")))
}

/// Removes from `sentences` the verdicts on the exchange that a scene's Merkle view shows, and returns those that are untrue.
pub(super) fn take_merkle_verdicts(
    sentences: &mut Vec<String>,
    scene: &Scene<'_>,
    story: &Story,
    reading: &Reading<'_>,
) -> Vec<String> {
    const VERDICTS: [&str; 5] =
        ["no saving", "past exchange", "roots matched", "One hash shows", "nothing to repair"];
    let mut verdicts: Vec<String> =
        sentences.extract_if(.., |sentence| VERDICTS.iter().any(|words| sentence.contains(words))).collect();
    if verdicts.is_empty() {
        return verdicts;
    }
    let exchange = Exchange::shown(story, reading);
    let subject = &Subject { reading, op: scene.view().op(), key: scene.view().key(), other: None };
    let lines = &StageView::MERKLE.describe(scene);
    let shown = Shown {
        subject,
        at: None,
        beside: None,
        texts: &[],
        lines,
        exchange: exchange.as_ref(),
        member: None,
    };
    verdicts.retain(|sentence| {
        let mut rules = merkle::RULES.into_iter().flatten();
        rules.find_map(|(pattern, rule)| rule(&shown, &parts(pattern, sentence.trim_end_matches('.'))?))
            != Some(true)
    });
    verdicts
}

struct Examiner {
    view: StageView,
    rules: &'static [&'static [Rule]],
    /// Further rules, whose texts need not occur in these stories.
    borrowed: Vec<&'static [Rule]>,
    /// The patterns of titles and legends.
    plain: &'static [&'static str],
    /// By kind, the first text that is untrue or has no rule.
    faults: BTreeMap<String, String>,
    applied: BTreeSet<&'static str>,
    /// The story and the moment that are being examined.
    place: String,
}

impl Examiner {
    const fn new(view: StageView, rules: &'static [&'static [Rule]], plain: &'static [&'static str]) -> Self {
        Self {
            view,
            rules,
            borrowed: Vec::new(),
            plain,
            faults: BTreeMap::new(),
            applied: BTreeSet::new(),
            place: String::new(),
        }
    }

    fn assert_true(mut self, files: impl Iterator<Item = String>) {
        files.for_each(|file| self.story(&file));
        self.assert_no_fault();
        let patterns = self.rules.iter().copied().flatten().map(|(pattern, _)| pattern);
        let unused: Vec<_> = patterns.filter(|pattern| !self.applied.contains(*pattern)).collect();
        assert!(
            chosen_seeds().is_some() || unused.is_empty(),
            "no figure has these texts; has their wording changed? {unused:?}"
        );
    }

    fn assert_no_fault(&self) {
        self.faults.iter().for_each(|(kind, fault)| println!("{kind}: {fault}\n"));
        assert_eq!(self.faults.len(), 0);
    }

    /// Checks a story at every beat, and at its end.
    fn story(&mut self, file: &str) {
        let parsed = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
        let mut run = Recording::open(parsed, Vec::new());
        run.run_story(8_000);
        let story = Story::unscripted(&run);
        let selection = &Selection::default();
        let beats = story.around(run.len()).0.iter().map(|beat| beat.position());
        let steps = run.trace().acts().map(|(position, _)| position);
        for position in beats.chain(steps).chain([run.len()]).collect::<BTreeSet<_>>() {
            let reading = &Reading::at(&run, position);
            self.place = format!("at {}, after {position} events, in:\n{file}", reading.now.at);
            let view =
                View { recording: &run, snapshot: &reading.now, position, now: reading.now.at, selection };
            if self.view == StageView::RING {
                story.show(&view, false, |scene| self.work(scene, &story, reading));
                continue;
            }
            let exchange =
                (self.view == StageView::MERKLE).then(|| Exchange::shown(&story, reading)).flatten();
            story.show(&view, false, |scene| {
                self.scene(scene, reading, exchange.as_ref());
                if self.view == StageView::GOSSIP {
                    let watched = Presentation::default().about(run.setup(), "A").expect("every story has A");
                    self.scene(&scene.presented(watched), reading, None);
                }
            });
        }
    }

    fn scene(&mut self, scene: &Scene<'_>, reading: &Reading<'_>, exchange: Option<&Exchange<'_>>) {
        let lines = self.view.describe(scene);
        // `trees.rs` checks the pictures that come before an exchange.
        let is_before = |line: &String| {
            line.starts_with("The write changed") || line == "The trees have not been compared yet."
        };
        if self.view.empty(scene).is_some() || lines.iter().any(is_before) {
            return;
        }
        let subject = &Subject { reading, op: scene.view().op(), key: scene.view().key(), other: None };
        let member = lines[0].split([' ', '.', '’']).find_map(|word| subject.node(word));
        let shown = Shown { subject, at: None, beside: None, texts: &[], lines: &lines, exchange, member };
        let caption = self.view.caption(scene).whole();
        for sentence in lines.iter().chain([&caption]).flat_map(|line| line.split_inclusive(". ")) {
            self.check(sentence.trim_end(), &shown, &[]);
        }
        for room in ROOMS {
            let marks = self.view.marks(scene, room);
            let texts: Vec<_> = texts(&marks)
                .map(|(text, at)| (text.trim(), at))
                .filter(|(text, _)| !text.is_empty())
                .collect();
            let discs = self.view.discs(scene, room);
            for (text, at) in &texts {
                self.check(
                    text,
                    &Shown { at: Some(*at), texts: &texts, ..shown },
                    &nodes_beside(*at, &marks, &discs),
                );
            }
            if self.view == StageView::REBALANCING {
                let is_drawn = texts.iter().any(|(text, _)| text.ends_with(" short"));
                self.expect(
                    is_drawn == caption.contains(" short"),
                    "only the caption has a key that is a copy short",
                );
            }
            if let Some(exchange) = exchange {
                let faults = hashes::untrue(exchange, &marks, room).into_iter();
                for fault in faults.chain(merkle::untold(exchange, &caption, &texts)) {
                    self.faults.entry(fault).or_insert_with(|| self.place.clone());
                }
            }
        }
    }

    fn check(&mut self, text: &str, shown: &Shown<'_>, nearest: &[NodeId]) {
        let clause = text.trim_end_matches(['.', ':', ',']);
        let run = shown.reading().run;
        let mut keys = run
            .trace()
            .ops()
            .iter()
            .map(|op| &op.key)
            .chain(run.file().ring_options().keys().map(|(key, _)| key));
        let is_name = shown.node(text).is_some() || keys.any(|key| key.as_str() == text);
        if is_name || self.plain.iter().any(|pattern| parts(pattern, clause).is_some()) {
            return;
        }
        let verdict = |beside| {
            let mut rules = self.rules.iter().chain(&self.borrowed).copied().flatten();
            rules.find_map(|(pattern, rule)| {
                Some((*pattern, rule(&Shown { beside, ..*shown }, &parts(pattern, clause)?)?))
            })
        };
        let readings = nearest.iter().copied().map(Some).chain(nearest.is_empty().then_some(None));
        let own = readings.filter_map(verdict).max_by_key(|(_, is_true)| *is_true);
        let kind = match own
            .or_else(|| balance::verdict(text, shown.subject))
            .or_else(|| super::verdict(text, shown.subject))
        {
            Some((pattern, true)) => return self.applied.extend([pattern]),
            Some((pattern, false)) => format!("untrue ({pattern})"),
            None => format!("no rule for {:?}", unchecked::kinds(text, shown.reading().run)),
        };
        self.faults.entry(kind).or_insert_with(|| format!("{text:?} {}", self.place));
    }
}

fn seeds() -> Range<u64> {
    chosen_seeds().unwrap_or(SEEDS)
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_merkle_view_shows_what_was_compared() {
    let files = seeds().map(stories::repair).chain(stories::RARE_REPAIRS.map(str::to_owned));
    Examiner::new(StageView::MERKLE, &merkle::RULES, merkle::PLAIN).assert_true(files);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_gossip_view_shows_what_the_nodes_know() {
    let files = seeds()
        .step_by(3)
        .flat_map(|seed| [stories::outage(seed), balance::story(seed)])
        .chain(kept::all("gossip"));
    Examiner::new(StageView::GOSSIP, &gossip::RULES, gossip::PLAIN)
        .assert_true(files.chain(balance::rare_stories()));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rebalancing_view_shows_where_the_keys_are() {
    let files = seeds()
        .step_by(2)
        .map(balance::story)
        .chain(seeds().step_by(4).map(stories::troubled_change))
        .chain([stories::LOST_KEY.to_owned()])
        // In this lesson, keys are written during the transfer.
        .chain(
            ringside_sim::scenario::builtin("a-node-joins")
                .and_then(|it| it.split("[lesson]").next())
                .map(str::to_owned),
        )
        .chain(kept::all("rebalancing"));
    let examiner = Examiner::new(StageView::REBALANCING, &rebalancing::RULES, rebalancing::PLAIN);
    let overlaps = overlaps().filter(|file| file.contains("join") || file.contains("leave")).step_by(2);
    Examiner { borrowed: vec![transfers::SHORTFALLS], ..examiner }
        .assert_true(files.chain(overlaps).chain(balance::rare_stories()));
}

fn overlaps() -> impl Iterator<Item = String> {
    // In the kept stories, one event ends two changes, a leave is aborted, and two nodes compare their trees under different plans.
    chosen_seeds().unwrap_or(0..stories::PAIRS * 3).map(stories::overlap).chain(kept::all("overlaps"))
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_ring_reports_what_the_cluster_has_done() {
    let undisturbed = seeds()
        .step_by(8)
        .flat_map(|seed| [ring::change, ring::quiet_repair, stories::outage].map(|story| story(seed)));
    Examiner::of_work().assert_true(overlaps().chain(undisturbed));
}
