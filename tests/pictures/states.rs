//! Rules for verdicts on the state of a request, of a node, and of what nodes believe.

use ringside_core::{NodeId, ReadRepair};
use ringside_sim::{Act, NodeSnapshot, NodeState};

use super::reading::{Reading, replies, share, succeeded};
use super::statement::{Rule, Subject};

pub(super) const RULES: &[Rule] = &[
    ("{}, and it succeeds at once.", |s, _| Some(succeeded(s.op?, s.op?.start_at))),
    ("{} received an error: {}.", |s, said| {
        Some(s.op?.error_by(u64::MAX, s.reading.run.setup())? == said[1])
    }),
    ("Only {} of {} acks came from {}.", |s, said| {
        let centre = s.reading.run.setup().centres.iter().find(|centre| centre.name == said[2])?;
        let came = replies(s.op?).iter().filter(|node| centre.nodes.contains(node)).count();
        let needed = centre.copies as usize / 2 + 1;
        Some([said[0].parse(), said[1].parse()] == [Ok(came), Ok(needed)] && came < needed)
    }),
    ("{} forwards to {}: it stands in for a replica", |s, said| {
        let node = s.node(said[1])?;
        Some(s.op?.coordinator?.0 == node && !s.reading.preference(s.op?).contains(&node))
    }),
    ("2 siblings.", |s, _| has_siblings(s, 2)),
    ("3 siblings.", |s, _| has_siblings(s, 3)),
    ("Read repair is off", |s, _| Some(s.reading.now.config.read_repair == ReadRepair::Off)),
    ("All beliefs are correct.", |s, _| Some(wrong_beliefs(s) == 0)),
    ("{} beliefs are wrong.", |s, said| Some(said[0].parse() == Ok(wrong_beliefs(s)))),
    ("{} is up; {} suspect it.", |s, said| {
        Some(state(s, said[0])?.runs() && said[1].parse() == Ok(mistaken_about(s, s.node(said[0])?)))
    }),
    ("{} is {}; {} consider it up.", |s, said| {
        Some(!state(s, said[0])?.runs() && said[2].parse() == Ok(mistaken_about(s, s.node(said[0])?)))
    }),
    ("The others do not know yet.", |s, _| {
        let Act::Crash(node) = action(s)? else { return None };
        let others = s.reading.now.nodes.iter().filter(|it| it.state == NodeState::Up);
        Some(others.filter_map(|it| it.mind.as_ref()).all(|mind| mind.detector.up(*node)))
    }),
    ("Its disk is intact.", |s, _| {
        let Act::Restart(node) = action(s)? else { return None };
        let crashes = |act: Option<&Act>| matches!(act, Some(Act::Crash(it)) if it == node);
        let (crash, _) = s.reading.events().filter(|(_, event)| crashes(event.act())).last()?;
        let before = Reading::at(s.reading.run, crash - 1);
        Some(before.now.nodes[node.index()].store == s.reading.now.nodes[node.index()].store)
    }),
    ("The repair of {} does not run.", |s, said| is_idle_repair(s, said[0])),
    ("The repair of {} fails, and changes nothing.", |s, said| is_idle_repair(s, said[0])),
    ("At {}: repair did not run.", |s, said| {
        let repair = Act::Repair(s.node(said[0])?);
        Some(
            s.reading
                .run
                .trace()
                .acts()
                .any(|(_, event)| event.act() == Some(&repair) && event.sent.is_empty()),
        )
    }),
    ("It needs every replica of its ranges, also {}.", |s, said| are_out_of_reach(s, said[0])),
    ("No hint is stored for {}: the hint window has passed.", |s, said| are_past_window(s, said[0])),
    ("At {}: no hint for {}.", |s, said| are_past_window(s, said[1])),
    ("{}: no hint for {}: past the hint window.", |s, said| are_past_window(s, said[1])),
    ("Repair failed.", |s, _| {
        Some(
            s.reading
                .events()
                .filter(|(_, it)| matches!(it.act(), Some(Act::Repair(_))))
                .last()?
                .1
                .sent
                .is_empty(),
        )
    }),
    ("But no node has acked it.", |s, _| Some(replies(s.op?).is_empty())),
    ("It shares no range with another node.", |s, _| {
        let Act::Repair(node) = action(s)? else { return None };
        let Reading { run, now, .. } = s.reading;
        let mut others = run.setup().nodes().filter(|other| other != node);
        Some(!others.any(|other| run.trace().ops().iter().any(|op| share(now, [*node, other], &op.key))))
    }),
];

