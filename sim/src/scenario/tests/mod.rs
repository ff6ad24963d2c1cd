//! What files mean, what is wrong with them, and that no file at all makes the reader panic.

mod damaged;
mod datacenters;
mod lesson;
mod meaning;
mod mistakes;
mod operators;
mod typed;
mod untimed;
mod whole;
