//! `lang`, `[[callout]]`, `[words]` and `[colours]`.

use super::file::tables;
use super::nodes::Nodes;
use super::{ring, schema, topology};
use crate::model::look::{self, Callout, Ground, Look, Side, Target, Words};
use crate::model::scenario::{Scenario, When};
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Item, Read, Table};
use crate::support::spelling::text::{listed, meant, quoted};
use crate::support::spelling::value::span;
use ringside_core::{Key, Time};

/// The keys of a callout that name its subject.
const TARGETS: [&str; 6] = ["node", "token", "key", "op", "client", "datacenter"];
const COLOUR: &str = "a hexadecimal colour, such as \"#d62828\"";

pub(super) fn read(document: &Table<'_>, scenario: &Scenario) -> Read<Look> {
    let mut look = Look::default();
    if let Some(item) = document.get("lang") {
        look.lang = item.string("a language tag, such as \"de\"")?.replace('_', "-");
        look::check_lang(&look.lang).map_err(|wanted| item.wanted(wanted))?;
    }
    for item in tables(document, "callout", Callout::MAX)? {
        look.callouts.push(callout(&item, scenario)?);
    }
    let words = document.get("words").map(|item| item.entries("a table: write [words]")).transpose()?;
    for (start, entry) in words.unwrap_or_default() {
        let label = Words::label(entry.name()).map_err(|why| entry.key_error(start, why))?;
        let text = entry.string("a text in quotes; \"\" hides the label")?;
        look.words.replace(label, text).map_err(|why| entry.error(why))?;
    }
    let Some(item) = document.get("colours") else { return Ok(look) };
    let colours = item.table(&names(&schema::colours()), "a table: write [colours]")?;
    let nodes =
        colours.get("nodes").map(|item| item.entries("a table such as { A = \"#d62828\" }")).transpose()?;
    for (start, entry) in nodes.unwrap_or_default() {
        let node = topology::check_known(&entry, start, "nodes", &scenario.setup)?;
        look.nodes.push((scenario.setup.name(node).to_owned(), colour(&entry, COLOUR)?));
    }
    look.ground = colours.get("ground").map(|item| ground(&item)).transpose()?;
    look.ink = colours.get("ink").map(|item| colour(&item, COLOUR)).transpose()?;
    Ok(look)
}

fn ground(item: &Item<'_>) -> Read<Ground> {
    if item.is_word("none") || item.is_word("transparent") {
        return Ok(Ground::Transparent);
    }
    colour(item, &format!("{COLOUR}, or \"none\"")).map(Ground::Colour)
}

/// `#rrggbb` or `#rgb`. Design tools often copy a colour without its `#`.
fn colour(item: &Item<'_>, wanted: &str) -> Read<u32> {
    let text = item.string(wanted)?.trim();
    let digits: Option<Vec<u32>> = text.trim_prefix('#').chars().map(|digit| digit.to_digit(16)).collect();
    match digits {
        Some(digits) if digits.len() == 6 => Ok(digits.iter().fold(0, |code, digit| code << 4 | digit)),
        Some(digits) if digits.len() == 3 => {
            Ok(digits.iter().fold(0, |code, digit| code << 8 | (digit * 0x11)))
        }
        _ => Err(item.wanted(wanted)),
    }
}

fn callout(item: &Item<'_>, scenario: &Scenario) -> Read<Callout> {
    let table =
        item.table(&names(&schema::callout()), "a table such as { node = \"A\", text = \"stale\" }")?;
    let target = match &table.present(&TARGETS)[..] {
        [subject] => target(subject, scenario)?,
        [] => {
            let keys = TARGETS.join(", ");
            return Err(table.error(format_args!(
                "a callout needs a subject: write one of {keys}, such as node = \"A\""
            )));
        }
        [first, second, ..] => {
            let first = first.spelt();
            return Err(second
                .error(format_args!("a callout has one subject, and this one has \"{first}\"; remove one")));
        }
    };
    let said = table.need("text", "\"in both quorums\"")?;
    let text = said.short_string("a text", Callout::MAX_TEXT)?.to_owned();
    if text.trim().is_empty() {
        return Err(said.wanted("a text with something to read"));
    }
    let [from, until] =
        ["from", "until"].map(|key| table.get(key).map(|item| moment(&item, scenario)).transpose());
    let (from, until) = (from?, until?);
    let is_never = match (&from, &until) {
        (Some(When::At(from)), Some(When::At(until))) => until <= from,
        _ => from.is_some() && from == until,
    };
    if let Some(item) = table.get("until").filter(|_| is_never) {
        return Err(item.error("\"until\" must be later than \"from\", or the callout would never appear"));
    }
    let side = table.get("side").map_or(Ok(Side::Left), |item| item.choice(&Side::WORDS))?;
    Ok(Callout { target, text, from, until, side })
}

fn target(item: &Item<'_>, scenario: &Scenario) -> Read<Target> {
    let (setup, operations) = (&scenario.setup, look::operations(scenario));
    if item.name() == "node" {
        return Ok(Target::Node(setup.name(Nodes::new(setup).resolve(item)?).to_owned()));
    }
    let given = item.content("a name in quotes")?;
    let (target, what, mut known): (_, _, Vec<String>) = match item.name() {
        "token" => (
            ring::given_position(item, &setup.ring_options).map(Target::Token),
            "placed token",
            setup.ring_options.tokens().map(|(_, at)| setup.ring_options.number(at)).collect(),
        ),
        "key" => {
            let keys = look::keys(scenario).map(|key| key.as_str().to_owned());
            (Some(Target::Key(Key::new(given))), "key", keys.collect())
        }
        "op" => (Some(Target::Op(given.into())), "request", operations.map(|op| op.id.clone()).collect()),
        "client" => {
            (Some(Target::Client(given.into())), "client", operations.map(|op| op.client.clone()).collect())
        }
        _ => {
            let centres = setup.centres.iter().map(|centre| centre.name.clone());
            (Some(Target::Datacenter(given.into())), "datacenter", centres.collect())
        }
    };
    target.filter(|target| target.is_in(scenario)).ok_or_else(|| {
        ringside_core::order::sort(&mut known);
        known.dedup();
        let known = known.iter().map(String::as_str);
        let hint = match meant(given, known.clone()).filter(|_| item.name() != "token") {
            Some(meant) => format!("did you mean {}?", quoted(meant)),
            None if known.len() == 0 => "this file has none".to_owned(),
            None => format!("this file has {}", listed(known)),
        };
        item.error(format_args!("there is no {what} {}; {hint}", quoted(given)))
    })
}

/// The end of the request with this id, or else a time.
fn moment(item: &Item<'_>, scenario: &Scenario) -> Read<When> {
    const WANTED: &str = "a time, such as \"20ms\", or the id of a request";
    let given = item.string(WANTED)?;
    let ids = || look::operations(scenario).map(|op| op.id.as_str());
    if ids().any(|id| id == given) {
        return Ok(When::After { op: given.to_owned(), plus: ringside_core::Span::ZERO });
    }
    span(given).map(|span| When::At(Time::ZERO + span)).map_err(|_| match meant(given, ids()) {
        Some(id) => item.wanted(format_args!("{WANTED}, such as {}", quoted(id))),
        None => item.wanted(WANTED),
    })
}
