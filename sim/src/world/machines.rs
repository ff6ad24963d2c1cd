//! Adds machines to a world that is running. It then continues as one that has had them from the beginning.

use super::World;
use super::host::Host;
use crate::model::scenario::{Scenario, ScenarioFile};
use ringside_core::Founders;
use std::sync::Arc;

impl World {
    /// Adds the machines of a file that [has more](Scenario::grows_into) than this world.
    pub(crate) fn add_machines(&mut self, file: &ScenarioFile) {
        self.grow(Arc::clone(&file.scenario), file.setup().founders_on(file.ring()));
    }

    /// Adds the machines that another world of the same run has gained.
    pub(crate) fn add_machines_of(&mut self, other: &Self) {
        if self.hosts.len() < other.hosts.len() {
            self.grow(Arc::clone(&other.scenario), other.founders.clone());
        }
    }

    fn grow(&mut self, scenario: Arc<Scenario>, founders: Founders) {
        let added = || scenario.setup.nodes().skip(self.hosts.len());
        self.lost_writes.found.change_where(0, |_| true, |lost| lost.outsiders.extend(added()));
        let added: Vec<Arc<Host>> = added().map(|id| Arc::new(Host::new(id))).collect();
        for host in self.hosts.iter_mut().filter(|host| host.node.is_some()) {
            Arc::make_mut(host).place_joiners(&founders);
        }
        self.hosts.extend(added);
        self.scenario = scenario;
        self.founders = founders;
    }
}
