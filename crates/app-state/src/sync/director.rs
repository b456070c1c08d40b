//! Switches a room from one activity to the next, and keeps the presenter's screen on the current
//! one.

use role_play::{Game, Move, RolePlay, Rules};
use room::{Client, ParticipantId, Room, RoomAction, Screen, ShownLesson};

use super::activity::{self, Activity};
use super::clicker::{self, is_playing};
use crate::{Action, AppState, LessonAction, Panel, RoomKeys, RoomStep, UiAction};

/// What the director reads in order to decide.
#[derive(Clone, Copy)]
pub(super) struct Scene<'a> {
    pub(super) state: &'a AppState,
    pub(super) play: &'a RolePlay,
    /// Whether the presenter has opened a lesson page that the room does not know about yet.
    pub(super) has_new_page: bool,
    /// The seed for a game that starts now.
    pub(super) seed: u32,
}

/// What changes on a room's stage only when the presenter acts.
#[derive(PartialEq)]
struct StageProgress {
    conductor: Option<ParticipantId>,
    lesson: Option<Box<ShownLesson>>,
    commands: usize,
    /// The position in the run, unless its clock is running.
    paused_at: Option<u64>,
}

impl StageProgress {
    fn of(room: &Room) -> Option<Self> {
        let group = room.groups.get(usize::from(room.stage))?;
        Some(Self {
            conductor: room.conductor,
            lesson: group.shown.lesson.clone(),
            commands: group.run.commands.len(),
            paused_at: (group.shown.slowdown == 0).then_some(group.shown.position),
        })
    }
}

/// The state of a presenter's tab that concerns the room's activities.
#[derive(Default)]
pub(super) struct Director {
    /// The activity that this tab's screen was last brought in line with.
    shown: Option<Activity>,
    /// The panel that was open at that time.
    panel: Option<Panel>,
    /// The stage at that time.
    stage: Option<StageProgress>,
    /// The step to take once the host has answered all earlier actions.
    requested: Option<RoomStep>,
    /// The step that waits for confirmation, because groups are still playing.
    unconfirmed: Option<RoomStep>,
    /// The step of the forward key while the host has yet to confirm a switch to the Room panel.
    forward_while_switching: Option<RoomStep>,
}

impl Director {
    pub(super) fn request(&mut self, step: RoomStep) {
        self.requested = Some(step);
    }

    pub(super) fn is_confirming(&self) -> bool {
        self.unconfirmed.is_some()
    }

    /// Returns the steps that the forward and back keys should take.
    pub(super) fn keys(&self, client: &Client, state: &AppState, play: &RolePlay) -> RoomKeys {
        // Without a connection, the keys must still move through the lessons.
        match self.shown.filter(|_| client.is_caught_up()) {
            None => RoomKeys::default(),
            Some(_) if self.is_confirming() => RoomKeys {
                forward: Some(RoomStep::Confirm),
                backward: Some(RoomStep::Cancel),
                ..RoomKeys::default()
            },
            Some(activity) => match self.forward_while_switching {
                Some(forward) => switching_keys(state, forward),
                None => clicker::keys(state, client.room(), play, activity),
            },
        }
    }

    /// Reacts to a change of activity, or to the presenter. Returns the actions to apply to the
    /// state. The client must be idle, so that this tab's own switches are complete.
    pub(super) fn sync(&mut self, client: &mut Client, scene: Scene<'_>) -> Vec<Action> {
        let Scene { state, play, .. } = scene;
        let (activity, panel) = (Activity::of(client.room(), play), state.ui.panel());
        self.forward_while_switching = None;
        let previous_panel = std::mem::replace(&mut self.panel, panel);
        let previous = self.shown.replace(activity);
        let is_stage_in_use = self.is_stage_used_elsewhere(client);
        if previous != Some(activity) {
            // A key that was pressed during the switch was meant for the previous activity.
            if activity.replaces_stage() || previous.is_some_and(Activity::replaces_stage) {
                (self.requested, self.unconfirmed) = (None, None);
            }
        }
        // The projector must show what the presenter does on another device.
        if is_stage_in_use && panel == Some(Panel::Room) && activity.panel().is_none() {
            return vec![UiAction::Close.into()];
        }
        if previous != Some(activity) {
            return show(client, state, previous, activity).into_iter().map(Into::into).collect();
        }
        if !is_playing(play) || (panel != previous_panel && panel != Some(Panel::Room)) {
            self.unconfirmed = None;
        }
        let opened = (panel != previous_panel).then_some(panel);
        let step = match (activity, opened) {
            // A presenter who looked at the Room panel returns to the exam.
            (Activity::Exam(_), Some(None)) if previous_panel == Some(Panel::Room) => {
                return vec![UiAction::Open(Panel::Exam).into()];
            }
            (Activity::Exam(_), Some(Some(Panel::Exam | Panel::Room)) | None) => {
                self.requested.take()
            }
            (Activity::Exam(_), Some(_)) => Some(RoomStep::Stage),
            (_, Some(Some(Panel::Exam))) if activity.replaces_stage() => Some(RoomStep::Exam),
            _ if scene.has_new_page => {
                (activity.replaces_stage() && !self.is_confirming()).then_some(RoomStep::Stage)
            }
            _ => self.requested.take(),
        };
        let rounds = play.rounds().len();
        if step.is_none()
            && client.is_conductor()
            && !activity.replaces_stage()
            && activity::screen(client.room(), play) != Screen::Stage
        {
            // A poll has replaced the discussion or the summary, which must not return after it.
            client.submit(RoomAction::Screen { screen: Screen::Stage, rounds });
        }
        step.map_or_default(|step| self.take(step, client, scene))
    }

