//! Faults of layout: texts that collide, leave the picture, are too small, or are cut beside free room.

use ringside_scene::mark::{Anchor, Lettering};
use ringside_scene::{Ink, Mark, Point, Shape, Size};
use skrifa::instance::{LocationRef, Size as FontSize};
use skrifa::{FontRef, MetadataProvider};
use std::sync::LazyLock;

use super::reading::shows;

/// The sizes of figures, each with the least font size: a phone, a document and a slide.
pub(crate) const ROOMS: [(Size, f64); 3] = [
    (Size { width: 360.0, height: 420.0 }, 9.0),
    (Size { width: 720.0, height: 450.0 }, 9.0),
    (Size { width: 1920.0, height: 1080.0 }, 20.0),
];

/// The width of each letter at a size of 1, by its code point. The font's own tables are slow to search.
static ADVANCES: LazyLock<[Vec<f32>; 3]> = LazyLock::new(|| {
    [dejavu::sans_mono::regular(), dejavu::sans::bold(), dejavu::sans::regular()].map(|data| {
        let font = FontRef::new(data).expect("it is a font");
        let metrics = font.glyph_metrics(FontSize::new(1.0), LocationRef::default());
        let mut advances = vec![1.0; char::MAX as usize + 1];
        for (letter, glyph) in font.charmap().mappings() {
            advances[letter as usize] = metrics.advance_width(glyph).unwrap_or(1.0);
        }
        advances
    })
});

/// The box of a text's letters.
#[derive(Clone, Copy)]
pub(super) struct Letters {
    middle: Point,
    half: (f64, f64),
}

impl Letters {
    /// In DejaVu, the font of PNG figures. It is wider than the usual fonts of browsers.
    pub(super) fn of(at: Point, text: &str, lettering: Lettering) -> Self {
        let [mono, bold, regular] = &*ADVANCES;
        let advances = match (lettering.mono, lettering.bold) {
            (true, _) => mono,
            (false, true) => bold,
            (false, false) => regular,
        };
        let advance = |letter: char| advances[letter as usize];
        let half = f64::from(text.chars().map(advance).sum::<f32>()) * lettering.size / 2.0;
        let shift = match lettering.anchor {
            Anchor::Start => half,
            Anchor::Middle => 0.0,
            Anchor::End => -half,
        };
        // The outer letters do not fill their advances, and letters are lower than their font size.
        Self { middle: at.moved(shift, 0.0), half: (half - lettering.size * 0.05, lettering.size * 0.4) }
    }

    pub(super) fn touches(self, other: Point, half: (f64, f64)) -> bool {
        (self.middle.x - other.x).abs() < self.half.0 + half.0
            && (self.middle.y - other.y).abs() < self.half.1 + half.1
    }

    fn is_inside(self, frame: Self) -> bool {
        (self.middle.x - frame.middle.x).abs() + self.half.0 <= frame.half.0
    }

    fn is_within(self, room: Size) -> bool {
        let Self { middle, half } = self;
        middle.x >= half.0
            && middle.x + half.0 <= room.width
            && middle.y >= half.1
            && middle.y + half.1 <= room.height
    }
}

/// `values` are the values and keys of the story. Any other text that is cut counts as a fault, since it could have been reworded or broken.
pub(crate) fn faults(marks: &[Mark], (room, least): (Size, f64), values: &[&str]) -> Vec<String> {
    let texts: Vec<(&str, Point, Lettering)> = marks
        .iter()
        .filter_map(|mark| {
            if let Shape::Text { at, text, lettering } = &mark.shape {
                Some((text.as_str(), *at, *lettering))
            } else {
                None
            }
        })
        .filter(|(text, ..)| !text.is_empty())
        .collect();
    let boxes: Vec<Letters> =
        texts.iter().map(|(text, at, lettering)| Letters::of(*at, text, *lettering)).collect();
    let solids: Vec<(usize, Letters)> =
        marks.iter().enumerate().filter_map(|(index, mark)| Some((index, solid(mark)?))).collect();
    let grown: Vec<Option<Letters>> = texts
        .iter()
        .map(|(text, at, lettering)| {
            Some(Letters::of(*at, &restored(text, values, with_next_word)?, *lettering))
        })
        .collect();
    let mut faults = Vec::new();
    for (index, ((text, at, lettering), own)) in texts.iter().zip(&boxes).enumerate() {
        let covered = |letters: Letters| {
            let others = texts.iter().zip(&boxes).enumerate().filter(move |(other, _)| *other != index);
            others.filter(move |(_, (_, other))| letters.touches(other.middle, other.half))
        };
        faults.extend(
            covered(*own)
                .filter(|(other, _)| *other > index)
                .map(|(_, (other, _))| format!("collision: {text:?} and {:?}", other.0)),
        );
        let is_other = |shape: &&Letters| {
            !own.touches(shape.middle, (0.0, 0.0)) && own.touches(shape.middle, shape.half)
        };
        // A badge has a disc of its own, and may lie on that of its node.
        let is_backing = |mark: &Mark| matches!(mark.shape, Shape::Circle { centre, .. } if centre == *at);
        let backing = marks.iter().rposition(is_backing).unwrap_or(0);
        let mut above = solids.iter().filter(|(index, _)| *index >= backing).map(|(_, solid)| solid);
        faults.extend(above.find(is_other).map(|_| format!("collision: {text:?} and a disc or chip")));
        faults.extend((!own.is_within(room)).then(|| format!("outside: {text:?}")));
        faults.extend(
            (lettering.size < least - 0.01).then(|| format!("small: {text:?} has {:.1} px", lettering.size)),
        );
        let has_room = |whole: String| {
            let mut letters = Letters::of(*at, &whole, *lettering);
            letters.half = (letters.half.0 + lettering.size, lettering.size);
            let is_near = |point: Point| {
                letters.touches(point, (0.0, 0.0))
                    && !Letters { half: (own.half.0 + lettering.size, letters.half.1), ..*own }
                        .touches(point, (0.0, 0.0))
            };
            letters.is_within(room)
                && frames(marks, *at).all(|frame| letters.is_inside(frame))
                && !has_used_its_share(&grown, index, lettering.size)
                && covered(letters).next().is_none()
                && !marks.iter().flat_map(points).any(is_near)
                && !marks.windows(2).filter_map(disc_of_tag).flat_map(|disc| points(&disc)).any(is_near)
        };
        if text.contains('…') && restored(text, values, |_, value| value.to_owned()).is_none_or(has_room) {
            faults.push(format!("cut: {text:?}"));
        }
    }
    faults
}

