//! Chooses the episodes that fit a room, and lays them out.

use super::arrows::{Arrow, Letters, Tone, Wording};
use super::axis::Axis;
use super::bands::{Band, bands};
use super::changes::{Change, History};
use super::choice::Order;
use super::episodes::{self, Episode, Party, Tick, Topic};
use super::labels::Style;
use super::lanes::Lanes;
use crate::draw::parts::is_narrow;
use crate::facts::timing::Period;
use crate::narration::text;
use crate::story::Beat;
use crate::story::detail::{Detail, Hidden};
use crate::views::callouts;
use crate::{Size, View};
use ringside_core::{NodeId, RequestId, Time};
use ringside_sim::Op;
use ringside_sim::trace::OpKind;
use std::ops::Range;

/// The height of the line that says what is left out, in pixels.
const HEAD: f64 = 15.0;
/// The most bands that are drawn: the latest ones.
const BANDS: usize = 16;
/// The character limits for values: `SHORT` is always allowed, and those in `LONGER` are tried first.
const SHORT: Letters = Letters { clients: 16, nodes: 16 };
const LONGER: [Letters; 4] = [
    Letters { clients: text::LONGEST, nodes: text::LONGEST },
    Letters { clients: text::LONGEST, nodes: 24 },
    Letters { clients: text::LONGEST, ..SHORT },
    Letters { clients: 24, ..SHORT },
];

/// The part of a story to show, if the whole does not fit.
#[derive(Clone, Copy)]
pub(super) enum Window {
    /// This topic or else the latest episode, and what [`Order`] puts next.
    Latest(Option<Topic>),
    /// Like `Latest`, but without the other handoffs. That leaves room for the writes that explain what this one destroyed.
    Handoff(Topic),
    /// The first episodes that begin between two moments.
    Between(Time, Time),
}

/// What a diagram is to show of its run.
#[derive(Clone, Copy)]
pub(super) struct Brief<'s> {
    pub(super) window: Window,
    pub(super) beats: &'s [Beat],
    /// The requests of the first violation.
    pub(super) point: &'s [RequestId],
    /// The requests that are drawn to scale, in place of all else.
    pub(super) periods: &'s [Period],
    pub(super) hidden: Hidden,
    /// Whether a reader compares the story under several choices, and so needs the same requests in each picture.
    pub(super) is_tuned: bool,
}

pub(super) struct Diagram<'a> {
    pub(super) size: Size,
    pub(super) style: Style,
    pub(super) lanes: Lanes<'a>,
    pub(super) axis: Axis,
    /// In the order of their episodes.
    pub(super) arrows: Vec<Arrow<'a>>,
    pub(super) bands: Vec<Band>,
    pub(super) changes: Vec<Change>,
    /// What is left out, such as `2 earlier requests`.
    pub(super) omitted: Vec<String>,
    pub(super) hidden: Hidden,
}

/// The inputs from which candidate diagrams are laid out.
struct Source<'v, 'a> {
    view: &'v View<'a>,
    size: Size,
    episodes: Vec<Episode<'a>>,
    bands: Vec<Band>,
    settings: History,
    /// The positions that may be shown.
    limits: Range<u64>,
    wording: Wording,
    /// The moments at which callouts begin, each with the width of its box.
    callouts: Vec<(Time, f64)>,
}

/// One way to draw some episodes.
#[derive(Clone)]
struct Plan {
    /// Their indices, in order.
    shown: Vec<usize>,
    style: Style,
    folds: bool,
    /// Whether it leaves out the acks, so that the cause of a violation has room.
    drops_acks: bool,
}

impl<'a> Diagram<'a> {
    /// Lays out the diagram. Long values are cut only as far as that makes room for more of the story.
    pub(super) fn new(view: &View<'a>, size: Size, brief: Brief<'_>) -> Self {
        let short = Self::with_letters(view, size, brief, SHORT);
        let is_long = |op: &Op| {
            let value = if let OpKind::Put(value) = &op.kind { value.as_str() } else { "" };
            [value, op.key.as_str()].iter().any(|words| words.len() > SHORT.nodes)
        };
        if !view.trace().ops.iter().rev().take(64).any(is_long) {
            return short;
        }
        let mut longer = LONGER.iter().map(|letters| Self::with_letters(view, size, brief, *letters));
        longer.find(|long| long.fits() && long.arrows.len() >= short.arrows.len()).unwrap_or(short)
    }

