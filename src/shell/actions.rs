//! The lower edge: the clock to the left, the interventions to the right.

use std::rc::Rc;

use app_state::{AppState, ClockAction, ClusterAction, Notice, Panel, TravelAction, UiAction};
use cluster::{Cluster, Command, Refusal};
use text::{Key, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::shell::notice::{NOTICE, NoticeLine};
use crate::ui::button::Button;
use crate::ui::draft::use_draft;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// The lower edge of a page in this state.
pub fn actions(session: &AppState) -> Html {
    html! {
        <footer class="actions">
            <NoticeLine notice={session.notice.clone()}
                reason_not_to_go_on={session.reason_not_to_go_on()} />
            <ClockButtons ..ClockProps::of(session) />
            <WorldButtons cluster={session.cluster().clone()}
                split_open={session.panel == Some(Panel::Split)}
                typed_value={session.choices().typed_value.clone()}
                next_letter={session.next_letter()} has_notice={session.notice.is_some()}
                is_refused={matches!(session.notice, Some(Notice::Value(_)))} />
        </footer>
    }
}

/// All that a stage has which is a part of another page: the clock, and why something is not done.
pub fn embedded_actions(session: &AppState) -> Html {
    html! {
        <>
            <NoticeLine class="embedded-notice" notice={session.notice.clone()}
                reason_not_to_go_on={session.reason_not_to_go_on()} />
            <EmbeddedClockButtons ..ClockProps::of(session) />
        </>
    }
}

/// Properties of the clock's buttons.
#[derive(Clone, PartialEq, Properties)]
struct ClockProps {
    playing: bool,
    holding: bool,
    can_go_back: bool,
    /// Why there is no next step.
    no_step: Option<Refusal>,
    /// Why the run can't go on at all.
    stopped: Option<Refusal>,
    slowness: u32,
    /// Whether the slowest or the fastest speed is reached.
    speed_end: (bool, bool),
}

impl ClockProps {
    fn of(session: &AppState) -> Self {
        Self {
            playing: session.is_playing(),
            holding: session.is_holding(),
            can_go_back: session.can_go_back(),
            no_step: session.check_step().err(),
            stopped: stopped(session.cluster()),
            slowness: session.slowness(),
            speed_end: session.at_speed_end(),
        }
    }

    fn play_pause(&self, shared: &Shared) -> (AttrValue, Icon) {
        match self.playing {
            true => (shared.text(key!("button-pause")), Icon::Pause),
            false => (shared.text(key!("button-play")), Icon::Play),
        }
    }

    fn nothing_before(&self, shared: &Shared) -> Option<AttrValue> {
        (!self.can_go_back).then(|| shared.text(key!("notice-nothing-before")))
    }
}

/// Why the run can't go on at all, if a property has fallen.
fn stopped(cluster: &Cluster) -> Option<Refusal> {
    cluster.violation().map(|violation| Refusal::Stopped(violation.property()))
}

fn in_words(shared: &Shared, refusal: Option<Refusal>) -> Option<AttrValue> {
    refusal.map(|refusal| explain::refusal(&shared.texts, &refusal).into())
}

/// Lets time pass, or not, and how fast.
#[component]
fn ClockButtons(props: &ClockProps) -> Html {
    let shared = use_shared();
    let (name, sign) = props.play_pause(&shared);
    let (slowest, fastest) = props.speed_end;
    let at_end = |end: bool, key: Key| end.then(|| shared.text(key));
    html! {
        <div class="actions-clock" role="group" aria-label={shared.text(key!("actions-clock"))}>
            <Button name={shared.text(key!("button-back"))} key_name="←" sign={Icon::Back}
                reason={props.nothing_before(&shared)} onclick={shared.acting(TravelAction::Back)} />
            <Button class="main" key_name="Space" {name} {sign}
                reason={in_words(&shared, props.stopped)}
                onclick={shared.acting(ClockAction::PlayPause)} />
            <Button name={shared.text(key!("button-step"))} key_name="→" sign={Icon::Step}
                reason={in_words(&shared, props.no_step)}
                onclick={shared.acting(ClockAction::Step)} />
            <Button name={shared.text(key!("button-hold"))} key_name="H" pressed={props.holding}
                onclick={shared.acting(ClockAction::ToggleHold)} />
            <span class="speed">
                <Button name={shared.text(key!("button-slower"))} sign={Icon::Minus} compact=true
                    reason={at_end(slowest, key!("speed-slowest"))}
                    onclick={shared.acting(ClockAction::Slower)} />
                <output class="speed-now" aria-label={shared.text(key!("speed-label"))}>
                    { format!("1 : {}", props.slowness) }
                </output>
                <Button name={shared.text(key!("button-faster"))} sign={Icon::Plus} compact=true
                    reason={at_end(fastest, key!("speed-fastest"))}
                    onclick={shared.acting(ClockAction::Faster)} />
            </span>
        </div>
    }
}

#[component]
fn EmbeddedClockButtons(props: &ClockProps) -> Html {
    let shared = use_shared();
    let (name, sign) = props.play_pause(&shared);
    html! {
        <footer class="embedded-actions" role="group" aria-label={shared.text(key!("actions-clock"))}>
            <Button name={shared.text(key!("button-back"))} sign={Icon::Back} compact=true
                reason={props.nothing_before(&shared)} onclick={shared.acting(TravelAction::Back)} />
            <Button {name} {sign} compact=true onclick={shared.acting(ClockAction::PlayPause)} />
            <Button name={shared.text(key!("button-step"))} sign={Icon::Step} compact=true
                reason={in_words(&shared, props.no_step)}
                onclick={shared.acting(ClockAction::Step)} />
        </footer>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct WorldProps {
    cluster: Rc<Cluster>,
    /// Whether the panel that prepares a split is open.
    split_open: bool,
    /// The value typed for the next request.
    typed_value: String,
    /// The value requested if nothing is typed.
    next_letter: String,
    /// Whether a notice is shown, which goes as soon as somebody types.
    has_notice: bool,
    /// Whether it is about the value.
    is_refused: bool,
}

/// The buttons that act on the cluster as a whole.
#[component]
fn WorldButtons(props: &WorldProps) -> Html {
    let shared = use_shared();
    let cluster = &props.cluster;
    let unless = |command: Command| in_words(&shared, cluster.check(&command).err());
    let no_leader = cluster.leader().is_none().then_some(Refusal::NoLeader);
    // Clients that try again wait for a leader by themselves.
    let tries_again = cluster.settings().client_retry_us.is_some();
    let no_request = stopped(cluster).or_else(|| no_leader.filter(|_| !tries_again));
    html! {
        <div class="actions-world" role="group" aria-label={shared.text(key!("actions-world"))}>
            <Button class="danger" name={shared.text(key!("button-crash-leader"))} key_name="C"
                reason={in_words(&shared, no_leader)}
                onclick={shared.acting(ClusterAction::CrashLeader)} />
            <Button name={shared.text(key!("button-split"))} key_name="N" pressed={props.split_open}
                onclick={shared.acting(UiAction::TogglePanel(Panel::Split))} />
            <Button name={shared.button_for(&Command::Heal)} key_name="M"
                reason={unless(Command::Heal)}
                onclick={shared.acting(ClusterAction::Do(Command::Heal))} />
            <Button name={shared.button_for(&Command::SplitVote)} key_name="V"
                reason={unless(Command::SplitVote)}
                onclick={shared.acting(ClusterAction::Do(Command::SplitVote))} />
            <Button name={shared.button_for(&Command::Read(None))} key_name="Q"
                reason={unless(Command::Read(None))} onclick={shared.acting(ClusterAction::Read(None))} />
            <span class="request">
                <RequestValue value={props.typed_value.clone()}
                    next_letter={props.next_letter.clone()} has_notice={props.has_notice}
                    is_refused={props.is_refused} />
                <Button name={shared.text(key!("button-request"))} key_name="R"
                    reason={in_words(&shared, no_request)}
                    onclick={shared.acting(ClusterAction::Request(None))} />
            </span>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct RequestValueProps {
    value: String,
    next_letter: String,
    /// Whether something is told, which goes as soon as somebody types.
    has_notice: bool,
    /// Whether that is why the value can't be one.
    is_refused: bool,
}

/// The field for the client's request value. Enter submits it and leaves the field, so that the
/// page's shortcuts work again; Escape leaves it, too.
#[component]
fn RequestValue(props: &RequestValueProps) -> Html {
    let shared = use_shared();
    let value = use_draft(shared.draft(), &props.value);
    let oninput = {
        let (shared, has_notice) = (shared.clone(), props.has_notice);
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if has_notice {
                shared.act(UiAction::Type(field.value()));
            } else {
                shared.draft().set(field.value());
            }
        })
    };
    let onkeydown = {
        let shared = shared.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                shared.act(ClusterAction::Request(None));
            }
            if matches!(event.key().as_str(), "Enter" | "Escape") {
                let field: HtmlInputElement = event.target_unchecked_into();
                // A field that is there can be left.
                let _ = field.blur();
            }
        })
    };
    html! {
        <input class="request-value" type="text" autocomplete="off" spellcheck="false"
            aria-label={shared.text(key!("request-value"))}
            aria-invalid={props.is_refused.then_some("true")}
            aria-describedby={props.is_refused.then_some(NOTICE)}
            {value} placeholder={props.next_letter.clone()}
            {oninput} {onkeydown} />
    }
}
