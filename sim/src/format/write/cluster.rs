//! `[cluster]`, and the `set` of a step.

use super::ring;
use crate::format::edition::Edition;
use crate::model::scenario::ScenarioFile;
use crate::model::setup::Setup;
use crate::model::vocabulary::{FIXED_SETTINGS, SETTINGS};
use crate::model::workload::ClientRouting;
use crate::support::names::node_name;
use crate::support::spelling::write::{Fields, key, list, quoted};
use ringside_core::Config;
use ringside_core::ring::Placement;

/// The fixed settings that [`ScenarioFile::settings`] lists even at their defaults.
const ALWAYS_LISTED: [&str; 3] = ["versions", "counters", "sync"];

impl ScenarioFile {
    /// Every key of `[cluster]` with its value, as a scenario file writes it, defaults included. The ring's options and later fixed
    /// settings, such as `coordinator`, are listed only if they differ from the defaults of format 1.
    #[must_use]
    pub fn settings(&self) -> Vec<(String, String)> {
        write(self, Fields::whole()).into_list()
    }
}

/// The settings that differ from the defaults.
pub(super) fn fields(file: &ScenarioFile) -> Fields {
    write(file, Fields::default())
}

fn write(file: &ScenarioFile, mut fields: Fields) -> Fields {
    let setup = file.setup();
    let Setup { names, joiners, placement, vnodes, ring_options: options, zones, centres, .. } = setup;
    let usual = Setup::default();
    // Nodes that join later are named in the steps in which they join.
    let names = &names[..names.len().saturating_sub(*joiners as usize)];
    // With placed tokens or datacenters, `nodes` is written even for the default names: otherwise the members would be inferred
    // from those.
    let is_implied = *names == usual.names && options.tokens().next().is_none() && centres.is_empty();
    fields.add_unless(is_implied, "nodes", || nodes(names));
    match ring::vnodes(options) {
        Some(counts) => fields.add("vnodes", counts),
        None => fields.add_unless(*vnodes == usual.vnodes, "vnodes", || vnodes.to_string()),
    }
    fields.add_some("salt", options.salt(), |salt| salt.to_string());
    fields.add_some("merkle", ring::merkle(options), |shape| shape);
    fields.add_unless(*placement == usual.placement, "partitioning", || match placement {
        Placement::Random => quoted("tokens"),
        Placement::Even => quoted("even"),
        Placement::Partitions(partitions) => format!("{{ partitions = {partitions} }}"),
    });
    fields.add_unless(zones.is_empty(), "racks", || {
        let mut table = Fields::default();
        zones.iter().for_each(|(node, zone)| table.add(&key(setup.name(*node)), quoted(zone)));
        table.inline()
    });
    // Datacenters are omitted if there are none, even where defaults are included.
    if !centres.is_empty() {
        let mut table = Fields::default();
        for centre in centres {
            table.add(&key(&centre.name), list(centre.nodes.iter().map(|node| quoted(setup.name(*node)))));
        }
        fields.add("datacenters", table.inline());
    }
    live_settings(setup, &mut fields);
    fixed_settings(setup, &mut fields);
    fields
}

fn nodes(names: &[String]) -> String {
    if names.iter().zip(0..).all(|(name, at)| *name == node_name(at)) {
        return names.len().to_string();
    }
    list(names.iter().map(|name| quoted(name)))
}

/// A file leaves out the fixed settings that its format version and its datacenters imply.
fn fixed_settings(setup: &Setup, fields: &mut Fields) {
    let first = Setup::default();
    let implied = Setup {
        config: Edition::for_writing(setup).defaults(None),
        client_routing: ClientRouting::default_for(setup.centres.len()),
        ..Setup::default()
    };
    for setting in FIXED_SETTINGS {
        let value = setting.written(setup);
        let is_implied = value == setting.written(&implied);
        if !is_implied || value != setting.written(&first) || ALWAYS_LISTED.contains(&setting.key.name) {
            fields.add_unless(is_implied, setting.key.name, || value);
        }
    }
}

fn live_settings(setup: &Setup, fields: &mut Fields) {
    let Setup { centres, config, .. } = setup;
    let usual = Config::default();
    // N, R and W are checked against each other, so they are written together.
    let same = (config.n, config.r, config.w) == (usual.n, usual.r, usual.w)
        && (config.read_level, config.write_level) == (None, None)
        && centres.is_empty();
    let (now, usual) = (setup.live_settings(), Setup::default().live_settings());
    for setting in SETTINGS {
        let (name, mut value) = (setting.key.name, setting.written(&now).unwrap_or_default());
        if name == "n" && !centres.is_empty() {
            let mut table = Fields::default();
            centres.iter().for_each(|centre| table.add(&key(&centre.name), centre.copies.to_string()));
            value = table.inline();
        }
        let is_usual =
            if let "n" | "r" | "w" = name { same } else { setting.written(&usual).as_ref() == Some(&value) };
        fields.add_unless(is_usual, name, || value);
    }
}
