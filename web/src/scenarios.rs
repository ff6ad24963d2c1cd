//! The scenarios that can be opened by name.

use std::sync::LazyLock;

use ringside_sim::{ScenarioFile, scenario};

/// What a first visit opens.
pub(crate) const FIRST: &str = "playground";
/// Scenarios with a higher number have stops, but are no part of the course.
const LAST_OF_THE_COURSE: u32 = 60;
/// The prefix of puzzle names.
const PUZZLE: &str = "puzzle-";
/// The topics of the index, each with the numbers of its lessons.
const TOPICS: [(&str, &[u32]); 6] = [
    ("Partitioning", &[1, 2]),
    ("Replication and quorums", &[3, 4, 5, 6, 7, 20]),
    ("Failures and repair", &[8, 9, 10, 13]),
    ("Versions and deletes", &[11, 12, 14, 17, 18, 19]),
    ("Membership", &[15, 16]),
    ("Datacenters", &[21, 22]),
];
/// The groups of the list before and after the topics.
const FREE: &str = "Free play";
const OTHERS: [&str; 2] = ["Puzzles", "More runs"];

/// A scenario in the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// Its name in links.
    pub(crate) name: &'static str,
    /// Its title.
    pub(crate) title: &'static str,
    /// Its place among the lessons; 0 for what is no lesson.
    pub(crate) number: u32,
}

impl Entry {
    /// Reads only the two lines that the list needs: parsing every file would delay a first visit. A test compares the
    /// result with the parser's.
    fn of(name: &'static str, file: &'static str) -> Self {
        let value = |text: &'static str, key| text.lines().find_map(|line| line.strip_prefix(key));
        let title = value(file, "title = ").map_or(name, |title| title.trim_matches('"'));
        let number =
            file.split_once("\n[lesson]").and_then(|(_, lesson)| value(lesson, "number = ")?.parse().ok());
        Self { name, title, number: number.filter(|number| *number <= LAST_OF_THE_COURSE).unwrap_or(0) }
    }

    /// The name of its group.
    fn group(&self) -> &'static str {
        match TOPICS.iter().find(|(_, numbers)| numbers.contains(&self.number)) {
            Some((topic, _)) => topic,
            None if [FIRST, "sandbox"].contains(&self.name) => FREE,
            None => OTHERS[usize::from(!self.is_puzzle())],
        }
    }

    /// Whether it is a puzzle, not a lesson.
    pub(crate) fn is_puzzle(&self) -> bool {
        self.name.starts_with(PUZZLE)
    }

    /// Whether it is one of the numbered lessons.
    fn is_lesson(&self) -> bool {
        self.number > 0 && !self.is_puzzle()
    }

    /// The text in the list: `8. Read repair`.
    fn label(&self) -> String {
        if self.is_lesson() { format!("{}. {}", self.number, self.title) } else { self.title.to_owned() }
    }
}

/// All scenarios: lessons first, in the order of their numbers.
static ENTRIES: LazyLock<Vec<Entry>> =
    LazyLock::new(|| scenario::BUILTIN.iter().map(|(name, file)| Entry::of(name, file)).collect());

/// How many lessons there are.
fn lessons() -> u32 {
    ENTRIES.iter().filter(|entry| entry.is_lesson()).map(|entry| entry.number).max().unwrap_or(0)
}

/// The heading of a scenario that has stops: `Lesson 4 of 22`, `Puzzle`, or `Lesson` without a number for a visitor's
/// own file.
pub(crate) fn place(name: Option<&str>) -> String {
    let entry = ENTRIES.iter().copied().find(|entry| Some(entry.name) == name);
    match entry {
        Some(entry) if entry.is_lesson() => {
            format!("Lesson {} of {}", entry.number, lessons())
        }
        Some(entry) if entry.is_puzzle() => "Puzzle".to_owned(),
        Some(_) | None => "Lesson".to_owned(),
    }
}

