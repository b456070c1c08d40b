//! Checks that the simulator is deterministic across platforms. Each scenario below runs a fixed
//! sequence of commands, and we hash the resulting transcript. The hash must match the recorded
//! digest in both native and WebAssembly builds.

use cluster::{Cluster, Command, Event, Settings};
use raft::{Config, ServerSet};

use super::{append_entries, at, persistent_state, request, s, servers};

/// A scenario's name, the function that runs it, and the expected digest of its events.
type Scenario = (&'static str, fn() -> Vec<Event>, u64);

/// The scenarios. A digest changes only if the algorithm, the simulator or the wording of a
/// transcript changes.
const SCENARIOS: [Scenario; 11] = [
    ("five servers under load", five_under_load, 0x04f5_cf77_28cb_7a50),
    ("nine servers on a bad network", nine_on_a_bad_network, 0x2989_cf1d_4dc5_e699),
    ("crashes, pauses and partitions", crashes_pauses_and_partitions, 0x0760_b2bb_5b95_b403),
    ("split votes", split_votes, 0x9595_7fdf_4c8c_5749),
    ("manual delivery in hold mode", manual_delivery, 0x3d5f_7710_4e71_a0eb),
    (
        "initial states and forged messages",
        initial_states_and_forged_messages,
        0x9029_70e4_ed10_8170,
    ),
    ("membership changes", membership_changes, 0xd532_47d4_c20d_b96c),
    ("snapshots on a bad network", snapshots_on_a_bad_network, 0x8318_eea6_72fe_6021),
    ("pre-vote and check quorum", pre_vote_and_check_quorum, 0x3797_083c_43f0_e0a3),
    ("leadership transfers", leadership_transfers, 0x0fe0_1612_591a_8f35),
    ("client retries", client_retries, 0x5d50_5d52_5a98_ba38),
];

/// Runs every scenario and panics if a digest does not match.
pub fn check() {
    let found: Vec<(&str, String)> = SCENARIOS
        .iter()
        .map(|(name, run, _)| (*name, format!("{:#018x}", digest(&run()))))
        .collect();
    let expected: Vec<(&str, String)> =
        SCENARIOS.iter().map(|(name, _, digest)| (*name, format!("{digest:#018x}"))).collect();
    assert_eq!(found, expected);
}

/// Returns the FNV-1a hash of the events' transcript.
fn digest(events: &[Event]) -> u64 {
    script::transcript::text(events).bytes().fold(0xcbf2_9ce4_8422_2325, |digest, byte| {
        (digest ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

/// A cluster and its event log. If the cluster rejects a command, the recorder ignores the error.
struct RunRecorder {
    cluster: Cluster,
    events: Vec<Event>,
}

impl RunRecorder {
    fn new(settings: Settings) -> Self {
        let cluster = Cluster::new(settings).expect("the settings are valid");
        Self { cluster, events: Vec::new() }
    }

    fn apply(&mut self, command: &Command) {
        let _ = self.cluster.apply(command, &mut self.events);
    }

    fn run(&mut self, span_us: u64) {
        self.apply(&Command::Run(self.cluster.now() + span_us));
    }
}

fn five_under_load() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings::default());
    for nth in 0..100 {
        recorder.run(50_000);
        recorder.apply(&request(&format!("v{nth}")));
    }
    assert!(recorder.cluster.safety().is_some_and(|safety| safety.committed_len() > 80));
    recorder.events
}

fn nine_on_a_bad_network() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings {
        servers: 9,
        seed: 0xdead_beef_0123_4567,
        raft: Config { max_entries: 2, no_op: true, ..Config::default() },
        latency_min_us: 0,
        latency_max_us: 70_000,
        loss_percent: 12,
        duplication_percent: 17,
        ..Settings::default()
    });
    for nth in 0..60 {
        recorder.run(70_000 + nth * 1_001);
        recorder.apply(&request(&format!("v{nth}")));
    }
    assert!(recorder.cluster.safety().is_some_and(|safety| safety.committed_len() > 10));
    recorder.events
}

fn crashes_pauses_and_partitions() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings { servers: 7, seed: 3, ..Settings::default() });
    for nth in 0..40_usize {
        let server = |offset: usize| s((nth * 5 + offset) % 7 + 1);
        let sides = vec![servers(&[1, 2, 3 + nth % 3]), servers(&[6, 7])];
        let fault = match nth % 8 {
            0 => Command::Crash(server(0)),
            1 => Command::Pause(server(1)),
            2 => Command::Split(sides),
            3 => Command::Restart(server(nth)),
            4 => Command::Cut(server(2), server(3)),
            5 => Command::Heal,
            6 => Command::Crash(recorder.cluster.leader().unwrap_or(s(1))),
            _ => Command::SetTimer(server(4), 10_000),
        };
        recorder.apply(&fault);
        recorder.run(120_000);
        recorder.apply(&request(&format!("v{nth}")));
        for server in ServerSet::first(7).iter().filter(|_| nth % 8 == 7) {
            recorder.apply(&Command::Restart(server));
            recorder.apply(&Command::Resume(server));
        }
    }
    recorder.events
}

fn split_votes() -> Vec<Event> {
    let mut events = Vec::new();
    for servers in 2..=9 {
        let mut recorder = RunRecorder::new(Settings { servers, seed: 99, ..Settings::default() });
        for _ in 0..3 {
            recorder.apply(&Command::SplitVote);
            recorder.run(900_000);
        }
        events.append(&mut recorder.events);
    }
    events
}

