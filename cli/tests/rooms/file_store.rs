//! Tests the file in which a host stores its rooms: migration, privacy, damaged records and a full
//! disk.

use std::fs;
use std::path::Path;

use expect_test::expect;
use redb::{Database, Key, ReadableDatabase, ReadableTable, TableDefinition, Value};
use role_play::{Fault, Group, Move, Outcome, Question, RolePlay, results};
use room::{
    FromHost, HostError, Journal, LessonPage, Poll, Room, RoomAction, RoomQuestion, RoomToken,
    ToHost,
};
use test_support::programs::TempDir;

#[cfg(unix)]
use crate::program::host::fetch_room;
use crate::program::host::{Host, ask, enter, enter_as, eventually, startup_error, token};

/// A store written by a format 1 host. It has one room with five participants and 819 entries.
const FORMAT_1: &[u8] = include_bytes!("fixtures/format-1.rooms");
const FORMAT_1_CODE: &str = "N874FK";
const FORMAT_1_PRESENTER: &str = "198e0b3227b02289931ee45cde1b9b09";

/// The snapshot of that room that the format 1 host serves.
const FORMAT_1_ROOM: &str = include_str!("fixtures/format-1-room.json");

const META: TableDefinition<&str, u64> = TableDefinition::new("meta");
const ENTRIES: TableDefinition<(&str, u64), &str> = TableDefinition::new("entries");

fn insert<K: Key, V: Value>(
    path: &Path,
    table: TableDefinition<K, V>,
    key: K::SelfType<'_>,
    value: V::SelfType<'_>,
) -> Result<(), redb::Error> {
    let database = Database::create(path)?;
    let transaction = database.begin_write()?;
    transaction.open_table(table)?.insert(key, value)?;
    Ok(transaction.commit()?)
}

fn format_of(path: &Path) -> Result<Option<u64>, redb::Error> {
    let database = Database::open(path)?;
    Ok(database.begin_read()?.open_table(META)?.get("format")?.map(|format| format.value()))
}

/// Windows enforces the host's lock against readers, so only Unix can search a store that is in use.
#[cfg(unix)]
fn contains(path: &Path, text: &str) -> bool {
    let bytes = fs::read(path).expect("the store is readable");
    String::from_utf8_lossy(&bytes).contains(text)
}

fn assert_private(path: &Path) {
    let metadata = fs::metadata(path).expect("the store exists");
    assert!(metadata.is_file());
    #[cfg(unix)]
    assert_eq!(std::os::unix::fs::MetadataExt::mode(&metadata) & 0o777, 0o600);
}

/// Adds a participant with a distinctive name to a room, ends the room, and waits until the name is
/// erased from the file.
#[cfg(unix)]
pub(super) fn end_room_with_guest(host: &Host, name: &str) {
    let mut presenter = host.connect();
    presenter.send(&ToHost::Open { version: room::PROTOCOL, token: token(50) });
    let mut guest = host.connect();
    guest.send(&enter_as(&presenter.code(), token(51), name));
    guest.code();
    assert!(contains(&host.store(), name));
    presenter.submit(1, RoomAction::End);
    // The host keeps an ended room for as long as a page is connected to it.
    drop((presenter, guest));
    eventually("the name is erased", || (!contains(&host.store(), name)).then_some(()));
}

#[test]
fn a_format_1_store_is_migrated() {
    let mut host = host_with_store(FORMAT_1);
    let presenter = RoomToken::try_from(FORMAT_1_PRESENTER.to_owned()).expect("the token is valid");
    let rejoin = |host: &Host| {
        let mut page = host.connect();
        page.send(&enter_as(FORMAT_1_CODE, presenter, ""));
        (page.snapshot(), page)
    };
    let (expected, mut page) = rejoin(&host);
    assert_eq!((expected.number, expected.participants.len()), (819, 5));
    assert_same_as_format_1(
        &expected,
        &serde_json::from_str(FORMAT_1_ROOM).expect("the snapshot is JSON"),
    );
    assert_eq!(page.submit(10_000, RoomAction::Lock(true)), 820);
    assert_private(&host.store());
    host.kill();
    assert_eq!(format_of(&host.store()).expect("the store is readable"), Some(3));
    host.restart();
    let actions = expected.action_count + 1;
    assert_eq!(
        rejoin(&host).0,
        Room { number: 820, action_count: actions, locked: true, ..expected }
    );
}

/// Returns the code of each room in a store, with its snapshot and its entries.
pub(super) fn records_of(store: &[u8]) -> Vec<(String, Vec<String>)> {
    let dir = TempDir::new("records");
    fs::write(dir.0.join("rooms"), store).expect("the folder is writable");
    let read = || -> Result<_, redb::Error> {
        let database = Database::open(dir.0.join("rooms"))?;
        let (transaction, mut rooms) = (database.begin_read()?, Vec::new());
        for room in transaction.open_table(TableDefinition::<&str, &str>::new("rooms"))?.iter()? {
            let (code, snapshot) = room?;
            let mut records = vec![snapshot.value().to_owned()];
            for entry in transaction
                .open_table(ENTRIES)?
                .range((code.value(), 0)..=(code.value(), u64::MAX))?
            {
                records.push(entry?.1.value().to_owned());
            }
            rooms.push((code.value().to_owned(), records));
        }
        Ok(rooms)
    };
    read().expect("the store is readable")
}

