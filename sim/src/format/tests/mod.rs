//! Tests of the parser: valid files, error messages, and that no input makes it panic.

mod damaged;
mod datacenters;
mod lesson;
mod look;
mod meaning;
mod mistakes;
mod operators;
mod typed;
mod untimed;
mod whole;
