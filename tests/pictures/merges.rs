//! Stories in which the obvious sentence would be false: a verdict about another write, or a repair that does harm.

use ringside_scene::{Selection, View, narrate, why};
use ringside_sim::{Recording, ScenarioFile};

use super::kinds::{complete, says};

const TIMED_OUT_PUT: &str = "RING
    cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', hinted_handoff = false }
    step = [{ put = { key = 'cart', value = 'milk', via = 'A', client = 'Alice' } }, { partition = [['C']] },
            { put = { key = 'cart', value = 'tea', via = 'C', client = 'Alice' } },
            { get = { key = 'cart', via = 'A', client = 'Bob' } }]";

const CONCURRENT_PUTS: &str = "RING
    cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', hinted_handoff = false, versions = 'lww' }
    step = [{ link = { from = 'A', to = 'B', delay = '20ms' } }, { link = { from = 'A', to = 'C', delay = '20ms' } },
            { at = '5ms', put = { key = 'cart', value = 'milk', via = 'A', client = 'Alice' } },
            { at = '7ms', put = { key = 'cart', value = 'tea', via = 'B', client = 'Bob' } },
            { at = '100ms', get = { key = 'cart', via = 'B', client = 'Alice' } }]";

/// A has `old` with the later timestamp, and B and C have `new`. `LAST` stands for the steps that bring them together.
const WRONG_CLOCK: &str = "RING
    cluster = { anti_entropy = 'off', quorum = 'strict', hinted_handoff = false, versions = 'lww', w = 1 }
    step = [{ skew = { node = 'A', by = '9s' } }, { partition = [['A']] },
            { put = { key = 'cart', value = 'old', via = 'A', client = 'Alice' } },
            { put = { key = 'cart', value = 'new', via = 'B', client = 'Alice' } }, { heal = true }, LAST]";
const GET: &str =
    "{ get = { key = 'cart', via = 'B', client = 'Bob', r = 1 } }, { plus = '1s', note = true }";
/// D takes over from C, and copies the range from both A and B.
const REMOVAL: &str = "{ crash = 'C' }, { remove = 'C' }";

const HINTS_ON_BOTH_SIDES: &str = "RING
    cluster = { gossip = 'off', anti_entropy = 'off', versions = 'lww' }
    step = [{ skew = { node = 'B', by = '9s' } }, { partition = [['A', 'E']] },
            { put = { key = 'cart', value = 'tea', via = 'B', client = 'Bob' } },
            { put = { key = 'cart', value = 'milk', via = 'A', client = 'Alice' } }, { heal = true }]";

/// C misses a delete, and returns after the others have collected the tombstone.
const COLLECTED: &str = "RING\ndata.cart = 'Ann'
    cluster = { preset = 'cassandra', hinted_handoff = false, tombstones = '10s' }
    step = [{ crash = 'C' }, { delete = { key = 'cart', via = 'A' } }, { plus = '20s', restart = 'C' }, LAST]";
const REPAIR_AND_GET: &str = "{ plus = '5s', repair = 'C' }, { get = { key = 'cart', via = 'A' } }";

const BOTH_SIDES_WRITE: &str = "RING
    cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', hinted_handoff = false, r = 1, w = 1 }
    step = [{ partition = [['A']] }, { put = { key = 'cart', value = 'milk', via = 'A', client = 'Alice' } },
            { put = { key = 'cart', value = 'tea', via = 'B', client = 'Bob' } },
            { get = { key = 'cart', via = 'B', client = 'Carol' } }]";

/// A put whose writes are slow.
const SLOW_PUT: &str = "RING
    cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', r = 1, w = 1 }
    step = [{ link = { from = 'A', to = 'B', delay = '20ms' } }, { link = { from = 'A', to = 'C', delay = '40ms' } },
            { at = '5ms', put = { key = 'cart', value = 'milk', via = 'A' } }, LAST]";

/// These stories as whole files, so that the rules check all their statements too.
pub(crate) fn files() -> Vec<String> {
    let stories = [
        TIMED_OUT_PUT,
        CONCURRENT_PUTS,
        HINTS_ON_BOTH_SIDES,
        BOTH_SIDES_WRITE,
        &SLOW_PUT.replace("LAST", "{ after = 'op1', get = { key = 'cart', via = 'C' } }"),
        &SLOW_PUT
            .replace("w = 1", "w = 2")
            .replace("LAST", "{ at = '7ms', get = { key = 'cart', via = 'A' } }"),
        &WRONG_CLOCK.replace("LAST", GET),
        &WRONG_CLOCK.replace("LAST", "{ repair = 'B' }"),
        &WRONG_CLOCK.replace("LAST", REMOVAL),
        &COLLECTED.replace("LAST", REPAIR_AND_GET),
        &COLLECTED.replace("LAST", "{ plus = '5s', get = { key = 'cart', via = 'A', r = 1 } }"),
    ];
    stories.map(complete).into()
}

