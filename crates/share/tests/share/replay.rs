//! Tests of reopening a saved simulation: the checksum of its final state, the warnings when a
//! replay differs, and the best-effort replay when an exact one is impossible.

use cluster::history::{BranchId, History, Run};
use cluster::{Command, Rejection};
use expect_test::expect;
use proptest::prelude::*;
use script::Runner;
use serde_json::{Value, json};
use share::store::{self, Stored, StoredBranch, StoredSeats};
use share::{Cause, Fidelity, Opened, RULES_VERSION, Saved, file, link, outcome_checksum};
use test_support::s;

use super::cases;
use super::runs::{presentation_run, saved, shown_at_the_end};
use super::untrusted::{body, crc_32, framed};

fn checksum_after(script: &str) -> u32 {
    let mut runner = Runner::new();
    for line in script::lines(script) {
        runner.run_line(&line.expect("the line parses"), &mut Vec::new()).expect("the line runs");
    }
    outcome_checksum(runner.cluster())
}

/// Builds the checksum's input byte by byte, as `docs/run-format.md` specifies it.
#[test]
fn the_checksum_follows_its_specification() {
    let script =
        "cluster 2\nset latency 100us..100us\nboot S1 term 2 log a@2\ncrash S2\ntimeout S1";
    let description = [
        &[0, 2, 0, 0, 0, 2][..], // time, steps, deliveries, clients, violation, servers
        &[0, 2, 0, 3, 1],        // S1: up, candidate, commitIndex, currentTerm, votedFor
        &[0, 0, 0, 1],           // snapshot values, last index and term, number of entries
        &[2, 1, 1, b'a'],        // the entry a@2
        &[2, 0, 0, 0, 0],        // S2: crashed
        &[0, 0, 0, 0],           // no snapshot and no entries
        &[1, 1, 1, 2, 3, 100],   // one message: id, sender, receiver, term, arrival time
    ];
    assert_eq!(checksum_after(script), crc_32(&description.concat()));
}

/// If this test fails, either the checksum's encoding has changed, which is not allowed, or the
/// simulator's behavior has, which requires a new rules version. See `docs/contributing.md`.
#[test]
fn the_checksum_is_pinned() {
    let script = "cluster 3\nset no-op on\nset snapshot-at 3\nset client-retry 300ms\nuntil leader\n\
                  request \"a\"\nrequest \"b\"\nrun 200ms\nadd S4\nrun 300ms\npause S4\nrequest \"c\"\nrun 20ms";
    assert_eq!(format!("{:08x}", checksum_after(script)), "b814aaaa");
}

fn presentation() -> Saved {
    let run = presentation_run(12, 2);
    let shown = shown_at_the_end(&run);
    Saved::new(run, shown)
}

fn json_of(saved: &Saved) -> Value {
    serde_json::from_str(&file::to_json(saved).expect("the run is short")).expect("a file is JSON")
}

fn open(json: &Value) -> Opened {
    file::open(json.to_string().as_bytes()).unwrap_or_else(|error| panic!("{error}\n{json}"))
}

fn cause_and_fidelity(opened: &Opened) -> Option<(Cause, Fidelity)> {
    opened.warning.as_ref().map(|warning| (warning.cause, warning.fidelity))
}

#[test]
fn a_file_with_a_different_outcome_opens_with_a_warning() {
    let saved = presentation();
    let mut json = json_of(&saved);
    assert_eq!(json["rules_version"], RULES_VERSION);
    let causes = [
        (5, Cause::EarlierRules),
        (RULES_VERSION, Cause::Modified),
        (RULES_VERSION + 1, Cause::LaterRules),
    ];
    let checksum = json["outcome_checksum"].clone();
    for (version, cause) in causes {
        json["rules_version"] = version.into();
        json["outcome_checksum"] = checksum.clone();
        assert_eq!(cause_and_fidelity(&open(&json)), None, "a matching checksum needs no warning");
        json["outcome_checksum"] = "00000000".into();
        assert_eq!(cause_and_fidelity(&open(&json)), Some((cause, Fidelity::Differs)));
        assert_eq!(open(&json).saved, saved);
    }
}

