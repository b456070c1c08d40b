//! The questions that a player is asked when their server handles an input, such as "Do you grant
//! this vote?". The correct answers come from running the simulation.

use cluster::{Cluster, Envelope, Event, EventKind, NetworkEvent};
use raft::{
    AppendEntries, Configuration, Entry, Log, Message, Payload, RoleKind, Server, ServerId, Term,
};
use room::ParticipantId;

use crate::inputs::Input;

/// The subject of a question.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Topic {
    /// Whether to grant a vote.
    GrantVote,
    /// The voter's `currentTerm` and `votedFor` after a `RequestVote`.
    RecordVote,
    /// A new candidate's `currentTerm` and `votedFor`.
    StartElection,
    /// A candidate's role after a `RequestVote` reply.
    CountVotes,
    /// A candidate's or leader's role after it hears from another leader or sees a higher term.
    StepDown,
    /// The leader's log after a client request.
    AppendCommand,
    /// Whether to accept an `AppendEntries`.
    AcceptEntries,
    /// The follower's log after an `AppendEntries`.
    StoreEntries,
    /// The follower's `commitIndex` after an `AppendEntries`.
    FollowCommit,
    /// The leader's `commitIndex` after a successful reply.
    AdvanceCommit,
    /// The leader's `nextIndex` for a follower after a rejection.
    BackUp,
    /// The configuration that a server uses after it receives a configuration entry.
    UseConfiguration,
}

/// A possible answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Choice {
    /// An RPC reply: `true` grants the vote or accepts the entries, and `false` rejects the
    /// request.
    Reply(bool),
    /// A `currentTerm` and a `votedFor`.
    TermAndVote(Term, Option<ServerId>),
    /// A role.
    Role(RoleKind),
    /// A log.
    Log(Log),
    /// A log index.
    Index(u64),
    /// A configuration.
    Members(Configuration),
}

/// A multiple-choice question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    /// The subject.
    pub topic: Topic,
    /// The choices. There are at least two, and all are distinct. Their order is fixed, because a
    /// move refers to them by index. Players see them in [another order](crate::Task::display_order).
    pub choices: Vec<Choice>,
    /// The correct choice, which is what Raft does.
    pub correct: Choice,
}

/// A player's answer to a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decision {
    /// The player.
    pub player: ParticipantId,
    /// The server that the player was acting as.
    pub server: ServerId,
    /// The question.
    pub question: Question,
    /// The player's answer.
    pub given: Choice,
}

impl Decision {
    /// Returns whether the player did what Raft does.
    #[must_use]
    pub fn is_correct(&self) -> bool {
        self.given == self.question.correct
    }
}

/// A summary of how a server handles an input. Once a player has shown that they can handle a
/// situation, later inputs with the same summary can be treated as routine and need no questions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Situation {
    topics: Vec<Topic>,
    reply: Option<bool>,
    roles: [RoleKind; 2],
    configurations: [Configuration; 2],
    changes_term: bool,
    commits: bool,
    truncates: bool,
}

impl Situation {
    /// Returns whether the server needs two majorities when the input arrives (§6).
    pub(crate) fn is_joint(&self) -> bool {
        self.configurations[0].is_joint()
    }
}

/// Simulates an input on a copy of the cluster, and returns the questions to ask along with the
/// input's [`Situation`]. Returns `None` if the server cannot handle the input.
pub(crate) fn simulate_input(
    cluster: &Cluster,
    id: ServerId,
    input: &Input,
) -> Option<(Vec<Question>, Situation)> {
    let (mut next, mut events) = (cluster.clone(), Vec::new());
    next.apply(&input.command(id), &mut events).ok()?;
    let transition = Transition {
        before: cluster.node(id)?.up()?,
        after: next.node(id)?.up()?,
        reply: find_reply(&events),
    };
    let questions: Vec<Question> = transition.questions(input).into_iter().flatten().collect();
    let servers = [transition.before, transition.after];
    let [old_log, new_log] = servers.map(|it| &it.persistent().log);
    let situation = Situation {
        topics: questions.iter().map(|question| question.topic).collect(),
        reply: transition.reply,
        roles: servers.map(|it| it.role().kind()),
        configurations: servers.map(Server::configuration),
        changes_term: transition.before.current_term() != transition.after.current_term(),
        commits: transition.before.volatile().commit_index
            != transition.after.volatile().commit_index,
        truncates: old_log.iter().any(|(id, entry)| new_log.get(id.index) != Some(entry)),
    };
    Some((questions, situation))
}

/// Finds the RPC reply that is sent in these events, and returns whether it grants the vote or
/// accepts the entries. Returns `None` if no reply is sent.
pub(crate) fn find_reply(events: &[Event]) -> Option<bool> {
    events.iter().find_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::Sent(envelope)) => match &envelope.message {
            Message::RequestVoteReply(reply) => Some(reply.granted),
            Message::AppendEntriesReply(reply) => Some(reply.accepted),
            _ => None,
        },
        _ => None,
    })
}

/// Builds a question, removing duplicate choices. Returns `None` if only one choice remains.
fn build_question(
    topic: Topic,
    options: impl IntoIterator<Item = Choice>,
    correct: Choice,
) -> Option<Question> {
    let mut choices = Vec::new();
    for choice in options.into_iter().chain([correct.clone()]) {
        if !choices.contains(&choice) {
            choices.push(choice);
        }
    }
    (choices.len() > 1).then_some(Question { topic, choices, correct })
}

fn with_entries(log: &Log, entries: &[Entry]) -> Log {
    Log::after(log.start(), log.entries().chain(entries).copied())
}

