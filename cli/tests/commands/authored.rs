//! `ringside render` with an author's texts, words and colours.

use crate::piped;

const STORY: &str = r#"ringside = 1
title = "Ein <b>Titel</b>"
lang = "de"
data = { x = "alt" }
cluster = { nodes = 3, r = 1, w = 1, quorum = "strict", hinted_handoff = false }
step = [
  { crash = "C" },
  { put = { id = "w1", key = "x", value = "neu", via = "A", client = "Jürgen" } },
  { restart = "C" },
  { get = { key = "x", via = "C", client = "Käthe" }, say = "Die Quoren sind **getrennt**." },
]
"#;

fn render(more: &str, options: &[&str]) -> String {
    let output = piped(&[&["render", "-"], options].concat(), format!("{STORY}{more}").as_bytes());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("it is text")
}

fn texts(svg: &str) -> Vec<String> {
    let document = resvg::usvg::roxmltree::Document::parse(svg).expect("it is XML");
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));
    texts
        .map(|text| text.descendants().filter(|node| node.is_text()).filter_map(|node| node.text()).collect())
        .collect()
}

#[test]
fn the_overlap_view_draws_the_story_and_the_quorum_view_its_worst_case() {
    let own = texts(&render("", &["--view", "overlap", "--theme", "light"]));
    for wanted in
        ["✕ Stale read", "Jürgen puts neu → ok", "written: W = 1", "Käthe gets", "alt", "was down", "✕ stale"]
    {
        assert!(own.iter().any(|text| text == wanted), "{wanted} in {own:?}");
    }
    let worst = texts(&render("", &["--view", "quorum", "--theme", "light", "--bare"]));
    for wanted in ["worst case", "Jürgen puts neu → ok", "Käthe gets", "alt"] {
        assert!(worst.iter().any(|text| text == wanted), "{wanted} in {worst:?}");
    }
}

#[test]
fn an_export_has_the_heading_the_text_of_a_bare_figure_and_the_caption_as_text() {
    let options = ["--view", "overlap", "--bare", "--heading", "--caption", "Abb. *1* & </text>"];
    for size in [&[][..], &["--size", "1920x1080"]] {
        let svg = render("", &[&options[..], size].concat());
        let texts = texts(&svg);
        for wanted in ["Ein <b>Titel</b>", "Die Quoren sind getrennt.", "Abb. 1 & </text>"] {
            assert_eq!(texts.iter().filter(|text| *text == wanted).count(), 1, "{wanted} in {texts:?}");
        }
        assert!(svg.contains("xml:lang=\"de\""));
    }
    assert!(!texts(&render("", &["--view", "overlap"])).concat().contains("getrennt"));
}

#[test]
fn the_table_of_words_is_all_that_a_translation_needs() {
    let options = ["--view", "spacetime", "--bare", "--theme", "light"];
    let table = render("", &[&options[..], &["--words"]].concat());
    assert!(
        table.starts_with("[words]\n") && table.contains("\ndown = \"down\"\n") && !table.contains("hint"),
        "{table}"
    );
    assert_eq!(
        render(&table, &options).replace(" data-styled=\"\"", ""),
        render("", &options).replace(" data-styled=\"\"", "")
    );
    let hidden = table.lines().map(|line| {
        line.split_once("\" = ")
            .map_or_else(|| line.replace(" = ", " = '' #"), |(label, _)| format!("{label}\" = ''"))
    });
    let left = texts(&render(&hidden.collect::<Vec<_>>().join("\n"), &options)).join(" ");
    assert!(
        ["put", "get ", "ok", "down", "stale"].iter().all(|word| !left.contains(word))
            && left.contains("Käthe"),
        "{left}"
    );
    assert!(render("#:player controls=full\n", &["--words"]).contains("\nDelete = \"Delete\"\n"));
}

#[test]
fn a_callout_is_there_from_its_moment_until_its_end() {
    let callout = "[[callout]]\nnode = 'C'\ntext = 'fehlt'\nfrom = 'w1'\nuntil = '50ms'\n";
    let has = |at| {
        texts(&render(&format!("until = '1s'\n{callout}"), &["--at", at, "--theme", "dark"]))
            .contains(&"fehlt".to_owned())
    };
    assert_eq!(["0ms", "30ms", "60ms"].map(has), [false, true, false]);
}

