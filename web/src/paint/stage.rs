//! The pictures on the page, which the frame loop draws. They share a session, a selection and a theme.

use super::surface::Surface;
use crate::handle::Handle;
use ringside_core::{Time, hash};
use ringside_scene::compare::Pair;
use ringside_scene::{Inks, Mark, Palette, Presentation, Scene, Selection, Size, StageView};
use ringside_sim::lesson::Spot;
use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

/// The time budget per frame for simulating ahead, in milliseconds: while the clock is idle; while it moves and soon needs more events;
/// while it moves and has enough.
const SLICES_MS: [f64; 3] = [6.0, 2.0, 0.5];
/// With this many events simulated ahead of the clock, a frame spends little time on more.
const ENOUGH: u64 = 2_000;
/// The longest that a picture waits for its turn, in milliseconds. On a slow machine, every frame renders panels.
const LONGEST_WAIT_MS: f64 = 150.0;

/// The stacked canvases of a view, named by the changes that repaint them.
/// A new size or theme repaints all layers, and whatever repaints one layer also repaints the later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layer {
    /// Repainted when the run, the ring or a node's state changes.
    Ring,
    /// Also repainted when the position or the selection changes, or the run gets longer.
    Position,
    /// Also repainted whenever the simulated time changes.
    Moment,
    /// The ring's panel in the column beside the stage. It is repainted with [`Layer::Position`], and not scaled.
    Panel,
}

impl Layer {
    /// This layer's marks: for both sides of a comparison if there is one, or else for the scene.
    fn marks(self, view: StageView, scene: &Scene<'_>, pair: Option<&Pair<'_>>, size: Size) -> Vec<Mark> {
        match (self, pair) {
            (Self::Panel, _) => view.panel(scene, size),
            (Self::Ring, Some(pair)) => pair.base(view, size),
            (Self::Position, Some(pair)) => pair.still(view, size),
            (Self::Moment, Some(pair)) => pair.moving(view, size),
            (Self::Ring, None) => view.base(scene, size),
            (Self::Position, None) => view.still(scene, size).marks,
            (Self::Moment, None) => view.moving(scene, size).marks,
        }
    }
}

/// Everything that the frame loop needs.
pub(crate) struct Stage {
    handle: Handle,
    selection: RefCell<Selection>,
    palette: Cell<Palette>,
    presentation: Cell<Presentation>,
    still: Cell<bool>,
    forced: Cell<bool>,
    /// Counts changes of the selection. `appearance` counts those of the palette, the presentation, `still` and `forced`.
    selected: Cell<u64>,
    appearance: Cell<u64>,
    pictures: RefCell<Vec<Rc<Shown>>>,
    at: Cell<u64>,
    /// The index of the picture that was painted last while pictures take turns.
    turn: Cell<usize>,
    last_frame: Cell<Option<f64>>,
}

/// Everything that a picture depends on, besides its size.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Drawn {
    generation: u64,
    view: StageView,
    /// What is being narrated.
    beat: Option<ringside_scene::Beat>,
    /// Several steps along a request's path may share a moment.
    step: Option<u8>,
    shape: u64,
    len: u64,
    position: u64,
    now: u64,
    /// A picture at rest leaves out the gossip in flight.
    is_playing: bool,
    selected: u64,
    appearance: u64,
    previewed: Option<(ringside_player::Quorum, u32)>,
    stage: u64,
    /// In a comparison: its revision, and the shape, position and time of its right side.
    compared: Option<[u64; 4]>,
}

impl Drawn {
    /// This state reduced to what `layer` depends on. The other fields are zeroed, so that changes to them cause no repaint.
    fn of(self, layer: Layer) -> Self {
        let (beat, previewed, right) = (None, None, self.compared);
        match layer {
            Layer::Ring => {
                let compared = right.map(|[revision, shape, ..]| [revision, shape, 0, 0]);
                Self {
                    beat,
                    step: None,
                    len: 0,
                    position: 0,
                    now: 0,
                    is_playing: false,
                    selected: 0,
                    previewed,
                    compared,
                    ..self
                }
            }
            Layer::Position | Layer::Panel => Self {
                now: 0,
                is_playing: false,
                compared: right.map(|[revision, shape, position, _]| [revision, shape, position, 0]),
                ..self
            },
            Layer::Moment => self,
        }
    }
}

