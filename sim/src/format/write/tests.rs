use super::*;
use crate::analysis::explore::draw;
use crate::format::builtin::builtins;
use crate::format::schema;
use crate::model::act::Act;
use crate::model::vocabulary::FIXED_SETTINGS;
use proptest::prelude::*;
use ringside_core::Time;
use ringside_core::ring::{Placement, RingOptions};

#[track_caller]
fn comes_back(scenario: &Scenario, what: &str) {
    let file = scenario.to_toml();
    match Scenario::parse(&file) {
        Ok(back) => assert_eq!(back, *scenario, "{what}:\n{file}"),
        Err(error) => panic!("{what}: {error}\n{file}"),
    }
}

#[test]
fn every_built_in_scenario_comes_back() {
    for (name, file) in builtins() {
        let file = ScenarioFile::parse(file).unwrap();
        assert_eq!(ScenarioFile::parse(&file.to_toml()).as_ref(), Ok(&file), "{name}");
        assert_eq!(ScenarioFile::parse(&file.to_compact_toml()).as_ref(), Ok(&file), "{name}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_random_scenario_comes_back() {
    for seed in 0..2_000 {
        comes_back(&draw::scenario(seed), &format!("seed {seed}"));
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_random_file_comes_back_from_its_compact_form() {
    let mut rejoins = 0;
    for seed in 0..2_000 {
        let drawn = draw::file(seed);
        // Only a ring on which every node has a placed token can do without `nodes`, and few drawn files have one.
        let mut names = drawn.setup().names.iter().zip(0..);
        let tokens = names.try_fold(RingOptions::default(), |ring, (name, at)| ring.with_token(name, at));
        let placed = drawn
            .with_ring_options(tokens.unwrap())
            .edited(|scenario| scenario.setup.placement = Placement::Random);
        let is_rejoin =
            |act: &Act| matches!(act, Act::Join(node) if drawn.setup().founding().any(|it| it == *node));
        rejoins += usize::from(drawn.scenario().steps.iter().any(|step| is_rejoin(&step.act)));
        for file in [&drawn, &placed] {
            let text = file.to_compact_toml();
            assert_eq!(ScenarioFile::parse(&text).as_ref(), Ok(file), "seed {seed}:\n{text}");
        }
    }
    assert!(rejoins >= 10, "only {rejoins} files let an initial member join again");
}

#[test]
fn a_file_is_as_a_person_would_write_it() {
    let file = "\
ringside = 1
title = \"A title\"
about = \"\"\"
Two lines with a \"quote\",
and a \\\\ backslash.
\"\"\"
seed = 7
until = \"1.5ms\"

[cluster]
nodes = 3
vnodes = 4
partitioning = { partitions = 8 }
racks = { A = \"eu\", C = \"us east\" }
timeout = \"90s\"
sync = \"2s\"

[network]
delay = { write = \"40ms\", read = \"pareto 1ms 1.5\" }
loss = \"1%\"

[[step]]
at = \"1ms\"
put = { key = \"cart\", value = \"milk\" }

[[step]]
after = \"op1\"
plus = \"250us\"
put = { id = \"w2\", key = \"cart\", value = \"tea\", client = \"bob\", context = \"none\" }
say = \"Bob writes.\"

[[step]]
at = \"0ms\"
restart = { node = \"B\", disk = \"old\" }

[[step]]
at = \"1m\"
set = { r = 1, read_repair = \"off\" }

[[step]]
at = \"1h\"
get = { key = \"cart\" }

[[expect]]
op = \"op2\"
values = []
at = \"2h\"

[[expect]]
hints = 0
";
    assert_eq!(Scenario::parse(file).unwrap().to_toml(), file);
}

#[test]
fn operations_keep_their_names_whatever_they_are() {
    for names in [["op2", "op1", "op3"], ["op1", "op3", "op2"], ["x", "op1", "op01"], ["op3", "op2", "op1"]] {
        let mut scenario = Scenario::default();
        for name in names {
            let file =
                format!("ringside = 1\n[[step]]\nat = \"1ms\"\nget = {{ id = \"{name}\", key = \"k\" }}");
            scenario.steps.extend(Scenario::parse(&file).unwrap().steps);
        }
        comes_back(&scenario, &names.join(" "));
    }
}

#[test]
fn operations_of_a_lesson_keep_their_names_whatever_they_are() {
    for name in ["op0", "op1", "op2"] {
        let file = format!(
            "ringside = 1\n[lesson]\nnumber = 1\n[[lesson.stop]]\nat = \"1ms\"\nname = \"n\"\nsay = \"s\"\n\
             act = \"a\"\ndo = [{{ get = {{ id = \"{name}\", key = \"k\" }} }}]\n"
        );
        comes_back(&Scenario::parse(&file).unwrap(), name);
    }
}

proptest! {
    #[test]
    fn any_text_comes_back(title in any::<String>(), about in "(\\PC|[\"\\\\\n\r\t\u{0}\u{7f}])*", name in "[^#\\pC]{0,9}x") {
        let mut scenario = Scenario { title: title.clone(), about, ..Scenario::default() };
        scenario.setup.names = vec![name, "other".to_owned()];
        scenario.setup.zones = vec![(NodeId(0), "a \"zone\"".to_owned())];
        let step = Step { when: When::At(Time::ZERO), act: Act::Note, say: Some(title) };
        scenario.steps.push(step);
        comes_back(&scenario, "text");
    }

    #[test]
    fn any_time_comes_back(micros in 0..=365 * 86_400_000_000_u64) {
        let scenario = Scenario { until: Some(Span::from_micros(micros)), ..Scenario::default() };
        comes_back(&scenario, "time");
    }
}

#[test]
fn every_setting_is_written_and_read_again() {
    let setup = Setup { vnodes: 3, ..Setup::default() };
    let settings = ScenarioFile::from(setup.clone()).settings();
    // A preset is written as its settings, and the others only where they are set.
    let later = FIXED_SETTINGS.iter().map(|setting| setting.key.name);
    let later = later.filter(|key| !["versions", "counters", "sync"].contains(key));
    let optional: Vec<&str> = ["preset", "salt", "merkle", "datacenters"].into_iter().chain(later).collect();
    let keys = schema::cluster().into_iter().map(|key| key.name);
    let missing: Vec<_> = keys.filter(|key| settings.iter().all(|(name, _)| name != key)).collect();
    assert_eq!(missing, optional, "the keys of [cluster] that a default setup does not write");
    assert_eq!(settings.len() + optional.len(), schema::cluster().len(), "{settings:?}");
    let lines: String = settings.iter().map(|(key, value)| format!("{key} = {value}\n")).collect();
    let read = Scenario::parse(&format!("ringside = 1\n[cluster]\n{lines}")).unwrap();
    assert_eq!(read.setup, setup);
}
