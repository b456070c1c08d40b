//! The presenter's side of a room: its page conducts all tables, of which the stage shows one.

use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::room::{Conductor, Divergence, RunFollower};
use app_state::{Action, AppState, ClockAction, Panel, Reading, RunAction, SeatAction, UiAction};
use cluster::Cluster;
use room::{Poll, Room, RoomAct, RoomQuestion};

use super::desk::RoomDesk;
use crate::ui::shared::Shared;

/// How long it takes until a server that nobody plays hands over its next note, in milliseconds.
const PACE_MS: u64 = 1_500;

/// The tables, and how far each has come.
#[derive(Default)]
pub(super) struct Presenting {
    tables: Vec<PresentedTable>,
    /// The one that the stage shows.
    shown: usize,
    /// Whether the runs here are the room's: this page conducts, and has all that another one did before.
    conducts: bool,
    /// The table that somebody wants on the stage.
    wanted: Option<usize>,
    /// The open panel, and whether the room had an exam question, at the last check.
    exam_before: (Option<Panel>, bool),
}

/// A table of the room.
struct PresentedTable {
    conductor: Conductor,
    follower: RunFollower,
    /// The page's state if it showed this table; `None` for the table that it does show.
    hidden: Option<AppState>,
    /// Up to when its clock has gone on, in milliseconds on the wall.
    at_ms: u64,
    /// The last update from the conducting page that was shown here.
    seen: Option<SeenTable>,
    /// Whether that can't be shown.
    is_unreadable: bool,
}

/// A step that brings the presenter's pages and the room into agreement about the exam.
enum ExamStep {
    /// It is opened here.
    Open,
    /// It is closed here.
    Close,
    /// The room is not asked any more.
    PutAway,
}

/// The last entry about a table, and whether there were lessons.
type SeenTable = (u64, bool);

impl Presenting {
    /// A page that conducts, and whose stage shows this table, from 0.
    pub(super) fn conducting(shown: usize) -> Self {
        Self { shown, conducts: true, ..Self::default() }
    }

    /// Whether the runs here are the room's.
    pub(super) fn conducts(&self) -> bool {
        self.conducts
    }

    /// The table that the stage shows, if this page conducts.
    pub(super) fn conducted(&self) -> Option<usize> {
        self.conducts.then_some(self.shown)
    }

    /// Somebody wants this table on the stage, from 0.
    pub(super) fn want(&mut self, number: usize) {
        self.wanted = Some(number);
    }

    /// Conducts, or shows what another page of the presenter does, until this one has to conduct: because somebody
    /// does something here, or the other one is gone.
    pub(super) fn keep_up(desk: &mut RoomDesk, shared: &Shared, session: &AppState) {
        let Some(client) = &mut desk.client else {
            return;
        };
        if client.is_idle() {
            let is_asked = client.room().exam_number().is_some();
            match desk.presenting.exam_step(session.panel, is_asked) {
                Some(ExamStep::Open) => shared.act(UiAction::Open(Panel::Exam)),
                Some(ExamStep::Close) => shared.act(UiAction::Close),
                Some(ExamStep::PutAway) => return desk.lead(RoomAct::PutAway),
                None => {}
            }
        }
        let conducts = client.conducts();
        if conducts && desk.presenting.conducts {
            return Self::conduct(desk, shared, session);
        }
        let is_missed = client.misses_conductor(js_sys::Date::now() as u64);
        let is_asked = session.wants_to_conduct() || desk.presenting.wanted.is_some();
        let asks = !conducts && client.is_idle() && (is_asked || is_missed);
        desk.presenting.stand_by(client.room(), shared, session, conducts);
        if asks {
            desk.ask(RoomAct::Conduct);
        }
    }

    /// The step that keeps the exam open on all of the presenter's pages, or on none. A presenter
    /// who opens the room's panel meanwhile returns to the exam.
    fn exam_step(&mut self, panel: Option<Panel>, is_asked: bool) -> Option<ExamStep> {
        let (panel_before, was_asked) = std::mem::replace(&mut self.exam_before, (panel, is_asked));
        match (panel_before, panel) {
            (_, Some(Panel::Exam)) => (was_asked && !is_asked).then_some(ExamStep::Close),
            _ if !is_asked => None,
            (Some(Panel::Room), None) => Some(ExamStep::Open),
            _ if !was_asked => Some(ExamStep::Open),
            (Some(_), None) => Some(ExamStep::PutAway),
            _ => None,
        }
    }