    fn with_letters(view: &View<'a>, size: Size, brief: Brief<'_>, letters: Letters) -> Self {
        let trace = view.trace();
        let (topic, position, limits) = match brief.window {
            Window::Latest(None) => (None, view.position, 0..u64::MAX),
            Window::Latest(Some(topic)) | Window::Handoff(topic) => {
                (Some(topic), topic.start(trace), 0..u64::MAX)
            }
            Window::Between(from, to) => {
                let first = trace.events.partition_point(|event| event.at < from) as u64 + 1;
                let last = trace.events.partition_point(|event| event.at <= to) as u64;
                (None, first, first..last + 1)
            }
        };
        let scaled: Vec<Topic> = brief
            .periods
            .iter()
            .flat_map(|period| &period.requests)
            .map(|request| Topic::Request(*request))
            .collect();
        let point = brief.point.iter().map(|request| Topic::Request(*request));
        let wanted: Vec<Topic> = topic.into_iter().chain(point).chain(scaled.iter().copied()).collect();
        let mut episodes = episodes::near(view, brief.beats, position, &wanted);
        episodes.retain(|episode| {
            let is_other_handoff = matches!((brief.window, episode.topic), (Window::Handoff(shown), Topic::Round(_)) if shown != episode.topic);
            let is_hidden = brief.hidden.has(Detail::Background) && episode.is_background(view);
            limits.contains(&episode.start) && !is_other_handoff && !is_hidden
        });
        let latest = episodes.partition_point(|episode| episode.start <= position).saturating_sub(1);
        let anchor = episodes.iter().position(|episode| Some(episode.topic) == topic).unwrap_or(latest);
        let source = Source {
            view,
            size,
            episodes,
            bands: bands(view),
            settings: History::of(view),
            limits,
            wording: Wording { letters, hidden: brief.hidden },
            callouts: callouts::moments(view, size),
        };
        if scaled.is_empty() || matches!(brief.window, Window::Between(..)) {
            let mut diagram =
                source.lay_out(&source.choose(&Order::of(view, &source.episodes, anchor, brief)));
            diagram.axis.spread(diagram.lanes.room());
            return diagram;
        }
        let shown =
            (0..source.episodes.len()).filter(|index| scaled.contains(&source.episodes[*index].topic));
        let mut diagram = source.lay_out(&Plan {
            shown: shown.collect(),
            style: source.styles()[0],
            folds: false,
            drops_acks: false,
        });
        diagram.axis.draw_to_scale(brief.periods, &diagram.arrows, diagram.style, diagram.lanes.room());
        diagram
    }

    /// Wordings of what is left out, after `lead`, longest first. Empty if the diagram is complete.
    pub(super) fn omissions(&self, lead: &str) -> Vec<String> {
        let line = |listed: usize| {
            let more = if listed < self.omitted.len() { " and more" } else { "" };
            format!("{lead}: {}{more}", self.omitted[..listed].join(", "))
        };
        (1..=self.omitted.len()).rev().map(line).collect()
    }

    fn fits(&self) -> bool {
        self.lanes.complete && self.axis.needed <= self.lanes.right - self.lanes.left
    }
}

impl Plan {
    fn add(&mut self, episode: usize) {
        if let Err(at) = self.shown.binary_search(&episode) {
            self.shown.insert(at, episode);
        }
    }
}

