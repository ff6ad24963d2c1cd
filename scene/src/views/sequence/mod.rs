//! The Sequence view: a sequence diagram with one horizontal lane for each client and node, and an arrow for each request, message
//! and answer. Time runs from left to right. The layout includes future events, so playback only fills it in.
//!
//! The diagram shows whole *episodes*, such as one request with all its messages. When space is short, it folds background traffic
//! into one arrow per pair of nodes, uses smaller text, and cuts long values. Then it leaves out the least important episodes, and
//! says which. When height is short, it leaves out the lanes without arrows first.
//!
//! A figure that chooses its own height leaves out no request: its diagram continues below, as a `score`.
//!
//! `episodes` groups the messages, and `arrows` labels them. `choice` ranks the episodes, and `diagram` takes as many as fit.
//! `lanes` and `axis` position the arrows, and `labels` measures their text. `picture` draws the result, over the faults from
//! `bands` and the changes of settings from `changes`.

mod arrows;
mod axis;
mod bands;
mod changes;
mod choice;
mod diagram;
mod episodes;
mod folded;
mod labels;
mod lanes;
mod picture;
mod replies;
mod score;
#[cfg(test)]
mod tests;

use super::below::entries;
use super::{Experiment, Row};
use crate::draw::canvas::Canvas;
use crate::facts::delivery::expires;
use crate::facts::small::is_small;
use crate::narration::text;
use crate::story::detail::Detail;
use crate::story::presentation::Height;
use crate::story::{Scene, Subject};
use crate::views::common::chips::in_sentence;
use crate::views::common::clients;
use crate::views::highlight::Highlight;
use crate::{Size, View};
use arrows::{Arrow, Role};
use changes::Change;
use diagram::{Diagram, Options, Window};
use episodes::{Party, Topic};
use ringside_core::Time;
use ringside_sim::Op;
use score::Score;

pub(super) const ROW: Row = Row {
    name: "sequence",
    title: "Sequence",
    highlight: Highlight::LastArrow,
    has_low_layout: true,
    size: SIZE,
    offer: |scene| scene.view.op().is_none().then_some(Experiment::Put),
    still,
    moving: Some(|scene, canvas| canvas.draw_motion(scene.view.now)),
    describe,
    omitted: |scene, size| {
        let diagram = diagram(scene, size);
        let score = score(scene, &diagram).filter(|score| score.height() <= size.height);
        score.map_or(diagram.omitted, |score| score.omitted())
    },
    omitted_requests,
    below: |scene, width| {
        let op = scene.view.op().filter(|op| scene.beat.subject == Subject::Request(op.request));
        let is_shown = |op: &&Op| options(scene).window.limits(scene.view.trace()).contains(&op.start_at);
        Vec::from_iter(op.filter(is_shown).map(|op| entries::request(&scene.view, op, width)))
    },
    ..Row::BLANK
};

const SIZE: Size = Size { width: 880.0, height: 400.0 };

/// A diagram of this size has room for every episode of a small story.
const WIDE_ENOUGH: Size = Size { width: 8_000.0, height: 800.0 };

fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    let diagram = diagram(scene, canvas.size());
    if let Some(score) = score(scene, &diagram) {
        if score.height() <= canvas.size().height {
            // Only the rows of a whole story are the same at every moment, so only those can be stretched without a jump.
            let is_of_story = scene.presentation.height == Height::OfStory;
            let score = if is_of_story { score.stretched(canvas.size().height) } else { score };
            return score.draw(&scene.view, canvas);
        }
        canvas.need_height(score.height());
    }
    picture::still(&scene.view, [&diagram], canvas);
}

fn omitted_requests(scene: &Scene<'_>, size: Size) -> usize {
    let diagram = diagram(scene, size);
    if score(scene, &diagram).is_some_and(|score| score.height() <= size.height) {
        return 0;
    }
    let limits = options(scene).window.limits(scene.view.trace());
    let is_wanted = |op: &&Op| scene.view.shows(op) && !op.is_preloaded() && limits.contains(&op.start_at);
    let wanted = scene.view.begun().iter().filter(is_wanted);
    wanted.filter(|op| !diagram.topics.contains(&Topic::Request(op.request))).count()
}

/// The rows that replace `diagram` in a figure that chooses its own height; `None` in any other, and if `diagram` shows everything.
fn score<'a>(scene: &Scene<'a>, diagram: &Diagram<'a>) -> Option<Score<'a>> {
    let Scene { view, presentation, .. } = scene;
    if !presentation.is_whole() {
        return None;
    }
    let mut limits = options(scene).window.limits(view.trace());
    let mut episodes = episodes::of_story(view, scene.story.beats());
    episodes.retain(|episode| {
        limits.contains(&episode.start)
            && !(presentation.hidden.has(Detail::Background) && episode.is_background(view))
    });
    let score = |limits| Score::new(view, &episodes, limits, diagram.size.width, *presentation);
    if episodes.is_empty() {
        return None;
    }
    if presentation.height == Height::OfStory {
        return (!diagram.shows_whole(view, &episodes, &limits)).then(|| score(limits));
    }
    let whole = limits.clone();
    limits.end = limits.end.min(view.position + 1);
    let (begun, later) =
        episodes.split_at(episodes.partition_point(|episode| episode.start <= view.position));
    // Rows end at the moment, and so need no notice of the later requests that they lack.
    let is_missing = |topic: Topic| matches!(topic, Topic::Request(_)) && !diagram.topics.contains(&topic);
    let lacks_later = later.iter().any(|episode| is_missing(episode.topic));
    (lacks_later || !diagram.shows_whole(view, begun, &limits)).then(|| score(whole).until(view.position))
}

