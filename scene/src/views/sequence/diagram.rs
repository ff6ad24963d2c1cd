//! Chooses the episodes that fit a room, and lays them out.

use super::arrows::{Arrow, Letters};
use super::axis::Axis;
use super::bands::{Band, bands};
use super::episodes::{self, Episode, Party, Tick, Topic};
use super::labels::Style;
use super::lanes::Lanes;
use crate::draw::parts::is_narrow;
use crate::narration::text;
use crate::story::Beat;
use crate::{Size, View};
use ringside_core::Time;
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
    /// The latest episodes. If this topic is not among them, the diagram begins with it.
    Latest(Option<Topic>),
    /// Like `Latest`, but without the other handoffs. That leaves room for the writes that explain what this one destroyed.
    Handoff(Topic),
    /// The first episodes that begin between two moments.
    Between(Time, Time),
}

pub(super) struct Diagram<'a> {
    pub(super) size: Size,
    pub(super) style: Style,
    pub(super) lanes: Lanes<'a>,
    pub(super) axis: Axis,
    /// In the order of their episodes.
    pub(super) arrows: Vec<Arrow<'a>>,
    pub(super) bands: Vec<Band>,
    /// What is left out, such as `2 earlier requests`.
    pub(super) omitted: Vec<String>,
}

/// The inputs from which candidate diagrams are laid out.
struct Source<'v, 'a> {
    view: &'v View<'a>,
    size: Size,
    episodes: Vec<Episode<'a>>,
    bands: Vec<Band>,
    /// The positions that may be shown.
    limits: Range<u64>,
    letters: Letters,
}

impl<'a> Diagram<'a> {
    /// Lays out the diagram. Long values are cut only as far as that makes room for more of the story.
    pub(super) fn new(view: &View<'a>, beats: &[Beat], size: Size, window: Window) -> Self {
        let short = Self::with_letters(view, beats, size, window, SHORT);
        let is_long = |op: &Op| {
            let value = if let OpKind::Put(value) = &op.kind { value.as_str() } else { "" };
            [value, op.key.as_str()].iter().any(|words| words.len() > SHORT.nodes)
        };
        if !view.trace().ops.iter().rev().take(64).any(is_long) {
            return short;
        }
        let mut longer = LONGER.iter().map(|letters| Self::with_letters(view, beats, size, window, *letters));
        longer.find(|long| long.fits() && long.arrows.len() >= short.arrows.len()).unwrap_or(short)
    }

