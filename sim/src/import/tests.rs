//! Tests with realistic pasted input, both readable and unreadable.

mod columns;
mod masks;
mod printed;
mod replication;

use super::Import;
use crate::analysis::availability::Availability;
use crate::history::snapshot::NodeState;
use crate::model::references::OpOutcome;
use crate::model::setup::Setup;
use crate::recording::Recording;
use ringside_core::{Key, Level, NodeId, Quorum};

const STATUS: &str = "\
admin@db1:~$ nodetool status shop
Datacenter: north
=================
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address    Load       Tokens  Owns (effective)  Host ID      Rack
UN  192.0.2.1  12.5 GiB   32      100.0%            0a0a0a0a-01  r1
DN  192.0.2.2  ?          32      100.0%            0a0a0a0a-02  r2
UN  192.0.2.3  980 bytes  32      100.0%            0a0a0a0a-03  r3

Datacenter: south
=================
--  Address      Load      Tokens  Owns  Host ID      Rack
UN  2001:db8::1  11.9 GiB  32      ?     0a0a0a0a-04  r1
UN  2001:db8::2  12.1 GiB  32      ?     0a0a0a0a-05  r1
";

const KEYSPACE: &str = "\
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {
  'class': 'NetworkTopologyStrategy',
  'north': '3', 'south' : 1
};
";

