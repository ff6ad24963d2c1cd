//! Moving between the stops of a lesson.

use crate::Session;
use crate::run::AT_ONCE;
use crate::stage::status::{Status, StatusKind};
use ringside_core::Key;
use ringside_scene::markdown;
use ringside_sim::Act;
use ringside_sim::lesson::{Lesson, Spot, Stop, Way};

impl Session {
    /// The lesson that the run on the page belongs to.
    pub fn lesson(&self) -> Option<&Lesson> {
        self.run.lesson()
    }

    /// The places of the lesson's stops in this run, as far as it is simulated.
    pub fn spots(&self) -> Vec<Option<Spot>> {
        self.run.spots().to_vec()
    }

    /// The number of stops that the clock has reached. The last of them is the visitor's current step.
    pub fn lesson_step(&self) -> usize {
        self.run.lesson_step()
    }

    /// The last stop that the clock has reached, with its index.
    pub fn stop(&self) -> Option<(usize, &Stop)> {
        self.run.stop()
    }

    /// The stop at exactly this moment.
    pub fn stop_here(&self) -> Option<&Stop> {
        self.lesson()?.stops.get(self.run.stop_here()?)
    }

    /// Plays to the next stop. It jumps there if the clock is already running, or with `still` (reduced motion). During playback to the
    /// outcome of a manual action, it jumps to that outcome instead.
    pub fn next_stop(&mut self, still: bool) {
        if self.playing() && self.playback.aim().is_some() {
            return self.arrive();
        }
        let step = self.lesson_step();
        let jump = still || self.playing();
        let ahead = |spots: &[Option<Spot>]| spots.iter().skip(step).any(Option::is_some);
        if jump {
            self.run.run_until(|run| ahead(&run.spots()));
        }
        let next = self.spots().iter().skip(step).position(Option::is_some).map(|ahead| step + ahead);
        match next {
            Some(number) if jump || self.looks_back_next() => self.go_to_stop(number),
            None if self.at_end() => {
                self.playback.halt();
                self.say("This is the end of the lesson.");
            }
            None if jump => self.go_to_end(),
            Some(_) | None => {
                self.play();
                self.playback.hurry_up(true);
            }
        }
    }

    /// Whether the next stop is a last one that looks back, and stands just past the end of the run, where playback cannot reach it.
    pub(crate) fn looks_back_next(&self) -> bool {
        let next = self.spots().get(self.lesson_step()).copied().flatten();
        next.is_some_and(|spot| spot.at > self.recording().ended())
    }

    /// Goes back to the start of the current step or, if the clock is already there, to the previous step.
    pub fn previous_stop(&mut self) {
        let (step, spots) = (self.lesson_step(), self.spots());
        let is_past = |spot: &Spot| spot.position < self.position() || spot.at < self.time();
        let before = (0..step).rev().find(|number| spots[*number].as_ref().is_some_and(is_past));
        match before {
            Some(number) => self.go_to_stop(number),
            None => self.go_to_start(),
        }
    }

    /// Whether this stop, or the next one if none is given, is not simulated yet, so that going there may take long.
    pub fn is_far(&self, number: Option<usize>) -> bool {
        let spots = self.spots();
        let unknown = match number {
            Some(number) => spots.get(number).is_some_and(Option::is_none),
            None => spots.iter().skip(self.lesson_step()).all(Option::is_none),
        };
        unknown && !self.is_complete() && self.recording().len() > AT_ONCE
    }

    /// Simulates the run to its end, or to the event limit that keeps the page from blocking.
    pub fn run_to_end(&mut self) {
        self.run.run_until(|_| false);
    }

    /// Goes to a stop and pauses there.
    pub fn go_to_stop(&mut self, number: usize) {
        self.run.run_until(|run| run.spots().get(number).is_none_or(Option::is_some));
        let Some(Some(spot)) = self.spots().get(number).copied() else { return };
        self.go_to(spot.position);
        self.pause_at(number, spot);
    }

