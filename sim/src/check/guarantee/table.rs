//! The table of guarantees: for each property, what can violate it under given settings, and which class of faults that takes.

use super::exchanges::{self, Links};
use super::fault::{DAY, longest_wait};
use super::{Fault, Guarantee, Risk, Settings, Threat};
use crate::model::claim::Claim;
use ringside_core::{
    Config, Counters, Level, PendingAcks, ReadRepair, Span, StreamFrom, Tombstones, Versions,
};

/// The class of a threat that needs no fault.
const ANY_TIME: Option<Fault> = Some(Fault::Timing);
/// The fault class of a threat that the search for violations does not try by default.
const NOT_TRIED: Option<Fault> = None;

impl Settings<'_> {
    /// What can break a property under these settings.
    #[must_use]
    pub fn guarantee(&self, property: Claim) -> Guarantee {
        let anywhere = self.row(property);
        if !matches!(property, Claim::ReadYourWrites | Claim::MonotonicReads)
            || !self.setup.has_local_clients()
        {
            return anywhere;
        }
        // These properties relate only the requests of one client.
        let mut at_home = self.clone().of_one_client().row(property);
        if at_home.risks != anywhere.risks {
            let threat = Threat::MovedClient;
            at_home.risks.push(Risk {
                threat,
                fault: NOT_TRIED,
                reason: threat.reason(),
                has_occurred: false,
            });
        }
        at_home
    }

    fn row(&self, property: Claim) -> Guarantee {
        let mut row = Row { settings: self, property, risks: Vec::new() };
        let basis = match property {
            Claim::FreshReads | Claim::ReadYourWrites => row.fresh_reads(),
            Claim::MonotonicReads => row.monotonic_reads(),
            Claim::Linearizable => row.linearizable(),
            Claim::NoLostWrites => row.no_lost_writes(),
            Claim::NoResurrection => row.no_resurrection(),
            Claim::CausalSiblings => row.causal_siblings(),
            Claim::UniqueDots => row.unique_dots(),
            Claim::HintConservation => "a hint is deleted only once its owner has it".to_owned(),
            Claim::RingAgreement => row.ring_agreement(),
            Claim::Convergence => row.convergence(),
        };
        row.overload();
        Guarantee { property, basis, risks: row.risks }
    }
}

struct Row<'a> {
    settings: &'a Settings<'a>,
    property: Claim,
    risks: Vec<Risk>,
}

