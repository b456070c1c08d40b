//! The sentences for combinations that a presenter is likely to try.

use app_state::{Action, AppState, ClockAction, ClusterAction, Preset};
use cluster::{Command, EventKind, OperatorEvent, Settings};
use diagnosis::{Milestone, Side};
use expect_test::{Expect, expect};
use layout::ClientRpc;
use text::Texts;

use super::sequences::Audience;

/// A run at the Auto speed, with every narration line that it has shown.
struct Demo<'a> {
    audience: Audience<'a>,
    lines: Vec<String>,
}

impl<'a> Demo<'a> {
    fn with_leader(texts: &'a Texts, servers: usize) -> Self {
        let state = AppState::new(Settings { servers, seed: 3, ..Settings::default() });
        let state = state.expect("the settings are valid").after(ClockAction::Animate(false));
        let mut demo = Self { audience: Audience::new(texts, state), lines: Vec::new() };
        demo.play(300);
        demo.lines.clear();
        demo
    }

    fn press(&mut self, action: impl Into<Action>) {
        assert_eq!(self.audience.press(action), Ok(()));
        self.lines.push(self.audience.line());
        self.lines.dedup();
    }

    /// Plays for a span of virtual time. Reading a sentence takes 28 ms of it, or as long as the
    /// clock waits.
    fn play(&mut self, span_ms: u64) {
        let end = self.audience.state.cluster().now() + span_ms * 1_000;
        let mut frames = 0;
        while self.audience.state.cluster().now() < end {
            let (state, shown) = (&self.audience.state, self.lines.len());
            self.press(ClockAction::Tick(state.readable_until(state.cluster().now() + 1_000)));
            frames = if self.lines.len() > shown { 0 } else { frames + 1 };
            if frames % 28 == 27 {
                self.press(ClockAction::FinishReading);
            }
        }
    }

    fn assert_lines(&mut self, expected: &Expect) {
        expected.assert_eq(&(std::mem::take(&mut self.lines).join("\n") + "\n"));
    }
}

