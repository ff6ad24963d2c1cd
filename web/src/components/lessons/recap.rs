//! The recap: the whole design on two sheets. `scene/examples/figures.rs` draws its figures.

use crate::components::dialogs::help::GlossaryLink;
use crate::state::Screen;
use yew::prelude::*;

const TEXT: &str = include_str!("recap.html");

#[function_component]
pub(crate) fn Recap() -> Html {
    let print =
        |_| web_sys::window().iter().for_each(|window| window.print().expect("a page may ask to be printed"));
    html! {
        <main class="course recap" aria-label="Recap">
            <div class="course-head">
                <h2>{ "Recap" }</h2>
                <p class="quiet">{ "Design a Dynamo-style key-value store, in the order in which you would present it." }</p>
                <button type="button" class="primary" onclick={print}>{ "Print" }</button>
            </div>
            <div>{ Html::from_html_unchecked(TEXT.into()) }</div>
            <p class="recap-end">
                { "The course ends here. " }<a href={Screen::Lessons.fragment()}>{ "All lessons" }</a>{ " has deeper ones, and the " }
                <GlossaryLink/>{ " all terms." }
            </p>
        </main>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::opening;
    use crate::scenarios::{self, CHALLENGES, ESSENTIALS};
    use crate::state::Depth;
    use ringside_core::Quorum;
    use ringside_sim::Versus;

    #[test]
    fn it_links_to_every_essential_lesson_and_challenge_and_to_nothing_that_is_missing() {
        let links: Vec<String> = TEXT
            .split("href=\"")
            .skip(1)
            .filter_map(|rest| Some(rest.split_once('"')?.0.replace("&amp;", "&")))
            .collect();
        let link = |name| opening::link(name, Depth::Story);
        let known: Vec<String> = scenarios::lessons().chain(CHALLENGES).map(link).collect();
        assert!(links.iter().all(|link| known.contains(link)), "{links:?}");
        assert!(ESSENTIALS.into_iter().chain(CHALLENGES).all(|name| links.contains(&link(name))));
    }

    #[test]
    fn its_settings_are_the_solutions_of_the_challenges() {
        for name in CHALLENGES {
            let file = scenarios::open(name).expect("it is built in");
            let row = TEXT.lines().find(|line| line.contains(name)).expect("it has a row");
            let text = ringside_sim::scenario::builtin(name).expect("it is built in");
            let solution =
                text.lines().find_map(|line| line.strip_prefix("solution = ")).expect("it has one");
            if solution == "\"none\"" {
                assert!(row.contains("no setting can"), "{row}");
                continue;
            }
            let solved = Versus::parse(solution.trim_matches('"'), &file, &file.setup().config);
            let config = solved.expect("it is valid").config();
            let quorum = if config.quorum == Quorum::Strict { "strict" } else { "sloppy" };
            assert!(
                config.n == 3 && row.contains(&format!("R = {}, W = {}, {quorum}", config.r, config.w)),
                "{row}"
            );
        }
    }
}
