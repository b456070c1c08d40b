//! Explains the events of one simulation step, reaction by reaction. A reaction is everything that
//! one server did in response to one input.

use cluster::{Cluster, Deviation, Envelope, Event};
use raft::{
    AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply, Message, PreVote,
    ReadIndex, RequestVote, ServerId, Timer,
};
use text::{Texts, key};

use super::{client, commit, disk, election, external, replication, side_effects};
use crate::context::narrator::Narrator;
use crate::context::reaction::{self, Cause, Reaction, StepPart};
use crate::explanation::Explanation;
use crate::format::{self, join_sentences};
use crate::values::values;

/// Explains the events of one step, using one to three sentences for each server.
#[must_use]
pub fn explain_step(texts: &Texts, events: &[Event]) -> Vec<Explanation> {
    explain(Narrator::new(texts, None), events)
}

/// Explains a step as [`explain_step`] does, but with more detail. `before` is the cluster just
/// before the step. From it we can tell how long a server waited, what it had persisted, and
/// whether it was a leader or a candidate before it stepped down.
#[must_use]
pub fn explain_step_with_state(
    texts: &Texts,
    before: &Cluster,
    events: &[Event],
) -> Vec<Explanation> {
    explain(Narrator::new(texts, Some(before)), events)
}

/// Explains a step in the given context.
pub(crate) fn explain(mut narrator: Narrator<'_>, events: &[Event]) -> Vec<Explanation> {
    let mut lines = Vec::new();
    for part in reaction::parts(events) {
        match part {
            StepPart::Reaction(reaction) => {
                lines.extend(narrator.explain_reaction(&reaction));
                narrator.acted.insert(reaction.server);
            }
            StepPart::External(event) => {
                let line = external::explain(&narrator, event, events)
                    .map(|line| Explanation { at: event.at, ..line });
                // Skip duplicate sentences, which occur when several reads go unanswered at once.
                lines.extend(line.filter(|line| !lines.contains(line)));
            }
        }
    }
    lines
}

