//! Chips that show each node's versions of the current key: the newest version is filled, an older one hollow and dashed, a
//! hint hatched.

use super::labels::Row;
use crate::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::{View, text};
use ringside_core::version::Rules;
use ringside_core::{Content, Key, NodeId, Siblings};
use ringside_sim::Snapshot;

/// The key in question, and its newest versions: those that its replicas would agree on.
#[derive(Clone, Debug)]
pub struct Values {
    key: Key,
    newest: Siblings,
    owners: Vec<NodeId>,
}

/// The versions of the key on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Holding {
    /// Its versions in words, and whether each is among the newest.
    pub versions: Vec<(String, bool)>,
    /// The owners for whom it keeps them as a hint; empty if they are its own copy.
    pub hint_for: Vec<NodeId>,
    /// Whether it lacks a version that another node holds.
    pub behind: bool,
}

impl Values {
    /// The values of the view's key; `None` where no node holds anything of it.
    #[must_use]
    pub fn of_key(view: &View<'_>) -> Option<Self> {
        let key = view.key()?.clone();
        let newest = newest(view.snapshot, &key);
        (!newest.is_empty()).then(|| Self { owners: view.snapshot.owners(&key), key, newest })
    }

    /// The versions at a node; `None` where it holds nothing and lacks nothing.
    #[must_use]
    pub fn at(&self, view: &View<'_>, node: NodeId) -> Option<Holding> {
        let node = view.snapshot.nodes.get(node.index())?;
        let own = node.store.get(&self.key).filter(|kept| !kept.versions().is_empty());
        let hints: Vec<_> = node.hints.of_key(&self.key).collect();
        let (kept, hint_for) = match (own, hints.first()) {
            (Some(own), _) => (own, Vec::new()),
            (None, Some((_, hint))) => (&hint.versions, hints.iter().map(|(owner, _)| *owner).collect()),
            (None, None) => return self.lacking(view, node.id),
        };
        let is_newest = |dot| self.newest.versions().iter().any(|version| version.dot == dot);
        let versions = kept.versions().iter();
        let versions: Vec<(String, bool)> =
            versions.map(|version| (content_text(&version.content), is_newest(version.dot))).collect();
        let has = |dot| kept.versions().iter().any(|version| version.dot == dot);
        let behind = self.newest.versions().iter().any(|version| !has(version.dot));
        Some(Holding { versions, hint_for, behind })
    }

    /// The empty place of a replica that has none of the values. An open question may be about just that.
    fn lacking(&self, view: &View<'_>, node: NodeId) -> Option<Holding> {
        let open = view.selection.quiz || view.selection.asked;
        let lacks = !open && self.newest.values().next().is_some() && self.owners.contains(&node);
        lacks.then(|| Holding {
            versions: vec![("nothing".to_owned(), false)],
            hint_for: Vec::new(),
            behind: true,
        })
    }
}

impl Holding {
    /// In words, for screen readers: `holds milk`, `holds milk, stale`, `keeps milk for C`.
    #[must_use]
    pub fn words(&self, view: &View<'_>) -> String {
        let values = text::list(self.versions.iter().map(|(wording, _)| text::typed(wording)).collect());
        if !self.hint_for.is_empty() {
            return format!("keeps {values} for {}", text::nodes(view, &self.hint_for));
        }
        format!("holds {values}{}", if self.behind { ", stale" } else { "" })
    }
}

/// The newest versions of a key: what all nodes hold of it, hints included, merged.
pub(crate) fn newest(snapshot: &Snapshot, key: &Key) -> Siblings {
    let rules = Rules::of(&snapshot.config);
    let mut newest = Siblings::new();
    for node in &snapshot.nodes {
        let hints = node.hints.of_key(key).map(|(_, hint)| &hint.versions);
        for versions in node.store.get(key).into_iter().chain(hints) {
            rules.merge(&mut newest, versions);
        }
    }
    newest
}

/// The word at a chip: the owner of a hint, or `stale`. While a question is open, `stale` would give the answer away.
/// An owner that is `named` at the node already is not repeated.
pub(super) fn word(view: &View<'_>, holding: &Holding, named: Option<NodeId>) -> Option<String> {
    if named.is_some_and(|owner| holding.hint_for == [owner]) {
        return Some("hint".to_owned());
    }
    if !holding.hint_for.is_empty() {
        return Some(format!("hint for {}", text::labels(view, &holding.hint_for)));
    }
    // One of several concurrent versions is not stale.
    let current = holding.versions.iter().any(|(_, newest)| *newest);
    (!current && !view.selection.quiz).then(|| "stale".to_owned())
}

