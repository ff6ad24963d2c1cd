//! The `serde` forms of the core. Each line in `serde/` has one value as JSON, a tab, and the same value in postcard, a positional
//! format, as base64. Together the lines have every field and variant that is written.

use base64::prelude::{BASE64_STANDARD, Engine};
use ringside_core::{Answer, Config, Context, Disk, Envelope, Request};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Both forms must give the same value, and that value must be written as both again. So a renamed field fails in JSON, and a
/// reordered variant in postcard.
fn assert_forms<T: Serialize + DeserializeOwned + PartialEq>(lines: &str) {
    assert!(!lines.is_empty());
    for line in lines.lines() {
        let (json, base64) = line.split_once('\t').expect("a line has both forms");
        let bytes = BASE64_STANDARD.decode(base64).expect("the second form is base64");
        let by_name: T = serde_json::from_str(json).unwrap_or_else(|error| panic!("{error}: {json}"));
        let by_position: T = postcard::from_bytes(&bytes).unwrap_or_else(|error| panic!("{error}: {json}"));
        assert!(by_name == by_position, "postcard gives another value than {json}");
        assert_eq!(serde_json::to_string(&by_position).expect("it can be written"), json);
        assert_eq!(postcard::to_allocvec(&by_name).expect("it can be written"), bytes, "{json}");
    }
}

#[test]
fn a_disk_keeps_its_forms() {
    assert_forms::<Disk>(include_str!("serde/disk.txt"));
}

#[test]
fn a_config_keeps_its_forms() {
    assert_forms::<Config>(include_str!("serde/config.txt"));
}

#[test]
fn an_envelope_keeps_its_forms() {
    assert_forms::<Envelope>(include_str!("serde/envelope.txt"));
}

#[test]
fn a_request_keeps_its_forms() {
    assert_forms::<Request>(include_str!("serde/request.txt"));
}

#[test]
fn an_answer_keeps_its_forms() {
    assert_forms::<Answer>(include_str!("serde/answer.txt"));
}

#[test]
fn a_context_keeps_its_forms() {
    assert_forms::<Context>(include_str!("serde/context.txt"));
}
