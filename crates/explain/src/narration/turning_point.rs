//! The sentences about turning points.

use cluster::Cluster;
use diagnosis::TurningPoint;
use raft::{Payload, RoleKind, ServerSet};
use text::{Arg, Texts, key};

use super::outlook::split_vote_text;
use crate::errors::commands::violation;
use crate::format::{payloads, servers};

/// The space for a list of values, in characters. The line may hold two lists and another sentence.
const MAX_VALUE_CHARS: usize = 20;

/// Returns the sentence for a turning point in `cluster`.
pub(super) fn turning_point_text(texts: &Texts, cluster: &Cluster, point: &TurningPoint) -> String {
    let values = |all: &[Payload]| Arg::from(payloads(all, MAX_VALUE_CHARS));
    let names =
        |set: ServerSet| vec![("servers", servers(texts, set).into()), ("count", set.len().into())];
    let (key, args) = match point {
        TurningPoint::TimedOut(set, role, term) => {
            let (key, term) = match role {
                RoleKind::PreCandidate => (key!("narration-pre-votes"), term + 1),
                _ => (key!("narration-timeouts"), *term),
            };
            (key, [names(*set), vec![("term", term.into())]].concat())
        }
        TurningPoint::Elected(id, term) => {
            (key!("narration-elected"), vec![("server", (*id).into()), ("term", (*term).into())])
        }
        TurningPoint::SteppedDown(id, Some(term), Some(vote)) => (
            key!("narration-steps-down-votes"),
            vec![("server", (*id).into()), ("term", (*term).into()), ("candidate", (*vote).into())],
        ),
        TurningPoint::SteppedDown(id, term, _) => (
            key!("narration-steps-down"),
            vec![("server", (*id).into()), ("term", term.unwrap_or(0).into())],
        ),
        TurningPoint::SplitVote(split) => return split_vote_text(texts, cluster, split, None),
        TurningPoint::Committed(id, index, applied) => {
            let place = [("server", (*id).into()), ("index", (*index).into())];
            let applied = [("values", values(applied)), ("applied", applied.len().into())];
            (key!("narration-commits"), [place, applied].concat())
        }
        TurningPoint::CommittedEverywhere(_, applied) => (
            key!("narration-committed-everywhere"),
            vec![("count", cluster.nodes().len().into()), ("values", values(applied))],
        ),
        TurningPoint::CommitHeldBack(id, index) => (
            key!("narration-holds-back"),
            vec![("server", (*id).into()), ("index", (*index).into())],
        ),
        TurningPoint::Overwritten { servers, index, old, new, was_committed } => {
            let committed = ("committed", if *was_committed { "yes" } else { "no" }.into());
            let change = vec![
                ("index", (*index).into()),
                ("old", values(old)),
                ("new", values(new)),
                committed,
            ];
            (key!("narration-overwrites"), [names(*servers), change].concat())
        }
        TurningPoint::Violation => {
            let found = cluster.violation().map(|found| violation(texts, found));
            (key!("event-violated"), vec![("violation", found.unwrap_or_default().into())])
        }
    };
    texts.with(key, &args)
}
