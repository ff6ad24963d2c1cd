//! The ring is legible at every size: no line crosses a text, no two texts overlap, and red comes with its sign.

use crate::common::{Visit, begin, look, open, playground};
use ringside_player::{Seek, Session};
use ringside_scene::Experiment::{AddNode, Crash, Heal, Put, Race, Repair, Restart, Split};
use ringside_scene::{Ink, Mark, Point, Scene, Shape, Size, StageView};
use ringside_sim::scenario::builtins;
use std::collections::BTreeSet;

/// Two desktops, a phone, and one side of a comparison on each.
const ROOMS: [(f64, f64); 5] =
    [(1060.0, 700.0), (1060.0, 530.0), (390.0, 360.0), (490.0, 440.0), (358.0, 260.0)];

/// Points along a line or along the middle of the band. The hatching of a hint and a faint dot lie behind words on purpose.
fn points(mark: &Mark) -> Vec<Point> {
    let parts = || (0..=100).map(|part| f64::from(part) / 100.0);
    if mark.opacity <= 0.2 || mark.stroke.is_some_and(|stroke| stroke.ink == Ink::Hair) {
        return Vec::new();
    }
    match &mark.shape {
        Shape::Curve { from, control, to } => parts()
            .map(|part| from.towards(*control, part).towards(control.towards(*to, part), part))
            .collect(),
        Shape::Path { points, closed: false } => {
            points.windows(2).flat_map(|ends| parts().map(|part| ends[0].towards(ends[1], part))).collect()
        }
        Shape::Arc { centre, inner, outer, start, sweep } => {
            parts().map(|part| centre.polar(inner.midpoint(*outer), start + sweep * part)).collect()
        }
        Shape::Path { .. } | Shape::Circle { .. } | Shape::Text { .. } => Vec::new(),
    }
}

fn faults(scene: &Scene<'_>, size: Size) -> Vec<String> {
    let marks = StageView::RING.marks(scene, size);
    let standing = marks.len() - StageView::RING.moving(scene, size).marks.len();
    let lines: Vec<Vec<Point>> = marks.iter().map(points).collect();
    let (mut boxes, mut found) = (Vec::<(&str, Point, f64, f64)>::new(), Vec::new());
    for (index, mark) in marks.iter().enumerate() {
        let Shape::Text { at, text, lettering } = &mark.shape else { continue };
        // The estimated width errs on the wide side, and letters are lower than their font size.
        let (at, half) = (at.towards(lettering.middle(*at, text), 0.9), lettering.width(text) * 0.45);
        let tall = lettering.size * 0.4;
        let within = |other: Point, wide: f64, high: f64| {
            half > 0.0 && (at.x - other.x).abs() < half + wide && (at.y - other.y).abs() < tall + high
        };
        // A disc, a badge or a chip that rides on a line hides the lines below it.
        let rides = index > standing || text == "repair";
        let hides = |mark: &Mark| match &mark.shape {
            Shape::Circle { centre, .. } => *centre == at,
            Shape::Path { points, closed: true } => {
                // The word of a tombstone stands to the right of its cross.
                let off_centre = if text == "deleted" { lettering.size / 2.0 } else { 0.1 };
                rides && points[0].towards(points[points.len() / 2], 0.5).distance(at) < off_centre
            }
            Shape::Path { .. } | Shape::Arc { .. } | Shape::Curve { .. } | Shape::Text { .. } => false,
        };
        let lowest = marks[..index].iter().rposition(|mark| mark.fill.is_some() && hides(mark)).unwrap_or(0);
        if lines[lowest..].iter().flatten().any(|point| within(*point, 0.0, 0.0)) {
            found.push(format!("a line crosses “{text}”"));
        }
        if at.x < half || at.x + half > size.width || at.y < tall || at.y + tall > size.height {
            found.push(format!("“{text}” leaves the drawing"));
        }
        let covered =
            boxes.iter().filter(|(_, other, wide, high)| *wide > 0.0 && within(*other, *wide, *high));
        found.extend(covered.map(|(other, ..)| format!("“{text}” covers “{other}”")));
        // A verdict that is wrapped has its sign on its first line.
        let goes_on = matches!(&marks[index - 1], Mark { shape: Shape::Text { lettering: above, .. }, fill: Some(Ink::Alarm), .. } if above == lettering);
        if mark.fill == Some(Ink::Alarm) && !text.starts_with("✕ ") && !goes_on {
            found.push(format!("“{text}” is red without its sign"));
        }
        boxes.push((text, at, half, tall));
    }
    // Leaving a label out is no way to make room for the others, least of all the client.
    let view = scene.view();
    let about_a_request = StageView::RING.describe(scene).iter().any(|line| line.contains(": coordinator"));
    if let Some(op) = view.op().filter(|op| about_a_request && !op.is_of_workload())
        && !boxes.iter().any(|(text, ..)| *text == op.client)
    {
        found.push(format!("{} is missing", op.client));
    }
    found
}

fn examine(session: &Session, name: &str, found: &mut BTreeSet<String>) {
    for (width, height) in ROOMS {
        let size = StageView::RING.fit(Size { width, height }).0;
        let here = look(session, |scene| faults(scene, size));
        found.extend(
            here.iter().map(|what| format!("{name} at {}, {width} × {height}: {what}", session.time())),
        );
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_ring_is_legible_in_every_built_in_scenario() {
    let mut found = BTreeSet::new();
    for (name, _) in builtins() {
        let mut session = open(name);
        session.run_on(3_000);
        let ops = session.recording().trace().ops().iter().filter(|op| !op.is_of_workload()).take(8);
        let ends = ops.flat_map(|op| [op.start_at, op.end.as_ref().map_or(0, |end| end.position)]);
        let positions: BTreeSet<u64> =
            ends.chain((0..=4).map(|part| session.recording().len() * part / 4)).collect();
        for position in positions {
            session.send(Seek::Position(position));
            examine(&session, name, &mut found);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_ring_is_legible_while_the_experiments_play() {
    let (mut session, mut found) = (playground(), BTreeSet::new());
    for experiment in [Put, Race, Crash, Restart, Split, Heal, Repair, AddNode, AddNode, Put, Split] {
        begin(&mut session, experiment);
        let mut playing = true;
        while playing {
            playing = (0..7).all(|_| session.frame(100.0));
            examine(&session, &format!("{experiment:?}"), &mut found);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
