//! Golden tests: scripts that contain their expected transcripts.
//!
//! Each case is a file `tests/scripts/TOPIC/NAME.raft`. Its name and first line state the one
//! behavior that it tests. The expected output follows each command as comments:
//!
//! ```text
//! # §5.2: a reply from an earlier election is ignored.
//! cluster 3
//! hold
//! timeout S1  # muted
//! deliver S1->S2
//! #| delivered S1->S2 #1 RequestVote term 1 last 0@0
//! #| S2 goes from term 0 to term 1 [NewerTerm §5.1]
//! ```
//!
//! - `#|` is an event as [`transcript::line`] prints it. The time appears only when it has changed.
//! - `#!` is the error that ends the case.
//! - A command marked `# muted` is only setup, and its output is omitted.
//! - Election timer resets are omitted unless the case has the line `# With election timers.`
//!
//! Omitted events still happen, and the tests below check that every rule, every reason and every
//! kind of timer reset appears in some case. `cargo xtask play FILE` prints a case's full
//! transcript.
//!
//! To add a case, write its commands. Then fill in or update the output, and review the diff:
//!
//! ```text
//! UPDATE_EXPECT=1 cargo test -p script --test script golden
//! ```

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use cluster::{Event, EventKind, NetworkEvent, OperatorEvent, ServerEvent};
use raft::{Effect, Reason, Rule};
use script::{Runner, Statement, transcript};
use test_support::golden::{ERROR, OUTPUT, check, with_output};

/// The directory of the scripts that must end with an error.
const ERRORS: &str = "errors";

/// Returns the topics, which are the directories in `tests/scripts/`.
fn topics() -> Vec<String> {
    let entries = fs::read_dir(scripts_dir()).expect("the scripts can be read");
    let names = entries.map(|entry| entry.expect("the scripts can be read").file_name());
    let names: BTreeSet<String> = names.filter_map(|name| name.into_string().ok()).collect();
    assert!(names.contains(ERRORS) && names.len() > 10, "topic directories are missing: {names:?}");
    names.into_iter().collect()
}

fn scripts_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scripts")
}

fn scripts() -> Vec<PathBuf> {
    topics().iter().flat_map(|topic| scripts_of(topic)).collect()
}

/// Returns the scripts of a topic, sorted by name.
fn scripts_of(topic: &str) -> Vec<PathBuf> {
    let dir = scripts_dir().join(topic);
    let files = fs::read_dir(&dir).unwrap_or_else(|error| panic!("{}: {error}", dir.display()));
    let paths = files.map(|file| file.expect("the directory can be read").path());
    let is_script = |path: &PathBuf| path.extension().is_some_and(|it| it == "raft");
    let scripts: BTreeSet<PathBuf> = paths.filter(is_script).collect();
    scripts.into_iter().collect()
}

/// The trailing comment that hides a command's output.
const MUTED: &str = "muted";

/// The line that makes a case show election timer resets.
const WITH_TIMERS: &str = "# With election timers.";

/// The maximum length of a case. Longer ones do not get reviewed properly.
const MAX_LINES: usize = 100;

/// The state of a golden script while it runs.
struct Case {
    runner: Runner,
    with_timers: bool,
    /// The most recently printed time.
    clock: String,
    /// The events printed so far.
    shown: Vec<Event>,
    failed: bool,
}

/// The result of running a case.
struct Played {
    /// The expected contents of the file.
    text: String,
    /// The events that appear in the output.
    shown: Vec<Event>,
    /// Whether it ended with an error.
    failed: bool,
}

fn play(path: &Path) -> Played {
    let golden =
        fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let mut case = Case {
        runner: Runner::new(),
        with_timers: golden.lines().any(|line| line == WITH_TIMERS),
        clock: "0.000ms".to_string(),
        shown: Vec::new(),
        failed: false,
    };
    let text = with_output(&golden, |number, line| case.run(number, line));
    Played { text, shown: case.shown, failed: case.failed }
}

impl Case {
    /// Executes a line and returns the output to insert after it. Lines after an error produce
    /// none.
    fn run(&mut self, number: usize, line: &str) -> Vec<String> {
        if self.failed {
            return Vec::new();
        }
        let mut events = Vec::new();
        let error = match script::parse_line(line) {
            Ok(None) => return Vec::new(),
            Ok(Some(command)) => {
                let line = Statement::new(number, command);
                self.runner.run_line(&line, &mut events).err().map(|error| error.message)
            }
            Err(sentence) => Some(sentence),
        };
        self.failed = error.is_some();
        events.retain(|event| self.shows(event));
        if is_muted(line) {
            assert!(!events.is_empty(), "{number}: {line}: there is no output to mute");
            events.clear();
        }
        let mut written: Vec<String> = events.iter().map(|event| self.format(event)).collect();
        written.extend(error.map(|error| format!("{ERROR} {error}")));
        self.shown.append(&mut events);
        written
    }

    fn shows(&self, event: &Event) -> bool {
        self.with_timers || !starts_election_timer(event)
    }

    fn format(&mut self, event: &Event) -> String {
        let line = transcript::line(event);
        let (time, what) = line.trim_start().split_once("  ").expect("the time comes first");
        if time == self.clock {
            return format!("{OUTPUT} {what}");
        }
        self.clock = time.to_string();
        format!("{OUTPUT} {time}  {what}")
    }
}

