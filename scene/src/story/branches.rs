//! The story of a branch. It keeps the beats that the branch has in common with the run before it, so that an action late in a long run
//! does not read all events again.

use super::reader::Reader;
use super::{Performed, Story};
use ringside_sim::{Placed, Recording, ScenarioFile};

/// The number of events between two milestones.
const EVERY: u64 = 512;

/// States of the reader from which a story can go on, the earliest first.
#[derive(Debug, Default)]
pub(super) struct Milestones {
    /// Each reader, with the number of beats that it had found.
    passed: Vec<(Reader, usize)>,
    /// The run in which the last of them was passed.
    run: Option<Origin>,
}

/// What determines the events of a run and their beats.
#[derive(Debug)]
struct Origin {
    file: ScenarioFile,
    acts: Vec<Placed>,
    /// The number of `acts` that only repeat a scenario's steps.
    repeated: usize,
}

impl Milestones {
    /// Keeps the reader's state, if a milestone is due. There is none where later actions can change the beats so far: before the first
    /// workload, within an experiment, and in a story that is about a violation.
    pub(super) fn pass(&mut self, recording: &Recording, reader: &Reader, beats: usize) {
        let acts = recording.acts();
        let done = || &acts[..acts.partition_point(|placed| placed.after < reader.position)];
        if reader.position.is_multiple_of(EVERY)
            && !reader.has_violation()
            && recording.load_period(reader.position).is_some()
            && !Performed::is_cut_short(done())
        {
            self.passed.push((reader.clone(), beats));
            self.run = Some(Origin::of(recording));
        }
    }

    /// Keeps those that the story of another run has too.
    fn keep_for(&mut self, recording: &Recording, scripted: bool) {
        let common = self.run.as_ref().map_or(0, |run| run.events_in_common(recording));
        self.passed.retain(|(reader, _)| reader.holds_for(recording.setup(), scripted, common));
    }
}

impl Origin {
    fn of(recording: &Recording) -> Self {
        let repeated = recording.acts().len() - recording.own_acts().len();
        Self { file: recording.file().clone(), acts: recording.acts().to_vec(), repeated }
    }

    /// The number of events with which both this run and the other begin.
    fn events_in_common(&self, recording: &Recording) -> u64 {
        let other = Self::of(recording);
        let [own, theirs] = [&self.file, &other.file].map(ScenarioFile::scenario);
        if self.repeated != other.repeated || !own.grows_into(theirs) && !theirs.grows_into(own) {
            return 0;
        }
        let equal = self.acts.iter().zip(&other.acts).take_while(|(own, theirs)| own == theirs).count();
        let first_others = [self.acts.get(equal), other.acts.get(equal)].into_iter().flatten();
        first_others.map(|placed| placed.after).fold(recording.len(), u64::min)
    }
}

impl Story {
    /// The story of another run, such as a branch of this story's. It equals [`Story::of`] that run or, unless it is `scripted`,
    /// [`Story::unscripted`], but reads only the events from near the place where the two runs part.
    #[must_use]
    pub fn continued_in(self, recording: &Recording, scripted: bool) -> Self {
        let Self { mut milestones, mut beats, .. } = self;
        milestones.keep_for(recording, scripted);
        let mut story = Self::unread(recording, scripted);
        if let Some((reader, found)) = milestones.passed.last().cloned() {
            beats.truncate(found);
            story = Self { beats, resume: (reader, found), milestones, ..story };
        }
        story.extend(recording);
        story
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::{Kind, NodeId, Time};
    use ringside_sim::rng::{Purpose, Rng};
    use ringside_sim::{Act, Matcher, Scenario};

    /// The run with an action at a position, or without its last one.
    fn changed(run: &Recording, position: u64, dice: &mut Rng) -> Option<Recording> {
        let nodes = run.setup().names.len();
        let node = NodeId(dice.below(5) as u32);
        let hints = Matcher { kind: Some(Kind::Hint), ..Matcher::default() };
        let act = match dice.below(13) {
            0 | 1 => Act::Crash(node),
            2..5 => run
                .snapshot(position)
                .nodes
                .iter()
                .find(|it| !it.runs())
                .map_or(Act::Heal, |it| Act::Restart(it.id)),
            5 => Act::Repair(node),
            6 => Act::Note,
            7 => Act::Hold(hints),
            8 => Act::Release(hints),
            9 => Act::StopWorkloads,
            10 => return run.undo(),
            _ => {
                let file = run.file().edited(|it| {
                    it.setup.welcome(&format!("N{nodes}")).unwrap();
                });
                let join = Act::Join(NodeId(nodes as u32));
                return run.with_file(file, position).branch(position, Time::ZERO, join).ok();
            }
        };
        run.branch(position, Time::ZERO, act).ok()
    }

    #[test]
    fn the_story_of_a_branch_equals_one_that_is_read_from_the_beginning() {
        let mut skipped = 0;
        for seed in 0..40 {
            let text = format!(
                "ringside = 2\nseed = {seed}\ncluster = {{ gossip = '100ms', anti_entropy = '300ms' }}
                 network = {{ delay = 'exponential 20ms', loss = '3%' }}
                 step = [{{ workload = {{ rate = 100, for = '8s', keys = 4, clients = 3 }} }}]"
            );
            let mut dice = Rng::new(seed, Purpose::Scenario);
            let mut run = Recording::new(Scenario::parse(&text).unwrap());
            run.run_on(1_500);
            let mut story = Story::of(&run);
            for _ in 0..12 {
                let rewound = if dice.below(3) == 0 { dice.below(run.len()) } else { dice.below(200) };
                let Some(branch) = changed(&run, run.len().saturating_sub(rewound), &mut dice) else {
                    continue;
                };
                run = branch;
                story.milestones.keep_for(&run, true);
                skipped += story.milestones.passed.last().map_or(0, |(reader, _)| reader.position);
                run.run_on(dice.below(1_500));
                story = story.continued_in(&run, true);
                assert_eq!(story.beats(), Story::of(&run).beats(), "seed {seed}: {:?}", run.acts());
            }
        }
        assert!(skipped > 200_000, "only {skipped} events were not read again");
    }
}
