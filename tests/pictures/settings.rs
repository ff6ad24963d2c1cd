//! Settings that change between the requests of a sequence diagram.

use ringside_scene::{Mark, Selection, Size, StageView, Story, View};
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Recording, ScenarioFile};

use super::authored::with_words;
use super::dice::Dice;
use super::drawn::{ROOM, texts};
use super::kinds::says;
use super::layout::{self, ROOMS};

/// Steps that change a setting of [`CLUSTER`], each with its label.
const CHANGES: [(&str, &str); 6] = [
    ("w = 1", "W = 1"),
    ("r = 'all'", "R = all"),
    ("read_repair = 'off'", "Read repair = off"),
    ("hinted_handoff = false", "Hinted handoff = off"),
    ("timeout = '2s'", "Timeout = 2 s"),
    ("hint_window = '5s'", "Hint window = 5 s"),
];
const CLUSTER: &str = "n = 3, r = 2, w = 2, quorum = 'strict', gossip = 'off', anti_entropy = 'off'";

/// The diagram at the end of a story in each room, and its text alternative.
fn diagrams(file: &str, rooms: &[Size]) -> (Vec<Vec<Mark>>, Vec<String>) {
    let parsed = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
    let mut run = Recording::open(parsed, Vec::new());
    run.run_story(4_000);
    let (position, selection) = (run.len(), &Selection::default());
    let view =
        View { recording: &run, snapshot: &run.snapshot(position), position, now: run.ended(), selection };
    Story::of(&run).show(&view, false, |scene| {
        let draw = |room: &Size| StageView::SEQUENCE.draw(scene, *room).expect("it is not empty").0;
        (rooms.iter().map(draw).collect(), StageView::SEQUENCE.describe(scene))
    })
}

fn x_of(marks: &[Mark], wanted: &str) -> Option<f64> {
    texts(marks).find(|(text, _)| *text == wanted).map(|(_, at)| at.x)
}

#[test]
fn a_change_stands_legibly_between_the_requests_that_it_parts() {
    for seed in 0..120 {
        let mut dice = Dice::new(seed);
        let first = dice.below(CHANGES.len());
        let changes: Vec<_> = CHANGES.iter().cycle().skip(first).take(1 + dice.below(3)).collect();
        let waits = ["", "", "plus = '0ms', ", "plus = '3s', "];
        let sets: String = changes
            .iter()
            .map(|(set, _)| format!("{{ {}set = {{ {set} }} }}, ", dice.pick(&waits)))
            .collect();
        let file = format!(
            "ringside = 2\nseed = {seed}\ncluster = {{ nodes = {}, {CLUSTER} }}
            step = [{}{{ put = {{ key = 'k', value = 'a', via = 'A' }} }}, {sets}{{ {}get = {{ key = 'k', via = 'B', client = '{}' }} }}]",
            3 + dice.below(5),
            dice.pick(&["", "{ crash = 'C' }, "]),
            dice.pick(&waits),
            dice.pick(&["client", "Bob"]),
        );
        let (drawn, described) = diagrams(&file, &[ROOM, ROOMS[0].0, ROOMS[1].0, ROOMS[2].0]);
        for (index, marks) in drawn.iter().enumerate() {
            let requests = x_of(marks, "put k = a").zip(x_of(marks, "get k"));
            assert!(requests.is_some() || index == 1, "only a phone leaves a request out:\n{file}");
            for (_, label) in &changes {
                let is_between = |x| requests.is_some_and(|(put, get)| put < x && x < get);
                assert_eq!(
                    x_of(marks, label).map(is_between),
                    requests.map(|_| true),
                    "{label}, {index}:\n{file}"
                );
            }
        }
        for (marks, room) in drawn[1..].iter().zip(ROOMS) {
            assert_eq!(layout::faults(marks, room, &[]), [""; 0], "{file}");
        }
        let line = |part: &str| described.iter().position(|line| line.contains(part));
        for (_, label) in &changes {
            assert!(line(label) > line("put k") && line(label) < line("get k"), "{label}: {described:?}");
        }
    }
}

#[test]
fn only_the_net_change_is_shown_and_only_once_it_is_made() {
    let story = |sets: &str| {
        format!(
            "cluster = {{ nodes = 3, {CLUSTER} }}
            step = [{{ put = {{ key = 'k', value = 'a' }} }}, {sets}, {{ at = '2s', get.key = 'k' }}]"
        )
    };
    let end = "view=sequence at=end";
    says(end, &story("{ set.w = 3 }, { set = { w = 1, r = 2 } }"), &["|W = 1|", "!W = 3", "!|R = 2"]);
    says(end, &story("{ set.w = 3 }, { set.w = 2 }"), &["get k|", "!W ="]);
    says("view=sequence at=500ms", &story("{ at = '1s', set.w = 1 }"), &["put k = a|", "!W = 1"]);
    let many = story("{ set = { r = 1, w = 1, read_repair = 'off', timeout = '2s' } }");
    says(end, &many, &["R = 1|W = 1|2 more settings|"]);
    says(end, &format!("words.'{{setting}} = {{value}}' = ''\n{many}"), &["get k|", "!W = 1", "!more"]);
}

#[test]
fn an_author_can_translate_every_setting_and_value() {
    let mut labelled = 0;
    for setting in SETTINGS {
        for value in setting.offered().iter().filter_map(|change| setting.written(change)) {
            let file = format!(
                "ringside = 2\ncluster = {{ nodes = 5, quorum = 'strict' }}
                step = [{{ get.key = 'k' }}, {{ set.{} = {value} }}, {{ get.key = 'k' }}]\n",
                setting.key.name
            );
            // Some values do not go with the other settings.
            if ScenarioFile::parse(&file).is_err() {
                continue;
            }
            let (drawn, _) =
                diagrams(&with_words(&file, |text| text.replace(char::is_alphabetic, "ж")), &[ROOM]);
            for (label, _) in texts(&drawn[0]).filter(|(text, _)| text.contains(" = ")) {
                let mut words = label.split(|letter: char| !letter.is_ascii_alphabetic());
                assert!(
                    words.all(|word| word.len() < 2 || ["ms", "min", "days", "phi"].contains(&word)),
                    "{label}"
                );
                labelled += 1;
            }
        }
    }
    assert!(labelled > 25, "{labelled}");
}
