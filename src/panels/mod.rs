//! The side panels. They open next to the drawing of the cluster (the stage), so that they never
//! cover a server or a message.

mod branches;
mod faults;
mod group;
mod help;
pub mod keys;
mod legend;
mod links;
mod members;
mod new_cluster;
pub mod parameter;
mod picture;
mod rules;
pub mod scales;
mod script_field;
mod server;
mod setting;
mod settings;
mod share;
mod sliders;
mod split;

use app_state::{AppState, Panel as OpenPanel, UiAction};
use search::LeaseClocks;
use text::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use self::branches::{Branches, BranchesProps};
use self::help::Help;
use self::members::{MembersForm, MembersProps};
pub(crate) use self::new_cluster::FromHere;
use self::new_cluster::{NewCluster, NewClusterProps};
use self::rules::{RuleList, RulesProps};
use self::server::{ServerForm, ServerFormProps};
use self::settings::{SettingList, SettingsProps};
use self::share::{ShareForm, ShareProps};
use self::split::{SplitForm, SplitProps};
use crate::inspector::clients::{Clients, ClientsProps};
use crate::talk::{TalkPanel, TalkProps};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// The contents of a panel, with the properties that it needs. Passing only these properties keeps
/// unrelated state changes from re-rendering the panel.
#[derive(Clone, PartialEq)]
enum PanelContent {
    Split(Box<SplitProps>),
    NewCluster(NewClusterProps),
    Talk(TalkProps),
    Help(OpenPanel),
    Requests(ClientsProps),
    Members(MembersProps),
    Settings(SettingsProps),
    Rules(RulesProps),
    Share(ShareProps),
    Branches(BranchesProps),
    Server(ServerFormProps),
}

impl PanelContent {
    /// Returns the contents of the open side panel, if there is one.
    fn of(state: &AppState) -> Option<Self> {
        let cluster = state.cluster();
        Some(match state.ui().panel()? {
            // These cover the stage and are rendered by the root component.
            OpenPanel::Lessons
            | OpenPanel::Plan
            | OpenPanel::Exam
            | OpenPanel::Experiment
            | OpenPanel::Room
            | OpenPanel::Props => return None,
            OpenPanel::Split => Self::Split(SplitProps::of(state).into()),
            OpenPanel::NewCluster => Self::NewCluster(NewClusterProps {
                settings: state.inherited_settings(),
                stop_reason: state.timeline().stop_reason(),
            }),
            OpenPanel::Talk => Self::Talk(TalkProps::of(state)),
            part @ (OpenPanel::Keys | OpenPanel::Legend) => Self::Help(part),
            OpenPanel::Requests => Self::Requests(ClientsProps { cluster: cluster.clone() }),
            OpenPanel::Members => Self::Members(MembersProps {
                cluster: cluster.clone(),
                target: state.ui().proposed_members(state.cluster()),
            }),
            OpenPanel::Settings => Self::Settings(SettingsProps {
                settings: *cluster.settings(),
                fault_percent: state.playback().fault_percent(),
            }),
            OpenPanel::Rules => {
                let disabled = cluster.settings().raft.broken;
                let wanted = state.lessons().open_reading().and_then(|it| it.next_rule());
                Self::Rules(RulesProps { disabled, leases: LeaseClocks::of(cluster), wanted })
            }
            OpenPanel::Share => Self::Share(ShareProps::of(state)),
            OpenPanel::Branches => Self::Branches(BranchesProps {
                history: state.history().clone(),
                undo_redo: state.can_undo_redo(),
            }),
            OpenPanel::Server(server) => Self::Server(ServerFormProps {
                cluster: cluster.clone(),
                past: state.past().clone(),
                server,
                is_user_controlled: state.seats().taken().contains(server),
            }),
        })
    }

    fn title(&self, shared: &Shared) -> AttrValue {
        let text = |key: Key| shared.text(key);
        match self {
            Self::Split(_) => text(key!("split-title")),
            Self::NewCluster(_) => text(key!("new-title")),
            Self::Talk(_) => text(key!("talk-title")),
            Self::Help(_) => text(key!("button-help")),
            Self::Requests(_) => text(key!("requests-title")),
            Self::Members(_) => text(key!("members-title")),
            Self::Settings(_) => text(key!("settings-title")),
            Self::Rules(_) => text(key!("rules-title")),
            Self::Share(_) => text(key!("share-title")),
            Self::Branches(_) => text(key!("branches-title")),
            Self::Server(ServerFormProps { server, .. }) => {
                shared.texts.with(key!("server-title"), &[("server", (*server).into())]).into()
            }
        }
    }

    fn render(&self) -> Html {
        match self.clone() {
            Self::Split(props) => html! { <SplitForm ..*props /> },
            Self::NewCluster(props) => html! { <NewCluster ..props /> },
            Self::Talk(props) => html! { <TalkPanel ..props /> },
            Self::Help(part) => html! { <Help {part} /> },
            Self::Requests(props) => html! { <Clients ..props /> },
            Self::Members(props) => html! { <MembersForm ..props /> },
            Self::Settings(props) => html! { <SettingList ..props /> },
            Self::Rules(props) => html! { <RuleList ..props /> },
            Self::Share(props) => html! { <ShareForm ..props /> },
            Self::Branches(props) => html! { <Branches ..props /> },
            Self::Server(props) => html! { <ServerForm ..props /> },
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PanelProps {
    /// The open panel. This is also set for panels that cover the stage, although `content` is
    /// `None` for them.
    open: Option<OpenPanel>,
    content: Option<PanelContent>,
}

/// Renders the open panel, if there is one.
pub fn panel(state: &AppState) -> Html {
    html! { <Panel open={state.ui().panel()} content={PanelContent::of(state)} /> }
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let shared = use_shared();
    let node = use_focus_within(props.open);
    let Some(content) = &props.content else {
        return html! {};
    };
    html! {
        <section class="panel tool" aria-labelledby="panel-title" tabindex="-1" ref={node}>
            <div class="panel-top">
                <h2 id="panel-title">{ content.title(&shared) }</h2>
                <Button class="icon-button" name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::Close)} />
            </div>
            { content.render() }
        </section>
    }
}

/// Moves the focus into a panel when the panel opens.
#[hook]
fn use_focus_within(open: Option<OpenPanel>) -> NodeRef {
    let node = use_node_ref();
    let panel = node.clone();
    use_effect_with(open, move |_| {
        if let Some(panel) = panel.cast::<HtmlElement>() {
            // All panels share this element. These two set their own scroll position.
            if !matches!(open, Some(OpenPanel::Rules | OpenPanel::Talk)) {
                panel.set_scroll_top(0);
            }
            let first = panel.query_selector("[autofocus]").ok().flatten();
            let first = first.and_then(|first| first.dyn_into().ok()).unwrap_or(panel);
            // It does no harm if the element cannot be focused.
            let _ = first.focus();
        }
    });
    node
}