#[test]
fn a_majority_with_a_crashed_server_is_not_a_majority() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(ClusterAction::SplitPreset(Preset::Halves));
    demo.press(ClusterAction::CrashLeader);
    demo.play(2_000);
    demo.assert_lines(&expect![[r#"
        The network is partitioned: only a majority can elect or commit.
        Leader S1 is down. No leader can be elected: no side of the partition has a running majority.
        No leader can be elected: no side of the partition has a running majority. Heal the network.
    "#]]);
    let cluster = demo.audience.state.cluster();
    let count = Side::new(cluster, cluster.network().sides()[0]).count;
    assert_eq!((count.have, count.all, count.is_majority()), (2, 5, false));
}

#[test]
fn three_equal_sides_are_not_a_split_vote() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 9);
    demo.press(Action::play_lines("split S1 S2 S3 | S4 S5 S6"));
    demo.play(2_000);
    demo.assert_lines(&expect![[r#"
        The network is partitioned: no side has a running majority, so no server can win a new election or commit a new command.
        Leader S1 cannot reach a majority: it cannot commit new commands, and no other server can be elected. Heal the network.
    "#]]);
}

#[test]
fn healing_names_the_deposed_leader_and_the_lost_entry() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(ClusterAction::SplitPreset(Preset::LeaderInMinority));
    for span_ms in [1_200, 150] {
        demo.press(ClusterAction::Request(None));
        demo.play(span_ms);
    }
    demo.press(ClusterAction::Execute(Command::Heal));
    demo.play(300);
    let state = demo.audience.state.clone();
    demo.play(300);
    demo.assert_lines(&expect![[r#"
        The network is partitioned: only a majority can elect or commit.
        S1 appends “a” at index 1. Leader S1 cannot reach a majority: it still accepts commands, but cannot commit them.
        Leader S1 cannot reach a majority: it still accepts commands, but cannot commit them. Heal the network.
        S4 times out and starts an election for term 2: it heard from no leader.
        Split vote 2–1: despite S3’s vote for S4, nobody can reach 3 of 5 votes with S1 and S2 unreachable. Random timeouts decide who retries.
        Split vote 2–1: nobody can reach 3 of 5 votes with S1 and S2 unreachable. Random timeouts decide who retries.
        S4 times out and retries in term 3: it heard of no winner.
        Split vote 2–1: despite S5’s vote for S4, nobody can reach 3 of 5 votes with S1 and S2 unreachable. Random timeouts decide who retries.
        Split vote 2–1: nobody can reach 3 of 5 votes with S1 and S2 unreachable. Random timeouts decide who retries.
        S3 times out and retries in term 4: it heard of no winner.
        Split vote 2–1: despite S5’s vote for S3, nobody can reach 3 of 5 votes with S1 and S2 unreachable. Random timeouts decide who retries.
        Split vote 2–1: nobody can reach 3 of 5 votes with S1 and S2 unreachable. Random timeouts decide who retries.
        S5 times out and starts an election for term 5: it heard from no leader.
        S5 is elected leader of term 5: with S3’s vote it has 3 of 5, a majority. S1 still acts as leader of term 1.
        A request is stuck at the old leader S1: only S5 reaches a majority. Send a client request, then heal the network.
        S5 appends “b” at index 1: the client waits until a majority acknowledges it.
        S5 commits “b” at index 1: S3’s reply confirms that a majority stores it.
        S3 applies “b” at index 1: a follower applies entries only after learning of the leader’s commit.
        A request is stuck at the old leader S1: only S5 reaches a majority. Heal the network.
        The network is healed: no link is blocked anymore.
        S2 overwrites the uncommitted “a” with “b”: the leader’s log wins.
        Leader S1 steps down: it must follow S5, which leads the higher term 5. S1 overwrites the uncommitted “a” with “b”: the leader’s log wins.
    "#]]);
    let outcome = layout::latest_client_activity(state.past(), state.cluster());
    assert_eq!(outcome.map(|it| it.message), Some(ClientRpc::Lost("a".to_owned())));
}

#[test]
fn a_forced_split_vote_is_announced_once() {
    let texts = Texts::english();
    for servers in 3..=9 {
        let mut demo = Demo::with_leader(&texts, servers);
        demo.press(ClockAction::PlayPause);
        demo.press(ClusterAction::Execute(Command::SplitVote));
        let mut verdicts = 0;
        while demo.audience.state.cluster().split_vote().is_some() {
            let milestone = demo.audience.state.report().and_then(|it| it.milestone());
            verdicts += usize::from(milestone == Some(Milestone::SplitVote));
            demo.press(ClockAction::Step);
        }
        assert_eq!(verdicts, 1, "{servers} servers: {:#?}", demo.lines);
    }
}

#[test]
fn a_split_vote_names_every_vote_that_is_granted() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(ClockAction::PlayPause);
    demo.press(ClusterAction::Execute(Command::SplitVote));
    (0..30).for_each(|_| demo.press(ClockAction::Step));
    demo.lines.retain(|line| line.contains("votes for") || line.contains("’s vote"));
    demo.assert_lines(&expect![[r#"
        Leader S1 steps down: S2’s higher term 2 makes any server a follower. S1 votes for S2.
        S5 votes for S3: a server’s one vote in term 2 goes to the first candidate whose log is not behind its own.
        S2 receives S1’s vote: it has 2 and needs 3.
        Split vote 2–2–1: despite S5’s vote for S3, nobody can reach 3 of 5 votes. Random timeouts decide who retries.
        S5 votes for S3: a server’s one vote in term 3 goes to the first candidate whose log is not behind its own.
        S2 votes for S4: a server’s one vote in term 3 goes to the first candidate whose log is not behind its own.
        S1 votes for S3: a server’s one vote in term 3 goes to the first candidate whose log is not behind its own.
        S3 receives S5’s vote: it has 2 and needs 3.
        S4 receives S2’s vote: it has 2 and needs 3.
        S3 is elected leader of term 3: with S1’s vote it has 3 of 5, a majority. There was no leader for 222 ms.
    "#]]);
}

#[test]
fn a_new_server_joins_the_leader_or_the_narration_says_why_not() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(ClusterAction::SplitPreset(Preset::Halves));
    demo.press(ClusterAction::Execute(Command::ChangeMembers(raft::ServerSet::first(6))));
    demo.press(Action::play_lines("split S6"));
    demo.play(3_300);
    demo.assert_lines(&expect![[r#"
        The network is partitioned: only a majority can elect or commit.
        S6 will be on leader S1’s side of the partition: a new server must first receive the leader’s log.
        The network is partitioned: only a majority can elect or commit.
        S6 cannot catch up on the log: leader S1 gets no replies from it. Heal the network.
        S1 abandons adding S6: catching up takes too long. The change can be requested again.
        S1 is the leader of term 1. S6 never joined, because that change was abandoned. Heal the network. Add S6 again.
    "#]]);
}

#[test]
fn the_summary_says_what_is_stuck_and_what_frees_it() {
    let texts = Texts::english();
    let summary_after = |lines: &str| {
        let state = Demo::with_leader(&texts, 5).audience.state.after(Action::play_lines(lines));
        assert_eq!(state.ui().notice(), None, "{lines}");
        let freed =
            super::stuck::is_explained_and_freed(&texts, state.cluster(), &mut Default::default());
        assert_eq!(freed, Ok(()), "{lines}");
        let line = explain::narrate_state(&texts, state.cluster());
        format!("{} {}\n", line.headline, line.reason)
    };
    let scripts = [
        "read S1\nrun 1000ms",
        "read S1\ncut S1->S2\nrun 1000ms",
        "request S1 \"a\"\ncrash S1\nrun 2000ms",
        "request S1 \"a\"\npause S1\nrun 2000ms",
        "split S1\nrequest S1 \"a\"\nrun 2000ms\nheal\nrun 200ms",
        "split S4 S5\nadd S6",
        "request S1 \"a\"\nrun 200ms\ncrash S1 S2 S3 S4 S5\ndrop all\nrestart S1 S2 S3 S4 S5\nrun 2000ms",
        "crash S2\ntransfer S1 S2",
        "crash S1\ncrash S2\ncrash S3\npause S4\nsplit S1",
        "cut S2->S1\ncut S3->S1\ncut S4->S1\ncut S5->S1\nrequest S1 \"a\"\nrun 1000ms",
        "set loss 100%\nrequest S1 \"a\"\nrun 100ms",
    ];
    expect![[r#"
        Leader S1 cannot serve the read yet: it must first commit an entry of its own term. Send a client request.
        Leader S1 cannot serve the read yet: it must first commit an entry of its own term. Send a client request.
        The log up to “a” cannot be lost. Leader S4 commits “a” only together with an entry of its own term. Send a client request.
        S4 is the leader of term 2. A request is stuck at S1, which is paused. Resume S1.
        S1 keeps an uncommitted entry at index 1: leader S2 has no entry to overwrite it with. Send a client request.
        S6 cannot catch up on the log: leader S1 gets no replies from it. Heal the network.
        “a” survived and stays committed: a majority stored it. Leader S1 can mark it as committed only with its own next entry. Send a client request.
        S1 cannot transfer leadership: its messages do not get through to S2. Restart S2.
        No leader can be elected: 1 of 5 voters is running, and a majority is still 3. Heal the network. Restart S1 and S2.
        Leader S1 cannot commit: too few replies reach it. Its heartbeats still get through, so those followers start no election. Heal the network.
        No message arrives: the network loses all of them. Lower the message loss.
    "#]].assert_eq(&scripts.map(summary_after).concat());
}

#[test]
fn a_hopeless_election_is_a_distraction_only_while_something_is_stuck() {
    let texts = Texts::english();
    for (read, is_distraction) in [("", false), ("read S1\n", true)] {
        let mut demo = Demo::with_leader(&texts, 5);
        demo.press(Action::play_lines(&format!("split S4 S5\n{read}timeout S4")));
        assert_eq!(
            demo.audience.state.report().map(|it| it.is_distraction()),
            Some(is_distraction)
        );
    }
}

#[test]
fn a_candidate_with_a_short_log_loses_with_the_same_words_however_it_is_played() {
    let texts = Texts::english();
    let campaigning = || {
        let mut demo = Demo::with_leader(&texts, 5);
        demo.press(ClockAction::PlayPause);
        demo.press(ClusterAction::DropAll);
        demo.press(Action::play_lines("request S1 \"a\"\ndrop S1->S3"));
        demo.lines.clear();
        (0..2).for_each(|_| demo.press(ClusterAction::DeliverAll));
        demo.press(Action::play_lines("crash S1\ntimeout S3"));
        demo
    };
    let mut demo = campaigning();
    (0..2).for_each(|_| demo.press(ClusterAction::DeliverAll));
    demo.assert_lines(&expect![[r#"
        S2, S4 and S5 append “a” at index 1: a leader sends each follower whatever its log lacks.
        S1 commits “a” at index 1: S2’s reply confirms that a majority stores it.
        S3 times out and starts an election for term 2: it votes for itself and requests votes.
        S2, S4 and S5 deny S3 their votes: no server votes for a log that is less up to date than its own.
        S3 loses the election for term 2. S3 gets no vote from S2, S4 and S5: S3’s log is less up to date.
    "#]]);
    let mut demo = campaigning();
    demo.press(ClockAction::PlayPause);
    demo.play(40);
    demo.assert_lines(&expect![[r#"
        S2, S4 and S5 append “a” at index 1: a leader sends each follower whatever its log lacks.
        S1 commits “a” at index 1: S2’s reply confirms that a majority stores it.
        S3 times out and starts an election for term 2: it votes for itself and requests votes.
        S5 denies S3 its vote: no server votes for a log that is less up to date than its own, and S3’s is empty.
        S3 loses the election for term 2. S3 gets no vote from S5: S3’s log is less up to date.
    "#]]);
}

#[test]
fn a_rejection_that_keeps_repeating_is_explained_once() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(Action::play_lines("cut S1->S4\ncut S4->S1"));
    demo.play(1_500);
    demo.lines.retain(|line| line.contains("ignore"));
    demo.assert_lines(&expect![[r#"
        S2 ignores S4’s RequestVote for term 2: it recently heard from leader S1. Leader stickiness is an exception to adopting a higher term.
    "#]]);
}

#[test]
fn a_retried_command_is_applied_once_and_a_removed_leader_says_why_it_leaves() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    let settings =
        Settings { client_retry_us: Some(200_000), ..*demo.audience.state.cluster().settings() };
    demo.press(ClusterAction::Execute(Command::set(settings)));
    demo.press(ClusterAction::Request(None));
    demo.press(ClusterAction::DeliverAll);
    demo.press(ClusterAction::CrashLeader);
    demo.play(900);
    let leader = demo.audience.state.cluster().leader().expect("a leader was elected");
    demo.press(Action::play_lines(&format!("remove {leader}")));
    demo.play(100);
    demo.assert_lines(&expect![[r#"
        Enabled: Client retries, 200 ms.
        S1 appends “a” at index 1: the client waits until a majority acknowledges it.
        S2, S3, S4 and S5 append “a” at index 1: a leader sends each follower whatever its log lacks.
        Leader S1 is down: no more heartbeats reset the election timers.
        There is no leader. The first timeout starts an election.
        The client retries “a” at S2: the request timed out. It keeps its ID, C1.1.
        S3 times out and starts an election for term 2: it heard from no leader.
        S3 is elected leader of term 2: with S5’s vote it has 3 of 5, a majority. There was no leader for 235 ms. The write “a” survived: only a server that stores it can win.
        The log up to “a” cannot be lost. Leader S3 commits “a” only together with an entry of its own term.
        S3 is the leader of term 2. It reaches 4 of 5 voters, and any 3 are enough to commit. It keeps retrying the rest.
        S3 appends “a” at index 2: the client got no successful reply and retried its command.
        S3 commits “a” at index 1. S3 skips the duplicate at index 2: a retry has the same client ID and request number, so it is applied only once.
        S3 appends C-old,new: every decision now needs a majority of S1, S2, S3, S4 and S5 and a majority of S1, S2, S4 and S5.
        S3 commits “C-old,new” at index 3: with S5, majorities of both C-old and C-new store the log that far.
        The membership change is complete. Leader S3 steps down: the new configuration is committed, and it is not a voter in it.
    "#]]);
}

#[test]
fn a_double_click_on_deliver_is_not_an_error() {
    let state = Demo::with_leader(&Texts::english(), 5).audience.state;
    let state = state.after(ClockAction::Animate(true)).after(ClusterAction::Request(None));
    let (deliver, position) = (ClusterAction::Deliver(state.in_flight()[0].id), state.position());
    let state = state.after(deliver.clone()).after(deliver);
    assert_eq!((state.ui().notice(), state.position()), (None, position + 1));
}

#[test]
fn a_retry_is_called_one_whichever_server_the_client_tries_first() {
    let texts = Texts::english();
    for successor in 2..=5 {
        let mut demo = Demo::with_leader(&texts, 5);
        demo.press(Action::play_lines("set client-retry 200ms"));
        demo.press(ClusterAction::Request(None));
        demo.press(ClusterAction::DeliverAll);
        demo.press(ClusterAction::CrashLeader);
        demo.press(ClusterAction::Execute(Command::Timeout(test_support::s(successor))));
        (0..150).for_each(|_| demo.press(ClockAction::Step));
        let append = demo.lines.iter().find(|it| it.contains("appends “a” at index 2"));
        assert!(append.is_some_and(|it| it.contains("retried")), "{:#?}", demo.lines);
    }
}

#[test]
fn pausing_keeps_the_verdict_of_a_split_vote() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(Action::play_lines("split-vote begin"));
    demo.play(100);
    let verdict = demo.audience.line();
    demo.press(ClockAction::SetPlaying(false));
    assert!(verdict.starts_with("Split vote"), "{verdict}");
    assert_eq!(demo.audience.line(), verdict);
}

#[test]
fn a_join_says_why_the_server_waits_and_when_it_votes() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    demo.press(ClusterAction::Request(None));
    demo.play(150);
    demo.lines.clear();
    demo.press(ClusterAction::Execute(Command::ChangeMembers(raft::ServerSet::first(6))));
    demo.play(200);
    demo.assert_lines(&expect![[r#"
        S1 first waits for S6 to acknowledge its log: a new server votes only after catching up, so that it cannot delay commits.
        All 6 servers now know that “a” is committed. S6 appends “a” at index 1: a leader sends each follower whatever its log lacks.
        S6 has caught up. S1 appends C-old,new: every decision now needs a majority of S1, S2, S3, S4 and S5 and a majority of S1, S2, S3, S4, S5 and S6.
        S1 commits “C-old,new” at index 2: with S6, majorities of both C-old and C-new store the log that far.
        The membership change is complete: S6 now votes, and a majority is 4 of 6.
        S4 marks “C-new” at index 3 as committed: the leader announced it. A configuration takes effect earlier, when stored.
        S1 is the leader of term 1. Its heartbeats keep the followers from timing out.
    "#]]);
}

#[test]
fn an_erased_disk_and_a_repeated_value_are_called_what_they_are() {
    let texts = Texts::english();
    let mut demo = Demo::with_leader(&texts, 5);
    for line in ["request \"a\"", "request \"a\"", "wipe S2", "wipe S1", "crash S3", "wipe S3"] {
        demo.press(Action::play_lines(line));
    }
    demo.assert_lines(&expect![[r#"
        S1 appends “a” at index 1: the client waits until a majority acknowledges it.
        S1 appends “a” at index 2: the client waits until a majority acknowledges it.
        S2’s disk is wiped, which is unsafe because Raft relies on disks: it restarts without its term, vote and log.
        S1’s disk is wiped, which is unsafe because Raft relies on disks: it restarts without its term, vote and log.
        S3 crashes: it loses its volatile state. Its term, vote and log are on disk.
        S3’s disk is wiped, which is unsafe because Raft relies on disks: its term, vote and log are lost.
    "#]]);
}

#[test]
fn a_forced_split_vote_is_not_announced_after_the_next_election() {
    let mut forced = 0;
    for seed in test_support::cases::seeds(0..30_u64) {
        let far = test_support::s(3);
        let server_latencies =
            Settings::default().server_latencies.with(far, Some((80_000, 80_000)));
        let settings = Settings { servers: 3, seed, server_latencies, ..Settings::default() };
        let state = AppState::new(settings).expect("the settings are valid");
        let state = state.after(ClockAction::Animate(false)).after(ClockAction::Tick(1_000_000));
        let mut state = state.after(Action::from(ClusterAction::Execute(Command::SplitVote)));
        let Some(term) = state.cluster().split_vote().map(|split| split.term) else { continue };
        let report = EventKind::Operator(OperatorEvent::VoteSplit(term));
        for _ in 0..200 {
            state = state.after(ClockAction::Step);
            if state.cluster().leaders().any(|leader| leader.current_term() > term) {
                break;
            }
        }
        let mut steps = state.history().branch().steps(0..state.position()).into_iter();
        let reporting = steps.find(|step| step.events.iter().any(|event| event.kind == report));
        let reporting = reporting.expect("the end of the term is reported");
        assert!(reporting.position + 1 < state.position(), "seed {seed}");
        forced += 1;
    }
    assert!(forced > 0);
}
