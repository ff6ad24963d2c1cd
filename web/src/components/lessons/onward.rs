//! Where *Next* leads once a lesson is over.

use crate::components::opening;
use crate::hooks::Page;
use crate::scenarios;
use crate::state::Screen;
use ringside_player::Action;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Onward {
    Lesson(&'static str),
    Index,
    /// Back to the start of the same lesson, since a visitor's own file has no next lesson.
    Beginning,
}

impl Onward {
    pub(super) fn of(page: &Page) -> Self {
        let after = |name: &str| scenarios::lesson_after(name).map_or(Self::Index, Self::Lesson);
        page.session().name().map_or(Self::Beginning, after)
    }

    pub(super) fn label(self) -> &'static str {
        match self {
            Self::Lesson(name) if scenarios::CHALLENGES.contains(&name) => "Design challenges",
            Self::Lesson(_) => "Next lesson",
            Self::Index => "All lessons",
            Self::Beginning => "Start again",
        }
    }

    pub(super) fn go(self, page: &Page) {
        match self {
            Self::Lesson(name) => opening::go_to(name, page.depth()),
            Self::Index => opening::show(Screen::Lessons),
            Self::Beginning => page.send(Action::StartOver),
        }
    }
}
