//! Released items that the product no longer uses. The modules that had them re-export them; nothing else imports from here.

pub(crate) mod documents;
pub mod exchange;
pub(crate) mod faults;
pub(crate) mod layout;
pub(crate) mod measured;
pub mod pictures;
pub mod spacetime;
pub mod spells;
