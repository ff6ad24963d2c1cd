//! Short labels for long node names, such as IP addresses and host names.

use super::setup::Setup;
use ringside_core::NodeId;
use ringside_core::order::inserted;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A name of up to this many characters is its own label. Longer names are shortened to at most this length,
/// provided that their labels stay distinct.
const SHORT: usize = 7;
/// The length of the shortest beginning of a name that may serve as its label: `fra` for `frankfurt`.
const FEWEST_LETTERS: usize = 3;
const SEPARATORS: [char; 6] = ['.', ':', '-', '_', '/', ' '];
/// The letters that look like 1 or 0 in common fonts.
const LIKE_DIGITS: [char; 4] = ['l', 'I', 'o', 'O'];

/// A distinct label for each node of a cluster: the part of its name that distinguishes it from the others. A label never reads
/// as a number, unless it is the name.
#[derive(Clone, Debug)]
pub struct Labels {
    labels: Vec<String>,
    longest_name: usize,
    longest_label: usize,
}

impl Labels {
    pub(crate) fn of(names: &[String]) -> Self {
        let is_long = |name: &str| name.chars().count() > SHORT;
        let long: Vec<&str> = names.iter().map(String::as_str).filter(|name| is_long(name)).collect();
        let accept = |shortened: Vec<String>, limit: usize| {
            let mut shortened = shortened.into_iter();
            let label = |name: &String| {
                if is_long(name) {
                    Some(unlike_a_number(shortened.next()?, name))
                } else {
                    Some(name.clone())
                }
            };
            let labels: Vec<String> = names.iter().map(label).collect::<Option<_>>()?;
            let is_whole = |(label, name): (&String, &String)| label == name || !label.contains('…');
            let fit = labels.iter().all(|label| (1..=limit).contains(&label.chars().count()))
                && labels.iter().zip(names).all(is_whole);
            (fit && distinct(labels.iter()) == labels.len()).then_some(labels)
        };
        let beginnings =
            |letters: usize| long.iter().map(|name| name.chars().take(letters).collect()).collect();
        let labels = (1..=4)
            .find_map(|parts| accept(long.iter().map(|name| ending(name, parts).to_owned()).collect(), SHORT))
            .or_else(|| accept(differing_parts(&long, words), SHORT))
            .or_else(|| (FEWEST_LETTERS..SHORT).find_map(|letters| accept(beginnings(letters), SHORT)))
            .or_else(|| {
                // Names with a long common beginning, such as `orders-primary-virginia`, get the beginning of their own word.
                let own = Some(differing_parts(&long, words))
                    .filter(|own| own.iter().all(|word| word.chars().all(char::is_alphabetic)))?;
                accept(own.iter().map(|word| word.chars().take(FEWEST_LETTERS).collect()).collect(), SHORT)
            })
            .or_else(|| {
                // A name with fewer parts than the others may lack a part that tells names apart, and would get `…` for it. In
                // that case all long names are abbreviated instead.
                let parts = differing_parts(&long, letters_and_numbers);
                let lacks_a_part = parts.iter().any(|label| label.contains('…'));
                let abbreviations = long.iter().copied().map(abbreviation).collect();
                if lacks_a_part { accept(abbreviations, SHORT) } else { accept(parts, usize::MAX) }
            })
            .unwrap_or_else(|| names.to_vec());
        let longest = |texts: &[String]| texts.iter().map(|text| text.chars().count()).max().unwrap_or(0);
        Self { longest_name: longest(names), longest_label: longest(&labels), labels }
    }

    /// The label of a node; empty if there is no such node.
    #[must_use]
    pub fn get(&self, node: NodeId) -> &str {
        let unknown = if node == Setup::FILLER { Setup::FILLER_NAME } else { "" };
        self.labels.get(node.index()).map_or(unknown, String::as_str)
    }

    /// The length of the longest full name, in characters.
    #[must_use]
    pub const fn longest_name(&self) -> usize {
        self.longest_name
    }

    /// The length of the longest label, in characters.
    #[must_use]
    pub const fn longest_label(&self) -> usize {
        self.longest_label
    }
}

/// Prefixes a label that would read as a number with the beginning of the name, the dot of an IP address, or `#`. In a picture, a
/// bare number could be mistaken for a counter or the number of a replica. The beginning reaches to the first letter that looks like
/// no digit: `c01` for `cass-01`, but `la01` for `larder-01`.
fn unlike_a_number(label: String, name: &str) -> String {
    if !reads_as_number(&label) || label == name {
        return label;
    }
    let rest = name.trim_start_matches(LIKE_DIGITS);
    let like_digits = &name[..name.len() - rest.len()];
    let Some(letter) = rest.chars().next().filter(|letter| letter.is_alphabetic()) else {
        return format!("{}{label}", if name.contains('.') { '.' } else { '#' });
    };
    // An abbreviation already begins with the name's first letter.
    let number = label.trim_prefix(like_digits.get(..1).unwrap_or_default());
    format!("{like_digits}{letter}{number}")
}

/// Whether a label looks like a number, as `1.101` and `l01` do. The end of an address, such as `.11`, does not.
fn reads_as_number(label: &str) -> bool {
    label.contains(|letter: char| letter.is_ascii_digit())
        && !label.starts_with('.')
        && label
            .chars()
            .all(|letter| letter.is_ascii_digit() || letter == '.' || LIKE_DIGITS.contains(&letter))
}

