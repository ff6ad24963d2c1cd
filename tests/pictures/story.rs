//! Small stories, as an author writes them.

use crate::pictures::dice::Dice;

const NAMES: [[&str; 7]; 4] = [
    ["A", "B", "C", "D", "E", "F", "G"],
    ["S1", "S2", "S3", "S4", "S5", "S6", "S7"],
    ["cass-1", "cass-2", "cass-3", "cass-4", "cass-5", "cass-6", "cass-7"],
    ["oslo", "rome", "lima", "kyiv", "bern", "doha", "suva"],
];
/// No two are equal, so a value identifies its write.
const VALUES: [[&str; 9]; 4] = [
    ["milk", "tea", "eggs", "rice", "salt", "oat milk", "bread", "jam", "figs"],
    ["1", "2", "3", "4", "5", "6", "7", "8", "9"],
    [
        "[rice]",
        "[salt]",
        "[rice, tea]",
        "[rice, beans, oats, lemon]",
        "[salt, rice]",
        "[tea]",
        "[rice, figs]",
        "[]",
        "[jam]",
    ],
    [
        "cart of user 42: milk",
        "cart of user 42: eggs",
        "shopping cart of user 42: tea",
        "shopping cart of user 42: jam",
        "shopping cart of user 7: tea",
        "status = away since noon",
        "status = busy since noon",
        "ada@example.org",
        "bob@example.org",
    ],
];
const KEYS: [[&str; 2]; 3] = [["cart", "user"], ["x", "y"], ["user:42", "session:1187"]];
/// The beginnings of stories with a point. `X` and `Y` stand for two nodes; a request without a node asks any.
const PLOTS: [&[&str]; 11] = [
    &["put X", "partition X", "put X", "get Y"],
    &["partition X", "put X all", "get X one", "get Y one"],
    &["put Y", "crash X", "put Y", "restart X", "get X one"],
    &["partition X", "put Y one", "delete Y one", "get X one"],
    &["skew X", "put X", "put Y", "get"],
    &["skew X", "partition X", "put X one", "heal", "put Y", "get"],
    &["put all", "wipe X", "get X one"],
    &["partition X", "put X one", "put Y one", "heal", "get", "put"],
    &["partition X", "put X one", "crash X", "remove X", "get one"],
    &["put X one", "race Y one"],
    &["put X one", "crash X", "remove X", "get one"],
];
/// Stories in which replicas merge writes that conflict, or data whose tombstone is gone. `wait` outlasts a tombstone, and
/// `overlap` is a put that begins while the previous one is in flight.
const REPAIRS: [&[&str]; 10] = [
    &["skew X", "partition X", "put X one", "put Y one", "heal", "get Y one", "get"],
    &["skew X", "partition X", "put X one", "put Y one", "heal", "repair X", "get"],
    &["skew X", "partition X", "put X one", "delete Y one", "heal", "get Y all"],
    &["skew X", "partition X", "put X one", "put Y one", "heal", "crash Y", "remove Y"],
    &["skew X", "put X", "overlap Y", "get"],
    &["put Y", "partition X", "put X all", "get Y", "get X one"],
    &["put all", "crash X", "delete Y one", "wait", "restart X", "repair X", "get"],
    &["put all", "crash X", "delete Y one", "wait", "restart X", "get Y all"],
    &["put all", "crash X", "delete Y one", "wait", "restart X", "leave X", "get"],
    &["partition X", "put X one", "put Y one", "heal", "repair Y", "get"],
];
/// Stories in which a write gets no hint, or a repair fails or needs its second pass.
const RECOVERIES: [&[&str]; 4] = [
    &["put all", "crash X", "lull", "put Y one", "restart X", "get X one", "repair X"],
    &["partition X", "lull", "put X one", "heal", "repair Y", "get Y one"],
    &["put all", "crash X", "put Y one", "repair Y", "restart X", "repair Y"],
    &["partition X", "lull", "put X one", "heal", "lose merkle", "repair Y", "get"],
];
/// Stories that are too long for a small diagram.
const INCIDENTS: [&[&str]; 4] = [
    &[
        "put all",
        "crash X",
        "put Y one",
        "wait",
        "restart X",
        "get X one",
        "wait",
        "repair X",
        "get X one",
        "get",
    ],
    &[
        "put all",
        "crash X",
        "delete Y one",
        "wait",
        "restart X",
        "wait",
        "repair X",
        "get",
        "wait",
        "get Y all",
    ],
    &["partition X", "put Y one", "get Y one", "wait", "get X one", "heal", "repair Y", "wait", "put", "get"],
    &["put all", "wait", "wipe X", "get Y one", "get X one", "wait", "repair X", "put Y", "get"],
];
/// Stories about causes that messages do not show. A `pause` lets a node give up on a silent replica, and a `lull` lets it suspect
/// one. A `blind` put carries no context, and `lose` drops the next message of a kind.
const CAUSES: [&[&str]; 12] = [
    &["crash X", "put Y", "pause", "restart X", "get Y", "put"],
    &["partition X", "put Y", "pause", "get Y", "heal", "put Y", "get"],
    &["crash X", "lull", "get", "put", "get Y all", "get Y"],
    &["crash X", "crash Y", "lull", "get", "put all", "get one"],
    &["partition X", "lull", "get X", "put X", "get Y", "heal", "get"],
    &["lose write-ack", "put X", "lose write", "put Y", "lose read-reply", "get"],
    &["put X", "blind X", "get", "put Y", "put X", "get"],
    &["partition X", "put X one", "put Y one", "heal", "pause", "repair X", "get"],
    &["crash X", "restart X", "partition X", "put X one", "put Y one", "heal", "get Y all"],
    &["partition X", "put X all", "put X one", "heal", "get"],
    &["get X", "put Y", "get Y", "crash Y", "get X", "put X"],
    &["put X", "put X", "put X", "get X", "put Y", "put X", "get"],
];
const CLIENTS: [&str; 3] = ["Alice", "Bob", "Carol"];

