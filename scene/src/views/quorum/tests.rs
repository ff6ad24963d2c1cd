use crate::story::Story;
use crate::testing::{Run, extent, overlap};
use crate::views::StageView;
use crate::{Selection, Size};
use ringside_sim::{Recording, Scenario};

/// The text alternative, after a check that no label leaves the picture or covers another.
fn shown(cluster: &str) -> String {
    let scenario = Scenario::parse(&format!("ringside = 1\n[cluster]\n{cluster}")).unwrap();
    let run = Run { recording: Recording::new(scenario), selection: Selection::default() };
    let story = Story::of(&run.recording);
    run.at(0, |view| {
        story.show(view, false, |scene| {
            for size in [StageView::QUORUM.size(), Size { width: 360.0, height: 330.0 }] {
                let marks = StageView::QUORUM.marks(scene, size);
                let words: Vec<_> = marks.iter().filter_map(extent).collect();
                for (at, (text, area)) in words.iter().enumerate() {
                    let [left, right, top, bottom] = *area;
                    let is_inside = left.min(top) >= 0.0 && right <= size.width && bottom <= size.height;
                    assert!(is_inside, "{cluster}, {size:?}: {text} at {area:?}");
                    let covered = words[at + 1..].iter().find(|(_, other)| overlap(area, other));
                    assert_eq!(covered, None, "{cluster}, {size:?}: {text}");
                }
            }
            StageView::QUORUM.describe(scene).join(" ")
        })
    })
}

#[test]
fn the_read_is_stale_exactly_if_r_and_w_are_at_most_n() {
    for (n, r, w) in (1..=7).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w)))) {
        let text = shown(&format!("nodes = 7\nn = {n}\nr = {r}\nw = {w}"));
        let (headline, value) =
            if r + w <= n { ("A read can be stale", "milk") } else { ("The read is fresh", "eggs") };
        assert!(
            text.starts_with(headline) && text.contains(&format!("Bob gets {value}")),
            "{n} {r} {w}: {text}"
        );
    }
}

#[test]
fn a_fresh_read_comes_with_what_can_break_it() {
    let guaranteed = "Guaranteed unless a disk is lost or the ring changes.";
    for (cluster, caveat) in [
        ("", "a fallback can still break this. It can also break if a disk is lost or the ring changes."),
        ("quorum = 'strict'", guaranteed),
        ("nodes = 3", guaranteed),
        ("quorum = 'strict'\nr = 3\nw = 'any'", "Not guaranteed: at W = any, a hint can acknowledge"),
        ("quorum = 'strict'\nversions = 'lww'\nsync = '1s'", "its timeout, a clock is wrong, or"),
        ("versions = 'lww'\ntombstones = '2s'", "once its tombstone is collected. It can also"),
    ] {
        let text = shown(cluster);
        assert!(text.starts_with("The read is fresh") && text.contains(caveat), "{cluster}: {text}");
    }
}

#[test]
fn with_fewer_nodes_than_w_requests_fail() {
    assert_eq!(shown("nodes = 2\nn = 3\nw = 3"), "Requests fail: the key has only 2 replicas.");
}

#[test]
fn datacenters_show_their_levels() {
    let two =
        "nodes = 6\ncentres = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }\nn = { east = 3, west = 3 }";
    let text = shown(&format!("{two}\nr = 'local-quorum'\nw = 'local-quorum'"));
    assert!(
        text.starts_with("A read can be stale: local-quorum and local-quorum need not overlap."),
        "{text}"
    );
    assert!(shown(&format!("{two}\nr = 'local-quorum'\nw = 'each-quorum'")).starts_with("The read is fresh"));
}

#[test]
fn a_datacenter_that_has_lost_nodes_has_fewer_replicas() {
    let file = "ringside = 1\nstep = [{ at = '1ms', leave = 'E' }]\n[cluster]\nnodes = 5\nr = 2\nw = 2\n\
                centres = { east = ['A', 'B', 'C'], west = ['D', 'E'] }\nn = { east = 2, west = 2 }";
    let mut recording = Recording::new(Scenario::parse(file).unwrap());
    recording.run_to_end();
    let run = Run { recording, selection: Selection::default() };
    let story = Story::of(&run.recording);
    let wording = |position| {
        run.at(position, |view| story.show(view, false, |scene| StageView::QUORUM.describe(scene).remove(0)))
    };
    assert!(wording(0).starts_with("A read can be stale: 2 + 2 is not more than 4"), "{}", wording(0));
    assert!(
        wording(run.end()).starts_with("The read is fresh: 2 + 2 is more than 3"),
        "{}",
        wording(run.end())
    );
}
