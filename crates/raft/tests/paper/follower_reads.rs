//! Dissertation §6.4: reads that a follower answers itself.

use cluster::{ClientEvent, Command, EventKind, ReadNews};
use raft::{Effect, Input, Message, ReadIndex, ReadIndexReply, Timer};
use test_support::lone::Lone;
use test_support::table::Table;
use test_support::{append_entries, at, request, s, sheet};

fn ask(term: u64, id: u64) -> Message {
    Message::ReadIndex(ReadIndex { term, round: id, follower: true })
}

fn index_reply(term: u64, id: u64, commit: u64) -> Message {
    Message::ReadIndexReply(ReadIndexReply { term, round: id, commit: Some(commit) })
}

fn answered(server: &Lone) -> Vec<u64> {
    let answers = server.step_events.iter().filter_map(|event| match event.effect {
        Effect::ReadFromApplied { id, .. } => Some(id),
        _ => None,
    });
    answers.collect()
}

/// `S1` of three, which follows `S2` in term 2 and has applied one of two entries.
fn follower() -> Lone {
    let mut follower = Lone::with(3, sheet(2, None, &[1, 2]));
    follower.receive(2, append_entries(2, at(2, 2), &[], 1));
    follower
}

/// The follower asks its leader for the read index, and waits until it has applied as much. §6.4
#[test]
fn a_follower_answers_once_it_has_applied_what_was_committed() {
    let mut follower = follower();
    assert_eq!(follower.step(Input::ReadHere(7)), [(2, ask(2, 7))]);
    follower.receive(2, index_reply(2, 7, 2));
    assert_eq!(answered(&follower), [], "it has applied one entry");
    follower.receive(2, append_entries(2, at(2, 2), &[], 2));
    assert_eq!(answered(&follower), [7]);
    follower.receive(2, index_reply(2, 7, 2));
    assert_eq!(answered(&follower), [], "once");
}

/// The leader makes sure that it leads before it tells anybody how much is committed. §6.4
#[test]
fn a_leader_tells_a_follower_only_once_it_is_sure_that_it_leads() {
    let mut leader = Lone::leader(5, 2, &[1]);
    leader.request("a");
    leader.match_all(2);
    leader.match_all(3);
    let round = Message::ReadIndex(ReadIndex { term: 2, round: 1, follower: false });
    let asked = leader.receive(4, ask(2, 7));
    assert_eq!(asked, (2..=5).map(|to| (to, round.clone())).collect::<Vec<_>>());
    assert_eq!(leader.receive(4, ask(2, 7)), [], "a question that comes twice is one");
    let confirm = Message::ReadIndexReply(ReadIndexReply { term: 2, round: 1, commit: None });
    assert_eq!(leader.receive(2, confirm.clone()), []);
    assert_eq!(leader.receive(3, confirm), [(4, index_reply(2, 7, 2))]);
}

/// A server that led before it crashed takes no follower that asks it for a leader. §6.4
#[test]
fn who_leads_no_more_tells_nothing() {
    let mut restarted = Lone::with(3, sheet(2, Some(1), &[1]));
    assert_eq!(restarted.receive(3, ask(2, 7)), []);
    assert_eq!(restarted.server.known_leader(), None);
}

#[test]
fn a_follower_that_knows_no_leader_says_so() {
    let mut alone = Lone::with(3, sheet(2, None, &[1]));
    assert_eq!(alone.step(Input::ReadHere(7)), []);
    let says_so = |event: &raft::StepEvent| {
        matches!(event.effect, Effect::ReadRedirected { id: 7, leader: None })
    };
    assert!(alone.step_events.iter().any(says_so));
}

/// A question or an answer that is lost is made up for when the leader is heard. §5.5
#[test]
fn a_lost_question_is_asked_again() {
    let mut follower = follower();
    follower.step(Input::ReadHere(7));
    follower.now += 50_000;
    let heartbeat = append_entries(2, at(2, 2), &[], 1);
    assert!(!follower.receive(2, heartbeat.clone()).contains(&(2, ask(2, 7))), "it may come yet");
    follower.now += 50_000;
    assert!(follower.receive(2, heartbeat.clone()).contains(&(2, ask(2, 7))));
    follower.now += 1;
    assert!(!follower.receive(2, heartbeat).contains(&(2, ask(2, 7))));
}

/// Where notes are handed over by hand no time passes, but heartbeats come.
#[test]
fn a_lost_question_is_asked_again_while_the_clock_stands() {
    let mut table = Table::held(3);
    table.elect_by_hand(1);
    table.does(request("a"));
    table.settle();
    table.does(Command::ReadHere(s(3)));
    let question = table.envelope(3, 1);
    table.does(Command::Drop(question));
    table.does(Command::Heartbeat(s(1)));
    table.settle();
    assert_eq!(table.cluster.clients().last_read(), Some("a"));
}

/// A server that campaigns has no leader to ask.
#[test]
fn who_loses_its_leader_gives_its_reads_up() {
    let mut follower = follower();
    follower.step(Input::ReadHere(7));
    follower.run_out(Timer::Election);
    assert!(follower.step_events.iter().any(|event| event.effect == Effect::ReadGivenUp { id: 7 }));
    assert!(follower.server.volatile().reads.is_empty());

    let mut table = Table::held(3);
    table.elect_by_hand(1);
    table.does(Command::ReadHere(s(3)));
    table.clear();
    let events = table.does(Command::Timeout(s(3)));
    let unanswered = ClientEvent::Read(1, s(3), ReadNews::Unanswered);
    assert!(events.contains(&EventKind::Client(unanswered)), "{events:?}");
    assert_eq!(table.cluster.clients().waiting(), 0);
}

/// A follower that is behind does not tell of the past: it waits. §6.4
#[test]
fn a_follower_that_is_behind_waits_until_it_is_not() {
    let mut table = Table::held(3);
    table.elect_by_hand(1);
    table.does(request("a"));
    table.deliver(1, 2);
    table.deliver(2, 1);
    table.clear();
    assert_eq!((table.commit(1), table.commit(3)), (1, 0));
    table.does(Command::ReadHere(s(3)));
    table.settle();
    assert_eq!(table.cluster.clients().last_read(), None);
    table.does(Command::Heartbeat(s(1)));
    table.settle();
    table.does(Command::Heartbeat(s(1)));
    table.settle();
    assert_eq!(table.cluster.clients().last_read(), Some("a"));
    assert_eq!(table.cluster.violation(), None);
}
