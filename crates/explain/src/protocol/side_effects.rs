//! Explanations for membership changes (§6), snapshots (§7), leadership transfers and duplicate
//! commands (§8). Most of these happen as a side effect while a server handles another input. A
//! reaction is everything that one server did in response to one input.

use cluster::Envelope;
use raft::{
    CatchUpEnd, Configuration, EntryId, LearnerChange, RoleKind, Rule, ServerId, ServerSet, Term,
};
use text::{Arg, Key, key};

use crate::context::narrator::Narrator;
use crate::context::reaction::{Cause, ConfigChange, Reaction};
use crate::explanation::Explanation;
use crate::format::servers;

/// Explains all side effects of a reaction.
pub(crate) fn explain(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let mut lines = Vec::new();
    lines.extend(effects.skipped.first().map(|(id, _)| {
        let args = [("server", reaction.server.into()), ("index", id.index.into())];
        Explanation::for_rule(Rule::Deduplicate, narrator.for_receivers(key!("event-skips"), &args))
            .notable()
    }));
    lines.extend(narrator.applied_twice(reaction).map(|(id, payload, violation)| {
        let args = [
            ("server", reaction.server.into()),
            ("id", narrator.entry(id)),
            ("values", crate::format::payload(&payload).into()),
        ];
        narrator.explain_violations(
            Rule::Apply,
            key!("behavior-applies-again"),
            &args,
            vec![violation],
        )
    }));
    if let Some(learners) = effects.catch_up.filter(|_| effects.config_changes.is_empty())
        && let Some(violation) = narrator.early_change(reaction)
    {
        let learners = servers(narrator.texts, learners).into();
        let args = [("server", reaction.server.into()), ("newcomers", learners)];
        lines.push(narrator.explain_violations(
            Rule::ChangeOneServer,
            key!("behavior-adds-servers"),
            &args,
            vec![violation],
        ));
    }
    lines.extend(effects.latest_config().map(|change| config_changed(narrator, reaction, *change)));
    if effects.stepped_down == Some(Rule::LeaveCluster) {
        lines.push(left_cluster(narrator, reaction));
    }
    lines.extend(change_abandoned(narrator, reaction));
    lines.extend(effects.snapshot.map(|last| snapshot(narrator, reaction, last)));
    lines.extend(
        effects.snapshot_sent().map(|(to, last)| snapshot_sent(narrator, reaction, to, last)),
    );
    lines.extend(effects.timeout_now_target().map(|target| {
        let args = [("server", reaction.server.into()), ("target", target.into())];
        let text = narrator.texts.with(key!("event-sends-timeout-now"), &args);
        Explanation::for_rule(Rule::TransferLeadership, text).notable()
    }));
    lines
}