    fn with_letters(view: &View<'a>, beats: &[Beat], size: Size, window: Window, letters: Letters) -> Self {
        let trace = view.trace();
        let source = |position, topic, limits: Range<u64>| {
            let mut episodes = episodes::near(view, beats, position, topic);
            episodes.retain(|episode| limits.contains(&episode.start));
            if let Window::Handoff(shown) = window {
                episodes
                    .retain(|episode| episode.topic == shown || !matches!(episode.topic, Topic::Round(_)));
            }
            Source { view, size, episodes, bands: bands(view), limits, letters }
        };
        let topic = match window {
            Window::Latest(topic) => topic,
            Window::Handoff(topic) => Some(topic),
            Window::Between(from, to) => {
                let first = trace.events.partition_point(|event| event.at < from) as u64 + 1;
                let last = trace.events.partition_point(|event| event.at <= to) as u64;
                let source = source(first, None, first..last + 1);
                return source.draw(source.choose(0));
            }
        };
        let latest = source(view.position, topic, 0..u64::MAX);
        let begun = latest.episodes.partition_point(|episode| episode.start <= view.position);
        let chosen = latest.choose(begun.saturating_sub(1));
        let first = latest.episodes.get(chosen.0.start).map_or(0, |episode| episode.start);
        let Some(start) = topic.map(|topic| topic.start(trace)).filter(|start| *start < first) else {
            return latest.draw(chosen);
        };
        let earlier = source(start, topic, start..u64::MAX);
        earlier.draw(earlier.choose(0))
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

impl<'a> Source<'_, 'a> {
    /// Chooses all episodes if they fit, in small text if necessary; otherwise the one at `anchor`, then earlier ones, then later ones.
    fn choose(&self, anchor: usize) -> (Range<usize>, Style) {
        let all = 0..self.episodes.len();
        let (large, small) = match is_narrow(self.size) {
            _ if self.size.height < 240.0 => (Style::FLAT, Style::FLAT),
            true => (Style::PHONE, Style::PHONE),
            false => (Style::ROOMY, Style::TIGHT),
        };
        let style = if self.size.width < 860.0 { small } else { large };
        let fits = |range: &Range<usize>, style| self.lay_out(range, style).fits();
        let mut range = anchor..(anchor + 1).min(all.end);
        while range.start > 0 && fits(&(range.start - 1..range.end), style) {
            range.start -= 1;
        }
        while range.end < all.end && fits(&(range.start..range.end + 1), style) {
            range.end += 1;
        }
        // Small text cannot double the number of episodes that fit, so it is tried only if at least half fit already.
        if style != small && range != all && all.end <= range.len() * 2 && fits(&all, small) {
            return (all, small);
        }
        let style = if range == all { large } else { style };
        let fitting = style == small || fits(&range, style);
        (range, if fitting { style } else { small })
    }

    fn lay_out(&self, range: &Range<usize>, style: Style) -> Diagram<'a> {
        let (view, size, shown) = (self.view, self.size, &self.episodes[range.clone()]);
        let mut arrows: Vec<Arrow<'a>> =
            shown.iter().flat_map(|episode| episode.arrows(view, self.letters)).cloned().collect();
        let mut lanes = Lanes::new(view, &arrows, size, 0.0, style);
        if !self.omitted(shown, &lanes, 0).is_empty() {
            lanes = Lanes::new(view, &arrows, size, HEAD, style);
        }
        let all = arrows.len();
        arrows.retain(|arrow| lanes.y(arrow.from).and(lanes.y(arrow.to)).is_some());
        let omitted = self.omitted(shown, &lanes, all - arrows.len());
        // Show faults from the first episode to the last arrow, and beyond those where the diagram reaches an end of the story.
        let first = shown.first().filter(|_| range.start > 0).map_or(self.limits.start, |first| first.start);
        let last =
            arrows.iter().map(|arrow| arrow.end.position()).max().filter(|_| range.end < self.episodes.len());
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
        let axis = Axis::new(view.trace(), &arrows, &ends, &lanes, style);
        Diagram { size, style, lanes, axis, arrows, bands, omitted }
    }

    fn draw(&self, (range, style): (Range<usize>, Style)) -> Diagram<'a> {
        let mut diagram = self.lay_out(&range, style);
        diagram.axis.spread(diagram.lanes.left, diagram.lanes.right.max(diagram.lanes.left + 1.0));
        diagram
    }

    /// What a diagram of these episodes leaves out, if `dropped` of their arrows have no lanes.
    fn omitted(&self, shown: &[Episode<'_>], lanes: &Lanes<'_>, dropped: usize) -> Vec<String> {
        let ops = self.view.trace().requests();
        let before = |position: u64| ops.partition_point(|op| op.start_at < position);
        let earlier = before(shown.first().map_or(self.limits.start, |first| first.start));
        let later = ops.len() - shown.last().map_or(earlier, |last| before(last.start + 1));
        let requests = shown.iter().filter(|episode| matches!(episode.topic, Topic::Request(_))).count();
        let hidden = |kind: fn(&Topic) -> bool| {
            let count =
                |episodes: &[Episode<'_>]| episodes.iter().filter(|episode| kind(&episode.topic)).count();
            count(&self.episodes) - count(shown)
        };
        let counts = [
            (earlier, "earlier request"),
            (later, "later request"),
            (ops.len() - earlier - later - requests, "workload request"),
            (hidden(|topic| matches!(topic, Topic::Rebalance(_))), "membership change"),
            (hidden(|topic| matches!(topic, Topic::Exchange(_))), "Merkle exchange"),
            (shown.iter().map(Episode::omitted).sum::<usize>() + dropped, "message"),
            (lanes.hidden_nodes, "node"),
            (lanes.hidden_clients, "client"),
        ];
        counts
            .iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, noun)| text::counted(*count, noun))
            .collect()
    }
}
