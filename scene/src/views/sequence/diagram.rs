//! Chooses the episodes (requests, handoffs and the like) that fit into a picture of a given size, and lays them out.

use super::arrows::{Arrow, CharLimits, Tone, Wording};
use super::axis::Axis;
use super::bands::{Band, bands};
use super::changes::{Change, History};
use super::choice::Order;
use super::episodes::{self, Episode, Party, Tick, Topic};
use super::labels::Style;
use super::lanes::Lanes;
use crate::draw::parts::is_narrow;
use crate::facts::delivery::repairs;
use crate::facts::timing::Period;
use crate::narration::text;
use crate::story::Beat;
use crate::story::detail::{Detail, Hidden};
use crate::views::callouts;
use crate::{Size, View};
use ringside_core::{NodeId, RequestId, Time};
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, Trace};
use std::ops::Range;

/// The height of the "Not shown" line at the top of the diagram, in pixels.
const HEAD: f64 = 15.0;
/// The most faults that are drawn as bands. The latest ones are kept.
const BANDS: usize = 16;
/// How many of the latest requests are checked for long values and keys. The limit bounds the work on a long run.
const SEARCHED: usize = 64;
/// Below this height in pixels, a picture cannot stack labels, and uses [`Style::FLAT`].
const FLAT_BELOW: f64 = 240.0;
/// Below this width in pixels, a picture prefers more episodes to larger text.
const SMALL_TEXT_BELOW: f64 = 860.0;
/// The fraction of its width that a callout needs on the axis. The rest of its box may overlap the neighbouring columns.
const CALLOUT_SHARE: f64 = 0.7;
/// The character limits for values and keys that apply if none of [`LONGER`] fits.
const SHORT: CharLimits = CharLimits { clients: 16, nodes: 16 };
/// More generous character limits, in the order in which they are tried.
const LONGER: [CharLimits; 4] = [
    CharLimits { clients: text::LONGEST, nodes: text::LONGEST },
    CharLimits { clients: text::LONGEST, nodes: 24 },
    CharLimits { clients: text::LONGEST, ..SHORT },
    CharLimits { clients: 24, ..SHORT },
];

/// The part of a run to show, if the whole run does not fit.
#[derive(Clone, Copy)]
pub(super) enum Window {
    /// The episode with this topic (by default, the latest episode), and then others in the [`Order`] of their importance.
    Latest(Option<Topic>),
    /// Like `Latest`, for a hinted handoff that did harm. Other handoffs are left out, to make space for the
    /// writes that explain the harm.
    Handoff(Topic),
    /// The episodes that begin between two times, as many as fit from the first one on.
    Between(Time, Time),
}

/// The options that decide which parts of a run a diagram shows.
#[derive(Clone, Copy)]
pub(super) struct Options<'s> {
    pub(super) window: Window,
    /// The events at which the story's caption changes. Background episodes are found through them.
    pub(super) beats: &'s [Beat],
    /// The requests that show the run's first violation, such as a stale get and the write that it missed.
    pub(super) violation: &'s [RequestId],
    /// Groups of requests to draw to scale, for comparing latencies. If there are any, no other episode is drawn.
    pub(super) periods: &'s [Period],
    pub(super) hidden: Hidden,
    /// Whether the figure has controls that rerun the story with other settings. The diagram should then show the
    /// same requests in every run.
    pub(super) is_tuned: bool,
}

pub(super) struct Diagram<'a> {
    pub(super) size: Size,
    pub(super) style: Style,
    pub(super) lanes: Lanes<'a>,
    pub(super) axis: Axis,
    /// The arrows, grouped by episode, with the earliest episode first.
    pub(super) arrows: Vec<Arrow<'a>>,
    pub(super) bands: Vec<Band>,
    pub(super) changes: Vec<Change>,
    /// The episodes that are drawn.
    pub(super) topics: Vec<Topic>,
    /// Phrases for what the diagram leaves out, such as `2 earlier requests`.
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
    /// The range of trace positions that the diagram may show.
    limits: Range<u64>,
    wording: Wording,
    /// The times at which callouts appear, each with the width of the callout's box.
    callouts: Vec<(Time, f64)>,
}

/// A candidate layout: which episodes to draw, and how compactly.
#[derive(Clone)]
struct Plan {
    /// The indices of the episodes to draw, in ascending order.
    shown: Vec<usize>,
    style: Style,
    /// Whether each handoff, exchange or transfer is reduced to one arrow per pair of nodes.
    folds: bool,
    /// Whether acks are left out, to make space for the cause of a violation.
    drops_acks: bool,
}

