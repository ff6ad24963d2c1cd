//! Tests over random histories: `laws` and `histories` check the guarantees, and `modes` shows how the unsafe modes fail.

mod histories;
mod laws;
mod model;
mod modes;
