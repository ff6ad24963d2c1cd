//! The Quorum view: the worst case for the settings in force. It shows a [`Race`] on a copy of the key's replicas, so it
//! depends on the settings and the members, and not on what has happened in the run.

pub(super) mod overlap;
mod picture;
mod successors;

use super::{Row, layer};
use crate::draw::parts::transform;
use crate::facts::answer::Flaw;
use crate::facts::race::{Case, Cast, Outcome, operations};
use crate::narration::narrate::Sentence;
use crate::narration::{label, shorten, text};
use crate::story::{Experiment, Scene};
use crate::views::ring::node;
use crate::views::ring::values::Holding;
use crate::{Size, View};
use picture::{Quorums, Replica, Request};
use ringside_core::{Key, Level, NodeId};
use ringside_sim::guarantee::{Guarantee, Risk, Settings, Threat};
use ringside_sim::race::Race;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Act, Claim, OperationKind};
use std::rc::Rc;

pub(super) const ROW: Row = Row {
    name: "quorum",
    title: "Quorum",
    shows_requests: false,
    compared: Some([
        "The worst case for each side’s settings, while no node fails.",
        "The other views show your steps.",
    ]),
    has_low_layout: true,
    size: Size { width: 720.0, height: 440.0 },
    still: |scene, size| {
        let (ring, corner, room) = successors::draw(scene, &key(&scene.view), size);
        let (view, parts) = (&scene.view, Parts::of(&scene.view));
        let quorums = Case::of(scene).quorums(view, &parts, room);
        let mut marks = picture::draw(view, &quorums, room, scene.presentation.bare);
        transform(&mut marks, 1.0, corner);
        layer([marks, ring].concat())
    },
    offer: |scene| Case::of(scene).shows_fallback(&scene.view).then_some(Experiment::Fallback),
    caption: |scene| Some(Case::of(scene).caption(&scene.view)),
    describe: |scene| Case::of(scene).describe(&scene.view),
    ..Row::BLANK
};

/// A reason why the story's actual requests can have another outcome than the picture shows.
enum Caveat {
    /// The settings let it break a fresh read without any fault.
    Obstacle(Risk),
    /// The exceptions of `fresh-reads`.
    Exceptions(Guarantee),
    /// The per-request consistency levels that the story uses. The flag is true for a write level.
    Levels(Vec<(bool, Level)>),
}

impl Caveat {
    fn words(&self, view: &View<'_>) -> String {
        let setting = |(writes, level): &(bool, Level)| {
            format!("{} = {}", if *writes { "W" } else { "R" }, level_name(*level))
        };
        match self {
            Self::Obstacle(Risk { threat: Threat::Fallback, .. }) => {
                "Sloppy quorum: a fallback can still break this".to_owned()
            }
            Self::Obstacle(risk) => format!("Not guaranteed: {}", risk.reason),
            Self::Exceptions(guarantee) if guarantee.is_given() => text::capital(&guarantee.to_string()),
            Self::Exceptions(guarantee) => {
                format!("It can also break if {}", guarantee.unless().unwrap_or_default())
            }
            Self::Levels(own) => {
                let config = &view.snapshot.config;
                let [r, w] = [(false, config.reads()), (true, config.writes())].map(|level| setting(&level));
                let own = if own.len() > 2 {
                    "other levels".to_owned()
                } else {
                    text::list(own.iter().map(setting).collect())
                };
                format!("This assumes {r} and {w}, but the story uses {own}")
            }
        }
    }

    /// Its short name, for the one-line list in a low picture.
    fn noun(&self) -> Option<&'static str> {
        match self {
            Self::Obstacle(risk) => Some(match risk.threat {
                Threat::Fallback => "fallbacks",
                Threat::HintAck => "hints",
                Threat::PlainVectors => "concurrent writes",
                Threat::CollectedTombstone => "collected tombstones",
                Threat::LateWrite => "late writes",
                Threat::PrunedCounter | _ => "reused counters",
            }),
            // The caption says that no node fails, which leaves the clocks.
            Self::Exceptions(guarantee) => {
                guarantee.exceptions().any(|risk| risk.threat == Threat::WrongClock).then_some("clocks")
            }
            Self::Levels(_) => Some("the story’s levels"),
        }
    }
}

