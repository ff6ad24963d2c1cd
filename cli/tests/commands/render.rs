//! `ringside render` as a user calls it.

use std::process::{Command, Output};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/scenarios/stale-read.toml");

fn render(arguments: &[&str]) -> Output {
    let command =
        Command::new(env!("CARGO_BIN_EXE_ringside")).arg("render").arg(FILE).args(arguments).output();
    command.expect("it runs")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).expect("it is text")
}

#[test]
fn every_view_is_an_svg_for_both_themes_or_says_why_not() {
    for view in ["ring", "cluster", "spacetime", "versions"] {
        let output = render(&["--at", "24.8ms", "--view", view]);
        let svg = text(&output.stdout);
        assert!(output.status.success(), "{view}: {}", text(&output.stderr));
        assert!(svg.starts_with("<svg ") && svg.contains("prefers-color-scheme:dark"), "{view}");
        assert!(svg.contains("milk"), "{view} shows the values of that moment");
    }
    let silent = render(&["--view", "members"]);
    assert_eq!(silent.status.code(), Some(2));
    assert!(text(&silent.stderr).contains("gossip is off"), "{}", text(&silent.stderr));
}

#[test]
fn the_moment_and_the_theme_are_what_was_asked_for() {
    let (early, late) = (render(&["--at", "1ms"]), render(&["--at", "24.8ms"]));
    assert!(text(&late.stdout).contains("Stale read<") && !text(&early.stdout).contains("Stale read<"));
    let dark = text(&render(&["--theme", "dark", "--size", "440x300"]).stdout);
    assert!(
        dark.contains("#0f1214") && dark.contains("viewBox=\"0 0 440 300\"") && !dark.contains("var("),
        "{dark}"
    );
}

#[test]
fn what_makes_no_sense_is_said_with_status_2() {
    let cases: [(&[&str], &str); 5] = [
        (&["--at", "soon"], "--at"),
        (&["--at", "3h"], "after the end of the run"),
        (
            &["--view", "map"],
            "the views are: ring, cluster, quorum, spacetime, versions, merkle, gossip, rebalancing, members, charts",
        ),
        (&["--theme", "pink"], "neither light nor dark"),
        (&["--size", "9x9"], "640x480"),
    ];
    for (arguments, told) in cases {
        let output = render(arguments);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{arguments:?}");
        assert!(text(&output.stderr).contains(told), "{arguments:?}: {}", text(&output.stderr));
    }
}

#[test]
fn each_mechanism_has_a_picture_with_a_text_alternative() {
    for (name, at, view, drawn, described) in [
        ("who-says-it-is-down", "6s", "gossip", "Suspicion of", "considers"),
        ("a-node-joins", "2s", "rebalancing", "Keys per node", "hash mod nodes would move"),
        ("anti-entropy", "950ms", "merkle", "hashes", "has the root hash"),
    ] {
        let file = FILE.replace("stale-read", name);
        let output = Command::new(env!("CARGO_BIN_EXE_ringside"))
            .args(["render", &file, "--at", at, "--view", view])
            .output()
            .expect("it runs");
        assert!(output.status.success(), "{view}: {}", text(&output.stderr));
        let svg = text(&output.stdout);
        let (title, picture) = svg.split_once("</title>").expect("it has a title");
        assert!(title.contains(described) && picture.contains(drawn), "{view}: {title}");
    }
}

#[test]
fn the_extension_chooses_the_format() {
    let path = |name: &str| format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    let output = render(&["--out", &path("figure.PNG"), "--size", "500x300", "--theme", "dark"]);
    assert_eq!((output.status.code(), text(&output.stderr).as_str()), (Some(0), ""));
    let image = resvg::tiny_skia::Pixmap::load_png(path("figure.PNG")).expect("it is a PNG");
    assert_eq!(
        (image.width(), image.height(), &image.data()[..4]),
        (500, 300, &[0x0f, 0x12, 0x14, 0xff][..])
    );
    assert!(image.pixels().iter().any(|pixel| pixel.red() > 200), "something is drawn");
    let refused = render(&["--out", &path("figure.pdf")]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(text(&refused.stderr).contains("end the name in .svg or .png"));
    assert!(!std::path::Path::new(&path("figure.pdf")).exists());
}

#[test]
fn every_figure_has_the_attributes_that_a_player_reads() {
    for arguments in [&[][..], &["--view", "versions"], &["--size", "500x300"]] {
        let svg = text(&render(arguments).stdout);
        let (root, _) = svg.split_once('>').expect("it has a root");
        for attribute in ["lead=\"Bob asks C", "rest=", "setting=\"N 3", "position=", "events=", "at=\"24\""]
        {
            assert!(root.contains(&format!(" data-{attribute}")), "{arguments:?}: {root}");
        }
    }
}

#[test]
fn versus_draws_both_sides_at_the_moment_that_they_differ() {
    let svg = text(&render(&["--versus", "r=2 w=2"]).stdout);
    for part in ["R = 1 and W = 1<", "Stale read<", "R = 2 and W = 2<", "Fresh read<", "it returns oat milk."]
    {
        assert!(svg.contains(part), "{part}: {svg}");
    }
    let early = text(&render(&["--versus", "r=2 w=2", "--at", "0ms"]).stdout);
    assert!(early.contains("R = 2 and W = 2<") && !early.contains("Stale read<"), "{early}");
    let wrong = render(&["--versus", "r=4"]);
    assert_eq!(wrong.status.code(), Some(2));
    assert!(text(&wrong.stderr).contains("versus: r = 4 is more than n = 3"), "{}", text(&wrong.stderr));
}
