//! The Ring view: where a key lives, and the fan-out of a request.

pub mod band;
pub(crate) mod cards;
pub(crate) mod chips;
pub(crate) mod clients;
pub(crate) mod dial;
pub(crate) mod grips;
pub(crate) mod labels;
pub mod layers;
pub mod layout;
pub mod legend;
pub(super) mod lines;
pub mod messages;
pub(crate) mod middle;
pub(crate) mod node;
pub mod overlap;
pub mod part;
mod partition;
pub(crate) mod places;
pub mod reach;
mod routes;
pub(super) mod staging;
pub mod stretch;
pub(crate) mod tally;
#[cfg(test)]
mod tests;
pub mod values;
pub mod verdict;
pub mod walk;

use super::{Boards, Row};
use crate::draw::board::Board;
use crate::facts::answer::Flaw;
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::{Size, View};
use dial::Dial;
use partition::Partition;
use ringside_sim::Op;
use staging::Staging;
use tally::Table;

pub(super) const ROW: Row = Row {
    name: "ring",
    title: "Ring",
    has_low_layout: true,
    size: Size { width: 640.0, height: 480.0 },
    boards: Some(Boards { class: "figure", for_room: Board::for_room, further: &[] }),
    // Labels take a margin around the ring, and boxes do not fill the corners.
    spare: |size| (size.width * size.height - libm::pow(size.width.min(size.height), 2.0) * 1.15) / 3.0,
    base: |scene, canvas| {
        let dial = Dial::of(scene, canvas.size());
        Partition::of(&scene.view, &dial).tint(layers::room(&dial), canvas);
        canvas.draw_all(dial.band(&scene.view));
        canvas.draw_all(layers::crowd(&scene.view, &dial).marks);
    },
    still: |scene, canvas| {
        let dial = Dial::of(scene, canvas.size());
        layers::draw_still(&scene.view, &dial, &Staging::of(scene), canvas);
        scene.gesture.into_iter().for_each(|gesture| grips::draw_trace(&scene.view, &dial, gesture, canvas));
    },
    moving: Some(|scene, canvas| {
        messages::draw(&scene.view, &Dial::of(scene, canvas.size()), &Staging::of(scene), canvas);
    }),
    discs: |scene, size| Dial::of(scene, size).discs(),
    grips: |scene, size| Some(grips::Grips::on_dial(&scene.view, &Dial::of(scene, size), scene.view.key())),
    caption,
    describe,
    ..Row::BLANK
};

/// The caption of the request that the picture shows, where that is not the story's subject.
pub(super) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    scene.back_at_request().map(|scene| scene.caption())
}

/// The headline, the clients' answers, the part of each node in the request, and what it holds of the key.
pub(super) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let scene = &scene.back_at_request().unwrap_or(*scene);
    let view = &scene.view;
    let mut lines = Vec::new();
    if let Some([heading, _]) = scene.headline() {
        lines.push(format!("{heading}."));
        lines.extend(scene.harm().map(|harm| format!("{}.", harm.line(view))));
    } else {
        if let Some(verdict) = verdict::Verdict::of(view) {
            let cause = verdict::cause(view);
            let cause = if cause.is_empty() { cause } else { format!(": {cause}") };
            lines.extend(verdict.heading.first().map(|heading| format!("{heading}{cause}.")));
        }
    }
    let staging = Staging::of(scene);
    lines.extend(
        staging
            .request
            .into_iter()
            .chain(staging.counterpart(view))
            .chain(
                staging.other_clients(view).into_iter().filter(|op| Some(*op) != staging.counterpart(view)),
            )
            .filter(|op| !op.is_of_workload())
            .map(|op| told(view, op)),
    );
    let table = Table::of(view, &staging).filter(|_| !view.selection.asked);
    lines.extend(table.iter().flat_map(|table| table.describe(view)));
    for (node, role) in part::roles(view, &staging) {
        lines.push(format!("{}: {}.", view.name(node), role.words(view, false).join(", ")));
    }
    if let Some(key) = view.key().filter(|_| !view.selection.asked && !view.selection.quiz) {
        lines.push(format!(
            "Replicas of {}: {}.",
            text::brief(key.as_str()),
            text::nodes(view, &view.snapshot.owners(key))
        ));
        let values = values::Values::of_key(view);
        let holds = |node| Some(format!("{} {}.", view.name(node), values.as_ref()?.describe(view, node)?));
        lines.extend(view.setup().nodes().filter_map(holds));
    }
    lines.extend(places::describe(view));
    lines
}

/// A request and its answer as a sentence.
pub(super) fn told(view: &View<'_>, op: &Op) -> String {
    let answer = clients::Answered::of(view, op, text::LONGEST).map(|answer| {
        let missed = clients::missed(view, op, text::LONGEST).filter(|_| answer.flaw == Some(Flaw::Stale));
        label::joined([answer.whole(view)].into_iter().chain(missed), ", ")
    });
    let client = text::client_first(&op.client);
    let asked = clients::asked(view, op, text::LONGEST);
    format!("{client}, {asked}: {}.", answer.as_deref().unwrap_or("pending"))
}
