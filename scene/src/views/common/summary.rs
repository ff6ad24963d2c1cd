//! What a picture of nodes and clients shows, as text: its caption, its text alternative, and the entries of its table.

use super::{beliefs, clients, part, places, values, verdict};
use crate::View;
use crate::facts::answer::Flaw;
use crate::facts::client;
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::views::below::{Entry, entries};
use crate::views::common::staging::Staging;
use crate::views::common::tally::Table;
use crate::views::traffic;
use ringside_sim::Op;

/// Whether a picture has to say for whom a node keeps a hint.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::views) enum HintOwners {
    /// The picture has no other word for a hint, so its hatched chip would be unexplained.
    Required,
    /// The picture counts a node's hints where their owners do not fit.
    Optional,
}

/// The entries for the table below a picture of nodes and clients: what each node holds, and the request of each client.
pub(in crate::views) fn holdings_and_requests(
    scene: &Scene<'_>,
    width: f64,
    owners: HintOwners,
) -> Vec<Entry> {
    let view = &scene.view;
    let values = values::Values::of_key(view);
    let held = || view.setup().nodes().filter_map(|node| Some((node, values.as_ref()?.chips(view, node)?)));
    let note = |node| {
        values
            .as_ref()?
            .hint_note(view, node, View::label)
            .filter(|note| !note.is_empty() && owners == HintOwners::Required)
    };
    let mut entries = entries::holdings(view, held().filter(|(node, _)| note(*node).is_none()));
    entries.extend(
        held().filter_map(|(node, chips)| Some(entries::hint(view, node, &chips, &note(node)?, width))),
    );
    let staging = Staging::of(scene);
    let own = staging.request.filter(|op| !op.is_preloaded() && op.start_at <= view.position);
    for op in staging.other_clients(view).into_iter().rev() {
        let entry = entries::request(view, op, width);
        // Another client's success is not worth a table by itself.
        entries.push(if client::has_failed(view, op) {
            entry
        } else {
            Entry { texts: Vec::new(), values: Vec::new(), ..entry }
        });
    }
    entries.extend(own.map(|op| entries::request(view, op, width)));
    entries
}

/// The caption for a figure that keeps showing its latest request after the story has moved on; `None` for any other scene.
pub(in crate::views) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    scene.back_at_request().map(|scene| scene.caption())
}

/// The text alternative of the view: the headline, the clients' answers, each node's role in the request, and each node's versions of
/// the key.
pub(in crate::views) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let scene = &scene.back_at_request().unwrap_or(*scene);
    let view = &scene.view;
    let mut lines = Vec::new();
    if scene.is_about_traffic() {
        lines.extend(traffic::describe(scene));
    } else if let Some([heading, _]) = scene.headline() {
        lines.push(format!("{heading}."));
        lines.extend(scene.harm().map(|harm| format!("{}.", harm.line(view))));
    } else {
        if let Some(headings) = verdict::headings(view) {
            let cause = verdict::cause(view);
            let cause = if cause.is_empty() { cause } else { format!(": {cause}") };
            lines.extend(headings.first().map(|heading| format!("{heading}{cause}.")));
        }
    }
    let staging = Staging::of(scene);
    let counterpart = staging.counterpart(view);
    let others = staging.other_clients(view).into_iter().filter(|op| Some(*op) != counterpart);
    let requests = staging.request.into_iter().chain(counterpart).chain(others);
    lines.extend(requests.filter(|op| view.shows(op)).map(|op| told(view, op)));
    let table = Table::of(view, &staging).filter(|_| !view.selection.asked);
    lines.extend(table.iter().flat_map(|table| table.describe(view)));
    for (node, role) in part::roles(view, &staging) {
        lines.push(format!("{}: {}.", view.name(node), role.words(view, false).join(", ")));
    }
    lines.extend(beliefs::shown(view, &staging).iter().map(|beliefs| beliefs.sentence(view)));
    if let Some(key) = view.key().filter(|_| !view.selection.asked && !view.selection.quiz) {
        lines.push(format!(
            "Replicas of {}: {}.",
            text::brief(key.as_str()),
            text::nodes(view, &view.snapshot.owners(key))
        ));
        let values = values::Values::of_key(view).filter(|_| staging.has_values);
        for (values, node) in
            values.iter().flat_map(|values| view.setup().nodes().map(move |node| (values, node)))
        {
            let clauses = [values.describe(view, node), values.describe_further_hint(view, node)];
            lines
                .extend(clauses.into_iter().flatten().map(|clause| format!("{} {clause}.", view.name(node))));
        }
    }
    lines.extend(places::describe(view));
    lines
}

/// A request and its answer as a sentence.
pub(in crate::views) fn told(view: &View<'_>, op: &Op) -> String {
    let answer = clients::Answered::of(view, op, text::LONGEST).map(|answer| {
        let missed = clients::missed(view, op, text::LONGEST).filter(|_| answer.flaw == Some(Flaw::Stale));
        label::joined([answer.whole(view)].into_iter().chain(missed), ", ")
    });
    let client = text::client_first(view.client(&op.client));
    let mut asked = clients::asked(view, op, text::LONGEST);
    if clients::is_put_of_other_key(view, op) {
        asked = format!("for {}: {asked}", text::typed(&text::clipped(op.key.as_str(), text::LONGEST)));
    }
    format!("{client}, {asked}: {}.", answer.as_deref().unwrap_or("pending"))
}
