//! Decides whether an author's value can stand bare among the words of a sentence or a label.

use super::text;

/// Words that a reader would take for part of the sentence: function words, and those with which the store reports an outcome.
/// Words of two letters, such as `on` and `no`, need no entry.
const RESERVED: &str = "a all and any both but for none not nobody nothing off one out some that the this two yes \
    deleted down failed late lost missing pending stale timeout unknown";

/// A value among other words. It is quoted if it could be read as a part of them: `It missed “off”`, but `It missed eggs`.
/// A value that stands by itself or on a chip only has to be [visible](text::visible).
pub(crate) fn set_apart(value: &str) -> String {
    let is_quoted = value.starts_with('“') && value.ends_with('”');
    if is_quoted {
        value.to_owned()
    } else if reads_as_prose(value) {
        format!("“{value}”")
    } else {
        text::typed(value)
    }
}

/// Whether a value is several words, a number, which would read as a count, or a word that the sentence could have itself.
fn reads_as_prose(value: &str) -> bool {
    let is_number = value.bytes().all(|byte| byte.is_ascii_digit() || b"+-.".contains(&byte));
    let is_particle = value.len() == 2 && value.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_reserved = RESERVED.split(' ').any(|word| word.eq_ignore_ascii_case(value));
    value.contains(' ') || is_number || is_particle || is_reserved
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_value_that_could_be_misread_is_quoted() {
        for value in ["on", "No", "off", "deleted", "1", "-2.5", "sold out", "milk,tea", "", " "] {
            assert_eq!(set_apart(value), format!("“{value}”"));
        }
        for value in ["eggs", "tea", "x", "v1", "D5", "[rice]", "€120", "ada@example.org", "“ ”"] {
            assert_eq!(set_apart(value), value);
        }
    }
}