/// The per-request consistency levels in the story that require other responses than the cluster's levels do.
fn other_levels(view: &View<'_>) -> Vec<(bool, Level)> {
    let (config, n, mut levels) = (&view.snapshot.config, view.snapshot.replicas(), Vec::new());
    for act in crate::facts::actions(view.recording) {
        let Act::Operation(operation) = act else { continue };
        let (writes, own, usual) = match operation.kind {
            OperationKind::GetAt { level } => (false, level, config.reads()),
            OperationKind::PutAt { level, .. } | OperationKind::DeleteAt { level, .. } => {
                (true, level, config.writes())
            }
            OperationKind::Get | OperationKind::Put { .. } | OperationKind::Delete { .. } => continue,
        };
        let is_count = |level: Level| !level.is_local() && !matches!(level, Level::Any | Level::EachQuorum);
        let is_same = own == usual || is_count(own) && is_count(usual) && own.of(n) == usual.of(n);
        levels.extend(Some((writes, own)).filter(|level| !is_same && !levels.contains(level)));
    }
    levels
}

fn settings<'a>(view: &View<'a>) -> Settings<'a> {
    Settings::at(view.setup(), view.snapshot, &view.snapshot.config)
}

/// The key whose replicas are drawn.
fn key(view: &View<'_>) -> Key {
    let (file, first) = (view.recording.file(), operations(view.recording).next());
    let first = first.map(|operation| &operation.key).or(file.data().first().map(|(key, _)| key));
    view.key().or(first).cloned().unwrap_or_else(|| Key::new("cart"))
}

/// The clients and values of the race: the story's, or else stand-ins.
struct Parts {
    writer: String,
    reader: String,
    /// `None` if the story's put is the key's first.
    old: Option<String>,
    new: String,
}

impl Parts {
    fn of(view: &View<'_>) -> Self {
        let Cast { writer, reader, old, new } = Cast::of(view.recording, &key(view));
        let other_than = |taken: Option<&str>, [one, other]: [&'static str; 2]| {
            view.word(if taken.is_some_and(|taken| taken.eq_ignore_ascii_case(one)) { other } else { one })
        };
        let client =
            |own: Option<&str>, other, names| own.map_or_else(|| other_than(other, names), str::to_owned);
        Self {
            writer: client(writer, reader, [Race::WRITER, Race::READER]),
            reader: client(reader, writer, [Race::READER, Race::WRITER]),
            old: old.map(str::to_owned).or_else(|| new.is_none().then(|| view.word(Race::OLD))),
            new: new.map_or_else(|| other_than(old, [Race::NEW, Race::OLD]), str::to_owned),
        }
    }

    /// The text of the new value, or else of the old one.
    fn value(&self, view: &View<'_>, is_new: bool, letters: usize) -> Option<String> {
        let value = if is_new { &self.new } else { self.old.as_ref()? };
        Some(text::visible(&shorten::value(view.trace(), value, letters)))
    }
}

impl Case {
    fn of(scene: &Scene<'_>) -> Rc<Self> {
        let View { snapshot, .. } = scene.view;
        let ring = snapshot.plan.ring();
        let replicas = ring.preference(&key(&scene.view), ring.replicas(snapshot.config.n));
        scene.story.race.get((snapshot.config.clone(), replicas.clone()), || {
            let race = Race::worst(scene.view.setup(), &snapshot.config, &replicas);
            Self::from(&race.expect("a ring keeps its last member"))
        })
    }

