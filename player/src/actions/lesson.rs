//! The controls of a lesson: the next stop, answers and tasks.

use super::seek::{self, Seek};
use super::turn::{Turn, add_to_story};
use super::{clock, restarts};
use crate::activity::answers::{Answer, Answers};
use crate::activity::lesson_step::{nodes_to_select, verdict, wanted_nodes};
use crate::activity::{Activity, Mode};
use crate::deck::Deck;
use crate::playback::{Motion, To, transition};
use crate::refusal::Refusal;
use crate::run::Run;
use ringside_core::{NodeId, Span};
use ringside_scene::markdown;
use ringside_sim::Act;
use ringside_sim::lesson::{Deed, Way};

/// Ends scripted mode, so that the reader of an embed can take its lesson.
pub(crate) fn begin(deck: &mut Deck, activity: &mut Activity) {
    deck.change_run(Run::hand_to_visitor);
    if deck.run.lesson().is_some() && !activity.is_lesson() {
        activity.begin(Mode::Lesson(Answers::default(), None));
        deck.stage.end_tuning_of_figure();
    }
}

/// Goes to the next stop. During playback to the outcome of a manual action, it jumps to that outcome instead.
pub(crate) fn next_stop(deck: &mut Deck, activity: &mut Activity, motion: Motion) {
    if deck.playback.playing() && deck.playback.aim().is_some() {
        return deck.arrive();
    }
    let step = deck.run.lesson_step();
    let jumps = deck.playback.jumping_if_playing(motion) == Motion::Jumps;
    if jumps {
        deck.run.run_until(|run| run.first_spot_from(step).is_some());
    }
    let next = deck.run.spots().iter().skip(step).position(Option::is_some).map(|ahead| step + ahead);
    match next {
        Some(number) if jumps || deck.run.looks_back_next() => {
            deck.playback.go_to_stop(&mut deck.run, number);
        }
        None if deck.run.at_end() => {
            deck.playback.halt();
            deck.playback.say("This is the end of the lesson.");
        }
        None if jumps => deck.playback.head_for(&mut deck.run, To::End),
        Some(_) | None => {
            clock::play(deck, activity);
            deck.playback.hurry_up();
        }
    }
}

/// Goes to the next stop under one caption, if the way has one. The clock then plays only if something moves.
pub(crate) fn make_transition(deck: &mut Deck, activity: &mut Activity, motion: Motion) {
    let next = deck.run.lesson_step();
    deck.run.run_to_stop(next);
    let has_caption = transition::caption(&deck.run, next).is_some();
    let is_still = has_caption && !transition::has_motion(&deck.run, next);
    seek::seek(deck, activity, Seek::NextStop, if is_still { Motion::Jumps } else { motion });
    if has_caption {
        deck.playback.keep_one_caption(&deck.run, next);
    }
}

/// Goes to a stop after performing all earlier tasks, since the stop's text may assume that they are done.
pub(crate) fn resume(deck: &mut Deck, number: usize) {
    let Some(last) = deck.run.lesson().and_then(|lesson| lesson.stops.len().checked_sub(1)) else { return };
    let number = number.min(last);
    (0..number).for_each(|earlier| do_task(deck, earlier, Motion::Jumps));
    deck.playback.go_to_stop(&mut deck.run, number);
}

/// Answers the question of the current stop with a choice, from 1.
pub(crate) fn answer(deck: &mut Deck, activity: &mut Activity, choice: u32) -> Result<(), Refusal> {
    let asked = deck.run.stop().and_then(|(number, stop)| Some((number, stop.question.as_ref()?)));
    let (number, question) = asked.ok_or_else(|| Refusal::new("This step has no question."))?;
    let choices = question.choices.len();
    if !(1..=choices).contains(&(choice as usize)) {
        return Err(Refusal::new(format!("This question has the choices 1 to {choices}, not {choice}.")));
    }
    let verdict = verdict(&deck.run.recording().file().look().words, question, choice);
    deck.playback.say(markdown::plain(&verdict));
    activity.record(Answer::Choice(number, choice));
    Ok(())
}

/// Counts a node as an answer, if the current task asks for nodes.
pub(super) fn pick_node(run: &Run, activity: &mut Activity, node: NodeId) {
    if let Some(((number, _), wanted)) = run.stop().zip(nodes_to_select(run, activity.answers())) {
        activity.record(Answer::Pick(number, node, wanted.len()));
    }
}

/// One of a task's actions, as it can be performed in this run.
pub(crate) fn for_task(run: &Run, act: Act) -> Act {
    Deed { plus: Span::ZERO, act }.act(run.recording())
}

/// Moves the clock to where a further attempt at the current task belongs. The workbench acts where the clock stands.
pub(super) fn return_to_task(Deck { run, playback, .. }: &mut Deck, activity: &Activity) {
    if !activity.is_lesson() || activity.is_workbench() {
        return;
    }
    if let Some(number) = run.missed_task() {
        playback.go_to_stop(run, number);
    }
    // A reader who has done half of the task adds the other half.
    if let Some(position) = run.end_of_attempt() {
        playback.go_to(run, position);
    }
}

/// Performs one of the current task's actions, and plays to its outcome.
pub(super) fn act_for_task(
    deck: &mut Deck,
    activity: &mut Activity,
    act: Act,
    motion: Motion,
) -> Result<(), Refusal> {
    return_to_task(deck, activity);
    add_to_story(deck, activity, &Turn::of_act(&act), motion, |deck, _| deck.act(for_task(&deck.run, act)))
}

/// Does the task of a stop for the reader. Unlike [`do_task`], it also selects the nodes that a task asks for.
pub(super) fn solve_task(deck: &mut Deck, activity: &mut Activity, number: usize, motion: Motion) {
    let wanted = deck.run.lesson().and_then(|lesson| wanted_nodes(lesson.stops.get(number)?));
    if let Some((answers, nodes)) = activity.answers_mut().zip(wanted) {
        answers.select(number, nodes);
    }
    do_task(deck, number, motion);
}

/// Performs the actions of a stop's task as a visitor would, and goes to their outcome.
pub(crate) fn do_task(deck: &mut Deck, number: usize, motion: Motion) {
    let task = deck.run.lesson().and_then(|lesson| lesson.stops.get(number)?.task.as_ref());
    let Some(way) = task.map(|task| task.way.clone()) else { return };
    deck.playback.go_to_stop(&mut deck.run, number);
    match way {
        Way::Deeds(deeds) if deck.run.tunes_quorums() => {
            deeds.into_iter().for_each(|deed| deck.act_or_say(deed.act));
        }
        Way::Deeds(deeds) if motion == Motion::Jumps => perform_at_once(deck, deeds),
        Way::Deeds(deeds) => deck.perform(deeds),
        Way::Vnodes(vnodes) => restarts::set_vnodes_at_stop(deck, number, vnodes),
        Way::Select(_) => {}
    }
}

/// Performs the actions of a task, jumping over the delay before each, and goes to their result.
fn perform_at_once(deck: &mut Deck, deeds: Vec<Deed>) {
    let first_request = deck.run.requests_begun();
    for deed in deeds {
        if deed.plus > Span::ZERO {
            let due = deck.run.time() + deed.plus;
            deck.playback.head_for(&mut deck.run, To::Time(due));
        }
        deck.act_or_say(deed.act(deck.run.recording()));
    }
    let asked = first_request..deck.run.requests_begun();
    deck.playback.go_to_result_of_task(&mut deck.run, &asked);
}
