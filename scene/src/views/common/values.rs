//! What each node holds of the current key.

use super::chips::{Chips, content_text, in_sentence};
use crate::View;
use crate::draw::chip::Finish;
use crate::facts::writes::{Defeat, newest};
use crate::narration::{label, text};
use ringside_core::{Key, NodeId, Rules, Siblings};
use ringside_sim::{NodeSnapshot, Op};

/// Gives a node's whole name, or its short label.
type Naming<'a> = fn(&View<'a>, NodeId) -> &'a str;

/// The selected key and its newest versions, which are the versions that its replicas would converge on.
#[derive(Clone, Debug)]
pub struct Values {
    key: Key,
    newest: Siblings,
    owners: Vec<NodeId>,
}

/// The versions of the key on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Holding {
    /// The text of each version on the node, and whether that version is among the newest.
    pub(crate) versions: Vec<(String, bool)>,
    /// The owners for which the node keeps these versions as a hint; empty if they are its own copy.
    pub(crate) hint_for: Vec<NodeId>,
    /// Whether the node lacks one of the key's newest versions.
    pub behind: bool,
}

impl Values {
    /// The values of the selected key. `None` if no node stores the key, or if the reader is being asked where the key lives and no
    /// request is shown.
    #[must_use]
    pub fn of_key(view: &View<'_>) -> Option<Self> {
        let gives_away = view.selection.asked && view.op().is_none();
        let key = view.key().filter(|_| !gives_away)?.clone();
        let newest = newest(view.snapshot, &key);
        (!newest.is_empty()).then(|| Self { owners: view.snapshot.owners(&key), key, newest })
    }

    /// The versions that a node stores or keeps as a hint. `None` if it has none, unless it is shown as a replica that lacks the key.
    #[must_use]
    pub fn at(&self, view: &View<'_>, node: NodeId) -> Option<Holding> {
        let node = view.snapshot.nodes.get(node.index())?;
        let (kept, hint_for) = match (self.own_copy(node), self.best_hint(view, node.id)) {
            (Some(own), _) => (own, Vec::new()),
            (None, Some(hint)) => hint,
            (None, None) => return self.lacking(view, node.id),
        };
        let is_newest = |request| self.newest.versions().iter().any(|version| version.request == request);
        let versions = kept.versions().iter();
        let versions: Vec<(String, bool)> = versions
            .map(|version| (content_text(view, &version.content), is_newest(version.request)))
            .collect();
        Some(Holding { versions, hint_for, behind: self.count_missing(kept) > 0 && !view.has_left(node.id) })
    }

