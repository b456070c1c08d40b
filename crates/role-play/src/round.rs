//! The rounds of role-play in a room. They are computed from the room's journal, the replicated
//! list of the moves.

use std::rc::Rc;

use raft::ServerId;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use room::limits::{MAX_PARTICIPANTS, MAX_ROUNDS};
use room::{Journal, ParticipantId};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde::de::value::StrDeserializer;

use crate::game::{Game, first_server};
use crate::group::{Group, Seat};
use crate::rules::Rules;
use room::Move;

/// The maximum number of groups that play at a time. In a larger class, several players share each
/// server.
pub const MAX_GROUPS: usize = 20;

/// The maximum number of groups in a round, including those that have finished.
const MAX_GROUPS_PER_ROUND: usize = 2 * MAX_GROUPS;

/// All the games played in a room. Cloning it is cheap.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RolePlay {
    rounds: Vec<Rc<Round>>,
    /// The number of moves applied so far.
    applied: usize,
}

/// One game, played by all groups.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Round {
    /// The round's position among the room's rounds, starting at 0.
    pub index: usize,
    /// The game.
    pub game: Game,
    /// The groups, which play independently.
    pub groups: Vec<Rc<Group>>,
    /// Whether the presenter has paused the round.
    pub is_paused: bool,
    /// Whether the presenter has ended the round.
    pub is_stopped: bool,
    rules: Rules,
    /// Whether wrong replies take effect.
    uncorrected: bool,
    /// The source of the seeds for new groups.
    random: Pcg32,
    /// The indexes of the groups, starting with the one that has gone longest without a move.
    idlest_first: Vec<usize>,
}

impl Game {
    /// Returns the move that starts a round of this game.
    #[must_use]
    pub fn start(
        self,
        rules: Rules,
        seed: u32,
        players: Vec<ParticipantId>,
        uncorrected: bool,
    ) -> Move {
        Move::Start {
            game: name_of(self).unwrap_or_default(),
            seed,
            players,
            uncorrected,
            rules: name_of(rules),
        }
    }
}

/// Returns the name under which a room stores a game or a version of the rules.
fn name_of(value: impl Serialize) -> Option<String> {
    serde_json::from_str(&serde_json::to_string(&value).ok()?).ok()
}

fn named<T: DeserializeOwned>(name: &str) -> Option<T> {
    T::deserialize(StrDeserializer::<serde_json::Error>::new(name)).ok()
}

impl RolePlay {
    /// Applies the journal's new moves.
    pub fn catch_up(&mut self, journal: &Journal) {
        for (by, next) in journal.moves.iter().skip(self.applied) {
            self.apply(*by, next.clone());
            self.applied += 1;
        }
    }

    /// Applies a move. `by` is the participant who made it, or `None` for the presenter.
    pub fn apply(&mut self, by: Option<ParticipantId>, next: Move) {
        if let (None, Move::Start { game, seed, players, uncorrected, rules }) = (by, &next) {
            if self.can_start()
                && (1..=MAX_PARTICIPANTS).contains(&players.len())
                && let Some(game) = named(game)
                && let Some(rules) = rules.as_deref().map_or(Some(Rules::V1), named)
            {
                let round =
                    Round::new(self.rounds.len(), game, rules, *seed, players, *uncorrected);
                self.rounds.push(Rc::new(round));
            }
        } else if let Some(round) = self.rounds.last_mut()
            && (!round.is_stopped || next == Move::Resume)
        {
            Rc::make_mut(round).apply(by, next);
        }
    }

    /// Returns whether another round can start without exceeding the maximum number of rounds in a
    /// room.
    #[must_use]
    pub fn can_start(&self) -> bool {
        self.rounds.len() < MAX_ROUNDS
    }

    /// Returns all rounds, oldest first.
    #[must_use]
    pub fn rounds(&self) -> &[Rc<Round>] {
        &self.rounds
    }

    /// Returns the latest round, unless the presenter has ended it.
    #[must_use]
    pub fn current(&self) -> Option<&Rc<Round>> {
        self.rounds.last().filter(|round| !round.is_stopped)
    }

    /// Returns the latest round if the presenter ended it while groups were still playing.
    #[must_use]
    pub fn resumable(&self) -> Option<&Rc<Round>> {
        self.rounds.last().filter(|round| round.is_stopped && round.unfinished().next().is_some())
    }
}

impl Round {
    /// Assigns the players to groups at random. Each player normally gets their own server. If
    /// exactly one player is left over, they share a server instead of forming a group alone.
    fn new(
        index: usize,
        game: Game,
        rules: Rules,
        seed: u32,
        players: &[ParticipantId],
        uncorrected: bool,
    ) -> Self {
        let mut random = Pcg32::new(seed.into(), 0);
        let mut players = players.to_vec();
        players.sort_unstable();
        players.dedup();
        players.sort_by_cached_key(|_| random.next_u32());
        let count = (players.len() - 1).div_ceil(game.servers()).clamp(1, MAX_GROUPS);
        let group = |nth: usize| {
            let players: Vec<_> = players.iter().copied().skip(nth).step_by(count).collect();
            Rc::new(Group::new(game, rules, random.next_u32().into(), &players, uncorrected))
        };
        let groups = (0..count).map(group).collect();
        let idlest_first = (0..count).collect();
        Self {
            index,
            game,
            groups,
            is_paused: false,
            is_stopped: false,
            rules,
            uncorrected,
            random,
            idlest_first,
        }
    }

