//! Random actions under traffic: none is lost or skips ahead, the shared link has the same counts, and the trace shows each cause
//! that a caption names.

use super::{add_node, caption, choose, fresh, play, send};
use crate::for_any;
use proptest::collection::vec;
use proptest::prelude::*;
use ringside_core::{NodeId, Note, Span, Time};
use ringside_player::{Action, Quorum, Session, Setting};
use ringside_sim::share::link::FileLink;
use ringside_sim::{Act, NodeState, Op, OpOutcome, Recording};

fn any_action() -> impl Strategy<Value = Action> {
    let of_node = |action: fn(NodeId) -> Action| (0..5_u32).prop_map(move |node| action(NodeId(node)));
    let slider = (proptest::sample::select(vec![Quorum::N, Quorum::R, Quorum::W]), 1..5_u32);
    let quorum = proptest::sample::select(vec![ringside_core::Quorum::Strict, ringside_core::Quorum::Sloppy]);
    prop_oneof![
        4 => of_node(|node| Action::Act(Act::Crash(node))),
        3 => of_node(|node| Action::Act(Act::Restart(node))),
        1 => of_node(|node| Action::Act(Act::Wipe(node))),
        1 => of_node(|node| Action::Act(Act::Pause(node))),
        1 => of_node(|node| Action::Act(Act::Resume(node))),
        2 => of_node(Action::SlowDown),
        1 => of_node(|node| Action::Act(Act::Repair(node))),
        1 => of_node(Action::Remove),
        3 => Just(add_node()),
        4 => Session::TRAFFIC_RATES.prop_map(Action::Rate),
        2 => (1..3_u32).prop_map(|count| Action::Act(Act::Partition(vec![(0..count).map(NodeId).collect()]))),
        1 => Just(Action::Act(Act::Heal)),
        4 => slider.prop_map(|(which, to)| Action::Set(Setting::Quorum(which, to))),
        2 => quorum.prop_map(choose),
    ]
}

/// Whether the node's menu has this action now.
fn is_offered(session: &Session, action: &Action) -> bool {
    let state = |node: &NodeId| session.snapshot().nodes[node.index()].state;
    if let Action::Act(Act::Restart(node) | Act::Wipe(node)) = action {
        state(node) == NodeState::Down
    } else if let Action::Act(Act::Resume(node)) = action {
        state(node) == NodeState::Paused
    } else if let Action::Act(Act::Crash(node) | Act::Pause(node) | Act::Repair(node))
    | Action::SlowDown(node) = action
    {
        state(node) == NodeState::Up
    } else {
        true
    }
}

/// What the trace has since the last action.
struct Evidence<'a> {
    session: &'a Session,
    since: u64,
}