impl<'a> Source<'_, 'a> {
    /// The largest and the smallest text for the room.
    fn styles(&self) -> [Style; 2] {
        match is_narrow(self.size) {
            _ if self.size.height < 240.0 => [Style::FLAT; 2],
            true => [Style::PHONE; 2],
            false => [Style::ROOMY, Style::TIGHT],
        }
    }

    /// Chooses all episodes if they fit, folded and in small text if necessary, and otherwise as many as fit, in their order.
    fn choose(&self, order: &Order) -> Plan {
        let [large, small] = self.styles();
        let style = if self.size.width < 860.0 { small } else { large };
        let fits = |plan: &Plan| self.lay_out(plan).fits();
        let mut plan = Plan { shown: Vec::new(), style, folds: true, drops_acks: false };
        let causes = order.causes.iter().filter(|_| style != Style::FLAT);
        order.needed.iter().chain(causes).for_each(|index| plan.add(*index));
        let needed = plan.shown.len();
        let has_cause = plan.shown.iter().any(|index| self.episodes[*index].op(self.view).is_none());
        plan.drops_acks = has_cause && plan.shown.len() > 1 && !fits(&Plan { style: small, ..plan.clone() });
        for group in &order.wanted {
            for index in group {
                let mut longer = plan.clone();
                longer.add(*index);
                if longer.shown.len() > plan.shown.len() && !fits(&longer) {
                    break;
                }
                plan = longer;
            }
        }
        let all = Plan { shown: (0..self.episodes.len()).collect(), ..plan };
        let mut better = Vec::new();
        if plan.shown == all.shown {
            let ways = [(large, false), (style, false), (large, true)];
            better.extend(ways.map(|(style, folds)| Plan { style, folds, ..all.clone() }));
        } else if style != small && all.shown.len() <= plan.shown.len() * 2 {
            // Small text cannot double the number of episodes that fit.
            better.push(Plan { style: small, ..all });
        }
        if better.is_empty() && plan.shown.len() > needed {
            return plan;
        }
        let smallest = Plan { style: small, ..plan.clone() };
        better.push(plan);
        // A box may reach a little over its neighbours.
        let has_room_for_callouts = |plan: &&Plan| {
            let mut diagram = self.lay_out(plan);
            diagram.fits() && diagram.axis.width(0.7) <= diagram.lanes.right - diagram.lanes.left
        };
        let is_whole = smallest.shown.len() == self.episodes.len();
        let found = better
            .iter()
            .find(has_room_for_callouts)
            .or_else(|| better.iter().find(|plan| !is_whole && fits(plan)));
        found.cloned().unwrap_or(smallest)
    }

    fn lay_out(&self, plan: &Plan) -> Diagram<'a> {
        let (view, size, style) = (self.view, self.size, plan.style);
        let shown: &[&Episode<'a>] =
            &plan.shown.iter().map(|index| &self.episodes[*index]).collect::<Vec<_>>();
        let mut arrows: Vec<Arrow<'a>> = Vec::new();
        for episode in shown {
            let own = if plan.folds {
                episode.folded(view, self.wording)
            } else {
                episode.arrows(view, self.wording)
            };
            arrows.extend_from_slice(own);
        }
        let with_acks = arrows.len();
        arrows.retain(|arrow| !plan.drops_acks || arrow.label.tone != Tone::Ack);
        let acks = with_acks - arrows.len();
        let mut lanes = Lanes::new(view, &arrows, size, 0.0, style);
        if acks > 0 || !self.omitted(plan, &lanes, 0).is_empty() {
            lanes = Lanes::new(view, &arrows, size, HEAD, style);
        }
        let all = arrows.len();
        arrows.retain(|arrow| lanes.y(arrow.from).and(lanes.y(arrow.to)).is_some());
        let mut omitted = self.omitted(plan, &lanes, all - arrows.len());
        omitted.extend((acks > 0).then(|| text::counted(acks, "ack")));
        // Show faults from the first episode to the last arrow, and beyond those where the diagram reaches an end of the story.
        let first =
            shown.first().filter(|_| plan.shown[0] > 0).map_or(self.limits.start, |first| first.start);
        let is_cut_short = plan.shown.last().is_some_and(|last| last + 1 < self.episodes.len());
        let last = arrows.iter().map(|arrow| arrow.end.position()).max().filter(|_| is_cut_short);
        let within = first..last.map_or(self.limits.end, |last| last + 1);
        let meets = |band: &&Band| band.from < within.end && band.to.is_none_or(|to| to > first);
        let has_lane = |band: &&Band| band.nodes.iter().any(|node| lanes.y(Party::Node(*node)).is_some());
        let mut bands: Vec<Band> =
            self.bands.iter().rev().filter(meets).filter(has_lane).take(BANDS).cloned().collect();
        let mut ends = Vec::new();
        for band in &mut bands {
            band.to = band.to.filter(|to| within.contains(to));
            let from = Some(band.from).filter(|from| within.contains(from));
            ends.extend(from.or(band.to).map(|from| (Tick::at(from), Tick::at(band.to.unwrap_or(from)))));
        }
        let change = |two: &[&Episode<'_>]| self.settings.between(view, two[0].start, two[1].start);
        let changes: Vec<Change> = shown.windows(2).filter_map(change).collect();
        let mut axis = Axis::new(view.trace(), &arrows, &ends, &changes, &lanes, style);
        for (moment, width) in &self.callouts {
            let position = view.recording.position_at(*moment);
            if within.contains(&position) {
                axis.add_callout(position, *moment, *width, style);
            }
        }
        Diagram { size, style, lanes, axis, arrows, bands, changes, omitted, hidden: self.wording.hidden }
    }

    /// What a diagram leaves out, if `dropped` of its arrows have no lanes.
    fn omitted(&self, plan: &Plan, lanes: &Lanes<'_>, dropped: usize) -> Vec<String> {
        let (view, ops) = (self.view, self.view.trace().requests());
        let shown = || plan.shown.iter().map(|index| &self.episodes[*index]);
        let before = |position: u64| ops.partition_point(|op| op.start_at < position);
        let earlier = before(shown().next().map_or(self.limits.start, |first| first.start));
        let later = ops.len() - shown().next_back().map_or(earlier, |last| before(last.start + 1));
        let is_shown = |op: &&Op| shown().any(|episode| episode.topic == Topic::Request(op.request));
        let between = ops[earlier..ops.len() - later].iter().filter(|op| !is_shown(op));
        let of_workloads = between.clone().filter(|op| op.is_of_workload()).count();
        let hidden = |kind: &dyn Fn(&Episode<'_>) -> bool| {
            self.episodes.iter().filter(|episode| kind(episode)).count()
                - shown().filter(|episode| kind(episode)).count()
        };
        let unfolded = shown().filter(|episode| !(plan.folds && episode.is_folded(view)));
        let between: Vec<&Op> = between.filter(|op| !op.is_of_workload()).collect();
        let requests = [
            omitted_requests(ops[..earlier].iter(), "earlier"),
            omitted_requests(ops[ops.len() - later..].iter(), "later"),
            omitted_requests(between.into_iter(), "intervening"),
        ];
        let counts = [
            (of_workloads, "workload request"),
            (hidden(&|episode| matches!(episode.topic, Topic::Rebalance(_))), "membership change"),
            (hidden(&|episode| matches!(episode.topic, Topic::Exchange(_))), "anti-entropy exchange"),
            (
                hidden(&|episode| matches!(episode.topic, Topic::Round(_)) && episode.is_background(view)),
                "handoff",
            ),
            (unfolded.map(Episode::omitted).sum::<usize>() + dropped, "message"),
            (lanes.hidden_nodes, "node"),
            (lanes.hidden_clients, "client"),
        ];
        let counts =
            counts.iter().filter(|(count, _)| *count > 0).map(|(count, noun)| text::counted(*count, noun));
        requests.into_iter().flatten().chain(self.omitted_losses(plan)).chain(counts).collect()
    }

    /// The losses of data that a diagram leaves out, in the words that it would have for them: `tombstone collected at B`.
    fn omitted_losses(&self, plan: &Plan) -> Vec<String> {
        let hidden = self.episodes.iter().enumerate().filter(|(index, _)| !plan.shown.contains(index));
        let losses = hidden.filter(|(_, episode)| matches!(episode.topic, Topic::Loss(_)));
        let mut kinds: Vec<(&str, Vec<NodeId>)> = Vec::new();
        for arrow in losses.flat_map(|(_, episode)| episode.arrows(self.view, self.wording)) {
            let Party::Node(node) = arrow.from else { continue };
            match kinds.iter_mut().find(|(words, _)| *words == arrow.label.words) {
                Some((_, nodes)) => nodes.extend(Some(node).filter(|node| !nodes.contains(node))),
                None => kinds.push((&arrow.label.words, vec![node])),
            }
        }
        kinds.iter().map(|(words, nodes)| format!("{words} at {}", text::few(self.view, nodes))).collect()
    }
}

/// Requests that a diagram leaves out: `Bob’s later get`, or `2 later requests`. `None` if there are none.
fn omitted_requests<'o>(mut requests: impl ExactSizeIterator<Item = &'o Op>, when: &str) -> Option<String> {
    let count = requests.len();
    let first = requests.next()?;
    Some(if count == 1 && !first.is_of_workload() {
        format!("{}’s {when} {}", text::client(&first.client), first.kind.name())
    } else {
        text::counted(count, &format!("{when} request"))
    })
}
