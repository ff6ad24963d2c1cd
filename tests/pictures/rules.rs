//! The kinds of sentence that state a fact or a cause, and what makes each true.

use ringside_core::{Key, Kind, Message, NodeId, Note};
use ringside_sim::{Act, Op, OpOutcome};

use super::reading::{Reading, replies, shown_timestamp, succeeded, value};
use super::ring::siblings::true_reason;
use super::statement::{Rule, Subject, lists, parts};

pub(crate) const RULES: [&[Rule]; 6] = [ANSWERS, CAUSES, PATHS, HOLDINGS, COMPARISONS, MECHANISMS];

const MECHANISMS: &[Rule] = &[
    ("The key {} lives on {}.", |s, said| s.are(said[1], &s.reading.replicas(s.key?))),
    ("{} asks the coordinator, {}: it is a replica", |s, said| {
        Some(s.reading.preference(s.op?).contains(&s.node(said[1])?))
    }),
    ("{} forwards to {}: a replica coordinates a write", |s, said| {
        Some(s.reading.preference(s.op?).contains(&s.node(said[1])?))
    }),
    ("{} told {}.", |s, said| {
        let (from, to) = (s.node(said[0])?, s.node(said[1])?);
        Some(s.reading.run.trace().messages().iter().any(|sent| {
            let has_arrived =
                sent.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= s.reading.now.position);
            has_arrived
                && (sent.envelope.from, sent.envelope.to, sent.envelope.message.kind())
                    == (from, to, Kind::Gossip)
        }))
    }),
    ("{} to {}: write ({}, timestamp {}, hint for {}), arrived after {}", |s, said| {
        let (from, to, owner) = (s.node(said[0])?, s.node(said[1])?, s.node(said[4])?);
        let shown = shown_timestamp(said[3])?;
        let is_stamped = |write: &&Op| s.reading.timestamp(write).abs_diff(shown) < 1_000;
        Some(s.reading.run.trace().messages().iter().any(|sent| {
            let Message::Write { versions, hint_for, .. } = &sent.envelope.message else { return false };
            (sent.envelope.from, sent.envelope.to, *hint_for) == (from, to, Some(owner))
                && sent
                    .fate
                    .is_some_and(|fate| fate.lost.is_none() && fate.position <= s.reading.now.position)
                && s.reading.writers(Some(versions)).iter().any(is_stamped)
        }))
    }),
    ("Each is ahead somewhere: keep both.", |s, _| {
        let (order, writes) = (s.reading.run.write_order(), s.reading.writes(s.key?));
        let are_concurrent = |one: &Op, other: &Op| {
            one.request != other.request && !order.supersedes(one, other) && !order.supersedes(other, one)
        };
        Some(writes.iter().any(|one| writes.iter().any(|other| are_concurrent(one, other))))
    }),
];

