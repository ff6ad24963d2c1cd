//! The automatic pace. From one beat of the story to the next, the clock slows down for the beat's own messages, skips the
//! time in which none is in flight, and waits until the caption can have been read.

use super::Playback;
use super::flights::{SKIP, flights, follow, follow_gossip};
use super::interruption::request_before;
use super::load::LIVE_EVENT;
use super::outcome::Outcome;
use crate::run::{AT_ONCE, Run};
use ringside_core::{Span, Time};
use ringside_scene::Beat;
use ringside_scene::text;
use ringside_sim::lesson::Spot;
use std::collections::VecDeque;

/// While keys move or suspicions end, a skip of less than this is not announced.
const BETWEEN_BURSTS: Span = Span::from_millis(5_000);
/// The time to notice a new caption, the time per new word, and the least time for any caption. All durations here are real
/// milliseconds.
const NOTICE: f64 = 400.0;
const WORD: f64 = 210.0;
const LEAST_READING: f64 = 1_400.0;
/// The most words of a caption that get time to be read. A reader who wants more can pause.
const MOST_WORDS: usize = 60;
/// The time per event of a lesson's workload, and the longest that one of its beats takes.
const WORKLOAD_EVENT: f64 = 25.0;
const LONGEST_WORKLOAD: f64 = 3_000.0;
/// The least time for a level of two Merkle trees that rules out keys. Its caption hardly differs from the last, but its
/// hashes have to be read.
const LEVEL: f64 = 3_000.0;
/// The share of that time which a level keeps when playback hurries.
const LEVEL_IN_A_HURRY: f64 = 0.6;
/// How many times faster than real time a failure detector's suspicion rises, and the longest that the rise takes.
/// The second also limits the idle time between two beats of gossip.
const SUSPICION_SPEED: f64 = 4.5;
pub(super) const LONGEST_SUSPICION: f64 = 4_500.0;
/// How long playback rests at a stale answer, a failed request or a violation, before anything moves on.
const REST: f64 = 3_000.0;
/// The longest that an action takes to its outcome.
const LONGEST: f64 = 18_500.0;
/// When playback hurries, a beat keeps this share of its time, and at least the time to skim its caption: per new word, and in all.
/// Only if that is still too long do all beats shrink further.
const ESSENTIAL: f64 = 0.4;
const SKIMMED_WORD: f64 = 145.0;
const LEAST_SKIMMING: f64 = 1_000.0;
/// The longest that a lesson takes to its next stop. The stop's own text does the explaining.
const TO_STOP: f64 = 7_000.0;
/// The least factor on the pace while one caption is read. Any slower, a message would seem to stand.
const SLOWEST: f64 = 0.4;
/// The most events that are planned at a time.
const HORIZON: u64 = 6_000;
/// The least time per event on a small cluster, so that replaying them fits into the frames.
const EVENT: f64 = 0.45;
/// The largest factor on [`EVENT`] for a large cluster, whose events take longer to replay.
const MOST_SLOWNESS: u64 = 8;

/// The playback plan up to the next beat.
#[derive(Clone, Debug, Default)]
pub(super) struct Pace {
    /// The generation, position and time from which the legs continue. If the clock is anywhere else, they are planned again.
    from: Option<(u64, u64, f64)>,
    legs: VecDeque<Leg>,
    /// The share of the legs' time that they keep when playback hurries.
    essential: f64,
    /// The position at the end of the legs.
    to: u64,
    /// The last caption that was given time to be read.
    read: String,
    /// How long the caption that follows `read` has been on screen, less the time for a notice that leads it.
    shown: f64,
    /// The real time spent playing towards the goal, which may not have been simulated yet when playback started.
    spent: f64,
}

/// How playback is sped up, to reach its goal in time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hurry {
    /// The share that each beat keeps of the time that it can spare.
    kept: f64,
    /// The further factor on the pace of all beats.
    factor: f64,
}

impl Hurry {
    pub(super) const NONE: Self = Self { kept: 1.0, factor: 1.0 };

    /// The hurry at which beats of `total` milliseconds take `left`. `essential` is the part of `total` that they cannot spare.
    fn to_fit(total: f64, essential: f64, left: f64) -> Self {
        let kept = ((left - essential) / (total - essential).max(1.0)).clamp(0.0, 1.0);
        Self { kept, factor: (essential / left).max(1.0) }
    }

    /// The factor on the pace of a beat.
    fn of(self, pace: &Pace) -> f64 {
        let essential = pace.essential.max(ESSENTIAL);
        self.factor / (essential + self.kept * (1.0 - essential))
    }
}

/// A part of playback in which simulated time passes at a constant rate.
#[derive(Clone, Copy, Debug)]
pub(super) struct Leg {
    /// The end of the leg, in simulated µs.
    pub(super) until: f64,
    /// The real milliseconds that are left of the leg.
    pub(super) lasts: f64,
    /// The simulated time that it skips, if it does.
    pub(super) skips: Option<Span>,
}

