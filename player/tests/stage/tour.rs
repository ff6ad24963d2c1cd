//! The figures of the manual's tour, drawn from its own fences.
//!
//! `RINGSIDE_WRITE=1 cargo test -p ringside-player --test stage` writes their pictures.

use crate::common::look;
use crate::examples::{DOCS, ROOMS, assert_is_stored, at_end, rendered, svg_texts};
use crate::pictures::collisions;
use ringside_scene::figure::Request;
use ringside_scene::{Size, StageView};
use ringside_sim::{Recording, ScenarioFile};
use std::fs;

/// Each figure by the name of its picture, with the texts that it must show, and those that it must not.
const FIGURES: [(&str, &[&str], &[&str]); 41] = [
    ("successors", &["cart at 4", "A", "G", "0", "60", "1", "2", "3", "tea"], &["4"]),
    (
        "join",
        &["k1 at 5", "k2 at 38", "k3 at 90", "C → E", "10", "30", "45", "55", "80", "1 of 3 keys moved"],
        &[],
    ),
    ("vnodes", &["A", "D"], &["nothing"]),
    ("put-get", &["Alice", "Bob", "tea", "ack"], &[]),
    ("quorums", &["✕ Stale read", "milk", "eggs"], &[]),
    ("versions", &["D1", "D2", "D3", "D4", "D5", "[Sx:3, Sy:1, Sz:1]"], &[]),
    ("hint", &["cart at 2", "tea", "hint for C"], &[]),
    ("partition", &["✕ The get failed", "Bob"], &[]),
    ("clock", &["first", "clock +3 s", "✕ stale"], &[]),
    ("gossip", &["D", "F"], &["none yet"]),
    (
        "read-repair",
        &["Alice", "Bob", "down", "eggs", "milk", "read repair"],
        &["Not shown: Alice’s earlier put"],
    ),
    ("merkle", &["k1", "k2", "k3", "k4", "k5", "k6", "k7", "k8", "b", "was “a”"], &[]),
    ("post-mortem", &["put price = 12", "10", "✕ stale", "repair", "down"], &["read", "hashes", "12 @ 2 ms"]),
    ("returning", &["delete user", "tombstone collected", "anti-entropy", "Ann", "✕ stale"], &["hashes"]),
    ("outage", &["C down", "D down", "0 stale"], &["0 failed"]),
    ("hints", &["B down", "0 stale", "0 failed", "Stale copies"], &[]),
    ("slow-node", &["B slow", "R = 3", "0 failed", "Gets"], &[]),
    ("hot-key", &["key1: 61 %", "on B, C and D", "0 failed"], &[]),
    ("one-server", &["✕ overloaded", "✕ 280 of 550 failed"], &["0 failed"]),
    ("growth", &["✕ 355 of 7,250 failed", "5 nodes join"], &["0 failed", "overloaded"]),
    ("hot-key-overload", &["key1: 62 %", "✕ overloaded"], &["0 failed"]),
    ("survivors", &["C down", "✕ overloaded"], &["0 failed"]),
    ("racks", &["r1", "r2", "r3", "tea", "nothing"], &[]),
    ("levels", &["east", "west", "nothing"], &[]),
    ("datacenter-down", &["✕ timeout", "ok", "jam"], &[]),
    ("stale", &["milk", "eggs", "Bob", "✕ Stale read", "Fresh read"], &["put milk"]),
    ("overlap", &["kv-2", "in both", "✕ Stale read", "Fresh read"], &[]),
    ("latency", &["8 ms", "80 ms", "slow"], &[]),
    ("scoreboard", &["Failed requests", "Stale gets", "Strict quorum", "Sloppy quorum"], &[]),
    ("slider", &["✕ Stale read"], &["99"]),
    ("drag", &["cart at 62"], &[]),
    ("down", &["2 of 2 acks"], &[]),
    ("shares", &["5 nodes", "38 %"], &[]),
    ("cases", &["✕ Stale read"], &[]),
    ("quiz", &["cart at 5", "tea"], &["Fresh read", "Bob"]),
    ("challenge", &["milk", "tea", "✕ Stale read"], &[]),
    ("plain", &["A put reaches three replicas", "eggs"], &["2 of 2 acks", "10"]),
    ("walk", &["45", "1", "2", "3"], &["4 nodes"]),
    ("colours", &["cart", "tea"], &[]),
    (
        "slide",
        &["Jürgen schreibt neu", "ausgefallen", "in beiden Quoren", "gelesen: R = 3"],
        &["down", "in both"],
    ),
    ("loop", &["eggs"], &["2 of 2 acks"]),
];

