//! Keeps a presenter's browser tab in sync with the room. The conductor simulates all groups and
//! publishes their runs, and a tab on standby mirrors them.

use std::rc::Rc;

use cluster::Cluster;
use lesson::FROM_A_FILE;
use raft::Micros;
use room::{Client, Room, RoomAction};

use super::activity::Activity;
use super::conductor::Conductor;
use super::custom_lesson::CustomLesson;
use super::follower::{Divergence, RunMirror};
use super::polls::poll_action;
use super::side_groups::next_side_group_action;
use crate::{
    Action, AppState, ClockAction, Notice, Panel, Reading, RunAction, SeatAction, UiAction,
};

/// The interval between automatic message deliveries in a hidden group, in milliseconds. A message
/// is delivered automatically only if no participant is playing the server that sent it.
const DELIVERY_INTERVAL_MS: u64 = 1_500;

/// The values that a tab reads from its environment each time it synchronizes with the room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Now {
    /// The wall-clock time in milliseconds.
    pub ms: u64,
    /// The virtual time on the stage.
    pub virtual_time: Micros,
    /// A random number, which seeds a game if one starts.
    pub random: u32,
}

/// Whether a presenter's tab may publish its runs.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Role {
    /// The tab only reads the room, because another tab conducts or this one has not caught up.
    #[default]
    Reading,
    /// The tab has dispatched the room's state, but does not show it yet.
    TakingOver,
    /// The tab's runs are authoritative.
    Conducting,
}

/// The state of all groups.
#[derive(Default)]
pub(super) struct Presenting {
    groups: Vec<PresentedGroup>,
    /// The index of the group on the stage.
    shown: usize,
    role: Role,
    /// The index of the group that the user has asked to see.
    requested: Option<usize>,
    /// Whether the lessons have failed to load, in which case a takeover does not wait for them.
    lacks_lessons: bool,
    custom_lesson: CustomLesson,
}

/// The state that this tab keeps for one group.
struct PresentedGroup {
    conductor: Conductor,
    follower: RunMirror,
    /// The group's state, or `None` if the group is on the stage. The group on the stage uses the
    /// tab's main `AppState` instead.
    hidden: Option<AppState>,
    /// The wall-clock time of the group's last tick, in milliseconds.
    last_tick_ms: u64,
    /// The conductor's most recent update that this tab has tried to mirror.
    last_seen: Option<SeenUpdate>,
    /// Whether that update could not be replayed.
    replay_failed: bool,
}

/// The sequence number of the last update that this tab saw for a group, and whether the lessons
/// had loaded by then. If either changes, the group's state must be recomputed.
type SeenUpdate = (u64, bool);

impl Presenting {
    /// Creates the state for a tab that is already the conductor. `shown` is the index of the group
    /// on the stage.
    pub(super) fn conducting(shown: usize) -> Self {
        Self { shown, role: Role::Conducting, ..Self::default() }
    }

    /// Returns whether this tab is the conductor and has the authoritative runs.
    pub(super) fn conducts(&self) -> bool {
        self.role == Role::Conducting
    }

    /// Completes a takeover. The tab's state must reflect all dispatched actions.
    pub(super) fn finish_takeover(&mut self) {
        if self.role == Role::TakingOver {
            self.role = Role::Conducting;
        }
    }

    /// Catches up with a room that has made this tab its conductor. Returns `None` if the tab has
    /// caught up. It has no access to the client, so nothing is published meanwhile.
    pub(super) fn catch_up(
        &mut self,
        room: &Room,
        state: &AppState,
        now_ms: u64,
    ) -> Option<Vec<Action>> {
        self.lacks_lessons |= matches!(state.ui().notice(), Some(Notice::NoLessons));
        (!self.conducts())
            .then(|| self.stand_by(room, state, !self.awaits_lessons(room, state), now_ms))
    }

    /// Returns the index of the group on the stage, or `None` if this tab is not the conductor.
    pub(super) fn conducted(&self) -> Option<usize> {
        self.conducts().then_some(self.shown)
    }

