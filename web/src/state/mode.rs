//! The layouts of the page.

/// What stands around the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// Put, get, the quorum and the experiments.
    Playground,
    /// The current step of a lesson.
    Lesson,
    /// Every control.
    Workbench,
    /// The narration alone, in large type.
    Lecture,
    /// No stage: a scenario's text beside its picture.
    Editor,
}
