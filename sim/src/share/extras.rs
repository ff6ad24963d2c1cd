//! The binary form of the settings that a [`Scenario`](crate::Scenario) has no field for.
//!
//! They come last, as tagged settings up to the end of the bytes. So a file without them has the bytes of its scenario, and a
//! further kind takes a further tag.

use super::Damaged;
use super::code::{Code, Reader, variants};
use crate::recording::{check_key, check_value};
use crate::scenario::{Extras, ScenarioFile};
use ringside_core::merkle::Shape;
use ringside_core::{Key, Value};

enum Setting {
    Size(u64),
    Token(String, u64),
    Vnodes(String, u32),
    Placed(Key, u64),
    Merkle(u32, u32),
    Data(Key, Value),
}

variants! {
    Setting {
        0 => Size(size),
        1 => Token(node, position),
        2 => Vnodes(node, count),
        3 => Placed(key, position),
        4 => Merkle(width, depth),
        5 => Data(key, value),
    }
}

impl Code for Extras {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { ring, data } = self;
        let mut add = |setting: Setting| setting.write(out);
        ring.size().into_iter().for_each(|size| add(Setting::Size(size)));
        ring.tokens().for_each(|(node, position)| add(Setting::Token(node.to_owned(), position)));
        ring.vnodes().for_each(|(node, count)| add(Setting::Vnodes(node.to_owned(), count)));
        ring.keys().for_each(|(key, position)| add(Setting::Placed(key.clone(), position)));
        ring.merkle().into_iter().for_each(|shape| add(Setting::Merkle(shape.width(), shape.depth())));
        data.iter().for_each(|(key, value)| add(Setting::Data(key.clone(), value.clone())));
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
        let Self { ring, mut data } = self;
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
        };
        Ok(Self { ring: ring.map_err(|error| error.to_string())?, data })
    }
}
