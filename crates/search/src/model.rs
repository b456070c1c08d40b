//! The model that is searched: how many servers, which rules are broken, and how much may happen.

use std::fmt;

use cluster::{ClockDrifts, Cluster, MAX_LATENCY_US, Settings, SettingsError};
use raft::{BreakableRule, BrokenRules, Config, Micros, ServerSet};

use super::extras::{Extra, Extras};

/// The fewest servers of a search.
pub const MIN_SEARCH_SERVERS: usize = 2;

/// The most servers of a search: with more there are too many schedules to look through.
pub const MAX_SEARCH_SERVERS: usize = 5;

/// How many servers it takes to see what most rules are for; [`servers_for`] says it of all.
pub const DEFAULT_SERVERS: usize = 3;

/// How many servers it takes to see what these rules are for.
#[must_use]
pub fn servers_for(broken: BrokenRules) -> usize {
    // Of three members, one less and one less have no majorities without a server in common.
    if broken.contains(BreakableRule::CommitBeforeChange) { 4 } else { DEFAULT_SERVERS }
}

/// The most that a bound can be: there are so many letters to name the requests with.
pub const MAX_BOUND: u8 = 26;

/// How many different states are kept, unless a model says otherwise.
pub const DEFAULT_MAX_STATES: usize = 4_000_000;

/// How much memory a search takes, in bytes, unless a model says otherwise. WebAssembly has room
/// for it, next to a page.
pub const DEFAULT_MAX_BYTES: usize = 400 << 20;

/// How many states are kept where a search goes on from a table that is there: somebody waits for what
/// comes of it.
pub const MAX_STATES_FROM_TABLE: usize = 150_000;

/// How long the clients of a search wait before they ask again. It is far shorter than any timer
/// of a server, so that nothing else happens while somebody waits for a client.
pub(super) const CLIENT_RETRY_US: Micros = 1_000;

/// How long notes are under way while clients wait: longer than they ever do.
pub(super) const LATENCY_WITH_CLIENTS_US: Micros = 1_000_000;

/// How long a write takes where disks can fall behind. Scripts finish them by hand.
const WRITE_US: Micros = 10_000;

/// How much one step of the search is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Grain {
    /// A short sequence of events that belong together, such as an election with its votes.
    #[default]
    Acts,
    /// One event: a note that is delivered, a timer that runs out.
    SingleEvents,
}

/// How often each thing may happen on one schedule.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Bounds {
    /// The highest term that somebody may stand in; from a table that is there, how many terms may come
    /// after the latest one.
    pub terms: u8,
    /// Requests by clients.
    pub requests: u8,
    /// Crashes; each may be followed by a restart.
    pub crashes: u8,
    /// Old notes that are delivered late. Only for acts: single events always deliver any note.
    pub late: u8,
    /// Commands that a client repeats, because it has got no answer (§8).
    pub repeats: u8,
    /// Changes of members (§6), to any of the servers at the table.
    pub changes: u8,
    /// Heartbeats. Only for single events: acts send as many as they need.
    pub heartbeats: u8,
    /// Notes that are copied. Only for single events.
    pub duplicates: u8,
    /// Elections in which somebody stands and does not win. Only for acts: single events lose any.
    pub lost_elections: u8,
    /// Notes of a leader that arrive and whose answer is lost. Only for acts: single events lose any.
    pub unanswered: u8,
    /// Servers that start anew with an empty disk.
    pub wipes: u8,
    /// How often time passes, until some server may vote again. Only with leases.
    pub waits: u8,
    /// Reads whose answers or notes a goal can look at.
    pub reads: u8,
    /// Disks that fall behind: they finish no write until they catch up, and a crash loses what they lack.
    pub stalls: u8,
}

impl Bounds {
    /// The larger one of each.
    #[must_use]
    pub fn max(self, other: Self) -> Self {
        Self {
            terms: self.terms.max(other.terms),
            requests: self.requests.max(other.requests),
            crashes: self.crashes.max(other.crashes),
            late: self.late.max(other.late),
            repeats: self.repeats.max(other.repeats),
            changes: self.changes.max(other.changes),
            heartbeats: self.heartbeats.max(other.heartbeats),
            duplicates: self.duplicates.max(other.duplicates),
            lost_elections: self.lost_elections.max(other.lost_elections),
            unanswered: self.unanswered.max(other.unanswered),
            wipes: self.wipes.max(other.wipes),
            waits: self.waits.max(other.waits),
            reads: self.reads.max(other.reads),
            stalls: self.stalls.max(other.stalls),
        }
    }

