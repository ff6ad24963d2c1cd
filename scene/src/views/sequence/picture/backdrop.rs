//! The background of the diagram: bands for faults, bars for changes of settings, cuts in the axis for idle time, and time labels.

use super::{ARROW, Labels, Picture};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::Shape;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::placer::ANY_LINES;
use crate::narration::text;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::bands::{Band, Fault};
use crate::views::sequence::changes::Change;
use crate::views::sequence::diagram::Diagram;
use crate::views::sequence::episodes::{Party, Tick};
use crate::views::sequence::labels::{LINE, Style};
use ringside_core::order::by_number;
use ringside_core::{NodeId, Span};
use ringside_sim::Loss;
use std::collections::BTreeMap;

impl Picture<'_, '_> {
    /// Half the height of a fault's band on a lane, in pixels.
    pub(super) fn half_band_height(&self) -> f64 {
        (self.diagram.lanes.step * 0.36).min(9.0)
    }

    /// The x coordinates of the left and right edge of a fault's band. During a quiz question, a future end of the
    /// fault is not revealed.
    fn edges(&self, band: &Band) -> (f64, f64) {
        let Diagram { lanes, axis, .. } = self.diagram;
        let to = band.to.filter(|to| *to <= self.view.position || !self.view.selection.quiz);
        (axis.x(Tick::at(band.from)).max(lanes.left), to.map_or(lanes.right, |to| axis.x(Tick::at(to))))
    }

    /// The y coordinate of the *wall*, a single dashed line that shows a partition. `None` unless the band is a partition of several
    /// nodes whose lanes are all above, or all below, those of the other nodes.
    fn wall(&self, band: &Band) -> Option<f64> {
        let lanes = &self.diagram.lanes;
        if band.fault != Fault::Partition || band.nodes.len() < 2 {
            return None;
        }
        let nodes: Vec<NodeId> = lanes.nodes().collect();
        let mut borders =
            nodes.windows(2).filter(|two| band.nodes.contains(&two[0]) != band.nodes.contains(&two[1]));
        let above = borders.next().filter(|_| borders.next().is_none())?[0];
        Some(lanes.y(Party::Node(above))? + lanes.step / 2.0)
    }

    /// If this message is lost to a partition that is drawn as a dashed line between two lanes: the left end of that line.
    pub(super) fn wall_before(&self, arrow: &Arrow<'_>) -> Option<Point> {
        let Role::Message(message) = arrow.role else { return None };
        let fate = message.fate.filter(|fate| fate.lost == Some(Loss::Cut) && self.is_lost(message))?;
        let stands =
            |band: &&Band| band.from <= fate.position && band.to.is_none_or(|to| fate.position <= to);
        self.diagram
            .bands
            .iter()
            .filter(stands)
            .find_map(|band| Some(Point::new(self.edges(band).0, self.wall(band)?)))
    }

    /// The boxes of the faults' bands: one on each affected lane, or a single one for a partition that is drawn between two lanes.
    pub(super) fn bands(&self) -> Vec<(&Band, Rect)> {
        let mut boxes = Vec::new();
        for band in &self.diagram.bands {
            let (from, to) = self.edges(band);
            let size = Size::new((to - from).max(2.0), self.half_band_height() * 2.0);
            if let Some(y) = self.wall(band) {
                boxes.push((band, Rect::new(Point::new(from + size.width / 2.0, y), size)));
                continue;
            }
            let lanes = band.nodes.iter().filter_map(|node| self.diagram.lanes.y(Party::Node(*node)));
            boxes.extend(lanes.map(|y| (band, Rect::new(Point::new(from + size.width / 2.0, y), size))));
        }
        boxes
    }

    /// The shading for each partition that has begun. A partition affects all nodes, so the shading covers all lanes.
    pub(super) fn partitions(&self) -> Vec<Mark> {
        let lanes = &self.diagram.lanes;
        let top = lanes.top - self.half_band_height();
        let bottom = lanes.bottom() + self.half_band_height();
        let shade = |band: &Band| {
            let (from, to) = self.edges(band);
            let corners = [(from, top), (to, top), (to, bottom), (from, bottom)];
            Mark::polygon(&corners.map(|(x, y)| Point::new(x, y))).fill(Ink::Shade).faded(0.5)
        };
        let shown = |band: &&Band| band.fault == Fault::Partition && band.from <= self.view.position;
        self.diagram.bands.iter().filter(shown).map(shade).collect()
    }

