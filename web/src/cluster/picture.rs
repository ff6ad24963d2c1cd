//! Pictures and words for the current moment of a run.

use super::room::Pane;
use super::{Cluster, word};
use ringside_core::order::inserted;
use ringside_scene::compare::Pair;
use ringside_scene::mark::{Anchor, Ink, Lettering, Mark, Point};
use ringside_scene::markdown::{Styled, plain};
use ringside_scene::narrate::Sentence;

use ringside_scene::svg;
use ringside_scene::{
    Inks, Palette, Presentation, Scene, Selection, Size, StageView, Story, View, figure, text,
};

use serde_json::{Map, Value as Json, json};

impl Cluster {
    pub(super) fn view<T>(&self, look: impl FnOnce(&View<'_>) -> T) -> T {
        self.scene(|scene| look(scene.view()))
    }

    pub(super) fn scene<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.session.scene(&self.selection(), |scene| look(&scene.presented(self.presented())))
    }

    pub(super) fn pair<T>(&self, look: impl FnOnce(&Pair<'_>) -> T) -> Option<T> {
        self.session.pair(|pair| look(&pair.presented(self.presented())))
    }

    pub(super) fn presented(&self) -> Presentation {
        self.session.presentation(self.presentation)
    }

    /// Tells playback what the player shows. Of `both`, the sequence diagram shows more.
    pub(super) fn watch(&mut self, asked: Option<&str>) -> Result<(), String> {
        let mut views = Self::views(asked)?;
        self.awaited = views[0];
        self.session.pace_for(views.pop().flatten(), self.presented());
        Ok(())
    }

    /// The requested view of each pane, if there is one.
    pub(super) fn views(asked: Option<&str>) -> Result<Vec<Option<StageView>>, String> {
        Ok(match asked {
            Some("both") => vec![Some(StageView::RING), Some(StageView::SEQUENCE)],
            _ => vec![asked.map(named).transpose()?],
        })
    }

    /// The view to display for the requested one, if any. For `both` it is the ring.
    pub(super) fn shown(&self, asked: Option<&str>) -> Result<StageView, String> {
        let asked = Self::views(asked)?[0];
        let compared = self.session.pair(|pair| asked.unwrap_or_else(|| pair.best_view()));
        Ok(compared.unwrap_or_else(|| self.scene(|scene| self.shown_in(scene, asked))))
    }

    /// The view in which a scene is displayed.
    pub(super) fn shown_in(&self, scene: &Scene<'_>, asked: Option<StageView>) -> StageView {
        // The first picture tells its author why a view is empty. A reader who plays gets the story's view meanwhile.
        let is_first = self.session.shows_still() && scene.view().position == self.session.position();
        match asked {
            Some(view) if asked != self.awaited || is_first || view.empty(scene).is_none() => view,
            _ if self.session.shows_worst_case() && scene.best_view() == StageView::QUORUM => {
                StageView::QUORUM
            }
            _ => self.session.picked_view().unwrap_or_else(|| scene.best_view()),
        }
    }

    /// The picture as an SVG element of size `room`, which replaces the static figure. `both` is the ring above the sequence diagram.
    /// Without a view name, the picture follows the narration.
    ///
    /// # Errors
    /// There is no such view.
    pub(crate) fn picture(&self, room: Size, view: Option<&str>, palette: Palette) -> Result<String, String> {
        let (shown, inks) = (self.shown(view)?, Inks::of(self.session.recording().file(), palette));
        let Size { width, height } = self.laid_out(room);
        let drawn = |(pane, asked): (&Pane, Option<StageView>)| {
            self.scene(|scene| in_pane(scene, self.shown_in(scene, asked), pane, height, inks.clone()))
        };
        let compared = self.pair(|pair| {
            (
                svg::themed_element(
                    &self.pair_marks(pair, shown, room),
                    self.laid_out(room),
                    "board comparison",
                    inks.clone(),
                ),
                pair.describe(shown),
            )
        });
        let (compared, lines) = compared.unzip();
        let views = Self::views(view)?;
        let inside =
            compared.unwrap_or_else(|| self.panes(room, view).iter().zip(views).map(drawn).collect());
        let view_box =
            self.chosen.as_ref().map(|_| format!(" viewBox=\"0 0 {width} {height}\"")).unwrap_or_default();
        let title = if self.title().trim().is_empty() { shown.title() } else { self.title() };
        let (title, class) = (svg::escape(&plain(title)), shown.class());
        let described = svg::escape(
            &lines
                .unwrap_or_else(|| self.placed_scene(shown, room, view, |scene| shown.describe(scene)))
                .join(" "),
        );
        Ok(format!(
            "<svg class=\"{class} live\" width=\"100%\" height=\"100%\"{view_box} role=\"img\"><title>{title}</title><desc lang=\"en\">{described}</desc>{inside}</svg>"
        ))
    }

    /// `Look` of `static/embed/types.d.ts`.
    pub(crate) fn look(&self) -> Json {
        let file = self.session.recording().file();
        let inks = Inks::of(file, Palette::default());
        let mut colours = if inks.is_fixed() { svg::variables(&inks) } else { Vec::new() };
        colours.extend(inks.is_fixed().then(|| ("edge", inks.rgb(Ink::Muted).css())));
        let colours: Json = colours.into_iter().map(|(name, colour)| json!([name, colour])).collect();
        let words: Map<String, Json> =
            inserted(file.look().words.replaced().map(|(label, text)| (label.to_owned(), json!(text))));
        json!({ "lang": file.look().lang, "words": words, "colours": colours, "transparent": inks.is_transparent(), "title": self.title() })
    }

    /// The text beside the picture, led by what just happened: `{ lead, rest, spans, setting, skipping, title, own, request }`.
    /// `own` is true if the caption is just the text that the scenario's author wrote for the step.
    pub(crate) fn words(&self, view: Option<&str>) -> Json {
        let shown = self.shown(view).unwrap_or(StageView::RING);
        let compared = self.pair(|pair| pair.caption(shown));
        let skips = self.session.skipping().map(|span| format!("skipping {}", text::rounded(span)));
        // The worst-case view prints R and W itself, and its border would cross the settings line, so that line is omitted.
        let is_framed = shown == StageView::WHAT_IF;
        let has_setting = !self.presentation.bare && compared.is_none() && !is_framed;
        let is_skipping = has_setting && skips.is_some();
        let quorums = self.view(|moment| figure::has_quorums(moment, shown).then(|| text::setting(moment)));
        let parts: Vec<String> = quorums.into_iter().chain(skips).filter(|_| has_setting).collect();
        let setting = parts.join(" · ");
        let caption = compared.unwrap_or_else(|| self.caption(view));
        let spans = self.scene(|scene| scene.styled(&caption)).map(|part| spans(&part));
        let (Sentence { lead, rest }, title) = (caption, plain(self.title()));
        let said = self.scene(|scene| scene.said()).unwrap_or_default();
        let is_own = said == lead || said == rest && lead.is_empty() || said == format!("{lead} {rest}");
        json!({
            "lead": lead,
            "rest": rest,
            "spans": Json::Array(spans.into()),
            "setting": setting,
            "skipping": is_skipping,
            "title": title,
            "own": is_own,
            "request": self.session.spoken_request(),
        })
    }

    fn caption(&self, view: Option<&str>) -> Sentence {
        let shown = self
            .shown(view)
            .ok()
            .filter(|_| view.is_some() || self.session.shows_worst_case() || self.is_tuned());
        // The first picture of an author's scenario may be all that a reader sees, so it has the text of the latest step.
        let is_first = self.session.name().is_none() && self.session.shows_still();
        let has_step = is_first && shown.map(StageView::shared) != Some(StageView::QUORUM);
        self.scene(|scene| {
            let caption = shown.map_or_else(|| scene.caption(), |shown| shown.caption(scene));
            if has_step { scene.first_caption(caption) } else { caption }
        })
    }

    fn is_tuned(&self) -> bool {
        self.session.tuning().is_some_and(|tuning| !tuning.changeable().is_empty())
    }

    /// A view of this moment as an SVG file. `options` may have a `size`, `bare` and `hide`, as `render` reads them.
    ///
    /// # Errors
    /// There is no such view or option, or nothing to be seen in the view yet.
    pub(crate) fn svg(&self, view: &str, options: &Map<String, Json>) -> Result<String, String> {
        let shown = named(view)?;
        let mut presentation = self.presented();
        let mut request = figure::Request::default();
        for (name, value) in options.iter().filter(|(_, value)| !value.is_null()) {
            let value = match value {
                Json::Array(items) => {
                    items.iter().map(word).collect::<Vec<_>>().join(if name == "size" { "x" } else { "," })
                }
                Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) | Json::Object(_) => {
                    word(value)
                }
            };
            match name.as_str() {
                "size" => request.set(name, &value)?,
                "bare" | "hide" => presentation.set(name, &value)?,
                _ => {
                    return Err(format!(
                        "there is no option {:?}; the options are: size, bare, hide",
                        text::clipped(name, 40)
                    ));
                }
            }
        }
        let draw = |scene: &Scene<'_>| {
            let scene = scene.presented(presentation);
            match (request.size, request.width()) {
                (Some(size), _) => figure::sized(&scene, shown, size, None),
                (None, Some(width)) => figure::of_width(&scene, shown, width, None),
                (None, None) => figure::of_scene(&scene, shown, self.title()),
            }
        };
        let alone = || {
            self.session.view(&Selection::default(), |view| Story::of(view.recording).show(view, false, draw))
        };
        let size = request.size_or(Pair::SIZE);
        self.session
            .pair(|pair| figure::of_pair(&pair.presented(presentation), shown, size, None))
            .map_or_else(alone, Ok)
    }

    /// The title of the scenario.
    pub(crate) fn title(&self) -> &str {
        &self.session.recording().scenario().title
    }
}

