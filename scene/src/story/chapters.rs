//! The timeline as chapters of equal length: one for each request, fault or mechanism. On a linear time axis, a put would be one
//! pixel wide.

use super::waypoints::Waypoint;
use super::{Beat, Performed, Story, Subject, answers};
use crate::facts::answer::Flaw;
use crate::facts::delivery;
use crate::facts::load::Schedule;
use crate::facts::sites::{self, Site};
use crate::narration::text;
use ringside_core::{Span, Time};
use ringside_sim::lesson::Spot;
use ringside_sim::vocabulary::{SETTINGS, Setting};
use ringside_sim::{Act, Op, Recording, Trace};
use std::mem::discriminant;
use std::ops::Range;

/// The label of settings that are too long to list below a chapter.
const SEVERAL_SETTINGS: &str = "settings";

/// A part of a timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// The chapter's name in a word or two, such as `put milk` or `crash B`.
    pub label: String,
    /// Whether the chapter's request has failed or returned a stale answer by the current position.
    pub alarm: bool,
}

/// The chapters of a story, and how far playback has come.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The number of chapters.
    pub count: usize,
    /// The chapters; empty if there are too many to distinguish.
    pub chapters: Vec<Chapter>,
    /// The progress of playback in chapters, from 0 to `count`: 1.5 is halfway through the second chapter.
    pub reached: f64,
}

impl Timeline {
    /// The most chapters that are listed.
    const MOST: usize = 48;

    pub(crate) fn new(count: usize, reached: f64, chapter: impl Fn(usize) -> Chapter) -> Self {
        let listed = if count > Self::MOST { 0 } else { count };
        Self { count, chapters: (0..listed).map(chapter).collect(), reached }
    }

    /// A timeline with one chapter for each of `labels`, for a sequence of pictures that do not come from one run. Playback is at
    /// the end of the chapter with the index `current`.
    #[must_use]
    pub fn of_stops(labels: &[String], current: usize) -> Self {
        let chapter = |at: usize| Chapter { label: labels[at].clone(), alarm: false };
        Self::new(labels.len(), current as f64 + 1.0, chapter)
    }

    /// The index of the chapter that is being played.
    #[must_use]
    pub fn current(&self) -> usize {
        chapter_at(self.reached, self.count)
    }
}

fn chapter_at(reached: f64, count: usize) -> usize {
    (reached.ceil() as usize).clamp(1, count.max(1)) - 1
}

impl Story {
    /// The timeline of the chapters from position `origin` on, with playback at `here`.
    #[must_use]
    pub fn timeline(&self, recording: &Recording, origin: u64, here: Waypoint) -> Timeline {
        let chapters = self.chapters(recording, origin);
        let position = here.spot().position;
        let begun = chapters.partition_point(|beats| self.beats[beats.start].position <= here.order().0);
        let reached = begun.checked_sub(1).map_or(0.0, |current| {
            let (passed, all) = match self.units(recording, &chapters[current]) {
                Units::Steps(steps) => {
                    (steps.partition_point(|step| step.order() <= here.order()) as u64, steps.len() as u64)
                }
                Units::Events(events) => {
                    ((position + 1).saturating_sub(events.start), events.end - events.start)
                }
                Units::Time(times) => (
                    here.spot().at.max(times.start).since(times.start).as_micros(),
                    times.end.since(times.start).as_micros(),
                ),
            };
            current as f64 + (passed.max(1) as f64 / all.max(1) as f64).min(1.0)
        });
        Timeline::new(chapters.len(), reached, |at| self.chapter(recording, &chapters[at], position))
    }

