//! What a visitor sees on the stage, without a browser.

mod challenges;
#[path = "../common/mod.rs"]
mod common;
mod comparison;
mod course;
mod drags;
mod essentials;
mod examples;
mod experiments;
mod gossip;
mod guide;
mod lessons;
mod manual;
mod mechanisms;
mod named;
mod next;
mod pictures;
mod placement;
mod points;
mod ring;
mod steps;
mod store;
mod tour;
mod traffic;
mod tuned;
