//! The built-in challenges under every choice of settings, against the rules for quorums.

use ringside_scene::Requirement;
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::{Design, Trial, Tunable};
use ringside_sim::scenario::builtin;
use ringside_sim::share::link::FileLink;

/// Settings for five nodes, whose replicas are the first N of A, B, C, D and E.
#[derive(Clone, Copy, Debug)]
struct Settings {
    n: usize,
    r: usize,
    w: usize,
    is_sloppy: bool,
    keeps_siblings: bool,
}

impl Settings {
    fn all() -> impl Iterator<Item = Self> {
        let counts = (1..=5).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w))));
        counts.flat_map(|(n, r, w)| {
            (0..4).map(move |bits| Self { n, r, w, is_sloppy: bits & 1 > 0, keeps_siblings: bits & 2 > 0 })
        })
    }

    fn text(self) -> String {
        let quorum = if self.is_sloppy { "sloppy" } else { "strict" };
        let versions = if self.keeps_siblings { "dotted" } else { "last-write-wins" };
        format!("n={} r={} w={} quorum={quorum} versions={versions}", self.n, self.r, self.w)
    }

    /// Whether a request gets this many answers from one side of a partition, once its nodes suspect the others.
    fn answers(self, side: &str, needed: usize) -> bool {
        needed <= side.chars().filter(|node| self.is_sloppy || "ABCDE"[..self.n].contains(*node)).count()
    }

    /// The same while one replica is down, and nobody suspects it. Only a put turns to a fallback when it gets no answer.
    const fn answers_without_one(self, needed: usize, is_put: bool) -> bool {
        needed < self.n || is_put && self.is_sloppy && needed < 5
    }

    const fn is_never_stale(self) -> bool {
        (!self.is_sloppy || self.n == 5) && self.r + self.w > self.n
    }
}

/// For each challenge, which of its needs the rules say are met. `None` where only the story decides.
type Rules = fn(Settings) -> Vec<Option<bool>>;
const CHALLENGES: [(&str, Rules); 4] = [
    ("design-cart", |it| {
        let is_available = ["BCD", "EA"].iter().all(|side| it.answers(side, it.r.max(it.w)));
        vec![
            Some(is_available),
            is_available.then_some(it.keeps_siblings),
            Some(it.keeps_siblings && it.w > 1 && it.answers("BCD", it.w)),
        ]
    }),
    ("design-account", |it| {
        let (takes, answers) = (it.answers_without_one(it.w, true), it.answers_without_one(it.r, false));
        // A single replica is up again for the second get.
        vec![Some(takes), Some(answers), Some((answers || it.n == 1) && it.is_never_stale())]
    }),
    ("design-catalogue", |it| {
        vec![
            Some(true),
            Some(it.r == 1),
            Some(it.answers_without_one(it.r, false)),
            Some(it.is_never_stale()),
        ]
    }),
    ("design-partition", |it| {
        let [puts, gets] = [it.w, it.r].map(|needed| ["AB", "CDE"].map(|side| it.answers(side, needed)));
        vec![
            Some(puts == [true; 2]),
            Some(gets == [true; 2]),
            Some(gets.contains(&true) && it.is_never_stale()),
        ]
    }),
];

fn open(name: &str) -> (ScenarioFile, Trial) {
    let file = ScenarioFile::parse(builtin(name).expect("it is built in")).expect("it is valid");
    let trial = Trial::new(&file).expect("its story is short");
    (file, trial)
}

#[test]
fn every_need_agrees_with_the_rules_for_quorums_and_no_settings_solve_two_challenges() {
    let (opened, mut solutions) = (CHALLENGES.map(|(name, _)| open(name)), [0; 4]);
    for settings in Settings::all() {
        let mut solved = Vec::new();
        for (index, ((name, rules), (file, trial))) in CHALLENGES.iter().zip(&opened).enumerate() {
            let design = Design::parse(&settings.text(), &Tunable::ALL, file).expect("they are valid");
            let attempt = trial.attempt(&design).expect("the steps can be repeated");
            let found = Requirement::all(trial.challenge(), &attempt);
            assert_eq!(found.len(), rules(settings).len());
            for (requirement, rule) in found.iter().zip(rules(settings)) {
                assert!(
                    rule.is_none_or(|rule| rule == requirement.is_met),
                    "{name}, {settings:?}: {requirement:?}"
                );
                assert!(
                    requirement.failure.is_none() || !requirement.is_met,
                    "{name}, {settings:?}: {requirement:?}"
                );
            }
            solved.extend(attempt.is_solved().then_some(index));
        }
        assert!(solved.len() <= 1, "{settings:?} solves {solved:?}");
        solved.into_iter().for_each(|index| solutions[index] += 1);
    }
    assert_eq!(solutions.map(|count| count > 0), [true, true, true, false]);
}