    /// The versions of the key in a node's store, as opposed to its hints; `None` if there are none.
    fn own_copy<'n>(&self, node: &'n NodeSnapshot) -> Option<&'n Siblings> {
        node.store.get(&self.key).filter(|kept| !kept.versions().is_empty())
    }

    /// How many of the key's newest versions are missing from `kept`.
    fn count_missing(&self, kept: &Siblings) -> usize {
        let has = |request| kept.versions().iter().any(|version| version.request == request);
        self.newest.versions().iter().filter(|version| !has(version.request)).count()
    }

    /// The versions in the node's most up-to-date hint for the key, and the owners for which it keeps exactly those versions.
    fn best_hint<'a>(&self, view: &View<'a>, node: NodeId) -> Option<(&'a Siblings, Vec<NodeId>)> {
        let hints: Vec<_> = view.snapshot.nodes.get(node.index())?.hints.of_key(&self.key).collect();
        let best =
            hints.iter().map(|(_, hint)| &hint.versions).min_by_key(|kept| self.count_missing(kept))?;
        Some((
            best,
            hints.iter().filter(|(_, hint)| hint.versions == *best).map(|(owner, _)| *owner).collect(),
        ))
    }

    /// The chips that show a node's versions; `None` whenever [`at`](Self::at) returns `None`.
    pub(crate) fn chips(&self, view: &View<'_>, node: NodeId) -> Option<Chips> {
        let holding = self.at(view, node)?;
        let node = view.snapshot.nodes.get(node.index())?;
        let held = self.own_copy(node).or_else(|| Some(self.best_hint(view, node.id)?.0));
        // The replicas do not converge on the copy of a former member, but it may be newer than theirs.
        let mut newest = self.newest.clone();
        if let Some(held) = held.filter(|_| view.has_left(node.id)) {
            Rules::of(&view.snapshot.config).merge(&mut newest, held);
        }
        let chips = Chips::of(view, held.unwrap_or(&Siblings::new()), &newest);
        Some(Chips { is_hint: !holding.hint_for.is_empty(), ..chips })
    }

    /// The write that created the first version in a node's own copy, or else in its hint; `None` if it has neither.
    fn write_at<'a>(&self, view: &View<'a>, node: NodeId) -> Option<&'a Op> {
        let node = view.snapshot.nodes.get(node.index())?;
        let hints = self.best_hint(view, node.id).map(|(versions, _)| versions);
        let version =
            node.store.get(&self.key).into_iter().chain(hints).find_map(|kept| kept.versions().first())?;
        view.trace().op(version.request)
    }

    /// The timestamp of a node's version, such as `@ 501 ms`; only under last-write-wins.
    pub(crate) fn timestamp(&self, view: &View<'_>, node: NodeId) -> Option<String> {
        Some(format!("@ {}", text::timestamp(view.recording, self.write_at(view, node)?)?))
    }

    /// Whether the key has been written more than once so far, so that timestamps have something to decide.
    pub(crate) fn has_rival(&self, view: &View<'_>) -> bool {
        let recent = view.begun().iter().rev().take(View::RECENT);
        recent.filter(|op| op.key == self.key && op.kind.is_write()).nth(1).is_some()
    }

    /// The note beside a node's value: the owner of its hint, or why its version will be discarded, such as `stale`. That reason is
    /// hidden during a quiz question, whose answer it would give away.
    pub(crate) fn word<'a>(&self, view: &View<'a>, node: NodeId, naming: Naming<'a>) -> Option<String> {
        let holding = self.at(view, node)?;
        // One of several concurrent versions is not stale. Nor is the copy of a former member, which no get reads.
        let is_current = holding.versions.iter().any(|(_, newest)| *newest);
        if !holding.hint_for.is_empty() || view.selection.quiz || is_current || view.has_left(node) {
            return self.hint_note(view, node, naming);
        }
        // A node without a version gets no note: beside the chip "nothing", the note would read as "nothing stale".
        self.write_at(view, node)?;
        Some(view.word(self.defeat(view, node).map_or("stale", Defeat::words)))
    }

    /// The owners for which a node keeps a hint of the key. A coordinator may keep one beside its own copy.
    pub(crate) fn hinted(&self, view: &View<'_>, node: NodeId) -> Vec<NodeId> {
        let node = view.snapshot.nodes.get(node.index()).into_iter();
        node.flat_map(|node| node.hints.of_key(&self.key)).map(|(owner, _)| owner).collect()
    }

    /// The note on a node that keeps a hint of the key, such as `hint for C`; `None` if it keeps none.
    pub(crate) fn hint_note<'a>(&self, view: &View<'a>, node: NodeId, naming: Naming<'a>) -> Option<String> {
        let (_, owners) = self.best_hint(view, node)?;
        let owners =
            if let [only] = owners[..] { naming(view, only).to_owned() } else { label::nodes(view, &owners) };
        Some(view.say("hint for {node}", &[&owners]))
    }

    /// Why the node's version loses to the newest one, if the newest does not causally supersede it.
    fn defeat(&self, view: &View<'_>, node: NodeId) -> Option<Defeat> {
        let winner = view.trace().op(self.newest.versions().first()?.request)?;
        Defeat::undeserved(&view.recording.write_order(), self.write_at(view, node)?, winner)
    }

    /// A clause for the text alternative that says what a node stores, with the timestamp if there is one, and why the value is
    /// outdated if it is.
    pub(crate) fn describe(&self, view: &View<'_>, node: NodeId) -> Option<String> {
        let holding = self.at(view, node)?;
        let stamp = self.timestamp(view, node);
        let staleness = self
            .defeat(view, node)
            .map(Defeat::words)
            .or(holding.staleness())
            .filter(|_| holding.hint_for.is_empty() && !view.has_left(node));
        let notes = stamp.into_iter().chain(staleness.map(str::to_owned));
        Some(
            notes.fold(Holding { behind: false, ..holding }.words(view), |words, note| {
                format!("{words}, {note}")
            }),
        )
    }

    /// A clause for the text alternative on the hints that a node keeps besides its own copy; `None` if it has no such hint.
    pub(crate) fn describe_further_hint(&self, view: &View<'_>, node: NodeId) -> Option<String> {
        self.own_copy(view.snapshot.nodes.get(node.index())?)?;
        let (versions, hint_for) = self.best_hint(view, node)?;
        let versions = versions.versions().iter().map(|it| (content_text(view, &it.content), true)).collect();
        Some(Holding { versions, hint_for, behind: false }.words(view))
    }

    /// The placeholder `nothing` for a replica that lacks the key. It is hidden during a question, whose answer it could give away.
    fn lacking(&self, view: &View<'_>, node: NodeId) -> Option<Holding> {
        let is_question_open = view.selection.quiz || view.selection.asked;
        let lacks = !is_question_open && self.newest.values().next().is_some() && self.owners.contains(&node);
        lacks.then(|| Holding {
            versions: vec![(view.word("nothing"), false)],
            hint_for: Vec::new(),
            behind: true,
        })
    }
}

