//! Which rows a timeline has, how much room they get, and what its caption says of slow requests.

use ringside_core::Time;
use ringside_scene::compare::Pair;
use ringside_scene::figure::{self, Request};
use ringside_scene::{Mark, Presentation, Size, StageView};
use ringside_sim::{Recording, ScenarioFile};

use super::samples::{Plot, copies};
use super::scoreboard::scores;
use super::{at, compared, run, words};
use crate::pictures::outcomes::drawn;

const TITLES: [&str; 3] = ["Puts", "Gets", "Stale copies"];
const SLOW: &str =
    "{ at = '4s', slow = { node = 'B', factor = 30 } }, { at = '8s', slow = { node = 'B', factor = 1 } }";
const OUTAGE: &str = "{ at = '4s', crash = 'B' }, { at = '8s', restart = 'B' }";

pub(super) fn story(seed: u64, steps: &str) -> String {
    format!(
        "ringside = 2\nseed = {seed}\ncluster = {{ nodes = 6, timeout = '1s' }}\nnetwork.delay = 'uniform 1ms 3ms'
        step = [{{ workload = {{ rate = 60, for = '12s', keys = 200 }} }}, {steps}]"
    )
}

/// For each row, whether it is a plot, a line or absent.
fn shapes(marks: &[Mark]) -> [&'static str; 3] {
    TITLES.map(|title| match Plot::of(marks, title) {
        Some(_) => "plot",
        None if words(marks).contains(&title) => "line",
        None => "absent",
    })
}

fn at_end(file: &str, presentation: Presentation, height: f64) -> Vec<Mark> {
    let mut run = run(file);
    let spot = figure::moment(&mut run);
    at(&run, spot, |story, view| {
        story.show(view, false, |scene| {
            StageView::RING.marks(&scene.presented(presentation), Size { width: 760.0, height })
        })
    })
}

/// The height of the figure of a run that has not been simulated, and the titles of its rows in order.
fn still(options: &str, file: &str, width: &str) -> (u32, Vec<&'static str>) {
    let (mut request, _) =
        Request::of_file(format!("#:player {options}\n{file}").as_bytes()).expect("they are valid");
    request.set("size", width).expect("it is a size");
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    let svg = request.svg(&mut run).expect("there is a figure");
    let height = svg.split(" height=\"").nth(1).and_then(|rest| rest.split('"').next()?.parse().ok());
    let mut titles: Vec<_> =
        TITLES.into_iter().filter_map(|title| Some((svg.find(&format!(">{title}<"))?, title))).collect();
    titles.sort_unstable();
    (height.expect("it has a height"), titles.into_iter().map(|(_, title)| title).collect())
}

#[test]
fn a_flat_row_is_only_its_numbers_and_a_row_of_zeros_is_absent() {
    for seed in 0..5 {
        for (steps, wanted) in [
            ("", ["line", "line", "absent"]),
            (SLOW, ["plot", "plot", "absent"]),
            (OUTAGE, ["line", "line", "plot"]),
            ("{ at = '6s', network = { delay = 'uniform 2ms 6ms' } }", ["plot", "plot", "absent"]),
        ] {
            let marks = at_end(&story(seed, steps), Presentation::default(), 520.0);
            assert_eq!(shapes(&marks), wanted, "seed {seed}, {steps}");
        }
    }
}

#[test]
fn a_figure_grows_for_the_rows_of_its_whole_story_at_any_moment() {
    for width in ["360", "760"] {
        let file = story(0, &format!("{SLOW}, {{ at = '9s', crash = 'C' }}"));
        let whole = still("", &file, width);
        assert_eq!(whole.1, TITLES);
        assert_eq!(still("at=2s", &file, width), whole, "before the faults");
        let healthy = story(0, "");
        assert!(still("", &healthy, width).0 <= whole.0);
        assert_eq!(still("tune=r", &healthy, width), whole, "a reader's choice may bring any row");
    }
    assert!(still("", &story(0, ""), "360").0 < still("", &story(0, SLOW), "360").0);
}

#[test]
fn in_a_given_height_flat_rows_go_first_and_the_counts_last() {
    let file = story(0, OUTAGE);
    let live = Presentation::default().live();
    let mut seen: Vec<[&str; 3]> = Vec::new();
    for height in (80..560).step_by(12).rev() {
        let marks = at_end(&file, live, f64::from(height));
        assert!(words(&marks).contains(&"0 failed"), "{height}");
        let [puts, gets, copies] = shapes(&marks);
        assert!(copies != "absent" || [puts, gets] == ["absent"; 2], "{height}");
        assert!(copies == "plot" || ![puts, gets].contains(&"plot"), "{height}");
        seen.push([puts, gets, copies]);
    }
    assert_eq!(seen[0], ["plot"; 3]);
    assert!(
        seen.contains(&["line", "line", "plot"]) && seen.contains(&["absent", "absent", "plot"]),
        "{seen:?}"
    );
}

#[test]
fn compared_sides_have_the_same_rows_and_scales() {
    for (steps, versus, title) in
        [(SLOW, "r=3", "Gets"), (OUTAGE, "quorum=strict hinted_handoff=false", "Stale copies")]
    {
        let marks =
            compared(&mut run(&story(1, steps)), versus, |pair| pair.marks(StageView::RING, Pair::SIZE));
        let right = marks.iter().rposition(|mark| words(std::slice::from_ref(mark)) == ["Requests"]);
        let sides = <[&[Mark]; 2]>::from(marks.split_at(right.expect("it has bars")));
        assert_eq!(shapes(sides[0]), shapes(sides[1]), "{versus}");
        let [left, right] = sides.map(|side| Plot::of(side, title).map(|plot| (plot.top, plot.scale)));
        assert!(left.is_some() && left == right, "{versus}: {left:?}, {right:?}");
    }
}

