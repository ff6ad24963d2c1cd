//! Reads the `#:player` lines of a file. To TOML they are comments. `static/embed/fences.js` reads them by the same rules,
//! before any wasm is loaded.

use super::ScenarioError;
use super::text::{place, quoted};
use crate::support::spelling::source;

/// One option of a line such as `#:player view=merkle caption="Two trees" autoplay`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayerOption {
    /// Its name, which may be unknown.
    pub name: String,
    /// Its value without quotes; empty if it has none.
    pub value: String,
    place: (u32, u32),
}

/// What word processors make of an opening quote.
const CURLY_QUOTES: [char; 7] = ['“', '”', '„', '‘', '’', '«', '»'];

/// The options whose values are lists, each with the separator of its items.
const SEPARATORS: [(&str, char); 4] = [("hide", ','), ("tune", ','), ("versus", ','), ("cases", ';')];

impl PlayerOption {
    /// The options in the bytes of a file, in order. A list that is repeated is joined to its first occurrence.
    ///
    /// # Errors
    /// The file is no text, a quote is curly or not closed, or `scenario` names a built-in scenario although the file has its own.
    pub fn all_in(file: &[u8]) -> Result<Vec<Self>, ScenarioError> {
        let text = source::text(file)?;
        let has_scenario = text.lines().any(|line| !line.trim().is_empty() && !line.trim().starts_with('#'));
        let mut options = Vec::new();
        for (number, line) in (1..).zip(text.lines()) {
            let mut rest = after_prefix(line).unwrap_or_default();
            while let Some(start) = rest.find(|letter| !ends_name(letter)) {
                let (_, column) = place(line.as_bytes(), line.len() - rest.len() + start);
                let (name, after) = word(&rest[start..], ends_name);
                let mut option =
                    Self { name: name.to_owned(), value: String::new(), place: (number, column) };
                let unclosed = || option.error(format!("the value of {} has no closing quote", quoted(name)));
                let written = after.trim_start().trim_start_matches('=').trim_start();
                let (given, after) = value(name, after).ok_or_else(unclosed)?;
                if !given.is_empty() && written.starts_with(CURLY_QUOTES) {
                    let curly = format!("the value of {} begins with a curly quote; write \"", quoted(name));
                    return Err(option.error(curly));
                }
                if name == "scenario" && has_scenario {
                    let both = "this file names a built-in scenario and has its own; remove one";
                    return Err(option.error(both.to_owned()));
                }
                given.clone_into(&mut option.value);
                option.add_to(&mut options);
                rest = after;
            }
        }
        Ok(options)
    }

    /// A mistake in this option.
    #[must_use]
    pub const fn error(&self, message: String) -> ScenarioError {
        ScenarioError { place: Some(self.place), message }
    }

    fn add_to(self, options: &mut Vec<Self>) {
        let separator = SEPARATORS.iter().find(|(name, _)| *name == self.name);
        // A list without a value stays apart, so that it is reported at its own place.
        let is_same_list = |earlier: &&mut Self| {
            earlier.name == self.name && !earlier.value.is_empty() && !self.value.is_empty()
        };
        match separator.and_then(|(_, separator)| Some((separator, options.iter_mut().find(is_same_list)?))) {
            Some((separator, earlier)) => {
                earlier.value.push(*separator);
                earlier.value.push_str(&self.value);
            }
            None => options.push(self),
        }
    }
}

/// What follows `#:player`, if the line begins with it.
fn after_prefix(line: &str) -> Option<&str> {
    let directive = line.trim_start().strip_prefix('#')?.trim_start().strip_prefix(':')?.trim_start();
    let (name, rest) = word(directive, |letter| !letter.is_ascii_alphanumeric() && letter != '_');
    name.eq_ignore_ascii_case("player").then(|| rest.trim_prefix(':'))
}

fn ends_name(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, ',' | '=')
}

fn word(text: &str, ends: fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(ends).unwrap_or(text.len()))
}

/// The value after a name, and the rest of the line. `None` if a quote is not closed.
fn value<'t>(name: &str, text: &'t str) -> Option<(&'t str, &'t str)> {
    let Some(text) = text.trim_start().strip_prefix('=').map(str::trim_start) else {
        return Some(("", text));
    };
    match text.chars().next() {
        Some(quote @ ('"' | '\'')) => text[1..].split_once(quote),
        _ => Some(text.split_at(bare_value(name, text))),
    }
}

/// The length of a value without quotes. A comma ends it, except in a list such as `tally,late`, which goes on up to the next option.
fn bare_value(name: &str, text: &str) -> usize {
    const LISTS: [&str; 2] = ["hide", "tune"];
    const FLAGS: [&str; 4] = ["autoplay", "bare", "heading", "loop"];
    let is_item = |(item, after): &(&str, &str)| {
        LISTS.contains(&name)
            && !item.is_empty()
            && !FLAGS.contains(item)
            && !after.trim_start().starts_with('=')
    };
    let mut rest = word(text, |letter| letter.is_whitespace() || letter == ',').1;
    while let Some((_, after)) =
        rest.strip_prefix(',').map(|more| word(more.trim_start(), ends_name)).filter(is_item)
    {
        rest = after;
    }
    text.len() - rest.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(file: &[u8]) -> Vec<String> {
        let shown =
            |option: PlayerOption| option.error(format!("{}={}", option.name, option.value)).to_string();
        PlayerOption::all_in(file).unwrap().into_iter().map(shown).collect()
    }

    #[test]
    fn a_comma_continues_a_list_unless_an_option_follows() {
        let expected = ["1:10: hide=tally,late", "1:26: bare=", "1:31: at=end", "1:38: view=ring"];
        assert_eq!(read(b"#:player hide=tally,late,bare,at=end,view=ring"), expected);
        assert_eq!(
            read(b"#:player tune=r, w, loop, at = end"),
            ["1:10: tune=r, w", "1:21: loop=", "1:27: at=end"]
        );
    }

    #[test]
    fn a_repeated_list_is_joined_and_a_single_value_is_not() {
        assert_eq!(
            read(b"#:player hide=late at=1s versus=r=2\n#:player at=2s versus=w=3 hide=tally"),
            ["1:10: hide=late,tally", "1:20: at=1s", "1:26: versus=r=2,w=3", "2:10: at=2s"]
        );
        assert_eq!(read(b"#:player cases='A: r=1' cases='B: r=2'"), ["1:10: cases=A: r=1;B: r=2"]);
    }

    #[test]
    fn a_curly_quote_is_named_unless_straight_ones_enclose_it() {
        let error = PlayerOption::all_in("#:player cases=“A: r=1; B: r=2”".as_bytes()).unwrap_err();
        assert_eq!(error.to_string(), "1:10: the value of \"cases\" begins with a curly quote; write \"");
        assert_eq!(read("#:player caption=\"“Stale”\"".as_bytes()), ["1:10: caption=“Stale”"]);
    }

    #[test]
    fn options_keep_their_places_in_every_encoding() {
        let file = "#:players x\n # : Player: caption='ä b' bare, at = end\n#:player versus=r=2\nringside = 1 #:player y\n";
        let expected = ["2:14: caption=ä b", "2:28: bare=", "2:34: at=end", "3:10: versus=r=2"];
        let utf16: Vec<u8> = format!("\u{feff}{file}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(read(&utf16), expected);
        for ending in ["\n", "\r\n", "\r"] {
            assert_eq!(read(format!("\u{feff}{}", file.replace('\n', ending)).as_bytes()), expected);
        }
    }
}
