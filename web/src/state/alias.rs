//! Keeps a visitor's own files out of the page's URL, and so out of the browser's history: a pasted cluster has the addresses of real
//! machines. The URL has an *alias* in place of the link, `#file=3fa9c2d41b07e655`, which only this tab can resolve.

use ringside_core::{Key, hash};
use std::cell::RefCell;
use std::collections::BTreeMap;
use web_sys::Storage;

/// The name of the alias among the parts of a fragment.
pub(super) const PART: &str = "file";

thread_local! {
    /// The link of each alias. Session storage has them too, for a reload, but a sandboxed frame has no storage.
    static LINKS: RefCell<BTreeMap<String, String>> = RefCell::default();
}

/// Gives the link in a fragment an alias from now on, if the fragment has a link.
pub(crate) fn assign(fragment: &str) {
    let Some((link, _)) = split(fragment).filter(|(first, _)| first.starts_with('v')) else { return };
    let alias = alias_of(link);
    if let Some(storage) = storage() {
        // If the storage is full, the alias lasts until a reload, and then gets a notice.
        let _ = storage.set_item(&storage_key(&alias), link);
    }
    LINKS.with_borrow_mut(|links| links.insert(alias, link.to_owned()));
}

/// A fragment as the URL may have it: with an alias in place of a link that has one.
pub(crate) fn concealed(fragment: &str) -> String {
    let with_alias = split(fragment).and_then(|(first, rest)| {
        let alias = alias_of(first);
        link_of(&alias).map(|_| format!("#{alias}{rest}"))
    });
    with_alias.unwrap_or_else(|| fragment.to_owned())
}

/// The reverse of [`concealed`]. An alias that this tab does not know stays.
pub(crate) fn resolved(fragment: &str) -> String {
    let with_link = split(fragment).and_then(|(first, rest)| Some(format!("#{}{rest}", link_of(first)?)));
    with_link.unwrap_or_else(|| fragment.to_owned())
}

/// The first part of a fragment, and the rest.
fn split(fragment: &str) -> Option<(&str, &str)> {
    let parts = fragment.strip_prefix('#')?;
    Some(parts.split_at(parts.find('&').unwrap_or(parts.len())))
}

fn alias_of(link: &str) -> String {
    format!("{PART}={:016x}", hash::position(&Key::new(link)))
}

fn link_of(alias: &str) -> Option<String> {
    let stored = || storage()?.get_item(&storage_key(alias)).ok()?;
    LINKS.with_borrow(|links| links.get(alias).cloned()).or_else(stored)
}

fn storage_key(alias: &str) -> String {
    format!("ringside-{alias}")
}

fn storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}
