//! The page's slider and drop-down list components, built on `<input type="range">` and `<select>`.

use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// How long a `patient` slider waits for another key press before it commits, in milliseconds.
const PATIENCE: u32 = 700;

#[derive(Properties, PartialEq)]
pub(crate) struct SliderProps {
    /// Its accessible name, shown in bold.
    pub(crate) name: AttrValue,
    /// More words beside the name.
    #[prop_or_default]
    pub(crate) hint: Option<AttrValue>,
    pub(crate) min: i32,
    pub(crate) max: i32,
    /// The distance between two values.
    #[prop_or(1)]
    pub(crate) step: i32,
    /// If set, the value is also an input field that accepts numbers up to this maximum.
    #[prop_or_default]
    pub(crate) typed_max: Option<i32>,
    pub(crate) value: i32,
    /// The value in words, shown and read out in place of the number.
    #[prop_or_default]
    pub(crate) words: Option<Callback<i32, String>>,
    /// The id of the element that describes the slider, for `aria-describedby`.
    #[prop_or_default]
    pub(crate) described_by: Option<AttrValue>,
    /// Called with the value once it is chosen, not while it is dragged.
    pub(crate) commit: Callback<i32>,
    /// Called with each value while it is dragged, and with `None` when it is back at `value`.
    #[prop_or_default]
    pub(crate) preview: Callback<Option<i32>>,
    /// Whether committing is expensive. A change by keyboard is then committed only after [`PATIENCE`] without another.
    #[prop_or_default]
    pub(crate) patient: bool,
    /// Whether each value is committed while it is dragged.
    #[prop_or_default]
    pub(crate) live: bool,
}

/// A native range. Unless it is `live`, dragging only shows the new value; letting go sets it.
#[function_component]
pub(crate) fn Slider(props: &SliderProps) -> Html {
    let dragged = use_state_eq(|| None::<i32>);
    let input = use_node_ref();
    // Whether the keyboard made the change, the debounce timer, and the pending commit.
    let by_key = use_mut_ref(|| false);
    let waiting = use_mut_ref(|| None::<Timeout>);
    let choice = use_mut_ref(|| None::<Box<dyn FnOnce()>>);
    let value = dragged.unwrap_or(props.value);
    {
        // A value that the session refused must not stay in the control.
        let (input, value) = (input.clone(), value.to_string());
        use_effect(move || {
            if let Some(input) = input.cast::<HtmlInputElement>()
                && input.value() != value
            {
                input.set_value(&value);
            }
        });
    }
    let oninput = {
        let (dragged, preview, committed) = (dragged.clone(), props.preview.clone(), props.value);
        let live = props.live.then(|| props.commit.clone());
        Callback::from(move |event: InputEvent| {
            let to = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as i32;
            if let Some(commit) = &live {
                return commit.emit(to);
            }
            // A drag that comes back to where it began ends without a change event.
            let to = Some(to).filter(|to| *to != committed);
            dragged.set(to);
            preview.emit(to);
        })
    };
    let onchange = {
        let (dragged, commit, by_key) = (dragged, props.commit.clone(), Rc::clone(&by_key));
        let (patient, choice) = (props.patient, Rc::clone(&choice));
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let (dragged, commit, value) = (dragged.clone(), commit.clone(), input.value_as_number() as i32);
            let choose = move || {
                dragged.set(None);
                commit.emit(value);
            };
            if patient && by_key.replace(false) {
                *choice.borrow_mut() = Some(Box::new(choose));
                let choice = Rc::clone(&choice);
                *waiting.borrow_mut() = Some(Timeout::new(PATIENCE, move || make(&choice)));
            } else {
                choose();
            }
        })
    };
    // Commit a pending value on blur, so that the next control acts on the new value.
    let onblur = Callback::from(move |_: FocusEvent| make(&choice));
    let onkeydown = Callback::from(move |event: KeyboardEvent| *by_key.borrow_mut() = event.key() != "Tab");
    let words = props.words.as_ref().map(|words| words.emit(value));
    html! {
        <div class="slider">
            <span class="slider-name"><b>{ &props.name }</b>
                if let Some(hint) = &props.hint { <span class="slider-hint">{ " " }{ hint }</span> }</span>
            { readout(props, value, words.clone()) }
            // Going back in history, a browser would restore the values of other controls into this one.
            <input ref={input} type="range" autocomplete="off" aria-label={&props.name} aria-valuetext={words}
                aria-describedby={props.described_by.clone()} aria-disabled={(props.min == props.max).then_some("true")}
                min={props.min.to_string()} max={props.max.to_string()} step={props.step.to_string()} value={value.to_string()}
                {oninput} onchange={(!props.live).then_some(onchange)} {onkeydown} {onblur}/>
        </div>
    }
}

