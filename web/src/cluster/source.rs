//! The ways to open a cluster: the text of a scenario, a link, or settings as JSON.

use crate::scenarios;
use crate::state::route::Route;
use ringside_player::{Intent, Seek};
use ringside_scene::text;
use ringside_sim::share::link::Place;
use ringside_sim::{Placed, ScenarioFile};
use serde_json::{Map, Value as Json};

/// A scenario that has been opened.
#[derive(Default)]
pub(super) struct Opened {
    /// Its name, where it is a built-in one.
    pub(super) name: Option<String>,
    pub(super) scenario: ScenarioFile,
    /// The manual actions in it.
    pub(super) acts: Vec<Placed>,
    /// The indices of the manual actions whose coordinator the page has picked.
    pub(super) picked: Vec<usize>,
    /// The place in the run to begin at.
    pub(super) place: Option<Place>,
    /// Intents to send on reaching `place`: they show a request's phase, or look up a key.
    pub(super) on_arrival: Vec<Intent>,
    /// The settings to compare it with.
    pub(super) versus: Option<String>,
    /// The settings of its challenge.
    pub(super) tune: Option<String>,
}

/// The top-level keys of a scenario file. Every other setting belongs to `[cluster]`.
const OUTSIDE: [&str; 19] = [
    "ringside",
    "title",
    "about",
    "seed",
    "until",
    "data",
    "filler",
    "cluster",
    "ring",
    "network",
    "step",
    "expect",
    "lesson",
    "challenge",
    "lang",
    "callout",
    "words",
    "colours",
    "colors",
];

/// Opens a scenario's text, a link, or settings as JSON.
///
/// # Errors
/// Why the input is invalid, with the same message as the command line.
pub(super) fn open(given: &str) -> Result<Opened, String> {
    let (text, given) = (given, given.trim());
    if given.starts_with('{') {
        let settings = serde_json::from_str(given).map_err(|error| format!("this is not JSON: {error}"))?;
        // The text is generated, so its line and column numbers would mean nothing to the caller.
        let scenario = ScenarioFile::parse(&document(settings)).map_err(|error| error.message)?;
        return Ok(without_actions(scenario));
    }
    match fragment(given) {
        Some(fragment) => linked(fragment),
        None => {
            ScenarioFile::from_bytes(text.as_bytes()).map(without_actions).map_err(|error| error.to_string())
        }
    }
}

/// The part after the `#`, if the text is a link. In a scenario of one line, a `#` begins a comment instead.
pub(crate) fn fragment(text: &str) -> Option<&str> {
    let (before, fragment) = text.trim().split_once('#')?;
    // Distinguishes `key = …` from a URL: in a URL, `=` comes only after a `?`, which no key contains.
    let is_setting = before.split_once('=').is_some_and(|(key, _)| !key.contains(['?', '/']));
    let is_player_line = before.is_empty() && fragment.trim_start().starts_with(':');
    (!is_setting && !is_player_line && !text.trim().contains(['\n', '\r', '"'])).then_some(fragment)
}

fn without_actions(scenario: ScenarioFile) -> Opened {
    Opened { scenario, ..Opened::default() }
}

fn linked(fragment: &str) -> Result<Opened, String> {
    let Route { scenario: name, link, at, versus, tune, notice, phase, lookup, picked, .. } =
        Route::parse(fragment);
    if let Some(notice) = notice {
        return Err(notice);
    }
    let place = at.map(Place::Moment);
    let on_arrival =
        phase.map(|phase| Seek::Phase(phase).into()).into_iter().chain(lookup.map(Intent::TypeKey)).collect();
    if let Some(link) = link {
        let place = place.or(link.place);
        return Ok(Opened {
            name: link.name,
            scenario: link.file,
            acts: link.acts,
            picked,
            on_arrival,
            place,
            versus,
            tune,
        });
    }
    let name = name.ok_or("a link begins with #v1. or with #s= and the name of a scenario")?;
    let scenario = scenarios::open(&name).ok_or_else(|| {
        format!("there is no built-in scenario \"{}\"; the page lists them", text::clipped(&name, 40))
    })?;
    Ok(Opened { name: Some(name), scenario, acts: Vec::new(), picked, on_arrival, place, versus, tune })
}

/// The text of a scenario file with these settings.
fn document(mut settings: Map<String, Json>) -> String {
    let mut cluster = match settings.remove("cluster") {
        Some(Json::Object(cluster)) => cluster,
        Some(other) => return format!("ringside = 2\ncluster = {}", value(&other)),
        None => Map::new(),
    };
    settings.entry("ringside").or_insert(Json::from(2));
    let inside: Vec<String> =
        settings.keys().filter(|key| !OUTSIDE.contains(&key.as_str())).cloned().collect();
    for key in inside {
        let value = settings.remove(&key).unwrap_or_default();
        cluster.insert(key, value);
    }
    format!("{}[cluster]\n{}", fields(&settings), fields(&cluster))
}

/// An object as lines of TOML, without its null values.
pub(super) fn fields(object: &Map<String, Json>) -> String {
    said(object).map(|(key, value)| format!("{key} = {value}\n")).collect()
}

fn said(object: &Map<String, Json>) -> impl Iterator<Item = (String, String)> {
    object.iter().filter(|(_, of)| !of.is_null()).map(|(key, of)| (string(key), value(of)))
}

/// A value as TOML, on one line.
fn value(of: &Json) -> String {
    match of {
        Json::Object(object) => {
            let fields: Vec<String> = said(object).map(|(key, value)| format!("{key} = {value}")).collect();
            format!("{{ {} }}", fields.join(", "))
        }
        Json::Array(list) => {
            format!("[{}]", list.iter().map(value).collect::<Vec<_>>().join(", "))
        }
        Json::String(text) => string(text),
        // TOML has no null. An empty string stands for it, which is refused with an explanation wherever a value is
        // needed.
        Json::Null => string(""),
        Json::Number(_) | Json::Bool(_) => of.to_string(),
    }
}

/// A JSON string is a TOML string, except that TOML escapes U+007F.
fn string(text: &str) -> String {
    Json::from(text).to_string().replace('\u{7f}', "\\u007F")
}