/// One method per property. Each adds the property's risks, and returns why the property holds if none of them occurs.
impl Row<'_> {
    fn fresh_reads(&mut self) -> String {
        self.same_replicas();
        self.overlap();
        self.replicas_keep(self.settings.shared_replicas());
        let quorums = if self.settings.counts_alone_decide() {
            "R + W > N"
        } else {
            "the read and write levels overlap"
        };
        let quorums = if self.lacks_replicas() { "the quorums overlap" } else { quorums };
        if self.settings.is_one_client {
            return format!(
                "{quorums} in a client's datacenter, so its gets see its own acknowledged writes"
            );
        }
        format!("{quorums}, so every get sees the writes acknowledged before it")
    }

    fn monotonic_reads(&mut self) -> String {
        self.same_replicas();
        self.replicas_keep(1);
        format!("only replicas count towards a quorum, and {}", self.reads_go_forward())
    }

    fn linearizable(&mut self) -> String {
        self.same_replicas();
        self.overlap();
        self.replicas_keep(1);
        let forward = self.reads_go_forward();
        if self.last_write_wins() {
            return format!("timestamps order all writes, quorums overlap, and {forward}");
        }
        self.whole_vectors();
        self.timed_out_puts();
        self.add(Threat::UnseenPut, NOT_TRIED);
        format!("each key has one writer, quorums overlap, and {forward}")
    }

    fn no_lost_writes(&mut self) -> String {
        let basis = if self.last_write_wins() {
            self.ordered_timestamps();
            self.add(Threat::ConcurrentWrites, ANY_TIME);
            "each write of a key begins after the one before it, so the later one wins"
        } else {
            self.exact_versions();
            "a write stays on disk until a newer write supersedes it"
        };
        self.copies_survive();
        basis.to_owned()
    }

    fn no_resurrection(&mut self) -> String {
        self.counters_survive_pruning();
        self.tombstones();
        self.versions_order_writes();
        if !self.last_write_wins() {
            self.whole_vectors();
        }
        self.copies_survive();
        self.one_dot_per_write();
        if self.collects() {
            "a tombstone is collected only when every owner has it, and no node holds a hint or a request for its key"
        } else {
            "tombstones are kept"
        }
        .to_owned()
    }

    fn causal_siblings(&mut self) -> String {
        self.always_if(self.last_write_wins(), Threat::NoSiblings);
        self.exact_versions();
        self.tombstones();
        if self.moves_unsafely() {
            self.add(Threat::RingChange, NOT_TRIED);
        }
        self.one_dot_per_write();
        "dotted version vectors record exactly which writes they cover".to_owned()
    }

    fn unique_dots(&mut self) -> String {
        self.always_if(self.counts_per_key(), Threat::PurgedCounter);
        "each start of a node is a new actor, and an actor counts its writes".to_owned()
    }

    fn ring_agreement(&mut self) -> String {
        match self.settings.config().gossip {
            None => self.add(Threat::NoGossip, ANY_TIME),
            Some(every) => {
                let ring = self.settings.ring;
                self.exchanges(|links| links.spread_gossip(exchanges::FINAL_HOUR, every, ring));
            }
        }
        "gossip spreads every membership change to all reachable nodes".to_owned()
    }

    fn convergence(&mut self) -> String {
        let (config, ring) = (self.settings.config(), self.settings.ring);
        // Merkle trees hash dots but not values, so anti-entropy cannot tell apart two writes with the same dot.
        self.always_if(self.collects() && self.counts_per_key(), Threat::PurgedCounter);
        self.counters_survive_pruning();
        let Some(every) = config.anti_entropy else {
            self.add(Threat::NoAntiEntropy, ANY_TIME);
            return String::new();
        };
        self.exchanges(|links| links.compare_replicas(exchanges::FINAL_HOUR, every, ring, config.n));
        if config.gossip.is_none() {
            self.add(Threat::RingChange, NOT_TRIED);
        }
        let is_slow = |config: &Config| {
            exchanges::retries_are_slow(config.timeout)
                || config.gossip.is_some_and(|every| exchanges::suspicions_last(every, ring.members().len()))
        };
        if self.settings.ever(|config| config.hinted_handoff) && self.settings.ever(is_slow) {
            self.add(Threat::StuckHint, self.lost_message());
        }
        format!("every {every}, each node compares its replicas with those of a peer")
    }
}

