//! Tests groups that lose a player or gain one while the presenter is not connected.

use role_play::{Game, Move, Task};
use room::ParticipantId;

use crate::class::Class;

/// Plays until every remaining task belongs to the absent player, and returns that task.
fn play_without(class: &mut Class, absent: ParticipantId) -> Option<Task> {
    let is_playable = |task: &Task| task.player != absent;
    // Without the only up-to-date server, the others can hold elections forever.
    for _ in 0..500 {
        let Some(task) = class.tasks().into_iter().find(is_playable) else { break };
        class.perform(&task, 0);
    }
    class.tasks().into_iter().find(|task| task.player == absent)
}

fn neighbor(class: &Class, player: ParticipantId) -> ParticipantId {
    let (group, _) = class.round().find_seat(player).expect("the player has a seat");
    let mut players = class.round().groups[group].seats().iter().flat_map(|seat| &seat.players);
    *players.find(|other| **other != player).expect("the player is not alone")
}

#[test]
fn a_group_finishes_without_any_one_of_its_players() {
    for game in Game::ALL {
        let count = game.servers() as u32 + 1;
        for absent in (1..=count).map(ParticipantId) {
            let mut class = Class::start(game, count, absent.0, false);
            if let Some(task) = play_without(&mut class, absent) {
                class.post(Some(neighbor(&class, absent)), Move::Skip { round: 0, task: task.id });
            }
            assert_eq!(play_without(&mut class, absent), None);
            class.assert_reached((game, absent));
        }
    }
}

#[test]
fn only_a_current_task_of_another_player_in_the_group_can_be_skipped() {
    let mut class = Class::start(Game::Replication, 6, 1, false);
    let [task, elsewhere]: [Task; 2] = class.tasks().try_into().expect("both leaders have a task");
    let (other, spectator) = (neighbor(&class, task.player), class.admit());
    let skip = |round, task| Move::Skip { round, task };
    let before = class.round().clone();
    class.post(Some(task.player), skip(0, task.id));
    class.post(Some(spectator), skip(0, task.id));
    class.post(Some(elsewhere.player), skip(0, task.id));
    class.post(Some(other), skip(1, task.id));
    class.post(None, Move::Pause(true));
    class.post(Some(other), skip(0, task.id));
    class.post(None, Move::Pause(false));
    assert_eq!(class.round(), &before);

    class.perform(&task, 0);
    let answered = class.round().clone();
    class.post(Some(other), skip(0, task.id));
    assert_eq!(class.round(), &answered, "the player answered first");
}

#[test]
fn a_latecomer_gets_an_abandoned_seat_before_a_free_one_and_its_player_can_return() {
    let mut class = Class::start(Game::Replication, 5, 1, false);
    let task = class.tasks().remove(0);
    let seat = |class: &Class, id| class.round().find_seat(id).map(|(nth, it)| (nth, it.server));
    assert_eq!(class.round().latecomer_seat().map(|(nth, _)| nth), Some(1), "group 2 has space");
    class.post(Some(neighbor(&class, task.player)), Move::Skip { round: 0, task: task.id });
    assert_eq!(class.round().latecomer_seat(), seat(&class, task.player));
    let late = class.admit();
    class.post(Some(late), Move::Join);
    assert_eq!(seat(&class, late), seat(&class, task.player));
    class.post(Some(task.player), Move::Join);
    class.finish(0);
    for player in [late, task.player] {
        assert!(class.group().decisions().iter().any(|it| it.player == player));
    }
}

#[test]
fn a_latecomer_takes_the_turn_that_has_held_up_a_group_the_longest() {
    let mut class = Class::start(Game::Replication, 9, 1, false);
    let [first, absent, third]: [Task; 3] =
        class.tasks().try_into().expect("each leader has a task");
    class.perform(&first, 0);
    class.perform(&third, 0);
    let late = class.admit();
    class.post(Some(late), Move::Join);
    let task = class.round().groups[1].seats()[0].task.as_ref().expect("the task remains");
    assert_eq!((task.player, &task.input), (late, &absent.input));
}
