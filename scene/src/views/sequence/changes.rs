//! Changes of settings during a run. The diagram marks each with a labelled vertical bar, which explains why equal requests before
//! and after the change end differently.

use super::episodes::Tick;
use super::labels::{LINE, Style};
use crate::draw::mark::Lettering;
use crate::narration::settings::line;
use crate::{Size, View};
use ringside_core::Config;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, ConfigChange};

/// The most lines in the label of a change. If more settings change, the last line counts the rest.
const LINES: usize = 3;

/// The settings that differ between two neighbouring episodes of a diagram.
pub(super) struct Change {
    /// The tick of the last step between the two episodes that changes a setting.
    pub(super) tick: Tick,
    /// The lines of the label, such as `W = 1`.
    pub(super) lines: Vec<String>,
}

/// Each configuration that a run has had, with the trace position from which it applies.
pub(super) struct History(Vec<(u64, Config)>);

impl Change {
    pub(super) const fn lettering(style: Style) -> Lettering {
        Lettering::plain(style.size).bold()
    }

    pub(super) fn label_size(&self, style: Style) -> Size {
        let width = self.lines.iter().map(|line| Self::lettering(style).width(line)).fold(0.0, f64::max);
        Size::new(width, self.lines.len() as f64 * style.size * LINE)
    }

    /// The width in pixels that the label needs on each side of the change's vertical bar.
    pub(super) fn reach(&self, style: Style) -> f64 {
        self.label_size(style).width / 2.0 + 6.0
    }
}

impl History {
    pub(super) fn of(view: &View<'_>) -> Self {
        let mut configs = vec![(0, view.setup().config.clone())];
        for (position, event) in view.trace().acts() {
            if let Some(Act::Set(change)) = event.act()
                && let Some((_, last)) = configs.last()
            {
                configs.push((position, change.apply(last)));
            }
        }
        Self(configs)
    }

    /// The net change of the settings between two trace positions. Single steps are not shown, because dragging a slider sets many
    /// values in a row, and the second run of a comparison repeats its own settings in every such step.
    pub(super) fn between(&self, view: &View<'_>, earlier: u64, later: u64) -> Option<Change> {
        let in_force = |position: u64| &self.0[self.0.partition_point(|(from, _)| *from <= position) - 1];
        let (since, before) = in_force(earlier);
        let (position, after) = in_force(later);
        if since == position {
            return None;
        }
        let [then, now] = [*since, *position].map(|at| view.trace().capacity_at(view.setup(), at));
        let change =
            ConfigChange { capacity: (then != now).then_some(now), ..ConfigChange::between(before, after) };
        let mut lines: Vec<String> =
            SETTINGS.iter().filter_map(|setting| line(view, setting, &change)).collect();
        if lines.len() > LINES {
            let more = lines.split_off(LINES - 1).len();
            lines.push(view.say_number("{n} more settings", more));
        }
        (!lines.is_empty()).then(|| Change { tick: Tick::at(*position), lines })
    }
}
