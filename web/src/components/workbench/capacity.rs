//! The field for the capacity of the nodes. A new value is a manual action at the clock's position.

use super::request::{field, sentence};
use crate::hooks::use_page;
use ringside_player::{Action, Setting};
use ringside_sim::{Capacity, ConfigChange};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[function_component]
pub(super) fn CapacityField() -> Html {
    let page = use_page();
    // The text that is being typed. A mistake stays, with its message, until it is corrected.
    let typed = use_state_eq(|| None::<String>);
    let error = use_state_eq(|| None::<String>);
    let text = (*typed).clone().unwrap_or_else(|| page.session().tuned_capacity().to_string());
    let oninput = {
        let typed = typed.clone();
        Callback::from(move |event: InputEvent| typed.set(Some(text_of(&event))))
    };
    let message = (*error).clone();
    let onchange = Callback::from(move |event: Event| match parse(&text_of(&event)) {
        Ok(capacity) => {
            typed.set(None);
            error.set(None);
            let change = ConfigChange { capacity: Some(capacity), ..ConfigChange::default() };
            page.send(Action::Set(Setting::Named("Capacity".to_owned(), capacity.to_string(), change)));
        }
        Err(why) => error.set(Some(sentence(&why))),
    });
    html! {
        <div class="capacity" {onchange}>
            { field("Capacity", "capacity", text, message, oninput) }
            <p class="quiet">{ "reads and writes a second, for each node" }</p>
        </div>
    }
}

fn text_of(event: &impl TargetCast) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// The error is a clause.
fn parse(text: &str) -> Result<Capacity, String> {
    let text = text.trim();
    if text.is_empty() || text.eq_ignore_ascii_case("none") {
        return Ok(Capacity::Unlimited);
    }
    let units = text.parse().ok().filter(|units| (1..=Capacity::MAX).contains(units));
    let most = ringside_scene::text::grouped(Capacity::MAX as usize);
    units.map(Capacity::of).ok_or_else(|| format!("write a whole number from 1 to {most}, or none"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_capacity_is_a_number_or_none() {
        assert_eq!(parse(" 200 "), Ok(Capacity::of(200)));
        assert_eq!([parse(""), parse("None")], [Ok(Capacity::Unlimited), Ok(Capacity::Unlimited)]);
        for wrong in ["0", "-1", "1.5", "1000001", "many"] {
            assert_eq!(parse(wrong), Err("write a whole number from 1 to 1,000,000, or none".to_owned()));
        }
    }
}