#[test]
fn an_authors_ground_replaces_the_readers_theme() {
    let svg = render("[colours]\nground = '#001122'\nnodes.A = '#d62828'", &[]);
    assert!(
        svg.contains("<rect width=\"100%\" height=\"100%\" fill=\"#001122\"")
            && svg.contains("fill=\"#d62828\"")
    );
    assert!(!svg.contains("prefers-color-scheme"));
    assert!(!render("colours.ground = 'none'", &[]).contains("<rect"));
}

#[test]
fn each_side_of_a_comparison_has_its_own_callouts() {
    let callout = |text: &str, side: &str| format!("[[callout]]\nop = 'w1'\ntext = '{text}'\n{side}\n");
    let callouts =
        [callout("Links", ""), callout("Rechts", "side = 'right'"), callout("Beide", "side = 'both'")];
    let counts = |options: &[&str]| {
        let drawn = texts(&render(
            &callouts.concat(),
            &[&["--view", "overlap", "--size", "1400x540"], options].concat(),
        ));
        ["Links", "Rechts", "Beide"].map(|wanted| drawn.iter().filter(|text| *text == wanted).count())
    };
    assert_eq!((counts(&["--versus", "r=3"]), counts(&[])), ([1, 1, 2], [1, 0, 1]));
}

#[test]
fn a_figure_that_leaves_out_requests_and_callouts_warns_and_names_a_size_that_has_them() {
    let callouts =
        (2..=6).map(|get| format!("[[callout]]\nop = 'op{get}'\ntext = 'Hier'\n")).collect::<Vec<_>>();
    let more = "  { get = { key = 'x' } },\n".repeat(5) + "]\n" + &callouts.concat();
    let file = STORY.replace("lang = \"de\"", "").trim_end().trim_end_matches(']').to_owned() + &more;
    let warning = |size: &str| {
        let options = ["render", "-", "--view", "spacetime", "--at", "end", "--bare", "--size", size];
        String::from_utf8(piped(&options, file.as_bytes()).stderr).expect("it is text")
    };
    let narrow = warning("680x400");
    assert!(narrow.contains("the client’s intervening get and the callout “op2: Hier”; --size "), "{narrow}");
    let suggested = narrow.split("--size ").nth(1).and_then(|rest| rest.split(' ').next());
    assert_eq!(warning(suggested.expect("it names a size")), "");
}

#[test]
fn a_write_between_datacenters_is_drawn_with_its_value_and_a_collected_tombstone_on_its_lane() {
    let drawn = |file: &str, options: &[&str], wanted: &str| {
        let output =
            piped(&[&["render", "-", "--bare", "--size", "960x540"], options].concat(), file.as_bytes());
        texts(&String::from_utf8_lossy(&output.stdout)).iter().filter(|text| *text == wanted).count()
    };
    let local = "ringside = 1\nnetwork.between.delay = '40ms'\nstep = [{ put = { key = 'k', value = 'pro', via = 'A' } }]\n\
                 [cluster]\ndatacenters = { east = ['A', 'B'], west = ['C', 'D'] }\nn = { east = 2, west = 2 }\nw = 'local-quorum'";
    assert_eq!(
        drawn(local, &["--view", "cluster", "--at", "21ms"], "pro"),
        4,
        "two are stored, two in flight"
    );
    let deleted = "ringside = 1\ndata.k = 'v'\ncluster = { nodes = 2, n = 2, tombstones = '1s' }\n\
                   step = [{ delete = { key = 'k' } }, { plus = '5s', get = { key = 'k' } }]";
    assert_eq!(drawn(deleted, &["--view", "spacetime", "--at", "end"], "tombstone collected"), 2);
}

