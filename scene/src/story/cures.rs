//! What would mend the stale and missing copies that the cluster leaves at rest.

use super::{Scene, Subject};
use crate::facts::lack::Lack;
use crate::facts::stale::{Cure, StaleCopies};
use crate::facts::wiped::Wipe;
use crate::narration::text;
use ringside_core::NodeId;
use ringside_sim::Act;
use ringside_sim::warnings::IncompleteRepair;

impl Scene<'_> {
    /// A node that a repair would mend: a stale replica of the scene's key, or else one that lacks keys.
    #[must_use]
    pub fn repairable(&self) -> Option<NodeId> {
        let of_key =
            || self.stale().filter(|stale| stale.cures.contains(&Cure::Repair)).map(|stale| stale.nodes[0]);
        self.lack().map(|lack| lack.node).or_else(of_key)
    }

    /// A sentence that says what would mend the stale replicas of the scene's key, or a node that lacks keys. Otherwise, it names the
    /// lost writes that the scene's repair or get could not bring back. `None` if there is nothing to say.
    #[must_use]
    pub fn cures(&self) -> Option<String> {
        let of_lack = self.lack().map(|lack| self.cures_of_lack(lack));
        of_lack.or_else(|| self.cures_of_stale()).or_else(|| self.incurable_loss())
    }

    /// Without this sentence, the last repair would seem to have mended everything, and a get to have met a lagging replica.
    fn incurable_loss(&self) -> Option<String> {
        let view = &self.view;
        let missed = match self.beat.subject {
            Subject::Exchange(_) if self.harm().is_none() => None,
            Subject::Request(request) => {
                Some(&view.trace().op(request).filter(|get| view.recording.is_stale(get))?.key)
            }
            Subject::Exchange(_)
            | Subject::Cluster
            | Subject::Workload
            | Subject::Handoff(_)
            | Subject::Rebalance(_)
            | Subject::Suspicion(_)
            | Subject::Recovery(_) => return None,
        };
        // A write that last-write-wins has discarded is no damage that a repair was meant to mend.
        if view.recording.losses(view.snapshot).lost == 0 || self.untold_loss().is_some() {
            return None;
        }
        let loss = self.story.loss_now(view);
        let loss = loss.as_ref().as_ref()?;
        let mut writes = loss.writes().iter().filter_map(|write| view.trace().op(*write));
        missed.is_none_or(|key| writes.any(|write| write.key == *key)).then(|| loss.statement(view) + ".")
    }

    fn cures_of_stale(&self) -> Option<String> {
        let view = &self.view;
        let StaleCopies { nodes, cures } = self.stale()?;
        let words = cures.iter().map(|cure| match cure {
            Cure::Get => "a get".to_owned(),
            Cure::Repair => "a repair".to_owned(),
            Cure::Return(holder) => format!("{}’s return", view.name(*holder)),
            Cure::Heal => "healing the network".to_owned(),
        });
        let words: Vec<String> = words.collect();
        let (last, others) = words.split_last()?;
        let any = if others.is_empty() { last.clone() } else { format!("{} or {last}", others.join(", ")) };
        let copies = if nodes.len() == 1 { "copy" } else { "copies" };
        Some(format!(
            "{} can mend the stale {copies} on {}.",
            text::opening(view, &any),
            text::few(view, &nodes)
        ))
    }

    fn stale(&self) -> Option<StaleCopies> {
        StaleCopies::of(&self.view, self.view.key()?)
    }

    fn has_just_wiped(&self, node: NodeId) -> bool {
        self.action() == Some(&Act::Wipe(node))
    }

    /// The node to which a repair would bring the most keys, or the one that has just lost its disk. A stale copy of the scene's key
    /// comes first, since the picture shows that. `None` if that node's repair would fail.
    fn lack(&self) -> Option<Lack> {
        let now = self.view.snapshot;
        let stale = self.stale().zip(self.view.key());
        let covers_stale = |lack: &Lack| {
            stale.as_ref().is_none_or(|(stale, key)| {
                stale.nodes.contains(&lack.node)
                    && now.nodes[lack.node.index()].store.get(key).is_none()
                    && (lack.keys > 1 || self.has_just_wiped(lack.node))
            })
        };
        let all = self.story.lacks.get(now.position, || Lack::all(now));
        let lacks = all.iter().rev().copied().filter(covers_stale);
        let lack = lacks.max_by_key(|lack| (self.has_just_wiped(lack.node), lack.repairable))?;
        IncompleteRepair::blocked(self.view.setup(), now, lack.node).is_none().then_some(lack)
    }

    /// The sentences that say what would bring a node its keys, and what nothing can bring back.
    fn cures_of_lack(&self, Lack { node, keys, repairable }: Lack) -> String {
        let view = &self.view;
        let name = view.name(node);
        let loss = self.story.loss_now(view);
        if let Some(loss) = &*loss {
            let cure = format!(
                "A repair can copy {} to {name}, but no lost write.",
                text::counted(repairable, "key")
            );
            let is_told = self.untold_loss().is_some()
                || matches!(self.beat.subject, Subject::Rebalance(begun) if self.movement(begun).lasting_loss(view).is_some());
            return if is_told { cure } else { format!("{}. {cure}", loss.statement(view)) };
        }
        // The caption of the restart itself has a count, which may include keys that the node does not lack.
        let wipe = self.has_just_wiped(node).then(|| Wipe::latest(view)).flatten();
        let is_counted = wipe.is_some_and(|wipe| wipe.before.store.len() == keys);
        let all = if repairable == keys { "all".to_owned() } else { text::grouped(repairable) };
        let cures = match (keys, self.stale().is_some_and(|stale| stale.cures.contains(&Cure::Get))) {
            (1, _) => "A repair restores it.".to_owned(),
            (_, true) => format!("A get restores one, a repair {all}."),
            (_, false) => format!("A repair restores {all}."),
        };
        if is_counted {
            return cures;
        }
        text::of_node(format!("{name} still lacks {}. {cures}", text::counted(keys, "key")))
    }
}
