//! Converts results to and from JSON. Each key is the name of its field, so writer and reader cannot disagree.
//!
//! `serde`'s derived `Deserialize` would do the same, but adds too much code to the page's wasm.

use super::{RemedyStatus, Status};
use ringside_sim::Claim;
use ringside_sim::guarantee::Fault;
use serde_json::Value as Json;

/// The value of a key.
pub(crate) trait Field: Sized {
    /// `None` omits the key.
    fn write(&self) -> Option<Json>;
    /// `json` is `None` if the key is missing. Returns `None` unless `write` could have produced it.
    fn read(json: Option<&Json>) -> Option<Self>;
}

/// Defines structs that are JSON objects with a key for each field.
macro_rules! objects {
    ($($(#[$meta:meta])* pub struct $name:ident { $($(#[$doc:meta])* pub $field:ident: $type:ty,)* })*) => {$(
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct $name { $($(#[$doc])* pub $field: $type,)* }

        impl Field for $name {
            fn write(&self) -> Option<Json> {
                let mut object = Json::Null;
                $(json::insert(&mut object, stringify!($field), self.$field.write());)*
                Some(object)
            }
            fn read(json: Option<&Json>) -> Option<Self> {
                let object = json?;
                Some(Self { $($field: Field::read(object.get(stringify!($field)))?,)* })
            }
        }
    )*};
}
pub(super) use objects;

pub(crate) fn insert(object: &mut Json, key: &str, value: Option<Json>) {
    if let Some(value) = value {
        object[key] = value;
    }
}

/// Implements [`Field`] for types that are one JSON value: `type: how to write it, how to read it;`.
macro_rules! values {
    ($($type:ty: |$value:ident| $write:expr, |$json:ident| $read:expr;)*) => {$(
        impl Field for $type {
            fn write(&self) -> Option<Json> {
                let $value = self;
                Some($write.into())
            }
            fn read(json: Option<&Json>) -> Option<Self> {
                let $json = json?;
                $read
            }
        }
    )*};
}

values! {
    bool: |flag| *flag, |json| json.as_bool();
    u64: |number| *number, |json| json.as_u64();
    String: |text| text.as_str(), |json| json.as_str().map(str::to_owned);
    Claim: |property| property.name(), |json| Self::ALL.iter().copied().find(|one| json == one.name());
    Fault: |fault| fault.name(), |json| Self::ALL.iter().copied().find(|one| json == one.name());
    Status: |status| status.name(), |json| Self::ALL.iter().copied().find(|one| json == one.name());
}

impl<T: Field> Field for Option<T> {
    fn write(&self) -> Option<Json> {
        self.as_ref().map_or(Some(Json::Null), T::write)
    }

    fn read(json: Option<&Json>) -> Option<Self> {
        if json?.is_null() { Some(None) } else { T::read(json).map(Some) }
    }
}

// Loops compile to less code than `collect`.
impl<T: Field> Field for Vec<T> {
    fn write(&self) -> Option<Json> {
        let mut items = Vec::new();
        for item in self {
            items.push(item.write()?);
        }
        Some(Json::Array(items))
    }

    fn read(json: Option<&Json>) -> Option<Self> {
        let mut items = Self::new();
        for item in json?.as_array()? {
            items.push(T::read(Some(item))?);
        }
        Some(items)
    }
}

impl Field for RemedyStatus {
    fn write(&self) -> Option<Json> {
        match self {
            Self::Pending => None,
            Self::NoneFound => Some(Json::Null),
            Self::Found(remedy) => remedy.write(),
        }
    }

    fn read(json: Option<&Json>) -> Option<Self> {
        match json {
            None => Some(Self::Pending),
            Some(Json::Null) => Some(Self::NoneFound),
            Some(_) => Field::read(json).map(Self::Found),
        }
    }
}
