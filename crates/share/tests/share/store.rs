//! Tests of saving a session in browser storage. A session holds the branches of the timeline, the
//! lesson progress, and the *seats* (the servers that the learner plays).

use cluster::history::{BranchId, Fork, Run, TimedCommand};
use cluster::{Command, EnvelopeId, Mode, Settings};
use lesson::seat::{MAX_SCORED_TURNS, Points, Score};
use lesson::{Answers, PageAnswer};
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::Index;
use raft::{AppendEntries, Message};
use share::store::{
    MAX_STORE_BYTES, StoreError, Stored, StoredBranch, StoredCheckpoint, StoredLesson, StoredSeats,
    StoredTalk,
};
use share::{Saved, Shown, View};
use test_support::{append_entries, at, request, s, servers};
use text::key;

use super::runs::saved;
use super::{cases, key_of};

fn branch(id: u32, fork: Option<u64>, saved: Saved) -> StoredBranch {
    let Saved { run, name, .. } = saved;
    let fork = fork.map(|position| Fork { branch: BranchId(1), position, at: 7 });
    StoredBranch { id: BranchId(id), name, fork, run }
}

fn seats() -> impl Strategy<Value = StoredSeats> {
    let asked = prop_oneof![
        Just(Command::Step),
        Just(Command::Read(None)),
        Just(request("xyz")),
        (1..10_usize).prop_map(|server| Command::Timeout(s(server))),
        any::<u64>().prop_map(|message| Command::Deliver(EnvelopeId(message))),
    ];
    let points = btree_map((1..10_usize).prop_map(s), (0..900_usize, 0..900_usize), 0..9);
    let counted = vec(any::<u64>(), 0..20);
    (vec(1..10_usize, 0..9), points, counted, option::of(asked)).prop_map(
        |(taken, points, counted, asked)| {
            let taken = taken.into_iter().map(s).collect();
            let points = points.into_iter().map(|(server, (correct, wrong))| {
                (server, Points { correct, asked: correct + wrong })
            });
            StoredSeats {
                taken,
                score: Score::from_stored(points.collect(), counted),
                pending: asked,
            }
        },
    )
}

fn reading() -> impl Strategy<Value = Option<StoredLesson>> {
    let modes = prop_oneof![Just(Mode::Flow), Just(Mode::Hold)];
    let turn = (0..200_usize, 0..200_usize, any::<u32>(), any::<u64>(), 0..1_000_000_u64, modes);
    let turn = turn.prop_map(|(page, line, branch, position, at, mode)| StoredCheckpoint {
        page,
        line,
        branch: BranchId(branch),
        position,
        at,
        mode,
    });
    let answer = (0..200_usize, any::<bool>(), any::<u8>(), any::<bool>());
    let answer = answer.prop_map(|(page, is_repeated, graded, is_shown)| PageAnswer {
        is_by_others: graded % 2 == 1,
        page,
        is_repeated,
        graded,
        marked: None,
        is_shown,
    });
    let read = ("[a-z-]{0,20}", any::<bool>(), vec(turn, 0..30), vec(answer, 0..10));
    option::of(read.prop_map(|(slug, is_closed, turns, answers)| StoredLesson {
        slug: slug.into(),
        is_closed,
        checkpoints: turns,
        answers: Answers::from_stored(answers),
    }))
}

