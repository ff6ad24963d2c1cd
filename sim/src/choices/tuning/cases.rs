//! The `cases` attribute of an embedded figure: labelled sets of settings that its author offers to the reader. Each set is
//! written like the `versus` attribute, as in `r=2 w=2`.

use crate::support::spelling::text::{listed, quoted};
use std::ops::RangeInclusive;

/// How many cases a figure may have: its switch needs at least two positions, and more than six do not fit on a phone.
const COUNT: RangeInclusive<usize> = 2..=6;
const EXAMPLE: &str = "cases=\"ONE: r=one; ALL: r=all\"";

/// The alternatives among which the reader of a figure chooses. A [`Tuner`](super::Tuner) checks them against a story.
///
/// ```
/// let cases = ringside_sim::tuning::Cases::parse("Collected:; Kept: tombstones=keep")?;
/// assert_eq!(cases.labels().collect::<Vec<_>>(), ["Collected", "Kept"]);
/// # Ok::<(), String>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cases(Vec<Case>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Case {
    pub(super) label: String,
    /// The settings that this case changes, in the syntax of [`Versus`](crate::Versus); empty if it leaves the file as it is.
    pub(super) settings: String,
}

impl Cases {
    /// Reads cases that are separated by semicolons. A label ends at its first colon.
    ///
    /// # Errors
    /// A clause that says what is wrong, and what to write.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut cases: Vec<Case> = Vec::new();
        for written in text.split(';').map(str::trim).filter(|written| !written.is_empty()) {
            let case = Case::parse(written)?;
            if cases.iter().any(|earlier| earlier.label == case.label) {
                return Err(format!("two cases have the label {}; rename one", quoted(&case.label)));
            }
            cases.push(case);
        }
        if !COUNT.contains(&cases.len()) {
            return Err(format!(
                "write two to six cases, not {}; separate them by semicolons, within quotes: {EXAMPLE}",
                cases.len()
            ));
        }
        Ok(Self(cases))
    }

    /// The labels of the cases, in the author's order.
    pub fn labels(&self) -> impl ExactSizeIterator<Item = &str> {
        self.0.iter().map(|case| case.label.as_str())
    }

    /// Whether there are no cases, as in the default value.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The index of the case with this label. Without an exact match, upper and lower case count as equal.
    ///
    /// # Errors
    /// A clause that lists the labels.
    pub fn index_of(&self, label: &str) -> Result<usize, String> {
        if self.is_empty() {
            return Err(format!("this figure has no cases; write them like {EXAMPLE}"));
        }
        let exact = self.labels().position(|known| known == label);
        exact.or_else(|| self.labels().position(|known| known.eq_ignore_ascii_case(label.trim()))).ok_or_else(
            || format!("there is no case {}; the cases are: {}", quoted(label), listed(self.labels())),
        )
    }

    pub(super) fn all(&self) -> &[Case] {
        &self.0
    }
}

impl Case {
    fn parse(written: &str) -> Result<Self, String> {
        let parts = written.split_once(':').map(|(label, settings)| (label.trim(), settings.trim()));
        match parts {
            Some((label, settings)) if !label.is_empty() => {
                Ok(Self { label: label.to_owned(), settings: settings.to_owned() })
            }
            _ => Err(format!(
                "{} is not a label and a colon, followed by settings; write, for example, {EXAMPLE}",
                quoted(written)
            )),
        }
    }
}
