//! The tally: a table that shows how each replica and each fallback has responded to the request. For a get, it also shows the
//! responses to the put before it. The panel draws it.

mod replies;
pub(in crate::views) mod siblings;

pub(crate) use replies::Said;

use super::clients;
use super::staging::Staging;
use crate::View;
use crate::draw::canvas::Pinned;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Mark, Stroke, cross};
use crate::facts::answer::races_with_later_write;
use crate::facts::tally::{Mishap, Response, Tally};
use crate::narration::{label, text};
use ringside_core::NodeId;
use ringside_core::order::inserted;
use ringside_sim::Op;
use siblings::Listed;
use std::collections::BTreeMap;

/// The most characters of a request in a heading: `put `, and a value of the default length. A longer request shows only its kind.
const LONGEST_REQUEST: usize = clients::LETTERS + 4;
/// The responses in the order in which they are counted and described.
const RESPONSES: [Response; 6] = [
    Response::Counted,
    Response::Late,
    Response::Uncounted,
    Response::Hint,
    Response::Missing,
    Response::Awaited,
];

#[derive(Clone, Default)]
pub(crate) struct Table {
    /// The request's replicas, then its fallbacks, then the further nodes that counted for the write before it.
    pub(crate) nodes: Vec<NodeId>,
    /// The scene's request, preceded by the write that it is compared with if it is a get.
    pub(crate) requests: Vec<Series>,
    /// What each node has said in the scene's request.
    pub(crate) said: Vec<Said>,
    /// The word after each ✕ of the scene's request, such as `cut off`.
    pub(crate) mishaps: BTreeMap<NodeId, String>,
    /// The replica that each fallback stands in for.
    pub(crate) owners: BTreeMap<NodeId, NodeId>,
    /// A line that explains the notation of a clock.
    pub(crate) note: Option<String>,
    /// Whether the nodes that counted for both requests are shaded.
    pub(crate) shows_overlap: bool,
}

/// The responses to one request.
#[derive(Clone)]
pub(crate) struct Series {
    /// The request, such as `put milk`.
    pub(crate) request: String,
    /// The request in the fewest words, such as `put`.
    pub(crate) kind: String,
    /// The consistency level, such as `W = 2`; empty if the figure's author has hidden it.
    pub(crate) level: String,
    /// A response for each node of the table; `None` for a node that has no part in the request.
    pub(crate) cells: Vec<Option<Response>>,
    /// The request and its client, so that callouts about them can point at its heading.
    pub(crate) pins: Vec<Pinned>,
}

impl Series {
    /// Each kind of response that occurs, with its count.
    pub(crate) fn counts(&self) -> impl Iterator<Item = (Response, usize)> {
        let count = |response| self.cells.iter().filter(|cell| **cell == Some(response)).count();
        RESPONSES.into_iter().map(move |response| (response, count(response))).filter(|(_, count)| *count > 0)
    }
}

impl Table {
    /// The table of responses to the scene's request and, for a get, to the write that it is compared with. `None` if there is no
    /// quorum to show.
    pub(crate) fn of<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Self> {
        Self::beside(view, staging, Listed::of(view, staging.request?, staging.hidden).as_ref())
    }

    /// The same with the clock of every reply, for which a layout must have room until the siblings are listed.
    pub(crate) fn widest<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Self> {
        Self::beside(view, staging, None)
    }

