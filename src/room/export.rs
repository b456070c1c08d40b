//! The room's results as a CSV file, with one row per answer.

use app_state::sync::Session;
use app_state::sync::review::answered_questions;
use room::{Client, ParticipantId};
use text::{Locale, key};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::game_labels::{choice_text, question_and_rule, title};
use super::labels::name_by_id;
use super::poll_labels::{LessonTexts, PollLabels};
use crate::lesson::{Library, library};
use crate::ui::button::Button;
use crate::ui::csv;
use crate::ui::download::save_text;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`ExportButton`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ExportButtonProps {
    /// The callback that returns the client with the room to export.
    pub(super) client: Callback<(), Option<Client>>,
    #[prop_or_default]
    pub(super) class: Classes,
}

/// Renders the button that saves the CSV file. It first fetches the lessons if the file quotes them. Without
/// them, the file still has every score.
#[component]
pub(super) fn ExportButton(props: &ExportButtonProps) -> Html {
    let shared = use_shared();
    let Library { catalog, .. } = use_context().unwrap_or_default();
    let has_failed = use_state_eq(|| false);
    let onclick = {
        let (shared, client, has_failed) =
            (shared.clone(), props.client.clone(), has_failed.setter());
        Callback::from(move |_: MouseEvent| {
            let Some(client) = client.emit(()) else { return has_failed.set(true) };
            let (shared, mut catalog, has_failed) =
                (shared.clone(), catalog.clone(), has_failed.clone());
            spawn_local(async move {
                let name = format!("raft-room-{}.csv", client.code());
                let session = Session::new(client, None);
                if catalog.is_none() && session.needs_lessons() {
                    catalog = library::load(Locale::of(&shared.texts)).await.ok();
                }
                let csv = results_csv(
                    &shared,
                    LessonTexts { catalog: catalog.as_deref(), session: &session },
                );
                has_failed.set(save_text(&csv, "text/csv;charset=utf-8", &name).is_err());
            });
        })
    };
    html! {
        <>
            <Button class={props.class.clone()} name={shared.text(key!("room-export"))} {onclick} />
            if *has_failed { <p role="alert">{ shared.text(key!("room-export-failed")) }</p> }
        </>
    }
}

/// A participant, the cells that describe their answer, whether it is correct, and whether it arrived late.
type Answer = (ParticipantId, [String; 6], Option<bool>, bool);

/// Returns the results as CSV. Participants who have left the room are omitted.
fn results_csv(shared: &Shared, lessons: LessonTexts<'_>) -> String {
    let (texts, client, play) = (&shared.texts, lessons.session.client(), lessons.session.play());
    let mut answers: Vec<Answer> = Vec::new();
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
                choice_text(shared, topic, &decision.question.correct),
            ];
            answers.push((decision.player, cells, Some(decision.is_correct()), false));
        }
    }
    for (number, asked) in (1_usize..).zip(answered_questions(client.room())) {
        let labels = match asked.question {
            Some(question) => PollLabels::new(shared, lessons, question),
            None => PollLabels::at_seat(shared, number),
        };
        for (participant, answer) in &asked.answers {
            let (activity, question) = (labels.activity.clone(), labels.question.clone());
            let [given, correct] =
                [answer.chosen, asked.correct].map(|choices| labels.answer(choices));
            let cells = [activity, String::new(), String::new(), question, given, correct];
            answers.push((*participant, cells, answer.is_correct, answer.is_late));
        }
    }
    answers.retain(|(player, ..)| client.room().participants.contains_key(player));
    answers.sort_by_key(|(player, ..)| *player);
    let row = |(player, cells, is_correct, is_late): Answer| -> Vec<String> {
        let person = [player.0.to_string(), name_by_id(shared, client.room(), player)];
        let points = match is_correct {
            Some(is_correct) => u8::from(is_correct).to_string(),
            None => texts.get(key!("room-csv-unscored")),
        };
        let remark = if is_late { texts.get(key!("room-csv-late")) } else { String::new() };
        person.into_iter().chain(cells).chain([points, remark]).collect()
    };
    let rows: Vec<_> = [header(shared)].into_iter().chain(answers.into_iter().map(row)).collect();
    csv::from_text(&rows, csv::separator(texts))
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
        key!("room-csv-remark"),
    ];
    columns.map(|column| shared.texts.get(column)).into()
}
