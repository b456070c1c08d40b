//! Tests that the games make their players apply the rules. Run with `--nocapture` to see the
//! figures.

use raft::{Message, RoleKind, ServerId};
use role_play::results::Tally;
use role_play::{Choice, Fault, Game, Group, Input, Move, Rules, Task, Topic};
use test_support::cases::seeds;

use crate::class::Class;

const SEEDS: u32 = 80;

/// Plays a game with one player per server, and returns each group. `play` performs a task.
fn full_groups(
    game: Game,
    rules: Rules,
    seeds: impl Iterator<Item = u32>,
    mut play: impl FnMut(&mut Class, &Task),
) -> Vec<Group> {
    let group = |seed| {
        let mut class = Class::gather(game.servers() as u32, seed);
        class.begin(game, rules, seed, false);
        while let tasks @ [_, ..] = &class.tasks()[..] {
            let nth = class.random_below(tasks.len());
            play(&mut class, &tasks[nth]);
        }
        class.assert_reached((game, seed));
        class.group().clone()
    };
    seeds.map(group).collect()
}

fn answer_correctly(class: &mut Class, task: &Task) {
    class.perform(task, 0);
}

/// Grants or accepts every request, and guesses the other answers.
fn accept_blindly(class: &mut Class, task: &Task) {
    let answers = task.questions.iter().map(|question| {
        let yes = question.choices.iter().position(|it| *it == Choice::Reply(true));
        yes.unwrap_or_else(|| class.random_below(question.choices.len())) as u8
    });
    let answers = answers.collect();
    class.post(Some(task.player), Move::Play { round: 0, task: task.id, answers });
}

/// Returns the percentage of yes/no questions, and of all questions, that a class gets right over
/// the five games if it always accepts.
fn blind_scores(rules: Rules) -> [usize; 2] {
    // Fixed seeds: the shares are those of typical runs.
    let groups = Game::ALL.map(|game| full_groups(game, rules, 0..SEEDS, accept_blindly));
    let decisions = || groups.iter().flatten().flat_map(Group::decisions);
    let replies = decisions().filter(|it| matches!(it.given, Choice::Reply(_)));
    let tallies = [Tally::of(replies), Tally::of(decisions())];
    println!("{rules:?}: yes/no and all questions: {tallies:?}");
    tallies.map(Tally::percent)
}

#[test]
fn always_accepting_is_hardly_better_than_guessing() {
    let [[old_replies, _], [replies, all]] = [Rules::V1, Rules::LATEST].map(blind_scores);
    assert!(old_replies > 80, "the measurement detects the flaw in the first rules");
    assert!((40..=60).contains(&replies) && all < 50, "{replies}% and {all}%");
}

#[test]
fn game_4_asks_about_both_log_checks_in_any_order_of_play() {
    let mut rejections = Vec::new();
    let groups = full_groups(Game::Rollback, Rules::LATEST, seeds(0..SEEDS), |class, task| {
        if let Input::Message(envelope) = &task.input
            && task.questions.first().is_some_and(|it| it.correct == Choice::Reply(false))
            && let Some(node) = class.group().cluster().node(envelope.to)
            && envelope.message.term() >= node.persistent().current_term
        {
            let state = node.persistent();
            rejections.push(match &envelope.message {
                Message::AppendEntries(it) if it.prev.index > state.log.last_index() => "missing",
                Message::AppendEntries(_) => "conflict",
                // A new term clears the vote, so only the log can be the reason.
                it if it.term() > state.current_term => "outdated",
                _ => "voted",
            });
        }
        answer_correctly(class, task);
        if class.group().outcome().is_some() {
            let count = |reason| rejections.iter().filter(|it| **it == reason).count();
            assert_eq!((count("missing"), count("conflict")), (2, 2));
            assert!(count("outdated") > 0);
            rejections.clear();
        }
    });
    for group in groups {
        assert!(group.decisions().iter().any(|it| it.question.topic == Topic::BackUp));
    }
}

