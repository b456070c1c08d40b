//! The checks that a server makes when it receives a message, as listed in the step inspector.

use cluster::Envelope;
use raft::{AppendEntries, BreakableRule, EntryId, Message, Reason, ServerSet};
use text::key;

use super::checklist::{Checklist, comparison};
use super::condition::Condition;
use super::fields::MAX_VALUE_CHARS;
use super::report::Verdict;
use crate::values::Values;

/// Returns the conditions that must hold for a server to act on a message, in the order in which
/// the `raft` crate checks them.
fn preconditions(message: &Message) -> &'static [Condition] {
    use Condition::{
        ChunkInOrder, IsCandidate, IsLeader, IsVoter, LogMatches, NoActiveLeader, NotVoted,
        TermIsCurrent, TermIsFuture, UpToDate,
    };
    match message {
        Message::RequestVote(_) => &[TermIsCurrent, NotVoted, UpToDate],
        Message::PreVote(_) => &[TermIsFuture, NoActiveLeader, UpToDate],
        Message::RequestVoteReply(_) | Message::PreVoteReply(_) => &[TermIsCurrent, IsCandidate],
        Message::AppendEntries(_) => &[TermIsCurrent, LogMatches],
        Message::InstallSnapshot(_) => &[TermIsCurrent, ChunkInOrder],
        Message::TimeoutNow(_) => &[TermIsCurrent, IsVoter],
        Message::ReadIndex(request) if !request.follower => &[TermIsCurrent],
        Message::ReadIndexReply(reply) if reply.commit.is_some() || reply.round == 0 => {
            &[TermIsCurrent]
        }
        Message::AppendEntriesReply(_)
        | Message::InstallSnapshotReply(_)
        | Message::ReadIndex(_)
        | Message::ReadIndexReply(_) => &[TermIsCurrent, IsLeader],
    }
}

