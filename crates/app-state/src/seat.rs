//! The reader as a server: notes stop at the seats that are taken, and the reader answers first.
//!
//! Regardless of the answer, the delivery that follows is an ordinary one.

use std::rc::Rc;

use cluster::{Cluster, Command, Deviation, EnvelopeId};
use lesson::seat::{self, Answer, Question, Score, SeatResponse, Turn};
use raft::{ServerId, ServerSet};
use share::store::StoredSeats;

use super::activity::Activity;
use super::lesson::Reading;
use super::line::LineReplay;
use super::undo::UndoLabel;
use super::{AppState, Notice, SeatAction};

/// A note that has stopped at a seat.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Asked {
    /// The note, and what is asked about it.
    pub turn: Rc<Turn>,
    /// The answers so far, one a question.
    pub answers: Vec<Option<Answer>>,
    /// The line of a script or a lesson that has stopped with it.
    line: Option<LineReplay>,
}

/// The outcome for a note that had stopped at a seat.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The note, and what was asked about it.
    pub turn: Rc<Turn>,
    /// The answers, and whether each is as Raft does, one a question; `None` if the reader
    /// wanted to be shown.
    pub answers: Option<Vec<(Answer, bool)>>,
    /// Where it was given: after how many moments, and of which table.
    place: u64,
    cluster: Rc<Cluster>,
    /// Whether the clock runs on once the reader has seen it.
    resumes: bool,
    /// The line that goes on then.
    line: Option<LineReplay>,
}

impl Asked {
    /// The answers, once all questions have one.
    #[must_use]
    pub fn complete(&self) -> Option<Vec<Answer>> {
        self.answers.iter().cloned().collect()
    }

    /// Whether all questions have an answer, and the reader gave one of them.
    #[must_use]
    pub fn is_answered(&self) -> bool {
        let given = |(answer, question): (&Option<Answer>, &Question)| *answer != question.present;
        self.complete().is_some() && self.answers.iter().zip(self.turn.questions()).any(given)
    }
}

impl Verdict {
    /// The deviation that the reader asked for in answer to a call, where Raft does something else
    /// and nothing stands in the way of trying it.
    #[must_use]
    pub fn deviation(&self) -> Option<Deviation> {
        deviation_of(&self.turn, self.answers.as_ref().filter(|_| self.line.is_none())?)
    }

    /// The line whose rest comes next.
    fn rest(&self) -> Option<&LineReplay> {
        self.line.as_ref().filter(|line| !line.is_over())
    }
}

/// How a server deviates that answers a call with these answers, each with whether it is Raft's.
fn deviation_of(turn: &Turn, answers: &[(Answer, bool)]) -> Option<Deviation> {
    turn.note()?;
    answers.iter().find_map(|answer| match answer {
        (Answer::Response(SeatResponse::Yes), false) => Some(Deviation::Yes),
        (Answer::Response(SeatResponse::No), false) => Some(Deviation::No),
        (Answer::Response(SeatResponse::Silence), false) => Some(Deviation::Silence),
        _ => None,
    })
}

impl AppState {
    pub(super) fn seat_action(&mut self, action: SeatAction) -> Result<(), Notice> {
        match action {
            SeatAction::Take(server) => self.ask_seats(self.choices.seats.with(server)),
            SeatAction::Leave(server) => self.ask_seats(self.choices.seats.without(server)),
            SeatAction::TakeOnly(servers) => self.ask_seats(servers),
            SeatAction::Choose(nth, answer) => self.choose_answer(nth, answer),
            SeatAction::Answer => return self.answer(),
            SeatAction::AnswerFreely => return self.answer_freely(),
            SeatAction::ShowMe => return self.show_me(),
            SeatAction::Deviate => return self.deviate(),
            SeatAction::GoOn => return self.go_on_from_seat(),
        }
        Ok(())
    }

    /// The outcome of the last stop at a seat, until somebody goes on.
    #[must_use]
    pub fn verdict(&self) -> Option<&Rc<Verdict>> {
        self.verdict.as_ref()
    }

    /// The reader's points so far.
    #[must_use]
    pub fn score(&self) -> &Rc<Score> {
        &self.score
    }

    /// The server whose seat is asked, or was last.
    #[must_use]
    pub fn asked_server(&self) -> Option<ServerId> {
        let turn = self.asked().map(|asked| &asked.turn);
        turn.or_else(|| self.verdict().map(|verdict| &verdict.turn)).map(|turn| turn.server())
    }