    pub(super) fn set_custom_lesson(&mut self, lesson: CustomLesson) {
        if self.custom_lesson != lesson {
            self.custom_lesson = lesson;
            self.groups.iter_mut().for_each(|group| group.last_seen = None);
        }
    }

    /// Requests that the stage show the group with this index.
    pub(super) fn request(&mut self, number: usize) {
        self.requested = Some(number);
    }

    /// Returns whether this tab is the conductor and has opened a lesson page that the room does
    /// not know about yet.
    pub(super) fn has_unpublished_page(&self, client: &Client, state: &AppState) -> bool {
        let shown = client.room().groups.get(self.shown).and_then(|it| it.shown.lesson.as_ref());
        let is_new = |it: &Reading| {
            shown.is_none_or(|shown| (&shown.name, shown.page) != (&it.lesson().slug, it.page()))
        };
        self.conducts()
            && client.is_conductor()
            && !self.has_sync_error()
            && state.lessons().open_reading().is_some_and(is_new)
    }

    /// Advances the groups if this tab is the conductor, and mirrors the conductor otherwise. A
    /// standby tab takes over when the presenter acts in that tab or when the conductor disappears.
    /// Returns the actions to apply to `state`.
    pub(super) fn sync(
        &mut self,
        client: &mut Client,
        activity: Activity,
        state: &AppState,
        now: Now,
    ) -> Vec<Action> {
        self.lacks_lessons |= matches!(state.ui().notice(), Some(Notice::NoLessons));
        if client.is_conductor() {
            return if self.conducts() {
                self.conduct(client, activity, state, now)
            } else {
                Vec::new()
            };
        }
        let is_conductor_gone = client.is_conductor_gone(now.ms);
        let has_user_acted = state.room().wants_to_conduct() || self.requested.is_some();
        if client.is_idle() && (has_user_acted || is_conductor_gone) {
            client.submit(RoomAction::Conduct);
        }
        self.stand_by(client.room(), state, false, now.ms)
    }

    /// Returns whether the room has a lesson open that this tab is still loading. Taking over now
    /// would close that lesson and withdraw its poll.
    fn awaits_lessons(&self, room: &Room, state: &AppState) -> bool {
        let mut lessons = room.groups.iter().filter_map(|group| group.shown.lesson.as_ref());
        lessons.any(|lesson| match lesson.name.as_str() {
            FROM_A_FILE => self.custom_lesson == CustomLesson::Pending,
            _ => !has_lessons(state) && !self.lacks_lessons,
        })
    }

    /// Advances each group and publishes the results.
    fn conduct(
        &mut self,
        client: &mut Client,
        activity: Activity,
        state: &AppState,
        now: Now,
    ) -> Vec<Action> {
        if let Some(number) = self.requested.take() {
            return self.show(number, state).into_iter().collect();
        }
        // After a reload, no lesson is open until the lessons have loaded. Publishing that would
        // close the room's lesson, and the restored page would then look like a new one.
        let is_restoring = state.lessons().lesson_to_resume().is_some() && !self.lacks_lessons;
        if !client.is_idle() || is_restoring {
            return Vec::new();
        }
        let (room, connected, now_ms) = (client.room(), client.connected(), now.ms);
        let shown = u8::try_from(self.shown).unwrap_or(u8::MAX);
        let switch = (room.stage != shown).then_some(RoomAction::Stage(shown));
        self.create_groups(room, state, now_ms);
        // A reload rewinds to before the open prompt, whose poll must stay.
        let has_caught_up = self.groups[self.shown].conductor.has_caught_up();
        let poll = || poll_action(state, client, activity).filter(|_| has_caught_up);
        if let Some(action) = switch.or_else(poll) {
            client.submit(action);
            return Vec::new();
        }
        let (mut actions, mut room_actions) = (Vec::new(), Vec::new());
        for group in &mut self.groups {
            group.conductor.set_page_key(client.page_key());
            let step = match &mut group.hidden {
                None => group.conductor.next(state, room, connected, now.virtual_time, now_ms),
                Some(hidden) => {
                    // Pace the deliveries, so that spectators can follow them one by one.
                    let is_delivery_due =
                        now_ms / DELIVERY_INTERVAL_MS != group.last_tick_ms / DELIVERY_INTERVAL_MS;
                    let catch_up = next_side_group_action(hidden, state, is_delivery_due);
                    *hidden = catch_up.into_iter().fold(hidden.clone(), AppState::after);
                    advance_hidden(hidden, state, now_ms.saturating_sub(group.last_tick_ms));
                    group.conductor.next(hidden, room, connected, hidden.cluster().now(), now_ms)
                }
            };
            group.last_tick_ms = now_ms;
            let Some(step) = step else {
                continue;
            };
            for action in step.actions {
                match &mut group.hidden {
                    None => actions.push(action),
                    Some(hidden) => *hidden = hidden.clone().after(action),
                }
            }
            room_actions.extend(step.room_action);
        }
        for action in room_actions {
            client.submit(action);
        }
        // Any other action would dismiss the notice, and so would the end of an animation.
        if actions.is_empty()
            && state.playback().animation().is_none()
            && let Some(warning) =
                self.groups.iter_mut().find_map(|group| group.follower.warning.take())
        {
            actions.push(UiAction::Notify(Notice::Replay { warning, skipped_branches: 0 }).into());
        }
        actions
    }