impl Holding {
    /// A description for screen readers: `holds milk`, `holds milk, stale`, `keeps milk for C`.
    #[must_use]
    pub fn words(&self, view: &View<'_>) -> String {
        let values =
            text::list(self.versions.iter().map(|(wording, _)| in_sentence(view, wording)).collect());
        if !self.hint_for.is_empty() {
            return format!("keeps {values} for {}", text::nodes(view, &self.hint_for));
        }
        self.staleness()
            .iter()
            .fold(format!("holds {values}"), |words, staleness| format!("{words}, {staleness}"))
    }

    fn staleness(&self) -> Option<&'static str> {
        let is_current = self.versions.iter().any(|(_, newest)| *newest);
        self.behind.then_some(if is_current { "without a sibling" } else { "stale" })
    }

    /// The style of the chip for one of the node's versions: hatched for a hint, and otherwise according to whether the version is
    /// among the newest.
    pub(crate) const fn finish(&self, is_newest: bool) -> Finish {
        if self.hint_for.is_empty() { Finish::current(is_newest) } else { Finish::Hatched }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, ms, put, setup, walk};
    use ringside_sim::{Recording, Scenario, scenario};

    fn words(run: &Run, at: u64, node: NodeId) -> Option<String> {
        run.at(run.recording.position_at(ms(at)), |view| {
            Values::of_key(view)?.at(view, node).map(|holding| holding.words(view))
        })
    }

    #[test]
    fn a_node_is_stale_until_the_write_lands() {
        let walk = walk();
        let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (500, put("w2", walk[0], "tea"))]);
        assert_eq!(words(&run, 0, walk[0]), None);
        assert_eq!(words(&run, 2, walk[1]).as_deref(), Some("holds nothing, stale"));
        assert_eq!(words(&run, 501, walk[0]).as_deref(), Some("holds tea"));
        assert_eq!(words(&run, 501, walk[1]).as_deref(), Some("holds milk, stale"));
        assert_eq!(words(&run, 505, walk[1]).as_deref(), Some("holds tea"));
        assert_eq!(words(&run, 505, walk[3]), None, "it is no replica");
    }

    #[test]
    fn a_hint_says_for_whom_until_it_is_home() {
        let file = scenario::builtin("hinted-handoff").expect("it is built in");
        let mut recording = Recording::new(Scenario::parse(file).expect("it is right"));
        recording.run_to_end();
        let run = Run { recording, selection: crate::Selection::default() };
        let kept = |position| {
            run.at(position, |view| {
                let values = Values::of_key(view);
                let words = view.setup().nodes().filter_map(|node| values.as_ref()?.at(view, node));
                words
                    .filter(|holding| !holding.hint_for.is_empty())
                    .map(|holding| holding.words(view))
                    .collect::<Vec<_>>()
            })
        };
        assert!((0..=run.end()).any(|position| kept(position) == ["keeps milk for C"]));
        assert!(kept(run.end()).is_empty(), "it has come home");
    }
}