fn diagram<'a>(scene: &Scene<'a>, size: Size) -> Diagram<'a> {
    Diagram::new(&scene.view, size, Options { violation: &scene.point(), ..options(scene) })
}

/// The options of the scene's diagram, still without its violation.
fn options<'a>(scene: &Scene<'a>) -> Options<'a> {
    let view = &scene.view;
    // Routine traffic such as gossip is drawn only if the user has selected one of its messages, or has single-stepped to one.
    let stepped =
        scene.exact && scene.action().is_none() && !matches!(scene.beat.subject, Subject::Request(_));
    let message = view.selection.message.or_else(|| episodes::last_message(view).filter(|_| stepped));
    let topic = message.map(|id| Topic::of_message(view.trace(), id)).or(Topic::of(scene.beat.subject));
    let window = match (scene.presentation.from, topic) {
        (Some(from), _) => Window::Between(from, view.end().at),
        (None, Some(handoff @ Topic::Round(_))) if scene.harm().is_some() => Window::Handoff(handoff),
        (None, _) => Window::Latest(topic),
    };
    Options {
        window,
        beats: scene.story.beats(),
        violation: &[],
        periods: scene.periods,
        hidden: scene.presentation.hidden,
        is_tuned: !scene.presentation.tune.is_empty(),
    }
}

impl Scene<'_> {
    /// The simulated time at the x coordinate `x` of a Sequence view of this size.
    #[must_use]
    pub fn time_in_sequence(&self, size: Size, x: f64) -> Time {
        diagram(self, crate::views::StageView::SEQUENCE.inner(self, size))
            .axis
            .time(x)
            .unwrap_or(self.view.now)
    }
}

/// The trace position at which the last arrow of the scene's diagram ends.
pub(crate) fn last_arrival(scene: &Scene<'_>) -> Option<u64> {
    let size = if is_small(scene.view.recording) { WIDE_ENOUGH } else { SIZE };
    diagram(scene, size).arrows.iter().map(|arrow| arrow.end.position()).max()
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let view = &scene.view;
    let diagram = diagram(scene, if scene.presentation.is_whole() { WIDE_ENOUGH } else { SIZE });
    let begun = diagram.arrows.iter().filter(|arrow| arrow.start.position() <= view.position);
    // The description is that of a diagram of the default size. The diagram on the screen may show more or fewer episodes.
    let omitted = diagram.omissions("Not described").into_iter().take(1).map(|omitted| format!("{omitted}."));
    let mut lines: Vec<String> = omitted.collect();
    let mut changes =
        diagram.changes.iter().filter(|change| change.tick.position() <= view.position).peekable();
    let said = |change: &Change| format!("The settings change: {}.", text::list(change.lines.clone()));
    for arrow in begun {
        lines.extend(changes.next_if(|change| change.tick <= arrow.start).map(said));
        lines.push(sentence(view, arrow));
    }
    lines.extend(changes.map(said));
    lines
}

/// Describes one arrow for the text alternative.
fn sentence(view: &View<'_>, arrow: &Arrow<'_>) -> String {
    let name = |party| match party {
        Party::Client(name) => view.client(name),
        Party::Node(node) => view.name(node),
    };
    let from = name(arrow.from);
    let to = name(arrow.to);
    // A text has room for the values that the picture shortens.
    let whole = arrow.label.whole();
    let label = whole.as_ref().unwrap_or(&arrow.label);
    let mut content: Vec<String> =
        label.values.versions.iter().map(|(value, _)| in_sentence(view, value)).collect();
    content.extend(label.timestamp.iter().map(|stamp| format!("timestamp {stamp}")));
    content.extend((!label.words.is_empty()).then(|| label.words.clone()));
    let content = content.join(", ");
    match arrow.role {
        Role::Request => format!("{from} to {to}: {content}."),
        Role::Answer(op) => {
            let answer = clients::Answered::of(view, op, text::LONGEST).map(|answer| answer.whole(view));
            format!("{from} to {to}: {}.", answer.unwrap_or_default())
        }
        Role::Local => format!("At {from}: {content}."),
        Role::Counted => format!("At {from}: its own copy counts."),
        Role::Message(message) => {
            let fate = match message.fate.filter(|fate| fate.position <= view.position) {
                None if message.way(view.position).is_none() => "held".to_owned(),
                None => "in flight".to_owned(),
                Some(_) if expires(message) => "expired".to_owned(),
                Some(fate) if fate.lost.is_some() => "lost".to_owned(),
                Some(fate) => format!("arrived after {}", text::rounded(fate.at.since(message.sent))),
            };
            let kind = text::message(view.trace(), &message.envelope.message);
            let content = if content == kind { String::new() } else { format!(" ({content})") };
            format!("{from} to {to}: {kind}{content}, {fate}.")
        }
    }
}
