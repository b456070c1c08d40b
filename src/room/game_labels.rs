//! The localized text of the role-play games, their questions and their answers.

use cluster::{Command, Deviation};
use diagnosis::BrokenAssumptions;
use raft::{Configuration, ServerId};
use role_play::results::Tally;
use role_play::{Choice, Game, Group, Outcome, Round, Seat, Topic};
use room::Client;
use text::{Key, key};

use super::labels::{name_with_presence, waiting_for};
use crate::seat::entry_text;
use crate::ui::shared::Shared;

fn name_and_goal(game: Game) -> (Key, Key) {
    match game {
        Game::Replication => (key!("game-replication"), key!("game-goal-replication")),
        Game::Election => (key!("game-election"), key!("game-goal-election")),
        Game::SplitVote => (key!("game-split-vote"), key!("game-goal-split-vote")),
        Game::Rollback => (key!("game-rollback"), key!("game-goal-rollback")),
        Game::Membership => (key!("game-membership"), key!("game-goal-membership")),
    }
}

/// Returns a game's number and name.
pub(super) fn title(shared: &Shared, game: Game) -> String {
    let name = shared.texts.get(name_and_goal(game).0);
    shared
        .texts
        .with(key!("game-title"), &[("number", game.number().into()), ("name", name.into())])
}

pub(super) fn goal(shared: &Shared, game: Game) -> String {
    shared.texts.get(name_and_goal(game).1)
}

/// Returns the message keys for the question about a topic, and for the Raft rule that answers it.
pub(super) fn question_and_rule(topic: Topic) -> (Key, Key) {
    match topic {
        Topic::GrantVote => (key!("game-ask-grant-vote"), key!("game-rule-grant-vote")),
        Topic::RecordVote => (key!("game-ask-record-vote"), key!("game-rule-record-vote")),
        Topic::StartElection => (key!("game-ask-start-election"), key!("game-rule-start-election")),
        Topic::CountVotes => (key!("game-ask-count-votes"), key!("game-rule-count-votes")),
        Topic::StepDown => (key!("game-ask-step-down"), key!("game-rule-step-down")),
        Topic::AppendCommand => (key!("game-ask-append-command"), key!("game-rule-append-command")),
        Topic::AcceptEntries => (key!("game-ask-accept-entries"), key!("game-rule-accept-entries")),
        Topic::StoreEntries => (key!("game-ask-store-entries"), key!("game-rule-store-entries")),
        Topic::FollowCommit => (key!("game-ask-follow-commit"), key!("game-rule-follow-commit")),
        Topic::AdvanceCommit => (key!("game-ask-advance-commit"), key!("game-rule-advance-commit")),
        Topic::BackUp => (key!("game-ask-back-up"), key!("game-rule-back-up")),
        Topic::UseConfiguration => {
            (key!("game-ask-use-configuration"), key!("game-rule-use-configuration"))
        }
    }
}

/// Returns the message key for a topic's title, which makes sense without a question's state.
pub(super) fn topic_title(topic: Topic) -> Key {
    match topic {
        Topic::GrantVote => key!("game-topic-grant-vote"),
        Topic::RecordVote => key!("game-topic-record-vote"),
        Topic::StartElection => key!("game-topic-start-election"),
        Topic::CountVotes => key!("game-topic-count-votes"),
        Topic::StepDown => key!("game-topic-step-down"),
        Topic::AppendCommand => key!("game-topic-append-command"),
        Topic::AcceptEntries => key!("game-topic-accept-entries"),
        Topic::StoreEntries => key!("game-topic-store-entries"),
        Topic::FollowCommit => key!("game-topic-follow-commit"),
        Topic::AdvanceCommit => key!("game-topic-advance-commit"),
        Topic::BackUp => key!("game-topic-back-up"),
        Topic::UseConfiguration => key!("game-topic-use-configuration"),
    }
}

