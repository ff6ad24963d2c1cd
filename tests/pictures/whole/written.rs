//! Figures as authors write them, with the words that each of them is about.

use ringside_scene::figure::Request;
use ringside_scene::{Mark, Point, Scene, Selection, Shape, Size, StageView, Story, View};
use ringside_sim::{Recording, ScenarioFile};
use std::fs;
use std::path::Path;

use super::{PLAYERS, examine};

/// A file in `written/`, and what its figure must say at every width.
const FIGURES: [(&str, &[&str]); 16] = [
    ("balance", &["balance:alice"]),
    ("caches", &["cache-a", "cache-c", "cache-d", "cache-f"]),
    ("fallback", &["riak-4", "order:1001"]),
    ("grace-period", &["delete user:42", "get user:42"]),
    ("handoff-loop", &["riak-3", "paid"]),
    ("late-hint", &["hint for C"]),
    ("lost-write", &["milk", "eggs", "get cart:42"]),
    ("majorities", &["Ida", "Jon"]),
    ("order-service", &["order-service", "(R = one)", "(R = quorum)"]),
    ("placement", &["cass-eu-1", "cass-eu-2", "cass-eu-6", "user:42"]),
    ("racks", &["get invoice:2024-117", "€120", "billing", "portal"]),
    ("scylla", &["suspect scylla-4"]),
    ("siblings", &["milk", "eggs", "Alice", "Bob"]),
    ("suspicion", &["suspects"]),
    ("tickets", &["assigned", "withdrawn", "get ticket:10442"]),
    ("zombie", &["repair", "ann@example.com", "delete user:42:email"]),
];

fn open(name: &str) -> (Request, Recording) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("pictures/whole/written/{name}.toml"));
    let bytes = fs::read(path).expect("the file exists");
    let (request, _) = Request::of_file(&bytes).expect("its options are valid");
    let file = ScenarioFile::parse(str::from_utf8(&bytes).expect("it is text")).expect("it is valid");
    (request, Recording::open(file, Vec::new()))
}