/// Plays game 4 with players in random order, except that the timer of S3 wins every race. Returns
/// the number of elections that S3 starts, counting no further than 5.
fn hopeless_elections(rules: Rules, players: u32, seed: u32) -> usize {
    let mut class = Class::gather(players, seed);
    class.begin(Game::Rollback, rules, seed, false);
    let mut count = 0;
    while count < 5
        && let tasks @ [_, ..] = &class.tasks()[..]
    {
        let is_hopeless =
            |task: &&Task| task.input == Input::Timeout && server_of(&class, task) == 3;
        let hopeless = tasks.iter().find(is_hopeless);
        count += usize::from(hopeless.is_some());
        let task = hopeless.unwrap_or(&tasks[class.random_below(tasks.len())]);
        class.post(Some(task.player), Move::Expire { round: 0, task: task.id });
        class.perform(task, 30);
    }
    assert_eq!(class.group().outcome().is_some(), count < 5);
    count
}

#[test]
fn the_hopeless_election_of_game_4_repeats_at_most_once() {
    for seed in seeds(0..SEEDS) {
        let counts =
            [Rules::V4, Rules::LATEST].map(|rules| hopeless_elections(rules, 3 + seed % 2, seed));
        assert_eq!(counts, [5, 1], "seed {seed}");
    }
}

#[test]
fn the_leader_of_game_1_decides_each_commit() {
    for group in full_groups(Game::Replication, Rules::LATEST, seeds(0..SEEDS), answer_correctly) {
        let commits =
            group.decisions().iter().filter(|it| it.question.topic == Topic::AdvanceCommit);
        let answers: Vec<&Choice> = commits.map(|it| &it.given).collect();
        assert!((1..=4).all(|index| answers.contains(&&Choice::Index(index))), "{answers:?}");
    }
}

/// Performs the first task that satisfies a condition until there is none, and returns those tasks.
fn perform_while(class: &mut Class, is_wanted: impl Fn(&Class, &Task) -> bool) -> Vec<Task> {
    let mut performed = Vec::new();
    while let Some(task) = class.tasks().into_iter().find(|task| is_wanted(class, task)) {
        class.perform(&task, 0);
        performed.push(task);
    }
    performed
}

fn server_of(class: &Class, task: &Task) -> usize {
    class.group().seat_of(task.player).map_or(0, |seat| seat.server.number())
}

#[test]
fn a_candidate_with_only_one_of_two_majorities_is_asked_about_every_reply() {
    let mut class = Class::start(Game::Membership, 5, 1, false);
    let is_joint = |class: &Class, number: usize| {
        class
            .group()
            .cluster()
            .nodes()
            .get(number - 1)
            .is_some_and(|it| it.configuration().is_joint())
    };
    // Everyone stores C-old,new, and S1 crashes before it can commit that entry.
    perform_while(&mut class, |class, task| server_of(class, task) > 1 || !is_joint(class, 1));
    assert!((1..=5).all(|number| is_joint(&class, number)));
    class.post(None, Move::Fault { group: 0, fault: Fault::Crash(1) });
    let timeout = class.tasks().into_iter().find(|task| server_of(&class, task) == 3);
    class.perform(&timeout.expect("the timer of S3 is running"), 0);
    let mut answers = |voters: &[usize]| -> Vec<Choice> {
        let is_vote = |task: &Task| matches!(&task.input, Input::Message(it) if it.message.kind().name().starts_with("RequestVote"));
        let tasks = perform_while(&mut class, |class, task| {
            is_vote(task) && voters.contains(&server_of(class, task))
        });
        let questions = tasks.into_iter().flat_map(|task| task.questions);
        questions.filter(|it| it.topic == Topic::CountVotes).map(|it| it.correct).collect()
    };
    assert_eq!(answers(&[3, 4, 5]), vec![Choice::Role(RoleKind::Candidate); 2]);
    assert_eq!(answers(&[2, 3]), [Choice::Role(RoleKind::Leader)]);
}

