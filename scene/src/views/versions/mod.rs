//! The Versions view: the writes of one key, with their version vectors.

pub mod history;

use super::{Experiment, Row, layer};
use crate::draw::parts::{headline, is_narrow, transform};
use crate::mark::{Ink, Lettering, Mark, Point};
use crate::narrate::Sentence;
use crate::story::Subject;
use crate::{Scene, Size, text};
use history::{Standing, Version, Versions, graph};

pub(super) const ROW: Row = Row {
    name: "versions",
    title: "Versions",
    empty: |scene| (!is_written(&scene.view)).then_some("nothing has been written yet"),
    offer: |scene| match versions(scene) {
        None => Some(Experiment::Put),
        Some(versions) => {
            (current(&versions) < 2 && !scene.view.snapshot.needs_healing()).then_some(Experiment::Split)
        }
    },
    still: |scene, size| {
        layer(versions(scene).map(|versions| draw(scene, versions, size)).unwrap_or_default())
    },
    caption: |scene| {
        let [heading, below] =
            summary(scene, &versions(scene).filter(|_| !matches!(scene.beat.subject, Subject::Request(_)))?);
        Some(Sentence::new(format!("The key {heading}."), format!("{}.", text::capital(&below))))
    },
    describe: |scene| {
        let told =
            |versions: Versions| versions.sentences(&scene.view).chain(counter(scene, &versions)).collect();
        versions(scene).map(told).unwrap_or_default()
    },
    ..Row::BLANK
};

fn versions(scene: &Scene<'_>) -> Option<Versions> {
    Some(Versions::of(&scene.view, scene.view.key()?)).filter(|versions| !versions.shown.is_empty())
}

fn is_written(view: &crate::View<'_>) -> bool {
    let key = view.key();
    view.begun()
        .iter()
        .rev()
        .any(|op| Some(&op.key) == key && op.dot.is_some_and(|(_, since)| since <= view.position))
}

fn is_current(version: &Version) -> bool {
    version.standing == Standing::Tip || version.is_back
}

fn current(versions: &Versions) -> usize {
    versions.shown.iter().filter(|version| is_current(version)).count()
}

fn summary(scene: &Scene<'_>, versions: &Versions) -> [String; 2] {
    let key = scene.view.key().map(|key| text::brief(key.as_str())).unwrap_or_default();
    let lost = versions.shown.iter().filter(|version| version.standing == Standing::Lost).count();
    let (has, why) = match current(versions) {
        _ if lost > 0 => (text::counted(lost, "lost write"), "no node holds it, and no later write saw it"),
        many @ 2.. if versions.err() => {
            (format!("{many} siblings"), "the replicas cannot tell which write saw which")
        }
        many @ 2.. => (format!("{many} concurrent versions"), "their writers did not see each other"),
        few => (text::counted(few, "current version"), "a write supersedes the versions that it saw"),
    };
    [format!("{key} has {has}"), why.to_owned()]
}

/// Explains a counter that is higher than the number of the key's writes.
fn counter(scene: &Scene<'_>, versions: &Versions) -> Option<String> {
    let writes = (versions.earlier + versions.shown.len()) as u64;
    let dot = versions.shown.iter().rev().map(|version| version.dot).find(|dot| dot.counter > writes)?;
    let (name, node) = (text::dot_label(&scene.view, dot), scene.view.label(dot.actor.node));
    Some(format!("{name} is {node}’s write no. {}, counting all keys.", dot.counter))
}

fn draw(scene: &Scene<'_>, mut versions: Versions, size: Size) -> Vec<Mark> {
    let words = summary(scene, &versions);
    let counter = counter(scene, &versions);
    let (head, foot) =
        (if size.height < 420.0 { 54.0 } else { 76.0 }, if counter.is_some() { 53.0 } else { 36.0 });
    let room = size.height - head - foot;
    let largest = (size.width / 480.0).min(room / 264.0).clamp(1.0, 1.5);
    while history::height(&versions, size.width / largest) * largest * 0.85 > room
        && drop_oldest(&mut versions)
    {}
    let (mut marks, drawn) = graph(&scene.view, &versions, size.width / largest);
    let scale = largest.min(room / drawn.height);
    transform(
        &mut marks,
        scale,
        Point::new((size.width - drawn.width * scale) / 2.0, head + (room - drawn.height * scale) / 2.0),
    );
    headline(Point::new(size.width / 2.0, head / 2.0), &words, size.width - 20.0, &mut marks);
    let more = match versions.earlier {
        _ if versions.err() => "Struck out: seen, but the replicas cannot tell.".to_owned(),
        0 => String::new(),
        earlier => format!("Not shown: {}.", text::counted(earlier, "earlier version")),
    };
    let lettering = Lettering::plain(if is_narrow(size) { 11.5 } else { 13.0 });
    let key = "Version vector: the write’s node:counter, and what it saw.".to_owned();
    for (row, line) in (0..).zip([key].into_iter().chain(counter).chain([more])) {
        let at = Point::new(size.width / 2.0, size.height - foot + 9.0 + 17.0 * f64::from(row));
        marks.push(Mark::text(at, line, lettering, Ink::Muted));
    }
    marks
}

/// Leaves out the oldest superseded version, if there is one.
fn drop_oldest(versions: &mut Versions) -> bool {
    let Some(oldest) =
        versions.shown.iter().position(|version| !is_current(version) && version.standing != Standing::Lost)
    else {
        return false;
    };
    versions.shown.remove(oldest);
    versions.earlier += 1;
    for version in &mut versions.shown {
        version.parents.retain(|parent| *parent != oldest);
        version.parents.iter_mut().for_each(|parent| *parent -= usize::from(*parent > oldest));
    }
    true
}
