//! `[[expect]]`: what must be true of a run.

use super::action::{self, Scope};
use super::schema;
use crate::model::challenge::Challenge;
use crate::model::claim::{Claim, Verdict};
use crate::model::references::{Hinted, OpOutcome};
use crate::model::scenario::{Expectation, Expected};
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Item, Read, Table};
use crate::support::spelling::text::{listed, meant, quoted, same_word};
use ringside_core::order::{by_number, sort};

/// The most expectations of a scenario.
pub(crate) const MAX_EXPECTATIONS: usize = 10_000;

/// The possible subjects of an expectation, each with the keys that go with it.
const SUBJECTS: [(&str, &[&str]); 4] = [
    ("op", &["outcome", "values", "replies", "hinted"]),
    ("property", &["verdict"]),
    ("key", &["node", "values"]),
    ("hints", &[]),
];

/// Reads one expectation.
pub(super) fn expectation(item: &Item<'_>, known: &Scope<'_>) -> Read<Expectation> {
    let keys = names(&schema::expectation());
    let table = item.table(&keys, "tables: write [[expect]] above each")?;
    let what = expected(&table, &keys, known)?;
    let at = table.get("at").map(|item| item.time()).transpose()?;
    Ok(Expectation { at, what })
}

/// Reads an expectation without a time of its own: its context says when it is checked.
pub(super) fn untimed(item: &Item<'_>, known: &Scope<'_>) -> Read<Expected> {
    let keys = names(&schema::expected());
    let table = item.table(&keys, "a table such as { op = \"r1\", values = [\"milk\"] }")?;
    expected(&table, &keys, known)
}

/// Reads the expectations of one need of a challenge. Its `op` may list several requests, and a `property` without a `verdict` is
/// expected to hold.
pub(super) fn of_need(table: &Table<'_>, known: &Scope<'_>) -> Read<Vec<Expectation>> {
    const WANTED: &str = "an operation's id, or a list of 1 to 12";
    let keys = names(&schema::expectation());
    let (subject, at) = (subject(table, &keys)?, table.get("at").map(|item| item.time()).transpose()?);
    let all = match subject.name() {
        "op" if !subject.is_text() => {
            let ops = subject.list(WANTED)?;
            if !(1..=Challenge::MAX_NEEDS).contains(&ops.len()) {
                return Err(subject.error(format_args!("\"op\" must be {WANTED}")));
            }
            ops.iter().map(|op| operation(table, op, known)).collect::<Read<_>>()?
        }
        "property" if table.get("verdict").is_none() => {
            vec![Expected::Claim { claim: property(&subject)?, verdict: Verdict::Holds }]
        }
        _ => vec![expected(table, &keys, known)?],
    };
    Ok(all.into_iter().map(|what| Expectation { at, what }).collect())
}

/// Reads what is expected from a table that may have these keys.
fn expected(table: &Table<'_>, keys: &[&'static str], known: &Scope<'_>) -> Read<Expected> {
    let subject = subject(table, keys)?;
    match subject.name() {
        "op" => operation(table, &subject, known),
        "property" => claim(table, &subject),
        "key" => stored(table, &subject, known),
        _ => Ok(Expected::Hints(subject.number(0..=u64::from(u32::MAX))?)),
    }
}

