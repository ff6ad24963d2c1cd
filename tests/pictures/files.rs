//! Figures as files: what the default one shows, and what it leaves alone in a page.

use std::collections::BTreeMap;

use ringside_scene::figure::{Extent, Request, Space};
use ringside_scene::{Mark, Presentation, Selection, Shape, Size, StageView, View};
use ringside_sim::{Recording, ScenarioFile};

use super::story::Story;

const CALLOUT: &str = "\n[[callout]]\nkey = KEY\ntext = \"Mind this key\"\n";

fn request(options: &[(&str, &str)]) -> Request {
    let mut request = Request::default();
    for (name, value) in options {
        request.set(name, value).expect("the option is valid");
    }
    request
}

/// Generated stories, of which every other has a callout.
fn stories(count: u64) -> impl Iterator<Item = (String, Recording)> {
    (0..count).map(|seed| {
        let mut file = Story::of(seed).file;
        let key = file.split_once("key = ").and_then(|(_, rest)| rest.split([',', ' ']).next());
        file.extend(key.filter(|_| seed % 2 == 1).map(|key| CALLOUT.replace("KEY", key)));
        let parsed = ScenarioFile::parse(&file).unwrap_or_else(|error| panic!("{error}\n{file}"));
        (file, Recording::open(parsed, Vec::new()))
    })
}

fn between<'a>(text: &'a str, from: &str, to: &str) -> &'a str {
    text.split_once(from).and_then(|(_, rest)| rest.split_once(to)).map_or("", |(inner, _)| inner)
}

