//! Runs a scenario under a reader's choices: the tasks of a lesson, the settings of a challenge, the controls of an embedded
//! figure, and a race between a put and a get.

pub mod challenge;
pub(crate) mod lesson;
pub mod race;
pub mod tuning;