    /// Does what is next at each table, and tells the room.
    fn conduct(desk: &mut RoomDesk, shared: &Shared, session: &AppState) {
        if let Some(number) = desk.presenting.wanted.take() {
            return desk.presenting.show(number, shared, session);
        }
        let Some(client) = desk.client.as_ref().filter(|client| client.is_idle()) else {
            return;
        };
        let (room, here) = (client.room(), client.here());
        let shown = u8::try_from(desk.presenting.shown).unwrap_or(u8::MAX);
        let turns = (room.stage != shown).then_some(RoomAct::Stage(shown));
        if let Some(act) = turns.or_else(|| question_act(session, room)) {
            return desk.ask(act);
        }
        desk.presenting.lay_tables(room, session);
        let now_ms = js_sys::Date::now() as u64;
        let mut acts = Vec::new();
        for table in &mut desk.presenting.tables {
            let step = match &mut table.hidden {
                None => table.conductor.next(session, room, here, (shared.now(), now_ms)),
                Some(hidden) => {
                    // Whoever looks on has to see one note after the other.
                    let is_turn = now_ms / PACE_MS != table.at_ms / PACE_MS;
                    let along = hidden.next_beside(session, is_turn);
                    *hidden = along.into_iter().fold(hidden.clone(), AppState::after);
                    go_on(hidden, session, now_ms.saturating_sub(table.at_ms));
                    let now = (hidden.cluster().now(), now_ms);
                    table.conductor.next(hidden, room, here, now)
                }
            };
            table.at_ms = now_ms;
            let Some(step) = step else {
                continue;
            };
            for action in step.actions {
                match &mut table.hidden {
                    None => shared.act(action),
                    Some(hidden) => *hidden = hidden.clone().after(action),
                }
            }
            acts.extend(step.act);
        }
        for act in acts {
            desk.ask(act);
        }
    }

    /// Shows all tables as the page does that conducts; or goes on in its place.
    fn stand_by(&mut self, room: &Room, shared: &Shared, session: &AppState, takes_over: bool) {
        self.conducts = false;
        self.lay_tables(room, session);
        if self.shown != usize::from(room.stage) {
            return self.show(room.stage.into(), shared, session);
        }
        self.conducts = takes_over;
        let has_lessons = !session.curriculum().catalog.lessons().is_empty();
        for (number, table) in (0..).zip(&mut self.tables) {
            let last = room.tables.get(usize::from(number)).map_or(0, |table| table.number);
            let news = Some((last, has_lessons));
            if !takes_over && std::mem::replace(&mut table.seen, news) == news {
                continue;
            }
            let hidden = table.hidden.take().map(|hidden| hidden.on_page_of(session));
            let page = hidden.as_ref().unwrap_or(session);
            let next = match takes_over {
                true => table.follower.take_over(page, room, number),
                false => table.follower.stand_by(page, room, number),
            };
            table.is_unreadable = next.is_err();
            self.conducts &= next.is_ok();
            (table.conductor, table.at_ms) = (Conductor::of(number), js_sys::Date::now() as u64);
            match (hidden, next) {
                (None, Ok(page)) => shared.act(RunAction::Follow(page.into())),
                (None, Err(_)) => {}
                (Some(_), Ok(page)) => {
                    let now = page.shown_until().unwrap_or_else(|| page.cluster().now());
                    table.hidden = Some(page.after(ClockAction::Tick(now)));
                }
                (hidden, Err(_)) => table.hidden = hidden,
            }
        }
    }

    /// As many tables as people sit at. A new one begins as what the stage shows; one that the room knows goes on as
    /// the room has it.
    fn lay_tables(&mut self, room: &Room, session: &AppState) {
        let tables = room.participants.values().filter_map(|it| it.seat).map(|seat| seat.table);
        let last = tables.chain([room.stage]).max().map_or(0, usize::from).max(self.shown);
        while self.tables.len() <= last {
            let number = self.tables.len();
            let nth = u8::try_from(number).unwrap_or(u8::MAX);
            let hidden = (number != self.shown).then(|| {
                let page = session.clone().without_wants().after(ClockAction::Animate(false));
                let known = RunFollower::default().take_over(&page, room, nth);
                known.unwrap_or_else(|_| page.leading())
            });
            self.tables.push(PresentedTable {
                conductor: Conductor::of(nth),
                follower: RunFollower::default(),
                hidden,
                at_ms: js_sys::Date::now() as u64,
                seen: None,
                is_unreadable: false,
            });
        }
    }

