//! The label of a changed setting, in the words of a figure's author.

use crate::View;
use ringside_core::{Detector, Tombstones};
use ringside_sim::vocabulary::{Setting, lasting};
use ringside_sim::{ConfigChange, look};

/// The label line for one setting, such as `W = 1`. `None` if `change` leaves the setting alone, or the figure's
/// author hides the label.
pub(crate) fn line(view: &View<'_>, setting: &Setting, change: &ConfigChange) -> Option<String> {
    let shown = setting.value(change)?;
    // Look up the value as a scenario file spells it first, because the web page's wording adds a warning to some keywords.
    let value = word(view, setting.written(change)?.trim_matches('"'))
        .or_else(|| word(view, &shown))
        .or_else(|| quantity(view, &setting.only(change)))
        .unwrap_or(shown);
    let name = word(view, setting.label).unwrap_or_else(|| setting.label.to_owned());
    Some(view.say("{setting} = {value}", &[&name, &value]))
        .filter(|line| !line.is_empty() && !name.is_empty())
}

/// The new value of a single changed setting that holds a duration or a limit, such as `every 5s`; `None` for other settings.
fn quantity(view: &View<'_>, change: &ConfigChange) -> Option<String> {
    if let Some(every) = change.anti_entropy.or(change.gossip).flatten() {
        Some(view.say("every {time}", &[&lasting(every)]))
    } else if let Some(Tombstones::Grace(grace)) = change.tombstones {
        Some(view.say("for {time}", &[&lasting(grace)]))
    } else if let Some(Detector::Timeout(limit)) = change.failure_detector {
        Some(view.say("timeout {time}", &[&lasting(limit)]))
    } else {
        change.clock_limit.filter(|entries| *entries > 0).map(|entries| entries.to_string())
    }
}

/// A setting's name or keyword as the figure's author words it. `None` for a text that authors cannot replace,
/// such as a number or `N`.
fn word(view: &View<'_>, english: &str) -> Option<String> {
    look::labels().find(|label| *label == english).map(|label| view.word(label))
}
