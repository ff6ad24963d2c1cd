//! The serialised form of a [`Config`], which is validated on deserialisation.
//!
//! A positional format cannot skip a field, so the form never gains one. A later setting is written only if it differs from its
//! default, inside an extra variant of `quorum`.

use super::{
    Config, Coordination, Counters, Detector, HintHolder, Level, PendingAcks, Quorum, ReadFanout, ReadRepair,
    RuleSet, StreamFrom, Tombstones, Versions,
};
use crate::node::cluster::check_settings;
use crate::time::Span;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// Declares the form from two lists, which together must name every field of [`Config`].
macro_rules! form {
    (
        first { $($(#[$attribute:meta])* $field:ident: $type:ty,)+ }
        later { $($later:ident: $later_type:ty as $variant:ident,)+ }
    ) => {
        #[derive(Serialize, Deserialize)]
        #[serde(rename = "Config")]
        struct Fields {
            $($(#[$attribute])* $field: $type,)+
        }

        /// A later setting with its value.
        #[derive(Serialize, Deserialize)]
        enum Later {
            $($variant($later_type),)+
        }

        impl From<&Config> for Fields {
            fn from(config: &Config) -> Self {
                let Config { $($field,)+ $($later,)+ health: _ } = *config;
                let usual = Config::default();
                let mut later = Vec::new();
                $(later.extend(($later != usual.$later).then_some(Later::$variant($later)));)+
                let mut fields = Self { $($field: $field.into(),)+ };
                if !later.is_empty() {
                    fields.quorum = QuorumField::With(config.quorum, later);
                }
                fields
            }
        }

        impl From<Fields> for Config {
            fn from(fields: Fields) -> Self {
                let mut others = Self::default();
                if let QuorumField::With(_, later) = &fields.quorum {
                    for setting in later {
                        match *setting {
                            $(Later::$variant(value) => others.$later = value,)+
                        }
                    }
                }
                Self { $($field: fields.$field.into(),)+ ..others }
            }
        }
    };
}

form! {
    // This list never changes.
    first {
        n: u32,
        r: u32,
        w: u32,
        #[serde(default)]
        read_level: Option<Level>,
        #[serde(default)]
        write_level: Option<Level>,
        quorum: QuorumField,
        versions: Versions,
        clock_limit: u32,
        counters: Counters,
        read_repair: ReadRepair,
        hinted_handoff: bool,
        hint_window: Span,
        anti_entropy: Option<Span>,
        gossip: Option<Span>,
        gossip_fanout: u32,
        failure_detector: Detector,
        tombstones: Tombstones,
        pending_acks: PendingAcks,
        stream_from: StreamFrom,
        timeout: Span,
    }
    // A new setting goes at the end.
    later {
        read_fanout: ReadFanout as ReadFanout,
        coordinator: Coordination as Coordinator,
        hint_holder: HintHolder as HintHolder,
        rules: RuleSet as Rules,
    }
}

/// A [`Quorum`] with an extra variant for the later settings.
#[derive(Serialize, Deserialize)]
#[serde(rename = "Quorum")]
enum QuorumField {
    Strict,
    Sloppy,
    With(Quorum, Vec<Later>),
}

impl From<Quorum> for QuorumField {
    fn from(quorum: Quorum) -> Self {
        match quorum {
            Quorum::Strict => Self::Strict,
            Quorum::Sloppy => Self::Sloppy,
        }
    }
}

impl From<QuorumField> for Quorum {
    fn from(field: QuorumField) -> Self {
        match field {
            QuorumField::Strict => Self::Strict,
            QuorumField::Sloppy => Self::Sloppy,
            QuorumField::With(quorum, _) => quorum,
        }
    }
}

impl Serialize for Config {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Fields::from(self).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Config {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let config = Self::from(Fields::deserialize(deserializer)?);
        check_settings(&config).map_err(de::Error::custom)?;
        Ok(config)
    }
}
