//! What only the playground adds to a scene: the keys that stay on its ring, and parts of its caption.

use crate::activity::Activity;
use crate::activity::guide::running_experiment;
use crate::deck::Deck;
use crate::run::{CLIENT, Run};
use ringside_core::Key;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Opening, Scene, StageView, text};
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

/// The caption of a view of the run. In a view of the nodes' doings, it ends by saying that the cluster waits for the clock.
pub(super) fn caption(deck: &Deck, activity: &Activity, scene: &Scene<'_>, view: StageView) -> Sentence {
    let is_home = view == StageView::home(deck.run.recording().setup());
    let caption = if is_home { home_caption(deck, activity, scene, view) } else { view.caption(scene) };
    let follows_nodes = is_home || [StageView::SEQUENCE, StageView::GOSSIP].contains(&view);
    if follows_nodes && scene.step().is_none() && waits_for_play(deck) {
        return caption.and("Time stands still; Play lets it go on.");
    }
    caption
}

/// Whether the clock rests after the visitor's last action, while the cluster has yet to notice something.
fn waits_for_play(deck: &Deck) -> bool {
    let Deck { run, playback, .. } = deck;
    let is_after_last_action = run.recording().acts().last().is_none_or(|last| last.after < run.position());
    !playback.playing() && is_after_last_action && run.has_unnoticed_change()
}

/// The caption of the ring, which may tell of the opening, of the effect of a setting, or of a new client.
fn home_caption(deck: &Deck, activity: &Activity, scene: &Scene<'_>, view: StageView) -> Sentence {
    let introduction = || deck.run.is_preloaded().then(|| Opening::introduction(scene)).flatten();
    let explanation = || deck.run.is_preloaded().then(|| Opening::caption(scene)).flatten();
    let hindsight = || scene.step().is_none().then(|| deck.run.hindsight(scene.beat().position())).flatten();
    activity.invitation(deck).or_else(introduction).or_else(explanation).or_else(hindsight).unwrap_or_else(
        || {
            let Sentence { lead, rest } = view.caption(scene);
            Sentence { lead, rest: new_client(deck, scene).unwrap_or_default() }.and(&rest)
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
