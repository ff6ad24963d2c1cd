//! In format 2, the loss of nodes stops no request while enough replicas remain, even before anybody has noticed it.

use ringside_core::{Key, NodeId};
use ringside_sim::rng::{Purpose, Rng};
use ringside_sim::{OpOutcome, Recording, ScenarioFile};

const NAMES: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];
const REQUESTS: [(&str, &str); 3] = [("get", ""), ("put", ", value = 'eggs'"), ("delete", "")];

/// The settings that must make no difference.
const OTHERS: [&[&str]; 7] = [
    &["versions = 'dotted'", "versions = 'plain'", "versions = 'last-write-wins'"],
    &["read_repair = 'async'", "read_repair = 'off'"],
    &["read_fanout = 'all'", "read_fanout = 'needed'"],
    &["hint_holder = 'fallback'", "hint_holder = 'coordinator'"],
    &["hinted_handoff = true", "hinted_handoff = false"],
    &["gossip = '1s'", "gossip = 'off'"],
    &["vnodes = 1", "vnodes = 8"],
];

#[test]
fn a_strict_request_through_any_running_node_succeeds_exactly_if_its_quorum_is_left() {
    for seed in 0..200 {
        let mut rng = Rng::new(seed, Purpose::Scenario);
        let mut below = |bound: usize| rng.below(bound as u64) as usize;
        let nodes = 5 + below(4);
        let n = 1 + below(5);
        let [r, w] = [1 + below(n), 1 + below(n)];
        let others = OTHERS.map(|lines| lines[below(lines.len())]).join("\n");
        let (down, up): (Vec<&str>, Vec<&str>) = NAMES[..nodes].iter().partition(|_| below(3) == 0);
        let crashes: String = down.iter().map(|name| format!("{{ at = '2s', crash = '{name}' }},")).collect();
        for (via, (kind, value)) in up.iter().flat_map(|via| REQUESTS.map(|request| (via, request))) {
            let text = format!(
                "ringside = 2\nseed = {seed}\nuntil = '3s'\ndata.cart = 'milk'\nnetwork.delay = 'uniform 1ms 4ms'\n\
                 step = [{crashes} {{ at = '2001ms', {kind} = {{ key = 'cart', via = '{via}'{value} }} }}]\n\
                 [cluster]\nnodes = {nodes}\nn = {n}\nr = {r}\nw = {w}\nsalt = {seed}\nquorum = 'strict'\n{others}"
            );
            let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
            run.run_to_end();
            let is_up = |node: &NodeId| up.contains(&run.setup().name(*node));
            let left = run.ring().preference(&Key::new("cart"), n as u32).into_iter().filter(is_up).count();
            let outcome = run.trace().requests()[0].end.as_ref().unwrap().outcome;
            assert_eq!(outcome == OpOutcome::Ok, left >= if kind == "get" { r } else { w }, "{text}");
            assert!(
                run.trace().messages().iter().all(|sent| sent.envelope.from != sent.envelope.to),
                "{text}"
            );
        }
    }
}