/// Cut neighbours share the room between them. A text has used its share unless both could have one more word and still be `gap`
/// apart. `grown` has each cut text with that word.
fn has_used_its_share(grown: &[Option<Letters>], index: usize, gap: f64) -> bool {
    let Some(own) = grown[index] else { return false };
    let own = Letters { half: (own.half.0 + gap, gap), ..own };
    let mut others = grown.iter().enumerate().filter(|(other, _)| *other != index).filter_map(|(_, it)| *it);
    others.any(|other| own.touches(other.middle, other.half))
}

/// A cut value with its next word or, if it has its end, with the word before. A value that is cut in the middle becomes whole.
fn with_next_word(shown: &str, value: &str) -> String {
    let kept = shown.trim_matches(['“', '”', '…']);
    let found =
        if shown.trim_end_matches('”').ends_with('…') { value.find(kept) } else { value.rfind(kept) };
    let Some(mut start) = found else { return value.to_owned() };
    let mut end = start + kept.len();
    let is_gap = |letter: char| !letter.is_alphanumeric();
    if end < value.len() {
        end = value.len()
            - value[end..].trim_start_matches(is_gap).trim_start_matches(char::is_alphanumeric).len();
    } else {
        start = value[..start].trim_end_matches(is_gap).trim_end_matches(char::is_alphanumeric).len();
    }
    let mark = |is_cut: bool| if is_cut { "…" } else { "" };
    [mark(start > 0), &value[start..end], mark(end < value.len())].concat()
}

/// The outlined boxes around a point that have a node in them, such as a side of a comparison or a quorum. Unlike a chip or a card,
/// they do not grow with a text, so what lies beyond them is no free room.
fn frames(marks: &[Mark], at: Point) -> impl Iterator<Item = Letters> {
    let has_node = |frame: &Letters| {
        let mut nodes = marks.iter().filter(|mark| matches!(mark.fill, Some(Ink::Node(_)))).filter_map(solid);
        nodes.any(|node| frame.touches(node.middle, (0.0, 0.0)))
    };
    let boxes = marks.iter().filter_map(|mark| match &mark.shape {
        Shape::Path { points, closed: true } if mark.stroke.is_some() => Some(plaque(points)),
        _ => None,
    });
    boxes.filter(move |frame| frame.touches(at, (0.0, 0.0))).filter(has_node)
}

/// The inner part of a rounded box with this outline.
fn plaque(points: &[Point]) -> Letters {
    let middle = points[0].towards(points[points.len() / 2], 0.5);
    let reach =
        |off: fn(Point, Point) -> f64| points.iter().map(|at| off(*at, middle)).fold(0.0, f64::max) - 1.0;
    Letters { middle, half: (reach(|at, middle| at.x - middle.x), reach(|at, middle| at.y - middle.y)) }
}

/// The disc in whose place a node has its tag. Lines end there, so it is no free room.
/// A tag is a plaque that its name follows; a bar has no text, and a hash has monospace letters.
fn disc_of_tag(marks: &[Mark]) -> Option<Mark> {
    let [mark, Mark { shape: Shape::Text { at, lettering, .. }, .. }] = marks else { return None };
    let Shape::Path { points, closed: true } = &mark.shape else { return None };
    let has_hue = [mark.fill?, mark.stroke?.ink].iter().any(|ink| matches!(ink, Ink::Node(_)));
    let centre = points[0].towards(points[points.len() / 2], 0.5);
    let radius = points.iter().map(|at| at.y - centre.y).fold(0.0, f64::max) / 0.6;
    let is_name = lettering.bold && !lettering.mono && at.distance(centre) < 1.0;
    (has_hue && is_name).then(|| Mark { shape: Shape::Circle { centre, radius }, ..mark.clone() })
}

