//! Mirrors a group's run as the conductor publishes it, in a participant's tab or on standby.

use std::rc::Rc;

use cluster::Command;
use cluster::history::{MAX_COMMANDS, Run, RunError};
use lesson::Lesson;
use raft::{MAX_SERVERS, ServerId, ServerSet};
use room::{GroupView, Room, RoomGroup, RunText};
use script::Sentence;
use share::file::MAX_FILE_WORK;
use share::lines::{CommandLines, read_header};
use share::link::LinkError;
use share::retime_room_run;
use text::key;

use super::mirror::{discard_run, mirror_lesson, mirror_run, mirror_seats};
use super::writer::{STEP_KEYWORD, checksum};
use crate::history::MAX_RESTORED_STEPS;
use crate::state::AppState;

/// The receiver of the presenter's updates.
#[derive(Clone, Debug, Default)]
pub struct RunMirror {
    /// The run parsed from `text`.
    run: Option<Run>,
    text: RunText,
    /// The prompt that was answered in this tab. It is cleared once the conductor has processed the
    /// answer.
    answered: Option<PromptId>,
    divergence: Option<Divergence>,
    /// The warning that the presenter has yet to see, if the last takeover changed the room's run.
    pub(super) warning: Option<Sentence>,
    /// The room's custom lesson.
    pub(super) custom_lesson: Option<Rc<Lesson>>,
}

/// The identity of a prompt: its group, its position, and the command that is waiting for an
/// answer.
type PromptId = (u8, u64, String);

fn prompt_id(published: &GroupView) -> PromptId {
    (published.group, published.position, published.pending_question.clone())
}

/// The outcome of a checksum mismatch between this tab and the presenter's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Divergence {
    /// Replaying the run from scratch fixed the mismatch.
    Recovered,
    /// The mismatch remains, for example because the two tabs run different versions of the app.
    Persistent,
}

/// The reason why a room's run cannot be shown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MirrorError {
    /// The initial state cannot be parsed.
    InitialState(LinkError),
    /// A command cannot be parsed.
    Command(Sentence),
    /// The run cannot be replayed or is too long.
    Run(RunError),
}

impl RunMirror {
    /// Returns a copy of `state` that matches the group. If an input is waiting at `seat`, the copy
    /// has a prompt open for it.
    ///
    /// # Errors
    /// Fails if the run cannot be parsed or replayed.
    pub fn follow(
        &mut self,
        state: &AppState,
        group: &RoomGroup,
        seat: Option<ServerId>,
    ) -> Result<AppState, MirrorError> {
        let published = &group.shown;
        // The conductor has not processed this tab's answer yet, so do not reopen the prompt.
        if self.answered == Some(prompt_id(published)) && !published.pending_question.is_empty() {
            return Ok(state.clone());
        }
        self.answered = None;
        let mut state = state.clone();
        let run = self.mirror(&mut state, group)?;
        let seats = seat.into_iter().collect();
        let command = pending_command(&run, &published.pending_question, seats)?;
        mirror_seats(&mut state, seats, command.as_ref());
        Ok(state)
    }

    /// Returns a copy of `state` that is on standby and shows the same run, lesson and prompt as
    /// the conductor. `number` selects the group.
    ///
    /// # Errors
    /// Fails if the run cannot be parsed or replayed.
    pub fn stand_by(
        &mut self,
        state: &AppState,
        room: &Room,
        number: u8,
    ) -> Result<AppState, MirrorError> {
        let mut state = state.clone();
        state.room.enter_standby();
        let group = room.groups.get(usize::from(number));
        let Some(group) = group.filter(|group| !group.run.header.is_empty()) else {
            return Ok(state);
        };
        let published = &group.shown;
        let run = self.mirror(&mut state, group)?;
        let prompted = published.pending_question.split(' ').next().unwrap_or_default();
        let mut servers = (1..=MAX_SERVERS).filter_map(ServerId::new);
        let prompted = servers.find(|server| server.to_string() == prompted);
        // A lesson can open a prompt for a server that no participant plays.
        let seats = prompted.into_iter().fold(seats_at(room, number), ServerSet::with);
        let command = pending_command(&run, &published.pending_question, seats).unwrap_or_default();
        state.playback.set_resumes(published.resumes);
        mirror_lesson(&mut state, published.lesson.as_deref(), self.custom_lesson.as_ref());
        mirror_seats(&mut state, seats, command.as_ref());
        Ok(state)
    }

