//! Tests the role-play games by playing them with many concurrent players.

mod absence;
mod class;
mod difficulty;
mod stored;

use cluster::{Command, Property};
use role_play::results::{self, Subject, Tally};
use role_play::{
    Choice, Decision, Fault, Game, Input, Move, Outcome, Question, RolePlay, Rules, Task, Topic,
};
use room::{ParticipantId, RoomAction};
use test_support::cases::seeds;

use self::class::{Class, logs};

#[test]
fn every_player_answers_a_question_in_every_game_for_any_class_size() {
    for (game, player_count) in
        Game::ALL.into_iter().flat_map(|game| (1..=16).chain([31, 60]).map(move |n| (game, n)))
    {
        let mut class = Class::start(game, player_count, player_count, false);
        class.finish(20);
        class.assert_reached((game, player_count));
        for player in (1..=player_count).map(ParticipantId) {
            let (group, _) = class.round().find_seat(player).expect("everybody has a seat");
            let decisions = class.round().groups[group].decisions();
            assert!(
                decisions.iter().any(|it| it.player == player),
                "{game:?} {player_count} {player:?}"
            );
        }
    }
}

#[test]
fn each_game_demonstrates_its_scenario() {
    for seed in seeds(0..20) {
        let [word, election, split, rollback, membership] = Game::ALL.map(|game| {
            let mut class = Class::start(game, 1 + seed % game.servers() as u32, seed, false);
            class.finish(0);
            class.group().clone()
        });
        assert_eq!(logs(&word), ["R@1 A@1 F@1 T@1"; 3]);
        assert_eq!(election.cluster().leaders().count(), 1);
        assert!(split.cluster().is_leaderless(1) && split.cluster().leader().is_some());
        assert_eq!(logs(&rollback), [logs(&rollback)[1].as_str(); 3]);
        assert!(logs(&rollback)[1].starts_with("a@1 b@2 c@2 !@"));
        let mut has_diverged = false;
        let replayed = rollback.run().play(|cluster, _| {
            has_diverged |= cluster.nodes()[0].persistent().log.term_at(3) == Some(1);
        });
        assert_eq!(
            (replayed.as_ref(), has_diverged),
            (Ok(rollback.cluster()), true),
            "S1 had x and y"
        );
        let configuration = membership.cluster().configuration();
        assert_eq!((configuration.voters().len(), configuration.is_joint()), (5, false));
    }
}

/// Plays a game for a while, with random faults and absences.
fn disturbed(game: Game, rules: Rules, seed: u32) -> Class {
    let player_count = 1 + seed % 4;
    let mut class = Class::gather(player_count, seed);
    class.begin(game, rules, seed, false);
    for _ in 0..12 {
        let (server, player) = (1 + class.random_below(5), ParticipantId(1 + seed % player_count));
        let faults = [Fault::Crash(server), Fault::Restart(server), Fault::Partition, Fault::Heal];
        match class.random_below(6) {
            4 => class.post(None, Move::Away(player)),
            5 => class.post(Some(player), Move::Join),
            nth => class.post(None, Move::Fault { group: 0, fault: faults[nth] }),
        }
        class.step(20);
    }
    class
}

fn repair_and_finish(class: &mut Class) {
    for fault in (1..=5).map(Fault::Restart).chain([Fault::Heal]) {
        class.post(None, Move::Fault { group: 0, fault });
    }
    class.finish(20);
}

#[test]
fn groups_recover_from_any_faults_and_absences() {
    for (game, seed) in Game::ALL.into_iter().flat_map(|game| seeds(0..60).map(move |n| (game, n)))
    {
        let mut class = disturbed(game, Rules::LATEST, seed);
        repair_and_finish(&mut class);
        class.assert_reached((game, seed));
    }
}

#[test]
fn a_group_that_the_presenter_has_blocked_waits_for_the_repair() {
    // Fixed seeds: few runs leave a leader with heartbeats to send but without a majority.
    let [mut stored, mut class] =
        [Rules::V5, Rules::LATEST].map(|rules| disturbed(Game::Membership, rules, 853));
    for _ in 0..50 {
        class.step(20);
    }
    assert_eq!((class.group().outcome(), class.tasks().len()), (None, 0));
    repair_and_finish(&mut class);
    class.assert_reached("after the repair");
    repair_and_finish(&mut stored);
    assert_eq!(stored.group().outcome(), Some(Outcome::Stuck), "a stored game ends as it did");
}

#[test]
fn games_with_uncorrected_replies_always_end_and_can_be_replayed() {
    for (game, seed) in Game::ALL.into_iter().flat_map(|game| seeds(0..30).map(move |n| (game, n)))
    {
        let mut class = Class::start(game, 4, seed, true);
        class.finish(40);
        assert!(class.group().outcome().is_some(), "{game:?} {seed}");
        assert_eq!(class.group().run().play(|_, _| {}).as_ref(), Ok(class.group().cluster()));
    }
}

/// Plays the split vote with voters who grant every request.
fn grant_every_vote(uncorrected: bool) -> Class {
    let mut class = Class::start(Game::SplitVote, 4, 1, uncorrected);
    let votes = |task: &Task| task.questions.first().is_some_and(|it| it.topic == Topic::GrantVote);
    let is_voter = |task: &Task| matches!(&task.input, Input::Message(it) if it.to.number() > 2);
    while let Some(task) = class.tasks().into_iter().find(|it| votes(it) && is_voter(it)) {
        assert_eq!(task.questions[0].choices[0], Choice::Reply(true));
        let answers = vec![0; task.questions.len()];
        class.post(Some(task.player), Move::Play { round: 0, task: task.id, answers });
    }
    class.finish(0);
    class
}