    /// The table without the clocks that are `listed` below it.
    fn beside<'a>(view: &View<'a>, staging: &Staging<'a>, listed: Option<&Listed<'_>>) -> Option<Self> {
        let request = staging.request?;
        let own = Tally::of(view, request).filter(|_| !view.has_single_copies())?;
        // A write that was refused has no responses to show.
        let earlier = staging.counterpart(view).filter(|write| write.dot.is_some());
        let earlier = earlier.and_then(|write| Some((write, Tally::of(view, write)?)));
        let tallies = || earlier.iter().map(|(write, tally)| (*write, tally)).chain([(request, &own)]);
        let nodes_of = |tally: &Tally| {
            let fallbacks = tally.fallbacks.iter().map(|fallback| fallback.node);
            tally.replicas.iter().copied().chain(fallbacks).collect::<Vec<_>>()
        };
        let mut nodes = Vec::new();
        // A node that has no part in the get matters only if it counted for the write before it.
        let of_earlier = earlier.iter().flat_map(|(_, tally)| {
            nodes_of(tally).into_iter().filter(|node| tally.response(*node) == Some(Response::Counted))
        });
        for node in nodes_of(&own).into_iter().chain(of_earlier) {
            nodes.extend(Some(node).filter(|node| !nodes.contains(node)));
        }
        let is_one_of_two = match &earlier {
            Some((write, _)) => races_with_later_write(view, request, write),
            None => request.kind.is_write() && staging.other_writer(view).is_some(),
        };
        let series = |(op, tally): (&Op, &Tally)| {
            let kind = view.word(op.kind.name());
            let request =
                if op.kind.is_write() { clients::request(view, op, text::LONGEST) } else { kind.clone() };
            let request = if text::cells(&request) > LONGEST_REQUEST { kind.clone() } else { request };
            Series {
                // If the picture has two writes, the heading "put" alone would not say which is meant, so it keeps the value.
                kind: if is_one_of_two { request.clone() } else { kind },
                request,
                level: level(view, op),
                cells: nodes.iter().map(|node| tally.response(*node)).collect(),
                pins: vec![Pinned::Request(op.request), Pinned::Client(op.client.clone())],
            }
        };
        let requests = tallies().map(series).collect();
        let said = Said::all(view, request, &own, &nodes, staging.hidden, listed);
        let note = replies::restart_note(view, &own, &nodes, &said);
        let mishap =
            |node: &NodeId| Some((*node, mishap(view, request, *node, own.mishap(view, request, *node)?)));
        let mishaps = inserted(nodes.iter().filter_map(mishap).filter(|(_, word)| !word.is_empty()));
        // A replica must not seem to have two fallbacks in the get.
        let of_write = earlier.iter().flat_map(|(_, tally)| &tally.fallbacks);
        let of_write = of_write.filter(|it| own.fallbacks.iter().all(|own| own.owner != it.owner));
        let fallbacks = of_write.chain(&own.fallbacks).filter(|it| !own.replicas.contains(&it.node));
        let owners = inserted(fallbacks.map(|it| (it.node, it.owner)));
        Some(Self { nodes, requests, said, mishaps, owners, note, shows_overlap: !view.selection.quiz })
    }

    pub(crate) fn index_of(&self, node: NodeId) -> Option<usize> {
        self.nodes.iter().position(|own| *own == node)
    }

    /// Whether the rows end with what their nodes store, rather than with replies.
    pub(crate) fn has_stored(&self) -> bool {
        self.said.iter().any(|said| matches!(said, Said::Stored(..)))
    }

    /// Sets the end of a node's row, and adds that row if there is none.
    pub(crate) fn set(&mut self, node: NodeId, said: Said) {
        if let Some(index) = self.index_of(node) {
            self.said[index] = said;
        } else {
            self.nodes.push(node);
            self.said.push(said);
            self.requests.iter_mut().for_each(|series| series.cells.push(None));
        }
    }

    /// Whether a node is shaded, since it counted towards both quorums.
    pub(crate) fn overlaps_at(&self, node: NodeId) -> bool {
        let has_counted =
            |index: usize| self.requests.iter().all(|it| it.cells[index] == Some(Response::Counted));
        self.shows_overlap && self.requests.len() > 1 && self.index_of(node).is_some_and(has_counted)
    }

    /// A sentence for each request and one for the replies, for a text alternative.
    pub(crate) fn describe(&self, view: &View<'_>) -> Vec<String> {
        let sentence = |series: &Series| {
            let clause = |(response, _): (Response, usize)| {
                let cells = self.nodes.iter().zip(&series.cells).filter(|(_, cell)| **cell == Some(response));
                let nodes: Vec<NodeId> = cells.map(|(node, _)| *node).collect();
                format!("{}: {}", description(response), text::nodes(view, &nodes))
            };
            let heading =
                format!("Tally of {}", label::joined([series.request.clone(), series.level.clone()], ", "));
            format!("{}.", label::joined([heading].into_iter().chain(series.counts().map(clause)), "; "))
        };
        let said = self.nodes.iter().zip(&self.said).filter_map(|(node, said)| {
            Some(format!(
                "{}: {}",
                view.name(*node),
                said.describe(view)
                    .or_else(|| self.mishaps.get(node).cloned())
                    .filter(|words| !words.is_empty())?
            ))
        });
        let said = Some(label::joined(said, "; ")).filter(|said| !said.is_empty());
        let notes = said.map(|said| format!("In the tally, {said}")).into_iter().chain(self.note.clone());
        self.requests.iter().map(sentence).chain(notes.map(|note| note + ".")).collect()
    }
}

