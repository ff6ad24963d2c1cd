//! Sentences about the duration of a request.

use super::text;
use crate::View;
use crate::facts::lag::{Awaited, Lag};

impl Lag {
    /// `It took 62 ms: A waited for C.`
    pub(crate) fn sentence(&self, view: &View<'_>) -> String {
        let took = text::rounded(self.took);
        let coordinator = view.name(self.coordinator);
        let cause = match &self.awaited {
            None => return format!("It took {took}."),
            Some(Awaited::Nobody) => format!("the copy of the coordinator {coordinator} was enough"),
            Some(Awaited::NotSlow(nodes)) => {
                format!("{coordinator} did not have to wait for {}", text::few(view, nodes))
            }
            Some(Awaited::SlowHub(node)) if *node == self.coordinator => {
                format!("the coordinator {coordinator} is slow")
            }
            Some(Awaited::SlowHub(node)) => format!("{}, which forwarded it, is slow", view.name(*node)),
            Some(Awaited::PausedHub(node)) => format!("{} was paused", view.name(*node)),
            Some(Awaited::Node(node)) => format!("{coordinator} waited for {}", view.name(*node)),
            Some(Awaited::Silent { replica, fallback }) => {
                format!(
                    "{coordinator} waited for {} before it asked {}",
                    view.name(*replica),
                    view.name(*fallback)
                )
            }
        };
        format!("It took {took}: {cause}.")
    }

    /// This duration beside that of the `actual` request, to follow "would have": `taken 60 ms instead of 7 ms, waiting for C`.
    pub(crate) fn instead_of(&self, view: &View<'_>, actual: &Self) -> String {
        let [own, other] = [self, actual].map(|lag| text::rounded(lag.took));
        if own == other {
            return format!("taken the same {own}");
        }
        let cause = match &self.awaited {
            Some(Awaited::Node(node) | Awaited::Silent { replica: node, .. }) if self.took > actual.took => {
                format!(", waiting for {}", view.name(*node))
            }
            Some(Awaited::Nobody) => ", waiting for no other node".to_owned(),
            Some(Awaited::NotSlow(nodes)) => format!(", without waiting for {}", text::few(view, nodes)),
            Some(Awaited::Node(_) | Awaited::Silent { .. } | Awaited::SlowHub(_) | Awaited::PausedHub(_))
            | None => String::new(),
        };
        format!("taken {own} instead of {other}{cause}")
    }
}