    /// Mirrors all groups from the conductor. If `takes_over` is set, this tab then becomes the
    /// conductor.
    fn stand_by(
        &mut self,
        room: &Room,
        state: &AppState,
        takes_over: bool,
        now_ms: u64,
    ) -> Vec<Action> {
        self.role = Role::Reading;
        self.create_groups(room, state, now_ms);
        if self.shown != usize::from(room.stage) {
            return self.show(room.stage.into(), state).into_iter().collect();
        }
        let mut actions = Vec::new();
        for (number, group) in (0..).zip(&mut self.groups) {
            let last = room.groups.get(usize::from(number)).map_or(0, |group| group.number);
            // A conductor forgets what it has mirrored, so that it returns to standby even if it
            // loses control before anything was published.
            let update = (!takes_over).then(|| (last, has_lessons(state)));
            if std::mem::replace(&mut group.last_seen, update) == update && !takes_over {
                continue;
            }
            group.follower.custom_lesson = self.custom_lesson.get().cloned();
            let hidden = group.hidden.take().map(|hidden| hidden.with_ui_of(state));
            let group_state = hidden.as_ref().unwrap_or(state);
            let next = match takes_over {
                true => Ok(group.follower.take_over(group_state, room, number)),
                false => group.follower.stand_by(group_state, room, number),
            };
            group.replay_failed = next.is_err();
            (group.conductor, group.last_tick_ms) = (Conductor::new(number), now_ms);
            match (hidden, next) {
                (None, Ok(mut mirrored)) => {
                    // A new run closes every panel, but these belong to the room's activity.
                    let panel = state.ui().panel().filter(|panel| match panel {
                        Panel::Plan => !mirrored.lessons().is_open(),
                        other => matches!(other, Panel::Room | Panel::Exam),
                    });
                    if panel.is_some() && !(takes_over && state.room().wants_to_conduct()) {
                        mirrored.ui.set_panel(panel);
                    }
                    actions.push(RunAction::Mirror(mirrored.into()).into());
                }
                (None, Err(_)) => {}
                (Some(_), Ok(mirrored)) => {
                    let now = mirrored
                        .room()
                        .presenter_time()
                        .unwrap_or_else(|| mirrored.cluster().now());
                    group.hidden = Some(mirrored.after(ClockAction::Tick(now)));
                }
                (hidden, Err(_)) => group.hidden = hidden,
            }
        }
        if takes_over {
            self.role = Role::TakingOver;
        }
        actions
    }

