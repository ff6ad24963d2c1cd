//! A scenario's figure: a view of one moment, as an SVG that needs no script and reads in every size and in both themes.
//! The live picture is made of the same parts, so it replaces the ring or the datacenters without a visible change.

mod frame;
mod markers;
mod moment;
mod offer;
mod request;
mod screen;
mod tuned;

#[expect(deprecated, reason = "released programs use it")]
pub use crate::compat::documents::document;
pub use markers::{END, marker, markers, time_named};
pub use moment::{moment, moment_for};
pub use request::Request;
pub use screen::{Screen, Shot};
pub use tuned::{moment_to_tune, view_to_tune};

use crate::compare::Pair;
use crate::draw::board::Board;
use crate::draw::inks::Inks;
use crate::draw::mark::{Mark, Point};
use crate::draw::palette::Palette;
use crate::draw::parts::transform;
use crate::draw::svg::{self, Paint, Sheet};
use crate::narration::markdown::{self, Styled};
use crate::narration::{narrate, text};
use crate::story::{Scene, Story};
use crate::views::StageView;
use crate::{Selection, Size, View};
use frame::Frame;
use ringside_sim::Recording;
use ringside_sim::lesson::Spot;

/// The size of a figure that is drawn on boards.
const SIZE: Size = Size { width: 640.0, height: 400.0 };
/// The class of the layout that a file shows at its own size, if a player has no use for it. Players of every release remove it.
const OWN: &str = "framed";
/// Further layouts of a view without boards, which `figure.css` shows in small players.
const LAYOUTS: [(&str, Size); 2] = [
    ("layout-medium", Size { width: 640.0, height: 350.0 }),
    ("layout-narrow", Size { width: 400.0, height: 390.0 }),
];
/// The height of the labels in a player's upper corners.
const PLAYER_LABELS: f64 = 20.0;

/// [`of_view`] for the ring or the datacenters, which are never empty.
pub(crate) fn standalone(view: &View<'_>, shown: StageView, title: &str) -> String {
    Story::of(view.recording).show(view, false, |scene| on_boards(scene, shown, title, None))
}

/// The figure of the ring or the datacenters for use inside a page, whose style sheet chooses board and colours. It omits
/// the smallest board, which no page needs.
#[must_use]
pub fn inline(view: &View<'_>, title: &str) -> String {
    Story::of(view.recording)
        .show(view, false, |scene| inline_scene(scene, title, &Board::ALL[..Board::ALL.len() - 1]))
}

/// As [`inline`], for a scene such as a step along a request's path, on these boards.
#[must_use]
pub fn inline_scene(scene: &Scene<'_>, title: &str, boards: &[Board]) -> String {
    let shown = StageView::home(scene.view.setup());
    let paint = Paint::variables(Inks::of_nodes(scene.view.recording.file(), Palette::default()));
    let content = drawn_on(scene, shown, &paint, boards, true);
    svg::root(SIZE, &root_attributes(scene, shown), &markdown::plain(title), &content)
}

/// The figure of a run at [`moment`], in the view that shows it best, with nothing selected.
#[must_use]
pub fn of(recording: &mut Recording) -> String {
    let Spot { position, at } = moment(recording);
    let snapshot = recording.snapshot(position);
    let selection = Selection::default();
    let view = View { recording, snapshot: &snapshot, position, now: at, selection: &selection };
    let title = &recording.scenario().title;
    Story::of(recording).show(&view, false, |scene| {
        for_any_size(scene, scene.best_view(), title, "")
            .unwrap_or_else(|_| on_boards(scene, StageView::home(view.setup()), title, None))
    })
}