    pub(super) fn draw_bands(&self, canvas: &mut Canvas) {
        for (band, rect) in self.bands().into_iter().filter(|(band, _)| band.from <= self.view.position) {
            if band.fault == Fault::Timing {
                canvas.underlay([rect.midline().mark().line_of(Ink::Hair, 5.0)]);
                continue;
            }
            if self.wall(band).is_some() {
                canvas.underlay([rect.midline().mark().stroke(Stroke::dashed(Ink::Text, 2.2))]);
                continue;
            }
            let corners = rect.corners();
            let side = |side: usize| Mark::line(corners[side], corners[(side + 1) % 4]);
            canvas.underlay([rect.polygon().fill(Ink::Shade)]);
            canvas.underlay((0..4).map(|index| side(index).stroke(Stroke::dashed(Ink::Muted, 1.0))));
        }
    }

    pub(super) fn label_bands(&self, labels: &mut Labels<'_>) {
        let lettering = Lettering::plain((self.half_band_height() * 2.0 - 5.2).clamp(10.0, 12.0));
        // One partition has one word for all its lanes: that which its first lane has room for.
        let mut chosen: BTreeMap<u64, bool> = BTreeMap::new();
        for (band, rect) in self.bands() {
            let is_shortest = |words: &String| band.words.last() == Some(words);
            let agrees = |words: &&String| chosen.get(&band.from).is_none_or(|it| *it == is_shortest(words));
            let wordings: Vec<&String> = band.words.iter().filter(agrees).collect();
            // A shorter label is better than one that interrupts an arrow.
            let mut tries = [ARROW, ANY_LINES]
                .into_iter()
                .flat_map(|limit| wordings.iter().map(move |words| (limit, words)));
            let text = tries.find_map(|(limit, words)| {
                // Try places from the right, since most messages are lost near the start of a fault. For a slow node or a clock
                // skew, try from the left, since messages to a slow node arrive late.
                let free = Some((rect.size.width - lettering.width(words)) / 2.0 - 7.0)
                    .filter(|free| *free >= -5.0)?;
                let side = if band.fault == Fault::Timing { -1.0 } else { 1.0 };
                let places = [1.0, 0.5, 0.0, -0.5, -1.0]
                    .map(|part| rect.centre.moved(free.max(0.0) * part * side, 0.0));
                labels.write(&places, words, lettering, Ink::Muted, limit)
            });
            // A crowded band has its shortest label just above or below it.
            let text = text.or_else(|| {
                let beside = rect.size.height.midpoint(lettering.size) + 1.0;
                let along = |down: f64| {
                    [0.35, 0.15, -0.1, -0.3].map(|part| rect.centre.moved(rect.size.width * part, down))
                };
                // The shade of a partition covers all lanes, so its label may also stand at their edges.
                let lanes = &self.diagram.lanes;
                let edges = [lanes.bottom() + beside, lanes.top - beside].map(|y| y - rect.centre.y);
                let edges = edges.into_iter().filter(|_| band.fault == Fault::Partition);
                labels.write(
                    &[-beside, beside].into_iter().chain(edges).flat_map(along).collect::<Vec<_>>(),
                    wordings.last()?,
                    lettering,
                    Ink::Muted,
                    ANY_LINES,
                )
            });
            if let Some(Mark { shape: Shape::Text { text, .. }, .. }) = &text {
                chosen.insert(band.from, is_shortest(text));
            }
            labels.marks.extend(text.filter(|_| band.from <= self.view.position));
        }
    }

    /// The vertical bar that marks a change of settings. It crosses all lanes, because settings apply to all nodes.
    fn bar(&self, change: &Change) -> Segment {
        let Diagram { lanes, axis, .. } = self.diagram;
        let x = axis.x_between_episodes(change.tick);
        Segment::new(Point::new(x, lanes.top), Point::new(x, lanes.bottom()))
    }

    pub(super) fn draw_changes(&self, canvas: &mut Canvas) {
        let made = self.diagram.changes.iter().filter(|change| self.has_reached(change.tick));
        canvas.underlay(made.map(|change| self.bar(change).mark().line_of(Ink::Hair, 4.0)));
    }

    pub(super) fn label_changes(&self, labels: &mut Labels<'_>) {
        let Diagram { lanes, style, changes, .. } = self.diagram;
        // Try the gaps between the middle lanes first, since the labels of clients take up the outer lanes.
        let mut gaps: Vec<usize> = (1..lanes.parties.len()).collect();
        by_number(&mut gaps, |gap| (2 * gap).abs_diff(lanes.parties.len() + 1) as u64);
        for change in changes {
            let top = self.bar(change).from;
            let places: Vec<Point> =
                gaps.iter().map(|gap| top.moved(0.0, (*gap as f64 - 0.5) * lanes.step)).collect();
            let taken = labels.take(&places, change.label_size(*style), None, ANY_LINES);
            let Some(rect) = taken.filter(|_| self.has_reached(change.tick)) else { continue };
            for (row, line) in (0..).zip(&change.lines) {
                let at = Point::new(top.x, rect.top() + (f64::from(row) + 0.5) * style.size * LINE);
                labels.marks.push(Mark::text(at, line, Change::lettering(*style), Ink::Text));
            }
        }
    }

