//! The figures of the README, the article and the reference, and other placed rings and small trees.
//!
//! `RINGSIDE_WRITE=1 cargo test -p ringside-player --test stage` writes their pictures.

use crate::common::{Visit, described, look, texts};
use crate::pictures::collisions;
use crate::tour::fences;
use ringside_player::{Seek, Session};
use ringside_scene::figure::Request;
use ringside_scene::{Size, StageView};
use ringside_sim::scenario::builtin;
use ringside_sim::{Recording, ScenarioFile};
use std::collections::BTreeSet;
use std::fs;

pub(crate) const DOCS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs");
pub(crate) const ROOMS: [Size; 2] =
    [Size { width: 700.0, height: 400.0 }, Size { width: 360.0, height: 370.0 }];

pub(crate) fn rendered(fence: &str, room: Size) -> String {
    let (mut request, file) = Request::of_file(fence.as_bytes()).expect("its options are valid");
    request.set("theme", "light").expect("it is a theme");
    request.size = Some(room);
    request
        .svg(&mut Recording::open(ScenarioFile::from_bytes(file).expect("it is valid"), Vec::new()))
        .expect("it has a figure")
}

pub(crate) fn assert_is_stored(name: &str, svg: &str) {
    let path = format!("{DOCS}/{name}");
    if std::env::var_os("RINGSIDE_WRITE").is_some() {
        fs::write(&path, svg).expect("the manual can be written");
    }
    let stored = fs::read_to_string(&path).expect("the manual has this picture");
    assert!(stored.replace('\r', "") == svg, "{path} is outdated; set RINGSIDE_WRITE=1");
}

pub(crate) fn svg_texts(svg: &str) -> Vec<&str> {
    svg.split("</text>").filter_map(|part| Some(part.rsplit_once('>')?.1)).collect()
}

pub(crate) fn at_end(keys: &str) -> Session {
    let mut session = Session::open(ScenarioFile::parse(keys).expect("it is valid"), Vec::new());
    session.simulate_all();
    session.send(Seek::TowardsEnd);
    session
}

#[test]
fn the_readme_and_the_scenario_format_have_the_pictures_of_their_fences() {
    for (page, picture, room) in [
        ("../README.md", "figures/readme.svg", Size { width: 440.0, height: 340.0 }),
        ("reference/scenario-format.md", "figures/scenario.svg", ROOMS[0]),
    ] {
        let page = fs::read_to_string(format!("{DOCS}/{page}")).unwrap().replace('\r', "");
        let (fence, _) = page.split_once("```ringside\n").unwrap().1.split_once("```").unwrap();
        assert_is_stored(picture, &rendered(fence, room));
    }
}

#[test]
fn the_views_that_have_pictures_of_their_own_show_their_fences() {
    let page = fs::read_to_string(format!("{DOCS}/reference/views.md")).unwrap().replace('\r', "");
    for name in ["merkle-write", "gossip-swap"] {
        let path = format!("figures/{name}.svg");
        let (before, _) = page.split_once(&path).expect(name);
        let (_, line) = before.rsplit_once("#:player scenario=").expect(name);
        let (scenario, options) = line.lines().next().and_then(|line| line.split_once(' ')).expect(name);
        let fence = format!("#:player {options}\n{}", builtin(scenario).expect(name));
        assert_is_stored(&path, &rendered(&fence, Size { width: 720.0, height: 450.0 }));
    }
}

#[test]
fn each_player_of_the_article_has_its_own_picture_and_that_of_a_lesson_has_one_control() {
    let article = fs::read_to_string(format!("{DOCS}/how-it-works.md")).unwrap();
    let players: Vec<&str> = article.split("<ringside-player").skip(1).collect();
    assert_eq!(players.len(), 13);
    for player in players {
        let (tag, inside) = player.split_once('>').unwrap();
        let value = |name| tag.split_once(&format!(" {name}=\"")).expect(name).1.split_once('"').unwrap().0;
        let file = if tag.contains(" src=") {
            let text = fs::read_to_string(format!("{DOCS}/{}", value("src"))).unwrap().replace('\r', "");
            assert!(
                fences().iter().any(|(_, fence)| fence.ends_with(&text)),
                "{tag} is not among the examples"
            );
            ScenarioFile::parse(&text).unwrap()
        } else {
            let file = ScenarioFile::parse(builtin(value("scenario")).expect(tag)).unwrap();
            assert!(!file.lesson_tune().is_empty() && !value("tune").contains(','), "{tag}");
            file
        };
        assert!(inside.trim_start().starts_with(&format!("<img src=\"{}\"", value("figure"))), "{tag}");
        let mut request = Request::default();
        for name in
            ["at", "view", "tune", "hide"].into_iter().filter(|name| tag.contains(&format!(" {name}=")))
        {
            request.set(name, value(name)).unwrap();
        }
        let svg = request.svg(&mut Recording::open(file, Vec::new())).unwrap();
        assert_is_stored(value("figure"), &svg);
        let size = &inside[inside.find(" width=").expect(tag)..inside.find(" loading=").expect(tag)];
        assert!(svg.split_once('>').unwrap().0.contains(size), "{tag} has another size than{size}");
    }
}