const ANSWERS: &[Rule] = &[
    ("The put succeeded.", |s, _| Some(succeeded(s.op?, s.reading.now.position))),
    ("The {} timed out.", |s, _| Some(s.op?.end.as_ref()?.outcome == OpOutcome::Unknown)),
    ("The {} failed.", |s, _| Some(s.op?.end.as_ref()?.outcome == OpOutcome::Failed)),
    ("{}, which meets {}.", |s, said| s.are(said[0].rsplit_once(' ')?.0, &replies(s.op?))),
    ("Only {} of {} arrived.", |s, said| Some(said[0].parse() == Ok(replies(s.op?).len()))),
    ("0 of {} arrived.", |s, _| Some(replies(s.op?).is_empty())),
    ("Only {} of {} counted.", |s, said| Some(said[0].parse() == Ok(replies(s.op?).len()))),
    ("Only {} of {}, too few from {}.", |s, said| {
        let (setup, replies) = (s.reading.run.setup(), replies(s.op?));
        let there =
            |nodes: &[NodeId], name| nodes.iter().filter(|node| setup.centre(**node) == Some(name)).count();
        let replicas = s.reading.preference(s.op?);
        let is_short = |name| there(&replies, name) < there(&replicas, name) / 2 + 1;
        Some(
            said[0].parse() == Ok(replies.len())
                && said[2].split(" and ").flat_map(|names| names.split(", ")).all(is_short),
        )
    }),
    ("It was sent only to {}, which is down.", |s, said| {
        Some(s.op?.via == s.node(said[0])? && s.op?.coordinator.is_none())
    }),
    ("Stale read: the get returned {}.", |s, said| {
        Some(
            lists(said[0], &s.reading.returned(s.op?))
                && !s.reading.missed(s.op?).is_empty()
                && !is_as_expected(s.reading, s.op?),
        )
    }),
    ("The get returned {}, as expected, but missed the tombstone.", |s, said| {
        Some(
            lists(said[0], &s.reading.returned(s.op?))
                && !s.reading.missed(s.op?).is_empty()
                && is_as_expected(s.reading, s.op?),
        )
    }),
    ("The get returned {}, which is older than the last read.", |s, said| {
        let (get, reading) = (s.op?, s.reading);
        let is_earlier =
            |op: &&Op| op.key == get.key && !op.kind.is_write() && succeeded(op, get.start_at - 1);
        let previous = reading.returned(reading.run.trace().ops().iter().rfind(is_earlier)?);
        Some(
            lists(said[0], &reading.returned(get))
                && previous.iter().any(|write| !reading.returned(get).contains(write)),
        )
    }),
    ("The get returned {}.", |s, said| {
        Some(lists(said[0], &s.reading.returned(s.op?)) && s.reading.missed(s.op?).is_empty())
    }),
    ("{}, so that is kept too.", |s, said| Some(true_reason(s.reading, s.key?, said[0]).is_some())),
    ("{}, so both are kept.", |s, said| Some(true_reason(s.reading, s.key?, said[0]).is_some())),
    ("It reached {} too.", |s, said| {
        let (put, run) = (s.op?, s.reading.run);
        let has_it = |at, node| {
            Reading::at(run, at)
                .kept(node, &put.key)
                .iter()
                .any(|kept| *kept == put || s.reading.supersedes(kept, put))
        };
        s.all(said[0], |node| s.reading.delivery(put, Kind::Write, node).is_some_and(|at| has_it(at, node)))
    }),
    ("It has not reached {} yet.", |s, said| {
        s.all(said[0], |node| s.op.is_some_and(|put| s.reading.delivery(put, Kind::Write, node).is_none()))
    }),
    ("It has not reached {}.", |s, said| {
        s.all(said[0], |node| s.op.is_some_and(|put| s.reading.delivery(put, Kind::Write, node).is_none()))
    }),
    ("{} missed it.", |s, said| {
        s.all(said[0], |node| s.op.is_some_and(|put| s.reading.delivery(put, Kind::Write, node).is_none()))
    }),
    ("{} stores it as a hint for {}.", |s, said| {
        let (put, holder, owner) = (s.op?, s.node(said[0])?, s.node(said[1])?);
        let (_, since) = put.hinted.iter().find(|(hint, _)| (hint.holder, hint.owner) == (holder, owner))?;
        Some(Reading::at(s.reading.run, *since).kept(holder, &put.key).contains(&put))
    }),
    ("{} discarded {}: its timestamp, {}, is older than that of {}, {}.", |s, said| {
        let (put, winner) = (s.op?, s.write(said[3])?);
        let is_stamped = |shown: &str, write| {
            shown_timestamp(shown).is_some_and(|shown| s.reading.timestamp(write).abs_diff(shown) < 1_000)
        };
        let stamps = said[2] != said[4]
            && is_stamped(said[2], put)
            && (value(winner).is_none() || is_stamped(said[4], winner));
        Some(stamps && discarded(s, said[0], put)?)
    }),
    ("{} discarded {}: its timestamp, {}, loses a tie.", |s, said| {
        let put = s.op?;
        let wins_tie = |other: &&Op| {
            s.reading.timestamp(other) == s.reading.timestamp(put) && s.reading.outranks(other, put)
        };
        Some(s.reading.writes(&put.key).iter().any(wins_tie) && discarded(s, said[0], put)?)
    }),
    ("{} discarded {}: its timestamp, {}, is not the latest.", |s, said| discarded(s, said[0], s.op?)),
];

