//! Splits texts that mix scripts into one text for each script.
//!
//! resvg shapes a whole text with each of its fonts, and gives up if their numbers of glyphs differ. They do for every ligature,
//! so Devanagari or a composed emoji beside another script would be drawn as empty boxes.

use super::fonts::is_built_in;
use crate::failure::Failure;
use resvg::usvg::roxmltree::{Document, Node};
use ringside_scene::svg::escape;
use unicode_bidi::{BidiClass, Level, ParagraphBidiInfo, bidi_class, format_chars::RLO};
use unicode_script::{Script, UnicodeScript};
use unicode_segmentation::UnicodeSegmentation;

/// The font that a piece of text needs.
#[derive(Clone, Copy, PartialEq)]
enum Needs {
    BuiltIn,
    /// One for a script of which the built-in font lacks a letter.
    Script(Script),
    /// One for an emoji or another symbol. The next symbol may need another.
    Symbol,
}

impl Needs {
    /// `foreign` are the scripts of the characters in the whole text that are not built in. A word is never divided between
    /// fonts, since its letters may join.
    fn of(grapheme: &str, foreign: &[Script]) -> Self {
        match grapheme.chars().next().map(|letter| letter.script()) {
            None | Some(Script::Common | Script::Inherited | Script::Unknown) => {
                if grapheme.chars().all(is_built_in) { Self::BuiltIn } else { Self::Symbol }
            }
            Some(script) if foreign.contains(&script) => Self::Script(script),
            Some(_) => Self::BuiltIn,
        }
    }
}

/// A part of a text with one style, font and direction.
struct Piece<'a> {
    span: Node<'a, 'a>,
    needs: Needs,
    is_right_to_left: bool,
    letters: String,
}

impl Piece<'_> {
    /// Whether the next grapheme of the same direction belongs to it.
    fn takes(&self, next: &Self) -> bool {
        let fits = match self.needs {
            Needs::BuiltIn => next.needs == self.needs,
            Needs::Script(_) => next.needs == self.needs || next.letters == " ",
            Needs::Symbol => false,
        };
        fits && self.span == next.span
    }

    fn tspan(&self) -> String {
        // A space at the end would move to the other side.
        let reversed = || format!("{RLO}{}", self.letters.replace(' ', "\u{a0}"));
        let letters = if self.is_right_to_left { &reversed() } else { &self.letters };
        format!("<tspan{}>{}</tspan>", attributes(self.span), escape(letters))
    }
}

/// One of Ringside's SVG files, with its mixed texts split. `width` measures a `<text>` element.
pub(super) fn split(
    svg: &str,
    width: &mut dyn FnMut(&str) -> Result<f32, Failure>,
) -> Result<String, Failure> {
    let (mut out, mut copied) = (String::new(), 0);
    let document = Document::parse(svg).map_err(super::png::failure)?;
    for text in document.descendants().filter(|node| node.has_tag_name("text")) {
        let pieces = pieces(text);
        // The style that centres a text with several runs is for browsers.
        let shift =
            text.attribute("style").and_then(|style| style.rsplit_once("translate:")?.1.strip_suffix("px"));
        if shift.is_none() && (pieces.len() < 2 || pieces.iter().all(|piece| piece.needs == Needs::BuiltIn)) {
            continue;
        }
        let element = |x: f32, content: &str| {
            format!("<text x=\"{x}\" xml:space=\"preserve\"{}>{content}</text>", attributes(text))
        };
        // resvg drops a text of spaces alone, so a built-in piece is measured with a letter after it.
        let mut width = |piece: &Piece<'_>| match piece.needs {
            Needs::BuiltIn => Ok(width(&element(0.0, &(piece.tspan() + "|")))? - width(&element(0.0, "|"))?),
            Needs::Script(_) | Needs::Symbol => width(&element(0.0, &piece.tspan())),
        };
        let widths = pieces.iter().map(&mut width).collect::<Result<Vec<f32>, Failure>>()?;
        let before = match text.attribute("text-anchor") {
            _ if shift.is_some() => 0.5,
            Some("middle") => 0.5,
            Some("end") => 1.0,
            _ => 0.0,
        };
        let number = |given: Option<&str>| given.unwrap_or("0").parse::<f32>().map_err(super::png::failure);
        let anchor = number(text.attribute("x"))? + number(shift)?;
        let mut x = anchor - widths.iter().sum::<f32>() * before;
        out += &svg[copied..text.range().start];
        for (piece, width) in pieces.iter().zip(widths) {
            out += &element(x, &piece.tspan());
            x += width;
        }
        copied = text.range().end;
    }
    Ok(out + &svg[copied..])
}

