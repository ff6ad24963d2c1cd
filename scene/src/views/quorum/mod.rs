//! The Quorum view: whether a get can be stale with the current N, R and W, in the worst order of messages. It shows a [`Race`]
//! between a put and a get on a copy of the key's replicas, so it depends on the settings and the members, and not on what has
//! happened in the run.
//!
//! The verdict, its reason and its caveats are at the top. Below them the replicas form a row, with a frame around each quorum,
//! the writer above and the reader below. A small ring on the left shows how the replicas were chosen.
//!
//! In a narrow space, that ring becomes a line at the bottom. In a low space it is dropped first; then the notes below the
//! replicas go, and the reason and the caveats are cut to one line.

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
use crate::facts::race::{Case, Outcome, Participants, operations};
use crate::narration::narrate::Sentence;
use crate::narration::{label, shorten, text};
use crate::story::{Experiment, Scene};
use crate::views::common::chips::Chips;
use crate::{Size, View};
use caveat::Caveat;
use picture::{Discs, Quorums, Replica};
use request::{Action, Request};
use ringside_core::{Key, Level, NodeId, Value};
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
    below: |scene, width| {
        let view = &scene.view;
        Case::of(scene).quorums(view, &Roles::of(view), Size { width, ..ROW.size }).holdings(view)
    },
    ..Row::BLANK
};

fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let size = canvas.size();
    let successors = Successors::of(scene, key(view), size);
    let room = successors.as_ref().map_or(Rect::new(size.centre(), size), Successors::rest);
    let roles = Roles::of(view);
    let mut quorums = canvas.part(room.size);
    if let Some(more) = picture::draw(view, &Case::of(scene).quorums(view, &roles, room.size), &mut quorums) {
        canvas.need_height(size.height + more);
    }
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

/// The names of the clients and the values in the race. They are taken from the scenario's own put and get, or else are
/// defaults.
struct Roles {
    writer: String,
    reader: String,
    /// The value before the put; `None` if the scenario's put is the first write of the key.
    old: Option<String>,
    new: String,
}

impl Roles {
    fn of(view: &View<'_>) -> Self {
        let Participants { writer, reader, old, new } = Participants::of(view.recording, &key(view));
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

    /// The value that a replica holds; `None` if it holds nothing.
    fn whole(&self, age: Age) -> Option<&str> {
        match age {
            Age::Old => self.old.as_deref(),
            Age::New => Some(&self.new),
        }
    }

    /// The text for the box that shows a value, cut to `letters` characters; `nothing` if there is no value.
    fn chip(&self, view: &View<'_>, age: Age, letters: usize) -> String {
        let Some(value) = self.whole(age) else { return view.word("nothing") };
        text::visible(&shorten::value(view.trace(), value, letters))
    }
}

/// Which value a replica holds: the one from before the put, or the one that the put writes.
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
    /// The caption's advice if R or W exceeds the number of replicas.
    pub(super) const UNAVAILABLE_ADVICE: &str = "Add a node, or lower R and W.";

    pub(super) fn of(scene: &Scene<'_>) -> Rc<Self> {
        let View { snapshot, .. } = scene.view;
        let ring = snapshot.plan.ring();
        let replicas = ring.preference(&key(&scene.view), ring.replicas(snapshot.config.n));
        scene.story.race.get((snapshot.config.clone(), replicas.clone()), || {
            let race = Race::worst_on(scene.view.setup(), &snapshot.config, &replicas);
            Self::from(&race.expect("a ring keeps its last member"))
        })
    }

    /// The value that the get returns.
    fn returned(&self) -> Age {
        if self.result == Outcome::Stale { Age::Old } else { Age::New }
    }

    /// The box with the value that a replica holds when the get begins.
    fn held_value(&self, view: &View<'_>, roles: &Roles, node: NodeId) -> Chips {
        let is_reached = self.reached.contains(&node);
        let age = if is_reached { Age::New } else { Age::Old };
        let mut chips = Chips::of_value(roles.chip(view, age, text::LONGEST), is_reached);
        chips.versions[0].whole = roles.whole(age).map(Value::new);
        chips
    }

    fn replica(&self, view: &View<'_>, roles: &Roles, node: NodeId) -> Replica {
        let is_reached = self.reached.contains(&node);
        Replica {
            node,
            chips: self.held_value(view, roles, node),
            notes: Vec::from_iter((!is_reached).then(|| view.word("not yet"))),
            is_in_both: self.in_both().contains(&node),
        }
    }

