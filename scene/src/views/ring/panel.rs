//! What the Ring view says in its panel, or in the ring's middle while no message needs that.

use super::work::Work;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::draw::needs::{Part, Parts};
use crate::draw::placer::ANY_LINES;
use crate::facts::actions;
use crate::facts::answer::Flaw;
use crate::narration::text;
use crate::story::detail::Detail;
use crate::story::{Scene, Subject};
use crate::views::below::{Entry, entries};
use crate::views::common::chips::{Chips, USUAL_LETTERS};
use crate::views::common::dial::Dial;
use crate::views::common::panel::place::{Contents, Place};
use crate::views::common::panel::{Heading, Panel};
use crate::views::common::row::Row;
use crate::views::common::staging::Staging;
use crate::views::common::tally::siblings::Listed;
use crate::views::common::tally::{Said, Table};
use crate::views::common::values::Values;
use crate::views::common::verdict;
use crate::views::common::{node, worst_case};
use crate::{Selection, Size, View};
use ringside_core::{Siblings, Value};
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, Op};

/// The most that a scene's story has for the panel.
pub(super) fn contents(scene: &Scene<'_>) -> Contents {
    let presentation = scene.presentation;
    let acts = || actions(scene.view.recording);
    let has_quorums = || {
        scene.view.setup().config.n > 1
            || !presentation.tune.is_empty()
            || acts().any(|act| matches!(act, Act::Set(change) if change.n.is_some()))
    };
    // The story of a static figure is its one moment.
    let moment = presentation.is_static.then(|| Staging::of(scene));
    if presentation.below != Parts::NONE || scene.has_worst_case || has_work(scene) {
        Contents::Table
    } else if presentation.bare
        || moment.as_ref().is_some_and(|it| is_calm(scene, it))
        || !acts().any(|act| matches!(act, Act::Operation(_) | Act::Workload(_)))
    {
        Contents::Nothing
    } else if presentation.hidden.has(Detail::Tally)
        || !has_quorums()
        || moment.is_some_and(|it| it.request.is_none())
    {
        Contents::Verdict
    } else {
        Contents::Table
    }
}

/// Whether a story has [`Work`] for the panel at any time.
fn has_work(scene: &Scene<'_>) -> bool {
    let presentation = scene.presentation;
    if presentation.bare || presentation.hidden.has(Detail::Background) {
        return false;
    }
    if presentation.is_static {
        return Work::of(scene).is_some();
    }
    // The steps are known before they are simulated, and the beats only afterwards.
    let has_data = !scene.view.trace().ops().is_empty();
    let moves_keys = |act: &Act| {
        matches!(act, Act::Join(_) | Act::Leave(_) | Act::Remove(_) | Act::Replace { .. })
            || matches!(act, Act::Set(change) if change.n.is_some())
    };
    actions(scene.view.recording).any(|act| matches!(act, Act::Repair(_)) || has_data && moves_keys(act))
        || scene.story.beats().iter().any(|beat| {
            matches!(beat.subject, Subject::Exchange(_) | Subject::Suspicion(_) | Subject::Recovery(_))
        })
}

/// Whether the heading stands in the ring's middle: in a picture without messages, and in a story without a panel.
pub(super) fn is_heading_in_middle<'a>(scene: &Scene<'a>, staging: &Staging<'a>) -> bool {
    contents(scene) == Contents::Nothing || is_calm(scene, staging)
}

fn is_calm<'a>(scene: &Scene<'a>, staging: &Staging<'a>) -> bool {
    staging.request.is_none()
        && staging.messages(&scene.view).next().is_none()
        && staging.tidings.is_empty()
        && !scene.beat.is_workload()
        && !scene.is_about_traffic()
        && !scene.has_worst_case
        && Work::of(scene).is_none()
}

