//! The sentences about what is stuck and what would free it.

use diagnosis::{Remedy, Stall};
use raft::{ServerId, Term};
use text::{Texts, key};

use crate::format::servers;

/// Returns the sentence for a stall under the leader of `term`.
pub(super) fn stall_text(texts: &Texts, leader: ServerId, term: Term, stall: Stall) -> String {
    let (key, other, index) = match stall {
        Stall::Read => (key!("narration-stall-read"), None, None),
        Stall::EarlierTerm(index) => (key!("narration-stall-earlier-term"), None, Some(index)),
        Stall::AtOldLeader(id) => (key!("narration-stall-old-leader"), Some(id), None),
        Stall::AtPaused(id) => (key!("narration-stall-paused"), Some(id), None),
        Stall::AtFollower(id) => (key!("narration-stall-follower"), Some(id), None),
        Stall::Joining(id) => (key!("narration-stall-joining"), Some(id), None),
        Stall::Transfer(id) => (key!("narration-stall-transfer"), Some(id), None),
        Stall::Abandoned(id) => (key!("narration-stall-abandoned"), Some(id), None),
        Stall::Leftover(id, index) => (key!("narration-stall-leftover"), Some(id), Some(index)),
    };
    let mut args = vec![("server", leader.into()), ("term", term.into())];
    args.extend(other.map(|id| ("other", id.into())));
    args.extend(index.map(|index| ("index", index.into())));
    texts.with(key, &args)
}

/// Returns the sentence that asks the user to apply a remedy.
pub(super) fn remedy_text(texts: &Texts, remedy: Remedy) -> String {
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
