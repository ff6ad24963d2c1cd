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
    ("The repair of {} does not run.", |s, said| {
        let event = s.reading.run.trace().event(s.reading.now.position)?;
        Some(*action(s)? == Act::Repair(s.node(said[0])?) && event.sent.is_empty())
    }),
    ("It shares no range with another node.", |s, _| {
        let Act::Repair(node) = action(s)? else { return None };
        let Reading { run, now, .. } = s.reading;
        let mut others = run.setup().nodes().filter(|other| other != node);
        Some(!others.any(|other| run.trace().ops().iter().any(|op| share(now, [*node, other], &op.key))))
    }),
];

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
