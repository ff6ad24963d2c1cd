//! The parts that several views draw: a ring's geometry, nodes, values, clients and the paths of messages.

pub mod band;
pub(crate) mod beliefs;
pub(crate) mod cards;
pub(crate) mod chips;
pub(crate) mod clients;
pub(crate) mod course;
pub(crate) mod dial;
pub(crate) mod flights;
pub(crate) mod grips;
pub(crate) mod labels;
pub mod layout;
pub(crate) mod lesson;
pub(crate) mod node;
pub(crate) mod panel;
pub mod part;
pub(crate) mod partition;
pub(crate) mod places;
pub mod reach;
pub(crate) mod row;
pub(crate) mod staging;
pub(crate) mod summary;
pub(crate) mod symbols;
pub(crate) mod tally;
pub mod values;
pub mod verdict;
pub mod walk;
