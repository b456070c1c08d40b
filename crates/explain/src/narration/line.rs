//! Builds the narration line, which is the text under the drawing of the cluster. It describes
//! either one simulation step (a [`Moment`]) or the state of the whole cluster.

use cluster::history::Moment;
use cluster::{Cluster, EventKind, Node, ServerEvent};
use raft::{Effect, Rule, Server, ServerId};
use text::{Arg, Key, Texts, key};

use super::milestone::Milestone;
use super::situation::{SplitVote, reaches_majority, servers_where, split_vote};
use crate::errors::commands::violation;
use crate::explanation::Explanation;
use crate::format::{capitalized, join_sentences, server_or_nobody, servers};
use crate::protocol::step::explain_step_with_state;

/// The contents of the narration line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Narration {
    /// The first part of the line, which says what happened. It includes its closing punctuation.
    pub headline: String,
    /// The rest of the line, which gives the reason or the consequence. It may be empty.
    pub reason: String,
    /// The milestone that the line reports.
    pub milestone: Option<Milestone>,
}

impl Narration {
    fn new(line: &Explanation, milestone: Option<Milestone>) -> Self {
        let (headline, reason) = line.headline_and_reason();
        Self { headline, reason, milestone }
    }
}

/// Narrates one step. `after` is the cluster's state just after the step.
#[must_use]
pub fn narrate_step(texts: &Texts, moment: &Moment, after: &Cluster) -> Narration {
    let milestone = Milestone::of(moment, after);
    let text =
        match milestone {
            Some(Milestone::Violation) => return narrate_state(texts, after),
            Some(Milestone::LeaderDown) => moment.before.leader().map(|leader| {
                texts.with(key!("narration-leader-down"), &[("server", leader.into())])
            }),
            Some(Milestone::SplitVote) => split_vote(after)
                .map(|split| split_vote_text(texts, after, &split, last_voter(moment))),
            _ => None,
        };
    if let Some(text) = text {
        return Narration::new(&Explanation::new(text), milestone);
    }
    let lines = explain_step_with_state(texts, &moment.before, &moment.events);
    match main_explanation(&lines, milestone) {
        Some(line)
            if milestone.is_none()
                && let Some(split) = split_vote(after) =>
        {
            during_split_vote(texts, after, &split, line)
        }
        Some(line) => Narration::new(line, milestone),
        None => narrate_state(texts, after),
    }
}

/// Narrates a step during a split vote. The split vote becomes the headline.
fn during_split_vote(
    texts: &Texts,
    after: &Cluster,
    split: &SplitVote,
    step: &Explanation,
) -> Narration {
    let (headline, outlook) =
        Explanation::new(split_vote_text(texts, after, split, None)).headline_and_reason();
    let step = step.headline_and_reason().0;
    let step =
        match step.strip_suffix(':').zip(Some('.')).or(step.strip_suffix('：').zip(Some('。'))) {
            Some((text, period)) => format!("{text}{period}"),
            None => step,
        };
    Narration {
        headline,
        reason: join_sentences(texts, step, capitalized(&outlook)),
        milestone: None,
    }
}

/// Chooses the explanation that reports the step's milestone. If there is none, chooses the most
/// important explanation.
fn main_explanation(lines: &[Explanation], milestone: Option<Milestone>) -> Option<&Explanation> {
    let rules: &[Rule] = match milestone {
        Some(Milestone::Elected) => &[Rule::CountVotes],
        Some(Milestone::Committed) => &[Rule::AdvanceCommitIndex],
        Some(Milestone::CommitHeldBack) => &[Rule::CurrentTermOnly],
        Some(Milestone::Overwritten) => &[Rule::TruncateConflict],
        Some(Milestone::Timeout) => &[Rule::TimeoutNow],
        Some(Milestone::Deposed) => &[Rule::LeaveCluster, Rule::NewerTerm, Rule::RecognizeLeader],
        Some(_) => return lines.first(),
        None => &[Rule::ClientRequest],
    };
    // Prefer explanations that are about a server. The others can be off topic: for example, the
    // remark that a forced split vote has ended is about the previous term.
    let server_lines = || lines.iter().filter(|line| line.server.is_some());
    (server_lines().find(|line| line.rule.is_some_and(|rule| rules.contains(&rule))))
        .or_else(|| server_lines().find(|line| !line.violated_rules.is_empty()))
        .or_else(|| server_lines().find(|line| line.is_notable && line.rule.is_some()))
        .or(lines.first())
}

