//! The menu that opens when the user clicks a server's card. It shows the server's Raft variables
//! and buttons for actions such as crashing the server.

use std::rc::Rc;

use app_state::{Action, ClusterAction, Panel, SeatAction, UiAction};
use cluster::{Cluster, Command, Node};
use gloo_events::EventListener;
use layout::{Layout, Logs, Point, Rect, ServerView};
use raft::{Index, ServerId, Value};
use text::{Texts, key};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::card::label;
use crate::status::notice::reason_to_disable;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::{browser, focus};

/// An action on one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ServerAction {
    Crash,
    Restart,
    Pause,
    Resume,
    Timeout,
    Heartbeat,
    Request,
    More,
}

impl ServerAction {
    /// All actions, in the order in which the menu lists them.
    pub(super) const ALL: [Self; 8] = [
        Self::Crash,
        Self::Restart,
        Self::Pause,
        Self::Resume,
        Self::Timeout,
        Self::Heartbeat,
        Self::Request,
        Self::More,
    ];

    /// Returns the cluster command for this action. Returns `None` for `Request`, because the value
    /// to send depends on the app state, and for `More`, which only opens a panel.
    fn command(self, server: ServerId) -> Option<Command> {
        Some(match self {
            Self::Crash => Command::Crash(server),
            Self::Restart => Command::Restart(server),
            Self::Pause => Command::Pause(server),
            Self::Resume => Command::Resume(server),
            Self::Timeout => Command::Timeout(server),
            Self::Heartbeat => Command::Heartbeat(server),
            Self::Request | Self::More => return None,
        })
    }

    /// Returns whether the action makes sense for a server in this state.
    pub(super) fn applies_to(self, node: &Node) -> bool {
        match self {
            Self::Crash => !node.is_crashed(),
            Self::Restart => node.is_crashed(),
            Self::Pause => node.is_up(),
            Self::Resume => node.is_paused(),
            Self::Timeout => node.is_up() && !node.is_leader(),
            Self::Heartbeat => node.is_up() && node.is_leader(),
            Self::Request | Self::More => true,
        }
    }

    /// Renders the action's button, which also closes the menu.
    pub(super) fn button(self, shared: &Shared, cluster: &Cluster, server: ServerId) -> Html {
        let (target, name, action, command_to_check): (_, _, Action, _) = match self.command(server)
        {
            // Name the button after its script command, which is how lessons refer to it.
            Some(command) => (
                script::commands::name(&command),
                shared.command_label(&command),
                ClusterAction::Execute(command.clone()).into(),
                Some(command),
            ),
            None if self == Self::Request => (
                "request",
                shared.text(key!("server-request")),
                ClusterAction::Request(Some(server)).into(),
                Value::new("a").ok().map(|value| Command::Request(Some(server), value)),
            ),
            None => {
                let open = UiAction::Open(Panel::Server(server));
                ("more", shared.text(key!("server-more")), open.into(), None)
            }
        };
        let rejection = command_to_check.and_then(|command| cluster.check(&command).err());
        let reason = rejection.map(|it| AttrValue::from(explain::rejection(&shared.texts, &it)));
        html! {
            <Button key={target} {name} {reason} action={format!("{server}-{target}")}
                class={classes!((self == Self::Crash).then_some("danger"))}
                onclick={close_and_dispatch(shared, server, action)} />
        }
    }
}

/// Returns a click handler that closes a server's menu and dispatches an action.
fn close_and_dispatch(shared: &Shared, server: ServerId, action: Action) -> Callback<MouseEvent> {
    let shared = shared.clone();
    Callback::from(move |event: MouseEvent| {
        // A click count of 0 means that the button was activated by keyboard. The menu is about to
        // close, so move the focus back to the card.
        if event.detail() == 0 {
            focus::first(&format!("[data-server={server}] .card-open"));
        }
        shared.dispatch(UiAction::SelectServer(None));
        shared.dispatch(action.clone());
    })
}

/// Properties of [`ServerMenu`].
#[derive(Clone, PartialEq, Properties)]
pub struct ServerMenuProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// The server.
    pub server: ServerId,
    /// Whether the user has taken over this server and makes its decisions by hand.
    pub is_user_controlled: bool,
}

/// Renders the menu next to the server's card.
#[component]
pub fn ServerMenu(props: &ServerMenuProps) -> Html {
    let shared = use_shared();
    let ServerMenuProps { ref cluster, server, is_user_controlled } = *props;
    let layout = use_context::<Rc<Layout>>();
    let is_leader = cluster.node(server).is_some_and(Node::is_leader);
    let element = use_anchor(&shared, server, is_leader, layout);
    let Some(node) = cluster.node(server) else {
        return html! {};
    };
    let actions = ServerAction::ALL.into_iter().filter(|action| action.applies_to(node));
    let seat =
        if is_user_controlled { SeatAction::Leave(server) } else { SeatAction::Take(server) };
    html! {
        <div class="server-menu" role="dialog" ref={element}
            aria-label={label(&shared.texts, &ServerView::new(cluster, node))}>
            <h2>{ server.to_string() }</h2>
            <dl>{ details(&shared.texts, node) }</dl>
            { progress(&shared.texts, cluster, node) }
            <div class="server-actions">
                { for actions.map(|action| action.button(&shared, cluster, server)) }
                { far_away_button(&shared, cluster, server) }
                <Button key="seat" class="seat-toggle switch" pressed={is_user_controlled} key_name="I"
                    name={shared.texts.with(key!("seat-take"), &[("server", server.into())])}
                    onclick={close_and_dispatch(&shared, server, seat.into())} />
            </div>
        </div>
    }
}

