//! The bottom bar, with the playback controls on the left and the cluster commands on the right.

use std::rc::Rc;

use app_state::{
    AppState, ClockAction, ClusterAction, Notice, Panel, Speed, TravelAction, UiAction,
};
use cluster::{Cluster, Command};
use text::{Key, key};
use yew::prelude::*;

use super::deferred::{Deferred, Part};
use super::request::{Field, Request};
use crate::status::notice::{NoticeLine, notice_text, reason_to_disable};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::speed::speed_buttons;

/// Renders the bottom bar.
pub fn action_bar(state: &AppState) -> Html {
    html! {
        <footer class="actions">
            <NoticeLine notice={state.ui().notice().cloned()}
                new_run={html! { <Deferred part={Part::FromHere(state.timeline().stop_reason())} /> }} />
            <ClockButtons ..ClockProps::of(state) />
            <ClusterButtons cluster={state.cluster().clone()}
                split_open={state.ui().panel() == Some(Panel::Split)}
                field={Field::of(state)} />
            <RevealToggle label={key!("button-more-controls")} name="more-controls" />
        </footer>
    }
}

/// Properties of [`RevealToggle`].
#[derive(Clone, PartialEq, Properties)]
pub struct RevealToggleProps {
    /// The button's label.
    pub label: Key,
    /// The button's class and `data-action`, which the stylesheet refers to.
    pub name: &'static str,
}

/// Renders a toggle button that reveals content that does not fit on a phone screen. The stylesheet
/// shows that content while the toggle is on.
#[component]
pub fn RevealToggle(props: &RevealToggleProps) -> Html {
    let shared = use_shared();
    let is_open = use_state(|| false);
    let (pressed, icon) = (*is_open, if *is_open { Icon::Down } else { Icon::Up });
    html! {
        <Button class={classes!("reveal", props.name, pressed.then_some("on"))} name={shared.text(props.label)} action={props.name}
            {icon} compact=true {pressed} onclick={move |_| is_open.set(!*is_open)} />
    }
}

/// Renders the smaller set of controls for an embedded page: just the playback buttons and the
/// notice line.
pub(crate) fn embedded_action_bar(state: &AppState) -> Html {
    html! {
        <>
            <NoticeLine class="embedded-notice" notice={state.ui().notice().cloned()}
                new_run={html! { <Deferred part={Part::FromHere(state.timeline().stop_reason())} /> }} />
            <EmbeddedClockButtons ..ClockProps::of(state) />
        </>
    }
}

/// Properties of the playback buttons.
#[derive(Clone, PartialEq, Properties)]
struct ClockProps {
    playing: bool,
    holding: bool,
    can_go_back: bool,
    /// The key that has the same effect as the Step button, if there is one.
    step_key: Option<&'static str>,
    /// The reason why the Step button is disabled, or `None` if there is a next step.
    step_rejection: Option<Notice>,
    /// The reason why the Play button is disabled, or `None` if the clock can run.
    play_rejection: Option<Notice>,
    speed: Speed,
}

impl ClockProps {
    fn of(state: &AppState) -> Self {
        let timeline = state.timeline();
        let ending = timeline.is_replay_over().then_some(Notice::ReplayOver);
        let arrow_steps = state.step_advances_lesson() || !state.arrow_is_forward_key();
        Self {
            playing: state.is_playing(),
            holding: state.timeline().is_holding(),
            can_go_back: state.can_go_back(),
            step_key: arrow_steps.then_some("→"),
            step_rejection: timeline.check_step().err().map(Notice::Rejected).or(ending.clone()),
            play_rejection: timeline.stop_reason().map(Notice::Rejected).or(ending),
            speed: state.playback().speed(),
        }
    }

    fn play_pause(&self, shared: &Shared) -> (AttrValue, Icon) {
        match self.playing {
            true => (shared.text(key!("button-pause")), Icon::Pause),
            false => (shared.text(key!("button-play")), Icon::Play),
        }
    }

    fn back_rejection(&self, shared: &Shared) -> Option<AttrValue> {
        (!self.can_go_back).then(|| shared.text(key!("notice-nothing-before")))
    }
}

