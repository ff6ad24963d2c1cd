//! Why an operation did not succeed, and the error that its client receives.

use super::Op;
use crate::model::setup::Setup;
use ringside_core::{Refusal, Span};

/// Why an operation did not succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The node that the client asked was down.
    NodeDown,
    /// No answer reached the client within this time.
    Unanswered(Span),
    /// The node that the client asked probed the replicas for a live one. None replied, so it never forwarded the write.
    NobodyReplied(Refusal),
    /// The request was refused before it began.
    Refused(Refusal),
    /// The coordinator's timeout expired.
    TooFew {
        /// The responses that had counted.
        have: u32,
        /// The responses that were needed.
        need: u32,
    },
    /// A blocking read repair timed out.
    NotRepaired {
        /// The replicas that hold what was read.
        have: u32,
        /// The replicas that had to.
        need: u32,
    },
    /// The node that the client asked shed the request, since its queue was full.
    Overloaded,
}

impl Failure {
    /// Whether too few nodes were available to begin. Nothing was stored, so the request is safe to send again.
    #[must_use]
    pub const fn is_unavailable(self) -> bool {
        match self {
            Self::NodeDown => true,
            Self::NobodyReplied(refusal) | Self::Refused(refusal) => {
                matches!(refusal, Refusal::TooFewNodes { .. } | Refusal::TooFewThere { .. })
            }
            Self::Unanswered(_) | Self::TooFew { .. } | Self::NotRepaired { .. } | Self::Overloaded => false,
        }
    }

    /// The error that the client of `op` receives, such as `unavailable: 0 of 2 acks from west`.
    #[must_use]
    pub fn message(self, op: &Op, setup: &Setup) -> String {
        let kind = match self {
            _ if self.is_unavailable() => "unavailable: ",
            Self::NobodyReplied(_) | Self::Refused(_) => "refused: ",
            Self::TooFew { .. } | Self::NotRepaired { .. } => "timed out: ",
            Self::NodeDown | Self::Unanswered(_) | Self::Overloaded => "",
        };
        format!("{kind}{}", self.detail(op, setup))
    }

    /// The [message](Self::message) without its kind: `0 of 2 acks from west`.
    #[must_use]
    pub fn detail(self, op: &Op, setup: &Setup) -> String {
        let responses = if op.kind.is_write() { "acks" } else { "replies" };
        match self {
            Self::NodeDown => format!("node {} is down", setup.name(op.via)),
            Self::Overloaded => format!("node {} is overloaded", setup.name(op.via)),
            Self::Unanswered(patience) => format!("no answer within {patience}"),
            Self::TooFew { have, need } => format!("{have} of {need} {responses}"),
            Self::NotRepaired { have, need } => format!("{have} of {need} replicas hold what was read"),
            Self::NobodyReplied(refusal) | Self::Refused(refusal) => match refusal {
                Refusal::TooFewThere { centre, have, need } => {
                    let datacenter =
                        setup.centres.get(centre as usize).map_or("its datacenter", |it| &it.name);
                    format!("{have} of {need} {responses} from {datacenter}")
                }
                Refusal::TooFewNodes { have, need } => format!("{have} of {need} replicas"),
                Refusal::ContextOfAnotherKey => "the context belongs to another key".to_owned(),
                Refusal::ContextFromNowhere => {
                    "the context claims writes that its coordinator never made".to_owned()
                }
            },
        }
    }
}
