//! A default figure agrees with the report of its run: it names a lost write, and says for whom a change waits.

use ringside_core::{Kind, NodeId};
use ringside_scene::figure::Request;
use ringside_sim::warnings::warnings;
use ringside_sim::{Claim, Op, Recording, ScenarioFile, Verdict};

use super::dice::Dice;
use super::kept;
use super::kinds::{assert_has, figure_of};
use super::reading::{Reading, succeeded, value};
use super::statement::{Rule, Subject};

pub(super) const SIZES: [&str; 2] = ["688", "358"];

pub(super) const RULES: &[Rule] = &[
    ("The {} of {} waits for {}, which {}", |s, said| waits_for(s, said[2])),
    ("N = {} waits for {}, which {}", |s, said| waits_for(s, said[1])),
    ("✕ {}waits for {}", |s, said| waits_for(s, said[1])),
    ("{} has asked {} for keys, and got no answer.", |s, said| {
        let [to, from] = [s.node(said[0])?, s.node(said[1])?];
        let now = s.reading.now.position;
        let mut sent = s.reading.run.trace().messages().iter().filter(|sent| sent.sent_at <= now);
        let last = sent.rfind(|sent| {
            let ends = [sent.envelope.from, sent.envelope.to];
            sent.envelope.message.kind() == Kind::Transfer && ends == [to, from]
        })?;
        Some(last.fate?.position <= now && s.reading.now.plan.receivers().contains(&to))
    }),
    ("It asks again after its timeout.", |s, _| Some(s.reading.now.plan.pending().is_some())),
    ("{}’s put of {} was acknowledged, and is lost.", |s, said| Some(is_lost(s, said[1]))),
    ("{}’s delete was acknowledged, and is lost.", |s, _| Some(is_lost(s, "the delete"))),
    ("The preloaded {} is lost.", |s, said| Some(is_lost(s, said[0]))),
    ("✕ Lost write{}", |s, _| Some(s.reading.reported_lost().is_some())),
    ("In the end, deleted data comes back only with {}.", |s, _| {
        let [left, right] =
            [s.reading, s.other?].map(to_the_end).map(|run| has_resurrection(&run, run.len()));
        Some(left != right)
    }),
    ("Deleted data comes back only with {}.", |s, _| {
        let [left, right] = [s.reading, s.other?].map(|side| has_resurrection(side.run, side.now.position));
        Some(left != right)
    }),
    ("In the end, the acknowledged {} lost only with {}.", |s, said| {
        let runs = [s.reading, s.other?].map(to_the_end);
        let [left, right] = runs.each_ref().map(|run| Reading::at(run, run.len()));
        Some(is_lost_on_one_side([&left, &right], said[0]))
    }),
    ("The acknowledged {} lost only with {}.", |s, said| {
        Some(is_lost_on_one_side([s.reading, s.other?], said[0]))
    }),
    ("The acknowledged {} is lost{}", |s, said| Some(is_lost(s, said[0]))),
    ("The acknowledged {} and {} more are lost{}", |s, said| are_lost(s, said)),
    ("✕ The acknowledged {} is lost", |s, said| Some(is_lost(s, said[0]))),
    ("✕ The acknowledged {} and {} more are lost", |s, said| are_lost(s, said)),
    ("✕ {} is lost", |s, said| Some(is_lost(s, said[0]))),
    ("✕ {} and {} more are lost", are_lost),
    ("✕ {} write{} lost{}", |s, said| Some(said[0].parse::<usize>().ok()? <= count_lost(s))),
    ("1 acknowledged write is lost{}", |s, _| Some(count_lost(s) >= 1)),
    ("{} acknowledged writes are lost{}", |s, said| Some(said[0].parse::<usize>().ok()? <= count_lost(s))),
];

/// Whether the report at the subject's moment says that a change waits for this node.
fn waits_for(s: &Subject<'_>, node: &str) -> Option<bool> {
    let run = s.reading.run;
    let node = s.node(node).or_else(|| run.setup().nodes().find(|it| run.labels().get(*it) == node))?;
    Some(awaited(s.reading) == Some(node))
}

fn awaited(reading: &Reading<'_>) -> Option<NodeId> {
    warnings(reading.run, &reading.now).iter().find_map(|warning| {
        reading.run.setup().node(warning.split_once(" waits for ")?.1.split_once(", which ")?.0)
    })
}