impl Checklist<'_> {
    /// Adds the checks for a delivered message. If the server rejected or ignored the message, the
    /// reason that it reported tells us which check failed. We then know that all earlier checks
    /// passed.
    pub(super) fn add_message(&mut self, envelope: &Envelope) {
        if self.narrator.forced_reply(self.reaction).is_some() {
            let values = self.text(key!("step-value-overridden"), &[]);
            return self.add(Condition::FollowsRaft, Verdict::Bypassed, values);
        }
        let all = preconditions(&envelope.message);
        let reason = self.effects.rejected.or(self.effects.ignored);
        let failed = reason.map(|reason| Condition::from_reason(reason, envelope.message.kind()));
        let passed = match failed {
            Some(failed) if let Some(at) = all.iter().position(|it| *it == failed) => &all[..at],
            // Leader stickiness applies before the term is checked.
            Some(Condition::NoActiveLeader | Condition::TermIsFuture) => &[],
            Some(Condition::NotLeader) => &all[..1],
            _ => all,
        };
        for &condition in passed {
            let values = self.values(condition, envelope);
            self.add_enforced(condition, self.is_violated(condition, envelope), values);
        }
        match failed.zip(reason) {
            Some((failed, reason)) => {
                let values =
                    self.reason_values(reason).unwrap_or_else(|| self.values(failed, envelope));
                self.add(failed, Verdict::Failed, values);
            }
            None => self.add_handling(envelope),
        }
    }

    /// Returns whether the server proceeded even though the condition was false.
    fn is_violated(&self, condition: Condition, envelope: &Envelope) -> bool {
        let (narrator, server) = (self.narrator, self.reaction.server);
        let violates =
            |rule| narrator.vote_violations(server, envelope).iter().any(|it| it.rule == rule);
        match (condition, &envelope.message) {
            (Condition::NotVoted, _) => violates(BreakableRule::VoteOnce),
            (Condition::UpToDate, _) => violates(BreakableRule::UpToDateCheck),
            (Condition::IsCandidate | Condition::IsLeader, _) => {
                narrator.missed_step_down(self.reaction).is_some()
            }
            (Condition::LogMatches, Message::AppendEntries(request)) => {
                narrator.skipped_consistency_check(server, request.prev).is_some()
            }
            _ => false,
        }
    }

    /// Formats the values to show next to a failed check. Returns `None` if the values should come
    /// from the message and the server's state rather than from `reason`.
    fn reason_values(&self, reason: Reason) -> Option<String> {
        Some(match reason {
            Reason::LeaderAlive(leader) => {
                self.text(key!("step-value-leader"), &[("leader", leader.into())])
            }
            Reason::LeaseMayHold => self.text(key!("step-value-lease"), &[]),
            Reason::AlreadyMatched(index) => format!("matchIndex = {index}"),
            Reason::AlreadyBackedUp(index) => format!("nextIndex ≠ {}", index + 1),
            Reason::ChunkMissing { received } => format!("offset ≠ {received}"),
            _ => return None,
        })
    }

    /// Formats the values that the server compared when it checked a precondition.
    fn values(&self, condition: Condition, envelope: &Envelope) -> String {
        let persistent = self.server.persistent();
        let (theirs, ours) = (envelope.message.term(), persistent.current_term);
        match (condition, &envelope.message) {
            (Condition::TermIsCurrent, _) if self.effects.newer_term.is_some() => {
                let args = [("theirs", theirs.into()), ("ours", ours.into())];
                self.text(key!("step-value-new-term"), &args)
            }
            (Condition::TermIsCurrent | Condition::TermIsFuture, _) => comparison(theirs, ours),
            (Condition::NotVoted, _) => {
                // A new term clears the vote.
                match persistent.voted_for.filter(|_| self.effects.newer_term.is_none()) {
                    Some(candidate) => format!("votedFor = {candidate}"),
                    None => "votedFor = null".to_owned(),
                }
            }
            (Condition::UpToDate, Message::RequestVote(it)) => self.compare_logs(it.last),
            (Condition::UpToDate, Message::PreVote(it)) => self.compare_logs(it.last),
            (Condition::LogMatches, Message::AppendEntries(it)) => self.compare_entry(it.prev),
            (Condition::ChunkInOrder, Message::InstallSnapshot(it)) => {
                format!("offset = {}", it.offset)
            }
            (Condition::IsCandidate | Condition::IsLeader | Condition::NotLeader, _) => self.role(),
            _ => String::new(),
        }
    }

    fn compare_logs(&self, theirs: EntryId) -> String {
        let ours = self.server.persistent().log.last();
        let (key, compared) = match theirs.term == ours.term {
            true => (key!("step-value-last-index"), comparison(theirs.index, ours.index)),
            false => (key!("step-value-last-term"), comparison(theirs.term, ours.term)),
        };
        self.text(key, &[("comparison", compared.into())])
    }

    fn compare_entry(&self, prev: EntryId) -> String {
        let log = &self.server.persistent().log;
        let index = ("index", prev.index.into());
        match log.term_at(prev.index) {
            _ if prev.index < log.start().index => {
                self.text(key!("step-value-in-snapshot"), &[index])
            }
            _ if prev == EntryId::default() => self.text(key!("step-value-log-start"), &[]),
            None => self.text(key!("step-value-no-entry"), &[index]),
            Some(ours) => {
                let operator = if prev.term == ours { '=' } else { '≠' };
                let compared = ("comparison", format!("{} {operator} {ours}", prev.term).into());
                self.text(key!("step-value-entry-term"), &[index, compared])
            }
        }
    }

    /// Adds the checks that the server made after all preconditions had passed.
    fn add_handling(&mut self, envelope: &Envelope) {
        match &envelope.message {
            Message::RequestVoteReply(reply) => self.add_vote(envelope, reply.granted),
            Message::PreVoteReply(reply) => self.add_vote(envelope, reply.granted),
            Message::AppendEntries(request) => self.add_entries(request),
            Message::AppendEntriesReply(reply) => {
                let values = format!("success = {}", reply.accepted);
                self.add(Condition::Success, Verdict::met_if(reply.accepted), values);
                if reply.accepted {
                    self.add_progress();
                }
            }
            Message::InstallSnapshot(request) => self.add_snapshot(request.done),
            Message::InstallSnapshotReply(reply) => {
                self.add_snapshot(reply.done);
                if reply.done {
                    self.add_progress();
                }
            }
            Message::ReadIndex(_) if self.server.is_leader() => self.add_read(),
            Message::ReadIndexReply(reply) => match reply.commit {
                Some(index) => {
                    let applied = self.server.volatile().last_applied;
                    let values = format!("lastApplied {}", comparison(applied, index));
                    let verdict = Verdict::met_if(self.effects.read_ready);
                    self.add(Condition::ReadIndexApplied, verdict, values);
                }
                None => self.add_confirmation(self.confirmations(reply.round).with(envelope.from)),
            },
            _ => {}
        }
    }

    /// Returns the servers that had already confirmed this server's leadership for a pending read.
    /// A reply for `round` can count toward several pending reads, so we pick the read with the
    /// most confirmations.
    fn confirmations(&self, round: u64) -> ServerSet {
        let reads = self.server.role().as_leader().into_iter().flat_map(|leader| &leader.reads);
        let reads = reads.filter(|read| (1..=round).contains(&read.round));
        reads.map(|read| read.confirmed_by).max_by_key(|it| it.len()).unwrap_or_default()
    }

    fn add_vote(&mut self, envelope: &Envelope, granted: bool) {
        self.add(Condition::Granted, Verdict::met_if(granted), format!("voteGranted = {granted}"));
        let has_won = self.effects.won.is_some() || self.effects.candidate_term.is_some();
        // Any reply makes a candidate count its votes, and a rule may have been disabled since the last.
        if granted || has_won {
            let earlier = self.server.role().as_campaigning().map_or_default(|it| it.votes);
            self.add_election(if granted { earlier.with(envelope.from) } else { earlier }, has_won);
        }
    }

    fn add_snapshot(&mut self, done: bool) {
        self.add(Condition::SnapshotComplete, Verdict::met_if(done), format!("done = {done}"));
    }

    fn add_progress(&mut self) {
        let matched = self.effects.progress.map(|progress| progress.match_index);
        self.add_commit(matched.filter(|&index| index > self.server.volatile().commit_index));
    }

    /// Adds steps 3 to 5 of the receiver implementation of AppendEntries in Figure 2.
    fn add_entries(&mut self, request: &AppendEntries) {
        if let Some((first, _)) = self.effects.truncated {
            let args = [("index", first.index.into()), ("term", first.term.into())];
            let values = self.text(key!("step-value-deletes"), &args);
            match self.narrator.needless_truncation(first, request.prev, &request.entries) {
                Some(_) => self.add_enforced(Condition::NoConflict, true, values),
                None => self.add(Condition::NoConflict, Verdict::Unmet, values),
            }
        } else if !request.entries.is_empty() {
            self.add(Condition::NoConflict, Verdict::Passed, String::new());
        }
        let appended = &self.effects.appended;
        if let Some((first, _)) = appended.first() {
            let payloads = appended.iter().map(|(_, payload)| payload);
            let values = Values::of_entries(payloads, MAX_VALUE_CHARS).plain();
            let args = [("values", values.into()), ("index", first.index.into())];
            let values = self.text(key!("step-value-appends"), &args);
            self.add(Condition::NewEntries, Verdict::Passed, values);
        } else if !request.entries.is_empty() {
            let values = self.text(key!("step-value-stored"), &[]);
            self.add(Condition::NewEntries, Verdict::Unmet, values);
        }
        // A follower never advances `commitIndex` past the last entry that this request covers.
        let limit = request.prev.index + request.entries.len() as u64;
        let compared = comparison(request.commit.min(limit), self.server.volatile().commit_index);
        let values = match request.commit > limit {
            true => format!("min({}, {limit}) = {compared}", request.commit),
            false => format!("leaderCommit {compared}"),
        };
        self.add(Condition::LeaderCommit, Verdict::met_if(self.effects.commit.is_some()), values);
    }
}
