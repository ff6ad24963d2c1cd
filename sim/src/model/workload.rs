//! Workloads: many requests of many clients, evenly spaced. Each request is drawn when its time comes, so even a long workload
//! takes no more space in a scenario than its description.

use crate::model::act::Act;
use crate::model::capacity::Capacity;
use crate::model::setup::Setup;
use crate::support::ratio::Ratio;
use ringside_core::{Key, NodeId, Span};
use std::hash::{Hash, Hasher};

/// A description of the requests that clients make over a stretch of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// How many clients take turns, 1 to `Workload::MAX_CLIENTS`. [`ClientRouting::Local`] may add some.
    pub clients: u32,
    /// Requests per second, of all clients together: 1 to `Workload::MAX_RATE`.
    pub rate: u32,
    /// How many keys there are, `key1` and on: 1 to `Workload::MAX_KEYS`.
    pub keys: u32,
    /// The key skew: the exponent of Zipf's law in thousandths, 1 to `Workload::MAX_ZIPF`. `None` chooses keys uniformly.
    pub zipf: Option<u32>,
    /// The share of gets among the requests. All others are puts, each of a distinct value.
    pub reads: Ratio,
    /// Its duration. It may produce at most `Workload::MAX_OPERATIONS` requests.
    pub lasts: Span,
    /// What its start does to the run, besides sending requests.
    pub role: WorkloadRole,
}

/// The part that a workload has in a visitor's traffic. A step of a file is always [`Plain`](Self::Plain):
/// [`ScenarioFile::with_acts`](crate::ScenarioFile::with_acts) writes the other roles as further steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum WorkloadRole {
    /// It only sends its requests.
    #[default]
    Plain,
    /// The nodes have this capacity for as long as it sends, or one that continues it.
    Limited(Capacity),
    /// It continues the running workloads at another rate.
    NewRate,
    /// It continues the running workloads as they are, only for longer.
    Extension,
}

impl WorkloadRole {
    /// Whether the workload takes the place of those that are running, as part of the same traffic.
    #[must_use]
    pub const fn continues(self) -> bool {
        matches!(self, Self::NewRate | Self::Extension)
    }
}

impl Hash for Workload {
    /// A plain role adds nothing to a digest.
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { clients, rate, keys, zipf, reads, lasts, role } = self;
        (clients, rate, keys, zipf, reads, lasts).hash(state);
        if *role != WorkloadRole::Plain {
            role.hash(state);
        }
    }
}

/// Which nodes the clients of a workload ask. Within those, each request goes to a random member that has not crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClientRouting {
    /// The nodes of all datacenters.
    Any,
    /// The nodes of the client's own datacenter, even if all of them are down. Each datacenter with replicas has at least one
    /// client, and each request comes from a random one of those datacenters.
    Local,
}

impl ClientRouting {
    /// The routing of a file with this many datacenters that does not name one.
    #[must_use]
    pub const fn default_for(datacenters: usize) -> Self {
        if datacenters > 1 { Self::Local } else { Self::Any }
    }

    /// The datacenters that a workload's clients are assigned to in turn, as indices into [`Setup::centres`]: those that have
    /// replicas on one of the sorted `members` when it begins. Empty if clients have no datacenter of their own.
    #[must_use]
    pub fn homes(self, setup: &Setup, members: &[NodeId]) -> Vec<usize> {
        let has_replicas = |index: &usize| {
            let datacenter = &setup.centres[*index];
            datacenter.copies > 0 && datacenter.nodes.iter().any(|node| members.binary_search(node).is_ok())
        };
        match self {
            Self::Any => Vec::new(),
            Self::Local => (0..setup.centres.len()).filter(has_replicas).collect(),
        }
    }
}

impl Workload {
    /// The most clients.
    pub(crate) const MAX_CLIENTS: u32 = 10_000;
    /// The most requests a second.
    pub(crate) const MAX_RATE: u32 = 1_000_000;
    /// The most keys.
    pub(crate) const MAX_KEYS: u32 = 1_000_000;
    /// The highest exponent, in thousandths.
    pub(crate) const MAX_ZIPF: u32 = 10_000;
    /// The most requests of one workload.
    pub(crate) const MAX_OPERATIONS: u64 = 1_000_000;

