//! The verdict on a get must be about the write that is drawn with it, in the Overlap view and on the ring.

use ringside_scene::{Scene, StageView};
use ringside_sim::Op;

use super::drawn::{ROOM, texts};
use super::reading::{replies, succeeded};
use super::statement::{Subject, parts};

/// A verdict with its cause, and the write that is shown with it.
struct Figure<'a> {
    verdict: String,
    /// The writes that fit the drawn words. Deletes have no value to tell them apart.
    writes: Vec<&'a Op>,
}

pub(crate) fn untrue(scene: &Scene<'_>, subject: &Subject<'_>) -> Vec<String> {
    let is_answered = |op: &&Op| !op.kind.is_write() && succeeded(op, subject.reading.now.position);
    let Some(get) = subject.op.filter(is_answered).filter(|get| subject.key == Some(&get.key)) else {
        return Vec::new();
    };
    let marks = StageView::OVERLAP.marks(scene, ROOM);
    let drawn: Vec<&str> = texts(&marks).map(|(text, _)| text).collect();
    let overlap = Figure::of_overlap(&drawn, subject);
    let mut ring = Figure::of_ring(&StageView::RING.describe(scene), subject);
    // Preloaded data has no card. A failed write beside a get that misses such data is there for its own sake.
    if subject.reading.missed(get).iter().any(|write| write.is_preloaded()) {
        ring.writes.retain(|write| succeeded(write, subject.reading.now.position));
    }
    let mut faults = Vec::new();
    for (view, figure) in [("Overlap", &overlap), ("Ring", &ring)] {
        if !figure.writes.is_empty() && !figure.writes.iter().any(|write| figure.fits(write, get, subject)) {
            faults.push(format!("in the {view} view, {:?} is about another write", figure.verdict));
        }
    }
    let in_both = drawn.iter().filter(|text| **text == "in both").count();
    let shared = |write: &&Op| replies(write).iter().filter(|node| replies(get).contains(node)).count();
    let have_ended = overlap.writes.iter().all(|write| succeeded(write, subject.reading.now.position));
    if !overlap.writes.is_empty()
        && have_ended
        && !overlap.writes.iter().any(|write| shared(write) == in_both)
    {
        faults.push(format!("the Overlap view has {in_both} nodes in both quorums"));
    }
    faults
}

impl<'a> Figure<'a> {
    /// The heading and the cause are the last texts of the drawing.
    fn of_overlap(drawn: &[&str], subject: &Subject<'a>) -> Self {
        let is_heading = |text: &&str| {
            text.starts_with("Fresh read")
                || parts("{} siblings", text).is_some_and(|said| said[0].len() == 1)
                || text.starts_with("✕ ")
        };
        let heading = drawn.iter().rposition(is_heading).unwrap_or(drawn.len());
        let name = drawn.iter().find_map(|text| {
            let put = text.split_once(" puts ").map(|(_, value)| value.trim_end_matches(" → ok"));
            put.or(text.contains(" deletes ").then_some("the delete"))
        });
        Self {
            verdict: drawn[heading..].join(": ").replace("✕ ", ""),
            writes: name.map(|name| subject.writes(name)).unwrap_or_default(),
        }
    }

    fn of_ring(lines: &[String], subject: &Subject<'a>) -> Self {
        let name = lines.iter().find_map(|line| {
            let put = parts("{}, put {}: {}.", line).and_then(|said| said[1].split(", W = ").next());
            put.or(line.contains(", delete ").then_some("the delete"))
        });
        Self {
            verdict: lines[0].trim_end_matches('.').to_owned(),
            writes: name.map(|name| subject.writes(name)).unwrap_or_default(),
        }
    }

    fn fits(&self, write: &Op, get: &Op, subject: &Subject<'_>) -> bool {
        let (reading, verdict) = (subject.reading, &self.verdict);
        let is_in_both = |node| replies(write).contains(&node) && replies(get).contains(&node);
        if let Some(nodes) = verdict.strip_prefix("Fresh read: the quorums overlap at ") {
            return succeeded(write, get.start_at)
                && reading.reflects(get, write)
                && subject.all(nodes, is_in_both) == Some(true);
        }
        if let Some(count) =
            verdict.split_once(" siblings").and_then(|(count, _)| count.parse::<usize>().ok())
        {
            return reading.missed(get).is_empty()
                && reading.returned(get).into_iter().filter_map(super::reading::value).count() == count;
        }
        if verdict.starts_with("Stale read") || verdict.starts_with("Deleted data came back") {
            return reading.missed(get).contains(&write);
        }
        // A fresh read that lacks the acknowledged write beside it must say why.
        let is_lacking = succeeded(write, get.start_at) && !reading.reflects(get, write);
        let says_why = verdict.contains(" displaced ") || verdict.contains("after read repair");
        !verdict.starts_with("Fresh read") || !is_lacking || says_why
    }
}
