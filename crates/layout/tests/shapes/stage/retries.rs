//! What the list of requests and the clients' box say while retries are turned on and off.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{
    ClientEvent, Cluster, Command, Event, EventKind, ReadEvent, Request, RequestId, RequestState,
    ServerEvent, Settings, WriteFate,
};
use expect_test::expect;
use layout::{ClientRpc, latest_client_activity};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raft::{Effect, Index, ServerId};
use script::{AppliedChange, Runner};
use test_support::cases::{all_cases, has_fresh_seeds};
use test_support::schedule::{RandomAction, Schedule, all_features, leader_churn};
use test_support::value;
use text::Texts;

/// What the page shows about the requests of a run, and what has happened to the writes.
struct Observer {
    cluster: Rc<Cluster>,
    past: VecDeque<Rc<RecordedStep>>,
    requested: BTreeSet<RequestId>,
    appended: BTreeSet<(String, ServerId, Index)>,
    applied: BTreeSet<String>,
    called_lost: BTreeSet<String>,
    called_rejected: BTreeSet<String>,
}

impl Observer {
    fn new(cluster: &Cluster) -> Self {
        Self {
            cluster: Rc::new(cluster.clone()),
            past: VecDeque::new(),
            requested: BTreeSet::new(),
            appended: BTreeSet::new(),
            applied: BTreeSet::new(),
            called_lost: BTreeSet::new(),
            called_rejected: BTreeSet::new(),
        }
    }

    fn record(&mut self, after: &Cluster, events: &[Event]) {
        let before = std::mem::replace(&mut self.cluster, Rc::new(after.clone()));
        if events.is_empty() {
            return;
        }
        let is_unanswered = |row: &Request| matches!(row.state, RequestState::Unanswered(_));
        for row in after.clients().requests().filter(is_unanswered) {
            if before.clients().finished(row.id).is_none() {
                self.check_silent_server(&row, events);
            }
        }
        self.requested.extend(events.iter().filter_map(|event| match &event.kind {
            EventKind::Client(event) => Some(event.request()),
            _ => None,
        }));
        let moment = Rc::new(RecordedStep { position: 0, before, events: events.into() });
        // Only the latest client event matters to the box, so the search for it stays short.
        if events.iter().any(|event| matches!(event.kind, EventKind::Client(_))) {
            self.past = [moment].into();
        }
        for event in events {
            let EventKind::Server(ServerEvent::Effect(server, step)) = &event.kind else {
                continue;
            };
            match &step.effect {
                Effect::Appended { id, payload } => {
                    let copy = payload.value().map(|value| (value.to_string(), *server, id.index));
                    self.appended.extend(copy);
                }
                Effect::Applied { payload, .. } => {
                    self.applied.extend(payload.value().map(ToString::to_string));
                }
                _ => {}
            }
        }
    }

    /// Checks the server of a row that has just got no reply in `events`. If the last attempt was
    /// rejected, the server must be one that appended the write earlier.
    fn check_silent_server(&self, row: &Request, events: &[Event]) {
        let silent = events.iter().find_map(|event| match &event.kind {
            EventKind::Client(ClientEvent::Unanswered(id, server, _)) => {
                (row.id == *id).then_some(*server)
            }
            EventKind::Client(ClientEvent::Read(id, server, ReadEvent::Unanswered)) => {
                (row.id.0 == *id).then_some(*server)
            }
            _ => None,
        });
        let has_appended = |(written, server, _): &(String, ServerId, Index)| {
            (row.value, row.server) == (Some(value(written)), *server)
        };
        match silent {
            Some(server) => assert_eq!(row.server, server, "{row:?}"),
            None => assert!(self.appended.iter().any(has_appended), "{row:?} after {events:#?}"),
        }
    }

    fn client_box(&self) -> Option<ClientRpc> {
        latest_client_activity(&self.past, &self.cluster).map(|activity| activity.message)
    }