/// The value beside a slider: as text, or as a field for an exact number.
fn readout(props: &SliderProps, value: i32, words: Option<String>) -> Html {
    let Some(max) = props.typed_max else {
        return html! { <span class="slider-value">{ words.unwrap_or_else(|| value.to_string()) }</span> };
    };
    let commit = props.commit.clone();
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        // For an invalid number, the browser shows the valid range.
        if input.report_validity() {
            commit.emit(input.value_as_number() as i32);
        }
    });
    // Set `defaultValue` rather than `value`: a controlled input would overwrite what is being typed at each render.
    html! {
        <input key={value} class="slider-value" type="number" required=true aria-label={format!("{}, exact number", props.name)}
            min={props.min.to_string()} max={max.to_string()} ~defaultValue={value.to_string()} {onchange}/>
    }
}

/// Runs the pending commit, if there is one.
fn make(choice: &RefCell<Option<Box<dyn FnOnce()>>>) {
    let choose = choice.borrow_mut().take();
    if let Some(choose) = choose {
        choose();
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ListProps {
    /// Its accessible name.
    pub(crate) name: AttrValue,
    /// Whether the name is shown in front of it.
    #[prop_or_default]
    pub(crate) shown: bool,
    /// Values and their labels.
    pub(crate) options: Vec<(String, String)>,
    /// Further options after these, in named groups.
    #[prop_or_default]
    pub(crate) groups: Vec<(&'static str, Vec<(String, String)>)>,
    pub(crate) value: String,
    pub(crate) choose: Callback<String>,
}

/// A drop-down list: a native `<select>`.
#[function_component]
pub(crate) fn List(props: &ListProps) -> Html {
    let select = use_node_ref();
    {
        // Set the value in an effect, not as an attribute: the options must exist first.
        let (select, value) = (select.clone(), props.value.clone());
        use_effect(move || {
            if let Some(select) = select.cast::<HtmlSelectElement>()
                && select.value() != value
            {
                select.set_value(&value);
            }
        });
    }
    let choose = props.choose.clone();
    let onchange = Callback::from(move |event: Event| {
        choose.emit(event.target_unchecked_into::<HtmlSelectElement>().value());
    });
    html! {
        <span class="list">
            if props.shown { <span class="list-name" aria-hidden="true">{ &props.name }</span> }
            <select ref={select} aria-label={&props.name} {onchange}>
                { for props.options.iter().map(option) }
                { for props.groups.iter().map(|(name, options)| html! {
                    <optgroup key={*name} label={*name}>{ for options.iter().map(option) }</optgroup>
                }) }
            </select>
        </span>
    }
}

/// A setting that is a choice: its name in front of a native list.
pub(crate) fn setting(
    name: &'static str,
    options: Vec<(String, String)>,
    value: String,
    choose: Callback<String>,
) -> Html {
    html! {
        <label class="setting">
            <span aria-hidden="true">{ name }</span>
            <List {name} {options} {value} {choose}/>
        </label>
    }
}

/// A setting of the run: its choices, each with the change that it makes. If none of them is in force, `other` names
/// the value that is.
pub(crate) fn choices<T: 'static>(
    name: &'static str,
    choices: Vec<(String, T)>,
    in_force: impl Fn(&T) -> bool,
    other: impl FnOnce() -> String,
    chosen: impl Fn(&str, &T) + 'static,
) -> Html {
    const OTHER: &str = "other";
    let now = choices.iter().position(|(_, change)| in_force(change));
    let mut options: Vec<(String, String)> =
        choices.iter().enumerate().map(|(at, (word, _))| (at.to_string(), word.clone())).collect();
    if now.is_none() {
        options.push((OTHER.to_owned(), other()));
    }
    let value = now.map_or_else(|| OTHER.to_owned(), |at| at.to_string());
    let choose = Callback::from(move |value: String| {
        // `OTHER` only labels the value in force; it cannot be chosen.
        if let Some((word, change)) = value.parse::<usize>().ok().and_then(|at| choices.get(at)) {
            chosen(word, change);
        }
    });
    setting(name, options, value, choose)
}

/// Options have no key, so that Yew reuses their elements: the list of requests changes by dozens of entries at a time.
fn option((value, label): &(String, String)) -> Html {
    html! { <option value={value.clone()}>{ label }</option> }
}
