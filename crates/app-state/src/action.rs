//! The actions of the page, by concern. Each concern has one function that carries its actions
//! out, without a catch-all: a new action does not compile until it is handled.

use std::rc::Rc;

use ::lesson::seat::Answer;
use ::lesson::{Curriculum, Lesson};
use ::share::{Saved, View};
use cluster::history::BranchId;
use cluster::{Command, EnvelopeId, Settings};
use raft::{BreakableRule, Micros, ServerId, ServerSet};
use script::Script;

use crate::program::Program;
use crate::{ActReader, AppState, Goal, Notice, Panel};
use script::switches::Switch;

/// An action of a person, or of the clock.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// The clock runs, stands, or goes on by one event.
    Clock(ClockAction),
    /// Another moment of the run is looked at.
    Travel(TravelAction),
    /// Another branch is looked at, or something gets a name.
    Branch(BranchAction),
    /// Something is done to the cluster.
    Cluster(ClusterAction),
    /// The reader plays a server.
    Seat(SeatAction),
    /// A lesson is read.
    Lesson(LessonAction),
    /// Another run is put on the table.
    Run(RunAction),
    /// Something of the page is chosen, opened or typed.
    Ui(UiAction),
}

/// Lets an action of one concern stand where any action is asked for.
macro_rules! from_concerns {
    ($($concern:ident($actions:ident)),* $(,)?) => {$(
        impl From<$actions> for Action {
            fn from(action: $actions) -> Self {
                Self::$concern(action)
            }
        }
    )*};
}

from_concerns! {
    Clock(ClockAction),
    Travel(TravelAction),
    Branch(BranchAction),
    Cluster(ClusterAction),
    Seat(SeatAction),
    Lesson(LessonAction),
    Run(RunAction),
    Ui(UiAction),
}

impl Action {
    /// Puts a script on the table; if there is a mistake in it, tells that.
    #[must_use]
    pub fn play_script(text: &str) -> Self {
        match Program::new(text) {
            Ok(program) => Self::Run(RunAction::PlayScript(program.into())),
            Err(error) => Self::Ui(UiAction::Tell(Notice::Script(error))),
        }
    }

    /// Starts over with what a script lays on the table, and without it; if there is a mistake in it, tells
    /// that.
    #[must_use]
    pub fn lay_table(text: &str) -> Self {
        match Program::new(text) {
            Ok(program) => Self::Run(RunAction::LayTable(program.into())),
            Err(error) => Self::Ui(UiAction::Tell(Notice::Script(error))),
        }
    }

    /// Goes to after so many moments, and from there on with a script; if there is a mistake in it, tells
    /// that.
    #[must_use]
    pub fn go_on_with_script(place: u64, text: &str) -> Self {
        match Program::new(text) {
            Ok(program) => Self::Run(RunAction::GoOnWithScript(place, program.into())),
            Err(error) => Self::Ui(UiAction::Tell(Notice::Script(error))),
        }
    }

    /// Does what these lines of a script say to the cluster on the table; if there is a mistake in them,
    /// tells that.
    #[must_use]
    pub fn play_lines(text: &str) -> Self {
        match script::parse(text) {
            Ok(script) => Self::Cluster(ClusterAction::PlayLines(script.into())),
            Err(error) => Self::Ui(UiAction::Tell(Notice::Script(error))),
        }
    }

    /// Whether nobody asked for it: time has passed, lessons or a presenter’s act have come, or a hand rests.
    pub(crate) fn comes_by_itself(&self) -> bool {
        matches!(
            self,
            Self::Clock(ClockAction::Tick(_))
                | Self::Lesson(LessonAction::Follow(..) | LessonAction::Present(_))
                | Self::Ui(UiAction::Scrub(_))
        )
    }

    /// Whether a person does something: what comes by itself, what is being shown, lessons that have come
    /// and what the page has to tell are no acts.
    pub(crate) fn is_an_act(&self) -> bool {
        !self.comes_by_itself()
            && !matches!(
                self,
                Self::Clock(ClockAction::FinishStep(_) | ClockAction::Animate(_))
                    | Self::Lesson(LessonAction::Translate(_) | LessonAction::Resume(_))
                    | Self::Ui(UiAction::Tell(_) | UiAction::OfferStory)
            )
    }

