//! An author's text with its inline Markdown. All of it becomes text nodes, so it cannot inject HTML.

use crate::hooks::Page;
use ringside_scene::markdown::Styled;
use ringside_scene::quantities;
use std::ops::Range;
use yew::prelude::*;

pub(crate) fn markdown(text: &str) -> Html {
    let spans = Styled::parse(text).spans();
    // A quantity may lie across two spans, as in `**N** = 3`.
    let whole: String = spans.iter().map(|(text, _)| text.as_str()).collect();
    let mut start = 0;
    let mut pieces = Vec::new();
    for (text, tags) in &spans {
        pieces.push(tagged(unbroken(&whole, start..start + text.len()), tags));
        start += text.len();
    }
    pieces.into_iter().collect()
}

/// A text of the scenario on the page, marked with that scenario's `lang`.
pub(crate) fn authored(page: &Page, text: &str) -> Html {
    in_language(page, markdown(text))
}

/// Marks content with the scenario's `lang`, if it has one.
pub(crate) fn in_language(page: &Page, content: Html) -> Html {
    let lang = page.session().recording().file().look().lang.clone();
    if lang.is_empty() {
        content
    } else {
        html! { <span {lang}>{ content }</span> }
    }
}

/// Renders the two parts of a caption, its lead and its rest. Any quotation of the author's text `said` is marked with the
/// scenario's `lang`. `explained` renders the spans of the second part that are neither quoted nor styled.
pub(crate) fn caption(
    page: &Page,
    parts: &[Styled; 2],
    said: &str,
    explained: fn(&str) -> Html,
) -> [Html; 2] {
    let [lead, rest] = [parts[0].spans(), parts[1].spans()];
    let mut whole: String = lead.iter().map(|(text, _)| text.as_str()).collect();
    whole.push(' ');
    let rest_begins = whole.len();
    whole.extend(rest.iter().map(|(text, _)| text.as_str()));
    // A caption may end before the author's text does.
    let quoted = match whole.find(said) {
        Some(start) => start..start + said.len(),
        None if said.starts_with(whole.trim()) => 0..whole.len(),
        None => 0..0,
    };
    let part = |spans: &[(String, Vec<&'static str>)], mut at: usize, unstyled: fn(&str) -> Html| {
        let mut pieces = Vec::new();
        for (text, tags) in spans {
            let [from, to] = [quoted.start, quoted.end].map(|end| end.saturating_sub(at).min(text.len()));
            if from == to {
                pieces.push(span(text, tags, unstyled));
            } else {
                pieces.push(span(&text[..from], tags, unstyled));
                pieces.push(in_language(page, span(&text[from..to], tags, plain)));
                pieces.push(span(&text[to..], tags, unstyled));
            }
            at += text.len();
        }
        pieces.into_iter().collect()
    };
    [part(&lead, 0, plain), part(&rest, rest_begins, explained)]
}

/// A text inside its `tags`. `unstyled` renders a text without tags.
fn span(text: &str, tags: &[&'static str], unstyled: fn(&str) -> Html) -> Html {
    if text.is_empty() {
        return Html::default();
    }
    tagged(if tags.is_empty() { unstyled(text) } else { plain(text) }, tags)
}

/// Wraps content in the HTML elements `tags`, innermost first.
fn tagged(content: Html, tags: &[&'static str]) -> Html {
    tags.iter().fold(content, |inner, tag| html! { <@{*tag}>{ inner }</@> })
}

/// A text without Markdown, whose quantities stay on one line.
pub(crate) fn plain(text: &str) -> Html {
    unbroken(text, 0..text.len())
}

/// A part of a text, with each quantity in an element that does not wrap. No-break spaces would end up in what a reader copies.
fn unbroken(text: &str, part: Range<usize>) -> Html {
    let inside = quantities(text).map(|quantity| quantity.start.max(part.start)..quantity.end.min(part.end));
    let mut pieces: Vec<Html> = Vec::new();
    let mut end = part.start;
    for quantity in inside.filter(|quantity| !quantity.is_empty()) {
        pieces.push(text[end..quantity.start].into());
        end = quantity.end;
        pieces.push(html! { <span class="quantity">{ &text[quantity] }</span> });
    }
    pieces.push(text[end..part.end].into());
    pieces.into_iter().collect()
}
