//! Manual actions and requests.

use super::{Asked, Session, label};
use ringside_sim::{Act, Operation};

impl Session {
    /// Sends a request of the visitor's own client where the clock stands.
    #[cfg(test)]
    pub(crate) fn ask(&mut self, asked: Asked) {
        self.ask_as(None, asked);
    }

    /// Sends a request where the clock stands: of the client of this name or, if none was chosen, of the one on the
    /// coordinator's side.
    pub fn ask_as(&mut self, chosen: Option<&str>, mut asked: Asked) {
        let Some(via) = asked.via.or_else(|| self.offered(&asked.key)) else {
            return;
        };
        let client = chosen.map_or_else(|| self.client_at(via), str::to_owned);
        if let Some(context) = asked.kind.context_mut()
            && chosen.is_none()
            && *context == Asked::CONTEXT
        {
            *context = self.carried(&client, &asked.key);
        }
        let id = self.recording().next_op_id();
        let operation = Operation { id, client, via, key: asked.key, kind: asked.kind };
        self.act(Act::Operation(operation));
    }

    /// Does something where the clock stands. The future that it replaces is kept as another branch.
    pub fn act(&mut self, act: Act) {
        let label = label(self.recording(), &act);
        self.act_all(vec![act], &label);
    }
}
