//! The model of what must be on the servers' disks.
//!
//! `disk` and `majorities` have its rules and their proofs. `persisted` and `unanswered` find what
//! a line adds to the model, `losses` compares the logs with it, and `catch_up` says which replies
//! precede a restart. `unproven` covers what the lines leave open.

mod catch_up;
mod disk;
mod evidence;
mod losses;
mod majorities;
mod persisted;
mod unanswered;
mod unproven;

use std::collections::BTreeMap;

use self::disk::{EarlierReplies, Prefix};
use self::evidence::Evidence;
use self::losses::{EarlierLoss, lacked_commits};
use self::majorities::{Closeness, CommitReport, Majorities};
pub(super) use self::unproven::unproven_loss;
use super::committed::CommittedLog;
use super::knowledge::{CheckedStep, ClusterKnowledge, KnownServer, Losses};
use super::shown_commits::ShownCommits;
use crate::model::observation::{Observation, ObservedEvent, ObservedRpc, ObservedState};
use crate::model::reason::TraceReason;

/// The evidence about the disks of one cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Durability {
    servers: BTreeMap<String, Evidence>,
    majorities: Majorities,
    /// The highest index that any line has shown to be committed.
    known_commit: u64,
    /// The highest term of an [`evidence::LoadedLog`].
    loaded_term: u64,
    /// The number of gaps so far.
    gaps: usize,
    has_had_leader: bool,
}

/// Runs `action` on a server's evidence, without allocating its name again.
fn update<T>(
    servers: &mut BTreeMap<String, Evidence>,
    name: &str,
    action: impl FnOnce(&mut Evidence) -> T,
) -> T {
    match servers.get_mut(name) {
        Some(evidence) => action(evidence),
        None => action(servers.entry(name.to_owned()).or_default()),
    }
}

impl Durability {
    /// Forgets a server's disk, because its lines have promised more than it wrote.
    pub(super) fn forget_disk(&mut self, server: &str) {
        update(&mut self.servers, server, |evidence| {
            (evidence.disk, evidence.requests, evidence.snapshots) = Default::default();
        });
    }

    /// Records that the membership may have changed without a line that shows it.
    pub(super) fn doubt_members(&mut self) {
        self.majorities.has_membership_changed = true;
    }

    /// Records that requests in `term`, and changes of the membership, may be missing from the trace.
    pub(super) fn skip_gap(&mut self, term: u64) {
        self.gaps += 1;
        self.doubt_members();
        for evidence in self.servers.values_mut() {
            evidence.requests.skip_gap(term);
            evidence.snapshots.skip_gap(term);
            evidence.loaded.iter_mut().for_each(|loaded| loaded.catch_up.interrupt());
        }
    }

    /// Records a restart in `term`. Returns the index up to which it must load the committed entries.
    pub(super) fn restart(
        &mut self,
        server: &str,
        term: Option<u64>,
        cluster: &ClusterKnowledge,
    ) -> u64 {
        update(&mut self.servers, server, |evidence| {
            evidence.awaits_log = true;
            let peers = EarlierReplies::new(cluster.is_ordered(), term);
            evidence.disk.settle(peers, &cluster.committed)
        })
    }

    /// Takes back the term and the vote of a restarting server unless they were on its disk. Returns
    /// a warning if one of them is gone.
    pub(super) fn roll_back_vote(
        &self,
        server: &str,
        known: &mut KnownServer,
        loaded: &ObservedState,
    ) -> Option<TraceReason> {
        let written = self.servers.get(server).map(|evidence| evidence.disk.vote.clone());
        unproven::roll_back_vote(server, known, written.unwrap_or_default(), loaded)
    }