    fn quorums<'a>(&self, view: &View<'_>, parts: &'a Parts, room: Size) -> Quorums<'a> {
        let (config, is_stale) = (&view.snapshot.config, self.result == Outcome::Stale);
        let replica = |node: &NodeId| {
            let has = self.reached.contains(node);
            let versions =
                vec![(parts.value(view, has, text::LONGEST).unwrap_or_else(|| view.word("nothing")), has)];
            let holding = Holding { versions, behind: !has, ..Holding::default() };
            let notes = Vec::from_iter((!has).then(|| view.word("not yet")));
            Replica { node: *node, holding, notes, is_in_both: self.in_both().contains(node) }
        };
        let put = Request {
            nodes: self.written.clone(),
            level: config.writes(),
            words: picture::puts(view, &label::client(view, &parts.writer), &parts.new, room),
            value: None,
            verdict: view.word("ok"),
            is_alarm: false,
            client: &parts.writer,
            op: None,
        };
        let get = Request {
            nodes: self.read.clone(),
            level: config.reads(),
            words: picture::gets(view, &label::client(view, &parts.reader)),
            value: Some(
                parts.value(view, !is_stale, picture::letters(room)).unwrap_or_else(|| view.word("nothing")),
            ),
            verdict: if is_stale { label::marked(view, Flaw::Stale) } else { String::new() },
            is_alarm: is_stale,
            client: &parts.reader,
            op: None,
        };
        // A low picture has room for one line, and prefers the caveats.
        let (caveats, [reason, so]) = (self.caveats(view), self.reason(view));
        let nouns = caveats.iter().filter_map(Caveat::noun).collect::<Vec<_>>().join(", ");
        let (reason, caveats) = match (picture::is_low(room), nouns.is_empty()) {
            (true, true) => (reason, Vec::new()),
            (true, false) => (String::new(), vec![format!("Ignores {nouns}")]),
            (false, _) => (reason + &so, caveats.iter().map(|caveat| caveat.words(view)).collect()),
        };
        let (succeeds, is_alarm) = (self.result != Outcome::Unavailable, self.result != Outcome::Fresh);
        Quorums {
            replicas: self.replicas.iter().map(replica).collect(),
            put: succeeds.then_some(put),
            get: succeeds.then_some(get),
            disc: node::running_disc,
            tag: view.word("worst case"),
            heading: format!("{} {}", if is_alarm { "✕" } else { "✓" }, self.headline()),
            is_alarm,
            reason,
            caveats,
        }
    }