pub(super) fn host_with_store(store: &[u8]) -> Host {
    let dir = TempDir::new("stored");
    fs::write(dir.0.join("rooms"), store).expect("the folder is writable");
    Host::in_dir(dir, &[])
}

fn names(room: &Room) -> Vec<&str> {
    room.participants.values().map(|it| it.name.as_str()).collect()
}

/// Returns each participant's name and number of correct answers.
fn scores(room: &Room) -> Vec<(&str, u32)> {
    room.participants.values().map(|it| (it.name.as_str(), it.correct)).collect()
}

/// Returns the first group's number of commands, and the position and checksum that it shows.
fn stage(room: &Room) -> (usize, u64, &str) {
    let (run, shown) = (&room.groups[0].run, &room.groups[0].shown);
    (run.commands.len(), shown.position, shown.checksum.as_str())
}

/// Checks that each text is part of a command in the first group's run.
#[track_caller]
fn assert_has_commands(room: &Room, texts: &[&str]) {
    let commands = &room.groups[0].run.commands;
    for &text in texts {
        assert!(commands.iter().any(|command| command.contains(text)), "{text}: {commands:?}");
    }
}

/// Checks that the first group's last three commands contain these texts, in order.
#[track_caller]
fn assert_last_commands(room: &Room, texts: [&str; 3]) {
    let commands = &room.groups[0].run.commands;
    for (command, text) in commands[commands.len() - texts.len()..].iter().zip(texts) {
        assert!(command.contains(text), "{text}: {command}");
    }
}

/// Returns the role-play that results from the moves in a journal.
fn replay(journal: &Journal) -> RolePlay {
    let mut play = RolePlay::default();
    play.catch_up(journal);
    play
}

/// Returns each player's id, rank, right answers and total answers, best player first.
fn totals(room: &Room, play: &RolePlay) -> Vec<(u32, usize, usize, usize)> {
    let ranking = results::ranking(room, play);
    ranking
        .iter()
        .map(|row| (row.player.0, row.rank, row.tally.correct, row.tally.answered))
        .collect()
}

/// Enters a stored room with its presenter's token, and returns what the host sends.
pub(super) fn room_and_journal(host: &Host, code: &str, presenter: &str) -> (Room, Journal) {
    let presenter = RoomToken::try_from(presenter.to_owned()).expect("the token is valid");
    let mut page = host.connect();
    page.send(&enter_as(code, presenter, ""));
    let room = page.snapshot();
    let journal = room.journal.clone();
    (room, journal)
}

/// Returns each question that has scores, its correct choices and the scored choices.
fn scored(room: &Room) -> Vec<(RoomQuestion, Vec<u8>, Vec<u8>)> {
    let question = |asked: &std::sync::Arc<room::AskedQuestion>| {
        let votes = asked.voters().flat_map(|id| room.graded_votes(asked, id));
        let chosen: Vec<u8> = votes
            .filter(|vote| vote.is_correct.is_some())
            .flat_map(|vote| vote.chosen.clone())
            .collect();
        let correct = asked.correct.iter().flatten().copied().collect();
        (!chosen.is_empty()).then(|| (asked.poll.question.clone(), correct, chosen))
    };
    room.journal.questions.iter().filter_map(question).collect()
}

/// Returns the number of moves, and the number of scored questions, including the prompts of seats.
fn counts(room: &Room) -> (usize, usize) {
    (room.journal.moves.len(), scored(room).len() + room.journal.seat_answers.len())
}

fn page(lesson: &str, page: u64) -> RoomQuestion {
    RoomQuestion::Page(LessonPage { lesson: lesson.to_owned(), page })
}

/// Returns the first question of game 0, which is about a server's reply.
fn first_reply() -> RoomQuestion {
    let page = LessonPage { lesson: "game-0".to_owned(), page: 1 };
    RoomQuestion::Reply(room::ReplyQuestion {
        page,
        server: 3,
        kind: "RequestVote".to_owned(),
        message: 2,
        position: 1,
        id: None,
    })
}

/// Checks a migrated room against the snapshot that a host of format 1 has served for it.
pub(super) fn assert_same_as_format_1(room: &Room, served: &serde_json::Value) {
    let migrated = serde_json::to_value(room).expect("the room serializes");
    for (field, expected) in served.as_object().expect("the snapshot is an object") {
        let actual = match field.as_str() {
            "votes" => serde_json::json!(room.votes()),
            "revealed" => room.is_revealed().into(),
            "right" => serde_json::json!(room.correct()),
            field => migrated[field].clone(),
        };
        assert!(includes(&actual, expected), "{field}: {actual} lacks {expected}");
    }
}

