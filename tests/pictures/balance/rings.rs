//! Generated clusters, each with membership changes, faults or conflicting writes.

use crate::pictures::dice::Dice;

/// The nodes that join or replace another.
const NEWCOMERS: [&str; 2] = ["X", "Y"];

struct Author {
    dice: Dice,
    members: Vec<&'static str>,
    /// The members, and the newcomers that steps have added.
    named: Vec<&'static str>,
}

pub(crate) fn story(seed: u64) -> String {
    let mut author = Author { dice: Dice::new(seed), members: Vec::new(), named: Vec::new() };
    author.members = ["A", "B", "C", "D", "E", "F", "G"][..3 + author.dice.below(5)].to_vec();
    author.named = author.members.clone();
    let founders = author.members.clone();
    let steps = match author.dice.below(6) {
        0 => author.faults(),
        1 | 2 => author.writes(),
        _ => (0..1 + author.dice.below(2)).flat_map(|_| author.change()).collect(),
    };
    let steps: String = steps.iter().map(|step| format!("  {{ {step} }},\n")).collect();
    let data = author.dice.pick(&[
        "filler = 200",
        "filler = 60",
        "filler = 90",
        "filler = 20",
        "data = { a = 1, b = 2, c = 3 }",
    ]);
    let fanout = author.dice.pick(&[1, 1, 3, 5]);
    let versions = author.dice.pick(&["dotted", "plain", "plain", "lww"]);
    let detector = author.dice.pick(&["phi 2", "timeout 1s"]);
    let layout = author.layout();
    format!(
        "ringside = 1\nseed = {seed}\n{data}\nstep = [\n{steps}]\n[cluster]\nnodes = {founders:?}\nr = 1\nw = 1\ngossip = '200ms'\n\
         gossip_fanout = {fanout}\nfailure_detector = '{detector}'\nanti_entropy = 'off'\nversions = '{versions}'\n{layout}\n"
    )
}

impl Author {
    fn member(&mut self) -> &'static str {
        self.dice.pick(&self.members.clone())
    }

    fn layout(&mut self) -> String {
        let (n, vnodes) = (self.dice.pick(&[1, 1, 2, 3, 3, 3, 6]), self.dice.pick(&[1, 1, 4]));
        let hashed = format!("n = {n}\nvnodes = {vnodes}");
        match self.dice.below(7) {
            0 => {
                let racks =
                    self.named.clone().into_iter().map(|node| format!("{node} = 'r{}'", self.dice.below(3)));
                format!("{hashed}\nracks = {{ {} }}", racks.collect::<Vec<_>>().join(", "))
            }
            1 => {
                let west: Vec<&str> = self.named.iter().copied().skip(1).step_by(2).collect();
                let east: Vec<&str> = self.named.iter().copied().step_by(2).collect();
                let copies = format!("n = {{ east = 2, west = {} }}", self.dice.below(3));
                format!("{copies}\nvnodes = {vnodes}\ndatacenters = {{ east = {east:?}, west = {west:?} }}")
            }
            2 => {
                let size = self.dice.pick(&[10, 12, 100]);
                let token = |(rank, node): (usize, &&str)| format!("{node} = {}", rank * 7 % size);
                let tokens: Vec<String> = self.named.iter().enumerate().map(token).collect();
                format!("n = {n}\n[ring]\nsize = {size}\ntokens = {{ {} }}", tokens.join(", "))
            }
            3 => format!("{hashed}\npartitioning = 'even'"),
            4 => format!("n = {n}\npartitioning = {{ partitions = 16 }}"),
            _ => hashed,
        }
    }

    fn newcomer(&mut self) -> &'static str {
        let new =
            NEWCOMERS.into_iter().find(|node| !self.named.contains(node)).expect("a story has two changes");
        self.named.push(new);
        self.members.push(new);
        new
    }

    /// A member that the next step takes away. A stays, so that its datacenter keeps a node.
    fn leaver(&mut self) -> &'static str {
        let at = 1 + self.dice.below(self.members.len() - 1);
        self.members.remove(at)
    }

    fn change(&mut self) -> Vec<String> {
        let mut steps = match self.dice.below(4) {
            0 => vec![format!("join = '{}'", self.newcomer())],
            1 => vec![format!("leave = '{}'", self.leaver())],
            2 => {
                let dead = self.leaver();
                vec![format!("crash = '{dead}'"), format!("plus = '2s', remove = '{dead}'")]
            }
            _ => {
                let (dead, new) = (self.leaver(), self.newcomer());
                vec![
                    format!("crash = '{dead}'"),
                    format!("plus = '2s', replace = {{ dead = '{dead}', new = '{new}' }}"),
                ]
            }
        };
        steps.push("plus = '2s', note = true".to_owned());
        steps
    }

    fn faults(&mut self) -> Vec<String> {
        let node = self.member();
        let (fault, end) = match self.dice.below(3) {
            0 => (format!("crash = '{node}'"), format!("restart = '{node}'")),
            1 => (format!("pause = '{node}'"), format!("resume = '{node}'")),
            _ => (format!("partition = [['{node}']]"), "heal = true".to_owned()),
        };
        vec![
            format!("plus = '1s', {fault}"),
            format!("plus = '3s', {end}"),
            "plus = '1s', note = true".to_owned(),
        ]
    }

    fn writes(&mut self) -> Vec<String> {
        let mut steps = vec![format!("skew = {{ node = '{}', by = '1s' }}", self.member())];
        for value in 0..3 + self.dice.below(4) {
            let (via, client) = (self.member(), self.dice.pick(&["Alice", "Alice", "Bob"]));
            let request = format!("via = '{via}', client = '{client}'");
            let context = self.dice.pick(&["", "", ", context = 'none'"]);
            steps.push(match self.dice.below(8) {
                0 => format!("get = {{ key = 'k', {request} }}"),
                1 => format!("put = {{ key = 'other', value = 'v{value}', {request} }}"),
                2 => format!("wipe = '{via}'"),
                _ => format!("put = {{ key = 'k', value = 'v{value}', {request}{context} }}"),
            });
        }
        steps
    }
}
