//! Captions, headings and chapters name a rack or a datacenter as the step does.

use ringside_core::NodeId;
use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::{Selection, Story, View, Waypoint};
use ringside_sim::lesson::Spot;
use ringside_sim::{NodeState, Recording, ScenarioFile};

use super::outcomes::drawn;
use super::statement::{Rule, Subject, items};

/// The sentences that may name a site in place of its nodes.
pub(super) const RULES: &[Rule] = &[
    ("The network splits: {}.", |s, said| {
        let sides: Vec<Vec<NodeId>> =
            said[0].split(" | ").map(|side| members(s, side)).collect::<Option<_>>()?;
        Some(sides.iter().all(|side| is_a_side(s, side)))
    }),
    ("{} cannot reach the others.", |s, said| {
        Some(said[0].ends_with(" nodes") || is_a_side(s, &members(s, said[0])?))
    }),
    ("{} is down.", |s, said| match s.reading.run.trace().act_at(s.reading.now.position) {
        Some(ringside_sim::Act::Repair(node)) if said[0] == "It" => {
            Some(!s.reading.now.nodes[node.index()].runs())
        }
        _ => are_down(s, said[0]),
    }),
    ("{} are down.", |s, said| are_down(s, said[0])),
];

/// The nodes that a list names, with the members of each site in it.
fn members(s: &Subject<'_>, list: &str) -> Option<Vec<NodeId>> {
    let mut nodes = Vec::new();
    for name in items(list) {
        let group = Some(s.reading.run.setup().group(&name)).filter(|group| !group.is_empty())?;
        nodes.extend(
            group.into_iter().filter(|node| s.node(&name).is_some() || s.reading.now.plan.has(*node)),
        );
    }
    Some(nodes)
}

/// Whether exactly the members among these nodes are on one side of the partition.
fn is_a_side(s: &Subject<'_>, side: &[NodeId]) -> bool {
    let now = &s.reading.now;
    let is_placed = |member: &NodeId| {
        side.iter().all(|node| (now.side(*node) == now.side(*member)) == side.contains(member))
    };
    now.plan.members().iter().all(is_placed)
}

fn are_down(s: &Subject<'_>, list: &str) -> Option<bool> {
    Some(members(s, list)?.iter().all(|node| s.reading.now.nodes[node.index()].state == NodeState::Down))
}

/// G is in the west, and has yet to join.
fn file(steps: &str) -> String {
    format!(
        "ringside = 2\nstep = [{steps}, {{ at = '9s', join = 'G' }}]\n[cluster]\nrf = 4
         datacenters = {{ east = ['A', 'B', 'C'], west = ['D', 'E', 'F', 'G'] }}\nracks = {{ r1 = ['A', 'B'], r2 = ['C'] }}"
    )
}

fn run(steps: &str) -> Recording {
    let mut run = Recording::open(ScenarioFile::parse(&file(steps)).expect("it is valid"), Vec::new());
    run.run_story(u64::MAX);
    run
}

/// The position after the last of the steps, which are followed by the join.
fn last_step(run: &Recording) -> Spot {
    let position = run.trace().act_positions()[run.trace().act_positions().len() - 2];
    Spot { position, at: run.trace().time_of(position) }
}

#[test]
fn a_caption_and_a_chapter_name_a_whole_site() {
    for (steps, wanted, chapter) in [
        ("{ crash = 'west' }", "The nodes of west crash. The others do not know yet.", "crash west"),
        (
            "{ crash = 'r1' }, { restart = 'r1' }",
            "The nodes of r1 restart. Their disks are intact.",
            "restart r1",
        ),
        ("{ pause = 'r1' }", "The nodes of r1 are paused.", "pause r1"),
        ("{ pause = 'r1' }, { at = '1s', resume = 'r1' }", "The nodes of r1 resume.", "resume r1"),
        ("{ partition = [['r1']] }", "The network splits. r1 cannot reach the others.", "split"),
        ("{ partition = [['east'], ['west']] }", "The network splits: east | west.", "split"),
        (
            "{ link = { from = 'east', to = 'west', cut = true } }",
            "The links from east to west are cut.",
            "links",
        ),
        ("{ crash = 'r2' }", "C crashes.", "crash C"),
        ("{ crash = 'A' }, { at = '1s', crash = 'r1' }", "The nodes of r1 crash.", "crash r1"),
        ("{ crash = 'A' }, { at = '1s', restart = 'r1' }", "The nodes of r1 restart.", "restart r1"),
        ("{ restart = 'r1' }", "B is already up.", "restart A, restart B"),
    ] {
        let run = run(steps);
        let spot @ Spot { position, at } = last_step(&run);
        let story = Story::of(&run);
        let snapshot = &run.snapshot(position);
        let view = View { recording: &run, snapshot, position, now: at, selection: &Selection::default() };
        let caption = story.show(&view, false, |scene| scene.caption().whole());
        assert!(caption.starts_with(wanted), "{steps}: {caption}");
        let timeline = story.timeline(&run, 0, Waypoint::at(spot));
        assert_eq!(timeline.chapters[timeline.current()].label, chapter, "{steps}");
    }
}

#[test]
fn every_action_of_a_step_about_a_site_has_its_caption() {
    let both_ways = "{ at = '1s', link = { from = 'east', to = 'west', cut = true } },
        { at = '1s', link = { from = 'west', to = 'east', cut = true } }";
    for (steps, wanted) in [
        ("{ crash = 'west' }", "The nodes of west crash."),
        (both_ways, "The links from east to west and back are cut."),
    ] {
        let run = run(steps);
        let story = Story::of(&run);
        for position in run.trace().act_positions()[0]..=last_step(&run).position {
            let snapshot = &run.snapshot(position);
            let view = View {
                recording: &run,
                snapshot,
                position,
                now: snapshot.at,
                selection: &Selection::default(),
            };
            assert_eq!(story.show(&view, false, |scene| scene.caption().lead), wanted, "at {position}");
        }
    }
}

#[test]
fn a_heading_names_the_sites_and_nodes_that_are_down() {
    for (steps, wanted) in [
        ("{ crash = 'west' }", "west is down"),
        ("{ crash = 'C' }, { crash = 'west' }", "west and C are down"),
        ("{ crash = 'A' }, { crash = 'C' }", "A and C are down"),
    ] {
        let texts = drawn("view=ring at=10ms", &file(steps), "760x440");
        assert!(texts.contains(wanted), "{steps}: {texts}");
    }
}

#[test]
fn a_comparison_stops_once_for_the_faults_of_one_instant() {
    let steps = "{ workload = { rate = 10, for = '4s' } }, { at = '1s', crash = 'r1' }, { at = '2s', restart = 'r1' },
        { at = '3s', crash = 'C' }, { at = '3s', crash = 'D' }";
    let mut left = run(steps);
    let comparison = Comparison::new(&mut left, 0, Some("w=1")).expect("it can be compared");
    let captions: Vec<String> =
        (1..=3).map(|stop| comparison.caption(&left, Progress::at(stop)).whole()).collect();
    assert_eq!(
        captions,
        ["crash r1", "restart r1", "crash C, crash D"].map(|label| format!("On both sides: {label}."))
    );
}
