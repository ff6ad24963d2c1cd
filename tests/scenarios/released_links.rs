//! Links with manual actions, made by release c1d44f2. The expected results are those of that release's simulator.
//! Users hold such links: never regenerate these.

use ringside_sim::check::words;
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Op, Recording};

fn replay(link: &str) -> (FileLink, Recording) {
    let link = FileLink::parse(link).expect("a released link opens");
    let mut run = Recording::open(link.file.clone(), link.acts.clone());
    run.run_to_end();
    (link, run)
}

#[track_caller]
fn assert_replay(link: &str, actions: usize, outcomes: &[&str]) {
    let (link, run) = replay(link);
    assert_eq!(link.acts.len(), actions);
    let describe = |op: &Op| {
        let end = op.end.as_ref().expect("every request ends");
        let replicas: Vec<&str> = end.replies.iter().map(|node| run.setup().name(*node)).collect();
        let values = end.returned.as_ref().map(words::values).unwrap_or_default().join(", ");
        format!(
            "{} {} at {} from [{}]: [{values}]",
            op.kind.name(),
            end.outcome.name(),
            end.at,
            replicas.join(" ")
        )
    };
    assert_eq!(run.trace().ops().iter().map(describe).collect::<Vec<_>>(), outcomes);
    assert_eq!(run.acts(), link.acts, "no action has moved");
    assert_eq!(link.place, Some(Place::Event(run.len())), "it was shared at the end of its run");
}

#[test]
fn a_changed_setting_prevents_the_stale_read() {
    assert_replay(
        "#v1.p.AQpzdGFsZS1yZWFk_Krpqw0AAAABAQjwqwEJAAEDAAAAAAAAAAAAAAAAAAEAFwAXp10r",
        1,
        &[
            "put ok at 2 ms from [D]: [milk]",
            "put ok at 18 ms from [D]: [oat milk]",
            "get ok at 29.666 ms from [C D B]: [oat milk]",
            "get ok at 52.849 ms from [C B D]: [oat milk]",
        ],
    );
}

#[test]
fn a_crash_right_after_an_answer_then_a_restart_and_a_delete() {
    assert_replay(
        "#v1.d.VcwtEoJAGAbg99tvhw1qMHkORZuXQTQwIjhKMJo8g8HgEUgMQ-IINBKVYWg0IrNA2fq8P6SeTnA-ha-k7OsVAFJoFD\
         i8by3X9y5BxNJ1HhHJm-dfITOb2Pr_SDd2RgMqbke2Z6aJF3kqBC-LD-twb2wE1u9Oaj-YX4QN0uO3GgA",
        7,
        &[
            "put ok at 6.586 ms from [D C]: [milk]",
            "get failed at 20 ms from []: []",
            "get ok at 35.672 ms from [B C]: [milk]",
            "delete ok at 53.999 ms from [D C]: []",
            "get ok at 85.388 ms from [D C]: []",
        ],
    );
}

/// D has no spare node for B and keeps the hint itself, which that release did not. The extra messages shift later
/// events and their random delays, so this link also tests that actions keep their times.
#[test]
fn puts_on_both_sides_of_a_partition_become_siblings() {
    let (_, run) = replay(
        "#v1.d.JcsxCsIwFAbg_-W92EkKLiJ4CfUQXsIliaEEYyO2gyeTegN1cvMG4ugidCxt54-PssqUe5su13f7mQIgjW_GSoGZlN\
         ArB6fTSpsYnGdx5lwLSI4hHqCaeY9rtsnSQCS-KCos7k2ul7__rOfNxMXgy3rMDCZs8Xzsbh0",
    );
    let times: Vec<String> = run.acts().iter().map(|action| action.at.to_string()).collect();
    assert_eq!(times, ["1 ms", "2 ms", "3 ms", "253 ms", "310 ms"]);
    let results = run.trace().ops().iter().map(|op| {
        let end = op.end.as_ref().unwrap();
        format!("{}: {}", end.outcome.name(), words::values(end.returned.as_ref().unwrap()).join(", "))
    });
    assert_eq!(results.collect::<Vec<_>>(), ["ok: milk", "ok: eggs", "ok: eggs, milk"]);
}

#[test]
fn clock_skew_lost_messages_and_a_wipe_in_a_custom_scenario() {
    assert_replay(
        "#v1.d.VYwtC8JgHMTvv0efTQwqNgUVLFbfooL6TXzDoWyy7QMsiG0wMA9nNAj7CEOwGwWLmASLzeoey5S7dPe7AwCZUY_6NA\
         AUMEmCFGWwL0-vRvbhnqBw1aGwG2XuLoOH_GeKBDH0HQ6mL-t8tFAnmgWaU3KqGqaFZHDledo6nId7WTANNtSHFAHcnIx0bY\
         z0-f0tmvEY2dtJUcS3lHttUqJt_V5bM9UYo-AfS2kUA7csgHYMMDBCBWuvOv8A",
        8,
        &[
            "put ok at 102 ms from [A C]: [first]",
            "put ok at 122 ms from [B A]: [first]",
            "get ok at 132 ms from [A C]: [first]",
            "put unknown at 400 ms from [A]: []",
            "get ok at 512 ms from [A C B]: [first]",
        ],
    );
}

#[test]
fn a_value_survives_a_join_and_a_leave() {
    assert_replay(
        "#v1.d.bcu9DsFQHAXw_7n39l6L9BGsNbKT-HwKS5WhUa3QwViJQUwSK1KThdXctyCxGaRiM7FpxegMZzj5HaiR6Xba3vh4et\
         2yIIkKqqihjgaaoAxxxkBJEJwfawPB4SoQTUuIysm42OqIVZj7VwRKjxAUK-LeoCAtx-66PheWOfQh-rbTIy1cwdB22F_uLM\
         -fbDZZyhQXf1j7Yk4c9GY037T0Dw",
        4,
        &["put ok at 6.586 ms from [D C]: [milk]", "get ok at 12.9 s from [B E C]: [milk]"],
    );
}

/// Release 5725c8a2 made these links and digests, when the playground and the course were in format 1. The digest of
/// `vector-clocks` is a corrected result: its coordinator stores a hint for a replica whose fallback is silent.
#[test]
fn a_link_to_a_built_in_scenario_keeps_its_coordinator_and_its_run() {
    for line in include_str!("links-5725c8a2.txt").lines() {
        let [name, digest, link] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let mut run = Recording::open(FileLink::parse(link).unwrap().file, Vec::new());
        run.run_to_end();
        assert!(!run.setup().config.any_node_coordinates(), "{name}");
        assert_eq!(format!("{:016x}", run.digest()), digest, "{name}");
    }
}
