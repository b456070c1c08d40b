//! An exam question with its answer and justification.

use std::collections::BTreeSet;

use raft::{EntryId, Index, ServerId, ServerSet, Term};

use super::judge::{ImpossibleLogs, check_logs, most_replicated, next_elections, safe_up_to};
use crate::scenario::leaders::LeaderTerms;
use crate::scenario::replication::Copies;
use crate::scenario::simulation::{Election, LAST_PART, Simulation};

/// The kind of question that is asked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExamQuestion {
    /// Can these logs occur?
    CanOccur,
    /// Which servers can win the next election, assuming that the logs stay as they are?
    CanWin,
    /// Up to which index are the entries safe from being overwritten by a future leader?
    IsSafe,
    /// Has the client been told that its command succeeded?
    IsAnswered(Copies),
}

/// An answer, right or wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExamAnswer {
    /// Yes or no.
    Is(bool),
    /// Exactly these servers.
    Servers(ServerSet),
    /// The entries up to this index, or none if it is 0.
    UpTo(Index),
}

/// The justification for an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Justification {
    /// The logs result from this sequence of elections.
    Reachable(Vec<Election>),
    /// The logs cannot occur.
    Forbidden(ImpossibleLogs),
    /// For each server, the election result that it would get if it became the next candidate.
    Elections(Vec<Election>),
    /// The servers that can win the next election. The second field names one of them that lacks
    /// [`Task::first_unsafe_entry`], if there is such a server.
    Winners(ServerSet, Option<ServerId>),
    /// The number of copies of the entry that the leader knows about, including its own.
    Known(usize),
}

/// A question about the logs of a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Task {
    /// The question asked.
    pub question: ExamQuestion,
    /// The number of the figure in the paper that shows these logs, if any. Show it only with the
    /// answer, because it gives away that the logs can occur.
    pub figure: Option<&'static str>,
    /// The current term, which is the same on all servers.
    pub term: Term,
    /// The terms of the entries in each server's log.
    pub logs: Vec<Vec<Term>>,
    /// The correct answer.
    pub answer: ExamAnswer,
    /// The justification for the answer.
    pub justification: Justification,
    /// A script that produces these logs, or `None` if they cannot occur.
    pub script: Option<String>,
}

impl Task {
    /// Returns the answers to choose from.
    #[must_use]
    pub fn choices(&self) -> Vec<ExamAnswer> {
        match self.answer {
            ExamAnswer::Is(_) => vec![ExamAnswer::Is(true), ExamAnswer::Is(false)],
            ExamAnswer::UpTo(_) => {
                let max_len = self.logs.iter().map(Vec::len).max().unwrap_or(0) as Index;
                (0..=max_len).map(ExamAnswer::UpTo).collect()
            }
            ExamAnswer::Servers(_) => {
                let singleton = |server| ExamAnswer::Servers(ServerSet::default().with(server));
                ServerSet::first(self.logs.len()).iter().map(singleton).collect()
            }
        }
    }

    /// Returns whether the learner may select several choices. Such a question always has at least
    /// one correct choice.
    #[must_use]
    pub fn is_multiple_choice(&self) -> bool {
        matches!(self.answer, ExamAnswer::Servers(_))
    }

    /// Returns the indexes of the correct choices in [`Task::choices`].
    #[must_use]
    pub fn correct_choices(&self) -> BTreeSet<u8> {
        let is_correct = |choice| match (choice, self.answer) {
            (ExamAnswer::Servers(one), ExamAnswer::Servers(all)) => one.difference(all).is_empty(),
            (choice, answer) => choice == answer,
        };
        let choices = (0..).zip(self.choices());
        choices.filter(|(_, choice)| is_correct(*choice)).map(|(nth, _)| nth).collect()
    }

    /// Returns the first unsafe entry in an [`ExamQuestion::IsSafe`] question, together with the
    /// servers that have it. If the logs have different entries at the first unsafe index, this
    /// picks the one with the most copies. Returns `None` if every entry is safe.
    #[must_use]
    pub fn first_unsafe_entry(&self) -> Option<(EntryId, ServerSet)> {
        let ExamAnswer::UpTo(safe) = self.answer else { return None };
        most_replicated(&self.logs, safe + 1)
    }

    /// Splits the script in two: the earlier history, and the last part, which is replayed for the
    /// learner. If the question is about a client request, the last part starts at that request.
    /// Otherwise it starts with the election for the last term in which a log changed.
    #[must_use]
    pub fn split_script(&self) -> Option<(&str, &str)> {
        self.script.as_ref()?.split_once(LAST_PART)
    }

    /// Builds a question about the logs that result from `leader_terms`. Returns `None` if one of the
    /// leaders cannot be elected or if `is_suitable` rejects the logs.
    pub(super) fn from_leader_terms(
        question: ExamQuestion,
        servers: usize,
        leader_terms: &LeaderTerms,
        is_suitable: fn(&[Vec<Term>]) -> bool,
    ) -> Option<Self> {
        let mut simulation = Simulation::new(servers).ok()?;
        let past_elections = simulation.play(leader_terms).ok()?;
        if past_elections.iter().any(|election| !election.is_won(servers))
            || !is_suitable(&simulation.logs())
        {
            return None;
        }
        if question == ExamQuestion::CanOccur {
            let (answer, justification) =
                (ExamAnswer::Is(true), Justification::Reachable(past_elections));
            return Some(Self::from_simulation(question, simulation, answer, justification));
        }
        let elections = next_elections(&simulation).ok()?;
        let won = elections.iter().filter(|election| election.is_won(servers));
        let winners = won.map(|election| election.leader).collect();
        let (safe, lacks_next) = safe_up_to(&simulation.logs(), winners);
        let (answer, justification) = match question {
            ExamQuestion::CanWin => {
                (ExamAnswer::Servers(winners), Justification::Elections(elections))
            }
            _ => (ExamAnswer::UpTo(safe), Justification::Winners(winners, lacks_next)),
        };
        Some(Self::from_simulation(question, simulation, answer, justification))
    }

    /// Builds a question that asks whether the client got a reply.
    pub(super) fn from_replication(copies: Copies) -> Option<Self> {
        let mut simulation = Simulation::new(copies.servers).ok()?;
        let is_answered = copies.play(&mut simulation).ok()?;
        let justification = Justification::Known(copies.confirmed + 1);
        Some(Self::from_simulation(
            ExamQuestion::IsAnswered(copies),
            simulation,
            ExamAnswer::Is(is_answered),
            justification,
        ))
    }

    fn from_simulation(
        question: ExamQuestion,
        simulation: Simulation,
        answer: ExamAnswer,
        justification: Justification,
    ) -> Self {
        let (term, logs) = (simulation.term(), simulation.logs());
        let script = Some(simulation.into_script());
        Self { question, figure: None, term, logs, answer, justification, script }
    }

    /// Builds a question that asks whether these logs can occur when all servers are in `term`.
    /// Returns `None` unless we can prove that the logs are impossible.
    pub(super) fn impossible(term: Term, logs: Vec<Vec<Term>>) -> Option<Self> {
        let justification = Justification::Forbidden(check_logs(term, &logs)?);
        let (question, answer) = (ExamQuestion::CanOccur, ExamAnswer::Is(false));
        Some(Self { question, figure: None, term, logs, answer, justification, script: None })
    }
}