    /// Returns the index of a player's group and the player's seat in that group.
    #[must_use]
    pub fn find_seat(&self, player: ParticipantId) -> Option<(usize, &Seat)> {
        self.groups.iter().enumerate().find_map(|(nth, group)| Some((nth, group.seat_of(player)?)))
    }

    /// Iterates over the indexes of the groups that are still playing.
    pub fn unfinished(&self) -> impl Iterator<Item = usize> {
        (0..self.groups.len()).filter(|nth| self.groups[*nth].outcome().is_none())
    }

    /// Returns whether a phone must send [`Move::Expire`] before it asks about an election timeout.
    #[must_use]
    pub fn reports_timeouts(&self) -> bool {
        self.rules >= Rules::V4
    }

    /// Returns whether a participant has no server, or one in a group that has finished without
    /// asking them anything.
    #[must_use]
    pub fn needs_seat(&self, player: ParticipantId) -> bool {
        self.find_seat(player).is_none_or(|(nth, _)| {
            let group = &self.groups[nth];
            self.rules >= Rules::V4 && group.outcome().is_some() && group.answer_count(player) == 0
        })
    }

    /// Returns the group and the server that a latecomer would get, if there is any. In order of
    /// preference, the seat is:
    ///
    /// 1. one whose only player is absent;
    /// 2. one that has no player;
    /// 3. the first one in a new group, unless the latecomer is the only player who is left over;
    /// 4. the busiest one in the smallest group.
    #[must_use]
    pub fn latecomer_seat(&self) -> Option<(usize, ServerId)> {
        let seats = |nth: usize| self.groups[nth].seats().iter();
        let size = |nth: &usize| -> usize { seats(*nth).map(|seat| seat.players.len()).sum() };
        let next_seat = |nth: usize| (nth, self.groups[nth].next_seat());
        let in_smallest = self.unfinished().min_by_key(size).map(next_seat);
        let is_vacant = |seat: &&Seat| {
            seat.is_abandoned() && (self.rules < Rules::V4 || seat.players.len() == 1)
        };
        let abandoned =
            self.unfinished().find_map(|nth| Some((nth, seats(nth).find(is_vacant)?.server)));
        let has_space = |nth: &usize| seats(*nth).any(|it| it.players.is_empty());
        let free = self.unfinished().filter(has_space).min_by_key(size).map(next_seat);
        let third_choice = match self.rules {
            Rules::V1 => return in_smallest,
            Rules::V2 | Rules::V3 => self.longest_awaited_seat(),
            Rules::V4 | Rules::V5 | Rules::V6 => {
                let is_shared = self.unfinished().any(|nth| size(&nth) > self.game.servers());
                let fits = self.unfinished().count() < MAX_GROUPS
                    && self.groups.len() < MAX_GROUPS_PER_ROUND;
                (fits && (is_shared || in_smallest.is_none()))
                    .then(|| (self.groups.len(), first_server()))
            }
        };
        abandoned.or(free).or(third_choice).or(in_smallest)
    }

    /// Returns the seat whose only player has held up their group the longest.
    fn longest_awaited_seat(&self) -> Option<(usize, ServerId)> {
        self.idlest_first.iter().find_map(|&nth| {
            let seat = self.groups[nth].bottleneck().filter(|seat| seat.players.len() == 1)?;
            Some((nth, seat.server))
        })
    }

    fn seat_latecomer(&mut self, player: ParticipantId) -> Option<()> {
        let (nth, server) = self.latecomer_seat()?;
        if let Some(finished) = self.group_of(player) {
            finished.unseat(player);
        }
        if let Some(group) = self.group_mut(nth) {
            group.join(player, server);
        } else {
            let seed = self.random.next_u32().into();
            self.groups.push(Rc::new(Group::new(
                self.game,
                self.rules,
                seed,
                &[player],
                self.uncorrected,
            )));
        }
        Some(())
    }

    fn group_mut(&mut self, nth: usize) -> Option<&mut Group> {
        self.groups.get_mut(nth).map(Rc::make_mut)
    }

    fn group_of(&mut self, player: ParticipantId) -> Option<&mut Group> {
        self.group_mut(self.find_seat(player)?.0)
    }

    /// Applies a move. Returns `None` if it is invalid or out of date.
    fn apply(&mut self, by: Option<ParticipantId>, next: Move) -> Option<()> {
        match (by, next) {
            (None, Move::Pause(is_paused)) => self.is_paused = is_paused,
            (None, Move::Stop) => self.is_stopped = true,
            (None, Move::Resume) => self.is_stopped = false,
            (None, Move::Fault { group, fault }) => self.group_mut(group)?.inject(fault),
            (None, Move::Away(player)) => self.group_of(player)?.set_away(player, true),
            (Some(player), Move::Join) if self.needs_seat(player) => self.seat_latecomer(player)?,
            (Some(player), Move::Join) => self.group_of(player)?.set_away(player, false),
            (Some(player), Move::Expire { round, task })
                if round == self.index && !self.is_paused && self.reports_timeouts() =>
            {
                self.group_of(player)?.expire(player, task)?;
            }
            (Some(player), Move::Play { round, task, answers })
                if round == self.index && !self.is_paused =>
            {
                let (nth, _) = self.find_seat(player)?;
                self.group_mut(nth)?.play(player, task, &answers)?;
                self.idlest_first.retain(|other| *other != nth);
                self.idlest_first.push(nth);
            }
            (Some(player), Move::Skip { round, task })
                if round == self.index && !self.is_paused =>
            {
                self.group_of(player)?.skip(player, task)?;
            }
            _ => return None,
        }
        Some(())
    }
}
