//! Generated stories in which something disturbs anti-entropy, gossip or a membership change.

use crate::pictures::dice::Dice;

const NODES: [&str; 5] = ["A", "B", "C", "D", "E"];

/// Stories for texts that generated ones hardly ever have: an exchange that is split into several messages, a repair and a periodic
/// exchange that arrive after their nodes have ceased to be peers, and periodic exchanges that are lost. In the first two, a put in flight
/// and a wipe undo what a repair has found.
pub(super) const RARE_REPAIRS: [&str; 6] = [
    "ringside = 2\ndata.cart = 'milk'\nnetwork.delay = '10ms'\nring = { tokens = { A = 15, B = 45, C = 80 }, keys.cart = 5 }
    cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', hinted_handoff = false, merkle = { width = 2, depth = 2 } }
    step = [{ drop = { kind = 'write', to = 'C', count = 2 } }, { put = { key = 'cart', value = 'eggs', via = 'A' } },
            { at = '400ms', repair = 'A' }, { at = '445ms', put = { key = 'cart', value = 'tea', via = 'B' } }]",
    "ringside = 2\nfiller = 5\ncluster = { nodes = 2, n = 2, anti_entropy = 'off', gossip = 'off' }
    step = [{ repair = 'A' }, { plus = '1s', wipe = 'B' }]",
    "ringside = 2\nfiller = 150\ncluster = { nodes = 2, n = 2, anti_entropy = 'off', gossip = 'off' }
    step = [{ wipe = 'B' }, { repair = 'B' }]",
    "ringside = 2\nfiller = 5\ncluster = { nodes = 3, n = 2, anti_entropy = 'off', gossip = 'off' }
    step = [{ hold.kind = 'merkle' }, { repair = 'A' }, { set = { n = 1, r = 1, w = 1 } }, { release = {} }]",
    "ringside = 2\nfiller = 5\ncluster = { nodes = 2, n = 2, anti_entropy = '1s', gossip = 'off' }
    step = [{ hold.kind = 'merkle' }, { at = '1s', set = { n = 1, r = 1, w = 1 } }, { at = '2s', release = {} }, { at = '3s', note = true }]",
    "ringside = 2\nuntil = '2s'\ncluster = { nodes = 2, n = 2, anti_entropy = '1s', gossip = 'off' }\nstep = [{ crash = 'B' }]",
];

pub(super) const LOST_KEY: &str = "ringside = 2\ndata.k = 'v'\ncluster.n = 1\nstep = [{ wipe = 'A' }]
    ring = { tokens = { A = 10, B = 60 }, keys = { k = 5 } }";

fn file(seed: u64, settings: &str, steps: &[String]) -> String {
    let steps: String = steps.iter().map(|step| format!("  {{ {step} }},\n")).collect();
    format!("ringside = 2\nseed = {seed}\n{settings}\nstep = [\n{steps}]")
}

/// Replicas that may have diverged, and a repair at 2 s that meets writes or a fault.
pub(super) fn repair(seed: u64) -> String {
    let dice = &mut Dice::new(seed);
    let nodes = &NODES[..2 + dice.below(3)];
    let mut values = ["eggs", "tea", "jam", "rice", "salt", "figs"].into_iter();
    let mut write = |dice: &mut Dice| {
        let value = values.next().expect("a story has few writes");
        let request = format!(
            "key = '{}', via = '{}', client = '{value}'",
            dice.pick(&["cart", "cart", "mail", "news"]),
            dice.pick(nodes)
        );
        if dice.below(6) == 0 {
            format!("delete = {{ {request} }}")
        } else {
            format!("put = {{ {request}, value = '{value}' }}")
        }
    };
    let mut steps = match dice.below(5) {
        0 => Vec::new(),
        1 => vec![format!("wipe = '{}'", dice.pick(nodes))],
        2 => vec!["drop.kind = 'write'".to_owned(), write(dice)],
        _ => vec![
            "partition = [['A']]".to_owned(),
            write(dice),
            write(dice),
            write(dice),
            "heal = true".to_owned(),
        ],
    };
    steps.push(format!("at = '2s', repair = '{}'", dice.pick(nodes)));
    for _ in 0..dice.below(3) {
        let node = dice.pick(nodes);
        let action = match dice.below(12) {
            0 | 1 => format!("crash = '{node}'"),
            2 => format!("partition = [['{node}']]"),
            3 => format!("wipe = '{node}'"),
            4 => format!("pause = '{node}'"),
            5 => format!("{}.kind = 'merkle'", dice.pick(&["drop", "duplicate"])),
            _ => write(dice),
        };
        steps.push(format!(
            "at = '{}ms', {action}",
            dice.pick(&[1_995, 1_999, 2_004, 2_015, 2_025, 2_035, 2_055])
        ));
    }
    let data = dice.pick(&[
        "",
        "data.cart = 'milk'",
        "filler = 12\ndata.cart = 'milk'",
        "filler = 90\nring.size = 100",
    ]);
    let trees = dice.pick(&[
        "",
        "",
        ", merkle = { width = 2, depth = 2 }",
        ", merkle = { width = 2, depth = 3 }",
        ", merkle = { width = 4, depth = 3 }",
    ]);
    let versions = dice.pick(&["versions = 'dotted'", "versions = 'lww'", "counters = 'per-key'"]);
    let settings = format!(
        "{data}\nuntil = '3s'\nnetwork.delay = 'uniform 8ms 12ms'\ncluster = {{ nodes = {}, n = {}, r = 1, w = 1, quorum = 'strict', \
         hinted_handoff = false, gossip = 'off', anti_entropy = '{}', {versions}{trees} }}",
        nodes.len(),
        nodes.len().min(3),
        dice.pick(&["off", "off", "off", "2s"])
    );
    file(seed, &settings, &steps)
}

