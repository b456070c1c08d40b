//! Sentences for client requests and their replies (§8).

use cluster::Envelope;
use raft::{
    ClientSession, EntryId, Message, Payload, ReadIndex, ReadIndexReply, Rule, Term, Value,
};
use text::{Key, key};

use super::commit;
use super::explanation::Explanation;
use super::reaction::{Cause, Reaction};
use super::replication;
use super::teller::Teller;

/// A client asked a server to take a value.
pub(super) fn request(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    value: Value,
) -> Vec<Explanation> {
    let args = [("server", reaction.server.into()), ("values", value.to_string().into())];
    if let Some((id, _)) = reaction.effects.appended.first() {
        let alone = reaction.effects.members() == 1;
        let key = if alone { key!("tell-takes-alone") } else { key!("tell-takes") };
        return taken(teller, reaction, *id, key, value);
    }
    let mut lines = Vec::new();
    let (rule, key) = match reaction.effects.sent_on {
        Some(_) => (Rule::RedirectClient, key!("tell-sends-on")),
        None if reaction.effects.is_handing_over => {
            (Rule::TransferLeadership, key!("tell-is-handing-over"))
        }
        None if reaction.effects.knows_no_leader => {
            (Rule::RedirectClient, key!("tell-knows-no-leader"))
        }
        None if reaction.effects.knows_answer => (Rule::Deduplicate, key!("tell-asks-known")),
        None => (Rule::RedirectClient, key!("tell-asks-in-vain")),
    };
    let [server, values] = args;
    let leader = reaction.effects.sent_on.map_or_else(String::new, |leader| leader.to_string());
    let text = teller.texts.with(key, &[server, values, ("leader", leader.into())]);
    lines.push(Explanation::by(rule, text).key());
    lines.extend(silent(teller, reaction));
    lines
}

/// A client got no answer in time and asks this server for the same.
pub(super) fn request_again(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    session: ClientSession,
    value: Value,
) -> Vec<Explanation> {
    let args = [
        ("server", reaction.server.into()),
        ("values", value.to_string().into()),
        ("session", session.to_string().into()),
    ];
    let asks = teller.texts.with(key!("tell-asks-again"), &args);
    let mut lines = vec![Explanation::by(Rule::Deduplicate, asks).key()];
    let effects = &reaction.effects;
    if let Some((id, _)) = effects.appended.first() {
        lines.extend(taken(teller, reaction, *id, key!("tell-takes-again"), value));
        return lines;
    }
    let (rule, key) = match effects.sent_on {
        Some(_) => (Rule::RedirectClient, key!("tell-client-sent-on")),
        None if effects.knows_answer => (Rule::Deduplicate, key!("tell-client-known")),
        None if effects.is_handing_over => {
            (Rule::TransferLeadership, key!("tell-client-handing-over"))
        }
        None if effects.knows_no_leader => (Rule::RedirectClient, key!("tell-client-no-leader")),
        None => return lines,
    };
    let leader = effects.sent_on.map_or_else(String::new, |leader| leader.to_string());
    let args = [("server", reaction.server.into()), ("leader", leader.into())];
    lines.push(Explanation::by(rule, teller.texts.with(key, &args)));
    lines
}

fn taken(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    id: EntryId,
    key: Key,
    value: Value,
) -> Vec<Explanation> {
    let args = [
        ("server", reaction.server.into()),
        ("values", value.to_string().into()),
        ("index", id.index.into()),
    ];
    let twice = match reaction.effects.appended.first() {
        Some((_, Payload::Command(session, _))) => teller.taken_twice(reaction.server, *session),
        _ => None,
    };
    let mut lines = vec![match twice {
        Some(breach) => {
            teller.though(Rule::ClientRequest, key!("behavior-takes-again"), &args, vec![breach])
        }
        None => Explanation::by(Rule::ClientRequest, teller.texts.with(key, &args)).key(),
    }];
    lines.extend(commit::committed(teller, reaction, None));
    lines.extend(replication::answered(teller, reaction));
    lines
}

