//! Explains the settings, in the sentences under the sliders. Each sentence is true of every run with those settings, and names
//! its exceptions.

use ringside_core::{Config, Level, Quorum, ReadRepair};
use ringside_sim::guarantee::Settings;
use ringside_sim::plural::count;
use ringside_sim::{Claim, Recording, Snapshot};

/// The settings to use when counting the replicas that a get on `ring` waits for.
///
/// If gets ask only as many replicas as they need, blocking read repair waits for no further ones. It is then replaced by
/// asynchronous repair, which has the same count.
#[must_use]
pub fn awaited(config: &Config) -> Config {
    if config.reads_only_needed() && config.read_repair == ReadRepair::Blocking {
        return Config { read_repair: ReadRepair::Async, ..config.clone() };
    }
    config.clone()
}

/// Sentences on how many replicas of a key can fail, in a cluster of `members` nodes. While N is being raised, requests use
/// `in_use` replicas.
#[must_use]
pub fn failures(config: &Config, in_use: u32, members: u32) -> Vec<String> {
    let mut sentences = Vec::new();
    let replicas = config.n.min(members);
    if in_use < replicas {
        let copies = count(in_use, "replica");
        sentences.push(format!("Until the new replicas are ready, requests use {copies}. Then:"));
    }
    if replicas < config.n {
        sentences.push(format!(
            "There are only {}, so a key has {}.",
            count(members, "node"),
            count(replicas, "replica")
        ));
    }
    if has_fallbacks(config, members) {
        sentences.extend(sloppy(config, replicas));
    } else {
        sentences.extend(strict(config, replicas));
    }
    sentences
}

/// The comparison of R + W with N, such as `R + W > N`. `None` if the sum does not decide whether quorums overlap: with
/// datacenters, or at W = any.
#[must_use]
pub fn sum_rule(settings: &Settings<'_>) -> Option<String> {
    let config = settings.config();
    let replicas = settings.replica_count();
    let sign = if settings.quorums_overlap() { '>' } else { '≤' };
    let n = if replicas < config.n { count(replicas, "replica") } else { "N".to_owned() };
    (settings.counts_alone_decide() && config.writes() != Level::Any).then(|| format!("R + W {sign} {n}"))
}

/// A sentence on what R + W > N means; `None` unless the inequality holds and requests can succeed.
///
/// The sentence does not say whether reads are fresh. It is shown beside a picture of the worst case, where a fresh read would
/// seem to contradict the exceptions that [`freshness`] lists.
#[must_use]
pub fn overlap(settings: &Settings<'_>) -> Option<String> {
    let config = settings.config();
    let replicas = settings.replica_count();
    let succeed = [config.reads(), config.writes()].iter().all(|level| level.of(config.n) <= replicas);
    (sum_rule(settings).is_some() && settings.quorums_overlap() && succeed)
        .then(|| "Any R of a key’s replicas and any W of them have one in common.".to_owned())
}

/// A sentence on whether a get sees the latest write, and what can prevent that.
#[must_use]
pub fn freshness(settings: &Settings<'_>) -> String {
    let config = settings.config();
    let replicas = settings.replica_count();
    for (request, level) in [("get", config.reads()), ("put", config.writes())] {
        if settings.counts_alone_decide() && level.of(config.n) > replicas {
            return format!("Every {request} fails, since a key has only {}.", count(replicas, "replica"));
        }
    }
    let guarantee = settings.guarantee(Claim::FreshReads);
    match guarantee.fails_if() {
        Some(_) if !settings.quorums_overlap() => {
            "A read can miss the latest write, even without faults.".to_owned()
        }
        Some(obstacles) => format!("A read can still be stale if {obstacles}."),
        None => format!("Fresh reads are {guarantee}."),
    }
}