/// A fault, and the step that ends it.
fn fault(dice: &mut Dice) -> [String; 2] {
    let node = dice.pick(&NODES[1..]);
    let heal = "heal = true".to_owned();
    match dice.below(7) {
        0 => [format!("partition = [['{node}']]"), heal],
        1 | 2 => [format!("partition = [['A', '{node}']]"), heal],
        3 => [format!("link = {{ from = 'A', to = '{node}', cut = true }}"), heal],
        4 => [format!("hold = {{ kind = 'gossip', to = '{node}' }}"), "release = {}".to_owned()],
        5 => [format!("crash = '{node}'"), format!("wipe = '{node}'")],
        _ => [format!("pause = '{node}'"), format!("resume = '{node}'")],
    }
}

/// A fault that lasts until nodes are suspected.
pub(super) fn outage(seed: u64) -> String {
    let dice = &mut Dice::new(seed);
    let [fault, end] = fault(dice);
    let detector = dice.pick(&["phi 2", "timeout 1s"]);
    let settings =
        format!("cluster = {{ gossip = '200ms', anti_entropy = 'off', failure_detector = '{detector}' }}");
    file(
        seed,
        &settings,
        &[
            format!("at = '1s', {fault}"),
            "at = '1300ms', note = true".to_owned(),
            format!("at = '4s', {end}"),
        ],
    )
}

/// A join or a leave that meets a fault.
pub(super) fn troubled_change(seed: u64) -> String {
    let dice = &mut Dice::new(seed);
    let [fault, end] = fault(dice);
    let change = dice.pick(&["join = 'X'", "leave = 'C'"]);
    let settings = format!(
        "filler = {}\nuntil = '6s'\nnetwork.delay = '30ms'\ncluster = {{ gossip = '200ms', anti_entropy = 'off' }}",
        dice.pick(&[20, 60])
    );
    let begins = 1_000 + 100 * dice.below(10);
    file(
        seed,
        &settings,
        &[format!("at = '1s', {change}"), format!("at = '{begins}ms', {fault}"), format!("at = '3s', {end}")],
    )
}

/// What can go on at the same time.
const ACTIVITIES: usize = 9;
/// The number of seeds in which [`overlap`] has each ordered pair of activities once.
pub(super) const PAIRS: u64 = (ACTIVITIES * ACTIVITIES) as u64;

/// The step that begins an activity, and the one that ends it if it is a fault. `joiner` is a name that no node has.
fn activity(kind: usize, joiner: &str, dice: &mut Dice) -> (String, Option<String>) {
    let node = dice.pick(&NODES[..4]);
    match kind {
        0 if dice.below(3) == 0 => ("get.key = 'cart'".to_owned(), None),
        0 => (format!("put = {{ key = '{}', value = 'jam{joiner}' }}", dice.pick(&["cart", "news"])), None),
        1 => (format!("repair = '{node}'"), None),
        2 => (format!("join = '{joiner}'"), None),
        3 => (format!("leave = '{node}'"), None),
        4 => (format!("set.n = {}", dice.pick(&[2, 4, 4, 5])), None),
        5 => (format!("crash = '{node}'"), Some(format!("restart = '{node}'"))),
        6 => (format!("pause = '{node}'"), Some(format!("resume = '{node}'"))),
        7 => (format!("wipe = '{node}'"), None),
        _ => (format!("partition = [['{node}']]"), Some("heal = true".to_owned())),
    }
}

/// Two activities, of which the second begins during the first: a request, a repair, a join, a leave, a change of N, a crash, a pause,
/// a wipe or a partition. Most stories have a replica that has missed a put. The others begin with their first activity.
pub(super) fn overlap(seed: u64) -> String {
    let dice = &mut Dice::new(seed);
    let kinds = [seed as usize / ACTIVITIES % ACTIVITIES, seed as usize % ACTIVITIES];
    let start = dice.pick(&[0, 1_000, 1_000, 1_000]);
    let mut steps = Vec::new();
    if start > 0 {
        steps.push("drop.kind = 'write'".to_owned());
        steps.push(format!("put = {{ key = '{}', value = 'tea' }}", dice.pick(&["cart", "mail"])));
    }
    // A request or an exchange takes a few hops of 30 ms, and the other activities a few rounds of gossip.
    let lag = dice.below([60, 150].get(kinds[0]).copied().unwrap_or(600));
    for (kind, joiner, at) in [(kinds[0], "X", start), (kinds[1], "Y", start + lag)] {
        let (begin, end) = activity(kind, joiner, dice);
        steps.push(format!("at = '{at}ms', {begin}"));
        let lasts = dice.pick(&[Some(700), Some(2_500), None]);
        steps.extend(end.zip(lasts).map(|(end, lasts)| format!("at = '{}ms', {end}", at + lasts)));
    }
    let settings = format!(
        "filler = {}\ndata.cart = 'milk'\nuntil = '5s'\nnetwork = {{ delay = '30ms'{} }}\ncluster = {{ nodes = 4, vnodes = {}, gossip = '200ms', \
         quorum = 'strict', hinted_handoff = false, anti_entropy = 'off', failure_detector = '{}', merkle = {{ width = 2, depth = 2 }} }}",
        dice.pick(&[0, 0, 8, 60]),
        dice.pick(&["", "", ", loss = '10%', duplicate = '20%'"]),
        dice.pick(&[1, 4]),
        dice.pick(&["timeout 1s", "phi 3", "off"]),
    );
    file(seed, &settings, &steps)
}