/// The pieces of a text from left to right, by Unicode's bidirectional algorithm.
fn pieces<'a>(text: Node<'a, 'a>) -> Vec<Piece<'a>> {
    let (mut line, mut spans) = (String::new(), Vec::new());
    for span in text.children() {
        line += span.text().unwrap_or_default();
        spans.resize(line.len(), span);
    }
    if line.is_empty() {
        return Vec::new();
    }
    let foreign: Vec<Script> =
        line.chars().filter(|letter| !is_built_in(*letter)).map(|letter| letter.script()).collect();
    let (levels, runs) = ParagraphBidiInfo::new(&line, Some(Level::ltr())).visual_runs(0..line.len());
    let mut all = Vec::new();
    for run in runs {
        let is_right_to_left = levels[run.start].is_rtl();
        let mut pieces: Vec<Piece<'a>> = Vec::new();
        let graphemes = line[run.clone()].grapheme_indices(true);
        for (at, grapheme) in graphemes.filter(|(_, grapheme)| !grapheme.starts_with(sets_direction)) {
            let (span, needs) = (spans[run.start + at], Needs::of(grapheme, &foreign));
            let next = Piece { span, needs, is_right_to_left, letters: grapheme.to_owned() };
            match pieces.last_mut().filter(|last| last.takes(&next)) {
                Some(last) => last.letters += grapheme,
                None => pieces.push(next),
            }
        }
        if is_right_to_left {
            pieces.reverse();
        }
        all.append(&mut pieces);
    }
    all
}

/// Whether a character begins or ends an embedding, an override or an isolate.
fn sets_direction(letter: char) -> bool {
    use BidiClass::{FSI, LRE, LRI, LRO, PDF, PDI, RLE, RLI, RLO};
    [LRE, RLE, LRO, RLO, PDF, LRI, RLI, FSI, PDI].contains(&bidi_class(letter))
}

/// An element's attributes, except those that place it horizontally.
fn attributes(element: Node<'_, '_>) -> String {
    let kept = element
        .attributes()
        .filter(|attribute| !matches!(attribute.name(), "x" | "text-anchor" | "style" | "space"));
    kept.flat_map(|attribute| {
        [" ".to_owned(), format!("{}=\"{}\"", attribute.name(), escape(attribute.value()))]
    })
    .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_script_gets_a_text_of_its_own_and_the_whole_keeps_its_anchor() {
        let svg = "<svg><text x=\"50\" text-anchor=\"middle\">a&lt; दूध👍🏽</text><text x=\"1\">größe שלום</text></svg>";
        let piece = |x, text| format!("<text x=\"{x}\" xml:space=\"preserve\"><tspan>{text}</tspan></text>");
        let pieces = [piece(35, "a&lt; "), piece(45, "दूध"), piece(55, "👍🏽")].concat();
        let expected = format!("<svg>{pieces}<text x=\"1\">größe שלום</text></svg>");
        assert_eq!(
            split(svg, &mut |text| Ok(if text.contains("</tspan>|") { 20.0 } else { 10.0 })).ok(),
            Some(expected)
        );
    }

    /// The pieces of a `<text>` with this content. Those that run from right to left begin with `←`.
    fn from_left(content: &str) -> Vec<String> {
        let text = format!("<text>{content}</text>");
        let document = Document::parse(&text).unwrap();
        let shown =
            |piece: &Piece<'_>| [if piece.is_right_to_left { "←" } else { "" }, &piece.letters].concat();
        pieces(document.root_element()).iter().map(shown).collect()
    }

    #[test]
    fn each_emoji_is_a_piece_in_whatever_block_it_is() {
        let emoji =
            ["⏱\u{fe0f}", "⏰", "✅", "⭐", "🇩🇪", "👩\u{200d}💻", "❤\u{fe0f}\u{200d}🔥", "1\u{fe0f}\u{20e3}"];
        assert_eq!(from_left(&format!("fi{} ✓", emoji.concat())), [&["fi"], &emoji[..], &[" ✓"]].concat());
    }

    #[test]
    fn a_script_that_is_built_in_only_in_part_stays_together() {
        assert_eq!(from_left("A: یہ پرانا ہے"), ["A: ", "←یہ پرانا ہے"]);
    }

    #[test]
    fn a_formula_in_a_hebrew_line_runs_from_left_to_right() {
        let line = "\u{202b}כאשר <tspan>R</tspan> + <tspan>W</tspan> > N תמיד ⏰!";
        assert_eq!(from_left(line), ["←!", "←⏰", "← תמיד ", "R", " + ", "W", " > N", "←כאשר "]);
        assert_eq!(from_left("the key <tspan>עגלת</tspan> קניות"), ["the key ", "← קניות", "←עגלת"]);
    }
}
