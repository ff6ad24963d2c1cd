//! Splits texts that mix scripts into one text for each script.
//!
//! resvg shapes a whole text with each of its fonts, and gives up if their numbers of glyphs differ. They do for every ligature,
//! so Devanagari or a composed emoji beside another script would be drawn as empty boxes.

use crate::failure::Failure;
use resvg::usvg::roxmltree::{Document, Node};
use ringside_scene::svg::escape;
use ringside_sim::look::RIGHT_TO_LEFT;

/// Characters that one font is likely to have.
#[derive(Clone, Copy, PartialEq)]
enum Script {
    BuiltIn,
    /// The scripts of South and Southeast Asia, by their Unicode block.
    Block(u32),
    EastAsian,
    Emoji,
}

impl Script {
    /// `None` for a character that joins or modifies the one before it.
    fn of(letter: char) -> Option<Self> {
        Some(match letter {
            '\u{200c}'
            | '\u{200d}'
            | '\u{20e3}'
            | '\u{964}'
            | '\u{965}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{e0000}'.. => return None,
            '\u{900}'..='\u{1cff}' => Self::Block(u32::from(letter) >> 7),
            '\u{2e80}'..='\u{d7ff}' | '\u{ff00}'..='\u{ffef}' | '\u{20000}'.. => Self::EastAsian,
            '\u{1f000}'..='\u{1faff}' => Self::Emoji,
            _ => Self::BuiltIn,
        })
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
        if shift.is_none()
            && (pieces.len() < 2 || pieces.iter().all(|(script, _)| *script == Script::BuiltIn))
        {
            continue;
        }
        let element = |x: f32, content: &str| {
            format!("<text x=\"{x}\" xml:space=\"preserve\"{}>{content}</text>", attributes(text))
        };
        // resvg drops a text of spaces alone, so a built-in piece is measured with a letter after it.
        let mut width = |(script, piece): &(Script, String)| match script {
            Script::BuiltIn => Ok(width(&element(0.0, &format!("{piece}|")))? - width(&element(0.0, "|"))?),
            Script::Block(_) | Script::EastAsian | Script::Emoji => width(&element(0.0, piece)),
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
        for ((_, piece), width) in pieces.iter().zip(widths) {
            out += &element(x, piece);
            x += width;
        }
        copied = text.range().end;
    }
    Ok(out + &svg[copied..])
}

/// A `<tspan>` for each part of a text in one style and script, from left to right.
fn pieces(text: Node<'_, '_>) -> Vec<(Script, String)> {
    let mut pieces: Vec<(Script, Node<'_, '_>, String)> = Vec::new();
    for span in text.children() {
        for letter in span.text().unwrap_or_default().chars() {
            let is_joined = pieces.last().is_some_and(|(.., letters)| letters.ends_with('\u{200d}'));
            let script = Script::of(letter).filter(|_| !is_joined);
            match pieces
                .last_mut()
                .filter(|(last, of, _)| *of == span && script.is_none_or(|own| own == *last))
            {
                Some((.., letters)) => letters.push(letter),
                None => pieces.push((script.unwrap_or(Script::BuiltIn), span, letter.into())),
            }
        }
    }
    let is_reversed = pieces.first().is_some_and(|(.., letters)| letters.starts_with(RIGHT_TO_LEFT));
    let direction = if is_reversed { RIGHT_TO_LEFT.into() } else { String::new() };
    if is_reversed {
        pieces.reverse();
    }
    let tspan = |(script, span, letters): (Script, _, String)| {
        // A space at the end would move to the other side.
        let letters = if is_reversed { letters.replace(' ', "\u{a0}") } else { letters };
        (script, format!("<tspan{}>{direction}{}</tspan>", attributes(span), escape(&letters)))
    };
    pieces.into_iter().map(tspan).collect()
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
}