const CAUSES: &[Rule] = &[
    ("Fresh read: the quorums overlap at {}.", |s, said| {
        let (get, writes) = (s.op?, s.reading.writes(s.key?));
        let is_shared =
            |node| replies(get).contains(&node) && writes.iter().any(|write| replies(write).contains(&node));
        Some(s.reading.missed(get).is_empty() && s.all(said[0], is_shared)?)
    }),
    ("Fresh read{}", |s, _| Some(s.reading.missed(s.op?).is_empty())),
    ("Stale read: the quorums did not overlap.", |s, _| {
        stale(s, |write, get| {
            replies(write).iter().all(|node| !replies(get).contains(node)) && s.reading.is_sent(write)
        })
    }),
    ("Stale read: a fallback took the write.", |s, _| {
        stale(s, |write, _| !s.reading.fallbacks(write).is_empty())
    }),
    ("Stale read: only a hint acked the write.", |s, _| {
        stale(s, |write, _| s.reading.fallbacks(write) == replies(write))
    }),
    ("Stale read: no node acked the write.", |s, _| {
        stale(s, |write, _| replies(write).is_empty() && write.hinted.is_empty() && write.sent.is_empty())
    }),
    ("Stale read: {} acked before it had its range.", |s, said| {
        let node = s.node(said[0])?;
        stale(s, |write, _| replies(write).contains(&node) && !s.reading.preference(write).contains(&node))
    }),
    ("Stale read: a fallback answered the get.", |s, _| {
        stale(s, |_, get| !s.reading.fallbacks(get).is_empty())
    }),
    ("Stale read: the replicas had changed.", |s, _| {
        stale(s, |write, get| s.reading.preference(write) != s.reading.preference(get))
    }),
    ("Stale read: {} acked the write, then lost its disk.", |s, said| {
        let node = s.node(said[0])?;
        stale(s, |write, get| {
            let mut between =
                s.reading.events().filter(|(at, _)| succeeded(write, *at) && *at < get.start_at);
            replies(get).contains(&node)
                && between.any(|(_, event)| matches!(event.act(), Some(&Act::Wipe(wiped)) if wiped == node))
        })
    }),
    ("Stale read: {} has a later timestamp.", |s, said| {
        let winners: Vec<&Op> = s
            .reading
            .writes(s.key?)
            .into_iter()
            .filter(|write| value(write) == s.write(said[0]).and_then(value))
            .collect();
        stale(s, |write, _| {
            winners.iter().any(|winner| s.reading.timestamp(winner) > s.reading.timestamp(write))
        })
    }),
    ("Stale read{}", |s, _| stale(s, |_, _| true)),
    // With all its caveats, this is one statement.
    ("The read is fresh: {}", |s, said| {
        let is_fault = |act: &Act| !matches!(act, Act::Operation(_) | Act::Skew { .. });
        let has_faults =
            s.reading.events().any(|(_, event)| matches!(event.act(), Some(act) if is_fault(act)));
        let gets = s
            .reading
            .run
            .trace()
            .requests()
            .iter()
            .filter(|op| !op.kind.is_write() && succeeded(op, s.reading.now.position));
        let is_contradicted = !has_faults && gets.into_iter().any(|get| !s.reading.missed(get).is_empty());
        Some(!is_contradicted || said[0].contains("a clock is wrong") || said[0].contains("the story uses"))
    }),
];

const PATHS: &[Rule] = &[
    ("Preference list: {}", |s, said| s.are(said[0].trim_end_matches('.'), &s.reading.preference(s.op?))),
    ("{} writes, and sends it to {}", |s, said| {
        let (coordinator, since) = s.op?.coordinator?;
        let has_it = Reading::at(s.reading.run, since).kept(coordinator, &s.op?.key).contains(&s.op?);
        Some(has_it && s.reading.is_sent(s.op?) && sends(s, said[0], said[1])?)
    }),
    ("{} keeps {} instead, and sends that to {}", |s, said| {
        Some(!s.reading.is_sent(s.op?) && sends(s, said[0], said[2])?)
    }),
    ("{} sends it to {}", |s, said| Some(s.reading.is_sent(s.op?) && sends(s, said[0], said[1])?)),
    ("{} reads, and asks {}", |s, said| sends(s, said[0], said[1])),
    ("{} asks the replicas {}", |s, said| {
        let replicas = s.reading.preference(s.op?);
        let own = Some(s.node(said[0])?).filter(|node| replicas.contains(node));
        Some(
            s.are(said[1], &replicas)?
                && s.are(said[1], &[s.reading.fan_out(s.op?), Vec::from_iter(own)].concat())?,
        )
    }),
];

