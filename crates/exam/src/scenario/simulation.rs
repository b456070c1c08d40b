//! Drives a simulated cluster through a scenario and records the script that reproduces it.

use cluster::{ClientEvent, Cluster, Event, EventKind, Node, ServerEvent};
use raft::{Effect, Index, ServerId, ServerSet, Term};
use script::{Condition, Fact, Runner, Sentence, parse_line};

use super::leaders::{LeaderTerm, LeaderTerms};

/// The maximum number of AppendEntries requests sent to bring a follower up to date. The leader
/// backs up one entry per request.
const MAX_ROUND_TRIPS: usize = 100;

/// The values that clients submit, one letter per request.
const VALUES: &str = "abcdefghijklmnopqrstuvwxyz";

/// The script comment that marks where the last part of a scenario begins. The learner sees a
/// replay of that part.
pub(crate) const LAST_PART: &str = "# The last part of the scenario.\n";

/// The result of an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Election {
    /// The term of the election.
    pub term: Term,
    /// The candidate.
    pub leader: ServerId,
    /// The servers that voted for the candidate, including itself.
    pub votes: ServerSet,
}

impl Election {
    /// Returns whether the votes are a majority in a cluster of this size.
    #[must_use]
    pub fn is_won(&self, servers: usize) -> bool {
        self.votes.len() > servers / 2
    }
}

/// A cluster in which every message stays in flight until we deliver or drop it. Everything that we
/// do to the cluster is recorded in a script.
#[derive(Clone, Debug)]
pub(crate) struct Simulation {
    runner: Runner,
    script: String,
    /// The events caused by the most recent script line.
    events: Vec<Event>,
    request_count: usize,
    /// The offset in `script` of the `timeout` line that started the most recent election.
    last_election_offset: usize,
    /// The offset in `script` at which the scenario's last part begins. See [`LAST_PART`].
    last_part_offset: usize,
}

impl Simulation {
    /// Creates a new cluster. Each AppendEntries has at most one entry, so that a follower can
    /// receive just part of the leader's log.
    pub(crate) fn new(servers: usize) -> Result<Self, Sentence> {
        let (runner, script, events) = (Runner::new(), String::new(), Vec::new());
        let mut simulation = Self {
            runner,
            script,
            events,
            request_count: 0,
            last_election_offset: 0,
            last_part_offset: 0,
        };
        simulation.run(&format!("cluster {servers}"))?;
        simulation.run("set max-entries 1")?;
        simulation.run("hold")?;
        Ok(simulation)
    }

    /// Simulates the terms in order and returns the election that began each one. Stops as soon as
    /// a candidate loses its election.
    pub(crate) fn play(&mut self, leader_terms: &LeaderTerms) -> Result<Vec<Election>, Sentence> {
        let mut elections = Vec::new();
        for leader_term in &leader_terms.0 {
            let election = self.elect(leader_term.leader)?;
            elections.push(election);
            if !election.is_won(self.cluster().nodes().len()) {
                break;
            }
            self.lead(leader_term)?;
        }
        Ok(elections)
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        self.runner.cluster()
    }

    /// Returns the recorded script, with a final `expect` line that checks the current logs.
    pub(crate) fn into_script(self) -> String {
        let log = |(server, terms): (ServerId, Vec<Term>)| match terms.as_slice() {
            [] => format!("{server} log empty"),
            terms => {
                format!("{}", Condition { negated: false, fact: Fact::Terms(server, terms.into()) })
            }
        };
        let logs: Vec<String> = self.cluster().servers().iter().zip(self.logs()).map(log).collect();
        let (history, last_part) = self.script.split_at(self.last_part_offset);
        format!("{history}{LAST_PART}{last_part}expect {}\n", logs.join(" and "))
    }

    /// Marks the next script line as the start of the part that is replayed for the learner.
    pub(crate) fn begin_last_part(&mut self) {
        self.last_part_offset = self.script.len();
    }

    /// Returns the highest term of any server.
    pub(crate) fn term(&self) -> Term {
        let terms = self.cluster().nodes().iter().map(|node| node.persistent().current_term);
        terms.max().unwrap_or(0)
    }

    /// Returns the terms of the entries in each server's log.
    pub(crate) fn logs(&self) -> Vec<Vec<Term>> {
        let log = |node: &Node| node.persistent().log.entries().map(|entry| entry.term).collect();
        self.cluster().nodes().iter().map(log).collect()
    }

    /// Executes and records one script line.
    pub(crate) fn run(&mut self, line: &str) -> Result<(), Sentence> {
        self.events.clear();
        if let Some(instruction) = parse_line(line)? {
            self.runner.run(&instruction, &mut self.events)?;
            self.script += &format!("{instruction}\n");
        }
        Ok(())
    }

