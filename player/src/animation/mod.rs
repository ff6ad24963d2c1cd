//! A story as the frames of a GIF, for the command line and the page. It is played as in an embed, at the automatic pace.

mod schedule;

use crate::actions::clock;
use crate::activity::{Activity, Mode};
use crate::deck::Deck;
use crate::playback::clock::LONGEST_FRAME_MS;
use crate::playback::{Motion, Watched};
use crate::run::verdicts::Verdicts;
use crate::run::{Driver, Run};
use crate::scenes::Scenes;
use ringside_scene::compare::Progress;
use ringside_scene::figure::{Request, Screen, Shot};
use ringside_scene::{Selection, Size, text};
use ringside_sim::lesson::Spot;
use ringside_sim::{Recording, ScenarioFile};
use schedule::Schedule;

/// The time between two frames. All durations here are real milliseconds; a GIF counts in tens of them.
const TICK: u32 = 50;
/// How long the first frame is shown, so that the loop has a visible beginning.
const OPENING: u32 = 1_000;
/// How long the last frame, the outcome, is shown.
const REST: u32 = 3_000;
/// The longest duration of a GIF.
const LONGEST: u32 = 120_000;
/// How long a story may take at its own pace, if it is fitted into a `duration`.
const LONGEST_FITTED: u32 = 600_000;
/// The most events in the story of a GIF.
const MOST_EVENTS: u64 = 100_000;
/// The longest side of a GIF, in pixels.
const LARGEST: f64 = 2_000.0;

/// A picture with its caption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// An SVG file of the animation's size.
    pub svg: String,
    /// How long it is shown: a multiple of 10 ms.
    pub duration_ms: u32,
    /// When it ends, since the beginning of the animation.
    pub until_ms: u32,
}

/// The frames of a story, from its beginning to the requested moment, or else to its outcome. No two in a row are equal.
#[derive(Debug)]
pub struct Animation {
    deck: Deck,
    activity: Activity,
    screen: Screen,
    speed: f64,
    /// The pace that a `duration` asks for, in place of `speed`.
    schedule: Option<Schedule>,
    /// The requested last moment. `None` ends at the outcome: the end of the story, or the point of a comparison.
    end: Option<Spot>,
    duration_ms: u32,
    /// How much of `duration_ms` has been played.
    played_ms: u32,
    has_ended: bool,
    /// The next frame, drawn in advance so that equal frames can be merged.
    ahead: Option<Frame>,
}

impl Animation {
    /// Plays the story once without drawing it, to find its duration and its longest caption.
    ///
    /// # Errors
    /// Why there is nothing to draw, or which limit the story exceeds.
    pub fn new(request: &Request, file: &ScenarioFile) -> Result<Self, String> {
        let (in_case, run) = request.in_its_case(file)?.unzip();
        let request = in_case.as_ref().unwrap_or(request);
        let screen = Screen::for_cluster(request, file.setup())?;
        let speed = request.speed()?;
        if screen.size().width.max(screen.size().height) > LARGEST {
            return Err(format!(
                "this size is too large for a GIF: the limit is {} pixels a side",
                LARGEST as u32
            ));
        }
        let mut deck = Deck::new(Run::new(request.seeded(file), Vec::new(), Driver::Program));
        if let Some(recording) = run {
            deck.replace_recording(recording);
        }
        let (view, presentation) = screen.shows();
        deck.playback.watch(Watched { view, presentation });
        let end = simulate(deck.run.recording_mut(), request)?;
        if let Some(versus) = &request.versus {
            deck.compare(0, Some(versus))?;
            deck.finish_comparison()?;
        }
        let mut animation = Self {
            deck,
            activity: Activity::new(Mode::free()),
            screen,
            speed,
            schedule: None,
            end,
            duration_ms: 0,
            played_ms: 0,
            has_ended: false,
            ahead: None,
        };
        animation.measure(request)?;
        animation.ahead = animation.frame();
        Ok(animation)
    }