    /// Whether a line of a lesson has been played in part: it has stopped at a seat, or goes on once
    /// somebody wants to.
    pub(super) fn is_within_lesson_line(&self) -> bool {
        let asked = self.asked().and_then(|asked| asked.line.as_ref());
        let line = asked.or_else(|| self.verdict().and_then(|verdict| verdict.rest()));
        line.is_some_and(LineReplay::is_of_lesson)
    }

    /// Whether this note has stopped at a seat.
    pub(super) fn is_asked_about(&self, note: EnvelopeId) -> bool {
        self.asked().is_some_and(|it| it.turn.note().is_some_and(|it| it.id == note))
    }

    /// The reader plays these servers from now on, and no others.
    pub(super) fn ask_seats(&mut self, seats: ServerSet) {
        self.choices_mut().seats = seats.intersection(self.cluster.servers());
        if self.asked().is_none_or(|asked| self.choices.seats.contains(asked.turn.server())) {
            return;
        }
        let Some((asked, resumes)) = self.take_question() else {
            return;
        };
        self.resume_if(resumes);
        let is_here = Rc::ptr_eq(asked.turn.before(), &self.cluster);
        match asked.line.clone() {
            Some(line) if is_here && !self.is_laid_aside(&line) => self.play_on_and_tell(line),
            line => self.leave_line(line, asked.turn.before().mode()),
        }
    }

    /// Whether it is a line of a lesson that is not read any more.
    fn is_laid_aside(&self, line: &LineReplay) -> bool {
        line.is_of_lesson() && self.reading().is_none_or(Reading::is_shut)
    }

    /// The seats, to be kept through a reload.
    pub(super) fn stored_seats(&self) -> StoredSeats {
        // A line of a lesson is played anew.
        let asked = self.asked().filter(|_| !self.is_within_lesson_line());
        let asked = asked.map(|asked| asked.turn.command().clone());
        StoredSeats { taken: self.choices.seats, score: Score::clone(&self.score), asked }
    }

    /// The seats as they were kept: what was asked is asked anew.
    pub(super) fn sit_down_again(&mut self, kept: &StoredSeats) {
        self.ask_seats(kept.taken);
        self.score = Rc::new(kept.score.clone());
        if let Some(asked) = &kept.asked {
            self.stops_at_seat(asked, false);
        }
    }

    /// Whether what this command hands over stops at a seat.
    pub(super) fn stops_at_seat(&mut self, command: &Command, by_itself: bool) -> bool {
        let mut stop = self.turn(command, by_itself);
        if stop.is_some() && self.leave_question() {
            stop = self.turn(command, by_itself);
        }
        let Some((cluster, turn)) = stop else {
            return false;
        };
        self.cluster = cluster;
        self.ask(turn, None);
        true
    }

    /// The table just before this command hands a note over to a seat that is taken, and what is
    /// asked then. If the clock does it by itself, a note that only says that all goes on doesn't
    /// stop.
    pub(super) fn turn(&self, command: &Command, by_itself: bool) -> Option<(Rc<Cluster>, Turn)> {
        if !seat::may_reach(self.choices.seats, &self.cluster, command) {
            return None;
        }
        let cluster = self.just_before(command);
        let turn = Turn::new(self.choices.seats, &cluster, command)?;
        let passes = turn.questions().is_empty() || (by_itself && turn.is_routine());
        (!passes).then_some((cluster, turn))
    }

    /// In flow a note has come as far as the seat before it stops.
    fn just_before(&self, command: &Command) -> Rc<Cluster> {
        let due = self.cluster.next().filter(|_| *command == Command::Step);
        let last = due.map_or(0, |(at, _)| at.saturating_sub(1));
        if last <= self.cluster.now() {
            return self.cluster.clone();
        }
        let mut cluster = Cluster::clone(&self.cluster);
        match cluster.apply(&Command::Run(last), &mut Vec::new()) {
            Ok(()) => Rc::new(cluster),
            Err(_) => self.cluster.clone(),
        }
    }

    pub(super) fn ask(&mut self, turn: Turn, line: Option<LineReplay>) {
        // What stays as it is need not be answered.
        let answers = turn.questions().iter().map(|question| question.present.clone()).collect();
        self.selected_note = turn.note().map(|note| note.id);
        self.selected_server = turn.server();
        // Who looks at something else than the table, such as a room or a plan, goes on doing so.
        self.panel.take_if(|panel| !panel.hides_the_table());
        self.verdict = None;
        let asked = Rc::new(Asked { turn: Rc::new(turn), answers, line });
        self.activity = Activity::Asking { asked, resumes: self.activity.resumes() };
    }

