//! Saves the *seats* in browser storage. A seat is a server that the learner controls. The
//! simulation stops to ask the learner what that server should do, and the answers are scored.

use std::collections::BTreeMap;

use cluster::Command;
use lesson::seat::{MAX_SCORED_TURNS, Points, Score};
use raft::{ServerId, ServerSet};

use crate::codec::action::ActionCodec;
use crate::codec::bytes::{ByteReader, ByteWriter};
use crate::codec::settings::baseline_settings;
use crate::codec::values::{read_server, write_server};

/// The maximum encoded size of the command that is waiting for the learner's answer.
const MAX_PENDING_BYTES: usize = 1_000;

/// The highest score accepted from storage.
const MAX_POINTS: usize = 1_000_000;

/// The byte that encodes `Command::Step`. [`ActionCodec`] cannot encode steps, so we use a byte
/// that never appears at the start of its output.
const STEP: u8 = 0xff;

/// The servers that the learner controls, and the learner's score for each.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StoredSeats {
    /// The servers that the learner controls.
    pub taken: ServerSet,
    /// The score of each seat.
    pub score: Score,
    /// The command to execute once the learner has answered the pending question.
    pub pending: Option<Command>,
}

impl StoredSeats {
    pub(super) fn write(&self, out: &mut ByteWriter) {
        out.servers(self.taken);
        out.number(self.score.points().len() as u64);
        for (server, points) in self.score.points() {
            write_server(out, *server);
            out.number(points.correct as u64);
            out.number(points.asked as u64);
        }
        out.number(self.score.counted().len() as u64);
        self.score.counted().iter().for_each(|turn| out.number(*turn));
        // If the command cannot be encoded, leave it out. The question will be asked again the next
        // time the simulation reaches that point.
        let pending = self.pending.as_ref().and_then(encode_command);
        out.bytes(&pending.unwrap_or_default());
    }

    pub(super) fn read(bytes: &mut ByteReader<'_>) -> Option<Self> {
        let taken = bytes.servers()?;
        let seats = bytes.count(usize::from(u8::MAX))?;
        // Collecting into a map would add a sort to the first download.
        let mut points = BTreeMap::new();
        for _ in 0..seats {
            let (server, scored) = read_points(bytes)?;
            points.insert(server, scored);
        }
        let counted = bytes.count(MAX_SCORED_TURNS)?;
        let counted = (0..counted).map(|_| bytes.number()).collect::<Option<_>>()?;
        let pending = bytes.bytes(MAX_PENDING_BYTES)?;
        let pending = if pending.is_empty() { None } else { Some(decode_command(pending)?) };
        Some(Self { taken, score: Score::from_stored(points, counted), pending })
    }
}

fn read_points(bytes: &mut ByteReader<'_>) -> Option<(ServerId, Points)> {
    let server = read_server(bytes)?;
    let (correct, asked) = (bytes.count(MAX_POINTS)?, bytes.count(MAX_POINTS)?);
    (correct <= asked).then_some((server, Points { correct, asked }))
}

fn encode_command(command: &Command) -> Option<Vec<u8>> {
    let mut out = ByteWriter::default();
    match command {
        Command::Step => out.byte(STEP),
        command => ActionCodec::new(baseline_settings()).write_command(&mut out, command)?,
    }
    Some(out.into_bytes()).filter(|bytes| bytes.len() <= MAX_PENDING_BYTES)
}

fn decode_command(bytes: &[u8]) -> Option<Command> {
    if bytes == [STEP] {
        return Some(Command::Step);
    }
    let mut reader = ByteReader::new(bytes);
    let command = ActionCodec::new(baseline_settings()).read_command(&mut reader)?;
    reader.end()?;
    Some(command)
}
