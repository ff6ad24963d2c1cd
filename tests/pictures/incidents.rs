//! A sequence diagram that leaves something out still has the first violation, and the write that it concerns.

use ringside_scene::{Selection, Size, StageView, Story, Thing, View};
use ringside_sim::{Claim, Op, Recording, ScenarioFile, Verdict};

use super::story;

/// The first get that the checker finds stale, and the writes that it names.
fn first_stale_read(run: &Recording) -> Option<(&Op, Vec<&Op>)> {
    let gets = run.trace().requests().iter().filter(|op| !op.kind.is_write());
    gets.filter_map(|get| Some((get, get.end.as_ref()?.position))).find_map(|(get, end)| {
        let judgements = run.judge(end).into_iter();
        let mut stale =
            judgements.filter(|it| it.claim == Claim::FreshReads && it.verdict == Verdict::Broken);
        let named: Vec<&Op> = stale.next()?.ops.iter().filter_map(|id| run.trace().op_named(id)).collect();
        Some((get, named.into_iter().filter(|op| op.kind.is_write() && !op.is_preloaded()).collect()))
    })
}

#[test]
fn a_diagram_that_leaves_something_out_keeps_the_first_stale_read_and_its_write() {
    let mut shortened = 0;
    for seed in 0..200 {
        let file = story::Story::of_incident(seed).file;
        let mut run = Recording::open(ScenarioFile::parse(&file).expect("it is generated"), Vec::new());
        run.run_story(4_000);
        let Some((get, writes)) = first_stale_read(&run) else { continue };
        let (position, selection) = (run.len(), &Selection::default());
        let view = View {
            recording: &run,
            snapshot: &run.snapshot(position),
            position,
            now: run.ended(),
            selection,
        };
        for (width, height) in [(360.0, 400.0), (700.0, 400.0), (960.0, 540.0)] {
            let areas = Story::of(&run)
                .show(&view, false, |scene| StageView::SEQUENCE.still(scene, Size { width, height }).areas);
            let is_drawn = |op: &Op| areas.iter().any(|area| area.thing == Thing::Request(op.request));
            shortened += usize::from(!run.trace().requests().iter().all(is_drawn));
            assert!(is_drawn(get), "{} is missing, {width} wide, in:\n{file}", get.id);
            // The checker names the first write that the get misses, and a picture the one that has superseded it.
            let concerns = |op: &&Op| op.kind.is_write() && op.key == get.key && op.start_at < get.start_at;
            let mut drawn = run.trace().requests().iter().filter(concerns).filter(|op| is_drawn(op));
            assert!(
                writes.is_empty() || drawn.any(|op| writes.iter().any(|write| write.start_at <= op.start_at)),
                "the write that {} misses is missing, {width} wide, in:\n{file}",
                get.id
            );
        }
    }
    assert!(shortened > 100, "only {shortened} diagrams left something out");
}
