//! Share links: `#v1.<codec>.<base64url>`, the part of an address behind its `#`, which no server sees.
//!
//! A link carries a scenario, the acts by hand, the viewer's place in the run, and the view. A built-in scenario is
//! carried as its name and its changes, provided that only settings differ, or steps or expectations are removed.
//!
//! The bytes are `LinkBytes` and a checksum of four bytes, which reveals damage. Codec `p` holds them as they are, `d`
//! holds them deflated (RFC 1951); a writer takes the shorter one.

use super::base64;
use super::code::{Code, Reader, fields, variants};
use super::{Damaged, MAX_BYTES, copied, limits, read};
use crate::lesson::Lesson;
use crate::recording::Placed;
use crate::scenario::{BUILTIN, Expectation, Scenario, Step, builtin};
use crate::setup::Setup;
use ringside_core::hash::Fingerprint;
use ringside_core::order::inserted;
use ringside_core::{Span, Time};
use std::collections::BTreeMap;
use std::fmt;
use std::hash::Hasher;

/// The content of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The name of the built-in scenario that this one began as, if any.
    pub name: Option<String>,
    /// The scenario.
    pub scenario: Scenario,
    /// The acts by hand, in order.
    pub acts: Vec<Placed>,
    /// The viewer's place in the run; `None` for the place at which a page opens a scenario.
    pub place: Option<Place>,
    /// The view; `None` for the one that a page shows first.
    pub view: Option<View>,
}

/// A place in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// After so many events.
    Event(u64),
    /// At this moment.
    Moment(Time),
}

/// A view of a run. The page ignores it. It stays because links of version 1 have a place for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// `ring`
    Ring,
    /// `spacetime`
    Spacetime,
    /// `merkle`
    Merkle,
    /// `members`
    Members,
    /// `versions`
    Versions,
    /// `both`: ring and space-time diagram.
    Both,
}

/// The reason why a text is no link, as a clause that also says what would be right.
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
    view: Option<View>,
}

/// A scenario by name, or as a whole.
enum What {
    Whole(Option<String>, Scenario),
    /// A whole scenario with its lesson.
    Taught(Option<String>, Scenario, Lesson),
    Changed(Changed),
}

/// A built-in scenario and what was changed in it.
struct Changed {
    name: String,
    /// The fingerprint of everything that its run depends on. It shows whether the built-in scenario has changed since.
    version: u32,
    setup: Option<Setup>,
    until: Option<Option<Span>>,
    /// The indices of the steps that are kept; `None` if all are.
    steps: Option<Vec<u32>>,
    /// Whether its expectations are kept.
    expectations: bool,
}

fields! {
    LinkBytes { what, acts, place, view }
    Changed { name, version, setup, until, steps, expectations }
}

variants! {
    What { 0 => Whole(name, scenario), 1 => Changed(changed), 2 => Taught(name, scenario, lesson) }
    Place { 0 => Event(event), 1 => Moment(time) }
    View { 0 => Ring, 1 => Spacetime, 2 => Merkle, 3 => Members, 4 => Versions, 5 => Both }
}

impl View {
    /// Every view.
    pub const ALL: [Self; 6] =
        [Self::Ring, Self::Spacetime, Self::Merkle, Self::Members, Self::Versions, Self::Both];

    /// Its name in links and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ring => "ring",
            Self::Spacetime => "spacetime",
            Self::Merkle => "merkle",
            Self::Members => "members",
            Self::Versions => "versions",
            Self::Both => "both",
        }
    }
}

impl Link {
    /// Some chats and mail programs cut addresses of more characters than this.
    pub const LONG: usize = 2_000;

    /// A link to a scenario alone, without acts, place or view. A built-in scenario is linked by its name.
    #[must_use]
    pub fn to(scenario: Scenario) -> Self {
        // Parsing every file takes 30 ms in a browser. No built-in title has escapes, so its file contains it.
        let same = |file: &str| {
            file.contains(&scenario.title) && Scenario::parse(file).is_ok_and(|known| known == scenario)
        };
        let name = BUILTIN.iter().find(|(_, file)| same(file)).map(|(name, _)| (*name).to_owned());
        Self { name, scenario, ..Self::default() }
    }

