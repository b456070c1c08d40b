//! The events of one step, told reaction by reaction.

use cluster::{Cluster, Envelope, Event};
use raft::{
    AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply, Message, PreVote,
    ReadIndex, RequestVote, RequestVoteReply, ServerId, ServerSet, Timer,
};
use text::{Texts, key};

use super::explanation::Explanation;
use super::reaction::{self, Cause, Reaction, StepPart};
use super::teller::Teller;
use super::words::{self, both};
use super::{changes, client, disk, election, replication, world};

/// Tells the events of one step: one to three sentences a server.
#[must_use]
pub fn tell_step(texts: &Texts, events: &[Event]) -> Vec<Explanation> {
    tell(Teller { texts, before: None, acted: ServerSet::default() }, events)
}

/// Like [`tell_step`], with details known from the cluster just before the step: how long a server
/// waited, what it had written down, whether it was a leader or a candidate that stepped down.
#[must_use]
pub fn tell_step_after(texts: &Texts, before: &Cluster, events: &[Event]) -> Vec<Explanation> {
    tell(Teller { texts, before: Some(before), acted: ServerSet::default() }, events)
}

fn tell(mut teller: Teller<'_>, events: &[Event]) -> Vec<Explanation> {
    let mut lines = Vec::new();
    for part in reaction::parts(events) {
        match part {
            StepPart::Reaction(reaction) => {
                lines.extend(teller.tell_reaction(&reaction));
                teller.acted.insert(reaction.server);
            }
            StepPart::World(event) => {
                let line =
                    world::tell(&teller, event).map(|line| Explanation { at: event.at, ..line });
                // Several reads can be lost at once; one sentence says it.
                lines.extend(line.filter(|line| !lines.contains(line)));
            }
        }
    }
    lines
}

impl Teller<'_> {
    fn tell_reaction(&self, reaction: &Reaction<'_>) -> Vec<Explanation> {
        let mut lines = match reaction.cause {
            Cause::Timer(timer) => self.tell_timer(reaction, timer),
            Cause::Client(value) => client::request(self, reaction, value),
            Cause::ClientAgain(session, value) => {
                client::request_again(self, reaction, session, value)
            }
            Cause::Read => client::read(self, reaction),
            Cause::Members(target) => changes::asked_for_members(self, reaction, target),
            Cause::Learner(change, target) => {
                changes::asked_for_learner(self, reaction, change, target)
            }
            Cause::Transfer(target) => vec![changes::asked_to_transfer(self, reaction, target)],
            Cause::Snapshot => Vec::new(),
            Cause::Disk(what) => disk::written(self, reaction, what),
            Cause::Envelope(note) => self.tell_note(reaction, note),
        };
        lines.extend(changes::tell(self, reaction));
        lines.extend(client::reads(self, reaction, matches!(reaction.cause, Cause::Read)));
        lines.extend(self.tell_table(reaction));
        lines
            .into_iter()
            .map(|line| Explanation { at: reaction.at, ..line.whose(reaction.server) })
            .collect()
    }

    fn tell_timer(&self, reaction: &Reaction<'_>, timer: Timer) -> Vec<Explanation> {
        match timer {
            Timer::Election => election::timeout(self, reaction),
            // That the table was full is told anyway.
            Timer::Heartbeat | Timer::Retry if reaction.effects.is_silenced() => Vec::new(),
            Timer::Heartbeat => vec![replication::heartbeat(self, reaction)],
            Timer::CheckQuorum => vec![changes::quorum_checked(self, reaction)],
            Timer::Transfer => changes::transfer_ended(self, reaction),
            Timer::Retry => {
                let is_leaders = |note: &&Envelope| {
                    let message = &note.message;
                    matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_))
                };
                let is_leader = reaction.effects.sent.first().is_some_and(is_leaders);
                let retry = if is_leader { replication::retry } else { election::retry };
                vec![retry(self, reaction)]
            }
        }
    }

    fn tell_note(&self, reaction: &Reaction<'_>, note: &Envelope) -> Vec<Explanation> {
        let mut lines = match note.message {
            Message::RequestVote(RequestVote { term, .. }) => {
                election::request_vote(self, reaction, note, term)
            }
            Message::RequestVoteReply(RequestVoteReply { term, .. }) => {
                election::request_vote_reply(self, reaction, note, term)
            }
            Message::AppendEntries(AppendEntries { term, prev, ref entries, .. }) => {
                replication::append_entries(self, reaction, note, (term, prev, entries))
            }
            Message::AppendEntriesReply(AppendEntriesReply { accepted, .. }) => {
                replication::append_entries_reply(self, reaction, note, accepted)
            }
            Message::PreVote(PreVote { term, .. }) => {
                vec![election::pre_vote(self, reaction, note, term)]
            }
            Message::PreVoteReply(_) => election::pre_vote_reply(self, reaction, note),
            Message::InstallSnapshot(InstallSnapshot { term, last, .. }) => {
                changes::install_snapshot(self, reaction, note, (term, last))
            }
            Message::InstallSnapshotReply(InstallSnapshotReply {
                done: false, received, ..
            }) if let Some(line) = changes::next_chunk(self, reaction, note, received) => {
                vec![line]
            }
            Message::InstallSnapshotReply(InstallSnapshotReply { done, .. }) => {
                replication::append_entries_reply(self, reaction, note, done)
            }
            Message::TimeoutNow(_) => changes::timeout_now(self, reaction, note),
            Message::ReadIndex(ReadIndex { term, .. }) => {
                client::read_index(self, reaction, note, term)
            }
            Message::ReadIndexReply(_) => client::read_index_reply(self, reaction, note),
        };
        if let (Some(remark), Some(first)) = (self.remark(note), lines.first_mut()) {
            first.text = both(self.texts, std::mem::take(&mut first.text), remark);
        }
        lines
    }

    /// Explains a reaction's further results: unanswered clients, and messages that were duplicated or
    /// found no room in the network.
    fn tell_table(&self, reaction: &Reaction<'_>) -> Vec<Explanation> {
        let effects = &reaction.effects;
        let mut lines = Vec::new();
        let own = |server: &&(ServerId, raft::Value)| server.0 == reaction.server;
        let ours = effects.unanswered.iter().filter(own);
        let unanswered: Vec<_> = ours.map(|(_, value)| *value).collect();
        if !unanswered.is_empty() {
            let args = [
                ("server", reaction.server.into()),
                ("values", words::values(&unanswered).into()),
                ("count", unanswered.len().into()),
            ];
            lines.push(Explanation::of(self.texts.with(key!("tell-unanswered"), &args)).key());
        }
        if !effects.doubled.is_empty() {
            let notes = words::list(self.texts, effects.doubled.iter().map(ToString::to_string));
            let args = [("notes", notes.into()), ("count", effects.doubled.len().into())];
            lines.push(Explanation::of(self.texts.with(key!("tell-doubled"), &args)));
        }
        if effects.unsent > 0 {
            let args = [("server", reaction.server.into()), ("count", effects.unsent.into())];
            lines.push(Explanation::of(self.texts.with(key!("tell-table-full"), &args)).key());
        }
        lines
    }
}
