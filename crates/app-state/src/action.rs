//! The actions that change the state, grouped by concern. Each group has one handler in `update`
//! with an exhaustive `match`, so a new action does not compile until it is handled.

use std::rc::Rc;

use cluster::history::BranchId;
use cluster::{Command, EnvelopeId, Settings};
use lesson::seat::Answer;
use lesson::{Curriculum, Lesson};
use raft::{BreakableRule, BrokenRules, EntryId, Micros, ServerId, ServerSet};
use script::Script;
use script::switches::Switch;
use share::{BuiltIn, Opened, Saved, ScenePace, Talk, View};

use crate::attempts::Device;
use crate::history::{Goal, Preset, Program};
use crate::lesson::Records;
use crate::notice::Notice;
use crate::room::RoomKeys;
use crate::state::AppState;
use crate::ui::Panel;

/// A request to change the state, from the user or from a timer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// Controls the clock.
    Clock(ClockAction),
    /// Moves through the history.
    Travel(TravelAction),
    /// Manages branches.
    Branch(BranchAction),
    /// Edits or replaces the talk.
    Talk(Deferred<TalkAction>),
    /// Changes the cluster.
    Cluster(ClusterAction),
    /// Lets the user play the role of a server.
    Seat(SeatAction),
    /// Navigates a lesson.
    Lesson(LessonAction),
    /// Returns to a place in a lesson.
    Progress(Deferred<ProgressAction>),
    /// Replaces the run.
    Run(Deferred<RunAction>),
    /// Changes only the user interface.
    Ui(UiAction),
}

/// An action together with its handler.
///
/// The page's first download has every function that [`AppState::after`] refers to. Only the code that
/// creates such an action refers to its handler, so the handler is downloaded later, with that code.
#[derive(Clone, Debug)]
pub struct Deferred<A> {
    pub(crate) action: A,
    pub(crate) handler: fn(&mut AppState, A) -> Result<(), Notice>,
}

impl<A: PartialEq> PartialEq for Deferred<A> {
    fn eq(&self, other: &Self) -> bool {
        self.action == other.action
    }
}

impl<A: Eq> Eq for Deferred<A> {}

/// Implements `From<…> for Action` for each group of actions that is not [`Deferred`].
macro_rules! impl_from_groups {
    ($($group:ident($actions:ident)),* $(,)?) => {$(
        impl From<$actions> for Action {
            fn from(action: $actions) -> Self {
                Self::$group(action)
            }
        }
    )*};
}

impl_from_groups! {
    Clock(ClockAction),
    Travel(TravelAction),
    Branch(BranchAction),
    Cluster(ClusterAction),
    Seat(SeatAction),
    Lesson(LessonAction),
    Ui(UiAction),
}

impl Action {
    /// Returns the action that starts a new run from a script, or an action that reports the
    /// script's syntax error.
    #[must_use]
    pub fn play_script(text: &str) -> Self {
        Self::with_program(text, RunAction::PlayScript)
    }

    /// Returns the action that runs only the setup lines of a script, or an action that reports the
    /// script's syntax error.
    #[must_use]
    pub fn load_scenario(text: &str) -> Self {
        Self::with_program(text, RunAction::LoadScenario)
    }

    /// Returns the action that continues from `position` with a script, or an action that reports
    /// the script's syntax error.
    #[must_use]
    pub fn continue_with_script(position: u64, text: &str) -> Self {
        Self::with_program(text, |program| RunAction::ContinueWithScript(position, program))
    }

    fn with_program(text: &str, action: impl FnOnce(Program) -> RunAction) -> Self {
        match Program::new(text) {
            Ok(program) => action(program).into(),
            Err(error) => UiAction::Notify(Notice::Script(error)).into(),
        }
    }

    /// Returns the action that opens a link or a file as a new branch.
    #[must_use]
    pub fn open(opened: Opened) -> Self {
        RunAction::OpenShared(opened.into()).into()
    }