    /// The waypoint at which the timeline's progress is `reached`. See [`Timeline::reached`].
    #[must_use]
    pub fn scrubbed(&self, recording: &Recording, origin: u64, reached: f64) -> Option<Waypoint> {
        let chapters = self.chapters(recording, origin);
        let current = chapter_at(reached, chapters.len());
        let part = reached - current as f64;
        match self.units(recording, chapters.get(current)?) {
            Units::Steps(steps) => steps.get(chapter_at(part * steps.len() as f64, steps.len())).copied(),
            Units::Events(events) => {
                let count = (events.end - events.start) as usize;
                let position = events.start + chapter_at(part * count as f64, count) as u64;
                Some(Waypoint::at(Spot { position, at: recording.trace().time_of(position) }))
            }
            Units::Time(times) => {
                let passed = times.end.since(times.start).as_micros() as f64 * part.clamp(0.0, 1.0);
                let position = recording.position_at(times.start + Span::from_micros(passed as u64));
                // The next chapter begins with the action at the end of these times.
                let next = chapters.get(current + 1).map_or(u64::MAX, |next| self.beats[next.start].position);
                let position = position.min(next - 1);
                Some(Waypoint::at(Spot { position, at: recording.trace().time_of(position) }))
            }
        }
    }

    /// The positions at which playback of an experiment pauses: at most five, of which the last is the experiment's end. They are
    /// its flawed answers, each level of a Merkle tree comparison, and the ends of the chapters that have neither.
    #[must_use]
    pub fn stops(&self, recording: &Recording, experiment: Performed) -> Vec<u64> {
        /// More pauses than this would make an experiment tedious to step through.
        const MOST: usize = 5;
        let trace = recording.trace();
        let last = self.at(experiment.ends).position;
        let mut stops = Vec::new();
        for chapter in self.chapters(recording, experiment.begins) {
            let beats = &self.beats[chapter.clone()];
            let is_point = |beat: &&Beat| self.is_key_moment(recording, beat) || beat.compares_hashes(trace);
            let points: Vec<&Beat> = beats.iter().filter(is_point).collect();
            let prepares =
                |beat: &&Beat| self.beats.get(chapter.end).is_some_and(|next| beat.prepares(trace, next));
            let end = beats.last().filter(|beat| points.is_empty() && !prepares(beat));
            stops.extend(points.into_iter().chain(end).map(Beat::position).filter(|stop| *stop < last));
        }
        stops.push(experiment.ends);
        // If there are too many stops, keep the first, which shows the cause, and the last ones, which show the outcome.
        stops.drain(1..stops.len().saturating_sub(MOST - 1).max(1));
        stops
    }

    /// Groups the beats from position `origin` on into chapters, each a range of indices into `self.beats`.
    fn chapters(&self, recording: &Recording, origin: u64) -> Vec<Range<usize>> {
        let mut chapters: Vec<Range<usize>> = Vec::new();
        for at in (0..self.beats.len()).filter(|at| self.beats[*at].position >= origin.max(1)) {
            let first = chapters.last().map(|chapter| &self.beats[chapter.start]);
            let begins = self.begins_chapter(recording, at, first);
            match chapters.last_mut() {
                Some(chapter) if !begins => chapter.end = at + 1,
                _ => chapters.push(at..at + 1),
            }
        }
        chapters
    }

    /// Whether the beat with the index `at` begins a new chapter. `first` is the first beat of the chapter before it, if there is one.
    fn begins_chapter(&self, recording: &Recording, at: usize, first: Option<&Beat>) -> bool {
        let trace = recording.trace();
        let beat = &self.beats[at];
        match (beat.subject, recording.trace().act_at(beat.position), first) {
            (.., None) => true,
            _ if beat.sends_request(trace) => true,
            (_, None, _) if beat.is_outshone => false,
            // Under a visitor's workload, a chapter lasts from one action to the next.
            (_, None, Some(first)) if first.is_live() && (beat.is_live() || beat.is_workload()) => false,
            (_, Some(Act::Set(_)), _) if beat.is_live() => true,
            (_, Some(act @ (Act::Set(_) | Act::Link(_))), Some(first)) => recording
                .trace()
                .act_at(first.position)
                .is_none_or(|first| discriminant(first) != discriminant(act)),
            (_, Some(Act::ToMessage { .. }), _) => false,
            (_, Some(Act::Note), _) if beat.say.is_none() => false,
            (Subject::Cluster, Some(_), _) => {
                !self.beats[at - 1].prepares(trace, beat) || self.beats[at - 1].subject != Subject::Cluster
            }
            (_, Some(_), _) => true,
            (Subject::Request(_), None, Some(first)) => {
                repairs(recording, beat) && !repairs(recording, first)
            }
            (Subject::Cluster, None, _) => false,
            (subject, None, Some(first)) => discriminant(&subject) != discriminant(&first.subject),
        }
    }

