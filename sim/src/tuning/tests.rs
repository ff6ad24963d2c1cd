//! Choices on small stories. `tests/pictures/tuned.rs` tries generated ones.

use super::*;
use crate::challenge::Tunable;
use crate::{Act, Recording, ScenarioFile, Versus};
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
fn a_choice_that_cannot_work_says_what_to_write() {
    for (file, knob, wanted) in [
        ("", Knob::Keys, "write ring = { tokens"),
        ("ring = { tokens = { A = 10, B = 40, C = 70 } }", Knob::Keys, "write keys = { cart = 25 }"),
        ("", Knob::Tokens, "write ring = { tokens"),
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
    let versus = Versus::parse("r=1", setup, &setup.config).unwrap();
    assert!(
        plain.check(Knob::Setting(Tunable::R), Some(&versus)).unwrap_err().contains("remove it from versus")
    );
    assert_eq!(plain.check(Knob::Setting(Tunable::W), Some(&versus)), Ok(()));
    let placed = tuner(PLACED);
    assert!(chosen(&placed, &[Pick::Key(Key::new("dog"), 5)]).unwrap_err().ends_with("its keys are: cart"));
    assert!(chosen(&placed, &[Pick::Key(Key::new("cart"), 100)]).unwrap_err().ends_with("from 0 to 99"));
}