/// The shading behind a node that counted towards both quorums.
pub(crate) fn shading(rect: Rect) -> Mark {
    rect.plaque().fill(Ink::Text).faded(0.16)
}

/// A request's consistency level, such as `W = 2`; empty if the figure's author has hidden the label of that level.
pub(crate) fn level(view: &View<'_>, op: &Op) -> String {
    let level = label::level(view, view.trace().level(view.setup(), op));
    let letter = if op.kind.is_write() { "W" } else { "R" };
    if level.is_empty() { level } else { format!("{letter} = {level}") }
}

fn mishap(view: &View<'_>, op: &Op, node: NodeId, mishap: Mishap) -> String {
    view.word(match mishap {
        // The ring beside the tally draws the node as it is now.
        Mishap::Down if view.is_up(node) && view.has_word_like("was down", "down") => "was down",
        Mishap::Down => "down",
        Mishap::CutOff => "cut off",
        Mishap::Shed => "shed",
        Mishap::Lost => "lost",
        Mishap::ResponseLost if op.kind.is_write() => "ack lost",
        Mishap::ResponseLost => "reply lost",
    })
}

const fn description(response: Response) -> &'static str {
    match response {
        Response::Counted => "counted",
        Response::Late => "late",
        Response::Uncounted => "did not count",
        Response::Hint => "a hint that does not count",
        Response::Missing => "no response",
        Response::Awaited => "awaited",
    }
}

/// The word that is drawn in place of a response's symbol; `None` if it has none.
pub(crate) fn word(view: &View<'_>, response: Response) -> Option<String> {
    let word = match response {
        Response::Late => view.word("late"),
        Response::Hint => view.word("hint"),
        Response::Counted | Response::Uncounted | Response::Missing | Response::Awaited => return None,
    };
    Some(word).filter(|word| !word.is_empty())
}

/// The symbol for a response: a tick in a disc if it counted, a pale tick if it did not, a cross if none came, and a dashed circle
/// while it is awaited.
pub(crate) fn sign(response: Response, circle: Circle) -> Vec<Mark> {
    let Circle { centre, radius } = circle;
    let tick = Mark::path(
        &[(-0.48, 0.04), (-0.14, 0.4), (0.5, -0.36)].map(|(x, y)| centre.moved(x * radius, y * radius)),
    );
    match response {
        Response::Counted => vec![circle.mark().fill(Ink::Text), tick.line_of(Ink::Ground, 2.0)],
        Response::Late | Response::Uncounted | Response::Hint => vec![tick.line_of(Ink::Muted, 1.3)],
        Response::Missing => cross(centre, radius * 0.42, Ink::Muted, 1.0).to_vec(),
        Response::Awaited => vec![circle.grown(-1.0).mark().stroke(Stroke::dashed(Ink::Muted, 1.2))],
    }
}