    /// Goes to a stop after performing all earlier tasks, since the stop's text may assume that they are done.
    pub fn resume_lesson(&mut self, number: usize) {
        let Some(last) = self.lesson().and_then(|lesson| lesson.stops.len().checked_sub(1)) else { return };
        (0..number.min(last)).for_each(|before| self.do_task(before, true));
        self.go_to_stop(number.min(last));
    }

    pub(crate) fn pause_at(&mut self, number: usize, spot: Spot) {
        self.playback.halt();
        self.run.move_to_spot(spot);
        let Some(lesson) = self.lesson() else { return };
        let stop = &lesson.stops[number];
        let what = match (&stop.question, &stop.task) {
            (Some(_), _) => " There is a question.",
            (None, Some(_)) => " There is a task.",
            (None, None) => "",
        };
        let name = markdown::plain(&stop.name);
        let stands = if name.ends_with(['?', '!', '.']) { "" } else { "." };
        let sentence = format!("Step {} of {}: {name}{stands}{what}", number + 1, lesson.stops.len());
        self.status = Status::new(StatusKind::Stop, sentence);
        // The stop interrupted playback to an action's outcome, so append that action's status.
        if let Some(aim) = self.playback.take_aim() {
            self.status = self.status.take().followed_by(aim.said);
        }
        self.offer_tune();
        if let Some(Err(why)) = self.stop_comparison.at(&self.run).as_deref() {
            self.warn(&format!("This step has no comparison: {why}."));
        }
    }

