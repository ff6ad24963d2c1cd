//! What the page shows, as a figure for a document.
//!
//! The playground's run is *retold*: the visitor's actions become untimed steps, without the opening. That shifts the delays, so
//! `search` looks for a seed and a moment that give the page's picture. If there is none, and outside the playground, the excerpt has
//! the *exact* run. A caption that compares two durations becomes a comparison.

mod default_moment;
mod durations;
mod exact;
mod picture;
mod retelling;
mod search;
mod title;

use crate::history::bookmark::{Bookmark, Past};
use crate::intent::Intent;
use crate::refusal::Refusal;
use crate::session::Session;
use picture::Picture;
use ringside_core::Time;
use ringside_scene::StageView;

/// The events between two looks at whether a bookmark's moment is reached.
const SLICE: u64 = 10_000;

/// A run, a moment and a view, with which a player shows what a session shows. [`Excerpt::of`] makes one.
#[derive(Clone, Debug)]
pub struct Excerpt {
    /// The run and the moment for a link, with the view and the comparison. Without a view, the picture follows the story.
    pub bookmark: Bookmark,
    /// The same run as the text of a scenario file.
    pub text: String,
    /// The player's `at` for that text, which may be [`figure::END`](ringside_scene::figure::END).
    pub at: Time,
    /// Whether a player with the bookmark's view opens on this picture anyway. If it is given no moment, its first *Play* starts at
    /// the beginning of the story.
    pub is_default_moment: bool,
    /// What the author should know before publishing it.
    pub remarks: Vec<Remark>,
}

/// A way in which an [`Excerpt`] has more or less than its author may expect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The playground's run could not be retold, and has the opening.
    IncludesOpening,
    /// The playground's run could not be retold, and has no opening.
    HasExactTimes,
    /// Only the link has the step within a request.
    TextLacksStep,
    /// Only the link has the typed key.
    TextLacksKey,
    /// The text has another picture for another reason, such as a second event in the same microsecond.
    TextDiffers,
    /// The figure compares two durations of a retold story, whose messages have other delays than on the page.
    HasOtherDurations,
    /// The page shows the close-up of one request, and the figure the traffic that this returns to.
    LacksCloseUp,
    /// The text's comparison has other numbers than the page's, or is too long to check.
    TextHasOtherNumbers,
    /// The page counts the latest of several runs of traffic, and the text all of them.
    TextHasEarlierTraffic,
    /// The text has the key of a lookup and its replicas, and only the link has the walk from one to the next.
    TextLacksWalk,
}

impl Remark {
    /// The remark for an author, to whom the text is a code block.
    pub const fn sentence(self) -> &'static str {
        match self {
            Self::IncludesOpening => {
                "This picture needs the exact run, which includes the playground’s opening."
            }
            Self::HasExactTimes => "This picture needs the exact run, so each step has its time.",
            Self::TextLacksStep => {
                "A code block cannot name a step within a request, and shows the nearest moment."
            }
            Self::TextLacksKey => "A code block cannot look up a key, and shows its last step instead.",
            Self::TextLacksWalk => "A code block marks the key’s replicas, but not the walk along the ring.",
            Self::TextHasOtherNumbers => {
                "A code block and the saved figure repeat the comparison with other random delays, so their numbers may differ. \
                 The link has the page’s numbers."
            }
            Self::TextHasEarlierTraffic => {
                "A code block and the saved figure count all your traffic. The link has only the latest, as the page does."
            }
            Self::HasOtherDurations => {
                "The figure repeats your steps with other random delays, so its durations are not those of the page."
            }
            Self::LacksCloseUp => {
                "A figure cannot step through one request of a workload, so it shows the traffic."
            }
            Self::TextDiffers => {
                "A code block cannot name exactly this picture, and shows the nearest moment."
            }
        }
    }
}

impl Excerpt {
    /// What a session's stage shows, for a document. This repeats the run, in the playground many times, so it takes longer than a frame.
    pub fn of(session: &Session) -> Self {
        if session.is_close_up() {
            return Self::of_bookmark(&session.bookmark())
                .expect("a bookmark of a run alone is never refused");
        }
        let picture = Picture::of(session);
        let mut excerpt =
            durations::excerpt(session, &picture).unwrap_or_else(|| Self::of_picture(session, &picture));
        excerpt.is_default_moment = default_moment::has(&excerpt, &picture);
        excerpt
    }

    /// As [`Excerpt::of`], for the page that a bookmark opens.
    ///
    /// # Errors
    /// Why a session cannot resume the bookmark.
    pub fn of_bookmark(bookmark: &Bookmark) -> Result<Self, Refusal> {
        let mut excerpt = Self::of(&resumed(&bookmark.of_traffic())?);
        excerpt.remarks.extend(bookmark.request.as_ref().map(|_| Remark::LacksCloseUp));
        Ok(excerpt)
    }

    fn of_picture(session: &Session, picture: &Picture) -> Self {
        let mut excerpt =
            search::retold(session, picture).unwrap_or_else(|| exact::excerpt(session, picture));
        excerpt.bookmark.view = Self::view_of(session);
        excerpt
    }

    /// The view of a session's excerpt; `None` if a player that follows the story has the same view as the stage. An excerpt that compares
    /// two durations has the Sequence view instead.
    pub fn view_of(session: &Session) -> Option<StageView> {
        session
            .chosen_view()
            .or_else(|| (session.keeps_tab() || session.is_preloaded()).then(|| picture::view(session)))
    }
}

/// The session of a bookmark, simulated up to its moment.
fn resumed(bookmark: &Bookmark) -> Result<Session, Refusal> {
    let mut session = Session::of_bookmark(bookmark, Past::default());
    session.reduce_motion(true);
    // Each time, a session goes only a little way past the end of its story.
    loop {
        let simulated = session.recording().len();
        session.handle(Intent::Resume(Box::new(bookmark.clone())))?;
        session.finish_comparison()?;
        let has_arrived = !session.is_seeking() && Some(session.place()) == bookmark.link.place;
        while session.is_seeking() {
            session.run_on(SLICE);
            session.head_on();
        }
        if has_arrived || session.recording().len() == simulated {
            return Ok(session);
        }
    }
}
