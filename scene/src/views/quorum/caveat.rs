//! Why the story's actual requests can have another outcome than the worst case shows.

use crate::View;
use crate::narration::text;
use ringside_core::Level;
use ringside_sim::guarantee::{Guarantee, Risk, Threat};
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Act, OperationKind};
use std::fmt;

pub(super) enum Caveat {
    /// The settings let it break a fresh read without any fault.
    Obstacle(Risk),
    /// The exceptions of `fresh-reads`.
    Exceptions(Guarantee),
    /// The per-request consistency levels that the story uses.
    Levels(Vec<Asked>),
}

/// The consistency level that a request asks for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Asked {
    Read(Level),
    Write(Level),
}

impl fmt::Display for Asked {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Read(level) => write!(formatter, "R = {}", level_name(level)),
            Self::Write(level) => write!(formatter, "W = {}", level_name(level)),
        }
    }
}

impl Caveat {
    /// The per-request consistency levels in the story that require other responses than the cluster's levels do.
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
                    differs(level, config.reads()).then_some(Asked::Read(level))
                }
                OperationKind::PutAt { level, .. } | OperationKind::DeleteAt { level, .. } => {
                    differs(level, config.writes()).then_some(Asked::Write(level))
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
                let r = Asked::Read(view.snapshot.config.reads());
                let w = Asked::Write(view.snapshot.config.writes());
                let own = if own.len() > 2 {
                    "other levels".to_owned()
                } else {
                    text::list(own.iter().map(Asked::to_string).collect())
                };
                format!("This assumes {r} and {w}, but the story uses {own}")
            }
        }
    }

    /// Its short name, for the one-line list in a low picture.
    pub(super) fn noun(&self) -> Option<&'static str> {
        match self {
            Self::Obstacle(risk) => Some(match risk.threat {
                Threat::Fallback => "fallbacks",
                Threat::HintAck => "hints",
                Threat::PlainVectors => "concurrent writes",
                Threat::CollectedTombstone => "collected tombstones",
                Threat::LateWrite => "late writes",
                Threat::PrunedCounter | _ => "reused counters",
            }),
            // The caption says that no node fails, which leaves the clocks.
            Self::Exceptions(guarantee) => {
                guarantee.exceptions().any(|risk| risk.threat == Threat::WrongClock).then_some("clocks")
            }
            Self::Levels(_) => Some("the story’s levels"),
        }
    }
}
