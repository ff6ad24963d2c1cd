//! A scenario's figure: a view of one moment, as an SVG that needs no script and is legible at every size and in both themes. The
//! live picture is made of the same parts, so it replaces the ring or the datacenters without a visible change.
//!
//! A file can hold several layouts of its picture, of which a style sheet shows one. The Ring and Datacenters views have a layout
//! for each [`Board`], a fixed size that is scaled as a whole. Every other view has a full, a medium and a narrow layout.

mod compared;
mod cuts;
mod extent;
mod frame;
mod gist;
mod markers;
mod moment;
mod offer;
mod request;
mod rest;
mod screen;
mod still;
mod tuned;

pub use compared::{PairExtent, pair_marks};
pub use cuts::Cuts;
pub use extent::{Extent, Space};
pub use gist::Gist;
pub use markers::{END, marker, markers, time_named};
pub use moment::{moment, moment_for, simulate_for_moment};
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
use crate::facts::small;
use crate::narration::markdown::{self, Styled};
use crate::narration::{narrate, text};
use crate::story::{Scene, Story};
use crate::views::StageView;
use crate::{Selection, Size, View};
use frame::Frame;
use ringside_sim::Recording;
use ringside_sim::lesson::Spot;
use still::{Framed, Sizing, Still};

/// The default size of a figure of the Ring or the Datacenters view, in pixels.
const SIZE: Size = Size { width: 640.0, height: 400.0 };
/// The CSS class of an extra layout that a file shows at its default size. A player does not use that layout, and every released
/// player removes it by this name.
const DEFAULT_SIZE_CLASS: &str = "framed";
/// The CSS classes and sizes of the smaller layouts, which `figure.css` shows in small players. The Ring and Datacenters views
/// use [`Board`]s instead.
const LAYOUTS: [(&str, Size); 2] = [
    ("layout-medium", Size { width: 640.0, height: 350.0 }),
    ("layout-narrow", Size { width: 400.0, height: 390.0 }),
];
/// The height of the labels in a player's upper corners.
const PLAYER_LABELS: f64 = 20.0;

/// The figure of the ring or the datacenters for use inside a page, whose style sheet chooses the colours, and the layout among
/// `boards`.
#[must_use]
pub fn inline_scene(scene: &Scene<'_>, title: &str, boards: &[Board]) -> String {
    let shown = StageView::home(scene.view.setup());
    let paint = Paint::variables(Inks::of_nodes(scene.view.recording.file(), Palette::default()));
    let content = drawn_on(scene, shown, &paint, boards, true);
    svg::root(SIZE, &root_attributes(scene, shown), &title_or(title, &|| shown.alternative(scene)), &content)
}

/// The Ring view for use inside a page, with only the layout for one `room`. It is scaled to any other.
#[must_use]
pub fn inline_for(scene: &Scene<'_>, title: &str, room: Size) -> String {
    let (size, _) = StageView::RING.fit(room);
    inline_marks(scene, title, &StageView::RING.marks(scene, size), size)
}

/// The ring's [panel](StageView::panel) by itself, for use inside a page.
#[must_use]
pub fn inline_panel(scene: &Scene<'_>, size: Size) -> String {
    inline_marks(scene, "Replicas", &StageView::RING.panel(scene, size), size)
}

fn inline_marks(scene: &Scene<'_>, title: &str, marks: &[Mark], size: Size) -> String {
    let paint = Paint::variables(Inks::of_nodes(scene.view.recording.file(), Palette::default()));
    let content = svg::nested(marks, size, "only", &paint, true);
    svg::root(size, " class=\"figure\"", &title_or(title, &|| StageView::RING.alternative(scene)), &content)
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

/// An SVG file of the ring or the datacenters with a layout for each [`Board`] size, whose style sheet shows the one that fits.
/// `own` is an extra picture laid out for the file's default size, which is shown instead wherever it is legible.
fn on_boards(scene: &Scene<'_>, shown: StageView, title: &str, own: Option<&[Mark]>) -> String {
    let paint = Paint::of(scene.view(), None);
    let further = shown.boards().map_or(&[][..], |boards| boards.further);
    let boards = Board::by_room().filter(|(board, _)| Board::ALL.contains(board) || further.contains(board));
    let mut layouts: Vec<(&str, Size)> = boards.map(|(board, least)| (board.name, least)).collect();
    let mut content = String::new();
    if let Some(marks) = own {
        layouts.push((DEFAULT_SIZE_CLASS, Board { name: DEFAULT_SIZE_CLASS, size: SIZE }.least()));
        content += &svg::nested(marks, SIZE, DEFAULT_SIZE_CLASS, &paint, true);
    }
    content += &drawn_on(scene, shown, &paint, &Board::ALL, own.is_none());
    let sheet = Sheet::choosing(SIZE, &layouts);
    svg::file(
        SIZE,
        &root_attributes(scene, shown),
        &title_or(title, &|| shown.alternative(scene)),
        &paint,
        sheet,
        &content,
    )
}

/// The ring or the datacenters as one nested `<svg>` for each size in `boards`, and for the view's extra sizes. Without a style
/// sheet, the one for the default size shows if `visible` is true, and none shows otherwise.
fn drawn_on(scene: &Scene<'_>, shown: StageView, paint: &Paint, boards: &[Board], visible: bool) -> String {
    let default = shown.board(SIZE).filter(|_| visible);
    let draw = |board: &Board| {
        let marks = shown.marks(scene, board.size);
        let class = format!("board {}", board.name);
        svg::nested(&marks, board.size, &class, paint, Some(board) == default)
    };
    boards.iter().chain(shown.boards().into_iter().flat_map(|boards| boards.further)).map(draw).collect()
}

/// A view other than the ring or the datacenters as nested `<svg>` elements: its full layout and the smaller ones. Without a
/// style sheet, the full layout shows if `visible` is true, and none shows otherwise.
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
    let is_left_out = shown.shows_levels() || scene.presentation.bare || !has_quorums(scene.view(), shown);
    let setting = if is_left_out { String::new() } else { text::setting(scene.view()) };
    attributes(scene, shown, &shown.caption(scene), &setting)
}

