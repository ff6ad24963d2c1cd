//! The nodes with their beliefs and their gossip, beside a bar for each node's suspicion.

use super::{Suspicion, threshold};
use crate::draw::chip::{Chip, Finish};
use crate::draw::gaps;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke, arrowhead, cross};
use crate::draw::parts::{bar, first_fitting, fitted, headline, is_narrow, left};
use crate::narration::text;
use crate::story::Scene;
use crate::views::ring::dial::Dial;
use crate::views::ring::messages::Course;
use crate::views::ring::{node, reach};
use crate::views::split::{Panel, bar_label, split};
use crate::{Size, View};
use ringside_core::{Exchange, Message, NodeId};

/// The most nodes that get a label and a bar.
pub(super) const FEW: usize = 12;
/// The position of the threshold, as a fraction of a bar's length.
const THRESHOLD: f64 = 0.8;

fn layout(view: &View<'_>, found: &Suspicion, size: Size) -> (Dial, Option<Panel>) {
    if !found.has_bars() {
        let (centre, radius) =
            (Point::new(size.width / 2.0, size.height / 2.0), (size.height * 0.36).min(size.width * 0.3));
        return (Dial::around(view, size, centre, radius).without_further_tokens(), None);
    }
    let (dial, panel) = split(view, size, 62.0, 112.0);
    (dial.without_further_tokens(), Some(panel))
}

pub(super) fn dial(view: &View<'_>, found: &Suspicion, size: Size) -> Dial {
    layout(view, found, size).0
}

pub(super) fn draw(scene: &Scene<'_>, found: &Suspicion, size: Size) -> Vec<Mark> {
    let view = &scene.view;
    let (dial, panel) = layout(view, found, size);
    let mut marks = vec![Mark::circle(dial.centre, dial.orbit).line_of(Ink::Hair, 3.0)];
    let mut lines = Vec::new();
    reach::draw(view, &dial, &mut lines);
    match found.news.filter(|_| found.observers.len() <= FEW) {
        Some(news) => told(&dial, &news.told(view, found.member), &mut lines),
        None => rounds(view, &dial, &mut lines),
    }
    for (node, at, radius) in dial.discs().into_iter().step_by(dial.nodes.div_ceil(200) as usize) {
        node::labelled_disc(view, node, (at, radius), &mut marks);
    }
    let (drawn, inside) = (marks.len(), (dial.orbit - dial.disc) * 1.85);
    headline(dial.centre, &found.headline(view), Size { width: inside, height: inside }, &mut marks);
    if found.observers.len() <= FEW {
        let (mut placer, name) = (dial.placer(), view.label(found.member));
        placer.take_marks(&marks[drawn..]);
        // A small ring has no room to repeat a long name.
        let has_room = Chip::new(name, dial.small).half.0 < dial.orbit * 0.16;
        let belief = |(long, short)| if has_room { view.say(long, &[name]) } else { view.word(short) };
        let [filled, hollow] = if found.news.is_some() {
            ["knows", "not yet"].map(|label| view.word(label))
        } else {
            [("{node} is down", "down"), ("{node} is up", "up")].map(belief)
        };
        let longer = if text::cells(&hollow) > text::cells(&filled) { &hollow } else { &filled };
        let half = Chip::new(longer, dial.small - 0.5).half;
        for observer in found.observers.iter().filter(|observer| observer.is_aware || found.news.is_some()) {
            let at = placer.place(
                (dial.node(observer.node), dial.disc + 5.0),
                dial.direction(observer.node),
                half,
            );
            let is_filled = if found.news.is_some() { observer.knows } else { !observer.up };
            let words = if is_filled { &filled } else { &hollow };
            if !words.is_empty() {
                Chip::new(words, dial.small - 0.5).draw(at, Finish::current(is_filled), &mut marks);
            }
        }
    }
    // Lines need no gaps for what a bare picture leaves out.
    let mut marks = scene.presentation.shown(marks);
    let texts: Vec<_> = marks.iter().chain(&lines).filter_map(gaps::extent).collect();
    marks.splice(1..1, gaps::around(&texts, lines));
    if let Some(panel) = panel {
        bars(view, found, &panel, is_narrow(size), &mut marks);
    }
    marks
}

/// An arrow to each node that has the news, from the one that told it.
fn told(dial: &Dial, told: &[(NodeId, NodeId)], marks: &mut Vec<Mark>) {
    for (from, to) in told {
        let course = Course::on(dial, *from, *to, None);
        marks.push(course.until(0.96).mark().line_of(Ink::Text, 1.8));
        marks.push(arrowhead(course.control, course.to, 10.0, Ink::Text));
    }
}