    /// Plays the story once, to find its duration, the room for its captions and, for a given duration, its schedule.
    fn measure(&mut self, request: &Request) -> Result<(), String> {
        let longest = if request.duration().is_some() { LONGEST_FITTED } else { LONGEST };
        // The reason why the view is empty, for as long as every frame has been empty.
        let mut empty = Some("");
        let mut moves = Vec::new();
        let mut previous = None;
        while self.tick().is_some() {
            if self.played_ms > longest {
                return Err(too_long(
                    &format!("{} seconds", longest / 1_000),
                    ", or add \"#:player speed=4\"",
                ));
            }
            look(Scenes::of(&self.deck, &self.activity), &mut |shot| {
                self.screen.make_room(shot);
                empty = empty.and(self.screen.empty(shot));
                if request.duration().is_some() {
                    let svg = self.screen.svg(shot);
                    moves.extend(previous.as_ref().map(|previous| *previous != svg));
                    previous = Some(svg);
                }
            });
        }
        if let Some(why) = empty {
            return Err(format!("there is nothing to draw in this view: {why}"));
        }
        self.duration_ms = std::mem::take(&mut self.played_ms);
        self.has_ended = false;
        if let Some(duration) = request.duration() {
            self.duration_ms = (duration.as_micros() / 10_000 * 10) as u32;
            self.schedule = Some(Schedule::new(self.duration_ms, &moves));
        }
        Ok(())
    }

    /// The size of each frame, in pixels.
    pub const fn size(&self) -> Size {
        self.screen.size()
    }

    /// The duration of all frames together.
    pub const fn duration_ms(&self) -> u32 {
        self.duration_ms
    }

    fn frame(&mut self) -> Option<Frame> {
        let duration_ms = self.tick()?;
        let mut svg = String::new();
        look(Scenes::of(&self.deck, &self.activity), &mut |shot| svg = self.screen.svg(shot));
        Some(Frame { svg, duration_ms, until_ms: self.played_ms })
    }

    /// Moves the clock to the next frame, and returns how long that is shown.
    fn tick(&mut self) -> Option<u32> {
        if self.has_ended {
            return None;
        }
        let duration = if self.played_ms == 0 { self.rewind() } else { self.advance() };
        self.played_ms += duration;
        Some(duration)
    }

    fn rewind(&mut self) -> u32 {
        self.deck.playback.go_to(&mut self.deck.run, 0);
        self.deck.go_to_progress(Progress::default());
        clock::play(&mut self.deck, &mut self.activity);
        self.schedule.as_ref().map_or(OPENING, |schedule| schedule.opening_ms)
    }

    fn advance(&mut self) -> u32 {
        let deck = &mut self.deck;
        // A comparison pauses at its point.
        if !deck.playback.playing() {
            clock::play(deck, &mut self.activity);
        }
        let step = self.schedule.as_mut().map_or(Some(f64::from(TICK)), |schedule| schedule.steps.next());
        let mut left = step.unwrap_or(0.0) * self.speed;
        while left > 0.0 {
            clock::frame(deck, &mut self.activity, &Verdicts::default(), left, Motion::Jumps);
            left -= LONGEST_FRAME_MS;
        }
        if let Some((comparison, progress)) = deck.stage.compared_progress(&deck.run) {
            let end = self.end.map_or(Progress::at(comparison.point()), |end| comparison.progress(end));
            self.has_ended = step.is_none() || (progress.stop, progress.elapsed) >= (end.stop, end.elapsed);
            if self.has_ended {
                deck.go_to_progress(end);
            }
        } else {
            // At the end of the story, playback halts by itself once the last caption has been read.
            let recording = deck.run.recording();
            let end = self.end.unwrap_or(Spot { position: recording.len(), at: recording.ended() });
            let has_passed = deck.run.position() > end.position || deck.run.time() > end.at;
            self.has_ended = step.is_none() || has_passed || !deck.playback.playing();
            if self.has_ended {
                deck.playback.pause(&deck.run);
                deck.run.move_to_spot(end);
            }
        }
        match &self.schedule {
            Some(schedule) if self.has_ended => schedule.duration_ms - self.played_ms,
            None if !deck.playback.playing() => REST,
            Some(_) | None => TICK,
        }
    }
}

impl Iterator for Animation {
    type Item = Frame;

    fn next(&mut self) -> Option<Frame> {
        let mut frame = self.ahead.take()?;
        loop {
            self.ahead = self.frame();
            let Some(same) = self.ahead.take_if(|next| next.svg == frame.svg) else { return Some(frame) };
            frame = Frame { duration_ms: frame.duration_ms + same.duration_ms, ..same };
        }
    }
}

/// Simulates the story, up to the event limit of a GIF. Returns the requested moment, if there is one.
fn simulate(recording: &mut Recording, request: &Request) -> Result<Option<Spot>, String> {
    let is_over = recording.run_story(MOST_EVENTS) && !recording.is_cut_short();
    let is_within = is_over || request.at.is_none_or(|at| at < recording.ended());
    let asked = if is_within { request.moment(recording)? } else { None };
    if is_over || asked.is_some() {
        return Ok(asked);
    }
    let events = text::grouped(MOST_EVENTS.min(recording.len()) as usize);
    let advice = recording.periodic_advice().map(|advice| format!(". {advice}")).unwrap_or_default();
    Err(too_long(&format!("{events} events"), &advice))
}