    /// The stage shows another table from now on.
    fn show(&mut self, number: usize, shared: &Shared, session: &AppState) {
        let next = self.tables.get_mut(number).and_then(|table| table.hidden.take());
        let Some(next) = next else {
            return;
        };
        if let Some(table) = self.tables.get_mut(self.shown) {
            // Nobody sees the step that is being shown to its end.
            let step =
                session.animation().map(|animation| ClockAction::FinishStep(animation.number));
            let page = session.clone().without_wants();
            let settled = step.into_iter().fold(page, AppState::after);
            table.hidden = Some(settled.after(ClockAction::Animate(false)));
        }
        self.shown = number;
        let next = next.on_page_of(session).after(ClockAction::Animate(session.animate));
        shared.act(RunAction::Follow(next.into()));
    }

    /// Whether the room can't be shown the run of a table.
    pub(super) fn cannot_be_followed(&self) -> bool {
        self.tables.iter().any(|it| it.is_unreadable || it.conductor.unwritable().is_some())
    }

    /// Whether this page comes to other states than the one that conducts.
    pub(super) fn differs(&self) -> bool {
        let differs = |it: &PresentedTable| it.follower.divergence() == Some(Divergence::Lasting);
        !self.conducts && self.tables.iter().any(differs)
    }

    /// The table that the stage shows, from 0.
    pub(super) fn shown(&self) -> usize {
        self.shown
    }

    /// The clusters of the tables; `None` for the one that the stage shows.
    pub(super) fn clusters(&self) -> Vec<Option<Rc<Cluster>>> {
        let cluster = |table: &PresentedTable| table.hidden.as_ref().map(|it| it.cluster().clone());
        self.tables.iter().map(cluster).collect()
    }
}

/// A table that nobody sees goes on as the presenter wants it for all: notes are held or not, and the clock
/// runs unless the presenter has stopped it.
fn go_on(hidden: &mut AppState, shown: &AppState, passed_ms: u64) {
    let is_answering = shown.asked().is_some() || shown.verdict().is_some();
    let runs = shown.is_playing() || is_answering;
    let stands = !hidden.is_playing() && hidden.asked().is_none();
    let mut actions: Vec<Action> = Vec::new();
    if hidden.is_holding() != shown.is_holding() {
        actions.push(ClockAction::ToggleHold.into());
    } else if hidden.verdict().is_some() {
        actions.push(SeatAction::GoOn.into());
    } else if !hidden.is_holding() && runs == stands && hidden.asked().is_none() {
        actions.push(ClockAction::PlayPause.into());
    }
    let passed = passed_ms * 1_000 / u64::from(shown.slowness());
    actions.push(ClockAction::Tick(hidden.cluster().now() + passed).into());
    let at_speed = hidden.clone().at_slowness(shown.slowness());
    *hidden = actions.into_iter().fold(at_speed, AppState::after);
}

/// The act that asks, reveals or withdraws a poll, so that the room has the question of the current
/// lesson page.
fn question_act(session: &AppState, room: &Room) -> Option<RoomAct> {
    // The exam comes before a lesson. After a reload the lesson comes a little later than the room.
    if room.exam_number().is_some() || session.lesson_to_take_up().is_some() {
        return None;
    }
    let Some((poll, is_shown, right)) = session.open_reading().and_then(question_of) else {
        return room.poll.is_some().then_some(RoomAct::PutAway);
    };
    if room.poll.as_ref() != Some(&poll) {
        return (!is_shown).then_some(RoomAct::Ask(poll));
    }
    (is_shown && !room.revealed).then_some(RoomAct::Reveal { right })
}

/// The current page's poll for the room, whether its answer is shown, and the right choices.
fn question_of(reading: &Reading) -> Option<(Poll, bool, Option<BTreeSet<u8>>)> {
    let question = place_of(reading);
    if reading.lesson().pages[reading.page()].goal().is_some() {
        let poll = Poll { question, choices: 1, several: false };
        return Some((poll, reading.steps().0 > 0, Some([0].into())));
    }
    let choices = reading.choices();
    let right = choices.iter().position(|choice| choice.is_right);
    let right = right.and_then(|nth| Some([nth.try_into().ok()?].into()));
    let choices = choices.len().try_into().unwrap_or(u8::MAX);
    let poll = Poll { question, choices, several: false };
    (choices > 0).then_some((poll, reading.answer().is_shown, right))
}

/// The room's identifier for the question of the current lesson page.
pub(super) fn place_of(reading: &Reading) -> RoomQuestion {
    RoomQuestion::Page { lesson: reading.lesson().slug.clone(), page: reading.page() }
}