fn stored() -> impl Strategy<Value = Stored> {
    let branches = vec((saved(0..20), any::<Option<Index>>()), 1..5);
    (branches, any::<Index>(), seats(), reading()).prop_map(|(all, current, seats, reading)| {
        let current = current.index(all.len());
        let (shown, talk) = (all[current].0.shown, all[0].0.talk());
        let numbered = (1..).zip(all).map(|(id, (saved, fork))| {
            let fork = fork.map(|fork| fork.index(saved.run.steps as usize + 1) as u64);
            branch(3 * id, fork, saved)
        });
        let current = BranchId(3 * (current as u32 + 1));
        Stored {
            branches: numbered.collect(),
            current_branch: current,
            shown,
            seats,
            lesson: reading,
            attachments: Default::default(),
            talk: StoredTalk { talk, ..StoredTalk::default() },
        }
    })
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn sessions_round_trip(stored in stored()) {
        let encoded = stored.to_text(None).expect("short runs can be stored");
        prop_assert!(encoded.left_out.is_empty());
        prop_assert_eq!(Stored::from_text(&encoded.text), Ok(stored));
    }

    #[test]
    fn a_damaged_session_never_opens_as_another(stored in stored(), at in any::<Index>(), letter in "[A-Za-z.]") {
        let mut text = stored.to_text(None).expect("short runs can be stored").text;
        let at = at.index(text.len());
        prop_assert!(Stored::from_text(&text[..at]).is_err());
        text.replace_range(at..=at, &letter);
        if let Ok(other) = Stored::from_text(&text) {
            prop_assert_eq!(other, stored);
        }
    }
}

/// Returns a run that takes a lot of space because it forges this many large messages.
fn large_run(messages: u64) -> Run {
    let terms: Vec<u64> = vec![1; 250];
    let Message::AppendEntries(AppendEntries { entries, .. }) =
        append_entries(1, at(0, 0), &terms, 0)
    else {
        unreachable!("append_entries returns an AppendEntries");
    };
    let forge = |after| {
        let message = Message::AppendEntries(AppendEntries {
            term: 1,
            prev: at(0, 0),
            entries: entries.clone(),
            commit: 0,
        });
        TimedCommand { after, at: 0, command: Command::Forge(s(1), s(2), message) }
    };
    Run {
        settings: Settings::default(),
        start: None,
        commands: (0..messages).map(forge).collect(),
        steps: messages,
    }
}

fn session_with(branches: Vec<StoredBranch>, current: u32) -> Stored {
    let shown = Shown { position: 0, at: 0, mode: Mode::Flow, view: View::Cluster.into() };
    Stored {
        branches,
        current_branch: BranchId(current),
        shown,
        seats: StoredSeats::default(),
        lesson: None,
        attachments: Default::default(),
        talk: Default::default(),
    }
}

fn new_branch(id: u32, name: Option<&str>, run: Run) -> StoredBranch {
    StoredBranch { id: BranchId(id), name: name.map(Into::into), fork: None, run }
}

#[test]
fn the_oldest_unnamed_branches_are_left_out_first() {
    let run = large_run(200);
    let branches = vec![
        new_branch(1, Some("first"), run.clone()),
        new_branch(2, None, run.clone()),
        new_branch(3, None, run.clone()),
        new_branch(4, None, run.clone()),
    ];
    let encoded = session_with(branches.clone(), 2).to_text(None).expect("some branches fit");
    assert!(encoded.text.len() <= MAX_STORE_BYTES);
    assert_eq!(encoded.left_out, [BranchId(3)]);
    let decoded = Stored::from_text(&encoded.text).expect("the stored text decodes");
    let [first, second, _, fourth] = branches.try_into().expect("there are four branches");
    assert_eq!(decoded, session_with(vec![first, second, fourth], 2));
}

