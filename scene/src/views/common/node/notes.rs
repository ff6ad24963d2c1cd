//! What a node's label says: its versions of the selected key, its name, its state, and its role in the request.

use super::{FULL_NAME, MOST_TAGS, MOST_WITH_NOTES, is_named};
use crate::View;
use crate::draw::mark::{Ink, Lettering, Thing};
use crate::draw::needs::Part;
use crate::narration::{label, text};
use crate::story::detail::Detail;
use crate::views::common::chips::{Chips, FEWEST_LETTERS};
use crate::views::common::dial::Dial;
use crate::views::common::labels::{Form, NodeLabel};
use crate::views::common::layout::CROWD;
use crate::views::common::part::Role;
use crate::views::common::reach;
use crate::views::common::row::Row;
use crate::views::common::values::Values;
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// A node's label with its value chips and its name, in several widths, and without notes.
pub(crate) fn label(
    view: &View<'_>,
    dial: &Dial,
    node: NodeId,
    radius: f64,
    chips: Option<&Chips>,
    name: Option<String>,
) -> NodeLabel {
    /// The maximum widths that are tried for the chips, as multiples of their font size.
    const WIDTHS: [f64; 6] = [3.8, 5.6, 8.5, 12.0, 17.0, 26.0];
    let small = Lettering::plain(dial.small - 0.5);
    let name = name.map(|name| Row::text(name, small, Ink::Muted));
    let with_name = |row: Option<Row>| Form::of(row.into_iter().chain(name.clone()).collect());
    let values = match chips {
        Some(chips) if dial.around => {
            // An ellipsis would save a short value next to nothing.
            let least = if chips.letters() <= FEWEST_LETTERS + 2 && chips.versions.len() == 1 {
                WIDTHS[1]
            } else {
                chips.least_width()
            };
            let short = chips.short_width(view, small.size).unwrap_or(0.0);
            let row = |width: f64| chips.row(view, small.size, short.max(width.max(least) * small.size));
            WIDTHS.map(|width| with_name(Some(row(width)))).into()
        }
        _ => vec![with_name(chips.map(|chips| chips.dot(view)))],
    };
    let spelling = chips.into_iter().flat_map(Chips::values).map(str::to_owned).collect();
    NodeLabel { values, spelling, has_value: chips.is_some(), ..NodeLabel::new(node, radius) }
}

/// A node's complete label: its versions of the selected key, its state, and its role in the request.
pub(crate) fn whole_label(
    view: &View<'_>,
    dial: &Dial,
    node: NodeId,
    radius: f64,
    values: Option<&Values>,
    role: Role,
) -> NodeLabel {
    let is_named = is_named(view, node, radius);
    let mut state = note_lines(view, dial, node, is_named, values);
    let name = (!is_named && !state.is_empty()).then(|| state.remove(0));
    // A disc that has only a short label gets the whole name as a note, unless the panel has it.
    let is_spelled_out = is_named
        && view.label(node) != view.name_within(node, FULL_NAME)
        && view.setup().names.len() <= MOST_TAGS
        && !dial.below.has(Part::Names);
    let whole_name = Vec::from_iter(is_spelled_out.then(|| view.name(node).to_owned()));
    let rumour = view.selection.rumour.filter(|_| dial.nodes <= MOST_WITH_NOTES);
    let heard = rumour.into_iter().flat_map(|rumour| rumour.beside(view));
    state.extend(heard.filter(|(of, _)| *of == node).map(|(_, heard)| heard));

    let chips = values.and_then(|values| values.chips(view, node));
    let values = values.filter(|_| dial.around);
    // A hint is the subject of its story, unlike the other notes of a node that is up.
    let word = values.and_then(|values| values.word(view, node, View::label));
    let lead = usize::from(view.standing(node) != NodeState::Up).min(state.len());
    state.splice(lead..lead, word);
    let zone = view
        .setup()
        .zone(node)
        .filter(|_| dial.nodes <= MOST_WITH_NOTES || view.selection.node == Some(node));
    state.extend(zone.map(str::to_owned));
    let has_hint = chips.as_ref().is_some_and(|chips| chips.is_hint);
    let role = if dial.around { role } else { Role::default() };
    let coordinator = Vec::from_iter(role.coordinates.then(|| view.word("coordinator")));
    let cause = role.distrust.cause(view);
    let role = role.without_coordinating().words(view, has_hint);
    let stamp =
        values.filter(|_| !dial.hidden.has(Detail::Timestamps)).and_then(|it| it.timestamp(view, node));
    let stamp = Vec::from_iter(stamp);
    let deciding =
        if !stamp.is_empty() && values.is_some_and(|it| it.has_rival(view)) { &stamp[..] } else { &[] };

    let form = |groups: &[&[String]]| Form::of_notes(dial, &groups.concat());
    let first = &state[..state.len().min(1)];
    let mut notes = vec![
        form(&[&coordinator]),
        form(&[if has_hint || coordinator.is_empty() { first } else { &[] }]),
        form(&[first, &coordinator]),
        form(&[deciding, first, &coordinator]),
        form(&[deciding, &state, &coordinator]),
        if role.is_empty() { form(&[]) } else { form(&[first, &coordinator, &role]) },
        form(&[deciding, &state, &coordinator, &role]),
        form(&[&whole_name, &stamp, &state, &coordinator, &role]),
    ];
    notes.extend(cause.map(|cause| form(&[&whole_name, &stamp, &state, &coordinator, &role, &[cause]])));
    NodeLabel { notes, role: form(&[&role]).rows, ..label(view, dial, node, radius, chips.as_ref(), name) }
}

