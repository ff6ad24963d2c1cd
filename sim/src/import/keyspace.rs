//! The replication that the user states: in a `CREATE KEYSPACE` statement, or with `--rf`.

use super::status::words;
use crate::support::spelling::read::{Read, mistake};
use crate::support::spelling::text::{place, quoted, same_word};
use ringside_core::Config;
use std::str::FromStr;

/// Replication factors, parsed from `3` (in each datacenter) or `dc1=3,dc2=2`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replication {
    pub(super) named: Vec<(String, u32)>,
    /// The factor of every datacenter that is not in `named`, or of the whole cluster if `simple`.
    pub(super) others: Option<u32>,
    /// Pairs of a datacenter and a rack, for the datacenters whose replication is a list of racks instead of a number.
    pub(super) racks: Vec<(String, String)>,
    /// Whether the class is `SimpleStrategy`.
    pub(super) simple: bool,
    /// Whether these factors are a guess, because the input is also consistent with others.
    pub(super) assumed: bool,
    /// The line and column at which the statement begins in the input.
    pub(super) place: Option<(u32, u32)>,
}

const FACTOR: &str = "replication_factor";

impl FromStr for Replication {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut replication = Self::default();
        for part in text.split(',') {
            let (name, factor) = part.rsplit_once(['=', ':']).unwrap_or((FACTOR, part));
            replication.add(name.trim(), factor.trim())?;
        }
        Ok(replication)
    }
}

impl Replication {
    fn add(&mut self, name: &str, factor: &str) -> Result<(), String> {
        if factor.contains('/') {
            return Err(format!(
                "transient replication ({}) is not modelled; write a number",
                quoted(factor)
            ));
        }
        let number = factor.parse().ok().filter(|number| *number <= Config::MAX_N);
        let number = number.ok_or_else(|| {
            format!("{} is not a replication factor from 0 to {}", quoted(factor), Config::MAX_N)
        })?;
        let mut earlier = self.of(name);
        if same_word(name, FACTOR) {
            earlier = self.others.replace(number);
        } else {
            self.named.push((name.to_owned(), number));
        }
        earlier.map_or(Ok(()), |_| Err(format!("{} is given twice", quoted(name))))
    }

    pub(super) fn of(&self, datacenter: &str) -> Option<u32> {
        self.named.iter().find(|(name, _)| name == datacenter).map(|(_, factor)| *factor)
    }

    pub(super) const fn has_factors(&self) -> bool {
        !self.named.is_empty() || self.others.is_some()
    }

    /// Whether the datacenter has a list of racks without this one.
    pub(super) fn excludes(&self, datacenter: &str, rack: &str) -> bool {
        let listed = || self.racks.iter().filter(|(name, _)| name == datacenter);
        listed().next().is_some() && !listed().any(|(_, name)| name == rack)
    }

    /// Reads the `replication` map of a statement. Text between its entries, such as the prefix of a line, is skipped.
    fn of_statement(statement: &str) -> Result<Self, String> {
        const SHAPE: &str =
            "this keyspace needs a map such as {'class': 'NetworkTopologyStrategy', 'dc1': 3}";
        let map = replication_map(statement).ok_or(SHAPE)?.replace(['‘', '’'], "'").replace(['“', '”'], "\"");
        let quote = if map.contains('\'') { '\'' } else { '"' };
        let (mut replication, mut rest) = (Self::default(), map.as_str());
        while let Some((_, entry)) = rest.split_once(quote) {
            let (name, after) = entry.split_once(quote).ok_or(SHAPE)?;
            let after = after.trim_start().strip_prefix(':').ok_or(SHAPE)?.trim_start();
            let value;
            if after.starts_with('[') {
                (value, rest) = after.split_once(']').ok_or(SHAPE)?;
                replication.add_racks(name, value, quote)?;
            } else {
                let after = after.trim_start_matches(quote);
                (value, rest) =
                    after.split_once([quote, '"', '\\', '\u{1b}', ',', ' ', '\n']).unwrap_or((after, ""));
                replication.add_option(name, value.trim())?;
            }
            if replication.named.len() > crate::model::setup::Setup::MAX_NODES as usize {
                return Err("this keyspace names more than 1,024 datacenters".to_owned());
            }
        }
        // ScyllaDB allows a map without factors. But an entry that was skipped because it lacks quotes must be an error, and not
        // be taken for such a map.
        if !replication.has_factors() && (replication.simple || rest.contains(':')) {
            return Err(SHAPE.to_owned());
        }
        Ok(replication)
    }

    fn add_option(&mut self, name: &str, value: &str) -> Result<(), String> {
        if !same_word(name, "class") {
            return self.add(name, value);
        }
        let class = value.rsplit('.').next().unwrap_or(value);
        self.simple = same_word(class, "SimpleStrategy");
        if self.simple || same_word(class, "NetworkTopologyStrategy") {
            return Ok(());
        }
        Err(format!("{} is not modelled; use NetworkTopologyStrategy or SimpleStrategy", quoted(class)))
    }

