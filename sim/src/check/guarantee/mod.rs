//! What settings guarantee: the one table of what can violate each property. The public module `guarantee` has an example.

pub(crate) mod exchanges;
pub(crate) mod fault;
mod overlap;
mod settings;
mod table;
#[cfg(test)]
mod tests;
mod threat;

pub use fault::Fault;
pub(crate) use overlap::Asked;
pub use overlap::quorums_overlap;
pub use settings::Settings;
pub use threat::Threat;

use crate::model::claim::Claim;
use std::fmt;

/// What some settings guarantee of one property, and what can violate it. A guarantee is displayed as a phrase that begins with
/// "guaranteed" or "not guaranteed".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guarantee {
    property: Claim,
    basis: String,
    pub(crate) risks: Vec<Risk>,
}

/// A threat to which the settings expose a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Risk {
    /// The way in which the property can be violated.
    pub threat: Threat,
    /// The mildest class of faults that can trigger the threat. [`Fault::Timing`] means that the threat needs no fault, and
    /// `None` that the search for violations does not try it by default.
    pub fault: Option<Fault>,
    /// Why the threat leaves the property without a guarantee, as a clause.
    pub reason: &'static str,
    /// Whether this risk is an exception to the guarantee and has occurred in the run. Only
    /// [`Recording::guarantee`](crate::Recording::guarantee) sets this.
    pub has_occurred: bool,
}

impl Guarantee {
    /// The property.
    #[must_use]
    pub const fn property(&self) -> Claim {
        self.property
    }

    /// Whether the settings guarantee the property, but for its [exceptions](Guarantee::exceptions).
    #[must_use]
    pub fn is_given(&self) -> bool {
        self.obstacles().next().is_none()
    }

    /// Whether the settings guarantee the property, and none of the exceptions has occurred.
    #[must_use]
    pub fn is_intact(&self) -> bool {
        self.is_given() && self.exceptions().all(|exception| !exception.has_occurred)
    }

    /// Why the property holds as long as none of its risks occurs, as a clause.
    #[must_use]
    pub(crate) fn basis(&self) -> &str {
        &self.basis
    }

    /// What can break the property without any fault.
    pub fn obstacles(&self) -> impl Iterator<Item = &Risk> {
        self.risks.iter().filter(|risk| risk.needs_no_fault())
    }

    /// The risks that can violate the property only with a fault, or that the search does not try by default.
    pub fn exceptions(&self) -> impl Iterator<Item = &Risk> {
        self.risks.iter().filter(|risk| !risk.needs_no_fault())
    }

    /// The reasons of all obstacles, as one clause; empty if the guarantee is given.
    #[must_use]
    pub(crate) fn why_not(&self) -> String {
        self.obstacles().map(|risk| risk.reason).collect::<Vec<_>>().join("; ")
    }

    /// The exceptions as one clause, such as `a disk is lost or the ring changes`; `None` if there are none.
    #[must_use]
    pub fn unless(&self) -> Option<String> {
        any_of(self.exceptions())
    }

    /// The obstacles as one clause, such as `the quorums do not overlap`; `None` if there are none.
    #[must_use]
    pub fn fails_if(&self) -> Option<String> {
        any_of(self.obstacles())
    }
}

fn any_of<'a>(risks: impl Iterator<Item = &'a Risk>) -> Option<String> {
    let condition = |risk: &Risk| {
        let mark = if risk.has_occurred { " (occurred)" } else { "" };
        format!("{}{mark}", risk.threat.condition())
    };
    match &risks.map(condition).collect::<Vec<_>>()[..] {
        [] => None,
        [only] => Some(only.clone()),
        [one, other] => Some(format!("{one} or {other}")),
        [most @ .., last] => Some(format!("{}, or {last}", most.join(", "))),
    }
}

impl fmt::Display for Guarantee {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.unless() {
            _ if !self.is_given() => write!(f, "not guaranteed: {}", self.why_not()),
            Some(exceptions) => write!(f, "guaranteed unless {exceptions}"),
            None => f.write_str("guaranteed"),
        }
    }
}

impl Risk {
    pub(crate) fn needs_no_fault(&self) -> bool {
        self.fault == Some(Fault::Timing)
    }

    /// Whether faults of these classes can trigger the threat.
    pub(crate) fn is_within(&self, classes: &[Fault]) -> bool {
        match self.fault {
            None => false,
            Some(Fault::Timing) => true,
            Some(Fault::Loss) => classes.iter().any(|class| class.loses_messages()),
            Some(fault) => classes.contains(&fault),
        }
    }
}