    fn quorums<'a>(&self, view: &View<'_>, roles: &'a Roles, room: Size) -> Quorums<'a> {
        let config = &view.snapshot.config;
        let put = Request {
            nodes: self.written.clone(),
            level: config.writes(),
            action: Action::puts(view, &label::client(view, &roles.writer), &roles.new),
            verdict: request::succeeded(&view.word("ok")),
            is_alarm: false,
            client: &roles.writer,
            id: None,
        };
        let is_stale = self.result == Outcome::Stale;
        let returned = roles.chip(view, self.returned(), text::LONGEST);
        let get = Request {
            nodes: self.read.clone(),
            level: config.reads(),
            action: Action::gets(view, &label::client(view, &roles.reader), returned),
            verdict: if is_stale { label::marked(view, Flaw::Stale) } else { String::new() },
            is_alarm: is_stale,
            client: &roles.reader,
            id: None,
        };
        let succeeds = self.result != Outcome::Unavailable;
        let is_alarm = self.result != Outcome::Fresh;
        let caveats = self.caveats(view);
        let quorums = Quorums {
            replicas: self.replicas.iter().map(|node| self.replica(view, roles, *node)).collect(),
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
        // A picture of little height has only one line below its heading. That line lists the caveats if there are any, and
        // otherwise gives the reason.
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

    pub(super) const fn headline(&self) -> &'static str {
        match self.result {
            Outcome::Fresh => "The read is fresh",
            Outcome::Stale => "A read can be stale",
            Outcome::Unavailable => "Requests fail",
        }
    }

    /// The reason for the outcome, as a clause.
    pub(super) fn reason(&self, view: &View<'_>) -> String {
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

    /// The reason for the outcome. If R and W are numbers, a second clause says whether the quorums overlap.
    fn whole_reason(&self, view: &View<'_>) -> String {
        let reason = self.reason(view);
        match self.result {
            Outcome::Stale if are_counts(view) => format!("{reason}, so the quorums need not overlap"),
            Outcome::Fresh if are_counts(view) => format!("{reason}, so the quorums overlap"),
            Outcome::Stale | Outcome::Fresh | Outcome::Unavailable => reason,
        }
    }

    /// The reasons why real requests can have another outcome than the picture shows.
    fn caveats(&self, view: &View<'_>) -> Vec<Caveat> {
        let mut caveats = Vec::from_iter(Caveat::of_levels(view));
        if self.result == Outcome::Fresh {
            let guarantee = settings(view).guarantee(Claim::FreshReads);
            caveats.extend(guarantee.obstacles().copied().map(Caveat::Obstacle));
            caveats.push(Caveat::Exceptions(guarantee));
        }
        caveats
    }

    /// Whether one network partition can demonstrate a stale read through fallbacks although the quorums overlap. Each side of
    /// the partition needs a replica, and enough nodes for its quorum.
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
        let Roles { writer, reader, .. } = Roles::of(view);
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
            Outcome::Unavailable => Self::UNAVAILABLE_ADVICE.to_owned(),
        };
        self.with_caveats(view, Sentence::new("This is the worst case while no node fails.", happens))
    }

    /// Appends the caveats to a caption, and says so if the values are not those of a put in the run.
    fn with_caveats(&self, view: &View<'_>, sentence: Sentence) -> Sentence {
        let is_example = Participants::of(view.recording, &key(view)).new.is_none();
        self.and_caveats(view, if is_example { sentence.and("The values are an example.") } else { sentence })
    }

    pub(super) fn and_caveats(&self, view: &View<'_>, sentence: Sentence) -> Sentence {
        // The exceptions of the guarantee are left out of the caption, since the picture lists them.
        self.caveats(view)
            .iter()
            .filter(|caveat| !matches!(caveat, Caveat::Exceptions(_)))
            .fold(sentence, |sentence, caveat| sentence.and(&format!("{}.", caveat.words(view))))
    }

    fn describe(&self, view: &View<'_>) -> Vec<String> {
        let quorum = |name: &str, nodes: &[NodeId]| format!("{name}: {}.", text::nodes(view, nodes));
        let mut lines = vec![format!("{}: {}.", self.headline(), self.whole_reason(view))];
        if self.result != Outcome::Unavailable {
            let roles = Roles::of(view);
            let value = |age| {
                roles
                    .whole(age)
                    .map_or_else(|| "nothing".to_owned(), |value| text::value(view.trace(), value))
            };
            let new = value(Age::New);
            let got = value(self.returned());
            let writer = text::client_first(&roles.writer);
            let reader = text::client(&roles.reader);
            let gets = format!("{writer} puts {new}, and {reader} gets {got}.");
            lines.extend([quorum("Written", &self.written), quorum("Read", &self.read), gets]);
        }
        lines.extend(self.caveats(view).iter().map(|caveat| format!("{}.", caveat.words(view))));
        lines
    }
}

#[cfg(test)]
mod tests;
