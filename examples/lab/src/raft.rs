//! A small Raft implementation that follows Figure 2 of the paper, in the same order and with the
//! same names. Each `has_bug` check marks a classic bug that you can switch on from the command
//! line.
//!
//! As in the MIT 6.5840 labs, each server has one lock and each RPC runs in its own thread. A
//! server holds the lock from the time it checks a condition until it has acted on the result. It
//! never holds the lock while waiting for the reply to an RPC.

use std::collections::BTreeMap;
use std::sync::mpsc::Sender;
use std::sync::{Arc, Mutex, MutexGuard, TryLockError};

use crate::rpc::{AppendEntries, AppendEntriesReply, Entry, RequestVote, RequestVoteReply, terms};
use crate::world::World;

/// The cluster size. Servers are numbered from 1.
pub const SERVERS: usize = 3;

/// The interval between heartbeats, in milliseconds.
const HEARTBEAT: u64 = 100;
/// The minimum election timeout, in milliseconds. Each timeout is random, up to twice this long.
const ELECTION_TIMEOUT: u64 = 250;
/// How long an RPC handler waits for the lock before giving up, in milliseconds.
const CALL_TIMEOUT: u64 = 1_000;
/// The delay between attempts to take the lock, in milliseconds.
const LOCK_RETRY: u64 = 20;

pub struct Raft {
    me: usize,
    world: Arc<World<Raft>>,
    /// The name of the enabled bug.
    bug: &'static str,
    /// The channel to the state machine. It carries the index and command of each applied entry.
    apply: Sender<(usize, u64)>,
    state: Mutex<State>,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Default)]
struct State {
    // Persistent state on all servers. log[0] is a placeholder, so that indexes start at 1.
    current_term: u64,
    voted_for: Option<usize>,
    log: Vec<Entry>,

    // Volatile state on all servers.
    commit_index: usize,
    last_applied: usize,

    // Volatile state on leaders, for each other server.
    next_index: BTreeMap<usize, usize>,
    match_index: BTreeMap<usize, usize>,

    // State that Figure 2 leaves implicit.
    role: Role,
    votes: usize,
    election_deadline: u64,
    /// The new election timeout, if the timer has been reset since the lock was taken. It is used
    /// only for the trace.
    new_timeout: Option<u64>,
    disk: Disk,
    has_crashed: bool,
}

/// The persistent state, which survives a crash.
#[derive(Clone)]
pub struct Disk {
    current_term: u64,
    voted_for: Option<usize>,
    log: Vec<Entry>,
}

impl Default for Disk {
    fn default() -> Self {
        Self { current_term: 0, voted_for: None, log: vec![Entry { term: 0, command: 0 }] }
    }
}

/// The receiver's side of the RequestVote RPC.
impl Raft {
    pub fn request_vote(&self, args: &RequestVote) -> Option<RequestVoteReply> {
        let mut state = self.lock_within(CALL_TIMEOUT)?;
        self.observe_term(&mut state, args.term);

        // 1. Deny the vote if the term is stale (§5.1).
        // 2. Vote for at most one candidate per term, and only if its log is at least as up-to-date
        //    as ours (§5.2, §5.4).
        let can_vote = state.voted_for.is_none_or(|candidate| candidate == args.candidate_id);
        let mut is_up_to_date = (args.last_log_term, args.last_log_index) >= state.last_entry();
        if self.has_bug("logs-not-compared") {
            // Bug: a server that lacks committed entries can win and overwrite them.
            is_up_to_date = true;
        }
        let vote_granted = args.term == state.current_term && can_vote && is_up_to_date;

        if self.has_bug("lock-released") {
            // Bug: two candidates both pass the check before either gets the vote.
            drop(state);
            self.world.sleep(10)?;
            state = self.lock()?;
        }
        if vote_granted {
            state.voted_for = Some(args.candidate_id);
            self.restart_election_timer(&mut state);
        }
        self.persist(&mut state);
        self.trace(&state, "receive", &message(args.candidate_id, args));
        Some(RequestVoteReply { term: state.current_term, vote_granted })
    }
}

/// The receiver's side of the AppendEntries RPC.
impl Raft {
    pub fn append_entries(&self, args: &AppendEntries) -> Option<AppendEntriesReply> {
        let mut state = self.lock_within(CALL_TIMEOUT)?;
        self.observe_term(&mut state, args.term);
        let success = self.accept(&mut state, args);
        self.persist(&mut state);
        self.trace(&state, "receive", &message(args.leader_id, args));
        self.apply_committed(&mut state);
        Some(AppendEntriesReply { term: state.current_term, success })
    }

