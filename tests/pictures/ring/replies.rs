//! A get shows what each replica said, and what decides between replies that differ.

use ringside_core::{Dot, Kind, Message, NodeId, Siblings};
use ringside_scene::Shape;
use ringside_scene::mark::Anchor;
use ringside_sim::check::words::primes;
use ringside_sim::{Op, OpOutcome};

use super::super::reading::{Reading, shown_timestamp, shows, value};
use super::drawn_tally::{Drawn, End};
use super::tally::{counted, is_asked};
use super::{Checked, Picture};

/// A reply that has arrived.
struct Reply<'a> {
    node: NodeId,
    versions: &'a Siblings,
    arrival: u64,
}

pub(super) fn check(picture: &Picture<'_>, op: &Op, checked: &mut Checked) {
    let reading = picture.reading;
    let Some(drawn) = Drawn::with_rows(&picture.marks) else { return };
    let arrived = arrived(reading, op);
    let has_rows = arrived.iter().all(|reply| drawn.nodes.contains(&reply.node));
    checked.expect("a row for each reply", has_rows, || format!("the rows are {:?}", drawn.nodes));
    let counted = counted(reading, op);
    for (node, end) in drawn.nodes.iter().zip(&drawn.ends) {
        let detail = || format!("{node:?} has {end:?}");
        if let Some(reply) = arrived.iter().find(|reply| reply.node == *node) {
            check_reply(reading, op, reply, &arrived, end, checked);
        } else if end.remark.is_some() {
            let is_true = !is_asked(reading, op, *node) && !counted.contains(node);
            checked.expect("not asked", is_true && end.remark.as_deref() == Some("not asked"), detail);
        } else {
            checked.expect("no reply", end.chips.is_empty(), detail);
        }
    }

    let copies = || arrived.iter().filter(|reply| !reply.versions.versions().is_empty());
    let differ = |replies: &[&Reply<'_>]| {
        replies.windows(2).any(|it| it[0].versions.versions() != it[1].versions.versions())
    };
    let decider =
        |node: NodeId| drawn.ends[drawn.nodes.iter().position(|own| *own == node)?].decider.as_ref();
    let that_counted: Vec<&Reply<'_>> = copies().filter(|reply| counted.contains(&reply.node)).collect();
    // `check_siblings` finds the clocks of these below the rows.
    let is_listed = |reply: &Reply<'_>| {
        reading.writers(Some(reply.versions)).iter().all(|write| listed(reading, op).contains(write))
    };
    if differ(&that_counted) {
        let are_decided = that_counted.iter().all(|reply| decider(reply.node).is_some() != is_listed(reply));
        checked.expect("replies that differ", are_decided, || format!("{:?}", drawn.ends));
    } else if !differ(&arrived.iter().collect::<Vec<_>>()) {
        let has_decider = drawn.ends.iter().any(|end| end.decider.is_some());
        checked.expect("replies that agree", !has_decider, || format!("{:?}", drawn.ends));
    }
    if drawn.ends.iter().filter_map(|end| end.decider.as_ref()).any(|clock| clock.contains('′')) {
        let is_explained = picture.texts().any(|text| text.ends_with("after a restart"));
        checked.expect("a clock with a restart", is_explained, || "it has no note".to_owned());
    }
}

/// The first three siblings of a request's answer.
fn listed<'a>(reading: &Reading<'a>, op: &Op) -> Vec<&'a Op> {
    let all = reading.writers(op.end_by(reading.now.position).and_then(|end| end.returned.as_ref()));
    if all.len() > 1 { all.into_iter().take(3).collect() } else { Vec::new() }
}

/// Below the rows, each sibling has one clock. It has the write's own dot, and of each other sibling only what the writer had seen.
/// Plain vectors have no dots, so all siblings then have the vector of the answer.
pub(super) fn check_siblings(picture: &Picture<'_>, op: &Op, checked: &mut Checked) {
    let reading = picture.reading;
    let listed = listed(reading, op);
    let pieces = picture.marks.iter().filter_map(|mark| match &mark.shape {
        Shape::Text { text, lettering, .. }
            if lettering.mono && lettering.size == 12.5 && lettering.anchor == Anchor::Start =>
        {
            Some(text.as_str())
        }
        _ => None,
    });
    let pieces: String = pieces.collect();
    let clocks: Vec<&str> = pieces.split('[').skip(1).collect();
    let actor = |dot: Dot| format!("{}{}:", reading.run.labels().get(dot.actor.node), primes(dot.actor));
    let is_true = |(write, clock): (&&Op, &&str)| {
        let (vector, _) = clock.split_once(']').expect("a clock is whole");
        let own = write.dot.expect("it was stored").0;
        let covers = |dot: Dot| {
            vector
                .split(", ")
                .any(|it| it.strip_prefix(&actor(dot)).and_then(|it| it.parse().ok()) >= Some(dot.counter))
        };
        let has_seen = |dot: Dot| write.carried.as_ref().is_some_and(|context| context.vector().covers(dot));
        let mut others = listed.iter().filter_map(|it| Some(it.dot?.0)).filter(|dot| *dot != own);
        clock.contains(&format!("{}{}", actor(own), own.counter))
            && others.all(|dot| covers(dot) == has_seen(dot) || !covers(dot) && !has_exact_clocks(reading))
    };
    if !listed.is_empty() && reading.now.replicas() > 1 {
        let answer = op.end.as_ref().and_then(|end| end.returned.as_ref());
        let are_true = match answer.filter(|_| reading.now.config.versions == ringside_core::Versions::Plain)
        {
            Some(answer) => pieces == clock(reading, answer).repeat(listed.len()),
            None => clocks.len() == listed.len() && listed.iter().zip(&clocks).all(is_true),
        };
        checked.expect("the clocks of siblings", are_true, || format!("{clocks:?}"));
    }
}