impl Leg {
    /// Consumes `left` real milliseconds of the legs. Returns the new simulated time, and the last leg that was played.
    pub(super) fn advance(legs: &mut VecDeque<Self>, mut now: f64, mut left: f64) -> (f64, Option<Self>) {
        let mut last = None;
        while let Some(leg) = legs.front_mut() {
            last = Some(*leg);
            if leg.lasts > left {
                now += (leg.until - now).max(0.0) * left / leg.lasts;
                leg.lasts -= left;
                break;
            }
            now = now.max(leg.until);
            left -= leg.lasts;
            legs.pop_front();
        }
        (now, last)
    }
}

impl Pace {
    /// Whether all legs have been played.
    pub(super) fn is_over(&self) -> bool {
        self.legs.is_empty()
    }
}

pub(super) fn micros(time: Time) -> f64 {
    time.as_micros() as f64
}

impl Playback {
    /// Plans the pace again from the clock's position.
    pub(super) fn restart_pace(&mut self) {
        self.pace = Pace::default();
    }

    /// As [`Playback::restart_pace`], for a reader who has read the current caption already.
    pub(super) fn restart_pace_after_caption(&mut self, run: &Run) {
        self.restart_pace();
        self.pace.read = self.options.watched.caption(run, run.spot());
    }

    /// Gives the caption with which playback has just begun the time to read a further sentence. Returns the position at which that
    /// caption ends, which is never if the clock stands.
    pub(crate) fn lengthen_caption(&mut self, run: &Run, sentence: &str) -> u64 {
        if !self.playing() {
            return u64::MAX;
        }
        self.pace.shown -= reading(sentence, "") - NOTICE;
        let trace = run.recording().trace();
        let caption =
            |position| self.options.watched.caption(run, Spot { position, at: trace.time_of(position) });
        // An experiment begins with several actions at one instant, and only the caption of the last is read.
        let begun = run.recording().position_at(run.time());
        let first = caption(begun);
        let story = run.story();
        let mut later = story.around(begun).1.iter().map(Beat::position);
        later.find(|position| caption(*position) != first).unwrap_or(u64::MAX)
    }

    /// The position and the time after a frame. No frame passes a beat whose caption has to be read.
    pub(super) fn paced(&mut self, run: &Run, frame_ms: f64) -> (u64, f64) {
        let mut position = run.position();
        let now = run.now();
        if self.pace.from != Some((run.generation(), position, now)) || self.pace.legs.is_empty() {
            self.pace = self.plan(run, run.spot(), &self.pace);
        }
        let beat = run.story().at(position);
        let is_served = matches!(self.aim(), Some(Outcome::Served { .. }));
        let left =
            if beat.is_live() || is_served { frame_ms } else { frame_ms * self.hurry(run).of(&self.pace) };
        self.pace.spent += frame_ms;
        let (now, last) = Leg::advance(&mut self.pace.legs, now, left);
        let mut skips = last.map_or_else(|| self.state.playing()?.skips, |leg| leg.skips);
        // Keys and heartbeats move in bursts, between rounds of gossip. A notice for each of those pauses would blink.
        skips.take_if(|span| *span < BETWEEN_BURSTS && (beat.is_rebalancing() || beat.is_recovery()));
        self.state.set_skips(skips);
        let passed = run.recording().position_at(Time::from_micros(now as u64));
        position = position.max(if self.pace.legs.is_empty() {
            self.pace.to
        } else {
            passed.min(self.pace.to.saturating_sub(1))
        });
        self.pace.from = Some((run.generation(), position, now));
        (position, now)
    }

    /// The hurry at which the goal is reached within [`LONGEST`] or [`TO_STOP`], but not before `one_caption` is read.
    fn hurry(&mut self, run: &Run) -> Hurry {
        /// The most beats that are planned; the duration of the rest is extrapolated.
        const PLANNED: usize = 40;
        if let Some(hurry) = self.state.playing().and_then(|playing| playing.hurry) {
            return hurry;
        }
        let end = run.is_complete().then(|| run.last_position());
        let Some(goal) = self.goal(run).map(|goal| goal.position).or(end) else { return Hurry::NONE };
        let mut from = run.spot();
        let mut pace = self.pace.clone();
        let mut total = 0.0;
        let mut essential = 0.0;
        for _ in 0..PLANNED {
            let lasts: f64 = pace.legs.iter().map(|leg| leg.lasts).sum();
            total += lasts;
            essential += lasts * pace.essential;
            from = Spot { position: pace.to, at: run.recording().trace().time_of(pace.to) };
            if from.position >= goal {
                break;
            }
            pace = self.plan(run, from, &pace);
        }
        let longest = if self.stop_on_the_way(run, f64::INFINITY).is_some() { TO_STOP } else { LONGEST };
        let left = (longest - self.pace.spent).max(longest / 4.0);
        let rest = run.story().around(from.position).1.partition_point(|beat| beat.position() <= goal);
        let [total, essential] = [total, essential].map(|time| time * (1.0 + rest as f64 / PLANNED as f64));
        let slowest =
            self.options.one_caption.map_or(1.0, |reading| (total / reading.max(1.0)).clamp(SLOWEST, 1.0));
        let hurry = if total > left {
            Hurry::to_fit(total, essential, left)
        } else {
            Hurry { factor: (total / left).max(slowest), ..Hurry::NONE }
        };
        self.state.set_hurry(Some(hurry));
        hurry
    }

