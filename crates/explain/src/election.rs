//! Elections in sentences: timeouts, calls for votes, votes (§5.2, §5.4.1).

use cluster::Envelope;
use raft::{BreakableRule, Message, RoleKind, Rule, Term};
use text::{Arg, key};

use super::explanation::Explanation;
use super::reaction::{Count, Reaction};
use super::reason;
use super::teller::Teller;
use super::words::{ms, servers, tallies};

/// A server's election timer ran out.
pub(super) fn timeout(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    if let Some(term) = reaction.effects.asked_first {
        let mut lines = vec![asked_first(teller, reaction, term)];
        if reaction.effects.won.is_some() {
            lines.extend(won_alone(teller, reaction, term));
        }
        return lines;
    }
    let Some(term) = reaction.effects.stood_in else {
        let text =
            teller.texts.with(key!("tell-may-not-stand"), &[("server", reaction.server.into())]);
        return vec![Explanation::by(Rule::ElectionTimeout, text)];
    };
    let args = [("server", reaction.server.into()), ("term", term.into())];
    if reaction.effects.won.is_some() {
        return won_alone(teller, reaction, term);
    }
    let stood_before = teller.role_of(reaction.server) == Some(RoleKind::Candidate);
    let waited = waited_ms(teller, reaction);
    let text = match waited {
        None => teller.texts.with(key!("tell-stands-untimed"), &args),
        Some(waited) => {
            let key = if stood_before { key!("tell-stands-again") } else { key!("tell-stands") };
            let [server, term] = args;
            teller.texts.with(key, &[server, term, ("ms", waited)])
        }
    };
    vec![Explanation::by(Rule::ElectionTimeout, text).key()]
}

/// A server whose own vote is enough.
pub(super) fn won_alone(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    term: Term,
) -> Vec<Explanation> {
    let args = [("server", reaction.server.into()), ("term", term.into())];
    let won = match teller.breach_of_election(reaction) {
        Some(breach) => {
            teller.though(Rule::CountVotes, key!("behavior-wins-alone"), &args, vec![breach])
        }
        None => {
            let text = teller.texts.with(key!("tell-stands-alone"), &args);
            Explanation::by(Rule::CountVotes, text).key()
        }
    };
    [won].into_iter().chain(super::commit::committed(teller, reaction, None)).collect()
}

