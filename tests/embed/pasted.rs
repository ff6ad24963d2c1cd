//! Figures whose markup is pasted into a document.

use ringside_scene::figure::Request;
use ringside_sim::scenario::builtin;
use ringside_sim::{Recording, ScenarioFile};
use ringside_tests::browser::{Browser, Site, root};
use serde_json::json;

/// Rules of common style sheets, and elements with the classes of a figure.
const HOST: &str = r#"<!doctype html><meta charset="utf-8">
<style>svg { display: block; max-width: 100%; height: auto } .card { display: flex }</style>
<p class="board">A board</p><p class="card">A card</p><svg id="own"><rect class="fill-ink" fill="red"/></svg>"#;

fn figure(name: &str, view: &str) -> String {
    let file = ScenarioFile::parse(builtin(name).expect("it is built in")).expect("it is valid");
    let mut request = Request::default();
    request.set("view", view).expect("it is a view");
    request.svg(&mut Recording::open(file, Vec::new())).expect("there is a figure")
}

#[test]
#[ignore = "needs Chromium: cargo xtask test"]
fn a_pasted_figure_fits_its_own_box_and_leaves_the_document_alone() {
    let ring = figure("quorum-overlap", "ring");
    let sites = figure("one-site-is-gone", "cluster");
    let diagram = figure("quorum-overlap", "sequence");
    let boxes = [(640, &ring), (320, &ring), (560, &ring), (560, &sites), (440, &diagram)];
    let figures = boxes.map(|(width, svg)| format!("<div style=\"width: {width}px\">{svg}</div>")).concat();
    let site = Site::start(&root().join("static"), &[("document.html", &format!("{HOST}{figures}"))]);
    let page = Browser::start();
    page.emulate_media(&[("prefers-color-scheme", "dark")]);
    page.open_raw(&site.url("document.html"));
    let shown = "return [...document.querySelectorAll('div > svg')].map((figure) => [
        figure.getBoundingClientRect().height,
        getComputedStyle(figure.querySelector('rect')).fill,
        ...[...figure.querySelectorAll('svg')].filter((it) => getComputedStyle(it).display !== 'none').map((it) => it.classList.value),
    ])";
    let own = "const style = (selector) => getComputedStyle(document.querySelector(selector));
        return [style('p.board').display, style('p.card').display, style('#own').colorScheme, style('#own rect').fill]";
    for (width, height) in [(1366, 900), (360, 300)] {
        page.resize(width, height);
        let dark = "rgb(15, 18, 20)";
        let expected = json!([
            [400, dark, "framed"],
            [200, dark, "board stamp"],
            [350, dark, "board wide"],
            [350, dark, "board wide"],
            [200, dark, "layout-full"],
        ]);
        assert_eq!(page.execute(shown, &[]), expected, "in a window of {width} pixels");
        assert_eq!(page.execute(own, &[]), json!(["block", "flex", "normal", "rgb(255, 0, 0)"]));
    }
}
