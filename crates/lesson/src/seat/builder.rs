//! Builds the quiz questions for a reader who acts as a server. The questions ask how the server
//! handles one input, and the correct answers are taken from the simulation.

use cluster::{Cluster, Envelope, Event, EventKind, NetworkEvent, Origin, ServerEvent};
use raft::{
    self, AppendEntries, Effect, Entry, EntryId, InstallSnapshot, Log, Message, MessageKind,
    Payload, RoleKind, Rule, Server, ServerId, ServerSet,
};

use super::question::{
    Answer, ClientHandling, MAX_QUESTIONS, Question, Receivers, SeatInput, SeatResponse, Topic,
};

/// A builder for the questions about one server. It compares the server's state before and after
/// the input.
pub(super) struct QuestionBuilder<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) input: &'a SeatInput,
    pub(super) before: &'a Server,
    pub(super) after: &'a Server,
    pub(super) events: &'a [Event],
}

impl QuestionBuilder<'_> {
    pub(super) fn questions(&self) -> Vec<Question> {
        let questions = self.topics().into_iter().filter_map(|topic| self.question(topic));
        questions.take(MAX_QUESTIONS).collect()
    }

    /// Returns the ID of the server that the reader is acting as.
    fn server_id(&self) -> ServerId {
        self.before.id()
    }

    /// Returns the possible topics for this input and role, most important first. The topics do not
    /// depend on how the server handles the input. If they did, the questions themselves would give
    /// away the answers.
    fn topics(&self) -> Vec<Topic> {
        match self.input {
            SeatInput::Envelope(envelope) => self.message_topics(envelope),
            SeatInput::Timeout => vec![Topic::Role, Topic::Term, Topic::Vote, Topic::Message],
            SeatInput::Request(_) => vec![Topic::Client, Topic::Log, Topic::Commit, Topic::Message],
            SeatInput::Read => vec![Topic::Client, Topic::Message],
        }
    }

    fn message_topics(&self, envelope: &Envelope) -> Vec<Topic> {
        let kind = envelope.message.kind();
        let from = envelope.from;
        let is_leader = self.before.is_leader();
        let term = (envelope.message.term() != self.before.current_term()).then_some(Topic::Term);
        let role = (self.before.role().kind() != RoleKind::Follower).then_some(Topic::Role);
        let topics: Vec<Option<Topic>> = match kind {
            MessageKind::RequestVote => {
                vec![Some(Topic::Response), term, Some(Topic::Vote), role]
            }
            MessageKind::PreVote => vec![Some(Topic::Response), term, Some(Topic::Vote)],
            MessageKind::AppendEntries | MessageKind::InstallSnapshot => {
                vec![Some(Topic::Response), term, role, Some(Topic::Log), Some(Topic::Commit)]
            }
            // Do not ask about the reply, because the leader answers a follower's read only after a
            // majority has confirmed its leadership.
            MessageKind::ReadIndex if is_leader && term.is_none() => {
                vec![Some(Topic::Role), Some(Topic::Sends)]
            }
            MessageKind::ReadIndex => vec![Some(Topic::Response), term, role],
            MessageKind::TimeoutNow => {
                vec![Some(Topic::Role), Some(Topic::Term), Some(Topic::Vote), Some(Topic::Sends)]
            }
            MessageKind::PreVoteReply => {
                vec![Some(Topic::Role), term, Some(Topic::Vote), Some(Topic::Sends)]
            }
            MessageKind::AppendEntriesReply | MessageKind::InstallSnapshotReply
                if is_leader && term.is_none() =>
            {
                let (match_index, next_index) = (Topic::Match(from), Topic::Next(from));
                vec![Some(match_index), Some(next_index), Some(Topic::Commit), Some(Topic::Sends)]
            }
            MessageKind::RequestVoteReply
            | MessageKind::AppendEntriesReply
            | MessageKind::InstallSnapshotReply
            | MessageKind::ReadIndexReply => vec![Some(Topic::Role), term, Some(Topic::Sends)],
        };
        topics.into_iter().flatten().collect()
    }

    fn question(&self, topic: Topic) -> Option<Question> {
        let (current, correct) = match topic {
            Topic::Response => (None, Answer::Response(self.response())),
            Topic::Sends => {
                (Some(Answer::Sends(Receivers::Nobody)), Answer::Sends(self.receivers()))
            }
            Topic::Message => {
                (Some(Answer::Message(None)), Answer::Message(self.sent_message_kind()))
            }
            Topic::Client => (None, Answer::Client(self.client_handling()?)),
            _ => (answer_from_state(self.before, topic), answer_from_state(self.after, topic)?),
        };
        let mut choices = self.choices(topic);
        if !choices.is_empty() && !choices.contains(&correct) {
            choices.push(correct.clone());
        }
        // Skip a question that has only one possible answer.
        let has_alternatives = choices.len() != 1;
        has_alternatives.then(|| Question {
            topic,
            previous: current,
            choices,
            correct,
            rule: self.rule(topic),
        })
    }

    /// Returns the distinct choices for a topic, or an empty list if the answer is a number.
    fn choices(&self, topic: Topic) -> Vec<Answer> {
        let choices: Vec<Answer> = match topic {
            Topic::Response => [SeatResponse::Yes, SeatResponse::No, SeatResponse::Silence]
                .map(Answer::Response)
                .into(),
            Topic::Vote => {
                let current = self.before.persistent().voted_for;
                let other = match self.input {
                    SeatInput::Envelope(envelope) => Some(envelope.from),
                    _ => self.before.known_leader(),
                };
                [None, current, other, Some(self.server_id())].map(Answer::Server).into()
            }
            Topic::Role => {
                let uses_pre_vote = self.uses_pre_vote();
                let is_possible =
                    |role: &RoleKind| uses_pre_vote || *role != RoleKind::PreCandidate;
                RoleKind::ALL.into_iter().filter(is_possible).map(Answer::Role).collect()
            }
            Topic::Log => self.log_choices().into_iter().map(Answer::Log).collect(),
            Topic::Sends => {
                let has_others = self.cluster.servers().len() > 2;
                let others = has_others.then_some(Receivers::Others);
                let all = [Receivers::Nobody, Receivers::Sender].into_iter().chain(others);
                all.map(Answer::Sends).collect()
            }
            Topic::Message => {
                let kinds = self.message_kind_choices().into_iter().map(Some);
                [None].into_iter().chain(kinds).map(Answer::Message).collect()
            }
            Topic::Client => self.client_choices().into_iter().map(Answer::Client).collect(),
            Topic::Term | Topic::Commit | Topic::Match(_) | Topic::Next(_) => Vec::new(),
        };
        choices.into_iter().fold(Vec::new(), |mut distinct, choice| {
            if !distinct.contains(&choice) {
                distinct.push(choice);
            }
            distinct
        })
    }

    /// Returns the message kinds to offer as choices.
    fn message_kind_choices(&self) -> Vec<MessageKind> {
        let input_specific = match self.input {
            SeatInput::Read => MessageKind::ReadIndex,
            SeatInput::Timeout if self.uses_pre_vote() => MessageKind::PreVote,
            _ => MessageKind::RequestVote,
        };
        vec![MessageKind::RequestVote, MessageKind::AppendEntries, input_specific]
    }

    /// Returns the choices for how the server handles a client request.
    fn client_choices(&self) -> Vec<ClientHandling> {
        let others = || self.cluster.servers().without(self.server_id()).iter();
        let known = self.before.known_leader().filter(|leader| *leader != self.server_id());
        let other = others().find(|server| Some(*server) != known);
        let leaders = [known, other].into_iter().flatten().map(Some).chain([None]);
        [ClientHandling::Accept, ClientHandling::ReplyNow]
            .into_iter()
            .chain(leaders.map(ClientHandling::Redirect))
            .collect()
    }

    /// Returns whether the server runs a pre-vote before an election.
    fn uses_pre_vote(&self) -> bool {
        self.cluster.settings().raft.pre_vote || self.before.role().kind() == RoleKind::PreCandidate
    }

    /// Returns the choices for what the server's log contains after the input.
    fn log_choices(&self) -> Vec<Log> {
        let current = &self.before.persistent().log;
        let mut logs = vec![current.clone()];
        match self.input {
            SeatInput::Envelope(envelope) => {
                self.add_logs_after_message(&envelope.message, &mut logs)
            }
            SeatInput::Request(value) => {
                let term = self.before.current_term();
                let payload = self.appended_payload().unwrap_or(Payload::Value(*value));
                for term in [term, term + 1, current.last().term].into_iter().filter(|it| *it > 0) {
                    let mut log = current.clone();
                    log.push(Entry { term, payload });
                    logs.push(log);
                }
            }
            SeatInput::Timeout | SeatInput::Read => {}
        }
        logs
    }

    fn add_logs_after_message(&self, message: &Message, logs: &mut Vec<Log>) {
        let current = &self.before.persistent().log;
        match message {
            Message::AppendEntries(AppendEntries { prev, entries, .. }) => {
                let mut truncated = current.clone();
                if prev.index >= current.start().index {
                    truncated.truncate_from(prev.index + 1);
                }
                let with_entries = |log: &Log| {
                    let mut log = log.clone();
                    for &entry in entries.iter() {
                        log.push(entry);
                    }
                    log
                };
                logs.extend([with_entries(current), with_entries(&truncated), truncated]);
            }
            Message::InstallSnapshot(InstallSnapshot { last, .. }) => {
                logs.extend([current, &Log::default()].map(|log| compacted(log, *last)));
            }
            _ => {}
        }
    }

    /// Returns the payload of the entry that the server appended for a client request. The payload
    /// includes the client's session, if there is one.
    fn appended_payload(&self) -> Option<Payload> {
        self.step_events().find_map(|step| match step.effect {
            Effect::Appended { payload, .. } => Some(payload),
            _ => None,
        })
    }

    /// Returns the events that the server itself produced while handling the input.
    fn step_events(&self) -> impl Iterator<Item = &raft::StepEvent> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(server, step)) if *server == self.server_id() => {
                Some(step)
            }
            _ => None,
        })
    }

    /// Returns the messages that the server sent.
    fn sent_messages(&self) -> impl Iterator<Item = &Envelope> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(envelope))
                if envelope.from == self.server_id() =>
            {
                Some(&**envelope)
            }
            _ => None,
        })
    }

    fn response(&self) -> SeatResponse {
        let rejected =
            self.step_events().any(|step| matches!(step.effect, Effect::Rejected { .. }));
        let replied = self.sent_messages().any(|envelope| envelope.message.kind().is_reply());
        match (rejected, replied) {
            (true, _) => SeatResponse::No,
            (false, true) => SeatResponse::Yes,
            (false, false) => SeatResponse::Silence,
        }
    }

    fn receivers(&self) -> Receivers {
        let receivers: ServerSet = self.sent_messages().map(|envelope| envelope.to).collect();
        let from = match self.input {
            SeatInput::Envelope(envelope) => Some(envelope.from),
            _ => None,
        };
        if receivers.is_empty() {
            Receivers::Nobody
        } else if receivers.iter().all(|server| Some(server) == from) {
            Receivers::Sender
        } else {
            Receivers::Others
        }
    }

    /// Returns the kind of message that the server sent. If it sent several kinds, prefers one that
    /// is among the question's choices.
    fn sent_message_kind(&self) -> Option<MessageKind> {
        let sent = || self.sent_messages().map(|envelope| envelope.message.kind());
        let is_offered = |kind: &MessageKind| self.message_kind_choices().contains(kind);
        sent().find(is_offered).or_else(|| sent().next())
    }

    fn client_handling(&self) -> Option<ClientHandling> {
        let is_ready = |step: &raft::StepEvent| {
            matches!(
                step.effect,
                Effect::ReadReady { .. }
                    | Effect::ReadByLease { .. }
                    | Effect::ReadFromApplied { .. }
            )
        };
        if self.step_events().any(is_ready) {
            return Some(ClientHandling::ReplyNow);
        }
        self.step_events().find_map(|step| match step.effect {
            Effect::Appended { .. }
            | Effect::ReadAccepted { .. }
            | Effect::ReadIndexRequested { .. } => Some(ClientHandling::Accept),
            Effect::AnsweredFromSession { .. } => Some(ClientHandling::ReplyNow),
            Effect::Redirected { leader, .. } | Effect::ReadRedirected { leader, .. } => {
                Some(ClientHandling::Redirect(leader))
            }
            _ => None,
        })
    }

    /// Returns the Raft rule that determines the answer. This may be a rule that made the server do
    /// nothing.
    fn rule(&self, topic: Topic) -> Option<Rule> {
        let sent = || {
            self.sent_messages().find_map(|envelope| match envelope.origin {
                Origin::Sent(rule) => Some(rule),
                Origin::CopyOf(_) | Origin::Forged => None,
            })
        };
        let is_rejection = |step: &&raft::StepEvent| {
            matches!(
                step.effect,
                Effect::Rejected { .. }
                    | Effect::Ignored { .. }
                    | Effect::Redirected { .. }
                    | Effect::ReadRedirected { .. }
            )
        };
        let determines_answer = |step: &&raft::StepEvent| determines_answer(topic, &step.effect);
        let step = self
            .step_events()
            .find(determines_answer)
            .or_else(|| self.step_events().find(is_rejection));
        let by_topic = || match topic {
            Topic::Commit if self.before.is_leader() => Some(Rule::AdvanceCommitIndex),
            Topic::Commit => Some(Rule::FollowCommitIndex),
            Topic::Match(_) | Topic::Next(_) => Some(Rule::CountReplica),
            _ => None,
        };
        step.map(|step| step.rule)
            .or_else(by_topic)
            .or_else(sent)
            .or_else(|| self.step_events().next().map(|step| step.rule))
    }
}

