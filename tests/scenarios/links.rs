//! Stored links to built-in scenarios still open the run that they were made from.

use ringside_sim::share::link::FileLink;

#[test]
fn stored_links_open_the_same_run() {
    for (name, text, digest) in [
        ("where-a-key-lives", "#v1.p.ARF3aGVyZS1hLWtleS1saXZlc66N0JYGAAAAAQAAAOmyFcE", "dc6e84eebf61c59a"),
        ("merkle-trees", "#v1.p.AQxtZXJrbGUtdHJlZXO43O7CAwAAAAEAAACuXsLf", "ccb90a74ebf711fc"),
    ] {
        let link = FileLink::parse(text).expect(name);
        assert_eq!(link.name.as_deref(), Some(name));
        let stops = link.file.scenario().lesson.as_ref().map(|lesson| lesson.stops.len());
        assert_eq!(stops, Some(4), "{name}: embeds refer to its stops");
        assert_eq!(format!("{:016x}", super::run(link.file.scenario().clone()).digest()), digest, "{name}");
    }
}
