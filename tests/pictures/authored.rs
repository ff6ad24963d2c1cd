//! The generated stories as an author would publish them: with callouts, and in other words.

use crate::pictures::layout::{self, ROOMS};
use crate::pictures::{Findings, SEEDS, known, story};
use ringside_scene::{Ink, Mark, Point, Presentation, Scene, Selection, Shape, StageView, Story, View};
use ringside_sim::{Recording, ScenarioFile, look};
use std::collections::BTreeSet;
use std::fmt::Write;

const TEXTS: [&str; 4] =
    ["Look here", "Still has the old value", "Missed the write, and nobody has noticed", "First"];

/// A label with each stretch of its own text changed, and its placeholders kept.
fn reworded(label: &str, change: fn(&str) -> String) -> String {
    let parts = label.split_inclusive('}').map(|part| part.split_at(part.find('{').unwrap_or(part.len())));
    parts.flat_map(|(text, placeholder)| [change(text), placeholder.to_owned()]).collect()
}

pub(super) fn with_words(file: &str, change: fn(&str) -> String) -> String {
    // They take the place of the file's own.
    let file: String = file.split_inclusive("\n\n").filter(|table| !table.starts_with("[words]")).collect();
    look::labels().fold(format!("{file}\n[words]\n"), |mut file, label| {
        writeln!(file, "{label:?} = {:?}", reworded(label, change)).expect("a string takes any text");
        file
    })
}

/// The story with two callouts, and each label twice as long.
fn lengthened(file: &str, seed: usize) -> String {
    let parsed = ScenarioFile::parse(file).expect("it is valid");
    let (names, mut file) = (&parsed.setup().names, file.to_owned());
    let token = parsed.ring_options().tokens().nth(seed % 3).map(|(_, at)| format!("token = {at}"));
    let op = file.contains("put = ").then(|| "op = \"op1\"".to_owned());
    let subjects = [
        Some(format!("node = {:?}", names[seed % names.len()])),
        token.filter(|_| seed.is_multiple_of(2)).or(op),
    ];
    for (subject, text) in subjects.into_iter().flatten().zip(TEXTS.iter().cycle().skip(seed)) {
        write!(file, "\n[[callout]]\n{subject}\ntext = {text:?}").expect("a string takes any text");
    }
    with_words(&file, |text| {
        text.chars()
            .flat_map(|letter| std::iter::repeat_n(letter, 1 + usize::from(letter.is_alphabetic())))
            .collect()
    })
}

