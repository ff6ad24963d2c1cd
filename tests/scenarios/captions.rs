//! No caption of a lesson contradicts its run. Every step and stop is searched for phrases that state a fact, such as “C has
//! the milk” or “W is 2”, and each is checked against the run at the moment when it is shown.

use ringside_core::{Key, NodeId, Time};
use ringside_scene::values::Values;
use ringside_scene::{Selection, StageView, Story, View};
use ringside_sim::lesson::{Stop, Way, walk};
use ringside_sim::scenario::builtins;
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, Op, OpOutcome, Recording, Scenario, ScenarioFile, What};
use std::collections::BTreeMap;

/// The statement of a phrase.
#[derive(Clone, Debug)]
enum Fact {
    /// All of these nodes hold this value.
    Holds(Vec<NodeId>, String),
    /// None of them does.
    Lacks(Vec<NodeId>, String),
    /// None of these nodes holds anything of the key in question.
    Empty(Vec<NodeId>),
    /// These nodes lack a version that another one has.
    Lag(Vec<NodeId>),
    /// These nodes are up, or down.
    Up(Vec<NodeId>, bool),
    /// Each of these nodes holds this number of keys.
    Keys(Vec<NodeId>, usize),
    /// These are the replicas of the key.
    Replicas(Key, Vec<NodeId>),
    /// All of these nodes have acknowledged the same put.
    Acked(Vec<NodeId>),
    /// The client's last completed request had this outcome.
    Told(String, OpOutcome),
    /// The client's last get returned this value.
    Got(String, String),
    /// The client has asked this node.
    Asked(String, NodeId),
    /// The client's next request is of this kind, has this value and goes through this node; it has not begun.
    Ahead(String, &'static str, Option<String>, Option<NodeId>),
    /// The sum of these settings.
    Setting(Vec<String>, u32),
    /// Something happened at this time, which is rounded to this number of µs.
    At(u64, u64),
}

impl Fact {
    const fn kind(&self) -> &'static str {
        match self {
            Self::Holds(..) => "holds",
            Self::Lacks(..) => "lacks",
            Self::Empty(..) => "holds nothing",
            Self::Lag(..) => "is stale",
            Self::Up(..) => "is up or down",
            Self::Keys(..) => "holds so many keys",
            Self::Replicas(..) => "replicas",
            Self::Acked(..) => "acknowledged",
            Self::Told(..) => "received",
            Self::Got(..) => "got",
            Self::Asked(..) => "asked",
            Self::Ahead(..) => "is about to",
            Self::Setting(..) => "settings",
            Self::At(..) => "times",
        }
    }

