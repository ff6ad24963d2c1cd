//! The options of `ringside swarm`.

use crate::failure::Failure;
use crate::options::{self, Jobs};
use std::ops::Range;
use std::path::PathBuf;

const NOTES: &str = "\
Each seed gives a cluster, faults and a workload. The swarm runs it, heals it, and checks every guaranteed property.
The run must also come to rest within an hour after the healing. Every tenth seed is run again and rewound, to compare.
A failing scenario is shrunk and saved; 'ringside run --strict' fails on it in the same way. A run that reaches its
memory limit is listed as incomplete: neither clean nor failed.

Exit status: 1 if a seed failed, else 0. Bad input or usage: 2.";

/// Check every guaranteed property on random clusters, faults and workloads
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    /// The seeds, excluding TO
    #[arg(long, value_name = "FROM..TO", default_value = "0..1000", value_parser = seeds)]
    seeds: Range<u64>,
    #[command(flatten)]
    pub(super) jobs: Jobs,
    /// Run only the seeds with seed mod N = I, to spread a range over N machines
    #[arg(long, value_name = "I/N", default_value = "0/1", value_parser = shard)]
    shard: (u64, u64),
    /// Print one JSON object
    #[arg(long)]
    pub(super) json: bool,
    /// The directory for failing and incomplete scenarios
    #[arg(long, value_name = "DIR", default_value = "swarm", value_parser = options::path())]
    pub(super) out: PathBuf,
}

impl Options {
    /// The seeds of this shard, in order.
    pub(super) fn seeds(&self) -> impl Iterator<Item = u64> + use<> {
        let (part, of) = self.shard;
        self.seeds.clone().filter(move |seed| seed % of == part)
    }

    /// How many seeds this shard has.
    pub(super) fn count(&self) -> u64 {
        let (part, of) = self.shard;
        // How many numbers below `end` have the remainder.
        let below = |end: u64| end / of + u64::from(end % of > part);
        below(self.seeds.end) - below(self.seeds.start)
    }
}

fn seeds(text: &str) -> Result<Range<u64>, Failure> {
    let range = text.split_once("..").and_then(|(from, to)| Some((from.parse().ok()?, to.parse().ok()?)));
    // A scenario file holds seeds below 2^63.
    range.filter(|(from, to)| from < to && *to <= 1 << 63).map(|(from, to)| from..to).ok_or_else(|| {
        let text = text.escape_debug();
        Failure::usage(format!(
            "--seeds {text} is no range; write the first seed and the one after the last, such as 0..1000"
        ))
    })
}

fn shard(text: &str) -> Result<(u64, u64), Failure> {
    let shard = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    shard.filter(|(part, of)| part < of).ok_or_else(|| {
        let text = text.escape_debug();
        Failure::usage(format!("--shard {text} is not a shard; write I/N, such as 0/8: part I, from 0, of N"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(args: &[&str]) -> Result<Options, String> {
        crate::usage::parse(args).map_err(|error| error.to_string())
    }

    #[test]
    fn shards_share_out_every_seed_once() {
        let mut all: Vec<u64> = Vec::new();
        for part in 0..3 {
            let shard = format!("{part}/3");
            let options = parsed(&["--seeds", "5..25", "--shard", &shard, "--jobs", "2"]).unwrap();
            assert_eq!(options.seeds().count() as u64, options.count());
            all.extend(options.seeds());
        }
        all.sort_unstable();
        assert_eq!(all, (5..25).collect::<Vec<u64>>());
    }

    #[test]
    fn a_mistake_is_named() {
        for (args, must_say) in [
            (&["--seeds", "10"][..], "such as 0..1000"),
            (&["--seeds", "9..9"], "is no range"),
            (&["--seeds", "0..9223372036854775809"], "is no range"),
            (&["--shard", "8/8"], "such as 0/8"),
            (&["--shard", "0/0"], "such as 0/8"),
            (&["--jobs", "0"], "from 1 to 1024"),
            (&["more"], "does not know 'more'"),
        ] {
            let message = parsed(args).unwrap_err();
            assert!(message.contains(must_say), "{args:?}: {message}");
        }
    }
}