    fn units(&self, recording: &Recording, beats: &Range<usize>) -> Units {
        let first = self.beats[beats.start];
        let next = self.beats.get(beats.end).map(|next| next.position);
        let last = self.beats[beats.end - 1].position;
        match first.subject {
            // The run is simulated only a little ahead of the clock, so its events would be no measure.
            _ if first.is_live() => {
                let trace = recording.trace();
                let planned = || Schedule::of(trace, first.position).map_or(Time::ZERO, |it| it.times().end);
                let end = next.map_or_else(planned, |next| trace.time_of(next));
                Units::Time(trace.time_of(first.position)..end.max(trace.time_of(last)))
            }
            Subject::Request(_) => {
                let mut steps = self.waypoints(recording, beats.clone());
                steps.retain(|step| (first.position..next.unwrap_or(u64::MAX)).contains(&step.order().0));
                Units::Steps(steps)
            }
            Subject::Workload => Units::Events(first.position..next.unwrap_or(recording.len() + 1)),
            Subject::Cluster
            | Subject::Handoff(_)
            | Subject::Exchange(_)
            | Subject::Suspicion(_)
            | Subject::Recovery(_)
            | Subject::Rebalance(_) => Units::Events(first.position..last + 1),
        }
    }

    fn chapter(&self, recording: &Recording, beats: &Range<usize>, position: u64) -> Chapter {
        let beat = &self.beats[beats.start];
        let plain = |label: &str| Chapter { label: label.to_owned(), alarm: false };
        match (beat.subject, recording.trace().act_at(beat.position)) {
            (Subject::Request(request), Some(Act::Operation(_)) | None)
                if let Some(op) = recording.trace().op(request) =>
            {
                if repairs(recording, beat) {
                    return plain("read repair");
                }
                request_chapter(
                    recording.trace(),
                    op,
                    op.end_by(position).and_then(|_| Flaw::of(recording, op)),
                )
            }
            (_, Some(Act::StopWorkloads)) => plain("stop"),
            (_, Some(Act::Workload(load))) if load.role.continues() => {
                plain(&format!("{} a second", load.rate))
            }
            (_, Some(_)) => plain(&labels(recording, self.beats[beats.clone()].iter().map(Beat::position))),
            (Subject::Workload, _) => plain("workload"),
            (Subject::Handoff(_), _) => plain("handoff"),
            (Subject::Exchange(_), _) => plain("anti-entropy"),
            (Subject::Suspicion(_) | Subject::Recovery(_), _) => plain("gossip"),
            (Subject::Rebalance(_), _) => plain("rebalance"),
            (Subject::Cluster | Subject::Request(_), _) => plain("cluster"),
        }
    }
}

/// The units that playback advances through within a chapter: the waypoints of a request, single events, or time.
enum Units {
    Steps(Vec<Waypoint>),
    Events(Range<u64>),
    Time(Range<Time>),
}

pub(crate) fn request_chapter(trace: &Trace, op: &Op, flaw: Option<Flaw>) -> Chapter {
    let label = match flaw {
        Some(flaw @ (Flaw::Stale | Flaw::Older)) => format!("{} get", flaw.marked()),
        Some(flaw @ (Flaw::Failed | Flaw::TimedOut)) => answers::marked(flaw),
        Some(Flaw::MissedTombstone) | None => answers::request(trace, op),
    };
    Chapter { label, alarm: flaw.is_some_and(Flaw::is_alarm) }
}

