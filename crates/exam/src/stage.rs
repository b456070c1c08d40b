//! Real servers that are led through reigns, and the script that does the same on the table.

use cluster::{ClientEvent, Cluster, Event, EventKind, Node, ServerEvent};
use raft::{Effect, Index, ServerId, ServerSet, Term};
use script::{Condition, Fact, Runner, Sentence, parse_line};

use super::reigns::{Reign, Reigns};

/// How often a leader tries to get its log to a follower: it looks for the place where the two part an
/// entry at a time.
const MOST_NOTES: usize = 100;

/// The values that clients request, in order.
const VALUES: &str = "abcdefghijklmnopqrstuvwxyz";

/// The result of an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Election {
    /// In which term.
    pub term: Term,
    /// The candidate.
    pub leader: ServerId,
    /// The servers that voted for it, itself included.
    pub votes: ServerSet,
}

impl Election {
    /// Whether these votes are a majority of so many servers.
    #[must_use]
    pub fn is_won(&self, servers: usize) -> bool {
        self.votes.len() > servers / 2
    }
}

/// Servers whose notes wait to be handed over, and all that was done to them.
#[derive(Clone, Debug)]
pub(super) struct Stage {
    runner: Runner,
    script: String,
    /// The events caused by the last script line.
    events: Vec<Event>,
    requests: usize,
}

impl Stage {
    /// Fresh servers. A note has one entry, so that a follower can get a part of what its leader has.
    pub(super) fn new(servers: usize) -> Result<Self, Sentence> {
        let (runner, script, events) = (Runner::new(), String::new(), Vec::new());
        let mut stage = Self { runner, script, events, requests: 0 };
        stage.say(&format!("cluster {servers}"))?;
        stage.say("set max-entries 1")?;
        stage.say("hold")?;
        Ok(stage)
    }

    /// Leads the servers through reigns. Says how its leaders were elected.
    pub(super) fn play(&mut self, reigns: &Reigns) -> Result<Vec<Election>, Sentence> {
        reigns.0.iter().map(|reign| self.let_reign(reign)).collect()
    }

    pub(super) fn cluster(&self) -> &Cluster {
        self.runner.cluster()
    }

    /// The script of all that was done, ending in an `expect` of the current logs.
    pub(super) fn into_script(self) -> String {
        let log = |(server, terms): (ServerId, Vec<Term>)| match terms.as_slice() {
            [] => format!("{server} log empty"),
            terms => {
                format!("{}", Condition { negated: false, fact: Fact::Terms(server, terms.into()) })
            }
        };
        let logs: Vec<String> = self.cluster().servers().iter().zip(self.logs()).map(log).collect();
        format!("{}expect {}\n", self.script, logs.join(" and "))
    }

    /// The newest term that anybody is in.
    pub(super) fn term(&self) -> Term {
        let terms = self.cluster().nodes().iter().map(|node| node.persistent().current_term);
        terms.max().unwrap_or(0)
    }

    /// The terms of the entries, log by log.
    pub(super) fn logs(&self) -> Vec<Vec<Term>> {
        let log = |node: &Node| node.persistent().log.entries().map(|entry| entry.term).collect();
        self.cluster().nodes().iter().map(log).collect()
    }

    /// Carries out a line of script.
    pub(super) fn say(&mut self, line: &str) -> Result<(), Sentence> {
        self.events.clear();
        if let Some(instruction) = parse_line(line)? {
            self.runner.run(&instruction, &mut self.events)?;
            self.script += &format!("{instruction}\n");
        }
        Ok(())
    }

    fn let_reign(&mut self, reign: &Reign) -> Result<Election, Sentence> {
        let election = self.elect(reign.leader)?;
        for _ in 0..reign.entries {
            self.request(reign.leader)?;
        }
        for (follower, index) in &reign.reached {
            if self.cluster().node(*follower).is_some() {
                self.replicate(reign.leader, *follower, *index)?;
            }
        }
        Ok(election)
    }

