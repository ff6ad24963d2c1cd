//! Helpers of the end-to-end tests: opening the page, moving its clock, and reading its inspector.

use ringside_core::{Key, Time};
use ringside_scene::{Selection, View};
use ringside_sim::scenario::builtin;
use ringside_sim::{Recording, ScenarioFile};
use ringside_tests::browser::{Browser, Locator, Site, dist};
use serde_json::{Value, json};

/// A browser tab with the page, and the server of that page.
pub(crate) struct Visit {
    pub(crate) page: Browser,
    pub(crate) site: Site,
}

/// What the slider `Timeline` says: "event 18 of 52, 5.3 ms".
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Moment {
    pub(crate) event: u64,
    pub(crate) of: u64,
    pub(crate) time: String,
}

impl Visit {
    /// The list of what can happen next, unfolded.
    pub(crate) fn what_next(&self) -> Locator<'_> {
        let list = self.page.region("What can happen next");
        list.wait();
        self.page.execute(
            "const title = document.querySelector('.next details:not([open]) > summary'); title?.click()",
            &[],
        );
        self.page.wait_until("the list is unfolded", "document.querySelector('.next details[open]')");
        list
    }

    /// Opens the page at a fragment with reduced motion, so that every action jumps to its outcome.
    #[track_caller]
    pub(crate) fn to(fragment: &str) -> Self {
        Self::of(Site::cached(), fragment, "reduce")
    }

    /// As [`Visit::to`], from a server that sees each request.
    #[track_caller]
    pub(crate) fn uncached(fragment: &str) -> Self {
        Self::of(Site::start(&dist(), &[]), fragment, "reduce")
    }

    /// Opens the page at a fragment, for a test of playback.
    #[track_caller]
    pub(crate) fn moving(fragment: &str) -> Self {
        Self::of(Site::cached(), fragment, "no-preference")
    }

    #[track_caller]
    fn of(site: Site, fragment: &str, motion: &str) -> Self {
        let page = Browser::start();
        page.emulate_media(&[("prefers-color-scheme", "light"), ("prefers-reduced-motion", motion)]);
        page.open(&site.url(fragment));
        Self { page, site }
    }

    /// Sets the slowest speed, at which the moment after an action lasts.
    #[track_caller]
    pub(crate) fn slow_down(&self) {
        let speed = self.page.slider("Speed");
        speed.set_value(&speed.attribute("min").expect("a range has a beginning"));
    }

    /// Picks a view, and gives its text alternative.
    #[track_caller]
    pub(crate) fn pick(&self, view: &str) -> Locator<'_> {
        self.view_tab(view).click();
        self.picture(view)
    }

    /// The tab of a view. In the playground, it may have to be revealed first.
    #[track_caller]
    pub(crate) fn view_tab(&self, view: &str) -> Locator<'_> {
        let tabs = self.page.get("tablist", "View");
        tabs.wait();
        let tab = tabs.get("tab", view);
        if !tab.exists() {
            self.page.button("More views").click();
        }
        tab
    }

    /// Presses `Next` until the running experiment has reached its last stop.
    #[track_caller]
    pub(crate) fn to_last_stop(&self) -> Moment {
        while self.stop().is_some_and(|[reached, all]| reached < all) {
            let before = self.stop();
            self.page.button("Next").click();
            self.page.poll(|| {
                if self.stop() == before { Err(format!("Next stays at {before:?}")) } else { Ok(()) }
            });
        }
        self.moment()
    }

    /// The stop of the running experiment, and the number of its stops.
    pub(crate) fn stop(&self) -> Option<[u32; 2]> {
        let title = self.page.execute("return document.querySelector('#app .next-step')?.title ?? ''", &[]);
        let (reached, all) = title.as_str()?.strip_prefix("Stop ")?.split_once(" of ")?;
        Some([reached.parse().ok()?, all.parse().ok()?])
    }

    /// Waits until the stage rests on a view, and gives its text alternative.
    #[track_caller]
    pub(crate) fn picture(&self, view: &str) -> Locator<'_> {
        let list = self.page.region(view).get("list", "In this picture");
        list.wait();
        list
    }

    /// The caption and the status line as they are now. The live region has them only after a pause.
    pub(crate) fn caption(&self) -> String {
        text(&self.page.execute("return (document.querySelector('#app .status') ?? document.querySelector('.sentence')).innerText", &[]))
    }

    /// The link that `Share` offers.
    #[track_caller]
    pub(crate) fn link(&self) -> String {
        self.page.button("Share").click();
        let dialog = self.page.get("dialog", "Share");
        let link = dialog.get("textbox", "Link").value();
        dialog.get("button", "Close").click();
        dialog.wait_gone();
        link
    }

    /// Opens a popover by its title.
    #[track_caller]
    pub(crate) fn pop_up(&self, title: &str) {
        self.page.get("DisclosureTriangle", title).click();
    }

    /// Opens the page at a fragment and unfolds everything that is folded.
    #[track_caller]
    pub(crate) fn unfolded(fragment: &str) -> Self {
        let visit = Self::to(fragment);
        visit.unfold();
        visit
    }

    /// Unfolds everything that is folded, except popovers, which would cover other things.
    pub(crate) fn unfold(&self) {
        self.page.execute(
            "document.querySelectorAll('details:not(.popover)').forEach((fold) => fold.open = true);
             document.querySelector('.spacetime.folded button')?.click()",
            &[],
        );
        self.page.next_frame();
    }

    /// Reloads the page at another fragment. Changing only the fragment would not reload it.
    #[track_caller]
    pub(crate) fn reload_at(&self, fragment: &str) {
        self.page.open_raw("about:blank");
        self.page.open(&self.site.url(fragment));
    }

    /// The current position and time.
    #[track_caller]
    pub(crate) fn moment(&self) -> Moment {
        let words = self.page.slider("Timeline").attribute("aria-valuetext").unwrap_or_default();
        // Chapters name themselves first.
        words
            .rsplit("; ")
            .next()
            .and_then(Moment::read)
            .unwrap_or_else(|| panic!("the timeline says {words:?}"))
    }

    /// Waits until the current moment satisfies `good`, and returns it.
    #[track_caller]
    pub(crate) fn wait_moment(&self, what: &str, good: impl Fn(&Moment) -> bool) -> Moment {
        self.page.poll(|| {
            let now = self.moment();
            if good(&now) { Ok(now) } else { Err(format!("{what}: the clock stands at {now:?}")) }
        })
    }

    /// Drags the timeline to a position, once the page has simulated that far.
    #[track_caller]
    pub(crate) fn scrub(&self, position: u64) {
        self.wait_moment("the run is long enough", |now| now.of >= position);
        self.page.slider("Timeline").set_value(&position.to_string());
    }

    /// Presses a button of the transport and waits until the moment changes.
    #[track_caller]
    pub(crate) fn move_by(&self, button: &str) -> Moment {
        let before = self.moment();
        self.page.button(button).click();
        self.wait_moment(&format!("{button} moves the clock"), |now| *now != before)
    }

    /// Goes to the end of the run.
    #[track_caller]
    pub(crate) fn to_end(&self) -> Moment {
        self.page.button("To end").click();
        self.wait_moment("To end", |now| now.event == now.of)
    }

    /// Types a key and a value.
    #[track_caller]
    pub(crate) fn type_request(&self, key: &str, value: &str) {
        self.page.textbox("Key").fill(key);
        self.page.textbox("Value").fill(value);
    }

    /// Presses `Put`, `Get`, `Delete` or an experiment, and waits until the run has the request, or the experiment its last stop.
    #[track_caller]
    pub(crate) fn ask(&self, button: &str) -> Moment {
        self.move_by(button);
        self.to_last_stop()
    }

    /// Waits until playback pauses by itself, as it does at the outcome of a manual action.
    #[track_caller]
    pub(crate) fn at_rest(&self) -> Moment {
        self.page.button("Play").wait();
        self.moment()
    }

    /// Opens a tab of the inspector, and gives its panel.
    #[track_caller]
    pub(crate) fn tab(&self, name: &str) -> Locator<'_> {
        self.page.tab(name).click();
        let panel = self.page.region("Inspector").get("tabpanel", name);
        panel.wait();
        panel
    }

    /// Steps, by the unit that is chosen, until the text of a panel contains `part`; gives every text on the way.
    #[track_caller]
    pub(crate) fn step_until(&self, panel: &Locator<'_>, part: &str) -> Vec<String> {
        let mut texts = vec![panel.text()];
        while !texts.last().is_some_and(|text| text.contains(part)) {
            let now = self.moment();
            assert!(now.event < now.of, "the run ends without {part:?}: {texts:#?}");
            self.move_by("Step forward");
            texts.push(panel.text());
        }
        texts
    }

    /// Selects a node by its name and state.
    #[track_caller]
    pub(crate) fn select_node(&self, name: &str, state: &str) {
        self.page.get("group", "Nodes").get("button", &format!("Node {name}, {state}")).click();
        self.wait_selected(name, state);
    }

    /// Waits until a node is the selected one.
    #[track_caller]
    pub(crate) fn wait_selected(&self, name: &str, state: &str) {
        let node = self.page.get("group", "Nodes").get("button", &format!("Node {name}, {state}"));
        self.page.poll(|| match node.attribute("aria-pressed").as_deref() {
            Some("true") => Ok(()),
            pressed => Err(format!("{node}: aria-pressed is {pressed:?}")),
        });
    }

    /// Crashes or restarts the selected node, whose state is `before`, and waits until its state is `after`.
    #[track_caller]
    pub(crate) fn crash_or_restart(&self, button: &str, name: &str, [before, after]: [&str; 2]) {
        self.wait_selected(name, before);
        self.page.button(button).click();
        self.page.button(&format!("Node {name}, {after}")).wait();
    }

    /// The current verdict on a property: `holds`, `violated`, `not-applicable` or `not violated so far`.
    #[track_caller]
    pub(crate) fn verdict(&self, claim: &str) -> String {
        self.verdicts(&[claim]).remove(0)
    }

    /// The same for several properties.
    #[track_caller]
    pub(crate) fn verdicts(&self, claims: &[&str]) -> Vec<String> {
        self.wait_checked();
        self.page.poll(|| {
            let text = self.page.region("Inspector").text();
            let verdict = |claim: &&str| {
                // Readers see the name in words, and the verdict after it.
                let name = claim.replace('-', " ");
                let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
                let told = lines.find_map(|line| line.strip_prefix(&name).map(str::trim));
                let verdict = told.and_then(|told| if told.is_empty() { lines.next() } else { Some(told) });
                verdict
                    .map(str::to_owned)
                    .ok_or_else(|| format!("the inspector says nothing of {claim}: {text}"))
            };
            claims.iter().map(verdict).collect()
        })
    }

    /// Waits until the worker has checked the run up to the current position.
    #[track_caller]
    pub(crate) fn wait_checked(&self) {
        self.page.tab("Properties").click();
        self.page.wait_until("judged", "document.querySelector('.properties:not([aria-busy])')");
    }

    /// What the page's own wasm computes for a scenario, as a script beside the page would ask.
    #[track_caller]
    pub(crate) fn digest(&self, toml: &str) -> String {
        let script = "const [toml, done] = arguments;
            ringsideJudges('digestOf', toml).then(done, (error) => done('failed: ' + error));";
        text(&self.page.execute_async(script, &[json!(toml)]))
    }
}

