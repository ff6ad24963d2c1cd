use super::*;
use ringside_sim::ScenarioFile;
use ringside_sim::Setup;
use serde_json::json;

/// The row of `fresh-reads` on the default cluster, which has a counterexample, and a row that has assumptions.
fn searched() -> (Search, [find::Row; 2]) {
    let search = Search::of(&Setup::default().into()).unwrap();
    let mut row = search.row(Claim::FreshReads);
    row.counterexample = search.find(Claim::FreshReads, &mut |_| ()).counterexample;
    let rows = [row, search.row(Claim::Convergence)];
    (search, rows)
}

#[test]
fn a_table_is_read_back_at_each_state_of_its_remedy_unless_it_is_damaged() {
    let (search, rows) = searched();
    let pending = Table::of(&search, &rows);
    let (mut found, mut none) = (pending.clone(), pending.clone());
    found.add_remedies(&search, &rows, &mut |_| ());
    none.properties[0].counterexample.as_mut().unwrap().remedy = RemedyStatus::NoneFound;
    let remedy = |table: &Table| table.to_json().pointer("/properties/0/counterexample/remedy").cloned();
    assert_eq!((remedy(&pending), remedy(&none)), (None, Some(Json::Null)));
    for table in [&pending, &none, &found] {
        assert_eq!(Table::from_json(&table.to_json()).as_ref(), Some(table));
    }
    for (place, value) in [
        ("/format", json!(2)),
        ("/properties/0/cells/0/result", json!("violated")),
        ("/properties/0/cells/0/why", Json::Null),
        ("/properties/0/counterexample/remedy", json!({})),
    ] {
        let mut damaged = found.to_json();
        *damaged.pointer_mut(place).unwrap() = value;
        assert_eq!(Table::from_json(&damaged), None, "{place}");
    }
}

#[test]
fn a_missing_remedy_names_the_store_whose_settings_were_tried() {
    let effect = |cluster: &str| {
        let file = ScenarioFile::parse(&format!("ringside = 2\ncluster = {{ {cluster} }}")).unwrap();
        let search = Search::of(&file).unwrap();
        let found = search.find(Claim::NoLostWrites, &mut |_| ()).counterexample.unwrap();
        Counterexample::of(&found, RemedyStatus::NoneFound).remedy_effect("here", search.store())
    };
    assert!(effect("preset = 'cassandra'").starts_with("No setting of Cassandra,"));
    assert_eq!(effect("w = 1"), RemedyStatus::NoneFound.effect("here"));
}