    const fn headline(&self) -> &'static str {
        match self.result {
            Outcome::Fresh => "The read is fresh",
            Outcome::Stale => "A read can be stale",
            Outcome::Unavailable => "Requests fail",
        }
    }

    /// The reason for the outcome as a clause, and its consequence for the overlap (empty unless it compares R + W with N).
    fn reason(&self, view: &View<'_>) -> [String; 2] {
        let (config, n) = (&view.snapshot.config, self.replicas.len());
        let (r, w) = (level_name(config.reads()), level_name(config.writes()));
        let counts = matches!((config.reads(), config.writes()), (Level::Count(_), Level::Count(_)));
        let (reason, so) = match (self.result, counts) {
            (Outcome::Unavailable, _) => (format!("the key has only {}", text::counted(n, "replica")), ""),
            (Outcome::Stale, true) => {
                (format!("{r} + {w} is not more than {n}"), ", so the quorums need not overlap")
            }
            (Outcome::Fresh, true) => (format!("{r} + {w} is more than {n}"), ", so the quorums overlap"),
            (Outcome::Stale, false) => (format!("{r} and {w} need not overlap"), ""),
            (Outcome::Fresh, false) => (format!("{r} and {w} overlap"), ""),
        };
        [reason, so.to_owned()]
    }

    /// What the picture assumes.
    fn caveats(&self, view: &View<'_>) -> Vec<Caveat> {
        let own = Some(other_levels(view)).filter(|levels| !levels.is_empty());
        let mut caveats = Vec::from_iter(own.map(Caveat::Levels));
        if self.result == Outcome::Fresh {
            let guarantee = settings(view).guarantee(Claim::FreshReads);
            caveats.extend(guarantee.obstacles().copied().map(Caveat::Obstacle));
            caveats.push(Caveat::Exceptions(guarantee));
        }
        caveats
    }

    /// Whether one partition can demonstrate the fallback caveat: each side needs a replica, and enough nodes for its quorum.
    fn shows_fallback(&self, view: &View<'_>) -> bool {
        let (config, members) = (&view.snapshot.config, view.snapshot.plan.members().len());
        let counts = config.read_level.or(config.write_level).is_none() && view.setup().centres.is_empty();
        self.result == Outcome::Fresh
            && settings(view).has_fallbacks()
            && counts
            && self.replicas.len() > 1
            && (config.r + config.w) as usize <= members
    }

    fn caption(&self, view: &View<'_>) -> Sentence {
        let Parts { writer, reader, .. } = Parts::of(view);
        let (writer, reader) = (text::client(&writer), text::client(&reader));
        let (reached, read) = (text::few(view, &self.reached), text::few(view, &self.read));
        let happens = match self.result {
            Outcome::Stale => {
                let writer = text::client_first(writer);
                format!("{writer}’s put has reached only {reached} when {reader} reads from {read}.")
            }
            Outcome::Fresh => {
                let put = if reader == writer { "the put".to_owned() } else { format!("{writer}’s put") };
                format!(
                    "{} reads {put} from {}.",
                    text::client_first(reader),
                    text::few(view, &self.in_both())
                )
            }
            Outcome::Unavailable => "Add a node, or lower R and W.".to_owned(),
        };
        let sentence = Sentence::new("The worst case while no node fails.", happens);
        // The picture lists the exceptions.
        self.caveats(view)
            .iter()
            .filter(|caveat| !matches!(caveat, Caveat::Exceptions(_)))
            .fold(sentence, |sentence, caveat| sentence.and(&format!("{}.", caveat.words(view))))
    }

    fn describe(&self, view: &View<'_>) -> Vec<String> {
        let quorum = |name: &str, nodes: &[NodeId]| format!("{name}: {}.", text::nodes(view, nodes));
        let mut lines = vec![format!("{}: {}.", self.headline(), self.reason(view).concat())];
        if self.result != Outcome::Unavailable {
            let parts = Parts::of(view);
            let [new, got] = [true, self.result == Outcome::Fresh].map(|is_new| {
                parts.value(view, is_new, text::LONGEST).unwrap_or_else(|| "nothing".to_owned())
            });
            let (writer, reader) = (text::client_first(&parts.writer), text::client(&parts.reader));
            let gets = format!("{writer} puts {new}, and {reader} gets {got}.");
            lines.extend([quorum("Written", &self.written), quorum("Read", &self.read), gets]);
        }
        lines.extend(self.caveats(view).iter().map(|caveat| format!("{}.", caveat.words(view))));
        lines
    }
}

#[cfg(test)]
mod tests {
    use crate::story::Story;
    use crate::testing::{Run, extent, overlap};
    use crate::views::StageView;
    use crate::{Selection, Size};
    use ringside_sim::{Recording, Scenario};

