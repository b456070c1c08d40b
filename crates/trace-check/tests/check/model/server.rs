//! A server of a small Raft with snapshots and single-server membership changes. It has no I/O.

/// The number of servers, including those that are not members.
pub const SERVERS: usize = 5;

/// A set of servers, with one bit for each.
pub type ServerSet = u8;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Entry {
    pub term: u64,
    /// The members from this entry on.
    pub members: ServerSet,
}

/// A log. It keeps the entries in its snapshot, although neither lines nor messages show them.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Log {
    pub entries: Vec<Entry>,
    pub snapshot: usize,
}

impl Log {
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn term_at(&self, index: usize) -> Option<u64> {
        index.checked_sub(1).map_or(Some(0), |nth| Some(self.entries.get(nth)?.term))
    }

    /// Returns the term and the index of the last entry.
    pub fn last(&self) -> (u64, usize) {
        (self.entries.last().map_or(0, |entry| entry.term), self.len())
    }
}

#[derive(Clone, Debug)]
pub enum Rpc {
    RequestVote { last: (u64, usize) },
    Vote { is_granted: bool },
    Append { prev: (u64, usize), entries: Vec<Entry>, commit: usize },
    Appended { matched: Option<usize> },
    Snapshot { entries: Vec<Entry> },
    Installed { index: usize },
}

#[derive(Clone, Debug)]
pub struct Message {
    pub id: usize,
    pub from: usize,
    pub to: usize,
    pub term: u64,
    pub rpc: Rpc,
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Clone, Debug, Default)]
pub struct Server {
    pub id: usize,
    pub first_members: ServerSet,
    pub term: u64,
    pub vote: Option<usize>,
    pub log: Log,
    pub role: Role,
    pub commit: usize,
    pub applied: usize,
    pub votes: ServerSet,
    pub next: [usize; SERVERS],
    pub matched: [usize; SERVERS],
}

impl Server {
    pub fn members(&self) -> ServerSet {
        self.log.entries.last().map_or(self.first_members, |entry| entry.members)
    }

    pub fn peers(&self) -> impl Iterator<Item = usize> + use<> {
        let peers = self.members() & !(1 << self.id);
        (0..SERVERS).filter(move |peer| peers >> peer & 1 == 1)
    }

    fn is_majority(&self, servers: ServerSet) -> bool {
        2 * (servers & self.members()).count_ones() > self.members().count_ones()
    }

    pub fn campaign(&mut self) {
        (self.term, self.vote) = (self.term + 1, Some(self.id));
        (self.role, self.votes) = (Role::Candidate, 1 << self.id);
    }

    /// Makes a candidate the leader if it has the votes.
    pub fn count_votes(&mut self) {
        if self.role == Role::Candidate && self.is_majority(self.votes) {
            self.role = Role::Leader;
            (self.next, self.matched) = ([self.log.len() + 1; SERVERS], [0; SERVERS]);
        }
    }

    /// Returns whether a leader may change the membership (§4.1 of the dissertation, with its fix).
    pub fn may_change_members(&self) -> bool {
        let committed = self.commit.checked_sub(1).and_then(|nth| self.log.entries.get(nth));
        committed.is_some_and(|entry| entry.term == self.term && entry.members == self.members())
    }

    /// Advances a leader's commit index. It counts itself for the first `written` entries.
    pub fn advance_commit(&mut self, written: usize) {
        self.matched[self.id] = written;
        let holders = |index: usize| {
            (0..SERVERS).filter(|id| self.matched[*id] >= index).map(|id| 1 << id).sum()
        };
        let is_committed = |index: &usize| {
            self.log.term_at(*index) == Some(self.term) && self.is_majority(holders(*index))
        };
        if self.role == Role::Leader {
            self.commit = (self.commit..=self.log.len()).rfind(is_committed).unwrap_or(self.commit);
        }
    }

    /// Returns a leader's next request to `peer`, with at most `count` entries.
    pub fn request(&self, peer: usize, count: usize) -> Rpc {
        let prev = (self.next[peer] - 1).min(self.log.len());
        if prev < self.log.snapshot {
            return Rpc::Snapshot { entries: self.log.entries[..self.log.snapshot].to_vec() };
        }
        let entries = self.log.entries[prev..].iter().take(count).copied().collect();
        let prev = (self.log.term_at(prev).unwrap_or_default(), prev);
        Rpc::Append { prev, entries, commit: self.commit }
    }

    /// Handles a message, and returns the reply.
    pub fn receive(&mut self, message: &Message) -> Option<Rpc> {
        if message.term > self.term {
            (self.term, self.vote, self.role) = (message.term, None, Role::Follower);
        }
        let (is_current, from) = (message.term == self.term, message.from);
        match &message.rpc {
            Rpc::RequestVote { last } => {
                let is_free = self.vote.is_none_or(|vote| vote == from);
                let is_granted = is_current && is_free && *last >= self.log.last();
                self.vote = is_granted.then_some(from).or(self.vote);
                return Some(Rpc::Vote { is_granted });
            }
            Rpc::Append { prev, entries, commit } => {
                let matched = is_current.then(|| self.append(*prev, entries, *commit)).flatten();
                return Some(Rpc::Appended { matched });
            }
            _ if !is_current => {}
            Rpc::Snapshot { entries } => return Some(self.install(entries)),
            Rpc::Vote { is_granted } => {
                self.votes |= ServerSet::from(*is_granted) << from;
                self.count_votes();
            }
            Rpc::Appended { matched: Some(index) } | Rpc::Installed { index } => {
                self.matched[from] = self.matched[from].max(*index);
                self.next[from] = self.matched[from] + 1;
            }
            Rpc::Appended { matched: None } => self.next[from] = (self.next[from] / 2).max(1),
        }
        None
    }

    fn append(&mut self, prev: (u64, usize), entries: &[Entry], commit: usize) -> Option<usize> {
        self.role = Role::Follower;
        (self.log.term_at(prev.1) == Some(prev.0)).then_some(())?;
        for (index, entry) in (prev.1 + 1..).zip(entries) {
            if self.log.term_at(index) != Some(entry.term) {
                self.log.entries.truncate(index - 1);
                self.log.entries.push(*entry);
            }
        }
        let end = prev.1 + entries.len();
        self.commit = self.commit.max(commit.min(end));
        self.log.snapshot = self.log.snapshot.min(self.log.len());
        Some(end)
    }

    fn install(&mut self, entries: &[Entry]) -> Rpc {
        self.role = Role::Follower;
        if entries.len() > self.commit {
            if !self.log.entries.starts_with(entries) {
                self.log.entries = entries.to_vec();
            }
            (self.log.snapshot, self.commit) = (entries.len(), entries.len());
        }
        Rpc::Installed { index: entries.len() }
    }
}