struct Shown {
    surface: Surface,
    layer: Layer,
    /// The view that this canvas always shows, unscaled; `None` if it follows the stage's view.
    fixed: Option<StageView>,
    drawn: Cell<Option<Drawn>>,
    /// The time of the frame in which it was last painted.
    painted_ms: Cell<f64>,
}

/// A canvas that the loop paints until this is dropped.
pub(crate) struct Picture {
    stage: Rc<Stage>,
    shown: Rc<Shown>,
}

impl fmt::Debug for Picture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Picture").field("surface", &self.shown.surface).finish_non_exhaustive()
    }
}

impl fmt::Debug for Stage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Stage").field("pictures", &self.pictures.borrow().len()).finish_non_exhaustive()
    }
}

impl Stage {
    /// A stage with nothing on it.
    pub(crate) fn new(handle: Handle) -> Rc<Self> {
        Rc::new(Self {
            handle,
            selection: RefCell::default(),
            palette: Cell::default(),
            presentation: Cell::default(),
            still: Cell::new(false),
            forced: Cell::new(false),
            selected: Cell::new(0),
            appearance: Cell::new(0),
            pictures: RefCell::default(),
            at: Cell::new(0),
            turn: Cell::new(0),
            last_frame: Cell::new(None),
        })
    }

    /// Paints this canvas from now on. It shows a layer of the `fixed` view, or else of the stage's.
    pub(crate) fn show(self: &Rc<Self>, surface: Surface, layer: Layer, fixed: Option<StageView>) -> Picture {
        let shown =
            Rc::new(Shown { surface, layer, fixed, drawn: Cell::new(None), painted_ms: Cell::new(0.0) });
        self.pictures.borrow_mut().push(Rc::clone(&shown));
        Picture { stage: Rc::clone(self), shown }
    }

    /// Sets the selection and the colours. With `still`, nothing moves between events; with `forced`, the visitor's
    /// system has its own colours.
    pub(crate) fn set_appearance(&self, selection: &Selection, palette: Palette, still: bool, forced: bool) {
        if *self.selection.borrow() != *selection {
            self.selection.replace(selection.clone());
            self.selected.set(self.selected.get() + 1);
        }
        self.handle.keep_still(still);
        let before = (self.palette.replace(palette), self.still.replace(still), self.forced.replace(forced));
        if before != (palette, still, forced) {
            self.appearance.set(self.appearance.get() + 1);
        }
    }

    /// Sets how the views on the stage are laid out.
    pub(crate) fn present(&self, presentation: Presentation) {
        if self.presentation.replace(presentation) != presentation {
            self.appearance.set(self.appearance.get() + 1);
        }
    }

    /// How the views on the stage are laid out.
    pub(crate) fn presentation(&self) -> Presentation {
        self.presentation.get().with_reduced_motion(self.still.get())
    }

    /// One frame: moves the session on, then paints what has changed.
    pub(crate) fn frame(&self, now_ms: f64) {
        let frame_ms = self.last_frame.replace(Some(now_ms)).map_or(0.0, |last| now_ms - last);
        let began = milliseconds();
        let updates_panels = self.handle.updates_panels(now_ms);
        let slice = {
            let session = self.handle.read();
            let ahead = session.last_position().saturating_sub(session.position());
            let moves = session.playing() || session.position() != self.at.get();
            match (moves, ahead > ENOUGH) {
                (false, _) => SLICES_MS[0],
                (true, false) => SLICES_MS[1],
                (true, true) if updates_panels => 0.0,
                (true, true) => SLICES_MS[2],
            }
        };
        self.handle.frame(now_ms, frame_ms, || milliseconds() - began > slice);
        let before = self.at.get();
        let (position, now) = self.moment();
        let session = self.handle.read();
        let hurries = session.playing() && position > before + 1;
        let selection = session.existing(&self.selection.borrow());
        session.show(Spot { position, at: Time::from_micros(now as u64) }, &selection, |scene| {
            let drawn = Drawn {
                generation: session.generation(),
                view: session.kept_view().unwrap_or_else(|| scene.best_view()),
                beat: Some(scene.beat()),
                step: scene.step(),
                shape: ringside_scene::ring::shape(scene.view()),
                len: session.last_position(),
                position,
                now: now.to_bits(),
                is_playing: session.playing(),
                // A lesson may switch keys without an event, so the key's hash is added to make that redraw the picture.
                selected: self.selected.get().wrapping_add(scene.view().key().map_or(0, hash::position)),
                appearance: self.appearance.get(),
                previewed: session.previewed(),
                stage: session.stage_revision(),
                compared: None,
            };
            let turn = if hurries { self.turn(&self.pictures.borrow(), updates_panels) } else { None };
            let compared = session.pair(|pair| {
                let [left, right] = pair.scenes().each_ref().map(Scene::view);
                let revision = session.comparison_revision().unwrap_or(0);
                let drawn = Drawn {
                    view: session.kept_view().unwrap_or_else(|| pair.best_view()),
                    beat: Some(pair.scenes()[0].beat()),
                    position: left.position,
                    compared: Some([
                        revision,
                        ringside_scene::ring::shape(right),
                        right.position,
                        right.now.as_micros(),
                    ]),
                    ..drawn
                };
                self.paint(scene, Some(pair), drawn, turn);
            });
            if compared.is_none() {
                self.paint(&scene.presented(session.presentation(self.presentation())), None, drawn, turn);
            }
        });
    }