/// Describes an answer to a question about this topic.
pub(super) fn choice_text(shared: &Shared, topic: Topic, choice: &Choice) -> String {
    let texts = &shared.texts;
    match choice {
        Choice::Reply(is_yes) => {
            let kind = if topic == Topic::GrantVote { "RequestVote" } else { "AppendEntries" };
            let reply = if *is_yes { key!("seat-yes") } else { key!("seat-no") };
            texts.with(reply, &[("kind", kind.into())])
        }
        Choice::TermAndVote(term, None) => {
            texts.with(key!("game-term-no-vote"), &[("term", (*term).into())])
        }
        Choice::TermAndVote(term, Some(server)) => {
            let args = [("term", (*term).into()), ("server", (*server).into())];
            texts.with(key!("game-term-and-vote"), &args)
        }
        Choice::Role(role) => texts.get(explain::role_key(*role)),
        Choice::Log(log) if log.last_index() == 0 => texts.get(key!("seat-log-empty")),
        Choice::Log(log) => log.entries().map(entry_text).collect::<Vec<_>>().join(" "),
        Choice::Index(index) => index.to_string(),
        Choice::Members(configuration) => members(shared, *configuration),
    }
}

/// Describes a configuration in the membership game. The game grows the cluster to its full size,
/// so a configuration with fewer servers than that is the old one.
pub(super) fn members(shared: &Shared, configuration: Configuration) -> String {
    let old = configuration.old();
    match configuration.new_members() {
        Some(new) => format!("C-old,new: ({old}) + ({new})"),
        None if old.is_empty() => shared.texts.get(key!("game-no-members")),
        None if old.len() < Game::Membership.servers() => format!("C-old: {old}"),
        None => format!("C-new: {old}"),
    }
}

/// Returns whether a seat's player has to act, rather than wait for a timer or for others.
pub(super) fn is_awaited(seat: &Seat) -> bool {
    seat.task.as_ref().is_some_and(|task| task.delay_ms == 0)
}

/// Describes how a group's game ended, or what the group is waiting for.
pub(super) fn group_status(
    shared: &Shared,
    client: &Client,
    round: &Round,
    group: &Group,
) -> String {
    let name = |seat: &Seat| {
        let player = name_with_presence(shared, client, seat.task.as_ref()?.player);
        Some(format!("{player} ({})", seat.server))
    };
    let names: Vec<String> =
        group.seats().iter().filter(|it| is_awaited(it)).filter_map(name).collect();
    shared.texts.get(match group.outcome() {
        Some(Outcome::Reached) => key!("game-reached"),
        Some(Outcome::Violated) => key!("game-violated"),
        Some(Outcome::Stuck) => key!("game-stuck"),
        None if round.is_stopped => key!("game-stopped"),
        None if round.is_paused => key!("game-paused"),
        None if names.len() == 1 && group.seats().iter().any(|seat| seat.has_timed_out) => {
            return shared.texts.with(key!("game-timed-out"), &[("name", names.concat().into())]);
        }
        None if !names.is_empty() => return waiting_for(shared, &names),
        None if group.tasks().next().is_some() => key!("game-timers"),
        None => key!("game-blocked"),
    })
}

/// Returns the value of the `data-outcome` attribute.
pub(super) fn outcome_name(group: &Group) -> Option<&'static str> {
    group.outcome().map(|outcome| match outcome {
        Outcome::Reached => "reached",
        Outcome::Violated => "violated",
        Outcome::Stuck => "stuck",
    })
}

pub(super) fn tally_text(shared: &Shared, tally: Tally) -> String {
    let args = [("right", tally.correct.into()), ("answered", tally.answered.into())];
    shared.texts.with(key!("room-tally"), &args)
}

/// Describes how many groups have reached the goal.
pub(super) fn groups_done(shared: &Shared, round: &Round) -> String {
    let done = round.groups.iter().filter(|it| it.outcome() == Some(Outcome::Reached)).count();
    let counts = [("done", done.into()), ("groups", round.groups.len().into())];
    shared.texts.with(key!("game-groups-done"), &counts)
}

/// Describes the violation that ended a group's game, and names the servers that wrongly said yes.
pub(super) fn group_violation(shared: &Shared, group: &Group) -> Option<String> {
    let violation = explain::violation(&shared.texts, group.cluster().violation()?);
    let said_yes =
        |id: &ServerId| group.commands().contains(&Command::Deviate(*id, Deviation::Yes));
    let overridden = group.cluster().deviators().iter().filter(said_yes).collect();
    let broken = BrokenAssumptions { overridden, ..BrokenAssumptions::default() };
    let reason = explain::broken_assumptions(&shared.texts, &broken).unwrap_or_default();
    Some(format!("{violation} {reason}"))
}
