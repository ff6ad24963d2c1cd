//! The caption when several things happen at once, and under the workbench's settings.

use super::{C, D, add_node, caption, choose, play, running, send};
use ringside_core::{Level, NodeId};
use ringside_player::{Action, Intent, Quorum, Restart, Session, Setting};
use ringside_sim::preset::Store;
use ringside_sim::{Act, ConfigChange, Workload};

/// The caption eight seconds after these actions, which follow each other by a second.
fn after(mut session: Session, actions: impl IntoIterator<Item = Action>) -> String {
    for action in actions {
        send(&mut session, action);
        play(&mut session, 1_000);
    }
    play(&mut session, 7_000);
    caption(&session)
}

fn act(act: fn(NodeId) -> Act, node: NodeId) -> Action {
    Action::Act(act(node))
}

fn lowest_quorums() -> [Action; 2] {
    [Quorum::R, Quorum::W].map(|which| Action::Set(Setting::Quorum(which, 1)))
}

fn cassandra(workload: Workload) -> Session {
    let mut session = super::fresh(1);
    send(&mut session, Intent::Workbench(true));
    send(&mut session, Action::Restart(Restart::Preset(Store::Cassandra, "Cassandra")));
    send(&mut session, Action::RunTraffic(workload));
    session
}

#[test]
fn a_paused_node_is_not_taken_for_a_lack_of_replicas() {
    for quorum in [ringside_core::Quorum::Strict, ringside_core::Quorum::Sloppy] {
        let said = after(running(1), [choose(quorum), act(Act::Pause, C)]);
        assert_eq!(said, "C is paused. Requests that go through a paused node time out.");
    }
}

#[test]
fn a_recovery_hides_neither_another_fault_nor_lasting_stale_gets() {
    let said = after(running(1), [act(Act::Crash, C), act(Act::Crash, D), act(Act::Restart, C)]);
    assert!(said.contains("D is down."), "{said}");

    let outage = [act(Act::Crash, C), act(Act::Restart, C)];
    let said = after(running(1), lowest_quorums().into_iter().chain(outage.clone()));
    assert!(
        said.starts_with("C is back.") && said.ends_with("With R + W ≤ N, some gets are stale."),
        "{said}"
    );

    let [crash, restart] = outage;
    let said =
        after(running(1), [crash, Action::Act(Act::Partition(vec![vec![NodeId(0), NodeId(1)]])), restart]);
    assert!(said.starts_with("The network is split."), "{said}");
}

#[test]
fn stale_gets_do_not_hide_what_a_join_has_done() {
    let said = after(running(1), lowest_quorums().into_iter().chain([add_node()]));
    assert!(said.contains("The busiest node, C, went from") && said.contains("gets are stale"), "{said}");
}

#[test]
fn a_put_that_only_a_hint_acknowledges_is_not_credited_to_a_quorum() {
    let any = ConfigChange { write_level: Some(Level::Any), ..ConfigChange::default() };
    let crashes = (0..4).map(|node| act(Act::Crash, NodeId(node)));
    let session = cassandra(Workload { reads: ringside_sim::Ratio::ZERO, ..Session::TRAFFIC });
    let said = after(session, [Action::Act(Act::Set(any))].into_iter().chain(crashes));
    assert!(said.contains(" are down.") && !said.contains("quorum"), "{said}");
}

#[test]
fn writes_that_last_write_wins_discards_are_told() {
    let said = after(cassandra(Workload { keys: 1, rate: 400, ..Session::TRAFFIC }), []);
    assert!(said.ends_with("Last-write-wins has discarded concurrent writes."), "{said}");
}

#[test]
fn lost_writes_lead_the_caption_as_they_do_the_heading() {
    let mut session = cassandra(Workload { keys: 2_000, ..Session::TRAFFIC });
    play(&mut session, 1_000);
    let said = after(session, (0..5).map(|node| act(Act::Wipe, NodeId(node))));
    assert!(said.starts_with("Acknowledged writes are lost."), "{said}");
}
