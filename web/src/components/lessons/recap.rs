//! The recap: the whole design on one page, made of the stills and takeaways of the essentials.

use crate::components::opening;
use crate::components::widgets::markdown::markdown;
use crate::scenarios;
use crate::state::{Depth, Screen};
use std::ops::Range;
use yew::prelude::*;

/// Some takeaways of a lesson, with a still.
struct Excerpt {
    lesson: &'static str,
    takeaways: Range<usize>,
    /// The view of the still, if it is not the lesson's card. `scene/examples/figures.rs` draws both kinds.
    view: Option<&'static str>,
}

const fn whole(lesson: &'static str) -> Excerpt {
    Excerpt { lesson, takeaways: 0..usize::MAX, view: None }
}

/// The parts, in the order in which one presents a design. Two lessons belong to two parts each.
const PARTS: [(&str, &[Excerpt]); 7] = [
    ("Requirements", &[Excerpt { takeaways: 0..1, ..whole("vector-clocks") }]),
    ("Partitioning", &[whole("hash-ring"), whole("load-balance")]),
    (
        "Replication",
        &[
            Excerpt { takeaways: 0..1, ..whole("write-path") },
            Excerpt { lesson: "vector-clocks", takeaways: 1..usize::MAX, view: Some("versions") },
        ],
    ),
    ("Quorums", &[whole(scenarios::QUORUMS)]),
    ("Failures", &[whole("gossip"), whole("sloppy-quorum"), whole("merkle-repair")]),
    (
        "The write path",
        &[Excerpt { lesson: "write-path", takeaways: 1..usize::MAX, view: Some("spacetime") }],
    ),
    ("The read path", &[whole("read-path")]),
];

impl Excerpt {
    fn takeaways(&self) -> Vec<String> {
        let file = scenarios::open(self.lesson).expect("the essentials are built in");
        file.takeaways().iter().take(self.takeaways.end).skip(self.takeaways.start).cloned().collect()
    }

    fn html(&self) -> Html {
        let Self { lesson, view, .. } = self;
        let view = view.map(|view| format!("-{view}")).unwrap_or_default();
        html! {
            <div class="excerpt">
                <img src={format!("figures/cards/{lesson}{view}.svg")} alt="" width="400" height="280"/>
                <div>
                    <a href={opening::link(lesson, Depth::Story)}>{ scenarios::title(lesson) }</a>
                    <ul>{ for self.takeaways().iter().map(|text| html! { <li>{ markdown(text) }</li> }) }</ul>
                </div>
            </div>
        }
    }
}

#[function_component]
pub(crate) fn Recap() -> Html {
    let part = |(number, (title, excerpts)): (u32, (&str, &[Excerpt]))| {
        html! { <section><h3>{ format!("{number}. {title}") }</h3>{ for excerpts.iter().map(Excerpt::html) }</section> }
    };
    let print =
        |_| web_sys::window().iter().for_each(|window| window.print().expect("a page may ask to be printed"));
    html! {
        <main class="course recap" aria-label="Recap">
            <div class="course-head">
                <h2>{ "Recap" }</h2>
                <p class="quiet">{ "A Dynamo-style key-value store, in the order in which you would present its design." }</p>
                <button type="button" class="primary" onclick={print}>{ "Print" }</button>
            </div>
            { for (1..).zip(PARTS).map(part) }
            <p class="recap-end">
                { "The course ends here. " }<a href={Screen::Lessons.fragment()}>{ "All lessons" }</a>{ " has further topics." }
            </p>
        </main>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_has_every_takeaway_of_the_essentials_once() {
        let excerpts = || PARTS.iter().flat_map(|(_, excerpts)| excerpts.iter());
        assert!(excerpts().all(|excerpt| !excerpt.takeaways().is_empty()));
        let mut shown: Vec<String> = excerpts().flat_map(Excerpt::takeaways).collect();
        let mut all: Vec<String> =
            scenarios::ESSENTIALS.into_iter().flat_map(|name| whole(name).takeaways()).collect();
        shown.sort();
        all.sort();
        assert_eq!(shown, all);
    }
}
