//! One group of players in a role-play game, and the cluster in which they act as the servers.
//!
//! Each server has a *seat*, which lists its players. A *task* is the server's next input, together
//! with the questions that the player must answer about it.

mod quiz;
mod recording;
mod seat;

use std::collections::BTreeMap;
use std::rc::Rc;

use cluster::history::Run;
use cluster::{Cluster, Command, Deviation, Envelope, Node};
use raft::{Server, ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use room::ParticipantId;

use self::quiz::Quiz;
use self::recording::Recording;
pub use self::seat::{Feedback, Seat, Task};
use crate::game::{Game, first_server};
use crate::inputs::{
    Input, inbox, is_caught_up, is_sure_to_lose, next_input, reachable, should_campaign,
};
use crate::question::{Choice, Decision, Question, Situation, find_reply, simulate_input};
use crate::rules::Rules;
use room::Fault;

/// The range of a player's election timeout, in milliseconds. The timeout is the first number plus
/// a random delay of up to the second number.
const TIMEOUT_MS: (u32, u32) = (4_000, 8_000);

/// The maximum number of consecutive heartbeat rounds without progress. A group that exceeds this
/// limit is considered stuck, unless the presenter has a fault to repair.
const MAX_STALLED_HEARTBEATS: u32 = 3;

/// The outcome of a group's game.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// The group reached the goal.
    Reached,
    /// Wrong replies violated a safety property.
    Violated,
    /// Wrong replies left the cluster unable to make progress, or the game went on for too long.
    Stuck,
}

/// A cluster and its players.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Group {
    game: Game,
    rules: Rules,
    /// Whether a player's wrong RPC reply is actually sent, rather than replaced with the correct
    /// one.
    uncorrected: bool,
    recording: Recording,
    /// The number of commands that were executed to set up the game.
    setup_len: usize,
    seats: Vec<Seat>,
    outcome: Option<Outcome>,
    quiz: Quiz,
    feedback: BTreeMap<ParticipantId, Rc<Feedback>>,
    /// The ID of the latest task.
    last_task: u32,
    /// Whether the network partition that the game starts with is still in place.
    has_initial_partition: bool,
    stalled_heartbeats: u32,
    /// Whether a player has started an election that an outdated log was sure to lose.
    had_hopeless_election: bool,
    random: Pcg32,
}

impl Group {
    /// Sets up a game and seats the players in order.
    pub(crate) fn new(
        game: Game,
        rules: Rules,
        seed: u64,
        players: &[ParticipantId],
        uncorrected: bool,
    ) -> Self {
        let mut recording = Recording::new(game.settings(seed));
        let (completed, pending) = game.setup(rules);
        completed.into_iter().for_each(|command| recording.execute_fully(command));
        pending.into_iter().for_each(|command| drop(recording.execute(command)));
        let mut group = Self {
            game,
            rules,
            uncorrected,
            has_initial_partition: !recording.cluster.network().is_whole(),
            setup_len: recording.commands.len(),
            recording,
            seats: ServerSet::first(game.servers()).iter().map(Seat::new).collect(),
            outcome: None,
            quiz: Quiz::new(game, rules),
            feedback: BTreeMap::new(),
            last_task: 0,
            stalled_heartbeats: 0,
            had_hopeless_election: false,
            random: Pcg32::new(seed, 0),
        };
        for player in players {
            let slot = group.next_seat().slot();
            group.seats[slot].players.push(*player);
        }
        group.advance();
        group
    }