/// Renders the switch that gives a server a high latency, or the cluster's latency again.
fn far_away_button(shared: &Shared, cluster: &Cluster, server: ServerId) -> Html {
    let mut settings = *cluster.settings();
    let own = settings.server_latencies.of(server);
    let is_far = own.is_some_and(|(_, max)| max >= settings.latency_max_us);
    let latency = (!is_far).then(|| settings.far_latency_us());
    settings.server_latencies = settings.server_latencies.with(server, latency);
    let action = ClusterAction::Execute(Command::set(settings));
    html! {
        <Button key="far" class="switch" name={shared.text(key!("server-far"))} pressed={is_far}
            reason={reason_to_disable(&shared.texts, cluster, &action)}
            onclick={close_and_dispatch(shared, server, action.into())} />
    }
}

/// Renders the variables that the card has no room for.
fn details(texts: &Texts, node: &Node) -> Html {
    let persistent = node.persistent();
    let vote = persistent.voted_for.map_or_else(|| "–".to_owned(), |it| it.to_string());
    let mut rows = vec![("currentTerm", persistent.current_term.to_string()), ("votedFor", vote)];
    if let Some(server) = node.server() {
        rows.push(("commitIndex", server.volatile().commit_index.to_string()));
        rows.push(("lastApplied", server.volatile().last_applied.to_string()));
    }
    let row = |name: &str, value: String| html! { <div><dt>{ name.to_owned() }</dt><dd>{ value }</dd></div> };
    let state_machine = Some(Logs::machine(node).plain()).filter(|text| !text.is_empty());
    let state_machine = state_machine.map(|text| row(&texts.get(key!("logs-machine")), text));
    rows.into_iter().map(|(name, value)| row(name, value)).chain(state_machine).collect()
}

/// Renders `nextIndex` and `matchIndex`, which are a leader's state (Figure 2). A leader has them for
/// every follower. For any other server, this renders what its leader has recorded about it.
fn progress(texts: &Texts, cluster: &Cluster, node: &Node) -> Option<Html> {
    let Some((server, leader)) = node.server().and_then(|it| Some((it, it.role().as_leader()?)))
    else {
        let (matched, next) = Logs::progress(cluster, node)?;
        let args = [("server", node.id().into()), ("match", matched.into()), ("next", next.into())];
        return Some(
            html! { <p class="server-progress">{ texts.with(key!("server-record"), &args) }</p> },
        );
    };
    let followers = server.receivers().without(node.id());
    let row = |name: &'static str, index: &dyn Fn(usize) -> Index| {
        html! { <tr><th scope="row">{ name }</th>{ for followers.iter().map(|it| html! { <td>{ index(it.slot()) }</td> }) }</tr> }
    };
    (!followers.is_empty()).then(|| html! {
        <table class="server-progress">
            <tr><td />{ for followers.iter().map(|it| html! { <th scope="col">{ it.to_string() }</th> }) }</tr>
            { row("matchIndex", &|slot| leader.progress[slot].match_index) }
            { row("nextIndex", &|slot| leader.progress[slot].next_index) }
        </table>
    })
}

/// Positions the menu next to a card, and closes the menu when the user clicks elsewhere. A menu
/// that was opened by keyboard also gets the focus.
#[hook]
fn use_anchor(
    shared: &Shared,
    server: ServerId,
    is_leader: bool,
    layout: Option<Rc<Layout>>,
) -> NodeRef {
    let element = use_node_ref();
    let (menu, shared) = (element.clone(), shared.clone());
    let card = layout.as_ref().and_then(|it| it.cards.get(server.slot()).copied());
    // A leader's menu is taller, so it may need another position.
    use_effect_with((server, is_leader, card), move |&(.., card)| {
        if let (Some(menu), Some((layout, card))) = (menu.cast::<HtmlElement>(), layout.zip(card)) {
            position_menu(&menu, &layout, &card);
        }
        // Move the focus into the menu only if it was opened by keyboard, in which case the card
        // has the focus. After a mouse click, Space must still pause the clock instead of pressing
        // the menu's first button.
        if browser::focused().is_some_and(|it| it.class_list().contains("card-open")) {
            focus::first(".server-menu button:not([disabled])");
        }
        let dismiss = move |event: &Event| {
            let target = event.target().and_then(|it| it.dyn_into::<Element>().ok());
            let menu_or_card =
                target.and_then(|it| it.closest(".server-menu, .card-open").ok().flatten());
            if menu_or_card.is_none() {
                shared.dispatch(UiAction::SelectServer(None));
            }
        };
        let listener = web_sys::window().map(|it| EventListener::new(&it, "pointerdown", dismiss));
        move || drop(listener)
    });
    element
}

/// Places the menu next to a card and inside the window.
fn position_menu(menu: &HtmlElement, layout: &Layout, card: &Rect) -> Option<()> {
    let stage = menu.parent_element()?.get_bounding_client_rect();
    let page = menu.owner_document()?.document_element()?.get_bounding_client_rect();
    let size = menu.get_bounding_client_rect();
    let center =
        Point { x: page.width() / 2.0 - stage.left(), y: page.height() / 2.0 - stage.top() };
    let window = Rect { center, width: page.width(), height: page.height() };
    let Point { x, y } = layout.menu_area(card, (size.width(), size.height()), &window).top_left();
    let style = format!("left: {:.0}px; top: {:.0}px", stage.left() + x, stage.top() + y);
    menu.set_attribute("style", &style).ok()
}