/// A file with the ring or the datacenters, which shows the board that fits. A picture of its `own` size takes the place of
/// the boards wherever it is legible.
fn on_boards(scene: &Scene<'_>, shown: StageView, title: &str, own: Option<&[Mark]>) -> String {
    let paint = Paint::of(scene.view(), None);
    let further = shown.boards().map_or(&[][..], |boards| boards.further);
    let boards = Board::by_room().filter(|(board, _)| Board::ALL.contains(board) || further.contains(board));
    let mut layouts: Vec<(&str, Size)> = boards.map(|(board, least)| (board.name, least)).collect();
    let mut content = String::new();
    if let Some(marks) = own {
        layouts.push((OWN, Board { name: OWN, size: SIZE }.least()));
        content += &svg::nested(marks, SIZE, OWN, &paint, true);
    }
    content += &drawn_on(scene, shown, &paint, &Board::ALL, own.is_none());
    let sheet = Sheet::choosing(SIZE, &layouts);
    svg::file(SIZE, &root_attributes(scene, shown), &markdown::plain(title), &paint, sheet, &content)
}

/// The ring or the datacenters on each of `boards`. Without a style sheet one of them is visible, or none.
fn drawn_on(scene: &Scene<'_>, shown: StageView, paint: &Paint, boards: &[Board], visible: bool) -> String {
    let default = shown.board(SIZE).filter(|_| visible);
    let draw = |board: &Board| {
        let marks = shown.marks(scene, board.size);
        let class = format!("board {}", board.name);
        svg::nested(&marks, board.size, &class, paint, Some(board) == default)
    };
    boards.iter().chain(shown.boards().into_iter().flat_map(|boards| boards.further)).map(draw).collect()
}

/// A view without boards in each of its layouts. Without a style sheet the largest is visible, or none.
fn layouts(scene: &Scene<'_>, shown: StageView, paint: &Paint, visible: bool) -> Result<String, String> {
    let (marks, size) = shown.draw(scene, shown.size())?;
    let mut content = svg::nested(&marks, size, "layout-full", paint, visible);
    for (class, room) in LAYOUTS {
        let (mut marks, _) = shown.draw(scene, Size { height: room.height - PLAYER_LABELS, ..room })?;
        transform(&mut marks, 1.0, Point::new(0.0, PLAYER_LABELS));
        content.push_str(&svg::nested(&marks, room, class, paint, false));
    }
    Ok(content)
}

fn root_attributes(scene: &Scene<'_>, shown: StageView) -> String {
    format!(" class=\"{}\"{}", shown.class(), data_attributes(scene, shown))
}

/// The `data-` attributes that hold the text which a player shows around the figure before it has loaded the run.
fn data_attributes(scene: &Scene<'_>, shown: StageView) -> String {
    let is_left_out = shown.shows_levels() || scene.presentation.bare;
    let setting = if is_left_out { String::new() } else { setting(scene.view()) };
    attributes(scene.view(), shown, &shown.caption(scene), &setting)
}

fn attributes(view: &View<'_>, shown: StageView, caption: &narrate::Sentence, setting: &str) -> String {
    let lead = svg::escape(&caption.lead);
    let rest = svg::escape(&caption.rest);
    let name = shown.name();
    let position = view.position;
    let events = view.recording.len();
    let at = view.now.as_micros() as f64 / 1_000.0;
    // A player needs the simulator to apply the author's words and colours to its controls.
    let is_styled = *view.recording.file().look() != ringside_sim::look::Look::default();
    let more = language(view) + if is_styled { " data-styled=\"\"" } else { "" };
    format!(
        " data-view=\"{name}\" data-position=\"{position}\" data-events=\"{events}\" data-at=\"{at}\" \
         data-setting=\"{setting}\" data-lead=\"{lead}\" data-rest=\"{rest}\"{more}"
    )
}

/// The attribute for the language of the author's texts, by which a viewer chooses fonts; empty if the file names none.
fn language(view: &View<'_>) -> String {
    let lang = &view.recording.file().look().lang;
    if lang.is_empty() { String::new() } else { format!(" xml:lang=\"{}\"", svg::escape(lang)) }
}

/// All layers of the ring on a board.
#[must_use]
pub fn marks(view: &View<'_>, board: &Board) -> Vec<Mark> {
    Story::of(view.recording).show(view, false, |scene| StageView::RING.marks(scene, board.size))
}

