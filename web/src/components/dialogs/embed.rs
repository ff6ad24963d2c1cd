//! The dialog for embedding this run in a document: a live preview, and snippets to paste.

use crate::components::widgets::clipboard::copied;
use crate::components::widgets::controls::List;
use crate::components::widgets::dialog::Dialog;
use crate::components::widgets::saving::save;
use crate::components::workbench::request::sentence;
use crate::hooks::{Page, use_page};
use crate::judges;
use crate::state::embed::{CHALLENGE, Embedded, PlayerLine, TUNES, block};
use crate::state::offer::Offer;
use crate::state::{Mode, OpenDialog, UiAction, file_name};
use ringside_player::{Excerpt, Seek, Session};
use ringside_scene::{Selection, StageView};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The option for no fixed view: the embed follows the narration.
const AUTO: &str = "automatic";
/// The controls of an embed; the first is the default.
const CONTROLS: [&str; 6] = ["transport", "full", "sliders", "lesson", CHALLENGE, "none"];

const NOTHING: &str = "nothing";

/// The header's Embed button. When the header is too narrow, the menu has one instead.
pub(crate) fn embed_button(page: &Page) -> Html {
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| page.dispatch(UiAction::Show(OpenDialog::Embed)));
    html! { <button type="button" class="spread" {onclick}>{ "Embed" }</button> }
}

/// The dialog, on the page only while it is open.
#[function_component]
pub(crate) fn Embed() -> Html {
    let page = use_page();
    let source =
        use_memo((), |()| Source { figure: page.session().figure_of_last_stop(), page: page.clone() });
    // The view and the controls are `None` until the author chooses, since their defaults depend on the offer and on `tune`.
    let picked_view = use_state_eq(|| None);
    let picked_controls = use_state_eq(|| (page.mode() == Mode::Challenge).then_some(CHALLENGE));
    let tune = use_state_eq(|| source.tune());
    let takes_tune = !matches!(*picked_controls, Some("lesson" | CHALLENGE));
    let tuned = Some(*tune).filter(|tune| takes_tune && *tune != NOTHING);
    let usual = if tuned.is_some() { "none" } else { CONTROLS[0] };
    let controls = picked_controls.unwrap_or(usual);
    let is_challenge = controls == CHALLENGE;
    let offer = use_offer(&source, is_challenge);
    let ready = offer.as_deref().and_then(|offer| offer.as_ref().ok());
    let offered_view = ready.map_or_else(|| source.read(Excerpt::view_of), |offer| offer.view);
    let view = picked_view.unwrap_or_else(|| offered_view.map_or(AUTO, StageView::name));
    let mut tunes = vec![(NOTHING, NOTHING)];
    tunes.extend(TUNES.into_iter().filter(|(tune, _)| ready.is_some_and(|offer| offer.takes(tune))));
    let chosen = |of: &'static str, usual: &'static str| (of != usual).then_some(of);
    let line = PlayerLine {
        view: chosen(view, AUTO),
        controls: chosen(controls, usual),
        tune: tuned,
        ..PlayerLine::default()
    };
    let closed = {
        let page = page.clone();
        Callback::from(move |()| page.dispatch(UiAction::Close(OpenDialog::Embed)))
    };
    let [above, below] = match offer.as_deref() {
        None => [
            html! { <p class="embed-pending quiet">{ "Checking the figure …" }</p> },
            html! { <div class="embed-preview"/> },
        ],
        Some(Err(why)) => [
            html! { <p role="alert">{ format!("The figure cannot be made here: {why}") }</p> },
            Html::default(),
        ],
        Some(Ok(offer)) => source.read(|session| snippets(session, offer, &offer.line(&line))),
    };
    let about = if is_challenge {
        "Readers get the challenge unsolved, whatever settings you have tried."
    } else if source.figure.is_some() {
        "Readers get the figure on which this lesson ends, without your choices."
    } else if view == StageView::WHAT_IF.name() {
        "Readers see the worst case for these settings, and not what your nodes hold."
    } else if tuned.is_some() {
        "Readers see this moment, and the same story under their own choices."
    } else {
        "Readers see this moment, and can play the run in place."
    };
    html! {
        <Dialog class="embed" name="Embed" title="This run in your document" {closed}>
            <p class="quiet">{ about }</p>
            { above }
            <div class="embed-choices">
                { choice("View", views(&page), view, picked_view.setter().to_callback().reform(Some)) }
                { choice("Controls", offered(&page.session()), controls, picked_controls.setter().to_callback().reform(Some)) }
                if takes_tune && tunes.len() > 1 { { choice("Reader changes", tunes, *tune, tune.setter().to_callback()) } }
            </div>
            { below }
        </Dialog>
    }
}

