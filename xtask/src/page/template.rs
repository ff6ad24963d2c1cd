//! Turns `index.html` into the page: one style sheet, and the names of the compiled files.

use std::fs;
use std::path::Path;

use super::wasm::Compiled;
use crate::failure::Failure;
use crate::release::hashed;

/// How `index.html` begins a link to a style sheet, up to its path.
const SHEET: &str = "<link rel=\"stylesheet\" href=\"";

/// Writes the page and its style sheet into `folder`. The sheets are joined, since each would be another request before
/// anything is shown.
pub(super) fn write(root: &Path, compiled: &Compiled, folder: &Path) -> Result<(), Failure> {
    let read = |name: &str| {
        let path = root.join(name);
        fs::read_to_string(&path).map_err(|error| Failure::at(&path, &error))
    };
    let template = read("index.html")?;
    check(&template)?;
    let sheets = template.lines().filter_map(sheet).map(|name| Ok(plain(&read(name)?)));
    let styles = sheets.collect::<Result<String, Failure>>()?;
    let styles_name = format!("page-{:016x}.css", hashed(styles.as_bytes()));
    let wasm = compiled.folder.join(&compiled.wasm);
    let bytes = fs::metadata(&wasm).map_err(|error| Failure::at(&wasm, &error))?.len();
    let html = filled(&template, &styles_name, compiled).replace("{{bytes}}", &bytes.to_string());
    for (name, text) in [(styles_name.as_str(), styles), ("index.html", html)] {
        let path = folder.join(name);
        fs::write(&path, text).map_err(|error| Failure::at(&path, &error))?;
    }
    Ok(())
}

/// Refuses the tags that would otherwise have no effect.
fn check(template: &str) -> Result<(), Failure> {
    for (number, line) in (1..).zip(template.lines()) {
        let is_trunk_asset = line.contains("data-trunk") && !line.contains("data-trunk-skip");
        if is_trunk_asset || (line.contains("rel=\"stylesheet\"") && sheet(line).is_none()) {
            return Err(Failure::failed(format!(
                "index.html:{number}: the build does not read this tag; link a style sheet on a line of its own, as \
                 {SHEET}static/styles/NAME.css\">; other files in static/ need no tag"
            )));
        }
    }
    Ok(())
}

/// The path of the style sheet that a line links to.
fn sheet(line: &str) -> Option<&str> {
    Some(line.trim_start().strip_prefix(SHEET)?.split_once('"')?.0)
}

/// The template with a link to `styles` in place of its first style sheet, and without the others or trunk's tag.
fn filled(template: &str, styles: &str, compiled: &Compiled) -> String {
    let (mut html, mut link) = (String::new(), Some(format!("    {SHEET}./{styles}\">\n")));
    for line in template.split_inclusive('\n').filter(|line| !line.contains("data-trunk")) {
        match sheet(line) {
            Some(_) => html.extend(link.take()),
            None => html.push_str(line),
        }
    }
    html.replace("{{glue}}", &compiled.glue).replace("{{wasm}}", &compiled.wasm)
}

/// A style sheet without comments and indentation.
pub(super) fn plain(css: &str) -> String {
    let mut plain = String::with_capacity(css.len());
    for (at, part) in css.split("/*").enumerate() {
        // Each part but the first begins inside a comment.
        plain.push_str(if at == 0 { part } else { part.split_once("*/").map_or("", |(_, rest)| rest) });
    }
    plain.lines().map(str::trim).filter(|line| !line.is_empty()).flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::folders;

    #[test]
    fn a_tag_without_effect_is_refused_with_its_line() {
        for tag in [r#"<link data-trunk rel="css" href="a.css">"#, r#"<link href="a.css" rel="stylesheet">"#]
        {
            let failure = check(&format!("<head>\n{tag}\n")).expect_err(tag);
            assert!(failure.message.starts_with("index.html:2: "), "{}", failure.message);
        }
        assert_eq!(check(include_str!("../../../index.html")), Ok(()));
    }

    #[test]
    fn the_page_has_one_style_sheet_in_the_order_of_its_links() {
        let root = std::env::temp_dir().join(format!("ringside-template-{}", std::process::id()));
        let out = root.join("out");
        folders::empty(&out).unwrap();
        let template = "<title>\n  <link rel=\"stylesheet\" href=\"b.css\">\r\n<link rel=\"stylesheet\" href=\"a.css\">\n\
                        <link data-trunk data-trunk-skip>\n{{glue}} {{wasm}} {{figure}}\n";
        for (name, text) in [
            ("index.html", template),
            ("w.wasm", "wasm"),
            ("b.css", "/* One. */\n\nb {\n  c: d; /* Two. */\n}\n"),
        ] {
            fs::write(root.join(name), text).unwrap();
        }
        let compiled = Compiled { folder: root.clone(), glue: "g.js".into(), wasm: "w.wasm".into() };
        let missing = write(&root, &compiled, &out).unwrap_err();
        assert!(missing.message.contains("a.css"), "{}", missing.message);

        fs::write(root.join("a.css"), "a {}").unwrap();
        write(&root, &compiled, &out).unwrap();
        let [page, styles] = folders::files(&out).unwrap().try_into().unwrap();
        let read = |name| fs::read_to_string(out.join(name)).unwrap();
        assert_eq!(read(&styles), "b {\nc: d;\n}\na {}\n");
        let link = format!("<link rel=\"stylesheet\" href=\"./{}\">", styles.display());
        assert_eq!(read(&page), format!("<title>\n    {link}\ng.js w.wasm {{{{figure}}}}\n"));
        fs::remove_dir_all(root).unwrap();
    }
}