fn manual_delivery() -> Vec<Event> {
    let mut recorder =
        RunRecorder::new(Settings { seed: 12, loss_percent: 3, ..Settings::default() });
    recorder.apply(&Command::Hold);
    recorder.apply(&Command::Timeout(s(2)));
    recorder.apply(&Command::Timeout(s(4)));
    for nth in 0..300_usize {
        let messages = recorder.cluster.network().envelopes();
        let message = (!messages.is_empty()).then(|| messages[nth * 7 % messages.len()].id);
        let command = match (nth % 9, message) {
            (0, Some(message)) => Command::Drop(message),
            (1, Some(message)) => Command::Duplicate(message),
            (2 | 3, _) => Command::Step,
            (4, _) => request(&format!("v{nth}")),
            (_, Some(message)) => Command::Deliver(message),
            (_, None) => Command::Timeout(s(nth % 5 + 1)),
        };
        recorder.apply(&command);
    }
    recorder.events
}

fn initial_states_and_forged_messages() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings { servers: 3, seed: 5, ..Settings::default() });
    recorder.apply(&Command::Boot(s(1), persistent_state(3, Some(2), &[1, 1, 3])));
    recorder.apply(&Command::Boot(s(2), persistent_state(4, None, &[1, 2, 2, 2])));
    recorder.run(700_000);
    recorder.apply(&request("x"));
    recorder.run(300_000);
    let term = recorder.cluster.leaders().next().map_or(9, |leader| leader.current_term() + 1);
    recorder.apply(&Command::Forge(s(1), s(3), append_entries(term, at(0, 0), &[term, term], 2)));
    recorder.run(1_000_000);
    assert!(recorder.cluster.violation().is_some(), "the forged message violates safety");
    recorder.events
}

fn membership_changes() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings {
        servers: 3,
        seed: 21,
        raft: Config { no_op: true, ..Config::default() },
        ..Settings::default()
    });
    let targets: [&[usize]; 9] = [
        &[1, 2, 3, 4],
        &[2, 3, 4, 5],
        &[4, 5, 6],
        &[4, 5],
        &[5, 6, 7, 1],
        &[1],
        &[1, 2, 3],
        &[2, 3],
        &[1, 2, 3, 4, 5, 6, 7, 8, 9],
    ];
    for (nth, target) in targets.iter().cycle().take(40).enumerate() {
        recorder.apply(&Command::ChangeMembers(servers(target)));
        recorder.run(200_000 + nth as u64 * 10_007);
        recorder.apply(&request(&format!("v{nth}")));
        if nth % 7 == 3 {
            recorder.apply(&Command::Crash(recorder.cluster.leader().unwrap_or(s(1))));
            recorder.run(50_000);
            ServerSet::first(9).iter().for_each(|server| recorder.apply(&Command::Restart(server)));
        }
    }
    assert!(recorder.cluster.servers().len() > 6);
    recorder.events
}

fn snapshots_on_a_bad_network() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings {
        seed: 31,
        raft: Config { snapshot_at: Some(5), snapshot_chunk: 2, ..Config::default() },
        loss_percent: 10,
        duplication_percent: 10,
        ..Settings::default()
    });
    for nth in 0..80_usize {
        recorder.run(40_000);
        recorder.apply(&request(&format!("v{nth}")));
        let server = s(nth % 5 + 1);
        recorder.apply(&match nth % 6 {
            0 => Command::Crash(server),
            3 => Command::TakeSnapshot(server),
            _ => Command::Restart(server),
        });
    }
    assert!(recorder.cluster.nodes().iter().any(|node| node.persistent().snapshot.is_some()));
    recorder.events
}

fn pre_vote_and_check_quorum() -> Vec<Event> {
    let raft = Config { pre_vote: true, check_quorum: true, ..Config::default() };
    let mut recorder = RunRecorder::new(Settings { seed: 41, raft, ..Settings::default() });
    for nth in 0..30_usize {
        recorder.run(250_000);
        recorder.apply(&request(&format!("v{nth}")));
        let (one, other) = (s(nth % 5 + 1), s((nth * 3 + 1) % 5 + 1));
        recorder.apply(&match nth % 5 {
            0 => Command::Split(vec![ServerSet::from_iter([one, other])]),
            1 => Command::Cut(one, other),
            2 => Command::Crash(one),
            3 => Command::Heal,
            _ => Command::Restart(s((nth - 2) % 5 + 1)),
        });
    }
    recorder.events
}

fn leadership_transfers() -> Vec<Event> {
    let mut recorder =
        RunRecorder::new(Settings { seed: 51, loss_percent: 5, ..Settings::default() });
    for nth in 0..60_usize {
        recorder.run(60_000);
        recorder.apply(&request(&format!("v{nth}")));
        if let Some(leader) = recorder.cluster.leader() {
            recorder.apply(&Command::Transfer(leader, s(leader.number() % 5 + 1)));
        }
    }
    recorder.events
}

fn client_retries() -> Vec<Event> {
    let mut recorder = RunRecorder::new(Settings {
        seed: 61,
        client_retry_us: Some(90_000),
        loss_percent: 15,
        ..Settings::default()
    });
    for nth in 0..60_usize {
        recorder.run(50_000);
        recorder.apply(&request(&format!("v{nth}")));
        recorder.apply(&Command::Read(Some(s(nth % 5 + 1))));
        let leader = recorder.cluster.leader().unwrap_or(s(1));
        match nth % 9 {
            2 => recorder.apply(&Command::Crash(leader)),
            6 => ServerSet::first(5).iter().for_each(|it| recorder.apply(&Command::Restart(it))),
            _ => {}
        }
    }
    assert!(recorder.cluster.clients().last_read().is_some());
    recorder.events
}
