//! `ringside render` as a user calls it.

use std::process::{Command, Output};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/scenarios/superseded/stale-read.toml");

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
fn a_width_alone_gets_the_height_that_the_moment_needs() {
    let height = |at: &str| {
        let output = render(&["--view", "sequence", "--size", "358", "--at", at]);
        let svg = text(&output.stdout);
        assert!(!svg.contains("Not shown") && output.stderr.is_empty(), "{at}: {}", text(&output.stderr));
        let height = svg.split_once(" viewBox=\"0 0 358 ").and_then(|(_, rest)| rest.split_once('"'));
        height.expect("it is 358 wide").0.parse::<u32>().expect("it is a number")
    };
    assert!(height("1ms") < height("end"));
}

#[test]
fn what_makes_no_sense_is_said_with_status_2() {
    let cases: [(&[&str], &str); 5] = [
        (&["--at", "soon"], "--at"),
        (&["--bare=maybe"], "--bare=\"maybe\" is neither true nor false"),
        (
            &["--view", "map"],
            "the views are: ring, cluster, quorum, sequence, versions, merkle, gossip, rebalancing, members, charts",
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
        ("a-node-joins", "2s", "rebalancing", "Keys per node", "11 copies moved. The other 46 stayed."),
        ("anti-entropy", "950ms", "merkle", "hashes", "has the root hash"),
    ] {
        let file = crate::builtin_file(name);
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
    for (name, advice) in
        [("figure.jpg", "end the name in .svg, .png or .gif"), ("figure.pdf", "inkscape a.svg -o a.pdf")]
    {
        let refused = render(&["--out", &path(name)]);
        assert_eq!(refused.status.code(), Some(2));
        assert!(text(&refused.stderr).contains(advice), "{}", text(&refused.stderr));
        assert!(!std::path::Path::new(&path(name)).exists());
    }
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
    for part in
        ["R = 1 and W = 1<", "Stale read<", "R = 2 and W = 2<", "Fresh read<", "it returns “oat milk”."]
    {
        assert!(svg.contains(part), "{part}: {svg}");
    }
    let early = text(&render(&["--versus", "r=2 w=2", "--at", "0ms"]).stdout);
    assert!(early.contains("R = 2 and W = 2<") && !early.contains("Stale read<"), "{early}");
    let wrong = render(&["--versus", "r=4"]);
    assert_eq!(wrong.status.code(), Some(2));
    assert!(text(&wrong.stderr).contains("versus: r = 4 is more than n = 3"), "{}", text(&wrong.stderr));
}

/// The figure of a file with this text.
fn render_text(name: &str, file: &str, arguments: &[&str]) -> Output {
    let path = format!("{}/{name}.toml", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, file).expect("it can be written");
    Command::new(env!("CARGO_BIN_EXE_ringside"))
        .args(["render", &path])
        .args(arguments)
        .output()
        .expect("it runs")
}

#[test]
fn the_end_is_that_of_the_story_and_so_is_any_later_time() {
    let held = "ringside = 1\n[[step]]\nat = '0ms'\nhold = { kind = 'write', to = 'C' }\n\
                [[step]]\nat = '1ms'\nput = { key = 'cart', value = 'v', via = 'B' }\n";
    let at = |time| text(&render_text("held", held, &["--at", time]).stdout);
    let end = at("end");
    assert!(end.contains(">held<") && end.contains("data-lead=\"E replayed its hint to C."), "{end:.400}");
    assert_eq!(at("30m"), end);
    assert_ne!(at("2ms"), end);
}

#[test]
fn from_leaves_earlier_requests_out_of_a_sequence_diagram() {
    let [whole, part] =
        ["--from=0ms", "--from=10ms"].map(|from| text(&render(&["--view=spacetime", from]).stdout));
    assert!(whole.contains(">put cart = milk<") && !part.contains(">put cart = milk<"), "{part}");
    assert!(
        part.contains(">put cart = oat milk<") && part.contains("Not shown: alice’s earlier put"),
        "{part}"
    );
}

#[test]
fn player_lines_are_the_defaults_of_the_options() {
    let file = std::fs::read_to_string(FILE).expect("it is there");
    let lined =
        |line: &str, arguments: &[&str]| render_text("lined", &format!("#:player {line}\n{file}"), arguments);
    let cases: [(&str, &[&str], &[&str]); 7] = [
        ("at=end view=spacetime bare height=300 autoplay", &[], &["--at=end", "--view=spacetime", "--bare"]),
        ("versus='r=2 w=2' theme=dark", &[], &["--versus=r=2 w=2", "--theme=dark"]),
        ("at=end view=versions bare", &["--at=2ms", "--view=ring", "--bare=false"], &["--at=2ms"]),
        ("controls=sliders theme=auto", &[], &["--view=quorum"]),
        ("view=spacetime from=1ms", &["--from=20ms"], &["--view=spacetime", "--from=20ms"]),
        ("view=both", &[], &["--view=ring"]),
        ("tune=r", &["--versus=r=2"], &["--versus=r=2"]),
    ];
    for (line, given, same) in cases {
        let output = lined(line, given);
        assert!(
            output.status.success() && output.stdout == render(same).stdout,
            "{line}: {}",
            text(&output.stderr)
        );
    }
    for line in ["step=1", "palette=tol"] {
        let output = lined(line, &[]);
        assert!(output.status.success() && output.stdout != render(&[]).stdout, "{line}");
    }
    let seeded = |line: &str, seed| {
        let file = format!(
            "{line}\nringside = 1\nseed = {seed}\nring.keys.k = 5\nnetwork.delay = 'uniform 1ms 9ms'\n[[step]]\nat = '1ms'\nget = {{ key = 'k' }}"
        );
        let output = render_text("seeded", &file, &[]);
        assert!(output.status.success(), "{}", text(&output.stderr));
        output.stdout
    };
    assert!(seeded("#:player seed=7", 1) == seeded("", 7) && seeded("", 7) != seeded("", 1));
    assert_eq!(render_text("named", "#:player scenario=stale-read", &[]).stdout, render(&[]).stdout);
    for (line, told) in [
        ("from=soon", ":1:10: from: "),
        ("bare at=soon", ":1:15: at: "),
        ("veiw=ring", ":1:10: unknown player option \"veiw\""),
        ("at", ":1:10: \"at\" needs a value"),
        ("caption='x", ":1:10: the value of \"caption\" has no closing quote"),
        ("scenario=siblings", ":1:10: this file names a built-in scenario and has its own"),
        ("step=99", "there is no step 99"),
    ] {
        let output = lined(line, &[]);
        assert!(
            output.status.code() == Some(2) && text(&output.stderr).contains(told),
            "{}",
            text(&output.stderr)
        );
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_bare_figure_has_no_generated_sentence() {
    for (name, option, generated, kept) in [
        ("stale-read", "--view=ring", "Stale read", "oat milk<"),
        ("stale-read", "--view=quorum", "can be stale", "W = 1<"),
        ("anti-entropy", "--view=spacetime", "Not shown", "alice<"),
        ("stale-read", "--view=charts", "Dashed", "50 %<"),
        ("stale-read", "--versus=r=2 w=2", "Fresh read", "R = 2, W = 2<"),
        ("siblings", "--view=versions", "concurrent", "bread<"),
        ("anti-entropy", "--view=merkle", "compared", "basket<"),
        ("who-says-it-is-down", "--view=gossip", "although it is running", "threshold"),
        ("a-node-joins", "--view=rebalancing", "has joined", "F<"),
    ] {
        let [full, bare] = ["--bare=false", "--bare"].map(|bare| {
            let mut command = Command::new(env!("CARGO_BIN_EXE_ringside"));
            text(&command.args(["render", name, option, bare]).output().expect("it runs").stdout)
        });
        let (_, picture) = bare.split_once("</title>").expect("it has a title");
        assert!(
            full.contains(generated) && !picture.contains(generated) && picture.contains(kept),
            "{option}"
        );
        assert!(bare.contains("data-setting=\"\" data-lead=\"\""), "{option}: {bare:.400}");
    }
}

#[test]
fn a_figure_has_the_words_of_the_author_without_markers_or_markup() {
    let file =
        "ringside = 1\ntitle = '**T** <b>'\n[[step]]\nat = '1ms'\ncrash = 'A'\nsay = '`A` is *down*. <i>'";
    for (arguments, title) in
        [(&["--at=1ms"][..], "T &lt;b&gt;<"), (&["--at=1ms", "--theme=dark"], "A is down. &lt;i&gt;")]
    {
        let svg = text(&render_text("markdown", file, arguments).stdout);
        assert!(svg.contains("data-lead=\"A is down.\" data-rest=\"&lt;i&gt;\""), "{svg:.400}");
        assert!(svg.contains(&format!("<title>{title}")), "{svg:.500}");
    }
}
