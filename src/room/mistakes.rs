//! The entries of the lists of mistakes, on the projector and on a phone.

use role_play::results::{Subject, Tally, most_missed};
use role_play::{Decision, Topic};
use text::key;
use yew::prelude::*;

use super::game_labels::{question_and_rule, topic_title};
use super::poll_labels::{LessonTexts, PollLabels};
use crate::ui::shared::Shared;

/// The localized description of a subject that was missed.
pub(super) struct Mistake {
    /// The rule's title, or the whole question.
    heading: String,
    /// The lesson or exam that asked the question.
    source: Option<String>,
    /// The rule, or the correct answer.
    solution: String,
    /// The reason for the correct answer.
    reason: Option<String>,
}

impl Mistake {
    pub(super) fn new(shared: &Shared, lessons: LessonTexts<'_>, subject: &Subject) -> Self {
        let texts = &shared.texts;
        match subject {
            Subject::Rule(topic) => Self::of_rule(shared, *topic),
            Subject::Poll { question, correct } => {
                let labels = PollLabels::new(shared, lessons, question);
                let answer = [("answer", labels.answer(correct).into())];
                Self {
                    solution: texts.with(key!("room-missed-answer"), &answer),
                    heading: labels.wording,
                    source: Some(labels.activity),
                    reason: labels.reason,
                }
            }
        }
    }

    fn of_rule(shared: &Shared, topic: Topic) -> Self {
        Self {
            heading: shared.texts.get(topic_title(topic)),
            source: None,
            solution: shared.texts.get(question_and_rule(topic).1),
            reason: None,
        }
    }

    /// Renders a list item that says how many of the answers were wrong. It omits the reason, which
    /// the presenter gives.
    pub(super) fn with_tally(self, shared: &Shared, tally: Tally) -> Html {
        let counts = [("wrong", tally.wrong().into()), ("answered", tally.answered.into())];
        let count = shared.texts.with(key!("room-missed-count"), &counts);
        Self { reason: None, ..self }.item(Some(count))
    }

    /// Renders a list item for a participant who made this mistake `count` times.
    pub(super) fn for_review(self, shared: &Shared, count: usize) -> Html {
        let times = || shared.texts.with(key!("room-missed-times"), &[("count", count.into())]);
        self.item((count > 1).then(times))
    }

    fn item(self, count: Option<String>) -> Html {
        let details: Vec<String> = self.source.into_iter().chain(count).collect();
        html! {
            <li>
                <b>{ self.heading }</b>{ " " }<small>{ details.join(" · ") }</small>
                <p>{ self.solution }</p>
                if let Some(reason) = self.reason { <p>{ reason }</p> }
            </li>
        }
    }
}

/// Renders a list item for each rule that these answers in a game got wrong, starting with the most
/// frequently missed.
pub(super) fn missed_rules<'a>(
    shared: &Shared,
    decisions: impl Iterator<Item = &'a Decision>,
) -> Vec<Html> {
    let item = |(subject, tally)| match subject {
        Subject::Rule(topic) => Some(Mistake::of_rule(shared, topic).with_tally(shared, tally)),
        Subject::Poll { .. } => None,
    };
    most_missed(decisions.map(Decision::graded)).into_iter().filter_map(item).collect()
}
