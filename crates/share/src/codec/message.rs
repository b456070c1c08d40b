//! The binary encoding of Raft messages, and of the reason why a server rejected a request.

use std::sync::Arc;

use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, InstallSnapshot, InstallSnapshotReply, Message,
    PreVote, PreVoteReply, ReadIndex, ReadIndexReply, Reason, RequestVote, RequestVoteReply,
    StateMachine, TimeoutNow,
};

use super::bytes::{ByteReader, ByteWriter};
use super::values::{
    MAX_ITEMS, read_configuration, read_entry, read_id, read_machine, read_server,
    write_configuration, write_entry, write_id, write_machine, write_server,
};

/// Encodes a message. Existing tags must never change: give a new variant the next free tag.
/// The patterns name every field, so that a new field cannot be left out of links.
pub(crate) fn write_message(out: &mut ByteWriter, message: &Message) {
    let mut tag = |kind: u8| {
        out.byte(kind);
        out.number(message.term());
    };
    match message {
        Message::RequestVote(RequestVote { last, forced, term: _ }) => {
            tag(if *forced { 11 } else { 0 });
            write_id(out, *last);
        }
        Message::RequestVoteReply(RequestVoteReply { granted, term: _ }) => {
            tag(1);
            out.byte((*granted).into());
        }
        Message::AppendEntries(AppendEntries { prev, entries, commit, term: _ }) => {
            tag(2);
            write_id(out, *prev);
            out.number(*commit);
            out.number(entries.len() as u64);
            let mut term = prev.term;
            entries.iter().for_each(|entry| write_entry(out, &mut term, entry));
        }
        Message::AppendEntriesReply(reply) => {
            let AppendEntriesReply { accepted, match_index, hint, term: _ } = reply;
            tag(match hint {
                None => 3,
                Some(BackUpHint::End(_)) => 20,
                Some(BackUpHint::Conflict(_)) => 21,
            });
            out.byte((*accepted).into());
            out.number(*match_index);
            match hint {
                None => {}
                Some(BackUpHint::End(last)) => out.number(*last),
                Some(BackUpHint::Conflict(first)) => write_id(out, *first),
            }
        }
        Message::PreVote(PreVote { last, term: _ }) => {
            tag(4);
            write_id(out, *last);
        }
        Message::PreVoteReply(PreVoteReply { granted, term: _ }) => {
            tag(5);
            out.byte((*granted).into());
        }
        Message::InstallSnapshot(request) => {
            let InstallSnapshot { last, configuration, offset, chunk, done, term: _ } = request;
            tag(6);
            write_id(out, *last);
            write_configuration(out, *configuration);
            out.number(*offset);
            write_machine(out, &mut StateMachine::default(), chunk);
            out.byte((*done).into());
        }
        Message::InstallSnapshotReply(InstallSnapshotReply { last, received, done, term: _ }) => {
            tag(7);
            write_id(out, *last);
            out.number(*received);
            out.byte((*done).into());
        }
        Message::TimeoutNow(TimeoutNow { term: _ }) => tag(8),
        Message::ReadIndex(ReadIndex { round, follower, term: _ }) => {
            tag(if *follower { 12 } else { 9 });
            out.number(*round);
        }
        Message::ReadIndexReply(ReadIndexReply { round, commit, term: _ }) => {
            tag(if commit.is_some() { 13 } else { 10 });
            out.number(*round);
            commit.iter().for_each(|index| out.number(*index));
        }
    }
}