/// A write that no disk held when its key was written again stays lost, although that later write supersedes it.
fn is_lost(s: &Subject<'_>, shown: &str) -> bool {
    let was_lost = |write: &Op| {
        let rewritten =
            s.reading.writes(&write.key).into_iter().filter_map(|later| later.dot?.1.checked_sub(1));
        rewritten.map(|position| Reading::at(s.reading.run, position)).any(|then| then.is_lost(write))
    };
    let writes = s.writes(if shown == "delete" { "the delete" } else { shown });
    writes.iter().any(|write| s.reading.is_lost(write) || was_lost(write))
}

fn to_the_end(reading: &Reading<'_>) -> Recording {
    let mut run = reading.run.clone();
    run.run_story(20_000);
    run
}

pub(super) fn has_resurrection(run: &Recording, position: u64) -> bool {
    run.judge(position).iter().any(|it| (it.claim, it.verdict) == (Claim::NoResurrection, Verdict::Broken))
}

/// Whether only one side has lost the write with which `said` begins, as in `eggs is` or `eggs and 2 more are`.
fn is_lost_on_one_side(sides: [&Reading<'_>; 2], said: &str) -> bool {
    let shown = said.strip_suffix(" is").or_else(|| Some(said.rsplit_once(" and ")?.0)).unwrap_or(said);
    let [left, right] =
        sides.map(|reading| is_lost(&Subject { reading, op: None, key: None, other: None }, shown));
    left != right
}

fn are_lost(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    Some(is_lost(s, said[0]) && said[1].parse::<usize>().ok()? < count_lost(s))
}

fn count_lost(s: &Subject<'_>) -> usize {
    s.reading.run.lost_writes(&s.reading.now).len()
}

/// A story in which copies are scarce, disks fail, and members change while nodes are silent.
fn story(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let mut nodes = ["A", "B", "C", "D"];
    nodes.rotate_left(dice.below(3));
    let [one, two, three, _] = nodes;
    let write = format!(
        "{{ drop = {{ kind = 'write', count = {} }} }}, {{ put = {{ key = 'cart', value = 'eggs', via = '{one}' }} }}",
        1 + dice.below(2)
    );
    let other = ["", "{ put = { key = 'user', value = 'bea', w = 3 } },"][dice.below(2)];
    let troubles = [
        format!("{{ crash = '{one}' }}"),
        format!("{{ wipe = '{one}' }}, {{ wipe = '{two}' }}"),
        format!("{{ crash = '{one}' }}, {{ remove = '{one}' }}"),
        format!(
            "{{ crash = '{one}' }}, {{ crash = '{two}' }}, {{ remove = '{one}' }}, {{ remove = '{two}' }}"
        ),
        format!("{{ crash = '{one}' }}, {{ replace = {{ dead = '{one}', new = 'F' }} }}"),
        format!(
            "{{ crash = '{two}' }}, {{ crash = '{three}' }}, {{ replace = {{ dead = '{two}', new = 'F' }} }}"
        ),
        format!("{{ crash = '{two}' }}, {{ join = 'F' }}"),
        format!("{{ partition = [['{three}']] }}, {{ leave = '{two}' }}"),
        format!("{{ pause = '{two}' }}, {{ set = {{ n = 4 }} }}"),
        format!(
            "{{ skew = {{ node = '{two}', by = '-1s' }} }}, {{ put = {{ key = 'cart', value = 'jam', via = '{two}' }} }}"
        ),
    ];
    format!(
        "ringside = 2\nseed = {seed}\nuntil = '6s'\ndata = {{ cart = 'milk', user = 'ann' }}\nfiller = {}
        cluster = {{ quorum = 'strict', hinted_handoff = false, anti_entropy = 'off', gossip = '200ms', w = 1{} }}
        ring = {{ tokens = {{ A = 10, B = 30, C = 50, D = 70, E = 90 }}, keys = {{ cart = 5, user = 45 }} }}
        step = [{write}, {other} {}]",
        [0, 60][dice.below(2)],
        ["", ", sync = '1s'", ", versions = 'lww'"][dice.below(3)],
        troubles[seed as usize % troubles.len()],
    )
}

pub(super) fn run_of(file: &str) -> Recording {
    let mut run = Recording::open(
        ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}")),
        Vec::new(),
    );
    run.run_story(20_000);
    run
}