const HOLDINGS: &[Rule] = &[
    ("No node holds a value for it.", |s, _| {
        let key = s.key?;
        Some(s.reading.run.setup().nodes().all(|node| s.reading.kept(node, key).is_empty()))
    }),
    ("Replicas of {}: {}.", |s, said| s.are(said[1], &s.reading.replicas(&Key::new(said[0])))),
    ("{} is at {}, on {}.", |s, said| {
        let (key, reading) = (Key::new(said[0]), s.reading);
        let is_illustration = reading.run.file().data().is_empty() && reading.writes(&key).is_empty();
        s.all(said[2], |node| {
            if is_illustration {
                reading.replicas(&key).contains(&node)
            } else {
                let is_stored = reading.run.setup().nodes().any(|other| {
                    reading.counts(other, &key)
                        && reading.stored(other, &key).iter().any(|write| value(write).is_some())
                });
                !if is_stored { reading.stored(node, &key) } else { reading.kept(node, &key) }.is_empty()
            }
        })
    }),
    ("{} is at {}, lost.", |s, _| Some(s.reading.reported_lost().is_some())),
    ("{} moves to {}.", |s, said| {
        let key = Key::new(said[0]);
        let (begun, _) = s
            .reading
            .events()
            .find(|(_, event)| event.notes.iter().any(|note| matches!(note, Note::ChangeBegun { .. })))?;
        let (then, last) =
            (Reading::at(s.reading.run, begun), Reading::at(s.reading.run, s.reading.run.len()));
        let stays = |node: &NodeId| {
            then.now.nodes[node.index()].runs()
                || then.now.plan.next_ring().is_some_and(|ring| ring.members().contains(node))
        };
        let is_stored = then.run.setup().nodes().filter(stays).any(|node| !then.kept(node, &key).is_empty());
        let is_illustration = last.run.file().data().is_empty() && last.writes(&key).is_empty();
        Some((is_stored || is_illustration) && s.all(said[1], |node| !then.replicas(&key).contains(&node))?)
    }),
    ("{} holds {} key{}", |s, said| {
        let node = s.node(said[0])?;
        let newer =
            parts("{}, and {} newer key{}", said[2]).map_or(Ok(0), |rest| rest[1].parse::<usize>()).ok()?;
        Some(said[1].parse::<usize>().ok()? + newer == s.reading.now.nodes[node.index()].store.len())
    }),
    ("{} holds {}.", holds),
    ("At {}: {}, timestamp {}.", |s, said| {
        let (shown, of_get) =
            said[2].strip_suffix(", own copy").map_or((said[2], false), |shown| (shown, true));
        let node = s.node(said[0])?;
        let is_there = |write: &Op| {
            let coordinated =
                s.reading.run.trace().ops().iter().filter(|op| op.coordinator.is_some_and(|it| it.0 == node));
            let mut here =
                coordinated.flat_map(|op| if of_get { s.reading.writers(op.own.as_ref()) } else { vec![op] });
            here.any(|it| it == write)
        };
        Some(stamped(s, said[1], shown).into_iter().any(is_there))
    }),
    ("{} keeps {} for {}, @ {}.", |s, said| {
        let (holder, key) = (s.node(said[0])?, s.key?);
        Some(stamped(s, said[1], said[3]).iter().any(|write| s.reading.kept(holder, key).contains(write)))
    }),
    ("{} ({}), by {}: {}; {}.", version),
    ("{} considers {} {}, phi {}", |s, said| {
        let (now, member) = (&s.reading.now, s.node(said[1])?);
        let belief =
            now.nodes[s.node(said[0])?.index()].beliefs(now.at).find(|belief| belief.member == member);
        Some(belief.is_none_or(|belief| belief.up == (said[2] == "up")))
    }),
    ("The tree of {} covers {} shared key{}", |s, said| {
        let keys: std::collections::BTreeSet<&Key> =
            s.reading.run.trace().ops().iter().map(|op| &op.key).collect();
        Some(s.node(said[0]).is_some() && said[1].parse::<usize>().ok()? <= keys.len())
    }),
];

