//! What the rows of a timeline draw, read back from their marks, against a count from the trace and the snapshots.

use std::collections::BTreeSet;
use std::ops::Range;

use ringside_core::{Kind, Span, Time, Versions};
use ringside_scene::text::{rounded, rounded_up};
use ringside_scene::{Ink, Mark, Point, Presentation, Shape, Size, StageView};
use ringside_sim::lesson::Spot;
use ringside_sim::{Op, OpOutcome, Recording};

use super::rules::RULES;
use super::{at, run, words};
use crate::pictures::dice::Dice;
use crate::pictures::drawn::texts;
use crate::pictures::layout::faults;
use crate::pictures::reading::{Reading, succeeded};
use crate::pictures::statement::{Subject, parts};

const BARS: u64 = 8;

/// The stale copies and the hints just before a time. Under last-write-wins, this holds only if all clocks are right.
pub(super) fn copies(run: &Recording, before: Time) -> [usize; 2] {
    let time = Time::from_micros(before.as_micros().saturating_sub(1));
    let now = run.snapshot(run.position_at(time));
    let is_due = |op: &&Op| op.kind.is_write() && (op.is_preloaded() || succeeded(op, now.position));
    let is_excused = |write: &Op, node| {
        let sent = write.sent.iter().map(|id| run.trace().message(*id));
        let mut writes =
            sent.filter(|it| it.envelope.message.kind() == Kind::Write && it.envelope.to == node);
        writes.any(|it| {
            (it.sent..=it.sent + Span::from_millis(250)).contains(&time)
                && it.fate.is_none_or(|fate| fate.at > time)
        })
    };
    let mut stale = BTreeSet::new();
    for write in run.trace().ops().iter().filter(is_due) {
        let (dot, minted) = write.dot.expect("it was acknowledged");
        for node in now.owners(&write.key) {
            let has = now.nodes[node.index()].store.get(&write.key).is_some_and(|copy| {
                if now.config.versions == Versions::LastWriteWins {
                    copy.versions().iter().any(|it| it.wall >= run.trace().time_of(minted))
                } else {
                    copy.clock().covers(dot)
                }
            });
            stale.extend((!has && !is_excused(write, node)).then_some((&write.key, node)));
        }
    }
    [stale.len(), now.nodes.iter().map(|node| node.hints.iter().count()).sum()]
}

/// The latencies of the puts or the gets that began within some times, and have succeeded by a position. They are sorted.
pub(super) fn latencies(run: &Recording, of_puts: bool, times: &Range<Time>, position: u64) -> Vec<Span> {
    let within =
        run.trace().requests().iter().filter(|op| op.kind.is_write() == of_puts && times.contains(&op.start));
    let took = |op: &Op| {
        op.end_by(position).filter(|end| end.outcome == OpOutcome::Ok).map(|end| end.at.since(op.start))
    };
    let mut all: Vec<Span> = within.filter_map(took).collect();
    all.sort_unstable();
    all
}

pub(super) fn percentile(sorted: &[Span], percent: usize) -> Span {
    let covers =
        |limit: &&Span| sorted.iter().filter(|it| it <= limit).count() * 100 >= sorted.len() * percent;
    *sorted.iter().find(covers).expect("there are some")
}

fn second(number: u64) -> Time {
    Time::ZERO + Span::from_secs(number)
}

/// A workload of one-second bars, and whether those have under 100 requests of a kind.
fn story(seed: u64) -> (String, bool) {
    let mut dice = Dice::new(seed);
    let versions = dice.pick(&["dotted", "dotted", "lww"]);
    let quorum = dice.pick(&["strict", "sloppy"]);
    let rate = dice.pick(&[20, 60, 240]);
    let keys = dice.pick(&[2, 30, 300]);
    let filler = dice.pick(&["", "filler = 40"]);
    let mut steps = format!(
        "{{ at = '0s', workload = {{ rate = {rate}, for = '{BARS}s', keys = {keys}, clients = 3 }} }},\n"
    );
    let mut millis = 0;
    for _ in 0..6 {
        millis += 100 * dice.below(13) + 7;
        let step = dice.pick(&[
            "crash = '*'",
            "crash = '*'",
            "restart = '*'",
            "wipe = '*'",
            "pause = '*'",
            "join = 'F'",
            "partition = [['A', 'B']]",
            "heal = true",
            "slow = { node = '*', factor = 10 }",
            "set = { timeout = '900ms' }",
            "network = { loss = '10%' }",
        ]);
        steps += &format!("{{ at = '{millis}ms', {} }},\n", step.replace('*', dice.pick(&["A", "B", "C"])));
    }
    let cluster = format!("nodes = 5, versions = '{versions}', quorum = '{quorum}', timeout = '300ms'");
    let file = format!(
        "ringside = 2\nseed = {seed}\n{filler}\ncluster = {{ {cluster} }}\nnetwork.delay = 'exponential 3ms'\nstep = [{steps}]"
    );
    (file, rate < 200)
}

