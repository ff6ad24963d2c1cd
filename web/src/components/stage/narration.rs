//! One sentence: what just happened, and why.

use super::close_up;
use super::offers::Offers;
use super::why::{Of, Why};
use crate::components::dialogs::help;
use crate::components::layout::{Width, use_width};
use crate::components::lessons::slide::slide;
use crate::components::widgets::markdown;
use crate::hooks::{use_fitted_text, use_page};
use crate::state::Mode;
use ringside_player::{Action, Session, StatusKind};
use ringside_scene::{Opening, StageView, absence};
use ringside_sim::warnings::{differences, obstacles};
use yew::prelude::*;

/// Sentences of more bytes than this are set smaller, so that they are seen whole (static/styles/stage/caption.css).
const LONG: usize = 130;
/// Sentences of more bytes than this are set smaller still on a phone.
const VERY_LONG: usize = 150;
/// An author's text is set smaller only beyond this many bytes of Markdown, since a lesson's caption can grow.
const LONG_TEXT: usize = 160;

#[function_component]
pub(crate) fn Narration() -> Html {
    let page = use_page();
    let width = use_width();
    let section = use_node_ref();
    use_fitted_text(&section, page.ui.lecture);
    let session = page.session();
    let (mode, view) = (page.mode(), page.view());
    let at_stop = !session.playing() && session.stop_here().is_some();
    let compares = page.shows_two_runs();
    let departure = session.departure();
    let reports_traffic = session.reports_traffic(&page.selection());
    let mut sentence =
        departure.map_or_else(|| session.caption(&page.selection()), |from| from.caption.clone());
    // A lecture has no sliders to invite to.
    if mode == Mode::Lecture && session.invitation().is_some() {
        sentence = page.with_scene(|scene| view.caption(scene));
    }
    // A view may have a caption of its own, which takes the place of the scene's.
    let is_alarm = !compares
        && session.show(
            departure.map_or(session.waypoint().spot(), |from| from.spot),
            &page.selection(),
            |scene| scene.announces_violation() && sentence.lead == scene.caption().lead,
        );
    // The rest of the sentence may answer the question that is asked here.
    let open = |number| page.session().answers().answer(number).is_none();
    let asks = session.stop().is_some_and(|(number, stop)| stop.question.is_some() && open(number));
    if at_stop && asks {
        sentence.rest.clear();
    }
    // The keys that a node has missed are computed only while paused, and once per position.
    let skips =
        mode != Mode::Workbench || session.playing() || departure.is_some() || compares || at_stop && asks;
    let missed = use_memo((session.generation(), session.position(), skips), |(.., skips)| {
        if *skips { String::new() } else { page.with_view(absence::news) }
    });
    let sentence = sentence.and(&missed);
    let class = is_alarm.then_some("alarm");
    let has_lang = !session.recording().file().look().lang.is_empty();
    let (parts, quoted) =
        page.with_scene(|scene| (scene.styled(&sentence), has_lang.then(|| scene.said()).flatten()));
    let [lead, rest] = markdown::caption(&page, &parts, &quoted.unwrap_or_default(), help::explained);
    // Only the playground puts notices in front of the caption; the workbench shows them in its status line.
    let prelude = if mode == Mode::Playground { session.notice() } else { session.prelude() };
    // While the clock runs, the caption is not spoken, so the status repeats the notice.
    let is_status_in_caption = prelude == Some(session.status()) && !session.playing();
    let length = prelude.map_or(0, str::len) + sentence.lead.len() + sentence.rest.len();
    let long = (length > LONG).then_some(if length > VERY_LONG { "long very" } else { "long" });
    let prelude = prelude.map(|words| html! { <strong class="prelude">{ words }{ " " }</strong> });
    let sentence = html! { <>{ for prelude }<b {class}>{ lead }</b>{ " " }{ rest }</> };
    let authored = session.lesson_caption().filter(|_| mode == Mode::Lesson);
    let (sentence, long) = authored.as_ref().map_or((sentence, long), |text| {
        (markdown::authored(&page, text), (text.len() > LONG_TEXT).then_some("long"))
    });
    let playing = session.playing();
    let differs = use_memo((session.generation(), session.position(), playing), |(.., playing)| {
        !playing && !differences(session.recording(), &session.snapshot()).is_empty()
    });
    // Hide the status visually where it is redundant: at a stop the lesson's panel says the same, in a lesson the caption is enough, and
    // in the playground the caption leads with whatever the picture does not show.
    let plain =
        mode == Mode::Playground || matches!(mode, Mode::Lesson | Mode::Challenge) && !page.handle.busy();
    let repeats = plain
        || at_stop && session.status_kind() == StatusKind::Stop
        || mode == Mode::Lecture && session.lesson().is_some() && session.status_kind() != StatusKind::Notice;
    let said = match (session.warns(), repeats) {
        (true, _) => "said warning",
        (false, true) => "said off-screen",
        (false, false) => "said",
    };
    // A hidden status is kept for screen readers only if no visible text tells the same.
    let kind = session.status_kind();
    let is_told = repeats && matches!(kind, StatusKind::Plain | StatusKind::Violation);
    let status = if is_told || is_status_in_caption { "" } else { session.status() };
    let alarm = (session.status_kind() == StatusKind::Violation).then_some("alarm");
    // Show one narrator at a time: a slide takes over.
    let yields = mode == Mode::Lecture && session.lecture_slide().is_some();
    let class = classes!("narration", yields.then_some("yields"), session.invitation().map(|_| "invites"));
    // The playground's introduction comes before any event, so it has no causes for *Why?* to list.
    let is_introduction =
        session.is_preloaded() && page.with_scene(|scene| Opening::introduction(scene).is_some());
    let is_about_run = mode != Mode::Lesson
        && !compares
        && !session.is_sketching()
        && !session.looks_up()
        && session.tuning().is_none()
        && !is_introduction;
    // The first steps of a request come before its event, so the last event is of something earlier.
    let is_before_request = session.waypoint().begun() > session.position();
    let is_about_traffic = reports_traffic || page.with_scene(|scene| scene.beat().is_workload());
    // While playing, most sentences change too fast to be read out: only the status is announced.
    let is_spoken = !playing || reports_traffic;
    // An answer changes the status, which must not repeat the author's text.
    let is_spoken_apart = yields || authored.is_some();
    let is_at_rest = !playing && !yields;
    let offer = close_up::offer(&page);
    html! {
        <section ref={section} {class} aria-label="Narration" tabindex="0">
            if page.ui.lecture { { slide(&page) } }
            if !is_spoken { <p class={classes!("sentence", long)}>{ sentence.clone() }</p> }
            <p class="status" data-spoken={(!is_spoken_apart).then_some("")}>
                if let Some(request) = session.spoken_request() { <span class="off-screen">{ request + " " }</span> }
                if is_spoken { <span class={classes!("sentence", long)} data-spoken={authored.is_some().then_some("")}>{ sentence }</span>{ " " } }
                <span class={classes!(said, alarm)} data-spoken={is_spoken_apart.then_some("")}>{ status }</span>
                if !playing && !session.is_preloaded() { { warnings(&session) } }
            </p>
            // The playground's buttons keep their room during playback, so that the caption does not wrap again when they appear.
            if is_about_run && (is_at_rest || mode == Mode::Playground || offer != Html::default()) {
                <div class="asides" key={page.scenario().unwrap_or_default()}>
                    <>{ offer }</>
                    if is_at_rest && departure.is_none() { <Offers/> }
                    if is_at_rest && *differs { <Why of={Of::Differences}/> }
                    // The Rebalancing view and the count of a workload are not about the last event.
                    if is_at_rest && view != StageView::REBALANCING && !is_before_request && !is_about_traffic {
                        <Why of={Of::Event}/>
                    }
                </div>
            }
            // A narrow playground has its tabs far below a comparison.
            if width == Width::Narrow && mode == Mode::Playground && page.compares() {
                <button type="button" class="back" onclick={page.on(Action::EndComparison)}>{ "Back to your run" }</button>
            }
        </section>
    }
}

/// The obstacles of the run, or of both compared runs. Those follow the comparison's sentence, which they would push out of view.
fn warnings(session: &Session) -> Html {
    let compared = session.pair(|pair| pair.warnings(obstacles));
    let class = if compared.is_some() { "said warning last" } else { "said warning" };
    let all = compared.unwrap_or_else(|| obstacles(session.recording(), &session.snapshot()));
    all.into_iter().map(|told| html! { <>{ " " }<span {class}>{ told }</span></> }).collect()
}
