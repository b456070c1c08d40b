//! A simulated class that plays the games.

use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use role_play::{Game, Group, Move, Outcome, RolePlay, Round, Rules, Task};
use room::{ParticipantId, Room, RoomAction, RoomEntry};

/// A simulated class in a room. Its moves pass through the room's journal, as they do in
/// production.
pub struct Class {
    pub room: Room,
    pub play: RolePlay,
    random: Pcg32,
}

impl Class {
    /// Fills a room without starting a game.
    pub fn gather(player_count: u32, seed: u32) -> Self {
        let random = Pcg32::new(seed.into(), 1);
        let (room, play) = Default::default();
        let mut class = Self { room, play, random };
        for _ in 0..player_count {
            class.admit();
        }
        class
    }

    pub fn admit(&mut self) -> ParticipantId {
        let id = ParticipantId(self.room.joined_count + 1);
        self.post(Some(id), RoomAction::Join { name: String::new() });
        id
    }

    pub fn start(game: Game, player_count: u32, seed: u32, uncorrected: bool) -> Self {
        let mut class = Self::gather(player_count, seed);
        class.begin(game, Rules::LATEST, seed, uncorrected);
        class
    }

    /// Starts a game with everyone in the room.
    pub fn begin(&mut self, game: Game, rules: Rules, seed: u32, uncorrected: bool) {
        let players = self.room.participants.keys().copied().collect();
        self.post(None, game.start(rules, seed, players, uncorrected));
    }

    pub fn post(&mut self, by: Option<ParticipantId>, action: impl Into<RoomAction>) {
        let entry = RoomEntry {
            number: self.room.number + 1,
            at_ms: 0,
            by,
            action: action.into(),
            names: Vec::new(),
        };
        // The games must ignore a move that the host of an earlier release has accepted.
        let is_move = matches!(entry.action, RoomAction::Move(_));
        assert!(is_move || self.room.check(by, &entry.action).is_ok());
        self.room.apply(&entry);
        self.play.catch_up(&self.room.journal);
    }

    pub fn round(&self) -> &Round {
        self.play.rounds().last().expect("a game has started")
    }

    pub fn group(&self) -> &Group {
        &self.round().groups[0]
    }

    pub fn tasks(&self) -> Vec<Task> {
        let seats = self.round().groups.iter().flat_map(|group| group.seats());
        seats.filter_map(|seat| seat.task.as_deref().cloned()).collect()
    }

    pub fn random_below(&mut self, limit: usize) -> usize {
        self.random.next_u32() as usize % limit
    }

    /// Performs a task, guessing each answer with the given probability.
    pub fn perform(&mut self, task: &Task, guess_percent: usize) {
        let mut answers = Vec::new();
        for question in &task.questions {
            let correct = question.choices.iter().position(|it| *it == question.correct);
            let should_guess = self.random_below(100) < guess_percent;
            let nth = if should_guess {
                Some(self.random_below(question.choices.len()))
            } else {
                correct
            };
            answers.push(nth.expect("the correct answer is offered") as u8);
        }
        self.post(Some(task.player), Move::Play { round: 0, task: task.id, answers });
    }

    /// Lets a random half of the waiting players act concurrently, so that none of them sees the
    /// others' moves first. Returns `false` if nobody has a task.
    pub fn step(&mut self, guess_percent: usize) -> bool {
        let mut tasks = self.tasks();
        tasks.sort_by_cached_key(|_| self.random.next_u32());
        tasks.iter().take(tasks.len().div_ceil(2)).for_each(|it| self.perform(it, guess_percent));
        !tasks.is_empty()
    }

    pub fn finish(&mut self, guess_percent: usize) {
        while self.step(guess_percent) {}
    }

    pub fn assert_reached(&self, context: impl std::fmt::Debug) {
        for group in &self.round().groups {
            let details = (&context, logs(group), group.commands());
            assert_eq!(group.outcome(), Some(Outcome::Reached), "{details:?}");
        }
    }
}

pub fn logs(group: &Group) -> Vec<String> {
    let log = |node: &cluster::Node| {
        node.persistent().log.entries().map(ToString::to_string).collect::<Vec<_>>().join(" ")
    };
    group.cluster().nodes().iter().map(log).collect()
}
