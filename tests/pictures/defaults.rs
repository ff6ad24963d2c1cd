//! The figures that an author gets at the first attempt.

use std::collections::BTreeSet;

use ringside_scene::figure::{self, Extent, Space};
use ringside_scene::{Ink, Presentation, Scene, Selection, Shape, Size, StageView, Story, View};
use ringside_sim::{Recording, ScenarioFile};

use super::drawn::texts;
use super::kinds::{assert_has, figure_of};

const PHONE: Size = Size { width: 358.0, height: 340.0 };
const FOUR_NAMES: &str =
    "ringside = 2\ncluster = { nodes = ['cass-01', 'cass-02', 'cass-03', 'cass-04'], vnodes = 1 }";

fn run_of(file: &str) -> Recording {
    let mut run = Recording::open(ScenarioFile::parse(file).expect("it is valid"), Vec::new());
    run.run_story(4_000);
    run
}

fn look<T>(run: &Recording, position: u64, look: impl FnOnce(&Scene<'_>) -> T) -> T {
    let snapshot = &run.snapshot(position);
    let view =
        View { recording: run, snapshot, position, now: snapshot.at, selection: &Selection::default() };
    Story::of(run).show(&view, false, look)
}

#[test]
fn an_authors_text_replaces_a_plain_success_and_leads_anything_else() {
    for (w, is_alone) in [(2, true), (3, false)] {
        let mut run = run_of(&format!(
            "ringside = 2\ncluster = {{ nodes = 3, w = {w} }}
            step = [{{ crash = 'C' }}, {{ put = {{ key = 'cart', value = 'tea', via = 'A' }}, say = 'Tea, please.' }}]"
        ));
        let position = figure::moment(&mut run).position;
        look(&run, position, |scene| {
            let led = scene.led_by_author(scene.caption()).whole();
            assert!(led.starts_with("Tea, please. The put"), "{led}");
            assert_eq!(
                scene.first_caption(scene.caption()).whole(),
                if is_alone { "Tea, please." } else { &led }
            );
        });
    }
}

#[test]
fn a_story_without_steps_says_where_its_key_lives() {
    for key in ["data.hat = 'red'", "ring = { tokens = { A = 10, B = 50, C = 90 }, keys.hat = 5 }"] {
        assert_has(&figure_of(&format!("ringside = 2\n{key}"), "688"), &["hat lives on", "!happened"]);
    }
    assert_has(&figure_of("ringside = 2", "688"), &["Every key has 3 replicas.", "!happened"]);
}

#[test]
fn without_steps_the_gossip_view_has_one_heartbeat_on_every_node() {
    for (node, until) in ["A", "C", "E"].into_iter().flat_map(|node| [(node, ""), (node, "until = '6s'")]) {
        let figure = figure_of(&format!("#:player view=gossip node={node}\nringside = 2\n{until}"), "688");
        let counters: BTreeSet<&str> = figure.split('|').filter(|text| text.starts_with("no. ")).collect();
        assert!(counters.len() == 1 && !counters.contains("no. 0") && !figure.contains("phi"), "{figure}");
    }
}

#[test]
fn a_comparison_of_tokens_needs_no_steps_and_compares_the_shares() {
    let requests = "step = [{ put = { key = 'k', value = 'v' } }, { get = { key = 'k' } }]";
    for (view, steps) in [("", ""), ("view=rebalancing", requests)] {
        let figure =
            figure_of(&format!("#:player {view} versus=\"vnodes=16\"\n{FOUR_NAMES}\n{steps}"), "358");
        assert_has(&figure, &["The largest share of the ring is 49 %", "A fair share is 25 %.", "|49 %|"]);
        assert_eq!(
            figure.matches("|cass-01|").count(),
            3,
            "beside two bars, and on the ring with one token: {figure}"
        );
    }
}

#[test]
fn a_node_is_one_shape() {
    let run = run_of(FOUR_NAMES);
    for (shown, width) in [StageView::RING, StageView::GOSSIP, StageView::REBALANCING]
        .into_iter()
        .flat_map(|it| [(it, 358.0), (it, 688.0)])
    {
        let marks = look(&run, 0, |scene| shown.marks(scene, Size { width, height: 460.0 }));
        for two in marks
            .windows(2)
            .filter(|two| matches!(two[0].fill, Some(Ink::Node(_))) && two[0].fill == two[1].fill)
        {
            let is_plate_on_disc =
                matches!((&two[0].shape, &two[1].shape), (Shape::Circle { .. }, Shape::Path { .. }));
            assert!(!is_plate_on_disc || two[1].stroke.is_none(), "{} at {width}", shown.name());
        }
    }
}

/// The places of a text in a view, over all events of a story that plays on a phone.
fn places_during(run: Recording, shown: StageView, wanted: &str) -> BTreeSet<[i64; 2]> {
    let runs = [(run, Presentation::default())];
    let usual = |shown: StageView| shown.fit(PHONE).0;
    let extent = Extent::of_story(&runs, &|_| shown, Space::new(&usual, PHONE)).expect("it is small");
    let size = extent.fit(shown).map_or(usual(shown), |(size, _)| size);
    let place = |scene: &Scene<'_>| {
        let marks = shown.marks(&extent.presented(scene, shown), size);
        texts(&marks).find(|(text, _)| *text == wanted).map(|(_, at)| [at.x as i64, at.y as i64])
    };
    (0..=runs[0].0.len()).filter_map(|position| look(&runs[0].0, position, place)).collect()
}

#[test]
fn the_overlap_view_keeps_its_order_of_nodes() {
    for (seed, quorum) in (0..6).zip([1, 2].repeat(3)) {
        let run = run_of(&format!(
            "ringside = 2\nseed = {seed}\ncluster = {{ nodes = 3, r = {quorum}, w = {quorum}, quorum = 'strict', hinted_handoff = false }}
            step = [{{ drop = {{ kind = 'write', to = 'C' }} }}, {{ put = {{ key = 'k{seed}', value = 'v', via = 'A' }} }},
                    {{ get = {{ key = 'k{seed}', via = 'C' }} }}]"
        ));
        let columns: BTreeSet<i64> =
            places_during(run, StageView::OVERLAP, "B").iter().map(|[x, _]| *x).collect();
        assert_eq!(columns.len(), 1, "seed {seed}");
    }
}

#[test]
fn the_versions_view_keeps_its_layout() {
    let run = run_of(
        "ringside = 2\ndata.cart = 'milk'\ncluster = { nodes = ['dublin', 'frankfurt', 'virginia'], w = 1, r = 3 }
        step = [{ partition = [['virginia']] }, { put = { key = 'cart', value = 'milk, eggs', via = 'dublin', client = 'phone' } },
          { put = { key = 'cart', value = 'milk, bread', via = 'virginia', client = 'laptop' } }, { heal = true },
          { get = { key = 'cart', via = 'dublin', client = 'phone' } },
          { put = { key = 'cart', value = 'milk, eggs, bread', via = 'dublin', client = 'phone' } }]",
    );
    assert_eq!(look(&run, 1, |scene| StageView::VERSIONS.empty(scene)), None, "the preloaded value is drawn");
    let places = places_during(run, StageView::VERSIONS, "milk, bread");
    assert_eq!(places.len(), 1, "{places:?}");
}
