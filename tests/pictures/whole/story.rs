//! Small stories with names, keys and values as real systems have them, up to the limits of the promise.

use crate::pictures::dice::Dice;

const NODES: [[&str; 8]; 5] = [
    ["A", "B", "C", "D", "E", "F", "G", "H"],
    ["cass-eu-1", "cass-eu-2", "cass-eu-3", "cass-eu-4", "cass-eu-5", "cass-eu-6", "cass-eu-7", "cass-eu-8"],
    ["riak-1", "riak-2", "riak-3", "riak-4", "riak-5", "riak-6", "riak-7", "riak-8"],
    [
        "us-east-1a",
        "us-east-1b",
        "us-east-1c",
        "eu-west-1a",
        "eu-west-1b",
        "eu-west-1c",
        "ap-south-1a",
        "ap-south-1b",
    ],
    [
        "db-frankfurt",
        "db-virginia",
        "db-singapore",
        "db-mumbai",
        "db-sao-paulo",
        "db-sydney",
        "db-oregon",
        "db-dublin",
    ],
];
const CLIENTS: [[&str; 3]; 2] = [["Alice", "Bob", "Carol"], ["checkout-api", "billing", "mobile-app"]];
const KEYS: [&str; 4] = ["cart", "ticket:10442", "user:42:email", "invoice:2024-117:pdf"];
const FURTHER_KEYS: [&str; 5] =
    ["sku:100", "session:9f3a", "balance:alice", "order:1001", "feature:dark-mode"];
/// No value is a part of another.
const VALUES: [[&str; 7]; 3] = [
    ["milk", "eggs", "tea", "rice", "jam", "figs", "salt"],
    ["assigned", "withdrawn", "in review", "escalated", "resolved", "reopened", "closed"],
    [
        "ann@old.example.com",
        "ann@new.example.com",
        "paid: 120.00 EUR",
        "refunded: 120.00 EUR",
        "shipped 2024-11-07",
        "out for delivery",
        "returned to sender",
    ],
];
/// `X` and `Y` stand for two nodes. A request names the node that it asks, and may have a level. `also` makes it overlap the last.
const PLOTS: [&[&str]; 10] = [
    &["put X", "get Y"],
    &["partition X", "put X one", "put Y one", "heal", "wait", "get Y all"],
    &["crash X", "put Y", "restart X", "wait", "get X one"],
    &["put X", "partition X", "put Y", "get X one", "heal", "get Y", "get X"],
    &["crash X", "delete Y one", "wait", "restart X", "repair X", "get Y"],
    &["put X", "also Y", "get X", "put X", "get Y", "delete Y"],
    &["put Y", "join", "wait", "get X"],
    &["crash X", "lull", "put Y all", "get Y", "restart X"],
    &[
        "skew X",
        "put X",
        "put Y",
        "partition Y",
        "put Y all",
        "heal",
        "repair Y",
        "get X",
        "crash Y",
        "get X all",
    ],
    &["put X", "leave X", "wait", "put Y", "get Y"],
];

/// Texts of the stories, each with one at or near the limit for its kind.
const LONGER: [(&str, &str); 18] = [
    ("cass-eu-", "cassandra-prod-europe-0"),
    ("riak-", "riak@10.120.200.1"),
    ("db-", "orders-primary-"),
    ("eu-central-1", "frankfurt-production-eu1"),
    ("rack-north-1", "availability-zone-north1"),
    ("checkout-api", "order-fulfilment-service"),
    ("Alice", "order-service"),
    ("billing", "billing-reconciliation"),
    ("ticket:10442", "tenant:48213:support:ticket:10442:status"),
    ("user:42:email", "user:48213:preferences:email"),
    ("session:9f3a", "session:9f3a2c71d4e84b06a5c3f0e19b7d2a64"),
    ("assigned", "550e8400-e29b-41d4-a716-446655440000"),
    ("withdrawn", "550e8400-e29b-41d4-a716-446655440001"),
    ("closed", "closed by the customer, without a reply."),
    ("ann@old", "annabelle.lee-montgomery@old"),
    ("ann@new", "annabelle.lee-montgomery@new"),
    ("milk", "{items:[book,lamp,mug],total:120.00}"),
    ("paid: ", "paid by card on 2024-11-07: "),
];

/// The story of [`small`] with longer names, keys and values.
pub(super) fn with_long_texts(seed: u64) -> String {
    LONGER.iter().fold(small(seed), |file, (short, long)| file.replace(short, long))
}