    /// The text alternative, after a check that no label leaves the picture or covers another.
    fn shown(cluster: &str) -> String {
        let scenario = Scenario::parse(&format!("ringside = 1\n[cluster]\n{cluster}")).unwrap();
        let run = Run { recording: Recording::new(scenario), selection: Selection::default() };
        let story = Story::of(&run.recording);
        run.at(0, |view| {
            story.show(view, false, |scene| {
                for size in [StageView::QUORUM.size(), Size { width: 360.0, height: 330.0 }] {
                    let marks = StageView::QUORUM.marks(scene, size);
                    let words: Vec<_> = marks.iter().filter_map(extent).collect();
                    for (at, (text, area)) in words.iter().enumerate() {
                        let [left, right, top, bottom] = *area;
                        let is_inside = left.min(top) >= 0.0 && right <= size.width && bottom <= size.height;
                        assert!(is_inside, "{cluster}, {size:?}: {text} at {area:?}");
                        let covered = words[at + 1..].iter().find(|(_, other)| overlap(area, other));
                        assert_eq!(covered, None, "{cluster}, {size:?}: {text}");
                    }
                }
                StageView::QUORUM.describe(scene).join(" ")
            })
        })
    }

    #[test]
    fn the_read_is_stale_exactly_if_r_and_w_are_at_most_n() {
        for (n, r, w) in (1..=7).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w)))) {
            let text = shown(&format!("nodes = 7\nn = {n}\nr = {r}\nw = {w}"));
            let (headline, value) =
                if r + w <= n { ("A read can be stale", "milk") } else { ("The read is fresh", "eggs") };
            assert!(
                text.starts_with(headline) && text.contains(&format!("Bob gets {value}")),
                "{n} {r} {w}: {text}"
            );
        }
    }

    #[test]
    fn a_fresh_read_comes_with_what_can_break_it() {
        let guaranteed = "Guaranteed unless a disk is lost or the ring changes.";
        for (cluster, caveat) in [
            ("", "a fallback can still break this. It can also break if a disk is lost or the ring changes."),
            ("quorum = 'strict'", guaranteed),
            ("nodes = 3", guaranteed),
            ("quorum = 'strict'\nr = 3\nw = 'any'", "Not guaranteed: at W = any, a hint can acknowledge"),
            ("quorum = 'strict'\nversions = 'lww'\nsync = '1s'", "its timeout, a clock is wrong, or"),
            ("versions = 'lww'\ntombstones = '2s'", "once its tombstone is collected. It can also"),
        ] {
            let text = shown(cluster);
            assert!(text.starts_with("The read is fresh") && text.contains(caveat), "{cluster}: {text}");
        }
    }

    #[test]
    fn with_fewer_nodes_than_w_requests_fail() {
        assert_eq!(shown("nodes = 2\nn = 3\nw = 3"), "Requests fail: the key has only 2 replicas.");
    }

    #[test]
    fn datacenters_show_their_levels() {
        let two = "nodes = 6\ncentres = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }\nn = { east = 3, west = 3 }";
        let text = shown(&format!("{two}\nr = 'local-quorum'\nw = 'local-quorum'"));
        assert!(
            text.starts_with("A read can be stale: local-quorum and local-quorum need not overlap."),
            "{text}"
        );
        assert!(
            shown(&format!("{two}\nr = 'local-quorum'\nw = 'each-quorum'")).starts_with("The read is fresh")
        );
    }

    #[test]
    fn a_datacenter_that_has_lost_nodes_has_fewer_replicas() {
        let file = "ringside = 1\nstep = [{ at = '1ms', leave = 'E' }]\n[cluster]\nnodes = 5\nr = 2\nw = 2\n\
                    centres = { east = ['A', 'B', 'C'], west = ['D', 'E'] }\nn = { east = 2, west = 2 }";
        let mut recording = Recording::new(Scenario::parse(file).unwrap());
        recording.run_to_end();
        let run = Run { recording, selection: Selection::default() };
        let story = Story::of(&run.recording);
        let wording = |position| {
            run.at(position, |view| {
                story.show(view, false, |scene| StageView::QUORUM.describe(scene).remove(0))
            })
        };
        assert!(wording(0).starts_with("A read can be stale: 2 + 2 is not more than 4"), "{}", wording(0));
        assert!(
            wording(run.end()).starts_with("The read is fresh: 2 + 2 is more than 3"),
            "{}",
            wording(run.end())
        );
    }
}
