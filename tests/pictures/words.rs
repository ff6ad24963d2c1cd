//! An author's values and names keep their meaning: in a short form, in a sentence, and on a disc.

use super::dice::Dice;
use super::kinds::{assert_has, figure_of};
use super::reading::shows;

const SIZES: [&str; 3] = ["343", "480", "720"];

/// A get that returns `old`, because its replica has missed the put of `new`.
fn stale_read(view: &str, old: &str, new: &str) -> String {
    format!(
        "#:player view={view}\nringside = 2\ndata.k = '{old}'
        cluster = {{ r = 1, quorum = 'strict', hinted_handoff = false }}
        ring = {{ tokens = {{ A = 10, B = 30, C = 50, D = 70, E = 90 }}, keys.k = 99 }}
        step = [{{ drop = {{ kind = 'write', to = 'C' }} }}, {{ put = {{ key = 'k', value = '{new}' }} }},
                {{ get = {{ key = 'k', via = 'C' }} }}]"
    )
}

/// The later of two puts has the older timestamp, so a get misses it.
fn skewed_clock(view: &str, winner: &str, loser: &str) -> String {
    format!(
        "#:player view={view}\nringside = 2\ncluster = {{ nodes = 3, versions = 'lww' }}
        step = [{{ skew = {{ node = 'A', by = '2s' }} }}, {{ put = {{ key = 'k', value = '{winner}', via = 'A' }} }},
                {{ plus = '1s', put = {{ key = 'k', value = '{loser}', via = 'B' }} }}, {{ get = {{ key = 'k', via = 'C' }} }}]"
    )
}

#[test]
fn a_short_form_keeps_a_sign_and_a_negation() {
    let figure = |old, new| figure_of(&stale_read("ring", old, new), "640x480");
    assert_has(&figure("account balance: 500", "account balance: -250"), &["…-250|", "!…250"]);
    assert_has(&figure("order 17 is shipped", "order 17 is not paid"), &["not paid|", "!…paid"]);
}

#[test]
fn every_short_form_has_the_first_word_that_differs() {
    let mut shortened = 0;
    for seed in super::chosen_seeds().unwrap_or(0..24) {
        let mut dice = Dice::new(seed);
        let start = dice.pick(&[
            "account balance: ",
            "order 17 of today is ",
            "id=7;region=west;state=",
            "the second of the three parcels that left our warehouse on Monday is ",
        ]);
        let (old, new, word) = dice.pick(&[
            ("500", "-25", "-25"),
            ("25", "-25", "-25"),
            ("-$9", "+$9", "+$9"),
            ("shipped", "not paid", "not"),
            ("paid", "not paid", "not"),
            ("open", "no longer open", "no"),
        ]);
        let end = dice.pick(&["", " since noon", ", says the ledger"]);
        let [old, new] = [old, new].map(|middle| format!("{start}{middle}{end}"));
        let file = stale_read(dice.pick(&["ring", "ring", "sequence", "overlap"]), &old, &new);
        for size in SIZES {
            let figure = figure_of(&file, size);
            // A form that could be the old value is that value's, so the new one must not be left without any.
            let is_of_new = |text: &&str| text.contains('…') && shows(text, &new) && !shows(text, &old);
            for cut in figure.split('|').filter(is_of_new) {
                assert!(cut.contains(word), "{cut} for {new} beside {old}, at {size}: {figure}");
                shortened += 1;
            }
            let is_of_both = |text: &&str| text.contains('…') && shows(text, &new) && shows(text, &old);
            let mut unclear = figure.split('|').filter(is_of_both);
            assert!(
                unclear.all(|cut| cut.contains(old[start.len()..].split([' ', ',']).next().unwrap())),
                "{figure}"
            );
        }
    }
    assert!(shortened > 20, "{shortened}");
}