    /// Returns whether this is a background update, which must not dismiss the notice on screen.
    pub(crate) fn is_background(&self) -> bool {
        matches!(
            self,
            Self::Clock(
                ClockAction::Tick(_) | ClockAction::FinishReading | ClockAction::SkipRoutine(_)
            ) | Self::Lesson(
                LessonAction::InstallCurriculum(..)
                    | LessonAction::InstallTrack(..)
                    | LessonAction::SetPresented(_)
            ) | Self::Progress(Deferred {
                action: ProgressAction::LoadRecords(..) | ProgressAction::Resume(_),
                ..
            }) | Self::Ui(UiAction::Scrub(_) | UiAction::SetRoomKeys(_))
        )
    }

    /// Returns whether the user asked for this action.
    pub(crate) fn is_from_user(&self) -> bool {
        !self.is_background()
            && !matches!(
                self,
                Self::Clock(ClockAction::FinishStep(_) | ClockAction::Animate(_))
                    | Self::Lesson(LessonAction::Translate(_))
                    | Self::Progress(Deferred { action: ProgressAction::ResumeAt(..), .. })
                    | Self::Ui(UiAction::Notify(_))
            )
    }

    /// Returns whether this action makes a session worth saving over an earlier one. Looking at a
    /// run, a panel, a lesson or a room does not, whatever the user does with the clock.
    #[must_use]
    pub fn is_work(&self, state: &AppState) -> bool {
        use LessonAction::{AdvanceStory, ContinuePage, Open};
        match self {
            // These move through a lesson, whose progress is part of the session.
            Self::Clock(ClockAction::PlayPause | ClockAction::Step) => {
                state.lessons().is_open() && !state.lessons().is_telling_story()
            }
            Self::Clock(action) => matches!(action, ClockAction::InjectFaults(_)),
            Self::Travel(action) => matches!(action, TravelAction::WhatIf(..)),
            Self::Ui(_)
            | Self::Lesson(Open(..) | AdvanceStory | ContinuePage)
            | Self::Run(Deferred { action: RunAction::Mirror(_), .. }) => false,
            _ => self.is_from_user(),
        }
    }

    /// Returns whether this action makes a browser tab stop mirroring the room's presenter.
    pub(crate) fn stops_following(&self) -> bool {
        use ClockAction::{Animate, FinishReading, FinishStep, SkipRoutine, Tick};
        match self {
            Self::Clock(action) => !matches!(
                action,
                Tick(_) | FinishStep(_) | FinishReading | Animate(_) | SkipRoutine(_)
            ),
            Self::Travel(_) | Self::Branch(_) | Self::Talk(_) | Self::Cluster(_) | Self::Run(_) => {
                true
            }
            Self::Lesson(action) => matches!(action, LessonAction::Open(..)),
            Self::Progress(Deferred { action, .. }) => {
                matches!(action, ProgressAction::OpenFile(..))
            }
            Self::Seat(_) | Self::Ui(_) => false,
        }
    }

    /// Returns whether this action is reserved for the conductor, which is the browser tab that
    /// currently drives the room. Any other tab that the presenter has open queues the action until
    /// that tab becomes the conductor.
    pub(crate) fn needs_conductor(&self) -> bool {
        self.is_from_user() && !matches!(self, Self::Ui(_))
    }

    /// Returns whether this action stays in the run on screen, instead of selecting a branch or a scene.
    pub(crate) fn keeps_run(&self) -> bool {
        let is_selection = matches!(self, Self::Branch(_) | Self::Talk(_) | Self::Run(_));
        !is_selection && !self.opens_scene()
    }

    pub(crate) fn opens_scene(&self) -> bool {
        use TravelAction::{NextScene, PreviousScene, Scene};
        matches!(self, Self::Travel(Scene(_) | NextScene | PreviousScene))
    }

    /// Returns whether an undo entry is recorded when this action changes the lesson's progress.
    /// Actions that only revert or restore earlier progress get no entry.
    pub(crate) fn records_lesson_progress(&self) -> bool {
        use TravelAction::{Back, Redo, Undo};
        !matches!(
            self,
            Self::Travel(Undo | Redo | Back)
                | Self::Lesson(LessonAction::Backward)
                | Self::Progress(Deferred { action: ProgressAction::Resume(_), .. })
        )
    }

    /// Returns whether this action stops the remaining steps of a lesson page from playing
    /// automatically.
    pub(crate) fn stops_page_autoplay(&self) -> bool {
        use LessonAction::{Backward, Leave};
        self.interference() == Some(Interference::Navigation)
            || matches!(
                self,
                Self::Lesson(Backward | Leave)
                    | Self::Progress(Deferred { action: ProgressAction::Visit(_), .. })
            )
    }

