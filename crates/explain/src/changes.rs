//! Sentences for a reaction's side effects: membership changes (§6), snapshots (§7), leadership
//! transfers, repeated commands (§8).

use cluster::Envelope;
use raft::{Configuration, EntryId, LearnerChange, Rule, ServerId, ServerSet, Term};
use text::{Arg, Key, key};

use super::explanation::Explanation;
use super::reaction::{Cause, MembersNow, Reaction};
use super::teller::Teller;
use super::words::servers;

/// Explains all side effects of a reaction.
pub(super) fn tell(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let mut lines = Vec::new();
    lines.extend(effects.skipped.first().map(|(id, session)| {
        let args = [
            ("server", reaction.server.into()),
            ("id", (*id).into()),
            ("session", session.to_string().into()),
        ];
        Explanation::by(Rule::Deduplicate, teller.texts.with(key!("tell-skips"), &args)).key()
    }));
    lines.extend(teller.applied_twice(reaction).map(|(id, payload, breach)| {
        let args = [
            ("server", reaction.server.into()),
            ("id", id.into()),
            ("values", super::words::payload(&payload).into()),
        ];
        teller.though(Rule::Apply, key!("behavior-applies-again"), &args, vec![breach])
    }));
    if let Some(learners) = effects.catch_up.filter(|_| effects.members.is_empty())
        && let Some(breach) = teller.early_change(reaction)
    {
        let learners = servers(teller.texts, learners).into();
        let args = [("server", reaction.server.into()), ("newcomers", learners)];
        lines.push(teller.though(
            Rule::ChangeOneServer,
            key!("behavior-lets-in"),
            &args,
            vec![breach],
        ));
    }
    lines.extend(effects.latest_members().map(|members| members_now(teller, reaction, *members)));
    if effects.stepped_down == Some(Rule::LeaveCluster) {
        lines.push(say(teller, reaction, Rule::LeaveCluster, key!("tell-leaves-cluster")).key());
    }
    let lost = effects.catch_up_ended.filter(|_| effects.stepped_down.is_some());
    lines.extend(lost.map(|newcomers| wish_lost(teller, reaction.server, newcomers)));
    if let Cause::Envelope(note) = reaction.cause
        && lost.is_some_and(|newcomers| newcomers.contains(note.from))
    {
        let args = [("newcomer", note.from.into())];
        let text = teller.texts.with(key!("tell-newcomer-deposes"), &args);
        lines.push(Explanation::by(Rule::CatchUp, text).key());
    }
    lines.extend(effects.snapshot.map(|last| snapshot(teller, reaction, last)));
    lines.extend(
        effects.snapshot_sent().map(|(to, last)| snapshot_sent(teller, reaction, to, last)),
    );
    lines.extend(effects.timeout_now_target().map(|target| {
        let args = [("server", reaction.server.into()), ("target", target.into())];
        let text = teller.texts.with(key!("tell-hands-over"), &args);
        Explanation::by(Rule::TransferLeadership, text).key()
    }));
    lines
}

/// A change that waits for new servers is in no log yet: it ends with the leadership.
fn wish_lost(teller: &Teller<'_>, leader: ServerId, newcomers: ServerSet) -> Explanation {
    let args = [("server", leader.into()), ("newcomers", servers(teller.texts, newcomers).into())];
    Explanation::by(Rule::CatchUp, teller.texts.with(key!("tell-catch-up-lost"), &args)).key()
}

/// The crash of a leader with which such a change is lost; `None` for any other server.
pub(super) fn crash_with_wish(teller: &Teller<'_>, server: ServerId) -> Option<Explanation> {
    let catch_up = teller.node(server)?.server()?.role().as_leader()?.catch_up?;
    let newcomers = servers(teller.texts, catch_up.learners).into();
    let args = [("server", server.into()), ("newcomers", newcomers)];
    let text = teller.texts.with(key!("tell-crashed-with-wish"), &args);
    Some(Explanation::of(text).whose(server).key())
}

fn say(teller: &Teller<'_>, reaction: &Reaction<'_>, rule: Rule, key: Key) -> Explanation {
    Explanation::by(rule, teller.texts.with(key, &[("server", reaction.server.into())]))
}

