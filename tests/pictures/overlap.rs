//! The verdict on a get must be about the write that is drawn with it, in the Overlap view and on the ring.

use ringside_core::{NodeId, Note};
use ringside_scene::{Scene, StageView};
use ringside_sim::Op;

use super::drawn::{ROOM, texts};
use super::reading::{replies, shows, succeeded, value};
use super::statement::{Subject, parts};

/// The verdicts that claim nothing about the write beside them. `verdicts.rs` checks them.
const OTHER_VERDICTS: [&str; 1] = ["Older than the last read"];

/// A verdict with its cause, and the write that is shown with it.
struct Figure<'a> {
    verdict: String,
    /// The writes that fit the drawn words. Deletes have no value to tell them apart. `None` if no write is drawn.
    writes: Option<Vec<&'a Op>>,
}

pub(crate) fn untrue(scene: &Scene<'_>, subject: &Subject<'_>) -> Vec<String> {
    let is_answered = |op: &&Op| !op.kind.is_write() && succeeded(op, subject.reading.now.position);
    let Some(get) = subject.op.filter(is_answered).filter(|get| subject.key == Some(&get.key)) else {
        return Vec::new();
    };
    let marks = StageView::OVERLAP.marks(scene, ROOM);
    let drawn: Vec<&str> = texts(&marks).map(|(text, _)| text).collect();
    let lines = StageView::RING.describe(scene);
    let mut faults = of_overlap(&drawn, get, subject);
    // The ring has the get's verdict only while the get is its subject.
    if scene.path_of_subject().is_some() {
        faults.extend(
            Figure::of_ring(&lines, subject).fault(get, subject).map(|fault| format!("on the ring, {fault}")),
        );
    }
    faults
}

fn of_overlap(drawn: &[&str], get: &Op, subject: &Subject<'_>) -> Vec<String> {
    let figure = Figure::of_overlap(drawn, subject);
    let mut faults = Vec::from_iter(figure.fault(get, subject));
    let in_both = drawn.iter().filter(|text| **text == "in both").count();
    let shared =
        |write: &&Op| counted(write, subject).iter().filter(|node| replies(get).contains(node)).count();
    if !figure
        .writes
        .as_ref()
        .map_or(in_both == 0, |writes| writes.iter().any(|write| shared(write) == in_both))
    {
        faults.push(format!("{in_both} nodes are in both quorums"));
    }
    if figure.writes.is_none() && drawn.iter().any(|text| text.starts_with("written")) {
        faults.push(format!("the write cannot be read from {drawn:?}"));
    }
    faults.into_iter().map(|fault| format!("in the Overlap view, {fault}")).collect()
}

/// The writes that fit a drawn name. One that has failed may never have got a version.
fn writes<'a>(name: &str, subject: &Subject<'a>) -> Vec<&'a Op> {
    let fits = |op: &&Op| value(op).map_or(name == "the delete", |value| shows(name, value));
    subject.reading.run.trace().ops().iter().filter(|op| op.kind.is_write()).filter(fits).collect()
}

/// The nodes whose acks have counted for a write so far, also if it has failed or is pending.
fn counted(write: &Op, subject: &Subject<'_>) -> Vec<NodeId> {
    let notes = subject.reading.events().flat_map(|(_, event)| &event.notes);
    let of_write = |note: &Note| match note {
        Note::Counted { request, from, .. } if *request == write.request => Some(*from),
        _ => None,
    };
    notes.filter_map(of_write).collect()
}

impl<'a> Figure<'a> {
    /// The heading and the cause are the last texts of the drawing.
    fn of_overlap(drawn: &[&str], subject: &Subject<'a>) -> Self {
        let is_heading = |text: &&str| {
            ["Fresh read", "The get missed the tombstone"].iter().any(|verdict| text.starts_with(verdict))
                || OTHER_VERDICTS.iter().any(|verdict| text.starts_with(verdict))
                || parts("{} siblings", text).is_some_and(|said| said[0].len() == 1)
                || parts("{} of {} answer{}", text).is_some()
                || text.starts_with("✕ ")
        };
        let heading = drawn.iter().rposition(is_heading).unwrap_or(drawn.len());
        let name = drawn.iter().find_map(|text| {
            let put = text.split_once(" puts ").map(|(_, value)| value.trim_end_matches(" → ok"));
            put.or(text.contains(" deletes ").then_some("the delete"))
        });
        Self {
            verdict: drawn[heading..].join(": ").replace("✕ ", ""),
            writes: name.map(|name| writes(name, subject)),
        }
    }

    fn of_ring(lines: &[String], subject: &Subject<'a>) -> Self {
        let name = lines.iter().find_map(|line| {
            // A value may have a colon, and so may the sibling that an outcome names.
            let put = line.split_once(", put ").and_then(|(_, rest)| {
                rest.split_once(": ok").or(rest.rsplit_once(": "))?.0.split(", W = ").next()
            });
            put.or(line.contains(", delete ").then_some("the delete"))
        });
        Self {
            verdict: lines[0].trim_end_matches('.').to_owned(),
            writes: name.map(|name| writes(name, subject)),
        }
    }

    fn fault(&self, get: &Op, subject: &Subject<'_>) -> Option<String> {
        let verdict = &self.verdict;
        let fitting: Option<Vec<bool>> =
            self.writes.as_ref()?.iter().map(|write| self.fits(write, get, subject)).collect();
        match fitting {
            None => Some(format!("{verdict:?} is no known verdict")),
            Some(all) if all.is_empty() => Some(format!("the write beside {verdict:?} does not exist")),
            Some(all) => (!all.contains(&true)).then(|| format!("{verdict:?} is about another write")),
        }
    }

    /// `None` if the verdict is of no known kind.
    fn fits(&self, write: &Op, get: &Op, subject: &Subject<'_>) -> Option<bool> {
        let reading = subject.reading;
        let verdict = &self.verdict;
        let missed = reading.missed(get);
        let is_in_both = |node| replies(write).contains(&node) && replies(get).contains(&node);
        if let Some((_, nodes)) = verdict.split_once(": the quorums overlap at ")
            && !(succeeded(write, get.start_at)
                && reading.reflects(get, write)
                && subject.all(nodes, is_in_both)?)
        {
            return Some(false);
        }
        if ["Stale read", "Deleted data came back", "The get missed the tombstone"]
            .iter()
            .any(|it| verdict.starts_with(it))
        {
            // Preloaded data has no card. A failed write beside a get that misses such data is there for its own sake.
            let is_aside =
                !succeeded(write, reading.now.position) && missed.iter().any(|it| it.is_preloaded());
            return Some(missed.contains(&write) || is_aside);
        }
        // A fresh read that lacks the acknowledged write beside it must say why.
        let is_lacking = succeeded(write, get.start_at) && !reading.reflects(get, write);
        let says_why = verdict.contains(" displaced ") || verdict.contains("after read repair");
        let is_fresh = missed.is_empty() && (!is_lacking || says_why);
        if let Some(count) =
            verdict.split_once(" siblings").and_then(|(count, _)| count.parse::<usize>().ok())
        {
            let values = reading.returned(get).into_iter().filter_map(value).count();
            return Some(is_fresh && write.key == get.key && values == count);
        }
        if verdict.starts_with("Fresh read") {
            return Some(is_fresh);
        }
        // A count of answers is the heading of a get that has no acknowledged write to be judged by.
        if parts("{} of {} answer{}", verdict).is_some() {
            return Some(missed.is_empty() && !is_lacking);
        }
        OTHER_VERDICTS.iter().any(|other| verdict.starts_with(other)).then_some(true)
    }
}