    /// Where playback will pause: at the outcome of an action, or at the next stop of a lesson.
    fn goal(&self, run: &Run) -> Option<Spot> {
        let stop = self.stop_on_the_way(run, f64::INFINITY).map(|(_, spot)| spot);
        stop.into_iter().chain(self.outcome_ahead(run)).min_by_key(|spot| (spot.position, spot.at))
    }

    /// Plans the legs from a spot to the next beat, or to the goal if that comes first. `before` is the plan that ended at that spot.
    fn plan(&self, run: &Run, from: Spot, before: &Pace) -> Pace {
        let trace = run.recording().trace();
        let story = run.story();
        let beat = story.at(from.position);
        let next = story.around(from.position).1.first().copied();
        let (to, mut legs) = self.legs_from(run, from, &beat, next);
        let start = micros(from.at);
        let is_key = from == Spot { position: beat.position(), at: trace.time_of(beat.position()) }
            && story.is_key_moment(run.recording(), &beat);
        let has_own_captions = self.options.one_caption.is_none();
        if has_own_captions
            && is_key
            && from.position < to.position
            && before.read != self.options.watched.caption(run, from)
        {
            legs.insert(0, Leg { until: start, lasts: REST, skips: None });
        }
        let mut read = before.read.clone();
        let mut shown = before.shown + legs.iter().map(|leg| leg.lasts).sum::<f64>();
        let mut skimming: f64 = 0.0;
        if !beat.is_live()
            && !beat.only_counts()
            && next.is_some_and(|next| next.position() == to.position && !beat.prepares(trace, &next))
            && let Some(caption) = Some(self.options.watched.caption(run, from))
                .filter(|caption| *caption != self.options.watched.caption(run, to))
        {
            let looking = if self.options.watched.narrows_search(run, from) { LEVEL } else { 0.0 };
            let reading = if has_own_captions { reading(&caption, &read) } else { 0.0 };
            let least = reading.max(looking) - before.shown;
            stretch(&mut legs, start, least, |leg| leg.skips.is_none() || beat.watches());
            if has_own_captions {
                skimming =
                    ((reading - NOTICE) / WORD * SKIMMED_WORD).max(LEAST_SKIMMING) - before.shown * ESSENTIAL;
            }
            skimming = skimming.max(looking * LEVEL_IN_A_HURRY - before.shown);
            read = caption;
            shown = 0.0;
        }
        let lasts: f64 = legs.iter().map(|leg| leg.lasts).sum();
        let essential = (skimming / lasts.max(1.0)).clamp(ESSENTIAL, 1.0);
        Pace { from: None, legs: legs.into(), essential, to: to.position, read, shown, spent: before.spent }
    }

    /// Takes the time out of legs during which the chosen view stands still. A picture that is about to change keeps the time to be seen.
    fn shorten_unseen(&self, run: &Run, from: Spot, to: Spot, legs: &mut Vec<Leg>) {
        /// The most legs that are drawn to find out whether anything moves.
        const MOST_DRAWN: usize = 8;
        let Some(first) = self.options.watched.picture(run, from).filter(|_| legs.len() <= MOST_DRAWN) else {
            return;
        };
        let is_same = |spot: Spot| self.options.watched.picture(run, spot).as_ref() == Some(&first);
        let starts = [micros(from.at)].into_iter().chain(legs.iter().map(|leg| leg.until));
        let mut middles = starts.zip(legs.iter()).map(|(start, leg)| {
            let at = Time::from_micros(start.midpoint(leg.until) as u64);
            Spot {
                position: run
                    .recording()
                    .position_at(at)
                    .min(to.position.saturating_sub(1))
                    .max(from.position),
                at,
            }
        });
        if middles.all(is_same) {
            // A player says how much time it skips, unless it is bare.
            let is_told = |leg: &Leg| leg.skips.is_some() && !self.options.watched.presentation.bare;
            legs.iter_mut().for_each(|leg| leg.lasts = if is_told(leg) { leg.lasts.min(SKIP) } else { 0.0 });
            stretch(legs, micros(from.at), if is_same(to) { 0.0 } else { LEAST_READING }, |_| false);
        }
    }

