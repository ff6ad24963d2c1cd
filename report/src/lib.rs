//! The outcome of a run as JSON, in the words of `ringside run --json`, for the command line and for scripts on a page.
//!
//! [`Report`] is the whole object. [`ops`] and [`claims`] are two of its parts at any position of a run, for a viewer
//! who has not seen the rest yet. [`trace`] is the run event by event.

mod events;
pub mod find;
mod metrics;
mod run;
mod schema;
mod settings;

pub use events::{lines as trace, write_trace};
pub use metrics::ms;
pub use run::{Claimed, Expected, Node, Operation, Refused, Report, Stopped, claims, ops};
pub use schema::schema;
pub use settings::{file_settings, settings};
