//! The version vector of a version, in textbook notation wherever that notation is accurate.

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::left;
use crate::facts::versions::writes;
use crate::facts::versions::{MOST_VERSIONS, Version};
use crate::narration::text;
use crate::story::detail::{Detail, Hidden};
use ringside_core::{Actor, Dot, Siblings, VersionVector, Versions};
use ringside_sim::Op;

pub(crate) const LETTERING: Lettering = left(12.5).mono();

/// A version's vector: `[A:2, B:1]` if its dot directly follows its context. That notation implies that the writer saw every
/// earlier write of the key by these nodes, so a dot after a gap is written separately: `[B:1] + A:2`.
#[derive(Clone)]
pub(crate) struct Vector {
    /// The text of each entry, such as `A:2`, and whether the replicas' vectors have lost that entry, as by truncation.
    entries: Vec<(String, bool)>,
    /// The version's dot (its coordinator and counter), if it is written after the vector instead of inside it.
    pub(crate) dot: Option<String>,
    /// The write's timestamp under last-write-wins, where it decides conflicts and is shown instead of the vector. Empty if
    /// neither is shown.
    timestamp: Option<String>,
    counters: VersionVector,
    /// The text of the entry that this write incremented, which is underlined.
    raised: String,
    /// A node that the text names as it was after a restart, such as `B′`.
    restarted: Option<Actor>,
}

impl Vector {
    pub(crate) fn all(
        view: &View<'_>,
        versions: &[Version],
        name: fn(&View<'_>, Dot) -> String,
    ) -> Vec<Self> {
        let key = versions.last().and_then(|last| writes(view).rfind(|op| last.is_of(op))).map(|op| &op.key);
        let writes: Vec<&Op> = writes(view).filter(|op| Some(&op.key) == key).collect();
        versions.iter().map(|version| Self::of(view, version, &writes, name)).collect()
    }

    /// The vector of one version. `writes` are all writes of its key so far, and `name` formats an entry.
    fn of(view: &View<'_>, version: &Version, writes: &[&Op], name: fn(&View<'_>, Dot) -> String) -> Self {
        let dot = version.dot;
        let own = writes.iter().rev().find(|op| version.is_of(op));
        if let Some(stamp) = own.and_then(|op| text::timestamp(view.recording, op)) {
            return Self::of_timestamp(format!("@ {stamp}"));
        }
        let mut seen = own
            .and_then(|op| op.carried.as_ref())
            .map(|context| context.vector().clone())
            .unwrap_or_default();
        // A node counts its writes of all keys, so a gap in the counters does not show that the writer missed a write of this
        // key. Instead, the node's earlier writes of the key are looked up in the context. Checking the latest of them is
        // enough, since a context that covers one write of a node also covers all earlier ones.
        let dots = writes.iter().rev().filter_map(|op| op.dot).map(|(other, _)| other);
        let earlier = dots.filter(|other| other.actor == dot.actor && other.counter < dot.counter);
        let is_separate = seen.covers(dot) || earlier.take(MOST_VERSIONS).any(|other| !seen.covers(other));
        if !is_separate {
            seen.add(dot);
        }
        let forgotten =
            |entry: Dot| entry != dot && version.forgotten.contains(&(entry.actor.node, entry.counter));
        let entries = seen.iter().map(|entry| (name(view, entry), forgotten(entry))).collect();
        let raised = name(view, dot);
        let restarted = seen.iter().chain([dot]).map(|entry| entry.actor).find(|actor| actor.boot > 0);
        Self {
            entries,
            dot: is_separate.then(|| raised.clone()),
            timestamp: None,
            counters: seen,
            raised,
            restarted,
        }
    }