/// The parts of the dialog above and below its choices.
fn snippets(session: &Session, offer: &Offer, line: &PlayerLine) -> [Html; 2] {
    let run = embedded(session, offer, line);
    // On the page, a link without a moment opens at the beginning of the run.
    let linked = embedded(session, offer, &PlayerLine { at: Some(offer.at.clone()), ..line.clone() });
    let preview = format!("embed.html{}", run.frame_fragment());
    let above = html! {
        <>
            if !offer.remarks.is_empty() { <p>{ &offer.remarks }</p> }
            <Snippet name="Element" about="For pages that may have scripts." text={run.element()}/>
        </>
    };
    let below = html! {
        <>
            <iframe class="embed-preview" title="Preview" key={preview.clone()} src={preview} allowfullscreen=true></iframe>
            <Snippet name="Frame" about="Where scripts are not allowed." text={run.frame()}/>
            // A figure of the run on the stage could give the solution away.
            if run.controls != Some(CHALLENGE) {
                <Snippet name="Markdown" about="For a README: the figure, with a link to the live run." text={linked.markdown()}/>
                if linked.needs_file() { <FigureFile name={linked.file} text={still(session, line).above(&offer.text)}/> }
            }
            <Snippet name="Code block" about="The scenario itself, in Markdown that loads the script." text={block(&line.above(&offer.text))}/>
        </>
    };
    [above, below]
}

/// What the dialog embeds: the figure of a lesson's last stop, or else the run on the page.
struct Source {
    page: Page,
    figure: Option<Session>,
}

impl Source {
    fn read<T>(&self, look: impl FnOnce(&Session) -> T) -> T {
        match &self.figure {
            Some(figure) => look(figure),
            None => look(&self.page.session()),
        }
    }

    /// The entry of [`TUNES`] that equals the `tune` attribute of the figure on the page.
    fn tune(&self) -> &'static str {
        let own = self.figure.as_ref().and_then(Session::tuning).map(|tuning| tuning.tune().to_string());
        TUNES.into_iter().map(|(list, _)| list).find(|list| own.as_deref() == Some(list)).unwrap_or(NOTHING)
    }
}

fn embedded(session: &Session, offer: &Offer, line: &PlayerLine) -> Embedded {
    let here = web_sys::window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    // The figure of a close-up has the traffic that it returns to.
    let moment = if session.is_close_up() { session.own_snapshot().at } else { session.time() };
    Embedded {
        base: Embedded::base(&here),
        fragment: offer.fragment_for(line),
        file: format!("{}.svg", file_name::picture(session.name(), &offer.title, moment)),
        title: if offer.title.is_empty() { "Ringside".to_owned() } else { offer.title.clone() },
        view: line.view,
        controls: line.controls,
        tune: line.tune,
        has_workload: session.recording().load_period(u64::MAX).is_some(),
    }
}

/// `None` until the worker has made the offer. It replies in request order, so an older reply cannot overwrite a newer one.
#[hook]
fn use_offer(source: &Rc<Source>, as_challenge: bool) -> Option<Rc<Result<Offer, String>>> {
    let offer = use_state_eq(|| None);
    let set = offer.setter();
    let source = Rc::clone(source);
    use_effect_with(as_challenge, move |_| {
        // Pause, so that the snippets and the figure show the same moment.
        source.page.send(Seek::Pause);
        // No link opens the figure of a last stop, and its story is short.
        if let Some(figure) = &source.figure {
            return set.set(Some((as_challenge, Rc::new(Ok(Offer::of(figure))))));
        }
        let offer = judges::offer(&source.page.session(), as_challenge);
        spawn_local(async move { set.set(Some((as_challenge, Rc::new(offer.await)))) });
    });
    (*offer).clone().filter(|(of_challenge, _)| *of_challenge == as_challenge).map(|(_, offer)| offer)
}