/// One sentence for each other server that the client was redirected to and that gives no answer.
fn silent(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let values = effects.unanswered.iter().map(|(server, _)| *server);
    let servers = values.chain(effects.reads_unanswered.iter().copied());
    let others = servers.filter(|&server| server != reaction.server);
    let sentence = |silent| teller.texts.with(key!("tell-silent"), &[("server", silent)]);
    others.map(|server| Explanation::of(sentence(server.into())).key()).collect()
}

/// A client asked a server what is there.
pub(super) fn read(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let is_against_rule =
        teller.early_read(reaction).is_some() || teller.unconfirmed_read(reaction).is_some();
    let (rule, key) = match (effects.read_taken, effects.sent_on) {
        (Some(Some(_)), _) if is_against_rule || effects.lease_ends_at.is_some() => {
            (Rule::ReadIndex, key!("tell-asked-to-read"))
        }
        (Some(Some(_)), _)
            if !effects.reads_answered.is_empty()
                && teller.breach_of_leadership(reaction).is_none() =>
        {
            (Rule::ReadIndex, key!("tell-reads-alone"))
        }
        (Some(Some(_)), _) => (Rule::ReadIndex, key!("tell-reads")),
        (Some(None), _) => (Rule::ReadIndex, key!("tell-reads-later")),
        (None, Some(_)) => (Rule::RedirectClient, key!("tell-read-sent-on")),
        (None, None) if effects.index_asked.is_some() => (Rule::ReadIndex, key!("tell-reads-here")),
        (None, None) if effects.knows_no_leader => {
            (Rule::RedirectClient, key!("tell-read-no-leader"))
        }
        (None, None) => (Rule::RedirectClient, key!("tell-reads-in-vain")),
    };
    let leader = effects.sent_on.or(effects.index_asked);
    let leader = leader.map_or_else(String::new, |leader| leader.to_string());
    let args = [("server", reaction.server.into()), ("leader", leader.into())];
    let mut lines = vec![Explanation::by(rule, teller.texts.with(key, &args)).key()];
    lines.extend(silent(teller, reaction));
    lines
}

/// Answers to reads, and reads that could be sent round at last.
pub(super) fn reads(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    asked_now: bool,
) -> Vec<Explanation> {
    let mut lines = Vec::new();
    if let Some(breach) = teller.early_read(reaction) {
        let args = [("server", reaction.server.into())];
        lines.push(teller.though(
            Rule::ReadIndex,
            key!("behavior-knows-commit"),
            &args,
            vec![breach],
        ));
    }
    let mut unconfirmed = teller.unconfirmed_read(reaction);
    let was_waiting = !asked_now && !is_about_follower_read(reaction);
    if reaction.effects.read_taken.is_some() && was_waiting && unconfirmed.is_none() {
        let args = [("server", reaction.server.into())];
        let text = teller.texts.with(key!("tell-reads-at-last"), &args);
        lines.push(Explanation::by(Rule::ReadIndex, text));
    }
    let answered = &reaction.effects.reads_answered;
    let believes = teller.breach_of_leadership(reaction).filter(|_| reaction.effects.read_ready);
    // Whoever has given up is told nothing.
    let to_nobody = unconfirmed.take_if(|_| answered.is_empty());
    if let Some(breach) = believes.or(to_nobody) {
        let args = [("server", reaction.server.into())];
        lines.push(teller.though(Rule::ReadIndex, key!("behavior-believes"), &args, vec![breach]));
    }
    if let Some(text) = answered.last() {
        let holds = if text.is_empty() { "nothing" } else { "something" };
        let args = [
            ("server", reaction.server.into()),
            ("holds", holds.into()),
            ("text", shortened(text).into()),
            ("count", answered.len().into()),
        ];
        lines.push(match unconfirmed {
            Some(breach) => {
                teller.though(Rule::ReadIndex, key!("behavior-answers-read"), &args, vec![breach])
            }
            None if let Some(until) = reaction.effects.lease_ends_at => {
                let [server, holds, text, _] = args;
                let until = ("until", (until / 1_000).into());
                let text =
                    teller.texts.with(key!("tell-read-by-lease"), &[server, holds, text, until]);
                Explanation::by(Rule::ReadIndex, text).key()
            }
            None if is_answered_by_follower(reaction) => {
                let text = teller.texts.with(key!("tell-read-answered-here"), &args);
                Explanation::by(Rule::ReadIndex, text).key()
            }
            None => {
                let text = teller.texts.with(key!("tell-read-answered"), &args);
                Explanation::by(Rule::ReadIndex, text).key()
            }
        });
    }
    if reaction.effects.reads_unanswered.contains(&reaction.server) && !asked_now {
        lines.push(read_unanswered(teller, reaction.server));
    }
    lines
}

