//! The fonts of a PNG or a GIF: DejaVu, which is built in, and the system's fonts for the characters that it lacks.

use resvg::usvg::fontdb::{self, Database, FaceInfo};
use resvg::usvg::{Font, FontData, FontKey, FontResolver, FontdbResolver};
use skrifa::{FontRef, MetadataProvider, charmap::Charmap};
use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex, OnceLock, PoisonError};

/// A character, the weight that is wanted for it, and the fonts that were tried.
type Search = (char, u16, Vec<FontKey>);

/// Finds fonts, and remembers them: a GIF asks the same questions for each frame, and each answer reads many font files.
pub(super) struct Fonts {
    built_in: FontdbResolver,
    /// The built-in faces, with the same keys, and then the system's. They are only loaded for a missing character, so that
    /// other figures are the same on every machine.
    all: OnceLock<(Arc<Database>, FontdbResolver)>,
    lang: String,
    fallbacks: Mutex<HashMap<Search, Option<FontKey>>>,
    loaded: Mutex<HashMap<FontKey, Option<FontData>>>,
}

impl Fonts {
    /// `lang` is the language of the author's texts, or empty.
    pub(super) fn new(lang: &str) -> Self {
        Self {
            built_in: FontdbResolver::new(built_in),
            all: OnceLock::new(),
            lang: lang.to_ascii_lowercase(),
            fallbacks: Mutex::default(),
            loaded: Mutex::default(),
        }
    }

    fn all(&self) -> &(Arc<Database>, FontdbResolver) {
        self.all.get_or_init(|| {
            let (mut all, mut system) = (built_in(), Database::new());
            system.load_system_fonts();
            let mut faces: Vec<FaceInfo> = system.faces().cloned().collect();
            faces.sort_by_cached_key(|face| (rank(face, &self.lang), face.post_script_name.clone()));
            for face in faces {
                all.push_face_info(face);
            }
            let all = Arc::new(all);
            (Arc::clone(&all), FontdbResolver::new(move || all))
        })
    }

    /// The first system font with the character, in the wanted weight if its family has that.
    fn search(&self, letter: char, font: &Font, used: &[FontKey]) -> Option<FontKey> {
        let (faces, resolver) = self.all();
        let found = resolver.select_fallback(letter, font, used)?;
        let family = &faces.faces().nth(usize::try_from(found.0).ok()?)?.families;
        let is_bold = |face: &FaceInfo| {
            face.families == *family && face.weight.0 == 700 && face.style == fontdb::Style::Normal
        };
        let bold = (0..).zip(faces.faces()).find(|(_, face)| font.weight() > 500 && is_bold(face));
        Some(bold.map(|(key, _)| FontKey(key)).filter(|key| !used.contains(key)).unwrap_or(found))
    }
}

impl FontResolver for Fonts {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        self.built_in.select_font(font)
    }

    fn select_fallback(&self, letter: char, font: &Font, used: &[FontKey]) -> Option<FontKey> {
        let mut known = self.fallbacks.lock().unwrap_or_else(PoisonError::into_inner);
        let built_in = || self.built_in.select_fallback(letter, font, used);
        *known
            .entry((letter, font.weight(), used.to_vec()))
            .or_insert_with(|| built_in().or_else(|| self.search(letter, font, used)))
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        let mut known = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        known.entry(key).or_insert_with(|| self.built_in.load(key).or_else(|| self.all().1.load(key))).clone()
    }
}

/// Whether DejaVu Sans has the character.
pub(super) fn is_built_in(letter: char) -> bool {
    static CHARACTERS: LazyLock<Option<Charmap<'static>>> =
        LazyLock::new(|| Some(FontRef::new(dejavu::sans::regular()).ok()?.charmap()));
    letter.is_ascii() || CHARACTERS.as_ref().is_some_and(|characters| characters.map(letter).is_some())
}

fn built_in() -> Database {
    let mut fonts = Database::new();
    for font in [
        dejavu::sans::regular(),
        dejavu::sans::bold(),
        dejavu::sans::oblique(),
        dejavu::sans::bold_oblique(),
        dejavu::sans_mono::regular(),
        dejavu::sans_mono::bold(),
    ] {
        fonts.load_font_data(font.to_vec());
    }
    fonts.set_sans_serif_family("DejaVu Sans");
    fonts.set_monospace_family("DejaVu Sans Mono");
    fonts
}

/// The order in which fallbacks are tried: colour emoji, then upright sans-serif faces of regular weight. Chinese, Japanese and
/// Korean share characters but not their shapes, and their fonts have the region in their names.
fn rank(face: &FaceInfo, lang: &str) -> impl Ord + use<> {
    let has = |word: &str| face.families.iter().any(|(name, _)| name.split(' ').any(|part| part == word));
    let region = match lang.split('-').collect::<Vec<_>>()[..] {
        ["ja", ..] => "JP",
        ["ko", ..] => "KR",
        ["zh", "hant" | "tw" | "hk", ..] => "TC",
        _ => "SC",
    };
    let is_upright = face.style == fontdb::Style::Normal;
    (!has("Emoji"), !is_upright, face.weight.0.abs_diff(400), !has("Sans") || has("Mono"), !has(region))
}
