//! A node acts on what it believes: a bubble names each replica that a node has skipped, and only nodes that it has skipped.

use ringside_core::{Kind, NodeId};
use ringside_scene::Shape;
use ringside_sim::{Op, Snapshot};

use super::super::reading::succeeded;
use super::{Checked, Picture};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Distrust {
    Avoids,
    Suspects,
}

/// One line of a bubble.
#[derive(Debug)]
struct Shown {
    holder: NodeId,
    distrust: Distrust,
    /// `None` if the line only gives their number.
    members: Option<Vec<NodeId>>,
    /// Whether it is in the present tense.
    is_present: bool,
}

/// A node's choice of nodes for a request.
struct Choice {
    node: NodeId,
    then: Snapshot,
    /// The nodes that it has sent a message to in that event.
    chosen: Vec<NodeId>,
}

impl Choice {
    fn distrust(&self, member: NodeId) -> Option<Distrust> {
        let detector = &self.then.nodes[self.node.index()].mind.as_ref()?.detector;
        if detector.up(member) {
            detector.avoids(member).then_some(Distrust::Avoids)
        } else {
            Some(Distrust::Suspects)
        }
    }

    fn skips(&self, member: NodeId) -> Option<Distrust> {
        self.distrust(member).filter(|_| !self.chosen.contains(&member))
    }
}

pub(super) fn check(picture: &Picture<'_>, op: &Op, checked: &mut Checked) {
    let reading = picture.reading;
    let shown = shown(picture);
    let detail = || format!("the bubbles are {shown:?}, among {:?}", Vec::from_iter(picture.texts()));
    let [forwarder, coordinator] = choices(picture, op);
    let choices = || forwarder.iter().chain(&coordinator);
    for line in &shown {
        let is_held = |member: &NodeId| {
            choices().any(|choice| choice.node == line.holder && choice.skips(*member) == Some(line.distrust))
        };
        let case = if line.distrust == Distrust::Avoids { "an avoided node" } else { "a suspected node" };
        checked.expect(case, line.members.iter().flatten().all(is_held), detail);
        let now = Choice { node: line.holder, then: reading.now.clone(), chosen: Vec::new() };
        let lasts = |member: &NodeId| {
            now.distrust(*member).is_some_and(|it| it == line.distrust || it == Distrust::Suspects)
        };
        checked.expect(case, !line.is_present || line.members.iter().flatten().all(lasts), detail);
    }

    let is_named = |choice: &Choice, member: NodeId| {
        let mut own = shown.iter().filter(|line| line.holder == choice.node);
        own.any(|line| line.members.as_ref().is_none_or(|members| members.contains(&member)))
    };
    let has_datacenters = !reading.run.setup().centres.is_empty();
    let is_refused = op.end.as_ref().is_some_and(|end| end.is_unavailable());
    let asks_all = op.kind.is_write() || !reading.run.setup().config.reads_only_needed();
    let replicas = reading.preference(op);
    if let Some(choice) = &coordinator {
        for (index, member) in
            replicas.iter().enumerate().filter(|(_, member)| choice.skips(**member).is_some())
        {
            let is_replaced = |read: &NodeId| !replicas[..index].contains(read);
            let reads: Vec<NodeId> =
                reading.messages(op, Kind::Read).iter().map(|sent| sent.envelope.to).collect();
            let is_named = is_named(choice, *member);
            match (is_refused, asks_all) {
                (true, _) | (_, false) if has_datacenters => {}
                (true, _) => checked.expect("a refusal", is_named, detail),
                (false, true) => checked.expect("a skipped replica", is_named, detail),
                _ if choice.chosen.iter().any(is_replaced) => {
                    checked.expect("a replica in reserve", is_named, detail);
                }
                _ if succeeded(op, u64::MAX)
                    && replicas.contains(&choice.node)
                    && !reads.iter().any(is_replaced) =>
                {
                    checked.expect("a replica that was not needed", !is_named, detail);
                }
                _ => {}
            }
        }
    }
    if let Some(choice) =
        forwarder.as_ref().filter(|it| coordinator.as_ref().is_none_or(|own| own.node != it.node))
        && let Some(first) = choice.then.owners(&op.key).first().filter(|_| !has_datacenters)
        && choice.skips(*first).is_some()
        && choice.then.nodes[choice.node.index()].ring.as_deref() == Some(choice.then.plan.ring())
    {
        checked.expect("a forwarder's belief", is_named(choice, *first), detail);
    }
}