fn members_now(teller: &Teller<'_>, reaction: &Reaction<'_>, members: MembersNow) -> Explanation {
    let MembersNow { rule, to, .. } = members;
    if members.go_past_both() {
        let args =
            [("server", reaction.server.into()), ("old", servers(teller.texts, to.old()).into())];
        return teller.though(rule, key!("behavior-members"), &args, vec![teller.one_majority()]);
    }
    if let Some(breach) = teller.early_change(reaction) {
        let args =
            [("server", reaction.server.into()), ("new", servers(teller.texts, to.old()).into())];
        return teller.though(rule, key!("behavior-one-server"), &args, vec![breach]);
    }
    if members.keep_votes() {
        let learners = match to.learners() {
            none if none.is_empty() => "none".to_owned(),
            learners => servers(teller.texts, learners),
        };
        let args = [("server", reaction.server.into()), ("learners", learners.into())];
        return Explanation::by(rule, teller.texts.with(key!("tell-learners"), &args)).key();
    }
    let key = match (rule, to.is_joint()) {
        (Rule::RollBackMembers, _) => key!("tell-members-back"),
        (Rule::ChangeMembers, _) => key!("tell-joint"),
        (Rule::ChangeOneServer, _) => key!("tell-one-server"),
        (Rule::LeaveJoint, _) => key!("tell-leaves-joint"),
        (_, true) => key!("tell-joint-follows"),
        (_, false) => key!("tell-members-follow"),
    };
    // What a follower wrote down is told with its log; what it means has a section of its own.
    let rule = if rule == Rule::AppendEntries { Rule::ChangeMembers } else { rule };
    let args = [
        ("server", reaction.server.into()),
        ("old", servers(teller.texts, to.old()).into()),
        ("new", servers(teller.texts, to.new_members().unwrap_or_default()).into()),
    ];
    Explanation::by(rule, teller.texts.with(key, &args)).key()
}

fn snapshot(teller: &Teller<'_>, reaction: &Reaction<'_>, last: EntryId) -> Explanation {
    let args = [("server", reaction.server.into()), ("last", last.into())];
    Explanation::by(Rule::TakeSnapshot, teller.texts.with(key!("tell-takes-snapshot"), &args)).key()
}

fn snapshot_sent(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    to: ServerId,
    last: EntryId,
) -> Explanation {
    let args = [("server", reaction.server.into()), ("follower", to.into()), ("last", last.into())];
    Explanation::by(Rule::InstallSnapshot, teller.texts.with(key!("tell-sends-snapshot"), &args))
        .key()
}

/// How a change is told to texts that choose by it.
fn learner_change(change: LearnerChange) -> (&'static str, Arg) {
    let name = match change {
        LearnerChange::Add => "add",
        LearnerChange::Remove => "remove",
        LearnerChange::Promote => "promote",
        LearnerChange::Demote => "demote",
    };
    ("change", name.into())
}

/// Somebody asked a leader to change who gets the log without a vote.
pub(super) fn asked_for_learner(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    change: LearnerChange,
    target: ServerId,
) -> Vec<Explanation> {
    let args =
        [("server", reaction.server.into()), ("target", target.into()), learner_change(change)];
    let text = teller.texts.with(key!("tell-asked-for-learner"), &args);
    let asked = Explanation::by(Rule::ChangeMembers, text).key();
    [asked].into_iter().chain(commit_against_rules(teller, reaction)).collect()
}

/// Somebody asked a leader for other members.
pub(super) fn asked_for_members(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    target: ServerSet,
) -> Vec<Explanation> {
    let args = [
        ("server", reaction.server.into()),
        ("members", servers(teller.texts, target).into()),
        ("joined", servers(teller.texts, reaction.effects.joined).into()),
        ("count", reaction.effects.joined.len().into()),
    ];
    let text = teller.texts.with(key!("tell-asked-for-members"), &args);
    let mut lines = vec![Explanation::by(Rule::ChangeMembers, text).key()];
    lines.extend(commit_against_rules(teller, reaction));
    let learners = [
        (reaction.effects.catch_up, key!("tell-catch-up")),
        (reaction.effects.catch_up_ended, key!("tell-catch-up-ended")),
    ];
    for (servers_of, key) in learners {
        // Whoever lacks nothing has caught up at once.
        let Some(learners) = servers_of.filter(|_| reaction.effects.members.is_empty()) else {
            continue;
        };
        let args = [
            ("server", reaction.server.into()),
            ("newcomers", servers(teller.texts, learners).into()),
            ("count", learners.len().into()),
        ];
        lines.push(Explanation::by(Rule::CatchUp, teller.texts.with(key, &args)).key());
    }
    lines
}

