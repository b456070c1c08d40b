//! Does every task of every lesson as a learner would: by clicking whichever control the page
//! highlights, until the task is done. The learner knows what each control does, but not the task.

use std::fs;
use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, LinkDirections, Panel, Reading,
    SeatAction, UiAction,
};
use cluster::{Command, EnvelopeId};
use lesson::{Lesson, Target};
use raft::{BreakableRule, ServerId};
use raft_workshop::app::controls::action_bar;
use raft_workshop::app::header::{Header, HeaderProps};
use raft_workshop::in_flight::in_flight;
use raft_workshop::lesson::highlights::selector;
use raft_workshop::lesson::{PollSlots, lesson_page};
use raft_workshop::panels::panel;
use raft_workshop::stage::paint::Painter;
use raft_workshop::stage::view::{StageOptions, stage};
use raft_workshop::ui::names::switch_action;
use scraper::ElementRef;
use script::switches::Switch;
use test_support::s;
use text::Texts;
use yew::{Callback, html};

use super::super::render::{self, Rendered};
use super::super::states::fresh;

/// The number of clicks after which the learner gives up.
const MAX_CLICKS: usize = 8;

pub(super) fn lessons() -> Vec<Rc<Lesson>> {
    let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/static/lessons/en"));
    let read = |file: std::io::Result<fs::DirEntry>| {
        let path = file.expect("the directory is readable").path();
        let slug = path.file_stem().expect("the file has a name").to_string_lossy();
        let text = fs::read_to_string(&path).expect("the lesson is readable");
        Rc::new(lesson::read(&slug, &text).expect("the lesson is valid"))
    };
    files.expect("there are lessons").map(read).collect()
}

fn reading(state: &AppState) -> &Reading {
    state.lessons().open_reading().expect("the lesson is open")
}

fn server(name: &str) -> ServerId {
    s(name[1..].parse().expect("a server has a number"))
}

/// Renders the parts of the page that have controls. The stage and the menu take the longest, so
/// they are left out unless `is_complete` is set.
fn render(state: &AppState, is_complete: bool) -> Rendered {
    let parts = html! {
        <>
            { lesson_page(state, PollSlots::default()) }
            { panel(state) }
            if is_complete {
                <Header ..HeaderProps::of(state, Callback::noop(), None) />
                { action_bar(state) }
                { stage(state, StageOptions::default(), &Painter::default()) }
            } else if state.ui().selected_message().is_some() {
                { in_flight(state, &Texts::english()) }
            }
        </>
    };
    render::fragment(state, parts)
}

/// Returns the highlighted control. Of several messages, that is the one marked as the next.
fn highlighted<'a>(page: &'a Rendered, state: &AppState) -> Result<ElementRef<'a>, String> {
    let in_text = || reading(state).text_targets().into_iter().find(is_button);
    let control = match page.all(".lesson-task").first() {
        Some(task) => task.attr("data-control").expect("a task has a control").to_owned(),
        None => selector(&in_text().ok_or("neither the task nor the text names a control")?),
    };
    let found = page.all(&format!(":is({control}):is([data-note], [data-action], [role=switch])"));
    let enabled = || found.iter().filter(|element| element.attr("disabled").is_none());
    let next = enabled().find(|element| element.attr("data-next").is_some());
    next.or(enabled().next()).copied().ok_or(format!("the page does not offer {control}"))
}

fn is_button(target: &Target) -> bool {
    matches!(target, Target::Button(_))
}

/// Returns the action of a message, a rule's switch or a control with a `data-action`.
fn action_of(control: ElementRef<'_>, state: &AppState) -> Action {
    if let Some(id) = control.attr("data-note") {
        let id = EnvelopeId(id.parse().expect("a message has a number"));
        return UiAction::SelectMessage(Some(id)).into();
    }
    let mut boxes = control.ancestors().filter_map(ElementRef::wrap);
    if let Some(name) = boxes.find_map(|outer| outer.attr("data-rule")) {
        let rule = BreakableRule::ALL.into_iter().find(|rule| rule.name() == name);
        return ClusterAction::ToggleRule(rule.expect("the rule exists")).into();
    }
    let name = control.attr("data-action").expect("the control has a name");
    if let Some(switch) = Switch::ALL.into_iter().find(|&switch| switch_action(switch) == name) {
        let is_off = control.attr("aria-checked") == Some("false");
        return ClusterAction::Switch(switch, is_off.then_some(switch.range().0)).into();
    }
    let target = Target::from_name(&format!("button-{name}")).or_else(|| Target::from_name(name));
    match target.as_ref().and_then(Panel::opened_by) {
        Some(panel) => UiAction::Open(panel).into(),
        None => named_action(name, state),
    }
}

