//! Settings that are fixed when a run begins. Changing one starts a new run and keeps the old one as a branch.

use crate::components::widgets::controls::List;
use crate::hooks::use_page;
use ringside_core::ring::Placement;
use ringside_core::{Counters, Span, Versions};
use ringside_player::sites;
use ringside_player::{Action, Restart};
use ringside_sim::preset::Store;
use ringside_sim::{Delay, ScenarioFile, Setup};
use yew::prelude::*;

/// An offered value: its label, and the change that sets it.
type Choice = (String, fn(&mut Setup));

/// A setting: its name, the offered values, and the label for any other value.
type Setting = (&'static str, Vec<Choice>, &'static str);

const PRESETS: [(&str, Store); 3] =
    [("Dynamo", Store::Dynamo), ("Riak", Store::Riak), ("Cassandra", Store::Cassandra)];

#[function_component]
pub(crate) fn ClusterSetup() -> Html {
    let page = use_page();
    let session = page.session();
    let setup = session.recording().setup();
    let is_so = |change: &dyn Fn(&mut Setup)| {
        let mut changed = setup.clone();
        change(&mut changed);
        changed == *setup
    };
    let presets = {
        let cluster = ScenarioFile::from(setup.clone());
        let is_like = |store: Store| store.applied_to(&cluster) == cluster;
        let now = PRESETS.iter().position(|(_, store)| is_like(*store));
        let page = page.clone();
        let choose = Callback::from(move |at: usize| {
            let (word, store) = PRESETS[at];
            page.switch_run(Action::Restart(Restart::Preset(store, word)));
        });
        list("Preset", &PRESETS.map(|(word, _)| word.to_owned()), now.ok_or("custom"), choose)
    };
    let setting = |(name, choices, other): Setting| {
        let now = choices.iter().position(|(_, change)| is_so(change));
        let words: Vec<String> = choices.iter().map(|(word, _)| word.clone()).collect();
        let page = page.clone();
        let choose = Callback::from(move |at: usize| {
            let (word, change) = choices[at].clone();
            page.switch_run(Action::Restart(Restart::Setup(name, word, change)));
        });
        list(name, &words, now.ok_or(other), choose)
    };
    html! {
        { for std::iter::once(presets).chain(settings(setup).into_iter().map(setting)) }
    }
}

/// A list of `words`. `now` is the index of the value in force, or the label for one that is not offered. `choose` gets an index.
fn list(name: &'static str, words: &[String], now: Result<usize, &str>, choose: Callback<usize>) -> Html {
    let offered = words.iter().enumerate().map(|(at, word)| (at.to_string(), word.clone()));
    let options: Vec<(String, String)> =
        offered.chain(now.err().map(|other| ("other".to_owned(), other.to_owned()))).collect();
    let value = now.map_or_else(|_| "other".to_owned(), |at| at.to_string());
    let count = words.len();
    let choose = Callback::from(move |chosen: String| {
        if let Some(at) = chosen.parse().ok().filter(|at| *at < count) {
            choose.emit(at);
        }
    });
    html! {
        <label class="setting">
            <span aria-hidden="true">{ name }</span>
            <List {name} {options} {value} {choose}/>
        </label>
    }
}

fn settings(setup: &Setup) -> Vec<Setting> {
    let choice = |word: &str, change: fn(&mut Setup)| (word.to_owned(), change);
    let between: Setting = (
        "Delay between them",
        vec![
            choice("same as local", |setup| setup.between = None),
            choice("10 ms", |setup| setup.between = Some(Delay::Fixed(Span::from_millis(10)))),
            choice("40 ms", |setup| setup.between = Some(Delay::Fixed(Span::from_millis(40)))),
            choice("100 ms", |setup| setup.between = Some(Delay::Fixed(Span::from_millis(100)))),
        ],
        "another delay",
    );
    let mut settings = vec![
        (
            "Datacenters",
            vec![
                choice("one", |setup| sites::centres(setup, 1)),
                choice("two", |setup| sites::centres(setup, 2)),
                choice("three", |setup| sites::centres(setup, 3)),
            ],
            "more",
        ),
        (
            "Racks",
            vec![
                choice("one", |setup| sites::racks(setup, 1)),
                choice("two", |setup| sites::racks(setup, 2)),
                choice("three", |setup| sites::racks(setup, 3)),
            ],
            "others",
        ),
        (
            "Version rules",
            vec![
                choice("dotted", |setup| setup.config.versions = Versions::Dotted),
                choice("plain", |setup| setup.config.versions = Versions::Plain),
                choice("last write wins", |setup| setup.config.versions = Versions::LastWriteWins),
            ],
            "",
        ),
        (
            "Counters",
            vec![
                choice("per actor", |setup| setup.config.counters = Counters::PerActor),
                choice("per key (unsafe)", |setup| setup.config.counters = Counters::PerKey),
            ],
            "",
        ),
        (
            "Placement",
            vec![
                choice("random tokens", |setup| setup.placement = Placement::Random),
                choice("even tokens", |setup| setup.placement = Placement::Even),
                choice("64 partitions", |setup| setup.placement = Placement::Partitions(64)),
            ],
            "other partitions",
        ),
        (
            "Disk sync",
            vec![
                choice("every write", |setup| setup.sync = None),
                choice("every 10 ms", |setup| setup.sync = Some(Span::from_millis(10))),
                choice("every 1 s", |setup| setup.sync = Some(Span::from_secs(1))),
            ],
            "another interval",
        ),
    ];
    if !setup.centres.is_empty() {
        settings.insert(1, between);
    }
    settings
}
