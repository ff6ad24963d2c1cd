//! The two sides of a comparison in one picture. Each side has a panel with a heading that names its settings.
//!
//! The panels are side by side, or stacked if the space is narrow and tall. When space is short, a heading drops N, R and W
//! first. If a panel is too small for a legible picture, it shows the picture's text alternative instead or, if that is too long, the
//! view's caption. The scoreboard of a workload stands below the panels, which give way to it.

use super::scoreboard::{Scoreboard, Table};
use super::sides::Side;
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{self, left, right, transform};
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::detail::Detail;
use crate::story::{Presentation, Scene};
use crate::views::{StageView, needs, slide_scale, traffic};
use ringside_sim::{Act, Recording, Snapshot};

/// The space around and between the panels, in pixels.
const GAP: f64 = 8.0;
/// The space between a panel's frame and its picture.
const PADDING: f64 = 6.0;
/// The height of a panel's heading.
const HEADING: f64 = 30.0;
/// The line height of the text that replaces an empty or illegible picture.
const LINE: f64 = 17.0;
/// The space between a panel's frame and its text, in pixels.
const INSET: f64 = 12.0;
/// The largest fraction of the height that the key of names may take.
const MOST_FOR_KEY: f64 = 0.16;
/// The share of its width from which a narrow picture is tall enough to stack its sides.
const STACKED: f64 = 0.75;
/// The least size of a panel with a workload's counts. Where the scoreboard leaves less, it stands alone.
const LEAST_PANEL: Size = Size::new(200.0, HEADING + traffic::LEAST_HEIGHT + PADDING);
const SMALL: Lettering = Lettering::plain(12.5);

/// Both sides of a comparison at one moment.
#[derive(Debug)]
pub struct Pair<'a> {
    pub(super) scenes: [Scene<'a>; 2],
    pub(super) names: &'a [Side; 2],
    pub(super) caption: Sentence,
    /// The view that a lesson asks for.
    pub(super) view: Option<StageView>,
    /// Whether the headings of the file's `[words]` apply to this comparison.
    pub(super) has_authors_titles: bool,
    /// Set if the sides show the final counts of a workload.
    pub(crate) scoreboard: Option<&'a Scoreboard>,
    /// Whether the sides differ only in how long their requests take, and the caption gives two durations.
    pub(crate) compares_durations: bool,
    /// Whether the caption names a write that only one side loses, which the pictures of this moment need not show.
    pub(crate) tells_loss: bool,
}

/// The panels of a comparison that has grown. They take its whole width, since a phone has none to spare.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Frames {
    pub(crate) size: Size,
    picture: Size,
    panels: [Rect; 2],
}

impl Frames {
    /// The width of each side's picture in a figure of this width. The sides are stacked unless each gets as much as on a phone.
    pub(crate) fn picture_width(width: f64) -> f64 {
        const LEAST: f64 = 324.0;
        Some((width - GAP) / 2.0).filter(|half| *half >= LEAST).unwrap_or(width)
    }

    pub(crate) fn around(picture: Size, width: f64) -> Self {
        let panel = Size::new(picture.width, picture.height + HEADING + PADDING);
        let second = if picture.width < width {
            Point::new(panel.width + GAP, 0.0)
        } else {
            Point::new(0.0, panel.height + GAP)
        };
        let panels = [Point::default(), second].map(|corner| Rect::from_corner(corner, panel).grown(-0.6));
        Self { size: Size::new(width, second.y + panel.height), picture, panels }
    }
}

impl<'a> Pair<'a> {
    /// The default size of its picture.
    pub const SIZE: Size = Size { width: 960.0, height: 440.0 };

    /// The left and the right side.
    #[must_use]
    pub const fn scenes(&self) -> &[Scene<'a>; 2] {
        &self.scenes
    }

