//! How the values of settings are read, written, labelled and described.

use super::{READS, Shape, WRITES, Words, lasting, words};
use crate::model::capacity::Capacity;
use crate::support::plural;
use crate::support::spelling::read::{Item, Read, grouped};
use crate::support::spelling::text::same_word;
use crate::support::spelling::write::{quoted, span, thousandths};
use ringside_core::{Config, Detector, Span, Tombstones};

/// The form of a value.
pub(super) struct Form<T> {
    pub(super) shape: Shape,
    /// Reads it from a file and checks its bounds.
    pub(super) read: fn(&Item<'_>) -> Read<T>,
    /// Writes it as in a file.
    pub(super) write: fn(T) -> String,
    /// The value on the page.
    pub(super) label: fn(T) -> String,
}

/// N: a number, or a table of replication factors by datacenter, which stands for their sum.
pub(super) const REPLICAS: Form<u32> = Form {
    shape: Shape::Any(&[
        Shape::Number(1, Config::MAX_N as u64),
        Shape::Map(&Shape::Number(0, Config::MAX_N as u64)),
    ]),
    read: |item| {
        if item.is_table() {
            copies(item).map(|copies| copies.iter().map(|(_, n)| n).sum())
        } else {
            item.count(Config::MAX_N)
        }
    },
    write: |number| number.to_string(),
    label: |number| number.to_string(),
};

/// R, where it is a number.
pub(super) const REPLIES: Form<u32> = Form { shape: READS, read: super::level::count, ..REPLICAS };

/// W, where it is a number.
pub(super) const ACKS: Form<u32> = Form { shape: WRITES, ..REPLIES };

/// Reads a table of replication factors by datacenter. Each factor comes with its table entry, which names the datacenter.
pub(crate) fn copies<'t>(item: &Item<'t>) -> Read<Vec<(Item<'t>, u32)>> {
    let mut copies = Vec::new();
    for (_, entry) in item.entries("a number, or a table such as { east = 3, west = 3 }")? {
        copies.push((entry, entry.count_or_none(Config::MAX_N)?));
    }
    let sum: u32 = copies.iter().map(|(_, copies)| copies).sum();
    if sum == 0 || sum > Config::MAX_N {
        let most = Config::MAX_N;
        return Err(
            item.error(format_args!("a key has 1 to {most} copies in all datacenters together, not {sum}"))
        );
    }
    Ok(copies)
}

/// The gossip fan-out: how many members a node gossips with per round.
pub(super) const FANOUT: Form<u32> = Form {
    shape: Shape::Number(1, Config::MAX_FANOUT as u64),
    read: |item| item.count(Config::MAX_FANOUT),
    ..REPLICAS
};

/// How many entries a version vector keeps; 0 keeps all.
pub(super) const ENTRIES: Form<u32> = Form {
    shape: Shape::Number(0, u32::MAX as u64),
    read: |item| item.count_or_none(u32::MAX),
    write: |number| number.to_string(),
    label: |entries| match entries {
        0 => "none".to_owned(),
        entries => plural::count(entries, "entry"),
    },
};

pub(super) const CAPACITY: Form<Capacity> = Form {
    shape: Shape::Any(&[Shape::Number(1, Capacity::MAX as u64), Shape::Words(|| vec!["none"])]),
    read: |item| {
        if item.is_word("none") || item.is_word("off") {
            return Ok(Capacity::Unlimited);
        }
        item.count(Capacity::MAX).map(Capacity::of).map_err(|_| {
            let most = grouped(Capacity::MAX.into());
            item.wanted(format_args!(
                "one whole number for all nodes, of reads and writes a second, from 1 to {most}, or \"none\""
            ))
        })
    },
    write: |capacity| capacity.limit().map_or_else(|| quoted("none"), |units| units.to_string()),
    label: |capacity| capacity.to_string(),
};

pub(super) const SWITCH: Form<bool> = Form {
    shape: Shape::Switch,
    read: |item| item.boolean(),
    write: |on| on.to_string(),
    label: |on| if on { "on" } else { "off" }.to_owned(),
};

/// A duration of more than 0 and at most a year.
pub(super) const TIME: Form<Span> = Form {
    shape: Shape::Form("a duration, such as \"250ms\""),
    read: |item| item.some_time(),
    write: span,
    label: lasting,
};

/// How often something is done, or never.
pub(super) const INTERVAL: Form<Option<Span>> = Form {
    shape: Shape::Form("an interval, such as \"10s\", or \"off\""),
    read: |item| item.interval(),
    write: |every| every.map_or_else(|| quoted("off"), span),
    label: |every| every.map_or_else(|| "off".to_owned(), |span| format!("every {}", lasting(span))),
};

/// The interval at which a node syncs its disk; `None` means at every write.
pub(super) const SYNC: Form<Option<Span>> = Form {
    shape: Shape::Form("\"every-write\", or an interval such as \"1s\""),
    read: |item| {
        if same_word(item.string("\"every-write\", or an interval such as \"1s\"")?, "every-write") {
            return Ok(None);
        }
        match item.period()? {
            Span::ZERO => {
                Err(item.error("\"sync\" must be more than 0; for every write, write \"every-write\""))
            }
            every => Ok(Some(every)),
        }
    },
    write: |every| every.map_or_else(|| quoted("every-write"), span),
    label: |every| every.map_or_else(|| "every-write".to_owned(), lasting),
};

pub(super) const DETECTOR: Form<Detector> = Form {
    shape: Shape::Form("\"phi 8\", \"timeout 500ms\" or \"off\""),
    read: |item| item.detector(),
    write: |detector| match detector {
        Detector::Phi { thousandths: phi } => quoted(&format!("phi {}", thousandths(phi.into()))),
        Detector::Timeout(limit) => quoted(&format!("timeout {}", span(limit).trim_matches('"'))),
        Detector::Off => quoted("off"),
    },
    label: |detector| detector.to_string(),
};

pub(super) const TOMBSTONES: Form<Tombstones> = Form {
    shape: Shape::Form("\"keep\", \"all-replicas\", or a grace period, such as \"10s\""),
    read: |item| item.tombstones(),
    write: |tombstones| match tombstones {
        Tombstones::Keep => quoted("keep"),
        Tombstones::Grace(grace) => span(grace),
        Tombstones::AllReplicas => quoted("all-replicas"),
    },
    label: |tombstones| match tombstones {
        Tombstones::Keep => "keep".to_owned(),
        Tombstones::Grace(grace) => format!("for {}", lasting(grace)),
        Tombstones::AllReplicas => "all replicas".to_owned(),
    },
};

/// One of a few words.
pub(super) const fn word<T: Words>() -> Form<T> {
    Form {
        shape: words::shape::<T>(),
        read: read_word,
        write: |value| quoted(value.word().name),
        label: |value| value.word().label(),
    }
}

/// Reads one of the words of a type.
fn read_word<T: Words>(item: &Item<'_>) -> Read<T> {
    let words: Vec<(&str, T)> = T::WORDS.iter().map(|word| (word.name, word.value)).collect();
    item.choice(&words)
}
