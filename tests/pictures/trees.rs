//! Merkle trees that are drawn whole: in every shape they are legible, and show the hashes, ranges and counts of the run.

use ringside_core::merkle::{Tree, entry};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Key, Message, NodeId};
use ringside_scene::{Ink, Mark, Presentation, Scene, Selection, Shape, Size, StageView, Story, View};
use ringside_sim::tuning::Tune;
use ringside_sim::{Recording, ScenarioFile};

use super::drawn::texts;
use super::layout::{ROOMS, faults};
use super::reading::value;

/// A story in which one key is sent.
pub(super) const ONE_KEY: &str = "ringside = 2
    data = { cart = 'milk', mail = 'hi', news = 'rain' }
    ring = { tokens = { A = 10, B = 60 }, keys = { cart = 30 } }
    cluster = { n = 2, w = 1, quorum = 'strict', hinted_handoff = false, gossip = 'off', merkle = { width = 2, depth = 3 } }
    step = [{ drop.kind = 'write' }, { put = { key = 'cart', value = 'eggs', via = 'A' } }, { repair = 'A' }]";

const SHAPES: [(u32, u32); 7] = [(2, 1), (2, 2), (2, 3), (2, 4), (3, 2), (4, 2), (16, 1)];
const DESKTOP: Size = Size { width: 1040.0, height: 560.0 };

/// Two nodes whose writes of some keys do not reach each other, and a repair.
fn story((width, depth): (u32, u32), names: [&str; 2], data: &str, puts: &[(&str, &str)]) -> String {
    let put = |(index, (key, value)): (usize, &(&str, &str))| {
        let via = names[index % 2];
        format!(
            "{{ drop.kind = 'write' }}, {{ put = {{ key = '{key}', value = '{value}', via = '{via}' }} }}, "
        )
    };
    format!(
        "ringside = 2\n{data}\nring.size = 100\nstep = [{}{{ repair = '{}' }}]\n[cluster]\nnodes = {names:?}\nn = 2\nw = 1\n\
         quorum = 'strict'\nhinted_handoff = false\ngossip = 'off'\nanti_entropy = 'off'\nmerkle = {{ width = {width}, depth = {depth} }}",
        puts.iter().enumerate().map(put).collect::<String>(),
        names[0]
    )
}

