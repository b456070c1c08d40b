//! A stored room holds only the moves of its games, so every version of the rules must keep turning
//! the same moves into the same state.

use role_play::{Fault, Game, Move};
use room::ParticipantId;

use crate::class::Class;

/// Plays 24 eventful rounds of a game, and returns a hash of the state after every step. `rules` is
/// appended to the fields of the `start` move.
fn fingerprint(game: Game, rules: &str) -> u64 {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    // Fixed seeds: the hashes belong to them.
    for seed in 0..24 {
        let (count, uncorrected) = (1 + seed % 8, seed % 3 == 0);
        let mut class = Class::gather(count, seed);
        let game = serde_json::to_string(&game).expect("a game is a string");
        let players: Vec<u32> = (1..=count).collect();
        let fields = format!(r#""game":{game},"seed":{seed},"players":{players:?}"#);
        let start = format!(r#"{{"start":{{{fields},"uncorrected":{uncorrected}{rules}}}}}"#);
        class.post(None, serde_json::from_str::<Move>(&start).expect("the move is valid"));
        for _ in 0..60 {
            disturb(&mut class);
            class.step(20);
            for byte in describe(&class).bytes() {
                hash = (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
            }
        }
    }
    hash
}

/// Sometimes injects a fault, removes a player, adds one or lets a timer expire.
fn disturb(class: &mut Class) {
    let server = 1 + class.random_below(5);
    let player = ParticipantId(1 + class.random_below(class.room.joined_count as usize) as u32);
    let faults = [Fault::Crash(server), Fault::Restart(server), Fault::Partition, Fault::Heal];
    match class.random_below(30) {
        nth @ 0..4 => class.post(None, Move::Fault { group: 0, fault: faults[nth] }),
        4 => class.post(None, Move::Away(player)),
        5 => class.post(Some(player), Move::Join),
        6 => {
            let latecomer = class.admit();
            class.post(Some(latecomer), Move::Join);
        }
        7..20 => {
            if let Some(task) = class.tasks().iter().min_by_key(|task| task.delay_ms) {
                class.post(Some(task.player), Move::Expire { round: 0, task: task.id });
            }
        }
        _ => {}
    }
}

/// Describes the clusters, seats, tasks and scores. It uses only numbers, so that renaming a type
/// does not change the result.
fn describe(class: &Class) -> String {
    let mut numbers: Vec<u64> = Vec::new();
    for group in &class.round().groups {
        numbers.extend([group.cluster().checksum(), group.outcome().map_or(9, |it| it as u64)]);
        for seat in group.seats() {
            numbers.extend(seat.players.iter().chain(&seat.away).map(|id| u64::from(id.0)));
        }
        numbers.push(group.decisions().len() as u64);
        numbers.push(group.decisions().iter().filter(|it| it.is_correct()).count() as u64);
    }
    for task in class.tasks() {
        numbers.extend([task.id, task.player.0, task.delay_ms].map(u64::from));
        for question in &task.questions {
            numbers.push(question.topic as u64);
            numbers.extend(question.choices.iter().map(|it| u64::from(*it == question.correct)));
        }
    }
    format!("{numbers:?}")
}

/// The expected values were computed by the code that had only these rules. Never update them.
#[test]
fn a_game_without_a_rules_version_replays_as_it_was_played() {
    assert_eq!(
        Game::ALL.map(|game| fingerprint(game, "")),
        [
            17392266619151962258,
            18181629233593216153,
            1326359675405826817,
            7195758106699759523,
            2109129594287851102
        ]
    );
}

/// Once these rules are released, a change to them needs a new version instead of new values.
#[test]
fn a_game_under_the_second_rules_replays_as_it_was_played() {
    assert_eq!(
        Game::ALL.map(|game| fingerprint(game, r#","rules":"v2""#)),
        [
            2452163011964936538,
            9416965246008843110,
            9908024486039239390,
            2330171084299802744,
            3113246549888784665
        ]
    );
}

#[test]
fn the_third_rules_change_only_game_5() {
    assert_eq!(
        Game::ALL.map(|game| fingerprint(game, r#","rules":"v3""#)),
        [
            2452163011964936538,
            9416965246008843110,
            9908024486039239390,
            2330171084299802744,
            16241029368406411679
        ]
    );
}

#[test]
fn a_game_under_the_fourth_rules_replays_as_it_was_played() {
    assert_eq!(
        Game::ALL.map(|game| fingerprint(game, r#","rules":"v4""#)),
        [
            15018916535888597418,
            7994384733573578088,
            15096856074475919967,
            845920600280142192,
            16219726931425425677
        ]
    );
}

#[test]
fn a_game_under_the_fifth_rules_replays_as_it_was_played() {
    assert_eq!(
        Game::ALL.map(|game| fingerprint(game, r#","rules":"v5""#)),
        [
            6193593734891498297,
            7994384733573578088,
            15096856074475919967,
            6043160789723432551,
            10366023467082627017
        ]
    );
}

#[test]
fn a_game_under_the_sixth_rules_replays_as_it_was_played() {
    assert_eq!(
        Game::ALL.map(|game| fingerprint(game, r#","rules":"v6""#)),
        [
            6193593734891498297,
            7994384733573578088,
            15096856074475919967,
            6043160789723432551,
            10366023467082627017
        ]
    );
}
