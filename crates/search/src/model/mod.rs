//! The model that the model checker explores: the cluster size, the disabled Raft rules, and the
//! bounds on how often each kind of event may occur.

pub(crate) mod extras;
pub(crate) mod omissions;

use std::fmt;

use cluster::{ClockDrifts, Cluster, MAX_LATENCY_US, Settings, SettingsError};
use raft::{BreakableRule, BrokenRules, Config, Micros, ServerSet};

use crate::model::extras::{Extra, Extras};

/// The smallest cluster that can be searched.
pub const MIN_SEARCH_SERVERS: usize = 2;

/// The largest cluster that can be searched. Larger clusters have too many possible schedules.
pub const MAX_SEARCH_SERVERS: usize = 5;

/// The default cluster size. It is large enough to find a violation for almost every disabled rule;
/// see [`servers_for`] for the exception.
pub const DEFAULT_SERVERS: usize = 3;

/// Returns the cluster size needed to show the effect of disabling these rules.
#[must_use]
pub fn servers_for(broken: BrokenRules) -> usize {
    // With three members, two single-server removals cannot produce disjoint majorities.
    if broken.contains(BreakableRule::CommitBeforeChange) { 4 } else { DEFAULT_SERVERS }
}

/// The maximum value of any bound. It is 26 because each request's value is one letter.
pub const MAX_BOUND: u8 = 26;

/// The default limit on the number of distinct states.
pub const DEFAULT_MAX_STATES: usize = 4_000_000;

/// The default memory limit, in bytes. A WebAssembly worker can afford this much while it runs
/// alongside the web page.
pub const DEFAULT_MAX_BYTES: usize = 400 << 20;

/// The state limit for a search that starts from an existing cluster. It is low because the user is
/// waiting for the result.
pub const MAX_STATES_FROM_CLUSTER: usize = 150_000;

/// The client retry interval. It is far shorter than any server timer, so nothing else happens
/// while the search waits for a retry.
pub(crate) const CLIENT_RETRY_US: Micros = 1_000;

/// The message latency in models with client retries. It is long enough that no message arrives
/// while the search waits for a retry.
pub(crate) const LATENCY_WITH_CLIENTS_US: Micros = 1_000_000;

/// The write latency in models with disk stalls. Setting a latency turns on disk simulation. The
/// search never waits for it to elapse, but completes each write with an explicit command.
const WRITE_US: Micros = 10_000;

/// The granularity of a search step.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Granularity {
    /// Each step is an action: a short sequence of related events, such as an election with its
    /// votes.
    #[default]
    Actions,
    /// Each step is a single event, such as a message delivery or a timeout.
    SingleEvents,
}

/// The limits on how often each kind of event may occur in one schedule.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Bounds {
    /// The maximum term. If the search starts from an existing cluster, this is the number of
    /// additional terms instead.
    pub terms: u8,
    /// The maximum number of client requests.
    pub requests: u8,
    /// The maximum number of crashes. Restarts are not counted.
    pub crashes: u8,
    /// The maximum number of messages that are delivered late. Applies only to [`Granularity::Actions`],
    /// because a single-event search can delay any message.
    pub late_messages: u8,
    /// The maximum number of times that clients retry an unanswered request (§8).
    pub client_retries: u8,
    /// The maximum number of membership changes (§6). The new membership can be any nonempty subset
    /// of the servers.
    pub membership_changes: u8,
    /// The maximum number of heartbeats. Applies only to [`Granularity::SingleEvents`], because an action
    /// sends as many heartbeats as it needs.
    pub heartbeats: u8,
    /// The maximum number of duplicated messages. Applies only to [`Granularity::SingleEvents`].
    pub duplicates: u8,
    /// The maximum number of elections that the candidate does not win. Applies only to
    /// [`Granularity::Actions`], because any election can fail in a single-event search.
    pub lost_elections: u8,
    /// The maximum number of heartbeats that are delivered but whose reply is lost. Applies only to
    /// [`Granularity::Actions`], because any reply can be lost in a single-event search.
    pub lost_replies: u8,
    /// The maximum number of restarts with an empty disk.
    pub wipes: u8,
    /// The maximum number of times that the search waits for a lease to expire so that a server can
    /// vote again. Applies only with leases.
    pub lease_waits: u8,
    /// The maximum number of client reads.
    pub reads: u8,
    /// The maximum number of disk stalls. A stalled disk completes no writes until it recovers, and
    /// a crash loses its pending writes.
    pub stalls: u8,
}