/// A client gets no answer to its read.
pub(super) fn read_unanswered(teller: &Teller<'_>, server: raft::ServerId) -> Explanation {
    let text = teller.texts.with(key!("tell-read-unanswered"), &[("server", server.into())]);
    Explanation::of(text).whose(server).key()
}

/// The end of a long answer: what was written last is what somebody looks for.
fn shortened(text: &str) -> String {
    const MOST: usize = 24;
    let count = text.chars().count();
    if count <= MOST {
        return text.to_owned();
    }
    let end: String = text.chars().skip(count - MOST).collect();
    format!("…{end}")
}

/// Whether a note came about a read that a follower answers itself.
fn is_about_follower_read(reaction: &Reaction<'_>) -> bool {
    let Cause::Envelope(note) = reaction.cause else { return false };
    matches!(
        note.message,
        Message::ReadIndex(ReadIndex { follower: true, .. })
            | Message::ReadIndexReply(ReadIndexReply { commit: Some(_), .. })
    )
}

/// Whether a read was answered by a follower: what made it do so comes from a leader.
pub(super) fn is_answered_by_follower(reaction: &Reaction<'_>) -> bool {
    let Cause::Envelope(note) = reaction.cause else { return false };
    matches!(
        note.message,
        Message::AppendEntries(_)
            | Message::InstallSnapshot(_)
            | Message::ReadIndexReply(ReadIndexReply { commit: Some(_), .. })
    )
}

/// A follower asks how much is committed.
fn index_asked(teller: &Teller<'_>, reaction: &Reaction<'_>, note: &Envelope) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(super::election::newer_term(teller, reaction, note));
    if super::election::is_all(&lines) {
        return lines;
    }
    if let Some(reason) = reaction.effects.refused.or(reaction.effects.ignored) {
        lines.push(super::reason::sentence(teller, reaction.server, note, reason).key());
        return lines;
    }
    let key = match reaction.effects.read_taken {
        Some(None) => key!("tell-index-asked-early"),
        _ => key!("tell-index-asked"),
    };
    let args = [("server", reaction.server.into()), ("follower", note.from.into())];
    lines.push(Explanation::by(Rule::ReadIndex, teller.texts.with(key, &args)).key());
    lines
}

/// A leader asks whether it is still followed.
pub(super) fn read_index(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    if is_about_follower_read(reaction) {
        return index_asked(teller, reaction, note);
    }
    let mut lines = replication::leader_contact(teller, reaction, note, term);
    if let Some(reason) = reaction.effects.refused.or(reaction.effects.ignored) {
        lines.push(super::reason::sentence(teller, reaction.server, note, reason).key());
        return lines;
    }
    let args = [("server", reaction.server.into()), ("leader", note.from.into())];
    lines.push(Explanation::by(Rule::ReadIndex, teller.texts.with(key!("tell-confirms"), &args)));
    lines
}

/// A follower said that it still follows.
pub(super) fn read_index_reply(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(super::election::newer_term(teller, reaction, note));
    if super::election::is_all(&lines) {
        return lines;
    }
    lines.push(match (reaction.effects.ignored, &note.message) {
        (Some(reason), _) => super::reason::sentence(teller, reaction.server, note, reason),
        (None, Message::ReadIndexReply(ReadIndexReply { commit: Some(index), .. })) => {
            let (server, leader) = (reaction.server.into(), note.from.into());
            let args = [("server", server), ("leader", leader), ("index", (*index).into())];
            let text = teller.texts.with(key!("tell-index-told"), &args);
            Explanation::by(Rule::ReadIndex, text)
        }
        (None, _) => {
            let args = [("server", reaction.server.into()), ("follower", note.from.into())];
            let text = teller.texts.with(key!("tell-confirmed"), &args);
            Explanation::by(Rule::ReadIndex, text)
        }
    });
    lines
}