    /// Records a step, and returns what it shows to be lost.
    pub(super) fn observe(&mut self, step: &CheckedStep, commits: ShownCommits) -> Losses {
        self.has_had_leader |= step.is_leader();
        let lost_earlier = self.majorities.record_members(&step.after.members);
        let Self { servers, majorities, .. } = self;
        let is_ordered = step.cluster.is_ordered();
        let mut losses = update(servers, step.server, |evidence| {
            let has_promises = self.known_commit > 0 || evidence.disk.has_acknowledgments();
            let mut losses = evidence.check_own_disk(step);
            (losses.has_promises, losses.has_majorities) = (has_promises, majorities.are_known());
            let earlier_commit = if is_ordered { self.known_commit } else { evidence.known_commit };
            // Until a leader shows up, a gap may hide that the entries were bootstrapped before this server.
            let may_have_joined =
                self.gaps > 0 && !self.has_had_leader && !evidence.has_had_entries;
            if let Some(lacked) = lacked_commits(step, earlier_commit).filter(|_| !may_have_joined)
            {
                if !evidence.has_had_entries {
                    majorities.record_newcomer(step.server, lacked.1);
                }
                losses.majority = majorities.rule_out(step.server, lacked, &mut evidence.lacked);
            }
            evidence.has_had_entries |= step.after.commit.max(step.applied_index()) > Some(0);
            evidence.has_had_entries |=
                step.after.log.as_ref().is_some_and(|log| log.last_index() > 0);
            evidence.resume(self.gaps, step);
            persisted::record_state(&mut evidence.disk, step);
            persisted::record_request(&mut evidence.requests, step);
            persisted::record_snapshot(&mut evidence.snapshots, step);
            evidence.known_commit = evidence.known_commit.max(commits.highest());
            if let Some(loaded) = &evidence.loaded {
                self.loaded_term = self.loaded_term.max(loaded.term);
            }
            losses
        });
        losses.majority = lost_earlier.or(losses.majority);
        self.record_commits(step, commits);
        self.record_message(step);
        losses
    }

    /// Records in `committed` the terms by which a line's commits happened. Returns the earliest
    /// term by which more is now known to be committed.
    pub(super) fn date_commits(
        &mut self,
        Observation { server, event, state }: &Observation,
        commits: ShownCommits,
        committed: &mut CommittedLog,
    ) -> Option<u64> {
        // The term of a message does not date its sender's state, because a `send` line may be late.
        let own = update(&mut self.servers, server, |evidence| {
            // A restart may come back in a lower term.
            let is_restart = *event == ObservedEvent::Restarted;
            let own = commits.own.max(if is_restart { 0 } else { evidence.undated_commit });
            evidence.undated_commit = if state.term.is_some() { 0 } else { own };
            state.term.map(|term| (own, term, server))
        });
        let requested = commits
            .requested
            .and_then(|(index, request)| Some((index, request.term?, &request.from)));
        let dated = requested.into_iter().chain(own);
        let news = dated.filter(|(index, term, by)| committed.record(*index, *term, by));
        news.map(|(_, term, _)| term).min()
    }

    /// Checks the logs that were loaded after the commit or the acknowledgment that a line shows
    /// only now. `commit_term` is the result of [`Self::date_commits`].
    pub(super) fn review_loaded_logs(
        &mut self,
        Observation { server, event, .. }: &Observation,
        commit_term: Option<u64>,
        committed: &CommittedLog,
    ) -> Vec<EarlierLoss> {
        let reply = event.message().filter(|message| {
            matches!(message.rpc, ObservedRpc::AppendEntriesReply { success: true, .. })
        });
        let mut losses = Vec::new();
        if self.loaded_term > 0 {
            let subject = reply.map_or(server, |reply| &reply.from);
            let evidence = self.servers.get_mut(subject);
            losses.extend(evidence.and_then(|evidence| evidence.review_catch_up(subject)));
        }
        let term = commit_term.into_iter().chain(reply.and_then(|reply| reply.term)).min();
        if let Some(term) = term.filter(|term| *term < self.loaded_term) {
            losses.extend(self.servers.iter_mut().filter_map(|(server, evidence)| {
                evidence.review_loaded_log(server, term, committed, &mut self.majorities)
            }));
        }
        losses
    }