impl Bounds {
    /// Returns the larger value of each bound.
    #[must_use]
    pub(crate) fn max(self, other: Self) -> Self {
        Self {
            terms: self.terms.max(other.terms),
            requests: self.requests.max(other.requests),
            crashes: self.crashes.max(other.crashes),
            late_messages: self.late_messages.max(other.late_messages),
            client_retries: self.client_retries.max(other.client_retries),
            membership_changes: self.membership_changes.max(other.membership_changes),
            heartbeats: self.heartbeats.max(other.heartbeats),
            duplicates: self.duplicates.max(other.duplicates),
            lost_elections: self.lost_elections.max(other.lost_elections),
            lost_replies: self.lost_replies.max(other.lost_replies),
            wipes: self.wipes.max(other.wipes),
            lease_waits: self.lease_waits.max(other.lease_waits),
            reads: self.reads.max(other.reads),
            stalls: self.stalls.max(other.stalls),
        }
    }

    fn all(self) -> [u8; 14] {
        let Self {
            terms,
            requests,
            crashes,
            late_messages: late,
            client_retries: repeats,
            membership_changes: changes,
            heartbeats,
            ..
        } = self;
        let Self {
            duplicates,
            lost_elections,
            lost_replies: unanswered,
            wipes,
            lease_waits: waits,
            reads,
            stalls,
            ..
        } = self;
        [
            terms,
            requests,
            crashes,
            late,
            repeats,
            changes,
            heartbeats,
            duplicates,
            lost_elections,
            unanswered,
            wipes,
            waits,
            reads,
            stalls,
        ]
    }
}

/// The clock drift, in percent, in a model with lease reads (dissertation §6.4.1). The worst case
/// for a lease is that its holder has the slowest clock and all other servers have the fastest.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaseClocks {
    /// The drift of `S1`'s clock.
    pub first: i8,
    /// The drift of every other server's clock.
    pub others: i8,
}

impl LeaseClocks {
    /// Returns the drifts of the slowest and the fastest clock in this cluster, or `None` if lease
    /// reads are off.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Option<Self> {
        let Settings { raft, clocks, .. } = cluster.settings();
        let drifts = || cluster.servers().iter().map(|server| clocks.of(server));
        raft.lease.then_some(Self { first: drifts().min()?, others: drifts().max()? })
    }

    fn among(self, servers: usize) -> ClockDrifts {
        ServerSet::first(servers).iter().fold(ClockDrifts::default(), |clocks, server| {
            clocks.with(server, if server.number() == 1 { self.first } else { self.others })
        })
    }
}

/// A small cluster and the events that may occur in it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Model {
    /// The disabled rules.
    pub broken: BrokenRules,
    /// The number of servers, from [`MIN_SEARCH_SERVERS`] to [`MAX_SEARCH_SERVERS`].
    pub servers: usize,
    /// The granularity of a search step.
    pub granularity: Granularity,
    /// The limits on each kind of event.
    pub bounds: Bounds,
    /// The clocks for lease reads, or `None` if a majority confirms every read.
    pub leases: Option<LeaseClocks>,
    /// The optional settings and actions that the goal needs.
    pub extras: Extras,
    /// The number of distinct states at which the search gives up.
    pub max_states: usize,
    /// The approximate memory use, in bytes, at which the search gives up.
    pub max_bytes: usize,
}

/// The reason why a [`Model`] is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ModelError {
    /// The number of servers is out of range.
    Servers,
    /// A bound exceeds [`MAX_BOUND`].
    Bound,
    /// The maximum term is 0, so no election can start.
    NoTerms,
    /// The state limit or the memory limit is 0.
    ZeroLimit,
    /// The resulting cluster settings are invalid.
    Settings(SettingsError),
}

