//! Versions drawn as chips, which are small boxes with the value inside. A current version is filled, a superseded one is hollow and
//! dashed, a hint is hatched, and a tombstone has a cross.

use super::row::Row;
use crate::draw::advances::MONO;
use crate::draw::chip::{Chip, Finish};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::narration::{prose, shorten, text};
use crate::{Size, View};
use ringside_core::{Content, Kind, Message, Rules, Siblings, Value};

/// The horizontal padding of a chip: left and right together.
const PADDING: f64 = 7.0;
/// The space between the chips of siblings.
const GAP: f64 = 3.0;
/// The most characters of a value that can stand whole beside a node.
const LONGEST_AT_NODE: usize = 20;
/// A value that is shortened to fewer characters than this could not be recognised.
pub(crate) const FEWEST_LETTERS: usize = 4;
/// The most characters of a value for which a node is allotted room.
pub(crate) const USUAL_LETTERS: usize = 8;
/// A width that no value reaches.
pub(crate) const UNLIMITED: f64 = u16::MAX as f64;

/// The versions that a node holds or a message carries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Chips {
    pub(crate) versions: Vec<Version>,
    pub(crate) is_hint: bool,
    /// Whether there is no version, so that the only chip is the placeholder `nothing`.
    pub(crate) is_nothing: bool,
    /// Whether the versions are a reply that came too late to be part of the answer.
    pub(crate) is_pale: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Version {
    pub(crate) words: String,
    /// The whole value, if `words` may be cut already. A second cut has to start from it, or it could lose what differs.
    pub(crate) whole: Option<Value>,
    pub(crate) is_tombstone: bool,
    /// Whether the version is among the key's newest, so that it would survive a merge of all replicas.
    pub(crate) is_current: bool,
}

/// The text of a version's chip, before it is cut to fit. A value that equals a label is quoted.
pub(crate) fn content_text(view: &View<'_>, content: &Content) -> String {
    /// The most characters that fit in any view.
    const MOST: usize = 60;
    match content {
        Content::Value(value) if is_label(view, value.as_str()) => format!("“{value}”"),
        Content::Value(value) => text::visible(&shorten::value(view.trace(), value.as_str(), MOST)),
        Content::Tombstone => view.word("deleted"),
    }
}

/// The text of a chip for use in a sentence. The labels `nothing` and `deleted` are no values, so they are not set apart.
pub(crate) fn in_sentence(view: &View<'_>, chip: &str) -> String {
    if is_label(view, chip) { chip.to_owned() } else { prose::set_apart(chip) }
}

/// Whether a chip with this text would stand for no value, or for a tombstone.
pub(crate) fn is_label(view: &View<'_>, chip: &str) -> bool {
    chip == view.word("nothing") || chip == view.word("deleted")
}

impl Chips {
    /// A chip for each version in `held`, or the single chip `nothing` if there is none. A version is current if it is in `newest`,
    /// the versions that the key's replicas would converge on.
    pub(crate) fn of(view: &View<'_>, held: &Siblings, newest: &Siblings) -> Self {
        if held.versions().is_empty() {
            return Self { is_nothing: true, ..Self::of_value(view.word("nothing"), false) };
        }
        let versions = held.versions().iter().map(|version| Version {
            words: content_text(view, &version.content),
            whole: match &version.content {
                Content::Value(value) if shorten::of_workload(view.trace(), value.as_str()).is_none() => {
                    Some(value.clone())
                }
                Content::Value(_) | Content::Tombstone => None,
            },
            is_tombstone: matches!(version.content, Content::Tombstone),
            is_current: newest.versions().iter().any(|new| new.request == version.request),
        });
        Self { versions: versions.collect(), is_hint: false, is_nothing: false, is_pale: false }
    }