    /// The question that is open is not about anything any more, and the rest of its line is not
    /// played. Whether there was one.
    pub(super) fn leave_question(&mut self) -> bool {
        let question = self.take_question();
        if let Some((asked, _)) = &question {
            self.leave_line(asked.line.clone(), asked.turn.before().mode());
        }
        question.is_some()
    }

    /// The reader answers one of the questions.
    fn choose_answer(&mut self, nth: usize, answer: Answer) {
        if let Activity::Asking { asked, .. } = &mut self.activity
            && let Some(place) = Rc::make_mut(asked).answers.get_mut(nth)
        {
            *place = Some(answer);
        }
    }

    /// All is answered: the note is handed over, and the answers are held against what happens.
    fn answer(&mut self) -> Result<(), Notice> {
        let Some(answers) = self.asked().and_then(|asked| asked.complete()) else {
            return Ok(());
        };
        let Some((asked, resumes)) = self.take_question() else {
            return Ok(());
        };
        let marks = asked.turn.marks(&answers);
        Rc::make_mut(&mut self.score).count(&asked.turn, &marks);
        let all_right = marks.iter().all(|&right| right);
        let answers = answers.into_iter().zip(marks).collect();
        self.hand_to_seat(&asked, resumes, Some(answers))?;
        if resumes && all_right {
            self.resume_if(true);
        }
        Ok(())
    }

    /// Moves past the open question: submits the answer if it is complete, else shows what Raft does.
    pub(super) fn finish_question(&mut self) -> Result<(), Notice> {
        match self.asked() {
            Some(asked) if asked.is_answered() => self.answer(),
            _ => self.show_me(),
        }
    }

    /// The reader would rather see what Raft does.
    fn show_me(&mut self) -> Result<(), Notice> {
        match self.take_question() {
            Some((asked, resumes)) => self.hand_to_seat(&asked, resumes, None),
            None => {
                self.show_answer_on_page();
                Ok(())
            }
        }
    }

    fn hand_to_seat(
        &mut self,
        asked: &Asked,
        resumes: bool,
        answers: Option<Vec<(Answer, bool)>>,
    ) -> Result<(), Notice> {
        let Asked { turn, mut line, .. } = asked.clone();
        let position = self.position();
        self.carry_out(turn.command())?;
        if *turn.command() != Command::Step && !line.as_ref().is_some_and(LineReplay::is_of_lesson)
        {
            self.can_go_back_to(
                position.clone(),
                UndoLabel::Command(turn.command().clone().into()),
            );
        }
        if let Some(line) = &mut line {
            line.go_past(position);
            if line.is_over() {
                self.play_on(line.clone())?;
            }
        }
        let ends_lesson_line = line.as_ref().is_some_and(|it| it.is_of_lesson() && it.is_over());
        let (place, cluster) = (self.place, self.cluster.clone());
        let verdict = Rc::new(Verdict { turn, answers, place, cluster, resumes, line });
        if ends_lesson_line {
            self.keep_verdict(&verdict);
        }
        self.verdict = Some(verdict);
        Ok(())
    }

    /// The table is as it was when this verdict was given: it is there to be read again.
    pub(super) fn give_verdict_here(&mut self, verdict: &Verdict) {
        let cluster = self.cluster.clone();
        self.verdict = Some(Rc::new(Verdict { cluster, ..verdict.clone() }));
    }

    /// The reader has seen what Raft does: the rest of the line, or the clock, goes on.
    fn go_on_from_seat(&mut self) -> Result<(), Notice> {
        let Some(verdict) = self.verdict.take() else {
            return Ok(());
        };
        let nothing_since = Rc::ptr_eq(&verdict.cluster, &self.cluster);
        if verdict.resumes && nothing_since {
            self.resume_if(true);
        }
        self.play_rest(&verdict).map(|_| ())
    }

    /// The note comes once more, and the server does with it what the reader said.
    fn deviate(&mut self) -> Result<(), Notice> {
        let here = self.cluster.clone();
        let is_latest = |verdict: &mut Rc<Verdict>| Rc::ptr_eq(&verdict.cluster, &here);
        let verdict = self.verdict.take_if(is_latest);
        let Some((verdict, deviation)) = verdict.and_then(|it| Some((it.clone(), it.deviation()?)))
        else {
            return Ok(());
        };
        self.back_by_a_moment();
        self.cluster = verdict.turn.before().clone();
        self.carry_out_deviating(&verdict.turn, deviation)
    }

