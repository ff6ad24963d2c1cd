//! Whether a story is *small*: short enough that a figure can show it whole, if the figure may choose its own height.

use super::actions;
use ringside_core::{Key, Value};
use ringside_sim::{Act, OperationKind, Recording};

pub(crate) const MOST_NODES: usize = 8;
const MOST_CLIENTS: usize = 3;
const MOST_REQUESTS: usize = 6;
const MOST_STEPS: usize = 12;
const MOST_KEYS: usize = 12;
/// The most characters of a name for which a picture keeps room. A longer one is whole only in the notes below it.
pub(crate) const LONGEST_NAME: usize = 24;
/// The most characters of a key or a value.
const LONGEST_VALUE: usize = 40;

pub(crate) fn is_small(recording: &Recording) -> bool {
    let setup = recording.setup();
    // A step that crashes a rack is one action for each of its nodes, so a story may have this many actions.
    let acts: Vec<&Act> = actions(recording).take(MOST_STEPS * MOST_NODES + 1).collect();
    let is_one_step =
        |one: &&Act, next: &&Act| !matches!(one, Act::Operation(_)) && one.name() == next.name();
    if setup.names.len() > MOST_NODES
        || acts.len() > MOST_STEPS * MOST_NODES
        || acts.chunk_by(is_one_step).count() > MOST_STEPS
        || acts.iter().any(|act| matches!(act, Act::Workload(_)))
    {
        return false;
    }
    let requests: Vec<_> = acts
        .iter()
        .filter_map(|act| if let Act::Operation(operation) = act { Some(operation) } else { None })
        .collect();
    let clients = distinct(requests.iter().map(|request| request.client.as_str()), MOST_CLIENTS);
    let keys = keys(recording);
    let mut texts = values(recording).map(Value::as_str).chain(keys.iter().map(|key| key.as_str()));
    requests.len() <= MOST_REQUESTS
        && clients.len() <= MOST_CLIENTS
        && keys.len() <= MOST_KEYS
        && texts.all(|text| text.chars().count() <= LONGEST_VALUE)
}

/// The keys that a story names: in its requests, its data and its ring. The list ends once it is too long for a small story.
pub(crate) fn keys(recording: &Recording) -> Vec<&Key> {
    let file = recording.file();
    let requested = actions(recording)
        .filter_map(|act| if let Act::Operation(operation) = act { Some(&operation.key) } else { None });
    let preloaded = file.data().iter().map(|(key, _)| key);
    distinct(requested.chain(preloaded).chain(file.ring_options().keys().map(|(key, _)| key)), MOST_KEYS)
}

/// The values that a story puts or preloads.
pub(crate) fn values(recording: &Recording) -> impl Iterator<Item = &Value> {
    let put = actions(recording).filter_map(written);
    put.chain(recording.file().data().iter().map(|(_, value)| value))
}

/// The value that an action puts.
pub(crate) const fn written(act: &Act) -> Option<&Value> {
    let Act::Operation(operation) = act else { return None };
    let (OperationKind::Put { value, .. } | OperationKind::PutAt { value, .. }) = &operation.kind else {
        return None;
    };
    Some(value)
}

/// The distinct items in the order of their first appearance, up to one more than `most`.
fn distinct<T: PartialEq>(items: impl Iterator<Item = T>, most: usize) -> Vec<T> {
    let mut found = Vec::new();
    for item in items {
        if !found.contains(&item) {
            found.push(item);
        }
        if found.len() > most {
            break;
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::ScenarioFile;

    fn small(text: &str) -> bool {
        let file = ScenarioFile::parse(&format!("ringside = 2\n{text}")).expect("it is valid");
        is_small(&Recording::open(file, Vec::new()))
    }

    fn steps(count: usize, step: impl Fn(usize) -> String) -> String {
        format!("step = [{}]", (0..count).map(step).collect::<Vec<_>>().join(", "))
    }

    #[test]
    fn a_story_is_small_up_to_each_limit_and_not_beyond() {
        let stories: [(usize, &dyn Fn(usize) -> String); 7] = [
            (8, &|n| format!("cluster = {{ nodes = {n} }}")),
            (3, &|n| steps(n, |at| format!("{{ get = {{ key = 'k', client = 'c{at}' }} }}"))),
            (6, &|n| steps(n, |_| "{ get = { key = 'k' } }".to_owned())),
            (12, &|n| steps(n, |at| format!("{{ {} = 'A' }}", ["crash", "restart"][at % 2]))),
            (12, &|n| {
                (0..n).fold("filler = 50\n[data]\n".to_owned(), |all, at| format!("{all}k{at} = 'v'\n"))
            }),
            (40, &|n| format!("data = {{ {} = 'v' }}", "k".repeat(n))),
            (40, &|n| format!("step = [{{ put = {{ key = 'k', value = '{}' }} }}]", "é".repeat(n))),
        ];
        for (limit, story) in stories {
            assert!(small(&story(limit)), "{}", story(limit));
            assert!(!small(&story(limit + 1)), "{}", story(limit + 1));
        }
    }
}