    fn accept(&self, state: &mut State, args: &AppendEntries) -> bool {
        // 1. Reject a stale term (§5.1).
        let mut is_stale = args.term < state.current_term;
        if self.has_bug("old-leader-obeyed") {
            // Bug: a deposed leader overwrites its successor's entries.
            is_stale = false;
        }
        if is_stale {
            return false;
        }
        // The sender is the leader for this term, so a candidate steps down (§5.2).
        state.role = Role::Follower;
        self.restart_election_timer(state);

        if self.has_bug("heartbeat-always-succeeds") && args.entries.is_empty() {
            // Bug: this server reports success even if it lacks entries, so the leader counts them
            // as replicated and commits them.
            return true;
        }
        // 2. Reject unless the log has a matching entry at prevLogIndex (§5.3).
        let prev = state.log.get(args.prev_log_index);
        if prev.is_none_or(|entry| entry.term != args.prev_log_term) {
            return false;
        }
        // 3. Delete a conflicting entry and all that follow it (§5.3).
        // 4. Append the entries that are not already in the log.
        for (index, entry) in (args.prev_log_index + 1..).zip(&args.entries) {
            if state.log.get(index).is_none_or(|existing| existing.term != entry.term) {
                state.log.truncate(index);
                state.log.push(entry.clone());
            }
        }
        if self.has_bug("late-entries-truncate") {
            // Bug: a delayed message removes entries that newer messages have already appended.
            state.log.truncate(args.last_index() + 1);
        }
        // 5. Commit up to leaderCommit, but not past the last entry in this message.
        let committed = args.leader_commit.min(args.last_index());
        state.commit_index = state.commit_index.max(committed);
        true
    }
}

/// Rules for all servers.
impl Raft {
    /// Steps down if a request or reply has a newer term (§5.1).
    fn observe_term(&self, state: &mut State, term: u64) {
        if self.has_bug("any-message-restarts-timer") {
            // Bug: a candidate that cannot win keeps the others from starting an election.
            self.restart_election_timer(state);
        }
        if term <= state.current_term {
            return;
        }
        state.current_term = term;
        state.voted_for = None;
        if self.has_bug("leader-stays") && state.role == Role::Leader {
            // Bug: the server remains leader in a term in which it was never elected.
            return;
        }
        state.role = Role::Follower;
    }

    /// Applies the committed entries to the state machine, in order (§5.3).
    fn apply_committed(&self, state: &mut State) {
        while state.last_applied < state.commit_index {
            state.last_applied += 1;
            if let Some(entry) = state.log.get(state.last_applied) {
                // The send fails only if the run has ended and the channel is closed.
                let _ = self.apply.send((state.last_applied, entry.command));
            }
        }
    }

    /// Writes the persistent state. This must happen before any reply.
    fn persist(&self, state: &mut State) {
        let State { current_term, voted_for, ref log, .. } = *state;
        state.disk = Disk { current_term, voted_for, log: log.clone() };
        if self.has_bug("vote-not-persisted") {
            // Bug: after a crash the server can vote again in the same term.
            state.disk.voted_for = None;
        }
    }
}

/// Rules for followers and candidates.
impl Raft {
    fn restart_election_timer(&self, state: &mut State) {
        let timeout = ELECTION_TIMEOUT + self.world.random(ELECTION_TIMEOUT);
        state.election_deadline = self.world.now() + timeout;
        // If the enabled bug has nothing to do with the timer, leave the timeout out of the trace,
        // where it would only be a distraction.
        let reports_timeout = ["", "any-message-restarts-timer", "lock-held"].contains(&self.bug);
        state.new_timeout = reports_timeout.then_some(timeout);
    }

    /// Starts an election whenever the election timeout elapses (§5.2).
    fn run_election_timer(self: &Arc<Self>) -> Option<()> {
        loop {
            let mut state = self.lock()?;
            if state.election_deadline <= self.world.now() {
                self.start_election(&mut state);
            }
            let remaining = state.election_deadline - self.world.now();
            drop(state);
            self.world.sleep(remaining)?;
        }
    }

    fn start_election(self: &Arc<Self>, state: &mut State) {
        state.role = Role::Candidate;
        state.current_term += 1;
        state.voted_for = Some(self.me);
        state.votes = 1;
        self.restart_election_timer(state);
        self.persist(state);
        self.trace(state, "candidate", "");
        let (last_log_term, last_log_index) = state.last_entry();
        let (term, candidate_id) = (state.current_term, self.me);
        let args = RequestVote { term, candidate_id, last_log_index, last_log_term };
        for peer in self.peers() {
            let (raft, args) = (self.clone(), args.clone());
            self.world.spawn(move || raft.send_request_vote(peer, &args));
        }
    }