    /// Carries out the reader's answer even if Raft would answer otherwise; such a deviation ends
    /// the lesson's current line.
    fn answer_freely(&mut self) -> Result<(), Notice> {
        let deviating = self.asked().and_then(|asked| {
            let answers = asked.complete()?;
            let marks = asked.turn.marks(&answers);
            let marked: Vec<_> = answers.into_iter().zip(marks).collect();
            Some((asked.clone(), deviation_of(&asked.turn, &marked)?))
        });
        let Some((asked, deviation)) = deviating else {
            return self.answer();
        };
        let resumes = self.take_question().is_some_and(|(_, resumes)| resumes);
        self.carry_out_deviating(&asked.turn, deviation)?;
        self.leave_line(asked.line.clone(), asked.turn.before().mode());
        self.resume_if(resumes);
        Ok(())
    }

    fn carry_out_deviating(&mut self, turn: &Turn, deviation: Deviation) -> Result<(), Notice> {
        let position = self.position();
        let command = Command::Deviate(turn.server(), deviation);
        self.carry_out(&command)?;
        self.carry_out(turn.command())?;
        self.can_go_back_to(position, UndoLabel::Command(command.into()));
        Ok(())
    }

    /// Whether there was a rest of a line, which goes on.
    fn play_rest(&mut self, verdict: &Verdict) -> Result<bool, Notice> {
        let is_left = |line: &LineReplay| !line.is_over() && !self.is_laid_aside(line);
        match verdict.line.clone().filter(is_left) {
            Some(line) => self.play_on(line).map(|()| true),
            None => Ok(false),
        }
    }

    /// Whether there was something to go back from: a question leads to the one before it in its
    /// line, or to before the note was handed over; what Raft does leads to its question.
    pub(super) fn back_at_seat(&mut self) -> bool {
        if let Some((asked, _)) = self.take_question() {
            if let Some(line) = asked.line.clone() {
                self.back_in_line(line);
            }
            return true;
        }
        let here = self.cluster.clone();
        let is_latest = |verdict: &mut Rc<Verdict>| Rc::ptr_eq(&verdict.cluster, &here);
        let Some(verdict) = self.verdict.take_if(is_latest) else {
            return false;
        };
        match verdict.line.clone() {
            Some(line) => self.back_in_line(line),
            None => self.ask_again(&verdict.turn),
        }
        true
    }

    /// Asks once more about an answer that is taken back before anything came of it.
    fn ask_again(&mut self, turn: &Rc<Turn>) {
        let is_on_path = !self.is_off_the_path();
        self.back_by_a_moment();
        self.cluster = turn.before().clone();
        if is_on_path {
            self.take_arrival_back();
        }
        if self.choices.seats.contains(turn.server()) {
            self.ask(Turn::clone(turn), None);
        }
    }

    /// Whether a step goes to the seats: to a question, and then to the rest of the line.
    pub(super) fn steps_at_seat(&mut self) -> Result<bool, Notice> {
        if self.asked().is_some() {
            self.finish_question()?;
            return Ok(true);
        }
        self.settle_animation();
        if self.asked().is_some() {
            return Ok(true);
        }
        match self.verdict.take() {
            Some(verdict) => self.play_rest(&verdict),
            None => Ok(false),
        }
    }

    /// A question is about the table as it was when the note stopped: once something else is done,
    /// it is over. The note is asked about again when it comes again.
    pub(super) fn keep_to_seats(&mut self) {
        let seats = self.choices.seats.intersection(self.cluster.servers());
        if seats != self.choices.seats {
            self.choices_mut().seats = seats;
        }
        let here = self.cluster.clone();
        if self.asked().is_some_and(|asked| !Rc::ptr_eq(asked.turn.before(), &here)) {
            self.leave_question();
        }
        let Some(verdict) = &mut self.verdict else {
            return;
        };
        if !Rc::ptr_eq(&verdict.cluster, &here) && verdict.line.is_some() {
            let (line, mode) = (Rc::make_mut(verdict).line.take(), verdict.cluster.mode());
            self.leave_line(line, mode);
        }
        let place = self.place;
        self.verdict.take_if(|verdict| verdict.place > place);
    }
}
