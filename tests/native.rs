//! The tests that span crates and need no browser. `docs/contributing/testing.md` says what each layer shows.

#![cfg(not(target_arch = "wasm32"))]

mod challenges;
mod find;
mod model;
mod mutants;
mod pictures;
mod property;
mod scenarios;
mod stored;
mod tidy;

mod oracle {
    mod capacity;
    mod claims;
    mod gossip;
    mod imports;
    mod merkle;
    mod ring;
    mod staleness;
    mod store;
    mod versions;
}