/// The choices so far: that of the node that the client asked if it did not coordinate at once, and that of the coordinator.
fn choices(picture: &Picture<'_>, op: &Op) -> [Option<Choice>; 2] {
    let run = picture.reading.run;
    let messages = || op.sent.iter().map(|id| run.trace().message(*id));
    let refusal = op.end.as_ref().filter(|end| end.is_unavailable()).map(|end| end.position);
    let first = messages().next().map(|sent| sent.sent_at).or(refusal);
    let forwarder =
        first.filter(|at| op.coordinator.is_none_or(|(_, since)| *at < since)).map(|at| (op.via, at));
    [forwarder, op.coordinator].map(|choice| {
        let (node, position) = choice.filter(|(_, position)| *position <= picture.reading.now.position)?;
        let chosen =
            messages().filter(|sent| sent.sent_at == position).map(|sent| sent.envelope.to).collect();
        Some(Choice { node, then: run.snapshot(position), chosen })
    })
}

/// The lines of the bubbles. A bubble belongs to the node at which its tail begins.
fn shown(picture: &Picture<'_>) -> Vec<Shown> {
    /// The radius of the first circle of a tail.
    const TAIL: f64 = 1.8;
    let run = picture.reading.run;
    let mut bubbles: Vec<(NodeId, String)> = Vec::new();
    let mut is_in_bubble = false;
    let mut middle = 0.0;
    for mark in &picture.marks {
        match (&mark.shape, bubbles.last_mut()) {
            (Shape::Circle { centre, radius }, _) if *radius == TAIL => {
                bubbles.push((picture.nearest_node(*centre), String::new()));
                is_in_bubble = true;
            }
            // A bubble's lines share their centre. Another label may be drawn right after them.
            (Shape::Text { text, at, .. }, Some((_, words)))
                if is_in_bubble && (words.is_empty() || (at.x - middle).abs() < 1e-6) =>
            {
                middle = at.x;
                *words += &format!("{text} ");
            }
            (_, Some((_, words))) => is_in_bubble &= words.is_empty(),
            _ => {}
        }
    }
    let members = |list: &str| {
        let names = list.split(" and ").flat_map(|some| some.split(", "));
        let node = |name| {
            let found = run.setup().nodes().find(|node| run.labels().get(*node) == name);
            found.unwrap_or_else(|| {
                panic!("{name:?} is no node, in the bubbles {bubbles:?} of {:?}", run.file())
            })
        };
        (!list.ends_with(" nodes")).then(|| names.map(node).collect())
    };
    let kinds = [
        (Distrust::Avoids, "no response from "),
        (Distrust::Avoids, "avoids "),
        (Distrust::Avoids, "avoided "),
        (Distrust::Suspects, "suspects "),
        (Distrust::Suspects, "suspected "),
    ];
    let lines = bubbles.iter().flat_map(|(holder, words)| {
        kinds.into_iter().filter_map(|(distrust, before)| {
            let (_, rest) = words.split_once(before)?;
            let ends =
                [" last time", " at the time", ":", " suspect"].into_iter().filter_map(|end| rest.find(end));
            let list = rest[..ends.min().unwrap_or(rest.len())].trim_end();
            Some(Shown {
                holder: *holder,
                distrust,
                members: members(list),
                is_present: ["avoids ", "suspects "].contains(&before),
            })
        })
    });
    lines.collect()
}
