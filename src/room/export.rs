//! The room's results as a CSV file, with one row per person and question.

use std::collections::BTreeSet;

use role_play::RolePlay;
use role_play::results::csv;
use room::{Client, ParticipantId, RoomQuestion};
use text::{Language, key};

use super::game_labels::{choice_text, question_and_rule, title};
use super::labels::name_by_id;
use crate::lesson::Library;
use crate::ui::shared::Shared;

/// Returns two labels that identify a poll. For a lesson, they are its title and the page number.
/// For the exam, they are its name and the question number.
pub(super) fn poll_name(
    shared: &Shared,
    library: &Library,
    question: &RoomQuestion,
) -> [String; 2] {
    let texts = &shared.texts;
    match question {
        RoomQuestion::Exam(number) => {
            let number = [("number", number.saturating_add(1).into())];
            [texts.get(key!("room-exam")), texts.with(key!("room-question-number"), &number)]
        }
        RoomQuestion::Page { lesson, page } => {
            let known = library.catalog.as_ref().and_then(|catalog| catalog.get(lesson));
            let page =
                texts.with(key!("room-page-number"), &[("number", page.saturating_add(1).into())]);
            [known.map_or_else(|| lesson.clone(), |lesson| lesson.title.clone()), page]
        }
    }
}

/// Formats a set of poll choices, such as `#1 #3`. The choices are numbered in the order in which
/// they appeared on screen.
fn numbered(library: &Library, question: Option<&RoomQuestion>, choices: &BTreeSet<u8>) -> String {
    let order = match (question, &library.catalog) {
        (Some(RoomQuestion::Page { lesson, page }), Some(catalog)) => {
            catalog.get(lesson).map(|lesson| lesson.choice_order(*page)).unwrap_or_default()
        }
        _ => Vec::new(),
    };
    let position = |nth: usize| order.iter().position(|it| *it == nth).unwrap_or(nth);
    let numbers = choices.iter().map(|nth| format!("#{}", position((*nth).into()) + 1));
    numbers.collect::<Vec<_>>().join(" ")
}

/// Returns the results as CSV. Participants who have left the room are omitted.
pub(super) fn results_csv(
    shared: &Shared,
    library: &Library,
    client: &Client,
    play: &RolePlay,
) -> String {
    let texts = &shared.texts;
    let mut answers: Vec<(ParticipantId, [String; 6], bool)> = Vec::new();
    for round in play.rounds() {
        for (group, decision) in (1..).zip(&round.groups).flat_map(|(number, group): (usize, _)| {
            group.decisions().iter().map(move |decision| (number, decision))
        }) {
            let topic = decision.question.topic;
            let cells = [
                title(shared, round.game),
                group.to_string(),
                decision.server.to_string(),
                texts.get(question_and_rule(topic).0),
                choice_text(shared, topic, &decision.given),
                choice_text(shared, topic, &decision.question.right),
            ];
            answers.push((decision.player, cells, decision.is_right()));
        }
    }
    for (number, scored) in (1_usize..).zip(client.journal().scored()) {
        let at_seat = || {
            let number = texts.with(key!("room-question-number"), &[("number", number.into())]);
            [texts.get(key!("room-lessons")), number]
        };
        let names =
            scored.question.as_ref().map_or_else(at_seat, |it| poll_name(shared, library, it));
        for (player, chosen, is_correct) in &scored.answers {
            let [activity, question] = names.clone();
            let [given, correct] =
                [chosen, &scored.right].map(|it| numbered(library, scored.question.as_ref(), it));
            let cells = [activity, String::new(), String::new(), question, given, correct];
            answers.push((*player, cells, *is_correct));
        }
    }
    answers.retain(|(player, ..)| client.room().participants.contains_key(player));
    answers.sort_by_key(|(player, ..)| *player);
    let row = |(player, cells, is_correct): (ParticipantId, [String; 6], bool)| -> Vec<String> {
        let person = [player.0.to_string(), name_by_id(shared, client.room(), player)];
        person.into_iter().chain(cells).chain([u8::from(is_correct).to_string()]).collect()
    };
    let rows: Vec<_> = [header(shared)].into_iter().chain(answers.into_iter().map(row)).collect();
    // Excel expects semicolons in locales that use a decimal comma.
    csv(&rows, if Language::of(texts).code() == "ru" { ';' } else { ',' })
}

fn header(shared: &Shared) -> Vec<String> {
    let columns = [
        key!("room-csv-participant"),
        key!("room-csv-name"),
        key!("room-csv-activity"),
        key!("room-csv-group"),
        key!("room-csv-server"),
        key!("room-csv-question"),
        key!("room-csv-answer"),
        key!("room-csv-solution"),
        key!("room-csv-points"),
    ];
    columns.map(|column| shared.texts.get(column)).into()
}