fn at_the_end(file: &str, mut look: impl FnMut(&Recording, &Scene<'_>)) {
    let parsed = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
    let mut run = Recording::open(parsed, Vec::new());
    run.run_story(4_000);
    let (story, selection) = (Story::of(&run), &Selection::default());
    let beats = story.around(run.len()).0;
    for position in [beats[beats.len() / 2..].first().map_or(0, |beat| beat.position()), run.len()] {
        let (snapshot, now) = (&run.snapshot(position), run.trace().time_of(position));
        story.show(&View { recording: &run, snapshot, position, now, selection }, false, |scene| {
            look(&run, scene);
        });
    }
}

/// What the boxes of callouts cover, and the callouts that had no room.
fn covered(marks: &[Mark]) -> Vec<String> {
    let mut faults = Vec::new();
    for (index, pair) in marks.windows(2).enumerate() {
        let (Shape::Path { points, closed: true }, Shape::Text { text, .. }) =
            (&pair[0].shape, &pair[1].shape)
        else {
            continue;
        };
        if pair[0].fill != Some(Ink::Ground)
            || text.len() < 4
            || !TEXTS.iter().any(|own| own.starts_with(text))
        {
            continue;
        }
        let range = |of: fn(&Point) -> f64| {
            points.iter().map(of).fold(f64::MAX, f64::min) + 3.0
                ..points.iter().map(of).fold(f64::MIN, f64::max) - 3.0
        };
        let (across, down) = (range(|at| at.x), range(|at| at.y));
        let is_inside = |at: Point| across.contains(&at.x) && down.contains(&at.y);
        let middle = Point::new(across.start.midpoint(across.end), down.start.midpoint(down.end));
        let is_below = |mark: &&Mark| {
            // The playhead of the Sequence view passes behind callouts, and so does the tint of a partition's side.
            let is_tint = matches!(mark.shape, Shape::Path { .. })
                && mark.fill == Some(Ink::Text)
                && mark.opacity < 0.25;
            let is_covered = (mark.opacity - 0.7).abs() > 0.01
                && layout::points(mark).into_iter().any(is_inside)
                || mark.reaches_into(middle, middle.x - across.start, middle.y - down.start);
            is_covered && !is_tint
        };
        faults.extend(marks[..index].iter().find(is_below).map(|mark| format!("{text:?} covers {mark:?}")));
    }
    let is_missing =
        |mark: &Mark| matches!(&mark.shape, Shape::Text { text, .. } if text.starts_with("ccaalllloouuttss"));
    faults.extend(marks.iter().any(is_missing).then(|| "a callout has no room".to_owned()));
    faults
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn generated_stories_stay_legible_with_callouts_and_words_of_twice_the_length() {
    let (mut findings, mut boxes) = (Findings::default(), 0);
    for seed in SEEDS.step_by(2) {
        let file = lengthened(&story::Story::of(seed).file, seed as usize / 2);
        at_the_end(&file, |run, scene| {
            findings.place =
                format!("at {}, in:\n{}", scene.view().now, file.split("[words]").next().unwrap());
            for shown in StageView::ALL.iter().filter(|shown| shown.empty(scene).is_none()) {
                let drawn = ROOMS.map(|(room, _)| shown.draw(scene, room).expect("it is not empty").0);
                for marks in &drawn {
                    assert_eq!(covered(marks), [""; 0], "{} {}", shown.name(), findings.place);
                    boxes += marks
                        .iter()
                        .filter(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == TEXTS[0]))
                        .count();
                }
                findings.layouts(run, &format!("seed {seed}, {}", shown.name()), |room| {
                    drawn[ROOMS.iter().position(|it| it.0 == room).unwrap()].clone()
                });
            }
        });
    }
    // Where a label has no shorter form, cutting it is the right thing to do.
    findings.illegible.retain_mut(|figure| {
        figure.faults.retain(|fault| !fault.starts_with("cut:"));
        !figure.faults.is_empty()
    });
    println!("{} of {} figures are illegible", findings.illegible.len(), findings.figures);
    known::assert_listed("authored", &findings.illegible);
    assert!(boxes > 500, "{boxes}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn generated_bare_figures_have_no_english_once_every_label_is_replaced() {
    let mut bare = Presentation::default();
    bare.bare = true;
    let mut english = BTreeSet::new();
    let course =
        ringside_sim::scenario::builtins().map(|(_, text)| ScenarioFile::parse(text).unwrap().to_toml());
    for file in SEEDS.map(|seed| story::Story::of(seed).file).chain(course) {
        // The author's own words are those in the file's quotes, and in the keys of its tables.
        let mut own: String = file.lines().filter(|line| !line.contains("say = ")).collect();
        // A file that gives only the number of its nodes has named them too.
        own.push_str(&ScenarioFile::parse(&file).unwrap().setup().names.join(" "));
        at_the_end(&with_words(&file, |text| text.replace(char::is_alphabetic, "ж")), |_, scene| {
            let pictures =
                StageView::ALL.iter().filter_map(|shown| shown.draw(&scene.presented(bare), ROOMS[1].0).ok());
            for mark in pictures.flat_map(|(marks, _)| marks) {
                let Shape::Text { text, .. } = &mark.shape else { continue };
                let is_hash = |word: &str| word.chars().all(|digit| digit.is_ascii_hexdigit());
                let is_generated =
                    |word: &str| ["filler", "key", "value", "load", "ms", "min"].contains(&word);
                let is_english = |word: &&str| {
                    word.len() > 1 && !own.contains(*word) && !is_hash(word) && !is_generated(word)
                };
                english.extend(
                    text.split(|letter: char| !letter.is_ascii_alphabetic())
                        .find(is_english)
                        .map(|_| text.clone()),
                );
            }
        });
    }
    assert_eq!(english, BTreeSet::new());
}

#[test]
fn a_hidden_label_leaves_no_punctuation_in_generated_figures() {
    let (mut bare, mut dangling) = (Presentation::default(), BTreeSet::new());
    bare.bare = true;
    for seed in SEEDS.step_by(2) {
        // Each story hides another half of the labels.
        let is_hidden = |(at, _): &(u64, _)| ((at + seed) >> (seed % 5)).is_multiple_of(2);
        let hidden = (0..).zip(look::labels()).filter(is_hidden).map(|(_, label)| format!("{label:?} = ''"));
        let file =
            format!("{}\n[words]\n{}", story::Story::of(seed).file, hidden.collect::<Vec<_>>().join("\n"));
        at_the_end(&file, |_, scene| {
            for shown in StageView::ALL {
                for mark in
                    shown.draw(&scene.presented(bare), ROOMS[1].0).into_iter().flat_map(|(marks, _)| marks)
                {
                    let Shape::Text { text, .. } = &mark.shape else { continue };
                    // A put's card may continue with its value on the next line.
                    let put = text.strip_suffix(" =").filter(|_| text.starts_with("put "));
                    let text = &put.unwrap_or(text).to_owned();
                    if text.trim().trim_matches([',', ':', '·', '=']) != text.trim() || text.contains("()") {
                        dangling.insert((shown.name(), text.clone()));
                    }
                }
            }
        });
    }
    assert_eq!(dangling, BTreeSet::new());
}

#[test]
fn the_line_of_a_callout_is_not_swallowed_by_the_label_of_its_subject() {
    for position in (1..100).step_by(4) {
        let file = format!(
            "ringside = 1\nring = {{ tokens = {{ A = 12, B = 35, C = 58 }}, keys = {{ ann = 24, zoe = {position} }} }}
             callout = [{{ key = 'zoe', text = '{}' }}]",
            TEXTS[2]
        );
        at_the_end(&file, |_, scene| {
            let marks = StageView::RING.moving(scene, ROOMS[1].0).marks;
            let lines = marks.iter().filter(|mark| mark.fill.is_none()).map(layout::points);
            let length: f64 = lines.map(|points| points[0].distance(points[points.len() - 1])).sum();
            assert!(length >= 12.0, "{length} pixels at {position}");
        });
    }
}
