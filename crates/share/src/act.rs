//! Writes and reads an act in as few bytes as possible.
//!
//! The time since the act before, in moments and in microseconds; a byte for what is done and to
//! whom; then whatever that needs.

use cluster::history::{Act, MAX_MOMENTS};
use cluster::{Command, EnvelopeId, MAX_TIME_US, Settings};
use raft::{BreakableRule, MAX_VALUE_BYTES, Micros, ServerId, Value};
use script::MAX_LINE_BYTES;

use super::bytes::{ByteReader, ByteWriter};
use super::settings::{RULES, read_changes, settings_after, write_changes};
use super::words;

/// How many servers a byte tells apart beside the kind.
const SERVERS: u8 = 9;

/// The most sides of a split.
const MAX_SIDES: usize = 9;

/// Declares the kinds of acts that have a code of their own, and the list by which a code is read.
macro_rules! act_kinds {
    ($($kind:ident)*) => {
        #[derive(Clone, Copy)]
        enum ActCode { $($kind),* }

        const KINDS: &[ActCode] = &[$(ActCode::$kind),*];
    };
}

// A code is the place in this list, which never changes: new kinds come last, of which there is room
// for one. `Line` is what is rare and long, a line of the script language.
act_kinds! {
    Line Set Hold Flow Timeout SetTimer Heartbeat RequestLeader Request Deliver Drop Duplicate Crash
    Restart Pause Resume Split Cut Heal SplitVote ReadLeader Read ChangeMembers TakeSnapshot Transfer
    Break Mend
}

/// The state left by the previous acts: of the next one only the differences are written.
pub(super) struct Trail {
    after: u64,
    at: Micros,
    /// The note that was named last.
    note: u64,
    settings: Settings,
}

impl Trail {
    pub(super) fn new(settings: Settings) -> Self {
        Self { after: 0, at: 0, note: 0, settings }
    }

    /// `None` if there is no way to tell the act.
    pub(super) fn write(&mut self, out: &mut ByteWriter, act: &Act) -> Option<()> {
        let moments = act.after.checked_sub(self.after).filter(|_| act.after <= MAX_MOMENTS)?;
        let time = act.at.checked_sub(self.at)?;
        // Where the clock stands, several acts come at one time.
        out.number(moments << 1 | u64::from(time > 0));
        if time > 0 {
            out.number(time);
        }
        self.write_command(out, &act.command)?;
        self.go_on(act);
        Some(())
    }

    pub(super) fn read(&mut self, bytes: &mut ByteReader<'_>) -> Option<Act> {
        let moments = bytes.number()?;
        let time = if moments & 1 == 1 { bytes.number()? } else { 0 };
        let after = self.after.checked_add(moments >> 1)?;
        let at = self.at.checked_add(time).filter(|&at| at <= MAX_TIME_US)?;
        let act = Act { after, at, command: self.read_command(bytes)? };
        self.go_on(&act);
        Some(act)
    }

    fn go_on(&mut self, act: &Act) {
        (self.after, self.at) = (act.after, act.at);
        self.settings = settings_after(self.settings, &act.command);
        if let Command::Deliver(note) | Command::Drop(note) | Command::Duplicate(note) = act.command
        {
            self.note = note.0;
        }
    }

