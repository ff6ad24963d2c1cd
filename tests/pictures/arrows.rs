//! An arrow means one thing. In a sequence diagram, arrows that leave one point part, and a ✕ touches only its own arrow,
//! which no value chip hides.

use ringside_scene::figure::{Extent, Space};
use ringside_scene::mark::{Area, Thing};
use ringside_scene::{Mark, Point, Presentation, Selection, Shape, Size, StageView, Story, View, svg};
use ringside_sim::{MessageRecord, Recording, ScenarioFile};
use std::path::Path;

/// The least angle between two arrows from one point, in degrees, unless they are [`LEAST_GAP`] apart.
const LEAST_ANGLE: f64 = 5.0;
/// A gap of this many pixels is wider than half an arrowhead and a line.
const LEAST_GAP: f64 = 6.0;
/// Half the widths of a cross's arm and of an arrow, together.
const TOUCHING: f64 = 1.75;
/// A lost message's arrow can be followed to its ✕ if two thirds of it are visible, or this many pixels.
const LEAST_VISIBLE: f64 = 24.0;

/// With straight arrows, the first story looks like chain replication, and the second has a ✕ on a write that arrives.
const COLLINEAR: [&str; 2] = [
    "ringside = 2
    cluster.nodes = ['kv-use1-01', 'kv-use1-02', 'kv-use1-03']
    step = [{ slow = { node = 'kv-use1-03', factor = 10 } },
            { put = { key = 'order:2024-88412', value = 'status=PAID', via = 'kv-use1-01', client = 'checkout-api' } }]",
    "ringside = 2
    ring = { tokens = { A = 5, B = 21, C = 38, D = 55, E = 71, F = 88 }, keys.session = 13 }
    step = [{ crash = 'C' }, { put = { key = 'session', value = 'expires=14:30Z', via = 'B' } }, { restart = 'C' }]",
];

/// A put whose writes all end at a partition beside the coordinator's lane, so that their arrows are short.
fn cut_off(value: &str, versions: &str) -> String {
    format!(
        "ringside = 2
        cluster.versions = '{versions}'
        ring = {{ tokens = {{ oslo = 10, lima = 30, kyoto = 50, accra = 70, perth = 90 }}, keys.cart = 22 }}
        step = [{{ partition = [['oslo', 'lima']] }}, {{ put = {{ key = 'cart', value = '{value}', via = 'lima' }} }},
                {{ put = {{ key = 'cart', value = 'tea', via = 'kyoto', client = 'laptop' }} }}, {{ heal = true }},
                {{ plus = '5s', get = {{ key = 'cart', via = 'lima' }} }}]"
    )
}

/// An arrow, as the straight pieces that a pointer can select. Unlike its marks, they have no gaps for labels.
struct Arrow<'a> {
    pieces: &'a [Area],
    message: Option<&'a MessageRecord>,
}