#[test]
fn a_value_that_reads_as_prose_is_quoted_in_the_caption_the_card_and_the_tally() {
    assert_has(
        &figure_of(&skewed_clock("ring", "on", "off"), "1500x600"),
        &[
            "It missed “off”, since “on” has a later timestamp",
            "|✕ “on”, misses “off”|",
            "|put “off”|",
            "|on|",
        ],
    );
}

#[test]
fn a_number_beside_the_counters_of_a_vector_is_quoted() {
    let figure = figure_of(&stale_read("versions", "jam", "417"), "720");
    assert_has(&figure, &["|“417” is ahead|", "“417” supersedes jam"]);
}

#[test]
fn a_lost_number_is_not_read_as_a_count() {
    let file = "ringside = 2\ncluster = { nodes = 1, n = 1 }\ndata = { a = '1', b = '1', c = '1' }\nstep = [{ wipe = 'A' }]";
    assert_has(&figure_of(file, "688"), &["“1” and 2 more are lost", "!1 and 2 more"]);
}

#[test]
fn a_value_stands_bare_among_words_only_if_it_cannot_be_misread() {
    // No figure has these for another reason.
    const PROSE: [&str; 8] = ["off", "yes", "us", "nobody", "417", "-3.75", "sold out", "try again"];
    const PLAIN: [&str; 5] = ["eggs", "honey", "jam", "v2", "ada@example.org"];
    let mut quoted = 0;
    for seed in super::chosen_seeds().unwrap_or(0..24) {
        let mut dice = Dice::new(seed);
        let (prose, plain) = (dice.pick(&PROSE), dice.pick(&PLAIN));
        let [first, second] = dice.pick(&[[prose, plain], [plain, prose]]);
        let view = dice.pick(&["ring", "sequence", "overlap", "versions"]);
        let file = dice.pick(&[stale_read, skewed_clock])(view, first, second);
        let figure = figure_of(&file, dice.pick(&SIZES));
        assert!(!figure.contains(&format!("“{plain}”")), "{figure}");
        quoted += figure.matches(&format!("“{prose}”")).count();
        for text in figure.split('|') {
            // A value needs no quotes by itself, or where it ends a request after `=`.
            let alone = text.trim_start_matches("✕ ").trim_start_matches("put k = ");
            let is_alone = alone
                .strip_prefix(prose)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with(" @") || rest.starts_with(" ✕"));
            let words = format!(" {text} ").replace(", ", " ").replace(". ", " ");
            assert!(is_alone || !words.contains(&format!(" {prose} ")), "{text}: {figure}");
        }
    }
    assert!(quoted > 20, "{quoted}");
}

#[test]
fn a_short_name_cannot_be_read_as_another_number() {
    for seed in super::chosen_seeds().unwrap_or(0..24) {
        let mut dice = Dice::new(seed);
        let stems = ["larder", "orders", "Inventory", "Oslo-db", "london", "cassandra"];
        let pattern = dice.pick(&["*-0#", "*-node-#", "*-1#", "*0#.example.org"]);
        let pair = [dice.pick(&stems), dice.pick(&stems)];
        let name = |at: usize| pattern.replace('*', pair[at % 2]).replace('#', &(at + 1).to_string());
        let names: Vec<String> = (0..3 + dice.below(5)).map(name).collect();
        let file = format!(
            "#:player view={}\nringside = 2\ncluster.nodes = {names:?}
            step = [{{ put = {{ key = 'k', value = 'tea' }} }}, {{ put = {{ key = 'k', value = 'jam' }} }}]",
            dice.pick(&["ring", "sequence", "versions"])
        );
        let figure = figure_of(&file, "343");
        let is_misread = |word: &&str| {
            word.contains(|letter: char| letter.is_ascii_digit())
                && word.parse::<u32>().is_err()
                && word.replace(['l', 'I', 'o', 'O'], "0").parse::<u32>().is_ok()
        };
        assert_eq!(figure.split(|letter: char| !letter.is_alphanumeric()).find(is_misread), None, "{figure}");
    }
}