/// Calls `look` with the scene of each position of a story.
fn at_each(run: &Recording, positions: impl Iterator<Item = u64>, mut look: impl FnMut(&Scene<'_>)) {
    let story = Story::of(run);
    for position in positions {
        let (snapshot, selection) = (&run.snapshot(position), &Selection::default());
        let view = View { recording: run, snapshot, position, now: run.trace().time_of(position), selection };
        story.show(&view, false, &mut look);
    }
}

#[test]
fn a_figure_of_a_given_width_says_what_it_is_about() {
    for (name, words) in FIGURES {
        for width in ["340", "358", "688"] {
            let (mut request, mut run) = open(name);
            request.set("size", width).expect("it is a width");
            let svg = request.svg(&mut run).expect("there is a figure");
            let drawn: Vec<&str> =
                svg.split("</text>").filter_map(|part| Some(part.rsplit_once("<text")?.1)).collect();
            let lacks = |word: &&&str| !drawn.iter().any(|text| text.contains(**word));
            assert_eq!(words.iter().filter(lacks).collect::<Vec<_>>(), [&""; 0], "{name}, {width} wide");
            assert_eq!(drawn.iter().find(|text| text.contains('…')), None, "{name}, {width} wide");
            let warnings = request.warnings(&mut run).expect("there is a figure");
            assert_eq!(warnings.iter().find(|it| it.contains("leaves out")), None, "{name}, {width} wide");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_player_keeps_the_promise_throughout_each_story() {
    for (name, _) in FIGURES {
        let (request, mut run) = open(name);
        run.run_story(20_000);
        for player in PLAYERS {
            let faults = examine(&run, request.view.unwrap_or(StageView::RING), player);
            assert_eq!(faults, [""; 0], "{name}, {} wide", player.1);
        }
    }
}

#[test]
fn a_story_ends_with_its_last_request_and_not_with_a_hint_that_changed_nothing() {
    let (_, mut run) = open("tickets");
    run.run_story(20_000);
    at_each(&run, [run.len()].into_iter(), |scene| {
        let caption = StageView::SEQUENCE.caption(scene);
        assert!(caption.lead.contains("siblings"), "{caption:?}");
    });
}

#[test]
fn a_caption_keeps_a_name_that_is_an_identifier() {
    let file = "ringside = 2
        step = [{ put = { key = 'k', value = 'tea', client = 'ios-app' } }, { put = { key = 'k', value = 'jam', client = 'web-shop' } }]";
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    run.run_story(20_000);
    let mut captions = String::new();
    at_each(&run, 0..=run.len(), |scene| captions += &scene.caption().whole());
    assert!(captions.contains("web-shop had not seen") && !captions.contains("Web-shop"), "{captions}");
}

#[test]
fn heartbeats_do_not_interrupt_a_put_that_waits_for_its_hint() {
    let (_, mut run) = open("late-hint");
    run.run_story(20_000);
    let put = &run.trace().requests()[0];
    let (_, stored) = put.hinted[0];
    assert!(run.trace().time_of(stored).since(put.start) >= ringside_core::Span::from_secs(30));
    at_each(&run, put.start_at..stored, |scene| {
        let caption = StageView::RING.caption(scene);
        assert!(!caption.lead.contains("suspect") && !caption.lead.contains("consider"), "{caption:?}");
    });
}

#[test]
fn a_client_stays_in_its_place_during_its_request() {
    let (_, mut run) = open("handoff-loop");
    run.run_story(20_000);
    let put = &run.trace().requests()[0];
    let place = |marks: Vec<Mark>| {
        marks.into_iter().find_map(|mark| match mark.shape {
            Shape::Text { text, at, .. } if text == "checkout" => Some(at),
            _ => None,
        })
    };
    for (width, height) in [(326.0, 304.0), (354.0, 420.0), (656.0, 394.0), (656.0, 440.0), (1_000.0, 480.0)]
    {
        let size = StageView::RING.fit(Size { width, height }).0;
        let mut places: Vec<Option<Point>> = Vec::new();
        at_each(&run, put.start_at + 1..=put.hinted[0].1, |scene| {
            places.push(place(StageView::RING.marks(scene, size)));
        });
        places.dedup();
        assert!(matches!(places[..], [Some(_)]), "{width} × {height}: {places:?}");
    }
}

fn at_end(file: &str, look: impl FnMut(&Scene<'_>)) {
    let mut run = Recording::open(
        ScenarioFile::parse(&format!("ringside = 2\n{file}")).expect("it is valid"),
        Vec::new(),
    );
    run.run_story(20_000);
    at_each(&run, [run.len()].into_iter(), look);
}

#[test]
fn the_header_names_the_levels_that_requests_use() {
    for (steps, header) in [
        ("{ get.key = 'k' }", "N 3 · R 2 · W 2"),
        ("{ put = { key = 'k', value = 'v', w = 'one' } }", "N 3 · W one"),
        (
            "{ delete.key = 'k' }, { get = { key = 'k', r = 'one' } }, { get = { key = 'k', r = 'all' } }",
            "N 3 · R one/all · W 2",
        ),
    ] {
        at_end(&format!("step = [{steps}]"), |scene| {
            assert_eq!(ringside_scene::text::setting(scene.view()), header);
        });
    }
}

#[test]
fn an_authors_sentence_comes_before_a_generated_one() {
    at_end("until = '40s'\nstep = [{ at = '5s', crash = 'E', say = 'E *dies*.' }]", |scene| {
        let generated = StageView::GOSSIP.caption(scene);
        let caption = scene.led_by_author(generated.clone());
        assert_eq!([&caption.lead, &caption.rest], ["E dies.", &generated.whole()]);
        assert_eq!(scene.led_by_author(caption.clone()), caption, "it is said once");
    });
}

#[test]
fn a_new_write_is_current_before_any_replica_has_stored_it() {
    let file = "ringside = 2\ncluster.preset = 'cassandra'
        step = [{ at = '1ms', put = { key = 'order', value = 'PAID', via = 'order#4' } }]";
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    run.run_story(20_000);
    let position = run.trace().requests()[0].start_at;
    let snapshot = &run.snapshot(position);
    let now = snapshot.at + ringside_core::Span::from_micros(500);
    let view = View { recording: &run, snapshot, position, now, selection: &Selection::default() };
    let marks =
        Story::of(&run).show(&view, false, |scene| StageView::RING.marks(scene, StageView::RING.size()));
    let chips = marks.iter().filter(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "PAID"));
    let mut inks: Vec<_> = chips.map(|mark| mark.fill).collect();
    inks.dedup();
    assert_eq!(
        inks,
        [Some(ringside_scene::Ink::Ground)],
        "the letters of a filled chip have the ground's colour"
    );
}

/// The texts of a figure in a view at a width, in the order in which they are drawn.
fn drawn((mut request, mut run): (Request, Recording), view: &str, width: &str) -> Vec<String> {
    request.set("view", view).and_then(|()| request.set("size", width)).expect("they are valid");
    let svg = request.svg(&mut run).expect("there is a figure");
    svg.split("</text>")
        .filter_map(|part| Some(part.rsplit_once("<text")?.1.split_once('>')?.1.to_owned()))
        .collect()
}

fn typed(file: &str) -> (Request, Recording) {
    let (request, _) = Request::of_file(file.as_bytes()).expect("its options are valid");
    (request, Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new()))
}

#[test]
fn the_hint_the_coordinator_and_each_value_stand_at_their_nodes() {
    for width in ["358", "688"] {
        for (name, value, count, notes) in [
            ("long-hint", "expi", 3, &["hint for c03", "coordinator"][..]),
            ("quorum-write", "stat", 2, &["coordinator"]),
        ] {
            let texts = drawn(open(name), "ring", width);
            let ring: Vec<&str> =
                texts.iter().map(String::as_str).take_while(|text| !text.ends_with("acks")).collect();
            assert!(notes.iter().all(|note| ring.contains(note)), "{name}, {width}: {ring:?}");
            assert!(ring.iter().filter(|text| text.starts_with(value)).count() >= count, "{name}, {width}");
        }
    }
}

#[test]
fn a_row_of_the_panel_has_the_whole_name_and_the_whole_value() {
    let texts = drawn(open("long-hint"), "ring", "358").join("|");
    for row in [
        "c02|cass-prod-02|expires=18:30",
        "c03|cass-prod-03|down|nothing",
        "c05|cass-prod-05|expires=18:30|hint for c03",
    ] {
        assert!(texts.contains(row), "{row}: {texts}");
    }
    let (mut request, run) = open("long-hint");
    request.set("hide", "tally").expect("it can be hidden");
    let texts = drawn((request, run), "ring", "358").join("|");
    assert!(
        !texts.contains("|put|") && texts.contains("cass-prod-02") && texts.contains("expires=18:30"),
        "{texts}"
    );
}

#[test]
fn an_ellipsis_that_an_author_has_typed_is_no_cut() {
    let file = include_str!("written/ellipsis.toml");
    for view in ["ring", "cluster", "sequence", "overlap", "versions"] {
        let [with, without] =
            [file, &file.replace('…', "_")].map(|file| drawn(typed(file), view, "688").join(" "));
        assert_eq!(with.replace('…', "_"), without, "{view}");
    }
}

#[test]
fn each_key_names_its_replicas() {
    for width in ["358", "688"] {
        let texts =
            drawn(open("two-keys"), "ring", width).join(" ").replace("cass-prod-", "c").replace(", ", "/");
        assert!(texts.contains("on c02/c03/c04") && texts.contains("on c04/c05/c01"), "{texts}");
    }
}

#[test]
fn a_joiner_is_named_on_the_ring_and_placed_tokens_keep_the_bars() {
    let texts = drawn(open("smaller-joiner"), "rebalancing", "880");
    assert_eq!(texts.iter().filter(|text| *text == "small").count(), 2, "{texts:?}");
    let texts = drawn(open("placed-join"), "rebalancing", "688");
    assert!(texts.iter().any(|text| text == "0 → 2"), "{texts:?}");
}

#[test]
fn long_siblings_stand_side_by_side_on_a_phone() {
    let (_, mut run) = open("long-siblings");
    run.run_story(20_000);
    at_each(&run, [run.len()].into_iter(), |scene| {
        let marks = StageView::VERSIONS.marks(scene, Size { width: 358.0, height: 600.0 });
        let find = |item: &str| {
            crate::pictures::drawn::texts(&marks).find(|(text, _)| text.contains(item)).expect(item).1
        };
        let [lamp, mug] = ["lamp", "mug"].map(find);
        assert!((lamp.y - mug.y).abs() < 20.0 && (lamp.x - mug.x).abs() > 100.0, "{lamp:?} {mug:?}");
    });
}

#[test]
fn a_partition_has_one_word_in_a_sequence_diagram() {
    let texts = drawn(open("split-fallbacks"), "sequence", "688").join("|");
    assert_ne!(texts.contains("split"), texts.contains("partitioned"), "{texts}");
}

#[test]
fn a_name_of_any_length_lets_a_figure_grow() {
    let names =
        ["1", "2", "3"].map(|number| format!("cassandra-{number}.cassandra.payments.svc.cluster.local"));
    let file =
        format!("ringside = 2\ncluster.nodes = {names:?}\nstep = [{{ put = {{ key = 'k', value = 'v' }} }}]");
    for view in ["ring", "cluster", "sequence"] {
        let texts = drawn(typed(&file), view, "358").concat();
        assert!(names.iter().all(|name| texts.contains(name)), "{view}: {texts}");
    }
}

#[test]
fn a_bare_diagram_has_one_pause_around_a_step_that_it_does_not_name() {
    let file = "#:player at=end bare
        ringside = 2
        cluster = { nodes = 3, gossip = 'off', anti_entropy = 'off', hinted_handoff = false, quorum = 'strict' }
        step = [{ crash = 'C' }, { put = { key = 'k', value = 'a rather long value', via = 'A' } }, { plus = '3h', restart = 'C' },
            { plus = '1h', get = { key = 'k', via = 'A' } }, { get = { key = 'k', via = 'B' } }]";
    let texts = drawn(typed(file), "sequence", "358");
    assert_eq!(texts.iter().filter(|text| text.ends_with("h later")).collect::<Vec<_>>(), ["4 h later"]);
}

#[test]
fn a_repaired_coordinator_says_so() {
    let texts = drawn(open("repaired-coordinator"), "ring", "688");
    assert!(texts.iter().any(|text| text == "repaired"), "{texts:?}");
}

#[test]
fn a_handoff_names_its_line_and_a_verdict_without_its_tally_keeps_its_cause() {
    let (mut request, run) = open("long-hint");
    request.set("at", "end").expect("it is a moment");
    assert!(drawn((request, run), "ring", "688").iter().any(|text| text == "hinted handoff"));
    let file = "#:player hide=tally
        ringside = 2
        cluster = { nodes = 3, r = 1, w = 3 }
        step = [{ put = { key = 'k', value = 'v' } }, { wipe = 'B' }, { get = { key = 'k', via = 'B' } }]";
    let texts = drawn(typed(file), "ring", "300").join(" ");
    assert!(texts.contains("Stale") && texts.contains("then lost its disk"), "{texts}");
}
