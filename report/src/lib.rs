//! Results as JSON, in the formats that the command line and the JavaScript API share.
//!
//! [`Report`] is the object that `ringside run --json` prints. [`ops`] and [`properties`] give two of its parts at any position of a
//! run, without later events. [`trace`] lists the run event by event, and [`find`] has the results of `ringside find`.

mod events;
pub mod find;
mod metrics;
mod run;
mod schema;
mod settings;

pub use events::{lines as trace, write_trace};
pub use metrics::ms;
pub use run::{
    Claimed, Expected, Node, Operation, Property, Refused, Report, Solvable, Stopped, ops, properties,
};
pub use schema::schema;
pub use settings::settings;
