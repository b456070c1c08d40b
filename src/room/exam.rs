//! The exam as a live quiz for a room. Participants answer on their phones. The presenter's screen
//! shows how many have answered, and later shows the solution.
//!
//! The room's log holds only the question number. Each browser derives the question and its answer
//! from that number.

use std::collections::BTreeSet;
use std::rc::Rc;

use exam::Task;
use room::{Poll, RoomAction, RoomQuestion};
use text::key;
use yew::prelude::*;

use super::controller::RoomState;
use super::question::{RoomAnswers, VoteReceipt, own_vote};
use crate::exam::{Answers, ExamPage, NextButtons, SoloExam, Verdict, name, question, use_score};
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Renders the room's shared exam if this browser tab is presenting a room, and the single-user
/// exam otherwise.
#[component]
pub fn ExamSheet() -> Html {
    let room = use_context::<RoomState>().unwrap_or_default();
    let (score, onscore) = use_score();
    let (next, score) = (score.map(|score| score.number), score.unwrap_or_default());
    if room.is_presented() {
        let onnext = onscore.reform(move |number| score.at(number));
        return html! { <PresentedExam {next} {onnext} /> };
    }
    html! { <SoloExam {score} {onscore} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct PresentedExamProps {
    /// The number of the next question, once it is known.
    next: Option<u64>,
    /// The callback that sets the next question.
    onnext: Callback<u64>,
}

/// Renders the exam for the presenter. Opening the exam sends the next question to the room, unless
/// an exam question is already open there.
#[component]
fn PresentedExam(props: &PresentedExamProps) -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let (knows_room, asked, revealed) = state.client().map_or_else(Default::default, |client| {
        (client.is_caught_up(), client.room().exam_number(), client.shows_answer())
    });
    let task = use_memo(asked, |asked| exam::task((*asked)?).map(Rc::new));
    let has_asked = use_mut_ref(|| false);
    {
        let state = state.clone();
        let next = props.next.filter(|_| knows_room);
        use_effect_with((next, asked), move |&(next, asked)| {
            // Ask only once, so that a question withdrawn on another device does not come back.
            if let Some(next) = next
                && !has_asked.replace(true)
                && asked.is_none()
            {
                ask_room(&state, next);
            }
        });
    }
    {
        // Remember which question to ask next. It is the current question until its answer is
        // revealed, and then the one after it.
        let onnext = props.onnext.clone();
        let next = asked.map(|number| number + u64::from(revealed));
        use_effect_with(next, move |next| next.iter().for_each(|next| onnext.emit(*next)));
    }
    let (Some(number), Some(task)) = (asked, &*task) else {
        return html! { <ExamPage progress="" task={None::<Rc<Task>>}>{ "" }</ExamPage> };
    };
    let names = task.choices().into_iter().map(|choice| name(&shared, choice).into());
    let names: Vec<AttrValue> = names.collect();
    let onnext = {
        let state = state.clone();
        Callback::from(move |_: MouseEvent| ask_room(&state, exam::next_number(number)))
    };
    let can_reveal = state.session().is_some_and(|session| session.can_reveal());
    let reason = (!can_reveal).then(|| shared.text(key!("room-lost")));
    let onreveal = {
        let correct = task.correct_choices();
        Callback::from(move |_: MouseEvent| state.reveal_exam(correct.clone()))
    };
    let progress = shared.texts.with(key!("exam-number"), &[("number", (number + 1).into())]);
    html! {
        <ExamPage {progress} task={task.clone()}>
            <RoomAnswers {names} />
            if revealed {
                <div role="status"><Verdict task={task.clone()} is_correct=true /></div>
                <NextButtons task={task.clone()} {onnext} />
            } else {
                <div class="exam-answers">
                    <Button class="main" name={shared.text(key!("presenter-reveal"))} {reason} onclick={onreveal} />
                </div>
            }
        </ExamPage>
    }
}

/// Sends an exam question to the room.
fn ask_room(state: &RoomState, number: u64) {
    if let Some(task) = exam::task(number) {
        let choices = task.choices().len().try_into().unwrap_or(u8::MAX);
        let (question, several) = (RoomQuestion::Exam(number), task.is_multiple_choice());
        state.conduct(RoomAction::StartPoll(Poll { question, choices, several }));
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ParticipantExamProps {
    pub(super) number: u64,
    /// The room's status message, if any.
    pub(super) notice: Option<String>,
}

/// Renders the exam for a participant.
#[component]
pub(super) fn ParticipantExam(props: &ParticipantExamProps) -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let task = use_memo(props.number, |number| exam::task(*number).map(Rc::new));
    let draft = use_state_eq(|| None::<BTreeSet<u8>>);
    let (Some(client), Some(task)) = (state.client(), &*task) else {
        return html! {};
    };
    let (chosen, revealed) = (own_vote(&client).cloned(), client.room().is_revealed());
    let onanswer = {
        let (state, question) = (state.clone(), RoomQuestion::Exam(props.number));
        Callback::from(move |chosen| {
            state.ask(RoomAction::Vote { question: question.clone(), chosen, tapped_ms: None });
        })
    };
    let is_correct = chosen.as_ref().is_some_and(|chosen| *chosen == task.correct_choices());
    let is_unanswered = revealed && chosen.is_none();
    let is_unsent = draft.is_some() && *draft != chosen && !revealed;
    let onselect = Callback::from(move |selected| draft.set(Some(selected)));
    let locked_reason = revealed.then(|| shared.text(key!("room-revealed")));
    let below = html! {
        <>
            <Answers task={task.clone()} {chosen} {locked_reason} {onanswer} {onselect} />
            <div role="status">
                if is_unsent { <p>{ shared.text(key!("room-vote-unsent")) }</p> } else { <VoteReceipt /> }
                if is_unanswered { <p>{ shared.text(key!("exam-unanswered")) }</p> }
                if revealed { <Verdict task={task.clone()} {is_correct} /> }
                <p>{ props.notice.clone() }</p>
            </div>
        </>
    };
    html! {
        <section class="lessons exam" aria-label={shared.text(key!("exam-title"))}>
            { question(&shared, task, below) }
        </section>
    }
}
