//! Released items that are deprecated. The modules that had them re-export them; nothing else imports from here.

pub(crate) mod documents;
pub(crate) mod faults;
pub(crate) mod layout;
pub mod pictures;
pub mod spacetime;
