//! Choices as a script writes them, the controls of `tune`, and the options of `exportSvg`.

use super::super::Cluster;
use ringside_player::Seek;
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

const LEVELS: &str = "ONE: r=one; As it is:; ALL: r=all";
const STALE: &str = "ringside = 2
    data = { cart = 'milk' }
    cluster = { quorum = 'strict', hinted_handoff = false }
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 99 } }
    step = [{ drop = { kind = 'write', to = 'C' } }, { put = { key = 'cart', value = 'eggs' } },
      { get = { key = 'cart', via = 'C' }, say = 'C has missed it.' }]";

fn opened(file: &str, tune: &str, cases: &str) -> Result<Cluster, String> {
    let mut cluster = Cluster::open(file, None)?;
    if !tune.is_empty() {
        cluster.tune(tune)?;
    }
    if !cases.is_empty() {
        cluster.cases(cases)?;
    }
    cluster.go_to_figure(None);
    Ok(cluster)
}

fn sentence(cluster: &Cluster) -> String {
    let words = cluster.words(None);
    format!("{} {}", words["lead"].as_str().unwrap(), words["rest"].as_str().unwrap())
}

#[test]
fn a_figure_opens_on_its_first_case_and_reset_returns_there() {
    let mut cluster = opened(STALE, "", LEVELS).unwrap();
    let state = |cluster: &Cluster| {
        (cluster.choices()["case"].clone(), cluster.tuned(ROOM, None).unwrap()["differs"].clone())
    };
    let first = sentence(&cluster);
    assert!(first.starts_with("Stale read") && !first.contains("C has missed it."), "{first}");
    assert_eq!(state(&cluster), (json!("ONE"), json!(false)));
    assert_eq!(cluster.choose(object(&json!({ "case": "As it is" }))), Ok(true));
    assert!(sentence(&cluster).contains("C has missed it."), "the author's text is true of the file");
    assert_eq!(cluster.perform(&["case", "2"], true), Ok(true));
    assert!(sentence(&cluster).contains("which meets R = all."), "{}", sentence(&cluster));
    assert_eq!(state(&cluster), (json!("ALL"), json!(true)));
    assert_eq!(cluster.perform(&["reset"], true), Ok(true));
    assert_eq!((sentence(&cluster), state(&cluster).0), (first, json!("ONE")));
}

#[test]
fn cases_go_with_tune_unless_both_change_one_setting_and_not_with_versus() {
    let mut cluster = opened(STALE, "w", LEVELS).unwrap();
    cluster.choose(object(&json!({ "w": 1, "case": "ALL" }))).unwrap();
    assert_eq!(Json::Object(cluster.choices()), json!({ "case": "ALL", "w": 1 }));
    for (given, wanted) in [
        (json!({ "r": 2 }), "since a case sets \"r\""),
        (json!({ "case": "TWO" }), "the cases are: ONE, As it is, ALL"),
    ] {
        let why = cluster.choose(object(&given)).unwrap_err();
        assert!(why.contains(wanted), "{why}");
    }
    assert!(opened(STALE, "r", LEVELS).unwrap_err().contains("remove \"r\" from the cases"));
    assert!(figure("r").choose(object(&json!({ "case": "A" }))).unwrap_err().contains("has no cases"));
    let mut compared = Cluster::open(STALE, None).unwrap();
    compared.compare("w=1").unwrap();
    assert!(compared.cases(LEVELS).unwrap_err().contains("cannot be combined with versus"));
}

