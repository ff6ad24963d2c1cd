//! Every stop of every essential lesson, and the last one under the reader's choices: true and legible, without a list of known faults.

use ringside_core::{Key, NodeId, ReadRepair, Span, Time};
use ringside_player::{Intent, Seek, Session, Tuning};
use ringside_scene::{Movable, Scene, Selection, StageView};
use ringside_sim::scenario::builtins;
use ringside_sim::tuning::Pick;
use ringside_sim::{Act, Event, ScenarioFile};

use super::Findings;
use super::dice::Dice;
use super::reading::Reading;
use super::statement::{Rule, Subject};

/// The positions that are drawn for keys and nodes, in each lesson.
const DRAGS: usize = 120;

/// Sentences that only a lesson's stop or a reader's choice leads to.
pub(super) const RULES: &[Rule] = &[
    ("hash({}) = {}.", |s, said| {
        let ring = s.reading.run.ring();
        let whole = ring.options().to_whole(ring.position(&Key::new(said[0])));
        Some(said[1].split('.').next()?.parse() == Ok(whole / ring.options().unit()))
    }),
    ("Read repair is off, which leaves {} stale.", |s, said| {
        let (get, reading) = (s.op?, s.reading);
        let returned = reading.returned(get);
        let is_stale = |node| reading.stored(node, &get.key).iter().all(|write| !returned.contains(write));
        Some(reading.now.config.read_repair == ReadRepair::Off && s.all(said[0], is_stale)?)
    }),
    ("The news reached the last of them in round {}.", |s, said| {
        let run = s.reading.run;
        let is_join = |(_, event): &(u64, &Event)| matches!(event.act(), Some(Act::Join(_)));
        let (_, join) = run.trace().acts().find(is_join)?;
        let joiner = *join.act()?.nodes().first()?;
        let all_know = |rounds: u64| {
            let at = join.at + Span::from_micros(run.setup().config.gossip?.as_micros() * rounds);
            Some(
                run.snapshot(run.position_at(at)).nodes.iter().all(|node| node.members.get(joiner).is_some()),
            )
        };
        let rounds: u64 = said[0].parse().ok()?;
        Some(all_know(rounds)? && !all_know(rounds - 1)?)
    }),
    ("Of {} nodes, the busiest is {} % busy.", |s, said| {
        let (run, now) = (s.reading.run, &s.reading.now);
        let end = Time::ZERO + Span::from_secs(now.at.as_micros() / 1_000_000);
        let is_in_last_second = |position: u64| {
            let at = run.trace().time_of(position);
            at < end && end.since(at) <= Span::from_secs(1)
        };
        // With one copy of each key, a node works once for each get that it answers.
        let answered = |node: NodeId| {
            let ends = run.trace().requests().iter().filter_map(|op| op.end_by(now.position));
            ends.filter(|end| end.replies.contains(&node) && is_in_last_second(end.position)).count()
        };
        let most = run.setup().founding().map(answered).max()?;
        // An answer may leave a few milliseconds after its work, and so in the next second.
        let is_near = said[1].parse::<usize>().ok()?.abs_diff(most * 100 / 50) <= 4;
        Some(is_near && said[0].parse() == Ok(run.setup().founding().count()))
    }),
    ("The answer came after the repair of {}.", |s, said| {
        let get = s.op?;
        let answered = Reading::at(s.reading.run, get.end.as_ref()?.position);
        let returned = answered.returned(get);
        s.all(said[0], |node| returned.iter().all(|write| answered.stored(node, &get.key).contains(write)))
    }),
];

/// Each built-in lesson that ends with something to try.
fn lessons() -> Vec<(&'static str, Session)> {
    let files = builtins().map(|(name, text)| (name, ScenarioFile::parse(text).expect("it is valid")));
    let tuned = files.filter(|(_, file)| !file.lesson_tune().is_empty());
    tuned.map(|(name, file)| (name, Session::open(file, Vec::new()))).collect()
}

/// All combinations of settings, all sets of nodes that crash, and a sample of positions.
fn choices(tuning: &Tuning) -> Vec<Vec<Pick>> {
    let mut all: Vec<Vec<Pick>> = vec![Vec::new()];
    for control in tuning.controls() {
        let with_each = |picks: &Vec<Pick>| {
            let values =
                control.choices.iter().map(|(value, _)| Pick::Setting(control.tunable, value.clone()));
            values.map(|pick| [&picks[..], &[pick]].concat()).collect::<Vec<_>>()
        };
        all = all.iter().flat_map(with_each).collect();
    }
    for count in tuning.counts() {
        all.extend(count.values.iter().map(|value| vec![(count.pick)(*value)]));
    }
    let file = tuning.tuner().original().run().file();
    if tuning.down().is_some() {
        let set = |bits: u32| file.setup().nodes().filter(|node: &NodeId| bits >> node.0 & 1 == 1).collect();
        all.extend((0..1 << file.setup().names.len()).map(|bits| vec![Pick::Down(set(bits))]));
    }
    let movable: Vec<Movable> = tuning.movable().into_iter().map(|(what, _)| what).collect();
    let positions: Vec<u64> = (0..file.ring_options().size().unwrap_or(0)).collect();
    let mut dice = Dice::new(1);
    for round in (0..DRAGS).filter(|_| !movable.is_empty()) {
        // Every other drag is of what the story is about: its last node, or the key that it writes.
        let written =
            tuning.tuner().original().run().trace().requests().last().map(|op| Movable::Key(op.key.clone()));
        let own = written.filter(|key| movable.contains(key)).or_else(|| movable.last().cloned());
        let other = movable[dice.below(movable.len())].clone();
        let position = dice.pick(&positions);
        let pick = match own.filter(|_| round % 2 == 0).unwrap_or(other) {
            Movable::Key(key) => Pick::Key(key, position),
            Movable::Node(node) => Pick::Token(node, position),
        };
        // No two nodes share a position.
        if tuning.tuner().with(tuning.choices(), [pick.clone()]).is_ok() {
            all.push(vec![pick]);
        }
    }
    all
}

