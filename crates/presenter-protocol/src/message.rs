//! The JSON messages between the presenter's window and the *stage*, the window that the audience
//! sees.
//!
//! The stage reports its state, and the presenter sends commands. Unknown messages are ignored,
//! because the other window may run a different version of the app.

use app_state::keys::{Effect, KeyPress, Screen, ScreenEffect};
use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Preset, ProgressAction,
    TravelAction, UiAction,
};
use cluster::{Command, EnvelopeId};
use raft::{Micros, Term};
use serde::{Deserialize, Serialize};
use share::View;

use super::timer::LessonTimer;

/// A message from one window to the other.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PresenterMessage {
    /// The state of the named stage.
    Report(String, Box<StageReport>),
    /// The named stage is closing or reloading.
    Left(String),
    /// The named stage has run or rejected the lines of a [`PresenterCommand::Play`].
    Played(String, PlayOutcome),
    /// A command for the named stage. Without a name, it only asks every stage for a report.
    Command(Option<String>, PresenterCommand),
}

/// The stage's response to script lines.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PlayOutcome {
    /// The lines, as they were sent.
    pub lines: String,
    /// The reason why the stage has rejected them, if it has.
    pub refusal: Option<String>,
}

/// A command from a presenter to the stage.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the variants are named after their buttons")]
pub enum PresenterCommand {
    /// A presenter's window has opened. The stage hides its controls and sends a report.
    Hello,
    /// A presenter's window is still open.
    Heartbeat,
    /// A presenter's window has closed.
    Bye,
    /// A key was pressed in the presenter's window.
    Key(KeyPress),
    /// Advances the lesson, as the stage's forward button does.
    Forward,
    /// Reverses the last [`Forward`](Self::Forward).
    Backward,
    /// Runs the next event or, in a lesson, the next step.
    Step,
    /// Goes back one event or, in a lesson, one step.
    Back,
    Rewind,
    PlayPause,
    Hold,
    Slower,
    Faster,
    Auto,
    FixSpeed,
    CrashLeader,
    /// Isolates the leader.
    Split,
    LeaderInMinority,
    /// Selects the message with this ID.
    Select(u64),
    /// Delivers the message with this ID.
    Deliver(u64),
    /// Drops the message with this ID.
    Drop(u64),
    DeliverAll,
    DropAll,
    /// Duplicates the message with this ID.
    Duplicate(u64),
    /// Sets whether Step passes over routine messages.
    SkipRoutine(bool),
    Heal,
    SplitVote,
    /// Sends a client request, without the text in the stage's field.
    Request,
    ReturnToLesson,
    LeaveLesson,
    Read,
    Undo,
    Redo,
    /// Switches to a view, or back to the cluster view if that view is already shown.
    ToggleView(#[serde(with = "ViewDef")] View),
    ToggleRoles,
    ToggleSideColumn,
    /// Blanks the audience's screen, or restores it if it is already blank.
    Blank,
    /// Reveals the answer to the open question. If no question is open, shows or hides the speaker
    /// notes on the audience's screen.
    Reveal,
    /// Runs the given lines of a script.
    Play(String),
    /// Opens the named lesson at the given page. Pages are numbered from 0.
    Open(String, usize),
    /// Goes to this page of the open lesson. Pages are numbered from 0.
    Page(usize),
    /// Opens the scene with this index.
    Scene(usize),
    NextScene,
    PreviousScene,
    /// Opens the first scene, and resets the talk's timer.
    StartTalk,
    /// Pauses or resumes the timer of the talk or the lesson.
    PauseTimer,
    ResetTimer,
}

/// The serialized form of [`View`].
#[derive(Serialize, Deserialize)]
#[serde(remote = "View")]
enum ViewDef {
    #[serde(rename = "Table")]
    Cluster,
    Diagram,
    Logs,
}

impl PresenterCommand {
    /// Returns the effect of this command in this state, or `None` if it has none on the stage.
    #[must_use]
    pub fn effect(&self, state: &AppState, screen: Screen) -> Option<Effect> {
        let typed_request = Effect::Dispatch(ClusterAction::Request(None).into());
        state.route_remote(match self {
            Self::Key(press) if press.shortcut(screen) == Some(typed_request) => {
                Effect::Dispatch(Self::Request.action()?)
            }
            Self::Key(press) => return state.route_key(press, screen),
            Self::Blank => Effect::Screen(ScreenEffect::ToggleBlank),
            // Like their keys, these buttons first restore the picture.
            Self::Forward | Self::Backward | Self::Step | Self::Back | Self::PlayPause
                if screen == Screen::Blank =>
            {
                Effect::Screen(ScreenEffect::ToggleBlank)
            }
            Self::Scene(_) | Self::NextScene | Self::PreviousScene | Self::StartTalk
                if screen == Screen::Blank =>
            {
                Effect::Unblank(self.action()?)
            }
            Self::Reveal => Effect::Screen(ScreenEffect::Reveal),
            _ => Effect::Dispatch(self.action()?),
        })
    }

