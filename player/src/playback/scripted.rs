//! The moves of the clock that a program asks for, as in an embed. They simulate as far as they need.

use super::Playback;
use super::units::Unit;
use crate::run::Run;
use ringside_core::Span;

impl Playback {
    /// Runs until the cluster is quiet or, with `span`, for that long. The span also elapses while the cluster is quiet.
    pub(crate) fn run_for(&mut self, run: &mut Run, span: Option<Span>) {
        let Some(until) = span.map(|span| run.time() + span) else {
            run.recording_mut().run_to_end();
            return self.go_to(run, u64::MAX);
        };
        while run.recording().trace().time_of(run.last_position()) <= until && run.go_beyond(1) {}
        self.go_to(run, run.recording().position_at(until));
        run.move_to(run.position(), until.as_micros() as f64);
    }

    /// Goes `count` steps forward, or to the end of the run if fewer follow.
    pub(crate) fn step_by(&mut self, run: &mut Run, count: u32, unit: Unit) {
        /// Nodes gossip for ever, so at most this many events past the end of the run are searched.
        const SEARCHED: u32 = 1_000;
        // No request follows past the end of the run: nodes send none by themselves.
        let mut beyond = if unit == Unit::Request { 0 } else { SEARCHED };
        let mut position = run.position();
        let mut left = count;
        while left > 0 {
            if let Some(next) = unit.forward(run.recording().trace(), position) {
                position = next;
                left -= 1;
                continue;
            }
            position = run.last_position();
            let finished = run.recording_mut().run(1);
            beyond = beyond.saturating_sub(finished.into());
            if finished && (beyond == 0 || !run.go_beyond(1)) {
                break;
            }
        }
        if position > run.position() {
            self.step_to(run, position);
        }
    }
}