/// A row's plot, between the two faint lines beneath its title.
pub(super) struct Plot<'m> {
    marks: Vec<(&'m Mark, &'m [Point])>,
    left: f64,
    right: f64,
    pub(super) top: f64,
    bottom: f64,
    /// The number at its top: µs, or copies.
    pub(super) scale: f64,
}

impl<'m> Plot<'m> {
    /// The plot of the first row with this title; `None` if the row has none.
    pub(super) fn of(marks: &'m [Mark], title: &str) -> Option<Self> {
        let index = marks.iter().position(|mark| words(std::slice::from_ref(mark)) == [title])?;
        let (_, at) = texts(&marks[index..]).next()?;
        let points = |mark: &'m Mark| {
            if let Shape::Path { points, .. } = &mark.shape { Some((mark, &points[..])) } else { None }
        };
        let is_rule = |mark: &Mark| mark.stroke.is_some_and(|stroke| stroke.ink == Ink::Hair);
        let rest = &marks[index + marks[index..].iter().position(is_rule)?..];
        let [(_, top), (_, bottom)] = [points(&rest[0])?, points(rest.get(1)?)?];
        let (scale, _) = texts(rest).next().filter(|_| (0.0..20.0).contains(&(top[0].y - at.y)))?;
        let (number, unit) = scale.split_once(' ').unwrap_or((scale, ""));
        let unit = [("s", 1e6), ("ms", 1e3)].into_iter().find(|it| it.0 == unit).map_or(1.0, |it| it.1);
        Some(Self {
            marks: rest[2..].iter().map_while(points).collect(),
            left: top[0].x,
            right: top[1].x,
            top: top[0].y,
            bottom: bottom[0].y,
            scale: number.replace(',', "").parse::<f64>().ok()? * unit,
        })
    }

    /// The heights of a bar's dark part, and of all of it.
    fn bar(&self, bar: u64) -> Option<[f64; 2]> {
        let x = self.left + (self.right - self.left) * (bar as f64 + 0.5) / BARS as f64;
        let parts = self
            .marks
            .iter()
            .filter(|(_, points)| points.iter().any(|it| it.x < x) && points.iter().any(|it| it.x > x));
        let height =
            |(_, points): &(&Mark, &[Point])| points.iter().map(|it| self.bottom - it.y).fold(0.0, f64::max);
        let dark = parts.clone().find(|(mark, _)| mark.opacity >= 1.0).map(height)?;
        Some([dark, parts.map(height).fold(0.0, f64::max)])
    }

    /// The height of the area or the line at a sample.
    fn sample(&self, is_line: bool, sample: usize) -> f64 {
        let curve = self.marks.iter().find(|(mark, _)| mark.stroke.is_some() == is_line);
        curve.map_or(0.0, |(_, points)| self.bottom - points[sample].y)
    }

    /// Whether a height shows a value, which is drawn at least `least` pixels high unless it is zero.
    fn shows(&self, height: f64, value: f64, least: f64) -> bool {
        let exact = (self.bottom - self.top) * value / self.scale;
        value <= self.scale && (height - if value > 0.0 { exact.max(least) } else { 0.0 }).abs() < 0.01
    }
}

fn check_latencies(run: &Recording, spot: Spot, marks: &[Mark], is_sparse: bool, file: &str) {
    let all = words(marks).join(", ");
    let [puts, gets] = ["Puts", "Gets"].map(|title| Plot::of(marks, title).expect("it is plotted"));
    assert!((puts.scale - gets.scale).abs() < 0.01, "one scale\n{file}");
    for (title, plot) in [("Puts", puts), ("Gets", gets)] {
        let within = |times| latencies(run, title == "Puts", &times, spot.position);
        for bar in 0..BARS {
            let took = within(second(bar)..second(bar + 1));
            let Some(heights) = plot.bar(bar) else {
                assert_eq!(took, [], "{title}, bar {bar}\n{file}");
                continue;
            };
            let wanted = [50, if is_sparse { 100 } else { 99 }].map(|percent| percentile(&took, percent));
            let shows = |part: usize| plot.shows(heights[part], wanted[part].as_micros() as f64, 1.0);
            assert!(shows(0) && shows(1), "{title}, bar {bar}: {heights:?} for {wanted:?}\n{file}");
        }
        let is_running = run.is_under_load(spot.position);
        let took = within(if is_running { second(3)..second(6) } else { second(0)..second(BARS) });
        assert_eq!(all.contains("last 3 s"), is_running, "{all}\n{file}");
        if !took.is_empty() {
            let (name, percent) =
                if is_sparse || took.len() < 100 { ("slowest", 100) } else { ("99 % within", 99) };
            let [median, tail] = [50, percent].map(|percent| rounded_up(percentile(&took, percent)));
            let wanted = format!("{title}, median {median}, {name} {tail}");
            assert!(all.contains(&wanted), "{wanted}: {all}\n{file}");
        }
    }
}

