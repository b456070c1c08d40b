//! The ways to answer a question.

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
    /// The choices already submitted, where the answer can be changed.
    #[prop_or_default]
    pub(crate) chosen: Option<BTreeSet<u8>>,
    /// Why nothing can be answered any more. What is right is marked then.
    #[prop_or_default]
    pub(crate) settled: Option<AttrValue>,
    /// Takes the places of what was chosen among [`Task::choices`].
    pub(crate) onanswer: Callback<BTreeSet<u8>>,
}

/// Buttons that answer; where several can be meant, they are chosen first.
#[component]
pub(crate) fn Answers(props: &AnswersProps) -> Html {
    let shared = use_shared();
    let meant = use_state_eq(|| None::<BTreeSet<u8>>);
    let AnswersProps { task, chosen, settled, onanswer } = props;
    let several = task.takes_several();
    let marked = meant.as_ref().filter(|_| settled.is_none()).or(chosen.as_ref());
    let marked = marked.cloned().unwrap_or_default();
    let right = settled.as_ref().map(|_| task.right_choices()).unwrap_or_default();
    let choice = |(nth, answer): (u8, ExamAnswer)| {
        let is_marked = marked.contains(&nth);
        let onclick = if several {
            let next = marked.iter().copied().filter(|it| *it != nth);
            let next: BTreeSet<u8> = next.chain((!is_marked).then_some(nth)).collect();
            let setter = meant.setter();
            Callback::from(move |_: MouseEvent| setter.set(Some(next.clone())))
        } else {
            onanswer.reform(move |_| [nth].into())
        };
        html! {
            <Button key={nth} name={name(&shared, answer)} class={classes!(right.contains(&nth).then_some("right"))}
                pressed={(several || chosen.is_some()).then_some(is_marked)} reason={settled.clone()} {onclick} />
        }
    };
    let onclick = onanswer.reform({
        let marked = marked.clone();
        move |_| marked.clone()
    });
    html! {
        <div class="exam-answers" role="group" aria-label={shared.text(key!("exam-answers"))}>
            { for (0..).zip(task.choices()).map(choice) }
            if several && settled.is_none() && chosen.as_ref() != Some(&marked) {
                <Button class="main" name={shared.text(key!("exam-answer"))} {onclick} />
            }
        </div>
    }
}

/// An answer in words.
pub(crate) fn name(shared: &Shared, answer: ExamAnswer) -> String {
    match answer {
        ExamAnswer::Is(true) => shared.texts.get(key!("exam-yes")),
        ExamAnswer::Is(false) => shared.texts.get(key!("exam-no")),
        ExamAnswer::UpTo(0) => shared.texts.get(key!("exam-none")),
        ExamAnswer::UpTo(index) => index.to_string(),
        ExamAnswer::Servers(servers) if servers.is_empty() => shared.texts.get(key!("exam-nobody")),
        ExamAnswer::Servers(servers) => listed(servers),
    }
}

/// The names of servers, one after the other.
pub(super) fn listed(servers: ServerSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(", ")
}
