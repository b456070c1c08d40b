//! The binary encoding of acts.
//!
//! An act consists of the distance from the previous act (in moments and in microseconds), one byte
//! that combines the kind of command with its server, and the command's arguments.

use cluster::history::{Act, MAX_MOMENTS};
use cluster::{Command, EnvelopeId, MAX_TIME_US, Settings};
use raft::{BreakableRule, MAX_VALUE_BYTES, Micros, ServerId, Value};
use script::MAX_LINE_BYTES;

use super::bytes::{ByteReader, ByteWriter};
use super::script_line;
use super::settings::{RULES, read_changes, settings_after, write_changes};

/// The number of server ids that share a command byte with each kind.
const SERVERS: u8 = 9;

/// The maximum number of groups in a network partition.
const MAX_SIDES: usize = 9;

/// Declares the kinds of commands that have their own code, and the table that decodes them.
macro_rules! act_kinds {
    ($($kind:ident)*) => {
        #[derive(Clone, Copy)]
        enum ActCode { $($kind),* }

        const KINDS: &[ActCode] = &[$(ActCode::$kind),*];
    };
}

// A kind's code is its position in this list, so the order must never change. There is room for one
// more kind at the end. `Line` encodes any other command as a line of the script language.
act_kinds! {
    Line Set Hold Flow Timeout SetTimer Heartbeat RequestLeader Request Deliver Drop Duplicate Crash
    Restart Pause Resume Split Cut Heal SplitVote ReadLeader Read ChangeMembers TakeSnapshot Transfer
    Break Mend
}

/// An encoder and decoder for a sequence of acts. Each act is stored as a delta from the previous
/// one.
pub(crate) struct ActCodec {
    after: u64,
    at: Micros,
    /// The id of the last message that a command referred to.
    message: u64,
    settings: Settings,
}

impl ActCodec {
    pub(crate) fn new(settings: Settings) -> Self {
        Self { after: 0, at: 0, message: 0, settings }
    }

    /// Encodes the next act, or returns `None` if it has no encoding.
    pub(crate) fn write(&mut self, out: &mut ByteWriter, act: &Act) -> Option<()> {
        let moments = act.after.checked_sub(self.after).filter(|_| act.after <= MAX_MOMENTS)?;
        let time = act.at.checked_sub(self.at)?;
        // The low bit says whether time has passed. It often has not while the clock is paused.
        out.number(moments << 1 | u64::from(time > 0));
        if time > 0 {
            out.number(time);
        }
        self.write_command(out, &act.command)?;
        self.advance(act);
        Some(())
    }

    pub(crate) fn read(&mut self, bytes: &mut ByteReader<'_>) -> Option<Act> {
        let moments = bytes.number()?;
        let time = if moments & 1 == 1 { bytes.number()? } else { 0 };
        let after = self.after.checked_add(moments >> 1)?;
        let at = self.at.checked_add(time).filter(|&at| at <= MAX_TIME_US)?;
        let act = Act { after, at, command: self.read_command(bytes)? };
        self.advance(&act);
        Some(act)
    }

    fn advance(&mut self, act: &Act) {
        (self.after, self.at) = (act.after, act.at);
        self.settings = settings_after(self.settings, &act.command);
        if let Command::Deliver(message) | Command::Drop(message) | Command::Duplicate(message) =
            act.command
        {
            self.message = message.0;
        }
    }