    /// Checks the facts of the current frame. Every write must have its own value.
    fn check(&mut self) {
        let waiting: Vec<_> = self.cluster.clients().pending_with_holders().collect();
        let rows: Vec<Request> = self.cluster.clients().requests().collect();
        assert_eq!(rows.len(), self.requested.len());
        assert!(rows.iter().all(|row| self.requested.contains(&row.id)));
        let pending = rows.iter().filter(|row| row.is_pending());
        let mut listed: Vec<_> = pending
            .map(|row| ((row.state != RequestState::AwaitsRetry).then_some(row.server), row.value))
            .collect();
        listed.reverse();
        assert_eq!(listed, waiting);
        for row in &rows {
            let Some(written) = row.value.map(|value| value.to_string()) else { continue };
            match row.state {
                RequestState::Pending(index) => {
                    let copy = (written, row.server, index.expect("a held write has an index"));
                    assert!(self.appended.contains(&copy), "{row:?}");
                }
                RequestState::Committed => assert!(self.applied.contains(&written), "{row:?}"),
                RequestState::Unanswered(_) => self.check_fate(row, written),
                RequestState::Rejected => drop(self.called_rejected.insert(written)),
                _ => {}
            }
        }
        if let Some(ClientRpc::Lost(lost)) = self.client_box() {
            assert!(waiting.iter().all(|(_, pending)| *pending != Some(value(&lost))), "{lost}");
            self.called_lost.insert(lost);
        }
        for written in self.called_lost.iter().chain(&self.called_rejected) {
            assert!(!self.applied.contains(written), "{written} was applied");
        }
    }

    fn check_fate(&mut self, row: &Request, written: String) {
        let fate = self.cluster.write_fate(row).expect("an unanswered write has a fate");
        let mut committed = self.cluster.safety().expect("the checks are on").committed();
        let place = committed.position(|payload| payload.value() == row.value.as_ref());
        let was_appended = self.appended.iter().any(|copy| copy.0 == written);
        assert_eq!(fate == WriteFate::NeverAppended, !was_appended, "{row:?}");
        match place {
            Some(nth) => assert_eq!(fate, WriteFate::Committed(nth as Index + 1), "{row:?}"),
            None => assert!(!matches!(fate, WriteFate::Committed(_)), "{row:?}"),
        }
        if matches!(fate, WriteFate::Lost | WriteFate::NeverAppended) {
            self.called_lost.insert(written);
        }
    }

    fn apply(&mut self, action: &RandomAction) {
        let mut cluster = Cluster::clone(&self.cluster);
        action.apply(&mut cluster, &mut Vec::new(), &mut |after, events| {
            self.record(after, events);
            self.check();
        });
    }
}

/// Generates runs that switch retries often, and end with a healthy cluster that commits a write.
fn schedules() -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let extra = prop_oneof![
        3 => (5_000..150_000_u64).prop_map(|retry_us| RandomAction::ClientRetry(Some(retry_us))),
        3 => Just(RandomAction::ClientRetry(None)),
        2 => number().prop_map(RandomAction::RequestTo),
        1 => number().prop_map(RandomAction::FollowerRead),
        1 => number().prop_map(RandomAction::Timeout),
        1 => prop::array::uniform9(0..2_u8).prop_map(RandomAction::Split),
        1 => Just(RandomAction::Heal),
    ];
    let base = prop_oneof![3 => leader_churn(20..60), 1 => all_features(20..60)];
    (base, prop::collection::vec(extra, 60)).prop_map(|(schedule, extras)| {
        let pairs = schedule.actions.into_iter().zip(extras);
        let mut actions: Vec<RandomAction> = pairs.flat_map(<[_; 2]>::from).collect();
        actions.extend([RandomAction::ClientRetry(None), RandomAction::Heal, RandomAction::Flow]);
        actions.extend((0..schedule.settings.servers).map(RandomAction::Restart));
        actions.extend([RandomAction::Run(600_000), RandomAction::Request]);
        actions.push(RandomAction::Run(200_000));
        Schedule { actions, ..schedule }
    })
}

