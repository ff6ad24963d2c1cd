//! Identifiers, keys and values. Each is a distinct type, so that they cannot be mixed up.

use alloc::sync::Arc;
use core::fmt;

/// Identifies a node by its index in the cluster's list of names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct NodeId(pub u32);

/// Identifies a client request. The host assigns ids and must never reuse one within a cluster. Ids should increase over time:
/// see [`Forwarded`](crate::node::forwarded::Forwarded).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct RequestId(pub u64);

/// One incarnation of a node, from one start to the next. Version vectors have one entry per actor.
///
/// The host never reuses a boot number, so a node cannot reissue an existing [`Dot`](crate::Dot) even after its disk is lost or
/// restored from an old snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Actor {
    /// The node.
    pub node: NodeId,
    /// Its boot number: see [`Start::boot`](crate::Start::boot).
    pub boot: u32,
}

/// A key of the store, at most [`Key::MAX_BYTES`] bytes of text. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Key(
    #[cfg_attr(feature = "serde", serde(deserialize_with = "text::<{ Key::MAX_BYTES }, _>"))] Arc<str>,
);

/// A value of the store, at most [`Value::MAX_BYTES`] bytes of text. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Value(
    #[cfg_attr(feature = "serde", serde(deserialize_with = "text::<{ Value::MAX_BYTES }, _>"))] Arc<str>,
);

impl Key {
    /// The maximum length, in bytes.
    pub const MAX_BYTES: usize = 256;

    /// Creates a key without checking its length. Validate user input against [`Key::MAX_BYTES`] first.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(Arc::from(text))
    }

    /// The text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Value {
    /// The maximum length, in bytes.
    pub const MAX_BYTES: usize = 65_536;

    /// Creates a value without checking its length. Validate user input against [`Value::MAX_BYTES`] first.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(Arc::from(text))
    }

    /// The text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl NodeId {
    /// The id as an index into the list of names.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Deserialises the text of a key or value of at most `MOST` bytes.
#[cfg(feature = "serde")]
fn text<'de, const MOST: usize, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Arc<str>, D::Error> {
    let text: Arc<str> = serde::Deserialize::deserialize(deserializer)?;
    if text.len() > MOST {
        let error = format_args!("a text has {} bytes, where {MOST} are the most", text.len());
        return Err(serde::de::Error::custom(error));
    }
    Ok(text)
}