#[test]
fn nodes_sit_at_their_positions_and_every_token_and_key_has_its_number() {
    let keys: Vec<String> = (0..10).map(|at| format!("k{at} = {}", at * 36 + 3)).collect();
    let session = at_end(&format!(
        "ringside = 1\n[ring]\nsize = 360\ntokens = {{ A = 90, B = [180, 300], C = 200 }}\nkeys = {{ {} }}",
        keys.join(", ")
    ));
    let drawn = texts(&session, StageView::RING);
    let labels: Vec<String> = keys.iter().map(|key| key.replace(" = ", " at ")).collect();
    let mut wanted = labels.iter().map(String::as_str).chain(["0", "90", "180", "200", "300"]);
    assert!(wanted.all(|text| drawn.iter().any(|drawn| drawn == text)), "{drawn:?}");
    assert!(described(&session, StageView::RING).contains("k5 is at 183, on C, B and A."));

    let size = Size { width: 640.0, height: 480.0 };
    let discs = look(&session, |scene| StageView::RING.discs(scene, size));
    let degrees = discs
        .iter()
        .map(|(_, at, _)| (at.x - 320.0).atan2(240.0 - at.y).to_degrees().rem_euclid(360.0).round());
    assert_eq!(degrees.collect::<Vec<_>>(), [90.0, 180.0, 200.0]);
}

#[test]
fn rebalancing_names_the_keys_that_move_and_says_when_even_spacing_moved_the_tokens() {
    let caption = |keys: &str| {
        let session = at_end(&format!("ringside = 1\nstep = [{{ join = 'E' }}]\ncluster.n = 1\n{keys}"));
        (
            look(&session, |scene| StageView::REBALANCING.caption(scene).whole()),
            texts(&session, StageView::REBALANCING),
        )
    };
    let ring = "ring = { tokens = { A = 10, C = 55, E = 45 }, keys = { k1 = 5, k2 = 38 } }";
    for data in ["data = { k1 = 'a', k2 = 'b' }", ""] {
        let (said, _) = caption(&format!("{data}\n{ring}"));
        assert!(said.starts_with("E has joined, and k2 moved, from C to E."), "{said}");
    }
    let data: String = (0..50).map(|key| format!("data.k{key} = 'a'\n")).collect();
    let (said, drawn) =
        caption(&format!("cluster.nodes = 4\ncluster.vnodes = 1\ncluster.partitioning = 'even'\n{data}"));
    assert!(said.contains("Even spacing also moved tokens of other nodes"), "{said}");
    assert!(
        drawn.iter().any(|text| text == "Even spacing")
            && drawn.iter().all(|text| text != "Consistent hashing")
    );
}

#[test]
fn small_trees_are_drawn_whole_and_more_hashes_than_keys_are_no_saving() {
    let data: Vec<String> = (1..=12).map(|number| format!("k{number} = 'a'")).collect();
    let repaired = |merkle: &str| {
        at_end(&format!(
            "ringside = 1\ndata = {{ {} }}\n\
             step = [{{ drop.kind = 'write' }}, {{ put = {{ key = 'k7', value = 'b', via = 'A' }} }}, {{ repair = 'A' }}]\n\
             cluster = {{ nodes = 2, n = 2, w = 1, quorum = 'strict', hinted_handoff = false{merkle} }}",
            data.join(", ")
        ))
    };
    let said = |session: &Session| described(session, StageView::MERKLE);
    assert!(said(&repaired("")).ends_with("65 hashes compared and 1 key sent: no saving with only 12 keys."));
    for (width, depth, below_the_root) in [(2, 2, 6), (3, 2, 12), (2, 4, 30), (16, 1, 16), (4, 3, 13)] {
        let session = repaired(&format!(", merkle = {{ width = {width}, depth = {depth} }}"));
        assert!(said(&session).contains(&format!(" {} hashes compared and 1 key sent", 1 + width * depth)));
        // Whole trees need no rule below them, and have the hashes before the repair beside their own.
        let is_whole = u32::pow(width, depth) <= 16;
        let is_hash = |text: &&String| {
            let text = if is_whole { text } else { text.trim_start_matches("was ") };
            text == "–" || text.len() > 1 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
        };
        let hashes = texts(&session, StageView::MERKLE).iter().filter(is_hash).count();
        let in_the_rule = if is_whole { 0 } else { 1 + width.min(3) };
        assert_eq!(hashes as u32, 2 * (1 + below_the_root) + in_the_rule, "{width} × {depth}");
        for room in ROOMS {
            assert_eq!(
                look(&session, |scene| collisions(scene, StageView::MERKLE, room)),
                [""; 0],
                "{width} × {depth}"
            );
        }
    }
}

#[test]
fn fallbacks_that_do_not_count_are_labelled_alike_at_any_size() {
    let fence = "#:player view=ring versus=quorum=strict hide=positions
        ringside = 2
        data.cart = 'milk'
        ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 99 } }
        step = [{ crash = 'B' }, { crash = 'C' }, { put = { key = 'cart', value = 'eggs', via = 'A' } }]";
    let labels = |width| {
        let svg = rendered(fence, Size { width: f64::from(width), height: 540.0 });
        svg_texts(&svg).into_iter().filter(|text| *text == "does not count").count()
    };
    let counts: BTreeSet<usize> = (600..=1600).step_by(40).map(labels).collect();
    assert_eq!(counts, [0, 2].into());
}

#[test]
fn preloaded_data_is_a_version_but_no_request() {
    let session = at_end("ringside = 1\ndata.k = 'old'\nstep = [{ put = { key = 'k', value = 'new' } }]");
    assert!(texts(&session, StageView::VERSIONS).contains(&"old".to_owned()));
    assert!(!texts(&session, StageView::SEQUENCE).iter().any(|text| text.contains("old")));
}