impl Moment {
    fn read(words: &str) -> Option<Self> {
        let (event, rest) = words.strip_prefix("event ")?.split_once(" of ")?;
        let (of, time) = rest.split_once(", ")?;
        Some(Self { event: event.parse().ok()?, of: of.parse().ok()?, time: time.to_owned() })
    }
}

/// A string that a script gave.
pub(crate) fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("no string: {value}")).to_owned()
}

/// A built-in scenario, run natively.
pub(crate) fn native(name: &str) -> Recording {
    let file = builtin(name).unwrap_or_else(|| panic!("there is no scenario {name}"));
    let mut recording =
        Recording::open(ScenarioFile::parse(file).expect("a built-in scenario is right"), Vec::new());
    recording.run_to_end();
    recording
}

/// The nodes of the sandbox that hold a key, in the order of its preference list, then the others.
pub(crate) fn sandbox_nodes(key: &str) -> Vec<String> {
    let sandbox = native("sandbox");
    let nodes = sandbox.ring().preference(&Key::new(key), 5);
    nodes.iter().map(|node| sandbox.setup().name(*node).to_owned()).collect()
}

/// A moment as the page writes it.
pub(crate) fn written(event: u64, of: u64, time: Time) -> Moment {
    Moment { event, of, time: time.to_string() }
}

/// What `look` sees of a headless run at a position.
pub(crate) fn seen<T>(recording: &Recording, position: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
    let (snapshot, selection) = (recording.snapshot(position), Selection::default());
    let now = recording.trace().time_of(position);
    look(&View { recording, snapshot: &snapshot, position, now, selection: &selection })
}

/// Fails unless all of an element is in the window, and nothing covers it.
#[track_caller]
pub(crate) fn assert_in_sight(element: &Locator<'_>) {
    let script = "const { left, right, top, bottom } = this.getBoundingClientRect();
        const hits = [top + 2, bottom - 2].map((y) => document.elementFromPoint((left + right) / 2, y));
        return left >= 0 && right <= innerWidth && hits.every((hit) => this.contains(hit));";
    assert_eq!(element.eval(script), true, "{element} is out of sight or covered: {:?}", element.bounds());
}