/// Each fence, with the name of the picture that follows it.
pub(crate) fn fences() -> Vec<(String, String)> {
    let read = |page: &str| fs::read_to_string(format!("{DOCS}/{page}")).expect("the manual has this page");
    let contents = read("SUMMARY.md");
    let tour: String =
        contents.split(['(', ')']).filter(|link| link.starts_with("tour/")).map(read).collect();
    let named = |part: &str| {
        let (fence, rest) = part.split_once("```\n").expect("the fence ends");
        let name = rest
            .split_once("figures/example-")
            .expect("a picture follows")
            .1
            .split_once(".svg")
            .expect("it is an SVG file")
            .0;
        (name.to_owned(), fence.to_owned())
    };
    tour.replace('\r', "").split("```ringside\n").skip(1).map(named).collect()
}

#[test]
fn each_example_shows_what_it_is_about_on_a_desk_and_on_a_phone() {
    let fences = fences();
    assert_eq!(fences.iter().map(|(name, _)| name).collect::<Vec<_>>(), FIGURES.map(|(name, ..)| name));
    for ((name, fence), (_, wanted, unwanted)) in fences.iter().zip(FIGURES) {
        assert!(fence.lines().count() <= 25, "{name}");
        // A comparison stacks its sides on a phone.
        let tall = |room: Size| {
            if fence.contains("versus") && room.width < 480.0 { Size { height: 640.0, ..room } } else { room }
        };
        for svg in ROOMS.map(|room| rendered(fence, tall(room))) {
            let texts = svg_texts(&svg);
            // A phone breaks some labels into two lines.
            let is_shown =
                |text: &&str| texts.contains(text) || texts.windows(2).any(|two| two.join(" ") == *text);
            assert!(wanted.iter().all(is_shown), "{name}: {wanted:?} in {texts:?}");
            assert!(!unwanted.iter().any(|text| texts.contains(text)), "{name}: {texts:?}");
        }
    }
}

#[test]
fn the_examples_leave_nothing_out_and_do_not_differ_from_cassandra() {
    // The slide translates only the labels that it shows, and its page says that `render` names the others.
    for (name, fence) in fences().into_iter().filter(|(name, _)| name != "slide") {
        let (mut request, file) = Request::of_file(fence.as_bytes()).expect("its options are valid");
        request.size = Some(ROOMS[0]);
        let mut run = Recording::open(ScenarioFile::from_bytes(file).expect("it is valid"), Vec::new());
        assert_eq!(request.warnings(&mut run), Ok(Vec::new()), "{name}");
    }
}

#[test]
fn switching_the_hints_of_the_outage_off_leaves_its_copies_stale() {
    let (_, fence) = fences().into_iter().find(|(name, _)| name == "hints").expect("it is an example");
    let file = fence.split_once('\n').expect("it has options").1;
    let without = file.replace("cluster = { ", "cluster = { hinted_handoff = false, ");
    let [with, without] = [file, &without].map(|file| rendered(file, ROOMS[0]));
    assert!(
        with.contains("and end at 0;") && !without.contains("and end at 0;"),
        "{:?}",
        svg_texts(&without)
    );
}

#[test]
fn the_pictures_of_the_tour_are_those_of_its_fences() {
    for (name, fence) in fences() {
        assert_is_stored(&format!("figures/example-{name}.svg"), &rendered(&fence, ROOMS[0]));
    }
}

#[test]
fn no_texts_overlap_in_any_view_of_an_example() {
    for (name, fence) in fences() {
        let session = at_end(&fence);
        for view in [StageView::RING, StageView::REBALANCING, StageView::MERKLE, StageView::VERSIONS] {
            for room in ROOMS {
                assert_eq!(
                    look(&session, |scene| collisions(scene, view, room)),
                    [""; 0],
                    "{name}, {view:?}, {room:?}"
                );
            }
        }
    }
}
