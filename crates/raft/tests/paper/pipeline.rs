//! Sending on without waiting for answers (dissertation §10.2.2).

use raft::{AppendEntries, Config, Message, Reason, Rule, Timer};
use test_support::lone::Lone;
use test_support::{accepted, refused_at, s};

fn leader(notes: usize) -> Lone {
    let config = Config { pipeline: notes, max_entries: 1, ..Config::default() };
    Lone::configured_leader(3, config, 1, &[])
}

/// The index before the entries of each note to `S2`, and how many there are.
fn to_s2(sent: &[(usize, Message)]) -> Vec<(u64, usize)> {
    let mut notes = Vec::new();
    for (to, message) in sent {
        if let (2, Message::AppendEntries(AppendEntries { prev, entries, .. })) = (to, message) {
            notes.push((prev.index, entries.len()));
        }
    }
    notes
}

fn requests(leader: &mut Lone, texts: &[&str]) -> Vec<(u64, usize)> {
    texts.iter().flat_map(|text| to_s2(&leader.request(text))).collect()
}

/// nextIndex moves when entries are sent, and no more notes than allowed are under way.
#[test]
fn next_index_moves_with_each_note_up_to_the_limit() {
    let mut leader = leader(3);
    assert_eq!(requests(&mut leader, &["a", "b", "c", "d", "e"]), [(0, 1), (1, 1), (2, 1)]);
    assert_eq!(leader.progress(2), (4, 0));
    let sent = leader.receive(2, accepted(1, 2));
    assert_eq!(to_s2(&sent), [(3, 1), (4, 1)], "two have arrived, two more may go");
    assert_eq!(leader.progress(2), (6, 2));
}

/// With a pipeline of one, nextIndex moves on replies only. Figure 2
#[test]
fn without_a_pipeline_next_index_waits_for_the_answer() {
    let mut leader = leader(1);
    assert_eq!(requests(&mut leader, &["a", "b"]), [(0, 1), (0, 1)]);
    assert_eq!(leader.progress(2), (1, 0));
}

/// Until the logs are known to agree the leader tries one place at a time.
#[test]
fn nothing_is_sent_ahead_while_the_leader_looks_for_the_place() {
    let config = Config { pipeline: 3, max_entries: 1, ..Config::default() };
    let mut leader = Lone::configured_leader(3, config, 2, &[1, 1]);
    assert_eq!(requests(&mut leader, &["a", "b"]), [(2, 1), (2, 1)]);
    assert_eq!(to_s2(&leader.receive(2, refused_at(2, 2))), [(1, 1)]);
    assert_eq!(to_s2(&leader.receive(2, accepted(2, 2))), [(2, 1), (3, 1)]);
}

/// A refusal of what was sent ahead takes nextIndex back to what the follower is known to hold; the
/// refusals of the notes behind it change nothing more.
#[test]
fn a_refusal_takes_next_index_back_to_what_is_known() {
    let mut leader = leader(4);
    requests(&mut leader, &["a", "b", "c", "d"]);
    leader.receive(2, accepted(1, 1));
    assert_eq!(to_s2(&leader.receive(2, refused_at(1, 2))), [(1, 1)], "one note, not all");
    assert!(leader.fired(Rule::BackUp));
    assert_eq!(leader.progress(2), (3, 1));
    assert_eq!(leader.receive(2, refused_at(1, 3)), []);
    assert_eq!(to_s2(&leader.receive(2, accepted(1, 2))), [(2, 1), (3, 1)]);
}

/// So does an answer that is overdue.
#[test]
fn an_overdue_answer_takes_next_index_back_to_what_is_known() {
    let mut leader = leader(4);
    requests(&mut leader, &["a", "b", "c"]);
    leader.receive(2, accepted(1, 1));
    assert_eq!(to_s2(&leader.run_out(Timer::Retry)), [(1, 1)]);
    assert!(leader.ends_at(Timer::Retry) > Some(leader.now), "it waits again");
}

/// A follower that has lost its log gets it anew, whatever is under way to it.
#[test]
fn who_has_lost_its_log_gets_it_anew() {
    let mut leader = leader(4);
    requests(&mut leader, &["a", "b"]);
    leader.receive(2, accepted(1, 2));
    requests(&mut leader, &["c", "d"]);
    leader.server.doubt(s(2));
    assert_eq!(to_s2(&leader.receive(2, refused_at(1, 2))), [(1, 1)]);
    assert_eq!(to_s2(&leader.receive(2, refused_at(1, 1))), [(0, 1)]);
    assert_eq!(leader.progress(2).1, 0);
}

/// A heartbeat that overtakes entries is not refused: it stands behind what is known.
#[test]
fn a_heartbeat_stands_behind_what_the_follower_is_known_to_hold() {
    let mut leader = leader(2);
    requests(&mut leader, &["a", "b", "c"]);
    assert_eq!(to_s2(&leader.run_out(Timer::Heartbeat)), [(0, 0)]);
    leader.receive(2, accepted(1, 1));
    assert_eq!(to_s2(&leader.run_out(Timer::Heartbeat)), [(1, 0)]);
}

/// Answers that overtake each other are right all the same.
#[test]
fn answers_may_overtake_each_other() {
    let mut leader = leader(3);
    requests(&mut leader, &["a", "b", "c"]);
    leader.receive(2, accepted(1, 3));
    assert_eq!((leader.progress(2), leader.commit()), ((4, 3), 3));
    for late in [1, 2] {
        assert_eq!(leader.receive(2, accepted(1, late)), []);
        assert_eq!(leader.progress(2), (4, 3));
    }
    leader.receive(2, refused_at(1, 1));
    let ignored = leader.step_events.iter().any(|event| {
        matches!(event.effect, raft::Effect::Ignored { reason: Reason::AlreadyMatched(3), .. })
    });
    assert!(ignored);
}