    /// The chips of a message. A new write is current although no node has stored it yet, unless a `stored` version supersedes it.
    pub(crate) fn in_flight(
        view: &View<'_>,
        message: &Message,
        carried: &Siblings,
        stored: &Siblings,
    ) -> Self {
        let mut newest = stored.clone();
        Rules::of(&view.snapshot.config).merge(&mut newest, carried);
        Self { is_hint: message.kind() == Kind::Hint, ..Self::of(view, carried, &newest) }
    }

    pub(crate) fn of_value(words: String, is_current: bool) -> Self {
        Self {
            versions: vec![Version { words, whole: None, is_tombstone: false, is_current }],
            is_hint: false,
            is_nothing: false,
            is_pale: false,
        }
    }

    /// The least width to which the chips may be truncated, as a multiple of the font size. A truncated `nothing` would look like a
    /// stored value.
    pub(crate) const fn least_width(&self) -> f64 {
        if self.is_nothing { 5.8 } else { 0.0 }
    }

    /// The width of a single value's shortest form in whole words, at this font size; `None` unless it has one that fits beside
    /// a node.
    pub(crate) fn short_width(&self, view: &View<'_>, size: f64) -> Option<f64> {
        let [only] = &self.versions[..] else { return None };
        let letters = shorten::fewest_cells(view.trace(), &only.uncut(), USUAL_LETTERS)?;
        Some((letters as f64 + 0.5) * size * MONO + PADDING)
    }

    /// The values among the versions, without tombstones and the placeholder `nothing`.
    pub(crate) fn values(&self) -> impl Iterator<Item = &str> {
        self.versions.iter().filter(|it| !it.is_tombstone && !self.is_nothing).map(|it| it.words.as_str())
    }

    /// The number of characters on all chips.
    pub(crate) fn letters(&self) -> usize {
        self.versions.iter().map(|version| text::cells(&version.words)).sum()
    }

    /// The same chips, or one chip with their count if they are siblings.
    pub(crate) fn counted(&self, view: &View<'_>) -> Self {
        if self.versions.len() < 2 {
            return self.clone();
        }
        let count = Self::of_value(view.say_number("{n} siblings", self.versions.len()), self.has_current());
        Self { versions: count.versions, ..*self }
    }

    /// The chips side by side, with letters of this size and no value cut.
    pub(crate) fn whole_row(&self, view: &View<'_>, size: f64) -> Row {
        self.row(view, size, UNLIMITED)
    }

    /// A whole chip for each version.
    pub(crate) fn pieces(&self, view: &View<'_>, size: f64) -> Vec<Row> {
        let alone = |version: &Version| Self { versions: vec![version.clone()], ..*self };
        self.versions.iter().map(|version| alone(version).whole_row(view, size)).collect()
    }

    /// Like [`row`](Self::row). In a picture that `is_whole`, siblings are counted instead of cut, and a single value that would be
    /// cut gives `None`, unless it [is long](Self::is_long). The table below the picture then has it whole.
    pub(crate) fn allowed_row(&self, view: &View<'_>, size: f64, widest: f64, is_whole: bool) -> Option<Row> {
        let is_allowed = |row: &Row| !is_whole || self.is_long() || !row.is_cut;
        let counted = || Some(self.counted(view).row(view, size, widest)).filter(is_allowed);
        Some(self.row(view, size, widest)).filter(is_allowed).or_else(counted)
    }

    /// Whether this is one value that is too long ever to stand whole beside a node.
    fn is_long(&self) -> bool {
        matches!(&self.versions[..], [only] if text::cells(&only.words) > LONGEST_AT_NODE)
    }

    pub(crate) fn has_current(&self) -> bool {
        self.versions.iter().any(|version| version.is_current)
    }

    /// The substitute for chips in a cluster that is too large for them: a dot, hollow if no version is current.
    pub(crate) fn dot(&self, view: &View<'_>) -> Row {
        let dot = Mark::circle(Point::default(), 3.0);
        let is_filled = self.has_current() || view.selection.quiz;
        let dot = if is_filled { dot.fill(Ink::Text) } else { dot.line_of(Ink::Muted, 1.2) };
        Row { marks: vec![dot], width: 5.0, height: 5.0, is_cut: false }
    }