/// The parts of a name, each with the separator that ends it.
fn words(name: &str) -> Vec<&str> {
    name.split_inclusive(SEPARATORS).collect()
}

/// The characters of a name, with each run of digits as one part.
fn letters_and_numbers(mut name: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    while let Some(first) = name.chars().next() {
        let digits = name.bytes().take_while(u8::is_ascii_digit).count();
        let (part, rest) = name.split_at(digits.max(first.len_utf8()));
        parts.push(part);
        name = rest;
    }
    parts
}

fn distinct<T: Ord>(items: impl Iterator<Item = T>) -> usize {
    inserted::<T, BTreeSet<T>>(items).len()
}

/// The last parts of a name. A single part of an IP address keeps its separator, as operators write it: `.11`.
fn ending(name: &str, parts: usize) -> &str {
    match name.rmatch_indices(SEPARATORS).nth(parts - 1) {
        Some((at, "." | ":")) if parts == 1 => &name[at..],
        Some((at, _)) => &name[at + 1..],
        None => name,
    }
}

/// The first letter of each word of a name, and its numbers: `f1` for `frankfurt-1`.
fn abbreviation(name: &str) -> String {
    let is_number = |part: &str| part.starts_with(|letter: char| letter.is_ascii_digit());
    let parts = name.split(SEPARATORS).flat_map(|word| letters_and_numbers(word).into_iter().enumerate());
    parts.filter(|(at, part)| *at == 0 || is_number(part)).map(|(_, part)| part).collect()
}

/// Splits the names into columns, and greedily keeps those that distinguish the most names.
fn differing_parts(names: &[&str], split: fn(&str) -> Vec<&str>) -> Vec<String> {
    let rows: Vec<Vec<&str>> = names.iter().map(|name| split(name)).collect();
    let labels = |columns: &BTreeSet<usize>| -> Vec<String> {
        let joined =
            |row: &Vec<&str>| columns.iter().map(|at| *row.get(*at).unwrap_or(&"…")).collect::<String>();
        rows.iter().map(|row| joined(row).trim_end_matches(SEPARATORS).to_owned()).collect()
    };
    let width = rows.iter().map(Vec::len).max().unwrap_or(0);
    let mut kept = BTreeSet::new();
    for _ in 0..SHORT * 2 {
        let so_far = labels(&kept);
        if distinct(so_far.iter()) == rows.len() {
            break;
        }
        let worth = |at: &usize| {
            let column = || rows.iter().map(|row| row.get(*at));
            (
                distinct(so_far.iter().zip(column())),
                Reverse((column().flatten().map(|part| part.len()).max(), *at)),
            )
        };
        kept.extend((0..width).filter(|at| !kept.contains(at)).max_by_key(worth));
    }
    labels(&kept)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_keep_the_part_that_differs() {
        for (names, labels) in [
            ("A node-02", "A node-02"),
            ("192.0.2.11 192.0.2.111 H", ".11 .111 H"),
            ("192.168.1.101 192.168.1.102 192.168.2.101", ".1.101 .1.102 .2.101"),
            ("10.1.200.101 10.1.200.102 10.2.200.101", ".1.101 .1.102 .2.101"),
            ("10.0.0.11:7000 10.0.0.12:7000", "11:7000 12:7000"),
            ("2001:db8::a1 2001:db8::a2", ":a1 :a2"),
            ("2001:db8:a:0:0:0:0:1 2001:db8:a:0:0:0:0:2 2001:db8:b:0:0:0:0:1", "a:1 a:2 b:1"),
            (
                "db-eu-west-01.example.com db-eu-west-02.example.com db-us-east-01.example.com",
                "eu-01 eu-02 us-01",
            ),
            ("frankfurt singapore", "fra sin"),
            ("cass-eu-1 cass-eu-2 7", "c1 c2 7"),
            ("eastcassandra1 eastcassandra2 westcassandra1", "e1 e2 w1"),
            ("frankfurt-1 frankfurt-2 virginia-1", "f1 f2 v1"),
            ("cassandra101 cassandra102 cassandra201", "c101 c102 c201"),
            ("larder-01 larder-02", "la01 la02"),
            ("london-1 london-2 virginia-1", "lon1 lon2 v1"),
            ("database-l1 database-r1", "dl1 r1"),
            ("io-node-1 Io-node-2", "i1 #2"),
        ] {
            let names: Vec<String> = names.split(' ').map(str::to_owned).collect();
            assert_eq!(Labels::of(&names).labels.join(" "), labels);
        }
    }

    proptest::proptest! {
        #[test]
        fn labels_are_distinct_and_neither_cut_nor_numbers(names in proptest::collection::btree_set("(node-0)?[aélO1.:-]{1,12}", 1..12)) {
            let names: Vec<String> = names.into_iter().collect();
            let labels = Labels::of(&names).labels;
            assert_eq!(distinct(labels.iter().filter(|label| !label.is_empty())), names.len());
            for (label, name) in labels.iter().zip(&names).filter(|(label, name)| label != name) {
                assert!(!label.contains('…') && label.parse::<u64>().is_err(), "{label} for {name}");
                let is_misread = label.contains('1') && label.replace(['l', 'O'], "0").parse::<u64>().is_ok();
                assert!(!is_misread, "{label} for {name}");
            }
        }
    }
}
