//! The run in words: what happened, why, and what can happen next.

pub mod absence;
mod causes;
pub(crate) mod close_up;
pub mod explain;
pub(crate) mod label;
mod lag;
mod loss;
pub mod markdown;
pub mod narrate;
pub mod next;
pub(crate) mod overload;
pub(crate) mod prose;
mod recovery;
pub(crate) mod scaling;
pub(crate) mod settings;
pub(crate) mod shorten;
pub(crate) mod shortfalls;
pub mod sift;
pub(crate) mod situation;
pub mod survival;
pub mod text;
pub mod traffic;
pub(crate) mod updates;
pub mod why;
pub(crate) mod wording;

/// Binary search for the first position after `before`, up to `after`, at which `has_changed` holds. It must not hold at `before`,
/// and must hold at `after`. If it changes more than once in between, the result is any one position at which it becomes true.
pub(crate) fn first_change(mut before: u64, mut after: u64, has_changed: impl Fn(u64) -> bool) -> u64 {
    while before + 1 < after {
        let middle = before.midpoint(after);
        if has_changed(middle) {
            after = middle;
        } else {
            before = middle;
        }
    }
    after
}