    /// The same moment with an author's presentation options applied to both sides.
    #[must_use]
    pub fn presented(&self, presentation: Presentation) -> Self {
        let scenes = self.scenes.map(|scene| scene.presented(presentation));
        Self { scenes, caption: self.caption.clone(), ..*self }
    }

    /// The caption for both sides in a view. The Quorum view has its own, since it shows their settings rather than their story.
    #[must_use]
    pub fn caption(&self, view: StageView) -> Sentence {
        if self.scenes[0].presentation.bare {
            // A bare caption would be the author's text for the step, which may not be true of the right side.
            return Sentence::new("", "");
        }
        view.compared_caption().unwrap_or_else(|| self.caption.clone())
    }

    /// The view that a lesson asks for, or else the left side's best view. If the right side has nothing to show in it, the ring
    /// or the datacenters.
    #[must_use]
    pub fn best_view(&self) -> StageView {
        let [left, right] = &self.scenes;
        Some(self.view.unwrap_or_else(|| left.best_view()))
            .filter(|view| view.empty(right).is_none())
            .unwrap_or(StageView::home(left.view.setup()))
    }

    /// The lowest layer, with the frames of the panels. See [`StageView::base`].
    #[must_use]
    pub fn base(&self, view: StageView, room: Size) -> Vec<Mark> {
        filling(room, |room| {
            let frames = self.panels(view, room).into_iter().map(frame);
            frames.chain(self.both(view, room, StageView::base)).collect()
        })
    }

    /// The middle layer, with the headings of the panels.
    #[must_use]
    pub fn still(&self, view: StageView, room: Size) -> Vec<Mark> {
        filling(room, |room| {
            let mut canvas = self.scenes[0].presentation.canvas(room);
            canvas.draw_all(self.both(view, room, |view, scene, size| view.still(scene, size).marks));
            for (side, panel) in self.panels(view, room).into_iter().enumerate() {
                self.draw_heading(view, side, panel, &mut canvas);
                draw_substitute(view, &self.scenes[side], panel, &mut canvas);
            }
            let (mut key, height) = self.key(room);
            transform(&mut key, 1.0, Point::new(0.0, room.height - height));
            canvas.draw_all(key);
            if let Some(table) = self.table(view, room) {
                let top = self.panels(view, room).last().map_or(0.0, |panel| panel.bottom()) + GAP / 2.0;
                let below = Size::new(room.width, room.height - top - GAP / 2.0);
                canvas.draw_all(table.centred(Point::new(0.0, top), below));
            }
            canvas.into_layer().marks
        })
    }

