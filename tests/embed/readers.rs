//! A reader's controls in an embed, and the events that its host receives.

use super::Host;
use crate::e2e::QUIZ;
use ringside_tests::browser::keys;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_reader_crashes_a_node_raises_w_and_sees_the_put_fail() {
    let host = Host::with_script(
        r#"<main><h1>Quorums</h1><ringside-player controls="full" speed="8"><script type="application/toml">
           ringside = 1
           cluster = { nodes = 3, quorum = "strict" }
           </script></ringside-player></main>"#,
    );
    let page = &host.page;
    page.button("Node B, up").click();
    page.button("Node B, down").wait();
    page.slider("W").set_value("3");
    host.wait_text(0, "words", "What if");
    page.button("Put").click();
    host.wait_text(0, "setting", "W 3");
    host.wait_pause(0);
    assert_eq!(host.value("players[0].ops()")[0]["error"], "timed out: 2 of 3 acks");
    host.wait_text(0, "words", "Request 1: put cart = bread.");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.button("Node B, down").press(keys::ENTER);
    page.wait_until("it keeps the focus", "players[0].shadowRoot.activeElement.ariaLabel === 'Node B, up'");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_authors_lesson_stops_asks_and_explains() {
    let host = Host::with_script(
        r#"<main><h1>Copies</h1><ringside-player controls="lesson" speed="8"><script type="application/toml">
           ringside = 1
           about = "One write."
           title = "Copies"
           step = [{ at = "1ms", put = { id = "w1", key = "cart", value = "milk" } }]
           [lesson]
           number = 1
           [[lesson.stop]]
           at = "2ms"
           name = "On the way"
           say = "The <i>write</i> is in flight."
           question = "How many copies?"
           choices = ["Two", "Three"]
           answer = 2
           because = "N is 3."
           </script></ringside-player></main>"#,
    );
    host.page.button("Next").click();
    host.wait_text(0, "lesson", "The <i>write</i> is in flight.");
    let state = host.value("players[0].state()");
    assert!(state["at_ms"] == 2 && state["playing"] == false, "{state}");
    host.page.button("Two").click();
    host.wait_text(0, "lesson", "Not quite. The answer is “Three”. N is 3.");
    assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_authors_texts_take_markdown_and_no_markup() {
    let host = Host::with_script(&format!(
        r#"<main><h1>Quiz</h1><ringside-player controls="lesson" step="1" caption="*Figure* <img src=x>">
           <script type="application/toml">{QUIZ}</script></ringside-player>
           <ringside-player at="1ms"><script type="application/toml">{QUIZ}</script></ringside-player></main>"#
    ));
    host.page.button("2").click();
    host.wait_text(0, "lesson", "The answer is “1”. 还有两个副本。");
    host.wait_text(1, "words", "Käse <img src=x> in cart.");
    let styled = "[...players].map(({ shadowRoot }) =>
        [...shadowRoot.querySelectorAll('code, strong, em, img')].map((part) => `${part.localName} ${part.textContent}`))";
    let lesson = ["code put", "code 1", "strong 2", "code 1", "strong 两个", "em Figure"];
    assert_eq!(host.value(styled), json!([lesson, ["code Käse", "strong cart"]]));
    assert_eq!(host.value("part(0, 'step').querySelector('.row').ariaLabel"), "Acks of put <img src=x>?");
    assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_long_run_reports_a_violation_that_was_passed_before_it_was_found() {
    let host = Host::with_script(
        r#"<ringside-player at="0ms"><script type="application/toml">
           ringside = 1
           cluster = { r = 1, w = 1 }
           step = [
             { at = "1ms", workload = { clients = 1, rate = 1000, keys = 100000, reads = "0", for = "1100ms" } },
             { at = "2s", put = { id = "w1", key = "cart", value = "milk" }, say = "Now." },
             { after = "w1", get = { key = "cart", via = "cart#3" } },
           ]
           </script></ringside-player>"#,
    );
    host.wait_ready(1);
    host.value("players[0].seek('1h')");
    host.page.wait_until(
        "it is reported",
        "heard(0, 'violation').some(({ detail }) => detail.claim === 'fresh-reads' && detail.position > 5000)",
    );
    assert_eq!(host.value("heard(0, 'marker').map(({ detail }) => detail.text).join()"), "Now.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_worst_case_answers_a_slider_while_it_is_dragged() {
    for controls in ["sliders", "full"] {
        let host = Host::with_script(&format!(
            r#"<main><h1>Quorums</h1><ringside-player controls="{controls}" scenario="one-put-three-copies"></ringside-player></main>"#
        ));
        let page = &host.page;
        page.slider("R").wait();
        assert_eq!(page.button("Play").exists(), controls == "full");
        page.slider("R")
            .eval("window.dragged = this; this.value = 1; this.dispatchEvent(new Event('input'))");
        host.wait_text(0, "drawing", "can be stale");
        let is_quorum_view = host.value("part(0, 'board').classList.contains('quorum')");
        assert_eq!(is_quorum_view, controls == "sliders", "only `full` answers on the ring");
        assert_eq!(host.value("dragged.isConnected"), true, "the drag can go on");
        assert_eq!(host.value("players[0].config()")["r"], 2);
        page.slider("R").set_value("1");
        assert_eq!(host.value("players[0].config()")["r"], 1);
        host.picture(&format!("{controls}.png"));
        page.slider("W").set_value("3");
        host.wait_text(0, "drawing", "The read is fresh");
        assert_eq!(page.accessibility_violations(), Vec::<String>::new());
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_link_that_was_shared_from_guarantees_shows_its_run() {
    let host =
        Host::with_script(r##"<ringside-player src="#s=stale-read&view=guarantees"></ringside-player>"##);
    host.wait_ready(1);
    host.wait_text(0, "drawing", "Stale read");
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_quorum_view_is_visible_without_sliders() {
    let host =
        Host::with_script(r#"<ringside-player scenario="stale-read" view="quorum"></ringside-player>"#);
    host.wait_ready(1);
    host.wait_text(0, "drawing", "A read can be stale");
    assert_eq!(host.value("getComputedStyle(part(0, 'board')).display"), "inline");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn versus_shows_both_sides_and_the_sliders_act_on_the_right_one() {
    let host = Host::with_script(
        r#"<main><h1>Quorums</h1><pre><code class="language-ringside">#:player versus="r=2 w=2" controls=sliders
           ringside = 1
           cluster = { r = 1, w = 1 }
           step = [
             { at = "1ms", put = { id = "w", key = "cart", value = "milk", via = "cart#1" } },
             { after = "w", get = { key = "cart", via = "cart#3" } },
           ]</code></pre></main>"#,
    );
    host.wait_text(0, "words", "which is stale; with R = 2 and W = 2, it returns milk.");
    host.picture("versus.png");
    host.page.slider("W").set_value("3");
    host.wait_text(0, "drawing", "R = 2 and W = 3");
    assert!(host.value("players[0].link()").as_str().is_some_and(|link| link.ends_with("&versus=r=2+w=3")));
    assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_step_buttons_follow_the_request_and_the_method_keeps_events() {
    let host =
        Host::with_script(r#"<ringside-player scenario="one-put-three-copies" at="0ms"></ringside-player>"#);
    for words in ["first three distinct nodes", "which coordinates the request", "Preference list"] {
        host.page.button("Step forward").click();
        host.wait_text(0, "words", words);
    }
    let before = host.value("players[0].state()")["position"].as_u64();
    host.value("players[0].step()");
    assert_eq!(host.value("players[0].state()")["position"].as_u64(), before.map(|position| position + 1));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_wrong_versus_and_a_view_that_embeds_lack_are_reported() {
    let host = Host::with_script(
        r#"<ringside-player scenario="stale-read" versus="r=9"></ringside-player>
           <ringside-player scenario="stale-read" view="guarantees"></ringside-player>"#,
    );
    host.wait_text(0, "problem", "versus: r = 9 is more than n = 3");
    host.wait_text(1, "problem", "that view is on the page only");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_teachers_challenge_is_watched_and_solved_in_a_fence() {
    let host = Host::with_script(
        r#"<main><h1>Exam</h1><pre><code class="language-ringside">#:player controls=challenge
ringside = 1
data.k = "old"
cluster = { nodes = 3, r = 1, w = 2, quorum = "strict", hinted_handoff = false }
step = [{ drop = { kind = "write", to = "C" } }, { put = { key = "k", value = "new", via = "A" } }, { get = { key = "k", via = "C" } }]
words.Watch = "Ansehen"
[challenge]
tune = ["r", "read_repair"]
solution = "r=2"
because = "Now they **overlap**."
need = [{ text = "No &lt;i>stale&lt;/i> read", claim = "fresh-reads" }]
</code></pre></main>"#,
    );
    host.wait_text(0, "requirements", "No <i>stale</i> read: not met.");
    host.wait_text(0, "words", "Stale read");
    assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
    let failure = host.value("players[0].state()")["position"].clone();
    host.page.button("Ansehen").click();
    host.wait_pause(0);
    assert_eq!(host.value("players[0].state()")["position"], failure);
    host.page.slider("R").press(keys::RIGHT);
    host.wait_text(0, "challenge", "All requirements are met. Now they overlap.");
    host.wait_text(0, "requirements", "Guaranteed unless");
    assert!(host.value("players[0].link()").as_str().is_some_and(|link| link.contains("&tune=r=2+")));
    assert_eq!(host.page.accessibility_violations(), Vec::<String>::new());
    host.page.assert_no_errors();
}
