//! The *lanes* beneath a workload's bars: a row for each fault or changed setting, with a stripe for each time that it held.

mod titles;

use super::bars::Axes;
use super::{LINE, SMALL};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::left;
use crate::facts::incidents::{self, Kind, MemberChange, NodeFault};
use crate::facts::load::{Schedule, on_timeline};
use crate::facts::sites::Grouped;
use crate::narration::text;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time};
use titles::{Partitions, Title};

/// The height of a stripe, and the width of one that marks an instant.
const STRIPE: f64 = 5.0;
const THIN_STRIPE: f64 = 3.0;
/// The space between a stripe and its label.
const APART: f64 = 5.0;

pub(super) struct Lanes(Vec<Lane>);

#[derive(Clone)]
struct Lane {
    title: Title,
    /// The start and the end of each stripe. One that still lasts has no end.
    times: Vec<(Time, Option<Time>)>,
    topic: Topic,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Setting,
    /// The only join of each node of the title, with a stripe for each.
    Joins,
    Other,
}

impl Lanes {
    pub(super) fn of(view: &View<'_>) -> Self {
        let schedule = Schedule::shown(view);
        let mut single: Vec<Lane> = Vec::new();
        let incidents = schedule.map(|it| incidents::within(view, &it)).unwrap_or_default();
        let partitions = Partitions::of(&incidents);
        for incident in incidents {
            let topic = match incident.kind {
                Kind::Setting(..) => Topic::Setting,
                Kind::Nodes(_, NodeFault::Change(MemberChange::Join)) => Topic::Joins,
                Kind::Nodes(..) | Kind::Links(..) | Kind::Cluster(_) => Topic::Other,
            };
            for title in
                Title::all(view, &incident, partitions).into_iter().filter(|title| !title.words.is_empty())
            {
                match single.iter_mut().find(|lane| lane.title == title) {
                    Some(lane) => lane.add(incident.from.at, incident.end()),
                    None => {
                        single.push(Lane { title, times: vec![(incident.from.at, incident.end())], topic });
                    }
                }
            }
        }
        // Nodes and sites with the same fault at the same times share a lane. So do joins, which take turns.
        let mut lanes: Vec<Lane> = Vec::new();
        for mut lane in single {
            if lane.topic == Topic::Joins && lane.times.len() > 1 {
                lane.topic = Topic::Other;
            }
            let fits = |known: &&mut Lane| {
                known.topic == lane.topic
                    && known.title.words == lane.title.words
                    && (lane.topic == Topic::Joins || known.times == lane.times)
            };
            match lanes.iter_mut().find(fits) {
                Some(known) => {
                    if lane.topic == Topic::Joins {
                        known.times.extend(lane.times);
                    }
                    known.title.subject.sites.extend(lane.title.subject.sites);
                    known.title.subject.others.extend(lane.title.subject.others);
                }
                None => lanes.push(lane),
            }
        }
        Self(lanes)
    }

    /// One lane that is about no incident, from a time on.
    pub(super) fn since(words: String, from: Time) -> Self {
        Self(vec![Lane { title: Title::plain(words), times: vec![(from, None)], topic: Topic::Other }])
    }

    pub(super) const fn len(&self) -> usize {
        self.0.len()
    }

    /// Draws at most this many `rows`. If there are more lanes, faults come before settings, and the last row has the stripes of all
    /// the rest.
    pub(super) fn draw(mut self, view: &View<'_>, axes: &Axes, top: f64, rows: usize, canvas: &mut Canvas) {
        if self.len() > rows {
            by_number(&mut self.0, |lane| (lane.topic == Topic::Setting).into());
            let rest = self.0.split_off(rows.saturating_sub(1));
            let words = shared_title(view, &rest, axes.right - axes.left);
            self.0.push(Lane {
                title: Title::plain(words),
                times: rest.into_iter().flat_map(|it| it.times).collect(),
                topic: Topic::Other,
            });
        }
        for (row, lane) in (0..).zip(&self.0) {
            lane.draw(view, axes, top + LINE * (f64::from(row) + 0.5), canvas);
        }
    }

    pub(super) fn describe(&self, view: &View<'_>) -> Vec<String> {
        let time = |at: Time| text::rounded(on_timeline(view, at));
        let when = |&(from, to): &(Time, Option<Time>)| match to {
            None => format!("since {}", time(from)),
            Some(to) if to == from => format!("at {}", time(from)),
            Some(to) => format!("from {} to {}", time(from), time(to)),
        };
        let sentence = |lane: &Lane| {
            format!("{}: {}.", lane.title.text(view), text::list(lane.times.iter().map(when).collect()))
        };
        self.0.iter().flat_map(Lane::parts).map(|lane| sentence(&lane)).collect()
    }
}