/// An arrow for each recent round. A message takes a thousandth of the time between rounds, so its arrow lingers and fades.
fn rounds(view: &View<'_>, dial: &Dial, marks: &mut Vec<Mark>) {
    let Some(interval) = view.snapshot.config.gossip else { return };
    let messages = &view.trace().messages;
    let sent = &messages[..messages.partition_point(|message| message.sent_at <= view.position)];
    let recent = sent.iter().rev().take(1_000).take_while(|message| view.now.since(message.sent) < interval);
    for message in recent
        .filter(|message| matches!(message.envelope.message, Message::Gossip(Exchange::Digest { .. })))
        .take(FEW)
    {
        let fresh = 1.0 - view.now.since(message.sent).as_micros() as f64 / interval.as_micros() as f64;
        let course = Course::on(dial, message.envelope.from, message.envelope.to, None);
        marks.push(course.until(0.96).mark().line_of(Ink::Muted, 1.4).faded(fresh));
        if message.fate.is_some_and(|fate| fate.lost.is_some() && fate.position <= view.position) {
            marks.extend(cross(course.at(0.96), 4.0, Ink::Muted, fresh));
        } else {
            marks.push(arrowhead(course.control, course.to, 8.0, Ink::Muted).faded(fresh));
        }
    }
}

fn bars(view: &View<'_>, found: &Suspicion, panel: &Panel, narrow: bool, marks: &mut Vec<Mark>) {
    let Some(threshold) = threshold(view) else { return };
    let head = if narrow { 22.0 } else { 72.0 };
    let count = found.observers.len().min(FEW).min(((panel.size.height - head) / 14.0) as usize);
    let step = ((panel.size.height - head) / count as f64).min(58.0);
    let top = panel.corner.moved(0.0, (panel.size.height - head - step * count as f64) / 2.0);
    let label =
        if found.observers[0].phi.is_some() { "Suspicion of {node} (phi)" } else { "Suspicion of {node}" };
    let mut title = view.say(label, &[view.name_within(found.member, 10)]);
    if count < found.observers.len() && !title.is_empty() {
        title += &format!(", {count}/{}", found.observers.len());
    }
    if !narrow {
        let forms = ["It rises until gossip brings a heartbeat.", "It rises until the next heartbeat."];
        let words = first_fitting(forms.map(str::to_owned), left(12.0), panel.size.width + 12.0);
        marks.push(Mark::text(top.moved(0.0, 32.0), words, left(12.0), Ink::Muted).commentary());
    }
    let (right, thick) = (top.x + panel.size.width - 42.0, (step * 0.6).min(17.0));
    let mut limit = right;
    for (row, observer) in found.observers.iter().take(count).enumerate() {
        let from = bar_label(
            view,
            observer.node,
            top.moved(0.0, head + step * row as f64 + thick * 0.8),
            step,
            marks,
        );
        let length = right - from.x;
        limit = from.x + length * THRESHOLD;
        let share = observer
            .silence
            .map_or(0.0, |(silent, limit)| silent.as_micros() as f64 / limit.as_micros().max(1) as f64);
        marks.push(bar(from, length, thick).fill(Ink::Shade));
        marks.push(bar(from, length * (share * THRESHOLD).min(1.0), thick).fill(Ink::Answer(observer.node)));
        marks.extend(
            observer
                .phi()
                .map(|phi| Mark::text(from.moved(length + 8.0, 0.0), phi, left(13.0).bold(), Ink::Text)),
        );
        marks.extend(
            observer
                .last_heartbeat()
                .filter(|_| step >= 42.0)
                .map(|heard| Mark::text(from.moved(0.0, 21.0), heard, left(12.0), Ink::Muted).commentary()),
        );
    }
    let above = Point::new(limit, top.y + head - 3.0);
    marks.push(
        Mark::line(above, above.moved(0.0, step * (count as f64 - 1.0) + thick * 1.6 + 3.0))
            .stroke(Stroke::dashed(Ink::Text, 1.5)),
    );
    let bold = Lettering::plain(12.0).bold();
    let beyond = (above.x + bold.width(&threshold) / 2.0 - top.x - panel.size.width - 8.0).max(0.0);
    // On a phone, the title and the threshold share a line.
    let room = if narrow {
        above.x - beyond - bold.width(&threshold) / 2.0 - top.x - 6.0
    } else {
        panel.size.width + 12.0
    };
    let heading = left(if narrow { 12.5 } else { 15.0 }).bold();
    let heading = Lettering {
        size: (heading.size * room / heading.width(&title)).clamp(10.0, heading.size),
        ..heading
    };
    marks.push(Mark::text(top.moved(0.0, 10.0), fitted(&title, heading, room + 0.1), heading, Ink::Text));
    marks.push(Mark::text(above.moved(-beyond, -9.0), threshold, bold, Ink::Text));
}