    /// For each visible cut in the axis: its x coordinate, the idle time that it replaces, and the trace position before it.
    pub(super) fn cuts(&self) -> Vec<(f64, Span, u64)> {
        let mut cuts: Vec<_> = self.diagram.axis.cuts().collect();
        cuts.retain(|(.., position)| *position < self.view.position || !self.view.selection.quiz);
        cuts
    }

    pub(super) fn draw_cuts(&self, canvas: &mut Canvas) {
        let lanes = &self.diagram.lanes;
        let top = lanes.top - 5.0;
        let bottom = lanes.bottom() + 8.0;
        for (x, ..) in self.cuts() {
            let corners =
                [(-4.0, top), (-4.0, bottom), (4.0, bottom), (4.0, top)].map(|(by, y)| Point::new(x + by, y));
            let edges = [Mark::line(corners[0], corners[1]), Mark::line(corners[3], corners[2])];
            canvas.underlay([Mark::polygon(&corners).fill(Ink::Ground)]);
            canvas.underlay(edges.map(|edge| edge.stroke(Stroke::dashed(Ink::Hair, 1.2))));
        }
    }

    /// Writes the time labels below the lanes: the idle time of each cut, and the scale of an axis that is to scale. Requests get no
    /// start time, since a reader would mistake that for their latency.
    pub(super) fn label_times(&self, labels: &mut Labels<'_>) {
        let Diagram { lanes, style, axis, .. } = self.diagram;
        let below_client = matches!(lanes.parties.last(), Some(Party::Client(_))) && *style != Style::FLAT;
        let least = lanes.bottom() + style.size * if below_client { 2.7 } else { 1.5 };
        // If the picture is high enough, the time labels move down to leave a row for the labels of the last lane, and may use two
        // rows. On a phone, that space is left to the callouts.
        let has_callouts = !self.view.recording.file().look().callouts.is_empty();
        let lowest = if has_callouts && *style == Style::PHONE {
            least
        } else {
            self.diagram.size.height - style.size * 0.7
        };
        let y = (lanes.bottom() + style.size * 3.0).min(lowest).max(least);
        let rows = [Some(y), Some(y + style.size * 1.25).filter(|second| *second <= lowest)];
        let small = Lettering::plain((style.size - 1.0).max(10.0));
        let cuts = self.cuts();
        for (x, time) in axis.rulers.iter().flat_map(|ruler| ruler.graduations()) {
            let text = labels.write(&[Point::new(x, y)], &time.to_string(), small, Ink::Muted, ANY_LINES);
            labels.marks.extend(text);
        }
        let later = |words: &str| self.view.say("{time} later", &[words]);
        let nearest = |index: usize| {
            let others = cuts.iter().enumerate().filter(|(other, _)| *other != index);
            others.map(|(_, other)| (other.0 - cuts[index].0).abs()).fold(f64::MAX, f64::min)
        };
        // Two labels that nearly touch would read as one, so close labels alternate between the rows, or all use the short text.
        let has_room = cuts.iter().enumerate().all(|(index, (_, idle, _))| {
            nearest(index) * rows.iter().flatten().count() as f64
                >= small.width(&later(&text::roughly(*idle))) + 10.0
        });
        // The longest pause gets its place first: beside it, the label of a shorter one would seem to stand for both.
        let mut longest_first: Vec<_> = cuts.iter().copied().enumerate().collect();
        by_number(&mut longest_first, |(_, (_, idle, _))| u64::MAX - idle.as_micros());
        for (index, (x, idle, position)) in longest_first {
            let words = text::roughly(idle);
            let shown = position <= self.view.position;
            let (later, nearest) = (later(&words), nearest(index));
            let row = if nearest < small.width(&later) + 10.0 { rows[index % 2].unwrap_or(y) } else { y };
            let mut places = [0.0, -10.0, 10.0, -20.0, 20.0, 30.0].map(|by| Point::new(x + by, row)).to_vec();
            // If the last lane's labels have taken its row, the longest pause is written above its cut.
            places.extend(
                cuts.iter()
                    .all(|(_, other, _)| *other <= idle)
                    .then(|| Point::new(x, lanes.top - style.size)),
            );
            let short = (!later.is_empty()).then(|| format!("+{words}"));
            let mut forms = has_room.then_some(later).into_iter().chain(short);
            let text = forms.find_map(|words| labels.write(&places, &words, small, Ink::Muted, ANY_LINES));
            labels.marks.extend(text.filter(|_| shown));
        }
    }
}
