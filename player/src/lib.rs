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
//! The session's other methods that change it are a host's own work, such as [`Session::frame`].
//!
//! # Terms
//!
//! - A *position* in a run is the number of events so far. A *spot* is a position with a time.
//! - A *whole position* is a place on the ring as a whole number, as a scenario file writes it.
//! - The *stage* is the area that shows the picture. The *workbench* is the layout of the page that has every control.
//! - A *scripted* run is driven by a program, as in an embed.
//! - The *opening* is the put and the get through which the playground leads a new visitor.
//! - A *stop* is a place at which a lesson, an experiment or a comparison rests.
//! - The *point* of a story or a comparison is the moment that it is meant to show, such as a stale answer.
//! - An error that is *a clause* has no capital and no full stop, so that a caller can put it into a sentence.

mod actions;
mod activity;
mod animation;
mod deck;
mod excerpt;
mod history;
mod intent;
mod playback;
mod press;
mod refusal;
mod run;
mod scenes;
mod session;
mod stage;
mod status;

pub use actions::experiments::Until;
pub use actions::requests::Request;
pub use actions::restarts::Restart;
pub use actions::rings::RingChange;
pub use actions::seek::Seek;
pub use actions::settings::Setting;
pub use actions::{Action, sites};
pub use activity::answers::{Answer, Answers};
pub use activity::challenge::ChallengeState;
pub use activity::lesson_step::{LessonStep, TaskState};
pub use activity::slides::Slide;
pub use activity::workbench::{Sender, Via};
pub use animation::{Animation, Frame};
pub use excerpt::{Excerpt, Remark};
pub use history::bookmark::{Bookmark, Past};
pub use intent::Intent;
pub use playback::Departure;
pub use playback::{clock, units};
pub use press::Press;
pub use refusal::Refusal;
pub use run::verdicts::{Moment, Question};
pub use run::{Branch, Fork};
pub use session::Session;
pub use stage::control::Control;
pub use stage::sketch::Drag;
pub use stage::sliders::Quorum;
pub use stage::tuning::{Count, Tuning};
pub use status::StatusKind;