/// A scenario file, and settings to compare it with.
pub(crate) struct Story {
    pub(crate) file: String,
    pub(crate) versus: &'static str,
}

struct Author {
    dice: Dice,
    /// The last one is no member at the start.
    nodes: Vec<&'static str>,
    values: Vec<&'static str>,
    keys: [&'static str; 2],
    has_datacenters: bool,
    down: Vec<&'static str>,
    is_split: bool,
    has_changed_members: bool,
}

impl Story {
    pub(crate) fn of(seed: u64) -> Self {
        Self::with_plot(seed, |author| if author.dice.below(4) == 0 { &[] } else { author.dice.pick(&PLOTS) })
    }

    /// A story about repairs and handoffs.
    pub(crate) fn of_repairs(seed: u64) -> Self {
        Self::with_plot(seed, |author| author.dice.pick(&REPAIRS))
    }

    /// An incident over hours: a write that a node misses, long waits in which hints expire and tombstones are collected, and repairs.
    pub(crate) fn of_incident(seed: u64) -> Self {
        let mut story = Self::with_plot(seed, |author| author.dice.pick(&INCIDENTS));
        let mut dice = Dice::new(seed);
        let mut parts = story.file.split("plus = \"6s\"");
        let first = parts.next().unwrap_or_default().to_owned();
        story.file = parts
            .fold(first, |file, part| format!("{file}plus = {:?}{part}", dice.pick(&["90s", "20m", "3h"])))
            .replace("[cluster]\n", "[cluster]\ngossip = \"off\"\nanti_entropy = \"off\"\n");
        if dice.below(2) == 0 {
            story.file = story.file.replace("[cluster]\n", "[cluster]\nread_fanout = \"needed\"\n");
        }
        story
    }

    /// A story under Cassandra's rules, mostly about outages beyond the hint window, and repairs.
    pub(crate) fn of_recovery(seed: u64) -> Self {
        let mut story = Self::with_plot(seed, |author| {
            if author.dice.below(3) == 0 { author.dice.pick(&REPAIRS) } else { author.dice.pick(&RECOVERIES) }
        });
        let preset = [
            "rules = 'cassandra'",
            "quorum = 'strict'",
            "hint_holder = 'coordinator'",
            "hint_window = '1s'",
            "anti_entropy = 'off'",
            "versions = 'lww'",
        ];
        for line in preset {
            if !story.file.contains(&format!("\n{}", line.split('\'').next().unwrap_or(line))) {
                story.file = story.file.replace("[cluster]\n", &format!("[cluster]\n{line}\n"));
            }
        }
        story
    }

    /// A story about beliefs, lost messages or siblings.
    pub(crate) fn of_causes(seed: u64) -> Self {
        let mut story = Self::with_plot(seed, |author| author.dice.pick(&CAUSES));
        let mut dice = Dice::new(seed ^ u64::MAX);
        let reads = dice.pick(&["", "read_fanout = \"needed\"\n"]);
        let clocks = dice.pick(&["", "", "versions = \"plain\"\n", "clock_limit = 1\n"]);
        let clocks = if story.file.contains("versions = ") { "" } else { clocks };
        story.file =
            story.file.replace("[cluster]\n", &format!("[cluster]\nanti_entropy = \"off\"\n{reads}{clocks}"));
        story
    }