/// The inner part of a node's disc, or of a filled chip or cell.
fn solid(mark: &Mark) -> Option<Letters> {
    if !matches!(mark.fill?, Ink::Node(_) | Ink::Answer(_) | Ink::Text | Ink::Alarm) || mark.opacity < 1.0 {
        return None;
    }
    match &mark.shape {
        Shape::Circle { centre, radius } => {
            Some(Letters { middle: *centre, half: (radius * 0.7, radius * 0.7) })
        }
        Shape::Path { points, closed: true } if points.len() > 4 => Some(plaque(points)),
        _ => None,
    }
}

/// A text with a `longer` form of its cut value, made from the shown and the whole one; `None` if something else is cut.
fn restored(text: &str, values: &[&str], longer: fn(&str, &str) -> String) -> Option<String> {
    let (first, last) = (text.find('…')?, text.rfind('…')? + '…'.len_utf8());
    let starts = (0..=first).filter(|at| *at == 0 || text.as_bytes()[at - 1] == b' ');
    let ends =
        || (last..=text.len()).rev().filter(|at| *at == text.len() || b" ,:".contains(&text.as_bytes()[*at]));
    starts.flat_map(|start| ends().map(move |end| (start, end))).find_map(|(start, end)| {
        let shown = &text[start..end];
        // `cart…` is the beginning of a value, and not the key `cart`.
        let is_cut = |value: &&&str| shown != "…" && shows(shown, value) && **value != shown.replace('…', "");
        let value = longer(shown, values.iter().find(is_cut)?);
        let (open, close) = if shown.starts_with('“') { ("“", "”") } else { ("", "") };
        Some(format!("{}{open}{value}{close}{}", &text[..start], &text[end..]))
    })
}

/// Points along the outline of a shape. Backgrounds and the lines that merely separate take no room.
pub(crate) fn points(mark: &Mark) -> Vec<Point> {
    let parts = || (0..=60).map(|part| f64::from(part) / 60.0);
    match &mark.shape {
        _ if mark.stroke.is_some_and(|stroke| stroke.ink == Ink::Hair) => Vec::new(),
        Shape::Curve { from, control, to } => parts()
            .map(|part| from.towards(*control, part).towards(control.towards(*to, part), part))
            .collect(),
        Shape::Path { points, closed } => {
            let points = [&points[..], &points[..usize::from(*closed)]].concat();
            points.windows(2).flat_map(|ends| parts().map(|part| ends[0].towards(ends[1], part))).collect()
        }
        Shape::Arc { centre, outer, start, sweep, .. } => {
            parts().map(|part| centre.polar(*outer, start + sweep * part)).collect()
        }
        Shape::Circle { centre, radius } => {
            parts().map(|part| centre.polar(*radius, std::f64::consts::TAU * part)).collect()
        }
        Shape::Text { .. } => Vec::new(),
    }
}

#[test]
fn each_kind_of_fault_is_found() {
    let text = |x: f64, words: &str, size: f64| {
        Mark::text(Point::new(x, 50.0), words, Lettering::plain(size), Ink::Text)
    };
    let found = |marks: &[Mark]| faults(marks, ROOMS[0], &["oat milk and honey"]).join("; ");
    assert_eq!(found(&[text(100.0, "milk", 12.0), text(140.0, "tea", 12.0)]), "");
    assert_eq!(
        found(&[text(100.0, "milk", 12.0), text(115.0, "tea", 12.0)]),
        "collision: \"milk\" and \"tea\""
    );
    assert_eq!(found(&[text(355.0, "milk", 12.0)]), "outside: \"milk\"");
    assert_eq!(found(&[text(100.0, "milk", 8.0)]), "small: \"milk\" has 8.0 px");
    assert_eq!(found(&[text(100.0, "put oat…", 12.0)]), "cut: \"put oat…\"");
    assert_eq!(found(&[text(100.0, "put oat…", 12.0), text(160.0, "tea", 12.0)]), "");
    let two_cuts = |x| found(&[text(100.0, "oat…", 12.0), text(x, "oat…", 12.0)]).matches("cut").count();
    assert_eq!([two_cuts(155.0), two_cuts(200.0), two_cuts(260.0)], [0, 2, 2]);
    let in_frame = |half| {
        let node = Mark::plaque(Point::new(100.0, 90.0), 10.0, 8.0).fill(Ink::Node(ringside_core::NodeId(0)));
        let frame = Mark::plaque(Point::new(100.0, 70.0), half, 50.0).line_of(Ink::Hair, 1.0);
        found(&[frame, node, text(100.0, "oat…", 12.0)])
    };
    assert_eq!([in_frame(40.0), in_frame(90.0)], ["", "cut: \"oat…\""]);
    let at_the_edge = [text(335.0, "oat…", 12.0)];
    assert_eq!(faults(&at_the_edge, ROOMS[0], &["oat", "oat milk and honey"]), [""; 0]);
    assert_eq!(found(&[text(100.0, "A has jo…", 12.0), text(160.0, "tea", 12.0)]), "cut: \"A has jo…\"");
}
