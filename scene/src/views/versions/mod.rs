//! The Versions view: the writes of one key, with their version vectors, and which write had seen which.
//!
//! The history is a tree that grows downwards, below a headline. To its left, a ring shows the versions that each node holds.
//! Below the tree, a table compares two version vectors.
//!
//! When space is short, the ring is dropped first, and then the table, unless it explains a conflict. A history that does not
//! fit as a tree becomes a compact graph of boxes, which leaves out the oldest superseded versions if it must.

mod comparison;
pub(crate) mod history;
mod notes;
mod picture;
mod replicas;
#[cfg(test)]
mod tests;
mod waiting;

use super::{Experiment, Row};
use crate::facts::versions::{Conflict, Loss, Summary};
use crate::facts::versions::{MOST_VERSIONS, Versions};
use crate::facts::writes::{self, Write};
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::{Scene, Subject};
use crate::views::highlight::Highlight;
use comparison::Comparison;
use history::card::Card;
use history::tree::Tree;

pub(super) const ROW: Row = Row {
    name: "versions",
    title: "Versions",
    highlight: Highlight::LastWrite,
    has_low_layout: true,
    empty: |scene| (!is_written(&scene.view)).then_some("nothing has been written yet"),
    offer,
    still: picture::draw,
    moving: Some(|scene, canvas| canvas.draw_motion(scene.view.now)),
    caption,
    describe,
    ..Row::BLANK
};

/// Offers a put if the key has no version, and a network partition if it has no siblings and the network is healthy.
fn offer(scene: &Scene<'_>) -> Option<Experiment> {
    let Some((_, writes)) = history(scene) else { return Some(Experiment::Put) };
    (count_current(&writes) < 2 && !scene.view.snapshot.needs_healing()).then_some(Experiment::Split)
}

/// A summary of the key's versions; `None` while the subject is a request, which keeps its own caption. During playback so do
/// faults and repairs, since the same summary over and over would look like a standstill.
fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    let is_summed_up = !scene.is_in_motion && !matches!(scene.beat.subject, Subject::Request(_));
    let (_, writes) = history(scene).filter(|_| is_summed_up)?;
    let [heading, below] = summary(scene, &writes);
    Some(Sentence::new(format!("The key {heading}."), format!("{}.", text::capital(&below))))
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let Some((versions, writes)) = history(scene) else { return Vec::new() };
    let view = &scene.view;
    let cards = Card::all(view, &versions, &writes, ROW.size.width, scene.presentation.hidden);
    let tree = Tree::of(view, &writes, ROW.size.width, scene.presentation.hidden);

    let mut lines: Vec<String> = versions.sentences(view).collect();
    lines.extend(notes::on_notation(scene, &versions, &cards));
    lines.extend(Comparison::of(view, &versions, &writes, &cards).map(|compared| compared.conclusion()));
    for fork in tree.iter().flat_map(Tree::forks) {
        lines.extend(waiting::describe(view, fork, &writes));
    }
    lines
}

/// The graph of the key's versions, and the write of each.
fn history<'a>(scene: &Scene<'a>) -> Option<(Versions, Vec<Write<'a>>)> {
    let (writes, earlier) = writes::of_key(&scene.view, scene.view.key()?, MOST_VERSIONS);
    (!writes.is_empty()).then(|| (Versions::by_descent(&scene.view, &writes, earlier), writes))
}

fn is_written(view: &crate::View<'_>) -> bool {
    let key = view.key();
    crate::facts::versions::writes(view).rev().any(|op| Some(&op.key) == key)
}

fn count_current(writes: &[Write<'_>]) -> usize {
    writes.iter().filter(|write| write.fate.is_current()).count()
}

fn summary(scene: &Scene<'_>, writes: &[Write<'_>]) -> [String; 2] {
    let key = &writes[0].op.key;
    let current = |versions| text::counted(versions, "current version");
    let (has, why) = match Summary::of(&scene.view, key, writes) {
        Summary::Lost(lost, loss) => {
            let how = match loss {
                Loss::Discarded(defeat) => format!("discarded: {}", defeat.words()),
                Loss::OnNoDisk => "then on no disk".to_owned(),
                Loss::Various => "not kept".to_owned(),
            };
            (text::counted(lost, "lost write"), format!("acknowledged, but {how}"))
        }
        Summary::Siblings(many, Conflict::Undetected) => {
            (format!("{many} siblings"), "the replicas cannot tell which write saw which".to_owned())
        }
        Summary::Siblings(many, Conflict::Concurrent) => {
            (format!("{many} concurrent versions"), "their writers did not see each other".to_owned())
        }
        Summary::Resurrected => (current(1), "it was deleted, but the tombstone was collected".to_owned()),
        Summary::Collected => (current(0), "its tombstone was collected".to_owned()),
        Summary::Settled(versions) if writes[0].timestamp.is_some() => {
            (current(versions), "the latest timestamp wins".to_owned())
        }
        Summary::Settled(versions) => {
            (current(versions), "a write supersedes the versions that it saw".to_owned())
        }
    };
    [format!("{} has {has}", text::brief(key.as_str())), why]
}