impl Evidence<'_> {
    fn ended(&self) -> impl Iterator<Item = &Op> {
        let ops = self.session.recording().trace().requests().iter();
        ops.filter(|op| op.start_at > self.since && op.end_by(self.session.position()).is_some())
    }

    fn failed(&self) -> impl Iterator<Item = &Op> {
        self.ended().filter(|op| op.end.as_ref().is_some_and(|end| end.outcome != OpOutcome::Ok))
    }

    fn has_stale_get(&self) -> bool {
        self.ended().any(|op| !op.kind.is_write() && self.session.recording().is_stale(op))
    }

    fn has_missed_other_side(&self) -> bool {
        let (run, now) = (self.session.recording(), self.session.snapshot());
        let at = |op: &Op| op.coordinator.map_or(op.via, |(node, _)| node);
        self.ended().any(|get| {
            run.missed_write(get).is_some_and(|put| now.is_split() && !now.reachable(at(get), at(put)))
        })
    }

    fn has_recent_failure(&self) -> bool {
        self.failed().flat_map(|op| &op.end).any(|end| self.session.time().since(end.at) < Span::from_secs(1))
    }

    fn has_fallback(&self) -> bool {
        let now = self.session.snapshot();
        self.ended().any(|op| {
            op.end.iter().flat_map(|end| &end.replies).any(|node| !now.owners(&op.key).contains(node))
        })
    }

    fn has_key_without_quorum(&self) -> bool {
        let now = self.session.snapshot();
        self.failed().any(|op| {
            let up =
                now.owners(&op.key).into_iter().filter(|node| now.nodes[node.index()].runs()).count() as u32;
            up < now.config.r.max(now.config.w)
        })
    }

    /// The requests a second, by the time between the last two.
    fn rate(&self) -> u64 {
        let ops = self.session.recording().trace().requests().iter();
        let starts: Vec<_> =
            ops.filter(|op| op.start_at <= self.session.position()).map(|op| op.start).collect();
        let gap = starts[starts.len() - 1].since(starts[starts.len() - 2]).as_micros();
        (1_000_000 + gap / 2) / gap
    }

    /// Whether overload has made a request fail that began within the last two seconds.
    fn has_shed_lately(&self) -> bool {
        let run = self.session.recording();
        let ended = run.trace().requests().iter().filter(|op| op.end_by(self.session.position()).is_some());
        let mut recent = ended.filter(|op| self.session.time().since(op.start) <= Span::from_secs(2));
        recent.any(|op| run.trace().overload(run.setup(), op).is_some())
    }

    /// Whether a node has been overloaded within the last five seconds.
    fn has_overloaded_node(&self) -> bool {
        let run = self.session.recording();
        let from = run.position_at(Time::from_micros(self.session.time().as_micros() - 5_000_000));
        run.trace().work_between(from, self.session.position()).iter().any(|work| work.is_overloaded)
    }

    fn has_note(&self, is_wanted: impl Fn(&Note) -> bool) -> bool {
        let events = self
            .session
            .recording()
            .trace()
            .events()
            .range(self.since as usize..self.session.position() as usize);
        events.iter().flat_map(|event| &event.notes).any(is_wanted)
    }

    fn has_stored_for(&self, is_put: bool) -> bool {
        let trace = self.session.recording().trace();
        self.has_note(|note| {
            matches!(note, Note::Stored { request, changed: true, .. } if trace.op(*request).is_some_and(|op| op.kind.is_write() == is_put))
        })
    }

    /// Whether the median request through a slow node takes twice as long as that of the others.
    fn are_only_handled_requests_slow(&self) -> bool {
        let now = self.session.snapshot();
        let is_slow = |node: NodeId| now.nodes[node.index()].slow > 1;
        let median = |is_handled: bool| {
            let of_kind =
                |op: &&Op| (is_slow(op.via) || op.coordinator.is_some_and(|it| is_slow(it.0))) == is_handled;
            let mut all: Vec<Span> = self
                .ended()
                .filter(of_kind)
                .flat_map(|op| op.end.as_ref().map(|end| end.at.since(op.start)))
                .collect();
            all.sort();
            all[all.len() / 2]
        };
        median(true) > median(false).times(2)
    }

    /// The first claim of a caption that the trace does not support.
    fn unsupported(&self, caption: &str) -> Option<&'static str> {
        let now = self.session.snapshot();
        let is_recovery = caption.contains(" mended ");
        let rules: [(&str, &dyn Fn() -> bool); 30] = [
            ("Requests succeed.", &|| self.failed().next().is_none() && !self.has_stale_get()),
            ("requests succeed", &|| !self.has_recent_failure()),
            ("still make a quorum", &|| self.failed().next().is_none() && !self.has_key_without_quorum()),
            ("cannot keep up", &|| self.has_overloaded_node()),
            ("further requests fail", &|| {
                let run = self.session.recording();
                self.failed().any(|op| run.trace().overload(run.setup(), op).is_some())
            }),
            ("too small", &|| self.has_overloaded_node()),
            ("still too few", &|| self.failed().next().is_some() && self.has_overloaded_node()),
            ("barely keep up", &|| self.has_overloaded_node()),
            ("each to", &|| caption.contains(&format!(" {} requests a second", self.rate()))),
            ("cannot reach", &|| self.has_key_without_quorum()),
            (" fail.", &|| {
                // An overload goes on through an action, so its failures may precede that.
                self.failed().next().is_some()
                    || caption.contains("so some requests fail") && self.has_shed_lately()
            }),
            ("Too few nodes", &|| {
                (now.nodes.iter().filter(|node| node.runs() && now.plan.has(node.id)).count() as u32)
                    < now.config.r.max(now.config.w)
            }),
            ("paused node time out", &|| self.failed().any(|op| !now.nodes[op.via.index()].runs())),
            ("failed since", &|| self.failed().next().is_some() != caption.contains("No request")),
            ("other side’s puts", &|| self.has_missed_other_side()),
            ("a split brain", &|| {
                now.is_split() && self.session.recording().split_brain(now.position).keys > 0
            }),
            ("Fallbacks let", &|| self.has_fallback()),
            ("were stale", &|| self.has_stale_get()),
            ("gets time out", &|| {
                self.failed().all(|op| !op.kind.is_write()) && self.failed().next().is_some()
            }),
            ("timed out", &|| self.failed().all(|op| !op.kind.is_write()) && self.failed().next().is_some()),
            ("fallbacks stand in", &|| self.has_fallback()),
            ("makes up its quorums", &|| self.has_fallback() && now.is_split()),
            ("are stale", &|| self.has_stale_get()),
            ("was stale", &|| self.has_stale_get()),
            ("quorum is sloppy", &|| now.config.quorum == ringside_core::Quorum::Sloppy),
            ("are slow.", &|| !caption.contains("go through") || self.are_only_handled_requests_slow()),
            ("ew puts", &|| !is_recovery || self.has_stored_for(true)),
            ("ead repair", &|| !is_recovery || self.has_stored_for(false)),
            ("ints", &|| {
                !is_recovery || self.has_note(|note| matches!(note, Note::HintMerged { changed: true, .. }))
            }),
            (" down.", &|| {
                let lead = caption.split('.').next().unwrap_or_default();
                let mut named =
                    now.nodes.iter().filter(|node| lead.split([' ', ',']).any(|word| word == node.name));
                !lead.ends_with("down") || named.all(|node| node.state == NodeState::Down)
            }),
        ];
        rules.into_iter().find(|(words, holds)| caption.contains(words) && !holds()).map(|(words, _)| words)
    }
}

