//! What a host reads of the visitor's activity: the playground's guide, the workbench, a lesson or a challenge.

use super::Session;
use crate::actions::branches;
use crate::actions::seek::{self, Seek};
use crate::actions::traffic::Running;
use crate::activity::answers::Answers;
use crate::activity::challenge::ChallengeState;
use crate::activity::lesson_step::{self, LessonStep, Reader};
use crate::activity::slides::{Interlude, Slide};
use crate::activity::workbench::Sender;
use crate::playback::transition;
use crate::scenes::Scenes;
use ringside_core::{Key, NodeId};
use ringside_scene::Selection;
use ringside_scene::narrate::Sentence;
use ringside_sim::challenge::Design;
use ringside_sim::lesson::{Lesson, Question, Spot, Stop};

impl Session {
    pub(super) const fn reader<'b>(&self, answers: &'b Answers) -> Reader<'_, 'b> {
        Reader { deck: &self.deck, verdicts: &self.verdicts, answers }
    }

    /// Whether the visitor has the playground's controls, and not those of a lesson, a challenge, the workbench or an embed.
    pub const fn is_playground(&self) -> bool {
        self.activity.is_playground(&self.deck.run)
    }

    /// Whether a workload is sending requests where the next action would happen, so that
    /// [`Act::StopWorkloads`](ringside_sim::Act::StopWorkloads) would stop it.
    pub fn runs_traffic(&self) -> bool {
        self.own_snapshot().loads > 0
    }

    /// The requests a second of the playground's traffic, while [`Action::Rate`](crate::Action::Rate) can change them.
    pub fn traffic_rate(&self) -> Option<u32> {
        Running::of(&self.deck, &self.activity).map(|running| running.workload.rate)
    }

    /// Whether the clock is running through the visitor's traffic, whose events pass too quickly to be followed one by one.
    pub fn plays_traffic(&self) -> bool {
        self.playing()
            && self.activity.has_traffic(&self.deck)
            && self.deck.run.story().at(self.position()).is_live()
    }

    /// Whether the [caption](Session::caption) tells what is happening to that traffic. It then changes seldom enough to be spoken.
    pub fn reports_traffic(&self, selection: &Selection) -> bool {
        self.scenes().reports_traffic(selection)
    }

    /// Whether [`Seek::Next`](crate::Seek::Next) has somewhere to go.
    pub fn has_next(&self) -> bool {
        self.activity.has_next(&self.deck)
    }

    /// Whether a seek would do anything. Only steps through the story are examined; any other seek counts as possible.
    pub fn can_seek(&self, seek: Seek) -> bool {
        seek::has_effect(&self.deck, &self.activity, seek)
    }

    /// Whether [`Intent::Undo`](crate::Intent::Undo) has something to take back.
    pub fn can_undo(&self) -> bool {
        self.history.can_undo(&self.deck, &self.activity)
    }

    /// Whether [`Action::StartOver`](crate::Action::StartOver) may change anything. It cannot at the playground's first picture.
    pub fn can_start_over(&self) -> bool {
        !branches::is_reset(&self.deck, &self.activity)
    }

    /// The number of stops that the running experiment has reached, and the number of all its stops.
    pub fn experiment_progress(&self) -> Option<(usize, usize)> {
        self.activity.experiment_progress(&self.deck)
    }

    /// The first step of the visitor's own put, get, repair or join, while the playground shows that action at rest,
    /// in a view that can follow it. A caption about traffic [offers a request](Session::offers_close_up) instead.
    pub fn first_step_of_action(&self) -> Option<ringside_scene::Waypoint> {
        let first = Scenes::of(&self.deck, &self.activity).first_step_of_action();
        first.filter(|_| !self.offers_close_up(&Selection::default()))
    }

    /// Whether the guide goes on by itself, while the clock stands at each step.
    pub fn is_touring(&self) -> bool {
        self.activity.is_touring(&self.deck)
    }

    /// The caption of the opening's last step, while the clock stands there.
    pub fn invitation(&self) -> Option<Sentence> {
        self.activity.invitation(&self.deck)
    }

    /// A sentence about what was done first to prepare the last action. For an experiment, it is shown up to the first stop.
    pub fn prelude(&self) -> Option<&'static str> {
        self.activity.prelude(&self.deck)
    }

    /// What leads the playground's caption: a status that the picture does not show, or what the last action has skipped or replaced of the
    /// visitor's run or settings, or else the [prelude](Session::prelude).
    pub fn notice(&self) -> Option<&str> {
        let status = self.busy().or_else(|| self.deck.playback.status().unseen());
        status
            .or_else(|| self.history.notice(&self.deck).filter(|_| !self.is_close_up()))
            .or_else(|| self.prelude())
    }

    /// Whether the visitor is in the workbench.
    pub const fn is_workbench(&self) -> bool {
        self.activity.is_workbench()
    }

    /// How the next request is sent. Outside the workbench, that is the default.
    pub fn sender(&self) -> Sender {
        self.activity.sender()
    }

    /// The nodes chosen for one side of a new partition; `None` while none is being made.
    pub fn chosen_side(&self) -> Option<&[NodeId]> {
        self.activity.chosen_side()
    }

    /// The lesson that the run on the page belongs to.
    pub fn lesson(&self) -> Option<&Lesson> {
        self.deck.run.lesson()
    }

    /// The places of the lesson's stops in this run, as far as it is simulated.
    pub fn spots(&self) -> Vec<Option<Spot>> {
        self.deck.run.spots().to_vec()
    }

    /// The number of stops that the clock has reached. The last of them is the visitor's current step.
    pub fn lesson_step(&self) -> usize {
        self.deck.run.lesson_step()
    }

    /// The last stop that the clock has reached, with its index.
    pub fn stop(&self) -> Option<(usize, &Stop)> {
        self.deck.run.stop()
    }

    /// The stop at exactly this moment.
    pub fn stop_here(&self) -> Option<&Stop> {
        self.lesson()?.stops.get(self.deck.run.stop_here()?)
    }

    /// Whether this stop, or the next one if none is given, is not simulated yet, so that going there may take long.
    pub fn is_far(&self, number: Option<usize>) -> bool {
        self.deck.run.is_far(number)
    }

    /// The key of the scenario's next request, if the current task is to select nodes; otherwise `None`.
    pub fn key_ahead(&self) -> Option<Key> {
        self.deck.run.key_ahead()
    }

    /// The reader's answers; none outside a lesson.
    pub fn answers(&self) -> &Answers {
        self.activity.answers()
    }

    /// The step that the clock has reached; `None` before the first stop, or without a lesson.
    pub fn current_step(&self, answers: &Answers) -> Option<LessonStep<'_>> {
        self.reader(answers).current_step()
    }

    /// What a lecture shows beside the picture; `None` during playback, between two stops, and without a lesson.
    pub fn lecture_slide(&self) -> Option<Slide<'_>> {
        self.reader(self.answers()).slide(&self.activity)
    }

    /// Whether a lesson has a slide after this one.
    pub fn has_next_slide(&self) -> bool {
        self.playing() || self.activity.cue(&self.deck.run).is_some()
    }

    /// For screen readers, the visitor's own request that the caption is about: `Request 2: put cart = honey.`
    pub fn spoken_request(&self) -> Option<String> {
        self.scenes().spoken_request()
    }

    /// Whether the task of a stop is done; `None` if it has no task.
    pub fn is_task_done(&self, number: usize, answers: &Answers) -> Option<bool> {
        self.reader(answers).is_task_done(number)
    }

    /// Whether playback is paused at the lesson's end, or at its last step with no attempt at the task still to play out.
    pub fn is_lesson_over(&self, answers: &Answers) -> bool {
        self.reader(answers).is_at_end()
    }

    /// The label of the forward button: "Skip" while playing, `at_end` once the lesson is over, and otherwise "Next".
    pub fn forward_label<'a>(&self, answers: &Answers, at_end: &'a str) -> &'a str {
        self.reader(answers).forward_label(at_end)
    }

    /// [`LessonStep::verdict`] in the author's words.
    pub fn verdict_on(&self, question: &Question, chosen: u32) -> String {
        lesson_step::verdict(&self.recording().file().look().words, question, chosen)
    }

    /// The nodes that the current task asks for, until the reader has selected them.
    pub fn nodes_to_select(&self, answers: &Answers) -> Option<&[NodeId]> {
        lesson_step::nodes_to_select(&self.deck.run, answers)
    }

    /// Whether [`Intent::NextInLesson`](crate::Intent::NextInLesson) has anything left to do.
    pub fn has_next_in_lesson(&self) -> bool {
        self.reader(self.answers()).next(&self.activity).is_some()
    }

    /// Whether *Next* has led to the lesson's takeaways.
    pub fn shows_takeaways(&self) -> bool {
        self.activity.interlude(&self.deck.run) == Some(Interlude::Takeaways)
    }

    /// The reader's choices for a lesson's last stop, such as `r=2 w=1`, `down=A,C` or `token.F=60`. Empty without any.
    pub fn lesson_choices(&self) -> String {
        self.activity.written_choices(self.opened_file())
    }

    /// The number of the stop that a lesson shows or is on its way to, from 1.
    pub fn shown_step(&self) -> usize {
        self.lesson_step() + usize::from(self.scenes().stop_ahead().is_some())
    }

    /// The Markdown of the author's caption in a lesson: its introduction, the text of a stop, or that of the way to the next one.
    /// `None` where the picture needs a generated caption, as after a task or a choice.
    pub fn lesson_caption(&self) -> Option<String> {
        if let Some(next) = self.scenes().stop_ahead() {
            return transition::caption(&self.deck.run, next);
        }
        let text = match self.current_step(self.answers()) {
            _ if self.playing() => return None,
            // A generated caption could give away the answer to the question.
            Some(step) if step.is_here && step.stop.question.is_some() => step.say.or(step.heading)?,
            Some(step) => step.say?,
            None if self.position() == 0 => self.recording().scenario().about.trim(),
            None => return None,
        };
        (!text.is_empty()).then(|| text.to_owned())
    }

    /// The state of the challenge; `None` without one.
    pub fn challenge(&self) -> Option<ChallengeState<'_>> {
        Some(self.activity.challenge()?.state(&self.deck.run))
    }

    /// The reader's settings, if the run on the stage is theirs and they are not the file's own.
    pub fn design(&self) -> Option<&Design> {
        self.activity.challenge()?.changed_design(&self.deck.run)
    }

    /// Whether [`Intent::Watch`](crate::Intent::Watch) has begun a search that is not over.
    pub fn is_searching(&self) -> bool {
        self.activity.challenge().is_some_and(|challenge| challenge.is_searching(&self.deck))
    }
}