/// The marks of the layout that a file shows without its style sheet.
fn visible(svg: &str) -> &str {
    let layouts = svg.split("<svg class=").skip(1).filter_map(|layout| layout.split_once('>'));
    let shown: Vec<_> = layouts.filter(|(tag, _)| !tag.contains("display=\"none\"")).collect();
    assert_eq!(shown.len(), 1, "one layout is visible");
    shown[0].1.split("</svg>").next().unwrap_or_default()
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_default_figure_of_a_small_story_cuts_nothing_and_warns_of_no_omission() {
    let mut drawn = 0;
    for (file, mut run) in stories(24).filter(|(_, run)| Extent::suits(run)) {
        for view in
            StageView::ALL.iter().filter(|view| ![StageView::MEMBERS, StageView::CHARTS].contains(view))
        {
            let default = request(&[("view", view.name())]);
            let Ok(svg) = default.svg(&mut run) else { continue };
            let warnings = default.warnings(&mut run).expect("there is a figure");
            let texts: Vec<&str> =
                visible(&svg).split("</text>").filter_map(|part| Some(part.rsplit_once('>')?.1)).collect();
            assert_eq!(super::whole::cut(&texts, &run), [""; 0], "{} of\n{file}", view.name());
            // A view that does not draw a key has nothing that its callout could point at.
            let is_omission =
                |warning: &String| warning.contains("leaves out") && !warning.contains("out the callout");
            assert!(!warnings.iter().any(is_omission), "{warnings:?} in {} of\n{file}", view.name());
            drawn += 1;
        }
    }
    assert!(drawn > 50, "{drawn}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn at_its_own_size_the_default_figure_of_a_large_story_is_the_sized_one_with_the_same_warnings() {
    let mut compared = 0;
    for (file, mut run) in stories(600).filter(|(_, run)| !Extent::suits(run)).take(24) {
        for view in StageView::ALL.iter().map(|view| view.name()) {
            let default = request(&[("view", view)]);
            let Ok(svg) = default.svg(&mut run) else { continue };
            let size = format!("{}x{}", between(&svg, " width=\"", "\""), between(&svg, " height=\"", "\""));
            let sized = request(&[("view", view), ("size", &size)]);
            let expected = sized.svg(&mut run).expect("there is a figure");
            assert!(between(&expected, "/>", "</svg>") == visible(&svg), "{view} of\n{file}");
            assert_eq!(default.warnings(&mut run), sized.warnings(&mut run), "{view} of\n{file}");
            compared += 1;
        }
    }
    assert!(compared > 150, "{compared}");
}

#[test]
fn a_rule_acts_only_on_figures_with_the_same_style_sheet() {
    let options: [&[(&str, &str)]; 6] = [
        &[("view", "ring")],
        &[("view", "cluster")],
        &[("view", "sequence")],
        &[("caption", "A *caption*")],
        &[("size", "500x300")],
        &[("versus", "w=1")],
    ];
    let mut sheets = BTreeMap::new();
    for (_, mut run) in stories(4) {
        for options in options {
            let svg = request(options).svg(&mut run).expect("there is a figure");
            let root = between(&svg, "<svg", ">");
            let scope = format!("[data-ringside={}]", between(root, "data-ringside=\"", "\""));
            let sheet = between(&svg, "<style>", "</style>").to_owned();
            // What stands before a brace is a selector or a query.
            let preludes = sheet.split_inclusive(['{', '}']).filter(|piece| piece.ends_with('{'));
            for selector in preludes.filter(|prelude| !prelude.starts_with('@')) {
                assert!(selector.split(',').all(|one| one.starts_with(&scope)), "{options:?}: {selector}");
            }
            for by_window in sheet.split("@media(min-").skip(1).map(|rest| between(rest, "{", "}}")) {
                let is_of_root = |rule: &str| rule.starts_with(&format!("{scope}:root"));
                assert!(by_window.split('}').all(is_of_root), "{options:?}: {by_window}");
            }
            assert!(svg.split("var(").skip(1).all(|name| name.starts_with("--ringside-")), "{options:?}");
            assert!(!svg.contains(" id=\""), "{options:?}");
            assert_eq!(*sheets.entry(scope).or_insert_with(|| sheet.clone()), sheet, "{options:?}");
        }
    }
    assert!(sheets.len() >= 4 && sheets.values().all(|sheet| !sheet.is_empty()), "{sheets:?}");
}

#[test]
fn the_default_figure_of_a_cluster_with_a_node_down_shows_the_answer_and_the_hint() {
    for nodes in 3..=6 {
        for (down, level) in (0..3).zip(["ONE", "QUORUM", "LOCAL_QUORUM"]) {
            let names: Vec<String> = (1..=nodes).map(|node| format!("n{node}")).collect();
            let (down, via) = (&names[down], &names[down + 1 - 3 * (down / 2)]);
            let file = format!(
                "ringside = 2
                cluster = {{ preset = 'cassandra', datacenters = {{ north = {names:?} }}, n = {nodes}, w = '{level}' }}
                step = [{{ crash = '{down}' }}, {{ at = '30s', put = {{ key = 'cart', value = 'milk', via = '{via}' }} }}]"
            );
            let parsed = ScenarioFile::parse(&file).unwrap_or_else(|error| panic!("{error}"));
            let svg = request(&[]).svg(&mut Recording::open(parsed, Vec::new())).expect("there is a figure");
            let count = |text: &str| visible(&svg).matches(&format!(">{text}<")).count();
            let found = [count("ok").min(1), count(&format!("hint for {down}")), count("milk")];
            assert_eq!(found, [1, 1, nodes - 1], "{file}");
        }
    }
}

#[test]
fn a_join_of_nodes_with_long_names_has_a_large_ring_and_one_shape_for_each_node() {
    let file = "ringside = 2\nfiller = 200\nstep = [{ join = 'kv-use1-05' }]
        cluster.nodes = ['kv-use1-01', 'kv-use1-02', 'kv-use1-03', 'kv-use1-04']";
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    run.run_story(20_000);
    let runs = [(run, Presentation::default())];
    let run = &runs[0].0;
    let shown = StageView::REBALANCING;
    let room = Size { width: 656.0, height: 394.0 };
    let extent = Extent::of_story(&runs, &|_| shown, Space::new(&|_| room, room)).expect("it is small");
    let size = extent.fit(shown).map_or(room, |(size, _)| size);
    let position = run.len();
    let view = View {
        recording: run,
        snapshot: &run.snapshot(position),
        position,
        now: run.ended(),
        selection: &Selection::default(),
    };
    let draw = |size| ringside_scene::Story::of(run).show(&view, false, |scene| shown.marks(scene, size));
    assert!(draw(size).iter().any(|mark| matches!(mark.shape, Shape::Arc { inner, .. } if inner > 90.0)));
    for marks in [room, size].map(draw) {
        for mark in &marks {
            let Shape::Circle { centre, .. } = mark.shape else { continue };
            let is_tag = |other: &Mark| matches!(&other.shape, Shape::Path { points, closed: true } if points[0].towards(points[points.len() / 2], 0.5).distance(centre) < 1.0);
            assert!(!marks.iter().any(is_tag), "a tag lies across the disc at {centre:?}");
        }
    }
}