#[test]
fn the_page_is_right_about_every_request_while_retries_are_switched() {
    let mut runner = TestRunner::new(all_cases(400));
    let (mut rejected, mut lost_after_retry) = (0, 0);
    for _ in 0..runner.config().cases {
        let schedule = schedules().new_tree(&mut runner).expect("there is a schedule").current();
        let mut observer = Observer::new(&schedule.cluster());
        schedule.actions.iter().for_each(|action| observer.apply(action));
        let copies = |lost| observer.appended.iter().filter(|copy| copy.0 == lost).count();
        lost_after_retry +=
            observer.called_lost.iter().filter(|lost| copies(lost.as_str()) > 1).count();
        rejected += observer.called_rejected.len();
    }
    assert!(has_fresh_seeds() || (rejected > 0 && lost_after_retry > 0), "{lost_after_retry}");
}

proptest! {
    #![proptest_config(all_cases(100))]

    #[test]
    fn writes_with_equal_values_are_listed_like_distinct_ones(schedule in schedules()) {
        let (mut distinct, mut equal) = (Observer::new(&schedule.cluster()), Observer::new(&schedule.cluster()));
        let mut cluster = schedule.cluster();
        let rows = |cluster: &Cluster| -> Vec<_> {
            let writes = cluster.clients().requests().filter(|row| row.value.is_some());
            writes.map(|row| (row.id, row.at, row.server, cluster.write_fate(&row), row.state)).collect()
        };
        for action in &schedule.actions {
            distinct.apply(action);
            let mut events = Vec::new();
            if let [Command::Request(server, _)] = action.commands(&cluster)[..] {
                let _ = cluster.apply(&Command::Request(server, value("a")), &mut events);
                equal.record(&cluster, &events);
            } else {
                action.apply(&mut cluster, &mut events, &mut |after, events| equal.record(after, events));
            }
            prop_assert_eq!(rows(&equal.cluster), rows(&distinct.cluster));
            let names_value = matches!(equal.client_box(), Some(ClientRpc::Lost(_)));
            prop_assert!(!names_value || rows(&equal.cluster).len() == 1);
        }
    }
}

/// Plays a script, in which `;` separates lines, and checks every frame. Describes the last one.
fn ending_of(script: &str) -> String {
    let mut runner = Runner::new();
    runner.record();
    for line in script::lines(&script.replace(';', "\n")) {
        runner.run_line(&line.expect("it parses"), &mut Vec::new()).expect("the script runs");
    }
    let new_cluster = |settings| Cluster::new(settings).expect("the settings are valid");
    let mut observer = Observer::new(&new_cluster(Settings::default()));
    for change in runner.take_record() {
        let mut cluster = Cluster::clone(&observer.cluster);
        match change {
            AppliedChange::Fresh(settings, _) => observer = Observer::new(&new_cluster(*settings)),
            AppliedChange::Command(Command::Run(until)) => {
                observer.apply(&RandomAction::Run(until - cluster.now()));
            }
            AppliedChange::Command(command) => {
                let mut events = Vec::new();
                cluster.apply(&command, &mut events).expect("the command is replayed");
                observer.record(&cluster, &events);
                observer.check();
            }
        }
    }
    assert_eq!(observer.cluster.checksum(), runner.cluster().checksum());
    let texts = Texts::english();
    let rows = observer.cluster.clients().requests().map(|row| {
        let operation = explain::request_operation(&texts, &row);
        format!("{operation} → {}: {}; ", row.server, explain::request_state(&texts, &row))
    });
    format!("{}{:?}\n", rows.collect::<String>(), observer.client_box())
}