/// The options of the saved figure. At a given moment a player follows the story, whereas a figure without a view has the ring.
fn still(session: &Session, line: &PlayerLine) -> PlayerLine {
    let follows = line.at.is_some() && line.tune.is_none() && line.controls != Some("sliders");
    let of_story = || {
        let compared = session.pair(|pair| pair.best_view());
        compared.unwrap_or_else(|| session.scene(&Selection::default(), |scene| scene.best_view())).name()
    };
    PlayerLine { view: line.view.or_else(|| follows.then(of_story)), ..line.clone() }
}

#[derive(Properties, PartialEq)]
struct FigureFileProps {
    /// The name of the file.
    name: String,
    /// The scenario to draw, with its `#:player` line.
    text: String,
}

/// The button that saves the figure of a text, or the reason why there is none.
#[function_component]
fn FigureFile(FigureFileProps { name, text }: &FigureFileProps) -> Html {
    let drawn = use_state_eq(|| None);
    let set = drawn.setter();
    use_effect_with(text.clone(), move |text| {
        let text = text.clone();
        spawn_local(async move { set.set(Some((judges::figure(&text).await, text))) });
    });
    let onclick = match drawn.as_ref().filter(|(_, of)| of == text) {
        Some((Err(why), _)) => return html! { <p class="embed-file">{ sentence(why) }</p> },
        Some((Ok(figure), _)) => {
            let figure = figure.clone();
            let name = name.clone();
            Some(Callback::from(move |_: MouseEvent| save(&figure, "image/svg+xml", &name)))
        }
        None => None,
    };
    html! {
        <p class="embed-file">
            <span>{ "The Markdown needs this figure beside your document." }</span>
            <button type="button" disabled={onclick.is_none()} {onclick}>{ format!("Save {name}") }</button>
        </p>
    }
}

fn choice(
    name: &'static str,
    all: Vec<(&'static str, &'static str)>,
    value: &str,
    set: Callback<&'static str>,
) -> Html {
    let options: Vec<_> = all.iter().map(|(one, label)| ((*one).to_owned(), (*label).to_owned())).collect();
    let choose = Callback::from(move |name: String| {
        if let Some((one, _)) = all.iter().find(|(one, _)| *one == name) {
            set.emit(one);
        }
    });
    let value = value.to_owned();
    html! { <label class="setting"><span aria-hidden="true">{ name }</span><List {name} {options} {value} {choose}/></label> }
}

#[derive(Properties, PartialEq)]
struct SnippetProps {
    /// The snippet's heading and accessible name.
    name: &'static str,
    /// When to use the snippet.
    about: &'static str,
    text: String,
}

/// A text to be copied.
#[function_component]
fn Snippet(props: &SnippetProps) -> Html {
    let field = use_node_ref();
    let said = use_state_eq(|| "");
    // The status is about the text that was copied.
    let clear = said.setter();
    use_effect_with(props.text.clone(), move |_| clear.set(""));
    let copy = {
        let (text, said, field) = (props.text.clone(), said.setter(), field.clone());
        Callback::from(move |_: MouseEvent| {
            let (text, said, field) = (text.clone(), said.clone(), field.clone());
            spawn_local(async move {
                if copied(&text).await {
                    return said.set("Copied.");
                }
                if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                    field.select();
                }
                said.set("Selected: copy it with your keyboard.");
            });
        })
    };
    let rows = props.text.lines().count().clamp(2, 18).to_string();
    html! {
        <div class="snippet">
            <div class="snippet-head">
                <span><b>{ props.name }</b>{ " " }<span class="quiet">{ props.about }</span></span>
                <span role="status">{ *said }</span>
                <button type="button" aria-label={format!("Copy {}", props.name.to_ascii_lowercase())} onclick={copy}>{ "Copy" }</button>
            </div>
            <textarea ref={field} readonly=true spellcheck="false" aria-label={props.name} {rows} value={props.text.clone()}/>
        </div>
    }
}

/// The views of an embed, each with its title.
fn views(page: &Page) -> Vec<(&'static str, &'static str)> {
    let named = super::views(page).map(|view| (view.name(), view.title()));
    [(AUTO, AUTO)].into_iter().chain(named).chain([("both", "both")]).collect()
}

fn offered(session: &Session) -> Vec<(&'static str, &'static str)> {
    let is_offered = |name: &&str| match *name {
        "lesson" => session.lesson().is_some(),
        CHALLENGE => session.challenge().is_some(),
        _ => true,
    };
    CONTROLS.into_iter().filter(is_offered).map(|name| (name, name)).collect()
}
