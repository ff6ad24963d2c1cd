//! A small Sequence view, whatever is on the stage.

use crate::components::stage::pointer::Pointer;
use crate::components::widgets::fold::use_fold;
use crate::hooks::{use_page, use_picture, use_size};
use crate::keys;
use crate::paint::Layer;
use ringside_scene::StageView;
use yew::prelude::*;

#[function_component]
pub(crate) fn SequenceStrip() -> Html {
    let page = use_page();
    let (is_folded, title) = use_fold("Sequence diagram", true);
    html! {
        <section class={classes!("spacetime", is_folded.then_some("folded"))} aria-label="Sequence diagram" tabindex="0"
            onkeydown={keys::listener(&page)}>
            { title }
            if !is_folded { <Strip/> }
        </section>
    }
}

#[function_component]
fn Strip() -> Html {
    let (page, stage, view) = (use_page(), use_node_ref(), StageView::SEQUENCE);
    let size = use_size(&stage);
    let still = use_picture(Layer::Position, Some(view));
    let moving = use_picture(Layer::Moment, Some(view));
    let Pointer { onclick, onmousemove, onmouseleave } = Pointer::new(&page, view, size, None);
    html! {
        <div class="stage" ref={stage}>
            <canvas ref={still} aria-hidden="true"/>
            <canvas ref={moving} aria-hidden="true" {onclick} {onmousemove} {onmouseleave}/>
        </div>
    }
}