/// The lesson, or the puzzle, after the one of this number.
pub(crate) fn lesson_after(number: u32) -> Option<Entry> {
    ENTRIES.iter().copied().find(|entry| entry.number > number)
}

/// A group of the list: its name, and for each scenario in it its name in links and what the list says.
pub(crate) type Group = (&'static str, Vec<(String, String)>);

/// The list, by groups.
pub(crate) fn groups() -> Vec<Group> {
    let of = |group| {
        ENTRIES
            .iter()
            .filter(|entry| entry.group() == group)
            .map(|entry| (entry.name.to_owned(), entry.label()))
            .collect()
    };
    [FREE]
        .into_iter()
        .chain(TOPICS.map(|(topic, _)| topic))
        .chain(OTHERS)
        .map(|group| (group, of(group)))
        .collect()
}

/// The built-in scenario of that name; `None` if there is no such one.
pub(crate) fn open(name: &str) -> Option<ScenarioFile> {
    ScenarioFile::parse(scenario::builtin(name)?).ok()
}

/// The scenario that the page falls back to: five nodes, nothing done.
pub(crate) fn empty() -> ScenarioFile {
    ScenarioFile::default().edited(|scenario| "Sandbox".clone_into(&mut scenario.title))
}

/// The position at which the story of a run begins. The playground's earlier steps only preload the store.
pub(crate) fn origin(name: Option<&str>, session: &ringside_player::Session) -> u64 {
    if name == Some(FIRST) { session.last_step().unwrap_or(0) } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_entry_opens_and_has_the_title_and_number_of_its_file() {
        for entry in ENTRIES.iter() {
            let scenario = open(entry.name).expect(entry.name).scenario().clone();
            let number =
                scenario.lesson.map(|lesson| lesson.number).filter(|number| *number <= LAST_OF_THE_COURSE);
            assert_eq!((entry.title, entry.number), (scenario.title.as_str(), number.unwrap_or(0)));
        }
        assert!(open(FIRST).is_some());
        assert_eq!(open("no-such-scenario"), None);
    }

    #[test]
    fn every_lesson_has_exactly_one_topic() {
        let mut listed = TOPICS.map(|(_, numbers)| numbers).concat();
        listed.sort_unstable();
        let lessons: Vec<u32> =
            ENTRIES.iter().copied().filter(Entry::is_lesson).map(|entry| entry.number).collect();
        assert_eq!(listed, lessons);
    }

    #[test]
    fn the_list_has_all_of_them_once_and_lessons_in_order() {
        let groups = groups();
        assert_eq!(groups.first().map(|(name, _)| *name), Some("Free play"));
        assert_eq!(groups.last().map(|(name, _)| *name), Some("More runs"));
        let all: Vec<&str> =
            groups.iter().flat_map(|(_, entries)| entries).map(|(name, _)| &**name).collect();
        assert_eq!(all.len(), scenario::BUILTIN.len());
        let label = |name: &str| {
            groups
                .iter()
                .flat_map(|(_, all)| all)
                .find(|(known, _)| known == name)
                .map(|(_, label)| label.clone())
        };
        assert_eq!(
            label("stale-read"),
            open("stale-read").map(|lesson| format!("4. {}", lesson.scenario().title))
        );
        assert_eq!(label("sandbox").as_deref(), Some("Sandbox"));
        let numbers: Vec<u32> =
            ENTRIES.iter().map(|entry| entry.number).filter(|number| *number > 0).collect();
        assert!(numbers.is_sorted(), "lessons, deeper ones, puzzles: {numbers:?}");
        for (at, number) in numbers.iter().enumerate() {
            assert_eq!(lesson_after(*number).map(|entry| entry.number), numbers.get(at + 1).copied());
        }
        assert_eq!(place(Some("stale-read")), format!("Lesson 4 of {}", lessons()));
        assert_eq!(place(None), "Lesson");
    }
}
