//! The sentences about the state of a cluster's leadership.

use cluster::{Cluster, Envelope, Node};
use diagnosis::{
    Count, Isolation, Obstacle, Outlook, ShortTimeout, SlowHeartbeat, SplitVote, Stall,
    narrow_timeout, received_votes, support,
};
use raft::{BreakableRule, Message, RoleKind, Server, ServerSet};
use text::{Arg, Texts, key};

use super::stall::stall_text;
use crate::format::{join_sentences, ms, servers};
use crate::protocol::timing::range;

/// Returns the sentence for an outlook.
pub(super) fn outlook_text(texts: &Texts, cluster: &Cluster, outlook: &Outlook) -> String {
    let sets =
        || vec![("set", if cluster.configuration().is_joint() { "both" } else { "only" }.into())];
    let (key, mut args, count) = match *outlook {
        // A second leader is more important than an entry that waits for the next write.
        Outlook::Leads { leader, term, stall: Some(stall), stale, .. }
            if stale.is_none() || !matches!(stall, Stall::EarlierTerm(..)) =>
        {
            return stall_text(texts, leader, term, stall);
        }
        Outlook::Leads { leader, term, count, replicating, stale, .. } => {
            let mut args = vec![("server", leader.into()), ("term", term.into())];
            let key = if let Some((other, old)) = stale {
                args.extend([("other", other.into()), ("old", old.into())]);
                key!("narration-two-leaders")
            } else if let Some(index) = replicating {
                args.push(("index", index.into()));
                key!("narration-replicating")
            } else if count.have < count.all || !cluster.network().is_whole() {
                key!("narration-leads-some")
            } else if cluster.members().len() == 1 {
                key!("narration-leads-alone")
            } else {
                key!("narration-leads")
            };
            (key, args, Some(count))
        }
        Outlook::CutOff(id, isolation, obstacle) => {
            let key = match (isolation, obstacle) {
                (Isolation::Reading, _) => key!("narration-cut-off-read"),
                (Isolation::Unanswered, _) => key!("narration-unanswered"),
                (Isolation::Unheard, None) => key!("narration-cut-off"),
                (Isolation::Unheard, Some(_)) => key!("narration-all-cut-off"),
            };
            let count = cluster.node(id).and_then(Node::up).map(|leader| support(cluster, leader));
            (key, vec![("server", id.into())], count)
        }
        Outlook::Outdated(id, term) => {
            (key!("narration-outdated"), vec![("server", id.into()), ("term", term.into())], None)
        }
        Outlook::Election(candidates, role, count) => {
            let key = match role {
                RoleKind::PreCandidate => key!("narration-pre-vote"),
                _ => key!("narration-election"),
            };
            let names = ("servers", servers(texts, candidates).into());
            (key, vec![names, ("count", candidates.len().into())], Some(count))
        }
        Outlook::SplitVote(ref split) => return split_vote_text(texts, cluster, split, None),
        Outlook::Paused(id) => (key!("narration-paused"), vec![("server", id.into())], None),
        Outlook::TimingOut(timing) => return short_timeout_text(texts, timing),
        Outlook::SlowHeartbeat(timing) => return slow_heartbeat_text(texts, timing),
        Outlook::TotalLoss => (key!("narration-stall-loss"), Vec::new(), None),
        Outlook::NoLeader => (key!("narration-no-leader"), Vec::new(), None),
        Outlook::Blocked(Obstacle::TooFewUp(count)) => {
            (key!("narration-too-few-up"), Vec::new(), Some(count))
        }
        Outlook::Blocked(Obstacle::Partition) => (key!("narration-no-side"), sets(), None),
        Outlook::Blocked(Obstacle::CutLinks) => (key!("narration-cut-links"), sets(), None),
        Outlook::Blocked(Obstacle::NoEligibleCandidate) => {
            (key!("narration-no-candidate"), Vec::new(), None)
        }
    };
    args.extend(count.into_iter().flat_map(count_args));
    let text = texts.with(key, &args);
    match outlook {
        Outlook::Leads { count, replicating: None, stale: None, .. } if count.have < count.all => {
            join_sentences(texts, text, texts.get(key!("narration-keeps-retrying")))
        }
        _ => text,
    }
}

fn short_timeout_text(texts: &Texts, timing: ShortTimeout) -> String {
    let args =
        [("trip", range(texts, timing.round_trip)), ("timeout", range(texts, timing.timeout))];
    texts.with(key!("narration-short-timeout"), &args)
}

fn slow_heartbeat_text(texts: &Texts, timing: SlowHeartbeat) -> String {
    let key = match timing.deposes_every_leader {
        true => key!("timing-no-leader-lasts"),
        false => key!("timing-slow-heartbeat"),
    };
    let args =
        [("interval", ms(texts, timing.interval)), ("timeout", range(texts, timing.timeout))];
    texts.with(key, &args)
}

/// Returns the verdict on a split vote. Its tally is the one on the candidates' cards. `last` is
/// the message that completed the tally.
pub(super) fn split_vote_text(
    texts: &Texts,
    cluster: &Cluster,
    split: &SplitVote,
    last: Option<&Envelope>,
) -> String {
    let candidates = split.candidates.iter().filter_map(|id| cluster.node(id).and_then(Node::up));
    let voters =
        |rival: &Server| received_votes(rival).intersection(rival.configuration().voters());
    let mut votes: Vec<usize> = candidates.map(|rival| voters(rival).len()).collect();
    cluster::sort_by_key(&mut votes, |count| std::cmp::Reverse(*count));
    let tally: Vec<String> = votes.iter().map(ToString::to_string).collect();
    let (mut reply, mut candidate, mut voter) = ("none", String::new(), String::new());
    if let Some(Envelope { from, to, message: Message::RequestVoteReply(answer), .. }) = last {
        reply = if answer.granted { "vote" } else { "denial" };
        (candidate, voter) = (to.to_string(), from.to_string());
    }
    let (cause, missing) = match (split.held.is_empty(), split.unreachable.is_empty()) {
        (false, _) => ("held", split.held),
        (true, false) => ("unreachable", split.unreachable),
        (true, true) => ("rivals", ServerSet::default()),
    };
    let narrow = narrow_timeout(cluster);
    let timeouts = match narrow {
        _ if cluster.settings().raft.broken.contains(BreakableRule::RandomTimeouts) => "fixed",
        Some(_) => "narrow",
        None => "random",
    };
    let mut args = vec![
        ("tally", tally.join("–").into()),
        ("reply", reply.into()),
        ("server", candidate.into()),
        ("voter", voter.into()),
        ("cause", cause.into()),
        ("servers", servers(texts, missing).into()),
        ("timeouts", timeouts.into()),
        ("timeout", range(texts, narrow.unwrap_or_default())),
    ];
    args.extend(count_args(split.count));
    texts.with(key!("narration-split-vote"), &args)
}

/// Returns the text arguments for progress toward a majority.
pub(super) fn count_args(count: Count) -> [(&'static str, Arg); 4] {
    [
        ("set", count.set.name().into()),
        ("have", count.have.into()),
        ("needed", count.needed.into()),
        ("members", count.all.into()),
    ]
}