    /// Starts to track the majorities for a line's commits.
    fn record_commits(&mut self, step: &CheckedStep, commits: ShownCommits) {
        self.known_commit = self.known_commit.max(commits.highest());
        // An application log shows the members only in part.
        if step.cluster.line.system.is_some() {
            return;
        }
        record_counted_commit(&mut self.majorities, step);
        // A server that learns of a commit from a request may be far behind with its membership.
        if let Some((index, request)) = commits.requested {
            self.majorities.record_shown(
                index,
                &request.from,
                step.reported_members(),
                Closeness::Unknown,
            );
        }
        let closeness = self.closeness_to_own_commit(step, commits.own);
        self.majorities.record_shown(commits.own, step.server, step.reported_members(), closeness);
    }

    /// Returns how close a server's members are to those that committed its entries up to `index`.
    ///
    /// A change begins only after the previous one is committed, so a server's members are at most
    /// one change away from those at its commit index.
    fn closeness_to_own_commit(&self, step: &CheckedStep, index: u64) -> Closeness {
        if step.reported_members().is_none() || !step.cluster.is_ordered() {
            return Closeness::Unknown;
        }
        // The state machine may be several changes behind the commit index.
        if step.after.commit != Some(index) && self.majorities.fixed_members().is_none() {
            return Closeness::Unknown;
        }
        Closeness::Adjacent
    }

    /// Records what a line's message proves about its sender, and what its receiver can answer.
    fn record_message(&mut self, step: &CheckedStep) {
        let servers = &mut self.servers;
        if let Some(term) =
            step.term().or(step.before.last_known.term).filter(|_| step.hides_request())
        {
            // The message may be a shorter request than all the others.
            for evidence in servers.values_mut() {
                evidence.requests.record_sent(term, Prefix::default());
            }
        }
        let Some(message) = step.event.message() else { return };
        let is_between_servers = message.from != message.to && message.rpc != ObservedRpc::Other;
        let Some(term) = message.term.filter(|_| is_between_servers) else { return };
        update(servers, &message.from, |sender| {
            persisted::record_message(sender, step, (message, term));
        });
        let is_request = matches!(
            message.rpc,
            ObservedRpc::AppendEntries { .. } | ObservedRpc::InstallSnapshot(_)
        );
        if is_request && message.from == step.server {
            let end = persisted::request_end(&message.rpc);
            // A gap may hide a shorter request.
            let has_all = servers.get(step.server).is_some_and(|sender| term > sender.resumed_term);
            let end = if has_all { end } else { Prefix::default() };
            update(servers, &message.to, |receiver| receiver.requests.record_sent(term, end));
        }
    }
}

/// Records the commit that a leader makes in this step, if its members or all its replies are known.
fn record_counted_commit(majorities: &mut Majorities, step: &CheckedStep) -> Option<()> {
    // A leader has counted the replicas of any entry that it has appended and now shows as committed.
    let is_first = step.before.commit_in_term.is_none() && step.is_same_term() && step.is_leader();
    let first_commit = step.after.commit.filter(|index| is_first && step.before.is_watched(*index));
    let index = step.new_leader_commit().or(first_commit)?;
    let has_all_acks = step.has_all_acks_of(index);
    if !has_all_acks && step.reported_members().is_none() {
        return None;
    }
    let members = &step.favorable_members(step.unknown_holders(index))?;
    // Without `members`, the cluster may be larger, but its other servers are silent too.
    let is_silent = |name: &&String| {
        has_all_acks && *name != step.server && step.before.possibly_acknowledged(name) < index
    };
    let mut silent: Vec<_> = members.iter().flatten().filter(is_silent).cloned().collect();
    silent.sort();
    silent.dedup();
    let is_unchanged =
        !step.before.last_known.members.is_empty() && !step.before.gains_members(step.after);
    let closeness = if is_unchanged { Closeness::Same } else { Closeness::Adjacent };
    majorities.record(CommitReport { index, by: step.server, members, closeness, silent });
    Some(())
}
