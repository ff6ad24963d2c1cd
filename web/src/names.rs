//! The keys, values and names of a run. A browser that translates the page must leave them as the picture has them.

use crate::handle::Handle;
use ringside_player::Session;
use ringside_sim::trace::OpKind;
use std::cell::RefCell;

/// Names are collected from this many requests at the start of a run, and as many before the clock's position.
const REQUESTS: usize = 64;
/// Sentences shorten a value of more bytes than this.
const LONGEST: usize = 64;
/// The client names and values in the worst-case quorum view, which do not come from the run.
const WORST_CASE: [&str; 4] = ["Alice", "Bob", "milk", "eggs"];

thread_local! {
    static PAGE: RefCell<Option<Handle>> = RefCell::default();
}

/// Sets the session whose names [`on_page`] returns.
pub(crate) fn follow(handle: &Handle) {
    PAGE.set(Some(handle.clone()));
}

/// The names of the run on the page.
pub(crate) fn on_page() -> String {
    PAGE.with_borrow(|handle| handle.as_ref().map(|handle| of(&handle.read())).unwrap_or_default())
}

/// A line for each name that a text about the present moment may have. Names may repeat.
pub(crate) fn of(session: &Session) -> String {
    let recording = session.recording();
    let (setup, ops) = (recording.setup(), recording.trace().ops());
    let mut lines = String::new();
    let mut add = |name: &str| {
        if name.len() <= LONGEST {
            lines.push_str(name);
            lines.push('\n');
        }
    };
    WORST_CASE.into_iter().for_each(&mut add);
    setup.names.iter().for_each(|name| add(name));
    setup.zones.iter().for_each(|(_, rack)| add(rack));
    setup.centres.iter().for_each(|datacenter| add(&datacenter.name));
    let begun = ops.partition_point(|op| op.start_at <= session.position());
    for op in ops.iter().take(REQUESTS).chain(ops.range(..begun).iter().rev().take(REQUESTS)) {
        add(op.key.as_str());
        // A default name, such as "client 2", is an ordinary word.
        if !op.client.starts_with(Session::CLIENT) {
            add(&op.client);
        }
        if let OpKind::Put(value) = &op.kind {
            add(value.as_str());
        }
    }
    lines
}
