//! A session's [`Excerpt`] as the texts that *Embed* and the Editor offer. The worker makes it from a link to the page's moment.

use super::embed::{CHALLENGE, PlayerLine, TUNES, milliseconds};
use super::route::Route;
use super::share;
use ringside_player::{Excerpt, Session};
use ringside_scene::StageView;
use ringside_scene::figure::END;
use ringside_scene::markdown::plain;
use ringside_sim::tuning::{Tune, Tuner};
use ringside_sim::{Recording, ScenarioFile, Versus};

/// The number of texts in which the worker sends an offer.
const TEXTS: usize = 9;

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
    /// The view; `None` if the picture follows the story.
    pub(crate) view: Option<StageView>,
    /// See [`Excerpt::is_default_moment`].
    pub(crate) is_default_moment: bool,
    /// The values of `tune` that work with the text, separated by spaces.
    pub(crate) tunes: String,
    /// Those of them that also work with its comparison.
    pub(crate) tunes_with_versus: String,
}

impl Offer {
    pub(crate) fn of(session: &Session) -> Self {
        Self::of_excerpt(Excerpt::of(session))
    }

    /// The offer for what a link shows on the page. The error says why the link cannot be opened.
    pub(crate) fn of_link(fragment: &str) -> Result<Self, String> {
        let (bookmark, notice) = Route::parse(fragment).bookmark();
        notice.map_or(Ok(()), Err)?;
        Excerpt::of_bookmark(&bookmark).map(Self::of_excerpt).map_err(|why| why.to_string())
    }

    fn of_excerpt(Excerpt { bookmark, text, at, is_default_moment, remarks, .. }: Excerpt) -> Self {
        let [tunes, tunes_with_versus] = tunes(&text, bookmark.versus.as_deref()).unwrap_or_default();
        Self {
            fragment: share::embedded(&bookmark),
            title: plain(&bookmark.link.file.scenario().title),
            text,
            at: if at == END { "end".to_owned() } else { milliseconds(at) },
            remarks: remarks.iter().map(|remark| remark.sentence()).collect::<Vec<_>>().join(" "),
            view: bookmark.view,
            is_default_moment,
            tunes,
            tunes_with_versus,
        }
    }

    pub(crate) fn takes(&self, tune: &str) -> bool {
        self.tunes.split(' ').any(|own| own == tune)
    }

    /// The author's `chosen` view, controls and `tune`, with the moment and the comparison that they need.
    pub(crate) fn line(&self, chosen: &PlayerLine) -> PlayerLine {
        // Each of these choices may give a player another default moment.
        let keeps_default = chosen.view == self.view.map(StageView::name)
            && chosen.tune.is_none()
            && chosen.controls != Some("sliders");
        let needs_moment = !(self.at.is_empty() || self.is_default_moment && keeps_default);
        // A reader who changes the compared setting needs no second side.
        let compares =
            chosen.tune.is_none_or(|tune| self.tunes_with_versus.split(' ').any(|own| own == tune));
        let versus = Route::parse(&self.fragment).versus;
        PlayerLine {
            at: needs_moment.then(|| self.at.clone()),
            versus: versus.filter(|_| compares).map(|versus| versus.replace('+', " ")),
            ..*chosen
        }
    }

    /// The scenario's text below the `#:player` line for the page's picture or, with `as_challenge`, for its unsolved challenge.
    pub(crate) fn file(&self, as_challenge: bool) -> String {
        let view = self.view.map(StageView::name);
        self.line(&PlayerLine { view, controls: as_challenge.then_some(CHALLENGE), ..PlayerLine::default() })
            .above(&self.text)
    }

    /// The fragment that gives a player the moment and the comparison of `line`.
    pub(crate) fn fragment_for(&self, line: &PlayerLine) -> String {
        if self.at.is_empty() {
            return self.fragment.clone();
        }
        let (mut bookmark, _) = Route::parse(&self.fragment).bookmark();
        if line.versus.is_none() && bookmark.versus.take().is_some() {
            // The phase of a comparison means nothing in a single run.
            bookmark.phase = None;
        }
        bookmark.link.place.take_if(|_| line.at.is_none());
        share::embedded(&bookmark)
    }

