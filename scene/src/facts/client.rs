//! Who sends a request.

use ringside_sim::Workload;

/// The default name of a client.
pub(crate) const USUAL_CLIENT: &str = "client";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Client {
    /// The client of requests that name none.
    Usual,
    OfWorkload,
    /// A client that the author has named.
    Named,
}

impl Client {
    /// The simulator identifies a client by its name: requests with the same name share one session.
    pub(crate) fn of(name: &str) -> Self {
        match name {
            USUAL_CLIENT => Self::Usual,
            _ if Workload::is_client(name) => Self::OfWorkload,
            _ => Self::Named,
        }
    }
}