#[test]
fn the_caption_blames_a_slow_coordinator_only_if_the_other_requests_are_fast() {
    let caption = |file: &str| {
        let mut run = run(file);
        let spot = figure::moment(&mut run);
        at(&run, spot, |story, view| story.show(view, false, |scene| scene.caption().whole()))
    };
    let file = story(2, SLOW);
    let told = caption(&file);
    let run = run(&file);
    let is_slow = |op: &&ringside_sim::Op| {
        op.end.as_ref().is_some_and(|end| end.at.since(op.start).as_micros() > 50_000)
    };
    let slow: Vec<_> = run.trace().requests().iter().filter(is_slow).collect();
    let wanted = format!(
        "The slow requests are those that B coordinated or forwarded while slow: all {} that took over 50 ms.",
        slow.len()
    );
    assert!(told.ends_with(&wanted), "{wanted}\n{told}");
    for seed in 0..5 {
        let all = story(seed, SLOW).replace("nodes = 6", "nodes = 6, r = 3, w = 3");
        assert!(!caption(&all).contains("slow"), "{}", caption(&all));
    }
    let told = scores(&file, "r=3 w=3");
    assert!(
        told.contains("Median of successful puts: ") && !told.contains("slow"),
        "a scoreboard names no cause: {told}"
    );
}

#[test]
fn the_labels_of_the_table_that_the_rows_replace_still_apply() {
    let words =
        "[words]\nput = 'Schreiben'\nget = 'Lesen'\nmedian = 'Mitte'\n'if answered' = 'falls beantwortet'";
    for steps in ["", SLOW] {
        let texts = drawn("", &format!("{}\n{words}", story(0, steps)), "760");
        for wanted in ["Schreiben Mitte", "Lesen Mitte", "falls beantwortet"] {
            assert!(texts.contains(wanted), "{wanted}: {texts}");
        }
        assert!(["Puts", "within", "slowest", "coordinator"].iter().all(|it| !texts.contains(it)), "{texts}");
    }
}

#[test]
fn timeouts_that_the_slow_node_did_not_coordinate_are_slow_requests_too() {
    let steps = format!("{SLOW}, {{ at = '9s', pause = 'C' }}, {{ at = '9s', pause = 'D' }}");
    let mut run = run(&story(2, &steps));
    let spot = figure::moment(&mut run);
    let told = at(&run, spot, |story, view| story.show(view, false, |scene| scene.caption().whole()));
    assert!(told.contains("The workload has ended") && !told.contains("slow"), "{told}");
}

#[test]
fn a_short_outage_has_its_row_although_the_last_bars_of_a_long_workload_miss_it() {
    let file = "ringside = 2\nstep = [{ workload = { rate = 4, for = '300s', keys = 50 } },
        { at = '11s', crash = 'C' }, { at = '15s', restart = 'C' }]";
    let texts = drawn("at=14500ms", file, "760");
    assert!(texts.contains("Stale copies") && texts.contains(" at 14 s"), "{texts}");
}

#[test]
fn a_wipe_at_the_edge_of_a_bar_does_not_count_for_the_bar_before_it() {
    let file = story(0, "{ at = '4s', wipe = 'B' }").replace("{ workload", "{ at = '0s', workload");
    assert!(drawn("at=4500ms", &file, "760").contains("Stale copies 0 at 4 s"));
    assert!(!drawn("at=5500ms", &file, "760").contains("Stale copies 0 at"));
}

#[test]
fn the_tail_is_called_the_slowest_if_any_workload_has_small_bars() {
    let file = story(0, &format!("{{ at = '1ms', workload = {{ rate = 400, for = '1s' }} }}, {SLOW}"));
    let texts = drawn("", &file, "760");
    assert!(texts.contains("slowest") && !texts.contains("99 %"), "{texts}");
}

#[test]
fn a_picture_that_is_too_low_for_a_ring_has_only_the_timeline() {
    let file = story(0, OUTAGE);
    let [low, higher] =
        ["300x180", "300x260"].map(|size| drawn("", &file, size).replace("merged by key", ""));
    assert!(low.contains("B down") && !low.contains("key"), "{low}");
    assert!(higher.contains("key"), "{higher}");
}

#[test]
fn a_comparison_names_the_stale_copies_that_only_one_side_is_left_with() {
    let file = story(0, OUTAGE).replace("nodes = 6", "nodes = 6, quorum = 'strict', anti_entropy = 'off'");
    let file = file.replace("'12s', keys = 200", "'20s', keys = 2000");
    let told = |versus| scores(&file, versus);
    let left = copies(
        &run(&file.replace("nodes = 6", "nodes = 6, hinted_handoff = false")),
        Time::from_micros(20_000_000),
    )[0];
    let without = told("hinted_handoff=false");
    assert!(
        without.contains(&format!("Stale copies after the workload: 0 against {left}.")),
        "{left}: {without}"
    );
    assert!(!told("w=1").contains("copies"), "{}", told("w=1"));
}