const COMPARISONS: &[Rule] =
    &[
        ("The same answers to these steps{}", |s, _| Some(pairs(s)?.iter().all(|pair| pair[0] == pair[1]))),
        ("No difference for clients{}", |s, _| Some(pairs(s)?.iter().all(|pair| pair[0] == pair[1]))),
        ("With {}, the get returns {}; with {}, it returns {}.", |s, said| {
            let [left, right] = [said[1], said[3]]
                .map(|said| said.split(", which").next().and_then(|said| said.split(", but").next()));
            let other = s.other?.run.trace().op_named(&s.op?.id)?;
            Some(
                said[1] != said[3]
                    && lists(left?, &s.reading.returned(s.op?))
                    && lists(right?, &s.other?.returned(other)),
            )
        }),
        ("CAP: {}", |s, _| {
            let (op, then) = (s.op?, Reading::at(s.reading.run, s.op?.start_at));
            Some(then.replicas(&op.key).iter().any(|node| {
                then.now.nodes[node.index()].runs() && then.now.side(*node) != then.now.side(op.via)
            }))
        }),
    ];

/// Whether a get's values would be the same if it had missed nothing.
fn is_as_expected(reading: &Reading<'_>, get: &Op) -> bool {
    let (missed, returned) = (reading.missed(get), reading.returned(get));
    let survives = |write: &&&Op| {
        !missed.iter().any(|later| {
            reading.supersedes(later, write) || reading.outranks(later, write) && returned.contains(write)
        })
    };
    let expected = returned.iter().chain(&missed).filter(survives).filter_map(|write| value(write));
    expected.eq(returned.iter().filter_map(|write| value(write)))
}

/// Whether the get missed a write for which a cause holds.
fn stale(s: &Subject<'_>, cause: impl Fn(&Op, &Op) -> bool) -> Option<bool> {
    let get = s.op?;
    Some(s.reading.missed(get).iter().any(|write| cause(write, get)))
}

fn sends(s: &Subject<'_>, coordinator: &str, receivers: &str) -> Option<bool> {
    Some(
        s.op?.coordinator?.0 == s.node(coordinator)?
            && s.are(receivers.trim_end_matches('.'), &s.reading.fan_out(s.op?))?,
    )
}

/// Whether each of these nodes held a write with a later timestamp right after the put had reached it.
fn discarded(s: &Subject<'_>, nodes: &str, put: &Op) -> Option<bool> {
    let (coordinator, since) = put.coordinator?;
    s.all(nodes.trim_start_matches("But "), |node| {
        let reached =
            if node == coordinator { Some(since) } else { s.reading.delivery(put, Kind::Write, node) };
        reached.is_some_and(|at| {
            let then = Reading::at(s.reading.run, at);
            // A fallback remembers the writes that it has coordinated, even once their hints are delivered.
            !then.stored(node, &put.key).contains(&put)
                && then.writes(&put.key).iter().any(|other| then.outranks(other, put))
        })
    })
}

/// Whether a write's timestamp is the one that is shown, apart from digits that are cut off.
fn has_timestamp(reading: &Reading<'_>, write: &Op, shown: &str) -> bool {
    shown_timestamp(shown).is_some_and(|shown| {
        // From a minute on, a timestamp may stop at its minutes or seconds.
        let (length, exact) = (shown.unsigned_abs(), reading.timestamp(write));
        let is_last = |unit: &u64| length >= 60_000_000 && length.is_multiple_of(*unit);
        let unit = [60_000_000, 1_000_000].into_iter().find(is_last).unwrap_or(1_000);
        (length..length + unit).contains(&exact.unsigned_abs()) && shown.signum() * exact.signum() >= 0
    })
}

