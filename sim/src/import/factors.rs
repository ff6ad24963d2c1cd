//! The replication factor of each datacenter: stated, read from the `Owns` column, or assumed.

use super::keyspace::Replication;
use super::status::{Row, WHOLE, at_line};
use super::{Group, groups};
use crate::model::assumed::sentence;
use crate::support::spelling::ScenarioError;
use crate::support::spelling::read::Read;
use crate::support::spelling::text::{listed, quoted};
use ringside_core::Config;

/// The datacenter name that nodetool prints for a node whose datacenter is unknown.
const PLACEHOLDER: &str = "UNKNOWN_DC";

/// The highest replication factor that is usual in one datacenter.
const HIGHEST_USUAL: u32 = 5;

#[derive(Clone, Copy)]
pub(super) struct Factor {
    pub(super) copies: u32,
    pub(super) assumed: bool,
}

/// Clears an `Owns` column that counts tokens, not replicas: it says nothing about the factor or about a node's keys.
pub(super) fn drop_token_shares(rows: &mut [Row]) {
    if !counts_replicas(rows) && rows.iter().any(|row| row.effective == Some(false)) {
        rows.iter_mut().for_each(|row| row.owns = None);
    }
}

/// Whether the `Owns` column is certainly effective ownership. Shares of tokens add up to 100 % in the whole cluster.
fn counts_replicas(rows: &[Row]) -> bool {
    rows.iter().any(|row| row.effective == Some(true))
        || implied(rows, None).is_some_and(|all| all.copies > 1)
}

/// The replication factor that the `Owns` column implies for a datacenter, or for the whole cluster: effective ownership adds up
/// to 100 % per replica. Where rows or shares are missing, it is the lowest factor that the known shares allow.
fn implied(rows: &[Row], datacenter: Option<&str>) -> Option<Factor> {
    let rows = || rows.iter().filter(|row| datacenter.is_none_or(|name| row.datacenter == name));
    let sum = rows().filter_map(|row| row.owns).reduce(|sum, owns| sum + owns)?;
    let nearest = (sum + WHOLE / 2) / WHOLE;
    // nodetool rounds each share to a tenth of a percent, and people round further.
    let is_whole =
        sum.abs_diff(nearest * WHOLE) <= 200 + 5 * count(rows().count()) && (nearest > 0 || sum == 0);
    let assumed = !is_whole || rows().any(|row| row.owns.is_none() && row.is_on_ring());
    let copies = if is_whole { nearest } else { sum.div_ceil(WHOLE) };
    Some(Factor { copies: copies.max(assumed.into()), assumed })
}

/// The replication factor that a datacenter's effective ownership adds up to, if it does.
pub(super) fn owned(rows: &[Row], datacenter: &str) -> Option<u32> {
    Some(implied(rows, Some(datacenter)).filter(|it| !it.assumed && counts_replicas(rows))?.copies)
}

/// The sum of a datacenter's effective ownership in per cent, if every row has a share and no replication factor explains that sum.
pub(super) fn odd_ownership(rows: &[Row], datacenter: &str) -> Option<u32> {
    let own = rows.iter().filter(|row| row.datacenter == datacenter && row.is_on_ring());
    let sum: u32 = own.map(|row| row.owns).sum::<Option<u32>>()?;
    let is_odd =
        counts_replicas(rows) && implied(rows, Some(datacenter))?.assumed && implied(rows, None)?.assumed;
    is_odd.then_some((sum * 100 + WHOLE / 2) / WHOLE)
}

/// Refuses a datacenter that owns unusually many replicas, unless `stated` confirms them. The rows of several datacenters under one
/// heading own the sum of their replication factors.
pub(super) fn refuse_merged_datacenters(rows: &[Row], stated: Option<&Replication>) -> Read<()> {
    for Group { name, rows: own } in groups(rows, |row| &row.datacenter) {
        let owned = implied(rows, Some(name)).map_or(0, |owned| owned.copies);
        let confirmed = stated.and_then(|stated| stated.of(name).or(stated.others)).unwrap_or(0);
        if owned > HIGHEST_USUAL.max(confirmed) {
            let message = format!(
                "the rows of {name} own {owned} replicas of each key, so they may be of several datacenters; write \
                 \"Datacenter: NAME\" above the rows of each, or confirm the replication factor {owned} with CREATE KEYSPACE or --rf"
            );
            return Err(at_line(own[0].line, message));
        }
    }
    Ok(())
}

