//! Names of saved files: `stale-read-24ms.svg`.

use super::share;
use ringside_core::Time;

/// The longest part of a name that comes from a title, in characters.
const LONGEST: usize = 50;

/// The part of a file name that identifies the scenario: its built-in name, or else its title reduced to letters, digits and
/// hyphens, which every file system accepts.
fn scenario(name: Option<&str>, title: &str) -> String {
    if let Some(name) = name {
        return name.to_owned();
    }
    // A combining mark, such as a virama, has no width and is part of its word.
    let is_mark =
        |letter: char| !letter.is_control() && ringside_scene::text::cells(&letter.to_string()) == 0;
    let words = title
        .split(|letter: char| !letter.is_alphanumeric() && !is_mark(letter))
        .filter(|word| !word.is_empty());
    let words: Vec<String> = words.map(lower_case).collect();
    let short: String = words.join("-").chars().take(LONGEST).collect();
    match short.trim_end_matches('-') {
        "" => "ringside".to_owned(),
        short => short.to_owned(),
    }
}

/// The browser has Unicode's case tables already; Rust's would add to the wasm.
fn lower_case(word: &str) -> String {
    if cfg!(target_arch = "wasm32") {
        js_sys::JsString::from(word).to_lower_case().into()
    } else {
        word.to_lowercase()
    }
}

/// The name of a picture of a moment, without its ending.
pub(crate) fn picture(name: Option<&str>, title: &str, at: Time) -> String {
    format!("{}-{}", scenario(name, title), share::moment(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_named_after_the_scenario() {
        let at = Time::from_micros;
        assert_eq!(picture(Some("stale-read"), "A stale read", at(24_000)), "stale-read-24ms");
        assert_eq!(picture(None, "My “first” run!", at(1_500)), "my-first-run-1500us");
        assert_eq!(scenario(None, "मान पढ़ना, प्रश्न"), "मान-पढ़ना-प्रश्न");
        assert_eq!(scenario(None, "../../etc/passwd"), "etc-passwd");
        assert_eq!(scenario(None, "Чтение: 2"), "чтение-2");
        for nothing in ["", "?", " \n"] {
            assert_eq!(scenario(None, nothing), "ringside");
        }
        assert_eq!(scenario(None, &"long ".repeat(40)).chars().count(), 49, "it ends with a word");
    }
}
