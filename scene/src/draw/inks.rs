//! A [`Palette`] with the colours of a scenario file's `[colours]`.

use crate::draw::mark::Ink;
use crate::draw::palette::{Palette, Rgb, Theme};
use ringside_core::NodeId;
use ringside_sim::ScenarioFile;
use ringside_sim::look::Ground;

/// The least contrast of text, by WCAG 2.2.
const READABLE: f64 = 4.5;
const BLACK: Rgb = Rgb(0, 0, 0);
const WHITE: Rgb = Rgb(255, 255, 255);

/// The colours of a picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inks {
    palette: Palette,
    nodes: Vec<(NodeId, Rgb)>,
    /// The background and the text colour, if the author has chosen either.
    own: Option<(Rgb, Rgb)>,
    is_transparent: bool,
}

impl Inks {
    /// The colours that the file sets, and the palette's for the rest. If the file sets the background (`ground`) or the text
    /// colour (`ink`), that decides whether the theme is light or dark.
    #[must_use]
    pub fn of(file: &ScenarioFile, palette: Palette) -> Self {
        let look = file.look();
        let ground = if let Some(Ground::Colour(code)) = look.ground { Some(Rgb::hex(code)) } else { None };
        let ink = look.ink.map(Rgb::hex);
        let is_dark =
            ground.map(|ground| legible_on(ground) == WHITE).or(ink.map(|ink| legible_on(ink) == BLACK));
        let theme = is_dark.map_or(palette.theme, |is_dark| if is_dark { Theme::Dark } else { Theme::Light });
        let palette = Palette { theme, ..palette };
        let own = is_dark.map(|_| {
            let ground = ground.unwrap_or(palette.rgb(Ink::Ground));
            let usual = palette.rgb(Ink::Text);
            (
                ground,
                ink.unwrap_or(if usual.contrast(ground) >= READABLE { usual } else { legible_on(ground) }),
            )
        });
        Self {
            own,
            is_transparent: look.ground == Some(Ground::Transparent),
            ..Self::of_nodes(file, palette)
        }
    }

    /// The palette with only the file's node colours applied, for a picture that must match the page around it.
    #[must_use]
    pub fn of_nodes(file: &ScenarioFile, palette: Palette) -> Self {
        let nodes = file.look().nodes.iter();
        let nodes = nodes.filter_map(|(name, code)| Some((file.setup().node(name)?, Rgb::hex(*code))));
        Self { nodes: nodes.collect(), ..palette.into() }
    }

    /// The colour of `ink`.
    #[must_use]
    pub fn rgb(&self, ink: Ink) -> Rgb {
        let fill = |node| self.nodes.iter().find(|(of, _)| *of == node).map(|(_, fill)| *fill);
        let shade =
            |share: fn(Rgb, Rgb) -> f64| self.own.map(|(ground, ink)| mixed(ground, ink, share(ground, ink)));
        let chosen = match ink {
            Ink::Node(node) | Ink::Answer(node) => fill(node),
            Ink::OnNode(node) | Ink::OnAnswer(node) => fill(node).map(legible_on),
            Ink::Ground => shade(|_, _| 0.0),
            Ink::Shade => shade(|_, _| 0.07),
            Ink::Hair => shade(|_, _| 0.2),
            Ink::Muted => shade(|ground, ink| {
                let is_readable = |share: &f64| mixed(ground, ink, *share).contrast(ground) >= READABLE;
                [0.7, 0.8, 0.9].into_iter().find(is_readable).unwrap_or(1.0)
            }),
            Ink::Text | Ink::Rim => shade(|_, _| 1.0),
            Ink::Alarm => None,
        };
        chosen.unwrap_or_else(|| self.palette.rgb(ink))
    }

    /// Whether the author has chosen the background or the text colour, so that the reader's theme does not apply.
    #[must_use]
    pub const fn is_fixed(&self) -> bool {
        self.own.is_some()
    }

    /// Whether the picture has no background.
    #[must_use]
    pub const fn is_transparent(&self) -> bool {
        self.is_transparent
    }

    /// The same colours on a background.
    #[must_use]
    pub(crate) fn opaque(self) -> Self {
        Self { is_transparent: false, ..self }
    }
}

impl From<Palette> for Inks {
    fn from(palette: Palette) -> Self {
        Self { palette, ..Self::default() }
    }
}

/// Black or white, whichever contrasts more with a fill. That is readable on any fill.
fn legible_on(fill: Rgb) -> Rgb {
    if fill.contrast(WHITE) > fill.contrast(BLACK) { WHITE } else { BLACK }
}

/// The colour at `share` of the way from `ground` to `ink`.
fn mixed(ground: Rgb, ink: Rgb, share: f64) -> Rgb {
    let mix =
        |from: u8, to: u8| libm::round(f64::from(from) + (f64::from(to) - f64::from(from)) * share) as u8;
    Rgb(mix(ground.0, ink.0), mix(ground.1, ink.1), mix(ground.2, ink.2))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_readable_on_any_node_and_any_ground() {
        for code in (0..1 << 24).step_by(9_973) {
            let colours =
                format!("ringside = 1\ncolours = {{ nodes.A = '#{code:06x}', ground = '#{code:06x}' }}");
            let inks = Inks::of(&ScenarioFile::parse(&colours).unwrap(), Palette::default());
            let (node, ground) = (NodeId(0), inks.rgb(Ink::Ground));
            assert_eq!([inks.rgb(Ink::Node(node)), ground], [Rgb::hex(code); 2]);
            for text in [Ink::OnNode(node), Ink::Text, Ink::Muted] {
                assert!(inks.rgb(text).contrast(ground) >= READABLE, "{text:?} on {code:06x}");
            }
        }
    }

    #[test]
    fn a_light_ink_gets_a_dark_ground_in_either_theme() {
        let file = ScenarioFile::parse("ringside = 1\ncolors = { ink = '#fff', ground = 'none' }").unwrap();
        let inks = Inks::of(&file, Palette::default());
        assert!(inks.is_fixed() && inks.is_transparent() && inks.rgb(Ink::Ground).contrast(WHITE) > 15.0);
    }
}
