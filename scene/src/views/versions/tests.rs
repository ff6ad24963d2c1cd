//! Tests of the Versions view, which inspect its marks.

use crate::draw::mark::{Mark, Shape};
use crate::figure::moment_for;
use crate::story::Presentation;
use crate::story::Story;
use crate::testing::{Run, builtin, extent, ms, overlap, random};
use crate::views::StageView;
use crate::{Selection, Size};
use ringside_sim::{Recording, Scenario, ScenarioFile};

/// The picture sizes in players that are 700 and 360 pixels wide.
const FENCES: [Size; 2] = [Size { width: 668.0, height: 380.0 }, Size { width: 328.0, height: 285.0 }];

/// Draws puts of D1, D2 and so on, each given as (node, step whose context it uses). The context `r` is that of a get just before the put.
fn draw(puts: &[(&str, &str)], room: Size) -> Vec<Mark> {
    let mut file = "ringside = 1\ncluster = { nodes = ['Sx', 'Sy', 'Sz'] }\n".to_owned();
    for (n, (via, context)) in (1..).zip(puts) {
        let context = if *context == "r" { format!("r{n}") } else { (*context).to_owned() };
        if context.starts_with('r') {
            file += &format!("[[step]]\nat = '{n}00ms'\nget = {{ id = 'r{n}', key = 'k' }}\n");
        }
        let put = format!("id = 'd{n}', key = 'k', value = 'D{n}', via = '{via}', context = '{context}'");
        file += &format!("[[step]]\nat = '{n}50ms'\nput = {{ {put} }}\n");
    }
    let mut recording = Recording::new(Scenario::parse(&file).unwrap());
    let position = moment_for(&mut recording, StageView::VERSIONS, Presentation::default()).position;
    marks(&Run { recording, selection: Selection::default() }, position, room).unwrap()
}

fn marks(run: &Run, position: u64, room: Size) -> Option<Vec<Mark>> {
    let story = Story::of(&run.recording);
    run.at(position, |view| {
        story.show(view, false, |scene| Some(StageView::VERSIONS.draw(scene, room).ok()?.0))
    })
}

/// Each value with the text after it, which is its vector.
fn vectors(marks: &[Mark]) -> Vec<String> {
    let texts: Vec<&str> = marks.iter().filter_map(extent).map(|(text, _)| text).collect();
    // The ring, which is drawn first, repeats versions of the history.
    let mut all: Vec<String> = Vec::new();
    for version in texts.windows(2).filter(|two| two[1].starts_with('[')).map(|two| two.join(" ")) {
        all.retain(|earlier| *earlier != version);
        all.push(version);
    }
    all
}

fn collision(marks: &[Mark], room: Size) -> Option<String> {
    let words: Vec<_> = marks.iter().filter_map(extent).collect();
    let paths = marks.iter().filter_map(|mark| {
        let Shape::Path { points, closed: false } = &mark.shape else { return None };
        // A two-point line is a deliberate strikethrough, not a collision.
        (points.len() > 2).then_some(points)
    });
    let segments = paths.flat_map(|points| points.windows(2));
    let points: Vec<_> =
        segments.flat_map(|two| (0..40).map(|step| two[0].towards(two[1], f64::from(step) / 40.0))).collect();
    let collides = |(index, (_, area)): &(usize, &(&str, [f64; 4]))| {
        area[0] < 0.0
            || area[1] > room.width
            || area[2] < 0.0
            || area[3] > room.height
            || words[..*index].iter().any(|(_, other)| overlap(area, other))
            || points
                .iter()
                .any(|at| (area[0]..area[1]).contains(&at.x) && (area[2]..area[3]).contains(&at.y))
    };
    words.iter().enumerate().find(collides).map(|(_, (text, _))| (*text).to_owned())
}