pub(crate) fn small(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let names = NODES[seed as usize % NODES.len()];
    let plot = dice.pick(&PLOTS);
    let count = (4 + dice.below(5)).min(if plot.contains(&"join") { 7 } else { 8 });
    let (key, values) = (dice.pick(&KEYS), dice.pick(&VALUES));
    let quoted = |names: &[&str]| format!("{names:?}");

    let mut cluster = vec![format!("nodes = {}", quoted(&names[..count]))];
    cluster.push(format!("quorum = {:?}", dice.pick(&["sloppy", "strict"])));
    cluster.extend((dice.below(3) == 0).then(|| "versions = \"lww\"".to_owned()));
    let (left, right) = names[..count].split_at(count / 2);
    let is_plain = plot.contains(&"join") || plot.contains(&"leave X");
    match dice.below(5) {
        0 if !is_plain => {
            cluster[0] =
                format!("datacenters = {{ eu-central-1 = {}, us-east = {} }}", quoted(left), quoted(right));
            cluster.push("n = { eu-central-1 = 2, us-east = 2 }".to_owned());
        }
        1 if !is_plain => {
            cluster.push(format!(
                "racks = {{ rack-north-1 = {}, rack-b = {} }}",
                quoted(left),
                quoted(right)
            ));
        }
        2 if count > 5 => cluster.push("n = 5\nr = 3\nw = 3".to_owned()),
        _ => {}
    }

    let mut file = format!("ringside = 2\nseed = {seed}\n");
    file += if is_plain && dice.below(2) == 0 { "filler = 300\n" } else { "" };
    let further = &FURTHER_KEYS[..dice.pick(&[0, 0, 2, 5])];
    let data = further.iter().chain([&key]).map(|key| format!("{key:?} = {:?}", values[6]));
    file += &format!("data = {{ {} }}\n", data.collect::<Vec<_>>().join(", "));
    file += &format!(
        "step = [\n{}]\n[cluster]\n{}\n",
        steps(plot, &names[..=count.min(7)], count, key, values, &mut dice),
        cluster.join("\n")
    );
    if dice.below(2) == 0 {
        let tokens = (0..count).map(|at| format!("{:?} = {}", names[at], 5 + at * 100 / count));
        let keys = further
            .iter()
            .chain([&key])
            .zip([22, 47, 63, 78, 91, 2].iter().rev())
            .map(|(key, at)| format!("{key:?} = {at}"));
        let list = |items: Vec<String>| items.join(", ");
        file += &format!(
            "[ring]\ntokens = {{ {} }}\nkeys = {{ {} }}\n",
            list(tokens.collect()),
            list(keys.collect())
        );
    }
    file
}

/// The steps of a plot. The first `count` of `names` are the cluster, and the next one joins.
fn steps(
    plot: &[&str],
    names: &[&str],
    count: usize,
    key: &str,
    values: [&str; 7],
    dice: &mut Dice,
) -> String {
    let clients = dice.pick(&CLIENTS);
    let first = dice.below(count);
    let (x, y) = (names[first], names[(first + 1 + dice.below(count - 1)) % count]);
    let mut values = values.into_iter();
    let mut lines = String::new();
    let mut delay = "";
    for (index, step) in plot.iter().enumerate() {
        let words: Vec<&str> = step.split(' ').collect();
        let node = if words.get(1) == Some(&"X") { x } else { y };
        let level =
            |letter: &str| words.get(2).map(|level| format!(", {letter} = {level:?}")).unwrap_or_default();
        let request = format!("key = {key:?}, via = {node:?}, client = {:?}", clients[index % 3]);
        let mut put = || {
            format!(
                "put = {{ {request}, value = {:?}{} }}",
                values.next().expect("there are enough"),
                level("w")
            )
        };
        let line = match words[0] {
            "wait" | "lull" => {
                delay = if words[0] == "wait" { "plus = \"5s\", " } else { "plus = \"25s\", " };
                continue;
            }
            "put" if index == 0 => format!("at = \"1ms\", {}", put()),
            "put" => put(),
            "also" => format!("at = \"2ms\", {}", put()),
            "get" => format!("get = {{ {request}{} }}", level("r")),
            "delete" => format!("delete = {{ {request}{} }}", level("w")),
            "partition" => format!("partition = [[{node:?}]]"),
            "heal" => "heal = true".to_owned(),
            "skew" => format!("skew = {{ node = {node:?}, by = \"3s\" }}"),
            "join" => format!("join = {:?}", names[count]),
            other => format!("{other} = {node:?}"),
        };
        lines += &format!("  {{ {}{line} }},\n", std::mem::take(&mut delay));
    }
    lines
}