#[test]
fn a_bare_figure_in_another_language_warns_until_all_its_labels_have_words() {
    let options = ["render", "-", "--view", "overlap", "--bare"];
    let warning =
        |file: &str| String::from_utf8(piped(&options, file.as_bytes()).stderr).expect("it is text");
    assert!(warning(STORY).contains("\"was down\""), "{}", warning(STORY));
    assert_eq!(warning(&(STORY.to_owned() + &render("", &["--view", "overlap", "--bare", "--words"]))), "");
}

/// The texts of a figure of the story under last-write-wins on a placed ring, with a handoff after it.
fn with_details(options: &[&str]) -> Vec<String> {
    let file = "ringside = 1\ncluster = { nodes = 3, gossip = 'off', quorum = 'strict' }\n\
                ring = { tokens = { A = 17, B = 50, C = 83 }, keys = { k = 5 } }\n\
                step = [{ put = { key = 'k', value = 'v' } }, { crash = 'C' }, { put = { key = 'k', value = 'w', context = 'none' } },\
                        { restart = 'C' }, { plus = '20s', get = { key = 'k' } }]";
    let file =
        if options.contains(&"lww") { file.replace("nodes", "versions = 'lww', nodes") } else { file.into() };
    let options = options.iter().copied().filter(|option| *option != "lww");
    let command: Vec<&str> =
        ["render", "-", "--at", "end", "--size", "1400x540"].into_iter().chain(options).collect();
    let output = piped(&command, file.as_bytes());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    texts(&String::from_utf8_lossy(&output.stdout)).iter().map(ToString::to_string).collect()
}

#[test]
fn hide_leaves_out_each_detail_in_the_views_that_have_it() {
    let cases: [(&str, &[&str], &str); 8] = [
        ("positions", &["--view", "ring"], "k at 5"),
        ("timestamps", &["--view", "ring", "lww"], "@ "),
        ("timestamps", &["--view", "spacetime", "lww"], "@ "),
        ("timestamps", &["--view", "versions", "lww"], "@ "),
        ("vectors", &["--view", "versions"], "[A:"),
        ("tally", &["--view", "ring"], "R = 2"),
        ("late", &["--view", "spacetime"], "ack"),
        ("background", &["--view", "spacetime"], "hinted handoff"),
    ];
    for (detail, options, sign) in cases {
        let count = |more: &[&str]| {
            with_details(&[options, more].concat()).iter().filter(|text| text.contains(sign)).count()
        };
        let (with, without) = (count(&[]), count(&["--hide", detail]));
        assert!(
            without < with && (without == 0 || detail == "late"),
            "{detail}, {options:?}: {with}, {without}"
        );
    }
    // The ring has vectors only where the replies to a get differ.
    let siblings = b"ringside = 1\ncluster = { nodes = 3, gossip = 'off', quorum = 'strict', hinted_handoff = false }
        step = [{ put = { key = 'k', value = 'v' } }, { drop = { kind = 'write', to = 'C' } },
                { put = { key = 'k', value = 'w', via = 'A', context = 'none' } }, { get = { key = 'k', via = 'A' } }]";
    let has_vector = |file: &str, more: &[&str]| {
        let options = ["render", file, "--view", "ring", "--at", "end", "--size", "700x400"];
        let output = piped(&[&options, more].concat(), if file == "-" { siblings } else { b"" });
        texts(&String::from_utf8_lossy(&output.stdout)).iter().any(|text| text.contains("[A:"))
    };
    assert!(has_vector("-", &[]) && !has_vector("-", &["--hide", "vectors"]));
    assert!(has_vector("read-path", &[]) && !has_vector("write-path", &[]));
}

#[test]
fn node_chooses_the_member_of_the_gossip_view_and_mistakes_say_what_would_be_right() {
    let file = b"ringside = 1\nuntil = '20s'\nstep = [{ crash = 'E' }, { plus = '1s', join = 'F' }]";
    let render = |options: &[&str]| {
        piped(&[&["render", "-", "--view", "gossip", "--at", "2s"], options].concat(), file)
    };
    assert!(String::from_utf8_lossy(&render(&[]).stdout).contains("that F wants to join"));
    assert!(String::from_utf8_lossy(&render(&["--node", "E"]).stdout).contains("0 of 5 suspect E"));
    for (option, value, advice) in [
        ("--node", "Z", "its nodes are: A, B"),
        ("--hide", "tallies", "positions, timestamps"),
        ("--duration", "8", "such as 8s"),
    ] {
        let output = render(&[option, value]);
        assert!(
            output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains(advice),
            "{option}"
        );
    }
}