    /// The link, `#v1.…`: characters that an address may have behind its `#`.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.to_text_with(|name| Scenario::parse(builtin(name)?).ok())
    }

    /// As [`Link::to_text`], for callers that have already parsed the built-in scenarios: `known` returns them by name.
    #[must_use]
    pub fn to_text_with(&self, known: impl FnOnce(&str) -> Option<Scenario>) -> String {
        let changed =
            self.name.as_deref().and_then(|name| Changed::between(name, &known(name)?, &self.scenario));
        let what = match changed {
            Some(changed) => What::Changed(changed),
            None => match &self.scenario.lesson {
                Some(lesson) => What::Taught(self.name.clone(), self.scenario.clone(), lesson.clone()),
                None => What::Whole(self.name.clone(), self.scenario.clone()),
            },
        };
        let mut bytes = Vec::new();
        LinkBytes { what, acts: self.acts.clone(), place: self.place, view: self.view }.write(&mut bytes);
        let sum = check_sum(&bytes);
        bytes.extend(sum);
        let packed = miniz_oxide::deflate::compress_to_vec(&bytes, LEVEL);
        let (codec, bytes) = if packed.len() < bytes.len() { ("d", packed) } else { ("p", bytes) };
        format!("#{VERSION}.{codec}.{}", base64::encode(&bytes))
    }

    /// Reads a link, `#v1.…`. The `#` may be missing, an address may stand before it, and characters that chats and
    /// mails add are ignored.
    ///
    /// # Errors
    /// The link is damaged, of another version, too long, or past a limit of scenario files; or its built-in scenario
    /// does not exist or has changed.
    pub fn parse(text: &str) -> Result<Self, LinkError> {
        Self::parse_with(text, |name| Scenario::parse(builtin(name)?).ok())
    }

    /// As [`Link::parse`], for callers that have already parsed the built-in scenarios: `known` returns them by name.
    ///
    /// # Errors
    /// As [`Link::parse`].
    pub fn parse_with(text: &str, known: impl FnOnce(&str) -> Option<Scenario>) -> Result<Self, LinkError> {
        let bytes = unpack(text)?;
        let sum = bytes.len().checked_sub(SUM).ok_or_else(damaged)?;
        let (bytes, sum) = bytes.split_at(sum);
        if sum != check_sum(bytes) {
            return Err(damaged());
        }
        let spoilt = |error: Damaged| LinkError(format!("it holds no scenario that can be run: {error}"));
        let LinkBytes { what, acts, place, view } = read(bytes).map_err(spoilt)?;
        let (name, scenario) = match what {
            What::Whole(name, scenario) => (name, scenario),
            What::Taught(name, scenario, lesson) => (name, Scenario { lesson: Some(lesson), ..scenario }),
            What::Changed(changed) => {
                let base = known(&changed.name);
                (Some(changed.name.clone()), changed.apply(base)?)
            }
        };
        limits::check(&scenario).map_err(spoilt)?;
        limits::check_acts(&acts, &scenario)
            .map_err(|error| LinkError(format!("it is damaged, or not made by Ringside ({error})")))?;
        Ok(Self { name, scenario, acts, place, view })
    }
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
    fingerprint(bytes).to_le_bytes()
}

fn fingerprint(bytes: &[u8]) -> u32 {
    let mut hasher = Fingerprint::default();
    hasher.write(bytes);
    let [a, b, c, d, ..] = hasher.finish().to_le_bytes();
    u32::from_le_bytes([a, b, c, d])
}

impl Changed {
    /// The changes that turn the built-in scenario `base` into `scenario`. `None` where more differs than settings and
    /// removed steps or expectations.
    fn between(name: &str, base: &Scenario, scenario: &Scenario) -> Option<Self> {
        let Scenario { title, about, setup, until, steps, expectations, lesson } = scenario;
        if (title, about, lesson) != (&base.title, &base.about, &base.lesson) {
            return None;
        }
        let kept_expectations = *expectations == base.expectations;
        if !kept_expectations && !expectations.is_empty() {
            return None;
        }
        Some(Self {
            name: name.to_owned(),
            version: version_of(base),
            setup: (*setup != base.setup).then(|| setup.clone()),
            until: (*until != base.until).then_some(*until),
            steps: if *steps == base.steps { None } else { Some(kept(&base.steps, steps)?) },
            expectations: kept_expectations,
        })
    }

    /// Applies the changes to the built-in scenario. Fails where it does not exist or has changed.
    fn apply(self, base: Option<Scenario>) -> Result<Scenario, LinkError> {
        let name: String = self.name.chars().take(40).flat_map(char::escape_debug).collect();
        let Some(mut scenario) = base else {
            return Err(LinkError(format!(
                "it begins with the built-in scenario “{name}”, which this Ringside does not have; open it with the one \
                 that made it"
            )));
        };
        if version_of(&scenario) != self.version {
            return Err(LinkError(format!(
                "the built-in scenario “{name}” has changed since it was made; open #s={name} for the present one"
            )));
        }
        if let Some(setup) = self.setup {
            scenario.setup = setup;
        }
        if let Some(until) = self.until {
            scenario.until = until;
        }
        if let Some(kept) = self.steps {
            let mut steps: BTreeMap<u32, Step> = inserted((0..).zip(scenario.steps));
            let taken = kept.iter().map(|at| steps.remove(at)).collect::<Option<Vec<Step>>>();
            scenario.steps = taken.ok_or_else(damaged)?;
        }
        if !self.expectations {
            scenario.expectations = Vec::<Expectation>::new();
        }
        Ok(scenario)
    }
}

/// The indices of `steps` in `base`; `None` unless they are a subsequence of it.
fn kept(base: &[Step], steps: &[Step]) -> Option<Vec<u32>> {
    let mut numbered = (0_u32..).zip(base);
    steps.iter().map(|step| numbered.find(|(_, known)| *known == step).map(|(at, _)| at)).collect()
}

/// The fingerprint of everything that a run depends on. Texts, expectations and the lesson are left out.
fn version_of(scenario: &Scenario) -> u32 {
    let silent = |step: &Step| Step { say: None, ..step.clone() };
    let bare = Scenario {
        setup: scenario.setup.clone(),
        until: scenario.until,
        steps: scenario.steps.iter().map(silent).collect(),
        ..Scenario::default()
    };
    let mut bytes = Vec::new();
    bare.write(&mut bytes);
    fingerprint(&bytes)
}

#[cfg(test)]
mod tests;
