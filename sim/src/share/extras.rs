//! The tail of a scenario's binary form: the parts that version 1 of links had no place for.
//!
//! Each part has a tag, and they follow one another up to the end of the input. A part at its default is left out. So a scenario
//! without them keeps the bytes of version 1, and a new kind of part only needs a new tag.

use super::Damaged;
use super::code::{Code, Reader, fields, variants};
use super::limits::UNFIT_CHALLENGE;
use super::settings::{later_fixed, set_fixed};
use crate::format::schema::VIEWS;
use crate::model::capacity::Capacity;
use crate::model::challenge::{Challenge, Choice, Design, Need, Tunable};
use crate::model::lesson::{Lesson, Stop};
use crate::model::limits::{check_key, check_value};
use crate::model::look::{Callout, Ground, Look, Side, Target, Words, check_lang};
use crate::model::scenario::Scenario;
use crate::model::setup::Setup;
use crate::model::tune::Tune;
use crate::model::workload::ClientRouting;
use ringside_core::merkle::Shape;
use ringside_core::ring::{OptionError, RingOptions};
use ringside_core::{Coordination, HintHolder, Key, ReadFanout, Value};
use std::mem::take;

const NO_LESSON: &str = "it has a part of a lesson, but no lesson";

/// The tail of an encoded scenario.
#[derive(Clone, Default)]
pub(super) struct Extras(Vec<Extra>);

#[derive(Clone)]
enum Extra {
    Size(u64),
    Token(String, u64),
    Vnodes(String, u32),
    Placed(Key, u64),
    Merkle(u32, u32),
    Data(Key, Value),
    Takeaway(String),
    View(u32, String),
    Versus(u32, String),
    Filler(u32),
    Salt(u64),
    Thousandths,
    Look(Addition),
    Challenge(Challenge),
    ReadsOnlyNeeded,
    AnyNodeCoordinates,
    CoordinatorHoldsHints,
    LessonTune(String),
    LocalClients,
    /// A fixed setting that has no place of its own: its key, and its value as a file writes it.
    Setting(String, String),
    Capacity(u32),
}

/// A part of a [`Look`].
#[derive(Clone)]
enum Addition {
    Lang(String),
    Callout(Callout),
    Word(String, String),
    Node(String, u32),
    /// The background colour; `None` is transparent.
    Ground(Option<u32>),
    Ink(u32),
}

variants! {
    Extra {
        0 => Size(size),
        1 => Token(node, position),
        2 => Vnodes(node, count),
        3 => Placed(key, position),
        4 => Merkle(width, depth),
        5 => Data(key, value),
        6 => Takeaway(text),
        7 => View(stop, name),
        8 => Versus(stop, settings),
        9 => Filler(keys),
        10 => Salt(salt),
        11 => Thousandths,
        12 => Look(addition),
        13 => Challenge(challenge),
        14 => ReadsOnlyNeeded,
        15 => AnyNodeCoordinates,
        16 => CoordinatorHoldsHints,
        17 => LessonTune(list),
        18 => LocalClients,
        19 => Setting(key, value),
        20 => Capacity(units),
    }
    Tunable {
        0 => N,
        1 => R,
        2 => W,
        3 => Quorum,
        4 => Versions,
        5 => ReadRepair,
    }
    Addition {
        0 => Lang(tag),
        1 => Callout(callout),
        2 => Word(label, text),
        3 => Node(name, colour),
        4 => Ground(colour),
        5 => Ink(colour),
    }
    Target {
        0 => Node(name),
        1 => Token(position),
        2 => Key(key),
        3 => Op(id),
        4 => Client(name),
        5 => Datacenter(name),
    }
    Side {
        0 => Left,
        1 => Right,
        2 => Both,
    }
}

fields! {
    Callout { target, text, from, until, side }
    Challenge { tune, solution, because, needs }
    Need { text, expectations }
}

impl Code for Design {
    /// Writes each setting of the design with its value as text.
    fn write(&self, out: &mut Vec<u8>) {
        let values: Vec<(Tunable, String)> =
            self.values().map(|(tunable, text)| (tunable, text.to_owned())).collect();
        values.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        let values = Vec::<(Tunable, String)>::read(from)?;
        let settings: Option<Vec<_>> =
            values.iter().map(|(tunable, text)| Some((*tunable, Choice::parse(*tunable, text)?))).collect();
        settings.map(Self::new).ok_or_else(|| Damaged(UNFIT_CHALLENGE.to_owned()))
    }
}

impl Code for Extras {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.iter().for_each(|extra| extra.write(out));
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        let mut extras = Vec::new();
        while from.end().is_err() {
            extras.push(Extra::read(from)?);
        }
        Ok(Self(extras))
    }
}

