//! Columns make a row, whatever its markup, and an odd paste gets a warning.

use super::{EFFECTIVE, STATUS, east, read};
use crate::import::Import;

#[test]
fn markup_around_any_cells_of_a_row_changes_nothing() {
    let cells = ["DN", "db6", "1.2 GiB", "32", "?", "0a0a0a0a-06", "r1"];
    let expected = read(&format!("{STATUS}{}", cells.join("  "))).toml;
    for (open, close) in [
        ("<b>", "</b>"),
        ("<span style=\"color: red\">", "</span>"),
        ("**", "**"),
        ("_", "_"),
        ("[u]", "[/u]"),
        ("{color:red}", "{color}"),
    ] {
        for (first, last) in (0..cells.len()).flat_map(|last| (0..=last).map(move |first| (first, last))) {
            let mut row = cells.map(str::to_owned);
            row[first].insert_str(0, open);
            row[last] += close;
            assert_eq!(read(&format!("{STATUS}{}", row.join("  "))).toml, expected, "{row:?}");
        }
    }
    for row in [
        format!("<tr><td>{}</td></tr>", cells.join("</td><td>")),
        cells.join(", "),
        format!("<div>{}</div><div>Thanks</div>", cells.join("  ")),
        cells.join("  ") + "{noformat}",
        cells.join("&nbsp;") + "<br>",
    ] {
        assert_eq!(read(&format!("{STATUS}{row}")).toml, expected, "{row}");
    }
}

#[test]
fn a_sentence_with_a_status_and_numbers_is_prose_wherever_it_stands() {
    for sentence in [
        "It is still DN with 415 GB, 3 days after the reboot.",
        "five nodes are UN, and every machine has 64 GB of RAM.",
        "That leaves us about 2 GB, 10% of the disk",
        "The one that is DN has the ID 0a0a0a0a-02",
        "10:11:12 INFO compacted 12 GiB 40%",
    ] {
        for text in
            [format!("{sentence}\n{STATUS}"), format!("{STATUS}{sentence}"), format!("{STATUS}\n{sentence}")]
        {
            assert_eq!(read(&text).toml, read(STATUS).toml, "{text}");
        }
    }
}

#[test]
fn a_wrapped_table_is_refused_with_empty_lines_too() {
    let wrapped = STATUS.replace("Rack", "\nRack").replace(" r", "\nr").replace('\n', "\n\n");
    assert!(Import::read(wrapped.as_bytes(), None).unwrap_err().message.contains("has no rack"));
}

#[test]
fn an_odd_paste_gets_a_warning() {
    for (rows, warning) in [
        (["UN 8 100.0% r1", "UN 8 50.0% r2"], "adds up to 150 %"),
        (["UN 8 50.0% r1", "DN 8 50.0% r1!!"], "\"r1\" and \"r1!!\" count as two racks"),
        (["UN 8 50.0% ****", "UN 8 50.0% ****"], "no rack names were found"),
    ] {
        let Import { warnings, file, .. } = read(&east(EFFECTIVE, &rows));
        assert!(matches!(&warnings[..], [only] if only.contains(warning)), "{warnings:?}");
        assert!(file.scenario().about.contains(warning));
    }
    let planned = east(EFFECTIVE, &["UN 8 50.0% r1", "UN 8 50.0% r2"]) + &super::keyspace("a", "'east': 2");
    assert!(read(&planned).warnings.concat().contains("factor 1, but 2 is used"));
    assert_eq!(read(STATUS).warnings, [""; 0]);
}

#[test]
fn a_host_name_without_its_status_or_its_columns_is_refused() {
    for row in ["db6  1 GiB  32  ?  <id>  r1", "\nDN  db6"] {
        let error = Import::read(format!("{STATUS}{row}").as_bytes(), None).unwrap_err();
        assert!(error.message.starts_with("the row of \"db6\""), "{error}");
    }
}