    /// The legs that show a beat's events, without any time for reading, and the spot at which they end.
    fn legs_from(&self, run: &Run, from: Spot, beat: &Beat, next: Option<Beat>) -> (Spot, Vec<Leg>) {
        let trace = run.recording().trace();
        let spot = |position| Spot { position, at: trace.time_of(position).max(from.at) };
        let known = spot(next.map_or(run.last_position(), |next| next.position()));
        let mut to =
            self.goal(run).filter(|goal| goal.position < known.position || next.is_none()).unwrap_or(known);
        // A lesson jumps over a long workload, since its point comes after that. Any run jumps over a long stretch without requests.
        let is_far = to.position > from.position + HORIZON;
        let begun = |position| trace.ops().partition_point(|op| op.start_at <= position);
        let jumps = is_far
            && !beat.is_live()
            && (run.recording().scenario().lesson.is_some()
                || next.is_some() && begun(from.position) == begun(to.position - 1));
        if is_far && !jumps {
            to = spot(from.position + HORIZON);
        }
        let start = micros(from.at);
        let end = micros(to.at);
        let events = to.position.saturating_sub(from.position) as f64;
        let fast = |until, lasts| Leg { until, lasts, skips: Some(to.at.since(from.at)) };
        if jumps {
            return (to, vec![fast(start, SKIP), fast(end, 0.0)]);
        }
        let slowness = (AT_ONCE / run.at_once()).min(MOST_SLOWNESS) as f64;
        if beat.is_live() {
            let mut legs = vec![Leg::live(start, end)];
            stretch(&mut legs, start, events * LIVE_EVENT * slowness, |_| true);
            return (to, legs);
        }
        let mut legs = if beat.is_under_load()
            && !beat.is_rebalancing()
            && let Some(leg) = Leg::scripted(run.recording(), from.position, start, end)
        {
            vec![leg]
        } else if beat.is_workload() {
            vec![fast(end, (events * WORKLOAD_EVENT).min(LONGEST_WORKLOAD))]
        } else if let Some(gossip) = run.story().gossip_between(run.recording(), from.position, to.position) {
            follow_gossip(&gossip, start, end)
        } else if beat.watches() {
            vec![fast(end, ((end - start) / 1_000.0 / SUSPICION_SPEED).min(LONGEST_SUSPICION))]
        } else {
            // The messages of a request fly on under the caption of a fault.
            let interrupted =
                request_before(run, beat.position()).filter(|_| !run.recording().is_of_lesson());
            let is_followed =
                |id| beat.follows(trace, id) || interrupted.is_some_and(|op| op.sent.contains(&id));
            follow(&flights(run, from, to, is_followed), start, end)
        };
        self.shorten_unseen(run, from, to, &mut legs);
        stretch(&mut legs, start, events * EVENT * slowness, |_| true);
        (to, legs)
    }
}

/// Makes the legs last at least `least`: by slowing the elastic ones or, without any, by waiting at `start`.
fn stretch(legs: &mut Vec<Leg>, start: f64, least: f64, elastic: impl Fn(&Leg) -> bool) {
    let lacks = least - legs.iter().map(|leg| leg.lasts).sum::<f64>();
    let slowed: f64 = legs.iter().filter(|leg| elastic(leg)).map(|leg| leg.lasts).sum();
    if lacks > 0.0 && slowed > 0.0 {
        legs.iter_mut().filter(|leg| elastic(leg)).for_each(|leg| leg.lasts *= 1.0 + lacks / slowed);
    } else if lacks > 0.0 {
        legs.insert(0, Leg { until: start, lasts: lacks, skips: None });
    }
}

/// The time to read a caption. Words at the same index as in the previous caption, `before`, do not count.
pub(crate) fn reading(caption: &str, before: &str) -> f64 {
    let mut known = before.split(' ');
    // Chinese and Japanese have no spaces. A word of English corresponds to a little more than two of their wide characters.
    let words = |word: &str| (text::cells(word).saturating_sub(word.chars().count()) * 4 / 9).max(1);
    match caption
        .split(' ')
        .filter(|word| known.next() != Some(word))
        .map(words)
        .sum::<usize>()
        .min(MOST_WORDS)
    {
        0 => 0.0,
        words => (NOTICE + WORD * words as f64).max(LEAST_READING),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_chinese_sentence_stays_about_as_long_as_its_english_twin() {
        let english =
            "The write to the third node is lost in the network, so this replica still keeps the old value.";
        let chinese = "发往第三个节点的写入消息在网络中丢失了，因此这个副本仍然保存着旧的值。";
        assert!((0.75..1.25).contains(&(super::reading(chinese, "") / super::reading(english, ""))));
    }
}
