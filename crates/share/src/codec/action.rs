//! The binary encoding of *actions*: the commands of a recorded simulation, each with the point at
//! which it was issued.
//!
//! An action is encoded in three parts. The first is its distance from the previous action, both in
//! simulation steps and in microseconds. The second is the *command byte*, which
//! identifies the kind of command and the server that it applies to. The command's arguments come
//! last.

use cluster::history::{MAX_STEPS, TimedCommand};
use cluster::{Command, EnvelopeId, MAX_TIME_US, Settings};
use raft::{BreakableRule, Micros, ServerId};
use script::MAX_LINE_BYTES;

use super::bytes::{ByteReader, ByteWriter};
use super::script_line;
use super::settings::{RULES, read_changes, settings_after, write_changes};
use super::values::{read_server, read_value, write_server};

/// Each kind of command reserves this many values of the command byte, one per server.
const SERVERS_PER_KIND: u8 = 9;

/// The maximum number of groups in a network partition.
const MAX_GROUPS: usize = 9;

/// Declares the kinds of command that have their own code, and the table for decoding them.
macro_rules! command_kinds {
    ($($kind:ident)*) => {
        #[derive(Clone, Copy)]
        enum CommandKind { $($kind),* }

        const KINDS: &[CommandKind] = &[$(CommandKind::$kind),*];
    };
}

// A kind's code is its position in this list, so the order must never change. There is room for one
// more kind at the end. `Line` encodes any other command as a line of the script language.
command_kinds! {
    Line Set Hold Flow Timeout SetTimer Heartbeat RequestLeader Request Deliver Drop Duplicate Crash
    Restart Pause Resume Split Cut Heal SplitVote ReadLeader Read ChangeMembers TakeSnapshot Transfer
    Break Restore
}

/// An encoder and decoder for a sequence of actions. Each action is stored as a delta from the
/// previous one.
pub(crate) struct ActionCodec {
    /// The number of steps from the start of the simulation to the previous action.
    previous_position: u64,
    /// The time of the previous action.
    previous_at: Micros,
    /// The id of the last message that a command referred to.
    last_message_id: u64,
    settings: Settings,
}

impl ActionCodec {
    pub(crate) fn new(settings: Settings) -> Self {
        Self { previous_position: 0, previous_at: 0, last_message_id: 0, settings }
    }

    /// Encodes the next action, or returns `None` if it has no encoding.
    pub(crate) fn write(&mut self, out: &mut ByteWriter, action: &TimedCommand) -> Option<()> {
        let steps = action
            .after
            .checked_sub(self.previous_position)
            .filter(|_| action.after <= MAX_STEPS)?;
        let time = action.at.checked_sub(self.previous_at)?;
        // The low bit says whether any time has passed since the previous action. If not, we omit
        // the time. This is the usual case while the clock is paused.
        out.number(steps << 1 | u64::from(time > 0));
        if time > 0 {
            out.number(time);
        }
        self.write_command(out, &action.command)?;
        self.advance(action);
        Some(())
    }

    pub(crate) fn read(&mut self, bytes: &mut ByteReader<'_>) -> Option<TimedCommand> {
        let steps = bytes.number()?;
        let time = if steps & 1 == 1 { bytes.number()? } else { 0 };
        let after = self.previous_position.checked_add(steps >> 1)?;
        let at = self.previous_at.checked_add(time).filter(|&at| at <= MAX_TIME_US)?;
        let action = TimedCommand { after, at, command: self.read_command(bytes)? };
        self.advance(&action);
        Some(action)
    }

    fn advance(&mut self, action: &TimedCommand) {
        (self.previous_position, self.previous_at) = (action.after, action.at);
        self.settings = settings_after(self.settings, &action.command);
        if let Command::Deliver(message) | Command::Drop(message) | Command::Duplicate(message) =
            action.command
        {
            self.last_message_id = message.0;
        }
    }