/// [`freshness`] for overlapping quorums, to be shown beside a run. If fresh reads became guaranteed only through a change of
/// settings during the run, the text adds that earlier puts are not covered.
#[must_use]
pub fn freshness_in(run: &Recording, snapshot: &Snapshot, settings: &Settings<'_>) -> String {
    let gives = |settings: &Settings<'_>| settings.guarantee(Claim::FreshReads).is_given();
    let has_changed = *settings.config() != run.setup().config;
    if has_changed && gives(settings) && !gives(&run.settings(snapshot)) {
        return format!("{} Puts under earlier settings are not covered.", freshness(settings));
    }
    format!("The quorums overlap. {}", freshness(settings))
}

/// Whether a sloppy quorum has fallbacks: nodes that are not replicas of a key, and can take the place of one.
pub(crate) fn has_fallbacks(config: &Config, members: u32) -> bool {
    config.quorum == Quorum::Sloppy && members > config.n
}

/// How many answers a get needs when R is `r`. With blocking read repair, enough replicas must hold its result
/// that every later get meets one of them.
pub(crate) fn gets_need(repair: ReadRepair, r: u32, replicas: u32) -> u32 {
    match repair {
        ReadRepair::Blocking if r <= replicas => r.max(replicas + 1 - r),
        ReadRepair::Blocking | ReadRepair::Async | ReadRepair::Off => r,
    }
}

/// Sentences on how many replicas can fail under a strict quorum. They hold for requests that are sent to a replica: any other
/// node forwards the request, perhaps to a replica whose failure it has not detected.
fn strict(config: &Config, replicas: u32) -> Vec<String> {
    let need = gets_need(config.read_repair, config.r, replicas);
    let sentence = |requests: &str, one: &str, need: u32| {
        replicas
            .checked_sub(need)
            .map_or_else(|| cannot(one, need, replicas), |spare| can_fail(replicas, spare, requests))
    };
    if need == config.w {
        return vec![sentence("gets and puts", "request", need)];
    }
    vec![sentence("gets", "get", need), sentence("puts", "put", config.w)]
}

/// Sentences on when requests succeed under a sloppy quorum, which needs enough nodes, no matter which. A get uses a fallback
/// only once the coordinator considers the replica down.
fn sloppy(config: &Config, replicas: u32) -> Vec<String> {
    if !config.detects_failures() {
        return vec![
            "Failures are not detected, so a request is only guaranteed to succeed while all replicas of its key are up."
                .to_owned(),
        ];
    }
    let succeed = |requests: &str, need: u32| {
        let reached = match need {
            1 => "is up".to_owned(),
            2 => "reaches any other node".to_owned(),
            more => format!("reaches any {} other nodes", (more - 1)),
        };
        format!("{requests} succeed while the coordinator {reached}")
    };
    let gets = gets_need(config.read_repair, config.r, replicas);
    let puts = config.w;
    let succeed = if gets == puts {
        succeed("puts and gets", puts)
    } else {
        format!("{}, and {}", succeed("puts", puts), succeed("gets", gets).as_str())
    };
    // Read repair does not update fallbacks, so a get that blocks on it needs some of the key's own replicas.
    let repair = match (replicas + 1).checked_sub(config.r) {
        Some(holders @ 1..) if config.read_repair == ReadRepair::Blocking => {
            format!(", except that blocking read repair can need {holders} of the key’s own replicas")
        }
        Some(_) | None => String::new(),
    };
    vec![
        format!("Once failures are detected, {succeed}{repair}."),
        "With a fallback among them, a get may miss newer writes, or find nothing.".to_owned(),
    ]
}

/// The sentence that `spare` of a key's `replicas` can fail while `requests`, such as `gets`, still succeed.
fn can_fail(replicas: u32, spare: u32, requests: &str) -> String {
    let of = count(replicas, "replica");
    match spare {
        0 if replicas == 1 => format!("A key’s only replica must be up for {requests} to succeed."),
        0 => format!("All of a key’s {of} must be up for {requests} to succeed."),
        spare => {
            let others =
                if replicas - spare == 1 { "the other still serves " } else { "the others still serve " };
            format!("Any {spare} of a key’s {of} can fail; {others}{requests}.")
        }
    }
}

