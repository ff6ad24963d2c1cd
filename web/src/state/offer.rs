//! A session's [`Excerpt`] as the texts that *Embed* and the Editor offer. The worker makes it from a link to the page's moment.

use super::embed::PlayerLine;
use super::route::Route;
use super::share;
use ringside_player::{Excerpt, Intent, Past, Session};
use ringside_scene::figure::END;
use ringside_scene::markdown::plain;

/// The events between two looks at whether a link's moment is reached.
const SLICE: u64 = 10_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Offer {
    /// The fragment that opens the run at its moment.
    pub(crate) fragment: String,
    /// The title, without Markdown.
    pub(crate) title: String,
    /// The scenario's text.
    pub(crate) text: String,
    /// The player's `at` for that text; empty for none.
    pub(crate) at: String,
    /// Sentences for the author.
    pub(crate) remarks: String,
}

impl Offer {
    pub(crate) fn of(session: &Session) -> Self {
        let Excerpt { bookmark, text, at, remarks, .. } = Excerpt::of(session);
        Self {
            fragment: share::embedded(&bookmark),
            title: plain(&bookmark.link.file.scenario().title),
            text,
            at: if at == END { "end".to_owned() } else { super::embed::milliseconds(at) },
            remarks: remarks.iter().map(|remark| remark.sentence()).collect::<Vec<_>>().join(" "),
        }
    }

    /// The offer for what a link shows on the page. The error says why the link cannot be opened.
    pub(crate) fn of_link(fragment: &str) -> Result<Self, String> {
        let (bookmark, notice) = Route::parse(fragment).bookmark();
        notice.map_or(Ok(()), Err)?;
        let mut session = Session::of_bookmark(&bookmark, Past::default());
        session.reduce_motion(true);
        // Each time, a session goes only a little way past the end of its story.
        loop {
            let simulated = session.recording().len();
            session.handle(Intent::Resume(Box::new(bookmark.clone()))).map_err(|why| why.to_string())?;
            let has_arrived = !session.is_seeking() && Some(session.place()) == bookmark.link.place;
            while session.is_seeking() {
                session.run_on(SLICE);
                session.head_on();
            }
            if has_arrived || session.recording().len() == simulated {
                return Ok(Self::of(&session));
            }
        }
    }

    /// The scenario's text below a `#:player` line, which gets the moment.
    pub(crate) fn below(&self, line: PlayerLine) -> String {
        PlayerLine { at: Some(self.at.clone()).filter(|at| !at.is_empty()), ..line }.above(&self.text)
    }

    /// The fields as a message from the worker.
    pub(crate) fn into_texts(self) -> [String; 5] {
        [self.fragment, self.title, self.text, self.at, self.remarks]
    }

    pub(crate) fn from_texts([fragment, title, text, at, remarks]: [String; 5]) -> Self {
        Self { fragment, title, text, at, remarks }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::{NodeId, Span};
    use ringside_player::{Action, Quorum, Request, Seek, Setting};
    use ringside_sim::Act;

    #[test]
    fn a_link_gives_the_worker_all_that_the_page_shows() {
        let (bookmark, _) = Route::parse("").bookmark();
        let mut page = Session::of_bookmark(&bookmark, Past::default());
        page.reduce_motion(true);
        let wait = Intent::Seek(Seek::Time(ringside_core::Time::ZERO + Span::from_secs(300)));
        for intent in [
            Intent::Resume(Box::new(bookmark)),
            Intent::TypeKey("user:7".to_owned()),
            Action::Act(Act::Crash(NodeId(2))).into(),
            Action::Ask(Request::put("user:7", "a*b*")).into(),
            Seek::Back(None).into(),
            Action::Set(Setting::Quorum(Quorum::R, 1)).into(),
            wait.clone(),
            wait,
            Action::Compare(None).into(),
        ] {
            page.handle(intent.clone()).unwrap();
            let sent = Offer::of_link(&share::fragment(&page.bookmark())).unwrap().into_texts();
            assert_eq!(Offer::from_texts(sent), Offer::of(&page), "{intent:?}");
        }
        assert!(Offer::of_link("#v1.p.x").unwrap_err().contains("cannot be opened"));
    }
}