#[test]
fn the_leader_is_asked_about_every_reply_until_it_has_both_majorities() {
    let mut asked = 0;
    full_groups(Game::Membership, Rules::LATEST, seeds(0..SEEDS), |class, task| {
        let is_joint = class.group().cluster().nodes()[0].configuration().is_joint();
        if is_joint && server_of(class, task) == 1 && matches!(task.input, Input::Message(_)) {
            assert_eq!(task.questions.first().map(|it| it.topic), Some(Topic::AdvanceCommit));
            asked += 1;
        }
        answer_correctly(class, task);
    });
    assert!(asked >= 2 * SEEDS);
}

#[test]
fn an_extra_player_shares_the_seat_with_the_most_questions() {
    // In the election game, all seats are alike until their timers are drawn.
    for game in Game::ALL.into_iter().filter(|game| *game != Game::Election) {
        let mut turns = vec![0; game.servers()];
        // Fixed seeds: the counts are those of typical runs.
        full_groups(game, Rules::LATEST, 0..SEEDS, |class, task| {
            turns[server_of(class, task) - 1] += usize::from(!task.questions.is_empty());
            answer_correctly(class, task);
        });
        println!("{game:?}: turns with questions per server in {SEEDS} games: {turns:?}");
        let class = Class::start(game, game.servers() as u32 + 1, 1, false);
        let shared = class.group().seats().iter().find(|seat| seat.players.len() == 2);
        let shared = shared.map(|seat| seat.server).map(ServerId::slot).expect("a seat is shared");
        // The leader after a split vote is random, so allow for some noise.
        assert!(turns.iter().all(|other| 4 * other <= 5 * turns[shared]), "{game:?} {turns:?}");
    }
}

#[test]
fn the_correct_choice_is_equally_likely_in_every_position() {
    let mut positions = [0; 3];
    for game in [Game::Election, Game::SplitVote, Game::Replication] {
        // Fixed seeds: the shares are those of typical runs.
        full_groups(game, Rules::LATEST, 0..SEEDS, |class, task| {
            for question in &task.questions {
                let is_correct = |nth: &u8| question.choices[usize::from(*nth)] == question.correct;
                if [Topic::StartElection, Topic::AppendCommand].contains(&question.topic) {
                    // Vary the task ID to get a sample that is large enough to detect a bias.
                    let mut later = task.clone();
                    for id in task.id..task.id + 100 {
                        later.id = id;
                        let order = later.display_order(question);
                        positions[order.iter().position(is_correct).expect("it is shown")] += 1;
                    }
                }
                let mut order = task.display_order(question);
                order.sort_unstable();
                assert!(order.into_iter().eq(0..question.choices.len() as u8));
            }
            answer_correctly(class, task);
        });
    }
    let total: usize = positions.iter().sum();
    assert!(positions.iter().all(|count| 4 * count > total), "{positions:?}");
}

/// The estimate allows 12 seconds for each turn that depends on an earlier one, and two minutes for
/// the discussion.
#[test]
fn the_estimated_duration_matches_the_number_of_successive_turns() {
    let measured = Game::ALL.map(|game| {
        let mut turns = 0_u64;
        // Fixed seeds: the times are those of a typical run.
        for seed in 0..SEEDS {
            let mut class = Class::start(game, game.servers() as u32, seed, false);
            while let mut tasks = class.tasks()
                && !tasks.is_empty()
            {
                // Election timers run only when nothing else happens, and the shortest expires.
                let shortest = tasks.iter().map(|task| task.delay_ms).min();
                tasks.retain(|task| Some(task.delay_ms) == shortest);
                tasks.iter().for_each(|task| answer_correctly(&mut class, task));
                turns += 1;
            }
        }
        println!("{game:?}: {} turns", turns / u64::from(SEEDS));
        (turns * 12).div_ceil(60 * u64::from(SEEDS)) + 2
    });
    assert_eq!(Game::ALL.map(Game::minutes), measured);
}

#[test]
fn seven_players_play_every_joining_server_and_both_leaders_in_game_5() {
    let mut class = Class::start(Game::Membership, 7, 1, false);
    for group in &class.round().groups {
        assert!([0, 3, 4].iter().all(|slot| group.seats()[*slot].players.len() == 1));
    }
    class.finish(20);
    class.assert_reached("seven players");
}
