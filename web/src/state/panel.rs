//! The panel to show below the ring, in a window too small for all of them.

/// A panel, or several that share a column on a wide page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Panel {
    /// The lesson's text and questions.
    Lesson,
    /// The next request, and the settings of the cluster.
    Settings,
    /// The space-time diagram.
    Diagram,
    /// The selection, the cluster, and what can happen next.
    Inspector,
    /// The event log.
    Log,
}

impl Panel {
    /// All of them, in the order of the buttons.
    pub(crate) const ALL: [Self; 5] =
        [Self::Lesson, Self::Settings, Self::Diagram, Self::Inspector, Self::Log];

    /// Its name on the page, and in `data-panel`.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Lesson => "Lesson",
            Self::Settings => "Settings",
            Self::Diagram => "Diagram",
            Self::Inspector => "Inspector",
            Self::Log => "Log",
        }
    }

    /// The panel to show: the chosen one, else the lesson if the scenario is one, else the settings.
    pub(crate) fn shown(chosen: Option<Self>, taught: bool) -> Self {
        match chosen {
            Some(panel) if taught || panel != Self::Lesson => panel,
            _ if taught => Self::Lesson,
            _ => Self::Settings,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_is_shown_first_and_only_where_there_is_one() {
        assert_eq!(Panel::shown(None, true), Panel::Lesson);
        assert_eq!(Panel::shown(None, false), Panel::Settings);
        assert_eq!(Panel::shown(Some(Panel::Lesson), false), Panel::Settings);
        for taught in [false, true] {
            assert_eq!(Panel::shown(Some(Panel::Log), taught), Panel::Log);
        }
    }
}