/// Reads the value that a topic asks about from a server's state. Returns `None` if the state has
/// no such value.
fn answer_from_state(server: &Server, topic: Topic) -> Option<Answer> {
    let progress = |peer: ServerId| server.role().as_leader()?.progress.get(peer.slot()).copied();
    Some(match topic {
        Topic::Term => Answer::Number(server.current_term()),
        Topic::Vote => Answer::Server(server.persistent().voted_for),
        Topic::Role => Answer::Role(server.role().kind()),
        Topic::Log => Answer::Log(server.persistent().log.clone()),
        Topic::Commit => Answer::Number(server.volatile().commit_index),
        Topic::Match(peer) => Answer::Number(progress(peer)?.match_index),
        Topic::Next(peer) => Answer::Number(progress(peer)?.next_index),
        Topic::Response | Topic::Sends | Topic::Message | Topic::Client => return None,
    })
}

/// Returns whether an effect is the one that the topic asks about.
fn determines_answer(topic: Topic, effect: &Effect) -> bool {
    match topic {
        Topic::Response => matches!(effect, Effect::Rejected { .. } | Effect::Ignored { .. }),
        Topic::Term => matches!(effect, Effect::TermAdvanced { .. }),
        Topic::Vote => matches!(effect, Effect::Voted { .. }),
        Topic::Role => matches!(
            effect,
            Effect::BecamePreCandidate { .. }
                | Effect::BecameCandidate { .. }
                | Effect::BecameLeader { .. }
                | Effect::SteppedDown { .. }
                | Effect::VoteCounted { .. }
                | Effect::RejectionCounted { .. }
        ),
        Topic::Log => matches!(
            effect,
            Effect::Truncated { .. } | Effect::Appended { .. } | Effect::SnapshotInstalled { .. }
        ),
        Topic::Commit => {
            matches!(effect, Effect::CommitAdvanced { .. } | Effect::CommitHeldBack { .. })
        }
        Topic::Match(peer) | Topic::Next(peer) => {
            matches!(effect, Effect::Progressed { follower, .. } if *follower == peer)
        }
        Topic::Client => matches!(
            effect,
            Effect::Appended { .. }
                | Effect::ReadAccepted { .. }
                | Effect::ReadIndexRequested { .. }
                | Effect::AnsweredFromSession { .. }
        ),
        Topic::Sends | Topic::Message => false,
    }
}

fn compacted(log: &Log, last: EntryId) -> Log {
    let mut log = log.clone();
    log.compact(last);
    log
}
