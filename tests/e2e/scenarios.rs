//! Each built-in scenario opens by its link and from the list, runs to its end, and gives the same run as the command line.

use super::visit::{Visit, native, written};
use ringside_sim::Claim;
use ringside_sim::scenario::{PLAYGROUND, builtin, builtins};

fn is_playground(name: &str) -> bool {
    [PLAYGROUND, "playground"].contains(&name)
}

/// The link that opens a scenario in the workbench. The playground and a challenge would open without the inspector.
fn workbench_link(name: &str) -> String {
    let is_story = is_playground(name) || native(name).file().challenge().is_some();
    format!("#s={name}{}", if is_story { "&stage=explore" } else { "" })
}

/// The workbench has just opened this scenario, and runs it to the digest and the verdicts of the command line.
fn assert_is_native_run(visit: &Visit, name: &str) {
    let page = &visit.page;
    let recording = native(name);
    page.combobox("Scenario").wait_value(name);
    let start = visit.wait_moment(name, |now| now.of == recording.len());
    if !is_playground(name) {
        assert_eq!((start.event, start.time.as_str()), (0, "0 ms"), "{name} opens at its beginning");
    }
    assert_ne!(page.region("Narration").text().trim(), "", "{name}");

    let end = visit.to_end();
    let last = recording.trace().time_of(recording.len());
    assert_eq!(end, written(recording.len(), recording.len(), last), "{name}");
    let file = builtin(name).expect("it is built in");
    assert_eq!(visit.digest(file), format!("{:016x}", recording.digest()), "{name}");
    let checked = recording.judge(recording.len());
    let (claims, verdicts): (Vec<_>, Vec<_>) = checked
        .iter()
        .map(|one| (one.claim.name(), one.verdict.name().replace("broken", "violated")))
        .unzip();
    assert_eq!(visit.verdicts(&claims), verdicts, "{name}: {claims:?}");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_scenario_opens_by_its_link_and_is_the_run_of_the_command_line() {
    let visit = Visit::to("");
    for (name, _) in builtins() {
        visit.page.open(&visit.site.url(&workbench_link(name)));
        assert_is_native_run(&visit, name);
    }
}

/// A page that loads with a link opens its run by other code than a page whose fragment changes.
#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn each_kind_of_scenario_opens_in_a_fresh_page() {
    // The playground, a lesson, a challenge, a puzzle, datacenters, a ring change, and a superseded scenario.
    let sample = [
        PLAYGROUND,
        "write-path",
        "design-cart",
        "puzzle-lost-bread",
        "one-site-is-gone",
        "a-node-joins",
        "stale-read",
    ];
    for name in sample {
        assert_is_native_run(&Visit::to(&workbench_link(name)), name);
    }
    for (fragment, list) in [("#s=write-path&stage=story", "Steps"), ("#s=design-cart", "Requirements")] {
        let visit = Visit::to(fragment);
        visit.page.get("list", list).wait();
        visit.page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_scenario_opens_from_the_list() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let list = page.combobox("Scenario");
    let listed = list.eval("return [...this.options].map((option) => option.value)");
    let listed: Vec<&str> = listed.as_array().unwrap().iter().filter_map(|name| name.as_str()).collect();
    assert!(
        listed.len() > 30 && listed.contains(&"gossip-spreads") && !listed.contains(&"playground"),
        "{listed:?}"
    );
    // Each from the middle of the one before: nothing of it may be left.
    for name in listed {
        let recording = native(name);
        list.choose(&recording.scenario().title);
        if name == PLAYGROUND {
            // It opens with its keys loaded.
            visit.wait_moment(name, |now| now.event > 0 && now.of == recording.len());
            list.wait_value(name);
            continue;
        }
        let opened = visit.wait_moment(name, |now| now.event == 0 && now.of == recording.len());
        assert_eq!(opened, written(0, recording.len(), ringside_core::Time::from_micros(0)), "{name}");
        let more = if recording.file().challenge().is_some() { "&stage=explore" } else { "" };
        assert!(page.url().ends_with(&format!("#s={name}{more}")), "{} is a link to {name}", page.url());
        list.wait_value(name);
        visit.scrub(recording.len() / 2);
        visit.wait_moment(name, |now| now.event == recording.len() / 2);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn overlapping_quorums_are_not_linearizability() {
    let visit = Visit::to("#s=not-linearizable");
    for (name, verdict) in [("not-linearizable", "broken"), ("not-linearizable-blocking", "holds")] {
        visit.reload_at(&format!("#s={name}"));
        assert_eq!(visit.verdict("linearizable"), "not violated so far", "the run is not over");
        visit.to_end();
        let recording = native(name);
        let judgements = recording.judge(recording.len());
        let checked = judgements.iter().find(|judgement| judgement.claim == Claim::Linearizable);
        let checked = checked.expect("every claim is judged");
        assert_eq!(checked.verdict.name(), verdict, "natively");
        assert_eq!(visit.verdict("linearizable"), verdict.replace("broken", "violated"), "on the page");
        // What the page says of it is what the command line says, with the operations that show it.
        visit.page.poll(|| {
            let text = visit.page.region("Inspector").eval("return this.textContent");
            let text = text.as_str().unwrap_or_default();
            if text.contains(&checked.why) {
                Ok(())
            } else {
                Err(format!("not {:?} but {text}", checked.why))
            }
        });
        if verdict == "broken" {
            assert_eq!(checked.ops.len(), 3, "three operations show it: {checked:?}");
            for op in &checked.ops {
                assert!(checked.why.contains(op.as_str()), "{op} is named: {}", checked.why);
            }
        }
    }
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_link_to_the_end_is_checked_there() {
    let visit = Visit::to("#s=not-linearizable&at=1s");
    assert_eq!(visit.verdict("linearizable"), "violated");
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_a_visitor_puts_into_a_scenario_stays_in_a_branch() {
    let visit = Visit::to("#s=not-linearizable");
    let page = &visit.page;
    let whole = visit.moment().of;
    visit.scrub(12);
    visit.wait_moment("scrubbed", |now| now.event == 12);
    visit.type_request("cart", "bread");
    page.button("Put").click();
    visit.wait_moment("the put is an event of its own", |now| now.event >= 13 && now.of != whole);
    page.status().wait_text("run is kept");
    assert_eq!(page.combobox("Branches").options().len(), 2);
    visit.to_end();
    page.button("Undo").click();
    let back = visit.wait_moment("undone", |now| now.of == whole);
    assert_eq!(back.event, 12, "back where the branch left");
    visit.to_end();
    assert_eq!(visit.verdict("linearizable"), "violated", "the first run is as it was");
    page.assert_no_errors();
}