    fn holds(&self, view: &View<'_>) -> bool {
        let node = |id: &NodeId| &view.snapshot.nodes[id.index()];
        let has = |id: &NodeId, value: &str| {
            node(id).store.iter().any(|(_, kept)| kept.values().any(|kept| kept.as_str() == value))
        };
        let ops = || view.begun().iter().rev();
        let ended = |op: &&Op| op.end_by(view.position).is_some();
        match self {
            Self::Holds(nodes, value) => nodes.iter().all(|node| has(node, value)),
            Self::Lacks(nodes, value) => !nodes.iter().any(|node| has(node, value)),
            Self::Empty(nodes) => view.key().is_none_or(|key| {
                nodes
                    .iter()
                    .all(|id| node(id).store.get(key).is_none_or(|kept| kept.values().next().is_none()))
            }),
            Self::Lag(nodes) => Values::of_key(view)
                .is_some_and(|all| nodes.iter().all(|id| all.at(view, *id).is_none_or(|held| held.behind))),
            Self::Up(nodes, up) => nodes.iter().all(|id| node(id).runs() == *up),
            Self::Keys(nodes, count) => nodes.iter().all(|id| node(id).store.iter().count() == *count),
            Self::Replicas(key, nodes) => view.snapshot.owners(key) == *nodes,
            Self::Acked(nodes) => {
                ring_lists_acks(view, nodes)
                    || ops().any(|op| {
                        let replies = op.end_by(view.position).map(|end| &end.replies);
                        op.kind.is_write()
                            && replies.is_some_and(|acks| nodes.iter().all(|node| acks.contains(node)))
                    })
            }
            Self::Told(client, outcome) => of_client(view, client)
                .into_iter()
                .find(ended)
                .and_then(|op| op.end.as_ref())
                .is_some_and(|end| end.outcome == *outcome),
            Self::Got(client, value) => {
                let get = of_client(view, client).into_iter().filter(ended).find(|op| !op.kind.is_write());
                let found = get.and_then(|op| op.end.as_ref()?.returned.as_ref());
                found.is_some_and(|found| found.values().any(|found| found.as_str() == value))
            }
            Self::Asked(client, node) => of_client(view, client).into_iter().any(|op| op.via == *node),
            Self::Ahead(client, kind, value, via) => {
                let mut ahead = view.trace().ops().range(view.begun().len()..).iter();
                let next = ahead.find(|op| op.client.eq_ignore_ascii_case(client));
                let said = |op: &Op| match (&op.kind, value) {
                    (OpKind::Put(put), Some(value)) => put.as_str() == value,
                    _ => true,
                };
                next.is_some_and(|op| {
                    op.kind.name() == *kind && said(op) && via.is_none_or(|via| op.via == via)
                })
            }
            Self::Setting(names, sum) => {
                let config = &view.snapshot.config;
                let value = |name: &String| match name.as_str() {
                    "N" => view.snapshot.replicas(),
                    "R" => config.r,
                    _ => config.w,
                };
                names.iter().map(value).sum::<u32>() == *sum
            }
            Self::At(at, unit) => {
                let near = |time: Time| time.as_micros().abs_diff(*at) * 2 <= *unit;
                view.trace().events().iter().any(|event| near(event.at))
            }
        }
    }
}

/// The requests of a client so far, the latest first.
fn of_client<'a>(view: &View<'a>, client: &str) -> Vec<&'a Op> {
    view.begun().iter().rev().filter(|op| op.client.eq_ignore_ascii_case(client)).collect()
}

/// The words that a scenario has for its nodes, keys, values and clients.
struct Words {
    nodes: Vec<String>,
    keys: Vec<String>,
    /// Each in its words, the longest first.
    values: Vec<(String, Vec<String>)>,
    clients: Vec<String>,
    /// The replicas of the key that is asked for most recently, for “all three”.
    owners: Vec<NodeId>,
}

/// Words, numbers and signs.
fn words(text: &str) -> Vec<String> {
    let plain: String = text.chars().filter(|letter| !"“”*".contains(*letter)).collect();
    let spaced = plain.replace(", ", " , ").replace(". ", " . ").replace(": ", " : ").replace("; ", " ; ");
    let spaced = spaced.replace('?', " ?").replace('…', " … ");
    spaced.trim_end_matches('.').split_whitespace().map(str::to_owned).collect()
}

impl Words {
    fn of(view: &View<'_>) -> Self {
        let ops = view.trace().ops();
        let mut values: Vec<(String, Vec<String>)> = Vec::new();
        for op in ops.iter().filter(|op| !op.is_of_workload()) {
            if let OpKind::Put(value) = &op.kind {
                values.push((value.as_str().to_owned(), words(value.as_str())));
            }
        }
        values.sort_by_key(|(_, words)| std::cmp::Reverse(words.len()));
        Self {
            nodes: view.setup().names.clone(),
            keys: ops.iter().map(|op| op.key.as_str().to_owned()).collect(),
            values,
            clients: ops.iter().map(|op| op.client.clone()).collect(),
            owners: view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default(),
        }
    }