    /// Whether the page goes its own way then, and not that of the room's presenter.
    pub(crate) fn leads_away(&self) -> bool {
        use ClockAction::{Animate, FinishStep, Tick};
        match self {
            Self::Clock(action) => !matches!(action, Tick(_) | FinishStep(_) | Animate(_)),
            Self::Travel(_) | Self::Branch(_) | Self::Cluster(_) | Self::Run(_) => true,
            Self::Lesson(action) => matches!(action, LessonAction::Open(..)),
            Self::Seat(_) | Self::Ui(_) => false,
        }
    }

    /// Whether only the page of a presenter can do it that conducts the room.
    pub(crate) fn is_of_conductor(&self) -> bool {
        self.is_an_act() && !matches!(self, Self::Ui(_))
    }

    /// Whether this is an act if it changes where a lesson stands: not if it goes through what was
    /// done, or takes up what was kept.
    pub(crate) fn may_turn_a_lesson(&self) -> bool {
        use TravelAction::{Back, Redo, Undo};
        let goes_through = matches!(self, Self::Travel(Undo | Redo | Back));
        !goes_through
            && !matches!(self, Self::Lesson(LessonAction::Backward | LessonAction::Resume(_)))
    }
}

/// How the clock goes on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClockAction {
    /// The virtual clock has reached this time.
    Tick(Micros),
    /// Run the clock, or stop it.
    PlayPause,
    /// Hold the notes, or let them go.
    ToggleHold,
    /// One event on; in a lesson, its next step.
    Step,
    /// The step with this number has been shown to its end.
    FinishStep(u64),
    /// Show time slower, by one place in [`SPEEDS`](crate::SPEEDS).
    Slower,
    /// Show time faster, by one place in [`SPEEDS`](crate::SPEEDS).
    Faster,
    /// Show steps as motion, or go event by event.
    Animate(bool),
    /// A troublemaker makes a fault in so many of a hundred cases, or leaves.
    Trouble(Option<u8>),
}

/// Which moment of the run is looked at.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TravelAction {
    /// One event back; in a lesson, to before its latest step.
    Back,
    /// Take back what was done last.
    Undo,
    /// Do again what was taken back last.
    Redo,
    /// Go to where so many moments have been.
    Seek(u64),
    /// Go to this virtual time.
    SeekTime(Micros),
    /// Go to the next such moment, or, if not forward, to the one before.
    Jump(Goal, bool),
    /// Go to where so many moments have been, and let the next one happen with this rule broken; with
    /// a rule that is broken, mended.
    WhatIf(u64, BreakableRule),
}

/// An action on the futures that there have been, or on names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BranchAction {
    /// Look at another branch, from its end.
    LookAt(BranchId),
    /// Give a branch a name; an empty one takes it away.
    Rename(BranchId, String),
    /// Forget a branch.
    Delete(BranchId),
    /// Give the present place a name; an empty one takes it away.
    Bookmark(String),
    /// Give a place that has a name another one; an empty one takes it away.
    RenameBookmark(u64, String),
    /// Take the name of a place away.
    RemoveBookmark(u64),
}

/// An action on the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClusterAction {
    /// This command.
    Do(Command),
    /// Hand this note over.
    Deliver(EnvelopeId),
    /// Crash the leader.
    CrashLeader,
    /// The leader's heartbeat is due now.
    SendHeartbeat,
    /// Ask the leader, or the server that is named, for the typed value or the next letter.
    Request(Option<ServerId>),
    /// Ask the leader, or the server that is named, what the state machine holds.
    Read(Option<ServerId>),
    /// Ask the leader for the members as prepared.
    ChangeMembers,
    /// Switch something of the algorithm on, with a value, or off.
    Switch(Switch, Option<u64>),
    /// Break a rule, or mend it.
    ToggleRule(BreakableRule),
    /// Mend all rules.
    MendAll,
    /// Split the network as prepared.
    SplitAsPrepared,
    /// Split the network in a way that has a name.
    SplitPreset(Preset),
    /// Cut the way from one server to another, or heal it if it is cut; the way back likewise, if both
    /// are meant.
    ToggleLink(ServerId, ServerId, Ways),
    /// Go on to where servers that are cut off from the leader have one of their own.
    GoToSecondLeader,
    /// Like `GoToSecondLeader`, then send that leader a client request.
    AskSecondLeader,
    /// Do what these lines of a script say, here and now.
    PlayLines(Rc<Script>),
}