/// The panel of a scene, with notes of at most this width.
pub(super) fn of(scene: &Scene<'_>, width: f64, place: Place) -> Panel {
    if scene.has_worst_case {
        return worst_case::panel(scene, width);
    }
    let view = &scene.view;
    let staging = Staging::of(scene);
    let below = scene.presentation.below;
    let has_heading = !scene.presentation.bare && !is_heading_in_middle(scene, &staging);
    let has_table = has_heading && !staging.hidden.has(Detail::Tally);
    let work = Work::of(scene).filter(|_| has_heading && place != Place::Line);
    let mut tables = tallies(view, &staging).filter(|_| has_table && work.is_none());
    let heading = heading(view, &staging).filter(|_| has_heading).map(|heading| {
        if let Some(work) = &work {
            return work.heading(view, heading);
        }
        // The line below a headline names the replicas, as the rows do.
        let is_repeated = tables.is_some() && staging.headline.is_some() && !staging.is_violation;
        if is_repeated { Heading { cause: String::new(), ..heading } } else { heading }
    });
    let has_replies = tables.is_some() && staging.request.is_some_and(|op| !op.kind.is_write());

    if !has_replies && work.is_none() && below.has(Part::Values) {
        tables = with_stored(view, &staging, tables.unwrap_or_default());
    }

    let table = tables.as_ref().map(|[now, _]| now);
    let is_in_table = |text: &String| {
        let ends = table.into_iter().flat_map(|table| &table.said);
        ends.filter_map(Said::chips).flat_map(Chips::values).any(|value| value == text)
    };
    // A figure that chooses its height finds out whether the ring has to shorten a value. Any other has to expect it.
    let expects_cuts =
        !scene.presentation.is_whole() && staging.follows_key && has_long_value(view, &staging);
    let lacking = if expects_cuts { below.with(Part::Values) } else { below };
    let is_new = |entry: &Entry| {
        !table.is_some_and(Table::has_stored) && !entry.texts.iter().chain(&entry.values).all(is_in_table)
    };
    let mut notes = if lacking == Parts::NONE { Vec::new() } else { super::entries(scene, width) };
    notes.retain(|entry| lacking.has(entry.part) && (entry.part != Part::Values || is_new(entry)));
    for note in notes.iter_mut().filter(|note| note.part == Part::Values) {
        note.pieces.insert(0, Row::text(view.word("stored"), Lettering::plain(entries::FONT), Ink::Muted));
    }
    if let Some(siblings) = siblings(view, &staging).filter(|_| has_table) {
        notes.splice(0..0, siblings.entries(view, width));
    }
    let has_row = |node| table.is_some_and(|it| it.index_of(node).is_some());
    // A figure that chooses its height has found out whether the ring lacks a name.
    let is_on_ring = |node| {
        scene.presentation.is_whole()
            && !below.has(Part::Names)
            && node::is_tag_in_name(view, node, entries::RADIUS)
    };
    notes.extend(entries::other_names(view, |node| has_row(node) || is_on_ring(node), below));
    let diagrams = work.map(|work| work.diagrams(view, width, place)).unwrap_or_default();
    Panel { heading, tables, diagrams, notes }
}

pub(super) fn siblings<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Listed<'a>> {
    Listed::of(view, staging.request?, staging.hidden)
}

/// Whether the scene's request ends with more than the usual three rows, or with siblings below them.
pub(super) fn is_tall(scene: &Scene<'_>) -> bool {
    let staging = Staging::of(scene);
    siblings(&scene.view, &staging).is_some()
        || last_tally(&scene.view, &staging).is_some_and(|table| table.nodes.len() > 3)
}

/// The scene's headline if it has one, and otherwise the progress or the outcome of its request.
pub(super) fn heading(view: &View<'_>, staging: &Staging<'_>) -> Option<Heading> {
    if let Some([headline, cause]) = staging.headline.clone() {
        return Some(Heading { wordings: vec![headline], is_alarm: staging.is_violation, cause });
    }
    let is_alarm = verdict::flaw(view, view.op()?).is_some_and(Flaw::is_alarm);
    let marked = |words: String| if is_alarm { format!("✕ {words}") } else { words };
    let wordings = verdict::headings(view)?.into_iter().map(marked).collect();
    Some(Heading { wordings, is_alarm, cause: verdict::cause(view) })
}