    /// Returns the way in which this action can make the run diverge from a lesson's script, or
    /// `None` if it cannot.
    pub(crate) fn interference(&self) -> Option<Interference> {
        match self {
            Self::Cluster(_)
            | Self::Seat(_)
            | Self::Clock(ClockAction::FinishStep(_) | ClockAction::ToggleHold) => {
                Some(Interference::Command)
            }
            Self::Travel(_) | Self::Branch(_) | Self::Run(_) => Some(Interference::Navigation),
            Self::Clock(_) | Self::Talk(_) | Self::Lesson(_) | Self::Progress(_) | Self::Ui(_) => {
                None
            }
        }
    }
}

/// A way in which the user can make the run diverge from a lesson's script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Interference {
    /// Changing the cluster.
    Command,
    /// Moving to another position, branch or run.
    Navigation,
}

/// An action on the clock.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClockAction {
    /// Advances the virtual clock to this time.
    Tick(Micros),
    /// Starts or pauses the clock.
    PlayPause,
    /// Starts (`true`) or pauses the clock. Unlike `PlayPause`, it never advances a lesson or a plan.
    SetPlaying(bool),
    /// Switches between holding messages until the user delivers them and delivering them
    /// automatically.
    ToggleHold,
    /// Runs the next event or, in a lesson, the next step.
    Step,
    /// Reports that an animation has finished. The value is the animation's
    /// [`number`](crate::StepAnimation::number).
    FinishStep(u64),
    /// Reports that the event in the spotlight has been on screen for a period of reading time.
    FinishReading,
    /// Selects the next slower speed of the same kind, Auto or fixed.
    Slower,
    /// Selects the next faster speed of the same kind.
    Faster,
    /// Selects the Auto speed, which slows down for messages and skips idle time.
    Auto,
    /// Selects the fixed speed that comes closest to the current one.
    FixSpeed,
    /// Turns the animation of steps on or off.
    Animate(bool),
    /// Sets whether Step and Back pass over routine traffic.
    SkipRoutine(bool),
    /// Sets the probability of random faults as a percentage. `None` turns fault injection off.
    InjectFaults(Option<u8>),
}

/// A move through the history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TravelAction {
    /// Goes back one event or, in a lesson, one step.
    Back,
    /// Goes back to just before the most recent command other than a delivery or a drop.
    Rewind,
    /// Undoes the last change.
    Undo,
    /// Redoes the last undone change.
    Redo,
    /// Goes to this position in the current branch.
    Seek(u64),
    /// Goes to this virtual time.
    SeekTime(Micros),
    /// Goes to the next (`true`) or previous (`false`) step of this kind.
    Jump(Goal, bool),
    /// Goes to a position, disables or restores a Raft rule, and executes the step at that
    /// position again.
    WhatIf(u64, BreakableRule),
    /// Opens the scene with this index.
    Scene(usize),
    /// Opens the scene after the current one.
    NextScene,
    /// Returns to the start of the recording or of the current scene. From there, opens the previous scene.
    PreviousScene,
}

/// An action on a branch. Giving a branch an empty name clears its name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BranchAction {
    /// Switches to the end of another branch.
    SwitchTo(BranchId),
    /// Renames a branch.
    Rename(BranchId, String),
    /// Deletes a branch.
    Delete(BranchId),
}

/// A change to the talk. A number is a scene's index, and a string is a name or a note.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TalkAction {
    /// Begins to record a new scene from the moment on screen.
    Record(String),
    /// Begins to record a new scene from the end of the [latest take](share::Talk::latest_take).
    RecordNext(String),
    /// Begins to record a scene again from its start.
    RecordAgain(usize),
    /// Ends the recording, and keeps its take.
    Finish,
    /// Ends the recording, and leaves the talk as it was.
    Cancel,
    /// Adds a lesson or a walkthrough after the current scene.
    Add(String, BuiltIn),
    /// Renames a scene. An empty name is ignored.
    Rename(usize, String),
    /// Replaces a scene's note.
    SetNote(usize, String),
    /// Changes the pace of a scene's take.
    SetPace(usize, ScenePace),
    /// Swaps a scene with the one after it.
    MoveDown(usize),
    /// Deletes a scene.
    Delete(usize),
    /// Replaces the talk, and opens its first scene if it has one.
    Open(Talk),
}

