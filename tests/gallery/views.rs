//! The views of the gallery: where each is, and how to get there.

use ringside_sim::Scenario;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::share::link::FileLink;
use ringside_tests::own_cluster;

/// What is done before a picture.
pub(super) enum Act {
    /// To the end of the run.
    End,
    /// A button.
    Press(&'static str),
    /// A button of a region.
    In(&'static str, &'static str),
    /// A button of a group, the first whose name begins so.
    Node(&'static str),
    /// A tab.
    Tab(&'static str),
    /// An option of a list.
    Choose(&'static str, &'static str),
    /// A slider.
    Slide(&'static str, &'static str),
    /// A line of text.
    Fill(&'static str, &'static str),
    /// A key, with the focus in the ring.
    Key(&'static str),
    /// All that is folded away and matches a selector.
    Unfold(&'static str),
    /// Types a mistake at the beginning of the Editor's text.
    Write(&'static str),
    /// Until the page says so.
    Wait(&'static str),
}

/// A view: its name, where it is, and how to get there.
pub(super) struct View {
    pub(super) name: &'static str,
    pub(super) fragment: String,
    pub(super) acts: Vec<Act>,
}

/// All of them.
pub(super) fn all() -> impl Iterator<Item = View> {
    stage().into_iter().chain(views()).chain(panels()).chain(stories()).chain(scenarios())
}

fn named(name: &'static str, fragment: &str, acts: Vec<Act>) -> View {
    View { name, fragment: fragment.to_owned(), acts }
}

/// Each view of the stage, after the experiment that fills it.
fn stage() -> Vec<View> {
    let after = |name, buttons: &[&'static str]| {
        named(name, &own_cluster(), buttons.iter().copied().map(Act::Press).collect())
    };
    vec![
        after("stage-ring", &[]),
        after("stage-hint", &["Crash a replica"]),
        after("stage-split", &["Split the network"]),
        after("stage-versions", &["Split the network", "Heal"]),
        after("stage-merkle", &["Repair a stale replica"]),
        after("stage-rebalancing", &["Add a node"]),
        named(
            "stage-gossip",
            &own_cluster(),
            vec![
                Act::Press("Crash a replica"),
                Act::Press("Next"),
                Act::Press("More views"),
                Act::Tab("Gossip"),
            ],
        ),
        named("stage-node", "#s=five-nodes", vec![Act::Press("Node B, up")]),
        named(
            "stage-traffic",
            "#s=five-nodes",
            vec![Act::Press("Run traffic"), Act::Wait("Requests succeed")],
        ),
        named("lesson", "#topic=read-path&stop=3", vec![]),
        named("lesson-to-try", "#topic=hash-ring&stop=9", vec![]),
        named("stage-sequence", "#s=five-nodes&view=spacetime", vec![]),
        named("stage-members", "#s=five-nodes&view=members", vec![]),
        named("stage-charts", "#s=five-nodes&view=charts", vec![]),
        named("stage-empty", "#s=five-nodes&view=merkle", vec![]),
        named(
            "stage-datacenters",
            "#s=sandbox",
            vec![
                Act::Unfold(".side details"),
                Act::Choose("Datacenters", "two"),
                Act::Press("Put"),
                Act::Press("Fewer controls"),
            ],
        ),
    ]
}

fn views() -> Vec<View> {
    let own = |name: &'static str, text: &str, acts: Vec<Act>| {
        let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        View { name, fragment: FileLink::to(scenario.into()).to_text(), acts }
    };
    let load = |nodes: &str| {
        format!(
            "ringside = 1\ntitle = \"Under load\"\nuntil = \"3s\"\n[cluster]\n{nodes}\n[network]\ndelay = \
             \"exponential 5ms\"\n[[step]]\nat = \"1ms\"\nworkload = {{ clients = 5, rate = 200, keys = 20, for = \"3s\" }}\n"
        )
    };
    let waits = "ringside = 1\ntitle = \"N = 5 waits\"\nuntil = \"2s\"\n[[step]]\nat = \"1ms\"\nput = { key = \"cart\", value = \
                 \"milk\" }\n[[step]]\nat = \"10ms\"\ncrash = \"A\"\n[[step]]\nat = \"20ms\"\nset = { n = 5, r = 3, w = 3 \
                 }\n[[step]]\nat = \"5s\"\nget = { key = \"cart\" }\n";
    let many = load("nodes = 1000\nvnodes = 256\nr = 1\nw = 1");
    vec![
        named("view-story", "#s=stale-read", vec![Act::Press("Fewer controls"), Act::Press("Step forward")]),
        named("view-request", "#s=stale-read", vec![Act::End]),
        named("view-request-put", "#s=one-put-three-copies", vec![Act::End]),
        named("view-node", "#s=hinted-handoff", vec![Act::End, Act::Node("Node B")]),
        own("view-warnings", waits, vec![Act::End]),
        named("view-key", "#s=siblings", vec![Act::End, Act::Tab("Key")]),
        named(
            "view-message",
            "#s=one-put-three-copies",
            vec![Act::Slide("Timeline", "3"), Act::Tab("Message")],
        ),
        named("view-hint-stored", "#s=hinted-handoff&at=200ms", vec![]),
        named("view-versions", "#s=siblings", vec![Act::End, Act::Tab("Versions")]),
        named("view-merkle", "#s=anti-entropy", vec![Act::End, Act::Tab("Merkle trees")]),
        named("view-members", "#s=who-says-it-is-down", vec![Act::End, Act::Tab("Members")]),
        named(
            "view-suspicion",
            "#s=who-says-it-is-down",
            vec![Act::End, Act::Node("Node C"), Act::Tab("Members")],
        ),
        named("view-properties", "#s=not-linearizable", vec![Act::End, Act::Tab("Properties")]),
        own(
            "view-charts",
            &load("nodes = 5\nr = 1\nw = 1"),
            vec![Act::Slide("Timeline", "1500"), Act::Tab("Charts")],
        ),
        named("view-moving", "#s=adding-nodes-safely&at=200ms", vec![]),
        own("view-twenty", &load("nodes = 20"), vec![Act::Slide("Timeline", "700"), Act::Node("Node H")]),
        own("view-thousand", &many, vec![Act::Slide("Timeline", "300"), Act::Tab("Members")]),
        named("view-sandbox", "#s=sandbox", vec![]),
        named("view-menu", "#s=sandbox", vec![Act::Press("More"), Act::Choose("Palette", "muted")]),
        named("view-damaged-link", "#v1.p.AAAA", vec![]),
    ]
}

/// What is open only when somebody opens it.
fn panels() -> Vec<View> {
    let compare = vec![Act::Slide("Nodes", "16"), Act::Slide("N", "12"), Act::Tab("Quorum")];
    let sandbox = |name, acts| named(name, "#s=sandbox", acts);
    vec![
        sandbox("panel-settings", vec![Act::Unfold(".side details")]),
        sandbox(
            "panel-request-refused",
            vec![Act::Fill("Key", ""), Act::Press("Put"), Act::Unfold(".request details")],
        ),
        sandbox("panel-node-acts", vec![Act::Node("Node C"), Act::Unfold(".more")]),
        sandbox("panel-partition", vec![Act::Node("Node C"), Act::In("Ring", "Partition")]),
        sandbox(
            "panel-partitioned",
            vec![Act::In("Ring", "Partition"), Act::In("Ring", "Cut"), Act::Press("Put"), Act::End],
        ),
        sandbox("panel-quorum-table", compare),
        sandbox("panel-joining", vec![Act::Press("Join"), Act::Press("Step forward")]),
        sandbox(
            "panel-loss",
            vec![Act::Unfold(".side details"), Act::Choose("Loss", "10 %"), Act::Press("Run traffic")],
        ),
        named(
            "panel-next",
            "#s=one-put-three-copies",
            vec![Act::Slide("Timeline", "2"), Act::Unfold(".next, .next details")],
        ),
        named(
            "panel-held",
            "#s=one-put-three-copies",
            vec![
                Act::Slide("Timeline", "2"),
                Act::Key("\u{e015}"),
                Act::Tab("Message"),
                Act::In("Inspector", "Hold"),
            ],
        ),
        named(
            "panel-runs",
            "#s=one-put-three-copies",
            vec![
                Act::Slide("Timeline", "3"),
                Act::Key("b"),
                Act::Wait("This is a copy"),
                Act::Unfold(".kept"),
            ],
        ),
        named("panel-why", "#s=stale-read", vec![Act::End, Act::In("Narration", "Why?")]),
        named("panel-why-answer", "#s=stale-read", vec![Act::End, Act::In("Inspector", "Why?")]),
        named("editor", "#editor", vec![Act::Wait("Play")]),
        named("editor-mistake", "#editor", vec![Act::Wait("Play"), Act::Write("replicas = 3\n")]),
        sandbox("panel-help", vec![Act::Press("More"), Act::Press("Keys and terms")]),
        named(
            "panel-lecture",
            "#s=hinted-handoff",
            vec![Act::Press("More"), Act::Press("Lecture mode"), Act::Key("\u{e00f}")],
        ),
        named(
            "panel-everything",
            "#s=stale-read",
            vec![Act::End, Act::Node("Node B"), Act::Unfold("details")],
        ),
    ]
}

/// The states of a lesson: the index, a narrated step, a question, an answer and a task.
fn stories() -> Vec<View> {
    let story = |name, lesson: &str, acts| named(name, &format!("#s={lesson}&stage=story"), acts);
    let steps = |count: usize| (0..count).map(|_| Act::Press("Next")).collect();
    vec![
        named("story-index", "", vec![Act::Press("Lessons")]),
        story("story-told", "hinted-handoff", steps(1)),
        story("story-further", "hinted-handoff", steps(4)),
        story("story-where", "consistent-hashing", steps(1)),
        story("story-act", "both-sides-say-ok", steps(3)),
        story("story-messages", "read-repair", steps(2)),
        named("lesson-explore", "#s=siblings", steps(2)),
    ]
}

/// The built-in scenarios, where links open them.
fn scenarios() -> Vec<View> {
    let mut names: Vec<_> = ringside_sim::scenario::builtins().map(|(name, _)| name.to_owned()).collect();
    names.sort();
    let view = |name: String| {
        let fragment = format!("#s={name}");
        // The playground opens without the workbench's controls.
        let is_playground = [PLAYGROUND, "playground"].contains(&name.as_str());
        View { name: name.leak(), fragment, acts: if is_playground { Vec::new() } else { vec![Act::End] } }
    };
    names.into_iter().map(view).collect()
}