/// The quorum settings that are shown beside the ring: `N 3 · R 2 · W 2`, `N 6 · R local-quorum · W 4`.
#[must_use]
pub fn setting(view: &View<'_>) -> String {
    text::setting(view)
}

/// Any view of a moment as a standalone file for both themes. The ring and the datacenters are 640 × 400 pixels unless shown
/// in another size, and `title`, without its Markdown, is their name for screen readers. The name of any other view is its
/// text alternative.
///
/// The root element also holds the text below the figure in a document: `data-lead` and `data-rest` are the narration,
/// `data-setting` is N, R and W unless the picture shows them, `data-at` the moment in ms, `data-view` the view, and
/// `data-position` and `data-events` its place in the run.
///
/// # Errors
/// Why there is nothing to draw at this moment.
pub fn of_view(view: &View<'_>, shown: StageView, title: &str) -> Result<String, String> {
    Story::of(view.recording).show(view, false, |scene| of_scene(scene, shown, title))
}

/// Like `of_view`, for a scene, which may have a [`Presentation`](crate::Presentation).
///
/// # Errors
/// Why there is nothing to draw at this moment.
pub fn of_scene(scene: &Scene<'_>, shown: StageView, title: &str) -> Result<String, String> {
    let (frame, _) = own_frame(scene, shown, "");
    if frame.height() > 0.0 {
        for_any_size(scene, shown, title, "")
    } else if shown.boards().is_some() {
        Ok(on_boards(scene, shown, title, None))
    } else {
        in_layouts(scene, shown, None, "")
    }
}

/// The default figure of `ringside render`. At its own size it has the picture of a [`sized`] one, where [`of_scene`] has the
/// nearest board. Its other layouts are for small rooms, and for a player.
///
/// With the author's texts around it, the picture is scaled as a whole. A player shows those texts itself.
fn for_any_size(scene: &Scene<'_>, shown: StageView, title: &str, caption: &str) -> Result<String, String> {
    let room = own_room(shown);
    let (picture, _) = shown.draw(&shown.for_still(scene, room), room)?;
    let (frame, size) = own_frame(scene, shown, caption);
    if frame.height() > 0.0 {
        in_layouts(scene, shown, Some((&frame.around(picture, room.height), size)), &svg::view_box(size))
    } else if shown.boards().is_some() {
        Ok(on_boards(scene, shown, title, Some(&picture)))
    } else {
        // Only callouts make it differ from a player's largest layout.
        let differs = picture != shown.draw(scene, room)?.0;
        in_layouts(scene, shown, differs.then_some((&picture, size)), "")
    }
}

/// A file that always shows the same layout: its `own` picture of some size, or else the largest. `more` is added to the
/// attributes of its root.
fn in_layouts(
    scene: &Scene<'_>,
    shown: StageView,
    own: Option<(&[Mark], Size)>,
    more: &str,
) -> Result<String, String> {
    let paint = Paint::of(scene.view(), None);
    let mut content =
        own.map_or_else(String::new, |(marks, size)| svg::nested(marks, size, OWN, &paint, true));
    content += &if shown.boards().is_some() {
        drawn_on(scene, shown, &paint, &Board::ALL, own.is_none())
    } else {
        layouts(scene, shown, &paint, own.is_none())?
    };
    let size = own.map_or(own_room(shown), |(_, size)| size);
    let attributes = root_attributes(scene, shown) + more;
    let name = name(scene, &|| shown.alternative(scene));
    Ok(svg::file(size, &attributes, &name, &paint, Sheet::hiding(), &content))
}

/// The size of the picture in a file for any size.
const fn own_room(shown: StageView) -> Size {
    if shown.boards().is_some() { SIZE } else { shown.size() }
}

/// The frame of a file for any size, and its whole size.
fn own_frame(scene: &Scene<'_>, shown: StageView, caption: &str) -> (Frame, Size) {
    let room = own_room(shown);
    let frame = Frame::new(scene, &said(scene), caption, room);
    let size = Size { height: room.height + frame.height(), ..room };
    (frame, size)
}

