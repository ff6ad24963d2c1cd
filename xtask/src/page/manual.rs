//! The manual: the pages of `docs/` and three of the top level, built by mdBook into the site's `manual/`.
//!
//! The pages are written for a repository's browser. mdBook gets a copy of them, with links and figures that suit a book.

use std::fs;
use std::path::{Path, PathBuf};

use super::article;
use crate::failure::Failure;
use crate::folders::{self, Scratch};
use crate::steps::run;
use crate::tools::{Toolbox, copy};

/// The pages that belong at the top level of a repository. In the book they lie beside `index.md`.
const TOP_LEVEL: [&str; 3] = ["ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"];
/// The folder of `docs/` with mdBook's settings and theme.
const SETTINGS: &str = "book";
/// mdBook's table of contents for readers without scripts. It has no menu bar.
const CONTENTS: &str = "toc.html";
/// Marks the file that mdBook leaves at the old URL of a moved page. It has no menu bar either.
const REDIRECT: &str = r#"<meta http-equiv="refresh""#;
/// Marks the lines of `index.html` that link to the manual. `web/package/pack.js` removes the same lines.
const LINK: &str = "href=\"manual/";

/// The files and folders that the manual is built from.
pub(super) fn sources(root: &Path) -> Vec<PathBuf> {
    TOP_LEVEL.into_iter().chain(["docs"]).chain(article::SHEETS).map(|name| root.join(name)).collect()
}

/// Builds the manual into `folder`. It works as the folder `manual/` of a page, whose player draws its figures.
///
/// # Errors
/// When mdBook is missing, or a page of the manual is, or mdBook's HTML has changed.
pub(super) fn write(tools: &mut Toolbox, folder: &Path) -> Result<(), Failure> {
    tools.for_manual()?;
    // A server and `cargo xtask build` may run at the same time, so each has a copy of its own.
    let book = Scratch::BOOKS.path(tools.root()).join(folder.file_name().unwrap_or_default());
    stage(tools.root(), &book)?;
    run(tools.command("mdbook").arg("build").arg(&book).arg("--dest-dir").arg(folder))?;
    let has_bar = |file: &&PathBuf| {
        file.extension().is_some_and(|end| end == "html")
            && ![CONTENTS, article::FILE].map(Path::new).contains(&file.as_path())
    };
    for file in folders::files(folder)?.iter().filter(has_bar) {
        try_rewrite(&folder.join(file), |html| {
            if html.contains(REDIRECT) {
                return Ok(html.to_owned());
            }
            with_way_back(&with_accessible_bar(html)?, file)
        })?;
    }
    article::write(tools.root(), folder)
}

/// Removes the links to the manual from the page in `site`, which gets no manual.
pub(super) fn unlink(site: &Path) -> Result<(), Failure> {
    rewrite(&site.join("index.html"), without_links)
}

fn without_links(page: &str) -> String {
    page.split_inclusive('\n').filter(|line| !line.contains(LINK)).collect()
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
    try_rewrite(file, |text| Ok(change(text)))
}

/// As [`rewrite`], for a change that may say why it is not possible.
fn try_rewrite(file: &Path, change: impl Fn(&str) -> Result<String, String>) -> Result<(), Failure> {
    let failed = |error| Failure::at(file, &error);
    let text = fs::read_to_string(file).map_err(failed)?;
    let changed = change(&text).map_err(|why| Failure::failed(format!("{}: {why}", file.display())))?;
    fs::write(file, changed).map_err(failed)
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
///
/// # Errors
/// When the page lacks a tag that is to be replaced.
fn with_accessible_bar(html: &str) -> Result<String, String> {
    const BAR: &str = r#"<div id="mdbook-menu-bar""#;
    const BANNER: &str = r#"<div role="banner" id="mdbook-menu-bar""#;
    const LABEL: &str =
        r#"<label id="mdbook-sidebar-toggle" class="icon-button" for="mdbook-sidebar-toggle-anchor""#;
    const BUTTON: &str = concat!(
        r#"<button id="mdbook-sidebar-toggle" class="icon-button" type="button" "#,
        r#"onclick="setTimeout(() => document.getElementById('mdbook-sidebar-toggle-anchor').click())""#
    );
    let (before_bar, rest) = split_at_tag(html, BAR)?;
    let (before_toggle, rest) = split_at_tag(rest, LABEL)?;
    let (toggle, rest) = split_at_tag(rest, "</label>")?;
    Ok([before_bar, BANNER, before_toggle, BUTTON, toggle, "</button>", rest].concat())
}

/// Adds a link to the playground to the menu bar of the page `file` of the manual.
///
/// # Errors
/// When the menu bar has no place for it.
fn with_way_back(html: &str, file: &Path) -> Result<String, String> {
    const BUTTONS: &str = r#"<div class="right-buttons">"#;
    let (before, after) = split_at_tag(html, BUTTONS)?;
    let up = "../".repeat(file.components().count());
    Ok(format!(r#"{before}{BUTTONS}<a class="way-back" href="{up}index.html">Playground</a>{after}"#))
}

/// The HTML before and after the first `tag`.
fn split_at_tag<'a>(html: &'a str, tag: &str) -> Result<(&'a str, &'a str), String> {
    html.split_once(tag)
        .ok_or_else(|| format!("mdBook's HTML has changed: its menu bar has no `{tag}`; adapt {}", file!()))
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
    fn a_page_without_a_manual_loses_its_links_to_it_and_nothing_else() {
        let page = include_str!("../../../index.html");
        let kept = without_links(page);
        let lost: Vec<&str> = page.lines().filter(|line| !kept.contains(line)).map(str::trim).collect();
        let links =
            [r#"<link rel="help" href="manual/">"#, r#"<a href="manual/how-it-works.html">How it works</a>"#];
        assert_eq!(lost, links);
        assert!(!kept.contains("manual/"));
    }

    const MENU_BAR: &str = concat!(
        r#"<label>Before</label><div id="mdbook-menu-bar" class="menu-bar">"#,
        r#"<label id="mdbook-sidebar-toggle" class="icon-button" for="mdbook-sidebar-toggle-anchor">Toggle</label></div>"#
    );

    #[test]
    fn the_menu_bar_becomes_a_banner_with_a_button() {
        let html = with_accessible_bar(MENU_BAR).unwrap();
        let start =
            r#"<label>Before</label><div role="banner" id="mdbook-menu-bar" class="menu-bar"><button "#;
        assert!(html.starts_with(start), "{html}");
        assert!(html.ends_with(">Toggle</button></div>"), "{html}");
    }

    #[test]
    fn each_page_leads_back_to_the_playground() {
        let bar = r#"<div class="right-buttons"></div>"#;
        for (file, href) in [("index.html", "../index.html"), ("guides/page.html", "../../index.html")] {
            let html = with_way_back(bar, Path::new(file)).unwrap();
            assert!(html.contains(&format!(r#" href="{href}">Playground</a></div>"#)), "{html}");
        }
    }

    #[test]
    fn a_menu_bar_that_has_changed_is_an_error_that_names_the_missing_tag() {
        for (old, new, missing) in [
            ("mdbook-menu-bar", "top-bar", r#"`<div id="mdbook-menu-bar"`"#),
            ("icon-button", "icon", r#"`<label id="mdbook-sidebar-toggle""#),
            ("Toggle</label>", "Toggle", "`</label>`"),
        ] {
            let why = with_accessible_bar(&MENU_BAR.replace(old, new)).unwrap_err();
            assert!(why.starts_with("mdBook's HTML has changed") && why.contains(missing), "{why}");
        }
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
