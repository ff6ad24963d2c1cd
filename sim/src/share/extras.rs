//! The binary form of the settings that a [`Scenario`](crate::Scenario) has no field for.
//!
//! These settings follow the scenario's bytes, each with a tag, up to the end of the input. So a file without them is encoded
//! exactly like its scenario, and a new kind of setting only needs a new tag.

use super::Damaged;
use super::code::{Code, Reader, fields, variants};
use super::limits::UNFIT_CHALLENGE;
use crate::format::schema::VIEWS;
use crate::model::challenge::{Challenge, Choice, Design, Need, Tunable};
use crate::model::lesson::Lesson;
use crate::model::limits::{check_key, check_value};
use crate::model::look::{Callout, Ground, Look, Side, Target, Words, check_lang};
use crate::model::scenario::{Extras, LessonExtras, ScenarioFile};
use crate::model::setup::Setup;
use crate::model::tune::Tune;
use crate::model::workload::ClientRouting;
use ringside_core::merkle::Shape;
use ringside_core::ring::{OptionError, RingOptions};
use ringside_core::{Coordination, HintHolder, Key, ReadFanout, Value};

enum Setting {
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
}

/// A part of a [`Look`].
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
    Setting {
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
        let Self { ring, client_routing, data, filler, lesson, look, challenge } = self;
        let mut add = |setting: Setting| setting.write(out);
        ring.size().into_iter().for_each(|size| add(Setting::Size(size)));
        ring.tokens().for_each(|(node, position)| add(Setting::Token(node.to_owned(), position)));
        ring.vnodes().for_each(|(node, count)| add(Setting::Vnodes(node.to_owned(), count)));
        ring.keys().for_each(|(key, position)| add(Setting::Placed(key.clone(), position)));
        ring.merkle().into_iter().for_each(|shape| add(Setting::Merkle(shape.width(), shape.depth())));
        data.iter().for_each(|(key, value)| add(Setting::Data(key.clone(), value.clone())));
        (*filler > 0).then_some(Setting::Filler(*filler)).into_iter().for_each(&mut add);
        ring.salt().into_iter().for_each(|salt| add(Setting::Salt(salt)));
        lesson.takeaways.iter().for_each(|text| add(Setting::Takeaway(text.clone())));
        lesson.views.iter().for_each(|(stop, name)| add(Setting::View(*stop, (*name).to_owned())));
        lesson.versus.iter().for_each(|(stop, settings)| add(Setting::Versus(*stop, settings.clone())));
        (ring.unit() > 1).then_some(Setting::Thousandths).into_iter().for_each(&mut add);
        look.additions().into_iter().map(Setting::Look).for_each(&mut add);
        challenge.iter().cloned().map(Setting::Challenge).for_each(&mut add);
        if ring.read_fanout() == ReadFanout::Needed {
            add(Setting::ReadsOnlyNeeded);
        }
        if ring.coordinator() == Coordination::Any {
            add(Setting::AnyNodeCoordinates);
        }
        if ring.hint_holder() == HintHolder::Coordinator {
            add(Setting::CoordinatorHoldsHints);
        }
        if !lesson.tune.is_empty() {
            add(Setting::LessonTune(lesson.tune.to_string()));
        }
        if *client_routing == ClientRouting::Local {
            add(Setting::LocalClients);
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        let mut extras = Self::default();
        while from.end().is_err() {
            extras = extras.with(Setting::read(from)?).map_err(|why| from.wrong(&why))?;
        }
        Ok(extras)
    }
}

impl Extras {
    /// Adds a setting, within the limits of scenario files.
    fn with(mut self, setting: Setting) -> Result<Self, String> {
        let ring = |changed: Result<RingOptions, OptionError>| changed.map_err(|error| error.to_string());
        match setting {
            Setting::Size(size) => self.ring = ring(self.ring.with_size(size))?,
            Setting::Token(node, position) => self.ring = ring(self.ring.with_token(&node, position))?,
            Setting::Vnodes(node, count) => self.ring = ring(self.ring.with_vnodes(&node, count))?,
            Setting::Placed(key, position) => {
                check_key(key.as_str())?;
                self.ring = ring(self.ring.with_key(key, position))?;
            }
            Setting::Merkle(width, depth) => {
                self.ring =
                    self.ring.with_merkle(Shape::new(width, depth).ok_or("no Merkle tree has this shape")?);
            }
            Setting::Data(key, value) => {
                check_key(key.as_str())?;
                check_value(value.as_str())?;
                if self.data.len() >= ScenarioFile::MAX_DATA
                    || self.data.iter().any(|(known, _)| *known == key)
                {
                    return Err("\"data\" has at most 1,024 keys, each once".to_owned());
                }
                self.data.push((key, value));
            }
            Setting::Filler(keys) if keys > ScenarioFile::MAX_FILLER => {
                return Err("\"filler\" is at most 10,000".to_owned());
            }
            Setting::Filler(keys) => self.filler = keys,
            Setting::Salt(salt) if salt > u32::MAX.into() => return Err("\"salt\" is too large".to_owned()),
            Setting::Salt(salt) => self.ring = self.ring.with_salt(salt),
            Setting::Thousandths if self.ring.size().is_none_or(|size| size % 1_000 > 0 || size < 2_000) => {
                return Err("a ring with decimals has a whole size".to_owned());
            }
            Setting::Thousandths => self.ring = self.ring.in_thousandths(),
            Setting::ReadsOnlyNeeded => self.ring = self.ring.with_read_fanout(ReadFanout::Needed),
            Setting::AnyNodeCoordinates => self.ring = self.ring.with_coordinator(Coordination::Any),
            Setting::CoordinatorHoldsHints => self.ring = self.ring.with_hint_holder(HintHolder::Coordinator),
            Setting::LocalClients => self.client_routing = ClientRouting::Local,
            Setting::Look(addition) => self.look.add(addition)?,
            Setting::Challenge(given) => self.challenge = Some(given),
            Setting::Takeaway(text) => {
                if self.lesson.takeaways.len() >= LessonExtras::MAX_TAKEAWAYS {
                    return Err("a lesson has at most 5 takeaways".to_owned());
                }
                self.lesson.takeaways.push(bounded(text)?);
            }
            Setting::LessonTune(list) => self.lesson.tune = Tune::parse(&list)?,
            Setting::View(stop, name) => {
                let name = VIEWS.into_iter().find(|known| *known == name).ok_or("no view has this name")?;
                push_for_stop(&mut self.lesson.views, stop, name)?;
            }
            Setting::Versus(stop, settings) => {
                push_for_stop(&mut self.lesson.versus, stop, bounded(settings)?)?;
            }
        }
        Ok(self)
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

fn bounded(text: String) -> Result<String, &'static str> {
    if text.len() > Lesson::MAX_TEXT { Err("a text of the lesson is too long") } else { Ok(text) }
}

fn push_for_stop<T>(list: &mut Vec<(u32, T)>, stop: u32, value: T) -> Result<(), &'static str> {
    if stop as usize >= Lesson::MAX_STOPS || list.last().is_some_and(|(last, _)| *last >= stop) {
        return Err("a lesson has at most 64 stops, each once and in order");
    }
    list.push((stop, value));
    Ok(())
}
