//! `[network]`: how long messages take, how many are lost and how many arrive twice.

use super::{action, schema};
use crate::model::act::NetworkChange;
use crate::model::setup::{Network, Setup};
use crate::model::vocabulary::names;
use crate::support::delay::{Delay, Delays};
use crate::support::spelling::delay::{self, SHAPES};
use crate::support::spelling::read::{Item, Read, Table};

/// Reads `[network]`, and the delay between datacenters.
pub(super) fn network(item: &Item<'_>, setup: &Setup) -> Read<(Network, Option<Delay>)> {
    let table = item.table(&names(&schema::network()), "a table: write [network]")?;
    let mut network = Network::default();
    if let Some(item) = table.get("delay") {
        network.delay = delays(&item)?;
    }
    if let Some(item) = table.get("loss") {
        network.loss = item.ratio()?;
    }
    if let Some(item) = table.get("duplicate") {
        network.duplicate = item.ratio()?;
    }
    let Some(item) = table.get("between") else { return Ok((network, None)) };
    if setup.centres.is_empty() {
        return Err(item.error(
            "\"between\" is about messages from one datacenter to another, and there are none: name them in \
             \"datacenters\" of [cluster]",
        ));
    }
    let table = item.table(&["delay"], "a table such as { delay = \"40ms\" }")?;
    let between = delay(&table.need("delay", "\"40ms\"")?)?;
    Ok((network, Some(between)))
}

/// Reads a change of the network: a step's `network = { delay, loss, duplicate }`.
pub(super) fn change(item: &Item<'_>) -> Read<NetworkChange> {
    let table = action::table(item)?;
    let delay = table.get("delay").map(|item| delay(&item)).transpose()?;
    let loss = table.get("loss").map(|item| item.ratio()).transpose()?;
    let duplicate = table.get("duplicate").map(|item| item.ratio()).transpose()?;
    let change = NetworkChange { delay, loss, duplicate };
    if change == NetworkChange::default() {
        return Err(table.error(
            "\"network\" changes nothing: give it delay = \"20ms\", loss = \"1%\" or duplicate = \"1%\"",
        ));
    }
    Ok(change)
}

fn delays(item: &Item<'_>) -> Read<Delays> {
    if !item.is_table() {
        return delay(item).map(Delays::all);
    }
    let legs = item.table(&names(&schema::legs()), format_args!("a delay: {SHAPES}"))?;
    let defaults = Delays::default();
    let leg = |table: &Table<'_>, name, default| table.get(name).map_or(Ok(default), |item| delay(&item));
    Ok(Delays {
        write: leg(&legs, "write", defaults.write)?,
        ack: leg(&legs, "ack", defaults.ack)?,
        read: leg(&legs, "read", defaults.read)?,
        reply: leg(&legs, "reply", defaults.reply)?,
        other: leg(&legs, "other", defaults.other)?,
    })
}

/// Reads one delay.
pub(super) fn delay(item: &Item<'_>) -> Read<Delay> {
    let text = item.string(format_args!("a delay: {SHAPES}"))?;
    delay::delay(text).map_err(|why| item.error(format_args!("\"{}\": {why}", item.name())))
}
