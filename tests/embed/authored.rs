//! A player in its author's words and colours.

use super::Host;
use ringside_scene::figure::Request;
use ringside_sim::{Recording, ScenarioFile};
use serde_json::json;

const FENCE: &str = r##"#:player heading bare controls=full at=end
ringside = 1
title = "Ein *Titel*"
lang = "de"
step = [{ put = { key = "x", value = "neu" }, say = "A כותבת ערך **חדש**." }]
callout = [{ node = "A", text = "**hier** &lt;i>" }]
colours = { ground = "#1d3557", nodes = { A = "#d62828" } }
words = { Play = "Abspielen", Put = "&lt;b>Schreiben", Delete = "", Key = "Schlüssel", "Crash {name}" = "{name} abschalten" }
"##;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn controls_take_the_authors_words_and_colours_until_another_scenario_is_shown() {
    let host = Host::with_script(&format!("<pre><code class=\"language-ringside\">{FENCE}</code></pre>"));
    host.wait_ready(1);
    let shown = "[part(0, 'title').textContent, part(0, 'play').ariaLabel, part(0, 'key').placeholder, part(0, 'player').lang,
        [...part(0, 'request').querySelectorAll('button')].filter((it) => it.checkVisibility()).map((it) => it.textContent),
        getComputedStyle(part(0, 'player')).backgroundColor]";
    assert_eq!(
        host.value(shown),
        json!(["Ein Titel", "Abspielen", "Schlüssel", "de", ["<b>Schreiben", "Get"], "rgb(29, 53, 87)"])
    );
    let picture =
        "[part(0, 'words').dir, part(0, 'disc').title, part(0, 'drawing').textContent.includes('hier <i>'),
        part(0, 'drawing').querySelector('circle[fill=\"#d62828\"]') !== null]";
    assert_eq!(host.value(picture), json!(["rtl", "A abschalten", true, true]));
    host.value("void Object.assign(players[0], { heading: false, text: 'ringside = 1' })");
    host.wait_text(0, "request", "Delete");
    host.value("players[0].state()");
    assert_eq!(
        host.value(shown),
        json!(["", "Play", "key", "", ["Put", "Get", "Delete"], "rgb(250, 249, 246)"])
    );
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_figure_with_a_text_below_it_shows_that_text_once_in_a_player() {
    let fence = "#:player bare at=end\nringside = 1\nstep = [{ put = { key = 'x', value = 'neu' }, say = 'Geschrieben.' }]";
    let (request, _) = Request::of_file(fence.as_bytes()).unwrap();
    let svg = request.svg(&mut Recording::open(ScenarioFile::parse(fence).unwrap(), Vec::new())).unwrap();
    assert!(svg.contains(">Geschrieben.</text>"));
    let host = Host::uncached(&super::scripted(""));
    let url = format!("URL.createObjectURL(new Blob([{}], {{ type: 'image/svg+xml' }}))", json!(svg));
    host.value(&format!("document.body.append(Object.assign(document.createElement('ringside-player'), {{ bare: true, figure: {url} }}))"));
    host.wait_text(0, "words", "Geschrieben.");
    let drawn = "[...part(0, 'drawing').querySelectorAll('text')].filter((it) => it.getBoundingClientRect().width).map((it) => it.textContent)";
    let drawn = host.value(drawn).to_string();
    assert!(drawn.contains("neu") && !drawn.contains("Geschrieben"), "{drawn}");
    assert_eq!(host.wasm(), 0);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lesson_without_an_introduction_opens_on_its_question() {
    let host = Host::with_script(
        r#"<pre><code class="language-ringside">#:player controls=lesson
ringside = 1
words = { "Step {n} of {count}" = "Schritt {n}/{count}", "Right." = "Richtig." }
lesson.stop = [{ at = "5ms", question = "Wirklich?", choices = ["Ja", "Nein"], answer = 1, because = "Darum." }]
</code></pre>"#,
    );
    host.wait_text(0, "step", "Wirklich?");
    host.wait_text(0, "place", "Schritt 1/1");
    host.page.button("Ja").click();
    host.wait_text(0, "step", "Richtig. Darum.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_hides_details_and_chooses_the_member_of_the_gossip_view() {
    let fence = "#:player view=ring at=end hide=positions,tally duration=8s
ringside = 1
ring = { tokens = { A = 17, B = 50, C = 83 }, keys = { k = 5 } }
until = '5s'
step = [{ put = { key = 'k', value = 'v' } }]";
    let host = Host::with_script(&format!("<pre><code class=\"language-ringside\">{fence}</code></pre>"));
    host.wait_ready(1);
    let texts = host
        .value("[...part(0, 'drawing').querySelectorAll('text')].map((it) => it.textContent)")
        .to_string();
    assert!(texts.contains("\"k\"") && !texts.contains("83") && !texts.contains("W = 2"), "{texts}");
    host.value("void Object.assign(players[0], { view: 'gossip', node: 'B' })");
    host.wait_text(0, "drawing", "Suspicion of B");
    host.page.assert_no_errors();
}
