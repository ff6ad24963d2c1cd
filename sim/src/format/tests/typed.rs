//! Files as people, editors and chats write them: read as they were meant, or refused with the cause.

use super::meaning::{acts, good};
use super::mistakes::wrong;
use crate::model::scenario::Scenario;
use crate::model::scenario::ScenarioFile;
use crate::support::spelling::ScenarioError;

const FILE: &str = "ringside = 1\ntitle = \"Ä 🛒\"\nabout = \"\"\"\nTwo\nlines\"\"\"\n[[step]]\nat = \"10ms\"\nget = { key = \"k\" }\n";

fn read(bytes: &[u8]) -> Result<Scenario, ScenarioError> {
    ScenarioFile::from_bytes(bytes).map(|file| file.scenario().clone())
}

fn utf16(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(order).collect()
}

#[test]
fn every_encoding_and_every_end_of_a_line_is_the_same_scenario() {
    let plain = Scenario::parse(FILE).unwrap();
    let marked = format!("\u{feff}{FILE}");
    for (name, bytes) in [
        ("UTF-8 with a mark", marked.clone().into_bytes()),
        ("UTF-16, little end first", utf16(&marked, u16::to_le_bytes)),
        ("UTF-16, big end first", utf16(&marked, u16::to_be_bytes)),
        ("lines of Windows", FILE.replace('\n', "\r\n").into_bytes()),
        ("lines of old Macs", FILE.replace('\n', "\r").into_bytes()),
        ("a code fence", format!("\n ```toml\n{FILE}```\n\n").into_bytes()),
        ("of tildes", format!("~~~\r\n{FILE}~~~").into_bytes()),
        ("that is not closed", format!("```\n{FILE}").into_bytes()),
    ] {
        assert_eq!(read(&bytes).as_ref(), Ok(&plain), "{name}");
    }
}

#[test]
fn a_mistake_has_its_place_in_the_file_as_it_is() {
    let wrong = "ringside = 1\ntitel = \"x\"\n";
    let place = |bytes: &[u8]| read(bytes).unwrap_err().place;
    for bytes in [
        format!("\u{feff}{wrong}").into_bytes(),
        wrong.replace('\n', "\r\n").into_bytes(),
        wrong.replace('\n', "\r").into_bytes(),
        utf16(&format!("\u{feff}{wrong}"), u16::to_le_bytes),
    ] {
        assert_eq!(place(&bytes), Some((2, 1)));
    }
    assert_eq!(place(format!("\n```toml\n{wrong}```\n").as_bytes()), Some((4, 1)));
    assert_eq!(place("\u{feff}titel = \"x\"".as_bytes()), Some((1, 1)), "a mark is no column");
}

#[test]
fn invalid_bytes_and_nuls_are_refused_at_their_place() {
    let marked = utf16(&format!("\u{feff}{FILE}"), u16::to_le_bytes);
    for (bytes, place, fault) in [
        (utf16(FILE, u16::to_le_bytes), (1, 2), "a NUL"),
        (utf16(FILE, u16::to_be_bytes), (1, 1), "a NUL"),
        (b"\xff\xfe\0\0r\0\0\0".to_vec(), (1, 1), "a NUL"),
        (b"ringside = 1\n# \0".to_vec(), (2, 3), "a NUL"),
        (marked[..43].to_vec(), (2, 8), "bytes that are not UTF-16"),
        (vec![0xff, 0xfe, b'a', 0, 0, 0xd8], (1, 2), "bytes that are not UTF-16"),
        (b"# \xef\xbf\xbd\r\n\r# K\xe4se".to_vec(), (3, 4), "bytes that are not UTF-8"),
        (b"\xef\xbb\xbf# \xe4".to_vec(), (1, 3), "bytes that are not UTF-8"),
    ] {
        let error = read(&bytes).unwrap_err();
        assert_eq!(error.place, Some(place), "{error}");
        assert!(
            error.message.contains(fault) && error.message.ends_with("save the file as UTF-8"),
            "{error}"
        );
    }
}

#[test]
fn the_cause_is_named_where_another_program_changed_the_text() {
    for (marked, part) in [
        ("ringside = 1\ntitle = ‸“x”", "“ is a curly quote"),
        ("ringside = 1\ntitle = \"x‸”\nseed = 1", "” is a curly quote"),
        ("ringside = 1\ntitle = ‸‘x’", "write \""),
        ("ringside = 1\ntitle‸\u{a0}= \"x\"", "a no-break space stands here"),
        ("ringside = 1\n‸\u{2009}seed = 1", "(U+2009); write an ordinary one"),
        ("ringside = 1\n‸\u{200b}seed = 1", "an invisible character stands here (U+200B)"),
        ("‸<!DOCTYPE html>\n<html>", "this is a web page (HTML)"),
        ("```\nringside = 1\n‸```\nThat was it.", "a Markdown code fence"),
        ("# Puts\nOne ‸put:\n```ringside\nringside = 2\n```", "this is a Markdown document"),
        ("ringside = 2\ndata = { ‸user:1042 = 'Alice' }", "write \"user:1042\""),
        ("ringside = 2\ndata.‸größe='L'", "write \"größe\""),
        ("ringside = 2\nstep = [{ ‸recover = 'C' }]", "did you mean \"restart\"?"),
        // Such characters in strings and comments are no mistake.
        ("ringside = 1 # “so”\ntitle = \"“a”\u{a0}b\"\nabout = '''“'''\nseed = ‸x", "this is not TOML"),
        ("ringside = 1\nseed = ‸x\ntitle = “x”", "this is not TOML"),
    ] {
        wrong(marked, part);
    }
    let kept = good("title = \"“a”\u{a0}b\"").title;
    assert_eq!(kept, "“a”\u{a0}b", "a text stays as it was typed");
}