fn check(cases: u32) {
    let input = (1..1_000_u64, vec((any_action(), 1..45_u64), 1..7));
    for_any(&input, cases, |(seed, moves)| {
        let mut session = fresh(seed);
        send(&mut session, Action::RunTraffic(Session::TRAFFIC));
        play(&mut session, 1_000);
        for (action, tenths) in moves {
            let moment = session.time();
            let before = session.recording().acts().to_vec();
            if !is_offered(&session, &action) || session.handle(action).is_err() {
                continue;
            }
            let acts = session.recording().acts();
            prop_assert!(
                acts.starts_with(&before) && acts[before.len()..].iter().all(|new| new.at == moment)
            );
            prop_assert!(session.time() == moment && session.plays_traffic());
            let since = acts.last().map_or(0, |last| last.after + 1);
            let mut captions = Vec::new();
            for _ in 0..tenths {
                captions.extend(play(&mut session, 100));
                let caption = caption(&session);
                prop_assert_eq!(
                    Evidence { session: &session, since }.unsupported(&caption),
                    None,
                    "{}",
                    caption
                );
            }
            captions.dedup();
            prop_assert!(captions.len() <= 5, "{captions:#?}");
        }
        let FileLink { file, acts, .. } =
            FileLink::parse(&session.bookmark().link.to_text()).expect("it was just written");
        let mut shared = Recording::open(file, acts);
        shared.run_on(session.position());
        let counts = |run: &Recording| run.traffic(session.position()).counts();
        prop_assert_eq!(counts(&shared), counts(session.recording()));
        Ok(())
    });
}

#[test]
fn the_rules_hold_for_a_few_sequences_under_traffic() {
    check(12);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_under_traffic() {
    check(150);
}