    fn all(self) -> [u8; 14] {
        let Self { terms, requests, crashes, late, repeats, changes, heartbeats, .. } = self;
        let Self { duplicates, lost_elections, unanswered, wipes, waits, reads, stalls, .. } = self;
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

/// By how many percent clocks run fast where leaders read by them (dissertation §6.4.1). A lease is in most
/// danger where its holder has the slowest clock and all others the fastest.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaseClocks {
    /// That of `S1`.
    pub first: i8,
    /// Those of all others.
    pub others: i8,
}

impl LeaseClocks {
    /// The slowest and the fastest clock of this table; `None` if its leaders don't read by them.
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

/// A small cluster, and what may happen to it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Model {
    /// The rules that are broken.
    pub broken: BrokenRules,
    /// How many servers there are, [`MIN_SEARCH_SERVERS`] to [`MAX_SEARCH_SERVERS`].
    pub servers: usize,
    /// How much one step of the search is.
    pub grain: Grain,
    /// How often each thing may happen.
    pub bounds: Bounds,
    /// The clocks by which leaders read; `None` if they ask a majority each time.
    pub leases: Option<LeaseClocks>,
    /// The settings and kinds of acts added for the sake of a goal.
    pub extras: Extras,
    /// How many different states are kept; the search ends when there are more.
    pub max_states: usize,
    /// How much memory the search takes, in bytes and about; it ends when it needs more.
    pub max_bytes: usize,
}

/// Why a [`Model`] can't be searched.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ModelError {
    /// Too few servers or too many.
    Servers,
    /// A bound is over [`MAX_BOUND`].
    Bound,
    /// Nobody may stand, and so nothing can happen.
    NoTerms,
    /// A search must be able to keep a state.
    NoRoom,
    /// The servers can't be set up like this.
    Settings(SettingsError),
}

