//! `ringside ring FILE`: ownership and availability of a scenario's cluster.

use ringside_scene::text::{cells, grouped};
use ringside_sim::ScenarioFile;
use ringside_sim::availability::{Availability, Outage, Row, Scope, Share, omitted_faults};
use ringside_sim::import::{assumed_replication, ownership_error};
use ringside_sim::vocabulary::level_name;
use serde_json::{Value, json};

pub(super) fn to_json(scenario: &ScenarioFile) -> Value {
    let (setup, table) = (scenario.setup(), Availability::of(scenario));
    let nodes = table.ownership.iter().map(|(node, share)| {
        let (name, datacenter, rack) = (setup.name(*node), setup.centre(*node), setup.zone(*node));
        let state = table.state(*node).name();
        let node = json!({ "node": name, "datacenter": datacenter, "rack": rack, "owns": share.fraction(), "state": state });
        marked(node, *share)
    });
    let level = |row: &Row| {
        let mut level = json!({ "level": level_name(row.level), "blocking_gets": row.blocking_gets });
        for (column, outage) in columns(&table).zip(row.now.iter().chain(&row.worst)) {
            let cell = json!({ "available": outage.available.fraction(), "lost": outage.lost });
            level[column] = marked(cell, outage.available);
        }
        level
    };
    let mut all = json!({
        "ownership": nodes.collect::<Value>(),
        "availability": table.rows.iter().map(level).collect::<Value>(),
        "assumptions": assumptions(scenario, &table),
    });
    if let Some((node, puts)) = table.saturation(setup.capacity) {
        all["saturation"] = json!({ "node": setup.name(node), "puts_per_second": puts });
    }
    all
}

/// Marks the JSON object that holds a share, if the share is an estimate.
fn marked(mut object: Value, share: Share) -> Value {
    if share.is_estimate() {
        object["estimate"] = true.into();
    }
    object
}

pub(super) fn to_text(scenario: &ScenarioFile) -> String {
    let (setup, table) = (scenario.setup(), Availability::of(scenario));
    let (scopes, degraded) = (table.scopes.iter().map(|scope| scope.name()), table.is_degraded());
    let mut nodes =
        vec![scopes.chain(["owns"]).chain(degraded.then_some("state")).map(str::to_owned).collect()];
    for (node, share) in &table.ownership {
        let rack = table.scopes.contains(&Scope::Rack).then(|| setup.zone(*node).unwrap_or("-"));
        let (share, state) = (share.marked(), degraded.then(|| table.state(*node).name()));
        let cells = [Some(setup.name(*node)), rack, setup.centre(*node), Some(&share), state];
        nodes.push(cells.into_iter().flatten().map(str::to_owned).collect());
    }
    let cell = |Outage { available, lost, .. }: &Outage| {
        lost.as_ref()
            .map_or_else(|| available.marked(), |lost| format!("{} without {lost}", available.marked()))
    };
    let mut levels = vec![["level"].into_iter().chain(columns(&table)).map(str::to_owned).collect()];
    for row in &table.rows {
        levels.push([row.title()].into_iter().chain(row.now.iter().chain(&row.worst).map(cell)).collect());
    }
    let when = if degraded {
        "available now, and after the worst further"
    } else {
        "still available after the worst"
    };
    format!(
        "{}\n{}Keys {when} failure of each kind:\n\n{}\n{}\n",
        aligned(&nodes),
        saturation(scenario, &table).unwrap_or_default(),
        aligned(&levels),
        assumptions(scenario, &table).join("\n")
    )
}

fn saturation(scenario: &ScenarioFile, table: &Availability) -> Option<String> {
    let setup = scenario.setup();
    let (node, puts) = table.saturation(setup.capacity)?;
    Some(format!(
        "With capacity = {}, the busiest node, {}, saturates when the cluster gets about {} puts a second.\n\
         That assumes evenly used keys, and all nodes up.\n\n",
        setup.capacity,
        setup.name(node),
        grouped(usize::try_from(puts).unwrap_or(usize::MAX))
    ))
}

fn assumptions(scenario: &ScenarioFile, table: &Availability) -> Vec<String> {
    let general = table.assumptions.iter().map(|sentence| (*sentence).to_owned());
    let of_import = [assumed_replication, ownership_error].map(|sentence| sentence(scenario.scenario()));
    omitted_faults(scenario).into_iter().chain(of_import.into_iter().flatten()).chain(general).collect()
}

/// The names of a row's outages.
fn columns(table: &Availability) -> impl Iterator<Item = &'static str> {
    table.is_degraded().then_some("now").into_iter().chain(table.scopes.iter().map(|scope| scope.name()))
}

/// Rows of equal length, the first being the heading.
fn aligned(rows: &[Vec<String>]) -> String {
    let width = |column: usize| rows.iter().map(|row| cells(&row[column])).max().unwrap_or(0);
    let widths: Vec<usize> = (0..rows[0].len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let padded =
            row.iter().zip(&widths).map(|(cell, width)| cell.clone() + &" ".repeat(width + 2 - cells(cell)));
        padded.collect::<String>().trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}
