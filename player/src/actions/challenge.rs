//! The controls of a challenge. They put its attempts and counterexamples on the stage. An error is a clause, not a sentence.

use crate::activity::challenge::{Challenge, Finding, Reply};
use crate::activity::{Activity, Mode};
use crate::deck::Deck;
use crate::playback::Motion;
use crate::playback::outcome::Outcome;
use ringside_sim::Recording;
use ringside_sim::challenge::{Design, Tunable};

/// What becomes of the run on the stage when another one takes its place.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OldRun {
    Replaced,
    /// It has a visitor's own actions, so it stays as a branch.
    Kept,
}

impl OldRun {
    fn of(deck: &Deck, challenge: &Challenge) -> Self {
        if challenge.owns(&deck.run) || deck.run.is_scripted() { Self::Replaced } else { Self::Kept }
    }
}

fn current(activity: &mut Activity) -> Result<&mut Challenge, String> {
    activity.challenge_mut().ok_or_else(|| "there is no challenge".to_owned())
}

/// Begins the file's challenge, unless it has begun already.
pub(crate) fn begin(deck: &mut Deck, activity: &mut Activity) -> Result<(), String> {
    if activity.challenge().is_none() {
        let challenge = Challenge::new(deck.run.file())?;
        take_up(deck, activity, challenge);
    }
    Ok(())
}

/// Makes a challenge the activity. Its controls replace those of a figure.
fn take_up(deck: &mut Deck, activity: &mut Activity, challenge: Challenge) {
    activity.begin(Mode::Challenge(Box::new(challenge)));
    deck.stage.end_tuning_of_figure();
}

/// Changes one setting, repeats the challenge's steps, and shows the result.
pub(crate) fn tune(
    deck: &mut Deck,
    activity: &mut Activity,
    tunable: Tunable,
    value: &str,
) -> Result<(), String> {
    let challenge = current(activity)?;
    let design = challenge.design().with(tunable, value, deck.run.file().setup())?;
    try_design(deck, challenge, &design)
}

/// As [`tune`], for changes to the file's own settings as a link has them: `r=2 w=2`.
pub(crate) fn tune_all(deck: &mut Deck, activity: &mut Activity, settings: &str) -> Result<(), String> {
    let try_settings = |deck: &mut Deck, challenge: &mut Challenge| {
        let design = challenge.parse_design(settings, deck.run.file())?;
        try_design(deck, challenge, &design)
    };
    if let Some(challenge) = activity.challenge_mut() {
        return try_settings(deck, challenge);
    }
    // The challenge begins only once the settings have worked, since a refusal must change nothing.
    let mut challenge = Challenge::new(deck.run.file())?;
    try_settings(deck, &mut challenge)?;
    take_up(deck, activity, challenge);
    Ok(())
}

/// Takes up the reader's settings from before a reload, and leaves the run on the stage as it is.
pub(crate) fn restore(deck: &Deck, activity: &mut Activity, settings: &str) -> Result<(), String> {
    let challenge = current(activity)?;
    challenge.try_design(&challenge.parse_design(settings, deck.run.file())?)
}

/// Takes the author's solution, or says that there is none.
pub(crate) fn show_solution(deck: &mut Deck, activity: &mut Activity) -> Result<(), String> {
    let challenge = current(activity)?;
    if let Some(solution) = challenge.solution().cloned() {
        try_design(deck, challenge, &solution)?;
    }
    reply(deck, activity, Reply::GaveUp)
}

pub(crate) fn reply(deck: &mut Deck, activity: &mut Activity, reply: Reply) -> Result<(), String> {
    let challenge = current(activity)?;
    challenge.reply(reply);
    deck.playback.say(challenge.announcement(&deck.run));
    Ok(())
}

fn try_design(deck: &mut Deck, challenge: &mut Challenge, design: &Design) -> Result<(), String> {
    // This is asked first, because `Challenge::try_design` replaces the attempt by which the challenge recognises its run.
    let owned = challenge.owns(&deck.run);
    challenge.try_design(design)?;
    let old_run = if owned { OldRun::Replaced } else { OldRun::of(deck, challenge) };
    stage_attempt(deck, challenge, old_run);
    show_attempt(deck, challenge);
    deck.playback.say(challenge.announcement(&deck.run));
    Ok(())
}

/// Shows the run under the reader's settings, where the first requirement fails or else at its last answer.
pub(crate) fn show_attempt(deck: &mut Deck, challenge: &Challenge) {
    stage_attempt(deck, challenge, OldRun::of(deck, challenge));
    deck.playback.go_to(&mut deck.run, challenge.point());
}

/// Ends a comparison, and makes the challenge's attempt the current run, unless all of it is there already.
fn stage_attempt(deck: &mut Deck, challenge: &Challenge, old_run: OldRun) {
    deck.end_comparison();
    let attempt = challenge.attempt();
    if !challenge.is_attempt(&deck.run) || deck.run.recording().len() < attempt.len() {
        stage(deck, challenge.design().to_string(), attempt.clone(), old_run);
    }
}

/// Makes `recording` the current run, on a branch with this name.
fn stage(deck: &mut Deck, name: String, recording: Recording, old_run: OldRun) {
    deck.change_run(|run| match old_run {
        OldRun::Replaced => run.replace(name, recording),
        OldRun::Kept => {
            run.restart(name, recording);
        }
    });
}

/// Goes to the failure of the requirement with this index. If the requirement holds but is not guaranteed, this begins the search for a
/// counterexample, which plays once [`search_on`] has found it.
pub(crate) fn watch(deck: &mut Deck, activity: &mut Activity, index: usize, motion: Motion) {
    let Some(challenge) = activity.challenge_mut() else { return };
    let Some(requirement) = challenge.requirement(index).filter(|requirement| requirement.can_be_watched)
    else {
        return;
    };
    let Some(failure) = requirement.failure.clone() else {
        match challenge.refute(deck, index, motion) {
            Some(Finding::Pending) => deck.playback.say("Searching for a counterexample …"),
            Some(finding) => show_finding(deck, challenge, finding),
            None => {}
        }
        return;
    };
    challenge.stop_searching();
    stage_attempt(deck, challenge, OldRun::of(deck, challenge));
    if motion == Motion::Jumps {
        deck.playback.go_to(&mut deck.run, *failure.end());
    } else {
        deck.playback.go_to(&mut deck.run, *failure.start());
        deck.playback.play_to(&mut deck.run, Outcome::Reached(*failure.end()), motion);
    }
}

/// Does a short part of the search for a counterexample. Returns whether there is more to do.
pub(crate) fn search_on(deck: &mut Deck, activity: &mut Activity) -> bool {
    let Some(challenge) = activity.challenge_mut() else { return false };
    if let Some(finding) = challenge.search_on(deck) {
        show_finding(deck, challenge, finding);
    }
    challenge.is_searching(deck)
}

fn show_finding(deck: &mut Deck, challenge: &Challenge, finding: Finding) {
    match finding {
        Finding::Pending => {}
        Finding::Story(file, motion) => {
            deck.end_comparison();
            stage(
                deck,
                "counterexample".to_owned(),
                Recording::open(file, Vec::new()),
                OldRun::of(deck, challenge),
            );
            deck.playback.play_steps(&mut deck.run, motion);
        }
        Finding::Nothing(why) => deck.playback.say(why),
    }
}
