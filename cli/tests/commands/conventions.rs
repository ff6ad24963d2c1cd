//! What holds across commands: help, usage errors, built-in names, `-`, colour, and the safety of the input.

use crate::{command, piped, ringside};
use ringside_sim::scenario::builtins;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Output;

const FAILING: &str = "ringside = 1\ntitle = 'Mine'\n[[expect]]\nhints = 1\n";

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("conventions").join(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("the folder can be removed");
    }
    fs::create_dir_all(&folder).expect("a folder can be made");
    folder
}

fn words(line: &str) -> Vec<&str> {
    line.split_whitespace().collect()
}

fn stdout(output: Output, status: i32) -> String {
    assert_eq!(output.status.code(), Some(status), "{output:?}");
    String::from_utf8(output.stdout).expect("the output is text")
}

fn printed(line: &str) -> String {
    stdout(ringside(&words(line)), 0)
}

fn error(output: Output) -> String {
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{output:?}");
    String::from_utf8(output.stderr).expect("errors are text")
}

#[test]
fn help_and_completions_know_the_options() {
    assert_eq!(printed("help"), printed("--help"));
    assert_eq!(printed("help run"), printed("run --help"));
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        assert!(printed(&format!("completions {shell}")).contains("shard"), "{shell}");
    }
}

#[test]
fn usage_errors_keep_their_first_line() {
    for (line, expected) in [
        ("", "no command; the commands are: run, "),
        ("rign", "'rign' is not a command; the commands are: run, "),
        ("-x", "'-x' is not a command; "),
        ("run", "'ringside run' needs a FILE, a scenario; see 'ringside run --help'\n"),
        ("run a --jsn", "'ringside run' does not know '--jsn'; see 'ringside run --help'\n  tip: "),
        (
            "render a --format png",
            "'ringside render' does not know '--format'; see 'ringside render --help'\n  tip: the extension",
        ),
        ("run a --seed", "missing argument for option '--seed'\n"),
        ("run a --json=1", "unexpected argument for option '--json': \"1\"\n"),
        ("run a b --trace t", "--trace records one run"),
        ("run - -", "standard input can be read only once"),
        ("run sandbox --json --trace -", "--trace - and --json both write"),
        ("run sandbox missing.toml", "missing.toml: there is no such file"),
        ("swarm --out -", "--out - is standard output"),
    ] {
        let error = error(ringside(&words(line)));
        assert!(error.starts_with(&format!("error: {expected}")), "{line}: {error}");
    }
}

