//! The What-if view: the worst case for N, R and W, drawn on the ring inside a dashed frame that marks it as hypothetical.
//!
//! The layout is that of the Ring view: the verdict and a table of both quorums in the panel, and a card for the writer and
//! the reader outside the ring. When space is short, the heading and the cards use shorter wordings.

use super::{Age, Roles, key};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Stroke};
use crate::draw::needs::Parts;
use crate::facts::race::{Case, Outcome};
use crate::facts::tally::Response;
use crate::narration::narrate::Sentence;
use crate::narration::{label, prose, text};
use crate::story::Scene;
use crate::views::Row;
use crate::views::StageView;
use crate::views::below::entries;
use crate::views::common::cards::{self, Client, Form, Line};
use crate::views::common::chips::{FEWEST_LETTERS, in_sentence};
use crate::views::common::dial::Dial;
use crate::views::common::layout::CROWD;
use crate::views::common::panel::place::Contents;
use crate::views::common::panel::{Heading, Panel};
use crate::views::common::tally::{Said, Series, Table};
use crate::views::common::{clients, labels, node, places, walk};
use crate::views::panels::Panelled;
use crate::{Selection, View};
use ringside_core::{Level, NodeId};

pub(in crate::views) const ROW: Row = Row {
    name: "what-if",
    title: "What if",
    has_tab: |_| false,
    size: StageView::RING.0.size,
    boards: StageView::RING.0.boards,
    still: |scene, canvas| {
        with_hypothetical_scene(scene, |hypothetical| draw(hypothetical, &Case::of(scene), canvas));
    },
    panel: Some(Panelled {
        is_tall: |_| false,
        contents: |_| Contents::Table,
        of: |scene, _, _| {
            with_hypothetical_scene(scene, |it| panel(&it.view, &Case::of(scene), &Roles::of(&it.view)))
        },
    }),
    caption: |scene| Some(caption(&scene.view, &Case::of(scene))),
    ..super::ROW
};

/// Calls `look` with a copy of the scene in which all N replicas of the current settings already have their data, and only the
/// key is selected.
fn with_hypothetical_scene<T>(scene: &Scene<'_>, look: impl FnOnce(&Scene<'_>) -> T) -> T {
    let mut snapshot = scene.view.snapshot.clone();
    // Turning gossip off in the copy makes a raised N apply at once, without waiting for the transfer of data.
    snapshot.config.gossip = None;
    let selection = Selection { key: Some(key(&scene.view)), ..Selection::default() };
    look(&Scene { view: View { snapshot: &snapshot, selection: &selection, ..scene.view }, ..*scene })
}

fn draw(scene: &Scene<'_>, case: &Case, canvas: &mut Canvas) {
    let view = &scene.view;
    let dial = Dial::of(scene, canvas.size());
    let roles = Roles::of(view);
    canvas.underlay(dial.band(view));
    walk::pale_rest(view, &dial, canvas);
    dial.reserve(canvas.placer());
    node::badges(view, &dial).iter().for_each(|mark| canvas.placer().take_mark(mark));
    labels::Allotted::values(&dial, &case.replicas, FEWEST_LETTERS + 1, canvas.placer());

    let mut values = Vec::new();
    for node in view.snapshot.plan.ring().members().iter().copied() {
        let is_replica = case.replicas.contains(&node);
        let radius = if is_replica { dial.disc } else { node::small_radius(view, &dial, node) };
        if is_replica || dial.nodes <= CROWD {
            let circle = Circle::new(dial.node(node), radius);
            node::running_disc(view, node, circle, node::room_for_tag(&dial, node), canvas);
        }
        if is_replica {
            let chips = case.held_value(view, &roles, node);
            values.push(node::label(view, &dial, node, radius, Some(&chips), None));
        }
    }
    places::further_tokens(view, &dial, canvas);
    walk::key_and_walk(view, &dial, canvas);
    if let Some([writer, reader]) = racing_clients(view, case, &roles) {
        cards::draw(&dial, &reader, Some(&writer), canvas);
    }
    labels::draw(&dial, &values, canvas);
    let frame = Rect::new(canvas.size().centre(), canvas.size()).grown(-1.0);
    canvas.underlay([frame.plaque().stroke(Stroke::dashed(Ink::Muted, 1.2))]);
}

