//! Share links: `#v1.<codec>.<base64url>`. A link is a URL fragment, so no server sees it.
//!
//! A link carries a scenario, the manual actions, and the viewer's place in the run. A built-in scenario is carried
//! as its name and its changes, provided that only settings differ, or steps or expectations are removed.
//!
//! The bytes are `LinkBytes` and a checksum of four bytes, which reveals damage. Codec `p` holds them as they are, `d`
//! holds them deflated (RFC 1951); a writer takes the shorter one.

mod changed;
mod vias;

use super::code::{Code, Reader, fields, variants};
use super::extras::Extras;
use super::{Damaged, MAX_BYTES, base64, copied, limits, read};
use crate::format::builtin::{builtin, builtins, earlier};
use crate::model::lesson::Lesson;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::recording::{Placed, Recording};
use changed::Changed;
use ringside_core::Time;
use ringside_core::hash::Fingerprint;
use std::fmt;
use std::hash::Hasher;

/// The content of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileLink {
    /// The name of the built-in scenario that this one began as, if any.
    pub name: Option<String>,
    /// The file.
    pub file: ScenarioFile,
    /// The manual actions, in order.
    pub acts: Vec<Placed>,
    /// The viewer's place in the run; `None` for the place at which a page opens a scenario.
    pub place: Option<Place>,
}

/// A place in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// After this number of events.
    Event(u64),
    /// At this moment.
    Moment(Time),
}

/// Why a text is not a valid link, as a clause that also says what would be right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkError(String);

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for LinkError {}

/// The version of links that is written and read.
const VERSION: &str = "v1";
/// The compression level, 0 to 10. It is fixed, so that the same state always gives the same link.
const LEVEL: u8 = 9;
/// The length of the checksum, in bytes.
const SUM: usize = 4;
/// The longest link, in characters: [`MAX_BYTES`] bytes in base64, and some more for what stands around them.
const MAX_TEXT: usize = MAX_BYTES / 3 * 4 + 64;

/// The content of a link, as its bytes hold it.
struct LinkBytes {
    what: What,
    acts: Vec<Placed>,
    place: Option<Place>,
    /// The number of a view. Stored links may have one, but it is ignored: a URL names its view in `&view=`.
    view: Option<u32>,
    extras: Extras,
}

/// A scenario by name, or as a whole.
enum What {
    Whole(Option<String>, Scenario),
    /// A whole scenario with its lesson.
    Taught(Option<String>, Scenario, Lesson),
    Changed(Changed),
}

fields! {
    LinkBytes { what, acts, place, view, extras }
}

variants! {
    What { 0 => Whole(name, scenario), 1 => Changed(changed), 2 => Taught(name, scenario, lesson) }
    Place { 0 => Event(event), 1 => Moment(time) }
}

impl FileLink {
    /// Some chats and mail programs truncate URLs of more characters than this.
    pub const LONG: usize = 2_000;

    /// A link to a file alone, without actions or a place. A built-in scenario is linked by its name.
    #[must_use]
    pub fn to(file: ScenarioFile) -> Self {
        // Parsing every built-in file takes 30 ms in a browser, so only files that contain the title are parsed. That misses
        // none, since no built-in title has escapes.
        let same = |text: &str| {
            text.contains(&file.scenario.title) && ScenarioFile::parse(text).is_ok_and(|known| known == file)
        };
        let name = builtins().find(|(_, text)| same(text)).map(|(name, _)| name.to_owned());
        Self { name, file, ..Self::default() }
    }

    /// A link to a run with its manual actions. `name` is that of the built-in scenario that it began as, if any.
    #[must_use]
    pub fn to_run(name: Option<String>, run: &Recording, place: Option<Place>) -> Self {
        Self { name, file: run.file().clone(), acts: run.acts().to_vec(), place }
    }

    /// The link, `#v1.…`: characters that a URL may have after its `#`.
    #[must_use]
    pub fn to_text(&self) -> String {
        let name = self.name.clone();
        let file = vias::as_linked(&self.file, &self.acts);
        let scenario = file.scenario();
        let changed =
            name.as_deref().and_then(|name| Changed::between(name, built_in(name)?.scenario(), scenario));
        let extras = Extras::of(scenario);
        let (what, extras) = match (changed, &scenario.lesson) {
            (Some(changed), _) => (What::Changed(changed), extras.of_short_link()),
            (None, Some(lesson)) => (What::Taught(name, scenario.clone(), lesson.clone()), extras),
            (None, None) => (What::Whole(name, scenario.clone()), extras),
        };
        let mut bytes = Vec::new();
        LinkBytes { what, acts: self.acts.clone(), place: self.place, view: None, extras }.write(&mut bytes);
        let sum = check_sum(&bytes);
        bytes.extend(sum);
        let packed = miniz_oxide::deflate::compress_to_vec(&bytes, LEVEL);
        let (codec, bytes) = if packed.len() < bytes.len() { ("d", packed) } else { ("p", bytes) };
        format!("#{VERSION}.{codec}.{}", base64::encode(&bytes))
    }

