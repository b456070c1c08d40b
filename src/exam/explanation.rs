//! Explanations of the exam's answers.

use exam::{Election, ExamQuestion, ImpossibleLogs, Justification, Task};
use text::key;

use super::answers::server_list;
use crate::ui::shared::Shared;

/// Returns the reasons for the correct answer, as sentences.
pub(super) fn reasons(shared: &Shared, task: &Task) -> Vec<String> {
    let figure = task
        .figure
        .map(|figure| shared.texts.with(key!("exam-figure"), &[("figure", figure.into())]));
    proof(shared, task).into_iter().chain(figure).collect()
}

fn proof(shared: &Shared, task: &Task) -> Vec<String> {
    let texts = &shared.texts;
    let servers = task.logs.len();
    match &task.justification {
        Justification::Reachable(elections) => {
            elections.iter().map(|election| describe_term(shared, election)).collect()
        }
        Justification::Forbidden(ImpossibleLogs::Log(server)) => {
            vec![texts.with(key!("exam-why-log"), &[("server", (*server).into())])]
        }
        Justification::Forbidden(ImpossibleLogs::Cluster(claim)) => {
            let reason = explain::sentence(texts, &(*claim).into());
            vec![texts.with(key!("exam-why-claim"), &[("why", reason.into())])]
        }
        Justification::Elections(elections) => {
            elections.iter().map(|election| describe_candidacy(shared, election, servers)).collect()
        }
        Justification::Winners(winners, lacks_next) => {
            let can_win = [("servers", server_list(*winners).into())];
            let mut reasons = vec![texts.with(key!("exam-why-winners"), &can_win)];
            if let Some((server, (entry, holders))) = lacks_next.zip(task.first_unsafe_entry()) {
                let args = [
                    ("index", entry.index.into()),
                    ("term", entry.term.into()),
                    ("holders", server_list(holders).into()),
                    ("server", server.into()),
                ];
                reasons.push(texts.with(key!("exam-why-lacks"), &args));
                let is_on_majority = holders.len() > servers / 2;
                reasons.extend(is_on_majority.then(|| texts.get(key!("exam-why-majority"))));
            }
            reasons
        }
        Justification::Known(copies) => {
            let counted = [("copies", (*copies).into()), ("majority", (servers / 2 + 1).into())];
            let is_reelected =
                matches!(task.question, ExamQuestion::IsAnswered(it) if it.reelected);
            let key = if is_reelected { key!("exam-why-again") } else { key!("exam-why-known") };
            vec![texts.with(key, &counted)]
        }
    }
}

/// Describes the leader of a term and the servers that voted for it.
fn describe_term(shared: &Shared, election: &Election) -> String {
    let args = [
        ("term", election.term.into()),
        ("server", election.leader.into()),
        ("votes", server_list(election.votes).into()),
    ];
    shared.texts.with(key!("exam-why-led"), &args)
}

/// Describes whether the candidate in `election` wins or loses, and why.
fn describe_candidacy(shared: &Shared, election: &Election, servers: usize) -> String {
    let args = [
        ("server", election.leader.into()),
        ("votes", server_list(election.votes.without(election.leader)).into()),
        ("count", election.votes.len().into()),
        ("servers", servers.into()),
    ];
    let wins = election.is_won(servers);
    shared.texts.with(if wins { key!("exam-why-wins") } else { key!("exam-why-loses") }, &args)
}
