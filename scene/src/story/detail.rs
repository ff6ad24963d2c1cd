//! The details that an author can leave out of a figure, with `hide`.

use crate::facts::{delivery, probe};
use crate::narration::text;
use ringside_core::Kind;
use ringside_sim::{MessageRecord, Trace};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    /// The numeric positions of tokens and keys on the ring.
    Positions,
    Timestamps,
    Vectors,
    /// The display of which responses counted towards the quorum.
    Tally,
    /// Responses that arrive after the client has its answer, and the acks of hints and transfers.
    Late,
    /// Handoff, anti-entropy, transfers and probes.
    Background,
    /// The comparison of a membership change with `hash mod nodes`.
    Baseline,
}

const NAMES: [(&str, Detail); 7] = [
    ("positions", Detail::Positions),
    ("timestamps", Detail::Timestamps),
    ("vectors", Detail::Vectors),
    ("tally", Detail::Tally),
    ("late", Detail::Late),
    ("background", Detail::Background),
    ("baseline", Detail::Baseline),
];

/// The set of details that an author has hidden, with one bit for each [`Detail`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Hidden(u8);

impl Hidden {
    pub(crate) const NONE: Self = Self(0);

    /// Parses the value of `hide`: names of details, separated by spaces, commas or, as in a URL, plus signs.
    pub(super) fn parse(list: &str) -> Result<Self, String> {
        let names = list.split(|letter: char| letter.is_whitespace() || matches!(letter, ',' | '+'));
        names.filter(|name| !name.is_empty()).try_fold(Self::NONE, |hidden, name| {
            let found = NAMES.iter().find(|(known, _)| name.eq_ignore_ascii_case(known));
            found.map(|(_, detail)| hidden.with(*detail)).ok_or_else(|| {
                let all = NAMES.map(|(known, _)| known).join(", ");
                format!(
                    "hide {:?} cannot be hidden; write some of: {all}",
                    text::clipped(name, text::LONGEST_IN_ERROR)
                )
            })
        })
    }

    pub(crate) const fn with(self, detail: Detail) -> Self {
        Self(self.0 | 1 << detail as u8)
    }

    pub(crate) const fn has(self, detail: Detail) -> bool {
        self.0 & 1 << detail as u8 != 0
    }

    /// Whether a message is left out of the figure, because it belongs to a hidden detail.
    pub(crate) fn hides(self, trace: &Trace, message: &MessageRecord) -> bool {
        let kind = message.envelope.message.kind();
        let is_background_ack = matches!(kind, Kind::HintAck | Kind::TransferAck);
        let is_background = is_background_ack || matches!(kind, Kind::Hint | Kind::Merkle | Kind::Transfer);
        self.has(Detail::Background) && (is_background || probe::is_probe(trace, message))
            || self.has(Detail::Late) && (is_background_ack || delivery::is_late(trace, message))
    }
}