/// A server before and after it handles an input.
struct Transition<'a> {
    before: &'a Server,
    after: &'a Server,
    reply: Option<bool>,
}

impl Transition<'_> {
    fn questions(&self, input: &Input) -> Vec<Option<Question>> {
        let term = self.before.current_term();
        match input {
            Input::Message(envelope) => self.message_questions(envelope),
            Input::Timeout => {
                let own_vote = Some(self.before.id());
                let options = [(term, own_vote), (term + 1, None), (term + 1, own_vote)];
                vec![self.term_and_vote(Topic::StartElection, &options)]
            }
            Input::Request(value) => {
                let log = &self.before.persistent().log;
                let appended =
                    |term| with_entries(log, &[Entry { term, payload: Payload::Value(*value) }]);
                vec![self.log(
                    Topic::AppendCommand,
                    vec![log.clone(), appended(term), appended(term + 1)],
                )]
            }
            Input::Heartbeat | Input::ChangeMembers(_) => Vec::new(),
        }
    }

    fn message_questions(&self, envelope: &Envelope) -> Vec<Option<Question>> {
        let (ours, theirs) = (self.before.current_term(), envelope.message.term());
        let role = self.before.role().kind();
        match &envelope.message {
            Message::RequestVote(_) => {
                let (vote, sender) = (self.before.persistent().voted_for, Some(envelope.from));
                let options = [(ours, vote), (ours, sender), (theirs, None), (theirs, sender)];
                vec![self.reply(Topic::GrantVote), self.term_and_vote(Topic::RecordVote, &options)]
            }
            Message::AppendEntries(request) => self.append_entries_questions(request),
            // A stale reply needs no decision.
            _ if theirs < ours || role == RoleKind::Follower => Vec::new(),
            _ if theirs > ours => vec![self.role(Topic::StepDown)],
            Message::RequestVoteReply(_) if role == RoleKind::Candidate => {
                vec![self.role(Topic::CountVotes)]
            }
            Message::AppendEntriesReply(reply) if reply.accepted => {
                let last = self.before.persistent().log.last_index();
                vec![self.commit(Topic::AdvanceCommit, last)]
            }
            Message::AppendEntriesReply(_) => vec![self.back_up(envelope.from)],
            _ => Vec::new(),
        }
    }

    fn append_entries_questions(&self, request: &AppendEntries) -> Vec<Option<Question>> {
        let log = &self.before.persistent().log;
        let mut truncated = log.clone();
        truncated.truncate_from(request.prev.index + 1);
        let logs = [log, &truncated].map(|log| with_entries(log, &request.entries));
        let is_follower = self.before.role().kind() == RoleKind::Follower;
        let configuration = self.configuration(&request.entries);
        let log_question = self.log(Topic::StoreEntries, [vec![log.clone()], logs.into()].concat());
        let commits = request.commit > self.before.volatile().commit_index;
        let last = request.commit.max(request.prev.index + request.entries.len() as u64);
        vec![
            self.reply(Topic::AcceptEntries),
            self.role(Topic::StepDown).filter(|_| !is_follower),
            configuration.or(log_question.filter(|_| !request.entries.is_empty())),
            self.commit(Topic::FollowCommit, last).filter(|_| commits),
        ]
    }

    fn reply(&self, topic: Topic) -> Option<Question> {
        build_question(topic, [true, false].map(Choice::Reply), Choice::Reply(self.reply?))
    }

    fn term_and_vote(
        &self,
        topic: Topic,
        options: &[(Term, Option<ServerId>)],
    ) -> Option<Question> {
        let correct =
            Choice::TermAndVote(self.after.current_term(), self.after.persistent().voted_for);
        build_question(
            topic,
            options.iter().map(|(term, vote)| Choice::TermAndVote(*term, *vote)),
            correct,
        )
    }

    fn role(&self, topic: Topic) -> Option<Question> {
        let roles = [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader];
        build_question(topic, roles.map(Choice::Role), Choice::Role(self.after.role().kind()))
    }

    fn log(&self, topic: Topic, options: Vec<Log>) -> Option<Question> {
        let correct = Choice::Log(self.after.persistent().log.clone());
        build_question(topic, options.into_iter().map(Choice::Log), correct)
    }

    /// Asks what the server's `commitIndex` will be. The choices are the indexes from its current
    /// value up to `last`.
    fn commit(&self, topic: Topic, last: u64) -> Option<Question> {
        let options = (self.before.volatile().commit_index..=last).map(Choice::Index);
        build_question(topic, options, Choice::Index(self.after.volatile().commit_index))
    }

    fn back_up(&self, follower: ServerId) -> Option<Question> {
        let next_index =
            |server: &Server| Some(server.role().as_leader()?.progress[follower.slot()].next_index);
        let (before, after) = (next_index(self.before)?, next_index(self.after)?);
        let options = (before.saturating_sub(1)..=before + 1).map(Choice::Index);
        // Ask nothing if `nextIndex` is unchanged, which means that the rejection was a duplicate.
        build_question(Topic::BackUp, options, Choice::Index(after)).filter(|_| before != after)
    }

    /// Asks which configuration the server will use, if `entries` includes a configuration entry.
    fn configuration(&self, entries: &[Entry]) -> Option<Question> {
        let received = entries.iter().rev().find_map(|entry| entry.payload.members())?;
        let target = Configuration::simple(received.new_members().unwrap_or(received.old()));
        let options = [self.before.configuration(), received, target].map(Choice::Members);
        build_question(
            Topic::UseConfiguration,
            options,
            Choice::Members(self.after.configuration()),
        )
    }
}
