//! The status line.

use ringside_core::Time;

/// The kind of the first sentence of a status line, which decides how the line is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StatusKind {
    /// What a control did, or how a request ended. The picture and its caption show the same.
    #[default]
    Plain,
    /// Something that could not be done or opened.
    Warning,
    /// A property that has just been violated.
    Violation,
    /// The number and name of a lesson's stop.
    Stop,
    /// What Undo has taken back.
    Undone,
    /// A notice that the run has been repeated on another ring.
    Repeated,
    /// Something that neither the picture nor its caption shows, such as why a key had no effect.
    Notice,
}

/// What the last control did, or the last notable event while playing.
#[derive(Clone, Debug, Default)]
pub(crate) struct Status {
    kind: StatusKind,
    text: String,
    /// The time at which a running clock clears it, if nothing else has by then.
    until: Option<Time>,
}

impl Status {
    pub(crate) fn new(kind: StatusKind, text: impl Into<String>) -> Self {
        let text = text.into();
        Self { kind: if text.is_empty() { StatusKind::Plain } else { kind }, text, until: None }
    }

    pub(crate) fn until(self, time: Time) -> Self {
        Self { until: Some(time), ..self }
    }

    pub(crate) fn has_expired(&self, now: Time) -> bool {
        self.until.is_some_and(|until| until <= now)
    }

    pub(crate) fn plain(text: impl Into<String>) -> Self {
        Self::new(StatusKind::Plain, text)
    }

    pub(crate) const fn kind(&self) -> StatusKind {
        self.kind
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// The text, if it tells something that neither the picture nor its caption shows. A warning has a place of its own.
    pub(crate) fn unseen(&self) -> Option<&str> {
        match self.kind {
            StatusKind::Notice | StatusKind::Undone | StatusKind::Repeated => Some(&self.text),
            StatusKind::Plain | StatusKind::Warning | StatusKind::Violation | StatusKind::Stop => None,
        }
    }

    /// Joins two statuses into one line, which has the kind of the first. An empty status is left out.
    pub(crate) fn followed_by(self, next: Self) -> Self {
        if self.text.is_empty() {
            next
        } else if next.text.is_empty() {
            self
        } else {
            Self { text: format!("{} {}", self.text, next.text), ..self }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_has_the_kind_of_its_first_sentence_whatever_its_words() {
        let stop = || Status::new(StatusKind::Stop, "Step 1 of 2: Quorums.");
        let line = Status::plain("Step on it: ok.").followed_by(stop());
        assert_eq!((line.kind, &*line.text), (StatusKind::Plain, "Step on it: ok. Step 1 of 2: Quorums."));
        for line in [Status::default().followed_by(stop()), stop().followed_by(Status::default())] {
            assert_eq!((line.kind, line.text), (StatusKind::Stop, stop().text));
        }
    }
}
