//! Tests of the Sequence view, which inspect its marks.

use super::arrows::{Arrow, Role};
use super::episodes::Party;
use crate::draw::gaps::Line;
use crate::draw::mark::{Ink, Mark, Point, Shape, Thing};
use crate::facts::delivery::counts;
use crate::story::{Presentation, Scene, Story};
use crate::testing::{Run, builtin, extent, ms, overlap, random, stale_read};
use crate::views::StageView;
use crate::views::common::verdict::flaw;
use crate::{Selection, Size};
use ringside_core::NodeId;
use ringside_sim::tuning::Tune;
use ringside_sim::{Recording, ScenarioFile, scenario};

const FENCE: Size = Size { width: 700.0, height: 400.0 };
const PHONE: Size = Size { width: 360.0, height: 370.0 };

/// A replica misses a write, and a read repairs it.
const REPAIR: &str = r#"
step = [
  { at = "0ms", put = { key = "avatar", value = "cat.png", client = "Writer" } },
  { at = "10ms", crash = "Replica 3" },
  { at = "12ms", put = { key = "avatar", value = "dog.png", client = "Writer", via = "Replica 1" } },
  { at = "18ms", restart = "Replica 3" },
  { at = "20ms", get = { key = "avatar", client = "Reader", via = "Replica 2" } },
]
[cluster]
nodes = ["Replica 1", "Replica 2", "Replica 3"]
quorum = "strict"
hinted_handoff = false
anti_entropy = "off"
gossip = "off"
"#;

fn run(file: &str) -> Run {
    let version = if file.starts_with("ringside") { "" } else { "ringside = 1\n" };
    let file = scenario::builtin(file).map_or_else(|| format!("{version}{file}"), str::to_owned);
    let mut recording = Recording::open(ScenarioFile::parse(&file).unwrap(), Vec::new());
    recording.run_to_end();
    Run { recording, selection: Selection::default() }
}