impl Narrator<'_> {
    fn explain_reaction(&self, reaction: &Reaction<'_>) -> Vec<Explanation> {
        let mut lines = match reaction.cause {
            Cause::Timer(timer) => self.explain_timer(reaction, timer),
            Cause::Client(value) => client::request(self, reaction, value),
            Cause::ClientRetry(retry, value) => {
                client::retried_request(self, reaction, retry, value)
            }
            Cause::Read(retry) => client::read(self, reaction, retry),
            Cause::Members(target) => side_effects::membership_request(self, reaction, target),
            Cause::Learner(change, target) => {
                side_effects::learner_request(self, reaction, change, target)
            }
            Cause::Transfer(target) => {
                vec![side_effects::transfer_request(self, reaction, target)]
            }
            Cause::Snapshot => Vec::new(),
            Cause::Disk(data) => disk::write_completed(self, reaction, data),
            Cause::Envelope(envelope) => self.explain_message(reaction, envelope),
        };
        lines.extend(commit::held_back(self, reaction));
        lines.extend(side_effects::explain(self, reaction));
        lines.extend(client::reads(self, reaction, matches!(reaction.cause, Cause::Read(_))));
        lines.extend(self.explain_network_effects(reaction));
        lines
            .into_iter()
            .map(|line| Explanation { at: reaction.at, ..line.about(reaction.server) })
            .collect()
    }

    fn explain_timer(&self, reaction: &Reaction<'_>, timer: Timer) -> Vec<Explanation> {
        match timer {
            Timer::Election => election::timeout(self, reaction),
            // A candidate with enough votes may still have to wait for a lease to expire. It then
            // becomes leader when its retry timer fires.
            Timer::Retry if let Some((term, _)) = reaction.effects.won => {
                election::won_alone(self, reaction, term)
            }
            // A separate sentence reports that a queue is full.
            Timer::Heartbeat | Timer::Retry if reaction.effects.blocking_queue().is_some() => {
                Vec::new()
            }
            Timer::Heartbeat => vec![replication::heartbeat(self, reaction)],
            Timer::CheckQuorum => vec![side_effects::quorum_checked(self, reaction)],
            Timer::Transfer => side_effects::transfer_ended(self, reaction),
            Timer::Retry => {
                let is_from_leader = |envelope: &&Envelope| {
                    let message = &envelope.message;
                    matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_))
                };
                let is_leader = reaction.effects.sent.first().is_some_and(is_from_leader);
                let retry = if is_leader { replication::retry } else { election::retry };
                vec![retry(self, reaction)]
            }
        }
    }

    fn explain_message(&self, reaction: &Reaction<'_>, envelope: &Envelope) -> Vec<Explanation> {
        if let Some(deviation) = self.forced_reply(reaction) {
            let key = match deviation {
                Deviation::No => key!("event-overridden-no"),
                Deviation::Yes | Deviation::Silence => key!("event-overridden-silence"),
            };
            let [from, _, kind] = format::message_args(envelope);
            let args = [("server", reaction.server.into()), from, kind];
            return vec![Explanation::new(self.texts.with(key, &args)).notable()];
        }
        let mut lines = match envelope.message {
            Message::RequestVote(RequestVote { term, .. }) => {
                election::request_vote(self, reaction, envelope, term)
            }
            Message::RequestVoteReply(_) => election::request_vote_reply(self, reaction, envelope),
            Message::AppendEntries(AppendEntries { term, prev, ref entries, .. }) => {
                replication::append_entries(self, reaction, envelope, term, prev, entries)
            }
            Message::AppendEntriesReply(AppendEntriesReply { accepted, .. }) => {
                replication::append_entries_reply(self, reaction, envelope, accepted)
            }
            Message::PreVote(PreVote { term, .. }) => {
                vec![election::pre_vote(self, reaction, envelope, term)]
            }
            Message::PreVoteReply(_) => election::pre_vote_reply(self, reaction, envelope),
            Message::InstallSnapshot(InstallSnapshot { term, last, .. }) => {
                side_effects::install_snapshot(self, reaction, envelope, term, last)
            }
            Message::InstallSnapshotReply(InstallSnapshotReply {
                done: false, received, ..
            }) if let Some(line) = side_effects::next_chunk(self, reaction, envelope, received) => {
                vec![line]
            }
            Message::InstallSnapshotReply(InstallSnapshotReply { done, .. }) => {
                replication::append_entries_reply(self, reaction, envelope, done)
            }
            Message::TimeoutNow(_) => side_effects::timeout_now(self, reaction, envelope),
            Message::ReadIndex(ReadIndex { term, .. }) => {
                client::read_index(self, reaction, envelope, term)
            }
            Message::ReadIndexReply(_) => client::read_index_reply(self, reaction, envelope),
        };
        if let (Some(remark), Some(first)) = (self.remark(envelope), lines.first_mut()) {
            first.text = join_sentences(self.texts, std::mem::take(&mut first.text), remark);
            first.brief = None;
        }
        lines
    }

    /// Explains a reaction's effects on clients and the network: unanswered requests, duplicated
    /// messages and messages that were not sent because a queue was full.
    fn explain_network_effects(&self, reaction: &Reaction<'_>) -> Vec<Explanation> {
        let effects = &reaction.effects;
        let mut lines = Vec::new();
        let is_for_this_server = |server: &&(ServerId, raft::Value)| server.0 == reaction.server;
        let requests = effects.unanswered.iter().filter(is_for_this_server);
        let unanswered: Vec<_> = requests.map(|(_, value)| *value).collect();
        if !unanswered.is_empty() {
            let values = values(&unanswered);
            let server = ("server", reaction.server.into());
            let args = [server, values.arg(self.texts), values.number_arg()];
            lines
                .push(Explanation::new(self.texts.with(key!("event-unanswered"), &args)).notable());
        }
        if !effects.duplicated.is_empty() {
            let messages =
                format::list(self.texts, effects.duplicated.iter().map(ToString::to_string));
            let args = [("messages", messages.into()), ("count", effects.duplicated.len().into())];
            lines.push(Explanation::new(self.texts.with(key!("event-doubled"), &args)));
        }
        for unsent in effects.unsent.chunk_by(PartialEq::eq) {
            let server = ("server", reaction.server.into());
            let args = [server, ("count", unsent.len().into()), format::queue_arg(unsent[0])];
            lines.push(
                Explanation::new(self.texts.with(key!("event-cluster-full"), &args)).notable(),
            );
        }
        lines
    }
}