    /// Reads ScyllaDB's list of racks, such as `['r1', 'r2'` (without its closing bracket): one replica in each of these racks.
    fn add_racks(&mut self, datacenter: &str, list: &str, quote: char) -> Result<(), String> {
        let racks: Vec<&str> = list.split(quote).skip(1).step_by(2).collect();
        self.add(datacenter, &racks.len().to_string())?;
        let repeats = (0..racks.len()).any(|at| racks[..at].contains(&racks[at]));
        if repeats || racks.is_empty() && list.contains(char::is_alphanumeric) {
            return Err(format!(
                "{} needs a list of distinct racks, such as ['r1', 'r2']",
                quoted(datacenter)
            ));
        }
        self.racks.extend(racks.into_iter().map(|rack| (datacenter.to_owned(), rack.to_owned())));
        Ok(())
    }
}

/// The text between the braces of the `replication` option, which need not be the first.
fn replication_map(statement: &str) -> Option<&str> {
    const OPTION: &str = "replication";
    let lower = statement.to_ascii_lowercase();
    let mut values = lower.match_indices(OPTION).map(|(at, _)| statement[at + OPTION.len()..].trim_start());
    let value = values.find(|value| value.starts_with(['=', '{']))?;
    Some(value.split_once('{')?.1.split_once('}')?.0)
}

/// A `CREATE KEYSPACE` or `ALTER KEYSPACE` statement about replication, with the text up to the next one.
struct Statement<'t> {
    /// The name of the keyspace, in lower case.
    keyspace: &'t str,
    start: usize,
    end: usize,
}

/// The replication of the keyspace that `nodetool status` was asked about. If it was asked about none, that of the first
/// one that is not Cassandra's own.
pub(super) fn find(text: &str, assumptions: &mut Vec<String>) -> Read<Option<Replication>> {
    let lower = text.to_ascii_lowercase();
    let statements = statements(&lower);
    let asked = lower.lines().find_map(|line| asked_keyspace(line, &statements));
    let is_users = |name: &&str| !name.starts_with("system");
    // `statements` is in reverse order, and `max_by_key` returns the last maximum. So this picks the first user keyspace in the
    // text, or else the first system keyspace; `find` below then picks its last statement.
    let name = asked.or_else(|| statements.iter().map(|statement| statement.keyspace).max_by_key(is_users));
    let Some(name) = name else { return Ok(None) };
    let Some(chosen) = statements.iter().find(|statement| statement.keyspace == name) else {
        let name = quoted(name);
        assumptions.push(format!("The command names the keyspace {name}, whose replication was not pasted."));
        return Ok(None);
    };
    let read = |statement: &Statement<'_>| Replication::of_statement(&text[statement.start..statement.end]);
    let replication = read(chosen).map_err(|why| mistake(text, chosen.start, why))?;
    let mut others = statements.iter().filter(|statement| statement.keyspace != name).peekable();
    if others.peek().is_some() {
        assumptions.push(format!("Of several keyspaces, {} is used.", quoted(name)));
    }
    let assumed = asked.is_none()
        && others.any(|other| is_users(&other.keyspace) && read(other).as_ref() != Ok(&replication));
    Ok(Some(Replication { assumed, place: Some(place(text.as_bytes(), chosen.start)), ..replication }))
}

/// All keyspace statements about replication in the lower-cased text, from the last to the first.
fn statements(lower: &str) -> Vec<Statement<'_>> {
    let (mut statements, mut end) = (Vec::new(), lower.len());
    for (at, _) in lower.rmatch_indices("keyspace") {
        let before = lower[..at].trim_end();
        let Some(before) = before.strip_suffix("create").or_else(|| before.strip_suffix("alter")) else {
            continue;
        };
        let statement = &lower[at..end];
        if let [_, "if", "not", "exists", keyspace, ..] | [_, keyspace, ..] = words(statement)[..]
            && statement.contains("replication")
        {
            statements.push(Statement { keyspace, start: before.len(), end });
        }
        end = at;
    }
    statements
}

/// The keyspace in `nodetool [OPTIONS] status [OPTIONS] KEYSPACE [TABLE]`, unless the line is a sentence about the command.
fn asked_keyspace<'t>(line: &'t str, pasted: &[Statement<'_>]) -> Option<&'t str> {
    const OPTIONS_WITH_VALUE: &str =
        "-h --host -p --port -u --username -pw --password -pwf --password-file -s --sort -o --order";
    const PROSE: &str = "output outputs result results command shows says gives reports returns prints is below here from on of for";
    let is_among = |word: &str, list: &str| list.split(' ').any(|listed| listed == word);
    let after = line
        .split("nodetool")
        .skip(1)
        .find_map(|rest| rest.split_once(" status")?.1.strip_prefix(char::is_whitespace))?;
    let mut words =
        words(after.split(['|', '>', '&', ';', '#', '`', ',', '\\', '\u{1b}']).next()?).into_iter();
    let mut arguments = Vec::new();
    while let Some(word) = words.next() {
        if is_among(word, OPTIONS_WITH_VALUE) {
            words.next();
        } else if !word.starts_with('-') {
            arguments.push(word);
        }
    }
    let name = arguments.first()?.split(['.', ':']).next()?;
    let is_name = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let is_command = arguments.len() <= 2 && is_name && !is_among(name, PROSE);
    (is_command || pasted.iter().any(|statement| statement.keyspace == name)).then_some(name)
}
