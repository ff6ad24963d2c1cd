//! The Sequence view: a sequence diagram with one horizontal lane for each client and node, and an arrow for each request, message
//! and answer. Time runs from left to right. The layout includes future events, so playback only fills it in.
//!
//! The diagram shows whole *episodes*, such as one request with all its messages. When space is short, it folds background traffic
//! into one arrow per pair of nodes, uses smaller text, and cuts long values. Then it leaves out the least important episodes, and
//! says which. When height is short, it leaves out the lanes without arrows first.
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
#[cfg(test)]
mod tests;
pub(crate) mod windowed;

use super::{Experiment, Row};
use crate::narration::text;
use crate::story::{Scene, Subject};
use crate::views::highlight::Highlight;
use crate::views::ring::clients;
use crate::{Size, View};
use arrows::{Arrow, Role};
use changes::Change;
use diagram::{Diagram, Options, Window};
use episodes::{Party, Topic};
use ringside_core::Time;

pub(super) const ROW: Row = Row {
    name: "spacetime",
    title: "Sequence",
    highlight: Highlight::LastArrow,
    has_low_layout: true,
    size: SIZE,
    offer: |scene| scene.view.op().is_none().then_some(Experiment::Put),
    still: |scene, canvas| picture::still(&scene.view, &diagram(scene, canvas.size()), canvas),
    moving: Some(|scene, canvas| canvas.draw_motion(scene.view.now)),
    describe,
    omitted: |scene, size| diagram(scene, size).omitted,
    ..Row::BLANK
};

const SIZE: Size = Size { width: 880.0, height: 400.0 };

fn diagram<'a>(scene: &Scene<'a>, size: Size) -> Diagram<'a> {
    let view = &scene.view;
    // Routine traffic such as gossip is drawn only if the user has selected one of its messages, or has single-stepped to one.
    let stepped =
        scene.exact && scene.action().is_none() && !matches!(scene.beat.subject, Subject::Request(_));
    let message = view.selection.message.or_else(|| episodes::last_message(view).filter(|_| stepped));
    let topic = message.map(|id| Topic::of_message(view.trace(), id)).or(Topic::of(scene.beat.subject));
    let window = match (scene.presentation.from, topic) {
        (Some(from), _) => Window::Between(from, view.recording.ended()),
        (None, Some(handoff @ Topic::Round(_))) if scene.harm().is_some() => Window::Handoff(handoff),
        (None, _) => Window::Latest(topic),
    };
    let options = Options {
        window,
        beats: scene.story.beats(),
        violation: &scene.point(),
        periods: scene.periods,
        hidden: scene.presentation.hidden,
        is_tuned: !scene.presentation.tune.is_empty(),
    };
    Diagram::new(view, size, options)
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
    diagram(scene, SIZE).arrows.iter().map(|arrow| arrow.end.position()).max()
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let view = &scene.view;
    let diagram = diagram(scene, SIZE);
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
        Party::Client(name) => name,
        Party::Node(node) => view.name(node),
    };
    let from = name(arrow.from);
    let to = name(arrow.to);
    let mut content: Vec<String> =
        arrow.label.values.versions.iter().map(|(value, _)| text::typed(value)).collect();
    content.extend(arrow.label.timestamp.iter().map(|stamp| format!("timestamp {stamp}")));
    content.extend((!arrow.label.words.is_empty()).then(|| arrow.label.words.clone()));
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
                Some(fate) if fate.lost.is_some() => "lost".to_owned(),
                Some(fate) => format!("arrived after {}", text::rounded(fate.at.since(message.sent))),
            };
            let kind = text::message(view.trace(), &message.envelope.message);
            let content = if content == kind { String::new() } else { format!(" ({content})") };
            format!("{from} to {to}: {kind}{content}, {fate}.")
        }
    }
}
