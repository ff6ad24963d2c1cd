mod controls;
mod tuned;

use super::*;
use ringside_scene::{Hues, Palette, Size, StageView};
use ringside_sim::Recording;

fn open(given: &str) -> Cluster {
    let mut cluster = Cluster::open(given, None).unwrap_or_else(|error| panic!("{given}: {error}"));
    while !cluster.head_on() {}
    cluster
}

fn options(json: Json) -> Map<String, Json> {
    if let Json::Object(options) = json { options } else { panic!("{json} is no object") }
}

fn told(value: impl serde::Serialize) -> Json {
    serde_json::to_value(value).expect("it is JSON")
}

#[test]
fn the_link_of_a_lesson_opens_with_a_reader_s_choices() {
    open("#topic=quorum-overlap&tune=r=2+w=1&stop=5");
}

#[test]
fn the_settings_of_a_cluster_open_one_with_the_same_coordinators() {
    let config = open("ringside = 1").config();
    let again = open(&Json::Object(config.clone()).to_string());
    assert_eq!(again.config(), config);
}

#[test]
fn a_put_is_read_back() {
    let mut cluster = open(r#"{"nodes": 5, "n": 3, "r": 2, "w": 2, "seed": 7}"#);
    let put = cluster.ask("put", "cart", options(json!({ "value": "milk", "via": "A" }))).unwrap();
    assert_eq!(told(cluster.op(&put).unwrap())["outcome"], Json::Null, "it is under way");
    cluster.run(None).unwrap();
    let get = cluster.ask("get", "cart", Map::new()).unwrap();
    cluster.run(None).unwrap();
    let ops = told(cluster.ops());
    assert_eq!((&ops[0]["id"], &ops[0]["via"], &ops[0]["value"]), (&json!(put), &json!("A"), &json!("milk")));
    assert_eq!((&ops[1]["id"], &ops[1]["values"]), (&json!(get), &json!(["milk"])));
    assert_eq!(told(cluster.claims())[0]["verdict"], "holds");
    assert!(cluster.op("w9").unwrap_err().contains("there is no operation \"w9\" yet"));
}

#[test]
fn settings_without_a_format_have_the_defaults_of_format_2() {
    let repair = |settings: &str| open(settings).config()["read_repair"].clone();
    assert_eq!(repair(r#"{"preset": "cassandra"}"#), "blocking");
    assert_eq!(repair(r#"{"preset": "cassandra", "ringside": 1}"#), "async");
    assert_eq!(open("{}").config(), open("ringside = 2").config());
}

#[test]
fn a_request_goes_to_a_replica_that_is_up() {
    let mut cluster = open("{}");
    let first =
        told(cluster.first_up("cart").map(|node| cluster.session.recording().setup().name(node).to_owned()));
    cluster.apply(&format!("crash = {first}")).unwrap();
    let put = cluster.ask("put", "cart", options(json!({ "value": "milk" }))).unwrap();
    cluster.run(None).unwrap();
    let op = told(cluster.op(&put).unwrap());
    assert_ne!(op["via"], first);
    assert_eq!(op["outcome"], "ok");
}

#[test]
fn a_scenario_runs_as_on_the_command_line_whichever_way_one_goes() {
    let text = ringside_sim::scenario::builtin("hinted-handoff").unwrap();
    let mut known = Recording::new(Scenario::parse(text).unwrap());
    known.run_to_end();
    let digest = format!("{:016x}", known.digest());
    for given in [text, "#s=hinted-handoff", "https://example.org/x/#s=hinted-handoff&at=5ms"] {
        let mut cluster = open(given);
        cluster.step(7, "message").unwrap();
        cluster.back(2, "event").unwrap();
        cluster.run(None).unwrap();
        assert_eq!(
            (cluster.digest(), cluster.state()["position"].as_u64()),
            (digest.clone(), Some(known.len()))
        );
    }
}

#[test]
fn steps_and_seeks_meet() {
    let mut cluster = open("#s=stale-read");
    cluster.head_for("18").unwrap();
    assert!(cluster.head_on());
    assert_eq!(cluster.state()["position"], 18);
    cluster.step(1, "request").unwrap();
    let there = cluster.state();
    assert!(there["position"].as_u64() > Some(18));
    cluster.step(u32::MAX, "event").unwrap();
    assert!(cluster.session.position() < 2_000, "nobody steps through gossip for ever");
    cluster.back(100_000, "event").unwrap();
    assert_eq!((&cluster.state()["position"], &cluster.state()["at_ms"]), (&json!(0), &json!(0)));
    cluster.head_for(&format!("{}ms", there["at_ms"])).unwrap();
    while !cluster.head_on() {}
    assert_eq!(cluster.state()["at_ms"], there["at_ms"]);
    cluster.run(Some("20ms")).unwrap();
    let later = there["at_ms"].as_f64().unwrap() + 20.0;
    assert!((cluster.state()["at_ms"].as_f64().unwrap() - later).abs() < 0.01, "{}", cluster.state());
}

#[test]
fn a_link_opens_the_run_as_it_stands() {
    let mut cluster = open("#s=stale-read&at=20ms");
    cluster.apply("crash = \"B\"").unwrap();
    cluster.step(3, "event").unwrap();
    let again = open(&cluster.link());
    assert_eq!(
        (again.digest(), again.state()["position"].clone()),
        (cluster.digest(), cluster.state()["position"].clone())
    );
    assert_eq!(again.session.name(), Some("stale-read"));
}

#[test]
fn settings_change_from_here_on() {
    let mut cluster = open(r#"{"n": 3, "r": 2, "w": 2, "quorum": "strict"}"#);
    let mut config = cluster.config();
    assert_eq!((&config["r"], &config["quorum"]), (&json!(2), &json!("strict")));
    config.insert("r".to_owned(), json!(1));
    cluster.set(config).unwrap();
    assert_eq!((&cluster.config()["r"], &cluster.config()["w"]), (&json!(1), &json!(2)));
    assert!(cluster.set(options(json!({ "r": 9 }))).unwrap_err().contains("r = 9 is more than n = 3"));
    assert!(cluster.set(options(json!({ "vnodes": 9 }))).unwrap_err().contains("cannot change while"));
}

#[test]
fn a_node_of_a_new_name_joins() {
    let mut cluster = open("{}");
    cluster.run(Some("5ms")).unwrap();
    let digest = cluster.digest();
    cluster.apply("join = \"F\"").unwrap();
    assert_eq!(cluster.session.recording().setup().names.len(), 6);
    cluster.back(1, "event").unwrap();
    assert_eq!(cluster.digest(), digest, "what had happened is as it was");
    cluster.run(None).unwrap();
    assert!(cluster.session.snapshot().plan.ring().members().contains(&NodeId(5)));
}

#[test]
fn playing_comes_to_the_end_and_begins_again() {
    let mut cluster = open("#s=stale-read");
    cluster.go_to_figure(None);
    let figure = cluster.session.position();
    cluster.play();
    let mut frames = 0;
    while cluster.session.playing() {
        let before = cluster.session.now();
        cluster.frame(50.0);
        assert!(cluster.session.now() >= before);
        frames += 1;
        assert!(frames < 100_000, "it ends");
    }
    assert!(cluster.session.position() > figure && cluster.session.at_end() && frames > 10);
    cluster.play();
    assert_eq!((cluster.session.position(), cluster.session.playing()), (0, true));
    cluster.session.handle(Seek::Pause).unwrap();
    cluster.frame(50.0);
    assert_eq!(cluster.session.position(), 0);
}

#[test]
fn the_buttons_of_data_centres_do_what_they_say() {
    let mut cluster = open("#s=near-or-everywhere");
    cluster.go_to_figure(None);
    let room = Size { width: 608.0, height: 280.0 };
    assert!(cluster.picture(room, None, Palette::default()).unwrap().contains("figure sites live"));
    assert!(cluster.buttons(room, Some("ring"), false).is_empty());
    let offers = |cluster: &Cluster, label: &str| {
        cluster.buttons(room, None, false).contains(&format!("aria-label=\"{label}\""))
    };
    assert!(
        offers(&cluster, "Crash e2") && offers(&cluster, "Crash west") && !offers(&cluster, "Restart west")
    );
    assert_eq!(cluster.press("Crash west"), Ok(None));
    assert!(offers(&cluster, "Restart west") && offers(&cluster, "Restart w1"));
    assert!(cluster.press("Crash west").unwrap_err().contains("there is no button \"Crash west\" now"));
    let mut put = || {
        let id = cluster.press("Put as alice").unwrap().expect("it is an operation");
        cluster.run(None).unwrap();
        told(cluster.op(&id).unwrap())
    };
    let (one, other) = (put(), put());
    assert_eq!(
        (&one["client"], &one["value"], &one["outcome"]),
        (&json!("alice"), &json!("oat milk"), &json!("ok"))
    );
    assert_eq!((&other["value"], &other["via"]), (&json!("eggs"), &one["via"]), "another value each time");
}

#[test]
fn a_run_is_shown_and_told() {
    let mut cluster = open("#s=stale-read");
    cluster.go_to_figure(None);
    let title = cluster.session.opened().title.clone();
    let (room, palette) = (Size { width: 600.0, height: 400.0 }, Palette::default());
    for view in StageView::ALL.iter().map(|view| view.name()).chain(["both"]) {
        let picture = cluster.picture(room, Some(view), palette).unwrap();
        assert!(
            picture.contains(&format!("<title>{title}</title>")) && picture.contains("class=\"board"),
            "{view}"
        );
    }
    assert!(
        cluster
            .picture(room, Some("map"), palette)
            .unwrap_err()
            .contains("the views are: ring, cluster, quorum, sequence")
    );
    let tol = cluster.picture(room, Some("ring"), Palette { hues: Hues::Tol, ..palette }).unwrap();
    assert!(tol.contains("#44aa99") && !tol.contains("#0072b2"));
    let words = cluster.words(None);
    assert!(words["lead"].as_str().is_some_and(|lead| !lead.is_empty()) && words["title"] == title);
    assert!(
        cluster.svg("ring", &Map::new()).unwrap().starts_with("<svg ")
            && cluster.svg("spacetime", &Map::new()).unwrap().starts_with("<svg ")
    );
    assert!(
        cluster
            .svg("round", &Map::new())
            .unwrap_err()
            .contains("the views are: ring, cluster, quorum, sequence")
    );
    cluster.run(None).unwrap();
    assert!(cluster.markers().len() > 1, "a lesson stops more than once");
    let broken = told(cluster.violations());
    assert_eq!(broken[0]["claim"], "fresh-reads");
}

#[test]
fn a_comment_does_not_make_a_link_of_a_scenario() {
    for text in [
        "ringside = 1 # x",
        "ringside=1#s=siblings",
        "\u{feff}'ringside' = 1 # https://example.org/#s=siblings\n",
    ] {
        assert_eq!(open(text).session.name(), None, "{text}");
    }
    for link in [
        "#s=siblings\n",
        "<https://example.org/?from=chat#s=siblings>",
        "index.html?a=b#s=siblings&versus=r=1 w=1",
    ] {
        assert_eq!(open(link).session.name(), Some("siblings"), "{link}");
    }
}

#[test]
fn wrong_input_is_told_in_the_words_of_the_command_line() {
    for (given, must_say) in [
        (r#"{"nodse": 5}"#, "unknown key \"nodse\" in \"cluster\", did you mean \"nodes\"?"),
        (r#"{"n": 2, "r": 3}"#, "r = 3 is more than n = 2"),
        (r#"{"cluster": 3}"#, "\"cluster\" must be a table"),
        (r#"{"seed": -1}"#, "\"seed\" must be a whole number"),
        ("{", "this is not JSON"),
        ("", "missing \"ringside = 2\""),
        ("ringside = 1\n[cluster]\nnodse = 5", "3:1: unknown key \"nodse\""),
        ("seed = 1 # x", "missing \"ringside = 2\""),
        ("#:player controls=full", "missing \"ringside = 2\""),
        ("#s=no-such", "there is no built-in scenario \"no-such\""),
        ("#v1.p.AAAA", "cannot be opened"),
        ("#v9.p.AAAA", "version 9"),
        ("#", "a link begins with"),
    ] {
        let said = Cluster::open(given, None).map(drop).unwrap_err();
        assert!(said.contains(must_say), "{given}: {said}");
    }
    let seeded = |seed| {
        Cluster::open("#s=stale-read", Some(seed)).map(|cluster| cluster.session.recording().setup().seed)
    };
    assert_eq!(seeded("8"), Ok(8));
    assert!(seeded("-1").unwrap_err().contains("seed -1 is not a whole number"));
    let mut cluster = open("{}");
    assert!(
        cluster.step(1, "mile").unwrap_err().contains("the units are: event, message, request, gossip round")
    );
    assert!(cluster.head_for("soon").unwrap_err().contains("or the number of an event"));
    assert!(
        cluster.run(Some("20")).is_err() && cluster.ask("put", "", options(json!({ "value": "" }))).is_err()
    );
    assert!(
        cluster
            .ask("get", "cart", options(json!({ "vai": "A" })))
            .unwrap_err()
            .contains("did you mean \"via\"?")
    );
}

#[test]
fn every_built_in_scenario_plays_to_an_end() {
    for (name, _) in ringside_sim::scenario::builtins() {
        let mut cluster = open(&format!("#s={name}"));
        cluster.go_to_figure(None);
        cluster.play();
        let mut seconds = 0;
        while cluster.session.playing() {
            (0..10).for_each(|_| cluster.frame(100.0));
            seconds += 1;
            assert!(seconds < 300, "{name} does not end: {}", cluster.state());
        }
    }
}

#[test]
fn a_step_simulates_no_further_than_it_goes() {
    let mut cluster = open("#s=hinted-handoff");
    for unit in ["event", "message", "request"] {
        cluster.step(1, unit).unwrap();
        assert_eq!(cluster.state()["position"], cluster.state()["events"], "{unit}");
    }
    let mut quiet = open("{}");
    quiet.step(3, "event").unwrap();
    assert_eq!(quiet.state()["position"], 3, "gossip goes on past the end");
}

#[test]
fn seeks_and_steps_pass_a_standstill_and_end() {
    for settings in ["{}", r#"{"gossip": "off"}"#] {
        let mut cluster = open(settings);
        cluster.apply("hold = { kind = \"write\" }").unwrap();
        cluster.ask("put", "cart", options(json!({ "value": "milk" }))).unwrap();
        cluster.head_for("300s").unwrap();
        assert!((0..20).any(|_| cluster.head_on()), "{settings}: {}", cluster.state());
        assert_eq!(cluster.state()["at_ms"], 300_000, "{settings}");
        cluster.step(u32::MAX, "gossip round").unwrap();
        assert_eq!(cluster.state()["position"], cluster.state()["events"], "{settings}");
    }
}

#[test]
fn a_player_ends_with_the_story() {
    let held = "ringside = 1\n[[step]]\nat = '0ms'\nhold = { kind = 'write' }\n[[step]]\nat = '1ms'\nput = { key = 'k', value = 'v' }";
    let lesson = format!("{held}\n[lesson]\nnumber = 1\n[[lesson.stop]]\nat = '2s'\nname = 'a'\nsay = 'b'");
    for (file, at, ends) in [(held, "end", 250.0), (held, "300s", 250.0), (&lesson, "end", 2_000.0)] {
        let mut cluster = open(file);
        assert_eq!(cluster.teach().is_ok(), file == lesson);
        cluster.begin_at(at).unwrap();
        assert!((0..20).any(|_| cluster.head_on()) && cluster.look_ahead());
        let state = cluster.state();
        assert_eq!(state["position"], state["events"]);
        assert!((ends..ends + 500.0).contains(&state["at_ms"].as_f64().unwrap()), "{at}: {state}");
    }
}

#[test]
fn a_step_of_the_text_has_the_moment_of_its_outcome() {
    let text = "ringside = 1\ncluster.racks = { left = ['A', 'B'], right = ['C', 'D', 'E'] }\n\
                step = [{ crash = 'left' }, { put = { key = 'k', value = 'v', via = 'C' } }, { restart = 'A', say = 'A is *back*.' }]";
    let mut cluster = Cluster::open(text, None).unwrap();
    let [crash, put, restart] =
        [0, 1, 2].map(|step| figure::time_named(&cluster.step_moment(text, step).unwrap()).unwrap());
    let op = &cluster.session.recording().trace().ops()[0];
    assert!(crash < op.start && op.end.as_ref().unwrap().at <= put && put < restart);
    assert_eq!(cluster.step_moment(text, 3), None);

    cluster.begin_at("end").unwrap();
    while !cluster.head_on() {}
    let words = cluster.words(None);
    assert!(format!("{} {}", words["lead"], words["rest"]).contains("A is back."), "{words}");
}

#[test]
fn steps_of_one_time_have_moments_of_their_own() {
    let text = "ringside = 2\nstep = [{ at = '1s', crash = 'C' }, { at = '1s', crash = 'D' }]";
    let mut cluster = Cluster::open(text, None).unwrap();
    let at = cluster.step_moment(text, 0).unwrap();
    cluster.begin_at(&at).unwrap();
    while !cluster.head_on() {}
    assert_eq!(cluster.words(None)["lead"], "C crashes.");
}

#[test]
fn the_worst_case_on_the_ring_can_be_asked_for_by_name() {
    let cluster = open(r#"{"nodes": 5, "n": 3, "r": 1, "w": 2}"#);
    assert_eq!(cluster.shown(Some("what-if")), Ok(StageView::WHAT_IF));
    let picture = cluster.picture(Size { width: 640.0, height: 400.0 }, Some("what-if"), Palette::default());
    assert!(picture.unwrap().contains("can be stale"));
    let words = cluster.words(Some("what-if"));
    assert!(words["lead"].as_str().unwrap().starts_with("What if:"), "{words}");
    assert_eq!(words["setting"], "");
}

#[test]
fn a_player_simulates_a_long_workload_in_slices_and_a_script_at_once() {
    let text = "ringside = 2\nstep = [{ workload = { rate = 500, for = '4s', keys = 20 } }]";
    let open = || Cluster::open(text, None).unwrap();
    let mut figure = open();
    assert!((0..).take_while(|_| !figure.simulate_for_figure()).count() > 10);

    let mut player = open();
    player.begin_comparison("w=3").unwrap();
    assert!((0..).take_while(|_| !player.compare_on().unwrap()).count() > 20);
    let mut script = open();
    script.compare("w=3").unwrap();
    let scores = |cluster: &Cluster| cluster.pair(|pair| pair.describe(StageView::RING));
    assert!(scores(&script).is_some() && scores(&script) == scores(&player));
}
