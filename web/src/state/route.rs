//! The contents of a link's fragment: `#s=<name>` or a share link, `#v1.…`, and parts such as `&at=120ms`. docs/reference/urls.md lists them.

use super::{Depth, alias};
use crate::scenarios;
use ringside_core::Time;
use ringside_player::{Bookmark, Session};
use ringside_scene::StageView;
use ringside_sim::explore::find::Search;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::share::copied;
use ringside_sim::share::link::{FileLink, Place};

const UNKNOWN_ALIAS: &str =
    "This URL is of a file that only its own tab has. Open the file again, or use Share there for a link.";

/// The scenario, moment and stage to open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Route {
    /// The name of a built-in scenario; `None` for the default, the playground.
    pub(crate) scenario: Option<String>,
    /// The contents of a share link, in place of a name.
    pub(crate) link: Option<Box<FileLink>>,
    /// The moment to open it at.
    pub(crate) at: Option<Time>,
    /// The step of its lesson to open it at, from 1.
    pub(crate) stop: Option<usize>,
    /// How much of the page to show.
    pub(crate) depth: Depth,
    /// The name of the view, as it is written.
    pub(crate) view: Option<String>,
    /// Whether the worst case of the Quorum view is drawn on the ring.
    on_ring: bool,
    /// The number of writers for Guarantees.
    writers: Option<u32>,
    /// Which phase of a request to show, where several share the same moment.
    pub(crate) phase: Option<u32>,
    /// The name of the request whose close-up is shown.
    request: Option<String>,
    /// The place within that close-up.
    within: Option<Place>,
    /// The key of the next request.
    key: Option<String>,
    /// A key whose replicas are shown.
    pub(crate) lookup: Option<String>,
    /// The indices of the manual requests whose coordinator the page has picked.
    pub(crate) picked: Vec<usize>,
    /// The settings of the right side of a comparison, as they are written.
    pub(crate) versus: Option<String>,
    /// The settings of a challenge or the choices of a lesson, as they are written.
    pub(crate) tune: Option<String>,
    /// A sentence about a part that could not be read.
    pub(crate) notice: Option<String>,
}

impl Route {
    /// Reads a fragment, with or without its `#`, even if a chat or a mail has altered it. It never fails: a part that
    /// cannot be read becomes a notice.
    pub(crate) fn parse(fragment: &str) -> Self {
        let (mut route, mut depth) = (Self::default(), None);
        route.key = copied::value(fragment, "key");
        route.lookup = copied::value(fragment, "lookup");
        route.request = copied::value(fragment, "request");
        for part in copied::fragment(&without_keys(fragment)).split('&').filter(|part| !part.is_empty()) {
            match part.split_once('=') {
                Some(("s", name)) => route.scenario = Some(name.to_owned()),
                Some(("topic", name)) => {
                    route.read_lesson(name);
                    depth = depth.or(Some(Depth::Story));
                }
                Some((alias::PART, _)) => route.notice = Some(UNKNOWN_ALIAS.to_owned()),
                Some((name, value)) if route.read_number(name, value) => {}
                Some(("on", "ring")) => route.on_ring = true,
                Some(("stage", "story")) => depth = Some(Depth::Story),
                Some(("stage", "explore")) => depth = Some(Depth::Explore),
                // These parts are for an embedded player; the page ignores them.
                Some(("step", _) | ("view", "both")) => {}
                Some(("versus", _)) => route.versus = copied::value(fragment, "versus"),
                Some(("tune", _)) => {
                    route.tune = copied::value(fragment, "tune").filter(|tune| tune.contains('='));
                }
                Some(("view", name)) => route.view = Some(name.to_owned()),
                None if part.starts_with('v') => match FileLink::parse(part) {
                    Ok(link) => route.link = Some(Box::new(link)),
                    Err(why) => {
                        let notice = format!("This link cannot be opened: {why}.");
                        route.notice = Some(notice);
                    }
                },
                // Services that count clicks add parameters of their own to a link.
                Some((name, _)) if name != "stage" && route.names_something() => {}
                _ => {
                    let notice = format!(
                        "“{}” cannot be opened: a link looks like #s=stale-read&at=120ms, or begins with #v1.",
                        clipped(part)
                    );
                    route.notice = Some(notice);
                }
            }
        }
        // A link that names only a stage or a moment opens the lesson `stale-read`.
        if !route.names_something() && (depth.is_some() || route.at.is_some()) {
            route.scenario = Some("stale-read".to_owned());
        }
        let name = route
            .link
            .as_ref()
            .map_or(Some(route.scenario.as_deref().unwrap_or(PLAYGROUND)), |link| link.name.as_deref());
        let is_challenge =
            route.link.as_ref().is_some_and(|link| link.file.challenge().is_some() && link.acts.is_empty());
        route.depth =
            depth.unwrap_or_else(|| if is_challenge { Depth::Story } else { Look::usual(name).depth });
        route
    }

