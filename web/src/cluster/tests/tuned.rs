//! Choices as a script writes them, the controls of `tune`, and the options of `exportSvg`.

use super::super::Cluster;
use ringside_scene::Size;
use serde_json::{Map, Value as Json, json};

const ROOM: Size = Size { width: 608.0, height: 400.0 };
const STORY: &str = "ringside = 2
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 2 } }
    step = [{ put = { key = 'cart', value = 'tea' } }]";

fn figure(tune: &str) -> Cluster {
    let mut cluster = Cluster::open(STORY, None).unwrap();
    cluster.tune(tune).unwrap();
    cluster.go_to_figure(None);
    cluster
}

fn object(value: &Json) -> &Map<String, Json> {
    value.as_object().unwrap()
}

#[test]
fn choices_come_back_in_the_form_that_makes_them() {
    let mut cluster = figure("r");
    assert_eq!(Json::Object(cluster.choices()), json!({ "r": 2 }));
    let given = json!({ "r": 4, "n": 4, "quorum": "strict", "keys": { "cart": 60 }, "down": ["B"] });
    assert_eq!(cluster.choose(object(&given)), Ok(true));
    assert_eq!(Json::Object(cluster.choices()), given);
    assert_eq!(cluster.choose(object(&given)), Ok(false));
}

#[test]
fn a_wrong_choice_says_what_would_be_right() {
    for (given, wanted) in [
        (json!({ "rr": 2 }), "write some of: n, r, w,"),
        (json!({ "r": "many" }), "only 1, 2, 3"),
        (json!({ "keys": 60 }), "such as { cart: 60 }"),
        (json!({ "keys": { "cart": 100 } }), "from 0 to 99"),
        (json!({ "tokens": { "Z": 1 } }), "the nodes are: A, B,"),
        (json!({ "down": "B" }), "such as [\"B\", \"C\"]"),
        (json!({ "vnodes": 4 }), "remove \"tokens\""),
    ] {
        let why = figure("r").choose(object(&given)).unwrap_err();
        assert!(why.contains(wanted), "{why}");
    }
}

#[test]
fn a_view_without_a_ring_has_sliders_that_pass_over_other_nodes() {
    let mut cluster = figure("tokens");
    let has_discs = |view| !cluster.tuned(ROOM, view).unwrap()["positions"][4]["disc"].is_null();
    assert_eq!([None, Some("rebalancing"), Some("spacetime")].map(has_discs), [true, true, false]);
    assert_eq!(cluster.perform(&["place", "0", "30"], true), Ok(false));
    assert_eq!(cluster.perform(&["place", "0", "31"], true), Ok(true));
    assert_eq!(cluster.choices()["tokens"]["A"], 31);
}

#[test]
fn an_svg_takes_a_size_bare_and_hide() {
    let cluster = figure("r");
    let svg = |options: Json| cluster.svg("ring", object(&options));
    for size in [json!("500x300"), json!([500, 300])] {
        assert!(svg(json!({ "size": size })).unwrap().contains("viewBox=\"0 0 500 300\""));
    }
    let has = |options, text| svg(options).unwrap().contains(text);
    assert!(has(json!({}), ">2 of 2 acks<") && !has(json!({ "bare": true }), ">2 of 2 acks<"));
    assert!(has(json!({}), ">cart at 2<") && !has(json!({ "hide": ["positions", "late"] }), ">cart at 2<"));
    assert!(svg(json!({ "width": 5 })).unwrap_err().ends_with("the options are: size, bare, hide"));
}