/// `Span[]` of `static/embed/types.d.ts`.
pub(super) fn spans(text: &Styled) -> Json {
    text.spans().into_iter().map(|(text, tags)| json!([text, Json::from(tags)])).collect()
}

/// The view of that name.
fn named(name: &str) -> Result<StageView, String> {
    StageView::named(name).ok_or_else(|| {
        let (name, all) = (text::clipped(name, 40), StageView::names());
        format!("there is no view \"{name}\"; the views are: {all}")
    })
}

/// A view as an SVG element that fills its part of a pane, in a picture of the height `whole`.
fn in_pane(scene: &Scene<'_>, shown: StageView, pane: &Pane, whole: f64, inks: Inks) -> String {
    let room = pane.room(shown);
    let picture = match pane.extent.as_ref().and_then(|extent| extent.marks(scene, shown)) {
        Some(marks) => svg::themed_element(&marks, room, &format!("board {}", shown.name()), inks),
        None => element(&pane.presented(scene, shown), shown, room, inks),
    };
    // The height is a percentage, so that the view also fills the fraction of a pixel that the measured size leaves out, as a
    // pre-rendered figure does.
    let share = room.height / whole * 100.0;
    format!("<svg y=\"{}\" height=\"{share}%\">{picture}</svg>", pane.top + pane.inset(shown))
}

/// A view as an SVG element that fits `room`. A view with nothing to draw shows the reason.
fn element(scene: &Scene<'_>, picture: StageView, room: Size, inks: Inks) -> String {
    let board = picture.board(room);
    let (marks, size) = if let Some(board) = board {
        Ok((picture.marks(scene, board.size), board.size))
    } else {
        picture.draw(scene, room)
    }
    .unwrap_or_else(|why| {
        let lettering = Lettering::plain(13.0).anchor(Anchor::Middle);
        let line = |(line, said): (f64, &str)| {
            let at = Point::new(room.width / 2.0, room.height / 2.0 + 20.0 * line);
            Mark::text(at, text::capital(said), lettering, Ink::Muted)
        };
        ([0.0, 1.0].into_iter().zip(why.split(": ")).map(line).collect(), room)
    });
    let class = board.map_or(picture.name(), |board| board.name);
    svg::themed_element(&marks, size, &format!("board {class}"), inks)
}
