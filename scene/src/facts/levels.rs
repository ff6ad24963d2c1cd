//! The consistency levels that the requests of a story use.

use super::actions;
use crate::View;
use ringside_core::Level;
use ringside_sim::Act;

/// The most actions that are searched. The limit bounds the work of a frame.
const SEARCHED: usize = 256;

/// The distinct levels of gets, and of puts and deletes, in the order of their first use.
#[derive(Default)]
pub(crate) struct Levels {
    pub(crate) reads: Vec<Level>,
    pub(crate) writes: Vec<Level>,
}

impl Levels {
    /// The configured levels, unless some request overrides them.
    pub(crate) fn of(view: &View<'_>) -> Self {
        let config = &view.snapshot.config;
        let mut used = Self::default();
        for act in actions(view.recording).take(SEARCHED) {
            if let Act::Workload(_) = act {
                add(&mut used.reads, config.reads());
                add(&mut used.writes, config.writes());
            }
            let Act::Operation(request) = act else { continue };
            if request.kind.is_write() {
                add(&mut used.writes, request.kind.level().unwrap_or(config.writes()));
            } else {
                add(&mut used.reads, request.kind.level().unwrap_or(config.reads()));
            }
        }
        let are_configured = used.reads.iter().all(|level| *level == config.reads())
            && used.writes.iter().all(|level| *level == config.writes());
        if are_configured {
            Self { reads: vec![config.reads()], writes: vec![config.writes()] }
        } else {
            used
        }
    }
}

fn add(levels: &mut Vec<Level>, level: Level) {
    if !levels.contains(&level) {
        levels.push(level);
    }
}