#[test]
fn a_second_vote_is_corrected_or_elects_two_leaders() {
    let corrected = grant_every_vote(false);
    corrected.assert_reached("corrected");
    assert!(!corrected.group().commands().iter().any(|it| matches!(it, Command::Deviate(..))));
    let missed = results::most_missed(
        results::decisions(&corrected.room, corrected.round()).map(Decision::graded),
    );
    assert!(
        missed
            .iter()
            .any(|(it, tally)| *it == Subject::Rule(Topic::GrantVote) && tally.wrong() == 2)
    );

    let uncorrected = grant_every_vote(true);
    assert_eq!(uncorrected.group().outcome(), Some(Outcome::Violated));
    let violated = uncorrected.group().cluster().violation().map(|it| it.property());
    assert_eq!(violated, Some(Property::ElectionSafety));
}

#[test]
fn a_wrong_reply_counts_as_one_mistake() {
    let mut class = Class::start(Game::SplitVote, 4, 1, false);
    let task =
        class.tasks().into_iter().find(|it| it.questions.len() > 1).expect("S3 is asked to vote");
    let wrong = |it: &Question| it.choices.iter().position(|choice| *choice != it.correct);
    let answers = task.questions.iter().filter_map(wrong).map(|nth| nth as u8).collect();
    class.post(Some(task.player), Move::Play { round: 0, task: task.id, answers });
    let graded = class.group().decisions().iter().map(|it| (it.question.topic, it.is_correct()));
    assert_eq!(graded.collect::<Vec<_>>(), [(Topic::GrantVote, false)]);
}

#[test]
fn invalid_and_repeated_moves_change_nothing() {
    let mut class = Class::start(Game::Replication, 3, 1, false);
    let task = class.tasks().remove(0);
    let (player, other) = (Some(task.player), Some(ParticipantId(task.player.0 % 3 + 1)));
    let play = |round, task, answers: &[u8]| Move::Play { round, task, answers: answers.to_vec() };
    let before = class.round().clone();
    class.post(other, play(0, task.id, &[1]));
    class.post(None, play(0, task.id, &[1]));
    for wrong in
        [play(1, task.id, &[1]), play(0, 99, &[1]), play(0, task.id, &[9]), play(0, task.id, &[])]
    {
        class.post(player, wrong);
    }
    for forbidden in [Move::Stop, Move::Pause(true), Move::Away(task.player)] {
        class.post(player, forbidden);
    }
    let players = vec![task.player];
    class.post(
        None,
        Move::Start { game: "chess".to_owned(), seed: 1, players, uncorrected: false, rules: None },
    );
    class.post(None, Move::Fault { group: 7, fault: Fault::Crash(1) });
    class.post(None, Move::Fault { group: 0, fault: Fault::Crash(9) });
    class.post(None, Game::Election.start(Rules::LATEST, 1, vec![], false));
    class.post(None, Move::Pause(true));
    class.post(player, play(0, task.id, &[1]));
    class.post(None, Move::Pause(false));
    assert_eq!(class.round(), &before);
    class.post(player, play(0, task.id, &[1]));
    class.post(player, play(0, task.id, &[1]));
    assert_eq!(class.group().decisions().len(), 1);
}

#[test]
fn a_latecomer_gets_a_free_server_and_a_new_page_computes_the_same_state() {
    let mut class = Class::start(Game::Election, 2, 1, false);
    let late = ParticipantId(3);
    class.post(Some(late), RoomAction::Join { name: String::new() });
    class.post(Some(late), Move::Join);
    assert_eq!(
        class.round().find_seat(late).map(|(_, seat)| seat.players.clone()),
        Some(vec![late])
    );
    class.finish(30);
    let mut fresh = RolePlay::default();
    fresh.catch_up(&class.room.journal);
    assert_eq!(fresh, class.play);
}

#[test]
fn the_ranking_uses_the_share_of_correct_answers() {
    let mut class = Class::start(Game::Election, 4, 1, false);
    let answers = [(1, 5, 17), (2, 2, 2), (3, 4, 4)];
    for (id, correct, answered) in answers {
        class.post(
            None,
            RoomAction::Score((0..answered).map(|n| (ParticipantId(id), n < correct)).collect()),
        );
    }
    let ranking = results::ranking(&class.room, &class.play);
    let ranks: Vec<_> = ranking.iter().map(|it| (it.player.0, it.rank)).collect();
    assert_eq!(ranks, [(2, 1), (3, 1), (1, 3)]);
    assert_eq!(ranking[2].tally, Tally { correct: 5, answered: 17 });
}

/// Scores each participant's answers, given as (correct, total), and returns the participants from
/// first to last, each with the minimum that they missed.
fn rank(answers: &[(u32, u32)]) -> Vec<(u32, Option<usize>)> {
    let mut class = Class::gather(answers.len() as u32, 1);
    for (id, &(correct, answered)) in (1..).zip(answers) {
        let points = (0..answered).map(|n| (ParticipantId(id), n < correct));
        class.post(None, RoomAction::Score(points.collect()));
    }
    let ranking = results::ranking(&class.room, &class.play);
    assert!(ranking.iter().map(|it| it.rank).eq(1..=answers.len()));
    ranking.iter().map(|it| (it.player.0, it.missed_minimum)).collect()
}

#[test]
fn a_few_lucky_answers_do_not_win_the_ranking() {
    assert_eq!(
        rank(&[(1, 1), (53, 54), (10, 10), (9, 60)]),
        [(3, None), (2, None), (4, None), (1, Some(10))]
    );
    assert_eq!(rank(&[(1, 1), (2, 3), (1, 3)]), [(2, None), (3, None), (1, Some(2))]);
    assert_eq!(rank(&[(0, 1), (1, 1)]), [(2, None), (1, None)]);
}
