//! Words for lost writes. They name one write, and count the others.

use crate::View;
use crate::facts::loss::Loss;
use crate::narration::text;
use ringside_sim::trace::OpKind;

impl Loss {
    /// `38 writes lost`
    pub(crate) fn count(&self) -> String {
        format!("{} lost", text::counted(self.writes().len(), "write"))
    }

    /// `eggs and 37 more are lost`; `None` if only filler is lost.
    pub(crate) fn label(&self, view: &View<'_>) -> Option<String> {
        Some(self.beginning_with(&text::written(view.trace(), self.named(view.recording)?)))
    }

    /// `The acknowledged eggs and 37 more are lost`, without a full stop.
    pub(crate) fn statement(&self, view: &View<'_>) -> String {
        match (self.named(view.recording), self.writes().len()) {
            (Some(write), _) if write.kind == OpKind::Delete => {
                self.beginning_with("The acknowledged delete")
            }
            (Some(write), _) => {
                self.beginning_with(&format!("The acknowledged {}", text::written(view.trace(), write)))
            }
            (None, 1) => "1 acknowledged write is lost".to_owned(),
            (None, all) => format!("{} acknowledged writes are lost", text::grouped(all)),
        }
    }

    /// The statement as a sentence. A single write of an author's story is told with its origin: `Alice’s put of milk was acknowledged,
    /// and is lost.`
    pub(crate) fn sentence(&self, view: &View<'_>) -> String {
        let has_origin = self.writes().len() == 1 && view.recording.own_acts().is_empty();
        let Some(write) = self.named(view.recording).filter(|_| has_origin) else {
            return self.statement(view) + ".";
        };
        let value = text::written(view.trace(), write);
        if write.is_preloaded() {
            return format!("The preloaded {value} is lost.");
        }
        let what = if write.kind == OpKind::Delete { "delete".to_owned() } else { format!("put of {value}") };
        format!("{}’s {what} was acknowledged, and is lost.", text::client_first(view.client(&write.client)))
    }

    fn beginning_with(&self, first: &str) -> String {
        match self.writes().len() - 1 {
            0 => format!("{first} is lost"),
            more => format!("{first} and {} more are lost", text::grouped(more)),
        }
    }
}
