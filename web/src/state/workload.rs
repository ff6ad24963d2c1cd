//! The parameters of the workbench's traffic, as they are typed.

use ringside_core::Span;
use ringside_player::Session;
use ringside_sim::{Ratio, Workload, WorkloadRole};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TypedWorkload {
    pub(crate) rate: String,
    pub(crate) clients: String,
    pub(crate) keys: String,
    /// The share of requests that are gets, in percent.
    pub(crate) reads: String,
    /// The exponent of Zipf's law in thousandths; empty for a uniform distribution.
    pub(crate) zipf: String,
    /// The duration of the workload, in seconds.
    pub(crate) lasts: String,
}

impl Default for TypedWorkload {
    fn default() -> Self {
        let Workload { clients, rate, keys, zipf, reads, lasts, .. } = Session::TRAFFIC;
        Self {
            rate: rate.to_string(),
            clients: clients.to_string(),
            keys: keys.to_string(),
            reads: (100 * reads.numerator / reads.denominator).to_string(),
            zipf: zipf.map(|exponent| exponent.to_string()).unwrap_or_default(),
            lasts: (lasts.as_micros() / 1_000_000).to_string(),
        }
    }
}

impl TypedWorkload {
    /// The workload, or the key of the field that is wrong, and why.
    pub(crate) fn checked(&self) -> Result<Workload, (&'static str, String)> {
        let number = |name, text: &str| {
            let wrong = || (name, "write a whole number".to_owned());
            // A number that is too large for `u32` gets its error from `check` below.
            let number = text.trim().parse::<u64>().map_err(|_| wrong())?;
            Ok(u32::try_from(number).unwrap_or(u32::MAX))
        };
        let load = Workload {
            rate: number("rate", &self.rate)?,
            clients: number("clients", &self.clients)?,
            keys: number("keys", &self.keys)?,
            zipf: self.zipf.parse().ok(),
            reads: Ratio::new(number("reads", &self.reads)?, 100),
            lasts: Span::from_secs(u64::from(number("for", &self.lasts)?)),
            role: WorkloadRole::Plain,
        };
        load.check().map(|()| load)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_workbench_begins_with_the_playgrounds_traffic() {
        assert_eq!(TypedWorkload::default().checked(), Ok(Session::TRAFFIC));
    }
}
