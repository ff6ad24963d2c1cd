//! Pastes whose addresses or host IDs are masked.

use super::read_rows;
use crate::import::Import;

/// Rows with masked addresses, each from its status and a digit that its host ID repeats.
fn masked(rows: &[(&str, char)]) -> String {
    let row = |(code, digit): &(&str, char)| {
        let id = "########-####-####-####-############".replace('#', &digit.to_string());
        format!("{code}  x.x.x.x  2 GiB  16  ?  {id}  r1\n")
    };
    rows.iter().map(row).collect()
}

#[test]
fn a_masked_table_that_was_pasted_twice_is_refused() {
    let text = masked(&[("UN", 'a'), ("UN", 'b'), ("UN", 'c'), ("DN", 'a'), ("UN", 'B')]);
    let error = Import::read(format!("Datacenter: east\n{text}").as_bytes(), None).unwrap_err();
    assert_eq!(error.place, Some((5, 1)));
    assert!(error.message.contains("line 2") && error.message.contains("keep one output"), "{error}");
}

#[test]
fn other_repeats_of_host_ids_are_imported() {
    let twice = masked(&[("UN", 'a'), ("UN", 'b'), ("UN", 'a'), ("UN", 'b')]);
    let log_prefix = |line| format!("{} UN  x.x.x.x  2 GiB  16  ?  <id>  r1\n", uuid_in(line));
    for (text, nodes) in [
        (masked(&[("UN", '0'); 4]), 4),
        (masked(&[("DN", 'a'), ("DN", 'b'), ("UJ", 'a'), ("UJ", 'b')]), 2),
        (masked(&[("UJ", 'a'), ("UN", 'b'), ("DN", 'a'), ("UN", 'b')]), 3),
        (twice.replace("-aaaa-", "-xxxx-"), 4),
        (twice.replace("-aaaaaaaaaaaa", ""), 4),
        (twice.lines().map(log_prefix).collect(), 4),
    ] {
        assert_eq!(read_rows(&text).file.setup().names.len(), nodes, "{text}");
    }
}

fn uuid_in(line: &str) -> &str {
    line.split(' ').find(|word| word.contains('-')).expect("the row has a host ID")
}

#[test]
fn a_mask_of_several_words_that_is_taken_for_the_rack_gets_a_warning() {
    let warnings = |ends: [&str; 2]| {
        read_rows(&ends.map(|end| format!("UN  x.x.x.x  2 GiB  16  ?  {end}\n")).concat()).warnings.concat()
    };
    for ends in [
        ["<host id>  r1", "<host id>  r2"],
        ["[id 1] r1", "[id 2] r1"],
        ["HOST ID  r1", "HOST ID  r2"],
        ["0a0a0a0a-01  r1", "(id removed)  r2"],
    ] {
        assert!(warnings(ends).contains("masked host ID"), "{ends:?}");
    }
    for ends in [
        ["<id>  r1", "<id>  r2  this one"],
        ["<id>  Zone A", "<id>  Zone B"],
        ["<id>  <rack>", "<id>  <rack>"],
        ["<id>  r1  pod=a", "<id>  r1  pod=a"],
        ["<id>  r1  0.90", "<id>  r1  0.80"],
        ["0a0a0a0a-01  r1  old", "0a0a0a0a-02  r1  new"],
    ] {
        assert_eq!(warnings(ends), "", "{ends:?}");
    }
}