#[test]
fn a_version_6_file_without_a_checksum_gets_a_warning_only_if_it_may_remove_a_server() {
    let may_differ = Some((Cause::EarlierRules, Fidelity::MayDiffer));
    for (command, expected) in [("request \"a\"", None), ("members S1 S2", may_differ)] {
        let mut action = request(20, "a");
        action["do"] = command.into();
        let mut json = with_leader(json!([action]), 60);
        json["rules_version"] = 6.into();
        assert_eq!(cause_and_fidelity(&open(&json)), expected, "{command}");
    }
}

#[test]
fn a_changed_value_is_detected_even_if_counts_and_times_match() {
    let mut json = json_of(&open(&with_leader(json!([request(20, "a")]), 60)).saved);
    json["acts"][0]["do"] = "request \"b\"".into();
    assert_eq!(cause_and_fidelity(&open(&json)), Some((Cause::Modified, Fidelity::Differs)));
}

#[test]
fn a_link_with_a_different_outcome_opens_with_a_warning() {
    let saved = presentation();
    let mut body = body(&link::to_fragment(&saved).expect("the run is short"));
    // The checksum is the last field. Flip a bit in its second-to-last byte, which keeps the LEB128
    // encoding valid.
    let index = body.len() - 2;
    body[index] ^= 1;
    let opened = link::open(&framed("r3.", &body)).expect("the link opens");
    assert_eq!(cause_and_fidelity(&opened), Some((Cause::Modified, Fidelity::Differs)));
    assert_eq!(opened.saved, saved);
}

/// Returns a session with one branch per run, together with its history. The last branch is the
/// current one.
fn session(runs: &[Run]) -> (Stored, History) {
    let mut history = History::from_stored((BranchId(1), None), &runs[0], None);
    let history = history.as_mut().expect("the run replays");
    for run in &runs[1..] {
        history.open(run, None).expect("the run replays");
    }
    let branches = history.branches().into_iter().map(|branch| {
        let (id, run) = (branch.id(), branch.run());
        StoredBranch { id, name: None, fork: None, run }
    });
    let (current, shown) = (history.branch().id(), shown_at_the_end(&history.branch().run()));
    let (branches, seats) = (branches.collect(), StoredSeats::default());
    (
        Stored {
            branches,
            current_branch: current,
            shown,
            seats,
            lesson: None,
            attachments: Default::default(),
            talk: Default::default(),
        },
        history.clone(),
    )
}

#[test]
fn stored_branches_with_different_outcomes_open_with_a_warning() {
    let runs = [1, 2, 3].map(|seed| presentation_run(8, seed));
    let (stored, history) = session(&runs);
    let reopen = |history: &History| {
        let text = stored.to_text(Some(history)).expect("the runs are short").text;
        store::open(&text).expect("the session opens")
    };
    assert_eq!((&reopen(&history).stored, reopen(&history).notice()), (&stored, None));

    let [first, second, third] = runs;
    let (_, swapped) = session(&[second, first, third]);
    let opened = reopen(&swapped);
    let affected: Vec<BranchId> = opened.warnings.iter().map(|(id, _)| *id).collect();
    assert_eq!((&opened.stored, &affected[..]), (&stored, &[BranchId(2), BranchId(1)][..]));
    expect!["in branch 2, this run appears to have been edited after it was saved, and the replay differs from the original (other branches affected: 1; commands skipped in them: 0)"].assert_eq(&opened.notice().expect("there is a warning").to_string());
}

/// Returns a file without a rules version, in which a leader is elected within 20 events.
fn with_leader(actions: Value, events: u64) -> Value {
    json!({
        "format": "raft-workshop-run",
        "version": 1,
        "settings": {"servers": 3},
        "acts": actions,
        "events": events,
    })
}

