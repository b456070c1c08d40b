//! Serializes a group's run for the other browser tabs in a room. They receive it as lines of text,
//! along with the position that the presenter is viewing.

use std::rc::Rc;

use cluster::history::{Branch, History, Run, TimedCommand};
use cluster::{Cluster, Command};
use raft::Micros;
use room::{GroupView, RoomGroup, RoomToken, RunEdit, RunText, ShownLesson};
use share::lines::{CommandLines, write_header};

use super::custom_lesson::page_id;
use crate::state::AppState;

/// The maximum total size of the commands in one update to the room, in bytes. Commands that do not
/// fit go into the next update.
const MAX_EDIT_BYTES: usize = 40_000;

/// The wire format of a `Command::Step` that is waiting for a participant's answer.
pub(super) const STEP_KEYWORD: &str = "step";

/// An incremental serializer for the run in the presenter's tab.
#[derive(Clone, Debug, Default)]
pub struct RunWriter {
    /// The run without any commands, and its serialized form.
    initial_state: Option<(Run, String)>,
    commands: Vec<TimedCommand>,
    /// The serialized form of `commands`.
    lines: Vec<String>,
    /// The presenter's secret, without which the pages of a custom lesson have no IDs.
    pub(super) page_key: Option<RoomToken>,
}

/// The reason why a run cannot be published.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PublishError {
    /// The run's initial state is too large.
    InitialState,
    /// The command with this index has no text form.
    Command(usize),
}

/// Returns the checksum that the tabs in a room compare to check that they are in sync.
#[must_use]
pub fn checksum(cluster: &Cluster) -> String {
    format!("{:016x}", cluster.checksum())
}

/// Returns the history as far as the screen has shown it. A teacher who has rehearsed a custom lesson has the
/// commands of its later pages in the run already.
fn shown_history(state: &AppState) -> Rc<History> {
    let history = state.audience_history();
    let custom = state.lessons.reading().filter(|reading| reading.lesson().is_custom());
    // The presenter is at an earlier position than the page while its setup is replayed.
    let setup = custom
        .filter(|reading| reading.is_replaying())
        .map_or(0, |reading| reading.to_remote(false).position);
    let shown = state.position().max(setup);
    if custom.is_some() && shown < history.branch().len() {
        history.until(shown).into()
    } else {
        history
    }
}

impl RunWriter {
    /// Returns the progress of the open lesson, in the format that we send to the other tabs.
    fn published_lesson(&self, state: &AppState) -> Option<ShownLesson> {
        let reading = state.lessons.open_reading()?;
        Some(ShownLesson {
            id: page_id(reading, self.page_key),
            ..reading.to_remote(state.has_diverged())
        })
    }

    /// Returns the update for group `number`, or `None` if the room is up to date. `now` is the
    /// group's virtual time, and `room_copy` is the room's copy of the group. `last_handled` is the
    /// ID of the last participant request that was processed.
    ///
    /// # Errors
    /// Fails if the run cannot be serialized.
    pub fn update(
        &mut self,
        state: &AppState,
        now: Micros,
        number: u8,
        room_copy: &RoomGroup,
        last_handled: u64,
    ) -> Result<Option<GroupView>, PublishError> {
        let history = shown_history(state);
        let branch = history.branch();
        self.serialize(branch)?;
        let edit = self.diff(&room_copy.run, branch.len());
        let steps = edit.as_ref().map_or(room_copy.run.steps, |edit| edit.steps);
        // Until the next frame, the screen's clock may be past the event that paused the run.
        let now = if state.is_playing() { now } else { state.cluster().now() };
        // The next event has not run yet, so the time that we publish must not reach it.
        let max_time = state.timeline.due().map_or(now, |due| now.min(due.saturating_sub(1)));
        // A script or a recording can play while messages are held, but the clock is then stopped.
        let is_running = state.is_playing() && !state.timeline.is_holding();
        let slowdown = if is_running { state.pace().slowdown } else { 0 };
        let published = GroupView {
            group: number,
            position: state.position().min(steps),
            at_us: max_time.max(state.cluster().now()),
            slowdown,
            holds: state.timeline.is_holding(),
            resumes: state.playback.resumes(),
            lesson: self.published_lesson(state).map(Box::new),
            pending_question: self.serialize_prompt(state, branch),
            checksum: if state.position() <= steps {
                checksum(state.timeline.recorded_cluster())
            } else {
                String::new()
            },
            processed_through: last_handled,
            edit: None,
        };
        let is_up_to_date = edit.is_none() && published == room_copy.shown;
        Ok((!is_up_to_date).then_some(GroupView { edit, ..published }))
    }

