//! What holds for every figure: it has a name, and its author is told if the run ends before its moment.

use crate::piped;
use ringside_player::Animation;
use ringside_scene::StageView;
use ringside_scene::figure::Request;
use ringside_sim::{Recording, ScenarioFile};

const PUT: &str = "ringside = 2\nstep = [{ put = { key = 'k', value = 'v' } }, { get = { key = 'k' } }]";

fn opened(text: &str) -> (Request, Recording) {
    let (request, scenario) = Request::of_file(text.as_bytes()).expect(text);
    (request, Recording::open(ScenarioFile::from_bytes(scenario).expect(text), Vec::new()))
}

fn stderr(args: &[&str], input: &str) -> String {
    let output = piped(args, input.as_bytes());
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).expect("it prints text")
}

fn has_name(svg: &str) -> bool {
    svg.split_once("<title>").is_some_and(|(_, rest)| !rest.trim_start().starts_with("</title>"))
}

#[test]
fn every_svg_has_a_name_without_a_title() {
    for head in ["", "#:player bare\ntitle = ' '", "#:player bare at=0ms"] {
        for (option, value) in [("at", "end"), ("at", "0ms"), ("size", "640"), ("versus", "r=1")] {
            let (mut request, mut recording) = opened(&format!("{head}\n{PUT}"));
            request.set(option, value).unwrap();
            for view in StageView::ALL {
                request.set("view", view.name()).unwrap();
                match request.svg(&mut recording) {
                    Ok(svg) => assert!(has_name(&svg), "{head} {option}={value} {}", view.name()),
                    Err(why) => assert_ne!(view.name(), "ring", "{why}"),
                }
            }
        }
    }
}

#[test]
fn every_frame_of_an_animation_has_a_name() {
    let (request, recording) = opened(&format!("#:player speed=50\n{PUT}"));
    assert!(Animation::new(&request, recording.file()).unwrap().all(|frame| has_name(&frame.svg)));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_workload_beyond_the_memory_limit_is_an_incomplete_run_and_has_no_figure() {
    let story = "ringside = 2\nstep = [{ workload = { rate = 1000, for = '900s', keys = 50 } }]";
    for args in [&["render", "-"][..], &["render", "-", "--versus", "w=3"]] {
        let output = piped(args, story.as_bytes());
        assert_eq!((output.status.code(), output.stdout.len()), (Some(1), 0), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("the run is too long"), "{output:?}");
    }
}

/// Only the given run has the small limit, so a warning that came from a second run would not mention it.
#[test]
fn a_moment_past_the_memory_limit_gets_a_warning_from_the_run_that_is_drawn() {
    let warnings = |options: &str| {
        let story =
            "ringside = 2\nseed = 7\nuntil = '9s'\nstep = [{ workload = { rate = 100, for = '5s' } }]";
        let (request, recording) = opened(&format!("#:player {options}\n{story}"));
        request.warnings(&mut recording.with_room(200_000)).unwrap().concat()
    };
    for options in ["at=8s", "at=20s", "at=end", "at=8s seed=7"] {
        let given = warnings(options);
        assert!(given.contains("memory limit") && !given.contains("until"), "{options}: {given}");
    }
    assert!(!warnings("at=1ms").contains("memory limit"));
}

#[test]
fn a_story_that_waits_for_ever_ends_before_a_late_moment() {
    let story = "ringside = 2\nstep = [{ crash = 'B' }, { join = 'F' }]";
    let args = ["render", "-", "--at", "200s"];
    assert!(stderr(&args, story).contains("until = \"200s\""));
    assert!(!stderr(&args, &format!("until = '200s'\n{story}")).contains("the story ends"));
}

#[test]
fn nobody_is_told_to_edit_a_built_in_scenario() {
    for (file, input) in [("quorum-overlap", ""), ("-", "#:player scenario=quorum-overlap")] {
        let warning = stderr(&["render", file, "--at", "30s"], input);
        assert!(warning.contains("the story ends at") && !warning.contains("until"), "{warning}");
    }
}

#[test]
fn a_gif_that_ends_before_its_moment_gets_a_warning() {
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/ends-early.gif");
    let args = ["render", "-", "--at", "30s", "--size", "100x100", "--out", out];
    assert!(stderr(&args, &format!("#:player speed=100\n{PUT}")).contains("the story ends at"));
}