/// How long a server waited, in whole milliseconds: nobody reads more.
fn waited_ms(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Option<Arg> {
    let waited = teller.waited_us(reaction).filter(|&waited_us| waited_us >= 1_000);
    waited.map(|waited_us| ms(teller.texts, waited_us / 1_000 * 1_000))
}

/// Before a server stands, it asks whether it would win.
fn asked_first(teller: &Teller<'_>, reaction: &Reaction<'_>, term: Term) -> Explanation {
    let asked_before = teller.role_of(reaction.server) == Some(RoleKind::PreCandidate);
    let server = ("server", reaction.server.into());
    let text = match waited_ms(teller, reaction) {
        None => {
            teller.texts.with(key!("tell-asks-first-untimed"), &[server, ("term", term.into())])
        }
        Some(waited) => {
            let key =
                if asked_before { key!("tell-asks-first-again") } else { key!("tell-asks-first") };
            teller.texts.with(key, &[server, ("term", term.into()), ("ms", waited)])
        }
    };
    Explanation::by(Rule::PreVote, text).key()
}

/// A server was asked whether it would vote for somebody.
pub(super) fn pre_vote(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    term: Term,
) -> Explanation {
    if let Some(reason) = reaction.effects.refused {
        return reason::sentence(teller, reaction.server, note, reason).key();
    }
    let args = [
        ("server", reaction.server.into()),
        ("candidate", note.from.into()),
        ("term", term.into()),
    ];
    let breaches = teller.breaches_of_vote(reaction.server, note);
    if !breaches.is_empty() {
        return teller.though(Rule::GrantPreVote, key!("behavior-promises"), &args, breaches);
    }
    Explanation::by(Rule::GrantPreVote, teller.texts.with(key!("tell-promises"), &args))
}

/// A server that asked whether it would win got an answer.
pub(super) fn pre_vote_reply(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(newer_term(teller, reaction, note));
    if is_all(&lines) {
        return lines;
    }
    lines.push(promise_counted(teller, reaction, note));
    lines
}

fn promise_counted(teller: &Teller<'_>, reaction: &Reaction<'_>, note: &Envelope) -> Explanation {
    if let Some(reason) = reaction.effects.ignored {
        return reason::sentence(teller, reaction.server, note, reason);
    }
    let args = [("server", reaction.server.into()), ("voter", note.from.into())];
    let Some(count) = &reaction.effects.counted else {
        let text = teller.texts.with(key!("tell-promise-refused"), &args);
        return Explanation::by(Rule::CountPreVotes, text);
    };
    let [server, voter] = args;
    if let Some(term) = reaction.effects.stood_in {
        let args = [server, voter, ("term", term.into())];
        if let Some(breach) = teller.breach_of_promises(reaction, note.from) {
            let behavior = key!("behavior-stands-promised");
            return teller.though(Rule::CountPreVotes, behavior, &args, vec![breach]);
        }
        let text = teller.texts.with(key!("tell-stands-promised"), &args);
        return Explanation::by(Rule::CountPreVotes, text).key();
    }
    let is_joint = count.tallies.len() > 1;
    let key =
        if is_joint { key!("tell-counts-promise-joint") } else { key!("tell-counts-promise") };
    let args: Vec<_> = [server, voter].into_iter().chain(tallies(&count.tallies)).collect();
    Explanation::by(Rule::CountPreVotes, teller.texts.with(key, &args))
}

/// A candidate asks those again who haven't answered.
pub(super) fn retry(teller: &Teller<'_>, reaction: &Reaction<'_>) -> Explanation {
    let asked = reaction.effects.receivers();
    let server = ("server", reaction.server.into());
    if asked.is_empty() {
        return Explanation::by(
            Rule::Retry,
            teller.texts.with(key!("tell-retry-nobody"), &[server]),
        );
    }
    let silent = servers(teller.texts, asked).into();
    let args = [server, ("silent", silent), ("count", asked.len().into())];
    let is_pre_vote = |note: &&Envelope| matches!(note.message, Message::PreVote(_));
    let promises = reaction.effects.sent.iter().any(is_pre_vote);
    let key = if promises { key!("tell-retry-promises") } else { key!("tell-retry-votes") };
    Explanation::by(Rule::Retry, teller.texts.with(key, &args))
}

/// A server was asked for its vote.
pub(super) fn request_vote(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    let mut lines = Vec::new();
    let effects = &reaction.effects;
    // A follower's new term is told with its vote.
    let stays = teller.keeps_role(reaction).is_some();
    if effects.stepped_down.is_some() || effects.refused.is_some() || stays {
        lines.extend(newer_term(teller, reaction, note));
    }
    if let Some(reason) = effects.refused.or(effects.ignored) {
        lines.push(reason::sentence(teller, reaction.server, note, reason).key());
        return lines;
    }
    let args = [
        ("server", reaction.server.into()),
        ("candidate", note.from.into()),
        ("term", term.into()),
    ];
    let breaches = teller.breaches_of_vote(reaction.server, note);
    if !breaches.is_empty() {
        lines.push(teller.though(Rule::GrantVote, key!("behavior-votes"), &args, breaches));
        return lines;
    }
    let first = effects.voted_for.is_some();
    let key = match first {
        true if teller.is_broken(BreakableRule::PersistVote) => key!("tell-votes-remembered"),
        true => key!("tell-votes"),
        false => key!("tell-votes-again"),
    };
    let line = Explanation::by(Rule::GrantVote, teller.texts.with(key, &args));
    lines.push(if first { line.key() } else { line });
    lines
}

/// A candidate, or who was one, got an answer.
pub(super) fn request_vote_reply(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(newer_term(teller, reaction, note));
    if is_all(&lines) {
        return lines;
    }
    if let Some(reason) = reaction.effects.ignored {
        lines.push(reason::sentence(teller, reaction.server, note, reason));
        return lines;
    }
    match (&reaction.effects.counted, reaction.effects.won) {
        (Some(count), Some((term, _))) => lines.extend(won(teller, reaction, count, term)),
        (Some(count), None) => lines.push(counted(teller, reaction, count)),
        (None, _) => {
            let args = [
                ("server", reaction.server.into()),
                ("voter", note.from.into()),
                ("term", term.into()),
            ];
            let text = teller.texts.with(key!("tell-counts-refusal"), &args);
            lines.push(Explanation::by(Rule::CountVotes, text));
        }
    }
    lines
}

fn counted(teller: &Teller<'_>, reaction: &Reaction<'_>, count: &Count) -> Explanation {
    let key = match teller.had_vote_of(reaction.server, count.voter) {
        true => key!("tell-counts-again"),
        false if count.tallies.len() > 1 => key!("tell-counts-joint"),
        false => key!("tell-counts"),
    };
    let names = [("server", reaction.server.into()), ("voter", count.voter.into())];
    let args: Vec<_> = names.into_iter().chain(tallies(&count.tallies)).collect();
    Explanation::by(Rule::CountVotes, teller.texts.with(key, &args))
}

fn won(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    count: &Count,
    term: Term,
) -> Vec<Explanation> {
    let names = [
        ("server", reaction.server.into()),
        ("voter", count.voter.into()),
        ("members", reaction.effects.members().into()),
        ("term", term.into()),
    ];
    let args: Vec<_> = names.into_iter().chain(tallies(&count.tallies)).collect();
    let key = if count.tallies.len() > 1 { key!("tell-wins-joint") } else { key!("tell-wins") };
    let won = match teller.breach_of_election(reaction) {
        Some(breach) => teller.though(Rule::CountVotes, key!("behavior-wins"), &args, vec![breach]),
        None => Explanation::by(Rule::CountVotes, teller.texts.with(key, &args)).key(),
    };
    let server = ("server", reaction.server.into());
    let text = match reaction.effects.appended.first() {
        None => teller.texts.with(key!("tell-announces"), &[server]),
        Some((id, _)) => teller.texts.with(key!("tell-opens"), &[server, ("id", (*id).into())]),
    };
    vec![won, Explanation::by(Rule::BecomeLeader, text)]
}

/// Whether a newer term is all there is to tell of a reply: so it is, unless who got it goes on as
/// before, against the rule.
pub(super) fn is_all(newer_term: &[Explanation]) -> bool {
    newer_term.first().is_some_and(|line| line.broken.is_empty())
}

/// A note told a server of a newer term.
pub(super) fn newer_term(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    note: &Envelope,
) -> Option<Explanation> {
    let term = reaction.effects.newer_term?;
    let args = [
        ("server", reaction.server.into()),
        ("from", note.from.into()),
        ("term", term.into()),
        teller.role_arg(reaction.server),
    ];
    if let Some(breach) = teller.keeps_role(reaction) {
        return Some(teller.though(
            Rule::NewerTerm,
            key!("behavior-keeps-role"),
            &args,
            vec![breach],
        ));
    }
    Some(if reaction.effects.stepped_down.is_some() {
        Explanation::by(Rule::NewerTerm, teller.texts.with(key!("tell-steps-down"), &args)).key()
    } else {
        Explanation::by(Rule::NewerTerm, teller.texts.with(key!("tell-adopts"), &args))
    })
}