    /// Returns the group's cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.recording.cluster
    }

    /// Returns the commands executed so far. Each is one step of the [run](Self::run).
    #[must_use]
    pub fn commands(&self) -> &[Command] {
        &self.recording.commands
    }

    /// Returns the number of commands that were executed to set up the game, before the first move.
    #[must_use]
    pub fn setup_len(&self) -> usize {
        self.setup_len
    }

    /// Returns the game so far as a recorded run, which the visualizer can replay.
    #[must_use]
    pub fn run(&self) -> Run {
        self.recording.run()
    }

    /// Returns the seats, starting with S1.
    #[must_use]
    pub fn seats(&self) -> &[Seat] {
        &self.seats
    }

    /// Returns a player's seat.
    #[must_use]
    pub fn seat_of(&self, player: ParticipantId) -> Option<&Seat> {
        self.seats.iter().find(|seat| seat.players.contains(&player))
    }

    /// Returns the game's outcome, or `None` while the game is in progress.
    #[must_use]
    pub fn outcome(&self) -> Option<Outcome> {
        self.outcome
    }

    /// Returns every answer so far, in order.
    #[must_use]
    pub fn decisions(&self) -> &[Decision] {
        &self.quiz.decisions
    }

    /// Returns the number of questions that a player has answered.
    #[must_use]
    pub fn answer_count(&self, player: ParticipantId) -> usize {
        self.decisions().iter().filter(|it| it.player == player).count()
    }

    /// Iterates over the tasks that are waiting for a player.
    pub fn tasks(&self) -> impl Iterator<Item = &Rc<Task>> {
        self.seats.iter().filter_map(|seat| seat.task.as_ref())
    }

    /// Returns the server whose election timer expired first among those that `server` can reach,
    /// until that server has started its election.
    fn first_to_time_out(&self, server: ServerId) -> Option<ServerId> {
        let mut side = reachable(self.cluster(), server).map(Server::id);
        side.find(|id| self.seats[id.slot()].has_timed_out)
    }

    /// Returns whether a server gets no election timer, because its election would be the group's
    /// second hopeless one. A longer timer would not do: that of its rival does not run while the
    /// player reads a correction.
    #[must_use]
    pub fn is_timer_held(&self, server: ServerId) -> bool {
        self.rules >= Rules::V5
            && self.had_hopeless_election
            && next_input(self.game, self.cluster(), server) == Some(Input::Timeout)
            && is_sure_to_lose(self.cluster(), server)
    }

    /// Returns the result of a player's latest task.
    #[must_use]
    pub fn feedback(&self, player: ParticipantId) -> Option<&Rc<Feedback>> {
        self.feedback.get(&player)
    }

    /// Returns a server's unhandled messages, in the order in which it must handle them.
    #[must_use]
    pub fn inbox(&self, server: ServerId) -> Vec<&Rc<Envelope>> {
        inbox(self.game, self.cluster(), server)
    }

    /// Iterates over the messages that a server has sent and that have not been handled yet.
    pub fn outbox(&self, server: ServerId) -> impl Iterator<Item = &Rc<Envelope>> {
        self.cluster().network().envelopes().iter().filter(move |it| it.from == server)
    }

    /// Returns whether the presenter can partition or heal the network. Neither is allowed while
    /// the game's initial partition is in place.
    #[must_use]
    pub fn allows_partitions(&self) -> bool {
        !self.has_initial_partition
    }

    /// Returns the server for one more player: the first one that has no player, or else the
    /// busiest of those that have the fewest.
    pub(crate) fn next_seat(&self) -> ServerId {
        let player_count = |server: &ServerId| self.seats[server.slot()].players.len();
        let emptiest = self.game.seating_order(self.rules).min_by_key(player_count);
        let server = match emptiest {
            Some(it) if self.rules == Rules::V1 || player_count(&it) == 0 => emptiest,
            _ => self.game.busiest_first().min_by_key(player_count),
        };
        server.unwrap_or_else(first_server)
    }

    /// Returns the seat that the whole group is waiting for, if only one seat has a task.
    pub(crate) fn bottleneck(&self) -> Option<&Seat> {
        let mut awaited = self.seats.iter().filter(|seat| seat.task.is_some());
        awaited.next().filter(|_| awaited.next().is_none())
    }

    /// Seats a player who joins after the game has started. The server's next turn is theirs.
    pub(crate) fn join(&mut self, player: ParticipantId, server: ServerId) {
        let seat = &mut self.seats[server.slot()];
        if self.rules > Rules::V1 {
            seat.turns = seat.players.len() - seat.away.len();
        }
        seat.players.push(player);
        self.advance();
    }

    /// Removes a player who moves to another group.
    pub(crate) fn unseat(&mut self, player: ParticipantId) {
        for seat in &mut self.seats {
            seat.players.retain(|other| *other != player);
            seat.away.retain(|other| *other != player);
        }
    }

    /// Records that the timer of a player's task has expired. Returns `None` and changes nothing if
    /// that timer is not running.
    pub(crate) fn expire(&mut self, player: ParticipantId, id: u32) -> Option<()> {
        let seat = self.seats.iter_mut().find(|seat| seat.players.contains(&player))?;
        let task = seat
            .task
            .as_mut()
            .filter(|it| (it.id, it.player) == (id, player) && it.delay_ms > 0)?;
        Rc::make_mut(task).delay_ms = 0;
        seat.has_timed_out = true;
        self.advance();
        Some(())
    }

    /// Marks the player of task `id` as absent, at the request of another player. Returns `None`
    /// and changes nothing if no other player has that task.
    pub(crate) fn skip(&mut self, by: ParticipantId, id: u32) -> Option<()> {
        let absent = self.tasks().find(|task| task.id == id && task.player != by)?.player;
        self.set_away(absent, true);
        Some(())
    }

    /// Records that a player has left or returned.
    pub(crate) fn set_away(&mut self, player: ParticipantId, is_away: bool) {
        if let Some(seat) = self.seats.iter_mut().find(|seat| seat.players.contains(&player)) {
            seat.away.retain(|other| *other != player);
            seat.away.extend(is_away.then_some(player));
            self.advance();
        }
    }

    pub(crate) fn inject(&mut self, fault: Fault) {
        let isolated = self.cluster().leader().unwrap_or_else(first_server);
        let command = match fault {
            Fault::Crash(number) => ServerId::new(number).map(Command::Crash),
            Fault::Restart(number) => ServerId::new(number).map(Command::Restart),
            Fault::Partition | Fault::Heal if self.has_initial_partition => None,
            Fault::Partition => Some(Command::Split(vec![[isolated].into_iter().collect()])),
            Fault::Heal => Some(Command::Heal),
        };
        if let Some(command) = command.filter(|_| self.outcome.is_none()) {
            self.recording.execute(command);
            self.stalled_heartbeats = 0;
            for seat in &mut self.seats {
                seat.has_timed_out &=
                    self.recording.cluster.node(seat.server).and_then(Node::up).is_some();
            }
            self.advance();
        }
    }

    /// Performs a player's task. Returns `None` and changes nothing if the task is not theirs, or
    /// if `answers` does not select one valid choice for each question.
    pub(crate) fn play(&mut self, player: ParticipantId, id: u32, answers: &[u8]) -> Option<()> {
        let Seat { server, task, .. } = self.seat_of(player)?;
        let (server, task) = (*server, task.clone()?);
        if (task.id, task.player, task.questions.len()) != (id, player, answers.len()) {
            return None;
        }
        let to_decision = |(question, nth): (&Question, &u8)| {
            let given = question.choices.get(usize::from(*nth))?.clone();
            Some(Decision { player, server, question: question.clone(), given })
        };
        let mut decisions: Vec<_> =
            task.questions.iter().zip(answers).map(to_decision).collect::<Option<_>>()?;
        let before = self.cluster().clone();
        let deviation = decisions.first().and_then(|it| self.deviation(it, &task.input));
        let took_effect = deviation.is_some();
        // If the player chose the wrong reply, their remaining answers are based on that error.
        // Discard those answers, so that the error counts only once.
        if decisions
            .first()
            .is_some_and(|it| matches!(it.given, Choice::Reply(_)) && !it.is_correct())
        {
            decisions.truncate(1);
        }
        if let Some(deviation) = deviation {
            self.recording.execute(deviation);
            // The group is not stuck yet, because the player may answer the next heartbeat
            // correctly.
            self.stalled_heartbeats = 0;
        }
        let events = self.perform(server, &task.input)?;
        if decisions.is_empty() {
            self.handle_routine_messages(server, player);
        } else {
            self.seats[server.slot()].turns += 1;
        }
        self.seats[server.slot()].task = None;
        self.quiz.record(&task.situation, &decisions);
        let feedback = Feedback {
            task: id,
            input: task.input.clone(),
            decisions,
            took_effect,
            before,
            events,
        };
        self.feedback.insert(player, Rc::new(feedback));
        self.advance();
        Some(())
    }

    /// Returns the command that makes a server send the player's wrong reply. Returns `None` if the
    /// reply is correct, if this round corrects wrong replies, or if the simulator cannot produce
    /// that reply.
    fn deviation(&self, decision: &Decision, input: &Input) -> Option<Command> {
        let Choice::Reply(reply) = decision.given else { return None };
        if !self.uncorrected || decision.is_correct() {
            return None;
        }
        let deviation = if reply { Deviation::Yes } else { Deviation::No };
        let command = Command::Deviate(decision.server, deviation);
        let (mut trial, mut events) = (self.cluster().clone(), Vec::new());
        trial.apply(&command, &mut events).ok()?;
        trial.apply(&input.command(decision.server), &mut events).ok()?;
        (find_reply(&events) == Some(reply)).then_some(command)
    }

    /// Gives an input to a server, and counts the heartbeat rounds that make no progress.
    fn perform(&mut self, server: ServerId, input: &Input) -> Option<Vec<cluster::Event>> {
        let before = progress(self.cluster());
        self.seats[server.slot()].has_timed_out = false;
        self.had_hopeless_election |=
            *input == Input::Timeout && is_sure_to_lose(self.cluster(), server);
        let events = self.recording.execute(input.command(server))?;
        if progress(self.cluster()) != before {
            self.stalled_heartbeats = 0;
        } else if *input == Input::Heartbeat {
            self.stalled_heartbeats += 1;
        }
        Some(events)
    }

    fn handle_routine_messages(&mut self, server: ServerId, player: ParticipantId) {
        while let Some(input @ Input::Message(_)) = next_input(self.game, self.cluster(), server)
            && self.questions(server, player, &input).is_some_and(|(it, _)| it.is_empty())
            && self.perform(server, &input).is_some()
        {}
    }

    /// Returns the questions that a player has to answer about an input.
    fn questions(
        &self,
        server: ServerId,
        player: ParticipantId,
        input: &Input,
    ) -> Option<(Vec<Question>, Situation)> {
        let (mut questions, situation) = simulate_input(self.cluster(), server, input)?;
        questions.retain(|question| self.quiz.asks(player, input, &situation, question));
        Some((questions, situation))
    }

    /// Lets the simulator act for the servers that have no player, until those servers have nothing
    /// left to do. Then assigns the players their tasks.
    fn advance(&mut self) {
        while self.outcome.is_none() {
            self.outcome = self.evaluate_outcome();
            if self.outcome.is_some() || !(self.heal_if_diverged() || self.play_empty_seat()) {
                break;
            }
        }
        for slot in 0..self.seats.len() {
            self.seats[slot].task = self.next_task(slot);
        }
    }

    /// Handles one input for a server that has no player. Returns `false` if no such server can
    /// act.
    fn play_empty_seat(&mut self) -> bool {
        let played = self.seats.iter().filter(|seat| seat.player().is_some());
        let played: ServerSet = played.map(|seat| seat.server).collect();
        // The players make the first move, so that a new group has time to fill up.
        let is_new = self.rules >= Rules::V4 && self.commands().len() == self.setup_len;
        if is_new && played.iter().any(|server| self.input(server).is_some()) {
            return false;
        }
        let next = self.cluster().servers().difference(played).iter().find_map(|server| {
            let input = self.input(server)?;
            let should_wait = input == Input::Timeout
                && !self.seats[server.slot()].has_timed_out
                && !should_campaign(self.cluster(), server, played);
            (!should_wait).then_some((server, input))
        });
        next.is_some_and(|(server, input)| self.perform(server, &input).is_some())
    }

    /// Heals the game's initial partition once the leaders on both sides have appended their
    /// entries and the new leader has committed its log. Returns whether it healed the partition.
    fn heal_if_diverged(&mut self) -> bool {
        let cluster = self.cluster();
        let is_diverged = self.has_initial_partition
            && cluster.leaders().all(|leader| self.game.next_request(leader).is_none())
            && cluster.leaders().any(|leader| leader.current_term() > 1 && is_committed(leader));
        self.has_initial_partition &= !is_diverged;
        is_diverged && self.recording.execute(Command::Heal).is_some()
    }

    /// Returns the input that a server has to handle now. An expired timer comes before any other
    /// input, and no timer on its side of the network runs until it has been handled.
    fn input(&self, server: ServerId) -> Option<Input> {
        if self.seats[server.slot()].has_timed_out {
            return Some(Input::Timeout);
        }
        next_input(self.game, self.cluster(), server).filter(|input| match input {
            Input::Timeout => {
                self.first_to_time_out(server).is_none() && !self.is_timer_held(server)
            }
            Input::Heartbeat => !self.awaits_repair(),
            _ => true,
        })
    }

    fn is_stalled(&self) -> bool {
        self.stalled_heartbeats > MAX_STALLED_HEARTBEATS
    }

    /// Returns whether heartbeats have stopped helping during a crash or a partition that the
    /// presenter caused.
    fn awaits_repair(&self) -> bool {
        let has_crash = self.cluster().nodes().iter().any(Node::is_crashed);
        let has_partition = !self.has_initial_partition && !self.cluster().network().is_whole();
        self.rules >= Rules::V6 && self.is_stalled() && (has_crash || has_partition)
    }

    /// Returns the player who gets a seat's task: the one who already has it, or else the one who has
    /// answered the fewest questions.
    fn next_player(&self, seat: &Seat) -> Option<ParticipantId> {
        if self.rules < Rules::V4 {
            return seat.player();
        }
        let current = seat.task.as_ref().map(|task| task.player);
        seat.present().min_by_key(|id| (Some(*id) != current, self.answer_count(*id)))
    }

    fn next_task(&mut self, slot: usize) -> Option<Rc<Task>> {
        let seat = &self.seats[slot];
        let (server, player) =
            (seat.server, self.next_player(seat).filter(|_| self.outcome.is_none())?);
        let input = self.input(server)?;
        let has_timer = input == Input::Timeout && !seat.has_timed_out;
        // If a leader's task is to handle a client request or to send heartbeats, it keeps that
        // task even when a message arrives. Otherwise, the question could change while the player
        // is answering it.
        let is_current = |task: &&Rc<Task>| {
            let is_leader_task = matches!(task.input, Input::Request(_) | Input::Heartbeat)
                && self.cluster().node(server).is_some_and(Node::is_leader);
            task.player == player && (is_leader_task || task.input == input)
        };
        if let Some(task) = seat.task.as_ref().filter(is_current) {
            return Some(task.clone());
        }
        let (questions, situation) = self.questions(server, player, &input)?;
        let timeout_ms = TIMEOUT_MS.0 + self.random.next_u32() % TIMEOUT_MS.1;
        let delay_ms = if has_timer { timeout_ms } else { 0 };
        self.last_task += 1;
        let (id, seed) = (self.last_task, self.cluster().settings().seed);
        Some(Rc::new(Task { id, player, input, questions, delay_ms, situation, seed }))
    }

    /// Returns the outcome if the game is over. No game is won until all running servers have
    /// caught up with the leader, so that every player gets to take part.
    fn evaluate_outcome(&self) -> Option<Outcome> {
        let cluster = self.cluster();
        let has_reached_goal = |leader: &Server| {
            cluster.network().envelopes().is_empty()
                && is_committed(leader)
                && self.game.next_request(leader).is_none()
                && self.game.target_members().is_none_or(|it| leader.configuration().old() == it)
                && cluster.nodes().iter().filter_map(Node::up).all(|it| is_caught_up(it, leader))
        };
        if cluster.violation().is_some() {
            Some(Outcome::Violated)
        } else if cluster.leaders().any(has_reached_goal) {
            Some(Outcome::Reached)
        } else {
            let is_stuck = self.is_stalled() && !self.awaits_repair();
            (is_stuck || self.recording.is_full()).then_some(Outcome::Stuck)
        }
    }
}

fn is_committed(leader: &Server) -> bool {
    leader.volatile().commit_index == leader.persistent().log.last_index()
}

/// Returns the parts of the servers' states that indicate progress. If two results are equal, the
/// cluster made no progress in between.
fn progress(cluster: &Cluster) -> impl PartialEq + use<> {
    let server_progress = |server: &Server| {
        let commit_index = server.volatile().commit_index;
        (server.persistent().clone(), commit_index, server.known_leader())
    };
    cluster.nodes().iter().filter_map(Node::up).map(server_progress).collect::<Vec<_>>()
}