/// The writes that are shown as this value, or as `deleted`, and with this timestamp.
fn stamped<'a>(s: &Subject<'a>, value: &str, timestamp: &str) -> Vec<&'a Op> {
    let mut writes = s.writes(if value == "deleted" { "the delete" } else { value });
    writes.retain(|write| has_timestamp(s.reading, write, timestamp));
    writes
}

/// `B holds milk, @ 5 ms, stale.`
fn holds(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    let (reading, key) = (s.reading, s.key?);
    let (own, mut values, mut lags) = (reading.stored(s.node(said[0])?, key), said[1], false);
    for remark in [", stale", ", without a sibling", ", older timestamp", ", lost the tie"] {
        (values, lags) = values.strip_suffix(remark).map_or((values, lags), |rest| (rest, true));
    }
    let (values, stamp) =
        values.split_once(", @ ").map_or((values, None), |(values, stamp)| (values, Some(stamp)));
    let is_stamped = |stamp| has_timestamp(reading, own[0], stamp);
    let nodes = reading.run.setup().nodes().filter(|node| reading.counts(*node, key));
    let is_news = |write: &Op| own.iter().all(|held| *held != write && !reading.beats(held, write));
    let lacks = nodes.flat_map(|node| reading.kept(node, key)).any(is_news);
    let is_right = !reading.counts(s.node(said[0])?, key) || lags == lacks;
    Some(
        lists(values, &own)
            && is_right
            && stamp.map_or(!reading.last_write_wins() || own.is_empty(), is_stamped),
    )
}

/// `milk (A:1), by op1, after B:1: current; at A and B.`
fn version(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    let (reading, key, id) = (s.reading, s.key?, said[2].split(',').next()?);
    let writes = reading.writes(key);
    let write = *writes.iter().find(|write| write.id == id)?;
    let nodes = || reading.run.setup().nodes().filter(|node| reading.counts(*node, key));
    let kept: Vec<&Op> = nodes().flat_map(|node| reading.kept(node, key)).collect();
    let is_current = kept.contains(&write) && !kept.iter().any(|other| reading.beats(other, write));
    let fate = match said[3].split(',').next()? {
        "current" => is_current,
        "superseded" => !is_current && writes.iter().any(|later| reading.supersedes(later, write)),
        "lost" => !is_current && succeeded(write, reading.now.position) && reading.reported_lost().is_some(),
        "discarded" => !is_current && writes.iter().any(|other| reading.outranks(other, write)),
        "collected" => !reading.collectors(write).is_empty(),
        "gone" => !kept.contains(&write),
        _ => false,
    };
    let holders: Vec<NodeId> = nodes().filter(|node| reading.stored(*node, key).contains(&write)).collect();
    let place = said[4]
        .split(", a hint")
        .next()?
        .strip_prefix("at ")
        .map_or(Some(holders.is_empty()), |nodes| s.are(nodes, &holders))?;
    let is_reported = !write.is_preloaded() && reading.reported_lost().is_some_and(|lost| lost == id);
    let says_lost = said[3].starts_with("lost") || said[3].ends_with("had been lost");
    Some(lists(said[0], &[write]) && fate && place && (says_lost || !is_reported))
}

/// The outcome of a request, and the values of a get.
type Answer = (OpOutcome, Vec<String>);

/// The answers to each request on both sides.
fn pairs(s: &Subject<'_>) -> Option<Vec<[Answer; 2]>> {
    let answer = |op: &Op| {
        let end = op.end.as_ref()?;
        let found = end.returned.iter().filter(|_| !op.kind.is_write()).flat_map(|found| found.values());
        let mut values: Vec<String> = found.map(|value| value.as_str().to_owned()).collect();
        values.sort();
        Some((end.outcome, values))
    };
    let both = |op: &Op| Some([answer(op)?, answer(s.other?.run.trace().op_named(&op.id)?)?]);
    s.reading.run.trace().requests().iter().map(both).collect()
}
