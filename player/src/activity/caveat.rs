//! What a reader is told whose setting has completed a task in this run, but guarantees less than the task's own.

use crate::run::Run;
use ringside_core::Config;
use ringside_sim::guarantee::{Guarantee, Settings, Threat};
use ringside_sim::{Act, Claim};

/// What the settings in force give up, beside those with which the task of this stop is solved; `None` if nothing.
pub(super) fn sentence(run: &Run, number: usize) -> Option<String> {
    let stop = run.lesson()?.stops.get(number).filter(|_| run.has_acted_on_task(number))?;
    let now = run.snapshot();
    let intended = stop.deeds().fold(now.config.clone(), |config, deed| {
        if let Act::Set(change) = &deed.act { change.apply(&config) } else { config }
    });
    let guarantees = |property| {
        let under = |config: &Config| Settings::at(run.recording().setup(), &now, config).guarantee(property);
        [under(&now.config), under(&intended)]
    };
    let words = &run.recording().file().look().words;
    let [own, wanted] = guarantees(Claim::FreshReads);
    if wanted.is_given() && !own.is_given() {
        return Some(words.say("But your setting passed by luck: a get can still be stale.", &[]));
    }
    let [own, wanted] = guarantees(Claim::NoLostWrites).map(|guarantee| fatal_disks(&guarantee));
    let disks = own.filter(|_| own < wanted)?;
    let nodes =
        if disks == 1 { words.say("1 node", &[]) } else { words.say("{n} nodes", &[&disks.to_string()]) };
    Some(
        words.say("But your setting is less durable: an acknowledged put may be on only {nodes}.", &[&nodes]),
    )
}

/// The fewest disks whose loss breaks a guarantee.
fn fatal_disks(guarantee: &Guarantee) -> Option<u32> {
    guarantee
        .exceptions()
        .find_map(|risk| if let Threat::LostDisks(disks) = risk.threat { Some(disks) } else { None })
}
