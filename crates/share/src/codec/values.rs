//! The binary encoding of Raft values: ids, log entries, configurations and state machines.

use cluster::{MAX_INDEX, MAX_START_ID, Mode};
use raft::{
    ClientId, ClientSession, Configuration, Entry, EntryId, MAX_VALUE_BYTES, Payload, ServerId,
    ServerSet, StateMachine, Term, Value,
};

use super::bytes::{ByteReader, ByteWriter};

/// The maximum number of items in a log, a state machine or a similar list.
pub(crate) const MAX_ITEMS: usize = MAX_INDEX as usize;

/// The clock modes (running and paused), indexed by their codes. The order must never change.
pub(crate) const MODES: [Mode; 2] = [Mode::Flow, Mode::Hold];

pub(crate) fn write_mode(out: &mut ByteWriter, mode: Mode) {
    out.byte((mode == Mode::Hold).into());
}

pub(crate) fn read_mode(bytes: &mut ByteReader<'_>) -> Option<Mode> {
    MODES.get(usize::from(bytes.byte()?)).copied()
}

pub(crate) fn read_counter(bytes: &mut ByteReader<'_>) -> Option<u32> {
    bytes.number_up_to(MAX_START_ID)?.try_into().ok()
}

pub(crate) fn write_server(out: &mut ByteWriter, server: ServerId) {
    out.byte(server.number() as u8);
}

pub(crate) fn read_server(bytes: &mut ByteReader<'_>) -> Option<ServerId> {
    ServerId::new(usize::from(bytes.byte()?))
}

pub(crate) fn write_id(out: &mut ByteWriter, id: EntryId) {
    out.number(id.index);
    out.number(id.term);
}

pub(crate) fn read_id(bytes: &mut ByteReader<'_>) -> Option<EntryId> {
    Some(EntryId { index: bytes.number()?, term: bytes.number()? })
}

/// Writes an entry. Its term is stored as a delta from the previous entry's term, which the caller
/// passes in `term`.
pub(crate) fn write_entry(out: &mut ByteWriter, term: &mut Term, entry: &Entry) {
    out.delta(*term, entry.term);
    *term = entry.term;
    write_payload(out, &entry.payload);
}

pub(crate) fn write_payload(out: &mut ByteWriter, payload: &Payload) {
    match payload {
        Payload::NoOp => out.byte(0),
        Payload::Value(value) => {
            out.byte(1);
            out.bytes(value.as_str().as_bytes());
        }
        Payload::Command(session, value) => {
            out.byte(2);
            write_session(out, *session);
            out.bytes(value.as_str().as_bytes());
        }
        Payload::Members(configuration) => {
            out.byte(3);
            write_configuration(out, *configuration);
        }
    }
}

pub(crate) fn read_entry(bytes: &mut ByteReader<'_>, term: &mut Term) -> Option<Entry> {
    *term = bytes.delta(*term)?;
    let payload = match bytes.byte()? {
        0 => Payload::NoOp,
        1 => Payload::Value(read_value(bytes)?),
        2 => Payload::Command(read_session(bytes)?, read_value(bytes)?),
        3 => Payload::Members(read_configuration(bytes)?),
        _ => return None,
    };
    Some(Entry { term: *term, payload })
}

pub(crate) fn write_session(out: &mut ByteWriter, session: ClientSession) {
    out.number(session.client.0.into());
    out.number(session.serial.into());
}

pub(crate) fn read_session(bytes: &mut ByteReader<'_>) -> Option<ClientSession> {
    let client = ClientId(bytes.number()?.try_into().ok()?);
    Some(ClientSession { client, serial: read_counter(bytes)? })
}

pub(crate) fn read_value(bytes: &mut ByteReader<'_>) -> Option<Value> {
    Value::new(bytes.text(MAX_VALUE_BYTES)?).ok()
}

pub(crate) fn write_configuration(out: &mut ByteWriter, configuration: Configuration) {
    out.servers(configuration.old());
    let (new, learners) = (configuration.new_members(), configuration.learners());
    out.byte(u8::from(new.is_some()) | u8::from(!learners.is_empty()) << 1);
    new.into_iter().for_each(|new| out.servers(new));
    if !learners.is_empty() {
        out.servers(learners);
    }
}

pub(crate) fn read_configuration(bytes: &mut ByteReader<'_>) -> Option<Configuration> {
    let old = bytes.servers()?;
    let parts = bytes.byte().filter(|&parts| parts <= 3)?;
    let voters = if parts & 1 == 1 {
        Configuration::joint(old, bytes.servers()?)
    } else {
        Configuration::simple(old)
    };
    let learners = if parts & 2 == 2 { bytes.servers()? } else { ServerSet::default() };
    Some(voters.with_learners(learners))
}

/// Writes a state machine. Any leading values that it has in common with `before` are stored as
/// just a count. The remaining values and the client sessions follow.
pub(crate) fn write_machine(
    out: &mut ByteWriter,
    before: &mut StateMachine,
    machine: &StateMachine,
) {
    let pairs = machine.values().zip(before.values());
    let shared = pairs.take_while(|(value, previous)| value == previous).count();
    out.number(shared as u64);
    out.number((machine.values().len() - shared) as u64);
    machine.values().skip(shared).for_each(|value| out.bytes(value.as_str().as_bytes()));
    write_sessions(out, machine);
    *before = machine.clone();
}

pub(crate) fn read_machine(
    bytes: &mut ByteReader<'_>,
    before: &mut StateMachine,
) -> Option<StateMachine> {
    let shared = bytes.count(before.values().len())?;
    let new = bytes.count(MAX_ITEMS)?;
    let mut values: Vec<Value> = before.values().take(shared).copied().collect();
    for _ in 0..new {
        values.push(read_value(bytes)?);
    }
    *before = StateMachine::with_sessions(values, read_sessions(bytes)?);
    Some(before.clone())
}

pub(crate) fn write_sessions(out: &mut ByteWriter, machine: &StateMachine) {
    out.number(machine.sessions().len() as u64);
    machine.sessions().for_each(|session| write_session(out, session));
}

pub(crate) fn read_sessions(bytes: &mut ByteReader<'_>) -> Option<Vec<ClientSession>> {
    let count = bytes.count(usize::from(u16::MAX))?;
    (0..count).map(|_| read_session(bytes)).collect()
}