    /// Returns the action for this command, or `None` if the command is not simply an action.
    #[must_use]
    pub fn action(&self) -> Option<Action> {
        Some(match self {
            Self::Forward => Action::Lesson(LessonAction::Forward),
            Self::Backward => Action::Lesson(LessonAction::Backward),
            Self::Step => Action::Clock(ClockAction::Step),
            Self::Back => Action::Travel(TravelAction::Back),
            Self::PlayPause => Action::Clock(ClockAction::PlayPause),
            Self::Hold => Action::Clock(ClockAction::ToggleHold),
            Self::Slower => Action::Clock(ClockAction::Slower),
            Self::Faster => Action::Clock(ClockAction::Faster),
            Self::CrashLeader => Action::Cluster(ClusterAction::CrashLeader),
            Self::Split => Action::Cluster(ClusterAction::SplitPreset(Preset::LeaderAlone)),
            Self::LeaderInMinority => ClusterAction::SplitPreset(Preset::LeaderInMinority).into(),
            Self::Rewind => TravelAction::Rewind.into(),
            Self::Auto => ClockAction::Auto.into(),
            Self::FixSpeed => ClockAction::FixSpeed.into(),
            Self::Select(id) => UiAction::SelectMessage(Some(EnvelopeId(*id))).into(),
            Self::Deliver(id) => ClusterAction::Deliver(EnvelopeId(*id)).into(),
            Self::Drop(id) => ClusterAction::Execute(Command::Drop(EnvelopeId(*id))).into(),
            Self::DeliverAll => ClusterAction::DeliverAll.into(),
            Self::DropAll => ClusterAction::DropAll.into(),
            Self::Duplicate(id) => {
                ClusterAction::Execute(Command::Duplicate(EnvelopeId(*id))).into()
            }
            Self::SkipRoutine(skips) => ClockAction::SkipRoutine(*skips).into(),
            Self::Heal => Action::Cluster(ClusterAction::Execute(Command::Heal)),
            Self::SplitVote => Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
            Self::Request => Action::Cluster(ClusterAction::RequestUntyped),
            Self::Read => Action::Cluster(ClusterAction::Read(None)),
            Self::Undo => Action::Travel(TravelAction::Undo),
            Self::Redo => Action::Travel(TravelAction::Redo),
            Self::ToggleView(view) => Action::Ui(UiAction::ToggleView(*view)),
            Self::Play(lines) => Action::play_lines(lines),
            Self::Page(page) => ProgressAction::Visit(Some(*page)).into(),
            Self::Scene(index) => TravelAction::Scene(*index).into(),
            Self::StartTalk => TravelAction::Scene(0).into(),
            Self::NextScene => TravelAction::NextScene.into(),
            Self::PreviousScene => TravelAction::PreviousScene.into(),
            Self::ToggleRoles => UiAction::ToggleRoles.into(),
            Self::ToggleSideColumn => UiAction::ToggleSideColumn.into(),
            Self::ReturnToLesson => Action::Lesson(LessonAction::Return),
            Self::LeaveLesson => Action::Lesson(LessonAction::Leave),
            Self::Hello
            | Self::Heartbeat
            | Self::Bye
            | Self::Key(_)
            | Self::Blank
            | Self::Reveal
            | Self::Open(..)
            | Self::PauseTimer
            | Self::ResetTimer => return None,
        })
    }
}

/// The state of a stage, as reported to its presenters.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StageReport {
    /// The language of the stage's user interface.
    pub lang: String,
    /// The position in the current lesson.
    pub position: Option<LessonPosition>,
    /// The serialized lesson. It is sent only for a lesson that was opened from a file, because the
    /// presenter's catalog does not include such a lesson.
    pub text: Option<String>,
    /// The user's current task, as a sentence.
    pub task: Option<String>,
    /// The label of the forward button, or `None` at the end of the course.
    pub forward: Option<String>,
    /// Whether the forward and back keys do more than Step and Back, as they do in a lesson.
    #[serde(default)]
    pub is_guided: bool,
    /// Whether the simulation has diverged from the lesson's script.
    pub has_diverged: bool,
    /// Whether a command has caused that, which the forward key would undo.
    #[serde(default)]
    pub offers_undo: bool,
    /// The names of the talk's scenes, in order.
    #[serde(default)]
    pub scenes: Vec<String>,
    /// The index of the current scene.
    pub scene: Option<usize>,
    /// The speaker's note for that scene.
    #[serde(default)]
    pub scene_note: String,
    /// Whether the timer is that of the talk.
    #[serde(default)]
    pub times_talk: bool,
    /// Whether the arrow keys are the forward and back keys, rather than those of Step and Back.
    #[serde(default)]
    pub arrows_lead_scene: bool,
    /// Whether the clock is running.
    pub is_playing: bool,
    /// Whether messages are held.
    pub is_holding: bool,
    /// The virtual time, in microseconds.
    pub time: Micros,
    /// The number of real seconds per second of virtual time.
    pub slowdown: u32,
    /// Whether the speed is Auto.
    #[serde(default)]
    pub is_auto: bool,
    /// The ID of the selected message.
    pub selected: Option<u64>,
    /// The commands that are not available, each with the reason.
    #[serde(default)]
    pub disabled: Vec<(PresenterCommand, String)>,
    /// The text of the current notice, or else the announcement of the next recorded command.
    pub notice: Option<String>,
    /// The lessons planned for this workshop, as a serialized `lesson::Plan`.
    pub plan: String,
    /// The time spent on the talk, or else on the lesson.
    pub timer: LessonTimer,
    /// Whether the controls are hidden.
    pub hides_controls: bool,
    /// Whether the screen is blanked.
    pub is_blank: bool,
    /// Whether the audience can see the speaker notes for the current lesson page.
    pub is_revealed: bool,
    /// The view shown in the center of the stage.
    #[serde(with = "ViewDef")]
    pub view: View,
    /// Whether the role diagram is shown.
    #[serde(default)]
    pub shows_roles: bool,
    /// Whether the side column is hidden.
    #[serde(default)]
    pub is_wide: bool,
    /// The description of the safety violation, if there is one.
    pub violation: Option<String>,
    /// The servers.
    pub servers: Vec<ServerReport>,
    /// The list of the messages in flight. It is empty while the clock is running.
    #[serde(default)]
    pub rows: Vec<MessageRow>,
    /// The number of messages in flight, including those that a long list leaves out.
    #[serde(default)]
    pub message_count: usize,
    /// Whether Step passes over routine messages.
    #[serde(default)]
    pub skips_routine: bool,
    /// The status of the room that the stage presents, in one line.
    #[serde(default)]
    pub room: Option<String>,
    /// Whether the plan includes the games on the phones.
    #[serde(default)]
    pub plays_games: bool,
    /// Whether the audience sees another activity instead of the cluster. If so, the report describes
    /// neither the cluster nor the lesson.
    #[serde(default)]
    pub is_replaced: bool,
}

