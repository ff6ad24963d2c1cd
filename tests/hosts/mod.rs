//! The player inside documentation tools, as their users embed it.
//!
//! Each test builds a small handbook with the snippets of `docs/guides/embedding.md`, by a tool that it installs from its
//! registry, and uses it in Chromium. See `docs/contributing/testing.md` for how to run one.

mod frameworks;
mod package;
mod plain;
mod player_line;
mod project;
mod reader;
mod schema;
mod tools;

use std::process::Command;

use project::Project;
use reader::Reader;
use ringside_tests::browser::keys;
pub(crate) use tools::reveal_js;

#[test]
#[ignore = "needs dist/, Chromium, npm and Python: see docs/contributing/testing.md"]
fn mkdocs() {
    let bin = tools::python("mkdocs", &["mkdocs==1.6.1", "mkdocs-material==9.8.4"]);
    let book = Project::new("mkdocs", "MkDocs with Material").with_fence("docs/page.md").with_package();
    book.run(Command::new(bin.join("mkdocs")).args(["build", "--strict", "--site-dir"]).arg(&book.out));
    Reader::of(&book, "page.html").reads(&book, &["[for=__palette_1]"]);
}

#[test]
#[ignore = "needs dist/, Chromium, npm and Python: see docs/contributing/testing.md"]
fn sphinx() {
    let bin = tools::python("sphinx", &["sphinx==9.0.4", "furo==2025.12.19"]);
    let book = Project::new("sphinx", "Sphinx").with_package();
    book.run(Command::new(bin.join("sphinx-build")).args(["--fail-on-warning", "."]).arg(&book.out));
    Reader::of(&book, "page.html").reads(&book, &[".theme-toggle"]);
}

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn vitepress() {
    let program = tools::npm_program(&tools::npm("vitepress", &["vitepress@1.6.4"]), "vitepress");
    for heading in ["VitePress", "VitePress with the bundled element", "VitePress with a hosted site"] {
        let book = Project::new("vitepress", heading).with_fence("page.md").with_package();
        book.run(Command::new(&program).args(["build", "--base", "/some/where/", "--outDir"]).arg(&book.out));
        Reader::of(&book, "page.html").reads(&book, &[".VPSwitchAppearance"]);
    }
}

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn docusaurus() {
    let packages =
        ["@docusaurus/core@3.10.2", "@docusaurus/preset-classic@3.10.2", "react@19.3.1", "react-dom@19.3.1"];
    let program = tools::npm_program(&tools::npm("docusaurus", &packages), "docusaurus");
    for heading in ["Docusaurus", "Docusaurus with the bundled element", "Docusaurus with a hosted site"] {
        let book = Project::new("docusaurus", heading).with_fence("docs/page.md").with_package();
        book.run(
            Command::new(&program).args(["build", "--config", "site.config.js", "--out-dir"]).arg(&book.out),
        );
        Reader::of(&book, "page.html").reads(&book, &["[class*=colorModeToggle] button"]);
    }
}

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn starlight() {
    let packages = ["astro@7.5.8", "@astrojs/starlight@0.43.3"];
    let program = tools::npm_program(&tools::npm("starlight", &packages), "astro");
    let book =
        Project::new("starlight", "Astro Starlight").with_fence("src/content/docs/page.md").with_package();
    // Astro compiles Starlight only if the project lists it. This comes after the offline install, which would look for it.
    std::fs::write(book.source.join("package.json"), r#"{ "dependencies": { "@astrojs/starlight": "*" } }"#)
        .expect("the project is writable");
    book.run(
        Command::new(program)
            .args(["build", "--base", "/some/where/", "--outDir"])
            .arg(&book.out)
            .env("ASTRO_TELEMETRY_DISABLED", "1"),
    );
    let reader = Reader::at(&book.site.url("page/index.html"));
    reader.plays_fence(&book);
    reader.sees_no_errors();
}

#[test]
#[ignore = "needs dist/, Chromium, npm and the manual's mdBook: cargo xtask hosts mdbook"]
fn mdbook() {
    let book = Project::new("mdbook", "mdBook").with_fence("src/page.md").with_package();
    // xtask puts the mdBook that builds the manual on the search path.
    book.run(Command::new("mdbook").args(["build", "--dest-dir"]).arg(&book.out));
    Reader::of(&book, "page.html").reads(&book, &["#mdbook-theme-toggle", "#mdbook-theme-navy"]);
}

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn reveal() {
    let library = reveal_js();
    let deck = Project::new("reveal", "reveal.js").with_fence("slides.md").with_package();
    deck.run(Command::new("cp").arg("-R").arg(library).arg("reveal"));
    deck.as_it_is();
    let reader = Reader::of(&deck, "");
    let page = &reader.page;
    page.wait_until("the deck is ready", "Reveal.isReady()");
    page.press(keys::RIGHT);
    reader.plays_fence(&deck);

    // L and K are navigation keys of reveal.js.
    page.textbox("Value").eval("this.select()");
    page.textbox("Value").press("milk");
    page.textbox("Value").wait_value("milk");
    page.button("Put").click();
    reader.waits_for(
        0,
        "(await player.ops()).some((op) => op.value === 'milk') && Reveal.getIndices().h === 1",
    );
    reader.waits_for(
        0,
        "[player, ...player.shadowRoot.querySelectorAll('button, input')].every((control) =>
           control.getBoundingClientRect().bottom <= Reveal.getSlidesElement().getBoundingClientRect().bottom + 1)",
    );
    reader.sees_no_errors();
}