    /// Whether the name identifies a client of a workload, as `load1-client2` does.
    #[must_use]
    pub fn is_client(name: &str) -> bool {
        Self::client_number(name).is_some()
    }

    /// The number of a client in its workload: 2 for `load1-client2`.
    #[must_use]
    pub fn client_number(name: &str) -> Option<u64> {
        parse_numbers(name, "-client").map(|(_, number)| number)
    }

    /// A short form of the value that a workload's put writes: `v579` for `load1-579`, and `v2.579` for `load2-579`. `None` for
    /// any other value.
    #[must_use]
    pub fn short_value(value: &str) -> Option<String> {
        let (load, number) = parse_name(value)?;
        Some(if load == 1 { format!("v{number}") } else { format!("v{load}.{number}") })
    }

    /// Its keys, the one that it is most likely to request first.
    pub fn keys_by_chance(&self) -> impl Iterator<Item = Key> + use<> {
        (1..=u64::from(self.keys)).map(key)
    }

    /// The number of its clients, if they are assigned to these [homes](ClientRouting::homes).
    #[must_use]
    pub fn clients_in(&self, homes: &[usize]) -> u32 {
        self.clients.max(u32::try_from(homes.len()).unwrap_or(Self::MAX_CLIENTS))
    }

    /// The number of requests that it produces.
    #[must_use]
    pub fn operations(&self) -> u64 {
        let rated = u128::from(self.lasts.as_micros()) * u128::from(self.rate);
        u64::try_from(rated.div_ceil(1_000_000)).unwrap_or(u64::MAX)
    }

    /// The time from the start of the workload to its request number `index`, counted from 0.
    #[must_use]
    pub fn moment(&self, index: u64) -> Span {
        let micros = u128::from(index) * 1_000_000 / u128::from(self.rate.max(1));
        Span::from_micros(u64::try_from(micros).unwrap_or(u64::MAX))
    }

    /// The time from the start of the workload to its last request.
    #[must_use]
    pub fn last_moment(&self) -> Span {
        self.moment(self.operations().saturating_sub(1))
    }

    /// Checks all bounds. `lasts` is limited only by the number of requests that it produces.
    ///
    /// # Errors
    /// The first field that is out of bounds, by its name in scenarios, and what would be right.
    pub fn check(&self) -> Result<(), (&'static str, String)> {
        let Self { clients, rate, keys, zipf, reads, .. } = *self;
        let counts = [
            ("clients", clients, Self::MAX_CLIENTS),
            ("rate", rate, Self::MAX_RATE),
            ("keys", keys, Self::MAX_KEYS),
            ("zipf", zipf.unwrap_or(1), Self::MAX_ZIPF),
        ];
        for (name, number, most) in counts {
            if number == 0 || number > most {
                return Err((name, format!("{number} is not from 1 to {most}")));
            }
        }
        if reads.denominator == 0 || reads.numerator > reads.denominator {
            return Err(("reads", "a ratio is from 0 to 1".to_owned()));
        }
        match self.operations() {
            0 => Err(("for", "it must be longer than 0".to_owned())),
            many if many > Self::MAX_OPERATIONS => Err((
                "for",
                format!("this makes {many} requests; a workload may have at most {}", Self::MAX_OPERATIONS),
            )),
            _ => Ok(()),
        }
    }
}

/// The key of that number, from 1.
pub(crate) fn key(number: u64) -> Key {
    Key::new(&numbered("key", number))
}

/// The text with the number after it. `format!` takes several times as long, and each request needs three such names.
pub(crate) fn numbered(text: &str, mut number: u64) -> String {
    let mut all = String::with_capacity(text.len() + 7);
    all.push_str(text);
    let mut unit = 10_u64.pow(number.checked_ilog10().unwrap_or(0));
    while unit > 0 {
        all.extend(char::from_digit(u32::try_from(number / unit).unwrap_or(0), 10));
        number %= unit;
        unit /= 10;
    }
    all
}