/// An action of the reader as a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SeatAction {
    /// Play this server: notes to it stop, and the reader answers first.
    Take(ServerId),
    /// Let this server play by itself again.
    Leave(ServerId),
    /// Play these servers, and no others.
    TakeOnly(ServerSet),
    /// Answer one of the questions about the note that has stopped.
    Choose(usize, Answer),
    /// All is answered.
    Answer,
    /// Like `Answer`, but the server carries out a wrong answer to a call.
    AnswerFreely,
    /// See what Raft does, without an answer; where no seat is asked, the answer to the question of the page.
    ShowMe,
    /// Let the server do as the reader said, against what Raft does.
    Deviate,
    /// Go on after what Raft did.
    GoOn,
}

/// An action on a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LessonAction {
    /// Read a lesson from this page on, from 0.
    Open(Rc<Lesson>, usize),
    /// Read the same lesson in another language.
    Translate(Rc<Lesson>),
    /// Take up the lesson that was read before a reload; `None` if it is not to be had any more.
    Resume(Option<Rc<Lesson>>),
    /// Read lessons in this order.
    Follow(Rc<Curriculum>, &'static ActReader),
    /// Do what [`AppState::forward`] says: the next step of a lesson, page, lesson; without one, a step
    /// of the run.
    Forward,
    /// Answer the question of the page with this one of its choices.
    Choose(usize),
    /// A presenter leads from now on, or none does any more.
    Present(bool),
    /// Take back what [`Forward`](Self::Forward) did last.
    Backward,
    /// Lay the lesson aside.
    Leave,
    /// Go on with the lesson where it was left.
    Return,
    /// Something was done from which the lesson can't go on: let it wait.
    PlayFreely,
    /// Show this page of the lesson again, or, without one, what lay on the table before the lesson: where the
    /// browser's keys lead.
    Visit(Option<usize>),
    /// The time has come at which a story goes on by itself.
    TellOn,
    /// Let a story wait, or go on by itself.
    PauseStory,
}

/// Which run is on the table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunAction {
    /// Start over.
    NewCluster(Settings),
    /// Start a run that goes on from here: what is on the table stays as it is.
    FromHere,
    /// Start over with this script: each step plays a line.
    PlayScript(Box<Program>),
    /// Start over with what this script lays on the table, and without it.
    LayTable(Box<Program>),
    /// Go to after so many moments, and on from there with this script.
    GoOnWithScript(u64, Box<Program>),
    /// Play on without the script.
    LeaveScript,
    /// Go on with a run that was saved.
    Open(Rc<Saved>),
    /// Go on with a session that was kept through a reload.
    Restore(Rc<AppState>),
    /// Show what the presenter of the room shows: the page as it is then.
    Follow(Rc<AppState>),
}

/// A choice, or something opened, prepared or typed; the cluster stays as it is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UiAction {
    /// Tell something.
    Tell(Notice),
    /// Offer the story to somebody who is new here and has done nothing yet.
    OfferStory,
    /// Open a panel, or close it if it is open.
    TogglePanel(Panel),
    /// Open a panel; one that is open stays.
    Open(Panel),
    /// Close what is open.
    Close,
    /// Show this in the middle of the page; the table again if it is shown already.
    Look(View),
    /// Look at this server.
    SelectServer(ServerId),
    /// Look at this note; or at none.
    SelectNote(Option<EnvelopeId>),
    /// Type the value of the next request.
    Type(String),
    /// Put a server among the members that a change would ask for, or take it out.
    ToggleMember(ServerId),
    /// In the split that is prepared, put a server on the next side.
    NextSide(ServerId),
    /// A hand goes through time, or rests.
    Scrub(bool),
}

/// A split that has a name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Preset {
    /// The leader on one side, all others on the other.
    LeaderAlone,
    /// The leader with as many as don't make a majority.
    LeaderInMinority,
    /// Two sides as equal as can be.
    Halves,
}

/// Which directions of a link are meant.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ways {
    /// The one that is named.
    One,
    /// That one and the way back.
    Both,
}