    /// The facts that a text states, each with its words.
    fn facts(&self, text: &str) -> Vec<(String, Fact)> {
        let all = words(text);
        let mut facts = Vec::new();
        for sentence in all.split_inclusive(|word| matches!(word.as_str(), "." | "?" | ":" | ";" | "…")) {
            if sentence.last().is_some_and(|end| end == "?") {
                continue;
            }
            for at in 0..sentence.len() {
                // A phrase about a condition, the future or other nodes states no fact of this moment.
                let open = [
                    "if", "once", "until", "when", "unless", "would", "will", "before", "had", "as", "than",
                    "so",
                ];
                let before = sentence[..at].iter().map(|word| word.to_lowercase());
                if before.into_iter().any(|word| open.contains(&word.as_str())) {
                    break;
                }
                // A later part of a list or of a sum is not what the phrase is about.
                let linked = at > 0 && matches!(sentence[at - 1].as_str(), "," | "and" | "+");
                let listed = linked && at > 1 && self.node(&sentence[at - 2]).is_some();
                let summed = linked && sentence[at - 1] == "+";
                let said = if listed { None } else { self.subject(&sentence[at..]) };
                let found = said.or_else(|| self.client(&sentence[at..]));
                let found = found.or_else(|| if summed { None } else { numbers(&sentence[at..]) });
                if let Some(fact) = found {
                    facts.push((sentence[at..].iter().take(12).cloned().collect::<Vec<_>>().join(" "), fact));
                }
            }
        }
        facts
    }

    fn node(&self, word: &str) -> Option<NodeId> {
        self.nodes.iter().position(|name| name == word).map(|at| NodeId(at as u32))
    }

    /// The nodes at the beginning, as `D , B and C`, and how many words they take.
    fn list(&self, said: &[String]) -> Option<(Vec<NodeId>, usize)> {
        let mut nodes = vec![self.node(said.first()?)?];
        let mut taken = 1;
        while let (Some(link), Some(next)) = (said.get(taken), said.get(taken + 1))
            && matches!(link.as_str(), "," | "and")
            && let Some(node) = self.node(next)
        {
            nodes.push(node);
            taken += 2;
        }
        Some((nodes, taken))
    }

    fn value(&self, said: &[String]) -> Option<String> {
        let said: Vec<&String> =
            said.iter().skip_while(|word| matches!(word.as_str(), "the" | "a")).collect();
        let begins = |words: &[String]| {
            said.len() >= words.len() && words.iter().zip(&said).all(|(one, two)| one == *two)
        };
        self.values.iter().find(|(_, words)| begins(words)).map(|(value, _)| value.clone())
    }

    /// A fact about nodes, which come first.
    fn subject(&self, said: &[String]) -> Option<Fact> {
        if said.len() > 4 && said[..2] == ["replicas", "of"] {
            let are = said.iter().take(6).position(|word| word == "are")?;
            let key = said[2..are].iter().find(|word| self.keys.contains(word))?;
            return Some(Fact::Replicas(Key::new(key), self.list(&said[are + 1..])?.0));
        }
        let all =
            matches!(said[0].as_str(), "All" | "all") && matches!(said.get(1)?.as_str(), "three" | "four");
        let (nodes, taken) = match self.list(said) {
            Some(list) => list,
            None if all => (self.owners.clone(), if said.get(2)? == "replicas" { 3 } else { 2 }),
            None => return None,
        };
        let filler = |word: &&String| {
            matches!(word.as_str(), "still" | "now" | "already" | "," | "by" | "both" | "have")
        };
        let skipped = said[taken..].iter().take_while(|word| filler(word) && *word != "have").count();
        let (verb, rest) = said[taken + skipped..].split_first()?;
        let rest = &rest[rest.iter().take_while(filler).count()..];
        let next = rest.first().map_or("", String::as_str);
        match verb.as_str() {
            "has" | "have" | "hold" | "holds" if next == "nothing" => Some(Fact::Empty(nodes)),
            "hold" | "holds" if rest.iter().take(5).any(|word| word == "keys") => {
                let count = rest.iter().take(4).find_map(|word| word.replace(',', "").parse().ok())?;
                Some(Fact::Keys(nodes, count))
            }
            "has" | "have" | "hold" | "holds" => Some(Fact::Holds(nodes, self.value(rest)?)),
            "lacks" | "lack" => Some(Fact::Lacks(nodes, self.value(rest)?)),
            "is" | "are" if next == "stale" => Some(Fact::Lag(nodes)),
            "is" | "are" if matches!(next, "up" | "back") => Some(Fact::Up(nodes, true)),
            "is" | "are" if next == "down" => Some(Fact::Up(nodes, false)),
            "are" if rest.len() > 3 && rest[..3] == ["the", "replicas", "of"] => {
                let key = rest[3..].iter().take(3).find(|word| self.keys.contains(word))?;
                Some(Fact::Replicas(Key::new(key), nodes))
            }
            "acknowledged" => Some(Fact::Acked(nodes)),
            _ => None,
        }
    }