#[test]
fn each_starts_unsolved_at_a_failure_that_can_be_watched_and_its_solution_is_right() {
    for (name, _) in CHALLENGES {
        let (_, trial) = open(name);
        assert_eq!(trial.check().err(), None, "{name}");
        let start = trial.attempt(&trial.start()).expect("it has been run");
        assert!(Requirement::all(trial.challenge(), &start).iter().any(|it| it.failure.is_some()), "{name}");
    }
}

#[test]
fn the_run_under_a_readers_settings_can_be_shared() {
    for (name, _) in CHALLENGES {
        let (file, trial) = open(name);
        let design = trial.start().with(Tunable::N, "4", file.setup()).expect("there are five nodes");
        let run = trial.attempt(&design).expect("the steps can be repeated").run;
        let link =
            FileLink::parse(&FileLink::to_run(Some(name.to_owned()), &run, None).to_text()).expect(name);
        let mut opened = ringside_sim::Recording::open(link.file, link.acts);
        opened.run_on(run.len());
        assert_eq!(opened.digest_at(run.len()), run.digest_at(run.len()), "{name}");
    }
}

#[test]
fn only_a_checker_says_guaranteed_and_a_failure_names_its_request() {
    let why = |name: &str, settings: &str| {
        let (file, trial) = open(name);
        let design = Design::parse(settings, &trial.challenge().tune, &file).expect("they are valid");
        let found = Requirement::all(trial.challenge(), &trial.attempt(&design).expect("it can be repeated"));
        found.into_iter().map(|requirement| requirement.why).collect::<Vec<_>>()
    };
    assert_eq!(why("design-cart", "")[0], "Bob's put failed: only 1 of 2 required replicas is available.");
    assert_eq!(
        why("design-account", "quorum=strict")[2],
        "Bob's get returned public, which is stale: the quorums did not overlap."
    );
    assert_eq!(
        why("design-account", "quorum=strict r=2"),
        [
            "Held in this story.",
            "Held in this story.",
            "Not guaranteed, although it held in this story: R + W is not more than N."
        ]
    );
    assert!(why("design-account", "n=2 r=2")[1].contains("Only a put turns to a fallback"));
    assert!(why("design-account", "n=5 r=3 w=3")[2].starts_with("Guaranteed"), "no node is a fallback");
    assert!(
        why("design-account", "quorum=strict r=2 w=2")[2].starts_with("Guaranteed unless a disk is lost")
    );
}

#[test]
fn a_write_that_survives_a_lost_disk_by_luck_is_not_guaranteed() {
    let file = "ringside = 1\ncluster = { nodes = 3, r = 3, w = 1, quorum = 'strict' }\n\
                step = [{ put = { key = 'k', value = 'v', via = 'A' } }, { wipe = 'A' }, { get = { key = 'k', via = 'C' } }]\n\
                challenge = { tune = ['w'], solution = 'w=2', because = 'b', need = [{ text = 't', claim = 'no-lost-writes' }] }";
    let file = ScenarioFile::parse(file).expect("it is valid");
    let solutions = Trial::new(&file).expect("its story is short").solutions().expect("W has three values");
    assert_eq!(solutions.iter().map(ToString::to_string).collect::<Vec<_>>(), ["w=2", "w=3"]);
    let svg =
        ringside_scene::figure::Request::of_file(b"#:player view=ring at=end").expect("they are valid").0;
    let svg = svg.svg(&mut ringside_sim::Recording::open(file, Vec::new())).expect("it has a figure");
    assert!(
        svg.contains("Fresh read") && !svg.contains("overlap at A"),
        "the wiped node is not why the read is fresh"
    );
}

#[test]
fn every_solution_of_the_cart_works_in_any_partition_of_two_nodes_from_three() {
    let (_, trial) = open("design-cart");
    let solutions = trial.solutions().expect("there are 220 choices");
    assert!(solutions.iter().any(|it| it.to_string() == "n=5 r=2 w=2 quorum=strict versions=dotted"));
    for settings in
        Settings::all().filter(|it| solutions.iter().any(|design| design.to_string() == it.text()))
    {
        for pair in ["AB", "AC", "AD", "AE", "BC", "BD", "BE", "CD", "CE", "DE"] {
            assert!(settings.answers(pair, settings.r.max(settings.w)), "{settings:?} fails at {pair}");
        }
    }
}

#[test]
fn a_read_of_all_replicas_survives_a_lost_disk() {
    let file = "ringside = 1\ncluster = { nodes = 3, r = 1, w = 2 }\n\
                step = [{ put = { key = 'k', value = 'v', via = 'A' } }, { wipe = 'A' }, { get = { key = 'k', via = 'C' } }]\n\
                challenge = { tune = ['r'], solution = 'none', because = 'b', need = [{ text = 't', claim = 'fresh-reads' }] }";
    let trial = Trial::new(&ScenarioFile::parse(file).expect("it is valid")).expect("its story is short");
    assert_eq!(trial.check().err().as_deref(), Some("the solution is \"none\", but r=3 meets every need"));
}