/// The title of the last row, which has the stripes of the `rest`. It names as many lanes as it can, up to two: below `A down`, a mere
/// number would read as one of further nodes.
fn shared_title(view: &View<'_>, rest: &[Lane], width: f64) -> String {
    const EITHER: &str = "{one} or {other}";
    const MORE: &str = "and {n} more";
    let named = match rest {
        [one, other] if view.has_word_like(EITHER, MORE) => {
            Some(view.say(EITHER, &[&one.title.text(view), &other.title.text(view)]))
        }
        [first, _, _, ..] => {
            let more = Some(view.say_number(MORE, rest.len() - 1)).filter(|more| !more.is_empty());
            more.map(|more| format!("{} {more}", first.title.text(view)))
        }
        _ => None,
    };
    named.filter(|words| SMALL.width(words) <= width).unwrap_or_else(|| view.say_number(MORE, rest.len()))
}

impl Lane {
    /// A lane for each join of this one, or else this one. Without their colours, the stripes do not say whose they are.
    fn parts(&self) -> Vec<Self> {
        if self.topic != Topic::Joins {
            return vec![self.clone()];
        }
        let part = |(node, times): (&NodeId, &(Time, Option<Time>))| {
            let subject = Grouped { sites: Vec::new(), others: vec![*node] };
            Self { title: Title { subject, ..self.title.clone() }, times: vec![*times], topic: self.topic }
        };
        self.title.subject.others.iter().zip(&self.times).map(part).collect()
    }

    /// Adds a stripe that begins no earlier than the others. It extends the last one if the two touch or overlap, as when a slow node
    /// gets slower still.
    fn add(&mut self, from: Time, to: Option<Time>) {
        match self.times.last_mut() {
            Some((_, end)) if end.is_none_or(|end| from <= end) => {
                *end = end.zip(to).map(|(end, to)| end.max(to));
            }
            Some(_) | None => self.times.push((from, to)),
        }
    }

    fn draw(&self, view: &View<'_>, axes: &Axes, y: f64, canvas: &mut Canvas) {
        let stripe = |&(from, to): &(Time, Option<Time>)| {
            let start = axes.x(from).min(axes.right - STRIPE);
            [start, axes.x(to.unwrap_or(view.snapshot.at)).max(start + STRIPE)]
        };
        let stripes: Vec<[f64; 2]> = self.times.iter().map(stripe).collect();
        let label = Label::new(self.title.text(view), left(SMALL.size), Ink::Text);
        let mut text = label.within(axes.right - axes.left);
        let mut rows = [y - STRIPE / 2.0, y + STRIPE / 2.0];
        let at = match place_beside(&stripes, text.width(), axes) {
            Some(start) => Point::new(start, y),
            // The label stands above a thinner stripe. Within the stripe, it would make one outage look like two.
            None => {
                text.lettering.size = SMALL.size - 1.5;
                rows = [y + LINE / 2.0 - THIN_STRIPE, y + LINE / 2.0];
                Point::new(stripes[0][0].min(axes.right - text.width()), y - THIN_STRIPE / 2.0)
            }
        };
        let subject = &self.title.subject;
        let ink = |index: usize| match (&subject.sites[..], &subject.others[..]) {
            ([], [node]) => Ink::Node(*node),
            ([], nodes) if self.topic == Topic::Joins => Ink::Node(nodes[index]),
            _ => Ink::Muted,
        };
        // A join that waits for another one lies beneath it.
        let mut stripes: Vec<_> = stripes.into_iter().enumerate().collect();
        if self.topic == Topic::Joins {
            by_number(&mut stripes, |(index, _)| {
                self.times[*index].1.map_or(0, |end| u64::MAX - end.as_micros())
            });
        }
        for (index, [from, to]) in stripes {
            let stripe = Rect::between(Point::new(from, rows[0]), Point::new(to, rows[1]));
            canvas.draw(stripe.polygon().fill(ink(index)));
        }
        canvas.draw(text.at(at));
    }
}

/// Where a label of this width begins: after a stripe, or else before one. `None` if the stripes leave no room.
fn place_beside(stripes: &[[f64; 2]], width: f64, axes: &Axes) -> Option<f64> {
    let is_free = |start: &f64| {
        let end = start + width;
        axes.left <= *start
            && end <= axes.right
            && stripes.iter().all(|[from, to]| to < start || end + APART / 2.0 < *from)
    };
    let after = stripes.iter().rev().map(|[_, to]| to + APART);
    let before = stripes.iter().map(|[from, _]| from - APART - width);
    after.chain(before).find(is_free)
}
