//! Checks that a condition matches the log or message that it quotes, in clusters that have run
//! random commands.

use cluster::{Cluster, Command, EnvelopeId, Settings};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{Config, MAX_SERVERS, MessageKind, ServerId, ServerSet};
use script::{Instruction, MessageText};
use test_support::cases::cases;
use test_support::value;

/// The maximum size of a schedule. A command takes one to three bytes.
const MAX_BYTES: usize = 600;

/// A source of decisions. It returns 0 once the bytes run out.
struct Reader<'a>(std::slice::Iter<'a, u8>);

impl Reader<'_> {
    fn byte(&mut self) -> u8 {
        self.0.next().copied().unwrap_or(0)
    }

    fn number(&mut self, below: usize) -> usize {
        usize::from(self.byte()) % below
    }

    fn server(&mut self) -> ServerId {
        let number = self.number(MAX_SERVERS) + 1;
        ServerId::new(number).expect("1 to 9 are servers")
    }

    fn set(&mut self) -> ServerSet {
        let bits = self.byte();
        ServerSet::first(8).iter().filter(|id| bits >> id.slot() & 1 == 1).collect()
    }

    fn envelope(&mut self, cluster: &Cluster) -> EnvelopeId {
        let envelopes = cluster.network().envelopes();
        let at = self.number(envelopes.len().max(1));
        envelopes.get(at).map_or(EnvelopeId(0), |envelope| envelope.id)
    }

    fn switch(&mut self) -> bool {
        self.byte() % 2 == 1
    }

    fn settings(&mut self) -> Settings {
        let raft = Config {
            no_op: self.switch(),
            pre_vote: self.switch(),
            check_quorum: self.switch(),
            max_entries: self.number(3) + 1,
            snapshot_at: Some(self.number(6)).filter(|&length| length > 0),
            snapshot_chunk: self.number(4) + 1,
            ..Config::default()
        };
        Settings {
            servers: self.number(7) + 1,
            seed: self.byte().into(),
            raft,
            loss_percent: self.number(30) as u8,
            duplication_percent: self.number(30) as u8,
            client_retry_us: self.switch().then_some(100_000),
            ..Settings::default()
        }
    }

    /// Returns a command that stays within Raft's fault model. It never forges a message, sets a
    /// server's initial state or disables a rule.
    fn command(&mut self, cluster: &Cluster) -> Command {
        match self.number(28) {
            0..=3 => Command::Step,
            4 | 5 => Command::Run(cluster.now() + u64::from(self.byte()) * 2_000),
            6 | 7 => Command::Deliver(self.envelope(cluster)),
            8 => Command::Drop(self.envelope(cluster)),
            9 => Command::Duplicate(self.envelope(cluster)),
            10 | 11 => Command::Timeout(self.server()),
            12 => Command::Heartbeat(self.server()),
            13 | 14 => Command::Request(None, value("x")),
            15 => Command::Request(Some(self.server()), value("y")),
            16 => Command::Read(None),
            17 => Command::Read(Some(self.server())),
            18 => Command::Crash(self.server()),
            19 => Command::Restart(self.server()),
            20 => Command::Pause(self.server()),
            21 => Command::Resume(self.server()),
            22 => Command::Split(vec![self.set()]),
            23 => Command::Heal,
            24 => Command::ChangeMembers(self.set()),
            25 => Command::TakeSnapshot(self.server()),
            26 => Command::Transfer(self.server(), self.server()),
            _ => match self.number(5) {
                0 => Command::Hold,
                1 => Command::Flow,
                2 => Command::SplitVote,
                3 => Command::Cut(self.server(), self.server()),
                _ => Command::SetTimer(self.server(), u64::from(self.byte()) * 1_000),
            },
        }
    }
}

/// Returns conditions that quote every log and every `AppendEntries` in flight.
fn quoting_conditions(cluster: &Cluster) -> Vec<String> {
    let logs = cluster.nodes().iter().filter_map(|node| {
        let entries: Vec<_> = node.persistent().log.entries().map(ToString::to_string).collect();
        (!entries.is_empty()).then(|| format!("{} log {}", node.id(), entries.join(" ")))
    });
    let envelopes = cluster.network().envelopes().iter();
    let appends =
        envelopes.filter(|envelope| envelope.message.kind() == MessageKind::AppendEntries);
    let messages = appends.map(|envelope| {
        format!("message {}->{} {}", envelope.from, envelope.to, MessageText(&envelope.message))
    });
    logs.chain(messages).collect()
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn an_entry_matches_as_it_is_printed(bytes in vec(any::<u8>(), 0..MAX_BYTES)) {
        let mut reader = Reader(bytes.iter());
        let mut cluster = Cluster::new(reader.settings()).expect("these settings are valid");
        while reader.0.len() > 0 {
            // A random command may be rejected.
            let _ = cluster.apply(&reader.command(&cluster), &mut Vec::new());
        }
        for text in quoting_conditions(&cluster) {
            let script = script::parse(&format!("expect {text}")).expect("the condition parses");
            let Instruction::Expect(conditions) = &script.lines[0].command else {
                panic!("{text} is not a condition");
            };
            prop_assert!(conditions.hold(&cluster), "{}", text);
        }
    }
}