    /// Lets a server stand in the next term and ask everybody. It leads if it gets the votes of a majority.
    pub(super) fn elect(&mut self, candidate: ServerId) -> Result<Election, Sentence> {
        if self.cluster().node(candidate).is_some_and(Node::is_leader) {
            self.say(&format!("crash {candidate}"))?;
            self.say(&format!("restart {candidate}"))?;
        }
        let newest = self.term();
        while self.term_of(candidate) <= newest {
            self.clear_table()?;
            self.say(&format!("timeout {candidate}"))?;
        }
        self.say(&format!("deliver {candidate}->* RequestVote"))?;
        let voted = self.events.iter().filter_map(|event| voter(event, candidate));
        let votes = voted.collect::<ServerSet>().with(candidate);
        self.say(&format!("deliver *->{candidate} RequestVoteReply"))?;
        self.clear_table()?;
        Ok(Election { term: newest + 1, leader: candidate, votes })
    }

    fn term_of(&self, server: ServerId) -> Term {
        self.cluster().node(server).map_or(0, |node| node.persistent().current_term)
    }

    /// A client asks for the next letter; no note about it arrives.
    pub(super) fn request(&mut self, leader: ServerId) -> Result<(), Sentence> {
        let value = &VALUES[self.requests % VALUES.len()..][..1];
        self.requests += 1;
        self.say(&format!("request {leader} \"{value}\""))?;
        self.clear_table()
    }

    /// Gets the leader's log to the other up to this index.
    fn replicate(&mut self, leader: ServerId, to: ServerId, index: Index) -> Result<(), Sentence> {
        if !self.agree(leader, to, index) {
            self.store(leader, to, index)?;
        }
        self.clear_table()
    }

    /// Hands notes over between the two until the follower has stored the leader's log up to this index. Its
    /// answer is on its way then.
    pub(super) fn store(
        &mut self,
        leader: ServerId,
        to: ServerId,
        index: Index,
    ) -> Result<(), Sentence> {
        for _ in 0..MOST_NOTES {
            self.tell(leader, to)?;
            if self.agree(leader, to, index) {
                break;
            }
            self.hear(leader, to)?;
        }
        Ok(())
    }

    /// A note of the leader gets to the follower.
    fn tell(&mut self, leader: ServerId, to: ServerId) -> Result<(), Sentence> {
        let notes = self.cluster().network().envelopes();
        if !notes.iter().any(|note| (note.from, note.to) == (leader, to)) {
            self.clear_table()?;
            self.say(&format!("heartbeat {leader}"))?;
        }
        self.say(&format!("deliver {leader}->{to} AppendEntries"))
    }

    /// The follower's answer gets to the leader. Tells whether a client was answered then.
    pub(super) fn hear(&mut self, leader: ServerId, from: ServerId) -> Result<bool, Sentence> {
        self.say(&format!("deliver {from}->{leader} AppendEntriesReply"))?;
        let is_answer =
            |event: &Event| matches!(event.kind, EventKind::Client(ClientEvent::Answered(..)));
        Ok(self.events.iter().any(is_answer))
    }

    fn agree(&self, one: ServerId, other: ServerId, index: Index) -> bool {
        let term_at = |server| self.cluster().node(server)?.persistent().log.term_at(index);
        term_at(one) == term_at(other)
    }

    pub(super) fn clear_table(&mut self) -> Result<(), Sentence> {
        if self.cluster().network().envelopes().is_empty() { Ok(()) } else { self.say("drop all") }
    }
}

/// The voter, if the event is a vote for the candidate.
fn voter(event: &Event, candidate: ServerId) -> Option<ServerId> {
    match &event.kind {
        EventKind::Server(ServerEvent::Acted(voter, acted)) => {
            (acted.effect == Effect::Voted { candidate }).then_some(*voter)
        }
        _ => None,
    }
}
