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
            assert_eq!(ringside_scene::figure::setting(scene.view()), header);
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
