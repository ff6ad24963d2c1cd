//! A story under a reader's choices: the tasks of a lesson, the settings of a challenge, the controls of a figure, and a race.

pub mod challenge;
pub mod lesson;
pub mod race;
pub mod tuning;