    /// Reads the name of a built-in lesson, which opens at its beginning unless a stop follows.
    fn read_lesson(&mut self, name: &str) {
        if scenarios::stops(name) == 0 {
            let course = scenarios::ESSENTIALS.join(", ");
            self.notice = Some(format!("There is no lesson “{}”. The course has: {course}.", clipped(name)));
            return;
        }
        self.scenario = Some(name.to_owned());
        self.stop = self.stop.or(Some(scenarios::first_step(name)).filter(|step| *step > 0));
    }

    /// Reads a part whose value is a number, a time or a list of numbers. Returns whether `name` is that of such a part.
    fn read_number(&mut self, name: &str, value: &str) -> bool {
        match name {
            "at" => {
                self.at = moment(value);
                self.expect(self.at.is_some(), value, "a time; write it like 120ms");
            }
            "stop" => {
                self.stop = value.parse().ok().filter(|stop| *stop > 0);
                self.expect(self.stop.is_some(), value, "a step of a lesson; write it like stop=2");
            }
            "phase" => {
                self.phase = value.parse().ok();
                self.expect(self.phase.is_some(), value, "a step of a request; write it like phase=2");
            }
            "within" => {
                self.within =
                    moment(value).map(Place::Moment).or_else(|| value.parse().ok().map(Place::Event));
                self.expect(self.within.is_some(), value, "a time; write it like within=120ms");
            }
            "picked" => {
                let picked: Result<Vec<usize>, _> = value.split(',').map(str::parse).collect();
                self.expect(picked.is_ok(), value, "a list of actions; write it like picked=0,2");
                self.picked = picked.unwrap_or_default();
            }
            "writers" => {
                self.writers = value.parse().ok().filter(|count| (1..=Search::MAX_WRITERS).contains(count));
                let wanted =
                    format!("a number of writers from 1 to {}; write it like writers=2", Search::MAX_WRITERS);
                self.expect(self.writers.is_some(), value, &wanted);
            }
            _ => return false,
        }
        true
    }

    /// Notes that `given` is not what is `wanted`, unless it `is_valid`.
    fn expect(&mut self, is_valid: bool, given: &str, wanted: &str) {
        if !is_valid {
            self.notice = Some(format!("“{}” is not {wanted}.", clipped(given)));
        }
    }

    pub(crate) fn look(&self) -> Look {
        let mut look = Look::named(self.depth, self.view.as_deref());
        look.writers = self.writers.filter(|writers| look.guarantees && *writers > 1);
        if self.on_ring && look.view == Some(StageView::QUORUM) {
            Look { view: Some(StageView::WHAT_IF), ..look }
        } else {
            look
        }
    }

