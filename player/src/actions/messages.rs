//! Manual actions on a single message.

use crate::Session;
use ringside_sim::{Act, Deed, MessageId};

impl Session {
    /// Performs an action on one message at the clock's position.
    pub fn deed(&mut self, message: MessageId, deed: Deed) {
        self.act(Act::ToMessage { message, deed });
    }

    /// The action that applies to this message: hold if it is in flight, release if it is held, and otherwise `None`.
    pub fn hold_or_release(&self, message: MessageId) -> Option<Deed> {
        let record = self.recording().trace().messages.get(message.0 as usize)?;
        let (position, sent) = (self.position(), record.sent_at);
        let over = record.fate.is_some_and(|fate| fate.position <= position);
        let held = record.way(position).is_none();
        (sent <= position && !over).then_some(if held { Deed::Release } else { Deed::Hold })
    }
}