#[test]
fn five_versions_fork_and_merge_as_in_the_dynamo_paper() {
    let puts = [("Sx", "none"), ("Sx", "d1"), ("Sy", "d2"), ("Sz", "d2"), ("Sx", "r")];
    for room in FENCES {
        let marks = draw(&puts, room);
        let expected =
            ["D1 [Sx:1]", "D2 [Sx:2]", "D3 [Sx:2, Sy:1]", "D4 [Sx:2, Sz:1]", "D5 [Sx:3, Sy:1, Sz:1]"];
        assert_eq!(vectors(&marks), expected);
        let top = |value| marks.iter().filter_map(extent).find(|(text, _)| *text == value).unwrap().1[2];
        assert!(top("D2") < top("D3") && top("D3") == top("D4") && top("D4") < top("D5"));
    }
}

#[test]
fn a_dot_after_a_write_that_its_writer_did_not_see_stands_apart() {
    let marks = draw(&[("Sx", "none"), ("Sx", "d1"), ("Sx", "d1"), ("Sx", "none")], FENCES[0]);
    assert_eq!(vectors(&marks), ["D1 [Sx:1]", "D2 [Sx:2]", "D3 [Sx:1] + Sx:3", "D4 [] + Sx:4"]);
}

#[test]
fn preloaded_data_is_a_first_version_but_no_request() {
    let file = "ringside = 1\ndata = { k = 'old' }\ncluster = { nodes = 1, n = 1 }\n\
                step = [{ get = { key = 'k' } }, { put = { key = 'k', value = 'new' } }]";
    let mut recording = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    recording.run_to_end();
    let run = Run { recording, selection: Selection::default() };
    assert_eq!(vectors(&marks(&run, run.end(), FENCES[0]).unwrap()), ["old [A:1]", "new [A:2]"]);
    let story = Story::of(&run.recording);
    let arrows =
        run.at(run.end(), |view| story.show(view, false, |scene| StageView::SEQUENCE.describe(scene)));
    assert_eq!((arrows[0].as_str(), arrows.len()), ("client to A: get k.", 6));
}

#[test]
fn eight_versions_fit_a_fence_and_stay_readable() {
    let via = ["Sx", "Sy", "Sz", "Sx", "Sy", "Sz", "Sx", "Sy"];
    let forks = ["none", "d1", "d1", "r", "d4", "d4", "d4", "r"];
    for contexts in [["r"; 8], ["none"; 8], forks] {
        for room in FENCES {
            let marks = draw(&via.into_iter().zip(contexts).collect::<Vec<_>>(), room);
            let vectors = vectors(&marks);
            assert!(vectors.len() == 8 && !vectors.concat().contains('…'), "{room:?}: {vectors:?}");
            assert_eq!(collision(&marks, room), None, "{contexts:?}, {room:?}");
            let small = |mark: &&Mark| matches!(mark.shape, Shape::Text { lettering, .. } if lettering.mono && lettering.size < 9.5);
            assert_eq!(marks.iter().find(small), None, "{contexts:?}, {room:?}");
        }
    }
}

#[test]
fn no_text_is_covered_or_crossed() {
    for (name, run) in builtin().chain(random()) {
        for (position, room) in (1..=6).flat_map(|part| FENCES.map(|room| (run.end() * part / 6, room))) {
            let found = marks(&run, position, room).and_then(|marks| collision(&marks, room));
            assert_eq!(found, None, "{name}, seed {} at {position}, {room:?}", run.recording.setup().seed);
        }
    }
}

/// The lesson, in which tea and jam both follow eggs, with this rule for conflicts.
fn fork(versions: &str) -> Run {
    let file = ringside_sim::scenario::builtin("vector-clocks").expect("it is built in");
    Run::of_file(&file.replace("vnodes = 1", &format!("vnodes = 1\nversions = '{versions}'")))
}

/// Where a text is drawn last.
fn place(marks: &[Mark], wanted: &str) -> Option<[f64; 4]> {
    marks.iter().filter_map(extent).rfind(|(text, _)| *text == wanted).map(|(_, area)| area)
}

#[test]
fn the_history_grows_without_moving_and_has_a_ring_where_there_is_room() {
    let run = fork("dotted");
    for (room, has_ring) in [(Size::new(390.0, 400.0), false), (Size::new(720.0, 450.0), true)] {
        let mut places: Vec<_> =
            (0..=run.end()).filter_map(|at| place(&marks(&run, at, room)?, "Bob, via B")).collect();
        places.dedup();
        assert_eq!(places.len(), 1, "{room:?}");
        assert_eq!(place(&marks(&run, run.end(), room).unwrap(), "E").is_some(), has_ring);
    }
}