/// Somebody asked a leader to hand over.
pub(super) fn asked_to_transfer(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    target: ServerId,
) -> Explanation {
    let key = if reaction.effects.timeout_now_target().is_some() {
        key!("tell-transfer-now")
    } else {
        key!("tell-transfer")
    };
    let args = [("server", reaction.server.into()), ("target", target.into())];
    Explanation::by(Rule::TransferLeadership, teller.texts.with(key, &args)).key()
}

/// Handing over has taken too long. What has waited for that goes on.
pub(super) fn transfer_ended(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let Some(target) = reaction.effects.transfer_ended else { return Vec::new() };
    let args = [("server", reaction.server.into()), ("target", target.into())];
    let text = teller.texts.with(key!("tell-transfer-ended"), &args);
    let ended = Explanation::by(Rule::TransferLeadership, text).key();
    [ended].into_iter().chain(commit_against_rules(teller, reaction)).collect()
}

/// Explains a leader's immediate commit on a membership change, but only if it breaks a rule.
fn commit_against_rules(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Option<Explanation> {
    super::commit::committed(teller, reaction, None).filter(|line| !line.broken.is_empty())
}

/// A leader looked whether a majority still answers.
pub(super) fn quorum_checked(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Explanation {
    if reaction.effects.stepped_down.is_some() {
        say(teller, reaction, Rule::CheckQuorum, key!("tell-loses-quorum")).key()
    } else if let Some(breach) = teller.breach_of_leadership(reaction) {
        let args = [("server", reaction.server.into())];
        teller.though(Rule::CheckQuorum, key!("behavior-believes"), &args, vec![breach])
    } else {
        say(teller, reaction, Rule::CheckQuorum, key!("tell-keeps-quorum"))
    }
}

/// A part of a snapshot arrived, or its sender was refused.
pub(super) fn install_snapshot(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    (term, last): (Term, EntryId),
) -> Vec<Explanation> {
    let mut lines = super::replication::leader_contact(teller, reaction, note, term);
    if let Some(reason) = reaction.effects.refused.or(reaction.effects.ignored) {
        lines.push(super::reason::sentence(teller, reaction.server, note, reason).key());
        return lines;
    }
    let (key, received) = match (reaction.effects.installed, reaction.effects.chunk) {
        (Some((_, true)), _) => (key!("tell-installs-and-keeps"), 0),
        (Some((_, false)), _) => (key!("tell-installs"), 0),
        (None, Some((_, received))) => (key!("tell-stores-chunk"), received),
        (None, None) => (key!("tell-snapshot-known"), 0),
    };
    let args = [
        ("server", reaction.server.into()),
        ("leader", note.from.into()),
        ("last", last.into()),
        ("received", received.into()),
    ];
    let line = Explanation::by(Rule::InstallSnapshot, teller.texts.with(key, &args));
    lines.push(if reaction.effects.installed.is_some() { line.key() } else { line });
    lines
}

/// A follower has a part of a snapshot, and gets the next one.
pub(super) fn next_chunk(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    received: u64,
) -> Option<Explanation> {
    let wanted = reaction.effects.newer_term.is_none() && reaction.effects.ignored.is_none();
    wanted.then(|| {
        let args = [
            ("server", reaction.server.into()),
            ("follower", note.from.into()),
            ("received", received.into()),
        ];
        Explanation::by(Rule::InstallSnapshot, teller.texts.with(key!("tell-next-chunk"), &args))
    })
}

/// A server was told to stand at once.
pub(super) fn timeout_now(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::new();
    lines.extend(super::election::newer_term(teller, reaction, note));
    if let Some(reason) = reaction.effects.ignored {
        lines.push(super::reason::sentence(teller, reaction.server, note, reason));
        return lines;
    }
    let term = reaction.effects.stood_in.unwrap_or_default();
    if reaction.effects.won.is_some() {
        lines.extend(super::election::won_alone(teller, reaction, term));
        return lines;
    }
    let args =
        [("server", reaction.server.into()), ("leader", note.from.into()), ("term", term.into())];
    let text = teller.texts.with(key!("tell-stands-told"), &args);
    lines.push(Explanation::by(Rule::TimeoutNow, text).key());
    lines
}

impl Teller<'_> {
    /// Whether a server was on the way between two sets of members just before.
    pub(super) fn was_joint(&self, server: ServerId) -> bool {
        self.node(server).is_some_and(|node| Configuration::is_joint(node.configuration()))
    }
}