/// The panel: the verdict, the table of the replicas in each quorum, and the reason.
fn panel(view: &View<'_>, case: &Case, roles: &Roles) -> Panel {
    let config = &view.snapshot.config;
    let nodes = view.snapshot.owners(&key(view));
    let series = |request: String, kind, letter: &str, level: Level, counted: &[NodeId]| Series {
        request,
        kind: view.word(kind),
        level: format!("{letter} = {}", label::level(view, level)),
        cells: nodes.iter().map(|node| counted.contains(node).then_some(Response::Counted)).collect(),
        pins: Vec::new(),
    };
    let put = view.say("put {value}", &[&prose::set_apart(&roles.chip(view, Age::New, clients::LETTERS))]);
    let requests = vec![
        series(put, "put", "W", config.writes(), &case.written),
        series(view.word("get"), "get", "R", config.reads(), &case.read),
    ];
    let reply = |node: &NodeId| case.read.contains(node).then(|| case.held_value(view, roles, *node));
    let said = nodes.iter().map(|node| reply(node).map_or(Said::Blank, |it| Said::Value(it, None))).collect();
    let table = Table { nodes, requests, said, shows_overlap: true, ..Table::default() };
    let (short, cause) = match case.result {
        Outcome::Fresh => ("Fresh", format!("{}: the quorums overlap", case.reason(view))),
        Outcome::Stale => ("Can be stale", format!("{}: no node is in both", case.reason(view))),
        Outcome::Unavailable => ("Fails", case.reason(view)),
    };
    let is_alarm = case.result != Outcome::Fresh;
    let sign = if is_alarm { "✕ " } else { "" };
    let heading = Heading {
        wordings: [case.headline(), short].map(|label| format!("{sign}{}", view.word(label))).into(),
        is_alarm,

        cause: if super::are_counts(view) { cause } else { case.reason(view) },
    };
    let tables = (case.result != Outcome::Unavailable).then(|| [table.clone(), table]);
    let notes =
        entries::other_names(view, |node| tables.is_some() && case.replicas.contains(&node), Parts::NONE);
    Panel { heading: Some(heading), tables, diagrams: Vec::new(), notes }
}

/// The cards of the writer, at the put's coordinator, and of the reader, at the get's coordinator. `None` if the requests fail.
fn racing_clients(view: &View<'_>, case: &Case, roles: &Roles) -> Option<[Client; 2]> {
    let key = text::typed(&text::clipped(key(view).as_str(), clients::LETTERS));
    let new = roles.chip(view, Age::New, clients::LETTERS);
    let got = roles.chip(view, case.returned(), clients::LETTERS);
    let is_stale = case.result == Outcome::Stale;
    let client = |name: &str, via: NodeId, cards: [Vec<Line>; 3], is_alarm: bool| Client {
        name: name.to_owned(),
        label: label::client(view, name),
        request: None,
        via,
        walls: Vec::new(),
        forms: cards.map(|lines| Form { first: lines.clone(), now: lines.clone(), last: lines }).into(),
        is_answered: true,
        is_alarm,
        is_aside: false,
    };
    let ok = || Line::Answer(view.word("ok"));
    let puts = [
        vec![Line::Request(view.say("put {key} = {value}", &[&key, &text::typed(&new)])), ok()],
        vec![Line::Request(view.say("put {value}", &[&prose::set_apart(&new)])), ok()],
        vec![ok()],
    ];
    let get = || Line::Request(view.say("get {key}", &[&key]));
    let gets = if is_stale {
        let answer = format!("✕ {got}");
        let misses = view.say("misses {value}", &[&prose::set_apart(&new)]);
        [
            vec![get(), Line::Answer(format!("✕ {}, {misses}", in_sentence(view, &got)))],
            vec![get(), Line::Answer(answer.clone()), Line::Remark(misses)],
            vec![Line::Answer(answer)],
        ]
    } else {
        let answer = || Line::Answer(got.clone());
        [vec![get(), answer()], vec![Line::Request(view.word("get")), answer()], vec![answer()]]
    };
    let [writer, reader] = case.coordinators.filter(|_| case.result != Outcome::Unavailable)?;
    Some([client(&roles.writer, writer, puts, false), client(&roles.reader, reader, gets, is_stale)])
}

/// The caption: the assumptions of the worst case, and which replicas the put has not reached yet.
fn caption(view: &View<'_>, case: &Case) -> Sentence {
    let lacking: Vec<NodeId> =
        case.replicas.iter().copied().filter(|node| !case.reached.contains(node)).collect();
    let happens = match case.result {
        Outcome::Unavailable => Case::UNAVAILABLE_ADVICE.to_owned(),
        Outcome::Fresh | Outcome::Stale if lacking.is_empty() => {
            "The put has reached every replica.".to_owned()
        }
        Outcome::Fresh | Outcome::Stale => {
            format!("The put has yet to reach {}.", text::few(view, &lacking))
        }
    };
    case.with_caveats(
        view,
        Sentence::new("What if: the worst order of messages, while no node fails.", happens),
    )
}
