//! The parts of the page whose code is *deferred*. Deferred code ships in separate WebAssembly
//! files, which are downloaded after the first paint.

use app_state::{AppState, Notice};
use yew::prelude::*;

use super::background::{Background, BackgroundProps, Tools, ToolsProps};
use crate::app::header::HeaderProps;
use crate::app::projector::ProjectorHeader;
use crate::app::script_bar::{ScriptBar, ScriptBarProps};
use crate::app::start;
use crate::diagram::{Diagram, DiagramProps};
use crate::experiment::ExperimentView;
use crate::inspector::history::{History, HistoryProps};
use crate::lesson::{
    LessonList, LessonListProps, UnsavedWarning, lesson_page, plan_overview, role_strip,
};
use crate::panels::FromHere;
use crate::panels::panel;
use crate::print::{PrintView, PrintViewProps};
use crate::room::{
    ExamSheet, GameScreens, Lobby, LobbyProps, ParticipantView, ParticipantViewProps, ReplyAnswers,
    poll_slots, room_offer,
};
use crate::search::rules::{RuleGroup, RuleGroupProps};
use crate::search::walkthrough::walkthrough;
use crate::seat::{seat_bar, seat_panel};
use crate::talk::talk_bar;

/// An amount of deferred code. Each scope includes the ones before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Scope {
    /// The code that a participant needs to join a room, follow it and vote.
    Participant,
    /// The code with which a participant plays, attempts a challenge and sees their results.
    Games,
    /// All of the code.
    Everything,
}

/// The entry points of the deferred code.
pub struct DeferredPart {
    /// The code that these entry points reach.
    pub(super) scope: Scope,
    /// The function that renders a part. It returns `None` for a part outside the scope.
    pub(super) render: fn(Part) -> Option<Html>,
    /// The function that restores the run that was open before the page was reloaded. If there is
    /// no such run, it loads the one in the URL.
    pub(crate) requested_run: fn() -> Option<Result<AppState, Notice>>,
}

/// The root of the deferred code. Code that runs before the first paint must not refer to this
/// static. Otherwise the deferred code would end up in the first WebAssembly file.
pub static DEFERRED: DeferredPart = DeferredPart {
    scope: Scope::Everything,
    render: Part::render,
    requested_run: start::requested_run,
};

/// The root of a participant's deferred code, with the same restriction.
pub static PARTICIPANT: DeferredPart = DeferredPart {
    scope: Scope::Participant,
    render: Part::render_for_participant,
    requested_run: start::requested_run,
};

/// The root of the code for a participant's games, with the same restriction.
pub static GAMES: DeferredPart = DeferredPart {
    scope: Scope::Games,
    render: Part::render_for_games,
    requested_run: start::requested_run,
};

impl PartialEq for DeferredPart {
    fn eq(&self, other: &Self) -> bool {
        self.scope == other.scope
    }
}

/// A part of the page that the deferred code renders.
#[derive(Clone, PartialEq)]
pub enum Part {
    /// The background tasks.
    Background(BackgroundProps),
    /// The background tasks that a participant does not need.
    Tools(ToolsProps),
    /// The warning that the browser cannot store the learner's progress.
    UnsavedWarning,
    /// The button that starts a new run, with the reason why it is disabled.
    FromHere(Option<cluster::Rejection>),
    /// The space-time diagram.
    Diagram(DiagramProps),
    /// The inspector's History tab.
    History(HistoryProps),
    /// The header of the projector view.
    Projector(HeaderProps),
    /// The list of lessons.
    LessonList(LessonListProps),
    /// The exam.
    Exam,
    /// The election experiment.
    Experiment,
    /// The presenter's lobby for a room.
    Lobby(LobbyProps),
    /// A participant's view of a room.
    Participant(Box<ParticipantViewProps>),
    /// A participant's view of a game, of its discussion or of the results.
    GameScreens,
    /// The questions for the server that a participant plays in a lesson.
    ParticipantSeat(AppState),
    /// The overview of the active lesson plan.
    PlanOverview(AppState),
    /// The current page of a lesson, or the offer of the tour.
    Lesson(AppState),
    /// The state diagram of the server roles (follower, candidate and leader), shown above the
    /// stage.
    Roles(AppState),
    /// The bar that shows the user's score and the servers that the user is acting as.
    SeatBar(AppState),
    /// The panel for a user who is acting as a server. It shows the questions to answer, or the
    /// graded answers.
    SeatPanel(AppState),
    /// The panel next to the stage.
    Panel(AppState),
    /// The progress of a script.
    ScriptBar(Box<ScriptBarProps>),
    /// The bar of a walkthrough, or the progress of the search for one.
    Walkthrough(AppState),
    /// The bar of a talk.
    Talk(AppState),
    /// The rules that protect a safety property, or liveness.
    Rules(RuleGroupProps),
    /// The printable materials for the pen-and-paper role-play.
    PrintView(PrintViewProps),
}