#[test]
fn a_factor_below_the_effective_ownership_gets_a_warning() {
    let text = east(EFFECTIVE, &["UN 8 100.0% r1"; 3]);
    let warnings =
        |factor: &str| Import::read(text.as_bytes(), factor.parse().ok()).unwrap().warnings.concat();
    assert!(warnings("2").contains("factor 3, but 2 is used"));
    assert_eq!(warnings("3"), "");
}

#[test]
fn a_second_table_without_a_name_is_refused() {
    let header = "--  Address  Load  Effective-Ownership  VNodes  Rack";
    let table = |name| format!("DC: {name}\n{header}\nUN  {name}1  2 GiB  100.0%  16  r1\n");
    let text = table("east") + &table("west");
    let unnamed = text.replace("DC: east", "Datacenter: datacenter1").replace("DC: west", "Datacenter:");
    for (text, line) in [(&text, 5), (&unnamed, 4)] {
        let error = Import::read(text.as_bytes(), None).unwrap_err();
        assert!(
            error.place == Some((line, 1)) && error.message.contains("write \"Datacenter: NAME\""),
            "{error}"
        );
    }
    assert_eq!(read(&text.replace("DC:", "Datacenter:")).warnings, [""; 0]);
    assert_eq!(read(&(table("east") + header)).warnings, [""; 0]);
}

#[test]
fn a_negative_load_is_a_load() {
    for load in ["-3.20 GB", "-3.20GB", "-980 bytes", "-980"] {
        assert_eq!(read(&STATUS.replace("12.5 GiB", load)).toml, read(STATUS).toml, "{load}");
    }
}

#[test]
fn a_column_after_the_rack_gets_a_warning_and_its_number_is_no_part_of_the_rack() {
    let header = "Datacenter: east\n--  Address  Load  Owns  VNodes  Rack  Health [0,1]\n";
    for rack in ["r1  ", "eu-central-1a ", "Zone 1 "] {
        let row = |node| format!("UN  db{node}  2 GiB  ?  8  {rack}0.{node}0\n");
        let Import { summary, warnings, .. } =
            read(&(1..=3).map(row).fold(header.to_owned(), |all, it| all + &it));
        assert!(summary[0].ends_with(&format!("3 in {}.", rack.trim())), "{summary:?}");
        assert!(matches!(&warnings[..], [only] if only.contains("\"Health\" after Rack")), "{warnings:?}");
    }
    let row = |node| format!("UN  db{node}  2 GiB  ?  8  Row 1.{node}\n");
    let Import { summary, .. } = read(&(1..=3).map(row).fold(header.to_owned(), |all, it| all + &it));
    assert!(summary[0].contains("3 racks"), "no health is above 1: {summary:?}");
    // A log's fields and a note's arrow are no columns.
    for suffix in [" host=db1", " <--"] {
        assert_eq!(read(&STATUS.replace("Rack", &format!("Rack{suffix}"))).warnings, [""; 0], "{suffix}");
    }
}

#[test]
fn more_than_five_replicas_in_one_datacenter_must_be_confirmed() {
    let status = |nodes: usize| east(EFFECTIVE, &vec!["UN 16 50.0% r1"; nodes]);
    let import = |text: &str, factor: &str| Import::read(text.as_bytes(), factor.parse().ok());
    assert_eq!(read(&status(10)).warnings, [""; 0]);
    for (nodes, factor) in [(12, ""), (11, ""), (12, "3"), (12, "west=6")] {
        let error = import(&status(nodes), factor).unwrap_err();
        assert!(error.place == Some((3, 1)) && error.message.contains("own 6 replicas"), "{error}");
    }
    let simple = super::keyspace("a", "'class': 'SimpleStrategy', 'replication_factor': 6");
    for (keyspace, factor) in
        [("", "6"), ("", "east=6"), (&super::keyspace("a", "'east': 6"), ""), (&simple, "")]
    {
        assert_eq!(import(&(status(12) + keyspace), factor).unwrap().warnings, [""; 0]);
    }
}
