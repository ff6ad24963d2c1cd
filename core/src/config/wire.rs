//! Validates settings on deserialisation. The calls below go to the derived inherent functions, which do not validate and have
//! the same names as the trait methods.

use super::Config;
use crate::node::cluster::check_settings;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

impl Serialize for Config {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Self::serialize(self, serializer)
    }
}

impl<'de> Deserialize<'de> for Config {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let config = Self::deserialize(deserializer)?;
        check_settings(&config).map_err(de::Error::custom)?;
        Ok(config)
    }
}