impl Part {
    fn render_for_participant(self) -> Option<Html> {
        match self {
            Self::Background(props) => Some(html! { <Background ..props /> }),
            Self::Participant(props) => Some(html! { <ParticipantView ..*props /> }),
            _ => None,
        }
    }

    fn render_for_games(self) -> Option<Html> {
        match self {
            Self::GameScreens => Some(html! { <GameScreens /> }),
            Self::ParticipantSeat(state) => Some(seat_panel(&state)),
            // A participant attempts a challenge in the lesson player.
            Self::Lesson(state) => Some(lesson_page(&state, poll_slots())),
            Self::Roles(state) => Some(role_strip(&state)),
            _ => self.render_for_participant(),
        }
    }

    fn render(self) -> Option<Html> {
        Some(match self {
            Self::Background(_)
            | Self::Participant(_)
            | Self::GameScreens
            | Self::ParticipantSeat(_)
            | Self::Lesson(_)
            | Self::Roles(_) => {
                return self.render_for_games();
            }
            Self::Tools(props) => html! { <Tools ..props /> },
            Self::FromHere(reason) => html! { <FromHere {reason} /> },
            Self::UnsavedWarning => html! { <UnsavedWarning /> },
            Self::Diagram(props) => html! { <Diagram ..props /> },
            Self::History(props) => html! { <History ..props /> },
            Self::Projector(props) => html! { <ProjectorHeader ..props /> },
            Self::LessonList(props) => html! { <LessonList ..props /> },
            Self::Exam => html! { <ExamSheet /> },
            Self::Experiment => html! { <ExperimentView /> },
            Self::Lobby(props) => html! { <Lobby ..props /> },
            Self::PlanOverview(state) => plan_overview(&state, room_offer(&state)),
            Self::SeatBar(state) => seat_bar(&state),
            Self::SeatPanel(state) => html! { <>{ seat_panel(&state) }<ReplyAnswers /></> },
            Self::Panel(state) => panel(&state),
            Self::ScriptBar(props) => html! { <ScriptBar ..*props /> },
            Self::Walkthrough(state) => walkthrough(&state),
            Self::Talk(state) => talk_bar(&state),
            Self::Rules(props) => html! { <RuleGroup ..props /> },
            Self::PrintView(props) => html! { <PrintView ..props /> },
        })
    }

    /// Returns whether the user is waiting for this part, and so should see a loading message.
    pub(super) fn needs_loading_message(&self) -> bool {
        match self {
            Self::Diagram(_)
            | Self::History(_)
            | Self::LessonList(_)
            | Self::Exam
            | Self::Experiment
            | Self::Lobby(_)
            | Self::GameScreens
            | Self::PlanOverview(_)
            | Self::PrintView(_) => true,
            Self::ParticipantSeat(state) => state.playback().prompt().is_some(),
            // A participant can attempt a challenge before the games have loaded.
            Self::Lesson(state) => state.lessons().is_open(),
            Self::Walkthrough(state) => state.ui().searched_rules().is_some(),
            Self::Panel(state) => state.ui().panel().is_some_and(|panel| !panel.covers_stage()),
            // The user cannot act as a server or run a script until the deferred
            // code has loaded.
            Self::Projector(_)
            | Self::Participant(_)
            | Self::Background(_)
            | Self::Tools(_)
            | Self::UnsavedWarning
            | Self::FromHere(_)
            | Self::Roles(_)
            | Self::SeatBar(_)
            | Self::SeatPanel(_)
            | Self::Talk(_)
            | Self::Rules(_)
            | Self::ScriptBar(_) => false,
        }
    }
}
