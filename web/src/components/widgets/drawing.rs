//! A drawing within the text, made of marks.

use crate::hooks::use_page;
use ringside_scene::{Mark, Size, svg};
use yew::prelude::*;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct DrawingProps {
    pub(crate) marks: Vec<Mark>,
    pub(crate) size: Size,
    /// Its accessible name. The text beside it says what it shows.
    pub(crate) title: AttrValue,
}

#[function_component]
pub(crate) fn Drawing(props: &DrawingProps) -> Html {
    let page = use_page();
    // The writer of SVG escapes every text, so nothing that a visitor typed becomes an element.
    Html::from_html_unchecked(svg::coloured(&props.marks, props.size, page.inks(), &props.title).into())
}
