//! Traffic on nodes that have a capacity: the caption, and the close-up of a request.

use super::close_ups::steps;
use super::{C, caption, choose, fresh, play, send};
use ringside_core::{Quorum, Span};
use ringside_player::{Action, Intent, Session};
use ringside_scene::{Selection, why};
use ringside_sim::{Act, Capacity, ConfigChange, Failure, Op, Workload};

fn set_capacity(session: &mut Session, units: u32) {
    let change = ConfigChange { capacity: Some(Capacity::of(units)), ..ConfigChange::default() };
    send(session, Action::Act(Act::Set(change)));
}

/// The playground with a capacity of 100, after three seconds of traffic at a rate, on keys with this skew.
fn loaded(seed: u64, rate: u32, zipf: Option<u32>) -> Session {
    let mut session = fresh(seed);
    set_capacity(&mut session, 100);
    send(&mut session, Action::RunTraffic(Workload { rate, keys: 500, zipf, ..Session::TRAFFIC }));
    play(&mut session, 3_000);
    session
}

#[test]
fn the_caption_gives_the_arithmetic_of_a_small_cluster_and_stays() {
    for seed in 1..=3 {
        let mut session = loaded(seed, 220, None);
        let expected = "The cluster is too small, so some requests fail. 220 requests a second, each to 3 replicas, are 660 \
                        reads and writes; 5 nodes can do 500. Add a node.";
        assert_eq!(play(&mut session, 3_000), [expected]);
        set_capacity(&mut session, 400);
        play(&mut session, 3_000);
        assert!(caption(&session).starts_with("Requests succeed."), "{}", caption(&session));
    }
}

#[test]
fn the_caption_names_a_hot_key() {
    let captions = play(&mut loaded(1, 160, Some(3_000)), 2_000);
    assert!(
        captions.iter().all(|it| it.starts_with("The hot key key1 overloads its replicas")),
        "{captions:#?}"
    );
}

#[test]
fn the_caption_does_not_name_overload_while_nodes_keep_up() {
    let mut session = loaded(1, 40, None);
    send(&mut session, Action::Act(Act::Slow { node: C, factor: 20 }));
    let captions = play(&mut session, 3_000);
    assert!(!captions.iter().any(|it| it.contains("verload") || it.contains("keep")), "{captions:#?}");
}

/// The captions of the close-up of the first request of a kind, and the reasons for its last step.
fn close_up(is_wanted: impl Fn(&Op) -> bool) -> (String, String) {
    let mut session = loaded(1, 220, None);
    send(&mut session, choose(Quorum::Strict));
    play(&mut session, 2_000);
    let requests = session.recording().trace().requests().iter().filter(|op| op.is_of_workload());
    let requests = requests.filter(|op| op.end_by(session.position()).is_some());
    let request = requests.skip(700).find(|op| is_wanted(op)).expect("overload has such a request").request;
    send(&mut session, Intent::CloseUp(Some(request)));
    let captions = steps(&mut session).join("\n");
    let reasons = session.scene(&Selection::default(), |scene| why::event(scene.view())).join(" ");
    (captions, reasons)
}

#[test]
fn a_close_up_says_which_node_shed_a_request_or_kept_it_waiting() {
    let (captions, reasons) = close_up(|op| op.failure() == Some(Failure::Overloaded));
    assert!(captions.contains("was overloaded, and shed it."), "{captions}");
    assert!(!captions.contains("down") && !reasons.contains("paused"), "{captions}\n{reasons}");
    for (is_write, what) in [(true, "write"), (false, "read")] {
        let (captions, _) = close_up(|op| {
            op.kind.is_write() == is_write && matches!(op.failure(), Some(Failure::TooFew { .. }))
        });
        assert!(captions.contains(&format!("overloaded, and shed the {what}.")), "{captions}");
    }
    let (captions, _) = close_up(|op| matches!(op.failure(), Some(Failure::Unanswered(_))));
    assert!(captions.contains("shed the forwarded request. No node has it"), "{captions}");
    let is_slow = |op: &Op| {
        op.end
            .as_ref()
            .is_some_and(|end| end.failure.is_none() && end.at.since(op.start) > Span::from_millis(100))
    };
    let (captions, _) = close_up(is_slow);
    assert!(captions.contains(" waited ") && captions.contains(" in the queue of "), "{captions}");
}
