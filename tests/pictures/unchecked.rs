//! Groups the sentences that no rule checks by their kind, so that a reader of the test's output can see what is missing.

use std::cmp::Reverse;

use ringside_sim::Recording;

use super::reading::value;

const NODE: &str = "‹node›";
const VALUE: &str = "‹value›";
const NUMBER: &str = "‹n›";

/// The sentences of a text, with placeholders for their names, values and numbers. A list of equal items counts as one.
pub(crate) fn kinds(text: &str, run: &Recording) -> Vec<String> {
    let (setup, ops) = (run.setup(), run.trace().ops());
    let mut names: Vec<(&str, &str)> = Vec::new();
    for node in setup.nodes() {
        names.extend([(setup.name(node), NODE), (run.labels().get(node), NODE)]);
    }
    for op in ops {
        names.extend([(op.key.as_str(), "‹key›"), (op.client.as_str(), "‹client›")]);
        names.extend(value(op).map(|value| (value, VALUE)));
    }
    // Values that are numbers count as numbers.
    names.retain(|(name, _)| !name.chars().all(|letter| letter.is_ascii_digit()));
    names.sort_by_key(|(name, _)| Reverse(name.len()));

    let (mut kind, mut rest) = (String::new(), text);
    while !rest.is_empty() {
        let (placeholder, length) = first_word(rest, &names);
        kind.push_str(placeholder.unwrap_or(&rest[..length]));
        rest = &rest[length..];
    }
    for item in [NODE, VALUE, NUMBER] {
        for separator in [", ", " and ", ".", ":"] {
            let pair = format!("{item}{separator}{item}");
            while kind.contains(&pair) {
                kind = kind.replace(&pair, item);
            }
        }
    }
    let without_repeats = |sentence: &str| {
        let mut items: Vec<&str> = sentence.trim_end_matches('.').split(", ").collect();
        items.dedup();
        items.join(", ")
    };
    kind.split(". ").map(without_repeats).collect()
}

/// The placeholder for the beginning of a text, if it needs one, and the length of that beginning in bytes.
fn first_word<'a>(text: &str, names: &[(&str, &'a str)]) -> (Option<&'a str>, usize) {
    if let Some((quoted, _)) = text.strip_prefix('“').and_then(|rest| rest.split_once('”')) {
        return (Some(VALUE), quoted.len() + "“”".len());
    }
    let begins_with =
        |name: &str| text.strip_prefix(name).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric));
    if let Some((name, placeholder)) = names.iter().find(|(name, _)| begins_with(name)) {
        return (Some(placeholder), name.len());
    }
    let word = text.split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
    let length = if word.is_empty() { text.chars().next().map_or(0, char::len_utf8) } else { word.len() };
    (word.contains(|letter: char| letter.is_ascii_digit()).then_some(NUMBER), length)
}
