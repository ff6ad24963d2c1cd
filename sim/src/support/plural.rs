//! English nouns that agree with a number, for the sentences of every crate.

use std::fmt::Display;

/// A number with its noun: `1 key`, `0 keys`, `2 replies`, `16 hashes`. In a phrase, the last word is the noun.
#[must_use]
pub fn count<N: Copy + Display + PartialEq + From<u8>>(number: N, one: &str) -> String {
    format!("{number} {}", noun(number, one))
}

/// The noun of [`count`] alone. It knows only regular plurals.
#[must_use]
pub fn noun<N: Copy + PartialEq + From<u8>>(number: N, one: &str) -> String {
    if number == N::from(1) { one.to_owned() } else { plural(one) }
}

fn plural(one: &str) -> String {
    match one.strip_suffix('y') {
        Some(stem) if !stem.ends_with(['a', 'e', 'o', 'u']) => format!("{stem}ies"),
        _ if one.ends_with("sh") || one.ends_with("ch") || one.ends_with(['s', 'x']) => format!("{one}es"),
        _ => format!("{one}s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_takes_the_singular() {
        assert_eq!([0, 1, 2_000].map(|number: u32| count(number, "key")), ["0 keys", "1 key", "2000 keys"]);
    }

    #[test]
    fn the_ending_follows_the_last_letters() {
        let plurals = ["ack", "tombstone reply", "hash", "branch", "loss"].map(|one| noun(2_u32, one));
        assert_eq!(plurals, ["acks", "tombstone replies", "hashes", "branches", "losses"]);
    }
}
