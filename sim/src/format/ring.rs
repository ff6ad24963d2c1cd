//! `[ring]`, and the keys of `[cluster]` that are options of the ring, such as `salt` and `merkle`.

use super::{schema, topology};
use crate::model::limits::check_key;
use crate::model::setup::Setup;
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Item, Read, Table};
use ringside_core::Key;
use ringside_core::merkle::{Shape, Tree};
use ringside_core::ring::{OptionError, Placement, RingOptions};

const TOKENS: &str = "a table such as { A = 10, B = [30, 70] }";

/// `[ring]`, with its keys checked.
pub(super) fn table<'t>(item: &Item<'t>) -> Read<Table<'t>> {
    item.table(&names(&schema::ring()), "a table: write [ring]")
}

/// The nodes in `tokens`, in file order, each with the byte at which its name begins.
pub(super) fn placed<'t>(ring: Option<&Table<'t>>) -> Read<Vec<(usize, Item<'t>)>> {
    ring.and_then(|ring| ring.get("tokens")).map_or(Ok(Vec::new()), |item| item.entries(TOKENS))
}

/// Reads `[ring]`, once the nodes are known.
pub(super) fn read(ring: &Table<'_>, setup: &Setup) -> Read<RingOptions> {
    let mut options = RingOptions::default();
    let mut tokens = Vec::new();
    for (start, entry) in placed(Some(ring))? {
        topology::check_known(&entry, start, "tokens", setup)?;
        let positions = if entry.is_list() { entry.list(TOKENS)? } else { vec![entry] };
        if positions.is_empty() {
            return Err(entry.error("a node needs a token: give it a position, such as 10"));
        }
        tokens.extend(positions);
    }
    let keys = ring.get("keys").map(|item| item.entries("a table such as { cart = 38 }")).transpose()?;
    let keys = keys.unwrap_or_default();
    let has_decimals = |item: &Item<'_>| thousandths(item).is_some_and(|number| number % 1_000 > 0);
    if tokens.iter().chain(keys.iter().map(|(_, item)| item)).any(has_decimals) {
        options = options.in_thousandths();
    }
    let unit = options.unit();
    let size = ring
        .get("size")
        .map_or(Ok(RingOptions::DEFAULT_SIZE), |item| item.number(2..=RingOptions::MAX_SIZE / unit))?;
    options = options.with_size(size * unit).map_err(|error| ring.error(error))?;
    for item in tokens {
        let at = position(&item, &options, size)?;
        if let Some((node, _)) = options.tokens().find(|(_, taken)| *taken == at) {
            let at = options.number(at);
            return Err(item.error(format_args!(
                "position {at} is a token of {node} already; each token needs its own"
            )));
        }
        options = options.with_token(item.name(), at).map_err(|error| item.error(error))?;
    }
    for (start, item) in keys {
        let at = position(&item, &options, size)?;
        options = options.with_key(key(&item, start)?, at).map_err(|error| item.error(error))?;
    }
    Ok(options)
}

/// A number with up to three decimals, in thousandths.
fn thousandths(item: &Item<'_>) -> Option<u64> {
    if let Ok(whole) = item.number(0..=u64::MAX / 1_000) {
        return Some(whole * 1_000);
    }
    let (whole, part) = item.digits()?.split_once('.')?;
    let part = Some(part.trim_end_matches('0')).filter(|part| part.len() <= 3)?;
    format!("{whole}{part:0<3}").parse().ok()
}

/// Converts a number in the file to an integer position in the ring's unit. Does not check that the position lies on the ring.
pub(super) fn given_position(item: &Item<'_>, options: &RingOptions) -> Option<u64> {
    let each = 1_000 / options.unit();
    thousandths(item).filter(|number| number % each == 0).map(|number| number / each)
}

fn position(item: &Item<'_>, options: &RingOptions, size: u64) -> Read<u64> {
    let wanted =
        || item.wanted(format_args!("a number from 0 to below \"size\" ({size}), with up to three decimals"));
    let at = given_position(item, options).ok_or_else(wanted)?;
    if at < size * options.unit() {
        return Ok(at);
    }
    let [at, last] = [at, size * options.unit() - 1].map(|at| options.number(at));
    Err(item.error(format_args!(
        "position {at} is outside the ring, which goes from 0 to {last}; lower it, or raise \"size\""
    )))
}

/// Reads the name of a table entry as a key of the store. The name begins at byte `start`.
pub(super) fn key(entry: &Item<'_>, start: usize) -> Read<Key> {
    check_key(entry.name()).map_err(|why| entry.key_error(start, why))?;
    Ok(Key::new(entry.name()))
}

/// Reads the keys of `[cluster]` that are options of the ring. `vnodes` is one only if it is a table.
pub(super) fn of_cluster(cluster: &Table<'_>, setup: &Setup, mut options: RingOptions) -> Read<RingOptions> {
    if let Some(item) = cluster.get("merkle") {
        let table = item.table(&names(&schema::merkle()), "a table such as { width = 2, depth = 2 }")?;
        let number = |name, least: u32, most: u32| {
            let read =
                table.get(name).map_or(Ok(most.into()), |item| item.number(least.into()..=most.into()));
            read.map(|number| u32::try_from(number).expect("at most `most`"))
        };
        let shape = Shape::new(number("width", 2, Tree::WIDTH)?, number("depth", 1, Tree::DEPTH)?);
        options = options.with_merkle(shape.expect("both are within their bounds"));
    }
    if let Some(item) = cluster.get("salt") {
        options = options.with_salt(item.number(0..=u32::MAX.into())?);
    }
    if let Some(item) = cluster.get("vnodes").filter(Item::is_table) {
        for (start, entry) in item.entries("")? {
            topology::check_known(&entry, start, item.spelt(), setup)?;
            let count = entry.count(Setup::MAX_VNODES)?;
            options = options.with_vnodes(entry.name(), count).map_err(|error| entry.error(error))?;
        }
    }
    Ok(options)
}

/// Resolves tokens that were chosen for single nodes against the partitioning: they replace a preset's fixed partitions, and are
/// an error beside an explicit `partitioning` other than `"tokens"`.
pub(super) fn check_placement(cluster: &Table<'_>, setup: &mut Setup, options: &RingOptions) -> Read<()> {
    if options.nodes().next().is_some() && setup.placement != Placement::Random {
        if let Some(item) = cluster.get("partitioning") {
            return Err(item.error(OptionError::Placement));
        }
        setup.placement = Placement::Random;
    }
    Ok(())
}
