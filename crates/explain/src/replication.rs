//! Log replication in sentences: entries, heartbeats, what is committed (§5.3, §5.4.2).

use cluster::{Envelope, Node};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Entry, EntryId, Index, Message, Payload, Rule,
    ServerId, ServerSet, Term,
};
use text::{Arg, key};

use super::commit;
use super::election::{is_all, newer_term};
use super::explanation::Explanation;
use super::reaction::{Progressed, Reaction};
use super::reason;
use super::teller::Teller;
use super::words::{both, entry_or_none, named, servers, values};

/// A leader's heartbeat is due.
pub(super) fn heartbeat(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Explanation {
    let server = ("server", reaction.server.into());
    let Some(note) = reaction.effects.sent.first() else {
        let text = teller.texts.with(key!("tell-heartbeat-nobody"), &[server]);
        return Explanation::by(Rule::Heartbeat, text);
    };
    let term = ("term", note.message.term().into());
    let carries = |note: &&&Envelope| matches!(&note.message, Message::AppendEntries(AppendEntries { entries, .. }) if !entries.is_empty());
    let lacking: ServerSet =
        reaction.effects.sent.iter().filter(carries).map(|note| note.to).collect();
    let text = if lacking.is_empty() {
        teller.texts.with(key!("tell-heartbeat"), &[server, term])
    } else {
        let lacking = ("lacking", servers(teller.texts, lacking).into());
        teller.texts.with(key!("tell-heartbeat-entries"), &[server, term, lacking])
    };
    Explanation::by(Rule::Heartbeat, text)
}

/// A leader sends entries again that nobody acknowledged.
pub(super) fn retry(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Explanation {
    let silent = reaction.effects.receivers();
    let args = [
        ("server", reaction.server.into()),
        ("silent", servers(teller.texts, silent).into()),
        ("count", silent.len().into()),
    ];
    Explanation::by(Rule::Retry, teller.texts.with(key!("tell-retry-entries"), &args))
}

/// A note from a leader arrived.
pub(super) fn append_entries(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    (term, prev, entries): (Term, EntryId, &[Entry]),
) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let mut lines = leader_contact(teller, reaction, note, term);
    if let Some(reason) = effects.refused.or(effects.ignored) {
        lines.push(reason::sentence(teller, reaction.server, note, reason).key());
        return lines;
    }
    if let Some(removed) = effects.removed {
        match teller.needless_removal(removed.0, (prev, entries)) {
            Some(breach) => {
                let args = removal_args(reaction, note.from, removed);
                let behavior = key!("behavior-removes");
                lines.push(teller.though(Rule::TruncateConflict, behavior, &args, vec![breach]));
                if !effects.appended.is_empty() {
                    lines.push(written(teller, reaction, note.from, (prev, entries)));
                }
            }
            None => lines.push(removed_entries(teller, reaction, note, removed)),
        }
    } else if !effects.appended.is_empty() {
        lines.push(written(teller, reaction, note.from, (prev, entries)));
    } else if !entries.is_empty() {
        let args = [("server", reaction.server.into()), ("count", entries.len().into())];
        let text = teller.texts.with(key!("tell-holds-already"), &args);
        lines.push(Explanation::by(Rule::AppendEntries, text));
    }
    if let Some(breach) = teller.unchecked(reaction.server, prev) {
        let args = [("server", reaction.server.into()), ("leader", note.from.into())];
        let behavior = key!("behavior-accepts");
        lines.push(teller.though(Rule::ConsistencyCheck, behavior, &args, vec![breach]));
    }
    lines.extend(commit::learned(teller, reaction, note.from));
    if lines.is_empty() {
        let args = [("server", reaction.server.into()), ("leader", note.from.into())];
        lines.push(Explanation::by(Rule::Heartbeat, teller.texts.with(key!("tell-hears"), &args)));
    }
    lines
}

/// Explains the effects that any message from a leader can have: a new leader, or a newer term.
pub(super) fn leader_contact(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    match reaction.effects.found_leader {
        Some(leader) => vec![found_leader(teller, reaction, leader, term)],
        // Whoever leads the newer term itself, as only a forged note can have it, has no leader.
        None => newer_term(teller, reaction, note).into_iter().collect(),
    }
}

fn found_leader(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    leader: ServerId,
    term: Term,
) -> Explanation {
    let args = [
        ("server", reaction.server.into()),
        ("leader", leader.into()),
        ("term", term.into()),
        teller.role_arg(reaction.server),
    ];
    match reaction.effects.stepped_down {
        Some(rule) => Explanation::by(rule, teller.texts.with(key!("tell-gives-way"), &args)).key(),
        None => {
            Explanation::by(Rule::RecognizeLeader, teller.texts.with(key!("tell-follows"), &args))
        }
    }
}

/// The text arguments that describe the removed entries.
fn removal_args(
    reaction: &Reaction<'_>,
    leader: ServerId,
    (first, last): (EntryId, EntryId),
) -> [(&'static str, Arg); 6] {
    [
        ("server", reaction.server.into()),
        ("leader", leader.into()),
        ("first", first.into()),
        ("last", last.into()),
        ("count", (last.index + 1 - first.index).into()),
        ("values", named(&reaction.effects.appended).into()),
    ]
}

fn removed_entries(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    (first, last): (EntryId, EntryId),
) -> Explanation {
    let count = last.index + 1 - first.index;
    let args = removal_args(reaction, note.from, (first, last));
    let mut text = teller.texts.with(key!("tell-removes"), &args);
    if teller.speaks_for_all(note) {
        let remark =
            teller.texts.with(key!("tell-removes-uncommitted"), &[("count", count.into())]);
        text = both(teller.texts, text, remark);
    }
    Explanation::by(Rule::TruncateConflict, text).key()
}

fn written(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    leader: ServerId,
    (prev, entries): (EntryId, &[Entry]),
) -> Explanation {
    let appended = &reaction.effects.appended;
    let index_of = |entry: Option<&(EntryId, Payload)>| entry.map_or(0, |(id, _)| id.index);
    let first = index_of(appended.first());
    let before = match teller.unchecked(reaction.server, prev) {
        // That the logs agree there is not so; it is told by itself.
        Some(_) => "unchecked".into(),
        None => entry_or_none(place_before(first, prev, entries)),
    };
    let args = [
        ("server", reaction.server.into()),
        ("leader", leader.into()),
        ("before", before),
        ("first", first.into()),
        ("last", index_of(appended.last()).into()),
        ("count", appended.len().into()),
        ("values", named(appended).into()),
    ];
    Explanation::by(Rule::AppendEntries, teller.texts.with(key!("tell-writes"), &args)).key()
}

/// The place before an entry of a note: that before all of them, or the entry of the note before.
fn place_before(index: Index, prev: EntryId, entries: &[Entry]) -> EntryId {
    let before = (prev.index + 1..).zip(entries).find(|(at, _)| at + 1 == index);
    before.map_or(prev, |(index, entry)| EntryId { index, term: entry.term })
}

/// A leader got an answer.
pub(super) fn append_entries_reply(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    accepted: bool,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(newer_term(teller, reaction, note));
    if is_all(&lines) {
        return lines;
    }
    if let Some(reason) = reaction.effects.ignored {
        lines.push(reason::sentence(teller, reaction.server, note, reason));
        return lines;
    }
    match (commit::committed(teller, reaction, Some(note.from)), reaction.effects.progress) {
        (Some(line), _) => lines.push(line),
        (None, Some(progress)) => lines.push(progressed(teller, reaction, note, progress)),
        (None, None) if accepted => lines.push(nothing_new(teller, reaction, note.from)),
        (None, None) => {}
    }
    if let Some((id, term)) = reaction.effects.held_back {
        let few = teller.too_few_copies(reaction, id);
        let held = if few.is_some() { "few" } else { "most" };
        let args = [
            ("server", reaction.server.into()),
            ("id", id.into()),
            ("term", term.into()),
            ("held", held.into()),
        ];
        let text = teller.texts.with(key!("tell-holds-back"), &args);
        let broken = few.iter().map(|breach| breach.rule).collect();
        lines.push(Explanation { broken, ..Explanation::by(Rule::CurrentTermOnly, text).key() });
    }
    lines.extend(answered(teller, reaction));
    lines
}

/// Whether what is refused was sent before earlier entries were acknowledged.
fn was_sent_ahead(teller: &Teller<'_>, note: &Envelope) -> bool {
    let leader = teller.node(note.to).and_then(Node::server);
    let leader = leader.and_then(|server| server.role().as_leader());
    leader.is_some_and(|leader| leader.under_way.iter().any(|it| it.follower == note.from))
}

/// The hint at the follower's log in an `AppendEntries` refusal, if there is one.
fn hint_of(note: &Envelope) -> Option<BackUpHint> {
    match note.message {
        Message::AppendEntriesReply(AppendEntriesReply { hint, .. }) => hint,
        _ => None,
    }
}

/// A leader goes back a whole term at once; and what that saves, as far as anybody sees both logs.
fn backed_up_far(
    teller: &Teller<'_>,
    note: &Envelope,
    hint: BackUpHint,
    progress: Progressed,
) -> Explanation {
    let (follower, leader) = (note.from, note.to);
    let (hint, term, place) = match hint {
        BackUpHint::Conflict(first) => ("conflict", first.term, first.index),
        BackUpHint::End(last) => ("end", 0, last),
    };
    let args = [
        ("server", leader.into()),
        ("follower", follower.into()),
        ("hint", hint.into()),
        ("term", term.into()),
        ("place", place.into()),
        ("next", progress.next_index.into()),
    ];
    let text = teller.texts.with(key!("tell-backs-up-far"), &args);
    let rounds = teller.node(leader).zip(teller.node(follower)).and_then(|(leader, follower)| {
        let before = leader.server()?.role().as_leader()?.progress[follower.id().slot()];
        let logs = (&leader.persistent().log, &follower.persistent().log);
        Some(raft::refusals_until_logs_meet(logs.0, logs.1, before.next_index))
    });
    let saved = rounds.filter(|(by_terms, by_entries)| by_terms < by_entries);
    let text = match saved {
        Some((by_terms, by_entries)) => {
            let args = [("terms", by_terms.into()), ("entries", by_entries.into())];
            both(teller.texts, text, teller.texts.with(key!("tell-backs-up-saved"), &args))
        }
        None => text,
    };
    Explanation::by(Rule::BackUp, text).key()
}

fn progressed(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    progress: Progressed,
) -> Explanation {
    let follower = note.from;
    let sends_on = if reaction.effects.sent.is_empty() { "no" } else { "yes" };
    let args = [
        ("server", reaction.server.into()),
        ("follower", follower.into()),
        ("next", progress.next_index.into()),
        ("match", progress.match_index.into()),
        ("more", sends_on.into()),
    ];
    if progress.rule == Rule::BackUp && was_sent_ahead(teller, note) {
        let args = [
            ("server", reaction.server.into()),
            ("follower", follower.into()),
            ("next", progress.next_index.into()),
        ];
        let text = teller.texts.with(key!("tell-falls-back"), &args);
        return Explanation::by(Rule::BackUp, text).key();
    }
    if let Some(hint) = hint_of(note).filter(|_| progress.rule == Rule::BackUp) {
        return backed_up_far(teller, note, hint, progress);
    }
    if progress.rule == Rule::BackUp {
        return Explanation::by(Rule::BackUp, teller.texts.with(key!("tell-backs-up"), &args))
            .key();
    }
    if let Some(breach) = teller.false_copy(reaction, follower, progress.match_index) {
        return teller.though(
            Rule::CountReplica,
            key!("behavior-counts-copy"),
            &args,
            vec![breach],
        );
    }
    Explanation::by(Rule::CountReplica, teller.texts.with(key!("tell-replica"), &args))
}

fn nothing_new(teller: &Teller<'_>, reaction: &Reaction<'_>, follower: ServerId) -> Explanation {
    let args = [("server", reaction.server.into()), ("follower", follower.into())];
    Explanation::by(Rule::CountReplica, teller.texts.with(key!("tell-answer"), &args))
}

pub(super) fn answered(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Option<Explanation> {
    let answered = &reaction.effects.answered;
    if answered.is_empty() {
        return None;
    }
    let args = [
        ("server", reaction.server.into()),
        ("count", answered.len().into()),
        ("values", values(answered).into()),
    ];
    Some(Explanation::by(Rule::Apply, teller.texts.with(key!("tell-answers"), &args)).key())
}