pub(crate) fn read_message(bytes: &mut ByteReader<'_>) -> Option<Message> {
    let (kind, term) = (bytes.byte()?, bytes.number()?);
    Some(match kind {
        0 => RequestVote { term, last: read_id(bytes)?, forced: false }.into(),
        11 => RequestVote { term, last: read_id(bytes)?, forced: true }.into(),
        1 => RequestVoteReply { term, granted: bytes.flag()? }.into(),
        2 => {
            let (prev, commit) = (read_id(bytes)?, bytes.number()?);
            let count = bytes.count(MAX_ITEMS)?;
            let mut latest = prev.term;
            let entries = (0..count).map(|_| read_entry(bytes, &mut latest)).collect::<Option<_>>();
            AppendEntries { term, prev, commit, entries: entries? }.into()
        }
        3 | 20 | 21 => {
            let (accepted, match_index) = (bytes.flag()?, bytes.number()?);
            let hint = match kind {
                20 => Some(BackUpHint::End(bytes.number()?)),
                21 => Some(BackUpHint::Conflict(read_id(bytes)?)),
                _ => None,
            };
            AppendEntriesReply { term, accepted, match_index, hint }.into()
        }
        4 => PreVote { term, last: read_id(bytes)? }.into(),
        5 => PreVoteReply { term, granted: bytes.flag()? }.into(),
        6 => InstallSnapshot {
            term,
            last: read_id(bytes)?,
            configuration: read_configuration(bytes)?,
            offset: bytes.number()?,
            chunk: Arc::new(read_machine(bytes, &mut StateMachine::default())?),
            done: bytes.flag()?,
        }
        .into(),
        7 => InstallSnapshotReply {
            term,
            last: read_id(bytes)?,
            received: bytes.number()?,
            done: bytes.flag()?,
        }
        .into(),
        8 => TimeoutNow { term }.into(),
        9 => ReadIndex { term, round: bytes.number()?, follower: false }.into(),
        12 => ReadIndex { term, round: bytes.number()?, follower: true }.into(),
        10 => ReadIndexReply { term, round: bytes.number()?, commit: None }.into(),
        13 => {
            let (round, commit) = (bytes.number()?, Some(bytes.number()?));
            ReadIndexReply { term, round, commit }.into()
        }
        _ => return None,
    })
}

/// Encodes the reason why a server rejected a request. Existing tags must never change: give a new
/// variant the next free tag.
pub(crate) fn write_reason(out: &mut ByteWriter, reason: &Reason) {
    match *reason {
        Reason::StaleTerm { theirs, ours } => numbers(out, 0, &[theirs, ours]),
        Reason::AlreadyVoted(server) => {
            out.byte(1);
            write_server(out, server);
        }
        Reason::LogBehind { theirs, ours } => {
            numbers(out, 2, &[theirs.index, theirs.term, ours.index, ours.term]);
        }
        Reason::PrevEntryMissing { prev, ours } => {
            numbers(out, 3, &[prev.index, prev.term, ours.index, ours.term]);
        }
        Reason::PrevEntryConflicts { prev, ours } => {
            numbers(out, 4, &[prev.index, prev.term, ours.index, ours.term]);
        }
        Reason::NotCandidate => out.byte(5),
        Reason::NotLeader => out.byte(6),
        Reason::AlreadyMatched(index) => numbers(out, 7, &[index]),
        Reason::ReceiverIsLeader => out.byte(8),
        Reason::LeaderAlive(server) => {
            out.byte(9);
            write_server(out, server);
        }
        Reason::NotAVoter => out.byte(10),
        Reason::ChunkMissing { received } => numbers(out, 11, &[received]),
        Reason::NoSuchRead(round) => numbers(out, 12, &[round]),
        Reason::OtherSnapshot(last) => numbers(out, 13, &[last.index, last.term]),
        Reason::AlreadyBackedUp(index) => numbers(out, 14, &[index]),
        Reason::LeaseMayHold => out.byte(15),
        Reason::StaleRequest => out.byte(16),
    }
}

fn numbers(out: &mut ByteWriter, kind: u8, numbers: &[u64]) {
    out.byte(kind);
    numbers.iter().for_each(|number| out.number(*number));
}

pub(crate) fn read_reason(bytes: &mut ByteReader<'_>) -> Option<Reason> {
    Some(match bytes.byte()? {
        0 => Reason::StaleTerm { theirs: bytes.number()?, ours: bytes.number()? },
        1 => Reason::AlreadyVoted(read_server(bytes)?),
        2 => Reason::LogBehind { theirs: read_id(bytes)?, ours: read_id(bytes)? },
        3 => Reason::PrevEntryMissing { prev: read_id(bytes)?, ours: read_id(bytes)? },
        4 => Reason::PrevEntryConflicts { prev: read_id(bytes)?, ours: read_id(bytes)? },
        5 => Reason::NotCandidate,
        6 => Reason::NotLeader,
        7 => Reason::AlreadyMatched(bytes.number()?),
        8 => Reason::ReceiverIsLeader,
        9 => Reason::LeaderAlive(read_server(bytes)?),
        10 => Reason::NotAVoter,
        11 => Reason::ChunkMissing { received: bytes.number()? },
        12 => Reason::NoSuchRead(bytes.number()?),
        13 => Reason::OtherSnapshot(read_id(bytes)?),
        14 => Reason::AlreadyBackedUp(bytes.number()?),
        15 => Reason::LeaseMayHold,
        16 => Reason::StaleRequest,
        _ => return None,
    })
}
