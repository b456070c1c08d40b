//! Words the answer to the question whether a log entry can be lost.

use diagnosis::{Commitment, Durability, Prospect};
use raft::ServerSet;
use text::{Arg, Key, Texts, key};

use super::line::Narration;
use super::outlook::count_args;
use crate::format::{payload, servers};
use crate::inspection::condition::Condition;
use crate::inspection::report::{Check, Inspection, Verdict};

/// Returns the verdict on an entry, followed by its reason.
#[must_use]
pub fn narrate_entry(texts: &Texts, claim: &Durability) -> Narration {
    let mut args = args(claim);
    let is_committed = matches!(claim.commitment, Commitment::Committed(_));
    let key = match claim.prospect {
        Prospect::Safe if is_committed => key!("entry-safe"),
        Prospect::Safe => key!("entry-safe-uncommitted"),
        Prospect::Lost(index) => {
            args.push(("conflict", index.into()));
            key!("entry-lost")
        }
        Prospect::Overruled { leader, conflicts } => {
            args.push(("server", leader.into()));
            if conflicts { key!("entry-leader-conflicts") } else { key!("entry-leader-lacks") }
        }
        Prospect::Outvoted { rival, voters, is_blocked } => {
            args.extend([
                ("server", rival.into()),
                ("servers", servers(texts, voters).into()),
                ("count", voters.len().into()),
                ("when", if is_blocked { "later" } else { "now" }.into()),
            ]);
            key!("entry-outvoted")
        }
        Prospect::Unwritten => key!("entry-unwritten"),
        Prospect::Unprotected | Prospect::Unproven if is_committed => {
            key!("entry-committed-unprotected")
        }
        Prospect::Unprotected => key!("entry-unprotected"),
        Prospect::Unproven if claim.count.is_majority() => key!("entry-unproven"),
        Prospect::Unproven => key!("entry-too-few"),
    };
    Narration::new(texts.with(key, &args), None)
}

/// Returns the facts behind the verdict: who stores the entry, who knows that it is committed, and who
/// could replace it.
#[must_use]
pub fn inspect_entry(texts: &Texts, claim: &Durability) -> Inspection {
    let check = |condition, (key, verdict): (Key, Verdict), named: ServerSet| Check {
        condition,
        finding: texts.with(key, &[("count", named.len().into())]),
        values: servers(texts, named),
        verdict,
        // Each of the checks is part of the answer.
        is_deciding: true,
    };
    let stored = match claim.count.is_majority() {
        true => (key!("entry-on-majority"), Verdict::Passed),
        false => (key!("entry-on-minority"), Verdict::Failed),
    };
    let (committed, known_by) = match claim.commitment {
        Commitment::Committed(servers) => ((key!("entry-committed"), Verdict::Passed), servers),
        _ => ((key!("entry-uncommitted"), Verdict::Unmet), ServerSet::default()),
    };
    let (prospect, rival) = match claim.prospect {
        Prospect::Safe => ((key!("entry-no-rival"), Verdict::Passed), None),
        Prospect::Lost(_) => ((key!("entry-conflict"), Verdict::Failed), None),
        Prospect::Overruled { leader, .. } => {
            ((key!("entry-leader"), Verdict::Failed), Some(leader))
        }
        Prospect::Outvoted { rival, .. } => ((key!("entry-rival"), Verdict::Failed), Some(rival)),
        Prospect::Unwritten | Prospect::Unprotected | Prospect::Unproven => {
            ((key!("entry-no-guarantee"), Verdict::Failed), None)
        }
    };
    let next = match (claim.prospect, claim.commitment) {
        (Prospect::Lost(_), _) | (_, Commitment::Committed(_)) => None,
        (_, Commitment::TooFewCopies) => Some(key!("entry-needs-replicas")),
        (_, Commitment::Unacknowledged) => Some(key!("entry-needs-replies")),
        (_, Commitment::NoLeader) => Some(key!("entry-needs-newer")),
    };
    Inspection {
        title: texts.with(key!("entry-title"), &args(claim)),
        section: "§5.4",
        checks: vec![
            check(Condition::Replicated, stored, claim.holders),
            check(Condition::LeaderCommit, committed, known_by),
            check(Condition::UpToDate, prospect, rival.into_iter().collect()),
        ],
        result: next.map_or_default(|key| texts.get(key)),
        ..Inspection::default()
    }
}

fn args(claim: &Durability) -> Vec<(&'static str, Arg)> {
    let mut args = vec![
        ("value", payload(&claim.payload).into()),
        ("index", claim.entry.index.into()),
        ("term", claim.entry.term.into()),
    ];
    args.extend(count_args(claim.count));
    args
}
