//! The localized text of the questions and answers for a user who plays a server.

use lesson::seat::{
    Answer, ClientHandling, Points, Receivers, SeatInput, SeatResponse, Topic, Turn,
};
use raft::{Log, ServerId};
use text::{Key, key};

use super::cells::{entry_text, snapshot_text};
use crate::ui::shared::Shared;

pub(super) fn question_text(shared: &Shared, topic: Topic) -> String {
    let about = |key: Key, server: ServerId| shared.texts.with(key, &[("server", server.into())]);
    match topic {
        Topic::Response => shared.texts.get(key!("seat-ask-response")),
        Topic::Term => shared.texts.get(key!("seat-ask-term")),
        Topic::Vote => shared.texts.get(key!("seat-ask-vote")),
        Topic::Role => shared.texts.get(key!("seat-ask-role")),
        Topic::Log => shared.texts.get(key!("seat-ask-log")),
        Topic::Commit => shared.texts.get(key!("seat-ask-commit")),
        Topic::Match(server) => about(key!("seat-ask-match"), server),
        Topic::Next(server) => about(key!("seat-ask-next"), server),
        Topic::Sends => shared.texts.get(key!("seat-ask-sends")),
        Topic::Message => shared.texts.get(key!("seat-ask-message")),
        Topic::Client => shared.texts.get(key!("seat-ask-client")),
    }
}

pub(super) fn answer_text(shared: &Shared, turn: &Turn, answer: &Answer) -> String {
    let texts = &shared.texts;
    let kind = turn.message().map_or("", |envelope| envelope.message.kind().name());
    let kind = [("kind", kind.into())];
    match answer {
        Answer::Response(SeatResponse::Yes) => texts.with(key!("seat-yes"), &kind),
        Answer::Response(SeatResponse::No) => texts.with(key!("seat-no"), &kind),
        Answer::Response(SeatResponse::Silence) => texts.get(key!("seat-silence")),
        Answer::Number(number) => number.to_string(),
        Answer::Server(None) => texts.get(key!("seat-nobody")),
        Answer::Server(Some(server)) => server.to_string(),
        Answer::Role(role) => texts.get(explain::role_key(*role)),
        Answer::Log(log) => plain_text_log(shared, log),
        Answer::Sends(Receivers::Nobody) => texts.get(key!("seat-sends-nobody")),
        Answer::Sends(Receivers::Sender) => {
            turn.message().map_or_default(|envelope| envelope.from.to_string())
        }
        Answer::Sends(Receivers::Others) => texts.get(key!("seat-sends-others")),
        Answer::Message(None) => texts.get(key!("seat-message-none")),
        Answer::Message(Some(kind)) => kind.name().to_owned(),
        Answer::Client(service) => client_answer_text(shared, turn, *service),
    }
}

fn client_answer_text(shared: &Shared, turn: &Turn, service: ClientHandling) -> String {
    let texts = &shared.texts;
    match (service, turn.input()) {
        (ClientHandling::Accept, SeatInput::Read) => texts.get(key!("seat-client-make-sure")),
        (ClientHandling::Accept, _) => texts.get(key!("seat-client-append")),
        (ClientHandling::ReplyNow, _) => texts.get(key!("seat-client-at-once")),
        (ClientHandling::Redirect(Some(leader)), _) => {
            texts.with(key!("seat-client-send-on"), &[("leader", leader.into())])
        }
        (ClientHandling::Redirect(None), _) => texts.get(key!("seat-client-no-leader")),
    }
}

fn plain_text_log(shared: &Shared, log: &Log) -> String {
    let entries = log.entries().map(entry_text);
    let snapshot = (log.start().index > 0).then(|| snapshot_text(shared, log.start()));
    let parts: Vec<String> = snapshot.into_iter().chain(entries).collect();
    if parts.is_empty() { shared.texts.get(key!("seat-log-empty")) } else { parts.join(" ") }
}

/// Describes a score.
pub(super) fn score_text(
    shared: &Shared,
    key: Key,
    server: Option<ServerId>,
    points: Points,
) -> String {
    let name = server.map_or_default(|server| server.to_string());
    let args =
        [("server", name.into()), ("right", points.correct.into()), ("asked", points.asked.into())];
    shared.texts.with(key, &args)
}
