//! Large clusters and heavy traffic: what is drawn, what remains a DOM element, and that the numbers are the run's.

use super::visit::{Visit, native, seen};
use ringside_scene::overlap::Overlap;
use ringside_scene::text::rounded_up;
use ringside_sim::share::link::FileLink;
use ringside_sim::traffic::percentile;
use ringside_sim::{Recording, Scenario};
use ringside_tests::browser::{Browser, PHONE, Site, dist};
use serde_json::{Value, json};

fn under_load(cluster: &str) -> Scenario {
    let text = format!(
        "ringside = 1\ntitle = \"Load\"\nuntil = \"600ms\"\n[cluster]\n{cluster}\n[network]\ndelay = \"exponential 5ms\"\n\
         [[step]]\nat = \"1ms\"\nworkload = {{ clients = 4, rate = 200, keys = 5, for = \"500ms\" }}\n"
    );
    Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}"))
}

fn visit(scenario: &Scenario) -> Visit {
    Visit::to(&FileLink::to(scenario.clone().into()).to_text())
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn of_a_thousand_nodes_only_those_that_matter_are_elements() {
    let visit = visit(&under_load("nodes = 1000\nvnodes = 256"));
    let page = &visit.page;
    visit.scrub(200);
    let nodes = page.get("group", "Nodes");
    let shown = nodes.all("button").count();
    assert!((1..=60).contains(&shown), "{shown} of a thousand are elements");
    let field = page.textbox("Go to node");
    field.fill("ALL");
    field.press(ringside_tests::browser::keys::ENTER);
    visit.wait_selected("ALL", "up");
    visit.tab("Node").wait_text("Node ALL, up");

    let members = visit.tab("Members");
    members.get("image", "Who suspects whom").wait();
    assert_eq!(members.all("table").count(), 0, "no table of a million cells");
    members.wait_text("beliefs are correct");
    // With a node selected there would be another button of that name.
    page.region("Ring").press(ringside_tests::browser::keys::ESCAPE);
    page.button("Play").click();
    page.button("Pause").click();
    page.status().wait_text("Paused at");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_large_ring_is_laid_out_after_the_page_has_said_so() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let said = "const said = window.said = [], status = document.querySelector('.narration .status');
      new MutationObserver(() => said.push(status.textContent)).observe(status, {childList: true, characterData: true, subtree: true});";
    page.execute(said, &[]);
    page.get("spinbutton", "Nodes, exact number").set_value("600");
    page.status().wait_text("A new run on a ring of 600 nodes");
    let told = page.execute("return window.said", &[]);
    let told: Vec<&str> = told.as_array().expect("a list").iter().filter_map(Value::as_str).collect();
    assert!(told.first().is_some_and(|first| first.contains("Busy")), "{told:?}");
    page.textbox("Go to node").wait();
    for (begins, done) in [("New seed", "A new run with seed"), ("Start over", "Started over")] {
        page.execute("window.said.length = 0", &[]);
        if begins == "New seed" {
            page.button("More").click();
        }
        page.button(begins).click();
        page.status().wait_text(done);
        let told = page.execute("return window.said", &[]);
        let first = told.as_array().and_then(|told| told.first()?.as_str());
        assert!(first.is_some_and(|first| first.contains("Busy")), "{begins}: {told:?}");
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn charts_say_what_the_run_measured_and_what_is_predicted() {
    // Only requests that are sent to replicas have a prediction.
    let scenario = under_load("nodes = 3\nr = 2\nw = 2");
    let mut recording = Recording::new(scenario.clone());
    recording.run_to_end();
    let visit = visit(&scenario);
    visit.wait_moment("all of it is known", |now| now.of == recording.len());
    visit.to_end();
    visit.page.tab("Charts").click();
    let panel = visit.page.get("tabpanel", "Charts");
    let traffic = recording.traffic(recording.len());
    let [puts, gets] = [traffic.puts().latencies(), traffic.gets().latencies()];
    assert!(puts.len() > 10 && gets.len() > 10, "{traffic:?}");
    panel.wait_text(&format!("puts {}, gets {}", puts.len(), gets.len()));
    for (sorted, thousandths) in [(puts, 500), (gets, 990)] {
        panel.wait_text(&rounded_up(percentile(sorted, thousandths).expect("there are some")));
    }
    for title in ["Requests", "Put latency", "Get latency"] {
        panel.get("image", title).wait();
    }
    // The worker answers when the page is idle.
    visit.page.poll(|| match panel.text() {
        text if text.contains('–') || !text.contains("predicted") => {
            Err(format!("no prediction yet: {text}"))
        }
        _ => Ok(()),
    });
    assert_eq!(visit.page.accessibility_violations(), Vec::<String>::new());
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn charts_give_each_percentile_once_and_have_no_empty_column() {
    let scenario =
        under_load("nodes = 6\nrf = 4\ndatacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }");
    let mut recording = Recording::new(scenario.clone());
    recording.run_to_end();
    let visit = visit(&scenario);
    visit.wait_moment("all of it is known", |now| now.of == recording.len());
    visit.to_end();
    visit.page.tab("Charts").click();
    let panel = visit.page.get("tabpanel", "Charts");
    panel.wait_text("No prediction");
    let text = panel.text();
    assert!(text.contains("N 4 · R") && text.contains("99.9 %"), "{text}");
    assert!(!text.contains("predicted") && !text.contains('–'), "{text}");
    let mut after_median = text.split("median").skip(1);
    assert!(after_median.all(|rest| !rest.trim_start().starts_with(char::is_numeric)), "{text}");
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_embedded_workload_has_room_for_its_whole_count_on_a_phone() {
    let story = include_str!("../../docs/figures/outage.toml");
    let fences = ["", "versus=quorum=sloppy", "view=charts versus=quorum=sloppy"]
        .map(|options| format!("<pre class='ringside'>#:player controls=none {options}\n{story}</pre>"));
    let article = format!(
        "<!doctype html><link rel='icon' href='data:,'><script type='module' src='ringside.js'></script><body style='width: 360px'>{}",
        fences.concat()
    );
    let site = Site::start(&dist(), &[("article.html", &article)]);
    let page = Browser::start();
    page.open_raw(&site.url("article.html"));
    page.wait_until("it has its players", "document.querySelectorAll('ringside-player').length === 3");
    for (number, (sides, wanted)) in
        [(1, "Stale copies"), (2, "Stale copies"), (2, "Puts answered within")].into_iter().enumerate()
    {
        let player = format!("document.querySelectorAll('ringside-player')[{number}]");
        page.execute(&format!("{player}.scrollIntoView()"), &[]);
        let texts =
            format!("[...{player}.shadowRoot.querySelectorAll('.drawing text')].map((it) => it.textContent)");
        page.wait_until(wanted, &format!("{texts}.filter((it) => it === '{wanted}').length === {sides}"));
        page.wait_until("it has the failures", &format!("{texts}.some((it) => /of.800.failed/.test(it))"));
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_players_messages_flow_unless_motion_is_reduced() {
    let story = include_str!("../../docs/figures/outage.toml");
    let article = format!(
        "<!doctype html><link rel='icon' href='data:,'><script type='module' src='ringside.js'></script>
         <pre class='ringside'>#:player at=2s\n{story}</pre>"
    );
    let site = Site::start(&dist(), &[("article.html", &article)]);
    let page = Browser::start();
    let has = |words: &str| {
        format!(
            "document.querySelector('ringside-player')?.shadowRoot?.querySelector('.live')?.textContent.includes('{words}')"
        )
    };
    for (motion, flows) in [("no-preference", true), ("reduce", false)] {
        page.emulate_media(&[("prefers-reduced-motion", motion)]);
        page.open_raw(&site.url("article.html"));
        page.wait_until("it has the loads", &has("serves"));
        assert_eq!(page.execute(&format!("return {}", has("writeread")), &[]), flows);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_get_shows_whom_it_shares_with_the_last_put() {
    let visit = Visit::to("#s=stale-read");
    let recording = native("stale-read");
    visit.to_end();
    let panel = visit.tab("Request");
    let told =
        seen(&recording, recording.len(), |view| Overlap::of(view).expect("a get came last").told(view));
    panel.wait_text(&told);
    panel.get("image", "Who acknowledged the put, and who answered the get").wait();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn suspicion_of_a_node_is_drawn_over_time() {
    let visit = Visit::to("#s=who-says-it-is-down");
    visit.to_end();
    visit.select_node("C", "up");
    let panel = visit.tab("Node");
    panel.get("image", "Phi over time").wait();
    panel.wait_text("has the highest phi for C:");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_other_palette_recolours_the_ring() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let picture = || page.execute("return document.querySelector('.ring canvas').toDataURL()", &[]);
    let before = picture();
    page.button("More").click();
    page.combobox("Palette").choose("muted");
    page.poll(|| if picture() == before { Err("the band is as it was".to_owned()) } else { Ok(()) });
    let tol = picture();
    page.emulate_media(&[("forced-colors", "active")]);
    page.poll(|| {
        if picture() == tol { Err("the system’s colours are not heeded".to_owned()) } else { Ok(()) }
    });
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn many_nodes_are_a_list_beside_the_ring_of_a_phone() {
    let visit = visit(&under_load("nodes = 20"));
    visit.page.resize_to(PHONE);
    let nodes = visit.page.get("group", "Nodes");
    visit.page.poll(|| match nodes.get("button", "Node M, up").bounds() {
        place if place.height >= 44.0 && place.width >= 44.0 => Ok(()),
        place => Err(format!("too small for a finger: {place:?}")),
    });
    assert_eq!(nodes.all("button").count(), 20);
    visit.select_node("C", "up");
    let wide = visit.page.execute("return document.documentElement.scrollWidth", &[]);
    assert!(wide.as_f64() <= json!(390).as_f64(), "nothing sticks out: {wide}");
    assert_eq!(visit.page.accessibility_violations(), Vec::<String>::new());
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn at_four_times_the_size_everything_is_in_one_column() {
    let visit = visit(&under_load("nodes = 5"));
    visit.to_end();
    visit.page.tab("Charts").click();
    visit.page.get("image", "Requests").wait();
    // A window of 1280 by 1024 at 400 %.
    visit.page.resize(320, 256);
    visit.page.next_frame();
    let wide = visit.page.execute("return document.documentElement.scrollWidth", &[]);
    assert!(wide.as_f64() <= Some(320.0), "nothing sticks out: {wide}");
}
