//! The sentences about what is stuck and what would free it.

use diagnosis::{Remedy, Stall, Survivor};
use raft::{ServerId, Term};
use text::{Texts, key};

use crate::format::{join_sentences, servers};

/// Returns the sentence for a stall under the leader of `term`.
pub(super) fn stall_text(texts: &Texts, leader: ServerId, term: Term, stall: Stall) -> String {
    let mut args = vec![("server", leader.into()), ("term", term.into())];
    let (key, other, index) = match stall {
        Stall::Read => (key!("narration-stall-read"), None, None),
        Stall::EarlierTerm(_, Some(survivor)) => return survivor_text(texts, leader, survivor),
        Stall::EarlierTerm(index, None) => {
            (key!("narration-stall-earlier-term"), None, Some(index))
        }
        Stall::AtOldLeader(id) => (key!("narration-stall-old-leader"), Some(id), None),
        Stall::AtPaused(id) => (key!("narration-stall-paused"), Some(id), None),
        Stall::AtFollower(id) => (key!("narration-stall-follower"), Some(id), None),
        Stall::Joining(id) => (key!("narration-stall-joining"), Some(id), None),
        Stall::Transfer(id) => (key!("narration-stall-transfer"), Some(id), None),
        Stall::Abandoned(id) => (key!("narration-stall-abandoned"), Some(id), None),
        Stall::Leftover(followers, index) => {
            args.extend([
                ("other", servers(texts, followers).into()),
                ("count", followers.len().into()),
            ]);
            (key!("narration-stall-leftover"), None, Some(index))
        }
    };
    args.extend(other.map(|id| ("other", id.into())));
    args.extend(index.map(|index| ("index", index.into())));
    texts.with(key, &args)
}

/// Returns the sentence for a write that survived a failover, but that the new leader cannot mark as
/// committed yet (§5.4.2).
pub(super) fn survivor_text(texts: &Texts, leader: ServerId, survivor: Survivor) -> String {
    let key = match survivor.is_committed {
        true => key!("narration-survived-committed"),
        false => key!("narration-survived-uncommitted"),
    };
    texts.with(key, &[("server", leader.into()), ("value", survivor.value.to_string().into())])
}

/// Adds to `text` the sentences that ask the user to apply the remedies.
pub(super) fn with_advice(texts: &Texts, text: String, remedies: &[Remedy]) -> String {
    if remedies == [Remedy::Request, Remedy::Heal] {
        return join_sentences(texts, text, texts.get(key!("narration-remedy-request-and-heal")));
    }
    remedies
        .iter()
        .fold(text, |text, remedy| join_sentences(texts, text, remedy_text(texts, *remedy)))
}

/// Returns the sentence that asks the user to apply a remedy.
fn remedy_text(texts: &Texts, remedy: Remedy) -> String {
    let naming = |key, set| texts.with(key, &[("servers", servers(texts, set).into())]);
    match remedy {
        Remedy::Heal => texts.get(key!("narration-remedy-heal")),
        Remedy::Restart(set) => naming(key!("narration-remedy-restart"), set),
        Remedy::Resume(set) => naming(key!("narration-remedy-resume"), set),
        Remedy::Request => texts.get(key!("narration-remedy-request")),
        Remedy::Wipe(_) => texts.get(key!("narration-remedy-wipe")),
        Remedy::Add(id) => texts.with(key!("narration-remedy-add"), &[("server", id.into())]),
        Remedy::LowerLoss => texts.get(key!("narration-remedy-loss")),
    }
}