/// Whether the latest event is a repair of this node that sends nothing.
fn is_idle_repair(s: &Subject<'_>, name: &str) -> Option<bool> {
    let event = s.reading.run.trace().event(s.reading.now.position)?;
    Some(*action(s)? == Act::Repair(s.node(name)?) && event.sent.is_empty())
}

/// Whether peers such as `B and C (down) and D (cut off)` are in these states, as seen from the node of the latest repair.
fn are_out_of_reach(s: &Subject<'_>, peers: &str) -> Option<bool> {
    let now = &s.reading.now;
    let repairs = s.reading.events().filter_map(|(_, event)| event.act());
    let from =
        repairs.filter_map(|act| if let Act::Repair(node) = act { Some(*node) } else { None }).last()?;
    peers.split_terminator(')').try_fold(true, |all, group| {
        let (names, cause) = group.trim_start_matches(" and ").trim_start_matches(", ").split_once(" (")?;
        let is_true = |peer: NodeId| match cause {
            "down" => now.nodes[peer.index()].mind.is_none(),
            "paused" => now.nodes[peer.index()].state == NodeState::Paused,
            _ => cause == "cut off" && now.side(from) != now.side(peer),
        };
        Some(all && s.all(names, is_true)?)
    })
}

/// Whether some write has left no hint for these nodes, which its coordinator had suspected or held hints for before the hint window.
fn are_past_window(s: &Subject<'_>, owners: &str) -> Option<bool> {
    let Reading { run, now, .. } = s.reading;
    s.all(owners, |owner| {
        let writes = run.trace().requests().iter().filter(|op| op.kind.is_write());
        let mut unhinted = writes.filter(|op| op.hinted.iter().all(|(hint, _)| hint.owner != owner));
        unhinted.any(|op| {
            let earlier = run.snapshot(run.position_at(op.start - now.config.hint_window));
            op.coordinator.map(|(node, _)| &earlier.nodes[node.index()]).is_some_and(|coordinator| {
                coordinator.hints.of(owner).next().is_some()
                    || coordinator.mind.as_ref().is_some_and(|mind| !mind.detector.up(owner))
            })
        })
    })
}

fn has_siblings(s: &Subject<'_>, count: usize) -> Option<bool> {
    Some(s.op?.end_by(s.reading.now.position)?.returned.as_ref()?.values().count() == count)
}

fn state<'a>(s: &Subject<'a>, name: &str) -> Option<&'a NodeSnapshot> {
    s.reading.now.nodes.get(s.node(name)?.index())
}

/// The action of the latest event.
fn action<'a>(s: &Subject<'a>) -> Option<&'a Act> {
    s.reading.run.trace().act_at(s.reading.now.position)
}

/// How many nodes suspect this one although it runs, or do not although it has stopped.
fn mistaken_about(s: &Subject<'_>, node: NodeId) -> usize {
    let now = &s.reading.now;
    let observers = now.nodes.iter().filter(|it| it.id != node && it.members.get(node).is_some());
    let beliefs =
        observers.filter_map(|it| Some(it.mind.as_ref()?.detector.suspected(now.at).any(|it| it == node)));
    beliefs.filter(|suspects| *suspects == now.nodes[node.index()].runs()).count()
}

fn wrong_beliefs(s: &Subject<'_>) -> usize {
    s.reading.run.setup().nodes().map(|node| mistaken_about(s, node)).sum()
}