#[test]
fn a_figure_that_does_not_get_past_a_long_wait_names_the_setting_to_change() {
    let output =
        piped(&["render", "-"], b"ringside = 1\nstep = [{ crash = 'C' }, { plus = '11d', restart = 'C' }]");
    let warning = String::from_utf8_lossy(&output.stderr);
    assert!(warning.contains("has only the first") && warning.contains("gossip = \"off\""), "{warning}");
}

#[test]
fn render_draws_the_first_case_or_the_one_that_is_named_and_versus_replaces_them() {
    let cases = "#:player cases=\"Eins:; Alle: r=all w=2\"\n";
    let has =
        |options: &[&str], wanted: &str| texts(&render(cases, options)).iter().any(|text| text == wanted);
    assert!(has(&[], "✕ Stale read"));
    assert!(has(&["--case", "Alle"], "Fresh read") && !has(&["--case", "Alle"], "✕ Stale read"));
    assert!(has(&["--versus", "r=3"], "Fresh read") && has(&["--versus", "r=3"], "✕ Stale read"));
    for (line, options, wanted) in [
        (cases, &["--case", "Zwei"][..], "--case: there is no case \"Zwei\"; the cases are: Eins, Alle"),
        ("", &["--case", "Eins"], "this figure has no cases"),
        ("#:player cases=\"A:; B: r=2\" versus=w=2\n", &[], "cannot be combined with versus"),
        ("#:player cases=A:;\n", &[], "within quotes"),
    ] {
        let output = piped(&[&["render", "-"], options].concat(), format!("{STORY}{line}").as_bytes());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && error.contains(wanted), "{error}");
    }
}

#[test]
fn a_phone_keeps_the_cause_of_a_violation_and_the_name_of_every_key() {
    let drawn = |file: &str| {
        let output = piped(&["render", "-", "--size", "358x372"], file.as_bytes());
        texts(&String::from_utf8_lossy(&output.stdout)).join(" ")
    };
    let diagram = drawn(
        "#:player view=sequence at=end
        ringside = 2
        data = { 'session:42' = 'signed-in' }
        cluster = { preset = 'cassandra', nodes = ['db-1', 'db-2', 'db-3'], gossip = 'off', hinted_handoff = false, read_repair = 'off' }
        step = [{ drop = { kind = 'write', to = 'db-3' } }, { delete = { key = 'session:42', client = 'web', via = 'db-1' } },
          { plus = '1d', get = { key = 'session:42', client = 'web', via = 'db-3' } },
          { plus = '11d', get = { key = 'session:42', client = 'web', via = 'db-3' } }]",
    );
    assert!(
        diagram.contains("tombstone collected") && diagram.contains("web’s intervening get"),
        "{diagram}"
    );

    let places = [4, 18, 31, 40, 52, 66, 72, 86];
    let table =
        |value: &dyn Fn(u32) -> String| places.map(|at| format!("'session:{at}' = {}", value(at))).join(", ");
    let ring = drawn(&format!(
        "#:player tune=tokens view=rebalancing hide=positions\nringside = 2\ndata = {{ {} }}\nstep = [{{ join = 'db-7' }}]\n\
         ring = {{ tokens = {{ db-1 = 10, db-2 = 27, db-3 = 43, db-4 = 60, db-5 = 77, db-6 = 93, db-7 = 36 }}, keys = {{ {} }} }}",
        table(&|_| "'v'".to_owned()),
        table(&|at| at.to_string())
    ));
    let words: Vec<&str> = ring.split(' ').collect();
    assert!(places.iter().all(|at| words.contains(&format!("session:{at}").as_str())), "{ring}");
    assert!(words.contains(&"db-6") && !words.contains(&"d6"), "{ring}");
}
