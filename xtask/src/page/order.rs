//! Orders the functions of the wasm so that similar ones are neighbours, since gzip looks back only 32 kB.
//!
//! wasm-opt sorts functions by name, so this renames each to its rank. It changes no code: a poor order only costs bytes.

const CUSTOM: u8 = 0;
const IMPORTS: u8 = 2;
const CODE: u8 = 10;
/// How the custom section with the names begins, and the id of its part about functions.
const NAMES: &[u8] = b"\x04name";
const FUNCTIONS: u8 = 1;

/// The module with the ranks of its functions as their names. `None` if it is malformed or has no names.
pub(super) fn ranked(module: &[u8]) -> Option<Vec<u8>> {
    let (header, content) = module.split_at_checked(8)?;
    let mut sections = parts(content)?;
    let at = sections.iter().position(|(id, content)| *id == CUSTOM && content.starts_with(NAMES))?;
    let names = parts(&sections.remove(at).1[NAMES.len()..])?;
    let (mut names, mut code) = (part(&names, FUNCTIONS)?, part(&sections, CODE)?);
    // Imports are numbered first, and wasm-bindgen imports nothing but functions.
    let imports = number(&mut part(&sections, IMPORTS)?)?;
    let bodies: Vec<&[u8]> = (0..number(&mut code)?).map(|_| sized(&mut code)).collect::<Option<_>>()?;
    let mut functions: Vec<_> =
        bodies.into_iter().zip(imports..).map(|(body, index)| ("", body, index)).collect();
    for _ in 0..number(&mut names)? {
        let (index, name) = (number(&mut names)?, sized(&mut names)?);
        if let Some(own) = index.checked_sub(imports) {
            functions.get_mut(own)?.0 = family(str::from_utf8(name).ok()?);
        }
    }
    functions.sort_unstable();
    let mut ranks: Vec<(usize, usize)> = functions.iter().map(|(.., index)| *index).zip(0..).collect();
    ranks.sort_unstable();

    let mut renamed = encoded(ranks.len());
    for (index, rank) in ranks {
        renamed.extend([encoded(index), with_size(format!("{rank:06}").as_bytes())].concat());
    }
    let names = [NAMES, &[FUNCTIONS], &with_size(&renamed)].concat();
    sections.push((CUSTOM, &names));
    let sections = sections.into_iter().flat_map(|(id, content)| [vec![id], with_size(content)].concat());
    Some(header.iter().copied().chain(sections).collect())
}

/// The part of a name that similar functions share: no hash, and of a trait's method not the type. A closure resembles the
/// code around it instead.
fn family(name: &str) -> &str {
    let name = name
        .rsplit_once("::h")
        .filter(|(_, hash)| hash.len() >= 16 && !hash.contains(':'))
        .map_or(name, |(path, _)| path);
    let method = name.split_once(" as ").filter(|_| !name.contains("{{closure}}"));
    method.map_or(name.trim_start_matches('<'), |(_, method)| method)
}

/// The sections of a module, or the parts of its names: each has an id, a size and its content.
fn parts(mut bytes: &[u8]) -> Option<Vec<(u8, &[u8])>> {
    let mut parts = Vec::new();
    while let Some(id) = bytes.split_off_first() {
        parts.push((*id, sized(&mut bytes)?));
    }
    Some(parts)
}

fn part<'a>(parts: &[(u8, &'a [u8])], wanted: u8) -> Option<&'a [u8]> {
    parts.iter().find(|(id, _)| *id == wanted).map(|(_, content)| *content)
}

/// Takes a number in LEB128 off the front.
fn number(bytes: &mut &[u8]) -> Option<usize> {
    let digits = bytes.split_off(..=bytes.iter().take(5).position(|byte| *byte < 0x80)?)?;
    Some(digits.iter().rev().fold(0, |number, byte| number << 7 | usize::from(byte & 0x7f)))
}

/// Takes a size and that many bytes off the front.
fn sized<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let size = number(bytes)?;
    bytes.split_off(..size)
}

fn encoded(number: usize) -> Vec<u8> {
    let low = number.to_le_bytes()[0];
    if number < 0x80 { vec![low] } else { [vec![low | 0x80], encoded(number >> 7)].concat() }
}

fn with_size(content: &[u8]) -> Vec<u8> {
    [&encoded(content.len()), content].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A module with one import and four functions. It has only the sections that are read.
    fn module(names: [&str; 4]) -> Vec<u8> {
        let code =
            [vec![4], with_size(&[9; 200]), with_size(&[1]), with_size(&[2]), with_size(&[3])].concat();
        let names =
            (1..).zip(names).flat_map(|(index, name)| [vec![index], with_size(name.as_bytes())].concat());
        let names = [NAMES, &[FUNCTIONS], &with_size(&[vec![4], names.collect()].concat())].concat();
        [&b"\0asm\x01\0\0\0\x02\x01\x01\x0a"[..], &with_size(&code), &[CUSTOM], &with_size(&names)].concat()
    }

    #[test]
    fn the_implementations_of_a_method_become_neighbours_in_the_order_of_their_code() {
        let given = module([
            "<a::A as c::Clone>::clone::h0000000000000000",
            "<b::B as c::Clone>::clone::{{closure}}::h1111111111111111",
            "d::helper",
            "<e::E as c::Clone>::clone::hffffffffffffffff",
        ]);
        assert_eq!(ranked(&given), Some(module(["000002", "000000", "000003", "000001"])));
        assert!((0..given.len()).all(|length| ranked(&given[..length]).is_none()));
    }
}