#[test]
fn controls_name_levels_in_the_authors_words() {
    let labels = |cluster: &str, words: &str| {
        let file = format!(
            "ringside = 2\ncluster = {{ {cluster} }}\nwords = {{ {words} }}\nstep = [{{ get = {{ key = 'k' }} }}]"
        );
        let setting = opened(&file, "r", "").unwrap().tuned(ROOM, None).unwrap()["settings"][0].clone();
        let choices = setting["choices"].as_array().unwrap().iter().map(|choice| choice[1].as_str().unwrap());
        format!("{}: {}", setting["label"].as_str().unwrap(), choices.collect::<Vec<_>>().join(" "))
    };
    assert_eq!(labels("r = 1", ""), "R: 1 2 3");
    assert_eq!(labels("r = 'ONE', n = 5", "all = 'ALL', R = 'Read level'"), "Read level: one 2 quorum 4 ALL");
    assert_eq!(
        labels("r = 'one', datacenters = { dc = ['A', 'B', 'C'] }", "one = 'ONE'"),
        "R: ONE Quorum All"
    );
    let two = "r = 'local-quorum', datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }, n = 6";
    assert_eq!(labels(two, "one = '', quorum = '', all = ''"), "R: Local-one Local-quorum Each-quorum");
}

#[test]
fn the_sentence_gives_a_latency_that_a_choice_changes_markedly() {
    let story = |factor: u32| {
        format!(
            "ringside = 2\ncluster = {{ nodes = 3, w = 1 }}\nnetwork = {{ delay = '2ms' }}\n\
             step = [{{ slow = {{ node = 'C', factor = {factor} }} }}, {{ put = {{ key = 'k', value = 'v', via = 'A' }} }}]"
        )
    };
    for (tune, cases, choice) in
        [("w", "", json!({ "w": 3 })), ("", "One:; All: w=3", json!({ "case": "All" }))]
    {
        let mut cluster = opened(&story(40), tune, cases).unwrap();
        assert!(sentence(&cluster).starts_with("The put succeeded after 0 ms."), "{}", sentence(&cluster));
        cluster.choose(object(&choice)).unwrap();
        assert!(sentence(&cluster).starts_with("The put succeeded after 160 ms."), "{}", sentence(&cluster));
    }
    assert!(!sentence(&opened(&story(2), "w", "").unwrap()).contains(" ms"));
}

#[test]
fn the_sentence_names_the_client_that_has_failed_also_at_the_end() {
    let file = "ringside = 2
        cluster = { preset = 'cassandra', datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }, hinted_handoff = false }
        step = [{ crash = 'B' }, { crash = 'C' }, { put = { key = 'k', value = 'v', via = 'A', client = 'web' } },
          { put = { key = 'k', value = 'w', via = 'D', client = 'mobile' } }]";
    let mut cluster = opened(file, "down", "").unwrap();
    let expected = "Mobile’s put succeeded, but web’s put timed out. For web, only 1 of 2 acks counted.";
    assert_eq!(sentence(&cluster), expected);
    cluster.begin_at("end").unwrap();
    while !cluster.head_on() {}
    assert_eq!(sentence(&cluster), expected);
}

/// The value of an attribute in the first tag of some markup.
fn attribute<'m>(markup: &'m str, name: &str) -> &'m str {
    markup.split_once(&format!(" {name}=\"")).unwrap().1.split_once('"').unwrap().0
}

#[test]
fn the_buttons_of_nodes_lie_on_the_discs_of_the_svg_in_any_room() {
    let file = "ringside = 2
        cluster = { datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }, n = 6, w = 'local-quorum' }
        step = [{ put = { key = 'k', value = 'v', via = 'A' } }]";
    let cluster = opened(file, "down", "").unwrap();
    let rooms =
        (280..1_100).step_by(70).flat_map(|width| (190..720).step_by(75).map(move |height| (width, height)));
    for (view, (width, height)) in rooms.flat_map(|room| [("cluster", room), ("ring", room)]) {
        let room = Size { width: width.into(), height: height.into() };
        let svg = cluster.picture(room, Some(view), ringside_scene::Palette::default()).unwrap();
        // A browser scales a view box as far as it fits, and centres it.
        let board: Vec<f64> = attribute(&svg, "viewBox").split(' ').map(|it| it.parse().unwrap()).collect();
        let scale = (room.width / board[2]).min(room.height / board[3]);
        let place = |circle: &str| {
            let [x, y] = ["cx", "cy"].map(|name| attribute(circle, name).parse::<f64>().unwrap());
            [
                (room.width - board[2] * scale) / 2.0 + x * scale,
                (room.height - board[3] * scale) / 2.0 + y * scale,
            ]
        };
        let circles: Vec<[f64; 2]> = svg.split("<circle").skip(1).map(place).collect();
        let buttons = cluster.nodes(room, Some(view)).unwrap();
        assert_eq!(buttons.len(), 6);
        for button in buttons {
            let is_near = |at: &[f64; 2]| {
                (0..2).all(|axis| (button["disc"][axis].as_f64().unwrap() - at[axis]).abs() < 1.0)
            };
            assert!(circles.iter().any(is_near), "{view} in {room:?}: {button}");
        }
    }
}

