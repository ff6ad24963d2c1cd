//! The keys that a link has as extras, such as `[ring]`, `merkle`, `vnodes` per node and `data`.

use crate::analysis::explore::draw;
use crate::format::Versus;
use crate::model::claim::{Claim, Verdict};
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::recording::Recording;
use crate::share::link::FileLink;
use ringside_core::{Key, Note};

fn file(keys: &str) -> ScenarioFile {
    ScenarioFile::parse(&format!("ringside = 1\n{keys}")).unwrap_or_else(|error| panic!("{error}"))
}

fn run(keys: &str) -> Recording {
    let mut run = Recording::open(file(keys), Vec::new());
    run.run_to_end();
    run
}

const NEWER: [&str; 19] = [
    "cluster.client_routing = 'local'",
    "cluster.coordinator = 'any'",
    "cluster.hint_holder = 'coordinator'",
    "cluster.read_fanout = 'needed'",
    "filler = 20",
    "ring = { size = 360, tokens = { A = 70.5, B = 100, C = 0.001 }, keys.k = 359.999 }\ncallout = [{ token = 70.5, text = 'a' }]",
    "lang = 'de'\nwords = { stale = 'veraltet', 'hint for {node}' = '' }",
    "colours = { nodes.A = '#d62828', ground = 'none', ink = '#222' }",
    "step = [{ at = '1ms', get = { key = 'k' } }]\ncallout = [{ key = 'k', text = 'a', from = 'op1' }, { client = 'client', text = 'b', until = '5ms' }]",
    "cluster.salt = 3",
    "ring = { tokens = { A = 10, 'B b' = [30, 70], E = 5 }, keys = { k = 38 } }\nstep = [{ at = '1ms', join = 'E' }]",
    "cluster = { preset = 'cassandra', vnodes = { A = 1 } }",
    "cluster.merkle = { width = 2, depth = 2 }",
    "data = { b = '1', a = '2' }",
    "cluster.racks = { r = ['A', 'B'] }\nstep = [{ crash = 'r' }, { plus = '5ms', heal = true }]",
    "lesson = { takeaways = ['One.', 'Two.'], stop = [{ at = '1ms' }] }",
    "lesson = { tune = ['r', 'down'], stop = [{ at = '1ms' }] }",
    "lesson.stop = [{ at = '1ms' }, { at = '2ms', view = 'quorum' }]",
    "lesson.stop = [{ at = '1ms', versus = 'r=1 w=1' }]",
];

#[test]
fn files_bytes_and_links_keep_everything() {
    for file in NEWER.into_iter().map(file).chain((0..200).map(draw::file)) {
        assert_eq!(ScenarioFile::parse(&file.to_toml()).as_ref(), Ok(&file), "{}", file.to_toml());
        assert_eq!(ScenarioFile::from_encoded(&file.to_bytes()).as_ref(), Ok(&file));
        let linked = FileLink::parse(&FileLink::to(file.clone()).to_text()).unwrap().file;
        assert!(linked == file || linked == file.with_named_vias(), "{}", file.to_toml());
    }
}

#[test]
fn a_scenario_holds_everything_that_its_file_says() {
    for file in NEWER.map(file) {
        let scenario = Scenario::parse(&file.to_toml()).unwrap();
        assert_ne!(scenario, Scenario::default());
        assert_eq!(scenario.to_toml(), file.to_toml());
        assert_eq!(ScenarioFile::from(scenario), file);
    }
}

#[test]
fn a_stop_keeps_its_view_and_its_comparison_when_an_earlier_stop_is_removed() {
    let file = file(
        "lesson.stop = [{ at = '1ms', view = 'ring' }, { at = '2ms', view = 'quorum', versus = 'r=1' }]",
    );
    let file = file.edited(|scenario| drop(scenario.lesson.as_mut().unwrap().stops.remove(0)));
    assert_eq!((file.view_at(0), file.versus_at(0)), (Some("quorum"), Some("r=1")));
}

#[test]
fn filler_is_on_its_replicas_without_requests_and_leaves_the_counters_small() {
    let run =
        run("filler = 300\ndata = { filler2 = 'mine' }\nstep = [{ put = { key = 'filler1', value = 'x' } }]");
    let (start, put) = (run.snapshot(0), &run.trace().requests()[0]);
    assert_eq!(start.nodes.iter().map(|node| node.store.len()).sum::<usize>(), 301 * 3);
    assert_eq!(run.trace().requests().len(), 1);
    assert!(put.dot.unwrap().0.counter <= 2, "only data and requests count");
    assert_eq!(put.end.as_ref().unwrap().returned.as_ref().unwrap().versions().len(), 1, "it is superseded");
    assert!(run.judge(run.len()).iter().all(|judged| judged.verdict != Verdict::Broken));
}

