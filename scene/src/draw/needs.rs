//! What a picture needs in order to show its story whole: more height, or parts that go into a table below it.

/// A part of a story that can go below its picture. The variants are in the order of the table's sections.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// The ring's panel, which has the ring's other parts wherever it is.
    Panel,
    /// What each node holds.
    Values,
    /// Why a node has left another out of a request.
    Beliefs,
    /// The clients' requests and answers.
    Requests,
    /// The keys that have a place on the ring.
    Keys,
    /// The whole name for each node's disc.
    Names,
}

/// A set of [`Part`]s.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Parts(u8);

/// What a view has asked for while it was drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Needs {
    /// The least height for the drawing, in pixels; 0 if any will do.
    pub(crate) height: f64,
    pub(crate) below: Parts,
    /// Whether the timeline of a workload has found no room.
    pub(crate) lacks_timeline: bool,
}

impl Part {
    pub(crate) const ALL: [Self; 6] =
        [Self::Panel, Self::Values, Self::Beliefs, Self::Requests, Self::Keys, Self::Names];
}

impl Parts {
    pub(crate) const NONE: Self = Self(0);

    pub(crate) const fn has(self, part: Part) -> bool {
        self.0 & 1 << part as u8 != 0
    }

    /// Whether the set has no other parts than these.
    pub(crate) const fn is_within(self, other: Self) -> bool {
        self.0 & !other.0 == 0
    }

    pub(crate) const fn with(self, part: Part) -> Self {
        Self(self.0 | 1 << part as u8)
    }

    pub(crate) const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl Needs {
    pub(crate) const NONE: Self = Self { height: 0.0, below: Parts::NONE, lacks_timeline: false };

    pub(crate) const fn and(self, other: Self) -> Self {
        Self {
            height: self.height.max(other.height),
            below: self.below.and(other.below),
            lacks_timeline: self.lacks_timeline || other.lacks_timeline,
        }
    }

    /// Whether a drawing of this height, without a table below it, meets the needs.
    pub(crate) fn are_met_by(self, height: f64) -> bool {
        self.height <= height && self.below == Parts::NONE
    }
}