/// Infers `SimpleStrategy` if ownership adds up to a whole number of replicas across the cluster, but not in every datacenter.
pub(super) fn across_datacenters(rows: &[Row], assumptions: &mut Vec<String>) -> Option<Replication> {
    let all = implied(rows, None).filter(|all| !all.assumed)?;
    let datacenters = groups(rows, |row| &row.datacenter);
    datacenters.iter().find(|group| implied(rows, Some(group.name)).is_some_and(|here| here.assumed))?;
    assumptions.push("The Owns column adds up only across datacenters, as under SimpleStrategy.".to_owned());
    let place = Some((rows[0].line, 1));
    Some(Replication {
        others: Some(all.copies),
        simple: true,
        assumed: true,
        place,
        ..Replication::default()
    })
}

/// The replication factor of each datacenter. `rows` has all nodes of the input, including those that `datacenters` omits.
pub(super) fn factors(
    given: Option<&Replication>,
    rows: &[Row],
    datacenters: &[Group<'_>],
    assumptions: &mut Vec<String>,
) -> Read<Vec<Factor>> {
    let certain = counts_replicas(rows);
    let owned = datacenters.iter().map(|datacenter| {
        implied(rows, Some(datacenter.name))
            .map(|owned| Factor { assumed: owned.assumed || !certain, ..owned })
    });
    let owned: Vec<Option<Factor>> = owned.collect();
    let stated = given.filter(|given| given.has_factors());
    let factors = match stated {
        Some(given) => of_replication(given, datacenters, assumptions)?,
        None => unstated(datacenters, &owned, given.is_some(), assumptions),
    };
    for ((Group { name, rows }, factor), owned) in datacenters.iter().zip(&factors).zip(owned) {
        if factor.assumed {
            assumptions.push(sentence(name, factor.copies));
        }
        let Some(Factor { copies, assumed: false }) = owned else { continue };
        if stated.is_none() {
            let full = if copies == count(rows.len()) { "; a higher one would look the same" } else { "" };
            assumptions.push(format!("In {name}, the Owns column gives the replication factor{full}."));
        } else if copies != factor.copies.min(count(rows.len())) {
            assumptions
                .push(format!("In {name}, the Owns column gives the factor {copies}, which is not used."));
        }
    }
    let sum: u32 = factors.iter().map(|factor| factor.copies).sum();
    if (1..=Config::MAX_N).contains(&sum) {
        return Ok(factors);
    }
    let message =
        format!("the replication factors add up to {sum}; a key has 1 to {} replicas", Config::MAX_N);
    Err(match stated {
        Some(given) => ScenarioError { place: given.place, message },
        None => at_line(rows[0].line, message + ". State others with CREATE KEYSPACE or --rf"),
    })
}

/// The factors where the user states none: those that the `Owns` column implies, or else up to 3. With `per_rack`, for a keyspace
/// that gives no number, the default is one replica per rack.
fn unstated(
    datacenters: &[Group<'_>],
    owned: &[Option<Factor>],
    per_rack: bool,
    assumptions: &mut Vec<String>,
) -> Vec<Factor> {
    if per_rack && owned.iter().any(Option::is_none) {
        assumptions.push("A keyspace without a factor has one replica per rack, as in ScyllaDB.".to_owned());
    }
    let room = (Config::MAX_N / count(datacenters.len())).max(1);
    let usual = |Group { rows, .. }: &Group<'_>| {
        let racks = groups(rows.iter().copied(), |row| &row.rack).len();
        Factor { copies: count(if per_rack { racks } else { rows.len().min(3) }).min(room), assumed: true }
    };
    datacenters
        .iter()
        .zip(owned)
        .map(|(datacenter, owned)| match owned {
            None if datacenter.name == PLACEHOLDER && datacenters.len() > 1 => {
                assumptions.push(format!(
                    "{PLACEHOLDER} is a placeholder, which a keyspace does not name, so it has no replica."
                ));
                Factor { copies: 0, assumed: true }
            }
            None => usual(datacenter),
            Some(owned) => *owned,
        })
        .collect()
}

fn of_replication(
    given: &Replication,
    datacenters: &[Group<'_>],
    assumptions: &mut Vec<String>,
) -> Read<Vec<Factor>> {
    let names = || datacenters.iter().map(|datacenter| datacenter.name);
    if let Some((name, _)) =
        given.named.iter().find(|(name, factor)| *factor > 0 && !names().any(|known| known == name))
    {
        let (name, all) = (quoted(name), listed(names()));
        let message = format!("{name} has a replication factor but no nodes; the datacenters are {all}");
        return Err(ScenarioError { place: given.place, message });
    }
    let (others, factor) = (given.others.unwrap_or(0), |copies| Factor { copies, assumed: given.assumed });
    if given.simple {
        assumptions.push("SimpleStrategy ignores racks, so they are left out.".to_owned());
    }
    Ok(names().map(|name| factor(given.of(name).unwrap_or(others))).collect())
}

fn count(items: usize) -> u32 {
    u32::try_from(items).unwrap_or(u32::MAX)
}
