//! What a reader does with the controls of an embed.

use super::*;
use ringside_sim::scenario::builtins;

const ROOM: Size = Size { width: 660.0, height: 400.0 };

/// Plays until it pauses, and returns the real seconds that took.
fn play_on(cluster: &mut Cluster, mut each: impl FnMut(&Cluster)) -> u32 {
    let mut frames = 0;
    while cluster.session.playing() {
        cluster.frame(50.0);
        each(cluster);
        frames += 1;
        assert!(frames < 4_000, "it does not pause");
    }
    frames / 20
}

fn perform(cluster: &mut Cluster, gesture: &[&str]) {
    cluster.perform(gesture, false).unwrap();
    assert!(play_on(cluster, |_| ()) <= 20, "{gesture:?}");
}

#[test]
fn the_sliders_claim_no_overlap_for_a_write_that_a_hint_can_acknowledge() {
    let rule = |w| open(&format!(r#"{{"r": "all", "w": "{w}"}}"#)).controls()["rule"].clone();
    assert_eq!([rule("one"), rule("any")], ["R + W > N", ""]);
}

#[test]
fn sliders_and_nodes_decide_whether_a_put_succeeds() {
    let mut cluster = open(r#"{"nodes": 3, "quorum": "strict"}"#);
    let put = |cluster: &mut Cluster| {
        perform(cluster, &["put", "cart", "milk"]);
        told(cluster.ops().last())["outcome"] == "ok"
    };
    perform(&mut cluster, &["node", "B"]);
    let node = cluster.nodes(ROOM, None).unwrap().swap_remove(1);
    assert!(node["label"] == "Node B, down" && node["disc"].is_array(), "{node}");
    assert!(put(&mut cluster));
    perform(&mut cluster, &["slider", "W", "3"]);
    assert!(!put(&mut cluster));
    perform(&mut cluster, &["node", "B"]);
    assert!(put(&mut cluster));
    assert_eq!(cluster.perform(&["slider", "W", "3"], false), Ok(false));
    perform(&mut cluster, &["slider", "N", "2"]);
    assert_eq!(cluster.controls()["sliders"][2]["value"], 2, "W follows N down");
    assert!(cluster.perform(&["node", "Z"], false).is_err() && cluster.perform(&["get", ""], false).is_err());
}

#[test]
fn every_lesson_is_done_with_the_controls_that_it_offers() {
    let lessons = builtins().filter(|(_, text)| text.contains("[lesson]"));
    for (name, _) in lessons {
        let mut cluster = open(&format!("#s={name}"));
        cluster.teach().unwrap();
        let stops = cluster.session.lesson().unwrap().stops.clone();
        for (number, stop) in stops.iter().enumerate() {
            if cluster.session.lesson_step() == number {
                cluster.perform(&["next"], true).unwrap();
            }
            let shown = cluster.lesson().unwrap();
            assert_eq!(shown["title"], stop.name, "{name}");
            if let Some(question) = &stop.question {
                assert!(shown["question"]["right"].is_null() && cluster.selection().quiz, "{name}");
                cluster.perform(&["answer", &question.answer.to_string()], true).unwrap();
                assert_eq!(
                    cluster.lesson().unwrap()["question"]["because"],
                    json!(["Right.", question.because])
                );
            }
            if stop.task.is_some() {
                let offers = ["actions", "sliders"].iter().any(|kind| shown["task"][kind] != json!([]));
                assert!(offers || !cluster.nodes(ROOM, None).unwrap().is_empty(), "{name}: {shown}");
                cluster.perform(&["solve"], true).unwrap();
            }
        }
        if cluster.lesson().unwrap()["next"] == "Next" {
            cluster.perform(&["next"], true).unwrap();
        }
        let last = cluster.lesson().unwrap();
        assert!(last["next"] == "Start again" && last["task"]["done"] != false, "{name}: {last}");
    }
}

#[test]
fn playback_starts_over_from_the_still_and_never_shows_an_empty_view() {
    let mut cluster = open(
        r#"ringside = 1
        cluster = { nodes = 3, quorum = "strict", hinted_handoff = false, anti_entropy = "30s" }
        step = [
          { at = "0ms", drop = { kind = "write" }, say = "One copy gets lost." },
          { at = "1ms", put = { key = "cart", value = "milk" } },
        ]"#,
    );
    cluster.watch(Some("merkle")).unwrap();
    cluster.go_to_figure(Some("merkle"));
    assert_eq!(cluster.shown(Some("merkle")), Ok(StageView::MERKLE));
    cluster.play();
    assert_eq!(cluster.session.position(), 0);
    let (mut before, mut trees, mut said) = (0, 0, false);
    play_on(&mut cluster, |cluster| {
        let shown = cluster.shown(Some("merkle")).unwrap();
        assert_eq!(cluster.scene(|scene| shown.empty(scene)), None);
        *(if shown == StageView::MERKLE { &mut trees } else { &mut before }) += 1;
        said |= cluster.words(Some("merkle")).to_string().contains("One copy gets lost.");
    });
    assert!(said && before < 20 * 20 && trees > 4 * 20, "{before} frames, then {trees}");
}

#[test]
fn the_still_has_the_authors_text_once() {
    for w in [1, 2] {
        let mut cluster = open(&format!(
            "ringside = 1\ncluster.w = {w}\nstep = [{{ at = '1ms', put = {{ key = 'k', value = 'v' }}, say = 'Mine.' }}]"
        ));
        cluster.go_to_figure(None);
        let words = cluster.words(None);
        assert_eq!(format!("{} {}", words["lead"], words["rest"]).matches("Mine.").count(), 1, "W = {w}");
    }
}

#[test]
fn the_buttons_of_a_client_keep_its_own_levels() {
    use ringside_core::Level;
    let mut cluster = open(
        "ringside = 2
        cluster = { datacenters = { home = ['A', 'B'], away = ['C', 'D'] }, n = 2 }
        step = [{ put = { key = 'k', value = 'v', via = 'A', client = 'ann', w = 'local-quorum' } },
                { get = { key = 'k', via = 'C', client = 'bob', r = 3 } }]",
    );
    for (button, level) in [
        ("Put as ann", Some(Level::LocalQuorum)),
        ("Get as ann", None),
        ("Get as bob", Some(Level::Count(3))),
    ] {
        cluster.run(None).unwrap();
        let id = cluster.press(button).unwrap().unwrap();
        assert_eq!(cluster.session.recording().trace().op_named(&id).unwrap().level, level, "{button}");
    }
}