    #[expect(clippy::too_many_lines, reason = "one match arm per variant")]
    pub(crate) fn write_command(&self, out: &mut ByteWriter, command: &Command) -> Option<()> {
        let mut tag = |kind, server| out.byte(code(kind, server));
        match command {
            Command::Heal => tag(CommandKind::Heal, None),
            Command::SplitVote => tag(CommandKind::SplitVote, None),
            Command::Hold => tag(CommandKind::Hold, None),
            Command::Flow => tag(CommandKind::Flow, None),
            Command::Timeout(server) => tag(CommandKind::Timeout, Some(*server)),
            Command::Heartbeat(server) => tag(CommandKind::Heartbeat, Some(*server)),
            Command::Crash(server) => tag(CommandKind::Crash, Some(*server)),
            Command::Restart(server) => tag(CommandKind::Restart, Some(*server)),
            Command::Pause(server) => tag(CommandKind::Pause, Some(*server)),
            Command::Resume(server) => tag(CommandKind::Resume, Some(*server)),
            Command::TakeSnapshot(server) => tag(CommandKind::TakeSnapshot, Some(*server)),
            Command::Read(None) => tag(CommandKind::ReadLeader, None),
            Command::Read(server) => tag(CommandKind::Read, *server),
            Command::SetTimer(server, in_us) => {
                tag(CommandKind::SetTimer, Some(*server));
                out.number(*in_us);
            }
            Command::Request(server, value) => {
                let kind = if server.is_none() {
                    CommandKind::RequestLeader
                } else {
                    CommandKind::Request
                };
                tag(kind, *server);
                out.bytes(value.as_str().as_bytes());
            }
            Command::Cut(from, to) => {
                tag(CommandKind::Cut, Some(*from));
                write_server(out, *to);
            }
            Command::Transfer(from, to) => {
                tag(CommandKind::Transfer, Some(*from));
                write_server(out, *to);
            }
            Command::ChangeMembers(target) => {
                tag(CommandKind::ChangeMembers, None);
                out.servers(*target);
            }
            Command::Split(groups) => {
                tag(CommandKind::Split, None);
                out.number(groups.len() as u64);
                groups.iter().for_each(|group| out.servers(*group));
            }
            Command::Deliver(message) => {
                tag(CommandKind::Deliver, None);
                out.delta(self.last_message_id, message.0);
            }
            Command::Drop(message) => {
                tag(CommandKind::Drop, None);
                out.delta(self.last_message_id, message.0);
            }
            Command::Duplicate(message) => {
                tag(CommandKind::Duplicate, None);
                out.delta(self.last_message_id, message.0);
            }
            Command::Set(settings) => {
                tag(CommandKind::Set, None);
                write_changes(out, &self.settings, settings);
            }
            Command::Break(rule) => {
                tag(CommandKind::Break, None);
                out.byte(rule_code(*rule)?);
            }
            Command::Restore(rule) => {
                tag(CommandKind::Restore, None);
                out.byte(rule_code(*rule)?);
            }
            // These are never recorded as actions.
            Command::Run(_) | Command::Step => return None,
            // Rare commands are stored as script lines.
            _ => {
                tag(CommandKind::Line, None);
                let lines = script_line::to_lines(command, &self.settings)?;
                out.bytes(lines.first()?.stored_line().as_bytes());
            }
        }
        Some(())
    }

    pub(crate) fn read_command(&self, bytes: &mut ByteReader<'_>) -> Option<Command> {
        let code = bytes.byte()?;
        let kind = *KINDS.get(usize::from(code / SERVERS_PER_KIND))?;
        let server = ServerId::new(usize::from(code % SERVERS_PER_KIND) + 1)?;
        Some(match kind {
            CommandKind::Line => {
                let line = bytes.text(MAX_LINE_BYTES)?;
                script_line::from_lines([line].into_iter(), &self.settings).ok()?
            }
            CommandKind::Set => Command::set(read_changes(bytes, self.settings)?),
            CommandKind::Hold => Command::Hold,
            CommandKind::Flow => Command::Flow,
            CommandKind::Timeout => Command::Timeout(server),
            CommandKind::SetTimer => Command::SetTimer(server, bytes.number()?),
            CommandKind::Heartbeat => Command::Heartbeat(server),
            CommandKind::RequestLeader => Command::Request(None, read_value(bytes)?),
            CommandKind::Request => Command::Request(Some(server), read_value(bytes)?),
            CommandKind::Deliver => {
                Command::Deliver(EnvelopeId(bytes.delta(self.last_message_id)?))
            }
            CommandKind::Drop => Command::Drop(EnvelopeId(bytes.delta(self.last_message_id)?)),
            CommandKind::Duplicate => {
                Command::Duplicate(EnvelopeId(bytes.delta(self.last_message_id)?))
            }
            CommandKind::Crash => Command::Crash(server),
            CommandKind::Restart => Command::Restart(server),
            CommandKind::Pause => Command::Pause(server),
            CommandKind::Resume => Command::Resume(server),
            CommandKind::Split => {
                let groups = bytes.count(MAX_GROUPS)?;
                Command::Split((0..groups).map(|_| bytes.servers()).collect::<Option<_>>()?)
            }
            CommandKind::Cut => Command::Cut(server, read_server(bytes)?),
            CommandKind::Heal => Command::Heal,
            CommandKind::SplitVote => Command::SplitVote,
            CommandKind::ReadLeader => Command::Read(None),
            CommandKind::Read => Command::Read(Some(server)),
            CommandKind::ChangeMembers => Command::ChangeMembers(bytes.servers()?),
            CommandKind::TakeSnapshot => Command::TakeSnapshot(server),
            CommandKind::Transfer => Command::Transfer(server, read_server(bytes)?),
            CommandKind::Break => Command::Break(*RULES.get(usize::from(bytes.byte()?))?),
            CommandKind::Restore => Command::Restore(*RULES.get(usize::from(bytes.byte()?))?),
        })
    }
}

fn code(kind: CommandKind, server: Option<ServerId>) -> u8 {
    kind as u8 * SERVERS_PER_KIND + server.map_or(0, |server| server.slot() as u8)
}

fn rule_code(rule: BreakableRule) -> Option<u8> {
    RULES.iter().position(|known| *known == rule).map(|number| number as u8)
}