impl StageReport {
    /// Returns the reason why a command is not available.
    #[must_use]
    pub fn rejection(&self, command: &PresenterCommand) -> Option<&str> {
        self.disabled.iter().find(|(it, _)| it == command).map(|(_, reason)| reason.as_str())
    }
}

/// A row in either window's list of the messages in flight.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct MessageRow {
    /// The ID of the message that the row's buttons act on.
    pub id: u64,
    /// The IDs of the identical messages that share the row.
    pub ids: Vec<u64>,
    /// The sender and the receiver, such as `S1→S2`.
    pub route: String,
    /// The kind of message.
    pub title: String,
    /// A short description of what the message carries.
    pub detail: String,
    /// For a reply, whether the request succeeded.
    pub is_positive: Option<bool>,
    /// The text that marks a duplicate, or says why the message cannot arrive now.
    pub tag: Option<String>,
    /// Whether Step delivers the message next.
    pub is_next: bool,
    /// Whether the message is selected.
    pub is_selected: bool,
    /// Whether the row is drawn gray, as routine traffic.
    pub is_routine: bool,
}

impl MessageRow {
    /// Names the message by its link, its kind and what it carries.
    #[must_use]
    pub fn label(&self) -> String {
        let Self { route, title, detail, .. } = self;
        let separator = if detail.is_empty() { "" } else { " · " };
        format!("{route} {title}{separator}{detail}")
    }
}

/// A summary of one server, for the presenter.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ServerReport {
    /// The name, such as `S1`.
    pub server: String,
    /// The symbol of its role.
    pub symbol: String,
    /// The label of its role or state.
    pub state: String,
    /// The current term.
    pub term: Term,
    /// The log, such as `a@1 b@1`.
    pub log: String,
    /// Whether it has crashed.
    pub is_crashed: bool,
    /// Whether it is paused.
    pub is_paused: bool,
}

/// A position in a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct LessonPosition {
    /// The lesson's ID.
    pub slug: String,
    /// The zero-based index of the page.
    pub page: usize,
    /// The number of completed steps on the page.
    pub done: usize,
    /// The total number of steps on the page.
    pub count: usize,
    /// Whether the user has left the lesson. A closed lesson keeps its progress.
    pub is_closed: bool,
}

impl PresenterMessage {
    /// Serializes the message.
    #[must_use]
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("a message has only JSON-compatible fields")
    }

    /// Parses a message. Returns `None` if it is invalid or unknown.
    #[must_use]
    pub fn from_text(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }
}
