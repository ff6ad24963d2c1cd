//! Long names and values in narrow figures: a short form keeps what differs, and a get's replies show who counted.

use std::collections::BTreeSet;

use super::kinds::assert_has;
use super::outcomes::drawn;
use super::reading::shows;

const RING: &str = "ringside = 2\nring.keys.session = 2
    ring.tokens = { sess-euw1-a = 10, sess-euw1-b = 30, sess-use1-a = 50, sess-euw1-c = 70, sess-use1-b = 90 }";

#[test]
fn a_shortened_value_has_one_spelling_at_the_nodes_with_the_word_that_differs() {
    let mut shortened = 0;
    for (pattern, old, new) in [
        ("user=alice;role=*", "viewer", "admin"),
        ("*@mail.example.org/inbox", "ada", "grace"),
        ("id=7;state=*;region=west", "open", "paid"),
    ] {
        let [before, after] = [old, new].map(|word| pattern.replace('*', word));
        for (down, size) in ["euw1-b", "use1-a", "use1-b"]
            .into_iter()
            .flat_map(|it| ["343", "480", "720"].map(|size| (it, size)))
        {
            let file = format!(
                "{RING}\ndata.session = '{before}'
                step = [{{ crash = 'sess-{down}' }}, {{ put = {{ key = 'session', value = '{after}', via = 'sess-euw1-a' }} }}]"
            );
            let texts = drawn("view=ring", &file, size);
            for (value, word) in [(&before, old), (&after, new)] {
                let cuts: BTreeSet<&str> =
                    texts.split(' ').filter(|it| it.contains('…') && shows(it, value)).collect();
                assert!(cuts.len() <= 1 && cuts.iter().all(|cut| cut.contains(word)), "{texts}");
                shortened += cuts.len();
            }
            assert_has(&texts, &["! euw1-a sess-euw1-a", "! use1-b sess-use1-b"]);
        }
    }
    assert!(shortened > 10, "{shortened}");
}

#[test]
fn a_ring_with_whole_names_needs_no_key_to_them() {
    let texts = drawn("view=ring", &format!("{RING}\ncluster.n = 1\ndata.session = 'ada'"), "343");
    assert_eq!(texts.matches("use1-b").count(), 1, "{texts}");
}

#[test]
fn a_list_of_replies_has_the_quorum_and_marks_a_late_one() {
    let value = "user=alice;role=admin";
    let file = format!(
        "{RING}\nstep = [{{ slow = {{ node = 'sess-use1-a', factor = 40 }} }},
        {{ put = {{ key = 'session', value = '{value}', client = 'web-frontend', via = 'sess-euw1-a' }} }},
        {{ get = {{ key = 'session', client = 'mobile-api', via = 'sess-euw1-b' }} }}]"
    );
    let texts = drawn("view=sequence", &file, "343").replace(value, "v");
    assert_has(&texts, &["sess-euw1-a: v", "sess-euw1-b: v", "sess-use1-a: v late"]);
    assert_eq!(texts.matches("v late").count(), 1, "{texts}");
}

#[test]
fn compared_charts_have_the_same_axes() {
    let file = "ringside = 2\ncluster.w = 1\nnetwork.delay = 'lnkd-disk'
        step = [{ workload = { clients = 1, rate = 100, keys = 1, reads = '50%', for = '500ms' } }, { at = '1s', note = true }]";
    let texts = drawn("view=charts at=end versus=\"w=3\"", file, "1200x500");
    let axes: Vec<&str> =
        texts.split("Puts answered").skip(1).filter_map(|it| it.split("Gets").next()).collect();
    assert!(matches!(axes[..], [left, right] if left == right), "{texts}");
}
