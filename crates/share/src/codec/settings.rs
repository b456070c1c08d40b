//! The binary encoding of a cluster's settings. Only the differences from a fixed baseline are
//! stored.

use cluster::{ClockDrifts, Command, ServerLatencies, Settings};
use raft::{BreakableRule, BrokenRules, Config, MAX_SERVERS, ServerId, ServerSet};
use script::{ClockRates, Setting};

use super::bytes::{ByteReader, ByteWriter};

/// The rules that can be disabled, indexed by their codes. Never reorder them; append new ones.
pub(crate) const RULES: [BreakableRule; 15] = [
    BreakableRule::StepDownOnNewerTerm,
    BreakableRule::VoteOnce,
    BreakableRule::PersistVote,
    BreakableRule::Majority,
    BreakableRule::RandomTimeouts,
    BreakableRule::LogMatchingCheck,
    BreakableRule::TruncateOnlyOnConflict,
    BreakableRule::UpToDateCheck,
    BreakableRule::CurrentTermCommit,
    BreakableRule::JointConsensus,
    BreakableRule::SessionDedup,
    BreakableRule::ReadConfirmation,
    BreakableRule::CommitBeforeRead,
    BreakableRule::PersistLog,
    BreakableRule::CommitBeforeChange,
];

/// Returns the baseline settings. In every format, a setting that is not stored takes its value
/// from this baseline. Unlike [`Settings::default`], the baseline must never change.
pub(crate) fn baseline_settings() -> Settings {
    Settings {
        servers: 5,
        seed: 1,
        raft: Config {
            election_timeout_min_us: 150_000,
            election_timeout_max_us: 300_000,
            heartbeat_us: 50_000,
            retry_us: 50_000,
            max_entries: 100,
            back_up_by_terms: false,
            pipeline: 1,
            no_op: false,
            pre_vote: false,
            leader_stickiness: true,
            check_quorum: false,
            lease: false,
            snapshot_at: None,
            snapshot_chunk: 8,
            single_server_changes: false,
            broken: BrokenRules::default(),
        },
        latency_min_us: 10_000,
        latency_max_us: 15_000,
        server_latencies: ServerLatencies::default(),
        loss_percent: 0,
        duplication_percent: 0,
        client_retry_us: None,
        disk_us: None,
        disk_lies: ServerSet::default(),
        clocks: ClockDrifts::default(),
    }
}

/// Returns the settings in effect after `command`. `Command::Set` cannot change the number of
/// servers, the seed or the disabled rules.
pub(crate) fn settings_after(before: Settings, command: &Command) -> Settings {
    let broken = before.raft.broken;
    let with_broken = |settings: Settings, broken| Settings {
        raft: Config { broken, ..settings.raft },
        ..settings
    };
    match command {
        Command::Set(new) => {
            Settings { servers: before.servers, seed: before.seed, ..with_broken(**new, broken) }
        }
        Command::Break(rule) => with_broken(before, broken.with(*rule)),
        Command::Restore(rule) => with_broken(before, broken.without(*rule)),
        _ => before,
    }
}

pub(crate) fn write_settings(out: &mut ByteWriter, settings: &Settings) {
    out.number(settings.servers as u64);
    out.number(settings.seed);
    write_changes(out, &baseline_settings(), settings);
    write_rules(out, settings.raft.broken);
}

pub(crate) fn read_settings(bytes: &mut ByteReader<'_>) -> Option<Settings> {
    let servers = bytes.count(usize::MAX)?;
    let seed = bytes.number()?;
    let settings = read_changes(bytes, Settings { servers, seed, ..baseline_settings() })?;
    Some(Settings { raft: Config { broken: read_rules(bytes)?, ..settings.raft }, ..settings })
}

pub(crate) fn write_rules(out: &mut ByteWriter, rules: BrokenRules) {
    let included = RULES.iter().enumerate().filter(|(_, rule)| rules.contains(**rule));
    out.number(included.map(|(number, _)| 1 << number).sum());
}

pub(crate) fn read_rules(bytes: &mut ByteReader<'_>) -> Option<BrokenRules> {
    let bits = bytes.number_up_to((1 << RULES.len()) - 1)?;
    let numbers = (0..RULES.len()).filter(|number| bits >> number & 1 == 1);
    Some(numbers.map(|number| RULES[number]).collect())
}

/// Writes the settings that differ between `before` and `after`.
pub(crate) fn write_changes(out: &mut ByteWriter, before: &Settings, after: &Settings) {
    let changed = Setting::changes(before, after);
    out.number(changed.len() as u64);
    changed.into_iter().for_each(|setting| write_setting(out, setting));
}

pub(crate) fn read_changes(bytes: &mut ByteReader<'_>, before: Settings) -> Option<Settings> {
    let count = bytes.count(Setting::all_of(&before).len())?;
    (0..count).try_fold(before, |settings, _| Some(read_setting(bytes)?.applied_to(settings)))
}

