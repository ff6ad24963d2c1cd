//! Labels for the current network delay between each pair of datacenters.

use crate::View;
use crate::narration::label;
use ringside_core::NodeId;
use ringside_sim::Delay;
use std::collections::BTreeMap;

/// The most distinct delays that are listed for one direction. If there are more, the label says "various delays".
const MAX_LISTED: usize = 2;

/// The delays between pairs of datacenters, which are identified by their index in the setup.
pub(super) struct PairDelays<'a> {
    view: View<'a>,
    /// For each (sending, receiving) pair of datacenters: how many links override the default delay, and the first
    /// few distinct overrides.
    overrides: BTreeMap<(usize, usize), (usize, Vec<Delay>)>,
}

impl<'a> PairDelays<'a> {
    pub(super) fn of(view: &View<'a>) -> Self {
        let centres = &view.setup().centres;
        let datacenter =
            |node: NodeId| centres.iter().position(|centre| centre.nodes.binary_search(&node).is_ok());
        let is_racing = view.is_racing();
        let mut overrides = BTreeMap::<_, (usize, Vec<Delay>)>::new();
        for ((from, to), delay) in view.snapshot.link_delays().filter(|_| !is_racing) {
            let Some(pair) = datacenter(from).zip(datacenter(to)).filter(|(from, to)| from != to) else {
                continue;
            };
            let (links, delays) = overrides.entry(pair).or_default();
            *links += 1;
            if delays.len() <= MAX_LISTED && !delays.contains(&delay) {
                delays.push(delay);
            }
        }
        Self { view: *view, overrides }
    }

    /// The labels for the gap below the datacenter with index `upper`: the delay to the next datacenter and, if any link overrides
    /// the default delay, to each later one.
    pub(super) fn below(&self, upper: usize) -> impl Iterator<Item = String> {
        let count = if self.overrides.is_empty() {
            usize::from(self.view.setup().between.is_some())
        } else {
            usize::MAX
        };
        let centres = &self.view.setup().centres;
        (upper + 1..centres.len()).take(count).map(move |lower| {
            let there = self.one_way(upper, lower);
            let back = self.one_way(lower, upper);
            let from = &centres[upper].name;
            let to = &centres[lower].name;
            if there != back {
                self.view.say("{from} to {to}: {delay}, back: {back}", &[from, to, &there, &back])
            } else if lower == upper + 1 {
                self.view.say("{delay} apart", &[&there])
            } else {
                self.view.say("{from} to {to}: {delay}", &[from, to, &there])
            }
        })
    }

    /// The label for the delays from one datacenter to another, given their indices.
    fn one_way(&self, from: usize, to: usize) -> String {
        let setup = self.view.setup();
        let (links, mut delays) = self.overrides.get(&(from, to)).cloned().unwrap_or_default();
        let default = setup.between.unwrap_or(self.view.snapshot.network.delay.write);
        if links < setup.centres[from].nodes.len() * setup.centres[to].nodes.len()
            && !delays.contains(&default)
        {
            delays.push(default);
        }
        if delays.len() > MAX_LISTED {
            return self.view.word("various delays");
        }
        let labels = delays.iter().map(|delay| label::delay(&self.view, delay));
        labels.reduce(|one, other| self.view.say("{one} or {other}", &[&one, &other])).unwrap_or_default()
    }
}