    /// Paints the canvases that are out of date, except those that wait for their turn.
    fn paint(&self, scene: &Scene<'_>, pair: Option<&Pair<'_>>, drawn: Drawn, turn: Option<usize>) {
        let now_ms = self.last_frame.get().unwrap_or_default();
        let mut below_waits = false;
        for (at, shown) in self.pictures.borrow().iter().enumerate() {
            let (room, view) = (shown.surface.size(), shown.fixed.unwrap_or(drawn.view));
            let wanted = Drawn { view, ..drawn.of(shown.layer) };
            let same_subject =
                shown.drawn.get().is_some_and(|last| (last.view, last.beat) == (view, wanted.beat));
            let can_wait = same_subject && now_ms - shown.painted_ms.get() < LONGEST_WAIT_MS;
            let waits = match shown.layer {
                Layer::Ring => false,
                Layer::Position | Layer::Panel => can_wait && turn.is_some_and(|turn| turn != at),
                // The playhead waits with the sequence diagram under it.
                // Painting it alone would lay out the next diagram just to find the playhead's position.
                Layer::Moment => below_waits && view == StageView::SEQUENCE,
            };
            below_waits = waits;
            let stale = shown.drawn.get() != Some(wanted) && !waits;
            if (shown.surface.fit() || stale) && room.width >= 1.0 && room.height >= 1.0 {
                shown.drawn.set(Some(wanted));
                shown.painted_ms.set(now_ms);
                let pair = pair.filter(|_| shown.fixed.is_none());
                let is_scaled = shown.fixed.is_none() && pair.is_none() && shown.layer != Layer::Panel;
                let (size, fit) = is_scaled.then(|| view.fit(room)).unzip();
                let marks = shown.layer.marks(view, scene, pair, size.unwrap_or(room));
                let inks = Inks::of_nodes(scene.view().recording.file(), self.palette.get());
                shown.surface.paint(&marks, fit, &inks, self.forced.get());
            }
        }
    }

    /// The index of the picture to paint while several events pass per frame. Painting every picture that changes with each event would
    /// take half the frame, so they take turns, and the lag is not noticeable. None is painted in a frame that renders panels.
    fn turn(&self, pictures: &[Rc<Shown>], updates_panels: bool) -> Option<usize> {
        if updates_panels {
            return Some(usize::MAX);
        }
        let of_position = |(at, shown): (usize, &Rc<Shown>)| {
            matches!(shown.layer, Layer::Position | Layer::Panel).then_some(at)
        };
        let all = || pictures.iter().enumerate().filter_map(of_position);
        let last = self.turn.get();
        let next = all().find(|at| *at > last).or_else(|| all().next());
        self.turn.set(next.unwrap_or(last));
        next
    }

    /// Position and simulated µs to draw: those of the session, or a moment on the way there.
    fn moment(&self) -> (u64, f64) {
        let session = self.handle.read();
        let (position, now) = (session.position(), session.now());
        let trace = session.recording().trace();
        if session.comparison().is_some() {
            return (position, now);
        }
        if self.still.get() {
            // While playing, the picture jumps from event to event; once stopped, it shows the exact moment.
            let event = trace.time_of(position).as_micros() as f64;
            return (position, if session.playing() { event } else { now });
        }
        self.at.set(position);
        session.glide().map_or((position, now), |spot| (spot.position, spot.at.as_micros() as f64))
    }
}

impl Drop for Picture {
    fn drop(&mut self) {
        self.stage.pictures.borrow_mut().retain(|shown| !Rc::ptr_eq(shown, &self.shown));
    }
}

/// Milliseconds on the page's monotonic clock.
fn milliseconds() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}
