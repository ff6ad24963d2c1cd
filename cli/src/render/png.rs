//! Rasterises a figure with resvg.

use super::fonts::{Fonts, is_built_in};
use super::scripts;
use crate::failure::Failure;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Group, Node, Options, Resolvers, Text, Tree};
use std::collections::{BTreeSet, HashMap};

/// The image pixels for each pixel of a figure.
#[derive(Clone, Copy)]
pub(super) enum Density {
    /// For a figure that was asked for in a certain size.
    Single = 1,
    Double = 2,
}

/// Draws figures.
pub(super) struct Painter {
    fonts: Fonts,
    /// The widths of `<text>` elements, which recur in the frames of a GIF.
    widths: HashMap<String, f32>,
    /// The characters for which there was no font.
    missing: BTreeSet<char>,
}

impl Painter {
    /// `lang` is the language of the author's texts, or empty.
    pub(super) fn new(lang: &str) -> Self {
        Self { fonts: Fonts::new(lang), widths: HashMap::new(), missing: BTreeSet::new() }
    }

    pub(super) fn paint(&mut self, svg: &str, density: Density) -> Result<Pixmap, Failure> {
        let mut width = |text: &str| {
            if let Some(known) = self.widths.get(text) {
                return Ok(*known);
            }
            let tree = parse(
                &format!("<svg xmlns=\"http://www.w3.org/2000/svg\" font-family=\"sans-serif\">{text}</svg>"),
                &self.fonts,
            )?;
            let width = texts(tree.root()).first().map_or(0.0, |text| text.bounding_box().width());
            self.widths.insert(text.to_owned(), width);
            Ok(width)
        };
        let tree = parse(&scripts::split(svg, &mut width)?, &self.fonts)?;
        self.missing.extend(missing_glyphs(&tree).chars());
        rasterise(&tree, density)
    }

    /// Warns of the characters that were drawn as empty boxes.
    pub(super) fn finish(self) {
        let missing: String = self.missing.into_iter().collect();
        if !missing.is_empty() {
            eprintln!("warning: no font has the characters \"{missing}\"; install one, or write an SVG");
        }
    }
}

/// The figure as a PNG.
pub(super) fn encode(svg: &str, density: Density, lang: &str) -> Result<Vec<u8>, Failure> {
    let mut painter = Painter::new(lang);
    let image = painter.paint(svg, density)?;
    painter.finish();
    image.encode_png().map_err(failure)
}

pub(super) fn failure(cause: impl std::fmt::Display) -> Failure {
    Failure::usage(format!("the picture cannot be drawn: {cause}"))
}

fn parse(svg: &str, font: &Fonts) -> Result<Tree, Failure> {
    Tree::from_str(svg, &Options::default(), &Resolvers { font, ..Resolvers::default() }).map_err(failure)
}

fn rasterise(tree: &Tree, density: Density) -> Result<Pixmap, Failure> {
    let drawn = tree.size();
    let [width, height] = [drawn.width(), drawn.height()].map(|side| side * f32::from(density as u8));
    let mut image = Pixmap::new(width as u32, height as u32).ok_or_else(|| failure("it has no area"))?;
    let scale = Transform::from_scale(width / drawn.width(), height / drawn.height());
    resvg::render(tree, scale, &mut image.as_mut());
    Ok(image)
}

fn texts(group: &Group) -> Vec<&Text> {
    let within = group.children().iter().flat_map(|node| match node {
        Node::Group(group) => texts(group),
        Node::Text(text) => vec![&**text],
        Node::Path(_) | Node::Image(_) => Vec::new(),
    });
    within.collect()
}

/// The characters that would be drawn as empty boxes.
fn missing_glyphs(tree: &Tree) -> String {
    let mut missing = BTreeSet::new();
    for text in texts(tree.root()) {
        let glyphs = text.layouted().iter().flat_map(|span| &span.positioned_glyphs);
        for glyph in glyphs.filter(|glyph| glyph.id.0 == 0) {
            // Of the glyphs for a character and its marks, only one has the text.
            let letters = if glyph.text.is_empty() { text.chunks()[0].text() } else { &glyph.text };
            missing.extend(letters.chars().filter(|letter| !is_built_in(*letter)));
        }
    }
    missing.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_scene::Size;
    use ringside_scene::mark::Lettering;
    use ringside_scene::{Ink, Mark, Point, Selection, StageView, View, figure, svg};
    use ringside_sim::{Recording, Scenario, scenario::builtin};

    fn default_figure(name: &str, shown: StageView) -> String {
        let mut recording = Recording::new(Scenario::parse(builtin(name).unwrap()).unwrap());
        let spot = figure::moment_for(&mut recording, shown, ringside_scene::Presentation::default());
        let (snapshot, selection) = (&recording.snapshot(spot.position), &Selection::default());
        let view = View { recording: &recording, snapshot, position: spot.position, now: spot.at, selection };
        ringside_scene::Story::of(&recording)
            .show(&view, false, |scene| figure::of_scene(scene, shown, name))
            .unwrap()
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn every_view_shows_its_labels_without_css() {
        let cases = [
            ("stale-read", "Stale read"),
            ("one-site-is-gone", "west"),
            ("stale-read", "A read can be stale"),
            ("stale-read", "get cart"),
            ("siblings", "concurrent versions"),
            ("merkle-trees", "hashes"),
            ("who-says-it-is-down", "Suspicion of"),
            ("a-node-joins", "has joined"),
            ("unknown-refused", "down"),
            ("overlap", "Puts answered within"),
            ("stale-read", "written: W"),
        ];
        assert_eq!(cases.len(), StageView::ALL.len());
        for (shown, (name, expected)) in StageView::ALL.iter().zip(cases) {
            let (file, view) = (default_figure(name, *shown), shown.name());
            let tree = parse(&file, &Fonts::new("")).unwrap();
            let blank = parse(&file.replace("<text ", "<text display=\"none\" "), &Fonts::new("")).unwrap();
            let [image, blank] = [&tree, &blank].map(|tree| rasterise(tree, Density::Double).unwrap());
            assert_eq!(image.data()[..4], [0xfa, 0xf9, 0xf6, 0xff], "{view}: the background is light");
            assert_eq!(missing_glyphs(&tree), "", "{view}");
            let labels = texts(tree.root());
            assert!(
                labels.iter().any(|label| label.chunks()[0].text().contains(expected)),
                "{view}: {expected}"
            );
            for label in labels {
                let area = label.abs_bounding_box();
                let pixels = |from: f32, to: f32| (from * 2.0) as u32..(to * 2.0) as u32;
                let contrast = |x, y| Some(image.pixel(x, y)?.green().abs_diff(blank.pixel(x, y)?.green()));
                let inked = pixels(area.top(), area.bottom())
                    .any(|y| pixels(area.left(), area.right()).any(|x| contrast(x, y) > Some(40)));
                assert!(inked, "{view}: \"{}\" is invisible", label.chunks()[0].text());
            }
        }
    }

    #[test]
    fn characters_without_a_font_are_found() {
        for text in ["молоко \u{10fffd}", "\u{10fffd}\u{fe0f} with a selector", "\u{10fffd}\u{301}"] {
            let label = Mark::text(Point::new(50.0, 50.0), text, Lettering::plain(12.0), Ink::Text);
            let file = svg::for_both_themes(&[label], Size { width: 100.0, height: 100.0 }, "");
            assert_eq!(missing_glyphs(&parse(&file, &Fonts::new("")).unwrap()), "\u{10fffd}", "{text}");
        }
    }
}
