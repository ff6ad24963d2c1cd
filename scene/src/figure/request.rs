//! The options of `ringside render` and their defaults, for the native command and for that of the npm package.

mod drawing;
mod warnings;
mod words;
#[cfg(test)]
mod workload_tests;

use super::still::{Sizing, usual_size};
use super::{default_room, time_named, view_to_tune};
use crate::Size;
use crate::compare::Pair;
use crate::draw::palette::{Hues, Palette, Theme};
use crate::draw::parts::is_narrow;
use crate::narration::text;
use crate::story::Presentation;
use crate::views::StageView;
use ringside_core::{Span, Time};
use ringside_sim::scenario::{PlayerOption, builtin, builtins, span};
use ringside_sim::tuning::{Cases, Tune};
use ringside_sim::{ScenarioError, ScenarioFile, Setup};

/// The option names that a file's `#:player` lines may use. Some concern only a player, and a figure ignores them.
const ATTRIBUTES: &str = "scenario, at, from, step, seed, versus, figure, view, controls, theme, palette, caption, speed, autoplay, height, bare, heading, hide, node, duration, tune, cases, loop";

/// The options of a figure. Those that are not set are derived from the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Request {
    /// The moment; by default the one that best shows the run, the view or the comparison. A time past the end means the end.
    pub at: Option<Time>,
    /// The view; by default the best one for the moment shown or, if `at` is set, the ring or the datacenters.
    pub view: Option<StageView>,
    /// The colours; by default those of the reader's theme.
    pub(crate) palette: Option<Palette>,
    /// The size in pixels. If neither it nor a palette is set, the figure has a layout for every size.
    pub size: Option<Size>,
    /// The settings of a second run to show beside the first, such as `r=2 w=2`.
    pub versus: Option<String>,
    /// Forces a single layout, as a raster image needs.
    pub single: bool,
    /// The width in pixels if only that is given, so that the moment decides the height.
    width: Option<u32>,
    pub(super) presentation: Presentation,
    /// The name of the member that the Gossip view follows; if empty, the story decides.
    node: String,
    duration: Option<Span>,
    /// The author's text below the figure, in inline Markdown.
    pub(super) caption: String,
    /// The number of the marker to use instead of `at`, from 1.
    pub(super) step: Option<usize>,
    pub(super) cases: Cases,
    /// The label of the case to draw; by default the first.
    pub(super) case: Option<String>,
    seed: Option<u64>,
    /// The player's `controls`; empty if the options name none.
    controls: String,
    /// The playback speed factor, unparsed. Only an animation reads it, so an invalid value does not fail a still image.
    speed: Option<String>,
    /// Whether the scenario is a built-in one, which the figure's author cannot edit.
    is_built_in: bool,
}

impl Request {
    /// What the `#:player` lines of a file ask for, and the scenario to draw: the file, or the built-in one that it names.
    ///
    /// # Errors
    /// The first mistake in these lines.
    pub fn of_file(file: &[u8]) -> Result<(Self, &[u8]), ScenarioError> {
        let mut request = Self::default();
        let mut scenario = file;
        for option in PlayerOption::all_in(file)? {
            request.set_attribute(&option.name, &option.value).map_err(|why| option.error(why))?;
            if option.name == "scenario" {
                let unknown = || option.error(wrong("scenario", &option.value, "is not built in"));
                scenario = builtin(&option.value).ok_or_else(unknown)?.as_bytes();
            }
        }
        request.is_built_in = builtins().any(|(_, text)| text.as_bytes() == scenario);
        Ok((request, scenario))
    }

