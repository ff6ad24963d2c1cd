//! `[cluster]`: nodes, ring and settings, and which settings a step may change.

use super::edition::Edition;
use super::step::MemberChanges;
use super::{schema, topology};
use crate::model::capacity::Capacity;
use crate::model::preset::Store;
use crate::model::setup::Setup;
use crate::model::vocabulary::{self, ConfigChange, FIXED_SETTINGS, names};
use crate::model::workload::ClientRouting;
use crate::support::spelling::ScenarioError;
use crate::support::spelling::aliases::RING_SIZE;
use crate::support::spelling::read::{Item, Read, Table};
use crate::support::spelling::text::{listed, meant, quoted};
use crate::support::spelling::write::key;
use ringside_core::config::{Config, ConfigError};
use ringside_core::ring::{self, Placement};

/// Reads `[cluster]` and `[ring]` of a document into a setup.
pub(super) fn cluster(
    document: &Table<'_>,
    edition: Edition,
    setup: &mut Setup,
    changes: &MemberChanges<'_>,
) -> Read<()> {
    let keys = names(&schema::cluster());
    let table =
        document.get("cluster").map(|item| item.table(&keys, "a table: write [cluster]")).transpose()?;
    let placed = document.get("ring").map(|item| super::ring::table(&item)).transpose()?;
    topology::read(table.as_ref(), &super::ring::placed(placed.as_ref())?, setup, changes)?;
    let preset = table.as_ref().and_then(|table| table.get("preset"));
    let preset = preset.map(|item| item.choice(&Store::WORDS)).transpose()?;
    setup.config = edition.defaults(preset);
    setup.client_routing = ClientRouting::default_for(setup.centres.len());
    let mut options = placed.map(|placed| super::ring::read(&placed, setup)).transpose()?.unwrap_or_default();
    if let Some(table) = &table {
        settings(table, preset, setup)?;
        options = super::ring::of_cluster(table, setup, options)?;
        super::ring::check_placement(table, setup, &options)?;
        if let Some(store) =
            preset.filter(|_| edition == Edition::Second && table.get("read_repair").is_none())
        {
            setup.config.read_repair = store.read_repair(setup.config.read_fanout);
        }
    }
    setup.ring_options = options;
    Ok(())
}

fn settings(table: &Table<'_>, preset: Option<Store>, setup: &mut Setup) -> Read<()> {
    if let Some(store) = preset {
        store.apply(setup);
    }
    fixed(table, setup)?;
    let mut change = ConfigChange::read(table)?;
    if preset == Some(Store::Cassandra) && !table.get("n").is_some_and(|item| item.is_table()) {
        change.n = Some(in_each_datacenter(table, change.n.unwrap_or(setup.config.n), setup)?);
    }
    check(table, &change, &setup.config)?;
    setup.set(&change);
    check_capacity(table, setup.capacity, &setup.config)?;
    copies(table, setup)
}

/// Reads `vnodes` and `partitioning`, which place keys on the ring, and the settings that are fixed for a whole run.
pub(super) fn fixed(table: &Table<'_>, setup: &mut Setup) -> Read<()> {
    if let Some(item) = table.get("vnodes") {
        // An explicit `vnodes` overrides a preset's fixed partitions, under which it would have no effect.
        setup.placement = Placement::Random;
        if !item.is_table() {
            setup.vnodes = item.count(Setup::MAX_VNODES)?;
        }
    }
    if let Some(item) = table.get("partitioning") {
        setup.placement = placement(&item, setup)?;
    }
    FIXED_SETTINGS.iter().try_for_each(|setting| setting.read(table, setup))
}

/// The total N if every datacenter has the replication factor `factor`.
fn in_each_datacenter(table: &Table<'_>, factor: u32, setup: &Setup) -> Read<u32> {
    let (datacenters, most) = (u32::try_from(setup.centres.len().max(1)).unwrap_or(u32::MAX), Config::MAX_N);
    factor.checked_mul(datacenters).filter(|n| *n <= most).ok_or_else(|| {
        let message = format!(
            "{factor} replicas in each of {datacenters} datacenters exceed the limit of {most}; lower the replication factor"
        );
        table.get("n").map_or_else(|| table.error(&message), |item| item.error(&message))
    })
}

/// Sets each datacenter's replication factor: from `n` if that is a table, otherwise by dividing N evenly among them.
pub(super) fn copies(table: &Table<'_>, setup: &mut Setup) -> Read<()> {
    let Some(item) = table.get("n").filter(Item::is_table) else {
        let shares = ring::Centre::share(setup.config.n, setup.centres.iter().map(|_| Vec::new()));
        for (centre, share) in setup.centres.iter_mut().zip(shares) {
            centre.copies = share.copies;
        }
        return Ok(());
    };
    if setup.centres.is_empty() {
        return Err(item.error(
            "\"n\" has copies for datacenters, and there are none: write a number, or name them in \"datacenters\"",
        ));
    }
    let names = || setup.centres.iter().map(|centre| centre.name.as_str());
    let named = vocabulary::copies(&item)?;
    if let Some((entry, _)) = named.iter().find(|(entry, _)| !names().any(|name| name == entry.name())) {
        let hint = meant(entry.name(), names()).map(|name| format!("; did you mean \"{name}\"?"));
        let (name, all, hint) = (quoted(entry.name()), listed(names()), hint.unwrap_or_default());
        return Err(entry.error(format_args!(
            "\"{}\" names {name}, which is not a datacenter; the datacenters are {all}{hint}",
            item.spelt()
        )));
    }
    let of = |name: &str| named.iter().find(|(entry, _)| entry.name() == name).map(|(_, copies)| *copies);
    if let Some(name) = names().find(|name| of(name).is_none()) {
        let key = key(name);
        return Err(item.error(format_args!(
            "\"{}\" does not say how many copies {key} has: add {key} = 3, or {key} = 0 for none",
            item.spelt()
        )));
    }
    for centre in &mut setup.centres {
        centre.copies = of(&centre.name).unwrap_or(0);
    }
    Ok(())
}