    /// The frames and the headings of both sides, each around the marks that `picture` gives for its scene.
    pub(crate) fn framed(
        &self,
        view: StageView,
        frames: &Frames,
        picture: impl Fn(&Scene<'_>) -> Option<Vec<Mark>>,
    ) -> Vec<Mark> {
        let mut canvas = self.scenes[0].presentation.canvas(frames.size);
        for (side, (scene, panel)) in self.sides().iter().zip(frames.panels).enumerate() {
            canvas.draw(frame(panel));
            self.draw_heading(view, side, panel, &mut canvas);
            if let Some(mut marks) = picture(scene) {
                transform(
                    &mut marks,
                    1.0,
                    Point::new(panel.centre.x - frames.picture.width / 2.0, panel.top() + HEADING),
                );
                canvas.draw_all(marks);
            } else {
                draw_substitute(view, scene, panel, &mut canvas);
            }
        }
        canvas.into_layer().marks
    }

    /// The warnings that `find` gives for either side. One that only one side has names that side.
    #[must_use]
    pub fn warnings(&self, find: fn(&Recording, &Snapshot) -> Vec<String>) -> Vec<String> {
        let [left, right] = self.scenes.map(|Scene { view, .. }| find(view.recording, view.snapshot));
        let of_side = |side: usize, warning: &String| format!("With {}: {warning}", self.names[side]);
        let of_left = left.iter().map(|it| if right.contains(it) { it.clone() } else { of_side(0, it) });
        of_left.chain(right.iter().filter(|it| !left.contains(it)).map(|it| of_side(1, it))).collect()
    }

    /// The two scenes, each of which knows its side.
    pub(crate) fn sides(&self) -> [Scene<'a>; 2] {
        [0, 1].map(|side| Scene { side: Some(side), ..self.scenes[side] })
    }

    /// The size at which each side is laid out when the pair has the size `room`; `None` if it would be too small to read.
    pub(crate) fn layout(view: StageView, room: Size) -> Option<Size> {
        let room = inside(panels(room.before_scaling(slide_scale(room)), 0.0, STACKED)[0]).size;
        view.scale_in_panel(room).map(|scale| room.before_scaling(scale))
    }

    /// The key below the panels, which have no room for long names, and its height.
    fn key(&self, room: Size) -> (Vec<Mark>, f64) {
        let key = needs::key_of_names(&self.scenes[0].view, room.width);
        // The pictures of a figure that may grow have the names themselves.
        if key.1 <= room.height * MOST_FOR_KEY
            && !self.scenes[0].is_about_traffic()
            && !self.scenes[0].presentation.is_whole()
        {
            key
        } else {
            (Vec::new(), 0.0)
        }
    }

    /// The scoreboard, laid out for a picture of this size; `None` unless the view has the final counts of a workload.
    fn table(&self, view: StageView, room: Size) -> Option<Table> {
        let scene = &self.scenes[0];
        let is_shown =
            view.draws_traffic() && !scene.presentation.bare && !scene.presentation.hidden.has(Detail::Tally);
        let titles = [0, 1].map(|side| self.title(side));
        Some(Table::new(
            self.scoreboard.filter(|_| is_shown)?,
            scene.view.words(),
            &titles,
            Size::new(room.width - 2.0 * (GAP + PADDING), room.height - GAP),
        ))
    }

    /// The height that the scoreboard takes in a picture of this width, with the space around it.
    pub(crate) fn height_of_table(&self, view: StageView, width: f64) -> f64 {
        self.table(view, Size::new(width, f64::INFINITY))
            .map_or(0.0, |table| libm::ceil(table.height() + GAP))
    }

    /// The panels of both sides, or none if the scoreboard leaves no room for them.
    fn panels(&self, view: StageView, room: Size) -> Vec<Rect> {
        let stacked = if self.scenes[0].is_about_traffic() { traffic::room::SIDES_STACKED } else { STACKED };
        let table = self.height_of_table(view, room.width);
        let panels = panels(Size { height: room.height - table, ..room }, self.key(room).1, stacked);
        let is_legible =
            |panel: &Rect| panel.size.width >= LEAST_PANEL.width && panel.size.height >= LEAST_PANEL.height;
        panels.into_iter().filter(|panel| table == 0.0 || is_legible(panel)).collect()
    }

    fn draw_heading(&self, shown: StageView, side: usize, panel: Rect, canvas: &mut Canvas) {
        let view = &self.scenes[side].view;
        let start = panel.corner().moved(INSET, HEADING / 2.0 + 2.0);
        let width = panel.size.width - INSET * 2.0;
        let title = self.title(side);
        let bold = left(14.5).bold();
        let setting = text::setting(view);
        // Omit the default N, R and W if the request has its own consistency level, since the defaults would seem to apply to it.
        let applies = view.op().is_none_or(|op| op.level.is_none()) && !view.has_single_copies();
        // The counts of a workload may stem from earlier settings.
        let has_changed = || {
            view.recording.load_period(view.position).is_some_and(|period| {
                let mut later =
                    view.trace().acts().filter(|(at, _)| (period.begins..=view.position).contains(at));
                later.any(|(_, event)| matches!(event.act(), Some(Act::Set(_))))
            })
        };
        let applies = applies && !(self.scenes[side].is_about_traffic() && has_changed());
        // The Charts view names the settings above its curves.
        let is_named = shown == StageView::CHARTS && !view.recording.is_of_lesson();
        if applies && !is_named && bold.width(&title) + SMALL.width(&setting) + INSET < width {
            canvas.comment(Mark::text(start.moved(width, 0.0), setting, right(SMALL.size), Ink::Muted));
        }
        canvas.label(&Label::new(title, bold, Ink::Text).down_to(11.0), start, width);
    }

    /// The top layer.
    #[must_use]
    pub fn moving(&self, view: StageView, room: Size) -> Vec<Mark> {
        filling(room, |room| self.both(view, room, |view, scene, size| view.moving(scene, size).marks))
    }

    /// All layers.
    #[must_use]
    pub fn marks(&self, view: StageView, room: Size) -> Vec<Mark> {
        [self.base(view, room), self.still(view, room), self.moving(view, room)].concat()
    }

    /// Its text alternative: the scoreboard, if it has one, and a line for each side.
    #[must_use]
    pub fn describe(&self, view: StageView) -> Vec<String> {
        let line = |side: usize| {
            format!(
                "{}: {}",
                self.title(side),
                view.describe(&Scene { side: Some(side), ..self.scenes[side] }).join(" ")
            )
        };
        let names = self.names.each_ref().map(ToString::to_string);
        let scores = self.scoreboard.map(|board| board.describe(&names).join(" "));
        scores.into_iter().chain([line(0), line(1)]).collect()
    }

    /// The caption and the text alternative as one text.
    #[must_use]
    pub fn alternative(&self, view: StageView) -> String {
        self.caption(view).and(&self.describe(view).join(" ")).whole()
    }

    /// The pair prepared for a still image of the size `room`. The strip for callouts is dropped unless one side needs it, so
    /// both sides keep the same size; see [`StageView::for_still`].
    pub(crate) fn for_still(&self, view: StageView, room: Size) -> Self {
        let is_tight = !self.drawn(view, room).any(|(scene, size)| view.needs_strip(&scene, size));
        self.presented(Presentation { is_tight, ..self.scenes[0].presentation })
    }

    /// The things that the two pictures leave out at the size `room`, as phrases for a warning; see [`StageView::omitted`].
    pub(crate) fn omitted(&self, view: StageView, room: Size) -> Vec<String> {
        let of_side = |(scene, size): (Scene<'_>, Size)| {
            let side = if scene.side == Some(0) { "left" } else { "right" };
            view.omitted(&scene, size).into_iter().map(move |what| format!("{what} of the {side} side"))
        };
        if self.panels(view, room.before_scaling(slide_scale(room))).is_empty() {
            return vec!["the timelines of both sides".to_owned()];
        }
        self.drawn(view, room).flat_map(of_side).collect()
    }

    /// The sides whose picture is neither empty nor illegible when the pair has the size `room`, each with the size of its
    /// layout.
    fn drawn(&self, view: StageView, room: Size) -> impl Iterator<Item = (Scene<'a>, Size)> {
        let panels = self.panels(view, room.before_scaling(slide_scale(room)));
        let scenes = self.scenes;
        panels.into_iter().enumerate().filter_map(move |(side, panel)| {
            let room = inside(panel).size;
            let scene = Scene { side: Some(side), ..scenes[side] };
            let scale = scale_of(view, &scene, room)?;
            view.empty(&scene).is_none().then_some((scene, room.before_scaling(scale)))
        })
    }

    fn title(&self, side: usize) -> String {
        let scene = &self.scenes[side];
        let label = ["{left}", "{right}"][side];
        let settings = self.names[side].title(scene.presentation.bare);
        if self.has_authors_titles { scene.view.say(label, &[&settings]) } else { settings }
    }

    /// One layer of a view, in both panels.
    fn both(
        &self,
        view: StageView,
        room: Size,
        layer: fn(StageView, &Scene<'_>, Size) -> Vec<Mark>,
    ) -> Vec<Mark> {
        let mut all = Vec::new();
        for (side, panel) in self.panels(view, room).into_iter().enumerate() {
            let scene = Scene { side: Some(side), ..self.scenes[side] };
            let room = inside(panel);
            let Some(scale) = scale_of(view, &scene, room.size).filter(|_| view.empty(&scene).is_none())
            else {
                continue;
            };
            let mut marks = layer(view, &scene, room.size.before_scaling(scale));
            transform(&mut marks, scale, room.corner());
            all.append(&mut marks);
        }
        all
    }
}

fn scale_of(view: StageView, scene: &Scene<'_>, room: Size) -> Option<f64> {
    traffic::room::scale_of_side(view, scene, room).or_else(|| view.scale_in_panel(room))
}

fn frame(panel: Rect) -> Mark {
    panel.plaque().line_of(Ink::Hair, 1.2)
}

/// Draws words in place of a picture that is empty, or would be illegible.
fn draw_substitute(view: StageView, scene: &Scene<'_>, panel: Rect, canvas: &mut Canvas) {
    let room = inside(panel);
    let wrapped = |sentence: &String| parts::wrapped(sentence, SMALL, panel.size.width - INSET * 2.0);
    let sentences = match view.empty(scene) {
        Some(why) => vec![text::capital(why)],
        None if view.scale_in_panel(room.size).is_none() => {
            let described = view.describe(scene);
            let height = described.iter().flat_map(wrapped).count() as f64 * LINE;
            // A description that is cut off may lose its result, which the caption has.
            match view.own_caption(scene).filter(|_| height > room.size.height) {
                Some(Sentence { lead, rest }) => vec![lead, rest],
                None => described,
            }
        }
        None => return,
    };
    let mut lines: Vec<String> = Vec::new();
    for sentence in sentences.iter().filter(|sentence| !sentence.is_empty()).map(wrapped) {
        if !lines.is_empty() && (lines.len() + sentence.len()) as f64 * LINE > room.size.height {
            break;
        }
        lines.extend(sentence);
    }
    let first = room.centre.moved(0.0, -LINE * (lines.len() as f64 - 1.0) / 2.0);
    for (row, line) in (0..).zip(lines) {
        canvas.comment(Mark::text(first.moved(0.0, LINE * f64::from(row)), line, SMALL, Ink::Muted));
    }
}

/// Calls `draw` for the available size, and scales the picture up if that size is as large as a slide.
fn filling(room: Size, draw: impl FnOnce(Size) -> Vec<Mark>) -> Vec<Mark> {
    let scale = slide_scale(room);
    let mut marks = draw(room.before_scaling(scale));
    parts::enlarge(&mut marks, scale);
    marks
}

/// The rectangle for the picture in a panel, below the heading.
fn inside(panel: Rect) -> Rect {
    let size = Size::new(
        (panel.size.width - PADDING * 2.0).max(1.0),
        (panel.size.height - HEADING - PADDING).max(1.0),
    );
    Rect::from_corner(panel.corner().moved(PADDING, HEADING), size)
}

/// The left and the right panel, or the upper and the lower one, above a key of this height. See [`STACKED`].
fn panels(room: Size, key: f64, stacked: f64) -> [Rect; 2] {
    let width = (room.width - GAP * 2.0).max(20.0);
    let height = (room.height - key - GAP).max(20.0);
    let corner = Point::new(GAP, GAP / 2.0);
    if parts::is_narrow(room) && room.height > room.width * stacked {
        let size = Size::new(width, (height - GAP) / 2.0);
        [corner, corner.moved(0.0, size.height + GAP)].map(|corner| Rect::from_corner(corner, size))
    } else {
        let size = Size::new((width - GAP) / 2.0, height);
        [corner, corner.moved(size.width + GAP, 0.0)].map(|corner| Rect::from_corner(corner, size))
    }
}