    /// Reads a link, `#v1.…`. The `#` may be missing, a URL may stand before it, and characters that chats and mails add
    /// are ignored.
    ///
    /// # Errors
    /// The link is damaged, of another version, too long, or past a limit of scenario files; or its built-in scenario
    /// does not exist or has changed.
    pub fn parse(text: &str) -> Result<Self, LinkError> {
        let bytes = unpack(text)?;
        let sum = bytes.len().checked_sub(SUM).ok_or_else(damaged)?;
        let (bytes, sum) = bytes.split_at(sum);
        if sum != check_sum(bytes) {
            return Err(damaged());
        }
        let invalid = |error: Damaged| LinkError(format!("it holds no scenario that can be run: {error}"));
        let LinkBytes { what, acts, place, view: _, extras } = read(bytes).map_err(invalid)?;
        let (name, scenario, extras) = match what {
            What::Whole(name, scenario) => (name, scenario, extras),
            What::Taught(name, scenario, lesson) => {
                (name, Scenario { lesson: Some(lesson), ..scenario }, extras)
            }
            What::Changed(changed) => {
                let extras = extras.of_short_link();
                let base = edition(&changed, &extras).map(|file| changed::without_extras(file.scenario()));
                (Some(changed.name.clone()), changed.apply(base)?, extras)
            }
        };
        let scenario = extras.added_to(scenario).map_err(invalid)?;
        limits::check(&scenario).map_err(invalid)?;
        limits::check_acts(&acts, &scenario)
            .map_err(|error| LinkError(format!("it is damaged, or not made by Ringside ({error})")))?;
        Ok(Self { name, file: scenario.into(), acts, place })
    }
}

fn built_in(name: &str) -> Option<ScenarioFile> {
    ScenarioFile::parse(builtin(name)?).ok()
}

/// The edition of a built-in scenario that a short link begins with. Editions that differ only in their extras have the same
/// `version` but different texts, so the link's extras decide between them.
fn edition(changed: &Changed, extras: &Extras) -> Option<ScenarioFile> {
    let has_its_version = |file: &ScenarioFile| changed::version_of(file.scenario()) == changed.version;
    let has_its_extras = |file: &ScenarioFile| {
        let with_them = extras.clone().added_to(changed::without_extras(file.scenario()));
        with_them.is_ok_and(|scenario| scenario == *file.scenario())
    };
    let current = built_in(&changed.name)?;
    let mut editions = earlier(&changed.name).filter(has_its_version);
    let edition = if !has_its_version(&current) {
        editions.next()
    } else if has_its_extras(&current) {
        None
    } else {
        editions.find(has_its_extras)
    };
    Some(edition.unwrap_or(current))
}

/// The bytes of a link, decoded and, where necessary, inflated.
fn unpack(text: &str) -> Result<Vec<u8>, LinkError> {
    if text.len() > MAX_TEXT {
        let long = text.len();
        return Err(LinkError(format!("it is {long} characters long; at most {MAX_TEXT} are read")));
    }
    let fragment = copied::fragment(text);
    let fragment = fragment.split('&').find(|part| part.starts_with('v')).unwrap_or(&fragment);
    let is_version = |word: &str| {
        word.strip_prefix('v').is_some_and(|number| {
            !number.is_empty() && number.len() <= 9 && number.bytes().all(|digit| digit.is_ascii_digit())
        })
    };
    let mut parts = fragment.splitn(3, '.');
    let (version, codec, letters) = (parts.next().unwrap_or(""), parts.next(), parts.next());
    if !is_version(version) {
        let what =
            "it is no link of Ringside: one begins with #v1. and comes from Share or from ringside link";
        return Err(LinkError(what.to_owned()));
    }
    if version != VERSION {
        return Err(LinkError(format!(
            "it is of version {}; this Ringside reads version 1, so open it with the one that made it",
            &version[1..]
        )));
    }
    let letters = letters.ok_or_else(damaged)?;
    let bytes = base64::decode(letters).map_err(|at| {
        LinkError(format!(
            "it is damaged at its character {at} after the last dot; copy the whole link, nothing before or after it"
        ))
    })?;
    match codec {
        Some("p") => Ok(bytes),
        Some("d") => miniz_oxide::inflate::decompress_to_vec_with_limit(&bytes, MAX_BYTES).map_err(|error| {
            if error.status == miniz_oxide::inflate::TINFLStatus::HasMoreOutput {
                return LinkError(format!(
                    "it unpacks to more than {MAX_BYTES} bytes; no scenario is that long"
                ));
            }
            damaged()
        }),
        _ => Err(LinkError(
            "it is packed in a way that this Ringside does not know; it reads p and d".to_owned(),
        )),
    }
}

fn damaged() -> LinkError {
    LinkError("it is damaged; copy the whole link, nothing before or after it".to_owned())
}

fn check_sum(bytes: &[u8]) -> [u8; SUM] {
    digest(bytes).to_le_bytes()
}

fn digest(bytes: &[u8]) -> u32 {
    let mut hasher = Fingerprint::default();
    hasher.write(bytes);
    let [a, b, c, d, ..] = hasher.finish().to_le_bytes();
    u32::from_le_bytes([a, b, c, d])
}

#[cfg(test)]
mod tests;