    /// Creates the state for every group that has players. A new group starts as a copy of the
    /// group on the stage. A group that already exists in the room continues from its published
    /// state.
    fn create_groups(&mut self, room: &Room, state: &AppState, now_ms: u64) {
        let groups = room.participants.values().filter_map(|it| it.seat).map(|seat| seat.group);
        let last = groups.chain([room.stage]).max().map_or(0, usize::from).max(self.shown);
        while self.groups.len() <= last {
            let number = self.groups.len();
            let nth = u8::try_from(number).unwrap_or(u8::MAX);
            let mut follower = RunMirror::default();
            let hidden = (number != self.shown).then(|| {
                let copy = state.off_screen().after(ClockAction::Animate(false));
                follower.take_over(&copy, room, nth)
            });
            self.groups.push(PresentedGroup {
                conductor: Conductor::new(nth),
                follower,
                hidden,
                last_tick_ms: now_ms,
                last_seen: None,
                replay_failed: false,
            });
        }
    }

    /// Returns the action that puts another group on the stage.
    fn show(&mut self, number: usize, state: &AppState) -> Option<Action> {
        let next = self.groups.get_mut(number)?.hidden.take()?;
        if let Some(group) = self.groups.get_mut(self.shown) {
            // Finish any step that is still being animated, because hidden groups have no
            // animations.
            let step = state
                .playback()
                .animation()
                .map(|animation| ClockAction::FinishStep(animation.number));
            let copy = state.off_screen();
            let settled = step.into_iter().fold(copy, AppState::after);
            group.hidden = Some(settled.after(ClockAction::Animate(false)));
        }
        self.shown = number;
        let next = next.with_ui_of(state).after(ClockAction::Animate(state.playback().animates()));
        Some(RunAction::Mirror(next.into()).into())
    }

    /// Returns whether some group's run cannot be published.
    pub(super) fn has_sync_error(&self) -> bool {
        self.groups.iter().any(|it| it.conductor.publish_error().is_some())
    }

    /// Returns whether this tab is on standby and cannot replay some group's run.
    pub(super) fn has_failed_replay(&self) -> bool {
        self.groups.iter().any(|group| group.replay_failed)
    }

    /// Returns whether this tab is on standby and its replay keeps diverging from the conductor's
    /// run.
    pub(super) fn has_diverged(&self) -> bool {
        let has_diverged =
            |it: &PresentedGroup| it.follower.divergence() == Some(Divergence::Persistent);
        !self.conducts() && self.groups.iter().any(has_diverged)
    }

    /// Returns the index of the group on the stage.
    pub(super) fn shown(&self) -> usize {
        self.shown
    }

    /// Returns the cluster of each group, with `None` for the one on the stage.
    pub(super) fn clusters(&self) -> Vec<Option<Rc<Cluster>>> {
        let cluster = |group: &PresentedGroup| group.hidden.as_ref().map(|it| it.cluster().clone());
        self.groups.iter().map(cluster).collect()
    }
}

fn has_lessons(state: &AppState) -> bool {
    !state.lessons().curriculum().catalog.lessons().is_empty()
}

/// Advances a hidden group at the same speed as the group on the stage. If the stage holds messages
/// for manual delivery, so does the hidden group. Otherwise, the hidden group's clock runs unless
/// the presenter has paused the simulation.
fn advance_hidden(hidden: &mut AppState, shown: &AppState, elapsed_ms: u64) {
    let is_answering = shown.playback().prompt().is_some() || shown.seats().verdict().is_some();
    let should_run = shown.is_playing() || is_answering;
    let is_paused = !hidden.is_playing() && hidden.playback().prompt().is_none();
    let mut actions: Vec<Action> = Vec::new();
    if hidden.timeline().is_holding() != shown.timeline().is_holding() {
        actions.push(ClockAction::ToggleHold.into());
    } else if hidden.seats().verdict().is_some() {
        actions.push(SeatAction::Continue.into());
    } else if !hidden.timeline().is_holding()
        && should_run == is_paused
        && hidden.playback().prompt().is_none()
    {
        actions.push(ClockAction::PlayPause.into());
    }
    let elapsed_us = elapsed_ms * 1_000 / u64::from(shown.playback().slowdown());
    actions.push(ClockAction::Tick(hidden.cluster().now() + elapsed_us).into());
    let at_speed = hidden.clone().with_slowdown(shown.playback().slowdown());
    *hidden = actions.into_iter().fold(at_speed, AppState::after);
}
