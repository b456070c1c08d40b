//! A server together with its process state: running, paused or crashed.

use raft::{Config, Configuration, Index, Micros, Persistent, Role, Server, ServerId, ServerSet};
use rand_pcg::Pcg32;

/// A server that is running, paused or crashed. A crashed node holds no volatile state.
// The crashed variant is much smaller, but boxing the others would add allocations to every clone
// of a cluster.
#[allow(clippy::large_enum_variant)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Node {
    /// The server is running.
    Up(Server),
    /// The server keeps its state but processes no messages or timers.
    Paused(Server),
    /// Only the persistent state remains, along with the simulation's random number generator.
    Crashed {
        /// The server's ID.
        id: ServerId,
        /// The cluster's initial voters.
        initial_members: ServerSet,
        /// The state that survived the crash.
        persistent: Persistent,
        /// The random number generator that the server will use for its election timeouts after it
        /// restarts.
        random: Pcg32,
    },
}

/// The process state of a [`Node`]: running, paused or crashed. Unlike a `Node`, it holds no data.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NodeState {
    /// The server is running.
    Up,
    /// The server is paused.
    Paused,
    /// The server is crashed.
    Crashed,
}

impl NodeState {
    /// Returns the name that the web page uses for this state in its `data-*` attributes.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Up => "up",
            Self::Paused => "paused",
            Self::Crashed => "crashed",
        }
    }
}

impl Node {
    /// Returns the server's ID.
    #[must_use]
    pub fn id(&self) -> ServerId {
        match self {
            Self::Up(server) | Self::Paused(server) => server.id(),
            Self::Crashed { id, .. } => *id,
        }
    }

    /// Returns the cluster's initial voters, or the empty set for a server that joined later.
    #[must_use]
    pub fn initial_members(&self) -> ServerSet {
        match self {
            Self::Up(server) | Self::Paused(server) => server.initial_members(),
            Self::Crashed { initial_members, .. } => *initial_members,
        }
    }

    /// Returns the server's persistent state.
    #[must_use]
    pub fn persistent(&self) -> &Persistent {
        match self {
            Self::Up(server) | Self::Paused(server) => server.persistent(),
            Self::Crashed { persistent, .. } => persistent,
        }
    }

    /// Returns the server unless it is crashed.
    #[must_use]
    pub fn server(&self) -> Option<&Server> {
        match self {
            Self::Up(server) | Self::Paused(server) => Some(server),
            Self::Crashed { .. } => None,
        }
    }

    /// Returns the server if it is running.
    #[must_use]
    pub fn up(&self) -> Option<&Server> {
        match self {
            Self::Up(server) => Some(server),
            Self::Paused(_) | Self::Crashed { .. } => None,
        }
    }

    /// Returns whether the server is running.
    #[must_use]
    pub fn is_up(&self) -> bool {
        matches!(self, Self::Up(_))
    }

    /// Returns whether the server is paused.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        matches!(self, Self::Paused(_))
    }

    /// Returns whether the server is crashed.
    #[must_use]
    pub fn is_crashed(&self) -> bool {
        matches!(self, Self::Crashed { .. })
    }

    /// Returns whether the server is in the leader role. A crashed server never is.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.server().is_some_and(Server::is_leader)
    }

    /// Returns whether the server is a candidate.
    #[must_use]
    pub fn is_candidate(&self) -> bool {
        self.server().is_some_and(|server| matches!(server.role(), Role::Candidate(_)))
    }

    /// Returns the process state.
    #[must_use]
    pub fn state(&self) -> NodeState {
        match self {
            Self::Up(_) => NodeState::Up,
            Self::Paused(_) => NodeState::Paused,
            Self::Crashed { .. } => NodeState::Crashed,
        }
    }

    /// Returns the configuration according to this server's log (§6).
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        match self {
            Self::Up(server) | Self::Paused(server) => server.configuration(),
            Self::Crashed { initial_members, persistent, .. } => {
                persistent.configuration_at(*initial_members, Index::MAX).0
            }
        }
    }

    /// Returns a mutable reference to the server if it is running.
    pub fn up_mut(&mut self) -> Option<&mut Server> {
        match self {
            Self::Up(server) => Some(server),
            Self::Paused(_) | Self::Crashed { .. } => None,
        }
    }

    pub(crate) fn server_mut(&mut self) -> Option<&mut Server> {
        match self {
            Self::Up(server) | Self::Paused(server) => Some(server),
            Self::Crashed { .. } => None,
        }
    }

    /// Crashes the server. Has no effect if it is already crashed.
    pub fn crashed(self) -> Self {
        match self {
            Self::Up(server) | Self::Paused(server) => {
                let (id, initial_members) = (server.id(), server.initial_members());
                let (persistent, random) = server.crash();
                Self::Crashed { id, initial_members, persistent, random }
            }
            Self::Crashed { .. } => self,
        }
    }

    /// Restarts a crashed server. Has no effect on a running or paused one.
    pub fn restarted(self, config: Config, now: Micros) -> Self {
        match self {
            Self::Crashed { id, initial_members, persistent, random } => {
                Self::Up(Server::start(id, initial_members, config, persistent, random, now))
            }
            Self::Up(_) | Self::Paused(_) => self,
        }
    }

    pub(crate) fn paused(self) -> Self {
        match self {
            Self::Up(server) => Self::Paused(server),
            Self::Paused(_) | Self::Crashed { .. } => self,
        }
    }

    pub(crate) fn resumed(self) -> Self {
        match self {
            Self::Paused(server) => Self::Up(server),
            Self::Up(_) | Self::Crashed { .. } => self,
        }
    }
}
