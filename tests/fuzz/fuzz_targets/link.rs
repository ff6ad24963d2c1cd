//! A link is rejected, or it runs. Mutations almost never pass the checksum, so an input is read both as a link and as
//! the payload of one with a correct checksum.
#![no_main]

use std::hash::Hasher;

use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use ringside_core::hash::Fingerprint;
use ringside_fuzz::{run, seed, without_prose};
use ringside_sim::scenario::builtins;
use ringside_sim::share::link::FileLink;
use ringside_sim::{Recording, ScenarioFile};

const CHECKSUM_BYTES: usize = 4;

libfuzzer_sys::fuzz_target!(init: seed("link", seeds()), |bytes: &[u8]| check(bytes));

fn check(bytes: &[u8]) {
    for text in [&*String::from_utf8_lossy(bytes), &with_checksum(bytes)] {
        if let Ok(link) = FileLink::parse(text) {
            assert_eq!(FileLink::parse(&link.to_text()).as_ref(), Ok(&link), "a shared link opens");
            run(link.file, link.acts);
        }
    }
}

fn with_checksum(payload: &[u8]) -> String {
    let mut hasher = Fingerprint::default();
    hasher.write(payload);
    format!("#v1.p.{}", BASE64.encode([payload, &hasher.finish().to_le_bytes()[..CHECKSUM_BYTES]].concat()))
}

fn payload(link: &FileLink) -> Vec<u8> {
    let text = link.to_text();
    let (header, encoded) = text.rsplit_once('.').expect("a link has a header");
    let mut bytes = BASE64.decode(encoded).expect("a link is base64");
    if header == "#v1.d" {
        bytes = miniz_oxide::inflate::decompress_to_vec(&bytes).expect("codec d is deflate");
    }
    bytes.truncate(bytes.len() - CHECKSUM_BYTES);
    assert_eq!(FileLink::parse(&with_checksum(&bytes)).as_ref(), Ok(link), "inputs get past the checksum");
    bytes
}

/// Each built-in scenario by name, whole, without prose, and with its steps as manual actions.
fn seeds() -> impl Iterator<Item = Vec<u8>> {
    builtins().flat_map(|(_, text)| {
        let file = ScenarioFile::parse(text).expect("a built-in scenario is valid");
        let (bare, named) = (FileLink::to(without_prose(&file)), FileLink::to(file));
        let mut whole = named.clone();
        whole.name = None;
        let links = [&named, &whole, &bare, &manual(&bare.file)];
        links.map(payload).into_iter().chain([named.to_text().into_bytes()])
    })
}

/// A link whose manual actions are those of the first steps that are possible at the start of a run.
fn manual(original: &ScenarioFile) -> FileLink {
    let mut recording = Recording::open(original.setup().clone().into(), Vec::new());
    for step in original.scenario().steps.iter().take(8) {
        if let Ok(branch) = recording.branch(recording.len(), recording.ended(), step.act.clone()) {
            recording = branch;
        }
    }
    FileLink::to_run(None, &recording, None)
}
