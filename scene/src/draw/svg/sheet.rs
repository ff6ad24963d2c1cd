//! The style sheet of a file.
//!
//! In an SVG that is pasted into a page, a `<style>` acts on the whole page, and a media query measures the window. So every rule
//! is scoped to the file's root element, which is marked with a digest of the rules. One figure's rules then apply to another
//! figure only if both have the same rules.

use super::THEMED;
use crate::Size;
use crate::draw::palette::{Palette, Theme};
use ringside_core::hash::Fingerprint;
use std::hash::Hasher;

/// Rules in which `&` stands for the root element.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sheet(String);

impl Sheet {
    /// The rule that keeps a file's hidden layouts hidden. Without it, a page's rule such as `svg { display: block }` would
    /// override their `display` attributes.
    pub(crate) fn hiding() -> Self {
        Self("&>svg[display=none]{display:none}".to_owned())
    }

    /// The rules for a file of this `size` that shows the last of its `layouts` that fits the available space. Each layout is
    /// given by its CSS class and the least space that it needs.
    pub(crate) fn choosing(size: Size, layouts: &[(&str, Size)]) -> Self {
        let Self(mut rules) = Self::hiding();
        let Size { width, height } = size;
        // A container has no size of its own, so `height: auto` in a page would collapse it.
        rules += &format!(
            "@supports(container-type:size){{&:not(:root){{container:ringside/size;\
             contain-intrinsic-size:{width}px {height}px;aspect-ratio:{width}/{height}}}}}"
        );
        // In an `<img>`, the figure is the root of its document, and a media query measures the image.
        for (query, root) in [("@media", "&:root"), ("@container ringside ", "&")] {
            for (class, Size { width, height }) in layouts {
                rules += &format!(
                    "{query}(min-width:{width}px) and (min-height:{height}px)\
                     {{{root}>svg[class]{{display:none}}{root}>svg.{class}{{display:inline}}}}"
                );
            }
        }
        Self(rules)
    }

    /// Adds the colours of the dark theme.
    pub(super) fn with_dark_theme(self) -> Self {
        let Self(mut rules) = self;
        rules += "@media(prefers-color-scheme:dark){&{color-scheme:light dark}";
        for (ink, name) in THEMED {
            let dark = Palette { theme: Theme::Dark, ..Palette::default() }.rgb(ink).css();
            rules += &format!("& .fill-{name}{{fill:{dark}}}& .stroke-{name}{{stroke:{dark}}}");
        }
        Self(rules + "}")
    }

    /// The attribute for the root element, and the `<style>` element. Both are empty if there are no rules.
    pub(super) fn scoped(&self) -> (String, String) {
        if self.0.is_empty() {
            return Default::default();
        }
        let mut digest = Fingerprint::default();
        digest.write(self.0.as_bytes());
        let scope = format!("s{:x}", digest.finish() as u32);
        // LibreOffice applies the rules inside any media query if they have only classes, so the scope is an attribute.
        let rules = self.0.replace('&', &format!("[data-ringside={scope}]"));
        (format!(" data-ringside=\"{scope}\""), format!("<style>{rules}</style>"))
    }
}
