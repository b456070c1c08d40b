//! All that the deferred part of the program can do.

use app_state::{AppState, Notice};
use yew::prelude::*;

use super::background::{Background, BackgroundProps};
use crate::diagram::{Diagram, DiagramProps};
use crate::exam::ExamSheet;
use crate::lesson::{LessonList, LessonListProps, StoryOffer, lesson_page, plan_sheet, role_strip};
use crate::logs::{Logs, LogsProps};
use crate::panels::panel;
use crate::presenter::AudienceView;
use crate::props::{PrintView, PrintViewProps};
use crate::room::{Lobby, LobbyProps, ParticipantView, ParticipantViewProps};
use crate::seat::{seat_bar, seat_panel};
use crate::shell::script_bar::{ScriptBar, ScriptBarProps};
use crate::shell::start;
use crate::shell::why::{Why, WhyProps};
use crate::table::paint::Painter;
use crate::tape::tape;

/// The entry points of the deferred part of the program.
pub struct DeferredPart {
    /// Draws a part of the page.
    pub(super) draw: fn(Part) -> Html,
    /// The run that this tab had before, or else that the address has.
    pub(crate) requested_run: fn() -> Option<Result<AppState, Notice>>,
}

/// The deferred part. What is drawn first must not name it, or all of it is in the first file.
pub static DEFERRED: DeferredPart =
    DeferredPart { draw: Part::draw, requested_run: start::requested_run };

/// A part of the page that the deferred part of the program draws.
#[derive(Clone, PartialEq)]
pub enum Part {
    /// The background work.
    Background(BackgroundProps),
    /// The space-time diagram.
    Diagram(DiagramProps),
    /// All logs.
    Logs(LogsProps),
    /// The audience's view while there is a presenter.
    Audience(AppState, Painter),
    /// The list of lessons.
    LessonList(LessonListProps),
    /// Questions about logs.
    Exam,
    /// The room, as its presenter sees it.
    Lobby(LobbyProps),
    /// A participant's view of somebody else's room.
    Participant(Box<ParticipantViewProps>),
    /// The plan that is followed.
    PlanSheet(AppState),
    /// The story, offered to whoever is new here.
    StoryOffer,
    /// The page that is read.
    Lesson(AppState),
    /// The roles, above the table.
    Roles(AppState),
    /// The seats that are taken.
    SeatBar(AppState),
    /// The input that has reached a seat, with its questions.
    SeatPanel(AppState),
    /// The panel that is open beside the table.
    Panel(AppState),
    /// The column that says why.
    Why(WhyProps),
    /// The tape, and who moves its cursor.
    Tape(AppState, Painter),
    /// The script that is played.
    ScriptBar(Box<ScriptBarProps>),
    /// The props of the paper game.
    PrintView(PrintViewProps),
}

impl Part {
    fn draw(self) -> Html {
        match self {
            Self::Background(props) => html! { <Background ..props /> },
            Self::Diagram(props) => html! { <Diagram ..props /> },
            Self::Logs(props) => html! { <Logs ..props /> },
            Self::Audience(session, painter) => html! { <AudienceView {session} {painter} /> },
            Self::LessonList(props) => html! { <LessonList ..props /> },
            Self::Exam => html! { <ExamSheet /> },
            Self::Lobby(props) => html! { <Lobby ..props /> },
            Self::Participant(props) => html! { <ParticipantView ..*props /> },
            Self::PlanSheet(session) => plan_sheet(&session),
            Self::StoryOffer => html! { <StoryOffer /> },
            Self::Lesson(session) => lesson_page(&session),
            Self::Roles(session) => role_strip(&session),
            Self::SeatBar(session) => seat_bar(&session),
            Self::SeatPanel(session) => seat_panel(&session),
            Self::Panel(session) => panel(&session),
            Self::Why(props) => html! { <Why ..props /> },
            Self::Tape(session, painter) => tape(&session, &painter),
            Self::ScriptBar(props) => html! { <ScriptBar ..*props /> },
            Self::PrintView(props) => html! { <PrintView ..props /> },
        }
    }

    /// Markup that reserves the part's space until it has loaded, so that the layout doesn't jump.
    pub(super) fn placeholder(&self) -> Html {
        match self {
            Self::Tape(..) => html! { <div class="tape"><div class="tape-strip"></div></div> },
            _ => html! {},
        }
    }

    /// Whether somebody waits for it while it is on its way.
    pub(super) fn is_awaited(&self) -> bool {
        match self {
            Self::Diagram(_)
            | Self::Logs(_)
            | Self::LessonList(_)
            | Self::Exam
            | Self::Lobby(_)
            | Self::PlanSheet(_)
            | Self::PrintView(_) => true,
            Self::Panel(session) => session.panel.is_some_and(|panel| !panel.hides_the_table()),
            // Nobody waits for these: the tape's place is kept, and before this part is there nobody has
            // opened a lesson, taken a seat or played a script.
            Self::Audience(..)
            | Self::Participant(_)
            | Self::Background(_)
            | Self::StoryOffer
            | Self::Lesson(_)
            | Self::Roles(_)
            | Self::SeatBar(_)
            | Self::SeatPanel(_)
            | Self::Why(_)
            | Self::Tape(..)
            | Self::ScriptBar(_) => false,
        }
    }
}