/// Explains that a removed leader steps down, or that a removed candidate does so instead of winning.
fn left_cluster(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Explanation {
    let (rule, server) = (Rule::LeaveCluster, reaction.server);
    let is_candidate =
        narrator.role_of(server) == Some(RoleKind::Candidate) && reaction.effects.won.is_none();
    match narrator.election_violation(reaction).filter(|_| is_candidate) {
        Some(violation) => {
            let (behavior, args) = (key!("behavior-ends-election"), [("server", server.into())]);
            narrator.explain_violations(rule, behavior, &args, vec![violation])
        }
        None if is_candidate => {
            about_server(narrator, reaction, rule, key!("event-candidate-leaves")).notable()
        }
        None => about_server(narrator, reaction, rule, key!("event-leaves-cluster")).notable(),
    }
}

/// Explains that a leader abandoned a membership change, because it stepped down or the new servers
/// were too slow. While they catch up, the change exists only in the leader's volatile state.
fn change_abandoned(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let Some((new_servers, end)) = reaction.effects.catch_up_ended else { return Vec::new() };
    let texts = narrator.texts;
    let args =
        [("server", reaction.server.into()), ("newcomers", servers(texts, new_servers).into())];
    let lost = || texts.with(key!("event-catch-up-lost"), &args);
    let sentences = match (end, &reaction.cause) {
        // The explanation of the request already says that it cancels the change.
        (CatchUpEnd::Canceled, _) => Vec::new(),
        (CatchUpEnd::Stalled, _) => vec![texts.with(key!("event-catch-up-stalled"), &args)],
        (CatchUpEnd::SteppedDown, Cause::Envelope(envelope))
            if new_servers.contains(envelope.from) =>
        {
            let newcomer = [("newcomer", envelope.from.into())];
            vec![lost(), texts.with(key!("event-newcomer-deposes"), &newcomer)]
        }
        (CatchUpEnd::SteppedDown, _) => vec![lost()],
    };
    sentences.into_iter().map(|text| Explanation::for_rule(Rule::CatchUp, text).notable()).collect()
}

/// Explains that a pending membership change was lost because the leader crashed. Returns `None` if
/// the server had no pending change.
pub(crate) fn crash_with_pending_change(
    narrator: &Narrator<'_>,
    server: ServerId,
) -> Option<Explanation> {
    let catch_up = narrator.node(server)?.server()?.role().as_leader()?.catch_up?;
    let new_servers = servers(narrator.texts, catch_up.learners).into();
    let args = [("server", server.into()), ("newcomers", new_servers)];
    let text = narrator.texts.with(key!("event-crashed-with-pending-change"), &args);
    Some(Explanation::new(text).about(server).notable())
}

fn about_server(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    rule: Rule,
    key: Key,
) -> Explanation {
    Explanation::for_rule(rule, narrator.texts.with(key, &[("server", reaction.server.into())]))
}

fn config_changed(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    change: ConfigChange,
) -> Explanation {
    let ConfigChange { rule, to, .. } = change;
    if change.skips_joint_consensus() {
        let args =
            [("server", reaction.server.into()), ("old", servers(narrator.texts, to.old()).into())];
        return narrator.explain_violations(
            rule,
            key!("behavior-members"),
            &args,
            vec![narrator.skipped_joint_consensus()],
        );
    }
    if let Some(violation) = narrator.early_change(reaction) {
        let args =
            [("server", reaction.server.into()), ("new", servers(narrator.texts, to.old()).into())];
        return narrator.explain_violations(
            rule,
            key!("behavior-one-server"),
            &args,
            vec![violation],
        );
    }
    // A separate sentence explains that the follower appended the entry. This one is about the new
    // configuration, so it cites §6.
    let cited = if rule == Rule::AppendEntries { Rule::ChangeMembers } else { rule };
    if change.keeps_voters() {
        let learners = match to.learners() {
            none if none.is_empty() => "none".to_owned(),
            learners => servers(narrator.texts, learners),
        };
        let args = [("server", reaction.server.into()), ("learners", learners.into())];
        return Explanation::for_rule(cited, narrator.texts.with(key!("event-learners"), &args))
            .notable();
    }
    let key = match (rule, to.is_joint()) {
        (Rule::RollBackMembers, _) => key!("event-members-back"),
        (Rule::ChangeMembers, _) => key!("event-joint"),
        (Rule::ChangeOneServer, _) => key!("event-one-server"),
        (Rule::LeaveJoint, _) => key!("event-leaves-joint"),
        (_, true) => key!("event-joint-follows"),
        (_, false) if change.from.is_joint() => key!("event-members-follow"),
        (_, false) => key!("event-members-received"),
    };
    let args = [
        ("server", reaction.server.into()),
        ("old", servers(narrator.texts, to.old()).into()),
        ("new", servers(narrator.texts, to.new_members().unwrap_or_default()).into()),
    ];
    Explanation::for_rule(cited, narrator.texts.with(key, &args)).notable()
}

fn snapshot(narrator: &Narrator<'_>, reaction: &Reaction<'_>, last: EntryId) -> Explanation {
    let args = [("server", reaction.server.into()), ("last", narrator.entry(last))];
    Explanation::for_rule(
        Rule::TakeSnapshot,
        narrator.texts.with(key!("event-takes-snapshot"), &args),
    )
    .notable()
}

fn snapshot_sent(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    to: ServerId,
    last: EntryId,
) -> Explanation {
    let args = [
        ("server", reaction.server.into()),
        ("follower", to.into()),
        ("last", narrator.entry(last)),
    ];
    Explanation::for_rule(
        Rule::InstallSnapshot,
        narrator.texts.with(key!("event-sends-snapshot"), &args),
    )
    .notable()
}

/// Returns the `change` argument, which selects a variant of the text.
fn learner_change(change: LearnerChange) -> (&'static str, Arg) {
    let name = match change {
        LearnerChange::Add => "add",
        LearnerChange::Remove => "remove",
        LearnerChange::Promote => "promote",
        LearnerChange::Demote => "demote",
    };
    ("change", name.into())
}

/// Explains a request to add, remove, promote or demote a learner.
pub(crate) fn learner_request(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    change: LearnerChange,
    target: ServerId,
) -> Vec<Explanation> {
    let args =
        [("server", reaction.server.into()), ("target", target.into()), learner_change(change)];
    let text = narrator.texts.with(key!("event-learner-requested"), &args);
    let request_line = Explanation::for_rule(Rule::ChangeMembers, text).notable();
    let lines = [request_line].into_iter().chain(violating_commit(narrator, reaction));
    lines.chain(catch_up(narrator, reaction)).collect()
}

/// Explains a request to change the cluster's membership.
pub(crate) fn membership_request(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    target: ServerSet,
) -> Vec<Explanation> {
    let args = [
        ("server", reaction.server.into()),
        ("members", servers(narrator.texts, target).into()),
        ("joined", servers(narrator.texts, reaction.effects.joined).into()),
        ("count", reaction.effects.joined.len().into()),
    ];
    let text = narrator.texts.with(key!("event-members-requested"), &args);
    let mut lines = vec![Explanation::for_rule(Rule::ChangeMembers, text).notable()];
    lines.extend(violating_commit(narrator, reaction));
    lines.extend(catch_up(narrator, reaction));
    lines
}

/// Explains that a request makes new servers catch up, or cancels that.
fn catch_up(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let mut lines = Vec::new();
    let learners = [
        (reaction.effects.catch_up, key!("event-catch-up")),
        (
            reaction.effects.catch_up_ended.map(|(learners, _)| learners),
            key!("event-catch-up-ended"),
        ),
    ];
    for (catching_up, key) in learners {
        // If the configuration has already changed, the new servers had nothing to catch up on, so
        // skip this sentence.
        let Some(learners) = catching_up.filter(|_| reaction.effects.config_changes.is_empty())
        else {
            continue;
        };
        let args = [
            ("server", reaction.server.into()),
            ("newcomers", servers(narrator.texts, learners).into()),
            ("count", learners.len().into()),
        ];
        lines.push(Explanation::for_rule(Rule::CatchUp, narrator.texts.with(key, &args)).notable());
    }
    lines
}

/// Explains a request to transfer leadership.
pub(crate) fn transfer_request(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    target: ServerId,
) -> Explanation {
    let key = if reaction.effects.timeout_now_target().is_some() {
        key!("event-transfer-now")
    } else {
        key!("event-transfer")
    };
    let args = [("server", reaction.server.into()), ("target", target.into())];
    Explanation::for_rule(Rule::TransferLeadership, narrator.texts.with(key, &args)).notable()
}

/// Explains that a leadership transfer timed out. The leader then resumes any membership change
/// that it postponed during the transfer.
pub(crate) fn transfer_ended(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let Some(target) = reaction.effects.transfer_ended else { return Vec::new() };
    let args = [("server", reaction.server.into()), ("target", target.into())];
    let text = narrator.texts.with(key!("event-transfer-ended"), &args);
    let ended = Explanation::for_rule(Rule::TransferLeadership, text).notable();
    [ended].into_iter().chain(violating_commit(narrator, reaction)).collect()
}

/// Explains a commit that a leader made without waiting for any reply. Returns `None` unless the
/// commit violates a rule.
fn violating_commit(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Option<Explanation> {
    super::commit::leader_commit(narrator, reaction, None)
        .filter(|line| !line.violated_rules.is_empty())
}

/// Explains the result of a leader's periodic check that it can still reach a majority.
pub(crate) fn quorum_checked(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Explanation {
    if reaction.effects.stepped_down.is_some() {
        about_server(narrator, reaction, Rule::CheckQuorum, key!("event-loses-quorum")).notable()
    } else if let Some(violation) = narrator.leadership_violation(reaction) {
        let args = [("server", reaction.server.into())];
        narrator.explain_violations(
            Rule::CheckQuorum,
            key!("behavior-believes"),
            &args,
            vec![violation],
        )
    } else {
        about_server(narrator, reaction, Rule::CheckQuorum, key!("event-keeps-quorum"))
    }
}

/// Explains how a server stored or rejected a snapshot chunk.
pub(crate) fn install_snapshot(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    term: Term,
    last: EntryId,
) -> Vec<Explanation> {
    let mut lines = super::replication::leader_contact(narrator, reaction, envelope, term);
    if let Some(reason) = reaction.effects.rejected.or(reaction.effects.ignored) {
        lines.push(
            super::rejection::sentence(narrator, reaction.server, envelope, reason).notable(),
        );
        return lines;
    }
    let (key, received) = match (reaction.effects.installed, reaction.effects.chunk) {
        (Some((_, true)), _) => (key!("event-installs-and-keeps"), 0),
        (Some((_, false)), _) => (key!("event-installs"), 0),
        (None, Some((_, received))) => (key!("event-stores-chunk"), received),
        (None, None) => (key!("event-snapshot-known"), 0),
    };
    let args = [
        ("server", reaction.server.into()),
        ("leader", envelope.from.into()),
        ("last", narrator.entry(last)),
        ("received", received.into()),
    ];
    let line = Explanation::for_rule(Rule::InstallSnapshot, narrator.texts.with(key, &args));
    lines.push(if reaction.effects.installed.is_some() { line.notable() } else { line });
    lines
}

/// Explains that a follower acknowledged a snapshot chunk and the leader sent the next one.
pub(crate) fn next_chunk(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    received: u64,
) -> Option<Explanation> {
    let is_processed = reaction.effects.newer_term.is_none() && reaction.effects.ignored.is_none();
    is_processed.then(|| {
        let args = [
            ("server", reaction.server.into()),
            ("follower", envelope.from.into()),
            ("received", received.into()),
        ];
        Explanation::for_rule(
            Rule::InstallSnapshot,
            narrator.texts.with(key!("event-next-chunk"), &args),
        )
    })
}

/// Explains how a server handled `TimeoutNow`. This message asks the receiver to start an election
/// immediately.
pub(crate) fn timeout_now(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::new();
    lines.extend(super::election::newer_term(narrator, reaction, envelope));
    if let Some(reason) = reaction.effects.ignored {
        lines.push(super::rejection::sentence(narrator, reaction.server, envelope, reason));
        return lines;
    }
    let term = reaction.effects.candidate_term.unwrap_or_default();
    if reaction.effects.won.is_some() {
        lines.extend(super::election::won_alone(narrator, reaction, term));
        return lines;
    }
    let args = [
        ("server", reaction.server.into()),
        ("leader", envelope.from.into()),
        ("term", term.into()),
    ];
    let text = narrator.texts.with(key!("event-campaigns-requested"), &args);
    lines.push(Explanation::for_rule(Rule::TimeoutNow, text).notable());
    lines
}

impl Narrator<'_> {
    /// Returns whether the server was in a joint configuration before the step.
    pub(crate) fn was_joint(&self, server: ServerId) -> bool {
        self.node(server).is_some_and(|node| Configuration::is_joint(node.configuration()))
    }
}