impl Window {
    /// The range of trace positions that a diagram may show.
    pub(super) fn limits(self, trace: &Trace) -> Range<u64> {
        let Self::Between(from, to) = self else { return 0..u64::MAX };
        let first = trace.events().partition_point(|event| event.at < from) as u64 + 1;
        first..trace.events().partition_point(|event| event.at <= to) as u64 + 1
    }
}

impl<'a> Diagram<'a> {
    /// Lays out the diagram. Long values are shortened only if that lets more arrows fit.
    pub(super) fn new(view: &View<'a>, size: Size, options: Options<'_>) -> Self {
        let short = Self::with_char_limits(view, size, options, SHORT);
        let is_long = |op: &Op| {
            let value = if let OpKind::Put(value) = &op.kind { value.as_str() } else { "" };
            [value, op.key.as_str()].iter().any(|words| words.len() > SHORT.nodes)
        };
        if !view.trace().ops().iter().rev().take(SEARCHED).any(is_long) {
            return short;
        }
        let mut longer =
            LONGER.iter().map(|max_chars| Self::with_char_limits(view, size, options, *max_chars));
        longer.find(|long| long.fits() && long.arrows.len() >= short.arrows.len()).unwrap_or(short)
    }

    fn with_char_limits(view: &View<'a>, size: Size, options: Options<'_>, max_chars: CharLimits) -> Self {
        let trace = view.trace();
        let limits = options.window.limits(trace);
        let (topic, position) = match options.window {
            Window::Latest(None) => (None, view.position),
            Window::Latest(Some(topic)) | Window::Handoff(topic) => (Some(topic), topic.start(trace)),
            Window::Between(..) => (None, limits.start),
        };
        let scaled: Vec<Topic> = options
            .periods
            .iter()
            .flat_map(|period| &period.requests)
            .map(|request| Topic::Request(*request))
            .collect();
        let violation = options.violation.iter().map(|request| Topic::Request(*request));
        let wanted: Vec<Topic> = topic.into_iter().chain(violation).chain(scaled.iter().copied()).collect();
        let mut episodes = episodes::near(view, options.beats, position, &wanted);
        episodes.retain(|episode| {
            let is_other_handoff = matches!(episode.topic, Topic::Round(_))
                && matches!(options.window, Window::Handoff(shown) if shown != episode.topic);
            let is_hidden = options.hidden.has(Detail::Background) && episode.is_background(view);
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
            wording: Wording { max_chars, hidden: options.hidden },
            callouts: callouts::moments(view, size),
        };
        if scaled.is_empty() || matches!(options.window, Window::Between(..)) {
            let mut diagram =
                source.lay_out(&source.choose(&Order::of(view, &source.episodes, anchor, options)));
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
        diagram.axis.draw_to_scale(options.periods, &diagram.arrows, diagram.style, diagram.lanes.room());
        diagram
    }

    /// Alternative texts that list what the diagram leaves out, longest first. Each starts with `lead`. Empty if
    /// nothing is left out.
    pub(super) fn omissions(&self, lead: &str) -> Vec<String> {
        let line = |listed: usize| {
            let more = if listed < self.omitted.len() { " and more" } else { "" };
            format!("{lead}: {}{more}", self.omitted[..listed].join(", "))
        };
        (1..=self.omitted.len()).rev().map(line).collect()
    }

    /// Whether the diagram has all of `episodes` and every fault within `limits`, legibly and with nothing cut.
    pub(super) fn shows_whole(&self, view: &View<'a>, episodes: &[Episode<'a>], limits: &Range<u64>) -> bool {
        let is_drawn =
            |band: &Band| self.bands.iter().any(|own| (own.from, &own.nodes) == (band.from, &band.nodes));
        self.fits()
            && self.lanes.are_legible(view)
            && episodes.iter().all(|episode| self.topics.contains(&episode.topic))
            && bands(view).iter().filter(|band| limits.contains(&band.from)).all(is_drawn)
            && self.arrows.iter().all(|arrow| arrow.label.whole().is_none())
    }

    pub(super) fn fits(&self) -> bool {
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
    /// The styles with the largest and the smallest text that suit the picture's size.
    fn styles(&self) -> [Style; 2] {
        match is_narrow(self.size) {
            _ if self.size.height < FLAT_BELOW => [Style::FLAT; 2],
            true => [Style::PHONE; 2],
            false => [Style::ROOMY, Style::TIGHT],
        }
    }

    /// Chooses the episodes to draw, and their style. All episodes are drawn if they fit, folded and in small text if necessary.
    /// Otherwise as many as fit are drawn, the most important first.
    fn choose(&self, order: &Order) -> Plan {
        let [large, small] = self.styles();
        let style = if self.size.width < SMALL_TEXT_BELOW { small } else { large };
        let mut plan = Plan { shown: Vec::new(), style, folds: true, drops_acks: false };
        let causes = order.causes.iter().filter(|_| style != Style::FLAT);
        order.needed.iter().chain(causes).for_each(|index| plan.add(*index));
        let needed = plan.shown.len();
        let has_cause = plan.shown.iter().any(|index| self.episodes[*index].op(self.view).is_none());
        plan.drops_acks =
            has_cause && plan.shown.len() > 1 && !self.fits(&Plan { style: small, ..plan.clone() });
        let plan = self.fill(self.with_sources(plan, &order.sources), &order.wanted);
        let all = Plan { shown: (0..self.episodes.len()).collect(), ..plan };
        let mut better = Vec::new();
        if plan.shown == all.shown {
            let ways = [(large, false), (style, false), (large, true)];
            better.extend(ways.map(|(style, folds)| Plan { style, folds, ..all.clone() }));
        } else if style != small && all.shown.len() <= plan.shown.len() * 2 {
            // Try all episodes in small text, but only if at least half of them fit already: small text never saves more than that.
            better.push(Plan { style: small, ..all });
        }
        if better.is_empty() && plan.shown.len() > needed {
            return plan;
        }
        let smallest = Plan { style: small, ..plan.clone() };
        better.push(plan);
        let has_room_for_callouts = |plan: &&Plan| {
            let mut diagram = self.lay_out(plan);
            diagram.fits() && diagram.axis.width(CALLOUT_SHARE) <= diagram.lanes.right - diagram.lanes.left
        };
        let is_whole = smallest.shown.len() == self.episodes.len();
        let found = better
            .iter()
            .find(has_room_for_callouts)
            .or_else(|| better.iter().find(|plan| !is_whole && self.fits(plan)));
        found.cloned().unwrap_or(smallest)
    }

    /// Adds all `sources` to a plan if they fit, if necessary with the short arrows of a phone.
    fn with_sources(&self, plan: Plan, sources: &[usize]) -> Plan {
        let mut longer = plan.clone();
        sources.iter().for_each(|index| longer.add(*index));
        if longer.shown == plan.shown {
            return plan;
        }
        let tightest = (plan.style != Style::FLAT).then(|| Plan { style: Style::PHONE, ..longer.clone() });
        [longer].into_iter().chain(tightest).find(|longer| self.fits(longer)).unwrap_or(plan)
    }

    /// Adds episodes to a plan, group by group. Each group stops at its first episode that does not fit.
    fn fill(&self, mut plan: Plan, groups: &[Vec<usize>]) -> Plan {
        for group in groups {
            for index in group {
                let mut longer = plan.clone();
                longer.add(*index);
                if longer.shown.len() > plan.shown.len() && !self.fits(&longer) {
                    break;
                }
                plan = longer;
            }
        }
        plan
    }

    fn fits(&self, plan: &Plan) -> bool {
        self.lay_out(plan).fits()
    }

    fn lay_out(&self, plan: &Plan) -> Diagram<'a> {
        let view = self.view;
        let size = self.size;
        let style = plan.style;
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
        let mut lanes = Lanes::new(view, &arrows, self.limits.start, size, 0.0, style);
        if acks > 0 || !self.omitted(plan, &lanes, 0).is_empty() {
            lanes = Lanes::new(view, &arrows, self.limits.start, size, HEAD, style);
        }
        let all = arrows.len();
        arrows.retain(|arrow| lanes.y(arrow.from).and(lanes.y(arrow.to)).is_some());
        let mut omitted = self.omitted(plan, &lanes, all - arrows.len());
        omitted.extend((acks > 0).then(|| text::counted(acks, "ack")));
        let within = self.shown_positions(plan, &arrows);
        let bands = self.bands_within(&within, &lanes);
        let mut ends = Vec::new();
        for band in &bands {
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
        let topics = shown.iter().map(|episode| episode.topic).collect();
        Diagram {
            size,
            style,
            lanes,
            axis,
            arrows,
            bands,
            changes,
            topics,
            omitted,
            hidden: self.wording.hidden,
        }
    }

    /// The trace positions whose faults and callouts are drawn: from the plan's first episode to its last arrow. If no episode is
    /// left out at one end, the range extends to the diagram's limit at that end.
    fn shown_positions(&self, plan: &Plan, arrows: &[Arrow<'_>]) -> Range<u64> {
        let first = plan.shown.first().filter(|first| **first > 0);
        let start = first.map_or(self.limits.start, |first| self.episodes[*first].start);
        let is_cut_short = plan.shown.last().is_some_and(|last| last + 1 < self.episodes.len());
        let last = arrows.iter().map(|arrow| arrow.end.position()).max().filter(|_| is_cut_short);
        start..last.map_or(self.limits.end, |last| last + 1)
    }

    /// The latest faults that overlap a range of trace positions and affect a node with a lane. A fault that ends after the
    /// range is returned without an end.
    fn bands_within(&self, within: &Range<u64>, lanes: &Lanes<'_>) -> Vec<Band> {
        let overlaps = |band: &&Band| band.from < within.end && band.to.is_none_or(|to| to > within.start);
        let has_lane = |band: &&Band| band.nodes.iter().any(|node| lanes.y(Party::Node(*node)).is_some());
        let latest = self.bands.iter().rev().filter(overlaps).filter(has_lane).take(BANDS);
        latest.map(|band| Band { to: band.to.filter(|to| within.contains(to)), ..band.clone() }).collect()
    }

    /// Phrases for what a plan leaves out, such as `2 earlier requests`. `dropped` counts the arrows whose sender
    /// or receiver has no lane.
    fn omitted(&self, plan: &Plan, lanes: &Lanes<'_>, dropped: usize) -> Vec<String> {
        let view = self.view;
        let ops = view.trace().requests();
        let ops = ops.range(..ops.partition_point(|op| op.start_at <= view.end().position));
        let shown = || plan.shown.iter().map(|index| &self.episodes[*index]);
        let before = |position: u64| ops.partition_point(|op| op.start_at < position);
        let earlier = before(shown().next().map_or(self.limits.start, |first| first.start));
        let later = ops.len() - shown().next_back().map_or(earlier, |last| before(last.start + 1));
        let is_shown = |op: &&Op| shown().any(|episode| episode.topic == Topic::Request(op.request));
        let between = ops.range(earlier..ops.len() - later).iter().filter(|op| !is_shown(op));
        let of_workloads = between.clone().filter(|op| !view.shows(op)).count();
        let hidden = |kind: &dyn Fn(&Episode<'_>) -> bool| {
            self.episodes.iter().filter(|episode| kind(episode)).count()
                - shown().filter(|episode| kind(episode)).count()
        };
        let unfolded = shown().filter(|episode| !(plan.folds && episode.is_folded(view)));
        let between: Vec<&Op> = between.filter(|op| view.shows(op)).collect();
        let until = shown().next_back().map_or(0, |last| last.start).min(view.position);
        let requests = [
            omitted_requests(view, until, ops.range(..earlier).iter(), "earlier"),
            omitted_requests(view, until, ops.range(ops.len() - later..).iter(), "later"),
            omitted_requests(view, until, between.into_iter(), "intervening"),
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

    /// Phrases for the data losses that a plan leaves out, worded like their labels: `tombstone collected at B`.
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

/// A phrase for requests that a diagram leaves out: `Bob’s later get`, or `2 later requests`. `None` if there are none. A
/// read repair before the position `until` is named, since its replica would otherwise seem to have changed by itself.
fn omitted_requests<'o>(
    view: &View<'_>,
    until: u64,
    mut requests: impl ExactSizeIterator<Item = &'o Op>,
    when: &str,
) -> Option<String> {
    let count = requests.len();
    let first = requests.next()?;
    Some(if count == 1 && view.shows(first) {
        let has_repaired = repairs(view.trace(), first).iter().any(|(_, at)| *at < until);
        let repair = if has_repaired { " with read repair" } else { "" };
        format!("{}’s {when} {}{repair}", text::client(view.client(&first.client)), first.kind.name())
    } else {
        text::counted(count, &format!("{when} request"))
    })
}
