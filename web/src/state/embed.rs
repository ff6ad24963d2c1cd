//! Snippets that embed the run on the page in a document: a frame, an element, Markdown, a block of code.

use ringside_core::Time;

/// The controls with which an embed shows a challenge, and not a moment of a run.
pub(crate) const CHALLENGE: &str = "challenge";

/// The values of `tune`, each with its label.
pub(crate) const TUNES: [(&str, &str); 12] = [
    ("r", "R"),
    ("w", "W"),
    ("r,w", "R and W"),
    ("n", "N"),
    ("quorum", "sloppy or strict"),
    ("versions", "conflicts"),
    ("read_repair", "read repair"),
    ("nodes", "the number of nodes"),
    ("vnodes", "virtual nodes"),
    ("keys", "the keys’ positions"),
    ("tokens", "the nodes’ positions"),
    ("down", "which nodes crash"),
];

/// A run to be embedded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Embedded {
    /// The URL of the folder in which the page is hosted, with a slash at its end.
    pub(crate) base: String,
    /// The fragment that opens the run: `#s=stale-read&at=23ms` or `#v1.…`.
    pub(crate) fragment: String,
    /// Its title.
    pub(crate) title: String,
    /// The name of its figure, where that is a file to be saved.
    pub(crate) file: String,
    /// The view to show; `None` for the scenario's usual one.
    pub(crate) view: Option<&'static str>,
    /// The controls to show; `None` for the usual ones.
    pub(crate) controls: Option<&'static str>,
    /// What the reader may change.
    pub(crate) tune: Option<&'static str>,
    /// Whether the run has a workload, whose count needs a taller frame.
    pub(crate) has_workload: bool,
}

impl Embedded {
    /// The folder of a page with this URL.
    pub(crate) fn base(address: &str) -> String {
        let page = address.split(['#', '?']).next().unwrap_or_default();
        page[..page.rfind('/').map_or(0, |slash| slash + 1)].to_owned()
    }

    /// The URL fragment for the `<iframe>`: that of the run, followed by the embed's options.
    pub(crate) fn frame_fragment(&self) -> String {
        self.options()
            .fold(self.fragment.clone(), |fragment, (name, value)| format!("{fragment}&{name}={value}"))
    }

    fn options(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let options = [("view", self.view), ("controls", self.controls), ("tune", self.tune)];
        options.into_iter().filter_map(|(name, value)| Some((name, value?)))
    }

    /// The `<iframe>` snippet, which needs no script in the host document.
    pub(crate) fn frame(&self) -> String {
        let title = escaped(&self.title);
        let address = escaped(&format!("{}embed.html{}", self.base, self.frame_fragment()));
        let height = match self.controls {
            Some(CHALLENGE) => 860,
            Some("lesson") => 680,
            // On a phone, the sides of a comparison are legible only one above the other.
            Some("full") if self.is_compared() => 800,
            _ if self.is_compared() && self.tune.is_some() => 800,
            _ if self.is_compared() => 660,
            _ if self.has_workload => 620,
            Some("full") => 540,
            _ if self.tune.is_some() => 540,
            _ => 400,
        };
        format!(
            "<iframe src=\"{address}\" width=\"640\" height=\"{height}\" title=\"{title}\" \
             style=\"max-width: 100%; box-sizing: border-box\" loading=\"lazy\" allowfullscreen></iframe>"
        )
    }

    /// The `<ringside-player>` snippet, with the script that defines that element.
    pub(crate) fn element(&self) -> String {
        let option = |name: &str, value: Option<&str>| {
            value.map(|value| format!(" {name}=\"{value}\"")).unwrap_or_default()
        };
        let (base, title) = (&self.base, escaped(&self.title));
        let run = match self.named() {
            Some((name, at)) => format!("scenario=\"{name}\"{}", option("at", at)),
            None => format!("src=\"{}\"", escaped(&format!("{base}{}", self.fragment))),
        };

        let options: String = self.options().map(|(name, value)| option(name, Some(value))).collect();
        format!(
            "<script type=\"module\" src=\"{base}ringside.js\"></script>\n<ringside-player {run}{options}>{title}</ringside-player>"
        )
    }

    /// A figure that leads to the live page, for a README.
    pub(crate) fn markdown(&self) -> String {
        let title: String = self.title.chars().filter(|letter| !"[]\n".contains(*letter)).collect();
        format!("[![{title}]({})]({}{})", self.figure(), self.base, self.fragment)
    }

    /// The URL of the figure. The page hosts one for each built-in scenario; for any other run, moment or view it is a
    /// file to be saved beside the document.
    pub(crate) fn figure(&self) -> String {
        match self.named() {
            Some((name, _)) if !self.needs_file() => format!("{}figures/{name}.svg", self.base),
            _ => self.file.clone(),
        }
    }

    /// Whether the figure is a file that has to be saved.
    pub(crate) fn needs_file(&self) -> bool {
        self.view.is_some() || !matches!(self.named(), Some((_, None)))
    }

    fn is_compared(&self) -> bool {
        self.fragment.contains("&versus=")
    }

