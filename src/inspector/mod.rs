//! The inspector panel next to the drawing of the cluster. It has three tabs: the last step, the
//! history of events and the client requests.

pub mod clients;
pub mod evidence;
pub mod history;
pub mod step;

use app_state::AppState;
use text::{Key, key};
use yew::prelude::*;

use self::clients::Clients;
use self::history::HistoryProps;
use self::step::step;
use crate::ui::fit::use_fit;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::storage::Preference;
use crate::ui::toggle::Toggle;

/// Whether the projector view shows the whole inspector and the whole list of messages.
const DETAILS: Preference = Preference("raft-workshop-projected-details");

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tab {
    Step,
    History,
    Clients,
}

/// The tabs in display order. Each has a name, which is used in HTML attributes, and a label.
const TABS: [(Tab, &str, Key); 3] = [
    (Tab::Step, "step", key!("step-tab")),
    (Tab::History, "history", key!("explanation-title")),
    (Tab::Clients, "clients", key!("step-tab-clients")),
];

/// Renders the inspector.
///
/// `history` renders the History tab, whose code is not part of the first download.
pub fn inspector(state: &AppState, history: Callback<HistoryProps, Html>) -> Html {
    html! { <Inspector state={state.clone()} {history} /> }
}

#[derive(PartialEq, Properties)]
struct InspectorProps {
    state: AppState,
    history: Callback<HistoryProps, Html>,
}

#[component]
fn Inspector(InspectorProps { state, history }: &InspectorProps) -> Html {
    let shared = use_shared();
    let panel = use_fit();
    let open = use_state_eq(|| 0_usize);
    let has_details = use_state_eq(|| false);
    use_effect_with(has_details.setter(), |setter| {
        setter.set(DETAILS.get().is_some_and(|stored| stored == "true"))
    });
    // A lesson shows the inspector only to point at its details.
    let is_projected = use_context::<Option<PresenterState>>()
        .flatten()
        .is_some_and(|presenter| presenter.is_projected);
    let may_be_brief = is_projected && state.lessons().open_reading().is_none();
    let is_brief = may_be_brief && !*has_details;
    let toggle_details = Callback::from(move |_| {
        DETAILS.set(&is_brief.to_string());
        has_details.set(is_brief);
    });
    {
        // Selecting a message or an entry opens the tab that describes it.
        let open = open.clone();
        let selection = (state.ui().selected_message(), state.durability().map(|it| it.entry));
        use_effect_with(selection, move |selection| {
            if *selection != (None, None) {
                open.set(0);
            }
        });
    }
    let pending_count = state.cluster().clients().waiting();
    // Users normally switch tabs with the arrow keys, but in this app those keys step through the
    // simulation. So we make every tab reachable with the Tab key instead.
    let tab = |(nth, (tab, name, label)): (usize, (Tab, &str, Key))| {
        let (is_open, open) = (nth == *open, open.clone());
        html! {
            <button type="button" role="tab" id={format!("step-tab-{name}")}
                aria-selected={is_open.to_string()} aria-controls="step-panel"
                onclick={move |_| open.set(nth)}>
                { shared.text(label) }
                if tab == Tab::Clients && pending_count > 0 {
                    <span class="step-count" aria-hidden="true">{ pending_count }</span>
                }
            </button>
        }
    };
    let (open_tab, name, _) = TABS[if is_brief { 0 } else { *open }];
    let (branch, past) = (state.history().branch().clone(), state.past().clone());
    html! {
        <section class="why" data-inspector={name} aria-label={shared.text(key!("step-inspector"))}>
            if !is_brief {
                <div class="step-tabs" role="tablist">{ for TABS.into_iter().enumerate().map(tab) }</div>
            }
            if may_be_brief && open_tab == Tab::Step {
                <Toggle name={shared.text(key!("step-details"))} on={!is_brief} action="details" onclick={toggle_details} />
            }
            <div class={classes!("step-panel", is_brief.then_some("brief"))} id="step-panel" ref={panel} tabindex="0"
                role={(!is_brief).then_some("tabpanel")} aria-labelledby={(!is_brief).then(|| format!("step-tab-{name}"))}>
                { match open_tab {
                    Tab::Step => step(state),
                    Tab::History => history.emit(HistoryProps { branch, past, position: state.position(), readable: state.is_readable() }),
                    Tab::Clients => html! { <Clients cluster={state.cluster().clone()} /> },
                } }
            </div>
        </section>
    }
}
