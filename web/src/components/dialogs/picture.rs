//! The dialog that saves a view of this moment as a picture.

use crate::components::widgets::controls::List;
use crate::components::widgets::dialog::Dialog;
use crate::components::widgets::drawing::Drawing;
use crate::components::widgets::saving::{save, save_data};
use crate::components::workbench::request::sentence;
use crate::hooks::use_page;
use crate::paint::png;
use crate::state::{OpenDialog, UiAction, file_name};
use ringside_player::Seek;

use ringside_scene::{StageView, figure, svg};
use yew::prelude::*;

/// The dialog, on the page only while it is open.
#[function_component]
pub(crate) fn SavePicture() -> Html {
    let page = use_page();
    let picture = use_state_eq(|| if page.shows_what_if() { StageView::WHAT_IF } else { page.view() });
    let failed = use_state_eq(|| false);
    {
        // Pause, so that the picture shows the moment at which the dialog opened.
        let handle = page.handle.clone();
        use_effect_with((), move |()| handle.send(Seek::Pause));
    }
    let closed = {
        let page = page.clone();
        Callback::from(move |()| page.dispatch(UiAction::Close(OpenDialog::Picture)))
    };
    let choose = {
        let picture = picture.setter();
        Callback::from(move |name: String| {
            if let Some(named) = StageView::named(&name) {
                picture.set(named);
            }
        })
    };
    let options: Vec<_> =
        super::views(&page).map(|view| (view.name().to_owned(), view.title().to_owned())).collect();
    let compared = page.session().pair(|pair| {
        let (marks, size) = figure::pair_marks(pair, *picture);
        Ok((marks, size, pair.alternative(*picture)))
    });
    let drawn = compared.unwrap_or_else(|| {
        page.with_scene(|scene| {
            let (marks, size) = picture.draw(scene, picture.size())?;
            Ok::<_, String>((marks, size, picture.alternative(scene)))
        })
    });
    let file = {
        let session = page.session();
        let title = &session.recording().scenario().title;
        let stem = file_name::picture(page.scenario().as_deref(), title, session.time());
        if *picture == StageView::RING { stem } else { format!("{stem}-{}", picture.name()) }
    };
    let shown = match drawn {
        Err(why) => html! { <p>{ sentence(&why) }</p> },
        Ok((marks, size, title)) => {
            let inks = page.inks();
            let as_svg = {
                let (marks, title, inks, file) =
                    (marks.clone(), title.clone(), inks.clone(), format!("{file}.svg"));
                Callback::from(move |_: MouseEvent| {
                    save(&svg::coloured(&marks, size, inks.clone(), &title), "image/svg+xml", &file);
                })
            };
            let as_png = {
                let (marks, file, failed) = (marks.clone(), format!("{file}.png"), failed.setter());
                Callback::from(move |_: MouseEvent| {
                    let data = png(&marks, size, &inks);
                    failed.set(data.is_none());
                    if let Some(data) = data {
                        save_data(&data, &file);
                    }
                })
            };
            html! {
                <>
                    <div class="picture-drawn" role="group" aria-label="Preview" tabindex="0"><Drawing {marks} {size} {title}/></div>
                    <div class="buttons">
                        <button type="button" class="primary" onclick={as_svg}>{ "Save SVG" }</button>
                        <button type="button" onclick={as_png}>{ "Save PNG" }</button>
                    </div>
                    if *failed { <p role="alert">{ "This browser cannot make a PNG. Allow this site to read its canvas, or save the SVG instead." }</p> }
                </>
            }
        }
    };
    html! {
        <Dialog class="picture" name="Save picture" title="A picture of this moment" {closed}>
            <List name="View" shown=true {options} value={picture.name().to_owned()} {choose}/>
            { shown }
        </Dialog>
    }
}