fn at_the_end<T>(story: &str, look: impl FnOnce(&View<'_>) -> T) -> T {
    let mut run = Recording::open(ScenarioFile::parse(&complete(story)).expect("it is valid"), Vec::new());
    run.run_story(4_000);
    let (position, selection) = (run.len(), &Selection::default());
    let now = run.trace().time_of(position);
    look(&View { recording: &run, snapshot: &run.snapshot(position), position, now, selection })
}

/// *Why?* for the last request.
fn why(story: &str) -> String {
    at_the_end(story, |view| why::answer(view, view.op().expect("there is a request")).join(" "))
}

#[test]
fn why_says_that_a_coordinator_could_not_know_of_an_unreachable_fallback() {
    let story = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { k = 99 } }
        step = [{ partition = [['C', 'D']] }, { put = { key = 'k', value = 'v', via = 'A' } }]";
    let sentence = "A did not know yet that D was unreachable, and chose it as the fallback for C.";
    assert!(why(story).contains(sentence), "{}", why(story));
    assert!(!why(&story.replace(", 'D']", "]")).contains("did not know"));
}

#[test]
fn why_says_what_changes_after_a_get_has_timed_out() {
    let story = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { k = 99 } }
        step = [{ crash = 'B' }, { crash = 'C' }, { get = { key = 'k', via = 'A' } }]";
    let sentences =
        "A still believed B and C to be up, so it asked no fallback. After this timeout it avoids B and C.";
    assert!(why(story).contains(sentences), "{}", why(story));
}

/// The lines of the event log.
fn log(story: &str) -> String {
    at_the_end(story, |view| (1..=view.position).map(|at| narrate::line(view, at) + "\n").collect())
}

#[test]
fn the_verdict_and_the_drawing_are_about_the_same_put() {
    let overlap = "the quorums overlap at A and B";
    says("view=overlap at=end", TIMED_OUT_PUT, &[overlap, "Alice puts milk → ok", "in both", "!puts tea"]);
    says("view=ring at=end", TIMED_OUT_PUT, &["overlap at A and B|", "put milk|W = 2|", "!put tea"]);
    let returned = TIMED_OUT_PUT.replace("via = 'A', client = 'Bob'", "via = 'C', r = 1");
    says(
        "view=overlap at=end",
        &returned,
        &["the put timed out, but took effect", "Alice puts tea", "!overlap at"],
    );
}

#[test]
fn a_fresh_read_names_the_write_that_displaced_the_drawn_one() {
    for view in ["view=overlap at=end", "view=ring at=end"] {
        says(view, CONCURRENT_PUTS, &["tea displaced milk", "!overlap at"]);
    }
    let words = why(CONCURRENT_PUTS);
    assert!(words.contains("milk was acknowledged, but a concurrent write displaced it"), "{words}");
    assert!(log(CONCURRENT_PUTS).contains("B discards cart = milk"));
}

#[test]
fn a_read_repair_that_destroys_a_write_says_so() {
    let story = WRONG_CLOCK.replace("LAST", GET);
    let told = "Read repair discarded new at B and C: old has a later timestamp. Although acknowledged, new is lost.";
    says("view=ring at=end", &story, &[told, "after read repair, new is lost", "!updated", "!repaired"]);
    assert!(
        log(&story).contains("Read repair discarded new at C") && !log(&story).contains("C is repaired.")
    );
    says("view=ring at=end", &story.replace("9s", "0s"), &["Read repair updated A.", "!discarded", "!lost"]);
}

#[test]
fn a_handoff_that_destroys_a_write_says_so_and_shows_both_puts() {
    let told = "Hinted handoff discarded milk at A: tea has a later timestamp.";
    says("view=ring at=end", HINTS_ON_BOTH_SIDES, &[told, "milk is lost|", "!it missed"]);
    says(
        "view=spacetime at=end",
        HINTS_ON_BOTH_SIDES,
        &["put cart = tea", "put cart = milk", "hinted handoff"],
    );
}

#[test]
fn anti_entropy_and_transfers_that_destroy_a_write_say_so() {
    says(
        "view=merkle at=end",
        &WRONG_CLOCK.replace("LAST", "{ repair = 'B' }"),
        &["Anti-entropy discarded new at"],
    );
    says("view=rebalancing", &WRONG_CLOCK.replace("LAST", REMOVAL), &["A range transfer discarded new at"]);
}

#[test]
fn deleted_data_that_comes_back_is_blamed_on_the_collection() {
    let story = COLLECTED.replace("LAST", REPAIR_AND_GET);
    says(
        "view=ring at=end",
        &story,
        &["✕ Deleted data came back", "|the tombstone was collected", "!did not keep"],
    );
    says("view=merkle", &story, &["Anti-entropy brought the deleted Ann back to"]);
    let words = why(&story);
    assert!(
        words.contains("A purges cart") && words.contains("since the tombstone was collected."),
        "{words}"
    );
    let read = COLLECTED.replace("LAST", "{ plus = '5s', get = { key = 'cart', via = 'A', r = 'all' } }");
    says("view=ring at=end", &read, &["Read repair brought the deleted Ann back to A and B."]);
}

#[test]
fn why_names_a_missed_write_exactly_if_the_get_is_stale() {
    let words = why(BOTH_SIDES_WRITE);
    assert!(
        words.starts_with("The put of milk was acknowledged at") && words.contains("only on A"),
        "{words}"
    );
    let words = why(&COLLECTED.replace("LAST", "{ get = { key = 'cart', via = 'A', r = 1 } }"));
    assert!(words.contains("None of the nodes") && !words.contains("acknowledged"), "{words}");
}