impl fmt::Display for ModelError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Servers => write!(
                f,
                "a search has {MIN_SEARCH_SERVERS} to {MAX_SEARCH_SERVERS} servers: with more \
                 there are too many schedules"
            ),
            Self::Bound => write!(f, "a bound of a search is at most {MAX_BOUND}"),
            Self::NoTerms => write!(f, "without a term to stand in nothing can happen"),
            Self::NoRoom => write!(f, "a search needs room for at least one state"),
            Self::Settings(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ModelError {}

impl Model {
    /// The model in which the effect of breaking these rules shows soon, with so many servers; it takes
    /// as many as [`servers_for`] says. With no rule broken it is one in which nothing must be found.
    #[must_use]
    pub fn for_rules(broken: BrokenRules, servers: usize) -> Self {
        let bounds = broken.iter().map(|rule| bounds_for(rule, servers)).reduce(Bounds::max);
        let default = Bounds { terms: 3, requests: 2, crashes: 1, ..Bounds::default() };
        Self {
            broken,
            servers,
            grain: Grain::Acts,
            bounds: bounds.unwrap_or(default),
            leases: None,
            extras: Extras::default(),
            max_states: DEFAULT_MAX_STATES,
            max_bytes: DEFAULT_MAX_BYTES,
        }
    }

    /// The two models in which a search looks on from this table, the smaller one first: in that
    /// nobody stands who doesn't stand already, and no client asks.
    #[must_use]
    pub fn from_table(cluster: &Cluster) -> [Self; 2] {
        let settings = cluster.settings();
        let near = Bounds::default();
        // The sessions of clients that ask again are not the search's to give out.
        let requests = u8::from(settings.client_retry_us.is_none());
        let far = Bounds { terms: 2, requests, ..Bounds::default() };
        [near, far].map(|bounds| Self {
            broken: settings.raft.broken,
            servers: cluster.nodes().len(),
            grain: Grain::Acts,
            bounds,
            leases: None,
            extras: Extras::default(),
            max_states: MAX_STATES_FROM_TABLE,
            max_bytes: DEFAULT_MAX_BYTES,
        })
    }

    /// This model with one event a step. A heartbeat is an event of its own then, and there are some.
    #[must_use]
    pub fn in_single_events(mut self) -> Self {
        self.grain = Grain::SingleEvents;
        self.bounds.heartbeats = self.bounds.heartbeats.max(1);
        self
    }

    /// This model with leaders that read by these clocks. No election is forced then, so that each but the
    /// first may have to be waited for.
    #[must_use]
    pub fn with_leases(mut self, clocks: LeaseClocks) -> Self {
        self.leases = Some(clocks);
        self.bounds.waits = self.bounds.terms.saturating_sub(1);
        self
    }

    /// Says what can't be right.
    ///
    /// # Errors
    /// The first [`ModelError`] there is.
    pub fn validate(&self) -> Result<(), ModelError> {
        let checks = [
            (
                (MIN_SEARCH_SERVERS..=MAX_SEARCH_SERVERS).contains(&self.servers),
                ModelError::Servers,
            ),
            (self.bounds.all().iter().all(|&bound| bound <= MAX_BOUND), ModelError::Bound),
            (self.bounds.terms > 0, ModelError::NoTerms),
            (self.max_states > 0 && self.max_bytes > 0, ModelError::NoRoom),
        ];
        checks.into_iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, error)| Err(error))?;
        self.settings().validate().map_err(ModelError::Settings)
    }

    /// Whether none of the broken rules bears on any of the properties.
    ///
    /// Timers that are not drawn at random make elections fail again and again, which no property
    /// forbids: they say what must not happen, not what must. The search lets timers run out
    /// whenever it likes, so that the rule makes no difference to it at all.
    #[must_use]
    pub fn is_about_liveness_only(&self) -> bool {
        !self.broken.is_empty() && self.broken.without(BreakableRule::RandomTimeouts).is_empty()
    }

    /// Whether no rule is broken, and nothing happens but requests, exchanges, crashes, and elections that
    /// are won.
    pub(super) fn is_plain(&self) -> bool {
        let Bounds { terms, requests, crashes, .. } = self.bounds;
        let plain = Bounds { terms, requests, crashes, ..Bounds::default() };
        self.broken.is_empty()
            && self.leases.is_none()
            && self.grain == Grain::Acts
            && self.bounds == plain
            && !self.extras.has(Extra::NoOp)
    }

    /// Whether it has acts that only a whole cluster can carry out.
    pub(super) fn needs_table(&self) -> bool {
        self.bounds.reads > 0 || self.bounds.stalls > 0 || self.extras.has(Extra::Learners)
    }

    /// Whether there are acts for which time has to pass.
    pub(super) fn has_waits(&self) -> bool {
        self.leases.is_some() || self.has_sessions() || self.extras.has(Extra::PreVote)
    }

    /// Whether clients read. Where the rules for that hold and no clock is trusted, no read can show
    /// anything old.
    pub(super) fn has_reads(&self) -> bool {
        let rules = [BreakableRule::ReadConfirmation, BreakableRule::CommitBeforeRead];
        self.leases.is_some() || rules.into_iter().any(|rule| self.broken.contains(rule))
    }

    /// Whether a server can come back in an earlier term.
    pub(super) fn forgets_terms(&self) -> bool {
        self.broken.contains(BreakableRule::PersistVote) || self.bounds.wipes > 0
    }

    /// Whether clients have sessions.
    pub(super) fn has_sessions(&self) -> bool {
        self.bounds.repeats > 0
    }

    /// Whether who leads makes a difference to who follows: to a client that is sent on, and to
    /// who takes no notice of servers that are no members, is asked for a pre-vote or answers reads.
    pub(super) fn minds_known_leaders(&self) -> bool {
        self.has_sessions()
            || self.bounds.changes > 0
            || self.extras.has(Extra::PreVote)
            || self.extras.has(Extra::FollowerReads)
    }

    /// Whether members change one server at a time: only then does the rule for that matter.
    fn has_single_server_changes(&self) -> bool {
        self.broken.contains(BreakableRule::CommitBeforeChange)
            && !self.broken.contains(BreakableRule::JointConsensus)
    }

    /// How the cluster is set up on which a schedule is played.
    pub(super) fn settings(&self) -> Settings {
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
        let waits_long = lease || self.extras.has(Extra::Time) || self.extras.has(Extra::PreVote);
        if !waits_long && !self.has_sessions() {
            return settings;
        }
        // While the clock runs, no note is to arrive by itself.
        let latency = if waits_long { MAX_LATENCY_US } else { LATENCY_WITH_CLIENTS_US };
        Settings { latency_min_us: latency, latency_max_us: latency, ..settings }
    }

    /// The cluster's settings with the model's broken rules switched off.
    pub(super) fn broken_settings(&self) -> Settings {
        let mut settings = self.settings();
        settings.raft.broken = self.broken;
        settings
    }
}

/// The bounds needed to see the effect of breaking one rule, and a little more.
fn bounds_for(rule: BreakableRule, servers: usize) -> Bounds {
    let bounds = Bounds { terms: 3, requests: 2, ..Bounds::default() };
    // Any two majorities have a server in common; of an even number of servers they have two, and
    // both must do wrong.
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
        BreakableRule::TruncateOnlyOnConflict => Bounds { late: overlap, ..bounds },
        // Figure 8 takes four terms.
        BreakableRule::CurrentTermCommit => Bounds { terms: 4, ..bounds },
        BreakableRule::JointConsensus => Bounds { changes: 1, requests: 1, ..bounds },
        // Two changes that don't know of each other; of an odd number of members one has to go before.
        BreakableRule::CommitBeforeChange => {
            let changes = if servers.is_multiple_of(2) { 2 } else { 3 };
            Bounds { changes, requests: 0, ..bounds }
        }
        BreakableRule::SessionDedup => Bounds { repeats: 1, ..bounds },
    }
}