    /// The one vector that several siblings share under plain version vectors. A dot for each would show more than the replicas know.
    pub(crate) fn shared(
        view: &View<'_>,
        siblings: &Siblings,
        name: fn(&View<'_>, Dot) -> String,
    ) -> Option<Self> {
        let clock = siblings.clock();
        (view.snapshot.config.versions == Versions::Plain && siblings.versions().len() > 1).then(|| Self {
            entries: clock.iter().map(|entry| (name(view, entry), false)).collect(),
            dot: None,
            timestamp: None,
            counters: clock.clone(),
            raised: String::new(),
            restarted: clock.iter().map(|entry| entry.actor).find(|actor| actor.boot > 0),
        })
    }

    /// The vector or timestamp itself, or an empty text if the author hides that detail.
    pub(crate) fn without(self, hidden: Hidden) -> Self {
        let detail = if self.timestamp.is_some() { Detail::Timestamps } else { Detail::Vectors };
        if hidden.has(detail) { Self::of_timestamp(String::new()) } else { self }
    }

    /// The vector as the replicas have it, without the entries that they have lost.
    pub(crate) fn without_forgotten(mut self) -> Self {
        self.entries.retain(|(_, forgotten)| !forgotten);
        self
    }

    fn of_timestamp(timestamp: String) -> Self {
        Self {
            entries: Vec::new(),
            dot: None,
            timestamp: Some(timestamp),
            counters: VersionVector::new(),
            raised: String::new(),
            restarted: None,
        }
    }

    pub(crate) fn width(&self) -> f64 {
        LETTERING.width(&self.text())
    }

    pub(crate) fn text(&self) -> String {
        self.pieces(self.entries.len()).into_iter().map(|(piece, _)| piece).collect()
    }

    /// The plain version vector, if its counters alone say what the version supersedes. `None` with a separate dot, a timestamp
    /// or a lost entry.
    pub(crate) fn textbook(&self) -> Option<&VersionVector> {
        (self.dot.is_none() && self.timestamp.is_none() && !self.has_forgotten()).then_some(&self.counters)
    }

    pub(crate) const fn restarted(&self) -> Option<Actor> {
        self.restarted
    }

    pub(crate) fn has_forgotten(&self) -> bool {
        self.entries.iter().any(|(_, forgotten)| *forgotten)
    }

    /// The vector's text with its first `shown` entries, in pieces. Each entry that the replicas have lost is a piece of its
    /// own, paired with `true`.
    fn pieces(&self, shown: usize) -> Vec<(String, bool)> {
        if let Some(timestamp) = &self.timestamp {
            return vec![(timestamp.clone(), false)];
        }
        let mut pieces = Vec::new();
        let mut plain = "[".to_owned();
        for (index, (entry, forgotten)) in self.entries.iter().enumerate().take(shown + 1) {
            plain.push_str(if index > 0 { ", " } else { "" });
            if index == shown {
                plain.push('…');
            } else if *forgotten {
                pieces.extend([(std::mem::take(&mut plain), false), (entry.clone(), true)]);
            } else {
                plain.push_str(entry);
            }
        }
        plain.push(']');
        plain.extend(self.dot.iter().flat_map(|dot| [" + ", dot]));
        pieces.push((plain, false));
        pieces
    }

    /// Draws as many entries as fit into `width`. Entries that the replicas have lost are struck out, and the entry that the
    /// write incremented is underlined.
    pub(crate) fn draw(&self, mut at: Point, ink: Ink, width: f64, canvas: &mut Canvas) {
        let fits = |shown: &usize| {
            self.pieces(*shown).iter().map(|(piece, _)| LETTERING.width(piece)).sum::<f64>() <= width + 0.5
        };
        for (piece, forgotten) in self.pieces((0..=self.entries.len()).rev().find(fits).unwrap_or(0)) {
            let end = at.moved(LETTERING.width(&piece), 0.0);
            canvas.draw_all(self.underline(&piece, at).map(|line| line.line_of(ink, 1.6)));
            canvas.text(at, piece, LETTERING, ink);
            canvas.draw_all(forgotten.then(|| Mark::line(at, end).line_of(Ink::Text, 1.4)));
            at = end;
        }
    }

    /// The underline for the entry that the write incremented; `None` if `piece`, which is drawn at `at`, does not contain that
    /// entry.
    fn underline(&self, piece: &str, at: Point) -> Option<Mark> {
        let is_whole = |start: &usize| {
            piece[..*start].ends_with(['[', ' '])
                && !piece[start + self.raised.len()..].starts_with(|letter: char| letter.is_ascii_digit())
        };
        let mut starts = piece.rmatch_indices(self.raised.as_str()).map(|(start, _)| start);
        let start = starts.find(is_whole).filter(|_| !self.raised.is_empty())?;
        let from = at.moved(LETTERING.width(&piece[..start]), LETTERING.size * 0.66);
        Some(Mark::line(from, from.moved(LETTERING.width(&self.raised), 0.0)))
    }
}