/// The text below a bare figure: that of the latest step.
fn said(scene: &Scene<'_>) -> Styled {
    scene.latest_says().filter(|_| scene.presentation.bare).unwrap_or_default()
}

/// The `<title>` of a file. A browser shows it as a tooltip, so a bare figure has the author's title if there is one.
fn name(scene: &Scene<'_>, alternative: &dyn Fn() -> String) -> String {
    let title = &scene.view().recording.scenario().title;
    if scene.presentation.bare && !title.is_empty() { markdown::plain(title) } else { alternative() }
}

/// Both sides of a comparison as a standalone file. Without a palette it is for both themes.
#[must_use]
pub fn of_pair(pair: &Pair<'_>, shown: StageView, room: Size, palette: Option<Palette>) -> String {
    captioned_pair(pair, shown, room, palette, "")
}

fn captioned_pair(
    pair: &Pair<'_>,
    shown: StageView,
    size: Size,
    palette: Option<Palette>,
    caption: &str,
) -> String {
    let left = &pair.scenes()[0];
    let frame = Frame::new(left, &Styled::default(), caption, size);
    let Ok(marks) = frame
        .fill(size, |room| Ok::<_, std::convert::Infallible>(pair.for_still(shown, room).marks(shown, room)));
    let attributes = attributes(left.view(), shown, &pair.caption(shown), "");
    svg::single(
        &marks,
        size,
        &Paint::of(left.view(), palette),
        &name(left, &|| pair.alternative(shown)),
        &attributes,
    )
}

/// A standalone file with a single layout, for a room of this size. Without a palette it is for both themes.
///
/// # Errors
/// Why there is nothing to draw at this moment.
pub fn sized(
    scene: &Scene<'_>,
    shown: StageView,
    room: Size,
    palette: Option<Palette>,
) -> Result<String, String> {
    captioned(scene, shown, Some(room), palette, "")
}

/// The frame of a figure, and its whole size. Without a size, the picture has its view's size, and the texts add to its height.
fn framed(scene: &Scene<'_>, shown: StageView, size: Option<Size>, caption: &str) -> (Frame, Size) {
    let frame = Frame::new(scene, &said(scene), caption, size.unwrap_or(shown.size()));
    let size = size.unwrap_or(Size { height: shown.size().height + frame.height(), ..shown.size() });
    (frame, size)
}

/// [`sized`] with a caption.
fn captioned(
    scene: &Scene<'_>,
    shown: StageView,
    size: Option<Size>,
    palette: Option<Palette>,
    caption: &str,
) -> Result<String, String> {
    let (frame, size) = framed(scene, shown, size, caption);
    let marks =
        frame.fill(size, |room| shown.draw(&shown.for_still(scene, room), room).map(|(marks, _)| marks))?;
    let paint = Paint::of(scene.view(), palette);
    let name = name(scene, &|| shown.alternative(scene));
    Ok(svg::single(&marks, size, &paint, &name, &data_attributes(scene, shown)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::ScenarioFile;
    use ringside_sim::scenario::builtins;

    #[test]
    fn every_built_in_scenario_has_a_figure_of_its_own() {
        let mut seen = std::collections::BTreeSet::new();
        for (name, text) in builtins() {
            let mut recording = Recording::open(ScenarioFile::parse(text).expect("it is right"), Vec::new());
            let figure = of(&mut recording);
            assert!(figure.starts_with("<svg ") && figure.contains("data-lead=\""), "{name}");
            let visible = figure.matches("<svg class").count() - figure.matches("display=\"none\"").count();
            assert_eq!(visible, 1, "{name}: one layout shows without CSS");
            for unsupported in ["style=", "var(", "paint-order"] {
                assert!(!figure.contains(unsupported), "{name}: {unsupported}");
            }
            assert!(seen.insert(figure), "{name}");
        }
    }
}