/// An action on the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClusterAction {
    /// Executes a command.
    Execute(Command),
    /// Delivers a message.
    Deliver(EnvelopeId),
    /// Drops these messages.
    DropEach(Vec<EnvelopeId>),
    /// Delivers the messages in flight, but not the replies that they cause. One that is held back
    /// follows as soon as it is released, and otherwise stays in flight.
    DeliverAll,
    /// Drops the messages in flight.
    DropAll,
    /// Crashes the leader.
    CrashLeader,
    /// Makes the leader send its heartbeat now.
    SendHeartbeat,
    /// Sends a client request to the given server, or to the leader if no server is given. The
    /// request carries the value that the user typed, or the next letter of the alphabet if nothing
    /// was typed.
    Request(Option<ServerId>),
    /// Sends a client request to the leader for a user who cannot see the request field. It carries
    /// the value that the lesson asks for, or else the next letter.
    RequestUntyped,
    /// Sends a read request to the given server, or to the leader if no server is given.
    Read(Option<ServerId>),
    /// Asks the leader to switch to the membership that is selected in the Members panel.
    ChangeMembers,
    /// Enables a Raft option and sets it to the given value. `None` disables the option.
    Switch(Switch, Option<u64>),
    /// Disables or restores a rule.
    ToggleRule(BreakableRule),
    /// Restores all disabled rules.
    RestoreAllRules,
    /// Partitions the network as set up in the Split panel.
    SplitAsPrepared,
    /// Partitions the network according to a preset.
    SplitPreset(Preset),
    /// Cuts the link from the first server to the second, or heals it if it is cut.
    ToggleLink(ServerId, ServerId, LinkDirections),
    /// Runs script lines on the current cluster. See [`Action::play_lines`].
    PlayLines(Deferred<Rc<Script>>),
}

/// An action in the role-play. The user takes a server's *seat*, which means that a prompt asks the
/// user to predict how the server handles each input.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SeatAction {
    /// Takes a server's seat. From then on, each message to that server waits until the user has
    /// answered the prompt.
    Take(ServerId),
    /// Leaves a server's seat.
    Leave(ServerId),
    /// Takes these seats and leaves all others.
    TakeOnly(ServerSet),
    /// Selects the answer to one question of the prompt.
    Choose(usize, Answer),
    /// Leaves one question of the prompt unanswered.
    Clear(usize),
    /// Submits the answers.
    Answer,
    /// Submits the answers, and makes the server send the user's reply even if it is wrong.
    AnswerUncorrected,
    /// Reveals the correct answers to the prompt. If no prompt is open, reveals the answer to the
    /// lesson page's question.
    Reveal,
    /// Delivers the last message again and makes the server send the user's wrong reply.
    Deviate,
    /// Dismisses the verdict, which shows the graded answers, and continues.
    Continue,
}

/// An action that replaces the run or its script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunAction {
    /// Starts a new cluster.
    NewCluster(Settings),
    /// Starts a new run whose initial state is the current cluster.
    FromHere,
    /// Starts a new run from a script. A script with bookmarks replaces the talk instead.
    PlayScript(Program),
    /// Starts a new run from the setup lines of a script, and discards the other lines.
    LoadScenario(Program),
    /// Continues from this position with a script.
    ContinueWithScript(u64, Program),
    /// Opens a link or a file, with its scripts and its lesson.
    OpenShared(Rc<Opened>),
    /// Discards the script and continues the run without it. From a walkthrough, returns to the
    /// user's own run instead.
    LeaveScript,
    /// Opens a run and ignores its attachments.
    Open(Rc<Saved>),
    /// Switches to a state that was restored from browser storage.
    Restore(Rc<AppState>),
    /// Replaces the whole state with one that mirrors what the room's presenter is showing.
    Mirror(Rc<AppState>),
}

/// Whether an action applies to one direction of a link or to both.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkDirections {
    /// The given direction only.
    One,
    /// Both directions.
    Both,
}