    #[expect(clippy::too_many_lines, reason = "an arm a kind")]
    pub(super) fn write_command(&self, out: &mut ByteWriter, command: &Command) -> Option<()> {
        let mut of = |kind, server| out.byte(code(kind, server));
        match command {
            Command::Heal => of(ActCode::Heal, None),
            Command::SplitVote => of(ActCode::SplitVote, None),
            Command::Hold => of(ActCode::Hold, None),
            Command::Flow => of(ActCode::Flow, None),
            Command::Timeout(server) => of(ActCode::Timeout, Some(*server)),
            Command::Heartbeat(server) => of(ActCode::Heartbeat, Some(*server)),
            Command::Crash(server) => of(ActCode::Crash, Some(*server)),
            Command::Restart(server) => of(ActCode::Restart, Some(*server)),
            Command::Pause(server) => of(ActCode::Pause, Some(*server)),
            Command::Resume(server) => of(ActCode::Resume, Some(*server)),
            Command::TakeSnapshot(server) => of(ActCode::TakeSnapshot, Some(*server)),
            Command::Read(None) => of(ActCode::ReadLeader, None),
            Command::Read(server) => of(ActCode::Read, *server),
            Command::SetTimer(server, in_us) => {
                of(ActCode::SetTimer, Some(*server));
                out.number(*in_us);
            }
            Command::Request(server, value) => {
                let kind = if server.is_none() { ActCode::RequestLeader } else { ActCode::Request };
                of(kind, *server);
                out.bytes(value.as_str().as_bytes());
            }
            Command::Cut(from, to) => {
                of(ActCode::Cut, Some(*from));
                out.byte(to.number() as u8);
            }
            Command::Transfer(from, to) => {
                of(ActCode::Transfer, Some(*from));
                out.byte(to.number() as u8);
            }
            Command::ChangeMembers(target) => {
                of(ActCode::ChangeMembers, None);
                out.servers(*target);
            }
            Command::Split(sides) => {
                of(ActCode::Split, None);
                out.number(sides.len() as u64);
                sides.iter().for_each(|side| out.servers(*side));
            }
            Command::Deliver(note) => {
                of(ActCode::Deliver, None);
                out.near(self.note, note.0);
            }
            Command::Drop(note) => {
                of(ActCode::Drop, None);
                out.near(self.note, note.0);
            }
            Command::Duplicate(note) => {
                of(ActCode::Duplicate, None);
                out.near(self.note, note.0);
            }
            Command::Set(settings) => {
                of(ActCode::Set, None);
                write_changes(out, &self.settings, settings);
            }
            Command::Break(rule) => {
                of(ActCode::Break, None);
                out.byte(number_of(*rule)?);
            }
            Command::Mend(rule) => {
                of(ActCode::Mend, None);
                out.byte(number_of(*rule)?);
            }
            // A run has no such acts.
            Command::Run(_) | Command::Step => return None,
            // What is rare has no code of its own.
            _ => {
                of(ActCode::Line, None);
                let lines = words::to_lines(command, &self.settings)?;
                out.bytes(lines.first()?.to_string().as_bytes());
            }
        }
        Some(())
    }

    pub(super) fn read_command(&self, bytes: &mut ByteReader<'_>) -> Option<Command> {
        let code = bytes.byte()?;
        let kind = *KINDS.get(usize::from(code / SERVERS))?;
        let server = ServerId::new(usize::from(code % SERVERS) + 1)?;
        Some(match kind {
            ActCode::Line => {
                let line = bytes.text(MAX_LINE_BYTES)?;
                words::from_lines([line].into_iter(), &self.settings).ok()?
            }
            ActCode::Set => Command::Set(read_changes(bytes, self.settings)?),
            ActCode::Hold => Command::Hold,
            ActCode::Flow => Command::Flow,
            ActCode::Timeout => Command::Timeout(server),
            ActCode::SetTimer => Command::SetTimer(server, bytes.number()?),
            ActCode::Heartbeat => Command::Heartbeat(server),
            ActCode::RequestLeader => Command::Request(None, value(bytes)?),
            ActCode::Request => Command::Request(Some(server), value(bytes)?),
            ActCode::Deliver => Command::Deliver(EnvelopeId(bytes.near(self.note)?)),
            ActCode::Drop => Command::Drop(EnvelopeId(bytes.near(self.note)?)),
            ActCode::Duplicate => Command::Duplicate(EnvelopeId(bytes.near(self.note)?)),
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

fn number_of(rule: BreakableRule) -> Option<u8> {
    RULES.iter().position(|known| *known == rule).map(|number| number as u8)
}

fn value(bytes: &mut ByteReader<'_>) -> Option<Value> {
    Value::new(bytes.text(MAX_VALUE_BYTES)?).ok()
}

fn named_server(bytes: &mut ByteReader<'_>) -> Option<ServerId> {
    ServerId::new(usize::from(bytes.byte()?))
}
