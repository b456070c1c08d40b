//! Captions for the sequence diagram: a few words that say what a server did in a step and why.
//! Most captions describe a *reaction*, which is everything that one server did in response to one
//! input.

use cluster::{Cluster, DiskEvent, Envelope, Event, EventKind, OperatorEvent, ServerEvent};
use raft::{
    InstallSnapshotReply, Message, ReadIndex, ReadIndexReply, Rule, ServerId, Tallies, Timer, Value,
};
use text::{Key, Texts, key};

use super::caption_details;
use crate::context::narrator::Narrator;
use crate::context::reaction::{self, Cause, Reaction, StepPart};
use crate::format::servers;
use crate::protocol::rejection;
use crate::values::Values;

/// The maximum length of a caption, in characters. A Chinese character counts as two.
pub const MAX_CAPTION_CHARS: usize = 60;

/// The maximum length of a list of entry values in a caption, in characters.
const MAX_VALUE_CHARS: usize = 16;

/// The separator between what a server did and why. It is the same in every language.
const REASON_SEPARATOR: &str = " · ";

/// Returns a caption for each server that acted in a step, ordered by server ID. No caption is
/// longer than [`MAX_CAPTION_CHARS`]. `before` is the cluster just before the step. If a server
/// acted more than once, its caption describes the last violation of a rule, or else the last action.
#[must_use]
pub fn caption(texts: &Texts, before: &Cluster, events: &[Event]) -> Vec<(ServerId, String)> {
    let mut captions = std::collections::BTreeMap::new();
    let mut violators = std::collections::BTreeSet::new();
    let mut narrator = Narrator::new(texts, Some(before));
    for part in reaction::parts(events) {
        let server_caption = match &part {
            StepPart::Reaction(reaction) => Some((
                reaction.server,
                override_caption(&narrator, reaction)
                    .unwrap_or_else(|| reaction_caption(texts, reaction)),
            )),
            StepPart::External(event) => external_event_caption(texts, event),
        };
        let violates_rule = !narrator.all_rules_enabled() && breaks_rule(&narrator, &part);
        if let Some((server, caption)) = server_caption {
            if violates_rule {
                violators.insert(server);
                captions.insert(server, caption.with_rule_disabled(texts).fit());
            } else if !violators.contains(&server) {
                captions.insert(server, caption.fit());
            }
        }
        if let StepPart::Reaction(reaction) = part {
            narrator.acted.insert(reaction.server);
        }
    }
    captions.into_iter().collect()
}

/// Returns whether this part of a step would be impossible with all rules enabled.
fn breaks_rule(narrator: &Narrator<'_>, part: &StepPart<'_>) -> bool {
    match part {
        StepPart::Reaction(reaction) => narrator.breaks_rule(reaction),
        StepPart::External(event) => match event.kind {
            EventKind::Operator(OperatorEvent::Crashed(server)) => {
                narrator.lost_vote(server).is_some()
            }
            EventKind::Server(ServerEvent::Disk(_, disk_event)) => {
                narrator.lost_log(disk_event).is_some()
            }
            _ => false,
        },
    }
}

/// A caption's text and the section of the paper that it cites.
struct Caption {
    text: String,
    section: &'static str,
}

impl Caption {
    fn for_rule(rule: Rule, text: String) -> Self {
        // If a rule cites several sections, the last is the most specific.
        let section = rule.section().rsplit(", ").next().unwrap_or_default();
        Self { text, section }
    }

    fn new(text: String) -> Self {
        Self { text, section: "" }
    }

    /// Replaces the reason in the caption with a remark that a rule is disabled. The usual reason
    /// would be false when the server has broken the rule.
    fn with_rule_disabled(self, texts: &Texts) -> Self {
        let behavior = self.text.split(REASON_SEPARATOR).next().unwrap_or_default();
        Self {
            text: format!(
                "{behavior}{REASON_SEPARATOR}{}",
                texts.get(key!("caption-rule-disabled"))
            ),
            ..self
        }
    }

