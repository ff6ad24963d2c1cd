//! The Quorum view: the worst case for the settings in force. It shows a [`Race`] on a copy of the key's replicas, so it
//! depends on the settings and the members, and not on what has happened in the run.

mod caveat;
pub(super) mod overlap;
mod picture;
mod request;
mod row;
mod successors;
pub(super) mod what_if;

use super::Row;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::facts::answer::Flaw;
use crate::facts::race::{Case, Cast, Outcome, operations};
use crate::narration::narrate::Sentence;
use crate::narration::{label, shorten, text};
use crate::story::{Experiment, Scene};
use crate::views::ring::chips::Chips;
use crate::{Size, View};
use caveat::Caveat;
use picture::{Discs, Quorums, Replica};
use request::{Deed, Request};
use ringside_core::{Key, Level, NodeId};
use ringside_sim::Claim;
use ringside_sim::guarantee::Settings;
use ringside_sim::race::Race;
use ringside_sim::vocabulary::level_name;
use std::rc::Rc;
use successors::Successors;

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
    still: draw,
    offer: |scene| Case::of(scene).shows_fallback(&scene.view).then_some(Experiment::Fallback),
    caption: |scene| Some(Case::of(scene).caption(&scene.view)),
    describe: |scene| Case::of(scene).describe(&scene.view),
    ..Row::BLANK
};

fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let size = canvas.size();
    let successors = Successors::of(scene, key(view), size);
    let room = successors.as_ref().map_or(Rect::new(size.centre(), size), Successors::rest);
    let parts = Parts::of(view);
    let mut quorums = canvas.part(room.size);
    picture::draw(view, &Case::of(scene).quorums(view, &parts, room.size), &mut quorums);
    canvas.paste(quorums, 1.0, room.corner());
    if let Some(successors) = successors {
        successors.draw(canvas);
    }
}

fn settings<'a>(view: &View<'a>) -> Settings<'a> {
    Settings::at(view.setup(), view.snapshot, &view.snapshot.config)
}

/// The key whose replicas are drawn.
fn key(view: &View<'_>) -> Key {
    let requested = operations(view.recording).next().map(|operation| &operation.key);
    let preloaded = view.recording.file().data().first().map(|(key, _)| key);
    view.key().or(requested).or(preloaded).cloned().unwrap_or_else(|| Key::new("cart"))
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

    /// The text of the value that a replica holds; `None` if it holds nothing.
    fn value(&self, view: &View<'_>, age: Age, letters: usize) -> Option<String> {
        let value = match age {
            Age::Old => self.old.as_ref()?,
            Age::New => &self.new,
        };
        Some(text::visible(&shorten::value(view.trace(), value, letters)))
    }

    fn chip(&self, view: &View<'_>, age: Age, letters: usize) -> String {
        self.value(view, age, letters).unwrap_or_else(|| view.word("nothing"))
    }
}

/// The value from before the put, or the put's own.
#[derive(Clone, Copy)]
enum Age {
    Old,
    New,
}

/// Whether R and W are numbers, and not named levels.
fn are_counts(view: &View<'_>) -> bool {
    let config = &view.snapshot.config;
    matches!((config.reads(), config.writes()), (Level::Count(_), Level::Count(_)))
}

impl Case {
    fn of(scene: &Scene<'_>) -> Rc<Self> {
        let View { snapshot, .. } = scene.view;
        let ring = snapshot.plan.ring();
        let replicas = ring.preference(&key(&scene.view), ring.replicas(snapshot.config.n));
        scene.story.race.get((snapshot.config.clone(), replicas.clone()), || {
            let race = Race::worst_on(ring, scene.view.setup(), &snapshot.config, &replicas);
            Self::from(&race.expect("a ring keeps its last member"))
        })
    }

    /// The value that the get returns.
    fn returned(&self) -> Age {
        if self.result == Outcome::Stale { Age::Old } else { Age::New }
    }

    fn replica(&self, view: &View<'_>, parts: &Parts, node: NodeId) -> Replica {
        let is_reached = self.reached.contains(&node);
        let value = parts.chip(view, if is_reached { Age::New } else { Age::Old }, text::LONGEST);
        Replica {
            node,
            chips: Chips::of_value(value, is_reached),
            notes: Vec::from_iter((!is_reached).then(|| view.word("not yet"))),
            is_in_both: self.in_both().contains(&node),
        }
    }