/// An action on a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LessonAction {
    /// Opens a lesson at the page with this zero-based index.
    Open(Rc<Lesson>, usize),
    /// Switches to a translation of the current lesson.
    Translate(Rc<Lesson>),
    /// Installs the curriculum once the lessons have loaded.
    InstallCurriculum(Rc<Curriculum>),
    /// Installs a curriculum that follows a *track*, which is a ready-made sequence of lessons.
    InstallTrack(Rc<Curriculum>),
    /// Performs the action that [`AppState::forward`](crate::AppState::forward) returns.
    Forward,
    /// Picks an answer to the page's multiple-choice question, by its index in the lesson file.
    Choose(usize),
    /// Repeats the next missed question, if the lesson is over.
    Repeat,
    /// Shows or hides the controls that the page does not need.
    Explore,
    /// Reports whether a presenter is in control.
    SetPresented(bool),
    /// Reverses the last [`Forward`](Self::Forward).
    Backward,
    /// Closes the lesson but remembers its progress.
    Leave,
    /// Reopens the lesson at the point where the user left it.
    Return,
    /// Suspends the lesson so that the user can experiment with the cluster.
    PlayFreely,
    /// Plays the page's next step if [`AppState::continues_page`](crate::AppState::continues_page) returns `true`.
    ContinuePage,
    /// Advances the story when its delay has elapsed.
    AdvanceStory,
    /// Pauses or resumes the story.
    PauseStory,
}

/// An action that returns to a place in a lesson, or loads the progress in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProgressAction {
    /// Opens a lesson from the file with this name. If it has the title or the file name of the
    /// current custom lesson, it is an edit of that lesson, and opens at the same page.
    OpenFile(Rc<Lesson>, Rc<str>),
    /// Resumes the lesson that was open before a reload. `None` means that the lesson no longer
    /// exists.
    Resume(Option<Rc<Lesson>>),
    /// Opens this lesson at this page after a reload. It is used instead of `Resume` when the
    /// lesson that the user had open has been replaced by this one.
    ResumeAt(Rc<Lesson>, usize),
    /// Repeats a lesson's missed questions, and then returns to the track's results.
    Review(Rc<Lesson>),
    /// Adds the progress from earlier visits and other tabs.
    LoadRecords(Rc<Records>, Device),
    /// Handles the browser's Back or Forward button. Goes to the given lesson page. `None` goes
    /// back to the run that was on screen before the lesson was opened.
    Visit(Option<usize>),
}

/// An action on the user interface that leaves the cluster unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UiAction {
    /// Shows a notice.
    Notify(Notice),
    /// Opens a panel, or closes it if it is open.
    TogglePanel(Panel),
    /// Opens a panel unless it is already open.
    Open(Panel),
    /// Closes a panel if it is open.
    ClosePanel(Panel),
    /// Closes the panel and the server menu, deselects the message and cancels the search.
    Close,
    /// Asks the page to search for a failure without these rules, and to open its walkthrough.
    ShowWhatBreaks(BrokenRules),
    /// Switches to a view, or back to the stage if that view is already shown.
    ToggleView(View),
    /// Shows or hides the role diagram above the view.
    ToggleRoles,
    /// Shows or hides the side column.
    ToggleSideColumn,
    /// Opens a server's menu. `None` closes the menu.
    SelectServer(Option<ServerId>),
    /// Selects a message, or clears the selection.
    SelectMessage(Option<EnvelopeId>),
    /// Asks whether a log entry is safe. The answer stays until the next action.
    SelectEntry(Option<EntryId>),
    /// Selects the next (`true`) or previous (`false`) message in flight.
    CycleMessage(bool),
    /// Sets the value of the next client request.
    SetRequestValue(String),
    /// Adds a server to the proposed membership, or removes it.
    ToggleMember(ServerId),
    /// Moves a server to the next side of the partition that is being set up.
    NextSide(ServerId),
    /// Discards the partition that is being set up, in favor of the network as it is.
    ResetSides,
    /// Sets whether a click on a link of the stage affects only one direction.
    CutOneWay(bool),
    /// Reports that the user has started or stopped dragging along the timeline.
    Scrub(bool),
    /// Sets what the forward and back keys do in a room.
    SetRoomKeys(RoomKeys),
}