impl fmt::Display for ModelError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Servers => {
                write!(f, "a search needs {MIN_SEARCH_SERVERS} to {MAX_SEARCH_SERVERS} servers")
            }
            Self::Bound => write!(f, "every bound must be 0 to {MAX_BOUND}"),
            Self::NoTerms => write!(f, "the maximum term must be 1 to {MAX_BOUND}"),
            Self::ZeroLimit => write!(f, "the state limit and the memory limit must be at least 1"),
            Self::Settings(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ModelError {}

impl Model {
    /// Returns a small model that shows the effect of disabling these rules. For the effect to
    /// show, `servers` must be at least the number that [`servers_for`] returns. With no rules
    /// disabled, we expect a search of this model to find no violation.
    #[must_use]
    pub fn for_rules(broken: BrokenRules, servers: usize) -> Self {
        let bounds = broken.iter().map(|rule| bounds_for(rule, servers)).reduce(Bounds::max);
        let default = Bounds { terms: 3, requests: 2, crashes: 1, ..Bounds::default() };
        Self {
            broken,
            servers,
            granularity: Granularity::Actions,
            bounds: bounds.unwrap_or(default),
            leases: None,
            extras: Extras::default(),
            max_states: DEFAULT_MAX_STATES,
            max_bytes: DEFAULT_MAX_BYTES,
        }
    }

    /// Returns two models for a search that starts from this cluster. The first is the smaller one:
    /// it allows no new elections and no client requests.
    #[must_use]
    pub fn from_cluster(cluster: &Cluster) -> [Self; 2] {
        let settings = cluster.settings();
        let small = Bounds::default();
        // Clients that retry need sessions, and the search cannot allocate sessions in an existing
        // cluster. So if client retries are enabled, the search sends no requests.
        let requests = u8::from(settings.client_retry_us.is_none());
        let large = Bounds { terms: 2, requests, ..Bounds::default() };
        [small, large].map(|bounds| Self {
            broken: settings.raft.broken,
            servers: cluster.nodes().len(),
            granularity: Granularity::Actions,
            bounds,
            leases: None,
            extras: Extras::default(),
            max_states: MAX_STATES_FROM_CLUSTER,
            max_bytes: DEFAULT_MAX_BYTES,
        })
    }

    /// Returns this model with one event per step. Heartbeats then count against their own bound,
    /// so that bound is raised to at least 1.
    #[must_use]
    pub fn in_single_events(mut self) -> Self {
        self.granularity = Granularity::SingleEvents;
        self.bounds.heartbeats = self.bounds.heartbeats.max(1);
        self
    }

    /// Returns this model with lease reads enabled and with these clock drifts. Normally the search
    /// starts elections with the `forced` flag, which makes voters ignore a live leader. That would
    /// be unsafe with leases, so the search has to wait for the old leader's lease to expire. The
    /// model allows one such wait for each term after the first.
    #[must_use]
    pub fn with_leases(mut self, clocks: LeaseClocks) -> Self {
        self.leases = Some(clocks);
        self.bounds.lease_waits = self.bounds.terms.saturating_sub(1);
        self
    }

    /// Checks that the model can be searched.
    ///
    /// # Errors
    /// Returns the first problem found.
    pub fn validate(&self) -> Result<(), ModelError> {
        let checks = [
            (
                (MIN_SEARCH_SERVERS..=MAX_SEARCH_SERVERS).contains(&self.servers),
                ModelError::Servers,
            ),
            (self.bounds.all().iter().all(|&bound| bound <= MAX_BOUND), ModelError::Bound),
            (self.bounds.terms > 0, ModelError::NoTerms),
            (self.max_states > 0 && self.max_bytes > 0, ModelError::ZeroLimit),
        ];
        checks.into_iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, error)| Err(error))?;
        self.settings().validate().map_err(ModelError::Settings)
    }

    /// Returns whether the only disabled rule is randomized timeouts, which affects liveness rather
    /// than safety.
    ///
    /// Without randomized timeouts, elections can fail forever, but no safety property forbids
    /// that. The search fires timers in any order, so the rule makes no difference to it.
    #[must_use]
    pub fn is_about_liveness_only(&self) -> bool {
        !self.broken.is_empty() && self.broken.without(BreakableRule::RandomTimeouts).is_empty()
    }

    /// Returns whether actions may delay ReadIndex messages and their replies across terms.
    ///
    /// Such a model is usually too large to search exhaustively, so the search first tries a
    /// restricted model in which no other message is delayed. A schedule found that way may not be
    /// the shortest in the full model.
    #[must_use]
    pub fn delays_reads(&self) -> bool {
        self.granularity == Granularity::Actions
            && self.bounds.reads > 0
            && self.bounds.late_messages > 0
    }

    /// Returns whether all rules are enabled and the only actions are client requests, crashes,
    /// successful elections and exchanges (`AppendEntries` round trips with one follower).
    pub(crate) fn is_plain(&self) -> bool {
        let Bounds { terms, requests, crashes, .. } = self.bounds;
        let plain = Bounds { terms, requests, crashes, ..Bounds::default() };
        self.broken.is_empty()
            && self.leases.is_none()
            && self.granularity == Granularity::Actions
            && self.bounds == plain
            && !self.extras.has(Extra::NoOp)
    }

    /// Returns whether each search state must hold a complete simulated cluster. Otherwise, a state
    /// holds only the servers and the messages in flight, which is faster.
    pub(crate) fn needs_simulation(&self) -> bool {
        self.bounds.reads > 0 || self.bounds.stalls > 0 || self.extras.has(Extra::Learners)
    }

    /// Returns whether the model has actions that advance the clock.
    pub(crate) fn has_waits(&self) -> bool {
        self.leases.is_some() || self.has_sessions() || self.extras.has(Extra::PreVote)
    }

    /// Returns whether to probe every state for a stale read. That is worthwhile if a rule about
    /// reads is disabled or leaders rely on leases.
    pub(crate) fn has_reads(&self) -> bool {
        let rules = [BreakableRule::ReadConfirmation, BreakableRule::CommitBeforeRead];
        self.leases.is_some() || rules.into_iter().any(|rule| self.broken.contains(rule))
    }

    /// Returns whether a server can restart with a lower term.
    pub(crate) fn forgets_terms(&self) -> bool {
        self.broken.contains(BreakableRule::PersistVote) || self.bounds.wipes > 0
    }

    /// Returns whether clients have sessions.
    pub(crate) fn has_sessions(&self) -> bool {
        self.bounds.client_retries > 0
    }

    /// Returns whether search states must record each follower's known leader. A follower uses its
    /// known leader to redirect clients, ignore removed servers, answer pre-votes and serve reads.
    pub(crate) fn depends_on_known_leaders(&self) -> bool {
        self.has_sessions()
            || self.bounds.membership_changes > 0
            || self.extras.has(Extra::PreVote)
            || self.extras.has(Extra::FollowerReads)
    }

    /// Returns whether the membership changes one server at a time. The model uses such changes if
    /// `commit-before-change` is disabled, because that rule has no effect under joint consensus.
    fn has_single_server_changes(&self) -> bool {
        self.broken.contains(BreakableRule::CommitBeforeChange)
            && !self.broken.contains(BreakableRule::JointConsensus)
    }

    /// Returns the cluster settings for replaying a schedule.
    pub(crate) fn settings(&self) -> Settings {
        let single_server_changes = self.has_single_server_changes();
        let lease = self.leases.is_some();
        let settings = Settings {
            servers: self.servers,
            raft: Config { single_server_changes, lease, ..self.extras.config() },
            clocks: self.leases.unwrap_or_default().among(self.servers),
            client_retry_us: self.has_sessions().then_some(CLIENT_RETRY_US),
            disk_us: (self.bounds.stalls > 0).then_some((WRITE_US, WRITE_US)),
            ..Settings::default()
        };
        let has_long_waits =
            lease || self.extras.has(Extra::Time) || self.extras.has(Extra::PreVote);
        if !has_long_waits && !self.has_sessions() {
            return settings;
        }
        // Make the latency so long that no message arrives by itself while the search waits.
        let latency = if has_long_waits { MAX_LATENCY_US } else { LATENCY_WITH_CLIENTS_US };
        Settings { latency_min_us: latency, latency_max_us: latency, ..settings }
    }

    /// Returns the cluster settings, with the rules in [`Self::broken`] disabled.
    pub(crate) fn broken_settings(&self) -> Settings {
        let mut settings = self.settings();
        settings.raft.broken = self.broken;
        settings
    }
}

