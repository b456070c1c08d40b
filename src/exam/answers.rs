//! The answer buttons for an exam question.

use std::collections::BTreeSet;
use std::rc::Rc;

use exam::{ExamAnswer, Task};
use raft::ServerSet;
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AnswersProps {
    pub(crate) task: Rc<Task>,
    /// The choices that the user has submitted and may still change.
    #[prop_or_default]
    pub(crate) chosen: Option<BTreeSet<u8>>,
    /// The reason why the question can no longer be answered. When this is set, the correct choices
    /// are highlighted.
    #[prop_or_default]
    pub(crate) locked_reason: Option<AttrValue>,
    /// Whether the parent stores each selection in `chosen`. Otherwise, a selection counts only once
    /// it is submitted.
    #[prop_or_default]
    pub(crate) stores_selection: bool,
    /// The callback that receives each change of the selection.
    #[prop_or_default]
    pub(crate) onselect: Callback<BTreeSet<u8>>,
    /// The callback that receives the submitted selection, as indexes into [`Task::choices`].
    pub(crate) onanswer: Callback<BTreeSet<u8>>,
}

/// Renders the answer buttons. If several choices can be correct, the user selects at least one
/// and then submits.
#[component]
pub(crate) fn Answers(props: &AnswersProps) -> Html {
    let shared = use_shared();
    let draft = use_state_eq(|| None::<BTreeSet<u8>>);
    let AnswersProps { task, chosen, locked_reason, stores_selection, onselect, onanswer } = props;
    let is_multi_select = task.is_multiple_choice();
    let selected = draft.as_ref().filter(|_| locked_reason.is_none()).or(chosen.as_ref());
    let selected = selected.cloned().unwrap_or_default();
    let correct = locked_reason.as_ref().map_or_default(|_| task.correct_choices());
    let choice = |(nth, answer): (u8, ExamAnswer)| {
        let is_selected = selected.contains(&nth);
        let onclick = if is_multi_select {
            let next = selected.iter().copied().filter(|it| *it != nth);
            let next: BTreeSet<u8> = next.chain((!is_selected).then_some(nth)).collect();
            let setter = (!stores_selection).then(|| draft.setter());
            let onselect = onselect.clone();
            Callback::from(move |_: MouseEvent| {
                if let Some(setter) = &setter {
                    setter.set(Some(next.clone()));
                }
                onselect.emit(next.clone());
            })
        } else {
            onanswer.reform(move |_| [nth].into())
        };
        html! {
            <Button key={nth} name={name(&shared, answer)} class={classes!(correct.contains(&nth).then_some("right"))}
                pressed={(is_multi_select || chosen.is_some()).then_some(is_selected)} reason={locked_reason.clone()} {onclick} />
        }
    };
    let onclick = onanswer.reform({
        let selected = selected.clone();
        move |_| selected.clone()
    });
    let can_submit = *stores_selection || chosen.as_ref() != Some(&selected);
    let reason = selected.is_empty().then(|| shared.text(key!("exam-select-one")));
    html! {
        <div class="exam-answers" role="group" aria-label={shared.text(key!("exam-answers"))}>
            { for (0..).zip(task.choices()).map(choice) }
            if is_multi_select && locked_reason.is_none() && can_submit {
                <Button class="main" name={shared.text(key!("exam-answer"))} {reason} {onclick} />
            }
        </div>
    }
}

/// Returns the label of an answer.
pub(crate) fn name(shared: &Shared, answer: ExamAnswer) -> String {
    match answer {
        ExamAnswer::Is(true) => shared.texts.get(key!("exam-yes")),
        ExamAnswer::Is(false) => shared.texts.get(key!("exam-no")),
        ExamAnswer::UpTo(0) => shared.texts.get(key!("exam-none")),
        ExamAnswer::UpTo(index) => index.to_string(),
        ExamAnswer::Servers(servers) if servers.is_empty() => shared.texts.get(key!("exam-nobody")),
        ExamAnswer::Servers(servers) => server_list(servers),
    }
}

/// Returns the labels of these choices, separated by commas.
pub(super) fn names(shared: &Shared, task: &Task, chosen: &BTreeSet<u8>) -> String {
    let choices = (0..).zip(task.choices()).filter(|(nth, _)| chosen.contains(nth));
    choices.map(|(_, choice)| name(shared, choice)).collect::<Vec<_>>().join(", ")
}

/// Returns a comma-separated list of servers.
pub(super) fn server_list(servers: ServerSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(", ")
}
