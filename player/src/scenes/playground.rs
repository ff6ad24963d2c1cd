//! What only the playground adds to a scene: the keys that stay on its ring, and parts of its caption.

use crate::activity::Activity;
use crate::activity::guide::running_experiment;
use crate::deck::Deck;
use crate::playback::Direction;
use crate::run::{CLIENT, Run};
use ringside_core::Key;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Beat, Opening, Scene, StageView, text};
use ringside_sim::{Act, Placed, What};

/// The most preloaded keys on the ring. The names of more would leave no room for the visitor's own.
const MOST_PRELOADED: usize = 16;

/// The keys that stay on the ring: those that are preloaded by name, or were put or deleted up to a position.
pub(super) fn keys_put(run: &Run, position: u64) -> Vec<Key> {
    let trace = run.recording().trace();
    let requests = trace.acts().take_while(|(at, _)| *at <= position).filter_map(|(_, event)| {
        let What::Act { request, .. } = event.what else { return None };
        trace.op(request?)
    });
    let written = requests.filter(|op| op.kind.is_write()).map(|op| &op.key);
    let preloaded = run.recording().file().data().iter().map(|(key, _)| key).take(MOST_PRELOADED);
    let mut keys: Vec<Key> = Vec::new();
    for key in preloaded.chain(written) {
        if !keys.contains(key) {
            keys.push(key.clone());
        }
    }
    keys
}

/// The caption of a view of the run. In a view of the nodes' doings, it ends by saying that the cluster waits for the clock,
/// or else what would mend a stale copy.
pub(super) fn caption(deck: &Deck, activity: &Activity, scene: &Scene<'_>, view: StageView) -> Sentence {
    let is_home = view == StageView::home(deck.run.recording().setup());
    let caption = if is_home { home_caption(deck, activity, scene, view) } else { view.caption(scene) };
    let follows_nodes = is_home || [StageView::SEQUENCE, StageView::GOSSIP].contains(&view);
    if follows_nodes && scene.step().is_none() && !is_within_recovery(deck) && waits_for_play(deck) {
        return caption.and("Time stands still; Play lets it go on.");
    }
    let advice = if !view.shows_requests() && deck.playback.playing() && scene.path_of_subject().is_some() {
        activity.keeps_tab(&deck.run).then(|| unseen_request(deck, scene))
    } else if view == StageView::RING && is_settled(deck, activity) {
        let found_nothing = deck.run.is_preloaded() && scene.has_equal_roots();
        scene.cures().or_else(|| found_nothing.then(|| "Try “Miss a write” before a repair.".to_owned()))
    } else {
        None
    };
    caption.and(&advice.unwrap_or_default())
}

/// Points to the scene's request from a view that does not show it.
fn unseen_request(deck: &Deck, scene: &Scene<'_>) -> String {
    let is_of_experiment = running_experiment(deck).is_some_and(|running| !running.is_one_action());
    match scene.view().op().filter(|_| is_of_experiment) {
        Some(op) => format!("The Ring tab shows this experiment’s {}.", op.kind.name()),
        None => "The Ring tab shows your request.".to_owned(),
    }
}

/// Whether a view can show the steps of a request, a repair or a join.
pub(super) fn shows_steps(view: StageView, act: &Act) -> bool {
    if matches!(act, Act::Operation(_)) {
        return view.shows_requests();
    }
    let own = if matches!(act, Act::Repair(_)) { StageView::MERKLE } else { StageView::REBALANCING };
    [own, StageView::RING, StageView::DATACENTERS, StageView::SEQUENCE].contains(&view)
}

/// The caption beside the worst case. After a fault, it says instead how the last request would have ended.
pub(super) fn worst_case_caption(deck: &Deck, scene: &Scene<'_>, view: StageView) -> Sentence {
    let hindsight =
        deck.stage.slider().is_none().then(|| deck.run.hindsight(scene.beat().position())).flatten();
    let Sentence { lead, rest } = hindsight.unwrap_or_else(|| view.caption(scene));
    Sentence { lead, rest }.and(&effects_of_lower_n(deck, scene).unwrap_or_default())
}