    fn send_request_vote(self: &Arc<Self>, peer: usize, args: &RequestVote) -> Option<()> {
        // Bug: holding the lock during the RPC blocks the server, and two candidates deadlock.
        let guard = self.has_bug("lock-held").then(|| self.lock());
        let reply = self.world.call(self.me, peer, |raft| raft.request_vote(args))?;
        drop(guard);
        let mut state = self.lock()?;
        self.observe_term(&mut state, reply.term);
        self.persist(&mut state);
        let mut is_current = args.term == state.current_term;
        if self.has_bug("old-votes-count") {
            // Bug: a vote from an earlier term can elect a second leader in this one.
            is_current = true;
        }
        if is_current && reply.vote_granted {
            state.votes += 1;
        }
        self.trace(&state, "receive", &message(peer, &reply));
        // Become leader once a majority has voted for this server.
        if state.role == Role::Candidate && is_majority(state.votes) {
            self.become_leader(&mut state);
        }
        Some(())
    }
}

/// Rules for leaders.
impl Raft {
    fn become_leader(self: &Arc<Self>, state: &mut State) {
        state.role = Role::Leader;
        // Bug: nextIndex is kept from an earlier term, although the log has changed since.
        if !self.has_bug("next-index-kept") || state.next_index.is_empty() {
            state.next_index = self.peers().map(|peer| (peer, state.log.len())).collect();
        }
        state.match_index = self.peers().map(|peer| (peer, 0)).collect();
        let next: Vec<_> =
            state.next_index.iter().map(|(peer, next)| format!(r#""{peer}":{next}"#)).collect();
        self.trace(state, "leader", &format!(r#","nextIndex":{{{}}}"#, next.join(",")));
        let (raft, term) = (self.clone(), state.current_term);
        self.world.spawn(move || raft.send_heartbeats(term));
    }

    /// Appends a client command. The next heartbeat replicates it.
    pub fn submit(&self, command: u64) -> Option<()> {
        let mut state = self.lock()?;
        if state.role == Role::Leader {
            let term = state.current_term;
            state.log.push(Entry { term, command });
            self.persist(&mut state);
            self.trace(&state, "append", "");
        }
        Some(())
    }

    /// Periodically sends each peer all entries starting at that peer's `nextIndex`.
    fn send_heartbeats(self: &Arc<Self>, term: u64) -> Option<()> {
        loop {
            let mut state = self.lock()?;
            if state.role != Role::Leader || state.current_term != term {
                return None;
            }
            // A leader must not time out.
            self.restart_election_timer(&mut state);
            for peer in self.peers() {
                // Only the next-index-kept bug can put nextIndex past the end of the log.
                let next = state.next_index[&peer].min(state.log.len());
                let args = AppendEntries {
                    term,
                    leader_id: self.me,
                    prev_log_index: next - 1,
                    prev_log_term: state.log[next - 1].term,
                    entries: state.log[next..].to_vec(),
                    leader_commit: state.commit_index,
                };
                let raft = self.clone();
                self.world.spawn(move || raft.replicate(peer, &args));
            }
            drop(state);
            self.world.sleep(HEARTBEAT)?;
        }
    }

    fn replicate(&self, peer: usize, args: &AppendEntries) -> Option<()> {
        let reply = self.world.call(self.me, peer, |raft| raft.append_entries(args))?;
        let mut state = self.lock()?;
        self.observe_term(&mut state, reply.term);
        self.persist(&mut state);
        self.trace(
            &state,
            "receive",
            &format!(r#","from":{peer},"message":{}"#, reply.to_json(args)),
        );
        if state.role != Role::Leader || state.current_term != args.term {
            return None;
        }
        let previous_match = state.match_index[&peer];
        if reply.success {
            let mut matched = args.last_index();
            if self.has_bug("match-index-guessed") {
                // Bug: entries appended after the request was sent count as replicated.
                matched = state.log.len() - 1;
            }
            // A stale reply must not lower matchIndex.
            state.match_index.insert(peer, matched.max(previous_match));
            state.next_index.insert(peer, matched.max(previous_match) + 1);
        } else {
            // The logs differ at prevLogIndex, so retry from an earlier entry (§5.3).
            state.next_index.insert(peer, args.prev_log_index.max(previous_match + 1));
        }
        self.commit(&mut state);
        Some(())
    }

    /// Commits the last entry that is stored on a majority of servers, provided that the entry is
    /// from the current term (§5.3, §5.4).
    fn commit(&self, state: &mut State) {
        for index in (state.commit_index + 1..state.log.len()).rev() {
            let replicas = state.match_index.values().filter(|matched| **matched >= index).count();
            let mut is_current_term = state.log[index].term == state.current_term;
            if self.has_bug("old-term-committed") {
                // Bug: a later leader can still overwrite this entry (Figure 8).
                is_current_term = true;
            }
            if is_current_term && is_majority(replicas + 1) {
                state.commit_index = index;
                self.trace(state, "commit", "");
                self.apply_committed(state);
                return;
            }
        }
    }
}

/// Startup, crashes, locking and tracing, which are not part of Figure 2.
impl Raft {
    /// Starts a server from its persisted state.
    pub fn start(
        me: usize,
        world: &Arc<World<Self>>,
        bug: &'static str,
        apply: &Sender<(usize, u64)>,
        disk: Disk,
    ) {
        let Disk { current_term, voted_for, log } = disk.clone();
        let state = State { current_term, voted_for, log, disk, ..State::default() };
        let (world, apply) = (world.clone(), apply.clone());
        let raft = Arc::new(Self { me, world, bug, apply, state: Mutex::new(state) });
        if let Some(mut state) = raft.lock() {
            raft.restart_election_timer(&mut state);
            raft.trace(&state, "restart", "");
        }
        raft.world.register(me, raft.clone());
        let world = raft.world.clone();
        world.spawn(move || raft.run_election_timer());
    }

    /// Stops the server and returns its persisted state.
    pub fn crash(&self) -> Option<Disk> {
        let mut state = self.lock()?;
        state.has_crashed = true;
        Some(state.disk.clone())
    }

    /// Locks the state. Returns `None` if the server has crashed, so that the calling thread exits.
    fn lock(&self) -> Option<MutexGuard<'_, State>> {
        self.lock_within(u64::MAX)
    }

    /// Locks the state like `lock`, but gives up after `ms` milliseconds. Between attempts it
    /// sleeps on the simulated clock, so that the thread holding the lock can run.
    fn lock_within(&self, ms: u64) -> Option<MutexGuard<'_, State>> {
        for _ in 0..ms / LOCK_RETRY {
            match self.state.try_lock() {
                Ok(mut state) => {
                    state.new_timeout = None;
                    return (!state.has_crashed).then_some(state);
                }
                Err(TryLockError::WouldBlock) => self.world.sleep(LOCK_RETRY)?,
                Err(TryLockError::Poisoned(_)) => {
                    panic!("a thread panicked while holding the lock")
                }
            }
        }
        None
    }

    fn has_bug(&self, name: &str) -> bool {
        self.bug == name
    }

    fn peers(&self) -> impl Iterator<Item = usize> + use<> {
        let me = self.me;
        (1..=SERVERS).filter(move |server| *server != me)
    }

    /// Writes a trace line. Call it after a step and before releasing the lock.
    fn trace(&self, state: &State, event: &str, extra_fields: &str) {
        let (now, me, term) = (self.world.now(), self.me, state.current_term);
        let role = format!("{:?}", state.role).to_lowercase();
        let voted_for = state.voted_for.map_or("null".to_owned(), |server| server.to_string());
        let (log, commit) = (terms(&state.log[1..]), state.commit_index);
        let timer = state.new_timeout.map_or(String::new(), |ms| format!(r#","newTimeout":{ms}"#));
        let header = if self.world.lines() == 0 { r#","options":["batches"]"# } else { "" };
        self.world.write(format!(
            r#"{{"time":{now},"server":{me},"event":"{event}"{extra_fields},"term":{term},"role":"{role}","votedFor":{voted_for},"log":{log:?},"commit":{commit}{timer}{header}}}"#
        ));
    }
}

impl State {
    /// Returns the last entry's term and index. Comparing two such tuples shows which log is more
    /// up-to-date (§5.4.1).
    fn last_entry(&self) -> (u64, usize) {
        (self.log.last().map_or(0, |entry| entry.term), self.log.len() - 1)
    }
}

fn is_majority(servers: usize) -> bool {
    servers * 2 > SERVERS
}

fn message(from: usize, message: &impl std::fmt::Display) -> String {
    format!(r#","from":{from},"message":{message}"#)
}