    /// The key of the scenario's next request, if the current task is to select nodes; otherwise `None`.
    pub fn key_ahead(&self) -> Option<Key> {
        let (_, stop) = self.stop()?;
        stop.task.as_ref().filter(|task| matches!(task.way, Way::Select(_)))?;
        let trace = self.recording().trace();
        self.opened().steps.iter().find_map(|step| {
            if let Act::Operation(operation) = &step.act
                && trace.op_named(&operation.id).is_none_or(|op| op.start_at > self.position())
            {
                Some(operation.key.clone())
            } else {
                None
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::Span;
    use ringside_sim::When;
    use ringside_sim::check::lesson::walk_file;
    use ringside_sim::scenario::builtins;
    use ringside_sim::{Recording, Scenario, ScenarioFile};

    fn lessons() -> impl Iterator<Item = (&'static str, ScenarioFile)> {
        let all = builtins().map(|(name, text)| (name, ScenarioFile::parse(text).expect(name)));
        all.filter(|(_, file)| file.scenario().lesson.is_some())
    }

    /// Plays until the clock stops by itself.
    fn play(session: &mut Session) {
        session.play();
        for _ in 0..1_000_000 {
            session.run_on(AT_ONCE);
            if !session.frame(100.0) {
                return;
            }
        }
        panic!("it plays for ever: {}", session.status());
    }

    #[test]
    fn where_nodes_are_to_be_selected_the_ring_shows_the_key_that_comes() {
        let (_, file) = lessons().find(|(name, _)| *name == "consistent-hashing").expect("it is a lesson");
        let mut session = Session::open(file, Vec::new());
        let mut ahead = Vec::new();
        for number in 0..4 {
            session.go_to_stop(number);
            ahead.push(session.key_ahead());
        }
        assert_eq!(ahead, [None, None, Some(Key::new("list")), None]);
    }

    #[test]
    fn playing_pauses_at_each_stop_and_goes_on_from_there() {
        for (name, file) in lessons() {
            let spots = file.scenario().lesson.as_ref().expect("it is a lesson").spots(&{
                let mut recording = Recording::open(file.clone(), Vec::new());
                recording.run_to_end();
                recording
            });
            let mut session = Session::open(file, Vec::new());
            for (number, spot) in spots.iter().enumerate() {
                // A stop that waits for a manual action is not reached without it.
                let Some(spot) = spot else { continue };
                play(&mut session);
                assert_eq!((session.position(), session.time()), (spot.position, spot.at), "{name}");
                assert_eq!(session.lesson_step(), number + 1, "{name}");
                assert!(session.status().contains(&format!("Step {} of ", number + 1)), "{name}");
            }
            play(&mut session);
            assert!(session.at_end(), "{name}: {}", session.status());
        }
    }

    #[test]
    fn the_walk_on_the_page_is_the_walk_of_the_command_line() {
        for (name, file) in lessons() {
            let (walked, run) = walk_file(&file);
            let mut session = Session::open(file, Vec::new());
            for (number, walked) in walked.iter().enumerate() {
                session.next_stop(true);
                assert_eq!(session.lesson_step(), number + 1, "{name}: {}", session.status());
                assert_eq!(Some(session.time()), walked.at, "{name}");
                session.do_task(number, true);
            }
            while session.run_on(AT_ONCE) {}
            assert_eq!(session.recording().acts(), run.acts(), "{name}");
            assert_eq!(session.recording().digest(), run.digest(), "{name}");
        }
    }

    #[test]
    fn where_nothing_moves_what_is_done_for_the_visitor_shows_its_answer() {
        for (name, file) in lessons() {
            let lesson = file.scenario().lesson.clone().expect("it is a lesson");
            let mut session = Session::open(file, Vec::new());
            for (number, stop) in lesson.stops.iter().enumerate() {
                session.next_stop(true);
                let asked = session.run.asked();
                session.do_task(number, true);
                assert_eq!(session.lesson_step(), number + 1, "{name}");
                let Some(Way::Deeds(deeds)) = stop.task.as_ref().map(|task| &task.way) else { continue };
                if !deeds.iter().any(|deed| matches!(deed.act, Act::Operation(_))) {
                    continue;
                }
                let op = session.recording().trace().ops.get(asked).expect("it was asked");
                let answered = op.end.as_ref().map(|end| end.position);
                let next = session.spots().get(number + 1).copied().flatten().map(|spot| spot.position);
                let shown = answered.is_some_and(|end| end <= session.position());
                assert!(shown || next <= answered, "{name}, stop {number}: {answered:?}, {next:?}");
            }
        }
    }

    #[test]
    fn a_stop_behind_much_that_is_not_known_yet_is_far() {
        let file = ringside_sim::scenario::builtin("stale-read").expect("it is built in");
        let mut scenario = Scenario::parse(file).expect("it is right");
        let far = ringside_core::Time::from_micros(20_000_000);
        let act = Act::Workload(ringside_sim::Workload {
            clients: 2,
            rate: 100,
            keys: 3,
            zipf: None,
            reads: ringside_sim::Ratio::ZERO,
            lasts: Span::from_secs(30),
        });
        let begin = ringside_core::Time::from_micros(100_000);
        scenario.steps.push(ringside_sim::Step { when: When::At(begin), act, say: None });
        let stops = &mut scenario.lesson.as_mut().expect("it is a lesson").stops;
        let last = stops.len() - 1;
        stops[last].when = When::At(far);
        let mut session = Session::new(scenario);
        session.run_on(1);
        assert!(!session.is_far(None) && !session.is_far(Some(0)) && session.is_far(Some(last)));
        session.go_to_stop(last - 1);
        assert!(session.is_far(None), "the next one is");
        session.go_to_stop(last);
        assert_eq!((session.time(), session.is_far(Some(last))), (far, false));
    }

    #[test]
    fn steps_go_back_the_way_they_came() {
        let file = ringside_sim::scenario::builtin("stale-read").expect("it is built in");
        let mut session = Session::new(Scenario::parse(file).expect("it is right"));
        session.go_to_stop(1);
        assert_eq!(session.lesson_step(), 2, "at the question");
        session.next_stop(true);
        session.do_task(2, true);
        assert_eq!((session.lesson_step(), session.recording().acts().len()), (3, 2));
        session.previous_stop();
        assert_eq!(session.lesson_step(), 3, "where the step began, before what was done there");
        assert_eq!(session.recording().acts().len(), 2, "the branch stays");
        session.previous_stop();
        session.previous_stop();
        session.previous_stop();
        assert_eq!((session.lesson_step(), session.position()), (0, 0));
        for step in [1, 2, 3, 4] {
            session.next_stop(true);
            assert_eq!(session.lesson_step(), step);
        }
        session.next_stop(true);
        assert!(session.at_end());
        session.next_stop(true);
        assert_eq!(session.status(), "This is the end of the lesson.");
    }
}