/// Says which of R and W the slider of N has taken down with it, during its drag or in the last action, and which copies are gone.
fn effects_of_lower_n(Deck { run, stage, .. }: &Deck, scene: &Scene<'_>) -> Option<String> {
    let now = stage.shown_config(run);
    let (before, since) = if stage.slider().is_some() {
        (stage.tuned_config(run), None)
    } else {
        let last = run.recording().acts().iter().rfind(|placed| placed.after < run.position())?;
        let changes_n = matches!(&last.act, Act::Set(change) if change.n.is_some());
        changes_n.then(|| (run.snapshot_at(last.after).config.clone(), Some(last.after)))?
    };
    let lowered = match (now.n < before.n).then_some([now.r < before.r, now.w < before.w])? {
        [true, true] => Some("R and W dropped to N."),
        [true, false] => Some("R dropped to N."),
        [false, true] => Some("W dropped to N."),
        [false, false] => None,
    };
    let view = scene.view();
    let gone = since.zip(view.key()).and_then(|(since, key)| view.updates_since(since, key));
    Some(lowered.into_iter().chain(gone.as_deref()).collect::<Vec<_>>().join(" "))
}

/// Whether the clock rests where the cluster will do nothing more by itself.
pub(super) fn is_settled(deck: &Deck, activity: &Activity) -> bool {
    let Deck { run, playback, stage, .. } = deck;
    stage.shows_run()
        && !playback.playing()
        && !playback.has_step(run, Direction::Forward, activity.steps(run))
        && !run.has_unnoticed_change()
}

/// Whether the clock stands between two steps of gossip, where only the visitor can have stopped it.
fn is_within_recovery(deck: &Deck) -> bool {
    let story = deck.run.story();
    let (past, ahead) = story.around(deck.run.position());
    [past.last(), ahead.first()].into_iter().all(|beat| beat.is_some_and(Beat::is_recovery))
}

/// Whether the clock rests after the visitor's last action, while the cluster has yet to notice something.
fn waits_for_play(deck: &Deck) -> bool {
    let Deck { run, playback, .. } = deck;
    let is_after_last_action = run.recording().acts().last().is_none_or(|last| last.after < run.position());
    !playback.playing() && !playback.holds_request() && is_after_last_action && run.has_unnoticed_change()
}

/// The caption of the ring, which may tell of the opening, of the effect of a setting, or of a new client.
fn home_caption(deck: &Deck, activity: &Activity, scene: &Scene<'_>, view: StageView) -> Sentence {
    let introduction = || deck.run.is_preloaded().then(|| Opening::introduction(scene)).flatten();
    let explanation = || deck.run.is_preloaded().then(|| Opening::caption(scene)).flatten();
    let hindsight = || scene.step().is_none().then(|| deck.run.hindsight(scene.beat().position())).flatten();
    activity.invitation(deck).or_else(introduction).or_else(explanation).or_else(hindsight).unwrap_or_else(
        || {
            let Sentence { lead, rest } = view.caption(scene);
            Sentence { lead, rest: new_client(deck, scene).or_else(|| other_side(scene)).unwrap_or_default() }
                .and(&rest)
        },
    )
}

/// Says who sends the scene's request, if that is the first request of a client that a partition has brought.
fn new_client(deck: &Deck, scene: &Scene<'_>) -> Option<String> {
    let view = scene.view();
    let op = view.op().filter(|op| op.client != CLIENT && running_experiment(deck).is_none())?;
    let acts = deck.run.recording().acts();
    let before = &acts[..acts.iter().position(|placed| placed.after + 1 == op.start_at)?];
    let split = before.iter().rposition(|placed| matches!(placed.act, Act::Partition(_)))?;
    let is_of_client =
        |placed: &Placed| matches!(&placed.act, Act::Operation(earlier) if earlier.client == op.client);
    let is_new = view.snapshot.is_split() && !before[split..].iter().any(is_of_client);
    (is_new && scene.path_of_subject().is_some()).then(|| {
        format!(
            "{} is a client on {}’s side of the partition.",
            text::client_first(&op.client),
            view.name(op.via)
        )
    })
}

/// Says why the visitor's client turns to another node than last time, if a partition has come between the two. A node that
/// the visitor has chosen needs no reason.
fn other_side(scene: &Scene<'_>) -> Option<String> {
    let view = scene.view();
    let op = view.op().filter(|op| op.client == CLIENT && scene.path_of_subject().is_some())?;
    let last = view.trace().requests().iter().rfind(|it| it.client == CLIENT && it.start_at < op.start_at)?;
    let acts = view.recording.acts();
    let is_picked = view.recording.picked().iter().any(|index| acts[*index].after + 1 == op.start_at);
    (is_picked && view.snapshot.side(last.via) != view.snapshot.side(op.via)).then(|| {
        format!("The client cannot reach {}, so it asks {}.", view.name(last.via), view.name(op.via))
    })
}
