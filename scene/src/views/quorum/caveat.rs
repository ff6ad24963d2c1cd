//! Why the story's actual requests can have another outcome than the worst case shows.

use crate::View;
use crate::narration::text;
use ringside_core::Level;
use ringside_sim::guarantee::{Guarantee, Risk, Threat};
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Act, OperationKind};
use std::fmt;

/// The most consistency levels that a caveat lists. More would make its sentence too long.
const MOST_NAMED_LEVELS: usize = 2;

pub(super) enum Caveat {
    /// A risk that can cause a stale read under the current settings, even without any fault.
    Obstacle(Risk),
    /// The guarantee for the property `fresh-reads`, whose exceptions are the faults that can still cause a stale read.
    Exceptions(Guarantee),
    /// The per-request consistency levels that the story uses.
    Levels(Vec<RequestLevel>),
}

/// The consistency level that a request asks for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RequestLevel {
    Read(Level),
    Write(Level),
}

impl fmt::Display for RequestLevel {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Read(level) => write!(formatter, "R = {}", level_name(level)),
            Self::Write(level) => write!(formatter, "W = {}", level_name(level)),
        }
    }
}

impl Caveat {
    /// The caveat for the scenario's requests whose own consistency level needs other responses than the cluster's default
    /// level does; `None` if there are no such requests.
    pub(super) fn of_levels(view: &View<'_>) -> Option<Self> {
        let config = &view.snapshot.config;
        let n = view.snapshot.replicas();
        let is_count = |level: Level| !level.is_local() && !matches!(level, Level::Any | Level::EachQuorum);
        let differs = |own: Level, usual: Level| {
            own != usual && !(is_count(own) && is_count(usual) && own.of(n) == usual.of(n))
        };
        let mut levels = Vec::new();
        for act in crate::facts::actions(view.recording) {
            let Act::Operation(operation) = act else { continue };
            let other = match operation.kind {
                OperationKind::GetAt { level } => {
                    differs(level, config.reads()).then_some(RequestLevel::Read(level))
                }
                OperationKind::PutAt { level, .. } | OperationKind::DeleteAt { level, .. } => {
                    differs(level, config.writes()).then_some(RequestLevel::Write(level))
                }
                OperationKind::Get | OperationKind::Put { .. } | OperationKind::Delete { .. } => None,
            };
            levels.extend(other.filter(|other| !levels.contains(other)));
        }
        (!levels.is_empty()).then_some(Self::Levels(levels))
    }

    pub(super) fn words(&self, view: &View<'_>) -> String {
        match self {
            Self::Obstacle(Risk { threat: Threat::Fallback, .. }) => {
                "Sloppy quorum: a fallback can still break this".to_owned()
            }
            Self::Obstacle(risk) => format!("Not guaranteed: {}", risk.reason),
            Self::Exceptions(guarantee) if guarantee.is_given() => text::capital(&guarantee.to_string()),
            Self::Exceptions(guarantee) => {
                format!("It can also break if {}", guarantee.unless().unwrap_or_default())
            }
            Self::Levels(own) => {
                let r = RequestLevel::Read(view.snapshot.config.reads());
                let w = RequestLevel::Write(view.snapshot.config.writes());
                let own = if own.len() > MOST_NAMED_LEVELS {
                    "other levels".to_owned()
                } else {
                    text::list(own.iter().map(RequestLevel::to_string).collect())
                };
                format!("This assumes {r} and {w}, but the story uses {own}")
            }
        }
    }

    /// The caveat's short name, for a picture that has only one line for all caveats; `None` if that line omits it.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the other threats need a fault, or quorums that do not overlap"
    )]
    pub(super) fn noun(&self) -> Option<&'static str> {
        match self {
            Self::Obstacle(risk) => Some(match risk.threat {
                Threat::Fallback => "fallbacks",
                Threat::HintAck => "hints",
                Threat::PlainVectors => "concurrent writes",
                Threat::CollectedTombstone => "collected tombstones",
                Threat::LateWrite => "late writes",
                Threat::PrunedCounter => "reused counters",
                _ => "other risks",
            }),
            // The caption already says that no node fails, so wrong clocks are the only exception worth naming.
            Self::Exceptions(guarantee) => {
                guarantee.exceptions().any(|risk| risk.threat == Threat::WrongClock).then_some("clocks")
            }
            Self::Levels(_) => Some("the story’s levels"),
        }
    }
}
