//! The controls layered over the stage (the drawing of the cluster): a server's menu while it is
//! open, shortcut buttons on the server cards, and the legend.

use std::rc::Rc;

use app_state::{AppState, Reading};
use cluster::{Cluster, EnvelopeId, Node};
use layout::Layout;
use lesson::{CardPart, Target};
use raft::{ServerId, ServerSet};
use text::key;
use yew::prelude::*;

use super::card::position;
use super::legend::Legend;
use super::menu::{ServerAction, ServerMenu};
use crate::ui::shared::use_shared;

/// Properties of [`Overlay`].
#[derive(Clone, PartialEq, Properties)]
pub struct OverlayProps {
    cluster: Rc<Cluster>,
    /// The server whose menu is open.
    open: Option<ServerId>,
    /// The selected message.
    selected: Option<EnvelopeId>,
    /// The servers that the user has taken over. The user makes their decisions by hand.
    seats: ServerSet,
    /// The lesson that the user is following.
    reading: Option<Rc<Reading>>,
    is_read_only: bool,
    /// Whether a lesson or a walkthrough decides what happens next.
    is_scripted: bool,
}

impl OverlayProps {
    /// Collects the properties from the app state.
    #[must_use]
    pub(crate) fn of(state: &AppState, is_read_only: bool) -> Self {
        let is_following = state.lessons().is_open() && !state.has_diverged();
        Self {
            cluster: state.cluster().clone(),
            open: state.ui().open_server().filter(|_| !is_read_only),
            selected: state.ui().selected_message().filter(|_| !state.timeline().is_scrubbing()),
            seats: state.seats().taken(),
            reading: state.lessons().shared_reading().filter(|_| is_following).cloned(),
            is_read_only,
            is_scripted: state.step_advances_lesson() || state.timeline().is_read_only(),
        }
    }

    /// Returns the controls that the stage offers at this point. **Client request** goes to the
    /// newest leader, so they include a request to each older one.
    fn targets(&self) -> Vec<Target> {
        let mut targets = self.reading.as_deref().map_or_default(lesson_targets);
        if !self.is_scripted {
            for leader in layout::outdated_leaders(&self.cluster).iter() {
                targets.push(Target::Server(leader, Some(CardPart::Request)));
            }
        }
        targets
    }

    /// Returns the servers that have shortcut buttons below their cards.
    pub(crate) fn servers_with_buttons(&self) -> ServerSet {
        let targets = self.targets();
        let has_buttons =
            |node: &&Node| !self.is_read_only && !shortcuts(node, &targets).is_empty();
        self.cluster.nodes().iter().filter(has_buttons).map(Node::id).collect()
    }
}

/// Renders the overlay. It must be a child of the stage, which provides the layout.
#[component]
pub fn Overlay(props: &OverlayProps) -> Html {
    let shared = use_shared();
    let OverlayProps { ref cluster, open, selected, seats, is_read_only, .. } = *props;
    let targets = props.targets();
    let shortcut = |node: &Node| {
        let (server, actions) = (node.id(), shortcuts(node, &targets));
        (!is_read_only && open != Some(server) && !actions.is_empty()).then(|| {
            html! { <Shortcuts key={server.number()} cluster={cluster.clone()} {server} {actions} /> }
        })
    };
    let announcement = selected.and_then(|id| cluster.network().envelope(id)).map(|envelope| {
        let label = explain::message_label(&shared.texts, envelope).label;
        shared.texts.with(key!("keys-selected"), &[("label", label.into())])
    });
    html! {
        <>
            <p class="visually-hidden" aria-live="polite" aria-atomic="true" data-selection="">{ announcement }</p>
            <div class="card-shortcuts">{ for cluster.nodes().iter().filter_map(shortcut) }</div>
            if let Some(server) = open {
                <ServerMenu cluster={cluster.clone()} {server} is_user_controlled={seats.contains(server)} />
            }
            <Legend />
        </>
    }
}

/// Returns the UI elements that the lesson refers to, either in the current task or in the text of
/// the current lesson page. Once all of that page's steps have run, we leave out the elements that
/// its text refers to. Their shortcut buttons would only repeat actions that are already done.
fn lesson_targets(reading: &Reading) -> Vec<Target> {
    let mut targets = reading.requested_action().map_or_default(Target::of_command);
    let (done, steps) = reading.steps();
    if done < steps || steps == 0 {
        targets.extend(reading.text_targets());
    }
    targets
}

/// Returns the actions that appear directly on a server's card, outside its menu: Restart or
/// Resume, and any action among `targets`.
fn shortcuts(node: &Node, targets: &[Target]) -> Vec<ServerAction> {
    let is_target = |action: ServerAction| {
        targets.iter().any(|target| match target {
            Target::Server(server, Some(part)) => {
                *server == node.id() && action_for(*part) == Some(action)
            }
            _ => false,
        })
    };
    let is_offered = |action: &ServerAction| {
        let is_recovery = matches!(action, ServerAction::Restart | ServerAction::Resume);
        action.applies_to(node) && (is_recovery || is_target(*action))
    };
    ServerAction::ALL.into_iter().filter(is_offered).collect()
}

fn action_for(part: CardPart) -> Option<ServerAction> {
    Some(match part {
        CardPart::Crash => ServerAction::Crash,
        CardPart::Pause => ServerAction::Pause,
        CardPart::Timeout => ServerAction::Timeout,
        CardPart::Heartbeat => ServerAction::Heartbeat,
        CardPart::Request => ServerAction::Request,
        CardPart::More => ServerAction::More,
        _ => return None,
    })
}

#[derive(Clone, PartialEq, Properties)]
struct ShortcutsProps {
    cluster: Rc<Cluster>,
    server: ServerId,
    actions: Vec<ServerAction>,
}

/// Renders the shortcut buttons along the bottom edge of a server's card.
#[component]
fn Shortcuts(props: &ShortcutsProps) -> Html {
    let shared = use_shared();
    let layout = use_context::<Rc<Layout>>();
    let Some(card) = layout.as_ref().and_then(|layout| layout.cards.get(props.server.slot()))
    else {
        return html! {};
    };
    let button = |action: &ServerAction| action.button(&shared, &props.cluster, props.server);
    html! {
        <div style={position(card)} role="group" aria-label={props.server.to_string()}>
            { for props.actions.iter().map(button) }
        </div>
    }
}