impl Extras {
    /// The extras of a scenario, in the order in which released links have them.
    pub(super) fn of(scenario: &Scenario) -> Self {
        let Scenario { setup, data, filler, lesson, challenge, look, .. } = scenario;
        let ring = &setup.ring_options;
        let stops = || (0..).zip(lesson.iter().flat_map(|lesson| &lesson.stops));
        let tune = lesson.as_ref().map(|lesson| lesson.tune).filter(|tune| !tune.is_empty());
        let mut all = Vec::from_iter(ring.size().map(Extra::Size));
        all.extend(ring.tokens().map(|(node, position)| Extra::Token(node.to_owned(), position)));
        all.extend(ring.vnodes().map(|(node, count)| Extra::Vnodes(node.to_owned(), count)));
        all.extend(ring.keys().map(|(key, position)| Extra::Placed(key.clone(), position)));
        all.extend(ring.merkle().map(|shape| Extra::Merkle(shape.width(), shape.depth())));
        all.extend(data.iter().map(|(key, value)| Extra::Data(key.clone(), value.clone())));
        all.extend((*filler > 0).then_some(Extra::Filler(*filler)));
        all.extend(ring.salt().map(Extra::Salt));
        all.extend(lesson.iter().flat_map(|lesson| &lesson.takeaways).cloned().map(Extra::Takeaway));
        all.extend(
            stops().filter_map(|(index, stop)| Some(Extra::View(index, in_link(stop.view?).to_owned()))),
        );
        all.extend(stops().filter_map(|(index, stop)| Some(Extra::Versus(index, stop.versus.clone()?))));
        all.extend((ring.unit() > 1).then_some(Extra::Thousandths));
        all.extend(look.additions().into_iter().map(Extra::Look));
        all.extend(challenge.clone().map(Extra::Challenge));
        all.extend(setup.config.reads_only_needed().then_some(Extra::ReadsOnlyNeeded));
        all.extend(setup.config.any_node_coordinates().then_some(Extra::AnyNodeCoordinates));
        all.extend(setup.config.coordinator_holds_hints().then_some(Extra::CoordinatorHoldsHints));
        all.extend(tune.map(|tune| Extra::LessonTune(tune.to_string())));
        all.extend((setup.client_routing == ClientRouting::Local).then_some(Extra::LocalClients));
        all.extend(later_fixed(setup).map(|(key, value)| Extra::Setting(key.to_owned(), value)));
        all.extend(setup.capacity.limit().map(Extra::Capacity));
        Self(all)
    }

    /// The extras of a short link. That takes its lesson and its challenge from the built-in scenario, so they can be reworded there.
    pub(super) fn of_short_link(mut self) -> Self {
        self.0.retain(|extra| {
            !matches!(
                extra,
                Extra::Takeaway(_)
                    | Extra::View(..)
                    | Extra::Versus(..)
                    | Extra::LessonTune(_)
                    | Extra::Challenge(_)
            )
        });
        self
    }

    /// Adds the extras to a scenario that has none of them, within the limits of scenario files.
    pub(super) fn added_to(self, mut scenario: Scenario) -> Result<Scenario, Damaged> {
        self.0.into_iter().try_for_each(|extra| extra.add_to(&mut scenario)).map_err(Damaged)?;
        Ok(scenario)
    }
}