    /// The chips side by side, with letters of this size and at most `widest` pixels wide.
    pub(crate) fn row(&self, view: &View<'_>, size: f64, widest: f64) -> Row {
        self.row_of_height(view, size, size + 6.0, widest)
    }

    pub(crate) fn row_of_height(&self, view: &View<'_>, size: f64, height: f64, widest: f64) -> Row {
        let versions = self.fitting(view, size, widest);
        let chips: Vec<Chip<'_>> = versions.iter().map(|version| version.chip(size, height)).collect();
        let whole = chips.iter().map(|chip| chip.size.width + GAP).sum::<f64>() - GAP;
        let mut marks = Vec::new();
        let mut left = -whole / 2.0;
        for (version, chip) in versions.iter().zip(chips) {
            let at = Point::new(left + chip.size.width / 2.0, 0.0);
            let finish = self.finish(view, version);
            marks.extend(if version.is_tombstone {
                chip.tombstone(at, finish)
            } else {
                chip.marks(at, finish)
            });
            left += chip.size.width + GAP;
        }
        let is_cut = versions.len() == self.versions.len()
            && versions.iter().zip(&self.versions).any(|(shown, own)| shown != own && !own.is_tombstone);
        Row { marks, width: whole, height: height + 2.0, is_cut }
    }

    const fn finish(&self, view: &View<'_>, version: &Version) -> Finish {
        match version.is_current {
            _ if self.is_hint => Finish::Hatched,
            is_current if self.is_pale => {
                if is_current || view.selection.quiz {
                    Finish::Pale
                } else {
                    Finish::PaleDashed
                }
            }
            // During a quiz question, a dashed rim would give away that the node is stale.
            false if view.selection.quiz => Finish::Outlined,
            is_current => Finish::current(is_current),
        }
    }

    /// The versions to draw within `widest` pixels, truncated if necessary. Siblings that are too many or too narrow are replaced by
    /// one chip with their count.
    fn fitting(&self, view: &View<'_>, size: f64, widest: f64) -> Vec<Version> {
        /// The most siblings that get a chip each.
        const MOST: usize = 2;
        let count = self.versions.len();
        let letter = size * MONO;
        let each = if count > 1 { widest / count as f64 - GAP } else { widest };
        let letters = ((each - PADDING) / letter).max(1.0) as usize;
        if count > 1 && (count > MOST || letters < FEWEST_LETTERS) {
            let words = view.say_number("{n} siblings", count);
            let fits = text::cells(&words) as f64 * letter + PADDING <= widest;
            return Self::of_value(if fits { words } else { format!("{count}×") }, self.has_current())
                .versions;
        }
        // Truncate nothing if all chips fit together, even if one sibling is wider than its equal share.
        let whole: f64 = self.versions.iter().map(|version| version.chip(size, 0.0).size.width + GAP).sum();
        if whole - GAP <= widest {
            return self.versions.clone();
        }
        let cut = |version: &Version| {
            // A tombstone drops its word instead of truncating it, since its cross already means "deleted".
            let words = if version.is_tombstone {
                String::new()
            } else {
                shorten::value(view.trace(), &version.uncut(), letters)
            };
            Version { words, ..version.clone() }
        };
        self.versions.iter().map(cut).collect()
    }
}

impl Version {
    fn uncut(&self) -> String {
        self.whole.as_ref().map_or_else(|| self.words.clone(), |value| text::visible(value.as_str()))
    }

    fn chip(&self, size: f64, height: f64) -> Chip<'_> {
        // Values are set in a monospace font. The word "deleted" is not a value, so it uses the plain font.
        let lettering = Lettering { mono: !self.is_tombstone, ..Lettering::plain(size) };
        let cross = if self.is_tombstone { Chip::cross_width(size) } else { 0.0 };
        Chip {
            text: &self.words,
            lettering,
            size: Size::new(lettering.width(&self.words) + cross + PADDING, height),
        }
    }
}
