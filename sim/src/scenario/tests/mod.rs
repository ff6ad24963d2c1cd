//! What files mean, what is wrong with them, and that no file at all makes the reader panic.

mod centres;
mod lesson;
mod meaning;
mod mistakes;
mod operators;
mod spoilt;
mod typed;
mod untimed;
mod whole;
