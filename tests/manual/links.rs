//! Every link and picture of the built manual leads to a file of the site, and to an element of it.

use super::{files, read};
use ringside_tests::browser::{Browser, Site, dist, root};
use std::path::Path;

/// The values of the attributes that name a file. Code is no markup: its angle brackets are escaped.
fn targets(html: &str) -> Vec<&str> {
    let tags = html.split('<').filter_map(|part| Some(part.split_once('>')?.0));
    let values = tags.flat_map(|tag| {
        [" href=\"", " src=\"", " figure=\""].map(|name| Some(tag.split_once(name)?.1.split_once('"')?.0))
    });
    values
        .flatten()
        .filter(|target| !target.starts_with("https://") && !target.starts_with("http://"))
        .collect()
}

fn leads_somewhere(page: &Path, target: &str) -> bool {
    let (path, fragment) = target.split_once('#').unwrap_or((target, ""));
    let file = if path.is_empty() { page.to_owned() } else { page.with_file_name(path) };
    let has_element = || read(&file).contains(&format!(" id=\"{fragment}\""));
    // A fragment of the page names its lessons, or one of the lessons that it lists.
    let is_route = || {
        path.ends_with("../index.html")
            && (fragment == "lessons" || read(&file).contains(&format!(" href=\"#{fragment}\"")))
    };
    file.is_file() && (fragment.is_empty() || has_element() || is_route())
}

#[test]
#[ignore = "needs the manual: cargo xtask test"]
fn none_is_broken() {
    let mut broken = Vec::new();
    let mut all = 0;
    for page in files(&dist().join("manual"), "html") {
        let html = read(&page);
        let targets = targets(&html);
        all += targets.len();
        let dead = targets.into_iter().filter(|target| !leads_somewhere(&page, target));
        broken.extend(dead.map(|target| format!("{}: {target}", page.display())));
    }
    assert!(broken.is_empty() && all > 500, "of {all}: {broken:#?}");
}

#[test]
#[ignore = "needs the manual: cargo xtask test"]
fn every_redirect_leads_to_a_page_or_a_section() {
    let book: toml::Table = read(&root().join("docs/book/book.toml")).parse().unwrap();
    let redirects = book["output"]["html"]["redirect"].as_table().unwrap();
    assert!(redirects.len() > 50);
    for (old, new) in redirects {
        let page = dist().join(format!("manual{}", old.split('#').next().unwrap()));
        let new = new.as_str().unwrap();
        assert!(leads_somewhere(&page, new), "{old} leads to {new}");
    }
}

#[test]
#[ignore = "needs the manual and Chromium: cargo xtask test"]
fn the_old_url_of_a_page_or_a_section_opens_the_new_one() {
    let site = Site::start(&dist(), &[]);
    let page = Browser::start();
    for (old, new) in [
        ("guides/examples.html", "tour/ring.html"),
        ("guides/examples.html#a-rack-fails", "tour/datacenters.html#a-rack-fails"),
        ("reference/claims.html#guarantees", "reference/properties.html#guarantees"),
        ("reference/scenario-format.html#hinted-handoff", "reference/model.html#hinted-handoff"),
    ] {
        page.open_raw(&site.url(&format!("manual/{old}")));
        page.wait_until(new, &format!("location.href === '{}'", site.url(&format!("manual/{new}"))));
    }
}

#[test]
fn only_markup_counts_as_a_link() {
    let html =
        r#"<a href="a.html#b">c</a><code>&lt;img src="d.svg"&gt;</code><a href="https://example.org/">"#;
    assert_eq!(targets(html), ["a.html#b"]);
}