/// Returns whether two values are equal, apart from fields that only the first has.
fn includes(value: &serde_json::Value, part: &serde_json::Value) -> bool {
    match (value, part) {
        (serde_json::Value::Object(_), serde_json::Value::Object(fields)) => {
            fields.iter().all(|(name, field)| includes(&value[name], field))
        }
        (serde_json::Value::Array(items), serde_json::Value::Array(parts)) => {
            items.len() == parts.len()
                && items.iter().zip(parts).all(|(item, part)| includes(item, part))
        }
        _ => value == part,
    }
}

#[test]
fn every_stored_room_keeps_all_of_its_moves_in_order() {
    let mut count = 0;
    for file in fs::read_dir("tests/rooms/fixtures").expect("the fixtures exist").flatten() {
        if file.path().extension().is_none_or(|extension| extension != "rooms") {
            continue;
        }
        for (code, records) in records_of(&fs::read(file.path()).expect("the store is readable")) {
            let json: Vec<serde_json::Value> =
                records.iter().flat_map(|text| serde_json::from_str(text)).collect();
            let in_snapshot = json[0]["journal"]["posts"]
                .as_array()
                .into_iter()
                .flatten()
                .map(|post| &post["text"]);
            let answers = json.iter().map(|record| &record["entry"]["act"]["answer"]);
            let in_entries = answers
                .filter(|answer| answer["place"] == u32::MAX)
                .map(|answer| &answer["answers"]);
            let posts = in_snapshot.chain(in_entries).filter_map(|text| text.as_str());
            let moves = posts.filter(|text| !text.starts_with(r#"{"cue":"#));
            let expected: Vec<Move> =
                moves.map(|text| serde_json::from_str(text).expect("the move is valid")).collect();
            let mut host = room::RoomHost::default();
            host.restore(0, &code, &records[0], records[1..].iter().map(String::as_str))
                .expect("the room opens");
            let moves = &host.room(&code).expect("the room is open").journal.moves;
            assert!(moves.iter().map(|(_, next)| next).eq(&expected), "{code}");
            count += expected.len();
        }
    }
    assert!(count > 100, "{count}");
}

#[test]
fn a_format_2_store_keeps_a_game_in_progress_and_an_open_vote() {
    let host = host_with_store(include_bytes!("fixtures/format-2-in-progress.rooms"));
    let (game, _) = room_and_journal(&host, "PPNKK2", "e008dfc7fb6bfd4f0cb65b8968ceb988");
    assert_eq!(scores(&game), [("Player 1", 0), ("Игрок, \"2\"", 1), ("=1+1", 0)]);
    assert_eq!((game.number, game.locked, game.has_ended), (29, false, false));
    assert_eq!(counts(&game), (13, 1));

    let (vote, journal) = room_and_journal(&host, "68KNX8", "8a7079489d096fd0be2136f85b3a8ef6");
    assert_eq!(scores(&vote), [("Player 1", 1), ("Player 2", 1)]);
    assert_eq!((vote.number, vote.poll.is_some(), vote.is_revealed()), (22, true, false));
    assert_eq!((vote.votes().len(), journal.moves.len()), (1, 0));
}

/// The store has one room with a finished game and two polls.
#[test]
fn a_format_2_store_keeps_its_room_and_journal() {
    let host = host_with_store(include_bytes!("fixtures/format-2.rooms"));
    let (room, journal) = room_and_journal(&host, "PRJ7DD", "9d5365220d9976e43a7aca7739cabfa9");
    assert_eq!(scores(&room), [("Anna", 2), ("Борис, \"Б\"", 1), ("=1+1", 1)]);
    assert_eq!(
        (room.number, room.locked, room.has_ended, room.is_revealed()),
        (42, false, false, true)
    );
    assert_eq!((room.votes().len(), journal.moves.len(), scored(&room).len()), (3, 24, 2));
}

/// A store with two scored votes, a vote on a question that is off the screen, and game 4, which was
/// ended midway under the rules `v3`.
const KEPT_VOTES: &[u8] = include_bytes!("fixtures/format-2-kept-votes.rooms");
const KEPT_VOTES_CODE: &str = "N7J2FV";
const KEPT_VOTES_PRESENTER: &str = "1a9db98a89a86f279b54ad47bd9aa9c0";

#[test]
fn a_format_2_store_keeps_its_scored_and_unscored_votes() {
    let host = host_with_store(KEPT_VOTES);
    let (room, journal) = room_and_journal(&host, KEPT_VOTES_CODE, KEPT_VOTES_PRESENTER);
    let scores: Vec<_> =
        room.participants.values().map(|it| (&*it.name, it.correct, it.answered)).collect();
    assert_eq!(scores, [("Player 1", 1, 2), ("Игрок, \"2\"", 1, 2), ("=1+1", 1, 2)]);
    assert_eq!((room.number, &room.poll, journal.moves.len()), (57, &None, 6));
    assert_eq!(stage(&room), (4, 1, "e111e111b2bd8923"));
    assert_eq!(
        scored(&room),
        [(first_reply(), vec![0], vec![0, 1, 0]), (page("your-sheet", 0), vec![2], vec![0, 2, 1])]
    );

    let token = RoomToken::try_from(KEPT_VOTES_PRESENTER.to_owned()).expect("the token is valid");
    let mut presenter = host.connect();
    presenter.send(&enter_as(KEPT_VOTES_CODE, token, ""));
    let poll = Poll { question: page("your-sheet", 1), choices: 3, several: false };
    presenter.submit(10_000, RoomAction::StartPoll(poll));
    let (room, _) = room_and_journal(&host, KEPT_VOTES_CODE, KEPT_VOTES_PRESENTER);
    assert_eq!(
        (room.votes().keys().map(|id| id.0).collect(), room.is_revealed()),
        (vec![1], false)
    );
}

fn terms_and_logs(group: &Group) -> Vec<String> {
    let describe = |node: &cluster::Node| {
        let log: Vec<_> = node.persistent().log.entries().map(ToString::to_string).collect();
        format!("{}: {}", node.persistent().current_term, log.join(" "))
    };
    group.cluster().nodes().iter().map(describe).collect()
}

/// Answers every question of the first round correctly. Of two timers, the lower server's expires.
fn finish_game(play: &mut RolePlay) {
    let next_task = |play: &RolePlay| {
        play.current()?.groups.iter().find_map(|group| group.tasks().next().cloned())
    };
    let correct = |question: &Question| {
        question.choices.iter().position(|choice| *choice == question.correct)
    };
    while let Some(task) = next_task(play) {
        let answers = task.questions.iter().filter_map(correct).map(|nth| nth as u8).collect();
        play.apply(Some(task.player), Move::Play { round: 0, task: task.id, answers });
    }
}

#[test]
fn a_stored_game_that_was_ended_midway_resumes_and_reaches_its_goal() {
    let host = host_with_store(KEPT_VOTES);
    let (room, journal) = room_and_journal(&host, KEPT_VOTES_CODE, KEPT_VOTES_PRESENTER);
    let mut play = replay(&journal);
    assert_eq!(totals(&room, &play), [(2, 1, 3, 4), (1, 2, 2, 3), (3, 2, 2, 3)]);
    assert_eq!(play.resumable().map(|round| round.game.number()), Some(4));

    play.apply(None, Move::Resume);
    let group = |play: &RolePlay| play.current().expect("the game is on").groups[0].clone();
    assert_eq!(terms_and_logs(&group(&play)), ["1: a@1 x@1 y@1", "3: a@1 b@2 c@2", "3: a@1"]);
    finish_game(&mut play);
    assert_eq!(group(&play).outcome(), Some(Outcome::Reached));
    assert_eq!(terms_and_logs(&group(&play)), ["4: a@1 b@2 c@2 !@4"; 3]);
}

/// Returns a stored room with one revealed vote and game 4, which was ended midway under the rules
/// `v4`. One latecomer shares a server, another has formed a group, and a timer has expired.
fn room_with_latecomers() -> (Room, Journal) {
    let host = host_with_store(include_bytes!("fixtures/format-2-latecomers.rooms"));
    room_and_journal(&host, "4N8CVX", "02c81f89833ee40147fe8f9b8d9becab")
}

#[test]
fn a_format_2_store_keeps_its_revealed_vote() {
    let (room, journal) = room_with_latecomers();
    assert_eq!(
        scores(&room),
        [("Player 1", 1), ("Игрок, \"2\"", 0), ("=1+1", 1), ("<b>x</b>", 0), ("", 1)]
    );
    assert_eq!(
        (room.number, room.is_revealed(), room.locked, room.has_ended),
        (49, true, false, false)
    );
    assert_eq!(stage(&room), (3, 2, "8ab7d2a00c14d039"));
    assert_eq!(room.poll.as_ref().map(|poll| &poll.question), Some(&first_reply()));
    assert_eq!(scored(&room), [(first_reply(), vec![0], vec![0, 1, 0, 2, 0])]);
    assert_eq!(journal.moves.len(), 9);
}

#[test]
fn a_stored_game_with_latecomers_and_an_expired_timer_resumes_and_reaches_its_goal() {
    let (room, journal) = room_with_latecomers();
    let mut play = replay(&journal);
    assert_eq!(
        totals(&room, &play),
        [(1, 1, 2, 2), (3, 1, 2, 2), (5, 1, 1, 1), (2, 4, 0, 2), (4, 4, 0, 1)]
    );
    assert_eq!(play.resumable().map(|round| round.game.number()), Some(4));

    play.apply(None, Move::Resume);
    let groups = |play: &RolePlay| play.current().expect("the game is on").groups.clone();
    let [first, second] = &groups(&play)[..] else { panic!("there are two groups") };
    let players = |group: &Group| -> Vec<Vec<u32>> {
        group.seats().iter().map(|seat| seat.players.iter().map(|id| id.0).collect()).collect()
    };
    // Each task is its player, whether that player's timer has expired, and the time left to wait.
    let tasks = |group: &Group| -> Vec<_> {
        let has_timed_out = |player| group.seat_of(player).is_some_and(|seat| seat.has_timed_out);
        group
            .tasks()
            .map(|task| (task.player.0, has_timed_out(task.player), task.delay_ms))
            .collect()
    };
    assert_eq!(players(first), [vec![1], vec![2, 4], vec![3]]);
    assert_eq!(terms_and_logs(first), ["1: a@1 x@1 y@1", "3: a@1 b@2 c@2", "3: a@1"]);
    assert_eq!(tasks(first), [(4, true, 0)]);
    assert_eq!(players(second), [vec![5], vec![], vec![]]);
    assert_eq!(terms_and_logs(second), ["1: a@1", "2: a@1 b@2 c@2", "3: a@1"]);
    assert_eq!(tasks(second), [(5, false, 0)]);

    finish_game(&mut play);
    for group in groups(&play) {
        assert_eq!(group.outcome(), Some(Outcome::Reached));
        assert_eq!(terms_and_logs(&group), ["4: a@1 b@2 c@2 !@4"; 3]);
    }
}

/// The store has two revealed votes and game 4, which is running under the rules `v5`. The player
/// of S1 is absent, and S3 has repeated its hopeless election once.
#[test]
fn a_stored_game_with_a_held_timer_continues_and_reaches_its_goal() {
    let host = host_with_store(include_bytes!("fixtures/format-2-held-timer.rooms"));
    let (room, journal) = room_and_journal(&host, "DPFNJJ", "2507cb1fea9ea312f787ae78d0feae7d");
    assert_eq!(scores(&room), [("Player 1", 2), ("Игрок, \"2\"", 1), ("=1+1", 1), ("", 0)]);
    assert_eq!((room.number, &room.poll, room.locked, room.has_ended), (282, &None, false, false));
    assert_eq!(counts(&room), (9, 2));
    assert_eq!(stage(&room), (3, 0, "8be9c6f559b2a317"));

    let mut play = replay(&journal);
    assert_eq!(totals(&room, &play), [(1, 1, 3, 3), (3, 2, 3, 4), (2, 3, 1, 3), (4, 4, 0, 3)]);
    let group = |play: &RolePlay| play.current().expect("the game is on").groups[0].clone();
    let stored = group(&play);
    assert_eq!(terms_and_logs(&stored), ["1: a@1 x@1 y@1", "4: a@1 b@2 c@2", "4: a@1"]);
    assert!(stored.seats()[0].is_abandoned());
    assert!(stored.is_timer_held(stored.seats()[2].server));

    finish_game(&mut play);
    assert_eq!(group(&play).outcome(), Some(Outcome::Reached));
    assert_eq!(terms_and_logs(&group(&play)), ["5: a@1 b@2 c@2 !@5"; 3]);
}

/// The store has five revealed votes, a stage whose timing was changed with the sliders, and game 1,
/// which was stopped after one of its two groups had reached the goal.
#[test]
fn a_stored_locked_room_keeps_its_scores_and_its_stopped_game() {
    let host = host_with_store(include_bytes!("fixtures/format-2-locked.rooms"));
    let (room, journal) = room_and_journal(&host, "MXN492", "4abf6610572cb811ee80f2f5fcd1743c");
    assert_eq!(scores(&room), [("<b>x</b>", 2), ("=1+1", 2)]);
    assert_eq!((room.number, &room.poll, room.locked, room.has_ended), (411, &None, true, false));
    assert_eq!(counts(&room), (29, 5));
    assert_eq!(stage(&room), (10, 40, "735d45e82309826a"));

    let play = replay(&journal);
    assert_eq!(totals(&room, &play), [(2, 1, 6, 17), (1, 2, 2, 8)]);
    let groups = &play.rounds()[0].groups;
    let outcomes: Vec<_> = groups.iter().map(|group| group.outcome()).collect();
    assert_eq!(outcomes, [Some(Outcome::Reached), None]);
    assert_eq!(terms_and_logs(&groups[0]), ["1: R@1 A@1 F@1 T@1"; 3]);
}

/// The store has three revealed votes, and game 5 under the rules `v6`, in which S2 and S3 are down.
#[test]
fn a_stored_blocked_game_reaches_its_goal_after_the_repair() {
    let host = host_with_store(include_bytes!("fixtures/format-2-blocked.rooms"));
    let (room, journal) = room_and_journal(&host, "79T8F7", "ebdd2bd29b8c4b02d66284fb38b0928a");
    assert_eq!(scores(&room), [("Player 1", 1), ("Игрок 2", 2)]);
    assert_eq!((room.number, &room.poll, room.locked), (254, &None, false));
    assert_eq!(counts(&room), (45, 3));
    assert_eq!(stage(&room), (5, 1, "e111e111b2bd8923"));

    let mut play = replay(&journal);
    assert_eq!(totals(&room, &play), [(2, 1, 9, 21), (1, 2, 4, 11)]);
    let outcome = |play: &RolePlay| play.rounds()[0].groups[0].outcome();
    assert_eq!(outcome(&play), None);
    play.apply(None, Move::Fault { group: 0, fault: Fault::Restart(2) });
    finish_game(&mut play);
    assert_eq!(outcome(&play), Some(Outcome::Reached));
}

/// The store has two revealed votes, and a stage on which the presenter has just left a lesson.
#[test]
fn a_stored_room_keeps_its_votes_and_its_stage_after_a_lesson() {
    let host = host_with_store(include_bytes!("fixtures/format-2-left-lesson.rooms"));
    let (room, journal) = room_and_journal(&host, "NNTHWN", "30932f9bc23e8fadda49088eb18691e6");
    assert_eq!(scores(&room), [("Player 1", 1), ("Игрок 2", 2)]);
    assert_eq!((room.number, &room.poll, room.locked), (49, &None, false));
    assert_eq!(journal.moves.len(), 0);
    assert_eq!(stage(&room), (7, 43, "feb595832076ed80"));

    assert_eq!(
        scored(&room),
        [(page("redirect", 1), vec![1], vec![1, 1]), (page("redirect", 4), vec![1], vec![0, 1])]
    );
    assert_eq!(totals(&room, &replay(&journal)), [(2, 1, 2, 2), (1, 2, 1, 2)]);
}

/// The store has one revealed vote, two answers from a seat and values in three languages.
#[test]
fn a_stored_room_keeps_its_typed_values_and_its_seats_answers() {
    let host = host_with_store(include_bytes!("fixtures/format-2-typed-values.rooms"));
    let (room, journal) = room_and_journal(&host, "5NP975", "3942159e3f3ca68e7acd00158e02f4d5");
    assert_eq!(scores(&room), [("Player 1", 2), ("玩家 2", 1)]);
    assert_eq!((room.number, &room.poll, room.locked), (337, &None, false));
    assert_eq!(counts(&room), (0, 3));
    assert_eq!(stage(&room), (13, 221, "7e418e10bbcfb69c"));
    assert_last_commands(&room, ["aput_k_7", "да_нет", "你好_世界"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 2, 3), (2, 2, 1, 1)]);
}

/// The store has one revealed vote, one answer from a seat, and two values that follow a lesson's.
#[test]
fn a_stored_room_keeps_the_values_that_follow_a_request_task() {
    let host = host_with_store(include_bytes!("fixtures/format-2-request-task.rooms"));
    let (room, journal) = room_and_journal(&host, "KNDDM9", "dcf9aad6a729d0de9f856f7b843416f5");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (28, &None, false));
    assert_eq!(counts(&room), (0, 2));
    assert_eq!(stage(&room), (13, 13, "c66bffd3754af34d"));
    assert_last_commands(&room, ["R", "x=5", "y_7"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 2)]);
}

