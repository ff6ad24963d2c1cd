//! Parses a manual action for a running simulation. The syntax and the errors are those of a step's action.

use super::action::{self, Scope};
use super::nodes::Nodes;
use super::ops::Ops;
use super::{cluster, file, schema, step, topology};
use crate::model::act::{Act, Operation};
use crate::model::scenario::ScenarioFile;
use crate::model::setup::Setup;
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Read, Table};
use crate::support::spelling::source;
use ringside_core::Config;
use toml::de::DeTable;

/// What a manual action can refer to in the run that it is for.
pub(crate) struct Context<'r> {
    pub(crate) file: &'r ScenarioFile,
    pub(crate) operations: Vec<&'r Operation>,
    /// The name for an operation that has none.
    pub(crate) next_id: String,
}

/// Reads a manual action; see `Scenario::parse_acts`.
pub(crate) fn read_acts(text: &str, run: Context<'_>, config: &Config) -> Read<(Vec<Act>, Setup)> {
    source::check_size(text.as_bytes())?;
    let text = source::plain(text);
    let document = DeTable::parse(&text).map_err(|error| file::syntax(&text, &error))?;
    let document = Table::document(&text, document.get_ref());
    let actions = names(&schema::actions());
    document.check_keys(&actions)?;
    let action = step::only(&document, &actions)?;
    let mut setup = run.file.setup().clone();
    if let Some(name) = step::joiner(&action)? {
        let known = setup.names.len();
        topology::joiners(&[name], &mut setup)?;
        if let Some(new) = setup.nodes().nth(known) {
            setup.place(new);
        }
    }
    let mut ops =
        Ops::of_run(run.operations.iter().map(|operation| (operation.id.clone(), operation.kind.name())));
    let id = match ops.extend(&[action])?.pop().flatten() {
        Some(_) if action::table(&action)?.get("id").is_none() => Some(run.next_id),
        given => given,
    };
    let nodes = Nodes::new(&setup);
    let acts = action::acts(&action, &Scope { nodes: &nodes, ops: &ops }, id.as_deref())?;
    drop(nodes);
    if let [Act::Replace { dead, new }] = acts[..]
        && new.index() >= run.file.setup().names.len()
    {
        setup.place_like(new, run.file.setup(), dead);
    }
    if let [Act::Set(change)] = &acts[..] {
        let after: Config = change.apply(config);
        cluster::check_copies(&action::table(&action)?, &setup)?;
        cluster::check(&action::table(&action)?, change, &after)?;
    }
    if names(&schema::members()).contains(&action.name()) && config.gossip.is_none() {
        return Err(step::needs_gossip(&action));
    }
    Ok((acts, setup))
}
