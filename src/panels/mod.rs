//! The panels. They open beside the table, so that they never cover a server or a note.

mod bookmarks;
mod futures;
mod links;
mod members;
mod new_cluster;
mod rules;
mod server;
mod settings;
mod share;
mod split;
mod trouble;

use app_state::{AppState, Panel as OpenPanel, UiAction};
use search::LeaseClocks;
use text::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use self::bookmarks::{Bookmarks, BookmarksProps};
use self::futures::{Futures, FuturesProps};
use self::links::LinksProps;
use self::members::{MembersForm, MembersProps};
use self::new_cluster::{NewCluster, NewClusterProps};
use self::rules::{RuleList, RulesProps};
use self::server::{ServerForm, ServerFormProps};
use self::settings::{SettingList, SettingsProps};
use self::share::{ShareForm, ShareProps};
use self::split::{SplitForm, SplitProps};
use crate::shell::keys::KEYS;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// A panel's form with all its properties, so that other changes on the page don't re-render it.
#[derive(Clone, PartialEq)]
enum PanelForm {
    Split(SplitProps),
    NewCluster(NewClusterProps),
    Bookmarks(BookmarksProps),
    Keys,
    Members(MembersProps),
    Settings(SettingsProps),
    Rules(RulesProps),
    Share(ShareProps),
    Futures(FuturesProps),
    Server(ServerFormProps),
}

impl PanelForm {
    /// The form that is open in this session, unless it has a view of its own.
    fn of(session: &AppState) -> Option<Self> {
        let cluster = session.cluster();
        Some(match session.panel? {
            // They have views of their own.
            OpenPanel::Lessons
            | OpenPanel::Plan
            | OpenPanel::Exam
            | OpenPanel::Room
            | OpenPanel::Props => return None,
            OpenPanel::Split => Self::Split(SplitProps {
                servers: cluster.servers(),
                sides: session.choices().sides.clone(),
                one_side: session.prepared_sides().len() < 2,
                links: LinksProps::of(cluster),
            }),
            OpenPanel::NewCluster => Self::NewCluster(NewClusterProps {
                settings: *cluster.settings(),
                reason_not_to_go_on: session.reason_not_to_go_on(),
            }),
            OpenPanel::Bookmarks => Self::Bookmarks(BookmarksProps {
                branch: session.history().branch().clone(),
                place: session.place(),
                now: cluster.now(),
            }),
            OpenPanel::Keys => Self::Keys,
            OpenPanel::Members => {
                Self::Members(MembersProps { cluster: cluster.clone(), target: session.target() })
            }
            OpenPanel::Settings => Self::Settings(SettingsProps {
                settings: *cluster.settings(),
                trouble: session.trouble(),
            }),
            OpenPanel::Rules => {
                let broken = cluster.settings().raft.broken;
                Self::Rules(RulesProps { broken, leases: LeaseClocks::of(cluster) })
            }
            OpenPanel::Share => {
                Self::Share(ShareProps { saved: (!session.is_playing()).then(|| session.saved()) })
            }
            OpenPanel::Futures => Self::Futures(FuturesProps {
                history: session.history().clone(),
                undo_redo: session.can_undo_redo(),
            }),
            OpenPanel::Server(server) => Self::Server(ServerFormProps {
                cluster: cluster.clone(),
                past: session.past().clone(),
                server,
                taken: session.choices().seats.contains(server),
            }),
        })
    }

    fn title(&self, shared: &Shared) -> AttrValue {
        let text = |key: Key| shared.text(key);
        match self {
            Self::Split(_) => text(key!("split-title")),
            Self::NewCluster(_) => text(key!("new-title")),
            Self::Bookmarks(_) => text(key!("bookmarks-title")),
            Self::Keys => text(key!("keys-title")),
            Self::Members(_) => text(key!("members-title")),
            Self::Settings(_) => text(key!("settings-title")),
            Self::Rules(_) => text(key!("rules-title")),
            Self::Share(_) => text(key!("share-title")),
            Self::Futures(_) => text(key!("futures-title")),
            Self::Server(ServerFormProps { server, .. }) => {
                shared.texts.with(key!("server-title"), &[("server", (*server).into())]).into()
            }
        }
    }

    fn draw(&self) -> Html {
        match self.clone() {
            Self::Split(props) => html! { <SplitForm ..props /> },
            Self::NewCluster(props) => html! { <NewCluster ..props /> },
            Self::Bookmarks(props) => html! { <Bookmarks ..props /> },
            Self::Keys => html! { <KeyList /> },
            Self::Members(props) => html! { <MembersForm ..props /> },
            Self::Settings(props) => html! { <SettingList ..props /> },
            Self::Rules(props) => html! { <RuleList ..props /> },
            Self::Share(props) => html! { <ShareForm ..props /> },
            Self::Futures(props) => html! { <Futures ..props /> },
            Self::Server(props) => html! { <ServerForm ..props /> },
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PanelProps {
    /// The open panel, including those that have a view of their own.
    open: Option<OpenPanel>,
    form: Option<PanelForm>,
}

/// The panel that is open on a page in this state, if one is.
pub fn panel(session: &AppState) -> Html {
    html! { <Panel open={session.panel} form={PanelForm::of(session)} /> }
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let shared = use_shared();
    let node = use_focus_within(props.open);
    let Some(form) = &props.form else {
        return html! {};
    };
    html! {
        <section class="panel" aria-labelledby="panel-title" tabindex="-1" ref={node}>
            <div class="panel-top">
                <h2 id="panel-title">{ form.title(&shared) }</h2>
                <Button name={shared.text(key!("button-close"))} sign={Icon::Cross} compact=true
                    onclick={shared.acting(UiAction::Close)} />
            </div>
            { form.draw() }
        </section>
    }
}

/// Moves the focus into a panel when it opens, so that Tab leads through it, and back to the opener
/// when it closes.
#[hook]
fn use_focus_within(open: Option<OpenPanel>) -> NodeRef {
    let node = use_node_ref();
    let opener = use_mut_ref(|| None::<HtmlElement>);
    let panel = node.clone();
    use_effect_with(open, move |_| {
        let focused = browser::focused();
        if let Some(panel) = panel.cast::<HtmlElement>() {
            if let Some(focused) = focused.filter(|it| !panel.contains(Some(it))) {
                *opener.borrow_mut() = Some(focused);
            }
            let first = panel.query_selector("[autofocus]").ok().flatten();
            let first = first.and_then(|first| first.dyn_into().ok()).unwrap_or(panel);
            // What can't take the focus just doesn't get it.
            let _ = first.focus();
        } else if let (Some(opener), None) = (opener.take(), focused) {
            let _ = opener.focus();
        }
    });
    node
}

#[component]
fn KeyList() -> Html {
    let shared = use_shared();
    let row = |(keys, text): (&str, Key)| {
        html! {
            <tr>
                <th scope="row">{ for keys.split(' ').map(|key| html! { <><kbd>{ key }</kbd>{ " " }</> }) }</th>
                <td>{ shared.text(text) }</td>
            </tr>
        }
    };
    html! { <table class="key-list"><tbody>{ for KEYS.into_iter().map(row) }</tbody></table> }
}