fn rejection_text(shared: &Shared, rejection: Option<&Notice>) -> Option<AttrValue> {
    rejection.map(|rejection| notice_text(&shared.texts, rejection).into())
}

/// Renders the buttons for playback and speed.
#[component]
fn ClockButtons(props: &ClockProps) -> Html {
    let shared = use_shared();
    let (name, icon) = props.play_pause(&shared);
    html! {
        <div class="actions-clock" role="group" aria-label={shared.text(key!("actions-clock"))}>
            <Button name={shared.text(key!("button-back"))} key_name="←" action="back" icon={Icon::Back}
                reason={props.back_rejection(&shared)} onclick={shared.callback(TravelAction::Back)} />
            <Button class={classes!((!props.holding).then_some("main"))} key_name="Space" action="play" {name} {icon}
                reason={rejection_text(&shared, props.play_rejection.as_ref())}
                onclick={shared.callback(ClockAction::PlayPause)} />
            <Button class={classes!(props.holding.then_some("main"))} name={shared.text(key!("button-step"))} key_name={props.step_key} action="step" icon={Icon::Step}
                reason={rejection_text(&shared, props.step_rejection.as_ref())}
                onclick={shared.callback(ClockAction::Step)} />
            <Button class="switch" name={shared.text(key!("button-hold"))} key_name="H" action="hold" pressed={props.holding}
                onclick={shared.callback(ClockAction::ToggleHold)} />
            { speed_buttons(&shared.texts, props.speed, None, &|action| shared.callback(action)) }
        </div>
    }
}

#[component]
fn EmbeddedClockButtons(props: &ClockProps) -> Html {
    let shared = use_shared();
    let (name, icon) = props.play_pause(&shared);
    html! {
        <footer class="embedded-actions" role="group" aria-label={shared.text(key!("actions-clock"))}>
            <Button name={shared.text(key!("button-back"))} icon={Icon::Back} compact=true action="back"
                reason={props.back_rejection(&shared)} onclick={shared.callback(TravelAction::Back)} />
            <Button {name} {icon} compact=true action="play" onclick={shared.callback(ClockAction::PlayPause)} />
            <Button name={shared.text(key!("button-step"))} icon={Icon::Step} compact=true action="step"
                reason={rejection_text(&shared, props.step_rejection.as_ref())}
                onclick={shared.callback(ClockAction::Step)} />
        </footer>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ClusterButtonsProps {
    cluster: Rc<Cluster>,
    /// Whether the Split panel is open.
    split_open: bool,
    field: Field,
}

/// Renders the buttons that act on the cluster as a whole.
#[component]
fn ClusterButtons(props: &ClusterButtonsProps) -> Html {
    let shared = use_shared();
    let cluster = &props.cluster;
    let reason = |action| reason_to_disable(&shared.texts, cluster, &action);
    html! {
        <div class="actions-faults" role="group" aria-label={shared.text(key!("actions-faults"))}>
            <Button class="danger" name={shared.text(key!("button-crash-leader"))} key_name="C" action="crash-leader"
                reason={reason(ClusterAction::CrashLeader)}
                onclick={shared.callback(ClusterAction::CrashLeader)} />
            <Button name={shared.text(key!("button-split"))} key_name="N" action="split" pressed={props.split_open}
                onclick={shared.callback(UiAction::TogglePanel(Panel::Split))} />
            <Button name={shared.command_label(&Command::Heal)} key_name="M" action="heal"
                reason={reason(ClusterAction::Execute(Command::Heal))}
                onclick={shared.callback(ClusterAction::Execute(Command::Heal))} />
            <Button name={shared.command_label(&Command::SplitVote)} key_name="V" action="split-vote"
                reason={reason(ClusterAction::Execute(Command::SplitVote))}
                onclick={shared.callback(ClusterAction::Execute(Command::SplitVote))} />
            <Button name={shared.command_label(&Command::Read(None))} key_name="Q" action="read"
                reason={reason(ClusterAction::Read(None))} onclick={shared.callback(ClusterAction::Read(None))} />
            <Request field={props.field.clone()} reason={reason(ClusterAction::Request(None))} />
        </div>
    }
}