    /// Serializes whatever has changed since the last call.
    fn serialize(&mut self, branch: &Branch) -> Result<(), PublishError> {
        let empty_run = branch.empty_run();
        if self.initial_state.as_ref().is_none_or(|(run, _)| *run != empty_run) {
            let text = write_header(&empty_run).map_err(|_| PublishError::InitialState)?;
            (self.commands, self.lines) = (Vec::new(), Vec::new());
            self.initial_state = Some((empty_run, text));
        }
        let commands = branch.commands();
        let common_prefix =
            self.commands.iter().zip(commands).take_while(|(ours, theirs)| ours == theirs).count();
        self.commands.truncate(common_prefix);
        self.lines.truncate(common_prefix);
        let mut codec = CommandLines::after(branch.empty_run().settings, &self.commands);
        for (nth, command) in commands.iter().enumerate().skip(common_prefix) {
            self.lines.push(codec.write(command).ok_or(PublishError::Command(nth))?);
            self.commands.push(command.clone());
        }
        Ok(())
    }

    /// Returns the difference between the run and the room's copy of it.
    fn diff(&self, room_copy: &RunText, steps: u64) -> Option<RunEdit> {
        let initial_state = self.initial_state.as_ref().map(|(_, text)| text);
        let initial_state = initial_state.filter(|text| **text != room_copy.header).cloned();
        let common_prefix = || {
            self.lines.iter().zip(&room_copy.commands).take_while(|(ours, theirs)| ours == theirs)
        };
        let keep = if initial_state.is_some() { 0 } else { common_prefix().count() };
        let end = self.batch_end(keep, initial_state.as_ref().map_or(0, String::len));
        let steps = self.commands.get(end).map_or(steps, |next| next.after);
        let edit = RunEdit {
            header: initial_state,
            keep,
            commands: self.lines[keep..end].to_vec(),
            steps,
        };
        let is_up_to_date = edit.header.is_none() && edit.commands.is_empty();
        let is_up_to_date =
            is_up_to_date && (keep, steps) == (room_copy.commands.len(), room_copy.steps);
        (!is_up_to_date).then_some(edit)
    }

    /// Fills an update with commands, starting at index `keep`, and returns the index of the first
    /// command that does not fit. `bytes` is the space that the update has already used. Commands
    /// that were recorded at the same position always go into the same update.
    fn batch_end(&self, keep: usize, mut bytes: usize) -> usize {
        let mut end = keep;
        for step in self.commands[keep..].chunk_by(|one, next| one.after == next.after) {
            let lines = &self.lines[end..end + step.len()];
            bytes += lines.iter().map(|line| line.len() + 3).sum::<usize>();
            if end > keep && bytes > MAX_EDIT_BYTES {
                break;
            }
            end += step.len();
        }
        end
    }

    /// Serializes the open prompt as the server's name followed by the waiting command.
    fn serialize_prompt(&self, state: &AppState, branch: &Branch) -> String {
        let Some(prompt) = state.playback.prompt() else {
            return String::new();
        };
        let codec = CommandLines::after(branch.empty_run().settings, &self.commands);
        let command_text = match prompt.turn.command() {
            Command::Step => Some(STEP_KEYWORD.to_owned()),
            command => codec.write_command(command),
        };
        command_text
            .map_or_default(|command_text| format!("{} {command_text}", prompt.turn.server()))
    }
}