    fn with_plot(seed: u64, choose: fn(&mut Author) -> &'static [&'static str]) -> Self {
        let mut author = Author {
            dice: Dice::new(seed),
            nodes: Vec::new(),
            values: Vec::new(),
            keys: KEYS[0],
            has_datacenters: false,
            down: Vec::new(),
            is_split: false,
            has_changed_members: false,
        };
        author.nodes = author.dice.pick(&NAMES)[..4 + author.dice.below(4)].to_vec();
        (author.values, author.keys) = (author.dice.pick(&VALUES).to_vec(), author.dice.pick(&KEYS));
        author.has_datacenters = author.nodes.len() > 4 && author.dice.below(5) == 0;
        let key = author.keys[0];
        let data = if author.dice.below(2) == 0 {
            format!("data = {{ {key:?} = {:?} }}\n", author.value())
        } else {
            String::new()
        };
        let plot = choose(&mut author);
        let mut cluster = author.cluster(plot.contains(&"skew X"));
        if plot.contains(&"wait") {
            cluster += "tombstones = \"2s\"\nhint_window = \"1s\"\n";
        }
        let cast = [author.member(), author.member()];
        let mut steps: Vec<String> = plot.iter().map(|line| author.plotted(line, cast)).collect();
        for _ in steps.len()..3 + author.dice.below(6) {
            steps.push(author.step());
        }
        let steps: String = steps.iter().map(|step| format!("  {{ {step} }},\n")).collect();
        let ring = author.ring(steps.contains("join"));
        let versus = author.dice.pick(&[
            "r=1 w=1",
            "r=2 w=2",
            "w=1",
            "quorum=strict",
            "quorum=sloppy hinted_handoff=true",
            "versions=lww",
            "read_repair=off",
        ]);
        // Repairs take the even seeds and incidents every eighth, so these periods are odd.
        let format = if seed.is_multiple_of(3) { 1 } else { 2 };
        let holder = if seed % 5 < 2 { "hint_holder = \"coordinator\"\n" } else { "" };
        Self {
            file: format!(
                "ringside = {format}\nseed = {seed}\n{data}step = [\n{steps}]\n\n[cluster]\n{holder}{cluster}{ring}"
            ),
            versus,
        }
    }
}