    /// A fact about a client, who comes first.
    fn client(&self, said: &[String]) -> Option<Fact> {
        let client =
            self.clients.iter().find(|name| name.eq_ignore_ascii_case(&said[0]) && **name != said[0])?;
        let at = |place: usize| said.get(place).map_or("", String::as_str);
        let outcome = |place| match at(place) {
            "ok" => Some(OpOutcome::Ok),
            "unknown" => Some(OpOutcome::Unknown),
            "failed" => Some(OpOutcome::Failed),
            _ => None,
        };
        match at(1) {
            "got" | "gets" | "has" => Some(Fact::Got(client.clone(), self.value(&said[2..])?)),
            "asked" | "asks" => Some(Fact::Asked(client.clone(), self.node(at(2))?)),
            "receives" | "received" => Some(Fact::Told(client.clone(), outcome(2)?)),
            "is" if at(2) == "about" => {
                let kind = if at(4) == "get" { "get" } else { "put" };
                let through = said.iter().position(|word| word == "through");
                let via = through.and_then(|at| self.node(said.get(at + 1)?));
                let value = self.value(&said[5..]).filter(|_| at(4) == "put");
                Some(Fact::Ahead(client.clone(), kind, value, via))
            }
            _ => None,
        }
    }
}

/// A fact that begins with a setting or a time.
fn numbers(said: &[String]) -> Option<Fact> {
    let setting = |word: &String| matches!(word.as_str(), "N" | "R" | "W");
    if setting(&said[0]) {
        let sum = said.len() > 4 && said[1] == "+" && setting(&said[2]);
        let names = if sum { vec![said[0].clone(), said[2].clone()] } else { vec![said[0].clone()] };
        let rest = &said[names.len() * 2 - 1..];
        let value = rest.iter().skip(1).find(|word| *word != "now")?.parse().ok()?;
        return (rest.first()? == "is").then_some(Fact::Setting(names, value));
    }
    if !matches!(said[0].as_str(), "At" | "at") {
        return None;
    }
    let unit = if said.get(2)? == "s" { 1_000_000 } else { 1_000 };
    let (whole, part) = said[1].split_once('.').unwrap_or((&said[1], ""));
    let smallest = unit / 10_u64.pow(part.len() as u32);
    let digits: u64 = format!("{whole}{part}").parse().ok()?;
    (matches!(said[2].as_str(), "s" | "ms")).then_some(Fact::At(digits * smallest, smallest))
}

/// A text, and from which position to which it is read. What it says is true at the first or, if something has just
/// begun, at the last.
type Caption = (String, u64, u64);

