//! The page's one live region. A component marks a text with `data-spoken`, and a screen reader then says it once, when it appears.
//! A value of that attribute is said in place of the element's text.
//!
//! The visible texts cannot be live regions themselves: a screen reader would say each changed piece of their markup separately.

use super::elements::find_all;
use crate::hooks::use_page;
use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

/// For how many milliseconds the texts must stay as they are. One action can take several renders.
const PAUSE: u32 = 300;

#[derive(Default)]
struct Memory {
    /// The texts after the last render.
    shown: Vec<String>,
    /// Those that have been said, and have stayed since.
    said: Vec<String>,
    pending: Option<Timeout>,
}

impl Memory {
    /// Those of the `shown` texts that have yet to be said, as one announcement.
    fn news(&self, shown: &[String]) -> String {
        let mut news = shown.to_vec();
        news.retain(|text| !self.said.contains(text));
        news.join(" ")
    }
}

#[function_component]
pub(super) fn Announcer() -> Html {
    // The texts change with the page's state.
    let _page = use_page();
    let region = use_node_ref();
    let memory = use_mut_ref(Memory::default);
    let announce = {
        let region = region.clone();
        let memory = std::rc::Rc::downgrade(&memory);
        move || {
            let Some((region, memory)) = region.get().zip(memory.upgrade()) else { return };
            let shown = texts();
            let news = memory.borrow().news(&shown);
            memory.borrow_mut().said = shown;
            if !news.is_empty() {
                region.set_text_content(Some(&news));
            }
        }
    };
    let emptied = region.clone();
    use_effect(move || {
        let shown = texts();
        let mut memory = memory.borrow_mut();
        if shown != memory.shown {
            memory.said.retain(|text| shown.contains(text));
            // A screen reader ignores a text that replaces an equal one, so the region stays empty during the pause.
            if let Some(region) = emptied.get().filter(|it| it.text_content() == Some(memory.news(&shown))) {
                region.set_text_content(None);
            }
            memory.shown = shown;
            memory.pending.replace(Timeout::new(PAUSE, announce));
        }
    });
    html! { <p ref={region} class="off-screen announcer" role="status" aria-atomic="true"/> }
}

/// The marked texts. The narration comes first, wherever the layout has it.
fn texts() -> Vec<String> {
    let text = |element: Element| {
        let text = element
            .get_attribute("data-spoken")
            .filter(|own| !own.is_empty())
            .or_else(|| element.text_content())?;
        Some(text.trim().to_owned()).filter(|text| !text.is_empty())
    };
    [".narration [data-spoken]", "[data-spoken]:not(.narration *)"]
        .into_iter()
        .flat_map(find_all)
        .filter_map(text)
        .collect()
}
