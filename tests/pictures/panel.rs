//! Stories in which the ring or its panel could be misread, with what their figures must and must not say.

use super::kinds::{assert_has, complete, figure_of, says};

const LONG_NAMES: &str = "ring.tokens = { kv-use1-01 = 5, kv-use1-02 = 21, kv-use1-03 = 38, kv-use1-04 = 55, kv-use1-05 = 71, kv-use1-06 = 88 }";

fn ring(story: &str, width: &str) -> String {
    figure_of(&format!("#:player view=ring at=end\n{}", complete(story)), width)
}

#[test]
fn siblings_replace_a_fresh_verdict_but_not_a_stale_one() {
    let file = "RING\ncluster = { quorum = 'strict', hinted_handoff = false, anti_entropy = 'off', r = 1, w = 1 }
        step = [{ put = { key = 'cart', value = 'tea', client = 'a' } }, { put = { key = 'cart', value = 'jam', client = 'b' } },
                { get = { key = 'cart', via = 'C' } }]";
    says(
        "view=ring at=end",
        file,
        &["|2 siblings|", "|tea|[A:1]|", "|jam|[] + A:2|", "!Fresh", "!overlap at"],
    );
    says("view=ring at=end hide=vectors", file, &["|2 siblings|", "!A:"]);
    let missed = "{ drop = { kind = 'write', to = 'C' } }, { put = { key = 'cart', value = 'rice', client = 'c' } }, { get";
    says("view=ring at=end", &file.replace("{ get", missed), &["✕ Stale read", "|jam|[] + A:2|", "![A:2]"]);
}

#[test]
fn a_cross_has_its_cause_and_a_fallback_its_replica_at_any_width() {
    let file = "RING\nuntil = '2s'\nstep = [{ partition = [['C']] }, { put = { key = 'cart', value = 'tea', via = 'C' } }]";
    for width in ["358", "688"] {
        assert_has(&ring(file, width), &["|A|cut off|B|cut off|", "|D|for A|cut off|E|for B|cut off|"]);
    }
}

#[test]
fn the_words_of_the_panel_are_labels() {
    let words = "words = { 'Fresh read' = 'Aktuell', '{keys} skipped' = '{keys} übersprungen', 'keeps {n}' = 'behält {n}' }";
    for (step, word) in
        [("get.key = 'cart'", "|Aktuell|"), ("repair = 'A'", "übersprungen"), ("join = 'F'", "behält")]
    {
        let file = format!(
            "RING\nfiller = 9\n{words}\nstep = [{{ put = {{ key = 'cart', value = 'tea' }} }}, {{ {step} }}]"
        );
        says("view=ring at=end", &file, &[word]);
    }
}

#[test]
fn an_answer_gets_its_room_before_its_request() {
    let file = "ring = { tokens = { db-0 = 8, db-1 = 28, db-2 = 48, db-3 = 68, db-4 = 88 }, keys.'booking:40417' = 2 }
        cluster.anti_entropy = 'off'
        step = [{ put = { key = 'booking:40417', value = 'confirmed', client = 'shop' } },
                { get = { key = 'booking:40417', client = 'portal', via = 'db-1' } }]";
    assert_has(&ring(file, "358"), &["!…"]);
}

#[test]
fn keys_name_their_nodes_in_one_way() {
    let file = format!(
        "{LONG_NAMES}\nring.keys = {{ 'cart:u-48213' = 13, 'session:9f3ac1' = 47, 'profile:u-1177' = 80 }}"
    );
    assert_has(&ring(&file, "688"), &["|on k02/k03/k04|", "|on k06/k01/k02|", "!|on kv-"]);
    assert_eq!(ring(&file, "358").matches("|on k").count(), 3);
}

#[test]
fn a_value_is_shortened_alike_at_every_node() {
    let file = format!(
        "{LONG_NAMES}\nring.keys.'session:9f3ac1' = 13\nuntil = '2s'
         step = [{{ crash = 'kv-use1-03' }}, {{ put = {{ key = 'session:9f3ac1', value = 'expires=14:30Z', client = 'checkout-api' }} }}]"
    );
    let figure = figure_of(&format!("#:player view=ring\n{}", complete(&file)), "688");
    let cut: Vec<&str> = figure.split('|').filter(|text| text.ends_with('…')).collect();
    assert_eq!(cut, [cut[0]; 3]);
}

#[test]
fn a_lower_n_does_not_deny_the_copies_that_are_left() {
    let file = "RING\nstep = [{ put = { key = 'cart', value = 'tea' } }, { at = '1s', set = { n = 1, r = 1, w = 1 } }]";
    says("view=ring at=1s", file, &["each key has one owner", "!one copy"]);
}

#[test]
fn a_node_that_has_left_is_not_labelled_as_leaving() {
    let file = complete("RING\nfiller = 9\nstep = [{ leave = 'C' }]");
    let figures =
        (35..55).map(|tenth| figure_of(&format!("#:player view=ring at={}ms\n{file}", tenth * 100), "688"));
    let afterwards: Vec<String> = figures.filter(|figure| figure.contains("C has left")).collect();
    assert!(!afterwards.is_empty() && afterwards.iter().all(|figure| !figure.contains("|leaving|")));
}