    /// The bookmark that this route opens, and a notice if a part was invalid. An unknown scenario falls back to the sandbox.
    pub(crate) fn bookmark(self) -> (Bookmark, Option<String>) {
        let look = self.look();
        let mut notice = self.notice;
        if let Some(name) = self.view.filter(|_| look.view.is_none() && !look.guarantees) {
            notice.get_or_insert(format!(
                "There is no view “{}”. The views are: {}.",
                clipped(&name),
                StageView::names()
            ));
        }
        let mut bookmark = Bookmark::default();
        let named = self.scenario.as_deref().unwrap_or(PLAYGROUND);
        if let Some(link) = self.link {
            bookmark.link = *link;
        } else if let Some(file) = scenarios::open(named) {
            bookmark.link.name = Some(named.to_owned());
            bookmark.link.file = file;
        } else {
            notice = Some(format!("There is no scenario “{}”; this is the sandbox.", clipped(named)));
            bookmark.link.name = Some("sandbox".to_owned());
            bookmark.link.file = scenarios::open("sandbox").unwrap_or_else(scenarios::empty);
        }
        bookmark.link.place = self.at.map(Place::Moment).or(bookmark.link.place);
        bookmark.picked = self.picked;
        bookmark.phase = self.phase;
        bookmark.request = self.request;
        bookmark.within = self.within;
        bookmark.stop = self.stop.map(|stop| stop - 1);
        bookmark.looks_up = self.lookup.is_some();
        bookmark.key = self.lookup.or(self.key);
        bookmark.versus = self.versus;
        bookmark.tune = self.tune;
        bookmark.view = look.view;
        bookmark.shows_guarantees = look.guarantees;
        bookmark.writers = look.writers;
        bookmark.is_workbench = look.depth == Depth::Explore;
        (bookmark, notice)
    }

    /// Whether two fragments open the same run, perhaps in another layout or view.
    pub(crate) fn is_same_run(one: &str, other: &str) -> bool {
        let run = |fragment| {
            let route = Self::parse(fragment);
            let scenario = route.scenario.or_else(|| Some(PLAYGROUND.to_owned()));
            Self { scenario, depth: Depth::Story, view: None, on_ring: false, writers: None, ..route }
        };
        run(one) == run(other)
    }

    /// Whether the parts so far name something to open, even if it is damaged.
    const fn names_something(&self) -> bool {
        self.scenario.is_some() || self.link.is_some() || self.notice.is_some()
    }
}

/// How a run is shown, as far as a link says it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look {
    pub(crate) depth: Depth,
    pub(crate) view: Option<StageView>,
    pub(crate) guarantees: bool,
    /// See [`Bookmark::writers`].
    pub(crate) writers: Option<u32>,
}

impl Look {
    pub(crate) fn of(session: &Session) -> Self {
        Self {
            depth: Depth::of(session.is_workbench()),
            view: session.chosen_view(),
            guarantees: session.shows_guarantees(),
            writers: Some(session.writers()).filter(|writers| session.shows_guarantees() && *writers > 1),
        }
    }

    pub(crate) const fn of_bookmark(bookmark: &Bookmark) -> Self {
        Self {
            depth: Depth::of(bookmark.is_workbench),
            view: bookmark.view,
            guarantees: bookmark.shows_guarantees,
            writers: bookmark.writers,
        }
    }

    /// A `Look` with this depth and the named view. An unknown name selects no view.
    pub(crate) fn named(depth: Depth, view: Option<&str>) -> Self {
        Self {
            depth,
            view: view.and_then(StageView::named),
            guarantees: view.is_some_and(|view| view.eq_ignore_ascii_case("guarantees")),
            writers: None,
        }
    }

    /// The default look of a scenario, for a link that specifies none.
    pub(crate) fn usual(name: Option<&str>) -> Self {
        let is_challenge = name.is_some_and(|name| scenarios::CHALLENGES.contains(&name));
        Self::named(
            if is_challenge || scenarios::is_playground(name) { Depth::Story } else { Depth::Explore },
            None,
        )
    }

    /// Rewrites a fragment of the scenario `name` with this look's `stage`, `view` and `writers`.
    pub(crate) fn written(self, fragment: &str, name: Option<&str>) -> String {
        let parts = fragment.trim_start_matches('#').split('&');
        let others = parts.filter(|part| {
            !part.is_empty()
                && !["stage=", "view=", "on=", "writers="].iter().any(|own| part.starts_with(own))
        });
        let mut parts: Vec<String> = others.map(str::to_owned).collect();
        if parts.is_empty() {
            parts.push(format!("s={}", name.unwrap_or(PLAYGROUND)));
        }
        if self.depth != Route::parse(&parts.join("&")).depth {
            parts.push(if self.depth == Depth::Story { "stage=story" } else { "stage=explore" }.to_owned());
        }
        parts.extend(self.view.map(|view| format!("view={}", view.shared().name())));
        parts.extend((self.view == Some(StageView::WHAT_IF)).then(|| "on=ring".to_owned()));
        parts.extend(self.guarantees.then(|| "view=guarantees".to_owned()));
        parts.extend(self.writers.map(|writers| format!("writers={writers}")));
        format!("#{}", parts.join("&"))
    }
}

