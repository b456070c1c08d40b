//! The card that represents a server in the drawing of the cluster. The server's name appears
//! inside a ring that shows the election timer. The card also shows the server's role and
//! term, its vote or a tally, and the end of its log.

use std::rc::Rc;

use app_state::UiAction;
use cluster::NodeState;
use layout::{CardDetail, Membership, Point, Rect, ServerView, TimerLabel, vote_text};
use raft::{RoleKind, ServerId, Term};
use text::{Texts, key};
use yew::prelude::*;

use super::card_log::ShownLog;
use super::tally;
use super::timer::ring;
use crate::ui::names::{role_symbol, term_class};
use crate::ui::shared::{Shared, use_shared};

/// The contents of a server's card. The server may be simulated or may come from a recorded trace.
pub struct CardContent<'a> {
    /// The server's name.
    pub name: &'a str,
    /// Its role, or a status such as "crashed", in a word or two.
    pub status: String,
    /// Its term, if known.
    pub term: Option<Term>,
    /// Whether its term is still waiting to be written to disk.
    pub is_term_unwritten: bool,
    /// What accompanies the ring of its election timer, or `None` if that is not running.
    pub timer: Option<TimerLabel>,
    /// Its vote or its tally.
    pub detail: Html,
    /// The end of its log.
    pub log: Html,
}

impl CardContent<'_> {
    /// Renders the inside of a card.
    pub(crate) fn render(self, texts: &Texts) -> Html {
        let term = self.term.map_or_else(|| "?".to_owned(), |term| term.to_string());
        let is_long = self.status.chars().count() > 10;
        let is_next = self.timer == Some(TimerLabel::Next);
        html! {
            <>
                <span class={classes!("card-timer", (self.name.len() > 3).then_some("long"), is_next.then_some("next"))}>
                    { ring(self.timer.is_some()) }
                    <b>{ self.name.to_owned() }</b>
                    if self.timer.is_some_and(|label| label != TimerLabel::Quiet) {
                        <span class="timer-ms" role="timer" aria-label={texts.get(key!("timer-label"))}></span>
                    }
                </span>
                <div class="card-lines">
                    <b class={classes!("card-role", is_long.then_some("long"))}>{ self.status }</b>
                    <span class={classes!("card-term", self.is_term_unwritten.then_some("unwritten"))}>
                        { format!("{} {term}", texts.get(key!("card-term"))) }
                    </span>
                    { self.detail }
                </div>
                { self.log }
                if is_next {
                    <span class="timer-next">{ texts.get(key!("timer-next")) }</span>
                }
            </>
        }
    }
}

/// Returns the inline style that positions a card.
#[must_use]
pub fn position(rect: &Rect) -> String {
    let Point { x, y } = rect.top_left();
    format!("transform: translate({x:.0}px, {y:.0}px)")
}

/// Properties of [`ServerCard`].
#[derive(Clone, PartialEq, Properties)]
pub struct ServerCardProps {
    /// The server.
    pub server: Rc<ServerView>,
    /// Its vote or its tally.
    #[prop_or_default]
    pub detail: CardDetail,
    /// The end of its log, if the card has room for it.
    #[prop_or_default]
    pub log: Option<ShownLog>,
    /// The card's position and size.
    pub rect: Rect,
    /// The labels on the card's edge. For example, a label may name the person who plays this
    /// server, or a configuration that the server belongs to.
    #[prop_or_default]
    pub tags: Vec<AttrValue>,
    /// What accompanies the ring of the election timer.
    #[prop_or_default]
    pub timer_label: TimerLabel,
    /// Whether the server is a candidate in a contested election, or has voted for one.
    #[prop_or_default]
    pub is_in_contest: bool,
    /// Whether the user plays this server.
    #[prop_or_default]
    pub is_user_controlled: bool,
    /// Whether the card is highlighted, because the server acted in the latest step or is waiting
    /// for the user's decision.
    #[prop_or_default]
    pub is_focused: bool,
    /// Whether the run is waiting for the user to decide what this server does.
    #[prop_or_default]
    pub awaits_user: bool,
    /// Whether the server's menu is open, or `None` if the user is not allowed to control this
    /// server.
    #[prop_or_default]
    pub is_open: Option<bool>,
    /// Whether the Split panel is open.
    #[prop_or_default]
    pub is_splitting: bool,
    /// The server's side in the preview of a partition.
    #[prop_or_default]
    pub side: Option<usize>,
}