    /// The built-in scenario and the moment, if the fragment holds nothing else.
    fn named(&self) -> Option<(&str, Option<&str>)> {
        let (name, rest) =
            self.fragment.strip_prefix("#s=").filter(|_| !self.is_compared())?.split_once('&').unzip();
        let name = name.or_else(|| self.fragment.strip_prefix("#s="))?;
        Some((name, rest.and_then(|rest: &str| rest.strip_prefix("at="))))
    }
}

/// The options of a `#:player` line. Above a scenario's text, that line makes an embed show the same picture as the page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PlayerLine {
    pub(crate) view: Option<&'static str>,
    pub(crate) controls: Option<&'static str>,
    pub(crate) tune: Option<&'static str>,
    pub(crate) at: Option<String>,
    pub(crate) versus: Option<String>,
}

impl PlayerLine {
    /// A scenario's text with this line first.
    pub(crate) fn above(&self, toml: &str) -> String {
        // Settings with a table of datacenters may hold double quotes.
        let quoted =
            |text: &String| if text.contains('"') { format!("'{text}'") } else { format!("\"{text}\"") };
        let options = [
            ("view", self.view.map(str::to_owned)),
            ("at", self.at.clone()),
            ("controls", self.controls.map(str::to_owned)),
            ("tune", self.tune.map(str::to_owned)),
            ("versus", self.versus.as_ref().map(quoted)),
        ];
        let written = options.into_iter().filter_map(|(name, value)| Some(format!(" {name}={}", value?)));
        format!("#:player{}\n{toml}", written.collect::<String>())
    }
}

/// A moment as an author would write it: `23ms` or `5.301ms`.
pub(crate) fn milliseconds(at: Time) -> String {
    format!("{}ms", ringside_report::ms(at.as_micros()))
}

/// A block of code that `ringside.js` turns into a player.
pub(crate) fn block(toml: &str) -> String {
    // The scenario may contain such a fence itself.
    let fence = if toml.contains("```") { "~~~~" } else { "```" };
    format!("{fence}ringside\n{}\n{fence}", toml.trim_end())
}

fn escaped(text: &str) -> String {
    ringside_scene::svg::escape(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn embedded(fragment: &str) -> Embedded {
        Embedded {
            base: Embedded::base("https://example.org/ringside/index.html?x=1#s=overlap"),
            fragment: fragment.to_owned(),
            title: "A \"stale\" read".to_owned(),
            file: "stale-read-23ms.svg".to_owned(),
            view: None,
            controls: None,
            tune: None,
            has_workload: false,
        }
    }

    #[test]
    fn a_built_in_scenario_goes_by_its_name() {
        let run = embedded("#s=stale-read&at=23ms");
        assert_eq!(
            run.frame(),
            "<iframe src=\"https://example.org/ringside/embed.html#s=stale-read&amp;at=23ms\" width=\"640\" height=\"400\" \
             title=\"A &quot;stale&quot; read\" style=\"max-width: 100%; box-sizing: border-box\" loading=\"lazy\" allowfullscreen></iframe>"
        );
        let element =
            "<ringside-player scenario=\"stale-read\" at=\"23ms\">A &quot;stale&quot; read</ringside-player>";
        assert!(run.element().ends_with(element), "{}", run.element());
        assert_eq!(run.figure(), "stale-read-23ms.svg", "the hosted figure shows another moment");
        let begin = embedded("#s=stale-read");
        let diagram = Embedded { view: Some("sequence"), ..begin.clone() };
        assert_eq!(diagram.figure(), "stale-read-23ms.svg", "the hosted figure shows another view");
        assert_eq!(
            begin.markdown(),
            "[![A \"stale\" read](https://example.org/ringside/figures/stale-read.svg)](https://example.org/ringside/#s=stale-read)"
        );
    }

    #[test]
    fn any_other_run_is_in_its_link() {
        let run = Embedded { view: Some("both"), controls: Some("full"), ..embedded("#v1.a.bcd") };
        assert!(run.frame().contains("embed.html#v1.a.bcd&amp;view=both&amp;controls=full\""));
        let element = "src=\"https://example.org/ringside/#v1.a.bcd\" view=\"both\" controls=\"full\">";
        assert!(run.element().contains(element), "{}", run.element());
        assert!(run.needs_file());
    }

    #[test]
    fn the_frame_of_a_comparison_has_room_to_stack_its_sides() {
        assert!(embedded("#v1.a.bcd&versus=r=2").frame().contains(" height=\"660\" "));
    }

    #[test]
    fn the_player_line_has_view_moment_controls_and_comparison() {
        let line = PlayerLine {
            view: Some("quorum"),
            controls: Some("full"),
            tune: Some("n"),
            at: Some(milliseconds(Time::from_micros(23_000))),
            versus: Some("r=2 w=2".to_owned()),
        };
        let text = "#:player view=quorum at=23ms controls=full tune=n versus=\"r=2 w=2\"\nringside = 1";
        assert_eq!(line.above("ringside = 1"), text);
    }

    #[test]
    fn a_block_of_code_holds_the_whole_scenario() {
        assert_eq!(block("ringside = 1\n"), "```ringside\nringside = 1\n```");
        assert!(block("about = \"```\"").starts_with("~~~~ringside\n"));
    }
}