/// The coordinator's own copy, and the first reply of each other node. A write has none.
fn arrived<'a>(reading: &Reading<'a>, op: &'a Op) -> Vec<Reply<'a>> {
    let is_refused = op.end.as_ref().is_some_and(|end| end.is_unavailable());
    let own = op.coordinator.zip(op.own.as_ref()).filter(|_| !is_refused);
    let mut all = Vec::from_iter(own.map(|((node, arrival), versions)| Reply { node, versions, arrival }));
    for sent in reading.messages(op, Kind::ReadReply) {
        if let (Message::ReadReply { versions, .. }, Some(fate)) = (&sent.envelope.message, sent.fate)
            && fate.lost.is_none()
            && all.iter().all(|reply| reply.node != sent.envelope.from)
        {
            all.push(Reply { node: sent.envelope.from, versions, arrival: fate.position });
        }
    }
    all.retain(|reply| reply.arrival <= reading.now.position && !op.kind.is_write());
    all
}

fn check_reply(
    reading: &Reading<'_>,
    get: &Op,
    reply: &Reply<'_>,
    arrived: &[Reply<'_>],
    end: &End,
    checked: &mut Checked,
) {
    let detail = || format!("{:?} has {end:?}", reply.node);
    let writes = reading.writers(Some(reply.versions));
    let words: Vec<&str> =
        end.chips.iter().map(|chip| chip.words.as_str()).chain(end.remark.as_deref()).collect();
    if writes.is_empty() && !reading.preference(get).contains(&reply.node) {
        return checked.expect("no copy", words == ["no copy"] && end.chips.is_empty(), detail);
    }
    let is_shown =
        |(words, write): (&&str, &&Op)| value(write).map_or(*words == "deleted", |it| shows(words, it));
    let has_values = match writes.len() {
        0 => words == ["nothing"],
        _ if words.len() == writes.len() => words.iter().zip(&writes).all(is_shown),
        many => many > 1 && words == [format!("{many} siblings")],
    };
    checked.expect("a reply", has_values, detail);

    if let Some(is_late) = is_late(get, reply, arrived) {
        let case = if is_late { "a late reply" } else { "a reply in time" };
        checked.expect(case, end.chips.iter().all(|chip| chip.is_pale == is_late), detail);
    }
    let others = || arrived.iter().flat_map(|other| reading.writers(Some(other.versions)));
    if has_exact_clocks(reading)
        && !writes.is_empty()
        && writes.iter().all(|own| others().any(|other| reading.beats(other, own)))
    {
        checked.expect("a stale reply", end.chips.iter().all(|chip| chip.is_dashed), detail);
    }
    match end.decider.as_deref().map(|decider| (decider, decider.strip_prefix("@ "))) {
        Some((_, Some(shown))) => {
            let (shown, own) = (shown_timestamp(shown).unwrap_or(i64::MAX), reading.timestamp(writes[0]));
            let cut_off = if own < 0 { own + 1..shown.saturating_add(1) } else { shown..own };
            let is_exact_enough = |other: &Op| !cut_off.contains(&reading.timestamp(other));
            let is_true =
                reading.last_write_wins() && shown.abs() <= own.abs() && others().all(is_exact_enough);
            checked.expect("a timestamp", is_true, detail);
        }
        Some((shown, None)) => checked.expect("a clock", shown == clock(reading, reply.versions), detail),
        None => {}
    }
}

/// Whether a reply came after all those of the answer, or after the get had failed. `None` where the get's end does not tell.
fn is_late(get: &Op, reply: &Reply<'_>, arrived: &[Reply<'_>]) -> Option<bool> {
    let end = get.end.as_ref()?;
    if end.outcome != OpOutcome::Ok {
        return (reply.arrival > end.position).then_some(true);
    }
    let is_earlier =
        |node: &NodeId| arrived.iter().any(|other| other.node == *node && other.arrival < reply.arrival);
    Some(end.replies.iter().all(is_earlier))
}

fn clock(reading: &Reading<'_>, versions: &Siblings) -> String {
    let entries = versions.clock().iter().map(|dot| {
        format!("{}{}:{}", reading.run.labels().get(dot.actor.node), primes(dot.actor), dot.counter)
    });
    format!("[{}]", entries.collect::<Vec<_>>().join(", "))
}

fn has_exact_clocks(reading: &Reading<'_>) -> bool {
    reading.now.config.versions != ringside_core::Versions::Plain && reading.now.config.clock_limit == 0
}
