//! `[words]`: looks up built-in labels by their English text, and fills in their placeholders.

use super::labels::{UNUSED, all};
use super::{RIGHT_TO_LEFT, is_right_to_left};
use crate::support::spelling::text::{meant, quoted};
use crate::support::spelling::write;
use std::sync::{Arc, Mutex, PoisonError};

/// Whether a wrong use of a label panics. Test builds of this crate have no debug assertions: see the workspace's `Cargo.toml`.
const CHECKS_LABELS: bool = cfg!(any(test, feature = "checked-labels"));

/// An author's replacements for the built-in [`labels`](super::labels()).
///
/// ```
/// use ringside_sim::ScenarioFile;
/// let file = ScenarioFile::parse("ringside = 1\nwords.'hint for {node}' = 'Hinweis für {node}'")?;
/// assert_eq!(file.look().words.say("hint for {node}", &["C"]), "Hinweis für C");
/// assert_eq!(file.look().words.word("stale"), "stale");
/// # Ok::<(), ringside_sim::ScenarioError>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct Words {
    /// In file order, each label once.
    replaced: Vec<(&'static str, String)>,
    /// The labels that were looked up, if [`Words::noting`] asked for them.
    noted: Option<Arc<Mutex<Vec<&'static str>>>>,
}

impl Words {
    /// The longest replacement, in bytes.
    pub(crate) const MAX_TEXT: usize = 200;

    /// The text of a label. Its placeholders, if it has any, are left as they are.
    #[must_use]
    pub fn word(&self, label: &'static str) -> &str {
        if CHECKS_LABELS {
            assert!(all().any(|known| known == label), "{label:?} is missing from the table of labels");
        }
        if let Some(noted) = &self.noted {
            let mut noted = noted.lock().unwrap_or_else(PoisonError::into_inner);
            if !noted.contains(&label) {
                noted.push(label);
            }
        }
        self.replacement(label).unwrap_or(label)
    }

    /// The text of a label, with `values` for its placeholders in the order of the English text.
    #[must_use]
    pub fn say(&self, label: &'static str, values: &[&str]) -> String {
        if CHECKS_LABELS {
            assert_eq!(placeholders(label).count(), values.len(), "{label}");
        }
        let (mut said, mut rest) = (String::new(), self.word(label));
        let is_reversed =
            !values.is_empty() && !rest.is_ascii() && is_right_to_left(&without_placeholders(rest));
        while let Some((before, name, after)) = next_placeholder(rest) {
            let value = placeholders(label).zip(values).find(|(known, _)| *known == name);
            let value = value.map_or("", |(_, value)| value);
            // An empty value at the end, such as a label that the author has hidden, takes the punctuation before it away too.
            let is_dangling = value.is_empty() && after.is_empty();
            said.extend([
                if is_dangling { before.trim_end_matches([' ', ',', ':', '=']) } else { before },
                value,
            ]);
            rest = after;
        }
        if is_reversed { format!("{RIGHT_TO_LEFT}{said}{rest}\u{202c}") } else { said + rest }
    }

    /// The replaced labels with their texts, in file order.
    pub fn replaced(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.replaced.iter().map(|(label, text)| (*label, text.as_str()))
    }

    /// A copy that notes which labels are looked up. Its clones share the notes.
    #[must_use]
    pub fn noting(&self) -> Self {
        Self { noted: Some(Arc::default()), ..self.clone() }
    }

    /// The labels that were looked up since [`Words::noting`], in the order of the table.
    #[must_use]
    pub fn noted(&self) -> Vec<&'static str> {
        let Some(noted) = &self.noted else { return Vec::new() };
        let noted = noted.lock().unwrap_or_else(PoisonError::into_inner);
        all().filter(|label| noted.contains(label)).collect()
    }

    /// A line of `[words]` for each of these labels, with its current text.
    #[must_use]
    pub fn lines(&self, labels: &[&'static str]) -> String {
        let mut fields = write::Fields::default();
        for label in labels {
            fields.add(&write::key(label), write::quoted(self.replacement(label).unwrap_or(label)));
        }
        fields.lines()
    }

    fn replacement(&self, label: &str) -> Option<&str> {
        self.replaced().find(|(known, _)| *known == label).map(|(_, text)| text)
    }

    /// The label with this English text.
    pub(crate) fn label(english: &str) -> Result<&'static str, String> {
        all().chain(UNUSED.iter().copied()).find(|label| *label == english).ok_or_else(|| {
            // An author may copy a label from the picture, with a name where the table has a placeholder.
            let is_instance = |label: &&str| {
                next_placeholder(label)
                    .is_some_and(|(before, ..)| before.len() > 2 && english.starts_with(before))
            };
            let hint = meant(english, all()).or_else(|| all().find(is_instance));
            let hint =
                hint.map(|label| format!(", did you mean \"{label}\"?")).unwrap_or_else(|| ";".to_owned());
            format!(
                "unknown label {}{hint} `render --words` and the Editor list the labels in use",
                quoted(english)
            )
        })
    }

    /// Replaces a label.
    pub(crate) fn replace(&mut self, label: &'static str, text: &str) -> Result<(), String> {
        if text.len() > Self::MAX_TEXT || text.contains(char::is_control) {
            return Err(format!("the text for \"{label}\" must be one line of at most 200 bytes"));
        }
        if let Some(unknown) = placeholders(text).find(|name| placeholders(label).all(|known| known != *name))
        {
            let known: Vec<&str> = placeholders(label).collect();
            let known = if known.is_empty() { "none".to_owned() } else { known.join(" and ") };
            return Err(format!("unknown placeholder {}; \"{label}\" has {known}", quoted(unknown)));
        }
        self.replaced.retain(|(known, _)| *known != label);
        self.replaced.push((label, text.to_owned()));
        Ok(())
    }
}

impl PartialEq for Words {
    fn eq(&self, other: &Self) -> bool {
        self.replaced == other.replaced
    }
}

impl Eq for Words {}

/// The text before the first placeholder, the placeholder with its braces, and the text after it. Braces around nothing or
/// around several words are text.
fn next_placeholder(text: &str) -> Option<(&str, &str, &str)> {
    text.match_indices('{').find_map(|(start, _)| {
        let (name, after) = text[start + 1..].split_once('}')?;
        let is_name = !name.is_empty() && !name.contains([' ', '{']);
        is_name.then(|| (&text[..start], &text[start..start + name.len() + 2], after))
    })
}

fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(next_placeholder(text), |(.., after)| next_placeholder(after))
        .map(|(_, name, _)| name)
}

fn without_placeholders(text: &str) -> String {
    placeholders(text).fold(text.to_owned(), |text, name| text.replace(name, ""))
}