/// The label of the actions at these positions, such as `crash B, crash C` or `crash west`. A chapter has several actions if they happen
/// at one instant.
pub(crate) fn labels(recording: &Recording, positions: impl Iterator<Item = u64>) -> String {
    /// The most actions that a label names. With more, it names the first and counts the rest.
    const NAMED: usize = 3;
    let acts = positions.filter_map(|position| Some((position, recording.trace().act_at(position)?)));
    let named = acts
        .enumerate()
        .filter(|(at, (_, act))| *at == 0 || !matches!(act, Act::ToMessage { .. } | Act::Note));
    let acts: Vec<(u64, &Act)> = named.map(|(_, act)| act).collect();
    let sets = acts.iter().filter(|(_, act)| matches!(act, Act::Set(_))).count();
    let mut sites: Vec<Site> = Vec::new();
    let mut kind_of_sites = "";
    let short_label = |&(position, act): &(u64, &Act)| {
        // A site has an action for each of its nodes, and is looked up only once for them.
        let is_known = |site: &Site| act.nodes().iter().any(|node| site.nodes.binary_search(node).is_ok());
        if kind_of_sites != act.name() || !sites.iter().any(is_known) {
            sites = sites::of_action(recording, position);
            kind_of_sites = act.name();
        }
        if !sites.is_empty() {
            return format!("{} {}", act.name(), text::sites(&sites));
        }
        let label = label(recording, act);
        let is_crowded = sets > 1 || acts.len() > 1 && label.len() > SEVERAL_SETTINGS.len();
        if matches!(act, Act::Set(_)) && is_crowded { SEVERAL_SETTINGS.to_owned() } else { label }
    };
    let mut labels: Vec<String> = acts.iter().map(short_label).collect();
    labels.dedup();
    if labels.len() > NAMED {
        format!("{} and {} more", labels[0], labels.len() - 1)
    } else {
        labels.join(", ")
    }
}

/// The name of an action in a word or two, such as `crash B`.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions go by their key in a file")]
pub(crate) fn label(recording: &Recording, act: &Act) -> String {
    match act {
        Act::Crash(node)
        | Act::Restart(node)
        | Act::Wipe(node)
        | Act::Pause(node)
        | Act::Resume(node)
        | Act::Join(node)
        | Act::Leave(node)
        | Act::Remove(node)
        | Act::Slow { node, factor: 2.. } => {
            format!("{} {}", act.name(), recording.labels().get(*node))
        }
        Act::Slow { node, .. } => format!("speed up {}", recording.labels().get(*node)),
        Act::Partition(_) => "split".to_owned(),
        Act::Link(_) => "links".to_owned(),
        Act::Set(change) => {
            /// The longest label for a change of settings, in characters.
            const LETTERS: usize = 24;
            /// The longest label that lists several settings.
            const LONGEST_LIST: &str = "R = 1, W = 1";
            let named = |setting: &Setting| Some(format!("{} = {}", setting.label, setting.value(change)?));
            let all: Vec<String> = SETTINGS.iter().filter_map(named).collect();
            let label = all.join(", ");
            if all.len() > 1 && label.len() > LONGEST_LIST.len() {
                SEVERAL_SETTINGS.to_owned()
            } else {
                text::clipped(&label, LETTERS)
            }
        }
        _ => act.name().to_owned(),
    }
}

/// Whether a beat belongs to a get's read repair: its subject is a get that repairs a replica and was answered earlier.
fn repairs(recording: &Recording, beat: &Beat) -> bool {
    let Subject::Request(request) = beat.subject else { return false };
    let trace = recording.trace();
    trace
        .op(request)
        .is_some_and(|op| op.end_by(beat.position - 1).is_some() && !delivery::repairs(trace, op).is_empty())
}