/// The conditions that properties rest on. Each adds the risks that can defeat it.
impl Row<'_> {
    /// All requests count the responses of the same N nodes.
    fn same_replicas(&mut self) {
        let settings = self.settings;
        self.always_if(settings.has_fallbacks(), Threat::Fallback);
        self.always_if(settings.ever(|config| config.n != settings.config().n), Threat::ChangedN);
    }

    /// Every get asks a replica that has acknowledged each earlier put.
    fn overlap(&mut self) {
        let settings = self.settings;
        if !settings.quorums_overlap() {
            let reason = match settings.configs.len() {
                _ if !settings.counts_alone_decide() => "the read and write levels need not overlap",
                1 => Threat::NoOverlap.reason(),
                _ => "R + W did not stay above N",
            };
            self.add_because(Threat::NoOverlap, ANY_TIME, reason);
        }
        self.always_if(settings.hints_acknowledge(), Threat::HintAck);
    }

    /// Of the `replicas` replicas that had a write, at least one keeps answering with that write or a newer one.
    fn replicas_keep(&mut self, replicas: u32) {
        self.disks(replicas);
        self.add(Threat::RingChange, NOT_TRIED);
        self.versions_order_writes();
        self.counters_survive_pruning();
        self.tombstones();
    }

    /// Every get reaches a replica that has what an earlier get returned. Returns a clause that says what ensures this.
    fn reads_go_forward(&mut self) -> &'static str {
        if self.settings.ever(|config| config.read_repair != ReadRepair::Blocking) {
            self.always_if(!self.settings.gets_wait_for_all(), Threat::UnrepairedRead);
            return "every get waits for all replicas";
        }
        if self.settings.reads_only_needed() {
            self.always_if(!self.settings.gets_overlap(), Threat::DisjointReads);
            return "blocking read repair updates a replica that every later get reads";
        }
        self.always_if(!self.settings.repairs_serve_later_gets(), Threat::NarrowRepair);
        "read repair is blocking"
    }

    /// Some copy of an acknowledged write stays on a disk.
    fn copies_survive(&mut self) {
        let disks = self.disks(self.settings.acknowledged_copies());
        if self.settings.has_fallbacks() || self.settings.hints_acknowledge() {
            self.add_period(Threat::ExpiredHint, Config::hint_lifetime);
        }
        if self.settings.hints_acknowledge() {
            self.add_period(Threat::WithheldHint, |config| {
                config.withholds_late_hints(Level::Any).then_some(config.hint_window)
            });
        }
        if self.moves_unsafely() {
            self.add(Threat::RingChange, NOT_TRIED);
        } else if disks > 1 {
            self.add(Threat::ForgottenRing, NOT_TRIED);
            if self.settings.has_fallbacks() {
                self.add(Threat::MergedCopies, NOT_TRIED);
            }
        }
    }

    /// At least one of a write's `copies` copies survives. Returns how many disks must be lost to defeat this condition.
    fn disks(&mut self, copies: u32) -> u32 {
        // A node that has lost its data uses its per-key counters again, and so displaces writes on other nodes.
        let disks = if self.counts_per_key() { 1 } else { copies.max(1) };
        if self.settings.setup.sync.is_some() {
            self.add(Threat::UnsyncedCrashes(disks), Some(Fault::Crash));
        }
        self.add(Threat::LostDisks(disks), Some(Fault::Disk));
        // If one lost disk already violates a property of reads, the risks added above cover a repeated write too.
        let is_covered = disks == 1 && self.property.is_about_reads();
        if self.last_write_wins() && self.settings.may_repeat_writes() && !is_covered {
            self.add(Threat::RepeatedWrite, NOT_TRIED);
        }
        disks
    }

    /// With vector clocks, no write gets a second dot, which the contexts that had seen it would not cover.
    fn one_dot_per_write(&mut self) {
        if !self.last_write_wins() && self.settings.may_repeat_writes() {
            self.add(Threat::RepeatedWrite, NOT_TRIED);
        }
    }

    /// A write always wins over those that it supersedes.
    fn versions_order_writes(&mut self) {
        if self.last_write_wins() {
            self.ordered_timestamps();
        }
        self.always_if(self.settings.config().versions == Versions::Plain, Threat::PlainVectors);
    }

    fn ordered_timestamps(&mut self) {
        if !self.settings.setup.clients_stamp_writes() {
            self.add(Threat::LateWrite, self.late_write());
        }
        self.add(Threat::WrongClock, Some(Fault::Clock));
        self.add(Threat::EqualTimestamps, NOT_TRIED);
    }

    /// Version vectors record causality exactly: no version appears newer or older than it is.
    fn exact_versions(&mut self) {
        self.always_if(self.settings.config().versions == Versions::Plain, Threat::PlainVectors);
        self.whole_vectors();
        self.always_if(self.counts_per_key(), Threat::PurgedCounter);
    }

    /// Version vectors are not pruned, so a superseded version never comes back as a sibling of its successor.
    fn whole_vectors(&mut self) {
        self.always_if(self.prunes(), Threat::PrunedVector);
    }

    /// Every dot names one write, as long as no key is purged.
    fn counters_survive_pruning(&mut self) {
        self.always_if(self.prunes() && self.counts_per_key(), Threat::PrunedCounter);
    }

    /// A node that has received a delete keeps the tombstone.
    fn tombstones(&mut self) {
        let is_distant = |config: &Config| match config.tombstones {
            Tombstones::Keep => true,
            Tombstones::Grace(grace) => grace > DAY,
            Tombstones::AllReplicas => false,
        };
        // A grace period longer than the day that a search covers is assumed never to end. That does not apply to
        // `no-resurrection`, which is about what happens once a tombstone is collected.
        let is_assumed =
            self.property != Claim::NoResurrection && self.settings.configs.iter().all(is_distant);
        if self.collects() {
            self.add(Threat::CollectedTombstone, if is_assumed { NOT_TRIED } else { ANY_TIME });
        }
    }

    fn timed_out_puts(&mut self) {
        if self.settings.puts_can_time_out() {
            let reason =
                "the network's own delays can make a put time out, and the next one then becomes its sibling";
            self.add_because(Threat::TimedOutPut, ANY_TIME, reason);
        } else {
            self.add(Threat::TimedOutPut, self.lost_message());
        }
    }

    /// No request is late for lack of capacity. Overload can make a put time out, and a forwarded write arrive after its timeout.
    fn overload(&mut self) {
        let needs_time = |risk: &Risk| {
            risk.threat == Threat::TimedOutPut || risk.threat == Threat::LateWrite && risk.fault.is_some()
        };
        if self.settings.has_capacity && self.risks.iter().any(needs_time) {
            self.add(Threat::Overload, NOT_TRIED);
        }
    }

    /// Every pair of nodes completes an exchange in the run's final hour. `suffice` says whether that is so over given links.
    fn exchanges(&mut self, suffice: impl Fn(&Links) -> bool) {
        let settings = self.settings;
        let meet = settings.networks.iter().all(|network| suffice(&Links::of(settings.setup, network)));
        self.always_if(!meet, Threat::RareExchanges);
        self.add(Threat::LastingFault, NOT_TRIED);
    }
}