/// For where a chip has no room: a dot, hollow if the node is stale.
pub(super) fn dot(view: &View<'_>, holding: &Holding) -> Row {
    let dot = Mark::circle(Point::default(), 3.0);
    let dot = if holding.behind && !view.selection.quiz {
        dot.line_of(Ink::Muted, 1.2)
    } else {
        dot.fill(Ink::Text)
    };
    Row { marks: vec![dot], width: 5.0, height: 5.0 }
}

/// A node's chips side by side, with letters of this size and at most `widest` pixels wide.
pub(super) fn row(view: &View<'_>, holding: &Holding, size: f64, widest: f64) -> Row {
    let (lettering, tall) = (Lettering::plain(size).mono(), size / 2.0 + 3.0);
    let chips = fitting(holding, &lettering, widest);
    let whole = chips.iter().map(|(_, _, width)| width + 3.0).sum::<f64>() - 3.0;
    let (mut marks, mut left) = (Vec::new(), -whole / 2.0);
    for (wording, newest, width) in chips {
        let (at, hint) = (Point::new(left + width / 2.0, 0.0), !holding.hint_for.is_empty());
        if view.selection.quiz && !newest && !hint {
            // A dashed rim would say that the node is stale.
            marks.push(Mark::plaque(at, width / 2.0, tall).fill(Ink::Ground).line_of(Ink::Text, 1.2));
            marks.push(Mark::text(at, wording, lettering, Ink::Text));
        } else {
            chip(at, (width / 2.0, tall), (&wording, newest, hint), lettering, &mut marks);
        }
        left += width + 3.0;
    }
    Row { marks, width: whole, height: tall * 2.0 + 2.0 }
}

/// The first `most` cells of a text, on one line.
fn clipped(wording: &str, most: usize) -> String {
    let (mut line, mut room) = (String::new(), most);
    for letter in wording.chars().map(|letter| if letter.is_control() { ' ' } else { letter }) {
        let wide = text::cells(letter.encode_utf8(&mut [0; 4]));
        if wide > room {
            // The last one makes room for the sign that there is more.
            line.pop();
            line.push('…');
            return line;
        }
        room -= wide;
        line.push(letter);
    }
    line
}

/// The content of a version; only the beginning of a long value.
fn content_text(content: &Content) -> String {
    /// The most letters that have room anywhere.
    const MOST: usize = 60;
    match content {
        Content::Value(value) if value.as_str().trim().is_empty() => {
            format!("“{}”", text::clipped(value.as_str(), MOST))
        }
        Content::Value(value) => text::clipped(value.as_str(), MOST),
        Content::Tombstone => "deleted".to_owned(),
    }
}

/// The chips: the text of each, whether it is filled, and its width. There is one for each version if they fit, else a
/// single one with their number.
pub(crate) fn fitting(holding: &Holding, lettering: &Lettering, widest: f64) -> Vec<(String, bool, f64)> {
    /// Pixels beside the letters.
    const PAD: f64 = 7.0;
    /// The most siblings that get a chip each.
    const MOST: usize = 2;
    let count = holding.versions.len();
    // The width of monospaced letters is known well enough to fill the room to the pixel.
    let letter = lettering.size * 0.602;
    let each = if count > 1 { widest / count as f64 - 3.0 } else { widest };
    let letters = ((each - PAD) / letter).max(1.0) as usize;
    if count > 1 && (count > MOST || letters < 4) {
        let words = format!("{count} siblings");
        let wording = if words.len() as f64 * letter + PAD <= widest { words } else { format!("{count}×") };
        let width = wording.chars().count() as f64 * letter + PAD;
        return vec![(wording, !holding.behind, width)];
    }
    // A short sibling leaves its room to a longer one.
    let cells: usize = holding.versions.iter().map(|(wording, _)| text::cells(wording)).sum();
    let whole = cells as f64 * letter + count as f64 * (PAD + 3.0) - 3.0 <= widest;
    let letters = if whole { cells } else { letters };
    // Siblings with the same beginning show their ends instead.
    let same_start = matches!(&holding.versions[..], [one, other] if clipped(&one.0, letters) == clipped(&other.0, letters));
    let reversed = |wording: &str| wording.chars().rev().collect::<String>();
    let chip = |(wording, newest): &(String, bool)| {
        let wording = if same_start {
            reversed(&clipped(&reversed(wording), letters))
        } else {
            clipped(wording, letters)
        };
        let width = text::cells(&wording) as f64 * letter + PAD;
        (wording, *newest, width)
    };
    holding.versions.iter().map(chip).collect()
}

