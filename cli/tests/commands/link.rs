//! `ringside link` and `ringside unlink` as a user runs them.

use crate::ringside;
use ringside_core::Time;
use ringside_sim::scenario::{builtin, builtins};
use ringside_sim::share::link::FileLink;
use ringside_sim::{OpOutcome, Recording, Scenario, ScenarioFile};
use std::path::PathBuf;
use std::process::Output;

fn printed(args: &[&str]) -> String {
    let output = ringside(args);
    assert!(output.status.success(), "{args:?}: {output:?}");
    String::from_utf8(output.stdout).expect("the output is text")
}

fn file(name: &str) -> String {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..");
    root.join(name).display().to_string()
}

#[test]
fn every_built_in_scenario_goes_there_and_back() {
    for (name, text) in builtins() {
        let link = printed(&["link", &crate::builtin_file(name)]);
        // A link refers to the built-in steps, but carries the preloaded data itself.
        let data = ScenarioFile::parse(text).unwrap().data().len();
        assert!(link.starts_with("#v1.") && link.ends_with('\n') && link.len() < 220 + 8 * data, "{link}");
        let back = printed(&["unlink", link.trim()]);
        assert_eq!(ScenarioFile::parse(&back), ScenarioFile::parse(text), "{name}:\n{back}");
        assert_eq!(printed(&["unlink", &format!("https://x.org/#s={name}&at=5ms")]), back);
    }
}

#[test]
fn the_link_of_a_lesson_gives_its_scenario() {
    assert_eq!(printed(&["unlink", "https://x.org/#topic=cap&stop=2"]), printed(&["unlink", "#s=cap"]));
}

#[test]
fn a_scenario_of_one_s_own_is_carried_as_a_whole() {
    let own = file("tests/scenarios/zones/distinct-zones-come-first.toml");
    let link = printed(&["link", &own, "--base", "https://example.org/ringside/"]);
    assert!(link.starts_with("https://example.org/ringside/#v1.d."), "{link}");
    let text = std::fs::read_to_string(&own).expect("it is there");
    assert_eq!(Scenario::parse(&printed(&["unlink", link.trim()])), Scenario::parse(&text));
}

#[test]
fn a_link_comes_through_chats_and_mails() {
    let own = file("tests/scenarios/zones/distinct-zones-come-first.toml");
    let link = printed(&["link", &own, "--base", "https://example.org/ringside/"]);
    let (link, scenario) = (link.trim(), printed(&["unlink", link.trim()]));
    let (first, rest) = link.split_at(70);
    for copied in [
        format!("<{first}\r\n> {rest}>."),
        format!("“{}”", link.replace('#', "%23")),
        format!("{link}&utm_source=chat&stage=story"),
    ] {
        assert_eq!(printed(&["unlink", &copied]), scenario, "{copied}");
    }
    assert_eq!(
        printed(&["unlink", "(https://x.org/%23s=siblings&stage=story)."]),
        printed(&["unlink", "#s=siblings"])
    );
    let cut = ringside(&["unlink", first]);
    assert_eq!(cut.status.code(), Some(2), "the check sum guards");
}

#[test]
fn a_link_that_chats_would_cut_is_printed_with_a_warning() {
    // Texts without any pattern, so that compressing them does not help.
    let mut state = 1_u64;
    let mut word = || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        format!("{state:016x}")
    };
    let about: String = (0..250).map(|_| word()).collect();
    let long = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("long.toml");
    std::fs::write(&long, format!("ringside = 1\nabout = \"{about}\"\n"))
        .expect("the folder can be written to");
    let Output { status, stdout, stderr } = ringside(&["link", &long.display().to_string()]);
    let (link, warning) = (String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap());
    assert!(status.success() && Scenario::parse(&printed(&["unlink", &link])).is_ok());
    let length = link.trim().len();
    assert!(warning.starts_with(&format!("warning: this link has {length} characters")), "{warning}");
    let short = ringside(&["link", &file("static/scenarios/superseded/siblings.toml")]);
    assert!(short.stderr.is_empty(), "{short:?}");
}

/// A manual put, and a crash of its coordinator right after the acknowledgement.
#[test]
fn an_action_right_after_an_answer_stays_after_it() {
    let heard = |recording: &Recording| {
        let end = recording.trace().ops().first().expect("there is one").end.as_ref().expect("it has ended");
        (end.at, end.outcome)
    };
    let sandbox = Recording::new(Scenario::parse(builtin("sandbox").expect("it is built in")).unwrap());
    let act = |run: &Recording, text: &str| {
        let config = run.setup().config.clone();
        Scenario::parse_acts(text, run, &config).expect("it is an act").0
    };
    let put = act(&sandbox, "put = { key = \"cart\", value = \"milk\" }");
    let mut run = sandbox.branch_all(0, Time::ZERO, put).unwrap();
    run.run_to_end();
    let end = run.trace().ops()[0].end.clone().expect("it has ended");
    let mut run = run.branch_all(end.position, end.at, act(&run, "crash = \"cart#1\"")).unwrap();
    run.run_to_end();
    assert_eq!(heard(&run), (end.at, OpOutcome::Ok));

    let shared = FileLink::to_run(Some("sandbox".to_owned()), &run, None).to_text();
    let mut file = Recording::new(Scenario::parse(&printed(&["unlink", &shared])).expect("it was printed"));
    file.run_to_end();
    assert_eq!(heard(&file), heard(&run));
}

#[test]
fn bad_input_is_one_line_on_stderr_and_status_2() {
    for (args, part) in [
        (&["link"][..], "needs a FILE"),
        (&["link", "no-such-file.toml"], "there is no such file"),
        (&["link", "a.toml", "b.toml"], "does not know 'b.toml'"),
        (&["link", "a.toml", "--base", "http://x/#y"], "--base"),
        (&["unlink"], "needs a LINK"),
        (&["unlink", "#v1.p.AAAA"], "link: it is damaged; copy the whole link"),
        (&["unlink", "#v7.p.AAAA"], "link: it is of version 7"),
        (&["unlink", "hello"], "link: it is no link of Ringside"),
        (&["unlink", "#s=nothing"], "link: there is no built-in scenario \"nothing\""),
        (&["unlink", "#s=stale-read", "more"], "does not know 'more'"),
    ] {
        let Output { status, stdout, stderr } = ringside(args);
        let stderr = String::from_utf8(stderr).expect("messages are text");
        assert_eq!(status.code(), Some(2), "{args:?}");
        assert!(
            stdout.is_empty() && stderr.starts_with("error: ") && stderr.lines().count() == 1,
            "{stderr}"
        );
        assert!(stderr.contains(part), "{args:?}: {stderr}");
    }
}