#[test]
fn the_last_option_wins_and_a_value_may_begin_with_a_hyphen() {
    assert!(printed("-- ring --json --key a --json --key --help").contains(r#""key": "--help""#));
}

#[test]
fn a_mistake_in_a_file_has_an_excerpt() {
    let error = error(piped(&["run", "-"], b"ringside = 1\n[cluster]\nnodse = 5\n"));
    assert!(error.starts_with("error: -:3:1: ") && error.contains("3 | nodse = 5\n  | ^^^^^\n"), "{error}");
}

#[test]
fn a_built_in_name_stands_for_its_file_unless_a_file_has_that_name() {
    assert!(printed("list").lines().map(|line| words(line)[0]).eq(builtins().map(|(name, _)| name)));
    for command in ["run", "digest", "link", "render", "ring", "find --tries 1 --faults timing"] {
        let from_file = printed(&format!("{command} ../static/scenarios/superseded/stale-read.toml"));
        assert_eq!(printed(&format!("{command} stale-read")), from_file);
    }
    let folder = empty_folder("names");
    fs::write(folder.join("siblings"), FAILING).unwrap();
    fs::create_dir(folder.join("sandbox")).unwrap();
    let run = |name| command(&["run", name]).current_dir(&folder).output().unwrap();
    assert!(stdout(run("siblings"), 1).starts_with("FAILED  Mine\n"));
    assert!(stdout(run("sandbox"), 0).starts_with("PASSED  Sandbox\n"));
}

#[test]
fn several_files_all_run_and_one_failure_fails_the_command() {
    let run = |line| stdout(piped(&words(line), FAILING.as_bytes()), 1);
    let text = run("run - sandbox");
    assert!(text.starts_with("FAILED  -: Mine\n") && text.contains("Failed expectation: "), "{text}");
    assert!(text.ends_with("PASSED  sandbox: Sandbox\n1 passed, 1 failed.\n"), "{text}");
    assert_eq!(printed("run sandbox -v stale-read").matches("\nProperties\n").count(), 2);
    let parse = |text: String| text.parse::<Value>().unwrap();
    let expected = json!([
        { "file": "-", "passed": false, "report": parse(run("run - --json")) },
        { "file": "sandbox", "passed": true, "report": parse(printed("run sandbox --json")) },
    ]);
    assert_eq!(parse(run("run - --json sandbox")), expected);
}

#[test]
fn a_hyphen_is_standard_input_or_output() {
    assert_eq!(printed("render stale-read --out -"), printed("render stale-read"));
    let unlinked = piped(&["unlink", "-"], printed("link siblings").as_bytes());
    assert_eq!(stdout(unlinked, 0), printed("unlink #s=siblings"));
    let traced = ringside(&words("run stale-read --trace -"));
    assert_eq!(traced.stderr, printed("run stale-read").as_bytes());
    let events: Vec<Value> = stdout(traced, 0).lines().map(|line| line.parse().unwrap()).collect();
    assert_eq!(events[0]["op"], "w1");
}

#[test]
fn no_command_overwrites_its_input() {
    let folder = empty_folder("input");
    let input = folder.join("a.toml");
    fs::write(&input, FAILING).unwrap();
    fs::hard_link(&input, folder.join("hard.svg")).unwrap();
    #[cfg(unix)]
    std::os::unix::fs::symlink(&input, folder.join("soft.svg")).unwrap();
    for out in fs::read_dir(&folder).unwrap() {
        let out = out.unwrap().path();
        for line in [
            "run a.toml --trace",
            "render a.toml --out",
            "render - --out",
            "find a.toml --break linearizable --out",
        ] {
            let output = command(&words(line))
                .arg(&out)
                .current_dir(&folder)
                .stdin(File::open(&input).unwrap())
                .output();
            assert!(error(output.unwrap()).contains("is the scenario itself"), "{line} {out:?}");
        }
    }
    assert_eq!(fs::read_to_string(input).unwrap(), FAILING);
}

#[test]
fn colour_follows_the_environment() {
    let coloured = |variables: &[&str]| {
        let output = command(&["run", "sandbox"]).envs(variables.iter().map(|name| (name, "1"))).output();
        stdout(output.unwrap(), 0).contains('\u{1b}')
    };
    assert!(!coloured(&[]) && coloured(&["CLICOLOR_FORCE"]) && !coloured(&["CLICOLOR_FORCE", "NO_COLOR"]));
}

#[test]
fn long_tables_are_summarised_unless_verbose() {
    let scenario = "ringside = 1\ncluster = { nodes = 25, gossip = 'off', anti_entropy = 'off' }\n\
                    [[step]]\nat = '1ms'\nworkload = { rate = 50, for = '1s', reads = '100%' }\n\
                    [[step]]\nat = '2s'\nget = { id = 'last', key = 'k' }";
    let [short, long] =
        ["run -", "run - --verbose"].map(|line| stdout(piped(&words(line), scenario.as_bytes()), 0));
    let rows = |text: &str| ["  get  ", "  up  "].map(|cell| text.matches(cell).count());
    assert_eq!((rows(&short), rows(&long)), ([20, 20], [51, 25]));
    for part in ["51 in all: 51 ok;", "25 in all: 25 up;", "\n  last "] {
        assert!(short.contains(part), "{part}: {short}");
    }
}

#[test]
fn a_message_shows_a_path_as_it_was_typed() {
    let path = r"Ann's docs\cart.toml";
    for args in [
        &["run", path][..],
        &["import", path],
        &["run", "five-nodes", "--trace", &format!("missing/{path}")],
        &["run", "five-nodes", &format!("--json={path}")],
        &["link", "five-nodes", "--base", path],
    ] {
        let message = String::from_utf8(ringside(args).stderr).unwrap();
        assert!(message.contains(path), "{args:?}: {message}");
    }
}

#[test]
fn a_repeated_list_is_joined_and_of_a_single_value_the_last_wins() {
    let status = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/nodetool-status.txt");
    let predict = "predict --n 3 --r 1 --w 1 --trials 100";
    for (command, repeated, joined) in [
        ("import STATUS", "--rf eu-west=3 --rf us-east=2", "--rf eu-west=3,us-east=2"),
        ("import STATUS", "--rf 3 --rf us-east=1 --rf 2", "--rf 2,us-east=1"),
        ("render quorum-overlap", "--versus r=2 --versus w=3", "--versus r=2,w=3"),
        (
            "render quorum-overlap",
            "--hide tally --at 1ms --hide positions --at end",
            "--hide tally,positions --at end",
        ),
        (predict, "--latency 1ms --at 1ms --at 2ms,3ms", "--latency 1ms --at 1ms,2ms,3ms"),
        (predict, "--latency 1ms,write=9ms --latency 2ms,ack=5ms", "--latency 2ms,write=9ms,ack=5ms"),
    ] {
        let [repeated, joined] = [repeated, joined].map(|options| {
            let words = command.split(' ').chain(options.split(' '));
            ringside(&words.map(|word| if word == "STATUS" { status } else { word }).collect::<Vec<_>>())
        });
        assert!(joined.status.success() && repeated == joined, "{repeated:?}\n{joined:?}");
    }
}

#[test]
fn an_option_replaces_the_list_of_the_file() {
    let figure = |lines: &str, options: &[&str]| {
        let file = format!("#:player scenario=quorum-overlap\n{lines}");
        crate::stdout(&[&["render", "-"], options].concat(), &file)
    };
    let lines = "#:player versus=r=2\n#:player versus=w=3";
    assert_eq!(figure(lines, &[]), figure("", &["--versus", "r=2 w=3"]));
    assert_eq!(figure(lines, &["--versus", "r=3"]), figure("", &["--versus", "r=3"]));
}

#[test]
fn every_command_reads_utf_16_by_its_mark_and_refuses_other_encodings() {
    let status = include_str!("../../../docs/nodetool-status.txt");
    for (command, text) in [("digest", "ringside = 2\n"), ("import", status), ("unlink", "#s=siblings\n")] {
        let read = |bytes: &[u8]| piped(&[command, "-"], bytes);
        let utf16: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert!(read(&utf16).status.success() && read(&utf16) == read(text.as_bytes()), "{command}");
        for bytes in [&utf16[2..], &[b"\xe4\n", text.as_bytes()].concat()] {
            let error = String::from_utf8(read(bytes).stderr).unwrap();
            assert!(error.starts_with("error: -:1:") && error.contains("save the file as UTF-8"), "{error}");
        }
    }
}