/// The captions of the steps of a run.
fn steps(run: &Recording) -> Vec<Caption> {
    let said = |what: &What| {
        let What::Act { step: Some(step), .. } = what else { return None };
        run.scenario().steps[*step as usize].say.clone()
    };
    let found: Vec<(u64, String)> =
        (1..).zip(run.trace().events()).filter_map(|(at, event)| Some((at, said(&event.what)?))).collect();
    let ends = found.iter().skip(1).map(|(at, _)| at - 1).chain([run.len()]);
    found.iter().zip(ends).map(|((at, text), end)| (text.clone(), *at, end.max(*at))).collect()
}

/// The captions of the stops, with the answers to their questions and the results of their tasks.
fn stops(bare: &Recording, walked: &Recording, stops: &[Stop]) -> Vec<(bool, Caption)> {
    let restarts =
        stops.iter().any(|stop| matches!(&stop.task, Some(task) if matches!(task.way, Way::Vnodes(_))));
    let run = if restarts { bare } else { walked };
    let spots = run.scenario().lesson.as_ref().expect("it is a lesson").spots(run);
    let mut found = Vec::new();
    for (number, stop) in stops.iter().enumerate() {
        let here = spots[number].expect("it is reached").position;
        let next = spots.get(number + 1).copied().flatten().map_or(run.len(), |spot| spot.position);
        found.push((restarts, (stop.say.clone(), here, here)));
        found.extend(stop.question.iter().map(|question| (restarts, (question.because.clone(), here, next))));
        let next = if restarts { walked.len() } else { next };
        found.extend(stop.task.iter().map(|task| (false, (task.then.clone(), next, next))));
    }
    found
}

fn with_view<T>(run: &Recording, position: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
    let (snapshot, selection) = (run.snapshot(position), Selection::default());
    let now = run.trace().time_of(position);
    look(&View { recording: run, snapshot: &snapshot, position, now, selection: &selection })
}

/// Checks the facts of a caption against the run. Returns those that are wrong.
fn check(
    run: &Recording,
    (text, from, to): &Caption,
    counts: &mut BTreeMap<&'static str, u32>,
) -> Vec<String> {
    let facts = with_view(run, *to, |view| Words::of(view).facts(text));
    let wrong = facts.into_iter().filter(|(_, fact)| {
        *counts.entry(fact.kind()).or_default() += 1;
        ![from, to].into_iter().any(|at| with_view(run, *at, |view| fact.holds(view)))
    });
    wrong.map(|(said, fact)| format!("at event {from} to {to}: “{said}” is not so: {fact:?}")).collect()
}