#[test]
fn capitals_and_spaces_make_no_difference() {
    let usual = "[cluster]\nn = 3\nr = 1\nw = 3\nread_repair = \"off\"\nfailure_detector = \"timeout 500ms\"\ngossip = \"2s\"\n\
         tombstones = \"all-replicas\"\nversions = \"last-write-wins\"\n[network]\ndelay = \"uniform 1ms 4ms\"\nloss = \"5%\"\n\
         [[step]]\nat = \"10ms\"\nput = { key = \"K\", value = \" V \", context = \"none\" }\n\
         [[step]]\nat = \"20ms\"\nhold = { kind = \"write-ack\" }\n[[expect]]\nclaim = \"fresh-reads\"\nverdict = \"holds\"";
    let typed = "[Cluster]\nN = 3\nR = 1\nW = 3\nRead-Repair = \"Off\"\nfailure_detector = \"Timeout 500 ms\"\ngossip = \"2 S\"\n\
         tombstones = \"All replicas\"\nversions = \"Last write wins\"\n[Network]\ndelay = \"1 ms to 4 ms\"\nloss = \"5 %\"\n\
         [[Step]]\nAt = \"10 ms\"\nPut = { Key = \"K\", value = \" V \", context = \"None\" }\n\
         [[Step]]\nat = \"20 ms\"\nhold = { kind = \"Write ack\" }\n[[Expect]]\nclaim = \"Fresh reads\"\nverdict = \"Holds\"";
    assert_eq!(good(typed), good(usual));
    for (delay, same) in [
        ("uniform 1 ms 4 ms", "uniform 1ms 4ms"),
        ("Uniform 1 ms to 4\u{a0}ms", "uniform 1ms 4ms"),
        ("Pareto 1 ms 1.5", "pareto 1ms 1.5"),
        ("about 5 ms", "exponential 5ms"),
        ("LNKD-SSD", "lnkd-ssd"),
    ] {
        let network = |delay| good(&format!("network.delay = \"{delay}\"")).setup.network;
        assert_eq!(network(delay), network(same), "{delay}");
    }
    wrong("ringside = 1\n[cluster]\nr = 1\n‸R = 2", "\"R\" is \"r\" in another spelling");
    wrong("ringside = 1\n[cluster]\nzones = { ‸a = \"eu\" }", "\"zones\" names \"a\", which is not a node");
}

#[test]
fn a_place_without_a_key_is_on_the_walk_of_the_operation_s_own() {
    let step = "[[step]]\nat = \"1ms\"\n";
    let put =
        |via: &str| acts(&format!("{step}put = {{ key = \"cart\", value = \"milk\", via = \"{via}\" }}"));
    assert_eq!(put("#2"), put("cart#2"));
    assert_ne!(put("#2"), put("#1"));
    let elsewhere = format!("ringside = 1\n{step}crash = ‸\"#2\"");
    wrong(&elsewhere, "\"#2\" names a place but no key: write the key before the #, such as \"cart#2\"");
}

#[test]
fn a_top_level_key_below_a_table_is_told_where_it_belongs() {
    for line in ["until = '60s'", "title = 'A crash'", "filler = 9", "data = { k = 'v' }"] {
        let table = "[ring]\ntokens = { A = 10, B = 50, C = 90 }";
        let error = ScenarioFile::parse(&format!("ringside = 2\n{table}\n{line}")).unwrap_err();
        assert!(error.message.contains("above the first [table]"), "{error}");
        assert!(ScenarioFile::parse(&format!("ringside = 2\n{line}\n{table}")).is_ok(), "{line}");
    }
}

#[test]
fn a_top_level_key_inside_an_action_is_taken_for_the_key_that_it_means_there() {
    for (text, hint) in [
        ("[[step]]\nput = { key = 'k', data = 'v' }", "did you mean \"value\"?"),
        ("[[step]]\nput.key = 'k'\nput.data = 'v'", "did you mean \"value\"?"),
        ("[[step]]\nworkload = { rate = 5, until = '9s' }", "did you mean \"for\"?"),
        ("[[step]]\n[step.workload]\nrate = 5\nfor = '1s'\nuntil = '9s'", "at the top of the file"),
        ("[[step]]\ncrash = 'A'\nuntil = '9s'", "at the top of the file"),
        ("cluster = { until = '9s' }", "at the top of the file"),
    ] {
        let error = ScenarioFile::parse(&format!("ringside = 2\n{text}")).unwrap_err();
        assert!(error.message.contains(hint), "{text}: {error}");
    }
}
