//! Hooks of the page.

mod listening;
mod use_checks;
mod use_fitted_text;
mod use_page;
mod use_picture;
mod use_saved_visit;
mod use_size;
mod use_theme;
mod use_window_keys;
mod use_zoomed;

pub(crate) use use_checks::use_checks;
pub(crate) use use_fitted_text::use_fitted_text;
pub(crate) use use_page::{Page, use_page};
pub(crate) use use_picture::use_picture;
pub(crate) use use_saved_visit::{is_revisited, saved_visit, use_saved_visit};
pub(crate) use use_size::use_size;
pub(crate) use use_theme::{STILL, media, use_media, use_palette};
pub(crate) use use_window_keys::use_window_keys;
pub(crate) use use_zoomed::use_zoomed;