/// One chip, round `at`.
pub(crate) fn chip(
    at: Point,
    (half, tall): (f64, f64),
    (wording, newest, hint): (&str, bool, bool),
    lettering: Lettering,
    marks: &mut Vec<Mark>,
) {
    let plate = Mark::plaque(at, half, tall);
    let ink = match (newest, hint) {
        (_, true) => {
            marks.push(plate.clone().fill(Ink::Ground));
            // Slanted lines, from the left to the right edge.
            let lines = ((half * 2.0 - tall * 0.9) / 6.0) as i32;
            for line in 0..lines {
                let x = at.x - half + 3.0 + 6.0 * f64::from(line);
                let slant = Mark::line(
                    Point::new(x, at.y + tall - 1.0),
                    Point::new(x + tall * 0.9, at.y - tall + 1.0),
                );
                marks.push(slant.line_of(Ink::Hair, 1.4));
            }
            marks.push(plate.stroke(Stroke::solid(Ink::Text, 1.2)));
            Ink::Text
        }
        (true, false) => {
            marks.push(plate.fill(Ink::Text));
            Ink::Ground
        }
        (false, false) => {
            marks.push(plate.fill(Ink::Ground).stroke(Stroke::dashed(Ink::Muted, 1.2)));
            Ink::Muted
        }
    };
    marks.push(Mark::text(at, wording, lettering, ink));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, ms, put, setup, walk};
    use ringside_sim::{Recording, Scenario, scenario};

    fn words(run: &Run, at: u64, node: NodeId) -> Option<String> {
        run.at(run.recording.position_at(ms(at)), |view| {
            Values::of_key(view)?.at(view, node).map(|holding| holding.words(view))
        })
    }

    #[test]
    fn siblings_with_the_same_beginning_show_their_ends() {
        let versions = ["load1-17", "load1-20"].map(|value| (value.to_owned(), true)).into();
        let chips = fitting(&Holding { versions, ..Holding::default() }, &Lettering::plain(10.0), 84.0);
        assert_eq!([chips[0].0.as_str(), chips[1].0.as_str()], ["…1-17", "…1-20"]);
    }

    #[test]
    fn a_node_is_stale_until_the_write_lands() {
        let walk = walk();
        let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (500, put("w2", walk[0], "tea"))]);
        assert_eq!(words(&run, 0, walk[0]), None);
        assert_eq!(words(&run, 2, walk[1]).as_deref(), Some("holds nothing, stale"));
        assert_eq!(words(&run, 501, walk[0]).as_deref(), Some("holds tea"));
        assert_eq!(words(&run, 501, walk[1]).as_deref(), Some("holds milk, stale"));
        assert_eq!(words(&run, 505, walk[1]).as_deref(), Some("holds tea"));
        assert_eq!(words(&run, 505, walk[3]), None, "it is no replica");
    }

    #[test]
    fn a_long_or_wide_value_is_cut_with_a_sign() {
        assert_eq!(clipped("milk", 4), "milk");
        assert_eq!(clipped("oat milk", 5), "oat …");
        assert_eq!(clipped("牛乳とパン", 6), "牛乳…");
        assert_eq!(clipped("a\nb", 3), "a b");
        assert_eq!(
            content_text(&Content::Value(ringside_core::Value::new(&"x".repeat(60_000)))).chars().count(),
            60
        );
    }

    #[test]
    fn a_hint_says_for_whom_until_it_is_home() {
        let file = scenario::builtin("hinted-handoff").expect("it is built in");
        let mut recording = Recording::new(Scenario::parse(file).expect("it is right"));
        recording.run_to_end();
        let run = Run { recording, selection: crate::Selection::default() };
        let kept = |position| {
            run.at(position, |view| {
                let values = Values::of_key(view);
                let words = view.setup().nodes().filter_map(|node| values.as_ref()?.at(view, node));
                words
                    .filter(|holding| !holding.hint_for.is_empty())
                    .map(|holding| holding.words(view))
                    .collect::<Vec<_>>()
            })
        };
        assert!((0..=run.end()).any(|position| kept(position) == ["keeps milk for C"]));
        assert!(kept(run.end()).is_empty(), "it has come home");
    }
}