/// Returns the server that granted its vote to another server in this step.
fn last_voter(moment: &Moment) -> Option<ServerId> {
    moment.events.iter().find_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Acted(voter, acted)) => {
            matches!(acted.effect, Effect::Voted { candidate } if candidate != *voter)
                .then_some(*voter)
        }
        _ => None,
    })
}

/// Summarizes the cluster's state. The summary is shown when there is no notable step to narrate.
#[must_use]
pub fn narrate_state(texts: &Texts, cluster: &Cluster) -> Narration {
    let (text, milestone) = if let Some(found) = cluster.violation() {
        let args = [("violation", violation(texts, found).into())];
        (texts.with(key!("tell-violated"), &args), Some(Milestone::Violation))
    } else if let Some(split) = split_vote(cluster) {
        (split_vote_text(texts, cluster, &split, None), Some(Milestone::SplitVote))
    } else {
        (leadership_text(texts, cluster), None)
    };
    Narration::new(&Explanation::new(text), milestone)
}

fn split_vote_text(
    texts: &Texts,
    cluster: &Cluster,
    split: &SplitVote,
    voter: Option<ServerId>,
) -> String {
    let tally: Vec<String> = split.votes.iter().map(ToString::to_string).collect();
    let [needed, members] = majority_args(cluster);
    let (tally, term) = (("tally", tally.join("–").into()), ("term", split.term.into()));
    let args = [tally, term, ("voter", server_or_nobody(voter)), needed, members];
    texts.with(key!("narration-split-vote"), &args)
}

/// Returns two placeholder values: `needed` is the number of votes needed to win, and `members` is
/// the number of voters. During joint consensus a candidate needs two separate majorities, so we
/// set `needed` to 0.
fn majority_args(cluster: &Cluster) -> [(&'static str, Arg); 2] {
    let members = cluster.configuration();
    let needed = match &members.tallies(members.voters(), cluster.settings().raft.broken)[..] {
        [tally] => tally.needed,
        _ => 0,
    };
    [("needed", needed.into()), ("members", members.voters().len().into())]
}

fn leadership_text(texts: &Texts, cluster: &Cluster) -> String {
    let can_win = |node: &Node| reaches_majority(cluster, node);
    let leaders: Vec<&Server> = cluster.leaders().collect();
    let leader_term = leaders.first().map(|leader| leader.current_term());
    let candidates = servers_where(cluster, |node| {
        let is_campaigning = node.up().is_some_and(|it| it.role().as_campaigning().is_some());
        is_campaigning && can_win(node) && Some(node.persistent().current_term) > leader_term
    });
    if !candidates.is_empty() {
        let [needed, members] = majority_args(cluster);
        let names = ("servers", servers(texts, candidates).into());
        let args = [names, ("count", candidates.len().into()), needed, members];
        return texts.with(key!("narration-election"), &args);
    }
    let Some(leader) = leaders.first() else {
        return texts.get(match cluster.nodes().iter().any(can_win) {
            true => key!("narration-no-leader"),
            false => key!("narration-no-majority"),
        });
    };
    let stale = leaders.iter().find(|other| other.current_term() < leader.current_term());
    let has_majority = cluster.node(leader.id()).is_some_and(can_win);
    let mut args = vec![
        ("server", leader.id().into()),
        ("term", leader.current_term().into()),
        ("index", leader.persistent().log.last_index().into()),
    ];
    if let Some(stale) = stale {
        args.extend([("other", stale.id().into()), ("old", stale.current_term().into())]);
    }
    texts.with(leader_key(leader, has_majority, stale.is_some()), &args)
}

fn leader_key(leader: &Server, has_majority: bool, has_rival: bool) -> Key {
    let last = leader.persistent().log.last();
    if !has_majority {
        key!("narration-cut-off")
    } else if has_rival {
        key!("narration-two-leaders")
    } else if last.term == leader.current_term() && last.index > leader.volatile().commit_index {
        key!("narration-replicating")
    } else if leader.peers().is_empty() {
        key!("narration-leads-alone")
    } else {
        key!("narration-leads")
    }
}