fn named_action(name: &str, state: &AppState) -> Action {
    let message = || state.ui().selected_message().expect("a message is selected");
    let directions =
        if state.ui().cuts_one_way() { LinkDirections::One } else { LinkDirections::Both };
    match name.split('-').collect::<Vec<_>>()[..] {
        ["deliver"] => ClusterAction::Deliver(message()).into(),
        ["drop"] => ClusterAction::Execute(Command::Drop(message())).into(),
        ["duplicate"] => ClusterAction::Execute(Command::Duplicate(message())).into(),
        ["hold"] => ClockAction::ToggleHold.into(),
        ["crash", "leader"] => ClusterAction::CrashLeader.into(),
        ["request"] => ClusterAction::Request(None).into(),
        ["member", name] => UiAction::ToggleMember(server(name)).into(),
        ["apply", "members"] => ClusterAction::ChangeMembers.into(),
        ["side", name] => UiAction::NextSide(server(name)).into(),
        ["apply", "split"] => ClusterAction::SplitAsPrepared.into(),
        ["link", from, to] => {
            ClusterAction::ToggleLink(server(from), server(to), directions).into()
        }
        ["disk", "lies"] => {
            let Some(Panel::Server(server)) = state.ui().panel() else {
                panic!("no server is open")
            };
            Action::play_lines(&format!("set disk lies {server}"))
        }
        [name, "request"] => ClusterAction::Request(Some(server(name))).into(),
        [name, command] if name.starts_with('S') => {
            Action::play_lines(&format!("{command} {name}"))
        }
        // Any other control is named after its script line.
        _ => Action::play_lines(name),
    }
}

/// Does the current task. If that opens a role form, the form is submitted.
fn do_task(mut state: AppState) -> Result<AppState, String> {
    let steps = reading(&state).steps();
    for _ in 0..MAX_CLICKS {
        let is_in_side_column = state.ui().selected_message().is_some()
            || (state.ui().panel().is_some() && !reading(&state).has_one_way_task());
        let page = render(&state, !is_in_side_column);
        let action = action_of(highlighted(&page, &state)?, &state);
        state = state.after(action.clone());
        if state.playback().prompt().is_some() {
            state = state.after(LessonAction::Forward);
        }
        if state.has_diverged() {
            return Err(format!("{action:?} leaves the lesson"));
        }
        if reading(&state).steps() != steps {
            return Ok(state);
        }
    }
    Err(format!("the task takes more than {MAX_CLICKS} clicks"))
}

/// Returns an error if a panel or a button has outlived the page's tasks.
fn check_tidy(state: &AppState) -> Result<(), String> {
    let reading = reading(state);
    if let Some(panel) = state.ui().panel().filter(|&panel| reading.task_panel() != Some(panel)) {
        return Err(format!("{panel:?} stays open"));
    }
    let (done, count) = reading.steps();
    match reading.text_targets().into_iter().find(is_button).filter(|_| done == count) {
        Some(button) => Err(format!("{button} stays highlighted")),
        None => Ok(()),
    }
}

#[test]
fn every_task_can_be_done_by_clicking_what_is_highlighted() {
    let (mut failures, mut tasks) = (Vec::new(), 0);
    let lessons = lessons();
    for lesson in &lessons {
        let mut state = fresh(3).after(LessonAction::Open(lesson.clone(), 0));
        while !reading(&state).is_free_play() {
            let task = reading(&state).requested_action().cloned();
            let Some(task) = task.filter(|_| state.playback().prompt().is_none()) else {
                state = state.after(LessonAction::Forward);
                continue;
            };
            if state.seats().verdict().is_some() {
                state = state.after(SeatAction::Continue);
                continue;
            }
            tasks += 1;
            let page = reading(&state).page() + 1;
            match do_task(state.clone()).and_then(|done| check_tidy(&done).map(|()| done)) {
                Ok(done) => state = done,
                Err(failure) => {
                    failures.push(format!("{} {page}: {task}: {failure}", lesson.slug));
                    state = state.after(LessonAction::Forward);
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    let is_task = |line: &&script::Statement| matches!(line.command, script::Instruction::You(_));
    let written: usize = lessons.iter().map(|lesson| lesson.lines().filter(is_task).count()).sum();
    assert_eq!(tasks, written);
}
