//! `lang`, `[[callout]]`, `[words]`, `[colours]`, and positions with decimals.

use crate::model::look::{self, Ground, Target};
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use ringside_core::Key;

const STORY: &str = "step = [{ put = { id = 'w1', key = 'cart', value = 'tea', client = 'Bob' } }]";

fn read(keys: &str) -> Result<ScenarioFile, String> {
    ScenarioFile::parse(&format!("ringside = 1\n{keys}\n{STORY}")).map_err(|error| error.to_string())
}

#[test]
fn a_look_changes_no_digest() {
    let digest = |keys| {
        let mut run = Recording::open(read(keys).unwrap(), Vec::new());
        run.run_to_end();
        run.digest()
    };
    let styled = "lang = 'de'\nwords.ok = 'gut'\ncolors.ink = '#123'\ncallout = [{ op = 'w1', text = 'a' }]";
    assert_eq!(digest(styled), digest(""));
}

#[test]
fn colours_and_subjects_are_read_as_people_write_them() {
    let file = read("lang = 'pt_BR'\ncolors = { nodes.A = 'D62828', ink = ' #abc', ground = 'transparent' }")
        .unwrap();
    let look = file.look();
    assert_eq!((&*look.lang, look.nodes[0].1, look.ink), ("pt-BR", 0xd6_28_28, Some(0xaa_bb_cc)));
    assert_eq!(look.ground, Some(Ground::Transparent));
    let file = read(
        "ring = { tokens = { A = 1, B = 2, C = 3 }, keys.cart = 2 }\ncallout = [{ node = 'cart#2', text = 'a' }]",
    );
    assert_eq!(file.unwrap().look().callouts[0].target, Target::Node("C".to_owned()));
}

#[test]
fn placeholders_may_be_reordered_or_left_out_and_values_stay_text() {
    let file =
        read("words.'put {key} = {value}' = '{value} → {key} { }'\nwords.'hint for {node}' = ''").unwrap();
    let words = &file.look().words;
    assert_eq!(words.say("put {key} = {value}", &["k", "{key}"]), "{key} → k { }");
    assert_eq!(words.say("hint for {node}", &["C"]), "");
}

#[test]
fn each_label_is_in_the_table_once() {
    let all: Vec<&str> = look::labels().collect();
    assert_eq!(all.iter().collect::<std::collections::BTreeSet<_>>().len(), all.len());
}

#[test]
fn a_label_that_no_picture_has_is_still_read_and_written() {
    let file = read("words = { 'acked the {request}' = '{request} bestätigt' }").unwrap();
    assert!(
        file.to_toml().contains("\"acked the {request}\" = \"{request} bestätigt\""),
        "{}",
        file.to_toml()
    );
}

#[test]
fn a_callout_goes_when_its_subject_does() {
    let file = read(
        "callout = [{ op = 'w1', text = 'a' }, { node = 'A', text = 'b' }, { node = 'B', text = 'c', from = 'w1' }]",
    );
    let edited = file.unwrap().edited(|scenario| scenario.steps.clear());
    assert_eq!(edited.look().callouts.len(), 1);
    assert_eq!(ScenarioFile::parse(&edited.to_toml()), Ok(edited));
}

#[test]
fn positions_have_up_to_three_decimals() {
    let ring = "ring = { size = 360, tokens = { P = 70.5, Q = 70.501, R = 300 }, keys = { a = 70.5, b = 70.501, c = 111.4 } }";
    let file = read(ring).unwrap();
    let owner = |key| file.setup().name(file.ring().preference(&Key::new(key), 1)[0]);
    assert_eq!(["a", "b", "c"].map(owner), ["P", "Q", "R"]);
    assert!(file.to_toml().contains("size = 360\ntokens = { P = 70.5, Q = 70.501, R = 300 }"));
    assert_eq!(
        read("ring.tokens = { A = 10.0, B = 20, C = 30 }"),
        read("ring.tokens = { A = 10, B = 20, C = 30 }")
    );
}

#[test]
fn mistakes_have_their_place_and_say_what_would_be_right() {
    let long = format!("callout = [{{ node = 'A', text = '{}' }}]", "ä".repeat(101));
    let many = format!("callout = [{}]", "{ node = 'A', text = 'a' },".repeat(65));
    for (keys, said) in [
        ("callout = [{ node = 'Z', text = 'a' }]", "2:21: there is no node \"Z\""),
        (
            "callout = [{ client = 'bob', text = 'a' }]",
            "2:23: there is no client \"bob\"; did you mean \"Bob\"?",
        ),
        ("callout = [{ key = 'x', text = 'a' }]", "2:20: there is no key \"x\"; this file has cart"),
        ("callout = [{ token = 5, text = 'a' }]", "2:22: there is no placed token \"5\"; this file has none"),
        ("callout = [{ datacenter = 'west', text = 'a' }]", "2:27: there is no datacenter \"west\""),
        ("callout = [{ text = 'a' }]", "2:12: a callout needs a subject"),
        ("callout = [{ op = 'w1', node = 'A', text = 'a' }]", "2:32: a callout has one subject"),
        ("callout = [{ op = 'w1' }]", "2:12: \"callout\" needs \"text\""),
        ("callout = [{ op = 'w1', text = 'a', from = 'w2' }]", "2:44: \"from\" must be a time"),
        ("callout = [{ op = 'w1', text = 'a', from = '2s', until = '1s' }]", "2:58: \"until\" must be later"),
        (&long, "2:33: \"text\" is 202 bytes long; at most 200"),
        (&many, "2:1740: there are 65 of \"callout\"; at most 64"),
        ("words.stal = 'a'", "2:7: unknown label \"stal\", did you mean \"stale\"?"),
        ("words.'hint for C' = 'a'", "2:7: unknown label \"hint for C\", did you mean \"hint for {node}\"?"),
        (
            "words.'hint for {node}' = '{Knoten}'",
            "2:27: unknown placeholder \"{Knoten}\"; \"hint for {node}\" has {node}",
        ),
        ("colours.ink = 'red'", "2:15: \"ink\" must be a hexadecimal colour"),
        ("colours.ground = '#fff;}'", "2:18: \"ground\" must be a hexadecimal colour"),
        ("colours.nodes.Z = '#fff'", "2:15: \"nodes\" names \"Z\", which is not a node"),
        ("lang = 'de\" x=\"'", "2:8: \"lang\" must be a language tag"),
        (
            "ring.tokens.A = 1.2345",
            "2:17: \"A\" must be a number from 0 to below \"size\" (100), with up to three decimals",
        ),
        (
            "ring.tokens.A = 100.5",
            "2:17: position 100.5 is outside the ring, which goes from 0 to 99.999; lower it, or raise \"size\"",
        ),
    ] {
        let error = read(keys).unwrap_err();
        assert!(error.starts_with(said), "{keys}\n{error}");
    }
}