#[test]
fn buttons_and_grips_lie_on_the_discs_of_a_picture_that_has_grown() {
    let mut grown = 0;
    for width in (300..480).step_by(12) {
        let mut cluster = figure("down,tokens");
        let width = f64::from(width);
        let usual = Size { width: width - 28.0, height: width };
        let Some(height) = cluster.choose_height(usual, width, None).unwrap() else { continue };
        grown += 1;
        let room = Size { width, height };
        let svg = cluster.picture(room, None, ringside_scene::Palette::default()).unwrap();
        let number = |markup: &str, name: &str| attribute(markup, name).parse::<f64>().unwrap();
        let centre = |circle: &str| [number(circle, "cx"), number(circle, "cy") + number(&svg, "y")];
        let circles: Vec<[f64; 2]> = svg.split("<circle").skip(1).map(centre).collect();
        let grips = cluster.tuned(room, None).unwrap()["positions"].as_array().unwrap().clone();
        let controls = [cluster.nodes(room, None).unwrap(), grips].concat();
        assert_eq!(controls.len(), 10);
        for control in controls {
            let is_near = |at: &[f64; 2]| {
                (0..2).all(|axis| (control["disc"][axis].as_f64().unwrap() - at[axis]).abs() < 1.0)
            };
            assert!(circles.iter().any(is_near), "in {room:?}: {control}");
        }
    }
    assert!(grown > 5, "{grown}");
}

#[test]
fn a_slider_that_drops_a_scripts_actions_warns_once() {
    let mut cluster = Cluster::open("#s=sandbox", None).unwrap();
    cluster.tune("r").unwrap();
    cluster.perform(&["tune", "r", "1"], false).unwrap();
    cluster.ask("get", "k", Map::new()).unwrap();
    cluster.apply("crash = 'A'").unwrap();
    assert_eq!(cluster.take_warning(), None);
    cluster.perform(&["tune", "r", "3"], false).unwrap();
    assert!(cluster.take_warning().unwrap().ends_with("has dropped 2 actions"));
    assert_eq!(cluster.take_warning(), None);
}

#[test]
fn a_choice_after_set_blames_the_action_and_not_a_step() {
    let mut cluster = Cluster::open("#s=sandbox", None).unwrap();
    cluster.apply("set = { r = 1 }").unwrap();
    let error = cluster.choose(json!({ "r": 3 }).as_object().unwrap()).unwrap_err();
    assert!(error.ends_with("since an action has set it; choose it before that action"), "{error}");
}

#[test]
fn an_action_in_the_past_warns_of_the_later_ones_that_it_drops() {
    let mut cluster = Cluster::open("#s=sandbox", None).unwrap();
    cluster.apply("put = { key = 'k', value = 'tea' }").unwrap();
    cluster.step(1, "request").unwrap();
    let between = cluster.session.position();
    cluster.apply("put = { key = 'k', value = 'jam' }").unwrap();
    cluster.apply("set = { r = 3 }").unwrap();
    cluster.show(Seek::Position(between));
    assert!(cluster.apply("restart = 'nobody'").is_err());
    assert_eq!(cluster.take_warning(), None);
    cluster.apply("get = { key = 'k' }").unwrap();
    assert_eq!(cluster.take_warning().unwrap(), "an action at an earlier moment has dropped 2 later actions");
    cluster.apply("crash = 'A'").unwrap();
    assert_eq!(cluster.take_warning(), None);
}
