//! A frame of an animation: the picture of a moment above its caption.

use super::Request;
use super::frame::Frame;
use crate::Size;
use crate::compare::Pair;
use crate::draw::inks::Inks;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point};
use crate::draw::palette::Palette;
use crate::draw::svg::{self, Paint};
use crate::narration::markdown::Styled;
use crate::story::{Presentation, Scene};
use crate::views::StageView;
use ringside_sim::Setup;

/// The size of an animation, unless another is asked for.
const SIZE: Size = Size { width: 720.0, height: 450.0 };
/// The font size of a caption in pixels, at the default size.
const FONT: f64 = 14.0;
/// The distance between lines, and the margin around a caption, as multiples of its font size.
const LINE: f64 = 1.35;
const MARGIN: f64 = 0.6;
/// The largest share of the frame's height that a caption may take. A longer caption gets a smaller font.
const MOST_HEIGHT: f64 = 0.25;

/// What a frame shows.
#[derive(Clone, Copy, Debug)]
pub enum Shot<'a> {
    /// A run.
    Run(&'a Scene<'a>),
    /// Both sides of a comparison.
    Pair(&'a Pair<'a>),
}

impl<'a> Shot<'a> {
    /// The only scene, or the left scene of a comparison.
    const fn scene(self) -> &'a Scene<'a> {
        match self {
            Self::Run(scene) => scene,
            Self::Pair(pair) => &pair.scenes()[0],
        }
    }
}

/// The layout that all frames of an animation share. Space is reserved for the longest caption, so that the picture does not
/// jump.
#[derive(Clone, Debug)]
pub struct Screen {
    size: Size,
    palette: Palette,
    presentation: Presentation,
    view: Option<StageView>,
    /// The author's caption, which stays below the generated caption.
    note: String,
    /// The height that is reserved for the generated captions, in pixels.
    band: f64,
}

impl Screen {
    /// A screen with the options of a still image, and no space reserved for captions yet.
    #[must_use]
    pub(crate) fn new(request: &Request) -> Self {
        Self {
            size: request.size_or(SIZE),
            palette: request.palette.unwrap_or_default(),
            presentation: request.presentation,
            view: request.asked_view(&Setup::default()),
            note: request.caption.clone(),
            band: 0.0,
        }
    }

    /// A screen with the options of a still image, including those that depend on the cluster, such as `node`.
    ///
    /// # Errors
    /// The cluster has no node of the name that the options give.
    pub fn for_cluster(request: &Request, setup: &Setup) -> Result<Self, String> {
        Ok(Self {
            presentation: request.presentation(setup)?,
            view: request.asked_view(setup),
            ..Self::new(request)
        })
    }

    /// The view that the author has asked for, if any, and the options with which it is drawn.
    #[must_use]
    pub const fn shows(&self) -> (Option<StageView>, Presentation) {
        (self.view, self.presentation)
    }

    /// The size of each frame, in pixels.
    #[must_use]
    pub const fn size(&self) -> Size {
        self.size
    }

    /// Reserves enough height for the caption of this frame.
    pub fn make_room(&mut self, shot: Shot<'_>) {
        let (lines, font, _) = self.caption(shot);
        self.band = self.band.max(libm::ceil(height(lines.len(), font)));
    }

    /// Why the requested view has nothing to draw, if it is empty. The scene's best view then replaces it, as in a player.
    #[must_use]
    pub fn empty(&self, shot: Shot<'_>) -> Option<&'static str> {
        match shot {
            Shot::Run(scene) => self.view?.empty(scene),
            Shot::Pair(_) => None,
        }
    }

    /// The frame as an SVG file.
    #[must_use]
    pub fn svg(&self, shot: Shot<'_>) -> String {
        let scene = shot.scene().presented(self.presentation);
        let frame = Frame::new(&scene, &Styled::default(), &self.note, self.size);
        let shown = self.shown(shot);
        let room = Size { height: self.size.height - self.band - frame.height(), ..self.size };
        let mut marks = match shot {
            // `draw` fails only for an empty view, which gets a blank picture.
            Shot::Run(_) => shown.draw(&scene, room).map(|(marks, _)| marks).unwrap_or_default(),
            Shot::Pair(pair) => pair.presented(self.presentation).marks(shown, room),
        };
        let (lines, font, is_reversed) = self.caption(shot);
        let (x, anchor) =
            if is_reversed { (self.size.width - font, Anchor::End) } else { (font, Anchor::Start) };
        for (number, line) in (0..).zip(lines) {
            // A baseline on a whole pixel keeps the letters sharp.
            let baseline = libm::floor(room.height + font * (MARGIN + 1.0 + LINE * f64::from(number)));
            let at = Point::new(x, baseline - font * 0.35);
            marks.push(Mark::text(at, line, Lettering::plain(font).anchor(anchor), Ink::Text));
        }
        // The background must be opaque, since the GIF encoder uses transparency for pixels that have not changed.
        let paint = Paint::fixed(Inks::of(scene.view.recording.file(), self.palette).opaque());
        let marks = frame.around(marks, room.height + self.band);
        // Equal frames are merged, so the name must not change while the picture stays the same, as a text alternative may.
        let name = super::title_or(&scene.view.recording.scenario().title, &|| shown.title().to_owned());
        svg::single(&marks, self.size, &paint, &name, &super::language(&scene.view))
    }

    fn shown(&self, shot: Shot<'_>) -> StageView {
        self.view.filter(|_| self.empty(shot).is_none()).unwrap_or_else(|| match shot {
            Shot::Run(scene) => scene.best_view(),
            Shot::Pair(pair) => pair.best_view(),
        })
    }

    /// The lines of the caption, their font size, and whether they run from right to left.
    fn caption(&self, shot: Shot<'_>) -> (Vec<String>, f64, bool) {
        let shown = self.shown(shot);
        let text = Styled::joined(match shot {
            Shot::Run(scene) => scene.styled(&shown.caption(&scene.presented(self.presentation))),
            Shot::Pair(pair) => pair.scenes()[0].styled(&pair.presented(self.presentation).caption(shown)),
        });
        let Size { width, height: whole } = self.size;
        let mut font = libm::round(FONT * (width / SIZE.width).min(whole / SIZE.height).max(1.0));
        loop {
            let lines = text.wrapped(Lettering::plain(font), width - 2.0 * font);
            if height(lines.len(), font) <= whole * MOST_HEIGHT || font <= 1.0 {
                return (lines, font, text.is_right_to_left());
            }
            font -= 1.0;
        }
    }
}

fn height(lines: usize, font: f64) -> f64 {
    if lines == 0 { 0.0 } else { font * (lines as f64 * LINE + 2.0 * MARGIN) }
}
