//! Pictures and words for the current moment of a run.

use super::Cluster;
use ringside_core::Time;
use ringside_scene::board::Board;
use ringside_scene::mark::{Anchor, Ink, Lettering, Mark, Point};
use ringside_scene::narrate::{self, Sentence};
use ringside_scene::pictures::Picture;
use ringside_scene::svg::{self, Colours};
use ringside_scene::{Hues, Palette, Selection, Size, View, figure, spacetime, text};
use ringside_sim::What;
use ringside_sim::check::{self, Verdict};
use serde_json::{Value as Json, json};

/// The height of the labels in the upper corners of a player, in pixels. The ring fits between them; any other view
/// starts below.
const TOP: f64 = 20.0;

impl Cluster {
    pub(super) fn view<T>(&self, look: impl FnOnce(&View<'_>) -> T) -> T {
        let (snapshot, selection) = (self.snapshot(), Selection::default());
        look(&View {
            recording: &self.recording,
            snapshot: &snapshot,
            position: self.position,
            now: self.time(),
            selection: &selection,
        })
    }

    /// The picture for a room of this size, as an element that takes the place of the figure. `both` is the ring above the
    /// space-time diagram. Without a name it is the view of the figure.
    ///
    /// # Errors
    /// There is no such view.
    pub(crate) fn picture(&self, room: Size, view: Option<&str>, palette: Palette) -> Result<String, String> {
        let view = view.unwrap_or_else(|| Picture::usual(self.recording.setup()).name());
        let drawn =
            |picture, height| self.view(|view| element(view, picture, Size { height, ..room }, palette));
        let inside = if view == "both" {
            let half = room.height / 2.0;
            let (ring, diagram) = (drawn(Picture::Ring, half), drawn(Picture::Spacetime, half));
            format!("<svg height=\"50%\">{ring}</svg><svg y=\"50%\" height=\"50%\">{diagram}</svg>")
        } else {
            let picture = named(view)?;
            if has_boards(picture) {
                drawn(picture, room.height)
            } else {
                let height = (room.height - TOP).max(1.0);
                format!("<svg y=\"{TOP}\" height=\"{height}\">{}</svg>", drawn(picture, height))
            }
        };
        let (title, class) = (svg::escape(self.title()), if view == "cluster" { " sites" } else { "" });
        Ok(format!(
            "<svg class=\"figure live{class}\" width=\"100%\" height=\"100%\" role=\"img\"><title>{title}</title>{inside}</svg>"
        ))
    }

    /// The words beside the picture, what just happened first: `{ lead, rest, setting, title }`.
    pub(crate) fn words(&self) -> Json {
        let (Sentence { lead, rest }, setting) =
            self.view(|view| (narrate::lately(view), figure::setting(view)));
        json!({ "lead": lead, "rest": rest, "setting": setting, "title": self.title() })
    }

    /// A view of this moment as an SVG file.
    ///
    /// # Errors
    /// There is no such view, or nothing to be seen in it yet.
    pub(crate) fn svg(&self, view: &str) -> Result<String, String> {
        let (picture, title) = (named(view)?, self.title());
        self.view(|view| {
            if has_boards(picture) {
                return Ok(figure::document(view, picture, title));
            }
            let (marks, size) = draw(view, picture, picture.size())?;
            Ok(svg::for_both_themes(&marks, size, title))
        })
    }

    /// The title of the scenario.
    pub(crate) fn title(&self) -> &str {
        &self.recording.scenario().title
    }

    /// The moments of the run worth a look: the stops of its lesson or, without a lesson, its steps that have a text.
    /// Each is `{ position, at_ms, text }`.
    pub(crate) fn markers(&self) -> Vec<Json> {
        let told = |position: u64, at: Time, text: &str| json!({ "position": position, "at_ms": ringside_report::ms(at.as_micros()), "text": text });
        let scenario = self.recording.scenario();
        if let Some(lesson) = &scenario.lesson {
            let spots = lesson.spots(&self.recording).into_iter().zip(&lesson.stops);
            return spots
                .filter_map(|(spot, stop)| Some(told(spot?.position, spot?.at, &stop.name)))
                .collect();
        }
        let said = self.recording.trace().acts().filter_map(|(position, event)| {
            let What::Act { step: Some(step), .. } = event.what else { return None };
            Some(told(position, event.at, scenario.steps.get(step as usize)?.say.as_deref()?))
        });
        said.collect()
    }

    /// The claims that break in the simulated part of the run, in order of time: `{ position, claim, owed, why }`.
    pub(crate) fn violations(&self) -> Vec<Json> {
        let mut breaches = check::breaches(&self.recording, self.recording.len());
        breaches.sort_by_key(|breach| breach.position);
        let told = breaches.iter().filter_map(|breach| {
            let mut judged = self.recording.judge(breach.position).into_iter();
            let judged = judged.find(|judged| judged.claim == breach.claim)?;
            debug_assert_eq!(judged.verdict, Verdict::Broken);
            let claim = judged.claim.name();
            Some(json!({ "position": breach.position, "claim": claim, "owed": judged.owed, "why": judged.why }))
        });
        told.collect()
    }
}

/// Whether the view is drawn on boards, as in a figure, and fills its whole room.
const fn has_boards(picture: Picture) -> bool {
    matches!(picture, Picture::Ring | Picture::Cluster)
}

/// The view of that name.
fn named(name: &str) -> Result<Picture, String> {
    Picture::named(name).ok_or_else(|| {
        let (name, all) = (text::clipped(name, 40), Picture::ALL.map(Picture::name).join(", "));
        format!("there is no view \"{name}\"; the views are: {all}")
    })
}

/// A view for a room. It has the colours of the document around it, unless the hues are not the default ones.
fn element(view: &View<'_>, picture: Picture, room: Size, palette: Palette) -> String {
    let colours = if palette.hues == Hues::default() { Colours::Variables } else { Colours::Of(palette) };
    let (marks, size) = draw(view, picture, room).unwrap_or_else(|why| {
        let lettering = Lettering::plain(13.0).anchor(Anchor::Middle);
        let line = |(line, said): (f64, &str)| {
            let at = Point::new(room.width / 2.0, room.height / 2.0 + 20.0 * line);
            Mark::text(at, text::capital(said), lettering, Ink::Muted)
        };
        ([0.0, 1.0].into_iter().zip(why.split(": ")).map(line).collect(), room)
    });
    let class = match picture {
        Picture::Ring => Board::for_room(room).name,
        Picture::Cluster => Board::for_sites(room).name,
        Picture::Spacetime | Picture::Merkle | Picture::Members | Picture::Versions | Picture::Charts => {
            picture.name()
        }
    };
    svg::element(&marks, size, &format!("board {class}"), colours)
}

/// The marks of a view. The space-time diagram shows the whole run, so that it stands still during play. A run of too
/// many events to tell their lines apart is shown in part.
pub(crate) fn draw(view: &View<'_>, picture: Picture, size: Size) -> Result<(Vec<Mark>, Size), String> {
    /// The number of events whose lines can be told apart.
    const FEW: u64 = 120;
    let known = view.recording.len();
    let size = if picture == Picture::Cluster { Board::for_sites(size).size } else { size };
    if picture != Picture::Spacetime || known > FEW {
        return picture.draw(view, size);
    }
    let chart = spacetime::Chart::new(view, size, (Time::ZERO, view.trace().time_of(known)));
    let mut marks = spacetime::still(view, &chart).marks;
    marks.extend(spacetime::moving(view, &chart).marks);
    Ok((marks, size))
}