/// Facts about the settings.
impl Row<'_> {
    fn last_write_wins(&self) -> bool {
        self.settings.config().versions == Versions::LastWriteWins
    }

    fn lacks_replicas(&self) -> bool {
        self.settings.replica_count() < self.settings.config().n
    }

    fn counts_per_key(&self) -> bool {
        self.settings.writes_need_a_replica()
            && self.settings.ever(|config| config.counters == Counters::PerKey)
    }

    fn prunes(&self) -> bool {
        self.settings.ever(|config| config.clock_limit > 0)
    }

    fn collects(&self) -> bool {
        self.settings.ever(|config| config.tombstones != Tombstones::Keep)
    }

    fn moves_unsafely(&self) -> bool {
        self.settings
            .ever(|config| config.pending_acks == PendingAcks::Count || config.stream_from == StreamFrom::Any)
    }

    /// The mildest fault class that can lose a message.
    fn lost_message(&self) -> Option<Fault> {
        if self.settings.loses_messages() { ANY_TIME } else { Some(Fault::Loss) }
    }

    /// The mildest fault class that can make a coordinator stamp a write after its timeout.
    fn late_write(&self) -> Option<Fault> {
        if !self.settings.forwards() {
            // Without forwarding, only a paused node can do that.
            NOT_TRIED
        } else if self.settings.forwards_can_be_late() {
            ANY_TIME
        } else {
            Some(Fault::Partition)
        }
    }

    /// Adds a threat that occurs once a hint has waited for a `period`, unless no configuration has such a period.
    fn add_period(&mut self, threat: Threat, period: fn(&Config) -> Option<Span>) {
        /// Slow messages can delay a hint for a few timeouts or gossip rounds, but not for this many.
        const ROUNDS: u64 = 100;
        let settings = self.settings;
        let is_short = |config: &Config| {
            let round = config.timeout.max(config.gossip.unwrap_or_default());
            period(config).is_some_and(|period| period < round.times(ROUNDS))
        };
        let is_searched = |config: &Config| {
            period(config).is_some_and(|period| period <= longest_wait(settings.setup, config))
        };
        let fault = if settings.ever(is_short) {
            ANY_TIME
        } else if self.property == Claim::NoResurrection && !settings.ever(is_searched) {
            // Only `no-resurrection` assumes that a period beyond the search's longest wait never ends. For `no-lost-writes`,
            // that would assume away the very loss in question.
            NOT_TRIED
        } else {
            self.lost_message()
        };
        if settings.ever(|config| period(config).is_some()) {
            self.add(threat, fault);
        }
    }

    /// If `applies`, adds `threat` as one that needs no fault.
    fn always_if(&mut self, applies: bool, threat: Threat) {
        if applies {
            self.add(threat, ANY_TIME);
        }
    }

    fn add(&mut self, threat: Threat, fault: Option<Fault>) {
        self.add_because(threat, fault, threat.reason());
    }

    fn add_because(&mut self, threat: Threat, fault: Option<Fault>, reason: &'static str) {
        self.risks.push(Risk { threat, fault, reason, has_occurred: false });
    }
}
