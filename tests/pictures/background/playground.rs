//! The playground's caption and panel, wherever a visitor's actions come to rest.

use ringside_core::{NodeId, Quorum};
use ringside_player::Quorum::{N, R, W};
use ringside_player::{Action, Bookmark, Intent, Past, Request, Seek, Session, Setting, Until};
use ringside_scene::{Experiment, Ink, Scene, Selection, StageView, Story};
use ringside_sim::scenario::{PLAYGROUND, builtin};
use ringside_sim::trace::HintFact;
use ringside_sim::{Act, ConfigChange, OpOutcome, ScenarioFile};

use super::work::PANEL;
use super::{Examiner, seeds};
use crate::pictures::dice::Dice;
use crate::pictures::drawn::texts;
use crate::pictures::reading::Reading;
use crate::pictures::statement::{Subject, parts};
use crate::pictures::verdict;

const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

fn open(bookmark: &Bookmark) -> Session {
    let mut session = Session::of_bookmark(bookmark, Past::default());
    session.reduce_motion(true);
    session.handle(Intent::Resume(Box::new(bookmark.clone()))).expect("it is never refused");
    session
}

pub(super) fn playground() -> Session {
    let mut bookmark = Bookmark::default();
    bookmark.link.name = Some(PLAYGROUND.to_owned());
    bookmark.link.file =
        ScenarioFile::parse(builtin(PLAYGROUND).expect("it is built in")).expect("it is valid");
    open(&bookmark)
}

/// Sends an intent, and plays until the clock stops. Returns whether it was accepted.
pub(super) fn rest_after(session: &mut Session, intent: Intent) -> bool {
    /// *Play* on a quiet cluster goes on for ever.
    const MOST_FRAMES: usize = 400;
    let is_accepted = session.handle(intent).is_ok();
    for _ in 0..MOST_FRAMES {
        if !session.playing() {
            return is_accepted;
        }
        session.look_ahead(400);
        session.frame(100.0);
    }
    session.handle(Seek::Pause).expect("it is never refused");
    is_accepted
}

pub(super) fn act(act: Act) -> Intent {
    Action::Act(act).into()
}

pub(super) fn put(value: &str) -> Intent {
    Action::Ask(Request::put("cart", value)).into()
}

fn slide(slider: ringside_player::Quorum, to: u32) -> Intent {
    Action::Set(Setting::Quorum(slider, to)).into()
}

fn quorum(quorum: Quorum) -> Intent {
    let change = ConfigChange { quorum: Some(quorum), ..ConfigChange::default() };
    Action::Set(Setting::Named("Quorum".to_owned(), format!("{quorum:?}"), change)).into()
}

fn any_intent(dice: &mut Dice, value: &str) -> Intent {
    let node = NodeId(dice.below(4) as u32);
    match dice.below(16) {
        0 | 1 => put(value),
        2 => Action::Ask(Request::get("cart")).into(),
        3 => Action::MissWrite(Request::put("cart", value)).into(),
        4 | 5 => act(Act::Crash(node)),
        6 => act(Act::Restart(node)),
        7 => act(Act::Repair(node)),
        8 => act(Act::Partition(vec![vec![node, NodeId(4)]])),
        9 => act(Act::Heal),
        10 => Action::Experiment(Experiment::AddNode, "cart".to_owned(), Until::FirstStop).into(),
        11 | 12 => slide(dice.pick(&[N, R, W]), dice.pick(&[1, 3, 3, 4])),
        13 => quorum(dice.pick(&[Quorum::Strict, Quorum::Strict, Quorum::Sloppy])),
        _ => Seek::Play.into(),
    }
}