impl Author {
    fn members(&self) -> Vec<&'static str> {
        self.nodes[..self.nodes.len() - 1].to_vec()
    }

    fn member(&mut self) -> &'static str {
        self.dice.pick(&self.members())
    }

    fn value(&mut self) -> &'static str {
        let at = self.dice.below(self.values.len());
        self.values.remove(at)
    }

    fn cluster(&mut self, last_write_wins: bool) -> String {
        let members = self.members();
        let mut lines = if self.has_datacenters {
            let (east, west) = members.split_at(members.len() / 2);
            let level = self.dice.pick(&["local-quorum", "quorum", "one"]);
            vec![format!(
                "datacenters = {{ east = {east:?}, west = {west:?} }}\nn = {{ east = 2, west = 2 }}\nr = {level:?}\nw = {level:?}"
            )]
        } else {
            let n = self.dice.pick(&[1, 2, 3, 3, 3, 3]);
            vec![format!(
                "nodes = {members:?}\nn = {n}\nr = {}\nw = {}",
                1 + self.dice.below(n),
                1 + self.dice.below(n)
            )]
        };
        let quorum = self.dice.pick(&[
            "",
            "",
            "",
            "quorum = \"strict\"",
            "quorum = \"strict\"\nhinted_handoff = false",
        ]);
        let versions = if last_write_wins || self.dice.below(4) == 0 { "versions = \"lww\"" } else { "" };
        let repair = self.dice.pick(&["", "", "", "read_repair = \"off\"", "read_repair = \"blocking\""]);
        lines.extend(
            [quorum, versions, repair].into_iter().filter(|line| !line.is_empty()).map(str::to_owned),
        );
        lines.join("\n") + "\n"
    }

    /// One ring in five is hashed. The others have 1 to 3 tokens per node, at multiples of 4 or 5.
    fn ring(&mut self, has_joiner: bool) -> String {
        if self.dice.below(5) == 0 {
            return String::new();
        }
        let (apart, each) = (self.dice.pick(&[4, 5]), 1 + self.dice.below(3));
        let nodes = if has_joiner { self.nodes.clone() } else { self.members() };
        let mut free: Vec<usize> = (0..100).step_by(apart).collect();
        let mut tokens = Vec::new();
        for node in &nodes {
            let own: Vec<usize> = (0..each.min(100 / apart / nodes.len()))
                .map(|_| free.remove(self.dice.below(free.len())))
                .collect();
            tokens.push(format!("{node:?} = {own:?}"));
        }
        let keys = self.keys.map(|key| format!("{key:?} = {}", self.dice.below(100)));
        format!("\n[ring]\ntokens = {{ {} }}\nkeys = {{ {} }}\n", tokens.join(", "), keys.join(", "))
    }

    /// A line of a plot.
    fn plotted(&mut self, line: &str, [x, y]: [&'static str; 2]) -> String {
        let words: Vec<&str> = line.split(' ').collect();
        let node = match words.get(1) {
            Some(&"X") => x,
            Some(&"Y") => y,
            _ => self.member(),
        };
        let level = words.last().copied().filter(|word| ["one", "all"].contains(word));
        match words[0] {
            "put" | "get" | "delete" => self.request(words[0], self.keys[0], node, level),
            "race" => format!("{}, after = \"op1\"", self.request("get", self.keys[0], node, level)),
            "overlap" => format!("{}, plus = \"1ms\"", self.request("put", self.keys[0], node, level)),
            "wait" => "plus = \"6s\", note = true".to_owned(),
            "pause" => "plus = \"600ms\", note = true".to_owned(),
            "lull" => "plus = \"25s\", note = true".to_owned(),
            "blind" => self.request("put", self.keys[0], node, level).replace(" }", ", context = \"none\" }"),
            "lose" => format!("drop = {{ kind = {:?} }}", words[1]),
            fault => self.fault(fault, node),
        }
    }

    fn step(&mut self) -> String {
        let (node, key) = (self.member(), self.keys[usize::from(self.dice.below(6) == 0)]);
        let levels =
            if self.has_datacenters { ["local-quorum", "quorum", "all"] } else { ["one", "quorum", "all"] };
        let level = (self.dice.below(5) == 0).then(|| self.dice.pick(&levels));
        match self.dice.below(20) {
            0 | 1 if !self.down.is_empty() => self.fault("restart", self.down[0]),
            0..=2 if !self.down.contains(&node) => self.fault("crash", node),
            3 | 4 => self.fault(if self.is_split { "heal" } else { "partition" }, node),
            5 => self.fault("skew", node),
            6 | 7 if !(self.has_changed_members || self.is_split) => match self.down.first().copied() {
                Some(dead) => self.fault("remove", dead),
                None if self.has_datacenters || self.dice.below(2) == 0 => self.fault("leave", node),
                None => self.fault("join", self.nodes[self.nodes.len() - 1]),
            },
            8 => self.request("delete", key, node, level),
            9..=13 => self.request("get", key, node, level),
            _ => self.request("put", key, node, level),
        }
    }

    fn fault(&mut self, kind: &str, node: &'static str) -> String {
        self.has_changed_members |= ["join", "leave", "remove"].contains(&kind);
        self.down.retain(|down| *down != node || !["restart", "remove"].contains(&kind));
        self.down.extend((kind == "crash").then_some(node));
        self.is_split = kind == "partition" || self.is_split && kind != "heal";
        match kind {
            "heal" => "heal = true".to_owned(),
            "partition" if self.has_datacenters => "partition = [[\"east\"], [\"west\"]]".to_owned(),
            "partition" => {
                let mut side = vec![node, self.member()];
                side.dedup();
                format!("partition = [{:?}]", &side[..=self.dice.below(side.len())])
            }
            "skew" => {
                format!("skew = {{ node = {node:?}, by = {:?} }}", self.dice.pick(&["500ms", "-200ms", "3s"]))
            }
            _ => format!("{kind} = {node:?}"),
        }
    }

    fn request(&mut self, kind: &str, key: &str, via: &str, level: Option<&str>) -> String {
        let value = if kind == "put" { format!(", value = {:?}", self.value()) } else { String::new() };
        let level = level
            .map(|level| format!(", {} = {level:?}", if kind == "get" { "r" } else { "w" }))
            .unwrap_or_default();
        format!(
            "{kind} = {{ key = {key:?}{value}, client = {:?}, via = {via:?}{level} }}",
            self.dice.pick(&CLIENTS)
        )
    }
}