/// A fragment without the parts that hold a key or a name. Once it is unescaped, such a text may look like further parts.
fn without_keys(fragment: &str) -> String {
    let holds_key = |part: &str| {
        ["key=", "lookup=", "request="].iter().any(|name| part.trim_start_matches("amp;").starts_with(name))
    };
    fragment.split('&').filter(|part| !holds_key(part)).collect::<Vec<_>>().join("&")
}

/// The first characters of a part of a link, to repeat in a notice.
pub(crate) fn clipped(part: &str) -> String {
    ringside_scene::text::clipped(part, REPEATED)
}

/// The number of characters of a link that a notice repeats.
const REPEATED: usize = 41;

/// Parses `120ms`, `5.3ms`, `250us` or `2s`. The number may be of any size, since a moment past the end of a run means its end. Parsing
/// digit by digit avoids floating-point rounding and overflow errors.
fn moment(text: &str) -> Option<Time> {
    let digits = text.find(|letter: char| !letter.is_ascii_digit() && letter != '.')?;
    let (number, unit) = text.split_at(digits);
    let unit: u64 = match unit {
        "us" | "µs" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "m" => 60_000_000,
        "h" => 3_600_000_000,
        "d" => 86_400_000_000,
        _ => return None,
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.len() + fraction.len() == 0 || fraction.contains('.') {
        return None;
    }
    let mut micros = 0_u64;
    for digit in whole.bytes() {
        micros = micros.saturating_mul(10).saturating_add(u64::from(digit - b'0'));
    }
    micros = micros.saturating_mul(unit);
    let mut part = unit;
    for digit in fraction.bytes() {
        part /= 10;
        micros = micros.saturating_add(part * u64::from(digit - b'0'));
    }
    Some(Time::from_micros(micros))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::share;
    use ringside_player::{Intent, Past};

    fn with_depth(fragment: &str, depth: Depth) -> String {
        Look::named(depth, None).written(fragment, Some("x"))
    }

    #[test]
    fn a_name_and_a_moment() {
        let route = Route::parse("#s=stale-read&at=120ms");
        assert_eq!(route.scenario.as_deref(), Some("stale-read"));
        assert_eq!(route.at, Some(Time::from_micros(120_000)));
        assert_eq!(route.notice, None);
        assert_eq!(Route::parse("s=x&at=5.3ms").at, Some(Time::from_micros(5_300)));
        assert_eq!(Route::parse("s=x&at=.25s").at, Some(Time::from_micros(250_000)));
        assert_eq!(Route::parse("s=x&at=99999999999999999999h").at, Some(Time::from_micros(u64::MAX)));
        assert_eq!(Route::parse("s=x&at=11d").at, Some(Time::from_micros(11 * 86_400_000_000)));
        assert_eq!(Route::parse("s=x&at=1.2.3ms").at, None);
    }

    #[test]
    fn a_link_remembers_the_stage() {
        assert_eq!(Route::parse("#s=x&stage=story").depth, Depth::Story);
        for fragment in ["#s=x", "#s=x&stage=explore"] {
            assert_eq!(Route::parse(fragment).depth, Depth::Explore, "{fragment}");
            let there = with_depth(fragment, Depth::Story);
            assert_eq!(Route::parse(&there).depth, Depth::Story, "{there}");
            assert_eq!(Route::parse(&with_depth(&there, Depth::Explore)), Route::parse(fragment));
        }
        assert_eq!(with_depth("#s=x&stage=story&at=5ms", Depth::Story), "#s=x&at=5ms&stage=story");
        assert!(Route::parse("#s=x&stage=all").notice.is_some());
    }

    #[test]
    fn a_share_link_is_read_with_and_without_a_stage() {
        let scenario = scenarios::open("stale-read").expect("it is built in");
        let link = FileLink::to(scenario);
        let fragment = link.to_text();
        assert_eq!(Route::parse(&fragment).link.as_deref(), Some(&link));
        let told = Route::parse(&with_depth(&fragment, Depth::Story));
        assert_eq!((told.link.as_deref(), told.depth, told.notice), (Some(&link), Depth::Story, None));
        let cut = Route::parse(&fragment[..fragment.len() - 1]);
        assert_eq!(cut.link, None);
        assert!(cut.notice.is_some_and(|notice| notice.contains("damaged")));
    }

    #[test]
    fn a_link_survives_chats_and_mails() {
        let scenario = scenarios::open("stale-read").expect("it is built in");
        let link = FileLink::to(scenario);
        let text = link.to_text();
        let (first, rest) = text.split_at(12);
        for copied in [
            format!("{text}."),
            format!("{first}%0A{rest})"),
            format!("{first} {rest}&utm_source=chat&fbclid=x"),
            format!("{text}?utm_source=chat"),
            text.replace('#', "%23"),
        ] {
            let route = Route::parse(&copied);
            assert_eq!((route.link.as_deref(), route.notice), (Some(&link), None), "{copied}");
        }
        let story = Route::parse(&format!("{text}&stage=story&utm_source=chat”."));
        assert_eq!((story.link.as_deref(), story.depth, story.notice), (Some(&link), Depth::Story, None));
        let named = Route::parse("#s=stale-read&amp;at=5 ms&utm_source=chat.");
        let expected = (Some("stale-read"), Some(Time::from_micros(5_000)), None);
        assert_eq!((named.scenario.as_deref(), named.at, named.notice), expected);
        let damaged = Route::parse(&format!("{first}&utm_source=chat")).notice;
        assert!(damaged.is_some_and(|notice| notice.contains("damaged")), "not a word of what was added");
    }

    #[test]
    fn an_empty_fragment_opens_the_playground() {
        for fragment in ["", "#"] {
            assert_eq!(Route::parse(fragment), Route { depth: Depth::Story, ..Route::default() });
        }
    }

    #[test]
    fn a_link_remembers_the_view() {
        let shared = FileLink::default().to_text();
        for (fragment, name) in
            [("", Some(PLAYGROUND)), ("#s=x&view=ring&at=5ms", Some("x")), (&shared, None)]
        {
            for view in StageView::ALL.iter().copied().map(Some).chain([None]) {
                for depth in [Depth::Story, Depth::Explore] {
                    let text = Look { depth, view, guarantees: false, writers: None }.written(fragment, name);
                    let (route, before) = (Route::parse(&text), Route::parse(fragment));
                    assert_eq!(
                        (route.view.as_deref().and_then(StageView::named), route.depth),
                        (view, depth),
                        "{text}"
                    );
                    assert_eq!(
                        (route.link, route.at, route.notice),
                        (before.link, before.at, None),
                        "{text}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_link_to_guarantees_has_its_writers() {
        let open = |fragment: &str| {
            let (bookmark, notice) = Route::parse(fragment).bookmark();
            let mut session = Session::of_bookmark(&bookmark, Past::default());
            session.handle(Intent::Resume(Box::new(bookmark))).unwrap();
            (session, notice)
        };
        let (mut session, _) = open("#s=sandbox&view=guarantees");
        assert_eq!(session.writers(), 1);
        session.handle(Intent::Writers(2)).unwrap();
        let link = share::fragment(&session.bookmark());
        assert_eq!(link, Look::of(&session).written("#s=sandbox&writers=3", None));
        assert_eq!(open(&link).0.writers(), 2, "{link}");
        session.handle(Intent::View(None)).unwrap();
        assert_eq!(Look::of(&session).written(&link, None), "#s=sandbox");
        assert!(open("#s=sandbox&view=guarantees&writers=0").1.unwrap().contains("like writers=2"));
    }

    #[test]
    fn damage_becomes_a_notice() {
        let endless = Route::parse(&format!("#s=x&at={}", "long".repeat(10_000))).notice.unwrap();
        assert!(endless.contains("longlong") && endless.contains('…') && endless.len() < 200, "{endless}");
        for damaged in ["#v9.x.AAAA", "#s=x&at=soon", "#s=x&at=", "#s=x&at=ms", "#%00"] {
            assert!(Route::parse(damaged).notice.is_some(), "{damaged}");
        }
    }
}