/// Returns the most stale copies and hints.
fn check_copies(run: &Recording, spot: Spot, marks: &[Mark], file: &str) -> [usize; 2] {
    let plot = Plot::of(marks, "Stale copies").expect("it is plotted");
    let is_running = run.is_under_load(spot.position);
    let times = (0..=if is_running { 5 } else { BARS }).map(|bar| second(bar).min(spot.at));
    let counts: Vec<[usize; 2]> = times.map(|time| copies(run, time)).collect();
    for (sample, counts) in counts.iter().enumerate() {
        for (is_line, count) in [(false, counts[0]), (true, counts[1])] {
            let height = plot.sample(is_line, sample);
            assert!(
                plot.shows(height, count as f64, 1.5),
                "sample {sample}: {height} for {counts:?}\n{file}"
            );
        }
    }
    let peaks = [0, 1].map(|which| counts.iter().map(|it| it[which]).fold(0, usize::max));
    let [stale, hints] = counts[counts.len() - 1];
    let last_stale = counts.iter().rposition(|it| it[0] > 0).filter(|_| stale == 0);
    let wanted = if let Some(last) = last_stale.filter(|_| !is_running) {
        format!(
            "peak {}; 0 since {}",
            peaks[0],
            rounded(second(last as u64 + 1).min(spot.at).since(Time::ZERO))
        )
    } else if is_running {
        format!("{stale} at 5 s, {hints} hint")
    } else if peaks[0] == 0 {
        "peak 0".to_owned()
    } else {
        format!("peak {}; {stale} at ", peaks[0])
    };
    let all = words(marks).join(", ");
    assert!(all.contains(&format!("Stale copies, {wanted}")), "{wanted}: {all}\n{file}");
    peaks
}

/// Checks the sentences of the text alternative that are about the rows, and returns their number.
fn check_sentences(run: &Recording, spot: Spot, file: &str) -> usize {
    let told =
        at(run, spot, |story, view| story.show(view, false, |scene| StageView::CHARTS.describe(scene)));
    let subject = Subject { reading: &Reading::at(run, spot.position), op: None, key: None, other: None };
    let of_rows = told.iter().filter(|it| it.starts_with("In bars") || it.starts_with("Sampled"));
    for sentence in of_rows.clone() {
        let verdict = RULES.iter().find_map(|(pattern, rule)| rule(&subject, &parts(pattern, sentence)?));
        assert_eq!(verdict, Some(true), "{sentence}\n{file}");
    }
    of_rows.count()
}

fn check_stories(seeds: Range<u64>) {
    let mut most = [0; 2];
    let mut sentences = 0;
    for (file, is_sparse) in seeds.map(story) {
        let run = run(&file);
        let end = run.load_period(run.len()).and_then(|it| it.ends).expect("the workload ends");
        for position in [run.position_at(Time::from_micros(5_500_000)), end] {
            let spot = Spot { position, at: run.trace().time_of(position) };
            let draw = |size: Size| {
                at(&run, spot, |story, view| {
                    story.show(view, false, |scene| {
                        ringside_scene::charts::counts(&scene.presented(Presentation::default().live()), size)
                    })
                })
            };
            let marks = draw(Size { width: 420.0, height: 640.0 });
            check_latencies(&run, spot, &marks, is_sparse, &file);
            sentences += check_sentences(&run, spot, &file);
            let peaks = check_copies(&run, spot, &marks, &file);
            most = [0, 1].map(|which| most[which].max(peaks[which]));
            for (width, height) in [(226.0, 430.0), (300.0, 300.0), (340.0, 200.0), (226.0, 120.0)] {
                let size = Size { width, height };
                assert_eq!(faults(&draw(size), (size, 8.5), &[]), [""; 0], "{size:?} at {}\n{file}", spot.at);
            }
        }
    }
    assert!(most[0] > 10 && most[1] > 10 && sentences > 4, "{most:?}, {sentences} sentences");
}

#[test]
fn every_row_agrees_with_the_trace_and_the_snapshots() {
    check_stories(0..4);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rows_of_many_workloads_agree_with_the_trace_and_the_snapshots() {
    check_stories(crate::pictures::chosen_seeds().unwrap_or(4..60));
}
