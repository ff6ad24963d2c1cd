//! The heading of a workload's panel: each kind of harm that has occurred, or else the requests that were ok.

use super::count::Count;
use crate::draw::canvas::Canvas;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::{SMALLEST_HEADING, left};
use crate::facts::totals::{Among, TrafficHarm};
use crate::narration::label::{self, KEYS};
use crate::narration::text::grouped;
use ringside_sim::traffic::Counts;

/// The height of a heading of one line.
pub(super) const HEIGHT: f64 = 24.0;
/// The font sizes of a heading of one line: the usual and the smallest.
const ONE_LINE: [f64; 2] = [17.0, 12.75];
/// The font size and the pitch of several lines.
const WRAPPED: f64 = 14.0;
const PITCH: f64 = 18.0;

pub(super) struct Heading {
    lines: Vec<Label>,
    width: f64,
}

/// The room that a heading may take beyond its first line.
#[derive(Clone, Copy)]
pub(super) enum Spare {
    /// Enough for its full wording.
    Ample,
    /// At most this height.
    Tight(f64),
}

/// How much a heading says of each kind of harm.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Wording {
    Full,
    /// Without the totals.
    Short,
    /// Only the harm that the legend beneath does not have.
    Unlisted,
}

impl Heading {
    /// The fullest heading that fits.
    pub(super) fn of(count: &Count<'_, '_>, width: f64, spare: Spare) -> Self {
        let ink = if count.totals.harms().is_empty() { Ink::Text } else { Ink::Alarm };
        let line = |words: String, size: f64| Label::new(words, left(size).bold(), ink);
        let in_one_line = |wording| {
            let label = line(count.items(wording).join(", "), ONE_LINE[0]).down_to(ONE_LINE[1]);
            label.whole_within(width).map(|_| vec![label])
        };
        let wrapped = |wording| -> Vec<Label> {
            let lines = packed(count.items(wording), width).into_iter();
            lines.map(|words| line(words, WRAPPED).down_to(SMALLEST_HEADING.size)).collect()
        };
        let lines = in_one_line(Wording::Full).unwrap_or_else(|| match spare {
            Spare::Ample => wrapped(Wording::Full),
            Spare::Tight(height) => {
                let fits = |lines: &Vec<Label>| height_of(lines.len()) - HEIGHT <= height + 0.01;
                let last = || line(count.items(Wording::Unlisted).join(", "), ONE_LINE[0]);
                in_one_line(Wording::Short)
                    .or_else(|| Some(wrapped(Wording::Short)).filter(fits))
                    .unwrap_or_else(|| vec![last().down_to(SMALLEST_HEADING.size)])
            }
        });
        Self { lines, width }
    }

    pub(super) fn height(&self) -> f64 {
        height_of(self.lines.len())
    }

    pub(super) fn draw(&self, corner: Point, canvas: &mut Canvas) {
        for (row, line) in (0..).zip(&self.lines) {
            canvas.label(line, corner.moved(0.0, ONE_LINE[0] * 0.65 + PITCH * f64::from(row)), self.width);
        }
    }
}

fn height_of(lines: usize) -> f64 {
    HEIGHT + PITCH * lines.saturating_sub(1) as f64
}

/// Puts items into lines, and breaks none of them.
fn packed(items: Vec<String>, width: f64) -> Vec<String> {
    let lettering = left(WRAPPED).bold();
    let mut lines: Vec<String> = Vec::new();
    for item in items {
        match lines.last_mut() {
            Some(line) if lettering.width(&format!("{line}, {item},")) <= width => {
                *line = format!("{line}, {item}");
            }
            Some(line) => {
                line.push(',');
                lines.push(item);
            }
            None => lines.push(item),
        }
    }
    lines
}

impl Count<'_, '_> {
    /// The parts of the heading, without those that the author has hidden.
    fn items(&self, wording: Wording) -> Vec<String> {
        let mut harms = self.totals.harms();
        let is_alarm = !harms.is_empty();
        let is_unlisted = |it: &TrafficHarm| {
            !matches!(it, TrafficHarm::Failures | TrafficHarm::Unanswered | TrafficHarm::StaleGets)
        };
        if wording == Wording::Unlisted && harms.iter().any(is_unlisted) {
            harms.retain(is_unlisted);
        }
        let ends_with_count = harms.last() != Some(&TrafficHarm::Resurrection);
        let mut items: Vec<String> = if is_alarm {
            harms.into_iter().map(|it| self.words(it, wording)).collect()
        } else {
            self.healthy()
        };
        items.retain(|item| !item.is_empty());
        if let Some(last) = items
            .last_mut()
            .filter(|_| self.is_open && ends_with_count && self.totals.traffic.counts().ended() > 0)
        {
            let marked = self.view.say("{count} so far", &[last]);
            // An author who hides this label wants the count without it.
            if !marked.is_empty() {
                *last = marked;
            }
        }
        if is_alarm {
            let first = items.drain(..items.len().min(1)).collect::<String>();
            items.insert(0, label::joined(["✕".to_owned(), first], " "));
        }
        items
    }

    fn healthy(&self) -> Vec<String> {
        let view = self.view;
        let counts = self.totals.traffic.counts();
        let overdue = view.say_number("{n} overdue", self.totals.overdue);
        match (counts.ended(), self.totals.overdue) {
            (0, _) => vec![view.word("No answer yet")],
            (all, 0) => vec![view.say("{n} of {all} ok", &[&grouped(counts.ok), &grouped(all)])],
            _ => vec![view.say_number("{n} ok", counts.ok), overdue],
        }
    }

    fn words(&self, harm: TrafficHarm, wording: Wording) -> String {
        let view = self.view;
        let traffic = &self.totals.traffic;
        let count = self.totals.count(harm);
        let share = |[full, short]: [&'static str; 2], all: Counts| {
            if wording != Wording::Full && view.has_word_like(short, full) {
                view.say_number(short, count)
            } else {
                view.say(full, &[&grouped(count), &grouped(all.ended())])
            }
        };
        match harm {
            TrafficHarm::LostWrites => view.count(count, ["1 write lost", "{n} writes lost"]),
            TrafficHarm::Resurrection => view.word("Deleted data came back"),
            TrafficHarm::SplitBrain => view.say("split brain on {keys}", &[&view.count(count, KEYS)]),
            TrafficHarm::Failures => {
                const OF_ALL: &str = "{n} of {all} failed";
                let (full, all) = match Among::of(traffic) {
                    Among::Requests => (OF_ALL, traffic.counts()),
                    Among::Puts => ("{n} of {all} puts failed", traffic.puts().counts()),
                    Among::Gets => ("{n} of {all} gets failed", traffic.gets().counts()),
                };
                if view.has_word_like(full, OF_ALL) && !self.differs_in_kind {
                    share([full, "{n} failed"], all)
                } else {
                    share([OF_ALL, "{n} failed"], traffic.counts())
                }
            }
            TrafficHarm::Unanswered => view.say_number("{n} without an answer", count),
            TrafficHarm::StaleGets => {
                share(["{n} of {all} gets stale", "{n} stale"], traffic.gets().counts())
            }
            // Stale copies have a row of their own.
            TrafficHarm::StaleCopies => String::new(),
        }
    }
}