#[test]
fn lost_filler_is_a_lost_write() {
    let run = run("filler = 50\ncluster.n = 1\nstep = [{ wipe = 'A' }]");
    let judged = run.judge(run.len());
    assert!(judged.iter().any(|it| it.claim == Claim::NoLostWrites && it.verdict == Verdict::Broken));
}

#[test]
fn a_number_stands_for_its_text_as_a_key_or_a_value() {
    let keys = |quote: &str| {
        "data = { k = `120` }\nstep = [{ put = { key = `7`, value = `-1.50` } }]\nexpect = [{ key = `7`, node = 'A', values = [`1e3`] }]"
            .replace('`', quote)
    };
    assert_eq!(file(&keys("")), file(&keys("'")));
}

#[test]
fn a_salt_moves_the_hashed_tokens() {
    assert_ne!(file("cluster.salt = 1").ring().tokens(), file("").ring().tokens());
    assert_eq!(file("cluster.salt = 0"), file(""));
}

#[test]
fn mistakes_have_their_place() {
    for (keys, said) in [
        ("ring.tokens = { A = 100 }", "2:21: position 100 is outside the ring, which goes from 0 to 99"),
        (
            "ring = { size = 8, keys = { k = 8 } }",
            "2:33: position 8 is outside the ring, which goes from 0 to 7",
        ),
        ("ring.tokens = { A = -1 }", "2:21: \"A\" must be a number from 0 to below \"size\" (100)"),
        ("ring.tokens = { A = 1, B = [2, 1] }", "2:32: position 1 is a token of A already"),
        ("ring.tokens = { A = [] }", "2:21: a node needs a token"),
        ("cluster.nodes = 2\nring.tokens = { C = 1 }", "3:17: \"tokens\" names \"C\", which is not a node"),
        ("cluster.vnodes = { Z = 1 }", "2:20: \"vnodes\" names \"Z\", which is not a node"),
        ("cluster.vnodes = { A = 2 }\nring.tokens = { A = 1 }", "2:24: A has both placed tokens and"),
        ("cluster.partitioning = 'even'\nring.tokens = { A = 1 }", "2:24: even spacing and fixed partitions"),
        ("ring.tokens = { A = 1 }\nstep = [{ join = 'A' }]", "2:17: every node in \"tokens\" joins later"),
        ("ring.size = 1", "2:13: \"size\" must be a whole number from 2 to 4,294,967,296"),
        ("cluster.merkle = { width = 17 }", "2:28: \"width\" must be a whole number from 2 to 16"),
        ("lesson.stop = [{ at = '1ms', view = 'qorum' }]", "2:37: "),
        ("lesson.stop = [{ at = '1ms', versus = 'r=4' }]", "2:39: "),
        ("lesson = { tune = [], stop = [{ at = '1ms' }] }", "2:19: \"tune\" is empty"),
        (
            "lesson = { tune = ['r'], stop = [{ at = '1ms', versus = 'w=1' }] }",
            "2:57: the last stop offers \"tune\", so it cannot have \"versus\"; add a stop after it",
        ),
        ("lesson = { takeaways = [], stop = [{ at = '1ms' }] }", "2:24: a lesson has 1 to 5 takeaways"),
        ("data = { '' = 'a' }", "2:10: a key has at least one character"),
        ("data = { k = true }", "2:14: \"k\" must be a value in quotes"),
        (
            "step = [{ after = 'r', heal = true }, { get = { id = 'r', key = 'k' } }]",
            "2:19: \"r\" would wait for itself",
        ),
    ] {
        let error = ScenarioFile::parse(&format!("ringside = 1\n{keys}")).unwrap_err().to_string();
        assert!(error.starts_with(said), "{keys}\n{error}");
    }
}

#[test]
fn tokens_name_the_members_and_places_follow_the_placed_ring() {
    let file = file(
        "ring = { tokens = { Z = 80, A = 10, E = 45 }, keys = { k = 38 } }\n\
         step = [{ join = 'E' }, { crash = 'k#2' }, { get = { key = 'k' } }]",
    );
    assert_eq!((file.setup().names.join(" "), file.setup().joiners), ("Z A E".to_owned(), 1));
    let nodes = file.scenario().steps[1..].iter().flat_map(|step| step.act.nodes());
    assert_eq!(nodes.map(|node| file.setup().name(node)).collect::<Vec<_>>(), ["A", "Z"]);
}