/// Returns a request that is issued right after this many events.
fn request(after: u64, value: &str) -> Value {
    let end = open(&with_leader(json!([]), after)).saved.run.play(|_, _| {});
    let at = end.expect("an opened run replays").now();
    json!({"after": after, "at_us": at, "do": format!("request \"{value}\"")})
}

#[test]
fn commands_that_miss_their_event_counts_are_replayed_by_time() {
    let actions = json!([{"after": 20, "at_us": 900_000, "do": "crash S2"}]);
    let mut json = with_leader(actions, 30);
    json["shown"] = json!({"event": 30, "at_us": 2_000_000});
    json["bookmarks"] = json!([{"event": 21, "at_us": 900_000, "name": "crashed"}]);
    let opened = open(&json);
    assert_eq!(cause_and_fidelity(&opened), Some((Cause::EarlierRules, Fidelity::Retimed)));
    let Saved { run, shown, bookmarks, .. } = &opened.saved;
    assert_eq!((run.commands[0].at, &run.commands[0].command), (900_000, &Command::Crash(s(2))));
    assert_eq!((bookmarks[0].position, bookmarks[0].at), (run.commands[0].after + 1, 900_000));
    assert_eq!((shown.position, shown.at), (run.steps, 2_000_000));
    expect!["this run was recorded under earlier rules and cannot be replayed exactly; all commands were kept, but their timing, the messages they select and the outcome may differ"].assert_eq(&opened.notice().expect("there is a warning").to_string());

    json["rules_version"] = RULES_VERSION.into();
    let error = file::open(json.to_string().as_bytes()).expect_err("the rules have not changed");
    assert_eq!(error.path, "acts[0].at_us");
}

#[test]
fn a_request_waits_for_a_leader_and_delays_the_later_commands() {
    let actions = json!([
        {"after": 20, "at_us": 900_000, "do": "split S1 | S2 | S3"},
        {"after": 21, "at_us": 900_000, "do": "crash S1"},
        {"after": 22, "at_us": 900_000, "do": "crash S2"},
        {"after": 23, "at_us": 900_000, "do": "crash S3"},
        {"after": 24, "at_us": 900_000, "do": "heal"},
        {"after": 25, "at_us": 900_000, "do": "restart S1"},
        {"after": 26, "at_us": 900_000, "do": "restart S2"},
        {"after": 27, "at_us": 900_000, "do": "request \"a\""},
        {"after": 40, "at_us": 1_000_000, "do": "restart S3"},
    ]);
    let Opened { saved, warning } = open(&with_leader(actions, 50));
    assert_eq!(warning.map(|warning| warning.skipped), Some(Vec::new()));
    let [.., request, restart] = &saved.run.commands[..] else { panic!("commands are missing") };
    assert!(request.at > 1_000_000, "an election takes longer than 100 ms");
    assert_eq!((saved.run.commands.len(), restart.at - request.at), (9, 100_000));
}

#[test]
fn a_command_that_stays_invalid_is_skipped_and_reported() {
    let actions = json!([
        {"after": 20, "at_us": 900_000, "do": "timeout S9"},
        {"after": 21, "at_us": 900_000, "do": "crash S2"},
    ]);
    let json = with_leader(actions, 30);
    let opened = open(&json);
    let warning = opened.warning.expect("there is a warning");
    let [skipped] = &warning.skipped[..] else { panic!("{warning:?}") };
    assert_eq!((skipped.number, &*skipped.line), (1, "timeout S9"));
    assert_eq!(skipped.rejection, Rejection::NoSuchServer(s(9)));
    assert_eq!(opened.saved.run.commands.len(), 1);
    expect!["this run was recorded under earlier rules and cannot be replayed exactly; 1 of its commands had to be skipped: `timeout S9`"].assert_eq(&warning.to_string());

    let error = file::from_json(json.to_string().as_bytes());
    assert_eq!(error.expect_err("from_json rejects skipped commands").path, "acts[0].do");
}

