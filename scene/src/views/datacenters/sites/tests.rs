use super::*;
use crate::Size;
use crate::draw::mark::Mark;
use crate::story::Story;
use crate::testing::{Run, extent, get, overlap, put, setup};
use crate::views::StageView;
use crate::views::common::flights::is_returning_ack;
use ringside_core::Config;
use ringside_sim::{Act, Centre, Setup};

/// Two datacenters of three racks, with one node per rack.
fn six() -> Setup {
    let name = |at: u32| format!("{}{}", if at < 3 { "e" } else { "w" }, at % 3 + 1);
    let centre = |name: &str, nodes: [u32; 3]| Centre {
        name: name.to_owned(),
        nodes: nodes.map(NodeId).to_vec(),
        copies: 3,
    };
    Setup {
        names: (0..6).map(name).collect(),
        zones: (0..6).map(|at| (NodeId(at), format!("rack {}", at % 3 + 1))).collect(),
        centres: vec![centre("east", [0, 1, 2]), centre("west", [3, 4, 5])],
        config: Config { n: 6, r: 2, w: 2, ..Config::bare() },
        ..setup()
    }
}

/// Alice puts in the east, Bob gets in the west, and then the west is down.
fn run(setup: Setup) -> Run {
    let crash = |node: u32| (900, Act::Crash(NodeId(node)));
    let acts = vec![
        (1, put("w1", NodeId(0), "oat milk")),
        (500, get("r1", NodeId(3))),
        crash(3),
        crash(4),
        crash(5),
    ];
    Run::of(setup, acts)
}

const SIZES: [(f64, f64); 5] =
    [(960.0, 560.0), (640.0, 300.0), (440.0, 280.0), (350.0, 350.0), (280.0, 200.0)];

#[test]
fn nodes_lie_in_their_racks_and_racks_in_their_datacenters() {
    let run = run(six());
    for (width, height) in SIZES {
        run.at(run.end(), |view| {
            let floor = Floor::new(view, Size { width, height });
            assert_eq!(floor.sites.len(), 2);
            for site in &floor.sites {
                assert!(site.frame.bottom <= height && site.racks.len() == 3, "{width}");
                for rack in &site.racks {
                    assert!(rack.frame.left >= site.frame.left && rack.frame.right <= site.frame.right);
                    let at = floor.node(rack.nodes[0]).expect("it is drawn");
                    let (across, down) =
                        (rack.frame.left..rack.frame.right, rack.frame.top..rack.frame.bottom);
                    assert!(across.contains(&at.x) && down.contains(&at.y), "{width}");
                }
            }
        });
    }
}

/// Two datacenters, each with 25 nodes in three racks.
fn fifty() -> Setup {
    let nodes = |from: u32| (from..from + 25).map(NodeId).collect();
    let centre = |name: &str, from| Centre { name: name.to_owned(), nodes: nodes(from), copies: 3 };
    Setup {
        names: (0..50).map(|at| format!("n{at}")).collect(),
        zones: (0..50).map(|at| (NodeId(at), format!("rack {}", at % 3 + 1))).collect(),
        centres: vec![centre("east", 0), centre("west", 25)],
        ..six()
    }
}

#[test]
fn no_words_lie_on_others() {
    legible(&run(six()), &SIZES);
    legible(&run(fifty()), &SIZES[..2]);
}

fn marks(view: &View<'_>, size: Size) -> Vec<Mark> {
    Story::of(view.recording).show(view, false, |scene| StageView::DATACENTERS.marks(scene, size))
}

fn legible(run: &Run, sizes: &[(f64, f64)]) {
    for (width, height) in sizes.iter().copied() {
        for position in 0..=run.end() {
            run.at(position, |view| {
                let marks = marks(view, Size { width, height });
                let words: Vec<_> = marks.iter().filter_map(extent).collect();
                for (at, (wording, one)) in words.iter().enumerate() {
                    let other = words[at + 1..].iter().find(|(_, other)| overlap(one, other));
                    assert!(other.is_none(), "{width} at {position}: {wording} and {other:?}");
                }
            });
        }
    }
}