/// The tally now, and once the scene's request has ended and all its messages are delivered or lost.
fn tallies<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<[Table; 2]> {
    let now = Table::of(view, staging).filter(|_| !view.selection.asked && !staging.is_asking)?;
    Some([now, last_tally(view, staging)?])
}

fn last_tally<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Table> {
    let selection = Selection { request: Some(staging.request?.request), ..view.selection.clone() };
    let later = View { position: staging.last_position(view), selection: &selection, ..*view };
    Table::widest(&later, staging)
}

/// Whether the scene's requests put a long value, or a replica holds one.
fn has_long_value<'a>(view: &View<'a>, staging: &Staging<'a>) -> bool {
    let held = |key| {
        view.snapshot
            .owners(key)
            .into_iter()
            .filter_map(move |node| view.snapshot.nodes[node.index()].store.get(key))
    };
    let stored = view.key().into_iter().flat_map(held).flat_map(Siblings::values).map(Value::as_str);
    staging.requests(view).filter_map(written).chain(stored).any(|value| text::cells(value) > USUAL_LETTERS)
}

/// The value that a request puts.
fn written(op: &Op) -> Option<&str> {
    if let OpKind::Put(value) = &op.kind { Some(value.as_str()) } else { None }
}

/// Ends each row with what its node stores, and adds a row for each further node that has the key. `None` if there is no row.
fn with_stored(
    view: &View<'_>,
    staging: &Staging<'_>,
    [mut now, mut last]: [Table; 2],
) -> Option<[Table; 2]> {
    let coming = staging
        .request
        .and_then(written)
        .map(|value| Chips::of_value(text::clipped(value, text::LONGEST), true));
    last.said.fill(coming.clone().map_or(Said::Blank, |chips| Said::Stored(chips, None)));
    if let Some(values) = Values::of_key(view) {
        let replicas = view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default();
        for node in replicas.into_iter().chain(view.setup().nodes()) {
            let Some(chips) = values.chips(view, node) else { continue };
            let widest = coming.iter().chain([&chips]).max_by_key(|it| it.letters()).unwrap_or(&chips);
            let state = (!view.is_up(node)).then(|| view.word(view.condition(node)));
            let state = state
                .filter(|word| !word.is_empty() && now.mishaps.get(&node) != Some(word))
                .map(|word| format!("({word})"));
            let note = values.hint_note(view, node, View::label).or(state);
            last.set(node, Said::Stored(widest.clone(), note.clone()));
            now.set(node, Said::Stored(chips, note));
        }
    }
    (!now.nodes.is_empty()).then_some([now, last])
}

/// Writes a heading in the ring's middle, or as near to it as the lines allow.
pub(super) fn draw_in_middle(heading: &Heading, dial: &Dial, canvas: &mut Canvas) {
    let width = ((dial.orbit - dial.disc) * 1.6).min(dial.orbit * 1.3);
    let verdict = heading.in_one_line((dial.band_outer * 0.06 + 8.5).clamp(12.0, 28.0), width);
    let cause = heading.cause(dial.small - 0.5, width);
    let [upper, lower] = [verdict.size(), cause.size()];
    let size = Size::new(upper.width.max(lower.width), upper.height + lower.height);
    let placer = canvas.placer();
    let around = placer.around(Circle::new(dial.centre, dial.small), 0.0, size);
    let places = [Rect::new(dial.centre, size)].into_iter().chain(around);
    let Some(rect) = placer.cheapest(places, None, ANY_LINES) else { return };
    // A token's number right beside the text would look like a part of it.
    placer.take(rect.padded(6.0, 0.0));
    let top = Point::new(rect.centre.x, rect.top());
    verdict.draw(top, Anchor::Middle, canvas);
    cause.draw(top.moved(0.0, upper.height), Anchor::Middle, canvas);
}
