//! The layouts of the page.

/// The layout of the page: which panels surround the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// Put, get, the quorum, and the lessons or the experiments.
    Playground,
    /// The current step of a lesson.
    Lesson,
    /// The requirements and settings of a design challenge.
    Challenge,
    /// Every control.
    Workbench,
    /// The narration alone, in large type.
    Lecture,
    /// A screen that replaces the stage.
    Screen(Screen),
}

/// A full-page screen that is shown instead of the run. The run stays open behind it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Screen {
    /// The index of lessons.
    Lessons,
    /// The recap: a two-sheet summary of the store's design.
    Recap,
    /// A scenario's text beside its picture.
    Editor,
}

impl Screen {
    pub(crate) const fn fragment(self) -> &'static str {
        match self {
            Self::Lessons => "#lessons",
            Self::Recap => "#recap",
            Self::Editor => "#editor",
        }
    }

    /// The screen that a fragment names.
    pub(crate) fn at(fragment: &str) -> Option<Self> {
        [Self::Lessons, Self::Recap, Self::Editor].into_iter().find(|screen| screen.fragment() == fragment)
    }
}

/// How much of the page is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Depth {
    /// The playground or a lesson.
    Story,
    /// The workbench.
    #[default]
    Explore,
}

impl Depth {
    pub(crate) const fn of(is_workbench: bool) -> Self {
        if is_workbench { Self::Explore } else { Self::Story }
    }
}
