//! Tells the rows of a table from prose, by their columns.

use super::cells::{after_load, is_code, is_ip, is_share, is_uuid};
use std::net::Ipv6Addr;

const PUNCTUATION: [char; 2] = [',', ';'];

/// A line without markup.
pub(super) struct Line<'t> {
    pub(super) text: &'t str,
    /// What stands between white space, quotes and table borders, without a comma at its end.
    pub(super) words: Vec<&'t str>,
    /// For each word, whether it had such a comma.
    has_comma: Vec<bool>,
}

/// The columns that can be recognised by their content, in the order in which nodetool prints them.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Column {
    Load,
    Tokens,
    Share,
    HostId,
}

impl Column {
    const ALL: [Self; 4] = [Self::Load, Self::Tokens, Self::Share, Self::HostId];
}

impl<'t> Line<'t> {
    pub(super) fn of(text: &'t str) -> Self {
        let pieces = text.split(|letter: char| letter.is_whitespace() || "|\"'`“”‘’".contains(letter));
        let pieces = pieces.map(|piece| (piece.trim_end_matches(PUNCTUATION), piece.ends_with(PUNCTUATION)));
        let (words, has_comma) = pieces.filter(|(word, _)| !matches!(*word, "" | "%")).unzip();
        Self { text, words, has_comma }
    }

    /// The index of the word after `column`, if that begins at the word `at`.
    pub(super) fn end_of(&self, column: Column, at: usize) -> Option<usize> {
        let word = *self.words.get(at)?;
        let is_there = match column {
            Column::Load => return Some(self.words.len() - after_load(&self.words[at..])?.len()),
            Column::Tokens => word.parse::<u32>().is_ok(),
            Column::Share => {
                // Without its sign, only the host ID tells a share from any other number.
                is_share(word)
                    && !is_ip(word)
                    && (word == "?" || word.ends_with('%') || self.end_of(Column::HostId, at + 1).is_some())
            }
            Column::HostId => is_uuid(word),
        };
        is_there.then_some(at + 1)
    }

    /// The columns that can begin at the word `at`, directly after the `previous` one, each with its end.
    fn columns_at(&self, at: usize, previous: Option<Column>) -> impl Iterator<Item = (Column, usize)> {
        let later = Column::ALL.into_iter().filter(move |column| Some(*column) > previous);
        later.filter_map(move |column| Some((column, self.end_of(column, at)?)))
    }

    /// Whether two adjacent columns begin at a word. Across a comma, as in `415 GB, 3 days`, it takes three.
    fn has_columns_at(&self, at: usize) -> bool {
        self.columns_at(at, None).any(|(first, between)| {
            self.columns_at(between, Some(first)).any(|(second, end)| {
                !self.has_comma[between - 1] || self.columns_at(end, Some(second)).next().is_some()
            })
        })
    }

    /// The index of the first word, from `start` on, at which two adjacent columns begin.
    pub(super) fn columns_from(&self, start: usize) -> Option<usize> {
        (start..self.words.len()).find(|at| self.has_columns_at(*at))
    }

    /// The index of the first word at which a load and two further columns begin. That is a row even without a status.
    fn three_columns(&self) -> Option<usize> {
        (1..self.words.len()).find(|at| {
            self.end_of(Column::Load, *at).is_some_and(|end| {
                self.columns_at(end, Some(Column::Load))
                    .any(|(second, end)| self.columns_at(end, Some(second)).next().is_some())
            })
        })
    }

    /// The index of the first status from `start` on.
    pub(super) fn status_from(&self, start: usize) -> Option<usize> {
        (start..self.words.len()).find(|at| is_code(self.words[*at]))
    }

    /// If the line is a row, the index at which its columns begin: after a status, or else after an IP address.
    pub(super) fn row(&self) -> Option<usize> {
        // The time in a log's prefix has colons too.
        let is_address =
            |word: &&str| is_ip(word) && (word.matches('.').count() >= 3 || word.parse::<Ipv6Addr>().is_ok());
        let starts = [self.status_from(0), self.words.iter().position(is_address)];
        starts.into_iter().find_map(|start| self.columns_from(start? + 1)).or_else(|| self.three_columns())
    }

    /// Whether the gap between two columns follows a word.
    pub(super) fn has_gap_after(&self, at: usize) -> bool {
        ["  ", "\t", " |"].iter().any(|gap| self.text.contains(&format!("{}{gap}", self.words[at])))
    }
}