#[test]
fn no_caption_is_contradicted_by_its_run() {
    /// Fewer phrases than this mean that the search has missed some.
    const LEAST: u32 = 140;
    let (mut counts, mut wrong) = (BTreeMap::new(), Vec::new());
    for (name, file) in builtins() {
        let file = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{name}.toml:{error}"));
        let (scenario, bare) = (file.scenario(), super::run(file.clone()));
        let mut verify = |run: &Recording, caption: &Caption| {
            wrong.extend(check(run, caption, &mut counts).into_iter().map(|why| format!("{name}, {why}")));
        };
        steps(&bare).iter().for_each(|caption| verify(&bare, caption));
        let Some(lesson) = &scenario.lesson else { continue };
        // The words of a step stay true whatever a visitor does.
        let (_, walked) = walk(&file);
        steps(&walked).iter().for_each(|caption| verify(&walked, caption));
        for (of_bare, caption) in stops(&bare, &walked, &lesson.stops) {
            verify(if of_bare { &bare } else { &walked }, &caption);
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    assert!(counts.values().sum::<u32>() >= LEAST && counts.len() >= 12, "{counts:?}");
}

/// The nodes whose acks the ring's tally shows, whether they counted or came late.
fn marked_as_acked(view: &View<'_>) -> Vec<NodeId> {
    let lines = Story::of(view.recording).show(view, false, |scene| StageView::RING.describe(scene));
    let row = lines.iter().find(|line| line.starts_with("Tally of") && line.contains("W = "));
    let clauses = row.into_iter().flat_map(|row| row.trim_end_matches('.').split("; "));
    let lists =
        clauses.filter_map(|clause| clause.strip_prefix("counted: ").or(clause.strip_prefix("late: ")));
    lists.flat_map(|list| list.split([',', ' '])).filter_map(|name| view.setup().node(name)).collect()
}

/// Whether the ring marks the acks of exactly these nodes.
fn ring_lists_acks(view: &View<'_>, nodes: &[NodeId]) -> bool {
    let marked = marked_as_acked(view);
    marked.len() == nodes.len() && nodes.iter().all(|id| marked.contains(id))
}

/// For each phrase such as “D and B acknowledged”, whether the ring says the same.
fn acks_match_the_ring(view: &View<'_>, text: &str) -> Vec<bool> {
    let matches = |(_, fact)| {
        let Fact::Acked(nodes) = fact else { return None };
        // After a restart the ring is about that node, and lists no acks.
        let last = view.trace().acts().take_while(|(position, _)| *position <= view.position).last();
        let restarted = last.is_some_and(|(_, event)| matches!(event.act(), Some(Act::Restart(_))));
        (!restarted || !marked_as_acked(view).is_empty()).then(|| ring_lists_acks(view, &nodes))
    };
    Words::of(view).facts(text).into_iter().filter_map(matches).collect()
}

#[test]
fn every_stop_matches_its_picture_whether_or_not_tasks_are_done() {
    let (mut compared, mut wrong) = (0, Vec::new());
    for (name, file) in builtins() {
        let file = ScenarioFile::parse(file).expect(name);
        let scenario = file.scenario();
        let Some(lesson) = &scenario.lesson else { continue };
        let (bare, walked) = (super::run(file.clone()), walk(&file).1);
        // A task that changes the ring restarts the run, which the earlier stops do not describe.
        for run in [&bare, &walked].into_iter().filter(|run| run.setup().vnodes == scenario.setup.vnodes) {
            for (stop, spot) in lesson.stops.iter().zip(lesson.spots(run)) {
                let at = spot.expect("it is reached").position;
                let mut found = check(run, &(stop.say.clone(), at, at), &mut BTreeMap::new());
                let acks = with_view(run, at, |view| acks_match_the_ring(view, &stop.say));
                compared += acks.len();
                found.extend(acks.contains(&false).then(|| "the ring lists other acks".to_owned()));
                wrong.extend(found.iter().map(|why| format!("{name}, {}: {why}", stop.name)));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    assert!(compared >= 10, "only {compared} phrases were compared with the ring");
}

#[test]
fn a_caption_that_omits_an_ack_on_the_ring_is_noticed() {
    let file = ringside_sim::scenario::builtin("one-put-three-copies").expect("it is built in");
    let run = super::run(Scenario::parse(file).expect("it is right"));
    let text = "D and B acknowledged the put. D, B and C acknowledged the put.";
    assert_eq!(with_view(&run, run.len(), |view| acks_match_the_ring(view, text)), [false, true]);
}

#[test]
fn a_caption_that_is_wrong_is_noticed() {
    let file = ringside_sim::scenario::builtin("stale-read").expect("it is built in");
    let mut run = Recording::new(Scenario::parse(file).expect("it is right"));
    run.run_to_end();
    let at = run.position_at(Time::from_micros(40_000));
    let wrong = |text: &str| check(&run, &(text.to_owned(), at, at), &mut BTreeMap::new()).len();
    assert_eq!(wrong("Writes to C are held back: C is stale."), 1);
    assert_eq!(wrong("C has the oat milk. Bob got milk, and D, B and C are the replicas of the cart."), 0);
    for text in [
        "C still has milk",
        "B is down",
        "W is 2",
        "D and C hold nothing",
        "Alice is about to put milk through D",
        "At 39 ms it came",
        "Bob got the oat milk",
        "The replicas of the cart are D, C and B",
        "Alice received unknown",
    ] {
        assert_eq!(wrong(text), 1, "{text}");
    }
}
