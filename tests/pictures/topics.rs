//! Every stop of every topic, and the last one under the reader's choices: true and legible, without a list of known faults.

use ringside_core::{Key, NodeId, ReadRepair};
use ringside_player::{Intent, Seek, Session, Topic, Tuning};
use ringside_scene::{Movable, Scene, Selection, StageView};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::builtins;
use ringside_sim::tuning::Pick;

use super::Findings;
use super::dice::Dice;
use super::reading::Reading;
use super::statement::{Rule, Subject};

/// The positions that are drawn for keys and nodes, in each topic.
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
    ("The answer came after the repair of {}.", |s, said| {
        let get = s.op?;
        let answered = Reading::at(s.reading.run, get.end.as_ref()?.position);
        let returned = answered.returned(get);
        s.all(said[0], |node| returned.iter().all(|write| answered.stored(node, &get.key).contains(write)))
    }),
];

/// Each built-in lesson that ends with something to try, as a topic at its first stop.
fn topics() -> Vec<(&'static str, Session)> {
    let files = builtins().map(|(name, text)| (name, ScenarioFile::parse(text).expect("it is valid")));
    let open = |(name, file): (&'static str, ScenarioFile)| {
        let mut session = Session::open(ScenarioFile::default(), Vec::new());
        session.handle(Intent::Topic(Some(Topic::new(name, file, 0)))).expect("it is a lesson");
        (name, session)
    };
    files.filter(|(_, file)| !file.lesson_tune().is_empty()).map(open).collect()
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
    all.extend(tuning.vnodes().into_iter().flat_map(|(all, _)| all).map(|vnodes| vec![Pick::Vnodes(vnodes)]));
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
    fn topic(&mut self, session: &Session, name: &str) {
        let selection = &session.selection(&Selection::default());
        let shown = session.staged_view(selection);
        name.clone_into(&mut self.place);
        let caption = session.topic_caption().unwrap_or_else(|| session.caption(selection).whole());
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
            self.statements(scene, &reading);
            let caption = shown.caption(scene);
            if caption != scene.caption() {
                self.sentences(
                    &caption.whole(),
                    &Subject { reading: &reading, op: view.op(), key: view.key(), other: None },
                );
            }
            let draw = |room| shown.draw(scene, room).unwrap_or_else(|why| panic!("{name}: {why}")).0;
            self.layouts(view.recording, name, draw);
        });
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_stop_of_every_topic_is_true_and_legible_under_every_choice() {
    let mut findings = Findings::default();
    let topics = topics();
    assert_eq!(topics.len(), 10);
    for (name, mut session) in topics {
        for stop in 0..session.lesson().unwrap().stops.len() {
            session.handle(Seek::Stop(stop)).unwrap();
            findings.topic(&session, &format!("{name}, stop {}", stop + 1));
        }
        for picks in choices(session.tuning().expect(name)) {
            session.handle(Intent::ResetChoices).unwrap();
            session
                .handle(Intent::Choose(picks.clone()))
                .unwrap_or_else(|why| panic!("{name}, {picks:?}: {why}"));
            findings.topic(&session, &format!("{name}, {picks:?}"));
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
    assert!(unused.is_empty(), "no topic has these sentences; has their wording changed? {unused:?}");
}

/// A topic does not show its `about`, and the playground beside it has sloppy quorums, where the same steps end differently.
#[test]
fn the_topics_on_acks_and_overlap_say_that_their_quorums_are_strict() {
    let mut saying = Vec::new();
    for (name, mut session) in topics() {
        for stop in 0..session.lesson().unwrap().stops.len() {
            session.handle(Seek::Stop(stop)).unwrap();
            saying.extend(session.topic_caption().filter(|it| it.contains("*strict*")).map(|_| name));
        }
    }
    assert!(saying.contains(&"write-path") && saying.contains(&"quorum-overlap"), "{saying:?}");
}