/// The lines of text beside a node: its name unless the disc shows it (`named`), its state, its hints, and faults such as
/// clock skew.
fn note_lines(
    view: &View<'_>,
    dial: &Dial,
    node: NodeId,
    named: bool,
    values: Option<&Values>,
) -> Vec<String> {
    let pointed = view.selection.hover == Some(Thing::Node(node)) || view.selection.node == Some(node);
    let mut words = Vec::new();
    if dial.nodes > MOST_WITH_NOTES && !pointed {
        // In a large cluster, only the selected key's replicas and the node that the client contacted are named. If most nodes are
        // mere dots, every node that has a disc is named.
        let concerned = !view.selection.asked
            && (view.key().is_some_and(|key| view.snapshot.owners(key).contains(&node))
                || view.steady_op().is_some_and(|op| op.via == node));
        if concerned || dial.nodes > CROWD {
            words.push(view.name_within(node, FULL_NAME).to_owned());
        }
        return words;
    }
    if !named {
        words.push(view.name_within(node, FULL_NAME).to_owned());
    }
    let state = view.standing(node);
    if state != NodeState::Up {
        words.push(view.word(view.condition(node)));
    } else if view.selection.node.is_some_and(|selected| reach::is_cut_off(view, selected, node)) {
        words.push(view.word("cut off"));
    }
    words.extend(hints(view, node, values));

    if state == NodeState::Up {
        words.extend(
            view.snapshot.nodes.get(node.index()).filter(|node| node.slow > 1).map(|_| view.word("slow")),
        );
        words.extend(clock(view, node));
    }
    words
}

/// The number of hints that a node holds for other keys, in words. A hint for the current key is a chip instead, if the
/// picture has its `values`.
fn hints(view: &View<'_>, node: NodeId, values: Option<&Values>) -> Option<String> {
    let kept = &view.snapshot.nodes.get(node.index())?.hints;
    let shown = values.and(view.key()).map_or(0, |key| kept.of_key(key).count());
    match kept.len() - shown {
        0 => None,
        1 if shown > 0 => Some(view.word("1 more hint")),
        more => Some(view.count(more, label::HINTS)),
    }
}

/// How far a node's wall clock is off, such as `clock +3 s`.
pub(crate) fn clock(view: &View<'_>, node: NodeId) -> Option<String> {
    /// Clocks always differ slightly. A skew below this, in µs, is not shown as a fault.
    const MIN_SKEW: u64 = 10_000;
    let skew = view.snapshot.nodes.get(node.index())?.skew(view.snapshot.at);
    let off = ringside_core::Span::from_micros(skew.unsigned_abs());
    let sign = if skew > 0 { '+' } else { '−' };
    (off.as_micros() >= MIN_SKEW)
        .then(|| view.say("clock {offset}", &[&format!("{sign}{}", text::rounded(off))]))
}