impl Arrow<'_> {
    fn start(&self) -> Point {
        self.pieces[0].from
    }

    fn tip(&self) -> Point {
        self.pieces[self.pieces.len() - 1].to
    }

    fn middle(&self) -> Point {
        if let [only] = self.pieces {
            only.from.towards(only.to, 0.5)
        } else {
            self.pieces[self.pieces.len() / 2].from
        }
    }

    fn length(&self) -> f64 {
        self.start().distance(self.tip())
    }

    fn distance(&self, at: Point) -> f64 {
        self.pieces.iter().map(|piece| ringside_scene::hit::distance(piece, at)).fold(f64::INFINITY, f64::min)
    }

    fn arrival(&self) -> Option<u64> {
        Some(self.message?.fate.filter(|fate| fate.lost.is_none())?.position)
    }

    /// Whether this arrow parts from a longer one with the same start. The tips of two arrows to one lane may meet.
    fn parts_from(&self, longer: &Self) -> bool {
        let is_apart = |at: Point| {
            let gap = longer.distance(at);
            gap >= LEAST_GAP || gap / self.start().distance(at) >= LEAST_ANGLE.to_radians().sin()
        };
        is_apart(self.middle()) && (is_apart(self.tip()) || (self.tip().y - longer.tip().y).abs() < 1.0)
    }

    /// The length of the arrow that no value chip covers.
    fn visible_length(&self, marks: &[Mark]) -> f64 {
        const SAMPLES: u32 = 20;
        // A chip has three points at each of its round corners.
        let covers = |mark: &Mark, at: Point| {
            matches!(&mark.shape, Shape::Path { points, closed: true } if points.len() == 12
                && points.iter().any(|it| it.x < at.x && it.y < at.y)
                && points.iter().any(|it| it.x > at.x && it.y > at.y))
        };
        let of_piece = |piece: &Area| {
            let samples =
                (0..SAMPLES).map(|it| piece.from.towards(piece.to, f64::from(it) / f64::from(SAMPLES)));
            let visible = samples.filter(|at| !marks.iter().any(|mark| covers(mark, *at))).count();
            piece.from.distance(piece.to) * visible as f64 / f64::from(SAMPLES)
        };
        self.pieces.iter().map(of_piece).sum()
    }

    /// Points along the arms of the ✕ at this arrow's tip; none if it has no ✕.
    fn cross(&self, marks: &[Mark]) -> Vec<Point> {
        let is_arm = |mark: &&Mark| {
            matches!(&mark.shape, Shape::Path { points, .. } if matches!(points[..], [from, to]
                if from.distance(to) < 16.0 && from.towards(to, 0.5).distance(self.tip()) < 0.01))
        };
        marks.iter().filter(is_arm).flat_map(super::layout::points).collect()
    }
}

#[derive(Default)]
struct Findings {
    faults: Vec<String>,
    pairs: usize,
    crosses: usize,
}

impl Findings {
    fn examine(&mut self, name: &str, file: &str) {
        let shown = StageView::SEQUENCE;
        let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
        run.run_story(4_000);
        let runs = [(run, Presentation::default())];
        let run = &runs[0].0;
        let position = run.len();
        let snapshot = &run.snapshot(position);
        let view =
            View { recording: run, snapshot, position, now: run.ended(), selection: &Selection::default() };
        for width in [358.0, 688.0] {
            let room = Size { width, height: 390.0 };
            let usual = |shown: StageView| shown.fit(room).0;
            let Some(extent) = Extent::of_story(&runs, &|_| shown, Space::new(&usual, room)) else { return };
            let size = extent.fit(shown).map_or(usual(shown), |(size, _)| size);
            let layer =
                Story::of(run).show(&view, false, |scene| shown.still(&extent.presented(scene, shown), size));
            let faults = self.faults_of(&arrows(run, &layer.areas), &layer.marks);
            if !faults.is_empty() {
                let picture =
                    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("arrows-{name}-{width}.svg"));
                std::fs::write(&picture, svg::for_both_themes(&layer.marks, size, ""))
                    .expect("it is writable");
                self.faults.push(format!("{}: {}", picture.display(), faults.join("; ")));
            }
        }
    }

    fn faults_of(&mut self, arrows: &[Arrow<'_>], marks: &[Mark]) -> Vec<String> {
        let mut faults = Vec::new();
        for (index, arrow) in arrows.iter().enumerate().filter(|(_, arrow)| arrow.message.is_some()) {
            let mut expect = |holds: bool, fault: &str| {
                faults.extend(
                    (!holds).then(|| format!("{fault} at {:.0}, {:.0}", arrow.tip().x, arrow.tip().y)),
                );
            };
            expect(arrow.pieces.iter().all(|piece| piece.from.x <= piece.to.x + 1e-6), "runs backwards");
            let cross = arrow.cross(marks);
            self.crosses += usize::from(!cross.is_empty());
            let least = LEAST_VISIBLE.min(arrow.length() * 2.0 / 3.0);
            expect(cross.is_empty() || arrow.visible_length(marks) >= least, "a chip hides a lost message");
            for other in arrows[..index].iter().chain(&arrows[index + 1..]) {
                expect(cross.iter().all(|at| other.distance(*at) > TOUCHING), "a cross on another arrow");
                if other.message.is_none() || other.start().distance(arrow.start()) > 0.01 {
                    continue;
                }
                let arrives_first =
                    arrow.arrival().zip(other.arrival()).is_some_and(|(own, other)| own < other);
                expect(!arrives_first || arrow.tip().x < other.tip().x, "arrives out of order");
                if arrow.length() <= other.length() {
                    self.pairs += 1;
                    expect(arrow.parts_from(other), "two arrows on one line");
                }
            }
        }
        faults
    }
}