/// The numbers of the workload and the request that a name stands for, both from 1; `None` if it is no such name.
pub(crate) fn parse_name(name: &str) -> Option<(u32, u64)> {
    parse_numbers(name, "-")
}

fn parse_numbers(name: &str, separator: &str) -> Option<(u32, u64)> {
    let (load, number) = name.strip_prefix("load")?.split_once(separator)?;
    let proper = |digits: &str| digits.bytes().all(|byte| byte.is_ascii_digit()) && !digits.starts_with('0');
    if proper(load) && proper(number) { Some((load.parse().ok()?, number.parse().ok()?)) } else { None }
}

/// Whether the name stands for a request of one of these workloads, given in the order of their numbers.
pub(crate) fn names_one_of<'a>(mut loads: impl Iterator<Item = &'a Workload>, name: &str) -> bool {
    let Some((load, number)) = parse_name(name) else { return false };
    let load = usize::try_from(load).ok().and_then(|load| loads.nth(load.checked_sub(1)?));
    load.is_some_and(|load| number <= load.operations())
}

/// The workloads among actions, in their order.
pub(crate) fn among<'a>(acts: impl Iterator<Item = &'a Act>) -> impl Iterator<Item = &'a Workload> {
    acts.filter_map(|act| if let Act::Workload(load) = act { Some(load) } else { None })
}

#[cfg(test)]
mod tests {
    use super::*;

    const USUAL: Workload = Workload {
        clients: 2,
        rate: 3,
        keys: 4,
        zipf: None,
        reads: Ratio::ZERO,
        lasts: Span::from_secs(2),
        role: WorkloadRole::Plain,
    };

    #[test]
    fn requests_are_evenly_spaced_and_end_in_time() {
        assert_eq!(USUAL.operations(), 6);
        let moments: Vec<u64> = (0..6).map(|index| USUAL.moment(index).as_micros()).collect();
        assert_eq!(moments, [0, 333_333, 666_666, 1_000_000, 1_333_333, 1_666_666]);
        let longer = Workload { lasts: Span::from_micros(2_000_001), ..USUAL };
        assert_eq!(longer.operations(), 7, "the seventh comes at 2 s");
    }

    #[test]
    fn each_bound_is_held() {
        assert_eq!(USUAL.check(), Ok(()));
        let spoilt = |name, load: Workload| assert_eq!(load.check().unwrap_err().0, name);
        spoilt("clients", Workload { clients: 0, ..USUAL });
        spoilt("rate", Workload { rate: Workload::MAX_RATE + 1, ..USUAL });
        spoilt("keys", Workload { keys: 0, ..USUAL });
        spoilt("zipf", Workload { zipf: Some(0), ..USUAL });
        spoilt("reads", Workload { reads: Ratio { numerator: 1, denominator: 0 }, ..USUAL });
        spoilt("for", Workload { lasts: Span::ZERO, ..USUAL });
        spoilt("for", Workload { rate: 1_000, lasts: Span::from_secs(1_001), ..USUAL });
    }

    #[test]
    fn names_say_which_request_they_stand_for() {
        assert_eq!(parse_name("load2-12"), Some((2, 12)));
        for other in
            ["load1", "load1-", "load-1", "load01-1", "load1-0", "load1-1x", "reload1-1", "load1-1-1"]
        {
            assert_eq!(parse_name(other), None, "{other}");
        }
        let one = |name| names_one_of([USUAL].iter(), name);
        assert!(one("load1-1") && one("load1-6"));
        assert!(!one("load1-7") && !one("load2-1") && !one("load0-1"));
    }

    #[test]
    fn numbers_are_written_as_everywhere() {
        for number in [0, 7, 10, 99, 100, 1_002_003, u64::MAX] {
            assert_eq!(numbered("key", number), format!("key{number}"));
        }
    }
}