fn cannot(request: &str, need: u32, replicas: u32) -> String {
    format!(
        "No {request} can succeed: it needs {} and a key has {}.",
        count(need, "answer"),
        count(replicas, "replica")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, get, key, put, setup};
    use ringside_core::{Detector, Span};
    use ringside_sim::{Act, OpOutcome, Setup};

    /// The sentences under the sliders.
    fn quorum(config: &Config, members: u32) -> Vec<String> {
        let names = (0..members).map(|number| number.to_string()).collect();
        let setup = Setup { names, vnodes: 1, ..Setup::default() };
        let mut sentences = failures(config, config.n, members);
        sentences.push(freshness(&Settings::new(&setup, &setup.ring(), config)));
        sentences
    }

    fn config(n: u32, r: u32, w: u32) -> Config {
        Config { n, r, w, ..Config::bare() }
    }

    #[test]
    fn the_default_reads_as_the_page_shows_it() {
        assert_eq!(
            quorum(&config(3, 2, 2), 5),
            [
                "Any 1 of a key’s 3 replicas can fail; the others still serve gets and puts.",
                "Fresh reads are guaranteed unless a disk is lost or the ring changes."
            ]
        );
        assert_eq!(quorum(&config(3, 1, 1), 5)[1], "A read can miss the latest write, even without faults.");
        assert_eq!(
            quorum(&config(3, 1, 3), 5)[..2],
            [
                "Any 2 of a key’s 3 replicas can fail; the other still serves gets.",
                "All of a key’s 3 replicas must be up for puts to succeed."
            ]
        );
        assert_eq!(
            quorum(&config(3, 2, 3), 2)[2],
            "No put can succeed: it needs 3 answers and a key has 2 replicas."
        );
    }

    #[test]
    fn so_many_replicas_can_fail_and_not_one_more() {
        let cases = [(1, 1, 1), (3, 1, 3), (3, 2, 2), (3, 3, 1), (5, 2, 4)];
        let modes =
            cases.into_iter().flat_map(|case| [(case, ReadRepair::Async), (case, ReadRepair::Blocking)]);
        for ((n, r, w), read_repair) in modes {
            let config = Config { read_repair, ..config(n, r, w) };
            let gets = gets_need(read_repair, r, n);
            for down in 0..n {
                let setup = Setup { config: config.clone(), ..setup() };
                let list = setup.ring().preference(&key(), n);
                // The last `down` replicas crash, and each of the others coordinates a put and a get.
                let (others, failed) = list.split_at((n - down) as usize);
                let mut acts: Vec<(u64, Act)> = failed.iter().map(|node| (0, Act::Crash(*node))).collect();
                for via in others {
                    acts.push((1, put(&format!("w{}", via.0), *via, "milk")));
                    acts.push((2_000, get(&format!("r{}", via.0), *via)));
                }
                let run = Run::of(setup, acts);
                for op in run.recording.trace().ops() {
                    let spare = if op.kind.is_write() { n - w } else { n - gets };
                    let ok = op.end.as_ref().unwrap().outcome == OpOutcome::Ok;
                    assert_eq!(
                        ok,
                        down <= spare,
                        "{}, N {n} R {r} W {w}, {read_repair:?}, {down} down",
                        op.id
                    );
                }
            }
        }
    }

    fn sloppy(n: u32, r: u32, w: u32) -> Config {
        Config {
            quorum: Quorum::Sloppy,
            hinted_handoff: true,
            gossip: Some(Span::from_secs(1)),
            failure_detector: Detector::Timeout(Span::from_secs(5)),
            ..config(n, r, w)
        }
    }

    /// Whether a put and a get succeed at the first node of the walk, `after` ms after the next `down` nodes crashed.
    fn succeed(config: &Config, down: usize, after: u64) -> [bool; 2] {
        let setup = Setup { config: config.clone(), ..setup() };
        let walk = setup.ring().preference(&key(), 5);
        let mut acts: Vec<(u64, Act)> =
            walk[1..].iter().take(down).map(|node| (3_000, Act::Crash(*node))).collect();
        acts.push((3_000 + after, put("w", walk[0], "milk")));
        // The get begins before the put has revealed that a node does not answer.
        acts.push((3_100 + after, get("r", walk[0])));
        let run = Run::of(setup, acts);
        ["w", "r"].map(|id| {
            let op = run.recording.trace().op_named(id).unwrap();
            op.end.as_ref().unwrap().outcome == OpOutcome::Ok
        })
    }

    #[test]
    fn a_sloppy_quorum_succeeds_while_so_many_nodes_are_reached_and_fails_with_fewer() {
        for (r, w, read_repair) in [
            (2, 2, ReadRepair::Async),
            (1, 3, ReadRepair::Async),
            (3, 1, ReadRepair::Async),
            (1, 2, ReadRepair::Blocking),
        ] {
            let config = Config { read_repair, ..sloppy(3, r, w) };
            let gets = gets_need(read_repair, r, 3);
            for down in 0..5 {
                let left = 5 - down as u32;
                let sentences = succeed(&config, down, 57_000);
                assert_eq!(
                    sentences,
                    [w <= left, gets <= left],
                    "R {r}, W {w}, {read_repair:?}, {down} down"
                );
            }
        }
    }

    #[test]
    fn a_failure_that_nobody_has_noticed_may_stop_a_sloppy_quorum() {
        assert_eq!(succeed(&sloppy(3, 2, 2), 2, 1), [true, false], "a fallback stands in only for the put");
        let blind = Config { failure_detector: Detector::Off, ..sloppy(3, 2, 2) };
        assert_eq!(succeed(&blind, 2, 57_000), [true, false]);
        assert!(quorum(&blind, 5)[0].starts_with("Failures are not detected"));
    }

    #[test]
    fn a_sloppy_quorum_reads_as_the_page_shows_it() {
        assert_eq!(
            quorum(&sloppy(3, 2, 2), 5),
            [
                "Once failures are detected, puts and gets succeed while the coordinator reaches any other node.",
                "With a fallback among them, a get may miss newer writes, or find nothing.",
                "A read can still be stale if a fallback stands in for a slow or failed replica.",
            ]
        );
        assert_eq!(
            quorum(&sloppy(3, 1, 3), 5)[0],
            "Once failures are detected, puts succeed while the coordinator reaches any 2 other nodes, and \
             gets succeed while the coordinator is up."
        );
        let blocking = Config { read_repair: ReadRepair::Blocking, ..sloppy(3, 2, 2) };
        assert!(quorum(&blocking, 5)[0].ends_with("can need 2 of the key’s own replicas."));
        assert_eq!(quorum(&sloppy(3, 2, 2), 3), quorum(&config(3, 2, 2), 3), "nobody is left to stand in");
    }

    #[test]
    fn it_never_overstates_a_guarantee() {
        for n in 1..=5 {
            for r in 1..=n {
                for w in 1..=n {
                    for nodes in 1..=6 {
                        let all = quorum(&sloppy(n, r, w), nodes).join(" ");
                        let fallbacks = nodes > n;
                        assert!(!fallbacks || !all.contains("can fail"), "{all}");
                        assert!(!fallbacks || !all.contains("Fresh reads are guaranteed"), "{all}");
                        assert!(fallbacks || !all.contains("fallback"), "there is nobody to be one: {all}");
                        let sentences = quorum(&config(n, r, w), nodes).join(" ");
                        assert!(
                            !sentences.contains("strong") && !sentences.contains("1 replicas"),
                            "{sentences}"
                        );
                        let promises = sentences.contains("Fresh reads are guaranteed");
                        assert_eq!(promises, r + w > n.min(nodes) && r.max(w) <= nodes, "{sentences}");
                    }
                }
            }
        }
    }
}
