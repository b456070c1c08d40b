//! A question, its answer, and why.

use std::collections::BTreeSet;

use raft::{Index, ServerId, ServerSet, Term};

use super::copies::Copies;
use super::judge::{Forbidden, next_elections, reason_against, safe_up_to};
use super::reigns::Reigns;
use super::stage::{Election, Stage};

/// The kind of an exam question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExamQuestion {
    /// Can these logs arise?
    CanArise,
    /// Which servers can win the next election, if nobody writes anything before?
    CanWin,
    /// Up to which entry can nothing be taken away any more, whoever leads next?
    IsSafe,
    /// Has the client been told that its command is done?
    IsAnswered(Copies),
}

/// An answer, right or wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExamAnswer {
    /// Yes or no.
    Is(bool),
    /// These servers and no others.
    Servers(ServerSet),
    /// Up to this index; 0 if there is nothing of the kind.
    UpTo(Index),
}

/// Why the answer is right.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Why {
    /// The logs came about when these led, one after the other.
    Arose(Vec<Election>),
    /// The logs can't come about.
    Forbidden(Forbidden),
    /// For each server, the result of the election if it campaigns next.
    Elections(Vec<Election>),
    /// These can win; and one of them lacks the next entry, if there is one.
    Winners(ServerSet, Option<ServerId>),
    /// So many servers have the entry as far as the leader knows, itself included.
    Known(usize),
}

/// A question about a table of logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Task {
    /// The question asked.
    pub question: ExamQuestion,
    /// The figure of the paper that shows the table, if one does.
    pub figure: Option<&'static str>,
    /// The term in which all servers are.
    pub term: Term,
    /// The terms of the entries, log by log.
    pub logs: Vec<Vec<Term>>,
    /// The right answer.
    pub answer: ExamAnswer,
    /// Why it is right.
    pub why: Why,
    /// How the table comes about, to be played; none if it can't.
    pub script: Option<String>,
}

impl Task {
    /// The answers to choose from.
    #[must_use]
    pub fn choices(&self) -> Vec<ExamAnswer> {
        match self.answer {
            ExamAnswer::Is(_) => vec![ExamAnswer::Is(true), ExamAnswer::Is(false)],
            ExamAnswer::UpTo(_) => {
                let longest = self.logs.iter().map(Vec::len).max().unwrap_or(0) as Index;
                (0..=longest).map(ExamAnswer::UpTo).collect()
            }
            ExamAnswer::Servers(_) => {
                let alone = |server| ExamAnswer::Servers(ServerSet::default().with(server));
                ServerSet::first(self.logs.len()).iter().map(alone).collect()
            }
        }
    }

    /// Whether any number of choices is an answer, and none is one, too.
    #[must_use]
    pub fn takes_several(&self) -> bool {
        matches!(self.answer, ExamAnswer::Servers(_))
    }

    /// The choices that are the right answer, by their places among [`Task::choices`].
    #[must_use]
    pub fn right_choices(&self) -> BTreeSet<u8> {
        let is_right = |choice| match (choice, self.answer) {
            (ExamAnswer::Servers(one), ExamAnswer::Servers(all)) => one.difference(all).is_empty(),
            (choice, answer) => choice == answer,
        };
        let choices = (0..).zip(self.choices());
        choices.filter(|(_, choice)| is_right(*choice)).map(|(nth, _)| nth).collect()
    }

    /// A question about what reigns lead to; `None` if one of its leaders can't be elected.
    pub(super) fn about(question: ExamQuestion, servers: usize, reigns: &Reigns) -> Option<Self> {
        let mut stage = Stage::new(servers).ok()?;
        let past = stage.play(reigns).ok()?;
        if past.iter().any(|election| !election.is_won(servers)) {
            return None;
        }
        let elections = next_elections(&stage).ok()?;
        let won = elections.iter().filter(|election| election.is_won(servers));
        let winners = won.map(|election| election.leader).collect();
        let (safe, lacks_next) = safe_up_to(&stage.logs(), winners);
        let (answer, why) = match question {
            ExamQuestion::CanWin => (ExamAnswer::Servers(winners), Why::Elections(elections)),
            ExamQuestion::IsSafe => (ExamAnswer::UpTo(safe), Why::Winners(winners, lacks_next)),
            _ => (ExamAnswer::Is(true), Why::Arose(past)),
        };
        Some(Self::answered(question, stage, answer, why))
    }

    /// The question whether a client has its answer.
    pub(super) fn about_copies(copies: Copies) -> Option<Self> {
        let mut stage = Stage::new(copies.servers).ok()?;
        let is_answered = copies.play(&mut stage).ok()?;
        let why = Why::Known(copies.confirmed + 1);
        Some(Self::answered(
            ExamQuestion::IsAnswered(copies),
            stage,
            ExamAnswer::Is(is_answered),
            why,
        ))
    }

    fn answered(question: ExamQuestion, stage: Stage, answer: ExamAnswer, why: Why) -> Self {
        let (term, logs) = (stage.term(), stage.logs());
        let script = Some(stage.into_script());
        Self { question, figure: None, term, logs, answer, why, script }
    }

    /// The question whether these logs can arise while all servers are in this term, if it is certain that
    /// they can't.
    pub(super) fn impossible(term: Term, logs: Vec<Vec<Term>>) -> Option<Self> {
        let why = Why::Forbidden(reason_against(term, &logs)?);
        let (question, answer) = (ExamQuestion::CanArise, ExamAnswer::Is(false));
        Some(Self { question, figure: None, term, logs, answer, why, script: None })
    }
}