#[test]
fn an_unseen_overwrite_stands_beside_its_victim_rather_than_below_it() {
    let run = fork("last-write-wins");
    let before_the_merge = run.recording.trace().op_named("r1").unwrap().start_at;
    let marks = marks(&run, before_the_merge, Size::new(360.0, 420.0)).unwrap();
    let top = |text| place(&marks, text).expect(text)[2];
    assert!(top("eggs") < top("tea") && top("tea") == top("jam") && top("jam") < top("overwritten unseen"));
}

#[test]
fn a_wrong_clock_is_named_with_its_coordinator() {
    let run = Run::of_file(
        "ringside = 1\ncluster = { nodes = 2, n = 2, versions = 'lww', gossip = 'off', anti_entropy = 'off' }
        step = [{ skew = { node = 'A', by = '5m' } }, { put = { key = 'k', value = 'old', client = 'Ann', via = 'A' } },
                { put = { key = 'k', value = 'new', client = 'Ann', via = 'B' } }]",
    );
    let marks = marks(&run, run.end(), FENCES[0]).unwrap();
    let texts = marks.iter().filter_map(extent).map(|(text, _)| text).collect::<Vec<_>>().join("|");
    assert!(
        texts.contains("Ann, via A|clock +5 min|old") && texts.contains("Ann, via B|clock ±0|new"),
        "{texts}"
    );
}

#[test]
fn a_client_holds_its_clock_from_its_get_until_its_put_forks_the_history() {
    let run = fork("dotted");
    let trace = run.recording.trace();
    let end = trace.op_named("r0").unwrap().end.as_ref().unwrap().position;
    let [tea, jam] = ["w2", "w3"].map(|id| trace.op_named(id).unwrap().start_at);
    for (position, room) in (1..=run.end()).flat_map(|position| FENCES.map(|room| (position, room))) {
        let marks = marks(&run, position, Size { height: 420.0, ..room }).unwrap();
        let has = |text| place(&marks, text).is_some();
        assert_eq!(has("has seen [A:1]"), (end..jam).contains(&position), "at {position}");
        for line in ["Bob has not seen A:2", "so this client will not replace tea"] {
            assert_eq!(has(line), (tea..jam).contains(&position), "at {position}");
        }
    }
    let marks = marks(&run, jam, Size::new(720.0, 450.0)).unwrap();
    assert!(place(&marks, "with [A:1]").is_some());
}

#[test]
fn no_fork_is_foretold_during_a_question_or_if_the_write_will_replace_the_other() {
    let has = |run: &Run, text| {
        place(&marks(run, run.recording.position_at(ms(40)), Size::new(720.0, 450.0)).unwrap(), text)
            .is_some()
    };
    let mut asked = fork("dotted");
    asked.selection.quiz = true;
    assert!(has(&asked, "has seen [A:1]") && !has(&asked, "Bob has not seen A:2"));

    let file = ringside_sim::scenario::builtin("vector-clocks").expect("it is built in");
    let informed = Run::of_file(&file.replace(r#"value = "jam","#, r#"value = "jam", context = "w2","#));
    for run in [informed, fork("last-write-wins")] {
        assert!(has(&run, "cart has 1 current version") && !has(&run, "Bob"));
    }
}

#[test]
fn each_version_names_its_client_at_every_width() {
    let run = Run::of_file(
        "ringside = 2
        step = [{ put = { key = 'k', value = 'espresso-beans', client = 'checkout-api', id = 'base' } },
                { put = { key = 'k', value = 'espresso-beans, oat-milk', client = 'checkout-api', context = 'base' } },
                { put = { key = 'k', value = 'espresso-beans, paper-filters', client = 'account-web', context = 'base' } }]",
    );
    for width in (320..1_000).step_by(40) {
        let marks = marks(&run, run.end(), Size::new(f64::from(width), 480.0)).unwrap();
        let count =
            |client| marks.iter().filter_map(extent).filter(|(text, _)| text.starts_with(client)).count();
        assert!(count("checkout-api") >= 2 && count("account-web") >= 1, "{width}");
    }
}
