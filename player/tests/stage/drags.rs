//! A drag repeats the visitor's story on another ring.

use crate::common::{Visit, caption, cart, get, jump, playground, put, repeat};
use ringside_core::NodeId;
use ringside_player::{Action, Intent, RingChange};
use ringside_scene::{Experiment, Movable};
use ringside_sim::rng::{Purpose, Rng};
use ringside_sim::{Act, Recording};

/// Each manual action, by its index, with each request that had been answered before it.
fn order(run: &Recording) -> Vec<(usize, String)> {
    let before = |after| run.trace().requests().iter().filter(move |op| op.end_by(after).is_some());
    run.acts()
        .iter()
        .enumerate()
        .flat_map(|(index, placed)| before(placed.after).map(move |op| (index, op.id.clone())))
        .collect()
}

#[test]
fn consecutive_puts_of_one_client_do_not_become_siblings() {
    let mut session = playground();
    session.send_still(put("cart", "tea"));
    session.send_still(get("cart"));
    for position in [20, 40, 60, 80, 99] {
        repeat(&mut session, RingChange::Move(Movable::Key(cart()), position));
        assert!(caption(&session).starts_with("The get returned tea."), "{position}: {}", caption(&session));
    }
}

#[test]
fn what_followed_an_answer_still_follows_it_and_a_link_has_the_same_run() {
    for seed in 0..24 {
        let mut rng = Rng::new(seed, Purpose::Scenario);
        let mut session = playground();
        for number in 0..5 {
            let node = NodeId(rng.below(5) as u32);
            match rng.below(7) {
                0 | 1 => session.send_still(put("cart", &number.to_string())),
                2 | 3 => session.send_still(get("cart")),
                4 => session.send_still(Action::Act(Act::Crash(node))),
                5 => session.send_still(Action::Act(Act::Partition(vec![vec![node]]))),
                _ => session.send_still(Action::Act(Act::Heal)),
            }
        }
        let before = order(session.recording());
        let position = 1 + 2 * rng.below(49);
        match seed % 3 {
            0 => repeat(&mut session, RingChange::Move(Movable::Key(cart()), position)),
            1 => repeat(&mut session, RingChange::Move(Movable::Node(NodeId(0)), position)),
            _ => repeat(&mut session, RingChange::Tokens(4)),
        }
        let run = session.recording();
        assert_ne!(run.file(), session.opened_file(), "seed {seed}");
        let after = order(run);
        assert!(!before.is_empty() && before.iter().all(|pair| after.contains(pair)), "seed {seed}");
        let mut linked = Recording::open(run.file().clone(), run.acts().to_vec());
        linked.run_on(run.len());
        assert_eq!(linked.digest(), run.digest(), "seed {seed}");
    }
}

#[test]
fn a_drag_replays_an_experiment_without_its_conclusion() {
    let mut session = playground();
    jump(&mut session, Experiment::Crash);
    let point = caption(&session);
    repeat(&mut session, RingChange::Move(Movable::Key(cart()), 60));
    assert_eq!(session.status(), "Replayed on the changed ring, as if cart had always been at 60.");
    assert!(!caption(&session).contains("Fault tolerance"), "{}", caption(&session));
    session.send(Intent::Undo);
    assert_eq!(caption(&session), point);
}
