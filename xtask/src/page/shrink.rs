//! Makes the wasm and its glue compress better, by changing names and no code.

const CUSTOM: u8 = 0;
const IMPORTS: u8 = 2;
const CODE: u8 = 10;
/// How the custom section with the names begins, and the id of its part about functions.
const NAMES: &[u8] = b"\x04name";
const FUNCTIONS: u8 = 1;

/// The module and its glue for wasm-opt. `None` if the module is malformed or has no names.
pub(super) fn renamed(module: &[u8], glue: &str) -> Option<(Vec<u8>, String)> {
    let (header, content) = module.split_at_checked(8)?;
    let mut sections = parts(content)?;
    let (imports, glue) = short_imports(part(&sections, IMPORTS)?, without_comments(glue))?;
    let at = sections.iter().position(|(id, content)| *id == CUSTOM && content.starts_with(NAMES))?;
    let names = part(&parts(&sections[at].1[NAMES.len()..])?, FUNCTIONS)?;
    let ranks = ranks(names, part(&sections, CODE)?, number(&mut &imports[..])?)?;
    let names = [NAMES, &[FUNCTIONS], &with_size(&ranks)].concat();
    sections[at].1 = &names;
    sections.iter_mut().find(|(id, _)| *id == IMPORTS)?.1 = &imports;
    let sections = sections.into_iter().flat_map(|(id, content)| [vec![id], with_size(content)].concat());
    Some((header.iter().copied().chain(sections).collect(), glue))
}

/// The glue without indentation and without the documentation that wasm-bindgen copies from Rust.
fn without_comments(glue: &str) -> String {
    let is_comment = |line: &str| line == "/**" || line == "*/" || line == "*" || line.starts_with("* ");
    glue.lines().map(str::trim).filter(|line| !is_comment(line)).flat_map(|line| [line, "\n"]).collect()
}

/// Numbers the imports, in their section and in the glue. The hashes in their names do not compress.
fn short_imports(mut section: &[u8], mut glue: String) -> Option<(Vec<u8>, String)> {
    let count = number(&mut section)?;
    let mut imports = encoded(count);
    for index in 0..count {
        let (module, name) = (sized(&mut section)?, str::from_utf8(sized(&mut section)?).ok()?);
        // wasm-bindgen imports nothing but functions: a 0, and the number of a type.
        section = section.strip_prefix(&[0])?;
        let key = format!("\n{name}: ");
        let short = if glue.contains(&key) { format!("_{index}") } else { name.to_owned() };
        glue = glue.replace(&key, &format!("\n{short}: "));
        imports.extend(
            [with_size(module), with_size(short.as_bytes()), vec![0], encoded(number(&mut section)?)]
                .concat(),
        );
    }
    Some((imports, glue))
}

/// Names each function after its rank, by which wasm-opt then sorts it. Similar functions become neighbours, since gzip
/// looks back only 32 kB. The numbers of the functions begin after those of the imports.
fn ranks(mut names: &[u8], mut code: &[u8], imports: usize) -> Option<Vec<u8>> {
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
    Some(renamed)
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
    fn module(import: &str, names: [&str; 4]) -> Vec<u8> {
        let code =
            [vec![4], with_size(&[9; 200]), with_size(&[1]), with_size(&[2]), with_size(&[3])].concat();
        let names =
            (1..).zip(names).flat_map(|(index, name)| [vec![index], with_size(name.as_bytes())].concat());
        let names = [NAMES, &[FUNCTIONS], &with_size(&[vec![4], names.collect()].concat())].concat();
        let imports = [&b"\x01\x01m"[..], &with_size(import.as_bytes()), &[0, 7]].concat();
        [
            &b"\0asm\x01\0\0\0\x02"[..],
            &with_size(&imports),
            &[CODE],
            &with_size(&code),
            &[CUSTOM],
            &with_size(&names),
        ]
        .concat()
    }

    #[test]
    fn imports_get_numbers_and_the_implementations_of_a_method_become_neighbours() {
        let given = module(
            "__wbg_f_12ab",
            [
                "<a::A as c::Clone>::clone::h0000000000000000",
                "<b::B as c::Clone>::clone::{{closure}}::h1111111111111111",
                "d::helper",
                "<e::E as c::Clone>::clone::hffffffffffffffff",
            ],
        );
        let glue = "/**\n * Why.\n *\n */\nconst m = {\n    __wbg_f_12ab: (a) => a * 2,\n};\n";
        let expected = module("_0", ["000002", "000000", "000003", "000001"]);
        assert_eq!(
            renamed(&given, glue),
            Some((expected, "const m = {\n_0: (a) => a * 2,\n};\n".to_owned()))
        );
        assert!((0..given.len()).all(|length| renamed(&given[..length], glue).is_none()));
    }
}