/// Refuses `n` in a `set` if the cluster has datacenters or `n` is a table by datacenter: such factors are fixed for a whole run.
pub(super) fn check_copies(set: &Table<'_>, setup: &Setup) -> Read<()> {
    match set.get("n") {
        Some(item) if !setup.centres.is_empty() || item.is_table() => Err(item.error(
            "the copies in datacenters stay as they are while the cluster runs; write \"n\" in [cluster]",
        )),
        Some(_) | None => Ok(()),
    }
}

/// Reads a `set`. [`check`] decides whether it fits the settings in force.
pub(super) fn change(item: &Item<'_>) -> Read<ConfigChange> {
    let fixed = names(&schema::fixed());
    let every = item.table(&names(&schema::cluster()), "a table such as { r = 1, w = 3 }")?;
    if let Some(item) = every.present(&fixed).first() {
        let live = listed(names(&schema::set()).into_iter());
        return Err(item.error(format_args!(
            "\"{}\" cannot change while the cluster runs; what can is {live}",
            item.spelt()
        )));
    }
    let change = ConfigChange::read(&every)?;
    if change == ConfigChange::default() {
        return Err(every.error("\"set\" changes nothing: write, for example, set = { r = 1 }"));
    }
    Ok(change)
}

/// Refuses settings that contradict each other; the error points to the one in this table. `others` holds the settings that the
/// table leaves out. An R or W that the table leaves out is lowered to N if necessary, so it causes no error.
pub(super) fn check(table: &Table<'_>, change: &ConfigChange, others: &Config) -> Read<()> {
    let applied = change.apply(others);
    let config = Config {
        n: change.n.unwrap_or(others.n),
        r: if applied.read_level.is_some() { applied.r } else { change.r.unwrap_or(applied.r) },
        w: if applied.write_level.is_some() { applied.w } else { change.w.unwrap_or(applied.w) },
        hinted_handoff: change.hinted_handoff.unwrap_or(applied.hinted_handoff),
        ..applied
    };
    let Err(error) = config.validate() else { return Ok(()) };
    let at = |names: &[&'static str], message: String| -> ScenarioError {
        let item = names.iter().find_map(|name| table.get(name));
        item.map_or_else(|| table.error(&message), |item| item.error(&message))
    };
    let too_many = |name, what, quorum, n| {
        let message = format!(
            "{name} = {quorum} is more than n = {n}: a {what} cannot wait for more replicas than a key has; make {name} at \
             most {n}, or n at least {quorum}"
        );
        Err(at(&[name, "n"], message))
    };
    match error {
        ConfigError::R { r, n } => too_many("r", "get", r, n),
        ConfigError::W { w, n } => too_many("w", "put", w, n),
        ConfigError::N(_) => Err(at(&["n"], error.to_string())),
        ConfigError::Handoff => Err(at(&["hinted_handoff", "quorum"], error.to_string())),
        ConfigError::Timeout => Err(at(&["timeout"], error.to_string())),
    }
}

/// Refuses a capacity that is too low for the timeout. Both are those that are in force once the table has been applied.
pub(super) fn check_capacity(table: &Table<'_>, capacity: Capacity, config: &Config) -> Read<()> {
    capacity.check(config.timeout).map_err(|message| {
        let item = table.get("capacity").or_else(|| table.get("timeout"));
        item.map_or_else(|| table.error(&message), |item| item.error(&message))
    })
}

fn placement(item: &Item<'_>, setup: &Setup) -> Read<Placement> {
    let is_number = item.spelt() == RING_SIZE;
    if is_number || item.is_table() {
        let partitions =
            if is_number { *item } else { item.table(&["partitions"], "")?.need("partitions", "64")? };
        let (count, nodes) = (partitions.count(Placement::MAX_PARTITIONS)?, setup.names.len());
        if (count as usize) < nodes {
            return Err(partitions.error(format_args!(
                "{count} partitions cannot give each of {nodes} nodes one; write {} = {nodes} or more",
                partitions.spelt()
            )));
        }
        return Ok(Placement::Partitions(count));
    }
    if item.is_text() {
        return item.choice(&[("tokens", Placement::Random), ("even", Placement::Even)]);
    }
    Err(item.wanted("\"tokens\", \"even\" or { partitions = 64 }"))
}
