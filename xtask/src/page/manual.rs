//! The manual: the pages of `docs/` and three of the top level, built by mdBook into the site's `manual/`.
//!
//! The pages are written for a repository's browser. mdBook gets a copy of them, with links and figures that suit a book.

use std::fs;
use std::path::Path;

use crate::failure::Failure;
use crate::folders;
use crate::steps::run;
use crate::tools::{Toolbox, copy};

/// The pages that belong at the top level of a repository. In the book they lie beside `index.md`.
const TOP_LEVEL: [&str; 3] = ["ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"];
/// The folder of `docs/` with mdBook's settings and theme.
const SETTINGS: &str = "book";
/// Tells the page that it has a manual. `web/package/pack.js` takes it out again, together with the manual.
const LINK: &str = "<link rel=\"help\" href=\"manual/\">";

/// Builds the manual of the page in `site`, and links the page to it.
///
/// # Errors
/// When the page is not built, mdBook is missing, or a page of the manual is.
pub(crate) fn write(tools: &mut Toolbox, site: &Path) -> Result<(), Failure> {
    let page = site.join("index.html");
    if !page.is_file() {
        return Err(Failure::unusable("the manual needs the page; first run: cargo xtask build"));
    }
    tools.for_manual()?;
    let book = tools.root().join("target").join("manual");
    stage(tools.root(), &book)?;
    let manual = site.join("manual");
    run(tools.command("mdbook").arg("build").arg(&book).arg("--dest-dir").arg(&manual))?;
    for file in
        folders::files(&manual)?.iter().filter(|file| file.extension().is_some_and(|end| end == "html"))
    {
        rewrite(&manual.join(file), with_accessible_bar)?;
    }
    rewrite(&page, |html| html.replace(LINK, "").replacen("</head>", &format!("{LINK}</head>"), 1))
}

/// Replaces the content of `book` by what mdBook reads.
fn stage(root: &Path, book: &Path) -> Result<(), Failure> {
    let docs = root.join("docs");
    let sources = book.join("src");
    folders::empty(book)?;
    for file in folders::files(&docs)? {
        let staged = file.strip_prefix(SETTINGS).map_or_else(|_| sources.join(&file), |name| book.join(name));
        copy(&docs.join(&file), &staged)?;
        if file.extension().is_some_and(|end| end == "md") {
            rewrite(&staged, |text| with_live_figures(&with_top_level_inside(text)))?;
        }
    }
    for name in TOP_LEVEL {
        copy(&root.join(name), &sources.join(name))?;
        rewrite(&sources.join(name), |text| text.replace("](docs/", "]("))?;
    }
    Ok(())
}

fn rewrite(file: &Path, change: impl Fn(&str) -> String) -> Result<(), Failure> {
    let failed = |error| Failure::at(file, &error);
    fs::write(file, change(&fs::read_to_string(file).map_err(failed)?)).map_err(failed)
}

/// A page of `docs/` whose links to the pages of the top level go up one folder less.
fn with_top_level_inside(page: &str) -> String {
    TOP_LEVEL.iter().fold(page.to_owned(), |page, name| page.replace(&format!("../{name}"), name))
}

/// Replaces each `ringside` fence by its source and a block that becomes a player. A picture directly below a fence stands in
/// for that player, and is left out.
fn with_live_figures(page: &str) -> String {
    let mut lines = page.lines().peekable();
    let mut out = String::new();
    while let Some(line) = lines.next() {
        let ticks = &line[..line.len() - line.trim_start_matches('`').len()];
        if ticks.len() < 3 {
            out.extend([line, "\n"]);
            continue;
        }
        let inside = lines.by_ref().take_while(|inner| inner.trim_end() != ticks);
        let code: String = inside.flat_map(|inner| [inner, "\n"]).collect();
        if line.strip_prefix(ticks) != Some("ringside") {
            out.extend([line, "\n", &code, ticks, "\n"]);
            continue;
        }
        // As a fence, the figure would make mdBook's highlighter warn of an unknown language.
        let escaped = code.replace('&', "&amp;").replace('<', "&lt;");
        out.extend([ticks, "toml\n", &code, ticks, "\n\n<pre class=\"ringside\">", &escaped, "</pre>\n\n"]);
        lines.next_if(|next| next.is_empty());
        lines.next_if(|next| next.starts_with("!["));
    }
    out
}

/// Makes mdBook's menu bar a landmark, and its sidebar's toggle a button. As a label, a keyboard cannot reach it.
/// mdBook's own listener has to run before the checkbox changes, as it does with a label.
fn with_accessible_bar(html: &str) -> String {
    const LABEL: &str =
        r#"<label id="mdbook-sidebar-toggle" class="icon-button" for="mdbook-sidebar-toggle-anchor""#;
    const BUTTON: &str = concat!(
        r#"<button id="mdbook-sidebar-toggle" class="icon-button" type="button" "#,
        r#"onclick="setTimeout(() => document.getElementById('mdbook-sidebar-toggle-anchor').click())""#
    );
    let Some((before, after)) = html.split_once(LABEL) else { return html.to_owned() };
    let before = before.replace(r#"<div id="mdbook-menu-bar""#, r#"<div role="banner" id="mdbook-menu-bar""#);
    [&before, BUTTON, &after.replacen("</label>", "</button>", 1)].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fence_gets_its_source_and_loses_its_picture() {
        let page = "Before\r\n```ringside\r\n# R < N\r\n```\r\n\r\n![A ring](ring.svg)\r\nAfter\r\n";
        let book = "Before\n```toml\n# R < N\n```\n\n<pre class=\"ringside\"># R &lt; N\n</pre>\n\nAfter\n";
        assert_eq!(with_live_figures(page), book);
    }

    #[test]
    fn a_quoted_fence_and_other_pictures_stay() {
        let page = "````markdown\n```ringside\nringside = 2\n```\n````\n\n![A ring](ring.svg)\n`code`\n";
        assert_eq!(with_live_figures(page), page);
    }

    #[test]
    fn links_to_the_top_level_stay_inside_the_book() {
        let page = "[a](../CHANGELOG.md) [b](../../ARCHITECTURE.md#state) [c](../index.html)";
        let book = "[a](CHANGELOG.md) [b](../ARCHITECTURE.md#state) [c](../index.html)";
        assert_eq!(with_top_level_inside(page), book);
    }
}