    fn quorums<'a>(&self, view: &View<'_>, parts: &'a Parts, room: Size) -> Quorums<'a> {
        let config = &view.snapshot.config;
        let put = Request {
            nodes: self.written.clone(),
            level: config.writes(),
            deed: Deed::puts(view, &label::client(view, &parts.writer), &parts.new, room),
            verdict: request::succeeded(&view.word("ok")),
            is_alarm: false,
            client: &parts.writer,
            id: None,
        };
        let is_stale = self.result == Outcome::Stale;
        let returned = parts.chip(view, self.returned(), request::letters(room));
        let get = Request {
            nodes: self.read.clone(),
            level: config.reads(),
            deed: Deed::gets(view, &label::client(view, &parts.reader), returned),
            verdict: if is_stale { label::marked(view, Flaw::Stale) } else { String::new() },
            is_alarm: is_stale,
            client: &parts.reader,
            id: None,
        };
        let succeeds = self.result != Outcome::Unavailable;
        let is_alarm = self.result != Outcome::Fresh;
        let caveats = self.caveats(view);
        let quorums = Quorums {
            replicas: self.replicas.iter().map(|node| self.replica(view, parts, *node)).collect(),
            put: succeeds.then_some(put),
            get: succeeds.then_some(get),
            discs: Discs::AllUp,
            tag: view.word("worst case"),
            heading: format!("{} {}", if is_alarm { "✕" } else { "✓" }, self.headline()),
            is_alarm,
            reason: self.whole_reason(view),
            caveats: caveats.iter().map(|caveat| caveat.words(view)).collect(),
        };
        if !picture::is_low(room) {
            return quorums;
        }
        // A low picture has room for one line, and prefers the caveats.
        let nouns: Vec<&str> = caveats.iter().filter_map(Caveat::noun).collect();
        if nouns.is_empty() {
            Quorums { reason: self.reason(view), caveats: Vec::new(), ..quorums }
        } else {
            Quorums {
                reason: String::new(),
                caveats: vec![format!("Ignores {}", nouns.join(", "))],
                ..quorums
            }
        }
    }

    const fn headline(&self) -> &'static str {
        match self.result {
            Outcome::Fresh => "The read is fresh",
            Outcome::Stale => "A read can be stale",
            Outcome::Unavailable => "Requests fail",
        }
    }

    /// The reason for the outcome, as a clause.
    fn reason(&self, view: &View<'_>) -> String {
        let n = self.replicas.len();
        let r = level_name(view.snapshot.config.reads());
        let w = level_name(view.snapshot.config.writes());
        match self.result {
            Outcome::Unavailable => format!("the key has only {}", text::counted(n, "replica")),
            Outcome::Stale if are_counts(view) => format!("{r} + {w} is not more than {n}"),
            Outcome::Fresh if are_counts(view) => format!("{r} + {w} is more than {n}"),
            Outcome::Stale => format!("{r} and {w} need not overlap"),
            Outcome::Fresh => format!("{r} and {w} overlap"),
        }
    }

    /// The reason and, if that compares R + W with N, what follows for the overlap.
    fn whole_reason(&self, view: &View<'_>) -> String {
        let reason = self.reason(view);
        match self.result {
            Outcome::Stale if are_counts(view) => format!("{reason}, so the quorums need not overlap"),
            Outcome::Fresh if are_counts(view) => format!("{reason}, so the quorums overlap"),
            Outcome::Stale | Outcome::Fresh | Outcome::Unavailable => reason,
        }
    }

    /// What the picture assumes.
    fn caveats(&self, view: &View<'_>) -> Vec<Caveat> {
        let mut caveats = Vec::from_iter(Caveat::of_levels(view));
        if self.result == Outcome::Fresh {
            let guarantee = settings(view).guarantee(Claim::FreshReads);
            caveats.extend(guarantee.obstacles().copied().map(Caveat::Obstacle));
            caveats.push(Caveat::Exceptions(guarantee));
        }
        caveats
    }

    /// Whether one partition can demonstrate the fallback caveat: each side needs a replica, and enough nodes for its quorum.
    fn shows_fallback(&self, view: &View<'_>) -> bool {
        let config = &view.snapshot.config;
        let members = view.snapshot.plan.members().len();
        let counts = config.read_level.or(config.write_level).is_none() && view.setup().centres.is_empty();
        self.result == Outcome::Fresh
            && settings(view).has_fallbacks()
            && counts
            && self.replicas.len() > 1
            && (config.r + config.w) as usize <= members
    }

    fn caption(&self, view: &View<'_>) -> Sentence {
        let Parts { writer, reader, .. } = Parts::of(view);
        let writer = text::client(&writer);
        let reader = text::client(&reader);
        let happens = match self.result {
            Outcome::Stale => {
                let writer = text::client_first(writer);
                let reached = text::few(view, &self.reached);
                let read = text::few(view, &self.read);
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
        self.with_caveats(view, Sentence::new("The worst case while no node fails.", happens))
    }

    fn with_caveats(&self, view: &View<'_>, sentence: Sentence) -> Sentence {
        // The picture lists the exceptions.
        self.caveats(view)
            .iter()
            .filter(|caveat| !matches!(caveat, Caveat::Exceptions(_)))
            .fold(sentence, |sentence, caveat| sentence.and(&format!("{}.", caveat.words(view))))
    }

    fn describe(&self, view: &View<'_>) -> Vec<String> {
        let quorum = |name: &str, nodes: &[NodeId]| format!("{name}: {}.", text::nodes(view, nodes));
        let mut lines = vec![format!("{}: {}.", self.headline(), self.whole_reason(view))];
        if self.result != Outcome::Unavailable {
            let parts = Parts::of(view);
            let value = |age| parts.value(view, age, text::LONGEST).unwrap_or_else(|| "nothing".to_owned());
            let new = value(Age::New);
            let got = value(self.returned());
            let writer = text::client_first(&parts.writer);
            let reader = text::client(&parts.reader);
            let gets = format!("{writer} puts {new}, and {reader} gets {got}.");
            lines.extend([quorum("Written", &self.written), quorum("Read", &self.read), gets]);
        }
        lines.extend(self.caveats(view).iter().map(|caveat| format!("{}.", caveat.words(view))));
        lines
    }
}

#[cfg(test)]
mod tests;