fn read(text: &str) -> Import {
    assert!(Import::recognises(text.as_bytes()), "{text}");
    Import::read(text.as_bytes(), None).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Reads rows below a heading that only names their datacenter.
fn read_rows(rows: &str) -> Import {
    read(&format!("Datacenter: datacenter1\n{rows}"))
}

fn factors(setup: &Setup) -> Vec<u32> {
    setup.centres.iter().map(|centre| centre.copies).collect()
}

/// One datacenter, `east`, of the nodes n0, n1 …, each from `CODE TOKENS OWNS RACK`.
fn east(heading: &str, nodes: &[&str]) -> String {
    let row = |(number, node): (usize, &&str)| {
        let [code, tokens, owns, rack] = node.split(' ').collect::<Vec<_>>()[..] else { panic!("{node}") };
        format!("{code}  n{number}  3 GiB  {tokens}  {owns}  0a0a0a0a-01  {rack}\n")
    };
    let rows: String = nodes.iter().enumerate().map(row).collect();
    format!("Datacenter: east\n--  Address  Load  Tokens  {heading}  Host ID  Rack\n{rows}")
}

fn keyspace(name: &str, map: &str) -> String {
    format!("create keyspace {name} with replication = {{{map}}};\n")
}

const EFFECTIVE: &str = "Owns (effective)";

#[test]
fn the_cluster_runs_with_its_topology_and_its_down_node() {
    let Import { file, summary, .. } = read(&[STATUS, KEYSPACE].concat());
    assert_eq!(
        summary,
        [
            "north: 3 nodes (1 down) in 3 racks, replication factor 3. Nodes by rack: 1 in r1, 1 in r2, 1 in r3.",
            "south: 2 nodes in 1 rack, replication factor 1. Nodes by rack: 2 in r1."
        ]
    );
    let setup = file.setup();
    assert_eq!((setup.vnodes, setup.config.quorum, factors(setup)), (32, Quorum::Strict, vec![3, 1]));
    let last = NodeId(4);
    assert_eq!(
        (setup.name(last), setup.centre(last), setup.zone(last)),
        ("2001:db8::2", Some("south"), Some("r1"))
    );
    let mut run = Recording::open(file, Vec::new());
    run.run_to_end();
    assert_eq!(run.trace().ops()[0].end.as_ref().unwrap().outcome, OpOutcome::Ok);
    let end = run.snapshot(run.len());
    assert_eq!(end.nodes.get(1).unwrap().state, NodeState::Down);
    assert_eq!(crate::check::warnings::warnings(&run, &end), [""; 0]);
}

#[test]
fn the_way_of_pasting_makes_no_difference() {
    let plain = [STATUS, KEYSPACE].concat();
    let each_line =
        |before: &str, after: &str| plain.lines().flat_map(|line| [before, line, after, "\n"]).collect();
    for pasted in [
        each_line("> ", "\r"),
        each_line(">>", ""),
        each_line("[nodetool status] ", ""),
        each_line("    \"", "\","),
        each_line("2031-04-05 10:11:12,345 INFO [db-1] | ", ""),
        each_line("\u{1b}[32m", "\u{1b}[0m"),
        format!(
            "DN 192.0.2.2 worries us:\n```\n{plain}```\nNote: DN 192.0.2.2 since Monday, says 192.0.2.99."
        ),
        format!("{{\"stdout\": \"{}\"}}\n{KEYSPACE}", STATUS.replace('\n', "\\n")),
        [KEYSPACE, STATUS].concat(),
        plain.replace(' ', "\u{a0}"),
        plain.replace("  ", "\t").replace(": ", ":"),
        plain.replace('\'', "’"),
        plain.replace("12.5 GiB", "12,5GB").replace("100.0%", "100,0 %"),
        plain.replace("  r2", "  r2  <-- this one").replace("DN", "**DN**"),
        plain.replace("0a0a0a0a-02", "null").replace("0a0a0a0a-03", ""),
    ] {
        assert_eq!(read(&pasted).toml, read(&plain).toml, "{pasted}");
    }
}

#[test]
fn every_row_becomes_a_node_or_an_error_at_its_line() {
    let addresses = ["<dead node 1>", "db 7", "'db seven'", "db7 (192.0.2.7)", "192.0.2.1 (old)", "", "db7"];
    let tails = [
        "2.0 GiB 32 ? 0a0a0a0a-07 r1",
        "? 32 ? r1",
        "n/a 32 ? 0a0a0a0a-07 r1",
        "2GB 32 ? r1",
        "### GiB 32 75.2% [id] r1",
        "- 32 ? - r1",
    ];
    let prefixes = ["DN", "> dn", "10:11:12 INFO | **DN**", "UN db8 1 GiB 32 ? 0a0a0a0a-08 r1  DN"];
    for (address, tail) in addresses.iter().flat_map(|address| tails.map(|tail| (address, tail))) {
        for row in prefixes.map(|prefix| format!("{prefix}  {address}  {tail}\n")) {
            for (text, line) in [
                ([STATUS, &row].concat(), 16),
                (STATUS.replace("admin@db1:~$ nodetool status shop\n", &row), 1),
            ] {
                match super::status::rows(&text) {
                    Ok(rows) => assert_eq!(rows.iter().filter(|row| !row.is_up()).count(), 2, "{row}"),
                    Err(error) => assert_eq!(error.place, Some((line, 1)), "{row}"),
                }
            }
        }
    }
    let error = Import::read(format!("{STATUS}DN <dead node 1> 2 GiB").as_bytes(), None).unwrap_err();
    assert!(error.message.starts_with("the row \"DN <dead node 1>\" cannot be read"), "{error}");
}

#[test]
fn several_rows_may_have_the_same_mask() {
    for mask in ["[redacted]", "<ip>", "xxx"] {
        let masked = STATUS.replace("192.0.2.1", mask).replace("192.0.2.2", mask);
        assert_eq!(read(&masked).summary, read(STATUS).summary);
    }
}

#[test]
fn a_note_about_a_status_is_no_row() {
    for note in [
        "DN means down",
        "DN  down and normal",
        "DN db2 worries us",
        "It is DN since 2031-04-05, but why ?",
        "That leaves us with only 2 GB free",
        "DN 192.0.2.2 had about 12 GiB",
    ] {
        assert_eq!(read(&[STATUS, note].concat()).toml, read(STATUS).toml, "{note}");
    }
}

#[test]
fn two_nodes_that_halve_a_rack_own_about_half_each() {
    // Their 16 random tokens each would give them a third and two thirds.
    let file = read(include_str!("../../../docs/nodetool-status.txt")).file;
    let setup = file.setup();
    let ring = file.ring();
    for node in setup.nodes() {
        let keys = (0..2_000).filter(|key| ring.owns(node, &Key::new(&key.to_string()), 6)).count();
        let expected = if setup.group("eu-west/1a").contains(&node) { 800..=1_200 } else { 2_000..=2_000 };
        assert!(expected.contains(&keys), "{}: {keys}", setup.name(node));
    }
}

#[test]
fn a_cluster_without_vnodes_has_one_token_per_node() {
    let setup = read_rows("UN db1 4 KiB ? 0a0a0a0a-01 -42 Rack 1\nUN db2 ? 50.0% 0a0a0a0a-02 0 Rack 2")
        .file
        .setup()
        .clone();
    assert_eq!(
        (setup.vnodes, setup.zone(NodeId(1)), setup.centre(NodeId(1))),
        (1, Some("Rack 2"), Some("datacenter1"))
    );
}

#[test]
fn balanced_tokens_stay_balanced_and_do_not_hide_an_outage() {
    let mut nodes = ["UN 16 30.0% r1"; 10];
    (nodes[1], nodes[6]) = ("DN 16 30.4% r1", "DN 16 29.6% r1");
    let table = Availability::of(&read(&east(EFFECTIVE, &nodes)).file);
    assert!(table.ownership.iter().all(|(_, share)| (share.fraction() - 0.3).abs() < 0.02), "{table:?}");
    // With real vnodes, any two nodes of a rack share some keys. Of the 120 sets of three nodes, 8 have both that are down.
    let quorum = table.rows.iter().find(|row| row.level == Level::Quorum).unwrap();
    let available = quorum.now.as_ref().unwrap().available.fraction();
    assert!((available - 112.0 / 120.0).abs() < 0.03, "{available}");
}

#[test]
fn a_joining_node_does_not_acknowledge_a_put() {
    let import = read(&(east(EFFECTIVE, &["UN 8 100.0% r1", "UJ 8 ? r1"]) + &keyspace("a", "'east': 2")));
    assert!(import.file.scenario().about.contains("no replicas yet, and are left out: n1."));
    let mut run = Recording::open(import.file, Vec::new());
    run.run_to_end();
    assert_eq!(run.trace().ops()[0].end.as_ref().unwrap().outcome, OpOutcome::Failed);
}

#[test]
fn a_node_without_tokens_that_owns_keys_is_a_replica() {
    let status = east(EFFECTIVE, &["UN 0 100.0% r1", "UN 0 100.0% r2", "UN 1 100.0% r3", "UN 0 0.0% r4"]);
    let setup = read(&status).file.setup().clone();
    assert_eq!((setup.names.join(" "), setup.vnodes, factors(&setup)), ("n0 n1 n2".to_owned(), 1, vec![3]));
}

#[test]
fn long_host_names_keep_what_tells_them_apart() {
    let long = "all-pods-of-the-service.in-a-namespace.svc.cluster.example";
    for (hosts, expected) in [
        (["store-a-0.east", "store-a-1.east"], ["store-a-0", "store-a-1"]),
        (["store-0.east", "store-0.west"], ["east", "west"]),
    ] {
        let rows = hosts.map(|host| format!("UN {host}.{long} 1 GiB 8 ? 0a0a0a0a-01 r1\n"));
        assert_eq!(read_rows(&rows.concat()).file.setup().names, expected);
    }
}

#[test]
fn every_departure_from_the_input_is_stated() {
    for (from, to, assumed) in [
        ("DN", "UL", "normal members: 192.0.2.2."),
        ("DN", "US", "are down: 192.0.2.2."),
        ("DN", "?N", "are down: 192.0.2.2."),
        ("bytes  32", "bytes  2048", "none has more than 1,024."),
        ("12.1 GiB  32", "12.1 GiB  0", "left out: 2001:db8::2."),
        (
            "Datacenter: north",
            "CREATE KEYSPACE shop WITH replication = {'north': 2}\nDatacenter: north",
            "gives the factor 3, which is not used.",
        ),
        ("shop", "shop carts", "names the keyspace \"shop\", whose replication was not pasted."),
        ("Datacenter: north", "", "are in datacenter1: 192.0.2.1, 192.0.2.2, 192.0.2.3."),
    ] {
        let about = read(&STATUS.replace(from, to)).file.scenario().about.clone();
        assert!(about.contains(assumed), "{about}");
    }
}

#[test]
fn a_node_under_a_heading_without_a_name_needs_no_rack() {
    let unnamed = "Datacenter: \n-- Address Load Tokens Owns Host ID Rack\nDN 192.0.2.9 ? 8 ? 0a0a0a0a-09 \n";
    let import = Import::read([STATUS, unnamed].concat().as_bytes(), None).unwrap();
    assert!(import.summary[2].starts_with("datacenter1: 1 node (1 down)"), "{:?}", import.summary);
    for assumed in ["Nodes without a datacenter are in datacenter1", "Nodes without a rack share one"] {
        assert!(import.assumptions.contains(&format!("{assumed}: 192.0.2.9.")), "{:?}", import.assumptions);
    }
    let wrapped = [unnamed, &STATUS.replace("nodetool", "").replace("  r2", "\nr2")].concat();
    assert!(Import::read(wrapped.as_bytes(), None).unwrap_err().message.contains("has no rack"));
}

#[test]
fn unreadable_input_gets_its_line_and_the_cause() {
    for (from, to, line, cause) in [
        ("  r2", "\nr2", 8, "has no rack"),
        ("Datacenter: south", "and in the south:", 13, "this table has no heading"),
        ("r3\n", "r3\nDN  [redacted]\n", 10, "is incomplete"),
        ("r3\n", "r3\n> DN db6\n", 10, "is incomplete"),
        ("r2\n", "r2\nDN  db-06 (as above) r3\n", 9, "is incomplete"),
        ("DN", "ZZ", 8, "does not begin with a status"),
        ("980 bytes", "", 9, "has no load"),
        ("bytes  32", "bytes  many", 9, "\"many\" as its number of tokens"),
        ("192.0.2.3", "192.0.2.1", 9, "repeats line 7"),
        ("r2\n", "r2 ", 8, "several nodes"),
        ("Tokens  Owns (", "State Token Owns (", 6, "nodetool ring"),
        (
            "'north'",
            "'North'",
            16,
            "\"North\" has a replication factor but no nodes; the datacenters are north, south",
        ),
        ("'3'", "'3/1'", 16, "transient replication"),
        ("'3'", "16", 16, "add up to 17"),
        ("NetworkTopology", "Everywhere", 16, "not modelled"),
        ("};", "", 16, "needs a map"),
        (STATUS, "", 1, "no nodes found"),
        ("center: south", "center: north", 11, "the heading of datacenter \"north\" repeats"),
        ("r3\n\n", "r3\ndb2$ nodetool status\n", 10, "a second output begins here"),
        ("'3'", "['r1', 'r9']", 16, "rack \"r9\" of \"north\" has a replica but no nodes"),
        ("'3'", "['r1', 'r1']", 16, "distinct racks"),
        ("'3'", "[r1]", 16, "distinct racks"),
        ("'north': '3', 'south' : 1", "north: 3", 16, "needs a map"),
        (STATUS, "Datacenter: north\nUJ db1 1 GiB 8 ? 0a0a0a0a-01 r1\n", 2, "every node is joining"),
        (STATUS, "TokenRange:\n\tTokenRange(start_token:1, end_token:2)\n", 2, "nodetool describering"),
        (STATUS, "Status Ring Pending Node\n", 1, "preset = \"riak\""),
        (STATUS, "\nvalid 100.0% -- 'dev1@127.0.0.1'\n", 2, "members of a Riak cluster"),
    ] {
        let error = Import::read([STATUS, KEYSPACE].concat().replace(from, to).as_bytes(), None).unwrap_err();
        assert!(error.place == Some((line, 1)) && error.message.contains(cause), "{to}: {error}");
    }
}

#[test]
fn a_highlighted_row_keeps_its_rack() {
    let markup = [
        ("_", "_"),
        ("**", "**"),
        ("~~", "~~"),
        ("<b>", "</b>"),
        ("[b]", "[/b]"),
        ("{color:red}", "{color}"),
        ("", "<--"),
    ];
    for (open, close) in markup {
        for status in [STATUS, &STATUS.replace("0a0a0a0a-02", "")] {
            let pasted = status.replace("DN", &format!("{open}DN")).replace("r2", &format!("r2{close}"));
            assert_eq!(read(&pasted).toml, read(STATUS).toml, "{pasted}");
        }
    }
}

#[test]
fn a_wrapped_table_does_not_lose_its_racks() {
    for (header, row) in [("Rack", " r"), ("Host", " 0a")] {
        let wrapped = STATUS.replace(header, &format!("\n{header}")).replace(row, &format!("\n{row}"));
        let error = Import::read(wrapped.as_bytes(), None).unwrap_err();
        assert!(error.place == Some((8, 1)) && error.message.contains("has no rack"), "{error}");
    }
}

#[test]
fn a_truncated_paste_is_read_or_refused_at_a_line() {
    let whole = [STATUS, KEYSPACE].concat();
    for end in 0..whole.len() {
        let error = Import::read(&whole.as_bytes()[..end], None).err();
        assert!(error.is_none_or(|error| error.place.is_some()), "{end}");
    }
}

#[test]
fn a_scenario_that_quotes_a_status_is_a_scenario() {
    assert!(!Import::recognises(format!("ringside = 1\nabout = '''{STATUS}'''").as_bytes()));
    assert!(!Import::recognises(b"[cluster]\nnodes = 3"));
}

#[test]
fn nodes_own_as_much_as_their_token_counts_suggest() {
    let status = east(EFFECTIVE, &["UN 1 ? r1", "UN 32 ? r1"]);
    let file = Import::read(status.as_bytes(), "1".parse().ok()).unwrap().file;
    assert_eq!([0, 1].map(|node| file.ring().tokens_of(NodeId(node)).count()), [1, 32]);
    assert!(Availability::of(&file).ownership[0].1.fraction() < 0.1);
}

#[test]
fn a_rack_has_the_words_that_single_spaces_separate_up_to_an_annotation() {
    for name in ["rackA", "Zone A", "Rack 1", "Hall 2 Row 2", "Süd 1"] {
        for after in [
            "",
            " ",
            "   <-- this one",
            " <-- this one",
            "  is down",
            " (down)",
            " # A",
            " | up",
            "\tdown",
            ", down",
            "** down",
            " pod=a",
        ] {
            let setup =
                read_rows(&format!("UN  db1  4 KiB  16  ?  0a0a0a0a-01  {name}{after}")).file.setup().clone();
            assert_eq!(setup.zone(NodeId(0)), Some(name), "{name}{after}");
        }
        for host_id in ["", "xxxx ", "<id> ", "redacted  "] {
            let setup = read_rows(&format!("UN  db1  4 KiB  16  ?  {host_id}{name}")).file.setup().clone();
            assert_eq!(setup.zone(NodeId(0)), Some(name), "{host_id}{name}");
        }
    }
}

#[test]
fn a_note_after_one_row_makes_no_further_rack() {
    for annotated in ["0a0a0a0a-01  r1 DOWN", "0a0a0a0a-01  r1 is the new one", "r1  <-- this one"] {
        let setup =
            read_rows(&format!("UN db1 4 KiB 16 ?  {annotated}\nUN db2 4 KiB 16 ?  r1")).file.setup().clone();
        assert_eq!(setup.zone(NodeId(0)), Some("r1"), "{annotated}");
    }
    let assumed = read_rows("UN db1 4 KiB 16 ?  0a0a0a0a-01  East 2\nUN db2 4 KiB 16 ?  East").assumptions;
    assert!(assumed.iter().any(|line| line.ends_with("taken for a note: db1.")), "{assumed:?}");
}

#[test]
fn a_join_leaves_evenly_spaced_tokens_where_they_are() {
    let import = read(&east(EFFECTIVE, &["UN 1 50.0% r1"; 6]));
    assert!(import.assumptions[0].contains("evenly spaced"), "{:?}", import.assumptions);
    let listed = import.toml.replacen("east = [", "east = ['new', ", 1);
    let file = crate::ScenarioFile::parse(&format!("{listed}\n[[step]]\njoin = 'new'")).unwrap();
    let mut run = Recording::open(file, Vec::new());
    run.run_to_end();
    let [before, after] = [0, run.len()].map(|position| run.snapshot(position).plan.ring().tokens().to_vec());
    assert_eq!(after.len(), 7);
    assert!(before.iter().all(|token| after.contains(token)));
}