    /// Makes this tab the room's conductor and returns its new state. The tab first moves to the
    /// room's position, and then applies the actions that it queued on standby. This succeeds
    /// whatever the room contains.
    #[must_use]
    pub fn take_over(&mut self, state: &AppState, room: &Room, number: u8) -> AppState {
        let mut state = state.clone();
        state.room.stop_following();
        let mirrored = self.stand_by(&state, room, number);
        // From here on, this tab's run is authoritative, so a mismatch would never be detected again.
        let differs = self.divergence == Some(Divergence::Persistent);
        self.warning = differs.then(|| Sentence::of(key!("room-replay-differs")));
        let recover = |_| self.recover(state, &room.groups[usize::from(number)]);
        mirrored.unwrap_or_else(recover).into_conductor()
    }

    /// Adopts a best-effort replay of a run that cannot be mirrored. If that fails too, the tab keeps
    /// its own run. The room's lesson stays open in both cases.
    fn recover(&mut self, mut state: AppState, group: &RoomGroup) -> AppState {
        state.room.enter_standby();
        let mut shown = group.shown.clone();
        let retimed = self.parse(&group.run).ok().and_then(|run| {
            let (run, warning) =
                retime_room_run(&run, (&mut shown.position, &mut shown.at_us), MAX_FILE_WORK)?;
            let can_be_followed = run.steps <= MAX_RESTORED_STEPS;
            (can_be_followed && mirror_run(&mut state, &run, &shown).is_ok()).then_some(warning)
        });
        self.warning = retimed.or_else(|| Some(Sentence::of(key!("room-run-replaced"))));
        mirror_lesson(&mut state, shown.lesson.as_deref(), self.custom_lesson.as_ref());
        state
    }

    /// Marks the current prompt as answered, so that it does not reopen before the conductor has
    /// processed the answer.
    pub fn mark_answered(&mut self, published: &GroupView) {
        self.answered = Some(prompt_id(published));
    }

    /// Discards this tab's answer, so that the prompt reopens if the room still needs an answer.
    pub fn reopen_prompt(&mut self) {
        self.answered = None;
    }

    /// Returns the outcome of the last checksum mismatch, if there was one.
    #[must_use]
    pub fn divergence(&self) -> Option<Divergence> {
        self.divergence
    }

    /// Mirrors the group's run. On a checksum mismatch, discards the local copy and replays the run
    /// from scratch. If the checksum still differs, the replay is not retried.
    fn mirror(&mut self, state: &mut AppState, group: &RoomGroup) -> Result<Run, MirrorError> {
        let run = self.parse(&group.run)?;
        mirror_run(state, &run, &group.shown).map_err(MirrorError::Run)?;
        if checksum_matches(state, &group.shown) {
            self.divergence = self.divergence.map(|_| Divergence::Recovered);
        } else if self.divergence != Some(Divergence::Persistent) {
            (self.run, self.divergence) = (None, Some(Divergence::Persistent));
            discard_run(state).map_err(MirrorError::Run)?;
            return self.mirror(state, group);
        }
        Ok(run)
    }

