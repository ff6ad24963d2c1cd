//! Reads a manual action for a running simulation.

use super::Recording;
use crate::format::{Context, read_acts};
use crate::model::act::Act;
use crate::model::scenario::Scenario;
use crate::model::setup::Setup;
use crate::support::spelling::read::Read;
use ringside_core::Config;

impl Scenario {
    /// Reads an action such as `put = { key = "cart", value = "milk" }` or `crash = "A"`, to be performed manually in this run
    /// while `config` is in force. It is one action, or one for each node of a datacenter or zone. If a node with a new name
    /// joins, it is the last node of the returned setup.
    ///
    /// ```
    /// use ringside_core::Config;
    /// use ringside_sim::{Act, Recording, Scenario};
    /// let run = Recording::new(Scenario::default());
    /// let (acts, _) = Scenario::parse_acts("heal = true", &run, &Config::default()).unwrap();
    /// assert_eq!(acts, [Act::Heal]);
    /// ```
    ///
    /// # Errors
    /// The first mistake found: where it is, what is wrong, and what would be right.
    pub fn parse_acts(text: &str, run: &Recording, config: &Config) -> Read<(Vec<Act>, Setup)> {
        let operations = run.operations(u64::MAX).collect();
        read_acts(text, Context { file: run.file(), operations, next_id: run.next_op_id() }, config)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::act::{Carried, OperationKind};
    use crate::model::vocabulary::ConfigChange;
    use ringside_core::NodeId;

    fn read_in(cluster: &str, text: &str) -> Result<(Vec<Act>, Setup), String> {
        let step = "[[step]]\nat = \"1ms\"\nget = { id = \"r1\", key = \"cart\" }";
        let run = Recording::new(Scenario::parse(&format!("ringside = 1\n{cluster}\n{step}")).unwrap());
        Scenario::parse_acts(text, &run, &Config::default()).map_err(|error| error.message)
    }

    fn read(text: &str) -> Result<(Act, Setup), String> {
        let (acts, setup) = read_in("", text)?;
        let [act] = <[Act; 1]>::try_from(acts).expect("there are no groups");
        Ok((act, setup))
    }

    #[test]
    fn a_datacenter_stands_for_its_nodes() {
        let centres = "[cluster]\ncentres = { east = [\"A\", \"B\", \"C\"], west = [\"D\", \"E\"] }";
        let (acts, _) = read_in(centres, "crash = \"west\"").unwrap();
        assert_eq!(acts, [Act::Crash(NodeId(3)), Act::Crash(NodeId(4))]);
    }

    #[test]
    fn an_action_knows_the_operations_of_the_run() {
        let (act, _) = read("put = { key = \"cart\", value = \"milk\", context = \"r1\" }").unwrap();
        let Act::Operation(operation) = act else { panic!("a put is an operation") };
        assert_eq!(operation.id, "op1");
        let OperationKind::Put { context, .. } = operation.kind else { panic!("it is a put") };
        assert_eq!(context, Carried::Of("r1".to_owned()));
    }

    #[test]
    fn a_node_of_a_new_name_is_the_last_one() {
        let (act, setup) = read("join = \"F\"").unwrap();
        assert_eq!((act, setup.names.len()), (Act::Join(NodeId(5)), 6));
        let (act, setup) = read("replace = { dead = \"A\", new = \"G\" }").unwrap();
        assert_eq!(act, Act::Replace { dead: NodeId(0), new: NodeId(5) });
        assert_eq!(setup.names.last().map(String::as_str), Some("G"));
    }

    #[test]
    fn mistakes_are_reported_as_in_a_file() {
        for (text, must_say) in [
            ("crahs = \"A\"", "unknown key \"crahs\", did you mean \"crash\"?"),
            ("crash = \"Z\"", "there is no node \"Z\""),
            ("set = { r = 9 }", "r = 9 is more than n = 3"),
            ("set = { nodes = 9 }", "cannot change while the cluster runs"),
            ("get = { id = \"r1\", key = \"cart\" }", "another operation is called \"r1\" already"),
            ("heal = true\nget = { key = \"cart\" }", "a step has one action"),
            ("", "this step does nothing"),
            ("=", "this is not TOML"),
        ] {
            let said = read(text).unwrap_err();
            assert!(said.contains(must_say), "{text}: {said}");
        }
    }

    #[test]
    fn membership_changes_need_gossip() {
        let run = Recording::new(Scenario::default());
        let silent = ConfigChange { gossip: Some(None), ..ConfigChange::default() };
        let config = silent.apply(&Config::default());
        let said = Scenario::parse_acts("leave = \"A\"", &run, &config).unwrap_err().message;
        assert!(said.contains("\"leave\" needs gossip"), "{said}");
    }
}