#[test]
fn small_branches_are_saved_when_the_current_one_is_too_large() {
    let fork = |branch, position| Some(Fork { branch: BranchId(branch), position, at: 0 });
    let mut long = new_branch(3, None, large_run(900));
    long.fork = fork(1, 1);
    let branches =
        vec![new_branch(1, Some("small"), large_run(2)), new_branch(2, None, large_run(1)), long];
    let encoded = session_with(branches.clone(), 3).to_text(None).expect("the other branches fit");
    assert_eq!(encoded.left_out, [BranchId(3)]);
    let decoded = Stored::from_text(&encoded.text).expect("the stored text decodes");
    assert_eq!(
        (decoded.current_branch, decoded.shown.position),
        (BranchId(1), 1),
        "the fork point"
    );
    assert_eq!(decoded.branches, branches[..2]);
    let warning = encoded.warning(BranchId(3)).expect("there is a warning");
    assert_eq!(key_of(&warning), key!("store-shown-left-out"));

    let orphan = new_branch(3, None, large_run(900));
    let branches = vec![branches[0].clone(), branches[1].clone(), orphan];
    let encoded = session_with(branches.clone(), 3).to_text(None).expect("the other branches fit");
    let decoded = Stored::from_text(&encoded.text).expect("the stored text decodes");
    assert_eq!(
        (decoded.current_branch, decoded.shown.position),
        (BranchId(2), 1),
        "the end of the newest branch"
    );

    let encoded = session_with(branches.clone(), 2).to_text(None).expect("the small branches fit");
    assert_eq!(encoded.left_out, [BranchId(3)]);
    assert_eq!(Stored::from_text(&encoded.text).map(|it| it.current_branch), Ok(BranchId(2)));
    assert_eq!(session_with(vec![branches[2].clone()], 3).to_text(None), Err(StoreError::TooLarge));
}

#[test]
fn newer_foreign_and_oversized_texts_are_rejected() {
    assert_eq!(Stored::from_text("s9.AAAA"), Err(StoreError::UnsupportedVersion(9)));
    assert_eq!(Stored::from_text("r1.AAAA"), Err(StoreError::Damaged));
    assert_eq!(Stored::from_text(""), Err(StoreError::Damaged));
    let long = "s1.".to_string() + &"A".repeat(MAX_STORE_BYTES);
    assert_eq!(Stored::from_text(&long), Err(StoreError::TooLarge));
}

/// Three servers with seed 42, paused at 7 µs, in storage version 1.
const VERSION_1: &str = "s1.EAEABwEBCgEAAAMqAAAAAAAx0oTJ";

#[test]
fn version_1_opens_without_seats_or_a_lesson() {
    let stored = Stored::from_text(VERSION_1).expect("old versions stay readable");
    let settings = stored.branches[0].run.settings;
    assert_eq!((stored.branches.len(), settings.servers, settings.seed), (1, 3, 42));
    assert_eq!((stored.shown.at, stored.shown.mode), (7, Mode::Hold));
    assert_eq!((stored.seats, stored.lesson), (StoredSeats::default(), None));
}

/// A session at the second step of the lesson `two-notes`, in storage version 3.
const VERSION_3: &str = "s3.hwECAQABAgsBAAADKgAAAAAAAFgCAAADAQAAAAEEAAAWYm9vdCBTMSB0ZXJtIDEgbG9nIGFAMQAAFmJvb3QgUzIgdGVybSAxIGxvZyBhQDEAABZib290IFMzIHRlcm0gMSBsb2cgYUAxACQAAAAAAAEJdHdvLW5vdGVzAAIABgIAAAEACgIBAAH2cUrM";

#[test]
fn version_3_opens_without_answers() {
    let reading = Stored::from_text(VERSION_3).expect("old versions stay readable").lesson;
    let reading = reading.expect("a lesson was open");
    assert_eq!((&*reading.slug, reading.checkpoints.len()), ("two-notes", 2));
    assert_eq!(reading.answers, Answers::default());
}

#[test]
fn the_largest_score_takes_little_space() {
    let points = (1..=9).map(|seat| (s(seat), Points { correct: 4_000, asked: 9_000 })).collect();
    let score = Score::from_stored(points, vec![u64::MAX; MAX_SCORED_TURNS]);
    let branches = vec![new_branch(1, None, large_run(1))];
    let without_seats = session_with(branches, 1);
    let seats = StoredSeats { taken: servers(&[1, 9]), score, pending: Some(Command::Step) };
    let with_seats = Stored { seats, ..without_seats.clone() };
    let len = |stored: &Stored| stored.to_text(None).expect("the session can be stored").text.len();
    assert!(len(&with_seats) < len(&without_seats) + 20_000, "{}", len(&with_seats));
}