/// Whether a sentence begins with the node A, which reads as an article. What follows a real article is a noun of this list.
fn begins_with_node_a(caption: &str) -> bool {
    const NOUNS: [&str; 9] = ["hash", "key", "new", "put", "get", "node", "*CP*", "replica", "and"];
    let plain = caption.replace("**", "");
    let mut after_a = plain.split(". ").filter_map(|sentence| sentence.strip_prefix("A ")?.split(' ').next());
    after_a.any(|word| !NOUNS.contains(&word))
}

impl Findings {
    fn lesson(&mut self, session: &Session, name: &str) {
        let selection = &session.selection(&Selection::default());
        let shown = session.staged_view(selection);
        name.clone_into(&mut self.place);
        let caption = session.lesson_caption().unwrap_or_else(|| session.caption(selection).whole());
        self.untrue
            .extend(begins_with_node_a(&caption).then(|| format!("{caption:?} begins with A; {name}")));
        let is_compared = session.pair(|pair| {
            let [left, right] = pair.scenes().each_ref().map(Scene::view);
            let [one, other] = [left, right].map(|view| Reading::at(view.recording, view.position));
            let subject = Subject { reading: &one, op: left.op(), key: left.key(), other: Some(&other) };
            self.sentences(&pair.caption(StageView::RING).whole(), &subject);
            self.layouts(left.recording, name, |room| pair.marks(shown, room));
        });
        if is_compared.is_some() {
            return;
        }
        session.scene(selection, |scene| {
            let view = scene.view();
            let reading = Reading::at(view.recording, view.position);
            let subject = Subject { reading: &reading, op: view.op(), key: view.key(), other: None };
            // The general checks expect one request with its replicas and verdicts. Traffic has none, and an open question hides them.
            let is_usual = !(selection.quiz || selection.asked || shown.has_timeline(scene));
            if is_usual {
                self.statements(scene, &reading);
            } else {
                shown.describe(scene).iter().for_each(|line| self.check(line, &subject));
            }
            let caption = shown.caption(scene);
            if caption != scene.caption() || shown.has_timeline(scene) {
                self.sentences(&caption.whole(), &subject);
            }
            let draw = |room| shown.draw(scene, room).unwrap_or_else(|why| panic!("{name}: {why}")).0;
            self.layouts(view.recording, name, draw);
        });
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_stop_of_every_lesson_is_true_and_legible_under_every_choice() {
    let mut findings = Findings::default();
    let lessons = lessons();
    assert_eq!(lessons.len(), 13);
    for (name, mut session) in lessons {
        for stop in 0..session.lesson().unwrap().stops.len() {
            session.handle(Seek::Stop(stop)).unwrap();
            findings.lesson(&session, &format!("{name}, stop {}", stop + 1));
            if session.stop_here().is_some_and(|stop| stop.question.is_some() || stop.task.is_some()) {
                session.handle(Intent::NextInLesson).unwrap();
                findings.lesson(&session, &format!("{name}, stop {}, answered", stop + 1));
            }
        }
        for picks in choices(session.tuning().expect(name)) {
            session.handle(Intent::ResetChoices).unwrap();
            session
                .handle(Intent::Choose(picks.clone()))
                .unwrap_or_else(|why| panic!("{name}, {picks:?}: {why}"));
            findings.lesson(&session, &format!("{name}, {picks:?}"));
        }
    }
    for (kind, count) in &findings.unchecked {
        println!("unchecked: {count:6} × {kind}");
    }
    let illegible = findings.illegible.iter().map(super::Illegible::report);
    let faults: Vec<String> = findings.untrue.iter().cloned().chain(illegible).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    let unused: Vec<_> =
        RULES.iter().map(|rule| rule.0).filter(|pattern| !findings.checked.contains_key(pattern)).collect();
    assert!(unused.is_empty(), "no lesson has these sentences; has their wording changed? {unused:?}");
}

/// A lesson of the course opens past its `about`, and the playground beside it has sloppy quorums, where the same steps end differently.
#[test]
fn the_lessons_on_acks_and_overlap_say_that_their_quorums_are_strict() {
    let mut saying = Vec::new();
    for (name, mut session) in lessons() {
        for stop in 0..session.lesson().unwrap().stops.len() {
            session.handle(Seek::Stop(stop)).unwrap();
            saying.extend(session.lesson_caption().filter(|it| it.contains("*strict*")).map(|_| name));
        }
    }
    assert!(saying.contains(&"write-path") && saying.contains(&"quorum-overlap"), "{saying:?}");
}