/// The subject of an expectation. Refuses a second subject, and keys that do not go with the first.
fn subject<'t>(table: &Table<'t>, keys: &[&'static str]) -> Read<Item<'t>> {
    let names = SUBJECTS.map(|(name, _)| name);
    let subject = match table.present(&names)[..] {
        [subject] => subject,
        [] => {
            return Err(table.error(
                "this expectation has no subject: give it \"op\", or \"property\", or \"key\" and \"node\", or \"hints\"",
            ));
        }
        [first, second, ..] => {
            let (first, name) = (first.spelt(), second.spelt());
            return Err(second.error(format_args!(
                "an expectation has one subject, and this one has both \"{first}\" and \"{name}\": give each a \
                 table of its own"
            )));
        }
    };
    let name = subject.name();
    let goes_with = SUBJECTS.iter().find(|(subject, _)| *subject == name).map_or(&[][..], |(_, keys)| *keys);
    let fits = |key: &str| key == "at" || goes_with.contains(&key);
    let strays = |item: &&Item<'_>| item.name() != name && !fits(item.name());
    if let Some(stray) = table.present(keys).iter().find(strays) {
        let fitting: Vec<&str> = keys.iter().copied().filter(|key| fits(key)).collect();
        let allowed = if fitting.is_empty() {
            "no other key does".to_owned()
        } else {
            format!("allowed keys are: {}", listed(fitting.into_iter()))
        };
        let (key, subject) = (stray.spelt(), subject.spelt());
        return Err(stray.error(format_args!("\"{key}\" does not go with \"{subject}\"; {allowed}")));
    }
    Ok(subject)
}

fn operation(table: &Table<'_>, subject: &Item<'_>, known: &Scope<'_>) -> Read<Expected> {
    let (id, kind) = known.ops.resolve(subject)?;
    let outcomes = OpOutcome::ALL.map(|outcome| (outcome.name(), outcome));
    let outcome = table.get("outcome").map(|item| item.choice(&outcomes)).transpose()?;
    let values = match table.get("values") {
        Some(item) => {
            if let Some(kind) = kind.filter(|kind| *kind != "get") {
                let id = quoted(&id);
                return Err(item.error(format_args!("{id} is a {kind}; only a get returns values")));
            }
            Some(values(&item)?)
        }
        None => None,
    };
    let replies =
        table.get("replies").map(|item| known.nodes.resolve_all(&item, "a list of nodes, such as [\"A\"]"));
    let replies = replies.transpose()?;
    let hinted = table.get("hinted").map(|item| hinted(&item, known)).transpose()?;
    if let (Some(item), Some([_, ..]), Some("get")) = (table.get("hinted"), hinted.as_deref(), kind) {
        return Err(item.error(format_args!("{} is a get; only puts and deletes leave hints", quoted(&id))));
    }
    if outcome.is_none() && values.is_none() && replies.is_none() && hinted.is_none() {
        return Err(table.error("this expects nothing of the operation: add, for example, outcome = \"ok\""));
    }
    Ok(Expected::Operation { id, outcome, values, replies, hinted })
}

/// The expected hints, each with holder and owner, sorted.
fn hinted(item: &Item<'_>, known: &Scope<'_>) -> Read<Vec<Hinted>> {
    const WANTED: &str = "a list such as [{ holder = \"D\", owner = \"B\" }], or [] for none";
    let mut hints = Vec::new();
    for element in item.list(WANTED)? {
        let table =
            element.table(&names(&schema::hinted()), "a table such as { holder = \"D\", owner = \"B\" }")?;
        let [holder, owner] = table.need_all([("holder", "\"D\""), ("owner", "\"B\"")])?;
        hints.push(Hinted { holder: known.nodes.resolve(&holder)?, owner: known.nodes.resolve(&owner)? });
    }
    by_number(&mut hints, |hint| u64::from(hint.holder.0) << 32 | u64::from(hint.owner.0));
    hints.dedup();
    Ok(hints)
}

fn claim(table: &Table<'_>, subject: &Item<'_>) -> Read<Expected> {
    let (claim, verdicts) = (property(subject)?, Verdict::ALL.map(|verdict| (verdict.word(), verdict)));
    Ok(Expected::Claim { claim, verdict: table.need("verdict", "\"holds\"")?.choice(&verdicts)? })
}

fn property(subject: &Item<'_>) -> Read<Claim> {
    let text = subject.string("a property, such as \"linearizable\"")?;
    let Some(claim) = Claim::ALL.into_iter().find(|claim| same_word(text, claim.name())) else {
        let names = || Claim::ALL.into_iter().map(Claim::name);
        let hint = meant(text, names()).map(|name| format!("; did you mean \"{name}\"?")).unwrap_or_default();
        let all = listed(names().collect::<Vec<_>>().into_iter());
        return Err(subject
            .error(format_args!("there is no property {}; the properties are {all}{hint}", quoted(text))));
    };
    Ok(claim)
}

fn stored(table: &Table<'_>, subject: &Item<'_>, known: &Scope<'_>) -> Read<Expected> {
    let key = action::key(subject)?;
    let [node, held] = table.need_all([("node", "\"A\""), ("values", "[\"milk\"]")])?;
    Ok(Expected::Stored { key, node: known.nodes.resolve(&node)?, values: values(&held)? })
}

/// Reads the expected values and sorts them. Duplicates are kept, since two clients may write the same value.
fn values(item: &Item<'_>) -> Read<Vec<String>> {
    let wanted = "a list of texts, such as [\"milk\"], or [] for none";
    let elements = item.list(wanted)?;
    let mut values: Vec<&str> =
        elements.iter().map(|element| element.content("a text")).collect::<Read<_>>()?;
    sort(&mut values);
    Ok(values.into_iter().map(str::to_owned).collect())
}
