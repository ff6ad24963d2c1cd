//! The binary form of the settings that a [`Scenario`](crate::Scenario) has no field for.
//!
//! They come last, as tagged settings up to the end of the bytes. So a file without them has the bytes of its scenario, and a
//! further kind takes a further tag.

use super::Damaged;
use super::code::{Code, Reader, variants};
use crate::lesson::Lesson;
use crate::recording::{check_key, check_value};
use crate::scenario::format::VIEWS;
use crate::scenario::{Extras, LessonExtras, ScenarioFile};
use ringside_core::merkle::Shape;
use ringside_core::{Key, Value};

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
    }
}

impl Code for Extras {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { ring, data, filler, lesson } = self;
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
    fn with(self, setting: Setting) -> Result<Self, String> {
        let Self { ring, mut data, mut filler, mut lesson } = self;
        let ring = match setting {
            Setting::Size(size) => ring.with_size(size),
            Setting::Token(node, position) => ring.with_token(&node, position),
            Setting::Vnodes(node, count) => ring.with_vnodes(&node, count),
            Setting::Placed(key, position) => {
                check_key(key.as_str())?;
                ring.with_key(key, position)
            }
            Setting::Merkle(width, depth) => {
                Ok(ring.with_merkle(Shape::new(width, depth).ok_or("no Merkle tree has this shape")?))
            }
            Setting::Data(key, value) => {
                check_key(key.as_str())?;
                check_value(value.as_str())?;
                if data.len() >= ScenarioFile::MAX_DATA || data.iter().any(|(known, _)| *known == key) {
                    return Err("\"data\" has at most 1,024 keys, each once".to_owned());
                }
                data.push((key, value));
                Ok(ring)
            }
            Setting::Filler(keys) if keys > ScenarioFile::MAX_FILLER => {
                return Err("\"filler\" is at most 10,000".to_owned());
            }
            Setting::Filler(keys) => {
                filler = keys;
                Ok(ring)
            }
            Setting::Salt(salt) if salt > u32::MAX.into() => return Err("\"salt\" is too large".to_owned()),
            Setting::Salt(salt) => Ok(ring.with_salt(salt)),
            Setting::Takeaway(text) => {
                if lesson.takeaways.len() >= LessonExtras::MAX_TAKEAWAYS {
                    return Err("a lesson has at most 5 takeaways".to_owned());
                }
                lesson.takeaways.push(bounded(text)?);
                Ok(ring)
            }
            Setting::View(stop, name) => {
                let name = VIEWS.into_iter().find(|known| *known == name).ok_or("no view has this name")?;
                push_for_stop(&mut lesson.views, stop, name)?;
                Ok(ring)
            }
            Setting::Versus(stop, settings) => {
                push_for_stop(&mut lesson.versus, stop, bounded(settings)?)?;
                Ok(ring)
            }
        };
        Ok(Self { ring: ring.map_err(|error| error.to_string())?, data, filler, lesson })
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