    /// The fields as a message from the worker.
    pub(crate) fn into_texts(self) -> [String; TEXTS] {
        let view = self.view.map_or("", StageView::name).to_owned();
        let default = if self.is_default_moment { "default" } else { "" }.to_owned();
        let Self { fragment, title, text, at, remarks, tunes, tunes_with_versus, .. } = self;
        [fragment, title, text, at, remarks, view, default, tunes, tunes_with_versus]
    }

    pub(crate) fn from_texts(texts: [String; TEXTS]) -> Self {
        let [fragment, title, text, at, remarks, view, default, tunes, tunes_with_versus] = texts;
        let view = StageView::named(&view);
        let is_default_moment = !default.is_empty();
        Self { fragment, title, text, at, remarks, view, is_default_moment, tunes, tunes_with_versus }
    }
}

/// The values of `tune` that work with a text, and those that work with its comparison too. `None` if the story is too long for any.
fn tunes(text: &str, versus: Option<&str>) -> Option<[String; 2]> {
    let file = ScenarioFile::parse(text).ok()?;
    let versus = versus.and_then(|versus| Versus::parse(versus, &file, &file.setup().config).ok());
    let tuner = Tuner::new(Recording::open(file, Vec::new())).ok()?;
    Some([None, versus.as_ref()].map(|versus| {
        let works = |list: &&str| {
            Tune::parse(list).is_ok_and(|tune| tune.knobs().all(|knob| tuner.check(knob, versus).is_ok()))
        };
        TUNES.iter().map(|(list, _)| *list).filter(works).collect::<Vec<_>>().join(" ")
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::{NodeId, Span};
    use ringside_player::{Action, Intent, Past, Quorum, Request, Seek, Setting};
    use ringside_sim::Act;

    /// The playground after the opening and these actions.
    fn offer_after(actions: Vec<Action>) -> Offer {
        let (bookmark, _) = Route::parse("").bookmark();
        let mut page = Session::of_bookmark(&bookmark, Past::default());
        page.reduce_motion(true);
        page.handle(Intent::Resume(Box::new(bookmark))).unwrap();
        (0..9).for_each(|_| page.handle(Seek::Next).unwrap());
        actions.into_iter().for_each(|action| page.handle(action).unwrap());
        Offer::of(&page)
    }

    fn slide(which: Quorum, to: u32) -> Action {
        Action::Set(Setting::Quorum(which, to))
    }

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
            slide(Quorum::R, 1).into(),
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

    #[test]
    fn a_stale_read_offers_its_sliders_and_needs_a_moment_only_in_another_view() {
        let get = Request::get("cart").near(Session::CLIENT.to_owned(), vec![NodeId(1)]);
        let miss = Action::MissWrite(Request::put("cart", "honey"));
        let offer = offer_after(vec![slide(Quorum::R, 1), slide(Quorum::W, 1), miss, Action::Ask(get)]);
        assert!(["r", "w", "r,w", "quorum"].iter().all(|tune| offer.takes(tune)), "{offer:?}");
        assert!(offer.file(false).starts_with("#:player view=ring\n"), "{offer:?}");
        for (view, has_moment) in [("ring", false), ("versions", true)] {
            let line = offer.line(&PlayerLine { view: Some(view), ..PlayerLine::default() });
            let link = Route::parse(&offer.fragment_for(&line)).link.unwrap();
            assert_eq!([line.at.is_some(), link.place.is_some()], [has_moment; 2], "{view}");
        }
    }

    #[test]
    fn the_line_has_the_compared_settings_as_an_author_writes_them() {
        let file = Offer::of_link("#s=stale-read&versus=r=2+w=2").unwrap().file(false);
        assert!(file.lines().next().unwrap().ends_with(" versus=\"r=2 w=2\""), "{file}");
    }

    #[test]
    fn the_compared_setting_replaces_the_comparison() {
        let put = Action::Ask(Request::put("cart", "honey"));
        let offer = offer_after(vec![Action::SlowDown(NodeId(2)), put, slide(Quorum::W, 3)]);
        for (tune, versus) in
            [(None, Some("w=3")), (Some("r"), Some("w=3")), (Some("w"), None), (Some("r,w"), None)]
        {
            assert!(tune.is_none_or(|tune| offer.takes(tune)), "{offer:?}");
            let line = offer.line(&PlayerLine { tune, ..PlayerLine::default() });
            assert_eq!(line.versus.as_deref(), versus, "{tune:?}");
            assert_eq!(Route::parse(&offer.fragment_for(&line)).versus.as_deref(), versus, "{tune:?}");
        }
    }
}