    #[expect(clippy::too_many_lines, reason = "an arm a kind")]
    pub(crate) fn write_command(&self, out: &mut ByteWriter, command: &Command) -> Option<()> {
        let mut tag = |kind, server| out.byte(code(kind, server));
        match command {
            Command::Heal => tag(ActCode::Heal, None),
            Command::SplitVote => tag(ActCode::SplitVote, None),
            Command::Hold => tag(ActCode::Hold, None),
            Command::Flow => tag(ActCode::Flow, None),
            Command::Timeout(server) => tag(ActCode::Timeout, Some(*server)),
            Command::Heartbeat(server) => tag(ActCode::Heartbeat, Some(*server)),
            Command::Crash(server) => tag(ActCode::Crash, Some(*server)),
            Command::Restart(server) => tag(ActCode::Restart, Some(*server)),
            Command::Pause(server) => tag(ActCode::Pause, Some(*server)),
            Command::Resume(server) => tag(ActCode::Resume, Some(*server)),
            Command::TakeSnapshot(server) => tag(ActCode::TakeSnapshot, Some(*server)),
            Command::Read(None) => tag(ActCode::ReadLeader, None),
            Command::Read(server) => tag(ActCode::Read, *server),
            Command::SetTimer(server, in_us) => {
                tag(ActCode::SetTimer, Some(*server));
                out.number(*in_us);
            }
            Command::Request(server, value) => {
                let kind = if server.is_none() { ActCode::RequestLeader } else { ActCode::Request };
                tag(kind, *server);
                out.bytes(value.as_str().as_bytes());
            }
            Command::Cut(from, to) => {
                tag(ActCode::Cut, Some(*from));
                out.byte(to.number() as u8);
            }
            Command::Transfer(from, to) => {
                tag(ActCode::Transfer, Some(*from));
                out.byte(to.number() as u8);
            }
            Command::ChangeMembers(target) => {
                tag(ActCode::ChangeMembers, None);
                out.servers(*target);
            }
            Command::Split(sides) => {
                tag(ActCode::Split, None);
                out.number(sides.len() as u64);
                sides.iter().for_each(|side| out.servers(*side));
            }
            Command::Deliver(message) => {
                tag(ActCode::Deliver, None);
                out.near(self.message, message.0);
            }
            Command::Drop(message) => {
                tag(ActCode::Drop, None);
                out.near(self.message, message.0);
            }
            Command::Duplicate(message) => {
                tag(ActCode::Duplicate, None);
                out.near(self.message, message.0);
            }
            Command::Set(settings) => {
                tag(ActCode::Set, None);
                write_changes(out, &self.settings, settings);
            }
            Command::Break(rule) => {
                tag(ActCode::Break, None);
                out.byte(rule_code(*rule)?);
            }
            Command::Mend(rule) => {
                tag(ActCode::Mend, None);
                out.byte(rule_code(*rule)?);
            }
            // These are never recorded as acts.
            Command::Run(_) | Command::Step => return None,
            // Rare commands are stored as script lines.
            _ => {
                tag(ActCode::Line, None);
                let lines = script_line::to_lines(command, &self.settings)?;
                out.bytes(lines.first()?.to_string().as_bytes());
            }
        }
        Some(())
    }

    pub(crate) fn read_command(&self, bytes: &mut ByteReader<'_>) -> Option<Command> {
        let code = bytes.byte()?;
        let kind = *KINDS.get(usize::from(code / SERVERS))?;
        let server = ServerId::new(usize::from(code % SERVERS) + 1)?;
        Some(match kind {
            ActCode::Line => {
                let line = bytes.text(MAX_LINE_BYTES)?;
                script_line::from_lines([line].into_iter(), &self.settings).ok()?
            }
            ActCode::Set => Command::Set(read_changes(bytes, self.settings)?),
            ActCode::Hold => Command::Hold,
            ActCode::Flow => Command::Flow,
            ActCode::Timeout => Command::Timeout(server),
            ActCode::SetTimer => Command::SetTimer(server, bytes.number()?),
            ActCode::Heartbeat => Command::Heartbeat(server),
            ActCode::RequestLeader => Command::Request(None, value(bytes)?),
            ActCode::Request => Command::Request(Some(server), value(bytes)?),
            ActCode::Deliver => Command::Deliver(EnvelopeId(bytes.near(self.message)?)),
            ActCode::Drop => Command::Drop(EnvelopeId(bytes.near(self.message)?)),
            ActCode::Duplicate => Command::Duplicate(EnvelopeId(bytes.near(self.message)?)),
            ActCode::Crash => Command::Crash(server),
            ActCode::Restart => Command::Restart(server),
            ActCode::Pause => Command::Pause(server),
            ActCode::Resume => Command::Resume(server),
            ActCode::Split => {
                let sides = bytes.count(MAX_SIDES)?;
                Command::Split((0..sides).map(|_| bytes.servers()).collect::<Option<_>>()?)
            }
            ActCode::Cut => Command::Cut(server, named_server(bytes)?),
            ActCode::Heal => Command::Heal,
            ActCode::SplitVote => Command::SplitVote,
            ActCode::ReadLeader => Command::Read(None),
            ActCode::Read => Command::Read(Some(server)),
            ActCode::ChangeMembers => Command::ChangeMembers(bytes.servers()?),
            ActCode::TakeSnapshot => Command::TakeSnapshot(server),
            ActCode::Transfer => Command::Transfer(server, named_server(bytes)?),
            ActCode::Break => Command::Break(*RULES.get(usize::from(bytes.byte()?))?),
            ActCode::Mend => Command::Mend(*RULES.get(usize::from(bytes.byte()?))?),
        })
    }
}

fn code(kind: ActCode, server: Option<ServerId>) -> u8 {
    kind as u8 * SERVERS + server.map_or(0, |server| server.slot() as u8)
}

fn rule_code(rule: BreakableRule) -> Option<u8> {
    RULES.iter().position(|known| *known == rule).map(|number| number as u8)
}

fn value(bytes: &mut ByteReader<'_>) -> Option<Value> {
    Value::new(bytes.text(MAX_VALUE_BYTES)?).ok()
}

fn named_server(bytes: &mut ByteReader<'_>) -> Option<ServerId> {
    ServerId::new(usize::from(bytes.byte()?))
}