fn too_long(limit: &str, remedy: &str) -> String {
    format!("this story is too long for a GIF: the limit is {limit}; end it earlier with \"at\"{remedy}")
}

/// Calls `look` with what the frame shows: the comparison if there is one, or else the run.
fn look(scenes: Scenes<'_>, look: &mut dyn FnMut(Shot<'_>)) {
    if scenes.pair(|pair| look(Shot::Pair(pair))).is_none() {
        scenes.now(&Selection::default(), |scene| look(Shot::Run(scene)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn animation(options: &str) -> Result<Animation, String> {
        let line = format!("#:player {options}");
        let (request, scenario) = Request::of_file(line.as_bytes()).unwrap();
        Animation::new(&request, &ScenarioFile::from_bytes(scenario).unwrap())
    }

    fn frames(options: &str) -> Vec<Frame> {
        let animation = animation(options).unwrap();
        let (duration, frames) = (animation.duration_ms(), animation.collect::<Vec<_>>());
        assert_eq!(frames.iter().map(|frame| frame.duration_ms).sum::<u32>(), duration);
        assert!(frames.windows(2).all(|pair| pair[0].svg != pair[1].svg));
        assert!(frames.last().unwrap().duration_ms >= REST);
        frames
    }

    #[test]
    fn a_story_takes_as_long_as_in_a_player_and_shows_its_captions() {
        let file = ScenarioFile::parse(ringside_sim::scenario::builtin("stale-read").unwrap()).unwrap();
        let mut session = crate::Session::open_scripted(file, Vec::new());
        session.run_on(MOST_EVENTS);
        session.handle(crate::Seek::Play).unwrap();
        let ticks = std::iter::from_fn(|| session.frame(TICK.into()).then_some(TICK)).sum::<u32>();
        let frames = frames("scenario=stale-read");
        assert_eq!(frames.last().unwrap().until_ms, OPENING + ticks - TICK + REST);
        let first = |text: &str| frames.iter().position(|frame| frame.svg.contains(text)).expect(text);
        assert!(first("Alice puts milk.") < first("Stale read<"));
    }

    #[test]
    fn no_time_goes_to_what_the_view_does_not_show() {
        let bare = frames("scenario=vector-clocks view=versions bare");
        let told = frames("scenario=vector-clocks");
        let lasts = |frames: &[Frame]| frames.last().unwrap().until_ms;
        assert!(lasts(&bare) * 3 < lasts(&told) * 2, "{} {}", lasts(&bare), lasts(&told));
    }

    #[test]
    fn it_ends_at_the_moment_that_is_asked_for() {
        let frames = frames("scenario=stale-read at=3ms speed=10");
        assert!(frames.len() > 2 && frames.iter().all(|frame| !frame.svg.contains("Stale read<")));
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn a_duration_is_kept_exactly_and_most_of_it_moves() {
        for options in ["duration=2s", "duration=8s", "duration=40s", "duration=6.5s versus=r=1"] {
            let animation = animation(&format!("scenario=read-path view=ring {options}")).unwrap();
            let (duration, frames) = (animation.duration_ms(), animation.collect::<Vec<_>>());
            assert!(options.starts_with(&format!("duration={}s", f64::from(duration) / 1_000.0)));
            assert_eq!(frames.iter().map(|frame| frame.duration_ms).sum::<u32>(), duration);
            let moving = frames.iter().map(|frame| frame.duration_ms).filter(|shown| *shown == TICK);
            assert!(moving.sum::<u32>() * 2 > duration, "{options}");
        }
    }

    #[test]
    fn a_comparison_rests_at_its_point() {
        let frames = frames("scenario=stale-read versus='r=2 w=2' speed=10");
        assert!(frames[0].svg.contains("The same steps"), "{}", frames[0].svg);
        assert!(frames.last().unwrap().svg.contains("Stale read<"));
    }

    #[test]
    fn a_story_that_cannot_be_a_gif_is_refused() {
        for (options, why) in [
            ("speed=0.05", "the limit is 120 seconds"),
            ("speed=fast", "is not a factor"),
            ("view=members speed=100", "gossip is off"),
        ] {
            let error = animation(&format!("scenario=stale-read {options}")).unwrap_err();
            assert!(error.contains(why), "{error}");
        }
    }
}
