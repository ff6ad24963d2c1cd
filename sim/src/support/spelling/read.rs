//! Reads a TOML document key by key. Every value knows its key and its place, and every table refuses unknown keys.

use super::ScenarioError;
use super::aliases::{foreign_key, means, not_modelled, spellings, synonym};
use super::text::{listed, meant, place, quoted, same_word};
use crate::support::lists::list;
use ringside_core::order::by_number;
use std::fmt::Display;
use std::ops::RangeInclusive;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The result of reading something from a scenario file.
pub(crate) type Read<T> = Result<T, ScenarioError>;

/// Top-level keys that authors add at the end of a file, where TOML puts them into its last table.
const OFTEN_APPENDED: [&str; 8] = ["title", "about", "seed", "until", "data", "filler", "step", "expect"];

/// A value and its key.
#[derive(Clone, Copy)]
pub(crate) struct Item<'t> {
    text: &'t str,
    name: &'t str,
    /// The alias that the file uses for the key, or else the key.
    spelt: &'t str,
    /// Whether the value is an element of the list at that key.
    of_list: bool,
    start: usize,
    value: &'t DeValue<'t>,
}

/// A table whose keys are all known ones.
#[derive(Clone, Copy)]
pub(crate) struct Table<'t> {
    text: &'t str,
    name: &'t str,
    start: usize,
    entries: &'t DeTable<'t>,
}

/// A mistake at a byte offset.
pub(crate) fn mistake(text: &str, offset: usize, message: impl Display) -> ScenarioError {
    ScenarioError { place: Some(place(text.as_bytes(), offset)), message: message.to_string() }
}