fn look<T>(run: &Run, position: u64, look: impl FnOnce(&Scene<'_>) -> T) -> T {
    run.at(position, |view| Story::of(&run.recording).show(view, false, look))
}

fn marks(run: &Run, position: u64, size: Size) -> Vec<Mark> {
    look(run, position, |scene| StageView::SEQUENCE.marks(scene, size))
}

/// The place and the colour of each text that reads `words`. A filled chip has letters in the colour of the ground.
fn find(marks: &[Mark], words: &str) -> Vec<(Point, Ink)> {
    let found = |mark: &Mark| match &mark.shape {
        Shape::Text { at, text, .. } if text == words => Some((*at, mark.fill?)),
        Shape::Text { .. }
        | Shape::Arc { .. }
        | Shape::Circle { .. }
        | Shape::Path { .. }
        | Shape::Curve { .. } => None,
    };
    marks.iter().filter_map(found).collect()
}

fn inks(marks: &[Mark], words: &str) -> Vec<Ink> {
    find(marks, words).into_iter().map(|(_, ink)| ink).collect()
}

fn texts(marks: &[Mark]) -> Vec<&str> {
    marks.iter().filter_map(extent).map(|(text, _)| text).collect()
}

fn assert_shows(marks: &[Mark], wanted: &[&str]) {
    let texts = texts(marks);
    assert!(wanted.iter().all(|words| texts.contains(words)), "{wanted:?} in {texts:?}");
}

#[test]
fn the_whole_story_has_its_values_its_stale_reply_and_its_repair() {
    let run = run(REPAIR);
    let marks = marks(&run, run.end(), FENCE);
    assert_shows(
        &marks,
        &["put avatar = cat.png", "put avatar = dog.png", "get avatar", "down", "read repair"],
    );
    assert_eq!(
        inks(&marks, "cat.png"),
        [Ink::Ground, Ink::Ground, Ink::Muted],
        "two writes and a stale reply"
    );
    assert_eq!(inks(&marks, "stale"), [Ink::Muted]);
    let lanes =
        ["Writer", "Replica 1", "Replica 2", "Replica 3", "Reader"].map(|name| find(&marks, name)[0].0.y);
    assert!(lanes.is_sorted(), "{lanes:?}");
    assert_eq!(find(&marks, "down")[0].0.y, lanes[3]);
    assert!(find(&marks, "dog.png").iter().any(|(at, _)| at.y > lanes[4]), "the answer is at the reader");
    assert!(!texts(&marks).iter().any(|text| text.starts_with("Not shown")));
    let described = look(&run, run.end(), |scene| StageView::SEQUENCE.describe(scene)).join(" ");
    for sentence in
        ["Replica 3: write (dog.png), lost.", "reply (cat.png, stale)", "Replica 2 to Reader: dog.png."]
    {
        assert!(described.contains(sentence), "{sentence} in {described}");
    }
}

#[test]
fn a_phone_shows_the_latest_requests_with_whole_names_and_counts_the_others() {
    let run = run(REPAIR);
    let marks = marks(&run, run.end(), PHONE);
    assert_shows(
        &marks,
        &["Not shown: Writer’s earlier put", "Replica 1", "put avatar = dog.png", "read repair", "stale"],
    );
    assert!(
        marks
            .iter()
            .all(|mark| !matches!(mark.shape, Shape::Text { lettering, .. } if lettering.size < 10.0))
    );
}

/// The marks of a figure with a slider for R, at the end of its story.
fn tuned(file: &str, size: Size) -> Vec<Mark> {
    let run = run(file);
    let presentation = Presentation { tune: Tune::parse("r").unwrap(), ..Presentation::default() };
    look(&run, run.end(), |scene| StageView::SEQUENCE.marks(&scene.presented(presentation), size))
}

#[test]
fn of_several_repairs_a_phone_shows_the_one_that_reached_the_replica_that_answers() {
    for via in ["db-1", "db-2"] {
        let file = format!(
            r#"ringside = 2
            data = {{ "cart:7" = "book" }}
            cluster = {{ preset = "cassandra", nodes = ["db-1", "db-2", "db-3"], gossip = "off", hinted_handoff = false, gc_grace_seconds = 86400 }}
            step = [
              {{ crash = "db-3" }},
              {{ delete = {{ key = "cart:7", via = "db-1", client = "checkout" }} }},
              {{ plus = "5d", restart = "db-3" }},
              {{ repair = "db-3" }},
              {{ get = {{ key = "cart:7", via = "{via}", client = "checkout", r = "one" }} }},
            ]"#
        );
        let run = run(&file);
        let repaired = look(&run, run.end(), |scene| {
            let diagram = super::diagram(scene, Size { width: 358.0, height: 330.0 });
            assert!(diagram.omitted.contains(&"1 anti-entropy exchange".to_owned()), "{:?}", diagram.omitted);
            let from_db_3 = diagram.arrows.iter().filter(|arrow| arrow.from == Party::Node(NodeId(2)));
            from_db_3
                .map(|arrow| arrow.to == Party::Node(scene.view.setup().node(via).unwrap()))
                .collect::<Vec<_>>()
        });
        assert_eq!(repaired, [true], "{via}");
    }
}

#[test]
fn the_writes_of_both_siblings_are_shown_in_a_column_of_text() {
    let file = r#"ringside = 2
        cluster = { preset = "cassandra", versions = "dotted", nodes = ["db-1", "db-2", "db-3"], gossip = "off" }
        step = [
          { put = { key = "profile:9", value = "Berlin", via = "db-1", client = "web-1" } },
          { plus = "200ms", put = { key = "profile:9", value = "Lisbon", via = "db-2", client = "web-2" } },
          { get = { key = "profile:9", via = "db-2", client = "web-2" } },
        ]"#;
    assert_shows(&tuned(file, FENCE), &["put profile:9 = Berlin", "put profile:9 = Lisbon", "get profile:9"]);
}

#[test]
fn a_get_that_is_left_out_is_named_with_its_read_repair() {
    let file = r#"ringside = 2
        data = { "session:42" = "guest" }
        cluster = { preset = "cassandra", nodes = ["db-1", "db-2", "db-3"], hinted_handoff = false, gossip = "off" }
        step = [
          { drop = { kind = "write", to = "db-3" } },
          { put = { key = "session:42", value = "signed-in", via = "db-1", client = "web-1" } },
          { get = { key = "session:42", via = "db-3", client = "web-2" } },
          { plus = "1s", get = { key = "session:42", via = "db-3", client = "web-2", r = "one" } },
        ]"#;
    assert_shows(&tuned(file, PHONE), &["Not shown: web-2’s intervening get with read repair"]);
}

#[test]
fn a_get_that_goes_back_in_time_is_shown_with_the_get_before_it() {
    let run = run("not-linearizable");
    let stop = run.recording.scenario().lesson.as_ref().unwrap().spots(&run.recording)[2].unwrap();
    for size in [FENCE, PHONE] {
        let marks = marks(&run, stop.position, size);
        assert_eq!(find(&marks, "get cart").len(), 2, "{:?}", texts(&marks));
    }
    assert_shows(&marks(&run, stop.position, Size::new(900.0, 400.0)), &["put cart = oat milk"]);
}

#[test]
fn a_coordinator_that_repairs_itself_shows_its_new_value() {
    let file = r#"ringside = 2
        data.k = "old"
        cluster = { nodes = 3, quorum = "strict", hinted_handoff = false, gossip = "off" }
        step = [
          { drop = { kind = "write", to = "C" } },
          { put = { key = "k", value = "new", via = "A" } },
          { get = { key = "k", via = "C" } },
        ]"#;
    let run = run(file);
    look(&run, run.end(), |scene| {
        let arrows = super::diagram(scene, FENCE).arrows;
        let repair = arrows.iter().find(|arrow| arrow.label.words == "read repair").unwrap();
        assert_eq!(repair.label.values.versions, [("new".to_owned(), true)]);
    });
}

#[test]
fn the_rows_of_a_story_fill_the_height_of_its_player() {
    let file = r#"ringside = 2
        data = { "payment:txn-5521" = "authorized" }
        cluster = { nodes = ["kv-use1a-01", "kv-use1b-01", "kv-use1c-01"], quorum = "strict", hinted_handoff = false }
        step = [
          { crash = "kv-use1b-01" }, { crash = "kv-use1c-01" },
          { put = { key = "payment:txn-5521", value = "captured", via = "kv-use1a-01", client = "checkout-api" } },
          { restart = "kv-use1b-01" }, { restart = "kv-use1c-01" },
          { plus = "5s", get = { key = "payment:txn-5521", via = "kv-use1a-01", client = "checkout-api" } },
        ]"#;
    let run = run(file);
    let presentation = Presentation { height: super::Height::OfStory, ..Presentation::default() };
    let mut with_rows = 0;
    for width in (500..=760).step_by(20) {
        let size = Size::new(f64::from(width), 480.0);
        let marks = look(&run, run.end(), |scene| {
            let scene = scene.presented(presentation);
            with_rows += usize::from(super::score(&scene, &super::diagram(&scene, size)).is_some());
            StageView::SEQUENCE.marks(&scene, size)
        });
        let lowest = find(&marks, "kv-use1c-01").iter().map(|(at, _)| at.y).fold(0.0, f64::max);
        assert!((size.height / 2.0..size.height).contains(&lowest), "{width}: {lowest}");
    }
    assert!(with_rows > 0);
}

#[test]
fn from_fixes_the_beginning_and_keeps_a_fault_that_began_before() {
    let run = run(REPAIR);
    let from = |millis, size| {
        let presentation = Presentation { from: Some(ms(millis)), ..Presentation::default() };
        look(&run, run.end(), |scene| StageView::SEQUENCE.marks(&scene.presented(presentation), size))
    };
    assert_shows(
        &from(12, FENCE),
        &["Not shown: Writer’s earlier put", "put avatar = dog.png", "down", "get avatar"],
    );
    assert_shows(&from(0, PHONE), &["Not shown: Reader’s later get", "put avatar = cat.png"]);
    assert_shows(&from(1_000, FENCE), &["Not shown: 3 earlier requests", "Replica 1"]);
}

#[test]
fn playback_only_adds_labels_and_moves_none() {
    let run = run(REPAIR);
    let mut before: Vec<Mark> = Vec::new();
    for position in 0..=run.end() {
        let mut labels = marks(&run, position, FENCE);
        labels.retain(|mark| extent(mark).is_some());
        assert!(before.iter().all(|label| labels.contains(label)), "at {position}");
        assert_eq!(
            texts(&labels).contains(&"get avatar"),
            run.recording.trace().ops()[2].start_at <= position
        );
        before = labels;
    }
}

#[test]
fn a_stale_answer_is_red_except_during_a_question() {
    let mut run = stale_read(Vec::new());
    let checked = marks(&run, run.end(), FENCE);
    assert_eq!(inks(&checked, "✕ stale"), [Ink::Alarm]);
    assert_shows(&checked, &["not found", "own copy", "500 ms later"]);
    run.selection.quiz = true;
    let asked = marks(&run, run.end(), FENCE);
    assert_shows(&asked, &["not found", "milk"]);
    assert!(!texts(&asked).iter().any(|text| text.contains("stale")), "{:?}", texts(&asked));
    assert!(asked.iter().all(|mark| mark.stroke.is_none_or(|stroke| stroke.ink != Ink::Alarm)));
    let areas =
        look(&run, run.recording.position_at(ms(100)), |scene| StageView::SEQUENCE.still(scene, FENCE).areas);
    let get = Thing::Request(run.recording.trace().ops()[1].request);
    assert!(areas.iter().all(|area| area.thing != get), "what is to come stays hidden");
}

#[test]
fn a_coordinator_that_repairs_its_own_copy_says_so() {
    let run = run("stale-read");
    assert_shows(&marks(&run, run.end(), FENCE), &["stale copy", "read repair", "held"]);
}

#[test]
fn hints_and_partitions_are_named_and_gossip_is_left_out() {
    let run = run(r#"
        cluster = { quorum = "sloppy", w = 3, anti_entropy = "off" }
        step = [
          { at = "5ms", partition = [["cart#3"]] },
          { at = "10ms", put = { key = "cart", value = "milk", via = "cart#1" } },
          { at = "1s", heal = true },
          { at = "9s", get = { key = "cart" } },
        ]"#);
    let (setup, marks) = (run.recording.setup(), marks(&run, run.end(), FENCE));
    let cut_off = setup.name(setup.ring().preference(&crate::testing::key(), 3)[2]);
    assert_shows(&marks, &[&format!("hint for {cut_off}"), "hinted handoff", "get cart"]);
    let band = texts(&marks).into_iter().find(|text| text.starts_with("partitioned")).unwrap();
    assert_eq!(find(&marks, band)[0].0.y, find(&marks, cut_off)[0].0.y);
    assert!(run.recording.trace().messages().len() > 100 && !texts(&marks).contains(&"gossip"));
}

#[test]
fn a_selected_request_or_gossip_message_is_brought_into_view() {
    let mut run = run("who-says-it-is-down");
    let (trace, first) = (run.recording.trace(), "Not shown: ");
    let gossip =
        trace.messages().iter().rposition(|sent| sent.envelope.message.kind() == ringside_core::Kind::Gossip);
    let note = |run: &Run| {
        texts(&marks(run, run.end(), PHONE))
            .into_iter()
            .find(|text| text.starts_with(first))
            .map(str::to_owned)
    };
    assert!(note(&run).unwrap().contains("earlier"));
    run.selection.request = Some(trace.ops()[0].request);
    assert!(!note(&run).unwrap().contains("earlier"));
    run.selection =
        Selection { message: gossip.map(|at| ringside_sim::MessageId(at as u32)), ..Selection::default() };
    assert_shows(&marks(&run, run.end(), FENCE), &["gossip"]);
}

#[test]
fn a_large_cluster_under_load_shows_the_latest_requests_and_their_nodes() {
    let run = run(
        "cluster = { nodes = 40, gossip = 'off' }\n[[step]]\nat = '0ms'\nworkload = { rate = 500, for = '1s' }",
    );
    let marks = marks(&run, run.end(), FENCE);
    let (texts, last) = (texts(&marks), run.recording.trace().ops().last().unwrap());
    assert_shows(&marks, &["workload", run.recording.setup().name(last.via)]);
    let requests = texts.iter().filter(|text| text.starts_with("get ") || text.starts_with("put ")).count();
    let lanes = run.recording.setup().names.iter().filter(|name| texts.contains(&name.as_str())).count();
    let earlier = run.recording.trace().ops().len() - requests;
    assert_shows(&marks, &[&format!("Not shown: {earlier} earlier requests, {} nodes", 40 - lanes)]);
}

#[test]
fn a_click_on_an_arrow_of_a_client_finds_its_moment() {
    let run = run(REPAIR);
    look(&run, run.end(), |scene| {
        let areas = StageView::SEQUENCE.still(scene, FENCE).areas;
        for op in run.recording.trace().ops() {
            let asked = areas.iter().find(|area| area.thing == Thing::Request(op.request)).unwrap();
            assert_eq!(scene.time_in_sequence(FENCE, asked.from.x), op.start);
        }
    });
}

/// The first text that sticks out, lies on another, or is crossed by a line. The hatching of a hint is no such line.
fn collision(marks: &[Mark], size: Size) -> Option<String> {
    let words: Vec<_> = marks.iter().filter_map(extent).collect();
    let lines = marks
        .iter()
        .filter_map(|mark| Some((Line::of(mark)?, mark.stroke?)))
        .filter(|(line, stroke)| stroke.ink != Ink::Hair || line.samples(1.0).count() > 20);
    let points: Vec<Point> = lines.flat_map(|(line, _)| line.samples(4.0)).map(|sample| sample.at).collect();
    words.iter().enumerate().find_map(|(index, (text, [left, right, top, bottom]))| {
        let inside = |at: &Point| (*left..*right).contains(&at.x) && (*top..*bottom).contains(&at.y);
        let covered = words[..index].iter().find(|(_, other)| overlap(&words[index].1, other));
        let fault = match covered {
            Some((other, _)) => format!("lies on {other:?}"),
            None if *left < 0.0 || *right > size.width || *top < 0.0 || *bottom > size.height => {
                "sticks out".to_owned()
            }
            None => format!("is crossed at {:?}", points.iter().find(|at| inside(at))?),
        };
        Some(format!("{text:?} {fault}"))
    })
}

/// The first request, outcome or verdict that is not written.
fn missing(scene: &Scene<'_>, arrows: &[Arrow<'_>], marks: &[Mark]) -> Option<String> {
    let texts = texts(marks);
    let mut wanted =
        arrows.iter().filter(|arrow| arrow.start.position() <= scene.view.position).filter_map(|arrow| {
            match arrow.role {
                Role::Request => Some(arrow.label.words.clone()),
                Role::Answer(op) => Some(
                    flaw(&scene.view, op).map_or_else(|| arrow.label.words.clone(), |flaw| flaw.marked()),
                ),
                Role::Message(_) | Role::Local | Role::Counted => None,
            }
        });
    wanted
        .find(|words| !words.is_empty() && !texts.contains(&words.as_str()))
        .map(|words| format!("{words:?} is missing"))
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_text_is_covered_or_crossed_and_every_request_has_its_labels() {
    let sizes = [FENCE, PHONE, Size { width: 1_100.0, height: 560.0 }, Size { width: 400.0, height: 160.0 }];
    let mut faults = std::collections::BTreeMap::new();
    for (name, run) in builtin().chain(random()).chain([("repair", run(REPAIR))]) {
        let story = Story::of(&run.recording);
        let beats = story.beats().iter().step_by(story.beats().len() / 12 + 1).map(|beat| beat.position);
        for (position, size) in
            beats.chain([run.end()]).flat_map(|position| sizes.map(|size| (position, size)))
        {
            let fault = run.at(position, |view| {
                story.show(view, false, |scene| {
                    let (marks, diagram) =
                        (StageView::SEQUENCE.marks(scene, size), super::diagram(scene, size));
                    collision(&marks, size).or_else(|| missing(scene, &diagram.arrows, &marks))
                })
            });
            let seed = run.recording.setup().seed;
            faults.extend(
                fault.map(|fault| ((name, seed, size.width as u32), format!("at {position}: {fault}"))),
            );
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn sides_that_differ_only_in_time_share_one_scale_and_have_both_finished() {
    let file = "ringside = 1\ncluster = { nodes = 3, quorum = 'strict' }\nnetwork.delay = '4ms'\n\
                step = [{ slow = { node = 'C', factor = 10 } }, { put = { key = 'k', value = 'v', via = 'A' } }]";
    let mut left = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    let comparison = crate::compare::Comparison::new(&mut left, 0, Some("w=3")).unwrap();
    let progress = crate::compare::Progress::at(comparison.last());
    let [spot, _] = comparison.spots(&left, progress);
    let run = Run { recording: left, selection: Selection::default() };
    let waits = run.at(spot.position, |view| {
        comparison.show(&Story::of(&run.recording), view, progress, |pair| {
            pair.scenes().each_ref().map(|scene| {
                let diagram = super::diagram(scene, FENCE);
                assert!(diagram.arrows.iter().all(|arrow| arrow.end.position() <= scene.view.position));
                assert_shows(&StageView::SEQUENCE.marks(scene, FENCE), &["slow", "80 ms"]);
                let x = |wanted: fn(&Role<'_>) -> bool| {
                    diagram.axis.x(diagram.arrows.iter().find(|arrow| wanted(&arrow.role)).unwrap().end)
                };
                x(|role| matches!(role, Role::Answer(_))) - x(|role| matches!(role, Role::Request))
            })
        })
    });
    assert!((waits[1] / waits[0] - 10.0).abs() < 0.01, "{waits:?}");
}

#[test]
fn a_message_in_flight_has_an_arrowhead_and_never_a_tick() {
    let run = run(REPAIR);
    let mut arrowheads = 0;
    for position in 0..=run.end() {
        for mark in look(&run, position, |scene| StageView::SEQUENCE.moving(scene, FENCE).marks) {
            let Shape::Path { points, closed } = mark.shape else { continue };
            if let [tip, corner, _] = points[..] {
                assert!(closed && tip.distance(corner) > 5.0, "at {position}: {points:?}");
                arrowheads += 1;
            }
        }
    }
    assert!(arrowheads > 0);
}

#[test]
fn the_responses_with_a_tick_are_those_that_the_coordinator_counted() {
    for (name, run) in builtin().chain(random()) {
        look(&run, run.end(), |scene| {
            let arrows = super::diagram(scene, Size::new(3_000.0, 1_500.0)).arrows;
            for answer in &arrows {
                let Role::Answer(op) = answer.role else { continue };
                let Some(end) = op.end.as_ref().filter(|end| end.outcome == ringside_sim::OpOutcome::Ok)
                else {
                    continue;
                };
                let is_ticked = |arrow: &&Arrow<'_>| match arrow.role {
                    Role::Counted => arrow.thing == answer.thing,
                    Role::Message(message) => {
                        message.envelope.message.request() == Some(op.request)
                            && counts(run.recording.trace(), message)
                    }
                    Role::Request | Role::Answer(_) | Role::Local => false,
                };
                assert_eq!(arrows.iter().filter(is_ticked).count(), end.replies.len(), "{name}: {}", op.id);
            }
        });
    }
}

#[test]
fn a_callout_stands_at_its_moment_and_datacenters_are_parted_by_one_line() {
    let file = r#"ringside = 1
        cluster.datacenters = { east = ['A', 'B'], west = ['C', 'D'] }
        cluster.n = { east = 2, west = 2 }
        cluster.preset = 'cassandra'
        cluster.gossip = 'off'
        cluster.hinted_handoff = false
        step = [
          { at = '1h', partition = [['east'], ['west']] },
          { at = '2h', put = { key = 'k', value = 'v', via = 'A' } },
          { at = '5h', get = { key = 'k', via = 'C' } },
        ]
        callout = [{ client = 'client', from = '2h', text = 'written' }, { node = 'D', from = '3h', text = "one\ntwo" }]"#;
    let mut recording = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    recording.run_to_end();
    let run = Run { recording, selection: Selection::default() };
    let marks = marks(&run, run.end(), Size::new(900.0, 480.0));
    let at = |words| find(&marks, words)[0].0;
    assert!((at("written").x - at("put k = v").x).abs() < 60.0);
    assert!(at("put k = v").x < at("one").x && at("one").x < at("2 h later").x && at("one").y < at("two").y);
    let wall = find(&marks, "partitioned from west");
    assert!(wall.len() == 1 && at("B").y < wall[0].0.y && wall[0].0.y < at("C").y);
}

#[test]
fn a_clock_that_is_corrected_has_a_band_while_it_is_wrong() {
    let run = run(r#"
        cluster = { nodes = 3, gossip = "off", anti_entropy = "off" }
        step = [
          { at = "0s", skew = { node = "A", by = "10m" } },
          { at = "1m", put = { key = "k", value = "v" } },
          { at = "2m", skew = { node = "A", by = "-10m" } },
          { at = "3m", get = { key = "k" } },
        ]"#);
    let marks = marks(&run, run.end(), FENCE);
    let band = find(&marks, "clock +10 min")[0].0;
    assert!(band.y == find(&marks, "A")[0].0.y && band.x < find(&marks, "get k")[0].0.x);
}

#[test]
fn a_speculative_retry_and_an_expired_write_are_named() {
    let cassandra = "ringside = 2\ncluster = { preset = 'cassandra', nodes = 3, hinted_handoff = false }";
    for (steps, word) in [
        ("{ crash = 'k#2' }, { get = { key = 'k', via = 'k#1' } }", "speculative retry"),
        (
            "{ pause = 'C' }, { put = { key = 'k', value = 'v', via = 'A' } }, { at = '3s', resume = 'C' }",
            "expired",
        ),
    ] {
        let run = run(&format!("{cassandra}\nstep = [{steps}]"));
        assert_shows(&marks(&run, run.end(), FENCE), &[word]);
    }
}

#[test]
fn a_message_that_outlasts_the_right_side_is_drawn_to_its_time() {
    let mut left = run("ringside = 2
        data = { k = 'v' }
        cluster = { preset = 'cassandra', rules = 'dynamo', timeout = '2s', gossip = 'off', r = 'quorum' }
        ring = { tokens = { A = 10, B = 40, C = 70 }, keys = { k = 0 } }
        step = [{ slow = { node = 'B', factor = 100 } }, { get = { key = 'k', via = 'A' } }]");
    let comparison = crate::compare::Comparison::new(&mut left.recording, 0, Some("timeout=40ms")).unwrap();
    let progress = crate::compare::Progress::at(comparison.last());
    let [spot, _] = comparison.spots(&left.recording, progress);
    let story = Story::of(&left.recording);
    let ends = left.at(spot.position, |view| {
        comparison.show(&story, view, progress, |pair| {
            pair.scenes().map(|scene| {
                let diagram = super::diagram(&scene, FENCE);
                let slow = diagram.lanes.y(Party::Node(NodeId(1))).unwrap();
                let tips = StageView::SEQUENCE.marks(&scene, FENCE).into_iter().filter_map(|mark| {
                    let Shape::Path { points, closed: true } = mark.shape else { return None };
                    points.into_iter().find(|point| (point.y - slow).abs() < 0.5).map(|tip| tip.x)
                });
                tips.fold(0.0, f64::max).round()
            })
        })
    });
    assert!(ends[0] > FENCE.width / 3.0 && ends[0] == ends[1], "{ends:?}");
}

#[test]
fn a_figure_with_choices_keeps_the_write_that_its_last_get_reads() {
    let run = run("ringside = 2
        data = { 'cart:7' = '1 item' }
        cluster = { preset = 'cassandra', nodes = ['db-1', 'db-2', 'db-3'] }
        step = [{ crash = 'db-3' }, { plus = '60s', put = { key = 'cart:7', value = '2 items', client = 'checkout', via = 'db-1' } },
          { plus = '5s', restart = 'db-3' }, { plus = '10s', get = { key = 'cart:7', client = 'checkout', via = 'db-3', r = 'one' } }]");
    let tuned =
        Presentation::default().tuned([ringside_sim::tuning::Knob::Case].into_iter().collect(), false);
    let marks = look(&run, run.end(), |scene| StageView::SEQUENCE.marks(&scene.presented(tuned), PHONE));
    assert_shows(&marks, &["put cart:7 = 2 items", "down", "hinted handoff"]);
}
