//! The step inspector's checks for inputs other than messages: timers, client requests and
//! completed disk writes.

use cluster::PendingWrite;
use raft::{Payload, ServerSet, Timer};
use text::key;

use super::checklist::Checklist;
use super::condition::Condition;
use super::report::Verdict;
use crate::format::{elapsed_ms, servers};
use crate::protocol::disk;

impl Checklist<'_> {
    /// Adds the checks for a timer that fired.
    pub(super) fn add_timer(&mut self, timer: Timer) {
        match timer {
            Timer::Election => self.add_election_timeout(),
            Timer::Heartbeat => self.add(Condition::IsLeader, Verdict::Passed, self.role()),
            Timer::Retry => {
                let unresponsive = self.effects.receivers();
                let args = [("servers", servers(self.narrator.texts, unresponsive).into())];
                let values = match unresponsive.is_empty() {
                    true => String::new(),
                    false => self.text(key!("step-value-missing"), &args),
                };
                let has_resent = !unresponsive.is_empty() || !self.effects.unsent.is_empty();
                self.add(Condition::AllReplied, Verdict::met_if(!has_resent), values);
            }
            Timer::CheckQuorum => {
                let quorum_check =
                    self.server.role().as_leader().and_then(|leader| leader.quorum_watch);
                let timeout = self.server.config().election_timeout_max_us;
                let since = self.reaction.at.saturating_sub(timeout);
                let answered = quorum_check.map_or_default(|it| it.replied_after(since));
                let values = self.tally(answered.with(self.reaction.server));
                if self.effects.stepped_down.is_some() {
                    return self.add(Condition::Confirmed, Verdict::Unmet, values);
                }
                let is_violated = self.narrator.leadership_violation(self.reaction).is_some();
                self.add_enforced(Condition::Confirmed, is_violated, values);
            }
            Timer::Transfer => {
                let target = self.effects.transfer_ended.map(|target| target.to_string());
                self.add(Condition::Transferred, Verdict::Unmet, target.unwrap_or_default());
            }
        }
    }

    fn add_election_timeout(&mut self) {
        // A timer may expire at any time, so a forced timeout breaks no rule.
        let values = if self.narrator.is_forced_timeout(self.reaction) {
            self.text(key!("step-value-forced"), &[])
        } else {
            let waited_us = self.narrator.waited_us(self.reaction).unwrap_or_default();
            self.text(
                key!("step-value-waited"),
                &[("ms", elapsed_ms(self.narrator.texts, waited_us))],
            )
        };
        self.add(Condition::TimerExpired, Verdict::Passed, values);
        if self.effects.candidate_term.or(self.effects.pre_vote_term).is_none() {
            self.add(Condition::IsVoter, Verdict::Failed, String::new());
        } else if let Some((_, votes)) = self.effects.won {
            self.add_election(votes, true);
        }
    }

    /// Adds the checks for a client's command.
    pub(super) fn add_command(&mut self) {
        let effects = self.effects;
        if effects.is_transferring {
            self.add(Condition::IsLeader, Verdict::Passed, self.role());
            return self.add(Condition::NoTransfer, Verdict::Failed, String::new());
        }
        if !self.add_leadership() {
            return;
        }
        if effects.has_cached_reply {
            return self.add(Condition::NewCommand, Verdict::Unmet, String::new());
        }
        if let Some((_, Payload::Command(session, _))) = effects.appended.first() {
            let is_duplicate = self.narrator.duplicate_request(self.reaction.server, *session);
            self.add_enforced(Condition::NewCommand, is_duplicate.is_some(), session.to_string());
        }
        // An earlier entry that still waits for its commit has nothing to do with this request.
        if !effects.commit_steps.is_empty() {
            self.add_commit(None);
        }
    }

    /// Adds the checks for a client's read.
    pub(super) fn add_client_read(&mut self) {
        if let Some(leader) = self.effects.read_index_source {
            let values = self.text(key!("step-value-leader"), &[("leader", leader.into())]);
            self.add(Condition::KnowsLeader, Verdict::Passed, values);
        } else if self.effects.read_ready && !self.server.is_leader() {
            self.add_enforced(Condition::Confirmed, true, self.tally(ServerSet::default()));
        } else if self.add_leadership() {
            self.add_read();
        }
    }

    /// Checks that the server is available and is the leader, and adds the result to the list.
    /// Returns `true` if it is both.
    fn add_leadership(&mut self) -> bool {
        if !self.effects.has_acted {
            self.add(Condition::Available, Verdict::Failed, String::new());
            return false;
        }
        let is_redirected = self.effects.redirected_to.is_some() || self.effects.knows_no_leader;
        let verdict = if is_redirected { Verdict::Failed } else { Verdict::Passed };
        self.add(Condition::IsLeader, verdict, self.role());
        !is_redirected
    }

    /// Adds the checks for a completed disk write, which may let the server win an election or
    /// commit an entry. `data` describes what was written.
    pub(super) fn add_write(&mut self, data: PendingWrite) {
        let values = disk::describe(self.narrator.texts, data);
        self.add_enforced(Condition::Durable, !disk::is_durable(self.narrator, data), values);
        match self.effects.won {
            Some((_, votes)) => self.add_election(votes, true),
            None => self.add_commit(None),
        }
    }
}