fn is_muted(line: &str) -> bool {
    line.rsplit_once('#').is_some_and(|(_, comment)| comment.trim() == MUTED)
}

fn starts_election_timer(event: &Event) -> bool {
    matches!(&event.kind, EventKind::Server(ServerEvent::Effect(_, event))
        if matches!(event.effect, Effect::TimerStarted { .. }))
}

#[test]
fn every_case_matches_its_golden_output() {
    let mut failures = Vec::new();
    for topic in topics() {
        for path in scripts_of(&topic) {
            let played = play(&path);
            if played.failed != (topic == ERRORS) {
                let end = played.text.lines().last().unwrap_or_default();
                failures.push(format!("{}: ended with {end}", path.display()));
            }
            failures.extend(check(&path, &played.text).err());
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_case_has_a_description_and_an_expect_line() {
    for topic in topics() {
        let scripts = scripts_of(&topic);
        assert!(!scripts.is_empty(), "{topic} has no case");
        for path in scripts {
            let script = fs::read_to_string(&path).expect("the script can be read");
            assert!(script.starts_with("# "), "{} has no description", path.display());
            let expects = script.lines().any(|line| line.starts_with("expect "));
            assert!(expects || topic == ERRORS, "{} has no `expect` line", path.display());
        }
    }
}

#[test]
fn no_case_is_too_long_to_be_reviewed() {
    for path in scripts() {
        let lines = fs::read_to_string(&path).expect("the script can be read").lines().count();
        assert!(lines <= MAX_LINES, "{} has {lines} lines: mute some output", path.display());
    }
}

/// Returns the events shown in all cases.
fn shown_events() -> Vec<Event> {
    scripts().iter().flat_map(|path| play(path).shown).collect()
}

#[test]
fn every_rule_is_shown_in_some_case() {
    let fired: BTreeSet<Rule> = shown_events()
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(_, event)) => Some(event.rule),
            // Booting and restarting follow the Start rule.
            EventKind::Operator(OperatorEvent::Booted(_))
            | EventKind::Operator(OperatorEvent::Restarted(_)) => Some(Rule::Start),
            EventKind::Network(NetworkEvent::Sent(envelope)) => match envelope.origin {
                cluster::Origin::Sent(rule) => Some(rule),
                _ => None,
            },
            _ => None,
        })
        .collect();
    let missing: Vec<Rule> = Rule::ALL.into_iter().filter(|rule| !fired.contains(rule)).collect();
    assert!(missing.is_empty(), "no case shows these rules: {missing:?}");
}

/// Returns the name of a reason's variant. Add any new variant to `REASONS` too.
fn name_of(reason: Reason) -> &'static str {
    match reason {
        Reason::StaleTerm { .. } => "StaleTerm",
        Reason::AlreadyVoted(_) => "AlreadyVoted",
        Reason::LogBehind { .. } => "LogBehind",
        Reason::PrevEntryMissing { .. } => "PrevEntryMissing",
        Reason::PrevEntryConflicts { .. } => "PrevEntryConflicts",
        Reason::NotCandidate => "NotCandidate",
        Reason::NotLeader => "NotLeader",
        Reason::AlreadyMatched(_) => "AlreadyMatched",
        Reason::AlreadyBackedUp(_) => "AlreadyBackedUp",
        Reason::ReceiverIsLeader => "LeadsItself",
        Reason::LeaderAlive(_) => "LeaderAlive",
        Reason::NotAVoter => "NotAVoter",
        Reason::ChunkMissing { .. } => "ChunkMissing",
        Reason::NoSuchRead(_) => "NoSuchRead",
        Reason::OtherSnapshot(_) => "OtherSnapshot",
        Reason::LeaseMayHold => "LeaseMayHold",
        Reason::StaleRequest => "StaleRequest",
    }
}

/// The rules that start an election timer.
const TIMER_RULES: [Rule; 9] = [
    Rule::CheckQuorum,
    Rule::CountPreVotes,
    Rule::ElectionTimeout,
    Rule::GrantVote,
    Rule::Heartbeat,
    Rule::LeaveCluster,
    Rule::NewerTerm,
    Rule::PreVote,
    Rule::TimeoutNow,
];

const REASONS: [&str; 17] = [
    "StaleTerm",
    "AlreadyVoted",
    "LogBehind",
    "PrevEntryMissing",
    "PrevEntryConflicts",
    "NotCandidate",
    "NotLeader",
    "AlreadyMatched",
    "AlreadyBackedUp",
    "LeadsItself",
    "LeaderAlive",
    "NotAVoter",
    "ChunkMissing",
    "NoSuchRead",
    "OtherSnapshot",
    "LeaseMayHold",
    "StaleRequest",
];

#[test]
fn every_reason_is_shown_in_some_case() {
    let shown: BTreeSet<&str> = shown_events()
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(_, event)) => match event.effect {
                Effect::Rejected { reason, .. } | Effect::Ignored { reason, .. } => Some(reason),
                _ => None,
            },
            _ => None,
        })
        .map(name_of)
        .collect();
    assert_eq!(shown, BTreeSet::from(REASONS));
}

#[test]
fn every_way_to_start_an_election_timer_is_shown_in_some_case() {
    let started: BTreeSet<Rule> = shown_events()
        .iter()
        .filter(|event| starts_election_timer(event))
        .filter_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(_, event)) => Some(event.rule),
            _ => None,
        })
        .collect();
    assert_eq!(started, BTreeSet::from(TIMER_RULES));
}