#[test]
fn buttons_cover_no_words_nodes_or_other_buttons() {
    for (run, sizes) in [(run(six()), &SIZES[..]), (run(fifty()), &SIZES[..2])] {
        for (width, height) in sizes.iter().copied() {
            run.at(run.end(), |view| {
                let floor = Floor::new(view, Size { width, height });
                let handles = handles(view, &floor);
                let frame = |frame: &Frame| [frame.left, frame.right, frame.top, frame.bottom];
                let words: Vec<_> = marks(view, floor.size);
                let words: Vec<_> = words.iter().filter_map(extent).collect();
                for (at, handle) in handles.iter().enumerate().filter(|(_, handle)| handle.has_word) {
                    let (label, here) = (handle.label(), frame(&handle.frame));
                    assert!(
                        here[0] >= 0.0 && here[1] <= width && here[2] >= 0.0 && here[3] <= height,
                        "{label}"
                    );
                    let other = handles[at + 1..].iter().find(|other| overlap(&here, &frame(&other.frame)));
                    assert!(other.is_none(), "{width}: {label} and {other:?}");
                    let word = words.iter().find(|(_, word)| overlap(&here, word));
                    assert!(word.is_none(), "{width}: {label} and {word:?}");
                    let inside = |node: &NodeId| {
                        let at = floor.node(*node).expect("it is drawn");
                        overlap(
                            &here,
                            &[at.x - floor.disc, at.x + floor.disc, at.y - floor.disc, at.y + floor.disc],
                        )
                    };
                    assert!(
                        !view.setup().nodes().any(|node| inside(&node)),
                        "{width}: {label} covers a node"
                    );
                }
            });
        }
    }
}

#[test]
fn each_client_asks_beside_its_datacenter() {
    let run = run(six());
    run.at(run.end(), |view| {
        let handles = handles(view, &Floor::new(view, Size { width: 640.0, height: 300.0 }));
        let labels: Vec<String> = handles.iter().map(Handle::label).collect();
        assert_eq!(
            labels,
            ["Crash east", "Restart west", "Put as alice", "Get as alice", "Put as bob", "Get as bob"]
        );
        let nodes = [3, 4, 5].map(NodeId).to_vec();
        assert_eq!((&handles[1].does, &handles[5].does), (&Does::Restart(nodes.clone()), &Does::Get(nodes)));
    });
}

#[test]
fn a_datacenter_that_is_down_says_so() {
    let run = run(six());
    let said = |position| {
        run.at(position, |view| {
            let marks = marks(view, Size { width: 640.0, height: 300.0 });
            marks.iter().filter_map(extent).filter(|(wording, _)| *wording == "down").count()
        })
    };
    assert_eq!((said(1), said(run.end())), (0, 1));
}

#[test]
fn a_large_cluster_is_summed_up_by_rack() {
    let names = (0..60).map(ringside_sim::names::node_name).collect();
    let zones = (0..60).map(|at| (NodeId(at), format!("rack {}", at % 4 + 1))).collect();
    let run = run(Setup { names, zones, ..setup() });
    run.at(run.end(), |view| {
        let floor = Floor::new(view, Size { width: 640.0, height: 300.0 });
        let drawn: usize = floor.sites[0].racks.iter().map(|rack| rack.drawn.len()).sum();
        assert!((3..=6).contains(&drawn), "the replicas and the node that was asked: {drawn}");
        let marks = marks(view, floor.size);
        let said = |wording: &str| marks.iter().filter_map(extent).any(|(text, _)| text.starts_with(wording));
        assert!(said("15 nodes"));
    });
}

#[test]
fn a_line_follows_the_data_while_its_ack_returns_and_afterwards() {
    let run = Run::of_file(
        "ringside = 2
        cluster = { datacenters = { home = ['A', 'B'], away = ['C', 'D'] }, n = { home = 2, away = 1 }, quorum = 'strict' }
        step = [{ partition = [['home'], ['away']] }, { put = { key = 'k', value = 'v', via = 'A', w = 'local-quorum' } }, { heal = true }]",
    );
    let story = Story::of(&run.recording);
    let mut kinds = Vec::new();
    let mut acks = 0;
    for position in 0..=run.end() {
        run.at(position, |view| {
            story.show(view, false, |scene| {
                let floor = Floor::new(&scene.view, Size::new(640.0, 400.0));
                let lines = lines::all(&scene.view, &floor, &[Staging::of(scene)]);
                kinds.extend(lines.iter().map(|line| line.message.envelope.message.kind()));
                if view.snapshot.under_way.iter().any(|id| is_returning_ack(view, *id)) {
                    let to_replica =
                        lines.iter().find(|line| !line.is_blocked).expect("B is written to").course;
                    let marks = StageView::DATACENTERS.marks(scene, floor.size);
                    let [bold, _] = routes::arrow(to_replica, crate::Ink::Text, lines::BOLD);
                    let is_ack = |mark: &Mark| {
                        matches!(mark.shape, crate::Shape::Curve { from, .. } if from == to_replica.to)
                            && mark.stroke == bold.stroke
                    };
                    assert!(marks.iter().any(is_ack) && !marks.contains(&bold), "only the ack is bold");
                    acks += 1;
                }
            });
        });
    }
    kinds.dedup();
    assert_eq!(kinds, [ringside_core::Kind::Write, ringside_core::Kind::Hint]);
    assert!(acks > 0);
}