    /// Sets an option of `render`: `at`, `view`, `versus`, `theme`, `size`, `caption`, `controls`, `node`, `duration`, `tune`,
    /// `cases`, `case`, or an option of a [`Presentation`].
    ///
    /// `versus` replaces an earlier `tune` and `cases`, so that a still image can compare two values of a figure's control.
    ///
    /// # Errors
    /// What is wrong with the value. The message begins with the name.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let wrong = |why: &str| wrong(name, value, why);
        match name {
            "at" => self.at = Some(time_named(value).map_err(|why| format!("at: {why}"))?),
            "view" => {
                let unknown = || wrong(&format!("is not a view; the views are: {}", StageView::names()));
                self.view = Some(StageView::named(value).ok_or_else(unknown)?);
            }
            "versus" => {
                self.versus = Some(value.to_owned());
                self.presentation.tune = Tune::default();
                self.cases = Cases::default();
            }
            "cases" => self.cases = Cases::parse(value).map_err(|why| format!("cases: {why}"))?,
            "case" => {
                self.cases.index_of(value).map_err(|why| format!("case: {why}"))?;
                self.case = Some(value.to_owned());
            }
            "caption" => value.clone_into(&mut self.caption),
            "node" => value.clone_into(&mut self.node),
            "duration" => {
                let limits = Span::from_millis(1_000)..=Span::from_millis(120_000);
                let duration = span(value).ok().filter(|duration| limits.contains(duration));
                self.duration =
                    Some(duration.ok_or_else(|| wrong("is not a duration from 1s to 2m, such as 8s"))?);
            }
            "controls" => value.clone_into(&mut self.controls),
            "tune" => self.presentation.tune = Tune::parse(value).map_err(|why| format!("tune: {why}"))?,
            "theme" => {
                self.palette.get_or_insert_default().theme = match value {
                    "light" => Theme::Light,
                    "dark" => Theme::Dark,
                    _ => return Err(wrong("is neither light nor dark")),
                };
            }
            "size" => {
                let example =
                    "is not a size; write it like 640x480, or only a width like 640, each from 100 to 10000";
                (self.size, self.width) = (size(value), pixels(value));
                self.width().ok_or_else(|| wrong(example))?;
            }
            _ => self.presentation.set(name, value)?,
        }
        Ok(())
    }

    fn set_attribute(&mut self, name: &str, value: &str) -> Result<(), String> {
        let wrong = |why: &str| wrong(name, value, why);
        if !ATTRIBUTES.split(", ").any(|known| known == name) {
            let name = text::clipped(name, 40);
            return Err(format!("unknown player option {name:?}; the options are: {ATTRIBUTES}"));
        }
        match (name, value) {
            ("bare" | "heading", _) => self.set(name, value)?,
            ("autoplay" | "loop", _) | ("theme", "auto") | ("palette", "wong") => {}
            (_, "") => return Err(format!("\"{name}\" needs a value; write {name}=VALUE")),
            ("scenario" | "figure" | "height", _) => {}
            ("versus", _) => self.versus = Some(value.to_owned()),
            ("speed", _) => self.speed = Some(value.to_owned()),
            ("view", "both") => self.view = Some(StageView::RING),
            ("palette", _) => {
                let hues = Hues::ALL.into_iter().find(|hues| hues.name() == value);
                self.palette.get_or_insert_default().hues =
                    hues.ok_or_else(|| wrong("is neither wong nor tol"))?;
            }
            ("step", _) => {
                self.step = Some(value.parse().map_err(|_| wrong("is not a step number, such as 2"))?);
            }
            ("seed", _) => {
                self.seed = Some(value.parse().map_err(|_| wrong("is not a whole number, such as 7"))?);
            }
            _ => self.set(name, value)?,
        }
        Ok(())
    }

    /// The file with its seed replaced by the `seed` option, if that is set.
    #[must_use]
    pub fn seeded(&self, file: &ScenarioFile) -> ScenarioFile {
        file.edited(|scenario| scenario.setup.seed = self.seed.unwrap_or(scenario.setup.seed))
    }

    /// The playback speed, as a factor on the automatic pace.
    ///
    /// # Errors
    /// The `speed` option is not a number from 0.05 to 100.
    pub fn speed(&self) -> Result<f64, String> {
        let Some(given) = &self.speed else { return Ok(1.0) };
        // Parse the digits as an integer, since the standard float parser would add a table of 10 kB to the wasm.
        let (whole, part) = given.split_once('.').unwrap_or((given, ""));
        let digits = format!("{whole}{part}").parse::<u64>().ok();
        let speed = digits.map(|digits| digits as f64 / part.bytes().fold(1.0, |scale, _| scale * 10.0));
        let speed = speed.filter(|speed| (0.05..=100.0).contains(speed));
        speed.ok_or_else(|| wrong("speed", given, "is not a factor from 0.05 to 100, such as 2"))
    }

    /// The width in pixels that the `size` option gives, with or without a height.
    #[must_use]
    pub fn width(&self) -> Option<f64> {
        self.size.map(|size| size.width).or(self.width.map(f64::from))
    }

    /// The size of a picture that does not grow, such as a frame of a GIF, and whose size is otherwise `default`.
    #[must_use]
    pub fn size_or(&self, default: Size) -> Size {
        let of_width = |width: f64| {
            // On a phone, the two sides of a comparison are stacked.
            let is_stacked = default == Pair::SIZE && is_narrow(Size::new(width, 0.0));
            if is_stacked { Size::new(width, libm::round(width * 1.5)) } else { usual_size(default, width) }
        };
        self.size.or(self.width().map(of_width)).unwrap_or(default)
    }

    fn sizing(&self, shown: StageView) -> Sizing {
        match (self.size, self.width) {
            (Some(size), _) => Sizing::Given(size),
            (None, Some(width)) => Sizing::Width(width.into()),
            (None, None) if self.fits_any_size() => Sizing::Usual(default_room(shown)),
            (None, None) => Sizing::Usual(shown.size()),
        }
    }

    /// The requested length of a GIF; `None` if it plays at its `speed`.
    #[must_use]
    pub const fn duration(&self) -> Option<Span> {
        self.duration
    }

    pub(super) fn presentation(&self, setup: &Setup) -> Result<Presentation, String> {
        self.presentation.about(setup, &self.node)
    }

    pub(super) fn asked_view(&self, setup: &Setup) -> Option<StageView> {
        let of_sliders = (self.controls == "sliders" && self.versus.is_none()).then_some(StageView::QUORUM);
        self.view.or(of_sliders).or_else(|| view_to_tune(self.presentation.tune, setup))
    }

    const fn fits_any_size(&self) -> bool {
        self.palette.is_none() && self.size.is_none() && self.width.is_none() && !self.single
    }
}

fn wrong(name: &str, value: &str, why: &str) -> String {
    format!("{name} {} {why}", text::clipped(value, 40).escape_debug())
}

fn pixels(given: &str) -> Option<u32> {
    given.parse().ok().filter(|pixels| (100..=10_000).contains(pixels))
}

fn size(given: &str) -> Option<Size> {
    let (width, height) = given.split_once(['x', '×'])?;
    Some(Size { width: pixels(width)?.into(), height: pixels(height)?.into() })
}
