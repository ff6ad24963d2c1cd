//! The state machine of Ringside's page and embeds. A [`Session`] is a run, what the visitor is doing with it, and what the stage shows.
//!
//! It uses no browser API. Its host sends an [`Intent`] for each thing that the visitor does, reports each frame, and draws the scene.
//!
//! ```
//! use ringside_player::{Action, Intent, Request, Session};
//! use ringside_scene::Selection;
//!
//! let mut session = Session::open(Default::default(), Vec::new());
//! session.handle(Action::Ask(Request::put("cart", "milk")))?;
//! while session.frame(16.0) {
//!     session.look_ahead(400);
//!     println!("{}", session.caption(&Selection::default()).whole());
//! }
//! session.handle(Intent::Undo)?;
//! assert!(session.recording().acts().is_empty());
//! # Ok::<(), ringside_player::Refusal>(())
//! ```
//!
//! Prefer intents to the session's other methods that change it: most of those keep no history for [`Intent::Undo`].

#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod actions;
mod activity;
mod compat;
mod intents;
mod playback;
mod run;
mod session;
mod stage;

pub use actions::experiments::Until;
pub use actions::requests::{Asked, Request};
pub use actions::restarts::Restart;
pub use actions::rings::RingChange;
pub use actions::sender::Via;
pub use actions::settings::{Quorum, Setting};
pub use actions::{Action, sites};
pub use activity::answers::{Answer, Answers};
pub use activity::challenge::{ChallengeState, Control};
pub use activity::lesson_step::{LessonStep, TaskState};
pub use activity::topic::Topic;
pub use activity::tuned::Tuning;
pub use activity::workbench::Sender;
pub use intents::bookmark::{Bookmark, Past};
pub use intents::{Intent, Refusal};
pub use playback::animation::{Animation, Frame};
pub use playback::seek::Seek;
pub use playback::{clock, units};
pub use run::verdicts::{Moment, Question};
pub use run::{Branch, Fork, label};
pub use session::Session;
pub use stage::press::Press;
pub use stage::sketch::Drag;
pub use stage::status::StatusKind;
