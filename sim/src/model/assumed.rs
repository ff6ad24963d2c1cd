//! What an import had to assume: replication factors, and the positions of tokens.
//!
//! A scenario has no field that marks them as assumed. A sentence in its `about` does, which files and links keep.

use super::scenario::Scenario;

/// The fixed parts of the sentence about an assumed factor: before the datacenter, and before the number. Saved files contain
/// this wording, so it must not change.
const SENTENCE: [&str; 2] = ["The replication factor of ", " is assumed to be "];

/// The sentence that marks a saved import whose datacenters have replicas that its keyspace does not promise them. Saved files
/// contain this wording, so it must not change.
pub(crate) const DIVIDED_REPLICAS: &str =
    "Replicas are divided among the datacenters; SimpleStrategy may put all into one.";

/// How an import has chosen the positions of tokens.
#[derive(Clone, Copy)]
pub(crate) enum Positions {
    Random,
    Even,
    Fitted,
}

impl Positions {
    /// The sentence that states the choice, with `detail` before its full stop.
    pub(crate) fn sentence(self, detail: &str) -> String {
        format!("{}{detail}.", self.opening())
    }

    /// Saved files contain this wording, so it must not change.
    const fn opening(self) -> &'static str {
        match self {
            Self::Random => "Token positions are random",
            Self::Even => "Token positions are evenly spaced",
            Self::Fitted => "Token positions are estimated",
        }
    }
}

/// Whether a scenario was imported, so that its token positions are not those of the real cluster.
///
/// False once the user has removed the sentence about them from the assumptions in the scenario's `about`.
#[must_use]
pub fn has_assumed_tokens(scenario: &Scenario) -> bool {
    let Some((_, assumed)) = scenario.about.split_once("**Assumed:**") else { return false };
    [Positions::Random, Positions::Even, Positions::Fitted]
        .into_iter()
        .any(|kind| assumed.contains(kind.opening()))
}

/// A sentence to show with every result of an imported scenario whose replication factor the input did not give.
///
/// `None` once the user has changed each such factor, or removed its sentence from the scenario's `about`.
///
/// ```
/// use ringside_sim::import::{Import, assumed_replication};
/// let status = b"Datacenter: east\nUN 192.0.2.1 1 GiB 16 ? 7d1c0b52-01 rack1";
/// assert!(assumed_replication(Import::read(status, None)?.file.scenario()).is_some());
/// assert!(assumed_replication(Import::read(status, "1".parse().ok())?.file.scenario()).is_none());
/// # Ok::<(), ringside_sim::ScenarioError>(())
/// ```
#[must_use]
pub fn assumed_replication(Scenario { about, setup, .. }: &Scenario) -> Option<String> {
    let noted = noted(about);
    // A factor still counts as assumed after its datacenter was renamed, divided or merged: none of these confirms the factor.
    let is_gone = |datacenter: &str| setup.centres.iter().all(|centre| centre.name != datacenter);
    let is_assumed = |name: &str, copies: u32| {
        noted
            .iter()
            .any(|(datacenter, factor)| *factor == copies && (*datacenter == name || is_gone(datacenter)))
    };
    let centres = setup.centres.iter().filter(|centre| is_assumed(&centre.name, centre.copies));
    let mut factors: Vec<String> =
        centres.map(|centre| format!("{} in {}", centre.copies, centre.name)).collect();
    if setup.centres.is_empty() && is_assumed("", setup.config.n) {
        factors.push(setup.config.n.to_string());
    }
    (!factors.is_empty()).then(|| {
        let factors = factors.join(", ");
        format!("The replication factor was assumed ({factors}). To state it, import with CREATE KEYSPACE or --rf.")
    })
}

/// Passes the assumed factors of a scenario on to one that was derived from it, such as a counterexample.
pub fn inherit_assumed_replication(origin: &Scenario, derived: &mut Scenario) {
    if assumed_replication(origin).is_some() {
        for (datacenter, factor) in noted(&origin.about) {
            derived.about += &format!(" {}", sentence(datacenter, factor));
        }
    }
}

/// The sentence that says that a datacenter's factor is assumed.
pub(crate) fn sentence(datacenter: &str, factor: u32) -> String {
    format!("{}{datacenter}{}{factor}.", SENTENCE[0], SENTENCE[1])
}

/// The datacenters and factors of each [`sentence`] in a text.
fn noted(about: &str) -> Vec<(&str, u32)> {
    let noted = about.split(SENTENCE[0]).skip(1).filter_map(|sentence| {
        let (datacenter, rest) = sentence.split_once(SENTENCE[1])?;
        Some((datacenter, rest.split('.').next()?.parse().ok()?))
    });
    noted.collect()
}
