//! The role-play, in which the user takes a server's *seat* and predicts how the server handles
//! each input. A *turn* consists of one input and the questions about it. A *prompt* asks the user
//! those questions, and a *verdict* is the result of grading the answers.
//!
//! Once the user has answered, the server handles the input as Raft prescribes, unless the user
//! makes it send a wrong reply.

mod prompt;

use std::rc::Rc;

use cluster::{Cluster, Command, Mode};
use lesson::seat::{self, Answer, Score, Turn};
use raft::ServerSet;

pub use self::prompt::{Prompt, Verdict};
use crate::history::{DeviatingReply, Timeline};
use crate::script_line::LineReplay;

/// The seats that the user has taken, and the results so far.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Seats {
    taken: ServerSet,
    verdict: Option<Rc<Verdict>>,
    score: Rc<Score>,
    /// The position of the wrong reply whose panel the user closed last. It names no branch,
    /// because later branches share the reply.
    closed_deviation: Option<u64>,
}

impl Seats {
    /// Returns the servers that the user plays.
    #[must_use]
    pub fn taken(&self) -> ServerSet {
        self.taken
    }

    /// Returns the result of the last prompt, or `None` once the user has dismissed it.
    #[must_use]
    pub fn verdict(&self) -> Option<&Rc<Verdict>> {
        self.verdict.as_ref()
    }

    /// Returns the user's score.
    #[must_use]
    pub fn score(&self) -> &Rc<Score> {
        &self.score
    }

    /// Returns the questions to ask before `command` is executed, and the cluster state that they
    /// refer to. `is_automatic` means that the running clock triggered the command. In that case,
    /// we do not ask about routine heartbeats.
    pub(crate) fn turn_before(
        &self,
        cluster: &Rc<Cluster>,
        command: &Command,
        is_automatic: bool,
    ) -> Option<(Rc<Cluster>, Turn)> {
        if !seat::may_reach(self.taken, cluster, command) {
            return None;
        }
        let cluster = cluster_before_event(cluster, command);
        let turn = Turn::new(self.taken, &cluster, command)?.without_premature_question();
        let is_skipped = turn.questions().is_empty() || (is_automatic && turn.is_routine());
        (!is_skipped).then_some((cluster, turn))
    }

    /// Replaces the taken seats and returns the previous ones.
    pub(crate) fn set_taken(&mut self, seats: ServerSet) -> ServerSet {
        std::mem::replace(&mut self.taken, seats)
    }

    /// Grades the answers and adds them to the score.
    pub(crate) fn grade(&mut self, turn: &Turn, answers: Vec<Answer>) -> Vec<(Answer, bool)> {
        let grades = turn.grade(&answers);
        Rc::make_mut(&mut self.score).count(turn, &grades);
        answers.into_iter().zip(grades).collect()
    }

    pub(crate) fn restore_score(&mut self, score: Score) {
        self.score = Rc::new(score);
    }

    pub(crate) fn show_verdict(&mut self, verdict: Rc<Verdict>) {
        self.verdict = Some(verdict);
    }

    pub(crate) fn take_verdict(&mut self) -> Option<Rc<Verdict>> {
        self.verdict.take()
    }

    /// Removes and returns the verdict, but only if the cluster has not changed since the answers
    /// were graded.
    pub(crate) fn take_current_verdict(&mut self, timeline: &Timeline) -> Option<Rc<Verdict>> {
        self.verdict.take_if(|verdict| verdict.is_current(timeline))
    }

    /// Discards the verdict if the user has rewound to a point before the server handled the input.
    ///
    /// A verdict may hold a script line that is waiting to resume. If the cluster has changed, that
    /// line can no longer resume, so this method removes it from the verdict. The return value is
    /// the removed line and the mode that the cluster was in when the line was suspended.
    pub(crate) fn expire_verdict(&mut self, timeline: &Timeline) -> Option<(LineReplay, Mode)> {
        let verdict = self.verdict.as_mut()?;
        let is_stale = !verdict.is_current(timeline) && verdict.line().is_some();
        let abandoned = if is_stale { Rc::make_mut(verdict).take_line() } else { None };
        self.verdict.take_if(|verdict| verdict.is_after(timeline.position()));
        abandoned
    }

    pub(crate) fn close_deviation(&mut self, reply: &DeviatingReply) {
        self.closed_deviation = Some(reply.position.1);
    }

    pub(crate) fn reopen_deviation(&mut self) {
        self.closed_deviation = None;
    }

    pub(crate) fn is_deviation_closed(&self, reply: &DeviatingReply) -> bool {
        self.closed_deviation == Some(reply.position.1)
    }

    /// Prepares for a new run. The user keeps the same seats.
    pub(crate) fn reset(&mut self) {
        *self = Self { taken: self.taken, ..Self::default() };
    }
}

/// Returns the cluster as it is one microsecond before the event that `command` triggers. At that
/// time, an incoming message is drawn right next to the user's server.
fn cluster_before_event(cluster: &Rc<Cluster>, command: &Command) -> Rc<Cluster> {
    let due = cluster.next().filter(|_| *command == Command::Step);
    let last = due.map_or(0, |(at, _)| at.saturating_sub(1));
    if last <= cluster.now() {
        return cluster.clone();
    }
    let mut advanced = Cluster::clone(cluster);
    match advanced.apply(&Command::Run(last), &mut Vec::new()) {
        Ok(()) => Rc::new(advanced),
        Err(_) => cluster.clone(),
    }
}
