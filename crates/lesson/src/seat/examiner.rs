//! Builds the questions for a turn and derives the correct answers from the simulation.

use cluster::{Cluster, Envelope, Event, EventKind, NetworkEvent, Origin, ServerEvent};
use raft::{
    self, AppendEntries, Effect, Entry, EntryId, InstallSnapshot, Log, Message, MessageKind,
    Payload, RoleKind, Rule, Server, ServerId, ServerSet,
};

use super::question::{
    Answer, Call, MAX_QUESTIONS, Question, Receivers, SeatResponse, Service, Topic,
};

/// A builder for the questions about one server, given its state before and after the input.
pub(super) struct Examiner<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) call: &'a Call,
    pub(super) before: &'a Server,
    pub(super) after: &'a Server,
    pub(super) events: &'a [Event],
}

impl Examiner<'_> {
    pub(super) fn questions(&self) -> Vec<Question> {
        let asked = self.topics().into_iter().filter_map(|topic| self.question(topic));
        asked.take(MAX_QUESTIONS).collect()
    }

    /// Returns the server that the reader plays.
    fn own(&self) -> ServerId {
        self.before.id()
    }

    /// Returns the possible topics for this input and role, most important first. They do not
    /// depend on the outcome, so that a question does not give away its answer.
    fn topics(&self) -> Vec<Topic> {
        match self.call {
            Call::Envelope(envelope) => self.topics_of(envelope),
            Call::Timeout => vec![Topic::Role, Topic::Term, Topic::Vote, Topic::Message],
            Call::Request(_) => vec![Topic::Client, Topic::Log, Topic::Commit, Topic::Message],
            Call::Read => vec![Topic::Client, Topic::Message],
        }
    }

    fn topics_of(&self, envelope: &Envelope) -> Vec<Topic> {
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
            // The leader replies to a follower's read only after a majority has confirmed its
            // leadership.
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
                let (matches, next) = (Topic::Match(from), Topic::Next(from));
                vec![Some(matches), Some(next), Some(Topic::Commit), Some(Topic::Sends)]
            }
            MessageKind::RequestVoteReply
            | MessageKind::AppendEntriesReply
            | MessageKind::InstallSnapshotReply
            | MessageKind::ReadIndexReply => vec![Some(Topic::Role), term, Some(Topic::Sends)],
        };
        topics.into_iter().flatten().collect()
    }

    fn question(&self, topic: Topic) -> Option<Question> {
        let (present, right) = match topic {
            Topic::Response => (None, Answer::Response(self.response())),
            Topic::Sends => {
                (Some(Answer::Sends(Receivers::Nobody)), Answer::Sends(self.receivers()))
            }
            Topic::Message => (Some(Answer::Message(None)), Answer::Message(self.message())),
            Topic::Client => (None, Answer::Client(self.service()?)),
            _ => (from_state(self.before, topic), from_state(self.after, topic)?),
        };
        let mut choices = self.choices(topic);
        if !choices.is_empty() && !choices.contains(&right) {
            choices.push(right.clone());
        }
        // Skip a question that has only one possible answer.
        let has_choice = choices.len() != 1;
        has_choice.then(|| Question { topic, present, choices, right, rule: self.rule(topic) })
    }

    /// Returns the distinct choices for a topic, or none if the answer is a number.
    fn choices(&self, topic: Topic) -> Vec<Answer> {
        let choices: Vec<Answer> = match topic {
            Topic::Response => [SeatResponse::Yes, SeatResponse::No, SeatResponse::Silence]
                .map(Answer::Response)
                .into(),
            Topic::Vote => {
                let present = self.before.persistent().voted_for;
                let other = match self.call {
                    Call::Envelope(envelope) => Some(envelope.from),
                    _ => self.before.known_leader(),
                };
                [None, present, other, Some(self.own())].map(Answer::Server).into()
            }
            Topic::Role => {
                let uses_pre_vote = self.uses_pre_vote();
                let is_possible =
                    |role: &RoleKind| uses_pre_vote || *role != RoleKind::PreCandidate;
                RoleKind::ALL.into_iter().filter(is_possible).map(Answer::Role).collect()
            }
            Topic::Log => self.logs().into_iter().map(Answer::Log).collect(),
            Topic::Sends => {
                let has_others = self.cluster.servers().len() > 2;
                let others = has_others.then_some(Receivers::Others);
                let all = [Receivers::Nobody, Receivers::Sender].into_iter().chain(others);
                all.map(Answer::Sends).collect()
            }
            Topic::Message => {
                let kinds = self.kinds().into_iter().map(Some);
                [None].into_iter().chain(kinds).map(Answer::Message).collect()
            }
            Topic::Client => self.services().into_iter().map(Answer::Client).collect(),
            Topic::Term | Topic::Commit | Topic::Match(_) | Topic::Next(_) => Vec::new(),
        };
        choices.into_iter().fold(Vec::new(), |mut each, choice| {
            if !each.contains(&choice) {
                each.push(choice);
            }
            each
        })
    }

    /// Returns the message kinds to offer, right or wrong.
    fn kinds(&self) -> Vec<MessageKind> {
        let call = match self.call {
            Call::Read => MessageKind::ReadIndex,
            Call::Timeout if self.uses_pre_vote() => MessageKind::PreVote,
            _ => MessageKind::RequestVote,
        };
        vec![MessageKind::RequestVote, MessageKind::AppendEntries, call]
    }

    /// Returns the ways of handling a client to offer, right or wrong.
    fn services(&self) -> Vec<Service> {
        let others = || self.cluster.servers().without(self.own()).iter();
        let known = self.before.known_leader().filter(|leader| *leader != self.own());
        let other = others().find(|server| Some(*server) != known);
        let leaders = [known, other].into_iter().flatten().map(Some).chain([None]);
        [Service::Take, Service::AtOnce].into_iter().chain(leaders.map(Service::SendOn)).collect()
    }

    /// Returns whether the server runs a pre-vote before an election.
    fn uses_pre_vote(&self) -> bool {
        self.cluster.settings().raft.pre_vote || self.before.role().kind() == RoleKind::PreCandidate
    }

    /// Returns the resulting logs to offer, right or wrong.
    fn logs(&self) -> Vec<Log> {
        let present = &self.before.persistent().log;
        let mut logs = vec![present.clone()];
        match self.call {
            Call::Envelope(envelope) => self.logs_of(&envelope.message, &mut logs),
            Call::Request(value) => {
                let term = self.before.current_term();
                let payload = self.appended().unwrap_or(Payload::Value(*value));
                for term in [term, term + 1, present.last().term].into_iter().filter(|it| *it > 0) {
                    let mut log = present.clone();
                    log.push(Entry { term, payload });
                    logs.push(log);
                }
            }
            Call::Timeout | Call::Read => {}
        }
        logs
    }

    fn logs_of(&self, message: &Message, logs: &mut Vec<Log>) {
        let present = &self.before.persistent().log;
        match message {
            Message::AppendEntries(AppendEntries { prev, entries, .. }) => {
                let mut cut = present.clone();
                if prev.index >= present.start().index {
                    cut.truncate_from(prev.index + 1);
                }
                let longer = |log: &Log| {
                    let mut log = log.clone();
                    for &entry in entries.iter() {
                        log.push(entry);
                    }
                    log
                };
                logs.extend([longer(present), longer(&cut), cut]);
            }
            Message::InstallSnapshot(InstallSnapshot { last, .. }) => {
                logs.extend([present, &Log::default()].map(|log| compacted(log, *last)));
            }
            _ => {}
        }
    }

    /// Returns the payload of the entry appended for a client, including its session if it has one.
    fn appended(&self) -> Option<Payload> {
        self.step_events().find_map(|acted| match acted.effect {
            Effect::Appended { payload, .. } => Some(payload),
            _ => None,
        })
    }

    /// Returns the events of the server's own step.
    fn step_events(&self) -> impl Iterator<Item = &raft::StepEvent> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Acted(server, acted)) if *server == self.own() => {
                Some(acted)
            }
            _ => None,
        })
    }

    /// Returns the messages that the server sent.
    fn sent(&self) -> impl Iterator<Item = &Envelope> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(envelope)) if envelope.from == self.own() => {
                Some(&**envelope)
            }
            _ => None,
        })
    }

    fn response(&self) -> SeatResponse {
        let refused =
            self.step_events().any(|acted| matches!(acted.effect, Effect::Refused { .. }));
        let answers = self.sent().any(|envelope| envelope.message.kind().is_reply());
        match (refused, answers) {
            (true, _) => SeatResponse::No,
            (false, true) => SeatResponse::Yes,
            (false, false) => SeatResponse::Silence,
        }
    }

    fn receivers(&self) -> Receivers {
        let receivers: ServerSet = self.sent().map(|envelope| envelope.to).collect();
        let from = match self.call {
            Call::Envelope(envelope) => Some(envelope.from),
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

    /// Returns the kind of message that the server sent, preferring one of the offered kinds.
    fn message(&self) -> Option<MessageKind> {
        let sent = || self.sent().map(|envelope| envelope.message.kind());
        let is_offered = |kind: &MessageKind| self.kinds().contains(kind);
        sent().find(is_offered).or_else(|| sent().next())
    }

    fn service(&self) -> Option<Service> {
        let is_ready = |acted: &raft::StepEvent| {
            matches!(
                acted.effect,
                Effect::ReadReady { .. }
                    | Effect::ReadByLease { .. }
                    | Effect::ReadFromApplied { .. }
            )
        };
        if self.step_events().any(is_ready) {
            return Some(Service::AtOnce);
        }
        self.step_events().find_map(|acted| match acted.effect {
            Effect::Appended { .. } | Effect::ReadTaken { .. } | Effect::IndexAsked { .. } => {
                Some(Service::Take)
            }
            Effect::KnowsAnswer { .. } => Some(Service::AtOnce),
            Effect::Redirected { leader, .. } | Effect::ReadRedirected { leader, .. } => {
                Some(Service::SendOn(leader))
            }
            _ => None,
        })
    }

    /// Returns the rule that determines the answer, whether it made the server act or do nothing.
    fn rule(&self, topic: Topic) -> Option<Rule> {
        let sent = || {
            self.sent().find_map(|envelope| match envelope.origin {
                Origin::Sent(rule) => Some(rule),
                Origin::CopyOf(_) | Origin::Forged => None,
            })
        };
        let refuses = |acted: &&raft::StepEvent| {
            matches!(
                acted.effect,
                Effect::Refused { .. }
                    | Effect::Ignored { .. }
                    | Effect::Redirected { .. }
                    | Effect::ReadRedirected { .. }
            )
        };
        let decides = |acted: &&raft::StepEvent| decides(topic, &acted.effect);
        let acted = self.step_events().find(decides).or_else(|| self.step_events().find(refuses));
        let by_topic = || match topic {
            Topic::Commit if self.before.is_leader() => Some(Rule::AdvanceCommitIndex),
            Topic::Commit => Some(Rule::FollowCommitIndex),
            Topic::Match(_) | Topic::Next(_) => Some(Rule::CountReplica),
            _ => None,
        };
        acted
            .map(|acted| acted.rule)
            .or_else(by_topic)
            .or_else(sent)
            .or_else(|| self.step_events().next().map(|acted| acted.rule))
    }
}

/// Reads the answer to a topic from a server's state. Returns `None` if the state does not contain
/// it.
fn from_state(server: &Server, topic: Topic) -> Option<Answer> {
    let progress = |of: ServerId| server.role().as_leader()?.progress.get(of.slot()).copied();
    Some(match topic {
        Topic::Term => Answer::Number(server.current_term()),
        Topic::Vote => Answer::Server(server.persistent().voted_for),
        Topic::Role => Answer::Role(server.role().kind()),
        Topic::Log => Answer::Log(server.persistent().log.clone()),
        Topic::Commit => Answer::Number(server.volatile().commit_index),
        Topic::Match(of) => Answer::Number(progress(of)?.match_index),
        Topic::Next(of) => Answer::Number(progress(of)?.next_index),
        Topic::Response | Topic::Sends | Topic::Message | Topic::Client => return None,
    })
}

/// Returns whether an effect is the one that the topic asks about.
fn decides(topic: Topic, effect: &Effect) -> bool {
    match topic {
        Topic::Response => matches!(effect, Effect::Refused { .. } | Effect::Ignored { .. }),
        Topic::Term => matches!(effect, Effect::TermAdvanced { .. }),
        Topic::Vote => matches!(effect, Effect::Voted { .. }),
        Topic::Role => matches!(
            effect,
            Effect::BecamePreCandidate { .. }
                | Effect::BecameCandidate { .. }
                | Effect::BecameLeader { .. }
                | Effect::SteppedDown { .. }
                | Effect::VoteCounted { .. }
                | Effect::RefusalCounted { .. }
        ),
        Topic::Log => matches!(
            effect,
            Effect::Truncated { .. } | Effect::Appended { .. } | Effect::SnapshotInstalled { .. }
        ),
        Topic::Commit => {
            matches!(effect, Effect::CommitAdvanced { .. } | Effect::CommitHeldBack { .. })
        }
        Topic::Match(of) | Topic::Next(of) => {
            matches!(effect, Effect::Progressed { follower, .. } if *follower == of)
        }
        Topic::Client => matches!(
            effect,
            Effect::Appended { .. }
                | Effect::ReadTaken { .. }
                | Effect::IndexAsked { .. }
                | Effect::KnowsAnswer { .. }
        ),
        Topic::Sends | Topic::Message => false,
    }
}

fn compacted(log: &Log, last: EntryId) -> Log {
    let mut log = log.clone();
    log.compact(last);
    log
}