    /// Parses a run, reusing the part that is unchanged since the last call.
    fn parse(&mut self, text: &RunText) -> Result<Run, MirrorError> {
        let has_same_initial_state = self.text.header == text.header;
        let mut run = match self.run.take().filter(|_| has_same_initial_state) {
            Some(run) => run,
            None => read_header(&text.header).map_err(MirrorError::InitialState)?,
        };
        if text.commands.len() > MAX_COMMANDS || text.steps > MAX_RESTORED_STEPS {
            return Err(MirrorError::Run(RunError::TooLong));
        }
        let common_prefix = self
            .text
            .commands
            .iter()
            .zip(&text.commands)
            .take_while(|(ours, theirs)| ours == theirs);
        run.commands.truncate(common_prefix.count());
        let mut codec = CommandLines::after(run.settings, &run.commands);
        for line in &text.commands[run.commands.len()..] {
            run.commands.push(codec.read(line).map_err(MirrorError::Command)?);
        }
        run.steps = text.steps;
        self.text.clone_from(text);
        self.run = Some(run.clone());
        Ok(run)
    }
}

/// Returns the servers that participants play in a group.
pub(super) fn seats_at(room: &Room, group: u8) -> ServerSet {
    room.seats_at(group).filter_map(|seat| ServerId::new(seat.server.into())).collect()
}

/// Returns the command that is waiting for an answer from one of `seats`, if there is one.
fn pending_command(
    run: &Run,
    pending_input: &str,
    seats: ServerSet,
) -> Result<Option<Command>, MirrorError> {
    let Some((server, command_text)) = pending_input.split_once(' ') else {
        return Ok(None);
    };
    if !seats.iter().any(|seat| seat.to_string() == server) {
        return Ok(None);
    }
    if command_text == STEP_KEYWORD {
        return Ok(Some(Command::Step));
    }
    let codec = CommandLines::after(run.settings, &run.commands);
    codec.read_command(command_text).map(Some).map_err(MirrorError::Command)
}

/// Returns whether our checksum matches the presenter's at the published position.
fn checksum_matches(state: &AppState, published: &GroupView) -> bool {
    published.checksum.is_empty()
        || published.checksum == checksum(&state.history().branch().seek(published.position))
}

#[cfg(test)]
mod tests {
    use cluster::Settings;
    use room::{RoomAction, RoomEntry};
    use test_support::s;

    use super::super::writer::RunWriter;
    use super::*;
    use crate::ClusterAction;

    fn new_state() -> AppState {
        AppState::new(Settings::default()).expect("the settings are valid")
    }

    /// Returns a group in which `server` has crashed.
    fn group_with_crashed_server(server: usize) -> RoomGroup {
        let state = new_state().after(ClusterAction::Execute(Command::Crash(s(server))));
        let published = RunWriter::default().update(&state, 0, 0, &RoomGroup::default(), 0);
        let action = RoomAction::Show(published.ok().flatten().expect("there is an update"));
        let mut room = Room::default();
        room.apply(&RoomEntry { number: 1, at_ms: 0, by: None, action, names: Vec::new() });
        room.groups.remove(0)
    }

    #[test]
    fn a_checksum_mismatch_replays_the_run_from_scratch() {
        let (mut mirror, group) = (RunMirror::default(), group_with_crashed_server(1));
        let state = mirror
            .follow(&new_state(), &group_with_crashed_server(2), None)
            .expect("the run is valid");
        assert_eq!(mirror.divergence(), None);
        // Make the mirror believe that it has already parsed this run.
        mirror.text = group.run.clone();
        let state = mirror.follow(&state, &group, None).expect("the run is valid");
        assert_eq!(checksum(state.cluster()), group.shown.checksum);
        assert_eq!(mirror.divergence(), Some(Divergence::Recovered));
    }

    #[test]
    fn a_persistent_mismatch_is_reported() {
        let mut mirror = RunMirror::default();
        let group =
            RoomGroup { run: group_with_crashed_server(2).run, ..group_with_crashed_server(1) };
        mirror.follow(&new_state(), &group, None).expect("the run is valid");
        assert_eq!(mirror.divergence(), Some(Divergence::Persistent));
    }
}
