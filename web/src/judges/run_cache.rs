//! The worker's cache of the run that it checked last.
//!
//! A page asks about the same run again and again, further on each time. So the run is kept and continued; it starts
//! again when the scenario or the manual actions have changed.

use ringside_sim::check::{self, Breach, Judged};
use ringside_sim::{Recording, ScenarioFile, share};

/// Keeps one run.
#[derive(Debug, Default)]
pub(crate) struct RunCache(Option<CachedRun>);

#[derive(Debug)]
struct CachedRun {
    /// The scenario and the actions as they were given, to compare with those of the next question.
    scenario: Vec<u8>,
    acts: Vec<u8>,
    recording: Recording,
    /// The run length that was searched, and the violations found.
    breaches: Option<(u64, Vec<Breach>)>,
}

impl RunCache {
    /// Checks a run: every property at `position`, and all violations within the first `length` events. The run is
    /// given as bytes of `ScenarioFile::to_bytes` and `share::acts_to_bytes`.
    ///
    /// # Errors
    /// The bytes are not a valid scenario with actions on it.
    pub(crate) fn check(
        &mut self,
        scenario: &[u8],
        acts: &[u8],
        length: u64,
        position: u64,
    ) -> Result<Judged, share::Damaged> {
        let kept = self.0.take().filter(|run| run.scenario == scenario && run.acts == acts);
        let run = self.0.insert(match kept {
            Some(run) => run,
            None => CachedRun::new(scenario, acts)?,
        });
        let recording = &mut run.recording;
        recording.run_on(length.saturating_sub(recording.len()));
        let breaches = run.breaches.take().filter(|(of, _)| *of == length);
        let (_, breaches) =
            run.breaches.insert(breaches.unwrap_or_else(|| (length, check::breaches(recording, length))));
        let tasks = ringside_sim::lesson::done(recording, position);
        Ok(Judged { judgements: recording.judge(position), breaches: breaches.clone(), tasks })
    }
}

impl CachedRun {
    fn new(scenario: &[u8], acts: &[u8]) -> Result<Self, share::Damaged> {
        let read = ScenarioFile::from_encoded(scenario)?;
        let manual = share::acts_from_bytes(acts, read.scenario())?;
        let recording = Recording::open(read, manual);
        Ok(Self { scenario: scenario.to_vec(), acts: acts.to_vec(), recording, breaches: None })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::NodeId;
    use ringside_player::{Answers, Seek, Session};
    use ringside_sim::Act;
    use ringside_sim::scenario::{builtin, builtins};
    use ringside_sim::{Scenario, ScenarioFile};

    fn run(text: &str) -> Recording {
        let mut recording = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
        recording.run_to_end();
        recording
    }

    fn judged(cache: &mut RunCache, of: &Recording, position: u64) -> Judged {
        let (scenario, acts) = (of.file().to_bytes(), share::acts_to_bytes(of.acts()));
        cache.check(&scenario, &acts, of.len(), position).unwrap()
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn the_bench_says_what_the_recording_says_wherever_one_looks() {
        let mut cache = RunCache::default();
        for (name, text) in builtins() {
            let recording = run(text);
            let some = usize::try_from(recording.len() / 12 + 1).unwrap();
            for position in (0..=recording.len()).rev().step_by(some) {
                let judged = judged(&mut cache, &recording, position);
                assert_eq!(judged.judgements, recording.judge(position), "{name} at {position}");
                assert_eq!(judged.breaches, check::breaches(&recording, recording.len()), "{name}");
                assert_eq!(
                    judged.tasks,
                    ringside_sim::lesson::done(&recording, position),
                    "{name} at {position}"
                );
            }
        }
    }

    #[test]
    fn without_manual_actions_the_page_marks_the_tasks_that_the_command_line_does() {
        for (name, text) in builtins() {
            let recording = run(text);
            if recording.scenario().lesson.is_none() {
                continue;
            }
            let mut session = Session::open(recording.file().clone(), Vec::new());
            for seek in [Seek::End, Seek::Position(recording.len())] {
                session.handle(seek).unwrap();
            }
            let asked = session.question().expect("nothing is checked yet");
            let answer =
                RunCache::default().check(&asked.scenario, &asked.acts, asked.length, asked.position);
            session.answer(asked.moment, Ok(answer.unwrap()));
            for (number, done) in
                ringside_sim::lesson::done(&recording, recording.len()).into_iter().enumerate()
            {
                assert_eq!(session.task_done(number), done, "{name}, stop {number}");
                let marked = session.is_task_done(number, &Answers::default());
                assert_eq!(marked == Some(true), done == Some(true), "{name}, stop {number}");
            }
        }
    }

    #[test]
    fn what_was_done_by_hand_is_judged_too() {
        let first = run(builtin("not-linearizable").unwrap());
        let mut cache = RunCache::default();
        let before = judged(&mut cache, &first, first.len());
        let at = first.trace().time_of(3);
        let mut branch = first.branch(3, at, Act::Crash(NodeId(0))).unwrap();
        branch.run_to_end();
        assert_eq!(judged(&mut cache, &branch, branch.len()).judgements, branch.judge(branch.len()));
        assert_eq!(judged(&mut cache, &first, first.len()), before, "and the first run is as it was");
    }

    #[test]
    fn a_run_that_goes_on_is_judged_as_far_as_it_is_known() {
        let mut known = Recording::new(Scenario::parse(builtin("not-linearizable").unwrap()).unwrap());
        let mut cache = RunCache::default();
        while !known.run(5) {
            assert_eq!(judged(&mut cache, &known, known.len()).judgements, known.judge(known.len()));
        }
    }

    #[test]
    fn a_run_that_never_comes_to_rest_is_over_after_an_hour() {
        let held = "ringside = 1\n[[step]]\nat = \"0s\"\nhold = {}\n\
                    [[step]]\nat = \"1ms\"\nput = { key = \"cart\", value = \"milk\" }\n";
        let recording = run(held);
        let judged = judged(&mut RunCache::default(), &recording, recording.len());
        assert_eq!(judged.judgements, recording.judge(recording.len()));
        let of = |claim| judged.judgements.iter().find(|judged| judged.claim == claim).unwrap();
        assert_eq!(of(ringside_sim::Claim::Convergence).verdict, ringside_sim::Verdict::Broken);
    }

    #[test]
    fn other_bytes_are_refused_and_do_no_harm() {
        let recording = run(builtin("sandbox").unwrap());
        let mut cache = RunCache::default();
        assert!(cache.check(&[1, 2, 3], &[0], 10, 10).is_err());
        assert!(cache.check(&recording.file().to_bytes(), &[9], 10, 10).is_err());
        assert_eq!(judged(&mut cache, &recording, 0).judgements, recording.judge(0));
    }
}
