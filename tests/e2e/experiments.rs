//! The experiments of an opened file. The numbers on the stage are compared with the report of the shared run, replayed natively.

use super::visit::Visit;
use ringside_report::Report;
use ringside_sim::Recording;
use ringside_sim::share::link::FileLink;
use ringside_tests::own_cluster;
use serde_json::Value;

/// A playground, with the reports of its run before and after the latest action.
struct Lab {
    visit: Visit,
    before: Value,
    after: Value,
}

/// What `ringside run --json` says of the run, up to where the clock stands.
fn report(visit: &Visit) -> Value {
    let link = visit.link();
    let fragment = link.split(['#', '&']).nth(1).expect("a link has a fragment");
    let link = FileLink::parse(&format!("#{fragment}")).unwrap_or_else(|error| panic!("{link}: {error}"));
    let mut run = Recording::open(link.file, link.acts);
    run.run_on(visit.moment().event);
    serde_json::from_str(&Report::of(&run).to_json()).expect("a report is JSON")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn word(value: &Value) -> &str {
    value.as_str().expect("a string")
}

fn number(value: &Value) -> u64 {
    value.as_u64().expect("a count")
}

impl Lab {
    /// A playground after one put.
    fn new() -> Self {
        let visit = Visit::to(&own_cluster());
        visit.ask("Put");
        Self { before: Value::Null, after: report(&visit), visit }
    }

    fn run(&mut self, experiment: &str) {
        self.visit.pick("Ring");
        self.visit.ask(experiment);
        self.before = std::mem::replace(&mut self.after, report(&self.visit));
        self.visit.page.assert_no_errors();
    }

    /// By how much the latest action raised a metric.
    fn rise(&self, group: &str, name: &str) -> u64 {
        number(&self.after["metrics"][group][name]) - number(&self.before["metrics"][group][name])
    }

    /// The requests of the latest action.
    fn requests(&self) -> &[Value] {
        &list(&self.after["ops"])[list(&self.before["ops"]).len()..]
    }

    /// The holder and the owner of the latest hint.
    fn hint(&self) -> [&str; 2] {
        let hint = list(&self.after["ops"])
            .iter()
            .flat_map(|op| list(&op["hinted"]))
            .next_back()
            .expect("a hint was stored");
        [word(&hint["holder"]), word(&hint["owner"])]
    }

    fn crash(&mut self) -> &mut Self {
        self.run("Crash a replica");
        let (page, [holder, owner]) = (&self.visit.page, self.hint());
        page.status().wait_text(&format!("{holder} stores it as a hint for {owner}."));
        page.region("Ring").get("button", &format!("Node {owner}, down")).wait();
        let up = list(&self.after["nodes"]).iter().filter(|node| node["state"] == "up").count();
        self.visit.pick("Gossip").wait_text(&format!("{up} of {up} suspect {owner}."));
        assert_eq!(self.rise("hints", "stored"), 1);
        self
    }

    fn restart(&mut self) -> &mut Self {
        self.run("Restart");
        let [holder, owner] = self.hint();
        self.visit
            .page
            .status()
            .wait_text(&format!("Hinted handoff delivered the missed writes to {owner}. {holder} kept them"));
        assert_eq!(self.rise("hints", "delivered") + self.rise("hints", "superseded"), 1);
        self
    }

    fn split_and_heal(&mut self) -> &mut Self {
        self.run("Split the network");
        if self.requests()[2]["outcome"] == "ok" {
            self.visit.page.status().wait_text("answers, but with an old value");
        }
        let mut written: Vec<Value> = self.requests()[..2].iter().map(|put| put["value"].clone()).collect();
        written.sort_by_key(Value::to_string);
        for value in &written {
            self.visit.picture("Ring").wait_text(&format!("holds {}", word(value)));
        }
        self.run("Heal");
        let get = self.requests().last().expect("healing ends with a get");
        assert_eq!(list(&get["values"]), written);
        for part in ["Vector clocks detect the conflict", "the get returned 2 siblings"] {
            self.visit.page.status().wait_text(part);
        }
        let siblings = list(&self.after["keys"]["cart"][word(&get["coordinator"])]);
        assert_eq!(siblings.len(), 2);
        self.visit.pick("Versions");
        for sibling in siblings {
            self.visit.picture("Versions").wait_text(&format!(
                "{} ({})",
                word(&sibling["value"]),
                word(&sibling["dot"])
            ));
        }
        self
    }

    fn repair(&mut self) -> &mut Self {
        self.run("Repair a stale replica");
        // Each exchange with a replica that is not stale ends at the root hash.
        let hashes = self.rise("merkle", "hashes") - (self.rise("merkle", "exchanges") - 1);
        let (picture, sent) = (self.visit.pick("Merkle trees"), self.rise("merkle", "keys_sent"));
        let plural = if sent == 1 { "" } else { "s" };
        picture.wait_text(&format!("{hashes} hashes compared and {sent} key{plural} sent, instead of"));
        assert_eq!(sent, self.requests().len() as u64, "only the missed writes are sent");
        for put in self.requests() {
            picture.wait_text(&format!("sent {}.", word(&put["key"])));
        }
        self
    }

    fn add(&mut self) -> &mut Self {
        self.run("Add a node");
        self.shows_the_join();
        let shown = self.visit.picture("Rebalancing").text();
        for (before, after) in list(&self.before["nodes"]).iter().zip(list(&self.after["nodes"])) {
            let change =
                format!("{} holds {} keys, {} before.", word(&after["name"]), after["keys"], before["keys"]);
            assert_eq!(shown.contains(&change), before["keys"] != after["keys"], "{change} {shown}");
        }
        self
    }

    fn shows_the_join(&self) {
        let (picture, nodes) = (self.visit.pick("Rebalancing"), list(&self.after["nodes"]));
        for node in nodes {
            picture.wait_text(&format!("{} holds {} keys", word(&node["name"]), node["keys"]));
        }
        let new = nodes.last().expect("there are nodes");
        let (moved, all) =
            (number(&new["keys"]), nodes.iter().map(|node| number(&node["keys"])).sum::<u64>());
        picture.wait_text(&format!("{} has joined: {moved} copies moved.", word(&new["name"])));
        picture.wait_text(&format!(
            "moves {} % of the copies; hash mod nodes would move",
            (moved * 100 + all / 2) / all
        ));
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn experiments_in_the_order_of_their_buttons() {
    Lab::new().crash().restart().split_and_heal().repair().add();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_experiment_that_cannot_run_says_why_and_changes_nothing() {
    let visit = Visit::to(&own_cluster());
    let page = &visit.page;
    visit.select_node("A", "up");
    let split = visit.ask("Cut off A");
    page.button("Add a node").click();
    page.status().wait_text("A new node needs its keys from their previous owners. Heal the network first.");
    assert_eq!(visit.moment(), split);
    page.button("Start over").click();
    page.slider("N").set_value("1");
    page.button("Repair a stale replica").click();
    page.status().wait_text("Raise N first.");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn virtual_nodes_repeat_the_join_on_a_more_even_ring() {
    let spread = |report: &Value| {
        let keys = || list(&report["nodes"]).iter().map(|node| number(&node["keys"]));
        keys().max().unwrap_or(0) - keys().min().unwrap_or(0)
    };
    let mut lab = Lab::new();
    lab.run("Add a node");
    lab.visit.pick("Rebalancing");
    let (uneven, before) = (spread(&lab.after), lab.visit.moment());
    lab.visit.page.region("Rebalancing").get("slider", "Virtual nodes").set_value("6");
    lab.visit.wait_moment("another run", |now| *now != before);
    lab.after = report(&lab.visit);
    lab.shows_the_join();
    assert!(spread(&lab.after) < uneven, "{}", lab.after["nodes"]);
    assert_eq!(lab.visit.page.slider("Virtual nodes").attribute("aria-valuetext").as_deref(), Some("64"));
    lab.visit.page.assert_no_errors();
}