/// Renders a simulated server's card.
#[component]
pub fn ServerCard(props: &ServerCardProps) -> Html {
    let shared = use_shared();
    let (texts, server) = (&*shared.texts, &*props.server);
    let name = server.id.to_string();
    let content = CardContent {
        name: &name,
        status: status(texts, server),
        term: Some(server.term),
        is_term_unwritten: server.unwritten.term,
        timer: server.has_timer.then_some(props.timer_label),
        detail: detail(texts, props),
        log: props.log.as_ref().map_or_default(|log| log.render(texts, server)),
    };
    let member = match server.membership {
        Membership::Member => "voter",
        Membership::Learner | Membership::CatchingUp => "learner",
        Membership::NonMember => "none",
    };
    html! {
        <section class={classes!("card", term_class(server.term), server.violated.map(|_| "violated"),
                props.is_focused.then_some("focused"), props.awaits_user.then_some("asked"), props.side.map(side_class))}
            style={position(&props.rect)}
            data-server={name.clone()} data-role={server.role.name()} data-alive={server.state.name()}
            data-term={server.term.to_string()}
            data-voted-for={server.voted_for.map_or_default(|id| id.to_string())}
            data-commit={server.commit.unwrap_or(0).to_string()}
            data-log={server.log_text()} data-member={member}
            data-seat={props.is_user_controlled.then_some("taken")}
            data-snapshot={server.snapshot.map(|last| last.to_string())}
            data-deviates={server.deviates.then_some("true")}
            data-unwritten={server.unwritten.log_from.map(|first| first.to_string())}
            aria-label={label(texts, server)}>
            { content.render(texts) }
            if !props.tags.is_empty() {
                <span class="card-tags">{ for props.tags.iter().map(|tag| html! { <span data-tag={tag}>{ tag }</span> }) }</span>
            }
            { props.is_open.map(|is_open| click_target(&shared, server.id, is_open, props.is_splitting)) }
        </section>
    }
}

/// Renders the button that covers a card. A right-click always opens the server's menu. So does a
/// click, except that it moves the server to another side while a partition is being set up.
fn click_target(shared: &Shared, server: ServerId, is_open: bool, is_splitting: bool) -> Html {
    let (key, action, is_expanded) = match is_splitting && !is_open {
        true => (key!("split-move"), UiAction::NextSide(server), None),
        false => (
            key!("server-open"),
            UiAction::SelectServer((!is_open).then_some(server)),
            Some(is_open),
        ),
    };
    let oncontextmenu = {
        let shared = shared.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            shared.dispatch(UiAction::SelectServer(Some(server)));
        }
    };
    html! {
        <button type="button" class="card-open" aria-expanded={is_expanded.map(|it| it.to_string())}
            aria-label={shared.texts.with(key, &[("server", server.into())])}
            onclick={shared.callback(action)} {oncontextmenu} />
    }
}

/// Returns a server's description for screen readers.
#[must_use]
pub fn label(texts: &Texts, server: &ServerView) -> String {
    let args = [
        ("server", server.id.into()),
        ("state", status(texts, server).into()),
        ("term", server.term.into()),
    ];
    texts.with(key!("card-label"), &args)
}

/// Returns a server's role, or a status such as "crashed", in a word or two.
#[must_use]
pub fn status(texts: &Texts, server: &ServerView) -> String {
    let is_follower = server.role == RoleKind::Follower;
    texts.get(match (server.state, server.membership) {
        (NodeState::Crashed, _) => key!("state-crashed"),
        (NodeState::Paused, _) => key!("state-paused"),
        (_, Membership::Learner) if is_follower => key!("state-learner"),
        (_, Membership::CatchingUp) => key!("state-catching-up"),
        (_, Membership::NonMember) if is_follower => key!("state-outsider"),
        _ => explain::role_key(server.role),
    })
}

/// Returns a symbol for a server's role or status. Lists use it when they have no room for the full
/// word.
#[must_use]
pub fn symbol(server: &ServerView) -> &'static str {
    match (server.state, server.role) {
        (NodeState::Crashed, _) => "✕",
        (NodeState::Paused, _) => "☾",
        (NodeState::Up, RoleKind::Follower) if server.membership != Membership::Member => "◌",
        (NodeState::Up, role) => role_symbol(role),
    }
}

/// Renders a server's vote, its tally or what it has just overwritten. A contested election emphasizes who voted for whom.
fn detail(texts: &Texts, props: &ServerCardProps) -> Html {
    let ServerCardProps { server, is_in_contest, .. } = props;
    match &props.detail {
        _ if let Some(entries) = props.log.as_ref().and_then(|log| log.overwritten(texts)) => {
            entries
        }
        // A highlight can still reveal the vote.
        CardDetail::Nothing => {
            html! { <span class="card-vote past">{ vote_text(texts, server.voted_for) }</span> }
        }
        CardDetail::Vote(candidate) => {
            let unwritten = server.unwritten.vote.then_some("unwritten");
            let class =
                classes!("card-vote", "current", unwritten, is_in_contest.then_some("contested"));
            html! { <span {class}>{ vote_text(texts, *candidate) }</span> }
        }
        CardDetail::Votes(tallies) => {
            let is_rival = *is_in_contest || server.role == RoleKind::Leader;
            tally::votes(texts, tallies, is_rival.then_some(server.id))
        }
        CardDetail::Copies(copies) => tally::copies(texts, copies),
    }
}

/// Returns the CSS class for the color of a side of a partition that is being set up.
pub(crate) fn side_class(side: usize) -> &'static str {
    ["side-a", "side-b", "side-c", "side-d"][side % 4]
}