#[test]
fn commands_for_a_missing_message_select_the_nearest_one_in_flight() {
    let actions = json!([
        {"after": 20, "at_us": 900_000, "do": "request \"a\""},
        {"after": 21, "at_us": 900_000, "do": "hold"},
        {"after": 21, "at_us": 900_000, "do": "drop #3"},
        {"after": 22, "at_us": 900_000, "do": "deliver #4"},
    ]);
    let Opened { saved, warning } = open(&with_leader(actions, 23));
    assert_eq!(warning.map(|warning| warning.skipped), Some(Vec::new()));
    let commands: Vec<_> = saved.run.commands.into_iter().map(|action| action.command).collect();
    let [.., Command::Drop(dropped), Command::Deliver(delivered)] = commands[..] else {
        panic!("{commands:?}")
    };
    assert!(dropped.0 > 4 && delivered.0 == dropped.0 + 1, "{commands:?}");
}

#[test]
fn an_error_unrelated_to_rule_changes_is_reported() {
    let mut restart = request(20, "a");
    restart["do"] = "restart S2".into();
    let unordered = json!([
        {"after": 20, "at_us": 900_000, "do": "crash S2"},
        {"after": 10, "at_us": 950_000, "do": "restart S2"},
    ]);
    for (actions, path) in [(json!([restart]), "acts[0].do"), (unordered, "acts[1].after")] {
        let error = file::open(with_leader(actions, 30).to_string().as_bytes());
        assert_eq!(error.expect_err("the file is invalid").path, path);
    }
}

#[test]
fn replaying_by_time_is_bounded() {
    // The run has few events, but its only command is issued after a day of virtual time.
    let run = Run { commands: Vec::new(), steps: 30, ..presentation().run };
    let shown = shown_at_the_end(&run);
    let mut saved = Saved::new(run, shown);
    let at = cluster::MAX_TIME_US;
    saved.run.commands.push(cluster::history::TimedCommand {
        after: 29,
        at,
        command: Command::Crash(s(1)),
    });
    let (mut stored, history) = session(&[presentation_run(1, 1), presentation_run(1, 2)]);
    stored.branches[0].run = saved.run;
    let text = stored.to_text(Some(&history)).expect("the runs are short").text;
    assert_eq!(store::open(&text).expect("the session opens").stored, stored);
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn a_run_that_was_just_saved_opens_without_a_warning(saved in saved(0..80)) {
        prop_assert_eq!(open(&json_of(&saved)), Opened { saved: saved.clone(), warning: None });
    }

    /// Changing the seed changes every timeout and latency, which disrupts a replay more than any
    /// change to the rules would.
    #[test]
    fn every_command_is_replayed_or_reported(saved in saved(0..80), seed in any::<u64>()) {
        let mut json = json_of(&saved);
        json["settings"]["seed"] = seed.to_string().into();
        let Opened { saved: opened, warning } = open(&json);
        prop_assert_eq!(opened.run.play(|_, _| ()).err(), None);
        prop_assert!(opened.shown.position <= opened.run.steps);
        prop_assert!(opened.bookmarks.is_sorted_by(|a, b| a.position <= b.position));

        let skipped = warning.map_or(Vec::new(), |warning| warning.skipped);
        let is_kept = |number| skipped.iter().all(|skipped| skipped.number != number);
        let expected = (1..).zip(&saved.run.commands).filter(|(number, _)| is_kept(*number));
        let kind = |command| std::mem::discriminant(command);
        let expected = expected.filter(|(_, action)| action.is_step());
        let expected = expected.map(|(_, action)| kind(&action.command));
        let actual = opened.run.commands.iter().filter(|action| action.is_step());
        prop_assert!(actual.map(|action| kind(&action.command)).eq(expected));
    }
}