    /// Formats the caption within the length limit. The section is omitted if it does not fit, and
    /// text that is still too long is truncated.
    fn fit(self) -> String {
        let Self { text, section } = self;
        let length = text::display_width(&text);
        let with_section = length + section.chars().count() + 3;
        if length > MAX_CAPTION_CHARS {
            text::truncate(&text, MAX_CAPTION_CHARS)
        } else if section.is_empty() || with_section > MAX_CAPTION_CHARS {
            text
        } else {
            format!("{text} ({section})")
        }
    }
}

/// Returns the caption to use if the user overrode the server's response to a request.
fn override_caption(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Option<Caption> {
    narrator.forced_reply(reaction)?;
    let Cause::Envelope(request) = reaction.cause else { return None };
    Some(Caption::new(
        narrator.texts.with(key!("caption-overridden"), &[("from", request.from.into())]),
    ))
}

fn reaction_caption(texts: &Texts, reaction: &Reaction<'_>) -> Caption {
    if let Some(caption) = side_effect_caption(texts, reaction) {
        return caption;
    }
    match reaction.cause {
        Cause::Timer(timer) => timer_caption(texts, reaction, timer),
        Cause::Client(value) | Cause::ClientRetry(_, value) => {
            request_caption(texts, reaction, value)
        }
        Cause::Read(_) => read_caption(texts, reaction),
        Cause::Members(_) | Cause::Learner(..) => {
            Caption::for_rule(Rule::CatchUp, texts.get(key!("caption-catches-up")))
        }
        Cause::Transfer(target) => {
            let text = texts.with(key!("caption-transfer"), &[("target", target.into())]);
            Caption::for_rule(Rule::TransferLeadership, text)
        }
        Cause::Snapshot => Caption::new(String::new()),
        Cause::Disk(data) => commit_caption(texts, reaction, Rule::AdvanceCommitIndex)
            .unwrap_or_else(|| {
                Caption::new(
                    caption_details::disk(texts, DiskEvent::Wrote(data)).unwrap_or_default(),
                )
            }),
        Cause::Envelope(envelope) => message_caption(texts, reaction, envelope),
    }
}

/// Returns the caption for a side effect that matters more than the input that caused it. This
/// applies when the server changes its configuration, takes or installs a snapshot, leaves the
/// cluster, transfers leadership, answers a read or skips a duplicate command.
fn side_effect_caption(texts: &Texts, reaction: &Reaction<'_>) -> Option<Caption> {
    let effects = &reaction.effects;
    if effects.stepped_down == Some(Rule::LeaveCluster) {
        return Some(Caption::for_rule(
            Rule::LeaveCluster,
            texts.get(key!("caption-leaves-cluster")),
        ));
    }
    if let Some(change) = effects.latest_config() {
        let key = match (change.rule, change.to.is_joint()) {
            (Rule::RollBackMembers, _) => key!("caption-members-back"),
            (_, true) => key!("caption-joint"),
            (_, false) => key!("caption-members"),
        };
        let count = ("count", change.to.voters().len().into());
        let rule = match change.rule {
            Rule::ChangeOneServer => Rule::ChangeOneServer,
            _ => Rule::ChangeMembers,
        };
        return Some(Caption::for_rule(rule, texts.with(key, &[count])));
    }
    if let Some((last, _)) = effects.installed {
        let text = texts.with(key!("caption-installs"), &[("last", last.index.into())]);
        return Some(Caption::for_rule(Rule::InstallSnapshot, text));
    }
    if let Some(last) = effects.snapshot {
        let text = texts.with(key!("caption-takes-snapshot"), &[("last", last.index.into())]);
        return Some(Caption::for_rule(Rule::TakeSnapshot, text));
    }
    if let Some(target) = effects.timeout_now_target() {
        let text = texts.with(key!("caption-sends-timeout-now"), &[("target", target.into())]);
        return Some(Caption::for_rule(Rule::TransferLeadership, text));
    }
    if !effects.reads_answered.is_empty() {
        let key = if effects.lease_ends_at.is_some() {
            key!("caption-read-by-lease")
        } else if crate::protocol::client::is_answered_by_follower(reaction) {
            key!("caption-read-answered-here")
        } else {
            key!("caption-read-answered")
        };
        return Some(Caption::for_rule(Rule::ReadIndex, texts.get(key)));
    }
    let (id, _) = effects.skipped.first()?;
    let text = texts.with(key!("caption-skips"), &[("id", id.index.into())]);
    Some(Caption::for_rule(Rule::Deduplicate, text))
}

fn read_caption(texts: &Texts, reaction: &Reaction<'_>) -> Caption {
    match (reaction.effects.read_accepted, reaction.effects.redirected_to) {
        (Some(Some(_)), _) => Caption::for_rule(Rule::ReadIndex, texts.get(key!("caption-reads"))),
        (Some(None), _) => {
            Caption::for_rule(Rule::ReadIndex, texts.get(key!("caption-reads-later")))
        }
        (None, Some(leader)) => {
            let text = texts.with(key!("caption-sends-on"), &[("leader", leader.into())]);
            Caption::for_rule(Rule::RedirectClient, text)
        }
        (None, None) if let Some(leader) = reaction.effects.read_index_source => {
            let text =
                texts.with(key!("caption-requests-read-index"), &[("leader", leader.into())]);
            Caption::for_rule(Rule::ReadIndex, text)
        }
        (None, None) => unserved_client_caption(texts, reaction),
    }
}

/// Returns the caption for a server that can neither serve nor redirect a client.
fn unserved_client_caption(texts: &Texts, reaction: &Reaction<'_>) -> Caption {
    let key = match () {
        () if reaction.effects.knows_no_leader => key!("caption-knows-no-leader"),
        () => key!("caption-client-unanswered"),
    };
    Caption::for_rule(Rule::RedirectClient, texts.get(key))
}

fn timer_caption(texts: &Texts, reaction: &Reaction<'_>, timer: Timer) -> Caption {
    let receivers = || [("servers", servers(texts, reaction.effects.receivers()).into())];
    match timer {
        Timer::Election
            if reaction.effects.pre_vote_term.is_some()
                && reaction.effects.candidate_term.is_none() =>
        {
            let term = ("term", reaction.effects.pre_vote_term.unwrap_or_default().into());
            Caption::for_rule(Rule::PreVote, texts.with(key!("caption-starts-pre-vote"), &[term]))
        }
        Timer::Election if reaction.effects.candidate_term.is_none() => {
            Caption::for_rule(Rule::ElectionTimeout, texts.get(key!("caption-may-not-campaign")))
        }
        Timer::CheckQuorum => {
            let lost = reaction.effects.stepped_down.is_some();
            let key =
                if lost { key!("caption-loses-quorum") } else { key!("caption-keeps-quorum") };
            Caption::for_rule(Rule::CheckQuorum, texts.get(key))
        }
        Timer::Transfer => {
            Caption::for_rule(Rule::TransferLeadership, texts.get(key!("caption-transfer-ended")))
        }
        Timer::Election => election_win_caption(texts, reaction).unwrap_or_else(|| {
            let term = reaction.effects.candidate_term.unwrap_or_default();
            let text = texts.with(key!("caption-campaigns"), &[("term", term.into())]);
            Caption::for_rule(Rule::ElectionTimeout, text)
        }),
        Timer::Heartbeat | Timer::Retry if let Some(queue) = reaction.effects.blocking_queue() => {
            Caption::new(
                texts.with(key!("caption-network-full"), &[crate::format::queue_arg(queue)]),
            )
        }
        Timer::Heartbeat if reaction.effects.sent.is_empty() => {
            Caption::for_rule(Rule::Heartbeat, texts.get(key!("caption-heartbeat-nobody")))
        }
        Timer::Heartbeat => {
            Caption::for_rule(Rule::Heartbeat, texts.get(key!("caption-heartbeat")))
        }
        Timer::Retry if reaction.effects.sent.is_empty() => {
            Caption::for_rule(Rule::Retry, texts.get(key!("caption-retry-nobody")))
        }
        Timer::Retry => {
            Caption::for_rule(Rule::Retry, texts.with(key!("caption-retry"), &receivers()))
        }
    }
}

fn election_win_caption(texts: &Texts, reaction: &Reaction<'_>) -> Option<Caption> {
    let (term, votes) = reaction.effects.won?;
    let args = [
        ("term", term.into()),
        ("votes", votes.len().into()),
        ("members", reaction.effects.cluster_size().into()),
    ];
    Some(Caption::for_rule(Rule::CountVotes, texts.with(key!("caption-leads"), &args)))
}

fn request_caption(texts: &Texts, reaction: &Reaction<'_>, value: Value) -> Caption {
    if let Some(committed) = commit_caption(texts, reaction, Rule::AdvanceCommitIndex) {
        return committed;
    }
    let values = ("values", value.to_string().into());
    if let Some((id, _)) = reaction.effects.appended.first() {
        let text = texts.with(key!("caption-takes"), &[values, ("index", id.index.into())]);
        return Caption::for_rule(Rule::ClientRequest, text);
    }
    if reaction.effects.has_cached_reply {
        return Caption::for_rule(Rule::Deduplicate, texts.get(key!("caption-knows-answer")));
    }
    if reaction.effects.is_transferring {
        return Caption::for_rule(
            Rule::TransferLeadership,
            texts.get(key!("caption-rejects-during-transfer")),
        );
    }
    let Some(leader) = reaction.effects.redirected_to else {
        return unserved_client_caption(texts, reaction);
    };
    let text = texts.with(key!("caption-sends-on"), &[("leader", leader.into())]);
    Caption::for_rule(Rule::RedirectClient, text)
}

fn message_caption(texts: &Texts, reaction: &Reaction<'_>, envelope: &Envelope) -> Caption {
    let rejected = reaction.effects.rejected.map(|reason| (reason, true));
    let ignored = reaction.effects.ignored.map(|reason| (reason, false));
    if let Some((reason, is_rejected)) = rejected.or(ignored)
        && (is_rejected || reaction.effects.newer_term.is_none())
    {
        let text = caption_details::rejection(texts, reaction.server, envelope, reason);
        return Caption { text, section: rejection::section(reason) };
    }
    match envelope.message {
        Message::RequestVote(_) => vote_request_caption(texts, reaction, envelope),
        Message::RequestVoteReply(_) => vote_reply_caption(texts, reaction, envelope),
        Message::AppendEntries(_) => append_entries_caption(texts, reaction, envelope),
        Message::AppendEntriesReply(_)
        | Message::InstallSnapshotReply(InstallSnapshotReply { done: true, .. }) => {
            replication_reply_caption(texts, reaction, envelope)
        }
        Message::PreVote(_) => {
            let text =
                texts.with(key!("caption-pre-votes"), &[("candidate", envelope.from.into())]);
            Caption::for_rule(Rule::GrantPreVote, text)
        }
        Message::PreVoteReply(_) => pre_vote_reply_caption(texts, reaction, envelope),
        Message::InstallSnapshot(_) => {
            let key = if reaction.effects.chunk.is_some() {
                key!("caption-stores-chunk")
            } else {
                key!("caption-snapshot-known")
            };
            let received = reaction.effects.chunk.map_or(0, |(_, received)| received).into();
            let args = [("leader", envelope.from.into()), ("received", received)];
            Caption::for_rule(Rule::InstallSnapshot, texts.with(key, &args))
        }
        Message::InstallSnapshotReply(InstallSnapshotReply { received, done: false, .. }) => {
            newer_term_caption(texts, reaction).unwrap_or_else(|| {
                let args = [("follower", envelope.from.into()), ("received", received.into())];
                Caption::for_rule(
                    Rule::InstallSnapshot,
                    texts.with(key!("caption-next-chunk"), &args),
                )
            })
        }
        Message::TimeoutNow(_) => {
            let term = ("term", reaction.effects.candidate_term.unwrap_or_default().into());
            let text = texts.with(
                key!("caption-campaigns-requested"),
                &[("leader", envelope.from.into()), term],
            );
            Caption::for_rule(Rule::TimeoutNow, text)
        }
        Message::ReadIndex(ReadIndex { follower: true, .. }) => {
            newer_term_caption(texts, reaction).unwrap_or_else(|| read_caption(texts, reaction))
        }
        Message::ReadIndex(_) => {
            let text = texts.with(key!("caption-confirms"), &[("leader", envelope.from.into())]);
            Caption::for_rule(Rule::ReadIndex, text)
        }
        Message::ReadIndexReply(ReadIndexReply { commit: Some(index), .. }) => {
            let text = texts.with(key!("caption-index-requested"), &[("index", index.into())]);
            Caption::for_rule(Rule::ReadIndex, text)
        }
        Message::ReadIndexReply(_) => newer_term_caption(texts, reaction).unwrap_or_else(|| {
            let text = texts.with(key!("caption-confirmed"), &[("follower", envelope.from.into())]);
            Caption::for_rule(Rule::ReadIndex, text)
        }),
    }
}

fn pre_vote_reply_caption(texts: &Texts, reaction: &Reaction<'_>, envelope: &Envelope) -> Caption {
    if let Some(caption) = newer_term_caption(texts, reaction) {
        return caption;
    }
    if let Some(term) = reaction.effects.candidate_term {
        let text = texts.with(key!("caption-campaigns-pre-voted"), &[("term", term.into())]);
        return Caption::for_rule(Rule::CountPreVotes, text);
    }
    let text = match &reaction.effects.vote_count {
        Some(count) => vote_count_text(
            texts,
            &count.tallies,
            [key!("caption-counts-pre-vote"), key!("caption-counts-joint")],
        ),
        None => texts.with(key!("caption-pre-vote-rejected"), &[("voter", envelope.from.into())]),
    };
    Caption::for_rule(Rule::CountPreVotes, text)
}

/// Formats a vote count against one majority, or against two during joint consensus.
fn vote_count_text(texts: &Texts, tallies: &Tallies, [one, two]: [Key; 2]) -> String {
    let key = if tallies.len() > 1 { two } else { one };
    texts.with(key, &crate::format::tallies(tallies))
}

fn vote_request_caption(texts: &Texts, reaction: &Reaction<'_>, envelope: &Envelope) -> Caption {
    let key = if reaction.effects.voted_for.is_some() {
        key!("caption-votes")
    } else {
        key!("caption-votes-again")
    };
    let text = texts.with(key, &[("candidate", envelope.from.into())]);
    Caption::for_rule(Rule::GrantVote, text)
}

fn vote_reply_caption(texts: &Texts, reaction: &Reaction<'_>, envelope: &Envelope) -> Caption {
    if let Some(caption) =
        newer_term_caption(texts, reaction).or_else(|| election_win_caption(texts, reaction))
    {
        return caption;
    }
    let text = match &reaction.effects.vote_count {
        Some(count) => vote_count_text(
            texts,
            &count.tallies,
            [key!("caption-counts"), key!("caption-counts-joint")],
        ),
        None => texts.with(key!("caption-counts-rejection"), &[("voter", envelope.from.into())]),
    };
    Caption::for_rule(Rule::CountVotes, text)
}

fn newer_term_caption(texts: &Texts, reaction: &Reaction<'_>) -> Option<Caption> {
    let term = ("term", reaction.effects.newer_term?.into());
    let has_stepped_down = reaction.effects.stepped_down.is_some();
    let key = if has_stepped_down { key!("caption-steps-down") } else { key!("caption-adopts") };
    Some(Caption::for_rule(Rule::NewerTerm, texts.with(key, &[term])))
}

fn append_entries_caption(texts: &Texts, reaction: &Reaction<'_>, envelope: &Envelope) -> Caption {
    let effects = &reaction.effects;
    let leader = ("leader", envelope.from.into());
    if let Some((first, _)) = effects.truncated {
        let text = texts.with(key!("caption-removes"), &[leader, ("first", first.index.into())]);
        return Caption::for_rule(Rule::TruncateConflict, text);
    }
    if !effects.appended.is_empty() {
        let values = effects.appended.iter().map(|(_, payload)| payload);
        let values = Values::of_entries(values, MAX_VALUE_CHARS).arg(texts);
        let text = texts.with(key!("caption-writes"), &[leader, values]);
        return Caption::for_rule(Rule::AppendEntries, text);
    }
    if let Some(committed) = commit_caption(texts, reaction, Rule::FollowCommitIndex) {
        return committed;
    }
    if effects.found_leader.is_some() {
        let text = texts
            .with(key!("caption-follows"), &[leader, ("term", envelope.message.term().into())]);
        return Caption::for_rule(Rule::RecognizeLeader, text);
    }
    Caption::for_rule(Rule::Heartbeat, texts.with(key!("caption-receives-heartbeat"), &[leader]))
}

fn commit_caption(texts: &Texts, reaction: &Reaction<'_>, rule: Rule) -> Option<Caption> {
    let (_, to) = reaction.effects.commit?;
    let key = if rule == Rule::FollowCommitIndex {
        key!("caption-learns-commit")
    } else {
        key!("caption-commits")
    };
    Some(Caption::for_rule(rule, texts.with(key, &[("last", to.into())])))
}

fn replication_reply_caption(
    texts: &Texts,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Caption {
    let priority_caption = newer_term_caption(texts, reaction)
        .or_else(|| commit_caption(texts, reaction, Rule::AdvanceCommitIndex));
    if let Some(caption) = priority_caption {
        return caption;
    }
    if let Some((id, _)) = reaction.effects.deferred_commit {
        let text = texts.with(key!("caption-holds-back"), &[("id", id.index.into())]);
        return Caption::for_rule(Rule::CurrentTermOnly, text);
    }
    let follower = ("follower", envelope.from.into());
    match reaction.effects.progress {
        Some(progress) if progress.rule == Rule::BackUp => {
            let args = [follower, ("next", progress.next_index.into())];
            let rejected_index = match envelope.message {
                Message::AppendEntriesReply(reply) => reply.match_index,
                _ => 0,
            };
            // `rejected_index` is 0 only in a forged reply. In that case we cannot tell how far the
            // leader moved `nextIndex` back.
            let skips_entries = rejected_index > 0 && progress.next_index != rejected_index;
            let key =
                if skips_entries { key!("caption-backs-up-far") } else { key!("caption-backs-up") };
            Caption::for_rule(Rule::BackUp, texts.with(key, &args))
        }
        Some(progress) => {
            let args = [follower, ("match", progress.match_index.into())];
            Caption::for_rule(Rule::CountReplica, texts.with(key!("caption-replica"), &args))
        }
        None => {
            Caption::for_rule(Rule::CountReplica, texts.with(key!("caption-answer"), &[follower]))
        }
    }
}

/// Returns the server that an operator event or disk event affects, along with its caption.
fn external_event_caption(texts: &Texts, event: &Event) -> Option<(ServerId, Caption)> {
    if let EventKind::Server(ServerEvent::Disk(server, disk_event)) = event.kind {
        return caption_details::disk(texts, disk_event).map(|text| (server, Caption::new(text)));
    }
    let EventKind::Operator(event) = &event.kind else { return None };
    let plain_caption = |server: &ServerId, key| Some((*server, Caption::new(texts.get(key))));
    match event {
        OperatorEvent::Crashed(server) => plain_caption(server, key!("caption-crashed")),
        OperatorEvent::Restarted(server) => {
            Some((*server, Caption::for_rule(Rule::Start, texts.get(key!("caption-restarted")))))
        }
        OperatorEvent::Paused(server) => plain_caption(server, key!("caption-paused")),
        OperatorEvent::Resumed(server) => plain_caption(server, key!("caption-resumed")),
        OperatorEvent::Joined(server) => plain_caption(server, key!("caption-joined")),
        OperatorEvent::Booted(server) => plain_caption(server, key!("caption-preset-state")),
        OperatorEvent::TimerSet(server, in_us) => {
            let args = [("ms", crate::format::ms(texts, *in_us))];
            Some((*server, Caption::new(texts.with(key!("caption-timer-set"), &args))))
        }
        OperatorEvent::Deviates(server, _) => plain_caption(server, key!("caption-deviates")),
        OperatorEvent::Wiped(server) => plain_caption(server, key!("caption-wiped")),
        OperatorEvent::WriteWillFail(server) => {
            plain_caption(server, key!("caption-write-will-fail"))
        }
        OperatorEvent::Set(_)
        | OperatorEvent::DiskSet(..)
        | OperatorEvent::Split(_)
        | OperatorEvent::Cut(..)
        | OperatorEvent::Healed
        | OperatorEvent::LinkHealed(..)
        | OperatorEvent::MembersRequested(..)
        | OperatorEvent::LearnerRequested(..)
        | OperatorEvent::TransferRequested(..)
        | OperatorEvent::SnapshotRequested(_)
        | OperatorEvent::Broken(_)
        | OperatorEvent::Restored(_)
        | OperatorEvent::SplittingVote(..)
        | OperatorEvent::VoteSplit(_) => None,
    }
}