    /// Makes the newly elected leader append entries and replicate its log as `leader_term` describes.
    fn lead(&mut self, leader_term: &LeaderTerm) -> Result<(), Sentence> {
        let before = self.logs();
        for _ in 0..leader_term.entries {
            self.request(leader_term.leader)?;
        }
        for (follower, index) in &leader_term.reached {
            if self.cluster().node(*follower).is_some() {
                self.replicate(leader_term.leader, *follower, *index)?;
            }
        }
        if self.logs() != before {
            self.last_part_offset = self.last_election_offset;
        }
        Ok(())
    }

    /// Makes a server start an election in a new term, and delivers all the vote requests and
    /// replies. The server becomes leader if it gets a majority.
    pub(crate) fn elect(&mut self, candidate: ServerId) -> Result<Election, Sentence> {
        if self.cluster().node(candidate).is_some_and(Node::is_leader) {
            self.run(&format!("crash {candidate}"))?;
            self.run(&format!("restart {candidate}"))?;
        }
        let highest_term = self.term();
        while self.term_of(candidate) <= highest_term {
            self.drop_all_messages()?;
            self.last_election_offset = self.script.len();
            self.run(&format!("timeout {candidate}"))?;
        }
        self.run(&format!("deliver {candidate}->* RequestVote"))?;
        let voters = self.events.iter().filter_map(|event| voter(event, candidate));
        let votes = voters.collect::<ServerSet>().with(candidate);
        self.run(&format!("deliver *->{candidate} RequestVoteReply"))?;
        self.drop_all_messages()?;
        Ok(Election { term: highest_term + 1, leader: candidate, votes })
    }

    fn term_of(&self, server: ServerId) -> Term {
        self.cluster().node(server).map_or(0, |node| node.persistent().current_term)
    }

    /// Sends the leader a client request whose value is the next letter of the alphabet, and drops
    /// the resulting messages.
    pub(crate) fn request(&mut self, leader: ServerId) -> Result<(), Sentence> {
        let value = &VALUES[self.request_count % VALUES.len()..][..1];
        self.request_count += 1;
        self.run(&format!("request {leader} \"{value}\""))?;
        self.drop_all_messages()
    }

    /// Replicates the leader's log to a follower up to `index`.
    fn replicate(&mut self, leader: ServerId, to: ServerId, index: Index) -> Result<(), Sentence> {
        if !self.logs_match_at(leader, to, index) {
            self.store(leader, to, index)?;
        }
        self.drop_all_messages()
    }

    /// Delivers messages between the two servers until the follower has stored the leader's log up
    /// to `index`. The follower's last reply is left in flight.
    pub(crate) fn store(
        &mut self,
        leader: ServerId,
        to: ServerId,
        index: Index,
    ) -> Result<(), Sentence> {
        for _ in 0..MAX_ROUND_TRIPS {
            self.deliver_request(leader, to)?;
            if self.logs_match_at(leader, to, index) {
                break;
            }
            self.deliver_reply(leader, to)?;
        }
        Ok(())
    }

    /// Delivers an AppendEntries from the leader to a follower.
    fn deliver_request(&mut self, leader: ServerId, to: ServerId) -> Result<(), Sentence> {
        let envelopes = self.cluster().network().envelopes();
        if !envelopes.iter().any(|envelope| (envelope.from, envelope.to) == (leader, to)) {
            self.drop_all_messages()?;
            self.run(&format!("heartbeat {leader}"))?;
        }
        self.run(&format!("deliver {leader}->{to} AppendEntries"))
    }

    /// Delivers a follower's reply to the leader. Returns whether the leader then answered a
    /// client.
    pub(crate) fn deliver_reply(
        &mut self,
        leader: ServerId,
        from: ServerId,
    ) -> Result<bool, Sentence> {
        self.run(&format!("deliver {from}->{leader} AppendEntriesReply"))?;
        let is_answer =
            |event: &Event| matches!(event.kind, EventKind::Client(ClientEvent::Answered(..)));
        Ok(self.events.iter().any(is_answer))
    }

    fn logs_match_at(&self, a: ServerId, b: ServerId, index: Index) -> bool {
        let term_at = |server| self.cluster().node(server)?.persistent().log.term_at(index);
        term_at(a) == term_at(b)
    }

    pub(crate) fn drop_all_messages(&mut self) -> Result<(), Sentence> {
        if self.cluster().network().envelopes().is_empty() { Ok(()) } else { self.run("drop all") }
    }
}

/// Returns the voter if the event is a vote for `candidate`.
fn voter(event: &Event, candidate: ServerId) -> Option<ServerId> {
    match &event.kind {
        EventKind::Server(ServerEvent::Effect(voter, step)) => {
            (step.effect == Effect::Voted { candidate }).then_some(*voter)
        }
        _ => None,
    }
}