#[test]
fn a_retried_request_is_described_by_all_of_its_attempts() {
    let scripts = [
        // The last retry finds no leader, but the first attempt survives.
        r#"set client-retry 20ms; hold; request S1 "a"; deliver S1->S2 AppendEntries; crash S1;
           timeout S2; set client-retry off; run 21ms; settle"#,
        // The same, but the leader stops in the step in which it appends the write.
        r#"set client-retry 20ms; fail-write S1; request S1 "a"; hold; timeout S2;
           set client-retry off; run 21ms"#,
        // The retry reaches a server that is down, while the old leader still holds the write.
        r#"set client-retry 20ms; partition S1 | S2 S3; crash S2; request S1 "a"; run 21ms"#,
        // No server holds the write.
        r#"set client-retry 20ms; request S1 "a"; crash S1"#,
        // The first holder crashes, and the second still has the write.
        r#"set client-retry 20ms; hold; partition S1 | S2 S3; request S1 "a"; timeout S2; settle;
           request S2 "b"; settle; set client-retry off; run 21ms; crash S1"#,
        // Only the retry's copy is overwritten.
        r#"set client-retry 5ms; hold; request S1 "a"; deliver S1->S2 AppendEntries;
           deliver S1->S3 AppendEntries; crash S1; restart S1; drop all; timeout S2; settle;
           partition S2 | S1 S3; set client-retry off; run 6ms; timeout S3; settle; request S3 "b";
           settle; heal; heartbeat S3; deliver S3->S2"#,
        // One of two servers that hold a read crashes, and the other answers.
        r#"request "a"; run 100ms; set client-retry 20ms; hold; read S2 follower;
           set client-retry off; run 25ms; crash S2; flow; run 100ms"#,
    ];
    let endings =
        scripts.map(|script| ending_of(&format!("cluster 3; timeout S1; until agreed; {script}")));
    expect![[r#"
        Write “a” → S1: no reply, outcome unknown; None
        Write “a” → S1: no reply, outcome unknown; Some(NoLeader)
        Write “a” → S1: pending at index 1; Some(Retry(ClientSession { client: ClientId(1), serial: 1 }, "a"))
        Write “a” → S1: awaits a retry; Some(Request("a"))
        Write “a” → S2: pending at index 2; Write “b” → S2: committed; Some(Unanswered)
        Write “b” → S3: committed; Write “a” → S2: no reply, outcome unknown; Some(Unanswered)
        Read → S3: returned “a” in 66.9 ms; Write “a” → S1: committed in 24.4 ms; Some(ReadResult("a"))
    "#]].assert_eq(&endings.concat());
}

#[test]
fn a_redirected_request_names_the_leader_that_does_not_reply() {
    for failure in ["crash", "pause"] {
        for (request, label) in [(r#"request S1 "a""#, "Write “a”"), ("read S1", "Read")] {
            let script = format!("cluster 3; timeout S3; until agreed; {failure} S3; {request}");
            let expected = format!("{label} → S3: no reply, outcome unknown; Some(Unanswered)\n");
            assert_eq!(ending_of(&script), expected, "{script}");
        }
    }
}

#[test]
fn a_lost_write_is_not_named_by_a_value_that_another_request_has() {
    let client_box = |other: &str| {
        let script = format!(
            r#"cluster 3; timeout S1; until agreed; partition S1 | S2 S3; request S1 "x"; timeout S2;
               settle; request S2 "{other}"; settle; heal; heartbeat S2; settle"#
        );
        let mut runner = Runner::new();
        let mut past = VecDeque::new();
        for line in script::lines(&script.replace(';', "\n")) {
            let (before, mut events) = (Rc::new(runner.cluster().clone()), Vec::new());
            runner.run_line(&line.expect("it parses"), &mut events).expect("the script runs");
            past.push_back(Rc::new(RecordedStep { position: 0, before, events: events.into() }));
        }
        latest_client_activity(&past, runner.cluster()).map(|activity| activity.message)
    };
    assert_eq!(client_box("y"), Some(ClientRpc::Lost("x".to_owned())));
    assert_eq!(client_box("x"), Some(ClientRpc::LostRequest(RequestId(1))));
}
