//! Choices on small stories. `tests/pictures/tuned.rs` tries generated ones.

use super::*;
use crate::format::Versus;
use crate::model::act::Act;
use crate::model::challenge::Tunable;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use ringside_core::{Key, NodeId};

const PLACED: &str = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 2 } }";
const PUT: &str = "{ put = { key = 'cart', value = 'tea' } }";

fn tuner(text: &str) -> Tuner {
    let file = ScenarioFile::parse(&format!("ringside = 2\n{text}")).unwrap();
    Tuner::new(Recording::open(file, Vec::new())).unwrap()
}

fn setting(tunable: Tunable, value: &str) -> Pick {
    Pick::Setting(tunable, value.to_owned())
}

fn chosen(tuner: &Tuner, picks: &[Pick]) -> Result<Choices, String> {
    picks.iter().try_fold(Choices::default(), |choices, pick| tuner.with(&choices, [pick.clone()]))
}

/// The actions of the story with these nodes down, such as `-B put +B`.
fn with_down(steps: &str, down: &str) -> String {
    let tuner = tuner(&format!("{PLACED}\nstep = [{steps}]"));
    let down = down.chars().map(|name| tuner.node(&name.to_string()).unwrap()).collect();
    let telling = tuner.tell(&chosen(&tuner, &[Pick::Down(down)]).unwrap()).unwrap();
    let run = telling.run();
    let word = |act: &Act| {
        if let Act::Crash(node) = act {
            format!("-{}", run.setup().name(*node))
        } else if let Act::Restart(node) = act {
            format!("+{}", run.setup().name(*node))
        } else {
            "put".to_owned()
        }
    };
    assert_eq!(telling.actions().len(), tuner.original().actions().len());
    run.acts().iter().map(|placed| word(&placed.act)).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_list_is_read_however_it_is_typed() {
    for list in ["r,read_repair", "read-repair R", " r , Read_Repair, ", "r+read_repair+r"] {
        assert_eq!(Tune::parse(list).map(|tune| tune.to_string()).as_deref(), Ok("r,read_repair"), "{list}");
    }
    assert!(
        Tune::parse("r,key")
            .unwrap_err()
            .contains("\"key\" cannot be changed by a reader; write some of: n, r,")
    );
}

#[test]
fn the_readers_nodes_take_the_place_of_the_first_crash() {
    let handoff = format!("{{ crash = 'B' }}, {PUT}, {{ restart = 'B' }}, {{ crash = 'E' }}");
    assert_eq!(with_down(&handoff, "C"), "-C put +C -E");
    assert_eq!(with_down(&handoff, "BC"), "-C -B put +C +B -E");
    assert_eq!(with_down(&handoff, ""), "put -E");
    assert_eq!(with_down(&format!("{PUT}, {{ crash = 'B' }}, {{ crash = 'C' }}"), "C"), "put -C");
    assert_eq!(with_down(PUT, "DB"), "-B -D put");
}

#[test]
fn going_back_to_the_files_values_leaves_no_choice() {
    let tuner = tuner(&format!("{PLACED}\nstep = [{{ crash = 'B' }}, {PUT}]"));
    let cart = |position| Pick::Key(Key::new("cart"), position);
    for there_and_back in [
        [setting(Tunable::N, "1"), setting(Tunable::N, "3")],
        [setting(Tunable::Quorum, "strict"), setting(Tunable::Quorum, "sloppy")],
        [cart(60), cart(2)],
        [Pick::Token(NodeId(1), 40), Pick::Token(NodeId(1), 30)],
        [Pick::Down(Vec::new()), Pick::Down(vec![NodeId(1)])],
    ] {
        assert!(!chosen(&tuner, &there_and_back[..1]).unwrap().is_empty());
        assert_eq!(chosen(&tuner, &there_and_back), Ok(Choices::default()));
    }
}

#[test]
fn a_lower_n_lowers_a_chosen_r() {
    let tuner = tuner(&format!("step = [{PUT}]"));
    let choices = chosen(&tuner, &[setting(Tunable::R, "3"), setting(Tunable::N, "1")]).unwrap();
    let config = tuner.tell(&choices).unwrap().run().setup().config.clone();
    assert_eq!([config.n, config.r, config.w], [1, 1, 1]);
}

#[test]
fn nodes_can_swap_places_but_not_share_one() {
    let tuner = tuner(PLACED);
    let swap = [Pick::Token(NodeId(0), 30), Pick::Token(NodeId(1), 10)];
    assert!(tuner.with(&Choices::default(), swap.clone()).is_ok());
    assert!(chosen(&tuner, &swap).unwrap_err().contains("30"));
}

#[test]
fn tokens_double_and_halve_from_the_files_number() {
    assert_eq!(tuner("cluster = { vnodes = 6 }").doublings(), [1, 2, 3, 6, 12, 24, 48, 96, 192]);
    assert_eq!(tuner("cluster = { vnodes = 1, nodes = 1000, gossip = 'off' }").doublings(), [1, 2, 4, 8, 16]);
}

#[test]
fn positions_are_read_in_the_units_of_the_file() {
    assert_eq!(tuner("ring = { keys = { cart = 2.5 } }").position("70.25"), Ok(70_250));
    assert_eq!(tuner(PLACED).position("60"), Ok(60));
    for number in ["60.5", "-1", "far", ""] {
        assert!(
            tuner(PLACED).position(number).unwrap_err().ends_with("a whole number from 0 to 99"),
            "{number}"
        );
    }
}

#[test]
fn another_number_of_nodes_gives_the_run_of_the_file_with_that_number() {
    let story = |nodes: u32, joiner: &str| {
        format!(
            "cluster = {{ nodes = {nodes}, anti_entropy = 'off' }}
            data = {{ hat = 'red' }}
            step = [{PUT}, {{ join = '{joiner}' }}, {{ slow = {{ node = '{joiner}', factor = 2 }} }}, {{ crash = 'B' }},
                {{ get = {{ key = 'hat' }} }}, {{ get = {{ key = 'cart', via = '{joiner}' }} }}]"
        )
    };
    for (nodes, own, then) in [(3, "F", "D"), (8, "F", "I"), (3, "new", "new"), (12, "new", "new")] {
        let five = tuner(&story(5, own));
        let told = five.tell(&chosen(&five, &[Pick::Nodes(nodes)]).unwrap()).unwrap();
        let written = tuner(&story(nodes, then));
        assert_eq!(told.run().setup(), written.original().run().setup());
        assert_eq!(told.run().digest(), written.original().run().digest(), "{nodes} nodes, and {then}");
    }
}

#[test]
fn a_lessons_last_stop_repeats_only_the_steps_before_it_under_another_number_of_nodes() {
    let text = format!(
        "ringside = 2
        step = [{PUT}, {{ at = '2s', join = 'F' }}, {{ at = '9s', crash = 'E' }}]
        lesson = {{ tune = ['nodes'], stop = [{{ at = '10s' }}, {{ at = '1s' }}] }}"
    );
    let file = ScenarioFile::parse(&text).unwrap();
    let [of_lesson, of_figure] = [Tuner::of_lesson(&file), Tuner::new(Recording::open(file, Vec::new()))]
        .map(|tuner| {
            let tuner = tuner.unwrap();
            assert_eq!(tuner.node_counts()[0], 5);
            tuner.tell(&chosen(&tuner, &[Pick::Nodes(7)]).unwrap()).unwrap()
        });
    assert_eq!(
        [&of_lesson, &of_figure].map(|told| (told.actions().len(), told.run().setup().names.len())),
        [(1, 7), (3, 8)]
    );
    let [short, whole] = [&of_lesson, &of_figure].map(|told| told.run().trace().requests()[0].end.clone());
    assert_eq!(short, whole);
}

#[test]
fn added_nodes_take_no_name_that_is_in_use_and_other_choices_apply_to_them_too() {
    let named = tuner(&format!("cluster = {{ nodes = ['db', 'B', 'x'] }}\nstep = [{PUT}]"));
    let choices = chosen(&named, &[Pick::Nodes(5), Pick::Vnodes(2), setting(Tunable::W, "3")]).unwrap();
    let told = named.tell(&choices).unwrap();
    let setup = told.run().setup();
    assert_eq!((setup.names.join(" ").as_str(), setup.vnodes, setup.config.w), ("db B x A C", 2, 3));
}

#[test]
fn no_number_of_nodes_lacks_a_replica_or_a_node_that_a_step_names() {
    for (file, fewest, why) in [
        (format!("cluster = {{ nodes = 11 }}\nstep = [{PUT}]"), 3, "not 2, since N is 3"),
        ("step = [{ crash = 'D' }, { join = 'F' }]".to_owned(), 4, "not 3, since a step names D"),
        ("cluster = { n = 1, r = 1, w = 1 }".to_owned(), 1, "from 1 to 50, not 0"),
    ] {
        let tuner = tuner(&file);
        let counts = tuner.node_counts();
        assert_eq!([counts.first(), counts.last()], [Some(&fewest), Some(&50)], "{file}");
        assert!(counts.contains(&tuner.nodes(&Choices::default())), "{file}");
        let refused = chosen(&tuner, &[Pick::Nodes(fewest - 1)]).unwrap_err();
        assert!(refused.ends_with(why), "{refused}");
        assert!(chosen(&tuner, &[Pick::Nodes(51)]).unwrap_err().ends_with("to 50, not 51"));
    }
}

#[test]
fn the_number_of_nodes_is_not_combined_with_the_nodes_that_crash() {
    let listed = Tune::parse("down, nodes").unwrap_err();
    assert!(listed.contains("cannot be combined"), "{listed}");
    assert_eq!(chosen(&tuner(""), &[Pick::Nodes(9), Pick::Down(vec![NodeId(1)])]), Err(listed));
}

#[test]
fn a_choice_that_cannot_work_says_what_to_write() {
    for (file, knob, wanted) in [
        ("", Knob::Keys, "write ring = { tokens"),
        ("ring = { tokens = { A = 10, B = 40, C = 70 } }", Knob::Keys, "write keys = { cart = 25 }"),
        ("", Knob::Tokens, "write ring = { tokens"),
        (PLACED, Knob::Nodes, "remove \"tokens\""),
        ("cluster = { racks = { r1 = ['A', 'B'] } }", Knob::Nodes, "without racks or datacenters"),
        ("cluster = { nodes = 51 }", Knob::Nodes, "at most 50 nodes"),
        (PLACED, Knob::Vnodes, "remove \"tokens\""),
        ("cluster = { vnodes = { A = 2 } }", Knob::Vnodes, "write one number"),
        ("step = [{ set = { r = 1 } }]", Knob::Setting(Tunable::R), "a step sets it; set it in [cluster]"),
        (
            "step = [{ get = { key = 'k', r = 1 } }]",
            Knob::Setting(Tunable::R),
            "every get has a level of its own",
        ),
    ] {
        let why = tuner(file).check(knob, None).unwrap_err();
        assert!(why.contains(wanted), "{why}");
    }
    let plain = tuner("");
    let setup = plain.original().run().setup();
    let versus = Versus::parse("r=1", &setup.clone().into(), &setup.config).unwrap();
    assert!(
        plain.check(Knob::Setting(Tunable::R), Some(&versus)).unwrap_err().contains("remove it from versus")
    );
    assert_eq!(plain.check(Knob::Setting(Tunable::W), Some(&versus)), Ok(()));
    let placed = tuner(PLACED);
    assert!(chosen(&placed, &[Pick::Key(Key::new("dog"), 5)]).unwrap_err().ends_with("its keys are: cart"));
    assert!(chosen(&placed, &[Pick::Key(Key::new("cart"), 100)]).unwrap_err().ends_with("from 0 to 99"));
}

fn with_cases(text: &str, cases: &str) -> Result<Tuner, String> {
    tuner(text).with_cases(Cases::parse(cases)?, None)
}

/// N, R and W under some choices, as the sliders' values and as the run's levels.
fn quorum(tuner: &Tuner, picks: &[Pick]) -> String {
    let choices =
        picks.iter().try_fold(tuner.opening(), |choices, pick| tuner.with(&choices, [pick.clone()]));
    let config = tuner.tell(&choices.unwrap()).unwrap().run().setup().config.clone();
    format!("{} {:?} {:?}", config.n, config.reads(), config.writes())
}

#[test]
fn cases_are_read_however_they_are_typed() {
    for text in ["One: r=1 w=3; Two words:", " One :r=1,w=3;Two words: ;", "One: r = 1, w = 3;\nTwo words:"] {
        let tuner = with_cases(&format!("step = [{PUT}]"), text).unwrap();
        assert_eq!(tuner.cases().labels().collect::<Vec<_>>(), ["One", "Two words"], "{text}");
        assert_eq!(quorum(&tuner, &[]), "3 Count(1) Count(3)", "{text}");
        let second = tuner.with(&tuner.opening(), [Pick::Case(1)]).unwrap();
        assert!(tuner.differs(&tuner.opening()) && !tuner.differs(&second));
    }
}

#[test]
fn a_mistake_in_cases_says_what_to_write() {
    let own_level = "step = [{ get = { key = 'k', r = 'all' } }]";
    let days =
        "cluster = { gossip = 'off', anti_entropy = 'off' }\nstep = [{ at = '11d', get = { key = 'k' } }]";
    for (file, cases, expected) in [
        ("", "ONE: r=one", "write two to six cases, not 1"),
        ("", "a:;b:;c:;d:;e:;f:;g:", "not 7"),
        ("", "r=one; r=all", "\"r=one\" is not a label and a colon"),
        ("", "A:; : r=1", "is not a label"),
        ("", "A: r=1; A: r=2", "two cases have the label \"A\""),
        ("", "A:; B: r=9", "in \"B\", "),
        ("", "A:; B: nodes=7", "what can differ is"),
        (own_level, "A: r=1; B:", "in \"A\", \"r\" changes nothing, since every get has a level of its own"),
        (days, "A:; B: gossip=1s", "in the file's [cluster], set gossip = \"off\""),
    ] {
        let why = with_cases(file, cases).unwrap_err();
        assert!(why.contains(expected), "{cases}: {why}");
    }
    let file = ScenarioFile::parse("ringside = 2\nstep = [{ at = '11d', get = { key = 'k' } }]").unwrap();
    let why = Tuner::new(Recording::open(file, Vec::new())).unwrap_err();
    assert!(why.contains("in the file's [cluster], set gossip = \"off\""), "{why}");
}

#[test]
fn a_choice_builds_on_the_case_but_cannot_change_what_a_case_sets() {
    let tuner = with_cases(&format!("step = [{PUT}]"), "RF 5: n=5; RF 1: n=1; As it is:").unwrap();
    let r = |value| setting(Tunable::R, value);
    assert_eq!(quorum(&tuner, &[r("4")]), "5 Count(4) Count(2)");
    assert_eq!(quorum(&tuner, &[r("4"), Pick::Case(2)]), "3 Count(3) Count(2)");
    assert_eq!(quorum(&tuner, &[r("4"), Pick::Case(1)]), "1 Count(1) Count(1)");
    let why = tuner.with(&tuner.opening(), [setting(Tunable::N, "2")]).unwrap_err();
    assert!(why.contains("since a case sets \"n\""), "{why}");

    let fixed = with_cases(&format!("step = [{PUT}]"), "Few: vnodes=1; Many: vnodes=8").unwrap();
    let choices =
        fixed.with(&fixed.opening(), [Pick::Case(1), setting(Tunable::Versions, "last-write-wins")]);
    let setup = fixed.tell(&choices.unwrap()).unwrap().run().setup().clone();
    assert_eq!((setup.vnodes, setup.config.versions), (8, ringside_core::Versions::LastWriteWins));
}

#[test]
fn a_file_that_names_a_level_keeps_levels() {
    let tuner = tuner(&format!("cluster = {{ r = 'quorum' }}\nstep = [{PUT}]"));
    let (n, r) = (|value| setting(Tunable::N, value), |value| setting(Tunable::R, value));
    assert_eq!(quorum(&tuner, &[r("1")]), "3 One Count(2)");
    assert_eq!(quorum(&tuner, &[r("all"), n("5")]), "5 All Count(2)");
    assert_eq!(quorum(&tuner, &[n("5"), r("2")]), "5 Count(2) Count(2)");
    assert_eq!(quorum(&tuner, &[setting(Tunable::W, "3")]), "3 Quorum Count(3)");
    assert!(chosen(&tuner, &[r("1"), r("2")]).unwrap().is_empty());
}