    /// Returns whether the presenter has acted on another device's stage since the last call.
    fn is_stage_used_elsewhere(&mut self, client: &Client) -> bool {
        let previous = std::mem::replace(&mut self.stage, StageProgress::of(client.room()));
        !client.is_conductor() && previous.is_some() && previous != self.stage
    }

    /// Starts or resumes a game.
    fn enter_game(&mut self, first: Move, client: &mut Client, state: &AppState) -> Vec<Action> {
        submit(client, [Some(first.into()), withdraw_poll(client)]);
        self.open_room_panel(state, RoomStep::Discuss)
    }

    /// Opens the Room panel ahead of the host's answer. The keys change first, or they could close it.
    fn open_room_panel(&mut self, state: &AppState, forward: RoomStep) -> Vec<Action> {
        self.forward_while_switching = Some(forward);
        let keys = UiAction::SetRoomKeys(switching_keys(state, forward));
        vec![keys.into(), UiAction::Open(Panel::Room).into()]
    }

    /// Takes a step, unless it first needs to be confirmed.
    fn take(&mut self, step: RoomStep, client: &mut Client, scene: Scene<'_>) -> Vec<Action> {
        let Scene { state, play, .. } = scene;
        let step = match (step, self.unconfirmed.take()) {
            (RoomStep::Confirm, Some(step)) => step,
            (RoomStep::Confirm | RoomStep::Cancel | RoomStep::Stay, _) => return Vec::new(),
            (RoomStep::Resume, _) if play.resumable().is_none() => return Vec::new(),
            _ if is_playing(play) => {
                self.unconfirmed = Some(step);
                return vec![UiAction::Open(Panel::Room).into()];
            }
            _ => step,
        };
        let (screen, panel) = match step {
            RoomStep::StartPlan | RoomStep::ContinuePlan => {
                let left_page = state.room.keys.left_page;
                let keys = UiAction::SetRoomKeys(RoomKeys { left_page, ..RoomKeys::default() });
                let plan = UiAction::Open(Panel::Plan);
                return vec![keys.into(), plan.into(), LessonAction::Forward.into()];
            }
            RoomStep::Play(game) => {
                let start = start(client, game, scene.seed);
                return self.enter_game(start, client, state);
            }
            RoomStep::Resume => return self.enter_game(Move::Resume, client, state),
            RoomStep::Discuss => (Screen::Discussion, Some(Panel::Room)),
            RoomStep::Summarize => (Screen::Summary, Some(Panel::Room)),
            RoomStep::Exam => (Screen::Stage, Some(Panel::Exam)),
            _ => (Screen::Stage, None),
        };
        // The screen comes first. It has no effect until the rest has ended, so no phone shows a
        // screen in between.
        let rounds = play.rounds().len();
        let switch = (activity::screen(client.room(), play) != screen)
            .then_some(RoomAction::Screen { screen, rounds });
        let withdraw = withdraw_poll(client).filter(|_| step != RoomStep::Exam);
        submit(client, [switch, withdraw, play.current().map(|_| Move::Stop.into())]);
        if panel == Some(Panel::Room) {
            return self.open_room_panel(state, step);
        }
        let next = (step == RoomStep::NextLesson).then(|| clicker::lesson_after_game(state, play));
        let open = next.flatten().map(|lesson| LessonAction::Open(lesson, 0).into());
        panel.map(|panel| UiAction::Open(panel).into()).into_iter().chain(open).collect()
    }
}

/// Returns the keys for an activity that is starting.
fn switching_keys(state: &AppState, forward: RoomStep) -> RoomKeys {
    RoomKeys {
        forward: Some(forward),
        backward: Some(RoomStep::Stay),
        pressed: None,
        ..state.room.keys
    }
}

/// Returns the action that changes the screen from the `previous` activity to `activity`. There is
/// no previous activity if this tab has just entered the room.
fn show(
    client: &Client,
    state: &AppState,
    previous: Option<Activity>,
    activity: Activity,
) -> Option<UiAction> {
    if let Some(panel) = activity.panel() {
        return (!state.ui.is_open(panel)).then_some(UiAction::Open(panel));
    }
    // A plan in the URL opens its overview, which would hide the room's lesson.
    let has_lesson = client.room().groups.iter().any(|group| group.shown.lesson.is_some());
    let outdated = previous.map_or(has_lesson.then_some(Panel::Plan), Activity::panel)?;
    state.ui.is_open(outdated).then_some(UiAction::Close)
}

/// Returns the move that starts a game with everyone who is connected.
fn start(client: &Client, game: Game, seed: u32) -> Move {
    let everyone = client.room().participants.keys().copied();
    let (connected, offline): (Vec<_>, Vec<_>) =
        everyone.partition(|id| client.connected().contains(id));
    let players = if connected.is_empty() { offline } else { connected };
    game.start(Rules::LATEST, seed, players, client.room().answering.applies_wrong_answers)
}

fn withdraw_poll(client: &Client) -> Option<RoomAction> {
    client.room().poll.is_some().then_some(RoomAction::DismissPoll)
}

/// Queues actions as the conductor. If this tab is not the conductor, it first asks to take over.
pub(super) fn submit<const N: usize>(client: &mut Client, actions: [Option<RoomAction>; N]) {
    let take_over = (!client.is_conductor()).then_some(RoomAction::Conduct);
    for action in take_over.into_iter().chain(actions.into_iter().flatten()) {
        client.submit(action);
    }
}
