//! Explains reactions that a rule forbids and that happen because the rule is broken in this run.
//!
//! The rule's usual reason would be false there. The text names the reaction instead, and the fact that
//! should have prevented it: "though S3's log is behind: rule broken".

use cluster::{DiskNews, Envelope, Node, Unwritten};
use raft::{
    AppendEntries, BreakableRule, BrokenRules, ClientSession, Configuration, Entry, EntryId, Index,
    Message, Payload, PreVote, RequestVote, RequestVoteReply, Role, Rule, ServerId, ServerSet,
    Term, Timer,
};
use text::{Arg, Key, key};

use super::explanation::Explanation;
use super::reaction::{Cause, MembersNow, Reaction};
use super::teller::Teller;
use super::words::list;

/// A rule that forbids what was done.
#[derive(Debug)]
pub(super) struct Breach {
    pub(super) rule: BreakableRule,
    /// The fact that should have prevented the reaction, as a clause.
    why: String,
}

impl Teller<'_> {
    /// Explains a reaction that happened though these rules forbid it. `args` fill in the text `behavior`.
    pub(super) fn though(
        &self,
        rule: Rule,
        behavior: Key,
        args: &[(&str, Arg)],
        breaches: Vec<Breach>,
    ) -> Explanation {
        let broken = breaches.iter().map(|breach| breach.rule).collect();
        let why = list(self.texts, breaches.into_iter().map(|breach| breach.why));
        let behavior = self.texts.with(behavior, args);
        let text = self
            .texts
            .with(key!("tell-though"), &[("behavior", behavior.into()), ("why", why.into())]);
        Explanation { broken, ..Explanation::by(rule, text).key() }
    }

    /// Whether a rule is broken in this run; not if nobody saw.
    pub(super) fn is_broken(&self, rule: BreakableRule) -> bool {
        self.before.is_some_and(|before| before.settings().raft.broken.contains(rule))
    }

    /// Whether a reaction could not have been if all rules held. What is told of it says so too, but takes
    /// all the sentences there are.
    pub(super) fn breaks_rule(&self, reaction: &Reaction<'_>) -> bool {
        let effects = &reaction.effects;
        let by_note = match reaction.cause {
            Cause::Envelope(note) if effects.refused.is_none() && effects.ignored.is_none() => {
                self.breaks_rule_after(reaction, note)
            }
            Cause::Timer(Timer::CheckQuorum) if effects.stepped_down.is_none() => {
                self.breach_of_leadership(reaction).is_some()
            }
            _ => false,
        };
        let taken = effects.appended.iter().any(|(_, payload)| match payload {
            Payload::Command(session, _) => {
                !matches!(reaction.cause, Cause::Envelope(_))
                    && self.taken_twice(reaction.server, *session).is_some()
            }
            _ => false,
        });
        by_note
            || taken
            || self.keeps_role(reaction).is_some()
            || self.breach_of_election(reaction).is_some()
            || effects.held_back.is_some_and(|(id, _)| self.too_few_copies(reaction, id).is_some())
            || self.applied_twice(reaction).is_some()
            || effects.latest_members().is_some_and(MembersNow::go_past_both)
            || self.early_change(reaction).is_some()
            || (effects.read_ready && self.breach_of_leadership(reaction).is_some())
            || self.unconfirmed_read(reaction).is_some()
            || self.early_read(reaction).is_some()
            || self.breaks_rule_by_commit(reaction)
    }

    fn breaks_rule_after(&self, reaction: &Reaction<'_>, note: &Envelope) -> bool {
        let effects = &reaction.effects;
        match &note.message {
            Message::RequestVote(_) | Message::PreVote(_) => {
                !self.breaches_of_vote(reaction.server, note).is_empty()
            }
            Message::PreVoteReply(_) => {
                effects.stood_in.is_some() && self.breach_of_promises(reaction, note.from).is_some()
            }
            Message::AppendEntries(AppendEntries { prev, entries, .. }) => {
                let needless =
                    |(first, _)| self.needless_removal(first, (*prev, entries)).is_some();
                self.unchecked(reaction.server, *prev).is_some()
                    || effects.removed.is_some_and(needless)
            }
            Message::AppendEntriesReply(_) => effects.progress.is_some_and(|progress| {
                progress.rule != Rule::BackUp
                    && effects.commit.is_none()
                    && self.false_copy(reaction, note.from, progress.match_index).is_some()
            }),
            _ => false,
        }
    }

    fn breaks_rule_by_commit(&self, reaction: &Reaction<'_>) -> bool {
        if reaction.effects.commit.is_none() {
            return false;
        }
        match reaction.cause {
            Cause::Envelope(note) if !note.message.kind().is_reply() => {
                self.other_than_leaders(reaction, note.from).is_some()
            }
            _ => !self.breaches_of_commit(reaction).is_empty(),
        }
    }

    fn breach(&self, rule: BreakableRule, why: Key, args: &[(&str, Arg)]) -> Breach {
        Breach { rule, why: self.texts.with(why, args) }
    }

    /// The rules breached by granting the vote or pre-vote that this message asked for.
    pub(super) fn breaches_of_vote(&self, voter: ServerId, note: &Envelope) -> Vec<Breach> {
        let (is_vote, last) = match note.message {
            Message::RequestVote(RequestVote { last, .. }) => (true, last),
            Message::PreVote(PreVote { last, .. }) => (false, last),
            _ => return Vec::new(),
        };
        let first_vote = is_vote.then(|| self.vote_before(voter, note)).flatten();
        first_vote.into_iter().chain(self.log_behind(voter, note.from, last)).collect()
    }

    /// The vote that the voter had given to somebody else in the same term.
    fn vote_before(&self, voter: ServerId, note: &Envelope) -> Option<Breach> {
        let term = note.message.term();
        let persistent = self.node(voter)?.persistent();
        let written = persistent.voted_for.filter(|_| persistent.current_term == term);
        let (rule, key, other) = match written {
            Some(other) if other == voter => {
                (BreakableRule::VoteOnce, key!("why-voted-itself"), other)
            }
            Some(other) => (BreakableRule::VoteOnce, key!("why-voted"), other),
            None => {
                let forgotten = self.forgotten_vote(voter, term)?;
                (BreakableRule::PersistVote, key!("why-forgot-vote"), forgotten)
            }
        };
        (other != note.from).then(|| self.breach(rule, key, &[("other", other.into())]))
    }

    /// For whom a server voted in this term before a crash wiped it: somebody has counted the vote,
    /// or it is still under way.
    fn forgotten_vote(&self, voter: ServerId, term: Term) -> Option<ServerId> {
        let before = self.before.filter(|_| self.is_broken(BreakableRule::PersistVote))?;
        let has_counted = |node: &&Node| {
            let votes = match node.server().map(|server| server.role()) {
                Some(Role::Candidate(candidate)) => candidate.votes,
                Some(Role::Leader(leader)) => leader.votes,
                _ => return false,
            };
            node.persistent().current_term == term && votes.contains(voter)
        };
        let under_way = || {
            let mut notes = before.network().envelopes().iter().filter(|note| note.from == voter);
            notes.find_map(|note| match note.message {
                Message::RequestVoteReply(RequestVoteReply { term: of, granted: true }) => {
                    (of == term).then_some(note.to)
                }
                Message::RequestVote(RequestVote { term: of, .. }) => (of == term).then_some(voter),
                _ => None,
            })
        };
        before.nodes().iter().find(has_counted).map(Node::id).or_else(under_way)
    }

    fn log_behind(&self, voter: ServerId, candidate: ServerId, last: EntryId) -> Option<Breach> {
        let ours = self.node(voter)?.persistent().log.last();
        let args = [("candidate", candidate.into())];
        (!raft::is_up_to_date(last, ours))
            .then(|| self.breach(BreakableRule::UpToDateCheck, key!("why-log-behind"), &args))
    }

    /// A newer term that a leader or candidate has taken without stepping down.
    pub(super) fn keeps_role(&self, reaction: &Reaction<'_>) -> Option<Breach> {
        let role = self.node(reaction.server)?.server()?.role();
        let stays = reaction.effects.newer_term.is_some()
            && reaction.effects.stepped_down.is_none()
            && !matches!(role, Role::Follower { .. });
        stays.then(|| self.breach(BreakableRule::StepDownOnNewerTerm, key!("why-newer-term"), &[]))
    }

    /// A decision of these servers that are no majority; `why` says so.
    fn no_majority(&self, server: ServerId, agreed: ServerSet, why: Key) -> Option<Breach> {
        self.no_majority_of(self.node(server)?.configuration(), agreed, why)
    }

    fn no_majority_of(
        &self,
        members: Configuration,
        agreed: ServerSet,
        why: Key,
    ) -> Option<Breach> {
        let is_majority = members.has_quorum(agreed, BrokenRules::default());
        (self.is_broken(BreakableRule::Majority) && !is_majority)
            .then(|| self.breach(BreakableRule::Majority, why, &[]))
    }

    /// The breach, if the election that was just won had no majority.
    pub(super) fn breach_of_election(&self, reaction: &Reaction<'_>) -> Option<Breach> {
        let (_, votes) = reaction.effects.won?;
        self.no_majority(reaction.server, votes, key!("why-no-majority"))
    }

    /// The breach, if the pre-votes so far, with `voter`'s, are no majority.
    pub(super) fn breach_of_promises(
        &self,
        reaction: &Reaction<'_>,
        voter: ServerId,
    ) -> Option<Breach> {
        let role = self.node(reaction.server)?.server()?.role();
        let mut promised = role.as_campaigning()?.votes;
        promised.insert(voter);
        self.no_majority(reaction.server, promised, key!("why-no-majority"))
    }

    /// A leader that goes by the answers of less than a majority: it need not lead any more.
    pub(super) fn breach_of_leadership(&self, reaction: &Reaction<'_>) -> Option<Breach> {
        let leader = self.node(reaction.server)?.server()?.role().as_leader()?;
        let of_read = |from: ServerId| {
            let confirmed =
                leader.reads.iter().filter(|read| read.round > 0).map(|read| read.confirmed_by);
            confirmed.fold(ServerSet::from_iter([reaction.server, from]), ServerSet::union)
        };
        let answered = match reaction.cause {
            Cause::Envelope(note) if reaction.effects.read_taken.is_none() => of_read(note.from),
            Cause::Timer(_) => {
                let timeout = self.before?.settings().raft.election_timeout_max_us;
                let since = reaction.at.saturating_sub(timeout);
                leader.quorum_watch?.answered_after(since).with(reaction.server)
            }
            _ => ServerSet::from_iter([reaction.server]),
        };
        self.no_majority(reaction.server, answered, key!("why-no-answers"))
    }

    /// The rules breached by the commits that a leader has just made. One commit can bring another:
    /// a membership change is committed step by step, each step by the members that count then.
    pub(super) fn breaches_of_commit(&self, reaction: &Reaction<'_>) -> Vec<Breach> {
        let Some(node) = self.node(reaction.server) else { return Vec::new() };
        let persistent = node.persistent();
        let entry_at = |&index: &Index| {
            let appended = reaction.effects.appended.iter().find(|(id, _)| id.index == index);
            let term = appended.map(|(id, _)| id.term).or_else(|| persistent.log.term_at(index));
            term.map(|term| EntryId { index, term })
        };
        let counted: Vec<EntryId> =
            reaction.effects.commit_steps.iter().filter_map(entry_at).collect();
        let entered = reaction.effects.stood_in.or(reaction.effects.newer_term);
        let ours = entered.unwrap_or(persistent.current_term);
        let of_older_term = counted.iter().find(|id| id.term != ours).map(|&id| {
            let args = [("id", id.into())];
            self.breach(BreakableRule::CurrentTermCommit, key!("why-older-term"), &args)
        });
        let few = counted.iter().find_map(|&id| self.too_few_copies(reaction, id));
        of_older_term.into_iter().chain(few).collect()
    }

    /// Too few have answered that they hold an entry, or too few of those who have do hold it.
    pub(super) fn too_few_copies(&self, reaction: &Reaction<'_>, id: EntryId) -> Option<Breach> {
        let few = key!("why-few-copies");
        // Members count from the entry on that names them.
        let named = reaction.effects.appended.iter().filter(|(at, _)| at.index <= id.index);
        let members = match named.filter_map(|(_, payload)| payload.members()).next_back() {
            Some(members) => members,
            None => self.node(reaction.server)?.configuration(),
        };
        let claimed = self.no_majority_of(members, self.acknowledged(reaction, id.index), few);
        claimed.or_else(|| {
            let rule = self.broken_check()?;
            let nodes = self.before?.nodes().iter();
            let holds = |node: &&Node| node.id() == reaction.server || holds(node, id);
            let holders: ServerSet = nodes.filter(holds).map(Node::id).collect();
            let is_majority = members.has_quorum(holders, BrokenRules::default());
            (!is_majority).then(|| self.breach(rule, few, &[]))
        })
    }

    /// The broken rule without which a follower's log need not be what its answers say.
    fn broken_check(&self) -> Option<BreakableRule> {
        let rules = [BreakableRule::LogMatchingCheck, BreakableRule::TruncateOnlyOnConflict];
        rules.into_iter().find(|&rule| self.is_broken(rule))
    }

    /// The servers that have acknowledged the leader's log up to `index`, and the leader itself.
    pub(super) fn acknowledged(&self, reaction: &Reaction<'_>, index: Index) -> ServerSet {
        let leader =
            self.node(reaction.server).and_then(Node::server).and_then(|it| it.role().as_leader());
        let known = |server: &ServerId| {
            leader.is_some_and(|leader| leader.progress[server.slot()].match_index >= index)
        };
        let servers = self.before.map(|before| before.servers()).unwrap_or_default();
        let mut acknowledged: ServerSet = servers.iter().filter(known).collect();
        acknowledged.insert(reaction.server);
        if let (Cause::Envelope(note), Some(progress)) = (reaction.cause, reaction.effects.progress)
            && progress.match_index >= index
        {
            acknowledged.insert(note.from);
        }
        acknowledged
    }

    /// The breach, if a follower has just applied an entry that its leader does not have there.
    pub(super) fn other_than_leaders(
        &self,
        reaction: &Reaction<'_>,
        leader: ServerId,
    ) -> Option<Breach> {
        let rule = self.broken_check()?;
        let node = self.node(leader)?;
        let differs = reaction.effects.applied.iter().any(|(id, _)| !holds(node, *id));
        let args = [("leader", leader.into())];
        differs.then(|| self.breach(rule, key!("why-other-entry"), &args))
    }

    /// A leader takes a follower for one that holds its log up to here, which does not.
    pub(super) fn false_copy(
        &self,
        reaction: &Reaction<'_>,
        follower: ServerId,
        index: Index,
    ) -> Option<Breach> {
        let rule = self.broken_check()?;
        let term = self.node(reaction.server)?.persistent().log.term_at(index)?;
        let lacks = !holds(self.node(follower)?, EntryId { index, term });
        let args = [("follower", follower.into())];
        lacks.then(|| self.breach(rule, key!("why-lacks-it"), &args))
    }

    /// Entries were taken though the log holds something else, or nothing, before them.
    pub(super) fn unchecked(&self, follower: ServerId, prev: EntryId) -> Option<Breach> {
        let node = self.node(follower).filter(|node| !holds(node, prev))?;
        let key = match node.persistent().log.term_at(prev.index) {
            None => key!("why-gap"),
            Some(_) => key!("why-conflict"),
        };
        let args = [("follower", follower.into()), ("prev", prev.into())];
        Some(self.breach(BreakableRule::LogMatchingCheck, key, &args))
    }

    /// An entry was removed that conflicts with none of the note's.
    pub(super) fn needless_removal(
        &self,
        first: EntryId,
        (prev, entries): (EntryId, &[Entry]),
    ) -> Option<Breach> {
        let theirs = (prev.index + 1..).zip(entries).find(|(index, _)| *index == first.index);
        let conflicts = theirs.is_some_and(|(_, entry)| entry.term != first.term);
        let rule = BreakableRule::TruncateOnlyOnConflict;
        (self.is_broken(rule) && !conflicts)
            .then(|| self.breach(rule, key!("why-no-conflict"), &[]))
    }

    /// A client's command was taken again that had been applied.
    pub(super) fn taken_twice(&self, server: ServerId, session: ClientSession) -> Option<Breach> {
        let applied = &self.node(server)?.server()?.volatile().state_machine;
        let args = [("session", session.to_string().into())];
        applied
            .has_applied(session)
            .then(|| self.breach(BreakableRule::SessionDedup, key!("why-applied"), &args))
    }

    /// The first of the entries applied just now whose command had been applied before.
    pub(super) fn applied_twice(
        &self,
        reaction: &Reaction<'_>,
    ) -> Option<(EntryId, Payload, Breach)> {
        let mut seen = Vec::new();
        reaction.effects.applied.iter().find_map(|&(id, payload)| {
            let Payload::Command(session, _) = payload else { return None };
            let args = [("session", session.to_string().into())];
            let here = seen
                .contains(&session)
                .then(|| self.breach(BreakableRule::SessionDedup, key!("why-applied"), &args));
            seen.push(session);
            let breach = here.or_else(|| self.taken_twice(reaction.server, session))?;
            Some((id, payload, breach))
        })
    }

    /// A read was answered though nobody had been asked who leads.
    pub(super) fn unconfirmed_read(&self, reaction: &Reaction<'_>) -> Option<Breach> {
        let rule = BreakableRule::ReadConfirmation;
        let (own, node) = (ServerSet::from_iter([reaction.server]), self.node(reaction.server)?);
        let is_alone =
            node.is_leader() && node.configuration().has_quorum(own, BrokenRules::default());
        let why =
            if node.is_leader() { key!("why-asked-nobody") } else { key!("why-asked-no-leader") };
        (self.is_broken(rule) && reaction.effects.read_ready && !is_alone)
            .then(|| self.breach(rule, why, &[]))
    }

    /// A leader goes by a commit index that it has from before its term.
    pub(super) fn early_read(&self, reaction: &Reaction<'_>) -> Option<Breach> {
        let rule = BreakableRule::CommitBeforeRead;
        let index = reaction.effects.read_taken??;
        let persistent = self.node(reaction.server)?.persistent();
        let is_older = persistent.log.term_at(index)? != persistent.current_term;
        (self.is_broken(rule) && is_older)
            .then(|| self.breach(rule, key!("why-nothing-of-term"), &[]))
    }

    /// A change of members that went past the time in which both majorities decide.
    pub(super) fn one_majority(&self) -> Breach {
        self.breach(BreakableRule::JointConsensus, key!("why-no-joint"), &[])
    }

    /// A leader began to change the members by one entry, and had committed nothing of its term.
    pub(super) fn early_change(&self, reaction: &Reaction<'_>) -> Option<Breach> {
        let rule = BreakableRule::CommitBeforeChange;
        let is_by_one = self.before?.settings().raft.single_server_changes;
        let written = reaction.effects.latest_members().map(|members| members.rule);
        let begins = reaction.effects.catch_up.is_some() || written == Some(Rule::ChangeOneServer);
        if !(self.is_broken(rule) && is_by_one && begins) {
            return None;
        }
        let node = self.node(reaction.server)?;
        let (commit_index, sheet) = (node.server()?.volatile().commit_index, node.persistent());
        let committed = reaction.effects.commit_before_change.unwrap_or(commit_index);
        let args = [("term", sheet.current_term.into())];
        (sheet.log.term_at(committed) != Some(sheet.current_term))
            .then(|| self.breach(rule, key!("why-nothing-committed"), &args))
    }

    /// A crash that took more than what was in a server's head.
    pub(super) fn wiped(&self, server: ServerId) -> Option<Breach> {
        let persistent = self.node(server)?.persistent();
        let had_something = persistent.current_term > 0 || persistent.voted_for.is_some();
        (had_something && self.is_broken(BreakableRule::PersistVote))
            .then(|| self.breach(BreakableRule::PersistVote, key!("why-on-paper"), &[]))
    }

    /// A crash took entries of a server that were written down.
    pub(super) fn lost_log(&self, news: DiskNews) -> Option<Breach> {
        let lost_entries = matches!(news, DiskNews::Lost(Unwritten::Entries(..)));
        (lost_entries && self.is_broken(BreakableRule::PersistLog))
            .then(|| self.breach(BreakableRule::PersistLog, key!("why-on-disk"), &[]))
    }
}

/// Whether a server has this entry, or has it in its snapshot.
fn holds(node: &Node, id: EntryId) -> bool {
    let log = &node.persistent().log;
    id.index < log.start().index || log.term_at(id.index) == Some(id.term)
}