impl<'t> Item<'t> {
    /// The key of the value.
    pub(crate) const fn name(&self) -> &'t str {
        self.name
    }

    /// The key as the file spells it, for error messages.
    pub(crate) const fn spelt(&self) -> &'t str {
        self.spelt
    }

    /// The byte at which the value begins, for sorting in file order.
    pub(crate) const fn start(&self) -> usize {
        self.start
    }

    /// An error that points to this value.
    pub(crate) fn error(&self, message: impl Display) -> ScenarioError {
        mistake(self.text, self.start, message)
    }

    /// An error that points to this value's key, which begins at byte `start`.
    pub(crate) fn key_error(&self, start: usize, message: impl Display) -> ScenarioError {
        mistake(self.text, start, message)
    }

    /// An error saying that this value must be `wanted`, and what was found instead.
    pub(crate) fn wanted(&self, wanted: impl Display) -> ScenarioError {
        let each = if self.of_list { "each of " } else { "" };
        self.error(format_args!("{each}\"{}\" must be {wanted}, not {}", self.spelt, found(self.value)))
    }

    /// The value as a string. `wanted` describes the expected value in the error.
    pub(crate) fn string(&self, wanted: impl Display) -> Read<&'t str> {
        self.value.as_str().ok_or_else(|| self.wanted(wanted))
    }

    /// A key or a value of the store: a string, or a number taken exactly as typed, so that `1.50` differs from `1.5`.
    pub(crate) fn content(&self, wanted: impl Display) -> Read<&'t str> {
        if !matches!(self.value, DeValue::Integer(_) | DeValue::Float(_)) {
            return self.string(wanted);
        }
        let is_its = |letter: char| letter.is_ascii_alphanumeric() || "+-._".contains(letter);
        Ok(self.text[self.start..].split(|letter| !is_its(letter)).next().unwrap_or_default())
    }

    /// The name of a node: a text, or a whole number, which stands for its digits.
    pub(crate) fn node_name(&self, wanted: impl Display) -> Read<&'t str> {
        let name = self.content(wanted)?;
        if self.is_text() || name.bytes().all(|byte| byte.is_ascii_digit()) {
            return Ok(name);
        }
        Err(self.error(format_args!("as a node's name, this number needs quotes: write {}", quoted(name))))
    }

    /// The name of a node, of at most `limit` bytes.
    pub(crate) fn short_node_name(&self, limit: usize) -> Read<&'t str> {
        self.within(self.node_name("a node's name")?, limit)
    }

    /// A key or a value of the store, of at most `limit` bytes.
    pub(crate) fn short_content(&self, wanted: impl Display, limit: usize) -> Read<&'t str> {
        self.within(self.content(wanted)?, limit)
    }

    /// A text of at most `limit` bytes.
    pub(crate) fn short_string(&self, wanted: impl Display, limit: usize) -> Read<&'t str> {
        self.within(self.string(wanted)?, limit)
    }

    fn within(&self, text: &'t str, limit: usize) -> Read<&'t str> {
        if text.len() > limit {
            let size = |bytes: usize| grouped(u64::try_from(bytes).unwrap_or(u64::MAX));
            let (name, long, limit) = (self.name, size(text.len()), size(limit));
            return Err(
                self.error(format_args!("\"{name}\" is {long} bytes long; at most {limit} are allowed"))
            );
        }
        Ok(text)
    }

    /// The name of an operation or a client: some visible text, at most 256 bytes.
    pub(crate) fn label(&self) -> Read<&'t str> {
        let text = self.short_string("a name, such as \"w1\"", 256)?;
        if text.is_empty() || text.chars().any(char::is_control) {
            return Err(self.wanted("a name without control characters, such as \"w1\""));
        }
        Ok(text)
    }

    /// A whole number within bounds, with or without quotes.
    pub(crate) fn number(&self, bounds: RangeInclusive<u64>) -> Read<u64> {
        let parsed = self
            .value
            .as_integer()
            .and_then(|number| u64::from_str_radix(number.as_str(), number.radix()).ok())
            .or_else(|| self.value.as_str()?.trim().parse().ok());
        parsed.filter(|number| bounds.contains(number)).ok_or_else(|| {
            self.wanted(format_args!(
                "a whole number from {} to {}",
                grouped(*bounds.start()),
                grouped(*bounds.end())
            ))
        })
    }

    /// A whole number from 1 to `most`.
    pub(crate) fn count(&self, most: u32) -> Read<u32> {
        let number = self.number(1..=u64::from(most))?;
        Ok(u32::try_from(number).expect("at most `most`"))
    }

    /// A whole number from 0 to `most`.
    pub(crate) fn count_or_none(&self, most: u32) -> Read<u32> {
        let number = self.number(0..=u64::from(most))?;
        Ok(u32::try_from(number).expect("at most `most`"))
    }

    /// A decimal number as it is written, or a text that may hold one; `None` for any other value.
    pub(crate) fn digits(&self) -> Option<&'t str> {
        if let DeValue::Float(number) = self.value {
            return Some(number.as_str());
        }
        let whole = self.value.as_integer().filter(|number| number.radix() == 10);
        whole.map(|number| number.as_str()).or_else(|| self.value.as_str().map(str::trim))
    }

    /// Whether it is a whole number, with or without quotes.
    pub(crate) fn is_number(&self) -> bool {
        self.value.is_integer() || self.value.as_str().is_some_and(|text| text.trim().parse::<u64>().is_ok())
    }

    /// Whether it is this word, or an alias of it.
    pub(crate) fn is_word(&self, word: &'static str) -> bool {
        self.value.as_str().is_some_and(|text| means(text, word))
    }

    /// Whether it is a list.
    pub(crate) const fn is_list(&self) -> bool {
        matches!(self.value, DeValue::Array(_))
    }

    /// Whether it is a text.
    pub(crate) const fn is_text(&self) -> bool {
        matches!(self.value, DeValue::String(_))
    }

    /// Whether it is a table.
    pub(crate) const fn is_table(&self) -> bool {
        matches!(self.value, DeValue::Table(_))
    }

    /// `true` or `false`.
    pub(crate) fn boolean(&self) -> Read<bool> {
        self.value.as_bool().ok_or_else(|| self.wanted("true or false"))
    }

    /// Accepts `true` and nothing else.
    pub(crate) fn only_true(&self) -> Read<()> {
        if self.value.as_bool() == Some(true) { Ok(()) } else { Err(self.wanted("true")) }
    }

    /// Reads one of the given words and returns what it stands for.
    pub(crate) fn choice<T: Copy>(&self, choices: &[(&'static str, T)]) -> Read<T> {
        let words: Vec<&'static str> = choices.iter().map(|(word, _)| *word).collect();
        Ok(choices[self.index_among(&words)?].1)
    }

    /// The part of [`Item::choice`] that is not compiled again for each type.
    fn index_among(&self, words: &[&'static str]) -> Read<usize> {
        let words = || words.iter().copied();
        let all = || words().map(|word| format!("\"{word}\"")).collect::<Vec<_>>().join(" or ");
        let text = self.string(all())?;
        if let Some(index) = words().position(|word| means(text, word)) {
            return Ok(index);
        }
        if let Some(message) = not_modelled(text) {
            return Err(self.error(message));
        }
        let hint = meant(text, words()).map(|word| format!("; did you mean \"{word}\"?")).unwrap_or_default();
        let name = self.spelt;
        Err(self.error(format_args!("\"{name}\" must be {}, not {}{hint}", all(), quoted(text))))
    }

    /// The elements of a list.
    pub(crate) fn list(&self, wanted: impl Display) -> Read<Vec<Self>> {
        let elements = self.value.as_array().ok_or_else(|| self.wanted(wanted))?;
        let element = |value: &'t Spanned<DeValue<'t>>| Self {
            of_list: true,
            start: value.span().start,
            value: value.get_ref(),
            ..*self
        };
        Ok(elements.iter().map(element).collect())
    }

    /// The values of a table with arbitrary keys, in file order, each with the byte at which its key begins.
    pub(crate) fn entries(&self, wanted: impl Display) -> Read<Vec<(usize, Self)>> {
        let entries = self.value.as_table().ok_or_else(|| self.wanted(wanted))?;
        let table = Table { text: self.text, name: self.name, start: self.start, entries };
        let keys = table.unknown(&[]);
        Ok(keys.filter_map(|(start, key)| Some((start, table.free(key)?))).collect())
    }

    /// The value as a table that has no keys other than `keys`. `wanted` describes the table if the value is of another type.
    pub(crate) fn table(&self, keys: &[&'static str], wanted: impl Display) -> Read<Table<'t>> {
        let entries = self.value.as_table().ok_or_else(|| self.wanted(wanted))?;
        let table = Table { text: self.text, name: self.name, start: self.start, entries };
        table.check_keys(keys)?;
        Ok(table)
    }
}

impl<'t> Table<'t> {
    /// The whole document. Its keys are not checked yet: see [`Table::check_keys`].
    pub(crate) const fn document(text: &'t str, entries: &'t DeTable<'t>) -> Self {
        Self { text, name: "", start: 0, entries }
    }

    /// A mistake in the table as a whole.
    pub(crate) fn error(&self, message: impl Display) -> ScenarioError {
        mistake(self.text, self.start, message)
    }

    /// The value at a key of the format, or at one of its aliases.
    pub(crate) fn get(&self, key: &'static str) -> Option<Item<'t>> {
        spellings(key).find_map(|spelt| {
            let (_, value) = self.entries.iter().find(|(name, _)| same_word(name.get_ref(), spelt))?;
            Some(Item { spelt, ..self.item(key, value) })
        })
    }

    /// The value at a key that the author chose, such as a node's name.
    fn free(&self, key: &str) -> Option<Item<'t>> {
        self.entries.get_key_value(key).map(|(name, value)| self.item(name.get_ref(), value))
    }

    fn item(&self, name: &'t str, value: &'t Spanned<DeValue<'t>>) -> Item<'t> {
        Item {
            text: self.text,
            name,
            spelt: name,
            of_list: false,
            start: value.span().start,
            value: value.get_ref(),
        }
    }

    /// The value at a key that must be there; `example` shows what to write.
    pub(crate) fn need(&self, key: &'static str, example: &str) -> Read<Item<'t>> {
        self.get(key).ok_or_else(|| self.lacks(&[(key, example)]))
    }

    /// The values at several keys that must be there, each with an example. One error names all that are missing.
    pub(crate) fn need_all<const N: usize>(&self, keys: [(&'static str, &str); N]) -> Read<[Item<'t>; N]> {
        let found: Vec<Item<'t>> = keys.iter().filter_map(|(key, _)| self.get(key)).collect();
        found.try_into().map_err(|_| self.lacks(&keys))
    }

    /// An error that names those of `keys` that the table lacks, each with its example.
    pub(crate) fn lacks(&self, keys: &[(&'static str, &str)]) -> ScenarioError {
        let missing = keys.iter().filter(|(key, _)| self.get(key).is_none());
        let names: Vec<String> = missing.clone().map(|(key, _)| quoted(key)).collect();
        let examples: Vec<String> = missing.map(|(key, example)| format!("{key} = {example}")).collect();
        self.error(format_args!("\"{}\" needs {}: write {}", self.name, list(&names), examples.join(", ")))
    }

    /// The values at the given keys, in file order. Keys that the table lacks are skipped.
    pub(crate) fn present(&self, keys: &[&'static str]) -> Vec<Item<'t>> {
        let mut items: Vec<Item<'t>> = keys.iter().filter_map(|key| self.get(key)).collect();
        by_number(&mut items, |item| item.start() as u64);
        items
    }

    /// Refuses the first unknown key in file order, and a key that is given in two spellings.
    pub(crate) fn check_keys(&self, known: &[&'static str]) -> Read<()> {
        let unknown = self.unknown(known).next();
        unknown.map_or_else(
            || self.check_spellings(known),
            |(start, key)| {
                if let Some(message) = foreign_key(key) {
                    return Err(mistake(self.text, start, message));
                }
                let similar = || meant(key, known.iter().copied().flat_map(spellings));
                let hint =
                    self.synonym(key).filter(|word| known.contains(word)).or_else(similar).map_or_else(
                        || {
                            let keys = format!("the keys are {}", listed(known.iter().copied()));
                            if OFTEN_APPENDED.contains(&key) {
                                format!(
                                    "write it at the top of the file, above the first [table]; here, {keys}"
                                )
                            } else {
                                keys
                            }
                        },
                        |word| format!("did you mean \"{word}\"?"),
                    );
                let inside =
                    if self.name.is_empty() { String::new() } else { format!(" in \"{}\"", self.name) };
                Err(mistake(self.text, start, format_args!("unknown key {}{inside}, {hint}", quoted(key))))
            },
        )
    }

    /// The key that an unknown one may stand for. Below a `[header]`, a top-level key is more likely just misplaced.
    fn synonym(&self, key: &str) -> Option<&'static str> {
        let has_header = self.text.as_bytes().get(self.start) == Some(&b'[');
        match key {
            "data" if !has_header => Some("value"),
            "until" if !has_header => Some("for"),
            _ => synonym(key),
        }
    }

    fn check_spellings(&self, known: &[&'static str]) -> Read<()> {
        if self.entries.len() <= self.present(known).len() {
            return Ok(());
        }
        let mut keys = self.unknown(&[]).collect::<Vec<_>>().into_iter();
        while let Some((_, first)) = keys.next() {
            let same = |key: &str| known.iter().any(|word| means(first, word) && means(key, word));
            if let Some((start, second)) = keys.clone().find(|(_, key)| same(key)) {
                let (first, second) = (quoted(first), quoted(second));
                let message = format_args!("{second} is {first} in another spelling; a key is given once");
                return Err(mistake(self.text, start, message));
            }
        }
        Ok(())
    }

    /// Whether the table has a key that is most likely a misspelling of `word`.
    pub(crate) fn misspells(&self, word: &'static str) -> bool {
        self.unknown(&[word]).any(|(_, key)| meant(key, [word].into_iter()).is_some())
    }

    /// The keys that are not in `known`, in file order, each with the byte at which it begins.
    fn unknown(&self, known: &[&'static str]) -> impl Iterator<Item = (usize, &'t str)> + use<'t> {
        let mut unknown: Vec<(usize, &str)> = self
            .entries
            .keys()
            .map(|key| (key.span().start, &**key.get_ref()))
            .filter(|(_, key)| !known.iter().any(|word| means(key, word)))
            .collect();
        by_number(&mut unknown, |(start, _)| *start as u64);
        unknown.into_iter()
    }
}

/// Describes a value in an error message.
fn found(value: &DeValue<'_>) -> String {
    match value {
        DeValue::String(text) => quoted(text),
        DeValue::Integer(number) => bare(&number.to_string()),
        DeValue::Float(number) => bare(number.as_str()),
        DeValue::Boolean(truth) => truth.to_string(),
        DeValue::Datetime(_) => "a date or time of day".to_owned(),
        DeValue::Array(_) => "a list".to_owned(),
        DeValue::Table(_) => "a table".to_owned(),
    }
}

/// A number as it was written, cut after 40 digits.
fn bare(number: &str) -> String {
    let shown: String = number.chars().take(40).collect();
    if shown.len() < number.len() { shown + "…" } else { shown }
}

/// A number with commas between thousands.
pub(crate) fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut grouped = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}
