//! On random settings, the report, the search, a challenge, the Quorum view and the text under the sliders give one answer, and
//! the search violates a guarantee only through one of its exceptions.

use super::guarantees::Dice;
use ringside_report::Report;
use ringside_scene::{Requirement, Selection, StageView, Story, View, explain};
use ringside_sim::challenge::{Standing, Trial};
use ringside_sim::explore::find::Search;
use ringside_sim::guarantee::{Fault, Settings};
use ringside_sim::{Claim, Recording, Scenario, ScenarioFile};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// An entry of `unless`.
#[derive(Debug)]
struct Exception {
    fault: Option<Fault>,
    text: String,
}

/// A put and two gets on random settings, with a need for each property.
struct Case {
    text: String,
    file: ScenarioFile,
    run: Recording,
    report: Json,
}

impl Case {
    fn of(seed: u64) -> Self {
        let mut text = Scenario { setup: Dice::of(seed).cluster(), ..Scenario::default() }.to_toml();
        for step in ["put = { key = 'k', value = 'v' }", "delete.key = 'k'", "get.key = 'k'", "get.key = 'k'"]
        {
            text += &format!("\n[[step]]\n{step}\n");
        }
        text += "\n[challenge]\ntune = ['versions']\nsolution = 'none'\nbecause = '-'\n";
        for property in Claim::ALL.map(Claim::name) {
            text += &format!("\n[[challenge.need]]\ntext = '{property}'\nclaim = '{property}'\n");
        }
        let file = ScenarioFile::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let mut run = Recording::open(file.clone(), Vec::new());
        run.run_story(4_000);
        let report = serde_json::from_str(&Report::of(&run).to_json()).expect("it is JSON");
        Self { text, file, run, report }
    }

    fn unless(&self, property: Claim) -> Option<Vec<Exception>> {
        let mut entries = self.report["claims"].as_array().into_iter().flatten();
        let entry = entries.find(|entry| entry["claim"] == property.name()).expect("all are reported");
        let exception = |entry: &Json| Exception {
            fault: Fault::ALL.iter().copied().find(|fault| entry["fault"] == fault.name()),
            text: entry["text"].as_str().expect("it is a text").to_owned(),
        };
        Some(
            entry.get("unless").expect("the key is always there").as_array()?.iter().map(exception).collect(),
        )
    }

    fn search(&self, property: Claim) -> Search {
        let writers = if property == Claim::NoLostWrites { 2 } else { 1 };
        Search::of(&self.file).expect("it is small").with_writers(writers)
    }

    /// Asserts that a text calls the property guaranteed exactly if the report does, and then names every exception.
    fn assert_agrees(&self, property: Claim, said: &str) {
        let (unless, lowercase) = (self.unless(property), said.to_lowercase());
        let is_guaranteed = lowercase.contains("guaranteed") && !lowercase.contains("not guaranteed");
        assert_eq!(is_guaranteed, unless.is_some(), "{property:?}: {said}\n{}", self.text);
        for exception in unless.iter().flatten() {
            assert!(
                said.contains(&exception.text),
                "{property:?}: {said} lacks {exception:?}\n{}",
                self.text
            );
        }
    }

    fn quorum_view(&self) -> String {
        let (snapshot, selection) = (&self.run.snapshot(0), &Selection::default());
        let view = View { recording: &self.run, snapshot, position: 0, now: snapshot.at, selection };
        Story::of(&self.run).show(&view, false, |scene| StageView::QUORUM.describe(scene).join(" "))
    }
}

#[test]
fn every_surface_gives_the_same_answer() {
    let mut compared = BTreeSet::new();
    for case in (0..150).map(Case::of) {
        for property in Claim::ALL {
            let unless = case.unless(property);
            for cell in case.search(property).row(property).cells {
                let is_beyond =
                    |exception: &Exception| exception.fault.is_none_or(|fault| fault > cell.fault);
                let expected = unless.as_ref().is_some_and(|all| all.iter().all(is_beyond));
                assert_eq!(
                    cell.guarantee.is_ok(),
                    expected,
                    "{property:?}, {cell:?}: {unless:?}\n{}",
                    case.text
                );
            }
        }

        let start = case.run.snapshot(0);
        case.assert_agrees(Claim::FreshReads, &case.quorum_view());
        case.assert_agrees(
            Claim::FreshReads,
            &explain::freshness(&Settings::at(case.run.setup(), &start, &start.config)),
        );

        let trial = Trial::new(&case.file).expect("its story is short");
        let attempt = trial.attempt(&trial.start()).expect("it has been run");
        let requirements = Requirement::all(trial.challenge(), &attempt);
        for ((property, requirement), standing) in
            Claim::ALL.into_iter().zip(requirements).zip(&attempt.needs)
        {
            if !matches!(standing, Standing::Failed { .. }) {
                case.assert_agrees(property, &requirement.why);
                assert_eq!(requirement.is_met, case.unless(property).is_some(), "{}", case.text);
                compared.insert((property, requirement.is_met));
            }
        }
    }
    for property in &Search::PROPERTIES[..6] {
        assert!([true, false].iter().all(|is_met| compared.contains(&(*property, *is_met))), "{property:?}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_search_violates_a_guarantee_only_through_an_exception() {
    let mut used = BTreeSet::new();
    for (seed, case) in (0..48).map(|seed| (seed, Case::of(seed))) {
        for property in Search::PROPERTIES[..6].iter().copied().skip(seed as usize % 2).step_by(2) {
            let Some(unless) = case.unless(property) else { continue };
            let Some(found) = case.search(property).with_tries(50).find(property, &mut |_| ()).counterexample
            else {
                continue;
            };
            let mut run = Recording::open(found.file(), Vec::new());
            run.run_to_end();
            let guarantee = run.guarantee(property, &run.snapshot(run.len()));
            let occurred: Vec<String> =
                guarantee.exceptions().filter(|it| it.has_occurred).map(|it| it.threat.condition()).collect();
            let explains = |exception: &&Exception| {
                occurred.contains(&exception.text)
                    && exception.fault.is_some_and(|fault| fault <= found.fault)
            };
            let exception = unless.iter().find(explains);
            assert!(exception.is_some(), "{property:?}: {unless:?}\n{}", found.file().to_toml());
            used.extend(exception.and_then(|exception| exception.fault));
        }
    }
    assert!([Fault::Crash, Fault::Clock, Fault::Disk].iter().all(|fault| used.contains(fault)), "{used:?}");
}