/// The store has one revealed vote and two typed values. Two of its tabs were reloaded after a trap.
#[test]
fn a_stored_room_keeps_the_work_of_reloaded_tabs() {
    let host = host_with_store(include_bytes!("fixtures/format-2-reloaded.rooms"));
    let (room, journal) = room_and_journal(&host, "77CFMW", "26b11d34e7b88c12e949eddba2279402");
    assert_eq!(names(&room), ["Player 1", "玩家 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (20, &None, false));
    assert_eq!(counts(&room), (0, 1));
    assert_eq!(stage(&room), (13, 15, "c662f4d46257e973"));
    assert_last_commands(&room, ["R", "x=6", "y_8"]);
    assert_eq!(totals(&room, &replay(&journal)), [(2, 1, 1, 1), (1, 2, 0, 1)]);
}

/// The store has one revealed vote, three assignments and a duplicated message. Six tabs resumed it.
#[test]
fn a_stored_room_keeps_its_time_between_two_events() {
    let host = host_with_store(include_bytes!("fixtures/format-2-resumed.rooms"));
    let (room, journal) = room_and_journal(&host, "HCMRTP", "a6913ce783830dd730b8816ea93c9c1a");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (26, &None, false));
    assert_eq!(counts(&room), (0, 1));
    assert_eq!(stage(&room), (22, 21, "e05b14521ec214a1"));
    let shown = &room.groups[0].shown;
    assert_eq!((shown.at_us, shown.slowdown, shown.holds), (2714, 0, false));
    assert_has_commands(&room, &["x=1", "balance=70", "y=2"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The store has one revealed vote, and a run that a new tab resumed while it was playing.
#[test]
fn a_stored_room_keeps_playing_from_its_own_time() {
    let host = host_with_store(include_bytes!("fixtures/format-2-resumed-playing.rooms"));
    let (room, journal) = room_and_journal(&host, "W3NFR9", "a5b0dee2a2720cb2a6fe42281827e249");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (112, &None, false));
    assert_eq!(counts(&room), (0, 1));
    assert_eq!(stage(&room), (14, 41, "85850908dcfda333"));
    let shown = &room.groups[0].shown;
    assert_eq!((shown.at_us, shown.slowdown, shown.holds), (193_025, 88, false));
    assert_has_commands(&room, &["x=1", "y=2"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The store has one revealed vote, and a run that holds its messages after Back and Step.
#[test]
fn a_stored_room_keeps_holding_its_messages() {
    let host = host_with_store(include_bytes!("fixtures/format-2-holding.rooms"));
    let (room, journal) = room_and_journal(&host, "V9J79D", "07df55e77a05a83be0f3060fc611941d");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (27, &None, false));
    assert_eq!(counts(&room), (0, 1));
    assert_eq!(stage(&room), (9, 9, "edd75f24a6113236"));
    let shown = &room.groups[0].shown;
    assert_eq!((shown.at_us, shown.holds), (10_210, true));
    assert_has_commands(&room, &["x=1", "y=2"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The store has one revealed vote, and a run that removes a server and then writes.
#[test]
fn a_stored_room_keeps_a_removal_followed_by_a_write() {
    let host = host_with_store(include_bytes!("fixtures/format-2-removal.rooms"));
    let (room, journal) = room_and_journal(&host, "73F36X", "97196b3f40f619990466e2e197c1aec9");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (86, &None, false));
    assert_eq!(counts(&room), (0, 1));
    assert_eq!(stage(&room), (8, 30, "9d7292bc16fa2aeb"));
    let shown = &room.groups[0].shown;
    assert_eq!((shown.at_us, shown.holds), (168_362, false));
    assert_has_commands(&room, &["members S1 S2", "x=1"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The host has just rewritten the store, which has one revealed vote and a pending retry.
#[test]
fn a_rewritten_store_keeps_a_room_with_a_retried_write() {
    let host = host_with_store(include_bytes!("fixtures/format-2-retry.rooms"));
    let (room, journal) = room_and_journal(&host, "8JCJTC", "2cfc28a735dfa309138c81653b1634ce");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!((room.number, &room.poll, room.locked), (71, &None, false));
    assert_eq!(counts(&room), (0, 1));
    assert_eq!(stage(&room), (4, 19, "67fc9b07dc4f697f"));
    let shown = &room.groups[0].shown;
    assert_eq!((shown.at_us, shown.holds), (255_220, false));
    assert_has_commands(&room, &["pause S2", "pause S3", "x=1"]);
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The host was killed with one revealed vote and one open vote.
#[test]
fn the_store_of_0_2_0_keeps_its_private_votes() {
    let host = host_with_store(include_bytes!("fixtures/format-2-private-votes.rooms"));
    let (room, journal) = room_and_journal(&host, "H4NFH3", "a41e13e298eb765a90047ea8312df437");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!(&*room.groups[0].shown.checksum, "b789995d46cddf69");
    assert_eq!((room.poll.is_some(), room.votes().len()), (true, 1));
    assert_eq!(totals(&room, &replay(&journal)), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The host was killed in a custom lesson, with one revealed vote and one open vote.
#[test]
fn the_store_of_0_3_0_keeps_its_lesson_and_its_scores() {
    let host = host_with_store(include_bytes!("fixtures/format-3.rooms"));
    let (room, _) = room_and_journal(&host, "27NM98", "8a446ac99fbebdc2fe71767995db4c70");
    assert_eq!(names(&room), ["Player 1", "Игрок 2"]);
    assert_eq!(&*room.groups[0].shown.checksum, "c0d33d76c0e4d04a");
    assert!(room.lesson.get().is_some_and(|source| source.contains("Speaker note")));
    assert_eq!((room.poll.is_some(), room.votes().len()), (true, 1));
    assert_eq!(totals(&room, &RolePlay::default()), [(1, 1, 1, 1), (2, 2, 0, 1)]);
}

/// The store has a custom lesson with one revealed vote and one open vote.
#[test]
fn the_open_vote_of_a_stored_custom_lesson_is_scored_and_its_phones_get_only_the_pages() {
    let mut host = host_with_store(include_bytes!("fixtures/format-2-custom-lesson.rooms"));
    let (code, token) = ("VJW8D8", "7470ca1cccf1127397b19f1c7cea12f9");
    let (phone, _) = room_and_journal(&host, code, "bfc5d8d26f3611d84b6367fad4eabba7");
    assert_eq!((phone.pages.len(), phone.lesson.get(), phone.votes().len()), (2, None, 1));
    let texts = ["Speaker note", "S1 commits as soon as", "Only S2 has every"];
    assert_eq!(texts.map(|text| format!("{phone:?}").contains(text)), [false, true, false]);
    let (room, _) = room_and_journal(&host, code, token);
    let source = room.lesson.get().expect("the presenter gets the source");
    let lesson = lesson::read(lesson::FROM_A_FILE, source).expect("the lesson is valid");
    let mut presenter = host.connect();
    presenter.send(&enter_as(
        code,
        RoomToken::try_from(token.to_owned()).expect("the token is valid"),
        "",
    ));
    let key = presenter.wait_for(|message| match message {
        FromHost::Welcome { page_key, .. } => *page_key,
        _ => None,
    });
    let [first, second] =
        [1, 2].map(|index| page(&lesson.progress_id(), key.disguise(lesson.page_ids()[index])));
    assert_eq!(room.poll.map(|poll| poll.question), Some(second.clone()));
    for (id, question, correct) in [(10_000, &second, 2), (10_001, &first, 1)] {
        presenter.submit(
            id,
            RoomAction::Reveal {
                question: question.clone(),
                correct: Some([correct].into()),
                tapped_ms: None,
                concealed_ms: None,
            },
        );
    }
    host.restart();
    let (room, _) = room_and_journal(&host, code, token);
    assert_eq!(scored(&room), [(first, vec![1], vec![1, 0]), (second, vec![2], vec![1, 2])]);
    assert_eq!(totals(&room, &RolePlay::default()), [(1, 1, 1, 2), (2, 1, 1, 2)]);
}

#[test]
fn a_store_in_a_newer_format_is_rejected_and_left_alone() {
    let dir = TempDir::new("format-4");
    let path = dir.0.join("rooms");
    insert(&path, META, "format", 4).expect("the store is writable");
    let name = path.to_string_lossy();
    expect![[r#"
        error: cannot open FILE: it has format 4, but this version supports only up to 3; upgrade raft-workshop or choose another file with --rooms
    "#]].assert_eq(&startup_error(&["--rooms", &name]).replace(&*name, "FILE"));
    assert_eq!(format_of(&path).expect("the store is readable"), Some(4));
}

#[test]
fn an_unreadable_room_is_set_aside_and_the_others_keep_working() {
    let unknown_field =
        r#"{"format":3,"entry":{"number":1,"at_ms":0,"act":"put-away"},"id":1,"marker":1}"#;
    let after_a_gap = r#"{"format":3,"entry":{"number":5,"at_ms":0,"act":"put-away"},"id":1}"#;
    for (number, entry) in [(1, unknown_field), (5, after_a_gap)] {
        let mut host = Host::start("damaged", &[]);
        let (_, healthy) = host.open_room();
        let mut victim = host.connect();
        victim.send(&ToHost::Open { version: room::PROTOCOL, token: token(9) });
        let damaged = victim.code();
        host.kill();
        insert(&host.store(), ENTRIES, (&damaged, number), entry).expect("the store is writable");
        host.restart();
        eventually("the room is reported", || host.process.log().contains(&damaged).then_some(()));
        assert_eq!(host.join(&healthy, 1).submit(1, ask(1)), 1);
        let mut page = host.connect();
        page.send(&enter(&damaged, 9));
        assert_eq!(page.receive(), Some(FromHost::Error(HostError::NoSuchRoom)));

        #[cfg(unix)]
        {
            end_room_with_guest(&host, "Zenobia");
            assert!(contains(&host.store(), entry), "the damaged room's records are preserved");
        }
    }
}

#[cfg(unix)]
#[test]
fn names_are_erased_from_the_file_when_their_room_ends() {
    let mut host = Host::start("erased", &[]);
    let (mut presenter, code) = host.open_room();
    presenter.submit(1, ask(1));
    end_room_with_guest(&host, "Zenobia");
    assert_private(&host.store());
    // The rewritten file is still locked, and receives later writes.
    startup_error(&host.arguments);
    presenter.submit(2, ask(2));
    host.restart();
    assert_eq!(fetch_room(&host, &code, 1).exam_number(), Some(2));
}

#[test]
fn a_new_store_is_private() {
    assert_private(&Host::start("private", &[]).store());
}

/// A file size limit of zero makes every write fail as on a full disk, and needs no privileges.
#[cfg(target_os = "linux")]
#[test]
fn the_host_reports_a_full_disk_and_recovers_without_a_restart() {
    use rlimit::{INFINITY, Resource, prlimit};

    let mut host = Host::start("full", &[]);
    // By default, exceeding the limit kills the process instead of failing the write.
    host.restart_after("trap '' XFSZ");
    let id = host.process.child.id().try_into().expect("the process id fits");
    let limit = |bytes| prlimit(id, Resource::FSIZE, Some((bytes, INFINITY)), None);
    let (mut presenter, code) = host.open_room();
    presenter.submit(1, ask(1));

    limit(0).expect("the limit can be lowered");
    presenter.send(&ToHost::Do { id: 2, action: ask(2) });
    while let Some(message) = presenter.receive() {
        assert!(matches!(message, FromHost::Presence(_)), "{message:?}");
    }
    let mut late = host.connect();
    late.send(&enter(&code, 1));
    let late_reply = late.receive();

    limit(INFINITY).expect("the limit can be raised");
    let mut recovered = eventually("the host accepts pages", || {
        let mut page = host.connect();
        page.send(&enter(&code, 1));
        page.receive().map(|_| page)
    });
    assert_eq!(recovered.submit(2, ask(2)), 2);
    assert_eq!((presenter.close_code, late_reply, late.close_code), (Some(4507), None, Some(4507)));
    host.restart();
    assert_eq!(fetch_room(&host, &code, 1).exam_number(), Some(2));
}
