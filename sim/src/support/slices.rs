//! Long work that a host can do in *slices*, so that a browser tab stays responsive.
//!
//! Such work is an `async fn` that awaits nothing but [`end_of_slice`]. The compiler then keeps its place, and no executor is needed.

use std::fmt;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// The number of events that a slice simulates.
pub const EVENTS_PER_SLICE: u64 = 1_000;

/// Work that has not been finished.
pub struct Sliced<T>(Pin<Box<dyn Future<Output = T>>>);

impl<T> Sliced<T> {
    /// Work of which no slice has been done.
    pub fn new(work: impl Future<Output = T> + 'static) -> Self {
        Self(Box::pin(work))
    }

    /// Does at most this many slices. The error is the work that remains.
    #[expect(clippy::missing_errors_doc, reason = "the error is no failure")]
    pub fn advance(mut self, slices: u64) -> Result<T, Self> {
        (0..slices).find_map(|_| next_slice(self.0.as_mut())).ok_or(self)
    }
}

impl<T> fmt::Debug for Sliced<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Sliced").finish_non_exhaustive()
    }
}

/// Does all slices of some work.
pub fn at_once<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Some(result) = next_slice(work.as_mut()) {
            return result;
        }
    }
}

/// Gives control back to the host until it asks for the next slice.
pub fn end_of_slice() -> impl Future<Output = ()> {
    let mut has_paused = false;
    poll_fn(move |_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending })
}

fn next_slice<T>(work: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Option<T> {
    match work.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn three_slices() -> &'static str {
        end_of_slice().await;
        end_of_slice().await;
        "done"
    }

    #[test]
    fn work_goes_on_where_its_last_slice_ended() {
        let rest = Sliced::new(three_slices()).advance(2).unwrap_err();
        assert_eq!(rest.advance(1).ok(), Some("done"));
        assert_eq!(at_once(three_slices()), "done");
    }
}