/// Calls `look` at every position with an exchange.
fn throughout(file: &str, mut look: impl FnMut(&Scene<'_>)) {
    let mut run =
        Recording::open(ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}")), Vec::new());
    run.run_story(4_000);
    let story = Story::of(&run);
    let selection = &Selection::default();
    for position in 0..=run.len() {
        let snapshot = &run.snapshot(position);
        let view =
            View { recording: &run, snapshot, position, now: run.trace().time_of(position), selection };
        story.show(&view, false, |scene| StageView::MERKLE.empty(scene).is_none().then(|| look(scene)));
    }
}

fn draw(scene: &Scene<'_>, room: Size) -> Vec<Mark> {
    StageView::MERKLE.draw(scene, room).expect("it is not empty").0
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_shape_is_legible_with_long_names_and_many_differences() {
    let long = ("user:4711:shopping-cart", "oat milk, a dozen eggs and a loaf of rye bread");
    let many =
        ["a", "b", "c", "mail", "news", "shop", "team", "user", "wiki", "wiki"].map(|key| (key, "new"));
    let tuned = Presentation::default().tuned(Tune::parse("keys").expect("it is a knob"), false);
    for shape in SHAPES {
        for file in [
            story(shape, ["A", "B"], "", &[("cart", "eggs")]),
            story(shape, ["cassandra-prod-01", "cassandra-prod-02"], "filler = 300", &[long]),
            story(shape, ["A", "B"], &format!("data.'{}' = 'a pint of milk and six eggs'", long.0), &[long]),
            story(shape, ["n1", "n2"], "data = { a = 'old', mail = 'old', wiki = 'old' }", &many),
        ] {
            throughout(&file, |scene| {
                let ops = scene.view().trace().ops().iter();
                let values: Vec<&str> =
                    ops.flat_map(|op| value(op).into_iter().chain([op.key.as_str()])).collect();
                for room in ROOMS {
                    for scene in [*scene, scene.presented(tuned)] {
                        let found = faults(&draw(&scene, room.0), room, &values);
                        assert_eq!(
                            found,
                            [""; 0],
                            "{:?}, after {} events of\n{file}",
                            room.0,
                            scene.view().position
                        );
                    }
                }
            });
        }
    }
}

#[test]
fn a_key_stands_below_the_range_of_its_position() {
    let keys = ["cart", "mail", "news", "shop", "team", "user", "wiki"];
    let data: String = keys.map(|key| format!("data.{key} = 'old'\n")).concat();
    for shape in SHAPES {
        throughout(&story(shape, ["A", "B"], &data, &[]), |scene| {
            let ring = scene.view().snapshot.plan.ring();
            let marks = draw(scene, DESKTOP);
            let range = |(text, at): (&str, _)| {
                let (first, last) = text.split_once('–')?;
                Some((first.parse::<u64>().ok()?..=last.parse().ok()?, at))
            };
            let ranges: Vec<_> = texts(&marks).filter_map(range).collect();
            assert!(ranges.iter().flat_map(|(range, _)| range.clone()).eq(0..100), "{ranges:?}");
            for key in keys {
                let (_, at) = texts(&marks).find(|(text, _)| *text == key).expect("every key is listed");
                let (own, _) = ranges
                    .iter()
                    .min_by_key(|(_, top)| (top.x - at.x).abs() as u32)
                    .expect("there are ranges");
                assert!(
                    own.contains(&ring.options().to_whole(ring.position(&Key::new(key)))),
                    "{key} in {own:?}"
                );
            }
        });
    }
}

#[test]
fn the_roots_and_the_skipped_keys_are_those_of_the_run() {
    let mut verdicts = Vec::new();
    throughout(&story((2, 3), ["A", "B"], "filler = 40", &[("cart", "eggs")]), |scene| {
        let snapshot = scene.view().snapshot;
        let marks = draw(scene, DESKTOP);
        let Some((verdict, _)) = texts(&marks).find(|(text, _)| text.starts_with("Roots ")) else { return };
        let root =
            |node: usize| snapshot.nodes[node].trees.as_ref().unwrap()[&NodeId(1 - node as u32)].root();
        let drawn =
            |node| texts(&marks).filter(|(text, _)| format!("{:032x}", root(node))[..4] == **text).count();
        let are_equal = root(0) == root(1);
        assert_eq!([drawn(0), drawn(1)], [1 + usize::from(are_equal); 2]);
        assert_eq!(verdict, if are_equal { "Roots match now" } else { "Roots differ" });
        verdicts.push(are_equal);

        let ring = snapshot.plan.ring();
        let path = ring.leaf(&Key::new("cart"));
        let beside_the_path = [2, 1, 0].map(|up| {
            snapshot.nodes[0].store.iter().filter(|(key, _)| ring.leaf(key) >> up == (path >> up) ^ 1).count()
        });
        let skipped = texts(&marks)
            .filter_map(|(text, _)| text.strip_prefix("match: ")?.split(' ').next()?.parse().ok());
        let skipped: Vec<usize> = skipped.collect();
        assert!(
            skipped.iter().all(|keys| beside_the_path.contains(keys)),
            "{skipped:?}, {beside_the_path:?}"
        );
        assert!(!are_equal || skipped.first() == beside_the_path.first());
    });
    assert!(verdicts.contains(&true) && verdicts.contains(&false));
}

#[test]
fn a_write_changes_the_hashes_from_its_leaf_to_the_root_before_they_are_compared() {
    for shape in SHAPES {
        let mut pictures = 0;
        throughout(&story(shape, ["A", "B"], "filler = 40", &[("cart", "eggs")]), |scene| {
            let marks = draw(scene, DESKTOP);
            if !texts(&marks).any(|(text, _)| text.starts_with("The write changed")) {
                return;
            }
            pictures += 1;
            let filled =
                |node| marks.iter().filter(|mark| mark.fill == Some(Ink::Answer(NodeId(node)))).count();
            assert_eq!([filled(0), filled(1)], [shape.1 as usize + 1, 0], "{shape:?}");

            // A will send its new root. B has missed the write, so it still has the hashes that A had.
            let has = |wanted: &str| texts(&marks).any(|(text, _)| text == wanted);
            let sent = scene.view().trace().messages().iter().find_map(|sent| match sent.envelope.message {
                Message::Merkle { comparison: Comparison::Root(root), .. } => Some(root),
                _ => None,
            });
            assert!(has(&format!("{:032x}", sent.unwrap())[..4]), "{shape:?}");
            let earlier: Vec<&str> =
                texts(&marks).filter_map(|(text, _)| text.strip_prefix("was ")).collect();
            assert!(!earlier.is_empty() && earlier.into_iter().all(has), "{shape:?}");
            assert!(!texts(&marks).any(|(text, _)| text.contains("compared") || text.starts_with("Roots")));
        });
        assert!(pictures > 0, "{shape:?}");
    }
}

#[test]
fn the_trees_are_drawn_from_the_start_and_claim_no_comparison_before_the_first() {
    for shape in SHAPES {
        let mut next = 0;
        throughout(&story(shape, ["A", "B"], "filler = 40", &[("cart", "eggs")]), |scene| {
            let view = scene.view();
            assert_eq!(view.position, next, "{shape:?}");
            next += 1;
            let lines = StageView::MERKLE.describe(scene).join(" ");
            if view.trace().act_positions().last().is_some_and(|repair| *repair <= view.position) {
                assert!(!lines.contains("not been compared"), "{lines}");
                return;
            }
            let marks = draw(scene, DESKTOP);
            assert!(!texts(&marks).any(|(text, _)| text.contains("compared") || text.contains("match")));
            for node in &view.snapshot.nodes {
                let ring = view.snapshot.plan.ring();
                let entries = node
                    .store
                    .iter()
                    .map(|(key, held)| (ring.merkle().bucket(ring.leaf(key)), entry(key, held)));
                let root = &format!("{:032x}", Tree::build(entries).root())[..4];
                assert!(lines.contains(root) && texts(&marks).any(|(text, _)| text == root), "{lines}");
            }
        });
        assert!(next > 0);
    }
}

#[test]
fn the_arrow_of_a_message_touches_no_label() {
    for (shape, key) in SHAPES
        .into_iter()
        .flat_map(|shape| ["cart", "mail", "news", "shop", "team", "user"].map(|key| (shape, key)))
    {
        throughout(&story(shape, ["A", "B"], "filler = 8", &[(key, "eggs")]), |scene| {
            for room in [Size { width: 656.0, height: 394.0 }, Size { width: 688.0, height: 450.0 }, DESKTOP]
            {
                let moving = StageView::MERKLE.moving(scene, room).marks;
                let arrow: Vec<_> = moving.iter().flat_map(super::layout::points).collect();
                for mark in StageView::MERKLE.still(scene, room).marks {
                    let Shape::Text { at, text, lettering } = mark.shape else { continue };
                    let letters = super::layout::Letters::of(at, &text, lettering);
                    assert!(
                        !arrow.iter().any(|at| letters.touches(*at, (0.0, 0.0))),
                        "{text}, {shape:?}, {key}, {room:?}"
                    );
                }
            }
        });
    }
}