fn attributes(scene: &Scene<'_>, shown: StageView, caption: &narrate::Sentence, setting: &str) -> String {
    let view = scene.view();
    let notch = scene.story.notch(view.recording, Spot { position: view.position, at: view.now });
    let notches = scene.story.last_notch(view.recording);
    let lead = svg::escape(&caption.lead);
    let rest = svg::escape(&caption.rest);
    let name = shown.name();
    let position = view.position;
    let events = view.recording.len();
    let at = view.now.as_micros() as f64 / 1_000.0;
    // `data-styled` tells a player to load the simulator, which it needs to apply the author's words and colours to its controls.
    let is_styled = *view.recording.file().look() != ringside_sim::look::Look::default();
    let more = language(view) + if is_styled { " data-styled=\"\"" } else { "" };
    format!(
        " data-view=\"{name}\" data-position=\"{position}\" data-events=\"{events}\" data-at=\"{at}\" \
         data-setting=\"{setting}\" data-lead=\"{lead}\" data-rest=\"{rest}\" \
         data-notch=\"{notch}\" data-notches=\"{notches}\"{more}"
    )
}

/// The attribute for the language of the author's texts, by which a viewer chooses fonts; empty if the file names none.
fn language(view: &View<'_>) -> String {
    let lang = &view.recording.file().look().lang;
    if lang.is_empty() { String::new() } else { format!(" xml:lang=\"{}\"", svg::escape(lang)) }
}

/// Whether N, R and W matter to a figure in this view. They do not to gossip in a story without keys.
#[must_use]
pub fn has_quorums(view: &View<'_>, shown: StageView) -> bool {
    shown != StageView::GOSSIP || !small::keys(view.recording).is_empty() || !view.trace().ops().is_empty()
}

/// Any view of a scene as a standalone file for both themes. The ring and the datacenters are 640 × 400 pixels unless shown
/// in another size, and `title`, without its Markdown, is their name for screen readers. Without a title, and in any other
/// view, the name is the text alternative.
///
/// The root element also holds the text below the figure in a document: `data-lead` and `data-rest` are the narration,
/// `data-setting` is N, R and W unless the picture shows them, `data-at` the moment in ms, `data-view` the view, and
/// `data-position` and `data-events` its place in the run.
///
/// # Errors
/// Why there is nothing to draw at this moment.
pub fn of_scene(scene: &Scene<'_>, shown: StageView, title: &str) -> Result<String, String> {
    let room = default_room(shown);
    if Frame::new(scene, &said(scene), "", room).height() > 0.0
        || Still::growing(scene, shown, room).size != room
    {
        for_any_size(scene, shown, title, "")
    } else if shown.boards().is_some() {
        Ok(on_boards(scene, shown, title, None))
    } else {
        in_layouts(scene, shown, None, "")
    }
}

/// The default figure of `ringside render`. At its default size it shows the same picture as [`sized`], whereas [`of_scene`]
/// would scale the nearest [`Board`]. The file's other layouts are for smaller spaces, and for a player.
///
/// If the author's heading or caption surrounds the picture, the figure is scaled as a whole. A player shows those texts itself.
fn for_any_size(scene: &Scene<'_>, shown: StageView, title: &str, caption: &str) -> Result<String, String> {
    let room = default_room(shown);
    let still = Still::growing(scene, shown, room);
    let picture = still.marks()?;
    let frame = Frame::new(scene, &said(scene), caption, room);
    let size = Size { height: still.size.height + frame.height(), ..room };
    if size != room {
        in_layouts(
            scene,
            shown,
            Some((&frame.around(picture, still.size.height), size)),
            &svg::view_box(size),
        )
    } else if shown.boards().is_some() {
        Ok(on_boards(scene, shown, title, Some(&picture)))
    } else {
        // The file needs the extra picture only if it differs from the full layout that a player uses.
        let differs = picture != shown.draw(scene, room)?.0;
        in_layouts(scene, shown, differs.then_some((&picture, size)), "")
    }
}