fn arrows<'a>(run: &'a Recording, areas: &'a [Area]) -> Vec<Arrow<'a>> {
    let continues = |one: &Area, next: &Area| one.thing == next.thing && one.to == next.from;
    let arrow = |pieces: &'a [Area]| match pieces[0].thing {
        Thing::Message(id) => Some(Arrow { pieces, message: Some(run.trace().message(id)) }),
        Thing::Request(_) => Some(Arrow { pieces, message: None }),
        _ => None,
    };
    areas.chunk_by(continues).filter_map(arrow).collect()
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn arrows_from_one_point_part_and_a_cross_touches_only_its_own() {
    let mut findings = Findings::default();
    for (index, file) in COLLINEAR.iter().enumerate() {
        findings.examine(&format!("collinear-{index}"), file);
    }
    for (index, file) in super::kept::all("arrows").iter().enumerate() {
        findings.examine(&format!("kept-{index}"), file);
    }
    for letters in (1..20).step_by(2) {
        for versions in ["last-write-wins", "dotted"] {
            findings
                .examine(&format!("cut-off-{letters}-{versions}"), &cut_off(&"x".repeat(letters), versions));
        }
    }
    for seed in super::chosen_seeds().unwrap_or(0..60) {
        findings.examine(&format!("seed-{seed}"), &super::story::Story::of(seed).file);
        findings.examine(&format!("small-{seed}"), &super::whole::story::small(seed));
    }
    let Findings { faults, pairs, crosses } = findings;
    println!("{pairs} pairs of arrows and {crosses} crosses; {} figures have a fault", faults.len());
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(pairs > 0 && crosses > 0);
}

#[test]
fn a_tick_is_nearer_to_the_reply_that_counted_than_to_a_late_one() {
    for (via, stale) in [("A", "B"), ("A", "C"), ("B", "A"), ("B", "C"), ("C", "A"), ("C", "B")] {
        let file = format!(
            "ringside = 2\ndata.k = 'active'\ncluster = {{ nodes = 3, quorum = 'strict', hinted_handoff = false }}
            step = [{{ wipe = '{stale}' }}, {{ get = {{ key = 'k', via = '{via}' }} }}]"
        );
        let run = &super::outcomes::run_of(&file);
        let position = run.len();
        let snapshot = &run.snapshot(position);
        let view =
            View { recording: run, snapshot, position, now: run.ended(), selection: &Selection::default() };
        for width in [343.0, 420.0, 688.0] {
            let size = Size { width, height: 360.0 };
            let layer = Story::of(run).show(&view, false, |scene| StageView::SEQUENCE.still(scene, size));
            let ticks = layer.marks.iter().filter_map(|mark| match &mark.shape {
                Shape::Path { points, closed: false } if points.len() == 3 && mark.stroke?.width == 1.9 => {
                    Some(Point::new(points[0].x.midpoint(points[2].x), points[1].y.midpoint(points[2].y)))
                }
                _ => None,
            });
            assert_eq!(ticks.clone().count(), 2, "{width}: {file}");
            let last = ticks.max_by(|one, other| one.x.total_cmp(&other.x)).expect("there are two");
            let mut replies = arrows(run, &layer.areas);
            replies.retain(|it| {
                it.message.is_some_and(|it| it.envelope.message.kind() == ringside_core::Kind::ReadReply)
            });
            replies.sort_by_key(Arrow::arrival);
            assert!(replies[0].distance(last) <= replies[1].distance(last), "{width}: {file}");
        }
    }
}