/// Returns the bounds needed to show the effect of disabling one rule, with some slack.
fn bounds_for(rule: BreakableRule, servers: usize) -> Bounds {
    let bounds = Bounds { terms: 3, requests: 2, ..Bounds::default() };
    // Any two majorities share at least one server. In a cluster of even size they share at least
    // two, and the fault has to affect both.
    let overlap = if servers.is_multiple_of(2) { 2 } else { 1 };
    match rule {
        BreakableRule::StepDownOnNewerTerm
        | BreakableRule::VoteOnce
        | BreakableRule::Majority
        | BreakableRule::UpToDateCheck
        | BreakableRule::LogMatchingCheck
        | BreakableRule::ReadConfirmation
        | BreakableRule::CommitBeforeRead => bounds,
        BreakableRule::PersistVote | BreakableRule::PersistLog | BreakableRule::RandomTimeouts => {
            Bounds { crashes: overlap, ..bounds }
        }
        BreakableRule::TruncateOnlyOnConflict => Bounds { late_messages: overlap, ..bounds },
        // Figure 8 needs four terms.
        BreakableRule::CurrentTermCommit => Bounds { terms: 4, ..bounds },
        BreakableRule::JointConsensus => Bounds { membership_changes: 1, requests: 1, ..bounds },
        // Two concurrent changes are needed. A cluster of odd size needs one more change before
        // them, to remove a member.
        BreakableRule::CommitBeforeChange => {
            let changes = if servers.is_multiple_of(2) { 2 } else { 3 };
            Bounds { membership_changes: changes, requests: 0, ..bounds }
        }
        BreakableRule::SessionDedup => Bounds { client_retries: 1, ..bounds },
    }
}
