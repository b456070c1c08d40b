//! Prompts and verdicts for the role-play. A *seat* is a server that the user plays. When an input
//! reaches a seat, a [`Prompt`] asks the user how the server handles it. The [`Verdict`] holds the
//! graded answers. A *deviation* forces the server to send the user's wrong reply instead of the
//! correct one.

use std::rc::Rc;

use cluster::{Cluster, Deviation, EnvelopeId, Mode};
use lesson::seat::{Answer, Question, SeatResponse, Turn};

use crate::history::Timeline;
use crate::script_line::LineReplay;

/// An input that is waiting at a seat for the user's answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Prompt {
    /// The input and the questions about it.
    pub turn: Rc<Turn>,
    /// The answers so far, one per question.
    pub answers: Vec<Option<Answer>>,
    /// The line of a script or lesson that this prompt interrupted, if any.
    line: Option<LineReplay>,
}

impl Prompt {
    /// Creates a prompt. Questions about the server's state are prefilled with the current values.
    pub(crate) fn new(turn: Turn, line: Option<LineReplay>) -> Self {
        let answers = turn.questions().iter().map(|question| question.previous.clone()).collect();
        Self { turn: Rc::new(turn), answers, line }
    }

    /// Returns the answers, or `None` if any question is still unanswered.
    #[must_use]
    pub fn complete(&self) -> Option<Vec<Answer>> {
        self.answers.iter().cloned().collect()
    }

    /// Returns whether every question has an answer and at least one answer differs from its
    /// prefilled value.
    #[must_use]
    pub fn is_answered(&self) -> bool {
        let given = |(answer, question): (&Option<Answer>, &Question)| *answer != question.previous;
        self.complete().is_some() && self.answers.iter().zip(self.turn.questions()).any(given)
    }

    pub(crate) fn line(&self) -> Option<&LineReplay> {
        self.line.as_ref()
    }

    pub(crate) fn is_for_message(&self, message: EnvelopeId) -> bool {
        self.turn.message().is_some_and(|it| it.id == message)
    }

    pub(crate) fn choose(&mut self, question: usize, answer: Option<Answer>) {
        if let Some(slot) = self.answers.get_mut(question) {
            *slot = answer;
        }
    }

    /// Returns the deviation that makes the server send the reply that the user chose. Returns
    /// `None` unless every question is answered and that reply is wrong and can be forced.
    pub(crate) fn deviation(&self) -> Option<Deviation> {
        let answers = self.complete()?;
        let grades = self.turn.grade(&answers);
        deviation_of(&self.turn, &answers.into_iter().zip(grades).collect::<Vec<_>>())
    }
}

/// The result of a prompt.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The input and the questions about it.
    pub turn: Rc<Turn>,
    /// Each answer and whether it is correct, or `None` if the user asked to see the solution.
    pub answers: Option<Vec<(Answer, bool)>>,
    /// The position in the history just after the input was handled.
    position: u64,
    /// The cluster at that position.
    cluster: Rc<Cluster>,
    /// Whether the clock starts again when the user continues.
    resumes: bool,
    /// The script or lesson line that resumes when the user continues.
    line: Option<LineReplay>,
}

impl Verdict {
    pub(crate) fn new(
        turn: Rc<Turn>,
        answers: Option<Vec<(Answer, bool)>>,
        line: Option<LineReplay>,
        resumes: bool,
        timeline: &Timeline,
    ) -> Self {
        let (position, cluster) = (timeline.position(), timeline.cluster().clone());
        Self { turn, answers, position, cluster, resumes, line }
    }

    /// Returns the deviation that makes the server send the user's wrong reply. Returns `None` if
    /// the reply was correct or cannot be forced, or if the prompt interrupted a script or lesson
    /// line.
    #[must_use]
    pub fn deviation(&self) -> Option<Deviation> {
        deviation_of(&self.turn, self.answers.as_ref().filter(|_| self.line.is_none())?)
    }

    /// Returns a copy of this verdict that applies to `cluster`. This lets us show the verdict
    /// again when the user steps back to it.
    pub(crate) fn reissued(&self, cluster: &Rc<Cluster>) -> Self {
        Self { cluster: cluster.clone(), ..self.clone() }
    }

    /// Returns whether the cluster has stayed the same since the answers were graded.
    pub(crate) fn is_current(&self, timeline: &Timeline) -> bool {
        timeline.is_showing(&self.cluster)
    }

    pub(crate) fn resumes(&self) -> bool {
        self.resumes
    }

    pub(crate) fn line(&self) -> Option<&LineReplay> {
        self.line.as_ref()
    }

    pub(crate) fn unfinished_line(&self) -> Option<&LineReplay> {
        self.line().filter(|line| !line.is_over())
    }

    pub(super) fn is_after(&self, position: u64) -> bool {
        self.position > position
    }

    pub(super) fn take_line(&mut self) -> Option<(LineReplay, Mode)> {
        Some((self.line.take()?, self.cluster.mode()))
    }
}

/// Returns the deviation that makes the server send the user's reply, if the input is an RPC, that
/// reply is wrong and the simulator can produce it.
fn deviation_of(turn: &Turn, answers: &[(Answer, bool)]) -> Option<Deviation> {
    turn.message()?;
    let deviation = answers.iter().find_map(|answer| match answer {
        (Answer::Response(SeatResponse::Yes), false) => Some(Deviation::Yes),
        (Answer::Response(SeatResponse::No), false) => Some(Deviation::No),
        (Answer::Response(SeatResponse::Silence), false) => Some(Deviation::Silence),
        _ => None,
    })?;
    turn.can_force(deviation).then_some(deviation)
}