pub(super) fn look<T>(session: &Session, look: impl FnOnce(&Scene<'_>) -> T) -> T {
    session.scene(&session.selection(&Selection::default()), look)
}

/// The caption and the texts of the picture with its panel, each followed by `|`.
pub(super) fn said(session: &Session) -> String {
    let caption = session.caption(&session.selection(&Selection::default())).whole();
    let marks = look(session, |scene| {
        [StageView::RING.marks(scene, PANEL), StageView::RING.panel(scene, PANEL)].concat()
    });
    [&*caption].into_iter().chain(texts(&marks).map(|(text, _)| text)).flat_map(|text| [text, "|"]).collect()
}

impl Examiner {
    /// Checks the playground where each of these intents comes to rest. Returns what it [`said`] at last.
    fn visit(&mut self, intents: &[Intent]) -> String {
        let mut session = playground();
        for (index, intent) in intents.iter().enumerate() {
            if !rest_after(&mut session, intent.clone()) {
                continue;
            }
            self.place = format!("after {:?}", &intents[..=index]);
            if session.shows_worst_case() {
                self.worst_case(&session);
                continue;
            }
            look(&session, |scene| {
                let view = scene.view();
                let mut reading = Reading::at(view.recording, view.position);
                reading.now.at = view.now;
                self.work(scene, &Story::of(view.recording), &reading);
                self.request(scene, &reading);
            });
        }
        said(&session)
    }

    /// A caption follows the rules at its beat, but a hint that it names in the present tense must be held now.
    fn request(&mut self, scene: &Scene<'_>, reading: &Reading<'_>) {
        let then = &Reading::at(reading.run, scene.beat().position());
        let subject = Subject { reading: then, op: scene.view().op(), key: scene.view().key(), other: None };
        let caption = scene.caption();
        let is_of_request = ["The put", "The get"].iter().any(|start| caption.lead.starts_with(start));
        // The conclusion of *Miss a write* joins two sentences that have rules.
        let whole = caption.whole().replace("The put succeeded, but ", "The put succeeded. ");
        for sentence in whole.split_inclusive(". ").map(str::trim_end).filter(|_| is_of_request) {
            let holds_hint = |node: NodeId| !reading.now.nodes[node.index()].hints.is_empty();
            let holders = parts("{} store{} it as {} for {}.", sentence.trim_start_matches("Node "));
            let are_held = holders.is_none_or(|said| subject.all(said[0], holds_hint) == Some(true));
            let has_handed = |node: NodeId| {
                let mut records =
                    reading.run.trace().hints().iter().filter(|it| it.position <= reading.now.position);
                records.any(|it| it.holder == node && it.fact == HintFact::Delivered)
            };
            let givers = parts("{} ha{} handed {} to {}.", sentence.trim_start_matches("Node "));
            self.expect(givers.is_none_or(|said| subject.all(said[0], has_handed) == Some(true)), sentence);
            self.expect(are_held && verdict(sentence, &subject).is_none_or(|(_, is_true)| is_true), sentence);
        }
    }

    /// If the panel rules out a kind of request, then it fails through every node.
    fn worst_case(&mut self, session: &Session) {
        let said = said(session);
        for (kind, request) in [("put", Request::put("cart", "probe")), ("get", Request::get("cart"))] {
            let is_ruled_out =
                [kind, "request"].iter().any(|kind| said.contains(&format!("No {kind} can succeed")));
            for node in session.snapshot().plan.members().iter().filter(|_| is_ruled_out) {
                let mut trial = open(&session.bookmark());
                let is_sent = rest_after(
                    &mut trial,
                    Action::Ask(request.clone().near(session.client_at(*node), vec![*node])).into(),
                );
                let end = trial.recording().trace().ops().last().and_then(|op| op.end.as_ref());
                self.expect(
                    !is_sent || end.is_none_or(|end| end.outcome != OpOutcome::Ok),
                    "a request that was ruled out succeeds",
                );
            }
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_playground_is_true_wherever_it_rests() {
    let mut examiner = Examiner::of_work();
    for seed in seeds() {
        let dice = &mut Dice::new(seed);
        examiner.visit(
            &["tea", "jam", "rice", "salt", "figs", "oats", "nuts"].map(|value| any_intent(dice, value)),
        );
    }
    examiner.assert_no_fault();
}

#[track_caller]
fn assert_says(intents: &[Intent], expected: &[&str]) {
    let mut examiner = Examiner::of_work();
    crate::pictures::kinds::assert_has(&examiner.visit(intents), expected);
    examiner.assert_no_fault();
}

#[test]
fn a_belief_is_worded_as_it_is_now() {
    let mut session = playground();
    rest_after(&mut session, act(Act::Crash(C)));
    rest_after(&mut session, Seek::Play.into());
    // The visitor goes back to the restart, before any node has heard of it.
    let restart = Seek::Position(session.position() + 1);
    let returned = [act(Act::Crash(C)), Seek::Play.into(), act(Act::Restart(C)), restart.into()];
    assert_says(&[&returned[..], &[act(Act::Crash(C))]].concat(), &["The others already suspect it."]);
    assert_says(
        &[&returned[..], &[put("tea"), Seek::Play.into()]].concat(),
        &["Now no node suspects C.", "!|suspects C"],
    );
}

#[test]
fn the_worst_case_follows_the_guarantees_and_the_faults() {
    assert_says(
        &[quorum(Quorum::Strict)],
        &["a get sees the latest put. For new puts, that is guaranteed unless", "!no node fails"],
    );
    let one_down = [act(Act::Crash(B)), put("tea"), slide(W, 3)];
    assert_says(&one_down, &["!can succeed"]);
    assert_says(
        &[&one_down[..], &[quorum(Quorum::Strict)]].concat(),
        &["✕ No put can succeed|W = 3, but only 2 replicas can be reached", "!|new|"],
    );
}

#[test]
fn a_higher_n_plays_its_transfer_and_rests_on_the_worst_case() {
    let mut session = playground();
    session.reduce_motion(false);
    session.handle(slide(N, 5)).expect("there are five nodes");
    assert!(session.playing() && !session.shows_worst_case());
    while session.playing() {
        session.frame(100.0);
    }
    assert!(session.shows_worst_case() && session.snapshot().replicas() == 5);
    let panel = look(&session, |scene| StageView::RING.panel(scene, PANEL));
    assert!(panel.iter().all(|mark| !matches!(mark.fill, Some(Ink::Node(_) | Ink::OnNode(_)))));
    assert_says(&[slide(N, 5)], &["✕ A read can be stale", "!dropped to N"]);
}

#[test]
fn a_lower_n_says_what_else_it_has_lowered() {
    assert_says(&[slide(N, 1)], &["R and W dropped to N. A copy is gone from B and C."]);
    assert_says(&[slide(W, 3), slide(N, 2)], &["W dropped to N."]);
    assert_says(&[slide(N, 2), slide(R, 1)], &["!dropped to N"]);
}