/// The texts of a figure's picture, without its caption and its text alternative.
pub(super) fn drawn(options: &str, file: &str, size: &str) -> String {
    let (mut request, _) =
        Request::of_file(format!("#:player {options}\n{file}").as_bytes()).expect("they are valid");
    request.set("size", size).expect("it is a size");
    let svg = request.svg(&mut run_of(file)).expect("there is a figure");
    let texts = svg.split("</text>").filter_map(|part| Some(part.rsplit_once("<text")?.1.split_once('>')?.1));
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_default_figure_has_the_loss_or_the_wait_that_the_run_reports() {
    let mut losses = 0;
    let mut waits = 0;
    let mut faults = Vec::new();
    for (file, size) in super::chosen_seeds()
        .unwrap_or(0..120)
        .map(story)
        .flat_map(|file| SIZES.map(|size| (file.clone(), size)))
    {
        let run = run_of(&file);
        let end = Reading::at(&run, run.len());
        let mut expect = |options: &str, is_told: &dyn Fn(&str) -> bool| {
            let texts = drawn(options, &file, size);
            faults.extend((!is_told(&texts)).then(|| format!("{options} at {size}: {texts}\n{file}")));
        };
        let has_loss = end.reported_lost().is_some();
        if has_loss {
            let is_lost = |op: &&Op| op.kind.is_write() && succeeded(op, run.len()) && end.is_lost(op);
            let lost: Vec<&str> = run.trace().ops().iter().filter(is_lost).filter_map(value).collect();
            let says_so = |texts: &str| texts.to_lowercase().contains(" lost");
            expect("", &|texts| says_so(texts) && lost.iter().any(|value| texts.contains(value)));
            losses += 1;
        }
        if let Some(node) = awaited(&end) {
            let words = format!("waits for {}", run.setup().name(node));
            let options =
                ["view=ring at=end", "view=rebalancing at=end"].into_iter().chain((!has_loss).then_some(""));
            options.for_each(|options| expect(options, &|texts| texts.contains(&words)));
            waits += 1;
        } else if !has_loss {
            expect("", &|texts| !texts.contains("is lost") && !texts.contains("waits for"));
        }
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    assert!(super::chosen_seeds().is_some() || losses >= 40 && waits >= 40, "{losses} losses, {waits} waits");
}

#[track_caller]
fn says(name: &str, options: &str, expected: &[&str]) {
    let file = format!("#:player {options}\n{}", kept::one(&format!("outcomes/{name}")));
    SIZES.into_iter().for_each(|size| assert_has(&figure_of(&file, size), expected));
}

#[test]
fn a_loss_is_named_unless_the_figure_is_bare() {
    says("unsynced-write", "", &["|eggs is lost|", "put of eggs was acknowledged, and is lost."]);
    says("removal-of-the-holders", "", &["✕ eggs is lost"]);
    says("removal-of-the-holders", "view=rebalancing at=end", &["✕ eggs is lost"]);
    ["unsynced-write", "removal-of-the-holders"].into_iter().for_each(|name| says(name, "bare", &["!lost"]));
}

#[test]
fn of_several_preloaded_values_the_lost_one_is_named() {
    for (node, lost) in [("A", "|milk and "), ("B", "|ann and ")] {
        let file = format!(
            "ringside = 2\nfiller = 20\ndata = {{ cart = 'milk', user = 'ann' }}\ncluster = {{ n = 1, r = 1, w = 1 }}
            ring = {{ tokens = {{ A = 10, B = 50 }}, keys = {{ cart = 5, user = 45 }} }}\nstep = [{{ wipe = '{node}' }}]"
        );
        assert_has(&figure_of(&file, "688"), &[lost]);
    }
}

#[test]
fn a_change_says_for_whom_it_waits_for_as_long_as_it_does() {
    for (name, words) in [
        ("source-down", "waits for C|"),
        ("second-node-down", "waits for C|"),
        ("claimant-down", "waits for A|"),
    ] {
        ["", "view=ring at=end", "view=rebalancing at=end"]
            .into_iter()
            .for_each(|options| says(name, options, &[words]));
    }
    says("ignored-pull", "view=rebalancing at=30s", &["It asks again after its timeout.", "!stream"]);
}

#[test]
fn a_change_that_replaces_a_waiting_one_is_followed_to_its_end() {
    says("second-removal", "", &["C and D removed", "!waits"]);
    says("second-removal", "at=266ms", &["C and D", "!waits"]);
}

#[test]
fn a_violation_or_a_repair_shows_a_key_that_it_concerns() {
    says("other-key-diverges", "", &["|ann|", "|bea|", "!|eggs|"]);
    says("repair-of-another-key", "view=ring at=end", &["|bea|", "!|eggs|"]);
}

#[test]
fn a_node_has_one_state() {
    says("join", "view=ring", &["F has joined", "!joining"]);
    says("leave", "", &["C has left", "!A, B, C", "!A/B/C"]);
}

#[test]
fn a_sentence_has_the_cause_that_the_run_shows() {
    says("two-fallbacks", "at=1130ms", &["and asks D and E."]);
    says("unsynced-restart", "view=ring at=end", &["had not synced is gone", "!intact"]);
    says("new-owner-wiped", "", &["D received the", "!replicas had changed"]);
    for (name, cause) in
        [("later-tombstone", "wrong clock of A"), ("new-owner-wiped", "D, which lost its disk")]
    {
        let run = run_of(&kept::one(&format!("outcomes/{name}")));
        let stale = run.judge(run.len()).into_iter().find(|it| it.claim == Claim::FreshReads).unwrap();
        assert!(stale.why.contains(cause), "{}", stale.why);
    }
}

const FIVE: &str = "ringside = 2\ndata.cart = 'milk'\nnetwork.delay = '10ms'
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys.cart = 5 }";

#[test]
fn a_change_is_drawn_at_its_end_with_what_each_node_gave() {
    for (seed, n) in [(0, 1), (1, 2), (2, 3)] {
        let file = format!(
            "ringside = 2\nseed = {seed}\nfiller = 200\ncluster = {{ nodes = 3, n = {n}, vnodes = 40 }}\nstep = [{{ join = 'D' }}]"
        );
        assert_eq!(drawn("", &file, "900"), drawn("view=rebalancing at=end", &file, "900"));
    }
    let retried =
        format!("{FIVE}\nstep = [{{ crash = 'C' }}, {{ join = 'F' }}, {{ plus = '10s', remove = 'C' }}]");
    assert_has(&drawn("", &retried.replace("E = 90", "E = 90, F = 20"), "688"), &["F has joined"]);
}

#[test]
fn a_replacement_waits_at_the_token_that_it_will_get() {
    let steps = "{ crash = 'A' }, { crash = 'B' }, { replace = { dead = 'B', new = 'F' } }";
    assert_has(&drawn("", &format!("{FIVE}\nstep = [{steps}]"), "688"), &["waits for A", "!55.1"]);
}

#[test]
fn a_timeout_names_the_crash_of_a_coordinator_that_is_up_again() {
    let steps =
        "{ at = '100ms', put = { key = 'cart', value = 'eggs', via = 'A' } }, { at = '115ms', crash = 'A' },
        { at = '118ms', restart = 'A' }";
    assert_has(
        &drawn("", &format!("{FIVE}\nstep = [{steps}]"), "688"),
        &["the coordinator crashed before it answered"],
    );
}

#[test]
fn a_moment_past_the_end_gets_a_warning_whose_remedy_works() {
    let warning = |at: &str, until: &str| {
        let file = format!("#:player at={at}\n{FIVE}\n{until}\nstep = [{{ at = '5s', crash = 'E' }}]");
        Request::of_file(file.as_bytes()).unwrap().0.warnings(&mut run_of(&file)).unwrap().concat()
    };
    for at in ["5001ms", "5000400us", "30s", "90s", "2m"] {
        let given = warning(at, "");
        let remedy =
            given.split_once("write ").and_then(|(_, rest)| rest.split_once(" at the top")).expect(at).0;
        assert_eq!(warning(at, remedy), "", "{given}");
    }
    assert_eq!(["1s", "5s", "end"].map(|at| warning(at, "")), [""; 3]);
}