impl Extra {
    fn add_to(self, scenario: &mut Scenario) -> Result<(), String> {
        let Scenario { setup, data, lesson, .. } = scenario;
        let ring = &mut setup.ring_options;
        match self {
            Self::Size(size) => change(ring, |ring| ring.with_size(size))?,
            Self::Token(node, position) => change(ring, |ring| ring.with_token(&node, position))?,
            Self::Vnodes(node, count) => change(ring, |ring| ring.with_vnodes(&node, count))?,
            Self::Placed(key, position) => {
                check_key(key.as_str())?;
                change(ring, |ring| ring.with_key(key, position))?;
            }
            Self::Merkle(width, depth) => {
                let shape = Shape::new(width, depth).ok_or("no Merkle tree has this shape")?;
                *ring = take(ring).with_merkle(shape);
            }
            Self::Data(key, value) => {
                check_key(key.as_str())?;
                check_value(value.as_str())?;
                if data.len() >= Scenario::MAX_DATA || data.iter().any(|(known, _)| *known == key) {
                    return Err("\"data\" has at most 1,024 keys, each once".to_owned());
                }
                data.push((key, value));
            }
            Self::Filler(keys) if keys > Scenario::MAX_FILLER => {
                return Err("\"filler\" is at most 10,000".to_owned());
            }
            Self::Filler(keys) => scenario.filler = keys,
            Self::Salt(salt) if salt > u32::MAX.into() => return Err("\"salt\" is too large".to_owned()),
            Self::Salt(salt) => *ring = take(ring).with_salt(salt),
            Self::Thousandths if ring.size().is_none_or(|size| size % 1_000 > 0 || size < 2_000) => {
                return Err("a ring with decimals has a whole size".to_owned());
            }
            Self::Thousandths => *ring = take(ring).in_thousandths(),
            Self::ReadsOnlyNeeded => setup.config.read_fanout = ReadFanout::Needed,
            Self::AnyNodeCoordinates => setup.config.coordinator = Coordination::Any,
            Self::CoordinatorHoldsHints => setup.config.hint_holder = HintHolder::Coordinator,
            Self::LocalClients => setup.client_routing = ClientRouting::Local,
            Self::Setting(key, value) => set_fixed(&key, &value, setup)?,
            Self::Capacity(units) => setup.capacity = Capacity::of(units),
            Self::Look(addition) => scenario.look.add(addition)?,
            Self::Challenge(challenge) => scenario.challenge = Some(challenge),
            Self::Takeaway(text) => lesson.as_mut().ok_or(NO_LESSON)?.takeaways.push(text),
            Self::LessonTune(list) => lesson.as_mut().ok_or(NO_LESSON)?.tune = Tune::parse(&list)?,
            Self::View(index, name) => {
                let name =
                    VIEWS.into_iter().find(|known| in_link(known) == name).ok_or("no view has this name")?;
                stop(lesson.as_mut(), index)?.view = Some(name);
            }
            Self::Versus(index, settings) => stop(lesson.as_mut(), index)?.versus = Some(settings),
        }
        Ok(())
    }
}

impl Look {
    fn additions(&self) -> Vec<Addition> {
        let Self { lang, callouts, words, nodes, ground, ink } = self;
        let mut all = Vec::from_iter((!lang.is_empty()).then(|| Addition::Lang(lang.clone())));
        all.extend(callouts.iter().cloned().map(Addition::Callout));
        all.extend(words.replaced().map(|(label, text)| Addition::Word(label.to_owned(), text.to_owned())));
        all.extend(nodes.iter().map(|(name, colour)| Addition::Node(name.clone(), *colour)));
        all.extend(ground.map(|ground| match ground {
            Ground::Transparent => Addition::Ground(None),
            Ground::Colour(colour) => Addition::Ground(Some(colour)),
        }));
        all.extend(ink.map(Addition::Ink));
        all
    }

    /// Adds a part, within the limits of scenario files.
    fn add(&mut self, addition: Addition) -> Result<(), String> {
        let rgb = |colour: u32| Some(colour).filter(|colour| colour >> 24 == 0).ok_or("a colour has 24 bits");
        match addition {
            Addition::Lang(tag) => {
                check_lang(&tag).map_err(|wanted| format!("\"lang\" must be {wanted}"))?;
                self.lang = tag;
            }
            Addition::Callout(callout) => {
                if self.callouts.len() >= Callout::MAX || callout.text.len() > Callout::MAX_TEXT {
                    return Err("a file has at most 64 callouts of 200 bytes".to_owned());
                }
                self.callouts.push(callout);
            }
            Addition::Word(label, text) => self.words.replace(Words::label(&label)?, &text)?,
            Addition::Node(name, colour) => {
                if self.nodes.len() >= Setup::MAX_NODES as usize
                    || self.nodes.iter().any(|(known, _)| *known == name)
                {
                    return Err("each node has at most one colour".to_owned());
                }
                self.nodes.push((name, rgb(colour)?));
            }
            Addition::Ground(colour) => {
                self.ground = Some(colour.map(rgb).transpose()?.map_or(Ground::Transparent, Ground::Colour));
            }
            Addition::Ink(colour) => self.ink = Some(rgb(colour)?),
        }
        Ok(())
    }
}

fn change(
    ring: &mut RingOptions,
    change: impl FnOnce(RingOptions) -> Result<RingOptions, OptionError>,
) -> Result<(), String> {
    *ring = change(take(ring)).map_err(|error| error.to_string())?;
    Ok(())
}

/// The name that links `v1` have for a view.
fn in_link(view: &str) -> &str {
    if view == "sequence" { "spacetime" } else { view }
}

fn stop(lesson: Option<&mut Lesson>, index: u32) -> Result<&mut Stop, &'static str> {
    lesson.ok_or(NO_LESSON)?.stops.get_mut(index as usize).ok_or("the lesson has no such stop")
}