#[test]
fn r_and_w_default_to_at_most_n() {
    let config = file("cluster.n = 1").setup().config.clone();
    assert_eq!((config.n, config.r, config.w), (1, 1, 1));
}

#[test]
fn data_is_on_all_replicas_before_the_first_event_whatever_the_network_does() {
    let run = Recording::open(file("data.k = 'a'\nnetwork.loss = '100%'\ncluster.w = 3"), Vec::new());
    let (start, key) = (run.snapshot(0), Key::new("k"));
    let holders: Vec<_> =
        start.nodes.iter().filter(|node| node.store.get(&key).is_some()).map(|node| node.id).collect();
    let mut replicas = start.owners(&key);
    replicas.sort_unstable();
    assert_eq!(holders, replicas);
    assert!(run.trace().requests().is_empty() && run.trace().messages().is_empty());
}

#[test]
fn the_checkers_count_data_as_acknowledged() {
    let verdicts = |steps: &str| {
        let run = run(&format!(
            "data.k = 'a'\ncluster = {{ nodes = 1, n = 1, sync = '1s' }}\nstep = [{steps}, {{ get.key = 'k' }}]"
        ));
        let of = |claim| run.judge(run.len()).into_iter().find(|found| found.claim == claim).unwrap().verdict;
        [Claim::NoLostWrites, Claim::FreshReads, Claim::Linearizable].map(of)
    };
    assert_eq!(verdicts("{ crash = 'A' }, { restart = 'A' }"), [Verdict::Holds; 3]);
    assert_eq!(verdicts("{ wipe = 'A' }"), [Verdict::Broken; 3]);
}

#[test]
fn nodes_exchange_a_tree_of_the_chosen_shape() {
    let run = run(
        "data = { a = '1', b = '1', c = '1' }\nring = { size = 8, keys = { a = 0, b = 6, c = 7 } }\n\
         cluster = { nodes = 2, n = 2, w = 1, quorum = 'strict', hinted_handoff = false, merkle = { width = 2, depth = 2 } }\n\
         step = [{ drop.kind = 'write' }, { put = { key = 'c', value = '2' } }, { repair = 'A' }]",
    );
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other note compares anything")]
    let compared = |note: &Note| match note {
        Note::HashesCompared { equal, different, .. } | Note::KeysCompared { equal, different, .. } => {
            Some((*equal, *different))
        }
        _ => None,
    };
    let notes = run.trace().events().iter().flat_map(|event| &event.notes);
    assert_eq!(notes.filter_map(compared).collect::<Vec<_>>(), [(0, 1), (1, 1), (1, 1), (1, 1)]);
    assert_eq!(run.snapshot(run.len()).nodes[0].store, run.snapshot(run.len()).nodes[1].store);
}

#[test]
fn the_other_side_of_a_comparison_keeps_data_and_ring_unless_it_changes_them() {
    let run = run("data.k = 'a'\nring.tokens = { A = 10, B = 50, C = 90 }\nstep = [{ get.key = 'k' }]");
    let other = |text| {
        let versus = Versus::parse(text, run.file(), &run.setup().config).unwrap();
        let twin = crate::slices::at_once(run.twin(0..=run.len(), &versus, 1_000)).unwrap();
        (
            twin.run().ring().tokens().len(),
            twin.run().ring().merkle().leaves(),
            twin.run().file().data().len(),
        )
    };
    assert_eq!(other("r=1"), (3, 65_536, 1));
    assert_eq!(other("vnodes=8"), (24, 65_536, 1));
    assert_eq!(other("merkle={width=2,depth=3}"), (3, 8, 1));
}

#[test]
fn data_that_no_node_can_hold_is_an_error_with_its_place() {
    let cluster = "[cluster]\ndatacenters = { east = [], west = ['A'] }\nn = { east = 2, west = 0 }";
    let error = ScenarioFile::parse(&format!("ringside = 1\ndata = {{ k = 'v' }}\n{cluster}")).unwrap_err();
    assert!(error.to_string().contains("no node can hold this data"), "{error}");
    assert_eq!(error.place.map(|(line, _)| line), Some(2));
    let emptied = file("data.k = 'v'").edited(|scenario| scenario.setup = file(cluster).setup().clone());
    assert_eq!(Recording::open(emptied, Vec::new()).file().data(), []);
}
