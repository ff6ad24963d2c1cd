//! Fits a story into a given duration. The pauses for reading shrink, so that most of the time goes to what moves.

use super::{OPENING, REST, TICK};

/// The largest shares of the duration, in per cent, for the first frame, the last frame, and all pauses between them.
const OPENING_SHARE: u32 = 5;
const REST_SHARE: u32 = 18;
const PAUSES_SHARE: f64 = 20.0;

#[derive(Debug)]
pub(super) struct Schedule {
    pub(super) duration_ms: u32,
    pub(super) opening_ms: u32,
    /// For each further frame but the last, the milliseconds of playback that lead to it.
    pub(super) steps: std::vec::IntoIter<f64>,
}

impl Schedule {
    /// `moves` says for each [`TICK`] of playback at its own pace whether anything moves.
    pub(super) fn new(duration_ms: u32, moves: &[bool]) -> Self {
        let share = |percent: u32, most: u32| (duration_ms * percent / 100).min(most) / 10 * 10;
        let opening_ms = share(OPENING_SHARE, OPENING);
        let frames = (duration_ms - opening_ms - share(REST_SHARE, REST)) / TICK;
        let moving = moves.iter().filter(|moves| **moves).count() as f64;
        let pauses = moves.len() as f64 - moving;
        // The frames that all pauses get together, and then those that one tick of a pause or of a move gets.
        let for_pauses = pauses.min(f64::from(duration_ms / TICK) * PAUSES_SHARE / 100.0);
        let for_pauses = if moving > 0.0 { for_pauses } else { f64::from(frames) };
        let per_pause = for_pauses / pauses.max(1.0);
        let per_move = (f64::from(frames) - for_pauses) / moving.max(1.0);

        let mut steps = Vec::new();
        let mut filled = 0.0;
        let mut played = 0.0;
        for (tick, moves) in (0_u32..).zip(moves) {
            let own = if *moves { per_move } else { per_pause };
            while (steps.len() as f64) + 1.0 <= filled + own && steps.len() < frames as usize {
                let reached = (f64::from(tick) + (steps.len() as f64 + 1.0 - filled) / own) * f64::from(TICK);
                steps.push(reached - played);
                played = reached;
            }
            filled += own;
        }
        Self { duration_ms, opening_ms, steps: steps.into_iter() }
    }
}