/// Writes a setting's tag and values. Existing tags must never change.
fn write_setting(out: &mut ByteWriter, setting: Setting) {
    let mut tag = |number: u8, values: &[u64]| {
        out.byte(number);
        values.iter().for_each(|value| out.number(*value));
    };
    match setting {
        Setting::ElectionTimeout(min, max) => tag(0, &[min, max]),
        Setting::Heartbeat(time) => tag(1, &[time]),
        Setting::Retry(time) => tag(2, &[time]),
        Setting::Latency(min, max) => tag(3, &[min, max]),
        Setting::Loss(percent) => tag(4, &[percent.into()]),
        Setting::Duplication(percent) => tag(5, &[percent.into()]),
        Setting::MaxEntries(count) => tag(6, &[count as u64]),
        Setting::NoOp(on) => tag(7, &[on.into()]),
        Setting::PreVote(on) => tag(8, &[on.into()]),
        Setting::CheckQuorum(on) => tag(9, &[on.into()]),
        Setting::SnapshotAt(None) => tag(10, &[0]),
        Setting::SnapshotAt(Some(length)) => tag(10, &[1, length as u64]),
        Setting::SnapshotChunk(count) => tag(11, &[count as u64]),
        Setting::ClientRetry(None) => tag(12, &[0]),
        Setting::ClientRetry(Some(time)) => tag(12, &[1, time]),
        Setting::LeaderStickiness(on) => tag(13, &[on.into()]),
        Setting::Disk(None) => tag(14, &[0]),
        Setting::Disk(Some((min, max))) => tag(14, &[1, min, max]),
        Setting::DiskLies(servers) => {
            out.byte(15);
            out.servers(servers);
        }
        Setting::DiskOf(..) => unreachable!("`Setting::all_of` never yields `DiskOf`"),
        Setting::Lease(on) => tag(16, &[on.into()]),
        Setting::Clock(rates) => {
            let rates = rates.iter();
            let values = rates.flat_map(|(server, percent)| {
                [server.number() as u64, (i64::from(percent) + 128).unsigned_abs()]
            });
            let values: Vec<u64> = values.collect();
            tag(17, &[&[values.len() as u64 / 2], &values[..]].concat());
        }
        Setting::BackUpByTerms(on) => tag(20, &[on.into()]),
        Setting::Pipeline(depth) => tag(21, &[depth as u64]),
        Setting::SingleServerChanges(on) => tag(22, &[on.into()]),
        Setting::LatencyOf(server, None) => tag(23, &[server.number() as u64, 0]),
        Setting::LatencyOf(server, Some((min, max))) => {
            tag(23, &[server.number() as u64, 1, min, max]);
        }
    }
}

fn read_setting(bytes: &mut ByteReader<'_>) -> Option<Setting> {
    Some(match bytes.byte()? {
        0 => Setting::ElectionTimeout(bytes.number()?, bytes.number()?),
        1 => Setting::Heartbeat(bytes.number()?),
        2 => Setting::Retry(bytes.number()?),
        3 => Setting::Latency(bytes.number()?, bytes.number()?),
        4 => Setting::Loss(bytes.byte()?),
        5 => Setting::Duplication(bytes.byte()?),
        6 => Setting::MaxEntries(bytes.count(usize::MAX)?),
        7 => Setting::NoOp(bytes.flag()?),
        8 => Setting::PreVote(bytes.flag()?),
        9 => Setting::CheckQuorum(bytes.flag()?),
        10 if bytes.flag()? => Setting::SnapshotAt(Some(bytes.count(usize::MAX)?)),
        10 => Setting::SnapshotAt(None),
        11 => Setting::SnapshotChunk(bytes.count(usize::MAX)?),
        12 if bytes.flag()? => Setting::ClientRetry(Some(bytes.number()?)),
        12 => Setting::ClientRetry(None),
        13 => Setting::LeaderStickiness(bytes.flag()?),
        14 if bytes.flag()? => Setting::Disk(Some((bytes.number()?, bytes.number()?))),
        14 => Setting::Disk(None),
        15 => Setting::DiskLies(bytes.servers()?),
        16 => Setting::Lease(bytes.flag()?),
        17 => {
            let count = bytes.count(MAX_SERVERS)?;
            let rate = |_| {
                let server = ServerId::new(bytes.count(MAX_SERVERS)?)?;
                Some((server, i8::try_from(i64::try_from(bytes.number()?).ok()? - 128).ok()?))
            };
            Setting::Clock((0..count).map(rate).collect::<Option<ClockRates>>()?)
        }
        20 => Setting::BackUpByTerms(bytes.flag()?),
        21 => Setting::Pipeline(bytes.count(usize::MAX)?),
        22 => Setting::SingleServerChanges(bytes.flag()?),
        23 => {
            let server = ServerId::new(bytes.count(MAX_SERVERS)?)?;
            let range = if bytes.flag()? { Some((bytes.number()?, bytes.number()?)) } else { None };
            Setting::LatencyOf(server, range)
        }
        _ => return None,
    })
}