/// An SVG file that holds all layouts for a player, but by itself always shows the same one: the picture `own` if given, else the
/// default layout. `more` is added to the attributes of the root element.
fn in_layouts(
    scene: &Scene<'_>,
    shown: StageView,
    own: Option<(&[Mark], Size)>,
    more: &str,
) -> Result<String, String> {
    let paint = Paint::of(scene.view(), None);
    let mut content = own
        .map_or_else(String::new, |(marks, size)| svg::nested(marks, size, DEFAULT_SIZE_CLASS, &paint, true));
    content += &if shown.boards().is_some() {
        drawn_on(scene, shown, &paint, &Board::ALL, own.is_none())
    } else {
        layouts(scene, shown, &paint, own.is_none())?
    };
    let size = own.map_or(default_room(shown), |(_, size)| size);
    let attributes = root_attributes(scene, shown) + more;
    let name = name(scene, &|| shown.alternative(scene));
    Ok(svg::file(size, &attributes, &name, &paint, Sheet::hiding(), &content))
}

/// The default size of the picture in a file with several layouts, without the author's texts around it.
const fn default_room(shown: StageView) -> Size {
    if shown.boards().is_some() { SIZE } else { shown.size() }
}

/// The `say` text of the latest step, which a `bare` figure shows below its picture. Empty for any other figure.
fn said(scene: &Scene<'_>) -> Styled {
    scene.latest_says().filter(|_| scene.presentation.bare).unwrap_or_default()
}

/// The `<title>` of a file: its text alternative. A browser shows that as a tooltip, so a `bare` figure, which must show no
/// generated text, has the scenario's title instead if there is one.
fn name(scene: &Scene<'_>, alternative: &dyn Fn() -> String) -> String {
    let title = &scene.view().recording.scenario().title;
    if scene.presentation.bare { title_or(title, alternative) } else { alternative() }
}

/// `title` without its Markdown, or `fallback` if that is blank: every SVG needs a name for screen readers.
fn title_or(title: &str, fallback: &dyn Fn() -> String) -> String {
    let plain = markdown::plain(title);
    if plain.trim().is_empty() { fallback() } else { plain }
}

/// Both sides of a comparison as a standalone file. Without a palette it is for both themes.
#[must_use]
pub fn of_pair(pair: &Pair<'_>, shown: StageView, room: Size, palette: Option<Palette>) -> String {
    captioned_pair(pair, shown, room, None, palette, "")
}

fn captioned_pair(
    pair: &Pair<'_>,
    shown: StageView,
    size: Size,
    extent: Option<&PairExtent>,
    palette: Option<Palette>,
    caption: &str,
) -> String {
    let left = &pair.scenes()[0];
    let (marks, size) = compared::framed(pair, shown, size, extent, caption);
    let attributes = attributes(left, shown, &pair.caption(shown), "");
    svg::single(
        &marks,
        size,
        &Paint::of(left.view(), palette),
        &name(left, &|| pair.alternative(shown)),
        &attributes,
    )
}

/// A standalone file with a single layout of the size `room`. Without a palette it is for both themes.
///
/// # Errors
/// Why there is nothing to draw at this moment.
pub fn sized(
    scene: &Scene<'_>,
    shown: StageView,
    room: Size,
    palette: Option<Palette>,
) -> Result<String, String> {
    captioned(&Framed::new(scene, shown, Sizing::Given(room), ""), palette)
}

/// A standalone file of this width, as high as the scene needs. Without a palette it is for both themes.
///
/// # Errors
/// Why there is nothing to draw at this moment.
pub fn of_width(
    scene: &Scene<'_>,
    shown: StageView,
    width: f64,
    palette: Option<Palette>,
) -> Result<String, String> {
    captioned(&Framed::new(scene, shown, Sizing::Width(width), ""), palette)
}

/// A standalone file with a single layout.
fn captioned(figure: &Framed<'_>, palette: Option<Palette>) -> Result<String, String> {
    let Still { scene, shown, .. } = &figure.still;
    let paint = Paint::of(scene.view(), palette);
    let name = name(scene, &|| shown.alternative(scene));
    Ok(svg::single(&figure.marks()?, figure.size, &paint, &name, &data_attributes(scene, *shown)))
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
